#include "analysis/export/stored_wording.hpp"
#include "sim/server/tried_text.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <string_view>

#include <nlohmann/json.hpp>

#include "sim/server/json_text.hpp"

namespace nines::scenarios {
namespace {

using Json = nlohmann::ordered_json;

Json optional_json(const std::optional<double>& value) { return value ? Json(*value) : Json(); }
std::optional<double> optional_at(const Json& list, std::size_t i) {
  return list.at(i).is_null() ? std::nullopt : std::optional(list.at(i).get<double>());
}
std::string text_at(const Json& list, std::size_t i) { return list.at(i).get<std::string>(); }

// A number beyond `last` counts as `last`.
template <class Enum>
Enum enum_at(const Json& list, std::size_t i, Enum last) {
  return static_cast<Enum>(std::clamp(list.at(i).get<int>(), 0, static_cast<int>(last)));
}

// A point has the kind, the fact and the summary of an alarm. A browser may still keep points of earlier releases, which have no summary.
analysis::Alarm tried_alarm(const Json& list) {
  const analysis::Alarm::Kind kind = analysis::alarm_kind_of(text_at(list, 0)).value_or(analysis::Alarm::Kind::warning);
  const std::string fact = text_at(list, 1);
  return analysis::Alarm{kind, {}, list.size() > 2 ? analysis::stored_wording(fact, fact, text_at(list, 2)) : wording_of_old_alarm(kind, fact)};
}

// `losses` has an element for each loss of the scorecard.
void add_loss_metrics(const Json& losses, analysis::Metrics& metrics) {
  const auto add = [&](const std::string& name, std::optional<double> value, bool is_lower_bound, const std::string& detail) {
    metrics.push_back({.name = name, .value = value, .low = value.value_or(0), .high = is_lower_bound ? std::nullopt : value, .unit = "s", .method = {}});
    metrics.back().detail = detail;
  };
  std::size_t next = 0;
  for (const analysis::ScoreRow& row : analysis::score_rows()) {
    if (!row.loss) continue;
    if (next == losses.size() && !row.is_protection) break;  // Release 0.4.0 saved no row for systemic faults.
    const Json& one = losses.at(next++);
    add(row.loss->per_year, 0, false, {});
    if (one.is_null()) continue;
    add(row.metric, one.at(0).get<double>(), one.at(3).get<bool>(), {});
    add(row.loss->share, one.at(1).get<double>(), false, {});
    add(row.loss->data, optional_at(one, 2), false, text_at(one, 4));
  }
}

// Release 0.4.0 wrote only the first five elements, which do not decide a mark.
std::optional<analysis::LossOutcome> tried_loss_from(const Json& one) {
  if (one.size() <= 5) return std::nullopt;
  return analysis::LossOutcome{.seconds = one.at(0).get<double>(),
                               .share = one.at(1).get<double>(),
                               .lost_s = optional_at(one, 2).value_or(HUGE_VAL),
                               .is_lower_bound = one.at(3).get<bool>(),
                               .cause = text_at(one, 5),
                               .reason = text_at(one, 4),
                               .worker_wait_s = optional_at(one, 7).value_or(0),
                               .ends_early = one.at(6).get<bool>()};
}

Json tried_row_json(const TriedRow& row) {
  Json targets = Json::array();
  for (const analysis::board::Target& one : row.terms.targets) targets.push_back({one.metric, one.value, one.is_minimum});
  const bool has_own_places = std::string_view(row.terms.places.zone) == analysis::own_places.zone;
  return Json::array({targets, has_own_places, row.terms.commands, row.terms.load_per_s, row.terms.is_systemic_assumed, row.verdict, row.remark,
                      row.is_ruled_out, optional_json(row.tested_per_s)});
}

TriedRow tried_row_from(const Json& all) {
  TriedRow row{.verdict = text_at(all, 5), .remark = text_at(all, 6), .is_ruled_out = all.at(7).get<bool>(), .tested_per_s = optional_at(all, 8)};
  for (const Json& one : all.at(0)) row.terms.targets.push_back({text_at(one, 0), one.at(1).get<double>(), one.at(2).get<bool>()});
  if (all.at(1).get<bool>()) row.terms.places = analysis::own_places;
  row.terms.commands = text_at(all, 2);
  row.terms.load_per_s = all.at(3).get<double>();
  row.terms.is_systemic_assumed = all.at(4).get<bool>();
  return row;
}

TriedDesign tried_from(const Json& all) {
  TriedDesign point{.scenario = text_at(all, 0), .parts = {}, .row = {}, .commands = text_at(all, 6), .bill_lacks = text_at(all, 7), .broker = text_at(all, 9)};
  point.product = text_at(all, 10);
  point.load = text_at(all, 11);
  point.dollar = all.at(12).get<double>();
  point.row.expectations = enum_at(all, 1, analysis::SweepVerdict::undecided);
  for (const Json& part : all.at(2)) point.parts.push_back({text_at(part, 0), text_at(part, 1)});
  for (const Json& one : all.at(3))
    point.row.metrics.push_back({.name = text_at(one, 0),
                                 .value = optional_at(one, 2),
                                 .low = optional_at(one, 3),
                                 .high = optional_at(one, 4),
                                 .unit = text_at(one, 1),
                                 .method = {},
                                 .exact = one.at(7).get<bool>(),
                                 .band_low = optional_at(one, 5),
                                 .band_high = optional_at(one, 6),
                                 .origin = analysis::origin_of(text_at(one, 8)).value_or(analysis::Origin::unknown)});
  add_loss_metrics(all.at(8), point.row.metrics);
  for (const Json& one : all.at(8)) point.losses.push_back(tried_loss_from(one));
  if (all.size() > 13) point.board = tried_row_from(all.at(13));
  for (const Json& one : all.at(4)) point.row.alarms.push_back(tried_alarm(one));
  for (const Json& one : all.at(5))
    point.row.limits.push_back({enum_at(one, 0, DesignLimit::Kind::peak), text_at(one, 1), one.at(2).get<bool>(), one.at(3).get<double>(), text_at(one, 4)});
  return point;
}

}  // namespace

std::string tried_text(const TriedDesign& point) {
  Json parts = Json::array(), metrics = Json::array(), alarms = Json::array(), limits = Json::array();
  for (const NamePart& part : point.parts) parts.push_back({part.field, part.words});
  for (const analysis::Metric& one : point.row.metrics)
    metrics.push_back({one.name, one.unit, optional_json(one.value), optional_json(one.low), optional_json(one.high), optional_json(one.band_low),
                       optional_json(one.band_high), one.exact, std::string(key_of(one.origin))});
  for (const analysis::Alarm& alarm : point.row.alarms) alarms.push_back({std::string(key_of(alarm.kind)), alarm.text.fact, alarm.text.summary});
  for (const DesignLimit& one : point.row.limits) limits.push_back({static_cast<int>(one.kind), one.metric, one.is_minimum, one.value, one.currency});
  Json losses = Json::array();
  for (const std::optional<analysis::LossOutcome>& one : point.losses)  // JSON has null for an infinite number.
    losses.push_back(one ? Json::array({one->seconds, one->share, one->lost_s, one->is_lower_bound, one->reason, one->cause, one->ends_early, one->worker_wait_s})
                         : Json());
  const Json all = Json::array({point.scenario, static_cast<int>(point.row.expectations), parts, metrics, alarms, limits, point.commands,
                                point.bill_lacks, losses, point.broker, point.product, point.load, point.dollar, tried_row_json(point.board)});
  return json_text(all);
}

std::optional<TriedDesign> read_tried(const std::string& text) {
  try {
    return tried_from(Json::parse(text));
  } catch (const Json::exception&) {
    return std::nullopt;
  }
}

}  // namespace nines::scenarios
