#include "sim/commands/advise/plan/rebuild.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/reader/schema/kafka/topics.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/translate/kafka/in_sync_of.hpp"
#include "sim/commands/advise/concessions.hpp"
#include "sim/commands/advise/layouts.hpp"
#include "sim/commands/advise/lines.hpp"
#include "sim/commands/advise/plan/option_words.hpp"
#include "sim/commands/advise/plan/preference.hpp"
#include "sim/commands/advise/price_list.hpp"
#include "sim/commands/advise/reading.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/run/figures/parts.hpp"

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
  return time_to_copy_log(design.world(), cluster).value_or(0s);
}

// No other requirement decides this, so a weaker one never leads to a more expensive design.
bool Adviser::can_rebuild_in_time() {
  const std::optional<Duration> limit = rebuild_limit(needs_);
  if (!limit) return true;
  const auto is_wanted = [&](std::uint64_t design) {
    return !choices_.rebuilds_too_slowly(design) && is_allowed(design);
  };
  const auto is_in_time = [&](std::uint64_t design) {
    return rebuild_time(judge_.rank(judge_.scenario(design)), choices_.cluster) <= *limit;
  };
  return prices_->find({.per_s = needs_.least_capacity()}, is_wanted, is_in_time).has_value();
}

// The cheapest design that always sustains the load and meets the other requirements that need no simulation.
std::optional<Candidate> Adviser::without_rebuild_limit(const Judge::Among& among) {
  Aim other = without_availability(aim());
  other.cost = Aim{}.cost;
  other.carries = Aim::Carries::always;
  std::erase_if(other.lines, is_on_rebuild);
  const std::optional<std::uint64_t> found =
      judge_.cheapest(other, [&](std::uint64_t design) { return among(design) && is_allowed(design); });
  if (!found) return std::nullopt;
  Design design = choices_.design(*found);
  design.disk_bytes_per_s = 0;
  const Evaluation evaluation = judge_.rank(source_of(needs_, offer_, design, *catalogs_).scenario());
  Candidate plain = candidate(*found, evaluation, {});
  plain.design = design;
  return plain.always_carried >= needs_.load() && plain.figures.healthy >= needs_.least_capacity()
             ? std::optional(plain)
             : std::nullopt;
}

std::optional<Candidate> Adviser::slowly_rebuilt(const Candidate& design) {
  const std::optional<Duration> limit = rebuild_limit(needs_);
  if (!limit) return std::nullopt;
  const Judge::Family family = judge_.family_of(design.index);
  std::optional<Candidate> slow =
      without_rebuild_limit([&](std::uint64_t other) { return judge_.family_of(other) == family; });
  const bool is_cheaper = slow && design.figures.cost - slow->figures.cost >= 1;
  return is_cheaper && rebuild_time(*slow->evaluation, choices_.cluster) > *limit ? slow : std::nullopt;
}

// Assumption: consumers that stop in the evening and return in the morning should still read from the disks.
std::optional<Duration> searched_local_retention(Needs needs, const Catalogs& catalogs) {
  const ProfileEntry* profile = catalogs.profile(needs.profile);
  settle_product(needs, catalogs);
  if (profile == nullptr || needs.start || !has_long_rebuilds(needs)) return std::nullopt;
  const Duration local = std::min<Duration>(working_day, needs.rebuild.value_or(working_day));
  const bool saves_space = needs.log_retention.value_or(profile->footprint.retention) >= 2 * local;
  return saves_space ? std::optional(local) : std::nullopt;
}

std::string chosen_tiers_said(const Design& design) {
  if (design.local_retention == 0s) return {};
  return fmt::format(
      " Use tiered storage, which needs a plugin for your object store, and keep the last {} on the disks "
      "(remote.storage.enable=true, local.retention.ms={}).",
      analysis::exact_time_said(seconds(design.local_retention)), design.local_retention / 1ms);
}

