#include "scenarios/catalog/reader/detail/in_sync_document.hpp"

#include <array>

#include "scenarios/catalog/reader/product.hpp"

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
          "minReplicas", "With fewer in-sync replicas, nothing is committed. Kafka's name is min.insync.replicas."),
      optional_field<Wrap<Flag>, &D::caps_minimum>(
          "capsMinimum", "Whether a minimum above the number of replicas counts as that number. Before Kafka 3.7, it refuses all writes instead."),
      optional_field<Wrap<Enum<world::Acks>>, &D::acks>("acks", "What producers wait for: all in-sync replicas, or only the leader (acks=1)."),
      optional_field<Wrap<Flag>, &D::unclean_election>("uncleanElection", "Whether a replica that is behind may lead if no other can."),
      optional_field<Wrap<Flag>, &D::eligible_leaders>(
          "eligibleLeaders", "Whether a replica may lead that left the in-sync set while nothing could be committed (KIP-966)."),
      optional_field<Timer, &D::heartbeat>("heartbeat", "The interval of a broker's heartbeats to the active controller."),
      optional_field<Timer, &D::session>("session", "Without a heartbeat for so long, a broker is fenced: it leaves every in-sync set."),
      optional_field<Timer, &D::lag>("lag", "A leader removes a follower that has not caught up for so long."),
      optional_field<Wait, &D::balances_every>("preferredLeadersEvery",
                                               "The interval at which preferred replicas get their leadership back. 0: never."),
      optional_field<Wrap<Flag>, &D::followers_serve>("followerFetching", "Whether consumers read from a replica in their own zone."),
      optional_field<Wait, &D::writeback>("writeback", "A machine that loses power loses what it wrote in this time. 0: each write is flushed."),
      optional_field<Wrap<Bytes>, &D::segment_bytes>("segment",
                                                     "The size of a segment of the log. After a crash, a broker reads the last one of each replica."),
      optional_field<Wrap<PositiveTime>, &D::segment_age>("segmentAge", "A segment that is so old is closed although it is not full."),
      optional_field<Wrap<Bytes>, &D::fetch_bytes>("fetch", "The most that a follower gets of one partition in one round trip."),
      optional_field<Wrap<Bytes>, &D::batch_bytes>("batch", "The default of load.size."),
      optional_field<Wait, &D::handover>("handover", "From the choice of a new leader until it accepts writes."),
      optional_field<Wait, &D::admission>("admission", "From the first heartbeat of a fenced broker until it is unfenced."),
      optional_field<Wait, &D::rejoin>("rejoin", "From then until a replica that lacks nothing is in sync again."),
      optional_field<Wait, &D::fetch_backoff>("fetchBackoff", "The pause of a follower that has fetched before its preferred leader was ready."),
      optional_field<Wait, &D::stop_timeout>("stopTimeout", "How long an orderly stop waits for a controller before the broker is killed."),
      optional_field<Wrap<Bytes>, &D::retention_bytes>("retentionBytes", "The most that a partition keeps besides its open segment. 0B: no limit."),
      optional_field<Wrap<Bytes>, &D::receive_buffer_bytes>("receiveBuffer", "The socket buffer of a follower. 0B: Linux chooses."),
      optional_field<Wrap<Bytes>, &D::send_buffer_bytes>("sendBuffer", "The socket buffer of a leader. 0B: Linux chooses."),
      optional_field<Wrap<Integer<1, 1000>>, &D::fetchers>("fetchers", "The connections of a follower to each other broker."),
      optional_field<Wait, &D::consumer_timeout>("consumerTimeout", "How long consumers stay with a silent leader. 0: as long as producers."),
      optional_field<Timer, &D::metadata_age>("metadataAge", "How long clients stay with a leader that does not know that it is replaced."),
      optional_field<Timer, &D::group_session>("groupSession",
                                               "A consumer that has not heard its coordinator for so long must join its group again."),
      optional_field<Wrap<Flag>, &D::is_tiered>("tiered", "Whether closed segments are copied to an object storage."),
      optional_field<Wrap<Time<0, 3650 * day_ns>>, &D::local_retention>("localRetention",
                                                                        "How long the disks keep tiered segments. 0: the whole retention."),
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
                  "the session must be longer than the interval of heartbeats, or healthy brokers are fenced");
  for (const Cited<std::int64_t>* size : {&document.fetch_bytes, &document.batch_bytes})
    if (size->given && **size < 1) context.error(size->place, "expected at least one byte");
}

}  // namespace nines::scenarios
