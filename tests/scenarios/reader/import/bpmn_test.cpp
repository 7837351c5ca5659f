// The counts of BPMN processes, element by element.
#include "scenarios/reader/import/bpmn/bpmn.hpp"

#include "scenarios/reader/schema/writes.hpp"
#include "tests/scenarios/reader/import/bpmn_diagrams.hpp"

namespace nines::scenarios::diagrams {
namespace bpmn_test {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr double exact = 1e-9;
const std::string timer = "<timerEventDefinition/>", message = "<messageEventDefinition/>",
                  condition = "<conditionExpression>=x</conditionExpression>";
const std::string for_each_item = "<multiInstanceLoopCharacteristics/>";

std::string zeebe(const std::string& extension) { return "<extensionElements><zeebe:" + extension + "/></extensionElements>"; }
std::string call(const std::string& id, const std::string& called, const std::string& more = "") {
  return element("callActivity", id, zeebe("calledElement processId='" + called + "'") + more);
}
std::string only(const std::string& x) { return order(x + flows("start x end")); }

TEST(Bpmn, AStraightProcessWritesWhatTasksPerInstanceGives) {
  std::string ids;
  for (int n = 0; n <= 12; ++n) {
    const ProcessCounts counts = counted(order(tasks(ids) + flows("start " + ids + "end")));
    const InstanceWrites writes = writes_of({.tasks = static_cast<double>(n)});
    EXPECT_EQ(counts.name, "order");
    EXPECT_EQ(counts.tasks, n);
    EXPECT_EQ(counts.records, writes.records);
    EXPECT_EQ(counts.appends, writes.appends);
    EXPECT_EQ(counts.rounds, writes.appends / 2);
    EXPECT_THAT(counts.assumptions, IsEmpty());
    ids += "t" + std::to_string(n) + " ";
  }
}

TEST(Bpmn, EachElementAddsItsRecordsAndRounds) {
  const auto added = [](const std::string& x) {
    const ProcessCounts counts = counted(only(x));
    return std::vector{counts.tasks, counts.records - 37, counts.rounds - 1.5};
  };
  EXPECT_THAT(added(element("sendTask", "x")), ElementsAre(1, 12, 1.5));
  EXPECT_THAT(added(element("task", "x")), ElementsAre(1, 12, 1.5));
  EXPECT_THAT(added(element("userTask", "x")), ElementsAre(1, 15, 2));
  EXPECT_THAT(added(element("receiveTask", "x")), ElementsAre(1, 19, 1));
  EXPECT_THAT(added(element("businessRuleTask", "x", zeebe("calledDecision"))), ElementsAre(1, 9, 0));
  EXPECT_THAT(added(element("businessRuleTask", "x", zeebe("taskDefinition"))), ElementsAre(1, 12, 1.5));
  EXPECT_THAT(added(element("scriptTask", "x", zeebe("script"))), ElementsAre(1, 6, 0));
  EXPECT_THAT(added(element("intermediateCatchEvent", "x", message)), ElementsAre(0, 19, 1));
  EXPECT_THAT(added(element("intermediateCatchEvent", "x", timer)), ElementsAre(0, 11, 1));
  EXPECT_THAT(added(element("intermediateThrowEvent", "x", message)), ElementsAre(0, 12, 1.5));
  EXPECT_THAT(added(choices("x")), ElementsAre(0, 6, 0));
  EXPECT_THAT(added(tasks("x") + boundary("late", "x", timer)), ElementsAre(1, 12 + 2, 1.5));
  EXPECT_THAT(added(element("subProcess", "x", ends("2") + flows("start2 end2"))), ElementsAre(0, 17 + 1, 0));
  EXPECT_THAT(added(call("x", "other")), ElementsAre(1, 23 + 2 + 12, 1.5));
}

TEST(Bpmn, BranchesAreEquallyLikelyUnlessTheyHaveShares) {
  const std::string text = order(choices("g") + tasks("a b c d e f") + flows("start g a f end, g b c f, g d e end"));
  EXPECT_NEAR(tasks_of(text), (2 + 3 + 2) / 3.0, exact);
  EXPECT_THAT(counted(text).assumptions, ElementsAre("the branches of 1 gateway are equally likely"));
  EXPECT_NEAR(tasks_of(text, {{"g-b", 0.8}}), 0.8 * 3 + 0.2 * 2, exact);
  EXPECT_NEAR(tasks_of(text, {{"g-a", 0.33}, {"g-b", 0.33}, {"g-d", 0.33}}), 7 / 3.0, exact);
  EXPECT_THAT(counted(text, {.shares = {{"g-a", 0.5}, {"g-b", 0.1}}}).assumptions, IsEmpty());
}

TEST(Bpmn, AParallelJoinFiresOnce) {
  const std::string forks = each("parallelGateway", "fork join");
  EXPECT_EQ(tasks_of(order(forks + tasks("a b c d") + flows("start fork a join d end, fork b c join, fork join"))), 4);
  // Half of the instances leave one branch before the join.
  EXPECT_EQ(tasks_of(order(forks + choices("g") + tasks("a d") + flows("start fork a join d end, fork g join, g end"))), 1.5);
}

TEST(Bpmn, AParallelJoinOfAlternativesIsReadAsAMerge) {
  EXPECT_EQ(tasks_of(order(choices("g") + each("parallelGateway", "join") + tasks("a b c") + flows("start g a join c end, g b join"))), 2);
}

TEST(Bpmn, AnInclusiveJoinFiresOnceForAnyCombination) {
  const std::string rest = each("inclusiveGateway", "join") + tasks("a b c") + flows("start or, a join c end, b join") + flow("or", "a", condition);
  const std::string text = order(element("inclusiveGateway", "or") + rest + flow("or", "b", condition));
  EXPECT_NEAR(tasks_of(text), (1 + 1 + 2) / 3.0 + 1, exact);
  EXPECT_THAT(counted(text).assumptions, ElementsAre("all combinations of the branches of 1 inclusive split are equally likely"));
  EXPECT_NEAR(tasks_of(text, {{"or-a", 0.9}, {"or-b", 0.7}}), 2.6, exact);
  EXPECT_NEAR(tasks_of(order(element("inclusiveGateway", "or") + rest + flow("or", "b"))), 2.5, exact);
  EXPECT_NEAR(tasks_of(order(element("inclusiveGateway", "or", "", "default='or-b'") + rest + flow("or", "b")), {{"or-a", 0.9}}), 2, exact);
}

TEST(Bpmn, AnEventBasedGatewayTakesOneEventAndAwaitsAll) {
  const ProcessCounts counts = counted(order(element("eventBasedGateway", "g") + element("intermediateCatchEvent", "paid", message) +
                                             element("intermediateCatchEvent", "late", timer) + flows("start g paid end, g late end")));
  EXPECT_EQ(counts.records, 35 + 3 + 6 + 2 + (19 + 11) / 2);
  EXPECT_EQ(counts.rounds, 2.5);
}

TEST(Bpmn, FlowsSplitAndMergeWithoutGateways) {
  EXPECT_EQ(tasks_of(order(tasks("a b c d") + flows("start a b d end, a c d"))), 5);  // Both tokens run d.
  EXPECT_EQ(tasks_of(order(tasks("a b c d") + flows("start a, b d end, c d") + flow("a", "b", condition) + flow("a", "c", condition))), 3);
}

TEST(Bpmn, ALoopRunsOnceUnlessItHasAShare) {
  const std::string text = order(choices("g") + tasks("a b") + flows("start a g b end, g a"));
  EXPECT_EQ(tasks_of(text), 2);
  EXPECT_THAT(counted(text).assumptions, ElementsAre("1 loop runs once"));
  EXPECT_NEAR(tasks_of(text, {{"g-a", 0.75}}), 4 + 1, exact);
  EXPECT_NEAR(tasks_of(text, {{"g-b", 0.25}}), 4 + 1, exact);
  EXPECT_THAT(counted(text, {.shares = {{"g-a", 0.75}}}).assumptions, IsEmpty());
  EXPECT_NEAR(tasks_of(order(tasks("a b") + flows("start a b end, a a")), {{"a-a", 0.5}}), 2 + 1, exact);
}

TEST(Bpmn, TheBodyOfALoopRunsOnceAlsoIfTheTestComesFirst) {
  const std::string text = order(choices("g") + tasks("a b c") + flows("start g a b g c end"));
  EXPECT_EQ(tasks_of(text), 3);
  EXPECT_NEAR(tasks_of(text, {{"g-a", 0.8}}), 4 * 2 + 1, exact);
  EXPECT_NEAR(tasks_of(text, {{"b-g", 0.8}}), 4 * 2 + 1, exact);  // Any flow of the branch can have the share.
  EXPECT_EQ(tasks_of(text, {{"g-c", 1}}), 1);
}

TEST(Bpmn, NestedLoopsMultiply) {
  const std::string text = order(choices("inner outer") + tasks("a b") + flows("start a b inner outer end, inner b, outer a"));
  EXPECT_THAT(counted(text).assumptions, ElementsAre("2 loops run once"));
  EXPECT_NEAR(tasks_of(text, {{"inner-b", 0.5}, {"outer-a", 0.9}}), 10 + 20, exact);
  const std::string in_a_body = order(choices("inner outer") + tasks("a b") + flows("start outer a inner b outer end, inner a"));
  EXPECT_EQ(tasks_of(in_a_body), 2);
  EXPECT_NEAR(tasks_of(in_a_body, {{"inner-a", 0.5}}), 2 + 1, exact);
}

TEST(Bpmn, LoopsInsideAndAroundParallelBranchesKeepTheJoinRight) {
  const std::string text = order(each("parallelGateway", "fork join") + choices("inner outer") + tasks("a b c") +
                                 flows("start fork a inner join c outer end, fork b join, inner a, outer fork"));
  EXPECT_NEAR(tasks_of(text, {{"inner-a", 0.75}, {"outer-fork", 0.5}}), 2 * (4 + 1 + 1), exact);
}

TEST(Bpmn, ALoopWithASecondEntryHasTheMeanOfItsMarkovChain) {
  // b = 1 + 0.9 b, and a = 0.5 + 0.9 b.
  const std::string text = order(choices("g h") + tasks("a b") + flows("start g a b h end, g b, h a"));
  EXPECT_NEAR(tasks_of(text, {{"h-a", 0.9}}), 10 + 9.5, 1e-6);
  EXPECT_EQ(tasks_of(text), 1.5);
}

TEST(Bpmn, ALoopThatNeverEndsIsAnError) {
  EXPECT_EQ(errors_of(order(tasks("a b") + flows("start a b a"))),
            "a.bpmn:5:1: the loop at 'a' never ends; it needs a gateway with a flow that leaves it\n");
  EXPECT_THAT(errors_of(order(choices("g") + tasks("a") + flows("start a g end, g a")), {.shares = {{"g-a", 1}}}),
              HasSubstr("the loop at 'a' never ends with these shares"));
}

TEST(Bpmn, ABoundaryEventCanEndALoop) {
  const std::string text = order(tasks("wait remind") + boundary("paid", "wait", message) + flows("start wait remind wait, paid end"));
  EXPECT_EQ(tasks_of(text), 2);
  EXPECT_NEAR(tasks_of(text, {{"paid", 0.25}}), 4 + 3, exact);
}

TEST(Bpmn, BoundaryEventsOccurOnlyWithAShare) {
  const std::string text = order(tasks("a b c d e") + boundary("late", "a", timer) + boundary("remind", "a", timer, "cancelActivity='false'") +
                                 flows("start a b end, late c d end, remind e end"));
  EXPECT_EQ(tasks_of(text), 2);
  EXPECT_THAT(counted(text).assumptions, ElementsAre("2 boundary events never occur"));
  EXPECT_NEAR(tasks_of(text, {{"late", 0.1}}), 1 + 0.9 + 0.1 * 2, exact);
  EXPECT_NEAR(tasks_of(text, {{"remind", 0.5}}), 2.5, exact);
}

TEST(Bpmn, AnErrorThatTheDiagramThrowsReachesItsHandler) {
  const auto error = [](const std::string& id) { return "<errorEventDefinition errorRef='" + id + "'/>"; };
  const std::string risky = element("subProcess", "s", ends("2") + choices("g") + element("endEvent", "no", error("e")) + flows("start2 g end2, g no"));
  const std::string rest = risky + tasks("a b c d") + flows("start s a end");
  EXPECT_EQ(tasks_of(order(rest + boundary("x", "s", error("other")) + boundary("y", "s", error("e")) + flows("x b end, y c d end"))), 0.5 + 1);
  EXPECT_EQ(tasks_of(order(rest + boundary("y", "s", error("e")) + flows("y c s"))), 1 + 0.5);  // The retry is a loop without a share.
  const std::string handler = element("startEvent", "caught", error("e")) + tasks("h i j") + flows("caught h i j");
  EXPECT_EQ(tasks_of(order(rest + element("subProcess", "handler", handler, "triggeredByEvent='true'"))), 0.5 + 1.5);
}

TEST(Bpmn, EventSubProcessesAndCompensationsRunOnlyWithAShare) {
  const std::string cancel = element("startEvent", "cancelled", message) + tasks("b c") + flows("cancelled b c");
  const std::string text =
      only(tasks("x") + element("subProcess", "cancel", cancel, "triggeredByEvent='true'") + boundary("undo", "x", "<compensateEventDefinition/>") +
           element("serviceTask", "refund", "", "isForCompensation='true'") + "<association sourceRef='undo' targetRef='refund'/>");
  EXPECT_THAT(counted(text).assumptions, ElementsAre("1 boundary event never occurs", "1 event sub-process never runs"));
  EXPECT_EQ(tasks_of(text, {{"cancel", 0.25}}), 1.5);
  EXPECT_EQ(tasks_of(text, {{"cancelled", 0.25}, {"undo", 0.5}}), 2);
}

TEST(Bpmn, MultiInstanceAndLoopActivitiesRepeat) {
  const auto times = [](const std::string& n) {
    return only(element("serviceTask", "x", "<multiInstanceLoopCharacteristics><loopCardinality>" + n + "</loopCardinality></multiInstanceLoopCharacteristics>"));
  };
  EXPECT_EQ(counted(times("5")).records, 37 + 7 + 5 * (12 + 2));
  EXPECT_EQ(tasks_of(times(" ${5} ")), 5);
  EXPECT_THAT(counted(times("${n}")).assumptions, ElementsAre("1 multi-instance activity runs once"));
  EXPECT_EQ(counted(times("5"), {.repeats = {{"x", 2.5}}}).tasks, 2.5);
  EXPECT_THAT(errors_of(times(std::string(400, '9'))), HasSubstr("more than a trillion records"));
  const std::string loop = only(element("serviceTask", "x", "<standardLoopCharacteristics/>"));
  EXPECT_THAT(counted(loop).assumptions, ElementsAre("1 loop runs once"));
  EXPECT_EQ(counted(loop, {.repeats = {{"x", 3}}}).records, 37 + 3 * 12);
}

TEST(Bpmn, LinkEventsContinueAPath) {
  const std::string link = "<linkEventDefinition name='page 2'/>";
  EXPECT_EQ(tasks_of(order(tasks("a b") + element("intermediateThrowEvent", "out", link) + element("intermediateCatchEvent", "in", link) + flows("start a out, in b end"))),
            2);
}

TEST(Bpmn, CallsAreResolvedAmongTheFiles) {
  const ProcessFile child{"ship.bpmn", definitions(process("ship", ends() + tasks("a b") + flows("start a b end")))};
  const ProcessFile parent{"order.bpmn", order(call("x", "ship") + element("callActivity", "y", "", "calledElement='ns:ship'") + flows("start x y end"))};
  const ProcessCounts counts = count_process({child, parent}).value();
  EXPECT_EQ(counts.name, "order");
  EXPECT_EQ(counts.tasks, 4);
  EXPECT_THAT(counts.assumptions, IsEmpty());
  EXPECT_EQ(count_process({child, parent}, {.process = "ship"}).value().tasks, 2);
  EXPECT_THAT(counted(parent.text).assumptions, ElementsAre("the called process 'ship' is not given and counts as one task"));
  EXPECT_THAT(counted(only(call("x", "order"))).assumptions, ElementsAre("the recursive call of 'order' counts as one task"));
}

TEST(Bpmn, TheFirstExecutablePoolIsCounted) {
  const std::string text = definitions("<collaboration><participant name='Shop' processRef='shop'/><participant name='Bank'/></collaboration>" +
                                       element("process", "customer", tasks("a")) + process("shop", tasks("b c")));
  EXPECT_EQ(counted(text).name, "Shop");
  EXPECT_THAT(counted(text).assumptions, ElementsAre("1 other process is not counted"));
  EXPECT_EQ(counted(text, {.process = "customer"}).tasks, 1);
  EXPECT_EQ(errors_of(text, {.process = "Shp"}), "a.bpmn:0:0: there is no process 'Shp'; did you mean 'Shop'?\n");
}

TEST(Bpmn, AProcessMayHaveNoStartEventOrSeveral) {
  EXPECT_EQ(counted(definitions(process("p", tasks("a b") + each("endEvent", "end") + flows("a b end")))).records, 36 + 2 * 13);
  const std::string two = order(each("startEvent", "mail") + tasks("a b") + flows("start a end, mail b a"));
  EXPECT_EQ(tasks_of(two), 1.5);
  EXPECT_EQ(tasks_of(two, {{"mail", 0.25}}), 1.25);
}

TEST(Bpmn, TheGapsOfASketchAreReported) {
  EXPECT_THAT(counted(order(each("task", "a b") + each("subProcess", "s") + flows("start a s end, a nowhere"))).assumptions,
              ElementsAre("1 task without a type counts as a service task", "1 empty sub-process counts as one task",
                          "1 sequence flow lacks a source or a target and is ignored", "1 element is not connected to a start and is not counted"));
}

TEST(Bpmn, RulesNameElementsByIdOrByName) {
  const std::string text = order(choices("g h") + tasks("a") + flows("start g, a h end") + flow("g", "a", "", "name='needs&#10;approval'") +
                                 flow("g", "end", "", "name='no'") + flow("h", "a", "", "name='no'"));
  const auto refusal = [&](const std::string& name, double share) { return errors_of(text, {.shares = {{name, share}}}); };
  EXPECT_EQ(tasks_of(text, {{"needs approval", 0.25}}), 0.25);
  EXPECT_EQ(refusal("needs aproval", 0.5),
            "a.bpmn:2:1: the process 'order' has no sequence flow or boundary event 'needs aproval'; did you mean 'needs approval'?\n");
  EXPECT_THAT(refusal("no", 0.5), HasSubstr("'no' is the name of 2 elements; write an id instead, such as 'g-end' or 'h-a'"));
  EXPECT_THAT(refusal("start-g", 0.5), HasSubstr("'start-g' is not a branch of a decision"));
  EXPECT_THAT(refusal("g-a", 80), HasSubstr("the share of 'g-a' is 80; expected a number from 0 to 1"));
  EXPECT_THAT(errors_of(text, {.shares = {{"g-a", 0.5}, {"needs approval", 0.6}}}), HasSubstr("already has another number"));
  EXPECT_THAT(errors_of(text, {.repeats = {{"a", 2}}}), HasSubstr("has no multi-instance or loop activity 'a'; there are none"));
  EXPECT_EQ(errors_of(text, {.shares = {{"g-a", 0.7}, {"g-end", 0.6}}}),
            "a.bpmn:5:1: the shares of the branches of 'g' add up to 1.3; expected at most 1\n");
  EXPECT_THAT(errors_of(text, {.shares = {{"g-a", 0.2}, {"g-end", 0.6}}}), HasSubstr("add up to 0.8; expected 1"));
}

// The path that Camunda's "realistic" load test takes through bankCustomerComplaintDisputeHandling.bpmn (camunda/camunda, commit b5ba463f), drawn anew.
// An instance has about 150 jobs (zeebe-chaos, 2026-08-06) and writes 6,900 records (2026-06-18, read off a chart). No count was fitted to it.
TEST(Bpmn, CamundasRealisticLoadTestIsMetWithinAQuarter) {
  const std::string documents = ends("2") + tasks("request extract") + each("receiveTask", "receive") + boundary("daily", "receive", timer) +
                                flows("start2 request receive extract end2");
  const std::string vendor = for_each_item + ends("4") + tasks("proof info") + each("eventBasedGateway", "wait") +
                             element("intermediateCatchEvent", "approved", message) + element("intermediateCatchEvent", "declined", message) +
                             element("intermediateCatchEvent", "late", timer) +
                             flows("start4 proof info wait approved end4, wait declined, wait late");
  const std::string fraud = ends("3") + element("subProcess", "vendor", vendor) + each("businessRuleTask", "rate") + choices("sure") +
                            flows("start3 vendor rate sure end3");
  const std::string bank = ends() + element("subProcess", "documents", documents) + element("subProcess", "fraud", fraud) + choices("merge outcome") +
                           call("credit", "refund", for_each_item) + tasks("inform") + flows("start documents fraud merge outcome credit inform end");
  const ProcessCounts counts = counted(definitions(process("bank", bank) + process("refund", ends() + tasks("pay") + flows("start pay end"))),
                                       {.shares = {{"wait-approved", 1}}, .repeats = {{"vendor", 50}, {"credit", 50}}});
  EXPECT_EQ(counts.tasks, 155);
  EXPECT_NEAR(counts.records, 6900, 6900 / 4.0);
}

}  // namespace bpmn_test
}  // namespace nines::scenarios::diagrams
