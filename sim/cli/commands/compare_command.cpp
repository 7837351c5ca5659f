#include <algorithm>
#include <filesystem>
#include <optional>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "analysis/report/csv.hpp"
#include "analysis/report/gate.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/rewording.hpp"
#include "analysis/stats/decision.hpp"
#include "scenarios/reader/import/kubernetes/lists.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/text/files.hpp"
#include "sim/cli/answer_files.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/commands/base_side.hpp"
#include "sim/cli/commands/compared.hpp"
#include "sim/cli/commands/fleet_gate.hpp"
#include "sim/cli/commands/report_page.hpp"
#include "sim/cli/enforce.hpp"
#include "sim/cli/load.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/recall.hpp"
#include "sim/cli/request.hpp"
#include "sim/cli/result_file.hpp"
#include "sim/cli/signals.hpp"
#include "sim/cli/summary.hpp"
#include "sim/cli/view.hpp"
#include "sim/commands/compare/compare.hpp"
#include "sim/commands/compare/contest.hpp"
#include "sim/commands/compare/files/file_checks.hpp"
#include "sim/commands/compare/files/settings_gate.hpp"
#include "sim/commands/compare/gate_answer.hpp"
#include "sim/commands/compare/gate_rules.hpp"
#include "sim/commands/report/paper.hpp"
#include "analysis/report/document.hpp"

