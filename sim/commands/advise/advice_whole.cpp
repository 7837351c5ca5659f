// What an advice says beyond its own scope: the whole installation around the chosen brokers, and the assumptions that matter most.
#include <algorithm>
#include <cmath>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/format.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/capabilities.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/catalog/clouds.hpp"
#include "sim/commands/advise/advice.hpp"
#include "sim/commands/advise/installation.hpp"
#include "sim/commands/advise/lines.hpp"
#include "sim/commands/advise/locations.hpp"
#include "sim/commands/advise/price_list.hpp"
#include "sim/commands/advise/reading.hpp"

namespace nines::scenarios {

namespace {

double target_of(const Needs& needs) { return std::max(needs.asked_uptime(), needs.promise.value_or(0)); }

struct Shortfall {
  std::string capability;
  double uptime = 0;
};

// The capabilities of the cluster and of its management whose uptime is below the target, the lowest first.
std::vector<Shortfall> below_target(const Evaluation& evaluation, std::size_t cluster, double target) {
  std::vector<Shortfall> all;
  for (const services::Capability& capability : evaluation.world().services.capabilities) {
    if (capability.cluster.value_or(cluster) != cluster || capability.name == analysis::named::every_cluster || capability.name == analysis::named::some_cluster)
      continue;
    const analysis::Metric* up =
        analysis::find(evaluation.availability(), analysis::name_of(evaluation.world(), capability, "capability.") + ".uptime");
    if (up != nullptr && up->value && *up->value < target) all.push_back({capability.name, *up->value});
  }
  std::stable_sort(all.begin(), all.end(), [](const Shortfall& a, const Shortfall& b) { return a.uptime < b.uptime; });
  return all;
}

// Empty unless the brokers survive a zone and their clients do not.
Wording zone_warning(const Evaluation& design, std::size_t cluster) {
  const auto survives = design.metric(cluster, analysis::named::survives_zone), outage = design.metric(cluster, zone_outage_metric);
  if (!survives || survives->value != 1.0 || !outage) return {};
  const double time_s = outage->value.value_or(outage->low.value_or(0));
  if (time_s <= seconds(longest_zone_outage)) return {};
  return fmt::format("The brokers survive a lost zone, but requests fail for {}{} ({}).", outage->value ? "" : "over ", analysis::time_said(time_s),
                     outage->detail) +
         as_hint(" 'nines explain' suggests improvements.");
}

}  // namespace

std::vector<std::string> Adviser::programs_to_double(const Design& whole, const Evaluation& evaluation) const {
  const auto misses = [&](const Evaluation& one) { return below_target(one, choices_.cluster, target_of(needs_)).size(); };
  std::size_t fewest = misses(evaluation);
  std::vector<std::string> best;
  using Names = std::vector<std::string>;
  for (const Names& names :
       {Names{"connectors"}, Names{"identityProvider", "managementProvider"}, Names{"connectors", "identityProvider", "managementProvider"}}) {
    Installation installation = *whole.installation;
    bool differs = false;
    for (Program& program : installation.programs)
      if (program.replicas == 1 && std::find(names.begin(), names.end(), program.name) != names.end()) differs = ++program.replicas > 1;
    if (fewest == 0 || !differs) continue;
    Design design = whole;
    design.installation = std::make_shared<const Installation>(std::move(installation));
    auto scenario = scenario_of(needs_, offer_, design, *catalogs_);
    if (const std::size_t left = scenario ? misses(judge_.rank(std::move(*scenario))) : fewest; left < fewest) {
      fewest = left;
      best = names;
    }
  }
  return best;
}

std::vector<std::string> Adviser::programs_to_double() {
  if (choices_.installations.empty()) return {};
  const Aim load{.per_s = needs_.load(), .peak_per_s = needs_.least_capacity(), .carries = Aim::Carries::always};
  // Options that pick an alternative must not change the programs, or it would cost more than the advice has said.
  const auto is_usual = [&](std::uint64_t one) {
    const Site& site = choices_.site_of(one);
    const bool has_zones = needs_.has_own_sites() || site.zones() >= Needs::usual_zones;
    return has_zones && is_site_allowed(site, needs_) && choices_.has_supported_disk(one) && choices_.has_enough_memory(one) &&
           choices_.layout_of(one).copies >= 3;
  };
  auto design = judge_.cheapest(load, is_usual);
  if (!design) design = judge_.cheapest(load, [&](std::uint64_t one) { return is_allowed(one); });
  if (!design || choices_.design(*design).installation == nullptr) return {};
  return programs_to_double(choices_.design(*design), judge_.of_layout(*design));
}

void Adviser::add_whole(Advice& advice) {
  const Candidate& choice = advice.choice.value();
  const Scenario& scenario = choice.evaluation->scenario();
  const Cluster& cluster = scenario.clusters[choices_.cluster];
  if (cluster.support.storages.empty() || cluster.load.kind != Load::Kind::process_instances) return;
  advice.whole = choice;
  if (choice.design.installation != nullptr) return;
  const InstallationSizer sizer(needs_, offer_, *catalogs_, scenario);
  Design design = choice.design;
  design.installation = std::make_shared<const Installation>(sizer.on_own_nodes(design.site));
  // A large server of one's own has room for everything, if its broker keeps half of it.
  if (const auto beside = offer_.is_own ? sizer.next_to_brokers(design.site, design.brokers) : std::nullopt) {
    const MachineType& machine = scenario.topology.pools.front().machine;
    Design together = design;
    together.installation = std::make_shared<const Installation>(*beside);
    together.resources = {machine.cores / 2.0, machine.memory_bytes / 2};
    if (sizer.fits(together, machine)) design.installation = together.installation;
  }
  auto whole = scenario_of(needs_, offer_, design, *catalogs_);
  if (!whole) {  // The scenario to improve has parts of the same names.
    advice.whole.reset();
    return;
  }
  const Evaluation evaluation = judge_.rank(std::move(*whole));
  if (needs_.doubled_programs.empty()) {
    needs_.doubled_programs = programs_to_double(design, evaluation);
    if (!needs_.doubled_programs.empty()) return add_whole(advice);
  }
  advice.whole->design = design;
  advice.whole->figures = figures_of(evaluation, choices_.cluster);
  advice.whole->evaluation = std::make_shared<const Evaluation>(evaluation);
  advice.whole_scenario = scenario_text(needs_, offer_, design);
}

// Searches only the location, the replicas and the disk type of the choice, and does not solve any availability.
std::optional<double> Adviser::cost_with_usual_tasks(const Design& choice) const {
  Needs needs = needs_;
  needs.business.tasks = Business::usual_tasks;
  needs.only.clear();  // They describe a cluster for one task.
  needs.without.clear();
  needs.lasting.reset();
  const auto narrow = [&](Choices& choices) {
    choices.keep([&](const Arrangement& layout) {
      const Site& site = choices.sites[layout.site];
      return site.regions == choice.site.regions && site.fallback == choice.site.fallback && layout.copies == std::max(3, choice.copies);
    });
    choices.disks = {choice.disk};
  };
  const auto other = for_one_load(needs, *catalogs_, {.jobs = jobs_, .interrupted = judge_.interrupted_, .narrow = narrow});
  if (!other) return std::nullopt;
  Adviser& adviser = **other;
  const Aim aim{.per_s = adviser.needs_.load(), .peak_per_s = adviser.needs_.least_capacity(), .carries = Aim::Carries::always};
  const auto design = adviser.judge_.cheapest(aim, [&](std::uint64_t one) { return adviser.choices_.has_enough_memory(one); });
  return design && std::isfinite(adviser.prices_->of(*design).cost) ? std::optional(adviser.prices_->of(*design).cost) : std::nullopt;
}

void Adviser::add_warnings(Advice& advice) {
  const Candidate& choice = advice.choice.value();
  const auto money = [&](double amount) { return analysis::money_said(amount, offer_.currency); };
  const auto warn = [&](const Wording& words) { advice.warnings.push_back(words); };
  if (!offer_.caveat.empty()) advice.warnings.push_back(offer_.caveat);
  if (advice.whole && !needs_.start && !needs_.business.describes_process()) {
    const auto cost = cost_with_usual_tasks(choice.design);
    warn("Each process is assumed to have one task. With ten tasks (Camunda's rule of thumb), " +
         (cost ? "the whole installation costs about " + money(*cost) + " a month" : std::string("it needs a much larger cluster")) + "." +
         as_hint(" Set --tasks or --bpmn."));
  }
  if (advice.whole && advice.fits) {
    std::vector<std::string> below;
    for (const Shortfall& one : below_target(*advice.whole->evaluation, choices_.cluster, target_of(needs_)))
      below.push_back(analysis::function_called(one.capability) + ' ' + analysis::percent_up(one.uptime));
    if (!below.empty())
      advice.warnings.push_back(
          fmt::format("The brokers reach {}, but these functions do not: {}.", analysis::level_text(target_of(needs_)), fmt::join(below, ", ")));
  }
  if (needs_.business.downtime_cost && !offer_.has_prices)
    advice.warnings.emplace_back("The cost of downtime does not change this advice, because there are no prices to weigh it against.");
  if (const Wording warning = zone_warning(*choice.evaluation, choices_.cluster); !warning.text.empty()) warn(warning);
  const double budget = aim().cost;
  if (advice.whole && advice.whole->figures.cost > budget && choice.figures.cost <= budget && !needs_.business.brokers_only)
    warn(fmt::format("The whole installation costs {} a month, which is more than the budget of {}.", money(advice.whole->figures.cost), money(budget)) +
         as_hint(" To apply the budget to it, add --whole."));
  const auto capacity = choice.evaluation->metric(choices_.cluster, analysis::named::throughput_healthy);
  const double low = capacity ? capacity->band_low.value_or(choice.figures.healthy) : choice.figures.healthy;
  const double needed = needs_.peak_per_s ? needs_.peak() : needs_.load();
  if (advice.fits && low < needed * (1 - 1e-9))
    advice.warnings.push_back(fmt::format("This design has no safety margin. At the low end of the estimate, it sustains {} of the required {}.{}",
                                          load_amount(low, needs_), load_amount(needed, needs_), needs_.no_margin ? "" : " No available design has a margin."));
  for (const Error& warning : design_warnings(choice.evaluation->scenario())) warn(warning.what.changed(analysis::capitalized) + ".");
}

void Adviser::add_recovery_warnings(Advice& advice) const {
  const Candidate& choice = advice.choice.value();
  const Site& site = choice.design.site;
  std::vector<Wording>& warnings = advice.warnings;
  if (site.fallback == Site::Fallback::local_backups && site.regions.size() == 1)
    warnings.push_back(needs_.has_own_sites() ? "There is no second site, so the backups are lost with the cluster."
                                              : offer_.title + " has no second region in " + needs_.business.data_in +
                                                    ", so the backups stay in the cluster's region and are lost with it.");
  const cost::PriceBook* book = offer_.is_own ? nullptr : find_cloud(*catalogs_, offer_.cloud);
  if (const cost::Region* other = book == nullptr ? nullptr : cost::find_region(*book, site.fallback_site); other != nullptr && other->zones.empty())
    warnings.push_back(
        fmt::format("The backups go to {}, which has no zones. Check that you can use it, because {} enables some of these regions only on request.",
                    other->name, offer_.title));
  constexpr Duration short_interval = 10min;  // Camunda means backups for an RPO of 15 min or more (camunda-docs, cold-recovery.md).
  if (const Duration every = choice.design.backup_every; every > 0s && every < short_interval)
    warnings.push_back(fmt::format("Backups are a poor fit for this RPO. They must run every {}, and a single failed backup misses the RPO.",
                                   analysis::exact_time_said(seconds(every))));
  if (!needs_.recovery || !advice.whole || choice.design.installation != nullptr) return;
  if (const auto rto = advice.whole->evaluation->metric(choices_.cluster, analysis::named::rto);
      rto && rto->value > seconds(*needs_.recovery) && advice.fits)
    warnings.push_back(fmt::format("With {} of history, the recovery takes {}.", analysis::exact_time_said(seconds(needs_.business.kept())),
                                   analysis::time_said(rto->value.value_or(0))) +
                       as_hint(" To apply the RTO to the history too, add --whole."));
}

}  // namespace nines::scenarios
