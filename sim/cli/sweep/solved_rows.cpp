#include "sim/cli/sweep/solved_rows.hpp"

#include "models/base/check.hpp"

namespace nines::scenarios {

std::string SolvedRows::work_on(const Unit& unit) {
  RowWriter written;
  for (std::uint64_t point = unit.point; point < unit.point + unit.points; ++point) {
    const auto keep = [&](Row&& row) {
      written.add(row);
      const std::lock_guard lock(mutex_);
      rows_.emplace(point, std::move(row));
    };
    const bool is_read = read_rows(points_.work_on({.point = point, .first = 0, .points = 1, .count = 0}), keep);
    SIM_CHECK(is_read, "rows of our own can be read");
  }
  return written.take();
}

std::size_t SolvedRows::count() const {
  const std::lock_guard lock(mutex_);
  return rows_.size();
}

std::vector<Row> SolvedRows::all() const {
  const analysis::Alarm stopped{analysis::Alarm::Kind::unsolved, {}, "The sweep was stopped before this design was computed."};
  const std::lock_guard lock(mutex_);
  std::vector<Row> rows;
  for (std::uint64_t index = 0; index < points_.space().points(); ++index) {
    try {
      if (const auto solved = rows_.find(index); solved != rows_.end())
        rows.push_back(solved->second);
      else if (const auto point = points_.at(index))
        rows.push_back(row_without_figures(index, *point, stopped));
    } catch (const InvalidPoint&) {
      continue;  // Only a sweep that gets as far as this point reports its errors.
    }
  }
  return rows;
}

}  // namespace nines::scenarios
