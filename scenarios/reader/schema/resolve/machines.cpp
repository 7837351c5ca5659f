#include "scenarios/reader/schema/resolve/machines.hpp"

#include <algorithm>
#include <string>

#include "analysis/report/layout.hpp"
#include "scenarios/reader/catalog/hardware.hpp"

namespace nines::scenarios {
namespace {

void warn_of_unknown_type(const PoolDocument& written, const Catalogs& catalogs, const Topology& topology, Context& context) {
  std::vector<std::string> known;
  known.reserve(topology.machines.size() + catalogs.machines.size());
  for (const OwnMachine& own : topology.machines) known.push_back(own.type.name);
  for (const MachineType& type : catalogs.machines) known.push_back(type.name);
  context.warning(written.type.place, unknown_machine_said(*written.type, nearest(*written.type, known)));
}

void check_machine_memory(const Written<std::int64_t>& memory, Context& context) {
  if (memory.ok && *memory == 0) context.error(memory.place, "the memory must be above 0, such as 16GiB");
}

}  // namespace

std::vector<OwnMachine> own_machines(const std::vector<OwnMachineDocument>& written, Context& context) {
  std::vector<OwnMachine> all;
  for (const OwnMachineDocument& one : written) {
    if (!one.cores.ok || !one.memory.ok) continue;
    check_machine_memory(one.memory, context);
    OwnMachine& own = all.emplace_back();
    own.type = own_machine_type(*one.name, {static_cast<double>(*one.cores), *one.memory}, *one.speed);
    own.type.network_bytes_per_s = *one.network;
    if (one.price.ok) own.month = *one.price;
    if (!one.speed.given) context.explain_default("topology.machines." + *one.name + ".speed", number_text(own.type.speed), own.type.source);
  }
  return all;
}

const OwnMachine* find_own_machine(const Topology& topology, std::string_view type) {
  const auto found = std::find_if(topology.machines.begin(), topology.machines.end(), [&](const OwnMachine& own) { return own.type.name == type; });
  return found == topology.machines.end() ? nullptr : &*found;
}

const MachineType* find_machine_type(const Catalogs& catalogs, const Topology& topology, std::string_view type) {
  if (const OwnMachine* own = find_own_machine(topology, type)) return &own->type;
  const auto found = std::find_if(catalogs.machines.begin(), catalogs.machines.end(), [&](const MachineType& one) { return one.is_called(type); });
  return found == catalogs.machines.end() ? nullptr : &*found;
}

bool has_known_cores(const NodePool& pool) { return !pool.machine.name.empty() || !pool.machine.source.empty(); }

Wording unknown_machine_said(const std::string& type, const std::string& similar) {
  return "'" + analysis::plain(type) + "' is not a known machine type" + as_hint(similar.empty() ? "" : " (did you mean '" + similar + "'?)") +
         ", so the figures that need its size or price are missing" +
         as_hint(". Give its node pool 'cores', 'memory' and 'price', or define the type under topology.machines");
}

void resolve_machine(const PoolDocument& written, const Catalogs& catalogs, const Topology& topology, NodePool& pool, Context& context) {
  const std::string path = "topology.nodePools." + *written.name + ".type";
  if (written.type.ok) pool.type = *written.type;
  pool.machine.cores = 4;
  const MachineType* type = find_machine_type(catalogs, topology, pool.type);
  if (type != nullptr) {
    pool.machine = *type;
    if (type->sustained_share > 0)
      context.explain_default(path + ".sustainedShare", number_text(type->sustained_share), "burstable: CPU credits do not count; " + type->source);
  } else if (written.cores.ok) {
    pool.machine = own_machine_type(pool.type, {}, 0);
    context.explain_default(path + ".speed", number_text(pool.machine.speed), pool.machine.source);
  } else if (written.type.ok) {
    warn_of_unknown_type(written, catalogs, topology, context);
  } else {
    context.explain_default(path, "4 vCPUs of speed 1", "assumption: as m6i.xlarge, which Camunda's reference installations use");
  }
  const OwnMachine* own = find_own_machine(topology, pool.type);
  if (own != nullptr) pool.month = own->month;
  if (written.cores.ok) pool.machine.cores = *written.cores;
  check_machine_memory(written.memory, context);
  if (written.memory.ok) pool.machine.memory_bytes = *written.memory;
  if (written.price.ok) pool.month = *written.price;
  pool.has_own_size = written.cores.ok || written.memory.ok || written.price.ok;
  if (type != nullptr && !written.price.ok && (pool.machine.cores != type->cores || pool.machine.memory_bytes != type->memory_bytes))
    context.warning(written.type.place, "the cost estimate uses the price of a standard " + pool.type + as_hint("; give the pool a 'price'"));
}

}  // namespace nines::scenarios
