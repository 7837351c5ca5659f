#include "scenarios/schema/resolve/members.hpp"

#include <algorithm>
#include <memory>
#include <optional>

#include <fmt/format.h>

#include "models/raft/types.hpp"
#include "scenarios/schema/product_rules.hpp"

namespace nines::scenarios {
namespace {

constexpr int most_members = raft::max_members;

void resolve_learners(const ClusterDocument& written, Cluster& cluster, Context& context) {
  if (!written.learners.ok) return;
  const int members = cluster.replication + *written.learners;
  if (members > most_members)
    context.error(written.learners.place, fmt::format("a partition has at most {} voters and learners together, not {}", most_members, members));
  else if (members > cluster.brokers && *written.learners > 0)
    context.error(written.learners.place, fmt::format("'brokers' counts the learners too: with {} that vote, write 'brokers: {}' and give the node pool as "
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
    context.error(written.witnesses.place, fmt::format("witnesses count among the voters, and must be a minority of them: write 'replication: {}' or more",
                                                       2 * *written.witnesses + 1));
}

void resolve_healing(const SelfHealingDocument& written, const Place& place, const std::string& product, MemberRules& rules, Context& context) {
  rules.is_healing_on = !written.off.given;
  if (rules.is_healing_on && rules.healing == SelfHealing::none)
    context.warning(place, "'selfHealing' has no effect: " + product + " neither removes a broker that stays away nor makes its replicas again");
  if (written.after.ok) rules.heals_after = *written.after;
  if (written.least_voters.ok) rules.least_voters = *written.least_voters;
  if (written.least_voters.given && rules.healing == SelfHealing::copies)
    context.warning(written.least_voters.place, "'minQuorum' has no effect: " + product + " removes a voter only when another has taken its place");
}

// The cluster of the broker that a step names, and the broker's number among all.
std::optional<world::MemberStep> step_on(const std::string& name, const Scenario& scenario) {
  std::size_t number = 0;
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c)
    for (int b = 0; b < scenario.clusters[c].brokers; ++b, ++number)
      if (name == fmt::format("{}/{}", scenario.clusters[c].name, b) || (scenario.clusters.size() == 1 && name == fmt::format("broker-{}", b)))
        return world::MemberStep{.cluster = static_cast<std::uint16_t>(c), .broker = BrokerId{number}};
  return std::nullopt;
}

// Empty if the cluster can take such a step.
std::string obstacle_to(world::MemberStep::What what, const Cluster& cluster) {
  const Product& product = product_of(cluster);
  if (cluster.partitions > 1 || cluster.brokers > most_members)
    return fmt::format("single members can be changed in a cluster with one partition and at most {} brokers", most_members);
  if (cluster.profile.membership == raft::Membership::fixed) return "the members are fixed; set raft.membership to single or joint";
  const bool needs_learners = what == world::MemberStep::What::add_learner || what == world::MemberStep::What::promote;
  return needs_learners && product.members.most_learners == 0 && cluster.learners == 0 ? product.words.name + " has no members without a vote" : "";
}

}  // namespace

void resolve_members(const ClusterDocument& written, Cluster& cluster, Context& context) {
  resolve_learners(written, cluster, context);
  resolve_witnesses(written, cluster, context);
  if (!written.promotion.ok && !written.self_healing) return;
  Product product = product_of(cluster);
  if (written.promotion.ok) {
    if (*written.promotion == Promotion::by_zones && product.members.promotion != Promotion::by_zones)
      context.warning(written.promotion.place, product.words.name + " has no redundancy zones; the figures assume a program of your own that promotes at once");
    else if (cluster.learners == 0)
      context.warning(written.promotion.place, "'promotion' has no effect without 'learners'");
    product.members.promotion = *written.promotion;
  }
  if (const auto& healing = written.self_healing)
    resolve_healing(*healing, healing->after.given ? healing->after.place : written.profile.place, product.words.name, product.members, context);
  cluster.product = std::make_shared<const Product>(std::move(product));
}

std::vector<world::MemberStep> resolve_member_steps(const std::vector<ScriptDocument>& script, const Scenario& scenario, Context& context) {
  std::vector<world::MemberStep> steps;
  for (const ScriptDocument& written : script) {
    if (!written.step.ok || !written.on.ok || !written.at.ok || scenario.clusters.empty()) continue;
    std::optional<world::MemberStep> step = written.on->size() == 1 ? step_on(*written.on->front(), scenario) : std::nullopt;
    if (!step) {
      const Cluster& first = scenario.clusters.front();
      const std::string prefix = scenario.clusters.size() == 1 ? "broker-" : first.name + '/';
      context.error(written.on.place, fmt::format("expected one broker, '{0}0' to '{0}{1}'; 'brokers' counts those that join later too", prefix, first.brokers - 1));
    } else if (const std::string obstacle = obstacle_to(*written.step, scenario.clusters[step->cluster]); !obstacle.empty()) {
      context.error(written.step.place, obstacle);
    } else {
      step->at = *written.at;
      step->what = *written.step;
      steps.push_back(*step);
    }
  }
  std::stable_sort(steps.begin(), steps.end(), [](const world::MemberStep& a, const world::MemberStep& b) { return a.at < b.at; });
  return steps;
}

}  // namespace nines::scenarios
