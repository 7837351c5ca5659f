#include <algorithm>
#include <string>

#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/text/suggest.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/commands/starter.hpp"
#include "sim/cli/file_guard.hpp"
#include "sim/cli/helm_files.hpp"
#include "sim/cli/load.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/cli/output_file.hpp"
#include "sim/commands/advise/advice.hpp"

namespace nines::scenarios {
namespace {

bool describes_cluster(const Arguments& arguments) {
  return std::any_of(arguments.typed.begin(), arguments.typed.end(),
                     [](const std::string& option) { return option != "out" && option != "helm" && option != "quiet" && option != "verbose"; });
}

// The built-in catalogue for `nines init KIND/NAME -o FILE`.
tl::expected<std::string, Exit> built_in_catalog(const Arguments& arguments) {
  const std::string& name = arguments.operands.front();
  const std::vector<SourceFile> files = embedded_files("catalog");
  const auto find = [&](const std::string& path) {
    return std::find_if(files.begin(), files.end(), [&](const SourceFile& one) { return one.name == path; });
  };
  std::vector<std::string> known;
  for (const SourceFile& file : files) {
    const std::string stem = file.name.substr(0, file.name.rfind('.'));
    const bool can_be_replaced = !stem.starts_with("charts/") && !stem.starts_with("changes/");
    if (is_catalog_path(file.name) && can_be_replaced && find(stem + ".csv") == files.end()) known.push_back(stem);
  }
  if (name.starts_with("prices/") && find(name + ".csv") != files.end())
    log_error("a cloud provider's price tables are too large to copy. Start from prices/hetzner, or give a node pool its own 'price'");
  else if (std::find(known.begin(), known.end(), name) == known.end())
    log_error("no built-in catalogue is called " + shown(name) + suggest(name, known));
  else if (describes_cluster(arguments) || !is_catalog_path(arguments.out))
    log_error("a catalogue can only be copied unchanged, to a file that ends in .yaml. For example: nines init " + name + " -o ours.yaml");
  else
    return find(name + ".yaml")->text;
  return tl::unexpected(Exit::usage);
}

// The built-in scenario for `nines init NAME -o FILE`.
tl::expected<std::string, Exit> built_in_text(const Arguments& arguments) {
  const std::string& name = arguments.operands.front();
  const auto known = library_file(name);
  if (known && !describes_cluster(arguments)) return known->text;
  log_error(known ? "a built-in scenario can only be copied unchanged. Leave out either " + shown(name) + " or the options that describe a cluster"
                  : "with -o, the argument names a built-in scenario to copy, and there is none called " + shown(name) + suggest(name, library_names()));
  return tl::unexpected(Exit::usage);
}

// Returns the text of the new scenario. If options describe a cluster, nines sizes one for them; requirements that it misses are logged and written
// into the file. Without such options, returns the built-in scenario that has the name of the file, or else an example.
tl::expected<std::string, Exit> text_for(const Arguments& arguments) {
  if (!describes_cluster(arguments)) {
    const auto known = arguments.operands.empty() ? std::nullopt : library_file(arguments.operands.front());
    return known ? known->text : starter_scenario();
  }
  if (arguments.needs.region.empty()) {
    log_error("--region is missing. For example: nines init --region eu-central-1 --load 200/s");
    return tl::unexpected(Exit::usage);
  }
  const Catalogs& catalogs = embedded_catalogs();
  Needs needs = arguments.needs;
  if (needs.zones) needs.only = {"zones=" + std::to_string(*needs.zones)};
  const auto adviser = Adviser::of(needs, catalogs, arguments.threads(), Adviser::Detail::choice);
  if (!adviser) {
    log_errors(adviser.error());
    return tl::unexpected(Exit::usage);
  }
  const Advice advice = (*adviser)->advise(Adviser::Detail::choice);
  if (!advice.choice) {
    log_error("no single cluster can sustain this load. Split it across several clusters");
    return tl::unexpected(Exit::usage);
  }
  if (!arguments.quiet)
    for (const auto* sentences : {&advice.missed, &advice.warnings})
      for (const std::string& sentence : *sentences) log_warning(sentence);
  return advice.scenario;
}

Exit write_values_of(const std::string& text, const Arguments& arguments) {
  if (arguments.helm.empty()) return Exit::fine;
  const auto scenario = read_scenario(text, "scenario.yaml", embedded_catalogs());
  if (scenario) return write_helm_option(arguments, *scenario, embedded_catalogs());
  log_error("--helm needs a scenario, not a catalogue or a sweep");
  return Exit::usage;
}

}  // namespace

Exit init(const Arguments& arguments) {
  const bool is_copy = !arguments.operands.empty() && !arguments.out.empty() && !is_same_file(arguments.operands.front(), arguments.out);
  const std::string path = arguments.operands.empty() || is_copy ? arguments.out : arguments.operands.front();
  const std::string name = is_copy ? arguments.operands.front() : "", kind = name.substr(0, name.find('/'));
  const bool is_catalog = kind != name && !library_file(name);
  const auto text = is_catalog ? built_in_catalog(arguments) : is_copy ? built_in_text(arguments) : text_for(arguments);
  if (!text) return text.error();
  if (!arguments.helm.empty() && !path.empty() && (is_same_file(path, arguments.helm) || is_same_file(path, scenario_next_to(arguments.helm)))) {
    log_error("--helm would overwrite the scenario " + shown(path) + ". Choose another file");
    return Exit::input_or_output;
  }
  if (const Exit written = write_values_of(*text, arguments); written != Exit::fine) return written;
  if (path.empty()) return print(*text);
  if (const auto written = write_editable(path, *text); !written) {
    log_errors(written.error());
    return Exit::input_or_output;
  }
  if (const auto hidden = library_file(path); hidden && hidden->text != *text)
    log_warning("the file " + shown(path) + " now hides the built-in scenario of this name. To copy that scenario: nines init " + path +
                " -o mine.yaml");
  const std::string key = kind == "prices" || kind == "faults" || kind == "distances" ? kind : "files";
  const std::string next =
      is_catalog ? "edit it, then refer to it in a scenario or with --set " + quoted("catalogs." + key + '=' + path) : "nines run " + quoted(path);
  if (!arguments.quiet) log_plain("Wrote " + path + ". Next, run: " + next + '\n');
  return Exit::fine;
}

}  // namespace nines::scenarios
