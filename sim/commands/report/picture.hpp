// Which programs of a scenario run where, and what users can do with them. The page draws it.
#pragma once

#include <string>
#include <vector>

#include "analysis/stats/metric.hpp"
#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

struct Picture {
  struct Part {
    std::string name;  // "Elasticsearch"
    int count = 0;     // Its processes in this zone.
    bool is_broker = false;
  };
  struct Zone {
    std::string region, name;  // "us-east-1", "us-east-1/a"
    std::vector<Part> parts;
  };
  struct Function {
    std::string name, availability, downtime;  // "Login", "99.98 %", "95 min" (a year)
  };
  struct Trip {
    std::string from, to, time;  // "munich", "dublin", "32 ms"
  };
  bool is_own = false;                  // Regions are called sites, and zones halls.
  std::vector<Zone> zones{};            // Those in which something runs.
  std::vector<std::string> embedded{};  // Programs inside each broker's process.
  std::vector<std::string> external{};  // Services that others run.
  std::string backups{};                // "every 24 h, kept in another region"; empty if there are none.
  std::vector<Function> functions{};    // What users can do.
  std::string second_region{};          // The title of the place for backups and the standby: "Region eu-west-3". Empty if there is none.
  std::vector<Part> second_parts{};
  std::vector<Trip> trips{};  // The round trips between the regions in which something runs.
};

std::vector<Picture::Trip> trips_between_regions(const Scenario& scenario);
std::string trips_said(const std::vector<Picture::Trip>& trips);  // "from munich to dublin 32 ms, from ..."

// `metrics` are those of the scenario. The picture lists the capabilities among them.
Picture picture_of(const Scenario& scenario, const world::Options& world, const analysis::Metrics& metrics);

}  // namespace nines::scenarios
