#include "sim/run/shared_work.hpp"

#include <algorithm>
#include <numeric>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/exact/kind.hpp"
#include "analysis/exact/procedures/operations.hpp"
#include "analysis/exact/rates.hpp"
#include "analysis/stats/replication.hpp"
#include "models/world/plan.hpp"
#include "models/world/site.hpp"
#include "scenarios/reader/translate/memo.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/parallel/in_order.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/content_keys.hpp"
#include "sim/run/exact_metrics.hpp"
#include "sim/run/figures/impact_metrics.hpp"
#include "sim/run/figures/load_answer.hpp"
#include "sim/run/figures/recovery.hpp"
#include "sim/run/gap_lives.hpp"
#include "sim/run/packed_world.hpp"
#include "sim/sampling/gaps.hpp"

namespace nines::scenarios {
namespace {

std::size_t bytes_of(const std::vector<analysis::Excess>& life) {
  std::size_t sum = sizeof(std::vector<analysis::Excess>);
  for (const analysis::Excess& one : life)
    sum += sizeof(one) + one.down.bytes() + one.failover_times.capacity() * sizeof(analysis::FailoverTimes::Sample);
  return sum;
}

std::size_t bytes_of(const std::vector<std::vector<analysis::Excess>>& lives) {
  std::size_t sum = 0;
  for (const std::vector<analysis::Excess>& life : lives) sum += bytes_of(life);
  return sum;
}

analysis::ForEach on_threads(int jobs) {
  if (jobs <= 1) return {};
  return [jobs](std::uint64_t count, const std::function<void(std::uint64_t)>& call) {
    in_order<char>(
        count, jobs,
        [&](std::uint64_t index) {
          call(index);
          return '\0';
        },
        [](std::uint64_t, char) {});
  };
}

// The first few sampled runs of a kind. They give a rough estimate, and decide how the later ones share out their faults.
struct Pilot {
  analysis::Lives lives;

  std::size_t bytes() const { return bytes_of(lives.excess); }
};

// The worlds of a kind's sampled runs. They are large, so they are only kept once a second point needs them.
struct SampledWorlds {
  std::vector<std::unique_ptr<const analysis::GapSampler::Rest>> rests;

  std::size_t bytes() const {
    std::size_t sum = 0;
    for (const auto& rest : rests) sum += rest->bytes();
    return sum;
  }
};

// The data that all points of a kind share.
struct SharedKind {
  Structure structure;
  analysis::GapSampler sampler;
  analysis::Lives lives;
  bool has_wide_runs;         // Some sampled runs simulate the whole cluster in addition to a window.
  std::size_t sampler_bytes;  // Estimated as the size of one sampled world.
  double election_s = 0;

  SharedKind(const world::Options& world, const std::vector<std::size_t>& empty_waits, analysis::GapSampler its_sampler, const Pilot& pilot, int jobs)
      : structure(*analysis::unchecked_model_of(world, empty_waits)),
        sampler(std::move(its_sampler)),
        lives(analysis::live_after(pilot.lives, sampler, GapLives::least(world, sampler), on_threads(jobs))),
        has_wide_runs(std::ranges::any_of(lives.rests, [](const auto& rest) { return rest->whole != nullptr; })),
        sampler_bytes(lives.rests.front()->bytes()),
        election_s(seconds(analysis::RepairTimes(world).election())) {}

  std::shared_ptr<const SampledWorlds> take_worlds() { return std::make_shared<const SampledWorlds>(SampledWorlds{std::exchange(lives.rests, {})}); }

  // The same worlds again. They do not depend on the faults that are measured in them, but the whole cluster is only simulated for a wide fault.
  std::shared_ptr<const SampledWorlds> simulate_worlds() const {
    const auto times = has_wide_runs ? lives.times : std::vector<std::uint32_t>(lives.times.size());
    auto worlds = std::make_shared<SampledWorlds>();
    for (std::size_t life = 0; life < lives.excess.size(); ++life) sampler.life(life, times, &worlds->rests.emplace_back());
    return worlds;
  }

  std::size_t bytes() const { return structure.bytes() + sampler_bytes + bytes_of(lives.excess); }
};

// The gaps that faults of one mode cause, measured again in the sampled runs of a kind because a point has other durations for that mode. The indices
// are sampled run and cluster.
struct Struck {
  std::vector<std::vector<analysis::Excess>> excess;

