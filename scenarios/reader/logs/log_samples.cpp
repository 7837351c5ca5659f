#include "scenarios/reader/logs/log_samples.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/stats/text.hpp"
#include "scenarios/reader/logs/log_columns.hpp"
#include "scenarios/reader/logs/log_quoting.hpp"
#include "scenarios/reader/text/quantity.hpp"
#include "scenarios/reader/text/shortened.hpp"
#include "scenarios/reader/text/table.hpp"

namespace nines::scenarios {
namespace {

struct UpSample {
  Duration at{0};
  bool is_up = true;
  int line = 0;
};

struct UpSeries {
  std::map<std::string, std::string> labels;
  std::vector<UpSample> samples;

  std::string label(const std::string& name) const {
    const auto found = labels.find(name);
    return found == labels.end() ? "" : found->second;
  }
  std::string name_by(const std::vector<std::string>& names) const {
    std::string name;
    for (const std::string& each : names) name += (&each == &names.front() ? "" : "/") + label(each);
    return name;
  }
};

// The labels that tell different targets of one pod or host apart, such as a broker and its sidecar.
constexpr std::array<const char*, 3> target_labels{"job", "container", "endpoint"};

// The list of series in an answer. Null if the value is no answer of Prometheus.
const JsonValue* series_list(const JsonValue& root) {
  const JsonValue* data = root.find("data") != nullptr ? root.find("data") : &root;
  if (data->find("resultType") != nullptr) return data->find("result");
  const bool is_bare = root.kind == JsonValue::Kind::list && !root.members.empty() && root.members.front().find("metric") != nullptr &&
                       root.members.front().find("values") != nullptr;
  return is_bare ? &root : nullptr;
}

Result<UpSeries> read_up_series(const JsonValue& written, const std::string& file, CellQuoting quoting) {
  const JsonValue* values = written.find("values");
  if (values == nullptr)
    return fail(Place{file, written.line, 1}, "this series has no 'values'; save the response of /api/v1/query_range, not of /api/v1/query");
  UpSeries series;
  if (const JsonValue* metric = written.find("metric"))
    for (const JsonValue& label : metric->members) series.labels[label.key] = label.text;
  for (const JsonValue& sample : values->members) {
    const Place place{file, sample.line, 1};
    const auto time = sample.members.size() == 2 ? read_number(sample.members[0].text) : std::nullopt;
    if (!time || *time < 0 || *time > 4.5e9) return fail(place, "expected a sample with seconds since 1970, such as [1750000000, \"1\"]");
    const std::string& text = sample.members[1].text;
    if (text == "NaN") continue;
    const std::optional<double> value = read_number(text);
    if (value != 0.0 && value != 1.0)
      return fail(place, fmt::format("a sample is {}; expected 1 for up or 0 for down, as in the query 'up'", quoted_cell(shortened(text), quoting)));
    series.samples.push_back({std::chrono::milliseconds{std::llround(*time * 1000)}, value == 1.0, sample.line});
  }
  return series;
}

Result<std::vector<UpSeries>> read_all_series(const std::vector<JsonValue>& roots, const std::string& file, CellQuoting quoting) {
  std::vector<UpSeries> all;
  for (const JsonValue& root : roots) {
    const JsonValue* list = series_list(root);
    if (const JsonValue* error = root.find("error"); list == nullptr && error != nullptr)
      return fail(Place{file, error->line, 1}, fmt::format("Prometheus answered with an error: {}", without_url(error->text.substr(0, 200), quoting)));
    if (list == nullptr) return fail(Place{file, root.line, 1}, "expected a Prometheus response with 'data.result'");
    for (const JsonValue& written : list->members) {
      auto series = read_up_series(written, file, quoting);
      if (!series) return fail(std::move(series.error()));
      if (!series->samples.empty()) all.push_back(*std::move(series));
    }
  }
  if (all.empty()) return fail(Place{file, 0, 0}, "the query found no samples; check its labels, its start and its end");
  return all;
}

class UpReader {
 public:
  UpReader(std::vector<UpSeries> series, const std::string& file, const IncidentColumns& columns, SettingStyle style)
      : series_(std::move(series)), columns_(columns), style_(style), log_{.file = file, .form = LogForm::range_query} {}

