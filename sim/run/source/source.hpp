// A scenario with all that it was read from: its text, its trace, its settings and the catalogues. A source is always completely loaded, and with()
// is the only way to make a variant of it.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "models/base/result.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

struct Basis;

// The texts of a scenario. A result file stores them, so that it works without the files.
struct Inputs {
  SourceFile scenario;
  std::optional<SourceFile> trace{};  // If the scenario names a trace and this is absent, the file is read from `folder`.
  std::string folder{};               // Paths in the scenario are relative to it.
  // The catalogue files that the scenario names, by their paths in it. Those that are missing here are read from `folder`.
  std::vector<SourceFile> catalogs{};
  std::shared_ptr<const Basis> basis{};  // For a scenario with `from:`. with_basis() of from.hpp sets it.
  // If set, it reads the files that the scenario names, for example from git. It has the parameters of read_text().
  std::function<Result<std::string>(const std::string&, std::size_t)> reader{};
  // Files of Kafka stand for the whole cluster, and not only for the controllers, unless the scenario names a profile. That needs a simulation.
  bool means_data{};

  Result<std::string> read_file(const std::string& path, std::size_t limit) const;
};

// Why a source cannot be loaded.
struct LoadFailure {
  enum class Kind : unsigned char { unreadable, invalid };
  Kind kind = Kind::invalid;
  Errors errors;
  std::vector<SourceFile> texts{};         // The files that the errors refer to.
  std::shared_ptr<const Basis> outline{};  // Set if only limits of the model keep a deployment from loading. See Basis::limits.
};

// The catalogues that are built into the program, read once.
const Catalogs& embedded_catalogs();

// Reads a file, standard input ("-"), or a scenario of the library. If a file and a library scenario have the same name, the file is used.
Result<Inputs> read_inputs(const std::string& file_or_name);

// Copies share their data, and can be used on any thread.
class Source {
 public:
  using Loaded = tl::expected<Source, LoadFailure>;

  static Loaded open(const std::string& file_or_name, std::vector<Setting> settings = {});
  // `catalogs` must outlive the source and its variants.
  static Loaded of(Inputs inputs, std::vector<Setting> settings = {}, const Catalogs& catalogs = embedded_catalogs());
  // The same for a scenario that is already decoded from these inputs and settings.
  static Loaded of(Scenario decoded, Inputs inputs, std::vector<Setting> settings, const Catalogs& catalogs);

  // The same scenario with further settings.
  Loaded with(const std::vector<Setting>& more) const;

  const Scenario& scenario() const;
  const Inputs& inputs() const;
  const std::vector<Setting>& settings() const;
  const Catalogs& catalogs() const;

 private:
  struct Parts;
  explicit Source(std::shared_ptr<const Parts> parts);
  std::shared_ptr<const Parts> parts_;
};

}  // namespace nines::scenarios
