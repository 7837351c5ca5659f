#include <algorithm>
#include <cmath>
#include <set>

#include <fmt/format.h>

#include "scenarios/reader/import/helm/components.hpp"
#include "scenarios/reader/import/layout.hpp"
#include "scenarios/reader/import/page.hpp"
#include "scenarios/reader/import/settings/broker_properties.hpp"
#include "scenarios/reader/import/size_texts.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "scenarios/reader/text/schema_text.hpp"
#include "scenarios/reader/text/strings.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t comment_column = 46;
// If no spread rule describes the placement, the scenario lists every replica, up to this number.
constexpr std::size_t most_fixed_replicas = 10'000;

// A name such as 1 or no needs quotes, because YAML takes it for a number or a truth value.
std::string name_in_yaml(const std::string& name) {
  static const std::set<std::string> words{"true", "false", "yes", "no", "on", "off", "null"};
  return name.find_first_of("0123456789") == 0 || words.contains(lowered(name)) ? '"' + name + '"' : name;
}

std::string names_of(std::vector<std::string> zones) {
  std::transform(zones.begin(), zones.end(), zones.begin(), name_in_yaml);
  return with_commas(zones);
}

// The pool that was added for the nodes of the secondary storage has their volumes as its disks.
bool has_storage_volumes(const ImportedPool& pool, const Deployment& deployment) {
  return pool.name == "storage" && pool.use == PoolUse::others && pool.disk_bytes.value && deployment.storage_disk_bytes.value;
}

const ImportedSetting* find_key(const Deployment& deployment, std::string_view key) {
  const auto found = std::find_if(deployment.settings.begin(), deployment.settings.end(), [&](const ImportedSetting& one) { return one.key == key; });
  return found == deployment.settings.end() ? nullptr : &*found;
}

bool has_brokers_or_controllers(const ImportedPool& pool, const Deployment& deployment) {
  const ImportedSetting* of_controllers = find_key(deployment, "cluster.controllers.nodePool");
  return pool.use == PoolUse::brokers || (of_controllers != nullptr && of_controllers->value.value == pool.name);
}

void write_topology(const Deployment& deployment, Page& page) {
  page.line("topology:");
  page.line("  regions:");
  for (const auto& region : deployment.regions)
    page.line("    - {name: " + name_in_yaml(region.name) + ", zones: [" + names_of(region.zones) + "]}", deployment.regions_how, deployment.regions_place);
  if (!deployment.assumed_regions.empty())
    page.line("  assumedRegions: [" + names_of(deployment.assumed_regions) + ']',
              assumed("the distances between these regions never rule out a design (--region)"));
  page.line("  nodePools:");
  for (const auto& pool : deployment.pools) {
    page.line("    " + pool.name + ":");
    page.line("      zones: " + (pool.zones.size() == 1 ? pool.zones.front() : '[' + with_commas(pool.zones) + ']'));
    page.line("      nodes: " + std::to_string(pool.nodes), pool.nodes_how, pool.nodes_place);
    if (!pool.type.value.empty()) page.line("      type: " + name_in_yaml(pool.type.value), pool.type.how, pool.type.place);
    if (pool.cores > 0) {
      page.line("      cores: " + std::to_string(pool.cores), pool.type.how);
      page.line("      memory: " + size_text(pool.memory_bytes), pool.type.how);
    }
    page.line("      disk:");
    const bool is_storage = has_storage_volumes(pool, deployment);
    const auto& type = is_storage && deployment.storage_disk_type.is_given ? deployment.storage_disk_type : deployment.disk_type;
    page.line("        type: " + type.value, type.how, type.place);
    const auto& disk = is_storage ? deployment.storage_disk_bytes : pool.disk_bytes.value ? pool.disk_bytes : deployment.disk_bytes;
    page.line("        size: " + size_text(disk.value.value_or(0x1p35)), disk.how, disk.place);
    if (&disk == &deployment.disk_bytes && deployment.volumes > 1)
      page.line(fmt::format("        volumes: {}", deployment.volumes), disk.how, disk.place);
    if (const Said<std::string>& lifetime = deployment.lifetime; !lifetime.value.empty() && has_brokers_or_controllers(pool, deployment))
      page.line("        lifetime: " + lifetime.value, lifetime.how, lifetime.place);
  }
}

