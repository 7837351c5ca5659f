// The groups of a world, and marks on those that need no visit. A fault reaches few of many thousand groups, and fetching the others from memory
// would cost more than simulating these.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

#include "sim/engine/cluster/group.hpp"

namespace nines::world {

class Groups {
 public:
  Groups() = default;
  explicit Groups(std::vector<Group> all) : all_(std::move(all)), marks_(all_.size()) {}
  Groups(const Groups&) = default;
  Groups(Groups&&) noexcept = default;
  // Skips the groups that rest on both sides since the same forget_books().
  Groups& operator=(const Groups& other) {
    if (this == &other) return *this;
    if (origin_ == nullptr || origin_ != other.origin_)
      all_ = other.all_;
    else
      for (std::size_t g = 0; g < all_.size(); ++g)
        if (!rests(g) || !other.rests(g)) all_[g] = other.all_[g];
    marks_ = other.marks_;
    origin_ = other.origin_;
    return *this;
  }
  Groups& operator=(Groups&&) noexcept = default;
  ~Groups() = default;

  std::size_t size() const { return all_.size(); }
  auto begin() const { return all_.begin(); }
  auto end() const { return all_.end(); }
  const Group& operator[](std::size_t g) const { return all_[g]; }
  Group& edit(std::size_t g) {
    marks_[g] = {};
    return all_[g];
  }

  void forget_books() {
    origin_ = std::make_shared<const Origin>();
    for (std::size_t g = 0; g < all_.size(); ++g) {
      all_[g].forget_books();
      marks_[g].rests = all_[g].rests();
    }
  }
  bool rests(std::size_t g) const { return marks_[g].rests; }  // It was calm at the last forget_books(), and has not changed since.

  void mark_balanced(std::size_t g) { marks_[g].is_balanced = true; }
  bool is_balanced(std::size_t g) const { return marks_[g].is_balanced; }  // Until it changes.

 private:
  struct Marks {
    bool rests = false, is_balanced = false;
  };
  struct Origin {};

  std::vector<Group> all_;
  std::vector<Marks> marks_;
  std::shared_ptr<const Origin> origin_;  // Only its address counts.
};

}  // namespace nines::world
