#include "sim/commands/advise/advice.hpp"

#include <algorithm>
#include <cmath>
#include <utility>
#include <iterator>

#include <fmt/format.h>

#include "analysis/report/format.hpp"
#include "analysis/report/scorecard/rows.hpp"
#include "analysis/report/verdict_scope.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "models/base/check.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "scenarios/reader/catalog/region_trip.hpp"
#include "sim/commands/advise/advice_file.hpp"
#include "sim/commands/advise/claims/claim_words.hpp"
#include "sim/commands/advise/installation.hpp"
#include "sim/commands/advise/layouts.hpp"
#include "sim/commands/advise/lines.hpp"
#include "sim/commands/advise/locations.hpp"
#include "sim/commands/advise/plan/growth.hpp"
#include "sim/commands/advise/plan/plan_words.hpp"
#include "sim/commands/advise/plan/preference.hpp"
#include "sim/commands/advise/plan/rebuild.hpp"
#include "sim/commands/advise/price_list.hpp"
#include "sim/commands/advise/product_sizes.hpp"
#include "sim/commands/advise/reading.hpp"
#include "sim/commands/advise/reasons.hpp"
#include "sim/commands/explain/explain_disks.hpp"
#include "sim/commands/explain/lever.hpp"
#include "sim/run/bill/yearly_total.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/effort.hpp"
#include "sim/run/figures/expect.hpp"
#include "sim/run/figures/load_study.hpp"
#include "sim/run/figures/parts.hpp"

