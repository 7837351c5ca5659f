// Which zones reach which, while links between them are cut.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "models/base/id.hpp"
#include "models/topology/topology.hpp"

namespace nines::topology {

// The directed zone-to-zone links and how many faults cut each of them now: two overlapping faults heal one after the other. A link class is
// an ordered pair of zones; a zone's link to itself is its inner network.
class Network {
 public:
  explicit Network(std::size_t zones) : zones_(zones), cuts_(zones * zones, 0), cuts_of_(zones, 0) {}

  std::size_t zones() const { return zones_; }
  void cut(ZoneId from, ZoneId to);   // One way.
  void heal(ZoneId from, ZoneId to);  // Undoes one cut; to heal what is whole is a broken invariant.

  bool reaches(ZoneId from, ZoneId to) const { return cuts_[at(from, to)] == 0; }
  bool connected(ZoneId a, ZoneId b) const { return reaches(a, b) && reaches(b, a); }
  bool whole() const { return all_ == 0; }                               // Nothing is cut.
  bool whole(ZoneId zone) const { return cuts_of_[zone.index()] == 0; }  // No way from or to this zone is cut.

  bool operator==(const Network&) const = default;

 private:
  std::size_t at(ZoneId from, ZoneId to) const { return from.index() * zones_ + to.index(); }

  std::size_t zones_;
  std::vector<std::uint16_t> cuts_;
  std::vector<std::uint32_t> cuts_of_;  // Per zone, of the ways from it and to it.
  std::size_t all_ = 0;
};

}  // namespace nines::topology
