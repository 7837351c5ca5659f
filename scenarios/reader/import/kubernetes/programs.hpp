// The programs of a deployment: pods, workloads, resources of operators or Compose services. Each form describes its programs in the terms of a
// Kubernetes pod, so that one reader serves all forms.
#pragma once

#include <cstdint>
#include <deque>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reader/import/deployment.hpp"
#include "scenarios/reader/import/kubernetes/lists.hpp"
#include "scenarios/reader/import/kubernetes/selector.hpp"

namespace nines::scenarios {

const std::vector<Node>& items_below(const Node& node, std::initializer_list<const char*> path);  // Empty if there is no such list.

Node scalar_node(std::string text, const Place& place);
Node map_node(const Place& place);
void put(Node& map, std::string key, Node value);  // Adds an entry, or replaces it.

// A value that an operator uses if its resource gives none. It has no place, so Asked cites it as a default.
inline constexpr const char* of_the_operator = "the operator's default";
inline Node operator_default(const char* text) { return scalar_node(text, {}); }
Node default_zone_spread();  // Such a topology spread constraint: for zones, with ScheduleAnyway.

// Owns nodes that a reader makes itself. Their addresses do not change.
using MadeNodes = std::deque<Node>;

struct Image {
  std::string repository;  // "docker.io/bitnami/etcd"
  std::string name;        // "etcd"
  std::string tag;         // "v3.5.21-r0", or empty.
  std::string release;     // "3.5" for the tag v3.5.21-r0; empty if the tag is no version.
};
Image image_of(std::string_view text);
std::string release_of_tag(std::string_view tag);

struct KnownProduct;  // See ../products/table.hpp.

// The components of Camunda other than its brokers.
enum class Role : std::uint8_t {
  other,
  gateway,
  operate,
  tasklist,
  identity,
  optimize,
  connectors,
  console,
  web_modeler,
  hub,
  elasticsearch,
  opensearch,
  keycloak,
  postgresql
};

// What a container runs.
struct Software {
  Role role = Role::other;
  const KnownProduct* product = nullptr;  // Of a broker or server, which has no role.
  bool is_coordinator = false;            // It only shows which members form a cluster; see JoinRule.

  bool operator==(const Software&) const = default;
  bool is_known() const { return *this != Software{}; }
  bool is_zeebe() const;
  bool is_auxiliary() const;
  bool is_search_engine() const { return role == Role::elasticsearch || role == Role::opensearch; }
};

// Everything that configures a program.
struct Configuration {
  struct File {
    std::string path;  // In the container.
    // Its text. Line n of it is line `place.line + n` of the user's file. If the column is 0 and the line is not, all of it has this one place.
    const Node* text = nullptr;
  };
  std::vector<Node> variables;  // Each is {name, value} or {name, valueFrom}. Later ones win.
  std::vector<File> files;
  std::vector<UnreadSetting> missing;  // ConfigMaps and files that the program reads, and that were not given.

  void set(const std::string& name, Node value);
  const Node* variable(std::string_view name) const;  // Its value; null if it has none.
};
inline constexpr std::size_t most_variables = 10'000;

struct SeenProgram {
  Software runs{};
  std::string name, in;  // `in` is the namespace; it is empty if the file names none.
  Said<int> replicas;
  Labels labels{};
  const Node* spec = nullptr;       // Of its pods. Never null.
  const Node* container = nullptr;  // Never null.
  const Node* set = nullptr;        // Its StatefulSet, if the files have it.
  std::vector<const Node*> pods{};  // Its running pods, if the files have them.
  Configuration configuration{};    // Only for brokers, servers and Connectors.
  const Node* group = nullptr;      // The part of an operator's resource that describes these pods; `set` is then the resource.
  const Node* project = nullptr;    // Only for a Compose service: the `name` and the `volumes` of its project, at the place of the first file.
  // Another program of the cluster, such as a controller of Kafka, whose values count for `decided_settings`. Null if there is none.
  const SeenProgram* decider = nullptr;
  std::vector<std::string_view> decided_settings{};

  const KnownProduct& product() const { return *runs.product; }  // Only for brokers and servers.
  Image image() const { return image_of(text_below(*container, {"image"})); }
  std::string label(const std::string& key) const;
};

Software software_of_image(const Image& image);
// Finds out what a container runs, by the labels of its pod, its image, its command and its variables.
Software software_of(const Node& container, const Labels& labels);

// The command and the arguments of a container.
std::vector<const Node*> command_of(const Node& container);
std::string command_text(const Node& container);  // The same in one text, with a single blank around each word.
// The file or folder that the command names as its configuration, as in `--config-file=PATH`. Empty if it names none.
std::string configuration_path(const Node& container);

// A manifest without a namespace is installed into that of its neighbours.
inline bool is_same_namespace(std::string_view one, std::string_view other) { return one.empty() || other.empty() || one == other; }

}  // namespace nines::scenarios
