#include "scenarios/advise/clients/client_plan.hpp"

#include <algorithm>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "scenarios/advise/design.hpp"
#include "scenarios/advise/lines.hpp"
#include "scenarios/catalog/reader/product.hpp"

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

std::string client_wait_said(ClientWait wait) { return analysis::time_said(seconds(wait.all)); }

}  // namespace

ClientPlan client_plan(const Needs& needs, std::size_t regions) {
  constexpr const char* none_known = "a setting that makes clients fast enough: none known";
  const Product& product = product_of(needs);
  if (needs.start) return {};
  if (!product.has_timers_of_library()) {
    const Duration wait = product.keep_alive.value_or(clients::KeepAlive{}).most;
    if (wait <= longest_zone_outage && keeps_rto({wait, wait}, needs)) return {};
    if (!with_a_library(product.client).library) return {.words = none_known};
  }
  ClientChoice choice = usual_clients(needs, regions);
  std::vector<std::string> keys, steps;
  if (choice.via.fails_over_after > 0ns && !keeps_rto(wait_at_region(choice), needs)) {
    choice.via.fails_over_after = fast_address_failover;
    keys.push_back("via: {kind: global, failsOverAfter: " + seconds_value(fast_address_failover) + '}');
    steps.push_back(
        fmt::format("use a global load balancer that leaves a lost region within {:g} s (not on the bill)",
                    seconds(fast_address_failover)));
  }
  const std::vector<ClientRemedy> all = client_remedies(choice);
  if (!are_fast_enough(choice, needs) && !all.empty()) {
    const auto is_enough = [&](const ClientRemedy& one) { return are_fast_enough(one.choice, needs); };
    const ClientRemedy& remedy = *std::find_if(all.begin(), all.end() - 1, is_enough);
    keys.push_back("library: " + remedy.choice.name + ", options: " + options_value(remedy.choice.options));
    steps.push_back(fmt::format("{}: it leaves a dead server within {}, not {}", remedy.what,
                                client_wait_said(remedy.wait), client_wait_said(wait_at_server(choice))));
    if (remedy.fails_more) steps.back() += ", but more requests fail";
    choice = remedy.choice;
  }
  if (!are_fast_enough(choice, needs)) steps.emplace_back(none_known);
  return {keys.empty() ? "" : fmt::format("{{{}}}", fmt::join(keys, ", ")),
          analysis::plain(fmt::format("{}", fmt::join(steps, "; ")))};
}

bool may_workers_miss_rto(const Needs& needs) {
  constexpr std::size_t several = 3;
  if (!product_of(needs).has_timers_of_library()) return false;
  const ClientWait wait = wait_at_region(usual_clients(needs, several));
  return wait.all > wait.requests && !keeps_rto(wait, needs);
}

}  // namespace nines::scenarios
