// The released steps of `nines import kubectl`, for programs that call them. The import itself uses manifests.hpp.
#include "scenarios/import/settings/broker_settings.hpp"

#include <algorithm>

#include "scenarios/import/brokers.hpp"
#include "scenarios/import/kubernetes/volumes.hpp"
#include "scenarios/import/kubernetes/workloads.hpp"

namespace nines::scenarios {

Result<void> read_broker_settings(const Lists& lists, const ImportSettings& settings, const Catalogs& catalogs, Deployment& deployment) {
  MadeNodes made;
  const auto programs = programs_of(lists, made);
  if (!programs) return fail(programs.error());
  const auto brokers = choose_brokers(*programs, deployment.warnings);
  if (!brokers) return fail(brokers.error());
  if (brokers->empty()) return fail(Place{}, "the lists have no brokers");
  return read_brokers(*brokers, *programs, {{}, settings, catalogs}, deployment);
}

void finish_broker_settings(const Lists& lists, const Catalogs& catalogs, Deployment& deployment) {
  MadeNodes made;
  const std::vector<SeenProgram> programs = programs_of(lists, made).value_or(std::vector<SeenProgram>());
  const auto broker = std::find_if(programs.begin(), programs.end(), [](const SeenProgram& program) { return program.runs.is_zeebe(); });
  take_volume(broker == programs.end() ? DataVolume{} : data_volume_of(*broker, lists).value_or(DataVolume{}), lists, catalogs, deployment);
}

}  // namespace nines::scenarios
