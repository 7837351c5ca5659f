// Somebody replaces a member that has lost its disk (Options::member_replacements).
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "sim/engine/cluster/procedures/controls.hpp"

namespace nines::world {

class ReplaceMemberProcedure {
 public:
  ReplaceMemberProcedure(const Options& options, std::size_t index) : index_(index), cluster_(options.member_replacements[index].cluster) {}

  Instant due() const;
  void observe(Controls& world, const failure::Change& change);
  void act(Controls& world, Instant at);

  std::uint16_t cluster() const { return cluster_; }
  static bool is_in_charge() { return false; }
  static bool is_idle() { return true; }  // It reads the groups only when disks are lost.
  void hear(const Controls& /*world*/, Notice /*notice*/, Instant /*at*/) {}
  void report(const Controls& world, Record& record) const;

 private:
  struct Case {
    std::uint32_t broker = 0;
    std::uint16_t mode = no_mode;
    Instant lost;
    Instant returned = never, added = never, copied = never;
    Duration to_copy{0};  // As of the last time that the copy stood still.
    Instant due = never;
  };
  void begin(Controls& world, std::uint32_t broker, const failure::Change& change);
  void go_on(const Controls& world, Case& one, Instant at) const;

  std::size_t index_;
  std::uint16_t cluster_;
  std::vector<Case> open_, closed_;
};

}  // namespace nines::world
