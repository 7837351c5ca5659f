#include "sim/commands/advise/plan/growth.hpp"

#include <cmath>

namespace nines::scenarios {

Needs grown(Needs needs, double times) {
  Business& business = needs.business;
  needs.per_s = needs.load();
  for (std::optional<double>* figure :
       {&needs.per_s, &needs.peak_per_s, &business.busiest_day, &business.running})
    if (*figure) **figure *= times;
  for (std::optional<StatedLoad>* load : {&business.load, &business.peak})
    if (*load) (*load)->count *= times;
  needs.grown_by *= times;
  return needs;
}

Needs as_stated(const Needs& needs) { return needs.growth ? grown(needs, 1 / needs.grown_by) : needs; }

Needs at_end_of_year(const Needs& needs, int year_of_plan) {
  return grown(needs, std::pow(1 + needs.growth.value(), year_of_plan) / needs.grown_by);
}

double disk_reserve(const Needs& needs) { return needs.growth ? 1.05 : 1.2; }

Needs::Lasting lasting_part_of(const Design& design) {
  return {design.site.words(), design.partitions, design.copies, design.brokers};
}

bool can_grow_into(const Design& design, const Needs::Lasting& last) {
  return design.partitions == last.partitions && design.copies == last.copies &&
         design.brokers <= last.most_brokers && design.site.words() == last.location;
}

}  // namespace nines::scenarios
