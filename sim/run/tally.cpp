#include "sim/run/tally.hpp"

#include <algorithm>
#include <bit>

#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/legend.hpp"
#include "analysis/stats/replication.hpp"
#include "models/base/bytes.hpp"
#include "models/base/check.hpp"
#include "models/base/hash.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/figures/assumed.hpp"
#include "sim/run/figures/expect.hpp"
#include "sim/run/figures/faultless.hpp"
#include "sim/run/figures/impact_metrics.hpp"
#include "sim/run/figures/layout_answer.hpp"
#include "sim/run/figures/parts.hpp"
#include "sim/run/figures/recovery.hpp"
#include "sim/run/kind_metrics.hpp"
#include "sim/run/reconcile.hpp"
#include "sim/sampling/episodes/episode_metrics.hpp"

namespace nines::scenarios {
namespace {

constexpr std::uint64_t version = 1;  // Increase it if the sums change their meaning, so that they are not merged with older ones.
constexpr std::string_view legend_mark = "named sums 1";  // Begins the bytes. Those of version 0.1.0 begin with a hash instead.

void add(Hash& hash, std::string_view text) {
  hash.add(std::uint64_t{text.size()});
  for (const char letter : text) hash.add(static_cast<std::uint64_t>(static_cast<unsigned char>(letter)));
}

std::uint64_t hash_of(const Scenario& scenario, const world::Options& world, const std::vector<double>& levels) {
  const analysis::Layout layout(world);
  const analysis::RepairTimes repairs(world);
  Hash hash;
  hash.add(version);
  for (const auto& cluster : layout.clusters) {
    add(hash, cluster.name);
    hash.add(std::uint64_t{cluster.partitions});
  }
  for (const std::string& zone : layout.zones) add(hash, zone);
  for (const std::string& mode : layout.modes) add(hash, mode);
  hash.add(layout.horizon);
  for (std::size_t m = 0; m < layout.mode_of_index.size(); ++m) hash.add(repairs.mean(static_cast<std::uint16_t>(m)));
  for (const Duration time : {repairs.longest(), repairs.election(), repairs.recovery(), repairs.client_election()}) hash.add(time);
  hash.add(std::uint64_t{world.script.size()});
  for (const double level : levels) hash.add(std::bit_cast<std::uint64_t>(level));
  for (const auto& cluster : scenario.clusters) hash.add(std::bit_cast<std::uint64_t>(demand_of(cluster)));
  return hash.value();
}

std::uint64_t checksum(std::string_view bytes) {
  Hash hash;
  hash.add(std::uint64_t{bytes.size()});
  for (; bytes.size() >= 8; bytes.remove_prefix(8)) hash.add(ByteReader(bytes).word());
  for (const char byte : bytes) hash.add(static_cast<std::uint64_t>(static_cast<unsigned char>(byte)));
  return hash.value();
}

bool flagged(const std::vector<analysis::SelfCheck>& checks) {
  return std::any_of(checks.begin(), checks.end(), [](const analysis::SelfCheck& check) { return check.flagged(); });
}

}  // namespace

std::vector<double> promised_levels(const Scenario& scenario, const world::Options& world, std::optional<double> level) {
  std::vector<double> all;
  for (const world::Cluster& cluster : world.clusters) {
    double promised = analysis::Summary::usual_level;
    for (const Expectation& line : scenario.expect) {
      const bool wants_much = line.comparison == Expectation::Comparison::at_least || line.comparison == Expectation::Comparison::greater;
      if (wants_much && (line.metric == analysis::named::uptime_all || line.metric == cluster.name + ".uptime.all")) promised = line.value;
    }
    all.push_back(level.value_or(promised));
  }
  return all;
}

std::string budget_reached(std::uint64_t replications) {
  return "budget: all of " + std::to_string(replications) + (replications == 1 ? " replication" : " replications");
}

Known::Known(const Scenario& of, const world::Options& options, Solve what)
    : scenario(of), world(options), solve(what), costs(of), layouts(layout_metrics(of, options)) {
  if (solve == Solve::nothing) return;
  impacts = FaultImpacts(scenario, world).metrics(world);
  nothing_fails = is_faultless(world, scenario.simulation.seed);
  solutions = Solutions::of(world);
  for (analysis::Metric& metric : durability_of(world))
    (analysis::without_cluster(metric) == analysis::named::data_loss ? data_losses : recoveries).push_back(std::move(metric));
  for (const analysis::Metric& metric : named_recoveries(world, metrics_named_by(scenario.expect))) add_metric(metric, recoveries);
}

Tally::Tally(const Scenario& scenario, const world::Options& world, const std::vector<double>& levels)
    : summary_(world, levels), load_(scenario, world), of_(hash_of(scenario, world, levels)) {}

void Tally::add(const world::Record& record) {
  summary_.add(record);
  load_.add(record);
}

void Tally::add(const world::Record& record, const analysis::EpisodeSums& episodes) { add(record, episodes, {}); }

void Tally::add(const world::Record& record, const analysis::EpisodeSums& episodes, std::span<const analysis::ClusterEpisodes> outages) {
  if (outages.empty())
    summary_.add(record);
  else
    summary_.add(record, outages);
  load_.add(record);
  episodes_.merge(episodes);
}

void Tally::merge(const Tally& later) {
  SIM_CHECK(of_ == later.of_, "tallies that are merged are of one scenario");
  summary_.merge(later.summary_);
  load_.merge(later.load_);
  episodes_.merge(later.episodes_);
}

std::string Tally::bytes() const {
  ByteWriter out;
  out.text(legend_mark);
  summary_.legend().write(out);
  out.word(of_);
  summary_.write(out);
  load_.write(out);
  if (episodes_.replications > 0) episodes_.write(out);
  out.word(checksum(out.bytes()));
  return out.take();
}

bool Tally::read(std::string_view bytes) {
  const std::uint64_t expected = of_;
  const analysis::Legend legend = summary_.legend();
  const bool is_good = read_of_another_build(bytes, legend) && of_ == expected && summary_.legend() == legend;
  of_ = expected;  // A tally of another scenario cannot be merged with this one even after a failed read.
  return is_good;
}

bool Tally::has_legend(std::string_view bytes) { return ByteReader(bytes).text() == legend_mark; }

bool Tally::is_like(const Tally& other) const {
  return of_ == other.of_ && without_lengths(summary_.legend()) == without_lengths(other.summary_.legend());
}

bool Tally::read_of_another_build(std::string_view bytes) { return read_of_another_build(bytes, summary_.legend()); }

bool Tally::read_of_another_build(std::string_view bytes, const analysis::Legend& assumed) {
  constexpr std::size_t word = sizeof(std::uint64_t);
  if (bytes.size() < 2 * word) return false;
  const std::string_view content = bytes.substr(0, bytes.size() - word);
  ByteReader in(content);
  if (ByteReader(bytes.substr(content.size())).word() != checksum(content)) return false;
  const bool is_named = has_legend(content);
  if (is_named) in.text();
  const analysis::Legend legend = is_named ? analysis::Legend::read(in) : without_lengths(assumed);
  of_ = in.word();
  summary_.read(in, legend);
  load_.read(in);
  episodes_ = {};
  if (in.good() && !in.finished()) episodes_.read(in);
  return in.finished();
}

std::optional<analysis::EpisodeEstimates> Tally::estimates(const Known& known) const {
  // Episodes name modes and capabilities by their positions, which may differ in the catalogues of another build.
  if (episodes_.replications == 0 || without_lengths(summary_.legend()) != without_lengths(analysis::Summary(known.world).legend()))
    return std::nullopt;
  return analysis::EpisodeEstimates::of(known.world, episodes_, summary_.totals().replications);
}

std::vector<analysis::SelfCheck> Tally::check(const Known& known, const GapLives* lives) const {
  if (!known.solutions) return {};
  std::vector<analysis::SelfCheck> checks = known.solutions->check(summary_, lives);
  if (const auto episodes = estimates(known)) known.solutions->check(*episodes, checks);
  return checks;
}

// Replaces the figures of the plain years by those with episodes. Then replaces simulated quorum losses by calculated ones, unless the returned
// checks show that the two disagree.
std::vector<analysis::SelfCheck> Tally::improve(const Known& known, analysis::Metrics& metrics) const {
  const auto episodes = estimates(known);
  if (episodes) analysis::put_episodes(*episodes, metrics);
  std::vector<analysis::SelfCheck> checks = check(known, nullptr);
  if (!known.solutions || flagged(checks)) return checks;
  if (episodes)
    known.solutions->put_into(*episodes, metrics);
  else
    known.solutions->put_into(summary_, metrics);
  return checks;
}

analysis::Metric Tally::headline(const Known& known) const {
  analysis::Metrics metrics{summary_.headline()};
  improve(known, metrics);
  return metrics.front();
}

analysis::Report Tally::look(const Known& known) const {
  analysis::Report report;
  report.metrics = summary_.metrics();
  report.self_checks = improve(known, report.metrics);
  const auto episodes = estimates(known);
  for (std::size_t c = 0; c < known.world.clusters.size(); ++c) {
    const analysis::QuorumKinds* solved = known.solutions ? &known.solutions->kinds_of(c) : nullptr;
    put_simulated_kinds(known.world, c, {summary_, episodes ? &*episodes : nullptr, solved}, report.metrics);
  }
  summary_.put_promises(report.metrics);
  set_origins(report.metrics, analysis::Origin::simulated);
  put_assumed_shares(known.world, report.metrics);
  add_database_failovers(known.world, report.metrics);
  put_usual_recoveries(known.world, report.metrics);
  add_standby_losses(known.world, report.metrics);
  for (const analysis::Metrics* calculated : {&known.data_losses, &known.recoveries}) reconcile(*calculated, summary_.totals().years, report);
  for (const analysis::Metric& metric : known.layouts) add_metric(metric, report.metrics);
  if (!report.metrics.empty()) add_metrics(known.impacts, report.metrics);
  load_.put_into(report.metrics);
  known.costs.put_into(report.metrics);
  report.expectations = judge(known.scenario.expect, report.metrics);
  return report;
}

void Tally::conclude(const Known& known, const analysis::Provenance& from, analysis::Report& look) const {
  const analysis::Summary::Totals totals = summary_.totals();
  for (std::size_t c = 0; c < known.world.clusters.size() && totals.replications > 0 && known.solve == Known::Solve::what_can_be; ++c)
    put_range(known.world, c, summary_, from.seed, look.metrics);
  const auto episodes = estimates(known);
  if (known.solutions) check_capabilities(known.world, summary_, episodes ? &*episodes : nullptr, look);
  look.request_losses.clear();
  for (std::size_t c = 0; c < known.world.clusters.size(); ++c) {
    auto& losses = look.request_losses.emplace_back(summary_.request_losses(c));
    if (episodes && !losses.empty()) losses = analysis::request_losses(*episodes, c);
  }
  look.provenance = from;
  look.provenance.fingerprint = analysis::hexadecimal(totals.history);
  if (from.stop_reason.empty()) look.provenance.stop_reason = budget_reached(totals.replications);
  look.provenance.replications = totals.replications;
  look.provenance.years = totals.years;
  conclude_report(known.scenario, known.world, known.costs, look);
  look.subject.nothing_fails = known.nothing_fails;
  if (known.nothing_fails) look.warnings.emplace_back(faultless_warning);
}

analysis::Report Tally::report(const Known& known, const analysis::Provenance& from) const {
  analysis::Report report = look(known);
  conclude(known, from, report);
  return report;
}

}  // namespace nines::scenarios
