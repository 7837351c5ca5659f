// The state behind Pipeline and the steps that change it, one file for each concern: clients, entrances, retries, admission, replication, processing,
// exports, changes, timeline.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "models/base/hash.hpp"
#include "models/base/random.hpp"
#include "models/workload/slow_fsync.hpp"
#include "sim/engine/kernel/loop.hpp"
#include "sim/engine/requests/pipeline.hpp"
#include "sim/engine/requests/pipeline_stations.hpp"

namespace nines::clients {
class Departures;
}

namespace nines::workload {

inline constexpr std::uint32_t nobody = 0xffff'ffffu;

// Records addressed by a small index, which stay where they are while an event or a queue names them.
template <class T>
class Places {
 public:
  std::uint32_t take() {
    if (!free_.empty()) {
      const std::uint32_t index = free_.back();
      free_.pop_back();
      return index;
    }
    SIM_CHECK(items_.size() < (1u << 24), "more than 2^24 records of one kind are in work");
    items_.emplace_back();
    return static_cast<std::uint32_t>(items_.size() - 1);
  }
  void give(std::uint32_t index) { free_.push_back(index); }
  T& operator[](std::uint32_t index) { return items_[index]; }
  const T& operator[](std::uint32_t index) const { return items_[index]; }
  std::size_t places() const { return items_.size(); }

 private:
  std::vector<T> items_;
  std::vector<std::uint32_t> free_;
};

class Pipeline::Flow {
 public:
  Flow(const Deployment& deployment, const PipelineOptions& options);
  void run_until(Instant end);
  Instant now() const { return loop_.now(); }
  Timeline timeline() const;
  std::size_t places() const;
  std::uint64_t offered() const { return numbers_; }

 private:
  // Every event is one of these, for one index: a command, batch, lump, replica, change, or what kind of tick.
  enum class Kind : std::uint8_t {
    change,
    offer,        // 0: the source sends; 1 + n: client n has thought; from first_retry_ on: a client retries a command.
    gateway_in,   // A command reaches its gateway.
    route,        // The gateway knows what to do with it: its work is done, or a leader sent it back.
    leader_in,    // It reaches the leader.
    leader_done,  // The leader's work on it is done: append.
    write_done,   // The leader's work on a batch is done.
    batch_in,     // Entries reach a follower.
    batch_done,   // The follower's work on them is done.
    flush,        // Of a replica: it may begin, or has ended.
    ack_in,       // The leader hears of it.
    thread_done,  // An entry is processed.
    answer_in,    // An answer reaches the gateway.
    client_in,    // It reaches the client.
    exported,     // A lump is through the exporter or the storage.
    tick
  };
  using Pending = sim::Pending<Kind>;
  static constexpr std::size_t lanes = 7;
  // The draws of a command's stream. Each round of work has a further one.
  static constexpr std::uint64_t to_gateway = 1ull << 32, to_leader = 2ull << 32, to_client = 3ull << 32, key_draw = 4ull << 32, think_draw = 5ull << 32,
                                 answer_draw = 6ull << 32, pause_draw = 7ull << 32, client_draw = 8ull << 32, apply_draw = 32ull << 32;
  static constexpr Duration positions_every = 15s;  // A leader sends its export position to its followers (Zeebe ExporterDirectorContext.java).
  static constexpr std::uint32_t tick_timeouts = 0, tick_throttle = 1, tick_disk = 2, tick_positions = 3;
  static constexpr std::uint32_t tick_snapshot = 4;  // And so on: one for each partition, and then one for the linger of each.

