#include "tests/scenarios/reader/import/imports.hpp"

#include <gtest/gtest.h>

namespace nines::scenarios {
namespace {

std::string placed(const Errors& errors) {
  std::string out;
  for (const auto& error : errors)
    out +=
        (error.place.file.empty() ? "" : error.place.file + ':' + std::to_string(error.place.line) + ':' + std::to_string(error.place.column) + ": ") +
        error.what + '\n';
  return out;
}

Imported finish(Result<Deployment> deployment) {
  Imported imported;
  if (!deployment) {
    imported.errors = placed(deployment.error());
    return imported;
  }
  const auto written = imported_scenario(*deployment);
  for (const How& how : written ? written->hows : std::vector<How>())
    if (how.text().starts_with("assumed") && !how.is_assumed()) ADD_FAILURE() << "use assumed() for this comment: " << how.text();
  const auto text = written.map([](const ImportedScenario& scenario) { return scenario.text; });
  imported.warnings = placed(deployment->warnings);
  if (!text) {
    imported.errors = placed(text.error());
    return imported;
  }
  imported.text = *text;
  auto scenario = read_scenario(*text, "imported.yaml", catalogs());
  if (scenario)
    imported.scenario = std::move(*scenario);
  else
    ADD_FAILURE() << render(scenario.error(), *text);
  return imported;
}

}  // namespace

Imported import_helm(const std::vector<std::string>& values, const ImportSettings& settings) {
  std::vector<SourceFile> files;
  for (const auto& text : values) files.push_back({std::string(1, static_cast<char>('a' + files.size())) + ".yaml", text});
  return finish(read_helm(files, settings, catalogs()));
}

Imported import_kubectl(const std::vector<SourceFile>& files, const ImportSettings& settings) {
  return finish(read_kubectl(files, settings, catalogs()));
}

Imported import_files(const std::vector<SourceFile>& files, const ImportSettings& settings, const std::vector<SourceFile>& neighbours) {
  return finish(read_deployment(files, settings, catalogs(), [&](const std::string& file, const std::string& path) -> std::optional<SourceFile> {
    for (const SourceFile& neighbour : neighbours)
      if (neighbour.name == path_of_neighbour(file, path)) return neighbour;
    return std::nullopt;
  }));
}

}  // namespace nines::scenarios
