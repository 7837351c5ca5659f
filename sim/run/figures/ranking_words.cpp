#include "sim/run/figures/ranking_words.hpp"

#include <fmt/format.h>

#include "analysis/report/format.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"

namespace nines::scenarios {
namespace {

using DeciderOf = Ranking::Decider::Of;

const char* verdict_word(const Ranking& ranking) {
  const Ranking::Verdict verdict = ranking.verdict();
  return verdict == Ranking::Verdict::open ? "open" : verdict == Ranking::Verdict::likely ? "likely" : "certain";
}

// The share is rounded down, so that it never reaches a limit that the ranking misses.
std::string draws_said(const Ranking& ranking) {
  if (ranking.wins == ranking.draws) return "every trial";
  return fmt::format("{} % of trials", 100 * ranking.wins / ranking.draws);
}

std::string input_said(const Ranking::Decider& decider) {
  if (decider.of == DeciderOf::simulation_noise) return "simulation noise";
  return fmt::format("the {} of {}", decider.of == DeciderOf::rate ? "rate" : "duration", analysis::faults_called(decider.mode));
}

std::string input_value(const Ranking::Decider& decider, double value) {
  if (decider.of != DeciderOf::rate) return analysis::time_said(value);
  return value < 0.01 ? analysis::once_in(value) : analysis::said(value) + " a year";
}

}  // namespace

std::vector<std::string> ranking_sentences(const RankedPair& pair) {
  const Ranking& ranking = pair.ranking;
  std::vector<std::string> sentences{
      fmt::format("The ranking by downtime is {}. In a sensitivity analysis, the design '{}' has less downtime than '{}' in {}.",
                  ranking.verdict() == Ranking::Verdict::open ? "uncertain" : verdict_word(ranking), analysis::plain(pair.winner),
                  analysis::plain(pair.loser), draws_said(ranking))};
  if (!ranking.decider) return sentences;
  const Ranking::Decider& decider = *ranking.decider;
  if (decider.of == DeciderOf::simulation_noise)
    sentences.emplace_back("The difference is within the simulation noise. More simulation runs may settle it.");
  else if (decider.turns_at)
    sentences.push_back(fmt::format("The ranking depends on {}, assumed to be {}. If it is {} {}, the design '{}' has less downtime.",
                                    input_said(decider), input_value(decider, decider.base), *decider.turns_at < decider.base ? "below" : "above",
                                    input_value(decider, *decider.turns_at), analysis::plain(pair.loser)));
  else
    sentences.push_back(fmt::format("The ranking depends most on {}, assumed to be {}.", input_said(decider), input_value(decider, decider.base)));
  if (const std::optional<Ranking::Decider>& assumed = ranking.assumed)
    sentences.push_back(fmt::format("It also depends on {}, assumed to be {}. If that is {} {}, the ranking is reversed.", input_said(*assumed),
                                    input_value(*assumed, assumed->base), assumed->turns_at < assumed->base ? "below" : "above",
                                    input_value(*assumed, assumed->turns_at.value_or(0))));
  return sentences;
}

std::string ranking_suffix(const Ranking& ranking) {
  if (ranking.verdict() != Ranking::Verdict::open) return fmt::format(" (holds in {} of a sensitivity analysis)", draws_said(ranking));
  return fmt::format(" (uncertain: holds in {} of a sensitivity analysis{})", draws_said(ranking),
                     ranking.decider ? ", and depends on " + input_said(*ranking.decider) : "");
}

std::string gain_certainty_said(const Ranking& ranking) {
  if (ranking.verdict() != Ranking::Verdict::open) return "In a sensitivity analysis, the change helps in " + draws_said(ranking);
  return "The benefit is uncertain. In a sensitivity analysis, the change helps in only " + draws_said(ranking) +
         (ranking.decider ? ". The result depends mainly on " + input_said(*ranking.decider) : "");
}

analysis::Table ranking_sheet(const std::vector<RankedPair>& pairs) {
  analysis::Table sheet{
      .key = "ranking",
      .title = "Which design has less downtime",
      .method = "each trial draws all failure rates and durations from their ranges, and uses them for both designs; below 80 %, the ranking is open",
      .columns = {{"winner", "down less", ""},
                  {"loser", "than", ""},
                  {"wins", "wins", "1"},
                  {"draws", "draws", "1"},
                  {"verdict", "ranking", ""},
                  {"decided_by", "decided by", ""},
                  {"input", "", ""},
                  {"turns_at_factor", "turns at ×", "1"}},
      .rows = {},
      .shown = 1000,
      .notes = {}};
  const auto count = [](std::uint64_t number) { return analysis::Cell{std::to_string(number), static_cast<double>(number)}; };
  for (const auto& [winner, loser, ranking] : pairs) {
    const Ranking::Decider decider = ranking.decider.value_or(Ranking::Decider{});
    const std::string input = decider.mode.empty() ? "" : decider.mode + (decider.of == DeciderOf::rate ? ".rate" : ".duration");
    const double times = decider.turns_at ? *decider.turns_at / decider.base : 0;
    sheet.rows.push_back({{winner, {}},
                          {loser, {}},
                          count(ranking.wins),
                          count(ranking.draws),
                          {verdict_word(ranking), {}},
                          {ranking.decider ? input_said(decider) : "-", {}},
                          {input, {}},
                          decider.turns_at ? analysis::Cell{analysis::significant(times, 2), times} : analysis::Cell{"-", {}}});
  }
  return sheet;
}

}  // namespace nines::scenarios
