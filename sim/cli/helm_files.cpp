#include "sim/cli/helm_files.hpp"

#include <filesystem>

#include "analysis/export/pending_file.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/cli/output_file.hpp"
#include "sim/commands/advise/helm/helm_values.hpp"

namespace nines::scenarios {

std::string scenario_next_to(const std::string& values_path) {
  std::filesystem::path path = values_path;
  const std::string extension = path.extension().string();
  return extension == ".yaml" || extension == ".yml" ? path.replace_extension(".nines" + extension).string() : std::string();
}

Exit check_helm_option(const Arguments& arguments, const Scenario& scenario) {
  if (arguments.helm.empty()) return Exit::fine;
  if (const auto checked = check_helm_product(scenario); !checked) {
    log_errors(checked.error());
    return Exit::usage;
  }
  const auto probed = analysis::PendingFile::probe(arguments.helm);
  if (!probed) log_errors(probed.error());
  return probed ? Exit::fine : Exit::input_or_output;
}

Exit write_helm_option(const Arguments& arguments, const Scenario& scenario, const Catalogs& catalogs) {
  if (arguments.helm.empty()) return Exit::fine;
  const auto values = helm_values(scenario, catalogs);
  if (!values) {
    log_errors(values.error());
    return Exit::usage;
  }
  auto written = write_editable(arguments.helm, *values);
  if (written) written = write_scenario_of_values(arguments.helm, scenario, scenario.clusters.front());
  if (!written) {
    log_errors(written.error());
    return Exit::input_or_output;
  }
  if (!arguments.quiet) log_plain(helm_files_said(arguments.helm) + '\n');
  return Exit::fine;
}

Result<void> write_scenario_of_values(const std::string& values_path, const Scenario& scenario, const Cluster& cluster) {
  const std::string path = scenario_next_to(values_path);
  if (path.empty()) return {};
  return write_editable(path, scenario_of_values(std::filesystem::path(values_path).filename().string(), scenario, cluster));
}

std::string helm_files_said(const std::string& values_path) {
  const std::string scenario = scenario_next_to(values_path);
  return "Wrote the Helm values to " + values_path + ". The figures apply only if you follow the instructions at the top of that file." +
         (scenario.empty() ? "" : " To check later edits: nines run " + quoted(scenario));
}

}  // namespace nines::scenarios
