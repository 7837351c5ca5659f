#include "scenarios/advise/reading.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "analysis/stats/known_metrics.hpp"
#include "scenarios/parallel/in_order.hpp"
#include "sim/base/check.hpp"

namespace nines::scenarios {

Source source_of(const Needs& needs, const Offer& offer, const Design& design, const Catalogs& catalogs) {
  Inputs inputs{.scenario = {"design.yaml", scenario_text(needs, offer, design)}};
  if (needs.start) inputs.trace = needs.start->trace;
  auto decoded = read_scenario(inputs.scenario.text, inputs.scenario.name, catalogs);  // `catalogs` already holds the files that it names.
  SIM_CHECK(decoded.has_value(), "the file of a valid design can be read");
  auto source = Source::of(std::move(*decoded), std::move(inputs), {}, catalogs);
  SIM_CHECK(source.has_value(), "the file of a valid design can be loaded");
  return std::move(*source);
}

Result<Scenario> scenario_of(const Needs& needs, const Offer& offer, const Design& design, const Catalogs& catalogs) {
  auto scenario = read_scenario(scenario_text(needs, offer, design), "design.yaml", catalogs);
  if (!scenario || !scenario->trace) return scenario;
  if (!needs.start || !needs.start->trace) return fail(scenario->trace->place, "the text of this trace is missing in Start::trace");
  if (auto read = read_trace(needs.start->trace->text, needs.start->trace->name, *scenario); !read) return fail(std::move(read.error()));
  return scenario;
}

Figures figures_of(const Evaluation& evaluation, std::size_t cluster) {
  return {.cost = evaluation.price().value_or(Figures{}.cost), .healthy = evaluation.capacity(cluster)};
}

Left left_after_loss(const Evaluation& evaluation, std::size_t cluster) {
  namespace named = analysis::named;
  for (const auto& [lost, name] : {std::pair("region", named::throughput_region_lost), std::pair("zone", named::throughput_zone_lost),
                                   std::pair("machine", named::throughput_node_lost)})
    if (const auto left = evaluation.metric(cluster, name); left && left->value > 0) return {lost, *left->value};
  return {};
}

std::vector<Figures> figures_of(const Space& space, std::size_t cluster, int jobs, const std::function<bool()>& interrupted) {
  constexpr std::uint64_t block = 64;  // Points that a thread processes at a time.
  const std::uint64_t points = space.points();
  const Evaluator evaluator;
  std::vector<Figures> all;
  all.reserve(points);
  const auto some = [&](std::uint64_t index) {
    if (interrupted && interrupted()) throw SearchInterrupted{};
    std::vector<Figures> figures;
    for (std::uint64_t point = index * block; point < std::min(points, (index + 1) * block); ++point) {
      Figures& own = figures.emplace_back();
      auto scenario = space.without_trace(point);
      if (!scenario || !*scenario) continue;
      (*scenario)->trace.reset();  // Recorded faults change neither price nor capacity.
      own = figures_of(evaluator.evaluate(std::move(**scenario)), cluster);
    }
    return figures;
  };
  in_order<std::vector<Figures>>((points + block - 1) / block, jobs, some,
                                 [&](std::uint64_t, std::vector<Figures>&& figures) { all.insert(all.end(), figures.begin(), figures.end()); });
  return all;
}

}  // namespace nines::scenarios
