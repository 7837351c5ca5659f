#include "scenarios/reader/import/compose_services.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <sstream>
#include <utility>

#include "scenarios/reader/import/compose_variables.hpp"
#include "scenarios/reader/import/documents.hpp"
#include "scenarios/reader/import/helm/resources.hpp"
#include "scenarios/reader/import/kubernetes/workloads.hpp"
#include "scenarios/reader/import/products/lookup.hpp"
#include "scenarios/reader/import/products/table.hpp"
#include "scenarios/reader/import/products/written_files.hpp"
#include "scenarios/reader/text/encoding.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t most_services = 2000, most_neighbours = 200;
constexpr int deepest_reference = 8;

// A value that may be written as one element or as a list.
std::vector<const Node*> one_or_many(const Node* node) {
  std::vector<const Node*> all;
  if (node == nullptr || node->kind == Node::Kind::missing) return all;
  if (node->kind != Node::Kind::list) return {node};
  for (const Node& item : node->items) all.push_back(&item);
  return all;
}

std::string text_or(const Node& node, const char* key) { return node.kind == Node::Kind::scalar ? node.text : text_below(node, {key}); }

// Makes a map of a list of NAME=VALUE, so that files can be merged by name.
void make_environment_a_map(Node& service) {
  const Node* list = service.find("environment");
  if (list == nullptr || list->kind != Node::Kind::list) return;
  Node map = map_node(list->place);
  for (const Node& item : list->items) {
    const std::size_t sign = item.text.find('=');
    const Node value = sign == std::string::npos ? Node{.place = item.place, .entries = {}} : scalar_node(item.text.substr(sign + 1), item.place);
    map.entries.push_back({item.text.substr(0, sign), item.place, value});
  }
  put(service, "environment", std::move(map));
}

// Compose appends these lists, and merges everything else as Helm does.
void merge_service(Node& under, Node over) {
  for (auto& entry : over.entries)
    if (const Node* earlier = under.find(entry.key); earlier != nullptr && (entry.key == "volumes" || entry.key == "configs" || entry.key == "env_file")) {
      Node both{.kind = Node::Kind::list, .place = entry.value.place, .entries = {}};
      for (const Node* list : {earlier, static_cast<const Node*>(&entry.value)})
        for (const Node* item : one_or_many(list)) both.items.push_back(*item);
      entry.value = std::move(both);
    }
  if (over.kind == Node::Kind::map) lay_over(under, over);
}

// Docker's "1g" and "512mb" are powers of 1024.
Node memory_as_in_kubernetes(Node size) {
  std::string& text = size.text;
  if (text.ends_with('b') || text.ends_with('B')) text.pop_back();
  if (text.empty() || is_digit(text.back()) || text.back() == 'i') return size;
  text.back() = static_cast<char>(text.back() & ~0x20);
  text += 'i';
  return size;
}

// Whether the service only prepares something and ends.
bool is_job(const Node::Entry& service, const std::set<std::string>& awaited) {
  std::string command;
  for (const char* key : {"entrypoint", "command"})
    for (const Node* word : one_or_many(service.value.find(key))) command += word->text + ' ';
  const auto has = [&](const char* part) { return command.find(part) != std::string::npos; };
  const bool only_prepares = (has("chown ") || has("chmod ")) && !has("exec ") && !has("bin/broker") && !has("bin/camunda") && !has("startup.sh");
  const std::string& name = service.key;
  return awaited.contains(name) || only_prepares || name.ends_with("-init") || name.starts_with("init-") || name.ends_with("-setup") ||
         name == "setup";
}

bool is_folder_of_settings(std::string_view target, const Configuration& configuration) {
  if (target.ends_with('/')) target.remove_suffix(1);
  for (const char* name : {"SPRING_CONFIG_LOCATION", "SPRING_CONFIG_ADDITIONALLOCATION", "SPRING_CONFIG_ADDITIONAL_LOCATION"})
    if (const Node* places = configuration.variable(name); places != nullptr && places->text.find(std::string(target) + '/') != std::string::npos)
      return true;
  return target.ends_with("/config");
}

