// Which followers need a snapshot after a cut link. The cores take no routine snapshots, so their logs cannot tell.
//
// A fault of one place needs none of this: failure::Starting lengthens it by the snapshot. A cut link cannot be
// lengthened, because its brokers work on, and only the group knows which of its members have missed the leader.
#pragma once

#include <cstdint>

#include "sim/engine/cluster/group/view.hpp"

namespace nines::world::parts {

// The members that lose a link in this change, if `cause` is a fault of links and snapshots take time.
MemberSet cut_off_by(const Context& c, std::uint16_t cause, const Environment& before, const Environment& next);

// The members that cannot exchange messages with some other member, whether it runs or not.
MemberSet with_missing_links(const Context& c, const Environment& environment);

// Those of `members` that `leader` reaches, and that lack entries from before the log that it would still keep.
MemberSet outrun_by(const Context& c, const View& view, raft::Member leader, MemberSet members);

}  // namespace nines::world::parts
