#include "sim/commands/compare/effects.hpp"

#include <map>
#include <string>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenarios/reader/translate/brokers_capacity.hpp"
#include "scenarios/reader/translate/cannot_work.hpp"
#include "scenarios/reader/translate/support.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/compare/detail/design_signature.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/figures/kafka/self_defeating.hpp"
#include "sim/run/figures/layout_answer.hpp"
#include "sim/run/figures/load_answer.hpp"
#include "sim/run/figures/pod_alarms.hpp"

namespace nines::scenarios {
namespace {

// For each group of figures, a text that is equal for two scenarios if their figures are.
using Fingerprints = std::map<Affected, std::string>;

Fingerprints fingerprints_of(const Scenario& scenario) {
  const world::Options world = to_world(scenario);
  const DesignSignature signature = signature_of(scenario, world);
  Fingerprints prints{{Affected::availability, signature.world},
                      {Affected::capabilities, signature.services},
                      {Affected::load, ""},
                      {Affected::data, ""},
                      {Affected::alarms, ""},
                      {Affected::cost, ""}};
  analysis::Metrics metrics = durability_of(world);
  LoadAnswer(scenario, world).put_into(metrics);
  CostAnswer(scenario).put_into(metrics);
  for (const analysis::Metric& metric : metrics) {
    const std::string_view own = analysis::without_cluster(metric);
    if (own.starts_with("latency.") || own.starts_with("disk.") || own == analysis::named::throughput_measured)
      continue;  // No default check has them.
    prints[group_of(own)] += fmt::format("{} {} {};", metric.name, metric.value.value_or(-1), metric.low.value_or(-1));
  }
  for (const analysis::Alarm& alarm : obstacles_of(scenario, world)) prints[Affected::alarms] += fmt::format("{};", fmt::join(alarm.subjects, " "));
  for (const auto& alarms : {unpinned_alarms(scenario, world), self_defeating_alarms(scenario, world), pod_alarms(scenario, world)})
    for (const analysis::Alarm& alarm : alarms) prints[Affected::alarms] += fmt::format("{};", fmt::join(alarm.subjects, " "));
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c) {
    prints[Affected::load] += fmt::format("{} {};", signature.load[c].demand_per_s, capacity_without_storage(signature.load[c].deployment));
    if (const auto alarm = unsupported_alarm(scenario, world, c)) prints[Affected::alarms] += fmt::format("{};", fmt::join(alarm->subjects, " "));
  }
  return prints;
}

void add_effect(const Fingerprints& before, const Fingerprints& after, Effect& effect) {
  if (!effect) effect.emplace();
  for (const auto& [group, print] : before)
    if (after.at(group) != print) effect->insert(group);
}

}  // namespace

std::vector<Effect> effects_of(const std::vector<ChangedSetting>& changed, const Source& base, const Source& head) {
  constexpr std::size_t most_tried = 24;
  std::vector<Effect> effects(changed.size());
  if (changed.empty()) return effects;
  const Fingerprints before = fingerprints_of(base.scenario()), after = fingerprints_of(head.scenario());
  if (changed.size() == 1 || before == after) {
    for (Effect& effect : effects) add_effect(before, after, effect);
    return effects;
  }
  // A setting may matter only together with another one, so it is both applied to BASE and taken back in HEAD.
  for (std::size_t i = 0; i < std::min(changed.size(), most_tried); ++i) {
    const auto try_value = [&](const Source& source, const Fingerprints& prints, const std::string& value) {
      if (value.empty()) return;
      if (const auto variant = source.with({{changed[i].path, value}})) add_effect(prints, fingerprints_of(variant->scenario()), effects[i]);
    };
    try_value(base, before, changed[i].head);
    try_value(head, after, changed[i].base);
  }
  return effects;
}

}  // namespace nines::scenarios
