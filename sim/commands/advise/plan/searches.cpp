// The searches that --growth, several platforms and the choice of the storage add to an advice.
#include <algorithm>
#include <cmath>
#include <set>
#include <tuple>
#include <utility>

#include "sim/commands/advise/advice.hpp"
#include "sim/commands/advise/claims/limits.hpp"
#include "sim/commands/advise/installation.hpp"
#include "sim/commands/advise/plan/growth.hpp"
#include "sim/commands/advise/plan/option_words.hpp"
#include "sim/commands/advise/plan/rebuild.hpp"
#include "sim/run/earlier_work.hpp"
#include "sim/run/evaluation.hpp"

namespace nines::scenarios {
namespace {

Adviser::Options for_choice_only(const Adviser::Options& options) {
  return {.jobs = options.jobs,
          .detail = Adviser::Detail::choice,
          .interrupted = options.interrupted,
          .ignores_total = options.ignores_total,
          .earlier = options.earlier};
}

double deciding_cost(const Candidate& design) {
  return std::isfinite(design.total) ? design.total : design.figures.cost;
}

// The requirements of each search: one for each platform and each kind of storage.
std::vector<Needs> variants_of(Needs needs, const Catalogs& catalogs) {
  const ProfileEntry* profile = catalogs.profile(needs.profile);
  if (profile != nullptr && !needs.start) settle_scope(needs, profile->support);
  needs.prefers_database = false;
  needs.local_retention = 0s;
  std::vector<Needs> all(std::max<std::size_t>(1, needs.platforms.size()), needs);
  for (std::size_t i = 0; i < needs.platforms.size(); ++i) all[i].platform = needs.platforms[i];
  if (const std::optional<Duration> local = searched_local_retention(needs, catalogs))
    for (const Needs& one : std::vector(all)) all.emplace_back(one).local_retention = *local;
  if (profile == nullptr || !may_choose_storage(needs, profile->support)) return all;
  for (const Needs& one : std::vector(all)) all.emplace_back(one).prefers_database = true;
  return all;
}

// The outcome of one of these searches.
struct Finalist {
  Needs needs;
  Alternative best;
  std::unique_ptr<Adviser> adviser;  // Null unless it can give the whole advice.

