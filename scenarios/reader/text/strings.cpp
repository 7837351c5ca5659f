#include "scenarios/reader/text/strings.hpp"

#include <locale>

#include <fnmatch.h>

#include <boost/algorithm/string/case_conv.hpp>
#include <boost/algorithm/string/join.hpp>
#include <boost/algorithm/string/split.hpp>
#include <boost/algorithm/string/trim.hpp>

namespace nines::scenarios {

std::string lowered(std::string_view text) { return boost::algorithm::to_lower_copy(std::string(text), std::locale::classic()); }

std::string uppercased(std::string_view text) { return boost::algorithm::to_upper_copy(std::string(text), std::locale::classic()); }

std::string_view without_margins(std::string_view text) { return boost::algorithm::trim_copy(text, std::locale::classic()); }

std::vector<std::string> split(std::string_view text, char separator) {
  std::vector<std::string> parts;
  if (!text.empty()) boost::algorithm::split(parts, text, [=](char c) { return c == separator; });
  return parts;
}

std::string with_commas(const std::vector<std::string>& words) { return boost::algorithm::join(words, ", "); }

bool glob(std::string_view pattern, std::string_view name) {
  std::string escaped;
  for (const char c : pattern) escaped.append(c == '[' || c == '?' || c == '\\' ? "\\" : "") += c;
  return ::fnmatch(escaped.c_str(), std::string(name).c_str(), 0) == 0;
}

}  // namespace nines::scenarios
