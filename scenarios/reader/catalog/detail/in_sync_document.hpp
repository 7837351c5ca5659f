// The section `inSync:` of a product whose partitions keep in-sync replicas. A profile gives each value with its source, and a scenario
// overrides some.
#pragma once

#include <cstdint>
#include <string>

#include "scenarios/reader/catalog/cited.hpp"

namespace nines::world {
enum class Acks : std::uint8_t;
}

namespace nines::scenarios {

struct InSyncProduct;

struct InSyncDocument {
  Cited<world::Acks> acks;
  Cited<int> min_replicas;
  Cited<bool> unclean_election, eligible_leaders, followers_serve;
  Cited<Duration> heartbeat, session, lag, balances_every, writeback, handover, admission, rejoin, fetch_backoff, stop_timeout, segment_age;
  Cited<std::int64_t> segment_bytes, fetch_bytes, batch_bytes;
  Cited<std::int64_t> retention_bytes{}, receive_buffer_bytes{}, send_buffer_bytes{};
  Cited<int> fetchers{};
  Cited<Duration> consumer_timeout{}, metadata_age{}, group_session{}, local_retention{};
  Cited<bool> is_tiered{}, caps_minimum{};
};

template <>
struct Table<InSyncDocument> {
  static const char* name() { return "inSync"; }
  static Fields<InSyncDocument> fields();
};

// In a profile, each value is written as {value, source}.
struct SourcedInSync {
  using Value = InSyncDocument;
  static bool read(const Node& node, InSyncDocument& out, Context& context);
  static std::string schema(Definitions& definitions);
};

// Reports timers that contradict each other.
void apply(const InSyncDocument& document, InSyncProduct& product, Context& context);

}  // namespace nines::scenarios
