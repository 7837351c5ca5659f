#include "sim/cli/options/argument_checks.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "sim/cli/answer_files.hpp"
#include "sim/cli/batch/batch_files.hpp"
#include "sim/cli/options/command_table.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/cli/sweep/sweep_files.hpp"
#include "sim/commands/compare/steps.hpp"

namespace nines::scenarios {
namespace {

using Wrong = std::function<void(std::string what)>;

// Checks the number of operands. Returns an error message, or nothing.
std::string check_operands(const Arguments& arguments) {
  const CommandText& text = text_of(arguments.command);
  const Operands expected = operands_of(text);
  const std::size_t count = arguments.operands.size();
  const std::string usage = std::string(". Usage: nines ") + text.synopsis;
  if (arguments.has_typed("base"))
    return count == 1 || (count > 1 && arguments.gate) ? "" : "--base compares one file with its earlier version: nines compare FILE --base REVISION";
  if (count > expected.most) return shown(arguments.operands[expected.most]) + " is an unexpected argument" + usage;
  if (count >= expected.least) return {};
  if (expected.scenarios && expected.least > 1) return "at least two scenarios are needed. Give files, or names from 'nines list'" + usage;
  if (expected.scenarios) return "a scenario is needed. Give a file, or a name from 'nines list'" + usage;
  return "an argument is missing" + usage;
}

void check_compare(const Arguments& arguments, const Wrong& wrong) {
  if (arguments.operands.empty()) return;
  if (arguments.operands.size() > 100) wrong("nines compare accepts at most 100 scenarios");
  if (arguments.gates.counts_all_changes && !arguments.gate) wrong("--all-changes needs --policy safety or --gate");
  const auto needs_policy = [&](const std::string& word) { return !arguments.gate || !word.starts_with(change_prefix); };
  if (!arguments.gates.policy && (arguments.gates.is_in_place || std::ranges::any_of(arguments.gates.confirmed, needs_policy)))
    wrong("--confirm and --in-place need --policy safety");
  if (arguments.gate) {
    if (arguments.operands.size() != 2 && !arguments.has_typed("base")) wrong("--gate compares two scenarios");
    if (const auto checked = check_tolerances(arguments.gates); !checked) wrong(checked.error().front().what);
    return;
  }
  if (arguments.gates.named || arguments.gates.fails_unjudged || !arguments.gates.tolerances.empty() || arguments.gates.strict)
    wrong("--fail-on, --tolerance and --strict need --gate");
  if (arguments.format == Format::junit || arguments.format == Format::github || writes(arguments, Format::junit))
    wrong("the formats junit and github report the result of --gate. Add --gate");
}

void check_import(const Arguments& arguments, const Wrong& wrong) {
  const ImportOptions& options = arguments.import_options;
  const std::vector<std::string>& regions = options.settings.regions;
  if (std::set<std::string>(regions.begin(), regions.end()).size() < regions.size()) wrong("--region names a region twice");
  if (options.tasks && !options.load) wrong("--tasks needs --load");
  if (arguments.operands.empty()) return;
  const std::string& from = arguments.operands.front();
  const bool has_files = arguments.operands.size() > 1;
  if (from == "helm") {
    if (has_files) wrong(shown(arguments.operands[1]) + " is an unexpected argument. Pass values files with -f");
  } else if (from == "kubectl") {
    if (!has_files)
      wrong("the node and pod lists are missing. Give the output of 'kubectl get nodes -o json' and 'kubectl get pods -o json' as files");
    if (!options.values.empty() || options.settings.zones || options.settings.nodes)
      wrong("--values, --zones and --nodes apply only to helm. The kubectl output already contains this information");
  }
  std::vector<std::string> files = arguments.operands;
  files.insert(files.end(), options.values.begin(), options.values.end());
  if (std::count(files.begin(), files.end(), "-") > 1) wrong("standard input ('-') can be read only once");
}

void check_submit(const Arguments& arguments, const Wrong& wrong) {
  const SubmitOptions& submit = arguments.submit;
  if (!arguments.has_typed("engine")) wrong("--engine is missing. Use --engine slurm or --engine kubernetes");
  if (!arguments.has_typed("shards")) wrong("--shards is missing. Give the number of shards with --shards N");
  if (journal_of(arguments).empty()) wrong("-o is missing. Use -o RESULT to name the file that the shards and the merge write");
  if (submit.engine == Engine::kubernetes && submit.image.empty())
    wrong("--image is missing. Use --image NAME with an image that has nines in its PATH");
  if (submit.engine != Engine::kubernetes && !submit.image.empty()) wrong("--image needs --engine kubernetes");
  if (submit.engine != Engine::kubernetes && !submit.storage_class.empty()) wrong("--storage-class needs --engine kubernetes");
  if (std::ranges::count(arguments.operands, "-") > 0) wrong("the shards cannot read this standard input. Give a file or a scenario name");
  std::string script = arguments.canonical() + submit.image + submit.storage_class;
  for (const std::string& path : arguments.answer_paths) script += path;
  if (std::any_of(script.begin(), script.end(), [](char c) { return static_cast<unsigned char>(c) < 0x20; }))
    wrong("a script cannot contain line breaks or other control characters");
}

void check_sweep(const Arguments& arguments, const Wrong& wrong) {
  if (!journal_of(arguments).empty()) return;
  if (arguments.sweep.shard && arguments.sweep.shard->of > 1)
    wrong("a shard needs -o, the file that 'nines merge' writes, because its journal is stored next to that file");
  if (arguments.sweep.resume) wrong("--resume needs -o, because the journal is stored next to that file");
}

// For `nines run` and `nines submit`, whose operands decide which options apply.
void check_batch(const Arguments& arguments, const Wrong& wrong) {
  const auto refuse = [&](std::initializer_list<const char*> options, const char* why) {
    for (const char* option : options)
      if (arguments.has_typed(option)) wrong(std::string("--") + option + why);
  };
  if (!is_batch(arguments)) return refuse({"shard", "resume", "keep-journal"}, " applies only to a batch. Give several scenarios or a folder");
  refuse({"helm", "only-replication", "section", "observed"}, " needs a single scenario, not a batch");
  refuse({"vary", "only", "pass"}, " applies only to a sweep, which needs a single file");
  if (arguments.method == Method::adaptive) wrong("--method adaptive applies only to a sweep, which needs a single file");
  check_sweep(arguments, wrong);
}

void check_observed(const Arguments& arguments, const Wrong& wrong) {
  const ObservedOptions& observed = arguments.observed;
  for (const char* option :
       {"fault-at", "shortest", "window", "column", "dates", "decimal", "duration-unit", "success", "gaps", "open-until", "time-format", "where"})
    if (arguments.has_typed(option) && observed.log.empty()) wrong(std::string("--") + option + " needs --observed");
  if (!observed.is_asked()) return;
  const bool is_drill = arguments.command == Command::incident;
  const std::string own = observed.log.empty() ? "--drill" : "--observed";
  if (!observed.drill.empty() && !observed.log.empty()) wrong("use either --drill or --observed, not both");
  if (is_drill && !arguments.has_typed("fault")) wrong(own + " needs --fault, such as --fault node-loss");
  for (const char* option : {"rate", "length", "flow-control", "method", "years", "relative-error", "max-time", "only-replication", "helm", "slo"})
    if (arguments.has_typed(option)) wrong(own + " cannot be combined with --" + option);
  for (const Format format : {Format::hdf5, Format::jsonl, Format::junit, Format::github, Format::html})
    if ((arguments.format == format || writes(arguments, format)) && (format != Format::html || !is_drill))
      return wrong(own + " writes text, JSON, CSV or Markdown" + (is_drill ? ", or HTML" : ""));
}

void check_two_incidents(const Arguments& arguments, const Wrong& wrong) {
  if (arguments.operands.size() != 2) return;
  for (const char* option : {"full", "section", "drill", "observed"})
    if (arguments.has_typed(option)) wrong(std::string("--") + option + " applies to a single design. Run nines incident for each design separately");
  if (writes(arguments, Format::hdf5)) wrong("an .h5 file can hold the incident of only one design. Run nines incident for each design separately");
  if (std::ranges::count(arguments.operands, "-") > 1) wrong("only one of the two designs can come from standard input");
}

}  // namespace

void check_arguments(const Arguments& arguments, Errors& errors) {
  const Wrong wrong = [&](std::string what) { errors.push_back({Place{}, std::move(what)}); };
  if (std::string what = check_operands(arguments); !what.empty()) wrong(std::move(what));
  for (std::string& what : wrong_answer_files(arguments)) wrong(std::move(what));
  for (const std::string option : {"enforce", "in-place"})
    if (arguments.has_typed(option) && arguments.has_typed("no-" + option)) wrong(fmt::format("use either --{0} or --no-{0}, not both", option));
  switch (arguments.command) {
    case Command::run:
      check_observed(arguments, wrong);
      check_batch(arguments, wrong);
      if (arguments.only_replication && arguments.method.value_or(Method::simulate) != Method::simulate)
        wrong("--only-replication repeats a simulated replication, so it needs --method simulate");
      break;
    case Command::compare: check_compare(arguments, wrong); break;
    case Command::incident:
      check_observed(arguments, wrong);
      check_two_incidents(arguments, wrong);
      if (arguments.incident.rate && arguments.incident.clients) wrong("use either --rate or --clients, not both");
      if (arguments.has_typed("fault") && arguments.has_typed("incident")) wrong("use either --fault or --incident, not both");
      if (!arguments.has_typed("fault") && (arguments.has_typed("for") || arguments.has_typed("on")))
        wrong("--for and --on need --fault, such as --fault zone-outage");
      break;
    case Command::submit:
      check_submit(arguments, wrong);
      check_batch(arguments, wrong);
      break;
    case Command::sweep: check_sweep(arguments, wrong); break;
    case Command::import: check_import(arguments, wrong); break;
    default: break;
  }
}

}  // namespace nines::scenarios
