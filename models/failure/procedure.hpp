// A procedure is what people or a platform do over time, such as a failover or a rolling update. It is a plain value with three functions. It sees
// and changes its surroundings only through `Access`, and keeps no reference to them, so it can be copied with them.
#pragma once

#include <concepts>

#include "models/base/time.hpp"
#include "models/failure/change.hpp"

namespace nines::failure {

template <class T, class Access>
concept ProcedureOn = std::copyable<T> && requires(T procedure, const T fixed, Access& access, const Change& change, Instant at) {
  { fixed.due() } -> std::same_as<Instant>;  // When it acts next; `never` while it waits for a change.
  procedure.observe(access, change);         // A fault has begun or ended.
  procedure.act(access, at);                 // `at` is due().
};

}  // namespace nines::failure