// The names that Spring Boot tries in a folder, each after a '/'. Later files win.
std::vector<std::string> files_that_spring_loads(const Configuration& configuration) {
  constexpr std::size_t most_profiles = 10;
  const Node* active = configuration.variable("SPRING_PROFILES_ACTIVE");
  std::istringstream profiles(active == nullptr ? "broker" : active->text);
  std::vector<std::string> stems{"/application"}, names;
  for (std::string profile; stems.size() <= most_profiles && std::getline(profiles >> std::ws, profile, ',');)
    stems.push_back("/application-" + profile);
  for (const std::string& stem : stems)
    for (const char* end : {".yaml", ".yml", ".properties"}) names.push_back(stem + end);
  return names;
}

class ComposeReader {
 public:
  ComposeReader(const ReadNeighbour& read_neighbour, MadeNodes& made, Deployment& deployment)
      : read_neighbour_(read_neighbour), made_(made), deployment_(deployment) {}

  Result<std::vector<SeenProgram>> read(const std::vector<Node>& documents) {
    if (const SourceFile* file = neighbour(documents.front().place, ".env"))
      for (const auto& entry : read_variable_file(*file)) variables_[entry.key] = entry.value.text;
    for (const Node& document : documents) add_document(document, 0);
    if (services_.entries.size() > most_services) return fail(documents.front().place, "more than 2,000 services; give those of one cluster");
    std::set<std::string> awaited;
    for (const auto& service : services_.entries)
      if (const Node* needed = service.value.find("depends_on"))
        for (const auto& other : needed->entries)
          if (text_below(other.value, {"condition"}) == "service_completed_successfully") awaited.insert(other.key);
    project_ = &made_.emplace_back(project_at(documents.front().place));
    std::vector<SeenProgram> programs;
    for (const auto& service : services_.entries)
      if (!is_job(service, awaited)) add_program(service, programs);
    leave_out_profiles(programs);
    if (!errors_.empty()) return fail(std::move(errors_));
    return programs;
  }

 private:
  Node project_at(const Place& place) const {
    Node project = map_node(place);
    put(project, "volumes", volumes_);
    if (!name_.text.empty()) put(project, "name", name_);
    if (const auto name = variables_.find("COMPOSE_PROJECT_NAME"); name != variables_.end() && !name->second.empty())
      put(project, "name", scalar_node(name->second, place));
    return project;
  }

  // Null if the file cannot be read. Each file is read once.
  const SourceFile* neighbour(const Place& named_in, const std::string& path) {
    const std::pair key(named_in.file, path);
    if (!neighbours_.contains(key) && neighbours_.size() < most_neighbours)
      neighbours_[key] = read_neighbour_ ? read_neighbour_(named_in.file, path) : std::nullopt;
    const auto found = neighbours_.find(key);
    return found == neighbours_.end() || !found->second ? nullptr : &*found->second;
  }

  std::optional<Node> other_compose_file(const Node& reference, const std::string& path, int depth) {
    const SourceFile* file = depth < deepest_reference && ++references_ <= most_neighbours ? neighbour(reference.place, path) : nullptr;
    if (file == nullptr) {
      errors_.push_back({reference.place, "cannot read the Compose file '" + shown_name(path) + "'; import the output of 'docker compose config' instead"});
      return std::nullopt;
    }
    auto documents = read_documents(*file, &aliases_);
    if (documents) return prepared(std::move(documents->front()));
    errors_.insert(errors_.end(), documents.error().begin(), documents.error().end());
    return std::nullopt;
  }

  Node prepared(Node document) const {
    interpolate(document, variables_);
    for (auto& section : document.entries)
      if (section.key == "services")
        for (auto& service : section.value.entries) make_environment_a_map(service.value);
    return document;
  }

  Node extended(const Node& service, const Node& document, int depth) {
    const Node* extends = service.find("extends");
    if (extends == nullptr) return service;
    const std::string path = text_below(*extends, {"file"}), name = text_or(*extends, "service");
    const auto other = path.empty() ? std::nullopt : other_compose_file(*extends, path, depth);
    if (!path.empty() && !other) return service;
    const Node* base = below(other ? *other : document, {"services", name.c_str()});
    if (base == nullptr || depth == deepest_reference) {
      errors_.push_back({extends->place, base == nullptr ? "there is no service '" + shown_name(name) + "' to extend" : "'extends' is nested more than 8 levels deep"});
      return service;
    }
    Node merged = extended(*base, other ? *other : document, depth + 1);
    merge_service(merged, service);
    return merged;
  }

