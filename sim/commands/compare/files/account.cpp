#include "sim/commands/compare/files/account.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/schema/product_rules.hpp"
#include "sim/commands/compare/files/change_rules.hpp"
#include "sim/commands/compare/files/compose_network.hpp"
#include "sim/commands/compare/files/image_changes.hpp"
#include "sim/commands/compare/files/kafka_listeners.hpp"
#include "sim/commands/compare/files/new_topics.hpp"
#include "sim/commands/compare/files/raw_differences.hpp"
#include "sim/commands/compare/files/reach.hpp"
#include "sim/commands/compare/files/safe_direction.hpp"
#include "sim/commands/compare/files/same_effect.hpp"
#include "sim/commands/compare/files/subject.hpp"
#include "sim/commands/compare/files/value_rules.hpp"
#include "sim/commands/compare/head_places.hpp"
#include "sim/commands/compare/unjudged.hpp"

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
  // `release` is that of the brokers after the change. It may be assumed, or empty. `most_brokers` is the
  // size of the larger side, which may have brokers outside the files. It is 0 without a model.
  Accountant(const Basis& base, const Basis& head, std::string release, const Catalogs& catalogs,
             Caution caution, int most_brokers = 0)
      : base_(base),
        head_(head),
        release_(std::move(release)),
        caution_(caution),
        most_brokers_(most_brokers),
        before_(raw_tree_of(base)),
        after_(raw_tree_of(head)),
        old_reach_(reach_of(before_, base.servers, mentions())),
        new_reach_(reach_of(after_, head.servers, mentions())),
        newcomers_(caution == Caution::subject ? parts_of_new_clusters(before_, after_, base.servers)
                                               : std::set<std::string>()),
        unique_(after_, caution == Caution::subject ? new_reach_.bystanders : std::set<std::string>()),
        differences_(raw_differences(before_, after_)),
        same_effect_(differences_, files(), release_, catalogs) {
    for (const RawDifference& one : differences_)
      if (!inert_change(one)) owners_.add(one);
  }

  const std::vector<RawDifference>& differences() const { return differences_; }

  FileChange assess(const RawDifference& one, const ReadValues& read) const {
    using enum FileChange::Status;
    if (auto change = inert_change(one)) return *change;
    const bool is_apart = is_bystander(one.part());
    if (auto harm = harm_of(one, head_.release); harm && !is_apart && !has_only_moved(one, differences_))
      return {harmful, *harm};
    if (is_of_release(one, base_, head_)) return {judged, "it is the brokers' release"};
    const bool is_read_in_part = rule_for(change_rules().read_in_part, one.key) != nullptr;
    if (!is_read_in_part && owners_.is_examined(one, read.judged)) return {judged, "the checks cover it"};
    if (unique_.is_taken(one)) return {may_matter, "its port is already in use"};
    if (is_apart) return {minor, "it belongs to another service"};
    if (newcomers_.contains(one.part())) return {minor, "it belongs to a new cluster of another product"};
    if (is_single_copy(one)) return {may_matter, "it asks for only one copy"};
    if (is_obsolete(one, head_.release)) return {minor, "this release ignores it"};
    if (const ChangeRule* rule = lenient_rule_for(one); rule != nullptr && !is_selected_label(one))
      return {minor, rule->why};
    if (auto reason = why_harmless(one, read)) return {minor, std::move(*reason)};
    if (!files().have_model()) return {may_matter, "nines cannot judge it without a model of the cluster"};
    if (is_read_in_part) return {may_matter, "nines models only part of its effect"};
    return {may_matter, owners_.is_examined(one, read.idle) ? "it affects none of the checked metrics"
                                                            : "nines does not read it"};
  }

 private:
  ComparedFiles files() const { return {base_, head_, before_, after_}; }

  Mentions mentions() const {
    return caution_ == Caution::all_changes ? Mentions::all : Mentions::of_subject;
  }

  // A text such as a command has one place for all its flags, so that place says nothing about a new flag.
  bool is_restated(const RawDifference& one, const ReadValues& read) const {
    if (!one.was.empty() && !one.is.empty()) return false;
    if (std::ranges::any_of(one.was.empty() ? one.is : one.was, &RawValue::is_inside_text)) return false;
    return owners_.is_examined(one, read.restated) && !owners_.is_examined(one, read.idle);
  }

  std::optional<std::string> why_harmless(const RawDifference& one, const ReadValues& read) const {
    if (caution_ == Caution::all_changes || is_selected_label(one)) return std::nullopt;
    if (auto reason = same_effect_.reason_for(one)) return reason;
    if (is_restated(one, read)) return "another key gives the same value";
    if (auto reason = why_safe_direction(one, files())) return reason;
    if (auto reason = why_image_is_harmless(one, files())) return reason;
    if (is_declared_for_others(one)) return "it belongs to another service";
    if (is_removed_monitoring(one)) return "it changes only the monitoring";
    if (auto reason = why_unrelated_in_compose(one, files(), new_reach_.bystanders)) return reason;
    if (is_detail_of_client(one)) return "the service is only a client of the cluster";
    if (only_creates_topics(one)) return "the service only creates topics";
    if (extends_list_of_topics(one, brokers_in(one))) return "it only creates topics";
    if (keeps_cluster_connected(one, files(), old_reach_, new_reach_))
      return "the cluster's services still share a network";
    if (changes_only_client_listeners(one, files(), brokers_in(one)))
      return "it changes only how clients reach the cluster";
    if (auto reason = why_unrelated_in_kafka(one, files())) return reason;
    // The logins and the ports of a store are part of the brokers' connection to it.
    const bool is_of_store = old_reach_.stores.contains(one.part()) || new_reach_.stores.contains(one.part());
    if (is_of_store && rule_for(change_rules().unrelated, one.key) == nullptr) return std::nullopt;
    return why_unrelated(one, before_, after_);
  }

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

  // A volume or a network of Compose. With a name or options of its own, it may be that of the brokers.
  bool is_declared_for_others(const RawDifference& one) const {
    const bool is_declared =
        one.key.starts_with("/compose/volumes/") || one.key.starts_with("/compose/networks/");
    if (!is_declared || head_.servers.empty() || one.steps.size() < 3 || one.steps[2] == "default")
      return false;
    const bool is_own_name = one.steps.size() == 4 && one.key.ends_with("/name/") && !may_name_used_one(one);
    if (one.steps.size() > 3 && !one.is.empty() && !one.key.ends_with("/driver/") && !is_own_name)
      return false;
    return !old_reach_.used_names.contains(one.steps[2]) && !new_reach_.used_names.contains(one.steps[2]);
  }

  // Docker knows a volume or a network by its `name`, or else as PROJECT_KEY. An external one is just KEY.
  bool may_name_used_one(const RawDifference& one) const {
    const std::string name = only_value(one.find_in(after_)).value_or("$");
    const auto may_be_it = [&](const auto& declared) {
      if (!new_reach_.used_names.contains(declared.first)) return false;
      const std::string own = only_value(tree_below(&declared.second, {"name"})).value_or(declared.first);
      return own.find('$') != std::string::npos || name == own || name.ends_with('_' + own);
    };
    return name.find('$') != std::string::npos ||
           std::ranges::any_of(one.find_in(after_, 2)->children, may_be_it);
  }

  // The brokers may reach each other through any other Service, even if they compute its name.
  bool is_removed_monitoring(const RawDifference& one) const {
    if (!one.key.starts_with("/service/") || !one.is_of_whole_part() || !one.is.empty()) return false;
    const std::string name = one.part().substr(one.part().find(' ') + 1);
    const auto ends_name = [&](const char* end) { return name.ends_with(end); };
    const auto names_it = [&](const auto& part) { return contains_text(&part.second, name); };
    return std::ranges::any_of(std::array{"-metrics", "-exporter", "-prometheus", "-monitoring"},
                               ends_name) &&
           std::ranges::none_of(after_.children, names_it);
  }

  // The command, the variables and the mounts of a client decide what it does to the cluster.
  bool is_detail_of_client(const RawDifference& one) const {
    return old_reach_.clients.contains(one.part()) && new_reach_.clients.contains(one.part()) &&
           rule_for(change_rules().details_of_clients, one.key) != nullptr;
  }

  bool only_creates_topics(const RawDifference& one) const {
    const bool is_client = new_reach_.clients.contains(one.part()) &&
                           (one.is_of_whole_part() || old_reach_.clients.contains(one.part()));
    const auto is_server = [&](const std::string& name) {
      return !new_reach_.clients.contains("service " + name);
    };
    const bool has_one_broker = most_brokers_ <= 1 && std::ranges::count_if(head_.servers, is_server) == 1;
    return is_client &&
           adds_only_topics(one, files(), has_one_broker ? BrokerCount::one : BrokerCount::several);
  }

  // How many brokers the cluster of the changed service has.
  BrokerCount brokers_in(const RawDifference& one) const {
    const bool is_alone = most_brokers_ <= 1 && is_only_server(one.part(), before_, base_, old_reach_) &&
                          is_only_server(one.part(), after_, head_, new_reach_);
    return is_alone ? BrokerCount::one : BrokerCount::several;
  }

  bool is_bystander(const std::string& part) const {
    return (!before_.children.contains(part) || old_reach_.bystanders.contains(part)) &&
           (!after_.children.contains(part) || new_reach_.bystanders.contains(part));
  }

  const Basis &base_, &head_;
  std::string release_;
  Caution caution_;
  int most_brokers_;
  RawTree before_, after_;
  BrokerReach old_reach_, new_reach_;
  std::set<std::string> newcomers_;
  UniqueValues unique_;
  std::vector<RawDifference> differences_;
  SameEffect same_effect_;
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
  // A new container or volume is one change. A harmful setting in it keeps a name of its own.
  const bool is_of_item = one.item_depth > 0 && change.status != FileChange::Status::harmful;
  for (std::size_t i = 1; i < (is_of_item ? one.item_depth : one.shown.size()); ++i)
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

