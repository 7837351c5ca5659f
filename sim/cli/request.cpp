#include "sim/cli/request.hpp"

#include <unistd.h>

#include "sim/cli/log.hpp"
#include "sim/cli/signals.hpp"

namespace nines::scenarios {

Request request_of(const Arguments& arguments, Request::Method usual) {
  Request request{.method = usual, .jobs = arguments.threads(), .max_time = arguments.max_time, .level = arguments.level, .interrupted = stop_asked};
  if (arguments.method == Method::simulate) request.method = Request::Method::simulate;
  if (arguments.method == Method::exact) request.method = Request::Method::exact;
  if (arguments.method == Method::rare) request.method = Request::Method::rare;
  return request;
}

ProgressLine::Kind progress_kind(const Arguments& arguments) {
  if (arguments.quiet) return ProgressLine::Kind::silent;
  return is_terminal(STDERR_FILENO) && !arguments.verbose ? ProgressLine::Kind::rewritten : ProgressLine::Kind::appended;
}

Exit exit_after(const Outcome& outcome) {
  for (const Broken& broken : outcome.broken) log_error("a replication violated an internal invariant of nines: " + broken.what);
  if (!outcome.broken.empty()) return Exit::internal_error;
  return outcome.stop == Stop::interrupted ? Exit::interrupted : Exit::fine;
}

}  // namespace nines::scenarios
