#include "scenarios/incident/step_words.hpp"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "analysis/stats/text.hpp"
#include "scenarios/incident/incident_picture.hpp"
#include "sim/base/check.hpp"

namespace nines::scenarios {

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
                "A majority has lost its disks, and people do not force the last replica before the end."},
      StepWords{last_replica, detected, "somebody knows that the disks are lost for good", nullptr,
                "Operators know that a majority has lost its disks.", "Every partition still has a replica with data."},
      StepWords{last_replica, decided, "somebody has decided to continue with the surviving replicas", nullptr,
                "Operators decide to continue with the surviving replicas.", "The empty brokers stay stopped until then."},
      StepWords{last_replica, abandoned, "a partition has lost its last replica; people give up", "", nullptr, "", "", true},
      StepWords{last_replica, forced, "the survivors become the only voters of {partitions}",
                "People force the last replica back into service at {at}, {written}.", "The survivors become the only voters.",
                "Commands that only the lost replicas had are gone.", "last replica forced", true},
      StepWords{last_replica, writable, all_writable},
  };
  const auto* found =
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
  return fmt::format(fmt::runtime(text), fmt::arg("region", step.region.exists() ? played.world.topology.regions[step.region.index()].name : ""),
                     fmt::arg("age", analysis::human_time(seconds(step.backup_age), 3)),
                     fmt::arg("partitions", analysis::counted(step.partitions, "partitions")), fmt::arg("at", clock_text(step.at)),
                     fmt::arg("written", writable == run.end() ? "not written again before the end" : "all written again at " + clock_text(writable->at)));
}

}  // namespace nines::scenarios
