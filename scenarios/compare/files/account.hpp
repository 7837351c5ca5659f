// Accounts for each difference between the files of two deployments. What no rule covers may matter.
//
//   Basis --raw_tree_of()--> RawTree --raw_differences()--> RawDifference --rules, reach--> FileChange
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "scenarios/compare/changes.hpp"
#include "scenarios/run/source/source.hpp"

namespace nines::scenarios {

// It has no values, because they may be secrets.
struct FileChange {
  // From the lightest to the gravest. `minor` changes are listed, and stop no gate.
  enum class Status : std::uint8_t { inert, judged, minor, may_matter, harmful };

  Status status = Status::may_matter;
  std::string reason;
  std::string name{};     // "StatefulSet kv: spec.replicas", or "NetworkPolicy closed" for a whole resource.
  std::string section{};  // The resource, the service, or the first key.
  std::string action{};   // "added", "removed" or "changed".
  Place place{};          // In HEAD.

  std::string text() const;
};

// The places of the values that other checks have examined.
struct Examined {
  std::vector<Place> in_base, in_head;

  void add(const ChangedSetting& setting, const Scenario& base, const Scenario& head);
};

bool have_files(const Source& base, const Source& head);

// It needs have_files(). `idle` are the values that were read, but whose change moves no judged figure.
std::vector<FileChange> file_changes(const Source& base, const Source& head, const Examined& judged,
                                     const Examined& idle);

}  // namespace nines::scenarios
