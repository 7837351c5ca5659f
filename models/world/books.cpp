// Closing the books: one Record from all groups, with the client's view of every outage.
#include <algorithm>
#include <span>

#include "models/world/procedures/controls.hpp"
#include "models/world/world.hpp"

namespace nines::world {

namespace {

// A client with one request outstanding: what was lost with its leader hangs for the time-out, and each further try as long again.
Instant client_end(Instant start, Instant end, Duration timeout, bool lost_requests) {
  if (!lost_requests || timeout <= 0ns) return end;
  const std::int64_t tries = ((end - start) + timeout - 1ns) / timeout;
  return start + std::max<std::int64_t>(1, tries) * timeout;
}

// `closed`: the times in which the group's leader refused calls.
void add_client_outages(const Group& group, std::span<const Lockout> closed, PartitionId partition, std::uint32_t zone, Duration timeout,
                        Instant horizon, std::vector<ClientOutage>& out) {
  std::vector<ClientOutage> own;
  for (const Lockout& time : closed) own.push_back({ZoneId{zone}, partition, time.start, time.end});
  for (const Outage& outage : group.outages()) {
    // A leader that stood still answers when it moves on; the request was not lost.
    const bool lost = outage.phase != Phase::pause || outage.end - outage.start > timeout;
    own.push_back({ZoneId{zone}, partition, outage.start, client_end(outage.start, outage.end, timeout, lost)});
  }
  for (const AccessLoss& loss : group.access_losses())
    if (loss.zone == zone) own.push_back({ZoneId{zone}, partition, loss.start, client_end(loss.start, loss.end, timeout, true)});
  std::sort(own.begin(), own.end(), [](const ClientOutage& a, const ClientOutage& b) { return a.start < b.start; });
  const std::size_t first = out.size();
  for (ClientOutage outage : own) {
    outage.end = std::min(outage.end, horizon);
    if (out.size() > first && outage.start <= out.back().end) {
      out.back().end = std::max(out.back().end, outage.end);
    } else if (outage.end > outage.start) {
      out.push_back(outage);
    }
  }
}

Duration delayed_in(const Outage& outage, const Plan& plan, Instant horizon) {
  const GroupPlan& group = plan.groups[outage.partition.index()];
  const std::vector<services::Clients>& all = plan.options.services.clients;
  const bool holds = outage.phase == Phase::pause || (outage.phase == Phase::election && !all.empty() && all[group.cluster].rules.resends);
  return clients::Rules{.timeout = plan.profile(group).client_timeout}.delayed({outage.end - outage.start, holds && outage.end < horizon});
}

void add_member_changes(const Group& group, const GroupPlan& plan, Record& record) {
  Voters before{.from = {}, .members = plan.first.voters, .learners = plan.first.members - plan.first.voters};
  for (const Voters& now : group.voters()) {
    for (raft::Member m = 0; m < plan.members; ++m) {
      if (has(before.members, m) != has(now.members, m))
        record.voter_changes.push_back({now.from, plan.partition, plan.brokers[m], has(now.members, m)});
      if (has(before.learners, m) != has(now.learners, m))
        record.learner_changes.push_back({now.from, plan.partition, plan.brokers[m], has(now.learners, m)});
    }
    before = now;
  }
}

}  // namespace

void World::forget_books() {
  groups_.forget_books();
  broker_changes_.clear();
  link_changes_.clear();
  slowdowns_.clear();
  entrances_.forget();
}

Record World::outages_by(Instant horizon) {
  operate_before(horizon);
  Record record;
  record.horizon = horizon - Instant{};
  record.lockouts = entrances_.lockouts(horizon);
  for (std::uint32_t g = 0; g < groups_.size(); ++g) {
    if (!waiting_.empty()) catch_up(g);
    if (groups_.rests(g) && record.lockouts.empty() && !entrances_.has_closed_brokers()) continue;
    Group& group = groups_.edit(g);
    group.follow(*plan_, horizon, scratch());
    group.close_books(horizon);
    const std::size_t first = record.outages.size();
    std::vector<Lockout> closed = entrances_.closed_leaders(plan_->groups[g], group.tenures(), horizon);
    if (!closed.empty()) {
      closed.insert(closed.end(), record.lockouts.begin(), record.lockouts.end());
      std::ranges::stable_sort(closed, {}, &Lockout::start);
    }
    add_outages(plan_->groups[g], group.outages(), closed.empty() ? record.lockouts : closed, record.outages);
    for (Outage& outage : std::span(record.outages).subspan(first)) outage.delayed = delayed_in(outage, *plan_, horizon);
    record.quorum_losses.insert(record.quorum_losses.end(), group.quorum_losses().begin(), group.quorum_losses().end());
    for (const Outage& outage : group.outages())
      if (outage.phase == Phase::election && !outage.is_rebalancing && outage.end < horizon)
        record.failovers.push_back({outage.partition, outage.start, outage.end - outage.start, outage.mode});
  }
  return record;
}

Record World::finish(Instant horizon, std::uint64_t faults) {
  advance(horizon);  // What nobody outside could notice counts here too.
  Record record = outages_by(horizon);
  record.faults = faults;
  Hash history = faults_seen_, trace;
  for (std::size_t g = 0; g < groups_.size(); ++g) {
    const Group& group = groups_[g];
    record.events += group.events();
    record.wakes += group.wakes();
    record.absorbed += group.absorbed();
    record.group_time = capped_sum(record.group_time, record.horizon);
    record.calm_time = capped_sum(record.calm_time, group.calm_time());
    history.add(group.history());
    trace.add(group.trace());
    record.data_losses.insert(record.data_losses.end(), group.data_losses().begin(), group.data_losses().end());
    for (const Group::Tenure& tenure : group.tenures())
      record.leaderships.push_back({PartitionId{g}, tenure.from, plan_->groups[g].brokers[tenure.leader]});
    add_member_changes(group, plan_->groups[g], record);
    record.majorities_lost += group.majorities_lost();
  }
  for (std::uint32_t zone = 0; zone < plan_->options.topology.zones.size(); ++zone)
    for (const GroupPlan& plan : plan_->groups) {
      const Group& group = groups_[plan.partition.index()];
      const std::vector<Lockout> closed = entrances_.closed_leaders(plan, group.tenures(), horizon);
      add_client_outages(group, closed, plan.partition, zone, plan_->profile(plan).client_timeout, horizon, record.client_outages);
    }
  procedures_.report(Controls(*this), record);
  record.fences = fences_;
  record.broker_changes = broker_changes_;
  record.link_changes = link_changes_;
  record.slowdowns = slowdowns_;
  record.history = history.value();
  record.trace = trace.value();
  return record;
}

}  // namespace nines::world
