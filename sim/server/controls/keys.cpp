#include "sim/server/controls/keys.hpp"

#include "scenarios/reader/schema/shorthand/tree.hpp"

namespace nines::scenarios::serve {

std::vector<KeyControl> controls_for(const std::vector<repair::ScenarioKey>& keys) {
  std::vector<KeyControl> all;
  for (const repair::ScenarioKey& key : keys) {
    const std::string name = std::string(key_prefix) + key.path;
    KeyControl& control =
        all.emplace_back(KeyControl{key.path, {name, key.label, key.help}, {name, key.written}});
    control.field.usual = key.usual;
    if (key.words.empty()) continue;
    control.field.kind = FormField::Kind::choice;
    control.value.choices = {{"", key.usual.empty() ? "Default" : "Default: " + key.usual}};
    if (key.written.starts_with('{')) control.value.choices.push_back({key.written, "With its own settings"});
    for (const std::string& word : key.words) control.value.choices.push_back({word, word});
  }
  return all;
}

void erase_key(Node& node, std::string_view path) {
  tree::erase(&node, path);
  for (Node::Entry& entry : node.entries)
    if (repair::is_key_below(path, entry.key)) erase_key(entry.value, path.substr(entry.key.size() + 1));
  for (Node& item : node.items)
    if (const std::string name = tree::text_at(&item, "name"); repair::is_key_below(path, name))
      erase_key(item, path.substr(name.size() + 1));
}

}  // namespace nines::scenarios::serve
