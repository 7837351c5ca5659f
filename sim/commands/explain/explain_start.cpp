#include "sim/commands/explain/explain_start.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "analysis/stats/text.hpp"
#include "models/world/starts.hpp"

namespace nines::scenarios {
namespace {

analysis::Cell step_cell(double s) { return {s > 0 ? analysis::human_time(s, 2) : "-", s}; }

// The steps on the element of the cluster where this mode's start is longest; null if the mode stops none of its brokers.
const failure::StartSteps* longest_steps(const failure::Mode& mode, const failure::Site& site, std::size_t cluster) {
  const failure::StartSteps* longest = nullptr;
  for (const failure::Element& element : failure::elements_of(site, mode)) {
    const failure::StartTable::Entry* entry = site.starts->find(element, mode.effect);
    const auto is_ours = [&](std::uint32_t broker) { return site.broker_cluster[broker] == cluster; };
    if (entry == nullptr || std::none_of(entry->brokers.begin(), entry->brokers.end(), is_ours)) continue;
    if (longest == nullptr || entry->steps.mean_s(mode.duration) > longest->mean_s(mode.duration)) longest = &entry->steps;
  }
  return longest;
}

std::vector<analysis::Cell> start_row(const failure::Mode& mode, const failure::StartSteps& steps) {
  const double all_s = steps.mean_s(mode.duration), rest_s = all_s - steps.until_joined_s(), share = steps.snapshot_share(mode.duration);
  return {{mode.name, {}},
          step_cell(mode.duration.sample_mean_s()),
          step_cell(all_s),
          step_cell(steps.open_s),
          step_cell(steps.takes_quorum ? 0 : rest_s),
          {share > 0 ? analysis::fixed(100 * share, 0) + " %" : "-", share},
          step_cell(steps.takes_quorum ? rest_s : 0)};
}

std::vector<std::string> start_notes(const world::Options& world, std::size_t cluster) {
  const failure::StartSteps steps = world::slowest_start(world, cluster);
  const auto time = [](double s) { return analysis::human_time(s, 2); };
  std::vector<std::string> notes{fmt::format("Each replica has {} GiB of state ('state'). The costs of each step are in 'start'.",
                                             analysis::significant(static_cast<double>(world.clusters[cluster].state_bytes) / 0x1p30, 3))};
  if (world.clusters[cluster].start.scan_s > 0)
    return {fmt::format("After a crash, a broker reads the last segment of each replica ('inSync.segment'), which takes {} each.",
                        time(world.clusters[cluster].start.scan_s))};
  if (const world::StartOptions& start = world.clusters[cluster].start; start.costs.is_sealed())
    notes.push_back(fmt::format("Each start includes the time until operators have unsealed the process: {}, or {} after a planned stop (assumed).{}",
                                time(steps.sealed_s), time(seconds(start.costs.unseal)),
                                start.key_holders.always() ? "" : " Any wait for working hours adds to this."));
  if (steps.snapshot_s > 0)
    notes.push_back(fmt::format("A snapshot is taken every {}. A broker that has missed one receives the state of all its replicas, which takes {}.",
                                time(steps.period_s), time(steps.snapshot_s)));
  if (steps.replay_s > 0)
    notes.push_back(fmt::format("After a quorum loss, leaders first replay the log since their last snapshot, which takes up to {}.", time(steps.replay_s)));
  return notes;
}

}  // namespace

std::optional<analysis::Table> start_sheet(const world::Options& world, std::size_t cluster) {
  if (!world.clusters[cluster].start.costs.is_added) return std::nullopt;
  failure::Site site = world::site_of(world);
  site.starts = world::start_table_of(world, site);
  analysis::Table sheet{.key = "starts",
                        .title = "How long a restarted broker needs until its replicas count towards the quorum",
                        .method = "exact means for the slowest broker; the costs of the steps are measured roughly or assumed",
                        .columns = {{"fault", "after", ""},
                                    {"stop", "stop", "s"},
                                    {"start", "start", "s"},
                                    {"open", "open", "s"},
                                    {"catch_up", "catch up", "s"},
                                    {"snapshot", "by snapshot", "1"},
                                    {"replay", "replay", "s"}},
                        .rows = {},
                        .shown = 3,
                        .notes = start_notes(world, cluster)};
  for (const failure::Mode& mode : world.modes)
    if (const failure::StartSteps* steps = longest_steps(mode, site, cluster)) sheet.rows.push_back(start_row(mode, *steps));
  if (sheet.rows.empty()) return std::nullopt;
  return sheet;
}

}  // namespace nines::scenarios
