// What one server accepts. scenarios/guide/workbench.md states these numbers.
#pragma once

#include <chrono>
#include <cstddef>

namespace nines::scenarios::serve {

inline constexpr std::size_t most_head_bytes = 8 << 10, most_body_bytes = 1 << 20;
inline constexpr std::size_t most_connections = 64;
inline constexpr std::size_t most_workers = 2;  // Further requests wait.
inline constexpr std::size_t most_worker_bytes = std::size_t{2} << 30;
inline constexpr std::size_t most_tried = 200;  // Designs in the chart.
inline constexpr std::size_t most_found_keys = 12;

// A client has so long to send its whole request, and to take each part of the response.
inline constexpr std::chrono::seconds client_time{10};
inline constexpr std::chrono::minutes usual_work_time{5};

}  // namespace nines::scenarios::serve
