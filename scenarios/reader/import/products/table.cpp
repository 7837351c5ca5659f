// Sources of the settings and folders: etcd.io/docs, "Configuration options"; kafka.apache.org, "Broker Configs"; docs.redpanda.com, "Cluster
// Configuration Properties"; developer.hashicorp.com, the configuration of Consul, Vault and Nomad; CockroachDB pkg/base/config.go;
// docs.pingcap.com, "TiKV Configuration File"; docs.nats.io, "Configuration"; rabbitmq.com, "Configuration". Each row names its further sources.
#include "scenarios/reader/import/kafka/cluster.hpp"
#include "scenarios/reader/import/products/table.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenarios/reader/import/kafka/config_def.hpp"
#include "scenarios/reader/import/kafka/images.hpp"
#include "scenarios/reader/import/kubernetes/etcd_operators.hpp"
#include "scenarios/reader/import/kubernetes/rabbitmq_operator.hpp"
#include "scenarios/reader/import/kubernetes/redpanda_operator.hpp"
#include "scenarios/reader/import/kubernetes/strimzi.hpp"
#include "scenarios/reader/import/products/rabbitmq_peers.hpp"
#include "scenarios/reader/import/products/rules.hpp"

namespace nines::scenarios {
namespace {

// Camunda docs, "Setting up a Zeebe cluster" and "Backup and restore". Its releases and its other settings are in ../settings and ../helm.
KnownProduct row_of_camunda() {
  return {.title = "Camunda",
          .rank = ProductRank::main,
          .images = {.names = {"zeebe", "camunda", "zeebe-with-hazelcast-exporter"}},
          .joins = {.peers = {"camunda.cluster.initial-contact-points", "zeebe.broker.cluster.initialContactPoints"},
                    .names = {"camunda.cluster.name", "zeebe.broker.cluster.clusterName"},
                    .sizes = {"camunda.cluster.size", "zeebe.broker.cluster.clusterSize"}},
          .data = {.folder = {"zeebe.broker.data.directory", "camunda.data.primary-storage.directory"}, .usual_folders = usual_folders_of_camunda},
          .backups = {.commands = {{"", "/actuator/backupruntime"}, {"", "/actuator/backups"}}, .have_own_store = true}};
}

// etcd.io/docs, "Clustering Guide" and "Disaster recovery"; the snapshotter of Bitnami's chart. Rancher has the images mirrored-coreos-etcd and
// hardened-etcd. Tools for etcd have their name behind it, as etcd-operator does.
KnownProduct row_of_etcd() {
  using enum ProductUnit;
  return {
      .title = "etcd",
      .images = {.names = {"etcd"},
                 .endings = {"-etcd-", "-etcd-amd64-", "-etcd-arm64-", "-etcd-arm-", "-etcd-ppc64le-", "-etcd-s390x-", "-etcd-fips-", "-etcd-server-"},
                 .command = "etcd -",
                 .own_variables = {"ETCD_LISTEN_PEER_URLS", "ETCD_INITIAL_ADVERTISE_PEER_URLS"},
                 .own_flags = {"--listen-peer-urls", "--initial-advertise-peer-urls"},
                 .is_named_by_label = true},
      .profile = {"etcd-3.5", "3.5."},
      .other_profiles = {{"etcd-3.4", "3.4.", {0, 0}, {3, 4}}, {"etcd-3.6", "3.6.", {3, 6}, {3, 6}}, {"etcd-3.7", "3.7.", {3, 7}, {999, 0}}},
      .configuration = {.prefixes = {"etcd_"},
                        .settings = {{"election_timeout", milliseconds, "raft.electionTimeout"},
                                     {"heartbeat_interval", milliseconds, "raft.heartbeat"},
                                     {"pre_vote", pre_vote, "raft.preVote"},
                                     {"snapshot_count", count, "raft.snapshotEntries"},
                                     {"quota_backend_bytes", bytes, "footprint.quota"},
                                     {"max_request_bytes", bytes, "footprint.maxWrite"},
                                     {"wal_dir"},
                                     {"unsafe_no_fsync"},
                                     {"force_new_cluster"}},
                        .timers = TimerRule::whole_heartbeats},
      .members = {.groups = RaftGroups::one, .votes = votes_in_etcd, .runs_as_static_pod = true},
      .joins = {.peers = {"initial_cluster", "discovery", "discovery_srv", "discovery_endpoints"}, .all_members = "initial_cluster"},
      .data = {.folder = {"data_dir"}, .mount_endings = {"/etcd"}, .further_folders = {"wal_dir"}},
      .backups = {.commands = {{"etcdctl", "snapshot save"}, {"etcd", "/etcd/snapshot.sh"}}},
      .operated = {.kinds = {"EtcdCluster"}, .add_programs = add_etcd_clusters}};
}

// kafka.apache.org, "KRaft"; strimzi/strimzi-kafka-operator@28c0282, assembly-kraft-mode.adoc, "KRaft limitations".
KnownProduct row_of_kafka() {
  using enum ProductUnit;
  constexpr std::string_view static_quorum = "Strimzi uses a static quorum, so it cannot scale the controllers; see its manual";
  return {.title = "Kafka",
          .images = {.names = {"kafka", "kafka-native", "cp-kafka", "cp-server"},
                     .command = "kafka-server-start",
                     .own_variables = {"KAFKA_PROCESS_ROLES", "KAFKA_CFG_PROCESS_ROLES", "KAFKA_CFG_ZOOKEEPER_CONNECT"},
                     .release_of_vendor = kafka_release_of_vendor,
                     .own_settings = {"process_roles"}},
          .profile = {kafka_controllers_profile, "4."},
          .configuration = {.prefixes = {"kafka_", "kafka_cfg_"},
                            .settings = {{"controller_quorum_fetch_timeout_ms", milliseconds, "raft.electionTimeout"},
                                         {"controller_quorum_election_timeout_ms", milliseconds, "raft.voteTimeoutMin"},
                                         {"controller_quorum_election_timeout_ms", twice_milliseconds, "raft.voteTimeoutMax"},
                                         {"controller_quorum_election_backoff_max_ms"},
                                         {"controller_quorum_append_linger_ms", milliseconds_or_none, "service.linger"}},
                            .timers = TimerRule::fixed_vote_timeouts,
                            .as_read = as_kafka_reads,
                            .ignores_variable = is_ignored_by_kafka_image},
          .members = {.groups = RaftGroups::one,
                      .votes = votes_in_kafka,
                      .only_stores = is_broker_of_kafka,
                      .voters = "controllers",
                      .without_voters = "no node of this Kafka is a KRaft controller; only controllers are simulated, and ZooKeeper has no profile",
                      .has_pools = true},
          .joins = {.peers = {"controller_quorum_voters", "controller_quorum_bootstrap_servers"}, .all_members = "controller_quorum_voters"},
          .data = {.folder = {"log_dirs", "metadata_log_dir"}, .mount_endings = {"/kafka"}, .further_folders = {"log_dirs"}},
          .operated = {
              .kinds = {"Kafka", "KafkaNodePool"}, .add_programs = add_strimzi, .cluster_label = "strimzi.io/cluster", .cannot_shrink = static_quorum, .cannot_grow = static_quorum}};
}

// Its members are the brokers. ../kafka/cluster.cpp reads the rest.
KnownProduct row_of_kafka_partitions() {
  KnownProduct row = row_of_kafka();
  row.profile.name = kafka_partitions_profile;
  std::erase_if(row.configuration.settings, [](const ProductSetting& setting) { return setting.key.starts_with("service."); });
  row.configuration.settings.push_back({"default_replication_factor", ProductUnit::replication});
  row.configuration.settings.push_back({"num_partitions", ProductUnit::partitions});
  row.members = {.groups = RaftGroups::none,
                 .votes = is_broker_of_kafka,
                 .only_stores = votes_in_kafka,
                 .without_voters = "no node of this Kafka has the role broker; add its KafkaNodePool or its file",
                 .has_pools = true};
  row.operated.cannot_shrink = row.operated.cannot_grow = {};
  return row;
}

// docs.redpanda.com, "Broker Configuration Properties".
KnownProduct row_of_redpanda() {
  using enum ProductUnit;
  return {.title = "Redpanda",
          .images = {.names = {"redpanda"}, .command = "redpanda start "},
          .profile = {"redpanda-24", "24."},
          .configuration = {.prefixes = {"redpanda_"},
                            .settings = {{"election_timeout_ms", milliseconds, "raft.electionTimeout"},
                                         {"raft_election_timeout_ms", milliseconds, "raft.electionTimeout"},
                                         {"raft_heartbeat_interval_ms", milliseconds, "raft.heartbeat"},
                                         {"default_topic_partitions", partitions},
                                         {"default_topic_replications", replication},
                                         {"kafka_batch_max_bytes", bytes, "footprint.maxWrite"},
                                         {"raft_heartbeat_timeout_ms"},
                                         {"write_caching_default"},
                                         {"unsafe_bypass_fsync"},
                                         {"developer_mode"},
                                         {"mode"},
                                         {"enable_rack_awareness", rack_awareness, "placement"}}},
          .members = {.votes = votes_in_redpanda},
          .joins = {.peers = {"seed_servers", "seeds"}},
          .data = {.folder = {"data_directory"}},
          .operated = {.kinds = {"Redpanda"}, .add_programs = add_redpanda_clusters}};
}

// docs.nats.io, "Clustering" and "Disaster Recovery"; nats-server, server/opts.go, and `fileStore.enabled` in its chart. A cluster deletes the
// streams of a standalone server as orphans (server/jetstream_cluster.go).
KnownProduct row_of_nats() {
  using enum ProductUnit;
  return {.title = "NATS",
          .listed_as = "NATS JetStream",
          .images = {.names = {"nats", "nats-server"}, .command = "nats-server -"},
          .profile = {"nats-2.14", "2.14."},
          .other_profiles = {{"nats-2.9", "2.9.", {0, 0}, {2, 9}}, {"nats-2.15", "2.15.", {2, 15}, {999, 0}}},
          .configuration = {.prefixes = {"nats_"},
                            .settings = {{"sync_interval", sync, "raft.flushDelay"}, {"max_payload", bytes, "footprint.maxWrite"}, {"unique_tag"}, {"ping_interval"}}},
          .members = {.votes = may_have_jetstream, .caveat = "a NATS stream has only one replica unless it is created with more"},
          .joins = {.peers = {"routes"}, .names = {"cluster_name"}, .name_in_block = {"cluster", "name"}},
          .data = {.folder = {"store", "storedir", "store_dir", "sd"},
                   .usual_folders = usual_folders_of_nats,
                   .in_memory = {{"max_file_store", is_size_of_zero}, {"max_file", is_size_of_zero}},
                   .has_standalone_mode = true},
          .backups = {.commands = {{"nats ", "account backup"}, {"nats ", "stream backup"}}}};
}

// The README of Bitnami's image; rabbitmq/cluster-operator@06cda8e, internal/controller/reconcile_scale_down.go; rabbitmq-server(8). Widely copied
// start scripts read JOIN_CLUSTER_HOST and CLUSTER_WITH.
KnownProduct row_of_rabbitmq() {
  using enum ProductUnit;
  return {.title = "RabbitMQ",
          .images = {.names = {"rabbitmq"}},
          .profile = {"rabbitmq-4", "4."},
          .configuration = {.folder = "/etc/rabbitmq",
                            .file = "rabbitmq.conf",
                            .folders_of_any_files = {"/rabbitmq/conf.d/", "/rabbitmq/conf/"},
                            .settings = {{"quorum_queue_initial_cluster_size", replication},
                                         {"raft_adaptive_failure_detector_poll_interval"},
                                         {"max_message_size", bytes, "footprint.maxWrite"},
                                         {"net_ticktime"},
                                         {"cluster_partition_handling"}}},
          .members = {.votes = votes_in_rabbitmq, .replicates_on_two = true, .caveat = "the scenario covers only quorum queues, because classic queues are not replicated"},
          .joins = {.peers = {"cluster_formation", "rabbitmq_cluster_node_name", "join_cluster_host", "cluster_with"},
                    .names = {"cluster_formation_consul_svc", "cluster_formation_etcd_cluster_name"},
                    .more_peers = peers_of_rabbitmq},
          .data = {.folder = {"rabbitmq_mnesia_base", "rabbitmq_mnesia_dir"},
                   .mount_endings = {"/mnesia", "/rabbitmq"},
                   .node_name = {"rabbitmq_nodename", "rabbitmq_node_name"},
                   .usual_node = "rabbit"},
          .operated = {.kinds = {"RabbitmqCluster"},
                       .add_programs = add_rabbitmq_clusters,
                       .labels = {{"app.kubernetes.io/part-of", "rabbitmq"}, {"app.kubernetes.io/component", "rabbitmq"}},
                       .cannot_shrink = "RabbitMQ's cluster operator refuses to remove nodes; see its manual"}};
}

// Consul docs, "Join", "Consensus" (each datacenter elects its own leader), "agent -dev" and "snapshot".
KnownProduct row_of_consul() {
  using enum ProductUnit;
  return {.title = "Consul",
          .images = {.names = {"consul", "consul-enterprise"}, .command = "consul agent "},
          .profile = {"consul-1", "1."},
          .configuration = {.prefixes = {"consul_"},
                            .variable_of_file = "CONSUL_LOCAL_CONFIG",
                            .is_often_written = true,
                            .settings = {{"raft_multiplier", seconds, "raft.electionTimeout"},
                                         {"raft_snapshot_threshold", count, "raft.snapshotEntries"},
                                         {"raft_trailing_logs", count, "raft.snapshotKeep"},
                                         {"leave_on_terminate", flag, "raft.transferOnStop"},
                                         {"kv_max_value_size", bytes, "footprint.maxWrite"},
                                         {"read_replica"}}},
          .members = {.groups = RaftGroups::one, .votes = votes_in_consul},
          .joins = {.peers = {"retry_join", "join", "start_join", "retry_join_address"}, .names = {"datacenter"}, .usual_name = "dc1", .sizes = {"bootstrap_expect"}},
          .data = {.folder = {"data_dir"}, .mount_endings = {"/consul"}, .in_memory = {{"dev", [](std::string_view is) { return is != "false"; }}}},
          .backups = {.commands = {{"consul ", "snapshot save"}, {"", "/v1/snapshot"}}}};
}

// CockroachDB docs, "cockroach start" and "BACKUP".
KnownProduct row_of_cockroachdb() {
  const auto is_in_memory = [](std::string_view store) { return store.find("type=mem") != std::string_view::npos; };
  return {.title = "CockroachDB",
          .images = {.names = {"cockroach"}, .command = "cockroach start "},
          .profile = {"cockroachdb"},
          .configuration = {.prefixes = {"cockroach_"},
                            .settings = {{"raft_tick_interval"}, {"raft_election_timeout_ticks"}, {"raft_heartbeat_interval_ticks"}, {"locality"}}},
          .members = {.votes = votes_in_cockroachdb},
          .joins = {.peers = {"join"}, .names = {"cluster_name"}},
          .data = {.folder = {"store"}, .in_memory = {{"store", is_in_memory}}},
          .backups = {.commands = {{"cockroach", "backup into"}}, .have_own_store = true}};
}

// docs.pingcap.com, "TiKV Configuration Flags" and "PD Configuration Flags". Its stores name the placement drivers.
KnownProduct row_of_tikv() {
  using enum ProductUnit;
  return {.title = "TiKV",
          .images = {.names = {"tikv"}, .command = "tikv-server -"},
          .profile = {"tikv"},
          .configuration = {.prefixes = {"raftstore_"},
                            .settings = {{"max_replicas", replication},
                                         {"raft_base_tick_interval"},
                                         {"raft_election_timeout_ticks"},
                                         {"raft_heartbeat_ticks"},
                                         {"hibernate_regions", unread_if_false},
                                         {"sync_log", unread_if_false}}},
          .members = {.has_pools = true},
          .joins = {.peers = {"pd", "pd_endpoints", "endpoints"},
                    .replaced_by_flag = {"endpoints", "--pd"},
                    .coordinator = "pd",
                    .peers_of_coordinator = {"initial_cluster", "join"}},
          .data = {.folder = {"data_dir"}, .mount_endings = {"/tikv"}}};
}

// Nomad docs, "server_join", "Architecture" (each region elects its own leader) and "operator snapshot".
KnownProduct row_of_nomad() {
  using enum ProductUnit;
  return {.title = "Nomad",
          .rank = ProductRank::auxiliary,
          .images = {.names = {"nomad"}, .command = "nomad agent "},
          .profile = {"nomad"},
          .configuration = {.variable_of_file = "NOMAD_LOCAL_CONFIG",
                            .is_often_written = true,
                            .settings = {{"raft_multiplier", seconds, "raft.electionTimeout"},
                                         {"raft_snapshot_threshold", count, "raft.snapshotEntries"},
                                         {"raft_trailing_logs", count, "raft.snapshotKeep"},
                                         {"leave_on_terminate"}}},
          .members = {.groups = RaftGroups::one, .votes = votes_in_nomad},
          .joins = {.peers = {"retry_join", "join", "start_join"}, .names = {"region"}, .usual_name = "global", .sizes = {"bootstrap_expect"}},
          .data = {.folder = {"data_dir"}},
          .backups = {.commands = {{"nomad ", "operator snapshot save"}}}};
}

// Vault docs, "Integrated storage", and its command and endpoint "snapshot". Its image also runs the agent next to other programs.
KnownProduct row_of_vault() {
  using enum ProductUnit;
  return {.title = "Vault",
          .listed_as = "Vault with Raft storage",
          .rank = ProductRank::auxiliary,
          .images = {.names = {"vault", "vault-enterprise"}, .command = "vault server ", .needs_word = "server"},
          .profile = {"vault"},
          .configuration = {.variable_of_file = "VAULT_LOCAL_CONFIG",
                            .is_often_written = true,
                            .settings = {{"performance_multiplier", seconds, "raft.electionTimeout"},
                                         {"snapshot_threshold", count, "raft.snapshotEntries"},
                                         {"trailing_logs", count, "raft.snapshotKeep"},
                                         {"max_entry_size", bytes, "footprint.maxWrite"}},
                            .read_more = read_more_of_vault},
          .members = {.groups = RaftGroups::one, .votes = votes_in_vault, .refusal = refusal_of_vault},
          .joins = {.peers = {"retry_join"}},
          .data = {.folder_in_block = {"raft", "path"}, .folder = {"vault_raft_path"}},
          .backups = {.commands = {{"vault ", "raft snapshot save"}, {"", "/sys/storage/raft/snapshot"}}}};
}

}  // namespace

std::span<const KnownProduct> known_products() {
  static const KnownProduct all[] = {row_of_camunda(), row_of_etcd(),        row_of_kafka(), row_of_redpanda(), row_of_nats(), row_of_rabbitmq(),
                                     row_of_consul(),  row_of_cockroachdb(), row_of_tikv(),  row_of_nomad(),    row_of_vault()};
  return all;
}

const KnownProduct& camunda_product() { return known_products().front(); }

const KnownProduct& kafka_partitions_product() {
  static const KnownProduct row = row_of_kafka_partitions();
  return row;
}

std::string other_products_said() {
  NameList usual, auxiliary;
  for (const KnownProduct& product : known_products().subspan(1))
    (product.rank == ProductRank::auxiliary ? auxiliary : usual).push_back(product.listed_as.empty() ? product.title : product.listed_as);
  return fmt::format("{} or {}, or {}", fmt::join(usual.begin(), usual.end() - 1, ", "), usual.back(), fmt::join(auxiliary, ", or "));
}

}  // namespace nines::scenarios
