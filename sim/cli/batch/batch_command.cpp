#include "sim/cli/batch/batch_command.hpp"

#include <algorithm>
#include <atomic>
#include <map>
#include <memory>
#include <mutex>
#include <span>
#include <utility>

#include "analysis/report/format.hpp"
#include "analysis/stats/text.hpp"
#include "sim/cli/answer_files.hpp"
#include "sim/cli/batch/batch_data.hpp"
#include "sim/cli/batch/batch_journal.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/enforce.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/request.hpp"
#include "sim/cli/signals.hpp"
#include "sim/cli/summary.hpp"
#include "sim/cli/sweep/divided_work.hpp"
#include "sim/cli/sweep/sweep_files.hpp"
#include "sim/cli/view.hpp"

namespace nines::scenarios {
namespace {

using SharedFiles = std::shared_ptr<const BatchFiles>;

// The units of the files that can be answered, in the order of the files.
std::vector<Unit> units_of_batch(const BatchFiles& all) {
  std::vector<Unit> units;
  for (const BatchFile& file : all.files)
    if (file.errors.empty()) units.push_back(file.unit);
  return units;
}

using FileNumbers = std::map<std::uint64_t, std::size_t>;  // By the point of a file's unit.

std::shared_ptr<const FileNumbers> numbers_of_files(const BatchFiles& all) {
  FileNumbers numbers;
  for (std::size_t number = 0; number < all.files.size(); ++number)
    if (all.files[number].errors.empty()) numbers[all.files[number].unit.point] = number;
  return std::make_shared<const FileNumbers>(std::move(numbers));
}

Perform answering(const SharedFiles& all, Arguments options, int jobs_of_a_file) {
  options.jobs = jobs_of_a_file;
  return [all, numbers = numbers_of_files(*all), options = std::move(options)](const Unit& unit) {
    return answer_as_bytes(*all, all->files[numbers->at(unit.point)], options);
  };
}

// Prints each answer as a line of JSON as soon as all earlier files have theirs, so that the output does not depend on the threads.
class ArrivingLines {
 public:
  ArrivingLines(const BatchFiles& files, Journal& journal, analysis::Enforced enforced)
      : stored_(files, journal, enforced), enforced_(enforced), count_(files.files.size()) {
    print_ready();
  }

  // Can be called on any thread.
  void add(std::size_t file, const std::string& bytes) {
    const std::lock_guard lock(mutex_);
    waiting_[file] = bytes;
    print_ready();
  }
  Exit exit() const { return exit_; }

 private:
  void print_ready() {
    for (; next_ < count_; ++next_) {
      const auto arrived = waiting_.extract(next_);
      const std::optional<BatchAnswer> answer = arrived ? batch_answer_in(arrived.mapped(), enforced_) : stored_.of(next_);
      if (!answer) return;
      if (exit_ == Exit::fine) exit_ = print(json_line(*answer) + '\n');
    }
  }

  StoredAnswers stored_;
  analysis::Enforced enforced_;
  std::size_t count_, next_ = 0;
  std::mutex mutex_;
  std::map<std::size_t, std::string> waiting_;
  std::atomic<Exit> exit_ = Exit::fine;
};

// The complete answer of a batch, in every format.
class BatchOutput {
 public:
  BatchOutput(const BatchFiles& files, Journal& journal, analysis::Enforced enforced)
      : files_(files), stored_(files, journal, enforced), summary_(files, stored_.each()) {}

  Exit exit_of_scenarios() const { return summary_.exit(); }

  Exit write_files(const Arguments& arguments) const {
    const auto whole_text = [&](Format format) {
      std::string text;
      write_text(format, [&](const std::string& piece) { text += piece; });
      return text;
    };
    AnswerWriter writer(arguments);
    writer.stream({Format::json, Format::jsonl, Format::csv});
    const auto written = writer.write(whole_text, [&](const AnswerFile& file) { return write_file(file); });
    if (!written) log_errors(written.error());
    return written ? Exit::fine : Exit::input_or_output;
  }

