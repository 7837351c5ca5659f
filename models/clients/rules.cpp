#include "models/clients/detail/rules.hpp"

#include <algorithm>

#include "models/clients/response.hpp"

namespace nines::clients {

Duration KeepAlive::patience(double u) const { return least + from_seconds(u * seconds(most - least)); }

double KeepAlive::staying(Duration age) const {
  return age >= most ? 0 : age <= least ? 1 : seconds(most - age) / seconds(most - least);
}

double KeepAlive::stayed_s(Duration age) const {
  if (age <= least) return seconds(age);
  return seconds(least) + seconds(std::min(age, most) - least) * (1 + staying(age)) / 2;
}

Duration Rules::delayed(const Silence& silence) const {
  return silence.holds ? std::min(silence.length, grace(*this, Disruption::Kind::leader_frozen)) : 0ns;
}

double expired_share(Duration down, Duration lifetime) {
  return down >= lifetime ? 1 : seconds(down) / seconds(lifetime);
}

}  // namespace nines::clients
