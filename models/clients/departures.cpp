#include "models/clients/departures.hpp"

#include <algorithm>
#include <cmath>

namespace nines::clients {
namespace {

KeepAlive later_by(KeepAlive time, Duration delay) { return {time.least + delay, time.most + delay}; }

// Until when new connections can lead to the silent server.
Duration listed_until(const Via& via, const Disruption& disruption) {
  const bool is_missed = disruption.kind == Disruption::Kind::server_frozen && !via.finds_frozen;
  return via.kind == Via::Kind::direct || is_missed ? forever : via.removes_after;
}

// When the connection ends, even if the client's keep-alive has not.
Duration broken_after(const Rules& rules, const Disruption& disruption) {
  const Duration closed = rules.via.closes_connections ? listed_until(rules.via, disruption) : forever;
  if (disruption.kind == Disruption::Kind::server_frozen) return closed;
  const Duration unacknowledged = rules.via.kind == Via::Kind::proxy ? forever : rules.library.unacknowledged;
  return std::min({closed, unacknowledged, rules.library.tcp_gives_up});
}

Duration cost_of_dial(const Rules& rules, const Disruption& disruption) {
  const Library& library = rules.library;
  if (library.has_pool) return rules.keep_alive.most;  // The next request takes another connection.
  const bool is_frozen = disruption.kind == Disruption::Kind::server_frozen;
  if (rules.via.kind != Via::Kind::proxy) return is_frozen ? library.dial_frozen : library.dial_dead;
  // A proxy accepts the connection, as a frozen server does. It ends it when it is idle, or removes the server.
  constexpr Duration idle_timeout = 50s;  // Debian's haproxy.cfg, timeout server.
  return std::min(library.dial_frozen, is_frozen ? idle_timeout : rules.via.removes_after);
}

}  // namespace

Departures::Departures(const Rules& rules, const Disruption& disruption) {
  const Library& library = rules.library;
  const Duration broken = broken_after(rules, disruption);
  const KeepAlive noticed{std::min(rules.keep_alive.least, broken), std::min(rules.keep_alive.most, broken)};
  const KeepAlive dials = later_by(noticed, library.reconnect);
  const Duration cost = cost_of_dial(rules, disruption);
  const Duration moved = disruption.is_region ? rules.via.fails_over_after : 0ns;
  const double chance = std::min(1.0, disruption.servers);
  const bool are_all_frozen = disruption.kind == Disruption::Kind::server_frozen && chance > 1 - 1e-9;
  if (disruption.kind == Disruption::Kind::server_closed) {
    add(1, later_by({}, library.reconnect));
  } else if (moved > 0ns) {
    // Every attempt fails until the address has moved. The last one is then at any point of its time.
    const double late = dials.least >= moved ? 1 : dials.staying(moved);
    add(1 - late, {moved, moved + cost});
    add(late, {std::max(moved, dials.least), dials.most});
  } else if (cost == 0ns) {
    add(1, dials);
  } else if (are_all_frozen) {
    add(1, {forever, forever});
  } else if (rules.via.kind != Via::Kind::direct) {
    add_dials(dials, chance, cost + library.reconnect, listed_until(rules.via, disruption));
  } else {
    const double again = library.avoids_lost_server ? 0 : chance;  // It tries each address once.
    add(1 - again, dials);
    add(again, later_by(dials, cost));
  }
}

void Departures::add(double share, KeepAlive time) {
  if (share > 0) waves_.at(count_++) = {share, {std::min(time.least, forever), std::min(time.most, forever)}};
}

void Departures::add_dials(KeepAlive first, double chance, Duration cost, Duration listed_until) {
  Wave dialling{1, first};
  for (std::size_t dial = 0; dial < most_failed_dials && dialling.time.least < listed_until; ++dial) {
    const double late = dialling.time.staying(listed_until);
    add(dialling.share * late, {listed_until, dialling.time.most});
    dialling.share *= 1 - late;
    dialling.time.most = std::min(dialling.time.most, listed_until);
    add(dialling.share * (1 - chance), dialling.time);
    dialling = {dialling.share * chance, later_by(dialling.time, cost)};
  }
  add(dialling.share, dialling.time);
  if (dialling.share > 0 && dialling.time.least < listed_until)
    latest_ = std::min(listed_until + cost, forever);
}

double Departures::staying(Duration age) const {
  double sum = 0;
  for (const Wave& wave : waves()) sum += wave.share * wave.time.staying(age);
  return sum;
}

double Departures::staying_before(Duration age) const {
  double sum = 0;
  for (const Wave& wave : waves()) sum += wave.share * (age <= wave.time.least ? 1 : wave.time.staying(age));
  return sum;
}

double Departures::stayed_s(Duration age) const {
  double sum_s = 0;
  for (const Wave& wave : waves()) sum_s += wave.share * wave.time.stayed_s(age);
  return sum_s;
}

Duration Departures::of_client(double draw) const {
  for (const Wave& wave : waves()) {
    if (draw < wave.share) return wave.time.patience(draw / wave.share);
    draw -= wave.share;
  }
  return last();
}

Duration Departures::last() const {
  Duration most{0};
  for (const Wave& wave : waves()) most = std::max(most, wave.time.most);
  return most;
}

Duration longest_stay(const Rules& rules) {
  const Departures from_server(rules, {.servers = 1});
  const Departures from_region(rules, {.servers = 1, .is_region = true});
  return std::max(from_server.last(), from_region.last());
}

WorkerWait wait_of_workers(const Rules& rules, const Disruption& disruption) {
  const Library& library = rules.library;
  if (library.worker_connections == 0 || disruption.servers <= 0) return {};
  // A worker has one open request for jobs, so a pool does not help it.
  Rules of_worker = rules;
  of_worker.library.has_pool = false;
  if (library.has_pool) of_worker.keep_alive = {library.poll, library.poll};
  of_worker.keep_alive.least = std::min(of_worker.keep_alive.least, library.workers_notice);
  const Departures departures(of_worker, disruption);
  const bool has_one_region = disruption.is_region && rules.via.fails_over_after > 0ns;
  // A worker waits for each of its dead connections in turn. In a lost region, it only waits for its address.
  const int connections = has_one_region ? 1 : library.worker_connections;
  const Duration longest = std::min(departures.last() + (connections - 1) * library.poll, disruption.length);
  const double mean_s = connections * disruption.servers * departures.stayed_s(disruption.length);
  const double hit = 1 - std::pow(std::max(0.0, 1 - disruption.servers), connections);
  const Duration beyond = std::min(departures.latest() - departures.last(), disruption.length - longest);
  return {longest, std::min(mean_s, hit * seconds(longest)), beyond};
}

}  // namespace nines::clients
