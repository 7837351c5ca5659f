// Fits the designs at each site to what their own scenarios say: what the release supports there, and how backups can keep the RPO and the RTO.
#pragma once

#include "sim/commands/advise/choices.hpp"
#include "sim/commands/advise/installation.hpp"

namespace nines::scenarios {

// Marks the sites that the release does not support, and lengthens the election timeout where the distances need it.
void check_sites(const Needs& needs, const Offer& offer, const Catalogs& catalogs, Choices& choices);

// Gives each layout that depends on backups the longest interval that keeps the RPO, and a storage that restores within the RTO.
void plan_recovery(const Needs& needs, const Offer& offer, const Catalogs& catalogs, const InstallationSizer& sizer, Choices& choices);

}  // namespace nines::scenarios
