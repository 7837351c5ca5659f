#include "sim/commands/advise/detail/premises.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/catalog/hardware.hpp"
#include "scenarios/reader/text/decode.hpp"
#include "scenarios/reader/text/money.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t most_sites = 3, most_own_machines = 50;

using RoundTripTime = Time<1000, 10'000'000'000>;

struct SiteRequirement {
  Written<std::string> name;
  Written<int> halls;
  Written<bool> small;
};
struct TripRequirement {
  Written<std::vector<Written<std::string>>> between;
  Written<Duration> rtt;
};
struct MachineRequirement {
  Written<std::string> name;
  Written<int> cores;
  Written<std::int64_t> memory, disk;
  Written<double> speed;
  Written<cost::Money> price;
};

}  // namespace

template <>
struct Table<SiteRequirement> {
  static const char* name() { return "site"; }
  static Fields<SiteRequirement> fields() {
    static constexpr Field<SiteRequirement> all[]{
        optional_field<Integer<1, 9>, &SiteRequirement::halls>("halls", "Rooms with their own power and cooling. Default: 1."),
        optional_field<Flag, &SiteRequirement::small>("small", "The site hosts only one broker."),
    };
    return all;
  }
};

template <>
struct Table<TripRequirement> {
  static const char* name() { return "roundTripBetweenSites"; }
  static Fields<TripRequirement> fields() {
    static constexpr Field<TripRequirement> all[]{
        required<List<Sited<Name>, 2>, &TripRequirement::between>("between", "Two sites, such as [berlin, hamburg]."),
        required<RoundTripTime, &TripRequirement::rtt>("rtt", "The typical round-trip time, such as 6ms."),
    };
    return all;
  }
};

template <>
struct Table<MachineRequirement> {
  static const char* name() { return "machineOnOffer"; }
  static Fields<MachineRequirement> fields() {
    using D = MachineRequirement;
    static constexpr Field<D> all[]{
        required<Integer<1, 1024>, &D::cores>("cores", "Its vCPUs, or hardware threads."),
        required<Bytes, &D::memory>("memory", "Its memory, such as 16GiB."),
        required<MonthlyPrice, &D::price>("price", "Its price, such as 250 EUR/month."),
        optional_field<Bytes, &D::disk>("disk", "The largest disk that it can have. Default: any."),
        optional_field<Real<10, 100'000>, &D::speed>("speed", "The speed of a vCPU, relative to that of an m6i."),
    };
    return all;
  }
};

namespace {

// Sites may be listed by their names alone, or have no properties.
Node as_map_of_sites(Node node) {
  if (node.kind == Node::Kind::scalar) node.items = {node};
  for (const Node& item : node.items) node.entries.push_back({item.text, item.place, Node{.place = item.place, .entries = {}}});
  node.items.clear();
  node.kind = Node::Kind::map;
  for (Node::Entry& entry : node.entries)
    if (entry.value.kind == Node::Kind::missing) entry.value.kind = Node::Kind::map;
  return node;
}

}  // namespace

std::optional<Duration> Premises::round_trip(const std::string& from, const std::string& to) const {
  for (const Trip& trip : trips)
    if (trip.from.empty() || std::minmax(trip.from, trip.to) == std::minmax(from, to)) return trip.round_trip;
  return std::nullopt;
}

Errors read_sites(const Node& node, Premises& premises) {
  Context context;
  std::vector<SiteRequirement> written;
  const Node sites = as_map_of_sites(node);
  if (!Named<Object<SiteRequirement>>::read(sites, written, context)) return context.finish();
  const auto small = static_cast<std::size_t>(std::count_if(written.begin(), written.end(), [](const SiteRequirement& one) { return *one.small; }));
  if (written.empty() || written.size() > most_sites)
    context.error(node.place, "name one, two or three sites, such as {berlin: {halls: 2}, hamburg: {}, leipzig: {small: true}}");
  else if (small > 0 && (small > 1 || written.size() < most_sites))
    context.error(node.place, "only the third of three sites can be small");
  premises.sites.clear();
  for (const SiteRequirement& one : written) premises.sites.push_back({*one.name, one.halls.ok ? *one.halls : 1, *one.small});
  std::stable_partition(premises.sites.begin(), premises.sites.end(), [](const Premises::DataCentre& site) { return !site.is_small; });
  premises.sites_text = sites.written();
  return context.finish();
}