  enum class Status : std::uint8_t { under_way, completed, rejected, failed, timed_out };
  struct Command {  // One attempt of a client.
    std::uint64_t number = 0;
    Instant issued{}, admitted{}, since{};         // `since`: at the station where it is.
    Instant first_issued{};                        // When the client's first attempt was sent.
    std::uint32_t older = nobody, newer = nobody;  // Commands whose clients wait, in the order of their sending.
    std::uint32_t client = 0;                      // Retries keep it. Outside of a closed loop, each command has a client of its own.
    std::uint32_t gateway_epoch = 0;               // When the gateway took it in.
    std::uint32_t term = 0;                        // Of the partition, when its leader took it in.
    std::uint16_t partition = 0, gateway = 0, holder = 0, attempts = 0;
    std::uint16_t round = 0;
    std::uint16_t retries = 0;     // The client's attempts before this one.
    std::uint16_t standalone = 0;  // The standalone gateway of its client, if there are any.
    Status status = Status::under_way;
    Rejected reason = Rejected::no_leader;
    bool given_up : 1 = false;   // Its client has.
    bool over : 1 = false;       // Nothing of it is left but a client that waits.
    bool in_work : 1 = false;    // A leader has admitted it and not yet answered.
    bool has_slot : 1 = false;   // It counts against the request limit of the leader of `term`.
    bool no_quorum : 1 = false;  // The partition that rejected it last had no quorum.
    bool cut_off : 1 = false;    // Its standalone gateway has vanished, so no answer reaches the client.
    bool received : 1 = false;   // Through the receiver's network.
    bool worked_on : 1 = false;  // By the clients' workers.
  };
  // Entries on their way to a follower and back.
  struct Batch {
    std::int64_t from = 0, to = 0;  // (from, to].
    Instant sent{};
    std::uint32_t replica = 0, epoch = 0, order = 0;
    bool received = false;
  };
  struct Lump {
    std::int64_t entries = 0;
    std::uint32_t replica = 0, term = 0, order = 0;
    bool in_storage = false;
  };
  struct Broker {
    std::uint16_t machine = 0;
    bool running = true, reset = false, paused = false, hung = false;  // `reset`: when it stopped, everybody was told.
    int hidden = 0;                                                    // The cuts between it and its clients.
    std::uint32_t epoch = 0;
    Duration slower_disk{0};
    Duration usual_fsync{0};           // The mean while no fault slows the disk. Only set if its clients can wait for it.
    Instant slower_until = never;      // When the speed of its disk changes next.
    bool is_disk_full = false;         // Because of a fault, whatever its log holds.
    std::uint32_t next_partition = 0;  // Of the commands that it takes in.
    std::vector<std::uint32_t> replicas;
    std::vector<Pending> parked;     // What happens when it resumes.
    std::vector<Pending> unflushed;  // What ends when its disk recovers.
  };
  struct Door {  // A broker or a standalone gateway, as clients see it.
    bool answers = true;
    enum class Loss : std::uint8_t { closed, silent, frozen } loss = Loss::silent;
    double servers = 0;  // These two are as in clients::Disruption.
    bool is_region = false;
    Instant all_left{};            // By then, its last client has another server.
    Instant silent_since = never;  // Since when it has not answered. never: no client waits for it.
    Instant silent_until = never;  // Of a gateway that answers on another machine: when its first machine is back.
    Instant resumes = never;       // If it only stands still.
    Instant reconnected{};         // After it stopped: when its clients have a connection to another gateway.
  };
  struct Degradation {
    Duration extra_delay{0};
    double loss = 0;
  };
  struct Node {  // A machine.
    Cores cores;
    Server out, in, disk;
    Duration flush_spacing{0};
    Instant next_flush{};
    Meter flushes;
    int exporting = 0;                      // Lumps on its cores.
    Ring<std::uint32_t> exports_waiting;    // Partitions.
    bool rejects = false, refuses = false;  // Its disk is nearly full.
    std::vector<std::uint16_t> brokers;
  };
  enum class Flushing : std::uint8_t { idle, waiting, running };
  struct Replica {
    std::uint32_t partition = 0;
    std::uint16_t broker = 0;
    bool votes = true, is_member = true;
    std::uint32_t epoch = 0;
    std::int64_t sent = 0, match = 0;  // As its leader knows.
    std::int64_t written = 0, durable = 0, flush_to = 0, wanted = 0;
    std::int64_t export_position = 0;  // It exports from here on if it becomes the leader.
    int in_flight = 0;
    std::uint32_t batches = 0, flushes = 0;  // Ever.
    Flushing flushing = Flushing::idle;
    Instant flush_began{}, flush_ends = never, thread_ends = never, write_ends = never;
    Instant last_arrival{}, last_ack{}, last_written{};  // First in, first out.
    Ring<std::uint32_t> unflushed;                       // Batches that wait for the disk.
    Ring<Instant> joined;                                // When what waits for the disk came.
    std::size_t flush_joins = 0;                         // How much of it is in the fsync that runs.
    Meter flush, window;
  };
  struct Group {  // A partition.
    std::int16_t leader = -1;
    std::int16_t last_leader = -1, earlier_leader = -1;  // The last two brokers that led.
    Instant led_until{};                                 // When the last one took over.
    bool serving = false;
    std::uint32_t term = 0, first = 0, count = 0, lead = 0;  // Replicas [first, first + count); that of the leader.
    std::int64_t last = 0, commit = 0, processed = 0;
    bool busy = false;                   // The thread.
    Ring<std::uint32_t> log;             // The commands of entries (processed, last].
    Ring<std::uint32_t> unwritten;       // Those that wait for the leader's next batch.
    std::vector<std::uint32_t> carried;  // Those that go on with the next leader.
    std::vector<std::uint32_t> kept;     // Those that their gateways send when there is a leader again.
    std::vector<Instant> takeovers;      // When leaders will begin to serve it. Ascending.
    std::int64_t writing = 0;
    std::int64_t lingering = 0;  // The last of `unwritten`. They are not written before `linger_ends`.
    Instant linger_ends{};
    std::int64_t in_work = 0;
    std::int64_t requests = 0;      // Commands that have a slot of the request limit.
    Ring<std::uint32_t> postponed;  // Commands whose next request waits for a slot.
    RequestLimit limit;
    WriteLimit writes;
    std::int64_t export_sent = 0, exported = 0, exported_before = 0, snapshot = 0;
    std::int64_t least_backlog = 0;  // In entries, since exports last resumed or the leader changed.
    std::int64_t compacted_bytes = 0;
    int lumps = 0;              // On their way.
    bool export_waits = false;  // For a core of its machine.
    std::uint32_t lumps_ever = 0;
    std::uint64_t completed = 0;  // In this interval.
    Meter thread, append;
  };