namespace nines::scenarios {

namespace {

// Fails if --only and --without leave no design.
Result<void> check_matches(const Needs& needs, const Choices& choices) {
  if (needs.only.empty() && needs.without.empty()) return {};
  const auto some = [&](const std::function<bool(const Design&)>& is_right) {
    for (std::uint64_t design = 0; design < choices.designs(); ++design)
      if (is_right(choices.design(design))) return true;
    return false;
  };
  for (const std::string& one : needs.only)
    if (!some([&](const Design& design) { return matches(design, one); })) return fail(Place{}, "no design has " + one.substr(0, 80));
  if (!some([&](const Design& design) { return is_included(design, needs); })) return fail(Place{}, "--only and --without exclude every design");
  return {};
}

Result<void> settle_downtime_cost(Business& business, const Offer& offer) {
  if (business.downtime_cost && business.downtime_cost->currency.empty())
    business.downtime_cost->currency = offer.currency.empty() ? "USD" : offer.currency;
  if (business.downtime_cost || (business.business_hours.empty() && !business.has_maintenance_window)) return {};
  return fail(Place{},
              "business hours and a maintenance window only affect the cost of downtime. Set that too, for example with --downtime-cost 4000EUR");
}

std::string money_text(double amount, const std::string& currency) {
  return analysis::grouped(static_cast<std::uint64_t>(std::llround(amount))) + ' ' + currency;
}

Wording missing_prices(const Needs& needs, const Offer& offer) {
  if (offer.is_own) return "The machines have no prices, so the cost is missing." + as_hint(" Set them under topology.machines.");
  return "No prices are known for " + needs.region + ", so the cost is missing" +
         (needs.machine.empty() ? " and the machines were chosen by their number of cores." : ".");
}

// Where the title of the advice says that the cluster runs.
std::string advised_place(const Needs& needs, const Offer& offer) {
  if (needs.has_own_sites()) return "your own data centres";
  if (needs.start)
    if (const Site site = own_site(*needs.start); site.regions.size() > 1) return site.words();
  return needs.business.is_named_by_city ? offer.city + " (" + offer.region + ')' : offer.region;
}

std::vector<std::string> estimated_trips(const Site& site, const Offer& offer, const Catalogs& catalogs) {
  std::vector<std::string> all;
  for (const Distances& distances : catalogs.distances) {
    if (distances.name != offer.distances) continue;
    for (auto a = site.regions.begin(); a != site.regions.end(); ++a)
      for (auto b = std::next(a); b != site.regions.end(); ++b)
        if (const auto found = trip_between(catalogs, distances, a->name, b->name); found && found->estimated_from_km)
          all.push_back(fmt::format("{} to {} {}", a->name, b->name, analysis::time_said(seconds(found->trip.p50))));
  }
  return all;
}

// The section `sweep:` of a design space.
std::string_view axes_of(std::string_view text) { return text.substr(std::min(text.size(), text.rfind("\nsweep:\n"))); }

Result<Space> space_of(const std::string& text, const Needs& needs, const Catalogs& catalogs) {
  const std::string file = "designs.yaml";
  auto scenario = read_scenario(text, file, catalogs);
  if (!scenario) return fail(std::move(scenario.error()));
  SpaceSource source{.text = text, .file = file, .sweep = std::move(*scenario->sweep)};
  if (needs.start && needs.start->trace) source.trace = TraceFile{.csv = needs.start->trace->text, .file = needs.start->trace->name};
  return Space::of(std::move(source), catalogs);
}

// A large design gets fewer, so that its time is bounded.
std::uint64_t most_replications_of(const Simulation& simulation, const Design& design, int fewest) {
  constexpr double most_replica_years = 30'000;
  const double most = std::max<double>(fewest, most_replica_years / (design.partitions * design.copies * simulation.years));
  return static_cast<std::uint64_t>(std::min<double>(most, simulation.replications));
}

}  // namespace

struct Adviser::Confirmation {
  Evaluation evaluation;
  Candidate candidate;
  std::vector<std::pair<Expectation, analysis::Expectation>> open{};  // The requirements that failed or are undecided, with their verdicts.
  bool fits = false;
};

Adviser::Adviser(const Catalogs& catalogs, Needs needs, Offer offer, Choices choices, std::string text, Space space,
                 std::shared_ptr<PriceList> prices, std::map<std::size_t, Availability> solutions, const Options& options)
    : catalogs_(&catalogs),
      needs_(std::move(needs)),
      offer_(std::move(offer)),
      choices_(std::move(choices)),
      text_(std::move(text)),
      space_(std::move(space)),
      prices_(std::move(prices)),
      judge_(choices_, space_, prices_, std::move(solutions), options.jobs, options.interrupted),
      jobs_(options.jobs) {
  if (options.earlier) judge_.keep_samples_in(options.earlier);
  // A scenario to improve, or --only, may leave no design without a warning.
  std::optional<std::size_t> fewest;
  for (std::uint64_t design = 0; design < choices_.designs() && fewest != 0U; ++design) {
    if (!is_site_allowed(choices_.site_of(design), needs_) || !is_included(design)) continue;
    const std::size_t own = warnings_of(choices_.layout_index(design));
    fewest = std::min(own, fewest.value_or(own));
  }
  fewest_warnings_ = fewest.value_or(0);
  if (needs_.business.downtime_cost && offer_.has_prices && !options.ignores_total)
    hourly_ = hourly_cost_of(judge_.scenario(prices_->cheapest_valid().value()));
}

Result<std::unique_ptr<Adviser>> Adviser::of(const Needs& needs, const Catalogs& catalogs, int jobs, Detail detail,
                                             const std::vector<std::optional<analysis::SweepRow>>& points) {
  return of(needs, catalogs, {.jobs = jobs, .detail = detail, .points = points});
}

Result<std::unique_ptr<Adviser>> Adviser::for_one_load(const Needs& given, const Catalogs& catalogs, const Options& options) {
  auto offer = offer_of(catalogs, given);
  if (!offer) return fail(std::move(offer.error()));
  Needs needs = given;
  settle_product(needs, catalogs);
  if (auto settled = settle_places(needs, *offer, catalogs); !settled) return fail(std::move(settled.error()));
  settle_load(needs);
  if (needs.budget) needs.budget->currency = offer->currency;
  if (auto settled = settle_downtime_cost(needs.business, *offer); !settled) return fail(std::move(settled.error()));
  if (const ProfileEntry* profile = catalogs.profile(needs.profile); profile != nullptr && !needs.start) needs.low_end = profile->costs.least_carried;
  if (needs.no_margin) needs.low_end = 1;
  needs.least_size = least_size_on_offer(*offer, needs);
  auto choices = choices_for(needs, *offer, catalogs);
  if (!choices) return fail(std::move(choices.error()));
  if (options.detail == Detail::choice) choices->keep([&](const Arrangement& layout) { return is_site_allowed(choices->sites[layout.site], needs); });
  if (options.narrow) options.narrow(*choices);
  if (choices->layouts.empty()) return fail(Place{}, "no site meets the requirements on zones and regions");
  std::string text = sweep_text(needs, *offer, *choices);
  auto space = space_of(text, needs, catalogs);
  if (!space) return fail(std::move(space.error()));
  const bool is_known = !options.points.empty() && (options.text.empty() || axes_of(options.text) == axes_of(text));
  if (is_known && options.points.size() != space->points())
    return fail(Place{}, "the result file comes from another version of nines or its catalogues, which has different designs");
  if (auto checked = check_matches(needs, *choices); !checked) return fail(std::move(checked.error()));
  KnownDesigns known = is_known ? known_from(options.points, *choices) : KnownDesigns{};
  auto prices = is_known ? std::make_shared<PriceList>(*choices, *space, known.figures)
                         : std::make_shared<PriceList>(*choices, *space, options.jobs, options.interrupted);
  if (!prices->cheapest_valid())
    return fail(Place{}, "no single cluster sustains " + load_amount(needs.load(), needs) + ". Split the load across several clusters");
  std::unique_ptr<Adviser> adviser(new Adviser(catalogs, std::move(needs), std::move(*offer), std::move(*choices), std::move(text), std::move(*space),
                                               std::move(prices), std::move(known.solutions), options));
  Needs more = given;
  more.is_rebuild_out_of_reach = given.is_rebuild_out_of_reach || (!given.rebuild && !adviser->can_rebuild_in_time());
  if (more.is_rebuild_out_of_reach != given.is_rebuild_out_of_reach) return for_one_load(more, catalogs, options);
  if (options.narrow) return adviser;
  // Further replicas and larger disks need room and cost money, so the designs are listed again with them.
  if (given.doubled_programs.empty()) more.doubled_programs = adviser->programs_to_double();
  if (more.doubled_programs == given.doubled_programs) more.least_disk_gib = adviser->paying_disk_gib().value_or(given.least_disk_gib);
  if (more.doubled_programs == given.doubled_programs && more.least_disk_gib == given.least_disk_gib) return adviser;
  auto again = for_one_load(more, catalogs, options);
  if (again) std::ranges::copy(adviser->weighed_, std::back_inserter((*again)->with_smaller_disks_));
  return again;
}

std::string Adviser::text_with(const std::vector<Setting>& paths) const {
  Needs needs = needs_;
  if (needs.start) needs.start->paths = paths;
  return sweep_text(needs, offer_, choices_);
}

Aim Adviser::aim() const {
  Aim aim{.per_s = needs_.load(), .peak_per_s = needs_.least_capacity(), .uptime = needs_.asked_uptime(), .promise = needs_.promise.value_or(0)};
  if (needs_.budget && offer_.has_prices) aim.cost = cost::value_of(needs_.budget->micros);
  aim.excludes_obstacles = true;
  aim.lines = written_lines(needs_, offer_);
  std::erase_if(aim.lines, [&](const Expectation& line) {
    return requirement_of(line, cluster_of(needs_)) != Requirement::other || is_met_by_listing(line, needs_);
  });
  return aim;
}

bool Adviser::is_allowed(std::uint64_t design) const {
  if (needs_.lasting && !can_grow_into(choices_.design(design), *needs_.lasting)) return false;
  if (choices_.layout_of(design).brokers == 1 && !may_advise_one_broker(needs_)) return false;
  const bool fills_zones = choices_.layout_of(design).brokers >= needs_.least_zones();  // Else some zones stay empty.
  return fills_zones && is_included(design) && is_site_allowed(choices_.site_of(design), needs_) && is_sound(design);
}

bool Adviser::is_sound(std::uint64_t design) const { return warnings_of(choices_.layout_index(design)) <= fewest_warnings_; }

std::size_t Adviser::warnings_of(std::size_t layout) const {
  const auto [known, is_new] = warnings_.try_emplace(layout);
  if (!is_new) return known->second;
  const std::uint64_t each = choices_.machines.size() * choices_.disks.size();
  std::uint64_t design = layout * each;
  while (!choices_.has_enough_memory(design) && design + 1 < (layout + 1) * each) ++design;
  Design plain = choices_.design(design);
  plain.disk_bytes_per_s = 0;  // Whether it is of use depends on the machine, not on the layout.
  if (const auto scenario = scenario_of(needs_, offer_, plain, *catalogs_)) known->second = design_warnings(*scenario).size();
  return known->second;
}

std::vector<Expectation> Adviser::all_lines() const {
  std::vector<Expectation> lines = written_lines(needs_, offer_);
  for (Expectation& line : required_lines(needs_, offer_)) {
    const auto is_same = [&](const Expectation& own) { return own.metric == line.metric && std::fabs(own.value - line.value) < 1e-12; };
    if (std::none_of(lines.begin(), lines.end(), is_same)) lines.push_back(std::move(line));
  }
  return lines;
}

analysis::DesignVerdict Adviser::verdict_at(std::uint64_t design) {
  if (confirmations_.contains(design)) return confirmed(design).verdict;
  const Evaluation own = judge_.rank(judge_.scenario(design));
  std::vector<analysis::Expectation> judged;
  std::vector<Expectation> lines = all_lines();
  // A scenario to improve keeps its number of zones, although no line says so.
  if (needs_.start && !needs_.start->asks_for_zones && std::cmp_less(choices_.site_of(design).zones(), needs_.least_zones()))
    lines.push_back({.text = fmt::format("{}{} >= {}", choices_.prefix, analysis::named::zones, needs_.least_zones()),
                     .metric = choices_.prefix + analysis::named::zones,
                     .comparison = Expectation::Comparison::at_least,
                     .value = static_cast<double>(needs_.least_zones()),
                     .currency = {},
                     .place = {}});
  for (const Expectation& line : lines)
    if (name_of(line).own() != analysis::named::demand_met)
      judged.push_back((is_calculated(line) ? own : judge_.of_layout(design)).check({line}).front());
  return analysis::verdict_of(judged, alarms_of_design(own.scenario(), own.world()));
}

bool Adviser::is_included(std::uint64_t design) const {
  if (!choices_.has_supported_disk(design) || !choices_.has_enough_memory(design)) return false;
  return (needs_.only.empty() && needs_.without.empty()) || scenarios::is_included(choices_.design(design), needs_);
}

Candidate Adviser::candidate(std::uint64_t design, const Evaluation& evaluation, const Availability& available) const {
  analysis::Metrics solved;
  std::ranges::copy_if(available.metrics, std::back_inserter(solved), [](const analysis::Metric& metric) {
    return analysis::is_on_scorecard(metric.name) || metric.name == analysis::named::downtime || metric.name == "quorum_loss.cluster.mean";
  });
  return {.index = design,
          .design = choices_.design(design),
          .figures = figures_of(evaluation, choices_.cluster),
          .down_minutes = available.down_minutes(),
          .always_carried = evaluation.always_carried(choices_.cluster),
          .left = left_after_loss(evaluation, choices_.cluster),
          .down_error = (available.high - available.low) / 2 * minutes_a_year,
          .evaluation = std::make_shared<const Evaluation>(evaluation),
          .failed_minutes = (1 - available.succeeded) * minutes_a_year,
          .failed_error = available.succeeded_error * minutes_a_year,
          .solved = std::move(solved)};
}

Candidate Adviser::option(std::uint64_t design) {
  if (confirmations_.contains(design)) return confirmed(design);
  Candidate found = candidate(design, judge_.rank(judge_.scenario(design)), judge_.availability(design));
  found.evaluation = std::make_shared<const Evaluation>(judge_.of_layout(design));
  put_total(*found.evaluation, found);
  return found;
}

Candidate Adviser::variant(std::uint64_t design, const Needs& needs) const {
  const Evaluation evaluation = judge_.rank(source_of(needs, offer_, choices_.design(design), *catalogs_).scenario());
  return candidate(design, evaluation, judge_.availability_of(evaluation));
}

std::optional<Candidate> Adviser::with_larger_disks(const Candidate& choice) {
  constexpr double notable = 0.05;
  const auto disks = larger_disks(choice.evaluation->scenario(), choice.evaluation->world(), choices_.cluster);
  if (!disks || disks->saved_share * minutes_a_year < notable * choice.failed_minutes || disks->gib <= choice.design.disk_gib || disks->gib > most_disk_gib)
    return std::nullopt;
  Design design = choice.design;
  design.disk_gib = static_cast<int>(disks->gib);
  auto scenario = scenario_of(needs_, offer_, design, *catalogs_);
  if (!scenario) return std::nullopt;
  const Evaluation evaluation = judge_.rank(std::move(*scenario));
  Candidate larger = candidate(choice.index, evaluation, judge_.availability_of(evaluation));
  larger.design = design;
  put_total(evaluation, larger);
  return larger;
}

const Adviser::Confirmation& Adviser::confirm(std::uint64_t design) {
  if (const auto known = confirmations_.find(design); known != confirmations_.end()) return *known->second;
  Design written = choices_.design(design);
  Evaluation evaluation = judge_.in_full(source_of(needs_, offer_, written, *catalogs_));
  if (const Simulation simulation = evaluation.scenario().simulation; !simulation.replications_given && evaluation.method() == Request::Method::simulate) {
    constexpr int to_decide = 100, to_estimate = 16;  // A design that is too small fails whatever its uptime is.
    Looks looks(most_replications_of(simulation, written, prices_->of(design).healthy >= needs_.peak() ? to_decide : to_estimate));
    do {
      written.replications = static_cast<int>(looks.replications());  // So `nines run` on the file repeats the figures.
      evaluation = judge_.in_full(source_of(needs_, offer_, written, *catalogs_));
    } while (looks.go_on(evaluation.scenario().expect, evaluation.report().metrics));
  }
  std::vector<Expectation> lines = all_lines();
  std::copy(evaluation.scenario().expect.begin(), evaluation.scenario().expect.end(), lines.begin());  // With the bill's currency.
  Confirmation found{.evaluation = evaluation, .candidate = candidate(design, evaluation, judge_.availability_of(evaluation))};
  found.candidate.design = written;
  put_total(evaluation, found.candidate);
  const std::vector<analysis::Expectation> verdicts = evaluation.check(lines);
  found.fits = is_allowed(design) && found.candidate.figures.healthy >= needs_.least_capacity() && !(found.candidate.figures.cost > aim().cost);
  if (const auto& all = written.installation; all != nullptr && all->is_too_small()) found.fits = false;
  found.candidate.verdict = analysis::verdict_of(verdicts, evaluation.report().alarms);
  put_scope(evaluation.report().subject.scope, verdicts, evaluation.report().metrics, found.candidate.verdict);
  // Other clusters are sized by an advice of their own.
  for (const analysis::Alarm& alarm : found.candidate.verdict.obstacles)
    if (alarm.cluster.empty() || alarm.cluster == evaluation.scenario().clusters[choices_.cluster].name) found.fits = false;
  if (design_warnings(evaluation.scenario()).size() > fewest_warnings_) found.fits = false;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (verdicts[i].verdict != analysis::Verdict::passed) found.open.emplace_back(lines[i], verdicts[i]);
    const bool is_promised = needs_.promise && name_of(lines[i]).own() == analysis::named::requests_succeeded;  // --slo accepts no doubt.
    found.fits = found.fits && (is_promised ? verdicts[i].verdict == analysis::Verdict::passed : is_met(lines[i], verdicts[i].verdict));
  }
  return *confirmations_.emplace(design, std::make_shared<const Confirmation>(std::move(found))).first->second;
}

