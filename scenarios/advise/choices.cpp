#include "scenarios/advise/choices.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <utility>

#include "analysis/exact/full_disks.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "models/workload/capacity.hpp"
#include "scenarios/advise/installation.hpp"
#include "scenarios/advise/lines.hpp"
#include "scenarios/advise/locations.hpp"
#include "scenarios/advise/reading.hpp"
#include "scenarios/catalog/hardware.hpp"
#include "scenarios/run/deployment_of.hpp"
#include "scenarios/run/support.hpp"
#include "scenarios/schema/scenario.hpp"
#include "scenarios/schema/writes.hpp"
#include "scenarios/text/decode.hpp"
#include "scenarios/text/quantity.hpp"

namespace nines::scenarios {
namespace {

// Above this size, users run several clusters (assumption).
constexpr std::array<int, 13> sizes{3, 6, 9, 12, 15, 18, 24, 30, 36, 42, 48, 54, 60};
constexpr std::size_t sizes_tried = 6;                // Beginning with the smallest size that carries the load on some machine type.
constexpr std::array<int, 4> per_broker{1, 2, 3, 4};  // Partitions for each broker, beyond the number that the load needs.
constexpr int most_partitions = 256;                  // The worst distribution of leaders is not computed for more.

// A disk has room for the log of at least so long without exports. Assumption: people who are on call repair the storage of their own installation within
// four hours. Any other fails in the evening and is repaired in the morning. The disks of Camunda's load tests last 2.4 hours (zeebe-chaos, 2026-06-18).
constexpr Duration repaired_on_call = 4h, repaired_next_morning = 8h;
constexpr double share_for_full_disks = 0.05;  // Of the downtime that is allowed. Disks are larger if they would be full for longer.
constexpr int least_disk_gib = 32, most_disk_gib = 16'384;

// 100,000 running instances are 650 MB of state with a payload of 0.5 KB (zeebe-chaos, 2021-10-29). With its snapshots, each takes 75 KiB of disk,
// and a partition should hold no more than 1 GB of payload (camunda-docs, sizing-your-environment.md@01130ec).
constexpr double state_of_an_instance = 6000, disk_of_an_instance = 75 * 1024, payload_of_a_partition = 1e9;
constexpr int states_on_disk = 3;  // The state and two snapshots (sizing-self-managed.md@011ed0d).
constexpr std::int64_t least_broker_memory = std::int64_t{2} << 30;

// On own machines, a broker may also share its machine with all other programs, and then gets so many cores.
constexpr std::array<int, 4> shared_cores{2, 4, 8, 16};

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
    return {.site = site, .brokers = size, .partitions = 1, .copies = size, .machine = choices_.machines.front(), .disk = offer_.disk, .disk_gib = least_disk_gib};
  }

  Result<Scenario> scenario(const Design& design) const { return scenario_of(needs_, offer_, design, catalogs_); }

  Result<Evaluation> evaluate(const Design& design) const {
    auto scenario = this->scenario(design);
    if (!scenario) return fail(std::move(scenario.error()));
    // The storage of a whole installation is sized for the load afterwards, so it is no limit here.
    if (needs_.business.covers_whole() && !(needs_.start && needs_.start->has_components)) scenario->clusters[choices_.cluster].costs.storage_s = 0;
    return evaluator_.evaluate(std::move(*scenario), {.effort = Request::Effort::ranking});
  }

  // How long the smallest cluster at this site is down when a region is lost for good.
  Duration recovery(const Site& site) const {
    const auto evaluation = evaluate(smallest(site));
    const auto metric = evaluation ? evaluation->metric(choices_.cluster, recovery_metric) : std::nullopt;
    return Duration{metric ? std::llround(metric->value.value_or(0) * 1e9) : 0};
  }

 private:
  Needs needs_;
  const Offer& offer_;
  const Catalogs& catalogs_;
  const Choices& choices_;
  Evaluator evaluator_;
};

