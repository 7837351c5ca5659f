// Fits a board into the width of a terminal.
#include <algorithm>
#include <array>
#include <cstdint>
#include <numeric>

#include "analysis/report/board/views.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"

namespace nines::analysis::board {
namespace {

using Lines = std::vector<std::string>;

constexpr std::size_t most_rows_with_steps = 4;

std::size_t widest_of(const Lines& lines) {
  std::size_t most = 0;
  for (const std::string& line : lines) most = std::max(most, width(line));
  return most;
}

std::string blanks_for(const std::string& text, std::size_t columns) {
  return std::string(columns - std::min(columns, width(text)), ' ');
}

// Nothing if the line is blank.
std::string without_trailing_blanks(std::string line) {
  line.resize(line.find_last_not_of(' ') + 1);
  return line.empty() ? line : line + '\n';
}

// One column of the table. Its lines are three of the heading, a cell for each row, and the requirement.
struct Strip {
  Lines lines;
  std::vector<std::optional<FailureMark>> marks{};  // By row, in a column of marks.
  std::size_t columns() const { return widest_of(lines); }
};

constexpr std::size_t heading_lines = 3;
enum class Headings : std::uint8_t { wide, narrow };

Lines heading_of(const Column& column, Headings headings) {
  const std::string title = plain(column.title);
  Lines lines{title};
  if (const std::size_t blank = title.rfind(' '); headings == Headings::narrow && blank != std::string::npos)
    lines = {title.substr(0, blank), title.substr(blank + 1)};
  if (headings == Headings::narrow && title == "Throughput") lines = {"Through-", "put"};
  if (!column.unit.empty()) lines.push_back(plain(column.unit));
  lines.insert(lines.begin(), heading_lines - lines.size(), "");
  return lines;
}

// The usual figures and the marks come first, because they must stay together.
std::vector<Strip> strips_of(const Board& board, Headings headings) {
  std::vector<Strip> all;
  for (std::size_t c = 0; c < board.columns.size(); ++c) {
    const Column& column = board.columns[c];
    Lines& lines = all.emplace_back(Strip{heading_of(column, headings)}).lines;
    for (const Row& row : board.rows) lines.push_back(plain(row.cells[c].text));
    lines.push_back(board.is_judged ? plain(column.required) : "");
  }
  for (std::size_t f = 0; f < board.failures.size(); ++f) {
    Strip strip{{"", capitalized(plain(board.failures[f])), "fails"}};
    for (const Row& row : board.rows) {
      strip.lines.push_back(plain(row.marks[f].text));
      strip.marks.push_back(row.marks[f].mark);
    }
    strip.lines.emplace_back();
    all.insert(
        all.begin() + static_cast<std::ptrdiff_t>(std::min<std::size_t>(all.size(), usual_columns + f)),
        std::move(strip));
  }
  return all;
}

// The left edge of the table.
struct Labels {
  Lines heading{};  // It ends on the line of the units.
  Lines rows{};
  bool has_own_lines = false;           // Each name stands above its figures, with its remark.
  std::size_t most_columns = SIZE_MAX;  // A longer name stands above its figures.
  std::size_t columns() const {
    const Lines beside_titles(heading.end() - std::min<std::ptrdiff_t>(heading_lines, std::ssize(heading)),
                              heading.end());
    return has_own_lines ? 0 : std::min(most_columns, std::max(widest_of(rows), widest_of(beside_titles)));
  }
};

Labels named_labels(const Board& board) {
  Labels labels;
  for (const Row& row : board.rows) labels.rows.push_back(plain(row.label));
  return labels;
}

// A column for each axis. A title that is wider than its values makes its column wider, unless the titles
// are staggered: then each has a line of its own.
enum class Titles : std::uint8_t { in_line, staggered };

Labels keyed_labels(const Board& board, Titles titles) {
  Labels labels{.rows = Lines(board.rows.size())};
  std::string bars;
  for (std::size_t axis = 0; axis < board.axes.size(); ++axis) {
    const std::string title = plain(board.axes[axis]), gap = axis == 0 ? "" : " ";
    Lines values;
    for (const Row& row : board.rows) values.push_back(plain(row.keys[axis]));
    const std::size_t columns = std::max(widest_of(values), titles == Titles::in_line ? width(title) : 1);
    for (std::size_t r = 0; r < values.size(); ++r)
      labels.rows[r] += gap + values[r] + blanks_for(values[r], columns);
    if (titles == Titles::staggered) labels.heading.push_back(std::string(bars).append(gap).append(title));
    const std::string head = titles == Titles::in_line ? title : "|";
    bars += gap + head + blanks_for(head, columns);
  }
  labels.heading.push_back(bars);
  return labels;
}

class TerminalBoard {
 public:
  TerminalBoard(const Board& board, std::size_t columns, Color color)
      : board_(board), room_(columns), color_(color) {
    for (const Row& row : board.rows)
      if (!row.remark.empty() && std::ranges::count(remarks_, row.remark) == 0)
        remarks_.push_back(row.remark);
    choose_layout();
  }

