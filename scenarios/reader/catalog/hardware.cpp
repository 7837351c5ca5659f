#include "scenarios/reader/catalog/hardware.hpp"

#include <algorithm>
#include <utility>

namespace nines::scenarios {
namespace {

// A vCPU of an m6i is one of a core's two threads. When all vCPUs compile, each has 63 % of the speed of a single one (aws-graviton-getting-started,
// perfrunbook/system-load-and-compute-headroom.md). Geekbench has 56 %, but not all of its work runs in parallel.
constexpr double busy_m6i_vcpu = 0.625;

double single_thread_speed(const MachineType& type) { return type.thread_speed > 0 ? type.thread_speed : type.speed; }

}  // namespace

Processor::Processor(const MachineType& type, SpeedEnd end)
    : thread_(std::max(single_thread_speed(type), end == SpeedEnd::highest ? type.thread_speed_high : 0)),
      all_(type.cores),
      sustained_(type.sustained_share > 0 ? type.sustained_share * type.cores : type.cores),
      each_(busy_m6i_vcpu * std::max(type.speed, end == SpeedEnd::highest ? type.speed_high : 0)) {}

double Processor::work(double busy_vcpus) const { return std::min(busy_vcpus, all_) * speed(busy_vcpus); }

double Processor::speed(double busy_vcpus) const {
  const double alone = std::clamp(thread_, each_, 2 * each_), half = all_ / 2;  // More busy vCPUs never do less work.
  if (busy_vcpus <= half) return alone;
  if (busy_vcpus >= all_) return each_;
  return (half * alone + (busy_vcpus - half) * (2 * each_ - alone)) / busy_vcpus;
}

double busy_vcpu_speed() { return busy_m6i_vcpu; }

MachineType own_machine_type(std::string name, const Resources& size, double speed) {
  MachineType type{
      .name = std::move(name), .cores = static_cast<int>(size.cpu), .memory_bytes = size.memory_bytes, .speed = speed, .source = "the scenario"};
  if (speed > 0) return type;
  type.speed = 0.78;
  type.thread_speed = 0.73;
  type.speed_high = 1.48;
  type.thread_speed_high = 1.28;
  type.source = "assumption: not measured, so as Google's n2 and at most as Hetzner's CCX";
  return type;
}

bool has_range_of_speeds(const MachineType& type) { return type.speed_high > type.speed || type.thread_speed_high > single_thread_speed(type); }

DiskLimits limits_of(const DiskType& type, std::int64_t size_bytes) {
  const double gib = static_cast<double>(size_bytes) / 0x1p30;
  DiskLimits limits{.iops = lower_limit(type.iops + gib * type.iops_per_gib, type.most_iops),
                    .bytes_per_s = lower_limit(type.bytes_per_s + gib * type.bytes_per_s_per_gib, type.most_bytes_per_s)};
  const auto size = std::find_if(type.sizes.begin(), type.sizes.end(), [&](const DiskType::Size& one) { return one.up_to_bytes >= size_bytes; });
  if (size == type.sizes.end()) return limits;
  if (size->iops > 0) limits.iops = size->iops;
  if (size->bytes_per_s > 0) limits.bytes_per_s = size->bytes_per_s;
  return limits;
}

bool follows_size(const DiskType& type) { return type.iops_per_gib > 0 || type.bytes_per_s_per_gib > 0 || !type.sizes.empty(); }

double lower_limit(double a, double b) { return a > 0 && b > 0 ? std::min(a, b) : std::max(a, b); }

}  // namespace nines::scenarios
