#include <algorithm>
#include <chrono>
#include <string>
#include <utility>
#include <vector>

#include "analysis/report/rewording.hpp"
#include "analysis/report/book.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/translate/cannot_work.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/cli/answer_files.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/load.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/cli/view.hpp"
#include "sim/run/bill/bill_metrics.hpp"
#include "sim/run/bill/bill_of.hpp"
#include "sim/run/bill/bill_sheets.hpp"
#include "sim/run/figures/kafka/self_defeating.hpp"
#include "sim/run/figures/layout_answer.hpp"
#include "analysis/report/document.hpp"

namespace nines::scenarios {
namespace {

using cost::Category;

// Only warnings about old prices depend on the date. The bill does not.
cost::Date today() {
  const auto days = std::chrono::floor<std::chrono::days>(std::chrono::system_clock::now());
  return cost::date_of(days.time_since_epoch().count());
}

// The short answer: the total, each category with its largest item, and what the total does not include.
analysis::ShortAnswer answer_of(const Scenario& scenario, const Priced& priced, const cost::Date& as_of, const std::string& operand) {
  analysis::ShortAnswer answer;
  const cost::Bill& bill = priced.bill;
  const PriceInWords words = in_words(scenario, priced);
  answer.title = scenario.metadata.name + ": " + words.total + " a month";
  if (const auto down = cost::total(bill, Category::downtime); down && down->micros > 0)
    answer.title += ", and " + cost::rounded(down->micros, 0) + ' ' + bill.currency + " for the expected downtime";
  answer.title += scope_of(scenario);
  const world::Options world = to_world(scenario);
  for (analysis::Alarm& alarm : obstacles_of(scenario, world)) answer.alarms.push_back(std::move(alarm.text));
  for (analysis::Alarm& alarm : unpinned_alarms(scenario, world)) answer.alarms.push_back(std::move(alarm.text));
  for (analysis::Alarm& alarm : self_defeating_alarms(scenario, world)) answer.alarms.push_back(std::move(alarm.text));
  if (!priced.missing.empty())
    answer.alarms.push_back("The total is a lower bound, because there is no price for " + analysis::listed(priced.missing) + ".");
  struct Part {
    std::int64_t micros = 0;
    analysis::AnswerLine line;
  };
  std::vector<Part> parts;
  for (const Category category : cost::categories) {
    const cost::Item* largest = nullptr;
    std::size_t items = 0;
    for (const cost::Item& item : bill.items) {
      if (item.category != category) continue;
      ++items;
      if (largest == nullptr || item.amount.micros > largest->amount.micros) largest = &item;
    }
    const auto sum = cost::total(bill, category);
    if (category == Category::downtime || largest == nullptr || !sum || sum->micros == 0) continue;
    std::string line = cost::rounded(sum->micros, 0) + ' ' + bill.currency;
    line += items > 1 ? ". The largest item, at " + cost::rounded(largest->amount.micros, 0) + ' ' + bill.currency + ", is " + largest->what
                      : " (" + largest->what + ')';
    parts.push_back({sum->micros, {analysis::capitalized(word(category)), std::move(line)}});
  }
  std::stable_sort(parts.begin(), parts.end(), [](const Part& a, const Part& b) { return a.micros > b.micros; });
  for (Part& part : parts) answer.lines.push_back(std::move(part.line));
  if (!priced.left_out.empty()) answer.lines.push_back({.figure = "Not included", .words = analysis::listed(priced.left_out)});
  if (priced.approximate) answer.lines.push_back({.figure = "Approximate", .words = "some prices are taken from the nearest region that has them"});
  const auto assumes_ratio = [](const Cluster& cluster) { return cluster.is_ratio_assumed; };
  if (priced.replication_micros > 0 && !scenario.costs.traffic.log && std::any_of(scenario.clusters.begin(), scenario.clusters.end(), assumes_ratio))
    answer.lines.push_back({.figure = "Assumed", .words = "the compression ratio (set compressionRatio to use your own)"});
  if (const std::string dates = dates_for_readers(bill); dates_of_prices(bill)) {
    std::string said = "the price lists date " + dates;
    if (const std::size_t old = old_sources(bill, as_of).size(); old > 0)
      said += ", and " + std::to_string(old) + (old == 1 ? " of them is" : " of them are") + " more than six months old";
    answer.lines.push_back({.figure = "Prices", .words = std::move(said)});
  }
  if (priced.compression_saves_micros > 0)
    answer.next.push_back("Compression would save about " + cost::rounded(priced.compression_saves_micros, 0) + ' ' + bill.currency +
                          " a month. For the details, run: " + command_line("cost", operand) + " --set " + scenario.clusters.front().path +
                          ".compression=gzip");
  if (scenario.costs.purchase == cost::Purchase::on_demand)
    answer.next.push_back("To price one-year reserved instances, run: " + command_line("cost", operand) + " --set costs.purchase=reserved-1y");
  answer.next.emplace_back("Add --full to see every item and its source.");
  return answer;
}

std::string bill_text(const analysis::Book& book, Format format) {
  switch (format) {
    case Format::json: return json(book);
    case Format::csv: return csv(book.sheets[1]);
    case Format::markdown: return markdown(document_of(book));
    default: return text(book);
  }
}

}  // namespace

Exit cost(const Arguments& arguments) {
  const auto loaded = load(arguments);
  if (!loaded) return loaded.error();
  auto out = AnswerWriter::probe(arguments);
  if (!out) {
    log_errors(out.error());
    return Exit::input_or_output;
  }
  const Scenario& scenario = loaded->scenario;
  auto priced = bill_of(scenario, arguments.uptime ? std::optional(1 - *arguments.uptime) : std::nullopt);
  if (!priced) {
    log_plain(render(priced.error(), loaded->texts));
    return Exit::scenario_invalid;
  }
  const cost::Bill& bill = priced->bill;
  const cost::Date as_of = arguments.as_of.value_or(today());
  const bool is_short = arguments.format.value_or(Format::table) == Format::table && !arguments.full;  // The short answer itself names old prices.
  if (!arguments.quiet && !is_short)
    for (const std::string& doubt : doubts_about(scenario, bill, as_of)) log_warning(doubt);
  const std::int64_t total = cost::total(bill)->micros;
  analysis::Book book{.title = scenario.metadata.name + ": " + cost::rounded(total, 2) + ' ' + bill.currency + " a month",
                      .answer = answer_of(scenario, *priced, as_of, arguments.operands.front()),
                      .headline = {},
                      .sheets = {},
                      .notes = priced->notes};
  book.headline.push_back("exact arithmetic; " + provenance_of(bill) + "; a month is 730 hours; price catalogue " + scenario.prices->name);
  for (const cost::Exchange& rate : cost::used_exchanges(bill))
    book.headline.push_back("1 " + rate.from + " = " + cost::decimal(rate.rate.millionths, 2) + ' ' + rate.to + " on " + cost::text(rate.date) +
                            ", according to " + rate.source);
  book.sheets = bill_sheets(bill);
  book = reworded(std::move(book), table_words_of(scenario));
  const auto written = out->write([&](Format format) { return bill_text(book, format); });
  if (!written) log_errors(written.error());
  const Format format = arguments.format.value_or(Format::table);
  const Exit printed = format == Format::table ? print(book, arguments) : print(bill_text(book, format));
  return written ? printed : Exit::input_or_output;
}

}  // namespace nines::scenarios
