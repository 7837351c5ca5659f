// Reads a catalogue of the kind Distances.
#include <algorithm>
#include <set>

#include "scenarios/reader/catalog/catalog_document.hpp"
#include "scenarios/reader/catalog/catalog_kinds.hpp"
#include "scenarios/reader/catalog/round_trip.hpp"

namespace nines::scenarios {
namespace {

// A round trip with its source.
struct CitedTrip {
  Written<Duration> p50, p99, max;
  Written<double> loss;
  Written<std::string> source;
};

struct CitedPair {
  Written<std::vector<Written<std::string>>> between;
  Written<Duration> p50, p99;
  Written<std::string> source;
};

struct CitedRule {
  Written<Duration> base, per_100_km;
  Written<std::string> source;
};

struct DistancesDocument {
  Written<std::string> api_version, kind;
  CatalogMetadata metadata;
  CitedTrip same_node, same_zone, same_region, other_region;
  CitedRule by_distance;
  std::vector<CitedPair> pairs;
};

RoundTrip to_trip(const CitedTrip& written, Context& context) {
  const RoundTripDocument document{.p50 = written.p50, .p99 = written.p99, .max = written.max, .loss = written.loss, .bandwidth = {}};
  return to_round_trip(document, context);
}

}  // namespace

template <>
struct Table<CitedTrip> {
  static const char* name() { return "citedTrip"; }
  static Fields<CitedTrip> fields() {
    static constexpr Field<CitedTrip> all[]{
        required<AnyTime, &CitedTrip::p50>("p50", "The median round trip."),
        required<AnyTime, &CitedTrip::p99>("p99", "The 99th percentile."),
        optional_field<AnyTime, &CitedTrip::max>("max", "The longest."),
        optional_field<Fraction, &CitedTrip::loss>("loss", "The probability that a packet is lost."),
        required<Text, &CitedTrip::source>("source", "Who measured it."),
    };
    return all;
  }
};

template <>
struct Table<CitedPair> {
  static const char* name() { return "citedPair"; }
  static Fields<CitedPair> fields() {
    static constexpr Field<CitedPair> all[]{
        required<List<Sited<Name>, 2>, &CitedPair::between>("between", "Two regions."),
        required<AnyTime, &CitedPair::p50>("p50", "The median round trip."),
        required<AnyTime, &CitedPair::p99>("p99", "The 99th percentile."),
        required<Text, &CitedPair::source>("source", "Who measured it."),
    };
    return all;
  }
};

template <>
struct Table<CitedRule> {
  static const char* name() { return "citedRule"; }
  static Fields<CitedRule> fields() {
    static constexpr Field<CitedRule> all[]{
        required<AnyTime, &CitedRule::base>("base", "The median round trip at a distance of 0."),
        required<AnyTime, &CitedRule::per_100_km>("per100km", "The time added per 100 km of great-circle distance."),
        required<Text, &CitedRule::source>("source", "What it was fitted to, and its error."),
    };
    return all;
  }
};

template <>
struct Table<DistancesDocument> {
  static const char* name() { return "distancesCatalog"; }
  static Fields<DistancesDocument> fields() {
    using D = DistancesDocument;
    static constexpr Field<D> all[]{
        required<Constant<CatalogVersion>, &D::api_version>("apiVersion", "The version of this format."),
        required<Name, &D::kind>("kind", "Distances."),
        required<Object<CatalogMetadata>, &D::metadata>("metadata", "Name and description."),
        required<Object<CitedTrip>, &D::same_node>("sameNode", "Between two processes of a machine."),
        required<Object<CitedTrip>, &D::same_zone>("sameZone", "Between two machines of a zone."),
        required<Object<CitedTrip>, &D::same_region>("sameRegion", "Between two zones of a region."),
        required<Object<CitedTrip>, &D::other_region>("otherRegion", "Between two regions if neither of the next keys applies."),
        optional_field<Object<CitedRule>, &D::by_distance>("byDistance", "Between two regions that have coordinates and are not named below."),
        required<List<Object<CitedPair>>, &D::pairs>("regionPairs", "Between two regions."),
    };
    return all;
  }
};

void add_distances(const Node& root, Catalogs& catalogs, Context& context) {
  DistancesDocument document;
  if (!Object<DistancesDocument>::read(root, document, context)) return;
  Distances distances{.name = *document.metadata.name,
                      .same_node = to_trip(document.same_node, context),
                      .same_zone = to_trip(document.same_zone, context),
                      .same_region = to_trip(document.same_region, context),
                      .other_region = to_trip(document.other_region, context),
                      .pairs = {},
                      .explanations = {}};
  const auto explain = [&](const char* name, const RoundTrip& trip, const CitedTrip& cited) {
    distances.explanations.push_back({name, text(trip), *cited.source, Place{}});
  };
  explain("sameNode", distances.same_node, document.same_node);
  explain("sameZone", distances.same_zone, document.same_zone);
  explain("sameRegion", distances.same_region, document.same_region);
  explain("otherRegion", distances.other_region, document.other_region);
  if (const CitedRule& rule = document.by_distance; rule.base.ok) {
    if (*rule.base < 1us || *rule.base > 1min || *rule.per_100_km > 1min)
      context.error(rule.base.place, "expected a base of 1us to 1min, and at most 1min per100km");
    distances.by_distance = {*rule.base, *rule.per_100_km, *rule.source};
  }
  std::set<std::pair<std::string, std::string>> seen;
  for (const auto& pair : document.pairs) {
    const auto& ends = *pair.between;
    if (ends.size() != 2 || *ends[0] == *ends[1]) {
      context.error(pair.between.place, "a distance must be between two different regions");
      continue;
    }
    if (!seen.insert(std::minmax(*ends[0], *ends[1])).second) context.error(pair.between.place, "this pair of regions is listed twice");
    const CitedTrip cited{.p50 = pair.p50, .p99 = pair.p99, .max = {}, .loss = {}, .source = pair.source};
    distances.pairs.push_back({*ends[0], *ends[1], to_trip(cited, context), *pair.source});
  }
  catalogs.distances.push_back(std::move(distances));
}

}  // namespace nines::scenarios
