// What one design gains and loses against another, and the steps between the rows of a board.
#include <algorithm>
#include <cmath>
#include <tuple>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/board/differences.hpp"
#include "analysis/report/board/parts.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"

namespace nines::analysis::board {
namespace {

struct Change {
  bool is_gain = false;
  double weight = 0;   // The logarithm of the ratio of two figures. What is survived weighs more than any.
  std::string clause;  // After "It": "saves 31 min of downtime a year".
};

constexpr double weight_of_survival = 100, weight_of_data = 50, weight_of_tolerance = 0.1;

double log_ratio(double one, double other) {
  constexpr double most = 10;
  return std::min(one, other) <= 0 ? most : std::min(most, std::fabs(std::log(one / other)));
}

// Both values, if their intervals do not overlap and their difference matters.
std::optional<std::pair<double, double>> told_apart(const Design& from, const Design& to,
                                                    const std::string& name, Margin margin) {
  const Metric *was = from.find(name), *is = to.find(name);
  if (was == nullptr || is == nullptr || !was->value || !is->value) return std::nullopt;
  const auto [less, more] = *was->value < *is->value ? std::pair(was, is) : std::pair(is, was);
  // A figure with only an upper limit may be as low as 0.
  const double least = more->low.value_or(more->high ? 0 : more->value.value());
  if (less->high.value_or(less->value.value()) >= least) return std::nullopt;
  if (!margin.is_exceeded(*was->value, *is->value)) return std::nullopt;
  return std::pair(*was->value, *is->value);
}

std::optional<std::pair<double, double>> downtimes_apart(const Design& from, const Design& to) {
  return told_apart(from, to, named::downtime, {0.05, 1});
}

std::optional<std::pair<double, double>> quorum_losses_apart(const Design& from, const Design& to) {
  return told_apart(from, to, named::quorum_infrastructure, {0.1, 0});
}

// Both throughputs in the unit that the board shows. Absent if the designs count different things, such as
// process instances and puts.
std::optional<std::pair<double, double>> comparable_throughputs(const Design& from, const Design& to) {
  const auto was = from.value(named::throughput_healthy), is = to.value(named::throughput_healthy);
  if (!was || !is) return std::nullopt;
  if (from.command_bytes > 0 && to.command_bytes > 0)
    return std::pair(*was * from.command_bytes, *is * to.command_bytes);
  if (from.command_bytes > 0 || to.command_bytes > 0) return std::nullopt;
  if (!from.commands.empty() && !to.commands.empty() && from.commands != to.commands) return std::nullopt;
  return std::pair(*was, *is);
}

constexpr Margin throughput_matters{0.05, 0};

class Changes {
 public:
  Changes(const Design& from, const Design& to, std::span<const std::string> varied) : from_(from), to_(to) {
    add_repair();
    for (const LossKind kind : marked_failures) add_survival(kind);
    add_lost_data(LossKind::region_destroyed, "if a " + place_called(LossKind::region, to) + " is destroyed");
    add_lost_data(LossKind::zone_destroyed, "if a " + place_called(LossKind::zone, to) + " is destroyed");
    add_lost_data(LossKind::deletion, "after an accidental deletion");
    add_tolerance();
    add_downtime();
    add_quorum_loss();
    add_throughput();
    add_time(named::latency_p99, "has a p99 latency of", {0.2, 0.002});
    if (std::ranges::count(varied, named::failover_p99) > 0)
      add_time(named::failover_p99, "fails over within", {0.1, 0});
    if (std::ranges::count(varied, named::rto) > 0 ||
        std::ranges::count(to.targets, named::rto, &Target::metric) > 0)
      add_time(named::rto, "has an RTO of", {0.2, 0});
    std::ranges::stable_sort(all_, std::greater(), &Change::weight);
  }

  // The largest gain. If that is about what is survived, the largest gain in a figure follows.
  std::vector<Change> gains() const {
    std::vector<Change> found;
    for (const Change& one : all_)
      if (one.is_gain &&
          (found.empty() || (found.back().weight >= weight_of_data && one.weight < weight_of_data)))
        found.push_back(one);
    return found;
  }

