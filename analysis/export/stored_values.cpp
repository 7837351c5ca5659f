#include "analysis/export/stored_values.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <sstream>
#include <string_view>

#include <boost/algorithm/hex.hpp>

#include "analysis/export/stored_wording.hpp"
#include "models/base/characters.hpp"

namespace nines::analysis {
namespace {

void write_attachments(LabelledFile& file, const std::vector<Provenance::Attachment>& attachments) {
  std::vector<std::string> names, encodings, texts;
  for (const Provenance::Attachment& one : attachments) {
    const bool is_text = valid_utf8(one.text) == one.text;  // HDF5 strings cannot hold a file in UTF-16 or Latin-1.
    names.push_back(one.name);
    encodings.emplace_back(is_text ? "utf-8" : "hex");
    texts.push_back(is_text ? one.text : boost::algorithm::hex(one.text));
  }
  file.group("attached_files");
  file.attributes("attached_files", {{"title", std::string("the other files that the result was made from")}});
  file.coordinate({"attached_files/name", {}, "the name by which the file is referred to", "", {}}, names);
  file.variable({"attached_files/encoding", {"name"}, "utf-8, or hex for other bytes", "", {}}, encodings);
  file.variable({"attached_files/text", {"name"}, "content of the file", "", {}}, texts);
}

std::vector<Provenance::Attachment> read_attachments(hdf5::Reader& reader) {
  std::vector<Provenance::Attachment> all;
  if (!reader.has("attached_files/name")) return all;
  const auto names = reader.texts("attached_files/name");
  reader.expect_long_texts();
  const auto encodings = reader.texts("attached_files/encoding", names.size()), texts = reader.texts("attached_files/text", names.size());
  try {
    for (std::size_t i = 0; i < names.size(); ++i) all.push_back({names[i], encodings[i] == "hex" ? boost::algorithm::unhex(texts[i]) : texts[i]});
  } catch (const boost::algorithm::hex_decode_error&) {
    reader.lack("attached_files/text");
  }
  return all;
}

}  // namespace

void write_inputs(LabelledFile& file, const Provenance& from) {
  Attributes attributes;
  if (!from.command.empty()) attributes.push_back({"command", from.command});
  if (from.assumptions) attributes.push_back({"assumptions", *from.assumptions});
  if (!from.build.empty()) attributes.push_back({"build", from.build});
  file.attributes("/", attributes);
  if (!from.attachments.empty()) write_attachments(file, from.attachments);
}

Provenance read_inputs(hdf5::Reader& reader) {
  Provenance from;
  from.scenario = reader.text("scenario");
  from.scenario_text = reader.text("scenario_text");
  from.seed = reader.whole("seed");
  from.command = reader.optional_text("command").value_or("");
  const std::string source = reader.text("source");  // "nines 0.1.0"
  from.version = source.substr(std::min(source.size(), source.find(' ') + 1));
  from.build = reader.optional_text("build").value_or("");
  from.attachments = read_attachments(reader);
  return from;
}

Provenance read_provenance(hdf5::Reader& reader) {
  Provenance from = read_inputs(reader);
  from.scenario_hash = reader.text("scenario_hash");
  from.fingerprint = reader.text("fingerprint");
  from.stop_reason = reader.text("stop_reason");
  from.replications = reader.whole("replications");
  from.years = reader.number("simulated_years");
  return from;
}

void write_alarms(LabelledFile& file, const std::string& group, const std::vector<Alarm>& alarms) {
  std::vector<std::string> kinds, clusters, texts, facts, summaries, subjects;
  for (const Alarm& alarm : alarms) {
    kinds.emplace_back(key_of(alarm.kind));
    clusters.push_back(alarm.cluster);
    texts.push_back(alarm.text);
    facts.push_back(alarm.text.fact);
    summaries.push_back(alarm.text.summary);
    std::string& words = subjects.emplace_back();
    for (const std::string& subject : alarm.subjects) words += (words.empty() ? "" : " ") + subject;
  }
  file.attributes(group, {{"title", std::string("alarms to read before you rely on the figures")}});
  file.dimension(group + "/alarm", alarms.size());
  file.variable({group + "/kind", {"alarm"}, "kind of the alarm", "", {}}, kinds);
  file.variable({group + "/cluster", {"alarm"}, "name of the cluster; empty for the whole scenario", "", {}}, clusters);
  file.variable({group + "/text", {"alarm"}, "the alarm as a sentence", "", {}}, texts);
  file.variable({group + "/fact", {"alarm"}, "the text without its hints on options and keys", "", {}}, facts);
  file.variable({group + "/summary", {"alarm"}, "the part of the fact that a verdict quotes", "", {}}, summaries);
  file.variable({group + "/subjects", {"alarm"}, "keys that tell alarms of one kind apart, separated by spaces", "", {}}, subjects);
}

std::vector<Alarm> read_alarms(hdf5::Reader& reader, const std::string& group) {
  std::vector<Alarm> all;
  if (!reader.has(group + "/kind")) return all;
  const auto kinds = reader.texts(group + "/kind");
  const auto clusters = reader.texts(group + "/cluster", kinds.size()), texts = reader.texts(group + "/text", kinds.size());
  const auto subjects = reader.has(group + "/subjects") ? reader.texts(group + "/subjects", kinds.size()) : std::vector<std::string>(kinds.size());
  const bool has_parts = reader.has(group + "/fact");
  const auto parts_called = [&](const char* name) { return has_parts ? reader.texts(group + name, kinds.size()) : texts; };
  const auto facts = parts_called("/fact"), summaries = parts_called("/summary");
  for (std::size_t i = 0; i < kinds.size(); ++i) {
    const auto kind = alarm_kind_of(kinds[i]);
    if (!kind) {
      reader.lack(group + "/kind");
      continue;
    }
    const Wording parts = has_parts ? stored_wording(texts[i], facts[i], summaries[i]) : wording_of_old_alarm(*kind, texts[i]);
    std::istringstream words(subjects[i]);
    all.push_back({*kind, clusters[i], parts, {std::istream_iterator<std::string>(words), {}}});
  }
  return all;
}

void migrate(Metric& metric) {
  // The words of these releases, in the order of workload::Resource.
  constexpr std::array resources{"partition thread",  "CPU",     "fsync",    "disk IOPS", "disk throughput", "network", "replication window",
                                 "secondary storage", "workers", "no leader"};
  if (metric.origin != Origin::unknown) return;
  const std::string_view method = metric.method;
  if (method.starts_with("exact")) metric.origin = Origin::calculated;
  if (method.starts_with("quorums exact")) metric.origin = Origin::combined;
  const std::size_t end = method.find(" binds");  // "CPU of brokers-0 binds, then ..."
  if (end == std::string_view::npos) return;
  const std::size_t of = std::min(end, method.find(" of "));
  const auto found = std::find(resources.begin(), resources.end(), method.substr(0, of));
  if (found == resources.end()) return;
  metric.binding = {static_cast<workload::Resource>(found - resources.begin()), std::string(of < end ? method.substr(of + 4, end - of - 4) : "")};
}

}  // namespace nines::analysis
