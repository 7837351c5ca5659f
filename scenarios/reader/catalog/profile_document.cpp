#include "scenarios/reader/catalog/profile_document.hpp"

#include <algorithm>
#include <array>

#include "scenarios/reader/catalog/catalog_kinds.hpp"

namespace nines::scenarios {

template <>
struct Words<raft::TimeoutLaw> {
  using enum raft::TimeoutLaw;
  static constexpr std::pair<const char*, raft::TimeoutLaw> words[] = {{"fixed", fixed}, {"uniform", uniform}, {"ticks", ticks}};
};
template <>
struct Words<raft::Redraw> {
  using enum raft::Redraw;
  static constexpr std::pair<const char*, raft::Redraw> words[] = {{"each-reset", each_reset}, {"each-term", each_term}, {"each-end", each_end}};
};
template <>
struct Words<raft::PreVote> {
  using enum raft::PreVote;
  static constexpr std::pair<const char*, raft::PreVote> words[] = {{"off", off}, {"log-only", log_only}, {"freshness", freshness}};
};
template <>
struct Words<raft::VoteLease> {
  using enum raft::VoteLease;
  static constexpr std::pair<const char*, raft::VoteLease> words[] = {{"off", off}, {"ignore", ignore}};
};
template <>
struct Words<raft::Trust> {
  using enum raft::Trust;
  static constexpr std::pair<const char*, raft::Trust> words[] = {{"election-timeout", election_timeout}, {"own-wait", own_wait}};
};
template <>
struct Words<raft::Replication> {
  using enum raft::Replication;
  static constexpr std::pair<const char*, raft::Replication> words[] = {{"push", push}, {"pull", pull}};
};
template <>
struct Words<raft::Rebalance> {
  using enum raft::Rebalance;
  static constexpr std::pair<const char*, raft::Rebalance> words[] = {{"none", none}, {"step-down", step_down}, {"transfer", transfer}};
};
template <>
struct Words<raft::Membership> {
  using enum raft::Membership;
  static constexpr std::pair<const char*, raft::Membership> words[] = {{"fixed", fixed}, {"single", single}, {"joint", joint}};
};
template <>
struct Words<raft::ConfigurationCounts> {
  using enum raft::ConfigurationCounts;
  static constexpr std::pair<const char*, raft::ConfigurationCounts> words[] = {{"appended", appended}, {"applied", applied}};
};
template <>
struct Words<raft::Reads> {
  using enum raft::Reads;
  static constexpr std::pair<const char*, raft::Reads> words[] = {{"log", log}, {"heartbeat", heartbeat}, {"lease", lease}};
};
template <>
struct Words<raft::AfterPause> {
  using enum raft::AfterPause;
  static constexpr std::pair<const char*, raft::AfterPause> words[] = {{"timers-first", timers_first}, {"messages-first", messages_first}};
};
template <>
struct Words<raft::AfterRefusal> {
  using enum raft::AfterRefusal;
  static constexpr std::pair<const char*, raft::AfterRefusal> words[] = {{"keeps-waiting", keeps_waiting}, {"waits-anew", waits_anew}, {"hurries", hurries}};
};
template <>
struct Words<raft::Gateway> {
  using enum raft::Gateway;
  static constexpr std::pair<const char*, raft::Gateway> words[] = {{"embedded", embedded}, {"standalone", standalone}};
};

namespace {

using Timer = Time<1'000'000, 86'400'000'000'000>;  // 1 ms to a day. With shorter timers, simulating a year takes too long.
using Span = Time<0, 86'400'000'000'000>;
using Entries = Integer<0, 1'000'000'000>;

template <template <class> class Wrap>
constexpr auto raft_fields(const char* fallback) {
  using D = RaftDocument;
  return std::array{
      field<Wrap<Timer>, &D::heartbeat>("heartbeat", fallback, "", "The interval at which a leader sends heartbeats."),
      field<Wrap<Flag>, &D::heartbeat_only_when_idle>("heartbeatOnlyWhenIdle", fallback, "",
                                                      "If true, the leader sends no heartbeat while an append is in flight."),
      field<Wrap<Flag>, &D::heartbeat_checks_log>("heartbeatChecksLog", fallback, "",
                                                  "If true, a heartbeat is an empty append, and a follower rejects it if its log "
                                                  "does not match. If false, a heartbeat contains no log position."),
      field<Wrap<Timer>, &D::election_timeout>("electionTimeout", fallback, "",
                                               "The shortest time that a follower waits for its leader before it starts an election."),
      field<Wrap<Timer>, &D::election_timeout_max>("electionTimeoutMax", fallback, "", "The upper limit of a randomised election timeout."),
      field<Wrap<Enum<raft::TimeoutLaw>>, &D::timeout_law>("timeoutLaw", fallback, "",
                                                           "How the election timeout is chosen. It can be constant ('fixed'), a random time within "
                                                           "its range ('uniform'), or a random whole number of ticks ('ticks')."),
      field<Wrap<Enum<raft::Redraw>>, &D::redraw>(
          "redraw", fallback, "",
          "When a member picks a new random election timeout. It can do so after each contact with the leader "
          "('each-reset'), once per term ('each-term'), or when the previous timeout expires ('each-end')."),
      field<Wrap<Span>, &D::tick>("tick", fallback, "",
                                  "The length of one tick, for products that count their timeouts in ticks. Use 0 for other products."),
      field<Wrap<Flag>, &D::priority_election>(
          "priorityElection", fallback, "",
          "If true, members with a low priority wait for an additional election timeout before they become candidates."),
      field<Wrap<Enum<raft::PreVote>>, &D::pre_vote>(
          "preVote", fallback, "",
          "Whether a member asks the others before it starts a new term. With 'log-only', they agree if its log is "
          "up to date. With 'freshness', they also refuse as long as they hear from a leader."),
      field<Wrap<Span>, &D::pre_vote_timeout>("preVoteTimeout", fallback, "",
                                              "How long a pre-vote may take. With 0, it lasts until the next election timeout."),
      field<Wrap<Flag>, &D::leader_grants_pre_votes>("leaderGrantsPreVotes", fallback, "",
                                                     "Whether a leader also grants a pre-vote to a member whose log is up to date."),
      field<Wrap<Enum<raft::VoteLease>>, &D::vote_lease>("voteLease", fallback, "",
                                                         "Whether a voter ignores requests for its vote while it hears from a leader."),
      field<Wrap<Enum<raft::Trust>>, &D::trust>(
          "trust", fallback, "",
          "How long a voter considers its leader alive after the last contact. With 'election-timeout', this time is "
          "electionTimeout. With 'own-wait', it is the voter's own randomised timeout, which can be longer."),
      field<Wrap<Flag>, &D::answers_stale_votes>(
          "answersStaleVotes", fallback, "", "If true, a member explicitly rejects a candidate from an older term. If false, it ignores the request."),
      field<Wrap<Flag>, &D::answers_stale_leaders>(
          "answersStaleLeaders", fallback, "",
          "If true, a member tells a leader from an older term what the current term is. If false, it ignores the message."),
      field<Wrap<Span>, &D::check_quorum_window>("checkQuorumWindow", fallback, "",
                                                 "A leader steps down if it has not heard from a quorum for this long. 0 means never."),
      field<Wrap<Span>, &D::check_quorum_interval>("checkQuorumInterval", fallback, "",
                                                   "How often the leader checks that it has a quorum. With 0, it checks at each heartbeat."),
      field<Wrap<Span>, &D::vote_timeout_min>("voteTimeoutMin", fallback, "",
                                              "The shortest time that a candidate waits for votes. With 0, it waits for one election timeout."),
      field<Wrap<Span>, &D::vote_timeout_max>("voteTimeoutMax", fallback, "", "The longest time that a candidate waits for votes."),
      field<Wrap<Integer<0, 1000>>, &D::vote_attempts>(
          "voteAttempts", fallback, "", "How many elections in a row a candidate may start before it becomes a follower again. 0 means no limit."),
      field<Wrap<Flag>, &D::candidate_yields>(
          "candidateYields", fallback, "",
          "If true, a candidate becomes a follower as soon as a majority has rejected it. If false, it waits for its timeout."),
      field<Wrap<Integer<1, 100'000>>, &D::append_window>("appendWindow", fallback, "",
                                                          "The number of appends that may be in flight to each follower."),
      field<Wrap<Bytes>, &D::append_batch>("appendBatch", fallback, "", "The largest size of one append."),
      field<Wrap<Flag>, &D::probe_after_election>(
          "probeAfterElection", fallback, "",
          "If true, a new leader sends one append at a time until it has found out where the follower's log matches its own."),
      field<Wrap<Flag>, &D::match_may_fall>("matchMayFall", fallback, "",
                                            "If true, the leader accepts that a follower may no longer have entries that it "
                                            "once acknowledged. This happens when the follower loses its disk."),
      field<Wrap<Flag>, &D::announce_commit>(
          "announceCommit", fallback, "",
          "If true, the leader sends a new commit index immediately. If false, it sends the index with the next append or heartbeat."),
      field<Wrap<Enum<raft::Replication>>, &D::replication>("replication", fallback, "",
                                                            "Whether the leader sends entries ('push') or the followers fetch them ('pull')."),
      field<Wrap<Flag>, &D::transfer_on_stop>("transferOnStop", fallback, "",
                                              "If true, a leader transfers its leadership before a graceful shutdown."),
      field<Wrap<Span>, &D::transfer_timeout>("transferTimeout", fallback, "",
                                              "The time after which a leadership transfer is abandoned. With 0, this is one election timeout."),
      field<Wrap<Enum<raft::Rebalance>>, &D::rebalance>(
          "rebalance", fallback, "",
          "How leadership returns to the preferred leaders: not at all, by an election after the leader steps down, or by a transfer."),
      field<Wrap<Enum<raft::Membership>>, &D::membership>(
          "membership", fallback, "", "How a group changes its members: not at all, one at a time, or through a joint configuration."),
      field<Wrap<Enum<raft::ConfigurationCounts>>, &D::configuration_counts>(
          "configurationCounts", fallback, "", "Whether a new configuration takes effect when it is appended to the log or when it is applied."),
      field<Wrap<Span>, &D::snapshot_period>("snapshotPeriod", fallback, "",
                                             "The interval between snapshots. With 0, snapshotEntries applies instead."),
      field<Wrap<Entries>, &D::snapshot_entries>("snapshotEntries", fallback, "",
                                                 "The number of entries between snapshots. With 0, snapshotPeriod applies instead."),
      field<Wrap<Entries>, &D::snapshot_keep>("snapshotKeep", fallback, "",
                                              "The number of older entries that stay in the log after a snapshot has been taken."),
      field<Wrap<Entries>, &D::snapshot_prefer>(
          "snapshotPrefer", fallback, "",
          "A follower that is this many entries behind the snapshot receives the snapshot instead of the entries. 0 means never."),
      field<Wrap<Flag>, &D::snapshot_on_demand>(
          "snapshotOnDemand", fallback, "",
          "If true, the leader takes a fresh snapshot when a follower needs one. If false, it sends the latest snapshot on its disk."),
      field<Wrap<Bytes>, &D::snapshot_chunk>("snapshotChunk", fallback, "",
                                             "The size of the chunks in which a snapshot is sent, one at a time. With 0, it is sent in one piece."),
      field<Wrap<Span>, &D::snapshot_timeout>("snapshotTimeout", fallback, "",
                                              "The time after which an unacknowledged chunk is sent again. 0 means never."),
      field<Wrap<Enum<raft::Reads>>, &D::reads>(
          "reads", fallback, "",
          "How a leader makes sure that a read is up to date: by an entry in the log, by a round of heartbeats, or by a lease."),
      field<Wrap<Span>, &D::lease>(
          "lease", fallback, "", "How long a leader may serve reads after a quorum has acknowledged its heartbeat. 0 means that there is no lease."),
      field<Wrap<Span>, &D::quiesce_after>(
          "quiesceAfter", fallback, "",
          "A Raft group that has been idle for this long quiesces, which means that it stops sending heartbeats. 0 means never."),
      field<Wrap<Flag>, &D::hung_disk_stops_heartbeats>(
          "hungDiskStopsHeartbeats", fallback, "",
          "If true, a leader sends no heartbeats while it waits for its disk. A leader with a hung disk is then replaced."),
      field<Wrap<Span>, &D::leader_gone_after>(
          "leaderGoneAfter", fallback, "",
          "How long the product's gossip protocol needs to tell the followers that their leader has crashed or is cut off. "
          "The followers then start an election. Use 0 if the product has no such protocol. If 'quiesceAfter' is set, only "
          "quiesced followers react to gossip, and the others wait for their election timeout."),
      field<Wrap<Flag>, &D::follower_flush_before_ack>("followerFlushBeforeAck", fallback, "",
                                                       "If true, a follower flushes entries to disk before it acknowledges them."),
      field<Wrap<Flag>, &D::leader_flush_before_commit>(
          "leaderFlushBeforeCommit", fallback, "",
          "If true, the leader flushes entries to disk after a quorum has acknowledged them, and commits them only after that flush."),
      field<Wrap<Span>, &D::flush_delay>(
          "flushDelay", fallback, "", "The delay between acknowledging an entry and flushing it to disk. A crash during this time loses the entry."),
      field<Wrap<Enum<raft::AfterPause>>, &D::after_pause>("afterPause", fallback, "",
                                                           "What a process does first after a pause: run its expired timers, or read its messages."),
      field<Wrap<Enum<raft::Gateway>>, &D::gateway>("gateway", fallback, "",
                                                    "Whether every broker accepts requests ('embedded') or separate gateways do ('standalone')."),
      field<Wrap<AnyTime>, &D::client_timeout>("clientTimeout", fallback, "",
                                               "How long a client waits for a response if the leader fails during the request."),
      field<Wrap<AnyTime>, &D::services_start>("servicesStart", fallback, "",
                                               "The time from the first commit of a new leader until it serves requests."),
      field<Wrap<Span>, &D::link_heartbeat>("linkHeartbeat", fallback, "",
                                            "The interval of connection-level heartbeats, for products that use a separate connection for log "
                                            "entries. Use 0 if the product has a single connection without such heartbeats."),
      // A profile may leave out the following keys.
      field<Wrap<Span>, &D::detector_interval>("detectorInterval", "", "",
                                               "How often a node's failure detector is polled. The election timeout begins at the first poll "
                                               "that finds the leader unresponsive. With 0, it begins at the last contact."),
      field<Wrap<Span>, &D::detector_silence>("detectorSilence", "", "",
                                              "How long a node must be unresponsive before the failure detector suspects it."),
      field<Wrap<Span>, &D::short_wait_min>(
          "shortWaitMin", "", "",
          "The minimum wait before an early election. A member that starts an early election does not wait for its election timeout."),
      field<Wrap<Span>, &D::short_wait_max>("shortWaitMax", "", "", "The maximum wait before an early election."),
      field<Wrap<Flag>, &D::hurries_after_close>(
          "hurriesAfterClose", "", "",
          "If true, followers start an early election when the leader's process dies and its connections close. "
          "This does not help when a node or zone fails, because the connections then stay open."),
      field<Wrap<Flag>, &D::hurries_after_start>("hurriesAfterStart", "", "",
                                                 "If true, a member starts an early election right after its own startup."),
      field<Wrap<Enum<raft::AfterRefusal>>, &D::after_refusal>("afterRefusal", "", "",
                                                               "What a member does when it refuses a vote: nothing, restart its election timeout, "
                                                               "or start an early election if its own log is more up to date."),
      field<Wrap<Flag>, &D::stale_leader_resets_timer>("staleLeaderResetsTimer", "", "",
                                                       "If true, even a message from the leader of an older term restarts the election timeout."),
      field<Wrap<Timer>, &D::reconnect_after>(
          "reconnectAfter", "", "",
          "A connection is replaced if nothing has arrived on it for this long. After a shorter link failure, messages wait "
          "for TCP's next retransmission. Default: from the profile, or 15s if the profile does not set it."),
  };
}

// The place that an error refers to: that of the value if the file gives it, otherwise `place`.
struct Blame {
  const Place& place;
  template <class T>
  const Place& operator()(const Cited<T>& cited) const {
    return cited.given ? cited.place : place;
  }
  template <class T, class... More>
  const Place& operator()(const Cited<T>& cited, const More&... more) const {
    return cited.given ? cited.place : (*this)(more...);
  }
};

// Reports timeouts that contradict each other.
void check_waits(const RaftDocument& document, const raft::Profile& profile, const Blame& at, Context& context) {
  if (profile.heartbeat >= profile.election_timeout)
    context.error(at(document.heartbeat), "the heartbeat must be shorter than the election timeout, or followers would keep replacing their leader");
  if (profile.timeout_law != raft::TimeoutLaw::fixed && profile.election_timeout_max < profile.election_timeout)
    context.error(at(document.election_timeout_max), "electionTimeoutMax is below electionTimeout");
  if (profile.timeout_law == raft::TimeoutLaw::ticks) {
    if (profile.tick <= Duration{0})
      context.error(at(document.tick), "'timeoutLaw: ticks' requires a 'tick' above 0");
    else if (profile.election_timeout % profile.tick != Duration{0})
      context.error(at(document.election_timeout), "'timeoutLaw: ticks' requires an election timeout that is a whole number of ticks");
  }
  if (profile.timeout_law == raft::TimeoutLaw::fixed && !profile.priority_election && (document.timeout_law.given || document.priority_election.given))
    context.warning(at(document.priority_election, document.timeout_law),
                    "with a fixed timeout and no priorities, all members time out at once. Without "
                    "priorities, Zeebe uses a random timeout ('timeoutLaw: uniform')");
  if (profile.vote_timeout_max < profile.vote_timeout_min) context.error(at(document.vote_timeout_max), "voteTimeoutMax is below voteTimeoutMin");
  if (profile.append_batch_bytes < 1) context.error(at(document.append_batch), "appendBatch must be at least one byte");
}

// Reports rules of models/raft/detection.cpp that lack a value or contradict others.
void check_detection(const RaftDocument& document, const raft::Profile& profile, const Blame& at, Context& context) {
  const raft::ShortWait& wait = profile.short_wait;
  if (wait.max < wait.min) context.error(at(document.short_wait_max, document.short_wait_min), "shortWaitMax is below shortWaitMin");
  const bool hurries = wait.after_close || wait.after_start || profile.after_refusal == raft::AfterRefusal::hurries;
  if (hurries && wait.max == wait.min)
    context.error(at(document.short_wait_max, document.hurries_after_close, document.hurries_after_start, document.after_refusal),
                  "early elections need a random wait to avoid split votes. Give shortWaitMin and a larger shortWaitMax, such as 100ms and 600ms");
  const bool has_plain_timer = profile.tick == Duration{0} && profile.replication == raft::Replication::push && profile.quiesce_after == Duration{0};
  if (profile.detector.interval > Duration{0} && !has_plain_timer)
    context.error(at(document.detector_interval, document.tick, document.replication, document.quiesce_after),
                  "detectorInterval needs 'tick: 0', 'replication: push' and 'quiesceAfter: 0'");
  const bool is_random = profile.timeout_law == raft::TimeoutLaw::uniform && profile.election_timeout_max > profile.election_timeout;
  if (profile.after_refusal == raft::AfterRefusal::waits_anew && !is_random)
    context.error(at(document.after_refusal, document.timeout_law, document.election_timeout_max),
                  "'afterRefusal: waits-anew' needs 'timeoutLaw: uniform' with a range, or a member with an old log can block every election");
}

// How long a voter certainly follows its leader after the last contact. A voter that counts ticks may count one tick too many. Synchronised clocks
// differ in speed by at most a thousandth, because Linux adjusts each by up to 500 ppm (adjtimex(2)).
Duration longest_lease(const raft::Profile& profile) {
  return profile.tick > Duration{0} ? profile.election_timeout - profile.tick : profile.election_timeout - profile.election_timeout / 1000;
}

// Reports rules that contradict each other.
void check_rules(const RaftDocument& document, const raft::Profile& profile, const Blame& at, Context& context) {
  // This is an error only if the file gives `rebalance`: in Zeebe, leaders do not step down either when priorities are off (RaftPartition.java,
  // shouldStepDown).
  if (profile.rebalance == raft::Rebalance::step_down && document.rebalance.given && !profile.priority_election)
    context.error(document.rebalance.place, "'rebalance: step-down' needs priorityElection, or any member could become the next leader");
  if (profile.replication == raft::Replication::pull) {
    if (profile.reads != raft::Reads::log)
      context.error(at(document.reads, document.replication),
                    "'replication: pull' needs 'reads: log', because followers that fetch do not acknowledge heartbeats");
    if (profile.quiesce_after > Duration{0})
      context.error(at(document.quiesce_after, document.replication),
                    "'replication: pull' needs 'quiesceAfter: 0', because followers never stop fetching");
  }
  const raft::Snapshots& snapshots = profile.snapshots;
  const bool taken = snapshots.period > Duration{0} || snapshots.entries > 0;
  if (snapshots.period > Duration{0} && snapshots.entries > 0)
    context.error(at(document.snapshot_entries, document.snapshot_period),
                  "snapshots are triggered either by time or by entries. Set snapshotPeriod or snapshotEntries to 0");
  if (snapshots.period > Duration{0} && snapshots.period < std::chrono::seconds{1})
    context.error(at(document.snapshot_period), "snapshotPeriod must be at least 1s, or 0 to turn periodic snapshots off");
  if (!taken && snapshots.prefer > 0)
    context.error(at(document.snapshot_prefer, document.snapshot_period, document.snapshot_entries),
                  "snapshotPrefer needs snapshots. Give snapshotPeriod or snapshotEntries, or set it to 0");
  if (profile.reads == raft::Reads::lease) {
    if (profile.lease <= Duration{0})
      context.error(at(document.lease, document.reads), "'reads: lease' needs a lease, such as " + number_text(seconds(longest_lease(profile)) / 2) + 's');
    else if (profile.lease > longest_lease(profile))
      context.error(at(document.lease, document.election_timeout, document.tick, document.reads),
                    "the lease must end before any voter can forget the leader. Here the limit is " + number_text(seconds(longest_lease(profile))) +
                        "s, which is the election timeout minus " + (profile.tick > Duration{0} ? "a tick" : "the clock drift"));
    if (profile.vote_lease != raft::VoteLease::ignore)
      context.error(at(document.reads, document.vote_lease, document.lease),
                    "'reads: lease' needs 'voteLease: ignore', or voters would not respect the lease");
  } else if (profile.lease > Duration{0}) {
    context.error(at(document.lease, document.reads), "'lease' applies only with 'reads: lease'");
  }
  if (profile.quiesce_after > Duration{0} && profile.leader_gone_after <= Duration{0})
    context.error(at(document.quiesce_after, document.leader_gone_after),
                  "quiesceAfter needs leaderGoneAfter, because a group without heartbeats cannot detect a dead leader");
}

}  // namespace

