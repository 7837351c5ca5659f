#include "models/broker/detail/zone_chance.hpp"

#include <algorithm>
#include <compare>
#include <limits>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "models/base/hash.hpp"
#include "models/quorum/quorum.hpp"

namespace nines::broker {
namespace {

constexpr std::uint64_t most_samples = 10'000;

// A possible outcome never gets the chance 0, even if a double cannot hold its value.
template <class State>
ZoneChance sum_of(const std::map<State, double>& states) {
  double sum = 0;
  for (const auto& [state, chance] : states) sum += chance;
  return {.value = states.empty() ? 0 : std::clamp(sum, std::numeric_limits<double>::min(), 1 - std::numeric_limits<double>::epsilon())};
}

ZoneChance share_of(std::uint64_t survivors, std::uint64_t samples) {
  return {.value = static_cast<double>(survivors) / static_cast<double>(samples), .samples = samples, .survivors = survivors};
}

// Sorted by broker, without priorities and without repetitions.
Partitions distinct(Partitions partitions) {
  const auto is_before = [](const Assignment& a, const Assignment& b) { return a.broker < b.broker; };
  for (Partition& partition : partitions) {
    std::sort(partition.begin(), partition.end(), is_before);
    for (Assignment& replica : partition) replica.priority = 1;
  }
  std::sort(partitions.begin(), partitions.end(),
            [&](const Partition& a, const Partition& b) { return std::lexicographical_compare(a.begin(), a.end(), b.begin(), b.end(), is_before); });
  partitions.erase(std::unique(partitions.begin(), partitions.end()), partitions.end());
  return partitions;
}

// Gives the brokers their zones one after the other. A state holds the zones of the earlier brokers that still share a draw or a partition with a later
// one. Round robin keeps only the first and the latest few, so the work grows linearly with the brokers.
class DrawSum {
 public:
  DrawSum(const ZoneDraws& draws, const Partitions& partitions) {
    for (const Partition& partition : partitions)
      for (const Assignment& replica : partition) {
        Broker& broker = brokers_[replica.broker];
        broker.partitions.push_back(&partition);
        broker.needed_until = std::max(broker.needed_until, partition.back().broker);
      }
    // Brokers without such partitions can be left out: the others of their draw still get any of its zones with equal chance.
    for (const ZoneDraw& draw : draws)
      for (const int number : draw.brokers)
        if (const auto broker = brokers_.find(number); broker != brokers_.end()) {
          broker->second.draw = &draw;
          broker->second.needed_until = std::max(broker->second.needed_until, draw.brokers.back());
        }
  }

  std::optional<ZoneChance> sum(std::size_t most_steps) {
    std::size_t steps = 0;
    for (const auto& [number, broker] : brokers_) {
      steps += states_.size() * broker.draw->zones.size();
      if (steps > most_steps) return std::nullopt;
      place(number, broker);
    }
    return sum_of(states_);
  }

 private:
  struct Broker {
    const ZoneDraw* draw = nullptr;
    std::vector<const Partition*> partitions;
    int needed_until = 0;
  };
  using State = std::vector<ZoneId>;  // The zone of each broker in `kept_`.
  using Places = std::vector<std::size_t>;

  template <class Test>
  Places places_where(const Test& test) const {
    Places places;
    for (std::size_t k = 0; k < kept_.size(); ++k)
      if (test(kept_[k])) places.push_back(k);
    return places;
  }

  static int count_in(const State& state, const Places& places, ZoneId zone) {
    return static_cast<int>(std::count_if(places.begin(), places.end(), [&](std::size_t k) { return state[k] == zone; }));
  }

  void place(int number, const Broker& broker) {
    const Places of_draw = places_where([&](int other) { return brokers_.at(other).draw == broker.draw; });
    std::vector<std::pair<Places, int>> limits{{of_draw, 0}};  // At most so many of these brokers may be in the new broker's zone.
    for (const Partition* partition : broker.partitions) {
      const auto is_member = [&](int other) {
        return std::find(partition->begin(), partition->end(), Assignment{.broker = other}) != partition->end();
      };
      limits.emplace_back(places_where(is_member), quorum::tolerated_failures(static_cast<int>(partition->size())) - 1);
    }
    const auto choices = static_cast<double>(broker.draw->zones.size() - of_draw.size());
    kept_.push_back(number);
    const Places staying = places_where([&](int other) { return brokers_.at(other).needed_until > number; });
    std::map<State, double> next;
    State after(staying.size());
    for (const auto& entry : states_)
      for (const ZoneId zone : broker.draw->zones) {
        const State& state = entry.first;
        if (std::any_of(limits.begin(), limits.end(), [&](const auto& limit) { return count_in(state, limit.first, zone) > limit.second; })) continue;
        std::transform(staying.begin(), staying.end(), after.begin(), [&](std::size_t k) { return k < state.size() ? state[k] : zone; });
        next[after] += entry.second / choices;
      }
    std::erase_if(kept_, [&](int other) { return brokers_.at(other).needed_until <= number; });
    states_ = std::move(next);
  }

