#include "analysis/stats/metric_json.hpp"

#include <limits>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

namespace nines::analysis {
namespace metric_json_test {

using Json = nlohmann::ordered_json;

TEST(MetricJson, RunsAndSweepsDifferOnlyInHowTheyWriteWholeNumbers) {
  const Metric metric{.name = "rto.backup",
                      .value = 3,
                      .low = 2.5,
                      .high = std::numeric_limits<double>::infinity(),
                      .unit = "s",
                      .method = "m",
                      .origin = Origin::simulated,
                      .detail = "d"};
  const std::string rest = R"(,"low":2.5,"high":null,"unit":"s","method":"m","band_low":null,"band_high":null,"origin":"simulated","detail":"d"}})";
  EXPECT_EQ(json_of<Json>(Metrics{metric}).dump(), R"({"rto.backup":{"value":3.0)" + rest);
  EXPECT_EQ(json_of<Json>(Metrics{metric}, WholeNumbers::as_integers).dump(), R"({"rto.backup":{"value":3)" + rest);
  EXPECT_EQ(json_of<Json>(std::vector<Alarm>{{Alarm::Kind::unstable, "orders", "t"}}).dump(),
            R"([{"kind":"unstable","cluster":"orders","text":"t","fact":"t","summary":"t"}])");
}

}  // namespace metric_json_test
}  // namespace nines::analysis
