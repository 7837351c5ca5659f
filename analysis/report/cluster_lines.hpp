// The words after each label of an answer, for one cluster. run, explain, advise and compare share them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/report/short_answer.hpp"

namespace nines::analysis {

// What a design's places are called.
struct PlaceWords {
  const char* zone = "zone";
  const char* region = "region";
};
inline constexpr PlaceWords own_places{"hall", "site"};  // In the user's own data centres.

// The metrics of one cluster, among those of a whole answer.
struct ClusterFigures {
  const Metrics* metrics = nullptr;
  std::string prefix;  // "orders."; empty if the answer has only one cluster.
  Subject::Cluster cluster{};
  PlaceWords places{};

  // Null for a withheld metric too, so that no sentence is built on it.
  const Metric* find(std::string_view name) const {
    const Metric* metric = analysis::find(*metrics, prefix + std::string(name));
    return metric != nullptr && is_withheld(*metric) ? nullptr : metric;
  }
  std::optional<double> value(std::string_view name) const {
    const Metric* metric = find(name);
    return metric == nullptr ? std::nullopt : metric->value;
  }
};

// Each function returns a line without words if the metrics do not have its figure.
AnswerLine availability_line(const ClusterFigures& figures);               // "99.989 %: 56 min of downtime a year (range 40 min to 130 min)"
AnswerLine requests_line(const ClusterFigures& figures);                   // "99.991 % succeed at the first attempt"
AnswerLine availability_and_requests_line(const ClusterFigures& figures);  // Both in one line.
AnswerLine quorum_loss_line(const ClusterFigures& figures);                // "0.9 per year, 46 min on average"
AnswerLine layout_line(const ClusterFigures& figures);                     // Empty unless the layout needs pinning or is the scheduler's.
enum class Limits : std::uint8_t { said, unsaid };                         // What limits the throughput, and what it assumes.
// "268 instances/s, 240 after a zone fails; 100 needed"
AnswerLine throughput_line(const ClusterFigures& figures, Limits limits = Limits::said);
std::string brief_throughput_words(const ClusterFigures& figures);  // "266 instances/s when healthy (100 needed)"
bool says_what_zone_stops(const ClusterFigures& figures);           // Whether those words name the partitions that a zone outage stops.
// What stops with a zone although the quorums remain: "the secondary storage and login".
AnswerLine zone_takes_line(const ClusterFigures& figures);
AnswerLine region_takes_line(const ClusterFigures& figures);
AnswerLine extrapolation_line(const ClusterFigures& figures);
AnswerLine site_loss_line(const ClusterFigures& figures);  // "the region is destroyed about once in 500 years. All data is lost, ..."
// "RTO 38 min and RPO 5 min if a region is destroyed; not covered: ...".
AnswerLine recovery_line(const ClusterFigures& figures);
AnswerLine retention_line(const ClusterFigures& figures);  // Whether the backups reach back before a mistake.
std::string lost_work_said(double seconds);                // "up to 5 min of data lost"; infinite: "all data lost".
// Whether the requirements name an RTO or an RPO. Answers then have recovery_line() in place of site_loss_line().
bool requires_recovery(const std::vector<Expectation>& requirements);

// Losses of acknowledged writes: "once in 270 years, from all causes".
AnswerLine data_loss_line(const ClusterFigures& figures);
AnswerLine causes_line(const ClusterFigures& figures, std::size_t most_causes);  // "operator errors (23 %) and lost regions (21 %)"

std::string service_level_words(double level, double missed_share);  // "99.95 % in 98 % of months"
std::string recovery_words(double seconds);                          // "recovery takes 4 days"

std::string frequency_said(double per_year);                                   // "0.88 per year", "once in 40 years"
std::string tolerated_said(double failures, const Subject::Cluster& cluster);  // "1 failed broker"

// Appends the line if it has words.
void add_line(AnswerLine line, std::vector<AnswerLine>& lines);

}  // namespace nines::analysis
