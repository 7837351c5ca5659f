#include "sim/commands/incident/incident_members.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "models/world/clients/requests.hpp"
#include "models/world/consequences.hpp"
#include "scenarios/reader/schema/documents/incident_document.hpp"
#include "sim/commands/incident/incident_picture.hpp"
#include "sim/commands/incident/step_words.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t most_changes_told = 3;

const char* refusal_words(world::StepOutcome::Refusal refusal) {
  using enum world::StepOutcome::Refusal;
  switch (refusal) {
    case none: break;
    case no_quorum: return "there is no leader with a quorum";
    case no_member: return "it is not a member";
    case is_member: return "it is already a member";
    case no_learner: return "it is not a learner";
    case is_down: return "it is down or unreachable";
    case is_behind: return "it has not caught up";
    case voter_away: return "a voter is unavailable";
    case too_many_learners: return "the product does not allow another learner";
    case too_few_voters: return "the remaining voters would not form a quorum";
  }
  return "";
}

// The outcomes of the steps in the incident's cluster.
std::vector<std::pair<const world::MemberStep*, world::StepOutcome::Refusal>> outcomes_of(const Played& played) {
  std::vector<std::pair<const world::MemberStep*, world::StepOutcome::Refusal>> outcomes;
  for (const world::StepOutcome& outcome : played.record.step_outcomes)
    if (const world::MemberStep& step = played.world.member_steps[outcome.step]; step.cluster == played.incident.cluster)
      outcomes.emplace_back(&step, outcome.refusal);
  return outcomes;
}

std::size_t first_broker_of(const world::Options& world, std::size_t cluster) {
  const auto is_first = [&](const world::Broker& broker) { return broker.name == world.clusters[cluster].name + "/0"; };
  return static_cast<std::size_t>(std::find_if(world.brokers.begin(), world.brokers.end(), is_first) - world.brokers.begin());
}

bool loses_disks(const world::Options& world) {
  return std::any_of(world.script.begin(), world.script.end(), [&](const failure::ScriptedFault& fault) {
    return traits(failure::effect_of(fault, world.modes)).disk == failure::DiskDamage::all;
  });
}

std::string numbers_text(const std::set<std::uint16_t>& brokers) { return fmt::format("{}", fmt::join(brokers, " ")); }

// "broker 4 loses its vote at 1:14"
std::vector<std::string> vote_events(const std::vector<MembersFrom>& history) {
  std::vector<std::string> events;
  for (std::size_t i = 1; i < history.size(); ++i)
    for (const auto& [from, to, verb] : {std::tuple(i, i - 1, "gains a"), std::tuple(i - 1, i, "loses its")})
      for (const std::uint16_t broker : history[from].voters)
        if (!history[to].voters.contains(broker)) events.push_back(fmt::format("broker {} {} vote at {}", broker, verb, clock_text(history[i].at)));
  return events;
}

// "6 replicas leave the in-sync sets from 3:28 on; all are back at 6:41"
std::optional<std::string> in_sync_words(const Played& played) {
  const std::vector<MembersFrom> history = members_of(played.world, played.incident.cluster, played.record);
  std::size_t left = 0, back = 0;
  Instant first = never, last{};
  for (std::size_t i = 1; i < history.size(); ++i) {
    if (history[i].partition != history[i - 1].partition) continue;
    const auto new_in = [](const MembersFrom& to, const MembersFrom& from) {
      return static_cast<std::size_t>(std::ranges::count_if(to.voters, [&](std::uint16_t broker) { return !from.voters.contains(broker); }));
    };
    left += new_in(history[i - 1], history[i]);
    back += new_in(history[i], history[i - 1]);
    first = std::min(first, history[i].at);
    last = std::max(last, history[i].at);
  }
  if (left == 0) return std::nullopt;
  return fmt::format("{} out of the ISR, starting at {}. {}", analysis::number_of(left, "replica drops", "replicas drop"), clock_text(first),
                     back == left ? "All have rejoined by " + clock_text(last)
                                  : fmt::format("At the end, {} still missing", analysis::number_of(left - back, "is", "are")));
}

