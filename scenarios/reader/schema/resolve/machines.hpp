// The machines of node pools: types of the catalogue, and those that a scenario defines.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reader/schema/documents/document.hpp"

namespace nines::scenarios {

std::vector<OwnMachine> own_machines(const std::vector<OwnMachineDocument>& written, Context& context);

const OwnMachine* find_own_machine(const Topology& topology, std::string_view type);  // Null if the scenario does not define this type.
// The scenario's own type of this name, or else the catalogue's. Null if neither has it.
const MachineType* find_machine_type(const Catalogs& catalogs, const Topology& topology, std::string_view type);

// False if the four cores of its machines are only the default.
bool has_known_cores(const NodePool& pool);

// What the figures assume for a type that nothing defines, without a final full stop. `similar` may be empty.
Wording unknown_machine_said(const std::string& type, const std::string& similar);

// Sets the type, the machine and the price of a pool. An unknown type is a warning here, and an alarm in results.
void resolve_machine(const PoolDocument& written, const Catalogs& catalogs, const Topology& topology, NodePool& pool, Context& context);

}  // namespace nines::scenarios
