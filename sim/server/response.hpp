// The text of HTTP responses. Each ends when its connection closes, so its length need not be known in advance.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace nines::scenarios::serve {

enum class Status : std::uint16_t {
  ok = 200,
  bad_request = 400,
  forbidden = 403,
  not_found = 404,
  too_large = 413,
  invalid = 422,
  internal_error = 500,
  unavailable = 503,
};

struct Rejection {
  Status status = Status::bad_request;
  std::string why;              // A sentence of the program. It never quotes the request.
  bool asks_for_token = false;  // A person has opened the page without its token, and gets a page that says what to do.
};

std::string page_response();
std::string lines_head(Status status);         // Lines of JSON follow it.
std::string error_line(std::string_view why);  // For a sentence without quotation marks and backslashes.
std::string response_to(const Rejection& rejection);

// embed.cmake generates these.
std::string_view page_html();
std::string_view page_policy();
std::string_view token_page_html();
std::string_view token_page_policy();

}  // namespace nines::scenarios::serve
