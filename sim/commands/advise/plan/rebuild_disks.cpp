#include "sim/commands/advise/plan/rebuild_disks.hpp"

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "models/world/detail/in_sync_rules.hpp"
#include "scenarios/reader/catalog/clouds.hpp"
#include "scenarios/reader/catalog/hardware.hpp"
#include "sim/commands/advise/lines.hpp"
#include "sim/commands/advise/plan/growth.hpp"

namespace nines::scenarios {
namespace {

// A gp3 or Premium SSD v2 disk includes 3,000 IOPS, and may have at most 0.25 MB/s for each of them (Amazon EBS
// User Guide, "General Purpose SSD volumes"; Azure, "Select a disk type").
constexpr int step_mib = 5, most_mib = 700;

// The rebuild of the broker with the most replicas of a layout.
class Rebuild {
 public:
  Rebuild(const Measured& measured, const Arrangement& layout, Duration limit)
      : written_per_s_(layout.copies > 1 ? layout.most_replicas * measured.log_bytes_per_s / layout.partitions
                                         : 0),
        sent_per_s_(std::min(layout.most_replicas, layout.brokers - 1) * measured.transfer_bytes_per_s),
        retention_s_(seconds(measured.footprint.retention) + measured.open_segment_bytes * layout.partitions /
                                                                 std::max(1.0, measured.log_bytes_per_s)),
        limit_s_(seconds(limit)) {}

  // A rate of 0 stands for a disk without a limit. `growth` multiplies the load.
  bool is_in_time(double disk_per_s, double growth = 1) const {
    const double rate = lower_limit(sent_per_s_, disk_per_s);
    return rate <= 0 || retention_s_ * world::catch_up_share(growth * written_per_s_ / rate) <= limit_s_;
  }

  // It is 0 if no throughput is enough. It includes the reserve for `growth` as far as that needs no larger machine.
  double throughput_to_buy(double growth, std::span<const MachineType> machines) const {
    double bought = 0;
    for (int mib = step_mib; mib <= most_mib; mib += step_mib) {
      const double rate = mib * 0x1p20;
      const auto is_outgrown = [&](const MachineType& type) {
        return bought <= type.disk_bytes_per_s && type.disk_bytes_per_s < rate;
      };
      if (bought > 0 &&
          (is_in_time(bought, growth) || bought >= sent_per_s_ || std::ranges::any_of(machines, is_outgrown)))
        break;
      if (is_in_time(rate)) bought = rate;
    }
    return bought;
  }

 private:
  double written_per_s_, sent_per_s_, retention_s_, limit_s_;
};

// A user who restricts the disk types gets them as they are.
bool may_buy_throughput(const Needs& needs, const Offer& offer, const Catalogs& catalogs) {
  const auto names_disk = [](const std::string& property) { return property.starts_with("disk="); };
  if (std::ranges::any_of(needs.only, names_disk) || std::ranges::any_of(needs.without, names_disk))
    return false;
  const cost::PriceBook* book = offer.is_own ? nullptr : find_cloud(catalogs, offer.cloud);
  const cost::DiskPrice* price =
      book == nullptr ? nullptr : cost::find_disk(*book, offer.disk, offer.region, cost::Reach::nearest);
  return price != nullptr && price->per_mbps_month > 0;
}

}  // namespace

void size_disks_for_rebuild(const Needs& needs, const Offer& offer, const Catalogs& catalogs,
                            const Measured& measured, std::span<const MachineType> machines,
                            Choices& choices) {
  const std::optional<Duration> limit = rebuild_limit(needs);
  if (!limit) return;
  std::vector<DiskType> disks;
  for (const std::string& name : choices.disks) {
    const auto known = std::ranges::find(catalogs.disks, name, &DiskType::name);
    if (known == catalogs.disks.end()) return;
    disks.push_back(*known);
  }
  const bool may_buy = may_buy_throughput(needs, offer, catalogs);
  for (Arrangement& layout : choices.layouts) {
    const Rebuild rebuild(measured, layout, *limit);
    const auto included = [&](const DiskType& disk) {
      return limits_of(disk, std::int64_t{layout.disk_gib} << 30).bytes_per_s;
    };
    if (may_buy && !rebuild.is_in_time(included(disks.front())))
      layout.disk_bytes_per_s = rebuild.throughput_to_buy(disk_reserve(needs), machines);
    for (const MachineType& machine : machines)
      for (const DiskType& disk : disks) {
        const double of_disk = layout.disk_bytes_per_s > 0 ? layout.disk_bytes_per_s : included(disk);
        const double of_machine = disk.is_on_network ? machine.disk_bytes_per_s : 0;
        const bool wastes_throughput = of_machine > 0 && of_machine < layout.disk_bytes_per_s;
        layout.rebuilds_too_slowly.push_back(
            wastes_throughput ||
            !rebuild.is_in_time(lower_limit(lower_limit(of_disk, of_machine), machine.network_bytes_per_s)));
      }
  }
}

}  // namespace nines::scenarios
