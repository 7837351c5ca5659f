#include "sim/commands/advise/product_sizes.hpp"

#include <algorithm>
#include <cmath>
#include <optional>

#include <fmt/format.h>

#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/reader/schema/kafka/topics.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "sim/commands/advise/layouts.hpp"
#include "sim/run/evaluation.hpp"

namespace nines::scenarios {
namespace {

std::optional<Reason> vendor_line(const Candidate& choice, const Cluster& cluster, const Needs& needs) {
  const Scenario& scenario = choice.evaluation->scenario();
  const RecommendedSize* size = recommended_size(product_of(needs), needs.load());
  if (size == nullptr) return std::nullopt;
  std::vector<std::string> parts;
  if (size->cores > 0) parts.push_back(fmt::format("{} vCPUs", size->cores));
  if (size->physical_cores > 0) parts.push_back(fmt::format("{} physical cores", size->physical_cores));
  if (size->memory_bytes > 0) parts.push_back(analysis::size_said(static_cast<double>(size->memory_bytes)) + " of memory");
  const bool is_met = share_of_recommended_size(scenario, cluster) == 1.0;
  const Product& product = product_of(needs);
  const bool could_be_smaller = needs.machine.empty() && choice.figures.healthy >= needs.least_capacity();
  const char* remark = !is_met ? "; these machines have less" : could_be_smaller ? "; to try a smaller type, name it with --machine" : "";
  return Reason{"Machines", fmt::format("{}{} {}{}{}", product.words.name, product.are_sizes_assumed ? " is assumed to need" : "'s guide recommends",
                                        analysis::listed(parts), product.sizes.size() > 1 ? " at this load" : "", remark)};
}

std::optional<Reason> retention_line(const Design& design, const Cluster& cluster, const Needs& needs) {
  const double kept_s = mean_retained_s(cluster), bytes = kept_s * log_bytes_per_s(cluster.load);
  if (bytes <= 0) return std::nullopt;
  std::string words = fmt::format("{} GiB each, for {} of {}: {} before replicas", analysis::said(design.disk_gib), analysis::exact_time_said(kept_s),
                                  load_words(needs), analysis::size_said(bytes));
  if (design.brokers > design.copies && bytes > most_disk_gib * 0x1p30)
    words += product_of(needs).words.say(fmt::format("; disks are limited to {} TiB here, so this requires more {{broker}}s", most_disk_gib / 1024));
  return Reason{"Disks", needs.log_retention ? words : words + "; use --retention to change this period"};
}

}  // namespace

double least_size_on_offer(const Offer& offer, const Needs& needs) {
  const RecommendedSize* size = recommended_size(product_of(needs), needs.load());
  const auto names_machine = [](const std::string& one) { return one.starts_with("machine="); };
  if (size == nullptr || !needs.machine.empty() || std::any_of(needs.only.begin(), needs.only.end(), names_machine)) return 0;
  double largest = 0;
  for (const MachineType& type : offer.machines) largest = std::max(largest, share_of_size(type, *size));
  return std::floor(100 * largest) / 100;
}

std::vector<std::string> recommended_among(std::vector<std::string> types, const Offer& offer, const Needs& needs) {
  const double least = least_size_on_offer(offer, needs);
  if (least == 0) return types;
  const RecommendedSize& size = *recommended_size(product_of(needs), needs.load());
  std::vector<std::string> large;
  for (const MachineType& type : offer.machines)
    if (share_of_size(type, size) >= least && std::find(types.begin(), types.end(), type.name) != types.end()) large.push_back(type.name);
  return large.empty() ? types : large;
}

std::vector<Reason> product_lines(const Candidate& choice, const Needs& needs) {
  if (choice.evaluation == nullptr) return {};
  const Scenario& scenario = choice.evaluation->scenario();
  const Cluster& cluster = scenario.clusters[needs.start ? needs.start->index : 0];
  std::vector<Reason> lines;
  for (const auto& line : {vendor_line(choice, cluster, needs), retention_line(choice.design, cluster, needs)})
    if (line) lines.push_back(*line);
  const Product& product = product_of(cluster);
  if (product.has_topics() && !needs.start)
    lines.push_back({"Partitions", fmt::format("Each of the {0} partitions handles at most {1} of the normal load, which is an assumed limit. A "
                                               "consumer group can use up to {0} consumers.",
                                               cluster.partitions, analysis::carried_said(most_partition_bytes_per_s, 1))});
  if (cluster.brokers > cluster.replication && product.placement == PlacementRule::across_zones && !product.zone_setting.empty())
    lines.push_back({"Placement", "replicas must be in different zones: " + product.zone_setting});
  return lines;
}

}  // namespace nines::scenarios
