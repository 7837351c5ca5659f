#include "sim/commands/report/page_data.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <cmath>
#include <cstdint>
#include <limits>
#include <optional>
#include <set>
#include <utility>

#include <nlohmann/json.hpp>

#include "analysis/report/brief_answer.hpp"
#include "analysis/report/rewording.hpp"
#include "analysis/report/whole_and_parts.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/extrapolation.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "models/quorum/quorum.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "sim/commands/explain/explain_load.hpp"
#include "sim/commands/incident/incident_answer.hpp"
#include "sim/commands/report/answer_parts.hpp"
#include "sim/commands/report/designs_json.hpp"
#include "sim/commands/report/page_detail.hpp"
#include "sim/commands/report/paper_json.hpp"
#include "sim/run/bill/bill_metrics.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/figures/load_study.hpp"

namespace nines::scenarios {
namespace {

using Json = nlohmann::ordered_json;

constexpr std::size_t most_brokers = 200, most_replicas = 20'000;  // More do not fit on a page.
constexpr std::size_t most_bars = 120;                             // Of an incident's chart.

Json number(double value) { return std::isfinite(value) ? Json(value) : Json(nullptr); }

// The tables of a book by their keys.
Json tables_json(std::vector<analysis::Table> sheets) {
  analysis::Book book;
  book.sheets = std::move(sheets);
  Json all = Json::parse(analysis::json(book));
  for (const char* key : {"schema_version", "tool", "title", "headline", "notes"}) all.erase(key);
  return all;
}

// --- Places ---

// How often a place of this kind stops, and for how long on average.
Json outages_json(const Findings& found, failure::Scope scope) {
  double per_year = 0, down_s = 0;
  for (const failure::Mode& mode : found.world.modes) {
    const double up_s = mode.up_time.mean_s();
    if (mode.scope != scope || !traits(mode.effect).crashes() || !mode.pools.empty() || !std::isfinite(up_s) || up_s <= 0) continue;
    per_year += seconds(year) / up_s;
    down_s += seconds(year) / up_s * mode.duration.mean_s();
  }
  return {{"per_year", per_year}, {"mean_s", per_year > 0 ? number(down_s / per_year) : Json(nullptr)}};
}

// For each number of replicas, whether a set of running ones has a quorum: "00010111" for three. The set is the index; bit 0 is the first replica.
Json quorums_json(const Findings& found, std::size_t cluster) {
  Json tables = Json::object();
  for (const auto& partition : found.world.clusters[cluster].partitions) {
    Json& table = tables[std::to_string(partition.size())];
    if (!table.is_null()) continue;
    const quorum::Members all = quorum::first_members(static_cast<int>(partition.size()));
    std::string answers;
    const int needed = found.world.clusters[cluster].needed_of(partition);
    for (unsigned running = 0; running <= all; ++running) answers += std::popcount(running) >= needed ? '1' : '0';
    table = answers;
  }
  return tables;
}

// A figure of the answer, or else of the evaluation behind the causes: the rows of a sweep lack some. Null if neither has a value.
const analysis::Metric* figure_of(const Findings& found, std::size_t cluster, const std::string& name) {
  const std::string whole = metric_prefix(found.world, cluster) + name;
  const analysis::Metric* metric = find(found.report.metrics, whole);
  if ((metric == nullptr || !metric->value) && !found.causes.designs.empty()) metric = find(found.causes.designs.front().metrics, whole);
  return metric != nullptr && metric->value ? metric : nullptr;
}

Json value_json(const analysis::Metric* metric) { return metric != nullptr && metric->value ? number(*metric->value) : Json(nullptr); }

// When the cluster is back after the most frequent fault that stops a region, and what it then carries. Null if nobody fails over.
Json failover_json(const Findings& found, std::size_t cluster) {
  const auto& failovers = found.world.failovers;
  if (std::none_of(failovers.begin(), failovers.end(), [&](const auto& one) { return one.cluster == cluster; })) return nullptr;
  const failure::Mode* usual = nullptr;
  for (const failure::Mode& mode : found.world.modes)
    if (mode.scope == failure::Scope::region && traits(mode.effect).crashes() && (usual == nullptr || mode.up_time.mean_s() < usual->up_time.mean_s()))
      usual = &mode;
  return {{"back_s", value_json(usual != nullptr ? figure_of(found, cluster, "rto." + usual->name) : nullptr)},
          {"carries", value_json(figure_of(found, cluster, analysis::named::throughput_region_lost))}};
}

// What the cluster carries while everything runs, and without its most important node, zone and region.
Json capacities_json(const Findings& found, std::size_t cluster) {
  namespace named = analysis::named;
  constexpr std::array<std::pair<const char*, const char*>, 4> states{
      {{"", named::throughput_healthy}, {"node", named::throughput_node_lost}, {"zone", named::throughput_zone_lost}, {"region", named::throughput_region_lost}}};
  Json all = Json::array();
  for (const auto& [lost, name] : states)
    if (const analysis::Metric* metric = figure_of(found, cluster, name))
      all.push_back({{"lost", lost},
                     {"capacity", value_json(metric)},
                     {"limit", metric->binding ? workload::name(metric->binding->resource) : ""},
                     {"beyond_measured", analysis::is_beyond_measured(*metric, found.report.metrics).value_or(false)}});
  return all;
}

Json place_json(const world::Options& world, std::size_t broker, const std::string& name) {
  const topology::Node& node = world.topology.nodes[world.brokers[broker].node.index()];
  const topology::Zone& zone = world.topology.zones[node.zone.index()];
  return {{"name", name}, {"region", world.topology.regions[zone.region.index()].name}, {"zone", zone.name}, {"node", node.name}};
}

Json controllers_json(const world::Options& world, std::span<const BrokerId> controllers) {
  Json all = Json::array();
  for (const BrokerId controller : controllers) all.push_back(place_json(world, controller.index(), std::to_string(all.size())));
  return {{"needed", quorum::WriteRule{}.needed(static_cast<int>(controllers.size()))}, {"places", std::move(all)}};
}

Json places_json(const Findings& found, std::size_t cluster, const workload::Deployment& deployment, PageDetail detail) {
  const std::size_t first = first_broker(*found.scenario, cluster);
  const auto& partitions = found.world.clusters[cluster].partitions;
  std::size_t replicas = 0;
  for (const auto& partition : partitions) replicas += partition.size();
  if (replicas > most_replicas || deployment.brokers() > most_brokers) return nullptr;

  Json brokers = Json::array(), groups = Json::array(), carries = Json::object();
  for (std::size_t b = 0; b < deployment.brokers(); ++b) brokers.push_back(place_json(found.world, first + b, std::to_string(b)));
  for (const auto& partition : partitions) {
    std::vector<world::Replica> ordered = partition;
    std::stable_sort(ordered.begin(), ordered.end(), [](const auto& a, const auto& b) { return a.priority > b.priority; });
    Json members = Json::array();
    for (const world::Replica& replica : ordered) members.push_back(replica.broker.index() - first);
    groups.push_back(std::move(members));
  }
  if (detail == PageDetail::full)
    for (const auto& [place, per_s] : LoadStudy(*found.scenario, found.world, cluster).without_each_place()) carries[place] = number(per_s);
  Json places = {{"brokers", std::move(brokers)},
                 {"partitions", std::move(groups)},
                 {"quorums", quorums_json(found, cluster)},
                 {"failover", failover_json(found, cluster)},
                 {"carries_without", std::move(carries)},
                 {"outages",
                  {{"region", outages_json(found, failure::Scope::region)},
                   {"zone", outages_json(found, failure::Scope::zone)},
                   {"node", outages_json(found, failure::Scope::node)}}}};
  if (const auto controllers = found.world.clusters[cluster].controllers(); !controllers.empty())
    places["controllers"] = controllers_json(found.world, controllers);
  return places;
}

// --- Clusters ---

// The service level that the scenario expects; absent if it expects none.
std::optional<double> expected_level(const Scenario& scenario, const std::string& prefix) {
  std::optional<double> level;
  for (const Expectation& line : scenario.expect)
    if (line.metric == analysis::named::uptime_all || line.metric == prefix + analysis::named::uptime_all)
      level = std::max(level.value_or(0), line.value);
  return level;
}

Json clusters_json(const Findings& found, PageDetail detail) {
  Json all = Json::array();
  const Scenario& scenario = *found.scenario;
  const auto& designs = found.causes.designs;
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c) {
    const Cluster& cluster = scenario.clusters[c];
    const std::string prefix = scenario.clusters.size() > 1 ? cluster.name + '.' : std::string();
    const workload::Deployment deployment = deployment_of(scenario, found.world, c);
    const auto level = expected_level(scenario, prefix);
    const Json latency = detail == PageDetail::full ? tables_json({latency_against_load(scenario, found.world, c)}).at("latency") : Json();
    all.push_back({{"name", cluster.name},
                   {"prefix", prefix},
                   {"demand", demand_of(cluster)},
                   {"is_task_assumed", cluster.load.is_task_assumed},
                   {"commands", command_words(cluster)},
                   {"command_bytes", command_bytes_of(cluster)},
                   {"promise", level ? Json(*level) : Json(nullptr)},
                   {"capacities", capacities_json(found, c)},
                   {"explained_minutes", value_json(designs.empty() ? nullptr : find(designs.front().metrics, prefix + analysis::named::downtime))},
                   {"places", places_json(found, c, deployment, detail)},
                   {"latency", latency}});
  }
  return all;
}

// --- The incident ---

Json incident_json(const Played& played, const Scenario& scenario) {
  Json faults = Json::array();
  for (const IncidentFault& fault : played.faults)
    faults.push_back({{"from", seconds(fault.from - Instant{})}, {"until", seconds(fault.to - Instant{})}, {"what", fault.what}, {"label", fault.label}});
  const double length = seconds(played.incident.length);
  const double step = std::max(1.0, std::ceil(length / static_cast<double>(most_bars)));
  Json from = Json::array(), until = Json::array(), done = Json::array(), undone = Json::array();
  for (const workload::Interval& interval : played.timeline.intervals) {
    const double begins = std::floor(seconds(interval.from - Instant{}) / step + 1e-9) * step;
    if (from.empty() || from.back().get<double>() < begins) {
      from.push_back(begins);
      until.push_back(std::min(length, begins + step));
      done.push_back(std::uint64_t{0});
      undone.push_back(std::uint64_t{0});
    }
    const workload::Counts& counts = interval.counts;
    done.back() = done.back().get<std::uint64_t>() + counts.completed;
    undone.back() = undone.back().get<std::uint64_t>() + counts.rejected_in_all() + counts.failed + counts.timed_out;
  }
  const workload::Counts& total = played.timeline.total;
  return {{"answer", Json::parse(answer_json(answer_of(played, scenario)))},
          {"commands", command_words(scenario.clusters[played.incident.cluster])},
          {"cluster", scenario.clusters[played.incident.cluster].name},
          {"length", length},
          {"faults", std::move(faults)},
          {"total",
           {{"offered", total.offered},
            {"completed", total.completed},
            {"rejected", total.rejected_in_all()},
            {"failed", total.failed},
            {"timed_out", total.timed_out}}},
          {"from", std::move(from)},
          {"until", std::move(until)},
          {"done", std::move(done)},
          {"undone", std::move(undone)}};
}

// --- Names ---

// "region outages" for region-outage.
Json words_json(const Findings& found) {
  Json words = Json::object();
  for (const failure::Mode& mode : found.world.modes) words[mode.name] = analysis::faults_called(mode.name);
  for (const analysis::Metric& metric : found.report.metrics) {  // All that is known of a result without its scenario.
    const std::size_t at = metric.name.find(analysis::named::downtime_share);
    if (at == std::string::npos) continue;
    const std::string mode = metric.name.substr(at + std::string_view(analysis::named::downtime_share).size());
    words[mode] = analysis::faults_called(mode);
  }
  for (const cost::Category category : cost::categories) words[cost::name(category)] = scenarios::word(category);
  return words;
}

// The availability of each cluster as people read it, by the prefix of the cluster's metrics.
Json availability_json(const analysis::Metrics& metrics) {
  Json all = Json::object();
  for (const analysis::Metric& metric : metrics) {
    const std::string_view name = analysis::without_cluster(metric);
    if (name == analysis::named::uptime_all) all[metric.name.substr(0, metric.name.size() - name.size())] = analysis::availability_said(metric);
  }
  return all;
}

Json found_json(const Findings& found, PageDetail detail) {
  Json out;
  const analysis::Provenance& from = found.report.provenance;
  out["name"] = from.scenario;
  out["question"] = from.question;
  out["years"] = from.years;
  out["availability"] = availability_json(found.report.metrics);
  if (const analysis::Metric* whole = find(found.report.metrics, analysis::whole_uptime); whole != nullptr && has_figure(*whole))
    out["whole"] = analysis::availability_said(*whole);
  out["answer"] = Json::parse(answer_json(analysis::short_answer(found.report)));
  if (const analysis::DesignVerdict verdict = analysis::verdict_of(found.report); verdict.is_met() && !found.report.expectations.empty())
    out["verdict"] = verdict_words(verdict, found.report.expectations, analysis::requirement_said);
  else if (!verdict.is_met())
    out["verdict"] = verdict_text(verdict) + ". " + verdict_said(verdict);
  out["run"] = Json::parse(analysis::json(found.report));
  out["raised"] = Json(out["run"]["alarms"]);
  out["version_note"] = found.version_note;
  out["warnings"] = found.report.warnings;
  out["commands"] = found.commands;
  out["words"] = words_json(found);
  if (found.scenario == nullptr) return out;
  out["clusters"] = clusters_json(found, detail);
  out["picture"] = Json::parse(picture_json(picture_of(*found.scenario, found.world, found.report.metrics)));
  out["causes"] = tables_json(found.causes.sheets);
  out["bill"] = found.bill.empty() ? Json(nullptr) : tables_json(found.bill);
  out["not_billed"] = found.not_billed;
  out["incident"] = found.incident ? incident_json(*found.incident, *found.scenario) : Json(nullptr);
  out["assumptions"] = Json::array();
  if (detail == PageDetail::quick) return out;
  for (const Explanation& one : found.scenario->explanations) out["assumptions"].push_back({one.path, one.value, one.source});
  return out;
}

}  // namespace