// Writes the settings below a path such as "cluster.", each level on a line of its own.
void write_settings(const Deployment& deployment, const std::string& above, const std::string& indent, Page& page) {
  std::set<std::string> written;
  for (const auto& [key, value] : deployment.settings) {
    if (!key.starts_with(above)) continue;
    const std::size_t dot = key.find('.', above.size());
    const std::string name = key.substr(above.size(), dot - above.size());
    if (!written.insert(name).second) continue;
    if (dot == std::string::npos) {
      page.line(indent + name + ": " + value.value, value.how, value.place);
      continue;
    }
    page.line(indent + name + ':', {}, value.place);
    write_settings(deployment, above + name + '.', indent + "  ", page);
  }
}

bool lists_replicas(const Deployment& deployment, const Layout& layout) {
  const auto is_placement = [](const ImportedSetting& setting) { return setting.key.starts_with("cluster.placement"); };
  if (std::any_of(deployment.settings.begin(), deployment.settings.end(), is_placement)) return false;
  return !layout.number_of.empty() || !deployment.replicas.value.empty();
}

void write_placement(const Deployment& deployment, const Layout& layout, Page& page) {
  const auto number_of = [&](int broker) { return layout.number_of.empty() ? broker : layout.number_of[static_cast<std::size_t>(broker)]; };
  page.line("  placement:",
            deployment.replicas.value.empty()
                ? "no placement rule matches this layout. The comment after each partition lists Zeebe's ids of its brokers"
                : deployment.replicas.how,
            deployment.replicas.place);
  page.line("    fixed:");
  for (std::size_t p = 0; p < layout.partitions.size(); ++p) {
    std::string replicas, numbers;
    for (const auto& replica : layout.partitions[p]) {
      replicas += (replicas.empty() ? "" : ", ") + ("{broker: " + std::to_string(number_of(replica.broker))) +
                  ", priority: " + std::to_string(replica.priority) + '}';
      numbers += (numbers.empty() ? "" : ", ") + std::to_string(replica.broker);
    }
    page.line("      - {partition: " + std::to_string(p + 1) + ", replicas: [" + replicas + "]}", numbers);
  }
}

void write_resources(const Deployment& deployment, Page& page) {
  const auto how = [&](const Place& place, const std::string& key) {
    if (place.file.empty() && !deployment.defaults.empty()) return deployment.defaults + ": " + key;
    return place.file.empty() ? key : basename_of(place.file) + ':' + std::to_string(place.line) + ' ' + key;
  };
  if (deployment.cpu.value || !deployment.memory.empty() || !deployment.requests.empty()) page.line("  resources:");
  if (deployment.cpu.value) page.line("    cpu: " + cores_text(*deployment.cpu.value), deployment.cpu.how, deployment.cpu.place);
  if (const Place& place = deployment.memory_place; !deployment.memory.empty())
    page.line("    memory: " + deployment.memory, how(place, "resources.limits.memory"), place);
  if (const auto& heap = deployment.heap_bytes; heap.value) page.line("    heap: " + size_text(*heap.value), heap.how, heap.place);
  if (const Place& place = deployment.requests_place; !deployment.requests.empty())
    page.line("    " + deployment.requests.text(), how(place, "resources.requests"), place);
}

