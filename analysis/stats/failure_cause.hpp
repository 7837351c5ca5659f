// The causes of models/clients, under the name that tells them from the causes of downtime.
#pragma once

#include "models/clients/cause.hpp"

namespace nines::analysis {

using FailureCause = clients::Cause;
using clients::meaning_of_cause;

}  // namespace nines::analysis
