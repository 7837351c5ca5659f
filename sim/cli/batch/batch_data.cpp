#include "sim/cli/batch/batch_data.hpp"

#include <set>
#include <span>
#include <utility>

#include <nlohmann/json.hpp>

#include "analysis/export/run_reading.hpp"
#include "analysis/export/sweep_file.hpp"
#include "analysis/report/board/views.hpp"
#include "analysis/report/csv.hpp"
#include "analysis/stats/text.hpp"
#include "sim/commands/sweep/result.hpp"
#include "sim/run/source/stored_texts.hpp"

namespace nines::scenarios {
namespace {

std::string on_one_line(const nlohmann::ordered_json& json) { return json.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace); }

// The dimension `scenario`, with what a reader needs to tell the rows apart, and the metrics of all rows.
analysis::SweepShape shape_of_batch(const EachAnswer& answers) {
  analysis::SweepDimension along{"scenario", "the path of the scenario, or its name in the library", "", {}};
  along.also = {{"name", "the name in the scenario's metadata", "", {}},
                {"product", "the product that its clusters run", "", {}},
                {"commands", "the unit of its load and throughput", "", {}},
                {"status", "its verdict, not_judged or error", "", {}},
                {"error", "why it has no figures", "", {}},
                {"exit_code", "the exit code if it is run on its own", "1", {}}};
  analysis::SweepShape shape;
  std::set<std::pair<std::string, std::string>> known;
  answers([&](BatchAnswer&& answer) {
    along.labels.push_back(answer.path);
    const int code = static_cast<int>(answer.exit);
    auto column = along.also.begin();
    for (const std::string& label : {answer.from.scenario, answer.product, answer.commands, answer.status(), answer.error_said(), std::to_string(code)})
      (column++)->labels.push_back(label);
    along.also.back().numbers.push_back(code);
    for (const analysis::Metric& metric : answer.row.metrics)
      if (known.emplace(metric.name, metric.unit).second) shape.metrics.push_back({.name = metric.name, .unit = metric.unit});
  });
  shape.dimensions.push_back(std::move(along));
  return shape;
}

}  // namespace

std::string json_line(const BatchAnswer& answer) {
  using Json = nlohmann::ordered_json;
  Json errors = Json::array();
  for (const Error& error : answer.errors)
    errors.push_back({{"file", error.place.file}, {"line", error.place.line}, {"column", error.place.column}, {"message", error.what}});
  return on_one_line({{"scenario", answer.path},
                      {"status", answer.status()},
                      {"exit_code", static_cast<int>(answer.exit)},
                      {"product", answer.product},
                      {"commands", answer.commands},
                      {"error", answer.error_said()},
                      {"errors", std::move(errors)},
                      {"result", answer.json.empty() ? Json() : Json::parse(answer.json)}});
}

void write_batch_json(const BatchFiles& files, const BatchSummary& summary, const EachAnswer& answers, const TextSink& to) {
  const analysis::Provenance& from = summary.provenance();
  std::string head = on_one_line({{"schema_version", 1},
                                  {"tool", from.tool},
                                  {"version", from.version},
                                  {"build", from.build},
                                  {"command", from.command},
                                  {"title", from.answer},
                                  {"exit_code", static_cast<int>(summary.exit())},
                                  {"counts", summary.counts()},
                                  {"skipped", files.skipped},
                                  {"skipped_clusters", paths_of(files.skipped_clusters)}});
  head.back() = ',';
  to(head + "\"board\":" + json(summary.board()) + ",\"scenarios\":[");
  const char* separator = "\n";
  answers([&](BatchAnswer&& answer) { to(std::exchange(separator, ",\n") + json_line(answer)); });
  to("\n]}\n");
}

void write_batch_csv(const EachAnswer& answers, const TextSink& to) {
  to(std::string("scenario,name,product,commands,status,error,") + analysis::csv_columns_of_metrics);
  answers([&](BatchAnswer&& answer) {
    std::string keys, rows;
    for (const std::string& text : {answer.path, answer.from.scenario, answer.product, answer.commands, answer.status(), answer.error_said()})
      keys += analysis::csv_field(text) + ',';
    if (answer.row.metrics.empty()) answer.row.metrics.emplace_back();
    for (const analysis::Metric& metric : answer.row.metrics) rows += keys + analysis::csv_row(metric);
    to(rows);
  });
}

Result<void> write_batch_hdf5(const std::string& path, const BatchFiles& files, const BatchSummary& summary, const EachAnswer& answers) {
  auto file = analysis::SweepFile::create(path, shape_of_batch(answers));
  if (!file) return fail(std::move(file.error()));
  std::uint64_t point = 0;
  answers([&](BatchAnswer&& answer) { file->add(point++, stored_row(std::move(answer.row))); });
  analysis::Provenance from = summary.provenance();
  std::set<std::size_t> stored;  // Many scenarios may name the same large trace.
  for (const BatchFile& one : files.files) {
    if (one.parts.empty()) continue;
    from.attachments.push_back({one.path, files.texts[one.parts.front().second]});
    for (const auto& [name, index] : std::span(one.parts).subspan(1))
      if (stored.insert(index).second) from.attachments.push_back({one.path + ": " + name, files.texts[index]});
  }
  return file->finish(without_comments(std::move(from)), analysis::text_of_a_batch);
}

}  // namespace nines::scenarios
