#include "sim/commands/incident/film_states.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/words.hpp"
#include "models/world/clients/requests.hpp"
#include "sim/commands/incident/incident_causes.hpp"
#include "sim/commands/incident/incident_members.hpp"

namespace nines::scenarios {
namespace {

// Which brokers of the world work and reach each other, at one instant after the other.
class BrokersAtWork {
 public:
  explicit BrokersAtWork(const world::Record& record) : record_(record) {}

  // Instants must not decrease.
  void advance_to(Instant at) {
    using enum world::BrokerChange::What;
    const auto put = [](auto& set, const auto& member, bool is_in) { is_in ? void(set.insert(member)) : void(set.erase(member)); };
    for (; brokers_ < record_.broker_changes.size() && record_.broker_changes[brokers_].at <= at; ++brokers_) {
      const world::BrokerChange& change = record_.broker_changes[brokers_];
      const bool is_of_pause = change.what == paused || change.what == resumed;
      put(is_of_pause ? paused_ : stopped_, change.broker.index(), change.what == paused || change.what == stopped);
    }
    for (; links_ < record_.link_changes.size() && record_.link_changes[links_].at <= at; ++links_) {
      const world::LinkChange& change = record_.link_changes[links_];
      put(cut_, std::pair<std::size_t, std::size_t>(change.from.index(), change.to.index()), !change.passes);
    }
  }

  // The most working members that one of them reaches in both directions, including itself.
  int connected(const std::vector<std::size_t>& members) const {
    int most = 0;
    for (const std::size_t one : members) {
      const auto is_reached = [&](std::size_t other) { return works(other) && !cut_.contains({one, other}) && !cut_.contains({other, one}); };
      if (works(one)) most = std::max(most, static_cast<int>(std::ranges::count_if(members, is_reached)));
    }
    return most;
  }

 private:
  bool works(std::size_t broker) const { return !stopped_.contains(broker) && !paused_.contains(broker); }

  const world::Record& record_;
  std::size_t brokers_ = 0, links_ = 0;  // The next change of each kind.
  std::set<std::size_t> stopped_, paused_;
  std::set<std::pair<std::size_t, std::size_t>> cut_;
};

// The partitions of the incident's cluster, counted from 0, that have an outage or a loss of the quorum at this instant.
template <class Losses>
std::set<std::size_t> partitions_during(const Losses& losses, Instant at, const Played& played) {
  const std::size_t first = world::first_partition_of(played.world, played.incident.cluster);
  std::set<std::size_t> all;
  for (const auto& loss : losses)
    if (loss.start <= at && at < loss.end && loss.partition.index() >= first && loss.partition.index() < first + played.deployment.partitions.size())
      all.insert(loss.partition.index() - first);
  return all;
}

std::set<Instant> instants_of_quorums(const Played& played, const std::vector<MembersFrom>& members) {
  std::set<Instant> all{Instant{}};
  for (const world::BrokerChange& change : played.record.broker_changes) all.insert(change.at);
  for (const world::LinkChange& change : played.record.link_changes) all.insert(change.at);
  for (const world::QuorumLoss& loss : played.record.quorum_losses) all.insert({loss.start, loss.end});
  for (const MembersFrom& one : members) all.insert(one.at);
  std::erase_if(all, [&](Instant at) { return at < Instant{} || at >= Instant{} + played.incident.length; });
  return all;
}

// Says how the cluster is at one instant after the other.
class StateTeller {
 public:
  StateTeller(const Played& played, const Cluster& cluster, const Film& film)
      : played_(played), film_(film), failing_(failures_to_caption(played, cluster)) {}

  // The instants at which the caption may change.
  std::set<Instant> changes() const {
    std::set<Instant> all;
    for (const Film::Quorum& row : film_.quorums) all.insert(row.at);
    for (const IncidentFault& fault : played_.faults) all.insert({fault.from, fault.to});
    for (const world::Outage& outage : played_.record.outages) all.insert({outage.start, outage.end});
    for (const OutageStatement& period : failing_) all.insert({period.from + blur, period.to});
    return all;
  }

  bool is_about_failing_commands(const Film::Event& event) const {
    return std::ranges::any_of(failing_, [&](const OutageStatement& one) { return event.at + 1us < one.to && event.why == one.words + '.'; });
  }

