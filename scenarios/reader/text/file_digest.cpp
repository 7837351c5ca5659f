#include "scenarios/reader/text/file_digest.hpp"

#include <boost/uuid/name_generator_sha1.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenarios/reader/text/encoding.hpp"

namespace nines::scenarios {

std::string file_digest(std::string_view text) {
  std::string plain = as_utf8(std::string(text));
  std::erase(plain, '\r');
  plain.resize(plain.find_last_not_of(" \t\n") + 1);
  const boost::uuids::uuid digest = boost::uuids::name_generator_sha1(boost::uuids::uuid{})(plain.data(), plain.size());
  return fmt::format("{:02x}", fmt::join(digest.begin(), digest.end(), ""));
}

}  // namespace nines::scenarios
