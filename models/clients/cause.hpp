// Why requests fail or wait. The table of losses and incidents use the same causes and words.
#pragma once

#include <cstdint>
#include <string_view>

namespace nines::clients {

enum class Cause : std::uint8_t {
  none,
  election,
  keep_alive,
  reconnect,
  back_off,
  gave_up,
  cut_link,
  no_quorum,
  failover,
  forced_restart,
  restore,
  rebuild,
  tokens,
  program,
  lockout,
  stall,
  full_disks,
  slowness,
  overload,
  in_sync_set,
};

struct CauseWords {
  std::string_view name;     // For a table: "keep-alive".
  std::string_view meaning;  // A clause: "the replicas elect a new leader".
};
CauseWords words_of(Cause cause);
std::string_view meaning_of_cause(std::string_view name);  // Empty if no cause has this name.

}  // namespace nines::clients
