// Shows the progress of a run on standard error: one line that is updated on a terminal. Elsewhere a line comes after two
// seconds, and then every ten.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <functional>
#include <future>
#include <mutex>
#include <string>
#include <string_view>

#include "sim/run/answer.hpp"

namespace nines::scenarios {

// Returns "  412 of 1000 simulation runs, uptime.all 99.9961 % (99.9950 to 99.9970 %), 3.1 s elapsed, about 4.4 s left".
std::string progress_line(const Progress& progress);
// Returns "  99.9961 % available (99.9950 to 99.9970 %), 412 of 1000 runs, 4.4 s left". Omits details if the line is wider than `columns`.
std::string progress_line(const Progress& progress, std::size_t columns);

class ProgressLine {
 public:
  enum class Kind : std::uint8_t { silent, rewritten, appended };
  ProgressLine(Kind kind, std::FILE* to) : kind_(kind), to_(to) {}
  ~ProgressLine() { clear(); }
  ProgressLine(const ProgressLine&) = delete;
  ProgressLine& operator=(const ProgressLine&) = delete;

  void show(const Progress& progress);
  void show(std::chrono::duration<double> elapsed, const std::function<std::string()>& line);
  void clear();  // Removes the line. Call it before anything else is written to the same terminal.

 private:
  Kind kind_;
  std::FILE* to_;
  std::size_t on_screen_ = 0;  // The width of the line in columns. Unused for standard error, whose line is shared.
  std::chrono::duration<double> shown_{0};
};

// While it exists, a process that computes and prints nothing shows "  finding the causes, 3.1 s" after about two
// seconds, and outside a terminal about every ten from then on. A process that waits, for example for its input, shows nothing.
class FallbackProgress {
 public:
  explicit FallbackProgress(ProgressLine::Kind kind);
  ~FallbackProgress();
  FallbackProgress(const FallbackProgress&) = delete;
  FallbackProgress& operator=(const FallbackProgress&) = delete;

 private:
  std::promise<void> ended_;
  std::future<void> thread_;
};

// The fallback names the latest step that has begun and not ended. The text must stay valid until the step ends.
void note_step_begun(std::string_view what);
void note_step_ended(std::string_view what);
// How far this thread's latest step has come. The fallback also names the steps around it that have such a count.
void note_step_count(std::uint64_t done, std::uint64_t of);

// Removes the line from the terminal. Hold the lock while writing to standard output or standard error.
[[nodiscard]] std::unique_lock<std::mutex> hide_progress();

}  // namespace nines::scenarios
