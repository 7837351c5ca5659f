// One replicated state machine whose elections are drawn from a distribution, not simulated: three nodes that fail and come back, as Powder models them
// (github.com/SoujanyaPonnapalli/Powder). On our event loop and on the bare heap; world-years-of/one-partition simulates the same nodes with their elections.
#include <array>

#include "bench/bounds.hpp"
#include "bench/peers/bare_heap.hpp"
#include "bench/peers/workload.hpp"
#include "sim/engine/kernel/loop.hpp"

namespace nines::bench {
namespace {

constexpr std::int64_t years = 100'000, run_years = 250;  // A run's time fits 64 bits.
constexpr std::int64_t end_ns = run_years * 8766 * 3600 * 1'000'000'000;

// What happens at each event; `push(instant, what)` says what happens next. A node's number is what happens to it, and the last one ends an election.
struct Cluster {
  static constexpr std::uint32_t nodes = 3, elected = nodes, no_leader = nodes;
  static constexpr double up_s = 2000 * 3600, down_s = 3600, election_s = 3;

  Xoshiro draws{7};
  std::array<bool, nodes> up{true, true, true};
  std::uint32_t leader = 0;
  std::int64_t lost_at = 0, elects_at = -1;  // -1: no election runs.
  std::uint64_t checksum = 0;                // Of the time without a leader.

  std::int64_t after(double mean_s) { return 1 + static_cast<std::int64_t>(mean_s * static_cast<double>(draws.exponential_ns())); }
  template <class Push>
  void start(const Push& push) {
    up = {true, true, true};
    leader = 0;
    elects_at = -1;
    for (std::uint32_t node = 0; node < nodes; ++node) push(after(up_s), node);
  }
  template <class Push>
  void handle(std::int64_t now, std::uint32_t what, const Push& push) {
    if (what == elected) {
      if (now != elects_at) return;
      elects_at = -1;
      for (leader = 0; !up[leader];) ++leader;
      checksum += static_cast<std::uint64_t>(now - lost_at);
      return;
    }
    up[what] = !up[what];
    push(now + after(up[what] ? up_s : down_s), what);
    const bool quorum = up[0] + up[1] + up[2] >= 2;
    if (leader != no_leader && (!up[leader] || !quorum)) {
      leader = no_leader;
      lost_at = now;
    }
    if (leader != no_leader || (quorum && elects_at >= 0)) return;
    elects_at = quorum ? now + after(election_s) : -1;
    if (quorum) push(elects_at, elected);
  }
};

void ours(benchmark::State& state) {
  enum class Event : std::uint8_t { change };
  using Pending = sim::Pending<Event>;
  Cluster cluster;
  for (auto _ : state)
    for (std::int64_t run = 0; run < years / run_years; ++run) {
      sim::Loop<Event> loop;
      const auto push = [&](std::int64_t at, std::uint32_t what) { loop.add(Pending(Instant{Duration{at}}, what, Event::change, what)); };
      cluster.start(push);
      loop.run_before(Instant{Duration{end_ns}}, [&](Pending event) {
        cluster.handle(count_ns(event.at()), event.index(), push);
        return true;
      });
    }
  report(state, years, cluster.checksum);
}

void floor(benchmark::State& state) {
  Cluster cluster;
  for (auto _ : state)
    for (std::int64_t run = 0; run < years / run_years; ++run) {
      BareHeap heap(16);
      std::uint64_t order = 0;
      const auto push = [&](std::int64_t at, std::uint32_t what) { heap.push(bare_key(at, order++, what)); };
      cluster.start(push);
      for (BareKey key = heap.pop(); bare_time(key) < end_ns; key = heap.pop()) cluster.handle(bare_time(key), bare_payload(key), push);
    }
  report(state, years, cluster.checksum);
}

const bool declared = [] {
  benchmark::RegisterBenchmark("drawn-elections/three-nodes", ours)->Iterations(1)->MeasureProcessCPUTime();
  benchmark::RegisterBenchmark("drawn-elections/three-nodes/floor", floor)->Iterations(1)->MeasureProcessCPUTime();
  at_most("drawn-elections/three-nodes", "drawn-elections/three-nodes/floor", 1.25);
  return true;
}();

}  // namespace
}  // namespace nines::bench
