// BPMN files as people save them, files that are no BPMN, and files that try to misuse the reader.
#include <fstream>

#include "tests/analysis/export/folder.hpp"
#include "tests/scenarios/reader/import/bpmn_diagrams.hpp"

namespace nines::scenarios::diagrams {
namespace bpmn_reader_test {

using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

std::string named(const std::string& name) { return definitions(element("process", "p", ends() + flows("start end"), "name='" + name + "'")); }

std::string replaced(const std::string& text, char old, const std::string& instead) {
  std::string out;
  for (const char c : text) out += c == old ? instead : std::string(1, c);
  return out;
}

TEST(BpmnReader, ReadsAFileAsPeopleSaveIt) {
  const auto declared = [](const std::string& encoding) { return "<?xml version='1.0' encoding='" + encoding + "'?>\n"; };
  const std::string utf8 = named("Prüfung"), latin1 = named(replaced("Pr_fung", '_', "\xFC"));
  std::string little = "\xFF\xFE", big = "\xFE\xFF";
  for (const char c : declared("UTF-8") + latin1) {
    little += {c, '\0'};
    big += {'\0', c};
  }
  for (const std::string& text : {utf8, "\xEF\xBB\xBF" + utf8, replaced(utf8, '\n', "\r\n"), "\n" + declared("UTF-8") + utf8, little, big,
                                  declared("ISO-8859-1") + latin1, declared("ISO-8859-1") + utf8, latin1}) {
    EXPECT_EQ(counted(text).name, "Prüfung");
    EXPECT_EQ(counted(text).records, 36);
  }
  EXPECT_EQ(counted(declared("windows-1252") + named("5 \x80")).name, "5 €");
}

TEST(BpmnReader, AcceptsAnyPrefixAndEventsThatAreDefinedElsewhere) {
  const ProcessCounts counts = counted(R"(
    <m:definitions xmlns:m="http://www.omg.org/spec/BPMN/20100524/MODEL">
      <m:process id="p">
        <m:startEvent id="start"/>
        <m:intermediateCatchEvent id="wait"><m:eventDefinitionRef>tns:day</m:eventDefinitionRef></m:intermediateCatchEvent>
        <m:sequenceFlow sourceRef="start" targetRef="wait"/>
      </m:process>
      <m:timerEventDefinition id="day"/>
    </m:definitions>)");
  EXPECT_EQ(counts.rounds, 2.5);
}

TEST(BpmnReader, SaysWhatAFileIsIfItIsNoBpmn) {
  EXPECT_EQ(errors_of(" \n"), "a.bpmn:0:0: the file is empty; expected a process in BPMN 2.0 XML, as a modeler saves or exports it\n");
  EXPECT_THAT(errors_of("name: order\n"), HasSubstr("this is not XML"));
  EXPECT_THAT(errors_of(R"({"components": []})"), HasSubstr("this is a form in JSON"));
  EXPECT_THAT(errors_of(std::string("\x89PNG\r\n\x1A\n\0\0", 10)), HasSubstr("this is a binary file"));
  EXPECT_THAT(errors_of("PK\x03\x04"), HasSubstr("this is a ZIP archive"));
  EXPECT_THAT(errors_of("<?xml version='1.0'?>\n <svg/>"), StartsWith("a.bpmn:2:2: this is an SVG picture"));
  EXPECT_THAT(errors_of("<!DOCTYPE html><html><br></html>"), HasSubstr("this is a web page"));
  EXPECT_THAT(errors_of("<definitions xmlns='https://www.omg.org/spec/DMN/20191111/MODEL/'/>"), HasSubstr("this is a DMN decision"));
  EXPECT_THAT(errors_of("<project/>"), HasSubstr("the root element is 'project' instead of 'definitions'"));
  EXPECT_THAT(errors_of(definitions(process("p", ""))), StartsWith("a.bpmn:1:1: the file has no process with tasks or events"));
  EXPECT_EQ(count_process({{"a", ""}, {"b", named("b")}, {"c", "<svg/>"}}).error().size(), 2u);
  EXPECT_FALSE(count_process({}));
}

TEST(BpmnReader, ReportsWhereTheXmlIsBroken) {
  const std::string broken = order("  <task id=a/>\n"), whole = order("");
  EXPECT_THAT(errors_of(broken), StartsWith("a.bpmn:5:12: not valid XML"));
  EXPECT_EQ(errors_of(replaced(broken, '\n', "\r\n")), errors_of(broken));
  EXPECT_THAT(errors_of(whole.substr(0, whole.find("</process>"))), HasSubstr("the file ends too early"));
}

TEST(BpmnReader, ReadsNoExternalEntityAndNoDtd) {
  const analysis::test::Folder folder;
  std::ofstream(folder / "tasks.xml") << tasks("a b");
  std::ofstream(folder / "names.dtd") << "<!ENTITY name 'leaked'>";
  const std::string body = definitions(element("process", "p", tasks("own") + "&tasks;", "name='&name;'"));
  const std::string entity = "<!ENTITY tasks SYSTEM 'file://" + folder / "tasks.xml" + "'>", dtd = "SYSTEM 'file://" + folder / "names.dtd" + "'";
  for (const std::string& doctype : {"[" + entity + "]", dtd, "[<!ENTITY % names " + dtd + "> %names;]"}) {
    std::string text = "<!DOCTYPE definitions " + doctype + ">";
    const ProcessCounts counts = counted(text += body);
    EXPECT_EQ(counts.tasks, 1);
    EXPECT_EQ(counts.name, "&name;");
  }
}

TEST(BpmnReader, ExpandsNoEntityBomb) {
  std::string text = "<!DOCTYPE definitions [<!ENTITY e0 'ha'>";
  for (int i = 1; i <= 30; ++i)
    text += "<!ENTITY e" + std::to_string(i) + " '" + replaced("xxxxxxxxxx", 'x', "&e" + std::to_string(i - 1) + ";") + "'>";
  EXPECT_EQ(counted(text + "]>" + named("&e30;")).name, "&e30;");
}

TEST(BpmnReader, ShowsNamesShortAndWithoutControlCodes) {
  const std::string name = "&#27;[2J" + std::string(1000, 'x');
  EXPECT_EQ(counted(named(name)).name, "?[2J" + std::string(53, 'x') + "...");
  const std::string error = errors_of(named(name), {.shares = {{"\x1B[2J" + name, 1}}});
  EXPECT_THAT(error, Not(HasSubstr("\x1B")));
  EXPECT_LT(error.size(), 250u);
}

TEST(BpmnReader, CountsDeeplyNestedSubProcesses) {
  const std::string levels(2000, 'x');
  EXPECT_EQ(tasks_of(definitions(process("p", replaced(levels, 'x', "<subProcess>") + tasks("a") + replaced(levels, 'x', "</subProcess>")))), 1);
}

TEST(BpmnReader, CountsEachCalledProcessOnlyOnce) {
  const auto doubling = [](int levels) {
    std::string text;
    for (int i = 0; i < levels; ++i)
      text += process("p" + std::to_string(i), replaced("xx", 'x', "<callActivity calledElement='p" + std::to_string(i + 1) + "'/>"));
    return definitions(text);
  };
  EXPECT_EQ(tasks_of(doubling(30)), 1 << 30);
  EXPECT_THAT(errors_of(doubling(60)), HasSubstr("more than a trillion records"));
}

}  // namespace bpmn_reader_test
}  // namespace nines::scenarios::diagrams
