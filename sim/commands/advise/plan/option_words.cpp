#include "sim/commands/advise/plan/option_words.hpp"

#include <map>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "scenarios/reader/catalog/clouds.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "sim/commands/advise/locations.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {

std::string platform_called(std::string_view word) {
  static const std::map<std::string_view, std::string_view> names{{"kubernetes", "Kubernetes"},
                                                                  {"openshift", "OpenShift"},
                                                                  {"vm", "virtual machines"},
                                                                  {"bare-metal", "bare metal"},
                                                                  {"ecs", "ECS"}};
  const auto found = names.find(word);
  return std::string(found == names.end() ? word : found->second);
}

std::string platform_of(const Scenario& scenario) {
  return platform_called(scenario.operations.value_or(Operations{}).platform);
}

std::string option_title(const Design& design, const Needs& needs) {
  const Site& site = design.site;
  std::string title = is_strategy(site, needs) ? strategy_words(site) : site_words(site);
  if (design.brokers == 1) {
    const bool is_all = design.installation != nullptr ? is_one_machine(design) : !is_camunda(needs);
    title = (is_all ? "one machine" : product_of(needs).words.say("one {broker}")) +
            (site.has_standby() ? " and " + title : "");
  }
  if (!needs.platforms.empty())
    title +=
        ", " +
        (needs.runs_on() == Platform::vm ? "VM" : platform_called(Enum<Platform>::word(needs.runs_on())));
  return analysis::capitalized(title);
}

std::string storage_option(const Design& design, const Needs& needs) {
  if (product_of(needs).has_topics())
    return design.local_retention > 0s ? " --only tiered=yes" : " --only tiered=no";
  return has_database(design) ? " --storage rdbms" : " --storage elasticsearch";
}

std::string manual_work_said(const Scenario& scenario, std::size_t cluster) {
  const Operations operations = scenario.operations.value_or(Operations{});
  const std::string region = has_own_sites(scenario) ? "site" : "region";
  std::vector<std::string> work;
  if (runs_on_kubernetes(scenario)) work.emplace_back("run Kubernetes");
  if (!has_volume_per_broker(scenario)) work.emplace_back("patch, upgrade and replace each machine");
  if (scenario.clusters[cluster].replication == 1 && operations.backup)
    work.emplace_back("restore a lost disk");
  if (operations.failover)
    work.push_back("fail over to the other " + region);
  else if (operations.standby && operations.standby->kind != Standby::Kind::cold)
    work.emplace_back("switch to the standby");
  else if (scenario.topology.regions.size() < 3)
    work.push_back("rebuild if a " + region + " is lost");
  return analysis::listed(work);
}

std::string region_said(const Scenario& scenario, const std::string& name) {
  const cost::PriceBook* book = find_cloud(embedded_catalogs(), scenario.catalogs.prices);
  const cost::Region* region = book == nullptr ? nullptr : cost::find_region(*book, name);
  if (region == nullptr || region->country.empty()) return analysis::plain(name);
  return fmt::format("{} ({}{})", name,
                     region->city.empty() || region->city == region->country ? "" : region->city + ", ",
                     region->country);
}

}  // namespace nines::scenarios
