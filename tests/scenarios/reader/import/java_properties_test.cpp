// Our readers against the recorded answers of Java's Properties and Kafka's ConfigDef: see tests/real/properties.
#include <limits>
#include <map>
#include <sstream>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "scenarios/reader/import/kafka/config_def.hpp"
#include "scenarios/reader/text/files.hpp"
#include "scenarios/reader/text/properties.hpp"
#include "tests/support/source_path.hpp"

namespace nines::scenarios::java_properties_test {

using nlohmann::json;

json typed_value(const std::string& key, const std::string& text) {
  if (key == "broker.rack") return kafka_string(text);
  if (key.ends_with(".enable")) return kafka_boolean(text) ? json(kafka_boolean(text) == true) : json();
  if (key == "process.roles" || key.ends_with(".policy") || key.ends_with(".voters") || key == "log.dirs") return kafka_list(text);
  const std::optional<std::int64_t> number = kafka_long(text);
  const bool is_long = key.ends_with(".ms") || key.ends_with(".bytes");
  return number && (is_long || std::in_range<std::int32_t>(*number)) ? json(*number) : json();
}

TEST(JavaProperties, GiveTheValuesOfTheRealParsers) {
  std::istringstream lines(read_text(source_path("tests/real/properties/recorded.jsonl"), 1 << 20).value());
  int files = 0;
  for (std::string line; std::getline(lines, line); ++files) {
    const json recorded = json::parse(line);
    SCOPED_TRACE(recorded["text"].dump());
    const auto ours = read_properties(recorded["text"].get<std::string>());
    ASSERT_EQ(ours.has_value(), !recorded["properties"].is_null());
    if (!ours) continue;
    std::map<std::string, std::string> values;
    for (const Property& one : *ours) values[one.key] = one.value;
    EXPECT_EQ(json(values), recorded["properties"]);
    for (const auto& [key, value] : recorded["typed"].items()) EXPECT_EQ(typed_value(key, values[key]), value) << key;
  }
  EXPECT_EQ(files, 500);
}

}  // namespace nines::scenarios::java_properties_test
