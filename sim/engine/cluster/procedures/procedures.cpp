#include "sim/engine/cluster/detail/procedures.hpp"

#include <algorithm>
#include <variant>

#include "models/failure/procedure.hpp"
#include "sim/engine/cluster/procedures/controls.hpp"
#include "sim/engine/cluster/procedures/procedure_failover.hpp"
#include "sim/engine/cluster/procedures/procedure_healing.hpp"
#include "sim/engine/cluster/procedures/procedure_last_replica.hpp"
#include "sim/engine/cluster/procedures/procedure_member_steps.hpp"
#include "sim/engine/cluster/procedures/procedure_rebalance.hpp"
#include "sim/engine/cluster/procedures/procedure_replace_member.hpp"
#include "sim/engine/cluster/procedures/procedure_restore.hpp"
#include "sim/engine/cluster/procedures/procedure_scale.hpp"

namespace nines::world {
namespace {

template <class T>
concept RecoveryProcedure = requires(T procedure, const T fixed, Controls& world, Notice notice, Instant at, Record& record) {
  { fixed.cluster() } -> std::same_as<std::uint16_t>;
  { fixed.is_in_charge() } -> std::same_as<bool>;  // No other recovery of the cluster may begin.
  procedure.hear(world, notice, at);
  procedure.report(world, record);
};

template <failure::ProcedureOn<Controls>... Kinds>
using OneProcedureOf = std::variant<Kinds...>;

template <class All, class Call>
void each_procedure(All& all, const Call& call) {
  for (auto& any : all) std::visit(call, any.procedure);
}

template <class All, class Call>
void each_recovery(All& all, const Call& call) {
  each_procedure(all, [&]<class T>(T& procedure) {
    if constexpr (RecoveryProcedure<std::remove_const_t<T>>) call(procedure);
  });
}

}  // namespace

struct Procedures::Any {
  OneProcedureOf<FailoverProcedure, LastReplicaProcedure, RestoreProcedure, ReplaceMemberProcedure, MemberStepsProcedure, ScaleProcedure, HealingProcedure, RebalanceProcedure> procedure;
};

// Procedures observe and act in this order, so the first recovery that can deal with a loss gets it.
Procedures::Procedures(const Options& options) {
  for (std::size_t i = 0; i < options.failovers.size(); ++i) all_.push_back({FailoverProcedure(options, i)});
  for (std::size_t i = 0; i < options.last_replicas.size(); ++i) all_.push_back({LastReplicaProcedure(options, i)});
  for (std::size_t i = 0; i < options.restores.size(); ++i) all_.push_back({RestoreProcedure(options, i)});
  for (std::size_t i = 0; i < options.member_replacements.size(); ++i) all_.push_back({ReplaceMemberProcedure(options, i)});
  for (std::uint16_t c = 0; c < static_cast<std::uint16_t>(options.clusters.size()); ++c) {
    const bool has_steps =
        std::any_of(options.member_steps.begin(), options.member_steps.end(), [&](const MemberStep& step) { return step.cluster == c; });
    if (has_steps) all_.insert(all_.end(), {{MemberStepsProcedure(options, c)}, {ScaleProcedure(options, c)}});
    if (has_steps || options.clusters[c].members.healing.acts()) all_.push_back({HealingProcedure(options, c)});
  }
  for (std::size_t c = 0; c < options.clusters.size(); ++c) all_.push_back({RebalanceProcedure(options, static_cast<std::uint16_t>(c))});
}

Procedures::Procedures(const Procedures&) = default;
Procedures::Procedures(Procedures&&) noexcept = default;
Procedures& Procedures::operator=(const Procedures&) = default;
Procedures& Procedures::operator=(Procedures&&) noexcept = default;
Procedures::~Procedures() = default;

Instant Procedures::due() const {
  Instant next = never;
  each_procedure(all_, [&](const auto& procedure) { next = std::min(next, procedure.due()); });
  return next;
}

void Procedures::observe(Controls& world, const failure::Change& change) {
  each_procedure(all_, [&](auto& procedure) { procedure.observe(world, change); });
}

void Procedures::act(Controls& world, Instant at) {
  each_procedure(all_, [&](auto& procedure) {
    if (procedure.due() == at) procedure.act(world, at);
  });
}

void Procedures::observe_fence(const Controls& world, const failure::Change& change) {
  for (Any& any : all_)
    if (auto* healing = std::get_if<HealingProcedure>(&any.procedure)) healing->observe(world, change);
}

void Procedures::review_members(Controls& world, const GroupPlan& group, Instant at) {
  for (Any& any : all_)
    if (auto* healing = std::get_if<HealingProcedure>(&any.procedure); healing != nullptr && healing->cluster() == group.cluster)
      healing->review(world, group, at);
}

bool Procedures::has_recoveries() const {
  bool found = false;
  each_recovery(all_, [&](const auto& procedure) {
    if constexpr (requires { procedure.is_idle(); })
      found = found || !procedure.is_idle();
    else
      found = true;
  });
  return found;
}

Instant Procedures::recovery_due() const {
  Instant next = never;
  each_recovery(all_, [&](const auto& procedure) { next = std::min(next, procedure.due()); });
  return next;
}

bool Procedures::is_recovering(std::uint16_t cluster) const {
  bool found = false;
  each_recovery(all_, [&](const auto& procedure) { found = found || (procedure.cluster() == cluster && procedure.is_in_charge()); });
  return found;
}

void Procedures::tell(Controls& world, std::uint16_t cluster, Notice notice, Instant at) {
  each_recovery(all_, [&](auto& procedure) {
    if (procedure.cluster() == cluster) procedure.hear(world, notice, at);
  });
}

void Procedures::report(const Controls& world, Record& record) {
  each_recovery(all_, [&](auto& procedure) { procedure.report(world, record); });
}

}  // namespace nines::world
