#include "sim/commands/advise/plan/plan_words.hpp"

#include <algorithm>
#include <cmath>
#include <optional>

#include <fmt/format.h>

#include "analysis/report/words.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "sim/commands/advise/claims/claim_words.hpp"
#include "sim/commands/advise/installation.hpp"
#include "sim/commands/advise/plan/growth.hpp"
#include "sim/commands/advise/requirement_words.hpp"

namespace nines::scenarios {
namespace {

// One text for each part that can change from year to year.
std::vector<std::string> sizes_said(const Design& design, const Needs& needs) {
  const auto on = [](const std::string& machine, double vcpus) {
    return machine.empty() ? fmt::format("{:g} vCPU", vcpus) : machine;
  };
  const std::string brokers = product_of(needs).words.brokers(static_cast<std::size_t>(design.brokers));
  const std::string cores =
      design.resources.cpu > 0 ? fmt::format("{:g} vCPU of ", design.resources.cpu) : "";
  std::vector<std::string> all{fmt::format("{} on {}{} with {} disks of {} GiB", brokers, cores,
                                           design.machine, design.disk, design.disk_gib)};
  if (design.backup_every > 0s)
    all.push_back("a backup every " + analysis::exact_time_said(seconds(design.backup_every)));
  if (design.installation == nullptr) return all;
  for (const std::optional<Store>& store : {design.installation->storage, design.installation->reports})
    if (store)
      all.push_back(fmt::format("{} on {} x {} with disks of {} GiB", storage_called(*store), store->nodes,
                                on(store->machine, store->vcpus), store->disk_gib));
  if (design.installation->storage)
    all.push_back("the other services on " + programs_place(*design.installation));
  return all;
}

// What the year after `year_of_plan` changes. Empty if it changes nothing, or if the plan ends.
std::string step_after(const PlannedYear& year_of_plan, const Advice& advice) {
  const auto next = static_cast<std::size_t>(year_of_plan.number);
  if (next >= advice.plan.size()) return {};
  const std::vector<std::string> before = sizes_said(year_of_plan.candidate.design, advice.needs);
  std::vector<std::string> after = sizes_said(advice.plan[next].candidate.design, advice.needs);
  std::erase_if(after, [&](const std::string& part) { return std::ranges::count(before, part) > 0; });
  return analysis::listed(after);
}

// The budget is that of the first year, so it is no reason for a step.
const Claim* first_shortage(const PlannedYear& year_of_plan) {
  const auto found = std::ranges::find_if(year_of_plan.limits, [](const Claim& one) {
    return one.setting == "load" && !one.metric.starts_with("cost.");
  });
  return found == year_of_plan.limits.end() ? nullptr : &*found;
}

// From today.
std::optional<double> months_left(const PlannedYear& year_of_plan, const Needs& needs) {
  const Claim* limit = first_shortage(year_of_plan);
  if (limit == nullptr) return std::nullopt;
  return std::floor(12 * (year_of_plan.number + std::log(limit->times) / std::log1p(needs.growth.value())));
}

std::string running_out_said(const PlannedYear& year_of_plan, const Advice& advice) {
  constexpr double horizon_months = 120;
  const Claim* limit = first_shortage(year_of_plan);
  const double months = months_left(year_of_plan, advice.needs).value_or(infinity);
  if (limit == nullptr) return "no limit is known";
  if (months > horizon_months) return "nothing runs out within ten years";
  const std::string step = step_after(year_of_plan, advice);
  return fmt::format("in {:.0f} months, {}{}", months, shortage_said(*limit, advice.needs),
                     step.empty() ? ". Review the sizing before then" : ". Before then, upgrade to " + step);
}

}  // namespace

std::string growth_said(const Needs& needs) {
  return needs.growth ? fmt::format(", growing {:g} % per year", 100 * *needs.growth) : "";
}

std::string grown_load_said(const Needs& needs) {
  if (!needs.growth) return {};
  return fmt::format("The load is {} now, and {} after a year of {:g} % growth.", load_said(as_stated(needs)),
                     load_said(needs), 100 * *needs.growth);
}

analysis::AnswerLine next_step_line(const Advice& advice) {
  for (const PlannedYear& one : advice.plan)
    if (&one == &advice.plan.back() || !step_after(one, advice).empty())
      return {"Next step", running_out_said(one, advice)};
  const auto limit = std::ranges::find(advice.claims, Claim::Kind::load_limit, &Claim::kind);
  if (limit == advice.claims.end()) return {};
  return {"Next step", "review the sizing before " + claim_said(*limit, advice.needs)};
}

analysis::AnswerLine yearly_bills_line(const Advice& advice) {
  std::vector<std::string> bills;
  for (const PlannedYear& one : advice.plan)
    if (one.number > 1 && std::isfinite(one.candidate.figures.cost))
      bills.push_back(fmt::format("{}{} in year {}",
                                  analysis::money_said(one.candidate.figures.cost, advice.currency),
                                  bills.empty() ? " a month" : "", one.number));
  if (bills.empty()) return {};
  double total = 0;
  for (const PlannedYear& one : advice.plan) total += 12 * one.candidate.figures.cost;
  return {"Later", fmt::format("{}; {} over the {} years", analysis::listed(bills),
                               analysis::money_said(total, advice.currency), advice.plan.size())};
}

std::vector<analysis::AnswerLine> year_lines(const Advice& advice) {
  std::vector<analysis::AnswerLine> lines;
  for (const PlannedYear& one : advice.plan) {
    const double cost = one.candidate.figures.cost;
    lines.push_back(
        {fmt::format("Year {}", one.number),
         fmt::format(
             "for {}: {}{}. {}", load_said(at_end_of_year(advice.needs, one.number)),
             analysis::listed(sizes_said(one.candidate.design, advice.needs)),
             std::isfinite(cost) ? "; " + analysis::money_said(cost, advice.currency) + " a month" : "",
             analysis::capitalized(running_out_said(one, advice)))});
  }
  return lines;
}

std::vector<std::string> plan_warnings(const Advice& advice) {
  const Needs& needs = advice.needs;
  std::vector<std::string> all;
  if (const int missing = advice.plan.back().number + 1; missing <= planned_years)
    all.push_back(
        fmt::format("The plan ends early, because no larger version of this design meets the requirements in "
                    "year {}, with {}.",
                    missing, load_said(at_end_of_year(needs, missing))));
  const auto is_too_dear = [&](const PlannedYear& one) {
    return needs.budget && one.candidate.figures.cost > cost::value_of(needs.budget->micros);
  };
  if (const auto dear = std::ranges::find_if(advice.plan, is_too_dear); dear != advice.plan.end())
    all.push_back(fmt::format("In year {}, the bill of {} a month exceeds the budget.", dear->number,
                              analysis::money_said(dear->candidate.figures.cost, advice.currency)));
  return all;
}

analysis::Table plan_sheet(const Advice& advice) {
  analysis::Table sheet{
      .key = "plan",
      .title = {},
      .method =
          "each year is sized and priced for the load at the end of that year; months are counted from today",
      .columns = {{"year", "", "1"},
                  {"load", "", "1/s"},
                  {"sizes", "", ""},
                  {"cost", "", advice.currency + "/month"},
                  {"runs_out", "", ""},
                  {"months", "", "month"},
                  {"step", "", ""},
                  analysis::verbatim_column("scenario")},
      .rows = {},
      .notes = {}};
  for (const PlannedYear& one : advice.plan) {
    const Claim* limit = first_shortage(one);
    const double cost = one.candidate.figures.cost;
    sheet.rows.push_back({{"", one.number},
                          {"", at_end_of_year(advice.needs, one.number).load()},
                          {analysis::listed(sizes_said(one.candidate.design, advice.needs))},
                          {"", std::isfinite(cost) ? std::optional(cost) : std::nullopt},
                          {limit == nullptr ? "" : limit->subject},
                          {"", months_left(one, advice.needs)},
                          {step_after(one, advice)},
                          {one.scenario}});
  }
  return sheet;
}

}  // namespace nines::scenarios
