// Decides whether a request may be answered: it must have the token, and must not come from the page of another site.
#pragma once

#include <optional>
#include <string>

#include "models/base/result.hpp"
#include "sim/server/response.hpp"

namespace nines::scenarios::serve {

struct RequestHead {
  std::string method, path, query;
  std::string host, authorization;
  std::optional<std::string> origin;
  // The address at which the request arrived, as a URL has it. Behind a container's port, clients know the server by another address.
  std::string local_address;
  bool is_on_loopback = true;
};

Result<std::string> new_token();  // 192 random bits from the system, in hexadecimal.

// Absent if the request may be answered. `GET /` has its token in the query, and all other requests have it in `Authorization`.
std::optional<Rejection> rejection_of(const RequestHead& head, const std::string& token);

}  // namespace nines::scenarios::serve
