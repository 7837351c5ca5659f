// Explains how the availability depends on places such as nodes and zones: minimal cut sets, importance, the losses that a cluster survives, and the
// blast radius of each failure mode.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "analysis/why/cut_sets.hpp"
#include "models/world/options.hpp"
#include "analysis/report/book.hpp"

namespace nines::scenarios {

enum class Numbers : std::uint8_t { with, without };  // Whether a table shows figures that may not be known.

// `of` is appended to the keys of the tables: ".orders" if there are several clusters.
void add_structure(const world::Options& options, const analysis::Model& model, std::size_t cluster, const analysis::CutSets& cuts, Numbers numbers,
                   const std::string& of, analysis::Book& book);
void add_survival(const world::Options& options, std::size_t cluster, const std::string& of, analysis::Book& book);

}  // namespace nines::scenarios
