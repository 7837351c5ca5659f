#include "sim/commands/advise/reasons.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/format.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "scenarios/reader/schema/backup.hpp"
#include "sim/commands/advise/claims/claim_words.hpp"
#include "sim/commands/advise/installation.hpp"
#include "sim/commands/advise/layouts.hpp"
#include "sim/commands/advise/lines.hpp"
#include "sim/commands/advise/locations.hpp"
#include "sim/commands/advise/plan/option_words.hpp"
#include "sim/commands/advise/plan/preference.hpp"
#include "sim/commands/advise/plan/rebuild.hpp"
#include "sim/commands/advise/price_list.hpp"
#include "sim/commands/advise/reading.hpp"
#include "sim/commands/advise/requirement_words.hpp"
#include "sim/commands/explain/variants.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/run/figures/parts.hpp"
#include "sim/run/figures/ranking_words.hpp"
#include "sim/run/uncertain_design.hpp"

namespace nines::scenarios {
namespace {

constexpr double any_price = std::numeric_limits<double>::infinity();

std::string minutes_said(double minutes) { return analysis::time_said(60 * minutes); }

Reasons::Number number_of(const Candidate& candidate) { return candidate.design.brokers == 1 ? Reasons::Number::one : Reasons::Number::many; }

// Whether the difference in downtime is larger than its 95 % interval.
bool is_measurable(const Candidate& a, const Candidate& b) {
  return std::fabs(a.down_minutes - b.down_minutes) > std::hypot(a.down_error, b.down_error);
}

// Solutions are known to about one percent, simulations less well.
constexpr double least_difference = 0.02;
constexpr double notable_gain = 0.05;  // A step that saves less of the failed requests is not worth a line.

// 1: fewer commands fail with `to` than with `from`. -1: more do. 0: the difference is too small to tell.
int order_by_requests(const Candidate& from, const Candidate& to) {
  const double fewer = from.failed_minutes - to.failed_minutes;
  // The intervals of solutions are mostly the margin of one approximation, which errs alike for both.
  const auto is_simulated = [](const Candidate& one) { return one.evaluation && one.evaluation->method() == Request::Method::simulate; };
  const double error = is_simulated(from) || is_simulated(to) ? std::hypot(from.failed_error, to.failed_error) : std::fabs(from.failed_error - to.failed_error);
  if (std::fabs(fewer) <= std::max(error, least_difference * std::max(from.failed_minutes, to.failed_minutes))) return 0;
  return fewer > 0 ? 1 : -1;
}

// "results in 60 % more failed requests". `s` ends the verb.
std::string requests_said(const Candidate& from, const Candidate& to, const std::string& s) {
  const int order = order_by_requests(from, to);
  if (order == 0) return "cause" + s + " about as many failed requests";
  const double times = to.failed_minutes / from.failed_minutes;
  if (times >= 2) return fmt::format("cause{} {} times as many failed requests", s, analysis::said(std::round(10 * times) / 10));
  return fmt::format("result{} in {:.0f} % {} failed requests", s, 100 * std::fabs(times - 1), order > 0 ? "fewer" : "more");
}

// All that the brokers and the storage of a design have and those of the advised one do not: "1 broker, 1 replica and m6g.2xlarge".
std::string changed_parts(const Design& from, const Design& to, const Product& product) {
  std::vector<std::string> parts;
  if (from.brokers != to.brokers) parts.push_back(product.words.brokers(static_cast<std::size_t>(to.brokers)));
  if (from.partitions != to.partitions) parts.push_back(product.words.partitions(static_cast<std::size_t>(to.partitions)));
  if (from.copies != to.copies && !product.is_one_group)
    parts.push_back(analysis::number_of(static_cast<std::size_t>(to.copies), "replica", "replicas"));
  if (from.machine != to.machine) parts.push_back(to.machine);
  if (from.disk != to.disk || from.disk_gib != to.disk_gib) parts.push_back(fmt::format("{} GiB of {}", to.disk_gib, to.disk));
  if (from.installation == nullptr || to.installation == nullptr || !from.installation->storage || !to.installation->storage)
    return analysis::listed(parts);
  const Store &before = *from.installation->storage, &now = *to.installation->storage;
  if (before.kind != now.kind || before.nodes != now.nodes)
    parts.push_back(analysis::number_of(static_cast<std::size_t>(now.nodes), "node", "nodes") + " of " + storage_called(now));
  if (from.installation->shares_machines() != to.installation->shares_machines())
    parts.push_back(fmt::format("{} on {}", storage_called(now), to.installation->shares_machines() ? "the brokers' machines" : "dedicated machines"));
  if (from.installation->machine.empty() != to.installation->machine.empty() || from.installation->has_programs_on_storage != to.installation->has_programs_on_storage)
    parts.push_back("the other services on " + programs_place(*to.installation));
  return analysis::listed(parts);
}

// "5 brokers, 5 replicas"
std::string size_said(const Design& design, const Needs& needs) {
  const Product& product = product_of(needs);
  return product.words.brokers(static_cast<std::size_t>(design.brokers)) +
         (product.is_one_group ? "" : ", " + analysis::number_of(static_cast<std::size_t>(design.copies), "replica", "replicas"));
}

// A dearer design can have a lower total, so only the whole size keeps the search from it.
std::string size_options(const Design& design, const Needs& needs) {
  std::string options = needs.has_own_sites() ? "" : fmt::format(" --only zones={}", design.site.zones());
  if (!needs.start && !needs.has_own_sites() && !needs.plans_recovery() && design.site.regions.size() == 1) options += " --only regions=1";
  options += fmt::format(" --only brokers={}", design.brokers);
  if (!product_of(needs).is_one_group) options += fmt::format(" --only partitions={} --only replicas={}", design.partitions, design.copies);
  return options + fmt::format(" --only disk-size={}", design.disk_gib);
}

// The choices in the scenario that change its price and follow a rule.
std::string unsearched_said(const Design& design, const Needs& needs) {
  const Product& product = product_of(needs);
  std::vector<std::string> all{"disk sizes", "backups"};
  if (design.installation != nullptr) all.insert(all.end(), {"each service's replicas and resources", "managed services"});
  if (design.local_retention > 0s) all.emplace_back("the local retention");
  if (!product.is_one_group && design.installation == nullptr) all.push_back(product.words.say("fewer {partition}s than {broker}s"));
  if (!needs.has_own_sites()) all.insert(all.end(), {"burstable machine types", "discounts"});
  return analysis::capitalized(analysis::listed(all)) + '.';
}

std::string question(const std::string& words) { return analysis::capitalized(words) + '?'; }
std::string question_on(const Site& site, const Needs& needs) {
  if (site.is_own && !site.has_standby()) return site.regions.size() == 1 ? "One site?" : site.regions.size() == 2 ? "Two sites?" : "Three sites?";
  return question(is_strategy(site, needs) ? strategy_words(site) : site_words(site));
}

std::optional<double> cost_of(const Candidate& one) { return std::isfinite(one.figures.cost) ? std::optional(one.figures.cost) : std::nullopt; }

std::string sentence(const std::string& words) { return analysis::capitalized(words) + '.'; }

}  // namespace

// " It uses 1 broker and 1 replica."
std::string Reasons::changes_said(const Candidate& from, const Candidate& to, const Needs& needs) {
  const std::string parts = changed_parts(from.design, to.design, product_of(needs));
  return parts.empty() ? "" : " It uses " + parts + '.';
}

std::string Reasons::money(double amount) const { return analysis::money_said(amount, adviser_.offer_.currency); }

std::optional<Candidate> Reasons::cheapest(const Aim& aim, const Judge::Among& among) {
  const auto found = adviser_.judge_.cheapest(aim, sound_among(among));
  return found ? std::optional(adviser_.option(*found)) : std::nullopt;
}

std::optional<Candidate> Reasons::preferred(const Aim& aim, const Judge::Among& among) {
  const auto found = adviser_.preferred(aim, sound_among(among));
  return found ? std::optional(adviser_.option(*found)) : std::nullopt;
}

Judge::Among Reasons::sound_among(const Judge::Among& among) const {
  return [this, &among](std::uint64_t design) { return adviser_.is_included(design) && among(design) && adviser_.is_sound(design); };
}

// Draws the failure rates for both designs, and returns the words that follow their difference in downtime.
std::string Reasons::rank(const Candidate& from, const Candidate& to) {
  if (!from.evaluation || !to.evaluation) return {};
  const bool is_better = to.down_minutes < from.down_minutes;
  const auto ranking = ranking_of(*(is_better ? to : from).evaluation, *(is_better ? from : to).evaluation, adviser_.choices_.cluster);
  if (!ranking) return {};
  const std::string advised = "the advised design";
  const std::string other = from.design.disk_gib != to.design.disk_gib && from == to ? "the same design with larger disks"
                            : from == to                                             ? "the same design on the other platform"
                                                                                     : words_of(to.design, adviser_.needs_) + ", " +
                                               analysis::number_of(static_cast<std::size_t>(to.design.copies), "replica", "replicas");
  rankings_.push_back({is_better ? other : advised, is_better ? advised : other, *ranking});
  return ranking_suffix(*ranking);
}

// "costs 72 USD a month more and saves 40 min of downtime a year". `number` is that of the subject: "3 brokers cost ...".
std::string Reasons::difference(const Candidate& from, const Candidate& to, Number number) {
  const std::string s = number == Number::one ? "s" : "";
  const double more = to.figures.cost - from.figures.cost, longer = to.down_minutes - from.down_minutes;
  const double larger = std::max(from.down_minutes, to.down_minutes);
  const bool is_equal = std::fabs(longer) <= least_difference * larger || !is_measurable(from, to);
  const bool is_noise = is_equal && std::hypot(from.down_error, to.down_error) > 0.1 * larger;
  const std::string time = minutes_said(std::fabs(longer)) + " of downtime per year";
  const bool has_price = std::isfinite(more) && std::fabs(more) >= 1;
  std::string words = !has_price ? "" : more > 0 ? "cost" + s + ' ' + money(more) + " a month more" : "save" + s + ' ' + money(-more) + " a month";
  // The downtime counts the election of one partition in full, and no client's wait. It is named only where the requests point the same way.
  const int by_downtime = is_equal ? 0 : longer < 0 ? 1 : -1;
  if (!is_noise && std::isfinite(longer) && order_by_requests(from, to) != by_downtime)
    return words + (has_price ? " and " : "") + requests_said(from, to, s);
  if (has_price) {
    if (is_noise) return words + ", and the difference in downtime is within the uncertainty";
    if (is_equal) return words + " and hardly change" + s + " the downtime";
    if (more < 0 && longer < 0) return words + " and " + time + rank(from, to);
    words += " and ";
  } else if (is_equal) {
    return "make" + s + (is_noise ? " no measurable difference" : " no difference");
  }
  words += (longer > 0 ? "add" : "save") + s + ' ' + time + rank(from, to);
  if (longer > 0 && to.design.site == from.design.site && to.design.brokers > from.design.brokers)
    words += ", because it needs " + product_of(adviser_.needs_).words.brokers(static_cast<std::size_t>(to.design.brokers)) +
             ", and more machines mean more failures";
  return words;
}

// The options that make the search choose the site of this design. Empty if no requirement keeps the search from it, and if it is unsupported.
std::string Reasons::options_for(const Candidate& other) const {
  const Needs& needs = adviser_.needs_;
  const Site& site = other.design.site;
  if (!site.unsupported.empty()) return {};
  std::string options;
  const int zones = std::min(static_cast<int>(site.zones()), other.design.brokers);
  if (zones < needs.least_zones()) options = fmt::format(" --zones {}", zones);
  if (site.regions.size() > 1 && !needs.start && !needs.allows_more_regions())
    for (std::size_t i = 1; i < site.regions.size(); ++i) options += (i == 1 ? " --regions " : ",") + site.regions[i].name;
  if (!needs.start && (site.regions.size() > 1 || site.is_own || needs.plans_recovery()))
    options += fmt::format(" --only {}={}", site.is_own ? "sites" : "regions", site.regions.size());
  if (site.regions.size() == 1 && (site.is_own || needs.plans_recovery()))
    options += !site.has_standby()                            ? " --only standby=no"
               : site.fallback == Site::Fallback::hot_standby ? " --only standby=hot"
                                                              : " --only standby=warm";
  if (other.design.installation != nullptr && site.zones() == 1 && !needs.start && may_advise_one_broker(needs))
    options += is_one_machine(other.design) ? " --only machines=1" : " --without machines=1";
  // A site that is allowed has more sizes.
  if (!is_site_allowed(site, needs) && other.design.brokers > most_brokers_everywhere && !adviser_.hourly_)
    options += fmt::format(" --only brokers={}", other.design.brokers);
  if (other.figures.cost > adviser_.aim().cost) options += fmt::format(" --budget {:.0f}{}", std::ceil(other.figures.cost), adviser_.offer_.currency);
  if (adviser_.hourly_) options += size_options(other.design, needs);
  // With these options, the other kind of storage might win.
  const Catalogs& catalogs = *adviser_.catalogs_;
  const bool has_kinds = may_choose_storage(needs, catalogs.profile(needs.profile)->support) || searched_local_retention(needs, catalogs);
  if (!options.empty() && has_kinds) options += storage_option(other.design, needs);
  return options;
}

// The --only options that exclude all designs at the same site that the search might prefer.
std::string Reasons::restrictions_for(const Candidate& other) const {
  const Design& own = other.design;
  const Choices& all = adviser_.choices_;
  const double most = (adviser_.hourly_ ? 1 : 1 + price_of_simplicity) * other.figures.cost;
  if (!std::isfinite(most)) return {};
  std::vector<std::string> only;
  const auto has_rival_without = [&](const std::string& property) {
    const auto is_left = [&](std::uint64_t index) {
      if (adviser_.hourly_ && all.layout_index(index) != all.layout_index(other.index)) return false;  // See size_options().
      if (all.site_of(index) != own.site || !adviser_.is_included(index)) return false;
      const Design design = all.design(index);
      const auto has = [&](const std::string& one) { return matches(design, one); };
      return !has(property) && std::ranges::all_of(only, has) && adviser_.is_sound(index);
    };
    const auto wins = [&](std::uint64_t index) { return adviser_.prices_->of(index).cost < other.figures.cost || is_simpler(all, index, other.index); };
    return adviser_.prices_->find({.cost = most, .per_s = adviser_.needs_.least_capacity()}, is_left, wins).has_value();
  };
  std::string options;
  const std::string of_site = options_for(other) + ' ';
  for (const std::string& property : {"machine=" + own.machine, fmt::format("brokers={}", own.brokers), fmt::format("replicas={}", own.copies),
                                      fmt::format("partitions={}", own.partitions), "disk=" + own.disk})
    if (has_rival_without(property)) {
      only.push_back(property);
      if (of_site.find(" --only " + property + ' ') == std::string::npos) options += " --only " + property;
    }
  return options;
}

// The requirements without the price, for designs that always carry the load. Nobody needs a simulation to compare them.
Aim Reasons::usual_aim() const {
  Aim aim = adviser_.aim();
  aim.cost = any_price;
  aim.carries = Aim::Carries::always;
  return aim;
}

// Designs at other locations are among the alternatives.
std::optional<OptionRow> Reasons::row_for(const Candidate& choice, const Candidate& other, std::string title) {
  if (other.design.site != choice.design.site) return std::nullopt;
  Candidate own = other;  // The evaluation of an option may be that of its layout, on other machines.
  own.evaluation = std::make_shared<const Evaluation>(adviser_.judge_.rank(adviser_.judge_.scenario(other.index)));
  return OptionRow{std::move(title), other.figures.cost, other.down_minutes, other.failed_minutes, adviser_.verdict_at(other.index), std::move(own)};
}

void Reasons::add_passed_over(const Candidate& choice, std::vector<Reason>& reasons) {
  Judge& judge = adviser_.judge_;
  const std::uint64_t index = adviser_.passed_over_.value();
  const bool is_checked = !judge.must_simulate() || judge.solutions().contains(adviser_.choices_.layout_index(index));
  const Candidate other = is_checked ? adviser_.option(index) : adviser_.candidate(index, judge.rank(judge.scenario(index)), {});
  const int machines = machines_of(other.design), advised = machines_of(choice.design);
  const std::string drawback = machines > advised ? fmt::format("needs {} machines instead of {}", machines, advised)
                                                  : product_of(adviser_.needs_).words.say("spreads its {broker}s unevenly");
  if (!is_checked) {
    reasons.push_back(
        {"Cheaper?", fmt::format("Perhaps slightly. Another design sustains the load for {} a month less, but {}. We did not simulate it.",
                                 money(choice.figures.cost - other.figures.cost), drawback)});
    return;
  }
  std::string options = restrictions_for(other);
  // Designs that differ only in what shares their machines have the same properties, so only their price tells them apart.
  if (other.design.brokers == choice.design.brokers && other.design.machine == choice.design.machine) options.clear();
  reasons.push_back({"Cheaper?",
                     fmt::format("Slightly. Another design saves {} a month, but {}.{}", money(choice.figures.cost - other.figures.cost), drawback,
                                 changes_said(choice, other, adviser_.needs_)),
                     options, cost_of(other)});
}

void Reasons::add_cheaper(const Candidate& choice, std::vector<Reason>& reasons) {
  if (!std::isfinite(choice.figures.cost)) return;
  if (adviser_.passed_over_) return add_passed_over(choice, reasons);
  Aim aim = usual_aim();
  aim.uptime = aim.promise = 0;
  const auto other = cheapest(aim, [&](std::uint64_t design) { return adviser_.is_allowed(design); });
  if (!other || choice.figures.cost - other->figures.cost < 1)
    reasons.push_back({"Cheaper?", "None of the searched designs with " + site_words(choice.design.site) + " sustains the load" +
                                       (aim.lines.empty() ? "" : " and meets the other requirements") + " for less."});
  else
    reasons.push_back({"Cheaper?",
                       "Only with lower availability. " + words_of(other->design, adviser_.needs_) + ' ' +
                           difference(choice, *other, number_of(*other)) + '.' + changes_said(choice, *other, adviser_.needs_),
                       {},
                       {},
                       row_for(choice, *other, size_said(other->design, adviser_.needs_))});
}

// Leaves out designs with far more brokers than the choice, unless no smaller one of their family carries the load. They are not more available, and
// each takes up to a minute to evaluate. They are the cheapest ones if disks make up most of the price.
Judge::Among Reasons::near_in_size(const Candidate& choice) {
  constexpr int few_brokers = 9;
  const int most = std::max(few_brokers, choice.design.brokers * 3 / 2);
  return [this, most, has_small = std::map<Judge::Family, bool>()](std::uint64_t design) mutable {
    Judge& judge = adviser_.judge_;
    const auto is_small = [&](std::uint64_t one) { return adviser_.choices_.layout_of(one).brokers <= most; };
    if (is_small(design)) return true;
    const auto [known, is_new] = has_small.try_emplace(judge.family_of(design));
    if (is_new) {
      Aim aim = usual_aim();
      aim.uptime = aim.promise = 0;
      const auto among = [&](std::uint64_t one) {
        return is_small(one) && judge.family_of(one) == judge.family_of(design) && adviser_.is_included(one);
      };
      known->second = judge.cheapest(aim, among).has_value();
    }
    return !known->second;
  };
}

// The search gives each layout one size of disks. A larger one is the cheapest step if full disks cause much of the downtime.
bool Reasons::add_larger_disks(const Candidate& choice, std::vector<Reason>& reasons) {
  const std::optional<Candidate> larger = adviser_.with_larger_disks(choice);
  if (!larger || order_by_requests(choice, *larger) <= 0) return false;
  const Candidate& other = *larger;
  const Design& design = other.design;
  reasons.push_back({"Better?", fmt::format("Yes, with fewer failed requests. Disks of {} GiB {}.", design.disk_gib, difference(choice, other, Number::many)),
                     options_for(other) + (adviser_.hourly_ ? "" : fmt::format(" --only disk-size={}", design.disk_gib)), cost_of(other)});
  std::vector<analysis::Expectation> judged;  // Larger disks can only miss lines that need no run, such as the budget.
  for (const Expectation& line : adviser_.all_lines())
    if (is_calculated(line)) judged.push_back(other.evaluation->check({line}).front());
  reasons.back().row = {
      fmt::format("Disks of {} GiB", design.disk_gib), other.figures.cost, other.down_minutes, other.failed_minutes, analysis::verdict_of(judged, {}), other};
  return true;
}

std::optional<Candidate> Reasons::add_better(const Candidate& choice, std::vector<Reason>& reasons) {
  if (add_larger_disks(choice, reasons)) return std::nullopt;
  Aim aim = usual_aim();
  aim.succeeded = 1 - (1 - notable_gain) * choice.failed_minutes / minutes_a_year;
  if (adviser_.judge_.must_simulate()) aim.most_estimated = calculated_failures(*choice.evaluation, adviser_.choices_.cluster);
  const Judge::Among is_near = near_in_size(choice);
  const auto is_rival = [&](std::uint64_t design) {
    const Choices& all = adviser_.choices_;
    const Arrangement &layout = all.layout_of(design), &own = all.layout_of(choice.index);
    // More brokers or partitions with the same replicas fail more often, and each failure hits fewer requests.
    const bool is_only_larger = adviser_.judge_.family_of(design) == adviser_.judge_.family_of(choice.index) && layout.brokers >= own.brokers &&
                                layout.partitions >= own.partitions;
    return !is_only_larger && std::cmp_greater_equal(all.site_of(design).zones(), adviser_.needs_.least_zones()) && is_near(design);
  };
  auto other = cheapest(aim, [&](std::uint64_t design) { return adviser_.choices_.site_of(design).unsupported.empty() && is_rival(design); });
  if (other && order_by_requests(choice, *other) <= 0) {
    reasons.push_back({"Better?", "Not measurably. The next candidate's difference in failed requests is within the uncertainty."});
    return std::nullopt;
  }
  if (other)
    reasons.push_back({"Better?",
                       "Yes, with fewer failed requests. " + words_of(other->design, adviser_.needs_) + ' ' +
                           difference(choice, *other, number_of(*other)) + '.' + changes_said(choice, *other, adviser_.needs_),
                       options_for(*other) + restrictions_for(*other), cost_of(*other), row_for(choice, *other, size_said(other->design, adviser_.needs_))});
  else if (const auto unsupported = cheapest(aim, is_rival))
    reasons.push_back({"Better?", "Only with " + site_words(unsupported->design.site) + " (see below)."});
  else
    reasons.push_back({"Better?", "We found no design that meets the requirements and has at least 5 % fewer failed requests."});
  return other;
}

// If no design at the site meets the requirements, it is the cheapest one that meets the most of them.
const std::optional<Reasons::Elsewhere>& Reasons::cheapest_at(std::size_t site) {
  const auto [known, is_new] = by_site_.try_emplace(site);
  std::optional<Elsewhere>& found = known->second;
  const Site& there = adviser_.choices_.sites[site];
  const bool has_too_few_zones = there.zones() < static_cast<std::size_t>(adviser_.needs_.least_zones());
  const bool is_pointless = !there.is_own && there.regions.size() == 1 && there.zones() == 2 && adviser_.needs_.least_zones() != 2;
  if (!is_new || is_pointless) return found;
  const auto among = [&](std::uint64_t design) {
    const Arrangement& layout = adviser_.choices_.layout_of(design);
    return layout.site == site && (layout.brokers > 1 || (may_advise_one_broker(adviser_.needs_) && !is_one_machine(adviser_.choices_.design(design))));
  };
  Aim aim = usual_aim();
  // These are searched as the choice was, so that the options lead to the same design.
  if (has_too_few_zones || adviser_.needs_.plans_recovery()) aim.carries = Aim::Carries::often_enough;
  if (has_too_few_zones && must_survive_zone(adviser_.needs_))
    std::erase_if(aim.lines, [](const Expectation& line) { return line.metric == zone_outage_metric; });
  std::optional<Candidate> other = preferred(aim, among);
  const bool is_enough = other.has_value();
  aim.carries = Aim::Carries::always;
  if (!other && std::erase_if(aim.lines, is_on_recovery) > 0) other = cheapest(aim, among);
  const Aim load{.per_s = aim.per_s, .peak_per_s = aim.peak_per_s, .carries = Aim::Carries::always, .excludes_obstacles = true};
  if (!other) other = cheapest(load, among);
  if (!other)
    if (const auto warned = adviser_.judge_.cheapest(load, [&](std::uint64_t design) { return among(design) && adviser_.is_included(design); }))
      other = adviser_.option(*warned);
  if (!other) return found;
  other->verdict = adviser_.verdict_at(other->index);
  found = Elsewhere{std::move(*other), is_enough};
  return found;
}

Wording Reasons::objection_to(const Candidate& other) const {
  const Needs& needs = adviser_.needs_;
  const Site& site = other.design.site;
  if (other.verdict.is_met())
    return adviser_.is_sound(other.index) ? "" : "The loss of one zone can stop it, or it has another flaw that 'nines validate' reports.";
  if (!other.verdict.misses(analysis::named::rpo) || !needs.lost_data) return analysis::verdict_wording(other.verdict);
  // By how much a daily backup misses a short RPO says nothing.
  analysis::DesignVerdict rest = other.verdict;
  std::erase_if(rest.missed, [](const analysis::Expectation& line) { return line.metric == analysis::named::rpo; });
  std::string words = analysis::verdict_said(rest);
  if (!words.empty()) words += ' ';
  const char* place = site.is_own ? "site" : "region";
  if (site.regions.size() == 2 && !site.has_failover) return words + fmt::format("With only two {}s, the loss of one can break the quorum.", place);
  if (*needs.lost_data == 0s) return words + fmt::format("If its {} is destroyed, the latest data is lost.", place);
  if (site.regions.size() > 1 || site.fallback == Site::Fallback::hot_standby) return analysis::verdict_wording(other.verdict);
  const Scenario scenario = adviser_.judge_.scenario(other.index);
  const Duration takes = std::max(least_backup_time, copy_time(scenario, scenario.clusters[adviser_.choices_.cluster], *needs.lost_data));
  return words + fmt::format("Backups cannot meet an RPO of {}, because each backup takes {}.", analysis::exact_time_said(seconds(*needs.lost_data)),
                             analysis::time_said(seconds(takes)));
}

std::vector<Alternative> Reasons::alternatives(const Candidate& choice) {
  const Needs& needs = adviser_.needs_;
  const bool fits = adviser_.choice_.has_value();
  std::vector<Alternative> all{{option_title(choice.design, needs), choice, {}, fits ? "" : objection_to(choice)}};
  if (!fits && all.front().objection.empty()) all.front().objection = "It has too little margin.";
  if (!fits && !needs.has_own_sites() && !needs.plans_recovery()) return all;
  for (std::size_t i = 0; i < adviser_.choices_.sites.size(); ++i) {
    auto other = adviser_.choices_.sites[i] == choice.design.site ? std::nullopt : cheapest_at(i);
    if (!other) continue;
    Candidate& candidate = other->candidate;
    candidate.evaluation = std::make_shared<const Evaluation>(adviser_.judge_.rank(adviser_.judge_.scenario(candidate.index)));
    all.push_back({option_title(candidate.design, needs), candidate, scenario_text(needs, adviser_.offer_, candidate.design), objection_to(candidate),
                   other->is_enough ? options_for(candidate) : ""});
  }
  const auto is_single = [](const Alternative& one) { return matches(one.candidate.design, "machines=1"); };
  if (std::optional<Alternative> single = std::ranges::any_of(all, is_single) ? std::nullopt : one_machine()) all.push_back(std::move(*single));
  return all;
}

// The cheapest single machine that carries the load, whatever else it misses.
std::optional<Alternative> Reasons::one_machine() {
  const Needs& needs = adviser_.needs_;
  const Choices& choices = adviser_.choices_;
  const Aim load{.per_s = needs.load(), .peak_per_s = needs.least_capacity(), .carries = Aim::Carries::always, .excludes_obstacles = true};
  const auto design = adviser_.judge_.cheapest(load, [&](std::uint64_t one) {
    return choices.layout_of(one).brokers == 1 && matches(choices.design(one), "machines=1") && adviser_.is_included(one);
  });
  if (!design) return std::nullopt;
  Candidate single = adviser_.option(*design);
  single.verdict = adviser_.verdict_at(*design);
  single.evaluation = std::make_shared<const Evaluation>(adviser_.judge_.rank(adviser_.judge_.scenario(*design)));
  Wording objection = objection_to(single);
  if (objection.empty() && !may_advise_one_broker(needs)) objection = "On-premises, a single machine is recommended only if you ask for it.";
  return Alternative{option_title(single.design, needs),
                     single,
                     scenario_text(needs, adviser_.offer_, single.design),
                     objection,
                     objection.empty() ? options_for(single) : "",
                     Alternative::Kind::single};
}

void Reasons::add_sites(const Candidate& choice, const std::optional<Candidate>& better, std::vector<Reason>& reasons) {
  const Needs& needs = adviser_.needs_;
  const std::string& asks = product_of(needs).three_zones_by;
  for (std::size_t i = 0; i < adviser_.choices_.sites.size(); ++i) {
    const Site& site = adviser_.choices_.sites[i];
    const auto found = site == choice.design.site ? std::nullopt : cheapest_at(i);
    if (!found || found->candidate == better) continue;
    const Candidate& other = found->candidate;
    Reason reason{question_on(site, needs), sentence(difference(choice, other)) + changes_said(choice, other, needs), {}, cost_of(other)};
    if (site.regions.size() > 2 && !needs.start && !site.is_own) reason.words += " The price assumes peering and does not include transit gateways.";
    const bool has_too_few_zones = site.zones() < static_cast<std::size_t>(needs.least_zones());
    if (!found->is_enough || !site.unsupported.empty()) {
      if (const std::string objection = objection_to(other); !objection.empty()) reason.words += ' ' + objection;
    } else if (has_too_few_zones) {
      reason.words += std::string(" That would be enough") + (asks.empty() ? "." : ", but " + asks + " calls for three zones.");
      reason.options = options_for(other);
    } else {
      reason.options = options_for(other);
      if (!needs.plans_recovery()) reason.options += restrictions_for(other);
    }
    reasons.push_back(std::move(reason));
  }
}

void Reasons::add_copies(const Candidate& choice, std::vector<Reason>& reasons) {
  const int copies = choice.design.copies >= 5 ? 3 : 5;
  const Judge::Among is_near = near_in_size(choice);
  const auto among = [&](std::uint64_t design) {
    return adviser_.choices_.site_of(design) == choice.design.site && adviser_.choices_.layout_of(design).copies == copies && is_near(design);
  };
  auto other = cheapest(usual_aim(), among);
  if (!other)
    other = cheapest({.per_s = adviser_.needs_.load(), .peak_per_s = adviser_.needs_.least_capacity(), .carries = Aim::Carries::always}, among);
  if (other)
    reasons.push_back({std::to_string(copies) + " replicas?",
                       sentence(difference(choice, *other)) + changes_said(choice, *other, adviser_.needs_),
                       {},
                       {},
                       row_for(choice, *other, std::to_string(copies) + " replicas")});
}

void Reasons::add_machines(const Candidate& choice, std::vector<Reason>& reasons) {
  // The cheapest design of the same layout that always carries half as much again.
  Aim aim{.per_s = 1.5 * choice.always_carried, .carries = Aim::Carries::always};
  const std::size_t layout = adviser_.choices_.layout_index(choice.index);
  const auto other = cheapest(aim, [&](std::uint64_t design) { return adviser_.choices_.layout_index(design) == layout; });
  if (!other || !std::isfinite(other->figures.cost - choice.figures.cost)) return;
  constexpr double noticeable = 1.05;  // Less is gained if the storage is the limit.
  const bool has_loss = other->left.per_s > 0;
  if ((has_loss ? other->left.per_s : other->figures.healthy) < noticeable * (has_loss ? choice.left.per_s : choice.figures.healthy)) return;
  std::string words = changed_parts(choice.design, other->design, product_of(adviser_.needs_)) + " costs " +
                      money(other->figures.cost - choice.figures.cost) + " a month more and sustains ";
  words += other->left.per_s > 0
               ? load_amount(other->left.per_s, adviser_.needs_) + " after a " + other->left.lost + " fails, instead of " +
                     load_amount(choice.left.per_s, adviser_.needs_)
               : load_amount(other->figures.healthy, adviser_.needs_) + " instead of " + load_amount(choice.figures.healthy, adviser_.needs_);
  reasons.push_back({"Larger machines?", words + '.'});
}

void Reasons::add_platform(const Candidate& choice, std::vector<Reason>& reasons) {
  if (adviser_.needs_.start || adviser_.needs_.has_own_sites() || !adviser_.needs_.platforms.empty()) return;
  Needs needs = adviser_.needs_;
  const bool is_on_kubernetes = needs.has_pods();
  needs.platform = is_on_kubernetes ? Platform::vm : Platform::kubernetes;
  if (choice.design.installation != nullptr) return;  // Its programs would need other machines.
  // The platform changes how long a lost broker stays away, but not the elections. So formulas are enough, unless they show a difference.
  const Evaluation calculated = adviser_.judge_.rank(source_of(needs, adviser_.offer_, choice.design, *adviser_.catalogs_).scenario());
  const double before = calculated_failures(*choice.evaluation, 0), after = calculated_failures(calculated, 0);
  const double more = calculated.price().value_or(0) - choice.evaluation->price().value_or(0);
  const std::string price = std::fabs(more) < 1 ? ""
                            : more > 0          ? "costs " + money(more) + " a month more and "
                                                : "saves " + money(-more) + " a month and ";
  const bool is_alike = std::fabs(after - before) <= notable_gain * before;
  const std::string effect = is_alike ? price + "causes about as many failed requests" : difference(choice, adviser_.variant(choice.index, needs));
  // Camunda's reference architecture gives these two criteria.
  reasons.push_back(
      {is_on_kubernetes ? "No Kubernetes?" : "Kubernetes?",
       sentence(effect) + (is_on_kubernetes ? " Your team then operates the machines directly, which is useful if you need full control over them."
                                            : " It suits teams that know how to run containers.")});
}

void Reasons::add_reserved(const Candidate& choice, std::vector<Reason>& reasons) {
  Scenario scenario = adviser_.judge_.scenario(choice.index);
  if (scenario.costs.purchase != cost::Purchase::on_demand) return;
  scenario.costs.purchase = cost::Purchase::reserved_1y;
  const double saved = choice.figures.cost - figures_of(scenario).cost;
  const Claim claim{.kind = Claim::Kind::saving,
                    .subject = "Machines reserved for one year",
                    .unit = adviser_.offer_.currency + "/month",
                    .metric = analysis::named::cost_month,
                    .bound = saved,
                    .changes = "costs.purchase=reserved-1y"};
  if (saved >= 1) reasons.push_back({.subject = "Reserved?", .words = claim_said(claim, adviser_.needs_) + '.', .claim = claim});
}

std::vector<Reason> Reasons::for_choice(const Candidate& choice) {
  std::vector<Reason> reasons;
  add_cheaper(choice, reasons);
  if (std::isfinite(choice.figures.cost) && !adviser_.needs_.start)
    reasons.push_back({"Not searched", unsearched_said(choice.design, adviser_.needs_)});
  const std::optional<Candidate> better = add_better(choice, reasons);
  add_sites(choice, better, reasons);
  add_copies(choice, reasons);
  add_machines(choice, reasons);
  add_platform(choice, reasons);
  add_reserved(choice, reasons);
  return reasons;
}

Reason Reasons::on_other_storage(const Candidate& choice, const Alternative& other) const {
  const Candidate& design = other.candidate;
  const double more = design.figures.cost - choice.figures.cost;
  const bool is_tiered = choice.design.local_retention > 0s;
  return {is_tiered ? "Disks alone?" : "Elasticsearch?",
          fmt::format("Costs {} a month {}, and {}.{}{}{}", money(std::fabs(more)), more < 0 ? "less" : "more", is_tiered ? "needs no object store" : "replaces PostgreSQL",
                      changes_said(choice, design, adviser_.needs_), other.objection.empty() ? "" : " ", other.objection),
          other.options, cost_of(design)};
}

std::vector<std::string> Reasons::changes(const Candidate& choice) {
  return limits_said(adviser_.limits_of(adviser_.confirmed(choice.index)), adviser_.needs_);
}

}  // namespace nines::scenarios
