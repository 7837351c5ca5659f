// Which instances of a component wait for something that their start needs.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace nines::services {

class Readiness {
 public:
  explicit Readiness(std::size_t instances) : states_(instances, State::ready) {}

  // Updates and drains halt while an instance is not ready, so they never make a second one wait.
  void stop(std::size_t instance, bool is_planned) {
    if (!is_planned || waiting() == 0) states_[instance] = State::stopped;
  }
  // Call it for each instance whose process runs.
  void run(std::size_t instance, bool can_start) {
    if (states_[instance] != State::ready) states_[instance] = can_start ? State::ready : State::waiting;
  }
  bool is_ready(std::size_t instance) const { return states_[instance] == State::ready; }
  std::ptrdiff_t waiting() const { return std::ranges::count(states_, State::waiting); }

 private:
  enum class State : std::uint8_t { ready, stopped, waiting };
  std::vector<State> states_;
};

}  // namespace nines::services