// What a small cluster carries on the strongest machine type, and how much it stores.
struct Measured {
  double broker_per_s = 0;                                         // Commands a second for each broker, with enough partitions.
  double weakest_per_s = std::numeric_limits<double>::infinity();  // The same on the weakest type.
  double partition_per_s = 0;                                      // The most that a partition carries.
  double log_bytes_per_s = 0;                                      // Of all partitions, without copies.
  double kept_log_s = 0;                                           // The most log that a disk must hold, with exports or without.
  std::int64_t state_bytes = 0;                                    // Of a partition.
  Footprint footprint;
  double running = 0;  // Instances, if the requirements name them.
  double payload_bytes = 0;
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
  if (has_partitions) design.partitions = design.brokers * per_broker.back();
  if (needs.start && !probe.evaluate(design)) {  // Other parts of the scenario need the cluster's own size.
    design.site = own_site(*needs.start);
    design.brokers = needs.start->brokers;
    design.partitions = needs.start->partitions;
    design.copies = needs.start->copies;
  }
  Measured measured;
  for (const std::string& machine : choices.machines) {
    design.machine = machine;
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
    measured.partition_per_s = std::max(measured.partition_per_s, one);
    const Cluster& cluster = evaluation->scenario().clusters[choices.cluster];
    measured.log_bytes_per_s = log_bytes_per_s(cluster.load) * needs.load() / std::max(1e-9, demand_of(cluster));
    measured.kept_log_s = std::max(kept_log_s(evaluation->scenario(), cluster), without_exports_s(needs, *evaluation, choices.cluster));
    measured.footprint = cluster.footprint;
    measured.state_bytes = cluster.state_bytes;
    measured.running = running_instances(needs.business, profile_of(needs));
    measured.payload_bytes = static_cast<double>(cluster.load.payload_bytes);
  }
  return measured;
}

// The most replicas on one broker. Round robin puts the replicas of a partition on consecutive brokers.
int most_replicas(int brokers, int partitions, int copies) { return partitions / brokers * copies + std::min(partitions % brokers, copies); }

// The state of one partition, in steps of 64 MiB. 0 if the requirements do not say how many instances run.
std::int64_t state_bytes(const Measured& measured, int partitions) {
  constexpr double step = 64 << 20;
  return std::llround(step * std::ceil(measured.running * (state_of_an_instance + measured.payload_bytes) / partitions / step));
}

// The disk that the running instances of one partition take, with snapshots.
double stored_bytes(const Measured& measured, int partitions) {
  return std::max(states_on_disk * static_cast<double>(state_bytes(measured, partitions)), disk_of_an_instance * measured.running / partitions);
}

// The size for the broker with the most replicas, in steps of `least_disk_gib`.
int disk_gib(const Measured& measured, int brokers, int partitions, int copies) {
  const int replicas = most_replicas(brokers, partitions, copies);
  const double log = measured.log_bytes_per_s / partitions * measured.kept_log_s;
  const double state = measured.running > 0 ? stored_bytes(measured, partitions) : static_cast<double>(measured.state_bytes);
  const double bytes = replicas * (log + state) + static_cast<double>(measured.footprint.free_for_commands);
  return static_cast<int>(std::min<double>(most_disk_gib, least_disk_gib * std::ceil(bytes / 0x1p30 / least_disk_gib)));
}

// The number that --only gives for a property such as "brokers".
std::optional<int> only_number(const Needs& needs, const std::string& property) {
  for (const std::string& one : needs.only) {
    if (!one.starts_with(property + '=')) continue;
    const auto number = read_whole(std::string_view(one).substr(property.size() + 1)).value_or(0);
    if (number >= 1 && number <= most_partitions) return static_cast<int>(number);
  }
  return std::nullopt;
}

