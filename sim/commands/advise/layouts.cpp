#include "sim/commands/advise/layouts.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include "scenarios/reader/catalog/product.hpp"
#include "scenarios/reader/text/quantity.hpp"
#include "sim/commands/advise/installation.hpp"
#include "sim/commands/advise/locations.hpp"
#include "sim/commands/advise/plan/growth.hpp"

namespace nines::scenarios {
namespace {

// Above this size, users run several clusters (assumption).
constexpr std::array<int, 13> sizes{3, 6, 9, 12, 15, 18, 24, 30, 36, 42, 48, 54, 60};
constexpr int fewer_partitions = 2;     // The numbers of partitions that are tried for the other sizes.
constexpr std::size_t sizes_tried = 6;  // Beginning with the smallest size that carries the load on some machine type.

// 100,000 running instances are 650 MB of state with a payload of 0.5 KB (zeebe-chaos, 2021-10-29). With its snapshots, each takes 75 KiB of disk,
// and a partition should hold no more than 1 GB of payload (camunda-docs, sizing-your-environment.md@01130ec).
constexpr double state_of_an_instance = 6000, disk_of_an_instance = 75 * 1024, payload_of_a_partition = 1e9;
constexpr int states_on_disk = 3;  // The state and two snapshots (sizing-self-managed.md@011ed0d).

// The state of one partition, in steps of 64 MiB. 0 if the requirements do not say how many instances run.
std::int64_t state_bytes(const Measured& measured, int partitions) {
  constexpr double step = 64 << 20;
  return std::llround(step * std::ceil(measured.running * (state_of_an_instance + measured.payload_bytes) / partitions / step));
}

// The disk that the running instances of one partition take, with snapshots.
double stored_bytes(const Measured& measured, int partitions) {
  return std::max(states_on_disk * static_cast<double>(state_bytes(measured, partitions)), disk_of_an_instance * measured.running / partitions);
}

// The most replicas on one broker, if each of three regions has a fixed share of the replicas.
int most_replicas_by_region(int brokers, int partitions, int copies) {
  int most = 0;
  for (const int region : {0, 1, 2})
    most = std::max(most, most_replicas(share_of_region(brokers, region), partitions, share_of_region(copies, region)));
  return most;
}

// The size for the broker with the most replicas, in steps of `least_disk_gib`.
int disk_gib(const Measured& measured, int partitions, int replicas, double reserve) {
  const double log = measured.log_bytes_per_s / partitions * std::max(measured.kept_log_s, reserve * seconds(measured.footprint.retention));
  const double state = measured.running > 0 ? stored_bytes(measured, partitions) : static_cast<double>(measured.state_bytes);
  const double bytes = replicas * (log + measured.open_segment_bytes + state) + static_cast<double>(measured.footprint.free_for_commands);
  return static_cast<int>(std::min<double>(most_disk_gib, least_disk_gib * std::ceil(bytes / 0x1p30 / least_disk_gib)));
}

// The number that --only gives for a property such as "brokers".
std::optional<int> only_number(const Needs& needs, const std::string& property, int most = most_partitions) {
  for (const std::string& one : needs.only) {
    if (!one.starts_with(property + '=')) continue;
    const auto number = read_whole(std::string_view(one).substr(property.size() + 1)).value_or(0);
    if (number >= 1 && number <= most) return static_cast<int>(number);
  }
  return std::nullopt;
}

std::optional<int> only_replicas(const Needs& needs) {
  const std::optional<int> replicas = only_number(needs, "replicas");
  return replicas ? replicas : only_number(needs, "copies");
}

class Layouts {
 public:
  Layouts(const Needs& needs, const Measured& measured, const std::vector<Site>& sites) : needs_(needs), measured_(measured), sites_(sites) {
    // For brokers alone, smaller sizes remain, because the advice falls back on them if the margin is too dear.
    const double capacity = needs.business.covers_whole() ? needs.least_capacity() : needs.peak();
    const double for_retention = 3 * measured.log_bytes_per_s * seconds(measured.footprint.retention) / 0x1p30 / most_disk_gib;
    const double needed = std::max(capacity / std::max(1e-9, measured.broker_per_s), for_retention);
    const auto enough = std::find_if(sizes.begin(), sizes.end(), [&](int size) { return size >= needed; });
    first_ = std::min<std::size_t>(static_cast<std::size_t>(enough - sizes.begin()), sizes.size() - sizes_tried);
    end_ = first_ + sizes_tried;
    // A whole installation takes longer to price, so it leaves out the sizes beyond twice what the weakest machines need.
    const bool grows_with_load = needs.business.covers_whole() && measured.running == 0;
    while (grows_with_load && end_ > first_ + 2 && sizes[end_ - 2] * measured.weakest_per_s > 2 * capacity) --end_;
    const double for_load = measured.partition_per_s > 0 ? capacity / measured.partition_per_s : 1;
    const double for_state = measured.running * measured.payload_bytes / payload_of_a_partition;
    const double for_consumers = needs.start ? 0 : needs.load() * command_bytes_of(needs) / most_partition_bytes_per_s;
    needed_partitions_ = std::min<double>(most_partitions, std::max({for_load, for_state, for_consumers - 1e-9}));
  }

  std::vector<Arrangement> take() { return std::move(all_); }

  void add(std::size_t index, const Site& site) {
    if (!needs_.start) {
      add_usual(index, site);
      if (needs_.lasting && needs_.lasting->location == site.words()) add_lasting(index, *needs_.lasting);
      return;
    }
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
    const int copies = only_replicas(needs_).value_or(std::max(3, start.copies));
    if (copies > brokers) return;
    add_one(index, brokers, only_number(needs_, "partitions").value_or(start.partitions), copies);
    add(index, brokers, copies);
  }

