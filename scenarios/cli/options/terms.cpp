#include "scenarios/cli/options/terms.hpp"

#include <algorithm>
#include <iterator>

namespace nines::scenarios {
namespace {

constexpr Term rows[] = {
    {"The cluster", ""},
    {"region", "a location of a cloud provider, such as eu-central-1, or one of your sites"},
    {"zone", "a part of a region with its own power and network, such as a hall of a site"},
    {"site", "a data centre of your own; write it as a region, and its halls as zones"},
    {"node", "a physical or virtual machine"},
    {"broker", "a server process of the cluster; it stores data and answers requests"},
    {"partition", "a part of the data with a log of its own; partitions work in parallel"},
    {"replica", "a copy of a partition on one broker"},
    {"replication", "how many replicas each partition has: with 3, one of them can fail"},
    {"leader", "the replica that accepts writes and sends them to the others, its followers"},
    {"quorum", "the majority of replicas that must store a write before it counts: 2 of 3"},
    {"learner", "a replica that gets the log and does not vote; also called non-voter"},
    {"witness", "a replica that votes and never leads"},
    {"Raft", "the protocol that elects leaders and keeps replicas equal"},
    {"process instance", "one run of a process in Camunda, from its start to its end"},
    {"secondary storage", "the database that Camunda exports to, such as Elasticsearch"},
    {"What fails", ""},
    {"failure mode", "a kind of failure with its rate and duration, such as zone-outage"},
    {"failover", "a partition loses its leader and elects another; writes wait for seconds"},
    {"quorum loss", "too few replicas run, so the partition stops until one of them returns"},
    {"downtime", "the time in which at least one partition does not accept writes"},
    {"systemic fault", "an operator error or a software bug that hits the whole cluster at once"},
    {"single point of failure", "a part whose failure alone stops the cluster"},
    {"incident", "a script of failures that 'nines incident' plays second by second"},
    {"keep-alive", "how long a client waits at a silent server, while its requests fail"},
    {"The answer", ""},
    {"board", "one row for each of several designs, with what it gives for its price"},
    {"survives", "the cluster recovers by itself with all its data, without a manual step"},
    {"scorecard", "the figures of a design, and what each failure does to clients and data"},
    {"shortlist", "the designs that are not ruled out, and not beaten in the whole scorecard"},
    {"uptime.all", "availability: the share of time in which every partition accepts writes"},
    {"requests.succeeded", "the share of commands that succeed at their first attempt: the figure for an SLO"},
    {"uptime.any", "the share of time in which at least one partition accepts writes"},
    {"nines", "availability as a number: 3 nines are 99.9 %, 4 nines are 99.99 %"},
    {"demand_met", "the share of time in which the cluster carries its whole load"},
    {"throughput.zone_lost", "the load that the cluster still carries when its worst zone is lost"},
    {"throughput", "the highest load that the cluster sustains, in commands a second"},
    {"latency", "the time from a client's command to its answer"},
    {"SLA", "service level agreement: the availability that you promise for each month"},
    {"SLO", "service level objective: the availability that you aim for"},
    {"error budget", "the downtime that an SLO allows: 99.95 % allows 22 minutes a month"},
    {"p50, p99", "half of the values are below p50, and 99 of 100 are below p99"},
    {"RTO, RPO", "how long a recovery takes, and how much of the latest data it loses"},
    {"95 % interval", "simulation noise; more replications narrow it"},
    {"range", "the answer if failures are rarer or more frequent than assumed"},
    {"catalogue's range", "the same range, as the tables of --full call it"},
    {"How it is computed", ""},
    {"scenario", "a file that describes a cluster, its load and what you expect of it"},
    {"expectation", "a line below 'expect:'; the exit code says whether all of them hold"},
    {"profile", "timers and rules of one product and version, such as camunda-8.9"},
    {"catalogue", "failure rates, prices, distances or machines, built in or in your own file"},
    {"replications", "how often the scenario is simulated, each time with other random failures"},
    {"seed", "the number that all random failures follow from; repeat it to repeat a run"},
    {"fingerprint", "a checksum of everything that was simulated; equal runs have equal ones"},
};

std::string line_of(const Term& term) {
  constexpr std::size_t column = 26;
  std::string line = std::string("  ") + term.name;
  line.resize(std::max(line.size() + 2, column), ' ');
  return line + term.meaning + '\n';
}

bool is_same(std::string_view a, std::string_view b) {
  const auto lower = [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; };
  return std::equal(a.begin(), a.end(), b.begin(), b.end(), [&](char x, char y) { return lower(x) == lower(y); });
}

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
