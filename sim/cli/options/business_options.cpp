#include "sim/cli/options/business_options.hpp"

#include <algorithm>
#include <cmath>
#include <vector>

#include "scenarios/reader/schema/hours.hpp"
#include "scenarios/reader/text/quantity.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/commands/advise/design.hpp"

namespace nines::scenarios {
namespace {

// The option's text, if it was given.
template <class T, class Write>
std::function<std::vector<std::string>()> if_given(const std::optional<T>& value, Write write) {
  return [&value, write] { return value ? std::vector<std::string>{write(*value)} : std::vector<std::string>(); };
}

OptionValue with_yaml_reader(OptionValue value, Premises& out, Errors (*read)(const Node&, Premises&)) {
  value.read_node = [&out, read](const Node& node) { return read(node, out); };
  value.read = [&out, read](const std::string& text) {
    const auto root = parse_yaml("value: " + text, "");
    return root && root->entries.size() == 1 && read(root->entries.front().value, out).empty();
  };
  return value;
}

}  // namespace

OptionValue stated_load(std::optional<StatedLoad>& out, std::uint64_t most_per_s) {
  const auto read = [&out, most_per_s](const std::string& text) {
    if (const std::optional<double> bytes = text.ends_with("B/s") ? read_byte_rate(text) : std::nullopt) {
      constexpr double most_bytes = 1e10;
      out = StatedLoad{.count = *bytes, .counts_bytes = true};
      return *bytes >= 1 && *bytes <= most_bytes;
    }
    out = read_load(text);
    return out && out->count / out->unit_s > 0 && out->count / out->unit_s <= static_cast<double>(most_per_s);
  };
  return {.read = read,
          .expected = "up to " + analysis::grouped(most_per_s) +
                      " process instances per second, such as 200/s, 20k/day, 5M/year or '100 tasks/s' (or up to 10GB/s for a log)",
          .stored = if_given(out, [](const StatedLoad& load) { return load.text(); })};
}

OptionValue count(std::optional<double>& out, double least, double most, const std::string& expected) {
  const auto read = [=, &out](const std::string& text) {
    out = read_count(text);
    return out && *out >= least && *out <= most;
  };
  return {.read = read, .expected = expected, .stored = if_given(out, [](double number) { return analysis::shortest(number); })};
}

OptionValue hours(std::optional<double>& out) {
  OptionValue value = count(out, 0.01, 24, "a number of hours up to 24, such as 8");
  value.read = [plain = value.read](const std::string& text) {
    const auto time = read_seconds(text);
    return plain(time ? analysis::shortest(*time / 3600) : text);
  };
  return value;
}

OptionValue payload(std::optional<std::int64_t>& out) {
  const auto read = [&out](const std::string& text) {
    constexpr double most = 4 << 20;  // Zeebe's default limit for a message.
    const double bytes = read_bytes(text).value_or(0);
    out = std::llround(std::clamp(bytes, 0.0, most));
    return bytes >= 1 && bytes <= most;
  };
  return {.read = read, .expected = "a size up to 4MiB, such as 11KB", .stored = if_given(out, [](std::int64_t bytes) {
                                                                         return std::to_string(bytes) + 'B';
                                                                       })};
}

OptionValue downtime_cost(std::optional<cost::Money>& out) {
  OptionValue value = budget(out);
  value.expected = "an hourly amount above 0, such as 4000 or '4000 EUR/h'";
  value.read = [&out](const std::string& text) {
    constexpr double most = 1e9;
    const std::size_t per = std::min(text.size(), text.find('/'));
    const bool is_hourly = per == text.size() ? text.find("month") == std::string::npos : seconds_of(text.substr(per + 1)) == 3600;
    out = read_hourly_money(text);
    if (!out && is_hourly) out = read_budget(text.substr(0, per));
    return out && out->micros > 0 && cost::value_of(out->micros) <= most;
  };
  return value;
}

OptionValue hours_of_week(std::string& out) {
  const auto is_valid = [](std::string_view written) { return read_hours(written).has_value(); };
  return text(out, is_valid, hours_expected);
}

OptionValue yearly_growth(std::optional<double>& out) {
  const auto read = [&out](std::string text) {
    constexpr double most_percent = 500;
    std::erase(text, ' ');
    const std::size_t sign = text.find('%');
    if (sign == std::string::npos || !has_word("% %/year %ayear", text.substr(sign))) return false;
    const double percent = read_count(text.substr(0, sign)).value_or(-1);
    out = percent > 0 ? std::optional(percent / 100) : std::nullopt;
    return percent >= 0 && percent <= most_percent;
  };
  const auto stored = [&out] { return out ? std::vector{percent_text(*out)} : std::vector<std::string>(); };
  return {.read = read, .expected = "a yearly growth from 0% to 500%, such as 40%", .stored = stored};
}

OptionValue platforms(Needs& out) {
  OptionValue value = choice(out.platform, "kubernetes openshift vm bare-metal");
  value.read = [&out, read_one = value.read](const std::string& text) {
    out.platforms.clear();
    for (const std::string& name : comma_separated(text)) {
      if (!read_one(name)) return false;
      if (std::ranges::count(out.platforms, out.runs_on()) == 0) out.platforms.push_back(out.runs_on());
    }
    if (out.platforms.empty()) return false;
    out.platform = out.platforms.front();
    if (out.platforms.size() == 1) out.platforms.clear();
    return true;
  };
  value.stored = [&out, one = value.stored] {
    std::string names;
    for (const Platform platform : out.platforms) names += (names.empty() ? "" : ",") + std::string(Enum<Platform>::word(platform));
    return names.empty() ? one() : std::vector{names};
  };
  return value;
}

OptionValue storage_kind(std::optional<StorageKind>& out) {
  OptionValue value = choice(out, "elasticsearch opensearch rdbms");
  value.read = [read = value.read](const std::string& text) { return read(text == "postgresql" ? "rdbms" : text); };
  return value;
}

OptionValue disk_price(Premises& out) {
  const auto write = [](const cost::Money& price) { return cost::decimal(price.micros, 0) + ' ' + price.currency; };
  return with_yaml_reader({.read = {}, .expected = "a price per GiB per month, such as '0.10 EUR'", .stored = if_given(out.disk_price, write)}, out, read_disk_price);
}

OptionValue yaml(Premises& out, Errors (*read)(const Node&, Premises&), std::string Premises::*text, const std::string& expected) {
  const auto stored = [&out, text] { return (out.*text).empty() ? std::vector<std::string>() : std::vector{out.*text}; };
  return with_yaml_reader({.read = {}, .expected = expected, .stored = stored}, out, read);
}

bool is_optional_program(std::string_view name) { return name == "optimize" || name == "web-modeler" || name == "console" || name == "none"; }

bool is_currency_code(std::string_view text) {
  return text.size() == 3 && std::all_of(text.begin(), text.end(), [](char c) { return c >= 'A' && c <= 'Z'; });
}

}  // namespace nines::scenarios
