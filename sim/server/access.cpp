#include "sim/server/access.hpp"

#include <algorithm>
#include <array>
#include <string_view>

#include <unistd.h>

#include <fmt/format.h>

namespace nines::scenarios::serve {
namespace {

// Takes the same time wherever the texts differ.
bool is_same_secret(std::string_view given, std::string_view secret) {
  if (given.size() != secret.size()) return false;
  int differences = 0;
  for (std::size_t i = 0; i < secret.size(); ++i) differences |= given[i] ^ secret[i];
  return differences == 0;
}

std::string_view token_in(const RequestHead& head) {
  constexpr std::string_view scheme = "Bearer ", key = "token=";
  if (head.method != "GET") return head.authorization.starts_with(scheme) ? std::string_view(head.authorization).substr(scheme.size()) : "";
  for (std::string_view rest = head.query; !rest.empty();) {
    const std::string_view pair = rest.substr(0, rest.find('&'));
    if (pair.starts_with(key)) return pair.substr(key.size());
    rest.remove_prefix(std::min(rest.size(), pair.size() + 1));
  }
  return {};
}

// The owner of any other name can make it point to this machine (DNS rebinding). The port is not checked, because containers and tunnels change it.
bool is_own_host(const RequestHead& head) {
  const std::string_view host = head.host;
  const std::size_t end = host.starts_with('[') ? host.find(']') + 1 : std::min(host.find(':'), host.size());
  const std::string_view name = host.substr(0, end), port = host.substr(end);
  const bool has_port = port.starts_with(':') && port.size() > 1 && port.find_first_not_of("0123456789", 1) == std::string_view::npos;
  if (!port.empty() && !has_port) return false;
  if (name == "localhost" || name == "127.0.0.1" || name == "[::1]" || name == head.local_address) return true;
  const bool is_address = !name.empty() && name.find_first_not_of(name.starts_with('[') ? "[]0123456789abcdef:." : "0123456789.") == std::string_view::npos;
  return is_address && !head.is_on_loopback;
}

}  // namespace

Result<std::string> new_token() {
  std::array<unsigned char, 24> bytes{};
  if (::getentropy(bytes.data(), bytes.size()) != 0) return fail(Place{}, "the system gives no random numbers for the token");
  std::string token;
  for (const unsigned char byte : bytes) token += fmt::format("{:02x}", byte);
  return token;
}

std::optional<Rejection> rejection_of(const RequestHead& head, const std::string& token) {
  if (!is_own_host(head))
    return Rejection{Status::forbidden, "This server does not answer to that host name. Open the address that nines serve printed."};
  if (head.origin && *head.origin != "http://" + head.host) return Rejection{Status::forbidden, "Requests from other sites are refused."};
  if (!is_same_secret(token_in(head), token))
    return Rejection{Status::forbidden, "The token is missing or wrong. Open the whole address that nines serve printed. It changes at every start.",
                     head.method == "GET" && head.path == "/"};
  return std::nullopt;
}

}  // namespace nines::scenarios::serve
