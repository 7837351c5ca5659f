// Simulates a design with a source of failures that another program supplies. Link to the CMake target
// nines::run. Errors and exceptions are as in nines.hpp.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/base/random.hpp"
#include "models/failure/change.hpp"
#include "models/failure/mode.hpp"
#include "models/world/record.hpp"
#include "models/world/stream_key.hpp"
#include "scenarios/api/nines.hpp"

namespace nines::api {

struct PlanOptions {
  // Failure modes that the catalogue lacks. Their faults occur only when your source reports them. Each
  // needs a name, a scope, and the usual up-time and duration of its faults.
  std::vector<failure::Mode> modes{};
  std::optional<Duration> horizon{};  // The length of a replication. If absent, the scenario decides.
};

// A design that is ready to be simulated. Copies are cheap, and any thread may use them.
class Plan {
 public:
  struct Parts;
  explicit Plan(std::shared_ptr<const Parts> parts) : parts_(std::move(parts)) {}
  const Parts& parts() const { return *parts_; }

  // The number of a failure mode, for Change::mode.
  Result<std::uint16_t> mode(std::string_view name) const;
  // A broker, node, rack, zone or region, for Change::element: element({"us-east-1/a"}). Two names stand
  // for the link between two brokers, zones or regions.
  Result<failure::Element> element(const std::vector<std::string>& names) const;

 private:
  std::shared_ptr<const Parts> parts_;
};

Result<Plan> plan(const Design& design, const PlanOptions& options = {});

// Holds any object with a member function `failure::Change next(Instant now)`. Each call of next() returns
// one more change, in the order of time. `now` is the instant of the previous change, and Instant{} at first.
// Each fault has a change that begins it, and one with the same element and mode that ends it. A change
// with `at == never` says that no other follows.
//
// A replication uses its source up. To make it repeatable, draw random numbers from
// Streams(seed, replication).
class FailureSource {
 public:
  template <failure::FailureSource Source>
  FailureSource(Source source)  // The conversion is implicit, so that callers can pass their own type.
      : next_([own = std::make_shared<Source>(std::move(source))](Instant now) { return own->next(now); }) {}

  failure::Change next(Instant now) { return next_(now); }

 private:
  std::function<failure::Change(Instant)> next_;
};

struct Replications {
  std::uint64_t seed = 1;
  std::uint64_t count = 1;
  // Makes the source of one replication. With several jobs, it is called on several threads at once.
  std::function<FailureSource(std::uint64_t seed, std::uint64_t replication)> source{};
};

// Simulates the replications and sums them up as `nines run` does. Options::method has no effect.
Result<Evaluation> evaluate(const Plan& plan, const Replications& replications, const Options& options = {});

}  // namespace nines::api

namespace nines::world {

// Simulates one replication with the faults of the design and those of `own`.
Record simulate(const api::Plan& plan, std::uint64_t seed, std::uint64_t replication, api::FailureSource own);

}  // namespace nines::world
