#include "analysis/load/queue.hpp"

#include <cmath>

#include "models/base/law.hpp"

namespace nines::analysis {

double mg1_wait_s(double rate, double mean_s, double square_s2) {
  if (rate <= 0) return 0;
  return rate * mean_s < 1 ? rate * square_s2 / (2 * (1 - rate * mean_s)) : infinity;
}

double mg1_wait_variance_s2(double rate, double mean_s, double square_s2, double cube_s3) {
  const double wait = mg1_wait_s(rate, mean_s, square_s2);
  return std::isinf(wait) ? infinity : wait * wait + rate * cube_s3 / (3 * (1 - rate * mean_s));
}

double erlang_c(double servers, double load) {
  if (load >= servers) return 1;
  if (load <= 0) return 0;
  // Erlang's B, one server after the other, from the part of a server that is left: Rapp's parabola (Rapp 1964), exact at 0 and 1.
  const double part = servers - std::floor(servers), below = (1 + load) * (1 + load) + load;
  double blocked = 1 - part * (load + 2) / below + part * part / ((1 + load) * below);
  for (int whole = 1; whole <= static_cast<int>(std::floor(servers)); ++whole) blocked = load * blocked / (part + whole + load * blocked);
  return servers * blocked / (servers - load * (1 - blocked));
}

}  // namespace nines::analysis
