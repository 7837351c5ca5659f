#include "scenarios/reader/import/kafka/config_def.hpp"

#include <algorithm>
#include <array>
#include <charconv>

#include <boost/algorithm/string/join.hpp>
#include <boost/algorithm/string/predicate.hpp>
#include <boost/algorithm/string/split.hpp>
#include <boost/algorithm/string/trim.hpp>

namespace nines::scenarios {

std::string kafka_string(std::string_view text) {
  return boost::algorithm::trim_copy_if(std::string(text), [](unsigned char c) { return c <= ' '; });
}

std::vector<std::string> kafka_list(std::string_view text) {
  const std::string whole = kafka_string(text);
  std::vector<std::string> items;
  if (!whole.empty()) boost::algorithm::split(items, whole, [](char c) { return c == ','; });
  for (std::string& item : items)
    boost::algorithm::trim_if(item, [](char c) { return c == ' ' || (c >= '\t' && c <= '\r'); });
  return items;
}

std::optional<std::int64_t> kafka_long(std::string_view text) {
  std::string digits = kafka_string(text);
  if (digits.starts_with('+') && !digits.starts_with("+-")) digits.erase(0, 1);
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
  return error == std::errc() && end == digits.data() + digits.size() ? std::optional(number) : std::nullopt;
}

std::optional<bool> kafka_boolean(std::string_view text) {
  const std::string word = kafka_string(text);
  if (boost::algorithm::iequals(word, "true")) return true;
  return boost::algorithm::iequals(word, "false") ? std::optional(false) : std::nullopt;
}

std::string as_kafka_reads(std::string_view setting, std::string_view text) {
  constexpr std::array<std::string_view, 5> lists{"process_roles", "log_dirs", "log_cleanup_policy",
                                                  "controller_quorum_voters",
                                                  "controller_quorum_bootstrap_servers"};
  if (std::ranges::count(lists, setting) > 0) return boost::algorithm::join(kafka_list(text), ",");
  if (setting == "broker_rack") return kafka_string(text);
  if (const auto number = kafka_long(text)) return std::to_string(*number);
  if (const auto flag = kafka_boolean(text)) return *flag ? "true" : "false";
  return kafka_string(text);
}

}  // namespace nines::scenarios
