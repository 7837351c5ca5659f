#include "models/workload/sharing.hpp"

#include <algorithm>

#include "models/workload/rows.hpp"

namespace nines::workload {

void MachineUsage::add(const MachineUsage& other) {
  for (const auto resource : {&MachineUsage::cpu, &MachineUsage::network_bytes, &MachineUsage::disk_bytes, &MachineUsage::flushes}) {
    (this->*resource).usual += (other.*resource).usual;
    (this->*resource).peak += (other.*resource).peak;
  }
}

MachineUsage usage_of(const Service& service, const Replication& replication, const BrokerRole& role, double per_s) {
  Deployment alone;
  alone.service = service;
  alone.replication = replication;
  const BatchCosts costs(alone);
  const auto bytes = static_cast<double>(service.bytes), request = static_cast<double>(service.request_bytes);
  const auto cpu = [&](double led) {
    return service.idle_cores + per_s * (led * costs.leader_s + (role.held - led) * costs.follower_s + role.gateway * service.gateway_s);
  };
  const auto network = [&](double led) {  // In the busier direction.
    const double requests = led * (1 - role.gateway) + role.gateway * (2 - led);
    const double read = led * service.readers * bytes;
    return per_s * (replication.sent(bytes) * std::max(led * (role.replication - 1), role.held - led) + request * requests + read);
  };
  const double written = per_s * role.held * bytes, flushes = replication.follower_flush ? per_s * role.held * service.rounds : 0;
  return {.cpu = {cpu(role.led), std::max(cpu(role.led), cpu(role.held))},
          .network_bytes = {network(role.led), network(role.held)},
          .disk_bytes = {written, written},
          .flushes = {flushes, flushes}};
}

double share_of(double capacity, const Usage& own, const Usage& others) {
  constexpr double least = 1e-6;  // A rate of 0 would mean that there is no limit.
  if (capacity <= 0 || others.usual <= 0) return 1;
  return std::max({1 - others.peak / capacity, own.usual / (own.usual + others.usual), least});
}

}  // namespace nines::workload
