// Applies the rules of a cluster's product to a scenario: finds what the product rejects.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scenarios/reader/catalog/product.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "scenarios/reader/text/context.hpp"

namespace nines::scenarios {

inline const Product& product_of(const Cluster& cluster) { return product_or_default(cluster.product); }

// How many replicas a write to the cluster needs.
inline quorum::WriteRule write_rule_of(const Cluster& cluster) { return product_of(cluster).write_rule(); }

// A value of a cluster with which its product does not start, or that it does not have. The file stays valid.
struct Rejection {
  const char* subject;            // Of its alarm: "groups", "replicas", "timers".
  std::vector<std::string> keys;  // Below the cluster. A warning points to the first one that the file writes.
  Wording words;                  // Sentences without the last full stop.
};
std::vector<Rejection> rejections_of(const Cluster& cluster);

// Adds the rejections as warnings, for commands that raise no alarms. Also warns of what the figures assume about the product's settings.
void warn_of_product_rules(const Scenario& scenario, Context& context);

// Whether the cluster heals itself or has learners, or a script changes its members.
bool changes_members(const Scenario& scenario, const Cluster& cluster);

// From the return of an emptied machine until its member is replaced, unless the scenario says it. An assumption.
Duration usual_replacing_time(ReplacedBy by);

// The end of an answer's title if some profile covers only a part of its product; see analysis::scope_said().
std::string scope_of(const Scenario& scenario);

// The nouns for the scenario's tables; see analysis::table_words().
analysis::ProductWords table_words_of(const Scenario& scenario);
// The size of a command if people measure the product's load in bytes, as for Kafka. Otherwise 0.
double command_bytes_of(const Cluster& cluster);

std::string release_said(const Cluster& cluster);  // "Camunda 8.9"

// The machine that the vendor recommends for so many commands a second. Null if the product has no such rule.
const RecommendedSize* recommended_size(const Product& product, double per_s);
// The smallest share that a machine has of its cores and its memory, and at most 1.
double share_of_size(const MachineType& type, const RecommendedSize& size);
std::optional<double> share_of_recommended_size(const Scenario& scenario, const Cluster& cluster);  // Of its smallest machine.

}  // namespace nines::scenarios
