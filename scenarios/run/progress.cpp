#include "scenarios/run/progress.hpp"

#include <algorithm>

#include <sys/ioctl.h>

#include "analysis/report/format.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/stats/text.hpp"

namespace nines::scenarios {
namespace {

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
  std::string line = "  " + std::to_string(progress.merged) + " of " + std::to_string(progress.of) + " replications";
  if (progress.merged > 0 && !progress.headline.name.empty()) {
    const analysis::Cells cells = analysis::cells(progress.headline);
    line += ", " + progress.headline.name + ' ' + cells.value;
    if (!cells.range.empty()) line += " (" + cells.range + ')';
  }
  line += ", " + analysis::human_time(progress.elapsed.count(), 2);
  if (progress.left.count() > 0) line += ", about " + analysis::human_time(progress.left.count(), 2) + " left";
  return line;
}

std::string progress_line(const Progress& progress, std::size_t columns) {
  const std::string count = std::to_string(progress.merged) + " of " + std::to_string(progress.of);
  const std::string left = progress.left.count() > 0 ? ", " + analysis::human_time(progress.left.count(), 2) + " left" : "";
  std::string line;
  for (const Detail detail : {Detail::interval, Detail::value}) {
    for (const char* unit : {" replications", ""}) {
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
  if (elapsed - shown_ < (kind_ == Kind::rewritten ? 0.1s : 10.0s)) return;
  shown_ = elapsed;
  if (kind_ == Kind::rewritten) {
    rewrite(cut(line(), room_on(to_)));
  } else {
    std::fprintf(to_, "%s\n", line().c_str());
    std::fflush(to_);
  }
}

void ProgressLine::clear() {
  if (on_screen_ > 0) rewrite("");
}

// Uses no escape sequences. The cursor returns to the first column, so that the next line overwrites the ^C of an interrupted run.
void ProgressLine::rewrite(const std::string& text) {
  const std::size_t columns = analysis::width(text);
  const std::string blanks(on_screen_ - std::min(on_screen_, columns), ' ');
  std::fprintf(to_, "\r%s%s\r", text.c_str(), blanks.c_str());
  std::fflush(to_);
  on_screen_ = columns;
}

}  // namespace nines::scenarios
