// The procedures of one world. Their types are listed in procedures.cpp only, so a new one changes no header.
#pragma once

#include <cstdint>
#include <vector>

#include "models/world/options.hpp"
#include "models/world/record.hpp"

namespace nines::world {

class Controls;
struct GroupPlan;

// What one procedure tells the others of its cluster.
enum class Notice : std::uint8_t {
  members_removed,  // The cluster goes on with the remaining replicas, so the disks that it has lost need no restore.
  restore_begins,   // A restore brings back all brokers, so nobody else needs to keep any down.
};

class Procedures {
 public:
  explicit Procedures(const Options& options);
  Procedures(const Procedures&);
  Procedures(Procedures&&) noexcept;
  Procedures& operator=(const Procedures&);
  Procedures& operator=(Procedures&&) noexcept;
  ~Procedures();

  Instant due() const;
  void observe(Controls& world, const failure::Change& change);
  void act(Controls& world, Instant at);
  // A cluster that heals also sees the brokers that procedures keep down, and the members that they intend.
  void observe_fence(const Controls& world, const failure::Change& change);
  void review_members(Controls& world, const GroupPlan& group, Instant at);

  // Recoveries are the procedures that end an outage. They read the groups, and they come to an end.
  bool has_recoveries() const;  // Except those that are idle until disks are lost.
  Instant recovery_due() const;
  bool is_recovering(std::uint16_t cluster) const;
  void tell(Controls& world, std::uint16_t cluster, Notice notice, Instant at);
  // Adds what the recoveries did to a record that has its outages and losses of data.
  void report(const Controls& world, Record& record);

 private:
  struct Any;
  std::vector<Any> all_;
};

}  // namespace nines::world
