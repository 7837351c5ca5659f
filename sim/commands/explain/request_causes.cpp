#include "sim/commands/explain/request_causes.hpp"

#include <algorithm>
#include <functional>

#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"

namespace nines::scenarios {

std::vector<RequestCause> request_causes(const RequestLosses& losses) {
  double all = 0;
  for (const auto& [mode, share] : losses.by_mode) all += share;
  std::vector<RequestCause> causes;
  for (const auto& [mode, share] : losses.by_mode)
    if (share > 0) causes.push_back({mode, share / all});
  std::ranges::stable_sort(causes, std::greater(), &RequestCause::share);
  return causes;
}

std::string request_causes_said(const std::vector<RequestCause>& causes, std::size_t most) {
  constexpr double notable = 0.05;
  std::vector<std::string> all;
  for (std::size_t i = 0; i < std::min(most, causes.size()) && (i == 0 || causes[i].share >= notable); ++i)
    all.push_back(analysis::faults_called(causes[i].mode) + (i == 0 ? " (about " : " (") + analysis::fixed(100 * causes[i].share, 0) + " %)");
  return analysis::listed(all);
}

analysis::Table request_causes_sheet(const RequestLosses& losses) {
  analysis::Table sheet{
      .key = "request_causes", .title = {}, .method = losses.method, .columns = {{"mode", "mode", ""}, {"share", "share", "1"}}, .rows = {}, .notes = {}};
  for (const RequestCause& cause : request_causes(losses))
    sheet.rows.push_back({{cause.mode}, {analysis::fixed(100 * cause.share, 0) + " %", cause.share}});
  return sheet;
}

}  // namespace nines::scenarios
