#include "scenarios/serve/requests.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <exception>
#include <new>
#include <utility>

#include <nlohmann/json.hpp>

#include "analysis/report/brief_answer.hpp"
#include "analysis/report/scorecard/scorecard.hpp"
#include "analysis/report/words.hpp"
#include "scenarios/advise/helm/helm_values.hpp"
#include "scenarios/catalog/reader/product.hpp"
#include "scenarios/report/answer_parts.hpp"
#include "scenarios/run/earlier_work.hpp"
#include "scenarios/run/source/catalog_files.hpp"
#include "scenarios/run/source/resources.hpp"
#include "scenarios/serve/examples.hpp"
#include "scenarios/serve/faults.hpp"
#include "scenarios/serve/limits.hpp"
#include "scenarios/serve/next_steps.hpp"
#include "scenarios/serve/proposed_settings.hpp"
#include "scenarios/serve/tried.hpp"
#include "scenarios/text/thousands.hpp"

namespace nines::scenarios::serve {
namespace {

using Json = nlohmann::ordered_json;

std::string json_line(const Json& json) { return json.dump(-1, ' ', false, Json::error_handler_t::replace); }

template <class Value>
Json list_of(const std::vector<Value>& values, Json (*json_of_one)(const Value&)) {
  Json all = Json::array();
  for (const Value& value : values) all.push_back(json_of_one(value));
  return all;
}

Json sentence_json(const std::string& text) { return text; }
Json choice_json(const Choice& choice) { return {{"value", choice.value}, {"text", choice.text}}; }
Json value_json(const FieldValue& one) { return {{"name", one.name}, {"value", one.value}, {"choices", list_of(one.choices, choice_json)}}; }
Json breakable_json(const Breakable& one) { return {{"group", one.group}, {"label", one.label}, {"on", one.on}}; }
Json change_json(const FieldChange& one) { return {{"field", one.field}, {"value", one.value}}; }
Json assumed_json(const AssumedValue& one) { return {{"field", one.field}, {"words", one.words}}; }
Json example_json(const LibraryExample& one) { return {{"group", one.group}, {"name", one.name}, {"title", one.title}, {"question", one.question}}; }
Json error_json(const Error& error) { return {{"what", error.what}, {"source", error.place.file}, {"line", error.place.line}}; }

Json field_json(const FormField& field) {
  constexpr std::array kinds{"text", "count", "choice"};
  const std::string kind = kinds.at(static_cast<std::size_t>(field.kind));
  return {{"name", field.name}, {"label", field.label}, {"help", field.help}, {"kind", kind}, {"most", field.most}, {"example", field.example}};
}

Json step_json(const NextStep& step) {
  return {{"what", step.what}, {"gains", list_of(step.gains, sentence_json)}, {"price", step.price}, {"doubt", step.doubt}, {"change", change_json(step.change)}};
}

// Null for a design that was not imported.
Json import_json(const OpenDesign& base) {
  return base.notes.empty() ? Json() : Json{{"notes", list_of(base.notes, sentence_json)}, {"assumed", list_of(base.assumed, assumed_json)}};
}

Json idle_json(const std::optional<IdleBrokers>& idle) {
  return idle ? Json{{"note", idle->note}, {"partitions", idle->partitions ? Json(*idle->partitions) : Json()}} : Json();
}

std::vector<NamePart> name_parts(const std::vector<FieldValue>& values, const std::vector<FieldChange>& changes) {
  std::vector<NamePart> parts;
  parts.reserve(values.size() + changes.size());
  for (const FieldValue& value : values) parts.push_back({value.name, value.said});
  for (const FieldChange& change : changes)
    if (change.field == settings_field) parts.push_back({change.value, settings_said(change.value)});
  return parts;
}

// The first half of the scorecard. Of several clusters, each figure is that of the worst one.
Json tiles_json(const analysis::Report& report) {
  Json tiles = Json::array();
  for (const analysis::Score& score : analysis::scorecard_of({&report.metrics, analysis::verdict_of(report), &report.subject}))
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
                {"library", list_of(library_examples(), example_json)},
                {"design_fields", list_of(design_fields(), field_json)},
                {"advice_fields", list_of(site_.advice_fields, field_json)},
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
    if (evaluation.method() == Request::Method::exact) step("Solving");
    const analysis::Report& report = evaluation.report();
    if (!evaluation.broken().empty()) return fail(Place{}, "this is a bug of nines, please report it: " + evaluation.broken().front().what);

    const std::vector<FieldValue> values = field_values(source, report.subject);
    std::vector<std::string> notes = opened.notes;
    for (const FieldValue& value : values)
      if ((value.name == "zones" || value.name == "regions") && is_not_as_asked(value))
        notes.push_back("Only the " + value.name + " that hold a replica count. For more of them, add replicas or partitions.");
    const bool are_about_change = has_changes() && (!notes.empty() || is_last_change_questioned());
    for (const Error& warning : scenario.warnings) notes.push_back(warning.what);
    // The terminal's last line takes room from the others. With it, the page has the same lines.
    analysis::ShortAnswer brief = analysis::brief_answer(report, {std::string("Why: nines explain ") + design_file, "All figures: --full"});
    // The verdict names a single missed requirement already.
    if (const auto verdict = analysis::verdict_of(report); verdict.kind == analysis::DesignVerdict::Kind::missed && verdict.missed.size() == 1)
      std::erase(brief.alarms, analysis::miss_said(verdict.missed.front()));
    const auto has_chart = check_helm_product(scenario);
    return Json{{"text", opened.text()},
                {"base", base->text()},
                {"imported", import_json(*base)},
                {"changes", list_of(changed->changes, change_json)},
                {"id", identity_of(source)},
                {"title", analysis::title_of(scenario.clusters.size() == 1 ? values.front().said : scenario.metadata.name, report.subject)},
                {"product", product_or_default(scenario.clusters.front().product).words.name},
                {"values", list_of(values, value_json)},
                {"tiles", tiles_json(report)},
                {"brief", Json::parse(answer_json(brief))},
                {"notes", list_of(notes, sentence_json)},
                {"idle", idle_json(idle_brokers_of(source, evaluation.world()))},
                {"shows_notes", are_about_change},
                {"breakables", list_of(breakables_of(scenario, evaluation.world()), breakable_json)},
                {"point", tried_point(scenario, report, name_parts(values, changed->changes))},
                {"command", run_command_of(evaluation, design_file)},
                {"files", list_of(files_named_by(source), sentence_json)},
                {"without_helm", has_chart ? "" : has_chart.error().front().what},
                {"report", quick_page_data(evaluation)}};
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
                {"names", list_of(compared->names, sentence_json)},
                {"apart", list_of(compared->apart, sentence_json)},
                {"designs", Json::parse(compared->designs)}};
  }

