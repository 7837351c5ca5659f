// nines as a library: a scenario of the library, and beside the catalogue's failure modes one that nines does not know. The sprinklers of two zones hang on
// one water main; every second Monday, at an hour of its own, they are tested and flood both.
#include <cmath>
#include <cstdint>
#include <cstdio>
#include <utility>

#include "scenarios/api/simulate.hpp"

using namespace std::chrono_literals;

namespace {

constexpr nines::Duration fortnight = 14 * 24h, flooded = 2h;

// A failure source is anything with next(): here the n-th flood begins at a random hour of its Monday, drawn under the key (seed, replication, n).
class Sprinklers {
 public:
  Sprinklers(const nines::Streams& streams, std::pair<std::uint32_t, std::uint32_t> zones, std::uint16_t mode)
      : hours_(streams.of(nines::world::stream_key("sprinklers", "water-main"), nines::Purpose::up_time)), zones_(zones), mode_(mode) {}

  nines::failure::Change next(nines::Instant) {
    const std::uint64_t step = told_++;
    const std::uint64_t flood = step / 4;  // Of it: two zones begin, two zones end.
    const bool ends = step % 4 >= 2;
    nines::failure::Change change;
    const nines::Duration hour = nines::from_seconds(8 * 3600 * hours_.uniform({.index = flood}));
    change.at = nines::Instant{} + static_cast<std::int64_t>(flood) * fortnight + 8h + hour + (ends ? flooded : 0h);
    change.element = {nines::failure::Scope::zone, step % 2 == 0 ? zones_.first : zones_.second, 0};
    change.effect = nines::failure::Effect::stop;
    change.stage = ends ? nines::failure::Stage::end : nines::failure::Stage::begin;
    change.mode = mode_;
    return change;
  }

 private:
  nines::Stream hours_;
  std::pair<std::uint32_t, std::uint32_t> zones_;
  std::uint16_t mode_;
  std::uint64_t told_ = 0;
};
static_assert(nines::failure::FailureSource<Sprinklers>);

}  // namespace

int main() {
  using namespace nines;

  // A scenario as `nines run camunda-three-zones --set catalogs.faults=none` reads it. value() throws if there is an error.
  const api::Design design = api::open("camunda-three-zones").value().with({{"catalogs.faults", "none"}}).value();

  // The plan of its simulation, in which floods have a name.
  failure::Mode floods;
  floods.name = "sprinklers";
  floods.scope = failure::Scope::zone;
  floods.up_time = Law::fixed(fortnight - flooded);
  floods.duration = Law::fixed(flooded);
  floods.source = "the building's maintenance plan";
  const api::Plan plan = api::plan(design, {.modes = {floods}, .horizon = 10 * fortnight}).value();
  const std::uint16_t mode = plan.mode("sprinklers").value();
  const std::pair zones{plan.element({"us-east-1/a"}).value().a, plan.element({"us-east-1/b"}).value().a};

  // One replication by hand.
  const world::Record record = world::simulate(plan, 1, 0, Sprinklers(Streams(1, 0), zones, mode));
  std::printf("faults %llu, losses of a quorum %zu\n", static_cast<unsigned long long>(record.faults), record.quorum_losses.size());

  // A hundred of them on two threads, summed up as `nines run` does.
  const auto sprinklers = [&](std::uint64_t seed, std::uint64_t replication) { return Sprinklers(Streams(seed, replication), zones, mode); };
  const api::Evaluation answer = api::evaluate(plan, {.seed = 1, .count = 100, .source = sprinklers}, {.jobs = 2}).value();
  for (const char* name : {"uptime.all", "quorum_loss.fraction"}) std::printf("%s %.6f\n", name, answer.figure(name).value.value_or(NAN));
}
