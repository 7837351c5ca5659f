// libFuzzer target: no log crashes or hangs its reader or the fit, and a scenario accepts the fitted modes. The reader finds the form by itself: a
// table, a list of incidents in JSON, or a range query of Prometheus.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "models/base/check.hpp"
#include "scenarios/reader/import/fit/fit_log.hpp"
#include "tests/fuzz/catalogs.hpp"
#include "tests/scenarios/incidents.hpp"

namespace {

using namespace nines;
using namespace nines::scenarios;

void check_log(std::string_view text, std::uint64_t elements, const Catalogs& catalogs) {
  FitRequest request;
  request.name = "log";
  request.coverage.elements = elements;
  request.coverage.window = 2 * year;
  const auto log = read_log(text, "log", IncidentColumns(), SettingStyle::option, request.coverage);
  if (!log) {
    SIM_CHECK(!log.error().empty(), "a refusal gives a reason");
    render(log.error(), log_text(text));
    return;
  }
  const auto is_in_order = [](const IncidentRecord& record) { return record.start <= record.end; };
  SIM_CHECK(std::all_of(log->records.begin(), log->records.end(), is_in_order), "no record ends before it starts");
  const auto fitted = fit_log(*log, request);
  if (fitted)
    SIM_CHECK(read_scenario(before_fitted_modes + fitted->yaml, "fitted.yaml", catalogs).has_value(), "a scenario accepts the fitted modes");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  static const Catalogs catalogs = load_catalogs();
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  is_log(text);
  check_log(text, 1, catalogs);
  check_log(text, 3, catalogs);
  return 0;
}
