// Explains why a scenario is not more available, in sentences and tables: causes of downtime, weak points, losses that the cluster survives, and
// useful changes. Used by `nines explain`.
#pragma once

#include <memory>
#include <vector>

#include "analysis/report/book.hpp"
#include "sim/commands/explain/improve.hpp"
#include "sim/commands/explain/protect.hpp"
#include "sim/run/answer.hpp"

namespace nines::scenarios {

struct Explained {
  analysis::Book book;
  Stop stop = Stop::budget;
  std::vector<Broken> broken;
  std::shared_ptr<void> under_way;  // See Done::under_way.
};

}  // namespace nines::scenarios