  bool fits() const { return best.objection.empty(); }
  auto rank() const {
    return std::tuple(!fits(), fits() ? 0 : best.candidate.verdict.missed.size(), !needs.lasting,
                      deciding_cost(best.candidate), !needs.prefers_database);
  }
};

// The best design of each other platform. If PostgreSQL or tiered storage has won, the best one without it follows.
std::vector<Alternative> runners_up(const std::vector<Finalist>& ranked) {
  const Finalist& winner = ranked.front();
  std::vector<Alternative> all;
  std::set<Platform> seen{winner.needs.runs_on()};
  for (const Finalist& one : ranked)
    if (seen.insert(one.needs.runs_on()).second) all.push_back(one.best);
  for (const Finalist& one : ranked) {
    const Design &won = winner.best.candidate.design, &own = one.best.candidate.design;
    const bool lacks_tiers = won.local_retention > own.local_retention;
    const bool differs = lacks_tiers || (has_database(won) && !has_database(own));
    if (!winner.fits() || !differs || one.needs.runs_on() != winner.needs.runs_on()) continue;
    Alternative& other = all.emplace_back(one.best);
    other.title += lacks_tiers ? " without tiered storage" : " with Elasticsearch";
    other.options = one.fits() ? storage_option(own, one.needs) : "";
    other.kind = Alternative::Kind::storage;
  }
  return all;
}

}  // namespace

// The last year decides what is hard to change. The budget is that of the first year.
Result<Needs> Adviser::of_first_year(Needs needs, const Catalogs& catalogs, const Options& options) {
  if (!needs.growth) return needs;
  if (needs.start)
    return fail(
        Place{},
        "--growth only plans a new installation. For an existing scenario, set the future load with --load");
  settle_product(needs, catalogs);
  settle_load(needs);
  needs.lasting.reset();
  Needs last = at_end_of_year(needs, planned_years);
  last.budget.reset();
  if (const auto adviser = for_one_load(last, catalogs, for_choice_only(options)))
    if (const std::optional<std::uint64_t> design = (*adviser)->choose())
      needs.lasting = lasting_part_of((*adviser)->choices_.design(*design));
  return at_end_of_year(needs, 1);
}

// Gives up the layout of the last year if the first year cannot have it, for example within its budget.
Result<std::unique_ptr<Adviser>> Adviser::for_first_year(Needs& needs, const Catalogs& catalogs,
                                                         const Options& options) {
  auto adviser = for_one_load(needs, catalogs, options);
  if (!needs.lasting || (adviser && (*adviser)->choose())) return adviser;
  needs.lasting.reset();
  return for_one_load(needs, catalogs, options);
}

// If nothing fits, it is the cheapest design that carries the load.
std::optional<Alternative> Adviser::best_design() {
  const std::optional<std::uint64_t> fitting = choose();
  const Aim load{
      .per_s = needs_.load(), .peak_per_s = needs_.least_capacity(), .carries = Aim::Carries::always};
  const auto design =
      fitting ? fitting : judge_.cheapest(load, [&](std::uint64_t one) { return is_allowed(one); });
  if (!design) return std::nullopt;
  const Candidate best = confirmed(*design);
  const std::string objection =
      best.verdict.is_met() ? "It has too little margin." : analysis::verdict_said(best.verdict);
  return Alternative{option_title(best.design, needs_),
                     best,
                     scenario_text(needs_, offer_, best.design),
                     fitting ? "" : objection,
                     fitting ? std::string(" --platform ") + Enum<Platform>::word(needs_.runs_on()) : "",
                     Alternative::Kind::platform};
}

Result<std::unique_ptr<Adviser>> Adviser::of(const Needs& needs, const Catalogs& catalogs,
                                             const Options& given) {
  Options options = given;
  if (!options.earlier) options.earlier = std::make_shared<EarlierWork>();
  const std::vector<Needs> variants = variants_of(needs, catalogs);
  std::vector<Finalist> ranked;
  for (const Needs& variant : variants) {
    // The likely winner lists all designs at once, so that its search need not be repeated for the reasons.
    const bool is_likely = variant.platforms.empty() && &variant == &variants.back();
    Result<Needs> first = of_first_year(variant, catalogs, options);
    auto adviser = first ? for_first_year(*first, catalogs, is_likely ? options : for_choice_only(options))
                         : fail(first.error());
    // --only may exclude a kind of storage, and a log may be too large for disks alone.
    if (!adviser && (variant.prefers_database || variants.back().local_retention > 0s)) continue;
    if (!adviser || variants.size() == 1) return adviser;
    std::optional<Alternative> best = (*adviser)->best_design();
    const bool lacks_price =
        best && variant.local_retention > 0s && !std::isfinite(best->candidate.figures.cost);
    if (best && (ranked.empty() || !lacks_price))
      ranked.push_back({*first, std::move(*best),
                        is_likely || options.detail == Detail::choice ? std::move(*adviser) : nullptr});
  }
  std::ranges::stable_sort(ranked, {}, &Finalist::rank);
  Result<Needs> first =
      ranked.empty() ? of_first_year(variants.front(), catalogs, options) : ranked.front().needs;
  if (!first) return fail(first.error());
  auto adviser = !ranked.empty() && ranked.front().adviser
                     ? Result<std::unique_ptr<Adviser>>(std::move(ranked.front().adviser))
                     : for_first_year(*first, catalogs, options);
  if (adviser && !ranked.empty()) (*adviser)->runners_up_ = runners_up(ranked);
  return adviser;
}

std::vector<Claim> Adviser::limits_of_load(const Candidate& design) {
  return load_limits(
      {needs_, offer_, *catalogs_, design, choices_.cluster, std::bind_front(&Judge::rank, &judge_)});
}

std::vector<Claim> Adviser::limits_of(const Candidate& design) {
  std::vector<Claim> all = limits_of_load(design);
  for (Claim& limit : fault_limits(
           {needs_, offer_, *catalogs_, design, choices_.cluster, std::bind_front(&Judge::rank, &judge_)}))
    all.push_back(std::move(limit));
  return all;
}

// Brokers are only added, and their disks only grow. Programs stay on the brokers' machines or apart from them
// for as long as such a layout is searched.
std::optional<PlannedYear> Adviser::year_after(const PlannedYear& before) const {
  const Design& earlier = before.candidate.design;
  Needs needs = at_end_of_year(needs_, before.number + 1);
  needs.budget.reset();
  if (!needs.lasting) {
    needs.lasting = lasting_part_of(earlier);
    needs.lasting->most_brokers = std::max(earlier.brokers, earlier.partitions);
  }
  needs.least_disk_gib = earlier.disk_gib;
  const auto narrow = [&](Choices& choices) {
    choices.keep([&](const Arrangement& layout) {
      const bool has_size = layout.partitions == earlier.partitions && layout.copies == earlier.copies &&
                            layout.brokers >= earlier.brokers;
      return has_size && choices.sites[layout.site].words() == earlier.site.words();
    });
    const auto shares_alike = [&](const Arrangement& layout) {
      return (layout.resources.cpu > 0) == (earlier.resources.cpu > 0);
    };
    if (std::ranges::any_of(choices.layouts, shares_alike)) choices.keep(shares_alike);
  };
  const auto search =
      for_one_load(needs, *catalogs_, {.jobs = jobs_, .interrupted = judge_.interrupted_, .narrow = narrow});
  const std::optional<std::uint64_t> design = search ? (*search)->choose() : std::nullopt;
  if (!design) return std::nullopt;
  Adviser& adviser = **search;
  const Candidate best = adviser.confirmed(*design);
  return PlannedYear{before.number + 1, best, scenario_text(adviser.needs_, adviser.offer_, best.design),
                     adviser.limits_of_load(best)};
}

std::vector<PlannedYear> Adviser::plan_for(const Advice& advice) const {
  std::vector<PlannedYear> plan{
      {1, advice.choice.value(), scenario_text(needs_, offer_, advice.choice->design), advice.claims}};
  while (plan.back().number < planned_years) {
    std::optional<PlannedYear> next = year_after(plan.back());
    if (!next) break;
    plan.push_back(std::move(*next));
  }
  return plan;
}

}  // namespace nines::scenarios
