#include "scenarios/reader/schema/resolve/sites.hpp"

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace nines::scenarios {
namespace {

// An assumption: light in a fibre needs 1 ms for 100 km and back, and the halls of a site are much closer.
constexpr Duration least_trip_between_sites = 1ms;

std::string_view hall_name(const Zone& zone) { return std::string_view(zone.name).substr(zone.name.find('/') + 1); }

// The runs of letters and of digits in a name, in lower case: "dc", "1", "a" for "DC1-a".
std::vector<std::string> name_parts(std::string_view name) {
  const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
  std::vector<std::string> parts{""};
  for (const char c : name) {
    const bool is_separator = c == '-' || c == '_' || c == '.';
    if (!parts.back().empty() && (is_separator || is_digit(c) != is_digit(parts.back().back()))) parts.emplace_back();
    if (!is_separator) parts.back() += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  }
  return parts;
}

// The data centre that a zone's name refers to: "dc 1" for "dc1-hall-a". Empty if it refers to none.
std::string site_in_name(std::string_view name) {
  static const std::set<std::string> sites{"dc", "rz", "site", "datacenter", "datacentre", "center", "centre", "colo"}, halls{"hall", "room"};
  const std::vector<std::string> parts = name_parts(name);
  for (std::size_t i = 0; i < parts.size(); ++i) {
    const std::string& part = parts[i];
    const bool has_letter = !part.empty() && sites.contains(part.substr(0, part.size() - 1)) && part.back() >= 'a' && part.back() <= 'f';
    if (!sites.contains(part) && !has_letter) continue;
    const bool is_numbered = !has_letter && i + 1 < parts.size() && !halls.contains(parts[i + 1]);
    return fmt::format("{}", fmt::join(parts.begin(), parts.begin() + static_cast<std::ptrdiff_t>(i + (is_numbered ? 2 : 1)), " "));
  }
  return {};
}

// Why two zones of the region seem to be separate data centres. Empty if none do.
std::string sign_of_sites(const Region& region, const Topology& topology) {
  const Zone* first = nullptr;
  for (const Zone& zone : region.zones) {
    const std::string site = site_in_name(hall_name(zone));
    if (site.empty()) continue;
    if (first == nullptr) first = &zone;
    if (site != site_in_name(hall_name(*first)))
      return fmt::format("the zones '{}' and '{}' are named like separate data centres", hall_name(*first), hall_name(zone));
  }
  const std::string prefix = region.name + '/';
  for (const topology::LinkBetween& link : topology.between) {
    const Duration trip = 2 * (link.law.minimum + link.law.jitter_median);
    if (link.from.starts_with(prefix) && link.to.starts_with(prefix) && trip >= least_trip_between_sites)
      return fmt::format("the zones '{}' and '{}' are {:.3g} ms apart, like separate data centres", link.from, link.to, 1e3 * seconds(trip));
  }
  return {};
}

}  // namespace

void warn_of_sites_as_zones(const Node& root, const Scenario& scenario, Context& context) {
  if (scenario.catalogs.faults != "on-prem") return;
  const Node& written = *root.find("topology")->find("regions");
  for (std::size_t r = 0; r < scenario.topology.regions.size(); ++r) {
    const Region& region = scenario.topology.regions[r];
    const std::string sign = sign_of_sites(region, scenario.topology);
    if (sign.empty()) continue;
    context.warning(
        r < written.items.size() ? written.items[r].place : written.place,
        sign + ", but the catalogue on-prem treats them as halls of one site, which can fail together" +
            as_hint(". Write the sites as "
                    "'regions: [{name: dc1, zones: [hall]}, {name: dc2, zones: [hall]}]', with the round trips under topology.distances"));
  }
}

}  // namespace nines::scenarios
