#include "models/world/stream_key.hpp"

#include "models/base/hash.hpp"

namespace nines::world {

std::uint64_t stream_key(std::string_view kind, std::string_view name, std::uint64_t number) {
  Hash hash;
  for (const std::string_view text : {kind, name}) {
    hash.add(text.size());
    for (const char c : text) hash.add(static_cast<unsigned char>(c));
  }
  hash.add(number);
  return hash.value();
}

}  // namespace nines::world
