#include "scenarios/reader/import/fit/fit_text.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include <fmt/format.h>

#include "analysis/stats/text.hpp"
#include "models/base/characters.hpp"
#include "scenarios/reader/catalog/mode_document.hpp"
#include "scenarios/reader/logs/log_cells.hpp"

namespace nines::scenarios {
namespace {

// Formats a number without an exponent.
std::string fit_number(double value, int significant = 4) {
  const int places = value > 0 ? std::clamp(significant - 1 - static_cast<int>(std::floor(std::log10(value))), 0, 15) : 0;
  std::string out = fmt::format("{:.{}f}", value, places);
  if (out.find('.') == std::string::npos) return out;
  out.erase(out.find_last_not_of('0') + 1);
  if (out.back() == '.') out.pop_back();
  return out;
}

std::string fit_duration(double s) {
  if (s < 120) return fit_number(std::max(s, 1e-9)) + "s";
  if (s < 7200) return fit_number(s / 60) + "min";
  return fit_number(s / 3600) + "h";
}

std::string in_double_quotes(const std::string& text) {
  std::string out = "\"";
  for (const char c : safe_line(text)) {
    if (c == '"' || c == '\\') out += '\\';
    out += c;
  }
  return out + '"';
}

// "10 elements in 2 years"
std::string exposure_text(const Exposure& exposure) {
  const std::string number = fit_number(years(exposure.window));
  const std::string window = exposure.window < year / 2 ? analysis::human_time(seconds(exposure.window), 3) : number + (number == "1" ? " year" : " years");
  return fmt::format("{} in {}", analysis::counted(exposure.elements, "elements"), window);
}

std::string entry_head(const std::string& name, failure::Scope scope, failure::Effect effect, const UncertainRate& rate) {
  return fmt::format("  {}:\n    scope: {}\n    effect: {}\n    rate: {{low: {}/year, base: {}/year, high: {}/year}}\n", name, Enum<failure::Scope>::word(scope),
                     Enum<failure::Effect>::word(effect), fit_number(rate.low), fit_number(rate.base), fit_number(rate.high));
}

std::string lognormal_line(double median_s, double sigma) {
  return fmt::format("    duration: {{lognormal: {{median: {}, sigma: {}}}}}\n", fit_duration(median_s), fit_number(sigma));
}

std::string duration_range_line(double low, double high) {
  return fmt::format("    durationRange: {{low: {}, high: {}}}\n", fit_number(low), fit_number(high));
}

std::string fitted_duration_lines(const FittedMode& mode) {
  if (mode.sigma <= 0) return fmt::format("    duration: {}\n", fit_duration(mode.median_s));
  // With two or three records, the limits of the mean can be too wide to be useful.
  const bool is_bounded = mode.mean_low >= 0.01 && mode.mean_high <= 100;
  return lognormal_line(mode.median_s, mode.sigma) +
         (is_bounded ? duration_range_line(mode.mean_low, mode.mean_high) : "    # There are too few records to bound the mean duration, so durationRange is omitted.\n");
}

// The catalogue's duration, so that the entry is complete in a scenario without the catalogue. Empty for a law that the built-in ones do not use.
std::string catalog_duration_lines(const failure::Mode& mode) {
  const Law& law = mode.duration;
  const std::string range = duration_range_line(mode.duration_factor.low, mode.duration_factor.high);
  if (law.minimum > 0ns || law.maximum < Duration::max()) return "";
  switch (law.kind) {
    case Law::Kind::fixed: return fmt::format("    duration: {}\n{}", fit_duration(law.a), range);
    case Law::Kind::exponential: return fmt::format("    duration: {{exponential: {{mean: {}}}}}\n{}", fit_duration(law.a), range);
    case Law::Kind::uniform:
      return fmt::format("    duration: {{uniform: {{low: {}, high: {}}}}}\n{}", fit_duration(law.a), fit_duration(law.b), range);
    case Law::Kind::lognormal: return lognormal_line(law.a, law.b) + range;
    default: return "";
  }
}

std::string catalog_arrival_line(const failure::Mode& mode) {
  const Law& law = mode.up_time;
  if (law.kind != Law::Kind::weibull && law.kind != Law::Kind::gamma) return "";
  return fmt::format("    arrival: {{{}: {{shape: {}}}}}\n", law.kind == Law::Kind::weibull ? "weibull" : "gamma", fit_number(law.b));
}

std::string fitted_source(const FittedMode& mode, const Exposure& exposure) {
  std::string source = fmt::format("fitted to {}: {} of {}{}", exposure.log, analysis::counted(mode.faults, "faults"),
                                   mode.shared_scope ? "most of " : "", exposure_text(exposure));
  if (mode.without_length > 0) source += fmt::format("; excluding {} of zero length", analysis::counted(mode.without_length, "records"));
  if (mode.open > 0) source += fmt::format("; {} still open, so the durations are lower bounds", mode.open);
  if (mode.faults == 1) source += "; one record does not show how durations vary";
  return source;
}

// "3.03 (1 to 6)"
std::string rate_with_range(const UncertainRate& rate) {
  return fmt::format("{} ({} to {})", fit_number(rate.base, 3), fit_number(rate.low, 2), fit_number(rate.high, 2));
}

// An assumed rate stays an assumption until the log halves its range, on a logarithmic scale.
bool is_measured(const UpdatedMode& updated) {
  const auto width = [](const UncertainRate& rate) { return std::log(rate.high / rate.low); };
  return updated.mode.evidence == failure::Evidence::measured || width(updated.rate) < width(updated.prior) / 2;
}

}  // namespace

std::string comment_lines(const std::string& text) {
  constexpr std::size_t widest = 120;
  std::string out, line = "#";
  for (const std::string& word : cell_parts(safe_line(text), " ")) {
    if (line.size() > 1 && line.size() + 1 + word.size() > widest) out += std::exchange(line, "#") + '\n';
    line += ' ' + word;
  }
  return line.size() > 1 ? out + line + '\n' : out;
}

std::string fit_heading(const Exposure& exposure) {
  return comment_lines(
      fmt::format("Fitted to {}: {}. Rates and mean durations have 95 % confidence limits.", in_double_quotes(exposure.log), exposure_text(exposure)));
}

std::string fitted_entries(const std::vector<FittedMode>& modes, const Exposure& exposure, const std::vector<failure::Mode>& catalog) {
  std::string out;
  for (const FittedMode& mode : modes) {
    if (mode.faults == 0) {
      out += fmt::format("  # {}: {}, all of zero length\n", mode.name, analysis::counted(mode.without_length, "records"));
      continue;
    }
    out += entry_head(mode.name, mode.shared_scope.value_or(exposure.scope), exposure.effect, {mode.rate_low, mode.rate, mode.rate_high});
    out += fitted_duration_lines(mode);
    const auto waits = [&](const failure::Mode& known) { return known.name == mode.name && known.repair.people; };
    if (std::any_of(catalog.begin(), catalog.end(), waits)) out += "    repair: itself\n";
    out += fmt::format("    source: {}\n", in_double_quotes(fitted_source(mode, exposure)));
  }
  return out;
}

std::string updated_entries(const std::vector<UpdatedMode>& modes, const Exposure& exposure, const std::string& catalog) {
  std::string out;
  for (const UpdatedMode& updated : modes) {
    const failure::Mode& mode = updated.mode;
    const std::string source = fmt::format("{} per year in the catalogue {}, updated by {}: {}; the duration is the catalogue's",
                                           rate_with_range(updated.prior), catalog, exposure.log, exposure_text(exposure));
    out += entry_head(mode.name, mode.scope, mode.effect, updated.rate) + catalog_arrival_line(mode) + catalog_duration_lines(mode);
    out += fmt::format("    evidence: {}\n    source: {}\n", is_measured(updated) ? "measured" : "assumed", in_double_quotes(source));
  }
  return out;
}

std::string update_offer(const std::vector<UpdatedMode>& modes, const std::string& catalog) {
  std::string out =
      comment_lines(fmt::format("The log has few faults, so the confidence limits are wide. With --update, nines fit prints these rates of the "
                                "catalogue {} instead, updated by the log:",
                                catalog));
  for (const UpdatedMode& updated : modes)
    out += fmt::format("#   {} from {} to {} a year\n", updated.mode.name, rate_with_range(updated.prior), rate_with_range(updated.rate));
  return out;
}

}  // namespace nines::scenarios
