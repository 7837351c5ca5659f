#include "scenarios/run/figures/client_words.hpp"

#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "models/clients/redial.hpp"

namespace nines::scenarios {
namespace {

// What the scenario gives, and then what is assumed.
class ClientParts {
 public:
  std::vector<std::string>& of(bool is_given) { return is_given ? given_ : assumed_; }

  std::string said() const {
    const char* between = given_.empty() ? "assumed: " : "; assumed: ";
    return analysis::plain(fmt::format("{}{}{}", fmt::join(given_, ", "), assumed_.empty() ? "" : between, fmt::join(assumed_, ", ")));
  }

 private:
  std::vector<std::string> given_, assumed_;
};

std::string client_time_said(Duration time) { return time < clients::forever ? analysis::exact_time_said(seconds(time)) : "off"; }

void add_via_parts(const ClientChoice& choice, ClientParts& all, ClientParts& few) {
  using enum clients::Via::Kind;
  const clients::Via& via = choice.via;
  if (via.kind == direct) return;
  const char* kind = via.kind == proxy ? "via a proxy" : via.kind == global ? "via Services" : "via a Service";
  for (ClientParts* parts : {&all, &few}) parts->of(choice.is_via_given).emplace_back(kind);
  all.of(choice.is_removal_given).push_back("a dead server is removed after " + client_time_said(via.removes_after));
  if (via.closes_connections) all.of(true).emplace_back("connections are closed on removal");
  if (via.fails_over_after == 0ns) return;
  const std::string failover = "their endpoint fails over from a lost region after " + client_time_said(via.fails_over_after);
  for (ClientParts* parts : {&all, &few}) parts->of(choice.is_failover_given).push_back(failover);
}

void add_reconnect_parts(const ClientChoice& choice, ClientParts& all, ClientParts& few) {
  const std::string& option = choice.library->redial.rounds_option;
  if (option.empty()) return;
  const clients::Rules rules = rules_of(choice);
  const clients::Redial& redial = rules.library.redial;
  const bool is_given = choice.max_reconnects.has_value();
  const std::string setting = option + ' ' + std::to_string(redial.rounds);
  if (redial.rounds < 0) {
    for (ClientParts* parts : {&all, &few}) parts->of(is_given).push_back(setting);
    return;
  }
  const std::string gives_up = "gives up after " + analysis::time_said(seconds(clients::gives_up_after(rules, 0).most));
  few.of(is_given).push_back(gives_up);
  all.of(is_given).push_back(gives_up + " (" + setting + "; -1 prevents that)");
  all.of(choice.restart_after.has_value()).push_back("is restarted " + client_time_said(redial.restart) + " after its servers");
}

}  // namespace

void put_client_words(const Product& product, analysis::Subject::Cluster& cluster) {
  constexpr std::size_t one_line = 64;
  const ClientChoice& choice = product.client;
  if (choice.library && product.keep_alive)
    cluster.clients = cluster.short_clients =
        "leave an unresponsive server within " + client_time_said(product.keep_alive->most) + " (client.keepAlive)";
  if (!product.has_timers_of_library()) return;
  const ClientLibrary& library = *choice.library;
  ClientParts all, few;
  for (ClientParts* parts : {&all, &few}) parts->of(choice.is_library_given).push_back(library.title);
  for (const ClientLibrary::Option& option : library.options) {
    const bool is_deadline = library.timeout && library.timeout->factors.contains(option.name);
    const bool is_given = choice.options.contains(option.name);
    if (is_deadline && !is_given) continue;  // client.timeout may have replaced it.
    const std::string words = option.name + ' ' + client_time_said(option.in_effect(choice.options));
    all.of(is_given).push_back(words);
    const bool is_of_pings = library.notices.factors.contains(option.name);
    if (is_given || is_of_pings) few.of(is_given).push_back(words);
  }
  if (library.has_pool) {
    const Duration every = choice.request_every.value_or(usual_request_every);
    all.of(choice.request_every.has_value()).push_back("each sends a request every " + client_time_said(every));
  }
  add_reconnect_parts(choice, all, few);
  add_via_parts(choice, all, few);
  cluster.clients = all.said();
  cluster.short_clients = cluster.clients.size() <= one_line ? cluster.clients : few.said();
}

}  // namespace nines::scenarios
