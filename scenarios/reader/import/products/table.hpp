// One row for each product whose clusters can be imported. The readers ask the row of a program, and do not name products. A setting is named as
// in lookup.hpp. What data cannot express is a function in rules.hpp.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "scenarios/reader/import/kubernetes/programs.hpp"

namespace nines::scenarios {

using NameList = std::vector<std::string_view>;

// How a container is recognised as a server of the product.
struct ProductImages {
  NameList names;
  NameList endings{};             // Of other names of the image, each between hyphens.
  std::string_view command{};     // The words that start a server in an image of any name.
  NameList own_variables{};       // Only a server has one of these variables,
  NameList own_flags{};           // or one of these flags.
  std::string_view needs_word{};  // Without this word in the command, the image runs something else.
  // The product's release in the image of a vendor with its own numbers. Empty if it is not known, and nothing for other images.
  std::optional<std::string> (*release_of_vendor)(const Image&) = nullptr;
  NameList own_settings{};         // Only a server has one of these in its ConfigMaps or files.
  bool is_named_by_label = false;  // Any image with the first name in it counts, if app.kubernetes.io/name is that name.
};

using ReleaseNumber = std::pair<std::int64_t, std::int64_t>;  // Major and minor.
struct ProductProfile {
  std::string_view name{};
  std::string_view releases{};    // The beginning of the releases that it describes; empty if it names none.
  ReleaseNumber first{}, last{};  // The releases that are nearer to it than to the usual profile.
};

enum class ProductUnit : std::uint8_t {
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
  unread,           // It is named as not read, unless it is false.
  unread_if_false,  // The same for a switch whose value false matters too.
};
struct ProductSetting {
  std::string_view name;
  ProductUnit unit = ProductUnit::unread;
  std::string_view key{};  // Below `cluster` in a scenario.
};

enum class TimerRule : std::uint8_t { none, whole_heartbeats, fixed_vote_timeouts };

struct ProductConfiguration {
  NameList prefixes{};                  // Of settings, as in variables.
  std::string_view variable_of_file{};  // The image writes this variable into a file of the configuration.
  bool is_often_written = false;        // Start scripts write it as HCL or JSON.
  std::string_view folder{}, file{};    // Where the image looks for it.
  NameList folders_of_any_files{};      // The endings of folders whose files have unknown names.
  std::vector<ProductSetting> settings{};
  TimerRule timers = TimerRule::none;
  void (*read_more)(const SeenProgram&, std::span<const SourceFile>, Deployment&) = nullptr;
  // Only for a product that reads Java's properties: the value of a setting as the product understands it.
  std::string (*as_read)(std::string_view setting, std::string_view text) = nullptr;
  bool (*ignores_variable)(const SeenProgram&, std::string_view name) = nullptr;
};

enum class RaftGroups : std::uint8_t { one, many, none };
struct ProductMembers {
  RaftGroups groups = RaftGroups::many;
  bool (*votes)(const SeenProgram&) = nullptr;        // Null: all programs vote.
  bool (*only_stores)(const SeenProgram&) = nullptr;  // Whether a program that does not vote holds data all the same.
  std::string_view voters{};                          // Their name, if the import leaves such programs out.
  std::string_view without_voters{};                  // The error if no program votes, even next to other files.
  Error (*refusal)(const SeenProgram&) = nullptr;     // Why a program does not vote, if the files have no other cluster.
  bool has_pools = false;                             // Several workloads of one cluster may have several pods each.
  bool runs_as_static_pod = false;
  bool replicates_on_two = false;  // A group has two replicas in a cluster of two. Otherwise it has one.
  std::string_view caveat{};       // A warning for every import.
};

// A key in a block of a configuration, as in `cluster { name: a }`.
struct BlockKey {
  std::string_view block{}, key{};
};

// The peers that a program names other than by plain settings.
struct FoundPeers {
  std::vector<std::string> addresses;  // Of members, or of the service that lists them. One with a '$' is only known at run time.
  // Members need the same cookie to be joined. It is empty if its value is not in the files. It is a secret: only compare it.
  std::optional<std::string> cookie;
  bool runs_unread_script = false;
};

struct JoinRule {
  NameList peers;                  // These settings list addresses. Messages name the first one.
  std::string_view all_members{};  // This one lists every member.
  NameList names{};                // Members with different values are in different clusters.
  BlockKey name_in_block{};        // It overrides them.
  std::string_view usual_name{};
  NameList sizes{};                                                  // The number of members that each one waits for.
  std::pair<std::string_view, std::string_view> replaced_by_flag{};  // One of `peers`, and the flag that makes it void.
  std::string_view coordinator{};                                    // The image of the programs that `peers` name, if these are not the members.
  NameList peers_of_coordinator{};
  FoundPeers (*more_peers)(const SeenProgram&) = nullptr;
};

struct MemorySetting {
  std::string_view name;
  bool (*means_memory)(std::string_view value);
};

struct ProductData {
  BlockKey folder_in_block{};
  NameList folder{};                                                        // The settings that name the folder of the data. Later ones win.
  std::vector<std::string> (*usual_folders)(const SeenProgram&) = nullptr;  // Without a setting. Null or empty where images differ.
  NameList mount_endings{};                                                 // Of paths that are meant for data, in addition to "data".
  std::vector<MemorySetting> in_memory{};
  NameList node_name{};              // If the data are kept under a name NAME@HOST, the settings that give that name.
  std::string_view usual_node{};     // NAME without them.
  bool has_standalone_mode = false;  // A cluster does not take over the data of a single server.
  NameList further_folders{};        // Settings that put a part of the data, such as the log, into a folder of its own.
};

struct BackupCommand {
  std::string_view program, words;  // In lower case. A job has both, and flags may stand between them.
};
struct ProductBackups {
  std::vector<BackupCommand> commands{};
  bool have_own_store = false;  // The servers write the backup, so a volume of the job does not hold it.
};

struct ProductOperator {
  NameList kinds{};  // Of its resources.
  Result<void> (*add_programs)(const KnownProduct&, const std::vector<const Node*>& resources, MadeNodes&, std::vector<SeenProgram>&) = nullptr;
  std::string_view cluster_label{};  // It joins the workloads that have the same value of this label.
  Labels labels{};                   // Without such a label, these mark its pods.
  std::string_view cannot_shrink{}, cannot_grow{};
};

// Which product the files are about if they have several. An auxiliary one often runs next to another.
enum class ProductRank : std::uint8_t { main, usual, auxiliary };

struct KnownProduct {
  std::string_view title;
  std::string_view listed_as{};  // In the list of all products, if not by its title.
  ProductRank rank = ProductRank::usual;
  ProductImages images;
  ProductProfile profile{};
  std::vector<ProductProfile> other_profiles{};
  ProductConfiguration configuration{};
  ProductMembers members{};
  JoinRule joins;
  ProductData data{};
  ProductBackups backups{};
  ProductOperator operated{};
};

std::span<const KnownProduct> known_products();
const KnownProduct& camunda_product();
const KnownProduct& kafka_partitions_product();  // It is not among the known ones: users ask for it.
std::string other_products_said();               // "etcd, Kafka, ... or TiKV, or Nomad, ..."

}  // namespace nines::scenarios
