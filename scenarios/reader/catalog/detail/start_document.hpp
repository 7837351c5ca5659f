// What the start of a broker costs, as a file writes it. A profile gives a source for each value. A scenario overrides some, and adds its probe.
#pragma once

#include <cstdint>
#include <string>

#include "models/failure/detail/start.hpp"
#include "scenarios/reader/catalog/cited.hpp"

namespace nines::scenarios {

struct StartDocument {
  Cited<Duration> probe, process, replay, least_interval;
  Cited<double> open, transfer, restore;
  Cited<std::int64_t> window;
  Cited<bool> is_added, keeps_log;
  Cited<Duration> unseal{}, call_out{}, connect{}, transfer_entry{};
  Cited<bool> sends_missed{};
  Cited<Duration> ready_after{};
  Cited<failure::Readiness::When> ready_when{};
};

template <>
struct Words<failure::Readiness::When> {
  using enum failure::Readiness::When;
  static constexpr std::pair<const char*, failure::Readiness::When> words[] = {{"joined", joined}, {"running", running}};
};

// In a scenario, `start: {open: 2GB/s}` overrides values of the profile.
template <>
struct Table<StartDocument> {
  static const char* name() { return "start"; }
  static Fields<StartDocument> fields();
};

// In a profile, each value is written with its source: {value, source}.
struct SourcedStart {
  using Value = StartDocument;
  static bool read(const Node& node, StartDocument& out, Context& context);
  static std::string schema(Definitions& definitions);
};

// Replaces the costs that the document gives. A document that gives any cost adds starts to faults, unless it says otherwise.
void apply(const StartDocument& document, failure::StartCosts& costs);

}  // namespace nines::scenarios