 private:
  // The usual numbers of brokers, with the partitions of the last year.
  void add_lasting(std::size_t index, const Needs::Lasting& last) {
    for (const Arrangement& usual : std::vector(all_))
      if (usual.site == index && usual.copies == last.copies && last.partitions % usual.brokers == 0)
        add_one(index, usual.brokers, last.partitions, last.copies);
    add_one(index, last.most_brokers, last.partitions, last.copies);
  }

  // Sizes that fill the zones evenly.
  void add_across_regions(std::size_t index, const Site& site, int copies) {
    if (!measured_.has_partitions) return add(index, copies, copies);
    const int zones = static_cast<int>(site.zones());
    for (std::size_t i = first_; i < end_; ++i) add(index, (std::max(sizes[i], copies) + zones - 1) / zones * zones, copies);
  }

  void add_usual(std::size_t index, const Site& site) {
    if (site.has_small_third) {
      for (const int brokers : {5, 3}) add(index, brokers, brokers);
      return;
    }
    if (site.is_own ? site.regions.size() == 1 && (!site.has_standby() || may_advise_one_broker(needs_)) : site.zones() == 1) add(index, 1, 1);
    if (!measured_.has_partitions && !site.fails_over()) {
      for (const int copies : {3, 5}) add(index, copies, copies);
      return;
    }
    // With four copies, each of two regions has two.
    const std::vector<int> replications = site.fails_over() ? std::vector{4} : std::vector{3, 5};
    if (site.fails_over() && (site.is_own || first_ == 0)) add(index, 4, 4);
    for (std::size_t i = first_; i < end_; ++i)
      for (const int copies : replications)
        if (copies <= sizes[i] && (!site.fails_over() || sizes[i] % 6 == 0)) add(index, sizes[i], copies);
    if (!site.fails_over() && first_ <= 1) add(index, 5, 5, fewer_partitions);
    // Each replica takes memory, so fewer partitions may fit on smaller machines.
    if (needs_.business.covers_whole() && first_ == 0 && !site.fails_over())
      for (int partitions = 2; partitions >= needed_partitions_ && partitions > 0; --partitions) add_one(index, 3, partitions, 3);
    if (const auto asked = only_number(needs_, "brokers"); asked && !needs_.start)
      for (const int copies : replications)
        if (copies <= *asked) add(index, *asked, copies);
    add_sizes_between(index, site, replications.front());
  }

  // Round robin over three zones needs a multiple of three brokers, and over two regions an even number. Elsewhere any number will do.
  void add_sizes_between(std::size_t index, const Site& site, int copies) {
    const bool goes_round = product_of(needs_).placement == PlacementRule::round_robin && product_of(needs_).zone_setting.empty();
    if (goes_round && site.zones() == 3 && !site.fails_over()) return;
    const int end = is_site_allowed(site, needs_) ? sizes[end_ - 1] : most_brokers_everywhere + 1;
    for (int brokers = first_ == 0 ? copies : sizes[first_ - 1] + 1; brokers < end; ++brokers)
      if (!site.fails_over() || brokers % 2 == 0) add(index, brokers, copies, fewer_partitions);
  }

  // As many partitions for each broker as the load needs, and a few more.
  void add(std::size_t site, int brokers, int copies, int steps = most_partitions_per_broker) {
    const int least = std::max(1, static_cast<int>(std::ceil(needed_partitions_ / brokers)));
    for (int more = 1; more <= steps; ++more) {
      const int each = std::min(least - 1 + more, std::max(1, most_partitions / brokers));
      add_one(site, brokers, measured_.has_partitions ? brokers * each : 1, copies);
    }
  }

  void add_one(std::size_t site, int brokers, int partitions, int copies) {
    if (needs_.start && !only_number(needs_, "partitions")) partitions = std::max(partitions, needs_.start->least_partitions);
    const auto is_same = [&](const Arrangement& one) {
      return one.site == site && one.brokers == brokers && one.partitions == partitions && one.copies == copies;
    };
    if (std::any_of(all_.begin(), all_.end(), is_same)) return;
    const int replicas =
        has_leading_region(needs_, sites_[site]) ? most_replicas_by_region(brokers, partitions, copies) : most_replicas(brokers, partitions, copies);
    const int gib = needs_.start && needs_.start->disk_gib > 0 ? needs_.start->disk_gib : disk_gib(measured_, partitions, replicas, disk_reserve(needs_));
    all_.push_back({.site = site,
                    .brokers = brokers,
                    .partitions = partitions,
                    .copies = copies,
                    .disk_gib = only_number(needs_, "disk-size", most_disk_gib).value_or(std::max(gib, needs_.least_disk_gib)),
                    .state_bytes = state_bytes(measured_, partitions),
                    .stored_bytes = stored_bytes(measured_, partitions),
                    .most_replicas = replicas});
  }

  const Needs& needs_;
  const Measured& measured_;
  const std::vector<Site>& sites_;
  std::size_t first_ = 0, end_ = 0;  // In `sizes`.
  double needed_partitions_ = 1;
  std::vector<Arrangement> all_;
};

}  // namespace

int most_replicas(int brokers, int partitions, int copies) { return partitions / brokers * copies + std::min(partitions % brokers, copies); }

std::vector<Arrangement> layouts_for(const Needs& needs, const Measured& measured, const std::vector<Site>& sites) {
  Layouts layouts(needs, measured, sites);
  for (std::size_t i = 0; i < sites.size(); ++i) layouts.add(i, sites[i]);
  return layouts.take();
}

}  // namespace nines::scenarios
