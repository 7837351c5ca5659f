// A company's own sites, the round trips between them, and the machines that it can get. A site is a data centre; in a scenario it is a region, and its
// halls are zones.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/reader/schema/scenario.hpp"
#include "scenarios/reader/text/node.hpp"

namespace nines::scenarios {

struct Premises {
  struct DataCentre {
    std::string name;
    int halls = 1;
    bool is_small = false;  // It takes one broker, whose vote decides between two other sites.
  };
  struct Trip {
    std::string from, to;  // Both are empty if the time applies to all other pairs.
    Duration round_trip{0};
    Place place{};
  };
  struct Machine {
    OwnMachine machine;
    std::int64_t disk_bytes = 0;  // The largest disk that it can have; 0: any.
    bool has_speed = false;       // The user has given it.
  };
  std::vector<DataCentre> sites{};
  std::vector<Trip> trips{};
  std::vector<Machine> machines{};
  std::optional<cost::Money> disk_price{};  // Of a GiB for a month. Absent: disks are part of the machines' prices.

  // The YAML that the three lists were read from, on one line each.
  std::string sites_text{}, trips_text{}, machines_text{};

  std::optional<Duration> round_trip(const std::string& from, const std::string& to) const;
};

// Each function reads one requirement into `premises`, and returns all errors in it.
Errors read_sites(const Node& node, Premises& premises);
Errors read_round_trips(const Node& node, Premises& premises);
Errors read_machines(const Node& node, Premises& premises);
Errors read_disk_price(const Node& node, Premises& premises);

// Fails if the requirements do not fit together, for example if a round trip is missing.
Result<void> check_premises(const Premises& premises);

}  // namespace nines::scenarios
