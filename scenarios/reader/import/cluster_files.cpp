#include "scenarios/reader/import/cluster_files.hpp"

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <map>
#include <numeric>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/import/documents.hpp"
#include "scenarios/reader/import/forms.hpp"
#include "scenarios/reader/import/kubernetes/workloads.hpp"
#include "scenarios/reader/import/products/joins.hpp"
#include "scenarios/reader/import/products/members.hpp"
#include "scenarios/reader/import/products/table.hpp"

namespace nines::scenarios {
namespace {

using NameSet = std::set<std::string>;
using FileIndices = std::vector<std::size_t>;

// Adds each part of the text that may be the name of a resource. A pod also stands for its StatefulSet.
void add_mentioned_names(const std::string& text, NameSet& names) {
  const auto is_of_name = [](unsigned char c) { return std::isalnum(c) != 0 || c == '-'; };
  if (text.find_first_of(" \n") == std::string::npos) names.insert(text);
  for (auto at = text.begin(); (at = std::find_if(at, text.end(), is_of_name)) != text.end();) {
    const auto end = std::find_if_not(at, text.end(), is_of_name);
    const std::string name(std::exchange(at, end), end);
    names.insert(name);
    const std::size_t stem = name.find_last_not_of("0123456789");
    if (stem != std::string::npos && name[stem] == '-') names.insert(name.substr(0, stem));
  }
}

// The group of an API, such as kafka.strimzi.io, does not refer to a cluster that is called kafka.
void add_mentioned_names(const Node& node, NameSet& names) {
  if (!node.text.empty()) add_mentioned_names(node.text, names);
  for (const Node& item : node.items) add_mentioned_names(item, names);
  for (const Node::Entry& entry : node.entries)
    if (entry.key != "apiVersion" && entry.key != "image" && entry.key != "namespace") add_mentioned_names(entry.value, names);
}

struct ManifestResource {
  const Node* node = nullptr;
  std::string kind, in, name;  // `in` is the namespace.
  NameSet mentions{};
  bool declares_servers = false;
  bool is_of_product = false;  // It runs a product without a vote, as the brokers of Kafka do.
};

// A workload of voting servers, or a resource from which an operator makes them.
struct DeclaredServers {
  std::string_view product;
  std::string in, name;
  const SeenProgram* program = nullptr;  // Null for the resource of an operator.
  NameSet mentions{};                    // The names in the program's command and configuration.
};

// Its parts point into each other, so it must stay at its address.
struct ManifestFile {
  std::vector<Node> documents;
  Lists lists;
  MadeNodes made;
  std::vector<SeenProgram> programs;
  std::vector<ManifestResource> resources;
  std::vector<DeclaredServers> servers;
};

void add_manifest_resources(ManifestFile& file) {
  const auto add = [&](const Node& node) {
    ManifestResource resource{&node, text_below(node, {"kind"}), text_below(node, {"metadata", "namespace"}), text_below(node, {"metadata", "name"})};
    add_mentioned_names(node, resource.mentions);
    file.resources.push_back(std::move(resource));
  };
  const Lists& lists = file.lists;
  for (const ListedNode& node : lists.nodes) add(*node.item);
  for (const auto* list :
       {&lists.pods, &lists.sets, &lists.configurations, &lists.claims, &lists.storage_classes, &lists.budgets, &lists.accounts, &lists.others})
    for (const Node* node : *list) add(*node);
}

// One of these resources may be incomplete without the others, so they are not read as programs.
void add_servers_of_operators(ManifestFile& file) {
  for (ManifestResource& resource : file.resources)
    for (const KnownProduct& product : known_products()) {
      if (std::ranges::count(product.operated.kinds, resource.kind) == 0) continue;
      const std::string label(product.operated.cluster_label);
      const std::string cluster = text_below(*resource.node, {"metadata", "labels", label.c_str()});
      file.servers.push_back({product.title, resource.in, cluster.empty() ? resource.name : cluster});
      resource.declares_servers = true;
      break;
    }
}

DeclaredServers servers_of_program(const SeenProgram& program) {
  const std::string cluster = operated_cluster_of(program);
  DeclaredServers servers{program.product().title, program.in, cluster.empty() ? program.name : cluster, &program};
  add_mentioned_names(*program.spec, servers.mentions);
  for (const Node& variable : program.configuration.variables) add_mentioned_names(variable, servers.mentions);
  for (const Configuration::File& file : program.configuration.files) add_mentioned_names(*file.text, servers.mentions);
  return servers;
}

// A ConfigMap in another file may decide whether a program votes, and whom it joins.
void add_servers_of_workloads(const std::vector<const Node*>& config_maps, ManifestFile& file) {
  Lists lists = file.lists;
  lists.others.clear();
  lists.configurations.insert(lists.configurations.begin(), config_maps.begin(), config_maps.end());
  file.programs = programs_of(lists, file.made).value_or(std::vector<SeenProgram>());
  for (const SeenProgram& program : file.programs) {
    if (program.runs.product == nullptr) continue;
    const bool is_server = votes(program);
    if (is_server) file.servers.push_back(servers_of_program(program));
    for (ManifestResource& resource : file.resources)
      if (resource.node == program.set || std::ranges::count(program.pods, resource.node) > 0)
        (is_server ? resource.declares_servers : resource.is_of_product) = true;
  }
}

// The manifests of one directory.
class ManifestDirectory {
 public:
  ManifestDirectory(std::span<const SourceFile> sources, const Catalogs& catalogs) : sources_(sources), catalogs_(catalogs), files_(sources.size()) {
    std::vector<const Node*> config_maps;
    for (std::size_t i = 0; i < files_.size(); ++i) {
      ManifestFile& file = files_[i];
      file.documents = read_documents(sources[i]).value_or(std::vector<Node>());
      file.lists = sorted_resources(file.documents).value_or(Lists{});
      add_manifest_resources(file);
      add_servers_of_operators(file);
      config_maps.insert(config_maps.end(), file.lists.configurations.begin(), file.lists.configurations.end());
    }
    for (ManifestFile& file : files_) add_servers_of_workloads(config_maps, file);
    find_alternatives();
  }