  std::map<int, Broker> brokers_;
  std::vector<int> kept_;
  std::map<State, double> states_{{State{}, 1.0}};
};

// at_random() works in rounds, in each of which every broker gets one replica. It treats the brokers of a zone alike, so counts describe its state.
struct ZoneCounts {
  int brokers = 0;
  int waiting = 0;   // They have no replica of this round yet.
  int replicas = 0;  // Of the current partition.
  int excluded = 0;  // They are waiting, but got a replica of the current partition in the previous round.

  int candidates() const { return waiting - excluded; }
  auto operator<=>(const ZoneCounts&) const = default;
};
using Round = std::vector<ZoneCounts>;

int candidates_of(const Round& round) {
  int candidates = 0;
  for (const ZoneCounts& zone : round) candidates += zone.candidates();
  return candidates;
}

// The replicas of one partition, and how many of them a zone may hold.
struct Copies {
  int all = 0, tolerated = 0;
};

// Places replica number `replica` of all partitions together. Returns false if the zone then holds too many of its partition.
bool place_replica(Round& round, std::size_t zone, int replica, Copies copies) {
  --round[zone].waiting;
  if (++round[zone].replicas > copies.tolerated) return false;
  if ((replica + 1) % copies.all == 0)
    for (ZoneCounts& each : round) each.replicas = each.excluded = 0;
  if (candidates_of(round) == 0)
    for (ZoneCounts& each : round) each = {.brokers = each.brokers, .waiting = each.brokers, .replicas = each.replicas, .excluded = each.replicas};
  return true;
}

std::optional<ZoneChance> sum_rounds(const Round& first, int replicas, Copies copies, std::size_t most_steps) {
  std::map<Round, double> states{{first, 1.0}};
  std::size_t steps = 0;
  for (int replica = 0; replica < replicas; ++replica) {
    steps += states.size() * first.size();
    if (steps > most_steps) return std::nullopt;
    std::map<Round, double> next;
    for (const auto& [round, chance] : states)
      for (std::size_t zone = 0; zone < round.size(); ++zone) {
        Round after = round;
        if (round[zone].candidates() == 0 || !place_replica(after, zone, replica, copies)) continue;
        std::sort(after.begin(), after.end());  // Zones with equal counts are interchangeable.
        next[std::move(after)] += chance * round[zone].candidates() / candidates_of(round);
      }
    states = std::move(next);
  }
  return sum_of(states);
}

ZoneChance sample_rounds(const Round& first, int replicas, Copies copies) {
  constexpr std::size_t most_work = 100'000'000;  // Many zones and many partitions get fewer samples.
  std::uint64_t samples = 0, survivors = 0;
  for (std::size_t work = 0; samples < most_samples && work < most_work; ++samples) {
    Round round = first;
    Hash lot;
    bool survives = true;
    for (int replica = 0; survives && replica < replicas; ++replica, work += round.size()) {
      lot.add(samples);
      lot.add(static_cast<std::uint64_t>(replica));
      auto pick = static_cast<int>(lot.value() % static_cast<std::uint64_t>(std::max(1, candidates_of(round))));
      std::size_t zone = 0;
      while (pick >= round[zone].candidates()) pick -= round[zone++].candidates();
      survives = place_replica(round, zone, replica, copies);
    }
    survivors += survives ? 1 : 0;
  }
  return share_of(survivors, samples);
}

}  // namespace

ZoneChance chance_of_draws(const ZoneDraws& draws, const Partitions& partitions, std::size_t most_steps) {
  const Partitions at_risk = distinct(partitions_at_risk(draws, partitions));
  if (at_risk.empty()) return {.value = 1};
  if (const auto exact = DrawSum(draws, at_risk).sum(most_steps)) return *exact;
  std::uint64_t survivors = 0;
  for (std::uint64_t sample = 1; sample <= most_samples; ++sample) survivors += survives_every_zone(sampled_layout(draws, sample), at_risk) ? 1u : 0u;
  return share_of(survivors, most_samples);
}

ZoneChance chance_at_random(std::span<const ZoneId> zone_of, int partitions, int replication, std::size_t most_steps, quorum::WriteRule writes) {
  const Copies copies{replication, writes.tolerated(replication)};
  std::map<ZoneId, int> brokers_in;
  for (const ZoneId zone : zone_of) ++brokers_in[zone];
  Round first;
  for (const auto& [zone, brokers] : brokers_in) first.push_back({.brokers = brokers, .waiting = brokers});
  const auto is_small = [&](const ZoneCounts& zone) { return zone.brokers <= copies.tolerated; };
  if (std::all_of(first.begin(), first.end(), is_small)) return {.value = 1};
  if (const auto exact = sum_rounds(first, partitions * replication, copies, most_steps)) return *exact;
  return sample_rounds(first, partitions * replication, copies);
}

}  // namespace nines::broker
