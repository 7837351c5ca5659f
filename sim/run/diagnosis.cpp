#include "sim/run/diagnosis.hpp"

#include <utility>

#include "analysis/exact/independent.hpp"
#include "analysis/exact/procedures/reduce.hpp"

namespace nines::scenarios {
namespace {

// The solver leaves controllers out, but they are part of the cut sets.
void add_controllers(const world::Cluster& cluster, analysis::ModelCluster& model) {
  if (cluster.controllers().empty()) return;
  for (const BrokerId controller : cluster.controllers()) model.controllers.push_back(controller.value);
  model.brokers.clear();
  for (const BrokerId broker : world::brokers_in(cluster)) model.brokers.push_back(broker.value);
}

}  // namespace

Diagnosis diagnose(const world::Options& world, const SolvedWorld& solved, const std::vector<Causes>& causes) {
  const analysis::Model model = analysis::model_of(world).value();
  Diagnosis diagnosis;
  for (std::size_t c = 0; c < causes.size(); ++c) {
    diagnosis.clusters.push_back({.places = analysis::independent_of(model, c).model,
                                  .cuts = causes[c].cuts,
                                  .solved = Diagnosis::Solved{.why = causes[c].why,
                                                              .gaps = solved.gaps[c],
                                                              .sensitivity = analysis::sensitivity_of(world, c, gaps_by_mode(solved.gaps[c], world)),
                                                              .repairs_wait = !model.crews.empty()},
                                  .data_loss = analysis::data_loss_of(world, c)});
  }
  if (!world.services.capabilities.empty())
    diagnosis.capabilities = analysis::capabilities_of(model, world, partition_gaps({.of = solved.gaps, .election_s = solved.election_s}));
  diagnosis.assumptions = assumed_of(world);
  return diagnosis;
}

Diagnosis diagnose_places(const world::Options& world, std::string why_unsolved) {
  analysis::Model model = analysis::model_of(analysis::reduce(world).solvable).value();
  for (std::size_t c = 0; c < world.clusters.size(); ++c) add_controllers(world.clusters[c], model.clusters[c]);
  Diagnosis diagnosis;
  for (std::size_t c = 0; c < world.clusters.size(); ++c)
    diagnosis.clusters.push_back({.places = model, .cuts = analysis::cut_sets_of(model, c), .solved = {}, .data_loss = analysis::data_loss_of(world, c)});
  diagnosis.assumptions = std::move(why_unsolved);
  return diagnosis;
}

}  // namespace nines::scenarios