  Result<IncidentLog> read() {
    if (auto chosen = choose_series(); !chosen) return fail(std::move(chosen.error()));
    if (auto measured = measure_step(); !measured) return fail(std::move(measured.error()));
    const std::vector<std::string> labels = naming_labels();
    std::map<std::string, std::vector<UpSample>> by_element;
    for (const UpSeries& series : series_) {
      const std::string name = series.name_by(labels);
      const auto [samples, is_new] = by_element.try_emplace(name);
      if (is_new) log_.elements.push_back(name);
      samples->second.insert(samples->second.end(), series.samples.begin(), series.samples.end());
    }
    for (const std::string& name : log_.elements) add_element(name, std::move(by_element[name]));
    if (labels.empty()) log_.subject = IncidentLog::Subject::one_system;
    log_.reading = fmt::format("Samples are {} apart, so shorter outages may be missing.", analysis::human_time(seconds(step_), 3));
    if (!labels.empty()) log_.reading += fmt::format(" Elements are named by '{}'.", shortened(fmt::format("{}", fmt::join(labels, "/"))));
    state_coverage();
    warn_of_series();
    warn_of_doubtful_downtime();
    return std::move(log_);
  }

 private:
  void warn(std::string what) { log_.warnings.push_back({Place{log_.file, 0, 0}, std::move(what)}); }
  bool names_labels() const { return columns_.element != IncidentColumns().element; }

  std::set<std::string> values_of_label(const std::string& name) const {
    std::set<std::string> values;
    for (const UpSeries& series : series_) values.insert(series.label(name));
    return values;
  }

  std::vector<std::string> label_names() const {
    std::set<std::string> names;
    for (const UpSeries& series : series_)
      for (const auto& label : series.labels) names.insert(label.first);
    return {names.begin(), names.end()};
  }

  Result<void> choose_series() {
    const Place place{log_.file, 0, 0};
    if (!columns_.cause.empty()) return fail(place, "a range query has no column for the cause");
    std::map<std::string, std::set<std::string>> allowed;
    std::vector<std::string> used = names_labels() ? columns_.element : std::vector<std::string>{};
    for (const auto& [name, value] : columns_.where) {
      allowed[name].insert(value);
      used.push_back(name);
    }
    const std::vector<std::string> known = label_names();
    for (const std::string& name : used)
      if (!std::binary_search(known.begin(), known.end(), name))
        return fail(place, fmt::format("there is no label named '{}'{}", shortened(name), names_suggested(name, known, columns_.quoting)));
    std::erase_if(series_, [&](const UpSeries& series) {
      return std::any_of(allowed.begin(), allowed.end(), [&](const auto& rule) { return !rule.second.contains(series.label(rule.first)); });
    });
    if (series_.empty()) return fail(place, "no series has the labels that the conditions ask for");
    return {};
  }

  // The step is the median distance of samples. Raw samples, as in `up[1d]`, are not evenly spaced.
  Result<void> measure_step() {
    std::vector<Duration> distances;
    for (const UpSeries& series : series_) {
      for (std::size_t i = 0; i < series.samples.size(); ++i) {
        const UpSample& sample = series.samples[i];
        first_ = std::min(first_, sample.at);
        last_ = std::max(last_, sample.at);
        has_up_ = has_up_ || sample.is_up;
        if (i > 0 && sample.at > series.samples[i - 1].at) distances.push_back(sample.at - series.samples[i - 1].at);
      }
    }
    if (distances.empty()) return fail(Place{log_.file, 0, 0}, "no series has two samples; query a longer time, or use a shorter step");
    if (last_ - first_ > 100 * year) return fail(Place{log_.file, 0, 0}, "the samples span more than 100 years; check their times");
    std::sort(distances.begin(), distances.end());
    step_ = has_up_ ? distances[(distances.size() - 1) / 2] : distances.front();
    return {};
  }

  std::size_t count_elements(const std::vector<std::string>& labels) const {
    std::set<std::string> names;
    for (const UpSeries& series : series_) names.insert(series.name_by(labels));
    return names.size();
  }

