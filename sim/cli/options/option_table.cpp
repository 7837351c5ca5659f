#include "sim/cli/options/option_table.hpp"

#include <algorithm>
#include <deque>
#include <limits>

#include <arpa/inet.h>

#include "scenarios/reader/import/kafka/cluster.hpp"
#include "scenarios/reader/text/quantity.hpp"
#include "sim/cli/options/business_options.hpp"
#include "sim/cli/options/words.hpp"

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
constexpr unsigned of_judging = of_answering | of_advise | of_incident | of_sweeps | of_submit | bit(Command::validate);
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
      {"format", "KIND", "The output format: 'table' (default), 'json', 'jsonl', 'csv', 'markdown', 'junit' or 'github'", of_run | of_sweeps,
       choice(a.format, "table json jsonl csv markdown junit github"), Option::in_output},
      {"format", "KIND", "The output format: 'table' (default), 'json', 'markdown', 'mermaid' or 'dot'", bit(Command::explain),
       choice(a.format, "table json markdown mermaid dot"), Option::in_output},
      {"format", "KIND", "The output format: 'table' (default), 'json' or 'markdown'", of_advise, choice(a.format, "table json markdown"), Option::in_output},
      {"format", "KIND", "The output format: 'table' (default), 'json', 'csv' or 'markdown'. With --gate, you can also choose 'junit' or 'github'",
       of_compare, choice(a.format, "table json csv markdown junit github"), Option::in_output},
      {"format", "KIND", "The output format: 'table' (default), 'json', 'csv' or 'markdown'", of_incident | of_cost,
       choice(a.format, "table json csv markdown"), Option::in_output},
      {"format", "KIND", "The output format: 'table' (default), 'json', 'jsonl', 'csv' or 'markdown'",
       bit(Command::validate) | bit(Command::list) | bit(Command::version), choice(a.format, "table json jsonl csv markdown"), Option::in_output},
      {"format", "KIND", "The output format: 'table' (default) or 'json'", of_fuzz, choice(a.format, "table json"), Option::in_output},
      {"format", "KIND", "Choose 'json' (default) to print a JSON Schema for editors, or 'markdown' to print a reference page", bit(Command::schema),
       choice(a.format, "json markdown"), Option::in_output},
      {"out,o", "FILE",
       "Also write the result to FILE. The extension must be .html, .h5, .json, .jsonl, .csv, .md, .xml (JUnit) or .txt. You can repeat this option",
       of_run | bit(Command::merge), texts(a.answer_paths), Option::in_output},
      {"out,o", "FILE",
       "Also write the result to FILE. Use .h5, .csv or .jsonl to save all designs. Use .html (with charts), .json, .md, .txt or .xml (JUnit) to "
       "save the summary. You can repeat this option. nines records the sweep's progress in a journal next to the first output file",
       of_space, texts(a.answer_paths), Option::in_output},
      {"out,o", "FILE",
       "Also write the result to FILE. The extension must be .html (an animation), .h5, .json, .csv, .md or .txt. You can repeat this option",
       of_incident, texts(a.answer_paths), Option::in_output},
      {"out,o", "FILE",
       "Also write the outage to FILE. The extension must be .html (an animation), .json (the event log) or .txt. You can repeat this option",
       of_replay, texts(a.answer_paths), Option::in_output},
      {"outage", "N",
       "Show outage number N (default: the longest outage). Outages are numbered from 0 and listed in the 'outages' group of the result file",
       of_replay, whole<std::uint64_t>(a.replay.outage, 0, 1'000'000'000'000)},
      {"out,o", "FILE",
       "Also write the result to FILE. The extension must be .html, .json, .csv, .md or .txt. With --gate, you can also use .xml (JUnit). You can "
       "repeat this option",
       of_compare, texts(a.answer_paths), Option::in_output},
      {"out,o", "FILE",
       "Also write the result to FILE. Use .json, .md or .txt to save the explanation. Use .mmd (Mermaid) or .dot (Graphviz) to save the diagram. "
       "You can repeat this option",
       bit(Command::explain), texts(a.answer_paths), Option::in_output},
      {"out,o", "FILE", "Also write the bill to FILE. The extension must be .json, .csv, .md or .txt. You can repeat this option", of_cost,
       texts(a.answer_paths), Option::in_output},
      {"out,o", "FILE.html", "Write the HTML report to this file (default: report.html)", bit(Command::report), text(a.out), Option::in_output},
      {"write", "FILE",
       "Extract the scenario from a saved .h5 result and write it to FILE, instead of creating an HTML report. If the result comes from 'nines "
       "sweep' or 'nines advise', nines extracts the best design",
       bit(Command::report), text(a.write), Option::in_output},
      {"only", "POINT",
       "Choose which design --write extracts. Select it by number or by a sweep parameter, such as 'members=5'. You can repeat this option",
       bit(Command::report), texts(a.sweep.only), Option::in_output},
      {"format", "KIND",
       "Read a saved .h5 result and print its designs, instead of creating an HTML report. Choose 'csv' or 'jsonl' for all figures. Choose 'json' "
       "for the comparison table and each design's overall result",
       bit(Command::report), choice(a.format, "csv jsonl json"), Option::in_output},
      {"scorecard", "",
       "With '--format json', print each design's scorecard instead of the comparison table. A scorecard lists the design's metrics and shows how "
       "each failure affects clients and data",
       bit(Command::report), flag(a.full), Option::in_output},
      {"out,o", "FILE", "Write to FILE instead of standard output", of_import | of_init | bit(Command::schema), text(a.out), Option::in_output},
      {"cloud", "NAME", "The cloud provider: 'aws', 'azure', 'gcp' or 'hetzner' (default: inferred from the region)", of_needs,
       text(a.needs.cloud, "aws azure gcp hetzner"), shaping | Option::in_designs},
      {"region", "NAME", "The region or city in which the cluster runs, such as 'eu-central-1' or 'frankfurt'", of_needs, text(a.needs.region), requirement},
      {"regions", "NAME,...",
       "Additional regions that a design may use. By default, nines considers other regions only if one of your requirements calls for them", of_advise,
       list(
           a.needs.regions, [](std::string_view name) { return !name.empty(); }, "names of regions or cities, such as eu-west-1,paris"),
       shaping | Option::in_designs},
      {"data-in", "AREA", "Keep all data and backups within this area. Give 'eu' or a country, such as 'germany'", of_advise, text(business.data_in), requirement},
      {"load", "RATE",
       "The load, such as 200/s, 20k/day, 5M/year, '100 tasks/s' or 20MB/s (default: 100/s). For Camunda, 200/s means 200 process instances per "
       "second. For other products, it means 200 log entries per second",
       of_needs, stated_load(business.load), requirement},
      {"peak", "RATE", "The peak load that the cluster must sustain (default: 25% above --load)", of_needs, stated_load(business.peak), requirement},
      {"growth", "SHARE", "The yearly load growth, such as 40%. The recommendation then includes a three-year plan", of_advise,
       yearly_growth(a.needs.growth), requirement},
      {"busiest-day", "N", "The number of process instances on the busiest day, such as 150k", of_advise,
       count(business.busiest_day, 1, 8e9, "a number of instances, such as 150k"), requirement},
      {"busy-hours", "N", "The number of hours per day with traffic (default: 8 for a whole installation, otherwise 24)", of_advise,
       hours(business.busy_hours), requirement},
      {"working-days", "N", "The number of days per year with traffic (default: 250 for a whole installation, otherwise every day)", of_advise,
       count(business.working_days, 1, 366, "a number of days from 1 to 366"), requirement},
      {"tasks", "N",
       "The number of tasks per process instance (default: 1). If you are unsure, use 10. If your process calls other processes, include their "
       "instances in --load",
       of_needs, count(business.tasks, 0, 10'000, "a number from 0 to 10,000"), requirement},
      {"bpmn", "FILE",
       "Read the process from this BPMN file, and count its tasks and log records. If the process calls other processes, repeat the option for each "
       "of their files",
       of_advise, texts(business.bpmn), requirement},
      {"process", "ID", "The main process in the BPMN files (default: the first one that no other process calls)", of_advise, text(business.process_name), requirement},
      {"branch", "ID=SHARE",
       "The percentage of process instances that take a branch. ID names a sequence flow or a boundary event in the BPMN file. For example, "
       "'rejected=5%' means that 5% of instances follow the flow 'rejected'. You can repeat this option",
       of_advise, texts(business.branches), requirement},
      {"repeat", "ID=N", "How many times an activity runs. ID names a loop or a multi-instance activity in the BPMN file. You can repeat this option",
       of_advise, texts(business.repeats), requirement},
      {"payload", "SIZE", "The total size of the variables in one process instance, such as 11KB (default: 0.5KiB)", of_advise,
       payload(business.payload_bytes), requirement},
      {"duration", "TIME", "How long a process instance runs, such as 5days", of_advise,
       duration(business.runs_for, 1ms, century, "a duration such as 5days"), requirement},
      {"running", "N", "The number of process instances that run at the same time, such as 1M. Use this option instead of --duration", of_advise,
       count(business.running, 1, 1e10, "a number of instances, such as 1M"), requirement},
      {"whole", "",
       "Size the whole installation, not just the brokers. This includes components such as Elasticsearch and Keycloak. This option is implied by "
       "--budget, --tasks, --bpmn, --retention, --optimize-retention, --storage, --hosting and --with",
       of_advise, flag(business.whole), requirement},
      {"brokers-only", "", "Apply --budget only to the brokers, for example because the secondary storage already exists", of_needs,
       flag(business.brokers_only), Option::recorded | Option::in_requirements},
      {"retention", "TIME", "How long process history is kept (default: 30days). For Kafka, NATS and Redpanda, this option sets the message retention",
       of_advise, duration(business.retention, 1min, century, "a duration such as 30days"), requirement},
      {"optimize-retention", "TIME",
       "The retention period for Optimize data. It defaults to --retention if you set that option, and to 180days otherwise", of_advise,
       duration(business.optimize_retention, 1min, century, "a duration such as 180days"), requirement},
      {"storage", "KIND",
       "The secondary storage, which is the database that Camunda exports to. Choose 'elasticsearch', 'opensearch' or 'rdbms'. "
       "'postgresql' is an alias for 'rdbms'. By default, nines chooses the cheaper of Elasticsearch and PostgreSQL",
       of_needs, storage_kind(business.storage), requirement},
      {"hosting", "KIND",
       "Choose 'own' to run the secondary storage yourself, or 'managed' to use a managed service. The default is 'managed' if the cloud offers such "
       "a service",
       of_advise, choice(business.hosting, "own managed"), requirement},
      {"with", "NAME,...", "Additional components to include: 'optimize', 'web-modeler', 'console' or 'none'", of_advise,
       list(business.with, is_optional_program, "some of optimize, web-modeler and console, with commas between them"), requirement},
      {"latency", "TIME", "The maximum p99 latency of a process instance, such as 500ms. Time spent in job workers does not count", of_advise,
       duration(business.latency, 1ms, 24h, "a duration such as 500ms"), Option::recorded | Option::in_requirements},
      {"currency", "CODE",
       "The currency for the budget and all costs, such as EUR. By default, nines uses the currency of the budget or of the downtime cost. If "
       "neither "
       "specifies a currency, nines uses the currency of the price list",
       of_advise, text(business.currency, is_currency_code, "a currency such as EUR"), requirement},
      {"sites", "YAML", "Use your own data centres instead of a cloud. It is easier to describe them in a requirements file than on the command line", of_advise,
       yaml(premises, read_sites, &Premises::sites_text, "up to three sites, such as '{berlin: {halls: 2}, hamburg: {}, leipzig: {small: true}}'"),
       shaping | Option::in_designs},
      {"round-trips", "YAML", "The round-trip times between your data centres", of_advise,
       yaml(premises, read_round_trips, &Premises::trips_text, "a time such as 6ms, or '[{between: [berlin, hamburg], rtt: 6ms}]'"), shaping | Option::in_designs},
      {"machines", "YAML", "The machine types that are available in your data centres, with their prices", of_advise,
       yaml(premises, read_machines, &Premises::machines_text, "machines such as '{small: {cores: 4, memory: 16GiB, price: 120 EUR/month}}'"),
       shaping | Option::in_designs},
      {"disk-price", "AMOUNT", "The monthly price of 1 GiB of disk in your data centres (default: disks are included in the machine prices)",
       of_advise, disk_price(premises), shaping | Option::in_designs},
      {"uptime", "SHARE", "The required availability, such as 99.95%", of_needs,
       availability(a.needs.uptime, above_0, below_1, "a share of time below 100 %, such as 99.95%"), Option::recorded | Option::in_requirements},
      {"promise", "SHARE", "The monthly SLA, such as 99.9%. The cluster must meet this SLA in at least 19 out of 20 months", of_advise,
       availability(a.needs.promise, above_0, below_1, "a share of time below 100 %, such as 99.9%"), Option::recorded | Option::in_requirements},
      {"budget", "AMOUNT", "The highest acceptable monthly cost of the whole installation, such as 2000 or 2500EUR", of_needs, budget(a.needs.budget),
       Option::recorded | Option::in_requirements},
      {"downtime-cost", "AMOUNT",
       "The cost of one hour of downtime, such as 4000EUR. With this option, nines recommends the design with the lowest total annual cost, "
       "including the cost of downtime",
       of_advise, downtime_cost(business.downtime_cost), requirement},
      {"business-hours", "HOURS", "The hours during which downtime costs money, such as 8x5 or 'Mon-Fri 8-18' (default: 24x7)", of_advise,
       hours_of_week(business.business_hours), requirement},
      {"maintenance-window", "", "Assume that upgrades and patches run in a maintenance window, so their downtime costs nothing", of_advise,
       flag(business.has_maintenance_window), requirement},
      {"zones", "N", "The minimum number of zones (default: 3)", of_needs, whole(a.needs.zones, 1, most_zones_of_a_region), Option::recorded | Option::in_requirements},
      {"rpo", "TIME",
       "The RPO, such as 1h. It limits how much data may be lost when a zone or region is destroyed. Use 0s if no data may be lost. By default, "
       "nines accepts the loss of up to 24 hours of data, as with daily backups",
       of_advise, duration(a.needs.lost_data, 0s, century, "a duration such as 1h, or 0s"), shaping | Option::in_requirements, "max-loss"},
      {"rto", "TIME", "The RTO, such as 1h. It limits the mean time to recover after a zone or region is destroyed", of_advise,
       duration(a.needs.recovery, 0s, century, "a duration such as 1h"), Option::recorded | Option::in_requirements, "max-recovery"},
      {"rebuild", "TIME",
       "How long a Kafka broker may take to re-replicate its data after it loses its disk (default: 8h). This option applies only to Kafka",
       of_advise, duration(a.needs.rebuild, 1min, century, "a duration such as 24h"), shaping | Option::in_requirements},
      {"no-margin", "",
       "Drop the safety margin, and accept a design whose estimated throughput only just covers the load. By default, nines requires a design to "
       "sustain the load even at the low end of its estimated throughput range",
       of_advise, flag(a.needs.no_margin), requirement},
      {"platform", "NAME", "The platform: 'kubernetes' (default), 'openshift', 'vm' or 'bare-metal'. To compare several, separate them with commas",
       of_advise, platforms(a.needs), shaping | Option::in_designs},
      {"clients", "PLACE", "Where the clients run: 'inside' (default) or 'outside' the cluster's region", of_advise,
       text(a.needs.clients, "inside outside"), shaping | Option::in_designs},
      {"coverage", "HOURS", "The hours during which operators are on call (default: 24x7)", of_advise, text(a.needs.coverage, "24x7 16x7 12x5 8x5"),
       shaping | Option::in_designs},
      {"machine", "TYPE", "The machine type of the brokers (default: the cheapest one that sustains the load)", of_needs, text(a.needs.machine),
       shaping | Option::in_designs},
      {"profile", "NAME", "The product and its release (default: camunda-8.9)", of_needs, text(a.needs.profile, "@profiles"), shaping | Option::in_designs},
      {"cluster", "NAME", "The cluster to size, if the scenario has several (default: the first)", of_advise, text(a.needs.cluster), shaping | Option::in_designs},
      {"only", "PROPERTY=VALUE", "Consider only designs with this property, such as 'machine=m7i.xlarge' or 'replicas=3'. You can repeat this option",
       of_advise, texts(a.needs.only), Option::recorded | Option::in_designs},
      {"without", "PROPERTY=VALUE", "Exclude designs with this property, such as 'zones=2'. You can repeat this option", of_advise,
       texts(a.needs.without), Option::recorded | Option::in_designs},
      {"from", "FILE", "Reuse the designs that an earlier run saved with --out, and check them against new requirements. This avoids a new search",
       of_advise, text(a.from), Option::in_designs},
      {"out,o", "FILE",
       "Also write the result to FILE. Use .h5, .csv or .jsonl to save all designs. Use .html (with charts), .json, .md or .txt to save the "
       "recommendation. You can repeat this option",
       of_advise, texts(a.answer_paths), Option::in_output},
      {"space", "FILE", "Also write the candidate designs to a sweep file. You can then evaluate them on several hosts with 'nines sweep'", of_advise,
       text(a.space), Option::in_output},
      {"write", "FILE", "Write the recommended scenario to FILE (default: advice.yaml)", of_advise, text(a.write), Option::in_output},
      {"helm", "FILE",
       "Also write values for Camunda's Helm chart (Camunda 8.8 to 8.10) to FILE. A scenario that references FILE is saved in the same directory",
       of_needs | of_run | of_import, text(a.helm), Option::in_output},
      {"helm", "FILE",
       "Write values for Camunda's Helm chart (Camunda 8.8 to 8.10) to FILE. The values describe the design that the headline of the answer names",
       of_sweep, text(a.helm), Option::in_output},
      {"title", "TEXT",
       "The title of the three-page report for decision makers (the decision paper). To create that report, use '-o FILE.html' or '-o FILE.md'",
       of_advise | of_compare, text(a.paper_title), Option::recorded | Option::in_output},
      {"author", "NAME", "The author of the decision paper", of_advise | of_compare, text(a.paper_author), Option::recorded | Option::in_output},
      {"listen", "ADDRESS", "Listen on this IP address, such as 0.0.0.0 in a container. The default is 127.0.0.1, which only this machine can reach",
       of_serve, text(a.listen, is_listen_address, "an IP address such as 127.0.0.1 or 0.0.0.0")},
      {"port", "N", "Listen on this port. Use 0 for any free port. By default, nines uses port 9990, or a free port if 9990 is in use", of_serve,
       whole<std::uint16_t>(a.port, 0, 65'535)},
      {"max-time", "TIME", "Cancel a request after this time (default: 5min)", of_serve,
       duration(a.max_time, 1ms, 24h, "a duration from 1ms to 24h, such as 10min")},
      {"seconds", "N", "Stop after N seconds (default: 60, or no time limit if you give --seeds)", of_fuzz,
       parsed(a.max_time, read_plain_seconds, "a number of seconds")},
      {"seeds", "N", "Run N tests, each with a different random seed", of_fuzz, whole<std::uint64_t>(a.seeds, 1, 1'000'000'000'000)},
      {"fault", "MODE",
       "Simulate this failure, such as 'zone-outage', 'region-outage' or 'node-loss'. Run 'nines list faults' to see all failure modes", of_incident,
       text(a.incident.fault.mode), Option::recorded},
      {"for", "TIME", "How long the failure lasts (default: 5min)", of_incident,
       duration(a.incident.fault.lasts, 1ms, 120h, "a duration from 1ms to 5days"), Option::recorded},
      {"on", "PLACE",
       "Where the failure occurs, such as 'us-east-1/b', 'broker-1' or 'leader/zone'. To name two targets, separate them with a comma. By default, "
       "the failure hits the leader. For example, a zone failure hits the leader's zone",
       of_incident, text(a.incident.fault.on), Option::recorded},
      {"incident", "NAME",
       "Choose which of the scenario's incidents to simulate (default: the first one). If the scenario defines no incidents, nines simulates the "
       "loss of a zone",
       of_incident, text(a.incident.name), Option::recorded},
      {"length", "TIME", "How much time to simulate, such as 10min", of_incident, duration(a.incident.length, 1s, 168h, "a duration from 1s to 7days"), Option::recorded},
      {"rate", "RATE", "Send requests at this rate, such as 100/s or 1MB/s, regardless of how long the responses take", of_incident,
       sent_load(a.incident.rate), Option::recorded},
      {"clients", "N", "Generate the load with N clients instead of a fixed --rate. Each client waits for a response before it sends its next request",
       of_incident, whole(a.incident.clients, 1, 1'000'000), Option::recorded},
      {"flow-control", "off", "Turn off flow control. The cluster then accepts every request, no matter how many are already waiting", of_incident,
       single_word(a.incident.without_flow_control, "off"), Option::recorded},
      {"drill", "FILE",
       "Write instructions for a failure drill to FILE, in Markdown. They explain how to cause the chosen failure (--fault) in a real cluster, and "
       "what to expect",
       of_incident, text(a.observed.drill), Option::in_logs},
      {"observed", "FILE",
       "Compare the predicted effect of the failure (--fault) with a real request log. FILE is a CSV file with the columns 'sent_s', 'latency_s', "
       "'result' and 'client'",
       of_incident, text(a.observed.log), Option::in_logs},
      {"fault-at", "TIME",
       "When the failure began, relative to the first request in the log. By default, nines assumes that it began when requests started to fail or "
       "slow down",
       of_incident, duration(a.observed.fault_at, 0s, 24h, "a duration such as 60s"), Option::in_logs},
      {"column", "FIELD=COLUMN",
       "Map a column of your log to a field that nines expects. For example, 'sent=ts' reads the send time from your column 'ts'. The fields are "
       "'sent', 'latency', 'end', 'result' and 'client'. You can repeat this option",
       of_incident, request_columns(a.fit.columns), Option::in_logs},
      {"success", "RESULT,...",
       "The values in the result column that count as success, such as '200,404'. By default, nines accepts 'ok', 'true', 200 to 399 and similar "
       "values",
       of_incident,
       list(
           a.fit.columns.successes, [](std::string_view result) { return !result.empty(); }, "results such as 200,404"),
       Option::in_logs},
      {"observed", "FILE", "Compare the predicted downtime with a log of the cluster's real outages", of_run, text(a.observed.log), Option::in_logs},
      {"shortest", "TIME", "The shortest outage that your log records (default: 1min). Shorter outages are ignored in both the log and the prediction",
       of_run, duration(a.observed.shortest, 0s, 24h, "a duration such as 5min"), Option::in_logs},
      {"against", "reference", "Show only the deviations from Camunda's reference architecture, and the downtime that each deviation causes",
       bit(Command::explain), single_word(a.against_reference, "reference")},
      {"region", "NAME",
       "Move the cluster to another region or city, such as 'eu-central-1' or 'frankfurt'. Zone labels such as 'a' and 'b' do not change",
       of_changing, setting(a.settings, "region"), Option::in_scenario},
      {"rtt", "TIME",
       "Set the round-trip time between the cluster's regions, such as 80ms. For a single-region cluster, this sets the round-trip time between "
       "zones",
       of_changing, setting(a.settings, "rtt"), Option::in_scenario},
      {"machine", "TYPE", "Run the brokers on another machine type, such as m7i.xlarge", of_changing, setting(a.settings, "machine"), Option::in_scenario},
      {"load", "RATE",
       "The load, such as 200/s, 20k/day, 5M/year or '100 tasks/s'. For Camunda, 200/s means 200 process instances per second. For other products, "
       "it means 200 log entries per second",
       of_changing, setting(a.settings, "load"), Option::in_scenario},
      {"tasks", "N", "The number of tasks per process instance", of_changing, setting(a.settings, "tasks"), Option::in_scenario},
      {"set", "PATH=VALUE",
       "Change any value of the scenario, such as 'cluster.state=4GiB'. PATH can also be a short name, as in 'members=5'. The short names are "
       "'members', 'brokers', 'replicas', 'partitions', 'zones', 'regions' and 'election-timeout'. If you use a short name, nines also adjusts the "
       "values that depend on it, such as the number of nodes. Kafka's own setting names work too, such as 'min.insync.replicas=2'. You can repeat "
       "this option",
       of_changing, pairs(a.settings, "PATH=VALUE, for example cluster.replication=5"), Option::in_scenario},
      {"method", "KIND",
       "Choose 'simulate', 'exact', 'auto' or 'rare'. The default is 'simulate', or 'auto' if a simulation would be too slow to cover enough years. "
       "With 'exact', the result is computed analytically in about a second. With 'auto', "
       "nines uses 'exact' where possible, and simulates otherwise. Use 'rare' if failures are too infrequent to show up in an ordinary simulation",
       of_run, choice(a.method, "simulate exact auto rare"), Option::recorded | Option::in_method},
      {"method", "KIND",
       "Choose 'simulate', 'exact' or 'auto'. With 'exact', the results are computed analytically in about a second. With 'auto', nines uses 'exact' "
       "if that method supports every design, and simulates otherwise. The default is 'simulate', or 'auto' if you give --policy",
       of_compare, choice(a.method, "simulate exact auto"), Option::recorded | Option::in_method},
      {"method", "KIND",
       "Choose 'simulate', 'exact', 'auto' or 'adaptive'. With 'exact', the results are computed analytically. With 'auto', nines uses 'exact' if "
       "that method supports every design, and simulates otherwise. With 'adaptive', it evaluates all designs analytically and then simulates the "
       "best ones. The default is 'simulate' if the scenario has a 'sweep:' section. Otherwise, nines computes the results analytically where "
       "possible",
       of_space, choice(a.method, "simulate exact auto adaptive"), Option::recorded | Option::in_method},
      {"vary", "NAME=A,B,...",
       "Try each of these values. NAME is 'members', 'brokers', 'replicas', 'partitions', 'zones', 'regions', 'region', 'rtt', 'machine', 'load', "
       "'tasks' or 'election-timeout'. It can also be a Kafka setting such as 'acks', or the path of a scenario key. Repeat the option to vary "
       "several parameters. nines then tries every combination",
       of_space, assignments(a.sweep.varied, "NAME=VALUE,VALUE, for example members=3,5"), Option::recorded, "axis"},
      {"only", "POINT",
       "Evaluate only some of the designs. Select them by number or by a sweep parameter, such as 'members=5'. You can repeat this option", of_space,
       texts(a.sweep.only), Option::recorded},
      {"list", "", "Print the designs without evaluating them", of_sweep, flag(a.sweep.list)},
      {"dry-run", "", "Print the number of designs and the estimated run time, without running the sweep", of_sweep, flag(a.sweep.dry_run)},
      {"shard", "K/N",
       "Split the sweep into N shards, and run only shard K (default: the shard assigned by Slurm, Kubernetes or AWS Batch). Combine the shards with "
       "'nines merge'",
       of_sweep, parsed(a.sweep.shard, read_shard, "K/N, the K-th of N parts, such as 1/3")},
      {"shard", "K/N",
       "Split a batch of scenarios into N shards, and run only shard K (default: the shard assigned by Slurm, Kubernetes or AWS Batch). Combine the "
       "shards with 'nines merge'",
       of_run, parsed(a.sweep.shard, read_shard, "K/N, the K-th of N parts, such as 1/3"), Option::in_method},
      {"resume", "", "Resume a batch from its progress journal. Only new and changed files are evaluated", of_run, flag(a.sweep.resume), Option::in_method},
      {"keep-journal", "", "Keep the journal of a batch after the result is written", of_run, flag(a.sweep.keep_journal), Option::in_method},
      {"engine", "KIND", "Choose 'slurm' for a job array, or 'kubernetes' for an Indexed Job", of_submit, choice(a.submit.engine, "slurm kubernetes")},
      {"shards", "N", "Split the work into N shards. Choose N so that each shard runs for at least 30 seconds", of_submit, whole(a.submit.shards, 2u, most_shards)},
      {"image", "NAME", "The container image to run. It must have nines in its PATH", of_submit, text(a.submit.image)},
      {"storage-class", "NAME",
       "A storage class that provides a shared file system, so that the pods can run on several nodes. Without it, all pods run on one node",
       of_submit, text(a.submit.storage_class)},
      {"write", "FILE", "Write the design that the headline of the answer names to FILE, as a scenario", of_sweep, text(a.write), Option::in_output},
      {"metrics", "METRIC,...", "Show these columns in the table. Each entry is a metric, such as 'failover.p99', or a whole section, such as 'load'", of_sweeps,
       list(
           a.sweep.metrics, [](std::string_view name) { return !name.empty(); }, "names of metrics with commas between them"),
       Option::in_output},
      {"sort", "NAME",
       "Sort the table by a sweep parameter or a metric (default: cost). For a metric, the best value comes first. Append ':asc' or ':desc' to set "
       "the order",
       of_sweeps, text(a.sweep.sort), Option::in_output},
      {"pass", "KIND",
       "Choose whether all designs must pass or just one. With 'all', every design must meet the requirements under 'expect:'. With 'any', one "
       "design is enough. The default is 'all' if the scenario has a 'sweep:' section, and 'any' otherwise",
       of_sweeps | of_submit, choice(a.sweep.pass, "all any")},
      {"enforce", "", "Let the verdict decide the exit code. This is the default", of_judging | of_compare, default_flag(), Option::in_output},
      {"no-enforce", "",
       "Do not let the verdict decide the exit code. A design that cannot work, misses --slo or has unread settings then does not fail the command. "
       "A missed requirement still fails run, sweep and advise",
       of_judging, flag(a.no_enforce), Option::in_output},
      {"resume", "", "Resume an earlier sweep from its journal (the record of its progress)", of_sweep, flag(a.sweep.resume)},
      {"keep-journal", "", "Keep the journal (the record of the sweep's progress) after the result is written", of_sweep, flag(a.sweep.keep_journal)},
      {"years", "N", "How many years to simulate in each run", of_simulating | of_space, setting(a.settings, "simulation.years"), Option::in_method},
      {"replications", "R", "The number of independent simulation runs. This is not the replication factor", of_simulating | of_space,
       setting(a.settings, "simulation.replications"), Option::in_method},
      {"seed", "S", "The random seed, a whole number. The same seed gives the same result", of_answering | of_compare | of_incident | of_space,
       setting(a.settings, "simulation.seed"), Option::in_method},
      {"seed", "S", "The random seed, a whole number. The same seed gives the same result", of_fuzz, whole<std::uint64_t>(a.first_seed, 0, 1'000'000'000'000'000)},
      {"fidelity", "KIND",
       "Choose 'sleep' (default) to let the simulation skip idle periods, or 'full' to simulate every message. Both give the same result",
       of_simulating | of_space, setting(a.settings, "simulation.fidelity", "sleep full"), Option::in_method},
      {"jobs,j", "N", "Use N threads (default: one per processor). This does not change the result", all_commands, whole(a.jobs, 1, 1024), Option::in_general},
      {"profile", "NAME",
       "Test only this product profile. By default, nines tests all profiles, as well as random combinations of their Raft settings", of_fuzz,
       text(a.profile, "@profiles")},
      {"max-time", "TIME",
       "The wall-clock time limit, such as 60s. Within this limit, the simulation continues until every requirement under 'expect:' has passed or "
       "failed with statistical significance. If you pass several scenarios, the limit applies to each one",
       of_answering | of_compare | of_space, duration(a.max_time, 1ns, century, "a duration such as 60s or 10min"), Option::in_method},
      {"relative-error", "SHARE",
       "Simulate until the downtime estimate reaches this relative precision. For example, 5% means a confidence interval of plus or minus 5% of the "
       "estimated downtime",
       of_run, share(a.relative_error, 0.001, 1, "a share from 0.1% to 100%, for example 5%"), Option::recorded | Option::in_method},
      {"slo", "SHARE",
       "The SLO that determines the error budget, such as 99.95%. The default is the scenario's availability target ('uptime.all'), or 99.9% if the "
       "scenario sets no target",
       of_run, share(a.level, above_0, below_1, "a share of time between 0 and 100 %, for example 99.95%"), Option::recorded | Option::in_output},
      {"uptime", "SHARE",
       "The assumed availability, such as 99.95%. The bill then includes the expected cost of downtime. The scenario must set "
       "'operations.downtimeCost'",
       of_cost, share(a.uptime, 0, 1, "a share of time, for example 99.95%")},
      {"currency", "CODE", "Print costs in this currency, such as EUR", of_answering | of_compare | of_cost | of_space, currency(a.settings), Option::in_output},
      {"as-of", "DATE", "The reference date for detecting outdated prices (default: today). nines warns if a price is more than six months old",
       of_cost, parsed(a.as_of, cost::read_date, "a day such as 2026-07-20")},
      {"only-replication", "K", "Simulate only run K. Runs are numbered from 0. Use this option to reproduce a run that stopped with an error",
       of_run, whole<std::uint64_t>(a.only_replication, 0, 1'000'000'000'000), Option::recorded | Option::in_method},
      {"elements", "N",
       "How many nodes (or brokers, zones and so on) the log covers, including those that never failed. You can omit this option if the log covers "
       "just one system",
       of_fit, whole<std::uint64_t>(a.fit.elements, 1, 1'000'000'000)},
      {"window", "TIME",
       "How much time your incident log covers, such as 3years. You can omit this option if the log is the result of a Prometheus query",
       of_fit | of_run, duration(a.fit.window, 1ns, century, "a duration such as 3years or 90days"), Option::in_logs},
      {"scope", "KIND",
       "The failure domain of the logged incidents: 'broker', 'node', 'rack', 'zone', 'region' or 'cluster'. The default is 'node', or 'cluster' if "
       "the log records outages of a whole system",
       of_fit, text(a.fit.scope, "broker node rack zone region cluster")},
      {"effect", "KIND",
       "The effect of each logged failure. The default is 'stop', which means that the affected brokers crash and restart with their data intact",
       of_fit, text(a.fit.effect, "stop planned-stop pause cut cut-out cut-one-way cut-clients replace corrupt hung-disk export-stop")},
      {"column", "FIELD=COLUMN",
       "Map a column of your log to a field that nines expects. For example, 'start=opened' reads the start time from your column 'opened'. The "
       "fields are 'start', 'end', 'duration', 'element' and 'cause'. You can repeat this option",
       of_fit | of_run, columns(a.fit.columns), Option::in_logs},
      {"dates", "KIND",
       "How to read dates such as 03/04/2025: 'day-first', 'month-first' or 'year-first'. If the times in the log are plain numbers, give their "
       "unit, such as 'seconds' or 'days'. For a spreadsheet's serial dates, choose 'day-numbers'",
       of_fit | of_run | of_incident,
       choice(a.fit.columns.dates, "day-first month-first year-first day-numbers milliseconds seconds minutes hours days"), Option::in_logs},
      {"decimal", "MARK", "The decimal separator: 'point' or 'comma'. Use this option if the log has ambiguous numbers such as 1.250",
       of_fit | of_run | of_incident, choice(a.fit.columns.decimal, "point comma"), Option::in_logs},
      {"duration-unit", "UNIT",
       "The unit to assume for durations that have none, such as 'min'. By default, nines infers the unit from the column name", of_fit | of_run | of_incident,
       text(
           a.fit.columns.duration_unit, [](std::string_view unit) { return seconds_of(unit).has_value(); }, "a unit such as ms, s, min, h or days"),
       Option::in_logs},
      {"gaps", "KIND", "How to treat missing Prometheus samples: as 'unknown' (default), 'down' or 'up'", of_fit | of_run,
       choice(a.fit.columns.gaps, "unknown down up"), Option::in_logs},
      {"update", "",
       "Start from the failure rates in a catalogue (see --catalog) and adjust them to your log. By default, nines estimates the rates from the log "
       "alone. Use --update if the log has too few failures for a reliable estimate",
       of_fit, flag(a.fit.update)},
      {"catalog", "NAME", "The catalogue of failure rates to use with --update. Give a name or a file (default: 'public-cloud')", of_fit, text(a.fit.catalog)},
      {"open-until", "TIME", "If an outage in the log has no end time, assume that it ended at this time, such as 2025-12-31", of_fit | of_run,
       text(a.fit.columns.open_until), Option::in_logs},
      {"time-format", "FORMAT",
       "The timestamp format, such as '%m/%d/%Y %H:%M'. By default, nines detects ISO 8601, common date formats and Unix time", of_fit | of_run,
       text(a.fit.columns.time_format, is_time_format, "%Y or %y, %m, %d and, if there are any, %H, %M, %S, each once"), Option::in_logs},
      {"where", "NAME=VALUE",
       "Use only the records in which the column or label NAME equals VALUE. Repeat the option to filter on other columns or to allow more values",
       of_fit | of_run, pairs(a.fit.columns.where, "NAME=VALUE"), Option::in_logs},
      {"values,f", "FILE", "A Helm values file, for 'nines import helm'. You can repeat this option, and later files override earlier ones",
       of_import, texts(a.import_options.values)},
      {"chart-version", "VERSION",
       "The version of Camunda or of its Helm chart (default: the version in the imported files). If the files do not specify a version, nines "
       "infers it from the setting names",
       of_import, text(a.import_options.settings.chart_version, "8.5 8.6 8.7 8.8 8.9 8.10")},
      {"profile", "NAME", "The product to import (default: detected from the files). For Kafka, 'kafka-kraft-4' imports only the KRaft controllers", of_import,
       text(
           a.import_options.settings.profile,
           [](std::string_view name) { return name == kafka_partitions_profile || name == kafka_controllers_profile; },
           "kafka-4 or kafka-kraft-4; other profiles follow from the files")},
      {"zones", "N", "The number of zones per region, if the imported files list no nodes (default: 3)", of_import,
       whole(a.import_options.settings.zones, 1, most_zones_of_a_region)},
      {"nodes", "N",
       "The total number of nodes for the brokers, across all zones. Use this option if the imported files list no nodes. On Kubernetes, nines "
       "assumes two nodes per broker by default",
       of_import, whole(a.import_options.settings.nodes, 1, 10'000)},
      {"machine", "TYPE", "The machine type of the nodes, such as m6i.xlarge", of_import,
       text(a.import_options.settings.machine, is_place_name, "a machine type such as m6i.xlarge")},
      {"region", "NAME,...",
       "The region or city in which the cluster runs, such as 'eu-central-1' or 'frankfurt'. Separate several regions with commas", of_import,
       region_names(a.import_options.settings.regions)},
      {"load", "RATE",
       "The load, such as 200/s, 20k/day, 5M/year or '100 tasks/s'. For Camunda, 200/s means 200 process instances per second. For other products, "
       "it means 200 log entries per second",
       of_import, stated_load(a.import_options.load, 1'000'000)},
      {"tasks", "N", "The number of tasks per process instance (default: 1)", of_import,
       count(a.import_options.tasks, 0, 10'000, "a number from 0 to 10,000")},
      {"base", "REVISION", "Compare the scenario with the same file at this git revision, such as 'origin/main'", of_compare,
       text(a.base, is_revision, "a revision of git such as origin/main; it cannot begin with '-'"), Option::recorded},
      {"gate", "", "Exit with code 5 if the second scenario is worse than the first", of_compare, flag(a.gate), Option::recorded},
      {"policy", "NAME",
       "The policy that decides which regressions fail the check. The 'safety' policy fails only if the change increases the risk of data loss, "
       "downtime or overload. Cost changes are reported, but never cause a failure",
       of_compare, gate_policy(a.gates, a.gate), Option::recorded},
      {"in-place", "",
       "Check that you can safely migrate a running cluster from the first scenario to the second. This is the default with --policy, unless you "
       "compare two scenarios with different names",
       of_compare, flag(a.gates.is_in_place), Option::recorded},
      {"no-in-place", "", "Do not check the migration, because the two files describe unrelated clusters", of_compare, flag(a.no_in_place), Option::recorded},
      {"confirm", "STEP,...",
       "Allow a risky migration step, such as 'fewer-brokers', once you have prepared for it. If nines cannot assess a change, it reports the change "
       "with an ID. To accept the change after you have reviewed it, pass '--confirm change:ID'. You can repeat this option",
       of_compare, confirmed_steps(a.gates), Option::recorded},
      {"fail-on", "METRIC,...",
       "Choose what to check. List metric names, or patterns such as 'capability.*.uptime'. You can also list the built-in checks 'load', 'spot', "
       "'disks', 'alarms' and 'expect'. With --gate, nines checks only the items in this list. Any regression in them fails the check, unless it is "
       "within --tolerance. With --policy, nines checks your list in addition to the policy. Add 'not-judged' to also fail on any change that nines "
       "cannot assess",
       of_compare, gated_metrics(a.gates), Option::recorded},
      {"tolerance", "METRIC=AMOUNT",
       "Allow a metric to become worse by this amount, such as 'cost.month=5%' or 'failover.p99=500ms'. You can repeat this option", of_compare,
       tolerances(a.gates.tolerances), Option::recorded},
      {"no-enforce", "",
       "Fail only if a check of the gate fails. A change that nines cannot assess then passes, and so does a comparison in which no design fits",
       of_compare, flag(a.no_enforce), Option::recorded | Option::in_output},
      {"all-changes", "", "Flag every change that nines cannot assess. By default, it flags only changes that could affect data, quorum or capacity",
       of_compare, flag(a.gates.counts_all_changes), Option::recorded},
      {"strict", "", "Exit with code 7 if the comparison is statistically inconclusive, or if a metric cannot be compared", of_compare,
       flag(a.gates.strict), Option::recorded},
      {"full", "", "Print every row of the table, followed by all details", of_sweeps, flag(a.full), Option::in_output},
      {"full", "", "Also print every metric with its confidence interval and calculation method", of_showing & ~of_sweeps, flag(a.full), Option::in_output},
      {"full", "", "List all built-in scenarios, sweeps and catalogues", bit(Command::list), flag(a.full), Option::in_output},
      {"full", "", "Describe all commands and the exit codes", bit(Command::help), flag(a.full), Option::in_output},
      {"section", "NAME", "Also print the table with this name, such as 'load' or 'cost'. You can repeat this option", of_showing, texts(a.sections), Option::in_output},
      {"explain", "", "Print every value in the scenario, and where it comes from", bit(Command::validate), flag(a.explain), Option::in_output},
      {"verbose", "", "Log how long each step takes, and why each result was simulated or computed analytically", all_commands, flag(a.verbose), Option::in_general},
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
