// All figures of a batch, for programs. The functions hold one answer at a time, so their memory does not grow with the figures.
#pragma once

#include <functional>
#include <string>

#include "sim/cli/batch/batch_summary.hpp"

namespace nines::scenarios {

using TextSink = std::function<void(const std::string& piece)>;

// One line of JSON. Its key "result" holds the JSON of the scenario's own run.
std::string json_line(const BatchAnswer& answer);

void write_batch_json(const BatchFiles& files, const BatchSummary& summary, const EachAnswer& answers, const TextSink& to);
void write_batch_csv(const EachAnswer& answers, const TextSink& to);  // A row for each metric, and one for each scenario with an error.
Result<void> write_batch_hdf5(const std::string& path, const BatchFiles& files, const BatchSummary& summary, const EachAnswer& answers);

}  // namespace nines::scenarios
