#include "sim/commands/compare/files/raw_tree.hpp"

#include <algorithm>
#include <cctype>
#include <set>
#include <tuple>
#include <utility>

#include "scenarios/reader/import/compose_services.hpp"
#include "scenarios/reader/import/documents.hpp"
#include "scenarios/reader/import/kubernetes/programs.hpp"
#include "sim/commands/compare/files/config_text.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t longest_raw_key = 120;

bool ends_with_any(std::string_view word, std::initializer_list<const char*> endings) {
  return std::ranges::any_of(endings, [&](const char* ending) { return word.ends_with(ending); });
}

bool holds_command(const RawTree& tree) {
  return ends_with_any(tree.word, {"command", "entrypoint", "args", "flags", "opts", "options"});
}

bool holds_settings(const RawTree& tree) {
  return holds_command(tree) ||
         ends_with_any(tree.word, {"config", "configuration", "conf", "cfg", "properties", "ini", "toml",
                                   "hcl", "yaml", "yml", "json", "env", "sh", "content", "values", "script"});
}

RawTree& named_child(RawTree& tree, const std::string& key, std::string shown, std::string word) {
  RawTree& child = tree.children[key];
  child.shown = std::move(shown);
  child.word = std::move(word);
  return child;
}

// Many scripts and other formats happen to be valid YAML, but then their keys are odd.
bool is_configuration(const Node& document) {
  const auto is_odd = [](const Node::Entry& entry) {
    return entry.key.find_first_of(" ={") != std::string::npos;
  };
  return !document.entries.empty() && std::ranges::none_of(document.entries, is_odd);
}

// Kubernetes and Camunda's chart identify the items of a list by these keys.
const Node* name_of_item(const Node& item) {
  for (const char* key : {"name", "file"})
    if (const Node* name = item.find(key); name != nullptr && !name->text.empty()) return name;
  return nullptr;
}

bool uses_unknown_variable(const std::string& text, const RawTree& earlier) {
  for (std::size_t at = text.find("$("); at != std::string::npos; at = text.find("$(", at + 1)) {
    const std::string rest = text.substr(at + 2, longest_raw_key);
    if (!earlier.children.contains(rest.substr(0, rest.find(')')))) return true;
  }
  return false;
}

// The position behind the last slash that is not inside of a variable, such as ${IMAGE:-bitnami/etcd}.
std::size_t start_of_name(const std::string& image) {
  std::size_t start = 0;
  int depth = 0;
  for (std::size_t i = 0; i < image.size(); ++i) {
    depth += image[i] == '{' ? 1 : image[i] == '}' ? -1 : 0;
    if (image[i] == '/' && depth == 0) start = i + 1;
  }
  return start;
}

void add_image(RawValue image, RawTree& tree) {
  const std::size_t colon = image.text.find_first_of(":@$", start_of_name(image.text));
  if (colon != std::string::npos && image.text[colon] == ':') {
    tree.child("tag").values.push_back({image.text.substr(colon + 1), image.place, image.holder});
    image.text.erase(colon);
  }
  tree.child("repository").values.push_back(std::move(image));
}

class RawTreeBuilder {
 public:
  explicit RawTreeBuilder(const std::vector<SourceFile>& files) {
    for (const SourceFile& file : files) {
      int line = 1;
      for (const char c : file.text) {
        if (c == '\n') ++line;
        if (c == '|') block_starts_.emplace(file.name, line);
      }
    }
  }

  void add_file(const SourceFile& file, RawTree& root) {
    if (has_no_values(file)) return;
    const auto documents = read_documents(file, &aliases_);
    const auto is_yaml = [](const Node& one) { return !one.items.empty() || is_configuration(one); };
    RawTree& others = named_child(root, "file", "", "file");
    if (!documents || std::ranges::none_of(*documents, is_yaml))
      return add_lines(file.text,
                       {{file.name, 0, 0}, true, hints_at_secret(file.name.substr(file.name.rfind('/') + 1))},
                       others);
    std::size_t index = 0;
    for (const Node& document : *documents)
      if (!add_resources(document, "", root) && !add_services(document, root))
        add(document, tree_of_document(index++, others));
  }

  void add(const Node& node, RawTree& tree) {
    for (const Node::Entry& entry : node.entries)
      add(entry.value, texts_.empty() ? tree.child(entry.key) : texts_.back().child(tree, entry.key));
    if (!node.items.empty()) return add_list(node, tree);
    if (node.kind == Node::Kind::scalar) return add_scalar(node, tree);
    if (!node.entries.empty()) return;
    const char* empty = node.kind == Node::Kind::map ? "{}" : node.kind == Node::Kind::list ? "[]" : "null";
    tree.values.push_back(value_at(node, empty));
  }

