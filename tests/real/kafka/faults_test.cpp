// Simulates each episode of the recorded schedules, and compares the time without writes and the in-sync sets. README.md has the method.
// With NINES_REGENERATE=1 the test writes its table there.
#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <initializer_list>
#include <iostream>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "sim/engine/cluster/simulate.hpp"
#include "tests/real/kafka/simulated.hpp"
#include "tests/reference/recorded_errors.hpp"
#include "tests/reference/trust.hpp"
#include "tests/support/worlds.hpp"

namespace nines::real_kafka {
namespace faults_test {

constexpr int runs = 20;
constexpr int partitions = 6;
constexpr double lead_s = 30;       // A simulation begins so long before its episode.
constexpr double tick_s = 0.05;     // Both histories are sampled at this interval.
constexpr double chance_s = 3.125;  // The time until a broker is fenced varies by so much: a heartbeat and a check.
constexpr std::array probes{"acks=all", "acks=1"};

double number(const Row& row, const char* column) { return std::stod(row.at(column)); }

struct Fault {
  double at_s = 0, end_s = 0;  // It ends when its last server has started.
  std::vector<std::string> script;
};

// Faults that overlap. The cluster is healthy before them.
struct Episode {
  std::string name;
  int controller = 0;  // The active one at its start, counted from 0.
  double from_s = 0, to_s = 0;
  std::vector<Fault> faults;

  Instant simulated(double real_s) const { return Instant{from_seconds(real_s - from_s + lead_s)}; }
  int ticks() const { return static_cast<int>((to_s - from_s) / tick_s); }
};

class Recording {
 public:
  explicit Recording(const std::string& name)
      : faults_(name + "/faults.csv"), gaps_(name + "/gaps.csv"), nodes_(name + "/nodes.csv"), states_(name + "/partitions.csv") {}

  Setup setup(const std::string& probe) const {
    Setup setup{.are_apart = are_apart(), .replicas = {}, .in_sync = probe == "acks=1" ? "minReplicas: 2, acks: leader" : "minReplicas: 2"};
    for (std::size_t p = 0; p < partitions; ++p) setup.replicas.push_back(numbers_in(states_.rows.at(p).at("replicas")));
    return setup;
  }

  std::vector<Episode> episodes() const {
    std::vector<Episode> all;
    double busy_until_s = 0;
    for (const Row& row : faults_.rows) {
      const double at_s = number(row, "at_s");
      if (at_s > busy_until_s) {
        if (!all.empty()) all.back().to_s = at_s - 0.5;
        all.push_back({row.at("case"), std::stoi(row.at("controller")) % 3, at_s - 0.5, std::stod(faults_.facts.at("length_s")), {}});
      }
      busy_until_s = std::max(busy_until_s, at_s + number(row, "duration_s"));
      all.back().faults.push_back(fault_of(row, all.back()));
    }
    return all;
  }

  // For each tick of the episode, how many partitions take no writes.
  std::vector<int> down(const Episode& episode, const std::string& probe) const {
    std::vector<int> counts(static_cast<std::size_t>(episode.ticks()));
    for (const Row& gap : gaps_.rows)
      if (gap.at("probe") == probe) add_gap(number(gap, "start_s") - episode.from_s, number(gap, "end_s") - episode.from_s, counts);
    return counts;
  }

  // The changes of the in-sync sets from the start of the episode on, as a simulation of it would record them.
  world::Record in_sync_sets(const Episode& episode) const {
    world::Record record;
    for (const Row& state : states_.rows) {
      if (number(state, "at_s") < episode.from_s || number(state, "at_s") > episode.to_s) continue;
      const PartitionId partition{static_cast<std::uint32_t>(std::stoi(state.at("partition")) - 1)};
      for (const std::uint32_t broker : {0U, 1U, 2U})
        record.voter_changes.push_back({episode.simulated(number(state, "committed_s")), partition, BrokerId{broker},
                                        brokers_in(state.at("isr")).contains(static_cast<int>(broker))});
    }
    return record;
  }

  static void add_gap(double from_s, double to_s, std::vector<int>& counts) {
    const auto tick = [&](double s) { return static_cast<std::size_t>(std::clamp(std::round(s / tick_s), 0.0, static_cast<double>(counts.size()))); };
    for (std::size_t t = tick(from_s); t < tick(to_s); ++t) ++counts[t];
  }

