// Profiles that extend another one, and plain values.
#include <algorithm>
#include <random>
#include <stdexcept>
#include <string>
#include <vector>

#include <gmock/gmock.h>

#include "analysis/exact/kind.hpp"
#include "models/workload/capacity.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "scenarios/reader/catalog/profile_bases.hpp"
#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/schema/shorthand/tree.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/run/source/catalog_files.hpp"
#include "tests/scenarios/reader/schema/files.hpp"
#include "tests/support/seeds.hpp"

namespace nines::scenarios::profile_extension_test {

using testing::HasSubstr;
using testing::StartsWith;
using Files = std::vector<SourceFile>;

// The body begins in line 4.
SourceFile profile(const std::string& name, const std::string& body) {
  return {name + ".yaml", "apiVersion: nines/v1\nkind: Profile\nmetadata: {name: " + name + "}\n" + body};
}

// The errors of the first file.
std::string errors_of(const Files& files) {
  const auto read = read_catalog_file(files.front(), {files, &embedded_catalogs()});
  return read ? "" : lines(read.error());
}

ProfileEntry entry_of(const Files& files) {
  const auto read = read_catalog_file(files.front(), {files, &embedded_catalogs()});
  if (!read) throw std::runtime_error(lines(read.error()));
  return read->profiles.front();
}

std::string explained(const ProfileEntry& entry, const std::string& path) {
  const auto found = std::ranges::find(entry.explanations, path, &Explanation::path);
  return found == entry.explanations.end() ? "" : found->value + " | " + found->source;
}

// What the simulation, the solver and the bottleneck law get from a scenario with this profile.
std::string model_of(const std::string& name, const Files& files, std::vector<Setting> settings = {}) {
  if (!files.empty() && !errors_of(files).empty()) return "invalid";
  settings.insert(settings.begin(), {{"cluster.profile", name}, {"load", "10/s"}});
  const char* text =
      "apiVersion: nines/v1\nkind: Scenario\nmetadata: {name: s}\ntopology:\n"
      "  regions: [{name: us-east-1, zones: [a, b, c]}]\n"
      "  nodePools: {pool: {zones: us-east-1/*, nodes: 3, disk: {type: gp3, size: 64Gi}}}\n"
      "cluster: {profile: none, brokers: 3, replication: 3}\noperations: {platform: kubernetes}\n";
  const auto scenario = read_scenario(text, "s.yaml", *catalogs_with(embedded_catalogs(), files), settings);
  if (!scenario) return "invalid";
  world::Options world = to_world(*scenario);
  for (world::Cluster& cluster : world.clusters) cluster.profile.name.clear();
  const workload::Deployment deployment = deployment_of(*scenario, world, 0);
  return analysis::content_of(world, world.modes) + analysis::content_of(world.services) +
         std::to_string(workload::capacity(deployment, workload::healthy(deployment)).per_s);
}

Node tree_of(const ProfileEntry& entry) { return parse_yaml(*entry.text, "tree").value(); }

// One key in each line, because a line may have only 10,000 characters.
SourceFile file_of(const std::string& name, const Node& tree) {
  std::string body;
  for (const Node::Entry& entry : tree.entries) {
    if (entry.key == "apiVersion" || entry.key == "kind" || entry.key == "metadata") continue;
    body += entry.key + (entry.value.entries.empty() ? ": " + entry.value.written() + '\n' : ":\n");
    for (const Node::Entry& inner : entry.value.entries) body += "  " + inner.key + ": " + inner.value.written() + '\n';
  }
  return profile(name, body);
}

void drop_sources(Node& node) {
  if (const Node* value = node.find("value"); value != nullptr && node.find("source") != nullptr) {
    node = Node(*value);
    return;
  }
  for (Node::Entry& entry : node.entries) drop_sources(entry.value);
}

TEST(ProfileExtension, WithoutChangesIsItsBase) {
  for (const ProfileEntry& base : embedded_catalogs().profiles) {
    const std::string& name = base.profile.name;
    const Files files{profile("ours", "extends: between\n"), profile("between", "extends: " + name + '\n')};
    const std::string expected = model_of(name, {});
    ASSERT_NE(expected, "invalid") << name;
    EXPECT_TRUE(model_of("ours", files) == expected) << name;
    const ProfileEntry ours = entry_of(files);
    EXPECT_EQ(ours.explanations.size(), base.explanations.size()) << name;
    for (const Explanation& value : base.explanations) EXPECT_EQ(explained(ours, value.path), explained(base, value.path)) << name;
  }
}

TEST(ProfileExtension, EveryValueOfEveryProfileCanBePlain) {
  for (const ProfileEntry& base : embedded_catalogs().profiles) {
    Node tree = tree_of(base);
    drop_sources(tree);
    const Files files{file_of(base.profile.name, tree)};
    ASSERT_EQ(errors_of(files), "") << base.profile.name;
    EXPECT_TRUE(model_of(base.profile.name, files) == model_of(base.profile.name, {})) << base.profile.name;
    for (const Explanation& value : entry_of(files).explanations)
      EXPECT_THAT(value.source, StartsWith("assumption: your own value in " + files[0].name + ':')) << value.path;
  }
}

// Takes a few values from another built-in profile. `extension` gets them as plain values, and `copy` is the
// whole base with the same edits. The keys of `raft` go to `settings` instead, as a scenario would set them.
struct DrawnChange {
  Node extension = tree::map({}, {}), copy;
  std::vector<Setting> settings;

