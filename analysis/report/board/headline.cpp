// The first sentences of a board: the design to choose, and the cheapest one that survives a zone.
#include <algorithm>
#include <cmath>
#include <tuple>

#include <fmt/format.h>

#include "analysis/report/board/parts.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"

namespace nines::analysis::board {
namespace {

bool is_possible(const Design& design) {
  return design.verdict.is_met() && !design.is_ruled_out() && design.find(named::downtime) != nullptr;
}

class Headline {
 public:
  Headline(const Question& question, Board& board) : question_(question), board_(board) {
    const std::vector<Design>& all = question.designs;
    const auto priced = std::ranges::find_if(all, is_possible);
    currency_ = currency_of(priced == all.end() ? all.front() : *priced);
    has_prices_ = std::ranges::all_of(all, [&](const Design& one) {
      return !is_possible(one) || (price_of(one) && currency_of(one) == currency_);
    });
    const auto has_other_price = [&](const Design& one) { return price_of(one) != price_of(all.front()); };
    do_prices_differ_ = has_prices_ && std::ranges::any_of(all, has_other_price);
  }

  Named write() {
    named_.first = question_.chosen ? &question_.designs.at(*question_.chosen) : cheapest(is_possible);
    if (named_.first == nullptr || !is_possible(*named_.first)) {
      put_no_choice();
      return named_;
    }
    const Design& first = *named_.first;
    const bool is_fragile = first.loss(LossKind::zone) && !first.survives_zone();
    if (is_fragile)
      named_.safer = cheapest([](const Design& one) { return is_possible(one) && one.survives_zone(); });
    if (do_prices_differ_)
      named_.cheapest = cheapest([&](const Design& one) { return is_cheaper(one, first); });
    if (!question_.chosen && !do_prices_differ_) {
      put_least_downtime();
    } else {
      named_.standing = question_.chosen && !is_fragile ? "Recommended" : neutral_standing();
      board_.headline = named_.standing + ": " + called(first) + price_said(first);
      if (const std::string reason = reason_said(); !reason.empty()) board_.sentences.push_back(reason);
    }
    if (is_fragile)
      put_fragility();
    else
      put_survival();
    return named_;
  }

 private:
  // Designs of one price are ordered by what they survive, and then by their downtime.
  template <class Is>
  const Design* cheapest(const Is& is_wanted) const {
    const auto rank = [&](const Design& one) {
      return std::tuple(has_prices_ ? price_of(one).value_or(HUGE_VAL) : 0,
                        do_prices_differ_ && !one.survives_zone(),
                        as_printed(one.value(named::downtime).value_or(HUGE_VAL)), one.point);
    };
    const Design* best = nullptr;
    for (const Design& one : question_.designs)
      if (is_wanted(one) && (best == nullptr || rank(one) < rank(*best))) best = &one;
    return best;
  }

  bool is_cheaper(const Design& one, const Design& other) const {
    return price_of(one) && currency_of(one) == currency_ && price_of(one) < price_of(other);
  }

  std::string money(double amount) const { return money_said(amount, currency_); }

  static std::string called(const Design& design) {
    return design.label == design.name || !design.keys.empty() ? design.label
                                                               : design.label + " (" + design.name + ')';
  }

  // Inside a sentence, quotation marks set the label apart.
  static std::string quoted_name(const Design& design) {
    return '\'' + design.label + '\'' + called(design).substr(design.label.size());
  }

  static std::string price_said(const Design& design) {
    const std::optional<double> price = price_of(design);
    return price ? ", for " + money_said(*price, currency_of(design)) + " a month" : "";
  }

  // A design that does not survive a zone is never called recommended.
  std::string neutral_standing() const {
    if (question_.basis == Question::Basis::total) return "Lowest yearly total";
    if (!do_prices_differ_) return "Best";
    if (named_.cheapest == nullptr) return "Cheapest";
    return board_.is_judged ? "Cheapest that fits" : "Cheapest that works";
  }

  // Another standing says the reason itself.
  std::string reason_said() const {
    if (!question_.reason.empty() || named_.standing != "Recommended") return question_.reason;
    if (question_.basis == Question::Basis::total)
      return "It has the lowest yearly total (the bill plus failed requests).";
    return do_prices_differ_ ? "It is the cheapest design that meets every requirement." : "";
  }

