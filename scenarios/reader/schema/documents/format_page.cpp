#include "scenarios/reader/schema/documents/format_page.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <string_view>
#include <vector>

#include "scenarios/reader/schema/documents/document.hpp"
#include "scenarios/reader/schema/documents/format_introductions.hpp"
#include "scenarios/reader/schema/documents/from_document.hpp"
#include "scenarios/reader/schema/standalone.hpp"

namespace nines::scenarios {

namespace {

using Json = nlohmann::ordered_json;

// Where the map of a section occurs: as the value of a key, as an element of a list, or as the value of any name that the user chooses.
enum class Use : std::uint8_t { once, in_list, by_name };

// The keys of one map of the file. A map that occurs in several places has one section, and all places link to it.
struct Section {
  std::string title;   // The path of the map: "cluster.load".
  std::string prefix;  // The beginning of its keys' paths, with NAME for names that users choose: "topology.nodePools.NAME.".
  Use use = Use::once;
  std::vector<Json> maps;       // The JSON Schemas of the map; several if a key takes either of several maps.
  std::vector<Section*> parts;  // The sections of the maps within this one.
};

// Whether the schema describes a map with fixed keys. In other maps, users choose the names of the keys.
bool is_map(const Json& schema) {
  return schema.contains("properties") && !(schema.contains("additionalProperties") && schema["additionalProperties"].is_object());
}

// Whether all keys have the same kind of value, as in `cluster.components`.
bool are_alike(Json properties) {
  for (Json& schema : properties) schema.erase("description");
  return properties.size() > 1 && std::all_of(properties.begin(), properties.end(), [&](const Json& schema) { return schema == *properties.begin(); });
}

// Writes a bound without needless decimals: 1000, not 1000.0.
std::string number_of(const Json& value) {
  const double number = value.get<double>();
  return number == std::floor(number) ? std::to_string(static_cast<std::int64_t>(number)) : value.dump();
}

// The name by which links on GitHub refer to a heading.
std::string anchor(const std::string& title) {
  std::string out;
  for (const char c : title)
    if (c != '.') out += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  return out;
}

// A sentence as the cell of a Markdown table. Words in single quotes become code, and '|' is escaped.
std::string cell(const std::string& text) {
  std::string out;
  bool is_code = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const bool begins = i == 0 || text[i - 1] == ' ' || text[i - 1] == '(';
    const bool ends = i + 1 == text.size() || std::string_view(" ,.;:)").find(text[i + 1]) != std::string_view::npos;
    if (text[i] == '\'' && (is_code ? ends : begins)) {
      is_code = !is_code;
      out += '`';
    } else {
      out += text[i] == '|' ? "\\|" : std::string(1, text[i]);
    }
  }
  return out;
}

class Page {
 public:
  explicit Page(const Definitions& definitions) {
    for (const auto& [name, text] : definitions) definitions_[name] = Json::parse(text);
    // Breadth first: a map that occurs at several depths gets its section at the smallest one.
    root_ = add("", "", Use::once, definitions_.at("scenario"));
    for (std::size_t i = 0; i < sections_.size(); ++i) {
      Section& section = *sections_[i];
      for (std::size_t map = 0; map < section.maps.size(); ++map) {
        const Json properties = section.maps[map]["properties"];
        for (const auto& [key, schema] : properties.items()) {
          const std::string path = section.prefix + (are_alike(properties) ? "NAME" : key);
          find_maps(schema, path, path + '.', Use::once, section);
        }
      }
    }
    for (const auto& section : sections_)  // `faults.trace` comes after the maps of a failure mode, `faults.NAME.rate` and so on.
      std::stable_partition(section->parts.begin(), section->parts.end(), [&](const Section* part) { return part->title.starts_with(section->prefix); });
  }

  std::string text() const {
    std::string out = "# The file format\n\n" + std::string(introduction("")) + "\n## Keys of a scenario\n\n" + table(*root_);
    for (const auto& [key, schema] : root_->maps.front()["properties"].items()) {
      const Section* section = part_called(key);
      if (section != nullptr)
        out += text_of(*section);
      else if (!introduction(key).empty())
        out += "\n## " + key + "\n\n" + std::string(introduction(key));
    }
    const Section from{.title = {}, .prefix = {}, .use = Use::once, .maps = {definitions_.at("from")}, .parts = {}};
    out += "\n## Scenarios on your own files\n\n" + std::string(introduction("from")) + '\n' + table(from);
    out += "\n## Sweeps and incidents in files of their own\n\n" + std::string(introduction("file")) + '\n' + table(heads_of_files());
    for (const Section* section : root_->parts)
      if (!root_->maps.front()["properties"].contains(section->title)) out += text_of(*section);
    return out;
  }

