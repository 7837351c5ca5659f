#include "sim/commands/advise/clients/client_plan.hpp"

#include <algorithm>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "sim/commands/advise/design.hpp"
#include "sim/commands/advise/lines.hpp"

namespace nines::scenarios {
namespace {

// An assumption: a global load balancer with three health checks 10 s apart, as AWS Global Accelerator offers.
constexpr Duration fast_address_failover = 30s;

ClientChoice usual_clients(const Needs& needs, std::size_t regions) {
  ClientChoice choice = with_a_library(product_of(needs).client);
  if (!choice.is_via_given) choice.via = usual_via(usual_via_kind(*choice.library, regions));
  return choice;
}

bool keeps_rto(ClientWait wait, const Needs& needs) { return !needs.recovery || wait.all <= *needs.recovery; }

bool are_fast_enough(const ClientChoice& choice, const Needs& needs) {
  const ClientWait wait = wait_at_server(choice);
  return wait.requests < longest_zone_outage && keeps_rto(wait, needs) &&
         keeps_rto(wait_at_region(choice), needs);
}

std::string saving_said(ClientWait before, ClientWait after) {
  const auto said = [](Duration time) { return analysis::time_said(seconds(time)); };
  if (after.all == before.all)
    return fmt::format("requests move off a dead server within {} instead of {}", said(after.requests),
                       said(before.requests));
  return fmt::format("the client moves off a dead server within {} instead of {}", said(after.all),
                     said(before.all));
}

ClientChoice behind_proxy(ClientChoice choice) {
  choice.via.kind = clients::Via::Kind::proxy;
  choice.via.removes_after = usual_via(choice.via.kind).removes_after;
  return choice;
}

// Whether only a proxy makes them fast enough. It removes a dead server before clients dial again.
bool need_proxy(ClientChoice choice, const Needs& needs) {
  const auto can_be_fast_enough = [&] {
    const auto is_enough = [&](const ClientRemedy& one) { return are_fast_enough(one.choice, needs); };
    return are_fast_enough(choice, needs) || std::ranges::any_of(client_remedies(choice), is_enough);
  };
  if (choice.via.kind == clients::Via::Kind::direct || can_be_fast_enough()) return false;
  choice = behind_proxy(choice);
  return can_be_fast_enough();
}

// Changes what lies between clients and servers, and adds the steps. Returns the key `via`, or nothing.
std::string plan_via(const Needs& needs, ClientChoice& choice, std::vector<std::string>& steps) {
  std::string failover;
  if (choice.via.fails_over_after > 0ns && !keeps_rto(wait_at_region(choice), needs)) {
    choice.via.fails_over_after = fast_address_failover;
    failover = ", failsOverAfter: " + seconds_value(fast_address_failover);
    steps.push_back(fmt::format(
        "use a global load balancer that fails over from a lost region within {:g} s (cost not included)",
        seconds(fast_address_failover)));
  }
  if (!need_proxy(choice, needs)) return failover.empty() ? "" : "via: {kind: global" + failover + '}';
  choice = behind_proxy(choice);
  steps.push_back(
      fmt::format("use a proxy that removes a dead or frozen server within {:g} s (cost not included)",
                  seconds(choice.via.removes_after)));
  return "via: {kind: proxy, findsFrozen: true" + failover + '}';
}

}  // namespace

ClientPlan client_plan(const Needs& needs, std::size_t regions) {
  constexpr const char* none_known = "no known setting makes clients recover fast enough";
  const Product& product = product_of(needs);
  if (needs.start) return {};
  if (!product.has_timers_of_library()) {
    const Duration wait = product.keep_alive.value_or(clients::KeepAlive{}).most;
    if (wait <= longest_zone_outage && keeps_rto({wait, wait}, needs)) return {};
    if (!with_a_library(product.client).library) return {.words = none_known};
  }
  ClientChoice choice = usual_clients(needs, regions);
  std::vector<std::string> keys, steps;
  if (const std::string via = plan_via(needs, choice, steps); !via.empty()) keys.push_back(via);
  const std::vector<ClientRemedy> all = client_remedies(choice);
  if (!are_fast_enough(choice, needs) && !all.empty()) {
    const auto is_enough = [&](const ClientRemedy& one) { return are_fast_enough(one.choice, needs); };
    const ClientRemedy& remedy = *std::find_if(all.begin(), all.end() - 1, is_enough);
    keys.push_back("library: " + remedy.choice.name + ", options: " + options_value(remedy.choice.options));
    steps.push_back(remedy.what + ", so that " + saving_said(wait_at_server(choice), remedy.wait));
    if (remedy.fails_more) steps.back() += ". This makes more requests fail";
    choice = remedy.choice;
  }
  if (const std::string remedy = remedy_for_giving_up(choice); !remedy.empty()) {
    keys.emplace_back("maxReconnects: -1");
    steps.push_back(remedy + ", or the client gives up during a long outage");
  }
  if (!are_fast_enough(choice, needs)) steps.emplace_back(none_known);
  for (std::size_t i = 1; i < steps.size(); ++i) steps[i] = analysis::capitalized(steps[i]);
  return {keys.empty() ? "" : fmt::format("{{{}}}", fmt::join(keys, ", ")),
          analysis::plain(fmt::format("{}", fmt::join(steps, ". ")))};
}

bool may_workers_miss_rto(const Needs& needs) {
  constexpr std::size_t several = 3;
  if (!product_of(needs).has_timers_of_library()) return false;
  const ClientWait wait = wait_at_region(usual_clients(needs, several));
  return wait.all > wait.requests && !keeps_rto(wait, needs);
}

}  // namespace nines::scenarios
