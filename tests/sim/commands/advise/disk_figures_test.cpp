// The disks of an advice. A whole advice takes too long under a sanitizer.
#include <algorithm>
#include <cmath>
#include <regex>

#include <gtest/gtest.h>

#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/advise/advise.hpp"
#include "sim/commands/explain/explain_load.hpp"
#include "sim/run/bill/bill_of.hpp"

namespace nines::scenarios::disk_figures_test {

// The file said "8 hours" of a disk that was full after 3.7, and each backup was as large as the disk.
TEST(AdvisedDisk, HoldsTheHoursThatTheFileNames) {
  const AdviceRequest request{
      .needs = {.region = "eu-central-1", .machine = "m6i.2xlarge", .per_s = 200, .only = {"brokers=3", "zones=3", "partitions=6", "copies=3"}}};
  const std::string text = advice_for(request).value().scenario;
  std::smatch said;
  ASSERT_TRUE(std::regex_search(text, said, std::regex("size: ([0-9]+)Gi.*# The disk holds ([0-9]+) hours of log without exports"))) << text;
  const auto with_disk = [&](int gib) {
    const Setting size{"topology.nodePools.brokers.disk.size", std::to_string(gib) + "Gi"};
    return read_scenario(text, "advice.yaml", embedded_catalogs(), {size}).value();
  };
  const auto hours_by_explain = [&](int gib) {
    const Scenario scenario = with_disk(gib);
    analysis::Book book;
    add_load(scenario, to_world(scenario), 0, Numbers::with, "", book);
    const auto sheet = std::find_if(book.sheets.begin(), book.sheets.end(), [](const analysis::Table& one) { return one.key == "stuck_exporter"; });
    return sheet == book.sheets.end() ? 0 : sheet->rows.at(0).at(2).value.value() / 3600;
  };
  const int gib = std::stoi(said[1]), hours = std::stoi(said[2]);
  EXPECT_GE(hours, 8);
  EXPECT_EQ(std::floor(hours_by_explain(gib)), hours);
  EXPECT_LT(hours_by_explain(gib - 32), 8) << "a smaller disk would do";

  const cost::Bill small = bill_of(with_disk(gib)).value().bill, large = bill_of(with_disk(4 * gib)).value().bill;
  ASSERT_EQ(small.items.size(), large.items.size());
  EXPECT_TRUE(std::any_of(small.items.begin(), small.items.end(), [](const cost::Item& item) { return item.what.starts_with("backups, "); }));
  for (std::size_t i = 0; i < small.items.size(); ++i)
    EXPECT_EQ(large.items[i].amount.micros, (small.items[i].what.starts_with("gp3") ? 4 : 1) * small.items[i].amount.micros) << small.items[i].what;
}

}  // namespace nines::scenarios::disk_figures_test
