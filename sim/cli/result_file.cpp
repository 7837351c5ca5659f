#include "sim/cli/result_file.hpp"

#include <exception>
#include <utility>

#include <nlohmann/json.hpp>

#include "analysis/export/run_reading.hpp"
#include "analysis/export/stored_values.hpp"
#include "analysis/export/stored_wording.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/text/files.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/cli/output.hpp"
#include "sim/cli/recall.hpp"
#include "sim/run/source/from.hpp"

namespace nines::scenarios {
namespace {

using Json = nlohmann::ordered_json;

analysis::Alarm alarm_of_json(analysis::Alarm::Kind kind, const Json& alarm) {
  const std::string text = alarm.value("text", "");
  const Wording parts = alarm.contains("fact") ? analysis::stored_wording(text, alarm.value("fact", text), alarm.value("summary", text))
                                               : wording_of_old_alarm(kind, text);
  return analysis::Alarm{kind, alarm.value("cluster", ""), parts, alarm.value("subjects", std::vector<std::string>())};
}
constexpr std::size_t most_bytes = std::size_t{64} << 20;

ResultFile of_hdf5(const std::string& operand, analysis::RunReading run, const Catalogs& catalogs) {
  ResultFile out;
  Arguments typed;
  typed.command = Command::run;
  typed.operands = {operand};
  bool simulated_from_the_first = false;
  if (const auto again = recalled(typed, run)) {
    simulated_from_the_first = again->method.value_or(Method::simulate) == Method::simulate && !again->only_replication;
    // The scenario keeps the name of its original file, so that messages point to this file.
    if (auto loaded = load(again->recorded_operand, catalogs, again->settings, Wanted::scenario, again->scenario_text, again->attachments))
      out.loaded = std::move(*loaded);
  }
  out.side = {{run.provenance.scenario, std::move(run.metrics)}, operand};
  out.side.horizon_s = run.horizon_s;
  out.side.seed = run.provenance.seed;
  out.side.alarms = std::move(run.alarms);
  out.side.knows_alarms = !run.provenance.build.empty();  // Versions that store their build also store their alarms.
  if (out.loaded) {
    const world::Options world = to_world(out.loaded->scenario);
    out.side.signature = signature_of(out.loaded->scenario, world);
  }
  for (auto& cluster : run.clusters)
    if (simulated_from_the_first && !cluster.down_s.empty())
      out.side.series.push_back({std::move(cluster.name), std::move(cluster.down_s), std::move(cluster.beside_s)});
  out.provenance = std::move(run.provenance);
  return out;
}

std::optional<double> number(const Json& metric, const char* key) {
  const auto found = metric.find(key);
  return found != metric.end() && found->is_number() ? std::optional<double>(found->get<double>()) : std::nullopt;
}

ResultFile of_json(const std::string& operand, const Json& answer) {
  ResultFile out;
  out.side.operand = operand;
  out.provenance.version = answer.value("version", "");
  out.provenance.build = answer.value("build", "");
  out.provenance.scenario = out.side.name = answer.at("scenario").at("name").get<std::string>();
  out.provenance.seed = out.side.seed = answer.at("seed").get<std::uint64_t>();
  if (answer.at("fingerprint").is_string()) out.provenance.fingerprint = answer.at("fingerprint").get<std::string>();
  for (const auto& [name, metric] : answer.at("metrics").items()) {
    analysis::Metric read{.name = name,
                          .value = number(metric, "value"),
                          .low = number(metric, "low"),
                          .high = number(metric, "high"),
                          .unit = metric.at("unit").get<std::string>(),
                          .method = metric.at("method").get<std::string>()};
    read.band_low = number(metric, "band_low");
    read.band_high = number(metric, "band_high");
    read.origin = analysis::origin_of(metric.value("origin", "")).value_or(analysis::Origin::unknown);
    if (const Json binding = metric.value("binding", Json()); binding.is_object())
      if (const auto resource = analysis::resource_of(binding.value("resource", ""))) read.binding = {*resource, binding.value("place", "")};
    read.detail = metric.value("detail", "");
    analysis::migrate(read);
    read.exact = analysis::reads_as_exact(read);
    out.side.metrics.push_back(std::move(read));
  }
  analysis::recognize_clusters(out.side.metrics);
  for (const Json& alarm : answer.value("alarms", Json::array()))
    if (const auto kind = alarm.is_object() ? analysis::alarm_kind_of(alarm.value("kind", "")) : std::nullopt)
      out.side.alarms.push_back(alarm_of_json(*kind, alarm));
  out.side.knows_alarms = answer.contains("alarms");
  for (const Json& cluster : answer.value("clusters", Json::array())) out.side.stored_loads.push_back(cluster.value("load", 0.0));
  for (const Json& line : answer.value("expect", Json::array())) {
    const std::string word = line.value("verdict", "");
    using enum analysis::Verdict;
    out.side.stored_verdicts.push_back({line.value("text", ""),
                                        word == "passed"   ? passed
                                        : word == "failed" ? failed
                                                           : undecided,
                                        line.value("because", "")});
  }
  return out;
}

}  // namespace

Result<std::optional<ResultFile>> read_result(const std::string& operand, const Catalogs& catalogs) {
  if (analysis::is_hdf5(operand)) {
    auto run = analysis::read_run(operand);
    if (!run) return fail(std::move(run.error()));
    return of_hdf5(operand, std::move(*run), catalogs);
  }
  if (format_of_extension(operand) != Format::json) return std::nullopt;
  const auto text = read_text(operand, most_bytes);
  if (!text) return fail(text.error());
  if (text->find("\"tool\"") == std::string::npos && Json::accept(*text)) return std::nullopt;  // A large file needs no tree.
  try {
    const Json answer = Json::parse(*text);
    // A scenario may also be written in JSON, which is valid YAML. It is not a result.
    if (!answer.is_object() || !answer.contains("metrics") || answer.value("tool", "") != "nines") return std::nullopt;
    return of_json(operand, answer);
  } catch (const std::exception& error) {
    if (is_deployment_file({operand, *text}, catalogs)) return std::nullopt;  // For example several lists of kubectl, or a file in UTF-16.
    // The library's messages quote the file, which may hold secrets.
    const auto* broken = dynamic_cast<const Json::parse_error*>(&error);
    const std::string why = broken != nullptr ? "not valid JSON at byte " + std::to_string(broken->byte) : "a value is missing or wrong";
    return fail(Place{}, "cannot read " + operand + ": it is not a result of nines run --format json (" + why + ")");
  }
}

}  // namespace nines::scenarios
