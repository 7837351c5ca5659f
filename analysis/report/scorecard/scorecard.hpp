// The scorecard of a design: a figure for each of score_rows(), in words. It needs only metrics, so stored results have one too.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/report/detail/verdict.hpp"
#include "analysis/report/scorecard/rows.hpp"

namespace nines::analysis {

inline constexpr const char* not_recorded = "not recorded";  // A result of an earlier release, or of a search, lacks the figure.

// The cause of a wait that a few clients exceed, in Metric::detail. Its range does not show this, because elections give ranges too.
inline constexpr std::string_view cause_with_late_dials = "keep-alive and late dials";

// In Metric::detail of the share of a loss: clients are served again while the fault still lasts.
inline constexpr std::string_view ends_before_the_fault = "ends before the fault";

// What one loss does.
struct LossOutcome {
  double seconds = 0, share = 0;
  double lost_s = 0;  // Of the latest work. Infinite: all data.
  double per_year = 0;
  bool is_lower_bound = false;  // Of `seconds`.
  std::string cause{};          // The name of a FailureCause.
  std::string reason{};         // Why all data are lost: "no backup".
  double worker_wait_s = 0, worker_share = 0;
  bool may_workers_wait_longer = false;
  bool ends_early = false;     // Clients are served again while the fault still lasts. Earlier releases did not record this.
  double database_s = 0;       // An external database is down for so long, because its writer is lost.
  std::string database_how{};  // What ends that time: "until operators promote a standby".
};
// "21 % of job workers get no job for 2.4 min". Empty unless they wait longer than the requests.
std::string workers_said(const LossOutcome& loss);
std::string failing_said(const LossOutcome& loss, std::string_view verb = " fail");  // "36 % fail for 65 s", "none fail"
std::string lost_said(const LossOutcome& loss);                                      // "none", "up to 1 h", "all, no backup"

struct Score {
  const ScoreRow* row = nullptr;
  std::string title{};            // With the words of the product and its places.
  std::string text{};             // For a cell: "99.988 %".
  Wording words{};                // For a line: "99.988 %: 63 min of downtime a year".
  std::optional<double> value{};  // Of the row's metric.
  std::string unit{};
  std::string cluster{};  // The worst of several.
  bool is_known = false;  // If false, `text` says why.
  AnswerLine::Mark mark = AnswerLine::Mark::none;
  std::optional<LossOutcome> loss{};
  bool loses_too_much = false;  // Its lost data miss a requirement. `mark` is about its time.

  std::string note() const;  // What `words` says in addition to `text`.
};
using Scorecard = std::vector<Score>;  // In the order of score_rows().

struct ScoredDesign {
  const Metrics* metrics = nullptr;
  DesignVerdict verdict{};
  const Subject* subject = nullptr;  // Without it, the lines are shorter.
  std::string cluster{};             // Empty: each row shows the cluster that is worst in it.
  PlaceWords places{};
  ProductWords words{};      // They apply without a subject.
  double command_bytes = 0;  // The same. See Subject::Cluster.
};
Scorecard scorecard_of(ScoredDesign design);

// The metric of this name. If it has no cluster's prefix and there are several clusters, that of the worst one. Null if there is none.
const Metric* worst_of(const Metrics& metrics, std::string_view name);

// The metric of a row, and what a loss does: of this cluster, or of the worst one.
const Metric* metric_of(const ScoreRow& row, const Metrics& metrics, std::string_view cluster = {});
std::optional<LossOutcome> outcome_of(const ScoreRow& row, const Metrics& metrics, std::string_view cluster = {});

std::string figure_text(const Metric& metric, const Subject::Cluster& cluster = {});  // As in Score::text.
// Replaces the placeholders of a row's title.
std::string with_nouns(std::string_view text, const ProductWords& product, const PlaceWords& places);

}  // namespace nines::analysis
