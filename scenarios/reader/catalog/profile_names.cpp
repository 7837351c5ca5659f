#include "scenarios/reader/catalog/profile_names.hpp"

#include <algorithm>
#include <cmath>
#include <vector>

#include "scenarios/reader/text/decode.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

std::string_view family_of(std::string_view name) { return name.substr(0, name.find('-')); }

// "etcd-3.6.4" gives 3006. A name without a release counts as the newest one.
double release_of(std::string_view name) {
  constexpr double minors = 1000, newest = 1e9;
  const std::size_t digit = name.find_first_of("0123456789", family_of(name).size());
  if (digit == std::string_view::npos) return newest;
  const auto first_number = [](std::string_view text) { return static_cast<double>(read_whole(text.substr(0, text.find('.'))).value_or(0)); };
  const std::size_t dot = name.find('.', digit);
  return minors * first_number(name.substr(digit)) + (dot == std::string_view::npos ? 0 : first_number(name.substr(dot + 1)));
}

}  // namespace

std::string profile_meant_by(std::string_view name, const Catalogs& catalogs) {
  std::vector<std::string> known;
  for (const ProfileEntry& entry : catalogs.profiles) {
    known.push_back(entry.profile.name);
    known.insert(known.end(), entry.aliases.begin(), entry.aliases.end());
  }
  const auto distance = [&](const std::string& one) { return std::fabs(release_of(one) - release_of(name)); };
  const std::string* best = nullptr;
  for (const std::string& one : known)
    if (family_of(one) == family_of(name) && (best == nullptr || distance(one) < distance(*best))) best = &one;
  return best != nullptr ? "; did you mean '" + *best + "'?" : did_you_mean(name, known);
}

}  // namespace nines::scenarios