  std::vector<ClusterFiles> clusters() const {
    const std::vector<FileIndices> cores = joined_server_files();
    std::vector<FileIndices> members = cores;
    std::set<std::size_t> unassigned;
    for (std::size_t i = 0; i < files_.size(); ++i) {
      if (!files_[i].servers.empty()) continue;
      const std::set<std::size_t> own = clusters_of_file(files_[i], cores);
      if (own.empty()) unassigned.insert(i);
      for (std::size_t c = 0; c < cores.size(); ++c)
        if (own.empty() || own.contains(c)) members[c].push_back(i);
    }
    std::vector<ClusterFiles> all;
    all.reserve(cores.size());
    for (std::size_t c = 0; c < cores.size(); ++c) all.push_back(cluster_of(members[c], cores[c].size(), unassigned));
    return all;
  }

 private:
  // Many files repeat a resource such as their Namespace. Only repeated servers are another cluster.
  void find_alternatives() {
    std::map<std::string, std::vector<std::pair<std::size_t, const ManifestResource*>>> by_name;
    for (std::size_t i = 0; i < files_.size(); ++i)
      for (const ManifestResource& one : files_[i].resources) {
        auto& namesakes = by_name[one.kind + ' ' + one.name];
        for (const auto& [file, other] : namesakes) {
          const bool are_servers = one.declares_servers && other->declares_servers;
          if (file == i || (!are_servers && !is_same_namespace(one.in, other->in))) continue;
          if (are_servers || one.node->written() != other->node->written()) alternatives_.insert({{file, i}, {i, file}});
        }
        namesakes.emplace_back(i, &one);
      }
  }

  bool has_alternative(std::size_t file, const FileIndices& among) const {
    return std::ranges::any_of(among, [&](std::size_t other) { return alternatives_.contains({file, other}); });
  }

  bool are_joined(const DeclaredServers& one, const DeclaredServers& other) const {
    if (one.product != other.product || !is_same_namespace(one.in, other.in)) return false;
    if (one.name == other.name) return true;
    if (one.program == nullptr || other.program == nullptr) return false;
    if (!one.mentions.contains(other.name) && !other.mentions.contains(one.name)) return false;
    const ImportSettings settings;
    return joining_of({one.program, other.program}, {sources_, settings, catalogs_}) == Joining::joined;
  }

  bool are_joined(const ManifestFile& one, const ManifestFile& other) const {
    return std::ranges::any_of(one.servers, [&](const DeclaredServers& own) {
      return std::ranges::any_of(other.servers, [&](const DeclaredServers& its) { return are_joined(own, its); });
    });
  }

