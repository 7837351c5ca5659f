// Failure modes: what can happen to which elements, how often, for how long, and to what effect. One hyphenated name a mode.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/base/law.hpp"
#include "models/base/time.hpp"
#include "models/failure/calendar.hpp"
#include "models/failure/detail/effects.hpp"

namespace nines::failure {

// The kind of element a mode hits; each element of the kind runs the mode on its own.
enum class Scope : std::uint8_t {
  broker,
  node,
  rack,
  zone,
  region,
  zone_pair,
  region_pair,
  cluster,
  broker_pair,     // In scripts only.
  pool_in_zone,    // Every node of one pool in one zone: what a provider takes back together.
  component,       // A process beside the brokers; see models/services.
  external,        // A service that somebody else runs.
  backbone,        // The provider's network between all regions and to the internet. There is one.
  spot_in_region,  // Every spot machine of one region, in all zones and pools. Its elements are numbered like the regions.
};
inline constexpr std::size_t scope_count = static_cast<std::size_t>(Scope::spot_in_region) + 1;

// The effect called `name`, spelled as above with hyphens ("planned-stop"); stop when none is.
Effect effect_named(const std::string& name);

// Does it keep messages from passing, one way or both?
constexpr bool is_cut(Effect effect) { return traits(effect).cuts; }

// Whether a fault that stops brokers takes their machines down without notice. They then lose what was not flushed, and close no connection.
constexpr bool stops_machines(Scope scope, Effect effect) { return scope != Scope::broker && scope != Scope::cluster && !traits(effect).planned; }

// Low and high bound the plausible values; they are the catalogue's own uncertainty, not a confidence interval.
struct Range {
  double low = 0;
  double high = 0;
};

// A fault that grows: when it begins it hits, with this probability, the whole of what encloses its element instead of the element alone. An
// element that nothing of that scope encloses (a node without a rack) keeps its faults to itself.
struct Escalation {
  Scope to = Scope::region;
  double probability = 0;
  Range range;  // Of the probability.
};

// Can faults of `from` grow to `to`: does every element of the one lie in at most one of the other?
bool encloses(Scope to, Scope from);

// Is an effect one that can grow? What is announced, or widens later, has named its element before.
bool can_escalate(Effect effect);

// What a repair takes from a shelf. Each fault orders another one when it begins, and takes what is there, or comes, first: never later than its own.
struct Parts {
  int spares = 0;  // On the shelf when nothing has failed for long.
  Law delivery;    // From the order.

  bool operator==(const Parts&) const = default;
};

// Who repairs. What began goes on until it is done; the duration counts from there.
struct Repair {
  bool people = false;  // Somebody has to come: it begins when the shift is there. Without, it begins at once.
  Shift shift;          // Always there, unless the scenario's operations say otherwise.
  std::string crew;     // Faults of all modes that name the same crew wait for each other, first come, first served. Empty: nobody waits.
  int crews = 0;        // How many faults that crew repairs at a time.
  std::optional<Parts> parts = std::nullopt;  // Nothing: no fault waits for any. Not with a crew.

