#include "analysis/exact/structure.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <utility>

#include "models/base/check.hpp"

namespace nines::analysis {
namespace {

constexpr std::uint32_t works = 0, failed_always = 1;
constexpr std::uint32_t nothing = std::numeric_limits<std::uint32_t>::max();

struct Triple {
  std::uint32_t a, b, c;
  bool operator==(const Triple&) const = default;
};

// Nodes by three numbers, with open addressing. Boost has such a table only from 1.81 on, and std::unordered_map is five times slower here.
class NodeTable {
 public:
  // `nothing` if the key is not there.
  std::uint32_t find(const Triple& key) const { return entries_[place_of(key)].node; }
  // The key must be new.
  void add(const Triple& key, std::uint32_t node) {
    if (2 * ++size_ > entries_.size())
      for (const Entry& entry : std::exchange(entries_, std::vector<Entry>(4 * entries_.size())))
        if (entry.node != nothing) entries_[place_of(entry.key)] = entry;
    entries_[place_of(key)] = {key, node};
  }

 private:
  struct Entry {
    Triple key{};
    std::uint32_t node = nothing;
  };
  std::size_t place_of(const Triple& key) const {
    std::uint64_t hash = (std::uint64_t{key.a} << 32U | key.b) * 0x9E3779B97F4A7C15U;
    hash = (hash ^ (hash >> 29U) ^ key.c) * 0xBF58476D1CE4E5B9U;
    const std::size_t mask = entries_.size() - 1;
    std::size_t place = (hash >> 32U) & mask;
    while (entries_[place].node != nothing && entries_[place].key != key) place = (place + 1) & mask;
    return place;
  }

  std::vector<Entry> entries_ = std::vector<Entry>(256);
  std::size_t size_ = 0;
};

void collect_order(const Structure& structure, std::vector<std::uint32_t>& order, std::map<std::uint32_t, std::uint32_t>& level) {
  if (structure.parts.empty() && structure.k == 0) {
    if (level.emplace(structure.index, static_cast<std::uint32_t>(order.size())).second) order.push_back(structure.index);
    return;
  }
  for (const Structure& part : structure.parts) collect_order(part, order, level);
}

}  // namespace

Structure Structure::all_of(std::vector<Structure> parts) {
  const std::size_t n = parts.size();
  return at_least(n, std::move(parts));
}

Structure Structure::any_of(std::vector<Structure> parts) { return at_least(1, std::move(parts)); }

Structure Structure::at_least(std::size_t k, std::vector<Structure> parts) {
  SIM_CHECK(k > 0 && !parts.empty(), "at least one of at least one part");
  return Structure{0, k, std::move(parts)};
}

// Builds bottom-up with a unique table; nothing() as a node means that the limit was reached.
class DiagramBuilder {
 public:
  DiagramBuilder(Diagram& diagram, std::span<const Structure> structures, std::span<const std::uint32_t> rank, std::size_t limit)
      : diagram_(diagram) {
    std::vector<std::uint32_t>& order = diagram_.order_;
    for (const Structure& structure : structures) collect_order(structure, order, level_);
    if (!rank.empty()) std::stable_sort(order.begin(), order.end(), [&](std::uint32_t a, std::uint32_t b) { return rank[a] < rank[b]; });
    const auto last = static_cast<std::uint32_t>(order.size());
    for (std::uint32_t level = 0; level < last; ++level) level_[order[level]] = level;
    diagram_.nodes_ = {{last, works, works}, {last, failed_always, failed_always}};
    for (const Structure& structure : structures) {
      limit_ = std::min<std::size_t>(diagram_.nodes_.size() - 2 + limit, nothing);
      if (!too_many_) diagram_.roots_.push_back(build(structure));
    }
  }
  bool complete() const { return !too_many_; }

 private:
  std::uint32_t node(std::uint32_t level, std::uint32_t high, std::uint32_t low) {
    if (high == low || too_many_) return high;
    const Triple key{level, high, low};
    if (const std::uint32_t known = unique_.find(key); known != nothing) return known;
    if (diagram_.nodes_.size() >= limit_) {
      too_many_ = true;
      return works;
    }
    const auto made = static_cast<std::uint32_t>(diagram_.nodes_.size());
    diagram_.nodes_.push_back({level, high, low});
    unique_.add(key, made);
    return made;
  }

