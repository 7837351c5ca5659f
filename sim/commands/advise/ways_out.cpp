// What an advice says if no design meets the requirements. Each way out is checked by an advice of its own, so it gives what it promises.
#include <algorithm>
#include <cmath>
#include <numeric>
#include <set>
#include <tuple>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/format.hpp"
#include "analysis/report/words.hpp"
#include "sim/commands/advise/concessions.hpp"
#include "sim/commands/advise/lines.hpp"
#include "sim/commands/advise/plan/rebuild.hpp"
#include "sim/commands/advise/price_list.hpp"
#include "sim/commands/advise/reasons.hpp"

namespace nines::scenarios {

struct Reasons::Way {
  std::size_t miss = 0;  // The near miss that it follows from.
  Concessions concessions;
  std::optional<Candidate> advised{};

  std::set<std::string> subjects() const {
    std::set<std::string> all;
    for (const Concession& one : concessions) all.insert(one.subject);
    return all;
  }
  // Whether it concedes nothing that the other one does not.
  bool is_within(const Way& other) const {
    const std::set<std::string> own = subjects(), theirs = other.subjects();
    return std::includes(theirs.begin(), theirs.end(), own.begin(), own.end());
  }
  bool operator<(const Way& other) const {
    const auto size = [](const Way& way) {
      return std::pair(way.concessions.size(), std::accumulate(way.concessions.begin(), way.concessions.end(), 0.0,
                                                               [](double sum, const Concession& one) { return sum + one.size; }));
    };
    return size(*this) < size(other);
  }
};

namespace {

constexpr const char* more_money = "higher budget";

Concession higher_budget(double cost, double budget, const std::string& currency) {
  const double amount = std::ceil(cost);
  return {more_money, "a budget of " + analysis::money_said(amount, currency), fmt::format(" --budget {:.0f}{}", amount, currency),
          std::log(amount / budget), [](Needs&) {}};
}

}  // namespace

// The designs that come close: the best at each site, the most available one within the budget, and the cheapest one without a margin.
std::vector<Candidate> Reasons::near_misses() {
  std::vector<Candidate> all;
  Judge& judge = adviser_.judge_;
  const auto allowed = [&](std::uint64_t design) { return adviser_.is_allowed(design); };
  const auto add = [&](std::optional<std::uint64_t> design) {
    if (!design || std::any_of(all.begin(), all.end(), [&](const Candidate& one) { return one.index == *design; })) return;
    all.emplace_back(adviser_.option(*design)).verdict = adviser_.verdict_at(*design);
  };
  Aim aim = adviser_.aim();
  add(judge.most_available(aim, allowed));
  Aim rich = aim;
  rich.cost = infinity;
  if (std::isfinite(aim.cost)) add(judge.cheapest(rich, allowed));
  if (aim.peak_per_s > adviser_.needs_.peak() && std::isfinite(aim.cost)) {
    aim.peak_per_s = adviser_.needs_.peak();
    add(judge.cheapest(aim, allowed));
  }
  for (std::size_t site = 0; site < adviser_.choices_.sites.size(); ++site)
    if (const auto& found = cheapest_at(site);
        found && (found->is_enough || std::cmp_greater_equal(found->candidate.design.site.zones(), adviser_.needs_.least_zones())))
      add(found->candidate.index);
  rich.excludes_obstacles = false;
  if (all.empty()) add(judge.cheapest(rich, allowed));
  return all;
}

// The budget is left out, and the caller compares the price with it.
std::optional<Candidate> Reasons::advised_with(const Way& way) const {
  Needs needs = adviser_.needs_;
  for (const Concession& one : way.concessions) one.apply(needs);
  needs.doubled_programs.clear();
  needs.least_disk_gib = 0;
  Adviser::Options options{.jobs = adviser_.jobs_, .detail = Adviser::Detail::choice, .interrupted = adviser_.judge_.interrupted_};
  const auto advised = [&] {
    const auto other = Adviser::of(needs, *adviser_.catalogs_, options);
    const auto design = other ? (*other)->choose() : std::nullopt;
    return design ? std::optional((*other)->confirmed(*design)) : std::nullopt;
  };
  if (!needs.budget) return advised();
  // The lowest total depends on the budget. If nothing is within it, the smallest concession is the price of the cheapest design.
  if (auto within = adviser_.hourly_ ? advised() : std::nullopt) return within;
  options.ignores_total = true;
  needs.business.currency = needs.budget.value().currency;
  needs.budget.reset();
  if (needs.start) std::erase_if(needs.start->expect, [](const Expectation& line) { return requirement_of(line, "") == Requirement::budget; });
  return advised();
}

// The ways that work, the smallest first.
std::vector<Reasons::Way> Reasons::find_ways(const std::vector<Candidate>& misses) {
  constexpr std::size_t most_shown = 4, most_tried = 8;
  const Needs& needs = adviser_.needs_;
  const double budget = adviser_.aim().cost;
  const auto with_budget = [&](Way way, double cost) {
    std::erase_if(way.concessions, [](const Concession& one) { return one.subject == more_money; });
    if (cost > budget) way.concessions.push_back(higher_budget(cost, budget, adviser_.offer_.currency));
    return way;
  };
  std::vector<Way> possible;
  for (std::size_t i = 0; i < misses.size(); ++i) {
    const Candidate& miss = misses[i];
    for (Concessions& concessions : concessions_for(miss, adviser_.judge_.scenario(miss.index), needs, *adviser_.catalogs_)) {
      // Another interval of backups has another price, which only its advice shows.
      const bool changes_price = !concessions.empty() && concessions.back().options.starts_with(" --rpo") && miss.design.backup_every > 0s;
      possible.push_back(with_budget({i, std::move(concessions)}, changes_price ? 0 : miss.figures.cost));
    }
    if (const auto slow = miss.figures.cost > budget ? adviser_.slowly_rebuilt(miss) : std::nullopt; slow && slow->figures.cost <= budget)
      possible.push_back({i, {slower_rebuild(rebuild_time(*slow->evaluation, adviser_.choices_.cluster), needs)}});
    if (const Site& site = miss.design.site; needs.premises.sites.size() == 2 && site.regions.size() == 2 && !site.has_failover)
      possible.push_back({i, {third_site(needs.premises)}});
  }
  std::erase_if(possible, [](const Way& way) { return way.concessions.empty(); });
  std::stable_sort(possible.begin(), possible.end());
  std::vector<Way> found;
  std::size_t tried = 0;
  for (Way& way : possible) {
    if (std::any_of(found.begin(), found.end(), [&](const Way& known) { return known.is_within(way); })) continue;
    if (found.size() == most_shown || ++tried > most_tried) break;
    way.advised = advised_with(way);
    if (!way.advised) continue;
    const Way checked = with_budget(way, way.advised->figures.cost);
    if (checked.concessions.empty() || std::any_of(found.begin(), found.end(), [&](const Way& known) { return known.is_within(checked); })) continue;
    std::erase_if(found, [&](const Way& known) { return checked.is_within(known); });
    found.push_back(checked);
  }
  std::stable_sort(found.begin(), found.end());
  return found;
}

// The design that carries the most, at an allowed site if there is one.
std::optional<std::uint64_t> Reasons::strongest() const {
  adviser_.prices_->price_all();
  const auto rank = [&](std::uint64_t design) { return std::pair(adviser_.is_allowed(design), adviser_.prices_->of(design).healthy); };
  std::optional<std::uint64_t> best;
  for (std::uint64_t design = 0; design < adviser_.choices_.designs(); ++design)
    if (adviser_.prices_->of(design).healthy > 0 && adviser_.is_included(design) && (!best || rank(design) > rank(*best))) best = design;
  return best;
}

std::vector<Reason> Reasons::ways_out(std::optional<Candidate>& nearest) {
  const std::vector<Candidate> misses = near_misses();
  const std::vector<Way> ways = find_ways(misses);
  const auto distance = [&](const Candidate& miss) {
    const auto way = std::find_if(ways.begin(), ways.end(), [&](const Way& one) { return misses[one.miss] == miss; });
    return std::tuple(!adviser_.is_allowed(miss.index), way - ways.begin(), miss.verdict.kind, miss.verdict.missed.size());
  };
  const auto closest = std::min_element(misses.begin(), misses.end(), [&](const Candidate& a, const Candidate& b) { return distance(a) < distance(b); });
  if (const auto design = closest == misses.end() ? strongest() : closest->index) nearest = adviser_.confirmed(*design);
  std::vector<Reason> reasons;
  if (nearest && adviser_.needs_longer_simulation(nearest->index))
    reasons.push_back({"Longer simulation", "A longer simulation may show that the cluster above is enough."});
  for (const Way& way : ways) {
    const Candidate& other = way.advised.value();
    std::vector<std::string> subjects, conditions;
    Reason reason;
    for (const Concession& one : way.concessions) {
      if (std::find(subjects.begin(), subjects.end(), one.subject) == subjects.end()) subjects.push_back(one.subject);
      conditions.push_back(one.said);
      reason.options += one.options;
    }
    if (std::any_of(way.concessions.begin(), way.concessions.end(), [](const Concession& one) { return one.options.empty(); }))
      reason.options.clear();
    if (std::isfinite(other.figures.cost)) reason.cost = other.figures.cost;
    reason.subject = subjects.size() > 2 ? "Several changes" : analysis::capitalized(fmt::format("{}", fmt::join(subjects, ", ")));
    reason.words =
        fmt::format("With {}, nines would recommend {}. That design has an availability of {}{}.{}", analysis::listed(conditions),
                    words_of(other.design, adviser_.needs_), analysis::percent_up(1 - other.down_minutes / minutes_a_year),
                    reason.cost ? " and costs " + money(*reason.cost) + " a month" : "", nearest ? changes_said(*nearest, other, adviser_.needs_) : "");
    reasons.push_back(std::move(reason));
  }
  return reasons;
}

}  // namespace nines::scenarios
