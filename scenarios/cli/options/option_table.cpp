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
      {"format", "KIND", "Print the result as table (default), json, jsonl, csv, markdown, junit or github", of_run | of_sweeps,
       choice(a.format, "table json jsonl csv markdown junit github"), Option::in_output},
      {"format", "KIND", "Print the result as table (default), json, markdown, mermaid or dot", bit(Command::explain),
       choice(a.format, "table json markdown mermaid dot"), Option::in_output},
      {"format", "KIND", "Print the result as table (default), json or markdown", of_advise, choice(a.format, "table json markdown"), Option::in_output},
      {"format", "KIND", "Print the result as table (default), json, csv or markdown. With --gate, you can also choose junit or github", of_compare,
       choice(a.format, "table json csv markdown junit github"), Option::in_output},
      {"format", "KIND", "Print the result as table (default), json, csv or markdown", of_incident | of_cost,
       choice(a.format, "table json csv markdown"), Option::in_output},
      {"format", "KIND", "Print the result as table (default), json, jsonl, csv or markdown",
       bit(Command::validate) | bit(Command::list) | bit(Command::version), choice(a.format, "table json jsonl csv markdown"), Option::in_output},
      {"format", "KIND", "Print the result as table (default) or json", of_fuzz, choice(a.format, "table json"), Option::in_output},
      {"format", "KIND", "Print a JSON Schema for editors (json, the default) or a reference page (markdown)", bit(Command::schema),
       choice(a.format, "json markdown"), Option::in_output},
      {"out,o", "FILE",
       "Also write the result to FILE, which ends in .html, .h5, .json, .jsonl, .csv, .md, .xml (JUnit) or .txt. You can repeat this option",
       of_run | bit(Command::merge), texts(a.answer_paths), Option::in_output},
      {"out,o", "FILE",
       "Also write all designs (.h5, .csv, .jsonl) or the summary (.html with charts, .json, .md, .txt, .xml for JUnit) to FILE. You can repeat "
       "this option. The journal is stored next to the first file",
       of_space, texts(a.answer_paths), Option::in_output},
      {"out,o", "FILE", "Also write the result to FILE, which ends in .html (an animation), .h5, .json, .csv, .md or .txt. You can repeat this option",
       of_incident, texts(a.answer_paths), Option::in_output},
      {"out,o", "FILE", "Also write the outage to FILE, which ends in .html (an animation), .json (the event log) or .txt. You can repeat this option",
       of_replay, texts(a.answer_paths), Option::in_output},
      {"outage", "N", "Show this outage (default: the longest). N is its row in the file's group 'outages', counted from 0", of_replay,
       whole<std::uint64_t>(a.replay.outage, 0, 1'000'000'000'000)},
      {"out,o", "FILE",
       "Also write the result to FILE, which ends in .html, .json, .csv, .md or .txt. With --gate, it can also end in .xml (JUnit). You can "
       "repeat this option",
       of_compare, texts(a.answer_paths), Option::in_output},
      {"out,o", "FILE",
       "Also write the result (.json, .md, .txt) or the diagram (.mmd for Mermaid, .dot for Graphviz) to FILE. You can repeat this option",
       bit(Command::explain), texts(a.answer_paths), Option::in_output},
      {"out,o", "FILE", "Also write the bill to FILE, which ends in .json, .csv, .md or .txt. You can repeat this option", of_cost,
       texts(a.answer_paths), Option::in_output},
      {"out,o", "FILE.html", "Write the page to this file (default: report.html)", bit(Command::report), text(a.out), Option::in_output},
      {"write", "FILE",
       "Write the scenario of an .h5 result to FILE instead of writing a page. For a result of sweep or advise, this is the best design",
       bit(Command::report), text(a.write), Option::in_output},
      {"only", "POINT", "Choose the design for --write by its number or by AXIS=VALUE. You can repeat this option", bit(Command::report),
       texts(a.sweep.only), Option::in_output},
      {"format", "KIND",
       "Print the designs in an .h5 result instead of writing a page. The formats csv and jsonl contain all figures, and json contains the "
       "verdicts and the board",
       bit(Command::report), choice(a.format, "csv jsonl json"), Option::in_output},
      {"scorecard", "", "With --format json, print the scorecard of each design instead of the board", bit(Command::report), flag(a.full), Option::in_output},
      {"out,o", "FILE", "Write to FILE instead of standard output", of_import | of_init | bit(Command::schema), text(a.out), Option::in_output},
      {"cloud", "NAME", "The cloud provider: aws, azure, gcp or hetzner (default: the provider of the region)", of_needs,
       text(a.needs.cloud, "aws azure gcp hetzner"), shaping | Option::in_designs},
      {"region", "NAME", "The region or city in which the cluster runs, such as eu-central-1 or frankfurt", of_needs, text(a.needs.region), requirement},
      {"regions", "NAME,...", "Other regions that a design may use (default: none, unless another requirement needs them)", of_advise,
       list(
           a.needs.regions, [](std::string_view name) { return !name.empty(); }, "names of regions or cities, such as eu-west-1,paris"),
       shaping | Option::in_designs},
      {"data-in", "AREA", "Keep the data and the backups in this area, which is eu or a country such as germany", of_advise, text(business.data_in), requirement},
      {"load", "RATE",
       "The load in process instances (Camunda) or log entries, such as 200/s, 20k/day, 5M/year, '100 tasks/s' or 20MB/s (default: 100/s)", of_needs,
       stated_load(business.load), requirement},
      {"peak", "RATE", "The peak load that the cluster must sustain (default: 25% above --load)", of_needs, stated_load(business.peak), requirement},
      {"growth", "SHARE", "The yearly growth of the load, such as 40%. The recommendation then includes a three-year plan", of_advise,
       yearly_growth(a.needs.growth), requirement},
      {"busiest-day", "N", "The number of instances on the busiest day, such as 150k", of_advise,
       count(business.busiest_day, 1, 8e9, "a number of instances, such as 150k"), requirement},
      {"busy-hours", "N", "The number of hours per day in which instances start (default: 8 when the whole installation is sized)", of_advise,
       hours(business.busy_hours), requirement},
      {"working-days", "N", "The number of days per year on which instances start (default: 250 when the whole installation is sized)", of_advise,
       count(business.working_days, 1, 366, "a number of days from 1 to 366"), requirement},
      {"tasks", "N", "The number of tasks per process instance (default: 1). If you do not know it, use 10. Include child instances in --load",
       of_needs, count(business.tasks, 0, 10'000, "a number from 0 to 10,000"), requirement},
      {"bpmn", "FILE", "Count the tasks and records of the process in this BPMN file. Repeat the option for each process that it calls", of_advise,
       texts(business.bpmn), requirement},
      {"process", "ID", "The process to use from the BPMN files (default: the first one that no other process calls)", of_advise,
       text(business.process_name), requirement},
      {"branch", "ID=SHARE",
       "The share of instances that follow a sequence flow or trigger a boundary event, such as rejected=5%. You can repeat this option", of_advise,
       texts(business.branches), requirement},
      {"repeat", "ID=N", "The number of times that a multi-instance or loop activity runs. You can repeat this option", of_advise, texts(business.repeats), requirement},
      {"payload", "SIZE", "The size of the variables of one instance, such as 11KB (default: 0.5KiB)", of_advise, payload(business.payload_bytes), requirement},
      {"duration", "TIME", "How long an instance runs, such as 5days", of_advise,
       duration(business.runs_for, 1ms, century, "a duration such as 5days"), requirement},
      {"running", "N", "The number of instances that run at the same time, such as 1M. Use it instead of --duration", of_advise,
       count(business.running, 1, 1e10, "a number of instances, such as 1M"), requirement},
      {"whole", "",
       "Size the whole installation, not only the brokers. This is implied by --tasks, --bpmn, --retention, --optimize-retention, --storage, "
       "--hosting and --with",
       of_advise, flag(business.whole), requirement},
      {"retention", "TIME", "How long the history is kept (default: 30days). For Kafka, NATS and Redpanda, this is the retention of messages",
       of_advise, duration(business.retention, 1min, century, "a duration such as 30days"), requirement},
      {"optimize-retention", "TIME", "How long Optimize keeps its history (default: --retention if you give it, otherwise 180days)", of_advise,
       duration(business.optimize_retention, 1min, century, "a duration such as 180days"), requirement},
      {"storage", "KIND", "The secondary storage: elasticsearch (default), opensearch or rdbms. You can write postgresql for rdbms", of_advise,
       storage_kind(business.storage), requirement},
      {"hosting", "KIND", "Whether you run the storage yourself (own) or use a managed service (managed, the default where the cloud offers one)",
       of_advise, choice(business.hosting, "own managed"), requirement},
      {"with", "NAME,...", "Additional components: optimize, web-modeler, console or none", of_advise,
       list(business.with, is_optional_program, "some of optimize, web-modeler and console, with commas between them"), requirement},
      {"latency", "TIME", "The limit for the p99 latency of an instance, such as 500ms. It excludes the time spent in job workers", of_advise,
       duration(business.latency, 1ms, 24h, "a duration such as 500ms"), Option::recorded | Option::in_requirements},
      {"currency", "CODE", "The currency of the budget and the bill, such as EUR (default: the currency of the budget or of the prices)", of_advise,
       text(business.currency, is_currency_code, "a currency such as EUR"), requirement},
      {"sites", "YAML", "Use your own data centres instead of a cloud. They are easier to describe in a requirements file", of_advise,
       yaml(premises, read_sites, &Premises::sites_text, "up to three sites, such as '{berlin: {halls: 2}, hamburg: {}, leipzig: {small: true}}'"),
       shaping | Option::in_designs},
      {"round-trips", "YAML", "The round-trip times between your data centres", of_advise,
       yaml(premises, read_round_trips, &Premises::trips_text, "a time such as 6ms, or '[{between: [berlin, hamburg], rtt: 6ms}]'"), shaping | Option::in_designs},
      {"machines", "YAML", "The machine types that are available in your data centres, with their prices", of_advise,
       yaml(premises, read_machines, &Premises::machines_text, "machines such as '{small: {cores: 4, memory: 16GiB, price: 120 EUR/month}}'"),
       shaping | Option::in_designs},
      {"disk-price", "AMOUNT", "The monthly price of 1 GiB of disk in your data centres (default: included in the prices of the machines)", of_advise,
       disk_price(premises), shaping | Option::in_designs},
      {"uptime", "SHARE", "The required availability, such as 99.95%", of_needs,
       availability(a.needs.uptime, above_0, below_1, "a share of time below 100 %, such as 99.95%"), Option::recorded | Option::in_requirements},
      {"promise", "SHARE", "The monthly availability that the cluster must reach in 95 of 100 months, such as 99.9%", of_advise,
       availability(a.needs.promise, above_0, below_1, "a share of time below 100 %, such as 99.9%"), Option::recorded | Option::in_requirements},
      {"budget", "AMOUNT", "The highest acceptable monthly cost, such as 2000 or 2500EUR", of_needs, budget(a.needs.budget), Option::recorded | Option::in_requirements},
      {"downtime-cost", "AMOUNT",
       "The cost of one hour of downtime, such as 4000EUR. The design with the lowest annual total of bill and downtime is then recommended",
       of_advise, downtime_cost(business.downtime_cost), requirement},
      {"business-hours", "HOURS", "The hours in which the cost of downtime applies, such as 8x5 or 'Mon-Fri 8-18' (default: 24x7)", of_advise,
       hours_of_week(business.business_hours), requirement},
      {"maintenance-window", "", "Assume that upgrades and patches happen at times when downtime costs nothing", of_advise,
       flag(business.has_maintenance_window), requirement},
      {"zones", "N", "The minimum number of zones (default: 3)", of_needs, whole(a.needs.zones, 1, most_zones_of_a_region), Option::recorded | Option::in_requirements},
      {"rpo", "TIME",
       "The RPO, such as 1h. It limits the data that may be lost when a zone or region is destroyed, and 0s allows no loss (default: daily "
       "backups)",
       of_advise, duration(a.needs.lost_data, 0s, century, "a duration such as 1h, or 0s"), shaping | Option::in_requirements, "max-loss"},
      {"rto", "TIME", "The RTO, such as 1h. It limits the mean time to recover after a zone or region is destroyed", of_advise,
       duration(a.needs.recovery, 0s, century, "a duration such as 1h"), Option::recorded | Option::in_requirements, "max-recovery"},
      {"no-margin", "", "Drop the safety margin, and accept a design whose estimated throughput only just covers the load", of_advise,
       flag(a.needs.no_margin), requirement},
      {"platform", "NAME", "The platform: kubernetes (default), openshift, vm or bare-metal. To compare several, separate them with commas",
       of_advise, platforms(a.needs), shaping | Option::in_designs},
      {"clients", "PLACE", "Whether the clients run inside the region (default) or outside", of_advise, text(a.needs.clients, "inside outside"),
       shaping | Option::in_designs},
      {"coverage", "HOURS", "The hours in which operators are on call (default: 24x7)", of_advise, text(a.needs.coverage, "24x7 16x7 12x5 8x5"),
       shaping | Option::in_designs},
      {"machine", "TYPE", "The machine type of the brokers (default: the cheapest one that sustains the load)", of_needs, text(a.needs.machine),
       shaping | Option::in_designs},
      {"profile", "NAME", "The product and its release (default: camunda-8.9)", of_needs, text(a.needs.profile, "@profiles"), shaping | Option::in_designs},
      {"cluster", "NAME", "The cluster to size, if the scenario has several (default: the first)", of_advise, text(a.needs.cluster), shaping | Option::in_designs},
      {"only", "PROPERTY=VALUE", "Consider only designs with this property, such as machine=m7i.xlarge or replicas=3. You can repeat this option",
       of_advise, texts(a.needs.only), Option::recorded | Option::in_designs},
      {"without", "PROPERTY=VALUE", "Exclude designs with this property, such as zones=2. You can repeat this option", of_advise,
       texts(a.needs.without), Option::recorded | Option::in_designs},
      {"from", "FILE", "Apply new requirements to the designs that an earlier run saved with --out, instead of searching again", of_advise,
       text(a.from), Option::in_designs},
      {"out,o", "FILE",
       "Also write all designs (.h5, .csv, .jsonl) or the recommendation (.html with charts, .json, .md, .txt) to FILE. You can repeat this "
       "option",
       of_advise, texts(a.answer_paths), Option::in_output},
      {"space", "FILE", "Also write the designs to FILE as a sweep, which 'nines sweep' can run on several machines", of_advise, text(a.space), Option::in_output},
      {"write", "FILE", "Write the recommended scenario to FILE (default: advice.yaml)", of_advise, text(a.write), Option::in_output},
      {"helm", "FILE", "Also write values for Camunda's Helm chart (8.8 to 8.10) to FILE. A scenario that reads them is written next to it",
       of_needs | of_run | of_import, text(a.helm), Option::in_output},
      {"helm", "FILE", "Write the cheapest design that meets all expectations to FILE, as values for Camunda's Helm chart (8.8 to 8.10)", of_sweep,
       text(a.helm), Option::in_output},
      {"title", "TEXT", "The title of the decision paper that -o FILE.html or -o FILE.md writes", of_advise | of_compare, text(a.paper_title),
       Option::recorded | Option::in_output},
      {"author", "NAME", "The author of the decision paper", of_advise | of_compare, text(a.paper_author), Option::recorded | Option::in_output},
      {"listen", "ADDRESS", "Listen on this IP address, such as 0.0.0.0 in a container (default: 127.0.0.1, which only this machine can reach)",
       of_serve, text(a.listen, is_listen_address, "an IP address such as 127.0.0.1 or 0.0.0.0")},
      {"port", "N", "Listen on this port, or on any free port if N is 0 (default: 9990, or a free port if that one is in use)", of_serve,
       whole<std::uint16_t>(a.port, 0, 65'535)},
      {"max-time", "TIME", "Cancel a request after this time (default: 5min)", of_serve,
       duration(a.max_time, 1ms, 24h, "a duration from 1ms to 24h, such as 10min")},
      {"seconds", "N", "Search for N seconds, unless --seeds is given (default: 60)", of_fuzz,
       parsed(a.max_time, read_plain_seconds, "a number of seconds")},
      {"seeds", "N", "Run N seeds, each of them once", of_fuzz, whole<std::uint64_t>(a.seeds, 1, 1'000'000'000'000)},
      {"fault", "MODE", "Simulate this failure, such as zone-outage, region-outage or node-loss. 'nines list faults' shows all failure modes",
       of_incident, text(a.incident.fault.mode), Option::recorded},
      {"for", "TIME", "How long the failure lasts (default: 5min)", of_incident,
       duration(a.incident.fault.lasts, 1ms, 120h, "a duration from 1ms to 5days"), Option::recorded},
      {"on", "PLACE",
       "Where the failure occurs, such as us-east-1/b, broker-1 or leader/zone. Separate two places with a comma (default: the leader, or "
       "its node, zone or region)",
       of_incident, text(a.incident.fault.on), Option::recorded},
      {"incident", "NAME", "Simulate this incident of the scenario (default: its first incident, or the loss of a zone if it has none)", of_incident,
       text(a.incident.name), Option::recorded},
      {"length", "TIME", "How much time to simulate, such as 10min", of_incident, duration(a.incident.length, 1s, 168h, "a duration from 1s to 7days"), Option::recorded},
      {"rate", "RATE", "Send requests at this rate, such as 100/s or 1MB/s, regardless of how long the responses take", of_incident,
       sent_load(a.incident.rate), Option::recorded},
      {"clients", "N", "Send the load from N clients that each wait for a response before they send again. Use it instead of --rate", of_incident,
       whole(a.incident.clients, 1, 1'000'000), Option::recorded},
      {"flow-control", "off", "Turn off flow control, so that every request is accepted however many are waiting", of_incident,
       single_word(a.incident.without_flow_control, "off"), Option::recorded},
      {"drill", "FILE", "Write a drill in Markdown to FILE. It explains how to cause --fault in a real cluster, and what to expect", of_incident,
       text(a.observed.drill), Option::in_logs},
      {"observed", "FILE",
       "Compare the forecast for --fault with a request log. FILE is a CSV file with the columns sent_s, latency_s, result and client", of_incident,
       text(a.observed.log), Option::in_logs},
      {"fault-at", "TIME", "When the failure began, counted from the first request (default: at the first failed or slow request)", of_incident,
       duration(a.observed.fault_at, 0s, 24h, "a duration such as 60s"), Option::in_logs},
      {"column", "WHAT=NAME", "The name of the column that contains sent, latency, end, result or client. You can repeat this option", of_incident,
       request_columns(a.fit.columns), Option::in_logs},
      {"success", "RESULT,...", "The results that count as success, such as 200,404 (default: ok, true, 200 to 399 and similar values)", of_incident,
       list(
           a.fit.columns.successes, [](std::string_view result) { return !result.empty(); }, "results such as 200,404"),
       Option::in_logs},
      {"observed", "FILE", "Compare the forecast with a log of the cluster's real outages", of_run, text(a.observed.log), Option::in_logs},
      {"shortest", "TIME", "The shortest outage that the log records (default: 1min)", of_run,
       duration(a.observed.shortest, 0s, 24h, "a duration such as 5min"), Option::in_logs},
      {"against", "reference", "List only the differences from the reference architecture, with the downtime that each one causes",
       bit(Command::explain), single_word(a.against_reference, "reference")},
      {"region", "NAME", "Move the cluster to another region or city, such as eu-central-1 or frankfurt. The zones keep their names", of_changing,
       setting(a.settings, "region"), Option::in_scenario},
      {"rtt", "TIME", "Set the round-trip time between the cluster's regions, such as 80ms. If the cluster has one region, this applies to its zones",
       of_changing, setting(a.settings, "rtt"), Option::in_scenario},
      {"machine", "TYPE", "Run the brokers on another machine type, such as m7i.xlarge", of_changing, setting(a.settings, "machine"), Option::in_scenario},
      {"load", "RATE", "The load in process instances (Camunda) or log entries, such as 200/s, 20k/day, 5M/year or '100 tasks/s'", of_changing,
       setting(a.settings, "load"), Option::in_scenario},
      {"tasks", "N", "The number of tasks per process instance", of_changing, setting(a.settings, "tasks"), Option::in_scenario},
      {"set", "PATH=VALUE",
       "Change any value of the scenario, such as cluster.state=4GiB. The short names members, brokers, replicas, partitions, zones, regions "
       "and election-timeout also adjust related values, as in members=5. Kafka's own setting names work too, such as min.insync.replicas=2. "
       "You can repeat this option",
       of_changing, pairs(a.settings, "PATH=VALUE, for example cluster.replication=5"), Option::in_scenario},
      {"method", "KIND",
       "Choose simulate (default), exact, auto or rare. The method exact computes the result analytically in about a second, and auto uses it "
       "where possible. The method rare estimates failures that a simulation almost never sees",
       of_run, choice(a.method, "simulate exact auto rare"), Option::recorded | Option::in_method},
      {"method", "KIND",
       "Choose simulate (default), exact or auto. The method exact computes the results analytically in about a second, and auto uses it if it "
       "works for all designs",
       of_compare, choice(a.method, "simulate exact auto"), Option::recorded | Option::in_method},
      {"method", "KIND",
       "Choose simulate (default), exact, auto or adaptive. The method exact computes the results analytically, and is the default if only "
       "--vary defines the sweep. The method auto uses it if it works for all designs. The method adaptive computes all designs analytically "
       "and simulates the best ones",
       of_space, choice(a.method, "simulate exact auto adaptive"), Option::recorded | Option::in_method},
      {"vary", "NAME=A,B,...",
       "Try each of these values. NAME is members, brokers, replicas, partitions, zones, regions, region, rtt, machine, load, tasks, "
       "election-timeout, a Kafka setting such as acks, or the path of a scenario key. Repeat the option to try all combinations",
       of_space, assignments(a.sweep.varied, "NAME=VALUE,VALUE, for example members=3,5"), Option::recorded, "axis"},
      {"only", "POINT", "Evaluate only the design with this number, or the designs with AXIS=VALUE. You can repeat this option", of_space,
       texts(a.sweep.only), Option::recorded},
      {"list", "", "Print the designs without evaluating them", of_sweep, flag(a.sweep.list)},
      {"dry-run", "", "Print the number of designs and the estimated run time, without running the sweep", of_sweep, flag(a.sweep.dry_run)},
      {"shard", "K/N", "Run part K of N (default: the part that Slurm, Kubernetes or AWS Batch assigns). Combine the parts with 'nines merge'",
       of_sweep, parsed(a.sweep.shard, read_shard, "K/N, the K-th of N parts, such as 1/3")},
      {"shard", "K/N",
       "Run part K of N of a batch (default: the part that Slurm, Kubernetes or AWS Batch assigns). Combine the parts with 'nines merge'", of_run,
       parsed(a.sweep.shard, read_shard, "K/N, the K-th of N parts, such as 1/3"), Option::in_method},
      {"resume", "", "Continue a batch from its journal, and evaluate only new and changed files", of_run, flag(a.sweep.resume), Option::in_method},
      {"keep-journal", "", "Keep the journal of a batch after the result is written", of_run, flag(a.sweep.keep_journal), Option::in_method},
      {"engine", "KIND", "Choose slurm for a job array, or kubernetes for an Indexed Job", of_submit, choice(a.submit.engine, "slurm kubernetes")},
      {"shards", "N", "Split the work into N parts. Each part should run for at least 30 seconds", of_submit, whole(a.submit.shards, 2u, most_shards)},
      {"image", "NAME", "The container image, which must have nines in its PATH", of_submit, text(a.submit.image)},
      {"storage-class", "NAME",
       "A storage class for a shared file system, which lets the pods run on several nodes (default: all pods run on one node)", of_submit,
       text(a.submit.storage_class)},
      {"write", "FILE", "Write the scenario of the cheapest design that meets all expectations to FILE", of_sweep, text(a.write), Option::in_output},
      {"metrics", "METRIC,...", "Show these columns in the table. Name metrics such as failover.p99, or sections such as load", of_sweeps,
       list(
           a.sweep.metrics, [](std::string_view name) { return !name.empty(); }, "names of metrics with commas between them"),
       Option::in_output},
      {"sort", "NAME", "Sort the table by an axis, or by a metric with the best value first (default: cost). Append :asc or :desc to set the order",
       of_sweeps, text(a.sweep.sort), Option::in_output},
      {"pass", "KIND",
       "Exit with code 0 if all designs meet the expectations (all, the default) or if at least one does (any). If only --vary defines the "
       "sweep, the default is any",
       of_sweeps | of_submit, choice(a.sweep.pass, "all any")},
      {"enforce", "",
       "Base the exit code and the JUnit report on the verdict. A design that cannot work or is not supported then also exits with code 4",
       of_run | of_sweeps | of_submit, flag(a.enforce)},
      {"resume", "", "Continue an earlier sweep from its journal", of_sweep, flag(a.sweep.resume)},
      {"keep-journal", "", "Keep the journal after the result is written", of_sweep, flag(a.sweep.keep_journal)},
      {"years", "N", "The number of years that each replication simulates", of_simulating | of_space, setting(a.settings, "simulation.years"), Option::in_method},
      {"replications", "R", "The number of replications (independent simulation runs)", of_simulating | of_space,
       setting(a.settings, "simulation.replications"), Option::in_method},
      {"seed", "S", "The random seed, a whole number. The same seed gives the same result", of_answering | of_compare | of_incident | of_space,
       setting(a.settings, "simulation.seed"), Option::in_method},
      {"seed", "S", "The random seed, a whole number. The same seed gives the same result", of_fuzz, whole<std::uint64_t>(a.first_seed, 0, 1'000'000'000'000'000)},
      {"fidelity", "KIND", "Choose sleep (default) to skip idle periods, or full to simulate every message. Both give the same result",
       of_simulating | of_space, setting(a.settings, "simulation.fidelity", "sleep full"), Option::in_method},
      {"jobs,j", "N", "Use N threads (default: one per processor). This does not change the result", all_commands, whole(a.jobs, 1, 1024), Option::in_general},
      {"profile", "NAME", "Test only this product profile (default: all profiles, and random mixtures of their rules)", of_fuzz,
       text(a.profile, "@profiles")},
      {"max-time", "TIME",
       "Stop after this time, such as 60s. Until then, the simulation continues while an expectation is undecided. In a batch, the limit "
       "applies to each scenario",
       of_answering | of_compare | of_space, duration(a.max_time, 1ns, century, "a duration such as 60s or 10min"), Option::in_method},
      {"relative-error", "SHARE", "Simulate until the relative error of the downtime is below this limit, such as 5%", of_run,
       share(a.relative_error, 0.001, 1, "a share from 0.1% to 100%, for example 5%"), Option::recorded | Option::in_method},
      {"slo", "SHARE", "The SLO for the error budget, such as 99.95% (default: the scenario's expectation for uptime.all, or 99.9%)", of_run,
       share(a.level, above_0, below_1, "a share of time between 0 and 100 %, for example 99.95%"), Option::recorded | Option::in_output},
      {"uptime", "SHARE", "Add the expected cost of downtime at this availability, such as 99.95%. The scenario must set operations.downtimeCost",
       of_cost, share(a.uptime, 0, 1, "a share of time, for example 99.95%")},
      {"currency", "CODE", "Print costs in this currency, such as EUR", of_answering | of_compare | of_cost | of_space, currency(a.settings), Option::in_output},
      {"as-of", "DATE", "Warn about prices that are more than six months old on this date (default: today)", of_cost,
       parsed(a.as_of, cost::read_date, "a day such as 2026-07-20")},
      {"only-replication", "K", "Run only replication K, counted from 0. Use it to reproduce a replication that failed", of_run,
       whole<std::uint64_t>(a.only_replication, 0, 1'000'000'000'000), Option::recorded | Option::in_method},
      {"elements", "N",
       "The number of elements, such as nodes, that the log covers. Include those that never failed (default: 1 if the log names none)", of_fit,
       whole<std::uint64_t>(a.fit.elements, 1, 1'000'000'000)},
      {"window", "TIME", "The period that the log covers, such as 3years. A Prometheus query already contains it", of_fit | of_run,
       duration(a.fit.window, 1ns, century, "a duration such as 3years or 90days"), Option::in_logs},
      {"scope", "KIND",
       "The kind of element in the log: broker, node (default), rack, zone, region or cluster. For a log of a whole system, the default is "
       "cluster",
       of_fit, text(a.fit.scope, "broker node rack zone region cluster")},
      {"effect", "KIND", "The effect of a failure on an element (default: stop)", of_fit,
       text(a.fit.effect, "stop planned-stop pause cut cut-out cut-one-way cut-clients replace corrupt hung-disk export-stop")},
      {"column", "WHAT=NAME", "The name of the column that contains start, end, duration, element or cause. You can repeat this option",
       of_fit | of_run, columns(a.fit.columns), Option::in_logs},
      {"dates", "KIND",
       "How to read dates such as 03/04/2025: day-first, month-first or year-first. For numbers, choose day-numbers (spreadsheets) or a unit "
       "such as seconds or days",
       of_fit | of_run | of_incident,
       choice(a.fit.columns.dates, "day-first month-first year-first day-numbers milliseconds seconds minutes hours days"), Option::in_logs},
      {"decimal", "MARK", "The decimal mark, point or comma. Give it if the log has ambiguous numbers such as 1.250", of_fit | of_run | of_incident,
       choice(a.fit.columns.decimal, "point comma"), Option::in_logs},
      {"duration-unit", "UNIT", "The unit of durations such as 90 or 1:30 (default: the unit in the column's name)", of_fit | of_run | of_incident,
       text(
           a.fit.columns.duration_unit, [](std::string_view unit) { return seconds_of(unit).has_value(); }, "a unit such as ms, s, min, h or days"),
       Option::in_logs},
      {"gaps", "KIND", "Count missing Prometheus samples as unknown (default), down or up", of_fit | of_run,
       choice(a.fit.columns.gaps, "unknown down up"), Option::in_logs},
      {"update", "", "Update the catalogue's failure rates with the log, instead of using the log alone. Use it for logs with few failures", of_fit,
       flag(a.fit.update)},
      {"catalog", "NAME", "The name or file of the failure catalogue to update (default: public-cloud)", of_fit, text(a.fit.catalog)},
      {"open-until", "TIME", "Assume that outages without an end lasted until this time, such as 2025-12-31", of_fit | of_run,
       text(a.fit.columns.open_until), Option::in_logs},
      {"time-format", "FORMAT", "The format of times, such as '%m/%d/%Y %H:%M' (default: ISO 8601, common date formats or seconds)", of_fit | of_run,
       text(a.fit.columns.time_format, is_time_format, "%Y or %y, %m, %d and, if there are any, %H, %M, %S, each once"), Option::in_logs},
      {"where", "NAME=VALUE",
       "Use only records with this value in this column or label. Repeat the option to filter other columns or to allow more values", of_fit | of_run,
       pairs(a.fit.columns.where, "NAME=VALUE"), Option::in_logs},
      {"values,f", "FILE", "A Helm values file, for 'nines import helm'. You can repeat this option, and later files override earlier ones",
       of_import, texts(a.import_options.values)},
      {"chart-version", "VERSION", "The version of Camunda or of its Helm chart (default: the version in the files, otherwise 8.9 or 8.7)", of_import,
       text(a.import_options.settings.chart_version, "8.5 8.6 8.7 8.8 8.9 8.10")},
      {"profile", "NAME", "Choose kafka-kraft-4 to import only Kafka's controllers (default: the profile is detected from the files)", of_import,
       text(
           a.import_options.settings.profile,
           [](std::string_view name) { return name == kafka_partitions_profile || name == kafka_controllers_profile; },
           "kafka-4 or kafka-kraft-4; other profiles follow from the files")},
      {"zones", "N", "The number of zones per region, if the files list no nodes (default: 3)", of_import,
       whole(a.import_options.settings.zones, 1, most_zones_of_a_region)},
      {"nodes", "N", "The number of broker nodes in all zones together, if the files list none (default on Kubernetes: two per broker)", of_import,
       whole(a.import_options.settings.nodes, 1, 10'000)},
      {"machine", "TYPE", "The machine type of the nodes, such as m6i.xlarge", of_import,
       text(a.import_options.settings.machine, is_place_name, "a machine type such as m6i.xlarge")},
      {"region", "NAME,...",
       "The region or city in which the cluster runs, such as eu-central-1 or frankfurt. For several regions, give one name for each", of_import,
       region_names(a.import_options.settings.regions)},
      {"load", "RATE", "The load in process instances (Camunda) or log entries, such as 200/s, 20k/day, 5M/year or '100 tasks/s'", of_import,
       stated_load(a.import_options.load, 1'000'000)},
      {"tasks", "N", "The number of tasks per process instance (default: 1)", of_import,
       count(a.import_options.tasks, 0, 10'000, "a number from 0 to 10,000")},
      {"base", "REVISION", "Compare the scenario with its own version at this git revision, such as origin/main", of_compare,
       text(a.base, is_revision, "a revision of git such as origin/main; it cannot begin with '-'"), Option::recorded},
      {"gate", "", "Exit with code 5 if the second scenario is worse than the first", of_compare, flag(a.gate), Option::recorded},
      {"policy", "NAME",
       "Choose safety for a gate that fails only if the installation becomes less safe. Changes in cost are reported, but do not fail it", of_compare,
       gate_policy(a.gates, a.gate), Option::recorded},
      {"in-place", "",
       "Also check that a running cluster can be changed safely from the first scenario to the second. With --base, the policy always checks "
       "this",
       of_compare, flag(a.gates.is_in_place), Option::recorded},
      {"confirm", "STEP,...",
       "Confirm that you prepared a step (such as fewer-brokers) or reviewed a change (change:NAME). You can repeat this option", of_compare,
       confirmed_steps(a.gates), Option::recorded},
      {"fail-on", "METRIC,...",
       "Check only these items, without the default tolerances. With --policy, check them in addition. Name metrics, patterns such as "
       "capability.*.uptime, or the checks load, spot, disks, alarms and expect. The item not-judged adds the changes that cannot be judged",
       of_compare, gated_metrics(a.gates), Option::recorded},
      {"tolerance", "METRIC=AMOUNT",
       "Allow a metric to become worse by this amount, such as cost.month=5% or failover.p99=500ms. You can repeat this option", of_compare,
       tolerances(a.gates.tolerances), Option::recorded},
      {"enforce", "", "Exit with code 7 if a change may matter but cannot be judged, until you name it with --confirm", of_compare, flag(a.enforce), Option::recorded},
      {"all-changes", "", "Assume that every unknown change may matter, even if it does not concern data, quorum or capacity", of_compare,
       flag(a.gates.counts_all_changes), Option::recorded},
      {"strict", "", "Exit with code 7 if a difference is uncertain or a metric cannot be compared", of_compare, flag(a.gates.strict), Option::recorded},
      {"full", "", "Print every row of the table, followed by all details", of_sweeps, flag(a.full), Option::in_output},
      {"full", "", "Also print all figures, with their confidence intervals and methods", of_showing & ~of_sweeps, flag(a.full), Option::in_output},
      {"full", "", "Also list the other scenarios, the sweeps and all catalogues", bit(Command::list), flag(a.full), Option::in_output},
      {"full", "", "Describe all commands and the exit codes", bit(Command::help), flag(a.full), Option::in_output},
      {"section", "NAME", "Also print this table, such as load or cost. You can repeat this option", of_showing, texts(a.sections), Option::in_output},
      {"explain", "", "Print every value of the scenario with its source", bit(Command::validate), flag(a.explain), Option::in_output},
      {"verbose", "", "Log which method was chosen and why, and how long each step took", all_commands, flag(a.verbose), Option::in_general},
      {"quiet,q", "", "Do not print progress or warnings", all_commands, flag(a.quiet), Option::in_general},
      {"help,h", "", "Print this help", all_commands, flag(a.help), Option::in_general},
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
      const std::string& help = helps.emplace_back("The same as --" + std::string(long_name(option)));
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
