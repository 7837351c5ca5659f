#include "scenarios/reader/catalog/region_trip.hpp"
#include "sim/commands/explain/improve.hpp"

#include <algorithm>
#include <cmath>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "analysis/exact/full_disks.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/replication.hpp"
#include "models/world/consequences.hpp"
#include "models/world/recovery_times.hpp"
#include "scenarios/reader/schema/client_rules.hpp"
#include "scenarios/reader/schema/layout.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/disks.hpp"
#include "sim/commands/explain/explain_disks.hpp"
#include "sim/commands/explain/proposals.hpp"
#include "sim/commands/explain/trials.hpp"
#include "sim/commands/explain/variants.hpp"
#include "sim/run/figures/parts.hpp"
#include "sim/run/progress.hpp"

namespace nines::scenarios {
namespace {

// A change is listed if it avoids this share of the failed commands, or as many minutes of downtime.
constexpr double worth_telling = 0.05;
constexpr double least_gain = 0.01;  // Of the failed commands. A change that avoids fewer is no improvement, whatever it does to the downtime.

// Quorums and the ways of clients do not show what such a change gains.
bool is_about_programs(const Improvement& change) {
  const std::string& path = change.settings.front().path;
  return path.ends_with(".tokenLifetime") || path.find(".components.") != std::string::npos;
}

// Whether fewer commands fail with `both` than with its part `first`.
bool adds_up(const Variants& variants, std::size_t cluster, const std::vector<Setting>& first, const std::vector<Setting>& both) {
  const auto alone = variants.with(first, cluster), together = variants.with(both, cluster);
  return alone && together && calculated_failures(*together, cluster) <= calculated_failures(*alone, cluster);
}

bool failover_loses_writes(const Evaluation& design, std::size_t cluster) {
  return world::failover_of(design.world(), cluster) != nullptr && world::removal_may_lose(design.world(), cluster);
}

}  // namespace

std::vector<Improvement> improvements_of(Variants& variants, std::size_t cluster, const Catalogs& catalogs) {
  const Evaluation& base = variants.base();
  const auto served = base.metric(cluster, analysis::named::requests_succeeded);
  const char* judged_by = served && served->value ? analysis::named::requests_succeeded : analysis::named::uptime_all;
  const auto up = base.metric(cluster, judged_by);
  if (!up || !up->value) return {};
  const double failed_minutes = (1 - *up->value) * minutes_a_year;
  const double least = worth_telling * failed_minutes, bound = calculated_failures(base, cluster), without_quorum = base.quorum_bound(cluster);
  const auto writable = base.metric(cluster, analysis::named::uptime_all);
  const double elections = writable && writable->value ? (1 - *writable->value - without_quorum) * minutes_a_year : 0;
  std::vector<Improvement> good;
  std::vector<Improvement> proposals = proposals_for(base.scenario(), base.world(), cluster, catalogs);
  const std::optional<Protection> protection = protection_of(variants, cluster);
  if (protection) proposals.push_back({.what = protection->what, .settings = protection->settings, .is_protection = true});
  const TimedStep step(base.scenario(), "trying changes");
  for (std::size_t tried = 0; Improvement & one : proposals) {
    note_step_count(++tried, proposals.size());
    const std::optional<Trial> trial = try_change(variants, cluster, one);
    if (!trial || trial->loses_load()) continue;
    const Evaluation& variant = trial->design;
    // The bound spares most evaluations. It leaves out what only a simulation shows, so there a significant saving counts too.
    const double gained = std::max(bound - calculated_failures(variant, cluster), without_quorum - variant.quorum_bound(cluster));
    // A protection changes no election, so the bound shows all that it gains if both designs are solved.
    const auto are_solved = [&] { return base.method() == Request::Method::exact && variant.method() == Request::Method::exact; };
    const bool may_help = gained * minutes_a_year >= least / 2 || is_about_programs(one) || (one.is_protection && !are_solved()) ||
                          (one.kind == Improvement::Kind::timer && elections >= 2 * least);
    if (!may_help && base.method() != Request::Method::simulate) continue;
    if (trial->breaks_requirement()) continue;
    // Only many events make a saving significant, so a part of the years shows it.
    if (!may_help && variants.early_saving(variant, cluster, judged_by).value_or(least) < least / 2) continue;
    const auto saved = variants.saving(variant, cluster, judged_by);
    if (!saved || saved->minutes < least_gain * failed_minutes || (!may_help && !saved->is_significant)) continue;
    if (failover_loses_writes(variant, cluster) && !failover_loses_writes(base, cluster)) one.what += " (a failover can then lose the last writes)";
    one.failed_share = saved->minutes / failed_minutes;
    one.minutes_a_year = variants.saving(variant, cluster).value_or(Variants::Saving{}).minutes;
    one.saves_downtime = one.minutes_a_year >= least;
    if (!one.saves_downtime && saved->minutes < least) continue;
    if (one.saves_downtime) one.ranking = variants.ranking(variant, cluster);
    one.per_month = trial->extra_price();
    good.push_back(std::move(one));
  }
  // The price of a timer is a risk, and that of staff is not known, so they rank last. At the same price, the larger gain comes first.
  const auto rank = [](const Improvement& one) { return std::tuple(one.kind, one.per_month.value_or(0) / one.failed_share, -one.failed_share); };
  std::stable_sort(good.begin(), good.end(), [&](const Improvement& a, const Improvement& b) { return rank(a) < rank(b); });
  const auto other = std::find_if(good.begin(), good.end(), [](const Improvement& one) { return !one.is_protection; });
  if (protection && other != good.end()) {
    std::vector<Setting> both = protection->settings;
    both.insert(both.end(), other->settings.begin(), other->settings.end());
    other->excludes_protection = !adds_up(variants, cluster, protection->settings, both);
  }
  return good;
}

std::string as_written(const Setting& setting) { return setting.path + ": " + setting.value; }

}  // namespace nines::scenarios