Candidate Adviser::confirmed(std::uint64_t design) { return confirm(design).candidate; }

bool Adviser::is_confirmed(std::uint64_t design) { return confirm(design).fits; }

bool Adviser::needs_longer_simulation(std::uint64_t design) {
  const Confirmation& found = confirm(design);
  std::vector<Expectation> lines;
  std::vector<analysis::Expectation> verdicts;
  for (const auto& [line, judged] : found.open) {
    lines.push_back(line);
    verdicts.push_back(judged);
  }
  return found.evaluation.method() == Request::Method::simulate && can_be_settled(lines, verdicts);
}

std::optional<std::uint64_t> Adviser::preferred(const Aim& aim, const Judge::Among& among, std::optional<std::uint64_t>* passed_over) {
  if (needs_.business.downtime_cost) return judge_.cheapest(aim, among);
  const std::optional<Preferred> found = preferred_design(choices_, *prices_, judge_, aim, among);
  if (!found) return std::nullopt;
  if (passed_over != nullptr) *passed_over = found->cheapest == found->design ? std::nullopt : std::optional(found->cheapest);
  return found->design;
}

// The preferred design whose full evaluation meets all requirements.
std::optional<std::uint64_t> Adviser::search() {
  Aim aim = this->aim();
  aim.rough = Aim::Rough::upper_limit;
  std::vector<Arrangement> unavailable;  // Other machines do not help them, nor do more brokers and partitions.
  const auto is_open = [&](std::uint64_t design) {
    const Arrangement& own = choices_.layout_of(design);
    const auto is_smaller = [&](const Arrangement& other) {
      return other.site == own.site && other.copies == own.copies && (other.resources.cpu == 0 || own.resources.cpu > 0) &&
             other.brokers <= own.brokers && other.partitions <= own.partitions;
    };
    return !refuted_.contains(design) && std::none_of(unavailable.begin(), unavailable.end(), is_smaller) && is_allowed(design);
  };
  refuted_.clear();
  while (refuted_.size() < most_refuted) {
    const auto design = preferred(aim, is_open, &passed_over_);
    if (!design) break;
    const Confirmation& found = confirm(*design);
    if (found.fits) return design;
    refuted_.insert(*design);
    if (found.candidate.always_carried < aim.per_s && refuted_.size() > most_refuted / 2) aim.carries = Aim::Carries::always;
    for (const auto& [line, judged] : found.open) {
      const std::string_view metric = name_of(line).own();
      const bool is_overloaded = metric == analysis::named::demand_met && found.candidate.always_carried < aim.per_s;
      if (!is_overloaded && !metric.starts_with("cost.") && !metric.starts_with("throughput")) unavailable.push_back(choices_.layout_of(*design));
    }
  }
  return std::nullopt;
}