  // A pod keeps its name when it moves to another address, so `pod` is better than `instance`.
  std::vector<std::string> naming_labels() const {
    if (names_labels()) return columns_.element;
    const auto differs = [&](const std::string& name) { return values_of_label(name).size() > 1; };
    for (const char* name : {"pod", "kubernetes_pod_name", "instance", "node"}) {
      if (values_of_label(name).contains("")) continue;
      std::vector<std::string> labels;
      for (const char* outer : {"cluster", "namespace", "kubernetes_namespace"})
        if (differs(outer)) labels.emplace_back(outer);
      labels.emplace_back(name);
      for (const char* inner : target_labels) {
        const std::size_t before = count_elements(labels);
        labels.emplace_back(inner);
        if (count_elements(labels) == before) labels.pop_back();
      }
      return labels;
    }
    constexpr std::size_t most_labels = 100;
    std::vector<std::string> labels = label_names();
    labels.resize(std::min(labels.size(), most_labels));
    std::erase_if(labels, [&](const std::string& name) { return !differs(name); });
    return labels;
  }

  // The query `up == 0` returns no samples for the time in which an element is up.
  MissingSamples gaps() const { return columns_.gaps.value_or(has_up_ ? MissingSamples::unknown : MissingSamples::up); }

  // Whether the latest record is about this element and ends at this time.
  bool ends_at(const std::string& element, Duration time) const {
    return !log_.records.empty() && log_.records.back().element == element && log_.records.back().end == time;
  }

  void add_downtime(const std::string& element, Duration from, Duration to, int line) {
    if (to <= from) return;
    if (!ends_at(element, from)) log_.records.push_back({.start = from, .end = to, .element = element, .cause = "", .line = line});
    log_.records.back().end = to;
  }

  // If several series have a sample of one element at the same time, the element is up if any of them says so.
  void add_element(const std::string& name, std::vector<UpSample> samples) {
    std::stable_sort(samples.begin(), samples.end(),
                     [](const UpSample& a, const UpSample& b) { return std::pair(a.at, !a.is_up) < std::pair(b.at, !b.is_up); });
    for (std::size_t i = 1; i < samples.size(); ++i)
      if (samples[i].at == samples[i - 1].at && samples[i].is_up != samples[i - 1].is_up) disputed_s_ += seconds(step_);
    samples.erase(std::unique(samples.begin(), samples.end(), [](const UpSample& a, const UpSample& b) { return a.at == b.at; }), samples.end());
    if (has_up_ && std::none_of(samples.begin(), samples.end(), [](const UpSample& sample) { return sample.is_up; })) never_up_.push_back(name);
    if (samples.front().at - first_ >= step_) absent_s_ += seconds(samples.front().at - first_);
    for (std::size_t i = 0; i + 1 < samples.size(); ++i) {
      const UpSample& sample = samples[i];
      const UpSample& next = samples[i + 1];
      const Duration until = next.at - sample.at - step_ > step_ / 2 ? sample.at + step_ : next.at;
      if (!sample.is_up) add_downtime(name, sample.at, until, sample.line);
      const bool stays_down = gaps() == MissingSamples::unknown && !sample.is_up && !next.is_up;
      if (gaps() == MissingSamples::down || stays_down) add_downtime(name, until, next.at, sample.line);
      if (gaps() == MissingSamples::unknown) (stays_down ? bridged_s_ : missing_s_) += seconds(next.at - until);
    }
    const UpSample& end = samples.back();
    const Duration until = end.at + (has_up_ ? std::min(step_, last_ - end.at) : step_);
    if (!end.is_up) add_downtime(name, end.at, until, end.line);
    if (until < last_) absent_s_ += seconds(last_ - until);
    if (has_up_ && !end.is_up && ends_at(name, until)) log_.records.back().is_open = true;
  }