Errors read_round_trips(const Node& node, Premises& premises) {
  Context context;
  premises.trips.clear();
  premises.trips_text = node.written();
  if (node.kind == Node::Kind::scalar) {
    RoundTripTime::read(node, premises.trips.emplace_back().round_trip, context);
    return context.finish();
  }
  std::vector<TripRequirement> written;
  if (node.kind != Node::Kind::list)
    context.error(node.place, "expected one time for all pairs of sites, such as 6ms, or a list such as [{between: [berlin, hamburg], rtt: 6ms}]");
  else if (List<Object<TripRequirement>, 1>::read(node, written, context))
    for (const TripRequirement& one : written) {
      const auto& ends = *one.between;
      if (ends.size() != 2 || *ends[0] == *ends[1])
        context.error(one.between.place, "a round trip must be between two different sites");
      else if (premises.round_trip(*ends[0], *ends[1]))
        context.error(one.between.place, "this round trip is given twice");
      premises.trips.push_back({*ends[0], *ends[1], *one.rtt, one.between.place});
    }
  return context.finish();
}

Errors read_machines(const Node& node, Premises& premises) {
  Context context;
  std::vector<MachineRequirement> written;
  if (node.kind != Node::Kind::map || node.entries.empty() || node.entries.size() > most_own_machines)
    context.error(node.place, "expected up to 50 machines by name, such as {small: {cores: 4, memory: 16GiB, price: 120 EUR/month}}");
  else if (Named<Object<MachineRequirement>>::read(node, written, context))
    premises.machines.clear();
  if (context.error_count() > 0) return context.finish();
  for (const MachineRequirement& one : written) {
    if (*one.memory < (1 << 30)) context.error(one.memory.place, "expected at least 1GiB of memory");
    if (one.price->currency != written.front().price->currency)
      context.error(one.price.place, "give all prices in " + written.front().price->currency);
    const MachineType type = own_machine_type(*one.name, {static_cast<double>(*one.cores), *one.memory}, *one.speed);
    premises.machines.push_back({{type, *one.price}, *one.disk, one.speed.ok});
  }
  premises.machines_text = node.written();
  return context.finish();
}

Errors read_disk_price(const Node& node, Premises& premises) {
  Context context;
  MonthlyPrice::read(node, premises.disk_price.emplace(), context);
  return context.finish();
}

Result<void> check_premises(const Premises& premises) {
  if (premises.sites.empty()) {
    if (premises.machines.empty() && premises.trips.empty() && !premises.disk_price) return {};
    return fail(Place{}, "machines, round trips and the disk price describe your own data centres, but 'sites' is missing");
  }
  Errors errors;
  if (premises.machines.empty())
    errors.push_back({Place{}, "'machines' is missing. For example: machines: {small: {cores: 4, memory: 16GiB, price: 120 EUR/month}}"});
  std::vector<std::string> names;
  names.reserve(premises.sites.size());
  for (const Premises::DataCentre& site : premises.sites) names.push_back(site.name);
  for (const Premises::Trip& trip : premises.trips)
    for (const std::string& end : {trip.from, trip.to})
      if (!end.empty() && std::find(names.begin(), names.end(), end) == names.end())
        errors.push_back({trip.place, fmt::format("there is no site '{}'{}", end, did_you_mean(end, names))});
  for (std::size_t b = 0; b < names.size() && errors.empty(); ++b)
    for (std::size_t a = 0; a < b; ++a)
      if (!premises.round_trip(names[a], names[b]))
        errors.push_back(
            {premises.trips.empty() ? Place{} : premises.trips.back().place,
             fmt::format("a round trip is missing. Under 'round-trips', add {{between: [{}, {}], rtt: 5ms}} with your own round-trip time", names[a], names[b])});
  if (!errors.empty()) return fail(std::move(errors));
  return {};
}

}  // namespace nines::scenarios
