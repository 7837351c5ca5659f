#include "scenarios/reader/import/products/products.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include "scenarios/reader/import/products/lookup.hpp"
#include "scenarios/reader/import/products/table.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

// The value in the terms of a scenario; empty if a scenario cannot have it.
std::string scenario_value(ProductUnit unit, const std::string& text) {
  if (unit == ProductUnit::flag) return text == "true" || text == "false" ? text : "";
  if (unit == ProductUnit::milliseconds_or_none && text == "0") return "0s";
  if (unit == ProductUnit::pre_vote) return text == "true" ? "freshness" : text == "false" ? "\"off\"" : "";
  if (unit == ProductUnit::rack_awareness) return text == "true" ? "across-zones" : text == "false" ? "random" : "";
  if (unit == ProductUnit::sync) {
    const double interval_s = text.ends_with('m') ? 60 * read_number(text.substr(0, text.size() - 1)).value_or(0) : read_seconds(text).value_or(0);
    return text == "always" ? "0s" : interval_s >= 0.001 && interval_s <= 3600 ? std::to_string(std::llround(1000 * interval_s)) + "ms" : "";
  }
  const auto number = read_number(text);
  if (!number || *number < 1 || *number > 1e15) return {};
  const auto whole = static_cast<std::int64_t>(*number);
  const auto up_to = [&](std::int64_t most, std::int64_t factor, const char* suffix) {
    return whole > most ? "" : std::to_string(whole * factor) + suffix;
  };
  switch (unit) {
    case ProductUnit::milliseconds: return up_to(3'600'000, 1, "ms");
    case ProductUnit::milliseconds_or_none: return up_to(60'000, 1, "ms");
    case ProductUnit::twice_milliseconds: return up_to(3'600'000, 2, "ms");
    case ProductUnit::seconds: return up_to(10, 1, "s");
    case ProductUnit::bytes: return std::to_string(whole) + 'B';
    case ProductUnit::count: return up_to(1'000'000'000, 1, "");
    case ProductUnit::partitions: return up_to(20'000, 1, "");
    case ProductUnit::replication: return up_to(15, 1, "");
    default: return {};
  }
}

ImportedSetting* raft_setting(Deployment& deployment, const std::string& name) {
  const auto found = std::find_if(deployment.settings.begin(), deployment.settings.end(),
                                  [&](const ImportedSetting& one) { return one.key == "cluster.raft." + name; });
  return found == deployment.settings.end() ? nullptr : &*found;
}

// Makes the timers that were read consistent with those of the profile.
Result<void> check_timers(const KnownProduct& product, const raft::Profile& profile, Deployment& deployment) {
  ImportedSetting* election = raft_setting(deployment, "electionTimeout");
  const ImportedSetting* heartbeat = raft_setting(deployment, "heartbeat");
  const auto in_ms = [](const ImportedSetting* setting, Duration usual) {
    return std::llround(1000 * (setting == nullptr ? seconds(usual) : read_seconds(setting->value.value).value_or(0)));
  };
  const long long election_ms = in_ms(election, profile.election_timeout), heartbeat_ms = in_ms(heartbeat, profile.heartbeat);
  if (election == nullptr && heartbeat == nullptr) return {};
  const Said<std::string> source = (election != nullptr ? election : heartbeat)->value;
  const TimerRule rule = product.configuration.timers;
  const long long rounded_ms = rule == TimerRule::whole_heartbeats ? election_ms - election_ms % heartbeat_ms : election_ms;
  if (heartbeat_ms >= rounded_ms)
    return fail(source.place, "an election timeout of " + std::to_string(election_ms) + " ms is too short for a heartbeat of " +
                                  std::to_string(heartbeat_ms) + " ms");
  if (rounded_ms != election_ms)
    set_key(deployment, "cluster.raft.electionTimeout", {std::to_string(rounded_ms) + "ms", source.how + ", in whole heartbeats", source.place, true});
  // A scenario scales these with the election timeout, but this product does not.
  if (rule == TimerRule::fixed_vote_timeouts && raft_setting(deployment, "voteTimeoutMin") == nullptr)
    for (const auto& [key, usual] :
         {std::pair("cluster.raft.voteTimeoutMin", profile.vote_timeout_min), std::pair("cluster.raft.voteTimeoutMax", profile.vote_timeout_max)})
      set_key(deployment, key, {std::to_string(in_ms(nullptr, usual)) + "ms", std::string(product.title) + "'s default"});
  return {};
}

void read_settings(const SeenProgram& member, std::span<const SourceFile> files, Deployment& deployment) {
  for (const ProductSetting& setting : member.product().configuration.settings) {
    auto found = find_value(member, setting.name);
    if (!found) continue;
    found->place = place_in_file(*found, files);
    const std::string value = scenario_value(setting.unit, found->text), how = origin_of(scalar_node({}, found->place), shown_name(found->name));
    if (value.empty()) {
      const bool is_named = !deployment.unread.empty() && deployment.unread.back().name == found->name;
      if (!is_named && (found->text != "false" || setting.unit == ProductUnit::unread_if_false))
        deployment.unread.push_back({found->name, found->text, found->place});
    } else if (setting.key.empty()) {
      (setting.unit == ProductUnit::partitions ? deployment.partitions : deployment.replication) = Said<int>{std::stoi(value), How(how), found->place, true};
    } else {
      set_key(deployment, "cluster." + std::string(setting.key), {value, how, found->place, true});
    }
  }
}

// "3" for rabbitmq:3-management. Empty unless the tag names only a major release.
std::string major_release_of(const std::string& tag) {
  std::string major = tag.substr(0, tag.find('-'));
  return major.size() <= 2 && std::all_of(major.begin(), major.end(), is_digit) ? major : std::string();
}

void choose_profile(const SeenProgram& member, const KnownProduct& product, Deployment& deployment) {
  const Node* image = member.container->find("image");
  const std::string tag = tag_of_product(member), release = release_of_tag(tag), title(product.title);
  deployment.profile = {std::string(product.profile.name), assumed("the files name no release of ") + title};
  if (image == nullptr) return;
  if (release.empty()) {
    const std::string major = major_release_of(tag);
    if (major.empty() || product.profile.releases.empty()) return;
    deployment.profile.how = assumed("the files name only the major release of ") + title;
    if (!product.profile.releases.starts_with(major + '.'))
      deployment.warnings.push_back({image->place, title + ' ' + major + " has no profile, so the scenario uses " + deployment.profile.value});
    return;
  }
  deployment.profile = {std::string(product.profile.name), origin_of(*image, shown_name(image->text)), image->place, true};
  deployment.version = {tag, {}, image->place};
  const std::size_t dot = std::min(release.find('.'), release.size());
  const ReleaseNumber number{read_whole(release.substr(0, dot)).value_or(0), read_whole(release.substr(std::min(dot + 1, release.size()))).value_or(0)};
  std::string_view described = product.profile.releases;
  for (const ProductProfile& other : product.other_profiles) {
    if (number < other.first || number > other.last) continue;
    deployment.profile.value = other.name;
    described = other.releases;
  }
  if (!(release + '.').starts_with(described))
    deployment.warnings.push_back({image->place, title + ' ' + release + " has no profile, so the scenario uses " + deployment.profile.value});
}

}  // namespace

std::string tag_of_product(const SeenProgram& member) {
  const KnownProduct& product = member.product();
  const Image image = member.image();
  if (const auto release_of_vendor = product.images.release_of_vendor)
    if (std::optional<std::string> release = release_of_vendor(image)) return std::move(*release);
  // The tag of an image of another name is a release of the product only if it has the usual major number.
  const bool has_usual_major = image.release.starts_with(product.profile.releases.substr(0, product.profile.releases.find('.') + 1));
  const KnownProduct* named = software_of_image(image).product;
  return has_usual_major || (named != nullptr && named->title == product.title) ? image.tag : std::string();
}

Result<void> read_product(const SeenProgram& member, std::span<const SourceFile> files, const Catalogs& catalogs, Deployment& deployment) {
  const KnownProduct& product = member.product();
  const std::string title(product.title);
  const Said<int>& members = deployment.brokers;
  choose_profile(member, product, deployment);
  read_settings(member, files, deployment);
  if (const auto read_more = product.configuration.read_more) read_more(member, files, deployment);
  if (const ProfileEntry* entry = catalogs.profile(deployment.profile.value))
    if (auto checked = check_timers(product, entry->profile, deployment); !checked) return checked;
  set_key(deployment, "cluster.load",
          {"{appends: 100/s, size: 1KiB, assumed: 100/s}", assumed("the files do not describe the load, so replace this with your own")});
  if (product.members.groups == RaftGroups::one) {
    if (members.value > 15) return fail(members.place, std::to_string(members.value) + " members of " + title + "; a Raft group can have at most 15");
    deployment.partitions = {1, "the members of " + title + " form one Raft group"};
    deployment.replication = {members.value, "every member has a replica", members.place, true};
    return {};
  }
  if (product.members.groups == RaftGroups::none) {
    deployment.has_raft_groups = false;
    for (Said<int>* number : {&deployment.partitions, &deployment.replication})
      if (!number->is_given) *number = {1, title + "'s default"};
    return {};
  }
  if (!deployment.partitions.is_given) deployment.partitions = {members.value, assumed("one Raft group for each node")};
  const int usual = members.value >= 3 ? 3 : product.members.replicates_on_two ? members.value : 1;
  if (!deployment.replication.is_given) deployment.replication = {usual, assumed("the usual replication factor of ") + title};
  if (!product.members.caveat.empty()) deployment.warnings.push_back({members.place, std::string(product.members.caveat)});
  deployment.warnings.push_back(
      {members.place, title + " creates its Raft groups at run time. The scenario assumes " + std::to_string(deployment.partitions.value) + " with " +
                          std::to_string(deployment.replication.value) + (deployment.replication.value == 1 ? " replica" : " replicas") +
                          " each. Set cluster.partitions and cluster.replication to your own values"});
  return {};
}

}  // namespace nines::scenarios