// Absent unless the cluster has removed a broker that cannot join by itself. The script's own removals do not count.
std::optional<std::string> rejoining_line(const Played& played) {
  const world::Cluster& cluster = played.world.clusters[played.incident.cluster];
  const std::optional<world::Rejoining>& steps = cluster.members.healing.rejoining;
  if (!steps) return std::nullopt;
  const std::vector<MembersFrom> history = members_of(played.world, played.incident.cluster, played.record);
  std::set<std::uint16_t> removed;
  for (std::size_t i = 1; i < history.size(); ++i)
    for (const std::set<std::uint16_t>* before : {&history[i - 1].voters, &history[i - 1].learners})
      for (const std::uint16_t broker : *before)
        if (history[i].at > Instant{} && !history[i].voters.contains(broker) && !history[i].learners.contains(broker)) removed.insert(broker);
  const std::size_t first = first_broker_of(played.world, played.incident.cluster);
  for (const auto& [step, refusal] : outcomes_of(played))
    if (step->what == world::MemberStep::What::remove) removed.erase(static_cast<std::uint16_t>(step->broker.index() - first));
  if (removed.empty()) return std::nullopt;
  const std::string rule = fmt::format("The cluster removes broker{} {}. A removed broker that still has its old data cannot rejoin until ",
                                       removed.size() > 1 ? "s" : "", fmt::join(removed, ", "));
  if (!steps->takes) return rule + "the script adds it (operations.memberReplacement).";
  return rule + fmt::format("{} the data and {} it again. This is assumed to happen {} after the broker is back{}.",
                            steps->is_by_people ? "operators delete" : "an automated operator deletes", steps->is_by_people ? "add" : "adds",
                            analysis::time_said(steps->takes->sample_mean_s()), steps->shift.always() ? "" : ", within working hours");
}

}  // namespace

std::vector<MembersFrom> members_of(const world::Options& world, std::size_t cluster, const world::Record& record) {
  const world::Cluster& of = world.clusters[cluster];
  const std::size_t first = first_broker_of(world, cluster);
  std::size_t first_partition = 0;
  for (std::size_t c = 0; c < cluster; ++c) first_partition += world.clusters[c].partitions.size();
  const auto own = [&](BrokerId broker) { return static_cast<std::uint16_t>(broker.index() - first); };
  using Set = std::set<std::uint16_t> MembersFrom::*;
  std::multimap<std::pair<std::size_t, Instant>, std::tuple<Set, BrokerId, bool>> changes;
  for (const world::VoterChange& one : record.voter_changes)
    changes.insert({{one.partition.index(), one.at}, {&MembersFrom::voters, one.broker, one.votes}});
  for (const world::LearnerChange& one : record.learner_changes)
    changes.insert({{one.partition.index(), one.at}, {&MembersFrom::learners, one.broker, one.learns}});
  std::vector<MembersFrom> all;
  for (std::size_t p = 0; p < of.partitions.size(); ++p) {
    const std::size_t planned = all.size();
    all.push_back({.partition = p, .voters = {}, .learners = {}});
    const std::vector<world::Replica> holders = world::holders_of(of, p);
    for (std::size_t h = 0; h < holders.size(); ++h)
      (h < of.partitions[p].size() ? all.back().voters : all.back().learners).insert(own(holders[h].broker));
    for (auto change = changes.lower_bound({first_partition + p, long_ago}); change != changes.end() && change->first.first == first_partition + p; ++change) {
      if (all.size() == planned + 1 || all.back().at != change->first.second) all.emplace_back(MembersFrom(all.back())).at = change->first.second;
      const auto& [set, broker, is_in] = change->second;
      if (is_in) (all.back().*set).insert(own(broker));
      if (!is_in) (all.back().*set).erase(own(broker));
    }
  }
  return all;
}

