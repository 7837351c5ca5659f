// All pending events of one simulation: a heap, and lanes for what lies a constant delay ahead. The next event is the least of their heads.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <span>
#include <utility>

#include "sim/engine/kernel/heap.hpp"
#include "sim/engine/kernel/key.hpp"
#include "sim/engine/kernel/lane.hpp"

namespace nines::sim {

// A value. take() leaves a hole at the heap's root which the next push fills: pop and push become one descent.
template <std::size_t lane_count>
class Queue {
 public:
  Queue() = default;
  Queue(const Queue&) = default;
  Queue(Queue&& other) noexcept : Queue() { *this = std::move(other); }
  Queue& operator=(const Queue&) = default;
  Queue& operator=(Queue&& other) noexcept {
    heap_.swap(other.heap_);
    std::swap(lanes_, other.lanes_);
    std::swap(fronts_, other.fronts_);
    std::swap(hole_, other.hole_);
    return *this;
  }
  ~Queue() = default;

  void push(Key key) {
    if (hole_) {
      hole_ = false;
      heap_.replace_top(key);
    } else {
      heap_.push(key);
    }
  }

  // Through a lane where the order allows it, through the heap otherwise: the order of leaving never depends on the way.
  [[gnu::always_inline]] void push(std::size_t lane, Key key) {
    if (lanes_[lane].accepts(key)) [[likely]] {
      lanes_[lane].push(key);
      fronts_[lane] = std::min(fronts_[lane], key);
    } else {
      push(key);
    }
  }

  // The least key; no_key when nothing is pending. Removes it if it lies below `limit`.
  Key take_below(Key limit) {
    close_hole();
    Key least = heap_.empty() ? no_key : heap_.top();
    if constexpr (lane_count == 0) {
      hole_ = least < limit;
    } else {
      const std::size_t lane = earliest_lane<0, lane_count>();
      if (fronts_[lane] < least) {
        least = fronts_[lane];
        if (least >= limit) return least;
        lanes_[lane].pop();
        fronts_[lane] = lanes_[lane].front();
      } else {
        hole_ = least < limit;
      }
    }
    return least;
  }

  // The least key without taking it; no_key when nothing is pending.
  Key least() const {
    Key least = hole_ ? heap_.second() : heap_.empty() ? no_key : heap_.top();
    for (const Lane& lane : lanes_) least = std::min(least, lane.front());
    return least;
  }

  // In no order; only without lanes. Valid until the next push or take.
  std::span<const Key> keys() const requires(lane_count == 0) { return heap_.keys().subspan(hole_ ? 1 : 0); }
  void clear() requires(lane_count == 0) {
    hole_ = false;
    heap_.clear();
  }
  // Takes out every key that `unwanted(key)` names. Linear.
  template <class Predicate>
  void remove_if(const Predicate& unwanted) requires(lane_count == 0) {
    close_hole();
    heap_.remove_if(unwanted);
  }

  std::size_t size() const {
    std::size_t size = heap_.size() - (hole_ ? 1 : 0);
    for (const Lane& lane : lanes_) size += lane.size();
    return size;
  }
  bool empty() const { return size() == 0; }
  void reserve(std::size_t capacity) { heap_.reserve(capacity); }

 private:
  // Compares in pairs, so that the comparisons do not wait for each other.
  template <std::size_t first, std::size_t count>
  std::size_t earliest_lane() const {
    if constexpr (count == 1) {
      return first;
    } else {
      const std::size_t left = earliest_lane<first, count / 2>(), right = earliest_lane<first + count / 2, count - count / 2>();
      return fronts_[right] < fronts_[left] ? right : left;
    }
  }

  static constexpr std::array<Key, lane_count> no_fronts() {
    std::array<Key, lane_count> fronts{};
    fronts.fill(no_key);
    return fronts;
  }

  void close_hole() {
    if (!hole_) return;
    hole_ = false;
    heap_.pop();
  }

  Heap heap_;
  std::array<Lane, lane_count> lanes_{};
  std::array<Key, lane_count> fronts_ = no_fronts();  // A copy of each lane's first key.
  bool hole_ = false;
};

}  // namespace nines::sim
