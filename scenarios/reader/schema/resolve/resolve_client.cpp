#include "scenarios/reader/schema/resolve/resolve_client.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/catalog/client_document.hpp"
#include "scenarios/reader/catalog/product_document.hpp"
#include "scenarios/reader/schema/client_remedies.hpp"
#include "scenarios/reader/schema/product_rules.hpp"

namespace nines::scenarios {
namespace {

class ClientResolver {
 public:
  ClientResolver(ClientDocument written, const Cluster& cluster, Context& context)
      : written_(std::move(written)), product_(product_of(cluster)), path_(cluster.path + ".client."), context_(context) {}

  void choose_library(const Catalogs& catalogs, const Place& of_profile) {
    if (written_.library.ok) {
      product_.keep_alive.reset();
      choice() = client_called(*written_.library, catalogs);
      choice().is_library_given = true;
    }
    if (written_.keep_alive.ok) product_.keep_alive = *written_.keep_alive;
    if (written_.keep_alive.ok || uses_library()) product_.is_keep_alive_assumed = false;
    const Place& place = written_.library.ok ? written_.library.place : of_profile;
    if (choice().library) return check_library(place);
    if (choice().name.empty()) return;
    std::vector<std::string> known;
    known.reserve(catalogs.clients.size());
    for (const auto& library : catalogs.clients) known.push_back(library->name);
    context_.error(place, "there is no client library named '" + choice().name + "'" + did_you_mean(choice().name, known, context_));
  }

  void set_options() {
    for (const NamedValue<Duration>& one : written_.options) {
      if (choice().name.empty()) context_.error(one.name.place, "options belong to a library: set client.library, or give client.keepAlive");
      if (choice().library && one.value.ok) set_option(one);
    }
    const bool has_pool = uses_library() && choice().library->has_pool;
    if (written_.request_every.ok) choice().request_every = *written_.request_every;
    if (!has_pool) ignore(written_.request_every, "requestEvery", "unless the library has a pool of connections");
    if (has_pool) explain(written_.request_every, "requestEvery", seconds_value(usual_request_every), "assumption");
    if (!uses_library()) return;
    for (const ClientLibrary::Option& option : choice().library->options)
      if (!choice().options.contains(option.name))
        context_.explain_default(path_ + "options." + option.name, seconds_value(option.usual), option.source);
  }

  void set_reconnects() {
    if (!choice().library || choice().library->redial.rounds < 0) {
      const char* why = "unless the library can give up";
      ignore(written_.max_reconnects, "maxReconnects", why);
      ignore(written_.restart_after, "restartAfter", why);
      return;
    }
    const ClientLibrary::Redial& redial = choice().library->redial;
    if (written_.max_reconnects.ok) choice().max_reconnects = *written_.max_reconnects;
    explain(written_.max_reconnects, "maxReconnects", std::to_string(redial.rounds), redial.source.c_str());
    if (choice().max_reconnects.value_or(0) < 0) return ignore(written_.restart_after, "restartAfter", "because the clients never give up");
    if (written_.restart_after.ok) choice().restart_after = *written_.restart_after;
    explain(written_.restart_after, "restartAfter", seconds_value(usual_restart_after), "assumption: operators notice, and restart the application");
  }

  void set_via(std::size_t regions) {
    using enum clients::Via::Kind;
    const ViaDocument written = written_.via.value_or(ViaDocument{});
    const clients::Via::Kind usual = uses_library() ? usual_via_kind(*choice().library, regions) : direct;
    clients::Via& via = choice().via = usual_via(written.kind.ok ? *written.kind : usual);
    choice().is_via_given = written.kind.ok;
    if (via.kind == direct) {
      if (usual != direct)
        context_.warning(written.kind.place, choice().library->title + " accepts only one address, so it cannot switch servers by itself");
      const char* why = "while client.via.kind is direct";
      ignore(written.removes_after, "via.removesAfter", why);
      ignore(written.closes_connections, "via.closesConnections", why);
      ignore(written.finds_frozen, "via.findsFrozen", why);
      ignore(written.fails_over_after, "via.failsOverAfter", why);
      return;
    }
    via.fails_over_after = regions > 1 ? usual_via(global).fails_over_after : 0ns;
    if (written.removes_after.ok) via.removes_after = *written.removes_after;
    if (written.closes_connections.ok) via.closes_connections = *written.closes_connections;
    if (written.finds_frozen.ok) via.finds_frozen = *written.finds_frozen;
    if (written.fails_over_after.ok) via.fails_over_after = *written.fails_over_after;
    choice().is_removal_given = written.removes_after.ok;
    choice().is_failover_given = written.fails_over_after.ok;
    if (regions == 1) ignore(written.fails_over_after, "via.failsOverAfter", "in one region");
    explain(written.kind, "via.kind", usual == global ? "global" : "service", "assumption: the library accepts only one address");
    explain(written.removes_after, "via.removesAfter", seconds_value(via.removes_after),
            via.kind == proxy ? "HAProxy's manual: inter 2s, fall 3" : "Kubernetes, node-monitor-grace-period");
    if (regions > 1)
      explain(written.fails_over_after, "via.failsOverAfter", seconds_value(via.fails_over_after),
              "assumption: three health checks 30 s apart, and a TTL of 60 s");
  }

