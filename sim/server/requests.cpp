#include "sim/server/requests.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <exception>
#include <map>
#include <new>
#include <utility>

#include <nlohmann/json.hpp>

#include "analysis/report/brief_answer.hpp"
#include "analysis/report/scorecard/scorecard.hpp"
#include "analysis/report/words.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "scenarios/reader/import/values.hpp"
#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/schema/rewrite.hpp"
#include "scenarios/reader/text/thousands.hpp"
#include "sim/commands/advise/helm/helm_values.hpp"
#include "sim/commands/explain/repair/deciding.hpp"
#include "sim/commands/report/answer_parts.hpp"
#include "sim/run/earlier_work.hpp"
#include "sim/run/source/catalog_files.hpp"
#include "sim/server/candidates.hpp"
#include "sim/server/cells.hpp"
#include "sim/server/controls/assumed_prices.hpp"
#include "sim/server/controls/keys.hpp"
#include "sim/server/controls/limit_fields.hpp"
#include "sim/server/controls/places.hpp"
#include "sim/server/demands.hpp"
#include "sim/server/examples.hpp"
#include "sim/server/faults.hpp"
#include "sim/server/field_change.hpp"
#include "sim/server/json_text.hpp"
#include "sim/server/limits.hpp"
#include "sim/server/next_steps.hpp"
#include "sim/server/overview/design_overview.hpp"
#include "sim/server/proposed_settings.hpp"
#include "sim/server/review/json.hpp"
#include "sim/server/shown_verdict.hpp"
#include "sim/server/tried.hpp"

