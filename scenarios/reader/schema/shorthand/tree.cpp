#include "scenarios/reader/schema/shorthand/tree.hpp"

#include <algorithm>
#include <utility>

#include "scenarios/reader/catalog/clouds.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios::tree {

Node* entry(Node* map, std::string_view key) {
  if (map == nullptr) return nullptr;
  for (auto& one : map->entries)
    if (one.key == key) return &one.value;
  return nullptr;
}

std::string text_at(Node* map, std::string_view key) {
  const Node* value = entry(map, key);
  return value == nullptr ? std::string() : value->text;
}

int number_at(Node* map, std::string_view key, int otherwise) {
  constexpr std::int64_t most = 1'000'000;  // Above every limit of the format.
  return static_cast<int>(std::clamp<std::int64_t>(read_whole(text_at(map, key)).value_or(otherwise), 0, most));
}

std::vector<std::string> texts_of(const Node* list_or_scalar) {
  std::vector<std::string> texts;
  if (list_or_scalar == nullptr) return texts;
  if (list_or_scalar->kind == Node::Kind::scalar) texts.push_back(list_or_scalar->text);
  for (const Node& item : list_or_scalar->items) texts.push_back(item.text);
  return texts;
}

Node scalar(std::string text, const Place& place) { return {.kind = Node::Kind::scalar, .place = place, .text = std::move(text), .entries = {}}; }

Node list(const std::vector<std::string>& texts, const Place& place) {
  Node all{.kind = Node::Kind::list, .place = place, .entries = {}};
  for (const std::string& text : texts) all.items.push_back(scalar(text, place));
  return all;
}

Node map(std::vector<Node::Entry> entries, const Place& place) { return {.kind = Node::Kind::map, .place = place, .entries = std::move(entries)}; }

void put(Node& map, const std::string& key, Node value) {
  if (Node* old = entry(&map, key))
    *old = std::move(value);
  else
    map.entries.push_back({key, value.place, value});
}

void erase(Node* map, std::string_view key) {
  if (map != nullptr) std::erase_if(map->entries, [&](const Node::Entry& one) { return one.key == key; });
}

std::vector<ClusterNode> clusters_of(Node& root) {
  std::vector<ClusterNode> all;
  if (Node* one = entry(&root, "cluster")) all.push_back({"cluster", one});
  if (Node* many = entry(&root, "clusters"))
    for (auto& one : many->entries) all.push_back({"clusters." + one.key, &one.value});
  return all;
}

std::vector<std::string> pool_names_of(Node& root, Node& cluster) {
  Node* pools = entry(entry(&root, "topology"), "nodePools");
  const Node* named = entry(&cluster, "nodePool");
  if (named == nullptr && pools != nullptr && pools->entries.size() == 1) return {pools->entries.front().key};
  std::vector<std::string> names = texts_of(named);
  std::erase_if(names, [&](const std::string& name) { return entry(pools, name) == nullptr; });
  return names;
}

const cost::PriceBook* cloud_of(Node& root, const Catalogs& catalogs) {
  Node* names = entry(&root, "catalogs");
  std::string name = text_at(names, "prices");
  const bool has_prices = !name.empty() && name != CatalogNames{}.prices;
  if (!has_prices) name = entry(names, "distances") == nullptr ? CatalogNames{}.distances : text_at(names, "distances");
  const cost::PriceBook* cloud = find_cloud(catalogs, name);
  const Node* regions = entry(entry(&root, "topology"), "regions");
  if (cloud == nullptr || cloud->regions.empty() || regions == nullptr) return nullptr;
  const auto is_listed = [&](const Node& region) {
    const Node* own = region.find("name");
    return own != nullptr && cost::find_region(*cloud, own->text) != nullptr;
  };
  return has_prices || std::any_of(regions->items.begin(), regions->items.end(), is_listed) ? cloud : nullptr;
}

}  // namespace nines::scenarios::tree
