// Exports of eleven modelers from github.com/bpmn-miwg/bpmn-miwg-test-suite (commit bc9f858c, CC BY 3.0). The test needs a copy of that repository
// as bpmn-miwg/ below NINES_PEER_DATA. The expected counts were derived from the elements and flows of each file, without the reader.
#include <gtest/gtest.h>

#include "scenarios/reader/import/bpmn/bpmn.hpp"
#include "tests/real/peer_data.hpp"
#include "tests/scenarios/reader/schema/files.hpp"

namespace nines::scenarios {
namespace bpmn_published_test {

struct Export {
  const char *modeler, *diagram, *process;
  double tasks, records, rounds;
};

const Export exports[] = {
    // Task 1, the empty sub-process and task 2. The boundary event does not occur.
    {"Activiti Designer 5.14.1", "A.3.0", "", 3, 102, 7},
    // Assign and approve; then in half of the cases clarify, and otherwise transfer and archive.
    {"Bonita BPM 7.2.3", "C.1.1", "", 2 + (1 + 2) / 2.0, 69 + (26 + 35) / 2.0, 8},
    // Write, complete and approve once; then one task in parallel with two.
    {"SAP Signavio Process Manager 19.9.0", "C.7.0", "", 3 + 1 + 2, 151, 10.5},
    // Analyse; then replace, or an emergency repair that half of the time ends in a replacement, or one of two repairs.
    {"ARIS 10.2025.07", "C.3.0", "", 1 + (1 + 1.5 + 1) / 3, 53 + (22 + 53 + 31) / 3.0, 3.5 + 6.5 / 3},
    // Score and check; then two tasks to accept, or two to reject, or a called process and two tasks.
    {"bpmn.io (Camunda Modeler) 18.6.1", "C.9.0", "", 2 + (2 + 2 + 3) / 3.0, 62 + (32 + 32 + 77) / 3.0, 6.5},
    // One user task. Its timer and the three event sub-processes only wait.
    {"Trisotech Workflow Modeler 12.6.3", "C.9.2", "", 1, 60, 3.5},
    // Fetch and decide; then one task to refuse, or two to approve, or a manager's task and one of these two ways.
    {"OMNITRACKER BPMN 12.3", "C.8.0", "", 2 + (1 + 2 + 2.5) / 3, 60 + (19 + 32 + 48.5) / 3, 3 + 8.75 / 3},
    // An offer; then one of three events, followed by one task, one task, or request, hotel, flight, charge and confirm.
    {"MID Innovator 15.1.1.11026", "C.6.0", "", 1 + (1 + 1 + 5) / 3.0, 54 + (31 + 39 + 127) / 3.0, 7.5},
    // In parallel: two called processes or a global user task, and a user task with two sub-processes or a service task.
    {"Yaoqiang BPMN Editor 4.0", "B.1.0", "PROCESS_2", (2 + 1) / 2.0 + 1 + (2 + 1) / 2.0, 177 + 15 / 2.0, 8.75 + 2 / 2.0},
    // Browse, add and pay. Half of the payments end with an error, and the others are followed by one task.
    {"Modelio 3.5", "C.2.0", "WFP-Page_1-3", 3 + 0.5, 127, 7.5},
    // Task 3 splits without a gateway into two sub-processes with one task each, and task 5 follows one of them.
    {"iGrafx FlowCharter 2013 15.1.1.1580", "A.4.0", "", 1 + 2 + 1, 132, 7.5},
};

TEST(PublishedBpmn, ExportsOfElevenModelersGiveTheCountsOfTheirDiagrams) {
  const auto folder = real::peer_data("bpmn-miwg");
  if (!folder) GTEST_SKIP() << "NINES_PEER_DATA names no folder with bpmn-miwg/";
  for (const Export& file : exports) {
    SCOPED_TRACE(file.modeler);
    const auto path = *folder / file.modeler / (std::string(file.diagram) + "-export.bpmn");
    const auto counts = count_process({{path.filename(), text_of(path)}}, {.process = file.process});
    ASSERT_TRUE(counts) << lines(counts.error());
    EXPECT_NEAR(counts->tasks, file.tasks, 1e-9);
    EXPECT_NEAR(counts->records, file.records, 1e-9);
    EXPECT_NEAR(counts->rounds, file.rounds, 1e-9);
  }
}

}  // namespace bpmn_published_test
}  // namespace nines::scenarios
