#include "sim/commands/incident/incident_result.hpp"

#include <algorithm>
#include <tuple>
#include <utility>
#include <vector>

#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "models/world/clients/requests.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "sim/commands/incident/incident_facts.hpp"
#include "sim/commands/incident/incident_members.hpp"
#include "sim/commands/incident/incident_outages.hpp"

namespace nines::scenarios {
namespace {

class ResultReader {
 public:
  ResultReader(const Played& played, const Cluster& cluster)
      : played_(played), cluster_(cluster), end_(Instant{} + played.incident.length), statements_(outage_statements(played, cluster)) {
    const std::size_t first = world::first_partition_of(played.world, played.incident.cluster);
    for (const world::Outage& outage : played.record.outages)
      if (outage.partition.index() >= first && outage.partition.index() < first + partitions()) outages_.push_back(outage);
  }

  IncidentResult read(RecoveryEnd end) const {
    IncidentResult result{.failed = failed()};
    add_stop(result);
    const bool has_commands = played_.timeline.total.offered > 0;
    if (played_.faults.empty() || !has_commands) {
      result.verdict = has_commands ? "No fault happens" : "No request is sent";
      result.recovery = {.text = "–", .label = "to recover"};
      return result;
    }
    Recovery recovery = end == RecoveryEnd::writable ? recovery_of_writes() : usual_latency(played_) ? recovery_of_latency() : recovery_of_errors();
    const std::optional<Duration> works = end == RecoveryEnd::writable ? std::nullopt : works_but_slower(recovery);
    if (works && recovery.time) recovery.note = *works > 0ns ? "to normal latency; errors end after " + in_words(*works) : "until latency is normal";
    const char* otherwise = recovery.can_tell ? "Not yet" : "Unknown";
    result.recovery = {.value = recovery.time ? std::optional(seconds(*recovery.time)) : std::nullopt,
                       .text = recovery.time ? in_words(*recovery.time) : otherwise,
                       .label = recovery.time       ? "to recover"
                                : recovery.can_tell ? "recovered"
                                                    : "time to recover",
                       .note = recovery.note};
    result.recovery_words = recovery.words;
    std::tie(result.outcome, result.verdict) = verdict(recovery, works);
    return result;
  }

 private:
  struct Recovery {
    std::optional<Duration> time{};
    std::string words{}, note{};
    bool can_tell = true;
  };

  static std::string in_words(Duration time) { return time > 0ns ? analysis::time_said(seconds(time)) : "0 s"; }
  std::size_t partitions() const { return played_.deployment.partitions.size(); }

  std::uint64_t failures() const {
    const workload::Counts& all = played_.timeline.total;
    return all.rejected_in_all() + all.failed + all.timed_out;
  }

  IncidentResult::Figure failed() const {
    const workload::Counts& all = played_.timeline.total;
    std::string note = all.offered > 0 ? completed_words(played_, cluster_) + " completed" : "";
    if (all.client_retries > 0) note += ", with " + analysis::number_of(all.client_retries, "retry", "retries");
    return {static_cast<double>(failures()), analysis::grouped(failures()), failures() == 1 ? "failed request" : "failed requests", note};
  }

  // A partition can keep its leader and still take no writes, such as while it waits for its in-sync replicas.
  void add_stop(IncidentResult& result) const {
    const std::optional<StoppedPartitions> longest = stopped_partitions(played_);
    const auto keeps_leader = [&](const world::Outage& one) {
      return longest && one.end == longest->to && one.phase != world::Phase::election && one.phase != world::Phase::quorum;
    };
    const bool elects_itself = played_.world.clusters[played_.incident.cluster].controllers().empty();
    result.has_leader = !elects_itself || std::ranges::any_of(outages_, keeps_leader);
    const char* label = result.has_leader ? "without writes" : "without a leader";
    result.stopped = {0.0, "0 s", label, ""};
    if (!longest) return;
    std::vector<std::string> notes;
    const std::size_t count = longest->partitions.size();
    if (partitions() > 1)
      notes.push_back((count == partitions() ? "all " : analysis::grouped(count) + " of ") + analysis::grouped(partitions()) + " partitions");
    const auto is_apart = [&](const world::Outage& one) { return one.end < longest->from || one.start > longest->to; };
    if (std::ranges::any_of(outages_, is_apart)) notes.emplace_back("the longest of several outages");
    if (longest->to >= end_) notes.emplace_back("still ongoing at the end");
    std::string note;
    for (const std::string& one : notes) note += (note.empty() ? "" : ", ") + one;
    result.stopped = {seconds(longest->length()), in_words(longest->length()), label, note};
  }

