#include "sim/cli/options/terms.hpp"
#include "scenarios/reader/text/strings.hpp"

#include <algorithm>
#include <iterator>

namespace nines::scenarios {
namespace {

constexpr Term rows[] = {
    {"The cluster", ""},
    {"region", "a cloud region, such as eu-central-1, or one of your own data centres"},
    {"zone", "a part of a region with its own power and network, such as a hall in a data centre"},
    {"site", "one of your own data centres, modelled as a region whose zones are its halls"},
    {"node", "a physical or virtual machine"},
    {"broker", "a server process of the cluster, which stores data and handles requests"},
    {"partition", "a shard of the data with its own log, independent of the other partitions"},
    {"replica", "a copy of a partition on one broker"},
    {"replication", "the number of replicas per partition (with 3 replicas, one can fail)"},
    {"leader", "the replica that accepts writes and sends them to the others, its followers"},
    {"quorum", "the majority of replicas that must store a write to commit it, such as 2 of 3"},
    {"learner", "a replica that receives the log but does not vote, also called a non-voter"},
    {"witness", "a replica that votes but never serves as the leader"},
    {"Raft", "the consensus protocol that elects leaders and keeps replicas consistent"},
    {"process instance", "one run of a process in Camunda, from its start to its end"},
    {"secondary storage", "the database that Camunda exports to, such as Elasticsearch"},
    {"Failures", ""},
    {"failure mode", "a kind of failure with its rate and duration, such as zone-outage"},
    {"failover", "the election of a new leader for a partition, which delays writes for seconds"},
    {"quorum loss", "too few replicas are up, so the partition stops until one of them returns"},
    {"downtime", "the time in which at least one partition does not accept writes"},
    {"systemic fault", "an operator error or a software bug that hits the whole cluster at once"},
    {"single point of failure", "a part whose failure alone stops the cluster"},
    {"incident", "a scripted series of failures that 'nines incident' simulates second by second"},
    {"keep-alive", "how long a client stays connected to an unresponsive server while requests fail"},
    {"Results", ""},
    {"board", "a table with one row per design that shows what you get for its price"},
    {"survives", "the cluster recovers with all its data and without manual intervention"},
    {"scorecard", "the figures of a design, and what each failure does to clients and data"},
    {"shortlist", "the valid designs that no other design beats across the whole scorecard"},
    {"uptime.all", "availability: the share of time in which every partition accepts writes"},
    {"requests.succeeded", "the share of commands that succeed on the first attempt, as used in an SLO"},
    {"uptime.any", "the share of time in which at least one partition accepts writes"},
    {"nines", "availability as a number: 3 nines are 99.9 %, 4 nines are 99.99 %"},
    {"demand_met", "the share of time in which the cluster sustains its full load"},
    {"throughput.zone_lost", "the load that the cluster still sustains after the worst-case loss of a zone"},
    {"throughput", "the highest load that the cluster sustains, in commands per second"},
    {"latency", "the time from a client's command to the response"},
    {"SLA", "service level agreement: the availability that you promise for each month"},
    {"SLO", "service level objective: the availability that you aim for"},
    {"error budget", "the downtime that an SLO allows, such as 22 minutes per month for 99.95 %"},
    {"p50, p99", "percentiles: 50 % of the values are below p50, and 99 % are below p99"},
    {"RTO, RPO", "how long a recovery takes, and how much of the latest data it loses"},
    {"95 % interval", "the statistical uncertainty of a simulation, which more simulation runs reduce"},
    {"range", "how far the result moves if failures are rarer or more frequent than assumed"},
    {"catalogue's range", "another name for 'range' (above), used in the tables that --full prints"},
    {"How it is computed", ""},
    {"scenario", "a file that describes a cluster, its load and what you expect of it"},
    {"expectation", "a requirement listed under 'expect:', which determines the exit code"},
    {"profile", "timers and rules of one product and version, such as camunda-8.9"},
    {"catalogue", "failure rates, prices, distances or machines, built in or in your own file"},
    {"replications", "how many times the scenario is simulated, each time with different random failures"},
    {"seed", "the number that determines all random failures, so that a run can be repeated"},
    {"fingerprint", "a checksum of everything that was simulated, which is equal for identical runs"},
};

std::string line_of(const Term& term) {
  constexpr std::size_t column = 26;
  std::string line = std::string("  ") + term.name;
  line.resize(std::max(line.size() + 2, column), ' ');
  return line + term.meaning + '\n';
}

bool is_same(std::string_view a, std::string_view b) { return lowered(a) == lowered(b); }

}  // namespace

std::span<const Term> terms() { return rows; }

std::string terms_text() {
  std::string out;
  for (const Term& term : rows) out += term.meaning[0] == '\0' ? (out.empty() ? "" : "\n") + std::string(term.name) + '\n' : line_of(term);
  return out;
}

std::optional<std::string> term_text(std::string_view name) {
  const auto found =
      std::find_if(std::begin(rows), std::end(rows), [&](const Term& term) { return term.meaning[0] != '\0' && is_same(term.name, name); });
  if (found == std::end(rows)) return std::nullopt;
  return std::string(found->name) + ": " + found->meaning + '\n';
}

}  // namespace nines::scenarios
