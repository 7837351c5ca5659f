#include "scenarios/reader/catalog/profile_bases.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "scenarios/reader/catalog/catalog_kinds.hpp"
#include "scenarios/reader/catalog/catalog_tables.hpp"
#include "scenarios/reader/catalog/profile_names.hpp"
#include "scenarios/reader/text/decode.hpp"
#include "scenarios/reader/text/shortened.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t most_bases = 20;  // Each file reads its whole chain, so the time grows with the square.

// What a file says about itself and its base. The file has not been checked, so any of it may be empty.
struct ProfileHeader {
  std::string name;
  std::vector<std::string> aliases;
  std::string base;

  bool is_called(const std::string& word) const { return name == word || std::ranges::count(aliases, word) > 0; }
};

ProfileHeader header_of_profile(const Node& root) {
  const auto text_of = [](const Node* node) { return node == nullptr ? std::string() : node->text; };
  ProfileHeader header{.name = {}, .aliases = {}, .base = text_of(root.find("extends"))};
  const Node* metadata = root.find("metadata");
  if (metadata == nullptr) return header;
  header.name = text_of(metadata->find("name"));
  if (const Node* aliases = metadata->find("aliases"))
    for (const Node& alias : aliases->items) header.aliases.push_back(alias.text);
  return header;
}

struct ProfileFile {
  const SourceFile* file;
  Node root;
  ProfileHeader header;
};

std::vector<ProfileFile> profile_files_among(std::span<const SourceFile> files) {
  std::vector<ProfileFile> all;
  for (const SourceFile& file : files) {
    if (is_table(file)) continue;
    Node root = parse_yaml(file.text, file.name).value_or(Node{});
    if (const Node* kind = root.find("kind"); kind == nullptr || kind->text != "Profile") continue;
    ProfileHeader header = header_of_profile(root);
    all.push_back({&file, std::move(root), std::move(header)});
  }
  return all;
}

struct ProfileChain {
  std::vector<ProfileFile> files;       // The bases that files define, the nearest first.
  const ProfileEntry* known = nullptr;  // The base of the last of them, if it has one.
  std::string fault;                    // Why the chain has no end; empty if it has one.
};

std::string unknown_base_said(const ProfileHeader& header, const std::vector<ProfileFile>& files, const Catalogs* known) {
  if (header.is_called(header.base)) return "the profile '" + shortened(header.name) + "' cannot extend itself";
  std::vector<std::string> own;
  for (const ProfileFile& file : files)
    if (file.header.name != header.name) own.push_back(file.header.name);
  std::string hint = nearest(header.base, own).empty() ? "" : did_you_mean(header.base, own);
  if (hint.empty() && known != nullptr) hint = profile_meant_by(header.base, *known);
  if (!hint.ends_with('?')) hint = ". 'nines list' shows the built-in ones. A base of your own must be listed under catalogs.files";
  return "no profile is called '" + shortened(header.base) + "'" + hint;
}

// A profile is never its own base. So one that replaces a known profile can extend it.
ProfileChain chain_of_bases(const ProfileHeader& own, const ProfileBases& bases) {
  const std::vector<ProfileFile> files = profile_files_among(bases.files);
  ProfileChain chain;
  std::vector<std::string> seen{own.name};
  std::string told = shortened(own.name) + " extends ";
  for (const ProfileHeader* last = &own; !last->base.empty();) {
    const auto file_called = [&](const std::string& name) {
      return std::ranges::find_if(files, [&](const ProfileFile& one) { return one.header.name != last->name && one.header.is_called(name); });
    };
    const ProfileEntry* known = bases.known == nullptr ? nullptr : bases.known->profile(last->base);
    auto next = file_called(last->base);
    // The name may be an alias of a known profile that a file replaces.
    if (next == files.end() && known != nullptr) next = file_called(known->profile.name);
    if (next == files.end()) {
      chain.known = known;
      if (chain.known != nullptr && chain.known->text != nullptr) break;
      chain.fault = (last == &own ? "" : told + shortened(last->base) + ", but ") + unknown_base_said(*last, files, bases.known);
      break;
    }
    told += shortened(next->header.name);
    if (std::ranges::count(seen, next->header.name) > 0) {
      chain.fault = "profiles cannot extend each other in a cycle: " + told;
      break;
    }
    if (chain.files.size() == most_bases) {
      chain.fault = "a profile can have at most " + std::to_string(most_bases) + " bases of your own";
      break;
    }
    told += ", which extends ";
    seen.push_back(next->header.name);
    chain.files.push_back(*next);
    last = &next->header;
  }
  return chain;
}

// The errors of a base belong to its own file, so an extension only says that there are some.
std::optional<ProfileEntry> base_of_profile(const Node& root, const Node& extends, const ProfileBases& bases, Context& context) {
  if (extends.text.ends_with(".yaml") || extends.text.ends_with(".yml")) {
    context.error(extends.place, "expected the name of a profile, not its file. List the file under catalogs.files");
    return std::nullopt;
  }
  if (!check_scalar(extends, "the name of one profile, such as etcd-3.6", context)) return std::nullopt;
  ProfileChain chain = chain_of_bases(header_of_profile(root), bases);
  if (!chain.fault.empty()) {
    context.error(extends.place, std::move(chain.fault));
    return std::nullopt;
  }
  std::optional<ProfileEntry> base;
  if (chain.known != nullptr) base = *chain.known;
  for (auto one = chain.files.rbegin(); one != chain.files.rend(); ++one) {
    Context unused;
    base = read_profile(std::move(one->root), *one->file, base ? &*base : nullptr, unused);
    if (base) continue;
    context.error(extends.place, "the base '" + shortened(one->header.name) + "' is invalid. Fix the errors in " + one->file->name + " first");
    break;
  }
  return base;
}

}  // namespace

void add_profile(Node root, const SourceFile& file, const ProfileBases& bases, Catalogs& catalogs, Context& context) {
  std::optional<ProfileEntry> base;
  if (const Node* extends = root.find("extends")) {
    base = base_of_profile(root, *extends, bases, context);
    if (!base) return;
  }
  if (auto entry = read_profile(std::move(root), file, base ? &*base : nullptr, context)) catalogs.profiles.push_back(std::move(*entry));
}

std::vector<std::string> files_of_bases(const Node& root, const ProfileBases& bases) {
  const ProfileChain chain = chain_of_bases(header_of_profile(root), bases);
  std::vector<std::string> names;
  names.reserve(chain.files.size());
  for (const ProfileFile& base : chain.files) names.push_back(base.file->name);
  return names;
}

}  // namespace nines::scenarios
