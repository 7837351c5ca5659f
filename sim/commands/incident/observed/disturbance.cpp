#include "sim/commands/incident/observed/disturbance.hpp"

#include <algorithm>
#include <functional>
#include <queue>

#include <fmt/format.h>

namespace nines::scenarios {
namespace {

constexpr double warm_up_s = 5;  // Clients connect in this time, which is no long wait.

// Disturbed requests without a quiet time between them.
struct Burst {
  double from_s = 0, to_s = 0, lost_s = 0;
  bool is_notable = true;
};

std::vector<Burst> bursts_of(std::span<const DisturbedRequest> requests, double quiet_s) {
  std::vector<Burst> all;
  for (const DisturbedRequest& one : requests) {
    if (all.empty() || one.sent_s > all.back().to_s + quiet_s) all.push_back({one.sent_s, one.until_s});
    all.back().to_s = std::max(all.back().to_s, one.until_s);
    all.back().lost_s += one.lost_s;
  }
  constexpr double notable = 0.1;  // Of the largest.
  const double least_s = all.empty() ? 0 : notable * std::ranges::max(all, {}, &Burst::lost_s).lost_s;
  for (Burst& one : all) one.is_notable = one.lost_s >= least_s;
  return all;
}

// Healthy clusters also have an error or a slow answer now and then. A request counts if it kept its client
// waiting, or if another one and a hundredth of those around it were disturbed too.
std::vector<DisturbedRequest> without_strays(const std::vector<DisturbedRequest>& all,
                                             const Sampling& sampling) {
  constexpr double kept_waiting_s = 2;
  const double around_s = std::max({1.0, 3.5 * sampling.period_s, sampling.round_s()});
  const double least_s = 2 * around_s * std::min(0.01, 0.4 / sampling.clients);
  std::vector<DisturbedRequest> kept;
  std::size_t first = 0, last = 0;
  double lost_s = 0;
  for (const DisturbedRequest& one : all) {
    while (last < all.size() && all[last].sent_s <= one.sent_s + around_s) lost_s += all[last++].lost_s;
    while (all[first].sent_s < one.sent_s - around_s) lost_s -= all[first++].lost_s;
    if ((last - first > 1 && lost_s >= least_s) || one.until_s - one.sent_s > kept_waiting_s)
      kept.push_back(one);
  }
  return kept;
}

// More open requests than clients show that these do not wait for their answers.
bool are_more_open_than(std::size_t clients, const std::vector<DisturbedRequest>& all) {
  std::priority_queue<double, std::vector<double>, std::greater<>> ends_s;
  for (const DisturbedRequest& one : all) {
    while (!ends_s.empty() && ends_s.top() <= one.sent_s) ends_s.pop();
    ends_s.push(one.until_s);
    if (ends_s.size() > clients) return true;
  }
  return false;
}

double long_wait_in(const RequestLog& log) {
  constexpr double least_s = 0.5, times_the_median = 5;
  std::vector<double> latencies{0};
  for (const LoggedRequest& one : log.requests)
    if (!one.has_failed) latencies.push_back(one.latency_s);
  const auto median = latencies.begin() + std::ssize(latencies) / 2;
  std::ranges::nth_element(latencies, median);
  return std::max(least_s, times_the_median * *median);
}

class LogObserver {
 public:
  LogObserver(const RequestLog& log, const Sampling& known)
      : log_(log), last_sent_s_(std::max(1u, log.clients), -1) {
    seen_.requests = log.requests.size();
    seen_.late_s = long_wait_in(log);
    seen_.sampling.clients = log.clients > 0 ? log.clients : known.clients;
    seen_.sampling.servers = known.servers;
    seen_.end_s = log.requests.back().sent_s;
    collect();
    if (log.clients == 0 && are_more_open_than(known.clients, seen_.disturbed)) {
      seen_.has_shares = true;
      for (DisturbedRequest& one : seen_.disturbed)
        one.until_s = std::min(one.until_s, one.sent_s + seen_.sampling.period_s);
    }
    seen_.disturbed = without_strays(seen_.disturbed, seen_.sampling);
  }

