// What the clients of a drill should see. Several histories give the chance in elections, and logs that are
// drawn from them give the chance in which clients use the victim.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "models/world/clients/ways.hpp"
#include "sim/commands/incident/incident.hpp"
#include "sim/commands/incident/observed/disturbance.hpp"

namespace nines::scenarios {

// An incident with one fault that people can cause and end.
struct Drill {
  Incident incident;
  failure::Scope scope = failure::Scope::broker;
  failure::Effect effect = failure::Effect::stop;
  bool hits_leader = false;  // Of the first partition, wherever it runs.
  bool hits_follower = false;

  world::Symptom symptom() const { return world::symptom_of(scope, effect); }
  double fault_s() const { return seconds(incident.script.front().duration); }
};

// An error says which faults have a drill.
Result<Drill> drill_of(const Scenario& scenario, Incident incident);

struct ExpectedTime {
  double median_s = 0, low_s = 0, high_s = 0;
};

struct Expected {
  ExpectedTime recovery, lost;
};

class DrillForecast {
 public:
  static constexpr int usual_histories = 24, logs_per_history = 16;

  DrillForecast(const Scenario& scenario, const Drill& drill, int histories = usual_histories);

  enum class Logs : std::uint8_t { all, with_victim };  // `with_victim`: at least one client uses the victim.

  // The ranges hold 95 % of the drawn logs, and are widened for the known error of the model.
  Expected expected(const Sampling& sampling, Logs logs = Logs::all) const;
  double share_at(double since_fault_s) const;  // Of the requests that are disturbed, on average.

  const Played& example() const { return example_; }  // The first history, without commands.
  bool loses_quorum() const { return loses_quorum_; }
  bool loses_data() const { return loses_data_; }
  // When the clients of a silent server dial again. Zero if no client has one.
  clients::KeepAlive timer() const { return timer_; }
  double share_of_victims() const;  // Of the clients. 0 if they are not tied to one server.
  std::uint32_t servers_in_turn() const { return servers_in_turn_; }  // See Sampling::servers.

 private:
  // Shares at each step since the fault.
  struct Curves {
    std::vector<double> of_clients;   // Those that are still with a lost server. It never rises.
    std::vector<double> of_requests;  // Those that are disturbed, whichever client sends them.

    double at_victim() const;  // The share of the clients or connections at the start.
  };
  void add(const Scenario& scenario, const Drill& drill, const Played& played);
  Disturbance draw(const Sampling& sampling, Logs logs, std::uint64_t number) const;

  static constexpr double step_s = 0.05;
  double fault_s_;
  std::vector<Curves> histories_;
  Played example_;
  bool loses_quorum_ = false, loses_data_ = false;
  clients::KeepAlive timer_;
  std::uint32_t servers_in_turn_ = 1;
};

}  // namespace nines::scenarios
