#include "scenarios/reader/catalog/detail/in_sync_document.hpp"

#include <array>

#include "scenarios/reader/catalog/product.hpp"

namespace nines::scenarios {

template <>
struct Words<world::Acks> {
  static constexpr std::pair<const char*, world::Acks> words[] = {{"all", world::Acks::all}, {"leader", world::Acks::leader}};
};

namespace {

template <template <class> class Wrap>
constexpr auto in_sync_fields() {
  using D = InSyncDocument;
  constexpr std::int64_t day_ns = 86'400'000'000'000;
  using Timer = Wrap<Time<1'000'000, day_ns>>;
  using Wait = Wrap<Time<0, day_ns>>;
  return std::array{
      optional_field<Wrap<Integer<1, 15>>, &D::min_replicas>(
          "minReplicas", "The minimum number of in-sync replicas needed to commit a write (min.insync.replicas)."),
      optional_field<Wrap<Flag>, &D::caps_minimum>(
          "capsMinimum",
          "Whether 'minReplicas' is capped at the replication factor. Before Kafka 3.7, a higher minimum made all writes fail instead."),
      optional_field<Wrap<Enum<world::Acks>>, &D::acks>("acks", "What producers wait for: all in-sync replicas, or only the leader (acks=1)."),
      optional_field<Wrap<Flag>, &D::unclean_election>("uncleanElection",
                                                       "Whether an out-of-sync replica may become the leader if no other replica can."),
      optional_field<Wrap<Flag>, &D::eligible_leaders>(
          "eligibleLeaders", "Whether a replica stays eligible as leader if it left the in-sync set while nothing could be committed (KIP-966)."),
      optional_field<Timer, &D::heartbeat>("heartbeat", "The interval of a broker's heartbeats to the active controller."),
      optional_field<Timer, &D::session>("session",
                                         "A broker that sends no heartbeat for this long is fenced, which removes it from every in-sync set."),
      optional_field<Timer, &D::lag>("lag", "A leader removes a follower from the in-sync set if it has not caught up for this long."),
      optional_field<Wait, &D::balances_every>("preferredLeadersEvery",
                                               "The interval at which preferred replicas get their leadership back. 0 means never."),
      optional_field<Wrap<Flag>, &D::followers_serve>("followerFetching", "Whether consumers read from a replica in their own zone."),
      optional_field<Wait, &D::writeback>("writeback",
                                          "How long writes stay in the page cache, where a power failure loses them. With 0, each write is flushed."),
      optional_field<Wrap<Bytes>, &D::segment_bytes>("segment",
                                                     "The size of a log segment. After a crash, a broker reads the last segment of each replica."),
      optional_field<Wrap<PositiveTime>, &D::segment_age>("segmentAge", "A segment is closed at this age, even if it is not full."),
      optional_field<Wrap<Bytes>, &D::fetch_bytes>("fetch", "The maximum amount of data that a follower fetches per partition in one round trip."),
      optional_field<Wrap<Bytes>, &D::batch_bytes>("batch", "The size of one producer batch. It is used if load.size is not set."),
      optional_field<Wait, &D::handover>("handover", "The time from choosing a new leader until it accepts writes."),
      optional_field<Wait, &D::admission>("admission", "The time from a fenced broker's first heartbeat until it is unfenced."),
      optional_field<Wait, &D::rejoin>("rejoin", "The time from unfencing until an up-to-date replica rejoins the in-sync set."),
      optional_field<Wait, &D::fetch_backoff>(
          "fetchBackoff",
          "How long a follower waits before it retries, if it tried to fetch from the preferred leader before that leader was ready."),
      optional_field<Wait, &D::stop_timeout>("stopTimeout", "How long a graceful shutdown waits for a controller before the broker is killed."),
      optional_field<Wrap<Bytes>, &D::retention_bytes>(
          "retentionBytes", "The maximum amount of data that a partition keeps, excluding its open segment. 0B means no limit."),
      optional_field<Wrap<Bytes>, &D::receive_buffer_bytes>("receiveBuffer", "The socket buffer of a follower. With 0B, Linux chooses the size."),
      optional_field<Wrap<Bytes>, &D::send_buffer_bytes>("sendBuffer", "The socket buffer of a leader. With 0B, Linux chooses the size."),
      optional_field<Wrap<Integer<1, 1000>>, &D::fetchers>("fetchers", "The number of connections from a follower to each other broker."),
      optional_field<Wait, &D::consumer_timeout>(
          "consumerTimeout", "How long consumers stay connected to an unresponsive leader. With 0, consumers wait as long as producers do."),
      optional_field<Timer, &D::metadata_age>(
          "metadataAge", "How long clients keep using a stale leader, which does not know that it has been replaced (metadata.max.age.ms)."),
      optional_field<Timer, &D::group_session>("groupSession",
                                               "A consumer must rejoin its group if it has not heard from its coordinator for this long."),
      optional_field<Wrap<Flag>, &D::is_tiered>("tiered", "Whether closed segments are copied to object storage."),
      optional_field<Wrap<Time<0, 3650 * day_ns>>, &D::local_retention>(
          "localRetention", "How long the disks keep tiered segments. With 0, they keep them for the whole retention period."),
  };
}

Fields<InSyncDocument> sourced_in_sync_fields() {
  static constexpr auto all = in_sync_fields<Sourced>();
  return all;
}

}  // namespace

Fields<InSyncDocument> Table<InSyncDocument>::fields() {
  static constexpr auto all = in_sync_fields<Bare>();
  return all;
}

bool SourcedInSync::read(const Node& node, InSyncDocument& out, Context& context) {
  return read_fields(node, sourced_in_sync_fields(), out, context);
}

std::string SourcedInSync::schema(Definitions& definitions) { return schema_of(sourced_in_sync_fields(), definitions); }

void apply(const InSyncDocument& document, InSyncProduct& product, Context& context) {
  world::InSyncRules& rules = product.rules;
  lay(document.acks, rules.acks);
  lay(document.min_replicas, rules.min_replicas);
  lay(document.unclean_election, rules.unclean_election);
  lay(document.eligible_leaders, rules.eligible_leaders);
  lay(document.heartbeat, rules.heartbeat);
  lay(document.session, rules.session);
  lay(document.lag, rules.lag);
  lay(document.balances_every, rules.balances_every);
  lay(document.writeback, rules.writeback);
  lay(document.handover, rules.handover);
  lay(document.admission, rules.admission);
  lay(document.rejoin, rules.rejoin);
  lay(document.fetch_backoff, rules.fetch_backoff);
  lay(document.stop_timeout, rules.stop_timeout);
  lay(document.consumer_timeout, rules.consumer_timeout);
  lay(document.metadata_age, rules.metadata_age);
  lay(document.retention_bytes, product.retention_bytes);
  lay(document.receive_buffer_bytes, product.receive_buffer_bytes);
  lay(document.send_buffer_bytes, product.send_buffer_bytes);
  lay(document.group_session, rules.group_session);
  lay(document.caps_minimum, product.caps_minimum);
  lay(document.is_tiered, product.is_tiered);
  lay(document.local_retention, product.local_retention);
  lay(document.fetchers, product.fetchers);
  lay(document.followers_serve, product.followers_serve);
  lay(document.segment_bytes, product.segment_bytes);
  lay(document.segment_age, product.segment_age);
  lay(document.fetch_bytes, product.fetch_bytes);
  lay(document.batch_bytes, product.batch_bytes);
  if (rules.session <= rules.heartbeat)
    context.error(document.session.given ? document.session.place : document.heartbeat.place,
                  "the session must be longer than the heartbeat interval, or healthy brokers would be fenced");
  for (const Cited<std::int64_t>* size : {&document.fetch_bytes, &document.batch_bytes})
    if (size->given && **size < 1) context.error(size->place, "expected at least one byte");
}

}  // namespace nines::scenarios
