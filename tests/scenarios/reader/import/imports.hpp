// Functions for the tests of both imports: they import texts from a test and return the scenario with all warnings and errors.
#pragma once

#include <string>
#include <vector>

#include "scenarios/reader/import/forms.hpp"
#include "scenarios/reader/import/kubernetes/kubectl.hpp"
#include "tests/scenarios/reader/schema/files.hpp"

namespace nines::scenarios {

struct Imported {
  std::string text;      // Empty if the import failed.
  std::string warnings;  // One line for each warning, in the format of errors.
  std::string errors;    // "file:line:column: what"
  Scenario scenario;     // The imported text as the scenario reader understands it.
};

Imported import_helm(const std::vector<std::string>& values, const ImportSettings& settings = {});  // The files are named a.yaml, b.yaml, ...
Imported import_kubectl(const std::vector<SourceFile>& files, const ImportSettings& settings = {});
// `neighbours` are the files that the others may name.
Imported import_files(const std::vector<SourceFile>& files, const ImportSettings& settings = {}, const std::vector<SourceFile>& neighbours = {});

}  // namespace nines::scenarios
