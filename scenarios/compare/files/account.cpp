#include "scenarios/compare/files/account.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "scenarios/compare/files/change_rules.hpp"
#include "scenarios/compare/files/raw_differences.hpp"
#include "scenarios/compare/files/reach.hpp"
#include "scenarios/compare/files/value_rules.hpp"
#include "scenarios/compare/head_places.hpp"

namespace nines::scenarios {
namespace {

using Spot = std::tuple<std::string, int, int>;  // A place. Its column is 0 for a whole line.

// The places at which the import may have read a value.
std::set<Spot> spots_of(const std::vector<RawValue>& values) {
  std::set<Spot> spots;
  for (const RawValue& value : values) {
    const Place& exact = value.is_inside_text() ? value.holder : value.place;
    if (exact.line > 0) spots.emplace(exact.file, exact.line, exact.column);
    if (exact.line != value.place.line) spots.emplace(value.place.file, value.place.line, 0);
  }
  return spots;
}

// A check tells only the place of what it has read, and a place can hold several settings, as a command
// does. So a difference counts as examined only if no other one has its place.
class SpotOwners {
 public:
  void add(const RawDifference& one) {
    for (const Spot& spot : spots_of(one.was)) base_[spot].insert(one.shown.back());
    for (const Spot& spot : spots_of(one.is)) head_[spot].insert(one.shown.back());
  }

  bool is_examined(const RawDifference& one, const Examined& examined) const {
    if (!is_one_value(one.was) || !is_one_value(one.is)) return false;
    return one.is.empty() ? owns(one.was, base_, examined.in_base) : owns(one.is, head_, examined.in_head);
  }

 private:
  using Owners = std::map<Spot, std::set<std::string>>;

  static bool owns(const std::vector<RawValue>& values, const Owners& owners,
                   const std::vector<Place>& places) {
    const std::set<Spot> spots = spots_of(values);
    const auto is_own = [&](const Spot& spot) { return spots.contains(spot) && owners.at(spot).size() == 1; };
    return std::ranges::any_of(places, [&](const Place& place) {
      return is_own({place.file, place.line, place.column}) || is_own({place.file, place.line, 0});
    });
  }

  Owners base_, head_;
};

class Accountant {
 public:
  Accountant(const Basis& base, const Basis& head)
      : base_(base),
        head_(head),
        before_(raw_tree_of(base)),
        after_(raw_tree_of(head)),
        old_reach_(reach_of(before_, base.servers)),
        new_reach_(reach_of(after_, head.servers)),
        unique_(after_),
        differences_(raw_differences(before_, after_)) {
    for (const RawDifference& one : differences_)
      if (!inert_change(one)) owners_.add(one);
  }

  const std::vector<RawDifference>& differences() const { return differences_; }

  FileChange assess(const RawDifference& one, const Examined& checked, const Examined& idle) const {
    using enum FileChange::Status;
    if (auto change = inert_change(one)) return *change;
    const bool is_apart = is_bystander(one.part);
    if (auto harm = harm_of(one); harm && !is_apart && !has_only_moved(one, differences_))
      return {harmful, *harm};
    if (is_of_release(one, base_, head_)) return {judged, "it is the brokers' release"};
    const bool is_read_in_part = rule_for(change_rules().read_in_part, one.key) != nullptr;
    if (!is_read_in_part && owners_.is_examined(one, checked)) return {judged, "the checks cover it"};
    if (unique_.is_taken(one)) return {may_matter, "its port is already in use"};
    if (is_apart) return {minor, "it belongs to another program"};
    if (is_single_copy(one)) return {may_matter, "it asks for only one copy"};
    if (const ChangeRule* rule = lenient_rule_for(one); rule != nullptr && !is_selected_label(one))
      return {minor, rule->why};
    if (is_read_in_part) return {may_matter, "nines models only a part of its effect"};
    return {may_matter,
            owners_.is_examined(one, idle) ? "it moves no judged figure" : "nines does not read it"};
  }

 private:
  std::optional<FileChange> inert_change(const RawDifference& one) const {
    if (std::ranges::all_of(one.was, &RawValue::is_overridden) &&
        std::ranges::all_of(one.is, &RawValue::is_overridden))
      return FileChange{FileChange::Status::inert, "a later file overrides it"};
    const ChangeRule* rule = rule_for(change_rules().inert, one.key);
    if (rule == nullptr || is_selected_label(one)) return std::nullopt;
    return FileChange{FileChange::Status::inert, rule->why};
  }

