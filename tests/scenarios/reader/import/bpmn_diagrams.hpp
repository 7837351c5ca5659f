// Short notations for BPMN diagrams in tests.
#pragma once

#include <sstream>
#include <string>

#include <gmock/gmock.h>

#include "scenarios/reader/import/bpmn/bpmn.hpp"

namespace nines::scenarios::diagrams {

inline std::string element(const std::string& tag, const std::string& id, const std::string& content = "", const std::string& attributes = "") {
  return "<" + tag + " id='" + id + "' " + attributes + ">" + content + "</" + tag + ">\n";
}

// One element for each word of `ids`.
inline std::string each(const std::string& tag, const std::string& ids) {
  std::istringstream words(ids);
  std::string text;
  for (std::string id; words >> id;) text += element(tag, id);
  return text;
}
inline std::string tasks(const std::string& ids) { return each("serviceTask", ids); }
inline std::string choices(const std::string& ids) { return each("exclusiveGateway", ids); }

inline std::string flow(const std::string& from, const std::string& to, const std::string& content = "", const std::string& attributes = "") {
  return element("sequenceFlow", from + "-" + to, content, "sourceRef='" + from + "' targetRef='" + to + "' " + attributes);
}

// "a b c, b d" stands for the flows a-b, b-c and b-d, which have these ids.
inline std::string flows(const std::string& paths) {
  std::istringstream words(paths);
  std::string text, from;
  for (std::string to; words >> to;) {
    const bool is_last = to.back() == ',';
    if (is_last) to.pop_back();
    if (!from.empty()) text += flow(from, to);
    from = is_last ? "" : to;
  }
  return text;
}

// A start event and an end event. Their ids are "start" and "end", followed by `suffix`.
inline std::string ends(const std::string& suffix = "") { return element("startEvent", "start" + suffix) + element("endEvent", "end" + suffix); }

inline std::string boundary(const std::string& id, const std::string& host, const std::string& definition, const std::string& attributes = "") {
  return element("boundaryEvent", id, definition, "attachedToRef='" + host + "' " + attributes);
}

inline std::string process(const std::string& id, const std::string& content) {
  return element("process", id, "\n" + content, "isExecutable='true'");
}
inline std::string definitions(const std::string& content) {
  return "<definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL' xmlns:zeebe='http://camunda.org/schema/zeebe/1.0'>\n" + content +
         "</definitions>\n";
}
// A file with the process "order", which has the events of ends().
inline std::string order(const std::string& content) { return definitions(process("order", ends() + content)); }

// One line for each error. It is empty if the file can be counted.
inline std::string errors_of(const std::string& text, const ProcessRules& rules = {}) {
  const auto counts = count_process({{"a.bpmn", text}}, rules);
  std::string out;
  if (!counts)
    for (const Error& error : counts.error())
      out += error.place.file + ":" + std::to_string(error.place.line) + ":" + std::to_string(error.place.column) + ": " + error.what + "\n";
  return out;
}

inline ProcessCounts counted(const std::string& text, const ProcessRules& rules = {}) {
  const auto counts = count_process({{"a.bpmn", text}}, rules);
  if (!counts) ADD_FAILURE() << errors_of(text, rules);
  return counts.value_or(ProcessCounts{});
}

inline double tasks_of(const std::string& text, const std::vector<std::pair<std::string, double>>& shares = {}) {
  return counted(text, {.shares = shares}).tasks;
}

}  // namespace nines::scenarios::diagrams
