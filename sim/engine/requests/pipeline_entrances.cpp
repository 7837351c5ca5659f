// Which server a client talks to: it stays with a lost one until clients::Departures lets it leave.
#include <algorithm>
#include <cmath>

#include "models/clients/departures.hpp"
#include "sim/engine/requests/pipeline_flow.hpp"

namespace nines::workload {
namespace {

constexpr std::uint64_t patience_draw = 0, token_draw = 1, return_draw = 2;

}  // namespace

double Pipeline::Flow::of_client(const Command& command, std::uint64_t which) const {
  return streams_.of(command.client, Purpose::command).uniform(Slot{.term = client_draw + which});
}

bool Pipeline::Flow::has_access(const Command& command) const {
  for (const Load::Absence& away : options_.load.absences) {
    if (now() < away.from || now() >= away.to) continue;
    const double share = std::lerp(away.first, away.last, seconds(now() - away.from) / seconds(away.to - away.from));
    if (of_client(command, return_draw) < share) return false;
  }
  if (!barrier_) return true;
  const double expired = barrier_->loss + (1 - barrier_->loss) * clients::expired_share(now() - barrier_->at, barrier_->extra_delay);
  return of_client(command, token_draw) >= expired;
}

Pipeline::Flow::Connection Pipeline::Flow::connect(Command& command) {
  Connection connection{.at = now()};
  if (!has_access(command)) return connection;
  const bool knows_leaders = deployment_.entrance == Entrance::leader && standalone_.empty();
  const std::optional<Connection> waiting = now() < all_left_ ? wait_at_silent(command) : std::nullopt;
  if (waiting && (!waiting->exists || standalone_.empty())) return *waiting;
  if (waiting)
    connection.at = waiting->at;
  else if (!choose_standalone(command, connection.at))
    return connection;
  const std::int16_t leader = knows_leaders ? groups_[command.partition].leader : std::int16_t{-1};
  if (leader < 0 || !members_[static_cast<std::size_t>(leader)].answers) return {choose_gateway(command.gateway), connection.at};
  command.gateway = static_cast<std::uint16_t>(leader);
  return {true, connection.at};
}

// Absent if the command's client is not with a silent server. Clients are spread over the servers that answer, and over those that they have not left yet.
std::optional<Pipeline::Flow::Connection> Pipeline::Flow::wait_at_silent(Command& command) const {
  const std::vector<Door>& doors = standalone_.empty() ? members_ : standalone_;
  std::optional<std::uint16_t> own;
  if (deployment_.entrance == Entrance::leader && standalone_.empty()) {
    const Group& group = groups_[command.partition];
    // Clients do not learn of a new leader while they wait for the earlier one.
    const bool was_silent = group.earlier_leader >= 0 && doors[static_cast<std::size_t>(group.earlier_leader)].silent_since <= group.led_until;
    const auto known = static_cast<std::uint16_t>(was_silent ? group.earlier_leader : group.last_leader);
    if (has_clients(doors[known])) own = known;
  } else {
    const std::size_t all = standalone_.empty() ? options_.load.gateways.size() : standalone_.size();
    const auto door_at = [&](std::size_t i) { return standalone_.empty() ? options_.load.gateways[i] : static_cast<std::uint16_t>(i); };
    const auto is_used = [&](std::size_t i) { return doors[door_at(i)].answers || has_clients(doors[door_at(i)]); };
    std::size_t used = 0;
    for (std::size_t i = 0; i < all; ++i) used += is_used(i) ? 1u : 0u;
    for (std::size_t i = 0, before = command.client % std::max<std::size_t>(1, used); i < all && !own; ++i)
      if (is_used(i) && before-- == 0) own = door_at(i);
  }
  if (!own || !has_clients(doors[*own])) return std::nullopt;
  const Door& door = doors[*own];
  const Instant leaves = door.silent_since + departures_from(door).of_client(of_client(command, patience_draw));
  if (leaves <= now()) return std::nullopt;
  // A server that resumes does not work on commands that have timed out.
  const Instant times_out = now() + options_.load.timeout + 1ns;
  const Instant ends = options_.load.library.has_pool ? times_out : std::min(leaves, times_out);
  if (ends <= door.resumes) return Connection{false, ends};
  (standalone_.empty() ? command.gateway : command.standalone) = *own;
  return Connection{true, standalone_.empty() ? now() : door.resumes};  // A broker that stands still keeps the command itself.
}

// Chooses the next standalone gateway that answers. The clients of one that has just stopped hold their commands until they are `connected` again.
bool Pipeline::Flow::choose_standalone(Command& command, Instant& connected) {
  for (std::size_t tried = 0; tried < standalone_.size(); ++tried) {
    const std::size_t turn = (next_standalone_ + tried) % standalone_.size();
    if (!standalone_[turn].answers) continue;
    if (tried > 0) connected = std::max(connected, standalone_[next_standalone_].reconnected);
    next_standalone_ = (next_standalone_ + 1) % standalone_.size();
    command.standalone = static_cast<std::uint16_t>(turn);
    return true;
  }
  return standalone_.empty();
}

// The next one in turn that answers. If all stand still, the work of a standalone gateway waits with one of them.
bool Pipeline::Flow::choose_gateway(std::uint16_t& gateway) {
  const std::vector<std::uint16_t>& gateways = options_.load.gateways;
  for (std::size_t tried = 0; tried < gateways.size(); ++tried) {
    gateway = gateways[next_gateway_];
    next_gateway_ = next_gateway_ + 1 == gateways.size() ? 0 : next_gateway_ + 1;
    if (members_[gateway].answers) return true;
  }
  const auto waiting =
      std::find_if(gateways.begin(), gateways.end(), [&](std::uint16_t one) { return brokers_[one].running && brokers_[one].hidden == 0; });
  if (waiting != gateways.end()) gateway = *waiting;
  return waiting != gateways.end() && !standalone_.empty();
}

Instant Pipeline::Flow::end_of_pause(std::uint32_t change) const {
  const std::vector<Change>& all = options_.changes;
  const auto ends = [&](const Change& one) { return one.kind == Change::Kind::broker_resumes && one.broker == all[change].broker; };
  const auto found = std::find_if(all.begin() + change, all.end(), ends);
  return found == all.end() ? never : found->at;
}

clients::Departures Pipeline::Flow::departures_from(const Door& door) const {
  using enum clients::Disruption::Kind;
  const Load& load = options_.load;
  const auto kind = door.loss == Door::Loss::closed ? server_closed : door.loss == Door::Loss::frozen ? server_frozen : server_silent;
  return {{.keep_alive = load.keep_alive, .library = load.library, .via = load.via}, {.kind = kind, .servers = door.servers, .is_region = door.is_region}};
}

// The servers that are lost at one instant are one disruption.
void Pipeline::Flow::note_departures(std::vector<Door>& doors) {
  const auto is_new = [&](const Door& door) { return door.silent_since == now(); };
  const auto is_used = [&](const Door& door) { return is_new(door) || door.answers || has_clients(door); };
  const auto lost = static_cast<double>(std::ranges::count_if(doors, is_new));
  const auto used = static_cast<double>(std::ranges::count_if(doors, is_used));
  for (Door& door : doors) {
    if (is_new(door)) {
      door.servers = lost / used;
      door.is_region = std::ranges::binary_search(options_.load.silent_regions, now());
    }
    if (door.silent_since == never) continue;
    door.all_left = door.silent_since + departures_from(door).last();
    all_left_ = std::max(all_left_, door.all_left);
  }
}

// Updates what clients see of the server that the change is about.
void Pipeline::Flow::note_entrance(std::uint32_t index) {
  using Cause = Change::Kind;
  const Change& change = options_.changes[index];
  using enum Door::Loss;
  // Without a kind, the server answers.
  const auto set = [&](std::vector<Door>& doors, std::optional<Door::Loss> kind, Instant resumes) {
    Door& door = doors[change.broker];
    const bool was_silent = door.loss != closed;
    if (kind && door.answers) {
      door.silent_since = now();
      door.loss = *kind;
    } else if (was_silent && kind == silent) {
      door.loss = silent;
    } else if (was_silent && kind != frozen) {
      door.silent_since = never;
    }
    door.silent_until = never;
    door.answers = !kind;
    door.resumes = resumes;
    note_departures(doors);
  };
  // `extra_delay` is the time for which the machine that the gateway has left stays silent. Its clients do not notice the new process.
  const auto bring_back = [&](Door& door) {
    const Instant since = door.silent_since;
    set(standalone_, std::nullopt, never);
    if (change.extra_delay <= 0ns) return;
    door.silent_since = since;
    door.silent_until = now() + change.extra_delay;
  };
  switch (change.kind) {
    case Cause::gateway_stops: return set(standalone_, closed, never);
    case Cause::gateway_vanishes: return set(standalone_, silent, never);
    case Cause::gateway_pauses: return set(standalone_, frozen, now() + change.extra_delay);
    case Cause::gateway_returns: return bring_back(standalone_[change.broker]);
    case Cause::broker_stops:
    case Cause::broker_vanishes:
    case Cause::broker_returns:
    case Cause::broker_pauses:
    case Cause::broker_resumes:
    case Cause::broker_hidden:
    case Cause::broker_seen: break;
    default: return;
  }
  const Broker& broker = brokers_[change.broker];
  const bool is_lost = broker.hidden > 0 || (!broker.running && !broker.reset);
  if (is_lost) return set(members_, silent, never);
  if (broker.paused) return set(members_, frozen, end_of_pause(index));
  set(members_, broker.running ? std::nullopt : std::optional(closed), never);
}

}  // namespace nines::workload
