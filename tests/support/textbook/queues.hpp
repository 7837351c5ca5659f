// Textbook queues with which tests compare the latency model. The units are those of analysis/load/queue.hpp.
#pragma once

#include <cmath>

#include "analysis/load/queue.hpp"
#include "models/base/law.hpp"

namespace nines::analysis {

// One server, Poisson arrivals at `rate`, exponential service of mean `service_s`: time from arrival to departure.
inline double mm1_time_s(double rate, double service_s) { return rate * service_s < 1 ? service_s / (1 - rate * service_s) : infinity; }

inline double mm1_time_quantile_s(double rate, double service_s, double p) { return -std::log1p(-p) * mm1_time_s(rate, service_s); }

// P(wait > t) is taken as load x exp(-load t / mean wait): exact for exponential service, and near for others.
inline double mg1_wait_quantile_s(double rate, double mean_s, double square_s2, double p) {
  const double load = rate * mean_s;
  if (load >= 1) return infinity;
  return 1 - p >= load ? 0 : mg1_wait_s(rate, mean_s, square_s2) / load * std::log(load / (1 - p));
}

// Service of constant length.
inline double md1_time_s(double rate, double service_s) { return service_s + mg1_wait_s(rate, service_s, service_s * service_s); }

inline double mmc_wait_s(double rate, double service_s, int servers) {
  const double load = rate * service_s;
  return load < servers ? erlang_c(servers, load) * service_s / (servers - load) : infinity;
}

inline double mmc_wait_quantile_s(double rate, double service_s, int servers, double p) {
  const double load = rate * service_s;
  if (load >= servers) return infinity;
  const double waits = erlang_c(servers, load);
  return 1 - p >= waits ? 0 : service_s / (servers - load) * std::log(waits / (1 - p));
}

// A job that is done when two M/M/1 servers with the same arrivals are both done with their halves (Flatto and Hahn; Nelson and Tantawi 1988).
// Replicas that share their arrivals are slow together: an order statistic of independent ones is optimistic, and this is by how much.
inline double fork_join_of_two_s(double rate, double service_s) { return (12 - rate * service_s) / 8 * mm1_time_s(rate, service_s); }

}  // namespace nines::analysis
