// A client library of the catalogue, and the rules of clients that follow from its options.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/clients/detail/rules.hpp"

namespace nines::scenarios {

using ClientOptions = std::map<std::string, Duration>;  // By their names in the library.

struct ClientLibrary {
  struct Option {
    std::string name, source;
    Duration usual{0};
    Duration if_zero{0};                         // What a value of 0 means.
    Duration least{0}, most = clients::forever;  // The library replaces other values by these.
    Duration server_least{0};                    // A server with its defaults refuses less.

    Duration in_effect(const ClientOptions& given) const;
  };
  // A fixed time plus multiples of options.
  struct Timer {
    Duration fixed{0};
    std::map<std::string, double> factors{};
  };
  // Settings that shorten the wait at a dead server.
  struct Remedy {
    ClientOptions options{};
    std::string library{}, by{};  // Another entry, and the setting that turns this one into it.
  };

  std::string name, title;
  std::vector<std::string> products{};  // As ProductWords::name. Empty: any.
  std::vector<Option> options{};
  Timer notices{}, earlier{};  // Clients notice a silent server up to `earlier` before `notices`.
  std::optional<Timer> unacknowledged{}, timeout{}, workers_notice{};
  Timer reconnect{}, dial_dead{}, dial_frozen{};
  bool has_pool = false, avoids_lost_server = false, retries = false, has_one_address = false;
  int worker_connections = 0;
  std::vector<Remedy> remedies{};  // The mildest first.
  // A client that has the addresses of all servers connects to each, and sends its requests to them in turn.
  bool has_round_robin = false;
  // How it dials while no server answers. The numbers are those of clients::Redial.
  struct Redial {
    Timer pause{};
    double growth = 1;
    Duration longest_pause{0}, timeout{0};
    int rounds = -1;
    std::string rounds_option{};  // The library's name for `rounds`. It is empty if the library never gives up.
    std::string source{};
  } redial{};

  const Option* option(std::string_view called) const;
  Duration time_of(const Timer& timer, const ClientOptions& given) const;
};

// The clients of a product or of a cluster.
struct ClientChoice {
  std::string name{};                                          // Of the library; empty if none is known.
  std::shared_ptr<const ClientLibrary> library{};              // Null if no catalogue has that name.
  std::vector<std::shared_ptr<const ClientLibrary>> others{};  // Those to which a remedy may switch.
  ClientOptions options{};                                     // Only those that are given.
  clients::Via via{};
  std::optional<Duration> request_every{};
  bool is_library_given = false;
  bool is_via_given = false, is_removal_given = false, is_failover_given = false;
  std::optional<int> max_reconnects{};      // It replaces the rounds of the library.
  std::optional<Duration> restart_after{};  // As clients::Redial::restart.
};

inline constexpr Duration usual_request_every = 1s;     // An assumption.
inline constexpr Duration usual_restart_after = 15min;  // An assumption: operators notice, and restart the application.

clients::Via usual_via(clients::Via::Kind kind);
clients::Via::Kind usual_via_kind(const ClientLibrary& library, std::size_t regions);

// Only the timers, the retries and what lies between are set. The choice must have a library.
clients::Rules rules_of(const ClientChoice& choice);

}  // namespace nines::scenarios
