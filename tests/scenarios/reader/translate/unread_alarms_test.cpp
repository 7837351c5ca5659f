#include "scenarios/reader/translate/unread_alarms.hpp"

#include <gmock/gmock.h>

#include "analysis/report/detail/verdict.hpp"

namespace nines::scenarios::unread_alarms_test {

using analysis::Alarm;

Alarm alarm_with(const char* subject, const char* unread) {
  Scenario scenario;
  scenario.unread = {{{}, unread}};
  return unless_unread({Alarm::Kind::cannot_work, "a", "It stops.", {subject}}, scenario);
}

TEST(UnreadAlarms, AreConditionalAndNameTheSettingIfItConcernsTheirResource) {
  for (const auto& [subject, setting] : {std::pair("disk", "ZEEBE_BROKER_DATA_DISK_MONITORINGINTERVAL"),
                                         {"disk", "cleanup.policy"},
                                         {"quota", "--auto-compaction-mode"},
                                         {"one_replica", "the configuration inside the image"}}) {
    EXPECT_EQ(alarm_with(subject, setting).kind, Alarm::Kind::conditional) << setting;
    EXPECT_THAT(alarm_with(subject, setting).text, testing::HasSubstr(setting));
  }
}

TEST(UnreadAlarms, LeaveTheVerdictUndecided) { EXPECT_TRUE(analysis::verdict_of({}, {alarm_with("disk", "cleanup.policy")}).depends_on_unread()); }

TEST(UnreadAlarms, StayIfTheSettingConcernsAnotherResource) {
  EXPECT_EQ(alarm_with("disk", "zeebe.broker.threads.cpuThreadCount").kind, Alarm::Kind::cannot_work);
  EXPECT_EQ(alarm_with("memory_request", "ZEEBE_BROKER_EXPERIMENTAL_ROCKSDB_MEMORYLIMIT").text, "It stops.");
}

}  // namespace nines::scenarios::unread_alarms_test