  // pipeline.cpp
  void handle(Pending event);
  void push(Instant at, Kind kind, std::uint64_t rank, std::uint32_t index, std::size_t lane = lanes);
  std::uint64_t rank_of(const Command& command, Kind kind) const;
  std::uint64_t rank_of_replica(std::uint32_t replica, Kind kind, std::uint32_t order = 0) const;
  Node& node_of(std::uint16_t broker) { return nodes_[brokers_[broker].machine]; }
  // When what is sent now arrives. `draw` names the message; `last` is the last arrival of the same connection.
  Instant send(std::uint16_t from, std::uint16_t to, std::int64_t bytes, const Stream& stream, const Slot& slot, Instant* last);
  static bool is_constant(const topology::LinkLaw& law) { return law.maximum <= law.minimum && law.loss <= 0; }
  // How long one message takes on a link with this law.
  static Duration delay(const topology::LinkLaw& law, const Stream& stream, const Slot& slot);
  // The same after faults have made links slow or lossy. For the link between a broker and its clients, `from` is `to`.
  Duration delay_between(std::uint16_t from, std::uint16_t to, const topology::LinkLaw& law, const Stream& stream, const Slot& slot) const;
  topology::LinkLaw degraded(topology::LinkLaw law, std::uint16_t from, std::uint16_t to) const;
  // When a message between the command's client and its gateway arrives.
  Instant travel_to_or_from_client(const Command& command, Instant from, std::uint64_t draw) const;
  // Whether it must still pass the receiver's network; if so it comes again.
  template <class Message>
  bool receives_later(std::uint16_t broker, std::int64_t bytes, Message& message, Pending event);
  bool cut(std::uint16_t a, std::uint16_t b) const { return cuts_ != 0 && cut_[a * brokers_.size() + b] != 0; }
  bool parks(std::uint16_t broker, Pending event);
  Stream of_command(const Command& command) const { return streams_.of(command.number, Purpose::command); }