Fields<RaftDocument> Table<RaftDocument>::fields() {
  static constexpr auto all = raft_fields<Bare>("");
  return all;
}

namespace {
Fields<RaftDocument> sourced_fields() {
  static constexpr auto all = raft_fields<Sourced>(nullptr);
  return all;
}
}  // namespace

bool SourcedRaft::read(const Node& node, RaftDocument& out, Context& context) { return read_fields(node, sourced_fields(), out, context); }

std::string SourcedRaft::schema(Definitions& definitions) { return schema_of(sourced_fields(), definitions); }

AnyFields keys_of_raft_section() { return any(sourced_fields()); }

std::vector<std::pair<std::string, Duration>> derived_waits(const raft::Profile& profile) {
  return {{"electionTimeoutMax", profile.election_timeout_max},   {"tick", profile.tick},
          {"preVoteTimeout", profile.pre_vote_timeout},           {"checkQuorumWindow", profile.check_quorum.window},
          {"checkQuorumInterval", profile.check_quorum.interval}, {"voteTimeoutMin", profile.vote_timeout_min},
          {"voteTimeoutMax", profile.vote_timeout_max},           {"lease", profile.lease}};
}

void warn_of_rules_without_effect(const RaftDocument& document, Context& context) {
  const auto look = [&](const auto& cited, const char* key) {
    if (cited.given) context.warning(cited.place, std::string("'") + key + "' has no effect, because reads are not simulated");
  };
  look(document.reads, "reads");
  look(document.lease, "lease");
}

