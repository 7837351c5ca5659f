#include "scenarios/reader/import/fit/fit_log.hpp"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "analysis/stats/text.hpp"
#include "models/base/check.hpp"
#include "scenarios/reader/catalog/mode_document.hpp"
#include "scenarios/reader/import/fit/fit_faults.hpp"
#include "scenarios/reader/import/fit/fit_text.hpp"
#include "scenarios/reader/logs/log_cells.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t few_faults = 10;  // Below this number, Garwood's limits are more than a factor of 4 apart.
constexpr std::size_t most_fitted_modes = 1000;
constexpr const char* addition_comment =
    "# The catalogue's failure modes still apply as well. Switch off those that the log covers, as in 'node-loss: off'.\n";

std::string fit_time(double s) { return analysis::human_time(s, 3); }

// A downtime in the unit that suits the log's, so that the two are easy to compare.
std::string downtime_like(double s, double of_log) {
  const double reference = of_log > 0 ? of_log : s;
  const auto [unit_s, unit] = reference >= 3600 ? std::pair(3600.0, "h") : reference >= 60 ? std::pair(60.0, "min") : std::pair(1.0, "s");
  return fmt::format("{} {}", std::round(s / unit_s * 100) / 100, unit);
}

// "they give 6 h, the log has 4 h (50 % more)"
std::string missed_by(double of_modes, double of_log) {
  if (of_log <= 0) return fmt::format("they give {}, but the log has none", downtime_like(of_modes, 0));
  const double ratio = of_modes / of_log;
  return fmt::format("they give {}, but the log has {} ({})", downtime_like(of_modes, of_log), downtime_like(of_log, of_log),
                     ratio >= 3 ? fmt::format("{:.0f} times as much", ratio) : fmt::format("{:.0f} % {}", std::abs(ratio - 1) * 100, ratio > 1 ? "more" : "less"));
}

// The share of time for which a failure mode holds its element down.
double share_down(double rate_per_year, double mean_s) { return mean_s / (mean_s + seconds_a_year / rate_per_year); }

// Over a long time, the variance of the number of faults is their mean times the squared coefficient of variation of the times between them. Evenly
// spaced faults count as a Poisson process, because a short log does not show their regularity.
double count_dispersion(const Law& up_time) {
  if (up_time.memoryless()) return 1;
  return std::clamp(up_time.mean_square_s2() / (up_time.mean_s() * up_time.mean_s()) - 1, 1.0, 1e6);
}

// Whether records that lie within this share of the window show that the log was cut off. n records at random times do so with a probability below
// n share^(n-1).
bool are_too_close(std::size_t records, double share) {
  const auto n = static_cast<double>(records);
  return records >= few_faults && share < 0.7 && n * std::pow(share, n - 1) < 1e-4;
}

class LogFitter {
 public:
  LogFitter(const IncidentLog& log, const FitRequest& request) : log_(log), request_(request), records_(log.records) { out_.warnings = log.warnings; }

  Result<LogFit> answer() {
    if (auto exposed = choose_exposure(); !exposed) return fail(std::move(exposed.error()));
    const std::vector<IncidentRecord> faults = element_faults(records_);
    sorted_ = sort_faults(faults, exposure_);
    modes_ = fit(records_, exposure_);
    if (modes_.size() > most_fitted_modes) return refuse("the log has more than 1,000 causes; is this the column of the cause?");
    out_.of_log = {.elements_s = total_seconds(faults), .majority_s = sorted_.majority_s};
    const bool is_update = request_.rates == FitRequest::Rates::updated || faults.empty();
    std::string offer;
    if (is_update) {
      if (auto updated = use_updated_rates(); !updated) return fail(std::move(updated.error()));
    } else if (!sorted_.single.empty() && sorted_.single.size() < few_faults && !similar_modes().empty()) {
      offer = update_offer(updated_modes(), request_.catalog_name);
    }
    out_.of_modes = downtime_of_modes();
    warn_of_records(faults);
    warn_of_window();
    warn_of_downtime();
    warn_of_groups();
    warn_of_replaced_modes();
    out_.yaml = fit_heading(exposure_) + comment_lines(log_.reading) + downtime_comment() + (is_update ? "" : addition_comment) + "faults:\n" +
                fitted_entries(modes_, exposure_, request_.catalog) + updated_entries(updated_, exposure_, request_.catalog_name) + offer;
    return std::move(out_);
  }