  // pipeline_clients.cpp
  void plan_offer();
  void on_offer(std::uint32_t who);
  void issue(std::optional<std::uint32_t> client);
  void send_attempt(std::uint32_t index);
  void on_gateway(std::uint32_t index, Pending event);
  void on_route(std::uint32_t index, Pending event);
  void route(std::uint32_t index);
  bool awaits_leader(const Group& group) const;
  void resend(Group& group);
  void send_back(std::uint32_t index, Rejected reason);
  void answer_from_gateway(std::uint32_t index, Status status);
  void on_answer(std::uint32_t index, Pending event);
  void on_client(std::uint32_t index, Pending event);

  // pipeline_entrances.cpp
  struct Connection {
    bool exists = false;  // The command's gateway is set.
    Instant at{};         // When the command is sent, or when its client gets an error.
  };
  Connection connect(Command& command);
  std::optional<Connection> wait_at_silent(Command& command) const;
  bool choose_standalone(Command& command, Instant& connected);
  bool choose_gateway(std::uint16_t& gateway);
  bool has_clients(const Door& door) const { return door.silent_since != never && now() < std::min(door.silent_until, door.all_left); }
  double of_client(const Command& command, std::uint64_t which) const;  // Uniform in (0, 1).
  bool has_access(const Command& command) const;
  bool reaches(const Command& command, std::uint16_t broker) const;  // Its gateway does.
  clients::Departures departures_from(const Door& door) const;
  void note_departures(std::vector<Door>& doors);
  void note_entrance(std::uint32_t change);
  Instant end_of_pause(std::uint32_t change) const;

  // pipeline_attempts.cpp
  void begin_attempt(std::uint32_t index);
  void end_attempt(std::uint32_t index, Status status);
  bool retries(const Command& command, Status status);
  void count(const Command& command, Status status);
  void on_timeouts();
  void ended(const Command& command, bool well);  // For the closed loop.
  void is_over(std::uint32_t index);              // Nothing will be heard of it.
  void reset_connections(std::uint16_t Command::*through, std::uint16_t gateway);
  void stop_gateway(std::uint16_t gateway, bool told);
  void lost_at(std::uint32_t index, bool told);  // Its client gets an error if `told`, and otherwise waits for its timeout.

  // pipeline_admission.cpp
  void on_leader(std::uint32_t index, Pending event);
  void begin_round(std::uint32_t index);
  void take_slot(std::uint32_t index);
  void request_is_processed(std::uint32_t index);
  Rejected cause_of_backpressure(const Group& group) const;
  bool has_quorum(const Group& group) const;
  const Partition& partition_of(const Group& group) const;
  int needed_by(const Group& group, int voters) const;
  void send_to_readers(const Group& group, std::size_t entries);
  Instant next_leader(std::uint32_t partition) const;
  template <class Test>
  bool reaches_quorum(const Group& group, std::uint16_t from, Test is_able) const;

