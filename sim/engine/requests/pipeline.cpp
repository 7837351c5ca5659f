#include "sim/engine/requests/pipeline.hpp"

#include <algorithm>

#include "models/topology/delay.hpp"
#include "sim/engine/requests/pipeline_flow.hpp"

namespace nines::workload {

namespace {

// After this time, a lost message is sent on a new connection, as in the simulation of elections (models/world/plan.hpp).
constexpr Duration last_resend = 15s;

}  // namespace

Pipeline::Pipeline(const Deployment& deployment, const PipelineOptions& options) : flow_(std::make_unique<Flow>(deployment, options)) {}
Pipeline::Pipeline(const Pipeline& other) : flow_(std::make_unique<Flow>(*other.flow_)) {}
Pipeline::Pipeline(Pipeline&& other) noexcept = default;
Pipeline& Pipeline::operator=(const Pipeline& other) {
  if (this != &other) flow_ = std::make_unique<Flow>(*other.flow_);
  return *this;
}
Pipeline& Pipeline::operator=(Pipeline&& other) noexcept = default;
Pipeline::~Pipeline() = default;

void Pipeline::run_until(Instant end) { flow_->run_until(end); }
Instant Pipeline::now() const { return flow_->now(); }
Timeline Pipeline::timeline() const { return flow_->timeline(); }
std::size_t Pipeline::places() const { return flow_->places(); }
std::uint64_t Pipeline::offered() const { return flow_->offered(); }

Pipeline::Flow::Flow(const Deployment& deployment, const PipelineOptions& options)
    : deployment_(deployment),
      options_(options),
      streams_(options.seed, options.replication),
      storage_(deployment.storage.records_per_s),
      workers_(deployment.workers_per_s) {
  SIM_CHECK(options.edges.size() >= 2 && std::is_sorted(options.edges.begin(), options.edges.end()), "a timeline needs two ascending edges or more");
  SIM_CHECK(std::is_sorted(options.changes.begin(), options.changes.end(), [](const Change& a, const Change& b) { return a.at < b.at; }),
            "changes are not in the order of time");
  const Service& service = deployment.service;
  SIM_CHECK(service.rounds >= 1 && !deployment.partitions.empty(), "a service needs a round and a deployment a partition");
  round_share_ = 1.0 / service.rounds;
  entry_bytes_ = std::max<std::int64_t>(1, service.bytes / service.rounds);
  entries_per_batch_ = std::max<std::int64_t>(1, deployment.replication.batch_bytes / entry_bytes_);
  exports_ = service.exporter_s > 0 || service.exported > 0;

  for (const Machine& machine : deployment.machines) {
    Node& node = nodes_.emplace_back();
    node.cores = Cores(machine.cores, machine.usable_cores());
    node.out = node.in = Server(machine.network_bytes_per_s);
    node.disk = Server(machine.writes_bytes_per_s());
    if (machine.flushes_per_s > 0) node.flush_spacing = from_seconds(1 / machine.flushes_per_s);
    network_limited_ = network_limited_ || machine.network_bytes_per_s > 0;
  }
  const std::size_t brokers = deployment.brokers();
  brokers_.resize(brokers);
  for (std::size_t b = 0; b < brokers; ++b) {
    brokers_[b].machine = deployment.machine_of[b];
    if (options.load.state_fsyncs) brokers_[b].usual_fsync = from_seconds(deployment.machines[brokers_[b].machine].flush.sample_mean_s());
    nodes_[deployment.machine_of[b]].brokers.push_back(static_cast<std::uint16_t>(b));
    // Were all gateways to begin with the same one, it would get as many commands at once as there are gateways.
    brokers_[b].next_partition = static_cast<std::uint32_t>(b % deployment.partitions.size());
  }
  std::vector<std::uint16_t>& gateways = options_.load.gateways;
  for (std::size_t b = 0; options.load.gateways.empty() && b < brokers; ++b) gateways.push_back(static_cast<std::uint16_t>(b));
  standalone_.resize(static_cast<std::size_t>(options.load.standalone_gateways));
  gateway_cuts_.resize(standalone_.size() * brokers);
  members_.resize(brokers);
  first_retry_ = 1 + static_cast<std::uint32_t>(std::max(1, options.load.outstanding));
  cut_.resize(brokers * brokers);
  last_request_.resize(brokers * brokers);
  if (std::any_of(deployment.links.begin(), deployment.links.end(), [](const auto& law) { return law.bandwidth_bytes_per_s > 0; })) {
    for (const topology::LinkLaw& law : deployment.links) link_bytes_.emplace_back(law.bandwidth_bytes_per_s);
  }
  for (std::size_t machine = 0; machine < nodes_.size(); ++machine) set_rate(machine);
  plan_cpu_speeds();
  for (std::size_t p = 0; p < deployment.partitions.size(); ++p) {
    Group& group = groups_.emplace_back();
    group.first = static_cast<std::uint32_t>(replicas_.size());
    const Partition& partition = deployment.partitions[p];
    group.count = static_cast<std::uint32_t>(partition.brokers.size() + partition.spares.size());
    SIM_CHECK(group.count <= 16, "a partition has more than 16 replicas");
    for (std::size_t r = 0; r < group.count; ++r) {
      const std::uint16_t broker = r < partition.brokers.size() ? partition.brokers[r] : partition.spares[r - partition.brokers.size()];
      brokers_[broker].replicas.push_back(static_cast<std::uint32_t>(replicas_.size()));
      Replica& replica = replicas_.emplace_back();
      replica.partition = static_cast<std::uint32_t>(p);
      replica.broker = broker;
      replica.votes = r < partition.voters().size();
      replica.is_member = r < partition.brokers.size();
    }
    lead(static_cast<std::uint32_t>(p), deployment.partitions[p].brokers.front());
  }

  for (std::size_t c = 0; c < options.changes.size(); ++c) {
    push(options.changes[c].at, Kind::change, sim::make_rank(sim::Class::fault, c), static_cast<std::uint32_t>(c));
    if (const Change& change = options.changes[c]; change.kind == Change::Kind::leader_serves)
      groups_[change.partition].takeovers.push_back(change.at);
  }
  const auto tick = [&](Instant at, std::uint32_t which) { push(at, Kind::tick, sim::make_rank(sim::Class::alarm, which), which); };
  if (options.flow.writes.throttling) {
    begin_throttling();
    tick(Instant{options.flow.writes.resolution}, tick_throttle);
  }
  if (exports_) tick(Instant{positions_every}, tick_positions);
  const bool disks = std::any_of(deployment.machines.begin(), deployment.machines.end(), [](const Machine& m) { return m.disk_bytes > 0; });
  if (disks) tick(Instant{options.log.disk_checked_every}, tick_disk);
  for (std::size_t p = 0; p < groups_.size(); ++p) {
    // Partitions take their snapshots one after the other.
    const Duration phase = options.log.snapshot_every * static_cast<std::int64_t>(p + 1) / static_cast<std::int64_t>(groups_.size());
    tick(Instant{phase}, tick_snapshot + static_cast<std::uint32_t>(p));
  }
  if (options.load.kind == Load::Kind::closed) {
    for (int i = 0; i < options.load.outstanding; ++i)
      push(Instant{}, Kind::offer, sim::make_rank(sim::Class::arrival, static_cast<std::uint64_t>(i)), 1 + static_cast<std::uint32_t>(i));
  } else {
    plan_offer();
  }
}

void Pipeline::Flow::run_until(Instant end) {
  loop_.run_before(end, [&](Pending event) {
    if (next_edge_ < options_.edges.size() && now() >= options_.edges[next_edge_]) [[unlikely]]
      close_intervals();
    ++events_;
    // A place among records is history, not content: only the kind, the rank and the time are the event's own.
    hash_.add(static_cast<std::uint64_t>(count_ns(now())) * 0xd1342543de82ef95ull + (static_cast<std::uint64_t>(event.key()) >> Pending::index_bits));
    handle(event);
    return true;
  });
  loop_.set_now(end);
  close_intervals();
}

void Pipeline::Flow::handle(Pending event) {
  const std::uint32_t index = event.index();
  switch (event.kind()) {
    case Kind::change: return on_change(index);
    case Kind::offer: return on_offer(index);
    case Kind::gateway_in: return on_gateway(index, event);
    case Kind::route: return on_route(index, event);
    case Kind::leader_in: return on_leader(index, event);
    case Kind::leader_done: return on_leader_done(index, event);
    case Kind::write_done: return on_write_done(index, event);
    case Kind::batch_in: return on_batch(index, event);
    case Kind::batch_done: return on_batch_done(index, event);
    case Kind::flush: return on_flush(index, event);
    case Kind::ack_in: return on_ack(index, event);
    case Kind::thread_done: return on_thread(index, event);
    case Kind::answer_in: return on_answer(index, event);
    case Kind::client_in: return on_client(index, event);
    case Kind::exported: return on_exported(index, event);
    case Kind::tick: return on_tick(index);
  }
}

Duration Pipeline::Flow::delay(const topology::LinkLaw& law, const Stream& stream, const Slot& slot) {
  if (is_constant(law)) return law.minimum;
  const Words words = stream.words(slot);
  const Duration first = topology::sample_delay(law, to_unit(words[0]));
  return law.loss > 0 ? first + std::min(last_resend, topology::resend_delay(law.loss, topology::least_resend_timeout, to_unit(words[1]))) : first;
}

topology::LinkLaw Pipeline::Flow::degraded(topology::LinkLaw law, std::uint16_t from, std::uint16_t to) const {
  const Degradation& by = degradations_[from * brokers_.size() + to];
  law.minimum += by.extra_delay;
  law.maximum += by.extra_delay;
  law.loss = 1 - (1 - law.loss) * (1 - by.loss);
  return law;
}

Instant Pipeline::Flow::send(std::uint16_t from, std::uint16_t to, std::int64_t bytes, const Stream& stream, const Slot& slot, Instant* last) {
  if (from == to) return now();
  Instant at = now();
  if (brokers_[from].machine != brokers_[to].machine) at = node_of(from).out.serve(now(), static_cast<double>(bytes));
  if (!link_bytes_.empty()) at = link_bytes_[from * brokers_.size() + to].serve(at, static_cast<double>(bytes));
  at += delay_between(from, to, deployment_.link(from, to), stream, slot);
  if (last != nullptr) *last = at = std::max(*last, at);
  return at;
}

std::size_t Pipeline::Flow::places() const {
  std::size_t places = commands_.places() + batches_.places() + lumps_.places() + storage_.places();
  for (const Replica& replica : replicas_) places += replica.unflushed.places() + replica.joined.places();
  for (const Group& group : groups_) places += group.log.places() + group.unwritten.places() + group.postponed.places();
  for (const Node& node : nodes_) places += node.out.places() + node.in.places() + node.disk.places();
  return places;
}

}  // namespace nines::workload
