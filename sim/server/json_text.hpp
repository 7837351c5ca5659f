// Writes JSON as the page receives it.
#pragma once

#include <string>

namespace nines::scenarios {

// Returns one line. Invalid UTF-8, which a pasted file may contain, is replaced instead of throwing.
// `Json` is a type of nlohmann/json, whose header stays out of ours.
template <class Json>
std::string json_text(const Json& json) {
  return json.dump(-1, ' ', false, Json::error_handler_t::replace);
}

}  // namespace nines::scenarios
