#include <algorithm>
#include <cstddef>
#include <numeric>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "analysis/export/run_reading.hpp"
#include "analysis/stats/text.hpp"
#include "sim/cli/answer_files.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/load.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/cli/recall.hpp"
#include "sim/cli/signals.hpp"
#include "sim/cli/view.hpp"
#include "sim/commands/incident/replay.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t most_listed = 10;

std::string padded(std::string text, std::size_t width) {
  text.resize(std::max(width, text.size()), ' ');
  return text;
}

double length_of(const analysis::OutageRow& outage) { return outage.end_s - outage.start_s; }

// The rows of the longest outages that can be replayed, the longest first.
std::vector<std::size_t> longest(const std::vector<analysis::OutageRow>& outages) {
  std::vector<std::size_t> order(outages.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::erase_if(order, [&](std::size_t row) { return outages[row].is_full_disk; });
  const std::size_t shown = std::min(most_listed, order.size());
  std::partial_sort(order.begin(), order.begin() + static_cast<std::ptrdiff_t>(shown), order.end(), [&](std::size_t a, std::size_t b) {
    const double first = length_of(outages[a]), second = length_of(outages[b]);
    return first != second ? first > second : a < b;
  });
  order.resize(shown);
  return order;
}

std::string list_of(const std::string& file, const std::vector<analysis::OutageRow>& outages, const Scenario& scenario) {
  const std::vector<std::size_t> order = longest(outages);
  std::vector<std::string> where;
  std::size_t width = 0;
  for (const std::size_t number : order) {
    where.push_back(partition_name(scenario, outages[number].partition));
    width = std::max(width, where.back().size() + 2);
  }
  const bool has_full_disks = std::any_of(outages.begin(), outages.end(), [](const analysis::OutageRow& row) { return row.is_full_disk; });
  std::string text =
      file + " has " + analysis::counted(outages.size(), "outages") + ". The longest" + (has_full_disks ? ", excluding full disks" : "") + ":\n\n";
  text += "  outage    lasts       " + padded("where", width) + "replication  begins\n";
  for (std::size_t i = 0; i < order.size(); ++i) {
    const analysis::OutageRow& one = outages[order[i]];
    text += "  " + padded(std::to_string(order[i]), 10) + padded(analysis::human_time(length_of(one), 2), 12) + padded(where[i], width) +
            padded(std::to_string(one.replication), 13) + "after " + analysis::human_time(one.start_s, 3) + '\n';
  }
  return text + "\nWhat happened: " + command_line("replay", file) + " --outage " + std::to_string(order.front()) + '\n';
}

std::string text_of(const Film& film) {
  std::string text = film.scenario + ": " + film.title + ".\n" + film.subtitle + ".\n\n";
  for (const Film::Event& event : film.events) {
    std::string time = analysis::fixed(seconds(event.at - Instant{}), 3);
    text += std::string(time.size() < 10 ? 10 - time.size() : 0, ' ') + time + " s  " + event.text + '\n';
  }
  return text;
}

// What is needed to repeat a replication of the recorded run.
struct RecordedRun {
  Scenario scenario;
  std::uint64_t first = 0;  // The number of the file's first replication.
};

std::optional<RecordedRun> recorded_run(const Arguments& arguments, const analysis::RunReading& run) {
  Arguments typed;
  typed.command = Command::run;
  typed.operands = arguments.operands;
  typed.quiet = true;
  const auto again = recalled(typed, run);
  if (!again) {
    log_errors(again.error());
    return std::nullopt;
  }
  auto loaded = load(*again);
  if (!loaded) return std::nullopt;
  return RecordedRun{std::move(loaded->scenario), again->only_replication.value_or(0)};
}

}  // namespace

Exit replay(const Arguments& arguments) {
  const std::string& file = arguments.operands.front();
  const auto refuse = [](const std::string& what) {
    log_error(what);
    return Exit::input_or_output;
  };
  if (!analysis::is_hdf5(file)) return refuse(shown(file) + " is not a result file. Write one with 'nines run SCENARIO -o answer.h5'");
  const auto run = analysis::read_run(file);
  const auto outages = run ? analysis::read_outages(file) : Result<std::vector<analysis::OutageRow>>(fail(run.error()));
  if (!outages) {
    log_errors(outages.error());
    return Exit::input_or_output;
  }
  if (outages->empty()) return refuse(file + " has no outages. Either none happened, or the result was computed analytically");
  const std::string of_full_disks =
      "no replica notices a full disk, so there is nothing to replay. See 'nines explain SCENARIO --section export_stops'";
  if (longest(*outages).empty()) return refuse(file + " only has outages caused by full disks, and " + of_full_disks);
  const auto source = recorded_run(arguments, *run);
  if (!source) return Exit::input_or_output;
  if (!arguments.replay.outage && arguments.answer_paths.empty()) return print(list_of(file, *outages, source->scenario));
  const std::uint64_t number = arguments.replay.outage.value_or(longest(*outages).front());
  if (number >= outages->size()) {
    log_error(file + " has no outage " + std::to_string(number) + ". The last one is " + std::to_string(outages->size() - 1));
    return Exit::usage;
  }
  if ((*outages)[number].is_full_disk) return refuse("outage " + std::to_string(number) + " is caused by a full disk, and " + of_full_disks);
  auto out = AnswerWriter::open(arguments);
  if (!out) {
    log_errors(out.error());
    return Exit::input_or_output;
  }
  listen_to_signals();
  const analysis::OutageRow& row = (*outages)[number];
  const OutageKey key{source->first + row.replication, row.partition, from_seconds(row.start_s), from_seconds(row.end_s)};
  const auto film = replay(source->scenario, key, [] { return stop_asked(); });
  if (!film) {
    if (stop_asked()) return Exit::interrupted;
    return refuse(film.error().front().what + ". Repeat the run with this version: " + command_line("run", file) + " -o again.h5");
  }
  const auto written = out->write([&](Format format) {
    return format == Format::html ? html(*film) : format == Format::json ? json(*film) : text_of(*film);
  });
  if (!written) {
    log_errors(written.error());
    return Exit::input_or_output;
  }
  return print(text_of(*film));
}

}  // namespace nines::scenarios
