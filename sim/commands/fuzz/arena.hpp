// Runs a group of Raft cores with a simulated network, processes, clocks and disks, and injects the faults of a plan. The run is determined by the
// plan: nothing depends on a wall clock. No other code in this folder runs the core.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/quorum/change.hpp"
#include "models/raft/core.hpp"
#include "sim/commands/fuzz/clients.hpp"
#include "sim/commands/fuzz/coverage.hpp"
#include "sim/commands/fuzz/faults.hpp"
#include "sim/commands/fuzz/plan.hpp"
#include "sim/commands/fuzz/safety.hpp"
#include "sim/commands/fuzz/story.hpp"
#include "sim/engine/kernel/loop.hpp"

namespace nines::fuzz {

constexpr bool has(MemberSet members, raft::Member m) { return members.contains(m); }
inline Duration part_of(Duration whole, double share) { return Duration{static_cast<std::int64_t>(static_cast<double>(whole.count()) * share)}; }

// A violated property.
struct Finding {
  std::string property;  // The name of the property. Shrinking a plan must keep it violated.
  std::string what;
  Instant at;
};

class Arena {
 public:
  // The plan must outlive the arena. If `story` is not null, a line is appended to it for every event that changes something.
  explicit Arena(const Plan& plan, std::string* story = nullptr);
  Arena(const Arena&) = delete;
  Arena& operator=(const Arena&) = delete;

  // Runs the safety phase and then the liveness phase. Returns the first finding, or nothing.
  std::optional<Finding> run();
  const Coverage& coverage() const { return coverage_; }
  Instant now() const { return loop_.now(); }

 private:
  enum class Event : std::uint8_t { arrival, written, applied, alarm, action, let_go, request, wish, strike, fell, probe };
  using Pending = sim::Pending<Event>;
  static constexpr std::uint32_t none = ~0u;
  static constexpr std::uint8_t turns_of_cut = 6, turns_of_swizzle = 8;

  struct Parcel {
    raft::Message message;
    std::uint32_t epoch = 0;  // How often the receiver had crashed when the message was sent.
    bool has_come = false;    // The message has arrived and waits because the receiver is paused.
    bool hostile = false;     // The message was sent in the safety phase.
    bool is_void = false;     // Its sender or its receiver has been replaced since.
    std::uint32_t next = none;
  };
  struct Write {
    raft::Durable durable;
    Instant ends;
    std::uint32_t messages = none;  // A linked list of messages that are sent when the write has finished.
    std::uint32_t next = none;      // The next element of the free list.
    raft::Member writer = 0;
    bool queued = false;  // An event for it is pending.
    bool dead = false;    // The process has crashed. The element is freed when its event comes.
  };
  // An active fault, with the members and links that it affects.
  struct Held {
    std::uint32_t action = 0;
    Grip grip;
    std::array<std::uint32_t, raft::max_members> epoch{};
    std::uint8_t stage = 0;
    raft::Member stuck = raft::nobody;  // The member whose disk hangs while leaders fall.
    std::uint64_t word = 0;             // The random bits from which `grip` was selected.
    Instant due;                        // When the fault ends or enters its next stage. An instant in the past means that this element is unused.
    std::uint32_t next = none;
    raft::Member leaves = raft::nobody, joins = raft::nobody;  // The members of a procedure.
    Instant gives_up;                                          // When an unfinished procedure ends.
  };
  enum class Step : std::uint8_t;
  struct Procedure;
  struct Link {
    std::uint16_t cut = 0, clogged = 0;
    double loss = 0, duplicates = 0;
    Duration slow{0};
    Instant last_arrival = long_ago;
    raft::Term term = 0;   // The sender's term when, as a leader, it last updated `probing`.
    bool probing = false;  // Whether the sender was probing the receiver's log at that time.
    std::vector<std::uint32_t> held_back;
  };
  // A call that waits because its server is paused.
  struct Request {
    std::uint32_t call = 0;
    std::uint32_t action = 0;
    std::uint32_t client = 0;
    raft::Member server = 0;
  };
  enum class Doom : std::uint8_t { none, after_write, failed_write };
  struct Process {
    std::uint16_t down = 0;  // The number of active faults that stop the process.
    std::uint16_t paused = 0;
    bool lost = false;
    std::uint32_t epoch = 0;
    Instant paused_since;
    std::vector<Pending> waiting;  // Events that arrived while the process was paused.
    sim::Deadline alarm;
    Instant clock_set;  // The instant at which the clock last changed its speed or jumped.
    // The time that the clock showed at that instant.
    Instant clock_showed;
    std::int64_t ppm = 0;
    Duration slow_disk{0};
    std::uint16_t hung_disk = 0;
    Instant last_write = long_ago;
    std::vector<std::uint32_t> writes;  // Unfinished disk writes, in order.
    raft::Index applying_to = 0;        // The index up to which the state machine was asked to apply entries. It reports when it has finished.
    std::vector<std::uint32_t> reads;   // Reads that wait for a confirmation, in order.
    raft::Term reads_term = 0;          // The term of the leader that accepted these reads.
    Doom doom = Doom::none;
    std::uint32_t doom_by = 0;
    raft::Index removed_at = 0;  // The entry that removed this member before its disk was last emptied.
  };

  bool runs(raft::Member m) const { return processes_[m].down == 0; }
  raft::Member leader() const;
  Link& link(raft::Member from, raft::Member to) { return links_[static_cast<std::size_t>(from) * plan_.members + to]; }
  void push(Instant at, sim::Class order, raft::Member receiver, raft::Member sender, Event event, std::uint32_t index);
  void run_before(Instant t);
  void execute(Pending event);

