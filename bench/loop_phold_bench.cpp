// PHOLD on our event loop, on the bare heap and on other engines.
#include "bench/bounds.hpp"
#include "bench/peers/bare_heap.hpp"
#include "bench/peers/workload.hpp"
#include "sim/engine/kernel/loop.hpp"

namespace nines::bench {
namespace {

enum class Event : std::uint8_t { job };
using Pending = sim::Pending<Event>;

void ours(benchmark::State& state, std::uint32_t pending) {
  sim::Loop<Event> loop;
  Phold phold(pending);
  const auto push = [&](Instant at, std::uint32_t job) { loop.add(Pending(at, job, Event::job, job)); };
  for (std::uint32_t job = 0; job < pending; ++job) push(Instant{Duration{phold.draws.exponential_ns()}}, job);
  const auto run = [&](std::uint64_t until) {
    loop.run_before(never, [&](Pending event) {
      phold.touch(count_ns(loop.now()), event.index());
      const Duration delay{phold.draws.exponential_ns()};
      push(loop.now() + delay, phold.destination());
      return phold.seen != until;
    });
  };
  run(Phold::warm_up);
  for (auto _ : state) run(Phold::warm_up + Phold::events);
  report(state, Phold::events, phold.checksum);
}

void floor(benchmark::State& state, std::uint32_t pending) {
  BareHeap heap(pending + 1);
  Phold phold(pending);
  std::uint64_t order = 0;
  for (std::uint32_t job = 0; job < pending; ++job) heap.push(bare_key(phold.draws.exponential_ns(), order++, job));
  const auto run = [&](std::uint64_t until) {
    for (;;) {
      const BareKey key = heap.pop();
      const std::int64_t now = bare_time(key);
      phold.touch(now, bare_payload(key));
      const std::int64_t delay = phold.draws.exponential_ns();
      heap.push(bare_key(now + delay, order++, phold.destination()));
      if (phold.seen == until) return;
    }
  };
  run(Phold::warm_up);
  for (auto _ : state) run(Phold::warm_up + Phold::events);
  report(state, Phold::events, phold.checksum);
}

void ns3(benchmark::State& state, std::uint32_t pending) { run_peer(state, "peer_ns3", "ns3::PriorityQueueScheduler " + std::to_string(pending)); }
void simgrid(benchmark::State& state, std::uint32_t pending) { run_peer(state, "peer_simgrid", std::to_string(pending)); }

const bool declared = [] {
  for (const std::uint32_t pending : {64u, 4096u}) {
    const std::string name = "phold/" + std::to_string(pending);
    const auto add = [&](const char* suffix, auto function) {
      return benchmark::RegisterBenchmark((name + suffix).c_str(), function, pending)->Iterations(1);
    };
    add("", ours)->MeasureProcessCPUTime();
    add("/floor", floor)->MeasureProcessCPUTime();
    add("/ns3", ns3)->UseManualTime();
    add("/simgrid", simgrid)->UseManualTime();
    at_most(name, name + "/floor", 1.25);
    at_least_faster(name, name + "/ns3", 2.2);
    at_least_faster(name, name + "/simgrid", 6);
  }
  return true;
}();

}  // namespace
}  // namespace nines::bench