std::vector<Scaling> scalings_of(const world::Options& world, std::size_t cluster, const world::Record& record) {
  const auto first = std::find_if(world.member_steps.begin(), world.member_steps.end(),
                                  [&](const world::MemberStep& step) { return step.cluster == cluster && step.what == world::MemberStep::What::scale; });
  if (first == world.member_steps.end()) return {};
  std::vector<Scaling> all;
  for (const ProcedureRun run : runs_of(record, cluster)) {
    if (run.front().procedure != world::Step::Of::scale) continue;
    all.push_back({.begun = run.front().at, .from = all.empty() ? first->from : all.back().to, .to = run.front().broker});
    for (const world::Step& step : run.subspan(1)) (step.what == world::Step::What::ready ? all.back().ready : all.back().done) = step.at;
  }
  if (all.empty()) all.push_back({.begun = never, .from = first->from, .to = first->to});  // It would begin after the end.
  return all;
}

workload::Deployment deployment_before(const Played& played, Instant at) {
  workload::Deployment deployment = played.deployment;
  if (played.world.clusters[played.incident.cluster].members.spares.empty()) return deployment;
  for (const MembersFrom& members : members_of(played.world, played.incident.cluster, played.record)) {
    if (members.at >= at || members.at == Instant{}) continue;
    workload::Partition& partition = deployment.partitions[members.partition];
    partition = {.brokers = {members.voters.begin(), members.voters.end()}, .learners = members.learners.size()};
    partition.brokers.insert(partition.brokers.end(), members.learners.begin(), members.learners.end());
  }
  return deployment;
}

std::uint64_t lost_acknowledged(const Played& played) {
  std::uint64_t entries = 0;
  for (const world::DataLoss& loss : played.record.data_losses) entries += loss.entries;
  // Without Raft's log, the world counts them at the scenario's load. The incident may send another one.
  const world::Cluster& cluster = played.world.clusters[played.incident.cluster];
  const double usual_per_s = cluster.load.appends_per_second * static_cast<double>(cluster.partitions.size());
  if (cluster.writes.is_majority() || usual_per_s <= 0) return entries;
  const auto& rates = played.incident.load.rates;
  const double sent_per_s = rates.size() == 1 ? rates.front().per_s : static_cast<double>(played.timeline.total.offered) / seconds(played.incident.length);
  return static_cast<std::uint64_t>(std::llround(static_cast<double>(entries) * sent_per_s / usual_per_s));
}

std::optional<std::string> emptied_partitions_words(const Played& played) {
  const world::Options& world = played.world;
  const world::Consequences consequences(world, played.incident.cluster);
  const failure::Site site = world::site_of(world);
  std::set<std::size_t> emptied;
  world::RestoreFrom from = world::RestoreFrom::nothing;
  const auto& partitions = world.clusters[played.incident.cluster].partitions;
  for (const failure::ScriptedFault& fault : played.incident.script) {
    const failure::Effect effect = failure::effect_of(fault, world.modes);
    if (fault.at >= played.incident.length || traits(effect).disk != failure::DiskDamage::all) continue;
    const failure::Element place = failure::find_element(site, fault.on).element;
    const failure::Mode* mode = failure::mode_of(fault, world.modes);
    const world::Consequence hit = mode != nullptr ? consequences.of(place, *mode) : consequences.of(place, effect);
    if (!hit.empties_all()) continue;
    if (emptied.empty()) from = hit.from;
    const auto is_hit = [&](const world::Replica& replica) { return std::ranges::binary_search(hit.brokers, replica.broker.value); };
    for (std::size_t p = 0; p < partitions.size(); ++p)
      if (std::ranges::all_of(partitions[p], is_hit)) emptied.insert(p);
  }
  if (emptied.empty()) return std::nullopt;
  const std::string lost = analysis::number_of(emptied.size(), "partition loses", "partitions lose") + " every replica";
  if (from == world::RestoreFrom::nothing) return lost + " and all data";
  return lost + (from == world::RestoreFrom::backup ? ", so operators restore the backup" : ", so operators restore the standby's copy");
}

