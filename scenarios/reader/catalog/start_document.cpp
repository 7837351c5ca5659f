#include "scenarios/reader/catalog/detail/start_document.hpp"

#include <array>

namespace nines::scenarios {
namespace {

using StartTime = Time<0, 86'400'000'000'000>;
using ReplayTime = Time<0, 60'000'000'000>;

template <template <class> class Wrap>
constexpr auto start_fields() {
  using D = StartDocument;
  return std::array{
      optional_field<Wrap<StartTime>, &D::probe>(
          "probe",
          "How long a startup or liveness probe waits for a starting broker before it kills it. If a broker needs longer to start, "
          "the output shows an alarm. 0 means that there is no probe. Default: no probe, as in Camunda's Helm chart."),
      optional_field<Wrap<StartTime>, &D::ready_after>("readyAfter",
                                                       "How long a restarted broker still counts as unavailable after it has met the condition in "
                                                       "'readyWhen'. Rolling updates and node drains wait for this time before they stop the next "
                                                       "broker. Default: 30s (assumption), or 0s with 'readyWhen: running'."),
      optional_field<Wrap<Enum<failure::Readiness::When>>, &D::ready_when>(
          "readyWhen",
          "What the readiness probe checks. With 'joined', the probe passes once the broker has loaded its state and caught up with "
          "the leaders. With 'running', it passes as soon as the container has started, even if the broker's process is not running "
          "yet (see 'process'). Use 'running' for a pod without a readiness probe too. Default: joined."),
      optional_field<Wrap<Flag>, &D::is_added>("addToFaults",
                                               "Whether the startup time is added to the duration of each stop. Set it to false if your fault "
                                               "durations already include the time to start and catch up. Default: true if the scenario sets a load "
                                               "or a state size, and startup times are known from the profile or the scenario."),
      optional_field<Wrap<StartTime>, &D::process>("process",
                                                   "The time from the start of the container until the broker's process is running. The duration "
                                                   "of each fault already includes this time, so it matters only for probes."),
      optional_field<Wrap<Bandwidth>, &D::open>(
          "open", "How fast a starting broker loads the state of its replicas from disk. It loads one replica at a time."),
      optional_field<Wrap<ReplayTime>, &D::replay>(
          "replay", "The time to replay one log entry. After a quorum loss, a broker replays all entries since its last snapshot."),
      optional_field<Wrap<StartTime>, &D::connect>(
          "connect", "How long a broker waits, after loading its state, until the leaders begin to send it the entries that it missed."),
      optional_field<Wrap<Flag>, &D::sends_missed>("sendsMissed",
                                                   "If true, a follower receives only the entries that it lacks, even if the leader has "
                                                   "taken a snapshot in the meantime. It does not receive the whole state."),
      optional_field<Wrap<Bandwidth>, &D::transfer>(
          "transfer", "How fast one snapshot is sent between nearby brokers. Distance, disks and the network can lower the rate."),
      optional_field<Wrap<ReplayTime>, &D::transfer_entry>(
          "transferEntry",
          "The fixed overhead of sending one log entry to a follower that is catching up. It is added to the time for transferring the bytes."),
      optional_field<Wrap<Bytes>, &D::window>(
          "transferWindow", "The amount of snapshot data that a leader sends before it waits one round trip for an acknowledgement."),
      optional_field<Wrap<Bandwidth>, &D::restore>("restore", "How fast a follower loads a received snapshot before it accepts entries again."),
      optional_field<Wrap<Flag>, &D::keeps_log>(
          "keepsLog", "If true, a leader does not delete log entries while it is sending a snapshot, so the follower can always catch up."),
      optional_field<Wrap<StartTime>, &D::least_interval>("minSnapshotInterval",
                                                          "The minimum time between snapshots that are triggered by the number of entries."),
      optional_field<Wrap<StartTime>, &D::unseal>(
          "unseal", "How long operators need to unseal a process after it has started. Use 0 if the product needs no unsealing."),
      optional_field<Wrap<StartTime>, &D::call_out>(
          "callOut", "How long it takes to gather the operators who unseal a server. This time is not added after a planned stop."),
  };
}

Fields<StartDocument> sourced_start_fields() {
  static constexpr auto all = start_fields<Sourced>();
  return all;
}

}  // namespace

Fields<StartDocument> Table<StartDocument>::fields() {
  static constexpr auto all = start_fields<Bare>();
  return all;
}

bool SourcedStart::read(const Node& node, StartDocument& out, Context& context) {
  if (!read_fields(node, sourced_start_fields(), out, context)) return false;
  const auto is_absent = [&](const auto& value, const std::string& key) {
    return !value.given ||
           context.error(value.place, "a probe belongs to a deployment, not to a product. Set cluster.start." + key + " in the scenario");
  };
  return is_absent(out.probe, "probe") && is_absent(out.ready_after, "readyAfter") && is_absent(out.ready_when, "readyWhen");
}

std::string SourcedStart::schema(Definitions& definitions) { return schema_of(sourced_start_fields(), definitions); }

void apply(const StartDocument& document, failure::StartCosts& costs) {
  costs.is_added = costs.is_added || document.open.given || document.replay.given || document.transfer.given || document.restore.given ||
                   document.unseal.given || document.connect.given;
  lay(document.is_added, costs.is_added);
  lay(document.process, costs.process);
  lay(document.open, costs.open_bytes_per_s);
  lay(document.replay, costs.replay);
  lay(document.transfer, costs.transfer_bytes_per_s);
  lay(document.window, costs.window_bytes);
  lay(document.restore, costs.restore_bytes_per_s);
  lay(document.keeps_log, costs.keeps_log);
  lay(document.least_interval, costs.least_interval);
  lay(document.unseal, costs.unseal);
  lay(document.call_out, costs.call_out);
  lay(document.sends_missed, costs.sends_missed);
  lay(document.connect, costs.connect);
  lay(document.transfer_entry, costs.transfer_entry);
}

}  // namespace nines::scenarios