  // The two largest losses. Only one of them is about what is survived.
  std::vector<Change> losses() const {
    std::vector<Change> found;
    for (const Change& one : all_)
      if (!one.is_gain && (found.empty() || (found.size() == 1 && one.weight < weight_of_data)))
        found.push_back(one);
    return found;
  }

  // Up to three gains, or losses, from the largest on. Only the first may be about what is survived.
  std::vector<Change> largest(bool are_gains) const {
    std::vector<Change> found;
    for (const Change& one : all_)
      if (one.is_gain == are_gains && found.size() < 3 && (found.empty() || one.weight < weight_of_data))
        found.push_back(one);
    return found;
  }

 private:
  // 2 if it survives, 1 if it recovers, and 0 if it stays down.
  static int resilience(const LossOutcome& loss) {
    return survives(loss) ? 2 : mark_of(loss) == FailureMark::down ? 0 : 1;
  }

  // Withheld figures cannot be compared, which does not mean that the designs are alike.
  void add_repair() {
    const auto is_broken = [](const Design& design) {
      const Metric* down = design.find(named::downtime);
      return down != nullptr && is_withheld(*down);
    };
    if (is_broken(from_) == is_broken(to_)) return;
    const bool is_gain = is_broken(from_);
    all_.push_back({is_gain, 2 * weight_of_survival, is_gain ? "can run" : "cannot run reliably"});
  }

  void add_survival(LossKind kind) {
    const std::optional<LossOutcome>&was = from_.loss(kind), &is = to_.loss(kind);
    if (!was || !is || resilience(*was) == resilience(*is)) return;
    const bool is_gain = resilience(*is) > resilience(*was);
    const char* verb = resilience(*is) == 2   ? "survives a "
                       : resilience(*is) == 0 ? "does not survive a "
                       : is_gain              ? "recovers from a "
                                              : "does not fully survive a ";
    const std::string words = verb + place_called(kind, to_) + " outage";
    // A gain counts more for a larger place, and a loss for a smaller one, which fails more often.
    all_.push_back({is_gain, weight_of_survival + (is_gain ? 1 : -1) * static_cast<double>(kind), words});
  }

  void add_lost_data(LossKind kind, const std::string& when) {
    const std::optional<LossOutcome>&was = from_.loss(kind), &is = to_.loss(kind);
    if (!was || !is || !lost_data_matters.is_exceeded(was->lost_s, is->lost_s)) return;
    const bool is_gain = is->lost_s < was->lost_s;
    const std::string before = was->lost_s <= 0          ? "none"
                               : std::isinf(was->lost_s) ? "all of it"
                                                         : time_said(was->lost_s);
    const std::string words =
        is->lost_s <= 0 ? "keeps its data " + when
        : std::isinf(is->lost_s)
            ? "can lose all data " + when
            : fmt::format("loses up to {} of data {} (instead of {})", time_said(is->lost_s), when, before);
    all_.push_back({is_gain, weight_of_data, words});
  }

  void add_tolerance() {
    const auto was = from_.value(named::tolerated), is = to_.value(named::tolerated);
    if (!was || !is || *was == *is) return;
    const std::string words = fmt::format("tolerates {} failed {}{} instead of {}", said(*is),
                                          to_.words.broker, *is == 1 ? "" : "s", said(*was));
    all_.push_back({*is > *was, weight_of_tolerance, words});
  }

  void add_downtime() {
    const auto minutes = downtimes_apart(from_, to_);
    if (!minutes) return;
    const auto [was, is] = *minutes;
    const std::string by = said(std::fabs(as_printed(is) - as_printed(was))) + " min";
    if (is < was)
      all_.push_back({true, log_ratio(was, is), "saves " + by + " of downtime a year"});
    else
      all_.push_back({false, log_ratio(was, is), "adds " + by + " of downtime a year"});
  }

  // The downtime includes them, so they weigh half.
  void add_quorum_loss() {
    const auto rates = quorum_losses_apart(from_, to_);
    if (!rates || rates->first <= 0 || rates->second <= 0) return;
    const auto [was, is] = *rates;
    const std::string before = interval_said(was), now = interval_said(is);
    if (before == now) return;
    all_.push_back({is < was, log_ratio(was, is) / 2,
                    fmt::format("loses quorum {} often (every {} instead of every {})",
                                is < was ? "less" : "more", now, before)});
  }

