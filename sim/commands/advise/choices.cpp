#include "sim/commands/advise/choices.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <span>
#include <utility>

#include "analysis/exact/full_disks.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "models/workload/capacity.hpp"
#include "scenarios/reader/catalog/hardware.hpp"
#include "scenarios/reader/catalog/profile_names.hpp"
#include "scenarios/reader/schema/kafka/topics.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "scenarios/reader/schema/writes.hpp"
#include "scenarios/reader/text/decode.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/support.hpp"
#include "sim/commands/advise/installation.hpp"
#include "sim/commands/advise/layouts.hpp"
#include "sim/commands/advise/lines.hpp"
#include "sim/commands/advise/locations.hpp"
#include "sim/commands/advise/plan/rebuild_disks.hpp"
#include "sim/commands/advise/product_sizes.hpp"
#include "sim/commands/advise/reading.hpp"
#include "sim/commands/advise/site_plans.hpp"

namespace nines::scenarios {
namespace {

// A disk has room for the log of at least so long without exports. Assumption: people who are on call repair the storage of their own installation within
// four hours. Any other fails in the evening and is repaired in the morning. The disks of Camunda's load tests last 2.4 hours (zeebe-chaos, 2026-06-18).
constexpr Duration repaired_on_call = 4h, repaired_next_morning = 8h;
constexpr double share_for_full_disks = 0.05;  // Of the downtime that is allowed. Disks are larger if they would be full for longer.

constexpr std::int64_t least_broker_memory = std::int64_t{2} << 30;

// On own machines, a broker may also share its machine with all other programs, and then gets so many cores.
constexpr std::array<double, 4> shared_cores{2, 4, 8, 16};
// A rented machine is only as large as it must be, so there the steps are finer.
constexpr std::array<double, 8> rented_cores{1.5, 2, 3, 4, 6, 8, 12, 16};

// Evaluates a few small designs, from which the sizes to search follow.
class Probe {
 public:
  Probe(const Needs& needs, const Offer& offer, const Catalogs& catalogs, const Choices& choices)
      : needs_(needs), offer_(offer), catalogs_(catalogs), choices_(choices) {
    // A scenario with a very high load for each partition is invalid. The capacity does not depend on the load.
    needs_.per_s = std::min(needs.load(), Needs::usual_load);
  }

  Design smallest(const Site& site) const {
    const int size = site.fails_over() ? 4 : 3;
    return {.site = site,
            .brokers = size,
            .partitions = 1,
            .copies = size,
            .machine = choices_.machines.front(),
            .disk = offer_.disk,
            .disk_gib = least_disk_gib,
            .local_retention = choices_.local_retention};
  }

  Result<Scenario> scenario(const Design& design) const { return scenario_of(needs_, offer_, design, catalogs_); }

  Result<Evaluation> evaluate(const Design& design) const {
    auto scenario = this->scenario(design);
    if (!scenario) return fail(std::move(scenario.error()));
    // The storage of a whole installation is sized for the load afterwards, so it is no limit here.
    if (needs_.business.covers_whole() && !(needs_.start && needs_.start->has_components)) scenario->clusters[choices_.cluster].costs.storage_s = 0;
    return evaluator_.evaluate(std::move(*scenario), {.effort = Request::Effort::ranking});
  }

  // How long the smallest cluster at this site is down when a zone or region is lost for good.
  Duration recovery(const Site& site) const {
    const auto evaluation = evaluate(smallest(site));
    const auto metric = evaluation ? evaluation->metric(choices_.cluster, analysis::named::rto) : std::nullopt;
    return Duration{metric ? std::llround(metric->value.value_or(0) * 1e9) : 0};
  }