 private:
  bool are_apart() const { return faults_.facts.at("controllers") != faults_.facts.at("brokers"); }

  // A broker fetches a moment after it is ready, unless it has to wait for a controller.
  double started_s(int node, double launched_s) const {
    const auto next = [&](const char* event) {
      const auto found = std::ranges::find_if(nodes_.rows, [&](const Row& row) {
        return row.at("event") == event && std::stoi(row.at("node")) == node && number(row, "at_s") > launched_s;
      });
      return found == nodes_.rows.end() ? 1e9 : number(*found, "at_s");
    };
    return node >= 3 ? next("voting") : std::min(next("fetching"), next("ready") + 1);
  }

  Fault fault_of(const Row& row, const Episode& episode) const {
    const std::string &place = row.at("place"), &effect = row.at("effect");
    const double at_s = number(row, "at_s"), launched_s = at_s + number(row, "duration_s");
    const auto line = [&](const std::string& what, const std::string& where, double from_s, double to_s) {
      return fault_line(from_s - episode.from_s + lead_s, what, where, to_s - from_s);
    };
    const bool is_zone = place.starts_with("lab/");
    const int first = is_zone ? place.back() - 'a' : place.back() - '0';
    Fault fault{at_s, launched_s, {}};
    if (is_zone) fault.script.push_back(line(effect, place, at_s, launched_s));
    for (int node = first; node <= first + (is_zone && are_apart() ? 3 : 0); node += 3) {
      const double end_s = effect == "pause" ? launched_s : started_s(node, launched_s);
      const std::string name = fmt::format("{}-{}", node < 3 ? "broker" : "controller", node % 3);
      // An orderly stop takes effect half a second after its time in the script.
      fault.script.push_back(line(effect, name, is_zone ? launched_s - 1 : at_s, effect == "planned-stop" ? end_s - 0.5 : end_s));
      fault.end_s = std::max(fault.end_s, end_s);
    }
    return fault;
  }

  Table faults_, gaps_, nodes_, states_;
};

// Histories of the episode that begin with the same active controller as the real one.
std::vector<world::Record> simulations_of(const Episode& episode, const Setup& setup) {
  std::vector<std::string> script;
  for (const Fault& fault : episode.faults) script.insert(script.end(), fault.script.begin(), fault.script.end());
  const world::Options world = world_of(setup, script, episode.simulated(episode.to_s) - Instant{});
  std::vector<world::Record> records;
  for (std::uint64_t run = 0; records.size() < runs; ++run)
    if (testing_worlds::Stage(world, 1, run).world.group(PartitionId{0U}).writer() == episode.controller)
      records.push_back(world::simulate(world, 1, run));
  return records;
}

// Whether the same replicas are out of sync at some time of the fault, and no difference lasts longer than chance explains.
bool have_same_sets(const world::Record& real, const world::Record& simulated, const Episode& episode, const Fault& fault) {
  for (std::uint32_t p = 0; p < partitions; ++p) {
    double differs_s = 0;
    for (int tick = 0; fault.at_s + tick * tick_s < fault.end_s + chance_s; ++tick) {
      const Instant at = episode.simulated(std::min(fault.at_s + tick * tick_s, episode.to_s));
      differs_s = in_sync_at(real, PartitionId{p}, at) == in_sync_at(simulated, PartitionId{p}, at) ? 0 : differs_s + tick_s;
      if (differs_s > chance_s) return false;
    }
  }
  const auto leavers = [](const world::Record& record) {
    std::set<std::pair<std::uint32_t, std::uint32_t>> all;
    for (const world::VoterChange& change : record.voter_changes)
      if (!change.votes) all.emplace(change.partition.value, change.broker.value);
    return all;
  };
  return leavers(real) == leavers(simulated);
}

struct Times {
  double some_s = 0;  // Some partition takes no writes.
  double sum_s = 0;   // Summed over the partitions.

  void add(const std::vector<int>& down, double weight) {
    for (const int count : down) {
      some_s += count > 0 ? weight * tick_s : 0;
      sum_s += count * weight * tick_s;
    }
  }
};

struct Comparison {
  std::map<std::string, Times> real, simulated;  // By probe.
  int faults = 0;
  std::vector<std::string> other_sets;  // The faults during which the in-sync sets differ.

