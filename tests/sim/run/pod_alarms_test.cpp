// The alarms for hasty updates and for data without a volume.
#include "sim/run/figures/pod_alarms.hpp"

#include <gmock/gmock.h>

#include "scenarios/reader/translate/translate.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios::pod_alarms_test {

using testing::ElementsAre;
using testing::IsEmpty;

std::vector<std::string> subjects(const std::vector<Setting>& settings) {
  const auto source = Source::open("etcd-three-zones", settings);
  if (!source) throw std::runtime_error(source.error().errors.front().what);
  std::vector<std::string> all;
  for (const analysis::Alarm& alarm : pod_alarms(source->scenario(), to_world(source->scenario()))) all.push_back(alarm.subjects.at(0));
  return all;
}

TEST(PodAlarms, AnUpdateMustOutlastTheStart) {
  EXPECT_THAT(subjects({{"cluster.start.readyWhen", "running"}}), ElementsAre("readiness"));
  EXPECT_THAT(subjects({{"cluster.start.readyWhen", "running"}, {"cluster.start.readyAfter", "1min"}}), IsEmpty());
  EXPECT_THAT(subjects({{"cluster.start.readyAfter", "0s"}}), IsEmpty());
}

TEST(PodAlarms, AnEmptyMemberNeedsLongerToJoin) {
  const Setting in_pods{"topology.nodePools.members.disk.lifetime", "pod"};
  EXPECT_THAT(subjects({in_pods}), ElementsAre("lifetime"));
  EXPECT_THAT(subjects({in_pods, {"cluster.start.readyWhen", "running"}, {"cluster.start.readyAfter", "1min"}}),
              ElementsAre("lifetime", "readiness"));
}

}  // namespace nines::scenarios::pod_alarms_test
