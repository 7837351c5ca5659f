#include "sim/commands/advise/requirement_words.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "sim/run/bill/cost_answer.hpp"
#include "sim/run/evaluation.hpp"

namespace nines::scenarios {
namespace {

std::string count_said(double count) {
  return count < 1000 ? analysis::said(count) : analysis::grouped(static_cast<std::uint64_t>(std::llround(count)));
}
std::string span_said(Duration time) { return analysis::exact_time_said(seconds(time)); }
// In the unit that the user is likely to have written.
std::string payload_said(std::int64_t bytes) {
  const bool is_binary = bytes % 512 == 0 && bytes % 1000 != 0;
  return analysis::said(static_cast<double>(bytes) / (is_binary ? 1024 : 1000)) + (is_binary ? " KiB" : " KB");
}

std::string gib_said(double gib) { return analysis::size_said(gib * 0x1p30); }

std::string stated_said(const StatedLoad& load, const Needs& needs) {
  if (load.counts_bytes) return analysis::carried_said(load.count, 1);
  const char* what = load.counts_tasks ? "tasks" : product_of(needs).counts_instances() ? "instances" : load_words(needs);
  constexpr std::array<std::pair<double, const char*>, 4> units{
      {{360 * 86'400, " a year"}, {28 * 86'400, " a month"}, {7 * 86'400, " a week"}, {86'400, " a day"}}};
  const auto unit = std::find_if(units.begin(), units.end(), [&](const auto& one) { return load.unit_s >= one.first; });
  return count_said(load.count) + ' ' + what + (unit == units.end() ? '/' + load.unit : unit->second);
}

Wording load_line(const Needs& needs) {
  const Business& business = needs.business;
  const LoadProfile profile = profile_of(needs);
  std::string words = business.load ? stated_said(*business.load, needs) : "";
  if (business.load && business.load->unit_s > seconds(24h))
    words += fmt::format(", or {} on each of {:.0f} days", count_said(profile.per_day), profile.days);
  if (business.busiest_day) words += fmt::format("{}{} on the busiest day", words.empty() ? "" : ", with ", count_said(*business.busiest_day));
  Wording line = words;
  if (profile.hours < 24)
    line += fmt::format(" within {:g} hours", profile.hours);
  else if (business.load && business.load->unit_s >= seconds(24h) && !business.busy_hours)
    line += ", around the clock" + as_hint(" (set --busy-hours to change this)");
  line += ". That is " + analysis::throughput_said(needs.load(), load_words(needs));
  if (business.describes_process()) line += " and " + analysis::rate_number(needs.load() * business.tasks_each()) + " tasks/s";
  return line;
}

std::string process_line(const Needs& needs) {
  const Business& business = needs.business;
  std::vector<std::string> parts;
  if (business.describes_process()) parts.push_back(analysis::said(business.tasks_each()) + (business.tasks_each() == 1 ? " task" : " tasks"));
  if (business.process) {
    parts.push_back(count_said(business.process->records) + " records");
    parts.push_back(count_said(business.process->appends / 2) + " rounds");
  }
  if (business.payload_bytes) parts.push_back(payload_said(*business.payload_bytes) + " of data");
  std::string words = (business.process ? analysis::plain(business.process->name) + ": " : "") + analysis::listed(parts);
  if (const double running = running_instances(business, profile_of(needs)); running > 0)
    words += fmt::format("{}{}{} run at a time", parts.empty() ? "" : "; ",
                         business.runs_for ? "each takes " + span_said(*business.runs_for) + ", so " : "", count_said(running));
  return words;
}

std::string program_called(const std::string& name) {
  static const std::map<std::string, std::string> names{
      {"identityProvider", "Keycloak"}, {"managementProvider", "Keycloak"},   {"managementIdentity", "Identity"},
      {"database", "PostgreSQL"},       {"managementDatabase", "PostgreSQL"}, {"webModeler", "Web Modeler"},
      {"gateway", "gateways"}};
  const auto found = names.find(name);
  return found != names.end() ? found->second : analysis::capitalized(name);
}

// One row of the installation: so many equal parts.
struct SizedPart {
  std::string name;
  int count = 0;
  double vcpus = 0, memory_gib = 0, disk_gib = 0;  // Of each; 0: it has none of its own.
  std::string machine;
  double data_bytes = 0;  // Of all, without replicas.
};

SizedPart brokers_of(const Candidate& whole, const Needs& needs) {
  const Design& design = whole.design;
  const Scenario& scenario = whole.evaluation->scenario();
  const Cluster& cluster = scenario.clusters[needs.start ? needs.start->index : 0];
  const auto pool = std::find_if(scenario.topology.pools.begin(), scenario.topology.pools.end(),
                                 [&](const NodePool& one) { return one.name == cluster.pools.front(); });
  const std::int64_t memory = cluster.memory_limit_bytes > 0 ? cluster.memory_limit_bytes : pool->machine.memory_bytes;
  return {"Brokers",
          design.brokers,
          cluster.cpu_limit > 0 ? cluster.cpu_limit : pool->machine.cores,
          static_cast<double>(memory) / 0x1p30,
          1.0 * design.disk_gib,
          design.machine,
          design.stored_bytes * design.partitions};
}

SizedPart part_of(const Store& store) {
  return {storage_called(store),  store.nodes,          store.vcpus,
          1.0 * store.memory_gib, 1.0 * store.disk_gib, store.hosting == Hosting::managed ? "managed" : store.machine,
          store.data_bytes};
}

std::string part_said(const SizedPart& part, const char* data) {
  const std::string where = part.machine.empty() ? " on the brokers' machines" : part.machine == "managed" ? ", managed" : " on " + part.machine;
  return fmt::format("{} x {:g} vCPU, {} and {} of disk{}{}", part.count, part.vcpus, gib_said(part.memory_gib), gib_said(part.disk_gib), where,
                     part.data_bytes > 0 ? fmt::format(", for {} of {}", analysis::size_said(part.data_bytes), data) : "");
}

// A design for brokers alone has an empty one.
const Installation& installation_of(const Candidate& design) {
  static const Installation none;
  return design.design.installation != nullptr ? *design.design.installation : none;
}

// The part of the installation that an item of the bill belongs to.
const char* billed_part(const cost::Item& item, const Installation& installation) {
  const auto is_for = [&](std::string_view word) { return item.purpose.find(word) != std::string::npos; };
  const bool is_managed_database = installation.storage && installation.storage->kind == StorageKind::rdbms && installation.storage->hosting == Hosting::managed;
  if (is_for("standby")) return "standby";
  if (is_for("object-storage") || is_for("backups")) return "backups";
  if (item.category == cost::Category::traffic) return "traffic";
  if (is_for("postgres")) return is_managed_database ? "secondary storage" : "database";
  if (is_for("storage") || is_for("opensearch") || is_for("pool reports")) return "secondary storage";
  if (is_for("pool programs")) return "other services";
  if (is_for("load-balancer") || is_for("nat-gateway")) return installation.is_in_cloud ? "load balancer and NAT" : "load balancer";
  if (is_for("kubernetes")) return "Kubernetes";
  if (is_for("pool ")) return installation.has_programs_on_brokers() || !installation.storage ? "machines" : "brokers";
  return "other";
}

}  // namespace

std::string load_said(const Needs& needs) {
  const auto& load = needs.business.load;
  if (load && (load->unit_s > 1 || load->counts_tasks || load->counts_bytes)) return stated_said(*load, needs);
  return analysis::load_said(needs.load(), command_bytes_of(needs), load_words(needs));
}

std::vector<Reason> business_lines(const Needs& needs) {
  const Business& business = needs.business;
  std::vector<Reason> lines;
  if (business.busiest_day || (business.load && (business.load->unit_s > 1 || business.load->counts_tasks || business.busy_hours))) {
    const Wording load = load_line(needs);
    lines.push_back({.subject = "Load", .words = load});
  }
  if (std::string words = process_line(needs); !words.empty())
    lines.push_back({product_of(needs).counts_instances() ? "Process" : analysis::capitalized(load_words(needs)), std::move(words)});
  if (business.retention || business.has("optimize"))
    lines.push_back({"History", span_said(business.kept()) + (business.has("optimize") ? ", and " + span_said(business.kept_in_optimize()) + " in Optimize" : "")});
  if (!business.data_in.empty()) lines.push_back({"Data stays in", business.data_in});
  return lines;
}

int machines_of(const Candidate& design) {
  int all = 0;
  for (const NodePool& pool : design.evaluation->scenario().topology.pools) all += pool.nodes;
  return design.design.site.has_standby() ? 2 * all : all;
}

const char* storage_called(const Store& store) {
  return store.kind == StorageKind::rdbms ? "PostgreSQL" : store.kind == StorageKind::opensearch ? "OpenSearch" : "Elasticsearch";
}

std::string programs_place(const Installation& installation) {
  if (installation.has_programs_on_storage) return std::string("the machines of ") + storage_called(installation.storage.value());
  return installation.machine.empty() ? "the brokers' machines" : fmt::format("{} x {}", installation.nodes, installation.machine);
}

std::vector<Reason> installation_lines(const Candidate& whole, const Needs& needs) {
  const Installation& installation = *whole.design.installation;
  if (!installation.storage) return {};
  std::vector<Reason> lines{{"Brokers", part_said(brokers_of(whole, needs), "running instances")},
                            {storage_called(*installation.storage),
                             part_said(part_of(*installation.storage), whole.design.site.regions.size() == 2 ? "history, which is kept twice" : "history")}};
  if (installation.reports) lines.push_back({storage_called(*installation.reports), part_said(part_of(*installation.reports), "Optimize's data")});
  std::vector<std::string> names;
  double vcpus = 0;
  for (const Program& program : installation.programs) {
    vcpus += program.replicas * program.request.cpu;
    names.push_back(program_called(program.name) + (program.replicas > 1 ? fmt::format(" ({})", program.replicas) : ""));
  }
  const std::string where = programs_place(installation);
  lines.push_back({"Other services", fmt::format("{} {} {:.3g} vCPU on {}", analysis::listed(names), names.size() == 1 ? "uses" : "use", vcpus, where)});
  return lines;
}

analysis::Table installation_sheet(const Candidate& whole, const Needs& needs) {
  const Installation& installation = *whole.design.installation;
  std::vector<SizedPart> parts{brokers_of(whole, needs)};
  for (const auto& store : {installation.storage, installation.reports})
    if (store) parts.push_back(part_of(*store));
  for (const Program& program : installation.programs)
    parts.push_back({program_called(program.name), program.replicas, program.request.cpu, static_cast<double>(program.request.memory_bytes) / 0x1p30,
                     0, installation.has_programs_on_storage ? installation.storage.value().machine : installation.machine});
  analysis::Table sheet{.key = "installation",
                        .title = "The whole installation",
                        .method = "the search sizes the brokers, and fixed rules size the other parts; sizes are per process",
                        .columns = {{"part", "part", ""},
                                    {"count", "count", "1"},
                                    {"vcpus", "vCPU", "1"},
                                    {"memory", "memory, GiB", "GiB"},
                                    {"disk", "disk, GiB", "GiB"},
                                    {"data", "total data, GiB", "GiB"},
                                    {"machine", "machine", ""}},
                        .rows = {},
                        .shown = 20,
                        .notes = {}};
  const auto cell = [](double number) { return number > 0 ? analysis::Cell{analysis::said(number), number} : analysis::Cell{"-", 0.0}; };
  for (const SizedPart& part : parts)
    sheet.rows.push_back({{part.name},
                          cell(part.count),
                          cell(part.vcpus),
                          cell(part.memory_gib),
                          cell(part.disk_gib),
                          cell(part.data_bytes / 0x1p30),
                          {part.machine.empty() ? whole.design.machine : part.machine}});
  return sheet;
}

std::string assumed_costs_said(const Candidate& whole, const Needs& needs) {
  constexpr double notable = 0.1;
  const Priced* priced = whole.evaluation->costs().bill();
  if (priced == nullptr || needs.start || !(whole.figures.cost > 0)) return {};
  const bool brokers_retain = whole.evaluation->scenario().clusters.front().footprint.retention > 0s;
  const bool is_retention_assumed = brokers_retain ? !needs.log_retention : !needs.business.retention;
  std::map<std::string, double> shares;
  for (const cost::Item& item : priced->bill.items) {
    const std::string_view part = billed_part(item, installation_of(whole));
    const bool holds_retained = item.category == cost::Category::storage && (brokers_retain || part == "secondary storage");
    const char* cause = part == "backups"                                  ? (needs.lost_data ? "" : "The default daily backup")
                        : holds_retained && is_retention_assumed           ? "Storing data for the default retention period"
                        : part == "load balancer" && needs.has_own_sites() ? "The assumed price of load balancers"
                                                                           : "";
    shares[cause] += cost::value_of(item.amount.micros) / whole.figures.cost;
  }
  std::vector<std::string> sentences;
  for (const auto& [cause, share] : shares)
    if (!cause.empty() && share > notable) sentences.push_back(fmt::format("{} accounts for {:.0f} % of the bill.", cause, 100 * share));
  return fmt::format("{}", fmt::join(sentences, " "));
}

std::string price_difference_said(const Candidate& from, const Candidate& to, const std::string& currency) {
  constexpr std::size_t most_parts = 3;
  // Designs differ in which parts share machines, so all machines count together.
  std::map<std::string, double> more;
  for (const auto& [design, sign] : {std::pair{&from, -1}, {&to, 1}}) {
    const Priced* priced = design->evaluation->costs().bill();
    if (priced == nullptr) return {};
    for (const cost::Item& item : priced->bill.items) {
      std::string part = item.category == cost::Category::compute ? "machines" : billed_part(item, installation_of(*design));
      if (part == "Kubernetes") part = "the control plane";
      more[item.category == cost::Category::storage && part != "backups" ? "disks" : part] += sign * cost::value_of(item.amount.micros);
    }
  }
  std::vector<std::pair<std::string, double>> parts(more.begin(), more.end());
  std::ranges::stable_sort(parts, std::greater(), [](const auto& one) { return std::fabs(one.second); });
  std::vector<std::string> words;
  for (const auto& [name, amount] : parts)
    if (words.size() < most_parts && std::fabs(amount) >= 1)
      words.push_back(fmt::format("{} {} for {}", analysis::money_said(std::fabs(amount), currency), amount > 0 ? "more" : "less", name));
  return analysis::listed(words);
}

std::string bill_parts(const Candidate& whole) {
  const Priced* priced = whole.evaluation->costs().bill();
  if (priced == nullptr) return {};
  std::map<std::string, std::int64_t> sums;
  for (const cost::Item& item : priced->bill.items) sums[billed_part(item, *whole.design.installation)] += item.amount.micros;
  std::vector<std::pair<std::string, std::int64_t>> parts(sums.begin(), sums.end());
  std::stable_sort(parts.begin(), parts.end(), [](const auto& a, const auto& b) { return a.second > b.second; });
  std::string words;
  for (const auto& [name, micros] : parts)
    if (micros >= cost::millionths_of_one / 2) words += (words.empty() ? "" : ", ") + name + ' ' + cost::rounded(micros, 0);
  return words;
}

std::vector<std::string> left_off_the_bill(const Candidate& whole, const Needs& needs) {
  const Scenario& scenario = whole.evaluation->scenario();
  const Priced* priced = whole.evaluation->costs().bill();
  std::vector<std::string> all = priced == nullptr ? std::vector<std::string>{} : priced->missing;
  const auto is_external = [](const Component& one) { return one.spec.name == "secondaryStorage" && one.spec.runs == Runs::external; };
  const std::vector<Component>& components = scenario.clusters[needs.start ? needs.start->index : 0].components;
  if (needs.start && needs.start->services.empty() && std::any_of(components.begin(), components.end(), is_external))
    all.emplace_back("the external secondary storage");
  if (!scenario.costs.licence) all.emplace_back(needs.runs_on() == Platform::openshift ? "the licences of Camunda and OpenShift" : "the licence");
  if (needs.has_own_sites() && needs.has_pods()) all.emplace_back("the Kubernetes control plane");
  if (!scenario.costs.staff) all.emplace_back("staff");
  all.insert(all.end(), {"your own workers", "monitoring", "test environments", "taxes"});
  return all;
}

}  // namespace nines::scenarios
