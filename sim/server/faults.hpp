// What people can break on the page, and the film of it.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <vector>

#include "analysis/report/short_answer.hpp"
#include "analysis/stats/loss_kinds.hpp"
#include "models/base/result.hpp"
#include "models/base/time.hpp"
#include "models/world/options.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios::serve {

struct Breakable {
  std::string group, label;  // "Zone", "a"
  std::string effect, on;    // As --fault and --on take them. `on` identifies the fault.
  analysis::LossKind kind = analysis::LossKind::broker;
};

// The scenario's own incidents, the places of the first cluster, and the links between them. Of a large cluster, each group has only its first ones.
std::vector<Breakable> breakables_of(const Scenario& scenario, const world::Options& world);

struct Breakage {
  std::string film;  // A page.
  analysis::ShortAnswer answer;
  std::string command;
  Duration fault_at{0};
  std::vector<std::string> story{};  // Sentences: how many commands fail, and why.
};

// `on` is that of a breakable, or "leader", "leader/node", "leader/zone", "leader/region" or "leader,follower".
// Without `lasts`, the fault lasts until the cluster has recovered from it, such as by a failover. The film ends when the fault is over and commands
// succeed again, at most an hour after the fault. An incident of the scenario has its own times.
Result<Breakage> breakage_of(const Source& source, const std::string& on, std::optional<Duration> lasts);

struct NamedSource {
  std::string name;
  const Source* source = nullptr;
};

// The same for two designs in one film. Both must have the place. The fault and the film last as long as the slower design needs.
// The story is empty, because the film tells both.
Result<Breakage> breakage_of_two(const std::array<NamedSource, 2>& designs, const std::string& on, std::optional<Duration> lasts);

}  // namespace nines::scenarios::serve