  Observation finish(double window_s, std::optional<double> fault_at_s) {
    is_dated_ = fault_at_s.has_value();
    const std::optional<double> first_s = first_notable();
    seen_.fault_at_s = is_dated_ ? fault_at_s : first_s;
    const double origin_s = seen_.fault_at_s.value_or(0);
    seen_.end_s -= origin_s;
    for (double& last_s : last_sent_s_) last_s -= origin_s;
    for (DisturbedRequest& one : seen_.disturbed) {
      one.sent_s -= origin_s;
      one.until_s -= origin_s;
    }
    // Requests that are under way meet the fault too, and people note its time roughly.
    const double early_s = is_dated_ ? 2 : 0;
    const auto first = std::ranges::lower_bound(seen_.disturbed, -early_s, {}, &DisturbedRequest::sent_s);
    const std::span<const DisturbedRequest> before(seen_.disturbed.begin(), first),
        after(first, seen_.disturbed.end());
    seen_.figures = disturbance_of(after, seen_.sampling, window_s);
    for (const DisturbedRequest& one : after)
      if (one.has_failed && one.until_s == seen_.figures.recovery_s) seen_.blur_s = one.until_s - one.sent_s;
    seen_.doubt = doubt_about_start(before, after, window_s);
    if (!seen_.doubt.empty() && is_dated_ && first_s)
      seen_.doubt += fmt::format(" The first disturbance is at second {:.0f}.", *first_s);
    if (seen_.doubt.empty()) {
      const bool is_dense = seen_.requests >= std::size_t{10} * seen_.sampling.clients;
      seen_.doubt = doubt_about_end();
      seen_.is_cut_short = is_dense && !seen_.doubt.empty();
      if (!is_dense && seen_.doubt.empty())
        seen_.doubt = "Each client sent too few requests. Send two per second from each client.";
    }
    for (const Burst& one : bursts_of(after, seen_.sampling.quiet_s())) {
      constexpr double usual_return_s = 15;  // Leaders move back.
      const bool is_long =
          one.to_s - one.from_s > usual_return_s || (one.is_notable && one.to_s > seen_.end_s - 1);
      if (one.from_s > seen_.figures.recovery_s && is_long && !seen_.relapse_s) seen_.relapse_s = one.from_s;
    }
    return seen_;
  }

 private:
  // Goes backwards, because each request stands for the time until its client's next one.
  void collect() {
    std::vector<double> next_s = last_sent_s_;
    const auto senders = static_cast<double>(next_s.size());
    double served_s = 0, served = 0, waits = 0, overtaken = 0;
    for (std::size_t i = log_.requests.size(); i-- > 0;) {
      const LoggedRequest& one = log_.requests[i];
      const double gap_s = std::max(0.0, next_s[one.client] - one.sent_s);
      next_s[one.client] = one.sent_s;
      last_sent_s_[one.client] = std::max(last_sent_s_[one.client], one.sent_s);
      const bool is_late = one.latency_s > seen_.late_s && one.sent_s >= warm_up_s;
      if (!one.has_failed && !is_late) {
        served_s += gap_s;
        ++served;
        continue;
      }
      ++(one.has_failed ? seen_.failed : seen_.late);
      waits += is_late ? 1 : 0;
      overtaken += is_late && gap_s < 0.9 * one.latency_s ? 1 : 0;
      longest_failure_s_ = std::max(longest_failure_s_, one.has_failed ? one.latency_s : 0);
      // Without names, nothing says that the client has sent again.
      const double until_s = one.sent_s + (log_.clients > 0 ? std::min(one.latency_s, gap_s) : one.latency_s);
      seen_.disturbed.push_back({one.sent_s, until_s, gap_s / senders, one.has_failed});
    }
    std::ranges::reverse(seen_.disturbed);
    seen_.sampling.period_s =
        std::max(1e-3, served_s / std::max(1.0, served) * seen_.sampling.clients / senders);
    seen_.has_shares = waits == 0 || (log_.clients > 0 && overtaken >= waits / 2);
  }