  bool operator==(const Repair&) const = default;
};

// Planned stops that come as rolling updates, see rolling_update.hpp. Each broker is stopped once in each cycle of the mode.
struct Rollout {
  enum class By : std::uint8_t { broker, zone };
  enum class WaitFor : std::uint8_t {
    ready,      // The brokers that were restarted pass their readiness probes.
    caught_up,  // All brokers of the cluster run, and their replicas count for commits.
    pause,      // Nothing but the pause.
  };
  By by = By::broker;
  WaitFor wait_for = WaitFor::ready;
  Duration pause{0};  // Between two steps: after the wait, or else from one stop to the next.
};

// How a platform replaces a dead node, see node_replacement.hpp. The mode's duration sums up these steps.
struct Replacement {
  Duration eviction{0};  // From the node's death until its pods are to be deleted.
  Duration detach{0};    // From then until their volumes are detached by force.
  int spares = 0;        // Nodes in each zone that run and have room.
  Law machine;           // From the order of a machine until it is a node.
  Law attach;            // From when the pods have a node and free volumes until their brokers start.
  // Times in which no new machine starts in a region.
  double shortages_per_s = 0;
  Law shortage;
};

// What a mode's rate rests on.
enum class Evidence : std::uint8_t { assumed, measured };

// Systemic faults are operator errors and software bugs that hit the whole cluster at once, so no layout prevents them.
enum class FaultKind : std::uint8_t { infrastructure, systemic };

struct Mode {
  std::string name;  // "zone-outage"; of one pool's own "spot/node-loss".
  Scope scope = Scope::broker;
  std::vector<std::string> pools;  // It hits what stands on nodes of these pools only; empty: of all. For scopes that have a pool, see has_pool().
  std::vector<std::string> components;  // Scope::component and Scope::external: it hits these only; empty: all. Effect::full_disk: the cluster.
  Effect effect = Effect::stop;
  Law up_time;                  // From the end of one fault to the start of the next, per element.
  Law duration;                 // Of one fault.
  Range rate_per_year;          // Of up-time, for sensitivity.
  Range duration_factor{1, 1};  // Plausible means of the duration, as factors on it.
  std::optional<Escalation> escalation;
  Repair repair;
  Duration extra_delay{0};   // slow, slow_disk
  double loss = 0;           // In [0, 1). lossy: of each packet. slow_cpu: of the CPU time.
  int most_unavailable = 0;  // planned_stop: it waits if more brokers of a cluster would be unavailable, for whatever reason. 0: no limit.
  Duration within{0};        // Scope::cluster: only of clusters in several regions, each no further from the next than this round trip. 0: of all.
  bool recorded = false;     // Its faults are those of a trace (trace.hpp) or a source of one's own, and no others; the laws sum them up.
  std::string source;        // Where rate and duration come from; "assumption" when nobody measured them.
  Evidence evidence = Evidence::assumed;
  std::optional<Rollout> rollout{};          // Only for planned stops of brokers, without a budget.
  std::optional<Replacement> replacement{};  // Only for nodes that stop, without escalation and without a repair that waits.
  bool deletes{};  // Effect::replace: people or software delete the data. Machines and backups remain, and a hot standby repeats the deletion.
  bool is_duration_assumed{};       // `evidence` is only about the rate.
  std::optional<FaultKind> kind{};  // Use is_systemic(), which also knows the default.
  std::optional<Holder> ends{};     // What its stops end. Absent: that follows from the scope and the effect.
};

// Only faults of the whole cluster can be systemic. By default they are, unless they are planned work, stop only exports, or hit
// neighbouring regions.
bool is_systemic(const Mode& mode);

// Does every element of the scope stand on the nodes of one pool?
bool has_pool(Scope scope);

// Is it the link between two places?
bool is_pair(Scope scope);
// Whether it is a pair or the backbone. A fault there takes no broker away by itself.
bool is_link(Scope scope);

// Does it take a whole region, or zone, with all that the disks there hold?
inline bool loses(const Mode& mode, Scope place) { return mode.effect == Effect::replace && mode.scope == place && !mode.deletes; }

// The scope that decides which copies of the data survive a fault. An outage destroys no copy outside the brokers, however large it is.
constexpr Scope destroyed_scope(Scope scope, Effect effect) { return traits(effect).ends_holder ? Scope::broker : scope; }

// What its random numbers are keyed by: the name without the pool. A node draws the same whether a mode of that name is its pool's own or everybody's,
// so that a pool that is given faults of its own is compared with itself.
std::string_view stem_of(const Mode& mode);

// Does one of its faults last longer because of others, or of the hour? Then elements are not independent.
bool is_coupled(const Mode& mode);

// Is an effect one that somebody repairs, rather than one that was planned or passes?
bool can_be_repaired(Effect effect);

// One scripted fault: at, on what, for how long.
struct ScriptedFault {
  Duration at{0};
  std::string mode;             // A mode's name, or an effect's: "stop", "pause", "cut".
  std::vector<std::string> on;  // Names: "us-east-1/b", "broker-0", two of them for a pair.
  Duration duration{0};
  int most_unavailable = 0;  // As in Mode, for a fault that names an effect.
  Duration extra_delay{};    // These two are as in Mode. Above 0, they replace the values of the mode.
  double loss{};
  bool is_of_full_disk{};  // The effect is the product's reaction to a full disk.
};

// The mode that it names; null if it names an effect.
const Mode* mode_of(const ScriptedFault& fault, const std::vector<Mode>& modes);
// What it does: the effect of its mode, or the effect that it names.
Effect effect_of(const ScriptedFault& fault, const std::vector<Mode>& modes);

}  // namespace nines::failure
