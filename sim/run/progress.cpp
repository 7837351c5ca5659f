#include "sim/run/progress.hpp"

#include <algorithm>
#include <ctime>
#include <system_error>
#include <thread>
#include <utility>
#include <vector>

#include <sys/ioctl.h>

#include "analysis/report/format.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/stats/text.hpp"

namespace nines::scenarios {
namespace {

constexpr std::chrono::milliseconds first_appended{2000};  // The time until the first line, if it is not a terminal.

std::string cut(std::string text, std::size_t columns) {
  while (analysis::width(text) > columns) text.pop_back();
  return text;
}

// The usable width of a line. The last column stays empty, because some terminals start a new line after it.
std::size_t room_on(std::FILE* terminal) {
  winsize size{};
  const bool known = ::ioctl(::fileno(terminal), TIOCGWINSZ, &size) == 0 && size.ws_col > 0;
  return (known ? size.ws_col : 80U) - 1;
}

// Uses no escape sequences. The cursor returns to the first column, so that the next line overwrites the ^C of an
// interrupted run. `on_screen` is the width of the line, before and after.
void rewrite_line(std::FILE* to, const std::string& text, std::size_t& on_screen) {
  const std::size_t columns = analysis::width(text);
  const std::string blanks(on_screen - std::min(on_screen, columns), ' ');
  std::fprintf(to, "\r%s%s\r", text.c_str(), blanks.c_str());
  std::fflush(to);
  on_screen = columns;
}

void wipe_line(std::FILE* to, std::size_t& on_screen) {
  if (on_screen > 0) rewrite_line(to, "", on_screen);
}

void print_progress(ProgressLine::Kind kind, std::FILE* to, const std::string& text, std::size_t& on_screen) {
  if (kind == ProgressLine::Kind::rewritten) return rewrite_line(to, cut(text, room_on(to)), on_screen);
  std::fprintf(to, "%s\n", text.c_str());
  std::fflush(to);
}

struct RunningStep {
  std::string_view what;
  std::thread::id thread = std::this_thread::get_id();
  std::uint64_t done = 0, of = 0;
};

// Returns "trying changes, 3 of 8: running the simulations, 40 of 100".
std::string running_steps_said(const std::vector<RunningStep>& steps) {
  std::string text;
  for (const RunningStep& step : steps) {
    if (step.thread != steps.back().thread || (step.of == 0 && &step != &steps.back())) continue;
    text += (text.empty() ? "" : ": ") + std::string(step.what);
    if (step.of > 0) text += ", " + std::to_string(step.done) + " of " + std::to_string(step.of);
  }
  return text.empty() ? "working" : text;
}

// The progress line of standard error. The mutex guards all fields.
struct StatusLine {
  std::mutex mutex;
  std::size_t columns = 0;  // The width of what the terminal shows.
  bool has_shown_progress = false;
  WallTime last_output{};          // Of anything but the fallback.
  std::vector<RunningStep> steps;  // Those that are running on any thread, the latest last.
};

// It is never destroyed, because abandoned threads may end their steps while the process exits.
StatusLine& status_line() {
  static auto* const line = new StatusLine;
  return *line;
}

void show_fallback(ProgressLine::Kind kind, const std::future<void>& ended) {
  using namespace std::chrono_literals;
  const bool is_rewritten = kind == ProgressLine::Kind::rewritten;
  // These times are longer than the pauses of a ProgressLine, which says more.
  const auto silence = is_rewritten ? 1500ms : 11s, first_silence = is_rewritten ? silence : first_appended + 200ms;
  constexpr std::clock_t least_work = CLOCKS_PER_SEC / 200;
  const WallTime start = WallTime::clock::now();
  WallTime appended = start;
  for (std::clock_t used = std::clock(); ended.wait_for(200ms) == std::future_status::timeout;) {
    const std::clock_t before = std::exchange(used, std::clock());
    StatusLine& line = status_line();
    const std::lock_guard lock(line.mutex);
    const WallTime now = WallTime::clock::now();
    if (used - before < least_work) continue;
    if (now - std::max(appended, line.last_output) < (line.has_shown_progress ? silence : first_silence)) continue;
    line.has_shown_progress = true;
    const std::string step = running_steps_said(line.steps);
    print_progress(kind, stderr, "  " + step + ", " + analysis::human_time(seconds(now - start), 2) + " elapsed", line.columns);
    if (!is_rewritten) appended = now;
  }
}

enum class Detail : std::uint8_t { interval, value };

// Returns "99.9961 % available (99.9950 to 99.9970 %), ". Empty if nothing is known yet.
std::string headline_of(const analysis::Metric& uptime, Detail detail) {
  const analysis::Cells cells = analysis::cells(uptime);
  std::string text = analysis::plain(uptime.name.substr(0, uptime.name.size() - analysis::without_cluster(uptime).size()));
  if (!text.empty()) text.back() = ' ';  // "orders." becomes "orders ".
  if (!uptime.value) return uptime.low ? text + cells.value + " available, " : "";
  if (uptime.bound() == analysis::Bound::at_most) return text + "at most " + cells.value + " available, ";  // Elections are not simulated yet.
  if (detail == Detail::value || !uptime.low) return text + "about " + cells.value + " available, ";
  return text + cells.value + " available (" + cells.range + "), ";
}

}  // namespace

std::string progress_line(const Progress& progress) {
  std::string line = "  " + std::to_string(progress.merged) + " of " + std::to_string(progress.of) + " simulation runs";
  if (progress.merged > 0 && !progress.headline.name.empty()) {
    const analysis::Cells cells = analysis::cells(progress.headline);
    line += ", " + progress.headline.name + ' ' + cells.value;
    if (!cells.range.empty()) line += " (" + cells.range + ')';
  }
  line += ", " + analysis::human_time(progress.elapsed.count(), 2) + " elapsed";
  if (progress.left.count() > 0) line += ", about " + analysis::human_time(std::max(progress.left.count(), 1.0), 2) + " left";
  return line;
}

std::string progress_line(const Progress& progress, std::size_t columns) {
  const std::string count = std::to_string(progress.merged) + " of " + std::to_string(progress.of);
  const std::string left = progress.left.count() > 0 ? ", " + analysis::human_time(progress.left.count(), 2) + " left" : "";
  std::string line;
  for (const Detail detail : {Detail::interval, Detail::value}) {
    for (const char* unit : {" runs", ""}) {
      line = "  ";
      line.append(headline_of(progress.answer, detail)).append(count).append(unit).append(left);
      if (analysis::width(line) <= columns) return line;
    }
  }
  return cut(line, columns);
}

void ProgressLine::show(const Progress& progress) {
  show(progress.elapsed, [&] { return kind_ == Kind::rewritten ? progress_line(progress, room_on(to_)) : progress_line(progress); });
}

void ProgressLine::show(std::chrono::duration<double> elapsed, const std::function<std::string()>& line) {
  using namespace std::chrono_literals;
  if (kind_ == Kind::silent) return;
  const std::chrono::milliseconds pause = kind_ == Kind::rewritten ? 100ms : shown_ == 0s ? first_appended : 10s;
  if (elapsed - shown_ < pause) return;
  shown_ = elapsed;
  const std::string text = line();
  const std::lock_guard lock(status_line().mutex);
  print_progress(kind_, to_, text, to_ == stderr ? status_line().columns : on_screen_);
  if (to_ != stderr) return;
  status_line().last_output = WallTime::clock::now();
  status_line().has_shown_progress = true;
}

void ProgressLine::clear() {
  const std::lock_guard lock(status_line().mutex);
  wipe_line(to_, to_ == stderr ? status_line().columns : on_screen_);
}

FallbackProgress::FallbackProgress(ProgressLine::Kind kind) {
  if (kind == ProgressLine::Kind::silent) return;
  try {
    thread_ = std::async(std::launch::async, show_fallback, kind, ended_.get_future());
  } catch (const std::system_error&) {
    // The system allows no more threads. The command may not need any.
  }
}

FallbackProgress::~FallbackProgress() {
  ended_.set_value();
  if (thread_.valid()) thread_.wait();
  hide_progress().unlock();
}

void note_step_begun(std::string_view what) {
  const std::lock_guard lock(status_line().mutex);
  status_line().steps.push_back({what});
}

void note_step_ended(std::string_view what) {
  const std::lock_guard lock(status_line().mutex);
  std::vector<RunningStep>& steps = status_line().steps;
  const auto is_same = [&](const RunningStep& step) { return step.what.data() == what.data(); };
  if (const auto found = std::find_if(steps.begin(), steps.end(), is_same); found != steps.end()) steps.erase(found);
}

void note_step_count(std::uint64_t done, std::uint64_t of) {
  const std::lock_guard lock(status_line().mutex);
  std::vector<RunningStep>& steps = status_line().steps;
  const auto latest = std::ranges::find(steps.rbegin(), steps.rend(), std::this_thread::get_id(), &RunningStep::thread);
  if (latest == steps.rend()) return;
  latest->done = done;
  latest->of = of;
}

std::unique_lock<std::mutex> hide_progress() {
  std::unique_lock lock(status_line().mutex);
  wipe_line(stderr, status_line().columns);
  status_line().last_output = WallTime::clock::now();
  return lock;
}

}  // namespace nines::scenarios
