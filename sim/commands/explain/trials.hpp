// Tries changes to a design. Each search for a helpful change has its own proposals and its own order, and asks here what speaks against one.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <vector>

#include "sim/commands/explain/improve.hpp"
#include "sim/commands/explain/variants.hpp"

namespace nines::scenarios {

// A change, and the design that it gives. The objections are calculated on demand, because most changes are dropped before anybody asks.
class Trial {
 public:
  // `variants` must outlive the trial.
  Trial(const Variants& variants, std::size_t cluster, Improvement tried, Evaluation changed);

  Improvement change;
  Evaluation design;

  std::optional<double> extra_price() const;  // Of a month.
  bool lacks_price() const;                   // The base has a price and the design has none, for example because the region does not offer it.
  bool misses_load() const;
  bool loses_load() const;  // The design misses a load that the base sustains.
  // The design misses a line of `expect:` that the base meets. Lines on availability need no test, because an improvement raises it.
  bool breaks_requirement() const;
  bool adds_warning() const;
  bool does_harm() const { return loses_load() || breaks_requirement(); }

 private:
  const Variants* variants_;
  std::size_t cluster_;
};

// Absent if Variants::with() rejects the change.
std::optional<Trial> try_change(const Variants& variants, std::size_t cluster, Improvement change);
std::vector<Trial> try_changes(const Variants& variants, std::size_t cluster, std::span<const Improvement> changes);

}  // namespace nines::scenarios
