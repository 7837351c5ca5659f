#include "analysis/report/scorecard/standing.hpp"

#include <algorithm>
#include <cctype>
#include <cmath>
#include <functional>
#include <limits>
#include <utility>
#include <set>

#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"

namespace nines::analysis {
namespace {

constexpr float no_figure = std::numeric_limits<float>::quiet_NaN();

// Turns the figures of a row into numbers of which less is better, and back. An uptime becomes what it lacks, which a float holds precisely.
struct Scale {
  double offset = 0, sign = 1;
  double operator()(double number) const { return offset + sign * number; }
};

const Scale& scale_of(std::size_t row) {
  static const std::vector<Scale> scales = [] {
    std::vector<Scale> all;
    for (const ScoreRow& one : score_rows()) {
      const KnownMetric* known = known_metric(one.metric);
      all.push_back(known == nullptr || known->better != Better::higher ? Scale{} : Scale{known->quantity == Quantity::uptime ? 1.0 : 0.0, -1});
    }
    return all;
  }();
  return scales[row];
}

Ahead less_by(Margin margin, double first, double second) {
  return !margin.is_exceeded(first, second) ? Ahead::neither : first < second ? Ahead::first : Ahead::second;
}

Ahead both(Ahead one, Ahead other) { return static_cast<Ahead>(static_cast<unsigned>(one) | static_cast<unsigned>(other)); }

// "all requests fail for 6.9 h instead of 15 min"
std::string longer_failure_said(const LossOutcome& is, const LossOutcome& could) {
  constexpr double all = 0.995;
  const std::string own = failing_said(is, is.share < all ? " of the requests fail" : " requests fail");
  if (is.share >= all && could.share >= all) return own + ", compared with " + time_said(could.seconds) + " in the other design";
  return own + ". In the other design, " + failing_said(could, could.share < all ? " of the requests fail" : " requests fail");
}

}  // namespace

std::string condition_of(const ScoreRow& row, const std::string& title) {
  const std::string verb(row.loss.value().verb);
  if (verb.empty()) return "if an operator error or a bug occurs";
  std::string noun = title.empty() ? with_nouns(row.title, {}, {}) : title.substr(0, title.rfind(' ' + verb));
  noun = uncapitalized(noun);
  const bool are_many = noun.starts_with("all ");
  if (noun == "data") return "if data is " + verb + " by accident";
  return "if " + (are_many ? noun : "a " + noun) + (verb == "fails" ? " " : are_many ? " are " : " is ") + verb;
}

DesignStanding::DesignStanding(const Metrics& metrics, DesignVerdict::Kind verdict, std::string_view cluster) : verdict_(verdict) {
  const auto numbers = [](double first, double second, double third) {
    return Numbers{static_cast<float>(first), static_cast<float>(second), static_cast<float>(third)};
  };
  rows_.resize(score_rows().size(), {no_figure, no_figure, no_figure});
  for (std::size_t r = 0; r < rows_.size(); ++r) {
    const ScoreRow& row = score_rows()[r];
    if (row.is_verdict()) {
      rows_[r] = numbers(static_cast<double>(verdict), static_cast<double>(verdict), static_cast<double>(verdict));
    } else if (row.loss) {
      if (const auto loss = outcome_of(row, metrics, cluster)) rows_[r] = numbers(loss->seconds, loss->share, loss->lost_s);
    } else if (const Metric* metric = metric_of(row, metrics, cluster); metric != nullptr && (has_figure(*metric) || metric->unit == "s")) {
      const Scale& scale = scale_of(r);
      const auto [best, worst] = scale.sign > 0 ? std::pair(metric->low, metric->high) : std::pair(metric->high, metric->low);
      // What was never seen counts with its cautious limit. A time without any is an overload, or all data.
      const double value = metric->value ? scale(*metric->value) : worst ? scale(*worst) : metric->unit == "s" ? HUGE_VAL : std::nan("");
      rows_[r] = numbers(value, best && metric->value ? scale(*best) : metric->value || !worst ? value : 0, worst ? scale(*worst) : value);
    }
  }
}

void DesignStanding::forget_cost() {
  rows_[static_cast<std::size_t>(score_row_of(named::cost_month) - score_rows().data())] = {no_figure, no_figure, no_figure};
}

Ahead ahead_in(std::size_t row, const DesignStanding& first, const DesignStanding& second) {
  const ScoreRow& of = score_rows()[row];
  const auto less = [&](Margin margin, float one, float other) { return less_by(margin, static_cast<double>(one), static_cast<double>(other)); };
  const DesignStanding::Numbers &a = first.rows_[row], &b = second.rows_[row];
  if (of.loss) {  // Lost data rank before lost time.
    const Ahead in_data = less(lost_data_matters, a.third, b.third);
    return in_data != Ahead::neither ? in_data : less(of.matters, a.first * a.second, b.first * b.second);
  }
  const bool is_noise = a.second <= b.third && b.second <= a.third;
  return is_noise ? Ahead::neither : less(of.matters, a.first, b.first);
}

Ahead ahead(const DesignStanding& first, const DesignStanding& second) {
  Ahead so_far = Ahead::neither;
  for (std::size_t r = 0; r < first.rows_.size() && so_far != Ahead::each; ++r) {
    const bool has_first = !std::isnan(first.rows_[r].first), has_second = !std::isnan(second.rows_[r].first);
    if (has_first != has_second && score_rows()[r].is_protection) so_far = both(so_far, has_first ? Ahead::first : Ahead::second);
    so_far = both(so_far, ahead_in(r, first, second));
  }
  return so_far;
}

std::vector<std::string> given_up(const DesignStanding& chosen, const DesignStanding& other) {
  constexpr double a_minute = 60;
  std::vector<std::pair<double, std::string>> clauses;  // Each with its weight: lost data come first, then seconds of failed requests.
  for (std::size_t r = 0; r < chosen.rows_.size(); ++r) {
    const ScoreRow& row = score_rows()[r];
    const DesignStanding::Numbers &own = chosen.rows_[r], &better = other.rows_[r];
    if (!row.is_protection) continue;
    if (!row.loss) {
      const auto text = [&](const DesignStanding::Numbers& numbers) {
        return figure_text({.name = row.metric, .value = scale_of(r)(static_cast<double>(numbers.first)), .low = {}, .high = {}, .unit = {}, .method = {}});
      };
      if (ahead_in(r, chosen, other) == Ahead::second)
        clauses.emplace_back(a_minute, (row.metric == named::tolerated ? "it tolerates " : "its " + metric_called(row.metric) + " is ") + text(own) +
                                           " instead of " + text(better));
      continue;
    }
    const auto outcome = [](const DesignStanding::Numbers& n) {
      return LossOutcome{static_cast<double>(n.first), static_cast<double>(n.second), static_cast<double>(n.third)};
    };
    const LossOutcome is = outcome(own), could = outcome(better);
    const double more_s = is.seconds * is.share - could.seconds * could.share;
    if (less_by(lost_data_matters, is.lost_s, could.lost_s) == Ahead::second)
      clauses.emplace_back(HUGE_VAL, condition_of(row) + (std::isinf(is.lost_s) ? ", all data can be lost" : ", " + lost_said(is) + " of data is lost") +
                                         ", whereas the other design loses " + lost_said(could));
    else if (ahead_in(r, chosen, other) == Ahead::second)
      clauses.emplace_back(row.loss->verb == "fails" ? more_s : 1, condition_of(row) + ", " + longer_failure_said(is, could));
  }
  std::ranges::stable_sort(clauses, std::greater(), &std::pair<double, std::string>::first);
  // One clause on lost data is followed by the longest outage, so that a short answer has both.
  const auto outage = std::ranges::find_if(clauses, [](const auto& clause) { return !std::isinf(clause.first); });
  if (outage != clauses.end() && outage != clauses.begin()) std::rotate(clauses.begin() + 1, outage, outage + 1);
  std::vector<std::string> all;
  std::set<std::string> outcomes;  // A node and its disk often have the same.
  for (const auto& [weight, clause] : clauses)
    if (outcomes.insert(clause.substr(clause.find(',') + 1)).second) all.push_back(clause);
  return all;
}

bool is_safer(const DesignStanding& one, const DesignStanding& other) {
  Ahead in_data = Ahead::neither;
  Ahead in_all = Ahead::neither;
  for (std::size_t r = 0; r < one.rows_.size(); ++r) {
    const ScoreRow& row = score_rows()[r];
    if (!row.is_protection) continue;
    const auto lost_s = [r](const DesignStanding& design) { return static_cast<double>(design.rows_[r].third); };
    const Ahead in_row = ahead_in(r, one, other);
    in_all = both(in_all, in_row);
    if (row.metric == named::data_loss) in_data = both(in_data, in_row);
    if (row.loss) in_data = both(in_data, less_by(lost_data_matters, lost_s(one), lost_s(other)));
  }
  return in_data == Ahead::first || in_all == Ahead::first;
}

std::size_t safest_of(std::span<const DesignStanding> tied) {
  std::size_t safest = 0;
  for (std::size_t i = 1; i < tied.size(); ++i)
    if (is_safer(tied[i], tied[safest]) && is_safer(tied[i], tied.front())) safest = i;
  return safest;
}

std::string given_up_said(const DesignStanding& chosen, const DesignStanding& other) {
  constexpr std::size_t most = 2;
  const std::vector<std::string> all = given_up(chosen, other);
  std::string words;
  for (std::size_t i = 0; i < std::min(most, all.size()); ++i) words += (i == 0 ? "" : ". ") + capitalized(all[i]);
  return all.size() > most ? words + ". There are also some smaller drawbacks" : words;
}

std::optional<std::size_t> safest_rival(const DesignStanding& chosen, std::span<const DesignStanding> rivals) {
  std::optional<std::size_t> safest;
  std::size_t most = 0;
  for (std::size_t i = 0; i < rivals.size(); ++i) {
    const std::size_t count = given_up(chosen, rivals[i]).size();
    if (count > most) safest = i;
    most = std::max(most, count);
  }
  return safest;
}

std::string less_safe_said(const DesignStanding& chosen, const DesignStanding& other, const std::string& name_of_other) {
  const std::string clauses = given_up_said(chosen, other);
  if (clauses.empty()) return {};
  const bool gains_more = given_up(other, chosen).size() > given_up(chosen, other).size();
  return "less safe than " + name_of_other + (gains_more ? " for some types of failure" : "") + ". " + clauses;
}

void Shortlist::add(std::uint64_t design, DesignStanding standing) {
  if (standing.is_ruled_out()) return;
  Entry* equal = nullptr;
  bool beats_some = false;
  for (Entry& entry : entries_) {
    const Ahead who = ahead(entry.standing, standing);
    if (who == Ahead::first) return;
    if (who == Ahead::neither && equal == nullptr) equal = &entry;
    beats_some = beats_some || who == Ahead::second;
  }
  if (equal != nullptr && !beats_some) return equal->designs.push_back(design);
  if (beats_some) std::erase_if(entries_, [&](const Entry& entry) { return ahead(entry.standing, standing) == Ahead::second; });
  entries_.push_back({std::move(standing), {design}});
}

}  // namespace nines::analysis