 private:
  tl::unexpected<Errors> refuse(std::string what) const { return fail(Place{log_.file, 0, 0}, std::move(what)); }
  void warn(std::string what, int line = 0) { out_.warnings.push_back({Place{log_.file, line, line > 0 ? 1 : 0}, std::move(what)}); }
  const char* scope_word() const { return Enum<failure::Scope>::word(exposure_.scope); }
  double element_seconds() const { return static_cast<double>(exposure_.elements) * observed_seconds(exposure_); }
  std::string majority_text() const { return fmt::format("at least {} of the {} elements", majority_of(exposure_.elements), exposure_.elements); }

  Result<void> choose_exposure() {
    const LogCoverage coverage = coverage_of(log_, request_.coverage);
    SIM_CHECK(coverage.elements && coverage.window, "a fit needs the elements and the window");
    const bool is_system = log_.subject == IncidentLog::Subject::services || (log_.subject == IncidentLog::Subject::one_system && coverage.elements == 1U);
    const failure::Scope usual = is_system && !failure::is_cut(request_.effect) ? failure::Scope::cluster : failure::Scope::node;
    exposure_ = {.log = request_.name,
                 .elements = coverage.elements.value_or(1),
                 .window = coverage.window.value_or(year),
                 .scope = request_.scope.value_or(usual),
                 .effect = request_.effect,
                 .observed = log_.observed};
    if (!request_.scope && exposure_.scope == failure::Scope::node && exposure_.elements == 1)
      warn(
          "the log covers one element, which counts as a node, so each node of a scenario fails on its own. For a whole system, use '--scope "
          "cluster'");
    if (!request_.scope && exposure_.scope == failure::Scope::cluster && exposure_.elements > 1)
      warn(
          fmt::format("the modes stop a whole cluster as often as the average of {} services. For a single one, choose it with --where and use "
                      "'--elements 1'. If the elements are machines, use '--scope node'",
                      exposure_.elements));
    const LogCoverage& stated = request_.coverage;
    if (!request_.scope && !stated.elements && log_.form == LogForm::table && exposure_.scope == failure::Scope::cluster)
      warn(
          "the log names no elements, so each record stops a whole cluster. Confirm that with '--scope cluster', or name the column of the elements "
          "with '--column element=NAME'");
    if (stated.elements.value_or(exposure_.elements) != exposure_.elements ||
        std::abs(seconds(stated.window.value_or(exposure_.window)) / seconds(exposure_.window) - 1) > 0.01)
      warn(fmt::format("the file covers {} for {}, which overrides --elements and --window", analysis::counted(exposure_.elements, "elements"),
                       fit_time(seconds(exposure_.window))));
    if (span() > exposure_.window)
      return refuse("the log spans " + number_text(std::ceil(seconds(span()) / 864) / 100) + " days, more than --window");
    return name_all_elements();
  }

  Duration span() const {
    Duration first = Duration::max(), last = Duration::min();
    for (const IncidentRecord& record : records_) {
      first = std::min(first, record.start);
      last = std::max(last, record.end);
    }
    return records_.empty() ? 0ns : last - first;
  }

  // Checks the number of elements, and replaces a record about "all" by one for each element.
  Result<void> name_all_elements() {
    std::set<std::string> names;
    std::vector<IncidentRecord> of_all;
    for (const IncidentRecord& record : records_) {
      if (means_all_elements(record.element))
        of_all.push_back(record);
      else
        names.insert(record.element);
    }
    if (names.size() > exposure_.elements) return refuse(fmt::format("the log contains {} elements, more than --elements", names.size()));
    if (of_all.empty()) return {};
    if (of_all.size() * exposure_.elements > log_most_records)
      return refuse("the log has too many records about all elements; fit them with '--scope cluster'");
    for (std::uint64_t i = 0; names.size() < exposure_.elements; ++i) names.insert(std::to_string(i));
    std::erase_if(records_, [](const IncidentRecord& record) { return means_all_elements(record.element); });
    for (const IncidentRecord& record : of_all) {
      for (const std::string& name : names) records_.emplace_back(record).element = name;
    }
    return {};
  }

  // The catalogue's modes for faults like those of the log. Planned stops do not come at random, so they are left out.
  std::vector<failure::Mode> similar_modes() const {
    std::vector<failure::Mode> similar;
    for (const failure::Mode& mode : request_.catalog)
      if (mode.scope == exposure_.scope && mode.effect == exposure_.effect && mode.up_time.kind != Law::Kind::fixed && mode.within == 0ns)
        similar.push_back(mode);
    return similar;
  }

