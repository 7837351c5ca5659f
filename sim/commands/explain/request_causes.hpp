// Which faults let requests fail. They can differ much from those that cause the downtime: a cut link fails requests while every partition has a leader.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "analysis/report/book.hpp"
#include "sim/run/request_losses.hpp"

namespace nines::scenarios {

struct RequestCause {
  std::string mode;
  double share = 0;  // Of the failed requests.
};

// The largest first. Empty if the share of the requests that succeed is not known.
std::vector<RequestCause> request_causes(const RequestLosses& losses);

std::string request_causes_said(const std::vector<RequestCause>& causes, std::size_t most);  // "cut links 94 %, operator errors 5 %"
analysis::Table request_causes_sheet(const RequestLosses& losses);                           // For programs.

}  // namespace nines::scenarios
