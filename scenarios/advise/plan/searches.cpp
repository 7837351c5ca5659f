// The searches that --growth and several platforms add to an advice.
#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>

#include "scenarios/advise/advice.hpp"
#include "scenarios/advise/claims/limits.hpp"
#include "scenarios/advise/installation.hpp"
#include "scenarios/advise/plan/growth.hpp"
#include "scenarios/advise/plan/option_words.hpp"
#include "scenarios/run/earlier_work.hpp"
#include "scenarios/run/evaluation.hpp"

namespace nines::scenarios {
namespace {

Adviser::Options for_choice_only(const Adviser::Options& options) {
  return {.jobs = options.jobs,
          .detail = Adviser::Detail::choice,
          .interrupted = options.interrupted,
          .earlier = options.earlier};
}

double deciding_cost(const Candidate& design) {
  return std::isfinite(design.total) ? design.total : design.figures.cost;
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
std::optional<Alternative> Adviser::best_of_platform() {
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

// A relational database is another product for the team to run, so it is shown and never chosen unasked.
// Absent unless it is cheaper at the location of the choice.
std::optional<Alternative> Adviser::with_relational_storage(const Candidate& choice) const {
  const Installation* own = choice.design.installation.get();
  if (own == nullptr || needs_.start || needs_.business.storage || hourly_ || needs_.growth)
    return std::nullopt;
  if (own->storage.value().kind == StorageKind::rdbms) return std::nullopt;
  Needs needs = needs_;
  needs.business.storage = StorageKind::rdbms;
  const auto narrow = [&](Choices& choices) {
    choices.keep([&](const Arrangement& layout) {
      const Site& site = choices.sites[layout.site];
      return site.regions == choice.design.site.regions && site.fallback == choice.design.site.fallback;
    });
  };
  const auto search =
      for_one_load(needs, *catalogs_, {.jobs = jobs_, .interrupted = judge_.interrupted_, .narrow = narrow});
  const std::optional<std::uint64_t> design = search ? (*search)->choose() : std::nullopt;
  if (!design) return std::nullopt;
  const Candidate best = (*search)->confirmed(*design);
  if (!(best.figures.cost < choice.figures.cost)) return std::nullopt;
  return Alternative{option_title(best.design, needs_) + " with PostgreSQL",
                     best,
                     scenario_text((*search)->needs_, offer_, best.design),
                     "",
                     " --storage rdbms",
                     Alternative::Kind::storage};
}

Result<std::unique_ptr<Adviser>> Adviser::of(const Needs& needs, const Catalogs& catalogs,
                                             const Options& given) {
  Options options = given;
  if (!options.earlier) options.earlier = std::make_shared<EarlierWork>();
  std::vector<std::pair<Needs, Alternative>> bests;
  for (const Platform platform : needs.platforms) {
    Needs own = needs;
    own.platform = platform;
    Result<Needs> first = of_first_year(own, catalogs, options);
    auto adviser = first ? for_first_year(*first, catalogs, for_choice_only(options)) : fail(first.error());
    if (!adviser) return adviser;
    if (std::optional<Alternative> best = (*adviser)->best_of_platform())
      bests.emplace_back(*first, std::move(*best));
  }
  std::ranges::stable_sort(bests, {}, [](const auto& one) {
    return std::tuple(!one.second.objection.empty(), !one.first.lasting, deciding_cost(one.second.candidate));
  });
  Result<Needs> first = bests.empty() ? of_first_year(needs, catalogs, options) : bests.front().first;
  auto adviser = first ? for_first_year(*first, catalogs, options) : fail(first.error());
  for (std::size_t i = 1; adviser && i < bests.size(); ++i)
    (*adviser)->other_platforms_.push_back(bests[i].second);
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
