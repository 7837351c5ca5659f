#include "sim/cli/options/option_value.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenarios/reader/text/detail/stated_load.hpp"
#include "scenarios/reader/text/quantity.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/commands/advise/design.hpp"
#include "sim/commands/advise/detail/business.hpp"
#include "sim/commands/advise/lines.hpp"
#include "sim/commands/compare/gate_rules.hpp"
#include "sim/commands/compare/steps.hpp"
#include "scenarios/reader/text/strings.hpp"

namespace nines::scenarios {
namespace {

using Texts = std::vector<std::string>;

OptionValue number(std::optional<double>& out, std::optional<double> (*read)(std::string_view), double least, double most,
                   const std::string& expected, const std::string& unit) {
  OptionValue value;
  value.read = [=, &out](const std::string& text) {
    out = read(text);
    return out && *out >= least && *out <= most;
  };
  value.expected = expected;
  value.stored = [&out, unit] { return out ? Texts{analysis::shortest(*out) + unit} : Texts(); };
  return value;
}

}  // namespace

OptionValue flag(bool& out) {
  return {.read = [&out](const std::string&) { return out = true; }, .stored = [&out] { return Texts(out ? 1 : 0); }, .may_repeat = true};
}

OptionValue default_flag() {
  return {.read = [](const std::string&) { return true; }, .may_repeat = true};
}

OptionValue single_word(bool& out, const std::string& word) {
  return {.read = [&out, word](const std::string& text) { return out = text == word; }, .stored = [&out, word] { return Texts(out ? 1 : 0, word); }, .words = word};
}

OptionValue text(std::string& out, const std::string& words) {
  OptionValue value = text(
      out, [](std::string_view) { return true; }, "");
  value.words = words;
  return value;
}

OptionValue text(std::string& out, bool (*is_valid)(std::string_view), const std::string& expected) {
  return {.read = [&out, is_valid](const std::string& text) { return is_valid(out = text); },
          .expected = expected,
          .stored = [&out] { return out.empty() ? Texts() : Texts{out}; }};
}

OptionValue texts(Texts& out) {
  const auto read = [&out](const std::string& text) {
    out.push_back(text);
    return true;
  };
  return {.read = read, .stored = [&out] { return out; }, .may_repeat = true};
}

OptionValue assignments(Texts& out, const std::string& expected) {
  OptionValue value = texts(out);
  value.read = [read = value.read](const std::string& text) { return text.find('=', 1) < text.size() - 1 && read(text); };
  value.expected = expected;
  return value;
}

OptionValue list(Texts& out, bool (*is_valid)(std::string_view), const std::string& expected) {
  const auto read = [&out, is_valid](const std::string& text) {
    out = comma_separated(text);
    return std::all_of(out.begin(), out.end(), is_valid);
  };
  const auto stored = [&out] {
    std::string all;
    for (const std::string& one : out) all += (all.empty() ? "" : ",") + one;
    return all.empty() ? Texts() : Texts{all};
  };
  return {.read = read, .expected = expected, .stored = stored};
}

OptionValue share(std::optional<double>& out, double least, double most, const std::string& expected) {
  return number(out, read_fraction, least, most, expected, "");
}

OptionValue availability(std::optional<double>& out, double least, double most, const std::string& expected) {
  OptionValue value = share(out, least, most, expected);
  value.stored = [&out, as_fraction = value.stored] {
    return out && read_fraction(percent_text(*out)) == out ? Texts{percent_text(*out)} : as_fraction();
  };
  return value;
}

OptionValue sent_load(std::optional<StatedLoad>& out) {
  const auto read = [&out](const std::string& text) {
    const auto stated = read_load(text);
    const auto per_s = stated && !stated->counts_tasks && !read_rate(text) ? std::optional(stated->count / stated->unit_s) : read_rate(text);
    out = {.count = per_s.value_or(read_byte_rate(text).value_or(0)), .counts_bytes = !per_s};
    return out->count >= std::numeric_limits<double>::min() && out->count <= (per_s ? 1e6 : 1e10);
  };
  return {.read = read, .expected = "a rate above 0 and up to 1,000,000/s, such as 100/s, or bytes such as 1MB/s", .stored = [&out] {
            return out ? Texts{analysis::shortest(out->count) + (out->counts_bytes ? "B/s" : "/s")} : Texts();
          }};
}

OptionValue budget(std::optional<cost::Money>& out) {
  OptionValue value = parsed(out, read_budget, "a monthly amount, such as 2000 or '2000 USD'");
  value.stored = [&out] { return out ? Texts{cost::decimal(out->micros, 0) + (out->currency.empty() ? "" : ' ' + out->currency)} : Texts(); };
  return value;
}

std::string seconds_text(Duration duration) { return analysis::shortest(static_cast<double>(duration.count()) / 1e9) + 's'; }

OptionValue duration(std::optional<Duration>& out, Duration least, Duration most, const std::string& expected) {
  OptionValue value;
  value.read = [=, &out](const std::string& text) {
    const std::optional<double> read = read_seconds(text);
    out = from_seconds(read.value_or(0));
    return read && *out >= least && *out <= most;
  };
  value.expected = expected;
  value.stored = [&out] { return out ? Texts{*out > 1min && *out % 1min == 0s ? duration_value(*out) : seconds_text(*out)} : Texts(); };
  return value;
}

OptionValue setting(std::vector<Setting>& settings, const std::string& path, const std::string& words) {
  const auto read = [&settings, path](const std::string& text) {
    settings.push_back({path, text});
    return true;
  };
  return {.read = read, .words = words, .setting = path};
}

OptionValue currency(std::vector<Setting>& settings) {
  const auto read = [&settings](std::string code) {
    code = uppercased(code);
    settings.push_back({"costs.convertTo", code});
    return code.size() == 3 && code.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ") == std::string::npos;
  };
  return {.read = read, .expected = "a code such as EUR"};
}

OptionValue columns(IncidentColumns& out) {
  const auto read = [&out](const std::string& text) {
    const std::size_t equals = std::min(text.find('='), text.size());
    const std::string what = text.substr(0, equals), name = text.substr(std::min(equals + 1, text.size()));
    if (what == "start") out.start = name;
    if (what == "end") out.end = name;
    if (what == "duration") out.duration = name;
    if (what == "element" && out.element == IncidentColumns().element) out.element.clear();
    if (what == "element") out.element.push_back(name);
    if (what == "cause") out.cause.push_back(name);
    return !name.empty() && has_word("start end duration element cause", what);
  };
  return {.read = read, .expected = "FIELD=COLUMN, for example start=begun (FIELD is start, end, duration, element or cause)", .may_repeat = true};
}

OptionValue request_columns(IncidentColumns& out) {
  const auto read = [of_outages = columns(out).read](const std::string& text) {
    for (const auto& [own, other] :
         {std::pair{"sent=", "start"}, {"latency=", "duration"}, {"end=", "end"}, {"result=", "cause"}, {"client=", "element"}})
      if (text.starts_with(own)) return of_outages(other + text.substr(text.find('=')));
    return false;
  };
  return {.read = read, .expected = "FIELD=COLUMN, for example sent=begun (FIELD is sent, latency, end, result or client)", .may_repeat = true};
}

OptionValue gated_metrics(GateRules& out) {
  const auto read = [&out](const std::string& text) {
    Texts names = comma_separated(text);
    if (!std::all_of(names.begin(), names.end(), can_be_judged)) return false;
    out.fails_unjudged = std::erase(names, check_named::not_judged) > 0;
    out.named = !names.empty() || !out.fails_unjudged;
    if (out.named) out.metrics = std::move(names);
    return true;
  };
  const auto stored = [&out] {
    Texts names = out.named ? out.metrics : Texts();
    if (out.fails_unjudged) names.emplace_back(check_named::not_judged);
    return Texts(names.empty() ? 0 : 1, fmt::format("{}", fmt::join(names, ",")));
  };
  return {.read = read,
          .expected =
              "metrics such as downtime.minutes_per_year, capability.*.uptime or cost.month, or the checks load, spot, disks, alarms, expect and "
              "not-judged",
          .stored = stored};
}

OptionValue gate_policy(GateRules& out, bool& gate) {
  const auto read = [&out, &gate](const std::string& text) {
    out.policy = Policy::safety;
    gate = true;
    return text == "safety";
  };
  return {.read = read, .stored = [&out] { return Texts(out.policy ? 1 : 0, "safety"); }, .words = "safety"};
}

OptionValue confirmed_steps(GateRules& out) {
  const auto read = [&out](const std::string& text) {
    const Texts steps = comma_separated(text);
    out.confirmed.insert(out.confirmed.end(), steps.begin(), steps.end());
    return std::all_of(steps.begin(), steps.end(),
                       [](const std::string& step) { return has_word(confirmations, step) || step.starts_with(change_prefix); });
  };
  return {.read = read, .stored = [&out] { return out.confirmed; }, .words = confirmations, .may_repeat = true};
}

OptionValue tolerances(std::vector<Tolerance>& out) {
  const auto read = [&out](const std::string& text) {
    auto tolerance = read_tolerance(text);
    if (tolerance) out.push_back(std::move(*tolerance));
    return tolerance.has_value();
  };
  const auto stored = [&out] {
    Texts all;
    for (const Tolerance& one : out) all.push_back(one.metric + '=' + one.text);
    return all;
  };
  return {.read = read, .expected = "METRIC=AMOUNT, for example cost.month=5% or failover.p99=500ms", .stored = stored, .may_repeat = true};
}

std::optional<Shard> read_shard(std::string_view text) {
  const std::size_t slash = text.find('/');
  if (slash == std::string_view::npos) return std::nullopt;
  const auto of = read_whole_number(text.substr(slash + 1), 1u, most_shards);
  const auto number = read_whole_number(text.substr(0, slash), 1u, of.value_or(0));
  return number ? std::optional(Shard{.number = *number - 1, .of = *of}) : std::nullopt;
}

std::optional<cost::Money> read_budget(std::string_view text) {
  std::optional<cost::Money> budget;
  if (const auto money = read_money(text); money && (money->per.empty() || money->per == "month")) budget = money->money;
  if (const auto bare = read_money(std::string(text) + " USD")) budget = cost::Money{bare->money.micros, ""};  // Any currency would do.
  return budget && budget->micros > 0 ? budget : std::nullopt;
}

std::optional<Duration> read_plain_seconds(std::string_view text) {
  const std::optional<double> seconds = read_number(text);
  return seconds && *seconds > 0 && *seconds <= 3.2e9 ? std::optional(from_seconds(*seconds)) : std::nullopt;
}

bool has_word(const std::string& words, const std::string& word) {
  const Texts known = split(words, ' ');
  return std::find(known.begin(), known.end(), word) != known.end();
}

}  // namespace nines::scenarios
