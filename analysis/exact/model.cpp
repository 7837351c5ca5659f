#include "analysis/exact/model.hpp"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <map>
#include <string>
#include <utility>

#include "analysis/exact/procedures/operations.hpp"
#include "analysis/exact/repairs.hpp"
#include "models/base/check.hpp"
#include "models/failure/standstill.hpp"
#include "models/quorum/quorum.hpp"
#include "models/world/consequences.hpp"
#include "models/world/site.hpp"
#include "models/world/starts.hpp"

namespace nines::analysis {
namespace {

using failure::Scope;

// Whether some faults of a mode take members away from the quorums of all clusters.
bool takes_members(const failure::Mode& mode, const world::Options& options) {
  const auto takes = [&](const world::Cluster& cluster) { return world::takes_members(mode.effect, cluster.profile); };
  return std::all_of(options.clusters.begin(), options.clusters.end(), takes) && (!stands_still(mode.effect) || failure::standstills_of(mode).share > 0);
}

// Of one process in three states. Given that the whole is spared, the element's own is down u(1 - g) / (1 - u g) of the time; its derivative along u
// says how often it fails. Inlining spares that calculation where only the unavailability is used.
inline AtomLaw law_of(double up, double down, double grows, bool grown, double start = 0) {
  // A start takes a part of the up-time. If the next fault comes during it, the two outages are one.
  const double interrupted = start > 0 ? -std::expm1(-start / up) : 0;
  const double u = (down + (interrupted > 0 ? up * interrupted : 0)) / (up + down), per_s = (1 - interrupted) / (up + down);
  if (grown) return {u * grows, per_s * grows};
  const double spared = 1 - u * grows;
  return {u * (1 - grows) / spared, per_s * (1 - grows) / (spared * spared)};
}

// The mean start after the faults of one mode. Its elements mostly have equal steps, so the last answer is kept.
class MeanStart {
 public:
  MeanStart(const Model& model, const failure::Mode& mode) : table_(model.starts.get()), mode_(mode) {}

  double on(const failure::Element& element) {
    const failure::StartTable::Entry* entry = table_ == nullptr ? nullptr : table_->find(element, mode_.effect);
    if (entry == nullptr) return 0;
    if (entry->steps != steps_) mean_s_ = (steps_ = entry->steps).mean_s(mode_.duration);
    const bool waits = steps_.sealed_s > 0 && failure::waits_to_be_unsealed(mode_);
    // Of pauses, only the long ones are atoms.
    if (stands_still(mode_.effect)) return mean_s_ / failure::standstills_of(mode_).share;
    return mean_s_ + (waits ? seconds(failure::mean_wait(table_->seals->shift)) : 0);
  }

 private:
  const failure::StartTable* table_;
  const failure::Mode& mode_;
  failure::StartSteps steps_;
  double mean_s_ = 0;
};

// The mean time to replace the members whose disks a fault empties. If it empties a majority, other procedures bring them back.
class MeanReplacement {
 public:
  explicit MeanReplacement(const world::Options& options) {
    for (const world::MemberReplacement& steps : options.member_replacements)
      clusters_.push_back(
          {world::Consequences(options, steps.cluster), world::mean_replacement_s(options, steps.cluster), seconds(failure::mean_wait(steps.shift))});
  }

  double after(const failure::Element& element, const failure::Mode& mode) const {
    // A short repair by people ends while they are still at work, so the replacement seldom waits again.
    const failure::Shift& shift = mode.repair.shift;
    const double at_work =
        mode.repair.people && !shift.always() ? std::max(0.0, 1 - mode.duration.sample_mean_s() / (3600.0 * (shift.to_hour - shift.from_hour))) : 0;
    double longest_s = 0;
    for (std::size_t c = 0; c < clusters_.size() && traits(mode.effect).damages_disks(); ++c)
      if (const world::Consequence hit = clusters_[c].faults.of(element, mode.effect); hit.empties && hit.by == world::RecoveryBy::election)
        longest_s = std::max(longest_s, clusters_[c].mean_s - at_work * clusters_[c].wait_s);
    return longest_s;
  }

