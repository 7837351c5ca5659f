#include "sim/cli/own_output.hpp"

#include <algorithm>
#include <array>
#include <string_view>

#include <fnmatch.h>

#include <boost/algorithm/string/trim_all.hpp>
#include <fmt/format.h>

#include "analysis/export/file_checksum.hpp"
#include "analysis/export/run_reading.hpp"
#include "scenarios/reader/text/file_digest.hpp"
#include "scenarios/reader/text/files.hpp"

namespace nines::scenarios {
namespace {

constexpr std::string_view checksum_comment = "# With this checksum, nines notices edits and keeps a copy before it replaces the file: ";

// A file has the mark if its title matches, and if its text has all phrases in this order.
struct OutputMark {
  const char* title = "";                     // A pattern of the shell, without the '#' of a Markdown heading.
  std::array<std::string_view, 3> phrases{};  // A blank stands for any white space, and '^' for the beginning of the file.
};

// A new format or a new title needs a row here. tests/sim/cli/file_law_test.py finds a missing one.
constexpr OutputMark output_marks[] = {
    // JSON and JSON lines
    {"{", {R"(^{ "schema_version": 1, "tool": "nines",)"}},
    {R"({"schema_version":1,"tool":"nines",*)"},
    {R"({"format":"nines-film/*)"},
    {"{", {R"("title": "nines scenario, sweep or incident", "$defs")"}},
    {R"({"scenario":"*","metric":"*,"low":*,"method":*)"},
    {R"({"scenario":"*","status":"*","exit_code":*,"commands":*)"},
    {R"({"point":*,"axes":{*},"replications":*,"expectations":*)"},
    // CSV
    {"metric,value,low,high,unit,method,band_low,band_high"},
    {"design,metric,value,low,high,unit,method,band_low,band_high"},
    {"scenario,name,product,commands,status,error,metric,value,low,high,unit,method,band_low,band_high"},
    {"point,*metric,value,low,high,unit,method,band_low,band_high,replications,expectations"},
    {"category,what,quantity,unit,unit_price,unit_price_currency,*,source,source_title"},
    {"from_s,to_s,offered,accepted,completed,rejected_request_limit,*,client_retries"},
    {"from_s,predicted,observed"},
    {"design,fault,outcome,offered,completed,failed,longest_outage,recovery"},
    {"figure,unit,observed,predicted,low,high,as_bad"},
    // JUnit, GitHub's annotations, pages and diagrams
    {"<?xml *", {R"(?> <testsuites name="nines" )"}},
    {"::*title=nines%3A *"},
    {"<!doctype html>", {"script-src 'sha256-", R"(<script type="application/json" id="data">)"}},
    {"<!doctype html>", {R"(content="default-src 'none'; style-src 'unsafe-inline'")", "--predicted: ", "--observed: "}},
    {"flowchart LR", {R"(flowchart LR subgraph region0[")", R"(subgraph zone0[")"}},
    {"digraph architecture {", {"{ rankdir=LR; node [shape=box, fontname=sans];", "subgraph cluster_region0"}},
    // Text and Markdown
    {"*: [0-9]*", {" Verdict ", " seed ", "; stopped: "}},
    {"*: [0-9]*", {" Availability ", " Requests fail ", " Weak point "}},
    {"*", {"Compared with the reference architecture", "the downtime of the design minus its downtime with the one change"}},
    {"*: *", {"a month is 730 hours; price catalogue "}},
    {"*: *", {" this outage begins ", " 0.000 s "}},
    {"*: *", {" Log ", " requests, of which ", " waited over "}},
    {"*: the outages of *", {" Forecast ", " periods simulated)"}},
    {"[0-9]* scenario*", {" Downtime ", " Quorum loss ", " Verdict "}},
    {"Sweep: *", {"; fingerprint ", "; stopped: "}},
    {"Compared: *", {" Downtime ", " Quorum loss ", " fails "}},
    {"Advice for [0-9]*, from [0-9]* design*"},
    {"Incident '*' in *, simulated for *", {" Completed "}},
    {"* under the same fault, each simulated for *", {" Completed "}},
    {"Drill for *", {"Lost time", "the share of requests that fail or wait"}},
    {"The file format", {"`nines schema --format markdown` prints this page"}}};

// These outputs begin with a conclusion or a name, so the text that follows the title identifies them.
bool is_marked_by_title(const std::string& title, const std::string& text) {
  const auto begins = [&](std::string_view word) { return title.starts_with(word); };
  const auto has = [&](std::string_view phrase) { return text.find(phrase) != std::string::npos; };
  if (text.starts_with("^## " + title + " Decision paper: ")) return true;
  const std::string no_deviation = title + " The design follows the reference architecture.";
  // The Markdown of earlier releases ends with a line break.
  if (text == '^' + no_deviation || text == "^## " + no_deviation || text == "^## " + no_deviation + "<br>") return true;
  return (begins("Passed: ") || begins("Failed: ") || begins("Undecided: ")) &&
         (has("Before (BASE): ") || has(" unchanged.") || has("::notice title=nines%3A ") || has(" What must not get worse "));
}

bool has_phrases(std::string_view text, const OutputMark& mark) {
  std::size_t at = 0;
  for (const std::string_view phrase : mark.phrases) at = text.find(phrase, at);
  return at != std::string_view::npos;
}

// The first line. Some Markdown begins with the question, and then has a subheading with the first line of the text.
std::string title_of(const std::string& text) {
  const std::size_t first_end = std::min(text.find('\n'), text.size());
  const bool has_subheading = text.starts_with("## ") && text.compare(first_end, 6, "\n\n### ") == 0;
  const std::size_t begin = std::min(text.find_first_not_of("# ", has_subheading ? first_end + 2 : 0), text.size());
  return text.substr(begin, text.find('\n', begin) - begin);
}

bool has_output_mark(const std::string& text) {
  const std::string title = title_of(text);
  const std::string words = '^' + boost::algorithm::trim_fill_copy(text.substr(0, std::size_t{1} << 20), " ");
  const auto is_marked = [&](const OutputMark& mark) { return ::fnmatch(mark.title, title.c_str(), 0) == 0 && has_phrases(words, mark); };
  return is_marked_by_title(title, words) || std::ranges::any_of(output_marks, is_marked);
}

}  // namespace

std::string with_checksum(std::string text) {
  if (!text.ends_with('\n')) text += '\n';
  return fmt::format("{}{}{:.16}\n", text, checksum_comment, file_digest(text));
}

bool is_own_output(const std::string& path) {
  if (analysis::is_hdf5(path)) return analysis::checksum_of(path) == analysis::Checksum::right;
  constexpr std::size_t most_bytes = std::size_t{16} << 20;
  const ReadWatch no_input({});  // The guard of the outputs must not take this file for an input.
  const auto text = read_text(path, most_bytes);
  if (!text) return false;
  const std::size_t checksum = text->rfind(checksum_comment);
  if (checksum == std::string::npos) return text->empty() || has_output_mark(*text);
  return text->size() <= most_bytes && file_digest(*text) == file_digest(with_checksum(text->substr(0, checksum)));
}

}  // namespace nines::scenarios
