// Names the random streams of a thing by its content, so that they do not depend on its position.
#pragma once

#include <cstdint>
#include <string_view>

namespace nines::world {

// A stable 64-bit key for Streams::of().
std::uint64_t stream_key(std::string_view kind, std::string_view name, std::uint64_t number = 0);

}  // namespace nines::world
