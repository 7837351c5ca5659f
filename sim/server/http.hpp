// The HTTP server. It runs on the calling thread, answers one request on each connection, and gives all work to worker processes.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "models/base/result.hpp"
#include "sim/server/limits.hpp"
#include "sim/server/worker.hpp"

namespace nines::scenarios::serve {

inline constexpr std::uint16_t usual_port = 9990;

struct ServerOptions {
  std::string address = "127.0.0.1";
  std::optional<std::uint16_t> port{};                   // 0: any free one. Absent: the usual one, or any if that is taken.
  std::chrono::nanoseconds work_time = usual_work_time;  // For one request, including its wait for a worker.
  int threads = 1;                                       // Of a worker.

  std::function<void(const std::string& name, const std::string& body, Reply&)> work;  // For POST /api/NAME. It runs in the worker.
  std::function<void(const std::string& url, bool is_on_loopback)> on_listening;
  std::function<bool()> should_stop;  // Called at least ten times a second.
};

// Returns when it should stop. Fails if it cannot listen.
Result<void> run_server(const ServerOptions& options);

}  // namespace nines::scenarios::serve