namespace nines::scenarios {
namespace {

// Puts the first side of --base in front of the only contender.
Exit add_base(const Arguments& arguments, Compared& compared) {
  std::vector<Contender>& all = compared.all;
  std::error_code ignored;
  if (all.front().is_stored || !std::filesystem::is_regular_file(arguments.operands.front(), ignored)) {
    log_error(
        "--base needs a scenario or a deployment file in a git repository. It does not work with a result, a built-in scenario or standard input");
    return Exit::usage;
  }
  auto base = load_base_side(arguments, all.front().inputs(), compared.files.empty() ? ClusterFiles{{arguments.operands.front()}} : compared.files.front());
  const std::string name = arguments.base + ':' + arguments.operands.front();
  std::optional<Inputs> outlined;
  if (!base && compares_outlines(arguments) && all.front().inputs().basis) outlined = std::move(base.error().outlined);
  if (outlined)
    base = BaseSide{std::nullopt, name, {}};
  else if (!base && base.error().exit == Exit::scenario_invalid && arguments.gate)
    base = BaseSide{std::nullopt, name, {repaired_note}, true};
  if (!base) {
    log_plain(arguments.as_typed(base.error().text));
    return base.error().exit;
  }
  compared.notes = std::move(base->notes);
  compared.is_new = base->is_new;
  compared.adopted = std::move(base->adopted);
  all.front().side.name = arguments.operands.front();
  Contender earlier = base->is_new ? all.front() : Contender{.source = std::move(base->source), .side = {}, .outlined = std::move(outlined)};
  earlier.side = {{base->name}, base->name};
  all.insert(all.begin(), std::move(earlier));
  return Exit::fine;
}

// Loads the scenario of `alone`, or else its outline.
Exit load_contender(const Arguments& alone, const ClusterFiles& files, Contender& one) {
  auto loaded = load(alone.operands.front(), embedded_catalogs(), alone.settings, wanted_by(alone), alone.scenario_text, alone.attachments, files.others());
  if (!loaded && loaded.error().outlined && compares_outlines(alone)) {
    one.outlined = std::move(loaded.error().outlined);
    one.side.name = alone.operands.front();
    return Exit::fine;
  }
  auto read = logged(alone, std::move(loaded));
  if (!read) return read.error();
  one.side.name = read->scenario.metadata.name;
  one.source = read->source;
  return Exit::fine;
}

// An outline can only be compared with files. A change that takes a cluster out of the model stays an error.
Exit refuse_lone_outline(const Arguments& arguments, const std::vector<Contender>& all) {
  const Contender &base = all.front(), &head = all.back();
  if (!base.outlined && !head.outlined) return Exit::fine;
  const bool has_files = head.outlined || (head.source && !head.is_stored && head.inputs().basis);
  if (all.size() == 2 && base.outlined && has_files) return Exit::fine;
  log_plain(arguments.as_typed(render((head.outlined ? head : base).inputs().basis->limits, std::vector<SourceFile>())));
  return Exit::scenario_invalid;
}

// Two versions of one file describe a new cluster if only the later one has servers. This fills both sides.
bool add_first_cluster(const Arguments& arguments, Compared& compared) {
  const std::vector<std::string>& operands = arguments.operands;
  if (!arguments.gates.policy || arguments.no_in_place || operands.size() != 2 || !compared.files.empty()) return false;
  if (!std::ranges::all_of(operands, can_be_read_again)) return false;
  const auto text = read_text(operands.front(), most_import_bytes);
  if (!text || !has_only_other_programs({operands.front(), *text})) return false;
  const auto loaded = [&](const std::string& operand) { return load(operand, embedded_catalogs(), arguments.settings, wanted_by(arguments)); };
  if (const auto base = loaded(operands.front()); base || base.error().outlined) return false;
  const auto head = loaded(operands.back());
  Contender one{.source = std::nullopt, .side = {{operands.back()}, operands.back()}};
  if (head)
    one.source = head->source;
  else if (compares_outlines(arguments))
    one.outlined = head.error().outlined;
  if (!one.source && !one.outlined) return false;
  const SharedBasis& basis = one.inputs().basis;
  if (!basis || !gains_first_cluster({operands.front(), *text}, *basis)) return false;
  compared.all = {one, one};
  compared.all.front().side.name = compared.all.front().side.operand = operands.front();
  compared.is_new = true;
  compared.notes = {operands.front() + " has no brokers, so the cluster is treated as new."};
  return true;
}

Exit add_contenders(const Arguments& arguments, Compared& compared) {
  if (add_first_cluster(arguments, compared)) return Exit::fine;
  std::vector<Contender>& all = compared.all;
  for (const std::string& operand : arguments.operands) {
    Contender one;
    auto result = read_result(operand, embedded_catalogs());
    if (!result) {
      log_errors(result.error());
      return Exit::input_or_output;
    }
    if (*result) {
      if ((*result)->loaded) one.source = (*result)->loaded->source;
      one.is_stored = true;
      one.side = (*result)->side;
      one.provenance = (*result)->provenance;
    } else {
      Arguments alone = arguments;
      alone.operands = {operand};
      const bool is_today = all.size() + 1 == arguments.operands.size();
      const ClusterFiles files = compared.files.empty() ? ClusterFiles{{operand}} : is_today ? compared.files.back() : compared.files.front();
      if (const Exit loaded = load_contender(alone, files, one); loaded != Exit::fine) return loaded;
    }
    one.side.operand = operand;
    all.push_back(std::move(one));
  }
  if (const Exit added = arguments.base.empty() ? Exit::fine : add_base(arguments, compared); added != Exit::fine) return added;
  // If scenarios have the same name, they are called by their operands.
  std::vector<std::string> names;
  for (const Contender& one : all) names.push_back(one.side.name);
  for (Contender& one : all)
    if (std::count(names.begin(), names.end(), one.side.name) > 1) one.side.name = one.side.operand;
  return refuse_lone_outline(arguments, all);
}

// What is said about results that another version of nines wrote.
struct OtherVersions {
  std::vector<std::string> answered_again, mixed;
};

// Differences between versions must not look like differences between designs. So stored scenarios of another version are answered again.
OtherVersions align_versions(std::vector<Contender>& all, const Arguments& arguments) {
  const auto is_foreign = [](const Contender& one) { return one.is_stored && !is_of_this_version(one.provenance); };
  // If only figures are known of one result, the others of its version must keep theirs too.
  const std::string build = all.front().provenance.build;
  const bool keeps_figures = std::all_of(all.begin(), all.end(), [&](const Contender& one) { return is_foreign(one) && one.provenance.build == build; }) &&
                             std::any_of(all.begin(), all.end(), [](const Contender& one) { return !one.source; });
  std::vector<Setting> effort = arguments.settings;
  std::erase_if(effort, [](const Setting& setting) { return !setting.path.starts_with("simulation."); });
  OtherVersions said;
  for (Contender& one : all) {
    if (!is_foreign(one) || (keeps_figures && !build.empty())) continue;
    const std::string written = one.side.operand + " was written by " + version_said(one.provenance);
    if (keeps_figures || !one.source) {
      said.mixed.push_back(written + (one.source ? "." : " and does not contain a complete scenario to evaluate again.") +
                           " Differences may be caused by the versions. Write it again with this version, as an .h5 file.");
      continue;
    }
    if (auto changed = one.source->with(effort)) one.source = std::move(*changed);
    one.is_stored = false;
    said.answered_again.push_back(written + ", so its scenario was evaluated again with this version.");
  }
  return said;
}

void add_sentences(const std::vector<std::string>& sentences, analysis::Book& book) {
  for (analysis::ShortAnswer* answer : {&book.answer, &book.brief})
    answer->sentences.insert(answer->sentences.end(), sentences.begin(), sentences.end());
}

void name_versions(const OtherVersions& others, const std::vector<Contender>& all, analysis::Book& book) {
  for (analysis::ShortAnswer* answer : {&book.answer, &book.brief})
    answer->alarms.insert(answer->alarms.begin(), others.mixed.begin(), others.mixed.end());
  add_sentences(others.answered_again, book);
  const bool is_stored = std::all_of(all.begin(), all.end(), [](const Contender& one) { return one.is_stored; });
  book.version = is_stored ? all.back().provenance.version : program_version();
  book.build = is_stored ? all.back().provenance.build : program_sources();
}

// A policy compares figures of one method, and solving takes little time.
Exit answer_stored_scenarios_again(std::vector<Contender>& all) {
  for (Contender& one : all) {
    one.is_stored = false;
    if (one.source || one.outlined) continue;
    log_error("--policy needs the scenario, which " + one.side.operand + " does not contain. Give the scenario, or a result as an .h5 file");
    return Exit::usage;
  }
  return Exit::fine;
}

// The name that the user has given the scenario. Empty for a deployment file, whose scenario is called after the file.
std::string given_name(const Contender& one) {
  if (!one.source) return {};
  const SourceFile& file = one.inputs().scenario;
  return text_below(parse_yaml(file.text, file.name).value_or(Node{}), {"metadata", "name"});
}

// Only scenarios with different names are two designs. Anything else may be one running cluster before and after a change.
bool are_unrelated(const Contender& base, const Contender& head) {
  const std::string before = given_name(base), after = given_name(head);
  return !before.empty() && !after.empty() && before != after;
}

// Without a gate, a comparison asks which design to choose. So one design that fits is enough.
analysis::DesignVerdict::Kind best_verdict(const analysis::Book& book) {
  auto best = analysis::DesignVerdict::Kind::cannot_work;
  for (const analysis::DesignFigures& design : book.designs) best = std::min(best, design.verdict.kind);
  return best;
}

// Empty unless a gate without a policy has failed a change that the policy passes.
std::string hint_at_policy(const std::vector<Contender>& all, const Gated& gated, const GateRules& rules) {
  if (rules.policy || rules.named || analysis::worst(gated.gates) != analysis::Verdict::failed) return {};
  const GateRules safety{.tolerances = {},
                         .policy = Policy::safety,
                         .fails_unjudged = rules.fails_unjudged,
                         .is_in_place = rules.is_in_place || !are_unrelated(all.front(), all.back())};
  const Gated by_policy = gate(all.front().side, all.back().side, safety);
  if (analysis::worst(by_policy.gates) != analysis::Verdict::passed) return {};
  if (by_policy.may_matter > 0 || !by_policy.uncertain.empty())
    return "This change passes all checks of --policy safety, but they cover only part of it.";
  return "The installation is no less safe, so this change passes --policy safety, which checks nothing else.";
}

analysis::Book book_of(const std::vector<Contender>& all, const Gated& gated, const Arguments& arguments) {
  std::vector<Side> answers;
  for (const Contender& one : all) answers.push_back(one.side);
  std::vector<analysis::ProductWords> products;
  products.reserve(answers.size());
  for (const Side& side : answers) products.push_back(side.scenario != nullptr ? table_words_of(*side.scenario) : analysis::ProductWords{});
  analysis::Book book = answers.back().is_evaluated ? reworded(comparison(answers), analysis::table_words(products)) : analysis::Book{};
  if (all.size() != 2) return book;
  book.sheets.insert(book.sheets.begin(), gated.sheets.begin(), gated.sheets.end());
  book.notes.insert(book.notes.end(), gated.notes.begin(), gated.notes.end());
  if (arguments.gate) put_verdict(gated, answers.front(), answers.back(), book);
  return book;
}

std::string paper_markdown(const std::vector<Contender>& all, const analysis::Book& book, const Arguments& arguments) {
  std::vector<Side> sides(all.size());
  std::ranges::transform(all, sides.begin(), &Contender::side);
  const auto paper = signed_paper(comparison_paper(sides, book.answer), arguments.paper_title, arguments.paper_author);
  return markdown(arguments.full || !arguments.sections.empty() ? document_of(*paper, book) : document_of(*paper));
}

// A gate has one table, unless the user asks for more.
std::string markdown_of(analysis::Book book, const Arguments& arguments) {
  if (!arguments.gate || arguments.full) return markdown(document_of(book));
  book.headline.clear();
  std::erase_if(book.sheets,
                [&](const analysis::Table& sheet) { return std::count(arguments.sections.begin(), arguments.sections.end(), sheet.key) == 0; });
  return markdown(document_of(book));
}

std::string text_of(Format format, const analysis::Book& book, const Gated& gated, const analysis::Provenance& from, const Arguments& arguments) {
  std::vector<analysis::Gate> gates = gated.gates;
  gates.insert(gates.end(), gated.unjudged.begin(), gated.unjudged.end());
  switch (format) {
    case Format::json: return json(book);
    case Format::csv: return csv(book.designs);
    case Format::markdown: return markdown_of(book, arguments);
    case Format::junit: return analysis::junit(with_workspace_paths(gates), from);
    case Format::github: return verdict_count(gated) + '\n' + analysis::github(with_workspace_paths(gates), from, verdict_count(gated));
    default: return text(book);
  }
}

// A new cluster has no faults that were there before, so its own verdict counts.
analysis::Gate gate_of_new_cluster(const Contender& one, const Request& request) {
  const analysis::DesignVerdict verdict = analysis::verdict_of(Evaluator().evaluate(one.source->scenario(), request).report());
  const analysis::Verdict if_not_ruled_out = verdict.is_met() ? analysis::Verdict::passed : analysis::Verdict::undecided;
  return {.text = "the new cluster works and meets its expectations",
          .verdict = verdict.is_ruled_out() ? analysis::Verdict::failed : if_not_ruled_out,
          .because = analysis::verdict_said(verdict),
          .place = {one.side.operand, 1, 1},
          .summary = "the design of the new cluster is ruled out",
          .row = {.label = "New cluster", .base = "-", .head = "added", .note = verdict.is_ruled_out() ? analysis::verdict_said(verdict) : ""}};
}

std::vector<FileChange> changes_of_new_cluster(const Compared& compared, const GateRules& rules) {
  const Source& source = compared.all.back().source.value();
  std::vector<FileChange> changes;
  if (have_files(source, source) && makes_default_checks(rules)) changes = dangerous_settings(source);
  for (const std::string& path : compared.adopted)
    changes.push_back(change_of_file(path, "adopted", FileChange::Status::may_matter, "a new file refers to it, so the cluster may not be new"));
  return changes;
}

// The verdict of a gate and its table need no figures of a model that has not changed. These outputs do.
bool prints_figures(const Arguments& arguments) {
  const auto is_wanted = [&](Format format) { return arguments.format == format || writes(arguments, format); };
  return arguments.full || !arguments.sections.empty() || is_wanted(Format::json) || is_wanted(Format::csv) || is_wanted(Format::html);
}

Exit evaluate_sides(const Arguments& arguments, Request request, const GateRules& rules, Compared& compared) {
  ProgressLine line(progress_kind(arguments), stderr);
  request.progress = [&](const Progress& progress) { line.show(progress); };
  const auto contest = hold_contest(compared.all, request, rules, arguments.gate ? Rounds::until_decided : Rounds::one);
  line.clear();
  if (!contest) {
    log_errors(contest.error());
    return Exit::scenario_invalid;
  }
  compared.gated = contest->gated;
  return exit_after(contest->outcome);
}

// The answer for files that the model cannot express. The user has named them, so a change that is not judged must not pass.
void compare_settings(GateRules rules, Compared& compared) {
  rules.enforces = true;
  const Contender &base = compared.all.front(), &head = compared.all.back();
  compared.gated = compared.is_new ? gate_of_new_settings(head.inputs(), rules) : gate_of_settings(base.inputs(), head.inputs(), rules);
  compared.book.sheets = compared.gated.sheets;
  put_verdict(compared.gated, base.side, head.side, compared.book);
  name_versions({}, compared.all, compared.book);
  add_sentences(compared.notes, compared.book);
}

}  // namespace

bool compares_outlines(const Arguments& arguments) {
  const auto is_wanted = [&](Format format) { return arguments.format == format || writes(arguments, format); };
  return arguments.gate && can_do_without_figures(arguments.gates) && !is_wanted(Format::csv) && !is_wanted(Format::html);
}

GateRules rules_of(const Arguments& arguments) {
  GateRules rules = arguments.gates;
  rules.is_in_place = !arguments.no_in_place && (rules.policy || !arguments.base.empty());
  rules.has_real_paths = !arguments.base.empty();
  rules.enforces = !arguments.no_enforce;
  return rules;
}

Exit load_sides(const Arguments& arguments, Compared& compared) {
  const Exit added = add_contenders(arguments, compared);
  return added == Exit::fine && arguments.gates.policy ? answer_stored_scenarios_again(compared.all) : added;
}

Exit compare_sides(const Arguments& arguments, Compared& compared) {
  auto& [all, notes, is_new, adopted, has_moved, shows_figures, files, gated, book] = compared;
  const OtherVersions others = align_versions(all, arguments);
  if (arguments.format == Format::junit || arguments.format == Format::github || arguments.format == Format::csv)  // These formats have no alarms.
    for (const std::string& sentence : others.mixed) log_warning(sentence);
  listen_to_signals();
  GateRules rules = rules_of(arguments);
  rules.has_real_paths = rules.has_real_paths || has_moved;
  const bool is_one_cluster = arguments.gates.is_in_place || !arguments.base.empty() || !files.empty() || !are_unrelated(all.front(), all.back());
  rules.is_in_place = rules.is_in_place && is_one_cluster;
  if (all.front().outlined) {
    compare_settings(rules, compared);
    return Exit::fine;
  }
  const bool is_automatic = arguments.method == Method::automatic || (rules.policy && !arguments.method);
  const auto request = [&] { return request_of(arguments, is_automatic ? quickest_method(compared.all) : Request::Method::simulate); };
  std::optional<Gated> unevaluated = arguments.gate && !(shows_figures && prints_figures(arguments)) ? gate_of_same_model(all, rules) : std::nullopt;
  if (unevaluated)
    gated = std::move(*unevaluated);
  else if (const Exit ended = evaluate_sides(arguments, request(), rules, compared); ended != Exit::fine)
    return ended;
  if (is_new && rules.enforces) gated.gates.insert(gated.gates.begin(), gate_of_new_cluster(all.back(), request()));
  if (is_new && arguments.gate) add_to_gate(changes_of_new_cluster(compared, rules), rules, gated);
  book = book_of(all, gated, arguments);
  if (!arguments.gate) book.verdict = verdict_key(analysis::outcome_of(best_verdict(book)));
  if (is_new && adopted.empty() && gated.confirmed == 0 && arguments.gate && analysis::worst(gated.gates) == analysis::Verdict::passed)
    book.answer.title = std::string(std::ranges::count(notes, repaired_note) > 0 ? "Passed: the cluster is repaired" : "Passed: the cluster is new") +
                        (rules.enforces ? ", and its design is not ruled out." : ". Its design was not checked.");
  if (arguments.out.empty()) book.brief.next.emplace_back("Add -o compared.html to get charts.");
  if (!arguments.gate && arguments.operands.size() > 1 && std::ranges::none_of(all, &Contender::is_stored) && others.answered_again.empty())
    book.brief.next.push_back("For a replay, run: " + command_line("incident", arguments.operands[0], arguments.operands[1], arguments.settings) +
                              " -o film.html");
  name_versions(others, all, book);
  add_sentences(notes, book);
  const std::string hint = arguments.gate ? hint_at_policy(all, gated, rules) : "";
  if (!hint.empty()) book.answer.sentences.push_back(hint);
  return Exit::fine;
}

Exit deliver(const Arguments& arguments, const Compared& compared, AnswerWriter& out) {
  const std::vector<Contender>& all = compared.all;  // A fleet has none.
  const analysis::Book& book = compared.book;
  const Gated& gated = compared.gated;
  analysis::Provenance from = all.empty() ? analysis::Provenance{} : all.back().provenance;
  from.version = program_version();
  from.build = program_sources();
  from.scenario = all.empty() ? arguments.operands.back() : all.back().side.name;
  from.command = arguments.canonical();
  from.answer = book.answer.title;
  const Format format = arguments.format.value_or(Format::table);
  Exit exit = Exit::fine;
  const auto page = [&] { return page_of_comparison(arguments, all, book); };
  const auto text_in = [&](Format kind) {
    // The Markdown of a gate is a comment on a pull request, and has no paper.
    return kind == Format::markdown && !arguments.gate ? paper_markdown(all, book, arguments) : text_of(kind, book, gated, from, arguments);
  };
  if (const auto written = out.write(text_in, {}, page); !written) {
    log_errors(written.error());
    exit = Exit::input_or_output;
  }
  std::string shown = format == Format::table ? text(book, view_of(arguments)) : text_in(format);
  if (format == Format::markdown) shown = analysis::shortened(std::move(shown), analysis::most_of_a_comment);
  if (const Exit printed = format == Format::github ? print_annotations(shown) : print(shown); printed != Exit::fine) exit = printed;
  if (format == Format::github && !write_summary(markdown_of(book, arguments))) exit = Exit::input_or_output;
  if (exit != Exit::fine) return exit;
  if (!arguments.gate) return enforced_exit(exit, best_verdict(book), enforced_by(arguments));
  switch (analysis::worst(gated.gates)) {
    case analysis::Verdict::failed: return Exit::comparison_regression;
    case analysis::Verdict::undecided: return Exit::expectation_undecided;
    case analysis::Verdict::passed: break;
  }
  return Exit::fine;
}

Exit compare(const Arguments& arguments) {
  if (is_fleet(arguments)) return gate_fleet(arguments);
  Compared compared;
  if (const Exit loaded = load_sides(arguments, compared); loaded != Exit::fine) return loaded;
  auto out = AnswerWriter::open(arguments);
  if (!out) {
    log_errors(out.error());
    return Exit::input_or_output;
  }
  const Exit judged = compare_sides(arguments, compared);
  return judged == Exit::fine ? deliver(arguments, compared, *out) : judged;
}

}  // namespace nines::scenarios