  // Functions for the core.
  void step(raft::Member member, const raft::Input& input);
  void carry_out(raft::Member member);
  void notice(raft::Member member, const raft::Input& input, const Glance& before);
  void look(raft::Member member);
  View view_of(raft::Member member) const;
  void serve_reads(raft::Member member);
  void apply(raft::Member member, raft::Index index);
  void restart(raft::Member member);
  void resume(raft::Member member);
  std::vector<Pending> by_socket(std::vector<Pending> waiting, raft::Member member) const;
  void arm(raft::Member member, Instant deadline);
  void alarm(raft::Member member, Instant at);
  Instant local(raft::Member member, Instant t) const;
  Instant global(raft::Member member, Instant t) const;
  Duration tick_phase(raft::Member member) const;

  // Functions for the network.
  void send(const raft::Message& message);
  void transmit(const raft::Message& message, Duration delay);
  void arrive(std::uint32_t parcel);
  void drop(std::uint32_t parcel);
  std::uint32_t new_parcel(const raft::Message& message);

  // Functions for the disks.
  void write(raft::Member member);
  void written(std::uint32_t write);
  void free_write(std::uint32_t write);
  enum class Tail : std::uint8_t { lost, torn };
  void crash(raft::Member member, Tail tail, std::uint64_t word);
  void step_unheard(raft::Member member, const raft::Durable& durable);
  void meet_doom(raft::Member member);

  // Functions for faults and calls (arena_faults.cpp, arena_schedules.cpp, arena_calls.cpp).
  void act(std::uint32_t action);
  void act_on(std::uint32_t action, raft::Member whoever, std::uint64_t word);
  void spring(raft::Member member);
  void strike(std::uint32_t action_and_member);
  void call(std::uint32_t action);
  void call(std::uint32_t action, std::uint32_t client, raft::Member server);
  void request(const Request& request);
  raft::Member server_of(const Action& action, raft::Member last) const;
  bool ask_for_change(raft::Member leader, std::uint64_t word);
  bool reconfigure(raft::Member leader, const quorum::ChangeRequest& request);
  void wish_for_change(raft::Member leader);
  void wish(raft::Member leader);
  bool counts(raft::Member member) const;
  bool hold(Held& held);
  void let_go(std::uint32_t held);
  void swizzle(const Held& held);
  void cut(Link& link);
  void mend(raft::Member from, raft::Member to);
  void turn(Held& held);
  void turn_at_election();
  void stick_disk(Held& held);
  void fell_at_election(raft::Member leader);
  void fell(std::uint32_t place_and_member);
  void rise(Held& held, raft::Member member);
  void reach_again(Held& held, raft::Member member);
  void keep(const Held& held, Instant until);
  void set_clock(raft::Member member, std::int64_t ppm, Duration jump);
  void hang(raft::Member member, int by);
  void unclog(raft::Member from, raft::Member to);
  void heal();
  void probe();
  bool converged() const;
  bool held_up_by_rules();
  void replay(std::uint64_t word, std::size_t messages, Duration over);

  // Functions for members that come and go (arena_members.cpp).
  Procedure procedure_of(const Held& held) const;
  bool begin_procedure(Held& held);
  void go_on(Held held);
  bool take_step(Held& held, Step next);
  bool empty_disk(raft::Member member, raft::Member leader);
  bool means_predecessor(raft::Member member, raft::Member other);
  bool is_for_predecessor(const raft::Message& message);
  bool withholds(raft::Member member, const raft::Input& input);
  bool leads_as_witness(raft::Member member) const;
  void relieve_witness(raft::Member member);

  void found(std::string_view property, std::string what);
  void tell(const std::string& line);
  void tell_action(const Held& held);
  void tell_step(raft::Member member, const raft::Input& input, const Glance& before);

  const Plan& plan_;
  std::string* story_;
  Coverage coverage_;
  Stream wire_, disk_, misc_;
  std::uint64_t executed_ = 0;
  sim::Loop<Event> loop_;
  std::vector<raft::Core> cores_;
  std::vector<Process> processes_;
  std::vector<Link> links_;
  std::vector<Parcel> parcels_;
  std::uint32_t free_parcels_ = none;
  std::vector<Write> writes_;
  std::uint32_t free_writes_ = none;
  std::vector<Held> holds_;
  std::uint32_t free_holds_ = none;
  std::vector<Request> requests_;
  struct Ambush {  // An action that waits for an event of the protocol, and the number of such events when it started to wait.
    std::uint32_t action = 0;
    std::uint64_t taken = 0;
  };
  std::vector<Ambush> ambushes_;
  std::vector<raft::Message> past_;  // A sample of the sent messages, for replays.
  std::uint64_t sent_ = 0;
  raft::Output out_;
  Safety safety_;
  Clients clients_;
  std::optional<Finding> finding_;
  std::vector<raft::Member> asked_;           // For each client, the member that it called last; nobody if that member refused the call.
  std::uint32_t calling_ = Clients::no_call;  // The call whose proposal the core is processing.
  int quiet_ = 0;                             // The number of events since the last line of the story.

  // State of the liveness phase.
  bool whole_ = false;
  bool has_converged_ = false;
  raft::Index probe_index_ = 0;
  raft::Term probe_term_ = 0;
};

}  // namespace nines::fuzz
