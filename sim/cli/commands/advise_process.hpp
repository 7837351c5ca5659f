// Counts the BPMN files of `nines advise --bpmn`.
#pragma once

#include <vector>

#include "scenarios/reader/catalog/catalogs.hpp"
#include "sim/cli/commands.hpp"
#include "sim/commands/advise/detail/business.hpp"

namespace nines::scenarios {

// Sets Business::process. `files` are the texts that an earlier result holds; if there are none, they are read into it. Errors are logged.
tl::expected<void, Exit> count_bpmn(Business& business, std::vector<SourceFile>& files);

}  // namespace nines::scenarios
