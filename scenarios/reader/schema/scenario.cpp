#include "scenarios/reader/catalog/places.hpp"
#include "scenarios/reader/schema/backup.hpp"
#include "scenarios/reader/schema/scenario.hpp"

#include <algorithm>
#include <cctype>
#include <map>
#include <utility>

#include "scenarios/reader/schema/kafka/in_sync.hpp"
#include "scenarios/reader/schema/layout.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/schema/resolve/data_faults.hpp"
#include "scenarios/reader/schema/resolve/members.hpp"
#include "scenarios/reader/schema/resolve/no_effect.hpp"
#include "scenarios/reader/schema/resolve/resolve.hpp"
#include "scenarios/reader/schema/resolve/resolve_recovery.hpp"
#include "scenarios/reader/schema/resolve/resolve_writer.hpp"
#include "scenarios/reader/schema/resolve/sites.hpp"
#include "scenarios/reader/schema/resolve/storage_size.hpp"
#include "scenarios/reader/schema/scaling.hpp"
#include "scenarios/reader/text/repeated_yaml.hpp"
#include "scenarios/reader/text/shortened.hpp"
#include "scenarios/reader/text/thousands.hpp"

namespace nines::scenarios {

namespace {

std::string remedy_said(const BetterLayout& layout, const Product& product) {
  if (layout.is_across_zones) return "'placement: across-zones' and, in " + product.words.name + ", " + product.zone_setting;
  if (layout.brokers == 0) return "'spread: zone'";
  return "'brokers: " + std::to_string(layout.brokers) + (layout.spread ? "' with 'spread: zone'" : "'");
}

void warn_of_wasted_zones(const Scenario& scenario, Context& context) {
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c) {
    const int stopped = partitions_wasting_zones(scenario, c);
    if (stopped == 0) continue;
    const Cluster& cluster = scenario.clusters[c];
    if (lacks_pinning(cluster, places_of(scenario.topology))) continue;  // Every answer has an alarm for that.
    std::string remedy;
    for (const BetterLayout& layout : better_layouts(scenario, c))
      remedy += (remedy.empty() ? "" : " or ") + remedy_said(layout, product_of(cluster));
    context.warning(
        scenario.place_of(cluster.path + (cluster.spread == Spread::zone ? ".brokers" : ".spread")),
        std::to_string(stopped) + " of " + std::to_string(cluster.partitions) +
            product_of(cluster).words.say(" {partition}s stop if a single zone fails, because too many of their replicas are in the same zone") +
            as_hint(remedy.empty() ? "" : ". To fix this, write " + remedy));
  }
}

void warn_of_unknown_regions(const Scenario& scenario, Context& context) {
  if (!scenario.prices || has_own_sites(scenario)) return;
  for (const Region& region : scenario.topology.regions) {
    const auto is_in_region = [&](const std::string& zone) { return zone.starts_with(region.name + '/'); };
    const auto has_nodes_there = [&](const NodePool& pool) { return std::any_of(pool.zones.begin(), pool.zones.end(), is_in_region); };
    if (std::none_of(scenario.topology.pools.begin(), scenario.topology.pools.end(), has_nodes_there)) continue;
    if (const auto unknown = unknown_region(*scenario.prices, region.name))
      context.warning(scenario.place_of("topology.regions." + region.name + ".name"), unknown->text);
  }
}

// The one error for a file of another kind. Its keys are no mistakes.
std::string other_kind_said(const std::string& kind) {
  std::string found = "expected 'Scenario', not '" + shortened(kind) + '\'';
  std::string usual = kind;
  for (char& c : usual)
    c = static_cast<char>(&c == usual.data() ? std::toupper(static_cast<unsigned char>(c)) : std::tolower(static_cast<unsigned char>(c)));
  const std::string meant = nearest(usual, {"Requirements", "Sweep", "Incident"});
  if (meant.empty()) return found;
  if (meant == "Requirements" && usual == meant) return found + "; 'nines advise' reads requirements";
  return meant == kind ? found : found + "; did you mean '" + meant + "'?";
}

void check_clusters(const Node& root, Context& context) {
  const Node* one = root.find("cluster");
  const Node* several = root.find("clusters");
  if (one == nullptr && several == nullptr) context.error(root.place, "'cluster' is missing. It describes what to simulate");
  if (one != nullptr && several != nullptr) context.error(several->place, "give either 'cluster' or 'clusters', not both");
  if (several != nullptr && several->kind == Node::Kind::map && several->entries.empty())
    context.error(several->place, "'clusters' is empty, but a scenario needs at least one cluster");
}

// Sorts explanations by section, because some values are resolved later than the rest of their section. The order within a section stays the same.
void group_by_section(std::vector<Explanation>& explanations) {
  std::map<std::string, std::size_t, std::less<>> order;
  const auto section = [](const Explanation& one) {
    const std::size_t dot = one.path.find('.');
    return std::string_view(one.path).substr(0, one.path.rfind("clusters.", 0) == 0 ? one.path.find('.', dot + 1) : dot);
  };
  for (const auto& one : explanations) order.emplace(section(one), order.size());
  std::stable_sort(explanations.begin(), explanations.end(),
                   [&](const Explanation& a, const Explanation& b) { return order.find(section(a))->second < order.find(section(b))->second; });
}

void sort_by_place(Errors& errors) {
  std::stable_sort(errors.begin(), errors.end(),
                   [](const Error& a, const Error& b) { return std::pair(a.place.line, a.place.column) < std::pair(b.place.line, b.place.column); });
}

}  // namespace

