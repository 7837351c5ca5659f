#include "sim/commands/sweep/points.hpp"

#include <algorithm>
#include <cmath>
#include <list>
#include <map>
#include <set>
#include <utility>

#include "analysis/exact/model.hpp"
#include "analysis/stats/decision.hpp"
#include "models/base/check.hpp"
#include "scenarios/reader/schema/resolve/resolve.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/sweep/released_legends.hpp"
#include "sim/commands/sweep/stored_report.hpp"
#include "sim/run/figures/expect.hpp"
#include "sim/run/simulator.hpp"
#include "sim/run/source/unrest.hpp"
#include "analysis/report/words.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t kept = 64;
constexpr std::size_t solver_bytes = std::size_t{64} << 20;

std::string as_sentence(std::string text) {
  text = analysis::capitalized(text);
  return text.ends_with('.') ? text : text + '.';
}

Row row_of(std::uint64_t index, const Point& point, analysis::Report report) {
  Row row;
  row.point = index;
  row.fingerprint = std::move(report.provenance.fingerprint);
  row.metrics = std::move(report.metrics);
  row.expectations = std::move(report.expectations);
  row.warnings = std::move(report.warnings);
  row.alarms = std::move(report.alarms);
  Context context;
  context.warnings = point.scenario.warnings;
  warn_of_design(point.scenario, context);
  for (const Error& warning : context.warnings) {
    const std::string text = as_sentence(warning.what);
    const auto repeats_it = [&](const analysis::Alarm& alarm) { return as_sentence(alarm.text) == text; };
    if (std::none_of(row.alarms.begin(), row.alarms.end(), repeats_it))
      row.alarms.push_back({analysis::Alarm::Kind::warning, {}, warning.what.changed(as_sentence)});
  }
  return row;
}

Scenario fitted(Scenario scenario) {
  fit_to_unrest(scenario);
  return scenario;
}

}  // namespace

Point::Point(Scenario read) : scenario(fitted(std::move(read))), world(to_world(scenario)), levels(promised_levels(scenario, world)) {}

const std::shared_ptr<const world::Plan>& Point::plan() const {
  std::call_once(once_, [&] {
    plan_ = std::make_shared<const world::Plan>(world);
    const auto brief = plan_->twins ? std::make_shared<world::Plan>(*plan_) : nullptr;  // Other programs get plan().
    if (brief) brief->omits_twins = true;
    simulator_ = std::make_shared<const Simulator>(brief ? brief : plan_, scenario.simulation.seed, static_cast<std::uint64_t>(scenario.simulation.replications));
  });
  return plan_;
}

const Simulator& Point::simulator() const {
  plan();
  return *simulator_;
}

struct Points::Kept {
  std::mutex mutex;
  std::list<std::pair<std::uint64_t, std::shared_ptr<const Point>>> latest;  // The most recently used point is first.
};

// Statistics of the downtime in replications that this process simulated, for each point.
struct Points::Seen {
  struct Sums {
    double number = 0, sum = 0, squares = 0;
    std::multiset<double>::const_iterator error{};  // The point's own element of `errors`, if `has_error` is set.
    bool has_error = false;
  };
  std::mutex mutex;
  std::map<std::uint64_t, Sums> points;
  std::multiset<double> errors;  // The relative errors of all points' downtimes.
};

Points::Points(Space space, Selection selection, const world::Options& base, std::uint64_t seed, Sweep::Method method)
    : space_(std::move(space)),
      selection_(std::move(selection)),
      kept_(std::make_shared<Kept>()),
      seen_(std::make_shared<Seen>()),
      solver_(std::make_shared<const ExactPoints>(base, seed, solver_bytes)),
      method_(method),
      can_solve_base_(analysis::expressible(base).has_value()) {}

std::shared_ptr<const Point> Points::at(std::uint64_t point) const {
  if (!selection_.holds(space_, point)) return nullptr;
  {
    const std::lock_guard lock(kept_->mutex);
    for (auto at = kept_->latest.begin(); at != kept_->latest.end(); ++at) {
      if (at->first != point) continue;
      kept_->latest.splice(kept_->latest.begin(), kept_->latest, at);
      return kept_->latest.front().second;
    }
  }
  auto scenario = space_.scenario(point);
  if (!scenario) throw InvalidPoint(std::move(scenario.error()));
  std::shared_ptr<const Point> read;
  if (*scenario) read = std::make_shared<const Point>(std::move(**scenario));
  const std::lock_guard lock(kept_->mutex);
  kept_->latest.emplace_front(point, read);
  if (kept_->latest.size() > kept) kept_->latest.pop_back();
  return read;
}

