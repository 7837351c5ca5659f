#include "sim/commands/explain/explain_sheets.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "analysis/report/format.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "sim/run/figures/people.hpp"

namespace nines::scenarios {
namespace {

using analysis::Blame;
using analysis::fixed;
using analysis::significant;

analysis::Cell minutes(double share) { return {significant(share * minutes_a_year, 3), share * minutes_a_year}; }
analysis::Cell number(double value) { return {significant(value, 3), value}; }
analysis::Cell percent(double share, double error) {
  const std::string text = share > 0 && share < 0.0005 ? "< 0.1 %" : fixed(100 * share, 1) + " %";
  return {196 * error >= 0.05 ? text + " ± " + fixed(196 * error, 1) : text, share};
}
double nines_of(double down) { return down > 0 ? analysis::nines_of(down) : 0; }

}  // namespace

std::string nines_text(double down) { return down > 0 ? fixed(std::floor(10 * nines_of(down) + 1e-9) / 10, 1) : "-"; }

analysis::Table attribution_sheet(const analysis::Attribution& answer, const std::vector<std::string>& modes, const analysis::GapSum& gaps) {
  analysis::Table sheet{.key = "attribution",
                        .title = "Downtime by failure mode",
                        .method = "losses and 'but for it' exact; last straw's share of time sampled at " +
                                  analysis::counted(answer.drawn, "instants of loss") + ", minimal cuts " + (answer.shared_solved ? "exact" : "sampled at the same") +
                                  "; gaps measured on " + analysis::counted(gaps.faults(), "single faults") + "; ±: of both, at 95 %",
                        .columns = {{"mode", "mode", ""},
                                    {"trigger", "last straw", "1"},
                                    {"shared", "minimal cuts", "1"},
                                    {"but_for", "but for it, min/year", "min/year"},
                                    {"losses", "completes losses/year", "1/year"},
                                    {"gaps", "gaps, min/year", "min/year"},
                                    {"trigger_error", "", "1"},
                                    {"shared_error", "", "1"}},
                        .rows = {},
                        .shown = 5,
                        .notes = {}};
  std::vector<std::size_t> order;
  for (std::size_t m = 0; m < modes.size(); ++m) order.push_back(m);
  std::stable_sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) {
    return std::max(answer.modes[a].trigger, answer.modes[a].shared) > std::max(answer.modes[b].trigger, answer.modes[b].shared);
  });
  std::string none;
  for (const std::size_t m : order) {
    const Blame& blame = answer.modes[m];
    if (blame.losses_per_s == 0 && blame.gaps == 0 && blame.but_for == 0) {
      none += (none.empty() ? "" : ", ") + modes[m];
      continue;
    }
    const double gap_error = gaps.some_of(m).error / answer.fraction();
    const double trigger_error = std::hypot(blame.trigger_error, gap_error), shared_error = std::hypot(blame.shared_error, gap_error);
    sheet.rows.push_back({{modes[m], {}},
                          percent(blame.trigger, trigger_error),
                          percent(blame.shared, shared_error),
                          minutes(blame.but_for),
                          number(blame.losses_per_s * seconds_a_year),
                          minutes(blame.gaps),
                          {"", trigger_error},
                          {"", shared_error}});
  }
  sheet.notes.push_back(
      "'last straw' blames the last fault of an outage. 'minimal cuts' splits the blame evenly among the faults that caused it. 'but for it' is the "
      "downtime saved if the mode never occurred.");
  if (!none.empty()) sheet.notes.push_back("These modes cause no downtime: " + none + '.');
  if (answer.covered < 1)
    sheet.notes.push_back("The examined cut sets explain " + fixed(100 * answer.covered, 2) +
                          " % of the time without a quorum. The shares refer to that part.");
  return sheet;
}

