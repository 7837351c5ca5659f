// What the clients of one cluster see of one history, simulated or predicted, and why.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "models/world/clients/requests.hpp"

namespace nines::world {

class ClientHistory {
 public:
  // The arguments are those of obstacles_of().
  ClientHistory(const Plan& plan, std::size_t cluster, std::span<const failure::Change> changes,
                const Record& record, std::span<const services::Barrier> barriers);

  // These add what the record does not show, such as an overload.
  void add(const Obstacle& obstacle);
  void add(Instant start, const clients::Disruption& of_servers);

  double failed_s() const;       // The share of the requests that fail, times how long.
  Instant served_again() const;  // Waiting counts too.
  // The cause that ends last, among those that hit a notable part of the requests of this time.
  clients::Cause cause_during(Instant from, Instant to) const;
  Duration disrupted_during(Instant from, Instant to) const;

  const std::vector<Obstacle>& obstacles() const { return obstacles_; }
  const std::vector<LostServer>& lost_servers() const { return lost_servers_; }

 private:
  // A time in which some requests fail or wait for one cause.
  struct Trouble {
    Instant start, end;
    double share = 0;  // Of all requests.
    clients::Cause cause = clients::Cause::none;
    bool lacks_quorum = false;
  };
  void add_outages(const Plan& plan, std::size_t cluster, std::span<const failure::Change> changes,
                   const Record& record);

  clients::Rules rules_;
  std::size_t partitions_;
  Instant horizon_;
  std::vector<Obstacle> obstacles_;
  std::vector<Trouble> troubles_;
  std::vector<LostServer> lost_servers_;
};

}  // namespace nines::world
