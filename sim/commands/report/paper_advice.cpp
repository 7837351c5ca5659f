// The decision paper of an advice. It takes the downtime of the alternatives from the search, and solves nothing again.
#include <algorithm>
#include <cctype>
#include <cmath>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/format.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/product_lines.hpp"
#include "analysis/report/rewording.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "sim/commands/advise/advice_answer.hpp"
#include "sim/commands/advise/answer/advice_board.hpp"
#include "sim/commands/advise/answer/advice_scorecards.hpp"
#include "sim/commands/advise/answer/advice_total.hpp"
#include "sim/commands/advise/claims/claim_words.hpp"
#include "sim/commands/advise/lines.hpp"
#include "sim/commands/advise/locations.hpp"
#include "sim/commands/advise/offer.hpp"
#include "sim/commands/advise/plan/growth.hpp"
#include "sim/commands/advise/plan/option_words.hpp"
#include "sim/commands/advise/plan/plan_words.hpp"
#include "sim/commands/advise/plan/rebuild.hpp"
#include "sim/commands/advise/requirement_words.hpp"
#include "sim/commands/report/paper.hpp"
#include "sim/commands/report/paper_answers.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/evaluation.hpp"

namespace nines::scenarios {
namespace {

PaperOption option_without_figures(const std::string& title, const Candidate& candidate, const Needs& needs) {
  PaperOption option;
  option.name = title;
  option.scenario = &candidate.evaluation->scenario();
  option.cluster = needs.start ? needs.start->index : 0;
  option.prefix = metric_prefix(candidate.evaluation->world(), option.cluster);
  return option;
}

PaperOption alternative_option(const Alternative& alternative, const Needs& needs) {
  PaperOption option = option_without_figures(alternative.title, alternative.candidate, needs);
  option.metrics = scorecard_metrics(alternative.candidate, needs);
  option.verdict = as_required(alternative.candidate.verdict);
  option.departure = layout_departure_said(alternative.candidate, needs);
  if (option.departure.empty())
    option.objection = alternative.objection;
  else
    option.verdict = without_misses(option.verdict);
  return option;
}

// The choice comes first, then the cheapest of those that are possible. With an RTO or an RPO, the others are the ways to recover.
std::vector<PaperOption> advised_options(const Advice& advice, const std::string& standing) {
  std::vector<Alternative> others(advice.alternatives.begin() + 1, advice.alternatives.end());
  if (advice.needs.plans_recovery())
    std::erase_if(others, [&](const Alternative& one) { return !is_asked_about(one) && !is_strategy(one.candidate.design.site, advice.needs); });
  const bool has_one_machine = std::ranges::any_of(advice.alternatives, [](const Alternative& one) { return is_one_machine(one.candidate.design); });
  const auto is_minor = [&](const Alternative& one) {
    const Design& design = one.candidate.design;
    return advice.fits && !is_asked_about(one) && (!design.site.unsupported.empty() || (has_one_machine && design.brokers == 1));
  };
  const auto rank = [&](const Alternative& one) {
    return std::tuple(is_minor(one), !one.objection.empty(), std::isfinite(one.candidate.figures.cost) ? one.candidate.figures.cost : 0);
  };
  std::stable_sort(others.begin(), others.end(), [&](const Alternative& a, const Alternative& b) { return rank(a) < rank(b); });
  for (std::size_t i = others.size(), kept = i; i-- > 0 && kept >= most_paper_options;) {  // Those that get no column move to the end.
    if (is_asked_about(others[i])) continue;
    const auto spare = others.begin() + static_cast<std::ptrdiff_t>(i);
    std::rotate(spare, spare + 1, others.end());
    --kept;
  }
  std::vector<PaperOption> options{option_without_figures(advice.alternatives.front().title, advice.alternatives.front().candidate, advice.needs)};
  options.front().metrics = advice.report.metrics;
  options.front().standing = standing;
  options.front().verdict = verdict_of_choice(advice);
  options.front().objection = advice.alternatives.front().objection;
  options.front().break_even = advice.break_even;
  options.front().lever = advice.lever;
  options.front().promise = advice.needs.promise;
  for (const Alternative& other : others) options.push_back(alternative_option(other, advice.needs));
  return options;
}

// Of all sites, also of one that the recommended design does not use.
std::vector<Picture::Trip> given_trips(const Premises& premises) {
  std::vector<Picture::Trip> trips;
  for (auto a = premises.sites.begin(); a != premises.sites.end(); ++a)
    for (auto b = std::next(a); b != premises.sites.end(); ++b)
      if (const auto time = premises.round_trip(a->name, b->name)) trips.push_back({a->name, b->name, analysis::time_said(seconds(*time))});
  return trips;
}

std::vector<Paper::Line> required_lines(const Needs& sized_for, const Load& load) {
  const Needs needs = as_stated(sized_for);
  std::vector<Paper::Line> lines;
  for (const Reason& line : business_lines(needs)) lines.push_back({line.subject, line.words.fact});
  if (lines.empty() || lines.front().label != "Load") lines.insert(lines.begin(), {"Load", load_said(needs)});
  lines.front().words += ". " + must_sustain_said(sized_for) + (load.is_task_assumed ? ". Each process is assumed to have one task" : "");
  if (needs.growth) lines.push_back({"Growth", fmt::format("{:g} % per year. The machines and the prices are those of year 1", 100 * *needs.growth)});
  if (needs.asked_uptime() > 0) lines.push_back({"Availability", analysis::level_text(needs.asked_uptime()) + (needs.uptime ? "" : " (assumed)")});
  if (needs.promise)
    lines.push_back({"Service level", analysis::level_text(*needs.promise) + " in 95 of 100 months. The same share of all requests must succeed"});
  if (needs.least_zones() > 1)
    lines.push_back({analysis::capitalized(place_words(needs).zone) + 's',
                     fmt::format("at least {}{}{}", needs.least_zones(),
                                 must_survive_zone(needs) ? ". If one fails, clients must recover within " + analysis::exact_time_said(seconds(longest_zone_outage)) : "",
                                 needs.zones ? "" : " (assumed)")});
  std::vector<std::string> limits;
  const auto limit = [](Duration time) { return time == 0s ? std::string("0") : analysis::exact_time_said(seconds(time)); };
  if (needs.recovery) limits.push_back("RTO " + limit(*needs.recovery) + " (also for clients)");
  if (needs.lost_data) limits.push_back("RPO " + limit(*needs.lost_data));
  if (!limits.empty())
    lines.push_back({"Recovery", fmt::format("{} if any one {} is destroyed. This does not cover temporary outages or mistakes",
                                             analysis::listed(limits), needs.has_own_sites() ? "hall or site" : "zone or region")});
  if (const std::optional<Duration> rebuild = rebuild_limit(needs))
    lines.push_back({"Broker rebuild", "at most " + limit(*rebuild) + (needs.rebuild ? "" : " (assumed)")});
  if (const auto trips = given_trips(needs.premises); !trips.empty()) lines.push_back({paper_trips_label, trips_said(trips)});
  if (needs.business.latency) lines.push_back({"Latency", "at most " + analysis::time_said(seconds(*needs.business.latency))});
  if (needs.budget) lines.push_back({"Budget", analysis::money_said(cost::value_of(needs.budget->micros), needs.budget->currency) + " a month"});
  return lines;
}

// The requirements that required_lines() leaves out: those of a scenario to improve, and any other that rules out an option.
std::vector<std::string> further_requirements(const Advice& advice, const std::vector<PaperOption>& options) {
  namespace named = analysis::named;
  const Needs& needs = advice.needs;
  std::set<std::string_view> listed{named::uptime_all, named::demand_met, named::uptime_promise, named::zones, named::cost_month};
  if (rebuild_limit(needs)) listed.insert(named::rebuild);
  if (!needs.start)
    listed.insert({named::rto, named::rpo, named::latency_p99, named::regions_outside, named::requests_succeeded, named::throughput_healthy, zone_outage_metric});
  std::vector<std::string> all;
  const auto add = [&](const std::string& words) {
    if (std::ranges::find(all, words) == all.end()) all.push_back(words);
  };
  const auto add_lines = [&](const std::vector<analysis::Expectation>& lines) {
    for (const analysis::Expectation& line : lines)
      if (!listed.contains(line.metric) && !(needs.recovery && is_on_clients_rto(line.metric))) add(analysis::requirement_said(line));
  };
  if (needs.start) add_lines(advice.report.expectations);
  for (const PaperOption& option : options) {
    add_lines(option.verdict.missed);
    if (option.verdict.is_met() && !option.objection.empty()) add("a layout without a warning");
  }
  return all;
}

std::vector<std::string> paper_alarms(const Advice& advice) {
  std::vector<std::string> all;
  const auto add_facts = [&](const std::vector<Wording>& sentences) {
    for (const Wording& sentence : sentences) all.push_back(sentence.fact);
  };
  add_facts(advice.missed);
  for (const analysis::Alarm& alarm : advice.report.alarms) all.push_back(alarm.text.fact);
  add_facts(advice.warnings);
  return all;
}

// "Frankfurt (germanywestcentral) on Azure"
std::string place_with_cloud(const Advice& advice) {
  const Needs& needs = advice.needs;
  if (needs.has_own_sites() || cloud_title(needs.cloud).empty()) return advice.place;
  const auto offer = offer_of(embedded_catalogs(), needs.cloud, needs.region);
  const bool lacks_city = offer && !offer->city.empty() && advice.place == needs.region;
  return (lacks_city ? offer->city + " (" + advice.place + ')' : advice.place) + " on " + cloud_title(needs.cloud);
}

bool has_larger_whole(const Advice& advice) { return advice.whole && advice.whole->figures.cost > advice.choice->figures.cost; }
const char* advised_scope(const Needs& needs) { return needs.start ? "the parts in your scenario" : "the brokers"; }

void describe_whole(const Advice& advice, Paper& paper) {
  const Candidate& whole = *advice.whole;
  if (const std::vector<Reason> lines = installation_lines(whole, advice.needs); !lines.empty()) {
    paper.sizes.clear();
    for (const Reason& line : lines) paper.sizes.push_back({line.subject, line.words});
    if (whole.design.site.has_standby()) paper.sizes.push_back({"Standby", "a copy of this installation in " + whole.design.site.fallback_site});
  }
  paper.bill.parts = bill_parts(whole);
  paper.bill.left_out = left_off_the_bill(whole, advice.needs);
  if (!has_larger_whole(advice)) return;
  const char* scope = advised_scope(advice.needs);
  for (analysis::TableRow& row : paper.figures)
    if (row.front().text == paper_cost_label) row.front().text += fmt::format(", only {}", scope);
  for (Paper::Line& line : paper.answers)
    if (line.label == paper_year_label) line.words.insert(0, fmt::format("for {}, ", scope));
  paper.alarms.insert(paper.alarms.begin(),
                      fmt::format("This page covers only {}. The whole installation has {} machines and costs {} a month, or {}.", scope,
                                  machines_of(whole), paper.bill.total, year_said(whole.figures.cost, advice.currency)));
}

void add_outlook(const Advice& advice, Paper& paper) {
  const auto lines_of = [](const std::vector<analysis::AnswerLine>& all) {
    std::vector<Paper::Line> lines;
    for (const analysis::AnswerLine& line : all)
      if (!line.words.empty()) lines.push_back({line.figure, line.words.fact});
    return lines;
  };
  const std::string gives_up = choice_gives_up(advice);
  const std::vector<Paper::Line> next = lines_of({yearly_bills_line(advice), next_step_line(advice)});
  paper.answers.insert(paper.answers.begin() + (paper.answers.empty() ? 0 : 1), next.begin(), next.end());
  std::ranges::copy(lines_of({platforms_line(advice), assumed_costs_line(advice), rebuild_line(advice), backup_line(advice), {"Main cause", advice.main_cause}}),
                    std::back_inserter(paper.answers));
  std::ranges::copy(lines_of(year_lines(advice)), std::back_inserter(paper.sizes));
  std::ranges::copy(lines_of({reserves_line(advice), library_line(advice), {gives_up_figure, gives_up.empty() ? "" : "this design is " + gives_up}}),
                    std::back_inserter(paper.sizes));
}

}  // namespace

Paper advice_paper(const Advice& advice, const analysis::ShortAnswer& answer) {
  const Needs& needs = advice.needs;
  const std::string standing = standing_of_choice(advice, answer.board.get());
  const std::vector<PaperOption> options = advised_options(advice, standing);
  PaperOption whole = options.front();
  if (advice.whole && advice.whole->evaluation != advice.choice->evaluation) {
    whole.scenario = &advice.whole->evaluation->scenario();
    whole.metrics = advice.whole->evaluation->availability();
  }
  Paper paper = paper_of(options, whole);
  const Cluster& cluster = options.front().scenario->clusters[whole.cluster];
  paper.subject = fmt::format("{} for {} {} {}{}", release_said(cluster), load_said(as_stated(needs)), needs.has_own_sites() ? "at" : "in",
                              place_with_cloud(advice), analysis::scope_said({&product_of(needs).words, 1}));
  Needs on_one_platform = needs;
  on_one_platform.platforms.clear();
  std::string title = option_title(advice.choice->design, on_one_platform);
  title = analysis::uncapitalized(title);
  if (const Site& site = advice.choice->design.site; is_strategy(site, needs) && site.regions.size() == 1 && !site.is_own)
    title = site_words({.regions = site.regions}) + ", with " + title;
  if (!needs.platforms.empty()) title += ", on " + platform_called(Enum<Platform>::word(needs.runs_on()));
  paper.headline = advice.fits ? standing + ": " + title : "No design meets every requirement";
  paper.sentences = {answer.sentences.front()};
  if (const std::string reason = reason_for_choice(advice); !answer.board && !reason.empty()) paper.sentences.push_back(reason);
  paper.board = answer.board;
  if (advice.fits && answer.board) paper.sentences.insert(paper.sentences.end(), answer.board->sentences.begin(), answer.board->sentences.end());
  if (lacks_one_machine(advice)) paper.notes.emplace_back(no_single_machine);
  paper.alarms = paper_alarms(advice);
  paper.requirements = required_lines(needs, cluster.load);
  if (const std::vector<std::string> further = further_requirements(advice, options); !further.empty())
    paper.requirements.push_back({"Also", analysis::listed(further)});
  add_obstacle_rules(options, paper);
  add_terms(*options.front().scenario, paper);
  if (advice.whole) describe_whole(advice, paper);
  add_outlook(advice, paper);
  for (const Reason& way : advice.ways_out) paper.ways_out.push_back({way.subject, way.words});
  std::vector<Paper::Line> own;
  if (const auto assumed = assumptions_of(needs); !assumed.empty()) own.push_back({"Defaults", analysis::listed(assumed)});
  if (!advice.changes.empty()) own.push_back({"Limits", fmt::format("the advice changes if {}", fmt::join(advice.changes, ", or if "))});
  if (!advice.estimated_trips.empty()) own.push_back({"Round trips", "estimated from the distance: " + analysis::listed(advice.estimated_trips)});
  paper.assumptions.insert(paper.assumptions.begin(), own.begin(), own.end());
  if (needs.has_own_sites()) use_own_places(paper);
  return paper;
}

}  // namespace nines::scenarios
