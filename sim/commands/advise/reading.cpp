#include "sim/commands/advise/reading.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "analysis/stats/known_metrics.hpp"
#include "models/base/check.hpp"
#include "sim/parallel/in_order.hpp"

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

Errors design_warnings(const Scenario& scenario) {
  Errors warnings = scenario.warnings;
  for (const std::string& trip : scenario.topology.unmeasured_trips)
    std::erase_if(warnings, [&](const Error& warning) { return warning.what == trip; });
  return warnings;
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

Figures figures_of(const Space& space, std::uint64_t point, std::size_t cluster) {
  auto scenario = space.without_trace(point);
  if (!scenario || !*scenario) return {};
  // Faults change neither price nor capacity, and take long to translate.
  (*scenario)->trace.reset();
  (*scenario)->script.clear();
  (*scenario)->faults.clear();
  return figures_of(Evaluator().evaluate(std::move(**scenario)), cluster);
}

std::vector<Figures> figures_of(const Space& space, const std::vector<std::uint64_t>& points, std::size_t cluster, int jobs, const std::function<bool()>& interrupted) {
  constexpr std::size_t block = 16;  // Points that a thread processes at a time.
  std::vector<Figures> all;
  all.reserve(points.size());
  const auto some = [&](std::uint64_t index) {
    if (interrupted && interrupted()) throw SearchInterrupted{};
    std::vector<Figures> figures;
    for (std::size_t i = index * block; i < std::min<std::size_t>(points.size(), (index + 1) * block); ++i)
      figures.push_back(figures_of(space, points[i], cluster));
    return figures;
  };
  in_order<std::vector<Figures>>((points.size() + block - 1) / block, jobs, some,
                                 [&](std::uint64_t, std::vector<Figures>&& figures) { all.insert(all.end(), figures.begin(), figures.end()); });
  return all;
}

}  // namespace nines::scenarios
