#include "sim/cli/batch/batch_answer.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <exception>
#include <span>
#include <stdexcept>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/service_level.hpp"
#include "analysis/report/verdict_scope.hpp"
#include "analysis/stats/text.hpp"
#include "sim/cli/batch/stored_errors.hpp"
#include "sim/cli/commands/single_run.hpp"
#include "sim/cli/enforce.hpp"
#include "sim/cli/signals.hpp"
#include "sim/run/figures/board_design.hpp"

namespace nines::scenarios {
namespace {

constexpr std::uint8_t batch_answer_format = 1;

// The texts of an answer, in the order in which they are stored.
template <class Answer>
auto texts_of_answer(Answer& answer) {
  auto& from = answer.from;
  return std::array{&answer.path,  &answer.product,     &answer.commands, &answer.json,      &from.scenario,    &from.version,
                    &from.command, &from.scenario_hash, &from.answer,     &from.fingerprint, &from.stop_reason, &from.build};
}

// The parts of a verdict that do not follow from the row.
void store_verdict(const analysis::DesignVerdict& verdict, ByteWriter& to) {
  to.byte(verdict.service_level ? 1 : 0);
  if (const auto& level = verdict.service_level) {
    to.text(level->text);
    to.byte(static_cast<std::uint8_t>(level->verdict));
    to.text(level->because);
  }
  to.number(verdict.scope.left_out.size());
  for (const analysis::Omission& one : verdict.scope.left_out) {
    to.byte(static_cast<std::uint8_t>(one.kind));
    to.text(one.words);
    store_place(one.place, to);
  }
  for (const auto* texts : {&verdict.scope.assumed, &verdict.scope.decided_by}) {
    to.number(texts->size());
    for (const std::string& text : *texts) to.text(text);
  }
}

analysis::DesignVerdict stored_verdict(const Row& row, ByteReader& from) {
  if (from.finished()) return analysis::verdict_of(row.expectations, row.alarms);  // Earlier releases end here.
  std::optional<analysis::Expectation> level;
  if (from.byte() != 0) {
    level.emplace().text = from.text();
    level->verdict = static_cast<analysis::Verdict>(from.byte());
    level->because = from.text();
  }
  analysis::DesignVerdict verdict = verdict_with_level(row.expectations, std::move(level), row.alarms);
  verdict.scope.left_out.resize(from.count(5));
  for (analysis::Omission& one : verdict.scope.left_out) {
    one.kind = static_cast<analysis::Omission::Kind>(from.byte());
    one.words = std::string(from.text());
    one.place = stored_place(from);
  }
  for (auto* texts : {&verdict.scope.assumed, &verdict.scope.decided_by}) {
    texts->resize(from.count(1));
    for (std::string& text : *texts) text = from.text();
  }
  weigh_unread(verdict);
  return verdict;
}

void store_terms(const analysis::board::Terms& terms, ByteWriter& to) {
  to.word(std::bit_cast<std::uint64_t>(terms.load_per_s));
  to.byte(terms.is_systemic_assumed ? 1 : 0);
  to.number(terms.targets.size());
  for (const analysis::board::Target& target : terms.targets) {
    to.text(target.metric);
    to.word(std::bit_cast<std::uint64_t>(target.value));
    to.byte(target.is_minimum ? 1 : 0);
  }
}

analysis::board::Terms stored_terms(ByteReader& from) {
  analysis::board::Terms terms;
  if (from.finished()) return terms;  // Earlier releases end here.
  terms.load_per_s = std::bit_cast<double>(from.word());
  terms.is_systemic_assumed = from.byte() != 0;
  terms.targets.resize(from.count(10));
  for (analysis::board::Target& target : terms.targets) {
    target.metric = from.text();
    target.value = std::bit_cast<double>(from.word());
    target.is_minimum = from.byte() != 0;
  }
  return terms;
}

std::string bytes_of_answer(const BatchAnswer& answer) {
  ByteWriter to;
  to.byte(batch_answer_format);
  to.byte(static_cast<std::uint8_t>(answer.exit));
  store_errors(answer.errors, to);
  for (const std::string* text : texts_of_answer(answer)) to.text(*text);
  to.word(answer.from.seed);
  to.byte(answer.is_cut_short ? 1 : 0);
  RowWriter row;
  row.add(answer.row);
  to.text(row.take());
  for (const analysis::Expectation& line : answer.row.expectations) store_place(line.place, to);
  to.number(answer.card.size());
  for (const analysis::Score& score : answer.card) {
    for (const std::string_view text : {score.row->key, std::string_view(score.text), std::string_view(score.words)}) to.text(text);
    to.byte(static_cast<std::uint8_t>(score.mark));
  }
  store_verdict(answer.verdict, to);
  store_terms(answer.terms, to);
  return to.take();
}

// The titles are general, because products differ in their nouns. The texts are those of the scenario's own run.
analysis::Scorecard stored_card(const Row& row, ByteReader& from) {
  analysis::Scorecard card = analysis::scorecard_of({&row.metrics, analysis::verdict_of(row.expectations, row.alarms)});
  for (std::size_t left = from.count(4); left > 0; --left) {
    const std::string_view key = from.text(), text = from.text(), words = from.text();
    const auto mark = static_cast<analysis::AnswerLine::Mark>(from.byte());
    const auto score = std::ranges::find_if(card, [&](const analysis::Score& one) { return one.row->key == key; });
    if (score == card.end()) continue;
    score->text = text;
    score->words = std::string(words);
    score->mark = mark;
  }
  return card;
}

std::string distinct_of_clusters(const analysis::Subject& subject, const std::function<std::string(const analysis::Subject::Cluster&)>& word_of) {
  std::vector<std::string> words;
  for (const analysis::Subject::Cluster& cluster : subject.clusters)
    if (std::string word = word_of(cluster); !word.empty() && std::ranges::find(words, word) == words.end()) words.push_back(std::move(word));
  return fmt::format("{}", fmt::join(words, ", "));
}

BatchAnswer evaluated_file(const BatchFiles& all, const BatchFile& file, const Arguments& options) {
  Attachments attachments;
  for (const auto& [name, index] : std::span(file.parts).subspan(1)) attachments.push_back({name, all.texts[index]});
  const auto& [name, index] = file.parts.front();
  const auto loaded = load(name, embedded_catalogs(), options.settings, Wanted::scenario, all.texts[index], attachments);
  if (!loaded) return {file.path, Exit::scenario_invalid, loaded.error().errors};
  const Arguments arguments = with_usual_method(options, loaded->source->scenario());
  const Request request = request_of_run(arguments);
  const Evaluation evaluation = Evaluator().evaluate(*loaded->source, request);
  if (!evaluation.refusal().empty()) {
    const std::string what = fmt::format("the {} method cannot handle this scenario: {}. Use --method auto to simulate it", word(request.method),
                                         evaluation.refusal().front().what);
    return {file.path, Exit::scenario_invalid, {{{name}, what}}};
  }
  analysis::Report report = report_of_run(evaluation, *loaded->source, arguments);
  BatchAnswer answer{.path = file.path, .exit = exit_of_run(evaluation), .from = report.provenance, .json = analysis::json(report)};
  answer.is_cut_short = evaluation.stop() == Stop::max_time;
  answer.product = distinct_of_clusters(report.subject, [](const auto& cluster) { return cluster.words.name; });
  answer.commands = distinct_of_clusters(report.subject, [](const auto& cluster) { return cluster.commands; });
  answer.verdict = analysis::verdict_of(report);
  answer.terms = board_terms(loaded->source->scenario(), loaded->source->scenario().expect);
  answer.card = analysis::scorecard_of({&report.metrics, answer.verdict, &report.subject});
  answer.row = {.replications = report.provenance.replications,
                .years = report.provenance.years,
                .fingerprint = report.provenance.fingerprint,
                .metrics = std::move(report.metrics),
                .expectations = std::move(report.expectations),
                .warnings = std::move(report.warnings),
                .alarms = std::move(report.alarms)};
  return answer;
}

}  // namespace

std::string BatchAnswer::status() const {
  if (!errors.empty()) return "error";
  return verdict.is_met() && verdict.requirements == 0 ? "not_judged" : std::string(analysis::key_of(verdict.kind));
}

std::string BatchAnswer::error_said() const {
  if (errors.empty()) return {};
  const Place& place = errors.front().place;
  const std::string at = place.line > 0 ? fmt::format(":{}:{}", place.line, place.column) : "";
  return (place.file.empty() ? "" : place.file + at + ": ") + errors.front().what +
         (errors.size() > 1 ? " (and " + analysis::counted(errors.size() - 1, "more errors") + ')' : "");
}

std::string answer_as_bytes(const BatchFiles& all, const BatchFile& file, Arguments options) {
  options.operands = file.cluster.paths;
  BatchAnswer answer;
  try {
    answer = evaluated_file(all, file, options);
  } catch (const std::exception& error) {
    answer = {file.path, Exit::internal_error, {{{file.path}, std::string("this is a bug in nines, please report it: ") + error.what()}}};
  }
  if (stop_asked()) throw std::runtime_error("interrupted");  // The journal must not keep an answer that was cut short.
  return bytes_of_answer(answer);
}

std::optional<BatchAnswer> batch_answer_in(std::string_view bytes, analysis::Enforced enforced) {
  ByteReader from(bytes);
  if (from.byte() != batch_answer_format) return std::nullopt;
  BatchAnswer answer;
  answer.exit = static_cast<Exit>(from.byte());
  answer.errors = stored_errors(from);
  for (std::string* text : texts_of_answer(answer)) *text = from.text();
  answer.from.seed = from.word();
  answer.is_cut_short = from.byte() != 0;
  if (!read_rows(from.text(), [&](Row&& row) { answer.row = std::move(row); })) return std::nullopt;
  for (analysis::Expectation& line : answer.row.expectations) line.place = stored_place(from);
  answer.card = stored_card(answer.row, from);
  answer.verdict = stored_verdict(answer.row, from);
  answer.terms = stored_terms(from);
  answer.terms.commands = answer.commands;
  answer.enforced = enforced;
  answer.exit = enforced_exit(answer.exit, answer.verdict.kind, enforced);
  if (!answer.errors.empty()) answer.card.clear();
  return from.finished() ? std::optional(std::move(answer)) : std::nullopt;
}

}  // namespace nines::scenarios
