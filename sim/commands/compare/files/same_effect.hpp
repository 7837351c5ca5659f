// Changes that leave the brokers with the settings that they had: another notation, another name, or a default
// that is now spelled out.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "scenarios/reader/catalog/catalogs.hpp"
#include "sim/commands/compare/files/raw_differences.hpp"

namespace nines::scenarios {

class SameEffect {
 public:
  // The differences and the files must outlive the object.
  // `release` is that of the brokers after the change.
  SameEffect(const std::vector<RawDifference>& differences, const ComparedFiles& files,
             const std::string& release, const Catalogs& catalogs);

  std::optional<std::string> reason_for(const RawDifference& one) const;  // Nothing if the effect may differ.

 private:
  bool is_default_of_chart(const RawDifference& one) const;

  ComparedFiles files_;
  std::string release_;
  std::set<const RawDifference*> renamed_;
  std::vector<const ChartDefaults*> charts_;  // Those that the values may be meant for.
};

}  // namespace nines::scenarios
