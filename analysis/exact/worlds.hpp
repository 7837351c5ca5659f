// The independent worlds that a model with repair crews is the weighted sum of; see crew.hpp.
#pragma once

#include <cstddef>
#include <span>
#include <utility>
#include <vector>

#include "analysis/exact/dual.hpp"
#include "analysis/exact/model.hpp"

namespace nines::analysis {

// One element of a crew when its repairs take longer: its own faults, and those of them that grow.
struct Slowed {
  Dual own, grown;
  double chance = 1;  // What all of its states weigh together, where they weigh 1 if repairs take as long as they do.
};
constexpr Slowed slowed(Dual own, Dual grown, double times) {
  const double down = grown.value + (1 - grown.value) * own.value;
  const double chance = 1 + (times - 1) * down, spared = chance - times * grown.value;
  if (spared <= 0) return {{}, {}, chance};
  const double less = (1 - grown.value) * chance / spared;
  return {{times * own.value * (1 - grown.value) / spared, own.slope * less * less / chance}, {times * grown.value / chance, grown.slope / chance}, chance};
}

// The same of a Number, and of eight worlds side by side.
inline void slow_down(Dual& own, Dual* grown, double times, Dual& chance) {
  const Slowed then = slowed(own, grown != nullptr ? *grown : Dual{}, times);
  own = then.own;
  if (grown != nullptr) *grown = then.grown;
  chance.value *= then.chance;
}
inline void slow_down(Many& own, Many* grown, double times, Many& chance) {
  for (std::size_t i = 0; i < Many::size; ++i) {
    const Slowed then = slowed({own.value[i], 0}, {grown != nullptr ? grown->value[i] : 0, 0}, times);
    own.value[i] = then.own.value;
    if (grown != nullptr) grown->value[i] = then.grown.value;
    chance.value[i] *= then.chance;
  }
}
constexpr Dual over(Dual part, Dual total) { return {part.value / total.value, 0}; }
constexpr Many over(Many part, const Many& total) {
  for (std::size_t i = 0; i < Many::size; ++i) part.value[i] /= total.value[i];
  return part;
}

// The atom of those faults of an atom's element that grow: it comes next. Null where none do.
inline const Atom* grows_with(const Model& model, std::size_t atom) {
  if (atom + 1 == model.atoms.size() || !model.atoms[atom + 1].grown || model.atoms[atom + 1].mode != model.atoms[atom].mode) return nullptr;
  return &model.atoms[atom + 1];
}

// How many times as often the atom is down. The start that follows a repair does not wait for working hours.
inline double pace_of(const Atom& atom, const Crew& crew, const Pace& pace) {
  const double times = pace.times[atom.kind];
  if (!crew.hours || atom.start_s <= 0) return times;
  const double repair_s = crew.kinds[atom.kind].sample_mean_s();
  return (times * repair_s + atom.start_s) / (repair_s + atom.start_s);
}

// Calls visit(weight, laws) for each of them. `laws`: one per atom of the model, as if no repair waited; what is linear in independent atoms is the sum of
// its values there times the weights, which add up to 1. Slopes stay how often an atom fails.
template <class Number, class Visit>
void for_each_world(const Model& model, std::span<const Number> laws, Visit&& visit) {
  if (model.crews.empty()) return visit(surely<Number>(), laws);
  struct World {
    Number weight;
    std::vector<std::pair<std::size_t, Number>> changed;
  };
  std::vector<std::vector<World>> of_crew;
  for (std::size_t c = 0; c < model.crews.size(); ++c) {
    std::vector<World>& worlds = of_crew.emplace_back();
    Number total{};
    for (const Pace& pace : model.crews[c].paces) {
      World world{surely<Number>(), {}};
      for (std::size_t a = 0; a < laws.size(); ++a) {
        if (model.atoms[a].crew != static_cast<int>(c)) continue;
        const bool grows = grows_with(model, a) != nullptr;
        Number own = laws[a], grown = grows ? laws[a + 1] : Number{};
        slow_down(own, grows ? &grown : nullptr, pace_of(model.atoms[a], model.crews[c], pace), world.weight);
        world.changed.emplace_back(a, own);
        if (grows) world.changed.emplace_back(++a, grown);
      }
      if (model.crews[c].hours) world.weight = surely<Number>();
      for (const Crew::Other& other : model.crews[c].others)
        if (!model.crews[c].hours) world.weight = world.weight * constant<Number>(1 + (pace.times[other.kind] - 1) * other.unavailability);
      world.weight = world.weight * constant<Number>(pace.weight);
      total += world.weight;
      worlds.push_back(std::move(world));
    }
    for (World& world : worlds) world.weight = over(world.weight, total);
  }
  std::vector<Number> here(laws.begin(), laws.end());
  const auto step = [&](const auto& self, std::size_t c, const Number& weight) -> void {
    if (c == of_crew.size()) return visit(weight, std::span<const Number>(here));
    for (const World& world : of_crew[c]) {
      for (const auto& [a, law] : world.changed) here[a] = law;
      self(self, c + 1, weight * world.weight);
    }
  };
  step(step, 0, surely<Number>());
}

}  // namespace nines::analysis