// For brokers alone, the estimate of the capacity is enough if no design on offer has a margin. No other requirement decides that, so a weaker one
// never leads to a dearer design.
std::optional<std::uint64_t> Adviser::choose_cheapest() {
  if (const auto found = search()) return found;
  if (needs_.low_end == 1 || needs_.business.covers_whole() || needs_.has_own_sites()) return std::nullopt;
  const auto allowed = [&](std::uint64_t design) { return is_allowed(design); };
  if (prices_->find({.per_s = needs_.least_capacity()}, allowed, allowed)) return std::nullopt;
  needs_.low_end = 1;
  confirmations_.clear();
  return search();
}

std::optional<std::uint64_t> Adviser::choose() {
  const std::optional<std::uint64_t> cheapest = choose_cheapest();
  return cheapest && hourly_ ? lowest_total(*cheapest) : cheapest;
}

std::vector<Wording> Adviser::missed_by(const Confirmation& found) const {
  const Candidate& choice = found.candidate;
  std::vector<Wording> missed;
  const Aim aim = this->aim();
  const auto allowed = [&](std::uint64_t design) { return is_allowed(design); };
  if (choice.figures.healthy < aim.peak_per_s && prices_->find({.per_s = aim.peak_per_s}, allowed, allowed))
    missed.emplace_back(fmt::format("This design sustains {}, but the load requires {} including the safety margin.",
                                    load_amount(choice.figures.healthy, needs_), load_amount(aim.peak_per_s, needs_)));
  else if (choice.figures.healthy < aim.peak_per_s)
    missed.emplace_back("No available design sustains " +
                        (aim.peak_per_s > needs_.peak() ? "the load plus the safety margin, which is " : std::string("peaks of ")) +
                        load_amount(aim.peak_per_s, needs_) + ". This one comes closest, with " + load_amount(choice.figures.healthy, needs_) +
                        ". Split the load across several clusters" +
                        as_hint(needs_.start && !needs_.only.empty() ? ", or leave out --only"
                                : needs_.machine.empty()             ? ""
                                                                     : ", or choose a larger --machine") +
                        ".");
  if (const auto& all = choice.design.installation; all != nullptr && all->is_too_small())
    missed.emplace_back(
        "No available secondary storage is large enough. Keep less history, choose another type of storage, or split the load across several "
        "clusters.");
  if (!offer_.has_prices)
    missed.emplace_back(missing_prices(needs_, offer_));
  else if (choice.figures.cost > aim.cost)
    missed.emplace_back("The budget is too small. This design costs " + money_text(choice.figures.cost, offer_.currency) +
                        " a month, and the budget is " + money_text(aim.cost, offer_.currency) + '.');
  const double up = 1 - choice.down_minutes / minutes_a_year;
  const bool is_down_too_long = up < std::max(aim.uptime, aim.promise);
  if (is_down_too_long)
    missed.emplace_back("The cluster is expected to be available " + analysis::percent_up(up) + " of the time, but the target is " +
                        analysis::level_text(std::max(aim.uptime, aim.promise)) + '.' + as_hint(" 'nines explain' shows what causes the downtime."));
  for (const auto& [line, judged] : found.open) {
    const Requirement stated = requirement_of(line, cluster_of(needs_));
    const bool is_on_uptime = stated == Requirement::uptime || stated == Requirement::promise;
    const bool is_said = stated == Requirement::budget                          ? choice.figures.cost > aim.cost
                         : judged.metric == analysis::named::throughput_healthy ? choice.figures.healthy < aim.peak_per_s
                                                                                : is_on_uptime && is_down_too_long;
    if (!is_said && !(is_on_clients_rto(judged.metric) && follows_from_another(judged, choice.verdict.missed)))
      missed.emplace_back(analysis::miss_said(judged));
  }
  return missed;
}

