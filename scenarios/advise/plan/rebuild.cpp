#include "scenarios/advise/plan/rebuild.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/advise/layouts.hpp"
#include "scenarios/advise/plan/option_words.hpp"
#include "scenarios/advise/reading.hpp"
#include "scenarios/run/conclusion.hpp"
#include "scenarios/run/evaluation.hpp"
#include "scenarios/run/translate/kafka/in_sync_of.hpp"
#include "scenarios/schema/product_rules.hpp"
#include "scenarios/run/figures/parts.hpp"
#include "scenarios/schema/kafka/topics.hpp"

namespace nines::scenarios {
namespace {

constexpr std::array<Duration, 6> local_retentions{24h, 12h, 6h, 4h, 2h, 1h};

std::size_t advised_cluster(const Needs& needs) { return needs.start ? needs.start->index : 0; }

// The disks shrink with the time for which they keep the log.
Design tiered_design(Design design, Duration local, double retained_s) {
  const double steps = std::ceil(design.disk_gib * seconds(local) / retained_s / least_disk_gib);
  design.disk_gib = least_disk_gib * (1 + static_cast<int>(steps));  // One more step holds the open segments.
  design.local_retention = local;
  return design;
}

}  // namespace

Duration rebuild_time(const Evaluation& design, std::size_t cluster) {
  return time_to_copy_log(design.world(), cluster);
}

// Tiered storage is another system for the team to run, so it is shown and never chosen unasked. The brokers
// are those of the choice, so they share its availability.
std::optional<Candidate> Adviser::with_tiered_storage(const Candidate& choice) const {
  constexpr double notable_saving = 0.05;
  const Cluster& cluster = choice.evaluation->scenario().clusters[choices_.cluster];
  if (!product_of(cluster).has_topics() || tiered_bytes(cluster) > 0) return std::nullopt;
  const double retained_s = mean_retained_s(cluster);
  std::optional<Evaluation> evaluation;
  Design design;
  for (const Duration local : local_retentions) {
    if (2 * seconds(local) > retained_s) continue;
    design = tiered_design(choice.design, local, retained_s);
    Result<Scenario> scenario = scenario_of(needs_, offer_, design, *catalogs_);
    if (!scenario) return std::nullopt;
    evaluation = judge_.rank(std::move(*scenario));
    if (rebuild_time(*evaluation, choices_.cluster) <= working_day) break;
  }
  if (!evaluation || tiered_bytes(evaluation->scenario().clusters[choices_.cluster]) <= 0)
    return std::nullopt;

  Candidate tiered = choice;
  tiered.design = design;
  tiered.figures = figures_of(*evaluation, choices_.cluster);
  tiered.evaluation = std::make_shared<const Evaluation>(*evaluation);
  tiered.total += 12 * (tiered.figures.cost - choice.figures.cost);
  std::vector<Expectation> lines = all_lines();
  std::erase_if(lines, [](const Expectation& line) { return !is_calculated(line); });
  const analysis::DesignVerdict own = analysis::verdict_of(
      evaluation->check(lines), alarms_of_design(evaluation->scenario(), evaluation->world()));
  const bool is_slow = rebuild_time(*choice.evaluation, choices_.cluster) > working_day;
  const bool saves = tiered.figures.cost < (1 - notable_saving) * choice.figures.cost;
  if (!(saves || is_slow) || (choice.verdict.is_met() && !own.is_met())) return std::nullopt;
  return tiered;
}

Alternative tiered_option(const Candidate& tiered, const Needs& needs, const Offer& offer) {
  return {.title = option_title(tiered.design, needs) + " with tiered storage",
          .candidate = tiered,
          .scenario = scenario_text(needs, offer, tiered.design),
          .objection = {},
          .kind = Alternative::Kind::tiered};
}

analysis::AnswerLine rebuild_line(const Advice& advice) {
  const std::size_t cluster = advised_cluster(advice.needs);
  const Duration time = rebuild_time(*advice.choice.value().evaluation, cluster);
  if (time <= working_day) return {};
  std::string words = fmt::format("A broker that loses its disk needs {} to copy its data again.",
                                  analysis::time_said(seconds(time)));
  if (advice.tiered)
    words += fmt::format(" With tiered storage, it needs {}.",
                         analysis::time_said(seconds(rebuild_time(*advice.tiered->evaluation, cluster))));
  return {"Rebuild", words};
}

analysis::AnswerLine tiered_storage_line(const Advice& advice) {
  if (!advice.tiered || !std::isfinite(advice.tiered->figures.cost)) return {};
  const Design& design = advice.tiered->design;
  return {"Tiered",
          fmt::format("With tiered storage, the cluster costs {} a month, and each broker keeps the last {} "
                      "of data on a {} GiB disk. To enable it, set "
                      "remote.storage.enable=true and local.retention.ms={}.",
                      analysis::money_said(advice.tiered->figures.cost, advice.currency),
                      analysis::exact_time_said(seconds(design.local_retention)),
                      analysis::said(design.disk_gib), design.local_retention / 1ms)};
}

}  // namespace nines::scenarios
