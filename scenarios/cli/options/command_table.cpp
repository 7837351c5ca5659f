#include "scenarios/cli/options/command_table.hpp"

#include <algorithm>
#include <iterator>
#include <sstream>

#include "scenarios/cli/commands.hpp"
#include "scenarios/cli/options/words.hpp"
#include "scenarios/text/suggest.hpp"

namespace nines::scenarios {
namespace {

constexpr CommandText command_rows[] = {
    {Command::run, "run", "run FILE|NAME... [options]",
     "simulate scenarios or folders: how available each is, what it carries and costs; repeats a result's .h5 file",
     "nines run camunda-three-zones --load 200/s --set replicas=5 -o answer.h5; nines run clusters/ etcd-five-nodes -o junit.xml -o all.h5", run_scenario},
    {Command::incident, "incident", "incident FILE|NAME [FILE|NAME] [options]",
     "show second by second what happens under load when a zone, a region or a broker fails; two designs play side by side",
     "nines incident camunda-three-zones --fault zone-outage --for 10min; nines incident etcd-three-zones --set regions=3 --fault region-outage; "
     "nines incident camunda-two-zones camunda-three-zones -o film.html; "
     "nines incident camunda-three-zones --length 15min --rate 200/s -o zone-dies.h5",
     incident},
    {Command::replay, "replay", "replay FILE [options]",
     "show what happened in an outage of a result file, event by event; also as a film for the browser",
     "nines run camunda-three-zones -o answer.h5; nines replay answer.h5 --outage 17 -o outage.html", replay, true},
    {Command::explain, "explain", "explain FILE|NAME [options]",
     "show what causes the downtime, which single failures stop the cluster, and what would help; also as a picture",
     "nines explain camunda-three-zones", explain},
    {Command::cost, "cost", "cost FILE|NAME [options]", "print the bill of a month, item by item, with the source of every price",
     "nines cost camunda-three-zones --set costs.purchase=reserved-1y", cost},
    {Command::compare, "compare", "compare FILE|NAME FILE|NAME... [options]",
     "compare the availability, throughput and price of scenarios; with --policy or --gate, fail if the second is worse",
     "nines compare clusters/ --base origin/main --policy safety --enforce; nines compare main.yaml branch.yaml --gate --tolerance cost.month=5%", compare},
    {Command::sweep, "sweep", "sweep FILE|NAME [options]",
     "try several values, from --vary or a scenario's 'sweep:', and show which designs are worth their price",
     "nines sweep etcd-three-zones --vary members=3,5; nines sweep etcd-three-zones --vary regions=1,3; nines sweep etcd-three-zones --rtt 80ms "
     "--vary election-timeout=500ms,1s,2s; nines sweep camunda-three-zones --vary zones=1,2,3 --vary replicas=1,3; nines sweep sweep-camunda-sizes "
     "--method adaptive -o sizes.h5",
     sweep},
    {Command::advise, "advise", "advise [FILE|NAME] [options]",
     "find the cheapest installation that meets your requirements, and why; FILE: requirements, or a scenario to improve",
     "nines advise --region frankfurt --load 20,000/day --tasks 10 --budget 2500EUR", advise},
    {Command::report, "report", "report FILE|NAME... [options]",
     "write a page for a browser that shows an answer to people who do not use nines; FILE is a scenario or a result",
     "nines report camunda-three-zones -o answer.html", report},
    {Command::serve, "serve", "serve [FILE|NAME] [options]", "change a design in a browser and watch the answer; prints the address of the page",
     "nines serve; nines serve mine.yaml --port 8080", serve_page},
    {Command::merge, "merge", "merge FILE... [options]",
     "combine the shards of a sweep or a batch; FILE is the name of the result, or a journal's folder",
     "nines sweep big.yaml --shard 1/2 -o big.h5; nines sweep big.yaml --shard 2/2 -o big.h5; nines merge big.h5", merge, true},
    {Command::submit, "submit", "submit FILE|NAME... -o RESULT [options]",
     "print a Slurm script or a Kubernetes manifest that runs a sweep or a batch in parts",
     "nines submit big.yaml -o big.h5 --engine slurm --shards 100 >big.sh && sh big.sh", submit, true},
    {Command::fuzz, "fuzz", "fuzz [options]", "search for bugs in the Raft core with random clusters and faults; every event is checked",
     "nines fuzz --seconds 600 --jobs 8", fuzz, true},
    {Command::validate, "validate", "validate FILE|FOLDER|NAME... [options]",
     "check any file that nines reads and say what it is; with --explain, print every value of a scenario and its source",
     "nines validate my-cluster.yaml --explain", validate},
    {Command::list, "list", "list [scenarios|sweeps|profiles|faults|distances|disks|prices|clients] [options]",
     "list scenarios to start from; with a kind, all built-in scenarios or catalogues of that kind", "nines list profiles", list},
    {Command::init, "init", "init [FILE] [options]",
     "write a scenario: sized for a region and a load, or an example; NAME -o FILE copies a built-in scenario or catalogue",
     "nines init mine.yaml --region eu-central-1 --load 200/s --uptime 99.95% --budget 2000", init},
    {Command::fit, "fit", "fit FILE [options]",
     "compute failure rates and durations from a log of incidents (CSV, JSON, Prometheus), as YAML for a scenario",
     "nines fit incidents.csv --elements 40 --window 2years >> my-cluster.yaml", fit},
    {Command::import, "import", "import FILE|helm|kubectl [FILE...] [options]",
     "write a scenario of an existing cluster, from Helm values, manifests, kubectl's lists, Compose and other files",
     "nines import values.yaml --zones 3 -o mine.yaml; nines import rendered.yaml eksctl.yaml -o mine.yaml; nines import nodes.json pods.json -o "
     "mine.yaml",
     import_deployment},
    {Command::schema, "schema", "schema [options]", "print the format of scenario files: every key, its values and its default",
     "nines schema -o nines.schema.json; nines schema --format markdown -o format.md", schema, true},
    {Command::completion, "completion", "completion bash|zsh|fish", "print a script that completes commands, options and names in a shell",
     "source <(nines completion bash)", completion, true},
    {Command::manual, "manual", "manual [COMMAND]", "print the manual page of nines or of a command", "nines manual run | man -l -", manual, true},
    {Command::version, "version", "version [options]", "print the version", "nines version", version, true},
    {Command::help, "help", "help [COMMAND|terms]", "explain a command, or the terms that nines uses", "nines help run", help, true}};

}  // namespace

std::span<const CommandText> commands() { return command_rows; }

const CommandText& text_of(Command command) {
  return *std::find_if(std::begin(command_rows), std::end(command_rows), [&](const CommandText& text) { return text.command == command; });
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
