#include <chrono>
#include <cstdio>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "scenarios/reader/catalog/product.hpp"
#include "scenarios/reader/text/suggest.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/load.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/request.hpp"
#include "sim/cli/signals.hpp"
#include "sim/commands/fuzz/campaign.hpp"
#include "sim/commands/fuzz/faults.hpp"
#include "sim/commands/fuzz/shrink.hpp"

namespace nines::scenarios {
namespace {

using Json = nlohmann::ordered_json;
using Seconds = std::chrono::duration<double>;

constexpr std::size_t shrinking_runs = 2000;
constexpr Seconds shrinking_time{60};
constexpr std::size_t story_lines = 150;

// The command line that repeats the run of one seed.
std::string to_repeat(const Arguments& arguments, std::uint64_t seed) {
  return "nines fuzz --seed " + std::to_string(seed) + " --seeds 1" + (arguments.profile.empty() ? "" : " --profile " + arguments.profile);
}

struct SummaryRow {
  const char* name;
  std::uint64_t count;
};

std::vector<SummaryRow> fault_rows(const fuzz::Coverage& coverage) {
  std::vector<SummaryRow> rows;
  for (std::size_t i = 0; i < fuzz::faults().size(); ++i) rows.push_back({fuzz::faults()[i].name, coverage.kinds[i]});
  return rows;
}

std::vector<SummaryRow> turn_rows(const fuzz::Coverage& coverage) {
  std::vector<SummaryRow> rows;
  for (std::size_t i = 0; i < fuzz::turns; ++i) rows.push_back({fuzz::name_of(static_cast<fuzz::Turn>(i)), coverage.taken[i]});
  return rows;
}

// Prints the rows in two columns.
std::string in_columns(const std::vector<SummaryRow>& rows) {
  std::string out;
  const std::size_t half = (rows.size() + 1) / 2;
  for (std::size_t i = 0; i < half; ++i) {
    out += fmt::format("  {:<40}{:>12}", rows[i].name, rows[i].count);
    if (half + i < rows.size()) out += fmt::format("    {:<40}{:>12}", rows[half + i].name, rows[half + i].count);
    out += '\n';
  }
  return out;
}

std::string never_seen(const std::vector<SummaryRow>& rows) {
  std::string names;
  for (const SummaryRow& row : rows)
    if (row.count == 0) names += (names.empty() ? "" : ", ") + std::string(row.name);
  return names.empty() ? "none" : names;
}

double per_second(const fuzz::Report& report) {
  return report.elapsed.count() > 0 ? static_cast<double>(report.coverage.events) / report.elapsed.count() : 0;
}

std::string as_table(const fuzz::Report& report) {
  const fuzz::Coverage& c = report.coverage;
  std::string out =
      fmt::format("{} seeds, {} protocol events, {:.2f} million per second; {} elections, {} entries committed, {} histories undecided\n", c.seeds,
                  c.events, per_second(report) / 1e6, c.elections, c.committed, c.undecided);
  out += "\nInjected faults\n" + in_columns(fault_rows(c)) + "  never: " + never_seen(fault_rows(c)) + '\n';
  out += "\nProtocol transitions\n" + in_columns(turn_rows(c)) + "  never: " + never_seen(turn_rows(c)) + '\n';
  return out;
}

std::string as_json(const fuzz::Report& report, const Arguments& arguments) {
  const fuzz::Coverage& c = report.coverage;
  Json json;
  json["tool"] = "nines fuzz";
  json["version"] = program_version();
  json["seeds"] = c.seeds;
  json["events"] = c.events;
  json["events_per_second"] = per_second(report);
  json["elections"] = c.elections;
  json["committed"] = c.committed;
  json["undecided"] = c.undecided;
  for (const SummaryRow& row : fault_rows(c)) json["faults"][row.name] = row.count;
  for (const SummaryRow& row : turn_rows(c)) json["turns"][row.name] = row.count;
  if (report.finding)
    json["finding"] = {
        {"seed", report.seed}, {"property", report.finding->property}, {"what", report.finding->what}, {"repeat", to_repeat(arguments, report.seed)}};
  else
    json["finding"] = nullptr;
  return json.dump(2, ' ', false, Json::error_handler_t::replace) + '\n';
}

std::string fuzz_progress(const fuzz::Coverage& c, Seconds elapsed) {
  return fmt::format("  {} seeds, {:.1f} million events, {:.0f} s", c.seeds, static_cast<double>(c.events) / 1e6, elapsed.count());
}

void print_finding(const fuzz::Report& report, const fuzz::Plan& plan, const Arguments& arguments) {
  log_error("seed " + std::to_string(report.seed) + ": " + report.finding->property + ": " + report.finding->what);
  log_error("  to reproduce it: " + to_repeat(arguments, report.seed));
  if (arguments.quiet) return;
  const auto began = std::chrono::steady_clock::now();
  const auto stop = [&] { return stop_asked() || std::chrono::steady_clock::now() - began > shrinking_time; };
  const fuzz::Plan small = fuzz::shrink(plan, *report.finding, shrinking_runs, stop);
  log_plain(fmt::format("\n{}\n{} of {} actions are enough to reproduce it:\n{}", plan.text, small.actions.size(), plan.actions.size(),
                        fuzz::story_of(small, story_lines)));
}

}  // namespace

Exit fuzz(const Arguments& arguments) {
  const Catalogs& catalogs = embedded_catalogs();
  nines::fuzz::Campaign campaign;
  std::vector<std::string> names;
  for (const ProfileEntry& entry : catalogs.profiles) {
    if (product_or_default(entry.product).runs_raft) campaign.profiles.push_back(entry.profile);
    names.push_back(entry.profile.name);
  }
  if (!arguments.profile.empty()) {
    const ProfileEntry* entry = catalogs.profile(arguments.profile);
    if (entry == nullptr) {
      log_error("there is no profile '" + arguments.profile + "'" + suggest(arguments.profile, names));
      return Exit::usage;
    }
    campaign.profiles = {entry->profile};
    campaign.rules = nines::fuzz::Rules::of_profiles;
  }
  campaign.first = arguments.first_seed;
  campaign.seeds = arguments.seeds;
  campaign.time = arguments.max_time;
  if (!campaign.seeds && !campaign.time) campaign.time = Seconds(60);
  campaign.jobs = arguments.threads();
  listen_to_signals();
  campaign.interrupted = stop_asked;
  ProgressLine line(progress_kind(arguments), stderr);
  campaign.progress = [&](const nines::fuzz::Coverage& coverage, Seconds elapsed) {
    line.show(elapsed, [&] { return fuzz_progress(coverage, elapsed); });
  };
  const nines::fuzz::Report report = nines::fuzz::run(campaign);
  line.clear();

  if (report.finding) print_finding(report, nines::fuzz::draw_plan(report.seed, campaign.profiles, campaign.rules), arguments);
  const Exit printed = print(arguments.format == Format::json ? as_json(report, arguments) : as_table(report));
  if (report.finding) return Exit::internal_error;
  if (printed != Exit::fine) return printed;
  return report.interrupted ? Exit::interrupted : Exit::fine;
}

}  // namespace nines::scenarios
