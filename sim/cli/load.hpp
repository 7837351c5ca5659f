// Loads the scenario, sweep or incident that an operand names: a file, standard input, or a scenario of the library.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "scenarios/reader/schema/basis.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "scenarios/reader/schema/standalone.hpp"
#include "sim/cli/exit.hpp"
#include "sim/cli/options/arguments.hpp"
#include "sim/commands/sweep/space.hpp"
#include "sim/run/source/catalog_files.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {

struct Loaded {
  Scenario scenario;
  std::string text;                // The text of the file that the operand names.
  std::vector<SourceFile> texts;   // For render(). Files of a deployment have only their names.
  std::optional<Source> source{};  // What an evaluation reads. load() always sets it.
  Attachments attachments{};       // The files that `text` refers to, directly or not.
};

// A sweep from a scenario with `sweep:`, or from a sweep file that names a scenario.
struct LoadedSweep {
  Metadata metadata;                        // The metadata of the file that describes the sweep.
  std::string text;                         // The text of this file.
  Scenario scenario;                        // The scenario before the sweep changes anything.
  SpaceSource source;                       // The input of Space::of().
  std::vector<SourceFile> texts;            // For render(). Files of a deployment have only their names.
  std::vector<SourceFile> own_texts{};      // The sweep's file, and then the scenario that it names, if any.
  std::vector<SourceFile> catalog_files{};  // Those that the scenario and the axes name.
  SharedCatalogs catalogs{};                // With these files. It must outlive the space.
  bool is_ad_hoc = false;                   // No file describes a sweep: all axes come from --vary.
};

// Why something cannot be loaded: the exit code, and the text for standard error.
struct Refusal {
  Exit exit = Exit::scenario_invalid;
  std::string text;
  Errors errors{};                   // The same as values. Only load() sets them.
  std::optional<Inputs> outlined{};  // See outlined_inputs().
};

// The scenario and its outline, if only limits of the model have kept it from loading.
std::optional<Inputs> outlined_inputs(const LoadFailure& failure);

// Prints errors in several files, each with its line if that is in a file of nines or in a table. Other files may hold secrets.
std::string render(const Errors& errors, const std::vector<SourceFile>& texts, std::string_view severity = "error");

// Logs the warnings of a scenario. Those about the files of a deployment take one line each, and only the first ones are shown.
void log_warnings(const Scenario& scenario, const Basis* basis, const std::vector<SourceFile>& texts);

// The stored file of this name, if there is one.
std::optional<SourceFile> attached(const Attachments& stored, const std::string& name);

// The stored basis of a scenario with `from:`. Null if there is none.
Result<SharedBasis> attached_basis(const Attachments& stored);

// False for standard input and pipes.
bool can_be_read_again(const std::string& operand);

bool names_deployment_file(const std::string& operand);

// Whether an operand names a scenario, a sweep or an incident. Returns `scenario` if it cannot be read: load() reports the error.
FileKind kind_of_operand(const std::string& operand);

// Loads a scenario. The operand "-" is standard input. If a file and a library scenario have the same name, the file is used. An incident file is
// accepted only with scenario_or_incident. If `text_of_it` is not empty, it is used instead of the text that the operand names. So are `stored` files
// instead of those that it refers to.
// `others` are further files of the cluster that the operand describes; see import/cluster_files.hpp.
// With `solvable`, a file of Kafka stands only for its controllers.
enum class Wanted : unsigned char { scenario, scenario_or_incident, solvable };
Wanted wanted_by(const Arguments& arguments);  // It follows from the method.
tl::expected<Loaded, Refusal> load(const std::string& operand, const Catalogs& catalogs, const std::vector<Setting>& settings, Wanted wanted = Wanted::scenario,
                                   const std::string& text_of_it = {}, const Attachments& stored = {}, std::span<const std::string> others = {});
// `varied` holds the texts of --vary.
tl::expected<LoadedSweep, Refusal> load_sweep(const std::string& operand, const Catalogs& catalogs, const std::vector<Setting>& settings,
                                              const std::vector<std::string>& varied = {}, Wanted wanted = Wanted::scenario);
// Loads a sweep from the texts of its files: first the file that describes the sweep, then the scenario that it names, if any. `stored`
// holds the catalogue files that it names, and its basis.
tl::expected<LoadedSweep, Refusal> read_sweep(std::vector<SourceFile> texts, std::optional<TraceFile> trace, const Catalogs& catalogs,
                                              const std::vector<Setting>& settings, const Attachments& stored, const std::vector<std::string>& varied = {});

// Reads the recorded arrival times of an incident. Their path is relative to the file of the scenario.
tl::expected<void, Refusal> load_arrivals(const Arguments& arguments, Loaded& loaded, Incident& incident);

// Logs the errors or the warnings of what load() has returned.
tl::expected<Loaded, Exit> logged(const Arguments& arguments, tl::expected<Loaded, Refusal> loaded);

// Loads the scenario of a command and logs its warnings. If there are errors, they are logged and the exit code is returned.
tl::expected<Loaded, Exit> load(const Arguments& arguments, Wanted wanted = Wanted::scenario, std::span<const std::string> others = {});

}  // namespace nines::scenarios
