// The command line of nines after it is read and checked. option_table.cpp connects each option with the member that stores its value.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/stats/provenance.hpp"
#include "models/base/result.hpp"
#include "scenarios/reader/import/helm/helm.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "scenarios/reader/schema/shorthand/single_fault.hpp"
#include "scenarios/reader/text/decode.hpp"
#include "sim/commands/advise/needs.hpp"
#include "sim/commands/compare/gate.hpp"
#include "sim/commands/sweep/shard.hpp"

namespace nines::scenarios {

class Ranks;

using Attachments = std::vector<analysis::Provenance::Attachment>;

enum class Command : std::uint8_t {
  run,
  incident,
  explain,
  fuzz,
  validate,
  list,
  init,
  schema,
  version,
  help,
  fit,
  cost,
  compare,
  completion,
  manual,
  sweep,
  merge,
  submit,
  import,
  advise,
  replay,
  report,
  serve
};

enum class Format : std::uint8_t { table, json, jsonl, csv, markdown, mermaid, dot, hdf5, junit, github, html };
template <>
struct Words<Format> {
  static constexpr std::pair<const char*, Format> words[] = {{"table", Format::table}, {"json", Format::json},         {"jsonl", Format::jsonl},
                                                             {"csv", Format::csv},     {"markdown", Format::markdown}, {"mermaid", Format::mermaid},
                                                             {"dot", Format::dot},     {"junit", Format::junit},       {"github", Format::github}};
};

enum class Method : std::uint8_t { simulate, exact, rare, adaptive, automatic };
template <>
struct Words<Method> {
  static constexpr std::pair<const char*, Method> words[] = {
      {"simulate", Method::simulate}, {"exact", Method::exact}, {"rare", Method::rare}, {"adaptive", Method::adaptive}, {"auto", Method::automatic}};
};

enum class Engine : std::uint8_t { slurm, kubernetes };
template <>
struct Words<Engine> {
  static constexpr std::pair<const char*, Engine> words[] = {{"slurm", Engine::slurm}, {"kubernetes", Engine::kubernetes}};
};

enum class Pass : std::uint8_t { all, any };
template <>
struct Words<Pass> {
  static constexpr std::pair<const char*, Pass> words[] = {{"all", Pass::all}, {"any", Pass::any}};
};

struct FitOptions {
  std::uint64_t elements = 0;
  std::optional<Duration> window;
  std::string scope = "node", effect = "stop";
  IncidentColumns columns;
  std::string catalog = "public-cloud";
  bool update = false;
};

// These values replace those of the scenario.
struct IncidentOptions {
  std::string name;     // Empty: the first incident of the scenario. If it has none, a zone is lost.
  SingleFault fault{};  // If it has a mode, it replaces the incidents of the scenario.
  std::optional<Duration> length;
  std::optional<StatedLoad> rate;
  std::optional<int> clients;
  bool without_flow_control = false;
};

// FitOptions say how the log is read.
struct ObservedOptions {
  std::string drill, log;  // Paths.
  std::optional<Duration> fault_at, shortest;

  bool is_asked() const { return !drill.empty() || !log.empty(); }
};

struct ReplayOptions {
  std::optional<std::uint64_t> outage;  // A row of the file's group `outages`, from 0.
};

struct SweepOptions {
  std::vector<std::string> varied;  // "members=3,5"
  std::vector<std::string> only;
  std::optional<Shard> shard;
  bool resume = false;
  bool keep_journal = false;
  bool list = false;
  bool dry_run = false;
  std::vector<std::string> metrics;  // The columns of the table.
  std::string sort;
  std::optional<Pass> pass;  // Which designs must meet the expectations for exit code 0.
};

struct SubmitOptions {
  std::optional<Engine> engine;
  std::uint32_t shards = 0;
  std::string image;
  std::string storage_class;  // Of a volume that several nodes can mount. Empty: the default class, and one node.
};

struct ImportOptions {
  std::vector<std::string> values;
  ImportSettings settings;
  std::optional<StatedLoad> load{};
  std::optional<double> tasks{};
};

struct Arguments {
  Command command = Command::help;
  std::vector<std::string> operands;
  std::vector<std::string> typed;  // The long names of all options that were typed.
  Errors warnings{};               // About values that may not be read as they were meant.
  std::string paper_title{}, paper_author{};

  std::optional<Format> format;
  std::vector<std::string> answer_paths;  // Each -o of a command that writes an answer: see answer_files.hpp.
  std::string out;                        // The -o of a command that writes one file.
  std::vector<Setting> settings;          // Changes of the scenario, in the order in which they were typed: the last one wins.
  std::optional<Duration> max_time;
  std::optional<Method> method;
  std::optional<double> relative_error;
  std::optional<double> level;   // The service level objective, --slo.
  std::optional<double> uptime;  // The availability for which nines cost computes the cost of downtime.
  std::optional<cost::Date> as_of;
  std::optional<std::uint64_t> only_replication;
  std::uint64_t first_seed = 0;  // nines fuzz counts up from this seed.
  std::optional<std::uint64_t> seeds;
  std::string profile;
  FitOptions fit;
  IncidentOptions incident;
  ObservedOptions observed;
  ReplayOptions replay;
  SweepOptions sweep;
  SubmitOptions submit;
  ImportOptions import_options;
  Needs needs;       // Of nines advise and nines init.
  std::string from;  // The result file with which nines advise begins.
  std::string space;
  std::string helm;  // The file for Helm values.
  bool against_reference = false;
  bool gate = false;
  bool no_enforce = false;   // The exit code and JUnit follow only `expect:` and the checks of a gate, not the verdict.
  bool no_in_place = false;  // A policy does not check the step from the first cluster to the second.
  GateRules gates;
  std::string base;    // The revision of git from which nines compare takes the first side.
  std::string listen;  // The address of nines serve.
  std::optional<std::uint16_t> port;
  int jobs = 0;  // 0: one thread for each processor.
  bool quiet = false;
  bool verbose = false;
  bool full = false;
  std::vector<std::string> sections;
  std::string write;
  bool explain = false;
  bool help = false;

  // Set if the operand is a result file: the texts in this file, and the operand of the command that wrote it. See recall.hpp.
  std::string scenario_text;
  Attachments attachments;
  std::string recorded_operand;

  Ranks* ranks = nullptr;  // The processes that mpirun started. Null without mpirun.

  // The files that the command has read so far. All copies of the arguments share the list.
  std::shared_ptr<std::set<std::string>> read_paths = std::make_shared<std::set<std::string>>();

  int threads() const;
  bool has_typed(std::string_view option) const;

  // Whether the number of replications was typed. If it was, --relative-error does not simulate more.
  bool limits_replications() const;

  // A command line that gives the same answer, without options that do not change it: as words, and as one line for a shell.
  std::vector<std::string> canonical_words() const;
  std::string canonical() const;

  // Error messages about settings say '--set simulation.years=0'. This writes '--years 0' instead, if the user typed that.
  std::string as_typed(std::string message) const;
};

// Errors have no place, since they concern the command line.
Result<Arguments> read_arguments(int argc, const char* const* argv);

const char* word(Command command);
std::optional<Format> format_of_extension(const std::string& path);  // The format of "x.h5" is hdf5.
std::string_view extension_of(Format format);                        // ".h5" for hdf5. Empty if the format has no extension.

std::string first_steps();                                    // Printed when nines is started without arguments.
std::string help_text(std::size_t columns);                   // For 'nines help'.
std::string help_text(Command command, std::size_t columns);  // For 'nines help run'.

}  // namespace nines::scenarios
