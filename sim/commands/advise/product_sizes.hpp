// The rules of sizing that a profile gives, and the lines of the advice that explain them.
#pragma once

#include <string>
#include <vector>

#include "sim/commands/advise/advice.hpp"

namespace nines::scenarios {

// The share of the vendor's recommended size that the machines must have: all of it, or what the largest on offer has. 0 if the product has no such
// rule, or if the user names machines.
double least_size_on_offer(const Offer& offer, const Needs& needs);

// Those of the offer's machine types that have this share.
std::vector<std::string> recommended_among(std::vector<std::string> types, const Offer& offer, const Needs& needs);

// What the vendor recommends, what the retention needs of the disks, and how to get the placement. Only those that apply to the product.
std::vector<Reason> product_lines(const Candidate& choice, const Needs& needs);

}  // namespace nines::scenarios
