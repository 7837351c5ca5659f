// The board as a value, and its views.
#include <algorithm>
#include <cmath>
#include <random>
#include <sstream>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "analysis/report/board/design.hpp"
#include "analysis/report/board/differences.hpp"
#include "analysis/report/board/views.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/failure_cause.hpp"
#include "analysis/stats/known_metrics.hpp"

namespace nines::analysis::board_test {

using board::Board;
using board::Question;
using Kind = DesignVerdict::Kind;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

struct Sample {
  std::string name;
  double cost = 100, minutes = 60;
  bool survives_zone = true;
  Kind verdict = Kind::met;
  double error = 0, throughput = 200, systemic = 20;
  std::string currency = "USD";

  board::Design design() const {
    Metrics metrics;
    const auto add = [&](const std::string& metric, double value, const std::string& unit, double by = 0) {
      metrics.push_back({.name = metric, .value = value, .low = value - by, .high = value + by, .unit = unit, .method = {}});
    };
    add(named::cost_month, cost, currency + "/month");
    add(named::downtime, minutes, "min/year", error);
    add(named::downtime_systemic, systemic, "min/year");
    add(named::quorum_per_year, 0.9, "1/year");
    add(named::quorum_infrastructure, 0.1, "1/year");
    add(named::quorum_systemic, 0.8, "1/year");
    add(named::throughput_healthy, throughput, "1/s");
    add(loss_metric(LossKind::zone, "seconds"), survives_zone ? 5 : 15'840, "s");
    metrics.back().detail = words_of(survives_zone ? FailureCause::election : FailureCause::no_quorum).name;
    add(loss_metric(LossKind::zone, "share"), 1, "1");
    add(loss_metric(LossKind::zone, "data"), 0, "s");
    return board::design_of(name, {&metrics, {.kind = verdict, .requirements = 1}});
  }
};

Board board_of(const std::vector<Sample>& samples, Question question = {}) {
  for (const Sample& sample : samples) question.designs.push_back(sample.design());
  return board::board_of(question);
}

std::vector<std::string> names_in(const Board& board) {
  std::vector<std::string> names(board.rows.size());
  std::ranges::transform(board.rows, names.begin(), &board::Row::name);
  return names;
}

std::vector<Sample> drawn_samples(std::mt19937_64& random) {
  std::vector<Sample> all(2 + random() % 14);
  for (std::size_t i = 0; i < all.size(); ++i)
    all[i] = {.name = std::string(1 + random() % 30, 'n') + std::to_string(i),
              .cost = std::exp(static_cast<double>(300 + random() % 800) / 100),
              .minutes = std::exp(static_cast<double>(350 + random() % 500) / 100),
              .survives_zone = random() % 2 == 0,
              .verdict = random() % 3 == 0 ? Kind::missed : Kind::met};
  return all;
}

TEST(Marks, FollowTheCauseTheTimeAndTheLostData) {
  const auto loss = [](double seconds, FailureCause cause, double lost_s = 0) {
    return LossOutcome{.seconds = seconds, .share = 1, .lost_s = lost_s, .cause = std::string(words_of(cause).name)};
  };
  using enum clients::Cause;
  EXPECT_EQ(mark_of(loss(60, election)), FailureMark::good);
  EXPECT_EQ(mark_of(loss(61, election)), FailureMark::limited);
  EXPECT_EQ(mark_of(loss(5, overload)), FailureMark::limited);
  EXPECT_EQ(mark_of(loss(5, election, 1)), FailureMark::limited);
  EXPECT_EQ(mark_of(loss(30, no_quorum)), FailureMark::down);
  EXPECT_EQ(mark_of(loss(5, election, HUGE_VAL)), FailureMark::down);
  EXPECT_TRUE(survives(loss(150, keep_alive)));
  EXPECT_FALSE(survives(loss(30, failover)));
  LossOutcome endless = loss(3600, overload);
  EXPECT_TRUE(survives(endless));
  endless.is_lower_bound = true;
  EXPECT_FALSE(survives(endless));
  EXPECT_FALSE(survives(loss(5, election, 1)));
}

TEST(Differences, AreThoseOfThePrintedFigures) {
  const board::Design one = Sample{"one", 509.4, 94.4, false}.design(), three = Sample{"three", 793.6, 62.6}.design();
  const auto all = board::differences_of(one, three);
  EXPECT_EQ(all[board::cost_column].words, money_said(285, "USD") + " more");
  EXPECT_EQ(all[board::cost_column].is_better, false);
  EXPECT_EQ(all[board::downtime_column].words, "31 min less");
  EXPECT_EQ(all[board::downtime_column].is_better, true);
  EXPECT_EQ(all[board::throughput_column].words, "the same");
  EXPECT_EQ(board::trade_said(one, three),
            "It costs " + money_said(285, "USD") + " more. It survives a zone outage and saves 31 min of downtime a year.");
  EXPECT_THAT(board::trade_said(three, one), HasSubstr(" less. It does not survive a zone outage and adds 31 min of downtime a year."));
}

TEST(Differences, CallNoFigureBetterThatCannotBeToldApart) {
  const board::Design one = Sample{.name = "one", .minutes = 60, .error = 10}.design();
  const board::Design other = Sample{.name = "other", .minutes = 70, .error = 10, .throughput = 300, .currency = "EUR"}.design();
  const auto all = board::differences_of(one, other);
  EXPECT_EQ(all[board::cost_column].words, "");
  EXPECT_EQ(all[board::downtime_column].words, "about the same");
  EXPECT_EQ(all[board::downtime_column].is_better, std::nullopt);
  EXPECT_EQ(board::trade_said(one, other), "It has 50 % more throughput. Its downtime is about the same.");
}

TEST(Differences, DoNotComparePutsWithProcessInstances) {
  board::Design one = Sample{.name = "one", .throughput = 200}.design();
  board::Design other = Sample{.name = "other", .throughput = 20000}.design();
  one.commands = other.commands = "process instances";
  EXPECT_THAT(board::trade_said(one, other), HasSubstr("It has 100 times the throughput."));
  other.commands = "puts";
  EXPECT_THAT(board::trade_said(one, other), testing::Not(HasSubstr("load")));
  EXPECT_EQ(board::differences_of(one, other)[board::throughput_column].is_better, std::nullopt);
}

TEST(Differences, CompareMessagesOfDifferentSizesByTheirBytes) {
  board::Design small = Sample{.name = "small", .throughput = 2000}.design();
  board::Design large = Sample{.name = "large", .throughput = 300}.design();
  small.command_bytes = 1000;
  large.command_bytes = 10000;
  EXPECT_THAT(board::trade_said(small, large), HasSubstr("It has 50 % more throughput."));
  EXPECT_EQ(board::differences_of(small, large)[board::throughput_column].is_better, true);
}

TEST(Differences, AreMirroredInTheOtherDirection) {
  std::mt19937_64 random(5);
  const std::vector<Sample> samples = drawn_samples(random);
  for (const Sample& one : samples)
    for (const Sample& other : samples) {
      const auto there = board::differences_of(one.design(), other.design()), back = board::differences_of(other.design(), one.design());
      for (std::size_t c = 0; c < there.size(); ++c) {
        EXPECT_EQ(there.at(c).is_better == true, back.at(c).is_better == false);
      }
    }
}

TEST(Board, NamesTwoDesignsIfTheCheapestIsFragile) {
  const Board board = board_of({{"one", 509.4, 94.4, false}, {"far", 1537, 47}, {"three", 793.6, 62.6}}, {.chosen = 0});
  EXPECT_THAT(names_in(board), ElementsAre("one", "three", "far"));
  EXPECT_EQ(board::lead_of(board),
            "Cheapest: one, for 509 USD a month. A zone outage takes this cluster down for 4.4 h. The cheapest design that survives a zone outage is "
            "'three', which costs 285 USD more per month.");
  // The differences are those of the printed figures: 794 - 509 and 94 - 63.
  EXPECT_EQ(board::step_said(board.rows[1]),
            "The design 'three' costs 285 USD more per month than 'one'. It survives a zone outage and saves 31 min of downtime a year.");
  EXPECT_EQ(board.rows[2].step.value().from, "three");
}

TEST(Board, RecommendsADesignThatSurvivesAZone) {
  const Board board = board_of({{"three", 794}, {"one", 509, 94, false, Kind::missed}}, {.chosen = 0});
  EXPECT_EQ(board.headline, "Recommended: three, for 794 USD a month");
  EXPECT_EQ(board.rows[0].remark, "✗ not met");
  EXPECT_FALSE(board.rows[0].is_on_shortlist);
}

TEST(Board, AStepNamesWhatGetsWorseAndNoGainWithinTheUncertainty) {
  const auto effect = [](const Sample& dearer) { return board_of({{.name = "base", .error = 10}, dearer}).rows[1].step.value().effect; };
  EXPECT_EQ(effect({.name = "noisy", .cost = 200, .minutes = 45, .error = 10}), "It brings no measurable improvement.");
  EXPECT_EQ(effect({.name = "slow", .cost = 200, .minutes = 30, .throughput = 150}),
            "It saves 30 min of downtime a year. However, it has 25 % less throughput.");
}

TEST(Board, AtOnePriceNamesTheLeastDowntimeAndItsTies) {
  const Sample least{.name = "a", .minutes = 40, .error = 5}, tied{.name = "b", .minutes = 45, .error = 5};
  EXPECT_THAT(board::lead_of(board_of({least, tied, {.name = "c", .minutes = 90}})),
              HasSubstr("Least downtime: a, with 40 min a year. At least one other design is too close to call."));
  EXPECT_THAT(board_of({least, tied}).headline, HasSubstr("smaller than the uncertainty"));
  EXPECT_THAT(board_of({least, {.name = "b", .verdict = Kind::missed}}).headline, HasSubstr("Only choice: a"));
}

TEST(Board, GivesTheSystemicPartOnceOrInEachRow) {
  const Board alike = board_of({{"a"}, {"b", 200}});
  EXPECT_EQ(alike.columns.size(), board::usual_columns);
  EXPECT_THAT(
      alike.notes.front(),
      HasSubstr("bugs cause 20 min of each design's yearly downtime. They also cause 0.8 quorum losses per year, which the table does not count"));
  const Board unlike = board_of({{"a"}, {.name = "b", .cost = 200, .systemic = 5}});
  ASSERT_EQ(unlike.columns.back().metric, named::downtime_systemic);
  EXPECT_EQ(unlike.rows[1].cells.back().text, "5");
}

TEST(Board, AListKeepsItsOrderAndComparesNothing) {
  const Board board = board_of({{"dear", 900}, {"cheap", 100}}, {.kind = Question::Kind::list});
  EXPECT_THAT(names_in(board), ElementsAre("dear", "cheap"));
  EXPECT_EQ(board.headline, "");
  EXPECT_FALSE(board.rows[0].step || board.rows[1].step);
}

TEST(Board, DoesNotSubtractPricesInDifferentCurrencies) {
  const Board board = board_of({{"a", 100}, {.name = "b", .cost = 200, .currency = "EUR"}});
  EXPECT_FALSE(board.rows[0].step || board.rows[1].step);
  EXPECT_THAT(board::text(board, 80, Color::off), HasSubstr("200 EUR"));
}

TEST(Board, NamesNeverBecomeMarkupOrControlCharacters) {
  const Board board = board_of({{"<b>|x\033[2J", 100}, {"b", 200}});
  EXPECT_THAT(markdown(document_of(board)), Not(HasSubstr("<b>|")));
  EXPECT_THAT(board::text(board, 80, Color::off), Not(HasSubstr("\033")));
}

TEST(Board, OfDrawnDesignsShowsTheCheapestAndTheCheapestThatSurvivesAZone) {
  std::mt19937_64 random(1);
  for (int i = 0; i < 300; ++i) {
    std::vector<Sample> all = drawn_samples(random);
    const Board board = board_of(all, {.most_rows = 4});
    EXPECT_EQ(board.rows.size() + board.left_out, all.size());
    std::erase_if(all, [](const Sample& one) { return one.verdict != Kind::met; });
    std::ranges::sort(all, {}, &Sample::cost);
    const auto is_named = [&](const Sample& sample) {
      return std::ranges::any_of(board.rows, [&](const board::Row& row) {
        return !row.standing.empty() && std::fabs(row.cells[board::cost_column].value.value() - sample.cost) < 1;
      });
    };
    const auto safe = std::ranges::find(all, true, &Sample::survives_zone);
    EXPECT_TRUE(all.empty() || is_named(all.front())) << i;
    EXPECT_TRUE(safe == all.end() || is_named(*safe)) << i;
    for (const board::Row& row : board.rows) EXPECT_FALSE(row.is_ruled_out && (row.step || !row.standing.empty()));
  }
}

TEST(Board, OfDrawnDesignsFitsEachWidthAndIsReadBackWhole) {
  std::mt19937_64 random(2);
  for (int i = 0; i < 300; ++i) {
    const Board board = board_of(drawn_samples(random));
    const std::size_t columns = 40 + random() % 100;
    const std::string text = board::text(board, columns, Color::off);
    std::istringstream lines(text);
    for (std::string line; std::getline(lines, line);) EXPECT_LE(width(line), columns) << text;
    EXPECT_EQ(board::json(board::board_from(board::json(board))), board::json(board));
  }
}

}  // namespace nines::analysis::board_test
