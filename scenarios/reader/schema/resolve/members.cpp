#include "scenarios/reader/schema/resolve/members.hpp"

#include <algorithm>
#include <map>
#include <memory>
#include <optional>

#include <fmt/format.h>

#include "models/raft/types.hpp"
#include "scenarios/reader/catalog/product_document.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/schema/script_terms.hpp"

namespace nines::scenarios {
namespace {

constexpr int most_members = raft::max_members;

std::string no_member_changes(const Product& product) {
  return fmt::format("moving the replicas of {} to other {}s is not modelled; compare two scenarios with 'nines compare'", product.words.name,
                     product.words.broker);
}

void resolve_learners(const ClusterDocument& written, Cluster& cluster, Context& context) {
  if (!written.learners.ok) return;
  const int members = cluster.replication + *written.learners;
  if (members > most_members)
    context.error(written.learners.place, fmt::format("a partition has at most {} voters and learners together, not {}", most_members, members));
  else if (members > cluster.brokers && *written.learners > 0)
    context.error(written.learners.place,
                  fmt::format("'brokers' includes the learners. With {} voters, write 'brokers: {}' and give the node pool as "
                              "many nodes",
                              cluster.replication, members));
  else
    cluster.learners = *written.learners;
}

void resolve_witnesses(const ClusterDocument& written, Cluster& cluster, Context& context) {
  if (!written.witnesses.ok) return;
  if (2 * *written.witnesses < cluster.replication)
    cluster.witnesses = *written.witnesses;
  else
    context.error(written.witnesses.place,
                  fmt::format("witnesses count as voters, and must be a minority of them. Write 'replication: {}' or more", 2 * *written.witnesses + 1));
}

void resolve_healing(const SelfHealingDocument& written, const Place& place, const std::string& product, MemberRules& rules, Context& context) {
  rules.is_healing_on = !written.off.given;
  if (rules.is_healing_on && rules.healing == SelfHealing::none)
    context.warning(place, "'selfHealing' has no effect: " + product + " neither removes a broker that stays down nor recreates its replicas");
  if (written.after.ok) rules.heals_after = *written.after;
  if (written.least_voters.ok) rules.least_voters = *written.least_voters;
  if (written.least_voters.given && rules.healing == SelfHealing::copies)
    context.warning(written.least_voters.place, "'minQuorum' has no effect: " + product + " removes a voter only when another has taken its place");
}

// What the profile does where the scenario says nothing.
void explain_rules(const ClusterDocument& written, const Cluster& cluster, Context& context) {
  const MemberRules& rules = product_of(cluster).members;
  const auto explain = [&](const char* key, const std::string& value) { context.explain_default(cluster.path + key, value, "the profile"); };
  if (cluster.learners > 0 && !written.promotion.given) explain(".promotion", Enum<Promotion>::word(rules.promotion));
  if (rules.healing == SelfHealing::none || (written.self_healing && written.self_healing->off.given)) return;
  if (!written.self_healing && !rules.is_healing_on) return explain(".selfHealing", "off");
  if (!written.self_healing || !written.self_healing->after.given) explain(".selfHealing.after", fmt::format("{}s", seconds(rules.heals_after)));
  if (rules.healing == SelfHealing::removes && (!written.self_healing || !written.self_healing->least_voters.given))
    explain(".selfHealing.minQuorum", std::to_string(rules.least_voters));
}

std::optional<world::MemberStep> step_on(const std::string& name, const Scenario& scenario) {
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c)
    for (std::size_t b = 0; b < static_cast<std::size_t>(scenario.clusters[c].brokers); ++b)
      if (name == fmt::format("{}/{}", scenario.clusters[c].name, b) || (scenario.clusters.size() == 1 && name == fmt::format("broker-{}", b)))
        return world::MemberStep{.cluster = static_cast<std::uint16_t>(c), .broker = BrokerId{b}};
  return std::nullopt;
}

// Empty if the cluster can take such a step.
std::string obstacle_to(world::MemberStep::What what, const Cluster& cluster) {
  const Product& product = product_of(cluster);
  if (!product.members.can_change) return no_member_changes(product);
  if (cluster.partitions > 1 || cluster.brokers > most_members)
    return fmt::format("single members can be changed in a cluster with one partition and at most {} brokers; write 'do: scale' for others", most_members);
  if (cluster.profile.membership == raft::Membership::fixed) return "the members are fixed; set raft.membership to single or joint";
  const bool needs_learners = what == world::MemberStep::What::add_learner || what == world::MemberStep::What::promote;
  return needs_learners && product.members.most_learners == 0 && cluster.learners == 0 ? product.words.name + " has no members without a vote" : "";
}

// Empty if the cluster can be scaled to `brokers`, after `earlier` such steps.
std::string obstacle_to_scaling(const Cluster& cluster, int brokers, int earlier) {
  const Product& product = product_of(cluster);
  if (!product.members.can_change) return no_member_changes(product);
  if (product.is_one_group)
    return fmt::format("every {} of {} has a replica; write 'do: add' or 'do: remove' for each", product.words.broker, product.words.name);
  if (cluster.profile.membership == raft::Membership::fixed) return "the members are fixed; set raft.membership to single or joint";
  if (cluster.placement != Placement::round_robin) return "scaling needs a placement that follows from the number of brokers, such as round-robin";
  if (cluster.learners + cluster.witnesses > 0) return "a cluster with learners or a witness cannot be scaled";
  if (brokers < cluster.replication) return fmt::format("a replication factor of {} needs as many brokers", cluster.replication);
  const int placements = earlier + (product.members.healing == SelfHealing::copies && product.members.is_healing_on ? 3 : 2);
  if (std::max(brokers, cluster.brokers) > most_members && placements * cluster.replication > most_members)
    return fmt::format("the replicas of a partition may visit at most {} brokers; scale in fewer steps", most_members);
  return {};
}

// Follows the size of each cluster through a script.
class StepReader {
 public:
  StepReader(const Scenario& scenario, std::vector<failure::ScriptedFault>& faults, Context& context)
      : scenario_(scenario), faults_(faults), context_(context), stopped_(scenario.clusters.size()) {
    for (const Cluster& cluster : scenario.clusters) sizes_.push_back(cluster.brokers);
  }

