// The interface of nines for other programs. It gives the same figures as the command line. Link to the CMake target nines::api.
// Mistakes in a scenario are returned as errors with file, line and column. An exception means that nines has a bug or ran out of memory or threads.
#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/base/result.hpp"

namespace nines::api {

// Stops work from another thread. Copies share their state. The stopped function returns an error and leaves no thread running.
class StopToken {
 public:
  void request_stop() const { *stopped_ = true; }
  bool stop_requested() const { return *stopped_; }

 private:
  std::shared_ptr<std::atomic<bool>> stopped_ = std::make_shared<std::atomic<bool>>(false);
};

// `automatic` solves what can be solved and simulates the rest. `exact` and `rare` fail for a design that they cannot express.
enum class Method : std::uint8_t { automatic, simulate, exact, rare };

struct Options {
  Method method = Method::automatic;
  int jobs = 1;  // Threads. The figures do not depend on it.
  StopToken stop{};
};

// A valid scenario. Copies are cheap, and any thread may use them.
class Design {
 public:
  struct Parts;
  explicit Design(std::shared_ptr<const Parts> parts) : parts_(std::move(parts)) {}
  const Parts& parts() const { return *parts_; }

  // A variant, written as for --set: with({{"cluster.brokers", "5"}, {"cluster.replication", "5"}}).
  Result<Design> with(const std::vector<std::pair<std::string, std::string>>& settings) const;

  const std::string& name() const;
  const Errors& warnings() const;  // Input that is valid, but has no effect or is probably a mistake.

 private:
  std::shared_ptr<const Parts> parts_;
};

// Reads a file, or a scenario of the library such as "camunda-three-zones".
Result<Design> open(const std::string& file_or_name);

// Times are seconds, shares are fractions of 1, and money has the currency of the bill.
struct Figure {
  std::string name;                               // As in `expect:`: "uptime.all". With several clusters: "orders.uptime.all".
  std::optional<double> value{};                  // Absent if only a bound is known.
  std::optional<double> low{}, high{};            // The 95 % interval. Both equal the value if it is exact.
  std::optional<double> band_low{}, band_high{};  // The range if failures are rarer or more frequent.
  std::string unit{};
  std::string method{};             // For people.
  std::string origin{}, binding{};  // As in JSON: "calculated"; "cpu" for the resource that limits a throughput.
};

// Read the alarms before you rely on the figures.
struct Alarm {
  std::string kind;  // As in JSON: "too_small", "unstable", ...
  std::string cluster, text;
};

enum class Verdict : std::uint8_t { passed, failed, undecided };

struct Evaluation {
  std::vector<Figure> figures;
  std::vector<Alarm> alarms;
  Verdict expectations = Verdict::passed;  // The worst verdict on the lines of `expect:`.

  Figure figure(std::string_view name) const;  // It has only its name if the design has no such figure.
};

Result<Evaluation> evaluate(const Design& design, const Options& options = {});

struct Comparison {
  Evaluation base, head;
  std::vector<Figure> differences;  // Head minus base, for the figures that both have.

  Figure difference(std::string_view name) const;
};

// Tests both designs against the same random failures.
Result<Comparison> compare(const Design& base, const Design& head, const Options& options = {});

// As the options of `nines advise`, with the same defaults.
struct Requirements {
  std::optional<Design> start{};  // A design to improve. It decides region and product, and each line of its `expect:` is a requirement.
  std::string region{}, profile{}, machine{};
  std::optional<double> load_per_s{}, uptime{};
  std::optional<double> budget{};  // Of a month.
  std::string currency = "USD";
  std::optional<std::chrono::seconds> max_loss{}, max_recovery{};
  std::vector<std::string> only{}, without{};  // "brokers=3"
  bool brokers_only = false;                   // The budget leaves out everything but the brokers.
};

struct Advice {
  Design design;
  std::string scenario;  // The design as a file.
  bool fits = false;     // If no design meets all requirements, this is the nearest miss.
  std::string text;      // The answer for people.
};

// Finds the cheapest design that meets the requirements. It always chooses the method itself.
Result<Advice> advise(const Requirements& requirements, const Options& options = {});

}  // namespace nines::api
