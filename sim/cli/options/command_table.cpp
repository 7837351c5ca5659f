#include "sim/cli/options/command_table.hpp"

#include <algorithm>
#include <iterator>
#include <sstream>

#include "analysis/report/words.hpp"
#include "scenarios/reader/text/suggest.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/options/words.hpp"
#include "scenarios/reader/text/strings.hpp"

namespace nines::scenarios {
namespace {

constexpr CommandText command_rows[] = {
    {Command::run, "run", "run FILE|NAME... [options]", "estimate the availability, throughput and cost of a scenario",
     "A scenario describes a cluster, its load and your requirements. Give several scenarios, or a folder of them, to evaluate them as a batch. To "
     "repeat an earlier run, give its .h5 result file.",
     "nines run camunda-three-zones --load 200/s --set replicas=5 -o answer.h5; nines run clusters/ etcd-five-nodes -o junit.xml -o all.h5", run_scenario},
    {Command::incident, "incident", "incident FILE|NAME [FILE|NAME] [options]", "simulate one failure under load, second by second",
     "The output shows what clients experience when a broker, a zone or a region fails, and how the cluster recovers. Give two scenarios to see "
     "them side by side.",
     "nines incident camunda-three-zones --fault zone-outage --for 10min; nines incident etcd-three-zones --set regions=3 --fault region-outage; "
     "nines incident camunda-two-zones camunda-three-zones -o film.html; "
     "nines incident camunda-three-zones --length 15min --rate 200/s -o zone-dies.h5",
     incident},
    {Command::replay, "replay", "replay FILE [options]", "show one outage from a saved result, event by event",
     "You can also save the outage as an animation and watch it in a browser.",
     "nines run camunda-three-zones -o answer.h5; nines replay answer.h5 --outage 17 -o outage.html", replay},
    {Command::explain, "explain", "explain FILE|NAME [options]", "show what causes the downtime and how to reduce it",
     "The command also lists the single points of failure and can draw a diagram of the cluster.", "nines explain camunda-three-zones", explain},
    {Command::cost, "cost", "cost FILE|NAME [options]", "print the itemised monthly bill of a scenario",
     "The bill shows where each price comes from.", "nines cost camunda-three-zones --set costs.purchase=reserved-1y", cost},
    {Command::compare, "compare", "compare FILE|NAME FILE|NAME... [options]", "compare designs, or check a change in CI",
     "The command compares the availability, throughput and cost of two or more scenarios. With --policy or --gate, the command fails if the second "
     "scenario is worse than the first.",
     "nines compare clusters/ --base origin/main --policy safety; nines compare main.yaml branch.yaml --gate --tolerance cost.month=5%", compare},
    {Command::sweep, "sweep", "sweep FILE|NAME [options]", "evaluate many variants of a scenario",
     "List the values to try with --vary, or under 'sweep:' in the scenario. The result shows the trade-off between cost and availability.",
     "nines sweep etcd-three-zones --vary members=3,5; nines sweep etcd-three-zones --vary regions=1,3; nines sweep etcd-three-zones --rtt 80ms "
     "--vary election-timeout=500ms,1s,2s; nines sweep camunda-three-zones --vary zones=1,2,3 --vary replicas=1,3; nines sweep sweep-camunda-sizes "
     "--method adaptive -o sizes.h5",
     sweep},
    {Command::advise, "advise", "advise [FILE|NAME] [options]", "recommend the cheapest design that meets your requirements",
     "The output also explains why nines chose that design. Give the requirements as options or in FILE. To improve an existing design, give its "
     "scenario file.",
     "nines advise --region frankfurt --load 20,000/day --tasks 10 --budget 2500EUR", advise},
    {Command::report, "report", "report FILE|NAME... [options]", "write an HTML report that you can share",
     "FILE is a scenario or a saved result. Readers need only a browser.", "nines report camunda-three-zones -o answer.html", report},
    {Command::serve, "serve", "serve [FILE|NAME] [options]", "edit a design in the browser, with live results",
     "The command starts a web server and prints the address of the page.", "nines serve; nines serve mine.yaml --port 8080", serve_page},
    {Command::merge, "merge", "merge FILE... [options]", "combine the shards of a sweep or a batch",
     "FILE is the output file that you passed to each shard with -o. You can also pass the journal directory, where the shards record their "
     "progress.",
     "nines sweep big.yaml --shard 1/2 -o big.h5; nines sweep big.yaml --shard 2/2 -o big.h5; nines merge big.h5", merge},
    {Command::submit, "submit", "submit FILE|NAME... -o RESULT [options]", "prepare a sweep or a batch for Slurm or Kubernetes",
     "The command prints a Slurm script or a Kubernetes manifest that runs the work in shards.",
     "nines submit big.yaml -o big.h5 --engine slurm --shards 100 >big.sh && sh big.sh", submit},
    {Command::fuzz, "fuzz", "fuzz [options]", "search for bugs in the simulator's Raft implementation",
     "The command generates random clusters, injects random failures and checks every simulated event.", "nines fuzz --seconds 600 --jobs 8", fuzz},
    {Command::validate, "validate", "validate FILE|FOLDER|NAME... [options]", "check a scenario or another input file for errors",
     "The command also reports what kind of input each file is. With --explain, it prints every value in a scenario, and where that value comes "
     "from.",
     "nines validate my-cluster.yaml --explain", validate},
    {Command::list, "list", "list [scenarios|sweeps|profiles|faults|distances|disks|prices|clients] [options]", "list the built-in scenarios",
     "By default, nines shows only a few that make good starting points. Run 'nines list scenarios' to see all of them. You can also list other "
     "categories, such as 'profiles'.",
     "nines list profiles", list},
    {Command::init, "init", "init [FILE] [options]", "create a scenario file",
     "If you give a region and a load, nines sizes the cluster for you. Otherwise it writes an example scenario. To copy a built-in scenario or a "
     "catalogue (such as a list of failure rates or prices), run 'nines init NAME -o FILE'.",
     "nines init mine.yaml --region eu-central-1 --load 200/s --uptime 99.95% --budget 2000", init},
    {Command::fit, "fit", "fit FILE [options]", "estimate failure rates and durations from an incident log",
     "The log can be CSV, JSON or the result of a Prometheus query. The output is YAML that you can append to a scenario.",
     "nines fit incidents.csv --elements 40 --window 2years >> my-cluster.yaml", fit},
    {Command::import, "import", "import FILE|helm|kubectl [FILE...] [options]", "create a scenario from the files of an existing cluster",
     "The command reads Helm values, Kubernetes manifests, the output of kubectl, Compose files and other configuration files.",
     "nines import values.yaml --zones 3 -o mine.yaml; nines import rendered.yaml eksctl.yaml -o mine.yaml; nines import nodes.json pods.json -o "
     "mine.yaml",
     import_deployment},
    {Command::schema, "schema", "schema [options]", "print the schema for scenario files",
     "The output describes every key, with its allowed values and its default.",
     "nines schema -o nines.schema.json; nines schema --format markdown -o format.md", schema},
    {Command::completion, "completion", "completion bash|zsh|fish", "print a shell completion script",
     "The script completes commands, options and built-in names.", "source <(nines completion bash)", completion},
    {Command::manual, "manual", "manual [COMMAND]", "print a man page",
     "Name a command to print its man page. If you name no command, nines prints its main man page.", "nines manual run | man -l -", manual},
    {Command::version, "version", "version [options]", "print the version", "", "nines version", version},
    {Command::help, "help", "help [COMMAND|terms] [options]", "explain a command or a term",
     "Run 'nines help terms' to see a glossary of the terms that nines uses.", "nines help run", help}};

}  // namespace

std::span<const CommandText> commands() { return command_rows; }

const CommandText& text_of(Command command) {
  return *std::find_if(std::begin(command_rows), std::end(command_rows), [&](const CommandText& text) { return text.command == command; });
}

std::string description_of(const CommandText& text) {
  return analysis::capitalized(text.summary) + (text.details[0] == '\0' ? "." : ". ") + text.details;
}

Result<Command> command_named(const std::string& name) {
  std::vector<std::string> names;
  for (const CommandText& text : commands()) {
    if (text.name == name) return text.command;
    names.emplace_back(text.name);
  }
  if (name.empty()) return fail(Place{}, "which command?" + suggest("", names).substr(1));
  return fail(Place{}, "there is no command " + shown(name) + suggest(name, names));
}

Operands operands_of(const CommandText& text) {
  Operands operands;
  std::istringstream synopsis(text.synopsis);
  std::string token;
  synopsis >> token;  // The name of the command.
  while (synopsis >> token && token != "[options]") {
    if (token.starts_with('-')) {
      synopsis >> token;  // The value of this option.
      continue;
    }
    const bool may_be_missing = token.starts_with('['), may_repeat = token.find("...") != std::string::npos;
    if (!may_be_missing) ++operands.least;
    operands.most = may_repeat ? any_number : operands.most + 1;
    token = token.substr(may_be_missing ? 1 : 0);
    token = token.substr(0, token.find_first_of(".]"));
    for (const std::string& word : split(token, '|')) {
      if (word == "FILE")
        operands.files = true;
      else if (word == "NAME")
        operands.scenarios = true;
      else if (word == "COMMAND")
        operands.commands = true;
      else
        operands.words.push_back(word);
    }
  }
  return operands;
}

}  // namespace nines::scenarios