  void state_coverage() {
    if (!has_up_) {
      warn("all samples are 0, as in the query 'up == 0', so the file does not say how many elements were observed, or for how long");
      return;
    }
    const double all_s = static_cast<double>(log_.elements.size()) * seconds(last_ - first_);
    log_.coverage = {.elements = log_.elements.size(), .window = last_ - first_};
    log_.begin = first_;
    log_.observed = std::clamp(1 - (missing_s_ + absent_s_) / all_s, 1e-9, 1.0);
    const auto said = [](double s) { return analysis::human_time(s, 3); };
    if (missing_s_ > 0)
      warn(
          fmt::format("samples are missing for {} in all, and that time counts as not observed. A pod that does not exist has no samples. If the "
                      "elements were down then, use {}",
                      said(missing_s_), proposed(style_, "--gaps", "gaps", "down")));
    if (bridged_s_ > 0)
      warn(fmt::format("samples are missing for {} between two samples of 0, and that time counts as downtime. If the elements were up then, use {}",
                       said(bridged_s_), proposed(style_, "--gaps", "gaps", "up")));
    if (absent_s_ > 0)
      warn(
          fmt::format("some series begin late or end early, and {} in all count as not observed. If an element changed its address, name elements by "
                      "a stable label, with {}",
                      said(absent_s_), proposed_element(style_, "LABEL")));
  }

  // The time in which no series has a sample.
  double blind_seconds() const {
    std::vector<Duration> times;
    for (const UpSeries& series : series_)
      for (const UpSample& sample : series.samples) times.push_back(sample.at);
    std::sort(times.begin(), times.end());
    double sum = 0;
    for (std::size_t i = 1; i < times.size(); ++i)
      if (const Duration gap = times[i] - times[i - 1] - step_; gap > step_ / 2) sum += seconds(gap);
    return sum;
  }

  void warn_of_doubtful_downtime() {
    if (disputed_s_ > 0)
      warn(
          fmt::format("series of one element disagree for {} in all, and that time counts as uptime. If they are different targets, choose one kind "
                      "with a condition, or name elements with {}",
                      analysis::human_time(disputed_s_, 3), proposed_element(style_, "LABEL")));
    if (!never_up_.empty())
      warn(fmt::format("elements that are never up ({}), such as {}, count as down all the time. If they were retired, leave them out of the query",
                       never_up_.size(), quoted_cell(shortened(never_up_.front()), columns_.quoting)));
    if (const double blind_s = gaps() == MissingSamples::down && log_.elements.size() > 1 ? blind_seconds() : 0; blind_s > 0)
      warn(fmt::format("no series has samples for {}, and that counts as downtime of all elements. It may be an outage of Prometheus itself",
                       analysis::human_time(blind_s, 3)));
  }

  void warn_of_series() {
    for (const char* label : target_labels) {
      const std::set<std::string> values = values_of_label(label);
      const bool is_chosen = std::any_of(columns_.where.begin(), columns_.where.end(), [&](const auto& rule) { return rule.first == label; });
      if (values.size() < 2 || is_chosen) continue;
      warn(fmt::format("the series belong to {} {}s, and all count as elements of one kind. Choose one, as in {}", values.size(), label,
                       proposed_condition(style_, label, without_url(*values.rbegin(), columns_.quoting))));
      break;
    }
    for (const std::string& metric : values_of_label("__name__")) {
      if (metric.empty() || metric == "up" || metric == "probe_success" || metric.ends_with("_up")) continue;
      return warn(fmt::format("the metric {} is read like 'up': 1 means up, and 0 means down", quoted_cell(shortened(metric), columns_.quoting)));
    }
  }

  std::vector<UpSeries> series_;
  const IncidentColumns& columns_;
  SettingStyle style_;
  IncidentLog log_;
  Duration first_ = Duration::max(), last_{0}, step_{0};
  bool has_up_ = false;
  // Times without samples, summed over the elements: inside a series, between two samples of 0, and before or after a series.
  double missing_s_ = 0, bridged_s_ = 0, absent_s_ = 0;
  double disputed_s_ = 0;  // The time in which one series of an element says 0 and another says 1.
  std::vector<std::string> never_up_;
};

}  // namespace

bool is_prometheus_answer(const std::vector<JsonValue>& roots) {
  return !roots.empty() && (series_list(roots.front()) != nullptr || roots.front().find("errorType") != nullptr);
}

Result<IncidentLog> log_of_samples(const std::vector<JsonValue>& roots, const std::string& file, const IncidentColumns& columns, SettingStyle style) {
  auto series = read_all_series(roots, file, columns.quoting);
  if (!series) return fail(std::move(series.error()));
  return UpReader(*std::move(series), file, columns, style).read();
}

}  // namespace nines::scenarios
