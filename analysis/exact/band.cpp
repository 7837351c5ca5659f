#include "analysis/exact/band.hpp"

#include <algorithm>
#include <numeric>
#include <string_view>

#include <boost/math/distributions/normal.hpp>

#include "analysis/exact/uncertain.hpp"
#include "analysis/stats/interval.hpp"
#include "models/base/hash.hpp"
#include "models/base/random.hpp"

namespace nines::analysis {
namespace {

// A pool's own mode is as far off as the mode it comes from, unless the pool knows better.
std::uint64_t key_of(std::string_view name) {
  Hash hash;
  for (const char c : name) hash.add(static_cast<unsigned char>(c));
  return hash.value();
}

}  // namespace

Draws::Draws(const std::vector<failure::Mode>& modes, std::uint64_t seed) : modes_(modes.size()) {
  const boost::math::normal_distribution<double> normal;
  const double at_bound = boost::math::quantile(normal, 0.975);
  for (std::uint64_t draw = 0; draw < most; ++draw) {
    const Streams streams(seed, draw);
    for (const failure::Mode& mode : modes) {
      const Words words = streams.of(key_of(failure::stem_of(mode)), Purpose::uncertainty).words({});
      std::array<double, 3>& off = off_.emplace_back();
      for (std::size_t i = 0; i < off.size(); ++i) off[i] = boost::math::quantile(normal, to_unit(words[i])) / at_bound;
    }
  }
}

std::optional<Band> catalogue_band(const world::Options& options, std::size_t cluster, std::span<const double> gaps, std::uint64_t seed) {
  if (std::none_of(options.modes.begin(), options.modes.end(), has_bounds)) return std::nullopt;
  const auto model = model_of(options);
  if (!model) return std::nullopt;
  QuorumSolver solver(*model, cluster);
  solver.prepare_for_many();
  return catalogue_band(*model, solver, options.modes, gaps, Draws(options.modes, seed));
}

std::optional<Band> catalogue_band(const Model& model, const QuorumSolver& solver, const std::vector<failure::Mode>& modes,
                                   std::span<const double> gaps, const Draws& draws) {
  if (std::none_of(modes.begin(), modes.end(), has_bounds)) return std::nullopt;
  const UncertainDowntime downtime(model, solver, modes, gaps);
  const std::uint64_t count = downtime.affordable_draws();
  std::vector<double> shares = downtime.under(count, [&](std::uint64_t draw, std::size_t mode) { return draws.at(draw, mode); });
  std::sort(shares.begin(), shares.end());
  const Band band{shares[quantile_rank(count, 0.05) - 1], shares[quantile_rank(count, 0.95) - 1]};
  if (!model.operations) return band;
  // A band must not look more certain than the approximation on which it rests.
  const Recurring usual = solver.some_lost(laws_of(model, modes));
  const double off = usual.off > 0 ? usual.off / std::accumulate(gaps.begin(), gaps.end(), usual.fraction) : 0;
  return Band{band.low * std::max(0.0, 1 - off), std::min(1.0, band.high * (1 + off))};
}

}  // namespace nines::analysis