  DrawnChange(const ProfileEntry& base, const ProfileEntry& other, std::mt19937_64& random) : copy(tree_of(base)) {
    tree::put(extension, "extends", tree::scalar(base.profile.name, {}));
    for (const Node::Entry& section : tree_of(other).entries) {
      if (copy.find(section.key) == nullptr || section.value.find("value") != nullptr) continue;
      for (const Node::Entry& entry : section.value.entries)
        if (entry.value.find("value") != nullptr && random() % 12 == 0) take(section.key, entry);
    }
    // The copy must be valid without the settings, and `rebalance: step-down` needs priorities.
    const Node* raft = extension.find("raft");
    if (raft == nullptr || raft->find("rebalance") == nullptr) return;
    if (const Node* priorities = raft->find("priorityElection")) tree::put(*tree::entry(&copy, "raft"), "priorityElection", *priorities);
  }

  void take(const std::string& section, const Node::Entry& entry) {
    const Node& value = *entry.value.find("value");
    if (extension.find(section) == nullptr) tree::put(extension, section, tree::map({}, {}));
    tree::put(*tree::entry(&extension, section), entry.key, value);
    if (section == "raft" && entry.key != "clientTimeout" && entry.key != "rebalance" && entry.key != "matchMayFall")
      settings.push_back({"cluster.raft." + entry.key, value.written()});
    else
      tree::put(*tree::entry(&copy, section), entry.key, entry.value);
  }
};

TEST(ProfileExtension, WithDrawnKeysEqualsAnEditedCopyAndTheSettingsOfAScenario) {
  const std::vector<ProfileEntry>& all = embedded_catalogs().profiles;
  std::mt19937_64 random(testing_worlds::test_seed());
  std::uint64_t changed = 0;
  const std::uint64_t draws = testing_worlds::seeds(120);
  for (std::uint64_t draw = 0; draw < draws; ++draw) {
    const ProfileEntry& base = all[draw % all.size()];
    const DrawnChange change(base, all[random() % all.size()], random);
    const SourceFile extension = file_of("ours", change.extension);
    const std::string model = model_of("ours", {extension});
    const std::string& name = base.profile.name;
    const std::string expected = model_of(name, {file_of(name, change.copy)}, change.settings);
    EXPECT_TRUE(model == expected) << extension.text << errors_of({extension}) << (expected == "invalid");
    if (model != "invalid" && model != model_of(name, {})) ++changed;
  }
  EXPECT_GT(changed, draws / 5);
}

TEST(ProfileExtension, MarksItsPlainValuesAndKeepsTheSourcesOfAllOthers) {
  const ProfileEntry ours = entry_of({profile("ours", "extends: team\nraft:\n  heartbeat: 50ms\n  preVote: {value: off, source: our flags}\n"),
                                      profile("team", "extends: etcd-3.5\nraft: {electionTimeout: 500ms}\nsupport: {arm: false}\n")});
  EXPECT_EQ(explained(ours, "raft.heartbeat"), "50ms | assumption: your own value in ours.yaml:6");
  EXPECT_EQ(explained(ours, "raft.preVote"), "off | our flags");
  EXPECT_EQ(explained(ours, "raft.electionTimeout"), "500ms | assumption: your own value in team.yaml:5");
  EXPECT_EQ(explained(ours, "support.arm"), "false | assumption: your own value in team.yaml:6");
  EXPECT_EQ(explained(ours, "raft.appendBatch"), "1MiB | etcd etcdserver/raft.go, maxSizePerMsg");
  EXPECT_THAT(explained(ours, "raft.electionTimeoutMax"), StartsWith("0.95s | follows heartbeat or electionTimeout, as in etcd raft.go"));
  EXPECT_EQ(ours.profile.tick, 50ms);
  EXPECT_EQ(ours.profile.check_quorum.window, 500ms);
}

TEST(ProfileExtension, ClaimsNoMeasurementOfWhatItChanges) {
  using analysis::Grounds;
  const auto evidence = [](const std::string& body) {
    const auto found = entry_of({profile("ours", "extends: etcd-3.4\n" + body)}).product->evidence;
    return std::pair(found.elections, found.capacity);
  };
  EXPECT_EQ(evidence("raft: {preVote: off}\n"), std::pair(Grounds::measured, Grounds::measured));
  EXPECT_EQ(evidence("raft: {preVote: freshness}\n"), std::pair(Grounds::assumed, Grounds::measured));
  EXPECT_EQ(evidence("service: {leader: 9us}\n"), std::pair(Grounds::measured, Grounds::assumed));
  EXPECT_EQ(evidence("service: {leader: 9us}\nproduct: {capacity: published}\n").second, Grounds::published);
}

TEST(ProfileExtension, ReplacesAMapValueAsAWholeAndDropsKeysOnRequest) {
  const SourceFile team = profile("team", "extends: etcd-3.5\nproduct: {keepAlive: {min: 1s, max: 2s}}\n");
  EXPECT_EQ(errors_of({profile("ours", "extends: team\nproduct: {keepAlive: {min: 1s}}\n"), team}),
            "5:22: 'max' is missing: The time after which the last clients drop their connection to an unresponsive server.\n");
  const SourceFile bare = profile("bare", "extends: etcd-3.5\nwithout: [footprint, product.members.witness]\n");
  const ProfileEntry ours = entry_of({profile("ours", "extends: bare\nwithout: [footprint]\n"), bare});
  EXPECT_EQ(ours.footprint.quota, 0);
  EXPECT_TRUE(ours.product->members.has_witnesses);
  EXPECT_TRUE(ours.product->members.needs_replacing);
}

TEST(ProfileExtension, MayReplaceItsBaseAndThenKeepsItsAliases) {
  const Files files{profile("ours", "extends: camunda-8.9\n"),
                    profile("zeebe-8.9", "extends: zeebe-8.9\nraft: {appendWindow: 9}\nwithout: [measured]\n")};
  const SharedCatalogs once = catalogs_with(embedded_catalogs(), files);
  for (const SharedCatalogs& all : {once, catalogs_with(*once, files)}) {
    ASSERT_NE(all->profile("camunda-8.9"), nullptr);
    EXPECT_EQ(all->profile("camunda-8.9")->profile.append_window, 9);
    EXPECT_EQ(all->profile("ours")->profile.append_window, 9);
  }
}

TEST(ProfileExtension, UsesTheServicesOfItsNearestBaseUnlessItNamesOthers) {
  const SharedCatalogs all =
      catalogs_with(embedded_catalogs(), {profile("ours", "extends: team\n"), profile("team", "extends: zeebe-8.7\nwithout: [product]\n"),
                                          profile("newer", "extends: team\nproduct: {servicesOf: zeebe-8.9}\n")});
  ASSERT_NE(all->services_of("zeebe-8.7"), all->services_of("zeebe-8.9"));
  EXPECT_EQ(all->services_of("ours"), all->services_of("zeebe-8.7"));
  EXPECT_EQ(all->services_of("newer"), all->services_of("zeebe-8.9"));
}

TEST(ProfileExtension, InheritsTheRulesThatTheNameOfAnOlderProfileImplies) {
  for (const char* name : {"zeebe-8.7", "zeebe-8.9", "etcd-3.5"}) {
    Node older = tree_of(*embedded_catalogs().profile(name));
    tree::erase(&older, "product");
    const Files files{profile("ours", "extends: " + std::string(name) + '\n'), file_of(name, older)};
    EXPECT_TRUE(model_of("ours", files) == model_of(name, files)) << name;
    const auto rules = [](const ProfileEntry& entry) {
      const Product& p = *entry.product;
      return std::tuple(p.words.name, p.words.broker, p.load, p.has_region_failover, p.three_zones_by, p.chart, p.equal_zones, p.compresses,
                        p.has_continuous_backups, p.zone_aware_since);
    };
    EXPECT_EQ(rules(entry_of(files)), rules(entry_of({files[1]}))) << name;
  }
}

TEST(ProfileExtension, NamesEachMistakeOnceWithItsPlace) {
  const auto alone = [](const std::string& body) { return errors_of({profile("ours", body)}); };
  EXPECT_EQ(alone("extends: etcd-3.9\n"), "4:10: no profile is called 'etcd-3.9'; did you mean 'etcd-3.7'?\n");
  EXPECT_THAT(alone("extends: theirs\n"), HasSubstr("must be listed under catalogs.files"));
  EXPECT_THAT(alone("extends: theirs.yaml\n"), StartsWith("4:10: expected the name of a profile, not its file"));
  EXPECT_THAT(alone("extends: [vault, nomad]\n"), StartsWith("4:10: expected the name of one profile"));
  EXPECT_EQ(alone("extends: ours\n"), "4:10: the profile 'ours' cannot extend itself\n");
  EXPECT_EQ(alone("extend: vault\n"), "4:1: unknown key 'extend'; did you mean 'extends'?\n");
  EXPECT_EQ(alone("extends: vault\nraft: {heartbeet: 1s}\nservise: {}\n"),
            "5:8: unknown key 'heartbeet'; did you mean 'heartbeat'?\n"
            "6:1: unknown key 'servise'; did you mean 'service'?\n");
  EXPECT_EQ(alone("extends: vault\nwithout: [suport]\n"), "5:11: the profile 'vault' has no key 'suport'; did you mean 'support'?\n");
  EXPECT_THAT(alone("extends: vault\nraft: {tick: 0, tick: 0}\n"), StartsWith("5:17: 'tick' is given twice"));
  EXPECT_THAT(alone("extends: raft-paper\nraft: {heartbeat: 1s}\n"), StartsWith("5:19: the heartbeat must be shorter than the election timeout"));
  // The conflict is with an inherited value, which has no line in this file.
  EXPECT_THAT(alone("extends: redpanda-24\nraft: {rebalance: none}\n"), StartsWith("4:10: a leader balancer needs"));
}

TEST(ProfileExtension, NamesACycleAndABrokenBase) {
  const SourceFile a = profile("a", "extends: b\n");
  EXPECT_EQ(errors_of({a, profile("b", "extends: c\n"), profile("c", "extends: a\n")}),
            "4:10: profiles cannot extend each other in a cycle: a extends b, which extends c, which extends a\n");
  EXPECT_EQ(errors_of({a, profile("b", "extends: valt\n")}),
            "4:10: a extends b, which extends valt, but no profile is called 'valt'; did you mean 'vault'?\n");
  EXPECT_EQ(errors_of({a, profile("b", "extends: vault\ngroups: some\n")}), "4:10: the base 'b' is invalid. Fix the errors in b.yaml first\n");
  Files chain;
  for (int i = 0; i < 22; ++i) chain.push_back(profile("p" + std::to_string(i), i == 21 ? "extends: vault\n" : "extends: p" + std::to_string(i + 1)));
  EXPECT_THAT(errors_of(chain), HasSubstr("at most 20 bases"));
  chain.erase(chain.begin());
  EXPECT_EQ(errors_of(chain), "");
}

TEST(ProfileExtension, AnIncompleteProfileWithoutABaseGetsOneError) {
  const std::string errors = errors_of({profile("ours", "groups: many\nraft: {heartbeat: 50ms}\n")});
  EXPECT_THAT(errors, StartsWith("1:1: this profile lacks "));
  EXPECT_THAT(errors, HasSubstr("add 'extends: NAME'"));
  EXPECT_EQ(std::ranges::count(errors, '\n'), 1);
}

TEST(ProfileExtension, WorksAmongTheFilesOfAWholeCatalogue) {
  Files files = embedded_files("catalog");
  files.insert(files.begin(), profile("ours", "extends: camunda-8.9\nraft: {appendWindow: 9}\n"));
  const Catalogs all = read_catalogs(files).value();
  EXPECT_EQ(all.profile("ours")->profile.append_window, 9);
  EXPECT_EQ(all.profile("ours")->profile.election_timeout, 2500ms);
}

}  // namespace nines::scenarios::profile_extension_test