std::string page_data(const std::vector<Findings>& answers, const Designs* designs) { return page_data(answers, designs, PageDetail::full); }

std::string page_data(const std::vector<Findings>& answers, const Designs* designs, PageDetail detail) {
  Json all = Json::array();
  for (const Findings& found : answers) all.push_back(found_json(found, detail));
  Json page{{"format", "nines-report/1"}, {"answers", std::move(all)}};
  std::vector<analysis::ProductWords> products;
  products.reserve(answers.size());
  for (const Findings& found : answers) products.push_back(table_words(found.report.subject));
  if (answers.empty() && designs != nullptr && designs->paper) products.push_back(designs->words);
  const analysis::ProductWords words = analysis::table_words(products), usual;
  if (words.broker != usual.broker || words.partition != usual.partition || words.has_own_sites)
    page["nouns"] = {{"broker", words.broker}, {"partition", words.partition}, {"names", words.names}};
  if (words.has_own_sites) page["nouns"].update({{"zone", analysis::own_places.zone}, {"region", analysis::own_places.region}});
  if (designs != nullptr) page["designs"] = Json::parse(designs_json(*designs));
  if (designs != nullptr && designs->paper) page["paper"] = Json::parse(paper_json(*designs->paper));
  return page.dump(-1, ' ', false, Json::error_handler_t::replace);
}

}  // namespace nines::scenarios
