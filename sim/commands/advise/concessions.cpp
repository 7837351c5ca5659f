#include "sim/commands/advise/concessions.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/format.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/promise.hpp"
#include "scenarios/reader/catalog/clouds.hpp"
#include "scenarios/reader/schema/backup.hpp"
#include "scenarios/reader/translate/support.hpp"
#include "sim/commands/advise/claims/promise.hpp"
#include "sim/commands/advise/installation.hpp"
#include "sim/commands/advise/lines.hpp"
#include "sim/commands/advise/requirement_words.hpp"

namespace nines::scenarios {
namespace {

// To two significant digits.
double rounded_up(double value) {
  const double digit = std::pow(10, std::floor(std::log10(std::max(1e-12, value))) - 1);
  return digit * std::ceil(value / digit - 1e-9);
}

Duration time_above(double least_s) {
  const Duration unit = least_s > 3 * 86'400 ? 24h : least_s > 5 * 3600 ? 1h : least_s > 100 ? 1min : least_s > 1 ? 1s : Duration{1ms};
  return unit * std::llround(std::ceil(least_s / seconds(unit)));
}

double times_size(Duration from, Duration to) { return std::log((seconds(to) + 1) / (seconds(from) + 1)); }

// A typed option replaces the lines of a scenario to improve on the same figure.
void drop_lines(Requirement requirement, Needs& needs) {
  if (needs.start)
    std::erase_if(needs.start->expect, [&](const Expectation& line) { return requirement_of(line, needs.start->name) == requirement; });
}

Concession less_uptime(const Candidate& design, const Needs& needs) {
  constexpr double reserve = 1.03;  // The full evaluation samples other elections.
  const double down = std::min(0.5, rounded_up(reserve * (design.down_minutes + design.down_error) / minutes_a_year)), uptime = 1 - down;
  return {"lower target", "an availability target of " + analysis::level_text(uptime), " --uptime " + percent_text(uptime),
          std::log(down / std::max(1e-9, 1 - needs.asked_uptime())), [uptime](Needs& changed) {
            drop_lines(Requirement::uptime, changed);
            changed.uptime = uptime;
          }};
}

Concession lower_promise(double level) {
  return {"lower target", "a promise of " + analysis::level_text(level), " --promise " + percent_text(level), 2 - level, [level](Needs& changed) {
            drop_lines(Requirement::promise, changed);
            changed.promise = level;
          }};
}

Concession weaker_rpo(Duration rpo, const Needs& needs) {
  return {"more data lost", "an RPO of " + analysis::exact_time_said(seconds(rpo)), " --rpo " + duration_value(rpo),
          times_size(needs.may_lose(), rpo), [rpo](Needs& changed) { changed.lost_data = rpo; }};
}

Concession newer_release(const std::string& profile) {
  return {"a newer release", profile, " --profile " + profile, 1, [profile](Needs& changed) { changed.profile = profile; }};
}

// Absent if no option weakens the line enough.
std::optional<Concession> concession_on(const analysis::Expectation& line, const Candidate& design, const Needs& needs) {
  namespace named = analysis::named;
  constexpr double reserve = 1.03;  // A requirement holds for the whole interval.
  if (line.metric == named::uptime_all || line.metric == named::demand_met)
    return std::isfinite(design.down_minutes) ? std::optional(less_uptime(design, needs)) : std::nullopt;
  if (line.metric == named::uptime_promise && line.value) return lower_promise(*line.value);
  if (line.metric == named::requests_succeeded && line.value && needs.promise == line.limit) {
    constexpr double of_approximation = 1.25;
    return lower_promise(usual_level_up_to(std::min(1 - of_approximation * (1 - *line.value), std::nextafter(line.limit, 0.0))));
  }
  if (line.metric == named::zones && line.value)
    return Concession{"fewer zones", analysis::number_of(static_cast<std::size_t>(*line.value), "zone", "zones"),
                      fmt::format(" --zones {:.0f}", *line.value), 3, [zones = static_cast<int>(*line.value)](Needs& changed) {
                        drop_lines(Requirement::zones, changed);
                        changed.zones = zones;
                      }};
  if ((line.metric == named::rto || is_on_clients_rto(line.metric)) && needs.recovery && line.value) {
    const Duration rto = time_above(*line.value < 100 ? 3 * *line.value : reserve * *line.value);
    return Concession{"slower recovery", "an RTO of " + analysis::exact_time_said(seconds(rto)), " --rto " + duration_value(rto),
                      times_size(*needs.recovery, rto), [rto](Needs& changed) { changed.recovery = rto; }};
  }
  if (line.metric == named::rebuild && rebuild_limit(needs) && line.value) return slower_rebuild(from_seconds(*line.value), needs);
  if (line.metric == named::latency_p99 && needs.business.latency && line.value) {
    const Duration latency = time_above(rounded_up(*line.value));
    return Concession{"more latency", "a latency of " + analysis::time_said(seconds(latency)), " --latency " + duration_value(latency),
                      std::log(seconds(latency) / seconds(*needs.business.latency)), [latency](Needs& changed) { changed.business.latency = latency; }};
  }
  const auto is_it = [text = line.text](const Expectation& own) { return own.text == text; };
  if (!needs.start || std::none_of(needs.start->expect.begin(), needs.start->expect.end(), is_it)) return std::nullopt;
  return Concession{"fewer expectations", "no requirement '" + line.text + '\'', "", 1,
                    [is_it](Needs& changed) { std::erase_if(changed.start->expect, is_it); }};
}

// One option can stand for several lines, as --rto does. It has to go as far as the line that is missed most.
void add_once(const Concession& concession, Concessions& all) {
  const auto name = [](const Concession& one) { return one.options.empty() ? one.said : one.options.substr(0, one.options.rfind(' ')); };
  const auto known = std::ranges::find(all, name(concession), name);
  if (known == all.end())
    all.push_back(concession);
  else if (concession.size > known->size)
    *known = concession;
}

// Returns false if the user has named no regions, so that those of the site are the nearest already.
bool add_nearer_regions(const Site& site, const Needs& needs, const Catalogs& catalogs, Concessions& all) {
  const cost::PriceBook* book = find_cloud(catalogs, needs.cloud);
  if (book == nullptr || needs.regions.empty()) return false;
  std::vector<std::string> names;
  for (const cost::Region* region : cost::regions_around(*book, needs.region))
    if (!region->zones.empty() && names.size() + 1 < site.regions.size()) names.push_back(region->name);
  all.push_back({"nearer regions", analysis::listed(names), fmt::format(" --regions {}", fmt::join(names, ",")), 1,
                 [names](Needs& changed) { changed.regions = names; }});
  return !names.empty();
}

// All that the release needs to support the site. Returns false if options cannot give that.
bool add_supports(const Site& site, const Needs& needs, const Catalogs& catalogs, Concessions& all) {
  if (site.unsupported.empty()) return true;
  const auto has = [&](const char* subject) { return std::count(site.unsupported_subjects.begin(), site.unsupported_subjects.end(), subject) > 0; };
  if (needs.start || (has("round_trip") && !add_nearer_regions(site, needs, catalogs, all))) return false;
  const std::string profile = has("regions") ? catalogs.profile(needs.profile)->support.more_regions_from : needs.profile;
  if (catalogs.profile(profile) == nullptr) return false;
  if (has("regions")) all.push_back(newer_release(profile));
  const VendorSupport& support = catalogs.profile(profile)->support;
  RegionUse use{.regions = site.regions.size(),
                .has_optimize = needs.business.has("optimize"),
                .platform = needs.has_pods() ? "kubernetes" : Enum<Platform>::word(needs.runs_on())};
  if (needs.business.covers_whole()) use.storage = Enum<StorageKind>::word(storage_for(needs, support, site));
  for (const Excess& excess : excesses_of(profile, support, use)) {
    if (excess.subject == "platform")
      all.push_back({"Kubernetes", "Kubernetes", " --platform kubernetes", 1, [](Needs& changed) {
                       changed.platform = Platform::kubernetes;
                       changed.platforms.clear();
                     }});
    if (excess.subject == "optimize") {
      std::vector<std::string> rest = needs.business.with;
      std::erase(rest, "optimize");
      if (rest.empty()) rest = {"none"};
      all.push_back({"no Optimize", "no Optimize", fmt::format(" --with {}", fmt::join(rest, ",")), 1,
                     [rest](Needs& changed) { changed.business.with = rest; }});
    }
    if (excess.subject != "storage") continue;
    const std::string& word = supported_storages(support, use.regions).front();
    const StorageKind kind = word == "rdbms" ? StorageKind::rdbms : word == "opensearch" ? StorageKind::opensearch : StorageKind::elasticsearch;
    const bool ends_hosting = needs.business.hosting == Hosting::managed && kind == StorageKind::elasticsearch;
    all.push_back({"another storage", storage_called(Store{.kind = kind}), " --storage " + word + (ends_hosting ? " --hosting own" : ""), 1, [=](Needs& changed) {
                     changed.business.storage = kind;
                     if (ends_hosting) changed.business.hosting = Hosting::own;
                   }});
  }
  return true;
}

// The shortest RPO that the design can keep. Short ones are dear, so with a budget longer ones follow.
std::vector<Duration> weaker_rpos(const Candidate& design, const Scenario& scenario, const Needs& needs) {
  const auto& missed = design.verdict.missed;
  const auto line = std::find_if(missed.begin(), missed.end(), [](const analysis::Expectation& one) { return one.metric == analysis::named::rpo; });
  if (line != missed.end() && line->value < seconds(1h)) return line->value ? std::vector{time_above(*line->value)} : std::vector<Duration>{};
  std::vector<Duration> all;
  for (const Duration rpo : std::array<Duration, 10>{2min, 3min, 5min, 10min, 15min, 30min, 1h, 4h, 12h, 48h}) {
    const bool is_step = all.empty() || (needs.budget && (rpo == 15min || rpo == 1h || rpo == 48h));
    if (rpo > needs.may_lose() && is_step && longest_backup_interval(scenario, rpo)) all.push_back(rpo);
  }
  return all;
}

}  // namespace

std::vector<Concessions> concessions_for(const Candidate& design, const Scenario& scenario, const Needs& needs, const Catalogs& catalogs) {
  namespace named = analysis::named;
  const Site& site = design.design.site;
  Concessions common;
  if (!add_supports(site, needs, catalogs, common)) return {};
  if (site.regions.size() > 1 && !needs.start && !needs.allows_more_regions()) {
    std::vector<std::string> names;
    for (std::size_t i = 1; i < site.regions.size(); ++i) names.push_back(site.regions[i].name);
    common.push_back({"more regions", analysis::listed(names), fmt::format(" --regions {}", fmt::join(names, ",")), 1,
                      [names](Needs& changed) { changed.regions = names; }});
  }
  const auto is_on_arm = [](const analysis::Alarm& alarm) { return std::count(alarm.subjects.begin(), alarm.subjects.end(), "arm") > 0; };
  if (const std::string newer = catalogs.profile(needs.profile)->support.arm_from;
      !needs.start && !newer.empty() && std::any_of(design.verdict.obstacles.begin(), design.verdict.obstacles.end(), is_on_arm))
    common.push_back(newer_release(newer));
  if (design.figures.healthy < needs.least_capacity())
    common.push_back({"no margin", "no safety margin on throughput", " --no-margin", 1, [](Needs& changed) { changed.no_margin = true; }});
  bool misses_rpo = false;
  for (const analysis::Expectation& line : design.verdict.missed) {
    if (!needs.start && !is_on_clients_rto(line.metric) && follows_from_another(line, design.verdict.missed)) continue;
    if (line.metric == named::rpo && needs.lost_data) {
      misses_rpo = true;
    } else if (line.metric != named::cost_month && (line.metric != named::throughput_healthy || design.figures.healthy >= needs.least_capacity())) {
      const auto concession = concession_on(line, design, needs);
      if (!concession) return {};
      add_once(*concession, common);
    }
  }
  std::vector<Concessions> all;
  if (!misses_rpo) all.push_back(common);
  if (!misses_rpo && (design.design.backup_every == 0s || !design.verdict.misses(named::cost_month))) return all;
  for (const Duration rpo : weaker_rpos(design, scenario, needs)) all.emplace_back(common).push_back(weaker_rpo(rpo, needs));
  return all;
}

Concession slower_rebuild(Duration takes, const Needs& needs) {
  const Duration limit = time_above(seconds(takes));
  return {"slower rebuild", "a broker rebuild of up to " + analysis::exact_time_said(seconds(limit)), " --rebuild " + duration_value(limit),
          times_size(rebuild_limit(needs).value_or(limit), limit), [limit](Needs& changed) { changed.rebuild = limit; }};
}

Concession third_site(const Premises& premises) {
  const Premises::DataCentre &first = premises.sites[0], &second = premises.sites[1];
  const Duration trip = premises.round_trip(first.name, second.name).value_or(0s);
  const std::string name = first.name == "new-place" || second.name == "new-place" ? "another-place" : "new-place";
  return {"a third site", "a small third site at the same distance",
          fmt::format(" --sites '{{{}: {{halls: {}}}, {}: {{halls: {}}}, {}: {{small: true}}}}' --round-trips {:g}ms", first.name, first.halls,
                      second.name, second.halls, name, 1000 * seconds(trip)),
          0, [name, trip](Needs& changed) {
            changed.premises.sites.push_back({.name = name, .is_small = true});
            changed.premises.trips = {{.from = {}, .to = {}, .round_trip = trip}};
          }};
}

}  // namespace nines::scenarios