analysis::Table tornado_sheet(const analysis::Sensitivity& answer, const std::vector<std::string>& modes) {
  analysis::Table sheet{.key = "tornado",
                        .title = "Sensitivity: each rate and duration is set to the catalogue's bounds, one at a time",
                        .method = "quorum losses are recomputed for each row, and failover time is scaled with the rate",
                        .columns = {{"mode", "mode", ""},
                                    {"of", "of", ""},
                                    {"low_factor", "from ×", "1"},
                                    {"high_factor", "to ×", "1"},
                                    {"at_low", "min/year at low", "min/year"},
                                    {"at_high", "min/year at high", "min/year"},
                                    {"nines_at_low", "nines at low", "nines"},
                                    {"nines_at_high", "nines at high", "nines"}},
                        .rows = {},
                        .shown = 4,
                        .notes = {}};
  for (const analysis::Swing& swing : answer.swings) {
    sheet.rows.push_back({{modes[swing.mode], {}},
                          {swing.of == analysis::Swing::Of::rate ? "rate" : "duration", {}},
                          number(swing.low_factor),
                          number(swing.high_factor),
                          minutes(swing.at_low),
                          minutes(swing.at_high),
                          {nines_text(swing.at_low), nines_of(swing.at_low)},
                          {nines_text(swing.at_high), nines_of(swing.at_high)}});
  }
  if (answer.left_out > 0) sheet.notes.push_back("To save time, the " + std::to_string(answer.left_out) + " least important modes were not varied.");
  if (sheet.rows.empty()) sheet.notes.emplace_back("No failure mode changes the result within its bounds.");
  return sheet;
}

analysis::Table purchase_sheet(const analysis::Sensitivity& answer, const std::vector<std::string>& modes) {
  analysis::Table sheet{.key = "half_nine",
                        .title = "How to gain another half nine, which means " + significant(answer.aim * minutes_a_year, 3) + " min/year",
                        .method = "exact, by bisection on the rate",
                        .columns = {{"modes", "modes", ""}, {"rate_factor", "rate ×", "1"}},
                        .rows = {},
                        .shown = 5,
                        .notes = {}};
  for (const analysis::Purchase& purchase : answer.purchases) {
    std::string names;
    for (const std::uint16_t m : purchase.modes) names += (names.empty() ? "" : " and ") + modes[m];
    sheet.rows.push_back({{names, {}}, number(purchase.factor)});
  }
  if (!answer.single)
    sheet.notes.push_back("Eliminating a single failure mode is not enough" +
                          std::string(answer.purchases.empty() ? ", and neither is eliminating a few together." : "."));
  return sheet;
}

analysis::Table data_loss_sheet(const analysis::DataLoss& answer, const std::vector<std::string>& modes) {
  analysis::Table sheet{.key = "data_loss",
                        .title = "Acknowledged commands lost: no replica keeps them, or operators restore a backup",
                        .method = answer.lost.unexamined > 0 ? "lower bound, because not every state was examined"
                                                             : std::string(answer.is_sharp() ? "exact to 1 %" : "approximated") +
                                                                   "; a disk is empty until its broker is back and has been sent the data",
                        .columns = {{"modes", "by", ""},
                                    {"per_year", "times/year", "1/year"},
                                    {"within_a_year", "chance within a year", "1"},
                                    {"reseed", "to send the data", "s"}},
                        .rows = {},
                        .shown = 1,
                        .notes = {}};
  std::string names;
  for (const std::uint16_t m : answer.modes) names += (names.empty() ? "" : ", ") + modes[m];
  const double per_year = answer.lost.per_s * seconds_a_year, chance = answer.within_a_year();
  sheet.rows.push_back({{names, {}},
                        {per_year < 0.01 ? analysis::once_in(per_year) : significant(per_year, 3), per_year},
                        {chance > 0 && chance < 0.001 ? analysis::one_in(chance) : significant(100 * chance, 3) + " %", chance},
                        {analysis::human_time(answer.reseed_s, 3), answer.reseed_s}});
  sheet.notes.emplace_back(
      "This table excludes writes that were acknowledged but not flushed, and the last writes before a forced failover or a recovery from the last "
      "replica. "
      "data_loss.per_year includes them.");
  return sheet;
}

