#include "analysis/report/words.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <span>
#include <utility>

#include "analysis/report/layout.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"

namespace nines::analysis {

namespace {

double to_digits(double value, int digits) {
  const double unit = std::pow(10, std::floor(std::log10(value)) + 1 - digits);
  return std::round(value / unit) * unit;
}

// Two digits: "500", "1.4 million". The value is below a trillion.
std::string round_number(double value) {
  const double rounded = to_digits(value, 2);
  return rounded < 1e6 ? said(rounded) : rounded < 1e9 ? said(rounded / 1e6) + " million" : said(rounded / 1e9) + " billion";
}

using Naming = std::pair<std::string_view, std::string_view>;

// Returns the words for a name, or an empty view if the table does not have it.
std::string_view words_for(std::string_view name, std::span<const Naming> table) {
  const auto found = std::find_if(table.begin(), table.end(), [&](const Naming& row) { return row.first == name; });
  return found == table.end() ? std::string_view() : found->second;
}

std::string with_spaces(std::string_view name) {
  std::string words = plain(name);
  std::replace(words.begin(), words.end(), '-', ' ');
  return words;
}

std::string plural_of_mode(std::string_view mode) {
  static constexpr Naming own_words[] = {{"operator-error", "major operator errors"},
                                         {"data-deletion", "deletions of all data"},
                                         {"operator-slip", "minor operator errors"},
                                         {"external-outage", "outages of managed services"},
                                         {"region-partition", "link failures between regions"},
                                         {"zone-partition", "link failures between zones"},
                                         {"backbone-cut", "backbone network outages"},
                                         {"site-loss", "permanent region losses"},
                                         {"zone-loss", "destroyed zones"},
                                         {"neighbours-loss", "lost pairs of regions"},
                                         {"gray-network", "lossy networks"},
                                         {"full-disk", "full disks"},
                                         {"slow-disk", "slow disks"},
                                         {"exporter-stuck", "stuck exporters"}};
  if (const std::string_view words = words_for(mode, own_words); !words.empty()) return std::string(words);
  std::string name = with_spaces(mode);
  if (name.starts_with("vm ")) name.replace(0, 2, "VM");
  const std::string last = name.substr(name.rfind(' ') == std::string::npos ? 0 : name.rfind(' ') + 1);
  static constexpr std::string_view events[] = {"outage", "error",  "slip",        "crash",   "loss",    "pause",   "freeze", "partition", "reboot",
                                                "fault",  "attack", "replacement", "upgrade", "failure", "restart", "fire",   "flood",     "cut"};
  if (std::find(std::begin(events), std::end(events), last) != std::end(events))
    return name + (last.ends_with('s') || last.ends_with("sh") ? "es" : "s");
  if (last == "entry") return name + " outages";
  return last.ends_with("ing") || last.ends_with('s') ? name : name + " faults";
}

// The end of the word that begins at `at`. A number or a tick and the word after it count as one word.
std::size_t end_of_word(std::string_view text, std::size_t at) {
  const std::size_t end = std::min(text.find(' ', at), text.size());
  const std::string_view word = text.substr(at, end - at);
  const bool is_number = !word.empty() && word.find_first_not_of("(0123456789.,") == std::string_view::npos && word.back() >= '0' && word.back() <= '9';
  return (is_number || word == "✓" || word == "▲" || word == "✗") && end < text.size() ? std::min(text.find(' ', end + 1), text.size()) : end;
}

}  // namespace

std::string said(double value) { return significant(value, 2); }

std::string once_in(double per_year) {
  if (per_year <= 0) return "never";
  if (per_year >= 0.95) {
    const double times = per_year < 10 ? std::round(per_year) : to_digits(per_year, 2);
    if (std::fabs(times - per_year) > 0.051 * times) return said(per_year) + " times a year";
    return times == 1 ? "once a year" : times == 2 ? "twice a year" : said(times) + " times a year";
  }
  return per_year > 1e-9 ? "once in " + round_number(1 / per_year) + " years" : "at most once in a billion years";
}

std::string interval_said(double per_year) {
  if (per_year <= 0) return "-";
  if (per_year <= 0.5) return once_in(per_year).substr(per_year > 1e-9 ? std::string_view("once in ").size() : 0);
  const double months = 12 / per_year;
  return months >= 2 ? said(std::round(months)) + " months" : time_said(365.25 * 86'400 / per_year);
}

std::string one_in(double chance) { return chance > 1.01e-12 ? "1 in " + round_number(1 / chance) : "less than 1 in a trillion"; }

Time time_of(double seconds) {
  constexpr double minute = 60, hour = 3600, day = 86400;
  if (seconds < 1) return {seconds * 1e3, "ms"};
  if (seconds < 2 * minute) return {seconds, "s"};
  if (seconds < 4 * hour) return {seconds / minute, "min"};
  if (seconds < 3 * day) return {seconds / hour, "h"};
  return {seconds / day, "days"};
}

std::string time_said(double seconds) {
  const Time time = time_of(seconds);
  return said(time.value) + ' ' + time.unit;
}

std::string exact_time_said(double seconds) {
  if (seconds < 60) return human_time(seconds, 3);
  static constexpr std::pair<std::int64_t, const char*> units[] = {{86400, " days"}, {3600, " h"}, {60, " min"}, {1, " s"}};
  std::int64_t left = std::llround(seconds);
  std::string words;
  for (const auto& [length, unit] : units) {
    if (left < (length == 86400 ? 2 * length : length)) continue;
    words += (words.empty() ? "" : " ") + grouped(static_cast<std::uint64_t>(left / length)) + unit;
    left %= length;
  }
  return words;
}

// A rate below one in three years counts as 0.
std::string rate_number(double per_s) { return std::fabs(per_s) < 1e-8 ? "0" : significant(per_s, 3); }

std::string size_said(double bytes) { return bytes < 0x1p30 ? said(bytes / 0x1p20) + " MiB" : said(bytes / 0x1p30) + " GiB"; }

std::string rate_said(double per_s) {
  const std::string number = rate_number(per_s);
  return number == "0" ? "nothing" : number + "/s";
}

std::string load_said(double per_s, double command_bytes, std::string_view commands) {
  return command_bytes > 0 ? rate_number(per_s * command_bytes / 1e6) + " MB/s" : throughput_said(per_s, commands);
}

std::string carried_said(double per_s, double command_bytes) { return command_bytes > 0 ? load_said(per_s, command_bytes, {}) : rate_said(per_s); }

std::string throughput_said(double per_s, std::string_view commands) {
  const std::string_view noun = commands.substr(commands.rfind(' ') + 1);
  return rate_number(per_s) + (noun.empty() ? "" : " ") + std::string(noun) + "/s";
}

std::string money_said(double amount, std::string_view currency) {
  const double size = std::fabs(amount);
  const std::string number = size >= 10 ? said(std::round(size)) : size < 0.01 || size == std::round(size) ? said(size) : fixed(size, 2);
  return (amount < 0 ? "-" : "") + number + ' ' + std::string(currency);
}

std::string installations_said(const Metric& chance) {
  constexpr double hardly_any = 1e-6;
  if (!chance.value && chance.low) return "almost all installations survive";
  const double value = chance.value.value_or(0);
  if (value < hardly_any) return chance.exact && value <= 0 ? "no installation survives" : "almost no installation survives";
  const std::string about = chance.exact ? "" : "about ";
  if (value < 0.18) return "only " + about + "1 in " + grouped(static_cast<std::uint64_t>(std::llround(1 / value))) + " installations survives";
  return (value < 0.5 ? "only " : "") + about + fixed(std::min(100 * value, 99.0), 0) + " % of installations survive";
}

std::string capitalized(std::string words) {
  if (!words.empty() && words.front() >= 'a' && words.front() <= 'z') words.front() = static_cast<char>(words.front() - 'a' + 'A');
  return words;
}

std::string uncapitalized(std::string words) {
  if (!words.empty() && words.front() >= 'A' && words.front() <= 'Z') words.front() = static_cast<char>(words.front() - 'A' + 'a');
  return words;
}

std::string number_of(std::size_t number, const char* one, const char* many) { return grouped(number) + ' ' + (number == 1 ? one : many); }

std::string listed(const std::vector<std::string>& words) {
  std::string text;
  for (std::size_t i = 0; i < words.size(); ++i) text += (i == 0 ? "" : i + 1 == words.size() ? " and " : ", ") + words[i];
  return text;
}

std::string function_called(std::string_view capability) {
  static constexpr Naming functions[] = {{"start-process-instance", "starting process instances"},
                                         {"complete-job", "completing jobs"},
                                         {"call-out", "outbound connectors"},
                                         {"be-called", "inbound connectors"},
                                         {"work-on-user-tasks", "user tasks"},
                                         {"monitor-in-operate", "monitoring in Operate"},
                                         {"read-reports", "reports in Optimize"},
                                         {"log-in", "login"},
                                         {"administer-identities", "identity administration"},
                                         {"manage-clusters", "cluster management"},
                                         {"create-stream", "creating streams and consumers"},
                                         {"create-queue", "creating queues"},
                                         {"model", "modelling"}};
  const std::string_view words = words_for(capability, functions);
  return words.empty() ? with_spaces(capability) : std::string(words);
}

std::string rough_money_said(double amount, std::string_view currency) {
  const double unit = amount < 100 ? 0 : std::pow(10, std::floor(std::log10(amount)) - 1);
  return money_said(unit > 0 ? std::round(amount / unit) * unit : amount, currency);
}

std::string metric_called(std::string_view name) {
  static constexpr Naming metrics[] = {{named::uptime_all, "availability"},
                                       {named::requests_succeeded, "share of successful requests"},
                                       {named::downtime, "downtime"},
                                       {named::quorum_per_year, "quorum loss"},
                                       {named::failover_mean, "mean failover time"},
                                       {named::failover_p99, "failover time (p99)"},
                                       {named::data_loss, "data loss"},
                                       {named::throughput_healthy, "throughput"},
                                       {named::throughput_long_run, "long-run throughput"},
                                       {named::throughput_node_lost, "throughput after a node fails"},
                                       {named::throughput_zone_lost, "throughput after a zone fails"},
                                       {named::throughput_region_lost, "throughput after a region fails"},
                                       {named::latency_p50, "latency (p50)"},
                                       {named::latency_p99, "latency (p99)"},
                                       {named::cost_total_year, "yearly total"},
                                       {named::cost_month, "cost"}};
  const std::string_view own = without_cluster(name), words = words_for(own, metrics);
  if (words.empty()) return plain(name);
  return std::string(words) + (own == name ? "" : " of " + plain(name.substr(0, name.size() - own.size() - 1)));
}

std::string faults_called(std::string_view mode) {
  const std::size_t slash = mode.rfind('/');  // "spot/node-loss" is one pool's own.
  if (slash == std::string_view::npos) return plural_of_mode(mode);
  return plural_of_mode(mode.substr(slash + 1)) + " in pool " + plain(mode.substr(0, slash));
}

std::string wrapped(std::string_view text, const std::string& indent, std::size_t columns) {
  std::string out, line = indent;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t end = end_of_word(text, at);
    const std::string_view word = text.substr(at, end - at);
    if (width(line) > indent.size() && width(line) + 1 + width(word) > columns) {
      out += line + '\n';
      line = indent;
    }
    line += (line.size() > indent.size() ? " " : "") + std::string(word);
    at = end + 1;
  }
  return out + line + '\n';
}

}  // namespace nines::analysis
