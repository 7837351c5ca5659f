#include "scenarios/reader/schema/rewrite.hpp"

#include <algorithm>
#include <utility>

#include "models/base/characters.hpp"
#include "scenarios/reader/schema/basis.hpp"
#include "scenarios/reader/schema/open_settings.hpp"
#include "scenarios/reader/schema/resolve/resolve.hpp"
#include "scenarios/reader/schema/shorthand/tree.hpp"
#include "scenarios/reader/schema/unfit_incidents.hpp"
#include "scenarios/reader/text/node.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t readable = 110;  // The line length in columns up to which a value stays on one line.

// Writes YAML in block style. Below the top level, a value that fits on one line stays on it.
void write_block(const Node& node, std::size_t indent, std::string& out) {
  const std::string blanks(indent, ' ');
  const auto add = [&](const std::string& head, const Node& value, std::size_t deeper) {
    const std::string line = value.written();
    const bool is_short = blanks.size() + head.size() + 1 + line.size() <= readable;
    const bool is_plain = value.kind == Node::Kind::scalar || value.kind == Node::Kind::missing || (value.entries.empty() && value.items.empty());
    if (is_plain || (is_short && indent > 0)) {
      out += blanks + head + ' ' + line + '\n';
      return;
    }
    out += blanks + head + '\n';
    write_block(value, deeper, out);
  };
  for (const Node::Entry& entry : node.entries) add(entry.key + ':', entry.value, indent + 2);
  for (const Node& item : node.items) add("-", item, indent + 2);
}

// The new file has no basis, so it lists these settings itself.
void list_unread(const Errors& settings, Node& root) {
  if (settings.empty()) return;
  if (root.find("unread") == nullptr) root.entries.push_back({"unread", {}, {.kind = Node::Kind::list, .place = {}, .entries = {}}});
  for (const Error& setting : settings)
    tree::entry(&root, "unread")->items.push_back({.kind = Node::Kind::scalar, .quoted = true, .place = {}, .text = setting.what, .entries = {}});
}

}  // namespace

Result<std::string> rewritten(std::string_view text, const std::string& file, const std::vector<Setting>& settings, const std::string& comment,
                              const Basis* basis, const Catalogs* catalogs) {
  Context context;
  auto root = scenario_tree({file, std::string(text)}, basis, settings, catalogs, context);
  if (!root) return fail(std::move(root.error()));
  if (!context.errors.empty()) return fail(std::move(context.errors));
  std::erase_if(root->entries, [](const Node::Entry& entry) { return entry.key == "sweep"; });
  if (basis != nullptr) list_unread(open_settings(*root, *basis), *root);
  std::string out = comment;
  context.warnings.clear();
  if (catalogs != nullptr) leave_out_unfit_incidents(*root, {file, std::string(text)}, basis, settings, *catalogs, context);
  for (const Error& warning : context.warnings) out += "# Note: " + safe_line(warning.what) + ".\n";
  write_block(*root, 0, out);
  return out;
}

}  // namespace nines::scenarios
