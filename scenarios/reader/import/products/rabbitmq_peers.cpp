#include "scenarios/reader/import/products/rabbitmq_peers.hpp"

#include <algorithm>
#include <cstddef>
#include <sstream>
#include <string_view>

namespace nines::scenarios {
namespace {

// Sources: rabbitmq.com, "Cluster Formation and Peer Discovery" and "Clustering Guide". Each is followed by one address.
constexpr std::string_view keys_of_peers[] = {"classic_config_nodes", "formation_dns_hostname", "formation_consul_host", "formation_etcd_endpoints",
                                              "formation_etcd_host",  "k8s_service_name",       "k8s_seed_node",         "join_cluster "};

// Everything that may configure the node or run in it, without the lines that are comments.
std::string settings_and_scripts(const SeenProgram& node) {
  std::string all = command_text(*node.container) + '\n';
  for (const auto& file : node.configuration.files) all += file.text->text + '\n';
  for (const Node& variable : node.configuration.variables)
    all += text_below(variable, {"name"}) + '=' + (variable.find("value") == nullptr ? "$" : text_below(variable, {"value"})) + '\n';
  if (const Node* hook = below(*node.container, {"lifecycle", "postStart", "exec"})) all += command_text(*hook) + '\n';
  for (const Node& hook : items_below(*node.spec, {"post_start"})) all += command_text(hook) + '\n';
  std::istringstream lines(all);
  std::string kept;
  for (std::string line; std::getline(lines >> std::ws, line);)
    if (!line.starts_with('#') && !line.starts_with('%')) kept += line + '\n';
  return kept;
}

// The word after each key that contains `part`, in a file, a variable or a command. `folded` is `text` in lower case, with '_' for '.'.
std::vector<std::string> words_after(std::string_view text, std::string_view folded, std::string_view part) {
  std::vector<std::string> words;
  for (std::size_t at = folded.find(part); at != std::string_view::npos; at = folded.find(part, at)) {
    at = text.find_first_of(" \t\n=,", at);
    std::string_view word;
    do {  // Flags, such as --ram, are skipped.
      const std::size_t begin = std::min(text.find_first_not_of(" \t=,\"'", at), text.size());
      at = std::min(text.find_first_of(" \t\r\n\\;&|", begin), text.size());
      word = text.substr(begin, at - begin);
    } while (word.starts_with('-'));
    words.emplace_back(word.find('`') == std::string_view::npos ? word : "$");
  }
  return words;
}

// The list in `{cluster_nodes, {['rabbit@a', 'rabbit@b'], disc}}` and in `-rabbit cluster_nodes ...`.
void add_erlang_nodes(std::string_view text, std::vector<std::string>& addresses) {
  constexpr std::string_view key = "cluster_nodes";
  for (std::size_t at = text.find(key); at != std::string_view::npos; at = text.find(key, at)) {
    const std::size_t begin = std::min(text.find_first_not_of(" \t\r\n,{\"'", at + key.size()), text.size());
    at = text.substr(begin).starts_with('[') ? std::min(text.find(']', begin), text.size()) : begin;
    addresses.emplace_back(text.substr(begin).starts_with('$') ? "$" : text.substr(begin, at - begin));
  }
}

std::optional<std::string> cookie_of(const SeenProgram& node, std::string_view text, std::string_view folded) {
  for (const char* key : {"erlang_cookie=", "erl_cookie=", "-setcookie "})
    for (std::string& cookie : words_after(text, folded, key)) {
      std::erase_if(cookie, [](char c) { return c == '"' || c == '\''; });
      return cookie.find('$') == std::string::npos ? cookie : std::string();
    }
  const bool has_file = folded.find("erlang_cookie") != std::string_view::npos || node.spec->written().find(".erlang.cookie") != std::string::npos;
  return has_file ? std::optional(std::string()) : std::nullopt;
}

bool runs_unread_script(const SeenProgram& node) {
  std::istringstream words(command_text(*node.container));
  const auto& files = node.configuration.files;
  for (std::string word; words >> word;) {
    const std::size_t end = word.find(".sh");
    if (end == std::string::npos) continue;
    const std::string path = word.substr(0, end + 3), name = path.substr(path.rfind('/') + 1);
    if (name == "docker-entrypoint.sh") continue;  // That of the official image joins nothing.
    return std::none_of(files.begin(), files.end(), [&](const Configuration::File& file) { return file.path.ends_with(name); });
  }
  return false;
}

}  // namespace

FoundPeers peers_of_rabbitmq(const SeenProgram& node) {
  const std::string text = settings_and_scripts(node);
  std::string folded = lowered(text);
  std::replace(folded.begin(), folded.end(), '.', '_');
  FoundPeers peers{.addresses = {}, .cookie = cookie_of(node, text, folded), .runs_unread_script = runs_unread_script(node)};
  for (const std::string_view key : keys_of_peers)
    for (const std::string& address : words_after(text, folded, key)) peers.addresses.push_back(address);
  add_erlang_nodes(text, peers.addresses);
  for (const std::string& backend : words_after(text, folded, "peer_discovery_backend")) {
    if (backend.find("k8s") != std::string::npos || backend == "kubernetes")
      peers.addresses.push_back(node.name);  // It joins the pods of one StatefulSet.
    else if (peers.addresses.empty() && backend.find("classic") == std::string::npos)
      peers.addresses.emplace_back("$");  // Such as the tags of machines on AWS.
  }
  return peers;
}

}  // namespace nines::scenarios
