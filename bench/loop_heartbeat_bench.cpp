// Heartbeats of many Raft groups, without Raft: on our event loop with its lanes and deadlines, and on the bare heap with deadlines.
#include <vector>

#include "bench/bounds.hpp"
#include "bench/peers/bare_heap.hpp"
#include "bench/peers/workload.hpp"
#include "sim/engine/kernel/loop.hpp"

namespace nines::bench {
namespace {

[[noreturn]] void election() { broken_invariant("no election", "an election in a healthy run", __FILE__, __LINE__); }

enum class Event : std::uint8_t { tick, beat, acknowledgement, alarm };  // Of a group, or of a follower: two for each group.
using Pending = sim::Pending<Event>;
constexpr std::size_t tick_lane = 0, network_lane = 1;
constexpr Duration delays[] = {Duration{Heartbeat::tick_ns}, Duration{Heartbeat::network_ns}};

// With lanes, or with every event through the heap, as where the network jitters.
template <std::size_t lanes>
class Groups {
 public:
  explicit Groups(std::uint32_t groups)
      : work(groups), alarms_(2 * std::size_t{groups}), deadlines_(alarms_.size(), Instant{Duration{Heartbeat::election_ns}}) {
    for (std::uint32_t group = 0; group < groups; ++group)
      loop_.add(Pending(Instant{Duration{group * Heartbeat::tick_ns / groups}}, sim::make_rank(sim::Class::alarm, group), Event::tick, group));
    for (std::uint32_t follower = 0; follower < alarms_.size(); ++follower) arm(follower);
  }
  void run_until(Instant end) {
    loop_.run_before(end, [&](Pending event) {
      handle(event);
      return true;
    });
  }
  Heartbeat work;

 private:
  void handle(Pending event) {
    const std::uint32_t index = event.index();
    switch (event.kind()) {
      case Event::tick:
        ++work.events;
        for (const std::uint32_t follower : {0u, 1u})
          send(network_lane, sim::make_rank(sim::Class::arrival, index, follower + 1), Event::beat, 2 * index + follower);
        return send(tick_lane, event.rank(), Event::tick, index);
      case Event::beat:
        ++work.events;
        ++work.resets;
        deadlines_[index] = loop_.now() + Duration{Heartbeat::election_ns};
        arm(index);
        return send(network_lane, sim::make_rank(sim::Class::arrival, index / 2, 0, 1 + index % 2), Event::acknowledgement, index);
      case Event::acknowledgement:
        ++work.events;
        work.acknowledged[index / 2] += static_cast<std::uint64_t>(count_ns(loop_.now()));
        return;
      case Event::alarm:
        if (!alarms_[index].comes(event.at())) return;
        if (deadlines_[index] == loop_.now()) election();
        return arm(index);
    }
  }
  void send(std::size_t lane, std::uint64_t rank, Event what, std::uint32_t index) {
    const Pending event(loop_.now() + delays[lane], rank, what, index);
    if constexpr (lanes == 0) {
      loop_.add(event);
    } else {
      loop_.add(lane, event);
    }
  }
  void arm(std::uint32_t follower) {
    const Instant at = deadlines_[follower];
    if (alarms_[follower].set(at)) loop_.add(Pending(at, sim::make_rank(sim::Class::alarm, follower / 2, 1 + follower % 2), Event::alarm, follower));
  }

  sim::Loop<Event, lanes> loop_;
  std::vector<sim::Deadline> alarms_;
  std::vector<Instant> deadlines_;
};

template <std::size_t lanes>
void ours(benchmark::State& state, std::uint32_t count) {
  Groups<lanes> groups(count);
  Instant end{std::chrono::seconds{Heartbeat::warm_up_s}};
  groups.run_until(end);
  const std::uint64_t before = groups.work.events;
  for (auto _ : state) {
    end += std::chrono::seconds{Heartbeat::simulated_s(count)};
    groups.run_until(end);
  }
  report(state, groups.work.events - before, groups.work.checksum());
}

// One entry a timer: a reset stores the new deadline only, and the entry that surfaces early is pushed again.
void floor(benchmark::State& state, std::uint32_t groups) {
  enum Kind : std::uint32_t { tick, beat, acknowledgement, timer };
  constexpr std::uint32_t index_bits = 22;
  BareHeap heap(8 * std::size_t{groups});
  Heartbeat work(groups);
  std::vector<std::int64_t> deadlines(2 * std::size_t{groups}, Heartbeat::election_ns);
  std::uint64_t order = 0;
  const auto push = [&](std::int64_t time, Kind kind, std::uint32_t index) { heap.push(bare_key(time, order++, (kind << index_bits) | index)); };
  for (std::uint32_t group = 0; group < groups; ++group) {
    push(group * Heartbeat::tick_ns / groups, tick, group);
    push(Heartbeat::election_ns, timer, 2 * group);
    push(Heartbeat::election_ns, timer, 2 * group + 1);
  }
  const auto run = [&](std::int64_t end) {
    for (;;) {
      const BareKey key = heap.pop();
      const std::int64_t now = bare_time(key);
      if (now >= end) return heap.push(key);
      const std::uint32_t index = bare_payload(key) & ((1u << index_bits) - 1);
      switch (bare_payload(key) >> index_bits) {
        case tick:
          ++work.events;
          push(now + Heartbeat::network_ns, beat, 2 * index);
          push(now + Heartbeat::network_ns, beat, 2 * index + 1);
          push(now + Heartbeat::tick_ns, tick, index);
          break;
        case beat:
          ++work.events;
          ++work.resets;
          deadlines[index] = now + Heartbeat::election_ns;
          push(now + Heartbeat::network_ns, acknowledgement, index);
          break;
        case acknowledgement:
          ++work.events;
          work.acknowledged[index / 2] += static_cast<std::uint64_t>(now);
          break;
        default:
          if (deadlines[index] == now) election();
          push(deadlines[index], timer, index);
      }
    }
  };
  run(Heartbeat::warm_up_s * 1'000'000'000);
  const std::uint64_t before = work.events;
  for (auto _ : state) run((Heartbeat::warm_up_s + Heartbeat::simulated_s(groups)) * 1'000'000'000);
  report(state, work.events - before, work.checksum());
}

const bool declared = [] {
  for (const std::uint32_t groups : {64u, 4096u}) {
    const std::string name = "heartbeat/" + std::to_string(groups);
    benchmark::RegisterBenchmark(name.c_str(), ours<2>, groups)->Iterations(1)->MeasureProcessCPUTime();
    benchmark::RegisterBenchmark((name + "/no-lanes").c_str(), ours<0>, groups)->Iterations(1)->MeasureProcessCPUTime();
    benchmark::RegisterBenchmark((name + "/floor").c_str(), floor, groups)->Iterations(1)->MeasureProcessCPUTime();
    at_most(name, name + "/floor", 1.25);
    at_most(name + "/no-lanes", name + "/floor", 1.25);
  }
  return true;
}();

}  // namespace
}  // namespace nines::bench