  std::optional<double> first_notable() const {
    const std::vector<Burst> bursts = bursts_of(seen_.disturbed, seen_.sampling.quiet_s());
    if (seen_.disturbed.size() < 2) return std::nullopt;
    return std::ranges::find(bursts, true, &Burst::is_notable)->from_s;
  }

  std::string doubt_about_start(std::span<const DisturbedRequest> before,
                                std::span<const DisturbedRequest> after, double window_s) const {
    constexpr double tolerated = 0.005;
    if (log_.requests.front().has_failed && 2 * seen_.failed > seen_.requests)
      return "Most requests fail, including the first one. If they actually succeeded, list their result "
             "values with --success.";
    if (!seen_.fault_at_s || after.empty() || after.front().sent_s > seen_.sampling.quiet_s())
      return fmt::format("The log shows no fault{}. Hardly any request fails or waits longer than {:.2g} s.",
                         is_dated_ ? " at that time" : "", seen_.late_s);
    if (*seen_.fault_at_s < 2 * warm_up_s)
      return "Requests fail or wait in the first 10 s of the log. Let the clients run for a minute before "
             "the fault. If a result such as 404 is not a failure, list all successful results with "
             "--success.";
    double lost_s = 0;
    for (const DisturbedRequest& one : before) lost_s += one.lost_s;
    if (before.size() > 1 && lost_s > tolerated * *seen_.fault_at_s)
      return fmt::format("{} requests fail or wait before the fault.", before.size());
    const std::vector<Burst> bursts = bursts_of(after, seen_.sampling.quiet_s());
    const Burst largest = std::ranges::max(bursts, {}, &Burst::lost_s);
    const bool is_return = largest.from_s > window_s - warm_up_s && largest.from_s < window_s + 60;
    if (is_dated_ || is_return || largest.lost_s <= bursts.front().lost_s) return {};
    return fmt::format(
        "Requests start to fail or wait at second {:.0f}, and get worse at second {:.0f}. Use --fault-at "
        "TIME to say when the fault began.",
        *seen_.fault_at_s, *seen_.fault_at_s + largest.from_s);
  }

  // Requests that are still open at the end are not in the log.
  std::string doubt_about_end() const {
    const double recovery_s = seen_.figures.recovery_s, quiet_s = seen_.sampling.quiet_s();
    if (seen_.end_s < recovery_s + quiet_s + longest_failure_s_)
      return fmt::format(
          "The log ends too early. It stops {:.0f} s after the fault, before it shows that the clients have "
          "recovered.",
          seen_.end_s);
    const auto gone = std::ranges::count_if(
        last_sent_s_, [&](double last_s) { return last_s > -quiet_s && last_s <= recovery_s; });
    return gone == 0 ? ""
                     : fmt::format(
                           "The log ends too early for {} of the clients, which may still be waiting. Give "
                           "each request a timeout.",
                           gone);
  }

  const RequestLog& log_;
  std::vector<double> last_sent_s_;  // By client.
  double longest_failure_s_ = 0;
  bool is_dated_ = false;  // By the user.
  Observation seen_;
};

}  // namespace

double Sampling::round_s() const { return (servers + 0.5) * period_s; }

double Sampling::quiet_s() const { return std::max({5.0, 4 * period_s, round_s()}); }

Disturbance disturbance_of(std::span<const DisturbedRequest> requests, const Sampling& sampling,
                           double window_s) {
  if (requests.empty() || requests.front().sent_s >= window_s) return {};
  const std::vector<Burst> bursts = bursts_of(requests, sampling.quiet_s());
  Disturbance all{.recovery_s = bursts.front().to_s};
  for (const Burst& one : bursts)
    if (one.is_notable && one.from_s < window_s - sampling.quiet_s()) all.recovery_s = one.to_s;
  for (const DisturbedRequest& one : requests) all.lost_s += one.sent_s < window_s ? one.lost_s : 0;
  return all;
}

Observation observation_of(const RequestLog& log, double window_s, std::optional<double> fault_at_s,
                           const Sampling& known) {
  return LogObserver(log, known).finish(window_s, fault_at_s);
}

}  // namespace nines::scenarios
