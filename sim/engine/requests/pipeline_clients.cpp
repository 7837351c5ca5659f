// What clients and gateways do: sending, choosing a partition, trying the next one, answers.
#include <algorithm>
#include <cmath>
#include <utility>

#include "models/workload/admission.hpp"
#include "sim/engine/requests/pipeline_flow.hpp"

namespace nines::workload {

void Pipeline::Flow::plan_offer() {
  const Load& load = options_.load;
  if (load.kind == Load::Kind::trace) {
    if (offers_ >= load.instants.size()) return;
    next_offer_ = load.instants[offers_];
  } else {
    double left = 1;  // Of the unit that the rate must add up to.
    if (load.kind == Load::Kind::poisson) {
      if (offers_ % 4 == 0) offer_words_ = streams_.of(0, Purpose::offer).words(Slot{.index = offers_ / 4});
      left = -std::log(to_unit(offer_words_[offers_ % 4]));
    }
    if (load.rates.empty()) return;
    if (offers_ == 0) next_offer_ = load.rates.front().from;
    for (;;) {
      const double rate = load.rates[rate_step_].per_s;
      const bool final = rate_step_ + 1 == load.rates.size();
      if (rate > 0) {
        const Duration time = from_seconds(left / rate);
        if (final || next_offer_ + time < load.rates[rate_step_ + 1].from) {
          next_offer_ += time;
          break;
        }
        left -= rate * seconds(load.rates[rate_step_ + 1].from - next_offer_);
      } else if (final) {
        return;
      }
      next_offer_ = load.rates[++rate_step_].from;
      left = std::max(left, 0.0);
    }
  }
  if (next_offer_ >= load.until) return;
  push(next_offer_, Kind::offer, sim::make_rank(sim::Class::arrival, offers_ & 0xf'ffff), 0);
  ++offers_;
}

void Pipeline::Flow::on_offer(std::uint32_t who) {
  if (who >= first_retry_) {
    ++counts_.client_retries;
    return send_attempt(who - first_retry_);
  }
  if (who == 0) plan_offer();
  if (now() < options_.load.until) issue(who == 0 ? std::nullopt : std::optional(who - 1));
}

void Pipeline::Flow::issue(std::optional<std::uint32_t> client) {
  const std::uint32_t index = commands_.take();
  commands_[index] = Command{};
  commands_[index].first_issued = now();
  commands_[index].client = client.value_or(static_cast<std::uint32_t>(numbers_));
  ++counts_.offered;
  ++waiting_;
  send_attempt(index);
}

void Pipeline::Flow::send_attempt(std::uint32_t index) {
  begin_attempt(index);
  Command& command = commands_[index];
  const std::size_t partitions = groups_.size();
  const bool by_key = options_.load.routing == Routing::even && partitions > 1;
  const bool knows_leaders = deployment_.entrance == Entrance::leader;
  if (by_key && command.retries == 0)
    command.partition = static_cast<std::uint16_t>(of_command(command).uniform(Slot{.term = key_draw}) * static_cast<double>(partitions));
  if (!by_key && knows_leaders) command.partition = static_cast<std::uint16_t>(command.number % partitions);
  const Connection connection = connect(command);
  if (!connection.exists) {
    const Instant at = connection.at + delay(deployment_.client_link, of_command(command), Slot{.term = to_client});
    command.status = Status::failed;
    return push(at, Kind::client_in, rank_of(command, Kind::client_in), index);
  }
  command.holder = command.gateway;
  command.gateway_epoch = brokers_[command.gateway].epoch;
  if (!by_key && !knows_leaders) {  // Every gateway has a round of its own.
    std::uint32_t& turn = brokers_[command.gateway].next_partition;
    command.partition = static_cast<std::uint16_t>(turn);
    turn = turn + 1 == partitions ? 0 : turn + 1;
  }
  push(travel_to_or_from_client(command, connection.at, to_gateway), Kind::gateway_in, rank_of(command, Kind::gateway_in), index,
       connection.at == now() ? 0 : lanes);
}

void Pipeline::Flow::on_gateway(std::uint32_t index, Pending event) {
  Command& command = commands_[index];
  const Broker& broker = brokers_[command.gateway];
  if (broker.epoch != command.gateway_epoch) return lost_at(index, false);
  if (parks(command.gateway, event)) return;
  if (receives_later(command.gateway, deployment_.service.inbound_bytes(), command, event)) return;
  if (deployment_.service.gateway_s <= 0) return route(index);
  // The first attempt pays for all requests of a process instance, a retry only for itself.
  const double work_s = deployment_.service.gateway_s / (command.retries > 0 ? requests_per_command(deployment_.service) : 1);
  push(node_of(command.gateway).cores.serve(now(), work_s), Kind::route, rank_of(command, Kind::route), index, 1);
}

void Pipeline::Flow::on_route(std::uint32_t index, Pending event) {
  Command& command = commands_[index];
  const bool sent_back = command.status == Status::rejected;
  const Broker& broker = brokers_[command.gateway];
  const bool here = broker.epoch == command.gateway_epoch;
  if (here && parks(command.gateway, event)) return;
  if (!sent_back) node_of(command.gateway).cores.done(now());
  if (!here) return lost_at(index, false);
  if (!sent_back) return route(index);
  if (receives_later(command.gateway, deployment_.service.request_bytes, command, event)) return;
  ++command.attempts;
  if (options_.load.routing == Routing::even || command.attempts >= groups_.size()) return answer_from_gateway(index, Status::rejected);
  ++counts_.retried;
  command.status = Status::under_way;
  command.partition = static_cast<std::uint16_t>((command.partition + 1u) % groups_.size());
  route(index);
}

// On to the leader, or past partitions that are known to have none.
void Pipeline::Flow::route(std::uint32_t index) {
  Command& command = commands_[index];
  for (;;) {
    Group& group = groups_[command.partition];
    if (options_.load.resends && awaits_leader(group)) return group.kept.push_back(index);
    // A broker does not pass on what a client meant for the leader.
    const bool is_misdirected = deployment_.entrance == Entrance::leader && options_.load.routing == Routing::even && group.leader != command.gateway;
    if (group.leader >= 0 && !is_misdirected) {
      const auto leader = static_cast<std::uint16_t>(group.leader);
      if (brokers_[leader].running && reaches(command, leader)) {
        command.holder = leader;
        command.term = group.term;
        command.received = brokers_[leader].machine == brokers_[command.gateway].machine;
        Instant* last = &last_request_[command.gateway * brokers_.size() + leader];
        const Slot slot{.term = to_leader + command.attempts};
        const Instant at = send(command.gateway, leader, deployment_.service.request_bytes, of_command(command), slot, last);
        const Pending event(at, rank_of(command, Kind::leader_in), Kind::leader_in, index);
        if (at == now()) return on_leader(index, event);
        return loop_.add(2, event);
      }
      if (!brokers_[leader].reset || brokers_[leader].running) return lost_at(index, false);  // Sent, and never heard of.
    }
    ++command.attempts;
    command.reason = Rejected::no_leader;
    command.no_quorum = !has_quorum(group);
    if (options_.load.routing == Routing::even || command.attempts >= groups_.size()) return answer_from_gateway(index, Status::rejected);
    ++counts_.retried;
    command.partition = static_cast<std::uint16_t>((command.partition + 1u) % groups_.size());
  }
}

bool Pipeline::Flow::awaits_leader(const Group& group) const {
  return (!group.serving || !members_[static_cast<std::size_t>(group.leader)].answers) && has_quorum(group);
}

void Pipeline::Flow::resend(Group& group) {
  for (const std::uint32_t index : std::exchange(group.kept, {})) {
    const Command& command = commands_[index];
    if (command.given_up || brokers_[command.gateway].epoch != command.gateway_epoch || !members_[command.gateway].answers)
      lost_at(index, false);
    else
      route(index);
  }
}

// A leader, or who is not one, does not take it.
void Pipeline::Flow::send_back(std::uint32_t index, Rejected reason) {
  Command& command = commands_[index];
  command.status = Status::rejected;
  command.reason = reason;
  command.no_quorum = reason == Rejected::no_leader && !has_quorum(groups_[command.partition]);
  if (!reaches(command, command.holder)) return lost_at(index, false);
  const Slot slot{.term = to_client + (1u << 16) + command.attempts};
  command.received = brokers_[command.holder].machine == brokers_[command.gateway].machine;
  const Instant at = send(command.holder, command.gateway, deployment_.service.request_bytes, of_command(command), slot, nullptr);
  push(at, Kind::route, rank_of(command, Kind::route), index, 1);
}

void Pipeline::Flow::answer_from_gateway(std::uint32_t index, Status status) {
  Command& command = commands_[index];
  command.status = status;
  const Instant sent = node_of(command.gateway).out.serve(now(), static_cast<double>(deployment_.service.request_bytes));
  push(travel_to_or_from_client(command, sent, to_client), Kind::client_in, rank_of(command, Kind::client_in), index, 6);
}

void Pipeline::Flow::on_answer(std::uint32_t index, Pending event) {
  Command& command = commands_[index];
  const Broker& broker = brokers_[command.gateway];
  if (broker.epoch != command.gateway_epoch) return lost_at(index, false);
  if (parks(command.gateway, event)) return;
  if (receives_later(command.gateway, deployment_.service.request_bytes, command, event)) return;
  answer_from_gateway(index, Status::completed);
}

void Pipeline::Flow::on_client(std::uint32_t index, Pending event) {
  Command& command = commands_[index];
  if (command.status == Status::completed && workers_.limited() && !command.worked_on) {
    command.worked_on = true;
    return loop_.add(event.moved_to(workers_.serve(now(), 1)));
  }
  if (command.given_up) return commands_.give(index);
  SIM_CHECK(command.status != Status::under_way, "a client hears of a command that nobody answered");
  if (command.cut_off || (command.status == Status::completed && command.gateway_epoch != brokers_[command.gateway].epoch)) return is_over(index);
  command.over = true;
  end_attempt(index, command.status);
}

}  // namespace nines::workload