 private:
  Section* add(const std::string& title, const std::string& prefix, Use use, const Json& map) {
    sections_.push_back(std::make_unique<Section>(Section{title, prefix, use, {map}, {}}));
    return sections_.back().get();
  }

  // Finds the maps that a value consists of or contains, and adds a section for each one that has none yet.
  void find_maps(const Json& schema, const std::string& title, const std::string& prefix, Use use, Section& within) {
    if (schema.contains("$ref")) {
      const std::string name = name_of(schema);
      const Json& definition = definitions_.at(name);
      if (titles_.contains(name)) return;
      if (is_map(definition)) {
        titles_[name] = title;
        within.parts.push_back(add(title, prefix, use, definition));
      } else {
        titles_[name] = name;  // This definition allows several kinds of values. For example, a law is a duration or a map.
        find_maps(definition, name, name + '.', Use::once, *root_);
      }
    } else if (is_map(schema)) {
      if (!titles_.emplace(schema["properties"].dump(), title).second) return;
      const auto same = std::find_if(within.parts.begin(), within.parts.end(), [&](const Section* part) { return part->title == title; });
      if (same != within.parts.end())
        (*same)->maps.push_back(schema);
      else
        within.parts.push_back(add(title, prefix, use, schema));
    }
    if (schema.contains("anyOf"))
      for (const Json& one : schema["anyOf"]) find_maps(one, title, prefix, use, within);
    if (schema.contains("items")) find_maps(schema["items"], title, prefix, Use::in_list, within);
    if (!schema.contains("additionalProperties") || !schema["additionalProperties"].is_object()) return;
    find_maps(schema["additionalProperties"], title, prefix + "NAME.", Use::by_name, within);
    if (schema.contains("properties"))  // A few names have a meaning of their own, such as `faults.trace`.
      for (const auto& [key, value] : schema["properties"].items())
        find_maps(value, prefix + key, prefix + key + '.', Use::once, *within.parts.back());
  }

  static std::string name_of(const Json& reference) {
    const auto text = reference["$ref"].get<std::string>();
    return text.substr(text.rfind('/') + 1);
  }

  const Section* part_called(const std::string& title) const {
    for (const Section* part : root_->parts)
      if (part->title == title) return part;
    return nullptr;
  }

  std::string text_of(const Section& section) const {
    const bool is_top = section.title.find('.') == std::string::npos;
    std::string out = (is_top ? "\n## " : "\n### ") + section.title + "\n\n";
    if (const std::string_view text = introduction(section.title); !text.empty()) out += std::string(text) + '\n';
    if (section.use == Use::in_list) out += "Each element is a map with these keys:\n\n";
    if (section.use == Use::by_name) out += "The value of each entry is a map with these keys:\n\n";
    out += table(section);
    for (const Section* part : section.parts) out += text_of(*part);
    return out;
  }

  std::string table(const Section& section) const {
    struct Row {
      std::string key, value, standard, meaning;
    };
    std::vector<Row> rows;
    for (const Json& map : section.maps) {
      for (const auto& [key, schema] : map["properties"].items()) {
        std::string meaning = schema.value("description", ""), standard;
        if (const std::size_t at = meaning.find(" Default: "); at != std::string::npos) {
          standard = meaning.substr(at + 10);
          meaning.resize(at);
          if (standard.ends_with('.')) standard.pop_back();
        }
        if (section.maps.size() == 1 && map.contains("required") && has(map["required"], key)) standard = "required";
        rows.push_back({key, kind_of_value(schema, Count::one), cell(standard), cell(meaning)});
      }
    }
    const bool has_defaults = std::any_of(rows.begin(), rows.end(), [](const Row& row) { return !row.standard.empty(); });
    std::string out = has_defaults ? "| key | value | default | meaning |\n|---|---|---|---|\n" : "| key | value | meaning |\n|---|---|---|\n";
    for (const Row& row : rows)
      out += "| `" + row.key + "` | " + row.value + " | " + (has_defaults ? row.standard + " | " : "") + row.meaning + " |\n";
    return out;
  }