std::string brokers_release(const Source& source) {
  const std::string& named = source.inputs().basis->release;
  return named.empty() ? product_of(source.scenario().clusters.front()).release : named;
}

// `place_in_head` finds the line for a value that was removed.
std::vector<FileChange> changes_of(const Accountant& accountant, const ReadValues& read,
                                   const std::function<Place(const Place&)>& place_in_head) {
  const std::vector<RawDifference>& differences = accountant.differences();
  std::vector<FileChange> assessed;
  assessed.reserve(differences.size());
  for (const RawDifference& one : differences) assessed.push_back(accountant.assess(one, read));
  judge_equal_services(differences, assessed);

  // Differences of one name, such as all values of a new resource, are one change. The gravest decides.
  std::vector<FileChange> changes;
  std::map<std::string, std::size_t> index_of;
  for (std::size_t i = 0; i < differences.size(); ++i) {
    const RawDifference& one = differences[i];
    FileChange& change = assessed[i];
    describe(one, change);
    const auto [known, is_new] = index_of.emplace(change.name, changes.size());
    if (is_new) changes.emplace_back();
    FileChange& joined = changes[known->second];
    if (!is_new && change.action != joined.action) change.action = joined.action = "changed";
    if (!is_new && change.status <= joined.status) continue;
    change.place = one.is.empty() ? place_in_head(one.was.front().place) : one.is.front().place;
    joined = std::move(change);
  }
  if (differences.size() >= most_differences)
    changes.push_back({FileChange::Status::may_matter, "there are too many to compare", "further values",
                       "further values", "changed"});
  std::vector<std::string> names;
  std::ranges::transform(changes, std::back_inserter(names), &FileChange::name);
  const Confirmations words(names);
  for (FileChange& change : changes) change.word = words.of(change.name);
  return changes;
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

std::vector<FileChange> file_changes(const Source& base, const Source& head, const ReadValues& read,
                                     Caution caution) {
  const Basis &before = *base.inputs().basis, &after = *head.inputs().basis;
  if (before.digests == after.digests) return {};
  HeadPlaces places(base, head);
  const int most_brokers =
      std::max(base.scenario().clusters.front().brokers, head.scenario().clusters.front().brokers);
  return changes_of({before, after, brokers_release(head), head.catalogs(), caution, most_brokers}, read,
                    [&](const Place& place) { return places.of(place); });
}

std::vector<FileChange> outlined_changes(const Inputs& base, const Inputs& head) {
  HeadPlaces places(base, head);
  return changes_of({*base.basis, *head.basis, head.basis->release, embedded_catalogs(), Caution::subject},
                    {}, [&](const Place& place) { return places.of(place); });
}

std::vector<FileChange> dangerous_settings(const Source& cluster) {
  std::vector<FileChange> changes = changes_of(
      {Basis{}, *cluster.inputs().basis, brokers_release(cluster), cluster.catalogs(), Caution::subject}, {},
      std::identity());
  std::erase_if(changes, [](const FileChange& one) { return one.status != FileChange::Status::harmful; });
  return changes;
}

bool has_only_other_programs(const SourceFile& file) {
  Basis basis;
  basis.files = {file};
  const RawTree root = raw_tree_of(basis);
  return had_no_servers(root, root, {});
}

bool gains_first_cluster(const SourceFile& before, const Basis& after) {
  Basis base;
  base.files = {before};
  return had_no_servers(raw_tree_of(base), raw_tree_of(after), after.servers);
}

std::vector<FileChange> stray_changes(const SourceFile& before, const SourceFile& after, Caution caution) {
  Basis base, head;
  base.files = {before};
  head.files = {after};
  return changes_of({base, head, "", embedded_catalogs(), caution}, {}, std::identity());
}

}  // namespace nines::scenarios
