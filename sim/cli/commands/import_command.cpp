#include <algorithm>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "scenarios/reader/catalog/product.hpp"
#include "scenarios/reader/import/cities.hpp"
#include "scenarios/reader/import/documents.hpp"
#include "scenarios/reader/import/forms.hpp"
#include "scenarios/reader/import/gitops/repository.hpp"
#include "scenarios/reader/import/helm/chart_version.hpp"
#include "scenarios/reader/import/kubernetes/kubectl.hpp"
#include "scenarios/reader/text/encoding.hpp"
#include "scenarios/reader/text/files.hpp"
#include "scenarios/reader/text/table.hpp"
#include "scenarios/reader/translate/cannot_work.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/helm_files.hpp"
#include "sim/cli/load.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/cli/output.hpp"
#include "sim/cli/output_file.hpp"
#include "sim/run/figures/kafka/self_defeating.hpp"
#include "sim/run/figures/layout_answer.hpp"

namespace nines::scenarios {
namespace {

// Prints errors without the lines of their files, which may hold secrets. Errors that concern no file go to `without_place`.
void tell(const Errors& errors, std::string_view severity, void (*without_place)(const std::string&)) {
  for (const Error& error : errors) {
    if (error.place.file.empty())
      without_place(error.what);
    else
      log_plain(render({error}, std::string_view(), severity));
  }
}

Exit refuse(const Errors& errors) {
  tell(errors, "error", log_error);
  return Exit::scenario_invalid;
}

// Adds the alarms that a run would raise for the user's settings, each at the first of its lines that the files have.
void warn_of_breaches(const Scenario& scenario, const ImportedScenario& imported, Errors& warnings) {
  for (const Breach& breach : breaches_of(scenario, 0)) {
    Place place;
    for (const std::string& path : breach.paths)
      if (const int line = scenario.place_of(path).line; line > 0 && place.line == 0) place = imported.sources.at(static_cast<std::size_t>(line - 1));
    warnings.push_back({place, breach.words});
  }
}

// A first word that names no file is taken for a misspelt 'helm' or 'kubectl'.
bool is_unknown_word(const std::string& word) {
  std::error_code ignored;
  return word != "helm" && word != "kubectl" && word.find_first_of("./-") == std::string::npos && !std::filesystem::exists(word, ignored);
}

Result<Deployment> read_files(const std::string& form, const std::vector<SourceFile>& files, const ImportSettings& settings, const Catalogs& catalogs) {
  if (form == "kubectl") return with_kafka_data(settings, [&](const ImportSettings& tried) { return read_kubectl(files, tried, catalogs); });
  if (form == "helm" && settings.profile.empty()) {
    if (Errors errors = other_forms_than_values(files, catalogs); !errors.empty()) return fail(std::move(errors));
    return read_helm(files, settings, catalogs);
  }
  return read_with_data(files, settings, catalogs, neighbour_on_disk);
}

// The import gives a load of its own only to products whose load is counted in appends.
Result<void> set_load(Deployment& deployment, const ImportOptions& options, const Catalogs& catalogs) {
  const auto is_load = [](const ImportedSetting& setting) { return setting.key == "cluster.load"; };
  const bool counts_appends = std::any_of(deployment.settings.begin(), deployment.settings.end(), is_load);
  const std::optional<StatedLoad>& load = options.load;
  if (counts_appends && (options.tasks || (load && load->counts_tasks)))
    return fail(Place{}, "only process instances have tasks, but this cluster's load is measured in log entries");
  if (!load) return {};
  if (load->counts_bytes) {
    if (!counts_appends) return fail(Place{}, "this cluster's load is measured in process instances, not bytes. Give a rate such as 200/s");
    set_key(deployment, "cluster.load", {fmt::format("{{throughput: {}}}", load->text()), "--load"});
    return {};
  }
  const std::string rate = number_text(load->count / load->unit_s) + (load->counts_tasks ? " tasks/s" : "/s");
  const ProfileEntry* entry = catalogs.profile(deployment.profile.value);
  if (const auto bytes = entry != nullptr ? product_or_default(entry->product).batch_bytes() : std::nullopt) {
    set_key(deployment, "cluster.load", {fmt::format("{{appends: {}, size: {}B}}", rate, *bytes), "--load counts batches, not records"});
    return {};
  }
  const std::string tasks = options.tasks ? ", tasksPerInstance: " + number_text(*options.tasks) : "";
  set_key(deployment, "cluster.load",
          {counts_appends ? fmt::format("{{appends: {}, size: 1KiB}}", rate) : fmt::format("{{processInstances: {}{}, payload: 0.5KiB}}", rate, tasks),
           "--load"});
  return {};
}

}  // namespace

Exit import_deployment(const Arguments& arguments) {
  const Catalogs& catalogs = embedded_catalogs();
  const FileAccess access = access_to_disk();
  ImportSettings settings = arguments.import_options.settings;
  settings.access = &access;
  if (!settings.chart_version.empty()) {
    const auto release = known_release(settings.chart_version, catalogs);
    if (!release) {
      log_errors(release.error());
      return Exit::usage;
    }
    settings.exact_chart = std::exchange(settings.chart_version, *release);
  }
  const std::string& first = arguments.operands.front();
  if (is_unknown_word(first)) {
    log_error("there is no file " + shown(first) + ", and it is neither 'helm' nor 'kubectl'");
    return Exit::usage;
  }
  std::vector<std::string> paths(arguments.operands.begin() + (first == "helm" || first == "kubectl" ? 1 : 0), arguments.operands.end());
  paths.insert(paths.end(), arguments.import_options.values.begin(), arguments.import_options.values.end());
  std::vector<SourceFile> files;
  ImportSize size;
  for (const std::string& path : paths) {
    auto text = read_text(path, most_import_bytes);
    if (!text) {
      log_errors(text.error());
      return Exit::input_or_output;
    }
    files.push_back({path == "-" ? "<stdin>" : path, as_utf8(std::move(*text))});
    if (const auto added = size.add(files.back()); !added) return refuse(added.error());
  }
  auto deployment = read_with_cities(settings, catalogs, [&](const ImportSettings& named) { return read_files(first, files, named, catalogs); });
  if (!deployment) return refuse(deployment.error());
  if (const auto set = set_load(*deployment, arguments.import_options, catalogs); !set) {
    log_errors(set.error());
    return Exit::usage;
  }
  const auto imported = imported_scenario(*deployment);
  if (!imported) return refuse(imported.error());
  const std::string& text = imported->text;
  const auto scenario = read_scenario(text, "imported.yaml", catalogs);
  if (!scenario) {
    log_error("this is a bug in nines, please report it: the imported scenario is invalid");
    log_plain(render(scenario.error(), text));
    return Exit::internal_error;
  }
  for (analysis::Alarm& alarm : unpinned_alarms(*scenario, clusters_in_place(*scenario)))
    deployment->warnings.push_back({deployment->spread.place, std::move(alarm.text)});
  if (!deployment->has_raft_groups)
    for (analysis::Alarm& alarm : self_defeating_alarms(*scenario, to_world(*scenario)))
      deployment->warnings.push_back({deployment->replication.place, std::move(alarm.text)});
  warn_of_breaches(*scenario, *imported, deployment->warnings);
  if (!arguments.quiet) tell(deployment->warnings, "warning", log_warning);
  if (const Exit written = write_helm_option(arguments, *scenario, catalogs); written != Exit::fine) return written;
  if (arguments.out.empty()) return print(text);
  if (const auto written = write_editable(arguments.out, text); !written) {
    log_errors(written.error());
    return Exit::input_or_output;
  }
  if (!arguments.quiet) log_plain("Wrote " + arguments.out + ". Next, run: nines run " + arguments.out + '\n');
  return Exit::fine;
}

}  // namespace nines::scenarios
