// Closing the books: one Record from all groups, with the client's view of every outage.
#include <algorithm>
#include <span>

#include "models/clients/probe.hpp"
#include "models/world/clients/requests.hpp"
#include "sim/engine/cluster/procedures/controls.hpp"
#include "sim/engine/cluster/world.hpp"

namespace nines::world {

namespace {

// When brokers fell silent, ascending.
std::vector<Instant> silences_in(std::span<const BrokerChange> changes) {
  std::vector<Instant> all;
  for (const BrokerChange& change : changes)
    if (change.what == BrokerChange::What::paused || (change.what == BrokerChange::What::stopped && !change.closes)) all.push_back(change.at);
  return all;
}

// A world that counts no failed commands has only the timeout of its profile.
clients::Rules client_rules_in(const Plan& plan, const GroupPlan& group) {
  const std::vector<services::Clients>& all = plan.options.services.clients;
  clients::Rules rules = all.empty() ? clients::Rules{} : all[group.cluster].rules;
  rules.timeout = plan.profile(group).client_timeout;
  return rules;
}

// In the following functions, `Books` is a Group or a Ledger. `closed` has the times in which the leader refused calls.
template <class Books>
void add_client_outages(const Books& group, std::span<const Lockout> closed, const Plan& plan, PartitionId partition, std::uint32_t zone,
                        std::span<const Instant> silences, Record& record) {
  const Instant horizon = Instant{} + record.horizon;
  const clients::Rules rules = client_rules_in(plan, plan.groups[partition.index()]);
  std::vector<ClientOutage>& out = record.client_outages;
  std::vector<ClientOutage> own;
  own.reserve(closed.size() + group.outages().size());
  for (const Lockout& time : closed) own.push_back({ZoneId{zone}, partition, time.start, time.end});
  const auto add = [&](Instant start, Instant end, clients::Disruption::Kind kind) {
    own.push_back({ZoneId{zone}, partition, start, start + clients::outage_of_probe(rules, kind, end - start)});
  };
  auto silence = silences.begin();
  for (const Outage& outage : group.outages()) {
    if (silence != silences.end() && *silence < outage.start) silence = std::lower_bound(silence, silences.end(), outage.start);
    const bool fell_silent = outage.phase == Phase::election && silence != silences.end() && *silence == outage.start;
    add(outage.start, outage.end, fell_silent ? clients::Disruption::Kind::leader_silent : disruption_in(outage.phase));
  }
  for (const AccessLoss& loss : group.access_losses())
    if (loss.zone == zone) add(loss.start, loss.end, clients::Disruption::Kind::leader_unreached);
  if (own.size() > group.outages().size()) std::ranges::sort(own, {}, &ClientOutage::start);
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

// `outages` are those of zone 0. Appends the same for each other zone.
void repeat_for_zones(std::size_t zones, std::vector<ClientOutage>& outages) {
  const std::size_t each = outages.size();
  outages.reserve(each * zones);
  for (std::uint32_t zone = 1; zone < zones; ++zone)
    for (std::size_t i = 0; i < each; ++i) outages.emplace_back(outages[i]).zone = ZoneId{zone};
}

// The books may be those of another partition on the same brokers, or have the number of a Raft group.
template <class Entry>
void number_from(std::size_t first, PartitionId partition, std::vector<Entry>& entries) {
  for (Entry& entry : std::span(entries).subspan(first)) entry.partition = partition;
}

template <class Books>
void add_partition_outages(const Books& group, const Plan& plan, const GroupPlan& partition, const Entrances& entrances, Record& record) {
  const Instant horizon = Instant{} + record.horizon;
  const std::size_t first = record.outages.size();
  std::vector<Lockout> closed = entrances.closed_leaders(partition, group.tenures(), horizon);
  if (!closed.empty()) {
    closed.insert(closed.end(), record.lockouts.begin(), record.lockouts.end());
    std::ranges::stable_sort(closed, {}, &Lockout::start);
  }
  add_outages(partition, group.outages(), closed.empty() ? record.lockouts : closed, record.outages);
  number_from(first, partition.partition, record.outages);
  const clients::Rules rules = client_rules_in(plan, partition);
  for (Outage& outage : std::span(record.outages).subspan(first))
    if (outage.end < horizon) outage.delayed = std::min(outage.end - outage.start, clients::grace(rules, disruption_in(outage.phase)));
  const std::size_t first_loss = record.quorum_losses.size();
  record.quorum_losses.insert(record.quorum_losses.end(), group.quorum_losses().begin(), group.quorum_losses().end());
  number_from(first_loss, partition.partition, record.quorum_losses);
  for (const Outage& outage : group.outages())
    if (outage.phase == Phase::election && !outage.is_rebalancing && outage.end < horizon)
      record.failovers.push_back({partition.partition, outage.start, outage.end - outage.start, outage.mode});
}

template <class Books>
void add_leaders_and_members(const Books& group, const GroupPlan& plan, Record& record) {
  for (const Tenure& tenure : group.tenures()) record.leaderships.push_back({plan.partition, tenure.from, plan.brokers[tenure.leader]});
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
  in_sync_.forget_books(*this);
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
  in_sync_.close_books(*this, horizon);
  record.read_outages = in_sync_.read_outages();
  // Capabilities of several clusters, and full disks, need the outages of every partition.
  if (whole_->omits_twins && whole_->options.clusters.size() == 1 && whole_->options.services.exporters.empty()) record.omitted = whole_->twins;
  if (!record.omitted) in_sync_.reserve_in(record);
  for (std::uint32_t p = 0; p < whole_->groups.size(); ++p) {
    if (record.copies_of(PartitionId{p}) == 0) continue;
    const std::uint32_t g = whole_->raft_group_of(p);
    if (g == Plan::no_raft_group) {
      add_partition_outages(in_sync_.ledger_of(whole_->groups[p]), *whole_, whole_->groups[p], entrances_, record);
      continue;
    }
    if (!waiting_.empty()) catch_up(g);
    if (groups_.rests(g) && record.lockouts.empty() && !entrances_.has_closed_brokers()) continue;
    Group& group = groups_.edit(g);
    group.follow(*plan_, horizon, scratch());
    group.close_books(horizon);
    add_partition_outages(group, *whole_, whole_->groups[p], entrances_, record);
  }
  return record;
}

Record World::finish(Instant horizon, std::uint64_t faults) {
  advance(horizon);  // What nobody outside could notice counts here too.
  Record record = outages_by(horizon);
  record.faults = faults;
  Hash history = faults_seen_, trace;
  record.events = events();
  for (const Group& group : groups_) {
    record.wakes += group.wakes();
    record.absorbed += group.absorbed();
    record.group_time = capped_sum(record.group_time, record.horizon);
    record.calm_time = capped_sum(record.calm_time, group.calm_time());
    history.add(group.history());
    trace.add(group.trace());
    record.majorities_lost += group.majorities_lost();
  }
  for (const GroupPlan& plan : whole_->groups) {
    if (const std::uint32_t g = whole_->raft_group_of(plan.partition.value); g != Plan::no_raft_group) {
      const std::size_t first = record.data_losses.size();
      record.data_losses.insert(record.data_losses.end(), groups_[g].data_losses().begin(), groups_[g].data_losses().end());
      number_from(first, plan.partition, record.data_losses);
      add_leaders_and_members(groups_[g], plan, record);
    } else {
      history.add(in_sync_.ledger_of(plan).history());
      in_sync_.add_data_losses(*this, plan, record.data_losses);
      if (record.copies_of(plan.partition) > 0) add_leaders_and_members(in_sync_.ledger_of(plan), plan, record);
    }
  }
  const std::vector<Instant> silences = silences_in(broker_changes_);
  const std::size_t zones = plan_->options.topology.zones.size();
  record.client_outages.reserve(record.outages.size() * zones);
  bool are_zones_alike = true;  // Only a loss of access makes the clients of one zone differ from the others.
  for (std::uint32_t zone = 0; zone < zones; ++zone) {
    if (zone == 1 && are_zones_alike) {
      repeat_for_zones(zones, record.client_outages);
      break;
    }
    for (const GroupPlan& plan : whole_->groups) {
      if (record.copies_of(plan.partition) == 0) continue;
      const auto add = [&](const auto& books) {
        are_zones_alike = are_zones_alike && books.access_losses().empty();
        add_client_outages(books, entrances_.closed_leaders(plan, books.tenures(), horizon), *whole_, plan.partition, zone, silences, record);
      };
      const std::uint32_t g = whole_->raft_group_of(plan.partition.value);
      g == Plan::no_raft_group ? add(in_sync_.ledger_of(plan)) : add(groups_[g]);
    }
  }
  procedures_.report(Controls(*this, *whole_), record);
  record.fences = fences_;
  record.broker_changes = broker_changes_;
  record.link_changes = link_changes_;
  record.slowdowns = slowdowns_;
  record.history = history.value();
  record.trace = trace.value();
  return record;
}

}  // namespace nines::world
