// Tests that texts of users only appear in messages, and cannot send commands to a terminal or a CI system.
#include "models/base/characters.hpp"

#include <gtest/gtest.h>

namespace nines {
namespace characters_test {

TEST(Characters, AreDecodedFromValidUtf8) {
  EXPECT_EQ(first_character("a").code, U'a');
  EXPECT_EQ(first_character("\xe5\x81\x9c").code, U'\u505c');
  EXPECT_EQ(first_character("\xf0\x9f\x94\xa5").length, 4u);
  for (const char* wrong : {"", "\x80", "\xc0\xaf", "\xe5\x81", "\xed\xa0\x80", "\xf5\x80\x80\x80"})
    EXPECT_EQ(first_character(wrong).length, 0u) << wrong;
}

TEST(Characters, ATextStaysAsItIs) {
  for (const char* text : {"", "Überlast", "停电", "Отключение", "👩‍🚒 🔥", "a: 1", "fe80::1 and ::1", "see #12 [x]"}) {
    EXPECT_EQ(safe_line(text), text);
    EXPECT_EQ(safe_lines(text), text);
  }
  EXPECT_EQ(safe_lines("a\n\tb\n"), "a\n\tb\n");
}

TEST(Characters, NoTextSendsACommand) {
  EXPECT_EQ(safe_line("a\n::error::b"), "a?::error::b") << "in one line it is no command";
  EXPECT_EQ(safe_line("\x1b[2J\x7f\xc2\x9b"
                      "1m\r\xff"),
            "?[2J??1m??");
  EXPECT_EQ(safe_line("::error file=x::b"), "?:error file=x::b");
  EXPECT_EQ(safe_line(" \xe3\x80\x80::error::b", ' '), " \xe3\x80\x80 :error::b") << "GitHub ignores white space in front";
  EXPECT_EQ(safe_line("x ##[error]b ##vso[task.setvariable]c"), "x #?[error]b #?vso[task.setvariable]c");
  EXPECT_EQ(safe_line("\xe2\x80\xae"
                      "abc"),
            "?abc")
      << "a mark that reverses the text behind it";
  EXPECT_EQ(safe_lines("a\n\t::error::b\n"), "a\n\t?:error::b\n");
}

TEST(Characters, NoLineOfAFinishedTextBeginsWithTwoColons) {
  EXPECT_EQ(without_commands("::a\nb ::c\n  ::d::e\r::f\n:::"), "?:a\nb ::c\n  ?:d::e\r?:f\n?::");
}

}  // namespace characters_test
}  // namespace nines