Place Scenario::place_of(std::string_view path) const {
  for (const auto& explanation : explanations)
    if (explanation.path == path && !explanation.place.file.empty()) return explanation.place;
  return Place{file, 0, 0};
}

bool has_own_sites(const Scenario& scenario) { return scenario.catalogs.faults.starts_with("on-prem"); }

bool Cluster::exports() const { return secondary_storage; }

void resolve(const Document& document, const Catalogs& catalogs, Scenario& scenario, Context& context) {
  if (document.metadata.name.ok) scenario.metadata.name = *document.metadata.name;
  if (document.metadata.question.ok) scenario.metadata.question = *document.metadata.question;
  for (const Written<std::string>& name : document.unread)
    if (name.ok && std::ranges::count(document.confirmed, *name, [](const auto& one) { return *one; }) == 0)
      scenario.unread.push_back({name.place, *name});
  resolve_topology(document, catalogs, scenario, context);
  resolve_clusters(document, catalogs, scenario, context);
  resolve_costs(document, catalogs, scenario, context);
  keep_data_on_ecs_hosts(document, scenario, context);
  resolve_faults(document, catalogs, scenario, context);
  resolve_rest(document, scenario, context);
  check_operations_of_in_sync(scenario, context);
  fit_replications_to_in_sync(scenario, context);
  resolve_services(document, catalogs, scenario, context);
  resolve_storage(document, catalogs, scenario, context);
  resolve_writers(document, scenario, context);
  resolve_recovery(document, catalogs, scenario, context);
  empty_brokers_with_holders(document, scenario, context);
  scenario.member_steps = resolve_member_steps(document.script, scenario, scenario.script, context);
  if (scales(scenario.member_steps) && context.error_count() == 0) {
    const bool grows = std::any_of(scenario.member_steps.begin(), scenario.member_steps.end(),
                                   [&](const world::MemberStep& step) { return step.to > scenario.clusters[step.cluster].brokers; });
    scenario = with_room_for(scenario.member_steps, scenario);
    const auto first = std::find_if(document.script.begin(), document.script.end(), [](const ScriptDocument& entry) { return entry.brokers.ok; });
    context.warning(first->step.place,
                    grows ? "the bill includes the brokers that this script adds, but the throughput is that of the initial placement"
                          : "the bill and the throughput are those of the cluster before this script scales it");
  }
  resolve_script(document.script, catalogs, scenario.script, scenario, context);
  resolve_incidents(document.incidents, catalogs, scenario, context);
  resolve_expectations(document.expect, scenario, context);
  if (document.sweep) resolve_sweep(*document.sweep, scenario, context);
}

Scenario read_tree(const Node& root, const std::string& file, const Catalogs& catalogs, Context& context) {
  if (const Node* from = root.find("from")) {  // scenario_tree() removes it if the files were imported.
    context.error(from->place,
                  "'from' cannot be used here. It must be in the scenario file itself, and a sweep cannot vary it. In C++, use api::open()");
    return {};
  }
  // The file may be one of a deployment, with secrets. Errors about its single keys would quote them.
  if (root.kind == Node::Kind::map && root.find("apiVersion") == nullptr && root.find("kind") == nullptr && root.find("topology") == nullptr) {
    context.error(root.place,
                  "'apiVersion' is missing: a scenario begins with 'apiVersion: nines/v1'. For another file, 'nines import' says what is wrong");
    return {};
  }
  if (const Node* kind = root.find("kind"); kind != nullptr && kind->text != "Scenario" && root.find("topology") == nullptr) {
    context.error(kind->place, other_kind_said(kind->text));
    return {};
  }
  Document document;
  read_document(root, document, context);
  Scenario scenario;
  scenario.file = file;
  if (root.kind != Node::Kind::map) return scenario;
  check_clusters(root, context);
  resolve(document, catalogs, scenario, context);
  return scenario;
}

void warn_of_design(const Scenario& scenario, Context& context) {
  warn_of_unknown_regions(scenario, context);
  warn_of_wasted_zones(scenario, context);
  warn_of_product_rules(scenario, context);
  warn_of_continuous_backups(scenario, context);
}

Result<Scenario> read_root(const Node& root, const std::string& file, const Catalogs& catalogs, Context& context) {
  Scenario scenario = read_tree(root, file, catalogs, context);
  if (scenario.sweep && context.error_count() == 0) {
    check_axes(root, scenario.sweep->axes, context, &catalogs);
    check_condition(*scenario.sweep, context);
  }
  if (context.error_count() > 0) return fail(context.finish());
  warn_of_settings_without_effect(root, scenario, context);
  for (Error& warning : thousands_warnings(root)) context.warnings.push_back(std::move(warning));
  group_by_section(context.explanations);
  scenario.explanations = std::move(context.explanations);
  warn_of_design(scenario, context);
  warn_of_sites_as_zones(root, scenario, context);
  sort_by_place(context.warnings);
  scenario.warnings = std::move(context.warnings);
  return scenario;
}

Result<Scenario> read_scenario(std::string_view text, const std::string& file, const Catalogs& catalogs, const std::vector<Setting>& settings) {
  auto root = parse_repeated_yaml(std::string(text), file);
  if (!root) return fail(std::move(root.error()));
  Context context;
  apply_settings(*root, settings, context, &catalogs);
  return read_root(*root, file, catalogs, context);
}

}  // namespace nines::scenarios
