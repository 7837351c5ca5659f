// Runs work that does not check for Ctrl-C or a deadline itself.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <string>

namespace nines::scenarios {

using Deadline = std::optional<std::chrono::steady_clock::time_point>;

// Runs `work` on another thread and waits for it. On Ctrl-C or at the deadline it logs "interrupted" or "time was up" and `what`, calls `before`, and
// ends the process with Exit::interrupted while the work still runs. Therefore, the work must not write files before it is done.
void work_unless_stopped(const std::function<void()>& work, const Deadline& deadline, const std::string& what, const std::function<void()>& before = {});

}  // namespace nines::scenarios
