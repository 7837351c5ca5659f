#include "models/services/writer.hpp"

#include <algorithm>
#include <set>
#include <tuple>

namespace nines::services {
namespace {

using failure::Scope;

std::optional<Writer::Failover> failover_from(const Writer& writer, const failure::Element& place) {
  if (failure::is_link(place.scope)) return std::ranges::count(writer.cut_links, place) > 0 ? std::optional(Writer::Failover{}) : std::nullopt;
  if (place.scope == Scope::zone && place.a == writer.zone.value) return writer.from_zone;
  if (place.scope == Scope::region && place.a == writer.region.value) return writer.from_region;
  const bool is_host = (place.scope == Scope::node && writer.node.exists() && place.a == writer.node.value) ||
                       (place.scope == Scope::rack && writer.rack.exists() && place.a == writer.rack.value);
  return is_host ? std::optional(writer.from_node) : std::nullopt;
}

// Faults of one place that overlap are one loss of the writer.
void add_writer_outages(const Writer& writer, const failure::Element& place, std::span<const failure::Change> changes, Instant horizon,
                        std::vector<WriterOutage>& all) {
  struct Step {
    Instant at;
    int sign = 0;
    std::uint16_t mode = 0;
  };
  std::vector<Step> steps;
  Duration longest{0};
  for (const failure::Change& change : changes) {
    if (change.element != place) continue;
    const Duration stop = longest_stop(writer, place, change.effect);
    if (stop <= 0ns) continue;
    longest = stop;
    if (change.stage == failure::Stage::begin) steps.push_back({change.at, 1, change.mode});
    // The database does not wait for the start of the brokers.
    if (change.stage == failure::Stage::end) steps.push_back({change.at - change.start.counts(), -1});
  }
  const auto is_earlier = [](const Step& a, const Step& b) { return std::tie(a.at, b.sign) < std::tie(b.at, a.sign); };
  std::ranges::stable_sort(steps, is_earlier);
  int faults = 0;
  for (const Step& step : steps) {
    if (step.at >= horizon) break;
    if (step.sign > 0 && faults++ == 0) all.push_back({step.at, longest < horizon - step.at ? step.at + longest : horizon, step.mode});
    if (step.sign < 0 && faults > 0 && --faults == 0) all.back().end = std::min(all.back().end, step.at);
  }
}

void add_needed(const Services& services, const Expression& expression, std::set<std::uint32_t>& needed) {
  if (expression.kind == Expression::Kind::component && needed.insert(expression.index).second)
    add_needed(services, services.components[expression.index].needs, needed);
  for (const Expression& part : expression.parts) add_needed(services, part, needed);
}

std::vector<const Writer*> writers_needed_by(const Services& services, std::size_t cluster) {
  std::set<std::uint32_t> needed;
  for (const Capability& capability : services.capabilities)
    if (capability.cluster == cluster) add_needed(services, capability.works, needed);
  std::vector<const Writer*> writers;
  for (const std::uint32_t component : needed)
    if (const Writer* writer = writer_of(services, component)) writers.push_back(writer);
  return writers;
}

}  // namespace

Duration longest_stop(const Writer& writer, const failure::Element& place, failure::Effect effect) {
  const std::optional<Writer::Failover> failover = failover_from(writer, place);
  const bool is_handed_over = place.scope == Scope::node && traits(effect).planned;
  if (!failover || !takes_away(effect) || is_handed_over) return 0ns;
  return failover->by == Writer::By::none ? Duration::max() : failover->takes;
}

std::vector<failure::Element> links_to(const Writer& writer, ZoneId zone, RegionId region) {
  std::vector<failure::Element> links;
  const auto add_pair = [&](Scope scope, std::uint32_t a, std::uint32_t b) {
    if (a != b) links.insert(links.end(), {{scope, a, b}, {scope, b, a}});
  };
  add_pair(Scope::zone_pair, writer.zone.value, zone.value);
  add_pair(Scope::region_pair, writer.region.value, region.value);
  if (region != writer.region) links.push_back({Scope::backbone, 0, 0});
  return links;
}

std::vector<WriterOutage> writer_outages(const Writer& writer, std::span<const failure::Change> changes, Instant horizon) {
  std::vector<WriterOutage> all;
  add_writer_outages(writer, {Scope::zone, writer.zone.value, 0}, changes, horizon, all);
  add_writer_outages(writer, {Scope::region, writer.region.value, 0}, changes, horizon, all);
  if (writer.node.exists()) add_writer_outages(writer, {Scope::node, writer.node.value, 0}, changes, horizon, all);
  if (writer.rack.exists()) add_writer_outages(writer, {Scope::rack, writer.rack.value, 0}, changes, horizon, all);
  for (const failure::Element& link : writer.cut_links) add_writer_outages(writer, link, changes, horizon, all);
  std::erase_if(all, [](const WriterOutage& one) { return one.end <= one.start; });
  return all;
}

const Writer* writer_of(const Services& services, std::uint32_t component) {
  const std::vector<std::uint32_t>& processes = services.components[component].processes;
  if (processes.empty()) return nullptr;
  const std::optional<Writer>& writer = services.processes[processes.front()].writer;
  return writer ? &*writer : nullptr;
}

std::string_view WriterLoss::how() const {
  if (by == Writer::By::none) return "until its writer is back";
  return by == Writer::By::hand ? "until operators promote a standby" : "until a standby takes over";
}

std::optional<WriterLoss> writer_loss(const Services& services, std::size_t cluster, std::span<const failure::Element> places, failure::Effect effect,
                                      Duration lasts) {
  std::optional<WriterLoss> longest;
  for (const Writer* writer : writers_needed_by(services, cluster))
    for (const failure::Element& place : places) {
      const Duration stop = longest_stop(*writer, place, effect), time = std::min(stop, lasts);
      if (time <= longest.value_or(WriterLoss{}).time) continue;
      const Writer::By by = failover_from(*writer, place).value_or(Writer::Failover{}).by;
      longest = WriterLoss{time, stop <= lasts ? by : Writer::By::none};
    }
  return longest;
}

bool has_writers(const Services& services) {
  return std::ranges::any_of(services.processes, [](const Process& one) { return one.writer.has_value(); });
}

}  // namespace nines::services
