#include "scenarios/reader/import/kafka/controller_settings.hpp"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "scenarios/reader/import/kafka/images.hpp"
#include "scenarios/reader/import/kafka/plain_files.hpp"
#include "scenarios/reader/import/products/lookup.hpp"
#include "scenarios/reader/import/products/rules.hpp"

namespace nines::scenarios {
namespace {

constexpr std::string_view minimum_of_replicas = "min_insync_replicas";
constexpr std::array<std::string_view, 11> settings_of_controllers{
    minimum_of_replicas,
    "default_replication_factor",
    "num_partitions",
    "unclean_leader_election_enable",
    "auto_leader_rebalance_enable",
    "leader_imbalance_check_interval_seconds",
    "broker_session_timeout_ms",
    "controller_quorum_fetch_timeout_ms",
    "controller_quorum_election_timeout_ms",
    "controller_quorum_election_backoff_max_ms",
    "controller_quorum_append_linger_ms"};

}  // namespace

void let_controller_decide(const SeenProgram& controller, SeenProgram& broker) {
  broker.decider = &controller;
  for (const std::string_view setting : settings_of_controllers) {
    // With eligible leader replicas, the active controller's minimum becomes that of the cluster.
    if (setting == minimum_of_replicas && is_kafka_before(broker, 4, 1)) continue;
    if (controller.configuration.missing.empty() || find_own_value(controller, setting))
      broker.decided_settings.push_back(setting);
  }
}

void note_controller_settings(const SeenProgram& broker, const ImportInputs& inputs, Deployment& deployment) {
  if (votes_in_kafka(broker)) return;
  const bool are_described = inputs.kafka != nullptr && !inputs.kafka->topics.empty();
  if (!are_described && (broker.decider == nullptr || !broker.decider->configuration.missing.empty()))
    deployment.unread.push_back(
        {"the configuration of the controllers",
         {},
         broker.replicas.place,
         "they decide the replicas and partitions of new topics, and from Kafka 4.1 on min.insync.replicas. "
         "The scenario assumes the brokers' values. Give the controllers' files too"});
  if (broker.decider == nullptr) return;
  for (const std::string_view setting : broker.decided_settings) {
    const std::optional<ProductValue> own = find_own_value(broker, setting),
                                      used = find_value(broker, setting);
    if (!own || (used && used->text == own->text)) continue;
    deployment.warnings.push_back(
        {place_in_file(*own, inputs.files),
         fmt::format("the controllers override {}, and {} uses {}. Set it on the controllers too",
                     shown_name(own->name), shown_name(broker.decider->name),
                     used ? "another value" : "Kafka's default")});
  }
}

}  // namespace nines::scenarios
