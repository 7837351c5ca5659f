// The tables of `nines explain` on causes, lost data and proposed changes.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "analysis/report/book.hpp"
#include "sim/commands/explain/against.hpp"
#include "sim/commands/explain/protect.hpp"
#include "sim/run/diagnosis.hpp"

namespace nines::scenarios {

// The nines of a share of time that is down, rounded down to one decimal.
std::string nines_text(double down);

analysis::Table attribution_sheet(const analysis::Attribution& answer, const std::vector<std::string>& modes, const analysis::GapSum& gaps);
analysis::Table tornado_sheet(const analysis::Sensitivity& answer, const std::vector<std::string>& modes);
analysis::Table purchase_sheet(const analysis::Sensitivity& answer, const std::vector<std::string>& modes);
analysis::Table data_loss_sheet(const analysis::DataLoss& answer, const std::vector<std::string>& modes);
// Shows how much data is lost if a cluster is restored from its backup, and how long the restore takes.
analysis::Table backup_sheet(const world::BackupRestore& backup, const analysis::DataLoss& loss);
// Shows how often each capability works, and which failures prevent it.
analysis::Table capability_sheet(const world::Options& world, const std::vector<std::optional<analysis::CapabilityAnswer>>& answers);
// Lists the differences from the reference architecture, and what each of them costs.
analysis::Table departures_sheet(const std::vector<Departure>& departures);
// Lists the changes that would help, with their prices.
analysis::Table improvements_sheet(const std::vector<Improvement>& improvements);
// What is lost with the region that holds all data, and the smallest change against it.
analysis::Table protection_sheet(const Protection& protection, const std::string& site);
// The causes and the capabilities of a design that is simulated. `shares` is the result of shares_of().
analysis::Table counted_causes_sheet(const analysis::Metrics& shares);
analysis::Table counted_capability_sheet(const world::Options& world, const analysis::Metrics& metrics);

}  // namespace nines::scenarios