void write_cluster(const Deployment& deployment, const Layout& layout, Page& page) {
  const auto whole = [&](const char* key, const Said<int>& said) {
    page.line(std::string("  ") + key + ": " + std::to_string(said.value), said.how, said.place);
  };
  page.line("cluster:");
  page.line("  profile: " + deployment.profile.value, deployment.profile.how, deployment.profile.place);
  if (deployment.pools.size() > 1) {
    std::vector<std::string> names;
    for (const auto& pool : deployment.pools)
      if (pool.use == PoolUse::brokers) names.push_back(pool.name);
    page.line("  nodePool: " + (names.size() == 1 ? names.front() : '[' + with_commas(names) + ']'));
  }
  whole("brokers", deployment.brokers);
  whole("partitions", deployment.partitions);
  whole("replication", deployment.replication);
  page.line(std::string("  spread: ") + (layout.spread == Spread::zone        ? "zone"
                                         : layout.spread == Spread::node      ? "node"
                                         : layout.spread == Spread::scheduler ? "scheduler"
                                                                              : "none"),
            deployment.spread.how, deployment.spread.place);
  if (lists_replicas(deployment, layout)) write_placement(deployment, layout, page);
  if (!deployment.compression.value.empty())
    page.line("  compression: " + deployment.compression.value, deployment.compression.how, deployment.compression.place);
  write_resources(deployment, page);
  write_settings(deployment, "cluster.", "  ", page);
  if (!deployment.topic_lines.empty()) page.line("  topics:");
  for (const Said<std::string>& topic : deployment.topic_lines) page.line("    - " + topic.value, topic.how, topic.place);
  if (find_key(deployment, "cluster.load") == nullptr)
    page.line("  load: {processInstances: 10/s, payload: 0.5KiB, assumed: 10/s}",
              assumed("the files do not describe the load, so replace this with your own"));
  write_components(deployment, page);
}

void write_operations(const Deployment& deployment, Page& page) {
  page.line("operations:");
  page.line("  platform: " + deployment.platform.value, deployment.platform.how, deployment.platform.place);
  if (const auto& most = deployment.max_unavailable; most.value) page.line("  maxUnavailable: " + std::to_string(*most.value), most.how, most.place);
  write_settings(deployment, "operations.", "  ", page);
}

void write_costs(const Deployment& deployment, Page& page) {
  const auto& pools = deployment.pools;
  const bool has_spot = std::any_of(pools.begin(), pools.end(), [](const ImportedPool& pool) { return pool.is_spot.value; });
  const auto& size = deployment.storage_disk_bytes;
  const bool has_volumes =
      size.value && std::none_of(pools.begin(), pools.end(), [&](const ImportedPool& pool) { return has_storage_volumes(pool, deployment); });
  if (has_spot || has_volumes) page.line("costs:");
  if (has_spot) page.line("  pools:");
  for (const auto& pool : pools)
    if (pool.is_spot.value) page.line("    " + pool.name + ": {purchase: spot}", pool.is_spot.how, pool.is_spot.place);
  if (!has_volumes) return;
  const auto& type = deployment.storage_disk_type;
  page.line("  secondaryStorage:");
  page.line("    disk:");
  page.line("      type: " + type.value, type.how, type.place);
  page.line("      size: " + size_text(*size.value), size.how, size.place);
}

// The size of the history needs known disks, and a load or a number of instances from the user. An alarm must not rest on the assumed load.
void settle_history(Deployment& deployment) {
  const bool has_load = deployment.is_load_given || find_key(deployment, "cluster.load") != nullptr;
  const bool has_retention = find_key(deployment, "cluster.history.retention") != nullptr;
  const bool has_disks = deployment.storage_disk_bytes.value.has_value();
  if (has_load || !has_disks || !has_retention)
    std::erase_if(deployment.settings, [](const ImportedSetting& setting) { return setting.key == "cluster.history.instancesPerDay"; });
  if (has_disks && has_load && !has_retention)
    set_key(deployment, "cluster.history.retention", {"unlimited", assumed("the files set no retention, and Camunda deletes nothing by default")});
  if (has_disks && (has_load || find_key(deployment, "cluster.history.instancesPerDay") != nullptr)) return;
  const auto is_history = [](const ImportedSetting& setting) { return setting.key.starts_with("cluster.history."); };
  for (const ImportedSetting& setting : deployment.settings)
    if (is_history(setting))
      deployment.unread.push_back({"the " + setting.key.substr(setting.key.rfind('.') + 1) + " of the history", setting.value.value,
                                   setting.value.place, has_disks ? "give the load" : "", Bearing::small});
  std::erase_if(deployment.settings, is_history);
}

