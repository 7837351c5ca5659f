// A process that does the work of one request. It has a limit on memory, cannot open files or sockets, and ends with the server.
#pragma once

#include <functional>

#include "sim/server/reply.hpp"

namespace nines::scenarios::serve {

// The calling process must have only one thread.
class Worker {
 public:
  Worker(const std::function<void(Reply&)>& work, int threads);
  Worker(const Worker&) = delete;
  Worker& operator=(const Worker&) = delete;
  ~Worker() { end(); }

  int output() const { return output_; }  // The end of the pipe to read, which the caller must close. Negative if the process did not start.
  void kill() const;
  bool end();  // Kills the process if it still runs. Returns whether it had finished its work.

 private:
  int process_ = -1, output_ = -1;
};

}  // namespace nines::scenarios::serve
