#include "scenarios/import/products/products.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include "scenarios/import/products/lookup.hpp"
#include "scenarios/import/products/members.hpp"
#include "scenarios/text/quantity.hpp"

namespace nines::scenarios {
namespace {

enum class Groups : std::uint8_t { one, many };
struct KnownProduct {
  Role role;
  std::string_view title, profile;
  std::string_view releases;  // The beginning of the releases that the profile describes; empty: it names none.
  Groups groups;
};
constexpr KnownProduct products[] = {{Role::zeebe, "Camunda", "", "", Groups::many},
                                     {Role::etcd, "etcd", "etcd-3.5", "3.5.", Groups::one},
                                     {Role::kafka, "Kafka", "kafka-kraft-4", "4.", Groups::one},
                                     {Role::redpanda, "Redpanda", "redpanda-24", "24.", Groups::many},
                                     {Role::consul, "Consul", "consul-1", "1.", Groups::one},
                                     {Role::cockroachdb, "CockroachDB", "cockroachdb", "", Groups::many},
                                     {Role::nats, "NATS", "nats-2.14", "2.14.", Groups::many},
                                     {Role::rabbitmq, "RabbitMQ", "rabbitmq-4", "4.", Groups::many},
                                     {Role::vault, "Vault", "vault", "", Groups::one},
                                     {Role::nomad, "Nomad", "nomad", "", Groups::one},
                                     {Role::tikv, "TiKV", "tikv", "", Groups::many}};

// Releases that are nearer to another profile than to their product's usual one.
using ReleaseNumber = std::pair<std::int64_t, std::int64_t>;  // Major and minor.
struct OtherReleases {
  Role role;
  ReleaseNumber first, last;
  std::string_view profile, releases;  // As in KnownProduct.
};
constexpr OtherReleases other_releases[] = {{Role::etcd, {0, 0}, {3, 4}, "etcd-3.4", "3.4."},
                                            {Role::etcd, {3, 6}, {999, 0}, "etcd-3.6", "3.6."},
                                            {Role::nats, {0, 0}, {2, 9}, "nats-2.9", "2.9."}};

const KnownProduct& product_of(Role role) {
  return *std::find_if(std::begin(products), std::end(products) - 1, [&](const KnownProduct& product) { return product.role == role; });
}

enum class Unit : std::uint8_t {
  milliseconds,
  milliseconds_or_none,
  twice_milliseconds,
  seconds,
  bytes,
  count,
  flag,
  pre_vote,
  rack_awareness,
  sync,
  partitions,
  replication,
  unread
};
struct ProductSetting {
  Role role;
  std::string_view name;  // In lower case, with '_' for '-' and '.'.
  Unit unit;
  std::string_view key{};  // Below `cluster` in a scenario.
};
// Sources: etcd.io/docs, "Configuration options"; kafka.apache.org, "Broker Configs"; docs.redpanda.com, "Cluster Configuration Properties";
// developer.hashicorp.com, the configuration of Consul, Vault and Nomad; CockroachDB pkg/base/config.go; docs.pingcap.com, "TiKV Configuration File"; docs.nats.io,
// "Configuration"; rabbitmq.com, "Configuration".
constexpr ProductSetting product_settings[] = {{Role::etcd, "election_timeout", Unit::milliseconds, "raft.electionTimeout"},
                                               {Role::etcd, "heartbeat_interval", Unit::milliseconds, "raft.heartbeat"},

                                               {Role::etcd, "pre_vote", Unit::pre_vote, "raft.preVote"},
                                               {Role::etcd, "snapshot_count", Unit::count, "raft.snapshotEntries"},
                                               {Role::etcd, "quota_backend_bytes", Unit::bytes, "footprint.quota"},
                                               {Role::etcd, "max_request_bytes", Unit::bytes, "footprint.maxWrite"},
                                               {Role::etcd, "unsafe_no_fsync", Unit::unread},
                                               {Role::etcd, "force_new_cluster", Unit::unread},
                                               {Role::kafka, "controller_quorum_fetch_timeout_ms", Unit::milliseconds, "raft.electionTimeout"},
                                               {Role::kafka, "controller_quorum_election_timeout_ms", Unit::milliseconds, "raft.voteTimeoutMin"},
                                               {Role::kafka, "controller_quorum_election_timeout_ms", Unit::twice_milliseconds, "raft.voteTimeoutMax"},
                                               {Role::kafka, "controller_quorum_election_backoff_max_ms", Unit::unread},
                                               {Role::kafka, "controller_quorum_append_linger_ms", Unit::milliseconds_or_none, "service.linger"},
                                               {Role::redpanda, "election_timeout_ms", Unit::milliseconds, "raft.electionTimeout"},
                                               {Role::redpanda, "raft_election_timeout_ms", Unit::milliseconds, "raft.electionTimeout"},
                                               {Role::redpanda, "raft_heartbeat_interval_ms", Unit::milliseconds, "raft.heartbeat"},
                                               {Role::redpanda, "default_topic_partitions", Unit::partitions},
                                               {Role::redpanda, "default_topic_replications", Unit::replication},
                                               {Role::redpanda, "kafka_batch_max_bytes", Unit::bytes, "footprint.maxWrite"},
                                               {Role::redpanda, "raft_heartbeat_timeout_ms", Unit::unread},
                                               {Role::redpanda, "write_caching_default", Unit::unread},
                                               {Role::redpanda, "unsafe_bypass_fsync", Unit::unread},
                                               {Role::redpanda, "developer_mode", Unit::unread},
                                               {Role::redpanda, "mode", Unit::unread},
                                               {Role::redpanda, "enable_rack_awareness", Unit::rack_awareness, "placement"},
                                               {Role::consul, "raft_multiplier", Unit::seconds, "raft.electionTimeout"},
                                               {Role::consul, "raft_snapshot_threshold", Unit::count, "raft.snapshotEntries"},
                                               {Role::consul, "raft_trailing_logs", Unit::count, "raft.snapshotKeep"},
                                               {Role::consul, "leave_on_terminate", Unit::flag, "raft.transferOnStop"},
                                               {Role::consul, "kv_max_value_size", Unit::bytes, "footprint.maxWrite"},
                                               {Role::consul, "read_replica", Unit::unread},
                                               {Role::vault, "performance_multiplier", Unit::seconds, "raft.electionTimeout"},
                                               {Role::vault, "snapshot_threshold", Unit::count, "raft.snapshotEntries"},
                                               {Role::vault, "trailing_logs", Unit::count, "raft.snapshotKeep"},
                                               {Role::vault, "max_entry_size", Unit::bytes, "footprint.maxWrite"},
                                               {Role::nomad, "raft_multiplier", Unit::seconds, "raft.electionTimeout"},
                                               {Role::nomad, "raft_snapshot_threshold", Unit::count, "raft.snapshotEntries"},
                                               {Role::nomad, "raft_trailing_logs", Unit::count, "raft.snapshotKeep"},
                                               {Role::nomad, "leave_on_terminate", Unit::unread},
                                               {Role::cockroachdb, "raft_tick_interval", Unit::unread},
                                               {Role::cockroachdb, "raft_election_timeout_ticks", Unit::unread},
                                               {Role::cockroachdb, "raft_heartbeat_interval_ticks", Unit::unread},
                                               {Role::cockroachdb, "locality", Unit::unread},
                                               {Role::nats, "sync_interval", Unit::sync, "raft.flushDelay"},
                                               {Role::nats, "max_payload", Unit::bytes, "footprint.maxWrite"},
                                               {Role::nats, "unique_tag", Unit::unread},
                                               {Role::nats, "ping_interval", Unit::unread},
                                               {Role::rabbitmq, "quorum_queue_initial_cluster_size", Unit::replication},
                                               {Role::rabbitmq, "raft_adaptive_failure_detector_poll_interval", Unit::unread},
                                               {Role::rabbitmq, "max_message_size", Unit::bytes, "footprint.maxWrite"},
                                               {Role::rabbitmq, "net_ticktime", Unit::unread},
                                               {Role::rabbitmq, "cluster_partition_handling", Unit::unread},
                                               {Role::tikv, "max_replicas", Unit::replication},
                                               {Role::tikv, "raft_base_tick_interval", Unit::unread},
                                               {Role::tikv, "raft_election_timeout_ticks", Unit::unread},
                                               {Role::tikv, "raft_heartbeat_ticks", Unit::unread},
                                               {Role::tikv, "hibernate_regions", Unit::unread},
                                               {Role::tikv, "sync_log", Unit::unread}};

// The value in the terms of a scenario; empty if a scenario cannot have it.
std::string scenario_value(Unit unit, const std::string& text) {
  if (unit == Unit::flag) return text == "true" || text == "false" ? text : "";
  if (unit == Unit::milliseconds_or_none && text == "0") return "0s";
  if (unit == Unit::pre_vote) return text == "true" ? "freshness" : text == "false" ? "\"off\"" : "";
  if (unit == Unit::rack_awareness) return text == "true" ? "across-zones" : text == "false" ? "random" : "";
  if (unit == Unit::sync) {
    const double interval_s = text.ends_with('m') ? 60 * read_number(text.substr(0, text.size() - 1)).value_or(0) : read_seconds(text).value_or(0);
    return text == "always" ? "0s" : interval_s >= 0.001 && interval_s <= 3600 ? std::to_string(std::llround(1000 * interval_s)) + "ms" : "";
  }
  const auto number = read_number(text);
  if (!number || *number < 1 || *number > 1e15) return {};
  const auto whole = static_cast<std::int64_t>(*number);
  const auto up_to = [&](std::int64_t most, std::int64_t factor, const char* suffix) {
    return whole > most ? "" : std::to_string(whole * factor) + suffix;
  };
  switch (unit) {
    case Unit::milliseconds: return up_to(3'600'000, 1, "ms");
    case Unit::milliseconds_or_none: return up_to(60'000, 1, "ms");
    case Unit::twice_milliseconds: return up_to(3'600'000, 2, "ms");
    case Unit::seconds: return up_to(10, 1, "s");
    case Unit::bytes: return std::to_string(whole) + 'B';
    case Unit::count: return up_to(1'000'000'000, 1, "");
    case Unit::partitions: return up_to(20'000, 1, "");
    case Unit::replication: return up_to(15, 1, "");
    default: return {};
  }
}

ImportedSetting* raft_setting(Deployment& deployment, const std::string& name) {
  const auto found = std::find_if(deployment.settings.begin(), deployment.settings.end(),
                                  [&](const ImportedSetting& one) { return one.key == "cluster.raft." + name; });
  return found == deployment.settings.end() ? nullptr : &*found;
}

// Makes the timers that were read consistent with those of the profile.
Result<void> check_timers(Role product, const raft::Profile& profile, Deployment& deployment) {
  ImportedSetting* election = raft_setting(deployment, "electionTimeout");
  const ImportedSetting* heartbeat = raft_setting(deployment, "heartbeat");
  const auto in_ms = [](const ImportedSetting* setting, Duration usual) {
    return std::llround(1000 * (setting == nullptr ? seconds(usual) : read_seconds(setting->value.value).value_or(0)));
  };
  const long long election_ms = in_ms(election, profile.election_timeout), heartbeat_ms = in_ms(heartbeat, profile.heartbeat);
  if (election == nullptr && heartbeat == nullptr) return {};
  const Said<std::string> source = (election != nullptr ? election : heartbeat)->value;
  const long long rounded_ms = product == Role::etcd ? election_ms - election_ms % heartbeat_ms : election_ms;  // etcd counts whole heartbeats.
  if (heartbeat_ms >= rounded_ms)
    return fail(source.place, "an election timeout of " + std::to_string(election_ms) + " ms is too short for a heartbeat of " +
                                  std::to_string(heartbeat_ms) + " ms");
  if (rounded_ms != election_ms)
    set_key(deployment, "cluster.raft.electionTimeout", {std::to_string(rounded_ms) + "ms", source.how + ", in whole heartbeats", source.place, true});
  // A scenario scales these with the election timeout, but Kafka does not.
  if (product == Role::kafka && raft_setting(deployment, "voteTimeoutMin") == nullptr)
    for (const auto& [key, usual] :
         {std::pair("cluster.raft.voteTimeoutMin", profile.vote_timeout_min), std::pair("cluster.raft.voteTimeoutMax", profile.vote_timeout_max)})
      set_key(deployment, key, {std::to_string(in_ms(nullptr, usual)) + "ms", "Kafka's default"});
  return {};
}

void read_settings(const SeenProgram& member, std::span<const SourceFile> files, Deployment& deployment) {
  for (const ProductSetting& setting : product_settings) {
    auto found = setting.role == member.role ? find_value(member, setting.name) : std::nullopt;
    if (!found) continue;
    found->place = place_in_file(*found, files);
    const std::string value = scenario_value(setting.unit, found->text), how = origin_of(scalar_node({}, found->place), shown_name(found->name));
    if (value.empty()) {
      const bool is_named = !deployment.unread.empty() && deployment.unread.back().name == found->name;
      if (!is_named && (found->text != "false" || setting.name.starts_with("hibernate") || setting.name == "sync_log"))
        deployment.unread.push_back({found->name, found->text, found->place});
    } else if (setting.key.empty()) {
      (setting.unit == Unit::partitions ? deployment.partitions : deployment.replication) = Said<int>{std::stoi(value), How(how), found->place, true};
    } else {
      set_key(deployment, "cluster." + std::string(setting.key), {value, how, found->place, true});
    }
  }
}

// Vault docs, "seal stanza": without one, and without VAULT_SEAL_TYPE, it uses Shamir keys.
void read_seal(const SeenProgram& server, std::span<const SourceFile> files, Deployment& deployment) {
  std::optional<ProductValue> seal = label_of_block(server, "seal");
  if (const Node* type = server.configuration.variable("VAULT_SEAL_TYPE")) seal = {"VAULT_SEAL_TYPE", type->text, type->place};
  if (!seal) return set_key(deployment, "cluster.unseal", {"by-hand", assumed("the files name no seal")});
  const Place place = place_in_file(*seal, files);
  set_key(deployment, "cluster.unseal", {seal->text == "shamir" ? "by-hand" : "auto", origin_of(scalar_node({}, place), seal->name), place, true});
}

// "3" for rabbitmq:3-management. Empty unless the tag names only a major release.
std::string major_release_of(const Image& image) {
  std::string major = image.tag.substr(0, image.tag.find('-'));
  return major.size() <= 2 && std::all_of(major.begin(), major.end(), is_digit) ? major : std::string();
}

void choose_profile(const SeenProgram& member, const KnownProduct& product, Deployment& deployment) {
  const Node* image = member.container->find("image");
  const Image parts = member.image();
  // Confluent and Strimzi number their images themselves.
  const bool is_of_vendor = parts.name.starts_with("cp-") || parts.repository.find("strimzi") != std::string::npos;
  // The tag of an image of another name is a release of the product only if it has the usual major number.
  const bool has_usual_major = parts.release.starts_with(product.releases.substr(0, product.releases.find('.') + 1));
  const bool has_own_numbers = is_of_vendor || (role_of_image(parts) != member.role && !has_usual_major);
  const std::string release = has_own_numbers ? std::string() : parts.release, title(product.title);
  deployment.profile = {std::string(product.profile), assumed("the files name no release of ") + title};
  if (image == nullptr) return;
  if (release.empty()) {
    const std::string major = has_own_numbers ? std::string() : major_release_of(parts);
    if (major.empty() || product.releases.empty()) return;
    deployment.profile.how = assumed("the files name only the major release of ") + title;
    if (!product.releases.starts_with(major + '.'))
      deployment.warnings.push_back({image->place, title + ' ' + major + " has no profile; the scenario uses " + deployment.profile.value});
    return;
  }
  deployment.profile = {std::string(product.profile), origin_of(*image, shown_name(image->text)), image->place, true};
  deployment.version = {parts.tag, {}, image->place};
  const std::size_t dot = std::min(release.find('.'), release.size());
  const ReleaseNumber number{read_whole(release.substr(0, dot)).value_or(0), read_whole(release.substr(std::min(dot + 1, release.size()))).value_or(0)};
  std::string_view described = product.releases;
  for (const OtherReleases& other : other_releases) {
    if (other.role != member.role || number < other.first || number > other.last) continue;
    deployment.profile.value = other.profile;
    described = other.releases;
  }
  if (!(release + '.').starts_with(described))
    deployment.warnings.push_back({image->place, title + ' ' + release + " has no profile; the scenario uses " + deployment.profile.value});
}

}  // namespace

std::string_view title_of(Role product) { return product_of(product).title; }

Result<void> read_product(const SeenProgram& member, std::span<const SourceFile> files, const Catalogs& catalogs, Deployment& deployment) {
  const KnownProduct& product = product_of(member.role);
  const std::string title(product.title);
  const Said<int>& members = deployment.brokers;
  choose_profile(member, product, deployment);
  read_settings(member, files, deployment);
  if (is_raft_assumed(member))
    deployment.warnings.push_back(
        {member.replicas.place, "the files name no storage of this Vault; the scenario assumes Raft storage, because its pods have a volume claim"});
  if (member.role == Role::vault) read_seal(member, files, deployment);
  if (const ProfileEntry* entry = catalogs.profile(deployment.profile.value))
    if (auto checked = check_timers(member.role, entry->profile, deployment); !checked) return checked;
  set_key(deployment, "cluster.load", {"{appends: 100/s, size: 1KiB}", assumed("nothing that was read says what clients do; put your own")});
  if (product.groups == Groups::one) {
    if (members.value > 15) return fail(members.place, std::to_string(members.value) + " members of " + title + "; a Raft group can have at most 15");
    deployment.partitions = {1, "the members of " + title + " form one Raft group"};
    deployment.replication = {members.value, "every member has a replica", members.place, true};
    return {};
  }
  if (!deployment.partitions.is_given) deployment.partitions = {members.value, assumed("one Raft group for each node")};
  // RabbitMQ puts a quorum queue on all nodes if there are fewer than three. The others need three nodes to replicate.
  const bool is_rabbitmq = member.role == Role::rabbitmq;
  const int usual = members.value >= 3 ? 3 : is_rabbitmq ? members.value : 1;
  if (!deployment.replication.is_given) deployment.replication = {usual, assumed("the usual replication of ") + title};
  if (is_rabbitmq || member.role == Role::nats)
    deployment.warnings.push_back({members.place, is_rabbitmq ? "the scenario is about quorum queues; classic queues are not replicated"
                                                              : "a stream of NATS has one replica unless its creator asks for more"});
  deployment.warnings.push_back(
      {members.place, title + " creates its Raft groups at run time. The scenario has " + std::to_string(deployment.partitions.value) + " with " +
                          std::to_string(deployment.replication.value) + (deployment.replication.value == 1 ? " replica" : " replicas") +
                          " each; correct cluster.partitions and cluster.replication"});
  return {};
}

}  // namespace nines::scenarios
