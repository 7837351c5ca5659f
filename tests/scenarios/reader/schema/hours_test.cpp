#include "scenarios/reader/schema/hours.hpp"

#include <gtest/gtest.h>

namespace nines::scenarios::hours_test {

TEST(Hours, WhatIsWrittenIsReadBack) {
  for (int days = 1; days <= 7; ++days)
    for (int to = 1; to <= 24; ++to) {
      const failure::Shift hours{days, to / 2, to, days == 7 ? 0 : to % 7};
      EXPECT_EQ(read_hours(hours_text(hours)), hours);
    }
}

TEST(Hours, TheUsualSpellingsMeanTheSame) {
  for (const char* text : {"8x5", "8X5", "5x8", "8/5", "Monday to Friday 9am-5pm", "Mon-Fri 9-17", "mon - fri, 09:00 - 17:00", "Mon–Fri 9–17"})
    EXPECT_EQ(read_hours(text), (failure::Shift{5, 9, 17})) << text;
}

TEST(Hours, WhatTheModelCannotHoldIsRefused) {
  for (const char* text : {"", "Mon-", "Mon-Fri", "S-Thu 9-17", "Mon-Fri 9-5", "Mon-Fri 8:30-17", "Mon-Fri 9-25", "Mon-Fri -17", "9x8"})
    EXPECT_FALSE(read_hours(text)) << text;
}

}  // namespace nines::scenarios::hours_test
