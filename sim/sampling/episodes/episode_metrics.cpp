#include "sim/sampling/episodes/episode_metrics.hpp"

#include <algorithm>
#include <cmath>
#include <map>

#include "analysis/stats/capabilities.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "models/world/in_sync/named_topics.hpp"

namespace nines::analysis {
namespace {

// The share of a part in a whole. The errors of the part and of the rest are taken to be independent.
Estimate sampled_share(const SampledRate& part, const SampledRate& whole, const std::string& method) {
  const Interval own = part.interval();
  if (part.value <= 0)
    return {{}, {}, own.high > 0 ? std::optional(own.high / (own.high + whole.value)) : std::nullopt, "no outage seen in " + method};
  const Interval all = whole.interval();
  const double share = std::min(1.0, part.value / whole.value);
  // The rest is at most as uncertain as the whole.
  const double below = std::hypot((1 - share) * (part.value - own.low), share * (all.high - whole.value)) / whole.value;
  const double above = std::hypot((1 - share) * (own.high - part.value), share * (whole.value - all.low)) / whole.value;
  return {share, std::max(0.0, share - below), std::min(1.0, share + above), "ratio of gamma intervals, " + method};
}

// Time and number are not negatively correlated, so adding their relative errors as if they were independent is cautious.
Estimate sampled_length(const Estimate& time, const Estimate& number, const std::string& method) {
  if (!(time.low > 0 && number.low > 0)) return {{}, {}, {}, "too few quorum losses in " + method};
  const auto factor = [](double a, double b) { return std::exp(std::hypot(std::log(a), std::log(b))); };
  const double mean = *time.value / *number.value;
  return {mean, mean / factor(*time.low / *time.value, *number.high / *number.value),
          mean * factor(*time.high / *time.value, *number.low / *number.value), "ratio of gamma intervals, " + method};
}

class EpisodeMetrics {
 public:
  EpisodeMetrics(const EpisodeEstimates& estimates, Metrics& metrics) : estimates_(estimates), end_(metrics.data() + metrics.size()) {
    for (Metric& metric : metrics) by_name_.emplace(metric.name, &metric);
  }

  void put_cluster(std::size_t c) {
    using enum Measure::Kind;
    const Layout& layout = estimates_.layout();
    const std::string at = layout.clusters.size() > 1 ? layout.clusters[c].name + '.' : "";
    put_falling(at + named::uptime_all, {down, c}, uptime_of);
    put_falling(at + named::nines, {down, c}, nines_of);
    put(at + named::downtime, share_of_time({down, c}), seconds(year) / 60);
    put_falling(at + named::uptime_mean, {down_mean, c}, uptime_of);
    put_falling(at + named::uptime_any, {down_every, c}, uptime_of);
    put_falling(at + named::requests_succeeded, {failed_requests, c}, uptime_of);
    for (std::size_t z = 0; z < layout.zones.size(); ++z) put_falling(at + "client." + layout.zones[z] + ".uptime", {client_down, c, z}, uptime_of);
    put_quorum(at + "quorum_loss.", {quorum_time_mean, c}, {quorum_losses_mean, c});
    put_quorum(at + "quorum_loss.cluster.", {quorum_time, c}, {quorum_losses, c});
    put(at + named::data_loss, estimates_.estimate({data_losses, c}), seconds(year));
    put_topics(at, c);
    const SampledRate whole = estimates_.rate({down, c});
    for (std::size_t m = 0; m < layout.modes.size() && whole.value > 0; ++m)
      put(at + named::downtime_share + layout.modes[m], sampled_share(estimates_.rate({down_by_mode, c, m}), whole, estimates_.method()));
  }

