#include "scenarios/reader/catalog/client_library.hpp"

#include <algorithm>

namespace nines::scenarios {

Duration ClientLibrary::Option::in_effect(const ClientOptions& given) const {
  const auto found = given.find(name);
  const Duration value = found == given.end() ? usual : found->second;
  Duration used = std::min(most, std::max(least, value == 0ns ? if_zero : value));
  // A gRPC client doubles its keep-alive time whenever the server rejects its pings (gRPC proposal A8, Client-side Keepalive).
  while (used > 0ns && used < server_least) used *= 2;
  return used;
}

const ClientLibrary::Option* ClientLibrary::option(std::string_view called) const {
  const auto found = std::ranges::find(options, called, &Option::name);
  return found == options.end() ? nullptr : &*found;
}

Duration ClientLibrary::time_of(const Timer& timer, const ClientOptions& given) const {
  double sum_s = seconds(timer.fixed);
  for (const Option& one : options)
    if (const auto factor = timer.factors.find(one.name); factor != timer.factors.end()) sum_s += factor->second * seconds(one.in_effect(given));
  return from_seconds(std::min(sum_s, seconds(clients::forever)));
}

clients::Via usual_via(clients::Via::Kind kind) {
  using enum clients::Via::Kind;
  // Kubernetes, kube-controller-manager: node-monitor-grace-period. A readiness probe is assumed to need as long.
  constexpr Duration node_is_not_ready = 50s;
  // HAProxy's manual: inter 2s and fall 3. A check that gets no answer lasts one interval too.
  constexpr Duration checks_fail = 11s;
  // An assumption: three health checks 30 s apart, as in Route 53, and a TTL of 60 s.
  constexpr Duration dns_fails_over = 150s;
  if (kind == direct) return {};
  if (kind == proxy) return {.kind = kind, .removes_after = checks_fail};
  return {.kind = kind, .removes_after = node_is_not_ready, .finds_frozen = true, .fails_over_after = kind == global ? dns_fails_over : 0ns};
}

clients::Via::Kind usual_via_kind(const ClientLibrary& library, std::size_t regions) {
  using enum clients::Via::Kind;
  if (!library.has_one_address) return direct;
  return regions > 1 ? global : service;
}

clients::Rules rules_of(const ClientChoice& choice) {
  // Linux, ip-sysctl: tcp_retries2 of 15 gives a lower bound of 924.6 s.
  constexpr Duration tcp_gives_up = 925s;
  const ClientLibrary& library = *choice.library;
  const auto time_of = [&](const ClientLibrary::Timer& timer) { return library.time_of(timer, choice.options); };
  const Duration notices = time_of(library.notices);
  const bool has_pings = notices < clients::forever;
  const Duration earlier = has_pings ? std::min(notices, time_of(library.earlier)) : 0ns;
  clients::Rules rules{.keep_alive = {notices - earlier, notices}, .retries = library.retries, .via = choice.via};
  rules.library = {.tcp_gives_up = tcp_gives_up,
                   .reconnect = time_of(library.reconnect),
                   .dial_dead = time_of(library.dial_dead),
                   .dial_frozen = time_of(library.dial_frozen),
                   .avoids_lost_server = library.avoids_lost_server,
                   .has_pool = library.has_pool,
                   .worker_connections = library.worker_connections};
  const ClientLibrary::Redial& redial = library.redial;
  rules.library.redial = {.pause = time_of(redial.pause), .growth = redial.growth, .longest_pause = redial.longest_pause, .timeout = redial.timeout};
  if (redial.rounds >= 0) {
    rules.library.redial.rounds = choice.max_reconnects.value_or(redial.rounds);
    rules.library.redial.restart = choice.restart_after.value_or(usual_restart_after);
  }
  if (library.unacknowledged && has_pings) rules.library.unacknowledged = time_of(*library.unacknowledged);
  if (library.workers_notice) rules.library.workers_notice = time_of(*library.workers_notice);
  if (library.has_pool) {
    const Duration every = choice.request_every.value_or(usual_request_every);
    rules.keep_alive = {every, every};
    rules.library.poll = notices;
  }
  return rules;
}

}  // namespace nines::scenarios