  // pipeline_replication.cpp
  void on_leader_done(std::uint32_t index, Pending event);
  void to_write(std::uint32_t index);
  void begin_write(Group& group);
  void linger(std::uint32_t partition);
  void on_linger_ends(std::uint32_t partition);
  void on_write_done(std::uint32_t replica, Pending event);
  void append(std::uint32_t index);
  void written_by_leader(Group& group);
  std::int64_t sent_bytes(const Batch& batch) const;
  void send_entries(Group& group, std::uint32_t replica);
  void on_batch(std::uint32_t index, Pending event);
  void on_batch_done(std::uint32_t index, Pending event);
  void written(std::uint32_t index);
  void acknowledge(std::uint32_t index);
  void on_ack(std::uint32_t index, Pending event);
  bool flushes(const Replica& replica) const;
  bool must_flush(const Replica& replica) const;
  bool leads(std::uint32_t replica) const;
  void start_flush(std::uint32_t replica);
  void join_flush(std::uint32_t replica);
  void begin_flush(std::uint32_t replica);
  void on_flush(std::uint32_t replica, Pending event);
  void advance(Group& group);
  void change_member(const Change& change);
  bool votes_alone(const Group& group) const;
  void commit_to(Group& group, std::int64_t index);
  void leader_changed_its_mind(std::uint32_t index);  // A command met a leader that leads no more.

  // pipeline_processing.cpp
  void process(Group& group);
  void on_thread(std::uint32_t replica, Pending event);
  void next_round(std::uint32_t index);
  void answer(std::uint32_t index);
  bool waits_for_disk(const Broker& broker) const {
    return options_.load.state_fsyncs && awaited_fsync(broker.usual_fsync + broker.slower_disk) > 0ns;
  }
  Instant applied_by_gateway(const Command& command) const;

  // pipeline_exports.cpp
  void export_more(Group& group);
  void on_exported(std::uint32_t index, Pending event);
  void store(std::uint32_t index);
  void stored(std::uint32_t index);
  void resume_exports();
  void take_over_exports(Group& group);
  void send_export_positions();
  void throttle();
  bool outruns_storage(Group& group);
  void begin_throttling();
  std::int64_t records_waiting(const Group& group) const;

  // pipeline_changes.cpp
  void on_change(std::uint32_t index);
  void apply(const Change& change);
  void stop(std::uint16_t broker, bool told);
  void come_back(const Change& change);
  void unpark(std::vector<Pending>& parked);
  void lead(std::uint32_t partition, std::uint16_t broker);
  void lose_leader(std::uint32_t partition);
  void forget_flight(std::uint32_t replica);
  void heal(std::uint16_t a, std::uint16_t b);
  void set_rate(std::size_t m);
  void on_tick(std::uint32_t which);
  void plan_cpu_speeds();
  void set_disk_speed(const Change& change);
  void check_disks();
  bool rejects(const Broker& broker) const { return broker.is_disk_full || nodes_[broker.machine].rejects; }  // Commands.
  bool refuses(const Broker& broker) const { return broker.is_disk_full || nodes_[broker.machine].refuses; }  // Entries.
  std::int64_t log_bytes(std::size_t machine) const;

  // pipeline_timeline.cpp
  void close_intervals();
  void begin_measuring();
  std::vector<Station> stations() const;

  // What is given.
  Deployment deployment_;
  PipelineOptions options_;
  Streams streams_;
  double round_share_ = 1;  // Of a command's cost.
  std::int64_t entry_bytes_ = 1, entries_per_batch_ = 1;
  bool exports_ = false, network_limited_ = false;

  // What is now.
  sim::Loop<Kind, lanes> loop_;
  Hash hash_;
  std::uint64_t events_ = 0;
  std::vector<Node> nodes_;
  std::vector<Broker> brokers_;
  std::vector<Replica> replicas_;
  std::vector<Group> groups_;
  Places<Command> commands_;
  Places<Batch> batches_;
  Places<Lump> lumps_;
  std::vector<std::uint8_t> cut_;
  int cuts_ = 0;
  std::vector<Degradation> degradations_;  // By pair; empty until a link becomes slow or lossy.
  std::vector<Instant> last_request_;      // From gateway to leader, by pair: first in, first out.
  std::vector<Server> link_bytes_;         // By pair, where a link has a bandwidth.
  Server storage_, workers_;
  bool storage_stopped_ = false, are_writes_blocked_ = false;
  double storage_share_ = 1;            // Of its full rate.
  std::vector<std::uint32_t> stalled_;  // Lumps that wait for it to return.

