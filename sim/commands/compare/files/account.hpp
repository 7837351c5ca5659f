// Accounts for each difference between the files of two deployments. What no rule covers may matter,
// unless it lies outside data, quorum and capacity.
//
//   Basis --raw_tree_of()--> RawTree --raw_differences()--> RawDifference --rules, reach--> FileChange
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/commands/compare/changes.hpp"
#include "sim/run/source/source.hpp"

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
  std::string word{};     // For --confirm. Empty: confirmation_of(name).

  std::string text() const;
};

// The places of the values that other checks have examined.
struct Examined {
  std::vector<Place> in_base, in_head;

  void add(const ChangedSetting& setting, const Scenario& base, const Scenario& head);
};

bool have_files(const Source& base, const Source& head);

// What the other checks know about the values that the import has read.
struct ReadValues {
  Examined judged;
  Examined idle;      // Their change moves no judged figure.
  Examined restated;  // The cluster has the same value on both sides.
};

// Which unknown changes may matter: those that can affect data, quorum or capacity, or all of them.
enum class Caution : std::uint8_t { subject, all_changes };

// It needs have_files().
std::vector<FileChange> file_changes(const Source& base, const Source& head, const ReadValues& read,
                                     Caution caution);

// The same if the basis of a side is an outline, so that no check has examined any value.
std::vector<FileChange> outlined_changes(const Inputs& base, const Inputs& head);

// The settings of a new cluster that would be harmful as a change. It needs have_files().
std::vector<FileChange> dangerous_settings(const Source& cluster);

// Whether the file has services or workloads, and none of them looks like a part of a cluster.
bool has_only_other_programs(const SourceFile& file);
// Whether none of these programs can have become a server of `after` either, so that the cluster is new.
bool gains_first_cluster(const SourceFile& before, const Basis& after);

// The changes of a file that belongs to no cluster. A text is empty if that side lacks the file.
std::vector<FileChange> stray_changes(const SourceFile& before, const SourceFile& after, Caution caution);

}  // namespace nines::scenarios