  // The fault whose recovery is described: the last one before the longest outage, or the first one if there is no outage.
  const IncidentFault& fault() const {
    constexpr Duration blur = 1s;  // An outage is known to within an interval of the timeline, which may begin before the fault.
    std::size_t found = 0;
    for (std::size_t f = 0; !statements_.empty() && f < played_.faults.size(); ++f)
      if (played_.faults[f].from < statements_.front().from + blur) found = f;
    return played_.faults[found];
  }

  Recovery not_recovered() const {
    constexpr Duration enough_to_tell = 10s;
    const bool can_tell = end_ - (fault().to < end_ ? fault().to : fault().from) >= enough_to_tell;
    const char* words = can_tell ? "not back to normal by the end" : "the incident ends too soon after the fault to tell";
    return {.words = words, .note = words, .can_tell = can_tell};
  }

  Recovery recovery_of_latency() const {
    constexpr Duration finest_interval = 100ms;
    const IncidentFault& fault = this->fault();
    // An outage may begin long after its fault, such as that of a disk that fills.
    const Instant not_before = statements_.empty() ? fault.from : std::max(fault.from, statements_.front().from);
    const std::optional<Instant> normal = normal_after(played_, not_before);
    if (!normal) return not_recovered();
    if (*normal <= not_before + finest_interval) {
      if (statements_.empty()) return {0ns, "none needed, because latency and errors stay normal", "latency and errors stay normal"};
      const Duration outage = statements_.front().length();
      const std::string note = "90 % of commands are not affected";
      return {outage, "the outage ends after " + in_words(outage) + ", and " + note, note};
    }
    const Duration time = *normal - fault.from;
    const bool avoids_partition = std::ranges::any_of(outages_, [&](const world::Outage& one) { return one.start < *normal && one.end > *normal + 1s; });
    const char* until = avoids_partition ? "only for requests that can use other partitions" : "until latency and errors are normal";
    if (*normal < fault.to) return {time, "latency and errors are back to normal " + in_words(time) + " after the fault begins", until};
    Instant over = fault.to;  // An earlier fault may outlast this one.
    for (const IncidentFault& other : played_.faults)
      if (other.from < fault.from && other.to <= *normal) over = std::max(over, other.to);
    const std::string note = (*normal > over ? in_words(*normal - over) + " after" : "at") + " the end of the fault" + (over > fault.to ? "s" : "");
    return {time, "the cluster is back to normal " + note + ". The disruption lasts " + in_words(time) + " in total", note};
  }

  // The end of the last outage or period of failures that begins before `before`. At least the start of the fault.
  Instant end_of_errors(Instant before) const {
    Instant last = std::max(Instant{}, fault().from);
    for (const world::Outage& outage : outages_)
      if (outage.start < before) last = std::max(last, outage.end);
    for (const FailingPeriod& period : failing_periods(played_.timeline, played_.options.load.timeout))
      if (period.from < before) last = std::max(last, period.to);
    return last;
  }