  Exit print_answer(const Arguments& arguments) const {
    const Format format = arguments.format.value_or(Format::table);
    if (format == Format::table) return print(summary_.text(view_of(arguments)));
    if (format == Format::markdown) return print(analysis::shortened(summary_.markdown(), analysis::most_of_a_comment));
    Exit exit = Exit::fine;
    write_text(format, [&](const std::string& piece) {
      if (exit == Exit::fine) exit = format == Format::github ? print_annotations(piece) : print(piece);
    });
    return format == Format::github && !write_summary(summary_.markdown()) ? Exit::input_or_output : exit;
  }

 private:
  void write_text(Format format, const TextSink& to) const {
    constexpr std::size_t one_line_a_row = 1000;
    switch (format) {
      case Format::json: return write_batch_json(files_, summary_, stored_.each(), to);
      case Format::jsonl: return stored_.each()([&](BatchAnswer&& answer) { to(json_line(answer) + '\n'); });
      case Format::csv: return write_batch_csv(stored_.each(), to);
      case Format::markdown: return to(summary_.markdown());
      case Format::junit: return to(summary_.junit());
      case Format::github: return to(summary_.github());
      case Format::html: return to(summary_.page());
      default: return to(summary_.text({.full = true, .sections = {}, .columns = one_line_a_row}));
    }
  }

  Result<void> write_file(const AnswerFile& file) const {
    if (file.format == Format::hdf5) return write_batch_hdf5(file.path, files_, summary_, stored_.each());
    auto pending = analysis::PendingFile::open(file.path);
    if (!pending) return fail(std::move(pending.error()));
    Result<void> written;
    write_text(file.format, [&](const std::string& piece) {
      if (written) written = pending->write(std::as_bytes(std::span(piece)));
    });
    return written ? pending->commit() : written;
  }

