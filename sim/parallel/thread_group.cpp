#include "sim/parallel/thread_group.hpp"

#include <future>

namespace nines::scenarios {

ThreadGroup::ThreadGroup(int count, const std::function<void()>& work) {
  std::promise<bool> outcome;
  const auto work_if_all_start = [work, all_started = outcome.get_future().share()] {
    if (all_started.get()) work();
  };
  try {
    for (int i = 0; i < count; ++i) threads_.emplace_back(work_if_all_start);
  } catch (...) {
    outcome.set_value(false);
    join();
    throw;
  }
  outcome.set_value(true);
}

ThreadGroup::~ThreadGroup() { join(); }

void ThreadGroup::join() {
  for (std::thread& thread : threads_) thread.join();
}

}  // namespace nines::scenarios
