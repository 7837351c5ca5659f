// Scripted faults, and the incidents that `nines incident` simulates: their faults, length, load and clients.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "models/workload/requests.hpp"
#include "models/world/detail/member_step.hpp"
#include "scenarios/reader/text/decode.hpp"

namespace nines::scenarios {

template <>
struct Words<workload::Routing> {
  using enum workload::Routing;
  static constexpr std::pair<const char*, workload::Routing> words[] = {{"free", free}, {"even", even}};
};
template <>
struct Words<world::MemberStep::What> {
  using enum world::MemberStep::What;
  static constexpr std::pair<const char*, world::MemberStep::What> words[] = {
      {"remove", remove}, {"add", add}, {"add-learner", add_learner}, {"promote", promote}, {"scale", scale}};
};
struct ScriptDocument {
  Written<Duration> at, lasts;
  Written<std::string> fault;
  Written<std::vector<Written<std::string>>> on;
  Written<world::MemberStep::What> step{};
  Written<int> brokers{};
  Written<bool> moves_partitions{};
  Written<Duration> extra_delay{};
  Written<double> loss{};
};
template <>
struct Table<ScriptDocument> {
  static const char* name() { return "scriptedFault"; }
  static Fields<ScriptDocument> fields();
};

// Reads an entry of a script, which is a fault or a step of people.
struct ScriptText {
  using Value = ScriptDocument;
  static bool read(const Node& node, ScriptDocument& out, Context& context);
  static std::string schema(Definitions& definitions) { return Object<ScriptDocument>::schema(definitions); }
};

struct RateStepDocument {
  Written<Duration> from;
  Written<double> rate;
};
struct IncidentLoadDocument {
  Written<double> rate;
  Written<std::vector<RateStepDocument>> steps;
  Written<std::string> trace;
  Written<int> closed;
  Written<Duration> think;
};
struct RetriesDocument {
  Written<bool> off;
  Written<int> attempts;
  Written<Duration> backoff, max_backoff;
  Written<double> multiplier, jitter;
  Written<bool> after_timeout;
};
struct IncidentClientsDocument {
  Written<Duration> timeout;
  Written<workload::Routing> routing;
  Written<workload::Load::Kind> spacing;
  std::optional<RetriesDocument> retries{};
};
struct IncidentDocument {
  Written<std::string> name;
  Written<std::string> cluster;
  Written<Duration> length;
  std::optional<IncidentLoadDocument> load;
  std::optional<IncidentClientsDocument> clients;
  std::vector<ScriptDocument> script;
};
template <>
struct Table<IncidentDocument> {
  static const char* name() { return "incident"; }
  static Fields<IncidentDocument> fields();
};

// Reads a list of faults, or a map that has such a list under `script`. The caller sets the name.
struct IncidentText {
  using Value = IncidentDocument;
  static bool read(const Node& node, IncidentDocument& out, Context& context);
  static std::string schema(Definitions& definitions);
};

}  // namespace nines::scenarios
