#include "tests/seeded/catalogue.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "models/base/check.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "scenarios/reader/schema/resources.hpp"
#include "sim/commands/fuzz/mixed_rules.hpp"

namespace nines::seeded {

const std::vector<raft::Profile>& catalogue_profiles() {
  static const std::vector<raft::Profile> all = [] {
    const auto catalogs = scenarios::read_catalogs(scenarios::embedded_files("catalog"));
    SIM_CHECK(catalogs.has_value(), "the catalogues cannot be read");
    std::vector<raft::Profile> profiles;
    for (const scenarios::ProfileEntry& entry : catalogs->profiles)
      if (!scenarios::product_or_default(entry.product).in_sync) profiles.push_back(entry.profile);
    return profiles;
  }();
  return all;
}

const raft::Profile& catalogue_profile(std::string_view name) {
  const std::vector<raft::Profile>& all = catalogue_profiles();
  const auto found = std::find_if(all.begin(), all.end(), [&](const raft::Profile& profile) { return profile.name == name; });
  SIM_CHECK(found != all.end(), "the catalogue has no such profile");
  return *found;
}

testing_worlds::RandomWorld silent_world(std::uint64_t seed) {
  testing_worlds::RandomWorld world = testing_worlds::random_world(seed);
  testing_worlds::Dice dice(seed, 6);
  world::Cluster& cluster = world.options.clusters[0];
  raft::Profile& profile = cluster.profile;
  const bool own_rules = profile.replication == raft::Replication::push && dice.chance(0.25);
  if (own_rules) {
    profile.quiesce_after = profile.heartbeat * dice.between(2, 40);
    profile.leader_gone_after = profile.heartbeat * dice.between(1, 40);
  } else {
    profile = catalogue_profile(dice.chance(0.5) ? "cockroachdb" : "tikv");
    if (dice.chance(0.3)) {  // A fifth of every wait, so that more happens in the same time.
      for (Duration* wait : {&profile.heartbeat, &profile.election_timeout, &profile.election_timeout_max, &profile.tick, &profile.check_quorum.window,
                             &profile.check_quorum.interval, &profile.lease, &profile.quiesce_after, &profile.leader_gone_after})
        *wait /= 5;
    }
  }
  world.text += ", but rather " + profile.name + ", silent after " + std::to_string(seconds(profile.quiesce_after)) + " s, gossip after " +
                std::to_string(seconds(profile.leader_gone_after)) + " s";
  if (dice.chance(0.6)) {
    const double rate = dice.chance(0.5) ? 0 : dice.magnitude(0.02, 2);
    cluster.load = {rate, rate > 0 ? 512 : 0};
    world.text += ", load rather " + std::to_string(rate);
  }
  if (dice.chance(0.3)) {
    world.options.horizon *= 4;
    for (failure::Mode& mode : world.options.modes) mode.up_time.a *= 4;
    world.text += ", four times as slow";
  }
  return world;
}

testing_worlds::RandomWorld detecting_world(std::uint64_t seed) {
  testing_worlds::RandomWorld world = testing_worlds::random_world(seed);
  testing_worlds::Dice dice(seed, 12);
  raft::Profile& profile = world.options.clusters[0].profile;
  if (dice.chance(0.3)) {
    world.text += fuzz::mix_detection(profile, dice);
    return world;
  }
  profile = catalogue_profile(std::array{"nats-2.9", "nats-2.14", "rabbitmq-4", "rabbitmq-4"}[static_cast<std::size_t>(dice.between(0, 3))]);
  world.text += ", but rather " + profile.name;
  profile.flush.delay = 0ns;  // Late flushes break Raft's promises; let_disks_fail() brings them back.
  if (dice.chance(0.6)) {     // The faults of these worlds last seconds, so most are too short for the real timers.
    for (Duration* wait : {&profile.election_timeout, &profile.election_timeout_max, &profile.check_quorum.window, &profile.check_quorum.interval,
                           &profile.detector.interval, &profile.reconnect_after})
      *wait /= 5;
    profile.heartbeat = std::min<Duration>(profile.heartbeat, 200ms);
    world.text += " with a fifth of its timeouts";
  }
  return with_room_to_catch_up(std::move(world));
}

testing_worlds::RandomWorld with_room_to_catch_up(testing_worlds::RandomWorld world) {
  const raft::Profile& profile = world.options.clusters[0].profile;
  for (topology::LinkLaw* link : {&world.options.topology.same_zone, &world.options.topology.same_region})
    if (link->bandwidth_bytes_per_s * seconds(profile.election_timeout) / 2 < static_cast<double>(profile.append_batch_bytes))
      link->bandwidth_bytes_per_s = 0;
  return world;
}

// Tests name seeds at which a bug once showed. Another list of profiles would turn these seeds into other worlds.
testing_worlds::RandomWorld random_world(std::uint64_t seed) {
  static const std::vector<raft::Profile> profiles = [] {
    std::vector<raft::Profile> named;
    for (const char* name : {"cockroachdb", "consul-1", "etcd-3.4", "etcd-3.5", "kafka-kraft-4", "nuraft", "raft-paper", "redpanda-24", "tikv",
                             "zeebe-8.10", "zeebe-8.5", "zeebe-8.6", "zeebe-8.7", "zeebe-8.8", "zeebe-8.9"})
      named.push_back(catalogue_profile(name));
    return named;
  }();
  return testing_worlds::random_world(seed, profiles);
}

}  // namespace nines::seeded
