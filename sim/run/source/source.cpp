#include "sim/run/source/source.hpp"

#include <algorithm>
#include <filesystem>
#include <stdexcept>
#include <system_error>
#include <utility>

#include "scenarios/reader/schema/basis.hpp"
#include "scenarios/reader/schema/packed_catalogs.hpp"
#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/text/csv.hpp"
#include "scenarios/reader/text/files.hpp"
#include "scenarios/reader/text/node.hpp"
#include "scenarios/reader/text/packed.hpp"
#include "scenarios/reader/text/suggest.hpp"
#include "scenarios/reader/text/table.hpp"
#include "sim/run/source/catalog_files.hpp"
#include "sim/run/source/unrest.hpp"
#include "scenarios/reader/text/encoding.hpp"

namespace nines::scenarios {
namespace {

tl::unexpected<LoadFailure> unreadable(Errors errors) { return tl::unexpected(LoadFailure{LoadFailure::Kind::unreadable, std::move(errors)}); }

tl::unexpected<LoadFailure> invalid(Errors errors, const Inputs& inputs) {
  LoadFailure failure{LoadFailure::Kind::invalid, std::move(errors), with_files_of(inputs.basis.get(), {inputs.scenario})};
  if (inputs.trace) failure.texts.push_back(*inputs.trace);
  return tl::unexpected(std::move(failure));
}

Result<Node> unpack_catalog(const SourceFile& file) {
  for (const Resource& catalog : packed_catalogs())
    if (catalog.path == file.name) return unpacked(catalog.text, file.name);
  return fail(Place{file.name, 0, 0}, "the build has not packed this file");
}

}  // namespace

const Catalogs& embedded_catalogs() {
  static const Result<Catalogs> catalogs = read_catalogs(embedded_files("catalog"), unpack_catalog);
  if (!catalogs) throw std::logic_error("the built-in catalogues are invalid: " + render(catalogs.error(), ""));
  return *catalogs;
}

Result<std::string> Inputs::read_file(const std::string& path, std::size_t limit) const {
  return reader ? reader(path, limit) : read_text(path, limit);
}

Result<Inputs> read_inputs(const std::string& file_or_name) {
  std::error_code ignored;
  const bool is_standard = file_or_name == "-", exists = is_standard || std::filesystem::exists(file_or_name, ignored);
  if (auto known = exists ? std::nullopt : library_file(file_or_name)) return Inputs{.scenario = std::move(*known)};
  constexpr std::size_t most_bytes = std::size_t{16} << 20;  // A file of a deployment may be larger than a scenario.
  auto text = read_text(file_or_name, most_bytes);
  // The reader accepts the mark of UTF-8, and results keep such a file as it is.
  if (text && !text->starts_with(utf8_mark)) *text = as_utf8(std::move(*text));
  if (text)
    return Inputs{.scenario = {is_standard ? "<stdin>" : file_or_name, std::move(*text)}, .folder = std::filesystem::path(file_or_name).parent_path().string()};
  if (exists) return fail(text.error());
  auto known = library_names();
  for (auto& name : sweep_names()) known.push_back(std::move(name));
  const char* all = nearest(file_or_name, known).empty() ? ". 'nines list --full' shows all" : "";
  return fail({}, text.error().front().what + ", and no scenario of that name is built in" + suggest(file_or_name, known) + all);
}

struct Source::Parts {
  Scenario scenario;
  Inputs inputs;
  std::vector<Setting> settings;
  const Catalogs* base = nullptr;
  SharedCatalogs catalogs;  // `base` and the files of `inputs.catalogs`.

  // Decodes the scenario, and completes it.
  Loaded decode() && {
    auto decoded = read_scenario(inputs.scenario, inputs.basis.get(), *catalogs, settings);
    if (!decoded) return invalid(std::move(decoded.error()), inputs);
    if (decoded->trace && scenario.trace && decoded->trace->file != scenario.trace->file) inputs.trace.reset();
    scenario = std::move(*decoded);
    return std::move(*this).complete();
  }

  // Reads the catalogue files before it decodes the scenario.
  Loaded load() && {
    auto files = read_catalog_files(catalog_paths(inputs.scenario, settings), inputs, *base);
    if (!files) return tl::unexpected(std::move(files.error()));
    inputs.catalogs = std::move(*files);
    catalogs = catalogs_with(*base, inputs.catalogs);
    return std::move(*this).decode();
  }

  // Adds the trace to the decoded scenario.
  Loaded complete() && {
    if (!scenario.trace) {
      inputs.trace.reset();
    } else {
      if (!inputs.trace) {
        const std::string path = (std::filesystem::path(inputs.folder) / scenario.trace->file).string();
        auto csv = inputs.read_file(path, csv_most_bytes);
        if (!csv) return unreadable(std::move(csv.error()));
        inputs.trace = SourceFile{path, std::move(*csv)};
      }
      if (auto read = read_trace(inputs.trace->text, inputs.trace->name, scenario); !read) return invalid(std::move(read.error()), inputs);
    }
    fit_to_unrest(scenario);
    return Source(std::make_shared<const Parts>(std::move(*this)));
  }
};

Source::Source(std::shared_ptr<const Parts> parts) : parts_(std::move(parts)) {}

Source::Loaded Source::open(const std::string& file_or_name, std::vector<Setting> settings) {
  auto inputs = read_inputs(file_or_name);
  if (!inputs) return unreadable(std::move(inputs.error()));
  return of(std::move(*inputs), std::move(settings));
}

Source::Loaded Source::of(Inputs inputs, std::vector<Setting> settings, const Catalogs& catalogs) {
  return Parts{{}, std::move(inputs), std::move(settings), &catalogs, nullptr}.load();
}

Source::Loaded Source::of(Scenario decoded, Inputs inputs, std::vector<Setting> settings, const Catalogs& catalogs) {
  SharedCatalogs all = catalogs_with(catalogs, inputs.catalogs);
  return Parts{std::move(decoded), std::move(inputs), std::move(settings), &catalogs, std::move(all)}.complete();
}

Source::Loaded Source::with(const std::vector<Setting>& more) const {
  Parts parts = *parts_;
  parts.settings.insert(parts.settings.end(), more.begin(), more.end());
  if (std::none_of(more.begin(), more.end(), [](const Setting& setting) { return sets_catalogs(setting.path); })) return std::move(parts).decode();
  std::erase_if(parts.inputs.catalogs, [&](const SourceFile& file) { return is_named_anew(file.name, more); });
  return std::move(parts).load();
}

const Scenario& Source::scenario() const { return parts_->scenario; }
const Inputs& Source::inputs() const { return parts_->inputs; }
const std::vector<Setting>& Source::settings() const { return parts_->settings; }
const Catalogs& Source::catalogs() const { return *parts_->catalogs; }

}  // namespace nines::scenarios
