#include "scenarios/reader/catalog/client_document.hpp"

#include <algorithm>
#include <utility>

#include "scenarios/reader/catalog/catalog_document.hpp"
#include "scenarios/reader/catalog/product_document.hpp"

namespace nines::scenarios {
namespace {

using LibraryTime = Time<0, 86'400'000'000'000>;  // A day.

// A time, or `never`.
struct TimeOrNever {
  using Value = Duration;
  static bool read(const Node& node, Duration& out, Context& context) {
    out = clients::forever;
    return node.text == "never" || LibraryTime::read(node, out, context);
  }
  static std::string schema(Definitions& definitions) { return Text::schema(definitions); }
};

struct LibraryOptionDocument {
  Written<std::string> name, source;
  Written<Duration> usual, if_zero, least, most, server_least;
};
struct LibraryTimerDocument {
  Written<Duration> fixed;
  std::vector<NamedValue<double>> factors;
  Written<std::string> source;
};
struct LibraryRemedyDocument {
  std::vector<NamedValue<Duration>> options;
  Written<std::string> library, by;
};
struct LibraryRedialDocument {
  std::optional<LibraryTimerDocument> pause;
  Written<double> growth;
  Written<Duration> longest_pause, timeout;
  Written<int> rounds;
  Written<std::string> rounds_option, source;
};
struct LibraryDocument {
  Written<std::string> api_version, kind, title;
  CatalogMetadata metadata;
  std::vector<std::string> products;
  std::vector<LibraryOptionDocument> options;
  std::optional<LibraryTimerDocument> notices, earlier, unacknowledged, timeout, workers_notice;
  std::optional<LibraryTimerDocument> reconnect, dial_dead, dial_frozen;
  Cited<bool> has_pool, avoids_lost_server, retries, has_one_address;
  Cited<bool> has_round_robin;
  Cited<int> worker_connections;
  std::vector<LibraryRemedyDocument> remedies;
  std::optional<LibraryRedialDocument> redial;
};

}  // namespace

template <>
struct Table<LibraryOptionDocument> {
  static const char* name() { return "libraryOption"; }
  static Fields<LibraryOptionDocument> fields() {
    using D = LibraryOptionDocument;
    static constexpr Field<D> all[]{
        required<LibraryTime, &D::usual>("default", "Its value if nobody sets it."),
        optional_field<TimeOrNever, &D::if_zero>("ifZero", "What a value of 0 means."),
        optional_field<LibraryTime, &D::least>("min", "The library raises smaller values to this one."),
        optional_field<LibraryTime, &D::most>("max", "The library lowers larger values to this one."),
        optional_field<LibraryTime, &D::server_least>("serverMin", "By default, a server rejects values below this one."),
        required<Text, &D::source>("source", "Where these values are from."),
    };
    return all;
  }
};

template <>
struct Table<LibraryTimerDocument> {
  static const char* name() { return "libraryTimer"; }
  static Fields<LibraryTimerDocument> fields() {
    using D = LibraryTimerDocument;
    static constexpr Field<D> all[]{
        optional_field<TimeOrNever, &D::fixed>("fixed", "The part that no option changes."),
        optional_field<NamedValues<Real<0, 100'000>>, &D::factors>("options", "The factor of each option."),
        required<Text, &D::source>("source", "Where this rule is from."),
    };
    return all;
  }
};

template <>
struct Table<LibraryRemedyDocument> {
  static const char* name() { return "libraryRemedy"; }
  static Fields<LibraryRemedyDocument> fields() {
    using D = LibraryRemedyDocument;
    static constexpr Field<D> all[]{
        optional_field<NamedValues<LibraryTime>, &D::options>("options", "The values to propose."),
        optional_field<Name, &D::library>("library", "Another entry, to which the options belong."),
        optional_field<Text, &D::by>("by", "The setting that chooses it."),
    };
    return all;
  }
};

template <>
struct Table<LibraryRedialDocument> {
  static const char* name() { return "libraryRedial"; }
  static Fields<LibraryRedialDocument> fields() {
    using D = LibraryRedialDocument;
    static constexpr Field<D> all[]{
        required<Object<LibraryTimerDocument>, &D::pause>("pause", "The pause after the first round of attempts."),
        optional_field<Real<1010, 100'000>, &D::growth>("growth", "The factor by which each further pause grows."),
        optional_field<LibraryTime, &D::longest_pause>("longestPause", "The limit of that growth."),
        optional_field<LibraryTime, &D::timeout>("timeout", "How long an attempt to connect to an unresponsive server lasts."),
        optional_field<Integer<0, 1'000'000>, &D::rounds>("rounds", "The number of rounds after which the client gives up permanently."),
        optional_field<Text, &D::rounds_option>("roundsOption", "The library's name for that number."),
        required<Text, &D::source>("source", "Where these values are from."),
    };
    return all;
  }
};

template <>
struct Table<LibraryDocument> {
  static const char* name() { return "clientLibrary"; }
  static Fields<LibraryDocument> fields() {
    using D = LibraryDocument;
    using Timer = Object<LibraryTimerDocument>;
    static constexpr Field<D> all[]{
        required<Constant<CatalogVersion>, &D::api_version>("apiVersion", "The version of this format."),
        required<Name, &D::kind>("kind", "Client."),
        required<Object<CatalogMetadata>, &D::metadata>("metadata", "Name and description."),
        required<Text, &D::title>("title", "The library's name in the output."),
        optional_field<List<Text>, &D::products>("products", "The products that it can talk to."),
        optional_field<Named<Object<LibraryOptionDocument>>, &D::options>("options", "Its timers by name."),
        required<Timer, &D::notices>("notices", "The longest time until the client abandons an unresponsive server."),
        optional_field<Timer, &D::earlier>("earlier", "How much earlier the client may abandon the server."),
        optional_field<Timer, &D::workers_notice>("workersNotice", "The shortest time until job workers abandon an unresponsive server."),
        optional_field<Timer, &D::unacknowledged>("unacknowledged", "Its TCP_USER_TIMEOUT, if it sends pings."),
        optional_field<Timer, &D::reconnect>("reconnect", "Its pause before a new connection."),
        optional_field<Timer, &D::dial_dead>("dialDead", "The time lost by connecting to a dead server."),
        optional_field<Timer, &D::dial_frozen>("dialFrozen", "The time lost by connecting to a frozen server."),
        optional_field<Object<LibraryRedialDocument>, &D::redial>("redial", "How the client retries while no server responds."),
        optional_field<Timer, &D::timeout>("timeout", "The deadline of a request."),
        optional_field<Sourced<Flag>, &D::has_pool>("pool", "Whether each request in flight uses its own connection."),
        optional_field<Sourced<Flag>, &D::has_one_address>("oneAddress", "Whether the client accepts only one server address."),
        optional_field<Sourced<Flag>, &D::has_round_robin>("roundRobin", "Whether its requests go to all servers in turn."),
        optional_field<Sourced<Flag>, &D::avoids_lost_server>("avoidsLostServer", "Whether the client tries the failed server last."),
        optional_field<Sourced<Flag>, &D::retries>("retries", "Whether the client retries requests until their deadline."),
        optional_field<Sourced<Integer<1, 100>>, &D::worker_connections>("workerConnections", "The number of connections of a job worker."),
        optional_field<List<Object<LibraryRemedyDocument>>, &D::remedies>("remedies",
                                                                          "The settings to recommend, starting with the smallest change."),
    };
    return all;
  }
};

const ClientLibrary::Option* checked_option(const ClientLibrary& library, const Written<std::string>& name, Context& context) {
  if (const ClientLibrary::Option* option = library.option(*name)) return option;
  std::string known;
  for (const ClientLibrary::Option& option : library.options) known += (known.empty() ? "" : ", ") + option.name;
  context.error(name.place, library.name + " has no option '" + *name + "' that nines models. It has " +
                                (known.empty() ? "none, so set another client.library" : known));
  return nullptr;
}

namespace {

ClientLibrary::Timer library_timer(const std::optional<LibraryTimerDocument>& written, const ClientLibrary& library, Context& context) {
  if (!written) return {};
  if (!written->fixed.given && written->factors.empty()) context.error(written->source.place, "a timer needs 'fixed', 'options' or both");
  ClientLibrary::Timer timer{.fixed = *written->fixed};
  for (const NamedValue<double>& factor : written->factors)
    if (checked_option(library, factor.name, context) != nullptr) timer.factors[*factor.name] = *factor.value;
  return timer;
}

ClientLibrary::Redial library_redial(const LibraryRedialDocument& written, const ClientLibrary& library, Context& context) {
  if (written.growth.given != written.longest_pause.given) context.error(written.source.place, "give both 'growth' and 'longestPause', or neither");
  if (written.rounds.given != written.rounds_option.given) context.error(written.source.place, "give both 'rounds' and 'roundsOption', or neither");
  if (written.rounds.given && written.growth.given)
    context.error(written.rounds.place, "a limit on the rounds is modelled only with a constant pause");
  return {.pause = library_timer(written.pause, library, context),
          .growth = written.growth.ok ? *written.growth : 1,
          .longest_pause = *written.longest_pause,
          .timeout = *written.timeout,
          .rounds = written.rounds.ok ? *written.rounds : -1,
          .rounds_option = *written.rounds_option,
          .source = *written.source};
}

ClientLibrary::Remedy library_remedy(const LibraryRemedyDocument& written, const ClientLibrary& library, Context& context) {
  ClientLibrary::Remedy remedy{.library = *written.library, .by = *written.by};
  for (const NamedValue<Duration>& one : written.options)
    if (written.library.given || checked_option(library, one.name, context) != nullptr) remedy.options[*one.name] = *one.value;
  return remedy;
}

}  // namespace

void add_client_library(const Node& root, Catalogs& catalogs, Context& context) {
  LibraryDocument document;
  if (!Object<LibraryDocument>::read(root, document, context)) return;
  ClientLibrary library{.name = *document.metadata.name, .title = *document.title, .products = document.products};
  for (const LibraryOptionDocument& one : document.options) {
    const Duration most = one.most.given ? *one.most : clients::forever;
    if (most < *one.least) context.error(one.most.place, "max must be at least min");
    library.options.push_back({*one.name, *one.source, *one.usual, *one.if_zero, *one.least, most, *one.server_least});
  }
  library.notices = library_timer(document.notices, library, context);
  library.earlier = library_timer(document.earlier, library, context);
  library.reconnect = library_timer(document.reconnect, library, context);
  library.dial_dead = library_timer(document.dial_dead, library, context);
  library.dial_frozen = library_timer(document.dial_frozen, library, context);
  if (document.unacknowledged) library.unacknowledged = library_timer(document.unacknowledged, library, context);
  if (document.timeout) library.timeout = library_timer(document.timeout, library, context);
  if (document.workers_notice) library.workers_notice = library_timer(document.workers_notice, library, context);
  if (document.redial) library.redial = library_redial(*document.redial, library, context);
  lay(document.has_pool, library.has_pool);
  lay(document.has_round_robin, library.has_round_robin);
  lay(document.avoids_lost_server, library.avoids_lost_server);
  lay(document.retries, library.retries);
  lay(document.has_one_address, library.has_one_address);
  lay(document.worker_connections, library.worker_connections);
  for (const LibraryRemedyDocument& remedy : document.remedies) library.remedies.push_back(library_remedy(remedy, library, context));
  catalogs.clients.push_back(std::make_shared<const ClientLibrary>(std::move(library)));
}

ClientChoice client_called(const std::string& name, const Catalogs& catalogs) {
  const auto find = [&](const std::string& called) {
    const auto found = std::ranges::find(catalogs.clients, called, &ClientLibrary::name);
    return found == catalogs.clients.end() ? nullptr : *found;
  };
  ClientChoice choice{.name = name, .library = find(name)};
  if (!choice.library) return choice;
  for (const ClientLibrary::Remedy& remedy : choice.library->remedies)
    if (auto other = find(remedy.library)) choice.others.push_back(std::move(other));
  return choice;
}

void link_client_libraries(Catalogs& catalogs) {
  for (ProfileEntry& entry : catalogs.profiles) {
    if (entry.product == nullptr) continue;
    Product product = *entry.product;
    product.client = client_called(product.client.name, catalogs);
    // A profile of a part, such as controllers, has other clients than its product.
    const bool takes_any = product.client.name.empty() && !product.is_one_group;
    for (const auto& library : catalogs.clients)
      if (takes_any && !library->remedies.empty() && std::ranges::count(library->products, product.words.name) > 0)
        product.client.others.push_back(library);
    entry.product = std::make_shared<const Product>(std::move(product));
  }
}

}  // namespace nines::scenarios
