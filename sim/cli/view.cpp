#include "sim/cli/view.hpp"

#include <algorithm>
#include <cstdlib>

#include <sys/ioctl.h>
#include <unistd.h>

#include "scenarios/reader/text/suggest.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/cli/signals.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t usual_columns = 80, fewest_columns = 40, most_columns = 140;  // The width of text. Longer lines are hard to read.
constexpr std::size_t beside_tables = 130;  // The width of text between tables, which are as wide as their columns need.

// Whether a user sees the output on a terminal. Under mpirun, standard output is a terminal too, but not the one of the user.
bool is_seen() { return is_terminal(STDOUT_FILENO) && std::getenv("OMPI_COMM_WORLD_RANK") == nullptr && std::getenv("PMI_RANK") == nullptr; }

// The width of the terminal. Without a terminal, the environment variable COLUMNS.
std::size_t columns_of_output(std::size_t usual) {
  winsize size{};
  if (is_seen() && ::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_col > 0)
    return std::clamp<std::size_t>(size.ws_col, fewest_columns, most_columns);
  const char* said = std::getenv("COLUMNS");
  const long columns = said == nullptr ? 0 : std::strtol(said, nullptr, 10);
  return columns > 0 ? std::clamp(static_cast<std::size_t>(columns), fewest_columns, most_columns) : usual;
}

bool wants_color() {
  const char* no_color = std::getenv("NO_COLOR");  // See https://no-color.org: the variable counts if it is not empty.
  return is_seen() && (no_color == nullptr || no_color[0] == '\0');
}

}  // namespace

analysis::View view_of(const Arguments& arguments) {
  return {.full = arguments.full,
          .sections = arguments.sections,
          .columns = columns_of_output(arguments.full ? beside_tables : usual_columns),
          .color = wants_color() ? analysis::Color::on : analysis::Color::off};
}

std::size_t text_columns() { return columns_of_output(usual_columns); }

Exit check_sections(const std::vector<std::string>& asked, const std::vector<std::string>& known) {
  Exit exit = Exit::fine;
  for (const std::string& one : asked) {
    if (std::find(known.begin(), known.end(), one) != known.end()) continue;
    log_error("there is no section " + shown(one) + suggest(one, known));
    exit = Exit::usage;
  }
  return exit;
}

Exit print(const analysis::Book& book, const Arguments& arguments) {
  const Exit printed = print(text(book, view_of(arguments)));
  std::vector<std::string> known;
  if (book.answer.board && !book.answer.table.rows.empty()) known.emplace_back(analysis::scorecard_section);
  for (const analysis::Table& sheet : book.sheets) {
    const std::string key = sheet.key.substr(0, sheet.key.find('.'));  // "causes.orders" shows the causes for the cluster "orders".
    if (std::find(known.begin(), known.end(), key) == known.end()) known.push_back(key);
  }
  const Exit checked = check_sections(arguments.sections, known);
  return printed == Exit::fine ? checked : printed;
}

std::string command_line(const char* command, const std::string& operand, const std::vector<Setting>& settings) {
  std::string line = std::string("nines ") + command + ' ' + quoted(operand);
  for (const Setting& setting : settings) line += " --set " + quoted(setting.path + '=' + setting.value);
  return line;
}

std::string command_line(const char* command, const std::string& one, const std::string& other, const std::vector<Setting>& settings) {
  return command_line((command + (' ' + quoted(one))).c_str(), other, settings);
}

}  // namespace nines::scenarios
