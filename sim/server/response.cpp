#include "sim/server/response.hpp"

namespace nines::scenarios::serve {
namespace {

const char* phrase_of(Status status) {
  switch (status) {
    case Status::ok: return "OK";
    case Status::bad_request: return "Bad Request";
    case Status::forbidden: return "Forbidden";
    case Status::not_found: return "Not Found";
    case Status::too_large: return "Content Too Large";
    case Status::invalid: return "Unprocessable Content";
    case Status::unavailable: return "Service Unavailable";
    case Status::internal_error: break;
  }
  return "Internal Server Error";
}

std::string head_of(Status status, const std::string& type, const std::string& policy) {
  std::string head = "HTTP/1.1 " + std::to_string(static_cast<int>(status)) + ' ' + phrase_of(status) + "\r\n";
  head += "Content-Type: " + type + "; charset=utf-8\r\n";
  head += "Content-Security-Policy: " + policy + "; frame-ancestors 'none'\r\n";
  return head +
         "X-Content-Type-Options: nosniff\r\n"
         "Cross-Origin-Resource-Policy: same-origin\r\n"
         "Referrer-Policy: no-referrer\r\n"
         "Cache-Control: no-store\r\n"
         "Connection: close\r\n\r\n";
}

}  // namespace

std::string page_response() { return head_of(Status::ok, "text/html", std::string(page_policy())).append(page_html()); }

// Browsers show plain text, so somebody who opens a wrong address can read the reason.
std::string lines_head(Status status) { return head_of(status, "text/plain", "default-src 'none'"); }

std::string error_line(std::string_view why) { return R"({"errors": [{"what": ")" + std::string(why) + "\"}]}\n"; }

std::string response_to(const Rejection& rejection) {
  if (rejection.asks_for_token) return head_of(rejection.status, "text/html", std::string(token_page_policy())).append(token_page_html());
  return lines_head(rejection.status) + error_line(rejection.why);
}

}  // namespace nines::scenarios::serve