 private:
  // Later documents may apply only under a condition, as in Spring Boot.
  static RawTree& tree_of_document(std::size_t index, RawTree& tree) {
    return index == 0 ? tree : named_child(tree, "--- " + std::to_string(index), "", "#");
  }

  bool add_resources(const Node& document, std::string kind, RawTree& root) {
    if (document.find("kind") != nullptr) kind = text_below(document, {"kind"});
    const bool is_list = kind.ends_with("List");
    const std::vector<Node>& items = is_list ? items_below(document, {"items"}) : document.items;
    if (!items.empty() && (is_list || items.front().find("kind") != nullptr)) {
      for (const Node& item : items)
        if (!add_resources(item, kind.substr(0, kind.rfind("List")), root)) add(item, root.children["file"]);
      for (const auto& [key, place, value] : document.entries)
        if (key != "items") add(value, root.child("List").child(key));
      return true;
    }
    if (kind.empty()) return false;
    const std::string name = text_below(document, {"metadata", "name"});
    const std::string shown = first_word(kind) + (name.empty() ? "" : ' ' + first_word(name));
    is_in_secret_ = kind.ends_with("Secret");
    add(document, named_child(root, kind + ' ' + name, shown, word_of_key(kind)));
    is_in_secret_ = false;
    return true;
  }

  bool add_services(const Node& document, RawTree& root) {
    if (!is_compose(document)) return false;
    for (const auto& [key, place, value] : document.entries) {
      if ((key == "configs" || key == "secrets") && !value.entries.empty()) {
        for (const auto& [name, ignored, content] : value.entries)
          add(content, named_child(root, (key + ' ').append(name), "", "compose").child(key).child(name));
        continue;
      }
      if (key != "services") {
        add(value, named_child(root, "compose", "", "compose").child(key));
        continue;
      }
      for (const auto& [name, ignored, service] : value.entries)
        add(service,
            named_child(root, "service " + name, "service " + first_word(name), compose_service_word));
    }
    return true;
  }

  RawValue value_at(const Node& node, std::string text) const {
    if (texts_.empty()) return {std::move(text), node.place};
    return texts_.back().value(std::move(text), node.place.line);
  }

  // Only a text that is known to hold settings has keys that may be printed.
  TextPlace place_of_text(const Node& node, const RawTree& holder) const {
    Place place = value_at(node, "").place;
    const bool is_block = node.quoted && block_starts_.contains({place.file, place.line});
    const bool is_hidden = !texts_.empty() && texts_.back().hides_keys;
    return {std::move(place), is_block && node.text.find('\n') != std::string::npos,
            is_hidden || !holds_settings(holder) || hints_at_secret(holder.word)};
  }

  void add_words(const Node& node, const RawTree& holder, std::vector<RawValue>& words) const {
    const TextPlace place = place_of_text(node, holder);
    for (std::string& word : command_words(node.text)) words.push_back(place.value(std::move(word), 1));
  }

  void add_list(const Node& list, RawTree& tree) {
    const bool has_assignments = ends_with_any(tree.word, {"environment", "labels", "literals"});
    std::vector<RawValue> words;
    std::size_t unnamed = 0;
    for (const Node& item : list.items) {
      const std::string key = item.text.substr(0, item.text.find('='));
      if (const Node* name = name_of_item(item)) {
        add_named_item(item, *name, tree);
      } else if (item.kind != Node::Kind::scalar) {
        const std::string index = '[' + std::to_string(unnamed++) + ']';
        add(item, named_child(tree, index, index, "#"));
      } else if (has_assignments && key != item.text && is_plain_key(key)) {
        add(scalar_node(item.text.substr(key.size() + 1), item.place), tree.child(key));
      } else if (holds_command(tree) && item.text.find('\n') == std::string::npos) {
        add_words(item, tree, words);
        // Two arguments differ from one that has a blank.
        if (item.text.find(' ') != std::string::npos) tree.values.push_back(value_at(item, " "));
      } else {
        add(item, tree);
      }
    }
    add_command(words, !texts_.empty() && texts_.back().hides_keys, tree);
  }

  void add_named_item(const Node& item, const Node& name, RawTree& list) {
    RawTree& tree = list.child(name.text);
    const bool is_setting = item.find("value") != nullptr || item.find("content") != nullptr;
    if (!is_setting) tree.word = "#";
    // The order of items matters for init containers, and for a variable that uses an earlier one.
    list.is_ordered = list.word == "initcontainers";
    if (list.is_ordered) list.values.push_back(value_at(name, name.text));
    if (uses_unknown_variable(text_below(item, {"value"}), list))
      tree.values.push_back(value_at(name, "$()"));
    if (item.entries.size() == 1) tree.values.push_back(value_at(name, "{}"));
    for (const auto& [key, place, value] : item.entries)
      if (&value != &name) add(value, key == "value" || key == "content" ? tree : tree.child(key));
  }

