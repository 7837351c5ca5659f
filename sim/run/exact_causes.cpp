#include "sim/run/exact_causes.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "analysis/report/format.hpp"
#include "analysis/stats/compound_poisson.hpp"
#include "analysis/stats/promise.hpp"
#include "analysis/stats/text.hpp"
#include "analysis/why/attribution.hpp"
#include "analysis/why/outages.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/figures/assumed.hpp"
#include "sim/run/solved.hpp"
#include "sim/run/tally.hpp"

namespace nines::scenarios {
namespace {

using analysis::Metric;
using analysis::Metrics;
namespace named = analysis::named;

constexpr const char* solved_months = "analytical: outages arrive as a Poisson process and last as long as the faults that cause them";

// The upper limit for the share of a mode that began no sampled outage: the rule of three, for the instants of loss and for the gaps.
double unseen_share_of(const analysis::Attribution& why, const analysis::Blame& blame, double unseen_gaps) {
  const double losses = blame.losses_per_s > 0 && why.drawn > 0 ? why.lost.fraction * 3 / static_cast<double>(why.drawn) : 0;
  const double most = losses + unseen_gaps;
  return most > 0 ? 1 / (1 + why.fraction() / most) : 0;
}

// The causes, with the sampling error of the gaps. A mode's share changes with its own gaps, and against those of all other modes.
analysis::Attribution attribute_with_gaps(const Question& question, const analysis::Model& model, const analysis::CutSets& cuts,
                                          const analysis::GapSum& gaps, const std::function<void()>& between_steps = {}) {
  analysis::Attribution why = analysis::attribute(model, gaps.cluster(), question.world, cuts, gaps_by_mode(gaps, question.world),
                                                  question.provenance.seed, analysis::instants_drawn, between_steps);
  if (why.fraction() <= 0) return why;
  const auto variance_of = [&](std::size_t mode) { return std::pow(gaps.some_of(mode).error / why.fraction(), 2); };
  double of_all = 0;
  for (std::size_t m = 0; m < why.modes.size(); ++m) of_all += variance_of(m);
  for (std::size_t m = 0; m < why.modes.size(); ++m) {
    const auto widen = [&, own = variance_of(m)](double share, double& error) {
      error = std::sqrt(error * error + std::pow(1 - share, 2) * own + share * share * std::max(0.0, of_all - own));
    };
    widen(why.modes[m].trigger, why.modes[m].trigger_error);
    widen(why.modes[m].shared, why.modes[m].shared_error);
  }
  return why;
}

// Several modes may have one name: each cluster has a `full-disk` of its own.
analysis::Blame blame_of(const std::string& name, const analysis::Attribution& why, const std::vector<std::string>& modes) {
  analysis::Blame sum;
  for (std::size_t m = 0; m < modes.size(); ++m) {
    if (modes[m] != name) continue;
    sum.losses_per_s += why.modes[m].losses_per_s;
    sum.trigger += why.modes[m].trigger;
    sum.trigger_error = std::hypot(sum.trigger_error, why.modes[m].trigger_error);
  }
  return sum;
}

// `unseen_gaps` is the share of time that gaps can take although none was sampled.
void add_shares(const std::string& at, const analysis::Attribution& why, const std::vector<std::string>& modes, double unseen_gaps, Metrics& out) {
  for (std::size_t m = 0; m < modes.size(); ++m) {
    if (std::ranges::find(modes, modes[m]) != modes.begin() + static_cast<std::ptrdiff_t>(m)) continue;
    const analysis::Blame blame = blame_of(modes[m], why, modes);
    const double part = std::min(blame.trigger, analysis::largest_below_one);  // Never exactly 1: a cause that was not sampled may still occur.
    Metric share{.name = at + named::downtime_share + modes[m], .value = part, .low = {}, .high = {}, .unit = "1", .method = {}};
    share.low = std::max(0.0, blame.trigger - 1.96 * blame.trigger_error);
    share.high = std::min(1.0, blame.trigger + 1.96 * blame.trigger_error);
    share.method = "the fault that came last, " + analysis::counted(why.drawn, "instants of loss") + " drawn";
    if (blame.trigger <= 0) {
      share.high = unseen_share_of(why, blame, unseen_gaps);
      share.method = "caused no sampled outage: rule of three";
    }
    share.origin = analysis::Origin::combined;
    out.push_back(std::move(share));
  }
}

// The outages of one year: as estimated, and with the gaps at the low and high end of their interval.
struct Outages {
  std::vector<analysis::CompoundPoisson::Outages> value, low, high;
};
Outages outages_of(const analysis::Attribution& why, const std::vector<failure::Mode>& modes, const analysis::GapSum& sum, double election_s) {
  const analysis::GapSum::Mean gaps = sum.some();
  const double off = gaps.value > 0 ? 1.96 * gaps.error / gaps.value : 0;
  const auto with = [&](double times) { return analysis::outages_a_year(why, modes, election_s, times); };
  return {with(1), with(std::max(0.0, 1 - off)), with(1 + off)};
}

// Adds the metrics that depend on how downtime is distributed over months and years. Their limits only reflect the uncertainty of the gaps, because
// the number of other outages is calculated, not sampled.
void add_periods(const std::string& at, const analysis::Attribution& why, const Outages& outages, double level, Metrics& out) {
  const auto sums = [](const std::vector<analysis::CompoundPoisson::Outages>& of, Duration period) {
    return analysis::CompoundPoisson(of, seconds(year), seconds(period));
  };
  const auto promised = [&](const std::vector<analysis::CompoundPoisson::Outages>& of) {
    Metrics found;
    analysis::put_promise(at, sums(of, analysis::month), 1 - why.fraction(), found);
    return found;
  };
  Metrics promise = outages.value.empty() ? Metrics() : promised(outages.value);
  if (promise.empty()) {
    promise = analysis::no_promise(at);
  } else {
    const Metrics fewer = promised(outages.low), more = promised(outages.high);
    Metric &highest = promise[0], &missed = promise[1];
    highest.low = more.empty() ? std::nullopt : more[0].value;
    highest.high = fewer.empty() ? std::nullopt : fewer[0].value;
    const double budget_s = (1 - *highest.value) * seconds(analysis::month);
    missed.low = sums(outages.low, analysis::month).exceeds(budget_s).value;
    missed.high = sums(outages.high, analysis::month).exceeds(budget_s).value;
    missed.method = solved_months;
  }
  out.insert(out.end(), promise.begin(), promise.end());
  for (const auto& [name, length] : {std::pair{named::missed_month, analysis::month}, std::pair{named::missed_year, year}}) {
    if (outages.value.empty()) {
      out.push_back(analysis::without_figure(at + name, "1", "no outage seen"));
      continue;
    }
    const double budget_s = (1 - level) * seconds(length);
    const auto chance = [&, period = length](const std::vector<analysis::CompoundPoisson::Outages>& of) {
      return sums(of, period).exceeds(budget_s).value;
    };
    out.push_back({.name = at + name,
                   .value = chance(outages.value),
                   .low = chance(outages.low),
                   .high = chance(outages.high),
                   .unit = "1",
                   .method = solved_months + ("; budget " + analysis::human_time(budget_s, 3)) + " (" + analysis::level_text(level) + ")"});
  }
}

}  // namespace

analysis::Attribution causes_of(const Question& question, const analysis::Model& model, const analysis::CutSets& cuts, std::size_t cluster, const GapLives& lives) {
  return attribute_with_gaps(question, model, cuts, lives.first_of(cluster));
}

void replace_shares(const Question& question, const GapLives& lives, Metrics& metrics) {
  const auto model = analysis::model_of(question.world);
  if (!model) return;
  for (std::size_t c = 0; c < model->clusters.size(); ++c) {
    const std::string at = metric_prefix(question.world, c);
    Metrics solved;
    add_shares(at, causes_of(question, *model, analysis::cut_sets_of(*model, c), c, lives), model->modes, 0, solved);
    analysis::set_cluster(solved, at);
    for (Metric& share : solved)
      for (Metric& counted : metrics)
        if (counted.name == share.name && share.value > 0) counted = share;
  }
  put_assumed_shares(question.world, metrics);
}

std::vector<Causes> causes_of(const Question& question, const SolvedWorld& solved, const std::function<void()>& between_steps) {
  const world::Options& world = question.world;
  if (solved.gaps.empty() || world.modes.empty()) return {};
  const analysis::Model model = analysis::model_of(world).value();
  const std::vector<double> levels = promised_levels(*question.scenario, world, question.level);
  std::vector<Causes> all(world.clusters.size());
  for (std::size_t c = 0; c < all.size(); ++c) {
    auto& [cuts, why, metrics] = all[c];
    cuts = analysis::cut_sets_of(model, c, analysis::usual_sets_tried, between_steps);
    if (between_steps) between_steps();
    why = attribute_with_gaps(question, model, cuts, solved.first_gaps[c], between_steps);
    add_shares(metric_prefix(world, c), why, model.modes, solved.first_gaps[c].unseen_per_s() * solved.election_s, metrics);
    analysis::set_cluster(metrics, metric_prefix(world, c));
    put_assumed_shares(world, metrics);
    add_periods(metric_prefix(world, c), why, outages_of(why, world.modes, solved.gaps[c], solved.election_s), levels[c], metrics);
    analysis::set_cluster(metrics, metric_prefix(world, c));
  }
  return all;
}

}  // namespace nines::scenarios
