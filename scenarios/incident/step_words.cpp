#include "scenarios/incident/step_words.hpp"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "models/world/recovery_times.hpp"
#include "scenarios/incident/incident_picture.hpp"
#include "sim/base/check.hpp"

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
                     steps->by == world::MemberReplacement::By::people ? "People are" : "An operator program is",
                     analysis::time_said(steps->takes.sample_mean_s()), steps->shift.always() ? "" : ", within working hours",
                     steps->copy > 0ns ? "; the retained log then takes " + copy : "");
}

}  // namespace

const StepWords& words_of(const world::Step& step) {
  using enum world::Step::Of;
  using enum world::Step::What;
  constexpr const char* all_writable = "every partition can be written again";
  static constexpr std::array table{
      StepWords{failover, lost, "quorums are lost with region {region}", "People begin to give up region {region} and are not done before the end."},
      StepWords{failover, detected, "somebody knows that it is the region", nullptr, "Operators know that region {region} is lost.",
                "They have to decide whether the cluster continues without it."},
      StepWords{failover, decided, "somebody has decided to go on without it", nullptr, "Operators decide to continue without region {region}.",
                "First they send the users to the other region."},
      StepWords{failover, rerouted, "users are sent elsewhere"},
      StepWords{failover, stood_down, "the quorums are back; nobody is removed",
                "People began to give up region {region}, and left it at {at}: the quorums were back.", nullptr, "", "", true},
      StepWords{failover, forced, "its brokers are removed by force",
                "People give up region {region}: its brokers removed by force at {at}, {written}.",
                "Operators remove the brokers of region {region} by force.",
                "The remaining replicas form a quorum on their own. Commands that only region {region} had are lost.", "region removed"},
      StepWords{failover, writable, all_writable},
      StepWords{failover, returned, "nothing keeps its brokers from running any more"},
      StepWords{failover, rejoined, "its brokers run again, empty", nullptr, "The brokers of region {region} run again, without data.",
                "They copy all data before they count towards the quorum."},
      StepWords{failover, whole, "all of them hold everything, and vote", nullptr, "All replicas have caught up.",
                "The cluster survives the loss of a region as before.", "region back", true},

      StepWords{restore, lost, "a partition has lost the disks of a majority",
                "Data are lost, and nobody has decided to go back to a backup before the end."},
      StepWords{restore, detected, "somebody knows", nullptr, "Operators know that data are lost.",
                "A partition has lost the disks of a majority of its replicas."},
      StepWords{restore, decided, "somebody has decided to go back to the backup of {age} before the loss; all brokers stop",
                "People go back to the backup of {age} before the loss: decided at {at}, {written}.", "Operators decide to restore the last backup.",
                "All brokers stay stopped until it is restored."},
      StepWords{restore, ready, "all machines run"},
      StepWords{restore, restored, "all brokers run with what the backup held", nullptr, "All brokers run with the data of the backup.",
                "Commands that came after the backup are lost.", "backup restored", true},
      StepWords{restore, writable, all_writable},

      StepWords{last_replica, lost, "a partition has lost the disks of a majority, and a replica survives",
                "A majority has lost its disks. Nothing is written until people force the last replica, which takes {forcing}."},
      StepWords{last_replica, detected, "somebody knows that the disks are lost for good", nullptr,
                "Operators know that a majority has lost its disks.", "Every partition still has a replica with data."},
      StepWords{last_replica, decided, "somebody has decided to continue with the surviving replicas", nullptr,
                "Operators decide to continue with the surviving replicas.", "The empty brokers stay stopped until then."},
      StepWords{last_replica, stood_down, "an empty broker is back, and is filled from the survivors; nobody is removed",
                "People began to force the last replica, and stopped at {at}: an empty broker was back and could be filled.", nullptr, "", "", true},
      StepWords{last_replica, abandoned, "a partition has lost its last replica; people give up", "", nullptr, "", "", true},
      StepWords{last_replica, forced, "the survivors become the only voters of {partitions}",
                "People force the last replica back into service at {at}{unprepared}, {written}.", "The survivors become the only voters.",
                "Commands that only the lost replicas had are gone.", "last replica forced", true},
      StepWords{last_replica, writable, all_writable},

      StepWords{replacement, lost, "broker {broker} has lost its disk",
                "Broker {broker} has lost its disk, and is no member again before the end. {replacing}"},
      StepWords{replacement, returned, "the machine of broker {broker} runs, with an empty disk"},
      StepWords{replacement, rejoined, "broker {broker} is removed and added again", "Broker {broker} is added again at {at}. {replacing}",
                "Broker {broker} is removed and added as a new member.", "It counts for the quorum when it has received the data."},
      StepWords{replacement, whole, "broker {broker} has received the retained log",
                "Broker {broker} has the retained log again at {at}. {replacing}", nullptr, "", "", true},

      StepWords{scale, lost, "people scale the cluster to {size}", "Scaling to {size} begins at {at}, and is not complete before the end.",
                "Operators scale the cluster to {size}.", "Replicas move one at a time: the new one joins, then the old one leaves.", "scaling"},
      StepWords{scale, ready, "all of its brokers run"},
      StepWords{scale, whole, "{moves} have moved", "Scaling to {size} begins at {begun} and takes {taken}, for {moves}, one at a time.",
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
                     fmt::arg("unprepared", forcing != nullptr && forcing->is_improvised ? " (improvised; the time is assumed)" : ""),
                     fmt::arg("replacing", replacing_words(world::replacement_of(played.world, step.cluster))),
                     fmt::arg("broker", broker.substr(broker.rfind('/') + 1)),
                     fmt::arg("size", analysis::counted(static_cast<std::uint64_t>(step.broker), "brokers")),
                     fmt::arg("moves", analysis::counted(step.partitions, "replicas")), fmt::arg("begun", clock_text(run.front().at)),
                     fmt::arg("taken", analysis::time_said(seconds(step.at - run.front().at))),
                     fmt::arg("region", step.region.exists() ? played.world.topology.regions[step.region.index()].name : ""),
                     fmt::arg("age", analysis::human_time(seconds(step.backup_age), 3)),
                     fmt::arg("partitions", analysis::counted(step.partitions, "partitions")), fmt::arg("at", clock_text(step.at)),
                     fmt::arg("written", writable == run.end() ? "not written again before the end" : "all written again at " + clock_text(writable->at)));
}

}  // namespace nines::scenarios
