#include "scenarios/api/simulate.hpp"

#include <algorithm>

#include "scenarios/reader/translate/translate.hpp"
#include "sim/api/design.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/answer.hpp"

namespace nines::api {

struct Plan::Parts {
  Design design;
  std::shared_ptr<const world::Plan> world;
};

namespace {

auto find_mode(const std::vector<failure::Mode>& modes, std::string_view name) {
  return std::ranges::find_if(modes, [&](const failure::Mode& mode) { return mode.name == name; });
}

}  // namespace

Result<std::uint16_t> Plan::mode(std::string_view name) const {
  const std::vector<failure::Mode>& modes = parts_->world->options.modes;
  const auto found = find_mode(modes, name);
  if (found == modes.end()) return fail({}, "the plan has no failure mode '" + std::string(name) + "'");
  return static_cast<std::uint16_t>(found - modes.begin());
}

Result<failure::Element> Plan::element(const std::vector<std::string>& names) const {
  if (names.empty() || names.size() > 2) return fail({}, "an element has one name, and a link has two");
  const failure::Named found = failure::find_element(parts_->world->site, names);
  if (found.exists) return found.element;
  const std::string other_end = names.size() == 2 ? " with a link to '" + names.back() + "'" : "";
  return fail({}, "the design has no element '" + names.front() + "'" + other_end);
}

Result<Plan> plan(const Design& design, const PlanOptions& options) {
  world::Options world = scenarios::to_world(design.parts().source.scenario());
  world.horizon = options.horizon.value_or(world.horizon);
  if (world.horizon <= Duration{0}) return fail({}, "the horizon must be longer than 0 s");
  for (const failure::Mode& mode : options.modes) {
    if (mode.name.empty() || find_mode(world.modes, mode.name) != world.modes.end())
      return fail({}, "each failure mode needs a name of its own, and '" + mode.name + "' is not one");
    if (mode.up_time.mean_s() <= 0) return fail({}, "the failure mode '" + mode.name + "' needs an up-time that is longer than 0 s");
    world.modes.emplace_back(mode).recorded = true;
  }
  Plan::Parts parts{design, std::make_shared<const world::Plan>(std::move(world))};
  return Plan(std::make_shared<const Plan::Parts>(std::move(parts)));
}

Result<Evaluation> evaluate(const Plan& plan, const Replications& replications, const Options& options) {
  if (replications.count == 0) return fail({}, "at least one replication is needed");
  if (!replications.source) return fail({}, "the replications need a source of failures");
  const Design& design = plan.parts().design;
  scenarios::Question question;
  question.scenario = &design.parts().source.scenario();
  question.world = plan.parts().world->options;
  question.provenance.seed = replications.seed;
  question.replications = replications.count;
  question.jobs = std::max(1, options.jobs);
  question.interrupted = [stop = options.stop] { return stop.stop_requested(); };
  // It owns its copies, because a stopped replication runs on until the answer is destroyed.
  question.simulate = [plan, source = replications.source](const world::Options&, std::uint64_t seed, std::uint64_t replication) {
    return world::simulate(plan, seed, replication, source(seed, replication));
  };
  const scenarios::Answer answer = scenarios::answer(question);
  if (const auto whole = check_outcome({answer.stop, answer.broken}); !whole) return fail(whole.error());
  return evaluation_of(answer.report.metrics, answer.report.alarms, design);
}

}  // namespace nines::api

namespace nines::world {

Record simulate(const api::Plan& plan, std::uint64_t seed, std::uint64_t number, api::FailureSource own) {
  return simulate(plan.parts().world, seed, number, std::move(own));
}

}  // namespace nines::world
