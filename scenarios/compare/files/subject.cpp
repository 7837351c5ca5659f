#include "scenarios/compare/files/subject.hpp"

#include <algorithm>

#include "scenarios/compare/files/change_rules.hpp"
#include "scenarios/compare/files/reach.hpp"

namespace nines::scenarios {
namespace {

bool contains_any(const std::string& text, const std::vector<std::string>& parts) {
  return std::ranges::any_of(parts,
                             [&](const std::string& part) { return text.find(part) != std::string::npos; });
}

// Any word of the subject decides, so "elasticsearch.auth.password" belongs to the subject.
bool names_subject(const KeyPath& path) {
  std::string joined = path.words.starts_with(" spec cluster spec ")
                           ? path.words.substr(path.words.find("cluster") + 7)
                           : path.words;
  std::erase(joined, ' ');
  const std::string name = path.steps.front().substr(path.steps.front().find(' ') + 1);
  return contains_any(joined, change_rules().subject_words) ||
         contains_any(word_of_key(name), change_rules().subject_resources);
}

// In a script, the line that sets a password may go on with any command.
bool may_hide_command(const RawDifference& one) {
  const auto has_words = [](const RawValue& value) {
    return value.is_inside_text() && value.text.find_first_of(" ;&|`") != std::string::npos;
  };
  return contains_any(one.key, {"/command/", "/args/", "/entrypoint/", "sh/"}) &&
         (std::ranges::any_of(one.was, has_words) || std::ranges::any_of(one.is, has_words));
}

// Brokers find each other through a headless Service. Adding another kind of Service takes nothing from them.
bool is_of_client_service(const RawDifference& one, const RawTree& before, const RawTree& after) {
  const auto is_headless = [&](const RawTree& root) {
    const RawTree* address = tree_below(one.find_in(root, one.steps.size() - 1), {"spec", "clusterip"});
    return address != nullptr && !address->values.empty() && address->values.front().text == "None";
  };
  if (!one.key.starts_with("/service/") || is_headless(before) || is_headless(after)) return false;
  if (one.is_of_whole_part()) return one.was.empty();
  const bool is_new_port =
      one.key.starts_with("/service/spec/ports/") && one.was.empty() && one.item_depth > 0;
  return is_new_port ||
         contains_any(one.key, {"/spec/type/", "/nodeport/", "/spec/loadbalancer", "/spec/external"});
}

// A container next to the brokers that runs another program and mounts only configuration.
bool is_sidecar(const RawTree* container, const RawTree* pod) {
  if (container == nullptr) return true;
  const RawTree* image = tree_below(container, {"image", "repository"});
  if (image == nullptr || image->values.empty() || serves_cluster(image->values.front().text)) return false;
  const RawTree *mounts = tree_below(container, {"volumemounts"}), *volumes = tree_below(pod, {"volumes"});
  const auto is_configuration = [&](const auto& mount) {
    if (volumes == nullptr || !volumes->children.contains(mount.first)) return false;
    const RawTree* volume = &volumes->children.at(mount.first);
    return tree_below(volume, {"configmap"}) != nullptr || tree_below(volume, {"secret"}) != nullptr;
  };
  return mounts == nullptr || std::ranges::all_of(mounts->children, is_configuration);
}

// The brokers' own image may have a private name, so another container must be known to be theirs.
bool is_of_sidecar(const RawDifference& one, const RawTree& before, const RawTree& after) {
  const auto list = std::ranges::find(one.steps, "containers");
  if (one.steps.end() - list < 2 || one.key.find("/resources/") != std::string::npos) return false;
  const auto up = static_cast<std::size_t>(one.steps.end() - list) - 2;
  const auto is_apart = [&](const RawTree& root) {
    const RawTree* all = one.find_in(root, up + 1);
    const auto runs_brokers = [](const auto& entry) {
      const RawTree* image = tree_below(&entry.second, {"image", "repository"});
      return image != nullptr && !image->values.empty() && runs_product(image->values.front().text);
    };
    return all != nullptr && std::ranges::any_of(all->children, runs_brokers) &&
           is_sidecar(one.find_in(root, up), one.find_in(root, up + 2));
  };
  return is_apart(before) && is_apart(after);
}

}  // namespace

std::optional<std::string> why_unrelated(const KeyPath& path) {
  const ChangeRules& rules = change_rules();
  if (const ChangeRule* rule = rule_for(rules.unrelated, path.key)) return rule->why;
  if (rule_for(rules.have_areas, path.key) == nullptr || names_subject(path)) return std::nullopt;
  for (const ChangeRule& area : rules.other_areas) {
    const auto is_named = [&](const std::string& word) {
      return path.words.find(' ' + word + ' ') != std::string::npos;
    };
    if (std::ranges::any_of(area.words, is_named)) return area.why;
  }
  return std::nullopt;
}

std::optional<std::string> why_unrelated(const RawDifference& one, const RawTree& before,
                                         const RawTree& after) {
  if (is_of_client_service(one, before, after)) return "it changes only how clients reach the cluster";
  if (is_of_sidecar(one, before, after)) return "it belongs to another program";
  return may_hide_command(one) ? std::nullopt : why_unrelated(one);
}

}  // namespace nines::scenarios