analysis::Table backup_sheet(const world::BackupRestore& backup, const analysis::DataLoss& loss) {
  const double takes_s = restoring_takes_s(backup);
  const auto time = [](double s) { return analysis::Cell{analysis::human_time(s, 3), s}; };
  analysis::Table sheet{.key = "backup",
                        .title = "Restoring a backup after data loss",
                        .method = "exact; the loss can happen at any time between two backups, and the steps run one after the other",
                        .columns = {{"every", "backups every", "s"},
                                    {"lost", "lost on average", "s"},
                                    {"most_lost", "at most", "s"},
                                    {"takes", "steps take", "s"},
                                    {"minutes_per_year", "min/year", "min/year"}},
                        .rows = {},
                        .shown = 1,
                        .notes = {}};
  sheet.rows.push_back({time(seconds(backup.every)), time(seconds(backup.takes + backup.every / 2)), time(seconds(backup.takes + backup.every)),
                        time(takes_s), number(loss.lost.per_s * takes_s * minutes_a_year)});
  sheet.notes.emplace_back(
      "The steps are detection, decision (during the hours of operations.coverage), download and start. They are set in operations.backup. Any "
      "repair of machines adds to this time. The downtime above already includes these minutes.");
  return sheet;
}

analysis::Table capability_sheet(const world::Options& world, const std::vector<std::optional<analysis::CapabilityAnswer>>& answers) {
  analysis::Table sheet{
      .key = "capabilities",
      .title = "What users can do",
      .method =
          "components and partitions exact, elections simulated; the move of a process to another machine is computed for each fault separately",
      .columns = {{"capability", "capability", ""},
                  {"uptime", "uptime", "1"},
                  {"minutes_per_year", "down min/year", "min/year"},
                  {"causes", "saved without", ""}},
      .rows = {},
      .shown = 30,
      .notes = {}};
  for (std::size_t c = 0; c < answers.size(); ++c) {
    if (!answers[c]) continue;
    const double up = analysis::uptime_of(answers[c]->fraction());
    sheet.rows.push_back({{analysis::name_of(world, world.services.capabilities[c]), {}},
                          {analysis::percent_up(up), up},
                          number(answers[c]->fraction() * minutes_a_year),
                          {analysis::three_of(answers[c]->causes), {}}});
  }
  if (sheet.rows.size() < answers.size())
    sheet.notes.push_back("Some capabilities cannot be computed analytically: " + unsolved_capability(world) + ". Simulate them.");
  return sheet;
}

analysis::Table departures_sheet(const std::vector<Departure>& departures) {
  analysis::Table sheet{.key = "reference",
                        .title = "Compared with the reference architecture",
                        .method = "the downtime of the design minus its downtime with the one change",
                        .columns = {{"what", "here", ""},
                                    {"instead", "reference", ""},
                                    {"minutes_per_year", "costs min/year", "min/year"},
                                    {"of", "in which", ""},
                                    {"why", "why", ""}},
                        .rows = {},
                        .shown = 20,
                        .notes = {}};
  for (const Departure& one : departures)
    sheet.rows.push_back(
        {{one.what, {}}, {one.instead, {}}, one.minutes_a_year ? number(*one.minutes_a_year) : analysis::Cell{"not solved", {}}, {one.of, {}}, {one.sentence, {}}});
  return sheet;
}