class Layouts {
 public:
  Layouts(const Needs& needs, const Measured& measured, bool has_partitions) : needs_(needs), measured_(measured), has_partitions_(has_partitions) {
    // For brokers alone, smaller sizes remain, because the advice falls back on them if the margin is too dear.
    const double capacity = needs.business.covers_whole() ? needs.least_capacity() : needs.peak();
    const double needed = capacity / std::max(1e-9, measured.broker_per_s);
    const auto enough = std::find_if(sizes.begin(), sizes.end(), [&](int size) { return size >= needed; });
    first_ = std::min<std::size_t>(static_cast<std::size_t>(enough - sizes.begin()), sizes.size() - sizes_tried);
    end_ = first_ + sizes_tried;
    // A whole installation takes longer to price, so it leaves out the sizes beyond twice what the weakest machines need.
    const bool grows_with_load = needs.business.covers_whole() && measured.running == 0;
    while (grows_with_load && end_ > first_ + 2 && sizes[end_ - 2] * measured.weakest_per_s > 2 * capacity) --end_;
    const double for_load = measured.partition_per_s > 0 ? capacity / measured.partition_per_s : 1;
    needed_partitions_ = std::min<double>(most_partitions, std::max(for_load, measured.running * measured.payload_bytes / payload_of_a_partition));
  }

  std::vector<Arrangement> take() { return std::move(all_); }

  void add(std::size_t index, const Site& site) {
    if (!needs_.start) return add_usual(index, site);
    const Start& start = *needs_.start;
    if (start.keeps >= Start::Keeps::brokers) {
      add_one(index, start.brokers, start.partitions, start.copies);
      if (start.keeps == Start::Keeps::brokers) add(index, start.brokers, start.copies);
      return;
    }
    if (site.regions.size() > 1)
      add_across_regions(index, site, start.copies);
    else
      add_usual(index, site);
    // The cluster's own size is a design too, changed as --only says. Fewer than three copies must be asked for.
    const int brokers = only_number(needs_, "brokers").value_or(start.brokers);
    const int copies = only_number(needs_, "copies").value_or(std::max(3, start.copies));
    if (copies > brokers) return;
    add_one(index, brokers, only_number(needs_, "partitions").value_or(start.partitions), copies);
    add(index, brokers, copies);
  }

 private:
  // Sizes that fill the zones evenly.
  void add_across_regions(std::size_t index, const Site& site, int copies) {
    if (!has_partitions_) return add(index, copies, copies);
    const int zones = static_cast<int>(site.zones());
    for (std::size_t i = first_; i < end_; ++i) add(index, (std::max(sizes[i], copies) + zones - 1) / zones * zones, copies);
  }

  void add_usual(std::size_t index, const Site& site) {
    if (site.has_small_third) return add(index, 5, 5);
    if (site.is_own ? site.regions.size() == 1 && only_number(needs_, "copies") == 1 : site.zones() == 1) add(index, 1, 1);
    if (site.is_own && site.fails_over()) add(index, 4, 4);
    for (std::size_t i = first_; i < end_; ++i) {
      if (site.fails_over()) {
        // With four copies, each region has two. So many brokers fill three zones of both regions evenly.
        if (sizes[i] % 6 == 0) add(index, sizes[i], 4);
        continue;
      }
      for (const int copies : {3, 5})
        if (has_partitions_ ? copies <= sizes[i] : i == first_) add(index, has_partitions_ ? sizes[i] : copies, copies);
    }
  }

  void add(std::size_t site, int brokers, int copies) {
    // As many partitions for each broker as the load needs, and a few more.
    const int least = std::max(1, static_cast<int>(std::ceil(needed_partitions_ / brokers)));
    for (const int more : per_broker) {
      const int each = std::min(least - 1 + more, std::max(1, most_partitions / brokers));
      add_one(site, brokers, has_partitions_ ? brokers * each : 1, copies);
    }
  }

  void add_one(std::size_t site, int brokers, int partitions, int copies) {
    const auto is_same = [&](const Arrangement& one) {
      return one.site == site && one.brokers == brokers && one.partitions == partitions && one.copies == copies;
    };
    if (std::any_of(all_.begin(), all_.end(), is_same)) return;
    const int gib = needs_.start && needs_.start->disk_gib > 0 ? needs_.start->disk_gib : disk_gib(measured_, brokers, partitions, copies);
    all_.push_back({.site = site,
                    .brokers = brokers,
                    .partitions = partitions,
                    .copies = copies,
                    .disk_gib = gib,
                    .state_bytes = state_bytes(measured_, partitions),
                    .stored_bytes = stored_bytes(measured_, partitions)});
  }

  const Needs& needs_;
  const Measured& measured_;
  bool has_partitions_;
  std::size_t first_ = 0, end_ = 0;  // In `sizes`.
  double needed_partitions_ = 1;
  std::vector<Arrangement> all_;
};