  void put_capability(std::size_t index) {
    const world::Options& options = estimates_.options();
    const std::string name = name_of(options, options.services.capabilities[index], "capability.");
    const auto uptime = by_name_.find(name + ".uptime");
    if (uptime == by_name_.end()) return;
    put_falling(uptime->first, {Measure::Kind::capability_down, index}, uptime_of);
    const double whole = estimates_.rate({Measure::Kind::capability_down, index}).value;
    std::map<std::string, double> parts;
    std::size_t number = 0;
    for (const auto* modes : {&options.modes, &options.services.modes})
      for (const failure::Mode& mode : *modes) parts[mode.name] += estimates_.rate({Measure::Kind::capability_by_mode, index, number++}).value;
    const std::string shares = name + ".share.";
    std::vector<Cause> causes;
    for (const auto& [mode, part] : parts) {
      const std::optional<double> share = part > 0 ? std::optional(std::min(1.0, part / whole)) : std::nullopt;
      put(shares + mode, {share, {}, {}, estimates_.method() + ", no interval"});
      if (share) causes.push_back({mode, *share});
    }
    std::stable_sort(causes.begin(), causes.end(), [](const Cause& a, const Cause& b) { return a.share > b.share; });
    uptime->second->detail = three_of(causes);
    // The shares follow the uptime, the largest first.
    Metric* const first = uptime->second + 1;
    Metric* const last = std::find_if(first, end_, [&](const Metric& one) { return !one.name.starts_with(shares); });
    std::stable_sort(first, last, [](const Metric& a, const Metric& b) { return a.value > b.value; });
  }

 private:
  Estimate share_of_time(const Measure& measure) const {
    Estimate share = estimates_.estimate(measure);
    for (std::optional<double>* part : {&share.value, &share.low, &share.high})
      if (*part > 1) *part = 1;
    return share;
  }

  void put(const std::string& name, const Estimate& estimate, double factor = 1) {
    const auto found = by_name_.find(name);
    if (found == by_name_.end()) return;
    const auto scaled = [&](std::optional<double> value) { return value ? std::optional(*value * factor) : std::nullopt; };
    Metric& metric = *found->second;
    metric.value = scaled(estimate.value);
    metric.low = scaled(estimate.low);
    metric.high = scaled(estimate.high);
    metric.method = estimate.method;
  }

  // For a metric that falls when the share of time rises.
  void put_falling(const std::string& name, const Measure& measure, double (*of_share)(double)) {
    const Estimate share = share_of_time(measure);
    const auto mapped = [&](std::optional<double> value) { return value > 0 ? std::optional(of_share(*value)) : std::nullopt; };
    put(name, {mapped(share.value), mapped(share.high), mapped(share.low), share.method});
  }

  void put_topics(const std::string& at, std::size_t cluster) {
    const std::span<const world::NamedTopic> topics = world::in_sync::named_topics(estimates_.options().clusters[cluster]);
    for (std::size_t t = 0; t < topics.size(); ++t) {
      const std::string& name = topics[t].name;
      put_falling(at + topic_uptime(name), {Measure::Kind::topic_down, cluster, t}, uptime_of);
      put(at + topic_data_loss(name), estimates_.estimate({Measure::Kind::topic_data_losses, cluster, t}), seconds(year));
    }
  }

  void put_quorum(const std::string& prefix, const Measure& time, const Measure& number) {
    const Estimate fraction = share_of_time(time), per_s = estimates_.estimate(number);
    put(prefix + "fraction", fraction);
    put(prefix + "per_year", per_s, seconds(year));
    put(prefix + "mean", sampled_length(fraction, per_s, estimates_.method()));
  }

  const EpisodeEstimates& estimates_;
  Metric* end_;
  std::map<std::string, Metric*> by_name_;
};

}  // namespace

void put_episodes(const EpisodeEstimates& estimates, Metrics& metrics) {
  EpisodeMetrics writer(estimates, metrics);
  for (std::size_t c = 0; c < estimates.layout().clusters.size(); ++c) writer.put_cluster(c);
  for (std::size_t c = 0; c < estimates.options().services.capabilities.size(); ++c) writer.put_capability(c);
}

std::map<std::string, double> request_losses(const EpisodeEstimates& estimates, std::size_t cluster) {
  const auto rate_of = [&](std::size_t mode) { return estimates.rate({Measure::Kind::failed_by_mode, cluster, mode}).value; };
  std::map<std::string, double> shares{{estimates.layout().modes.back(), rate_of(world::no_mode)}};
  std::size_t mode = 0;
  for (const std::string& name : failure_names(estimates.options())) shares[name] += rate_of(mode++);
  return shares;
}

}  // namespace nines::analysis
