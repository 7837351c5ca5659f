#include "analysis/rare/system.hpp"

#include <algorithm>
#include <cmath>
#include <optional>

#include "analysis/exact/repairs.hpp"
#include "models/failure/standstill.hpp"
#include "models/world/record.hpp"

namespace nines::analysis {
namespace {

bool touches(const Model& model, const Atom& atom, const ModelCluster& cluster, std::size_t number) {
  const auto holds_some = [&](std::uint32_t index) {
    const std::vector<std::uint32_t> inside = brokers_inside(model, atom.element.scope, index);
    return std::any_of(inside.begin(), inside.end(),
                       [&](std::uint32_t b) { return std::binary_search(cluster.brokers.begin(), cluster.brokers.end(), b); });
  };
  if (atom.element.scope == failure::Scope::cluster) return atom.element.a == number;
  return holds_some(atom.element.a) && (!failure::is_pair(atom.element.scope) || holds_some(atom.element.b));
}

// The law with a mean that is longer by `more_s`. Only the means of independent parts matter for how long and how often a quorum is lost.
Law with_longer_mean(const Law& law, double more_s) {
  const double mean_s = law.sample_mean_s();
  if (more_s == 0 || !std::isfinite(mean_s)) return law;
  if (mean_s <= 0) return Law::fixed(from_seconds(more_s));
  const double by = std::max(1e-9, 1 + more_s / mean_s);
  const auto scaled = [&](Duration limit) { return limit == Duration::max() ? limit : from_seconds(seconds(limit) * by); };
  return law.stretched(by).truncated(scaled(law.minimum), scaled(law.maximum));
}

}  // namespace

System::System(const Model& of_model, const world::Options& options, std::size_t of_cluster) : model(&of_model), cluster(of_cluster) {
  const ModelCluster& wanted = of_model.clusters[of_cluster];
  std::optional<failure::Mode> standstills;  // Of the mode that was looked at last.
  std::uint16_t whose = world::no_mode;
  for (std::uint32_t a = 0; a < of_model.atoms.size(); ++a) {
    const Atom& atom = of_model.atoms[a];
    if (atom.mode != whose) {
      whose = atom.mode;
      const failure::Effect effect = options.modes[whose].effect;
      standstills.reset();
      if (traits(effect).pauses) standstills = failure::only_standstills(options.modes[whose]);
    }
    const failure::Mode& mode = standstills ? *standstills : options.modes[whose];
    const double start_s = atom.share < 1 ? std::lerp(of_model.atoms[a + 1].start_s, atom.start_s, atom.share) : atom.start_s;
    Part part{.atom = a, .up = Hazard(with_longer_mean(mode.up_time, -start_s)), .down = Hazard(with_longer_mean(time_to_repair(mode), start_s))};
    bool matters = touches(of_model, atom, wanted, of_cluster);
    if (atom.share < 1) {  // The whole's atom follows.
      part.whole = ++a;
      part.grows = of_model.atoms[a].share;
      matters = matters || touches(of_model, of_model.atoms[a], wanted, of_cluster);
    }
    if (!matters) continue;
    if (!std::isfinite(part.up.mean()) || !std::isfinite(part.down.mean())) finite = false;
    part.fails_per_s = 1 / part.up.mean();
    part.repairs_per_s = 1 / part.down.mean();
    memoryless = memoryless && part.up.memoryless() && part.down.memoryless();
    all_up *= part.up.mean() / (part.up.mean() + part.down.mean());
    parts.push_back(part);
  }
  for (Part& part : parts) {
    part.excursions_per_s = all_up * part.fails_per_s;
    excursions_per_s += part.excursions_per_s;
  }
}

void repair(const Part& part, Watch& watch) {
  watch.set(part.atom, false);
  if (part.whole != no_atom) watch.set(part.whole, false);
}

double fail(const Part& part, Watch& watch, double u, Bias bias) {
  const double share = bias == Bias::balanced && part.whole != no_atom ? std::max(part.grows, 0.25) : part.grows;
  const bool grown = u < share;
  watch.set(grown ? part.whole : part.atom, true);
  if (share == part.grows) return 1;
  return grown ? part.grows / share : (1 - part.grows) / (1 - share);
}

Start draw_start(const System& system, double u, double v, Bias bias) {
  const auto n = static_cast<double>(system.parts.size());
  std::size_t i = 0;
  if (bias == Bias::balanced && u < 0.5) {
    i = static_cast<std::size_t>(v * n);
  } else {
    for (double rest = v * system.excursions_per_s; i + 1 < system.parts.size(); ++i) {
      rest -= system.parts[i].excursions_per_s;
      if (rest < 0) break;
    }
  }
  const double rate = system.parts[i].excursions_per_s;
  if (bias == Bias::none) return {i, system.excursions_per_s};
  return {i, rate / (0.5 / n + 0.5 * rate / system.excursions_per_s)};
}

}  // namespace nines::analysis