ReplicaWords replica_words(const Played& played) {
  if (played.world.clusters[played.incident.cluster].in_sync)
    return {
        "In sync",
        "acknowledged batch",
        "acknowledged batches",
        "",
        "The replicas there fetch what they missed, and then rejoin the in-sync sets.",
        {" accepts no writes until enough replicas and controllers are back.", " accept no writes until enough replicas and controllers are back."},
        {" accepts no writes until the in-sync set has changed. Producers wait and retry.",
         " accept no writes until the in-sync set has changed. Producers wait and retry."}};
  return {"Members",
          "acknowledged record",
          "acknowledged records",
          "; elections are simulated message by message",
          "The replicas there fetch the commands that they missed. The leaders stay where they are.",
          {" loses the quorum and is unavailable until a majority of the replicas is back.",
           " lose the quorum and are unavailable until a majority of the replicas is back."},
          {" loses its leader. The other replicas have not noticed yet, and commands get no response until one of them takes over.",
           " lose their leaders. The other replicas have not noticed yet, and commands get no response until one of them takes over."}};
}

std::optional<std::string> member_words(const Played& played) {
  const auto says_it = [&](const world::Step& step) {
    return step.cluster == played.incident.cluster && step.procedure != world::Step::Of::replacement;
  };
  if (std::any_of(played.record.steps.begin(), played.record.steps.end(), says_it)) return std::nullopt;
  if (played.world.clusters[played.incident.cluster].in_sync) return in_sync_words(played);
  const std::vector<MembersFrom> all = members_of(played.world, played.incident.cluster, played.record);
  if (played.deployment.partitions.size() == 1) {
    std::vector<std::string> events = vote_events(all);
    if (events.empty()) return std::nullopt;
    if (events.size() > most_changes_told)
      events = {fmt::format("{} changes from {} to {}", events.size(), clock_text(all[1].at), clock_text(all.back().at))};
    return fmt::format("{}. Voters at the end: {}", fmt::join(events, ", "), fmt::join(all.back().voters, ", "));
  }
  std::vector<Instant> joined;
  for (std::size_t i = 1; i < all.size(); ++i)
    for (const std::uint16_t broker : all[i].voters)
      if (all[i].partition == all[i - 1].partition && !all[i - 1].voters.contains(broker)) joined.push_back(all[i].at);
  if (joined.empty()) return std::nullopt;
  const auto [first, last] = std::minmax_element(joined.begin(), joined.end());
  return fmt::format("{} to other brokers, from {} to {}", analysis::number_of(joined.size(), "vote moves", "votes move"), clock_text(*first), clock_text(*last));
}

std::optional<std::string> empty_start_words(const Played& played) {
  const auto loses_last_writes = [&](const failure::ScriptedFault& fault) {
    const failure::Effect effect = failure::effect_of(fault, played.world.modes);
    return effect == failure::Effect::corrupt || played.world.clusters[played.incident.cluster].profile.flush.delay > 0ns;
  };
  if (std::any_of(played.world.script.begin(), played.world.script.end(), loses_last_writes)) return std::nullopt;
  const auto keeps_survivors = [](const world::Step& step) { return step.what == world::Step::What::forced; };
  if (!loses_disks(played.world) || std::any_of(played.record.steps.begin(), played.record.steps.end(), keeps_survivors)) return std::nullopt;
  std::set<PartitionId> partitions;
  const world::Cluster& cluster = played.world.clusters[played.incident.cluster];
  // In-sync replicas can also lose only their last records.
  const auto whole_log = [&](PartitionId partition) {
    const std::size_t number = partition.index() - world::first_partition_of(played.world, played.incident.cluster);
    if (!cluster.in_sync || number >= cluster.partitions.size()) return 0.0;
    const Duration kept = cluster.topics.empty() ? cluster.in_sync->retention : cluster.topics[cluster.partitions[number].front().topic].retention;
    return std::floor(cluster.load.appends_per_second * cluster.weight_of(cluster.partitions[number].front()) * seconds(kept));
  };
  for (const world::DataLoss& loss : played.record.data_losses)
    if (static_cast<double>(loss.entries) >= whole_log(loss.partition)) partitions.insert(loss.partition);
  if (cluster.in_sync && partitions.empty()) return std::nullopt;
  const bool has_learners = !cluster.members.learners.empty();
  return (partitions.size() == played.deployment.partitions.size()
              ? "all data, because the cluster restarts empty"
              : "all data of " + analysis::number_of(partitions.size(), "partition, which starts", "partitions, which start") + " empty") +
         (has_learners ? " (copies on learners are not counted)" : "");
}

