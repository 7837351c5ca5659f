#include "sim/commands/incident/observed/forecast.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "models/base/random.hpp"
#include "models/clients/departures.hpp"
#include "models/world/site.hpp"
#include "scenarios/reader/catalog/mode_document.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/schema/script_terms.hpp"
#include "sim/commands/incident/incident_programs.hpp"
#include "sim/commands/incident/incident_script.hpp"
#include "sim/engine/cluster/simulate.hpp"

namespace nines::scenarios {
namespace {

constexpr Duration after_a_drill = 5min;
constexpr double longest_resend_s =
    120;  // TCP_RTO_MAX of Linux: a connection can resume so long after its server.

// Real libraries differ from the model by about 15 % and a second (tests/real/clients/libraries).
ExpectedTime expected_among(std::vector<double> drawn, double resolution_s) {
  constexpr double model_error = 0.15;
  std::ranges::sort(drawn);
  const std::size_t tail = drawn.size() / 40;
  const double slack_s = 1 + resolution_s;
  return {drawn[drawn.size() / 2], std::max(0.0, (1 - model_error) * drawn[tail] - slack_s),
          (1 + model_error) * drawn[drawn.size() - 1 - tail] + slack_s};
}

// A new effect has no drill until linux_steps() and kubernetes_steps() can cause it.
bool has_commands(failure::Effect effect) {
  using enum failure::Effect;
  return effect == stop || effect == planned_stop || effect == pause || effect == cut;
}

std::uint32_t servers_used_in_turn(const Scenario& scenario, const world::Options& world,
                                   std::size_t cluster) {
  const auto& library = product_of(scenario.clusters[cluster]).client.library;
  const bool is_direct = world.services.clients[cluster].rules.via.kind == clients::Via::Kind::direct;
  if (!library || !library->has_round_robin || !is_direct) return 1;
  return static_cast<std::uint32_t>(std::max<std::size_t>(1, world::entrances_of(world, cluster).size()));
}

}  // namespace

Result<Drill> drill_of(const Scenario& scenario, Incident incident) {
  const char* const known =
      "there is no drill for this fault. A drill stops, freezes or cuts off one broker, node, zone or "
      "region. It cannot slow anything down, or fill or destroy a disk. Use --fault broker-crash, "
      "process-pause, node-loss or zone-outage, or leave out --drill and --observed to simulate the fault";
  if (incident.script.size() != 1 || incident.script.front().on.size() != 1) return fail(Place{}, known);
  failure::ScriptedFault& fault = incident.script.front();
  if (fault.duration < 5s || fault.duration > 1h)
    return fail(Place{}, "a drill must last between 5 s and 1 h, for example --for 5min");
  const world::Options world = world_of(scenario, incident);
  const auto leader = std::ranges::find(leader_places, fault.on.front(), &LeaderPlace::name);
  const auto follower = std::ranges::find(follower_places, fault.on.front(), &LeaderPlace::name);
  Drill drill{.incident = {},
              .effect = failure::effect_of(fault, world.modes),
              .hits_leader = leader != leader_places.end(),
              .hits_follower = follower != follower_places.end()};
  drill.scope = drill.hits_leader     ? leader->scope
                : drill.hits_follower ? follower->scope
                                      : failure::find_element(world::site_of(world), fault.on).element.scope;
  if (traits(drill.effect).ends_holder)
    return fail(
        Place{},
        "the brokers have no persistent volume, so this fault loses their data. Drills do not cover that. "
        "Use --fault process-pause, or leave out --drill and --observed to simulate the fault");
  if (drill.scope > failure::Scope::region || !has_commands(drill.effect) ||
      drill.symptom() == world::Symptom::nothing || fault.is_of_full_disk)
    return fail(Place{}, known);
  fault.mode =
      Enum<failure::Effect>::word(drill.effect);  // No platform replaces a node that only seems dead.
  incident.length = fault.at + fault.duration + after_a_drill;
  drill.incident = std::move(incident);
  return drill;
}

DrillForecast::DrillForecast(const Scenario& scenario, const Drill& drill, int histories)
    : fault_s_(drill.fault_s()) {
  world::Options world = world_of(scenario, drill.incident);
  world.failovers.clear();  // A drill ends by itself.
  servers_in_turn_ = servers_used_in_turn(scenario, world, drill.incident.cluster);
  for (int h = 0; h < histories; ++h) {
    Played played;
    played.incident = drill.incident;
    played.seed = scenario.simulation.seed + static_cast<std::uint64_t>(h);
    played.world = world;
    put_leaders(played, {});
    const auto plan = std::make_shared<world::Plan>(played.world);
    put_actual_script(*plan, played);
    played.record = world::simulate(plan, played.seed, 0);
    add(scenario, drill, played);
    if (h == 0) example_ = std::move(played);
  }
}

void DrillForecast::add(const Scenario& scenario, const Drill& drill, const Played& played) {
  const world::ClientHistory history = client_history(scenario, played);
  const clients::Rules& rules = played.world.services.clients[played.incident.cluster].rules;
  const std::size_t partitions = played.world.clusters[played.incident.cluster].partitions.size();
  std::vector<world::Obstacle> of_clients, of_requests;
  for (const world::Obstacle& one : history.obstacles())
    (one.kind == world::Obstacle::Kind::waiting ? of_clients : of_requests).push_back(one);
  const Instant from{drill.incident.script.front().at};
  // A log also shows the late answers of a frozen server, which served_again() leaves out.
  Instant to = history.served_again();
  for (const world::Obstacle& one : of_clients) to = std::max(to, one.end);
  to = std::min(to, Instant{played.record.horizon});
  const auto curve = [&](const auto& obstacles) {
    return world::hit_shares(obstacles, rules, partitions, from, to, from_seconds(step_s));
  };
  histories_.push_back({curve(of_clients), curve(of_requests)});
  loses_quorum_ =
      loses_quorum_ ||
      std::ranges::count(played.record.outages, world::Phase::quorum, &world::Outage::phase) > 0 ||
      !played.record.quorum_losses.empty();
  loses_data_ = loses_data_ || !played.record.data_losses.empty();
  if (!history.lost_servers().empty())
    timer_ = clients::Departures(rules, history.lost_servers().front().disruption).waves().front().time;
  else if (rules.way == clients::Way::leader && drill.symptom() != world::Symptom::closed)
    timer_ = rules.keep_alive;
}

double DrillForecast::Curves::at_victim() const {
  return of_clients.empty() ? 0 : std::ranges::max(of_clients);
}

Disturbance DrillForecast::draw(const Sampling& sampling, Logs logs, std::uint64_t number) const {
  constexpr std::uint32_t most_clients = 40;  // More of them, or more requests, would only narrow the range.
  const Curves& curves = histories_[number % histories_.size()];
  const Stream random = Streams(example_.seed, number).of(0, Purpose::client);
  std::vector<double> luck(std::min(sampling.clients, most_clients));
  // A client is still with the victim while its luck is below the curve. With round robin, each begins there.
  const double at_victim = curves.at_victim();
  for (std::size_t c = 0; c < luck.size(); ++c) {
    const bool uses_victim = servers_in_turn_ > 1 || (logs == Logs::with_victim && c == 0);
    luck[c] = random.uniform({0, c}) * (uses_victim ? at_victim : 1);
  }
  const auto is_victims_turn = [&](std::size_t request) {
    if (servers_in_turn_ == 1) return true;
    const std::size_t turn =
        request / luck.size() + random.word({3, request % luck.size()}) % servers_in_turn_;
    return static_cast<double>(turn % servers_in_turn_) + 0.5 < at_victim * servers_in_turn_;
  };
  // Real leaders have moved, so the victim may lead half or twice as many partitions.
  const double led = std::pow(2, 2 * random.uniform({1, 0}) - 1);
  const double apart_s = std::max(step_s, sampling.period_s / sampling.clients),
               phase = random.uniform({1, 1});
  std::vector<DisturbedRequest> disturbed;
  for (std::size_t i = 0;; ++i) {
    const double sent_s = (static_cast<double>(i) + phase) * apart_s;
    const auto step = static_cast<std::size_t>(sent_s / step_s);
    if (step >= curves.of_clients.size()) return disturbance_of(disturbed, sampling, fault_s_);
    const double share = curves.of_requests[step];
    if ((luck[i % luck.size()] < curves.of_clients[step] && is_victims_turn(i)) || share > 0.999 ||
        (share > 0 && random.uniform({2, i}) < led * share))
      disturbed.push_back({sent_s, sent_s + apart_s, apart_s});
  }
}

Expected DrillForecast::expected(const Sampling& sampling, Logs logs) const {
  std::vector<double> recoveries, losses;
  for (std::uint64_t number = 0; number < histories_.size() * logs_per_history; ++number) {
    const Disturbance drawn = draw(sampling, logs, number);
    recoveries.push_back(drawn.recovery_s);
    losses.push_back(drawn.lost_s);
  }
  Expected all{expected_among(recoveries, sampling.period_s), expected_among(losses, 0)};
  if (std::ranges::max(recoveries) >= fault_s_ - sampling.period_s - step_s)
    all.recovery.high_s = std::max(all.recovery.high_s, fault_s_ + std::min(fault_s_, longest_resend_s));
  return all;
}

double DrillForecast::share_at(double since_fault_s) const {
  if (since_fault_s < 0) return 0;
  const auto step = static_cast<std::size_t>(since_fault_s / step_s);
  double sum = 0;
  for (const Curves& one : histories_)
    if (step < one.of_clients.size()) sum += 1 - (1 - one.of_clients[step]) * (1 - one.of_requests[step]);
  return sum / static_cast<double>(histories_.size());
}

double DrillForecast::share_of_victims() const {
  return servers_in_turn_ > 1 ? 0 : histories_.front().at_victim();
}

}  // namespace nines::scenarios