  // A fault belongs to the mode that its cause names. Any other fault may belong to each of the modes.
  std::vector<UpdatedMode> updated_modes() const {
    std::vector<UpdatedMode> updated;
    std::vector<RateEvidence> evidence;
    std::uint64_t unclaimed = sorted_.single.size();
    for (const failure::Mode& mode : similar_modes()) {
      const UncertainRate prior{mode.rate_per_year.low, seconds_a_year / mode.up_time.mean_s(), mode.rate_per_year.high};
      const auto is_own = [&](const IncidentRecord& fault) { return hyphenated(fault.cause) == mode.name; };
      evidence.push_back({prior, static_cast<std::uint64_t>(std::count_if(sorted_.single.begin(), sorted_.single.end(), is_own)), count_dispersion(mode.up_time)});
      unclaimed -= evidence.back().faults;
      updated.push_back({mode, prior, prior});
    }
    const double up_years = std::max(1.0, element_seconds() - out_.of_log.elements_s) / seconds_a_year;
    const std::vector<UncertainRate> rates = updated_rates(evidence, unclaimed, up_years);
    for (std::size_t m = 0; m < rates.size(); ++m)
      updated[m].rate = {writable_rate(rates[m].low), writable_rate(rates[m].base), writable_rate(rates[m].high)};
    return updated;
  }

  Result<void> use_updated_rates() {
    if (similar_modes().empty())
      return refuse(fmt::format("{}the catalogue {} has no failure mode with the scope {} and the effect {} to update. Name another with --catalog",
                                out_.of_log.elements_s > 0 ? "" : "the log has no faults, and ", request_.catalog_name, scope_word(),
                                Enum<failure::Effect>::word(exposure_.effect)));
    if (sorted_.single.size() > update_most_faults)
      return refuse(fmt::format("the log has more than {} faults, which is enough to estimate rates from the log alone; leave out --update", update_most_faults));
    updated_ = updated_modes();
    std::erase_if(modes_, [](const FittedMode& mode) { return !mode.shared_scope; });
    double least = 0;
    for (const UpdatedMode& updated : updated_) least += updated.prior.low * element_seconds() / seconds_a_year;
    if (const auto faults = static_cast<double>(sorted_.single.size()); least > 2 * faults + 5)
      warn(fmt::format("the log has {}, where the catalogue expects at least {:.0f}. If the log leaves out short outages, these rates are too low",
                       analysis::counted(sorted_.single.size(), "faults"), least));
    return {};
  }

  FitDowntime downtime_of_modes() const {
    double single_up = 1, shared_up = 1;
    for (const FittedMode& mode : modes_)
      if (mode.faults > 0)
        (mode.shared_scope ? shared_up : single_up) *= 1 - share_down(mode.rate, mode.median_s * std::exp(mode.sigma * mode.sigma / 2));
    for (const UpdatedMode& updated : updated_) single_up *= 1 - share_down(updated.rate.base, updated.mode.duration.sample_mean_s());
    const double majority = 1 - shared_up + shared_up * independent_majority(exposure_.elements, 1 - single_up);
    return {.elements_s = (1 - single_up * shared_up) * element_seconds(), .majority_s = has_majority(exposure_) ? majority * observed_seconds(exposure_) : 0};
  }

  std::string downtime_comment() const {
    const auto line = [](const std::string& what, double of_log, double of_modes) {
      return comment_lines(fmt::format("{}: {} in the log, {} with these modes.", what, of_log > 0 ? downtime_like(of_log, of_log) : "none",
                                       downtime_like(of_modes, of_log)));
    };
    std::string out = line(exposure_.elements > 1 ? "Downtime in that window, summed over the elements" : "Downtime in that window",
                           out_.of_log.elements_s, out_.of_modes.elements_s);
    if (has_majority(exposure_)) out += line(fmt::format("Time with {} down", majority_text()), out_.of_log.majority_s, out_.of_modes.majority_s);
    return out;
  }

  void warn_of_records(const std::vector<IncidentRecord>& faults) {
    const auto has_no_length = [](const IncidentRecord& record) { return record.end == record.start; };
    if (const auto first = std::find_if(records_.begin(), records_.end(), has_no_length); first != records_.end())
      warn(fmt::format("zero-length records ({}) do not count as faults. If they were short outages, give them a duration",
                       std::count_if(first, records_.end(), has_no_length)),
           first->line);
    const auto is_midnight = [](const IncidentRecord& fault) { return fault.lacks_time_of_day || fault.start % std::chrono::days{1} == 0ns; };
    if (!sorted_.shared.empty() && std::all_of(faults.begin(), faults.end(), is_midnight))
      warn("the log has dates without times of day, so faults of different elements on one day count as simultaneous", sorted_.shared.front().line);
  }

