// Reads the CSV files of tests/real/kafka/recorded.
#pragma once

#include <fstream>
#include <map>
#include <set>
#include <sstream>
#include <stdexcept>
#include <string>
#include <vector>

#include <boost/algorithm/string/classification.hpp>
#include <boost/algorithm/string/split.hpp>

#include "tests/support/source_path.hpp"

namespace nines::real_kafka {

using Row = std::map<std::string, std::string>;  // By the name of the column.
using Brokers = std::set<int>;

struct Table {
  explicit Table(const std::string& name) {
    std::ifstream file(source_path("tests/real/kafka/recorded/" + name));
    if (!file) throw std::runtime_error("there is no recording " + name);
    std::vector<std::string> columns;
    for (std::string line; std::getline(file, line);) {
      if (line.starts_with("# ")) {
        facts[line.substr(2, line.find(": ") - 2)] = line.substr(line.find(": ") + 2);
        continue;
      }
      std::vector<std::string> cells;
      boost::algorithm::split(cells, line, boost::algorithm::is_any_of(","));
      if (columns.empty()) {
        columns = cells;
        continue;
      }
      Row& row = rows.emplace_back();
      for (std::size_t i = 0; i < cells.size(); ++i) row[columns.at(i)] = cells[i];
    }
  }

  Row facts;  // The lines at its top.
  std::vector<Row> rows;
};

// Of a cell such as "2 0 1".
inline std::vector<int> numbers_in(const std::string& cell) {
  std::vector<int> numbers;
  std::istringstream in(cell);
  for (int number = 0; in >> number;) numbers.push_back(number);
  return numbers;
}

inline Brokers brokers_in(const std::string& cell) {
  const std::vector<int> numbers = numbers_in(cell);
  return {numbers.begin(), numbers.end()};
}

}  // namespace nines::real_kafka
