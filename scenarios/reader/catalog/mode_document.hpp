// A failure mode as a catalogue or a scenario writes it, and the code that turns it into a failure::Mode.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "models/failure/mode.hpp"
#include "scenarios/reader/text/decode.hpp"

namespace nines::scenarios {

// A failure rate per second of up-time: the simulated value and its plausible range.
struct RateRange {
  double base = 0;
  double low = 0;
  double high = 0;
};

// The distribution of up-times around their mean.
struct Arrival {
  Law::Kind kind = Law::Kind::exponential;
  double shape = 1;
};

struct EscalationDocument {
  Written<bool> off;
  Written<failure::Scope> to;
  Written<RateRange> probability;  // Here the three values are probabilities, not rates.
};

enum class Repairer : std::uint8_t { itself, people };
struct RepairDocument {
  Written<Repairer> by;
  Written<std::string> crew;
  Written<int> crews, spares;
  Written<Law> delivery;
};

struct ModeDocument {
  Written<std::string> name;
  Written<bool> off;
  Written<failure::Scope> scope;
  std::vector<Written<std::string>> components;
  Written<failure::Effect> effect;
  Written<RateRange> rate;
  Written<Arrival> arrival;
  Written<double> availability;
  Written<Law> duration;
  Written<failure::Range> duration_range;
  std::optional<EscalationDocument> escalates;
  std::optional<RepairDocument> repair;
  Written<double> loss;
  Written<Duration> extra_delay, within;
  Written<std::string> source;
  Written<failure::Evidence> evidence{};
  Written<bool> deletes{};
  Written<failure::Evidence> duration_evidence{};
  Written<failure::FaultKind> kind{};
  Written<failure::Holder> ends{};
};

template <>
struct Words<failure::Scope> {
  using enum failure::Scope;
  static constexpr std::pair<const char*, failure::Scope> words[] = {{"broker", broker},
                                                                     {"node", node},
                                                                     {"rack", rack},
                                                                     {"zone", zone},
                                                                     {"region", region},
                                                                     {"zone-pair", zone_pair},
                                                                     {"region-pair", region_pair},
                                                                     {"cluster", cluster},
                                                                     {"pool-in-zone", pool_in_zone},
                                                                     {"spot-in-region", spot_in_region},
                                                                     {"component", component},
                                                                     {"external", external},
                                                                     {"backbone", backbone}};
};
template <>
struct Words<failure::Effect> {
  using enum failure::Effect;
  static constexpr std::pair<const char*, failure::Effect> words[] = {{"stop", stop},
                                                                      {"planned-stop", planned_stop},
                                                                      {"pause", pause},
                                                                      {"cut", cut},
                                                                      {"cut-out", cut_out},
                                                                      {"slow", slow},
                                                                      {"lossy", lossy},
                                                                      {"replace", replace},
                                                                      {"stop-empty", stop_empty},
                                                                      {"planned-empty", planned_empty},
                                                                      {"corrupt", corrupt},
                                                                      {"slow-disk", slow_disk},
                                                                      {"hung-disk", hung_disk},
                                                                      {"cut-one-way", cut_one_way},
                                                                      {"cut-clients", cut_clients},
                                                                      {"export-stop", export_stop},
                                                                      {"slow-cpu", slow_cpu}};
};

template <>
struct Words<failure::Holder> {
  using enum failure::Holder;
  static constexpr std::pair<const char*, failure::Holder> words[] = {{"container", container}, {"pod", pod}, {"node", node}, {"volume", volume}};
};

template <>
struct Words<failure::Evidence> {
  static constexpr std::pair<const char*, failure::Evidence> words[] = {{"assumed", failure::Evidence::assumed}, {"measured", failure::Evidence::measured}};
};

template <>
struct Words<failure::FaultKind> {
  using enum failure::FaultKind;
  static constexpr std::pair<const char*, failure::FaultKind> words[] = {{"infrastructure", infrastructure}, {"systemic", systemic}};
};

template <>
struct Words<Repairer> {
  static constexpr std::pair<const char*, Repairer> words[] = {{"itself", Repairer::itself}, {"people", Repairer::people}};
};

template <>
struct Table<ModeDocument> {
  static const char* name() { return "fault"; }
  static Fields<ModeDocument> fields();
};

// Reports the keys that a mode without an entry in the catalogue lacks. Returns true when none is missing.
bool check_new_mode(const ModeDocument& document, const Place& place, Context& context);

// A mode that has only its name. Its faults are independent: up-times are exponential.
failure::Mode new_mode(const std::string& name);

// Why the effect cannot hit an element of this scope, as far as clients or the backbone are concerned. Null if it can.
const char* misplaced(failure::Effect effect, failure::Scope scope);

// Replaces the values of `mode` that the document gives. A new rate keeps the shape of the distribution of up-times.
bool apply(const ModeDocument& document, failure::Mode& mode, Context& context);

}  // namespace nines::scenarios
