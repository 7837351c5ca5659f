#include "sim/sampling/episodes/episode_sums.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace nines::analysis {
namespace {

constexpr double fixed_point_one = 1 << 20;  // About a microsecond. A sum overflows after half a million years of downtime.

}  // namespace

void EpisodeSums::Cell::add(const Measured& measured, double weight) {
  ++episodes_;
  for (const auto& [key, value] : measured) sums_[key] += static_cast<std::uint64_t>(std::llround(value * weight * fixed_point_one));
}

void EpisodeSums::Cell::merge(const Cell& other) {
  episodes_ += other.episodes_;
  for (const auto& [key, sum] : other.sums_) sums_[key] += sum;
}

double EpisodeSums::Cell::mean(const Measure& measure) const {
  const auto found = sums_.find(measure.key());
  return found == sums_.end() ? 0 : static_cast<double>(found->second) / fixed_point_one / static_cast<double>(episodes_);
}

// Neighbouring keys and sums are often almost equal, so only the bits that differ are written.
void EpisodeSums::Cell::write(ByteWriter& out) const {
  out.number(episodes_);
  out.number(sums_.size());
  std::uint64_t last_key = 0, last_sum = 0;
  for (const auto& [key, sum] : sums_) {
    out.number(key ^ std::exchange(last_key, key));
    out.number(sum ^ std::exchange(last_sum, sum));
  }
}

void EpisodeSums::Cell::read(ByteReader& in) {
  episodes_ = in.number();
  std::uint64_t key = 0, sum = 0;
  for (std::size_t left = in.count(2); left > 0; --left) {
    key ^= in.number();
    sum ^= in.number();
    sums_[key] = sum;
  }
}

void EpisodeSums::merge(const EpisodeSums& other) {
  if (replications > 0 && !std::ranges::equal(strata, other.strata, [](const auto& a, const auto& b) { return a.first == b.first; })) {
    *this = {};
    return;
  }
  replications += other.replications;
  for (const auto& [key, weights] : other.plain) plain[key].merge(weights);
  for (const auto& [id, cells] : other.strata) {
    std::array<Cell, series>& own = strata[id];
    for (std::size_t s = 0; s < series; ++s) own.at(s).merge(cells.at(s));
  }
}

void EpisodeSums::write(ByteWriter& out) const {
  out.number(replications);
  out.number(plain.size());
  for (const auto& [key, weights] : plain) {
    out.number(key);
    weights.write(out);
  }
  out.number(strata.size());
  for (const auto& [id, cells] : strata) {
    out.word(id);
    for (const Cell& cell : cells) cell.write(out);
  }
}

void EpisodeSums::read(ByteReader& in) {
  *this = {};
  replications = in.number();
  for (std::size_t left = in.count(2); left > 0; --left) plain[in.number()].read(in);
  for (std::size_t left = in.count(2 * series); left > 0; --left)
    for (Cell& cell : strata[in.word()]) cell.read(in);
}

}  // namespace nines::analysis
