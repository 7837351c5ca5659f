// In most products a broker with an empty disk cannot start under its old name. Somebody removes the old member and adds a new one, which then receives
// the log that the product retains (etcd docs, Runtime reconfiguration: replace a failed machine). The broker is kept down until then; its groups
// then add it and send it their state (group_recovery.cpp).
//
// This is for clusters that still have the data of a quorum. Otherwise other procedures take over, and bring all brokers back themselves.
#include "sim/engine/cluster/procedures/procedure_replace_member.hpp"

#include <algorithm>
#include <utility>

#include "models/world/consequences.hpp"

namespace nines::world {
namespace {

bool keeps_its_quorums_data(Controls& world, std::uint32_t broker, Instant at) {
  const std::vector<std::uint32_t>& groups = world.plan().groups_of_broker[broker];
  return std::all_of(groups.begin(), groups.end(), [&](std::uint32_t g) {
    const GroupPlan& group = world.plan().groups[g];
    world.advance(group, at);
    return quorum::has_quorum(world.state_of(group).voters_with_data(), world.state_of(group).configuration());
  });
}

// A broker that a script has removed is left to that script.
bool is_member(const Controls& world, std::uint32_t broker) {
  const std::vector<std::uint32_t>& groups = world.plan().groups_of_broker[broker];
  return std::any_of(groups.begin(), groups.end(), [&](std::uint32_t g) {
    const GroupPlan& group = world.plan().groups[g];
    const auto seat = static_cast<raft::Member>(std::find(group.brokers.begin(), group.brokers.end(), BrokerId{broker}) - group.brokers.begin());
    return has(world.state_of(group).intended().members | world.state_of(group).wanted().members, seat);
  });
}

bool can_be_sent_the_log(const Controls& world, std::uint32_t broker) {
  const std::vector<std::uint32_t>& groups = world.plan().groups_of_broker[broker];
  return world.stops(broker) == 1 && std::all_of(groups.begin(), groups.end(), [&](std::uint32_t g) {
           const GroupPlan& group = world.plan().groups[g];
           const Around around = world.around(group);
           return quorum_among(around, around.alive, quorum::Configuration{.incoming = world.state_of(group).wanted().voters});
         });
}

}  // namespace

Instant ReplaceMemberProcedure::due() const {
  Instant next = never;
  for (const Case& one : open_) next = std::min(next, one.due);
  return next;
}

void ReplaceMemberProcedure::observe(Controls& world, const failure::Change& change) {
  const bool empties = change.stage == failure::Stage::begin && empties_disks(change.effect, world.whole_cluster(cluster_));
  if (open_.empty() && !empties) return;
  std::vector<std::uint32_t> emptied;
  if (empties) emptied = world.plan().brokers_at(change.element.scope, change.element.a);
  std::erase_if(emptied, [&](std::uint32_t broker) { return world.plan().site.broker_cluster[broker] != cluster_ || !is_member(world, broker); });
  const auto keeps_data = [&](std::uint32_t broker) { return keeps_its_quorums_data(world, broker, change.at); };
  if (world.is_recovering(cluster_) || !std::all_of(emptied.begin(), emptied.end(), keeps_data)) {
    for (const Case& one : std::exchange(open_, {})) world.release(one.broker, change.at, one.mode);
    return;
  }
  for (const std::uint32_t broker : emptied) begin(world, broker, change);
  for (const Case& one : std::exchange(open_, {}))
    if (is_member(world, one.broker))
      open_.push_back(one);
    else
      world.release(one.broker, change.at, one.mode);
  for (Case& one : open_) go_on(world, one, change.at);
}

void ReplaceMemberProcedure::begin(Controls& world, std::uint32_t broker, const failure::Change& change) {
  const auto again = std::find_if(open_.begin(), open_.end(), [&](const Case& one) { return one.broker == broker; });
  const Case fresh{.broker = broker, .mode = change.mode, .lost = change.at, .to_copy = world.options().member_replacements[index_].copy};
  if (again != open_.end()) {
    *again = fresh;
    return;
  }
  open_.push_back(fresh);
  world.hold(broker, change.at, change.mode);
}

void ReplaceMemberProcedure::go_on(const Controls& world, Case& one, Instant at) const {
  const MemberReplacement& steps = world.options().member_replacements[index_];
  if (one.returned == never && world.stops(one.broker) == 1) {
    one.returned = at;
    const double u = world.stream("replace member", cluster_).uniform({one.broker, static_cast<std::uint64_t>(count_ns(one.lost))});
    one.due = after(world.staffed(steps.shift, at), steps.takes.sample(u));
  }
  if (one.added == never) return;
  if (one.due != never) one.to_copy = one.due - at;
  one.due = one.to_copy <= 0ns || can_be_sent_the_log(world, one.broker) ? after(at, one.to_copy) : never;
}

void ReplaceMemberProcedure::act(Controls& world, Instant at) {
  const auto one = std::find_if(open_.begin(), open_.end(), [&](const Case& each) { return each.due == at; });
  one->due = never;
  if (one->added == never) {
    one->added = at;
    return go_on(world, *one, at);
  }
  one->copied = at;
  closed_.push_back(*one);
  open_.erase(one);
  world.release(closed_.back().broker, at, closed_.back().mode);
  world.review(at, closed_.back().mode);
}

void ReplaceMemberProcedure::report(const Controls& world, Record& record) const {
  const bool copies = world.options().member_replacements[index_].copy > 0ns;
  for (const std::vector<Case>* cases : {&closed_, &open_})
    for (const Case& one : *cases) {
      using enum Step::What;
      add_steps({.cluster = cluster_, .procedure = Step::Of::replacement, .broker = static_cast<int>(one.broker)},
                {{lost, one.lost}, {returned, one.returned}, {rejoined, one.added}, {whole, copies ? one.copied : never}}, record);
    }
}

}  // namespace nines::world