namespace nines::scenarios::serve {
namespace {

using Json = nlohmann::ordered_json;

template <class Value>
Json list_of(const std::vector<Value>& values, Json (*json_of_one)(const Value&)) {
  Json all = Json::array();
  for (const Value& value : values) all.push_back(json_of_one(value));
  return all;
}

Json sentence_json(const std::string& text) { return text; }
Json choice_json(const Choice& choice) { return {{"value", choice.value}, {"text", choice.text}}; }
Json value_json(const FieldValue& one) {
  return {{"name", one.name}, {"value", one.value}, {"choices", list_of(one.choices, choice_json)}, {"label", one.label}};
}
Json breakable_json(const Breakable& one) { return {{"group", one.group}, {"label", one.label}, {"on", one.on}}; }
Json change_json(const FieldChange& one) { return {{"field", one.field}, {"value", one.value}}; }
Json assumed_json(const AssumedValue& one) { return {{"field", one.field}, {"words", one.words}}; }
Json example_json(const LibraryExample& one) { return {{"group", one.group}, {"name", one.name}, {"title", one.title}, {"question", one.question}}; }
Json error_json(const Error& error) { return {{"what", error.what}, {"source", error.place.file}, {"line", error.place.line}}; }

Json field_json(const FormField& field) {
  constexpr std::array kinds{"text", "count", "choice"};
  const std::string kind = kinds.at(static_cast<std::size_t>(field.kind));
  return {{"name", field.name}, {"label", field.label},     {"help", field.help},   {"kind", kind},
          {"most", field.most}, {"example", field.example}, {"usual", field.usual}, {"group", field.group}};
}

Json control_json(const KeyControl& one) { return {{"field", field_json(one.field)}, {"value", value_json(one.value)}}; }
Json term_json(const ExplainedTerm& one) { return {{"name", one.name}, {"meaning", one.meaning}}; }

// The page shows each list as a group of fields.
Json controls_json(const Source& source, const analysis::Report& report, const std::vector<review::Finding>& findings) {
  repair::Assumptions assumed = large_assumed_prices(source.scenario());
  const repair::Assumptions others = repair::assumptions_with_keys(report, source.scenario());
  assumed.words.insert(assumed.words.end(), others.words.begin(), others.words.end());
  assumed.keys.insert(assumed.keys.end(), others.keys.begin(), others.keys.end());
  const std::vector<std::string> deciding = repair::deciding_keys(report, source.scenario()), usual = repair::usual_keys(source.scenario());
  std::vector<std::string> all = assumed.keys;
  all.insert(all.end(), deciding.begin(), deciding.end());
  all.insert(all.end(), usual.begin(), usual.end());
  for (const review::Finding& one : findings) all.insert(all.end(), one.keys.begin(), one.keys.end());
  std::erase(all, "expect");  // Each of its lines has a field.
  std::vector<KeyControl> keys = controls_for(repair::keys_at(source, all));
  std::ranges::move(limit_controls(source.scenario(), report), std::back_inserter(keys));
  return {{"deciding", deciding}, {"assumed", assumed.keys}, {"assumptions", assumed.words}, {"usual", usual}, {"keys", list_of(keys, control_json)}};
}

Json required_json(const analysis::Report& report) {
  Json all = Json::array();
  for (const analysis::Expectation& line : report.expectations) all.push_back(analysis::requirement_said(line));
  return all;
}

Json products_with_instances(const Catalogs& catalogs) {
  Json names = Json::array();
  for (const ProfileEntry& entry : catalogs.profiles) {
    if (!product_or_default(entry.product).counts_instances()) continue;
    names.push_back(entry.profile.name);
    for (const std::string& alias : entry.aliases) names.push_back(alias);
  }
  return names;
}

Json step_json(const NextStep& step) { return Json::parse(review::json_of(step)); }

// Null for a design that was not imported.
Json import_json(const OpenDesign& base) {
  if (base.own_files.empty()) return {};
  return {{"notes", list_of(base.notes, sentence_json)}, {"assumed", list_of(base.assumed, assumed_json)}, {"files", base.own_files}};
}

Json idle_json(const std::optional<IdleBrokers>& idle) {
  return idle ? Json{{"note", idle->note}, {"partitions", idle->partitions ? Json(*idle->partitions) : Json()}} : Json();
}

std::vector<NamePart> name_parts(const std::vector<FieldValue>& values, const std::vector<FieldChange>& changes) {
  std::vector<NamePart> parts;
  parts.reserve(values.size() + changes.size());
  for (const FieldValue& value : values) parts.push_back({value.name, value.said});
  std::string changed;
  for (const auto& [field, value] : changes) {
    if (field == settings_field) parts.push_back({value, settings_said(value)});
    if (field.starts_with(limit_prefix)) parts.push_back({field, field.substr(limit_prefix.size()) + ' ' + (value.empty() ? "any" : value)});
    if (field.starts_with(key_prefix))
      parts.push_back({field, lowered(repair::key_label(field.substr(key_prefix.size()))) + ' ' +
                                  (value.empty() || value.find_first_of("{[") == 0 ? "changed" : value)});
    const auto part = std::ranges::find(parts, field == settings_field ? value : field, &NamePart::field);
    if (part != parts.end() && !part->words.empty()) changed += (changed.empty() ? "" : ", ") + part->words;
  }
  parts.push_back({changes_part, changed.empty() && !changes.empty() ? "changed" : changed});
  return parts;
}

// The first half of the scorecard. Of several clusters, each figure is that of the worst one.
Json tiles_json(const analysis::Scorecard& card) {
  Json tiles = Json::array();
  for (const analysis::Score& score : card)
    if (is_tile(*score.row))
      tiles.push_back({{"label", score.title + (score.cluster.empty() ? "" : " of " + score.cluster)}, {"figure", score.text}, {"note", score.note()}});
  return tiles;
}

// One request and its answer.
class Exchange {
 public:
  Exchange(const Site& site, const Json& asked, Reply& reply) : site_(site), asked_(asked), reply_(reply) {}

  Result<Json> start() {
    const Inputs& inputs = site_.start.inputs();
    return Json{{"text", inputs.scenario.text},
                {"key", site_.build + scenario_hash(inputs.scenario.text, inputs.catalogs, inputs.basis.get())},
                {"version", site_.version},
                {"file", std::string(design_file)},
                {"most_tried", static_cast<int>(most_tried)},
                {"example", library_name_of(inputs.scenario.text)},
                {"usual_example", site_.usual_example},
                {"with_instances", products_with_instances(site_.start.catalogs())},
                {"library", list_of(library_examples(), example_json)},
                {"design_fields", list_of(design_fields(), field_json)},
                {"advice_fields", list_of(site_.advice_fields, field_json)},
                {"regions", Json::parse(regions_json(site_.start.catalogs()))},
                {"advice_values", list_of(site_.advice_values, value_json)}};
  }

