// What runs beside the brokers, what it needs, and what users can do with all of it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "models/base/id.hpp"
#include "models/base/result.hpp"
#include "models/base/time.hpp"
#include "models/clients/detail/rules.hpp"
#include "models/failure/change.hpp"
#include "models/failure/mode.hpp"

namespace nines::services {

// The one server of a database that accepts writes. writer.hpp says what follows from its location.
struct Writer {
  enum class By : std::uint8_t { none, automatic, hand };
  // How a standby takes over.
  struct Failover {
    By by = By::none;
    Duration takes{0};  // From the loss until the standby accepts writes. It has no meaning without a failover.
  };
  ZoneId zone{};
  RegionId region{};
  // Each is absent if that place also holds all brokers. The database is then recovered together with them.
  std::optional<Failover> from_zone{}, from_region{};
  // These exist only if the writer runs on a node of the scenario. Their unplanned loss needs `from_node`.
  NodeId node{};
  RackId rack{};
  Failover from_node{};
  // The links, in both directions, whose cut separates it from all instances of a component that needs it. No standby takes over then.
  std::vector<failure::Element> cut_links{};
};

// One instance of a component: a process on a node, or a service that somebody else runs, of which only its own failures are known.
struct Process {
  std::string name;       // "elasticsearch/0"
  std::string component;  // "elasticsearch"
  NodeId node;            // Where it starts; does not exist: somebody else's.
  // What has no data serves again on another node of `others` when its own has been down for so long, lost or taken out for planned work.
  // One of several replicas returns to `node` as soon as that is up, which keeps them apart. A single one stays where it is.
  std::vector<NodeId> others{};  // Of several that are up, the one with the fewest of its component. Empty: it waits for its node.
  Duration after_loss{0}, after_drain{0};
  std::optional<Writer> writer{};  // Only the first process of a database has one. Its loss stops all of them.

  Duration moves_after(bool is_planned) const { return is_planned ? after_drain : after_loss; }
};

// What must hold, over components and partitions.
struct Expression {
  enum class Kind : std::uint8_t {
    component,        // `index` of Services::components works.
    partition,        // The partition at hand of cluster `index` can be written: that of the user's own process instance.
    some_partition,   // Of cluster `index`.
    every_partition,  // Of cluster `index`.
    at_least,         // `k` of the parts hold.
  };
  Kind kind = Kind::at_least;
  std::uint32_t index = 0;
  std::size_t k = 0;
  std::vector<Expression> parts{};
  Duration grace{0};   // It counts as there until it has been away for so long: others go on with what they hold, or hold back what it is to take.
  bool fades = false;  // The grace is the lifetime of tokens, so users lose it evenly within that time. A capability has at most one such part.
};

Expression all_of(std::vector<Expression> parts);
Expression any_of(std::vector<Expression> parts);
Expression component(std::uint32_t index, Duration grace = Duration{0});

// It works while `needed` of its processes run and what it needs holds. What is cut off from the rest counts as not running: users come from outside.
struct Component {
  std::string name;
  std::vector<std::uint32_t> processes{};  // Into Services::processes,
  std::vector<BrokerId> brokers{};         // or those whose processes it is part of.
  std::size_t needed = 1;
  Expression needs = all_of({});  // Of others.
  // A cluster in two regions has a secondary storage in each. Each of them is a component that serves the users of its `region`, so nobody misses it
  // while that whole region is lost. The component that others need lists them as its `storages`.
  std::optional<RegionId> region{};
  std::vector<std::uint32_t> storages{};
  // Its `brokers` form a Raft group: one of them must reach `needed`, itself included. Those that stand still for long do not count.
  bool is_group{};
  bool waits_for_disks{};  // A member of the group also stands still while its disk hangs.
  // After a stop, a process or broker counts again only once this holds. It has no graces.
  Expression start_needs = all_of({});
};

// What a user can do while `works` holds.
struct Capability {
  std::string name;                        // "start-process-instance"
  std::optional<std::uint32_t> cluster{};  // Whose it is; none: of the management cluster.
  Expression works;
  double load_share = 0;  // The share of its cluster's commands that need it.
  bool reads = false;     // Its partitions need only be readable.
};

// The clients of one cluster.
struct Clients {
  clients::Rules rules;
  std::vector<BrokerId> brokers{};  // Those of the cluster, also if they hold no replica.
  bool has_standalone_gateways = false;
  std::vector<std::uint32_t> gateways{};  // Into Services::processes. If standalone gateways have none, they are assumed never to fail.
  // A member that answers from its own state needs a snapshot if it has missed its leader for longer. Its clients wait for that too.
  Duration lags_after = Duration::max();
  Duration snapshot_takes{0};
};

// A cluster whose disks keep the log until it is exported; see exports.hpp.
struct Exporter {
  std::uint32_t cluster = 0;
  std::optional<std::uint32_t> storage{};      // Into Services::components. Absent: the secondary storage never fails.
  Duration fills_after{0};                     // From a stop of exports until commands are rejected.
  Duration throttles_after = Duration::max();  // Until the limit of writes falls below the load.
  Duration snapshot_every{0};
  double spare_share = 1;         // How much more than the load can be exported, as a share of the load. Above 0.
  bool gives_up_regions = false;  // People switch off the exports to a lost region, as part of a failover.
};

struct Services {
  std::vector<Process> processes;
  std::vector<Component> components;
  std::vector<Capability> capabilities;
  std::vector<failure::Mode> modes;  // Of Scope::component and Scope::external.
  std::vector<Exporter> exporters{};
  std::vector<failure::Mode> exporter_modes{};  // Of Effect::export_stop. They hit each cluster that has an exporter.
  std::vector<Clients> clients{};               // By cluster. Empty: failed commands are not counted.
};

// Whether processes inside the element count as down during such a fault.
constexpr bool takes_away(failure::Effect effect) { return traits(effect).stops || traits(effect).cuts; }

// The components that each take all exports: those that the secondary storage lists, or else that component itself.
inline std::vector<std::uint32_t> storages_of(const Services& services, std::uint32_t storage) {
  return services.components[storage].storages.empty() ? std::vector{storage} : services.components[storage].storages;
}

// The components in an order in which each comes after those it needs. An error names a circle of components that need each other.
Result<std::vector<std::uint32_t>> in_order_of_need(const std::vector<Component>& components);

// Does the expression ask for a partition of the user's own? Then it holds for a share of the partitions.
bool asks_for_a_partition(const Expression& expression);
bool has_fading_part(const Expression& expression);

}  // namespace nines::services
