// Stores a basis as JSON, for results and journals.
#include <sstream>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "scenarios/reader/schema/basis.hpp"
#include "scenarios/reader/text/files.hpp"

namespace nines::scenarios {
namespace {

using BasisJson = nlohmann::ordered_json;

BasisJson stored_place(const Place& place) { return BasisJson::array({place.file, place.line, place.column}); }

Place place_in(const BasisJson& stored) {
  const BasisJson& place = stored.at("place");
  return {place.at(0).get<std::string>(), place.at(1).get<int>(), place.at(2).get<int>()};
}

// Version 0.1.0 wrote unread settings as "NAME = VALUE": in the comment lines at the end of the scenario, and in warnings.
void remove_unread_values(Basis& basis) {
  const auto end_of_name = [](const std::string& text) { return std::min(text.find(" = "), text.find('=')); };  // A mistyped name may hold a value.
  for (FileSetting& setting : basis.settings)
    if (const std::size_t end = end_of_name(setting.name); end != std::string::npos) setting.name = setting.name.substr(0, end) + "...";
  std::istringstream lines(std::exchange(basis.text, {}));
  for (std::string line; std::getline(lines, line);) basis.text += (line.starts_with("#   ") ? line.substr(0, end_of_name(line)) : line) + '\n';
  for (BasisLine& line : basis.lines)
    if (line.source.starts_with("  ")) line.source = line.source.substr(0, end_of_name(line.source));
  for (Error& warning : basis.warnings) {
    const std::size_t begin = end_of_name(warning.what), end = warning.what.text.rfind(" is not read");
    if (begin < end && end != std::string::npos) warning.what = std::string(warning.what.text).erase(begin, end - begin);
  }
}

Basis basis_in(const BasisJson& stored) {
  const auto text = [](const BasisJson& map, const char* key) { return map.at(key).get<std::string>(); };
  Basis basis;
  basis.text = text(stored, "scenario");
  for (const BasisJson& name : stored.at("files")) basis.files.push_back({name.get<std::string>(), {}});
  for (const BasisJson& one : stored.at("options")) basis.options.push_back({text(one, "name"), text(one, "value")});
  for (const BasisJson& one : stored.at("lines")) basis.lines.push_back({place_in(one), text(one, "source"), one.at("assumed").get<bool>()});
  basis.digests = stored.value("digests", std::vector<std::string>());
  basis.has_values = !stored.contains("digests");  // Only version 0.1.0 stored them.
  for (const BasisJson& one : stored.at("settings"))
    basis.settings.push_back({text(one, "name"), basis.has_values ? std::optional(Undisclosed(text(one, "value"))) : std::nullopt, place_in(one),
                              one.at("read").get<bool>(), one.value("may_matter", false)});
  for (const BasisJson& one : stored.at("warnings")) basis.warnings.push_back({place_in(one), text(one, "text")});
  for (const BasisJson& one : stored.value("missing", BasisJson::array())) basis.missing.push_back({place_in(one), text(one, "text")});
  if (basis.has_values) remove_unread_values(basis);
  return basis;
}

}  // namespace

// Of a list or a free text, version 0.1.0 stored a short hash.
bool Undisclosed::operator==(const Undisclosed& other) const {
  const auto is_hash_of = [](const std::string& stored, const std::string& text) {
    return stored == fmt::format("({} {:06x})", text.starts_with('[') ? "list" : "text", hash_of(text) & 0xffffffU);
  };
  return text_ == other.text_ || is_hash_of(text_, other.text_) || is_hash_of(other.text_, text_);
}

std::string stored_text(const Basis& basis) {
  BasisJson out{{"scenario", basis.text}, {"digests", basis.digests}};
  for (const char* list : {"files", "options", "lines", "settings", "warnings"}) out[list] = BasisJson::array();
  for (const SourceFile& file : basis.files) out["files"].push_back(file.name);
  for (const Setting& one : basis.options) out["options"].push_back({{"name", one.path}, {"value", one.value}});
  for (const BasisLine& one : basis.lines)
    out["lines"].push_back({{"place", stored_place(one.place)}, {"source", one.source}, {"assumed", one.is_assumed}});
  for (const FileSetting& one : basis.settings) {
    out["settings"].push_back({{"name", one.name}, {"place", stored_place(one.place)}, {"read", one.is_read}});
    if (one.may_matter) out["settings"].back()["may_matter"] = true;
  }
  for (const Error& one : basis.missing) out["missing"].push_back({{"place", stored_place(one.place)}, {"text", one.what}});
  for (const Error& one : basis.warnings) out["warnings"].push_back({{"place", stored_place(one.place)}, {"text", one.what}});
  return out.dump(-1, ' ', false, BasisJson::error_handler_t::replace);
}

Result<SharedBasis> read_stored_basis(std::string_view text) {
  const auto damaged = [] { return fail(Place{}, "the imported deployment in this result is damaged. Write the result again"); };
  try {
    Basis basis = basis_in(BasisJson::parse(text));
    if (basis.files.empty() || (!basis.digests.empty() && basis.digests.size() != basis.files.size())) return damaged();
    return std::make_shared<const Basis>(std::move(basis));
  } catch (const BasisJson::exception&) {
    return damaged();
  }
}

}  // namespace nines::scenarios
