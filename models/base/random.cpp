#include "models/base/random.hpp"

#include <Random123/philox.h>

namespace nines {

Words philox(std::uint64_t counter0, std::uint64_t counter1, std::uint64_t counter2, std::uint64_t counter3, std::uint64_t key0, std::uint64_t key1) {
  const r123::Philox4x64::ctr_type out = r123::Philox4x64{}({{counter0, counter1, counter2, counter3}}, {{key0, key1}});
  return {out[0], out[1], out[2], out[3]};
}

}  // namespace nines
