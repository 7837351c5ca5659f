#include "sim/commands/compare/unread_changes.hpp"

#include <algorithm>
#include <map>
#include <string>

#include <fmt/format.h>

#include "scenarios/reader/schema/basis.hpp"
#include "sim/commands/compare/head_places.hpp"

namespace nines::scenarios {
namespace {

struct ImportedValue {
  std::string value;
  Place place;
  bool is_read = false;
};
using ImportedValues = std::map<std::string, ImportedValue>;

void add_leaves(const Node& node, const std::string& path, ImportedValues& all) {
  if (node.kind != Node::Kind::map) all[path] = {node.flow(), node.place};
  for (const Node::Entry& entry : node.entries) add_leaves(entry.value, path.empty() ? entry.key : path + '.' + entry.key, all);
}

// The values of the imported scenario. One counts as read unless the scenario or a setting overrides it.
ImportedValues imported_values(const Source& source) {
  const Basis& basis = *source.inputs().basis;
  ImportedValues all, used;
  Context ignored;
  add_leaves(basis_tree(basis).value_or(Node{}), "", all);
  add_leaves(scenario_tree(source.inputs().scenario, &basis, source.settings(), &source.catalogs(), ignored).value_or(Node{}), "", used);
  for (auto& [path, imported] : all) {
    const auto found = used.find(path);
    const bool is_kept = found != used.end() && found->second.place.file == imported.place.file && found->second.place.line == imported.place.line;
    imported.is_read = is_kept || imported.place.line == 0;
  }
  return all;
}

std::map<std::string, FileSetting> settings_in_files(const Basis& basis) {
  std::map<std::string, FileSetting> all;
  std::map<std::string, int> shortened;  // Different keys may be shortened to one name.
  for (const FileSetting& setting : basis.settings) {
    const int number = setting.name.ends_with("...") ? ++shortened[setting.name] : 1;
    all[number == 1 ? setting.name : fmt::format("{} ({})", setting.name, number)] = setting;
  }
  return all;
}

// Calls `add` with the name, the old and the new setting, and the place in HEAD. A setting that a side lacks is null.
template <class Value, class Add>
void each_change_not_read(const std::map<std::string, Value>& before, const std::map<std::string, Value>& after, HeadPlaces places, const Add& add) {
  for (const auto& [name, now] : after) {
    const Value* old = before.contains(name) ? &before.at(name) : nullptr;
    if (!now.is_read && (old == nullptr || old->value != now.value)) add(name, old, &now, now.place);
  }
  for (const auto& [name, old] : before)
    if (!old.is_read && !after.contains(name)) add(name, &old, nullptr, places.of(old.place));
}

// A warning stays the same one if the cluster grows, although its numbers and its advice in brackets may change.
std::string gist_of_warning(std::string text) {
  if (text.ends_with(')')) text.resize(std::min(text.size(), text.rfind(" (")));
  std::erase_if(text, [](char c) { return c >= '0' && c <= '9'; });
  return text;
}

// Files are matched by their content, because a stored result often comes from another folder.
std::vector<UnreadChange> changed_files(const Basis& before, const Basis& after) {
  std::vector<UnreadChange> changed;
  const auto add = [&](const std::string& file, const char* what, const std::string& where) {
    changed.push_back({file, fmt::format("{} {}: a stored result lacks the settings that nines does not read", file, what), {where, 0, 0}});
  };
  const auto lacks = [](const Basis& basis, const std::string& digest) { return std::count(basis.digests.begin(), basis.digests.end(), digest) == 0; };
  const bool is_known = !before.digests.empty() && !after.digests.empty();
  for (std::size_t i = 0; i < after.files.size(); ++i)
    if (const std::string& file = after.files[i].name; !is_known || lacks(before, after.digests[i]))
      add(file, is_known ? "changed" : "may have changed", file);
  for (std::size_t i = 0; is_known && before.files.size() > after.files.size() && i < before.files.size(); ++i) {
    const auto has_its_name = [&](const SourceFile& file) { return file.name == before.files[i].name; };
    if (lacks(after, before.digests[i]) && std::none_of(after.files.begin(), after.files.end(), has_its_name))
      add(before.files[i].name, "was removed", {});
  }
  return changed;
}

bool is_same_import(const Basis& before, const Basis& after) {
  const auto is_equal = [](const Setting& a, const Setting& b) { return a.path == b.path && a.value == b.value; };
  return changed_files(before, after).empty() && std::ranges::equal(before.options, after.options, is_equal);
}

}  // namespace

std::vector<UnreadChange> unread_changes(const Inputs& base, const Inputs& head) {
  const Basis *before = base.basis.get(), *after = head.basis.get();
  if (before == nullptr || after == nullptr) return {};
  if (!before->has_values || !after->has_values) return changed_files(*before, *after);
  std::vector<UnreadChange> changed;
  const auto add = [&](const std::string& name, const FileSetting* old, const FileSetting* now, const Place& place) {
    const char* what = old == nullptr ? "added" : now == nullptr ? "removed" : "changed";
    const std::string where = place.line > 0 ? fmt::format(" ({}:{})", place.file, place.line) : "";
    const FileSetting* setting = now != nullptr ? now : old;
    if (setting == nullptr) return;
    changed.push_back({name, fmt::format("{}: {}{}: nines does not read it", name, what, where), place, setting->may_matter, setting->rendering});
  };
  each_change_not_read(settings_in_files(*before), settings_in_files(*after), HeadPlaces(base, head), add);
  return changed;
}

std::vector<ChangedSetting> overridden_changes(const Source& base, const Source& head) {
  if (!base.inputs().basis || !head.inputs().basis) return {};
  std::vector<ChangedSetting> changed;
  const auto add = [&](const std::string& path, const ImportedValue* old, const ImportedValue* now, const Place& place) {
    changed.push_back({path, old == nullptr ? "" : old->value, now == nullptr ? "" : now->value, place});
  };
  each_change_not_read(imported_values(base), imported_values(head), HeadPlaces(base, head), add);
  return changed;
}

Examined restated_values(const Source& base, const Source& head) {
  const ImportedValues before = imported_values(base);
  Examined same;
  for (const auto& [path, now] : imported_values(head)) {
    const auto old = before.find(path);
    if (!path.starts_with("cluster.") || old == before.end() || old->second.value != now.value) continue;
    if (old->second.place.line == 0 || now.place.line == 0) continue;
    same.in_base.push_back(old->second.place);
    same.in_head.push_back(now.place);
  }
  return same;
}

Errors new_warnings(const Source& base, const Source& head) {
  const Basis *before = base.inputs().basis.get(), *after = head.inputs().basis.get();
  if (before == nullptr || after == nullptr) return {};
  // A stored result has the warnings in the words of its own release. The same import cannot cause a new one.
  if ((!before->has_values || !after->has_values) && is_same_import(*before, *after)) return {};
  Errors warnings = after->warnings;
  std::erase_if(warnings, [&](const Error& warning) {
    const auto is_same = [&](const Error& old) { return gist_of_warning(old.what) == gist_of_warning(warning.what); };
    const auto is_its_subject = [&](const FileSetting& setting) {
      return !setting.is_read && setting.may_matter && setting.place.file == warning.place.file && setting.place.line == warning.place.line &&
             setting.place.column == warning.place.column;
    };
    return std::any_of(before->warnings.begin(), before->warnings.end(), is_same) || std::any_of(after->settings.begin(), after->settings.end(), is_its_subject);
  });
  return warnings;
}

}  // namespace nines::scenarios
