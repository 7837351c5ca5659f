// The catalogue's profiles for seeded tests, which visit worlds of every system that a user can name.
#pragma once

#include <string_view>
#include <vector>

#include "models/raft/profile.hpp"
#include "tests/support/random_world.hpp"

namespace nines::seeded {

const std::vector<raft::Profile>& catalogue_profiles();
const raft::Profile& catalogue_profile(std::string_view name);

// testing_worlds::random_world, half of them with one of the catalogue's profiles, except those of detecting_world.
testing_worlds::RandomWorld random_world(std::uint64_t seed);

// testing_worlds::random_world with a system whose groups fall silent: CockroachDB's and TiKV's profiles as they are, quicker ones, and rules of
// others with silence added. Most of them have little to do or nothing, so that they do fall silent.
testing_worlds::RandomWorld silent_world(std::uint64_t seed);

// testing_worlds::random_world with the rules of models/raft/detection.cpp: the profiles of NATS and RabbitMQ as they are, quicker ones, and other
// systems with a mixture of these rules.
testing_worlds::RandomWorld detecting_world(std::uint64_t seed);

// The same world without a limit on links where one batch takes more than half an election timeout. There a member may campaign before the batch
// arrives, and never catch up.
testing_worlds::RandomWorld with_room_to_catch_up(testing_worlds::RandomWorld world);

}  // namespace nines::seeded
