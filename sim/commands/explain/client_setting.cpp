#include "sim/commands/explain/client_setting.hpp"

#include <string>

#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "models/clients/redial.hpp"
#include "scenarios/reader/schema/client_remedies.hpp"
#include "scenarios/reader/schema/client_rules.hpp"
#include "scenarios/reader/schema/product_rules.hpp"

namespace nines::scenarios {
namespace {

ClientWait wait_of_clients(const Cluster& cluster) { return wait_at_server(client_rules_of(cluster)); }

// A cluster that states its keep-alive gets the settings that are faster than that.
std::vector<ClientRemedy> remedies_for_clients(const Cluster& cluster) {
  ClientChoice choice = with_a_library(product_of(cluster).client);
  if (!choice.library) return {};
  if (product_of(cluster).keep_alive && !choice.is_via_given) choice.via = usual_via(usual_via_kind(*choice.library, 1));
  std::vector<ClientRemedy> all = client_remedies(choice);
  const ClientWait before = wait_of_clients(cluster);
  std::erase_if(all, [&](const ClientRemedy& one) { return !one.wait.is_shorter_than(before); });
  if (product_of(cluster).keep_alive)  // It does not say which protocol the clients use.
    std::erase_if(all, [&](const ClientRemedy& one) { return one.choice.name != choice.name; });
  return all;
}

}  // namespace

std::optional<Improvement> client_proposal(const Cluster& cluster) {
  const std::vector<ClientRemedy> all = remedies_for_clients(cluster);
  if (all.empty() || all.front().fails_more) return std::nullopt;
  // Without a library, the saving would include its retries, which the clients may have already.
  if (!product_of(cluster).client.library) return std::nullopt;
  const ClientRemedy& remedy = all.front();
  const std::string path = cluster.path + ".client.";
  Improvement proposal{.what = analysis::plain(remedy.what), .settings = {}};
  if (remedy.choice.name != product_of(cluster).client.name) proposal.settings.push_back({path + "library", remedy.choice.name});
  if (product_of(cluster).keep_alive)
    proposal.settings.push_back({path + "keepAlive", seconds_value(std::max(remedy.wait.all, rules_of(remedy.choice).keep_alive.most))});
  else
    proposal.settings.push_back({path + "options", options_value(remedy.choice.options)});
  return proposal;
}

analysis::AnswerLine client_wait_line(const Cluster& cluster) {
  constexpr Duration worth_a_line = 20s;
  const ClientWait wait = wait_of_clients(cluster);
  const bool has_no_other_server = cluster.brokers == 1 || standalone_gateways(cluster) == 1;
  if (wait.all <= worth_a_line || has_no_other_server) return {};
  const std::string words = std::string(wait.all > wait.requests ? "job workers" : "clients") + (wait.is_lower_bound ? " wait over " : " wait up to ") +
                            analysis::time_said(seconds(wait.all)) + " for a server that has stopped responding";
  const std::vector<ClientRemedy> all = remedies_for_clients(cluster);
  if (all.empty()) return {"Dead server", words + ". No known setting shortens this wait"};
  const ClientRemedy& remedy = all.front();
  if (remedy.wait.all == wait.all)
    return {"Dead server", words + ". To shorten the period of failed requests from " + analysis::time_said(seconds(wait.requests)) + " to " +
                               analysis::time_said(seconds(remedy.wait.requests)) + ", " + analysis::plain(remedy.what)};
  const char* price = remedy.fails_more ? ". The drawback is that more requests fail when a server stops responding" : "";
  return {"Dead server", words + (remedy.wait.is_lower_bound ? ". To shorten the wait to over " : ". To shorten the wait to ") +
                             analysis::time_said(seconds(remedy.wait.all)) + ", " + analysis::plain(remedy.what) + price};
}

std::optional<Improvement> reconnect_proposal(const Cluster& cluster) {
  if (client_rules_of(cluster).library.redial.rounds < 0) return std::nullopt;
  return Improvement{.what = analysis::plain(remedy_for_giving_up(product_of(cluster).client)),
                     .settings = {{cluster.path + ".client.maxReconnects", "-1"}}};
}

analysis::AnswerLine giving_up_line(const Cluster& cluster) {
  const std::optional<Improvement> remedy = reconnect_proposal(cluster);
  if (!remedy) return {};
  const Duration after = clients::gives_up_after(client_rules_of(cluster), 0).most;
  return {"Long outage", "clients give up reconnecting after " + analysis::time_said(seconds(after)) + ". To prevent this, " + remedy->what};
}

analysis::Table client_settings_sheet(const Cluster& cluster) {
  analysis::Table sheet{
      .key = "client_settings",
      .title = {},
      .method = "calculated from the library's timers: the time until the last client has left a dead server, in a cluster of three",
      .columns = {{"library", "library", ""}, analysis::verbatim_column("options", "options"), {"before", "before", "s"}, {"after", "after", "s"}},
      .rows = {},
      .notes = {}};
  const auto cell = [](Duration time) { return analysis::Cell{analysis::time_said(seconds(time)), seconds(time)}; };
  for (const ClientRemedy& one : remedies_for_clients(cluster))
    sheet.rows.push_back({{one.choice.name}, {options_value(one.choice.options)}, cell(wait_of_clients(cluster).all), cell(one.wait.all)});
  return sheet;
}

}  // namespace nines::scenarios
