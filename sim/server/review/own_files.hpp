// Where the user's files keep the values of an imported design. It is recorded during the import, because the
// files may hold secrets and are not kept. Only keys that nines knows are recorded.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "scenarios/reader/import/deployment.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios::serve::review {

struct OwnKey {
  std::string role;        // What the key decides: a path in the scenario, or the name of a Kafka setting.
  std::string resource{};  // "KafkaTopic orders". It is empty in a file without resources.
  std::string key{};       // "spec.replicas". It is empty if only the line is known.
  std::string value{};     // As the file writes it. It is empty if the file does not set the key.
  std::string file{};
  int line = 0;         // It is 0 if the file does not set the key.
  std::string topic{};  // It is empty for a key of the whole cluster.
  std::string note{};   // What the user must know before changing the key.
};

struct OwnFiles {
  enum class Kind : std::uint8_t { other, helm, strimzi, kafka };
  Kind kind = Kind::other;
  std::string scenario{};  // The text that the import gave. Changes are measured against it.
  std::string cluster{};   // The name of Strimzi's Kafka resource.
  std::vector<OwnKey> keys{};
};

// `deployment` was read from `files`, and `imported` is its scenario.
OwnFiles own_files_of(const std::vector<SourceFile>& files, const Deployment& deployment,
                      const Source& imported);

// For the readers of each kind: a key with the value and the place of `node`, which may be null.
OwnKey own_key(std::string role, std::string resource, std::string key, const Node* node);

}  // namespace nines::scenarios::serve::review