 private:
  struct OfCluster {
    world::Consequences faults;
    double mean_s = 0, wait_s = 0;  // The second is the part of the first that waits for working hours.
  };
  std::vector<OfCluster> clusters_;
};

inline AtomLaw law_of(const Atom& atom, const ModeMeans& mode, double start_s) {
  return law_of(mode.up_s, mode.down_s + atom.wait_s, atom.grown || atom.share < 1 ? mode.grows : 0, atom.grown, start_s);
}

std::string refusal_for(const Omitted& obstacle) {
  return obstacle.why + "; simulate instead" + (obstacle.what == Mechanism::waiting_repairs ? ", or set 'repair: itself'" : "");
}

}  // namespace

bool stands_still(failure::Effect effect) { return traits(effect).pauses; }

bool acts_on(const Model& model, std::uint32_t atom, std::size_t cluster) {
  const Atom& one = model.atoms[atom];
  if (one.role != Atom::Role::fault) return one.role != Atom::Role::margin && one.cluster == cluster;
  const std::vector<std::uint32_t>& replaced = model.clusters[cluster].replaced;
  return !std::binary_search(replaced.begin(), replaced.end(), atom);
}

Result<void> expressible(const world::Options& options) {
  if (const auto obstacle = first_obstacle(options)) return fail({}, refusal_for(*obstacle));
  return {};
}

Result<Model> model_of(const world::Options& options) {
  auto model = unchecked_model_of(options);
  if (!model) return model;
  if (const auto obstacle = obstacle_in_operations(*model)) return fail({}, refusal_for(*obstacle));
  return model;
}

Result<Model> faults_of(const world::Options& options) {
  if (const auto obstacle = obstacle_in_faults(options)) return fail({}, refusal_for(*obstacle));
  Model model;
  for (const topology::Zone& zone : options.topology.zones) model.zone_region.push_back(zone.region.value);
  model.nodes = static_cast<std::uint32_t>(options.topology.nodes.size());
  model.racks = static_cast<std::uint32_t>(options.topology.racks.size());
  model.regions = static_cast<std::uint32_t>(options.topology.regions.size());
  const failure::Site site = world::site_of(options);
  for (const world::Broker& broker : options.brokers) {
    const topology::Node& node = options.topology.nodes[broker.node.index()];
    model.brokers.push_back({.node = broker.node.value,
                             .zone = node.zone.value,
                             .region = model.zone_region[node.zone.index()],
                             .rack = node.rack.exists() ? static_cast<std::int32_t>(node.rack.value) : -1,
                             .pool_zone = site.node_pool_zone[broker.node.index()],
                             .is_spot = node.is_spot});
  }
  for (const world::Cluster& cluster : options.clusters) {
    ModelCluster& to = model.clusters.emplace_back();
    to.name = cluster.name;
    to.writes = cluster.writes;
    for (const auto& replicas : cluster.partitions) {
      std::vector<std::uint32_t>& voters = to.partitions.emplace_back();
      for (const world::Replica& replica : replicas) voters.push_back(replica.broker.value);
      if (!cluster.topics.empty()) to.own_writes.push_back(cluster.writes_to(replicas.front()));
      to.brokers.insert(to.brokers.end(), voters.begin(), voters.end());
    }
    std::sort(to.brokers.begin(), to.brokers.end());
    to.brokers.erase(std::unique(to.brokers.begin(), to.brokers.end()), to.brokers.end());
  }
  model.crews = crews_of(options.modes, site);
  model.starts = world::start_table_of(options, site);
  const MeanReplacement replacement(options);
  for (std::size_t m = 0; m < options.modes.size(); ++m) {
    const failure::Mode& mode = options.modes[m];
    const auto crew = crew_of(model.crews, mode);
    const std::size_t kind = crew == model.crews.end() ? 0 : kind_of(*crew, mode);
    model.modes.push_back(mode.name);
    if (model.starts) model.durations.push_back(mode.duration);
    const bool takes = takes_members(mode, options);
    if (!takes && !failure::is_cut(mode.effect)) {
      model.left_out.push_back(mode.name);
      if (crew != model.crews.end())
        crew->others.insert(crew->others.end(), failure::elements_of(site, mode).size(),
                            {kind, law_of(mode.up_time.sample_mean_s(), mode.duration.sample_mean_s(), 0, false).unavailability});
      continue;
    }
    const ModeMeans means = means_of(mode);
    const double wait_s = waits_alone(mode) ? seconds(failure::mean_wait(mode.repair.shift)) : 0;
    MeanStart start(model, mode);
    const auto add = [&](const failure::Element& element, double grows, bool grown) {
      const double replacement_s = replacement.after(element, mode), start_s = start.on(element) + replacement_s;
      const AtomLaw law = law_of(means.up_s, means.down_s + wait_s, grows, grown, start_s);
      model.atoms.push_back({.mode = static_cast<std::uint16_t>(m),
                             .element = element,
                             .effect = takes ? Atom::Effect::stops : Atom::Effect::cuts,
                             .unavailability = law.unavailability,
                             .per_s = law.per_s,
                             .share = grown ? grows : 1 - grows,
                             .grown = grown,
                             .crew = crew == model.crews.end() ? -1 : static_cast<int>(crew - model.crews.begin()),
                             .kind = kind,
                             .wait_s = wait_s,
                             .off = wait_s > 0 ? wait_off(mode) : 0,
                             .start_s = start_s,
                             .replacement_s = replacement_s});
      if (wait_s > 0) model.clusters[element.a].waiting.push_back(static_cast<std::uint32_t>(model.atoms.size() - 1));
    };
    for (const failure::Element& element : failure::elements_of(site, mode)) {
      const failure::Element whole = mode.escalation ? failure::enclosing(site, element, mode.escalation->to) : element;
      const double grows = whole == element ? 0 : means.grows;
      add(element, grows, false);
      if (grows > 0) add(whole, grows, true);
    }
  }
  return model;
}

ModeMeans means_of(const failure::Mode& mode) {
  const double grows = mode.escalation ? mode.escalation->probability : 0;
  if (!stands_still(mode.effect)) return {mode.up_time.sample_mean_s(), mode.duration.sample_mean_s(), grows};
  const failure::Standstills long_ones = failure::standstills_of(mode);
  return {long_ones.up_s, long_ones.mean_s, grows};
}

AtomLaw fault_law(const Atom& atom, const std::vector<ModeMeans>& modes) {
  return atom.role == Atom::Role::fault ? law_of(atom, modes[atom.mode], atom.start_s) : AtomLaw{atom.unavailability, atom.per_s};
}

bool fail_alike(const Atom& a, const Atom& b) {
  return a.role == Atom::Role::fault && b.role == Atom::Role::fault && a.mode == b.mode && a.grown == b.grown && (a.share < 1) == (b.share < 1) &&
         a.start_s == b.start_s;
}

void fault_laws(const Model& model, const std::vector<ModeMeans>& modes, std::vector<AtomLaw>& laws) {
  laws.clear();
  for (std::size_t a = 0; a < model.atoms.size(); ++a)
    laws.push_back(a > 0 && fail_alike(model.atoms[a - 1], model.atoms[a]) ? laws.back() : fault_law(model.atoms[a], modes));
}

void fault_laws(const Model& model, const std::vector<failure::Mode>& modes, std::vector<AtomLaw>& laws) {
  std::vector<ModeMeans> means(modes.size());
  std::transform(modes.begin(), modes.end(), means.begin(), means_of);
  fault_laws(model, means, laws);
  for (std::size_t m = 0; m < model.durations.size(); ++m) {
    if (modes[m].duration == model.durations[m]) continue;
    MeanStart start(model, modes[m]);
    for (std::size_t a = 0; a < model.atoms.size(); ++a)
      if (const Atom& atom = model.atoms[a]; atom.mode == m && atom.role == Atom::Role::fault)
        laws[a] = law_of(atom, means[m], start.on(atom.element) + atom.replacement_s);
  }
}

bool is_inside(const Model& model, std::uint32_t broker, Scope scope, std::uint32_t index) {
  const BrokerPlace& at = model.brokers[broker];
  switch (scope) {
    case Scope::broker:
    case Scope::broker_pair: return broker == index;
    case Scope::node: return at.node == index;
    case Scope::rack: return at.rack >= 0 && static_cast<std::uint32_t>(at.rack) == index;
    case Scope::zone:
    case Scope::zone_pair: return at.zone == index;
    case Scope::region:
    case Scope::region_pair: return at.region == index;
    case Scope::pool_in_zone: return at.pool_zone == index;
    case Scope::spot_in_region: return at.is_spot && at.region == index;
    case Scope::component:
    case Scope::external: return false;
    case Scope::backbone: return true;
    case Scope::cluster: break;
  }
  const std::vector<std::uint32_t>& brokers = model.clusters[index].brokers;
  return std::binary_search(brokers.begin(), brokers.end(), broker);
}

std::vector<std::uint32_t> brokers_inside(const Model& model, Scope scope, std::uint32_t index) {
  if (scope == Scope::broker || scope == Scope::broker_pair) return {index};
  if (scope == Scope::cluster) return model.clusters[index].brokers;
  std::vector<std::uint32_t> inside;
  for (std::uint32_t b = 0; b < model.brokers.size(); ++b)
    if (is_inside(model, b, scope, index)) inside.push_back(b);
  return inside;
}

Watch::Watch(const Model& model) : model_(&model), down_(model.atoms.size()), stops_(model.brokers.size()) {
  const std::size_t zones = model.zone_region.size();
  broker_cuts_.resize(model.brokers.size());
  node_cuts_.resize(model.nodes);
  rack_cuts_.resize(model.racks);
  zone_cuts_.resize(zones * zones);
  of_broker_.resize(model.brokers.size());
  lost_.resize(model.clusters.size());
  for (std::uint32_t c = 0; c < model.clusters.size(); ++c) {
    const ModelCluster& cluster = model.clusters[c];
    std::map<std::pair<std::vector<std::uint32_t>, int>, std::uint32_t> known;
    alike_of_.emplace_back();
    for (std::uint32_t p = 0; p < cluster.partitions.size(); ++p) {
      std::vector<std::uint32_t> voters = cluster.partitions[p];
      std::sort(voters.begin(), voters.end());
      const auto [at, is_new] = known.try_emplace({std::move(voters), cluster.needed_of(p)}, static_cast<std::uint32_t>(alike_.size()));
      if (is_new) {
        alike_.push_back({.cluster = c, .first = p});
        for (const std::uint32_t b : cluster.partitions[p]) of_broker_[b].push_back(at->second);
        for (const std::uint32_t b : cluster.controllers) of_broker_[b].push_back(at->second);
      }
      ++alike_[at->second].count;
      alike_of_.back().push_back(at->second);
    }
  }
}

void Watch::set(std::uint32_t index, bool down) {
  if (down_[index] == down) return;
  down_[index] = down;
  const Atom& atom = model_->atoms[index];
  const int sign = down ? 1 : -1;
  const auto count = [sign](std::uint16_t& counter) { counter = static_cast<std::uint16_t>(counter + sign); };
  std::vector<std::uint32_t> touched = brokers_inside(*model_, atom.element.scope, atom.element.a);
  if (atom.effect == Atom::Effect::stops) {
    for (const std::uint32_t b : touched) count(stops_[b]);
    return review(touched);
  }
  cuts_ = static_cast<std::size_t>(static_cast<std::int64_t>(cuts_) + sign);
  const std::size_t zones = model_->zone_region.size();
  const auto cut_zones = [&](std::size_t a, std::size_t b) {
    if (a == b) return;
    count(zone_cuts_[a * zones + b]);
    count(zone_cuts_[b * zones + a]);
  };
  switch (atom.element.scope) {
    case Scope::broker: count(broker_cuts_[atom.element.a]); break;
    case Scope::node: count(node_cuts_[atom.element.a]); break;
    case Scope::rack: count(rack_cuts_[atom.element.a]); break;
    case Scope::zone:
      for (std::size_t z = 0; z < zones; ++z) cut_zones(atom.element.a, z);
      break;
    case Scope::region:
      for (std::size_t z = 0; z < zones; ++z)
        for (std::size_t outer = 0; outer < zones; ++outer)
          if (model_->zone_region[z] == atom.element.a && model_->zone_region[outer] != atom.element.a) cut_zones(z, outer);
      break;
    case Scope::zone_pair: cut_zones(atom.element.a, atom.element.b); break;
    case Scope::region_pair:
      for (std::size_t z = 0; z < zones; ++z)
        for (std::size_t outer = 0; outer < zones; ++outer)
          if (model_->zone_region[z] == atom.element.a && model_->zone_region[outer] == atom.element.b) cut_zones(z, outer);
      break;
    case Scope::backbone:
      for (std::size_t z = 0; z < zones; ++z)
        for (std::size_t outer = z + 1; outer < zones; ++outer)
          if (model_->zone_region[z] != model_->zone_region[outer]) cut_zones(z, outer);
      break;
    case Scope::broker_pair:
    case Scope::pool_in_zone:
    case Scope::spot_in_region:
    case Scope::component:
    case Scope::external:
    case Scope::cluster: SIM_CHECK(false, "no mode cuts a cluster from itself, a pool from its zone, or single pairs of brokers");
  }
  if (atom.element.scope == Scope::zone_pair || atom.element.scope == Scope::region_pair) {
    const std::vector<std::uint32_t> others = brokers_inside(*model_, atom.element.scope, atom.element.b);
    touched.insert(touched.end(), others.begin(), others.end());
  }
  review(touched);
}

bool Watch::connected(std::uint32_t a, std::uint32_t b) const {
  if (cuts_ == 0 || a == b) return true;
  const BrokerPlace &from = model_->brokers[a], &to = model_->brokers[b];
  if (from.node == to.node) return true;
  if (broker_cuts_[a] > 0 || broker_cuts_[b] > 0 || node_cuts_[from.node] > 0 || node_cuts_[to.node] > 0) return false;
  if (zone_cuts_[from.zone * model_->zone_region.size() + to.zone] > 0) return false;
  if (from.rack == to.rack) return true;
  const auto cut = [&](std::int32_t rack) { return rack >= 0 && rack_cuts_[static_cast<std::size_t>(rack)] > 0; };
  return !cut(from.rack) && !cut(to.rack);
}

bool Watch::has_quorum(const std::vector<std::uint32_t>& voters, quorum::WriteRule writes) const {
  const int needed = writes.needed(static_cast<int>(voters.size()));
  for (const std::uint32_t center : voters) {
    if (stopped(center)) continue;
    int reached = 0;
    for (const std::uint32_t other : voters)
      if (!stopped(other) && connected(center, other)) ++reached;
    if (reached >= needed) return true;
  }
  return false;
}

// Without controllers, an in-sync set stays as it is. Any of its replicas may be the leader.
bool Watch::is_writable(const ModelCluster& cluster, std::size_t partition) const {
  const std::vector<std::uint32_t>& voters = cluster.partitions[partition];
  if (!has_quorum(voters, {.least = cluster.needed_of(partition)})) return false;
  return cluster.controllers.empty() || has_quorum(cluster.controllers) || has_quorum(voters, {.least = static_cast<int>(voters.size())});
}

void Watch::review(const std::vector<std::uint32_t>& brokers) {
  ++reviews_;
  for (const std::uint32_t b : brokers) {
    for (const std::uint32_t index : of_broker_[b]) {
      Alike& alike = alike_[index];
      if (std::exchange(alike.reviewed, reviews_) == reviews_) continue;
      const ModelCluster& cluster = model_->clusters[alike.cluster];
      if (alike.is_lost != is_writable(cluster, alike.first)) continue;
      alike.is_lost = !alike.is_lost;
      lost_[alike.cluster] = alike.is_lost ? lost_[alike.cluster] + alike.count : lost_[alike.cluster] - alike.count;
    }
  }
}

}  // namespace nines::analysis