// The effect of an index without a replica is known only if the nodes of the storage are.
void settle_index_replicas(Deployment& deployment) {
  const auto storage = std::ranges::find(deployment.components, "secondaryStorage", &ImportedComponent::name);
  if (storage == deployment.components.end() || !storage->on || !storage->runs.empty() || storage->kind == "rdbms") return;
  const auto is_of_replicas = [](const UnreadSetting& setting) {
    const std::string name = flat_name(setting.name);
    return setting.value == "0" && (name.ends_with("numberofreplicas") || name.ends_with("indexreplicas"));
  };
  const auto found = std::ranges::find_if(deployment.unread, is_of_replicas);
  if (found == deployment.unread.end()) return;
  storage->lacks_replicas = {true, "the number of replicas of an index is 0", found->place, true};
  std::erase_if(deployment.unread, is_of_replicas);
}

void settle_disk_shares(Deployment& deployment) {
  for (const auto& [key, share] : deployment.disk_shares) {
    const long long bytes = std::llround(share.value * deployment.disk_bytes.value.value_or(0x1p35));
    set_key(deployment, key, {std::to_string(bytes) + 'B', share.how, share.place, share.is_given});
  }
}

// A single broker has no other one to wait for.
void settle_start(Deployment& deployment) {
  if (const auto& probe = deployment.probe_s; probe.value)
    set_key(deployment, "cluster.start.probe", {std::to_string(*probe.value) + 's', probe.how, probe.place, probe.is_given});
  if (deployment.brokers.value == 1)
    std::erase_if(deployment.settings, [](const ImportedSetting& setting) { return setting.key.starts_with("cluster.start.ready"); });
}

std::string file_and_line_of(const Place& place) { return place.file.empty() ? "" : fmt::format("{}:{}", basename_of(place.file), place.line); }

// A mistyped name can lack a part that is safe to show, and the scenario accepts no empty entry.
std::string name_of_unread(const UnreadSetting& setting) {
  const std::string name = shown_name(setting.name, 120);
  return name.empty() ? "a setting with a malformed name" : name;
}

// Only names are written, because a value may be a secret.
void write_unread(Deployment& deployment, Page& page) {
  const auto is_large = [](const UnreadSetting& setting) { return setting.bearing == Bearing::large; };
  if (!deployment.missing.empty() || std::ranges::any_of(deployment.unread, is_large))
    page.line("unread:", "These settings leave the verdict undecided. Remove each one when you have dealt with it.");
  for (const Error& missing : deployment.missing) page.line("  - " + json_text("the values that " + file_and_line_of(missing.place) + " refers to"));
  for (const UnreadSetting& setting : deployment.unread) {
    if (!is_large(setting)) continue;
    const std::string what = name_of_unread(setting);
    page.line("  - " + json_text(what), file_and_line_of(setting.place), setting.place);
    const std::string advice = setting.advice.empty() ? "" : "; " + setting.advice;
    deployment.warnings.push_back({setting.place, fmt::format("{} is not read{}", what, advice)});
  }
  if (std::ranges::all_of(deployment.unread, is_large)) return;
  page.line("", "These settings were not read, so the results do not reflect them:");
  for (const UnreadSetting& setting : deployment.unread) {
    if (is_large(setting)) continue;
    const std::string where = setting.place.file.empty() ? "" : file_and_line_of(setting.place) + ' ';
    page.line("", fmt::format("  {}{}", where, name_of_unread(setting)), setting.place);
  }
}

}  // namespace

std::string Page::text() const {
  std::string out;
  for (const Line& line : lines_) {
    std::string text = line.text;
    if (!line.comment.empty()) {
      if (!text.empty()) text.resize(std::max(text.size() + 2, comment_column), ' ');
      text += "# " + line.comment.text();
    }
    out += text + '\n';
  }
  return out;
}

std::vector<Place> Page::sources() const {
  std::vector<Place> places;
  places.reserve(lines_.size());
  for (const Line& line : lines_) places.push_back(line.source);
  return places;
}

std::vector<How> Page::comments() const {
  std::vector<How> all;
  all.reserve(lines_.size());
  for (const Line& line : lines_) all.push_back(line.comment);
  return all;
}

void set_key(Deployment& deployment, const std::string& key, Said<std::string> value) {
  std::erase_if(deployment.settings,
                [&](const ImportedSetting& old) { return old.key == key || old.key.starts_with(key + '.') || key.starts_with(old.key + '.'); });
  deployment.settings.push_back({key, std::move(value)});
}

