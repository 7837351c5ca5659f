#include "sim/run/steps.hpp"

#include <spdlog/spdlog.h>

#include "models/base/characters.hpp"
#include "sim/run/progress.hpp"

namespace nines::scenarios {
namespace {

void log_about(const Scenario& scenario, std::string_view what) {
  if (spdlog::should_log(spdlog::level::debug)) spdlog::debug("{}", safe_line(fmt::format("{}: {}", scenario.metadata.name, what)));
}

}  // namespace

void Outcome::add(Stop of_step, const std::vector<Broken>& broken_in_step) {
  if (stop == Stop::budget || of_step == Stop::interrupted) stop = of_step;
  broken.insert(broken.end(), broken_in_step.begin(), broken_in_step.end());
}

Work work_for(const Question& question, WallTime start) {
  Work work{.jobs = question.jobs, .interrupted = question.interrupted, .abandoned = std::make_shared<std::atomic<bool>>(false)};
  if (question.max_time) work.deadline = start + std::chrono::duration_cast<WallTime::duration>(*question.max_time);
  return work;
}

std::shared_ptr<world::Plan> stoppable_plan(const world::Options& world, const Work& work) {
  auto plan = std::make_shared<world::Plan>(world);
  plan->stopped = [abandoned = work.abandoned] { return abandoned->load(std::memory_order_relaxed); };
  return plan;
}

TimedStep::TimedStep(const Scenario& scenario, std::string_view what) : scenario_(scenario), what_(what), start_(WallTime::clock::now()) {
  note_step_begun(what_);
}

TimedStep::~TimedStep() {
  note_step_ended(what_);
  log_about(scenario_, fmt::format("{} took {:.3f} s", what_, std::chrono::duration<double>(WallTime::clock::now() - start_).count()));
}

void log_decision(const Question& question, std::string_view what) { log_about(*question.scenario, what); }

}  // namespace nines::scenarios
