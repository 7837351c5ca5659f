// The costs of a scenario: its monthly bill and, separately, the expected cost of downtime.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "analysis/stats/metric.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "sim/run/bill/bill_metrics.hpp"
#include "sim/run/bill/bill_of.hpp"

namespace nines::scenarios {

class CostAnswer {
 public:
  explicit CostAnswer(const Scenario& scenario);  // The scenario must outlive it.

  // Appends the cost metrics to `metrics` and removes those of an earlier call. With a price catalogue, these are cost.month and its parts. If the
  // scenario gives a `downtimeCost`, cost.downtime is added. It is calculated from uptime.all of the cluster with the most downtime, including its
  // limits and band. The yearly costs follow: see yearly_total.hpp.
  void put_into(analysis::Metrics& metrics) const;
  // Sentences that say why there is no bill, or which prices are missing or taken from another region.
  const std::vector<std::string>& warnings() const { return warnings_; }

  // Null if no price catalogue is chosen, or if the scenario cannot be priced: see warnings().
  const Priced* bill() const { return priced_ ? &*priced_ : nullptr; }
  std::vector<std::string> missing() const { return priced_ ? priced_->missing : std::vector<std::string>{}; }  // See Priced::missing.
  bool is_approximate() const { return priced_ && priced_->approximate; }
  // The parts of "652 USD a month: machines 420, ...". Absent if there is no bill.
  std::optional<PriceInWords> words() const { return priced_ ? std::optional(in_words(scenario_, *priced_)) : std::nullopt; }

 private:
  const Scenario& scenario_;
  std::optional<Priced> priced_;
  analysis::Metrics metrics_;
  std::vector<std::string> warnings_;
};

}  // namespace nines::scenarios
