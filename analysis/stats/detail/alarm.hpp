// Something that must be read before the figures of an answer are relied on. Programs read its kind, people its sentence.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/base/wording.hpp"

namespace nines::analysis {

struct Alarm {
  enum class Kind : std::uint8_t {
    too_small,         // The load exceeds the capacity while everything runs.
    often_overloaded,  // Missing capacity costs more time than outages do.
    unstable,          // Leaders change without any fault.
    unsupported,       // The product's release does not support the design.
    methods_disagree,  // Simulation and solution contradict each other.
    interrupted,       // The user stopped the run.
    broken,            // A replication broke an invariant of nines.
    unsolved,          // The method cannot answer this point of a sweep.
    cannot_work,       // The design cannot work as described. The figures include that, or are withheld.
    unpinned,          // Chance decides whether the cluster survives a zone, and pinning would make it certain.
    warning,           // A warning of the scenario at a point of a sweep.
    self_defeating,    // A setting undoes what the replicas are for. The same holds for its figures.
    conditional,       // It works only up to a limit that an assumed load, state or distance exceeds.
  };
  Kind kind = Kind::too_small;
  std::string cluster;  // Empty if the alarm concerns the whole scenario.
  Wording text;         // A sentence. It names the cluster if there are several.
  // Keys that tell alarms of one kind apart, such as "disk" and "memory". Kind, cluster and subjects identify an alarm whatever numbers its sentence
  // has. Empty if the kind says it all, in sweeps, and in results of earlier versions.
  std::vector<std::string> subjects{};
  // For `conditional`: the largest values that work, by the name of the input. Results do not store them.
  std::map<std::string, double> limits{};

  bool operator==(const Alarm& other) const { return kind == other.kind && cluster == other.cluster && text == other.text; }
};

// The name in JSON and result files: "too_small".
std::string_view key_of(Alarm::Kind kind);
std::optional<Alarm::Kind> alarm_kind_of(std::string_view key);

}  // namespace nines::analysis