  void add_scalar(const Node& node, RawTree& tree) {
    constexpr std::size_t deepest_text = 3;
    const bool has_lines = node.text.find('\n') != std::string::npos;
    const bool is_opaque = is_in_secret_ || is_secret_word(tree.word) || texts_.size() >= deepest_text;
    if (!is_opaque) {
      if (tree.word == "image") return add_image(value_at(node, node.text), tree);
      if ((has_lines || node.text.starts_with('{')) && add_yaml(node, tree)) return;
      const bool is_setting =
          ends_with_any(tree.word, {"config", "conf", "properties"}) && !node.text.empty();
      if (has_lines || is_setting) return add_lines(node.text, place_of_text(node, tree), tree);
      std::vector<RawValue> words;
      if (holds_command(tree)) add_words(node, tree, words);
      if (!words.empty()) return add_command(words, place_of_text(node, tree).hides_keys, tree);
    }
    tree.values.push_back(value_at(node, node.text));
  }

  bool add_yaml(const Node& node, RawTree& tree) {
    if (node.text.find(':') == std::string::npos) return false;
    const auto documents = read_documents({node.place.file, node.text}, &aliases_);
    if (!documents || !std::ranges::all_of(*documents, is_configuration)) return false;
    texts_.push_back(place_of_text(node, tree));
    for (std::size_t i = 0; i < documents->size(); ++i) add((*documents)[i], tree_of_document(i, tree));
    texts_.pop_back();
    return true;
  }

  std::set<std::pair<std::string, int>> block_starts_;  // The lines that may begin a literal block.
  std::vector<TextPlace> texts_;                        // Those that enclose the present node.
  bool is_in_secret_ = false;
  AliasBudget aliases_;
};

// File, line, column and text. Columns are not known inside of a text, so each value is also there with 0.
using ValuePlaces = std::set<std::tuple<std::string, int, int, std::string>>;

void collect_places(const RawTree& tree, ValuePlaces& places) {
  for (const RawValue& one : tree.values)
    for (const int column : {0, one.place.column})
      places.emplace(one.place.file, one.place.line, column, one.text);
  for (const auto& [key, child] : tree.children) collect_places(child, places);
}

void remove_values(const ValuePlaces& places, RawTree& tree) {
  std::erase_if(tree.values, [&](const RawValue& one) {
    return places.contains(
        {one.place.file, one.place.line, one.is_inside_text() ? 0 : one.place.column, one.text});
  });
  for (auto& [key, child] : tree.children) remove_values(places, child);
}

void mark_overridden(const RawTree& merged, RawTree& tree) {
  for (RawValue& value : tree.values) value.is_overridden = true;
  for (auto& [key, child] : tree.children)
    if (const auto same = merged.children.find(key); same != merged.children.end())
      mark_overridden(same->second, child);
}

}  // namespace

RawTree& RawTree::child(const std::string& key) {
  const auto found = children.find(key);
  if (found != children.end()) return found->second;
  return named_child(*this, key, first_word(key, longest_raw_key), word_of_key(key));
}

std::string word_of_key(std::string_view key) {
  if (key.size() > longest_raw_key) return "#";
  std::string word = lowered(key);
  std::erase_if(word, [](unsigned char c) { return std::isalnum(c) == 0; });
  return word;
}

bool is_secret_word(std::string_view word) {
  return ends_with_any(word, {"password", "passwd", "pass", "pwd", "phrase", "secret", "token", "key", "pem",
                              "cookie", "jaasconfig"});
}

bool hints_at_secret(std::string_view name) {
  const std::string word = word_of_key(name);
  const auto hints = {"pass", "pwd", "secret", "token", "cred", "cookie", "jaas", "keytab", "login", "user"};
  return std::ranges::any_of(hints, [&](const char* hint) { return word.find(hint) != std::string::npos; });
}

bool has_texts(const Basis& basis) {
  return std::ranges::any_of(basis.files, [](const SourceFile& file) { return !file.text.empty(); });
}

RawTree raw_tree_of(const Basis& basis) {
  RawTreeBuilder builder(basis.files);
  RawTree root;
  std::set<std::string> seen;
  for (const SourceFile& file : basis.files)
    if (seen.insert(file.name).second) builder.add_file(file, root);
  if (basis.values.entries.empty()) return root;
  // Helm replaces whole lists, so a change in one file can remove values of another.
  RawTree merged;
  merged.word = "values";
  builder.add(basis.values, merged);
  ValuePlaces places;
  collect_places(merged, places);
  remove_values(places, root);
  for (auto& [key, tree] : root.children["file"].children)
    if (merged.children.contains(key)) mark_overridden(merged.children[key], tree);
  root.children["values"] = std::move(merged);
  return root;
}

}  // namespace nines::scenarios