std::string Points::work_on(const Unit& unit) const {
  if (unit.count == 0) {
    RowWriter rows;
    for (std::uint64_t index = unit.point; index < unit.point + unit.points; ++index)
      if (const auto point = at(index)) rows.add(solved(index, *point));
    return rows.take();
  }
  const auto point = at(unit.point);
  SIM_CHECK(point != nullptr, "nobody works on a point that is left out");
  Tally tally(point->scenario, point->world, point->levels);
  for (std::uint64_t replication = unit.first; replication < unit.first + unit.count; ++replication) {
    const analysis::SampledReplication sampled = point->simulator()(replication);
    tally.add(sampled.record, sampled.sums, sampled.outages);
  }
  {
    const std::lock_guard lock(seen_->mutex);
    Seen::Sums& sums = seen_->points[unit.point];
    for (const double down : tally.downtime_s(0)) {
      sums.number += 1;
      sums.sum += down;
      sums.squares += down * down;
    }
    if (sums.has_error) seen_->errors.erase(sums.error);
    sums.has_error = sums.number >= 2 && sums.sum > 0;
    if (sums.has_error) {
      const double mean = sums.sum / sums.number, variance = (sums.squares - sums.sum * mean) / (sums.number - 1);
      sums.error = seen_->errors.insert(1.96 * std::sqrt(std::max(0.0, variance) / sums.number) / mean);
    }
  }
  return tally.bytes();
}

std::optional<double> Points::widest() const {
  const std::lock_guard lock(seen_->mutex);
  return seen_->errors.empty() ? std::nullopt : std::optional(*seen_->errors.rbegin());
}

Row Points::solved(std::uint64_t index, const Point& point) const {
  auto report = (*solver_)(point.scenario, point.world);
  if (report) return row_of(index, point, std::move(*report));
  if (method_ != Sweep::Method::exact) return row_of(index, point, {});
  if (!can_solve_base_) throw InvalidPoint(std::move(report.error()));
  const bool is_restless = analysis::expressible(point.world) && !is_at_rest(point.world, point.scenario.simulation.seed);
  const bool is_unstable = is_restless && unrest_alarm(point.scenario, {}).kind == analysis::Alarm::Kind::unstable;
  const auto kind = is_unstable ? analysis::Alarm::Kind::unstable : analysis::Alarm::Kind::unsolved;
  return row_without_figures(index, point, analysis::Alarm{kind, {}, report.error().front().what.changed(as_sentence)});
}

Row row_without_figures(std::uint64_t index, const Point& point, analysis::Alarm why) {
  Row row = row_of(index, point, {});
  for (const Expectation& line : point.scenario.expect)
    row.expectations.push_back({.text = line.text, .because = "this design has no figures", .place = line.place});
  row.alarms.insert(row.alarms.begin(), std::move(why));
  return row;
}

Tally Points::tally(const Point& point, const Journal& journal, std::span<const Journal::Entry> blocks) const {
  std::optional<Tally> sum;
  for (const Journal::Entry& entry : blocks) {
    std::optional<Tally> tally = stored(entry.unit.point, point, payload_of(journal, entry), journal.identities()[entry.build]);
    SIM_CHECK(tally, "a tally whose checksum is right is one of this point");
    if (sum)
      sum->merge(*tally);
    else
      sum = std::move(tally);
  }
  SIM_CHECK(sum, "a point has a block");
  return std::move(*sum);
}

std::optional<Tally> Points::stored(std::uint64_t index, const Point& point, std::string_view payload, std::string_view identity) const {
  Tally tally(point.scenario, point.world, point.levels);
  if (Tally::has_legend(payload)) return tally.read_of_another_build(payload) ? std::optional(std::move(tally)) : std::nullopt;
  for (const analysis::Legend& legend : released_legends(space_, index, identity))
    if (Tally released = tally; released.read_of_another_build(payload, legend)) return released;
  return std::nullopt;
}

Points::Use Points::use_of(const Unit& unit, std::string_view payload, std::string_view identity) const {
  if (unit.count == 0) return read_rows(payload, [](Row&&) {}) ? Use::any_point : Use::none;
  const auto point = at(unit.point);
  const std::optional<Tally> tally = point ? stored(unit.point, *point, payload, identity) : std::nullopt;
  if (!tally) return Use::none;
  return tally->is_like(Tally(point->scenario, point->world, point->levels)) ? Use::any_point : Use::whole_point;
}

Row Points::row(std::uint64_t index, const Point& point, const Tally& tally) const {
  analysis::Provenance from;
  from.seed = point.scenario.simulation.seed;
  const bool is_own = tally.is_like(Tally(point.scenario, point.world, point.levels));
  analysis::Report report = is_own ? tally.report(Known(point.scenario, point.world), from) : report_of_stored(point, tally, from);
  if (method_ == Sweep::Method::adaptive) {
    for (analysis::Metric& metric : report.metrics) metric = analysis::stretched(std::move(metric));
    report.expectations = judge(point.scenario.expect, report.metrics);
  }
  // Such a point is simulated for a short time only, in which its leaders may never change. It must not look like a calm one.
  if (const auto unrest = unrest_of(point.world, from.seed); unrest && !unrest->is_unstable() && !is_at_rest(point.world, from.seed))
    report.alarms.push_back({analysis::Alarm::Kind::unstable, {}, unrest->sentence()});
  const std::uint64_t replications = report.provenance.replications;
  const double years = report.provenance.years;
  Row row = row_of(index, point, std::move(report));
  row.replications = replications;
  row.years = years;
  return row;
}

}  // namespace nines::scenarios
