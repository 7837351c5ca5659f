#include "scenarios/import/products.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <set>
#include <utility>

#include "scenarios/text/encoding.hpp"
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

struct ProductValue {
  std::string name, text;  // The name as the user wrote it.
  Place place;
  int line = 0;  // Within the text at `place`; 0 if that text is one line.
};

char folded(char c) { return c == '-' || c == '.' ? '_' : c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; }
bool is_in_name(char c) { return is_digit(c) || folded(c) == '_' || (folded(c) >= 'a' && folded(c) <= 'z'); }

// Whether this is the setting as a key, a flag or an environment variable.
bool is_name_of(std::string_view written, std::string_view setting) {
  if (written.size() < setting.size()) return false;
  std::string name(written);
  std::transform(name.begin(), name.end(), name.begin(), folded);
  if (!name.ends_with(setting)) return false;
  name.resize(name.size() - setting.size());
  static constexpr std::string_view prefixes[] = {"", "_", "__", "etcd_", "kafka_", "kafka_cfg_", "redpanda_", "consul_", "cockroach_", "raftstore_"};
  return std::find(std::begin(prefixes), std::end(prefixes), name) != std::end(prefixes);
}

// Finds `name=value`, `name: value`, `"name": value` and `--name value` in a line of a command, a script, YAML, JSON, TOML or properties.
std::optional<ProductValue> find_in_line(std::string_view line, std::string_view setting) {
  std::optional<ProductValue> found;
  for (std::size_t at = 0; at < line.size() && line[at] != '#';) {
    const std::size_t begin = at;
    while (at < line.size() && is_in_name(line[at])) ++at;
    const std::string_view name = line.substr(begin, at - begin);
    if (name.empty()) ++at;
    if (!is_name_of(name, setting)) continue;
    const std::size_t first = std::min(line.find_first_not_of(" \t\"'=:", at), line.size());
    const bool is_flag = name.starts_with('-'), is_assigned = line.substr(at, first - at).find_first_of("=:") != std::string_view::npos;
    const std::string_view value = line.substr(first, line.find_first_of(" \t\r\"'\\", first) - first);
    const std::string_view bare = value.starts_with('$') ? value : value.substr(0, value.find_last_not_of(",};") + 1);
    if (is_assigned && !bare.empty())
      found = {std::string(name), std::string(bare), {}};
    else if (is_flag)
      found = {std::string(name), bare.empty() || bare.starts_with('-') ? "true" : std::string(bare), {}};
    at = first + bare.size();
  }
  return found;
}

std::optional<ProductValue> find_in_text(std::string_view text, const Place& place, std::string_view setting) {
  const bool has_lines = text.find('\n') != std::string_view::npos || place.line == 0;
  std::optional<ProductValue> found;
  for (int number = 1; !text.empty(); ++number) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    if (auto here = find_in_line(line, setting)) {
      found = std::move(here);
      found->place = place;
      found->line = has_lines ? number : 0;
    }
  }
  return found;
}

// Flags override variables, and variables override files.
std::optional<ProductValue> find_value(const SeenProgram& program, std::string_view setting) {
  std::optional<ProductValue> found;
  const auto take = [&](std::optional<ProductValue> value) {
    if (value) found = std::move(value);
  };
  const Configuration& configuration = program.configuration;
  for (const auto& file : configuration.files)
    if (!file.path.ends_with(".sh")) take(find_in_text(file.text->text, file.text->place, setting));
  for (const Node& variable : configuration.variables) {
    const std::string name = text_below(variable, {"name"}), text = text_below(variable, {"value"});
    if (is_name_of(name, setting) && (variable.find("value") == nullptr || !text.empty())) found = {name, text, variable.place};
    if (name == "CONSUL_LOCAL_CONFIG") take(find_in_text(text, variable.place, setting));
  }
  const auto words = command_of(*program.container);
  for (std::size_t w = 0; w < words.size(); ++w) {
    const bool takes_next = words[w]->text.starts_with('-') && is_name_of(words[w]->text, setting) && w + 1 < words.size();
    take(find_in_text(takes_next ? words[w]->text + ' ' + words[w + 1]->text : words[w]->text, words[w]->place, setting));
  }
  if (found && found->text.size() > 3 && found->text.starts_with('$'))  // $(NAME) or ${NAME}
    if (const Node* value = configuration.variable(found->text.substr(2, found->text.size() - 3))) found = {found->name, value->text, value->place};
  return found;
}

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

