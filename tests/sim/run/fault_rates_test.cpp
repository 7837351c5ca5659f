// Tests that simulated faults are as frequent as the catalogues say. The expected rates are taken directly from the text of the files, and not from
// the catalogue reader.
#include <cmath>
#include <map>
#include <regex>
#include <stdexcept>
#include <string>

#include <gtest/gtest.h>

#include "models/failure/timeline.hpp"
#include "models/world/site.hpp"
#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios::fault_rates_test {

// The number of elements of each scope: two regions with three zones each, ten nodes in each zone, and one broker on each node.
const std::map<std::string, int> elements = {{"broker", 60},   {"node", 60},       {"zone", 6},   {"region", 2},
                                             {"zone-pair", 6}, {"region-pair", 1}, {"cluster", 1}};

failure::Timeline timeline_of(const world::Options& world, std::uint64_t seed) {
  return failure::Timeline(world.modes, {}, world::site_of(world), Streams(seed));
}

world::Options world_with(const std::string& catalogue, const std::string& faults = "") {
  const std::string text = "apiVersion: nines/v1\nkind: Scenario\nmetadata: {name: x}\ncatalogs: {prices: none, faults: " + catalogue +
                           "}\ntopology:\n  regions: [{name: one, zones: [a, b, c]}, {name: two, zones: [a, b, c]}]\n"
                           "  nodePools: {all: {zones: '*/*', nodes: 60}}\ncluster: {profile: etcd-3.5, brokers: 60, replication: 3}\n" +
                           faults;
  const auto read = read_scenario(text, "x.yaml", embedded_catalogs());
  if (!read) throw std::runtime_error(read.error().front().what);
  return to_world(*read);
}

// The number of faults of each mode in `years` years.
std::map<std::string, double> faults_of(const world::Options& world, int years, std::uint64_t seed) {
  std::map<std::string, double> seen;
  failure::Timeline timeline = timeline_of(world, seed);
  for (failure::Change change = timeline.next(Instant{}); change.at < Instant{} + years * year; change = timeline.next(change.at))
    if (change.stage == failure::Stage::begin) ++seen[world.modes[change.mode].name];
  return seen;
}

// Allows five standard errors of a Poisson count, plus 1 % because an element cannot fail again while it is down.
void expect_about(double seen, double expected, const std::string& what) {
  EXPECT_NEAR(seen, expected, 5 * std::sqrt(expected) + 0.01 * expected) << what;
}

TEST(FaultRates, OfEveryCatalogueAreThoseOfItsText) {
  const std::regex mode(R"(\n  ([a-z-]+):\n    scope: ([a-z-]+)[^]*?rate: (?:\{low: [^}]*base: )?([0-9.]+)/year)");
  int compared = 0;
  for (const SourceFile& file : embedded_files("catalog/faults")) {
    const std::string name = file.name.substr(0, file.name.find('.'));
    const world::Options world = world_with(name);
    constexpr int years = 30;
    std::map<std::string, double> seen = faults_of(world, years, 7);
    for (std::sregex_iterator found(file.text.begin(), file.text.end(), mode), end; found != end; ++found) {
      const auto known = elements.find((*found)[2]);
      if (known == elements.end()) continue;  // The test's world has no such element.
      expect_about(seen[(*found)[1]], known->second * std::stod((*found)[3]) * years, name + ": " + (*found)[1].str());
      ++compared;
    }
  }
  EXPECT_GT(compared, 40);
}

// Mean times of 1,000 years and more exceed the time range of the simulator.
TEST(FaultRates, AreKeptHoweverRareFaultsAre) {
  for (const std::string arrival : {"exponential", "regular", "{weibull: {shape: 0.7}}", "{gamma: {shape: 2}}"}) {
    for (const auto& [text, rate] : {std::pair{"0.001/year", 1e-3}, std::pair{"0.0001/year", 1e-4}, std::pair{"0.00001/year", 1e-5}}) {
      const world::Options world =
          world_with("none", "faults:\n  f: {scope: node, effect: stop, rate: " + std::string(text) + ", duration: 1h, arrival: " + arrival + "}\n");
      double seen = 0;
      constexpr int years = 250, lives = 40;
      for (std::uint64_t seed = 0; seed < lives; ++seed) seen += faults_of(world, years, seed)["f"];
      expect_about(seen, elements.at("node") * rate * years * lives, std::string(text) + ' ' + arrival);
    }
  }
}

}  // namespace nines::scenarios::fault_rates_test