analysis::Table improvements_sheet(const std::vector<Improvement>& improvements) {
  analysis::Table sheet{.key = "improvements",
                        .title = {},
                        .method = "the downtime of the design minus its downtime with the one change",
                        .columns = {{"what", "change", ""},
                                    {"minutes_per_year", "avoids min/year", "min/year"},
                                    {"per_month", "more a month", "currency/month"},
                                    {"failed_requests", "of the failed requests", "1"},
                                    {"write", "", ""}},
                        .rows = {},
                        .shown = 20,
                        .notes = {}};
  for (const Improvement& one : improvements) {
    std::string settings;
    for (const Setting& setting : one.settings) settings += (settings.empty() ? "" : "; ") + as_written(setting);
    sheet.rows.push_back({{one.what, {}},
                          number(one.minutes_a_year),
                          one.per_month ? number(*one.per_month) : analysis::Cell{"unknown", {}},
                          {fmt::format("{:.0f} %", 100 * one.failed_share), one.failed_share},
                          {std::move(settings), {}}});
  }
  return sheet;
}

analysis::Table protection_sheet(const Protection& protection, const std::string& site) {
  const auto data = [](const std::optional<double>& s) { return s ? analysis::Cell{analysis::human_time(*s, 3), *s} : analysis::Cell{"all", {}}; };
  const auto back = [](const SiteLoss& loss) {
    const double s = loss.elsewhere_s + loss.restoring_s;
    return analysis::Cell{analysis::human_time(s, 3), s};
  };
  analysis::Table sheet{.key = "protection",
                        .title = {},
                        .method = "exact; the first columns show the current design, and the others show the design with the change",
                        .columns = {{"site", "lost", ""},
                                    {"per_year", "times/year", "1/year"},
                                    {"loses_s", "data lost", "s"},
                                    {"back_s", "back after", "s"},
                                    {"what", "change", ""},
                                    {"per_month", "more a month", "currency/month"},
                                    {"then_loses_s", "then lost", "s"},
                                    {"then_back_s", "then back after", "s"},
                                    {"write", "", ""}},
                        .rows = {},
                        .notes = {}};
  std::string settings;
  for (const Setting& setting : protection.settings) settings += (settings.empty() ? "" : "; ") + as_written(setting);
  sheet.rows.push_back({{site, {}},
                        number(protection.now.per_year),
                        data(protection.now.loses_at_most_s),
                        back(protection.now),
                        {protection.what, {}},
                        protection.per_month ? number(*protection.per_month) : analysis::Cell{"unknown", {}},
                        data(protection.then.loses_at_most_s),
                        back(protection.then),
                        {std::move(settings), {}}});
  return sheet;
}

analysis::Table counted_causes_sheet(const analysis::Metrics& shares) {
  analysis::Table sheet{.key = "attribution",
                        .title = "Downtime by failure mode",
                        .method = "simulated; each outage is attributed to its last fault",
                        .columns = {{"mode", "mode", ""}, {"trigger", "last straw", "1"}, {"limits", "95 %", ""}, {"outages", "outages", ""}},
                        .rows = {},
                        .shown = 5,
                        .notes = {}};
  for (const analysis::Metric& share : shares) {
    const std::string limits = share.low && share.high ? fixed(100 * *share.low, 1) + " to " + fixed(100 * *share.high, 1) + " %" : "too few outages";
    sheet.rows.push_back({{share.name, {}}, percent(*share.value, 0), {limits, {}}, {share.detail, {}}});
  }
  return sheet;
}

analysis::Table counted_capability_sheet(const world::Options& world, const analysis::Metrics& metrics) {
  analysis::Table sheet = capability_sheet(world, {});
  sheet.method = "simulated";
  sheet.columns.back().title = "main causes";
  for (const services::Capability& capability : world.services.capabilities) {
    const analysis::Metric* up = analysis::find(metrics, analysis::name_of(world, capability, "capability.") + ".uptime");
    if (up == nullptr || !up->value) continue;
    sheet.rows.push_back({{analysis::name_of(world, capability), {}}, {analysis::percent_up(*up->value), up->value}, minutes(1 - *up->value), {up->detail, {}}});
  }
  return sheet;
}

}  // namespace nines::scenarios
