#include "analysis/export/sweep_file.hpp"

#include <algorithm>
#include <cmath>
#include <set>

#include "analysis/export/stored_values.hpp"
#include "analysis/stats/keys.hpp"
#include "models/base/check.hpp"

namespace nines::analysis {
namespace {

constexpr const char* included = "included";
constexpr const char* replications = "replications";
constexpr const char* expectations = "expectations";
constexpr const char* made_by = "made_by";
constexpr const char* design_verdict = "design.verdict";
constexpr const char* design_frontier = "design.frontier";
constexpr const char* design_shortlist = "design.shortlist";
constexpr const char* design_best = "design.best";
constexpr std::array<const char*, 4> suffixes{".low", ".high", ".band_low", ".band_high"};
constexpr std::array<const char*, 4> meanings{"lower limit at 95 % of ", "upper limit at 95 % of ",
                                              "lower end over the catalogue's low-high ranges of ",
                                              "upper end over the catalogue's low-high ranges of "};

const std::string& title(const std::string& long_name, const std::string& name) { return long_name.empty() ? name : long_name; }

// Numbers as notebooks would type them: 3, not 3.0.
bool are_counts(const SweepDimension& dimension) {
  const auto is_count = [](double number) { return number == std::trunc(number) && std::abs(number) < 0x1p53; };
  return (dimension.unit.empty() || dimension.unit == "1") && std::all_of(dimension.numbers.begin(), dimension.numbers.end(), is_count);
}

std::set<std::pair<std::string, std::string>> units_of(const SweepShape& shape) {
  std::set<std::pair<std::string, std::string>> all;
  for (const SweepMetric& metric : shape.metrics) all.insert({metric.name, metric.unit});
  return all;
}

bool has_several_units(const SweepShape& shape, const SweepMetric& metric) {
  return std::any_of(shape.metrics.begin(), shape.metrics.end(),
                     [&](const SweepMetric& other) { return other.name == metric.name && other.unit != metric.unit; });
}

std::string metric_in_file(const SweepMetric& metric, bool several_units) {
  return SweepFile::name_in_file(several_units ? metric.name + '.' + metric.unit : metric.name);
}

// Appends the names of an enumeration up to `last`.
template <class Enum>
std::vector<std::string> flags_up_to(Enum last, std::vector<std::string> flags = {}) {
  for (int code = 0; code <= static_cast<int>(last); ++code) flags.emplace_back(key_of(static_cast<Enum>(code)));
  return flags;
}

}  // namespace

std::optional<std::string> SweepFile::name_twice(const SweepShape& shape) {
  std::set<std::string> names{included, replications, expectations, design_verdict, design_frontier, design_best, design_shortlist};
  if (!shape.builds.empty()) names.insert(made_by);
  std::vector<std::string> more;
  const auto add = [&](const std::string& name) { more.push_back(name); };
  for (const SweepDimension& dimension : shape.dimensions) {
    std::vector<const SweepDimension*> all{&dimension};
    for (const SweepDimension& other : dimension.also) all.push_back(&other);
    for (const SweepDimension* one : all) {
      add(SweepFile::name_in_file(one->name));
      if (one->labels_say_more()) add(SweepFile::name_in_file(one->name) + ".label");
    }
  }
  for (const SweepMetric& metric : shape.metrics) {
    const std::string name = metric_in_file(metric, has_several_units(shape, metric));
    add(name);
    for (const char* suffix : suffixes) add(name + suffix);
  }
  for (const std::string& name : more) {
    if (!names.insert(name).second) return name;
  }
  return std::nullopt;
}

std::string_view SweepFile::without_suffix(std::string_view name) {
  for (const std::string_view suffix : suffixes)
    if (name.ends_with(suffix)) return name.substr(0, name.size() - suffix.size());
  return name;
}

std::string SweepFile::name_in_file(const std::string& name) {
  std::string made;
  for (const char letter : name) {
    const auto code = static_cast<unsigned char>(letter);
    made += letter == '/' ? ':' : code <= ' ' || code == 0x7f ? '_' : letter;
  }
  const auto first = static_cast<unsigned char>(made.empty() ? ' ' : made[0]);
  const bool may_begin = (first >= '0' && first <= '9') || (first >= 'A' && first <= 'Z') || (first >= 'a' && first <= 'z') || first == '_' || first >= 0x80;
  return may_begin ? made : '_' + made;
}

Result<SweepFile> SweepFile::create(const std::string& path, const SweepShape& shape, const FileOptions& options) {
  SIM_CHECK(units_of(shape).size() == shape.metrics.size(), "a metric is listed once a unit");
  if (const auto twice = name_twice(shape))
    return fail(Place{.file = path}, "cannot write '" + path + "': two variables of this sweep would be called '" + *twice + "'; rename the axis");
  Result<LabelledFile> file = LabelledFile::create(path, options);
  if (!file) return fail(std::move(file.error()));
  return SweepFile(std::move(*file), shape);
}

SweepFile::SweepFile(LabelledFile file, const SweepShape& shape) : file_(std::move(file)), lengths_(shape.lengths()), points_(shape.points()) {
  for (const SweepDimension& dimension : shape.dimensions) dimensions_.push_back(name_in_file(dimension.name));
  for (const SweepDimension& dimension : shape.dimensions) add_dimension(dimension);
  included_ = grid(included, "1: a design of the sweep, 0: left out by its `where`", "", Type::int8, {"left_out", "included"});
  replications_ = grid(replications, "replications of the design", "1", Type::int64, {});
  expectations_ = grid(expectations, "whether the design meets every expectation", "", Type::int8,
                       {word(SweepVerdict::none), word(SweepVerdict::passed), word(SweepVerdict::failed), word(SweepVerdict::undecided)});
  if (!shape.builds.empty()) {
    std::vector<std::string> flags{"none"};
    flags.insert(flags.end(), shape.builds.begin(), shape.builds.end());
    made_by_ = grid(made_by, "the version of nines that evaluated the design", "", Type::int16, std::move(flags));
  }
  series_.reserve(shape.metrics.size());
  for (const SweepMetric& metric : shape.metrics) add_metric(metric, has_several_units(shape, metric));
}

// The numbers where there are some, so that readers select by them; else the labels. Labels that say more than the numbers stand beside.
void SweepFile::add_labels(const SweepDimension& labelled, const std::string& along, bool is_dimension) {
  const std::string name = name_in_file(labelled.name);
  const Variable variable{name, {along}, title(labelled.long_name, labelled.name), labelled.numbers.empty() ? "" : labelled.unit, {}};
  const auto add = [&](auto values, auto... type) {
    if (is_dimension) return file_.coordinate(variable, values, type...);
    file_.variable(variable, values, type...);
    coordinates_ += ' ' + name;
  };
  if (labelled.numbers.empty())
    add(std::span<const std::string>(labelled.labels));
  else if (are_counts(labelled)) {
    std::vector<std::int64_t> counts;
    for (const double number : labelled.numbers) counts.push_back(static_cast<std::int64_t>(number));
    add(std::span<const std::int64_t>(counts), Type::int64);
  } else
    add(std::span<const double>(labelled.numbers));
  if (labelled.labels_say_more()) {
    file_.variable(Variable{name + ".label", {along}, variable.long_name + ", as written", "", {}}, std::span<const std::string>(labelled.labels));
    coordinates_ += ' ' + name + ".label";
  }
  if (name != labelled.name) file_.attributes(name, {{"axis_path", labelled.name}});
}

void SweepFile::add_dimension(const SweepDimension& dimension) {
  const std::string along = name_in_file(dimension.name);
  add_labels(dimension, along, true);
  if (dimension.is_condition) file_.attributes(along, {{"role", std::string("condition")}});
  for (const SweepDimension& other : dimension.also) add_labels(other, along, false);
}

LabelledFile::Grid SweepFile::grid(const std::string& name, const std::string& long_name, const std::string& unit, Type type, std::vector<std::string> flags) {
  const LabelledFile::Grid made = file_.grid({name, dimensions_, long_name, unit, std::move(flags)}, type, lengths_);
  if (!coordinates_.empty()) file_.attributes(name, {{"coordinates", coordinates_.substr(1)}});
  return made;
}

void SweepFile::add_metric(const SweepMetric& metric, bool has_units) {
  by_name_[{metric.name, metric.unit}] = series_.size();
  const std::string name = metric_in_file(metric, has_units), shown = title(metric.long_name, metric.name);
  Series& series = series_.emplace_back(Series{.metric = metric, .name = name, .values = grid(name, shown, metric.unit, Type::float64, {})});
  file_.attributes(name, {{"metric", metric.name}});
  for (const Limit limit : {low, high}) series.limits[limit] = grid(name + suffixes[limit], meanings[limit] + shown, metric.unit, Type::float64, {});
}

SweepFile::Series& SweepFile::series_of(const Metric& metric) {
  if (next_series_ < series_.size() && series_[next_series_].metric.name == metric.name && series_[next_series_].metric.unit == metric.unit)
    return series_[next_series_++];
  const auto known = by_name_.find({metric.name, metric.unit});
  SIM_CHECK(known != by_name_.end(), "a metric of a row is among those of the sweep");
  next_series_ = known->second + 1;
  return series_[known->second];
}

void SweepFile::put(std::uint64_t point, Series& series, Limit limit, const std::optional<double>& value) {
  if (!value || std::isnan(*value)) return;
  std::optional<LabelledFile::Grid>& into = series.limits[limit];
  if (!into)
    into = grid(series.name + suffixes[limit], meanings[limit] + title(series.metric.long_name, series.metric.name), series.metric.unit, Type::float64, {});
  file_.put(*into, point, *value);
}

void SweepFile::put_text(std::uint64_t point, std::optional<LabelledFile::Grid>& into, const std::string& name, const std::string& text) {
  if (texts_.empty()) file_.group("point_texts");
  if (!into) into = file_.grid({"point_texts/" + name, dimensions_, "index in `texts`", "", {}}, Type::int32, lengths_);
  file_.put(*into, point, texts_.try_emplace(text, static_cast<std::int64_t>(texts_.size()) + 1).first->second);
}

void SweepFile::put_typed_values(std::uint64_t point, Series& series, const Metric& metric) {
  if (metric.origin != Origin::unknown) {
    if (!series.origin)
      series.origin = grid(series.name + ".origin", "how " + metric.name + " was found", "", Type::int8, flags_up_to(last_origin()));
    file_.put(*series.origin, point, static_cast<std::int64_t>(metric.origin));
  }
  if (!metric.detail.empty()) put_text(point, series.detail, series.name + ".detail", metric.detail);
  if (!metric.binding) return;
  if (!series.binding)
    series.binding = grid(series.name + ".binding", "the resource that limits " + metric.name, "", Type::int8, flags_up_to(last_resource(), {"none"}));
  file_.put(*series.binding, point, static_cast<std::int64_t>(metric.binding->resource) + 1);
  if (!metric.binding->place.empty()) put_text(point, series.place, series.name + ".binding_place", metric.binding->place);
}

void SweepFile::put_alarms(std::uint64_t point, const std::vector<Alarm>& alarms) {
  std::set<Alarm::Kind> kinds;
  for (const Alarm& alarm : alarms) {
    if (alarm_rows_++ == 0) {
      file_.group("point_alarms");
      alarm_point_ = file_.column({"point_alarms/point", {"raised"}, "number of the design; the last axis varies fastest", "", {}}, Type::int64, {});
      alarm_index_ = file_.column({"point_alarms/index", {"raised"}, "index along `alarm`", "", {}}, Type::int32, {});
    }
    const auto [known, is_new] = alarms_.try_emplace({alarm.kind, alarm.cluster, alarm.text}, static_cast<std::int64_t>(alarms_.size()));
    if (is_new) alarm_wordings_.push_back(alarm.text);
    file_.append(alarm_point_, std::array{static_cast<std::int64_t>(point)});
    file_.append(alarm_index_, std::array{known->second});
    kinds.insert(alarm.kind);
  }
  for (const Alarm::Kind kind : kinds) {
    if (!alarm_kinds_.contains(kind))
      alarm_kinds_[kind] = grid("alarm." + std::string(key_of(kind)), "whether the design has this alarm", "", Type::int8, {"no", "yes"});
    file_.put(alarm_kinds_[kind], point, std::int64_t{1});
  }
}

void SweepFile::finish_texts() {
  if (!texts_.empty()) {
    std::vector<std::string> texts(texts_.size() + 1);
    for (const auto& [text, index] : texts_) texts[static_cast<std::size_t>(index)] = text;
    file_.attributes("point_texts", {{"title", std::string("the details of metrics and the places of binding resources")}});
    file_.dimension("point_texts/text_index", texts.size());
    file_.variable({"point_texts/texts", {"text_index"}, "the distinct texts", "", {}}, texts);
  }
  if (alarms_.empty()) return;
  std::vector<Alarm> alarms(alarms_.size());
  for (const auto& [alarm, index] : alarms_) {
    const auto at = static_cast<std::size_t>(index);
    alarms[at] = Alarm{std::get<0>(alarm), std::get<1>(alarm), alarm_wordings_[at]};
  }
  file_.dimension("point_alarms/raised", alarm_rows_);
  write_alarms(file_, "point_alarms", alarms);
}

void SweepFile::add(std::uint64_t point, const SweepRow& row) {
  SIM_CHECK(point < points_, "a row is of a point of the sweep");
  ++rows_;
  all_replications_ += row.replications;
  file_.put(included_, point, std::int64_t{1});
  file_.put(replications_, point, static_cast<std::int64_t>(row.replications));
  file_.put(expectations_, point, static_cast<std::int64_t>(row.expectations));
  if (made_by_) file_.put(*made_by_, point, static_cast<std::int64_t>(row.made_by) + 1);
  next_series_ = 0;
  for (const Metric& metric : row.metrics) {
    Series& series = series_of(metric);
    if (!series.method)
      series.method = metric.method;
    else if (!series.methods_differ)
      series.methods_differ = *series.method != metric.method;
    if (metric.value && !std::isnan(*metric.value)) file_.put(series.values, point, *metric.value);
    put(point, series, low, metric.low);
    put(point, series, high, metric.high);
    put(point, series, band_low, metric.band_low);
    put(point, series, band_high, metric.band_high);
    put_typed_values(point, series, metric);
  }
  put_alarms(point, row.alarms);
}

void SweepFile::add(const SweepStandings& standings) {
  std::vector<std::string> verdicts{"none"};
  verdicts.insert(verdicts.end(), standings.verdicts.begin(), standings.verdicts.end());
  const auto verdict = grid(design_verdict, "the verdict on the design, from its expectations and alarms", "", Type::int8, std::move(verdicts));
  const auto frontier = grid(design_frontier, "whether no other design beats this one", "", Type::int8, {"no", "yes"});
  const auto best = grid(design_best, "whether the result recommends this design", "", Type::int8, {"no", "yes"});
  const auto shortlist =
      grid(design_shortlist, "whether it is not ruled out, and no other design beats its whole scorecard", "", Type::int8, {"no", "yes"});
  for (const SweepStandings::Point& one : standings.points) {
    file_.put(shortlist, one.point, std::int64_t{one.is_on_shortlist});
    file_.put(verdict, one.point, std::int64_t{one.verdict} + 1);
    file_.put(frontier, one.point, std::int64_t{one.is_on_frontier});
    file_.put(best, one.point, std::int64_t{one.is_best});
  }
}

Result<void> SweepFile::finish(const Provenance& from, const std::string& sweep_text) {
  for (const Series& series : series_) {
    if (series.method && !series.methods_differ) file_.attributes(series.name, {{"method", *series.method}});
    if (series.methods_differ)
      file_.attributes(series.name, {{"method", "differs between designs; for the first: " + *series.method}, {"method_differs", std::string("yes")}});
  }
  finish_texts();
  Attributes attributes{
      {"Conventions", std::string(conventions)},
      {"title", from.question.empty() ? from.scenario : from.question},
      {"source", from.tool + " " + from.version},
      {"scenario", from.scenario},
      {"scenario_hash", from.scenario_hash},
      {"scenario_text", from.scenario_text},
      {"sweep_text", sweep_text},
      {"seed", from.seed},
      {"fingerprint", from.fingerprint},
      {"stop_reason", from.stop_reason},
      {"points", points_},
      {"points_included", rows_},
      {"replications", all_replications_},
      {"simulated_years", from.years},
  };
  file_.attributes("/", attributes);
  write_inputs(file_, from);
  return file_.finish();
}

}  // namespace nines::analysis