  void check_keep_alive() {
    if (!written_.keep_alive.ok || !choice().library) return;
    const Duration shortest = shortest_wait(choice());
    if (written_.keep_alive->most >= shortest) return;
    context_.warning(written_.keep_alive.place, fmt::format("{} cannot be configured to leave a dead or frozen server within {}. It can need {}",
                                                            choice().library->title, seconds_value(written_.keep_alive->most), seconds_value(shortest)) +
                                                    as_hint(". Give client.library and client.options in place of client.keepAlive"));
  }

  // It replaces the profile's.
  std::optional<Duration> timeout_of_library() {
    const ClientLibrary* library = choice().library.get();
    if (library == nullptr || !library->timeout) return std::nullopt;
    return std::max<Duration>(1ms, library->time_of(*library->timeout, choice().options));
  }

  void put_into(Cluster& cluster) {
    if (written_.timeout.ok) cluster.profile.client_timeout = *written_.timeout;
    if (written_.round_trip.ok) cluster.client_round_trip = *written_.round_trip;
    if (written_.way.ok) product_.client_way = *written_.way;
    if (written_.token_lifetime.ok) product_.token_lifetime = *written_.token_lifetime;
    cluster.product = std::make_shared<const Product>(std::move(product_));
  }

 private:
  ClientChoice& choice() { return product_.client; }
  bool uses_library() const { return product_.has_timers_of_library(); }

  void check_library(const Place& place) {
    for (const ClientLibrary::Remedy& remedy : choice().library->remedies)
      if (!remedy.library.empty() && std::ranges::count(choice().others, remedy.library, &ClientLibrary::name) == 0)
        context_.error(place, fmt::format("a remedy of {} names the library '{}', which no catalogue has", choice().name, remedy.library));
    if (uses_library() && written_.way.ok && *written_.way == clients::Way::leader && product_.client_way != clients::Way::leader)
      context_.warning(written_.way.place,
                       "with 'way: leader', the figures use only the keep-alive of " + choice().library->title + ", and none of its other timers");
    const std::vector<std::string>& products = choice().library->products;
    if (!written_.library.ok || products.empty() || std::ranges::count(products, product_.words.name) > 0) return;
    context_.warning(place, fmt::format("{} is a client of {}, not of {}", choice().name, products.front(), product_.words.name));
  }

  void set_option(const NamedValue<Duration>& written) {
    const ClientLibrary& library = *choice().library;
    const ClientLibrary::Option* option = checked_option(library, written.name, context_);
    if (option == nullptr) return;
    choice().options[option->name] = *written.value;
    const Duration used = option->in_effect(choice().options);
    const bool is_deadline = library.timeout && library.timeout->factors.contains(option->name);
    if (is_deadline ? written_.timeout.ok : !uses_library())
      return ignore(written.value, "options." + option->name, is_deadline ? "because client.timeout overrides it" : "because client.keepAlive overrides it");
    if (used == *written.value || used >= clients::forever) return;
    Wording words = fmt::format("{} uses {} in place of this {}", library.title, seconds_value(used), option->name);
    if (std::max(*written.value, option->least) < option->server_least)
      words = words + fmt::format(", because by default the server rejects less than {}", seconds_value(option->server_least)) +
              as_hint(". If yours accepts it, set client.keepAlive");
    context_.warning(written.value.place, words);
  }

  template <class Value>
  void ignore(const Written<Value>& written, const std::string& key, const char* why) {
    if (written.given) context_.warning(written.place, fmt::format("'{}{}' has no effect {}", path_, key, why));
  }
  template <class Value>
  void explain(const Written<Value>& written, const char* key, std::string value, const char* source) {
    if (!written.given) context_.explain_default(path_ + key, std::move(value), source);
  }

  ClientDocument written_;
  Product product_;
  std::string path_;
  Context& context_;
};

}  // namespace

void resolve_client(const ClusterDocument& written, const Scenario& scenario, const Catalogs& catalogs, Cluster& cluster, Context& context) {
  if (cluster.product == nullptr) return;
  std::set<std::string> regions;
  for (const NodePool& pool : scenario.topology.pools)
    if (std::ranges::count(cluster.pools, pool.name) > 0)
      for (const std::string& zone : pool.occupied) regions.insert(zone.substr(0, zone.find('/')));
  ClientResolver resolver(written.client.value_or(ClientDocument{}), cluster, context);
  resolver.choose_library(catalogs, written.profile.place);
  resolver.set_options();
  resolver.set_reconnects();
  resolver.set_via(regions.size());
  resolver.check_keep_alive();
  const bool has_own_timeout = written.raft && written.raft->client_timeout.given;
  if (const auto timeout = resolver.timeout_of_library(); timeout && !has_own_timeout) cluster.profile.client_timeout = *timeout;
  resolver.put_into(cluster);
}

}  // namespace nines::scenarios
