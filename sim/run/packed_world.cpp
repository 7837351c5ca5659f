#include "sim/run/packed_world.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <cstring>
#include <functional>
#include <optional>
#include <utility>

#include "analysis/exact/content.hpp"
#include "models/base/check.hpp"
#include "models/base/random.hpp"

namespace nines::scenarios {
namespace {

class TextsContent : public analysis::Content<TextsContent> {
 public:
  using Content::put;

  void put(const analysis::Bottleneck& bottleneck) {
    const auto& [resource, place] = bottleneck;
    add(resource, place);
  }
  void put(const analysis::Metric& metric) {
    const auto& [name, value, low, high, unit, method, exact, band_low, band_high, origin, binding, detail, cluster] = metric;
    add(name, value, low, high, unit, method, exact, band_low, band_high, origin, binding, detail, cluster);
  }
  void put(const PackedWorld::Texts& texts) {
    const auto& [availability, durability, warnings, stop_reason] = texts;
    add(availability, durability, warnings, stop_reason);
  }
};

template <class Visit>
void for_each_number(PackedWorld::Texts& texts, const Visit& visit) {
  for (analysis::Metrics* metrics : {&texts.availability, &texts.durability})
    for (analysis::Metric& metric : *metrics)
      for (std::optional<double>* number : {&metric.value, &metric.low, &metric.high, &metric.band_low, &metric.band_high})
        if (number->has_value()) visit(**number);
}

}  // namespace

std::size_t PackedWorld::Texts::bytes() const {
  constexpr std::size_t on_the_heap = 128;  // An estimate for the texts of one metric.
  return sizeof(*this) + (availability.capacity() + durability.capacity()) * (sizeof(analysis::Metric) + on_the_heap);
}

PackedWorld::PackedWorld(SolvedWorld world, Memo<Texts>& known)
    : gaps_(std::move(world.gaps)), disasters_(std::move(world.disasters)), election_s_(world.election_s), replications_(world.report.provenance.replications) {
  SIM_CHECK(world.report.self_checks.empty(), "a packed world would lose its self-checks");
  for (analysis::GapSum& sum : gaps_) sum.forget_failover_times();
  Texts texts{.availability = std::move(world.report.metrics),
              .durability = std::move(world.durability),
              .warnings = std::move(world.report.warnings),
              .stop_reason = std::move(world.report.provenance.stop_reason)};
  for_each_number(texts, [&](double& number) {
    // An exact figure repeats its value as both limits.
    if (numbers_.empty() || std::bit_cast<std::uint64_t>(number) != std::bit_cast<std::uint64_t>(numbers_.back())) numbers_.push_back(number);
    number = static_cast<double>(numbers_.size() - 1);
  });
  numbers_.shrink_to_fit();
  texts_ = known.get(TextsContent().add(texts).take(), [&] {
    is_first_with_texts_ = true;
    return std::make_shared<const Texts>(std::move(texts));
  });
}

SolvedWorld PackedWorld::unpack() const {
  Texts texts = *texts_;
  for_each_number(texts, [&](double& number) { number = numbers_[static_cast<std::size_t>(number)]; });
  SolvedWorld world{.report = {}, .durability = std::move(texts.durability), .gaps = gaps_, .first_gaps = gaps_, .election_s = election_s_};
  world.disasters = disasters_;
  world.report.metrics = std::move(texts.availability);
  world.report.warnings = std::move(texts.warnings);
  world.report.provenance.replications = replications_;
  world.report.provenance.stop_reason = std::move(texts.stop_reason);
  return world;
}

std::size_t PackedWorld::bytes() const {
  constexpr std::size_t of_the_memo = 384;  // An estimate for its entry and its future.
  std::size_t sum = sizeof(*this) + of_the_memo + numbers_.capacity() * sizeof(double) + (is_first_with_texts_ ? texts_->bytes() : 0);
  for (const analysis::GapSum& one : gaps_) sum += one.bytes();
  return sum + disasters_.capacity() * sizeof(analysis::Disasters);
}

// The construction of Davies and Meyer, with Philox as the block cipher.
std::string digest_of(const std::string& key) {
  nines::Words state{key.size(), 0, 0, 0};
  std::array<std::uint64_t, 2> block{};
  for (std::size_t at = 0; at < key.size(); at += sizeof(block)) {
    block = {};
    std::memcpy(block.data(), &key[at], std::min(sizeof(block), key.size() - at));
    const nines::Words mixed = philox(state[0], state[1], state[2], state[3], block[0], block[1]);
    std::transform(state.begin(), state.end(), mixed.begin(), state.begin(), std::bit_xor<>());
  }
  std::string digest(sizeof(state), '\0');
  std::memcpy(digest.data(), state.data(), sizeof(state));
  return digest;
}

}  // namespace nines::scenarios
