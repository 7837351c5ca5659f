// Sweeps and incidents in files of their own, `kind: Sweep` and `kind: Incident`. Such a file names its scenario; the caller opens it.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reader/schema/scenario.hpp"
#include "scenarios/reader/text/decode.hpp"
#include "scenarios/reader/text/node.hpp"

namespace nines::scenarios {

struct Basis;

enum class FileKind : std::uint8_t { scenario, sweep, incident };

// The kind that the text gives. A text without a known kind counts as a scenario, so that the scenario's reader reports the error.
FileKind kind_of(std::string_view text);

// The keys that both kinds of file have.
struct Beside {
  Metadata metadata;
  WrittenText scenario;           // A path relative to this file, or the name of a built-in scenario.
  std::vector<Setting> settings;  // `set:`. Settings of the command line override these.
};

struct SweepFile {
  Beside beside;
  Sweep sweep;  // Space::of() checks its expectations, axes and condition against the scenario.
};
Result<SweepFile> read_sweep_file(std::string_view text, const std::string& file);

struct IncidentFile {
  Beside beside;
  Node incident;  // The keys of the incident itself.
};
Result<IncidentFile> read_incident_file(std::string_view text, const std::string& file);

// Reads the scenario that the incident names, given as `text`. The incident replaces those of the scenario.
Result<Scenario> read_incident_scenario(const IncidentFile& incident, std::string_view text, const std::string& file, const Catalogs& catalogs,
                                        const std::vector<Setting>& settings, const Basis* basis = nullptr);

std::string sweep_file_schema(Definitions& definitions);
std::string incident_file_schema(Definitions& definitions);

}  // namespace nines::scenarios