  const BatchFiles& files_;
  StoredAnswers stored_;
  BatchSummary summary_;
};

Tasks tasks_of_batch(const SharedFiles& all, Perform perform, const std::shared_ptr<ArrivingLines>& lines) {
  const auto numbers = numbers_of_files(*all);
  const auto answer = [perform = std::move(perform), numbers, lines](const Unit& unit) {
    std::string bytes = perform(unit);
    if (lines) lines->add(numbers->at(unit.point), bytes);
    return bytes;
  };
  // The queue begins with the most expensive units. Slightly falling costs give the order of the files.
  const auto guess = [numbers, count = static_cast<double>(all->files.size())](std::uint64_t point) {
    return 1 - static_cast<double>(numbers->at(point)) / count / 10;
  };
  return {.perform = answer, .guess = guess};
}

std::string batch_progress(const SweepProgress& progress) {
  return "  " + analysis::grouped(progress.done) + " of " + analysis::counted(progress.of, "scenarios") + times_said(progress);
}

// A terminal gets the answers so far. Programs get none, because they could take them for all.
Exit stopped_batch(const Arguments& arguments, Exit stopped, const BatchFiles& files, Journal& journal) {
  const BatchOutput output(files, journal, enforced_by(arguments));
  if (arguments.format.value_or(Format::table) == Format::table) output.print_answer(arguments);
  return graver(stopped, output.exit_of_scenarios());
}

Exit concluded_batch(const Arguments& arguments, const BatchFiles& files, Journal& journal, const ArrivingLines* printed) {
  const BatchOutput output(files, journal, enforced_by(arguments));
  const Exit written = output.write_files(arguments);
  const Exit shown = printed != nullptr ? printed->exit() : output.print_answer(arguments);
  const bool is_own_journal = arguments.command == Command::run && !journal_of(arguments).empty();
  if (is_own_journal && !arguments.sweep.keep_journal && written == Exit::fine)
    if (const auto removed = journal.remove(); !removed) log_errors(removed.error());
  return graver(output.exit_of_scenarios(), graver(written, shown));
}

}  // namespace

Exit run_batch(const Arguments& arguments) {
  if (const auto refused = refuse_mpirun(arguments, "batch")) return *refused;
  if (const auto refused = refuse_answer_files(arguments)) return *refused;
  const auto shard = shard_of(arguments);
  if (!shard) return shard.error();
  const SharedFiles files = std::make_shared<const BatchFiles>(read_batch_files(arguments));
  const std::string identity = identity_of_batch(arguments);
  listen_to_signals();
  auto journal = journal_of(arguments).empty() ? nameless_journal(identity) : open_journal(arguments, *shard, identity, adopt_answers);
  if (!journal) return journal.error();
  if (const auto stored = store_files(*files, *shard, *journal); !stored) {
    log_errors(stored.error());
    return Exit::input_or_output;
  }

  const std::vector<Unit> units = units_of_batch(*files);
  const auto missing = std::ranges::count_if(units, [&](const Unit& unit) { return !journal->holds(unit); });
  const int own = std::max(1, static_cast<int>(missing / shard->of));
  const Perform here = answering(files, arguments, arguments.ranks != nullptr ? 1 : std::max(1, arguments.threads() / own));
  const auto lines = arguments.format == Format::jsonl && shard->of == 1 ? std::make_shared<ArrivingLines>(*files, *journal, enforced_by(arguments)) : nullptr;
  ProgressLine line(progress_kind(arguments), stderr);
  Working working = working_of(arguments, *shard, identity + '\n' + bytes_of(*files), here);
  working.progress = [&](const SweepProgress& progress) { line.show(progress.elapsed, [&] { return batch_progress(progress); }); };
  const auto has_no_reader = [&] { return lines && lines->exit() != Exit::fine && arguments.answer_paths.empty(); };
  working.interrupted = [&] { return stop_asked() || has_no_reader(); };
  Course course = work_through(units, tasks_of_batch(files, working.perform, lines), *journal, working);
  line.clear();
  if (has_no_reader()) return after_work(arguments, course, Exit::input_or_output);
  if (stop_asked() && !course.complete()) course.worked.stop = Stop::interrupted;
  if (course.worked.stop != Stop::interrupted && !course.worked.broken.empty()) {
    log_error(course.worked.broken.front().what);
    return after_work(arguments, course, Exit::internal_error);
  }
  if (const auto stopped = exit_before_result(arguments, *shard, course, "batch"))
    return after_work(arguments, course, shard->of > 1 ? *stopped : stopped_batch(arguments, *stopped, *files, *journal));
  return concluded_batch(arguments, *files, *journal, lines.get());
}

Exit merge_batch(const Arguments& arguments, const std::vector<std::string>& folders, const std::string& identity) {
  for (const char* option : {"metrics", "sort", "pass", "section"}) {
    if (!arguments.has_typed(option)) continue;
    log_error(std::string("--") + option + " applies only to sweeps, but this is a batch");
    return Exit::usage;
  }
  if (const auto refused = refuse_answer_files(arguments)) return *refused;
  const std::optional<Arguments> options = options_of_batch(identity);
  auto journal = Journal::read(folders, options ? identity_of_batch(*options) : identity, is_same_sweep);
  if (journal) {
    for (const std::string& damage : journal->damage()) log_warning(damage);
    adopt_answers(*journal);
  }
  const Result<BatchFiles> files = journal ? stored_files(*journal) : fail(journal.error());
  if (!files) {
    log_errors(files.error());
    return Exit::input_or_output;
  }
  const std::vector<Unit> units = units_of_batch(*files);
  const auto finished = static_cast<std::uint64_t>(std::ranges::count_if(units, [&](const Unit& unit) { return journal->holds(unit); }));
  if (finished < units.size()) return refuse_unfinished_shards(finished, units.size(), "scenarios");
  return concluded_batch(arguments, *files, *journal, nullptr);
}

Perform open_batch(const std::string& description) {
  const std::size_t end = description.find('\n');
  const std::string identity = description.substr(0, end);
  const std::optional<Arguments> options = options_of_batch(identity);
  auto files = batch_files_in(std::string_view(description).substr(end + 1));
  if (!options || !files || identity_of_batch(*options) != identity) {
    log_error("the first mpirun process is running a different build of nines");
    return {};
  }
  return answering(std::make_shared<const BatchFiles>(std::move(*files)), *options, 1);
}

}  // namespace nines::scenarios
