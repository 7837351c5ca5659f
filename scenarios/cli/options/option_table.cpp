#include "scenarios/cli/options/option_table.hpp"

#include <algorithm>
#include <deque>
#include <limits>

#include <arpa/inet.h>

#include "scenarios/cli/options/business_options.hpp"
#include "scenarios/cli/options/words.hpp"
#include "scenarios/import/kafka/cluster.hpp"
#include "scenarios/text/quantity.hpp"

namespace nines::scenarios {
namespace {

constexpr unsigned of_run = bit(Command::run);
constexpr unsigned of_replay = bit(Command::replay);
constexpr unsigned of_incident = bit(Command::incident);
constexpr unsigned of_compare = bit(Command::compare);
constexpr unsigned of_cost = bit(Command::cost);
constexpr unsigned of_fit = bit(Command::fit);
constexpr unsigned of_fuzz = bit(Command::fuzz);
constexpr unsigned of_init = bit(Command::init);
constexpr unsigned of_advise = bit(Command::advise);
constexpr unsigned of_needs = of_init | of_advise;
constexpr unsigned shaping = Option::recorded | Option::shapes_designs;
constexpr unsigned requirement = shaping | Option::in_requirements;
constexpr unsigned of_answering = of_run | bit(Command::explain);
constexpr unsigned of_simulating = of_run | of_compare;
constexpr unsigned of_sweep = bit(Command::sweep);
constexpr unsigned of_submit = bit(Command::submit);
constexpr unsigned of_import = bit(Command::import);
constexpr unsigned of_serve = bit(Command::serve);
constexpr unsigned of_space = of_sweep | of_submit;
constexpr unsigned of_sweeps = of_sweep | bit(Command::merge);
constexpr unsigned of_showing = of_advise | of_answering | of_incident | of_compare | of_cost | of_sweeps;
constexpr unsigned of_one_scenario = of_answering | of_incident | of_compare | of_cost | bit(Command::validate);
constexpr unsigned of_changing = of_one_scenario | of_space | bit(Command::report);

constexpr double above_0 = std::numeric_limits<double>::min(), below_1 = 1 - std::numeric_limits<double>::epsilon();
constexpr Duration century = 100 * year;

bool is_revision(std::string_view text) { return !text.empty() && !text.starts_with('-'); }

bool is_listen_address(std::string_view text) {
  const std::string address(text);
  in6_addr ignored{};
  return text == "localhost" || ::inet_pton(AF_INET, address.c_str(), &ignored) == 1 || ::inet_pton(AF_INET6, address.c_str(), &ignored) == 1;
}

// A name has no blanks, so "Sao Paulo" becomes "Sao-Paulo". The import finds the region of either.
OptionValue region_names(std::vector<std::string>& out) {
  OptionValue value = list(out, is_place_name, "the name of a region such as us-east-1, or several with commas");
  value.read = [&out](const std::string& text) {
    out = comma_separated(text);
    for (std::string& name : out) std::replace(name.begin(), name.end(), ' ', '-');
    return std::all_of(out.begin(), out.end(), is_place_name);
  };
  return value;
}

}  // namespace

std::vector<Option> options_into(Arguments& a) {
  Business& business = a.needs.business;
  Premises& premises = a.needs.premises;
  return {
      {"format", "KIND", "how to print: table (default), json, jsonl, csv, markdown, junit or github", of_run | of_sweeps,
       choice(a.format, "table json jsonl csv markdown junit github"), Option::in_output},
      {"format", "KIND", "how to print: table (default), json, markdown, mermaid or dot", bit(Command::explain),
       choice(a.format, "table json markdown mermaid dot"), Option::in_output},
      {"format", "KIND", "how to print: table (default), json or markdown", of_advise, choice(a.format, "table json markdown"), Option::in_output},
      {"format", "KIND", "how to print: table (default), json, csv or markdown; with --gate also junit or github", of_compare,
       choice(a.format, "table json csv markdown junit github"), Option::in_output},
      {"format", "KIND", "how to print: table (default), json, csv or markdown", of_incident | of_cost, choice(a.format, "table json csv markdown"), Option::in_output},
      {"format", "KIND", "how to print: table (default), json, jsonl, csv or markdown",
       bit(Command::validate) | bit(Command::list) | bit(Command::version), choice(a.format, "table json jsonl csv markdown"), Option::in_output},
      {"format", "KIND", "how to print: table (default) or json", of_fuzz, choice(a.format, "table json"), Option::in_output},
      {"format", "KIND", "what to print: json (default: a JSON Schema, for editors) or markdown (a page for people)", bit(Command::schema),
       choice(a.format, "json markdown"), Option::in_output},
      {"out,o", "FILE", "also write the answer to FILE: .html (a page), .h5, .json, .jsonl, .csv, .md, .xml (JUnit) or .txt; may be repeated",
       of_run | bit(Command::merge), texts(a.answer_paths), Option::in_output},
      {"out,o", "FILE",
       "also write all points to FILE (.h5, .csv, .jsonl) or the answer (.html with charts, .json, .md, .txt, .xml for JUnit); may be "
       "repeated; the journal is kept next to the first file",
       of_space, texts(a.answer_paths), Option::in_output},
      {"out,o", "FILE", "also write the answer to FILE: .html (a film), .h5, .json, .csv, .md or .txt; may be repeated", of_incident,
       texts(a.answer_paths), Option::in_output},
      {"out,o", "FILE", "also write the outage to FILE: .html (a film), .json (its log) or .txt; may be repeated", of_replay, texts(a.answer_paths), Option::in_output},
      {"outage", "N", "which outage: its row in the file's group 'outages', from 0 (default: the longest)", of_replay,
       whole<std::uint64_t>(a.replay.outage, 0, 1'000'000'000'000)},
      {"out,o", "FILE", "also write the answer to FILE: .html (a page), .json, .csv, .md or .txt; with --gate also .xml (JUnit); may be repeated",
       of_compare, texts(a.answer_paths), Option::in_output},
      {"out,o", "FILE", "also write the answer to FILE (.json, .md, .txt) or the picture (.mmd for Mermaid, .dot); may be repeated",
       bit(Command::explain), texts(a.answer_paths), Option::in_output},
      {"out,o", "FILE", "also write the bill to FILE: .json, .csv, .md or .txt; may be repeated", of_cost, texts(a.answer_paths), Option::in_output},
      {"out,o", "FILE.html", "the page to write (default: report.html)", bit(Command::report), text(a.out), Option::in_output},
      {"write", "FILE", "instead of a page, write the scenario of an .h5 result to FILE; of a sweep or an advice, the best design",
       bit(Command::report), text(a.write), Option::in_output},
      {"only", "POINT", "with --write, take this design: its number, or AXIS=VALUE; may be repeated", bit(Command::report), texts(a.sweep.only), Option::in_output},
      {"format", "KIND", "instead of a page, print the designs of an .h5 result: csv or jsonl (all figures), or json (verdicts and board)",
       bit(Command::report), choice(a.format, "csv jsonl json"), Option::in_output},
      {"scorecard", "", "with --format json, print the scorecard of each design instead", bit(Command::report), flag(a.full), Option::in_output},
      {"out,o", "FILE", "write to FILE instead of the terminal", of_import | of_init | bit(Command::schema), text(a.out), Option::in_output},
      {"cloud", "NAME", "aws, azure, gcp or hetzner (default: the one that has the region)", of_needs, text(a.needs.cloud, "aws azure gcp hetzner"),
       shaping | Option::in_designs},
      {"region", "NAME", "find a cluster for this region or city, such as eu-central-1 or frankfurt", of_needs, text(a.needs.region), requirement},
      {"regions", "NAME,...", "other regions that may be used too (default: none, unless another requirement needs them)", of_advise,
       list(
           a.needs.regions, [](std::string_view name) { return !name.empty(); }, "names of regions or cities, such as eu-west-1,paris"),
       shaping | Option::in_designs},
      {"data-in", "AREA", "data and backups must stay in the eu or in a country, such as germany", of_advise, text(business.data_in), requirement},
      {"load", "RATE", "process instances (Camunda) or log entries: 200/s, 20k/day, 5M/year, '100 tasks/s' or 20MB/s (default: 100/s)", of_needs,
       stated_load(business.load), requirement},
      {"peak", "RATE", "the highest load that the cluster must carry (default: a quarter more than --load)", of_needs, stated_load(business.peak), requirement},
      {"growth", "SHARE", "how much the load grows in a year, such as 40%; the advice then plans three years", of_advise, yearly_growth(a.needs.growth), requirement},
      {"busiest-day", "N", "the instances of the busiest day, such as 150k", of_advise,
       count(business.busiest_day, 1, 8e9, "a number of instances, such as 150k"), requirement},
      {"busy-hours", "N", "the hours in which a day's instances start (default for a whole installation: 8)", of_advise, hours(business.busy_hours), requirement},
      {"working-days", "N", "the days on which a year's instances start (default for a whole installation: 250)", of_advise,
       count(business.working_days, 1, 366, "a number of days from 1 to 366"), requirement},
      {"tasks", "N", "the tasks of one process instance; if you do not know, take 10 (default: 1). Count child instances in --load", of_needs,
       count(business.tasks, 0, 10'000, "a number from 0 to 10,000"), requirement},
      {"bpmn", "FILE", "count tasks and records from this process; repeat it for the processes that it calls", of_advise, texts(business.bpmn), requirement},
      {"process", "ID", "which process of the BPMN files (default: the first that no other one calls)", of_advise, text(business.process_name), requirement},
      {"branch", "ID=SHARE", "how often a sequence flow or boundary event is taken, such as rejected=5%; may be repeated", of_advise,
       texts(business.branches), requirement},
      {"repeat", "ID=N", "how often a multi-instance or loop activity runs; may be repeated", of_advise, texts(business.repeats), requirement},
      {"payload", "SIZE", "the variables of one instance, such as 11KB (default: 0.5KiB)", of_advise, payload(business.payload_bytes), requirement},
      {"duration", "TIME", "how long an instance runs, such as 5days", of_advise,
       duration(business.runs_for, 1ms, century, "a duration such as 5days"), requirement},
      {"running", "N", "instead of --duration: the instances that run at the same time, such as 1M", of_advise,
       count(business.running, 1, 1e10, "a number of instances, such as 1M"), requirement},
      {"whole", "", "size the whole installation, not only the brokers; --tasks, --bpmn and the next five imply it", of_advise, flag(business.whole), requirement},
      {"retention", "TIME", "how long history is kept (default: 30days); for Kafka, NATS and Redpanda, the messages", of_advise,
       duration(business.retention, 1min, century, "a duration such as 30days"), requirement},
      {"optimize-retention", "TIME", "the same in Optimize (default: as --retention if it is given, else 180days)", of_advise,
       duration(business.optimize_retention, 1min, century, "a duration such as 180days"), requirement},
      {"storage", "KIND", "the secondary storage: elasticsearch (default), opensearch, or rdbms (also: postgresql)", of_advise,
       storage_kind(business.storage), requirement},
      {"hosting", "KIND", "own or managed storage (default: managed where the cloud sells it)", of_advise, choice(business.hosting, "own managed"), requirement},
      {"with", "NAME,...", "further programs: optimize, web-modeler, console, or none", of_advise,
       list(business.with, is_optional_program, "some of optimize, web-modeler and console, with commas between them"), requirement},
      {"latency", "TIME", "the most that 99 of 100 instances may take, without their workers, such as 500ms", of_advise,
       duration(business.latency, 1ms, 24h, "a duration such as 500ms"), Option::recorded | Option::in_requirements},
      {"currency", "CODE", "the currency of budget and bill, such as EUR (default: that of the budget or of the prices)", of_advise,
       text(business.currency, is_currency_code, "a currency such as EUR"), requirement},
      {"sites", "YAML", "your own data centres instead of a cloud; easier in a file of requirements", of_advise,
       yaml(premises, read_sites, &Premises::sites_text, "up to three sites, such as '{berlin: {halls: 2}, hamburg: {}, leipzig: {small: true}}'"),
       shaping | Option::in_designs},
      {"round-trips", "YAML", "the round-trip times between them", of_advise,
       yaml(premises, read_round_trips, &Premises::trips_text, "a time such as 6ms, or '[{between: [berlin, hamburg], rtt: 6ms}]'"), shaping | Option::in_designs},
      {"machines", "YAML", "the machines that you can get there, with their prices", of_advise,
       yaml(premises, read_machines, &Premises::machines_text, "machines such as '{small: {cores: 4, memory: 16GiB, price: 120 EUR/month}}'"),
       shaping | Option::in_designs},
      {"disk-price", "AMOUNT", "what a GiB of disk costs there a month (default: it is part of the machines' prices)", of_advise,
       disk_price(premises), shaping | Option::in_designs},
      {"uptime", "SHARE", "the availability that you need, such as 99.95%", of_needs,
       availability(a.needs.uptime, above_0, below_1, "a share of time below 100 %, such as 99.95%"), Option::recorded | Option::in_requirements},
      {"promise", "SHARE", "the availability that 95 of 100 months must reach, such as 99.9%", of_advise,
       availability(a.needs.promise, above_0, below_1, "a share of time below 100 %, such as 99.9%"), Option::recorded | Option::in_requirements},
      {"budget", "AMOUNT", "the most that it may cost a month, such as 2000 or 2500EUR", of_needs, budget(a.needs.budget), Option::recorded | Option::in_requirements},
      {"downtime-cost", "AMOUNT", "what an hour of downtime costs you, such as 4000EUR; then the lowest yearly total wins", of_advise,
       downtime_cost(business.downtime_cost), requirement},
      {"business-hours", "HOURS", "when downtime costs that much, such as 8x5 or 'Mon-Fri 8-18' (default: around the clock)", of_advise,
       hours_of_week(business.business_hours), requirement},
      {"maintenance-window", "", "upgrades and patches happen when downtime costs nothing", of_advise, flag(business.has_maintenance_window), requirement},
      {"zones", "N", "the smallest number of zones (default: 3)", of_needs, whole(a.needs.zones, 1, most_zones_of_a_region), Option::recorded | Option::in_requirements},
      {"rpo", "TIME", "RPO: the most recent data that a destroyed zone or region may take, such as 1h; 0s: none (default: daily backups)", of_advise,
       duration(a.needs.lost_data, 0s, century, "a duration such as 1h, or 0s"), shaping | Option::in_requirements, "max-loss"},
      {"rto", "TIME", "RTO: the longest mean time to recover from a destroyed zone or region, such as 1h", of_advise,
       duration(a.needs.recovery, 0s, century, "a duration such as 1h"), Option::recorded | Option::in_requirements, "max-recovery"},
      {"no-margin", "", "accept a design that carries the load only by the estimate of its throughput", of_advise, flag(a.needs.no_margin), requirement},
      {"platform", "NAME", "kubernetes (default), openshift, vm or bare-metal; several with commas are compared", of_advise, platforms(a.needs),
       shaping | Option::in_designs},
      {"clients", "PLACE", "whether clients are inside the region (default) or outside", of_advise, text(a.needs.clients, "inside outside"), shaping | Option::in_designs},
      {"coverage", "HOURS", "when people are on call (default: 24x7)", of_advise, text(a.needs.coverage, "24x7 16x7 12x5 8x5"), shaping | Option::in_designs},
      {"machine", "TYPE", "the machine type of the brokers (default: the cheapest that carries the load)", of_needs, text(a.needs.machine), shaping | Option::in_designs},
      {"profile", "NAME", "the product and its release (default: camunda-8.9)", of_needs, text(a.needs.profile, "@profiles"), shaping | Option::in_designs},
      {"cluster", "NAME", "which cluster of the scenario to size (default: the first)", of_advise, text(a.needs.cluster), shaping | Option::in_designs},
      {"only", "PROPERTY=VALUE", "consider only these designs, such as machine=m7i.xlarge or replicas=3; may be repeated", of_advise,
       texts(a.needs.only), Option::recorded | Option::in_designs},
      {"without", "PROPERTY=VALUE", "leave these designs out, such as zones=2; may be repeated", of_advise, texts(a.needs.without), Option::recorded | Option::in_designs},
      {"from", "FILE", "answer with other requirements from the designs in FILE, which an earlier --out wrote", of_advise, text(a.from), Option::in_designs},
      {"out,o", "FILE", "also write all designs to FILE (.h5, .csv, .jsonl) or the answer (.html with charts, .json, .md, .txt); may be repeated",
       of_advise, texts(a.answer_paths), Option::in_output},
      {"space", "FILE", "also write the designs to FILE as a sweep, for 'nines sweep' on several machines", of_advise, text(a.space), Option::in_output},
      {"write", "FILE", "the file of the recommended scenario (default: advice.yaml)", of_advise, text(a.write), Option::in_output},
      {"helm", "FILE", "also write values for Camunda's Helm chart (8.8 to 8.10) to FILE, and next to it a scenario that reads them",
       of_needs | of_run | of_import, text(a.helm), Option::in_output},
      {"helm", "FILE", "write the cheapest design that meets every expectation as values for Camunda's Helm chart (8.8 to 8.10)", of_sweep,
       text(a.helm), Option::in_output},
      {"title", "TEXT", "the title of the decision paper in -o FILE.html or FILE.md", of_advise | of_compare, text(a.paper_title), Option::recorded | Option::in_output},
      {"author", "NAME", "its author", of_advise | of_compare, text(a.paper_author), Option::recorded | Option::in_output},
      {"listen", "ADDRESS", "the IP address to listen on, such as 0.0.0.0 in a container (default: 127.0.0.1, only this machine)", of_serve,
       text(a.listen, is_listen_address, "an IP address such as 127.0.0.1 or 0.0.0.0")},
      {"port", "N", "the port; 0: any free one (default: 9990, or a free one if that is taken)", of_serve, whole<std::uint16_t>(a.port, 0, 65'535)},
      {"max-time", "TIME", "stop the work of one request after this time (default: 5min)", of_serve,
       duration(a.max_time, 1ms, 24h, "a duration from 1ms to 24h, such as 10min")},
      {"seconds", "N", "how long to search, unless --seeds is given (default: 60)", of_fuzz,
       parsed(a.max_time, read_plain_seconds, "a number of seconds")},
      {"seeds", "N", "how many seeds to run, one run each", of_fuzz, whole<std::uint64_t>(a.seeds, 1, 1'000'000'000'000)},
      {"fault", "MODE", "play this fault, such as zone-outage, region-outage or node-loss; 'nines list faults' shows all", of_incident,
       text(a.incident.fault.mode), Option::recorded},
      {"for", "TIME", "how long the fault lasts (default: 5min)", of_incident,
       duration(a.incident.fault.lasts, 1ms, 120h, "a duration from 1ms to 5days"), Option::recorded},
      {"on", "PLACE",
       "what the fault hits, such as us-east-1/b, broker-1 or leader/zone; two with a comma (default: the leader, or its node, zone or region)",
       of_incident, text(a.incident.fault.on), Option::recorded},
      {"incident", "NAME", "the incident to play (default: the scenario's first; without any, the loss of a zone)", of_incident, text(a.incident.name), Option::recorded},
      {"length", "TIME", "how long the incident is watched, such as 10min", of_incident,
       duration(a.incident.length, 1s, 168h, "a duration from 1s to 7days"), Option::recorded},
      {"rate", "RATE", "send this much, such as 100/s or 1MB/s, however long the answers take", of_incident, sent_load(a.incident.rate), Option::recorded},
      {"clients", "N", "instead of a rate: this many clients, each with one command at a time", of_incident, whole(a.incident.clients, 1, 1'000'000), Option::recorded},
      {"flow-control", "off", "accept every request, however many are waiting", of_incident, single_word(a.incident.without_flow_control, "off"), Option::recorded},
      {"drill", "FILE", "write how to cause --fault in a real cluster, and what to expect, as Markdown", of_incident, text(a.observed.drill), Option::in_logs},
      {"observed", "FILE", "compare the forecast for --fault with a CSV log of requests: sent_s, latency_s, result, client", of_incident,
       text(a.observed.log), Option::in_logs},
      {"fault-at", "TIME", "when the fault began, after the first request (default: at the first failure or long wait)", of_incident,
       duration(a.observed.fault_at, 0s, 24h, "a duration such as 60s"), Option::in_logs},
      {"column", "WHAT=NAME", "the name of the column for sent, latency, end, result or client; may be repeated", of_incident,
       request_columns(a.fit.columns), Option::in_logs},
      {"success", "RESULT,...", "the results of successful requests, such as 200,404 (default: ok, true, 200 to 399 and the like)", of_incident,
       list(
           a.fit.columns.successes, [](std::string_view result) { return !result.empty(); }, "results such as 200,404"),
       Option::in_logs},
      {"observed", "FILE", "compare the forecast with a log of the cluster's outages", of_run, text(a.observed.log), Option::in_logs},
      {"shortest", "TIME", "the shortest outage that the log would have (default: 1min)", of_run,
       duration(a.observed.shortest, 0s, 24h, "a duration such as 5min"), Option::in_logs},
      {"against", "reference", "list only differences from the reference architecture, with the downtime that each one costs", bit(Command::explain),
       single_word(a.against_reference, "reference")},
      {"region", "NAME", "run in another region or city, such as eu-central-1 or frankfurt; the zones keep their names", of_changing,
       setting(a.settings, "region"), Option::in_scenario},
      {"rtt", "TIME", "put the sites this far apart, such as 80ms: the regions of the cluster, or its zones if it has one region", of_changing,
       setting(a.settings, "rtt"), Option::in_scenario},
      {"machine", "TYPE", "run the brokers on another machine type, such as m7i.xlarge", of_changing, setting(a.settings, "machine"), Option::in_scenario},
      {"load", "RATE", "process instances (Camunda) or log entries: 200/s, 20k/day, 5M/year or '100 tasks/s'", of_changing,
       setting(a.settings, "load"), Option::in_scenario},
      {"tasks", "N", "the tasks of one process instance", of_changing, setting(a.settings, "tasks"), Option::in_scenario},
      {"set", "PATH=VALUE",
       "change any value, such as cluster.state=4GiB. Short names move what belongs together: members=5, brokers, replicas, partitions, zones, "
       "regions, election-timeout. Kafka's own names work too, such as min.insync.replicas=2; may be repeated",
       of_changing, pairs(a.settings, "PATH=VALUE, for example cluster.replication=5"), Option::in_scenario},
      {"method", "KIND",
       "simulate (default), exact (solve, in a second), auto (solve if possible, else simulate) or rare "
       "(for losses that a simulation hardly ever sees)",
       of_run, choice(a.method, "simulate exact auto rare"), Option::recorded | Option::in_method},
      {"method", "KIND", "simulate (default), exact (solve, in a second) or auto (solve if all designs allow it)", of_compare,
       choice(a.method, "simulate exact auto"), Option::recorded | Option::in_method},
      {"method", "KIND",
       "simulate (default), exact (solve; default with --vary alone), auto (solve if all points allow it) "
       "or adaptive (solve all points, simulate the best)",
       of_space, choice(a.method, "simulate exact auto adaptive"), Option::recorded | Option::in_method},
      {"vary", "NAME=A,B,...",
       "try each value of members, brokers, replicas, partitions, zones, regions, region, rtt, machine, load, tasks, election-timeout, of a setting "
       "of Kafka such as acks, or of a key's path; repeat it for all combinations",
       of_space, assignments(a.sweep.varied, "NAME=VALUE,VALUE, for example members=3,5"), Option::recorded, "axis"},
      {"only", "POINT", "answer only this point: its number, or AXIS=VALUE; may be repeated", of_space, texts(a.sweep.only), Option::recorded},
      {"list", "", "print the points and stop", of_sweep, flag(a.sweep.list)},
      {"dry-run", "", "print how many points there are and how long they will take, and stop", of_sweep, flag(a.sweep.dry_run)},
      {"shard", "K/N", "work on part K of N; 'nines merge' combines them (default: as Slurm, Kubernetes or AWS Batch says)", of_sweep,
       parsed(a.sweep.shard, read_shard, "K/N, the K-th of N parts, such as 1/3")},
      {"shard", "K/N", "work on part K of N of a batch; 'nines merge' combines them (default: as Slurm, Kubernetes or AWS Batch says)", of_run,
       parsed(a.sweep.shard, read_shard, "K/N, the K-th of N parts, such as 1/3"), Option::in_method},
      {"resume", "", "continue a batch from its journal: only new and changed files are answered", of_run, flag(a.sweep.resume), Option::in_method},
      {"keep-journal", "", "keep the journal of a batch when the result is written", of_run, flag(a.sweep.keep_journal), Option::in_method},
      {"engine", "KIND", "slurm (a job array) or kubernetes (an Indexed Job)", of_submit, choice(a.submit.engine, "slurm kubernetes")},
      {"shards", "N", "how many parts; each should take at least half a minute", of_submit, whole(a.submit.shards, 2u, most_shards)},
      {"image", "NAME", "the container image, with nines in its PATH", of_submit, text(a.submit.image)},
      {"storage-class", "NAME", "a class of shared file systems, so that pods run on several nodes (default: one node)", of_submit, text(a.submit.storage_class)},
      {"write", "FILE", "write the cheapest design that meets every expectation to FILE, as a scenario", of_sweep, text(a.write), Option::in_output},
      {"metrics", "METRIC,...", "the columns of the table: metrics such as failover.p99, or sections such as load", of_sweeps,
       list(
           a.sweep.metrics, [](std::string_view name) { return !name.empty(); }, "names of metrics with commas between them"),
       Option::in_output},
      {"sort", "NAME", "sort the table by a metric (the best first) or an axis; add :asc or :desc to choose (default: cost)", of_sweeps,
       text(a.sweep.sort), Option::in_output},
      {"pass", "KIND", "end with exit code 0 if all designs meet the expectations (default), or if any does (default with --vary alone)",
       of_sweeps | of_submit, choice(a.sweep.pass, "all any")},
      {"enforce", "", "let exit code and JUnit follow the verdict: 4 also if a design cannot work or is not supported",
       of_run | of_sweeps | of_submit, flag(a.enforce)},
      {"resume", "", "continue an earlier run from its journal", of_sweep, flag(a.sweep.resume)},
      {"keep-journal", "", "keep the journal when the result is written", of_sweep, flag(a.sweep.keep_journal)},
      {"years", "N", "how many years one replication simulates", of_simulating | of_space, setting(a.settings, "simulation.years"), Option::in_method},
      {"replications", "R", "how many replications to simulate", of_simulating | of_space, setting(a.settings, "simulation.replications"), Option::in_method},
      {"seed", "S", "a whole number; the same seed gives the same answer", of_answering | of_compare | of_incident | of_space,
       setting(a.settings, "simulation.seed"), Option::in_method},
      {"seed", "S", "a whole number; the same seed gives the same answer", of_fuzz, whole<std::uint64_t>(a.first_seed, 0, 1'000'000'000'000'000)},
      {"fidelity", "KIND", "sleep (default: skip quiet time, with the same result) or full (simulate every message)", of_simulating | of_space,
       setting(a.settings, "simulation.fidelity", "sleep full"), Option::in_method},
      {"jobs,j", "N", "how many threads to use (default: all processors); the answer stays the same", all_commands, whole(a.jobs, 1, 1024), Option::in_general},
      {"profile", "NAME", "test one profile of the catalogue (default: all, and random mixtures of their rules)", of_fuzz,
       text(a.profile, "@profiles")},
      {"max-time", "TIME",
       "stop after this time (in a batch: for each scenario), such as 60s; until then, simulate more while an expectation is undecided",
       of_answering | of_compare | of_space, duration(a.max_time, 1ns, century, "a duration such as 60s or 10min"), Option::in_method},
      {"relative-error", "SHARE", "simulate until the downtime is known this precisely, such as 5%", of_run,
       share(a.relative_error, 0.001, 1, "a share from 0.1% to 100%, for example 5%"), Option::recorded | Option::in_method},
      {"slo", "SHARE", "the level of the error budget, such as 99.95% (default: the expected uptime.all, or 99.9%)", of_run,
       share(a.level, above_0, below_1, "a share of time between 0 and 100 %, for example 99.95%"), Option::recorded | Option::in_output},
      {"uptime", "SHARE", "add the expected cost of downtime at this availability, such as 99.95%; needs operations.downtimeCost", of_cost,
       share(a.uptime, 0, 1, "a share of time, for example 99.95%")},
      {"currency", "CODE", "print money in this currency, such as EUR", of_answering | of_compare | of_cost | of_space, currency(a.settings), Option::in_output},
      {"as-of", "DATE", "warn of prices that are more than half a year older than this day (default: today)", of_cost,
       parsed(a.as_of, cost::read_date, "a day such as 2026-07-20")},
      {"only-replication", "K", "run only replication K, from 0, to repeat one that failed", of_run,
       whole<std::uint64_t>(a.only_replication, 0, 1'000'000'000'000), Option::recorded | Option::in_method},
      {"elements", "N", "how many elements the log covers, including those that never failed (default: 1 if it names none)", of_fit,
       whole<std::uint64_t>(a.fit.elements, 1, 1'000'000'000)},
      {"window", "TIME", "how long the log covers, such as 3years; a query of Prometheus says it itself", of_fit | of_run,
       duration(a.fit.window, 1ns, century, "a duration such as 3years or 90days"), Option::in_logs},
      {"scope", "KIND", "what the elements are: broker, node (default), rack, zone, region or cluster (default for a whole system)", of_fit,
       text(a.fit.scope, "broker node rack zone region cluster")},
      {"effect", "KIND", "what a fault does to them (default: stop)", of_fit,
       text(a.fit.effect, "stop planned-stop pause cut cut-out cut-one-way cut-clients replace corrupt hung-disk export-stop")},
      {"column", "WHAT=NAME", "the name of the column for start, end, duration, element or cause; may be repeated", of_fit | of_run,
       columns(a.fit.columns), Option::in_logs},
      {"dates", "KIND", "read 03/04/2025 as day-first or month-first; also year-first, day-numbers (spreadsheets), or a unit such as seconds or days",
       of_fit | of_run | of_incident,
       choice(a.fit.columns.dates, "day-first month-first year-first day-numbers milliseconds seconds minutes hours days"), Option::in_logs},
      {"decimal", "MARK", "the decimal mark of a log whose numbers, such as 1.250, leave it open: point or comma", of_fit | of_run | of_incident,
       choice(a.fit.columns.decimal, "point comma"), Option::in_logs},
      {"duration-unit", "UNIT", "the unit of lengths such as 90 or 1:30 (default: the one in the name of their column)", of_fit | of_run | of_incident,
       text(
           a.fit.columns.duration_unit, [](std::string_view unit) { return seconds_of(unit).has_value(); }, "a unit such as ms, s, min, h or days"),
       Option::in_logs},
      {"gaps", "KIND", "what missing samples of Prometheus count as: unknown (default), down or up", of_fit | of_run,
       choice(a.fit.columns.gaps, "unknown down up"), Option::in_logs},
      {"update", "", "print the catalogue's rates, updated by the log; for logs with few faults", of_fit, flag(a.fit.update)},
      {"catalog", "NAME", "the catalogue of failure modes to update: a name or a file (default: public-cloud)", of_fit, text(a.fit.catalog)},
      {"open-until", "TIME", "count outages without an end until this time, such as 2025-12-31", of_fit | of_run, text(a.fit.columns.open_until), Option::in_logs},
      {"time-format", "FORMAT", "the format of times, such as '%m/%d/%Y %H:%M' (default: ISO 8601, usual dates, or seconds)", of_fit | of_run,
       text(a.fit.columns.time_format, is_time_format, "%Y or %y, %m, %d and, if there are any, %H, %M, %S, each once"), Option::in_logs},
      {"where", "NAME=VALUE", "use only records with this value in this column or label; repeat it for other columns, or to allow more values",
       of_fit | of_run, pairs(a.fit.columns.where, "NAME=VALUE"), Option::in_logs},
      {"values,f", "FILE", "helm: a file of values; may be repeated, and later files win", of_import, texts(a.import_options.values)},
      {"chart-version", "VERSION", "the release of Camunda or of its chart (default: the one that the files name, else 8.9 or 8.7)", of_import,
       text(a.import_options.settings.chart_version, "8.5 8.6 8.7 8.8 8.9 8.10")},
      {"profile", "NAME", "kafka-kraft-4 imports only Kafka's controllers (default: the profile follows from the files)", of_import,
       text(
           a.import_options.settings.profile,
           [](std::string_view name) { return name == kafka_partitions_profile || name == kafka_controllers_profile; },
           "kafka-4 or kafka-kraft-4; other profiles follow from the files")},
      {"zones", "N", "how many zones each region has, if the files name no nodes (default: 3)", of_import,
       whole(a.import_options.settings.zones, 1, most_zones_of_a_region)},
      {"nodes", "N", "how many nodes the brokers have in all zones, if the files name none (default on Kubernetes: two for each broker)", of_import,
       whole(a.import_options.settings.nodes, 1, 10'000)},
      {"machine", "TYPE", "the machine type of the nodes, such as m6i.xlarge", of_import,
       text(a.import_options.settings.machine, is_place_name, "a machine type such as m6i.xlarge")},
      {"region", "NAME,...", "the region or its city, such as eu-central-1 or frankfurt; or one for each region", of_import,
       region_names(a.import_options.settings.regions)},
      {"load", "RATE", "process instances (Camunda) or log entries: 200/s, 20k/day, 5M/year or '100 tasks/s'", of_import,
       stated_load(a.import_options.load, 1'000'000)},
      {"tasks", "N", "the tasks of one process instance (default: 1)", of_import,
       count(a.import_options.tasks, 0, 10'000, "a number from 0 to 10,000")},
      {"base", "REVISION", "take the first side from git: the one scenario and its files at this revision, such as origin/main", of_compare,
       text(a.base, is_revision, "a revision of git such as origin/main; it cannot begin with '-'"), Option::recorded},
      {"gate", "", "end with exit code 5 if the second scenario is worse than the first", of_compare, flag(a.gate), Option::recorded},
      {"policy", "NAME", "safety: a gate that fails only if the installation is less safe; cost is reported", of_compare, gate_policy(a.gates, a.gate), Option::recorded},
      {"in-place", "", "let the policy judge the step from the first scenario to the second too, as --base does", of_compare,
       flag(a.gates.is_in_place), Option::recorded},
      {"confirm", "STEP,...", "tell the gate that a step was prepared (fewer-brokers) or a change reviewed (change:NAME); may be repeated",
       of_compare, confirmed_steps(a.gates), Option::recorded},
      {"fail-on", "METRIC,...",
       "judge only these, without default tolerances, or add them to the policy: metrics, patterns such as capability.*.uptime, load, spot, disks, "
       "alarms, expect; not-judged adds the changes that cannot be judged",
       of_compare, gated_metrics(a.gates), Option::recorded},
      {"tolerance", "METRIC=AMOUNT", "how much worse a metric may be, such as cost.month=5% or failover.p99=500ms; may be repeated", of_compare,
       tolerances(a.gates.tolerances), Option::recorded},
      {"enforce", "", "end with exit code 7 if a change that may matter is not judged, until --confirm names it", of_compare, flag(a.enforce), Option::recorded},
      {"all-changes", "", "count every unknown change as one that may matter, also outside data, quorum and capacity", of_compare,
       flag(a.gates.counts_all_changes), Option::recorded},
      {"strict", "", "end with exit code 7 if a difference is uncertain or a metric cannot be compared", of_compare, flag(a.gates.strict), Option::recorded},
      {"full", "", "print every row of the table, and all details below it", of_sweeps, flag(a.full), Option::in_output},
      {"full", "", "print all figures with their intervals and methods below the answer", of_showing & ~of_sweeps, flag(a.full), Option::in_output},
      {"section", "NAME", "print this table below the answer, such as load or cost; may be repeated", of_showing, texts(a.sections), Option::in_output},
      {"explain", "", "print every value of the scenario and its source", bit(Command::validate), flag(a.explain), Option::in_output},
      {"verbose", "", "log the chosen method, the reason, and the time of each step", all_commands, flag(a.verbose), Option::in_general},
      {"quiet,q", "", "print no progress and no warnings", all_commands, flag(a.quiet), Option::in_general},
      {"help,h", "", "print this help", all_commands, flag(a.help), Option::in_general},
  };
}

const std::vector<Option>& options() {
  static Arguments unused;
  static std::deque<std::string> helps;
  static const std::vector<Option> rows = [] {
    std::vector<Option> all;
    for (const Option& option : options_into(unused)) {
      all.push_back(option);
      if (option.second_name == nullptr) continue;
      const std::string& help = helps.emplace_back("the same as --" + std::string(long_name(option)));
      all.push_back({option.second_name, option.placeholder, help.c_str(), option.commands, option.value, option.traits});
    }
    return all;
  }();
  return rows;
}

// It is here because nines.html reads requirements without arguments.cpp.
bool Arguments::has_typed(std::string_view option) const { return std::find(typed.begin(), typed.end(), option) != typed.end(); }

std::string_view long_name(const Option& option) {
  const std::string_view name = option.name;
  return name.substr(0, name.find(','));
}

std::string_view short_name(const Option& option) {
  const std::string_view name = option.name;
  return name.substr(std::min(long_name(option).size() + 1, name.size()));
}

const Option* option_named(std::string_view name, unsigned of, const std::vector<Option>& among) {
  const auto found = std::find_if(among.begin(), among.end(), [&](const Option& option) {
    return (long_name(option) == name || (option.second_name != nullptr && option.second_name == name)) && (option.commands & of) != 0;
  });
  return found == among.end() ? nullptr : &*found;
}

std::vector<std::string> recorded_options(const std::vector<Option>& table, Command command) {
  std::vector<std::string> words;
  for (const Option& option : table) {
    if ((option.commands & bit(command)) == 0 || (option.traits & Option::recorded) == 0) continue;
    for (std::string& value : option.value.stored()) {
      words.push_back("--" + std::string(long_name(option)));
      if (option.placeholder[0] != '\0') words.push_back(std::move(value));
    }
  }
  return words;
}

}  // namespace nines::scenarios
