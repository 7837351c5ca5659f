// The types of option values. Each function connects an option with the member of Arguments that stores its value.
#pragma once

#include <charconv>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "analysis/stats/text.hpp"
#include "models/base/time.hpp"
#include "scenarios/reader/logs/incidents.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "scenarios/reader/text/decode.hpp"
#include "scenarios/reader/text/detail/stated_load.hpp"
#include "sim/commands/compare/gate.hpp"
#include "sim/commands/sweep/shard.hpp"

namespace nines::scenarios {

struct OptionValue {
  std::function<bool(const std::string& text)> read;   // Stores the value, or returns false if the text is wrong.
  std::string expected{};                              // For the error message: "a day such as 2026-07-20". Empty: one of `words`.
  std::function<std::vector<std::string>()> stored{};  // Writes the stored values as text, one for each time that the option was given.
  std::string words{};                                 // The possible values, separated by blanks. "@profiles" stands for the names of all profiles.
  std::string setting{};                               // If the option is short for '--set PATH=VALUE': this path.
  bool may_repeat = false;
  std::function<Errors(const Node& node)> read_node{};  // If the value is YAML: reads it from a file, with the places of its errors.
};

OptionValue flag(bool& out);                                  // The option has no value.
OptionValue default_flag();                                   // It has no value, and names what nines does anyway.
OptionValue single_word(bool& out, const std::string& word);  // The option has one possible value.
OptionValue text(std::string& out, const std::string& words = "");
OptionValue text(std::string& out, bool (*is_valid)(std::string_view), const std::string& expected);
OptionValue texts(std::vector<std::string>& out);                                     // Each time that the option is given, it adds a text.
OptionValue assignments(std::vector<std::string>& out, const std::string& expected);  // The same for texts of the form NAME=VALUE.
OptionValue list(std::vector<std::string>& out, bool (*is_valid)(std::string_view), const std::string& expected);  // "a,b,c"

// Numbers from `least` to `most`. A share is a fraction, a rate is per second.
OptionValue share(std::optional<double>& out, double least, double most, const std::string& expected);
OptionValue availability(std::optional<double>& out, double least, double most, const std::string& expected);  // A share, recorded in percent.
OptionValue sent_load(std::optional<StatedLoad>& out);                                                         // Commands or bytes, in one second.
OptionValue duration(std::optional<Duration>& out, Duration least, Duration most, const std::string& expected);
std::string seconds_text(Duration duration);  // "60s"
OptionValue budget(std::optional<cost::Money>& out);

// Changes of the scenario, in the order in which they are typed: the last one wins.
OptionValue setting(std::vector<Setting>& settings, const std::string& path, const std::string& words = "");
OptionValue currency(std::vector<Setting>& settings);

OptionValue request_columns(IncidentColumns& out);    // See read_requests_log().
OptionValue columns(IncidentColumns& out);            // "start=begun"
OptionValue gated_metrics(GateRules& out);            // "cost.month,failover.p99"
OptionValue gate_policy(GateRules& out, bool& gate);  // It switches the gate on.
OptionValue confirmed_steps(GateRules& out);          // "fewer-brokers,replication"
OptionValue tolerances(std::vector<Tolerance>& out);  // "cost.month=5%"

// For a type with its own function to read it. Three such functions follow.
std::optional<Shard> read_shard(std::string_view text);             // "1/3"
std::optional<cost::Money> read_budget(std::string_view text);      // "2000 USD"
std::optional<Duration> read_plain_seconds(std::string_view text);  // "60"
template <class T>
OptionValue parsed(std::optional<T>& out, std::optional<T> (*read)(std::string_view), const std::string& expected) {
  return {.read = [&out, read](const std::string& text) { return (out = read(text)).has_value(); }, .expected = expected};
}

// "NAME=VALUE", stored as a pair or another struct of two texts.
template <class Pair>
OptionValue pairs(std::vector<Pair>& out, const std::string& expected) {
  const auto read = [&out](const std::string& text) {
    const std::size_t equals = text.find('=');
    if (equals == std::string::npos || equals == 0) return false;
    out.push_back({text.substr(0, equals), text.substr(equals + 1)});
    return true;
  };
  return {.read = read, .expected = expected, .may_repeat = true};
}

template <class Int>
std::optional<Int> read_whole_number(std::string_view text, Int least, Int most) {
  Int number{};
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  const bool is_valid = error == std::errc{} && end == text.data() + text.size() && number >= least && number <= most;
  return is_valid ? std::optional(number) : std::nullopt;
}

// A whole number. `Out` is Int or std::optional<Int>.
template <class Int, class Out>
OptionValue whole(Out& out, Int least, Int most) {
  OptionValue value;
  value.read = [=, &out](const std::string& text) {
    const std::optional<Int> number = read_whole_number(text, least, most);
    if (number) out = *number;
    return number.has_value();
  };
  value.expected = "a number from " + std::to_string(least) + " to " + analysis::grouped(static_cast<std::uint64_t>(most));
  if constexpr (std::is_same_v<Out, std::optional<Int>>)
    value.stored = [&out] { return out ? std::vector{std::to_string(*out)} : std::vector<std::string>(); };
  return value;
}

// One of `words`. Words<E> says which value of E a word stands for.
bool has_word(const std::string& words, const std::string& word);
template <class E>
OptionValue choice(std::optional<E>& out, const std::string& words) {
  const auto read = [&out, words](const std::string& text) {
    for (const auto& [word, value] : Words<E>::words)
      if (text == word) out = value;
    return has_word(words, text);
  };
  const auto stored = [&out] { return out ? std::vector<std::string>{Enum<E>::word(*out)} : std::vector<std::string>(); };
  return {.read = read, .stored = stored, .words = words};
}

}  // namespace nines::scenarios
