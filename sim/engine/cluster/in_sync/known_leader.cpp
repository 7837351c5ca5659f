#include "sim/engine/cluster/in_sync/known_leader.hpp"

#include <algorithm>
#include <utility>

#include "models/clients/detail/rules.hpp"

namespace nines::world::in_sync {
namespace {

// Then a coordinator that cannot store an offset sends its consumer away (GroupCoordinatorConfig, offsets.commit.timeout.ms).
constexpr Duration commit_timeout = 5s;

// It neither answers nor closes its connections.
bool is_silent_broker(const Sessions& sessions, std::uint32_t broker) {
  const Condition& condition = sessions.condition(broker);
  return (!condition.has_power || condition.is_paused || condition.is_hidden) && !sessions.has_stopped_in_order(broker);
}

}  // namespace

// In tests/real/kafka/groups, librdkafka's groups read again after two to three sessions.
void KnownLeader::review_session(Instant now, const InSyncRules& rules) {
  if (silent_since_ != never && std::min(now - silent_since_, rules.consumer_timeout) > rules.group_session)
    rejoins_ = silent_since_ + 5 * rules.group_session / 2;
  if (rejoins_ <= now) rejoins_ = never;
}

Duration KnownLeader::review(Instant now, raft::Member leader, const Assignment& assignment, const Sessions& sessions, const InSyncRules& rules) {
  const auto is_silent = [&](raft::Member one) { return one != raft::nobody && is_silent_broker(sessions, assignment.brokers[one]); };
  const auto is_unaware = [&](std::uint32_t broker) {
    return sessions.condition(broker).runs && sessions.is_registered(broker) && !sessions.is_heard(broker) && !sessions.has_stopped_in_order(broker);
  };
  if (assignment.holds_offsets) review_session(now, rules);
  const bool is_replaced = member_ != leader && member_ != raft::nobody;
  if (is_replaced && !is_silent(member_) && is_unaware(assignment.brokers[member_])) {
    silent_since_ = never;
    unaware_since_ = std::min(unaware_since_, now);
    due_ = unaware_since_ + (assignment.holds_offsets ? commit_timeout / 2 : rules.metadata_age);
    if (due_ > now) return 0ns;
  }
  silent_since_ = is_silent(member_) ? std::min(silent_since_, now) : never;
  const bool stays = is_replaced && silent_since_ != never && silent_since_ + rules.consumer_timeout > now;
  due_ = stays ? silent_since_ + rules.consumer_timeout : never;
  if (!stays && std::exchange(member_, leader) != leader) silent_since_ = is_silent(leader) ? now : never;
  if (unaware_since_ == never) return 0ns;
  // The metadata of producers have all ages equally often.
  return from_seconds(clients::KeepAlive{0ns, rules.metadata_age}.stayed_s(now - std::exchange(unaware_since_, never)));
}

}  // namespace nines::world::in_sync
