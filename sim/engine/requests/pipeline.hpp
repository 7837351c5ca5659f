// The command-level simulation: every command goes client -> gateway -> leader -> append, fsync, replicate, commit -> process -> answer -> export,
// through the machines, links and disks of a deployment, while brokers fail and leaders change as a given list says. It answers what an incident
// looks like under load, and is the second road to what the bottleneck law (capacity.hpp) says.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>

#include "models/workload/requests.hpp"

namespace nines::workload {

// A value: a copy continues identically. Deterministic: same options, same seed, same timeline.
class Pipeline {
 public:
  Pipeline(const Deployment& deployment, const PipelineOptions& options);
  Pipeline(const Pipeline& other);
  Pipeline(Pipeline&& other) noexcept;
  Pipeline& operator=(const Pipeline& other);
  Pipeline& operator=(Pipeline&& other) noexcept;
  ~Pipeline();

  void run_until(Instant end);  // Everything before `end`.
  Instant now() const;
  Timeline timeline() const;  // So far: intervals that have ended, stations up to now.
  std::size_t places() const;
  std::uint64_t offered() const;  // Commands and their retries, up to now.

 private:
  class Flow;
  std::unique_ptr<Flow> flow_;
};

}  // namespace nines::workload