  void add_prepared(const Node& document, int depth) {
    for (const Node* include : one_or_many(document.find("include")))
      for (const Node* path : include->kind == Node::Kind::map ? one_or_many(include->find("path")) : std::vector{include})
        if (const auto other = other_compose_file(*path, path->text, depth)) add_prepared(*other, depth + 1);
    if (const Node* name = document.find("name"); name != nullptr && depth == 0) name_ = *name;
    if (const Node* configs = document.find("configs"); configs != nullptr && configs->kind == Node::Kind::map) lay_over(configs_, *configs);
    if (const Node* volumes = document.find("volumes"); volumes != nullptr && volumes->kind == Node::Kind::map) lay_over(volumes_, *volumes);
    const Node* services = document.find("services");
    if (services == nullptr) return;
    for (const auto& service : services->entries) {
      auto& known = services_.entries;
      if (known.size() > most_services) return;
      auto found = std::find_if(known.begin(), known.end(), [&](const Node::Entry& one) { return one.key == service.key; });
      if (found == known.end()) found = known.insert(known.end(), {service.key, service.place, map_node(service.place)});
      merge_service(found->value, extended(service.value, document, depth));
    }
  }
  void add_document(const Node& document, int depth) { add_prepared(prepared(document), depth); }

  static UnreadSetting unreadable(const Node& reference, const std::string& path) {
    return {"the file " + path, {}, reference.place, "import the output of 'docker compose config', or give an application.yaml as a further file"};
  }

  Configuration variables_of(const Node& service) {
    Configuration configuration;
    for (const Node* reference : one_or_many(service.find("env_file"))) {
      const std::string path = text_or(*reference, "path");
      const SourceFile* file = neighbour(reference->place, path);
      if (file == nullptr && text_below(*reference, {"required"}) != "false") configuration.missing.push_back(unreadable(*reference, path));
      if (file != nullptr && configuration.variables.size() < most_variables)
        for (const auto& entry : read_variable_file(*file)) configuration.set(entry.key, entry.value);
    }
    if (const Node* environment = service.find("environment"))
      for (const auto& [name, place, value] : environment->entries) {
        const auto passed_on = variables_.find(name);
        const bool is_passed_on = value.kind == Node::Kind::missing;
        configuration.set(name, !is_passed_on ? value : scalar_node(passed_on == variables_.end() ? "${" + name + '}' : passed_on->second, place));
      }
    return configuration;
  }

  // False if the file cannot be read.
  bool mount(const Node& reference, const std::string& path, const std::string& target, Configuration& configuration) {
    const SourceFile* file = neighbour(reference.place, path);
    if (file == nullptr) return false;
    const Node*& text = texts_[file];
    if (text == nullptr) text = &made_.emplace_back(scalar_node(as_utf8(file->text), {file->name, 0, 0}));
    configuration.files.push_back({target, text});
    return true;
  }

  // `named` is the path of the configuration that the service's command names.
  void add_file(const Node& reference, const std::string& path, const std::string& target, const std::string& named, SeenProgram& program) {
    Configuration& configuration = program.configuration;
    const ProductConfiguration& usual = program.product().configuration;
    const auto ends = {".yaml", ".yml", ".properties", ".json", ".hcl", ".toml", ".conf", ".config"};
    const std::string folder = target.ends_with('/') ? target : target + '/';
    bool is_read = false;
    if (std::any_of(ends.begin(), ends.end(), [&](const char* end) { return target.ends_with(end); }))
      is_read = mount(reference, path, target, configuration);
    else if (!target.empty() && (named + '/').starts_with(folder))
      is_read = mount(reference, named.size() <= target.size() ? path : path + '/' + named.substr(target.size()), named, configuration);
    else if (is_folder_of_settings(target, configuration))
      for (const std::string& name : files_that_spring_loads(configuration))
        is_read = mount(reference, path + name, target + name, configuration) || is_read;
    else if (!usual.folder.empty() && folder.ends_with(std::string(usual.folder) + '/'))
      is_read = mount(reference, path + '/' + std::string(usual.file), folder + std::string(usual.file), configuration);
    else if (std::ranges::none_of(usual.folders_of_any_files, [&](std::string_view end) { return folder.ends_with(end); }))
      return;
    if (!is_read) configuration.missing.push_back(unreadable(reference, path));
  }

