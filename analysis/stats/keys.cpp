// The names by which JSON and result files store alarms, origins and resources. Released names must stay.
#include "analysis/stats/keys.hpp"

#include <algorithm>
#include <array>
#include <cstddef>

#include "analysis/stats/detail/alarm.hpp"
#include "analysis/stats/metric.hpp"

namespace nines::analysis {
namespace {

// Each list has the order of its enumeration.
constexpr std::array alarm_keys{"too_small", "often_overloaded", "unstable", "unsupported", "methods_disagree", "interrupted", "broken",
                                "unsolved",  "cannot_work",      "unpinned", "warning",     "self_defeating",   "conditional"};
constexpr std::array origin_keys{"unknown", "simulated", "calculated", "approximated", "combined", "withheld"};
constexpr std::array resource_keys{"partition_thread",  "cpu",     "flush",     "flush_rate",  "disk_bytes",   "network_bytes", "replication_window",
                                   "secondary_storage", "workers", "no_leader", "write_limit", "request_limit"};

template <class Enum, class Keys>
std::optional<Enum> with_key(const Keys& keys, std::string_view key) {
  const auto found = std::find(keys.begin(), keys.end(), key);
  return found == keys.end() ? std::nullopt : std::optional(static_cast<Enum>(found - keys.begin()));
}

}  // namespace

std::string_view key_of(Alarm::Kind kind) { return alarm_keys.at(static_cast<std::size_t>(kind)); }
std::string_view key_of(Origin origin) { return origin_keys.at(static_cast<std::size_t>(origin)); }
std::string_view key_of(workload::Resource resource) { return resource_keys.at(static_cast<std::size_t>(resource)); }

Origin last_origin() { return static_cast<Origin>(origin_keys.size() - 1); }
workload::Resource last_resource() { return static_cast<workload::Resource>(resource_keys.size() - 1); }

std::optional<Alarm::Kind> alarm_kind_of(std::string_view key) { return with_key<Alarm::Kind>(alarm_keys, key); }
std::optional<Origin> origin_of(std::string_view key) { return with_key<Origin>(origin_keys, key); }
std::optional<workload::Resource> resource_of(std::string_view key) { return with_key<workload::Resource>(resource_keys, key); }

}  // namespace nines::analysis