// A scenario to improve keeps its storage and its disks, so this variant is only shown. The layout is that of the
// choice, so they share their availability. With less to copy, slower machines may be enough.
std::optional<Candidate> Adviser::with_tiered_storage(const Candidate& choice) {
  constexpr double notable_saving = 0.05;
  const Cluster& cluster = choice.evaluation->scenario().clusters[choices_.cluster];
  if (!needs_.start || !has_long_rebuilds(needs_) || tiered_bytes(cluster) > 0) return std::nullopt;
  const double retained_s = mean_retained_s(cluster);
  const Duration limit = rebuild_limit(needs_).value_or(working_day);
  const auto has_same_layout = [&](std::uint64_t other) {
    return choices_.layout_index(other) == choices_.layout_index(choice.index);
  };
  const Candidate base =
      (rebuild_limit(needs_) ? without_rebuild_limit(has_same_layout) : std::nullopt).value_or(choice);
  std::optional<Evaluation> evaluation;
  Design design;
  for (const Duration local : local_retentions) {
    if (2 * seconds(local) > retained_s) continue;
    design = tiered_design(base.design, local, retained_s);
    design.replications = choice.design.replications;
    Result<Scenario> scenario = scenario_of(needs_, offer_, design, *catalogs_);
    if (!scenario) return std::nullopt;
    evaluation = judge_.rank(std::move(*scenario));
    if (rebuild_time(*evaluation, choices_.cluster) <= limit) break;
  }
  if (!evaluation || tiered_bytes(evaluation->scenario().clusters[choices_.cluster]) <= 0)
    return std::nullopt;

  Candidate tiered = choice;
  tiered.design = design;
  tiered.always_carried = base.always_carried;
  tiered.left = base.left;
  tiered.figures = figures_of(*evaluation, choices_.cluster);
  tiered.evaluation = std::make_shared<const Evaluation>(*evaluation);
  tiered.total += 12 * (tiered.figures.cost - choice.figures.cost);
  std::vector<Expectation> lines = all_lines();
  std::erase_if(lines, [](const Expectation& line) { return !is_calculated(line); });
  const analysis::DesignVerdict own = analysis::verdict_of(
      evaluation->check(lines), alarms_of_design(evaluation->scenario(), evaluation->world()));
  const bool is_slow = rebuild_time(*choice.evaluation, choices_.cluster) > limit;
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

Reason slower_rebuild_reason(const Advice& advice) {
  const Candidate& slow = advice.slowly_rebuilt.value();
  const Duration time = rebuild_time(*slow.evaluation, advised_cluster(advice.needs));
  const double saved = advice.choice.value().figures.cost - slow.figures.cost;
  return {"Slower rebuild?",
          fmt::format("{} of type {} cost {} a month less, but a rebuild takes {}.",
                      product_of(advice.needs).words.brokers(static_cast<std::size_t>(slow.design.brokers)),
                      slow.design.machine, analysis::money_said(saved, advice.currency),
                      analysis::time_said(seconds(time))),
          slower_rebuild(time, advice.needs).options, slow.figures.cost};
}

analysis::AnswerLine rebuild_line(const Advice& advice) {
  const Needs& needs = advice.needs;
  const Candidate& choice = advice.choice.value();
  const auto time_of = [&](const Candidate& design) {
    return rebuild_time(*design.evaluation, advised_cluster(needs));
  };
  const auto said = [](Duration time) { return analysis::time_said(seconds(time)); };
  if (time_of(choice) <= working_day && !advice.slowly_rebuilt) return {};
  Wording words = fmt::format("A broker that loses its disk needs {} to replicate its data again.",
                              said(time_of(choice)));
  const std::string limit = analysis::exact_time_said(seconds(rebuild_limit(needs).value_or(working_day)));
  if (advice.slowly_rebuilt) {
    const double extra = choice.figures.cost - advice.slowly_rebuilt->figures.cost;
    words = words + fmt::format(" Meeting the {}rebuild limit of {} adds {} to the monthly cost.",
                                needs.rebuild ? "" : "default ", limit,
                                analysis::money_said(extra, advice.currency));
    if (!needs.rebuild) words = words + as_hint(" Use --rebuild to change the limit.");
  } else if (needs.is_rebuild_out_of_reach) {
    words = words + fmt::format(" None of the searched designs can do it within {}.", limit);
  } else if (!rebuild_limit(needs)) {
    words = words + as_hint(fmt::format(" Use --rebuild {} to require a faster rebuild.",
                                        duration_value(working_day)));
  }
  if (advice.tiered && time_of(choice) > working_day)
    words = words + fmt::format(" With tiered storage, a rebuild takes {}.", said(time_of(*advice.tiered)));
  return {"Rebuild", words};
}

analysis::AnswerLine tiered_storage_line(const Advice& advice) {
  if (!advice.tiered || !std::isfinite(advice.tiered->figures.cost)) return {};
  const Design& design = advice.tiered->design;
  return {
      "Tiered",
      fmt::format(
          "With tiered storage, the cluster costs {} a month. Each broker runs on {} and keeps the last {} "
          "of data on a {} GiB disk. To enable tiered storage, set "
          "remote.storage.enable=true and local.retention.ms={}.",
          analysis::money_said(advice.tiered->figures.cost, advice.currency), design.machine,
          analysis::exact_time_said(seconds(design.local_retention)), analysis::said(design.disk_gib),
          design.local_retention / 1ms)};
}

}  // namespace nines::scenarios
