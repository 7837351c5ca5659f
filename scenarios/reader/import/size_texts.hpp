// Sizes as an imported scenario writes them.
#pragma once

#include <algorithm>
#include <cmath>
#include <string>

namespace nines::scenarios {

// Formats a size as "32Gi" or "512Mi", or in whole bytes if neither unit fits.
inline std::string size_text(double bytes) {
  const auto whole = static_cast<long long>(std::llround(bytes));
  constexpr long long gibi = 1LL << 30, mebi = 1LL << 20;
  if (whole % gibi == 0) return std::to_string(whole / gibi) + "Gi";
  if (whole % mebi == 0) return std::to_string(whole / mebi) + "Mi";
  return std::to_string(whole) + 'B';
}

// Rounds to thousandths of a core, the unit of Kubernetes.
inline std::string cores_text(double cores) {
  if (cores <= 0) return "0";
  const auto thousandths = std::max(10LL, std::llround(cores * 1000));
  std::string out = std::to_string(thousandths / 1000);
  if (thousandths % 1000 == 0) return out;
  std::string rest = std::to_string(1000 + thousandths % 1000).substr(1);
  rest.erase(rest.find_last_not_of('0') + 1);
  return out + '.' + rest;
}

}  // namespace nines::scenarios
