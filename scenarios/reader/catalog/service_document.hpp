// The resources that one append costs the machines of a cluster, as a file writes them. A profile gives a source for each value. A scenario overrides
// some.
#pragma once

#include <string>

#include "models/workload/deployment.hpp"
#include "scenarios/reader/catalog/catalogs.hpp"
#include "scenarios/reader/catalog/cited.hpp"

namespace nines::scenarios {

struct ServiceDocument {
  Cited<Duration> processing, leader, leader_batch, follower, follower_batch, gateway, exporter;
  Cited<double> exported, idle_cores, cpu_share, least_carried, most_carried;
  Cited<workload::Service::Variability> variability;
  Cited<Duration> storage{}, optimize{}, linger{};
  Cited<double> per_follower{};
};

// In a scenario, `service: {processing: 1ms}` overrides values of the profile.
template <>
struct Table<ServiceDocument> {
  static const char* name() { return "service"; }
  static Fields<ServiceDocument> fields();
};

// In a profile, each value is written with its source: {value, source}.
struct SourcedService {
  using Value = ServiceDocument;
  static bool read(const Node& node, ServiceDocument& out, Context& context);
  static std::string schema(Definitions& definitions);
};

// Replaces the values of `costs` that the document gives.
void apply(const ServiceDocument& document, AppendCosts& costs);

}  // namespace nines::scenarios