void Adviser::add_reasons(Advice& advice) {
  const Candidate& choice = advice.choice.value();
  Reasons reasons(*this);
  if (advice.fits) {
    advice.reasons = reasons.for_choice(choice);
    advice.rankings = reasons.rankings();
    advice.claims = limits_of(choice);
    advice.changes = limits_said(advice.claims, needs_);
  }
  if (advice.fits && needs_.growth) {
    advice.plan = plan_for(advice);
    for (const std::string& warning : plan_warnings(advice)) advice.warnings.emplace_back(warning);
  }
  advice.alternatives = reasons.alternatives(choice);
  std::vector<Alternative> others;
  for (const Alternative& other : runners_up_) {
    if (other.kind == Alternative::Kind::storage) advice.reasons.push_back(reasons.on_other_storage(choice, other));
    // Where the release supports no database, both searches find the same design.
    if (std::ranges::count(advice.alternatives, other.scenario, &Alternative::scenario) == 0) others.push_back(other);
  }
  advice.alternatives.insert(advice.alternatives.begin() + 1, others.begin(), others.end());
  advice.slowly_rebuilt = advice.fits ? slowly_rebuilt(choice) : std::nullopt;
  if (advice.slowly_rebuilt) advice.reasons.push_back(slower_rebuild_reason(advice));
  advice.tiered = with_tiered_storage(choice);
  if (advice.fits && advice.tiered) advice.alternatives.push_back(tiered_option(*advice.tiered, needs_, offer_));
  add_whole(advice);
  if (hourly_ && advice.fits) add_break_evens(advice);
  const Source source = source_of(needs_, offer_, choice.design, *catalogs_);
  const LargestLever lever = largest_lever(source, choices_.cluster, advice.report.metrics);
  advice.lever = lever.words;
  if (!lever.what.empty())
    advice.claims.push_back({.kind = Claim::Kind::saving,
                             .subject = lever.what,
                             .unit = "1",
                             .metric = analysis::named::requests_succeeded,
                             .bound = lever.saved,
                             .changes = lever.changes});
  advice.main_cause = main_cause_said(source, *choice.evaluation, choices_.cluster);
  add_stated_figures(advice);
}