  enum class Count : std::uint8_t { one, several };

  static bool has(const Json& list, const std::string& word) { return std::find(list.begin(), list.end(), word) != list.end(); }

  static std::string counted(const std::string& noun, Count count) {
    if (count == Count::one || !noun.starts_with("a ")) return noun;
    const std::size_t end = std::min(noun.find_first_of(" ,", 2), noun.size());
    return noun.substr(2, end - 2) + 's' + noun.substr(end);
  }

  static std::string link(const std::string& title, Count count) {
    return std::string(count == Count::one ? "a [map" : "[maps") + "](#" + anchor(title) + ')';
  }

  static std::vector<std::string> words_of(const Json& schema) {
    std::vector<std::string> words;
    for (const Json& word : schema["enum"])
      if (word.is_string()) words.push_back('`' + word.get<std::string>() + '`');
    return words;
  }

  // Describes the values that a schema allows: "a duration, at most 10s", "`zone`, `node` or `none`", "a list of [maps](#topologyregions)".
  std::string kind_of_value(const Json& schema, Count count) const {
    if (schema.contains(kind_key)) return cell(counted(schema[kind_key], count));
    if (schema.contains("$ref")) {
      const std::string name = name_of(schema);
      return is_map(definitions_.at(name)) ? link(titles_.at(name), count) : kind_of_value(definitions_.at(name), count);
    }
    if (schema.contains("const")) return '`' + schema["const"].get<std::string>() + '`';
    if (schema.contains("enum")) return either(words_of(schema));
    if (schema.contains("anyOf")) {
      std::vector<std::string> all;
      for (const Json& one : schema["anyOf"])
        for (const std::string& text : one.contains("enum") ? words_of(one) : std::vector{kind_of_value(one, count)})
          if (std::find(all.begin(), all.end(), text) == all.end()) all.push_back(text);
      return either(all);
    }
    if (is_map(schema)) return link(titles_.at(schema["properties"].dump()), count);
    const std::string type = schema.value("type", "");
    if (type == "array") return counted("a list", count) + " of " + kind_of_value(schema["items"], Count::several);
    if (type == "object" && schema.contains("additionalProperties"))
      return counted("a map", count) + (schema.contains("propertyNames") ? " from names to " : " from keys to ") +
             kind_of_value(schema["additionalProperties"], Count::several);
    if (type == "object") return counted("a map", count);
    if (type == "boolean") return "`true` or `false`";
    std::string noun = counted(type == "integer" ? "a whole number" : "a number", count);
    if (schema.contains("maximum")) return noun + ", " + number_of(schema["minimum"]) + " to " + number_of(schema["maximum"]);
    return noun + ", 0 or more";
  }

  static std::string either(const std::vector<std::string>& all) {
    std::string out;
    for (std::size_t i = 0; i < all.size(); ++i) out += (i == 0 ? "" : i + 1 < all.size() ? ", " : " or ") + all[i];
    return out;
  }

  // The keys that a file of `kind: Sweep` or `kind: Incident` has in addition to those of the section.
  Section heads_of_files() const {
    Json map = definitions_.at("sweepFile");
    for (const auto& [key, schema] : definitions_.at("sweep")["properties"].items()) map["properties"].erase(key);
    map["properties"]["kind"] = Json{{"enum", {"Sweep", "Incident"}}, {"description", "The kind of the file."}};
    return {.title = {}, .prefix = {}, .use = Use::once, .maps = {map}, .parts = {}};
  }

  std::map<std::string, Json> definitions_;
  // The title of the section of each map. The key is the name of its definition or, without one, its JSON Schema.
  std::map<std::string, std::string> titles_;
  std::vector<std::unique_ptr<Section>> sections_;
  Section* root_ = nullptr;
};

}  // namespace

std::string format_page() {
  Definitions definitions;
  document_schema(definitions);
  from_schema(definitions);
  sweep_file_schema(definitions);
  incident_file_schema(definitions);
  return Page(definitions).text();
}

}  // namespace nines::scenarios
