// Every value in the files of a deployment, whether or not the import reads it. The tree does not depend on
// comments, quotes, the order of keys, or the file that a resource is in.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reader/schema/basis.hpp"

namespace nines::scenarios {

struct RawValue {
  std::string text;  // It may be a secret: never print or store it.
  Place place;
  Place holder{};              // For a value inside of a text, such as a flag, the place of that text.
  bool is_overridden = false;  // A later file of Helm values replaces it.

  bool is_inside_text() const { return !holder.file.empty(); }
};

// The children of the root are called parts: one for each resource and each service, config and secret of
// Compose, one for the merged Helm values, and one for all other documents.
struct RawTree {
  std::string shown;  // The key for messages. It is empty if the key itself may be a secret.
  std::string word;   // The key for the catalogue's patterns: see word_of_key(). Names of things are "#".
  std::vector<RawValue> values;  // Several for a list of scalars, or for a key that is repeated.
  std::map<std::string, RawTree> children;
  bool is_ordered = false;  // `values` has the names of the children, in their order.

  RawTree& child(const std::string& key);  // Adds it if it is missing.
};

inline constexpr const char* compose_service_word = "compose/services/#";

// "logLevel", "--log-level" and "LOG_LEVEL" all give "loglevel".
std::string word_of_key(std::string_view key);
bool is_secret_word(std::string_view word);   // The text of such a key is never split into further keys.
bool hints_at_secret(std::string_view name);  // A looser test: no key that is found after it is printed.

bool has_texts(const Basis& basis);  // A stored result has only the names of the files.
RawTree raw_tree_of(const Basis& basis);

}  // namespace nines::scenarios
