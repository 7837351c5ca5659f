#include "scenarios/reader/import/gitops/configurations.hpp"

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <iterator>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include <boost/archive/iterators/binary_from_base64.hpp>
#include <boost/archive/iterators/transform_width.hpp>

#include "scenarios/reader/import/gitops/kustomize.hpp"
#include "scenarios/reader/import/gitops/recipe.hpp"
#include "scenarios/reader/import/kubernetes/lists.hpp"
#include "scenarios/reader/import/kubernetes/programs.hpp"

namespace nines::scenarios {
namespace {

constexpr int most_searched_files = 200, most_searches = 1000;

std::optional<std::string> from_base64(std::string text) {
  namespace iterators = boost::archive::iterators;
  using Bytes = iterators::transform_width<iterators::binary_from_base64<const char*>, 8, 6>;
  std::erase_if(text, [](char c) { return c == '=' || c == '\n' || c == '\r' || c == ' '; });
  const std::size_t length = text.size() * 6 / 8;
  text.resize((text.size() + 3) / 4 * 4, 'A');  // Boost reads four digits at a time.
  try {
    return std::string(Bytes(text.data()), Bytes(text.data() + text.size())).substr(0, length);
  } catch (const iterators::dataflow_exception&) {
    return std::nullopt;
  }
}

void add_configurations(const SourceFile& file, Repository& repository, std::vector<Node>& all) {
  if (file.text.find("Config") == std::string::npos && file.text.find("Secret") == std::string::npos) return;
  if (auto documents = read_documents(file, repository.aliases())) std::move(documents->begin(), documents->end(), std::back_inserter(all));
}

// `kind` may also be that of a resource from which an operator makes the Secret.
std::vector<const Node*> configurations_called(std::span<const Node> documents, const std::string& kind, const ConfigurationKey& key) {
  std::vector<const Node*> found;
  for (const Node& document : documents) {
    if (is_configuration(document, kind, key.name, key.in)) found.push_back(&document);
    for (const Node& item : items_below(document, {"items"}))
      if (is_configuration(item, kind, key.name, key.in)) found.push_back(&item);
  }
  return found;
}

}  // namespace

bool is_configuration(const Node& resource, const std::string& kind, const std::string& name, const std::string& in) {
  if (text_below(resource, {"kind"}) != kind || text_below(resource, {"metadata", "name"}) != name) return false;
  const std::string own = text_below(resource, {"metadata", "namespace"});
  return own.empty() || in.empty() || own == in;
}

const std::vector<Node>& Configurations::of_given_files() {
  if (given_) return *given_;
  given_.emplace();
  for (const SourceFile& file : repository_.given()) add_configurations(file, repository_, *given_);
  return *given_;
}

Configurations::Neighbours& Configurations::neighbours_of(const Place& place) {
  const auto [found, is_new] = neighbours_.try_emplace(place.file);
  Neighbours& neighbours = found->second;
  if (!is_new || place.file == "<stdin>") return neighbours;
  const Reference folder{"", place};
  const auto named = repository_.named();  // The kustomization does not become the subject of the import.
  if (auto built = build_folder(folder, repository_)) {
    neighbours.built = std::move(built->resources);
    neighbours.unread = std::move(built->unread);
  }
  repository_.named() = named;
  int files = 0;
  for (const std::string& name : repository_.names_in(folder))
    if (is_name_of_manifest(name) && ++files <= most_searched_files)
      if (const auto file = repository_.peek(folder / name)) add_configurations(*file, repository_, neighbours.loose);
  return neighbours;
}

ConfigurationValue Configurations::value_in(const Node& resource, const ConfigurationKey& key) {
  const Node* plain = value_below(resource, {key.kind == "Secret" ? "stringData" : "data", key.key.c_str()});
  const Node* value = plain != nullptr ? plain : value_below(resource, {"data", key.key.c_str()});
  if (value == nullptr) return {.reason = fmt::format("the {} has no key '{}'", key.kind, first_word(key.key)), .is_absent = true};
  if (value->text.starts_with("ENC[")) return {.reason = "the " + key.kind + " is encrypted"};
  if (value->place.line == 0) repository_.mark_as_named(repository_.file_of(value->place));
  if (plain != nullptr) return {*plain};
  const auto decoded = from_base64(value->text);
  if (!decoded) return {.reason = "the data of the Secret is not in base64"};
  return {scalar_node(*decoded, value->place)};
}

std::vector<const Node*> Configurations::search(const ConfigurationKey& key, Reach reach) {
  if (const auto own = configurations_called(documents_, key.kind, key); !own.empty()) return {own.back()};
  if (const auto given = configurations_called(of_given_files(), key.kind, key); !given.empty()) return {given.back()};
  if (reach == Reach::given_files) return {};
  Neighbours& neighbours = neighbours_of(key.place);
  if (const auto built = configurations_called(neighbours.built, key.kind, key); !built.empty()) {
    for (UnreadSetting& step : std::exchange(neighbours.unread, {})) unread_.push_back(std::move(step));
    return {built.back()};
  }
  auto loose = configurations_called(neighbours.loose, key.kind, key);
  if (loose.size() == 1 && repository_.find({std::filesystem::path(loose.front()->place.file).filename().string(), key.place}).file == nullptr)
    return {};
  return loose;
}

std::vector<const Node*> Configurations::resources(const ConfigurationKey& key, Reach reach) {
  if (++searches_ > most_searches) return {};
  std::vector<const Node*> found = search(key, reach);
  if (found.size() == 1) used_.push_back(found.front()->place);
  return found;
}

ConfigurationValue Configurations::find(const ConfigurationKey& key) {
  const std::vector<const Node*> found = resources(key, Reach::neighbours);
  if (searches_ > most_searches) return {.reason = "the files refer to more than 1,000 ConfigMaps and Secrets"};
  if (found.size() > 1) return {.reason = "several files next to this one have a " + key.kind + " of that name"};
  if (found.size() == 1) return value_in(*found.front(), key);
  for (const char* maker : {"SealedSecret", "ExternalSecret"})
    for (const std::span<const Node> documents : {documents_, std::span<const Node>(*given_), std::span<const Node>(neighbours_of(key.place).loose)})
      if (key.kind == "Secret" && !configurations_called(documents, maker, key).empty())
        return {.reason = fmt::format("the Secret is generated from the {}", maker)};
  return {.reason = "neither the given files nor those next to this one have that " + key.kind, .is_absent = true};
}

}  // namespace nines::scenarios
