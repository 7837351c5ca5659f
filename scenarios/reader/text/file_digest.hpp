// Shows whether a whole file has changed, without revealing its content.
#pragma once

#include <string>
#include <string_view>

namespace nines::scenarios {

// 32 hexadecimal digits from SHA-1, which cannot be inverted as hash_of() can. The encoding, line ends and white space at the end do not count.
// Never take the digest of a single value: a guess can be checked against it.
std::string file_digest(std::string_view text);

}  // namespace nines::scenarios
