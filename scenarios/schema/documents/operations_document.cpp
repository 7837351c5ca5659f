// The field tables of the section `operations:`.
#include "scenarios/schema/documents/document.hpp"
#include "scenarios/schema/hours.hpp"

namespace nines::scenarios {

namespace {

struct Platforms {
  static std::vector<std::string> words() { return {"kubernetes", "ecs", "vm", "bare-metal"}; }
};
struct Coverages {
  static std::vector<std::string> words() { return {"24x7", "16x7", "12x5", "8x5"}; }
};

struct HoursText {
  using Value = std::string;
  static bool read(const Node& node, std::string& out, Context& context) {
    if (!check_scalar(node, hours_expected, context)) return false;
    if (!read_hours(node.text)) return context.error(node.place, std::string("expected ") + hours_expected);
    out = node.text;
    context.explain(node, node.text);
    return true;
  }
  static std::string schema(Definitions& definitions) { return Text::schema(definitions); }
};

}  // namespace

template <>
struct Words<Backup::Place> {
  static constexpr std::pair<const char*, Backup::Place> words[] = {{"another-region", Backup::Place::another_region}, {"same-region", Backup::Place::same_region}};
};

template <>
struct Words<Standby::Kind> {
  static constexpr std::pair<const char*, Standby::Kind> words[] = {{"cold", Standby::Kind::cold}, {"warm", Standby::Kind::warm}, {"hot", Standby::Kind::hot}};
};

// The defaults of download and start were measured with three brokers and three partitions, for backups of 2.3 to 21.7 GiB (Zeebe chaos days,
// 2026-03-19).
template <>
struct Table<BackupDocument> {
  static const char* name() { return "backup"; }
  static Fields<BackupDocument> fields() {
    using D = BackupDocument;
    using Interval = Time<1, count_ns(year)>;
    using Length = Time<0, count_ns(year)>;
    static constexpr Field<D> all[]{
        required<Interval, &D::every>("every", "From the beginning of a backup to that of the next."),
        field<Enum<Backup::Place>, &D::place>("place", "another-region", "assumption: a backup is meant to outlive its region",
                                              "Where backups are kept. A backup in the same region is lost with the region."),
        field<Flag, &D::continuous>("continuous", "false", "Camunda's default: camunda.data.primary-storage.backup.continuous",
                                    "Whether each backup holds all log since the previous one. The disks must then keep that log. It needs Camunda "
                                    "8.9 or later, without Elasticsearch or OpenSearch."),
        optional_field<Length, &D::takes>(
            "takes",
            "The time until a backup is complete. It does not contain what is written in this time. Default: the time to copy the new history and "
            "then the partitions, at 100 MiB/s for each broker or the rate of its disk, and at least 1min (assumptions)."),
        optional_field<Bytes, &D::size>("size",
                                        "The size of one backup of a cluster. Default: costs.backups.size, or the state of the cluster and the log "
                                        "since the last snapshot or, with continuous backups, since the last backup."),
        field<LawText, &D::detection>("detection", "5min", "assumption: an alarm, and a check whether the data are lost",
                                      "The time from the loss of the data of a partition until people notice it."),
        field<LawText, &D::decision>(
            "decision", "5min", "assumption",
            "The time until people have decided to restore a backup. It counts from the next hour in which 'operations.coverage' has somebody."),
        field<Length, &D::noticed>("noticed", "16h", "assumption: a mistake of the evening is noticed the next morning",
                                   "The time until people notice a mistake that has destroyed data. Only a backup from before the mistake helps, "
                                   "so costs.backups.kept must reach that far back. It counts as lost data, not as downtime."),
        optional_field<LawText, &D::download>("download",
                                              "The time from when all machines run until the brokers have the backup. Default: 27 s and 10.2 s for "
                                              "each GiB that a broker holds (Zeebe chaos days, 2026-03-19), or more on a slow disk. "
                                              "The restore of 'history' comes before it."),
        optional_field<LawText, &D::start>("start",
                                           "The time until the brokers have replayed the log of the backup and run. Default: 172 s and 50.3 s for "
                                           "each GiB that a broker holds (Zeebe chaos days, 2026-03-19)."),
    };
    return all;
  }
};

// The steps and defaults follow Camunda's dual-region procedure. Its page gives "Failover: < 1 minute", without the time to detect the loss and to
// reroute users, and "Failback: 5 + X minutes", where X is the restore of the secondary storage. The page on resilience tiers gives 15 minutes in all
// for Tier 2.
template <>
struct Table<RegionFailoverDocument> {
  static const char* name() { return "failover"; }
  static Fields<RegionFailoverDocument> fields() {
    using D = RegionFailoverDocument;
    static constexpr Field<D> all[]{
        field<LawText, &D::detection>("detection", "5min", "assumption: an alarm, and a check whether the whole region is lost",
                                      "The time from the loss of the quorum until people know that a region is lost."),
        field<LawText, &D::decision>("decision", "7min", "assumption: with the other steps the 15 minutes of Camunda's resilience tiers, Tier 2",
                                     "The time until people have decided to continue without the region. It counts from the next hour in which "
                                     "'operations.coverage' has somebody."),
        field<LawText, &D::reroute>("reroute", "2min", "assumption: a DNS record with a time to live of one minute",
                                    "The time until users are sent to the other region."),
        field<LawText, &D::removal>("removal", "1min", "Camunda docs, concepts/multi-region/dual-region: failover in less than a minute",
                                    "The time until the brokers of the lost region are removed by force and exporters to it are off."),
        field<LawText, &D::redeploy>("redeploy", "5min", "Camunda docs, concepts/multi-region/dual-region: failback in 5 + X minutes",
                                     "The time from the return of the region until its brokers are installed again, without data. It counts within "
                                     "the hours of 'operations.coverage'."),
        field<LawText, &D::restore>("restore", "30min", "assumption: between 20 min and 2.5 h of Camunda's Tier 1 cold recovery, for a small storage",
                                    "The time until the secondary storage of the region is restored from the other region and its brokers may join. "
                                    "With 'history', the default is at least the time to restore that."),
    };
    return all;
  }
};

template <>
struct Table<StandbyDocument> {
  static const char* name() { return "standby"; }
  static Fields<StandbyDocument> fields() {
    using D = StandbyDocument;
    static constexpr Field<D> all[]{
        field<Enum<Standby::Kind>, &D::kind>("kind", "cold", "costs the least",
                                             "cold: people start machines, then restore the last backup as under operations.backup. warm: machines "
                                             "run and hold the last backup. hot: machines run and follow the cluster all the time."),
        field<Time<0, count_ns(year)>, &D::behind>("behind", "10s", "assumption: asynchronous copies",
                                                   "Only for hot: the delay of the copy. Data of this length of time are lost."),
        field<LawText, &D::decision>("decision", "30min", "assumption: people first wait whether the region returns",
                                     "The time from the loss of the region until people have decided to move."),
        optional_field<Time<0, count_ns(year)>, &D::moves_after>("movesAfter",
                                                                 "Only for hot: people also move when an outage of a zone or a region has stopped "
                                                                 "the cluster for so long. Default: they wait for its end."),
        optional_field<LawText, &D::machines>("machines",
                                              "The time until machines run in the other region. Default: 40min if cold (Camunda docs, resilience "
                                              "tiers, Tier 1: 20 to 60 min, less than 10 min if machines are reserved there), else 0s."),
        optional_field<LawText, &D::storage>(
            "storage",
            "The time until the secondary storage is restored there, before the brokers. It applies to clusters that export to one. Default: 30min "
            "if cold (assumption: Camunda's Tier 1 gives 20 min to 2.5 h for all data), else 0s. With 'history' it is 0s, because the restore of a "
            "backup includes that step."),
        field<LawText, &D::reroute>("reroute", "2min", "assumption: a DNS record with a time to live of one minute",
                                    "The time until users are sent to the other region."),
    };
    return all;
  }
};

template <>
struct Words<failure::Rollout::By> {
  static constexpr std::pair<const char*, failure::Rollout::By> words[] = {{"broker", failure::Rollout::By::broker}, {"zone", failure::Rollout::By::zone}};
};

template <>
struct Words<failure::Rollout::WaitFor> {
  using WaitFor = failure::Rollout::WaitFor;
  static constexpr std::pair<const char*, WaitFor> words[] = {{"ready", WaitFor::ready}, {"caught-up", WaitFor::caught_up}, {"pause", WaitFor::pause}};
};

template <>
struct Table<UpgradesDocument> {
  static const char* name() { return "upgrades"; }
  static Fields<UpgradesDocument> fields() {
    using D = UpgradesDocument;
    static constexpr Field<D> all[]{
        required<Time<count_ns(1h), 10 * count_ns(year)>, &D::every>("every", "From the beginning of one rolling update to that of the next."),
        field<Enum<failure::Rollout::By>, &D::by>("by", "broker",
                                                  "Kubernetes documentation, StatefulSets: one pod at a time, from the highest number down",
                                                  "What one step restarts: one broker, or all brokers of the cluster in one zone."),
        field<Enum<failure::Rollout::WaitFor>, &D::wait_for>(
            "waitFor", "ready", "Kubernetes documentation, StatefulSets: an updated pod must be running and ready before the next one goes",
            "What the next step waits for. ready: the restarted brokers pass their readiness probes. caught-up: all brokers of the cluster run, and "
            "their replicas count for commits. pause: only the pause."),
        field<Time<0, count_ns(24h)>, &D::pause>("pause", "0s", "Kubernetes documentation, StatefulSets: minReadySeconds",
                                                 "A further wait between two steps. With 'waitFor: pause' it counts from the previous stop."),
        optional_field<LawText, &D::restart>("restart",
                                             "The time from the stop of a broker until its process runs again; its start comes on top. Default: 60 "
                                             "to 180 s (assumption, as for the failure mode 'rolling-upgrade')."),
    };
    return all;
  }
};

template <>
struct Table<NodeReplacementDocument> {
  static const char* name() { return "nodeReplacement"; }
  static Fields<NodeReplacementDocument> fields() {
    using D = NodeReplacementDocument;
    using Length = Time<0, count_ns(year)>;
    static constexpr Field<D> all[]{
        field<Length, &D::eviction>(
            "eviction", "350s", "Kubernetes: node-monitor-grace-period of 50 s (kubernetes/kubernetes, pull request 126287), and tolerations of 300 s",
            "The time from the death of a node until its pods are to be deleted and a machine is ordered."),
        field<Length, &D::detach>("detach", "6min", "Kubernetes documentation, Node shutdowns: forced storage detach on timeout",
                                  "The time from then until the volumes leave the dead node by force. It is 0 with the taint out-of-service."),
        field<Integer<0, 2000>, &D::spare_nodes>("spareNodes", "0", "assumption",
                                                 "Nodes in each zone that run and have room for the pods. They are not on the bill."),
        field<LawText, &D::new_node>("newNode", "3min", "assumption", "The time from the order of a machine until it can take pods."),
        field<LawText, &D::attach>("attach", "1min", "assumption",
                                   "The time to attach the volumes to the other node and to pull the image, until the brokers start."),
        field<Rate, &D::shortage_rate>(
            "shortageRate", "0.59/year",
            "census of the providers' notices (catalog/census; model-labelled): events of the kind 'control' in large regions",
            "How often a time begins in which no new machine starts in a region."),
        optional_field<LawText, &D::shortage_duration>(
            "shortageDuration",
            "How long such a time lasts. Default: lognormal, with a median of 156 min and a sigma of 1.25 (77 events of that census)."),
    };
    return all;
  }
};

template <>
struct Table<LastReplicaDocument> {
  static const char* name() { return "lastReplica"; }
  static Fields<LastReplicaDocument> fields() {
    using D = LastReplicaDocument;
    static constexpr Field<D> all[]{
        field<LawText, &D::detection>("detection", "5min", "assumption: an alarm, and a check whether the disks are lost for good",
                                      "The time from the loss of a majority's disks until people know it."),
        field<LawText, &D::decision>("decision", "30min", "assumption: somebody has to accept that the last writes may be lost",
                                     "The time until people have decided to continue with the survivors. It counts from the next hour in which "
                                     "'operations.coverage' has somebody."),
        field<LawText, &D::force>("force", "10min", "assumption: a copy of the data, a changed configuration and a restart",
                                  "The time until the survivors run as the only voters."),
    };
    return all;
  }
};

template <>
struct Words<ReplacedBy> {
  using enum ReplacedBy;
  static constexpr std::pair<const char*, ReplacedBy> words[] = {{"people", people}, {"operator", operator_program}, {"nobody", nobody}};
};

template <>
struct Table<MemberReplacementDocument> {
  static const char* name() { return "memberReplacement"; }
  static Fields<MemberReplacementDocument> fields() {
    using D = MemberReplacementDocument;
    static constexpr Field<D> all[]{
        optional_field<Enum<ReplacedBy>, &D::by>(
            "by",
            "people: within the hours of 'operations.coverage'. operator: a program, at any hour. nobody: only the "
            "steps of a script. Default: people, unless the product needs nobody for it."),
        optional_field<LawText, &D::takes>(
            "takes",
            "The time from the return of its machine until the old member is removed and the new one is added. Default, "
            "an assumption: 30min for people, 1min for an operator."),
    };
    return all;
  }
};

template <>
struct Words<RebalanceWhen> {
  static constexpr std::pair<const char*, RebalanceWhen> words[] = {
      {"after-upgrades", RebalanceWhen::after_upgrades}, {"daily", RebalanceWhen::daily}, {"never", RebalanceWhen::never}};
};

Fields<OperationsDocument> Table<OperationsDocument>::fields() {
  static constexpr Field<OperationsDocument> all[]{
      field<Choice<Platforms>, &OperationsDocument::platform>(
          "platform", "kubernetes", "Camunda's recommended platform",
          "The platform that restarts failed brokers. It also determines the platform costs on the bill."),
      field<Choice<Coverages>, &OperationsDocument::coverage>(
          "coverage", "24x7", "assumption",
          "The hours in which people are available for repairs and decisions: '8x5' is Monday to Friday from 9 to 17, '12x5' Monday to Friday from "
          "7 to 19, '16x7' every day from 6 to 22."),
      field<Enum<RebalanceWhen>, &OperationsDocument::rebalance>(
          "rebalance", "after-upgrades",
          "assumption: people use what Camunda offers for it (camunda-docs, rebalancing.md) once restarted brokers are healthy",
          "When people return leadership to the preferred leaders: five minutes after planned work on a broker, once a day, or never. "
          "'cluster.raft.rebalance' says how. A product with a leader balancer does it by itself, unless this is 'never'."),
      optional_field<Integer<1, 2000>, &OperationsDocument::max_unavailable>(
          "maxUnavailable", "Planned work waits if it would leave more brokers of a cluster down, for whatever reason. Default: no limit."),
      optional_field<Integer<1, 2000>, &OperationsDocument::budgets>(
          "budgets", "How many disruption budgets add up to 'maxUnavailable', if each region or zone has its own. Default: 1."),
      optional_field<Object<RequestsDocument>, &OperationsDocument::reserved>(
          "reserved", "What each node keeps back for the system and its own pods. Default on Kubernetes: as the provider does; otherwise nothing."),
      optional_field<Object<BackupDocument>, &OperationsDocument::backup>(
          "backup", "How often data are backed up, and how long people need to restore a backup. Default: there are no backups."),
      optional_field<Object<StandbyDocument>, &OperationsDocument::standby>(
          "standby",
          "How people start the cluster in another region when its region is lost for good; '{}' takes all defaults. Default: nothing is prepared, "
          "and it takes as long as the failure mode 'site-loss' says."),
      optional_field<Name, &OperationsDocument::recovery_region>("recoveryRegion",
                                                                 "The region or site that keeps the backups and the standby. A standby is billed at "
                                                                 "its prices, with costs.services. Default: it has no name."),
      optional_field<Text, &OperationsDocument::data_in>(
          "dataIn",
          "Where data and backups must stay: eu, or a country such as germany. The metric 'layout.regions_outside' counts the regions elsewhere."),
      optional_field<OrOff<Object<RegionFailoverDocument>>, &OperationsDocument::failover>(
          "failover",
          "How people continue in the other region when one of two regions is lost, and how they return; '{}' takes all defaults. Default: nobody "
          "does."),
      optional_field<Object<LastReplicaDocument>, &OperationsDocument::last_replica>(
          "lastReplica",
          "How people force the surviving replicas back into service when a majority has lost its disks; '{}' takes all defaults. Default: they "
          "improvise it, which is assumed to take 3 h. Zeebe and NATS fill empty brokers by themselves, unless there is a backup."),
      optional_field<Object<MemberReplacementDocument>, &OperationsDocument::member_replacement>(
          "memberReplacement",
          "Who removes a member that has lost its disk and adds it again, while the others keep their quorum. They also join a server again that "
          "Vault "
          "has removed."),
      optional_field<Object<UpgradesDocument>, &OperationsDocument::upgrades>(
          "upgrades",
          "How often and in which steps the brokers are upgraded. Default: the failure mode 'rolling-upgrade' stops each broker independently."),
      optional_field<Object<NodeReplacementDocument>, &OperationsDocument::node_replacement>(
          "nodeReplacement",
          "How a dead node is replaced whose volumes are bound to its zone; '{}' takes the defaults of Kubernetes. Default: it takes as long as the "
          "failure mode 'node-replacement' says."),
      optional_field<MoneyPerHour, &OperationsDocument::downtime_cost>("downtimeCost", "What an hour of downtime costs the business."),
      optional_field<HoursText, &OperationsDocument::business_hours>(
          "businessHours",
          "When downtime costs that much: hours as in 'coverage', or such as 'Mon-Fri 8-18'. "
          "It changes only the yearly costs. Default: around the clock."),
      optional_field<Flag, &OperationsDocument::maintenance_window>(
          "maintenanceWindow",
          "Upgrades and patches happen at agreed times, at which downtime costs nothing. It changes only the yearly costs. Default: false."),
  };
  return all;
}

}  // namespace nines::scenarios
