// Converts between the workbench's plain fields for on-premises sites, and the YAML of the options `sites`,
// `round-trips` and `machines`.
#pragma once

#include <map>
#include <string>

#include "models/base/result.hpp"
#include "sim/commands/advise/detail/premises.hpp"

namespace nines::scenarios {

using FormValues = std::map<std::string, std::string>;  // By the names of the fields.

// Replaces the values of those three options. One that is YAML already, as in saved work, stays. The file of
// an error is the name of its field.
Errors write_premises(FormValues& form);

// The opposite, for a file of requirements. Only machines that the plain fields cannot describe remain YAML.
void split_premises(const Premises& premises, FormValues& form);

}  // namespace nines::scenarios
