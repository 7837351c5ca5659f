#include "sim/commands/explain/repair/search.hpp"

#include <algorithm>
#include <cmath>
#include <cstring>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/detail/verdict.hpp"
#include "analysis/report/words.hpp"
#include "scenarios/reader/catalog/clouds.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/text/strings.hpp"
#include "scenarios/reader/text/quantity.hpp"
#include "scenarios/reader/translate/cannot_work.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/support.hpp"
#include "sim/commands/explain/remedy.hpp"
#include "sim/commands/explain/repair/deciding.hpp"
#include "sim/commands/explain/repair/scenario_keys.hpp"
#include "sim/run/bill/cost_answer.hpp"

namespace nines::scenarios::repair {
namespace {

using Settings = std::vector<Setting>;

// Multiples and fractions of an amount such as "128Gi", the nearest first.
std::vector<std::string> other_amounts(const std::string& written) {
  const std::size_t digits = std::min(written.size(), written.find_first_not_of("0123456789."));
  const double number = read_number(written.substr(0, digits)).value_or(0);
  const std::string unit = written.substr(digits);
  std::vector<std::string> all;
  const auto add = [&](double other) {
    const std::string text = fmt::format("{:.0f}{}", std::ceil(other), unit);
    if (text != written && std::ranges::count(all, text) == 0) all.push_back(text);
  };
  if (number <= 0) return all;
  if (unit.empty()) add(number + 1);
  for (const double times : {1.5, 2.0, 3.0, 4.0, 6.0, 8.0, 12.0, 16.0, 32.0, 64.0, 128.0, 512.0})
    add(times * number);
  if (unit.empty()) add(number - 1);
  for (const double part : {2, 4, 8}) add(number / part);
  return all;
}

// More brokers help only with partitions for them. Whole multiples keep the zones even.
void add_larger_clusters(const Cluster& cluster, std::vector<Settings>& all) {
  if (product_of(cluster).is_one_group) return;
  all.push_back({{"brokers", std::to_string(cluster.brokers + 1)}});
  for (const int times : {2, 3, 4, 6, 8, 12, 16, 24}) {
    const int brokers = times * cluster.brokers;
    Settings& change = all.emplace_back(Settings{{"brokers", std::to_string(brokers)}});
    if (cluster.partitions < brokers) change.push_back({"partitions", std::to_string(brokers)});
  }
}

// The values to try for one of the design's own fields.
std::vector<std::string> values_of_field(const std::string& field, const Source& source) {
  const Scenario& scenario = source.scenario();
  const Cluster& cluster = scenario.clusters.front();
  if (field == "partitions") return other_amounts(std::to_string(cluster.partitions));
  if (field == "replicas") return {"3", "4", "5"};
  if (field == "machine" && scenario.prices) return steady_machine_types(*scenario.prices);
  if (field != "product") return {};
  std::string newest;
  for (const ProfileEntry& entry : source.catalogs().profiles) {
    const std::string& name = entry.aliases.empty() ? entry.profile.name : entry.aliases.front();
    const bool is_same = product_or_default(entry.product).words.name == product_of(cluster).words.name;
    if (is_same && ::strverscmp(name.c_str(), newest.c_str()) > 0) newest = name;
  }
  return newest.empty() ? std::vector<std::string>() : std::vector{newest};
}

std::vector<Settings> changes_of(const std::vector<std::string>& keys, const Source& source) {
  std::vector<Settings> all;
  for (const std::string& key : keys) {
    if (key == "brokers") add_larger_clusters(source.scenario().clusters.front(), all);
    for (const std::string& value : values_of_field(key, source))
      all.push_back({{key == "product" ? "cluster.profile" : key, value}});
  }
  for (const ScenarioKey& key : keys_at(source, keys)) {
    for (const std::string& word : key.words) all.push_back({{key.path, word}});
    const std::string& written = key.written.empty() ? key.usual : key.written;
    for (const std::string& value : other_amounts(written.empty() ? "1" : written))
      all.push_back({{key.path, value}});
  }
  return all;
}

// A design, and what is wrong with it by the checks that need no sampling.
struct Attempt {
  Source source;
  Settings settings{};
  std::vector<analysis::Alarm> obstacles{};
  double harm = 0;
  std::optional<double> price{};
  std::size_t unpriced = 0;  // Items that the price lacks.
};

class RepairSearch {
 public:
  RepairSearch(const Source& source, const analysis::Report& report) : source_(source) {
    using enum analysis::Alarm::Kind;
    for (const analysis::Alarm& alarm : report.alarms) {
      first_subjects_.insert(alarm.subjects.begin(), alarm.subjects.end());
      needs_reserve_ = needs_reserve_ || alarm.kind == too_small || alarm.kind == often_overloaded;
    }
  }

