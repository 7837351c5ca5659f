#include "scenarios/reader/catalog/profile_tree.hpp"

#include <algorithm>
#include <initializer_list>
#include <string>
#include <utility>
#include <vector>

#include "models/base/check.hpp"
#include "scenarios/reader/catalog/older_profiles.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "scenarios/reader/catalog/profile_document.hpp"
#include "scenarios/reader/text/shortened.hpp"

namespace nines::scenarios {
namespace {

enum class ProfileKey : std::uint8_t {
  header,   // It describes the file, and is not inherited.
  section,  // It is a map whose keys are inherited one by one.
  word,     // It is a name without a source.
  cited     // It is a value with a source. A map or a list is inherited as a whole.
};

// `section` is the key of the enclosing map, or empty at the top.
ProfileKey role_of_key(std::string_view section, std::string_view key) {
  const auto is_among = [&](std::initializer_list<std::string_view> keys) { return std::ranges::find(keys, key) != keys.end(); };
  if (section.empty()) {
    if (is_among({"apiVersion", "kind", "metadata", "extends", "without"})) return ProfileKey::header;
    return is_among({"groups", "flushesEachAppend"}) ? ProfileKey::cited : ProfileKey::section;
  }
  if (section != "product") return section == "words" ? ProfileKey::word : ProfileKey::cited;
  if (is_among({"words", "members", "steps"})) return ProfileKey::section;
  return is_among({"name", "scope", "servicesOf", "chart", "release"}) ? ProfileKey::word : ProfileKey::cited;
}

Node* editable_value(Node& map, std::string_view key) {
  const auto found = std::ranges::find(map.entries, key, &Node::Entry::key);
  return found == map.entries.end() ? nullptr : &found->value;
}

Node scalar_node(std::string text, const Place& place) {
  return {.kind = Node::Kind::scalar, .place = place, .text = std::move(text), .entries = {}};
}

void add_source(Node& cited, std::string source) {
  Node text = scalar_node(std::move(source), cited.place);
  text.quoted = true;
  cited.entries.push_back({"source", cited.place, std::move(text)});
}

Node map_around(Node value) {
  Node cited{.kind = Node::Kind::map, .place = value.place, .entries = {}};
  cited.entries.push_back({"value", cited.place, std::move(value)});
  return cited;
}

void replace_cited(Node& cited, std::string value, std::string source) {
  cited = map_around(scalar_node(std::move(value), cited.place));
  add_source(cited, std::move(source));
}

bool cite_section(Node& map, std::string_view section) {
  bool has_plain = false;
  for (Node::Entry& entry : map.entries) {
    Node& node = entry.value;
    const ProfileKey role = role_of_key(section, entry.key);
    if (role == ProfileKey::section) has_plain = cite_section(node, entry.key) || has_plain;
    if (role != ProfileKey::cited || node.kind == Node::Kind::missing || node.find("source") != nullptr) continue;
    if (node.find("value") == nullptr) node = map_around(std::move(node));
    add_source(node, std::string(plain_value_source) + entry.place.file + ':' + std::to_string(entry.place.line));
    has_plain = true;
  }
  return has_plain;
}

void move_to_place(Node& node, const Place& place) {
  node.place = place;
  for (Node& item : node.items) move_to_place(item, place);
  for (Node::Entry& entry : node.entries) {
    entry.place = place;
    move_to_place(entry.value, place);
  }
}

Node parsed_again(const std::string& text) {
  const std::size_t bytes = text.size() + 1;  // The text of an extension is one line, and may exceed a file.
  auto tree = parse_yaml(text, "base", {.bytes = bytes, .line_bytes = bytes});
  SIM_CHECK(tree.has_value(), "the text of a profile was parsed when the profile was read");
  return std::move(*tree);
}

Node tree_of_base(const ProfileEntry& base, const Place& place) {
  Node tree = parsed_again(*base.text);
  if (tree.find("product") == nullptr) tree.entries.push_back({"product", place, parsed_again(implied_product_as_yaml(base))});
  move_to_place(tree, place);
  return tree;
}

void list_paths(const Node& map, std::string_view section, const std::string& prefix, std::vector<std::string>& paths) {
  for (const Node::Entry& entry : map.entries) {
    const ProfileKey role = role_of_key(section, entry.key);
    if (role != ProfileKey::header) paths.push_back(prefix + entry.key);
    if (role == ProfileKey::section) list_paths(entry.value, entry.key, prefix + entry.key + '.', paths);
  }
}

void erase_path(Node& map, std::string_view path) {
  const std::size_t dot = path.find('.');
  if (dot == std::string_view::npos)
    std::erase_if(map.entries, [&](const Node::Entry& entry) { return entry.key == path; });
  else if (Node* inner = editable_value(map, path.substr(0, dot)))
    erase_path(*inner, path.substr(dot + 1));
}

// A key that the base itself has left out may be named again.
void leave_out_keys(const Node& without, const std::string& base_name, Node& base, Context& context) {
  std::vector<std::string> known;
  list_paths(base, "", "", known);
  if (const Node* gone = base.find("without"))
    for (const Node& item : gone->items) known.push_back(item.text);
  for (const Node& item : without.items) {
    if (item.kind != Node::Kind::scalar) continue;
    erase_path(base, item.text);
    if (std::ranges::count(known, item.text) > 0) continue;
    const std::string near = nearest(item.text, known);
    context.error(item.place,
                  "the profile '" + base_name + "' has no key '" + shortened(item.text) + "'" + (near.empty() ? "" : "; did you mean '" + near + "'?"));
  }
}

// Timeouts follow a new heartbeat or election timeout exactly as they do under `cluster.raft` of a scenario.
void derive_timeouts(const Node& own, const raft::Profile& old, Node& base, Context& context) {
  Node plain{.kind = Node::Kind::map, .place = own.place, .entries = {}};
  for (const Node::Entry& entry : own.entries)
    if (const Node* value = entry.value.find("value")) plain.entries.push_back({entry.key, entry.place, *value});
  RaftDocument document;
  if (Context unused; !Object<RaftDocument>::read(plain, document, unused)) return;  // The decoder says why.
  raft::Profile changed = old;
  if (!apply(document, changed, own.place, context)) return;
  const auto before = derived_waits(old), after = derived_waits(changed);
  for (std::size_t i = 0; i < after.size(); ++i) {
    Node* cited = editable_value(base, after[i].first);
    if (cited == nullptr || before[i].second == after[i].second) continue;
    const std::string follows = "follows heartbeat or electionTimeout, as in ";
    const std::string source = cited->find("source")->text;
    replace_cited(*cited, number_text(static_cast<double>(after[i].second.count()) / 1e9) + 's', source.starts_with(follows) ? source : follows + source);
  }
}

bool changes_section(const Node& root, const Node& base, std::string_view section) {
  const Node *own = root.find(section), *old = base.find(section);
  const auto value_in = [](const Node* map, const std::string& key) {
    const Node* cited = map == nullptr ? nullptr : map->find(key);
    const Node* value = cited == nullptr ? nullptr : cited->find("value");
    return value == nullptr ? std::string() : value->flow();
  };
  const auto differs = [&](const Node::Entry& one) { return value_in(own, one.key) != value_in(old, one.key); };
  return own != nullptr && std::ranges::any_of(own->entries, differs);
}

// Measurements of the base say nothing about other rules or other costs.
void withdraw_evidence(const Node& root, const std::string& base_name, Node& base) {
  Node* product = editable_value(base, "product");
  if (product == nullptr) return;
  for (const auto& [section, key] : {std::pair{"raft", "elections"}, {"inSync", "elections"}, {"service", "capacity"}})
    if (Node* evidence = editable_value(*product, key); evidence != nullptr && changes_section(root, base, section))
      replace_cited(*evidence, "assumed", std::string("assumption: '") + section + "' differs from " + base_name);
}

void fill_section(Node& map, Node& base, std::string_view section) {
  if (map.kind != Node::Kind::map) return;
  for (Node::Entry& entry : base.entries) {
    const ProfileKey role = role_of_key(section, entry.key);
    Node* own = editable_value(map, entry.key);
    if (own == nullptr && role != ProfileKey::header)
      map.entries.push_back(std::move(entry));
    else if (own != nullptr && role == ProfileKey::section)
      fill_section(*own, entry.value, entry.key);
  }
}

}  // namespace

bool cite_plain_values(Node& root) { return cite_section(root, ""); }

void inherit_values(Node& root, const ProfileEntry& base, Context& context) {
  const Node* extends = root.find("extends");
  Node inherited = tree_of_base(base, extends == nullptr ? root.place : extends->place);
  withdraw_evidence(root, base.profile.name, inherited);
  const Node *own_raft = root.find("raft"), *without = root.find("without");
  Node* old_raft = editable_value(inherited, "raft");
  if (own_raft != nullptr && old_raft != nullptr) derive_timeouts(*own_raft, base.profile, *old_raft, context);
  if (without != nullptr) leave_out_keys(*without, base.profile.name, inherited, context);
  fill_section(root, inherited, "");
}

}  // namespace nines::scenarios
