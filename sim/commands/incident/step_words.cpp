#include "sim/commands/incident/step_words.hpp"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "models/base/check.hpp"
#include "models/world/recovery_times.hpp"
#include "sim/commands/incident/incident_picture.hpp"

namespace nines::scenarios {

namespace {

// "about 3 h without a prepared procedure (assumed)"
std::string forcing_words(const world::LastReplica* steps) {
  if (steps == nullptr) return {};
  return "about " + analysis::time_said(world::forcing_time(*steps).total_s()) + (steps->is_improvised ? " without a prepared procedure (assumed)" : "");
}

// "People are assumed to remove and add it 30 min after its machine is back."
std::string replacing_words(const world::MemberReplacement* steps) {
  if (steps == nullptr) return {};
  const std::string copy = analysis::time_said(seconds(steps->copy));
  if (steps->by == world::MemberReplacement::By::product) return "Receiving the retained log takes " + copy + '.';
  return fmt::format("{} assumed to remove and add it {} after its machine is back{}{}.",
                     steps->by == world::MemberReplacement::By::people ? "Operators are" : "An automated operator is",
                     analysis::time_said(steps->takes.sample_mean_s()), steps->shift.always() ? "" : ", within working hours",
                     steps->copy > 0ns ? ". Receiving the retained log then takes " + copy : "");
}

}  // namespace

const StepWords& words_of(const world::Step& step) {
  using enum world::Step::Of;
  using enum world::Step::What;
  constexpr const char* all_writable = "all partitions accept writes again";
  static constexpr std::array table{
      StepWords{failover, lost, "partitions lose their quorum when region {region} fails",
                "Operators begin to fail over from region {region}, but do not finish before the incident ends."},
      StepWords{failover, detected, "operators detect that the region is down", nullptr, "Operators know that region {region} is lost.",
                "They have to decide whether the cluster continues without it."},
      StepWords{failover, decided, "operators decide to continue without the region", nullptr,
                "Operators decide to continue without region {region}.", "First they send the users to the other region."},
      StepWords{failover, rerouted, "users are redirected"},
      StepWords{failover, stood_down, "the quorums are back, so no broker is removed",
                "Operators begin to fail over from region {region}, but stop at {at} because the quorums are back.", nullptr, "", "", true},
      StepWords{failover, forced, "the region's brokers are removed by force",
                "Operators give up region {region} and remove its brokers by force at {at}. {written}.",
                "Operators remove the brokers of region {region} by force.",
                "The remaining replicas form a quorum on their own. Commands that only region {region} had are lost.", "region removed"},
      StepWords{failover, writable, all_writable},
      StepWords{failover, returned, "the region's brokers can run again"},
      StepWords{failover, rejoined, "the region's brokers restart without data", nullptr, "The brokers of region {region} run again, without data.",
                "They copy all data before they count towards the quorum."},
      StepWords{failover, whole, "all of them have caught up and can vote", nullptr, "All replicas have caught up.",
                "The cluster can survive the loss of a region again.", "region back", true},

      StepWords{restore, lost, "a majority of a partition's replicas have lost their disks",
                "Data is lost, and operators do not decide to restore a backup before the incident ends."},
      StepWords{restore, detected, "operators detect the loss", nullptr, "Operators know that data is lost.",
                "A majority of a partition's replicas have lost their disks."},
      StepWords{restore, decided, "operators stop all brokers to restore the backup taken {age} before the loss",
                "At {at} operators decide to restore the backup taken {age} before the loss. {written}.",
                "Operators decide to restore the last backup.", "All brokers stay stopped until it is restored."},
      StepWords{restore, ready, "all machines are running"},
      StepWords{restore, restored, "all brokers are running with the restored data", nullptr, "All brokers are running with the restored data.",
                "Commands that came after the backup are lost.", "backup restored", true},
      StepWords{restore, writable, all_writable},

      StepWords{last_replica, lost, "a majority of a partition's replicas have lost their disks, but a replica survives",
                "A majority of the replicas have lost their disks. Writes stop until operators force the last replica back into service, which takes "
                "{forcing}."},
      StepWords{last_replica, detected, "operators know that the disks are permanently lost", nullptr,
                "Operators know that a majority of the replicas have lost their disks.", "Every partition still has a replica with data."},
      StepWords{last_replica, decided, "operators decide to continue with the surviving replicas", nullptr,
                "Operators decide to continue with the surviving replicas.", "The empty brokers stay stopped until then."},
      StepWords{
          last_replica, stood_down, "an empty broker is back and copies the data from the survivors, so no broker is removed",
          "Operators begin to force the last replica back into service, but stop at {at} because an empty broker is back and can copy the data.",
          nullptr, "", "", true},
      StepWords{last_replica, abandoned, "a partition has lost its last replica, so operators give up", "", nullptr, "", "", true},
      StepWords{last_replica, forced, "the survivors become the only voters of {partitions}",
                "Operators force the last replica back into service at {at}{unprepared}. {written}.", "The survivors become the only voters.",
                "Commands that only the lost replicas had are gone.", "last replica forced", true},
      StepWords{last_replica, writable, all_writable},

      StepWords{replacement, lost, "broker {broker} has lost its disk",
                "Broker {broker} has lost its disk, and does not rejoin the cluster before the incident ends. {replacing}"},
      StepWords{replacement, returned, "the machine of broker {broker} is back with an empty disk"},
      StepWords{replacement, rejoined, "broker {broker} is removed and added again", "Broker {broker} is added again at {at}. {replacing}",
                "Broker {broker} is removed and added as a new member.", "It counts towards the quorum once it has received the data."},
      StepWords{replacement, whole, "broker {broker} has received the retained log",
                "Broker {broker} finishes receiving the retained log at {at}. {replacing}", nullptr, "", "", true},

      StepWords{scale, lost, "operators scale the cluster to {size}",
                "Scaling to {size} begins at {at}, and does not finish before the incident ends.", "Operators scale the cluster to {size}.",
                "Replicas move one at a time. The new replica joins before the old one leaves.", "scaling"},
      StepWords{scale, ready, "all brokers are running"},
      StepWords{scale, whole, "{moves} have moved", "Scaling to {size} begins at {begun} and takes {taken}. It moves {moves}, one at a time.",
                "All replicas have moved.", "The cluster has {size}.", "scaled", true},
  };
  const auto found =
      std::find_if(table.begin(), table.end(), [&](const StepWords& row) { return row.procedure == step.procedure && row.what == step.what; });
  SIM_CHECK(found != table.end(), "a step of a procedure has no words");
  return *found;
}

std::vector<ProcedureRun> runs_of(const world::Record& record, std::size_t cluster) {
  std::vector<ProcedureRun> runs;
  for (auto first = record.steps.begin(); first != record.steps.end();) {
    const auto end = std::find_if(first + 1, record.steps.end(), [](const world::Step& step) { return step.what == world::Step::What::lost; });
    if (first->cluster == cluster) runs.emplace_back(first, end);
    first = end;
  }
  return runs;
}

std::string said_of(const char* text, const world::Step& step, ProcedureRun run, const Played& played) {
  const auto writable = std::find_if(run.begin(), run.end(), [](const world::Step& one) { return one.what == world::Step::What::writable; });
  const world::LastReplica* forcing = world::last_replica_of(played.world, step.cluster);
  const std::string broker = step.procedure == world::Step::Of::replacement ? played.world.brokers[static_cast<std::size_t>(step.broker)].name : "";
  return fmt::format(fmt::runtime(text), fmt::arg("forcing", forcing_words(forcing)),
                     fmt::arg("unprepared", forcing != nullptr && forcing->is_improvised ? " (improvised, so the time is an assumption)" : ""),
                     fmt::arg("replacing", replacing_words(world::replacement_of(played.world, step.cluster))),
                     fmt::arg("broker", broker.substr(broker.rfind('/') + 1)),
                     fmt::arg("size", analysis::counted(static_cast<std::uint64_t>(step.broker), "brokers")),
                     fmt::arg("moves", analysis::counted(step.partitions, "replicas")), fmt::arg("begun", clock_text(run.front().at)),
                     fmt::arg("taken", analysis::time_said(seconds(step.at - run.front().at))),
                     fmt::arg("region", step.region.exists() ? played.world.topology.regions[step.region.index()].name : ""),
                     fmt::arg("age", analysis::human_time(seconds(step.backup_age), 3)),
                     fmt::arg("partitions", analysis::counted(step.partitions, "partitions")), fmt::arg("at", clock_text(step.at)),
                     fmt::arg("written", writable == run.end() ? "Writes do not fully resume before the incident ends"
                                                               : "All partitions accept writes again at " + clock_text(writable->at)));
}

}  // namespace nines::scenarios