std::string ImportedRequests::text() const {
  std::vector<std::string> parts;
  if (cpu) parts.push_back("cpu: " + cores_text(*cpu));
  if (memory_bytes) parts.push_back("memory: " + size_text(*memory_bytes));
  return "requests: {" + with_commas(parts) + '}';
}

Resources ImportedRequests::over(const Resources& usual) const {
  return {cpu.value_or(usual.cpu), memory_bytes ? std::llround(*memory_bytes) : usual.memory_bytes};
}

const ServiceCatalog* services_of(const Deployment& deployment, const Catalogs& catalogs) {
  const ProfileEntry* entry = catalogs.profile(deployment.profile.value);
  return entry == nullptr ? nullptr : catalogs.services_of(entry->profile.name);
}

ImportedRequests read_requests(Asked& asked, const std::string& path, const Resources& usual) {
  Said<std::optional<double>> cpu, memory;
  asked.quantity(path + ".cpu", 0, 1024, "1000m or 1", cpu);
  asked.quantity(path + ".memory", 0, 1e15, "1500Mi or 4Gi", memory);
  if (cpu.value && std::abs(*cpu.value - usual.cpu) < 1e-6) cpu.value.reset();
  if (memory.value && std::llround(*memory.value) == usual.memory_bytes) memory.value.reset();
  return {cpu.value, memory.value};
}

void take_compression(const Node& value, const std::string& how, Deployment& deployment) {
  const std::string word = lowered(value.text);
  if (word == "gzip" || word == "snappy")
    deployment.compression = {word, how, value.place, true};
  else if (word != "none" && !word.empty())
    deployment.warnings.push_back({value.place, "the compression '" + first_word(value.text) + "' is not NONE, GZIP or SNAPPY, so it is ignored"});
}

void warn_of_replication(Deployment& deployment, const std::string& key) {
  const auto& replication = deployment.replication;
  if (replication.value == 2)
    deployment.warnings.push_back(
        {replication.place,
         key + " 2: both replicas must be up, so a partition stops twice as often as with 1 replica. With 3 replicas, it survives the loss of one"});
  if (replication.value == 1 && deployment.brokers.value > 1)
    deployment.warnings.push_back({replication.place, key + " 1: if a broker fails, its partitions stop. If its disk fails, their data is lost"});
}

Result<ImportedScenario> imported_scenario(Deployment& deployment) {
  settle_history(deployment);
  settle_index_replicas(deployment);
  settle_disk_shares(deployment);
  settle_start(deployment);
  const Layout layout = layout_of(deployment);
  const Errors more = warnings_of(layout, deployment);
  deployment.warnings.insert(deployment.warnings.end(), more.begin(), more.end());
  const auto replicas = static_cast<std::size_t>(deployment.partitions.value) * static_cast<std::size_t>(deployment.replication.value);
  if (lists_replicas(deployment, layout) && replicas > most_fixed_replicas)
    return fail(deployment.partitions.place, std::to_string(replicas) + " replicas are placed in a way that no placement rule describes; at most " +
                                                 std::to_string(most_fixed_replicas) + " can be listed individually");
  Page page;
  page.line("", deployment.origin);
  page.line("",
            "Each comment gives the source of its value, and 'assumed' marks a guess. To see all values, run: nines validate THIS-FILE --explain");
  page.line("apiVersion: nines/v1");
  page.line("kind: Scenario");
  page.line("metadata:");
  page.line("  name: imported");
  page.line("  question: \"How many nines does this deployment have, and what takes them?\"");
  // Azure publishes round trips between its regions.
  const bool has_distances = deployment.prices.value == "azure" && deployment.regions.size() > 1;
  page.line("catalogs: {prices: " + deployment.prices.value + (has_distances ? ", distances: azure}" : "}"), deployment.prices.how);
  write_topology(deployment, page);
  write_cluster(deployment, layout, page);
  write_management(deployment, page);
  write_operations(deployment, page);
  write_costs(deployment, page);
  if (deployment.loses_disk.value) {
    page.line("faults:");
    page.line("  node-replacement: {effect: replace}", deployment.loses_disk.how + ": the data is lost with the node", deployment.loses_disk.place);
  }
  write_unread(deployment, page);
  return ImportedScenario{page.text(), page.sources(), page.comments()};
}

}  // namespace nines::scenarios
