#include "sim/commands/compare/head_places.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "scenarios/reader/import/documents.hpp"
#include "scenarios/reader/schema/basis.hpp"

namespace nines::scenarios {
namespace {

// The entry or item in which `wanted` lies: the last one that begins before it.
template <class Child>
const Child* child_around(const std::vector<Child>& children, const Place& wanted) {
  const auto position = [](const Place& place) { return std::pair(place.line, place.column); };
  const Child* found = nullptr;
  for (const Child& child : children)
    if (position(child.place) <= position(wanted) && (found == nullptr || position(child.place) > position(found->place))) found = &child;
  return found;
}

// Kubernetes identifies resources, containers and variables by their names. Empty for an item without a name.
std::string identity_of_item(const Node& item) {
  const Node *kind = item.find("kind"), *metadata = item.find("metadata");
  const Node* name = (metadata != nullptr ? *metadata : item).find("name");
  return name == nullptr ? "" : (kind == nullptr ? "" : kind->text) + '/' + name->text;
}

const Node* same_item(const Node& item, const Node& old_list, const Node& list) {
  if (old_list.items.size() == 1 && list.items.size() == 1) return &list.items.front();
  const std::string identity = identity_of_item(item);
  const auto found = std::find_if(list.items.begin(), list.items.end(), [&](const Node& other) { return identity_of_item(other) == identity; });
  return identity.empty() || found == list.items.end() ? nullptr : &*found;
}

// Follows the path to `wanted` in both trees, as far as `now` has it. `reached` is the place of `now`.
Place follow_in_both(const Node& old, const Node& now, const Place& wanted, const Place& reached) {
  if (const Node::Entry* entry = child_around(old.entries, wanted)) {
    const auto same = std::find_if(now.entries.begin(), now.entries.end(), [&](const Node::Entry& other) { return other.key == entry->key; });
    return same == now.entries.end() ? reached : follow_in_both(entry->value, same->value, wanted, same->place);
  }
  const Node* item = child_around(old.items, wanted);
  const Node* same = item == nullptr ? nullptr : same_item(*item, old, now);
  return same == nullptr ? reached : follow_in_both(*item, *same, wanted, same->place);
}

const SourceFile* file_called(const Inputs& inputs, const std::string& name) {
  if (inputs.basis)
    for (const SourceFile& file : inputs.basis->files)
      if (file.name == name) return &file;
  return inputs.scenario.name == name ? &inputs.scenario : nullptr;
}

// The file of HEAD with the same role: the scenario, the file of the same name, or the one at the same position in `from`.
const SourceFile* same_file(const SourceFile& file, const Inputs& base, const Inputs& head) {
  if (&file == &base.scenario) return &head.scenario;
  if (const SourceFile* named = file_called(head, file.name)) return named;
  if (!head.basis || head.basis->files.size() != base.basis->files.size()) return nullptr;
  return &head.basis->files[static_cast<std::size_t>(&file - base.basis->files.data())];
}

}  // namespace

Place HeadPlaces::of(const Place& in_base) {
  const SourceFile* old = in_base.line > 0 ? file_called(base_, in_base.file) : nullptr;
  if (old == nullptr) return {};
  if (const SourceFile* now = same_file(*old, base_, head_))
    return follow_in_both(documents_of(*old), documents_of(*now), in_base, {now->name, 0, 0});
  for (const Node& scenario : documents_of(head_.scenario).items)
    if (const Node* from = scenario.find("from")) return from->place;
  return {};
}

const Node& HeadPlaces::documents_of(const SourceFile& file) {
  const auto [found, is_new] = parsed_.try_emplace(&file);
  if (is_new) found->second.items = read_documents(file).value_or(std::vector<Node>());
  return found->second;
}

}  // namespace nines::scenarios