 private:
  Needs needs_;
  const Offer& offer_;
  const Catalogs& catalogs_;
  const Choices& choices_;
  Evaluator evaluator_;
};

// How long the disks must last without exports.
double without_exports_s(const Needs& needs, const Evaluation& evaluation, std::size_t cluster) {
  if (!has_exporter(evaluation.scenario().clusters[cluster])) return 0;
  const double allowed = 1 - std::max(needs.asked_uptime(), needs.promise.value_or(0));
  const auto enough = analysis::FullDisks(evaluation.world(), cluster).time_for(share_for_full_disks * allowed);
  const auto& operations = evaluation.scenario().operations;
  const bool is_on_call = !operations || operations->coverage == Operations{}.coverage;
  const Duration least = is_on_call && needs.business.covers_whole() ? repaired_on_call : repaired_next_morning;
  return seconds(std::max(least, enough.value_or(least)));
}

Result<Measured> measure(const Needs& needs, const Probe& probe, const Choices& choices, bool has_partitions) {
  Design design = probe.smallest(choices.sites.front());
  if (has_partitions) design.partitions = design.brokers * most_partitions_per_broker;
  if (needs.start && !probe.evaluate(design)) {  // Other parts of the scenario need the cluster's own size.
    design.site = own_site(*needs.start);
    design.brokers = needs.start->brokers;
    design.partitions = needs.start->partitions;
    design.copies = needs.start->copies;
  }
  Measured measured{.has_partitions = has_partitions};
  for (std::size_t type = 0; type < choices.machines.size(); ++type) {
    design.machine = choices.machines[type];
    const auto evaluation = probe.evaluate(design);
    if (!evaluation) return fail(evaluation.error());
    Design single = design;
    single.partitions = 1;
    const auto alone = probe.evaluate(single);
    const double all = evaluation->capacity(choices.cluster), one = alone ? alone->capacity(choices.cluster) : all / design.partitions;
    // A write limit applies to each partition, so it calls for more partitions and not for more brokers.
    const auto healthy = needs.start ? evaluation->metric(choices.cluster, analysis::named::throughput_healthy) : std::nullopt;
    const bool is_limited = healthy && healthy->binding && healthy->binding->resource == workload::Resource::write_limit;
    measured.broker_per_s = std::max(measured.broker_per_s, (is_limited ? one * most_partitions : all) / design.brokers);
    measured.weakest_per_s = std::min(measured.weakest_per_s, all / design.brokers);
    measured.vcpu_per_s = std::max(measured.vcpu_per_s, all / design.brokers / choices.cores[type]);
    measured.partition_per_s = std::max(measured.partition_per_s, one);
    const Cluster& cluster = evaluation->scenario().clusters[choices.cluster];
    measured.log_bytes_per_s = log_bytes_per_s(cluster.load) * needs.load() / std::max(1e-9, demand_of(cluster));
    measured.kept_log_s = std::max(kept_log_s(evaluation->scenario(), cluster), without_exports_s(needs, *evaluation, choices.cluster));
    measured.footprint = cluster.footprint;
    measured.footprint.retention = from_seconds(mean_retained_s(cluster));
    if (needs.local_retention > 0s) {
      measured.footprint.retention = needs.local_retention;
      measured.kept_log_s = seconds(needs.local_retention);
      measured.open_segment_bytes = segment_bytes_of(cluster);
    }
    measured.transfer_bytes_per_s = cluster.start.costs.transfer_bytes_per_s;
    measured.state_bytes = cluster.state_bytes;
    measured.running = running_instances(needs.business, profile_of(needs));
    measured.payload_bytes = static_cast<double>(cluster.load.payload_bytes);
  }
  return measured;
}

Result<std::vector<std::string>> machines_for(const Needs& needs, const Offer& offer, const Catalogs& catalogs) {
  std::vector<std::string> types, names;
  for (const MachineType& type : offer.machines) {
    names.push_back(type.name);
    if (needs.machine.empty() ? catalogs.profile(needs.profile)->support.arm || !is_arm(type.name) : type.is_called(needs.machine))
      types.push_back(type.name);
  }
  if (!types.empty()) return recommended_among(std::move(types), offer, needs);
  // The user can request a type that has no price in this region.
  for (const MachineType& type : catalogs.machines)
    if (!offer.is_own && type.is_called(needs.machine)) return std::vector<std::string>{type.name};
  if (needs.machine.empty()) return fail(Place{}, "no machine type of " + offer.title + " is known");
  return fail(Place{}, offer.title + " has no machine type '" + needs.machine.substr(0, 80) + "' in " + offer.region + did_you_mean(needs.machine, names));
}

// Finds the disks that have fewer IOPS than the vendor supports, or no price at their size. They stay in the search if --only and --without leave
// no other type.
void find_unsupported_disks(const Needs& needs, const Offer& offer, const VendorSupport& support, const Catalogs& catalogs, Choices& choices) {
  const auto is_named = [](const std::vector<std::string>& properties, const std::string& disk) {
    return std::find(properties.begin(), properties.end(), "disk=" + disk) != properties.end();
  };
  const bool names_disks = std::any_of(needs.only.begin(), needs.only.end(), [](const std::string& one) { return one.starts_with("disk="); });
  for (const Arrangement& layout : choices.layouts) {
    std::set<std::pair<std::string, int>> unusable;
    bool has_another = false;
    for (const DiskType& type : catalogs.disks) {
      if (std::find(choices.disks.begin(), choices.disks.end(), type.name) == choices.disks.end()) continue;
      const bool lacks_price = !offer.disk_prices.empty() && !price_of_disk(offer, type.name, layout.disk_gib);
      if (lacks_price || !supports_iops(support, limits_of(type, std::int64_t{layout.disk_gib} << 30).iops))
        unusable.emplace(type.name, layout.disk_gib);
      else if (!is_named(needs.without, type.name) && (!names_disks || is_named(needs.only, type.name)))
        has_another = true;
    }
    if (has_another) choices.unsupported_disks.merge(unusable);
  }
}

const MachineType& machine_named(const std::string& name, const Offer& offer, const Catalogs& catalogs) {
  const auto is_it = [&](const MachineType& type) { return type.name == name; };
  const auto offered = std::find_if(offer.machines.begin(), offer.machines.end(), is_it);
  return offered != offer.machines.end() ? *offered : *std::find_if(catalogs.machines.begin(), catalogs.machines.end(), is_it);
}

// In whole GiB.
std::int64_t broker_memory(const VendorSupport& support, int replicas) {
  return std::max(least_broker_memory, ((support.memory_per_replica * replicas - 1) / (1 << 30) + 1) << 30);
}

// How many replicas the memory of a machine type holds.
int replicas_in_memory(const MachineType& type, const Footprint& footprint) {
  constexpr std::int64_t any = std::numeric_limits<int>::max();
  const bool is_limited = type.memory_bytes > 0 && footprint.memory_per_replica > 0;
  return static_cast<int>(is_limited ? std::min(any, type.memory_bytes / footprint.memory_per_replica) : any);
}

// The vCPUs to try for a broker that shares a rented machine: a few steps from the least that could sustain the load. At the same price, the
// first one wins. Sharing saves a few small machines, so it is tried only for small clusters.
std::vector<double> cores_to_rent(const Needs& needs, const Measured& measured, const Arrangement& layout) {
  constexpr int most_brokers = 6;
  constexpr std::ptrdiff_t steps = 3;
  if (layout.brokers > most_brokers || layout.partitions > layout.brokers || layout.copies > 4) return {};
  const auto first = std::ranges::lower_bound(rented_cores, needs.least_capacity() / measured.vcpu_per_s / layout.brokers);
  std::vector<double> all(first, first + std::min(steps, rented_cores.end() - first));
  std::ranges::reverse(all);
  return all;
}

// Gives each layout its installation and the memory of its brokers. It adds further layouts, in which the programs, or the programs and the
// storage, share the brokers' machines.
void add_installations(const Needs& needs, const Measured& measured, const InstallationSizer& sizer, const VendorSupport& support, Choices& choices) {
  for (const Site& site : choices.sites) choices.installations.push_back(std::make_shared<const Installation>(sizer.on_own_nodes(site)));
  const int most_cores = *std::max_element(choices.cores.begin(), choices.cores.end());
  std::vector<Arrangement> all;
  const auto add_shared = [&](Arrangement layout, std::optional<Installation> together, std::span<const double> steps) {
    if (!together) return;
    const double of_storage = together->shares_machines() ? together->storage.value().vcpus : 0;
    layout.installation = choices.installations.size();
    choices.installations.push_back(std::make_shared<const Installation>(std::move(*together)));
    for (const double cores : steps) {
      layout.resources.cpu = cores;
      if (cores + of_storage < most_cores) all.push_back(layout);
    }
  };
  for (Arrangement layout : choices.layouts) {
    const Site& site = choices.sites[layout.site];
    layout.installation = layout.site;
    if (!needs.start) layout.resources.memory_bytes = broker_memory(support, layout.most_replicas);
    all.push_back(layout);
    if (layout.brokers == 1 && !needs.start) {
      add_shared(layout, sizer.on_one_machine(site), shared_cores);
    } else if (needs.has_own_sites()) {
      add_shared(layout, sizer.next_to_brokers(site, layout.brokers), shared_cores);
    } else if (const std::vector<double> steps = cores_to_rent(needs, measured, layout); !needs.start && !steps.empty()) {
      if (layout.brokers < sizer.least_nodes_for_programs(site, *choices.installations[layout.site])) continue;
      add_shared(layout, sizer.with_programs_on_brokers(site), steps);
      add_shared(layout, sizer.next_to_brokers(site, layout.brokers), steps);
    }
  }
  choices.layouts = std::move(all);
}

// A broker that leads no partition is only worth having if one more partition would need a larger machine.
void find_small_machines(const InstallationSizer& sizer, const std::vector<MachineType>& machines, const VendorSupport& support, Choices& choices) {
  for (std::uint64_t index = 0; index < choices.designs(); index += choices.disks.size()) {
    const MachineType& machine = machines[index / choices.disks.size() % machines.size()];
    const Design design = choices.design(index);
    Design with_more = design;
    with_more.resources.memory_bytes = broker_memory(support, design.partitions + 1);
    const bool is_pointless = design.installation != nullptr && design.partitions < design.brokers && sizer.fits(with_more, machine);
    choices.is_too_small.push_back(is_pointless || !sizer.fits(design, machine));
  }
}

// Only further variants of a layout are dropped. The usual ones show what is wrong if nothing fits.
void drop_layouts_without_machines(Choices& choices) {
  choices.keep([&](const Arrangement& layout) {
    const bool is_variant = layout.installation && !choices.sites[layout.site].is_own && layout.brokers > 1 &&
                            (layout.resources.cpu > 0 || layout.partitions < layout.brokers);
    const auto first = choices.is_too_small.begin() + (&layout - choices.layouts.data()) * std::ssize(choices.machines);
    return !is_variant || std::count(first, first + std::ssize(choices.machines), false) > 0;
  });
}

// Leaves out the layouts that do not fit the rest of the scenario to improve, such as those without a broker that its script names.
Result<void> keep_valid_layouts(const Probe& probe, Choices& choices) {
  std::vector<Arrangement> valid;
  Errors errors;
  for (std::uint64_t design = 0; design < choices.designs(); design += choices.machines.size() * choices.disks.size()) {
    if (auto evaluation = probe.evaluate(choices.design(design)))
      valid.push_back(choices.layout_of(design));
    else
      errors = std::move(evaluation.error());
  }
  if (valid.empty()) return fail(std::move(errors));
  choices.layouts = std::move(valid);
  return {};
}

}  // namespace

bool Choices::rebuilds_too_slowly(std::uint64_t design) const {
  const std::vector<bool>& slow = layout_of(design).rebuilds_too_slowly;
  return !slow.empty() && slow[design % slow.size()];
}

bool Choices::has_supported_disk(std::uint64_t design) const {
  if (layout_of(design).disk_bytes_per_s > 0 && design % disks.size() != 0) return false;
  return !unsupported_disks.contains({disks[design % disks.size()], layout_of(design).disk_gib});
}

bool Choices::has_enough_memory(std::uint64_t design) const {
  const Arrangement& layout = layout_of(design);
  const std::size_t machine = design / disks.size() % machines.size();
  if (design / disks.size() < is_too_small.size() && is_too_small[design / disks.size()]) return false;
  return machine >= replicas_in_memory.size() || layout.most_replicas <= replicas_in_memory[machine];
}

void Choices::keep(const std::function<bool(const Arrangement&)>& is_wanted) {
  std::vector<Arrangement> kept;
  std::vector<bool> of_kept;
  for (std::size_t i = 0; i < layouts.size(); ++i) {
    if (!is_wanted(layouts[i])) continue;
    kept.push_back(layouts[i]);
    for (std::size_t m = 0; m < machines.size() && !is_too_small.empty(); ++m) of_kept.push_back(is_too_small[i * machines.size() + m]);
  }
  layouts = std::move(kept);
  is_too_small = std::move(of_kept);
}

Design Choices::design(std::uint64_t index) const {
  const Arrangement& layout = layout_of(index);
  return {.site = sites[layout.site],
          .brokers = layout.brokers,
          .partitions = layout.partitions,
          .copies = layout.copies,
          .machine = machines[index / disks.size() % machines.size()],
          .disk = disks[index % disks.size()],
          .disk_gib = layout.disk_gib,
          .installation = layout.installation ? installations[*layout.installation] : nullptr,
          .resources = layout.resources,
          .state_bytes = layout.state_bytes,
          .stored_bytes = layout.stored_bytes,
          .backup_every = layout.backup_every,
          .local_retention = local_retention,
          .disk_bytes_per_s = layout.disk_bytes_per_s};
}

Result<Choices> choices_for(const Needs& needs, const Offer& offer, const Catalogs& catalogs) {
  if (auto checked = check_restrictions(needs); !checked) return fail(std::move(checked.error()));
  const ProfileEntry* profile = catalogs.profile(needs.profile);
  if (profile == nullptr)
    return fail(Place{}, "there is no profile '" + needs.profile.substr(0, 80) + "'" + profile_meant_by(needs.profile, catalogs));
  Needs placed = needs;  // Only to check them: programs may call this function without an Adviser.
  if (auto checked = settle_places(placed, offer, catalogs); !checked) return fail(std::move(checked.error()));
  if (auto checked = check_business(needs, offer, *profile); !checked) return fail(std::move(checked.error()));
  if (needs.rebuild && !has_long_rebuilds(needs))
    return fail(Place{}, "--rebuild applies only to Kafka, whose brokers copy their whole log after a disk is lost");
  auto machines = machines_for(needs, offer, catalogs);
  if (!machines) return fail(std::move(machines.error()));
  if (needs.peak() > needs.peak_per_s.value_or(needs.peak()))
    return fail(Place{}, "the peak of " + load_amount(*needs.peak_per_s, needs) + " must be at least the load of " + load_amount(needs.load(), needs));
  Choices choices{.sites = sites_for(needs, offer, catalogs), .layouts = {}, .machines = std::move(*machines), .cores = {}, .disks = offer.disks};
  choices.local_retention = needs.local_retention;
  std::vector<MachineType> types;
  for (const std::string& machine : choices.machines) choices.cores.push_back(types.emplace_back(machine_named(machine, offer, catalogs)).cores);
  if (needs.start) choices.cluster = needs.start->index;
  if (!cluster_of(needs).empty()) choices.prefix = cluster_of(needs) + '.';
  const Probe probe(needs, offer, catalogs, choices);
  const auto measured = measure(needs, probe, choices, profile->has_partitions);
  if (!measured) return fail(measured.error());
  for (const MachineType& type : types) choices.replicas_in_memory.push_back(replicas_in_memory(type, measured->footprint));
  for (Site& site : choices.sites)
    if (!needs.start) site.recovery = probe.recovery(site);
  choices.layouts = layouts_for(needs, *measured, choices.sites);
  find_unsupported_disks(needs, offer, profile->support, catalogs, choices);
  if (!needs.start) size_disks_for_rebuild(needs, offer, catalogs, *measured, types, choices);
  if (needs.start)
    if (auto kept = keep_valid_layouts(probe, choices); !kept) return fail(std::move(kept.error()));
  if (needs.start && !needs.business.covers_whole()) {
    check_sites(needs, offer, catalogs, choices);
    return choices;
  }
  const auto scenario = probe.scenario(needs.start ? choices.design(0) : probe.smallest(choices.sites.front()));
  if (!scenario) return fail(scenario.error());
  const InstallationSizer sizer(needs, offer, catalogs, *scenario);
  if (needs.business.covers_whole()) add_installations(needs, *measured, sizer, profile->support, choices);
  check_sites(needs, offer, catalogs, choices);
  if (!needs.start && needs.plans_recovery()) plan_recovery(needs, offer, catalogs, sizer, choices);
  if (needs.start) return choices;
  find_small_machines(sizer, types, profile->support, choices);
  drop_layouts_without_machines(choices);
  return choices;
}

}  // namespace nines::scenarios