  Result<Json> film() {
    const auto opened = open_design(text_at("text"), site_.start);
    if (!opened) return fail(opened.error());
    std::optional<Duration> lasts;
    if (asked_.contains("seconds")) lasts = std::chrono::seconds(asked_.at("seconds").get<int>());
    const auto broken = breakage_of(opened->source, text_at("fault"), lasts);
    if (!broken) return fail(broken.error());
    return Json{{"page", broken->film},
                {"answer", Json::parse(answer_json(broken->answer))},
                {"command", broken->command},
                {"fault_s", seconds(broken->fault_at)},
                {"story", list_of(broken->story, sentence_json)}};
  }

  Result<Json> advice() {
    std::vector<FieldValue> values;
    for (const FormField& field : site_.advice_fields)
      if (const Json& given = asked_.at("values"); given.contains(field.name))
        values.push_back({field.name, given.at(field.name).get<std::string>()});
    const auto order = site_.read_advice(values);
    const auto paper = order ? advice_page_of(*order, maker()) : fail(order.error());
    if (!paper) return fail(paper.error());
    return Json{{"page", paper->page}, {"scenario", paper->scenario}, {"command", order->command + " -o decision.html"}, {"notes", list_of(order->warnings, sentence_json)}};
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
    const Json& last = asked_.at("changes").back();
    return !thousands_warnings(last.at("field").get<std::string>(), last.at("value").get<std::string>()).empty();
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
  void step(const std::string& words, double share = -1) { reply_.send(json_line({{"progress", words}, {"share", share}}), Status::ok); }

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

constexpr std::pair<const char*, Result<Json> (Exchange::*)()> request_rows[] = {
    {"start", &Exchange::start},   {"design", &Exchange::design}, {"compare", &Exchange::compare}, {"film", &Exchange::film},
    {"advice", &Exchange::advice}, {"helm", &Exchange::helm},     {"page", &Exchange::page},       {"explain", &Exchange::explain}};

}  // namespace

void answer_request(const Site& site, const std::string& name, const std::string& body, Reply& reply) {
  const auto refuse = [&](Status status, const Errors& errors) { reply.send(json_line({{"errors", list_of(errors, error_json)}}), status); };
  try {
    for (const auto& [known, answer] : request_rows) {
      if (name != known) continue;
      const Json asked = Json::parse(body);
      Exchange exchange(site, asked, reply);
      Result<Json> answered = (exchange.*answer)();
      return answered ? reply.send(json_line({{"answer", std::move(*answered)}}), Status::ok) : refuse(Status::invalid, answered.error());
    }
    refuse(Status::not_found, {{{}, "there is no such request"}});
  } catch (const Json::exception&) {
    refuse(Status::bad_request, {{{}, "the request is not the JSON that the page sends"}});
  } catch (const std::bad_alloc&) {
    refuse(Status::unavailable, {{{}, "this needs more than " + analysis::size_said(most_worker_bytes) + " of memory: use the command line"}});
  } catch (const std::exception& error) {
    refuse(Status::internal_error, {{{}, std::string("this is a bug of nines, please report it: ") + error.what()}});
  }
}

}  // namespace nines::scenarios::serve
