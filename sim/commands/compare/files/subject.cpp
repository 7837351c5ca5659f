#include "sim/commands/compare/files/subject.hpp"

#include <algorithm>
#include <array>
#include <sstream>

#include "scenarios/reader/import/values.hpp"
#include "sim/commands/compare/files/change_rules.hpp"
#include "sim/commands/compare/files/image_changes.hpp"
#include "sim/commands/compare/files/reach.hpp"

namespace nines::scenarios {
namespace {

bool contains_any(const std::string& text, const std::vector<std::string>& parts) {
  return std::ranges::any_of(parts,
                             [&](const std::string& part) { return text.find(part) != std::string::npos; });
}

// Any word of the subject decides, so "elasticsearch.auth.password" belongs to the subject.
bool names_subject(const KeyPath& path) {
  std::string joined = path.words.starts_with(" spec cluster spec ")
                           ? path.words.substr(path.words.find("cluster") + 7)
                           : path.words;
  std::erase(joined, ' ');
  const std::string name = path.steps.front().substr(path.steps.front().find(' ') + 1);
  return contains_any(joined, change_rules().subject_words) ||
         contains_any(word_of_key(name), change_rules().subject_resources);
}

// In a script, the line that sets a password may go on with any command.
bool may_hide_command(const RawDifference& one) {
  const auto has_words = [](const RawValue& value) {
    return value.is_inside_text() && value.text.find_first_of(" ;&|`") != std::string::npos;
  };
  return contains_any(one.key, {"/command/", "/args/", "/entrypoint/", "sh/"}) &&
         (std::ranges::any_of(one.was, has_words) || std::ranges::any_of(one.is, has_words));
}

// Brokers find each other through a headless Service. Adding another kind of Service takes nothing from them.
bool is_of_client_service(const RawDifference& one, const RawTree& before, const RawTree& after) {
  const auto is_headless = [&](const RawTree& root) {
    const RawTree* address = tree_below(one.find_in(root, one.steps.size() - 1), {"spec", "clusterip"});
    return address != nullptr && !address->values.empty() && address->values.front().text == "None";
  };
  if (!one.key.starts_with("/service/") || is_headless(before) || is_headless(after)) return false;
  if (one.is_of_whole_part()) return one.was.empty();
  const bool is_new_port =
      one.key.starts_with("/service/spec/ports/") && one.was.empty() && one.item_depth > 0;
  return is_new_port ||
         contains_any(one.key, {"/spec/type/", "/nodeport/", "/spec/loadbalancer", "/spec/external"});
}

// A container next to the brokers that runs another program and mounts only configuration.
bool is_sidecar(const RawTree* container, const RawTree* pod) {
  if (container == nullptr) return true;
  const RawTree* image = tree_below(container, {"image", "repository"});
  if (image == nullptr || image->values.empty() || serves_cluster(image->values.front().text)) return false;
  const RawTree *mounts = tree_below(container, {"volumemounts"}), *volumes = tree_below(pod, {"volumes"});
  const auto is_configuration = [&](const auto& mount) {
    if (volumes == nullptr || !volumes->children.contains(mount.first)) return false;
    const RawTree* volume = &volumes->children.at(mount.first);
    return tree_below(volume, {"configmap"}) != nullptr || tree_below(volume, {"secret"}) != nullptr;
  };
  return mounts == nullptr || std::ranges::all_of(mounts->children, is_configuration);
}

// The brokers' own image may have a private name, so another container must be known to be theirs.
bool is_of_sidecar(const RawDifference& one, const RawTree& before, const RawTree& after) {
  const auto list = std::ranges::find(one.steps, "containers");
  if (one.steps.end() - list < 2 || one.key.find("/resources/") != std::string::npos) return false;
  const auto up = static_cast<std::size_t>(one.steps.end() - list) - 2;
  const auto is_apart = [&](const RawTree& root) {
    const RawTree* all = one.find_in(root, up + 1);
    return has_container_of_product(all) && is_sidecar(one.find_in(root, up), one.find_in(root, up + 2));
  };
  return is_apart(before) && is_apart(after);
}

// A volume of a ConfigMap or a Secret that only sidecars mount. A sidecar mounts no other volumes.
bool is_volume_of_sidecars(const RawDifference& one, const RawTree& before, const RawTree& after) {
  const auto list = std::ranges::find(one.steps, "volumes");
  if (one.steps.end() - list < 2 || one.key.find("/spec/volumes/#/") == std::string::npos) return false;
  const auto up = static_cast<std::size_t>(one.steps.end() - list) - 2;
  const auto is_apart = [&](const RawTree& root) {
    const RawTree *volume = one.find_in(root, up), *pod = one.find_in(root, up + 2);
    const RawTree* containers = tree_below(pod, {"containers"});
    const auto mounts_it = [&](const auto& container) {
      const RawTree* mounts = tree_below(&container.second, {"volumemounts"});
      return mounts != nullptr && mounts->children.contains(list[1]);
    };
    const auto needs_it = [&](const auto& container) {
      return mounts_it(container) && !is_sidecar(&container.second, pod);
    };
    const RawTree* first = tree_below(pod, {"initcontainers"});
    const bool is_configuration = volume == nullptr || tree_below(volume, {"configmap"}) != nullptr ||
                                  tree_below(volume, {"secret"}) != nullptr;
    return is_configuration && has_container_of_product(containers) &&
           std::ranges::none_of(containers->children, needs_it) &&
           (first == nullptr || std::ranges::none_of(first->children, mounts_it));
  };
  return is_apart(before) && is_apart(after);
}

// The chart's own PostgreSQL serves Web Modeler, unless the brokers are pointed at it.
bool is_of_other_database(const RawDifference& one, const RawTree& before, const RawTree& after) {
  const auto may_use_it = [](const RawTree& root) {
    for (const char* section : {"orchestration", "zeebe", "global"})
      for (const char* text : {"rdbms", "jdbc", "postgres", "envfrom"})
        if (contains_text(tree_below(&root, {"values", section}), text)) return true;
    return false;
  };
  return one.key.starts_with("/values/postgresql/") && !may_use_it(before) && !may_use_it(after);
}

// "127.0.0.1:4000:2379/tcp" publishes the port 2379 of the container.
// Redpanda's flags name further ports for clients.
bool publishes_client_port(const RawValue& value, const RawTree* service) {
  std::string port = value.text.substr(value.text.rfind(':') + 1);
  port = port.substr(0, port.find('/'));
  const auto listens_there = [&](const char* flag) {
    const std::string addresses = only_value(tree_below(service, {"command", flag})).value_or("") + ',';
    return addresses.find(':' + port + ',') != std::string::npos;
  };
  return std::ranges::count(change_rules().client_ports, port) > 0 ||
         std::ranges::any_of(std::array{"kafkaaddr", "pandaproxyaddr", "schemaregistryaddr"}, listens_there);
}

// The first certificates of a service cannot replace any that its peers rely on. The settings that use them
// are compared separately.
bool mounts_first_certificates(const RawDifference& one, const RawTree& before) {
  const auto had = [&](const char* text) { return contains_text(one.find_in(before, 1), text); };
  const auto is_of_certificates = [](const RawValue& mount) {
    const std::string target = mount.text.substr(mount.text.find(':') + 1);
    return mounts_certificates(mount.text) && contains_any(target, {"cert", "ssl", "tls", "secrets"}) &&
           !contains_any(target, {"data", "/lib/"});
  };
  return one.key == "/compose/services/#/volumes/" && one.was.empty() &&
         std::ranges::all_of(one.is, is_of_certificates) &&
         std::ranges::none_of(std::array{"cert", "ssl", "tls", "secret"}, had);
}

// Camunda chooses its way of logging in with a Spring profile, such as "identity-auth".
bool changes_only_login_profiles(const RawDifference& one) {
  if (!one.key.ends_with("/springprofilesactive/") || one.was.size() != 1 || one.is.size() != 1) return false;
  const auto other_profiles = [](const RawValue& list) {
    std::vector<std::string> profiles;
    std::istringstream stream(list.text);
    for (std::string entry; std::getline(stream >> std::ws, entry, ',');)
      if (entry != "auth" && !entry.ends_with("-auth")) profiles.push_back(entry);
    return profiles;
  };
  return other_profiles(one.was.front()) == other_profiles(one.is.front());
}

// Other services reach a container by its name, but also by the name of its service. A name that only other
// applications use is part of how clients reach the cluster.
bool has_unused_container_name(const RawDifference& one, const RawTree& after,
                               const std::set<std::string>& bystanders) {
  const RawTree* service = one.find_in(after, 1);
  if (tree_below(service, {"scale"}) != nullptr || tree_below(service, {"deploy", "replicas"}) != nullptr)
    return false;  // Several containers cannot have one name.
  const std::string name = one.part().substr(one.part().find(' ') + 1);
  const auto is_name_of_service = [&](const RawValue& value) { return value.text == name; };
  const auto is_in_use = [&](const RawValue& value) {
    return std::ranges::any_of(after.children, [&](const auto& part) {
      if (bystanders.contains(part.first))
        return only_value(tree_below(&part.second, {"containername"})) == value.text;
      return std::ranges::any_of(part.second.children, [&](const auto& child) {
        const bool is_this_key = part.first == one.part() && child.first == one.steps.back();
        return !is_this_key && contains_text(&child.second, lowered(value.text));
      });
    });
  };
  const auto is_free = [&](const RawValue& value) {
    return is_name_of_service(value) ||
           (!is_in_use(value) && !after.children.contains("service " + value.text));
  };
  // Without the key, Compose calls the container PROJECT-SERVICE-1.
  const bool had_free_name = one.was.empty() ? !is_in_use({name + "-1", {}}) && !is_in_use({name + "_1", {}})
                                             : std::ranges::all_of(one.was, is_free);
  return had_free_name && std::ranges::all_of(one.is, is_free);
}

// A wait for another broker can last forever, because that broker may need a quorum to become healthy.
bool waits_for_checked_service(const RawDifference& one, const ComparedFiles& files) {
  const auto condition = only_value(one.find_in(files.after));
  if (condition == "service_started") return true;
  const std::string& name = one.steps.end()[-2];
  const auto service = files.after.children.find("service " + name);
  return condition == "service_healthy" && service != files.after.children.end() &&
         tree_below(&service->second, {"healthcheck", "test"}) != nullptr &&
         std::ranges::count(files.head.servers, name) == 0 &&
         !runs_product(only_value(tree_below(&service->second, {"image", "repository"})).value_or(""));
}

}  // namespace

std::optional<std::string> why_unrelated(const KeyPath& path) {
  const ChangeRules& rules = change_rules();
  if (const ChangeRule* rule = rule_for(rules.unrelated, path.key)) return rule->why;
  if (rule_for(rules.have_areas, path.key) == nullptr || names_subject(path)) return std::nullopt;
  for (const ChangeRule& area : rules.other_areas) {
    const auto is_named = [&](const std::string& word) {
      return path.words.find(' ' + word + ' ') != std::string::npos;
    };
    if (std::ranges::any_of(area.words, is_named)) return area.why;
  }
  return std::nullopt;
}

std::optional<std::string> why_unrelated(const RawDifference& one, const RawTree& before,
                                         const RawTree& after) {
  if (is_of_client_service(one, before, after)) return "it changes only how clients reach the cluster";
  if (is_of_sidecar(one, before, after)) return "it belongs to another service";
  if (is_volume_of_sidecars(one, before, after)) return "it belongs to another service";
  if (is_of_other_database(one, before, after)) return "it belongs to another service";
  if (changes_only_login_profiles(one)) return "it concerns logins, users or permissions";
  return may_hide_command(one) ? std::nullopt : why_unrelated(one);
}

std::optional<std::string> why_unrelated_in_compose(const RawDifference& one, const ComparedFiles& files,
                                                    const std::set<std::string>& bystanders) {
  // Without the brokers, the files are only a part of the project.
  if (one.is_of_whole_part() || files.head.servers.empty()) return std::nullopt;
  const auto is_for_clients = [&](const RawValue& port) {
    return publishes_client_port(port, one.find_in(files.before, 1));
  };
  if (one.key == "/compose/services/#/ports/" && !one.was.empty() &&
      std::ranges::all_of(one.was, is_for_clients))
    return "it changes only how clients reach the cluster";
  if (one.key == "/compose/services/#/containername/" &&
      has_unused_container_name(one, files.after, bystanders))
    return "the cluster does not use the container's name";
  if (mounts_first_certificates(one, files.before)) return "it only makes certificates available";
  const bool is_condition =
      one.key.starts_with("/compose/services/#/dependson/") && one.key.ends_with("/condition/");
  if (is_condition && waits_for_checked_service(one, files))
    return "it changes only the order in which Compose starts the services";
  return std::nullopt;
}

}  // namespace nines::scenarios
