#include "sim/commands/incident/film_of_record.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/words.hpp"
#include "models/world/clients/requests.hpp"

namespace nines::scenarios {
namespace {

using BrokerTurn = world::BrokerChange::What;

// The entries of one partition in a list that is sorted by partition.
template <class Entry>
std::span<const Entry> entries_of(const std::vector<Entry>& all, PartitionId partition) {
  const auto number = [](const Entry& entry) { return entry.partition.value; };
  return {std::ranges::lower_bound(all, partition.value, {}, number), std::ranges::upper_bound(all, partition.value, {}, number)};
}

// Follows one partition through the record.
class RecordedPartition {
 public:
  RecordedPartition(const Played& played, std::size_t number, std::size_t first_broker)
      : played_(played),
        cluster_(played.world.clusters[played.incident.cluster]),
        number_(number),
        first_broker_(first_broker),
        id_(world::first_partition_of(played.world, played.incident.cluster) + number),
        outages_(entries_of(played.record.outages, id_)),
        leaders_(entries_of(played.record.leaderships, id_)),
        sets_(entries_of(played.record.voter_changes, id_)) {}

  void add_replicas(Film& film) const {
    const std::set<Instant> instants = instants_of_change();
    for (const world::Replica& replica : cluster_.partitions[number_]) {
      const auto index = static_cast<int>(film.replicas.size());
      film.replicas.push_back({static_cast<int>(number_) + 1, static_cast<int>(replica.broker.index() - first_broker_)});
      std::optional<Film::Role> last;
      for (const Instant at : instants)
        if (const Film::Role role = role_at(at, replica.broker); std::exchange(last, role) != role) film.roles.push_back({at, index, role});
      add_log(index, replica.broker, film);
    }
  }

  void add_captions(std::vector<Film::Event>& events) const {
    const auto say = [&](Instant at, std::string mark, std::string text, std::string why) {
      if (at > Instant{} && at < Instant{} + played_.incident.length)
        events.push_back({at, std::move(mark), std::move(text), std::move(why), static_cast<int>(number_) + 1});
    };
    for (const world::Outage& outage : outages_) {
      const bool moves = leader_at(outage.end) != leader_at(outage.start);
      say(outage.end, "writable", fmt::format("Partition {} accepts writes again.", number_ + 1),
          fmt::format("Broker {} {}.", leader_at(outage.end).index() - first_broker_, moves ? "is the leader now" : "is still the leader"));
    }
    if (!cluster_.in_sync) return;
    for (const world::VoterChange& change : sets_) {
      const std::size_t broker = change.broker.index() - first_broker_;
      if (change.votes)
        say(change.at, "", fmt::format("Broker {} is in sync again.", broker), "It has fetched what it missed, and can be chosen as the leader.");
      else
        say(change.at, "", fmt::format("Broker {} leaves the in-sync set.", broker), why_one_leaves(cluster_.in_sync->rules));
    }
  }

 private:
  static std::string why_one_leaves(const world::InSyncRules& rules) {
    return fmt::format(
        "The controller removes a broker that asks to stop, or that has sent no heartbeat for {}. A leader removes a follower that has lagged for "
        "{}.",
        analysis::exact_time_said(seconds(rules.session)), analysis::exact_time_said(seconds(rules.lag)));
  }

  std::set<Instant> instants_of_change() const {
    std::set<Instant> all{Instant{}};
    for (const world::Outage& outage : outages_) all.insert({outage.start, outage.end});
    for (const world::Leadership& lead : leaders_) all.insert(lead.from);
    for (const world::BrokerChange& change : played_.record.broker_changes) all.insert(change.at);
    all.erase(all.lower_bound(Instant{} + played_.incident.length), all.end());
    return all;
  }

  BrokerId leader_at(Instant at) const {
    const auto next = std::ranges::upper_bound(leaders_, at, {}, &world::Leadership::from);
    return next == leaders_.begin() ? cluster_.partitions[number_].front().broker : std::prev(next)->leader;
  }

  // Absent while the broker works.
  std::optional<Film::Role> absence_at(Instant at, BrokerId broker) const {
    bool runs = true, is_paused = false;
    for (const world::BrokerChange& change : played_.record.broker_changes) {
      if (change.at > at) break;
      if (change.broker != broker) continue;
      if (change.what == BrokerTurn::stopped || change.what == BrokerTurn::started) runs = change.what == BrokerTurn::started;
      if (change.what == BrokerTurn::paused || change.what == BrokerTurn::resumed) is_paused = change.what == BrokerTurn::paused;
    }
    if (!runs) return Film::Role::gone;
    return is_paused ? std::optional(Film::Role::paused) : std::nullopt;
  }

  Film::Role role_at(Instant at, BrokerId broker) const {
    using enum Film::Role;
    if (const std::optional<Film::Role> absence = absence_at(at, broker)) return *absence;
    const BrokerId leading = leader_at(at);
    const auto outage = std::ranges::find_if(outages_, [&](const world::Outage& one) { return one.start <= at && at < one.end; });
    if (outage == outages_.end()) return leading == broker ? leader : follower;
    const bool keeps_leader = cluster_.writes.waits_for_all && !absence_at(at, leading) && leader_at(outage->end) == leading;
    if (keeps_leader) return leading == broker ? stalls : follower;
    return leading == broker ? alone : waits;
  }

  bool is_in_sync(Instant at, BrokerId broker) const {
    bool is_member = true;
    for (const world::VoterChange& change : sets_)
      if (change.broker == broker && change.at <= at) is_member = change.votes;
    return is_member;
  }

  // A replica that is in sync holds what clients were answered.
  void add_log(int index, BrokerId broker, Film& film) const {
    constexpr std::size_t most_rows = 60'000;  // Of all replicas together.
    const std::vector<workload::Interval>& intervals = played_.timeline.intervals;
    const std::size_t every = intervals.size() * cluster_.partitions.size() * cluster_.partitions[number_].size() / most_rows + 1;
    film.entries.push_back({Instant{}, index, 0, 0});
    std::uint64_t answered = 0;
    for (std::size_t i = 0; i < intervals.size(); ++i) {
      answered += intervals[i].partitions[number_].completed;
      const Instant at = intervals[i].to;
      if (i % every == 0 && is_in_sync(at, broker) && role_at(at, broker) != Film::Role::gone)
        film.entries.push_back({at, index, answered, answered});
    }
  }

  const Played& played_;
  const world::Cluster& cluster_;
  std::size_t number_, first_broker_;
  PartitionId id_;
  std::span<const world::Outage> outages_;
  std::span<const world::Leadership> leaders_;
  std::span<const world::VoterChange> sets_;
};

}  // namespace

std::vector<Film::Event> fill_from_record(const Played& played, std::size_t first_broker, Film& film) {
  std::vector<Film::Event> captions;
  for (std::size_t p = 0; p < played.deployment.partitions.size(); ++p) {
    const RecordedPartition partition(played, p, first_broker);
    partition.add_replicas(film);
    partition.add_captions(captions);
  }
  std::ranges::stable_sort(film.roles, {}, &Film::RoleChange::at);
  std::ranges::stable_sort(film.entries, {}, &Film::Entries::at);
  return captions;
}

}  // namespace nines::scenarios