  // For each cluster, the files that declare its servers.
  std::vector<FileIndices> joined_server_files() const {
    FileIndices group_of(files_.size());
    std::iota(group_of.begin(), group_of.end(), std::size_t{0});
    for (std::size_t a = 0; a < files_.size(); ++a)
      for (std::size_t b = 0; b < a; ++b)
        if (const std::size_t from = group_of[a], to = group_of[b]; from != to && are_joined(files_[a], files_[b]))
          std::ranges::replace(group_of, from, to);
    std::map<std::size_t, FileIndices> groups;
    for (std::size_t i = 0; i < files_.size(); ++i)
      if (!files_[i].servers.empty()) groups[group_of[i]].push_back(i);
    std::vector<FileIndices> cores;
    for (const auto& entry : groups) {
      const FileIndices& group = entry.second;
      if (std::ranges::none_of(group, [&](std::size_t file) { return has_alternative(file, group); }))
        cores.push_back(group);
      else
        for (const std::size_t file : group) cores.push_back({file});
    }
    std::ranges::sort(cores);
    return cores;
  }

  // Selectors refer to servers by their labels. Brokers often share labels with those of another cluster.
  static bool is_related(const ManifestResource& resource, const ManifestFile& file) {
    const auto is_named = [&](const DeclaredServers& servers) {
      if (!is_same_namespace(resource.in, servers.in)) return false;
      if (resource.mentions.contains(servers.name)) return true;
      const auto is_selected = [&](const auto& label) { return resource.mentions.contains(label.second); };
      return !resource.is_of_product && servers.program != nullptr && std::ranges::any_of(servers.program->labels, is_selected);
    };
    const auto names_it = [&](const ManifestResource& one) { return is_same_namespace(resource.in, one.in) && one.mentions.contains(resource.name); };
    return std::ranges::any_of(file.servers, is_named) || std::ranges::any_of(file.resources, names_it);
  }

  // Empty if one of its resources is related to no cluster. Nodes serve all clusters.
  std::set<std::size_t> clusters_of_file(const ManifestFile& file, const std::vector<FileIndices>& cores) const {
    if (!file.lists.nodes.empty()) return {};
    std::set<std::size_t> clusters;
    for (const ManifestResource& resource : file.resources) {
      FileIndices related;
      const auto is_its_file = [&](std::size_t other) { return is_related(resource, files_[other]); };
      for (std::size_t c = 0; c < cores.size(); ++c)
        if (std::ranges::any_of(cores[c], is_its_file)) related.push_back(c);
      if (related.empty()) return {};
      clusters.insert(related.begin(), related.end());
    }
    return clusters;
  }

  ClusterFiles cluster_of(const FileIndices& members, std::size_t server_files, const std::set<std::size_t>& unassigned) const {
    ClusterFiles cluster{.paths = {}, .server_files = server_files};
    NameSet servers;
    for (const std::size_t file : members) {
      if (files_[file].servers.empty() && has_alternative(file, members)) continue;
      cluster.paths.push_back(sources_[file].name);
      if (unassigned.contains(file)) cluster.unassigned.push_back(sources_[file].name);
      for (const DeclaredServers& one : files_[file].servers) servers.insert(fmt::format("{} {}/{}", one.product, one.in, one.name));
    }
    cluster.servers.assign(servers.begin(), servers.end());
    return cluster;
  }

  std::span<const SourceFile> sources_;
  const Catalogs& catalogs_;
  std::vector<ManifestFile> files_;  // One for each source.
  // The pairs of files that have different versions of one resource, in both orders.
  std::set<std::pair<std::size_t, std::size_t>> alternatives_;
};

}  // namespace

bool has_manifests(const SourceFile& file, const Catalogs& catalogs) {
  return file.text.size() <= most_import_bytes && form_of(file, catalogs) == Form::manifests;
}

std::vector<ClusterFiles> clusters_among(std::vector<SourceFile> files, const Catalogs& catalogs) {
  std::ranges::sort(files, {}, &SourceFile::name);
  std::map<std::filesystem::path, std::vector<SourceFile>> by_directory;
  for (SourceFile& file : files) {
    std::error_code ignored;
    by_directory[std::filesystem::absolute(file.name, ignored).lexically_normal().parent_path()].push_back(std::move(file));
  }
  std::vector<ClusterFiles> all;
  for (const auto& [directory, sources] : by_directory)
    for (ClusterFiles& cluster : ManifestDirectory(sources, catalogs).clusters()) all.push_back(std::move(cluster));
  return all;
}

}  // namespace nines::scenarios
