// The price and the capacity of each design, worked out only for the designs that a search needs.
//
// A few designs give bounds for all. The bill of a design is that of its layout with the cheapest machine type, plus the surcharge of its own type
// for each broker. And no design carries more than its processors do. A search prices designs in the order of these bounds, so it finds the same
// design as if all were priced. If a priced design ever breaks its bounds, all designs are priced.
#pragma once

#include <cstdint>
#include <functional>
#include <limits>
#include <optional>
#include <tuple>
#include <vector>

#include "sim/commands/advise/choices.hpp"
#include "sim/commands/advise/figures.hpp"

namespace nines::scenarios {

class PriceList {
 public:
  using Test = std::function<bool(std::uint64_t design)>;

  PriceList(Choices choices, Space space, int jobs, std::function<bool()> interrupted);
  // `known` has an element for each design.
  PriceList(Choices choices, Space space, const std::vector<Figures>& known);

  const Figures& of(std::uint64_t design);
  void price_all();

  struct Limits {
    double cost = std::numeric_limits<double>::infinity();  // The most. Designs without a price pass.
    double per_s = 0;                                       // The least that the healthy cluster carries.
  };
  // The cheapest design within the limits that passes both tests. `is_wanted` must be quick: it is asked before a design is priced. `is_found` is
  // asked in the order of the prices.
  std::optional<std::uint64_t> find(const Limits& limits, const Test& is_wanted, const Test& is_found);
  std::optional<std::uint64_t> cheapest_valid();

  // The least that the design can cost, and the most that it can carry.
  const Figures& bounds_of(std::uint64_t design) const { return bounds_[design]; }

 private:
  friend struct PriceListProbe;  // Tests count the priced designs.
  using Rank = std::tuple<double, int, int, std::uint64_t>;
  Rank rank_of(std::uint64_t design, double cost) const;
  std::uint64_t index_of(std::size_t layout, std::size_t machine, std::size_t disk) const;
  void price(const std::vector<std::uint64_t>& designs);
  void bound_site(std::size_t site);
  void bound_capacities(const std::vector<std::size_t>& layouts, std::size_t model);
  void check_bounds(std::uint64_t design);
  void sort_by_bounds();

  Choices choices_;
  Space space_;
  int jobs_ = 1;
  std::function<bool()> interrupted_;
  std::vector<std::optional<Figures>> figures_;
  std::vector<Figures> bounds_;
  std::vector<std::uint64_t> by_bound_;
  bool is_bound_broken_ = false;
};

}  // namespace nines::scenarios
