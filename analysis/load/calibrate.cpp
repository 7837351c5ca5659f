#include "analysis/load/calibrate.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

#include <Eigen/Dense>

#include "analysis/stats/interval.hpp"
#include "models/base/check.hpp"

namespace nines::analysis {

Line fit_line(std::span<const double> x, std::span<const double> y) {
  SIM_CHECK(x.size() == y.size() && x.size() >= 2, "a line needs two points, each with two coordinates");
  const auto n = static_cast<double>(x.size());
  Line line;
  line.points = static_cast<int>(x.size());
  double height = 0;  // Of the line at its centre.
  for (std::size_t i = 0; i < x.size(); ++i) {
    line.centre += x[i] / n;
    height += y[i] / n;
  }
  double common = 0;
  for (std::size_t i = 0; i < x.size(); ++i) {
    line.spread += (x[i] - line.centre) * (x[i] - line.centre);
    common += (x[i] - line.centre) * (y[i] - height);
  }
  SIM_CHECK(line.spread > 0, "a line needs two different places");
  line.slope = common / line.spread;
  line.at_zero = height - line.slope * line.centre;
  double squares = 0;
  for (std::size_t i = 0; i < x.size(); ++i) {
    line.residuals.push_back(y[i] - line.at(x[i]));
    squares += line.residuals.back() * line.residuals.back();
  }
  if (line.points > 2) line.noise = std::sqrt(squares / (n - 2));
  return line;
}

Prediction predict(const Line& line, double x, double confidence) {
  const double value = line.at(x);
  if (line.points < 3) return {value, -std::numeric_limits<double>::infinity(), std::numeric_limits<double>::infinity()};
  const double off = x - line.centre;
  const double deviation = line.noise * std::sqrt(1 + 1.0 / line.points + off * off / line.spread);
  const double freedom = line.points - 2;  // Student's law of one value more has it.
  const Interval interval = student(value, deviation * std::sqrt(freedom + 1), static_cast<std::uint64_t>(line.points) - 1, confidence);
  return {value, interval.low, interval.high};
}

workload::Deployment ClosedLoopFit::deployment(double rtt_s) const {
  workload::Deployment d;
  d.service.bytes = set_up.bytes;
  d.service.request_bytes = set_up.bytes;
  d.service.leader_s = each_s;
  d.service.leader_batch_s = batch_s;
  d.replication = {.window = 512, .batch_bytes = 1 << 20, .leader_flush = workload::LeaderFlush::beside, .follower_flush = true};
  workload::Machine machine;
  machine.cores = 1;
  machine.cap = 1;
  machine.flush = Law::fixed(from_seconds(set_up.flush_s));
  const auto n = static_cast<std::uint16_t>(set_up.replicas);
  const Duration one_way = from_seconds(rtt_s / 2);
  workload::Partition partition;
  for (std::uint16_t b = 0; b < n; ++b) {
    d.machines.push_back(machine);
    d.machine_of.push_back(b);
    d.zone_of.push_back(0);
    d.region_of.push_back(0);
    partition.brokers.push_back(b);
    for (std::uint16_t to = 0; to < n; ++to) {
      const Duration link = b == to ? Duration{0} : one_way;
      d.links.push_back({.minimum = link, .maximum = link});
    }
  }
  d.partitions.push_back(partition);
  d.entrance = workload::Entrance::leader;
  d.client_link.minimum = d.client_link.maximum = from_seconds(rest_s / 2);
  return d;
}

Latency ClosedLoopFit::loop(int clients, double rtt_s) const {
  const workload::Deployment d = deployment(rtt_s);
  return closed_loop(d, healthy(d), clients);
}

namespace {

// With these costs the rest is what one client's latency leaves.
void set_rest(ClosedLoopFit& fit) {
  fit.rest_s = 0;
  fit.rest_s = std::max(0.0, fit.unloaded_s - fit.loop(1).mean_s);
}

// log(fitted / measured throughput) of every row.
Eigen::VectorXd misses(ClosedLoopFit& fit, std::span<const ClosedLoopRow> rows) {
  set_rest(fit);
  Eigen::VectorXd miss(static_cast<Eigen::Index>(rows.size()));
  for (std::size_t i = 0; i < rows.size(); ++i) {
    miss(static_cast<Eigen::Index>(i)) = std::log(fit.loop(rows[i].clients).per_s / rows[i].per_s);
  }
  return miss;
}

}  // namespace

// Levenberg and Marquardt over the logarithms of what is looked for, so that costs stay positive.
ClosedLoopFit fit_closed_loop(std::span<const ClosedLoopRow> rows, const ClosedLoopSetUp& set_up) {
  const auto one = std::find_if(rows.begin(), rows.end(), [](const ClosedLoopRow& row) { return row.clients == 1; });
  SIM_CHECK(one != rows.end() && rows.size() >= 2, "a closed loop is fitted from a row with one client and one with more");
  ClosedLoopFit fit;
  fit.set_up = set_up;
  fit.unloaded_s = one->mean_s > 0 ? one->mean_s : 1 / one->per_s;
  double most = 0;
  for (const ClosedLoopRow& row : rows) most = std::max(most, row.per_s);
  const int unknowns = rows.size() > 2 ? 2 : 1;
  // Sizes known to the compiler: Eigen's general solvers take 15 s to compile. With one unknown the second stays where it is.
  Eigen::Vector2d at = Eigen::Vector2d::Constant(std::log(1 / most));
  const auto put = [&](const Eigen::Vector2d& logs) {
    fit.each_s = std::exp(logs(0));
    fit.batch_s = unknowns > 1 ? std::exp(logs(1)) : 0;
    return misses(fit, rows);
  };
  Eigen::VectorXd miss = put(at);
  double damping = 1e-2;
  for (int step = 0; step < 60 && damping < 1e8; ++step) {
    Eigen::Matrix<double, Eigen::Dynamic, 2> slope = Eigen::Matrix<double, Eigen::Dynamic, 2>::Zero(miss.size(), 2);
    constexpr double nudge = 1e-4;
    for (int k = 0; k < unknowns; ++k) {
      Eigen::Vector2d aside = at;
      aside(k) += nudge;
      slope.col(k) = (put(aside) - miss) / nudge;
    }
    Eigen::Matrix2d normal = slope.transpose().lazyProduct(slope);
    normal.diagonal() *= 1 + damping;
    normal.diagonal().array() += 1e-12;
    const Eigen::Vector2d downhill = -slope.transpose().lazyProduct(miss);
    const Eigen::Vector2d move = (normal.inverse() * downhill).cwiseMax(-1.0).cwiseMin(1.0);
    const Eigen::VectorXd tried = put(at + move);
    if (tried.squaredNorm() < miss.squaredNorm()) {
      at += move;
      const bool done = miss.squaredNorm() - tried.squaredNorm() < 1e-12;
      miss = tried;
      damping /= 10;
      if (done) break;
    } else {
      damping *= 10;
    }
  }
  miss = put(at);
  for (Eigen::Index i = 0; i < miss.size(); ++i) fit.residuals.push_back(std::exp(miss(i)) - 1);
  return fit;
}

CpuFit fit_cpu(std::span<const double> per_s, std::span<const double> cores_of_a_broker, int brokers, int replicas, const workload::Service& shape) {
  CpuFit fit;
  fit.line = fit_line(per_s, cores_of_a_broker);
  fit.command_s = fit.line.slope * brokers;
  fit.idle_cores = std::max(0.0, fit.line.at_zero);
  fit.service = shape;
  fit.service.idle_cores = fit.idle_cores;
  const double of_shape = shape.processing_s + shape.leader_s + shape.exporter_s + shape.gateway_s + (replicas - 1) * shape.follower_s;
  SIM_CHECK(of_shape > 0, "a shape without any cost cannot be scaled");
  const double by = fit.command_s / of_shape;
  for (double* cost : {&fit.service.processing_s, &fit.service.leader_s, &fit.service.exporter_s, &fit.service.gateway_s, &fit.service.follower_s})
    *cost *= by;
  // What a batch costs is taken as known beside it.
  return fit;
}

}  // namespace nines::analysis
