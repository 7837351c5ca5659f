// The notes below a board: what its columns and marks leave out.
#include <algorithm>
#include <cmath>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/board/parts.hpp"
#include "analysis/report/format.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"

namespace nines::analysis::board {
namespace {

// The phrases of the values on an axis that exactly these designs have. Empty if others have them too.
std::vector<std::string> values_of_only(const Shown& some, const Shown& shown, std::size_t axis) {
  std::vector<std::string> phrases;
  for (const Design* design : some)
    if (std::ranges::count(phrases, design->keys[axis].phrase) == 0)
      phrases.push_back(design->keys[axis].phrase);
  const auto has_one = [&](const Design* design) {
    return std::ranges::count(phrases, design->keys[axis].phrase) > 0;
  };
  return std::ranges::count_if(shown, has_one) == std::ssize(some) ? phrases : std::vector<std::string>();
}

// Some of the designs, as the subject of a sentence.
struct Called {
  std::string name;  // "the designs with 1 zone or 2 zones", "4 of the designs" or "every design".
  bool is_plural = false;

  std::string loses() const { return name + (is_plural ? " lose " : " loses "); }
};

Called designs_called(const Shown& some, const Shown& shown) {
  constexpr std::size_t most_names = 3;
  if (some.size() == shown.size()) return {shown.size() > 1 ? "every design" : "the design"};
  const bool is_plural = some.size() > 1;
  const std::string noun = is_plural ? "the designs " : "the design ";
  for (std::size_t axis = 0; axis < some.front()->keys.size(); ++axis)
    if (const auto phrases = values_of_only(some, shown, axis);
        !phrases.empty() && phrases.size() <= most_names)
      return {fmt::format("{}with {}", noun, fmt::join(phrases, " or ")), is_plural};
  if (some.size() > (some.front()->keys.empty() ? most_names : 1))
    return {fmt::format("{} of the designs", some.size()), is_plural};
  std::vector<std::string> labels;
  for (const Design* design : some) labels.push_back('\'' + design->label + '\'');
  return {noun + listed(labels), is_plural};
}

// Groups the designs by what `of` returns, and has `say` write one sentence for each group. Designs for which
// `of` returns nothing are left out.
template <class Of, class Say>
std::string by_design(const Shown& shown, const Of& of, const Say& say) {
  std::vector<std::pair<std::string, Shown>> groups;
  for (const Design* design : shown) {
    std::string words = of(*design);
    if (words.empty()) continue;
    auto same = std::ranges::find(groups, words, &std::pair<std::string, Shown>::first);
    if (same == groups.end()) same = groups.emplace(groups.end(), std::move(words), Shown{});
    same->second.push_back(design);
  }
  std::string all;
  for (const auto& [words, some] : groups)
    all += (all.empty() ? "" : " ") + say(words, designs_called(some, shown), all.empty()) + '.';
  return all;
}

// The smallest and the largest value. Absent if no design has one.
std::optional<std::pair<double, double>> span_of(const Shown& shown, const char* metric) {
  std::optional<std::pair<double, double>> span;
  for (const Design* design : shown)
    if (const std::optional<double> value = design->value(metric))
      span = span ? std::pair(std::min(span->first, *value), std::max(span->second, *value))
                  : std::pair(*value, *value);
  return span;
}

bool is_narrow(std::pair<double, double> span) {
  return !Margin{0.15, 0}.is_exceeded(span.first, span.second);
}

std::string span_said(std::pair<double, double> span, const char* unit = "") {
  if (said(span.first) == said(span.second)) return said(span.first) + unit;
  return is_narrow(span) ? "about " + said((span.first + span.second) / 2) + unit
                         : said(span.first) + unit + " to " + said(span.second) + unit;
}

std::string systemic_note(const Shown& shown, const Board& board) {
  if (board.columns[quorum_column].metric == named::quorum_per_year)
    return "The quorum losses include operator errors and bugs, which this result does not record "
           "separately.";
  const auto minutes = span_of(shown, named::downtime_systemic),
             losses = span_of(shown, named::quorum_systemic);
  if (!minutes || !losses || minutes->second <= 0) return {};
  const bool is_assumed = std::ranges::any_of(shown, &Design::is_systemic_assumed);
  return fmt::format(
      "Operator errors and bugs cause {} of each design's yearly downtime{}. They also cause {} quorum "
      "losses per year, which the table does not count.",
      span_said(*minutes, " min"), is_assumed ? " (at assumed rates)" : "", span_said(*losses));
}

std::string lost_data_note(const Shown& shown, LossKind outage, LossKind destruction) {
  static constexpr const char* possibly = "may lose all data";
  const auto lost = [&](const Design& design) -> std::string {
    const LossOutcome loss = design.loss(destruction).value_or(LossOutcome{});
    if (!std::isfinite(loss.lost_s)) return loss.reason == "possibly" ? possibly : "all data";
    const bool is_worse = loss.lost_s > design.loss(outage).value_or(LossOutcome{}).lost_s;
    return is_worse ? lost_said(loss) + " of data" : "";
  };
  return by_design(shown, lost, [&](const std::string& words, const Called& designs, bool is_first) {
    const std::string clause = (words == possibly ? designs.name + ' ' : designs.loses()) + words;
    return is_first ? fmt::format("If a {} is destroyed, {}", place_called(outage, *shown.front()), clause)
                    : capitalized(clause);
  });
}

// Of the designs whose rate of data loss may be far higher than expected, the worst.
std::string open_data_loss_note(const Shown& shown) {
  const auto worst_rate = [](const Design* design) {
    const Metric* lost = design->find(named::data_loss);
    if (lost == nullptr) return 0.0;
    const bool is_open = lost->value ? !lost->detail.empty() : lost->origin == Origin::approximated;
    return is_open ? lost->high.value_or(0) : 0;
  };
  const double most = worst_rate(std::ranges::max(shown, {}, worst_rate));
  if (most <= 0) return {};
  Shown worst = shown;
  std::erase_if(worst, [&](const Design* one) {
    return worst_rate(one) <= 0 || frequency_said(worst_rate(one)) != frequency_said(most);
  });
  return fmt::format("The rate of data loss is uncertain for {}. At worst, it is {}.",
                     designs_called(worst, shown).name, frequency_said(most));
}

std::string frequent_data_loss_note(const Shown& shown) {
  constexpr double once_in_a_century = 0.01;
  const auto rate = [](const Design& design) {
    const Metric* lost = design.find(named::data_loss);
    if (lost == nullptr) return std::string();
    const double per_year = lost->value.value_or(lost->low.value_or(0));
    return per_year > once_in_a_century ? interval_said(per_year) + (lost->value ? "" : " or more often")
                                        : "";
  };
  return by_design(shown, rate, [](const std::string& interval, const Called& designs, bool) {
    return capitalized(designs.loses()) + "data once in " + interval;
  });
}

std::string untested_note(const Shown& shown) {
  const auto limit = [](const Design& design) -> std::string {
    if (!design.tested_per_s) return {};
    return *design.tested_per_s > 0
               ? "has not been load-tested above " + carried_said(*design.tested_per_s, design.command_bytes)
               : "has not been confirmed by a load test";
  };
  return by_design(shown, limit, [](const std::string& words, const Called& designs, bool) {
    return "The throughput of " + designs.name + ' ' + words;
  });
}

std::string chance_note(const Shown& shown) {
  const auto survivors = [](const Design& design) -> std::string {
    const double chance = design.value(named::survives_zone).value_or(1);
    return chance > 0 && chance < 1 ? installations_said(*design.find(named::survives_zone)) : "";
  };
  return by_design(shown, survivors, [&](const std::string& words, const Called& designs, bool) {
    return fmt::format("In {}, the placement across {}s is random, and {}", designs.name,
                       shown.front()->places.zone, words);
  });
}

std::string workers_note(const Shown& shown) {
  double longest_s = 0;
  for (const Design* design : shown)
    if (const auto& loss = design->loss(LossKind::node); loss && loss->worker_wait_s > loss->seconds)
      longest_s = std::max(longest_s, loss->worker_wait_s);
  return longest_s > 0 ? "After a node fails, some job workers stall for up to " + time_said(longest_s) + '.'
                       : "";
}

std::string commands_note(const Shown& shown) {
  const auto counted = [](const Design& design) { return design.command_bytes > 0 ? "" : design.commands; };
  const auto differs = [&](const Design* design) { return counted(*design) != counted(*shown.front()); };
  if (std::ranges::none_of(shown, differs)) return {};
  return by_design(shown, counted, [](const std::string& commands, const Called& designs, bool) {
    return "For " + designs.name + ", the throughput is measured in " + commands + " per second";
  });
}

std::string storage_note(const Shown& shown) {
  if (std::ranges::none_of(shown, [](const Design* design) { return design->brokers_per_s.has_value(); }))
    return {};
  return "The secondary storage limits the throughput. Its size is assumed, and its cost is not included. "
         "The number in brackets is the throughput that the brokers could sustain without this limit.";
}

}  // namespace

bool is_systemic_alike(const Shown& shown) {
  const auto minutes = span_of(shown, named::downtime_systemic);
  const auto is_apart = [&](const Design* design) {
    const Metric* own = design->find(named::downtime_systemic);
    if (own == nullptr || !own->low || !minutes) return false;
    return std::ranges::any_of(shown, [&](const Design* other) {
      const Metric* less = other->find(named::downtime_systemic);
      return less != nullptr && less->high && *less->high < *own->low;
    });
  };
  // Simulation noise alone is no reason for a column.
  constexpr std::size_t most_compared = 100;
  return !minutes || is_narrow(*minutes) ||
         (shown.size() <= most_compared && std::ranges::none_of(shown, is_apart));
}

std::vector<std::string> notes_of(const Shown& all, const Board& board) {
  Shown shown = all;
  std::erase_if(shown, [](const Design* design) { return design->metrics.empty(); });
  if (shown.empty()) return {};
  const bool has_clusters = std::ranges::any_of(shown, &Design::has_clusters);
  std::vector<std::string> notes{
      systemic_note(shown, board),
      commands_note(shown),
      storage_note(shown),
      untested_note(shown),
      chance_note(shown),
      lost_data_note(shown, LossKind::zone, LossKind::zone_destroyed),
      lost_data_note(shown, LossKind::region, LossKind::region_destroyed),
      frequent_data_loss_note(shown),
      open_data_loss_note(shown),
      workers_note(shown),
      has_clusters ? "With several clusters, each figure shows the worst cluster." : ""};
  std::erase(notes, "");
  return notes;
}

}  // namespace nines::analysis::board
