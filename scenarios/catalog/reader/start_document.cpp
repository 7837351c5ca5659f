#include "scenarios/catalog/reader/detail/start_document.hpp"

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
          "How long a startup or liveness probe waits for a starting broker before it kills it. A longer start causes "
          "an alarm. 0 means that there is no probe. Default: no probe, as in Camunda's Helm chart."),
      optional_field<Wrap<StartTime>, &D::ready_after>("readyAfter",
                                                       "The time from the moment given by 'readyWhen' until a restarted broker counts as "
                                                       "available. Rolling updates and disruption budgets wait this long before the next broker is "
                                                       "stopped. Default: 30s (assumption), or 0s with 'readyWhen: running'."),
      optional_field<Wrap<Enum<failure::Readiness::When>>, &D::ready_when>(
          "readyWhen",
          "What the readiness probe checks. With 'joined', the broker must have opened its state and caught up. With "
          "'running', only the container must be running, which also describes a pod without a probe. The container "
          "starts before the fault ends, by the time given in `process`. Default: joined."),
      optional_field<Wrap<Flag>, &D::is_added>("addToFaults",
                                               "Whether the startup time is added to the duration of each stop. Set it to false if your "
                                               "durations already end when the broker has caught up. Default: true if the cluster has a load or "
                                               "a given state, and the profile or the scenario gives the startup costs."),
      optional_field<Wrap<StartTime>, &D::process>(
          "process", "The time until the process is running. Each fault's duration already includes it, so it matters only for probes."),
      optional_field<Wrap<Bandwidth>, &D::open>("open", "How fast a broker opens the states of its replicas, one after the other."),
      optional_field<Wrap<ReplayTime>, &D::replay>("replay", "The time to replay one entry of the log since the last snapshot."),
      optional_field<Wrap<StartTime>, &D::connect>(
          "connect", "The time from when a broker has opened its state until the leaders begin to send it the missed entries."),
      optional_field<Wrap<Flag>, &D::sends_missed>(
          "sendsMissed", "A follower that has missed a snapshot is sent only the entries that it lacks, not the whole state."),
      optional_field<Wrap<Bandwidth>, &D::transfer>(
          "transfer", "How fast one snapshot is sent between nearby brokers. Distance, disks and the network can lower the rate."),
      optional_field<Wrap<ReplayTime>, &D::transfer_entry>("transferEntry",
                                                           "The time to send a follower one entry of the log, in addition to its bytes."),
      optional_field<Wrap<Bytes>, &D::window>("transferWindow",
                                              "The sender of a snapshot waits for one round trip each time it has sent this many bytes."),
      optional_field<Wrap<Bandwidth>, &D::restore>("restore", "How fast a follower loads a received snapshot before it accepts entries again."),
      optional_field<Wrap<Flag>, &D::keeps_log>("keepsLog", "A leader deletes no log while it sends a snapshot, so a follower always catches up."),
      optional_field<Wrap<StartTime>, &D::least_interval>("minSnapshotInterval",
                                                          "The minimum time between snapshots that are triggered by the number of entries."),
      optional_field<Wrap<StartTime>, &D::unseal>(
          "unseal", "How long operators need to unseal a process after it has started. 0 means that it does not start sealed."),
      optional_field<Wrap<StartTime>, &D::call_out>("callOut",
                                                    "How long it takes to gather the operators for unsealing, unless the stop was planned."),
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
