#include "sim/commands/incident/observed/agreement.hpp"

#include <algorithm>
#include <cmath>
#include <optional>

#include <fmt/format.h>

#include "analysis/report/words.hpp"
#include "scenarios/reader/schema/product_rules.hpp"

namespace nines::scenarios {
namespace {

// A time in the scenario that makes the recovery longer, and its plausible values.
struct Knob {
  std::string path;
  double least_s = 1, most_s = 3600;
};

class SettingSearch {
 public:
  SettingSearch(const Source& source, const Drill& drill, const Observation& seen)
      : source_(source), drill_(drill), seen_(seen) {}

  std::optional<FittedSetting> fit(Knob knob) const {
    constexpr double precise = 1.03;
    constexpr int few_histories = 4;
    const double wanted_s = seen_.figures.recovery_s - seen_.blur_s / 2;
    const double least_s = knob.least_s;
    while (knob.most_s > precise * knob.least_s) {
      const double middle_s = std::sqrt(knob.least_s * knob.most_s);
      const auto tried = with(knob.path, middle_s, few_histories);
      (tried && tried->expected(seen_.sampling).recovery.median_s >= wanted_s ? knob.most_s : knob.least_s) =
          middle_s;
    }
    if (knob.least_s == least_s) return std::nullopt;  // Any shorter time would do as well.
    const double digit = knob.most_s < 10 ? 0.1 : 1, value_s = digit * std::round(knob.most_s / digit);
    const auto best = with(knob.path, value_s, DrillForecast::usual_histories);
    if (!best) return std::nullopt;
    const DrillVerdict verdict = verdict_on(seen_, *best, drill_);
    const bool is_near = std::fabs(verdict.expected.recovery.median_s - wanted_s) < 0.2 * wanted_s + 1;
    if (verdict.agreement != Agreement::agrees || !is_near) return std::nullopt;
    return FittedSetting{knob.path, value_s,
                         knob.path.starts_with("client.") ? seconds(best->timer().most) : 0};
  }

 private:
  // Absent if the product refuses the value.
  std::optional<DrillForecast> with(const std::string& path, double value_s, int histories) const {
    const Cluster& cluster = source_.scenario().clusters[drill_.incident.cluster];
    const Source::Loaded changed =
        source_.with({{cluster.path + '.' + path, fmt::format("{:.1f}s", value_s)}});
    if (!changed) return std::nullopt;
    return DrillForecast(changed->scenario(), drill_, histories);
  }

  const Source& source_;
  const Drill& drill_;
  const Observation& seen_;
};

// A longer log could only add to the figures, so those above their ranges already decide.
DrillVerdict verdict_on_beginning(const Observation& seen, const Expected& expected) {
  const auto [recovery_s, lost_s] = seen.figures;
  if (recovery_s - seen.blur_s > expected.recovery.high_s)
    return {Agreement::differs,
            "Requests still failed or waited after " + analysis::time_said(recovery_s) +
                ", which is later than predicted. The log does not show the recovery.",
            expected};
  if (seen.has_shares && lost_s > expected.lost.high_s)
    return {Agreement::differs,
            "More requests were affected than predicted, although the log does not show the recovery.",
            expected};
  return {Agreement::undecided, seen.doubt, expected};
}

}  // namespace

const char* word(Agreement agreement) {
  return agreement == Agreement::agrees    ? "agrees"
         : agreement == Agreement::differs ? "differs"
                                           : "undecided";
}

std::string headline_of(Agreement agreement) {
  if (agreement == Agreement::undecided) return "? The comparison is undecided.";
  return agreement == Agreement::agrees ? "✓ The log agrees with the forecast."
                                        : "✗ The log differs from the forecast.";
}

DrillVerdict verdict_on(const Observation& seen, const DrillForecast& forecast, const Drill& drill) {
  using enum Agreement;
  const Expected expected = forecast.expected(seen.sampling);
  if (seen.is_cut_short) return verdict_on_beginning(seen, expected);
  if (!seen.doubt.empty()) return {undecided, seen.doubt, expected};
  const auto [recovery_s, lost_s] = seen.figures;
  const std::string recovered = "The clients recovered after " + analysis::time_said(recovery_s);
  if (recovery_s - seen.blur_s > expected.recovery.high_s)
    return {differs, recovered + ", later than predicted.", expected};
  if (recovery_s < expected.recovery.low_s)
    return {differs, recovered + ", sooner than predicted.", expected};
  if (seen.has_shares && (lost_s > expected.lost.high_s || lost_s < expected.lost.low_s))
    return {differs,
            fmt::format("{} requests were affected than predicted.",
                        lost_s > expected.lost.high_s ? "More" : "Fewer"),
            expected};
  const double stay_s = std::min(drill.fault_s(), seconds(forecast.timer().least));
  if (forecast.share_of_victims() > 0 && recovery_s + seen.sampling.period_s < stay_s / 2)
    return {undecided,
            recovered +
                ". It is possible that none of them was connected to the victim. Repeat the drill with more "
                "clients.",
            expected};
  if (seen.relapse_s)
    return {undecided,
            fmt::format("{}, but requests fail or wait again {:.0f} s after the fault began.", recovered,
                        *seen.relapse_s),
            expected};
  constexpr double usual_timeout_s = 11;
  if (seen.blur_s > std::max(usual_timeout_s, expected.recovery.median_s / 2))
    return {undecided,
            fmt::format("Clients waited {:.0f} s for a timeout, which hides when they could have recovered. "
                        "Use a timeout of 5 s.",
                        seen.blur_s),
            expected};
  const char* const but =
      recovery_s > expected.recovery.high_s ? " if the wait for their last timeout is excluded" : "";
  return {agrees, recovered + ", which is within the predicted range" + but + '.', expected};
}

std::vector<FittedSetting> fitting_settings(const Source& source, const Drill& drill,
                                            const Observation& seen) {
  const Cluster& cluster = source.scenario().clusters[drill.incident.cluster];
  const Product& product = product_of(cluster);
  const SettingSearch search(source, drill, seen);
  std::vector<FittedSetting> all;
  const auto add = [&](const Knob& knob) {
    if (const auto fitted = search.fit(knob)) all.push_back(*fitted);
  };
  if (product.has_timers_of_library()) {
    const ClientLibrary& library = *product.client.library;
    for (const ClientLibrary::Option& option : library.options)
      if (library.notices.factors.contains(option.name) || library.reconnect.factors.contains(option.name))
        add({"client.options." + option.name, std::max(1.0, seconds(option.least))});
  }
  if (drill.scope == failure::Scope::region) add({"client.via.failsOverAfter"});
  if (all.empty() && drill.symptom() != world::Symptom::closed) add({"client.keepAlive"});
  const double election_s = seconds(cluster.profile.election_timeout);
  if (product.in_sync)
    add({"inSync.session", 1, 120});
  else if (!product.fixed_timers)
    add({"raft.electionTimeout", election_s / 5, 10 * election_s});
  return all;
}

}  // namespace nines::scenarios