  std::size_t bytes() const { return bytes_of(excess); }
};

// The failure modes for measuring gaps once for a whole kind of points (see shared_work.hpp). All modes have the durations of the base scenario, and
// rare modes also have its rates. `strike` lists the modes whose durations differ in the point itself: their faults are then measured again with the
// point's durations.
struct LivedUnder {
  std::vector<failure::Mode> modes;
  std::vector<std::size_t> strike;
  bool differs = false;  // Leaders may run on other brokers than with the point's own failure modes.
};

LivedUnder lived_under(const world::Options& world, analysis::Canonical canonical, const std::vector<failure::Mode>& base) {
  constexpr double small = 0.05;
  LivedUnder result{.modes = std::move(canonical.modes), .strike = {}, .differs = canonical.differs};
  const std::vector<double> often = analysis::fault_rates(world::site_of(world), world.modes);
  const double most = small * std::accumulate(often.begin(), often.end(), 0.0);
  for (std::size_t m = 0; m < result.modes.size(); ++m) {
    failure::Mode& mode = result.modes[m];
    const auto there = std::find_if(base.begin(), base.end(), [&](const failure::Mode& other) { return other.name == mode.name; });
    if (there == base.end() || analysis::comes_regularly(mode) || analysis::comes_regularly(*there)) continue;
    if (mode.effect == failure::Effect::full_disk) continue;
    if (failure::is_coupled(mode)) continue;  // The length of such faults also depends on other faults or on working hours.
    const double times = there->up_time.sample_mean_s() / world.modes[m].up_time.sample_mean_s();
    const bool rare = often[m] < most && often[m] < most * times;
    if (rare) mode.up_time = there->up_time;
    if (mode.duration == there->duration) continue;
    result.differs = result.differs || !rare;
    mode.duration = there->duration;
    result.strike.push_back(m);
  }
  return result;
}

// A simulated replication that all designs with the same world share.
struct KeptRecord {
  world::Record record;

  std::size_t bytes() const {
    const auto of = [](const auto&... lists) { return (sizeof(KeptRecord) + ... + (lists.capacity() * sizeof(lists[0]))); };
    return of(record.outages, record.quorum_losses, record.failovers, record.client_outages, record.leaderships, record.broker_changes,
              record.capability_outages, record.slowdowns, record.failed_commands, record.delayed_commands);
  }
};

// The load metrics that all points with the same load on the same machines share, whatever their fault rates.
struct Carried {
  LoadAnswer answer;
  std::size_t size = 0;

  std::size_t bytes() const { return size; }
};

}  // namespace

struct SharedWork::Memory {
  std::vector<failure::Mode> base;
  std::optional<std::uint64_t> common_seed;
  Memo<SharedKind> kinds;
  Memo<SampledWorlds> sampled_worlds;
  Memo<Pilot> pilots;
  Memo<Struck> struck;
  Memo<analysis::Draws> draws;
  Memo<PackedWorld> worlds;
  Memo<PackedWorld::Texts> texts;
  Memo<Carried> loads;
  Memo<KeptRecord> records;
  Memo<FaultImpacts> impacts;

  std::shared_ptr<const analysis::Draws> draws_of(const std::vector<failure::Mode>& modes, std::uint64_t seed) {
    std::string names = analysis::hexadecimal(seed);
    for (const failure::Mode& mode : modes) names += std::string(failure::stem_of(mode)) + '\n';
    return draws.get(names, [&] { return std::make_shared<const analysis::Draws>(modes, seed); });
  }

  // `name` is the kind_content() of the sampler's world.
  std::shared_ptr<const Pilot> pilot_of(const std::string& name, const analysis::GapSampler& sampler, int jobs) {
    return pilots.get(name, [&] { return std::make_shared<const Pilot>(Pilot{analysis::pilot_of(sampler, on_threads(jobs))}); });
  }

  static std::shared_ptr<const Struck> strike(const SharedKind& kind, const SampledWorlds& sampled, std::size_t m, const failure::Mode& fault) {
    Struck struck;
    for (std::size_t life = 0; life < sampled.rests.size(); ++life)
      struck.excess.push_back(kind.sampler.again(*sampled.rests[life], life, m, kind.lives.times[m], fault));
    return std::make_shared<const Struck>(std::move(struck));
  }