  Result<Json> design() {
    const auto base = base_design();
    const auto changed = base ? with_changes(*base, changes(), site_.start) : fail(base.error());
    if (!changed) return fail(changed.error());
    const OpenDesign& opened = changed->design;
    const Source& source = opened.source;
    const Scenario& scenario = source.scenario();
    const Evaluation evaluation = Evaluator().evaluate(source, maker().request);
    if (evaluation.method() == Request::Method::exact) step("Computing");
    const analysis::Report& report = evaluation.report();
    if (!evaluation.broken().empty()) return fail(Place{}, bug_report_said(evaluation.broken().front().what));

    const std::vector<FieldValue> values = field_values(source, report.subject);
    std::vector<std::string> notes = opened.notes;
    for (const FieldValue& value : values)
      if ((value.name == "zones" || value.name == "regions") && is_not_as_asked(value))
        notes.push_back("Only the " + value.name + " that hold a replica count. For more of them, add replicas or partitions.");
    const bool are_about_change = has_changes() && (!notes.empty() || is_last_change_questioned());
    for (const Error& warning : scenario.warnings)  // An unknown distance between own sites is among the assumptions.
      if (!has_own_sites(scenario) || std::ranges::count(scenario.topology.unmeasured_trips, warning.what.text) == 0)
        notes.push_back(warning.what.fact);
    // The terminal's last line takes room from the others. With it, the page has the same lines.
    analysis::ShortAnswer brief =
        analysis::brief_answer(report, {std::string("To see the causes, run: nines explain ") + design_file, "Add --full to see all figures."});
    // The verdict names a single missed requirement already.
    const analysis::DesignVerdict verdict = analysis::verdict_of(report);
    if (verdict.kind == analysis::DesignVerdict::Kind::missed && verdict.missed.size() == 1)
      std::erase(brief.alarms, analysis::miss_said(verdict.missed.front()));
    const ShownVerdict shown = shown_verdict(report, brief);
    for (Wording& alarm : brief.alarms) alarm = Wording(alarm.fact);
    const analysis::Scorecard card = analysis::scorecard_of({&report.metrics, verdict, &report.subject});
    const bool is_imported = !base->own_files.empty() || asked_.value("is_imported", false);
    const auto findings = review::findings_in(source, evaluation, is_imported ? review::Origin::imported : review::Origin::designed);
    const std::vector<NamePart> parts = name_parts(values, changed->changes);
    const auto has_chart = check_helm_product(scenario);
    return Json{{"text", opened.text()},
                {"base", base->text()},
                {"imported", import_json(*base)},
                {"changes", list_of(changed->changes, change_json)},
                {"id", identity_of(source)},
                {"title", analysis::title_of(scenario.clusters.size() == 1 ? values.front().said : scenario.metadata.name, report.subject)},
                {"product", product_or_default(scenario.clusters.front().product).words.name},
                {"values", list_of(values, value_json)},
                {"tiles", tiles_json(card)},
                {"overview", Json::parse(overview_json(evaluation, parts))},
                {"terms", list_of(explained_terms(card), term_json)},
                {"joined_losses", joined_losses(card)},
                {"required", required_json(report)},
                {"controls", controls_json(source, report, findings)},
                {"findings", Json::parse(review::json_of(findings))},
                {"requirements", demands_as_requirements(source, report.subject, values)},
                {"demands", list_of(demands_as_changes(source), change_json)},
                {"verdict", {{"words", shown.words}, {"other_alarms", shown.other_alarms}}},
                {"brief", Json::parse(answer_json(brief))},
                {"notes", list_of(notes, sentence_json)},
                {"idle", idle_json(idle_brokers_of(source, evaluation.world()))},
                {"shows_notes", are_about_change},
                {"breakables", list_of(breakables_of(scenario, evaluation.world()), breakable_json)},
                {"point", tried_point(scenario, report, parts)},
                {"command", run_command_of(evaluation, design_file)},
                {"files", list_of(files_named_by(source), sentence_json)},
                {"without_helm", has_chart ? "" : has_chart.error().front().what},
                {"report", quick_page_data(evaluation)}};
  }

  Result<Json> files() {
    std::vector<SourceFile> all;
    for (const Json& file : asked_.at("files")) all.push_back({file.at("name").get<std::string>(), file.at("text").get<std::string>()});
    const auto opened = all.empty() ? fail(Place{}, "no file is given") : imported_design(all, site_.start);
    if (!opened) return fail(opened.error());
    return Json{{"text", opened->text()}, {"imported", import_json(*opened)}};
  }

  Result<Json> requirements() {
    const auto values = site_.read_requirements(text_at("text"));
    if (!values) return fail(values.error());
    return Json{{"values", values->empty() ? Json() : Json(*values)}};
  }

  Result<Json> keys() {
    const auto opened = open_design(text_at("text"), site_.start);
    if (!opened) return fail(opened.error());
    std::vector<KeyControl> found = controls_for(repair::searched_keys(opened->source, text_at("query")));
    const std::size_t count = found.size();
    found.resize(std::min(count, most_found_keys));
    return Json{{"keys", list_of(found, control_json)}, {"count", count}};
  }

