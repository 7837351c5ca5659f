#include "models/clients/cause.hpp"

namespace nines::clients {

CauseWords words_of(Cause cause) {
  using enum Cause;
  switch (cause) {
    case election: return {"election", "the replicas elect a new leader"};
    case keep_alive:
      return {"keep-alive",
              "clients stay connected to an unresponsive server until their keep-alive times out"};
    case reconnect: return {"reconnect", "clients pause before they connect to another server"};
    case back_off: return {"back-off", "the servers are back, but clients pause before their next attempt"};
    case gave_up:
      return {"gave up",
              "clients have stopped reconnecting and must be restarted, "
              "which you can prevent by setting client.maxReconnects to -1"};
    case cut_link: return {"cut link", "the servers of some clients cannot reach the leader"};
    case no_quorum: return {"no quorum", "too few replicas are reachable to form a quorum"};
    case failover: return {"failover", "there is no quorum until operators fail over to the other region"};
    case forced_restart:
      return {"recovery", "there is no quorum until operators force the surviving replicas into service"};
    case restore: return {"restore", "operators restore the data"};
    case rebuild: return {"rebuild", "the cluster is rebuilt without its data"};
    case tokens: return {"login down", "the identity provider is down, and the tokens of clients expire"};
    case program: return {"no service", "a gateway or another service that requests need is down"};
    case lockout: return {"locked out", "clients cannot connect from outside, or the leader refuses calls"};
    case stall: return {"stall", "a leader or its disk hangs"};
    case full_disks: return {"full disks", "exports have stopped, so the disks are full"};
    case slowness: return {"slowness", "links or disks are too slow for the clients' timeout"};
    case overload: return {"overload", "the brokers cannot sustain the load"};
    case in_sync_set:
      return {"ISR", "writes wait until an unresponsive replica responds or leaves the in-sync set"};
    case none: break;
  }
  return {};
}

std::string_view meaning_of_cause(std::string_view name) {
  for (int cause = 0; cause <= static_cast<int>(Cause::in_sync_set); ++cause)
    if (const CauseWords words = words_of(static_cast<Cause>(cause)); words.name == name)
      return words.meaning;
  return {};
}

}  // namespace nines::clients