  void add_throughput() {
    const auto throughputs = comparable_throughputs(from_, to_);
    if (!throughputs) return;
    const auto [was, is] = *throughputs;
    if (was <= 0 || !throughput_matters.is_exceeded(was, is)) return;
    const double ratio = is / was;
    const std::string by =
        ratio >= 3 ? said(ratio) + " times the"
                   : fmt::format("{:.0f} % {}", 100 * std::fabs(ratio - 1), ratio > 1 ? "more" : "less");
    all_.push_back({ratio > 1, log_ratio(was, is), "has " + by + " throughput"});
  }

  void add_time(const char* metric, const char* verb, Margin margin) {
    const auto was = from_.value(metric), is = to_.value(metric);
    // The limits of a latency are those of one model, which errs alike for both designs.
    const bool differs = std::string_view(metric) == named::latency_p99
                             ? was && is && margin.is_exceeded(*was, *is)
                             : told_apart(from_, to_, metric, margin).has_value();
    if (!was || !is || !differs) return;
    const std::string times = time_said(*is) + " instead of " + time_said(*was);
    all_.push_back({*is < *was, log_ratio(*was, *is) / 2, fmt::format("{} {}", verb, times)});
  }

  const Design &from_, &to_;
  std::vector<Change> all_;
};

std::string clauses_of(const std::vector<Change>& changes) {
  std::vector<std::string> all(changes.size());
  std::ranges::transform(changes, all.begin(), &Change::clause);
  return listed(all);
}

// After "It": "survives a zone outage. However, it sustains 8 % less load".
std::string balance_said(const Changes& changes) {
  const std::string gains = clauses_of(changes.gains()), losses = clauses_of(changes.losses());
  if (gains.empty())
    return losses.empty() ? "brings no measurable improvement"
                          : "brings no measurable improvement. Instead, it " + losses;
  return losses.empty() ? gains : gains + ". However, it " + losses;
}

// In how many axes two designs differ. Designs without axes differ in the failures that they tolerate.
std::size_t distance_between(const Design& one, const Design& other) {
  if (one.keys.empty()) return one.value(named::tolerated) == other.value(named::tolerated) ? 0 : 1;
  std::size_t count = 0;
  for (std::size_t axis = 0; axis < one.keys.size(); ++axis)
    if (one.keys[axis].value != other.keys[axis].value) ++count;
  return count;
}

std::string base_said(const Design& base, const Design& design) {
  std::vector<std::string> phrases;
  for (std::size_t axis = 0; axis < base.keys.size(); ++axis)
    if (base.keys[axis].value != design.keys[axis].value) phrases.push_back(base.keys[axis].phrase);
  return phrases.size() < base.keys.size() ? "with " + listed(phrases) : base.label;
}

// The price of a design that cannot work says nothing about the price of a change.
bool can_work(const Design& design) { return design.verdict.kind != DesignVerdict::Kind::cannot_work; }

// The cheaper design that this one extends: the most similar one, and of those the best.
const Design* base_of(const Design& design, const Shown& shown) {
  const auto rank = [&](const Design* other) {
    return std::tuple(other->is_ruled_out(), distance_between(design, *other),
                      design.survives_zone() != other->survives_zone(),
                      as_printed(other->value(named::downtime).value_or(HUGE_VAL)),
                      -price_of(*other).value_or(0));
  };
  const Design* best = nullptr;
  for (const Design* other : shown) {
    const bool is_cheaper = price_of(*other) && price_of(*other) < price_of(design);
    if (!is_cheaper || other->conditions != design.conditions || !can_work(*other)) continue;
    if (best == nullptr || rank(other) < rank(best)) best = other;
  }
  return best;
}

Difference cost_difference(const Design& from, const Design& to) {
  const auto was = price_of(from), is = price_of(to);
  if (!was || !is || currency_of(from) != currency_of(to)) return {};
  if (*was == *is) return {"the same"};
  return {money_said(std::fabs(*is - *was), currency_of(to)) + (*is > *was ? " more" : " less"), *is < *was};
}

// Of two figures that cannot be told apart.
Difference no_difference(const Design& from, const Design& to, const char* metric) {
  const auto was = from.value(metric), is = to.value(metric);
  if (!was || !is) return {};
  return {*was == *is ? "the same" : "about the same"};
}

Difference downtime_difference(const Design& from, const Design& to) {
  const auto minutes = downtimes_apart(from, to);
  if (!minutes) return no_difference(from, to, named::downtime);
  const auto [was, is] = *minutes;
  return {said(std::fabs(as_printed(is) - as_printed(was))) + (is > was ? " min more" : " min less"),
          is < was};
}

Difference quorum_difference(const Design& from, const Design& to) {
  const auto rates = quorum_losses_apart(from, to);
  if (!rates) return no_difference(from, to, named::quorum_infrastructure);
  const auto [was, is] = *rates;
  return {was > 0 ? "was once in " + interval_said(was) : "was never", is < was};
}

Difference throughput_difference(const Design& from, const Design& to) {
  const auto throughputs = comparable_throughputs(from, to);
  if (!throughputs) return {};
  const auto [was, is] = *throughputs;
  if (!throughput_matters.is_exceeded(was, is)) return no_difference(from, to, named::throughput_healthy);
  const double was_per_s = from.value(named::throughput_healthy).value_or(0);
  return {"was " + carried_said(was_per_s, from.command_bytes), is > was};
}

}  // namespace

std::array<Difference, usual_columns> differences_of(const Design& from, const Design& to) {
  return {cost_difference(from, to), downtime_difference(from, to), quorum_difference(from, to),
          throughput_difference(from, to)};
}

std::string trade_said(const Design& from, const Design& to) {
  const Changes changes(from, to, {});
  const std::string price = cost_difference(from, to).words, gains = clauses_of(changes.largest(true)),
                    losses = clauses_of(changes.largest(false));
  std::vector<std::string> all;
  if (!price.empty()) all.push_back("It costs " + price + '.');
  if (!gains.empty()) all.push_back("It " + gains + '.');
  if (!losses.empty()) all.push_back((gains.empty() ? "It " : "But it ") + losses + '.');
  const Difference down = downtime_difference(from, to);
  if (gains.empty() && losses.empty())
    all.emplace_back("It is not measurably better or worse.");
  else if (!down.is_better && !down.words.empty())
    all.push_back("Its downtime is " + down.words + '.');
  return fmt::format("{}", fmt::join(all, " "));
}

bool is_down_less(const Design& one, const Design& other) {
  const auto minutes = downtimes_apart(one, other);
  return minutes && minutes->first < minutes->second;
}

std::string held_back_said(const Design& from, const Design& to) {
  constexpr Margin matters{0.05, 0};
  const double was = from.value(named::throughput_healthy).value_or(0),
               is = to.value(named::throughput_healthy).value_or(0);
  const double before = from.brokers_per_s.value_or(was), after = to.brokers_per_s.value_or(0);
  const bool is_held_back =
      after > before && matters.is_exceeded(before, after) && !matters.is_exceeded(was, is);
  return is_held_back ? " The assumed size of the secondary storage limits the throughput." : "";
}

bool gains_anything(const Design& from, const Design& to, std::span<const std::string> varied) {
  return !Changes(from, to, varied).gains().empty();
}

std::string effect_said(const Design& from, const Design& to, std::span<const std::string> varied) {
  std::string balance = balance_said(Changes(from, to, varied));
  const auto was = price_of(from), is = price_of(to);
  if (!was || !is || *was == *is || currency_of(from) != currency_of(to)) return balance;
  if (!can_work(from) || !can_work(to)) return balance;
  return "costs " + cost_difference(from, to).words + " per month. It " + balance;
}

std::optional<Step> step_to(const Design& design, const Design* base, const Shown& shown,
                            std::span<const std::string> varied) {
  if (base == nullptr || !can_work(*base)) base = base_of(design, shown);
  if (base == nullptr) return std::nullopt;
  const double cost = price_of(design).value_or(0) - price_of(*base).value_or(0);
  if (cost <= 0) return std::nullopt;
  const std::string effect = "It " + balance_said(Changes(*base, design, varied));
  return Step{base->label, base_said(*base, design), cost, money_said(cost, currency_of(design)),
              effect + '.' + held_back_said(*base, design)};
}

}  // namespace nines::analysis::board