  void add(const std::string& name) {
    const Recording recording(name);
    for (const Episode& episode : recording.episodes())
      for (const std::string probe : probes) {
        const std::vector<world::Record> records = simulations_of(episode, recording.setup(probe));
        add_times(recording.down(episode, probe), records, name + ' ' + episode.name, probe);
        if (probe == probes.front()) add_sets(recording.in_sync_sets(episode), records, episode, name);
      }
  }

  void add_times(const std::vector<int>& down, const std::vector<world::Record>& records, const std::string& what, const std::string& probe) {
    const double real_before_s = real[probe].some_s, simulated_before_s = simulated[probe].some_s;
    real[probe].add(down, 1);
    for (const world::Record& record : records) {
      std::vector<int> counts(down.size());
      for (const world::Outage& outage : record.outages)
        Recording::add_gap(seconds(outage.start - Instant{}) - lead_s, seconds(outage.end - Instant{}) - lead_s, counts);
      simulated[probe].add(counts, 1.0 / runs);
    }
    std::cout << fmt::format("{:<36} {:<8} real {:5.1f} s, simulated {:5.1f} s\n", what, probe, real[probe].some_s - real_before_s,
                             simulated[probe].some_s - simulated_before_s);
  }

  void add_sets(const world::Record& sets, const std::vector<world::Record>& records, const Episode& episode, const std::string& name) {
    for (const Fault& fault : episode.faults) {
      ++faults;
      if (2 * std::ranges::count_if(records, [&](const world::Record& one) { return have_same_sets(sets, one, episode, fault); }) <= runs)
        other_sets.push_back(fmt::format("`{}` at {:.0f} s of {}", episode.name, fault.at_s, name));
    }
  }

  std::string table() const {
    std::string text = "| producer | time without writes | real | simulated | difference |\n|---|---|---|---|---|\n";
    for (const char* probe : probes)
      for (const auto& [words, time] : {std::pair{"on some partition", &Times::some_s}, {"summed over the partitions", &Times::sum_s}})
        text += fmt::format("| `{}` | {} | {:.0f} s | {:.0f} s | {:+.1f} % |\n", probe, words, real.at(probe).*time, simulated.at(probe).*time,
                            100 * (simulated.at(probe).*time / real.at(probe).*time - 1));
    text += fmt::format("\nThe in-sync sets agree during {} of {} faults.\n", faults - std::ssize(other_sets), faults);
    for (const std::string& fault : other_sets) text += "* They differ for " + fault + ".\n";
    return text;
  }
};

Comparison comparison_of(std::initializer_list<const char*> recordings) {
  Comparison comparison;
  for (const char* name : recordings) comparison.add(name);
  return comparison;
}

TEST(RealKafka, AgreesInTheSchedulesThatTheModelWasFittedTo) {
  reference::expect_recorded("tests/real/kafka/README.md", "<!-- fitted -->\n", comparison_of({"apart-1", "combined-2", "apart-101"}).table(),
                             "<!-- end -->");
}

TEST(RealKafka, AgreesInTheSchedulesThatWereDrawnLater) {
  reference::Worst times("time without writes"), sets("faults with other in-sync sets");
  std::size_t faults = 0;
  for (const char* name : {"apart-203", "combined-202"}) {
    const Comparison blind = comparison_of({name});
    ASSERT_GE(blind.faults, 100);
    faults += static_cast<std::size_t>(blind.faults);
    reference::expect_recorded("tests/real/kafka/README.md", fmt::format("<!-- {} -->\n", name), blind.table(), "<!-- end -->");
    for (const char* probe : probes) {
      times.see(blind.simulated.at(probe).some_s / blind.real.at(probe).some_s - 1, 0.15, fmt::format("{}, {}", name, probe));
      times.see(blind.simulated.at(probe).sum_s / blind.real.at(probe).sum_s - 1, 0.15, fmt::format("{}, {}, summed", name, probe));
    }
    sets.see(static_cast<double>(blind.other_sets.size()) / blind.faults, 0.05, name);
  }
  EXPECT_EQ(sets.beyond(), "");
  EXPECT_EQ(times.beyond(), "");
  reference::record_trust({"The same faults on a live cluster of Kafka 4.4", "`tests/real/kafka`"}, reference::counted(faults, "faults"), {times, sets});
}

}  // namespace faults_test
}  // namespace nines::real_kafka
