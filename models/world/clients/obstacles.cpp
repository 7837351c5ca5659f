#include "models/world/clients/obstacles.hpp"

#include <algorithm>
#include <array>

namespace nines::world {
namespace {

using Kind = Obstacle::Kind;

struct Edge {
  Instant at;
  int sign = 0;  // 1: the obstacle begins.
  std::uint32_t obstacle = 0;
};

// The obstacles that are there at one instant.
class Present {
 public:
  Present(const clients::Rules& rules, std::size_t partitions)
      : rules_(rules), partitions_(static_cast<int>(partitions)) {}

  bool is_empty() const { return count_ == 0; }

  void change(const Obstacle& obstacle, clients::Ramp share, const Edge& edge) {
    Sum& sum = sums_[static_cast<std::size_t>(obstacle.kind)];
    const double per_s =
        share.last == share.first ? 0 : (share.last - share.first) / seconds(obstacle.end - obstacle.start);
    const int more = edge.sign * obstacle.copies;
    count_ += more;
    sum.count += more;
    sum.share += more * (share.first + per_s * seconds(edge.at - obstacle.start));
    sum.per_s += more * per_s;
    if (sum.count == 0) sum = {};
  }

  // Lets time pass, and returns the mean share of the commands that meet an obstacle. That share is a product
  // of three linear functions, for which Simpson's rule is exact.
  double pass(double span_s) {
    if (is_empty()) return 0;
    if (std::ranges::all_of(sums_, [](const Sum& sum) { return sum.per_s == 0; })) return failing(0);
    const double share = (failing(0) + 4 * failing(span_s / 2) + failing(span_s)) / 6;
    for (Sum& sum : sums_) sum.share += sum.per_s * span_s;
    return share;
  }
  double solved() const { return without_leaders(Kind::solved); }

 private:
  struct Sum {
    int count = 0;
    double share = 0, per_s = 0;
  };
  const Sum& sum_of(Kind kind) const { return sums_[static_cast<std::size_t>(kind)]; }

  double without_leaders(Kind kind) const {
    return rules_.failing(static_cast<double>(sum_of(kind).count) / partitions_,
                          sum_of(kind).count >= partitions_);
  }
  double failing(double later_s) const {
    const auto share = [&](Kind kind) { return sum_of(kind).share + sum_of(kind).per_s * later_s; };
    const auto rest = [](double part) { return std::clamp(1 - part, 0.0, 1.0); };
    return 1 - rest(share(Kind::barrier)) * rest(share(Kind::waiting)) *
                   rest(share(Kind::unreached) + without_leaders(Kind::leaderless));
  }

  const clients::Rules& rules_;
  int partitions_;
  int count_ = 0;
  std::array<Sum, static_cast<std::size_t>(Kind::solved) + 1> sums_{};
};

std::vector<Edge> edges_of(const std::vector<Obstacle>& obstacles, Instant horizon) {
  std::vector<Edge> edges;
  edges.reserve(2 * obstacles.size());
  for (std::uint32_t o = 0; o < obstacles.size(); ++o) {
    const Instant start = std::max(obstacles[o].start, Instant{}), end = std::min(obstacles[o].end, horizon);
    if (start >= end) continue;
    edges.push_back({start, 1, o});
    edges.push_back({end, -1, o});
  }
  // Beginnings come first, so that obstacles that touch each other make one interval. The obstacles come in a
  // few runs that are almost in order, which a merge sort exploits.
  std::stable_sort(edges.begin(), edges.end(),
                   [](const Edge& a, const Edge& b) { return a.at != b.at ? a.at < b.at : a.sign > b.sign; });
  return edges;
}

}  // namespace

void add_up(const std::vector<Obstacle>& obstacles, const clients::Rules& rules, std::uint16_t cluster,
            std::size_t partitions, Record& record) {
  Present failing(rules, partitions), hit(rules, partitions);  // A command that is hit fails or waits.
  FailedCommands failed;
  DelayedCommands delayed;
  int delaying = 0;  // The number of obstacles that delay commands.
  Instant now{};
  for (const Edge& edge : edges_of(obstacles, Instant{record.horizon})) {
    if (edge.at > now && !hit.is_empty()) {
      const double span_s = seconds(edge.at - now);
      const double share = failing.pass(span_s);
      failed.failed_s += share * span_s;
      failed.excess_s += std::max(0.0, share - failing.solved()) * span_s;
      delayed.delayed_s += (hit.pass(span_s) - share) * span_s;
    }
    now = failed.end = delayed.end = edge.at;
    const Obstacle& one = obstacles[edge.obstacle];
    hit.change(one, {one.failed.first + one.delayed.first, one.failed.last + one.delayed.last}, edge);
    if (one.failed.mean() > 0) {
      if (failing.is_empty()) failed = {.cluster = cluster, .start = now, .end = now, .mode = one.mode};
      failing.change(one, one.failed, edge);
      if (failing.is_empty() && failed.failed_s > 0) record.failed_commands.push_back(failed);
    }
    if (one.delayed.mean() > 0) {
      if (delaying == 0) delayed = {.cluster = cluster, .start = now, .end = now};
      delaying += edge.sign;
      if (delaying == 0 && delayed.delayed_s > 0) record.delayed_commands.push_back(delayed);
    }
  }
}

std::vector<double> hit_shares(const std::vector<Obstacle>& obstacles, const clients::Rules& rules,
                               std::size_t partitions, Instant from, Instant to, Duration step) {
  std::vector<double> shares(static_cast<std::size_t>(std::max<std::int64_t>(0, (to - from) / step)));
  Present hit(rules, partitions);
  Instant now{};
  for (const Edge& edge : edges_of(obstacles, from + std::ssize(shares) * step)) {
    while (now < edge.at) {
      const std::int64_t index = now < from ? -1 : (now - from) / step;
      const Duration span = std::min(edge.at, from + (index + 1) * step) - now;
      const double hit_s = hit.pass(seconds(span)) * seconds(span);
      if (index >= 0) shares[static_cast<std::size_t>(index)] += hit_s / seconds(step);
      now += span;
    }
    const Obstacle& one = obstacles[edge.obstacle];
    hit.change(one, {one.failed.first + one.delayed.first, one.failed.last + one.delayed.last}, edge);
  }
  return shares;
}

}  // namespace nines::world
