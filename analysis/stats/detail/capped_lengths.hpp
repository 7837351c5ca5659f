// Sums of lengths of which each is cut off at a limit. Unlike a plain sum, they can be compared with a solution even if the lengths have a heavy tail.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>

#include "models/base/bytes.hpp"
#include "models/base/time.hpp"

namespace nines::analysis {

class CappedLengths {
 public:
  static constexpr std::size_t limits = 10;
  static constexpr Duration limit(std::size_t index) { return 16s * (std::int64_t{1} << (2 * index)); }  // Up to 49 days.

  void add(Duration length) {
    ++events_;
    for (std::size_t i = 0; i < limits; ++i) sums_ms_.at(i) += static_cast<std::uint64_t>(std::min(length, limit(i)) / 1ms);
  }
  void merge(const CappedLengths& other) {
    events_ += other.events_;
    for (std::size_t i = 0; i < limits; ++i) sums_ms_.at(i) += other.sums_ms_.at(i);
  }
  void write(ByteWriter& out) const {
    out.number(events_);
    for (std::size_t i = 0; i < limits && events_ > 0; ++i) out.number(sums_ms_.at(i));
  }
  void read(ByteReader& in) {
    events_ = in.number();
    for (std::uint64_t& sum : sums_ms_) sum = events_ > 0 ? in.number() : 0;
  }

  std::uint64_t events() const { return events_; }
  double sum_s(std::size_t index) const { return static_cast<double>(sums_ms_.at(index)) / 1000; }

 private:
  std::uint64_t events_ = 0;
  std::array<std::uint64_t, limits> sums_ms_{};
};

}  // namespace nines::analysis