  // Clients.
  std::uint64_t offers_ = 0, numbers_ = 0;
  Instant next_offer_{};
  std::size_t rate_step_ = 0, next_gateway_ = 0, next_standalone_ = 0;
  std::vector<Door> standalone_, members_;
  Instant all_left_ = long_ago;              // The latest of all doors.
  std::vector<std::uint16_t> gateway_cuts_;  // By standalone gateway, then broker.
  std::optional<Change> barrier_;            // The access_lost that lasts.
  std::uint32_t first_retry_ = 2;
  std::uint32_t oldest_ = nobody, newest_ = nobody;
  std::int64_t waiting_ = 0;
  bool timeouts_planned_ = false;
  Words offer_words_{};

  // Books.
  Counts total_, counts_;
  Duration longest_error_{0};  // In this interval.
  std::size_t next_edge_ = 0;
  Instant measured_from_{};
  Histogram interval_latency_, latency_;
  std::vector<Interval> intervals_;
  std::vector<Station> stations_;  // From the first edge to the last, once it has passed.
  std::uint64_t committed_ = 0, lost_ = 0, batches_ever_ = 0, replicated_ = 0;
  std::int64_t exported_again_ = 0;
};

// What every event passes is inlined.
inline void Pipeline::Flow::push(Instant at, Kind kind, std::uint64_t rank, std::uint32_t index, std::size_t lane) {
  const Pending event(at, rank, kind, index);
  if (lane < lanes) {
    loop_.add(lane, event);
  } else {
    loop_.add(event);
  }
}

// 28 bits of a command's number: two commands of one instant and kind that far apart are not in work at once.
inline std::uint64_t Pipeline::Flow::rank_of(const Command& command, Kind kind) const {
  const std::uint64_t n = command.number;
  return sim::make_rank(sim::Class::arrival, n & 0xf'ffff, static_cast<std::uint64_t>(kind), (n >> 20) & 15, (n >> 24) & 15);
}

inline std::uint64_t Pipeline::Flow::rank_of_replica(std::uint32_t replica, Kind kind, std::uint32_t order) const {
  return sim::make_rank(sim::Class::durable, replica, static_cast<std::uint64_t>(kind), (order >> 4) & 15, order & 15);
}

inline Duration Pipeline::Flow::delay_between(std::uint16_t from, std::uint16_t to, const topology::LinkLaw& law, const Stream& stream, const Slot& slot) const {
  if (!degradations_.empty()) [[unlikely]]
    return delay(degraded(law, from, to), stream, slot);
  return is_constant(law) ? law.minimum : delay(law, stream, slot);
}

inline Instant Pipeline::Flow::travel_to_or_from_client(const Command& command, Instant from, std::uint64_t draw) const {
  return from + delay_between(command.gateway, command.gateway, deployment_.client_link, of_command(command), Slot{.term = draw});
}

inline bool Pipeline::Flow::reaches(const Command& command, std::uint16_t broker) const {
  if (standalone_.empty()) return !cut(command.gateway, broker);
  return brokers_[broker].hidden == 0 && gateway_cuts_[command.standalone * brokers_.size() + broker] == 0;
}

template <class Message>
inline bool Pipeline::Flow::receives_later(std::uint16_t broker, std::int64_t bytes, Message& message, Pending event) {
  if (message.received) return false;
  message.received = true;
  Server& in = node_of(broker).in;
  if (!in.limited()) return false;
  loop_.add(event.moved_to(in.serve(now(), static_cast<double>(bytes))));
  return true;
}

inline bool Pipeline::Flow::parks(std::uint16_t broker, Pending event) {
  if (!brokers_[broker].paused) [[likely]]
    return false;
  brokers_[broker].parked.push_back(event);
  return true;
}

}  // namespace nines::workload
