#include "scenarios/reader/text/packed.hpp"

#include <cstdint>

#include "models/base/bytes.hpp"
#include "models/base/check.hpp"

namespace nines::scenarios {
namespace {

void pack_place(const Place& place, ByteWriter& out) {
  out.number(static_cast<std::uint64_t>(place.line));
  out.number(static_cast<std::uint64_t>(place.column));
}

void unpack_place(ByteReader& in, const std::string& file, Place& place) {
  place.file = file;
  place.line = static_cast<int>(in.number());
  place.column = static_cast<int>(in.number());
}

void pack_node(const Node& node, ByteWriter& out) {
  out.byte(static_cast<std::uint8_t>(node.kind));
  out.byte(node.quoted ? 1 : 0);
  pack_place(node.place, out);
  out.text(node.text);
  out.number(node.items.size());
  for (const Node& item : node.items) pack_node(item, out);
  out.number(node.entries.size());
  for (const Node::Entry& entry : node.entries) {
    out.text(entry.key);
    pack_place(entry.place, out);
    pack_node(entry.value, out);
  }
}

void unpack_node(ByteReader& in, const std::string& file, Node& node) {
  node.kind = static_cast<Node::Kind>(in.byte());
  node.quoted = in.byte() != 0;
  unpack_place(in, file, node.place);
  node.text = in.text();
  node.items.resize(in.count(1));
  for (Node& item : node.items) unpack_node(in, file, item);
  node.entries.resize(in.count(1));
  for (Node::Entry& entry : node.entries) {
    entry.key = in.text();
    unpack_place(in, file, entry.place);
    unpack_node(in, file, entry.value);
  }
}

}  // namespace

std::string packed(const Node& root) {
  ByteWriter out;
  pack_node(root, out);
  return out.take();
}

Node unpacked(std::string_view bytes, const std::string& file) {
  ByteReader in(bytes);
  Node root;
  unpack_node(in, file, root);
  SIM_CHECK(in.finished(), "packed YAML is whole");
  return root;
}

}  // namespace nines::scenarios