  void add_files(const Node& service, SeenProgram& program) {
    const std::string named = configuration_path(*program.container);
    for (const Node* use : one_or_many(service.find("configs"))) {
      const std::string name = text_or(*use, "source"), target = use->find("target") == nullptr ? name : text_below(*use, {"target"});
      const Node* content = below(configs_, {name.c_str(), "content"});
      const Node* file = below(configs_, {name.c_str(), "file"});
      if (content != nullptr) {
        const Node*& text = texts_[content];
        if (text == nullptr) text = &made_.emplace_back(*content);
        program.configuration.files.push_back({target, text});
      } else {
        add_file(file == nullptr ? *use : *file, file == nullptr ? name : file->text, target, named, program);
      }
    }
    for (const Node* volume : one_or_many(service.find("volumes"))) {
      const std::string& text = volume->text;
      const std::size_t colon = text.find(':');
      if (volume->kind == Node::Kind::map)
        add_file(*volume, text_below(*volume, {"source"}), text_below(*volume, {"target"}), named, program);
      else if (colon != std::string::npos)
        add_file(*volume, text.substr(0, colon), text.substr(colon + 1, text.find(':', colon + 1) - colon - 1), named, program);
    }
  }

  static Node container_of(const Node& service, const Configuration& configuration) {
    Node container = map_node(service.place);
    const auto take = [&](const Node* value, std::string_view path) {
      if (value != nullptr && value->text != "0") set_by_path(container, path, path.ends_with("memory") ? memory_as_in_kubernetes(*value) : *value);
    };
    take(service.find("image"), "image");
    take(service.find("entrypoint"), "command");
    take(service.find("command"), "args");
    take(service.find("cpus"), "resources.limits.cpu");
    take(service.find("mem_limit"), "resources.limits.memory");
    take(below(service, {"deploy", "resources", "limits", "cpus"}), "resources.limits.cpu");
    take(below(service, {"deploy", "resources", "limits", "memory"}), "resources.limits.memory");
    put(container, "env", {.kind = Node::Kind::list, .place = service.place, .items = configuration.variables, .entries = {}});
    return container;
  }

  // A named volume may be a tmpfs (Docker docs, "docker volume create"). Its mounts get that type.
  Node with_tmpfs_marked(Node service) const {
    for (auto& entry : service.entries) {
      if (entry.key != "volumes") continue;
      for (Node& mount : entry.value.items) {
        const std::string text = text_or(mount, "source"), name = text.substr(0, text.find(':'));
        if (text_below(volumes_, {name.c_str(), "driver_opts", "type"}) != "tmpfs") continue;
        if (mount.kind != Node::Kind::map) {
          const std::string rest = text.substr(std::min(name.size() + 1, text.size()));
          mount = map_node(mount.place);
          put(mount, "target", scalar_node(rest.substr(0, rest.find(':')), mount.place));
        }
        put(mount, "type", scalar_node("tmpfs", mount.place));
      }
    }
    return service;
  }