  PackedWorld solve(const world::Options& world, std::uint64_t seed, int jobs) {
    const LivedUnder lived = lived_under(world, analysis::canonical(world.modes, base), base);
    const std::string name = kind_content(world, lived.modes, seed);
    const std::vector<std::size_t> empty_waits = analysis::clusters_with_empty_waits(world);
    std::shared_ptr<const SampledWorlds> sampled;
    const auto kind = kinds.get(fmt::format("{}{}", name, fmt::join(empty_waits, " ")), [&] {
      world::Options options = world;
      options.modes = lived.modes;
      analysis::GapSampler sampler(std::make_shared<const world::Plan>(options), seed);
      const auto pilot = pilot_of(name, sampler, jobs);
      auto made = std::make_shared<SharedKind>(options, empty_waits, std::move(sampler), *pilot, jobs);
      sampled = made->take_worlds();
      return made;
    });
    const std::vector<analysis::Dual> laws = analysis::laws_of(kind->structure.model(), world.modes);
    std::vector<analysis::QuorumAnswer> solved;
    for (std::size_t c = 0; c < world.clusters.size(); ++c) solved.push_back(kind->structure.solver(c).solve(laws));
    const std::vector<double> rates = analysis::fault_rates(world::site_of(world), world.modes);
    std::vector<std::vector<analysis::Excess>> changed;
    if (!lived.strike.empty()) changed = kind->lives.excess;
    for (const std::size_t m : lived.strike) {
      std::vector<failure::Mode> modes = lived.modes;
      modes[m].duration = world.modes[m].duration;
      const auto own = struck.get(analysis::content_of(world, modes) + name, [&] {
        if (!sampled) sampled = sampled_worlds.get(name, [&] { return kind->simulate_worlds(); });
        return strike(*kind, *sampled, m, modes[m]);
      });
      for (std::size_t life = 0; life < changed.size(); ++life)
        std::copy(own->excess[life].begin(), own->excess[life].end(), changed[life].begin() + static_cast<std::ptrdiff_t>(m * world.clusters.size()));
    }
    const auto& excess = lived.strike.empty() ? kind->lives.excess : changed;
    SolvedWorld result;
    result.gaps = analysis::sum_of(excess, kind->lives.times, rates, world.clusters.size());
    const Gaps gaps{.of = result.gaps, .election_s = kind->election_s, .off = lived.differs ? ExactPoints::off : 0};
    put_availability(world, kind->structure, solved, gaps, *draws_of(world.modes, seed), result.report);
    result.report.warnings.push_back(assumed_of(world));
    result.report.provenance.replications = gaps.lives();
    result.report.provenance.stop_reason = "gaps of " + std::to_string(gaps.lives()) + " samples";
    result.durability = durability_of(world);
    for (std::size_t c = 0; c < world.clusters.size(); ++c) result.disasters.push_back(worst_disasters(world, c));
    result.election_s = kind->election_s;
    return {std::move(result), texts};
  }
};

SharedWork::SharedWork(std::vector<failure::Mode> base, std::optional<std::uint64_t> seed, std::size_t memory_bytes)
    : memory_(new Memory{std::move(base), seed, Memo<SharedKind>(memory_bytes / 8), Memo<SampledWorlds>(3 * (memory_bytes / 8)),
                         Memo<Pilot>(memory_bytes / 64), Memo<Struck>(memory_bytes / 32), Memo<analysis::Draws>(memory_bytes / 128),
                         Memo<PackedWorld>(6 * (memory_bytes / 32)), Memo<PackedWorld::Texts>(memory_bytes / 128), Memo<Carried>(memory_bytes / 32),
                         Memo<KeptRecord>(6 * (memory_bytes / 32)), Memo<FaultImpacts>(memory_bytes / 32)}) {}

SharedWork::~SharedWork() = default;

SolvedWorld SharedWork::solved(const Question& question) {
  const std::uint64_t seed = memory_->common_seed.value_or(question.provenance.seed);
  const std::string name = digest_of(world_content(question.world, seed) + analysis::bounds_of(question.world.modes));
  return memory_->worlds.get(name, [&] { return std::make_shared<const PackedWorld>(memory_->solve(question.world, seed, question.jobs)); })->unpack();
}

std::shared_ptr<const analysis::Lives> SharedWork::known_lives(const Question& question) const {
  const auto kind = memory_->kinds.find(fmt::format("{}{}", kind_content(question.world, question.world.modes, question.provenance.seed),
                                                    fmt::join(analysis::clusters_with_empty_waits(question.world), " ")));
  return kind ? std::shared_ptr<const analysis::Lives>(kind, &kind->lives) : nullptr;
}

std::shared_ptr<const LoadAnswer> SharedWork::load(const Question& question) {
  const std::string content = load_content(*question.scenario, question.world);
  const auto carried = memory_->loads.get(digest_of(content), [&] {
    return std::make_shared<const Carried>(Carried{LoadAnswer(*question.scenario, question.world), 2 * content.size()});
  });
  auto answer = std::make_shared<LoadAnswer>(carried->answer);
  answer->weigh_faults(question.world);
  return answer;
}

std::shared_ptr<const FaultImpacts> SharedWork::impacts(const Question& question) {
  const std::string name = digest_of(impact_content(*question.scenario, question.world));
  return memory_->impacts.get(name, [&] { return std::make_shared<const FaultImpacts>(*question.scenario, question.world); });
}

Done SharedWork::simulate(const Question& question, const Work& work, const Merge& merge) {
  const std::uint64_t seed = question.provenance.seed;
  const auto plan = stoppable_plan(question.world, work);
  const Simulate kept = [this, plan, seed, name = world_content(question.world, seed)](std::uint64_t replication) {
    const auto make = [&] { return std::make_shared<const KeptRecord>(KeptRecord{world::simulate(plan, seed, replication)}); };
    try {
      return memory_->records.get(name + std::to_string(replication), make)->record;
    } catch (const world::Stopped&) {
      if (plan->stopped()) throw;
      return make()->record;  // Another evaluation began this replication and was stopped.
    }
  };
  return replicate(kept, merge, work);
}

ExactPoints::Counts SharedWork::counts() const {
  return {.points = memory_->worlds.asked(), .kinds = memory_->kinds.made(), .worlds = memory_->worlds.made(), .loads = memory_->loads.made()};
}

}  // namespace nines::scenarios