  // Columns that do not fit next to the others follow in a further table.
  std::string text() const {
    std::string out;
    for (std::size_t first = 0, last = 0; first < strips_.size(); first = last) {
      for (last = first + 1; last < strips_.size() && least_width(first, last + 1) <= room_;) ++last;
      out += (first == 0 ? "" : "\n") + part(first, last);
    }
    if (has_letters())
      for (std::size_t i = 0; i < remarks_.size(); ++i)
        out += letter_of(i) + ':' + wrapped(plain(remarks_[i]), "   ", room_).substr(2);
    return out;
  }

 private:
  static std::string letter_of(std::size_t remark) { return std::string(1, static_cast<char>('a' + remark)); }

  bool has_inline_remarks() const {
    return !labels_.has_own_lines &&
           least_width(0, strips_.size()) + strips_.size() + 2 + widest_of(remarks_) <= room_;
  }
  bool has_letters() const { return !labels_.has_own_lines && !has_inline_remarks(); }

  // ">" for a design that the headline names, and a letter for its remark.
  std::string flag_of(const Row& row) const {
    const auto remark = static_cast<std::size_t>(std::ranges::find(remarks_, row.remark) - remarks_.begin());
    return (row.standing.empty() ? "" : ">") +
           (!row.remark.empty() && has_letters() ? letter_of(remark) : "");
  }

  std::size_t indent() const {
    const auto has_both = [](const Row& row) { return !row.standing.empty() && !row.remark.empty(); };
    return std::ranges::any_of(board_.rows, has_both) ? 3 : 2;
  }

  std::size_t label_width() const {
    const bool has_targets =
        std::ranges::any_of(strips_, [](const Strip& one) { return !one.lines.back().empty(); });
    return std::max(labels_.columns(), has_targets ? std::string_view("required").size() : 0);
  }

  std::size_t least_width(std::size_t first, std::size_t last) const {
    std::size_t sum = indent() + label_width();
    for (std::size_t s = first; s < last; ++s) sum += 1 + strips_[s].columns();
    return sum;
  }

  // Takes the first layout that has one line for each design and all columns in one table. Otherwise, at
  // least the usual columns stay together.
  void choose_layout() {
    constexpr std::size_t most_letters = 6;
    std::vector<Labels> options;
    if (board_.axes.size() <= 1) options.push_back(named_labels(board_));
    if (!board_.axes.empty()) options.push_back(keyed_labels(board_, Titles::in_line));
    if (board_.axes.size() > 1) options.push_back(keyed_labels(board_, Titles::staggered));
    // Letters would hide the verdicts of a batch, in which every row has one.
    const bool have_all_remarks =
        board_.axes.empty() && std::ranges::none_of(board_.rows, &std::string::empty, &Row::remark);
    const std::size_t all = board_.columns.size() + board_.failures.size();
    const std::size_t usual = std::min(all, usual_columns + board_.failures.size());
    for (const std::size_t together : {all, usual}) {
      for (const Labels& option : options) {
        for (const Headings headings : {Headings::wide, Headings::narrow}) {
          labels_ = option;
          strips_ = strips_of(board_, headings);
          const bool shows_remarks =
              has_inline_remarks() || (!have_all_remarks && remarks_.size() <= most_letters);
          if (least_width(0, together) <= room_ && shows_remarks) return;
        }
      }
    }
    constexpr std::size_t shortest_labels = 12;
    labels_ = named_labels(board_);
    const std::size_t figures = least_width(0, usual) - label_width();
    labels_.most_columns = room_ - std::min(room_, figures);
    if (labels_.most_columns >= shortest_labels && !have_all_remarks && remarks_.size() <= most_letters)
      return;
    labels_.has_own_lines = true;
    strips_ = strips_of(board_, Headings::wide);
    if (least_width(0, all) > room_) strips_ = strips_of(board_, Headings::narrow);
  }

  // Gaps are two blanks where there is room. The marks need them least, because each begins with a symbol.
  std::vector<std::size_t> gaps_of(std::size_t first, std::size_t last) const {
    std::vector<std::size_t> gaps(last - first, 1), order(last - first);
    std::iota(order.begin(), order.end(), std::size_t{0});
    const auto follows_marks = [&](std::size_t i) { return i == 0 || !strips_[first + i - 1].marks.empty(); };
    std::ranges::stable_sort(order, {}, follows_marks);
    order.resize(std::min(order.size(), room_ - std::min(room_, least_width(first, last))));
    for (const std::size_t i : order) ++gaps[i];
    return gaps;
  }