Advice Adviser::advise(Detail detail) {
  choice_ = choose();
  Advice advice;
  advice.needs = needs_;
  advice.place = advised_place(needs_, offer_);
  advice.currency = offer_.currency;
  advice.designs = choices_.designs();
  advice.fits = choice_.has_value();
  advice.is_simplest = choice_ && passed_over_;
  if (choice_)
    advice.choice = confirmed(*choice_);
  else
    advice.ways_out = Reasons(*this).ways_out(advice.choice);
  if (!advice.choice) return advice;
  const Confirmation& found = confirm(advice.choice->index);
  const LoadStudy study(found.evaluation.scenario(), found.evaluation.world(), choices_.cluster);
  const std::vector<LoadStudy::Disk> disks = study.filling_disks();
  advice.disk_lasts_s = seconds(disks.empty() ? Duration::max() : disks.front().rejects_after);
  advice.exports = study.deployment().service.exported > 0;
  for (const Wording& missed : missed_by(found)) advice.missed.push_back(missed);
  if (!needs_.start && !offer_.is_own) advice.estimated_trips = estimated_trips(advice.choice->design.site, offer_, *catalogs_);
  if (needs_longer_simulation(advice.choice->index))
    advice.missed.push_back("The simulation is too short to decide" + as_hint(": raise simulation.replications in the scenario") + ".");
  if (!advice.fits && found.fits)
    advice.missed.push_back(fmt::format("This design has too little margin in uptime or capacity{}.",
                                        cluster_of(needs_).empty() ? "" : ", for this cluster or for others on its machines"));
  if (found.evaluation.method() == Request::Method::simulate) advice.simulated_years = found.evaluation.report().provenance.years;
  if (detail == Detail::reasons) advice.report = found.evaluation.report();
  judge_.stop_if_interrupted();  // The choice is only valid if all of its evaluations are complete.
  try {
    Advice whole = advice;
    if (detail == Detail::reasons) add_reasons(whole);
    add_warnings(whole);
    judge_.stop_if_interrupted();
    advice = std::move(whole);
  } catch (const SearchInterrupted&) {
    advice.warnings.emplace_back("The search was stopped after this design was chosen. Alternatives, reasons and some warnings are missing.");
    if (!needs_.start && advice.choice->design.installation == nullptr)
      advice.warnings.back() += product_of(needs_).words.say(" The cost covers only the {broker}s.");
  }
  add_recovery_warnings(advice);
  shown_ = advice.choice->index;
  report_ = advice.report;
  advice.scenario = recommended_scenario(advice, offer_);
  if (!advice.alternatives.empty()) advice.alternatives.front().scenario = advice.scenario;
  if (advice.whole && advice.choice->design.installation != nullptr) advice.whole_scenario = advice.scenario;
  return advice;
}

}  // namespace nines::scenarios