Result<std::vector<std::string>> machines_for(const Needs& needs, const Offer& offer, const Catalogs& catalogs) {
  std::vector<std::string> types, names;
  for (const MachineType& type : offer.machines) {
    names.push_back(type.name);
    if (needs.machine.empty() ? catalogs.profile(needs.profile)->support.arm || !is_arm(type.name) : type.is_called(needs.machine))
      types.push_back(type.name);
  }
  if (!types.empty()) return types;
  // The user can request a type that has no price in this region.
  for (const MachineType& type : catalogs.machines)
    if (!offer.is_own && type.is_called(needs.machine)) return std::vector<std::string>{type.name};
  if (needs.machine.empty()) return fail(Place{}, "no machine type of " + offer.title + " is known");
  return fail(Place{}, offer.title + " has no machine type '" + needs.machine.substr(0, 80) + "' in " + offer.region + did_you_mean(needs.machine, names));
}

// Finds the disks with fewer IOPS than the vendor supports. They stay in the search if --only and --without leave no other type.
void find_unsupported_disks(const Needs& needs, const VendorSupport& support, const Catalogs& catalogs, Choices& choices) {
  const auto is_named = [](const std::vector<std::string>& properties, const std::string& disk) {
    return std::find(properties.begin(), properties.end(), "disk=" + disk) != properties.end();
  };
  const bool names_disks = std::any_of(needs.only.begin(), needs.only.end(), [](const std::string& one) { return one.starts_with("disk="); });
  for (const Arrangement& layout : choices.layouts) {
    std::set<std::pair<std::string, int>> slow;
    bool has_another = false;
    for (const DiskType& type : catalogs.disks) {
      if (std::find(choices.disks.begin(), choices.disks.end(), type.name) == choices.disks.end()) continue;
      if (!supports_iops(support, limits_of(type, std::int64_t{layout.disk_gib} << 30).iops))
        slow.emplace(type.name, layout.disk_gib);
      else if (!is_named(needs.without, type.name) && (!names_disks || is_named(needs.only, type.name)))
        has_another = true;
    }
    if (has_another) choices.unsupported_disks.merge(slow);
  }
}

const MachineType& machine_named(const std::string& name, const Offer& offer, const Catalogs& catalogs) {
  const auto is_it = [&](const MachineType& type) { return type.name == name; };
  const auto offered = std::find_if(offer.machines.begin(), offer.machines.end(), is_it);
  return offered != offer.machines.end() ? *offered : *std::find_if(catalogs.machines.begin(), catalogs.machines.end(), is_it);
}

// How many replicas the memory of a machine type holds.
int replicas_in_memory(const MachineType& type, const Footprint& footprint) {
  constexpr std::int64_t any = std::numeric_limits<int>::max();
  const bool is_limited = type.memory_bytes > 0 && footprint.memory_per_replica > 0;
  return static_cast<int>(is_limited ? std::min(any, type.memory_bytes / footprint.memory_per_replica) : any);
}

// Gives each layout its installation and the memory of its brokers. Own machines get further layouts, in which all programs share them.
void add_installations(const Needs& needs, const InstallationSizer& sizer, const VendorSupport& support, Choices& choices) {
  for (const Site& site : choices.sites) choices.installations.push_back(std::make_shared<const Installation>(sizer.on_own_nodes(site)));
  const int most_cores = *std::max_element(choices.cores.begin(), choices.cores.end());
  std::vector<Arrangement> all;
  for (Arrangement layout : choices.layouts) {
    layout.installation = layout.site;
    const std::int64_t memory = support.memory_per_replica * most_replicas(layout.brokers, layout.partitions, layout.copies);
    if (!needs.start) layout.resources.memory_bytes = std::max(least_broker_memory, ((memory - 1) / (1 << 30) + 1) << 30);
    all.push_back(layout);
    const auto together = needs.has_own_sites() ? sizer.next_to_brokers(choices.sites[layout.site], layout.brokers) : std::nullopt;
    if (!together) continue;
    layout.installation = choices.installations.size();
    choices.installations.push_back(std::make_shared<const Installation>(*together));
    for (const int cores : shared_cores) {
      layout.resources.cpu = cores;
      if (cores + together->storage.value().vcpus < most_cores) all.push_back(layout);
    }
  }
  choices.layouts = std::move(all);
}

