// A design space: the scenario of a sweep, with all combinations of the values of its axes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/base/result.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

struct Basis;

// One dimension of the result. If there are several repeats, the last dimension is called "repeat".
struct Dimension {
  std::string name;                 // The path that the axis sets, or the axis's own name if it sets several paths.
  std::string unit;                 // The unit of `numbers` in the notation of the CF conventions: "1", "s". Empty for texts.
  std::vector<std::string> labels;  // The values as the user wrote them.
  std::vector<double> numbers;      // The same values as numbers in `unit`. Empty if some value is not a number.
  // If the axis sets several paths: one dimension for each path. These have no further levels.
  std::vector<Dimension> also{};
  // Whether nobody chooses its value, as for a failure rate or the load. Designs are compared only at equal values of such dimensions.
  bool is_condition = false;
};

// A recorded history of faults that the scenario replays.
struct TraceFile {
  std::string csv;
  std::string file;  // The file name for messages.
};

// The input from which a space is created.
struct SpaceSource {
  std::string text;  // The scenario that contains the sweep, or the one that a separate sweep file names.
  std::string file;
  Sweep sweep;
  std::vector<Setting> settings{};  // Applied before the values of the axes.
  std::optional<TraceFile> trace{};
  std::shared_ptr<const Basis> basis{};  // If the scenario has `from:`.
};

class Space {
 public:
  // Checks every value of every axis, so that errors are reported with their place before hours of work. Each value is checked alone and at up to 64
  // points, of which at least one must be valid or excluded by `where`. `catalogs` must outlive the space.
  static Result<Space> of(SpaceSource source, const Catalogs& catalogs);

  const std::vector<Dimension>& dimensions() const;
  std::vector<std::size_t> shape() const;  // One element for each dimension; the last one varies fastest.
  std::uint64_t points() const;            // The product of the elements of shape(), at most most_points.
  static constexpr std::uint64_t most_points = 100'000'000;

  std::vector<std::size_t> coordinates(std::uint64_t point) const;  // The index of the value in each dimension.
  // The settings that reproduce this point with `nines run --set`, including the seed of its repeat.
  std::vector<Setting> settings(std::uint64_t point) const;
  std::string label(std::uint64_t point) const;  // "cluster.replication=3, cluster.brokers=5"

  // The scenario of a point, read and checked like a file of its own, but without explanations and warnings. Nothing if `where` excludes the point,
  // or if its short names contradict each other. Errors name the values of the axes at this point. Can be called on any thread.
  Result<std::optional<Scenario>> scenario(std::uint64_t point) const;
  Result<std::optional<Scenario>> without_trace(std::uint64_t point) const;  // Omits the trace, which can take long to read.

  const Catalogs& catalogs() const;
  Space with(const Catalogs& catalogs) const;  // The same points, read with other catalogues. These must outlive the result.

 private:
  struct Parts;
  explicit Space(std::shared_ptr<const Parts> parts) : parts_(std::move(parts)) {}
  Result<void> try_values() const;
  Errors at(std::uint64_t point, Errors errors) const;  // Adds the values of the axes to the errors.

  std::shared_ptr<const Parts> parts_;  // Shared by copies, and never modified after creation.
};

}  // namespace nines::scenarios