  void add_program(const Node::Entry& entry, std::vector<SeenProgram>& programs) {
    const Node& service = entry.value;
    // Variables from files are often shared by all services, so they do not say what a service is.
    Configuration own;
    if (const Node* environment = service.find("environment"))
      for (const auto& variable : environment->entries) own.set(variable.key, variable.value);
    Node container = container_of(service, own);
    Software runs = software_of(container, {});
    if (const Node* volumes = service.find("volumes"); !runs.is_known() && volumes != nullptr && volumes->flow().find("/server.properties") != std::string::npos) {
      SeenProgram unknown{.name = entry.key, .in = {}, .replicas = {}, .spec = &service, .container = &container};
      add_files(service, unknown);
      runs = software_configured_in(std::move(unknown));
    }
    if (const Node* image = service.find("image"); !runs.is_known() && image != nullptr && image_of(image->text).name.starts_with('$'))
      deployment_.unread.push_back({"the image of the service " + entry.key, image->text, image->place,
                                    "set the variable in .env, or import the output of 'docker compose config'"});
    if (!runs.is_known()) return;
    const Node* count = below(service, {"deploy", "replicas"});
    const std::string name = "service " + shown_name(entry.key);
    auto replicas = read_replicas(count == nullptr ? service.find("scale") : count, service, "replicas of the " + name, 1);
    if (!replicas) return void(errors_.insert(errors_.end(), replicas.error().begin(), replicas.error().end()));
    if (count == nullptr && service.find("scale") == nullptr) *replicas = {1, origin_of(scalar_node({}, entry.place), name), entry.place, true};
    SeenProgram program{.runs = runs, .name = entry.key, .in = {}, .replicas = *replicas, .spec = &made_.emplace_back(with_tmpfs_marked(service))};
    program.project = project_;
    program.container = &made_.emplace_back(std::move(container));
    if (runs.product != nullptr) {
      program.configuration = variables_of(service);
      add_files(service, program);
      add_written_files(*program.container, program.configuration, made_, program);
    }
    programs.push_back(std::move(program));
  }

  // A service with profiles starts only on request. If all brokers have profiles, those of the first one count as requested.
  void leave_out_profiles(std::vector<SeenProgram>& programs) {
    const auto profiles_of = [](const SeenProgram& program) -> const std::vector<Node>& { return items_below(*program.spec, {"profiles"}); };
    const auto listed = variables_.find("COMPOSE_PROFILES");
    std::string active = listed == variables_.end() ? std::string() : listed->second;
    const auto starts = [&](const SeenProgram& program) {
      const auto is_active = [&](const Node& profile) { return (',' + active + ',').find(',' + profile.text + ',') != std::string::npos; };
      return profiles_of(program).empty() || std::any_of(profiles_of(program).begin(), profiles_of(program).end(), is_active);
    };
    const auto is_broker = [](const SeenProgram& one) { return one.runs.product != nullptr && !one.runs.is_auxiliary(); };
    const auto first = std::find_if(programs.begin(), programs.end(), is_broker);
    if (first != programs.end() && std::none_of(programs.begin(), programs.end(), [&](const SeenProgram& one) { return is_broker(one) && starts(one); }))
      active += ',' + profiles_of(*first).front().text;
    for (const SeenProgram& program : programs)
      if (!starts(program))
        deployment_.unread.push_back(
            {"the service " + program.name,
             {},
             program.replicas.place,
             "it starts only with a profile: set COMPOSE_PROFILES in .env, or import the output of 'docker compose --profile NAME config'"});
    std::erase_if(programs, [&](const SeenProgram& program) { return !starts(program); });
  }

  const ReadNeighbour& read_neighbour_;
  MadeNodes& made_;
  Deployment& deployment_;
  ComposeVariables variables_;
  Node services_ = map_node({}), configs_ = map_node({}), volumes_ = map_node({}), name_{};
  const Node* project_ = nullptr;
  std::map<std::pair<std::string, std::string>, std::optional<SourceFile>> neighbours_;
  std::map<const void*, const Node*> texts_;  // Only for look-ups: the text of a file or of a config is copied once.
  std::size_t references_ = 0;
  AliasBudget aliases_;
  Errors errors_;
};

}  // namespace

bool is_compose(const Node& document) {
  const auto is_service = [](const Node::Entry& service) { return service.value.kind == Node::Kind::map; };
  const auto is_section = [](const Node::Entry& entry) {
    static const std::set<std::string> sections{"services", "version", "name", "include", "volumes", "networks", "configs", "secrets", "models"};
    return sections.contains(entry.key) || entry.key.starts_with("x-");
  };
  const Node* services = document.find("services");
  if (!std::all_of(document.entries.begin(), document.entries.end(), is_section)) return false;
  return !items_below(document, {"include"}).empty() || (services != nullptr && std::any_of(services->entries.begin(), services->entries.end(), is_service));
}

Result<std::vector<SeenProgram>> read_services(const std::vector<Node>& documents, const ReadNeighbour& read_neighbour, MadeNodes& made, Deployment& deployment) {
  return ComposeReader(read_neighbour, made, deployment).read(documents);
}

}  // namespace nines::scenarios
