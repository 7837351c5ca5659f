// What single faults do to clients, as metrics: impact.FAULT.* for each failure mode, and loss.KIND.* for the worst mode of each kind.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "analysis/stats/loss_kinds.hpp"
#include "analysis/stats/metric.hpp"
#include "analysis/why/impact/impact.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

std::optional<analysis::LossKind> loss_kind_of(const failure::Mode& mode);  // Absent if the scorecard has no row for it.

// The impacts of all faults on all clusters. They do not depend on fault rates, so designs that differ only in these can share them.
class FaultImpacts {
 public:
  FaultImpacts(const Scenario& scenario, const world::Options& world);

  struct OfMode {
    std::vector<analysis::ClientImpact> impacts;  // See analysis::impacts_of().
    std::vector<std::string> place;               // Of the worst one, as a script names it.
    std::string method;
    double fault_s = 0;  // The mean duration of the fault itself.
  };
  const OfMode& of(std::size_t cluster, std::size_t mode) const { return all_[cluster][mode]; }

  enum class Rows : std::uint8_t { losses, all };  // `losses` leaves out impact.FAULT.*.
  // `world` may have other rates than that of the constructor.
  analysis::Metrics metrics(const world::Options& world, Rows rows = Rows::all) const;
  std::size_t bytes() const;

 private:
  std::vector<std::vector<OfMode>> all_;
};

}  // namespace nines::scenarios
