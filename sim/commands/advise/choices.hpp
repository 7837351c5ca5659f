// The design space of `nines advise`: sites, sizes, machine types and disk types. It is written as a scenario with a sweep, so `nines sweep` can
// process it too.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/base/result.hpp"
#include "sim/commands/advise/design.hpp"
#include "sim/commands/advise/needs.hpp"
#include "sim/commands/advise/offer.hpp"

namespace nines::scenarios {

struct Arrangement {
  std::size_t site = 0;  // An index in Choices::sites.
  int brokers = 0;
  int partitions = 0;
  int copies = 0;
  int disk_gib = 0;
  std::optional<std::size_t> installation{};  // An index in Choices::installations.
  // As in Design.
  Resources resources{};
  std::int64_t state_bytes{};
  double stored_bytes{};
  Duration backup_every{0};

  int most_replicas = 0;  // On one broker.

  double disk_bytes_per_s{};  // As in Design. Only the default disk type can be used with it.
  // For each machine type and disk type, whether it is too slow to rebuild a broker within the limit. May be empty.
  std::vector<bool> rebuilds_too_slowly{};
};

struct Choices {
  std::vector<Site> sites;
  std::vector<Arrangement> layouts;
  std::vector<std::string> machines;
  std::vector<int> cores;          // Of one machine of each type.
  std::vector<std::string> disks;  // The default disk type of the cloud is first.
  std::size_t cluster = 0;         // The cluster of the scenario that the designs change.
  std::string prefix{};            // Of its metrics, if there are several clusters: "orders."
  // Types and sizes in GiB with fewer IOPS than the vendor supports, or without a price. The advice leaves them out.
  std::set<std::pair<std::string, int>> unsupported_disks{};
  std::vector<int> replicas_in_memory{};  // For each machine type, the most replicas that its memory holds.
  std::vector<bool> is_too_small{};       // For each layout and machine type: pods or disks do not fit on it. May be empty.
  std::vector<std::shared_ptr<const Installation>> installations{};
  Duration local_retention{0};  // Of all designs.

  // The number of designs. A design has the same index as the point of the sweep in sweep_text().
  std::uint64_t designs() const { return std::uint64_t{layouts.size()} * machines.size() * disks.size(); }
  std::size_t layout_index(std::uint64_t design) const { return static_cast<std::size_t>(design / (machines.size() * disks.size())); }
  const Arrangement& layout_of(std::uint64_t design) const { return layouts[layout_index(design)]; }
  const Site& site_of(std::uint64_t design) const { return sites[layout_of(design).site]; }
  bool has_supported_disk(std::uint64_t design) const;
  bool has_enough_memory(std::uint64_t design) const;
  bool rebuilds_too_slowly(std::uint64_t design) const;  // If it is false, only an evaluation can tell.
  Design design(std::uint64_t index) const;
  void keep(const std::function<bool(const Arrangement&)>& is_wanted);  // Removes all other layouts.
  int cores_of(std::uint64_t design) const { return layout_of(design).brokers * cores[design / disks.size() % machines.size()]; }
};

// Fails if the product or the machine type does not exist, or if the requirements contradict each other.
Result<Choices> choices_for(const Needs& needs, const Offer& offer, const Catalogs& catalogs);

// The scenario of the first design, with a sweep over all designs.
std::string sweep_text(const Needs& needs, const Offer& offer, const Choices& choices);

}  // namespace nines::scenarios
