// How the attempts of clients end: with an answer, an error or a timeout. The client then retries, or the command is counted.
#include <algorithm>

#include "sim/engine/requests/pipeline_flow.hpp"

namespace nines::workload {

namespace {

// How long a client needs to connect to another gateway. An assumption: gRPC's first pause between connection attempts (doc/connection-backoff.md).
constexpr Duration reconnect_time = 1s;

}  // namespace

// Adds the attempt to the list of those that can time out.
void Pipeline::Flow::begin_attempt(std::uint32_t index) {
  Command& command = commands_[index];
  command.number = numbers_++;
  command.issued = now();
  command.older = newest_;
  (newest_ == nobody ? oldest_ : commands_[newest_].newer) = index;
  newest_ = index;
  if (timeouts_planned_) return;
  timeouts_planned_ = true;
  push(now() + options_.load.timeout, Kind::tick, sim::make_rank(sim::Class::alarm, tick_timeouts), tick_timeouts);
}

// The client stops waiting. The cluster may still work on the attempt, so its record stays until it is over.
void Pipeline::Flow::end_attempt(std::uint32_t index, Status status) {
  commands_[index].given_up = true;
  const Command command = commands_[index];
  (command.older == nobody ? oldest_ : commands_[command.older].newer) = command.newer;
  (command.newer == nobody ? newest_ : commands_[command.newer].older) = command.older;
  if (command.over) commands_.give(index);
  if (retries(command, status)) return;
  --waiting_;
  count(command, status);
  ended(command, status == Status::completed);
}

// When the partition has a leader again: now if it has one.
Instant Pipeline::Flow::next_leader(std::uint32_t partition) const {
  if (groups_[partition].serving) return now();
  const std::vector<Instant>& all = groups_[partition].takeovers;
  const auto next = std::lower_bound(all.begin(), all.end(), now());
  return next == all.end() ? never : *next;
}

// Plans the next attempt if the client makes one.
bool Pipeline::Flow::retries(const Command& command, Status status) {
  const Retries& how = options_.load.retries;
  const int attempts = command.retries + 1;
  if (status == Status::completed || (status == Status::timed_out && !how.after_timeout)) return false;
  // A client with a deadline tries all the time. Only the attempt that can succeed is simulated.
  const Instant earliest = how.deadline > 0ns ? next_leader(command.partition) : now();
  if (how.deadline > 0ns ? earliest >= command.first_issued + how.deadline : attempts >= how.attempts) return false;
  const std::uint32_t index = commands_.take();
  Command& next = commands_[index];
  next = Command{};
  next.first_issued = command.first_issued;
  next.client = command.client;
  next.partition = command.partition;
  next.retries = static_cast<std::uint16_t>(attempts);
  const Duration pause = how.pause(attempts, of_command(command).uniform(Slot{.term = pause_draw}));
  push(earliest + pause, Kind::offer, rank_of(command, Kind::offer), first_retry_ + index);
  return true;
}

void Pipeline::Flow::count(const Command& command, Status status) {
  switch (status) {
    case Status::completed:
      ++counts_.completed;
      counts_.completed_by_retry += command.retries > 0 ? 1 : 0;
      ++groups_[command.partition].completed;
      if (next_edge_ > 0) interval_latency_.add(now() - command.first_issued);
      return;
    case Status::rejected:
      ++counts_.rejected[static_cast<std::size_t>(command.reason)];
      counts_.without_quorum += command.no_quorum ? 1 : 0;
      return;
    case Status::failed:
      ++counts_.failed;
      longest_error_ = std::max(longest_error_, now() - command.issued);
      return;
    case Status::timed_out: ++counts_.timed_out; return;
    case Status::under_way: SIM_CHECK(false, "a command is counted before it has ended");
  }
}

void Pipeline::Flow::on_timeouts() {
  while (oldest_ != nobody && commands_[oldest_].issued + options_.load.timeout <= now()) end_attempt(oldest_, Status::timed_out);
  timeouts_planned_ = oldest_ != nobody;
  if (!timeouts_planned_) return;
  push(commands_[oldest_].issued + options_.load.timeout, Kind::tick, sim::make_rank(sim::Class::alarm, tick_timeouts), tick_timeouts);
}

void Pipeline::Flow::ended(const Command& command, bool well) {
  const Load& load = options_.load;
  if (load.kind != Load::Kind::closed) return;
  Duration pause{0};
  if (load.think > Duration{0}) pause = from_seconds(seconds(load.think) * -std::log(of_command(command).uniform(Slot{.term = think_draw})));
  if (!well) pause = std::max(pause, load.after_error);
  if (pause > Duration{0}) return push(now() + pause, Kind::offer, rank_of(command, Kind::offer), 1 + command.client);
  if (now() < load.until) issue(command.client);
}

void Pipeline::Flow::is_over(std::uint32_t index) {
  Command& command = commands_[index];
  if (command.given_up) return commands_.give(index);
  command.over = true;
}

// Clients that wait at a gateway get an error as soon as it stops. They never learn what became of their commands.
void Pipeline::Flow::reset_connections(std::uint16_t Command::*through, std::uint16_t gateway) {
  for (std::uint32_t index = oldest_, next = nobody; index != nobody; index = next) {
    next = commands_[index].newer;
    if (commands_[index].*through == gateway && commands_[index].status != Status::failed) end_attempt(index, Status::failed);
  }
}

void Pipeline::Flow::stop_gateway(std::uint16_t gateway, bool told) {
  standalone_[gateway].reconnected = told ? now() + reconnect_time : Instant{};
  if (told) return reset_connections(&Command::standalone, gateway);
  for (std::uint32_t index = oldest_; index != nobody; index = commands_[index].newer)
    if (commands_[index].standalone == gateway && commands_[index].status != Status::failed) commands_[index].cut_off = true;
}

void Pipeline::Flow::lost_at(std::uint32_t index, bool told) {
  Command& command = commands_[index];
  if (command.in_work) {
    --groups_[command.partition].in_work;
    command.in_work = false;
  }
  if (!told || command.given_up) return is_over(index);
  command.status = Status::failed;
  push(travel_to_or_from_client(command, now(), to_client), Kind::client_in, rank_of(command, Kind::client_in), index);
}

}  // namespace nines::workload
