#include "models/topology/reach.hpp"

#include "models/base/check.hpp"

namespace nines::topology {

void Network::cut(ZoneId from, ZoneId to) {
  ++cuts_[at(from, to)];
  ++cuts_of_[from.index()];
  ++cuts_of_[to.index()];
  ++all_;
}

void Network::heal(ZoneId from, ZoneId to) {
  SIM_CHECK(cuts_[at(from, to)] > 0, "a link is healed that nobody cut");
  --cuts_[at(from, to)];
  --cuts_of_[from.index()];
  --cuts_of_[to.index()];
  --all_;
}

}  // namespace nines::topology
