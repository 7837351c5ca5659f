#include "sim/commands/incident/observed/period.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/layout.hpp"
#include "analysis/report/whole_and_parts.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/run/replicate.hpp"

namespace nines::scenarios {
namespace {

using PeriodFigure = double PeriodOutages::*;

// For each of two figures and two sides, so at most 6 % of the forecast's own periods differ.
constexpr double unusual_share = 0.015;

PeriodOutages summed_up(std::vector<IncidentRecord> outages, Duration shortest) {
  PeriodOutages sum;
  for (const IncidentRecord& one : joined(std::move(outages))) {
    const bool is_logged = one.end - one.start >= shortest;
    (is_logged ? sum.down_s : sum.unlogged_s) += seconds(one.end - one.start);
    sum.count += is_logged ? 1 : 0;
  }
  return sum;
}

double mean_over(const std::vector<PeriodOutages>& all, PeriodFigure figure) {
  double sum = 0;
  for (const PeriodOutages& one : all) sum += one.*figure;
  return sum / static_cast<double>(all.size());
}

double percentile_over(std::vector<PeriodOutages> all, PeriodFigure figure, double share) {
  std::ranges::sort(all, {}, figure);
  return all[static_cast<std::size_t>(share * static_cast<double>(all.size()))].*figure;
}

const char* period_called(Duration window) {
  const auto is_near = [&](double months) { return std::fabs(12 * years(window) / months - 1) < 0.09; };
  return is_near(1) ? "month" : is_near(3) ? "quarter" : is_near(12) ? "year" : "such period";
}

std::string rarity_said(const ObservedPeriod& period, const PeriodVerdict& verdict) {
  const char* noun = period_called(period.window);
  const auto one_in = [&](double share, const char* what) {
    if (share * static_cast<double>(period.simulated.size()) < 1)
      return fmt::format("none of {} simulated periods {}", analysis::grouped(period.simulated.size()), what);
    return share > 0.5 ? std::string("that is typical")
                       : fmt::format("one {} in {} {}", noun, analysis::said(std::round(1 / share)), what);
  };
  if (verdict.as_many < unusual_share && verdict.as_long >= unusual_share)
    return one_in(verdict.as_long, "is as bad") + ", but " + one_in(verdict.as_many, "has as many outages");
  return verdict.as_good < verdict.as_long ? one_in(verdict.as_good, "is as good")
                                           : one_in(verdict.as_long, "is as bad");
}

}  // namespace

PeriodOutages outages_in(const world::Record& record, Duration shortest) {
  std::vector<IncidentRecord> all;
  all.reserve(record.outages.size() + record.lockouts.size());
  const auto add = [&](const auto& one) {
    all.push_back({std::max(one.start, Instant{}) - Instant{}, one.end - Instant{}, {}, {}});
  };
  std::ranges::for_each(record.outages, add);
  std::ranges::for_each(record.lockouts, add);
  return summed_up(std::move(all), shortest);
}

Result<PeriodOutages> outages_in(const IncidentLog& log, Duration window, Duration shortest) {
  const Place place{log.file, 0, 0};
  if (log.subject == IncidentLog::Subject::elements && log.elements.size() > 1)
    return fail(place,
                "this log contains the faults of several machines, but --observed needs the outages of one "
                "cluster. Select the cluster with --where, or use 'nines fit'");
  std::vector<IncidentRecord> all = log.records;
  for (IncidentRecord& one : all) one.element.clear();
  const auto [first, last] = std::ranges::minmax_element(all, {}, &IncidentRecord::start);
  if (!all.empty() && last->start - first->start > window)
    return fail(place, "the outages span " + analysis::time_said(seconds(last->start - first->start)) +
                           ", which is more than --window");
  const PeriodOutages sum = summed_up(std::move(all), shortest);
  if (sum.down_s > seconds(window)) return fail(place, "the outages last longer than --window");
  return sum;
}

PeriodVerdict verdict_on(const PeriodOutages& seen, const std::vector<PeriodOutages>& simulated) {
  constexpr double telling_factor = 3;  // About the range of the catalogue's rates.
  const auto periods = static_cast<double>(simulated.size());
  const auto share = [&](PeriodFigure figure, double sign) {
    const auto is_beyond = [&](const PeriodOutages& one) { return sign * (one.*figure - seen.*figure) >= 0; };
    return (static_cast<double>(std::ranges::count_if(simulated, is_beyond)) + 1) / (periods + 1);
  };
  const PeriodFigure down = &PeriodOutages::down_s, count = &PeriodOutages::count;
  PeriodVerdict verdict{.as_long = share(down, 1),
                        .as_many = share(count, 1),
                        .as_good = std::min(share(down, -1), share(count, -1)),
                        .unseen_factor = (percentile_over(simulated, count, 1 - unusual_share) + 1) /
                                         std::max(1 / periods, mean_over(simulated, count))};
  const double rarest = std::min({verdict.as_long, verdict.as_many, verdict.as_good});
  verdict.is_close = std::fabs(rarest - unusual_share) < 2 * std::sqrt(unusual_share / periods);
  verdict.has_many_short = share(&PeriodOutages::unlogged_s, 1) < unusual_share;
  if (rarest < unusual_share)
    verdict.agreement = Agreement::differs;
  else if (verdict.unseen_factor <= telling_factor && !verdict.has_many_short)
    verdict.agreement = Agreement::agrees;
  return verdict;
}

Result<void> add_forecast(const Source& source, int jobs, ObservedPeriod& period) {
  constexpr std::uint64_t fewest_periods = 200;
  const Evaluation evaluation = Evaluator().evaluate(source, {.jobs = jobs});
  world::Options world = evaluation.world();
  const std::string_view uptime =
      world.clusters.size() > 1 ? analysis::whole_uptime : analysis::named::uptime_all;
  if (const analysis::Metric* found = analysis::find(evaluation.availability(), uptime))
    period.uptime = found->value;
  world.horizon = period.window;
  const auto plan = std::make_shared<const world::Plan>(std::move(world));
  const auto& simulation = source.scenario().simulation;
  const auto periods = static_cast<std::uint64_t>(static_cast<double>(simulation.replications) /
                                                  std::max(1.0, years(period.window)));
  const auto add = [&](std::uint64_t more) -> Result<void> {
    const Done done =
        replicate([&](std::uint64_t number) { return world::simulate(plan, simulation.seed, number); },
                  [&](std::uint64_t, const world::Record& record) {
                    period.simulated.push_back(outages_in(record, period.shortest));
                  },
                  {.first = period.simulated.size(), .replications = more, .jobs = jobs});
    if (done.broken.empty()) return {};
    return tl::unexpected(
        Errors{{{}, "a replication violated an internal invariant of nines: " + done.broken.front().what}});
  };
  const Result<void> added = add(std::max(fewest_periods, periods));
  return added && verdict_on(period.seen, period.simulated).is_close ? add(4 * period.simulated.size())
                                                                     : added;
}

analysis::Book book_of(const ObservedPeriod& period, const PeriodVerdict& verdict) {
  using analysis::said, analysis::time_said;
  const std::vector<PeriodOutages>& all = period.simulated;
  const PeriodFigure down = &PeriodOutages::down_s, count = &PeriodOutages::count;
  const double unlogged_s = mean_over(all, &PeriodOutages::unlogged_s);
  const double expected_s = period.uptime
                                ? std::max(0.0, (1 - *period.uptime) * seconds(period.window) - unlogged_s)
                                : mean_over(all, down);
  const std::string seen =
      period.seen.count == 0
          ? "No outage of at least " + analysis::exact_time_said(seconds(period.shortest))
          : time_said(period.seen.down_s) + " in " +
                analysis::number_of(static_cast<std::size_t>(period.seen.count), "outage", "outages");
  analysis::Book book;
  book.title = book.answer.title = fmt::format("{}: the outages of {}", analysis::plain(period.scenario),
                                               time_said(seconds(period.window)));
  book.verdict = word(verdict.agreement);
  book.answer.sentences = {fmt::format("{}, compared with an expected {} ({}).", seen, time_said(expected_s),
                                       rarity_said(period, verdict)),
                           headline_of(verdict.agreement)};
  if (verdict.has_many_short)
    book.answer.alarms.push_back(fmt::format(
        "The log has {} in short outages, far more than predicted. To count them, lower --shortest.",
        time_said(period.seen.unlogged_s)));
  else if (verdict.agreement == Agreement::undecided)
    book.answer.sentences.back() += " The log fits the forecast, but is too short to confirm it.";
  book.answer.lines = {
      {"Forecast", fmt::format("the mean number of outages is {}. In 95 % of the periods, the number is at "
                               "most {} and the downtime is at most "
                               "{} ({} periods simulated)",
                               said(mean_over(all, count)), said(percentile_over(all, count, 0.95)),
                               time_said(percentile_over(all, down, 0.95)), analysis::grouped(all.size()))},
      {"Left out",
       fmt::format(
           "outages shorter than {} (--shortest), which make up {} of the forecast's {}{}",
           analysis::exact_time_said(seconds(period.shortest)), time_said(unlogged_s),
           time_said(expected_s + unlogged_s),
           period.seen.unlogged_s > 0 ? ", and " + time_said(period.seen.unlogged_s) + " of the log" : "")},
      {"Cannot show",
       fmt::format(
           "outages that are up to {} times as frequent as predicted, or rare ones such as a lost region",
           said(verdict.unseen_factor))}};
  const auto row = [&](const char* name, const char* unit, PeriodFigure figure, double expected,
                       double as_bad) {
    return std::vector<analysis::Cell>{{name},
                                       {unit},
                                       {"", period.seen.*figure},
                                       {"", expected},
                                       {"", percentile_over(all, figure, unusual_share)},
                                       {"", percentile_over(all, figure, 1 - unusual_share)},
                                       {"", as_bad}};
  };
  book.sheets = {
      {.key = "figures",
       .title = {},
       .method = "97 % of the simulated periods lie between low and high, at the scenario's failure rates",
       .columns = {{"figure", "", ""},
                   {"unit", "", ""},
                   {"observed", "", "see unit"},
                   {"predicted", "", "see unit"},
                   {"low", "", "see unit"},
                   {"high", "", "see unit"},
                   {"as_bad", "", "1"}},
       .rows = {row("downtime", "s", down, expected_s, verdict.as_long),
                row("outages", "1", count, mean_over(all, count), verdict.as_many)},
       .notes = {}}};
  return book;
}

}  // namespace nines::scenarios
