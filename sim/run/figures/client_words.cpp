#include "sim/run/figures/client_words.hpp"

#include <string>
#include <utility>
#include <vector>

#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "models/clients/redial.hpp"

namespace nines::scenarios {
namespace {

// The clauses of one sentence. `verbs` have the clients as their subject, and `others` have a subject of their own.
struct Clauses {
  std::vector<std::string> verbs, others;

  std::string said(const std::string& subject, const char* and_that) const {
    std::string words = verbs.empty() ? "" : subject + ' ' + analysis::listed(verbs);
    if (others.empty()) return words;
    return words + (words.empty() ? "" : and_that) + analysis::listed(others);
  }
};

// What the scenario gives, and then what is assumed.
class ClientParts {
 public:
  Clauses& of(bool is_given) { return is_given ? given_ : assumed_; }

  std::string said() const {
    const std::string given = given_.said("your clients", ", and ");
    const std::string assumed = assumed_.said(given_.verbs.empty() ? "clients" : "they", ". It also assumes that ");
    if (assumed.empty()) return analysis::plain(given);
    return analysis::plain((given.empty() ? "the model assumes that " : given + ". The model assumes that ") + assumed);
  }

 private:
  Clauses given_, assumed_;
};

std::string client_time_said(Duration time) { return time < clients::forever ? analysis::exact_time_said(seconds(time)) : "off"; }

void add_via_parts(const ClientChoice& choice, ClientParts& all, ClientParts& few) {
  using enum clients::Via::Kind;
  const clients::Via& via = choice.via;
  if (via.kind == direct) return;
  const char* by_service = via.kind == global ? "connect through Kubernetes Services" : "connect through a Kubernetes Service";
  const char* kind = via.kind == proxy ? "connect through a proxy" : by_service;
  for (ClientParts* parts : {&all, &few}) parts->of(choice.is_via_given).verbs.emplace_back(kind);
  all.of(choice.is_removal_given).others.push_back("a dead server is removed after " + client_time_said(via.removes_after));
  if (via.closes_connections) all.of(true).others.emplace_back("the connections to a removed server are closed");
  if (via.fails_over_after == 0ns) return;
  const std::string failover = "the client endpoint fails over to another region in " + client_time_said(via.fails_over_after);
  for (ClientParts* parts : {&all, &few}) parts->of(choice.is_failover_given).others.push_back(failover);
}

void add_reconnect_parts(const ClientChoice& choice, ClientParts& all, ClientParts& few) {
  const std::string& option = choice.library->redial.rounds_option;
  if (option.empty()) return;
  const clients::Rules rules = rules_of(choice);
  const clients::Redial& redial = rules.library.redial;
  const bool is_given = choice.max_reconnects.has_value();
  const std::string setting = option + " is " + std::to_string(redial.rounds);
  if (redial.rounds < 0) {
    for (ClientParts* parts : {&all, &few}) parts->of(is_given).others.push_back(setting);
    return;
  }
  const std::string gives_up = "give up reconnecting after " + analysis::time_said(seconds(clients::gives_up_after(rules, 0).most));
  few.of(is_given).verbs.push_back(gives_up);
  all.of(is_given).verbs.push_back(gives_up + " (" + setting + ", and -1 prevents that)");
  all.of(choice.restart_after.has_value()).verbs.push_back("are restarted " + client_time_said(redial.restart) + " after their servers");
}

}  // namespace

void put_client_words(const Product& product, analysis::Subject::Cluster& cluster) {
  constexpr std::size_t one_line = 64;
  const ClientChoice& choice = product.client;
  if (choice.library && product.keep_alive)
    cluster.clients = cluster.short_clients =
        "your clients leave an unresponsive server within " + client_time_said(product.keep_alive->most) + " (client.keepAlive)";
  if (!product.has_timers_of_library()) return;
  const ClientLibrary& library = *choice.library;
  ClientParts all, few;
  const bool needs_article = library.title.find(" client") != std::string::npos && library.title.find("'s") == std::string::npos;
  for (ClientParts* parts : {&all, &few}) parts->of(choice.is_library_given).verbs.push_back((needs_article ? "use the " : "use ") + library.title);
  for (const ClientLibrary::Option& option : library.options) {
    const bool is_deadline = library.timeout && library.timeout->factors.contains(option.name);
    const bool is_given = choice.options.contains(option.name);
    if (is_deadline && !is_given) continue;  // client.timeout may have replaced it.
    const std::string words = option.name + " is " + client_time_said(option.in_effect(choice.options));
    all.of(is_given).others.push_back(words);
    const bool is_of_pings = library.notices.factors.contains(option.name);
    if (is_given || is_of_pings) few.of(is_given).others.push_back(words);
  }
  if (library.has_pool) {
    const Duration every = choice.request_every.value_or(usual_request_every);
    all.of(choice.request_every.has_value()).verbs.push_back("each send a request every " + client_time_said(every));
  }
  add_reconnect_parts(choice, all, few);
  add_via_parts(choice, all, few);
  cluster.clients = all.said();
  cluster.short_clients = cluster.clients.size() <= one_line ? cluster.clients : few.said();
}

}  // namespace nines::scenarios
