// What can take a quorum away, as independent two-state atoms over places: the other road to every availability, beside the simulation.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "analysis/exact/crew.hpp"
#include "models/base/result.hpp"
#include "models/failure/mode.hpp"
#include "models/failure/timeline.hpp"
#include "models/world/options.hpp"

namespace nines::analysis {

class SolvedOperations;

// One failure mode on one element: up and down in turn, independent of everything else. With independent repair only means matter for what a
// set of such atoms is doing at a random instant (the insensitivity of alternating renewal processes), whatever the laws. An element whose faults
// may grow to the whole of what encloses it is two atoms: the whole's, and its own for as long as the whole is spared. Their probabilities and
// frequencies together are those of the one process with three states.
struct Atom {
  enum class Effect : std::uint8_t {
    stops,  // Every broker inside the element is down, or stands still for longer than failure::longest_pause.
    cuts,   // Nothing passes between the element and the outside, or between the two of a pair.
  };
  std::uint16_t mode = 0;  // Into world::Options::modes.
  failure::Element element;
  Effect effect = Effect::stops;
  double unavailability = 0;  // Share of time down: mean down / (mean up + mean down).
  double per_s = 0;           // How often it fails, per second of calendar time: 1 / (mean up + mean down).
  double share = 1;           // Of the mode's faults at the element: those that stay with it, or those that grow.
  bool grown = false;         // These are those that grow.
  int crew = -1;              // Into Model::crews; -1: its repair waits for nobody.
  std::size_t kind = 0;       // Into Crew::kinds.

  // Restores, failovers and disruption budgets add derived atoms. Each belongs to one cluster, and its law follows from those of the faults.
  enum class Role : std::uint8_t {
    fault,
    shortened,  // The part of the fault `source` before a failover ends the outage.
    added,      // Further time without a quorum that is charged to the mode, such as a restore.
    margin,     // Stops nothing. Its law is how far the approximation may be off.
    healed,     // It stands for the tolerated fault `source` in a cluster that heals: with its law, independent faults overlap as those do.
  };
  Role role = Role::fault;
  std::uint32_t cluster = 0, source = 0;
  double of_mean = 1, of_every = 1;  // Role::added: factors on its law for one partition, and for all partitions at once.
  // Of a fault that waits_alone(): the mean wait, which its law includes, and by what share the law may be off.
  double wait_s = 0, off = 0;
  double start_s = 0;        // The mean start of its brokers, which its law includes. The next fault does not come later for it.
  double replacement_s = 0;  // The part of it in which somebody replaces members that have lost their disks.
};

constexpr bool is_cut(Atom::Effect effect) { return effect == Atom::Effect::cuts; }

// Where a broker stands. Indices as in world::Options; -1: in no rack.
struct BrokerPlace {
  std::uint32_t node = 0, zone = 0, region = 0;
  std::int32_t rack = -1;
  std::uint32_t pool_zone = 0;  // As in failure::Site.
  bool is_spot = false;
};

struct ModelCluster {
  std::string name;
  std::vector<std::uint32_t> brokers;                  // Ascending: those that hold something of it.
  std::vector<std::vector<std::uint32_t>> partitions;  // Per partition the brokers of its voters.
  std::vector<std::uint32_t> replaced{};               // Ascending: the faults that derived atoms stand for in this cluster.
  std::vector<std::uint32_t> added{}, margins{};       // Its atoms of these roles.
  std::vector<std::uint32_t> waiting{};                // Its faults whose Atom::off is above 0.
  quorum::WriteRule writes{};
  // Ascending. If it has any, a partition that misses a replica also needs their majority. Only Watch reads this, and the solver does not.
  std::vector<std::uint32_t> controllers{};
  std::vector<quorum::WriteRule> own_writes{};  // By partition. Empty: all have `writes`.

