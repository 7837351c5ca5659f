#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/schema/resolve/resolve.hpp"
#include "scenarios/reader/text/strings.hpp"

namespace nines::scenarios {

namespace {

enum class ValueKind : std::uint8_t { fraction, seconds, number, yearly, rate, byte_rate, money };

ValueKind value_kind_of(const analysis::KnownMetric& metric) {
  using enum analysis::Quantity;
  switch (metric.quantity) {
    case uptime:
    case level:
    case share:
    case chance: return ValueKind::fraction;
    case duration: return ValueKind::seconds;
    case rate: return ValueKind::rate;
    case byte_rate: return ValueKind::byte_rate;
    case per_year: return ValueKind::yearly;
    case money: return ValueKind::money;
    case nines:
    case count:
    case minutes_per_year: break;
  }
  return ValueKind::number;
}

// Finds a metric by its name. A cluster's name in front of it must already be removed.
const analysis::KnownMetric* find_metric(std::string_view name) {
  return analysis::without_cluster(name) == name ? analysis::known_metric(name) : nullptr;
}

std::optional<double> read_yearly(std::string_view text) {
  for (const std::string_view unit : {"/year", " a year"})
    if (text.ends_with(unit)) return read_number(without_margins(text.substr(0, text.size() - unit.size())));
  const std::optional<double> per_s = read_number(text) ? std::nullopt : read_rate(text);
  return per_s ? std::optional(*per_s * seconds(year)) : read_number(text);
}

// A throughput that is typed in bytes means the metric in bytes, if its clusters have that.
bool means_bytes(const Expectation& line, std::string_view value, const Scenario& scenario) {
  const auto counts_bytes = [&](const Cluster& one) { return command_bytes_of(one) > 0 || (!line.cluster.empty() && line.cluster != one.name); };
  return !read_rate(value) && read_byte_rate(value) && std::ranges::all_of(scenario.clusters, counts_bytes);
}

bool read_value(std::string_view text, ValueKind unit, Expectation& out) {
  std::optional<double> value;
  switch (unit) {
    case ValueKind::fraction: value = read_fraction(text); break;
    case ValueKind::seconds: value = read_seconds(text); break;
    case ValueKind::number: value = read_number(text); break;
    case ValueKind::yearly: value = read_yearly(text); break;
    case ValueKind::byte_rate: value = read_byte_rate(text); break;
    case ValueKind::rate: value = read_rate(text); break;
    case ValueKind::money:
      if (const auto money = read_money(text); money && (money->per.empty() || money->per == analysis::money_period(out.metric))) {
        out.currency = money->money.currency;
        value = cost::value_of(money->money.micros);
      }
      break;
  }
  if (value) out.value = *value;
  return value.has_value();
}

const char* example(ValueKind unit) {
  switch (unit) {
    case ValueKind::fraction: return "a fraction such as '99.95%'";
    case ValueKind::seconds: return "a duration such as '10s'";
    case ValueKind::number: return "a number such as '4.5'";
    case ValueKind::yearly: return "a number per year such as '4.5' or '4.5/year'";
    case ValueKind::byte_rate: return "bytes per second such as '50MB/s'";
    case ValueKind::rate: return "a rate such as '100/s'";
    case ValueKind::money: return "a monthly amount such as '1500 USD'";
  }
  return "";
}

// The currency of a cost metric. Empty if the scenario has no price for it, so that there is nothing to compare.
std::string currency_of(std::string_view metric, const Scenario& scenario) {
  const bool is_in_own_currency = metric == analysis::named::cost_downtime || (metric == analysis::named::cost_failures_year && !scenario.prices);
  if (!is_in_own_currency) return scenario.prices ? scenario.costs.currency : std::string();
  return scenario.operations && scenario.operations->downtime_cost_per_h ? scenario.operations->downtime_cost_per_h->currency : std::string();
}

// Converts an amount that is written in the currency that the bill had before `convertTo`. Returns false for any other currency.
bool convert(const Costs& costs, const std::string& to, Expectation& expectation) {
  if (expectation.currency != costs.priced_in || to != costs.currency) return false;
  for (const cost::Exchange& rate : costs.exchanges) {
    if (rate.from != expectation.currency) continue;
    expectation.value *= cost::value_of(rate.rate.millionths);
    expectation.currency = to;
    return true;
  }
  return false;
}

// Whether a cluster of the line has the topic that a metric such as topic.payments.uptime names.
bool check_topic(std::string_view metric, std::string_view pattern, const Expectation& line, const Scenario& scenario, Context& context) {
  const std::size_t star = pattern.find('*');
  const std::string_view name = metric.substr(star, metric.size() + 1 - pattern.size());
  std::vector<std::string> names;
  for (const Cluster& cluster : scenario.clusters)
    for (const Topic& topic : cluster.topics)
      if (!topic.holds_offsets() && (line.cluster.empty() || line.cluster == cluster.name)) names.push_back(topic.name);
  if (std::ranges::count(names, name) > 0) return true;
  if (name == offsets_topic) return context.error(line.place, "the offsets topic has no figures of its own; use capability.consume.uptime");
  const std::string hint = names.empty() ? "; list it under 'topics' of a cluster with the profile kafka-4" : did_you_mean(name, names, context);
  return context.error(line.place, "there is no topic named '" + std::string(name.substr(0, 60)) + "'" + hint);
}

void read_expectation(const Written<std::string>& written, Scenario& scenario, Context& context) {
  Expectation expectation{.text = *written, .metric = {}, .currency = {}, .place = written.place};
  const std::string_view text = *written;
  const std::size_t at = text.find_first_of("<>=!");
  if (at == std::string_view::npos) {
    context.error(written.place, "expected a comparison such as 'uptime.all >= 99.95%'");
    return;
  }
  const bool has_equals = at + 1 < text.size() && text[at + 1] == '=';
  if ((text[at] != '<' && text[at] != '>')) {
    context.error(written.place, "expected one of >=, <=, > and <; a measured value cannot be tested for equality");
    return;
  }
  using enum Expectation::Comparison;
  expectation.comparison = text[at] == '>' ? (has_equals ? at_least : greater) : (has_equals ? at_most : less);
  expectation.metric = without_margins(text.substr(0, at));
  std::string_view name = expectation.metric;
  // With several clusters, a metric may begin with the name of one. That reading comes first: a cluster may be called "rto".
  for (const auto& cluster : scenario.clusters) {
    if (!expectation.metric.starts_with(cluster.name + '.')) continue;
    const std::string_view rest = std::string_view(expectation.metric).substr(cluster.name.size() + 1);
    const bool is_no_topic = cluster.name == "topic" && find_metric(rest) != nullptr;
    if (!is_no_topic && find_metric(name) != nullptr && (scenario.clusters.size() == 1 || find_metric(rest) == nullptr || !expectation.cluster.empty()))
      continue;
    name = rest;
    expectation.cluster = cluster.name;
  }
  const analysis::KnownMetric* metric = find_metric(name);
  if (metric == nullptr) {
    std::vector<std::string> known;
    for (const analysis::KnownMetric& each : analysis::known_metrics()) known.emplace_back(each.name);
    context.error(written.place, "there is no metric named '" + std::string(name.substr(0, 60)) + "'" + did_you_mean(name, known, context));
    return;
  }
  if (metric->section == "topics" && !check_topic(name, metric->name, expectation, scenario, context)) return;
  const std::string_view value = without_margins(text.substr(at + (has_equals ? 2 : 1)));
  if (metric->quantity == analysis::Quantity::rate && means_bytes(expectation, value, scenario)) {
    metric = find_metric(analysis::in_bytes(std::string(name)));
    name = metric->name;
    expectation.metric = analysis::in_bytes(expectation.metric);
  }
  if (!read_value(value, value_kind_of(*metric), expectation)) {
    const bool is_yearly_cost = value_kind_of(*metric) == ValueKind::money && analysis::money_period(name) == "year";
    context.error(written.place, "expected " + std::string(is_yearly_cost ? "a yearly amount such as '20000 USD'" : example(value_kind_of(*metric))) +
                                     " after " + expectation.metric.substr(0, 60) + ", not '" + std::string(value.substr(0, 60)) + "'");
    return;
  }
  if (value_kind_of(*metric) == ValueKind::fraction && (expectation.value < 0 || expectation.value > 1)) {
    context.error(written.place, "a fraction must be between 0% and 100%");
    return;
  }
  if (value_kind_of(*metric) == ValueKind::money) {
    const std::string counted_in = currency_of(name, scenario);
    if (!counted_in.empty() && counted_in != expectation.currency && !convert(scenario.costs, counted_in, expectation)) {
      context.error(
          written.place,
          std::string(name) + " is in " + counted_in + ", and cannot be compared with " + expectation.currency + "; write the amount in " + counted_in +
              (name == "cost.downtime" ? "" : ", or convert the bill to " + expectation.currency + " with 'costs: {convertTo: " + expectation.currency + "}'"));
      return;
    }
  }
  scenario.expect.push_back(std::move(expectation));
}

}  // namespace

void resolve_expectations(const std::vector<Written<std::string>>& expect, Scenario& scenario, Context& context) {
  for (const auto& written : expect)
    if (written.ok) read_expectation(written, scenario, context);
}

}  // namespace nines::scenarios
