#include "scenarios/reader/schema/resolve/sick_faults.hpp"

#include <algorithm>

#include "models/failure/slowness.hpp"
#include "scenarios/reader/catalog/mode_document.hpp"
#include "scenarios/reader/schema/data_lifetime.hpp"
#include "scenarios/reader/schema/product_rules.hpp"

namespace nines::scenarios {

void resolve_slowness(const ScriptDocument& written, failure::Effect effect, failure::ScriptedFault& fault, Context& context) {
  using enum failure::Effect;
  if (written.extra_delay.given && written.extra_delay.ok) {
    if (effect != slow && effect != slow_disk) context.error(written.extra_delay.place, "extraDelay applies only to the effects slow and slow-disk");
    fault.extra_delay = *written.extra_delay;
  }
  if (!written.loss.given || !written.loss.ok) return;
  if (effect != lossy && effect != slow_cpu)
    context.error(written.loss.place, "loss applies only to the effects lossy and slow-cpu");
  else if (*written.loss <= 0 || *written.loss >= 1)
    context.error(written.loss.place, "expected more than 0 % and less than 100 %");
  fault.loss = *written.loss;
}

FullDiskRule full_disk_rule(const Cluster& cluster) {
  const Product& product = product_of(cluster);
  const bool keeps_space = cluster.footprint.free_for_commands > 0;
  if (product.full_disk == FullDiskReaction::rejects && !keeps_space) return {};
  if (product.is_full_disk_assumed && product.full_disk == FullDiskReaction::stops && keeps_space) return {FullDiskReaction::rejects, true};
  return {product.full_disk, product.is_full_disk_assumed};
}

void react_to_full_disks(const Scenario& scenario, Incident& incident) {
  for (failure::ScriptedFault& fault : incident.script) {
    if (!fault.is_of_full_disk || fault.on.empty()) continue;
    const auto has_broker = [&](const Cluster& one) { return fault.on.front().starts_with(one.name + '/'); };
    const auto named = std::ranges::find_if(scenario.clusters, has_broker);
    const Cluster& cluster = named != scenario.clusters.end() ? *named : scenario.clusters[incident.cluster];
    const failure::Effect stop = DataLifetime(scenario).effect_of(failure::Effect::stop, failure::Scope::broker);
    fault.mode = full_disk_rule(cluster).reaction == FullDiskReaction::stops ? Enum<failure::Effect>::word(stop) : failure::no_space_name;
  }
}

}  // namespace nines::scenarios
