#include "sim/run/progress.hpp"

#include <cstdio>
#include <string>

#include <gtest/gtest.h>

namespace nines::scenarios {
namespace progress_test {

Progress at(double elapsed_s) {
  Progress progress;
  progress.merged = 412;
  progress.of = 1000;
  progress.elapsed = std::chrono::duration<double>(elapsed_s);
  progress.left = std::chrono::duration<double>(4.4);
  progress.headline = {.name = "uptime.all", .value = 0.99996, .low = 0.99995, .high = 0.99997, .unit = "1", .method = "test", .exact = false};
  progress.answer = progress.headline;
  return progress;
}

std::string shown(ProgressLine::Kind kind, const std::vector<double>& elapsed_s) {
  std::FILE* file = std::tmpfile();
  {
    ProgressLine line(kind, file);
    for (const double s : elapsed_s) line.show(at(s));
  }
  std::string text(static_cast<std::size_t>(std::ftell(file)), '\0');
  std::rewind(file);
  EXPECT_EQ(std::fread(text.data(), 1, text.size(), file), text.size());
  std::fclose(file);
  return text;
}

TEST(Progress, ALineSaysHowMuchHowSureAndHowLong) {
  const std::string line = progress_line(at(3.1));
  for (const char* part : {"412 of 1000", "uptime.all", "99.99", "3.1 s", "about 4.4 s left"}) EXPECT_NE(line.find(part), std::string::npos) << line;
}

TEST(Progress, ANarrowTerminalHasTheHeadlineFirst) {
  EXPECT_EQ(progress_line(at(3.1), 100), "  99.9960 % available (99.9950 to 99.9970 %), 412 of 1000 runs, 4.4 s left");
  EXPECT_EQ(progress_line(at(3.1), 72), "  99.9960 % available (99.9950 to 99.9970 %), 412 of 1000, 4.4 s left");
  EXPECT_EQ(progress_line(at(3.1), 68), "  about 99.9960 % available, 412 of 1000 runs, 4.4 s left");
  EXPECT_EQ(progress_line(at(3.1), 55), "  about 99.9960 % available, 412 of 1000, 4.4 s left");
  EXPECT_EQ(progress_line(at(3.1), 28), "  about 99.9960 % available,");
}

TEST(Progress, WithoutElectionsTheHeadlineIsAnUpperLimit) {
  Progress begun = at(0.1);
  begun.merged = 0;
  begun.left = {};
  begun.answer = {.name = "orders.uptime.all", .value = 0.99996, .low = {}, .high = 0.99996, .unit = "1", .method = "test"};
  EXPECT_EQ(progress_line(begun, 79), "  orders at most 99.9960 % available, 0 of 1000 runs");
  begun.answer = {.name = "uptime.all", .value = {}, .low = {}, .high = {}, .unit = "1", .method = "nothing simulated"};
  EXPECT_EQ(progress_line(begun, 79), "  0 of 1000 runs");
}

TEST(Progress, OnATerminalTheLineIsRewrittenAndWipedAtTheEnd) {
  const std::string text = shown(ProgressLine::Kind::rewritten, {0.2, 0.25, 0.4});
  const std::string line = progress_line(at(0.2), 79);
  EXPECT_EQ(text, "\r" + line + "\r\r" + line + "\r\r" + std::string(line.size(), ' ') + '\r') << "the second came too soon";
}

TEST(Progress, ElsewhereALineComesAfterTwoSecondsAndThenEveryTen) {
  const std::string text = shown(ProgressLine::Kind::appended, {1, 2.5, 10, 13, 19, 20.5});
  EXPECT_EQ(text, progress_line(at(2.5)) + '\n' + progress_line(at(13)) + '\n');
}

TEST(Progress, QuietMeansSilent) { EXPECT_EQ(shown(ProgressLine::Kind::silent, {1, 20}), ""); }

}  // namespace progress_test
}  // namespace nines::scenarios