bool apply(const RaftDocument& document, raft::Profile& profile, const Place& place, Context& context) {
  const std::size_t before = context.error_count();
  const raft::Profile old = profile;
  lay(document.heartbeat, profile.heartbeat);
  lay(document.heartbeat_only_when_idle, profile.heartbeat_only_when_idle);
  lay(document.heartbeat_checks_log, profile.heartbeat_checks_log);
  lay(document.election_timeout, profile.election_timeout);
  lay(document.election_timeout_max, profile.election_timeout_max);
  lay(document.timeout_law, profile.timeout_law);
  lay(document.redraw, profile.redraw);
  lay(document.tick, profile.tick);
  lay(document.priority_election, profile.priority_election);
  lay(document.pre_vote, profile.pre_vote);
  lay(document.pre_vote_timeout, profile.pre_vote_timeout);
  lay(document.leader_grants_pre_votes, profile.leader_grants_pre_votes);
  lay(document.vote_lease, profile.vote_lease);
  lay(document.trust, profile.trust);
  lay(document.answers_stale_votes, profile.answers_stale_votes);
  lay(document.answers_stale_leaders, profile.answers_stale_leaders);
  lay(document.check_quorum_window, profile.check_quorum.window);
  lay(document.check_quorum_interval, profile.check_quorum.interval);
  lay(document.vote_timeout_min, profile.vote_timeout_min);
  lay(document.vote_timeout_max, profile.vote_timeout_max);
  lay(document.vote_attempts, profile.vote_attempts);
  lay(document.candidate_yields, profile.candidate_yields);
  lay(document.append_window, profile.append_window);
  lay(document.append_batch, profile.append_batch_bytes);
  lay(document.probe_after_election, profile.probe_after_election);
  lay(document.match_may_fall, profile.match_may_fall);
  lay(document.announce_commit, profile.announce_commit);
  lay(document.replication, profile.replication);
  lay(document.transfer_on_stop, profile.transfer_on_stop);
  lay(document.transfer_timeout, profile.transfer_timeout);
  lay(document.rebalance, profile.rebalance);
  lay(document.membership, profile.membership);
  lay(document.configuration_counts, profile.configuration_counts);
  lay(document.snapshot_period, profile.snapshots.period);
  lay(document.snapshot_entries, profile.snapshots.entries);
  lay(document.snapshot_keep, profile.snapshots.keep);
  lay(document.snapshot_prefer, profile.snapshots.prefer);
  lay(document.snapshot_on_demand, profile.snapshots.on_demand);
  lay(document.snapshot_chunk, profile.snapshots.chunk_bytes);
  lay(document.snapshot_timeout, profile.snapshots.timeout);
  lay(document.reads, profile.reads);
  lay(document.lease, profile.lease);
  lay(document.quiesce_after, profile.quiesce_after);
  lay(document.hung_disk_stops_heartbeats, profile.hung_disk_stops_heartbeats);
  lay(document.leader_gone_after, profile.leader_gone_after);
  lay(document.follower_flush_before_ack, profile.flush.follower_before_ack);
  lay(document.leader_flush_before_commit, profile.flush.leader_before_commit);
  lay(document.flush_delay, profile.flush.delay);
  lay(document.after_pause, profile.after_pause);
  lay(document.gateway, profile.gateway);
  lay(document.client_timeout, profile.client_timeout);
  lay(document.services_start, profile.services_start);
  lay(document.link_heartbeat, profile.link_heartbeat);
  lay(document.detector_interval, profile.detector.interval);
  lay(document.detector_silence, profile.detector.silence);
  lay(document.short_wait_min, profile.short_wait.min);
  lay(document.short_wait_max, profile.short_wait.max);
  lay(document.hurries_after_close, profile.short_wait.after_close);
  lay(document.hurries_after_start, profile.short_wait.after_start);
  lay(document.after_refusal, profile.after_refusal);
  lay(document.stale_leader_resets_timer, profile.stale_leader_resets_timer);
  lay(document.reconnect_after, profile.reconnect_after);

  const Blame at{place};
  if (document.heartbeat.given && !document.tick.given && profile.tick == old.heartbeat)
    profile.tick = profile.heartbeat;  // etcd's tick is as long as its heartbeat interval.
  if (document.election_timeout.given) {
    const double ratio = seconds(profile.election_timeout) / seconds(old.election_timeout);
    const auto follow = [&](const Cited<Duration>& cited, Duration& wait) {
      if (!cited.given) wait = from_seconds(seconds(wait) * ratio);
    };
    follow(document.election_timeout_max, profile.election_timeout_max);
    follow(document.pre_vote_timeout, profile.pre_vote_timeout);
    follow(document.check_quorum_window, profile.check_quorum.window);
    follow(document.check_quorum_interval, profile.check_quorum.interval);
    follow(document.vote_timeout_min, profile.vote_timeout_min);
    follow(document.vote_timeout_max, profile.vote_timeout_max);
    follow(document.lease, profile.lease);
    if (!document.lease.given) profile.lease = std::min(profile.lease, longest_lease(profile));
  }
  if (profile.timeout_law == raft::TimeoutLaw::ticks && !document.election_timeout_max.given)
    profile.election_timeout_max = profile.election_timeout * 2 - profile.tick;

  check_waits(document, profile, at, context);
  check_rules(document, profile, at, context);
  check_detection(document, profile, at, context);
  return context.error_count() == before;
}

}  // namespace nines::scenarios
