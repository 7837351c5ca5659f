// What a machine type and a disk type deliver, from their entries in the catalogue.
#pragma once

#include <cstdint>

#include "scenarios/reader/catalog/catalogs.hpp"

namespace nines::scenarios {

// The end of a machine type's range of speeds. Figures use the lowest, so that no type gains from a guess or from its best benchmark.
enum class SpeedEnd : std::uint8_t { lowest, highest };

// The CPU of a machine type. Work counts in cores of speed 1: what one thread does on an m6i that is otherwise idle.
class Processor {
 public:
  explicit Processor(const MachineType& type, SpeedEnd end = SpeedEnd::lowest);

  double thread_speed() const { return speed(0); }
  double vcpus() const { return sustained_; }  // That may be busy all the time.
  // The work of so many busy vCPUs. Linux spreads threads over the cores first, so up to half of the vCPUs run at the speed of a single thread. From
  // there the work grows in a straight line to that of all vCPUs.
  double work(double busy_vcpus) const;
  double speed(double busy_vcpus) const;  // Of each of them.

 private:
  double thread_, all_, sustained_;
  double each_;  // The speed of a vCPU while all work.
};

// The speed of a vCPU of an m6i while all of them work. vCPUs of an unknown machine count with it.
double busy_vcpu_speed();

// A machine that is known only by its size. With a `speed` of 0, it gets the range of speeds of the machines in the catalogue.
MachineType own_machine_type(std::string name, const Resources& size, double speed);

bool has_range_of_speeds(const MachineType& type);

struct DiskLimits {
  double iops = 0, bytes_per_s = 0;  // 0: no limit.
};
DiskLimits limits_of(const DiskType& type, std::int64_t size_bytes);
bool follows_size(const DiskType& type);

// The lower of two limits, of which 0 means none.
double lower_limit(double a, double b);

}  // namespace nines::scenarios
