#include "sim/commands/advise/claims/claim_words.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>

#include <fmt/format.h>

#include "analysis/report/format.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "sim/commands/advise/advice_answer.hpp"
#include "sim/commands/advise/answer/advice_scorecards.hpp"
#include "sim/commands/advise/claims/limits.hpp"
#include "sim/commands/advise/claims/promise.hpp"
#include "sim/commands/advise/plan/growth.hpp"
#include "sim/commands/advise/requirement_words.hpp"

namespace nines::scenarios {
namespace {

// To three digits, so that the text never promises too much.
double rounded_down(double value) {
  const double digit = std::pow(10, std::floor(std::log10(std::max(1e-9, value))) - 2);
  return digit * std::floor(value / digit + 1e-9);
}

// In the unit that the user has chosen.
std::string grown_load_said(const Needs& needs, double times) {
  const double now = needs.business.load ? needs.business.load->count : needs.load();
  return load_said(grown(needs, rounded_down(times * now) / now));
}

std::string reserve_said(const std::vector<Claim>& claims, const std::vector<std::string>& subjects) {
  const auto limit = std::ranges::find_first_of(claims, subjects, {}, &Claim::subject);
  if (limit == claims.end()) return fmt::format("over {:.0f} times", widest_limit);
  return fmt::format("{:g} times",
                     limit->times < 2 ? rounded_down(limit->times) : std::floor(10 * limit->times) / 10);
}

}  // namespace

std::string shortage_said(const Claim& limit, const Needs& needs) {
  static const std::map<std::string, const char*> of_part{
      {"brokers", "the {broker}s have too little headroom for peaks"},
      {"storage", "the secondary storage has too little headroom for peaks"},
      {"overload", "a failure can overload the {broker}s"},
      {"disk", "the {broker}s run out of disk"},
      {"history", "the secondary storage runs out of disk"},
      {"backup_interval", "backups take too long"},
      {"catch_up", "a restarted {broker} cannot catch up"}};
  if (const auto found = of_part.find(limit.subject); found != of_part.end())
    return product_of(needs).words.say(found->second);
  if (limit.metric == analysis::named::recommended_size)
    return "the official hardware guidelines call for larger machines";
  if (limit.metric == analysis::named::rebuild)
    return product_of(needs).words.say("a {broker} takes too long to rebuild");
  if (limit.metric == analysis::named::cost_month) return "the bill exceeds the budget";
  if (limit.subject != "requirement") return "the design cannot work";
  return "it misses the requirement on " + analysis::metric_called(limit.metric);
}

std::string claim_said(const Claim& claim, const Needs& needs) {
  using enum Claim::Kind;
  const std::string currency = claim.unit.substr(0, claim.unit.find('/'));
  switch (claim.kind) {
    case load_limit:
    case reserve:
      return fmt::format(
          "the normal load exceeds {}{}. Above that load, {}", grown_load_said(needs, claim.times),
          needs.peak_per_s ? " and its peaks " + load_amount(rounded_down(claim.times * needs.peak()), needs)
                           : "",
          shortage_said(claim, needs));
    case peak_limit: return "the peak load alone exceeds " + load_amount(rounded_down(claim.value), needs);
    case fault_limit:
      return fmt::format("{} are more than {:g} times as frequent as assumed",
                         analysis::faults_called(claim.subject), rounded_down(claim.times));
    case promise: return "you can promise " + analysis::level_text(claim.value);
    case break_even:
      return fmt::format("if an hour of downtime costs {} than {}, the total cost is lowest with {}",
                         claim.times < 1 ? "less" : "more", analysis::rough_money_said(claim.value, currency),
                         claim.subject);
    case option:
      return fmt::format("{}: {} a month", claim.subject, analysis::money_said(claim.bound, currency));
    case saving:
      return claim.metric == analysis::named::cost_month
                 ? fmt::format("{} save {} a month", claim.subject,
                               analysis::money_said(claim.bound, currency))
                 : fmt::format("{}: avoids about {} of failed requests per year", claim.subject,
                               analysis::time_said(claim.bound * seconds(year)));
    case recovery: break;
  }
  return fmt::format("{}: clients are served again after {}", claim.subject,
                     analysis::time_said(claim.bound));
}

std::vector<std::string> limits_said(const std::vector<Claim>& claims, const Needs& needs) {
  using enum Claim::Kind;
  std::vector<std::string> all;
  for (const Claim& claim : claims) {
    const bool is_further_peak = claim.kind == peak_limit && claim.times > claims.front().times;
    if (claim.kind == load_limit || claim.kind == fault_limit || is_further_peak)
      all.push_back(claim_said(claim, needs));
  }
  return all;
}

analysis::AnswerLine reserves_line(const Advice& advice) {
  const std::vector<Claim>& claims = advice.claims;
  if (claims.empty() || claims.front().kind != Claim::Kind::load_limit) return {};
  std::string words = fmt::format(
      "the throughput is enough for {} the load{}, and {} for {}",
      reserve_said(claims, {"brokers", "storage", "overload"}), advice.needs.growth ? " of year 1" : "",
      product_of(advice.needs).words.say("the {broker}s' disks"), reserve_said(claims, {"disk"}));
  if (advice.choice.value().design.installation != nullptr && !advice.needs.start)
    words +=
        ". The secondary storage's disks are enough for " + reserve_said(claims, {"history"}) + " the load";
  return {"Reserves", words};
}

void add_stated_figures(Advice& advice) {
  using enum Claim::Kind;
  if (const double level = promisable_level(figures_of_choice(advice), advice.needs.promise); level > 0)
    advice.claims.push_back({.kind = promise,
                             .setting = "slo",
                             .value = level,
                             .unit = "1",
                             .metric = analysis::named::requests_succeeded,
                             .bound = level});
  for (const analysis::Score& score : scorecard_of_choice(advice).card)
    if (score.loss && !score.loss->is_lower_bound)
      advice.claims.push_back({.kind = recovery,
                               .subject = score.title,
                               .unit = "s",
                               .metric = score.row->metric,
                               .bound = score.loss->seconds});
  for (const Reason& reason : advice.reasons)
    if (reason.claim) advice.claims.push_back(*reason.claim);
  for (const Alternative& one : advice.alternatives)
    if (std::isfinite(one.candidate.figures.cost))
      advice.claims.push_back({.kind = option,
                               .subject = one.title,
                               .unit = advice.currency + "/month",
                               .metric = analysis::named::cost_month,
                               .bound = one.candidate.figures.cost,
                               .scenario = one.scenario});
}

analysis::Table claims_sheet(const Advice& advice) {
  constexpr std::array kinds{"load_limit", "reserve", "peak_limit", "fault_limit", "promise",
                             "break_even", "option",  "recovery",   "saving"};
  analysis::Table sheet{.key = "claims",
                        .title = {},
                        .method =
                            "you can check each claim with 'nines run'; limits are found by bisection and "
                            "can be up to 1.5 % too low",
                        .columns = {{"kind", "", ""},
                                    {"subject", "", ""},
                                    {"setting", "", ""},
                                    {"value", "", "see unit"},
                                    {"unit", "", ""},
                                    {"times", "", "1"},
                                    {"metric", "", ""},
                                    {"bound", "", "that of the metric"},
                                    {"words", "", ""},
                                    analysis::verbatim_column("scenario"),
                                    analysis::verbatim_column("changes")},
                        .rows = {},
                        .notes = {}};
  for (const Claim& one : advice.claims) {
    const auto of_setting = [&](double number) {
      return analysis::Cell{"", one.setting.empty() ? std::nullopt : std::optional(number)};
    };
    sheet.rows.push_back({{kinds.at(static_cast<std::size_t>(one.kind))},
                          {one.subject},
                          {one.setting},
                          of_setting(one.value),
                          {one.unit},
                          of_setting(one.times),
                          {one.metric},
                          {"", one.bound},
                          {claim_said(one, advice.needs)},
                          {one.scenario},
                          {one.changes}});
  }
  return sheet;
}

}  // namespace nines::scenarios