  int needed_of(std::size_t partition) const {
    return (own_writes.empty() ? writes : own_writes[partition]).needed(static_cast<int>(partitions[partition].size()));
  }
};

struct Model {
  std::vector<Atom> atoms;  // In the order of the modes, then of failure::Timeline's elements. Derived atoms come last.
  std::vector<Crew> crews;  // Where there are any, the laws of their atoms are those of repairs that do not wait; see worlds.hpp.
  std::vector<BrokerPlace> brokers;
  std::vector<std::uint32_t> zone_region;
  std::uint32_t nodes = 0, racks = 0, regions = 0;
  std::vector<ModelCluster> clusters;
  std::vector<std::string> modes;                        // Names, as in world::Options.
  std::vector<std::string> left_out;                     // Modes that cannot cost a quorum: short pauses, slow and lossy links, slow disks.
  std::shared_ptr<const SolvedOperations> operations{};  // Computes the laws of derived atoms. Null if there are none.
  std::shared_ptr<const failure::StartTable> starts{};   // Null if starts take no time.
  std::vector<Law> durations{};                          // By mode: those that Atom::start_s is for. Empty without `starts`.
};

// Whether the cluster's quorums depend on an atom that touches its brokers.
bool acts_on(const Model& model, std::uint32_t atom, std::size_t cluster);
// Whether the processes keep running during such a fault, but make no progress.
bool stands_still(failure::Effect effect);

// Fails with the first reason why such atoms cannot express it: scripted faults, a trace, repairs that wait for parts or for some kinds of crew, or
// restores, failovers and disruption budgets outside the range in which their approximations hold.
Result<void> expressible(const world::Options& options);
// Fails as expressible() does.
Result<Model> model_of(const world::Options& options);
// The faults alone, without restores, failovers and disruption budgets.
Result<Model> faults_of(const world::Options& options);
// What of a mode decides how its atoms behave; of pauses and hung disks, those that last long enough to cost a quorum.
struct ModeMeans {
  double up_s = 0, down_s = 0;
  double grows = 0;  // The share of its faults that do.
};
ModeMeans means_of(const failure::Mode& mode);
// How an atom of this model behaves where modes have other means than those it was made of: unavailability and per_s.
struct AtomLaw {
  double unavailability = 0, per_s = 0;
};
// The same for the faults only. Derived atoms keep the model's own laws.
void fault_laws(const Model& model, const std::vector<ModeMeans>& modes, std::vector<AtomLaw>& laws);
// The same for other modes. Here starts follow the durations too, because a longer stop makes a snapshot more likely.
void fault_laws(const Model& model, const std::vector<failure::Mode>& modes, std::vector<AtomLaw>& laws);
// What fault_laws() gives one atom, and whether that is the same for two atoms under all means.
AtomLaw fault_law(const Atom& atom, const std::vector<ModeMeans>& modes);
bool fail_alike(const Atom& a, const Atom& b);

// Which partitions have no quorum while some atoms are down: the structure function of the model, atom by atom. A value; copies are independent.
class Watch {
 public:
  explicit Watch(const Model& model);  // The model must outlive it. Everything is up.

  void set(std::uint32_t atom, bool down);
  bool down(std::uint32_t atom) const { return down_[atom]; }

  bool lost(std::size_t cluster, std::size_t partition) const { return alike_[alike_of_[cluster][partition]].is_lost; }
  std::size_t lost_of(std::size_t cluster) const { return lost_[cluster]; }  // Partitions without a quorum.
  bool has_quorum(const std::vector<std::uint32_t>& voters, quorum::WriteRule writes = {}) const;

 private:
  bool stopped(std::uint32_t broker) const { return stops_[broker] > 0; }
  bool connected(std::uint32_t a, std::uint32_t b) const;  // Both ways; every cut of the model is one both ways.
  bool is_writable(const ModelCluster& cluster, std::size_t partition) const;
  void review(const std::vector<std::uint32_t>& brokers);

  const Model* model_;
  std::vector<bool> down_;
  std::vector<std::uint16_t> stops_;                                // Per broker: atoms that stop it.
  std::vector<std::uint16_t> broker_cuts_, node_cuts_, rack_cuts_;  // Per element.
  std::vector<std::uint16_t> zone_cuts_;                            // zones * zones.
  std::size_t cuts_ = 0;
  struct Alike {  // Partitions with the same voters.
    std::uint32_t cluster = 0, first = 0, count = 0;
    bool is_lost = false;
    std::uint64_t reviewed = 0;  // The number of the last review() that looked at them.
  };
  std::vector<Alike> alike_;
  std::vector<std::vector<std::uint32_t>> alike_of_, of_broker_;  // Indices into alike_: by cluster and partition, and those of each broker.
  std::uint64_t reviews_ = 0;
  std::vector<std::size_t> lost_;
};

// Is the broker inside an element of one place (of a pair: of that half of it)?
bool is_inside(const Model& model, std::uint32_t broker, failure::Scope scope, std::uint32_t index);
// The brokers inside an element of one place (of a pair: of its first).
std::vector<std::uint32_t> brokers_inside(const Model& model, failure::Scope scope, std::uint32_t index);

}  // namespace nines::analysis
