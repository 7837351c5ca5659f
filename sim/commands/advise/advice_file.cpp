#include "sim/commands/advise/advice_file.hpp"

#include <cmath>
#include <utility>

#include "analysis/report/format.hpp"
#include "analysis/report/product_lines.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "sim/commands/advise/plan/growth.hpp"
#include "sim/commands/advise/plan/plan_words.hpp"
#include "sim/commands/advise/requirement_words.hpp"
#include "sim/run/evaluation.hpp"

namespace nines::scenarios {
namespace {

std::string left_out(const Advice& advice) {
  const Candidate& choice = advice.choice.value();
  if (choice.design.installation != nullptr) return analysis::listed(left_off_the_bill(choice, advice.needs)) + '.';
  if (!product_of(advice.needs).counts_instances() || advice.needs.start) return "the items that 'nines cost THIS-FILE' lists at the end.";
  return "secondary storage, other services, load balancers, licences and staff. 'nines advise --whole' sizes the first three.";
}

std::vector<std::string> head_of(const Advice& advice, const Offer& offer) {
  const Candidate& choice = *advice.choice;
  const std::string place = offer.is_own ? "in " + choice.design.site.words() : "in " + offer.region + " (" + offer.title + ')';
  const analysis::ProductWords& words = product_of(advice.needs).words;
  std::vector<std::string> lines{"A cluster for " + rate_text(advice.needs.load()) + " (" + load_words(advice.needs) + ") " + place +
                                 analysis::scope_said({&words, 1}) + ", found by 'nines advise' among " + analysis::grouped(advice.designs) +
                                 " designs."};
  if (advice.needs.growth)
    lines.push_back("That is the load one year from now. Today it is " + load_said(as_stated(advice.needs)) + growth_said(advice.needs) + '.');
  for (const std::string& missed : advice.missed) lines.push_back("ATTENTION: " + missed);
  for (const analysis::Alarm& alarm : advice.report.alarms) lines.push_back("ATTENTION: " + alarm.text);
  for (const std::string& warning : advice.warnings) lines.push_back("Note: " + warning);
  for (const Reason& line : business_lines(advice.needs)) lines.push_back(line.subject + ": " + line.words);
  lines.insert(lines.end(),
               {"", "Available: " + (std::isfinite(choice.down_minutes) ? analysis::percent_up(1 - choice.down_minutes / minutes_a_year) + " of the time" : "not known"),
                "Sustains:  " + load_amount(choice.figures.healthy, advice.needs) + words.say(" when all {broker}s run"),
                "           " + load_amount(choice.always_carried, advice.needs) +
                    words.say(product_of(advice.needs).is_one_group ? " at least, whichever {broker} leads"
                                                                    : " if one {broker} also leads every {partition} that it has a replica of")});
  if (choice.left.per_s > 0)
    lines.insert(lines.end() - 1, "           " + load_amount(choice.left.per_s, advice.needs) + " without a " + choice.left.lost);
  if (std::isfinite(choice.figures.cost)) lines.push_back("Cost:      " + analysis::money_said(choice.figures.cost, advice.currency) + " a month");
  lines.insert(lines.end(), {"Not included: " + left_out(advice), "", advice.simulated_years > 0 ? "Result: nines run THIS-FILE" : "Result: nines run THIS-FILE --method exact",
                             "Causes and improvements: nines explain THIS-FILE", "All values and their sources: nines validate THIS-FILE --explain"});
  return lines;
}

// Names the whole hours that `nines explain` computes for the file.
std::string disk_remark(const Advice& advice) {
  const double hours = std::floor(advice.disk_lasts_s / 3600);
  if (hours > 24 * 30) return "The disk holds more than a month of log.";
  const bool is_retained = product_of(advice.needs).backup == BackupContent::retained_log;
  const std::string log = hours < 1 ? "less than an hour" : hours < 2 ? "1 hour" : std::to_string(std::lround(hours)) + " hours";
  return "The disk holds " + log + " of log " + (advice.exports ? "without exports." : is_retained ? "at this load." : "without compaction.");
}

}  // namespace

std::string recommended_scenario(const Advice& advice, const Offer& offer) {
  const Needs& needs = advice.needs;
  const Design& design = advice.choice->design;
  const Product& product = product_of(needs);
  Remarks remarks;
  remarks.head = head_of(advice, offer);
  remarks.nodes = product.words.say("One for each {broker}.");
  remarks.type = !needs.machine.empty() ? "As requested." : is_arm(design.machine) ? "It has Arm processors." : "";
  remarks.disk = disk_remark(advice);
  if (design.partitions > 1 && design.partitions % design.brokers == 0)
    remarks.partitions = std::to_string(design.partitions / design.brokers) + (design.partitions > design.brokers ? " leaders" : " leader") +
                         product.words.say(" on each {broker}.");
  const auto survives =
      advice.choice->evaluation ? advice.choice->evaluation->metric(needs.start ? needs.start->index : 0, analysis::named::survives_zone) : std::nullopt;
  remarks.copies = survives && survives->value == 1.0 ? "One zone can fail." : design.copies >= 3 ? product.words.say("One {broker} can fail.") : "";
  remarks.load = product.counts_instances() ? "Assumes one task per instance. Set tasksPerInstance." : "Assumed. Use your own value.";
  remarks.backup = design.backup_every > 0s                            ? "Meets the RPO, including the duration of a backup."
                   : design.site.regions.size() > 1 || needs.lost_data ? ""
                                                                       : "Assumed. Losing the region loses about this much data.";
  remarks.uptime = needs.uptime ? "The cluster sustains the load." : "The cluster sustains the load. Assumed target.";
  return scenario_text(needs, offer, design, remarks);
}

}  // namespace nines::scenarios
