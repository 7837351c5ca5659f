// Writes the design space as a sweep. Each point is the same scenario as the file of its design.
#include <algorithm>
#include <functional>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "analysis/report/words.hpp"
#include "models/base/check.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "scenarios/reader/text/node.hpp"
#include "sim/commands/advise/choices.hpp"
#include "sim/commands/advise/file_keys.hpp"
#include "sim/commands/advise/installation.hpp"
#include "sim/commands/advise/locations.hpp"

namespace nines::scenarios {
namespace {

// An axis of the sweep: a path and its values, on several lines.
std::string axis(const std::string& indent, const std::string& path, std::size_t count, const std::function<std::string(std::size_t)>& value) {
  constexpr std::size_t columns = 120;
  std::string text, line = indent + path + ": [";
  for (std::size_t i = 0; i < count; ++i) {
    if (line.size() > columns) {
      text += line + '\n';
      line = indent + "  ";
    }
    line += value(i);
    if (i + 1 < count) line += ", ";
  }
  return text + line + "]\n";
}

// The settings that turn any design into this one.
std::vector<Setting> settings_of_point(const Needs& needs, const Offer& offer, const Choices& choices, const Design& design) {
  if (needs.start) return all_settings_of(needs, design);
  std::vector<Setting> all = settings_of(Start{.text = {}, .file = {}, .cluster = "cluster", .pool = "topology.nodePools.brokers", .zones = {}}, design);
  all.insert(all.begin(), {"topology.regions", regions_value(design.site)});
  const auto file = parse_yaml(scenario_text(needs, offer, design), "design.yaml");
  SIM_CHECK(file.has_value(), "the file of a design is YAML");
  // These sections come first, so that the single values above remain values of the sweep.
  const bool has_timeouts = std::any_of(choices.sites.begin(), choices.sites.end(), [](const Site& site) { return site.election_timeout > 0s; });
  const bool has_priorities = std::ranges::any_of(choices.sites, [&](const Site& site) { return has_leading_region(needs, site); });
  const bool buys_throughput = std::ranges::any_of(choices.layouts, [](const Arrangement& layout) { return layout.disk_bytes_per_s > 0; });
  if (design.installation != nullptr || design.site.is_own || design.state_bytes > 0 || has_timeouts || has_priorities || buys_throughput) {
    const Node& topology = *file->find("topology");
    const Node* distances = topology.find("distances");
    all.insert(all.begin(), {{"topology.nodePools", topology.find("nodePools")->written()}, {"cluster", file->find("cluster")->written()}});
    if (design.site.is_own) all.push_back({"topology.distances", distances == nullptr ? "[]" : distances->written()});
    if (const Node* management = file->find("management")) all.push_back({"management", management->written()});
  }
  if (const Node* rules = file->find("cluster")->find("inSync")) all.push_back({"cluster.inSync", rules->written()});
  for (const char* section : {"operations", "costs"}) {
    const Node* value = file->find(section);
    all.push_back({section, value == nullptr ? "{}" : value->written()});
  }
  all.push_back({"operations.failover", design.site.fails_over() ? "{}" : "off"});
  return all;
}

std::string layout_label(const Choices& choices, const Arrangement& layout) {
  const Site& site = choices.sites[layout.site];
  const auto count = [](int number, const char* one, const char* many) { return analysis::number_of(static_cast<std::size_t>(number), one, many); };
  constexpr std::size_t longest_place = 44;  // A label may have 100 bytes.
  const std::string place = site.has_standby() && !site.is_own ? count(static_cast<int>(site.zones()), "zone", "zones") + " and " + site_words(site)
                            : site.is_own || site.words().size() > longest_place ? site_words(site)
                                                                                 : site.words();
  const bool has_only_programs = layout.installation && !choices.installations[*layout.installation]->shares_machines();
  const std::string cores = layout.resources.cpu > 0 ? fmt::format(", {:g} {}", layout.resources.cpu, has_only_programs ? "vCPU" : "shared cores") : "";
  return fmt::format("\"{}, {}, {}, {}{}\"", place, count(layout.brokers, "broker", "brokers"), count(layout.partitions, "partition", "partitions"),
                     count(layout.copies, "replica", "replicas"), cores);
}

}  // namespace

std::string sweep_text(const Needs& needs, const Offer& offer, const Choices& choices) {
  std::vector<std::vector<Setting>> by_layout;
  for (std::uint64_t design = 0; design < choices.designs(); design += choices.machines.size() * choices.disks.size())
    by_layout.push_back(settings_of_point(needs, offer, choices, choices.design(design)));
  const std::string indent(8, ' ');
  const Design first = choices.design(0);
  std::string layouts, machines, disks;
  for (std::size_t k = 0; k < by_layout.front().size(); ++k) {
    const Setting& setting = by_layout.front()[k];
    if (!setting.path.ends_with(".type"))
      layouts += axis(indent, setting.path, by_layout.size(), [&](std::size_t i) { return by_layout[i][k].value; });
    else if (setting.value == first.machine)
      machines += axis(indent, setting.path, choices.machines.size(), [&](std::size_t i) { return choices.machines[i]; });
    else
      disks += axis(indent, setting.path, choices.disks.size(), [&](std::size_t i) { return choices.disks[i]; });
  }
  layouts += axis("      ", "labels", by_layout.size(), [&](std::size_t i) { return layout_label(choices, choices.layouts[i]); });
  return fmt::format(
      "{}\nsweep:\n  method: adaptive\n  axes:\n    layout:\n      zip:\n{}    machine type:\n      zip:\n{}    disk type:\n      zip:\n{}",
      scenario_text(needs, offer, first), layouts, machines, disks);
}

}  // namespace nines::scenarios