  // Each round takes the change that removes the most, and of those the cheapest.
  std::optional<Settings> settings() const {
    constexpr int most_rounds = 5;
    std::optional<Attempt> now = examined({});
    for (int round = 0; round < most_rounds && now && now->harm > 0; ++round) now = improved(*now);
    if (!now || now->harm > 0 || now->settings.empty()) return std::nullopt;
    return now->settings;
  }

 private:
  std::optional<Attempt> examined(const Settings& settings) const {
    const Source::Loaded source = source_.with(settings);
    if (!source) return std::nullopt;
    const Evaluation design = Evaluator().evaluate(*source);
    Attempt attempt{*source, settings,       obstacles_of(design.scenario(), design.world()),
                    0,       design.price(), design.costs().missing().size()};
    for (std::size_t c = 0; c < design.scenario().clusters.size(); ++c) {
      for (analysis::Alarm& alarm : support_alarms(design.scenario(), design.world(), c))
        attempt.obstacles.push_back(std::move(alarm));
      add_overload(design, c, attempt);
    }
    std::erase_if(attempt.obstacles,
                  [](const analysis::Alarm& one) { return one.kind == analysis::Alarm::Kind::conditional; });
    // A new obstacle counts less, because it may be a step on the way: a larger disk needs more volumes.
    for (const analysis::Alarm& alarm : attempt.obstacles)
      for (const std::string& subject : alarm.subjects)
        attempt.harm += first_subjects_.contains(subject) ? 1 : 0.75;
    return attempt;
  }

  void add_overload(const Evaluation& design, std::size_t index, Attempt& attempt) const {
    const Cluster& cluster = design.scenario().clusters[index];
    if (cluster.load.is_assumed || demand_of(cluster) <= 0) return;
    double use = std::max(demand_of(cluster), cluster.load.peak_per_s) / design.capacity(index);
    if (needs_reserve_) use = std::max(use, demand_of(cluster) / design.always_carried(index));
    if (use <= 1) return;
    attempt.harm += 1 + std::log2(use);
    attempt.obstacles.push_back({analysis::Alarm::Kind::too_small, cluster.name, {}});
  }

  std::optional<Attempt> improved(const Attempt& now) const {
    std::set<std::string> keys;
    for (const analysis::Alarm& alarm : now.obstacles)
      for (const std::string& key : keys_of_alarm(alarm, now.source.scenario()).remedies) keys.insert(key);
    std::optional<Attempt> best;
    for (const Settings& change : changes_of({keys.begin(), keys.end()}, now.source)) {
      Settings settings = now.settings;
      std::erase_if(settings, [&](const Setting& one) {
        return std::ranges::count(change, one.path, &Setting::path) > 0;
      });
      settings.insert(settings.end(), change.begin(), change.end());
      std::optional<Attempt> next = examined(settings);
      if (!next || next->harm >= now.harm || (now.price && !next->price)) continue;
      const auto rank = [](const Attempt& one) { return std::tuple(one.harm, one.unpriced, one.price); };
      if (!best || rank(*next) < rank(*best)) best = std::move(next);
    }
    return best;
  }

  const Source& source_;
  std::set<std::string> first_subjects_;
  bool needs_reserve_ = false;  // For brokers that are down, and leaders that have moved.
};

}  // namespace

std::optional<Repair> repair_of(const Source& source, const Variants& variants, const Request& request) {
  const analysis::Report& report = variants.base().report();
  if (variants.base().stop() != Stop::budget || analysis::verdict_of(report).obstacles.empty())
    return std::nullopt;
  const std::optional<Settings> settings = RepairSearch(source, report).settings();
  if (!settings) return std::nullopt;
  const Source changed = source.with(*settings).value();
  const Variants repaired(Evaluator().evaluate(changed, request), request, changed);
  const analysis::DesignVerdict verdict = analysis::verdict_of(repaired.base().report());
  if (!verdict.obstacles.empty()) return std::nullopt;

  std::vector<std::string> words;
  for (const Setting& setting : *settings)
    words.push_back(lowered(key_label(setting.path)) + " to " + setting.value);
  Improvement change{.what = "set " + analysis::listed(words),
                     .settings = *settings,
                     .per_month = variants.extra_price(repaired.base())};
  const std::optional<Improvement> remedy = remedy_of(repaired, source.catalogs());
  if (!remedy) return Repair{std::move(change), verdict.is_ruled_out()};
  change.what += ", and " + remedy->what;
  change.kind = remedy->kind;
  change.settings.insert(change.settings.end(), remedy->settings.begin(), remedy->settings.end());
  if (change.per_month) *change.per_month += remedy->per_month.value_or(0);
  return Repair{std::move(change)};
}

}  // namespace nines::scenarios::repair
