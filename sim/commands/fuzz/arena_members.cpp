// The procedures by which members come and go, as sequences of calls amid all other faults, and a witness that stands in.
//
// A member whose disk was emptied is a new member: real systems give it a new ID. Here it keeps its number, so the arena does what the new ID would do.
// Configurations from before its removal mean the old member. Requests that rest on them do not reach the new one, and it does not campaign by them.
#include <algorithm>
#include <vector>

#include "models/quorum/change.hpp"
#include "sim/commands/fuzz/arena.hpp"

namespace nines::fuzz {

enum class Arena::Step : std::uint8_t { stop, start, hand_over, remove, empty, add_learner, add_voter, promote, swap };

struct Arena::Procedure {
  std::vector<Step> steps;
  Turn ends_with = Turn::count_;
};

namespace {

// Selects one of `members` by `word`; nobody if there is none.
raft::Member one_of(MemberSet members, std::uint64_t word) {
  if (members == 0) return raft::nobody;
  std::uint64_t left = word % static_cast<std::uint64_t>(quorum::count(members));
  raft::Member m = 0;
  while (!has(members, m) || left-- > 0) ++m;
  return m;
}

}  // namespace

auto Arena::procedure_of(const Held& held) const -> Procedure {
  using enum Step;
  const Fault& fault = faults()[plan_.actions[held.action].kind];
  const bool is_variant = (held.word >> 40 & 1) != 0;
  const Step first = is_variant ? stop : remove, second = is_variant ? remove : stop;
  switch (fault.hold) {
    case Hold::replace_as_learner: return {{first, second, empty, start, add_learner, promote}, Turn::replaced_as_learner};
    case Hold::replace_as_voter: return {{first, second, empty, start, add_voter}, Turn::replaced_as_voter};
    case Hold::remove_dead: return {{stop, remove, start, add_learner, promote}, Turn::removed_voter_returns};
    case Hold::promote_for_dead: return {{add_learner, stop, promote, remove}, Turn::learner_takes_over};
    default: break;
  }
  const Turn moved = fault.whom == Whom::leader ? Turn::leader_moved : Turn::replica_moved;
  if (is_variant) return {{add_learner, swap}, moved};
  return (held.word >> 41 & 1) != 0 ? Procedure{{add_voter, hand_over, remove}, moved} : Procedure{{add_voter, remove}, moved};
}

// Selects the voter that leaves and the member that joins. Returns false if the group has no such members, or no leader that knows them.
bool Arena::begin_procedure(Held& held) {
  const Action& action = plan_.actions[held.action];
  const Fault& fault = faults()[action.kind];
  const raft::Member l = leader();
  if (l == raft::nobody || plan_.profile.membership == raft::Membership::fixed) return false;
  if (fault.hold == Hold::move && plan_.profile.membership != raft::Membership::joint) return false;
  const raft::Configuration& present = cores_[l].configuration();
  if (fault.hold != Hold::move && quorum::count(present.incoming) < 3) return false;  // The others would have no quorum.
  const MemberSet voters = present.incoming;
  held.leaves = fault.whom == Whom::leader ? l : one_of(fault.hold == Hold::move ? voters - quorum::member(l) : voters, held.word >> 8);
  const bool needs_another = fault.hold == Hold::move || fault.hold == Hold::promote_for_dead;
  held.joins = needs_another ? one_of(MemberSet(quorum::first_members(plan_.members)) - present.voters(), held.word >> 20) : held.leaves;
  if (held.leaves == raft::nobody || held.joins == raft::nobody) return false;
  if (story_ != nullptr) tell("*   " + name_of(held.leaves) + " is to leave, " + name_of(held.joins) + " to join");
  held.grip.members = 0;  // From now on: the member that this procedure has stopped.
  held.gives_up = now() + action.lasts;
  go_on(held);
  return true;
}

// Takes the steps that are possible now, and tries the next one later.
void Arena::go_on(Held held) {
  const Action& action = plan_.actions[held.action];
  const Procedure procedure = procedure_of(held);
  while (held.stage < procedure.steps.size() && take_step(held, procedure.steps[held.stage])) ++held.stage;
  const bool is_done = held.stage == procedure.steps.size();
  if (!is_done && now() < held.gives_up) return keep(held, now() + part_of(plan_.profile.election_timeout, action.strength));
  if (is_done) coverage_.took(procedure.ends_with);
  if (story_ != nullptr) tell("*   " + std::string(faults()[action.kind].name) + (is_done ? " is done" : " is given up"));
  take_step(held, Step::start);
}

// Returns true if the step is done. A change of members is done when the leader has applied it; until then it is requested again.
bool Arena::take_step(Held& held, Step next) {
  using enum quorum::Change::Kind;
  if (next == Step::stop) {
    if (runs(held.leaves)) crash(held.leaves, (held.word >> 42 & 1) != 0 ? Tail::torn : Tail::lost, held.word >> 20);
    ++processes_[held.leaves].down;
    held.grip.members.insert(held.leaves);
    return true;
  }
  if (next == Step::start) {
    if (held.grip.members != 0 && --processes_[held.leaves].down == 0) restart(held.leaves);
    held.grip.members = 0;
    return true;
  }
  const raft::Member l = leader();
  if (l == raft::nobody || processes_[l].paused != 0) return false;
  const raft::Core& core = cores_[l];
  if (!core.committed_in_term() || core.log().changes().back().index > core.applied()) return false;
  const raft::Configuration present = core.configuration();
  const auto ask = [&](std::initializer_list<quorum::Change> changes) {
    const bool is_move = faults()[plan_.actions[held.action].kind].hold == Hold::move;
    const bool is_joint = next != Step::add_learner && plan_.profile.membership == raft::Membership::joint && (is_move || (held.word >> 43 & 1) != 0);
    quorum::ChangeRequest request{.transition = is_joint && changes.size() > 0 ? quorum::Transition::joint_implicit : quorum::Transition::automatic};
    for (const quorum::Change change : changes) request.add(change);
    reconfigure(l, request);
    return false;
  };
  if (present.joint()) return ask({});
  const bool has_left = !has(present.members(), held.leaves), votes = has(present.incoming, held.joins);
  const bool has_caught_up = has(present.learners, held.joins) && core.progress(held.joins).match >= core.commit();
  switch (next) {
    case Step::hand_over:
      if (l == held.leaves) step(l, raft::HandOver{});
      return l != held.leaves;
    case Step::remove: return has_left || ask({{remove, held.leaves}});
    case Step::empty: return has_left && empty_disk(held.leaves, l);
    case Step::add_learner: return has(present.members(), held.joins) || ask({{learner, held.joins}});
    case Step::add_voter: return votes || ask({{voter, held.joins}});
    case Step::promote: return votes || (has_caught_up && ask({{voter, held.joins}}));
    case Step::swap: return (votes && has_left) || ((votes || has_caught_up) && ask({{voter, held.joins}, {remove, held.leaves}}));
    case Step::stop:
    case Step::start: break;
  }
  return true;
}

// Empties the disk of a stopped member whose removal `leader` has applied. Returns false if that leader is outdated.
bool Arena::empty_disk(raft::Member member, raft::Member leader) {
  for (raft::Member m = 0; m < plan_.members; ++m)
    if (m != member && cores_[m].term() > cores_[leader].term()) return false;
  if (story_ != nullptr) tell("*   the disk of " + name_of(member) + " is emptied");
  const auto involves = [&](const raft::Message& message) { return message.from == member || message.to == member; };
  for (Parcel& parcel : parcels_) parcel.is_void = parcel.is_void || involves(parcel.message);
  std::erase_if(past_, involves);
  processes_[member].removed_at = cores_[leader].log().changes().back().index;
  safety_.replaced(member);
  cores_[member].restart(local(member, now()), tick_phase(member), out_, raft::Disk::empty);
  look(member);
  return true;
}

// Whether the configuration that counts for `member` is older than the last emptying of the disk of `other`.
bool Arena::means_predecessor(raft::Member member, raft::Member other) {
  const raft::Index removal = processes_[other].removed_at;
  const raft::Core& core = cores_[member];
  if (removal <= core.log().base()) return false;
  if (plan_.profile.configuration_counts == raft::ConfigurationCounts::applied) return core.applied() < removal;
  return !core.log().matches(removal, safety_.committed_term(removal));
}

bool Arena::is_for_predecessor(const raft::Message& message) {
  using enum raft::Kind;
  const raft::Kind kind = message.kind;
  return (kind == vote || kind == heartbeat || kind == append || kind == snapshot || kind == timeout_now) && means_predecessor(message.from, message.to);
}

// Returns true if the input must not reach the core, because it would campaign in the place of its predecessor.
bool Arena::withholds(raft::Member member, const raft::Input& input) {
  if (!means_predecessor(member, member)) return false;
  const auto* received = std::get_if<raft::Received>(&input);
  if (received != nullptr) return received->message.kind == raft::Kind::timeout_now;
  if (!std::holds_alternative<raft::TimedOut>(input)) return std::holds_alternative<raft::Campaign>(input);
  if (cores_[member].leader() != raft::nobody) {  // A timeout would make it forget its leader. So does a restart.
    crash(member, Tail::lost, 0);
    restart(member);
  }
  return true;
}

bool Arena::leads_as_witness(raft::Member member) const {
  return plan_.witnesses_stand_in && cores_[member].role() == raft::Role::leader && has(cores_[member].configuration().witnesses, member);
}

// Called after a member's timer. As in the simulated world, a witness hands over at a heartbeat once it has committed an entry.
void Arena::relieve_witness(raft::Member member) {
  if (!leads_as_witness(member) || !cores_[member].committed_in_term() || cores_[member].transferee() != raft::nobody) return;
  step(member, raft::HandOver{});
  if (cores_[member].transferee() != raft::nobody) coverage_.took(Turn::witness_hands_over);
}

}  // namespace nines::fuzz