  void warn_of_window() {
    if (log_.coverage.window) return;
    const double window_s = seconds(exposure_.window), listed_share = seconds(log_.listed_span) / window_s;
    constexpr std::size_t full_page = 50;  // Statuspage lists no more incidents.
    if (are_too_close(log_.listed, listed_share) || (log_.listed == full_page && listed_share < 1 - fit_tolerance))
      warn(
          fmt::format("the {} incidents in the file span only {} of a window of {}. If the feed lists only the latest ones, the rates are too low, "
                      "so shorten --window",
                      log_.listed, fit_time(seconds(log_.listed_span)), fit_time(window_s)));
    else if (are_too_close(sorted_.single.size() + sorted_.shared.size(), seconds(span()) / window_s))
      warn(fmt::format("the records span only {} of a window of {}. If older ones were cut off, the rates are too low, so shorten --window",
                       fit_time(seconds(span())), fit_time(window_s)));
  }

  void warn_of_downtime() {
    const FitDowntime &log = out_.of_log, &modes = out_.of_modes;
    if (log.elements_s <= 0)
      return warn(fmt::format(
          "the log has no faults, so these are the rates of the catalogue {}, updated with the fault-free time. They give {} of downtime in "
          "that time, where the log has none",
          request_.catalog_name, fit_time(modes.elements_s)));
    if (std::abs(modes.elements_s / log.elements_s - 1) > fit_tolerance) {
      const bool is_shared = !sorted_.shared.empty() && modes.elements_s > log.elements_s;
      const char* why = !updated_.empty() ? "Updated rates also depend on the catalogue, and keep its durations"
                        : is_shared       ? "A shared mode stops all elements, even if only most of them failed in the log"
                                          : "Failure modes overlap at random, and scenarios limit their rates";
      warn(fmt::format("the fitted modes do not match the log's downtime: {}. {}", missed_by(modes.elements_s, log.elements_s), why));
    }
    // Independent faults overlap now and then, even if they did not in the log. That only matters if they do so for much of their time.
    const bool is_missed = log.majority_s > 0 ? std::abs(modes.majority_s / log.majority_s - 1) > fit_tolerance
                                              : modes.majority_s > fit_tolerance * log.elements_s / static_cast<double>(exposure_.elements);
    if (is_missed && (updated_.empty() || log.majority_s > 0))
      warn(fmt::format("the fitted modes do not match the time with {} down: {}. To replay the log as it happened, use it as 'faults.trace'",
                       majority_text(), missed_by(modes.majority_s, log.majority_s)));
  }

  void warn_of_groups() {
    const auto groups = groups_beyond_chance(sorted_.single, exposure_);
    if (!groups) return;
    warn(fmt::format("up to {} of the {} elements failed together, in {} with {:.0f} % of the downtime. The modes let them fail independently, which "
                     "underestimates how often a quorum is lost. If they share a rack or a zone, fit those records with that --scope",
                     groups->largest, exposure_.elements, analysis::counted(groups->count, "events"), 100 * groups->down_s / out_.of_log.elements_s),
         groups->line);
  }

  void warn_of_replaced_modes() {
    for (const FittedMode& mode : modes_) {
      const auto known = std::find_if(request_.catalog.begin(), request_.catalog.end(), [&](const failure::Mode& one) { return one.name == mode.name; });
      if (mode.faults == 0 || known == request_.catalog.end() || (known->scope == exposure_.scope && known->effect == exposure_.effect)) continue;
      warn(fmt::format("'{}' replaces the catalogue's failure mode of that name, which has the scope {} and the effect {}. Rename it to keep both",
                       mode.name, Enum<failure::Scope>::word(known->scope), Enum<failure::Effect>::word(known->effect)));
    }
  }

  const IncidentLog& log_;
  const FitRequest& request_;
  std::vector<IncidentRecord> records_;
  Exposure exposure_;
  SortedFaults sorted_;
  std::vector<FittedMode> modes_;
  std::vector<UpdatedMode> updated_;  // Empty unless they replace the fitted modes of single elements.
  LogFit out_;
};

}  // namespace

LogCoverage coverage_of(const IncidentLog& log, const LogCoverage& stated) {
  if (log.coverage.window) return log.coverage;
  LogCoverage coverage = stated;
  if (!coverage.elements && log.subject == IncidentLog::Subject::one_system) coverage.elements = 1;
  return coverage;
}

Result<LogFit> fit_log(const IncidentLog& log, const FitRequest& request) { return LogFitter(log, request).answer(); }

}  // namespace nines::scenarios