void find_small_machines(const InstallationSizer& sizer, const std::vector<MachineType>& machines, Choices& choices) {
  for (std::uint64_t design = 0; design < choices.designs(); design += choices.disks.size())
    choices.is_too_small.push_back(!sizer.fits(choices.design(design), machines[design / choices.disks.size() % machines.size()]));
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

bool Choices::has_supported_disk(std::uint64_t design) const {
  return !unsupported_disks.contains({disks[design % disks.size()], layout_of(design).disk_gib});
}

bool Choices::has_enough_memory(std::uint64_t design) const {
  const Arrangement& layout = layout_of(design);
  const std::size_t machine = design / disks.size() % machines.size();
  if (design / disks.size() < is_too_small.size() && is_too_small[design / disks.size()]) return false;
  return machine >= replicas_in_memory.size() || most_replicas(layout.brokers, layout.partitions, layout.copies) <= replicas_in_memory[machine];
}

void Choices::keep(const std::function<bool(const Arrangement&)>& is_wanted) {
  std::vector<bool> of_kept;
  for (std::size_t i = 0; i < is_too_small.size(); ++i)
    if (is_wanted(layouts[i / machines.size()])) of_kept.push_back(is_too_small[i]);
  is_too_small = std::move(of_kept);
  std::erase_if(layouts, [&](const Arrangement& layout) { return !is_wanted(layout); });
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
          .stored_bytes = layout.stored_bytes};
}

Result<Choices> choices_for(const Needs& needs, const Offer& offer, const Catalogs& catalogs) {
  if (auto checked = check_restrictions(needs); !checked) return fail(std::move(checked.error()));
  const ProfileEntry* profile = catalogs.profile(needs.profile);
  if (profile == nullptr) {
    std::vector<std::string> known;
    for (const ProfileEntry& entry : catalogs.profiles) {
      known.push_back(entry.profile.name);
      known.insert(known.end(), entry.aliases.begin(), entry.aliases.end());
    }
    return fail(Place{}, "there is no profile '" + needs.profile.substr(0, 80) + "'" + did_you_mean(needs.profile, known));
  }
  Needs placed = needs;  // Only to check them: programs may call this function without an Adviser.
  if (auto checked = settle_places(placed, offer, catalogs); !checked) return fail(std::move(checked.error()));
  if (auto checked = check_business(needs, offer, *profile); !checked) return fail(std::move(checked.error()));
  auto machines = machines_for(needs, offer, catalogs);
  if (!machines) return fail(std::move(machines.error()));
  if (needs.peak() > needs.peak_per_s.value_or(needs.peak()))
    return fail(Place{}, "--peak is the highest load, and lower than --load: " + analysis::rate_said(*needs.peak_per_s) + " and " +
                             analysis::rate_said(needs.load()));
  Choices choices{.sites = sites_for(needs, offer, catalogs), .layouts = {}, .machines = std::move(*machines), .cores = {}, .disks = offer.disks};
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
  Layouts layouts(needs, *measured, profile->has_partitions);
  for (std::size_t i = 0; i < choices.sites.size(); ++i) layouts.add(i, choices.sites[i]);
  choices.layouts = layouts.take();
  find_unsupported_disks(needs, profile->support, catalogs, choices);
  if (needs.start)
    if (auto kept = keep_valid_layouts(probe, choices); !kept) return fail(std::move(kept.error()));
  if (needs.start && !needs.business.covers_whole()) return choices;
  const auto scenario = probe.scenario(needs.start ? choices.design(0) : probe.smallest(choices.sites.front()));
  if (!scenario) return fail(scenario.error());
  const InstallationSizer sizer(needs, offer, catalogs, *scenario);
  if (needs.business.covers_whole()) add_installations(needs, sizer, profile->support, choices);
  if (!needs.start) find_small_machines(sizer, types, choices);
  return choices;
}

}  // namespace nines::scenarios
