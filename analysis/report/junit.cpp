#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/report/gate.hpp"
#include "models/base/characters.hpp"

namespace nines::analysis {
namespace {

// XML 1.0, section 2.2, but for the discouraged ones among the controls.
bool is_character(std::uint32_t point) {
  if (point < 0x20) return point == '\t' || point == '\n' || point == '\r';
  return !(point >= 0x7f && point < 0xa0) && point != 0xfffe && point != 0xffff;
}

// For text and for attributes. Control characters are dropped, what is no UTF-8 becomes U+FFFD: a report that nobody can read says nothing.
std::string xml(std::string_view text) {
  std::string out;
  for (std::size_t at = 0; at < text.size();) {
    const auto [point, length] = first_character(text.substr(at));
    if (length == 0) {
      out += "\xef\xbf\xbd";
      ++at;
      continue;
    }
    switch (point) {
      case '&': out += "&amp;"; break;
      case '<': out += "&lt;"; break;
      case '>': out += "&gt;"; break;
      case '"': out += "&quot;"; break;
      case '\'': out += "&apos;"; break;
      case '\n': out += "&#10;"; break;
      case '\r': out += "&#13;"; break;
      case '\t': out += "&#9;"; break;
      default:
        if (is_character(point)) out += text.substr(at, length);
    }
    at += length;
  }
  return out;
}

std::string attribute(const char* name, std::string_view value) { return std::string(" ") + name + "=\"" + xml(value) + '"'; }

struct Suite {
  std::string name;
  std::vector<const Gate*> gates;
  std::size_t count(Verdict verdict) const {
    return static_cast<std::size_t>(
        std::count_if(gates.begin(), gates.end(), [&](const Gate* gate) { return gate->counts && gate->verdict == verdict; }));
  }
  std::size_t skipped() const {
    return static_cast<std::size_t>(std::count_if(gates.begin(), gates.end(), [](const Gate* gate) { return !gate->counts; }));
  }
};

std::vector<Suite> suites_of(const std::vector<Gate>& gates, const Provenance& from) {
  std::vector<Suite> suites;
  std::map<std::string, std::size_t> numbers;
  for (const Gate& gate : gates) {
    const std::string& name = gate.suite.empty() ? from.scenario : gate.suite;
    const auto [number, is_new] = numbers.try_emplace(name, suites.size());
    if (is_new) suites.push_back({name, {}});
    suites[number->second].gates.push_back(&gate);
  }
  if (suites.empty()) suites.push_back({from.scenario, {}});
  return suites;
}

std::string totals(std::size_t tests, std::size_t failures, std::size_t errors, std::size_t skipped) {
  return attribute("tests", std::to_string(tests)) + attribute("failures", std::to_string(failures)) + attribute("errors", std::to_string(errors)) +
         (skipped > 0 ? attribute("skipped", std::to_string(skipped)) : "");
}

void add(std::string& out, const Gate& gate, const std::string& suite) {
  out += "    <testcase" + attribute("classname", suite) + attribute("name", gate.text);
  if (!gate.place.file.empty()) {
    out += attribute("file", gate.place.file);
    if (gate.place.line > 0) out += attribute("line", std::to_string(gate.place.line));
  }
  std::string details;
  for (const std::string& detail : gate.details) details += '\n' + detail;
  if (gate.verdict == Verdict::passed) {
    out += ">\n      <system-out>" + xml(gate.because + details) + "</system-out>\n    </testcase>\n";
    return;
  }
  if (!gate.counts) {
    out += ">\n      <skipped" + attribute("message", gate.because) + "/>\n    </testcase>\n";
    return;
  }
  const std::string element = gate.verdict == Verdict::failed ? "failure" : "error";
  const char* type = gate.kind == Gate::Kind::error ? "invalid" : gate.verdict == Verdict::failed ? "failed" : "undecided";
  std::string text = gate.text + ": " + gate.because + details;
  if (!gate.place.file.empty())
    text += "\nat " + gate.place.file + (gate.place.line > 0 ? ':' + std::to_string(gate.place.line) + ':' + std::to_string(gate.place.column) : "");
  out += ">\n      <" + element + attribute("type", type) + attribute("message", gate.because) + '>' + xml(text) + "</" + element +
         ">\n    </testcase>\n";
}

}  // namespace

std::string junit(const std::vector<Gate>& gates, const Provenance& from) { return junit(gates, from, {}); }

std::string junit(const std::vector<Gate>& gates, const Provenance& from, const std::map<std::string, Provenance>& of_suites) {
  const std::vector<Suite> suites = suites_of(gates, from);
  std::size_t failures = 0, errors = 0, skipped = 0;
  for (const Suite& suite : suites) {
    failures += suite.count(Verdict::failed);
    errors += suite.count(Verdict::undecided);
    skipped += suite.skipped();
  }
  std::string out = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites" + attribute("name", from.tool) +
                    totals(gates.size(), failures, errors, skipped) + ">\n";
  for (const Suite& suite : suites) {
    out += "  <testsuite" + attribute("name", suite.name) +
           totals(suite.gates.size(), suite.count(Verdict::failed), suite.count(Verdict::undecided), suite.skipped()) + ">\n";
    out += "    <properties>\n";
    const auto property = [&](const char* name, const std::string& value) {
      if (!value.empty()) out += "      <property" + attribute("name", name) + attribute("value", value) + "/>\n";
    };
    const Provenance& own = of_suites.contains(suite.name) ? of_suites.at(suite.name) : from;
    property("answer", own.answer);
    property("version", own.version);
    property("seed", std::to_string(own.seed));
    property("fingerprint", own.fingerprint);
    property("command", own.command);
    property("stop_reason", own.stop_reason);
    out += "    </properties>\n";
    for (const Gate* gate : suite.gates) add(out, *gate, suite.name);
    out += "  </testsuite>\n";
  }
  return out + "</testsuites>\n";
}

}  // namespace nines::analysis
