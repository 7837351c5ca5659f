#include "models/world/clients/obstacles.hpp"

#include <algorithm>
#include <array>

#include "models/base/merge_runs.hpp"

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
    const double load = more * obstacle.weight;
    sum.load += load;
    sum.share += load * (share.first + per_s * seconds(edge.at - obstacle.start));
    sum.per_s += load * per_s;
    if (sum.count == 0) sum = {};
  }

  // Lets time pass, and returns the mean share of the commands that meet an obstacle. That share is a product
  // of three linear functions, for which Simpson's rule is exact. If only one of them changes, so is the midpoint.
  double pass(double span_s) {
    if (is_empty()) return 0;
    const auto changing = std::ranges::count_if(sums_, [](const Sum& sum) { return sum.per_s != 0; });
    const double middle = failing(span_s / 2);
    const double share = changing <= 1 ? middle : (failing(0) + 4 * middle + failing(span_s)) / 6;
    for (Sum& sum : sums_) sum.share += sum.per_s * span_s;
    return share;
  }
  double solved() const { return without_leaders(Kind::solved); }

 private:
  struct Sum {
    int count = 0;
    double load = 0;  // The same count, with each partition weighted by its load.
    double share = 0, per_s = 0;
  };
  const Sum& sum_of(Kind kind) const { return sums_[static_cast<std::size_t>(kind)]; }

  double without_leaders(Kind kind) const {
    return rules_.failing(std::max(0.0, sum_of(kind).load) / partitions_, sum_of(kind).count >= partitions_);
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

// The edges of obstacles in the order of time. Ends come first.
class Edges {
 public:
  Edges(const std::vector<Obstacle>& obstacles, Instant horizon) {
    starts_.reserve(obstacles.size());
    ends_.reserve(obstacles.size());
    for (std::uint32_t o = 0; o < obstacles.size(); ++o) {
      const Instant start = std::max(obstacles[o].start, Instant{}),
                    end = std::min(obstacles[o].end, horizon);
      if (start >= end) continue;
      starts_.push_back({start, 1, o});
      ends_.push_back({end, -1, o});
    }
    std::vector<Edge> scratch;
    const auto is_earlier = [](const Edge& a, const Edge& b) { return a.at < b.at; };
    merge_runs(starts_, scratch, is_earlier);
    merge_runs(ends_, scratch, is_earlier);
  }

  bool is_done() const { return ended_ == ends_.size(); }
  const Edge& next() const { return is_start_next() ? starts_[started_] : ends_[ended_]; }
  Edge take() { return is_start_next() ? starts_[started_++] : ends_[ended_++]; }

 private:
  bool is_start_next() const { return started_ < starts_.size() && starts_[started_].at < ends_[ended_].at; }

  std::vector<Edge> starts_, ends_;
  std::size_t started_ = 0, ended_ = 0;
};

clients::Ramp hit_by(const Obstacle& one) {
  return {one.failed.first + one.delayed.first, one.failed.last + one.delayed.last};
}

// Collects the intervals in which commands fail or wait. Obstacles that touch each other make one interval.
class Intervals {
 public:
  Intervals(std::uint16_t cluster, Record& record) : cluster_(cluster), record_(record) {}

  void begin(const Obstacle& one, Instant at) {
    if (one.failed.mean() > 0) {
      if (at > failed_until_) start_failing(at, one.mode);
      failed_until_ = std::max(failed_until_, one.end);
    }
    if (one.delayed.mean() > 0) {
      if (at > delayed_until_) start_delaying(at);
      delayed_until_ = std::max(delayed_until_, one.end);
    }
  }

  // `solved` is the part of the failing share that the solver calculates.
  void add(double span_s, double failing, double solved, double hit) {
    failed_.failed_s += failing * span_s;
    failed_.excess_s += std::max(0.0, failing - solved) * span_s;
    delayed_.delayed_s += (hit - failing) * span_s;
  }

  void finish() {
    start_failing(never, no_mode);
    start_delaying(never);
  }

 private:
  void start_failing(Instant at, std::uint16_t mode) {
    failed_.end = std::min(failed_until_, Instant{record_.horizon});
    if (failed_.failed_s > 0) record_.failed_commands.push_back(failed_);
    failed_ = {.cluster = cluster_, .start = at, .end = at, .mode = mode};
  }
  void start_delaying(Instant at) {
    delayed_.end = std::min(delayed_until_, Instant{record_.horizon});
    if (delayed_.delayed_s > 0) record_.delayed_commands.push_back(delayed_);
    delayed_ = {.cluster = cluster_, .start = at, .end = at};
  }

  std::uint16_t cluster_;
  Record& record_;
  FailedCommands failed_;
  DelayedCommands delayed_;
  Instant failed_until_ = long_ago, delayed_until_ = long_ago;
};

}  // namespace

void add_up(const std::vector<Obstacle>& obstacles, const clients::Rules& rules, std::uint16_t cluster,
            std::size_t partitions, Record& record) {
  Present failing(rules, partitions), hit(rules, partitions);  // A command that is hit fails or waits.
  Intervals intervals(cluster, record);
  Instant now{};
  int delaying = 0;  // The number of obstacles that delay commands.
  for (Edges edges(obstacles, Instant{record.horizon}); !edges.is_done();) {
    const Edge edge = edges.take();
    if (edge.at > now && !hit.is_empty()) {
      const double span_s = seconds(edge.at - now);
      const double failed = failing.pass(span_s), affected = hit.pass(span_s);
      intervals.add(span_s, failed, failing.solved(), delaying > 0 ? affected : failed);
    }
    now = edge.at;
    const Obstacle& one = obstacles[edge.obstacle];
    if (edge.sign > 0) intervals.begin(one, now);
    // Most obstacles are stretches of a silent server that overlap with nothing.
    const bool is_plain = edge.sign > 0 && one.kind == Kind::waiting && one.copies == 1 && now == one.start;
    if (is_plain && hit.is_empty() && edges.next().obstacle == edge.obstacle && edges.next().at == one.end) {
      now = edges.take().at;
      intervals.add(seconds(one.end - one.start), one.failed.mean(), 0, hit_by(one).mean());
      continue;
    }
    hit.change(one, hit_by(one), edge);
    if (one.failed.mean() > 0) failing.change(one, one.failed, edge);
    if (one.delayed.mean() > 0) delaying += edge.sign;
  }
  intervals.finish();
}

std::vector<double> hit_shares(const std::vector<Obstacle>& obstacles, const clients::Rules& rules,
                               std::size_t partitions, Instant from, Instant to, Duration step) {
  std::vector<double> shares(static_cast<std::size_t>(std::max<std::int64_t>(0, (to - from) / step)));
  Present hit(rules, partitions);
  Instant now{};
  for (Edges edges(obstacles, from + std::ssize(shares) * step); !edges.is_done();) {
    const Edge edge = edges.take();
    while (now < edge.at) {
      const std::int64_t index = now < from ? -1 : (now - from) / step;
      const Duration span = std::min(edge.at, from + (index + 1) * step) - now;
      const double hit_s = hit.pass(seconds(span)) * seconds(span);
      if (index >= 0) shares[static_cast<std::size_t>(index)] += hit_s / seconds(step);
      now += span;
    }
    const Obstacle& one = obstacles[edge.obstacle];
    hit.change(one, hit_by(one), edge);
  }
  return shares;
}

}  // namespace nines::world
