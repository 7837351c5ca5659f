// What the steps of an evaluation share: they stop at the same deadline or interruption, and they log how long they take.
#pragma once

#include <cstdint>
#include <memory>
#include <string_view>
#include <vector>

#include "models/world/plan.hpp"
#include "sim/run/answer.hpp"

namespace nines::scenarios {

// How the work on a question has gone so far.
struct Outcome {
  Stop stop = Stop::budget;
  std::vector<Broken> broken;

  void add(Stop of_step, const std::vector<Broken>& broken_in_step);
  bool is_whole() const { return stop == Stop::budget && broken.empty(); }
};

// Work with the question's threads, deadline and interruption. The caller chooses the replications.
Work work_for(const Question& question, WallTime start);

// A plan whose simulations end within milliseconds when replicate() abandons this work or a copy of it.
std::shared_ptr<world::Plan> stoppable_plan(const world::Options& world, const Work& work);

// Logs its lifetime at the level `debug`, which --verbose shows. Both arguments must outlive it.
class TimedStep {
 public:
  TimedStep(const Scenario& scenario, std::string_view what);
  TimedStep(const Question& question, std::string_view what) : TimedStep(*question.scenario, what) {}
  TimedStep(const TimedStep&) = delete;
  TimedStep& operator=(const TimedStep&) = delete;
  ~TimedStep();

 private:
  const Scenario& scenario_;
  std::string_view what_;
  WallTime start_;
};

// Logs a decision about the question at the same level.
void log_decision(const Question& question, std::string_view what);

}  // namespace nines::scenarios
