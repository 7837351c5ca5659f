// Reads and edits the tree of a scenario before it is checked. Any key may be missing or wrong: the reader reports that later.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reader/catalog/catalogs.hpp"
#include "scenarios/reader/text/node.hpp"

namespace nines::scenarios::tree {

Node* entry(Node* map, std::string_view key);  // Null if the map or the key is missing.
std::string text_at(Node* map, std::string_view key);
int number_at(Node* map, std::string_view key, int otherwise);
std::vector<std::string> texts_of(const Node* list_or_scalar);

Node scalar(std::string text, const Place& place);
Node list(const std::vector<std::string>& texts, const Place& place);
Node map(std::vector<Node::Entry> entries, const Place& place);
void put(Node& map, const std::string& key, Node value);
void erase(Node* map, std::string_view key);

struct ClusterNode {
  std::string path;  // "cluster", "clusters.orders"
  Node* node;
};
std::vector<ClusterNode> clusters_of(Node& root);
std::vector<std::string> pool_names_of(Node& root, Node& cluster);  // Those that exist.

// The catalogue that lists the regions of the scenario's cloud. Null on own hardware.
const cost::PriceBook* cloud_of(Node& root, const Catalogs& catalogs);

}  // namespace nines::scenarios::tree
