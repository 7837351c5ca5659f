// Threads that run the same function. Either all of them start or none does.
#pragma once

#include <functional>
#include <thread>
#include <vector>

namespace nines::scenarios {

class ThreadGroup {
 public:
  // Throws std::system_error if the system refuses a thread. No thread has called `work` in that case, so the caller has nothing to stop.
  ThreadGroup(int count, const std::function<void()>& work);
  ThreadGroup(const ThreadGroup&) = delete;
  ThreadGroup& operator=(const ThreadGroup&) = delete;
  ~ThreadGroup();  // Waits until all calls of `work` have returned.

 private:
  void join();

  std::vector<std::thread> threads_;
};

}  // namespace nines::scenarios