  void read_change(const ScriptDocument& written) {
    std::optional<world::MemberStep> step = written.on->size() == 1 ? step_on(*written.on->front(), scenario_) : std::nullopt;
    const Cluster& cluster = scenario_.clusters[step ? step->cluster : 0];
    const std::string prefix = scenario_.clusters.size() == 1 ? "broker-" : cluster.name + '/';
    if (!step) {
      context_.error(written.on.place,
                     fmt::format("expected one broker, '{0}0' to '{0}{1}'; 'brokers' includes those that join later", prefix, cluster.brokers - 1));
    } else if (const std::string obstacle = obstacle_to(*written.step, cluster); !obstacle.empty()) {
      context_.error(written.step.place, obstacle);
    } else {
      steps.push_back({.at = *written.at, .cluster = step->cluster, .what = *written.step, .broker = step->broker});
    }
  }

  void read_scaling(const ScriptDocument& written) {
    const auto is_named = [&](const Cluster& one) {
      return written.on.ok ? written.on->size() == 1 && *written.on->front() == one.name : sizes_.size() == 1;
    };
    const auto cluster = std::find_if(scenario_.clusters.begin(), scenario_.clusters.end(), is_named);
    if (cluster == scenario_.clusters.end()) {
      context_.error(written.on.ok ? written.on.place : written.step.place,
                     "expected the name of a cluster: 'on: " + scenario_.clusters.front().name + "'");
      return;
    }
    const auto c = static_cast<std::uint16_t>(cluster - scenario_.clusters.begin());
    if (*written.brokers == sizes_[c] && stopped_[c].empty())
      return context_.warning(written.brokers.place, "the cluster already has this number of brokers");
    restart_brokers(written, c);
    if (written.moves_partitions.ok && !*written.moves_partitions) return stop_brokers(written, c);
    if (*written.brokers == sizes_[c]) return;
    const auto earlier = std::count_if(steps.begin(), steps.end(), [&](const world::MemberStep& step) { return step.cluster == c; });
    if (const std::string obstacle = obstacle_to_scaling(*cluster, *written.brokers, static_cast<int>(earlier)); !obstacle.empty()) {
      context_.error(written.step.place, obstacle);
      return;
    }
    if (cluster->spread == Spread::scheduler)
      context_.warning(written.step.place, "a cluster that is scaled is assumed to be pinned, as with 'spread: zone'");
    steps.push_back({.at = *written.at, .cluster = c, .what = world::MemberStep::What::scale, .from = sizes_[c], .to = *written.brokers});
    sizes_[c] = *written.brokers;
  }

