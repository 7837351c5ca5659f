#include "analysis/report/scorecard/views.hpp"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

#include "analysis/report/layout.hpp"
#include "analysis/report/scorecard/marks.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/failure_cause.hpp"

namespace nines::analysis {
namespace {

bool is_of_scenario(const ScoreRow& row) { return row.is_verdict() || known_metric(row.metric)->part == MetricPart::bill; }

// The sentence that a brief answer makes of a row that has no line of its own. Empty if the line above already says it.
std::string appended_sentence(const Score& score) {
  const std::string& metric = score.row->metric;
  if (score.text.empty()) return {};
  const std::string unknown = score.text == "not known" ? score.text : "not known (" + score.text + ')';
  if (metric == named::latency_p99) return "The p99 latency is " + (score.is_known ? score.words.text : unknown);
  if (metric == named::tolerated) return score.is_known ? "The cluster tolerates " + score.text : "The fault tolerance is " + unknown;
  const std::string place = score.title.substr(score.title.rfind(' ') + 1);
  if (score.value == 0.0) return "The failure of one " + place + " can stop the cluster";
  return "After a " + place + " fails, " + (score.is_known ? "the cluster sustains " + score.text : "the throughput is " + unknown);
}

// The line of a row, with the rows that a brief answer appends to it.
AnswerLine line_at(const Scorecard& card, std::size_t r, ScoreDetail detail) {
  AnswerLine line{card[r].title, card[r].words, card[r].mark};
  if (card[r].row->metric == named::uptime_all && card[r].value) line.topic = AnswerLine::Topic::downtime;
  const bool is_known = card[r].is_known;
  for (++r; detail == ScoreDetail::brief && r < card.size() && card[r].row->place == ScoreRow::Place::previous_line; ++r) {
    const bool repeats_gap = !is_known && !card[r].is_known && card[r].text == "not known";
    if (const std::string sentence = appended_sentence(card[r]); !sentence.empty() && !repeats_gap) line.words += ". " + sentence;
    if (card[r].mark == AnswerLine::Mark::bad) line.mark = card[r].mark;
  }
  return line;
}

// Groups the clusters for which `of` gives the same value. A group's name is empty if there is only one cluster.
template <class Value, class Of>
std::vector<std::pair<Value, std::string>> by_value(std::span<const NamedScorecard> clusters, const Of& of) {
  std::vector<std::pair<Value, std::vector<std::string>>> groups;
  for (const NamedScorecard& cluster : clusters) {
    Value value = of(cluster.card);
    auto same = std::ranges::find(groups, value, &std::pair<Value, std::vector<std::string>>::first);
    if (same == groups.end()) same = groups.emplace(groups.end(), std::move(value), std::vector<std::string>{});
    same->second.push_back(plain(cluster.name));
  }
  std::vector<std::pair<Value, std::string>> named;
  named.reserve(groups.size());
  for (auto& [value, names] : groups)
    named.emplace_back(std::move(value), clusters.size() == 1 ? "" : groups.size() == 1 ? "each cluster" : listed(names));
  return named;
}

// "zone" of the title "Zone fails".
std::string noun_of(const Score& score) { return uncapitalized(score.title.substr(0, score.title.rfind(' '))); }

// Rows of losses that have the same outcome in every design. Machines and their parts are joined, and a place with its destruction.
// Larger places are not, because they fail far more rarely.
std::vector<std::vector<std::size_t>> equal_losses(std::span<const NamedScorecard> designs) {
  std::vector<std::vector<std::size_t>> groups;
  const Scorecard& first = designs.front().card;
  for (std::size_t r = 0; r < first.size(); ++r) {
    const auto has_it = [&](const NamedScorecard& one) {
      return one.card[r].is_known || (one.card[r].text == not_recorded && one.card[r].row->is_protection);
    };
    if (!first[r].row->loss || std::ranges::none_of(designs, has_it)) continue;
    const auto takes_it = [&](const std::vector<std::size_t>& group) {
      const bool are_related = first[r].row->loss->kind <= LossKind::disk || noun_of(first[group.front()]) == noun_of(first[r]);
      return are_related && std::ranges::all_of(designs, [&](const NamedScorecard& one) { return one.card[r].words == one.card[group.front()].words; });
    };
    const auto same = std::ranges::find_if(groups, takes_it);
    (same != groups.end() ? *same : groups.emplace_back()).push_back(r);
  }
  return groups;
}

// "node or disk", "zone down/destroyed". `fails` is the verb for losses that end.
std::string losses_called(const Scorecard& card, const std::vector<std::size_t>& rows, const std::string& fails = {}) {
  const auto ends = [&](std::size_t r) { return card[r].row->loss.value().verb == "fails"; };
  if (!ends(rows.front())) return uncapitalized(card[rows.front()].title);
  if (!ends(rows.back())) return noun_of(card[rows.front()]) + (fails.empty() ? " down/destroyed" : fails + " or is destroyed");
  std::string words;
  for (const std::size_t r : rows) words += (r == rows.front() ? "" : r == rows.back() ? " or " : ", ") + noun_of(card[r]);
  return words + fails;
}

double per_year_of(const Scorecard& card, const std::vector<std::size_t>& rows) {
  double sum = 0;
  for (const std::size_t r : rows) sum += card[r].loss.value_or(LossOutcome{}).per_year;
  return sum;
}

std::vector<std::vector<std::string>> loss_cells(const Scorecard& card, ScoreDetail detail) {
  const NamedScorecard alone{{}, card};
  std::vector<std::vector<std::size_t>> groups = equal_losses({&alone, 1});
  if (detail == ScoreDetail::whole && std::ranges::any_of(card, [](const Score& score) { return score.loss.has_value(); })) {
    groups.clear();
    for (std::size_t r = 0; r < card.size(); ++r)
      if (card[r].loss) groups.push_back({r});
  }
  std::vector<std::vector<std::string>> rows;
  for (const std::vector<std::size_t>& group : groups) {
    const std::optional<LossOutcome>& loss = card[group.front()].loss;
    if (!loss) return {{"any", "-", not_recorded, not_recorded}};
    rows.push_back({losses_called(card, group), interval_said(per_year_of(card, group)),
                    symbol_of(mark_of(*loss)) + (' ' + failing_said(*loss, "")) + (loss->cause.empty() ? "" : " (" + loss->cause + ')'), lost_said(*loss)});
  }
  return rows;
}

// What a loss does in addition to the requests that fail. It has no words if it does not do that.
struct Note {
  std::string words;
  double waited_s = 0;
  std::vector<std::string> places{};
};

Note note_on_workers(const LossOutcome& loss) { return {workers_said(loss), loss.worker_share * loss.worker_wait_s}; }

Note note_on_database(const LossOutcome& loss) {
  if (loss.database_s <= 0) return {};
  return {"the database is down for " + time_said(loss.database_s) + ", " + loss.database_how, loss.database_s};
}

// "After the loss of a node, disk or zone, 21 % of job workers stall for 2.4 min." A brief table has only the worst of these.
std::vector<std::string> notes_of(const Scorecard& card, ScoreDetail detail, Note (*note_on)(const LossOutcome&)) {
  std::vector<Note> all;
  for (const Score& score : card) {
    const Note own = note_on(score.loss.value_or(LossOutcome{}));
    if (own.words.empty()) continue;
    const auto same = std::ranges::find(all, own.words, &Note::words);
    Note& note = same != all.end() ? *same : all.emplace_back(own);
    if (std::ranges::count(note.places, noun_of(score)) == 0)
      note.places.push_back(noun_of(score) + (score.title.ends_with("destroyed") && score.loss->database_s > 0 ? " permanently" : ""));
  }
  if (detail == ScoreDetail::brief && !all.empty()) all = {std::ranges::max(all, {}, &Note::waited_s)};
  std::vector<std::string> notes;
  for (const Note& note : all) {
    std::string places;
    for (const std::string& place : note.places) places += (places.empty() ? "" : place == note.places.back() ? " or " : ", ") + place;
    notes.push_back((places.starts_with("data") ? "After the loss of " : "After the loss of a ") + places + ", " + note.words + '.');
  }
  return notes;
}

std::string causes_note(std::span<const NamedScorecard> clusters) {
  std::set<std::string> seen;
  std::string note;
  for (const NamedScorecard& cluster : clusters)
    for (const Score& score : cluster.card)
      if (score.loss && !meaning_of_cause(score.loss->cause).empty() && seen.insert(score.loss->cause).second)
        note += ' ' + capitalized(score.loss->cause) + ": " + std::string(meaning_of_cause(score.loss->cause)) + '.';
  return "Each row assumes that the failure hits the worst place and lasts for its mean duration. The cluster recovers by itself within a minute "
         "(✓), recovers slowly, by hand or partly (▲), or stays down until the failure ends (✗)." +
         note;
}

}  // namespace

std::vector<AnswerLine> score_lines(std::span<const NamedScorecard> clusters, ScoreDetail detail) {
  std::vector<AnswerLine> lines;
  for (std::size_t r = 0; r < score_rows().size(); ++r) {
    const ScoreRow& row = score_rows()[r];
    if (row.loss || (row.place != ScoreRow::Place::own_line && detail == ScoreDetail::brief)) continue;
    const auto words_of = [&](const Scorecard& card) { return line_at(card, r, detail).words; };
    for (const auto& [words, names] : by_value<std::string>(is_of_scenario(row) ? clusters.first(1) : clusters, words_of)) {
      const auto has_them = [&, &said = words](const NamedScorecard& one) { return words_of(one.card) == said; };
      AnswerLine& line = lines.emplace_back(line_at(std::ranges::find_if(clusters, has_them)->card, r, detail));
      if (!names.empty()) line = {line.figure, names + ": " + line.words, line.mark};
    }
  }
  return lines;
}

Table loss_table(std::span<const NamedScorecard> clusters, ScoreDetail detail) {
  using Rows = std::vector<std::vector<std::string>>;
  Table table = answer_table({"Failure", "Once in", "Requests that fail", "Data lost"}, Table::Fit::tight);
  const auto groups = by_value<Rows>(clusters, [&](const Scorecard& card) { return loss_cells(card, detail); });
  for (const auto& [rows, names] : groups) {
    if (groups.size() > 1) table.rows.push_back({"For " + names + ':', "", "", ""});
    for (const std::vector<std::string>& row : rows) table.rows.emplace_back(row.begin(), row.end());
  }
  for (const auto note_on : {note_on_workers, note_on_database}) {
    const auto waits = by_value<std::vector<std::string>>(clusters, [&](const Scorecard& card) { return notes_of(card, detail, note_on); });
    for (const auto& [notes, names] : waits)
      for (const std::string& note : notes) table.notes.push_back(waits.size() > 1 ? "For " + names + ", " + uncapitalized(note) : note);
  }
  if (detail == ScoreDetail::whole && !table.rows.empty() && table.rows.front().back().text != not_recorded)
    table.notes.push_back(causes_note(clusters));
  return table;
}

std::vector<JoinedRows> joined_rows(std::span<const NamedScorecard> designs) {
  std::vector<JoinedRows> all;
  if (designs.empty()) return all;
  const Scorecard& first = designs.front().card;
  for (std::size_t r = 0; r < first.size(); ++r)
    if (!first[r].row->loss) {
      // "Without a hall" is also true of a design that calls its only hall a site.
      const auto other = std::ranges::find_if(designs, [&](const NamedScorecard& one) { return one.card[r].title.ends_with(own_places.zone); });
      all.push_back({(other == designs.end() ? first : other->card)[r].title, r});
    }
  for (const std::vector<std::size_t>& group : equal_losses(designs))
    all.push_back({capitalized(losses_called(first, group, " fails")), group.front()});
  return all;
}

Table side_by_side(std::span<const NamedScorecard> designs) {
  Table table = answer_table({""});
  for (const NamedScorecard& design : designs) table.columns.push_back(word_column(design.name));
  for (const auto& [title, r] : joined_rows(designs)) {
    TableRow& cells = table.rows.emplace_back(1, title);
    for (const NamedScorecard& design : designs) cells.emplace_back(design.card[r].words);
  }
  return table;
}

Table scorecard_sheet(const Scorecard& card) {
  Table sheet{
      .key = "scorecard",
      .title = {},
      .method =
          "see the metrics for intervals and methods; with several clusters, each row shows the worst one, but the availability text covers all "
          "at once",
      .columns = {{"row", "", ""}, {"title", "", ""}, {"text", "", ""}, {"words", "", ""}, {"metric", "", ""}, {"value", "", "that of the metric"}},
      .rows = {},
      .notes = {}};
  for (const Score& score : card)
    sheet.rows.push_back({{std::string(score.row->key)}, {score.title}, {score.text}, {score.words}, {score.row->metric}, {"", score.value}});
  return sheet;
}

}  // namespace nines::analysis
