// The field tables of the section `operations:`.
#include "scenarios/reader/schema/documents/document.hpp"
#include "scenarios/reader/schema/hours.hpp"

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
        required<Interval, &D::every>("every", "The time between the starts of two backups."),
        field<Enum<Backup::Place>, &D::place>("place", "another-region", "assumption: a backup is meant to outlive its region",
                                              "Where backups are kept. A backup in the same region is lost with the region."),
        field<Flag, &D::continuous>("continuous", "false", "Camunda's default: camunda.data.primary-storage.backup.continuous",
                                    "Whether each backup contains the whole log since the previous one. The disks must then keep that "
                                    "log. This requires Camunda 8.9 or later, without Elasticsearch or OpenSearch."),
        optional_field<Length, &D::takes>("takes",
                                          "How long a backup takes. Data written during this time are not in the backup. Default: the time to "
                                          "copy the process history added since the last backup, plus the time to copy the partitions, but at "
                                          "least 1min. Each broker is assumed to copy 100 MiB/s, or less on a slower disk."),
        optional_field<Bytes, &D::size>(
            "size",
            "The size of one backup of a cluster. Default: costs.backups.size if it is given. Otherwise it is the cluster's "
            "state plus the log since the last snapshot (since the last backup, for continuous backups)."),
        field<LawText, &D::detection>("detection", "5min", "assumption: an alert fires, and operators confirm that the data is lost",
                                      "How long operators need to notice that a partition has lost its data."),
        field<LawText, &D::decision>("decision", "5min", "assumption",
                                     "How long operators need to decide to restore a backup. The clock starts when "
                                     "somebody is on duty according to 'operations.coverage'."),
        field<Length, &D::noticed>("noticed", "16h", "assumption: a mistake made in the evening is noticed the next morning",
                                   "How long operators need to notice a mistake that has destroyed data. They need a backup from "
                                   "before the mistake, so the oldest backup (see costs.backups.kept) must be at least this old. "
                                   "Writes during this time are lost, but the time does not count as downtime."),
        optional_field<LawText, &D::download>("download",
                                              "How long the brokers need to download the backup once all machines are running. If you set "
                                              "cluster.history, the secondary storage is restored before this step. Default: 27 s plus 10.2 s "
                                              "per GiB on a broker (Zeebe chaos days, 2026-03-19), or more on a slow disk."),
        optional_field<LawText, &D::start>("start",
                                           "How long the brokers need to replay the log in the backup and start. Default: 172 s "
                                           "plus 50.3 s per GiB on a broker (Zeebe chaos days, 2026-03-19), plus start.unseal "
                                           "if operators must unseal them."),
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
        field<LawText, &D::detection>("detection", "5min", "assumption: an alert fires, and operators confirm that the whole region is lost",
                                      "How long operators need to confirm that a region is lost, counted from the loss of the quorum."),
        field<LawText, &D::decision>("decision", "7min",
                                     "assumption: together with the other steps, this gives the 15 minutes of Tier 2 in Camunda's resilience tiers",
                                     "How long operators need to decide to continue without the region. The clock "
                                     "starts when somebody is on duty according to 'operations.coverage'."),
        field<LawText, &D::reroute>("reroute", "2min", "assumption: a DNS record with a time to live of one minute",
                                    "The time until users are sent to the other region."),
        field<LawText, &D::removal>("removal", "1min", "Camunda docs, concepts/multi-region/dual-region: failover in less than a minute",
                                    "How long it takes to force-remove the brokers of the lost region and to disable the exporters to that region."),
        field<LawText, &D::redeploy>("redeploy", "5min", "Camunda docs, concepts/multi-region/dual-region: failback in 5 + X minutes",
                                     "How long it takes to reinstall the brokers, without data, once their region is "
                                     "back. The work happens during the hours of 'operations.coverage'."),
        field<LawText, &D::restore>(
            "restore", "30min", "assumption: the storage is small, and Camunda gives 20 min to 2.5 h for a Tier 1 cold recovery",
            "How long it takes to restore the region's secondary storage from the other region. The region's brokers can rejoin "
            "only after that. If 'history' is given, the default is at least the time to restore the history."),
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
        field<Enum<Standby::Kind>, &D::kind>("kind", "cold", "the cheapest option",
                                             "How well the standby is prepared. With 'cold', operators start machines and then restore the last "
                                             "backup, as described under operations.backup. With 'warm', the machines are already running and "
                                             "hold the last backup. With 'hot', they replicate the cluster continuously."),
        field<Time<0, count_ns(year)>, &D::behind>(
            "behind", "10s", "assumption: the standby replicates asynchronously",
            "Only for a hot standby: the replication lag. Data written during this time are lost in a failover."),
        field<LawText, &D::decision>("decision", "30min", "assumption: operators first wait to see whether the region comes back",
                                     "How long operators need to decide to fail over, counted from the loss of the region."),
        optional_field<Time<0, count_ns(year)>, &D::moves_after>(
            "movesAfter",
            "Only for a hot standby: how long operators wait during a temporary zone or region outage "
            "before they fail over. Default: operators wait until the outage ends."),
        optional_field<LawText, &D::machines>(
            "machines",
            "How long it takes to start machines in the other region. Camunda's resilience tiers give 20 min to 60 min for Tier "
            "1, or less than 10 min with reserved machines. Default: 40min for a cold standby, otherwise 0s."),
        optional_field<LawText, &D::storage>("storage",
                                             "How long it takes to restore the secondary storage in the other region, before the brokers are "
                                             "restored. This step applies only to clusters with a secondary storage. Default: 30min for a cold "
                                             "standby (assumption: Camunda's Tier 1 gives 20 min to 2.5 h for all data), otherwise 0s. It is also 0s "
                                             "if 'history' is given, because restoring a backup then includes this step."),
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
        required<Time<count_ns(1h), 10 * count_ns(year)>, &D::every>("every", "The time between the starts of two rolling updates."),
        field<Enum<failure::Rollout::By>, &D::by>("by", "broker",
                                                  "Kubernetes documentation, StatefulSets: one pod at a time, from the highest number down",
                                                  "What one step restarts: one broker, or all brokers of the cluster in one zone."),
        field<Enum<failure::Rollout::WaitFor>, &D::wait_for>(
            "waitFor", "ready", "Kubernetes documentation, StatefulSets: an updated pod must be running and ready before the next one is stopped",
            "What the update waits for before its next step. With 'ready', the restarted brokers must pass their "
            "readiness probes. With 'caught-up', all brokers must be running and their replicas must count towards "
            "commits. With 'pause', the update waits only for the time set in the key 'pause'."),
        field<Time<0, count_ns(24h)>, &D::pause>(
            "pause", "0s", "Kubernetes documentation, StatefulSets: minReadySeconds",
            "An additional wait between two steps. With 'waitFor: pause', it is counted from the previous stop."),
        optional_field<LawText, &D::restart>("restart",
                                             "The time from stopping a broker until its process runs again. The broker's startup time is added to "
                                             "this. Default: 60 s to 180 s (assumption, as for the failure mode 'rolling-upgrade')."),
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
            "The time from a node's failure until its pods are evicted and a new machine is requested."),
        field<Length, &D::detach>("detach", "6min", "Kubernetes documentation, Node shutdowns: forced storage detach on timeout",
                                  "The time from the eviction until the volumes are force-detached from the dead "
                                  "node. It is 0 if the node gets the out-of-service taint."),
        field<Integer<0, 2000>, &D::spare_nodes>("spareNodes", "0", "assumption",
                                                 "The number of running nodes per zone that have room for the evicted pods. They are on the bill."),
        field<LawText, &D::new_node>("newNode", "3min", "assumption", "The time from requesting a machine until it can run pods."),
        field<LawText, &D::attach>("attach", "1min", "assumption",
                                   "The time to attach the volumes to the new node and to pull the image, before the brokers start."),
        field<Rate, &D::shortage_rate>(
            "shortageRate", "0.59/year",
            "census of the providers' notices (catalog/census; model-labelled): events of the kind 'control' in large regions",
            "How often a region becomes unable to start new machines."),
        optional_field<LawText, &D::shortage_duration>("shortageDuration",
                                                       "How long a region stays unable to start new machines. Default: lognormal, with a median of "
                                                       "156 min and a sigma of 1.25 (fitted to 77 events in the same census)."),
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
        field<LawText, &D::detection>("detection", "5min", "assumption: an alert fires, and operators confirm that the disks are permanently lost",
                                      "How long operators need to confirm that a majority of the replicas has lost its disks."),
        field<LawText, &D::decision>("decision", "30min", "assumption: somebody has to accept that the last writes may be lost",
                                     "How long operators need to decide to continue with the surviving replicas. The clock "
                                     "starts when somebody is on duty according to 'operations.coverage'."),
        field<LawText, &D::force>("force", "10min", "assumption: operators copy the data, change the configuration and restart the brokers",
                                  "How long it takes to make the surviving replicas the only voters."),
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
            "Who replaces the member. With 'people', on-call staff do it during the hours of 'operations.coverage'. With "
            "'operator', software such as a Kubernetes operator does it at any time. With 'nobody', the member is replaced only "
            "if a script contains that step. Default: people, unless the product needs no manual step."),
        optional_field<LawText, &D::takes>("takes",
                                           "How long it takes to remove the old member and add the new one, once its machine is "
                                           "back. Default: 30min for 'people' and 1min for 'operator' (assumption)."),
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
          "When operators are on duty for repairs and decisions. '8x5' is Monday to Friday from 9:00 to 17:00. "
          "'12x5' is Monday to Friday from 7:00 to 19:00. '16x7' is every day from 6:00 to 22:00."),
      field<Enum<RebalanceWhen>, &OperationsDocument::rebalance>(
          "rebalance", "after-upgrades",
          "assumption: operators use Camunda's rebalancing (camunda-docs, rebalancing.md) once restarted brokers are healthy",
          "When operators move leadership back to the preferred leaders: five minutes after planned work "
          "on a broker, once a day, or never. 'cluster.raft.rebalance' sets the method. A product with a "
          "leader balancer does this automatically, unless the value is 'never'."),
      optional_field<Integer<1, 2000>, &OperationsDocument::max_unavailable>(
          "maxUnavailable",
          "The maximum number of unavailable brokers, as in a PodDisruptionBudget. Planned work waits if it would "
          "exceed this limit. Brokers that are down for any other reason count too. Default: no limit."),
      optional_field<Integer<1, 2000>, &OperationsDocument::budgets>(
          "budgets",
          "The number of separate disruption budgets, if each region or zone has its own. 'maxUnavailable' is then the sum of "
          "their limits. This key affects only the check of whether a node drain can break the quorum. Default: 1."),
      optional_field<Object<RequestsDocument>, &OperationsDocument::reserved>(
          "reserved",
          "The resources that each node reserves for the system and for system pods. On Kubernetes, the default "
          "is the provider's reservation. On other platforms, nothing is reserved by default."),
      optional_field<Object<BackupDocument>, &OperationsDocument::backup>(
          "backup", "How often data are backed up, and how long a restore takes. Default: there are no backups."),
      optional_field<Object<StandbyDocument>, &OperationsDocument::standby>(
          "standby",
          "How operators start the cluster in another region if its own region is lost permanently. Write '{}' to use all defaults. "
          "Default: there is no standby, and the duration of the failure mode 'site-loss' determines the length of the outage."),
      optional_field<Name, &OperationsDocument::recovery_region>(
          "recoveryRegion",
          "The region or site that keeps the backups and the standby. The standby is billed at this region's prices, and "
          "the services under costs.services are billed a second time for it. Default: an unnamed region."),
      optional_field<Text, &OperationsDocument::data_in>("dataIn",
                                                         "The area in which data and backups must stay. Use eu, or a country such as germany. The "
                                                         "metric 'layout.regions_outside' counts the regions outside this area."),
      optional_field<OrOff<Object<RegionFailoverDocument>>, &OperationsDocument::failover>(
          "failover",
          "How operators fail over when one of two regions is lost, and how they fail back. "
          "Write '{}' to use all defaults. Default: there is no failover."),
      optional_field<Object<LastReplicaDocument>, &OperationsDocument::last_replica>(
          "lastReplica",
          "How operators force the surviving replicas to form a new cluster when a majority has lost its disks. Write "
          "'{}' to use all defaults. Default: operators improvise, which is assumed to take 3 h. In Zeebe and NATS, "
          "the empty brokers instead rejoin automatically, unless the scenario has a backup."),
      optional_field<Object<MemberReplacementDocument>, &OperationsDocument::member_replacement>(
          "memberReplacement",
          "Who replaces a member that has lost its disk while the others still have a quorum. It "
          "also determines who adds a server again after Vault has removed it."),
      optional_field<Object<UpgradesDocument>, &OperationsDocument::upgrades>(
          "upgrades",
          "How often and in which steps the brokers are upgraded. Default: the failure mode 'rolling-upgrade' stops each broker independently."),
      optional_field<Object<NodeReplacementDocument>, &OperationsDocument::node_replacement>(
          "nodeReplacement",
          "How a dead node is replaced if its volumes are bound to its zone. Write '{}' to use the defaults of "
          "Kubernetes. Default: the duration of the failure mode 'node-replacement' applies."),
      optional_field<MoneyPerHour, &OperationsDocument::downtime_cost>("downtimeCost", "What an hour of downtime costs the business."),
      optional_field<HoursText, &OperationsDocument::business_hours>(
          "businessHours",
          "The hours in which 'downtimeCost' applies. Use one of the values of 'coverage', or a schedule such "
          "as 'Mon-Fri 8-18'. This affects only the annual cost. Default: around the clock."),
      optional_field<Flag, &OperationsDocument::maintenance_window>("maintenanceWindow",
                                                                    "Whether upgrades and patches happen in an agreed window in which downtime costs "
                                                                    "nothing. This affects only the annual cost. Default: false."),
  };
  return all;
}

}  // namespace nines::scenarios