  std::uint32_t if_then_else(std::uint32_t condition, std::uint32_t then, std::uint32_t otherwise) {
    if (condition == failed_always || then == otherwise) return then;
    if (condition == works) return otherwise;
    if (then == failed_always && otherwise == works) return condition;
    if (too_many_) return works;
    const Triple key{condition, then, otherwise};
    if (const std::uint32_t known = computed_.find(key); known != nothing) return known;
    const std::vector<Diagram::Node>& nodes = diagram_.nodes_;
    const std::uint32_t level = std::min({nodes[condition].level, nodes[then].level, nodes[otherwise].level});
    const auto at = [&](std::uint32_t f, bool high) { return nodes[f].level != level ? f : high ? nodes[f].high : nodes[f].low; };
    const std::uint32_t high = if_then_else(at(condition, true), at(then, true), at(otherwise, true));
    const std::uint32_t low = if_then_else(at(condition, false), at(then, false), at(otherwise, false));
    const std::uint32_t made = node(level, high, low);
    computed_.add(key, made);
    return made;
  }

  // With parts i.. still to come and j still to fail: if part i fails then (i + 1, j - 1) else (i + 1, j). At most i have failed by then.
  std::uint32_t build(const Structure& structure) {
    if (structure.parts.empty() && structure.k == 0) return node(level_.at(structure.index), failed_always, works);
    const std::size_t n = structure.parts.size();
    if (structure.k > n) return works;
    std::vector<std::uint32_t> part;
    for (const Structure& p : structure.parts) part.push_back(build(p));
    std::vector<std::uint32_t> after{failed_always};  // At j.
    after.resize(structure.k + 1, works);
    for (std::size_t i = n; i-- > 0;)
      for (std::size_t j = structure.k; j > 0 && j + i >= structure.k; --j) after[j] = if_then_else(part[i], after[j - 1], after[j]);
    return after[structure.k];
  }

  Diagram& diagram_;
  std::size_t limit_ = 0;
  bool too_many_ = false;
  std::map<std::uint32_t, std::uint32_t> level_;
  NodeTable unique_, computed_;
};

std::optional<Diagram> Diagram::of(const Structure& structure, std::size_t limit) { return of(structure, {}, limit); }

std::optional<Diagram> Diagram::of(const Structure& structure, std::span<const std::uint32_t> rank, std::size_t limit) {
  return of_each({&structure, 1}, rank, limit);
}

std::optional<Diagram> Diagram::of_each(std::span<const Structure> structures, std::span<const std::uint32_t> rank, std::size_t limit) {
  SIM_CHECK(limit < nothing, "nodes are numbered with 32 bits");
  SIM_CHECK(!structures.empty(), "a diagram has a structure");
  Diagram diagram;
  if (!DiagramBuilder(diagram, structures, rank, limit).complete()) return std::nullopt;
  return diagram;
}

void Diagram::evaluate(std::span<const double> failed, std::vector<double>& below) const {
  for (const std::uint32_t element : order_) SIM_CHECK(element < failed.size(), "every element has a probability");
  below.resize(nodes_.size());
  below[works] = 0;
  below[failed_always] = 1;
  for (std::size_t i = 2; i < nodes_.size(); ++i) {
    const double p = failed[order_[nodes_[i].level]];
    below[i] = p * below[nodes_[i].high] + (1 - p) * below[nodes_[i].low];
  }
}

double Diagram::probability(std::span<const double> failed) const {
  std::vector<double> below;
  evaluate(failed, below);
  return below[roots_.front()];
}

std::vector<double> Diagram::probabilities(std::span<const double> failed) const {
  std::vector<double> below, each(roots_.size());
  evaluate(failed, below);
  std::transform(roots_.begin(), roots_.end(), each.begin(), [&](std::uint32_t root) { return below[root]; });
  return each;
}

}  // namespace nines::analysis
