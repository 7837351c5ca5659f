// When exports stop, and when that fills the disks. Brokers keep their log until it is exported, so a stop that lasts too long makes them reject all
// commands although every quorum is intact (zeebe-chaos, 2026-06-18).
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "models/failure/timeline.hpp"
#include "models/services/services.hpp"

namespace nines::services {

struct TimeSpan {
  Instant start, end;
  bool operator==(const TimeSpan&) const = default;
};

// Which faults take processes of an exporter's secondary storage away. Each region of a dual-region cluster has a storage of its own, and either one
// stops all exports (camunda-docs, issue 3473). All arguments must outlive the object.
class StorageFaults {
 public:
  StorageFaults(const Services& services, const Exporter& exporter, const failure::Site& site);

  std::size_t processes() const { return places_.size(); }
  std::ptrdiff_t most_lost(std::span<const std::size_t> processes) const;  // By one storage.
  bool stops_without(std::span<const std::size_t> processes) const;
  // The processes that a fault takes, counted from 0. There are none if it takes all brokers too, because no log is written meanwhile.
  // A cut between the writer of a database and any broker takes all, because that broker cannot export.
  std::vector<std::size_t> taken_by(const failure::Element& element, failure::Effect effect) const;

 private:
  struct Place {
    failure::Element process;
    NodeId node;
    std::size_t storage = 0;  // Into `tolerated_`.
  };
  bool holds_all_brokers(const failure::Element& element) const;

  const Exporter& exporter_;
  const failure::Site& site_;
  std::vector<Place> places_;
  std::vector<failure::Element> links_;    // Between the writer and the brokers.
  std::vector<std::ptrdiff_t> tolerated_;  // For each storage: exports go on without so many of its processes.
};

// Whether `inner`, a broker or a node, is the element or lies inside it.
bool lies_in(const failure::Site& site, const failure::Element& inner, const failure::Element& element);

// The times in which nothing is exported, ascending. The changes may come in any order.
std::vector<TimeSpan> export_stops(const Services& services, const Exporter& exporter, const failure::Site& site,
                                   std::span<const failure::Change> changes, Instant horizon);

// The times in which the disks are full, ascending. During `halts` the cluster is down for other reasons, so its log does not grow. Both lists must be
// ascending.
std::vector<TimeSpan> full_disks(const Exporter& exporter, std::span<const TimeSpan> stops, std::span<const TimeSpan> halts, Instant horizon);

}  // namespace nines::services