  // Instants must not decrease.
  Film::Event caption(Instant at) {
    for (; next_ < film_.quorums.size() && film_.quorums[next_].at <= at; ++next_) quorums_[film_.quorums[next_].partition] = film_.quorums[next_];
    const std::set<std::size_t> down = partitions_during(played_.record.outages, at, played_);
    const auto failing = std::ranges::find_if(failing_, [&](const OutageStatement& one) { return one.from + blur <= at && at < one.to; });
    if (down.empty() && failing != failing_.end()) return {at, "", analysis::capitalized(failing->why) + '.', failing->words + '.'};
    return {at, "", headline(down, at), active_faults(at) + (down.empty() ? margin() : why_down(*down.begin(), at))};
  }

 private:
  // A failed command counts when it was sent, so a period of failures may begin just before its fault.
  static constexpr Duration blur = 1s;

  std::string headline(const std::set<std::size_t>& down, Instant at) const {
    const std::size_t all = played_.deployment.partitions.size();
    if (down.empty()) return all == 1 ? "The cluster accepts writes." : "All partitions accept writes.";
    const bool lacks_quorum = !film_.has_write_minimum && down == partitions_during(played_.record.quorum_losses, at, played_);
    const char* missing = lacks_quorum ? "a quorum" : "writes";
    if (down.size() == all && all > 1) return fmt::format("No partition {} {}.", lacks_quorum ? "has" : "accepts", missing);
    if (down.size() > 1) return fmt::format("{} of {} partitions {}.", down.size(), all, lacks_quorum ? "have no quorum" : "accept no writes");
    const std::string subject = all == 1 ? "The cluster" : fmt::format("Partition {}", *down.begin() + 1);
    return subject + (lacks_quorum ? " has no quorum." : " accepts no writes.");
  }

  std::string active_faults(Instant at) const {
    constexpr std::size_t most = 3;
    std::vector<std::string> all;
    for (const IncidentFault& fault : played_.faults)
      if (fault.from <= at && at < fault.to) all.push_back(fault.short_what);
    if (all.size() > most) return fmt::format("{} faults are active. ", all.size());
    return all.empty() ? "" : analysis::capitalized(analysis::listed(all)) + ". ";
  }

  const Film::Quorum& weakest() const {
    const auto strength = [](const auto& entry) {
      const Film::Quorum& one = entry.second;
      return std::tuple(!one.is_lost, one.up - one.needed, one.up == one.of, one.partition == 0);
    };
    return std::ranges::min_element(quorums_, {}, strength)->second;
  }

  // "Partition 1 has 2 of 3 replicas up and needs 2"
  std::string counts(const Film::Quorum& group) const {
    const auto is_alike = [&](const auto& entry) {
      return entry.first == 0 || std::tie(entry.second.up, entry.second.of, entry.second.needed) == std::tie(group.up, group.of, group.needed);
    };
    std::string subject = std::ranges::all_of(quorums_, is_alike) ? "Each partition" : fmt::format("Partition {}", group.partition);
    if (group.partition == 0 || played_.deployment.partitions.size() == 1) subject = "The cluster";
    const char* noun = group.partition == 0 ? "controller" : "replica";
    return fmt::format("{} has {} of {} {}{} {} and needs {}", subject, group.up, group.of, noun, group.of == 1 ? "" : "s",
                       film_.has_write_minimum && group.partition != 0 ? "in sync" : "up", group.needed);
  }

  std::string margin() const {
    const Film::Quorum& group = weakest();
    if (group.up < group.needed) return counts(group) + '.';
    const int spare = group.up - group.needed;
    if (group.up == group.of) return fmt::format("{}, so {} may fail.", counts(group), spare > 0 ? std::to_string(spare) : "none");
    return fmt::format("{}, so {} more may fail.", counts(group), spare > 0 ? std::to_string(spare) : "no");
  }

  std::string why_down(std::size_t partition, Instant at) const {
    const auto is_short = [](const auto& entry) { return entry.second.up < entry.second.needed; };
    if (const auto found = std::ranges::find_if(quorums_, is_short); found != quorums_.end()) return counts(found->second) + '.';
    if (weakest().is_lost) return "Enough replicas are running, but too few of them can work together.";
    const std::size_t number = world::first_partition_of(played_.world, played_.incident.cluster) + partition;
    const auto is_it = [&](const world::Outage& one) { return one.partition.index() == number && one.start <= at && at < one.end; };
    const world::Phase phase = std::ranges::find_if(played_.record.outages, is_it)->phase;
    if (phase == world::Phase::full_disk) return "A disk is full.";
    if (phase == world::Phase::access) return "Clients cannot reach the leader.";
    if (film_.has_write_minimum) return "Writes wait until the leader and all other in-sync replicas respond.";
    return phase == world::Phase::pause ? "The leader is unresponsive." : "Enough replicas are up, but no leader is ready yet.";
  }