  std::vector<world::MemberStep> steps;

 private:
  void stop_brokers(const ScriptDocument& written, std::uint16_t cluster) {
    if (*written.brokers > sizes_[cluster]) context_.warning(written.brokers.place, "new brokers have no effect unless partitions move to them");
    for (int broker = sizes_[cluster] - 1; broker >= *written.brokers; --broker)
      if (stopped_[cluster].try_emplace(broker, faults_.size()).second)
        faults_.push_back({.at = *written.at,
                           .mode = "stop",
                           .on = {fmt::format("{}/{}", scenario_.clusters[cluster].name, broker)},
                           .duration = end_of_all_runs - *written.at});
  }

  // Brokers that were removed without their partitions return with their volumes.
  void restart_brokers(const ScriptDocument& written, std::uint16_t cluster) {
    std::map<int, std::size_t>& stopped = stopped_[cluster];
    for (; !stopped.empty() && stopped.begin()->first < *written.brokers; stopped.erase(stopped.begin())) {
      failure::ScriptedFault& stop = faults_[stopped.begin()->second];
      stop.duration = std::max<Duration>(1s, *written.at - stop.at);
    }
  }

  const Scenario& scenario_;
  std::vector<failure::ScriptedFault>& faults_;
  Context& context_;
  std::vector<int> sizes_;                           // The brokers that have replicas.
  std::vector<std::map<int, std::size_t>> stopped_;  // Those of them that were removed, each with its place in `faults_`.
};

}  // namespace

void resolve_members(const ClusterDocument& written, Cluster& cluster, Context& context) {
  resolve_learners(written, cluster, context);
  resolve_witnesses(written, cluster, context);
  explain_rules(written, cluster, context);
  if (!written.promotion.ok && !written.self_healing) return;
  Product product = product_of(cluster);
  if (written.promotion.ok) {
    if (*written.promotion == Promotion::by_zones && product.members.promotion != Promotion::by_zones)
      context.warning(written.promotion.place,
                      product.words.name + " has no redundancy zones, so the figures assume that your own automation promotes a learner at once");
    else if (cluster.learners == 0)
      context.warning(written.promotion.place, "'promotion' has no effect without 'learners'");
    product.members.promotion = *written.promotion;
  }
  if (const auto& healing = written.self_healing)
    resolve_healing(*healing, healing->after.given ? healing->after.place : written.profile.place, product.words.name, product.members, context);
  if (written.self_healing && written.self_healing->least_voters.ok && *written.self_healing->least_voters > cluster.replication)
    context.warning(written.self_healing->least_voters.place, fmt::format("no voter is ever removed, because there are only {}", cluster.replication));
  cluster.product = std::make_shared<const Product>(std::move(product));
}

std::vector<world::MemberStep> resolve_member_steps(const std::vector<ScriptDocument>& script, const Scenario& scenario,
                                                    std::vector<failure::ScriptedFault>& faults, Context& context) {
  std::vector<const ScriptDocument*> in_order;
  for (const ScriptDocument& written : script)
    if (written.step.ok && written.at.ok && !scenario.clusters.empty()) in_order.push_back(&written);
  std::stable_sort(in_order.begin(), in_order.end(), [](const ScriptDocument* a, const ScriptDocument* b) { return *a->at < *b->at; });
  StepReader reader(scenario, faults, context);
  for (const ScriptDocument* written : in_order) {
    const bool is_scaling = *written->step == world::MemberStep::What::scale;
    if (is_scaling && written->brokers.ok) reader.read_scaling(*written);
    if (!is_scaling && written->on.ok) reader.read_change(*written);
  }
  return std::move(reader.steps);
}

}  // namespace nines::scenarios