  void put_no_choice() {
    const auto is_open = [](const Design& one) { return !one.is_ruled_out() && !one.verdict.is_met(); };
    const auto is_ruled_out = [](const Design& one) { return one.is_ruled_out(); };
    if (std::ranges::any_of(question_.designs, is_open))
      board_.headline = "No design is certain to meet every requirement";
    else if (std::ranges::none_of(question_.designs, is_ruled_out))
      board_.headline = "No design has figures";
    else
      board_.headline =
          board_.is_judged ? "No design meets every requirement" : "No design works as described";
    if (named_.first == nullptr) return;
    named_.standing = "Closest";
    board_.sentences.push_back("The closest is " + quoted_name(*named_.first) + price_said(*named_.first) +
                               '.');
  }

  // Without requirements and without a difference in price, only the downtime tells the designs apart.
  void put_least_downtime() {
    const Design& first = *named_.first;
    const auto is_rival = [&](const Design& other) { return &other != &first && is_possible(other); };
    const auto is_tied = [&](const Design& other) { return is_rival(other) && !is_down_less(first, other); };
    const auto rivals = std::ranges::count_if(question_.designs, is_rival),
               ties = std::ranges::count_if(question_.designs, is_tied);
    if (rivals > 0 && ties == rivals) {
      board_.headline = "The differences in downtime are smaller than the uncertainty";
    } else {
      named_.standing = rivals > 0 ? "Least downtime" : "Only choice";
      board_.headline =
          fmt::format("{}: {}, with {} min {}a year", named_.standing, called(first),
                      said(first.value(named::downtime).value_or(0)), rivals > 0 ? "" : "of downtime ");
      if (ties > 0) board_.sentences.emplace_back("At least one other design is too close to call.");
    }
    if (rivals == 0) return;
    board_.sentences.push_back(has_prices_
                                   ? "Each design costs " + money(price_of(first).value_or(0)) + " a month."
                                   : "The designs have no comparable prices.");
  }

  void put_fragility() {
    const Design& first = *named_.first;
    const LossOutcome loss = first.loss(LossKind::zone).value_or(LossOutcome{});
    const std::string zone = first.places.zone,
                      it = named_.standing.empty() ? "the design '" + first.label + '\'' : "this cluster";
    std::vector<std::string>& sentences = board_.sentences;
    if (survives(loss))
      sentences.push_back(fmt::format("Chance decides whether {} survives a {} outage.", it, zone));
    else if (mark_of(loss) == FailureMark::down)
      sentences.push_back(
          fmt::format("A {} outage takes {} down for {}.", zone, it, time_said(loss.seconds)));
    else if (stays_overloaded(loss))
      sentences.push_back(fmt::format("During a {} outage, {} cannot sustain its load.", zone, it));
    else
      sentences.push_back(fmt::format("After a {} outage, {} needs a manual step or loses data.", zone, it));
    if (named_.safer == nullptr) {
      const bool may_have_one =
          question_.others > 0 || std::ranges::any_of(question_.designs, &Design::survives_zone);
      const char* which = !may_have_one      ? "here"
                          : board_.is_judged ? "that meets the requirements"
                                             : "that works";
      sentences.push_back(fmt::format("No design {} survives a {} outage.", which, zone));
      return;
    }
    const double more = price_of(*named_.safer).value_or(0) - price_of(first).value_or(0);
    if (has_prices_ && more != 0)
      sentences.push_back(
          fmt::format("The cheapest design that survives a {} outage is {}, which costs {} {} per month.",
                      zone, quoted_name(*named_.safer), money(std::fabs(more)), more > 0 ? "more" : "less"));
    else
      sentences.push_back(
          fmt::format("A design that survives a {} outage is {}.", zone, quoted_name(*named_.safer)));
  }

  void put_survival() {
    const Design& first = *named_.first;
    if (first.survives_zone() && !named_.standing.empty())
      board_.sentences.push_back(fmt::format("This design survives the loss of a {}.", first.places.zone));
    if (named_.cheapest == nullptr) return;
    const Design& other = *named_.cheapest;
    const double less = price_of(first).value_or(0) - price_of(other).value_or(0);
    const bool is_fragile = other.loss(LossKind::zone) && !other.survives_zone();
    const std::string flaw = is_fragile ? fmt::format(", but does not survive a {} outage", first.places.zone)
                             : other.is_ruled_out() ? ", but is ruled out"
                                                    : "";
    board_.sentences.push_back(fmt::format("The cheapest alternative, {}, costs {} less per month{}.",
                                           quoted_name(other), money(less), flaw));
  }

  const Question& question_;
  Board& board_;
  std::string currency_;
  bool has_prices_ = false;  // Of all designs that can be chosen, in one currency.
  bool do_prices_differ_ = false;
  Named named_;
};

}  // namespace

Named put_headline(const Question& question, Board& board) { return Headline(question, board).write(); }

}  // namespace nines::analysis::board