  Result<Json> edits() {
    const auto own = review::own_files_in(text_at("files"));
    const auto before = own ? open_design(own->scenario, site_.start) : fail(own.error());
    const auto after = before ? open_design(text_at("text"), site_.start) : fail(before.error());
    if (!after) return fail(after.error());
    return Json::parse(review::json_of(review::edits_for(*own, before->source, after->source), own->kind));
  }

  Result<Json> bare() { return file_json(rewritten(text_at("text"), design_file, {}, "")); }

  Result<Json> candidates() {
    std::vector<NamedDesign> all;
    for (const Json& one : asked_.at("candidates")) {
      auto opened = open_design(one.at("text").get<std::string>(), site_.start);
      if (!opened) return fail(opened.error());
      all.push_back({one.at("name").get<std::string>(), std::move(opened->source), one.at("assumed").get<std::vector<std::string>>(),
                     one.value("growth", ""), one.value("later_costs", "")});
    }
    const auto paper = all.empty() ? fail(Place{}, "there is no candidate") : candidates_paper(all, maker());
    if (!paper) return fail(paper.error());
    return Json{{"answer", Json::parse(answer_json(paper->answer))}, {"page", paper->page}, {"has_same_terms", paper->has_same_terms}};
  }

  Result<Json> explain() {
    const auto opened = open_design(text_at("text"), site_.start);
    const auto found = opened ? next_steps_of(opened->source, {.jobs = site_.jobs}) : fail(opened.error());
    if (!found) return fail(found.error());
    return Json{{"steps", list_of(found->steps, step_json)}, {"lacks_remedy", found->lacks_remedy}, {"answer", Json::parse(answer_json(found->explanation))}};
  }

  Result<Json> compare() {
    std::vector<std::string> points;
    for (const Json& text : asked_.at("points")) points.push_back(text.get<std::string>());
    if (points.size() > most_tried) return fail(Place{}, "the chart takes up to " + std::to_string(most_tried) + " designs");
    const auto compared = compare_tried(points, asked_.at("shown").get<std::size_t>(), asked_.at("pinned").get<std::size_t>());
    if (!compared) return fail(Place{}, "these are not the points of designs");
    return Json{{"differences", Json::parse(answer_json(compared->differences))},
                {"losses", Json::parse(answer_json(compared->losses)).at("lines")},
                {"names", list_of(compared->names, sentence_json)},
                {"apart", list_of(compared->apart, sentence_json)},
                {"overview", Json::parse(compared->overview)},
                {"designs", Json::parse(compared->designs)}};
  }

  Result<Json> film() {
    const auto opened = open_design(text_at("text"), site_.start);
    if (!opened) return fail(opened.error());
    std::optional<Duration> lasts;
    if (asked_.contains("seconds")) lasts = std::chrono::seconds(asked_.at("seconds").get<int>());
    const auto beside_other = [&]() -> Result<Breakage> {
      const Json& other = asked_.at("other");
      const auto rival = open_design(other.at("text").get<std::string>(), site_.start);
      if (!rival) return fail(rival.error());
      const NamedSource left{other.value("name", ""), &rival->source}, right{asked_.value("name", ""), &opened->source};
      return breakage_of_two({left, right}, text_at("fault"), lasts);
    };
    const auto broken = asked_.contains("other") ? beside_other() : breakage_of(opened->source, text_at("fault"), lasts);
    if (!broken) return fail(broken.error());
    return Json{{"page", broken->film},
                {"answer", Json::parse(answer_json(broken->answer))},
                {"command", broken->command},
                {"fault_s", seconds(broken->fault_at)},
                {"story", list_of(broken->story, sentence_json)}};
  }

  Result<Json> advice() {
    const auto order = site_.read_advice(asked_.at("values").get<std::map<std::string, std::string>>());
    const auto paper = order ? advice_page_of(*order, maker()) : fail(order.error());
    if (!paper) return fail(paper.error());
    return Json{{"page", paper->page},
                {"scenario", paper->scenario},
                {"command", order->command + " -o decision.html"},
                {"notes", list_of(order->warnings, sentence_json)},
                {"growth", paper->growth},
                {"later_costs", paper->later_costs}};
  }

  Result<Json> helm() {
    const auto opened = open_design(text_at("text"), site_.start);
    return file_json(opened ? helm_values(opened->source.scenario(), opened->source.catalogs()) : fail(opened.error()));
  }