std::vector<std::string> member_step_lines(const Played& played) {
  using What = world::MemberStep::What;
  const std::size_t first = first_broker_of(played.world, played.incident.cluster);
  auto outcomes = outcomes_of(played);
  const std::size_t all = outcomes.size();
  if (all > most_changes_told) std::erase_if(outcomes, [](const auto& outcome) { return outcome.second == world::StepOutcome::Refusal::none; });
  std::vector<std::string> lines;
  for (std::size_t i = 0; i < std::min(most_changes_told, outcomes.size()); ++i) {
    const auto& [step, refusal] = outcomes[i];
    const std::string what = fmt::format("{} broker {}{}",
                                         step->what == What::remove    ? "remove"
                                         : step->what == What::promote ? "promote"
                                                                       : "add",
                                         step->broker.index() - first, step->what == What::add_learner ? " as a learner" : "");
    lines.push_back(refusal == world::StepOutcome::Refusal::none
                        ? fmt::format("At {} operators {}.", clock_text(Instant{step->at}), what)
                        : fmt::format("At {} operators cannot {}, because {}.", clock_text(Instant{step->at}), what, refusal_words(refusal)));
  }
  if (all == 0 && !played.world.clusters[played.incident.cluster].members.replaces_empty && loses_disks(played.world))
    lines.emplace_back("A broker that has lost its disks is not replaced (operations.memberReplacement), so it never rejoins the cluster.");
  if (all > lines.size()) lines.push_back(fmt::format("Operators perform {} in total. See --section member_steps.", analysis::counted(all, "steps")));
  if (std::optional<std::string> line = rejoining_line(played)) lines.push_back(std::move(*line));
  return lines;
}

analysis::Table members_sheet(const Played& played, const std::string& method) {
  const bool is_raft = !played.world.clusters[played.incident.cluster].in_sync;
  analysis::Table sheet{.key = "members",
                        .title = is_raft ? "Voting members" : "In-sync replicas",
                        .method = method,
                        .columns = {{"at", "from", "s"},
                                    {"partition", "partition", "1"},
                                    {"voters", is_raft ? "voters" : "in sync", ""},
                                    {"learners", is_raft ? "learners" : "", ""}},
                        .rows = {},
                        .shown = 20,
                        .notes = {}};
  std::vector<MembersFrom> all = members_of(played.world, played.incident.cluster, played.record);
  std::stable_sort(all.begin(), all.end(), [](const MembersFrom& a, const MembersFrom& b) { return a.at < b.at; });
  for (const MembersFrom& one : all)
    sheet.rows.push_back({{clock_text(one.at), seconds(one.at - Instant{})},
                          {std::to_string(one.partition + 1), static_cast<double>(one.partition + 1)},
                          {numbers_text(one.voters), {}},
                          {numbers_text(one.learners), {}}});
  return sheet;
}

analysis::Table member_steps_sheet(const Played& played, const std::string& method) {
  analysis::Table sheet{.key = "member_steps",
                        .title = "Membership changes that operators request",
                        .method = method,
                        .columns = {{"at", "at", "s"}, {"do", "step", ""}, {"broker", "broker", "1"}, {"refused", "reason for refusal", ""}},
                        .rows = {},
                        .shown = 20,
                        .notes = {}};
  const std::size_t first = first_broker_of(played.world, played.incident.cluster);
  for (const auto& [step, refusal] : outcomes_of(played))
    sheet.rows.push_back({{clock_text(Instant{step->at}), seconds(step->at)},
                          {Enum<world::MemberStep::What>::word(step->what), {}},
                          {std::to_string(step->broker.index() - first), static_cast<double>(step->broker.index() - first)},
                          {refusal_words(refusal), {}}});
  return sheet;
}

}  // namespace nines::scenarios
