// Processes the units of a sweep with threads of this process. Every finished unit is written to the journal at once.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/commands/sweep/journal.hpp"
#include "sim/commands/sweep/queue.hpp"
#include "sim/run/replicate.hpp"

namespace nines::scenarios {

// Processes a unit and returns its result as bytes. Several threads call it at the same time. It throws if an invariant of the program is broken.
using Execute = std::function<std::string(const Unit&)>;

struct Watch {
  int jobs = 1;
  std::optional<WallTime> deadline{};
  std::chrono::milliseconds patience{500};  // How long to wait for running units after the work was stopped early.
  // Called every tenth of a second; true stops the work. If it is empty, the work is never interrupted.
  std::function<bool()> interrupted{};
  // Also called every tenth of a second, on the thread that called work(). May be empty.
  std::function<void(const Queue& queue)> progress{};
};

struct Worked {
  std::uint64_t units = 0;
  Stop stop = Stop::budget;
  struct BrokenUnit {
    Unit unit;
    std::string what;
  };
  std::vector<BrokenUnit> broken;
  Errors journal;  // The error that made further writes to the journal impossible and stopped the work.
  // The total time of all workers: for processing units, for taking units from the queue, for writing to the journal, and without work while others
  // still had some.
  double busy_s = 0, handing_out_s = 0, journal_s = 0, idle_s = 0;
  std::shared_ptr<void> under_way{};  // Threads that did not stop in time; see Done.
};

Worked work(Queue& queue, const Execute& execute, Journal& journal, const Watch& watch);

}  // namespace nines::scenarios