  const Played& played_;
  const Film& film_;
  std::vector<OutageStatement> failing_;
  std::size_t next_ = 0;                 // The next row of the film's quorums.
  std::map<int, Film::Quorum> quorums_;  // The present row of each group.
};

}  // namespace

std::vector<Film::Quorum> film_quorums(const Played& played, std::size_t first_broker) {
  const world::Cluster& cluster = played.world.clusters[played.incident.cluster];
  std::vector<MembersFrom> members = members_of(played.world, played.incident.cluster, played.record);
  std::ranges::stable_sort(members, {}, [](const MembersFrom& one) { return std::max(one.at, Instant{}); });
  std::vector<std::size_t> controllers;
  for (const BrokerId controller : cluster.controllers()) controllers.push_back(controller.index());
  std::vector<std::vector<std::size_t>> voters(cluster.partitions.size());
  std::vector<Film::Quorum> rows, last(voters.size() + 1);
  const auto add = [&](const Film::Quorum& row) {
    const auto counts = [](const Film::Quorum& one) { return std::tuple(one.up, one.of, one.needed, one.is_lost); };
    if (counts(std::exchange(last[static_cast<std::size_t>(row.partition)], row)) != counts(row)) rows.push_back(row);
  };
  BrokersAtWork brokers(played.record);
  auto next = members.begin();
  for (const Instant at : instants_of_quorums(played, members)) {
    brokers.advance_to(at);
    for (; next != members.end() && next->at <= at; ++next) {
      voters[next->partition].clear();
      for (const std::uint16_t broker : next->voters) voters[next->partition].push_back(first_broker + broker);
    }
    if (const auto all = static_cast<int>(controllers.size()); all > 0) add({at, 0, brokers.connected(controllers), all, quorum::majority(all)});
    const std::set<std::size_t> lost = partitions_during(played.record.quorum_losses, at, played);
    for (std::size_t p = 0; p < voters.size(); ++p) {
      // The voters of a partition with in-sync replicas are its in-sync set.
      const auto all = static_cast<int>(cluster.writes.is_majority() ? voters[p].size() : cluster.partitions[p].size());
      const int needed = cluster.writes_to(cluster.partitions[p].front()).needed(all);
      add({at, static_cast<int>(p) + 1, brokers.connected(voters[p]), all, needed, lost.contains(p)});
    }
  }
  return rows;
}

std::vector<OutageStatement> failures_to_caption(const Played& played, const Cluster& cluster) {
  std::vector<OutageStatement> all = failure_statements(played, cluster);
  std::erase_if(all, [&](const OutageStatement& one) {
    const analysis::FailureCause cause = cause_in(played, one);
    return cause == analysis::FailureCause::no_quorum || cause == analysis::FailureCause::election;
  });
  return all;
}

void add_state_captions(const Played& played, const Cluster& cluster, Film& film) {
  constexpr Duration event_lasts = 3s;
  // A caption that the next event would replace at once only interrupts the story.
  constexpr Duration least_after_event = 1s, least_after_state = 100ms;
  StateTeller teller(played, cluster, film);
  const std::set<Instant> changes = teller.changes();
  std::vector<Film::Event> all;
  for (std::size_t i = 0; i < film.events.size(); ++i) {
    const Film::Event& event = film.events[i];
    const Instant next = i + 1 < film.events.size() ? film.events[i + 1].at : Instant{} + film.length;
    all.push_back(event);
    const auto tell = [&](Instant at, Duration least) {
      if (next - at < least) return;
      Film::Event state = teller.caption(at);
      if (at - all.back().at < 1us) all.pop_back();  // The page shows one caption for each microsecond.
      if (state.text != all.back().text || state.why != all.back().why) all.push_back(std::move(state));
    };
    const bool lasts = teller.is_about_failing_commands(event);
    const Instant over = event.at + (lasts ? Duration{1us} : event_lasts);
    if (!lasts && next - over < least_after_event) continue;
    if (!lasts) tell(over, least_after_event);
    for (auto change = changes.upper_bound(over); change != changes.end() && *change < next; ++change) tell(*change, least_after_state);
  }
  film.events = std::move(all);
}

}  // namespace nines::scenarios