  Result<Json> page() {
    const auto opened = open_design(text_at("text"), site_.start);
    return file_json(opened ? report_page_of(opened->source, maker()) : fail(opened.error()));
  }

 private:
  static Result<Json> file_json(const Result<std::string>& text) { return text ? Result<Json>(Json{{"text", *text}}) : fail(text.error()); }

  std::string text_at(const char* key) const { return asked_.at(key).get<std::string>(); }

  bool has_changes() const { return asked_.contains("changes") && !asked_.at("changes").empty(); }

  bool is_last_change_questioned() const {
    std::vector<FieldChange> all = changes();
    if (all.back().field == hours_field) all.pop_back();
    return !all.empty() && !thousands_warnings(all.back().field, all.back().value).empty();
  }

  bool is_not_as_asked(const FieldValue& field) const {
    if (!has_changes()) return false;
    const Json& last = asked_.at("changes").back();
    return last.at("field").get<std::string>() == field.name && last.at("value").get<std::string>() != field.value;
  }

  Result<OpenDesign> base_design() const {
    const auto known = asked_.contains("library") ? library_file(text_at("library")) : SourceFile{{}, text_at("text")};
    if (!known) return fail(Place{}, "no scenario of that name is built in");
    return open_design(known->text, site_.start);
  }

  std::vector<FieldChange> changes() const {
    std::vector<FieldChange> all;
    if (!has_changes()) return all;
    for (const Json& change : asked_.at("changes")) all.push_back({change.at("field").get<std::string>(), change.at("value").get<std::string>()});
    return all;
  }

  // `share` is the part of this step that is done; negative if that is not known.
  void step(const std::string& words, double share = -1) { reply_.send(json_text(Json{{"progress", words}, {"share", share}}), Status::ok); }

  PageMaker maker() {
    PageMaker made{site_.version, site_.build, design_file, {.jobs = site_.jobs}, [this](const std::string& words) { step(words); }};
    made.request.earlier = std::make_shared<EarlierWork>();
    made.request.progress = [this](const Progress& progress) {
      const auto now = std::chrono::steady_clock::now();
      if (progress.of == 0 || now - last_progress_ < 250ms) return;
      last_progress_ = now;
      step("Simulating", static_cast<double>(progress.merged) / static_cast<double>(progress.of));
    };
    return made;
  }

  const Site& site_;
  const Json& asked_;
  Reply& reply_;
  std::chrono::steady_clock::time_point last_progress_ = std::chrono::steady_clock::now();
};

constexpr std::pair<const char*, Result<Json> (Exchange::*)()> request_rows[] = {{"start", &Exchange::start},
                                                                                 {"design", &Exchange::design},
                                                                                 {"compare", &Exchange::compare},
                                                                                 {"film", &Exchange::film},
                                                                                 {"advice", &Exchange::advice},
                                                                                 {"helm", &Exchange::helm},
                                                                                 {"page", &Exchange::page},
                                                                                 {"explain", &Exchange::explain},
                                                                                 {"files", &Exchange::files},
                                                                                 {"keys", &Exchange::keys},
                                                                                 {"bare", &Exchange::bare},
                                                                                 {"edits", &Exchange::edits},
                                                                                 {"candidates", &Exchange::candidates},
                                                                                 {"requirements", &Exchange::requirements}};

}  // namespace

void answer_request(const Site& site, const std::string& name, const std::string& body, Reply& reply) {
  const auto refuse = [&](Status status, const Errors& errors) { reply.send(json_text(Json{{"errors", list_of(errors, error_json)}}), status); };
  try {
    for (const auto& [known, answer] : request_rows) {
      if (name != known) continue;
      const Json asked = Json::parse(body);
      Exchange exchange(site, asked, reply);
      Result<Json> answered = (exchange.*answer)();
      return answered ? reply.send(json_text(Json{{"answer", std::move(*answered)}}), Status::ok) : refuse(Status::invalid, answered.error());
    }
    refuse(Status::not_found, {{{}, "there is no such request"}});
  } catch (const Json::exception&) {
    refuse(Status::bad_request, {{{}, "the request is not the JSON that the page sends"}});
  } catch (const std::bad_alloc&) {
    refuse(Status::unavailable, {{{}, "this needs more than " + analysis::size_said(most_worker_bytes) + " of memory. Use the command line"}});
  } catch (const std::exception& error) {
    refuse(Status::internal_error, {{{}, bug_report_said(error.what())}});
  }
}

}  // namespace nines::scenarios::serve
