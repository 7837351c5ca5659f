// Receives the response to a request, line by line.
#pragma once

#include <string>

#include "sim/server/response.hpp"

namespace nines::scenarios::serve {

class Reply {
 public:
  virtual ~Reply() = default;
  // Sends one line of JSON. Only the first line decides the status. Can be called on any thread.
  virtual void send(const std::string& line, Status status) = 0;
};

}  // namespace nines::scenarios::serve
