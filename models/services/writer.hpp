// What the location of a database's writer means. A fault of its node, zone or region stops the database
// until a standby has taken over, or until the fault ends. The writer then moves back without an outage.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "models/failure/timeline.hpp"
#include "models/services/services.hpp"

namespace nines::services {

// For how long such a fault stops the database at most: 0 if it spares the writer, Duration::max() if no standby
// takes over.
Duration longest_stop(const Writer& writer, const failure::Element& place, failure::Effect effect);

// The links, in both directions, between the writer and a zone.
std::vector<failure::Element> links_to(const Writer& writer, ZoneId zone, RegionId region);

struct WriterOutage {
  Instant start, end;
  std::uint16_t mode = 0;
};
// The changes may come in any order. An outage of the zone and one of the region may overlap.
std::vector<WriterOutage> writer_outages(const Writer& writer, std::span<const failure::Change> changes, Instant horizon);

const Writer* writer_of(const Services& services, std::uint32_t component);  // Null if it has none.

// What one fault does to the databases that the capabilities of a cluster need.
struct WriterLoss {
  Duration time{0};
  Writer::By by = Writer::By::none;  // It is `none` if the fault ends before a standby has taken over.

  std::string_view how() const;  // "until operators promote a standby"
};
// The longest such loss at one of these places. Absent if no writer is there.
std::optional<WriterLoss> writer_loss(const Services& services, std::size_t cluster, std::span<const failure::Element> places, failure::Effect effect,
                                      Duration lasts);
bool has_writers(const Services& services);

}  // namespace nines::services