// The lines of a text are lines of the user's file only if the text is a whole file or a block below '|'.
Place place_in_file(const ProductValue& value, std::span<const SourceFile> files) {
  const Place& place = value.place;
  Place own{place.file, place.line + value.line, 1};
  const auto file = std::find_if(files.begin(), files.end(), [&](const SourceFile& one) { return one.name == place.file; });
  if (place.line == 0) return own;
  if (value.line == 0 || file == files.end()) return place;
  const std::string text = as_utf8(file->text);
  std::size_t at = 0;
  for (int line = 1; line < place.line; ++line) at = std::min(text.find('\n', at), text.size() - 1) + 1;
  at += static_cast<std::size_t>(place.column - 1);
  return at < text.size() && text[at] == '|' ? own : place;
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

// The label of a block such as `seal "awskms" {` in HCL, or `"seal": {"awskms": {` in JSON on one line. Comments do not count.
std::optional<ProductValue> label_of_block(const SeenProgram& program, std::string_view block) {
  std::vector<const Node*> texts;
  for (const auto& file : program.configuration.files) texts.push_back(file.text);
  if (const Node* inline_file = program.configuration.variable("VAULT_LOCAL_CONFIG")) texts.push_back(inline_file);
  for (const Node* text : texts) {
    std::string_view rest = text->text;
    for (int number = 1; !rest.empty(); ++number) {
      std::string_view line = rest.substr(0, rest.find('\n'));
      rest.remove_prefix(std::min(rest.size(), line.size() + 1));
      const std::size_t at = line.find(block);
      if (at == std::string_view::npos || std::min(line.find('#'), line.find("//")) < at || (at > 0 && is_in_name(line[at - 1]))) continue;
      line.remove_prefix(at + block.size());
      const std::size_t first = line.find_first_not_of(" \t\":[{");
      if (first == 0 || first == std::string_view::npos || line[first - 1] != '"') continue;
      return ProductValue{std::string(block), std::string(line.substr(first, line.find('"', first) - first)), text->place, number};
    }
  }
  return std::nullopt;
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
std::string major_release_of(const Node& image, const Image& parts) {
  if (!image.text.starts_with(parts.repository + ':')) return {};
  const std::string tag = image.text.substr(parts.repository.size() + 1);
  std::string major = tag.substr(0, tag.find_first_of("-@"));
  return major.size() <= 2 && std::all_of(major.begin(), major.end(), is_digit) ? major : std::string();
}

void choose_profile(const SeenProgram& member, const KnownProduct& product, Deployment& deployment) {
  const Node* image = member.container->find("image");
  const Image parts = member.image();
  // Confluent and Strimzi number their images themselves.
  const bool has_own_numbers = parts.name.starts_with("cp-") || parts.repository.find("strimzi") != std::string::npos;
  const std::string release = has_own_numbers ? std::string() : parts.release, title(product.title);
  deployment.profile = {std::string(product.profile), assumed("the files name no release of ") + title};
  if (image == nullptr) return;
  if (release.empty()) {
    const std::string major = has_own_numbers ? std::string() : major_release_of(*image, parts);
    if (major.empty() || product.releases.empty()) return;
    deployment.profile.how = assumed("the files name only the major release of ") + title;
    if (!product.releases.starts_with(major + '.'))
      deployment.warnings.push_back({image->place, title + ' ' + major + " has no profile; the scenario uses " + deployment.profile.value});
    return;
  }
  deployment.profile = {std::string(product.profile), origin_of(*image, shown_name(image->text)), image->place, true};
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

// The number of members in "a=URL,b=URL" of etcd or "1@HOST,2@HOST" of Kafka. It is 0 if the list is computed at the start.
int names_in(std::string_view list) {
  std::set<std::string_view> names;
  while (!list.empty()) {
    const std::string_view one = list.substr(0, list.find(','));
    list.remove_prefix(std::min(list.size(), one.size() + 1));
    const std::size_t end = one.find_first_of("=@");
    if (end == std::string_view::npos || one.starts_with('$')) return 0;
    names.insert(one.substr(0, end));
  }
  return static_cast<int>(names.size());
}

bool has_word(const SeenProgram& program, std::string_view word) {
  const auto words = command_of(*program.container);
  return std::any_of(words.begin(), words.end(),
                     [&](const Node* one) { return (' ' + one->text + ' ').find(' ' + std::string(word)) != std::string::npos; });
}

// Whether a service of Compose certainly has none of the settings by which it joins others.
bool knows_no_peer(const SeenProgram& service) {
  const Configuration& configuration = service.configuration;
  if (service.set != nullptr || !service.pods.empty() || !configuration.files.empty() || !configuration.missing.empty()) return false;
  const auto has = [&](const char* setting) { return find_value(service, setting).has_value(); };
  if (service.role == Role::etcd) return !has("initial_cluster") && !has("discovery") && !has("discovery_srv");
  return service.role == Role::redpanda && !has("seeds") && !has("seed_servers");
}

}  // namespace

std::string_view title_of(Role product) { return product_of(product).title; }

bool votes(const SeenProgram& program) {
  const std::string component = program.label("app.kubernetes.io/component");
  const auto command = command_of(*program.container);
  const bool is_stateful_set = program.set != nullptr && text_below(*program.set, {"kind"}) == "StatefulSet";
  // Compose files also use a product's image for clients and set-up steps. These have a command that starts no server.
  const auto may_start = [&](std::initializer_list<std::string_view> signs) {
    const auto has_sign = [&](const Node* word) {
      return std::any_of(signs.begin(), signs.end(), [&](std::string_view sign) { return word->text.find(sign) != std::string::npos; });
    };
    return program.set != nullptr || !program.pods.empty() || command.empty() || std::any_of(command.begin(), command.end(), has_sign);
  };
  switch (program.role) {
    case Role::kafka: {
      if (!program.label("strimzi.io/cluster").empty()) return program.label("strimzi.io/controller-role") == "true";
      if (const auto roles = find_value(program, "process_roles")) return roles->text.find("controller") != std::string::npos;
      if (!component.empty() && component != "kafka") return component.starts_with("controller");
      return !find_value(program, "zookeeper_connect") && !has_word(program, "kafka-topics") && may_start({"server-start", "/run"});
    }
    case Role::consul: {
      if (const auto mode = find_value(program, "agent_mode")) return mode->text == "server";  // Of Bitnami's image.
      const auto server = find_value(program, "server");
      return (server && server->text != "false") || find_value(program, "bootstrap_expect") || program.label("component") == "server" ||
             has_word(program, "-dev") || command.empty();
    }
    case Role::nats: {  // Only JetStream replicates. A configuration that is not in the files may switch it on.
      const auto& files = program.configuration.files;
      const auto has_jetstream = [](const Configuration::File& file) { return file.text->text.find("jetstream") != std::string::npos; };
      return has_word(program, "-js") || has_word(program, "--js") || has_word(program, "--jetstream") || !program.configuration.missing.empty() ||
             std::any_of(files.begin(), files.end(), has_jetstream);
    }
    case Role::vault: {
      const auto storage = label_of_block(program, "storage");
      return storage && storage->text == "raft";
    }
    case Role::nomad: return has_word(program, "-server") || find_value(program, "bootstrap_expect");
    case Role::cockroachdb: return has_word(program, "start") || is_stateful_set;
    case Role::etcd:
      return !has_word(program, "grpc-proxy") && !has_word(program, "gateway") && !has_word(program, "sleep infinity") &&
             (is_stateful_set || !has_word(program, "etcdctl") || has_word(program, "etcd "));
    case Role::redpanda: return !has_word(program, "topic ") && !has_word(program, "rpk cluster") && may_start({"start", "entrypoint"});
    default: return true;
  }
}

void count_members(const SeenProgram& member, std::span<const SourceFile> files, Deployment& deployment) {
  const char* setting = member.role == Role::etcd ? "initial_cluster" : member.role == Role::kafka ? "controller_quorum_voters" : "bootstrap_expect";
  const auto list = find_value(member, setting);
  const bool is_a_number = member.role == Role::consul || member.role == Role::nomad;
  const int listed = !list         ? 0
                     : is_a_number ? static_cast<int>(std::min<std::int64_t>(read_whole(list->text).value_or(0), 2000))
                                   : names_in(list->text);
  const int started = deployment.brokers.value;
  if (started > 1 && knows_no_peer(member))
    deployment.warnings.push_back({member.replicas.place, shown_name(member.name) + " names no other member, so it may be a cluster of its own; the scenario has one cluster of all " +
                                                              std::to_string(started)});
  // Members may have joined a running cluster later, and Consul's number is only the least one.
  if (listed <= 0 || listed == started || (listed < started && (is_a_number || !member.pods.empty()))) return;
  const Place place = place_in_file(*list, files);
  if (listed > started && member.pods.empty())
    deployment.brokers = {listed, origin_of(scalar_node({}, place), shown_name(list->name)), place, true};
  else
    deployment.warnings.push_back({place, shown_name(list->name) + " names " + std::to_string(listed) + " and the files start " +
                                              std::to_string(started) + " members; the scenario has one cluster of the latter"});
}

Result<void> read_product(const SeenProgram& member, std::span<const SourceFile> files, const Catalogs& catalogs, Deployment& deployment) {
  const KnownProduct& product = product_of(member.role);
  const std::string title(product.title);
  const Said<int>& members = deployment.brokers;
  choose_profile(member, product, deployment);
  read_settings(member, files, deployment);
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
