// The regions, zones and node pools in the tree of a scenario, while short names move a cluster between them.
#pragma once

#include <string>
#include <vector>

#include "scenarios/reader/schema/shorthand/shorthand.hpp"

namespace nines::scenarios {

// It points into the tree, so the keys of `root` and of `topology` must not change while it is used.
class PoolPlaces {
 public:
  PoolPlaces(Node& root, const Catalogs& catalogs, Context& context);

  bool is_valid() const { return !used_.empty(); }  // False if the reader will refuse the topology.
  int regions() const { return static_cast<int>(used_.size()); }
  int zones() const;  // In all these regions together.
  int nodes() const;  // Of the brokers' pools.
  bool has_moved() const { return has_moved_; }

  // These return false after an error.
  bool use_regions(int count, const Place& place);
  bool use_zones(int count, const Place& place);  // In each region.
  bool add_nodes(int more, const Place& place);   // `more` may be negative.

  // Writes the zones and nodes of the pools that have changed.
  void write(const std::vector<std::string>& fixed_paths, const Place& place);

  // The names of all regions, or of the zones of the brokers' first region.
  std::vector<std::string> region_names() const;
  std::vector<std::string> zone_names() const;

 private:
  struct Area {
    std::string name;
    std::vector<std::string> zones;  // "us-east-1/a"
  };
  struct Pool {
    std::string name;
    Node* node = nullptr;
    std::vector<std::string> zones{};
    int nodes = 0, nodes_before = 0;
    bool has_brokers = false;
  };

  std::vector<std::string> spare_regions() const;
  std::vector<std::string> known_zones(const std::string& region, std::size_t wanted) const;
  void declare(const Area& area, const Place& place);
  std::vector<std::string> zones_for(const Pool& pool) const;
  Node patterns_of(const std::vector<std::string>& zones, const Place& place) const;

  Node& root_;
  Context& context_;
  const cost::PriceBook* cloud_;
  Node* regions_;
  std::vector<Area> all_;            // As the topology lists them.
  std::vector<Area> used_, before_;  // The places of the brokers' pools, now and at first.
  std::vector<Pool> pools_;          // Those of the brokers come first.
  bool has_moved_ = false;
};

}  // namespace nines::scenarios