  // If only the latency stays high for as long as the fault lasts: the time after which the errors have ended.
  std::optional<Duration> works_but_slower(const Recovery& recovery) const {
    constexpr Duration enough_to_tell = 10s;
    const Instant from = std::max(Instant{}, fault().from), repaired = std::min(fault().to, end_), last = end_of_errors(repaired);
    const bool stays_slow = recovery.time ? from + *recovery.time >= repaired : recovery.can_tell;
    if (!usual_latency(played_) || !stays_slow || last + enough_to_tell > repaired) return std::nullopt;
    return last - from;
  }

  Recovery recovery_of_writes() const {
    const std::optional<StoppedPartitions> longest = stopped_partitions(played_);
    if (longest && longest->to >= end_) return not_recovered();
    return {.time = longest ? longest->length() : 0ns, .note = "until writes are accepted again"};
  }

  // Without a usual latency, only the last outage and the last failed commands tell.
  Recovery recovery_of_errors() const {
    const Instant from = std::max(Instant{}, fault().from), last = end_of_errors(end_);
    if (last >= end_) return not_recovered();
    const std::string note = "there are too few commands before the fault to judge the latency";
    if (last == from) return {0ns, "none needed, because no command fails. However, " + note, note};
    return {last - from, "outages and errors end after " + in_words(last - from) + ", but " + note, note};
  }

  bool loses_data() const {
    const auto restores = [&](const world::Step& step) { return step.cluster == played_.incident.cluster && step.what == world::Step::What::restored; };
    return lost_acknowledged(played_) > 0 || emptied_partitions_words(played_) || std::ranges::any_of(played_.record.steps, restores);
  }

  std::pair<IncidentResult::Outcome, std::string> verdict(const Recovery& recovery, std::optional<Duration> works) const {
    using enum IncidentResult::Outcome;
    if (loses_data()) return {stays_down, "Loses data"};
    // An election would have ended without the repair.
    const Instant repaired = std::min(fault().to, end_);
    const auto waits = [&](const world::Outage& one) { return one.start < repaired && one.end >= repaired && one.phase != world::Phase::election; };
    if (const auto down = static_cast<std::size_t>(std::ranges::count_if(outages_, waits)); down > 0)
      return {stays_down, std::string(down >= partitions() ? "Down" : "Partly down") + (fault().to < end_ ? " until the fault ends" : " to the end")};
    if (works) return {slowly, *works > 0ns ? "Works again in " + in_words(*works) + ", but slower" : "Keeps working, but slower"};
    if (!recovery.time) return recovery.can_tell ? std::pair(slowly, "Not back to normal by the end") : std::pair(unknown, "Too short to tell");
    if (*recovery.time > 0ns && fault().from + *recovery.time >= fault().to) return {slowly, "Normal only after the fault ends"};
    const std::string words = *recovery.time > 0ns ? "Recovers in " + in_words(*recovery.time) : "Keeps working";
    const auto outlasts = [&](const LostCapability& lost) { return lost.length > std::max<Duration>(*recovery.time, 1min); };
    if (std::ranges::any_of(played_.lost_capabilities, outlasts)) return {slowly, words + ", but some functions stay down"};
    return {*recovery.time <= 1min ? recovers : slowly, words};
  }

  const Played& played_;
  const Cluster& cluster_;
  Instant end_;
  std::vector<OutageStatement> statements_;
  std::vector<world::Outage> outages_;  // Those of the incident's cluster.
};

}  // namespace

IncidentResult incident_result(const Played& played, const Cluster& cluster, RecoveryEnd end) { return ResultReader(played, cluster).read(end); }

// The share is "100 %" only if nothing is missing.
std::string completed_words(const Played& played, const Cluster& cluster) {
  const workload::Counts& all = played.timeline.total;
  const double share = 100 * static_cast<double>(all.completed) / static_cast<double>(all.offered);
  const std::string percent = all.completed == all.offered ? "100" : share > 99.9 ? "> 99.9" : analysis::fixed(share, 1);
  return percent + " % of " + analysis::counted(all.offered, command_words(cluster));
}

}  // namespace nines::scenarios
