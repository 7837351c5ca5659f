// `nines incident`: simulates one history of a cluster under load, command by command.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "models/base/result.hpp"
#include "models/failure/detail/controllers.hpp"
#include "models/workload/requests.hpp"
#include "models/world/options.hpp"
#include "models/world/record.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::world {
class ClientHistory;
}

namespace nines::scenarios {

// The incident for a scenario that defines none. It stops the zone in which the leader of the first partition runs at that time; if there is only one
// zone, the leader's node. The fault lasts from one third to two thirds of `length`.
Incident default_incident(const Scenario& scenario, std::uint64_t seed, Duration length = 10min);

// The time between two events. An event is the beginning or the end of a fault, or the moment at which the last partition without a leader has one
// again.
struct IncidentPhase {
  std::string name;
  Instant from{}, to{};
  workload::Interval of;  // Counts and percentiles of the phase itself.
  workload::State state;  // The running brokers and the leaders at the end of the phase.
  bool is_quiet = false;  // No fault is active, and all partitions are writable.
};

// A fault as text.
struct IncidentFault {
  Instant from{}, to{};
  std::string what;   // "zone us-east-1/b is lost"
  std::string label;  // "zone us-east-1/b lost"
  // The same without the names of the only region and of the incident's cluster: "zone b is lost".
  std::string short_what{}, short_label{};
  bool hits_broker = false;  // The fault names a broker, not a place that holds it.
};

// Something that users could not do for a while, such as logging in.
struct LostCapability {
  std::string name;
  Instant from{};      // When it was first lost.
  Duration length{0};  // In total. For part of this time, it may have been lost only on some partitions.
};

struct Played {
  Incident incident;
  std::uint64_t seed = 1;
  world::Options world;
  world::Record record;  // The history of brokers and leaders.
  workload::Deployment deployment;
  workload::PipelineOptions options;
  workload::Timeline timeline;  // One interval for each second, and for each tenth of a second within 10 s of a change.
  std::vector<IncidentFault> faults;
  std::vector<IncidentPhase> phases;
  std::optional<workload::Timeline> unlimited;  // The same history without flow control, as one interval. Absent if the cluster has no flow control.
  std::string unlimited_ends;                   // The reason if `unlimited` could not be simulated because it needs too many commands.
  std::size_t too_late = 0;                     // The number of scripted faults that begin after the end. `faults` does not contain them.
  std::size_t delayed = 0;                      // The number of planned stops that wait for the disruption budget. `incident` has their actual times.
  std::vector<failure::ControllerStep> platform_steps{};  // Of the updates and replacements that the script starts.
  std::vector<LostCapability> lost_capabilities{};        // The longest loss first. Capabilities need components, or a group for metadata.
  std::shared_ptr<const world::ClientHistory> clients{};  // What the rules of `nines run` make of this history.
  std::vector<std::string> topics{};                      // The name for each partition. Empty if the cluster names none.
  bool is_killed_at_start = false;                        // A probe kills each broker that starts, so no stop ends.
};

// The world that the incident simulates: the preferred replicas lead at first, only the scripted faults happen, and the horizon is the incident's length.
world::Options world_of(const Scenario& scenario, const Incident& incident);

// The reason why there is no history.
struct NotPlayed {
  enum class Cause : std::uint8_t { interrupted, too_much, unknown_size } cause = Cause::interrupted;
  std::string why;  // What the user must change. Empty after an interruption.
};

// Checks a load whose rate does not depend on answers (open loop). Returns an error text if it has more commands than can be simulated, otherwise an
// empty text.
std::string too_much(const workload::Load& load, Duration length);

// If the incident scales the cluster, the scenario must have room for that: see with_room_for().
// Equal arguments give equal histories. `interrupted` is called once per simulated second; if it returns true, the simulation stops.
tl::expected<Played, NotPlayed> play(const Scenario& scenario, const Incident& incident, std::uint64_t seed, const std::function<bool()>& interrupted = {});

// Completes a history whose incident, seed, world and record are set: simulates its commands.
tl::expected<Played, NotPlayed> with_commands(const Scenario& scenario, Played played, const std::function<bool()>& interrupted = {});

// The interval limits of a timeline over [0, length): whole seconds, or longer steps if there would be more than `most`, and tenths of a second
// around `instants`.
std::vector<Instant> edges_of(Duration length, const std::vector<Instant>& instants, std::size_t most = 3600);

}  // namespace nines::scenarios
