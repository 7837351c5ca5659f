#include "sim/cli/own_output.hpp"

#include <fstream>

#include <gtest/gtest.h>

#include "tests/analysis/export/folder.hpp"

namespace nines::scenarios::own_output_test {

bool is_own(const std::string& text) {
  const analysis::test::Folder folder;
  std::ofstream(folder / "file", std::ios::binary) << text;
  return is_own_output(folder / "file");
}

TEST(OwnOutput, HasAChecksumThatAnEditMakesWrong) {
  const std::string written = with_checksum("a: 1");
  EXPECT_TRUE(is_own(written));
  for (const std::string& edited : {"b: 2\n" + written, written + "b: 2\n", std::string("a: 1\n")}) EXPECT_FALSE(is_own(edited)) << edited;
}

TEST(OwnOutput, IsRecognisedByItsBeginning) {
  const std::string json = "{\n  \"schema_version\": 1,\n  \"tool\": \"nines\",\n  \"title\": \"a\"\n}\n";
  const std::string csv = "metric,value,low,high,unit,method,band_low,band_high\n";
  for (const std::string& text : {std::string(), json, csv}) EXPECT_TRUE(is_own(text)) << text;
  for (const std::string& text : {"{\n  \"notes\": \"mine\",\n  \"result\": " + json + "}\n", "owner," + csv, "My notes\n" + csv})
    EXPECT_FALSE(is_own(text)) << text;
}

TEST(OwnOutput, IsNoTextThatOnlyTalksAboutAResult) {
  for (const char* text :
       {"# Advice for the team\nTry more designs.\n", "# Plan\nWe follow the reference architecture.\n", "Failed: the backup\n",
        "# Notes\nmine: 3 brokers\n Verdict met; seed 1; stopped: budget\n", "Plan: 3 steps\n", "# Advice for Payments, from the design review\n",
        "# Decision\nAgreed. The design follows the reference architecture.\n", "\n", "#"})
    EXPECT_FALSE(is_own(text)) << text;
}

}  // namespace nines::scenarios::own_output_test
