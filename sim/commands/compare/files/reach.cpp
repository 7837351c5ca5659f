#include "sim/commands/compare/files/reach.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <map>
#include <utility>
#include <vector>

#include "scenarios/reader/import/kubernetes/programs.hpp"
#include "sim/commands/compare/files/change_rules.hpp"
#include "sim/commands/compare/files/subject.hpp"

namespace nines::scenarios {
namespace {

struct PartFacts {
  enum class Kind : unsigned char { program, attachment, other };

  std::string key;
  Kind kind = Kind::other;
  bool has_image = false;
  bool is_of_cluster = false;
  bool is_client = false;  // It uses a product's image only to run the command-line client.
  bool is_store = false;
  bool is_search_engine = false;
  const KnownProduct* product = nullptr;  // The product whose image the part runs.
  std::set<std::string> names{};  // Its own name, and those of its volumes and of the pods that it selects.
  std::set<std::string> mentions{};  // The words in its values that can make another part one of the cluster.
  std::set<std::string> other_mentions{};
  std::set<std::string> networks{};  // The Compose networks that the part joins.
};

PartFacts::Kind kind_of_part(const std::string& key, const std::string& word) {
  if (word == "compose" && key != word) return PartFacts::Kind::attachment;  // A config or a secret.
  static const std::set<std::string> programs{"deployment", "statefulset", "pod", compose_service_word};
  static const std::set<std::string> attachments{"configmap", "secret", "service", "persistentvolumeclaim"};
  if (programs.contains(word)) return PartFacts::Kind::program;
  return attachments.contains(word) ? PartFacts::Kind::attachment : PartFacts::Kind::other;
}

void add_mentions(const std::string& text, std::set<std::string>& mentions) {
  mentions.insert(text);
  std::string word;
  for (const char c : text + ' ') {
    // The hyphen in "${HOST:-store}" is no part of the name.
    if (std::isalnum(static_cast<unsigned char>(c)) != 0 || (c == '-' && !word.empty()) || c == '_')
      word += c;
    else if (!word.empty())
      mentions.insert(std::exchange(word, {}));
  }
}

bool is_certificate_file(const std::string& path) {
  return std::ranges::any_of(std::array{".jks", ".p12", ".pem", ".crt", ".key"},
                             [&](const char* ending) { return path.ends_with(ending); });
}

// Many services read the host's time zone, or the brokers' certificates. That does not make them a part of the
// cluster. A service that can write to a folder of certificates may be the one that issues them.
bool only_reads_shared_files(const std::string& mount) {
  const bool is_read_only = mount.ends_with(":ro") || mount.find(":ro,") != std::string::npos;
  return is_certificate_file(mount.substr(0, mount.find(':'))) ||
         (is_read_only && (mount.starts_with("/etc/") || mounts_certificates(mount)));
}

// `above` is the word of the tree's parent.
void collect_facts(const RawTree& tree, const std::string& above, const KeyPath& path, Mentions mentions,
                   PartFacts& part) {
  const bool is_volume = tree.word == "volumes" || tree.word == "source" || tree.word == "claimname" ||
                         tree.word == "volumesfrom" || above == "hostpath";
  const bool is_alias = tree.word == "hostname" || tree.word == "containername" || tree.word == "aliases";
  const bool counts = tree.values.empty() || mentions == Mentions::all || !why_unrelated(path);
  for (const RawValue& value : tree.values) {
    // A network often has the name of the project's main service, but joining it does not refer to that service.
    const bool is_network = path.key == "/compose/services/#/networks/";
    add_mentions(value.text, is_network ? part.networks : counts ? part.mentions : part.other_mentions);
    const bool only_reads = is_volume && only_reads_shared_files(value.text);
    if (is_volume || is_alias || above == "selector")
      (only_reads ? part.mentions : part.names).insert(value.text.substr(0, value.text.find(':')));
    if (above == "image" && tree.word == "repository") {
      part.has_image = true;
      const Software software = software_of_image(image_of(value.text));
      if (software.product != nullptr) part.product = software.product;
      if (software.is_search_engine())
        part.is_search_engine = true;
      else
        part.is_of_cluster = part.is_of_cluster || serves_cluster(value.text);
      part.is_store = part.is_store || software.is_coordinator || software.is_search_engine();
    }
  }
  for (const auto& [key, child] : tree.children) {
    // An extension of Compose acts only in the services that merge it.
    if (part.key == "compose" && key.starts_with("x-") && mentions == Mentions::of_subject) continue;
    if (tree.word == "networks") part.networks.insert(key);
    if (tree.word == "dependson" ? mentions == Mentions::all : child.word == "#") part.mentions.insert(key);
    collect_facts(child, tree.word, path.below(key, child), mentions, part);
  }
}

void collect_selected_labels(const RawTree& tree, std::set<std::string>& labels) {
  const bool selects = tree.word.ends_with("selector") || tree.word == "matchlabels";
  if (tree.word == "key" || tree.word == "topologykey")
    for (const RawValue& value : tree.values) labels.insert(value.text);
  for (const auto& [key, child] : tree.children) {
    if (selects) labels.insert(key);
    collect_selected_labels(child, labels);
  }
}

std::string name_of_part(const std::string& key) { return key.substr(key.find(' ') + 1); }

// Whether there are servers, and the image of each shows its product.
bool are_products_known(const std::vector<PartFacts>& parts, const std::vector<std::string>& servers) {
  const auto is_known = [&](const std::string& server) {
    return std::ranges::any_of(parts, [&](const PartFacts& part) {
      return part.product != nullptr && name_of_part(part.key) == server;
    });
  };
  return !servers.empty() && std::ranges::all_of(servers, is_known);
}

// Only Camunda stores data in a search engine. Servers of an unknown product may be Camunda's.
bool may_use_search_engine(const std::vector<PartFacts>& parts, const std::vector<std::string>& servers) {
  const auto is_of_camunda = [](const PartFacts& part) {
    return part.key == "values" || Software{.product = part.product}.is_zeebe();
  };
  return !are_products_known(parts, servers) || std::ranges::any_of(parts, is_of_camunda);
}

// The tree of a command has a blank value for each argument that contains a blank.
std::string first_word_of(const RawTree* command) {
  if (command != nullptr)
    for (const RawValue& value : command->values)
      if (value.text != " ") return value.text;
  return "";
}

// Redpanda's image runs rpk, which is the client and also starts the server.
bool runs_rpk_as_client(const RawTree& service) {
  const RawTree *command = tree_below(&service, {"command"}),
                *entrypoint = tree_below(&service, {"entrypoint"});
  const auto runs = [&](const char* text) {
    return contains_text(command, text) || contains_text(entrypoint, text);
  };
  const bool has_subcommand =
      entrypoint == nullptr &&
      std::ranges::count(std::array{"acl", "cluster", "security", "topic"}, first_word_of(command)) > 0;
  return (has_subcommand || runs("rpk")) && !runs("start") && !runs(".sh");
}

// A server can run the client too, but then it has a port, or another service names it.
bool runs_only_client(const PartFacts& part, const RawTree& service, const std::vector<PartFacts>& parts) {
  const auto runs = [&](const std::string& client) {
    return contains_text(tree_below(&service, {"command"}), client) ||
           contains_text(tree_below(&service, {"entrypoint"}), client);
  };
  const auto names_it = [&](const PartFacts& other) {
    return &other != &part && other.mentions.contains(name_of_part(part.key));
  };
  return part.product != nullptr && service.word == compose_service_word &&
         (std::ranges::any_of(change_rules().client_commands, runs) || runs_rpk_as_client(service)) &&
         tree_below(&service, {"ports"}) == nullptr && !contains_text(&service, "listen") &&
         std::ranges::none_of(parts, names_it);
}

std::vector<PartFacts> facts_of_parts(const RawTree& root, const std::vector<std::string>& servers,
                                      Mentions mentions) {
  std::vector<PartFacts> parts;
  for (const auto& [key, tree] : root.children) {
    PartFacts& part = parts.emplace_back(PartFacts{.key = key, .kind = kind_of_part(key, tree.word)});
    const std::string name = name_of_part(key);
    part.names.insert(name);
    part.is_of_cluster = std::ranges::count(servers, name) > 0;
    collect_facts(tree, "", KeyPath().below(key, tree), mentions, part);
    part.mentions.insert(part.names.begin(), part.names.end());
    const bool is_unknown_program =
        part.kind == PartFacts::Kind::program && !part.has_image && !tree.children.contains("build");
    // Any other resource may be that of an operator. Routes and monitors only point at programs.
    const std::string pattern_key = '/' + tree.word + '/';
    const bool may_configure = part.kind == PartFacts::Kind::other &&
                               rule_for(change_rules().inert, pattern_key) == nullptr &&
                               rule_for(change_rules().configure_no_program, pattern_key) == nullptr;
    part.is_of_cluster = part.is_of_cluster || is_unknown_program || may_configure;
  }
  for (PartFacts& part : parts)
    part.is_client =
        mentions == Mentions::of_subject && runs_only_client(part, root.children.at(part.key), parts);
  if (mentions == Mentions::all || may_use_search_engine(parts, servers))
    for (PartFacts& part : parts) part.is_of_cluster = part.is_of_cluster || part.is_search_engine;
  return parts;
}

// What a part of the cluster names is a part of the cluster too. The exception is a program that only a
// client names, because the brokers do not depend on it.
void follow_mentions(std::vector<PartFacts>& parts) {
  std::map<std::string, std::vector<PartFacts*>> by_name;
  std::vector<const PartFacts*> todo;
  for (PartFacts& part : parts) {
    if (part.is_of_cluster) todo.push_back(&part);
    for (const std::string& name : part.names) by_name[name].push_back(&part);
  }
  while (!todo.empty()) {
    const PartFacts* part = todo.back();
    todo.pop_back();
    for (const std::string& word : part->mentions)
      std::erase_if(by_name[word], [&](PartFacts* named) {
        if (part->is_client && named->kind == PartFacts::Kind::program) return false;
        if (!std::exchange(named->is_of_cluster, true)) todo.push_back(named);
        return true;
      });
  }
}

// A mount of a single file, such as "./shop.yml:/etc/shop.yml", holds no data of a server.
bool may_store_data(const RawTree& program) {
  if (program.word != compose_service_word) return contains_text(&program, "volume");
  const RawTree* mounts = tree_below(&program, {"volumes"});
  const auto is_folder = [](const RawValue& mount) {
    return mount.text.find('.', mount.text.rfind('/') + 2) == std::string::npos;
  };
  return mounts != nullptr && (!mounts->children.empty() || std::ranges::any_of(mounts->values, is_folder));
}

// "shop-${VERSION}" is an image of the program "shop". Any other variable may stand for any program.
std::string without_version_variable(const std::string& repository) {
  const std::size_t at = repository.rfind("-${");
  if (at == std::string::npos || repository.find('}', at) != repository.size() - 1) return repository;
  const std::string variable = repository.substr(at, repository.find_first_of(":}", at) - at);
  return word_of_key(variable).ends_with("version") ? repository.substr(0, at) : repository;
}

bool shares_name(const PartFacts& one, const PartFacts& other) {
  return std::ranges::any_of(one.names, [&](const std::string& name) { return other.names.contains(name); });
}

}  // namespace

bool runs_product(const std::string& repository) {
  return software_of_image(image_of(repository)).product != nullptr;
}

bool serves_cluster(const std::string& written) {
  const std::string repository = without_version_variable(written);
  const Image image = image_of(repository);
  const Software software = software_of_image(image);
  const auto is_in_name = [&](const std::string& word) { return image.name.find(word) != std::string::npos; };
  return software.product != nullptr || software.is_coordinator || software.is_search_engine() ||
         repository.find_first_of("$}", repository.rfind('/') + 1) != std::string::npos ||
         std::ranges::any_of(change_rules().supporting_images, is_in_name);
}

bool mounts_certificates(const std::string& mount) {
  std::string source = mount.substr(0, mount.find(':'));
  if (source.ends_with('/')) source.pop_back();
  const std::string name = source.substr(source.rfind('/') + 1);
  return is_certificate_file(name) ||
         std::ranges::count(std::array{"certs", "certificates", "ssl", "tls"}, name) > 0;
}

BrokerReach reach_of(const RawTree& root, const std::vector<std::string>& servers, Mentions mentions) {
  BrokerReach reach;
  collect_selected_labels(root, reach.selected_labels);
  std::vector<PartFacts> parts = facts_of_parts(root, servers, mentions);
  follow_mentions(parts);
  std::set<std::string> mentioned;
  for (const PartFacts& part : parts) {
    if (part.is_store) reach.stores.insert(part.key);
    if (part.is_client) reach.clients.insert(part.key);
    if (part.is_of_cluster && part.kind == PartFacts::Kind::program)
      for (const auto* names : {&part.mentions, &part.other_mentions, &part.networks})
        reach.used_names.insert(names->begin(), names->end());
    mentioned.insert(part.other_mentions.begin(), part.other_mentions.end());
    if (part.is_of_cluster || part.kind != PartFacts::Kind::program) continue;
    reach.bystanders.insert(part.key);
    mentioned.insert(part.mentions.begin(), part.mentions.end());
  }
  const auto is_mentioned = [&](const std::string& name) { return mentioned.contains(name); };
  for (const PartFacts& part : parts)
    if (!part.is_of_cluster && part.kind == PartFacts::Kind::attachment &&
        std::ranges::all_of(part.names, is_mentioned))
      reach.bystanders.insert(part.key);
  return reach;
}

bool is_only_server(const std::string& part, const RawTree& root, const Basis& basis,
                    const BrokerReach& reach) {
  const auto product_of_service = [&](const std::string& key) -> const KnownProduct* {
    const auto service = root.children.find(key);
    if (service == root.children.end()) return nullptr;
    const auto repository = only_value(tree_below(&service->second, {"image", "repository"}));
    return software_of_image(image_of(repository.value_or(""))).product;
  };
  const KnownProduct* own = product_of_service(part);
  const auto may_be_peer = [&](const std::string& server) {
    const std::string key = "service " + server;
    const KnownProduct* product = product_of_service(key);
    return key != part && !reach.clients.contains(key) && (product == own || product == nullptr);
  };
  const bool is_scaled = own != nullptr && (tree_below(&root.children.at(part), {"scale"}) != nullptr ||
                                            tree_below(&root.children.at(part), {"deploy"}) != nullptr);
  return own != nullptr && !is_scaled && !basis.servers.empty() &&
         std::ranges::none_of(basis.servers, may_be_peer);
}

std::set<std::string> parts_of_new_clusters(const RawTree& before, const RawTree& after,
                                            const std::vector<std::string>& servers) {
  std::vector<PartFacts> earlier = facts_of_parts(before, servers, Mentions::of_subject);
  follow_mentions(earlier);
  if (!are_products_known(earlier, servers)) return {};
  std::vector<PartFacts> added = facts_of_parts(after, {}, Mentions::of_subject);
  std::erase_if(added, [&](const PartFacts& part) {
    const auto is_related = [&](const PartFacts& old) {
      return old.is_of_cluster &&
             (shares_name(part, old) || (part.product != nullptr && part.product == old.product));
    };
    return before.children.contains(part.key) || part.kind != PartFacts::Kind::program ||
           std::ranges::any_of(earlier, is_related);
  });
  for (PartFacts& part : added) part.is_of_cluster = part.product != nullptr;
  follow_mentions(added);
  std::set<std::string> keys;
  for (const PartFacts& part : added)
    if (part.is_of_cluster) keys.insert(part.key);
  return keys;
}

bool had_no_servers(const RawTree& before, const RawTree& after, const std::vector<std::string>& servers) {
  const auto is_no_server = [&](const PartFacts& part) {
    const RawTree& tree = before.children.at(part.key);
    if (part.key == "file") return tree.children.empty() && tree.values.empty();
    if (part.kind == PartFacts::Kind::other) return part.key == "compose" || tree.word == "namespace";
    // A server with a private image may have been replaced by one with another name.
    const bool is_replaced = !after.children.contains(part.key) && may_store_data(tree);
    return !part.is_of_cluster && !is_replaced;
  };
  std::vector<PartFacts> parts = facts_of_parts(before, servers, Mentions::of_subject);
  return std::ranges::all_of(parts, is_no_server) &&
         std::ranges::count(parts, PartFacts::Kind::program, &PartFacts::kind) > 0;
}

}  // namespace nines::scenarios
