// A file that is given as a log may contain secrets. With CellQuoting::harmless, no message shows them.
#include "scenarios/reader/logs/log_quoting.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include "scenarios/reader/logs/incident_log.hpp"

namespace nines::scenarios::log_quoting_test {

using testing::HasSubstr;
using testing::Not;

std::string messages_about(const std::string& text, CellQuoting quoting) {
  IncidentColumns columns;
  columns.quoting = quoting;
  const auto log = read_log(text, "log", columns, SettingStyle::option);
  std::string all;
  for (const Error& one : log ? log->warnings : log.error()) all += one.what + '\n';
  return all;
}

TEST(LogQuoting, OnlyTimesAndShortWordsAreHarmless) {
  for (const std::string cell : {"soon", "2025-12-31T14:30:00.123+01:00", "12/31/2025 2:30 PM", ""})
    EXPECT_EQ(quoted_cell(cell, CellQuoting::harmless), '\'' + cell + '\'');
  for (const std::string cell : {"a=b", "user:secret", "{a}", "seventeen-letters"}) {
    EXPECT_EQ(quoted_cell(cell, CellQuoting::harmless), "'...'");
    EXPECT_EQ(quoted_cell(cell, CellQuoting::all), '\'' + cell + '\'');
  }
}

// Each form makes a message quote the cell "{0}".
TEST(LogQuoting, NoMessageShowsASecretInAnyCell) {
  const char* const forms[] = {"{0}\n1\n",
                               "{0},other\n1,2\n",
                               "start,end,element\n{0},2025-01-02,a\n",
                               "start,end,element\n1,2,a\n3,{0},a\n",
                               "start,duration,element\n2025-01-01,{0},a\n",
                               "start,end,element\n2025-01-01,2025-01-02,\"{0}, b\"\n",
                               R"({{"data": {{"resultType": "matrix", "result": [{{"metric": {{}}, "values": [[1, "{0}"]]}}]}}}})",
                               R"({{"data": {{"resultType": "matrix", "result": [{{"metric": {{"__name__": "{0}"}}, "values": [[1, "1"], [2, "1"]]}}]}}}})"};
  for (const char* form : forms)
    for (const char* secret : {"token=hunter2", "https://user:hunter2@example.org/", "it's-hunter2-and-more"}) {
      const std::string text = fmt::format(fmt::runtime(form), secret);
      EXPECT_THAT(messages_about(text, CellQuoting::all), HasSubstr("hunter2")) << text;
      EXPECT_THAT(messages_about(text, CellQuoting::harmless), Not(HasSubstr("hunter2"))) << text;
    }
}

TEST(LogQuoting, ANameStaysUsefulWithoutItsUrl) {
  const std::string text = "start,end,service\n2025-01-01,2025-01-02,Payments in Europe\n2025-01-03,2025-01-04,https://u:hunter2@a.org\n";
  const std::string messages = messages_about(text, CellQuoting::harmless);
  EXPECT_THAT(messages, HasSubstr("Payments in Europe (1), https... (1)"));
  EXPECT_THAT(messages, Not(HasSubstr("hunter2")));
}

}  // namespace nines::scenarios::log_quoting_test