  bool is_selected_label(const RawDifference& one) const {
    const std::string& label = one.shown.back();
    return rule_for(change_rules().selectable, one.key) != nullptr &&
           (old_reach_.selected_labels.contains(label) || new_reach_.selected_labels.contains(label));
  }

  bool is_bystander(const std::string& part) const {
    return (!before_.children.contains(part) || old_reach_.bystanders.contains(part)) &&
           (!after_.children.contains(part) || new_reach_.bystanders.contains(part));
  }

  const Basis &base_, &head_;
  RawTree before_, after_;
  BrokerReach old_reach_, new_reach_;
  UniqueValues unique_;
  std::vector<RawDifference> differences_;
  SpotOwners owners_;
};

// Of the brokers of a Compose file, the import reads one. The same change of another one is judged with it.
void judge_equal_services(const std::vector<RawDifference>& differences, std::vector<FileChange>& changes) {
  const auto identity = [](const RawDifference& one) {
    std::string text = one.key;
    for (const RawValue& value : one.was) text += "\n-" + value.text;
    for (const RawValue& value : one.is) text += "\n+" + value.text;
    return text;
  };
  std::map<std::string, FileChange> judged;
  for (std::size_t i = 0; i < changes.size(); ++i)
    if (changes[i].status == FileChange::Status::judged && differences[i].key.find(compose_service_word) == 1)
      judged.emplace(identity(differences[i]), changes[i]);
  for (std::size_t i = 0; i < changes.size(); ++i)
    if (const auto same = judged.find(identity(differences[i])); same != judged.end())
      changes[i] = same->second;
}

void describe(const RawDifference& one, FileChange& change) {
  const std::string& part = one.shown.front();
  std::string path;
  for (std::size_t i = 1; i < one.shown.size(); ++i)
    path += (i == 1 || one.shown[i].starts_with('[') ? ""
             : one.shown[i].starts_with('-')         ? " "
                                                     : ".") +
            one.shown[i];
  if (one.is_of_whole_part() && (change.status != FileChange::Status::harmful || one.is.empty()))
    path.clear();
  change.name = part + (part.empty() || path.empty() ? "" : ": ") + path;
  if (change.name.empty()) change.name = "a line";
  change.section = !part.empty() ? part : one.shown.size() > 1 ? one.shown[1] : change.name;
  change.action = one.was.empty() ? "added" : one.is.empty() ? "removed" : "changed";
}

}  // namespace

std::string FileChange::text() const {
  const std::string where = place.line > 0 ? fmt::format(" ({}:{})", place.file, place.line) : "";
  return fmt::format("{}: {}{}: {}", name, action, where, reason);
}

void Examined::add(const ChangedSetting& setting, const Scenario& base, const Scenario& head) {
  in_base.push_back(base.place_of(setting.path));
  in_head.push_back(head.place_of(setting.path));
}

bool have_files(const Source& base, const Source& head) {
  const auto has_files = [](const Source& one) {
    return one.inputs().basis && has_texts(*one.inputs().basis);
  };
  return has_files(base) && has_files(head);
}

std::vector<FileChange> file_changes(const Source& base, const Source& head, const Examined& judged,
                                     const Examined& idle) {
  const Basis &before = *base.inputs().basis, &after = *head.inputs().basis;
  if (before.digests == after.digests) return {};
  const Accountant accountant(before, after);
  const std::vector<RawDifference>& differences = accountant.differences();
  std::vector<FileChange> assessed;
  assessed.reserve(differences.size());
  for (const RawDifference& one : differences) assessed.push_back(accountant.assess(one, judged, idle));
  judge_equal_services(differences, assessed);

  // Differences of one name, such as all values of a new resource, are one change. The gravest decides.
  HeadPlaces places(base, head);
  std::vector<FileChange> changes;
  std::map<std::string, std::size_t> index_of;
  for (std::size_t i = 0; i < differences.size(); ++i) {
    const RawDifference& one = differences[i];
    FileChange& change = assessed[i];
    describe(one, change);
    const auto [known, is_new] = index_of.emplace(change.name, changes.size());
    if (is_new) changes.emplace_back();
    if (!is_new && change.status <= changes[known->second].status) continue;
    change.place = one.is.empty() ? places.of(one.was.front().place) : one.is.front().place;
    changes[known->second] = std::move(change);
  }
  if (differences.size() >= most_differences)
    changes.push_back({FileChange::Status::may_matter, "there are too many to compare", "further values",
                       "further values", "changed"});
  return changes;
}

}  // namespace nines::scenarios