  std::string cell(const Strip& strip, std::size_t line, std::size_t columns) const {
    const std::string& text = strip.lines[line];
    if (strip.marks.empty()) return blanks_for(text, columns) + text;
    const std::size_t row = line - heading_lines;
    const std::optional<FailureMark> mark =
        line >= heading_lines && row < strip.marks.size() ? strip.marks[row] : std::nullopt;
    if (color_ == Color::off || !mark) return text + blanks_for(text, columns);
    constexpr std::array codes{"\033[32m", "\033[33m", "\033[31m"};
    return codes.at(static_cast<std::size_t>(*mark)) + text + "\033[0m" + blanks_for(text, columns);
  }

  std::string part(std::size_t first, std::size_t last) const {
    const std::vector<std::size_t> gaps = gaps_of(first, last);
    std::vector<std::size_t> widths;
    for (std::size_t s = first; s < last; ++s) widths.push_back(strips_[s].columns());
    const std::size_t left = label_width(), margin = indent();
    const auto line_of = [&](std::size_t line, const std::string& flag, const std::string& label) {
      std::string out = flag + blanks_for(flag, margin) + label + blanks_for(label, left);
      for (std::size_t s = first; s < last; ++s)
        out += std::string(gaps[s - first], ' ') + cell(strips_[s], line, widths[s - first]);
      return out;
    };
    Lines heading = labels_.heading;
    heading.insert(heading.begin(), heading_lines - std::min(heading_lines, heading.size()), "");
    std::string out;
    for (std::size_t i = 0; i + heading_lines < heading.size(); ++i)
      out += std::string(margin, ' ') + heading[i] + '\n';
    for (std::size_t line = 0; line < heading_lines; ++line)
      out += without_trailing_blanks(line_of(line, "", heading[heading.size() - heading_lines + line]));
    const bool has_inline = has_inline_remarks();
    for (std::size_t r = 0; r < board_.rows.size(); ++r) {
      const Row& row = board_.rows[r];
      const std::string remark = row.remark.empty() || first > 0 ? "" : "  " + plain(row.remark);
      const std::string flag =
          has_inline || labels_.has_own_lines ? (row.standing.empty() ? "" : ">") : flag_of(row);
      const bool stands_above = labels_.has_own_lines || width(labels_.rows[r]) > left;
      if (stands_above) {
        const std::string name = labels_.rows[r] + (labels_.has_own_lines ? remark : "");
        out += flag + wrapped(name, std::string(margin, ' '), room_).substr(flag.size());
      }
      const std::string figures = stands_above ? line_of(heading_lines + r, "", "")
                                               : line_of(heading_lines + r, flag, labels_.rows[r]);
      out += without_trailing_blanks(figures + (has_inline ? remark : ""));
    }
    const std::string required = line_of(heading_lines + board_.rows.size(), "", "");
    if (required.find_first_not_of(' ') == std::string::npos) return out;
    return out + without_trailing_blanks(line_of(heading_lines + board_.rows.size(), "", "required"));
  }

  const Board& board_;
  std::size_t room_;
  Color color_;
  std::vector<Strip> strips_;
  Lines remarks_;  // Without repeats, in the order of their letters.
  Labels labels_;
};

}  // namespace

std::string text(const Board& board, std::size_t columns, Color color, Steps steps) {
  if (board.rows.empty()) return {};
  const auto paragraph = [&](const Lines& sentences) {
    std::string out;
    for (const std::string& sentence : sentences)
      if (!sentence.empty()) out += wrapped(plain(sentence), "", columns);
    return out.empty() ? out : '\n' + out;
  };
  const Board rest{.sentences = board.sentences};
  std::string out = !board.headline.empty() ? paragraph({board.headline + '.', lead_of(rest)})
                                            : paragraph({lead_of(board)});
  out += '\n' + TerminalBoard(board, columns, color).text() + wrapped(marks_explained, "  ", columns);
  const bool has_few_rows = board.rows.size() <= most_rows_with_steps;
  Lines explained;
  if (steps == Steps::all || board.effects.empty() || (has_few_rows && board.axes.size() == 1))
    for (const Row& row : board.rows) explained.push_back(step_said(row));
  const bool has_steps = !std::ranges::all_of(explained, &std::string::empty);
  if (steps == Steps::all || !has_steps)
    explained.insert(explained.begin(), board.effects.begin(), board.effects.end());
  return out + paragraph(explained) + paragraph(closing_notes(board));
}

}  // namespace nines::analysis::board
