#include "sim/cli/answer_files.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "models/base/characters.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/cli/output_file.hpp"
#include "sim/cli/private_folders.hpp"
#include "analysis/report/words.hpp"

namespace nines::scenarios {
namespace {

struct WrittenFormats {
  std::vector<Format> data, texts;  // See AnswerFile::is_data.
  bool takes_any_name = false;      // A name without a known extension gets the format of --format.
};

// To let a command write another format, add it here, to the function that the command passes to AnswerWriter::write(), and to the help of its -o.
WrittenFormats formats_of(Command command) {
  using enum Format;
  switch (command) {
    case Command::run: return {{hdf5}, {html, json, jsonl, csv, markdown, junit, table, github}, true};
    case Command::incident: return {{hdf5}, {html, json, csv, markdown, table}, true};
    case Command::replay: return {{}, {html, json, table}};
    case Command::explain: return {{}, {json, markdown, table, mermaid, dot}, true};
    case Command::cost: return {{}, {json, csv, markdown, table}, true};
    case Command::compare: return {{}, {html, json, csv, markdown, junit, table, github}, true};
    case Command::advise: return {{hdf5, csv, jsonl}, {html, json, markdown, table}};
    case Command::sweep:
    case Command::merge:
    case Command::submit: return {{hdf5, csv, jsonl}, {html, json, markdown, junit, table}};
    default: return {};
  }
}

bool is_among(const std::vector<Format>& formats, Format format) { return std::find(formats.begin(), formats.end(), format) != formats.end(); }

std::optional<AnswerFile> answer_file(const Arguments& arguments, const std::string& path) {
  const WrittenFormats formats = formats_of(arguments.command);
  std::optional<Format> format = format_of_extension(path);
  const bool is_picture = format == Format::mermaid || format == Format::dot;
  if (is_picture && !is_among(formats.texts, *format)) format.reset();  // Only nines explain knows these extensions.
  if (!format && formats.takes_any_name) format = arguments.format;
  if (!format || !(is_among(formats.data, *format) || is_among(formats.texts, *format))) return std::nullopt;
  return AnswerFile{path, *format, is_among(formats.data, *format)};
}

}  // namespace

std::vector<std::string> extensions_of(Command command) {
  const WrittenFormats formats = formats_of(command);
  std::vector<std::string> all;
  for (const auto* part : {&formats.data, &formats.texts})
    for (const Format format : *part)
      if (const std::string_view extension = extension_of(format); !extension.empty()) all.emplace_back(extension);
  return all;
}

std::vector<std::string> wrong_answer_files(const Arguments& arguments) {
  std::vector<std::string> messages;
  for (const std::string& path : arguments.answer_paths)
    if (!answer_file(arguments, path))
      messages.push_back(fmt::format("the extension of {} must name an output format. nines {} writes {}", shown(path), word(arguments.command),
                                     analysis::listed(extensions_of(arguments.command))));
  return messages;
}

std::vector<AnswerFile> answer_files(const Arguments& arguments) {
  std::vector<AnswerFile> files;
  for (const std::string& path : arguments.answer_paths)
    if (auto file = answer_file(arguments, path)) files.push_back(std::move(*file));
  return files;
}

bool writes(const Arguments& arguments, Format format) {
  const std::vector<AnswerFile> files = answer_files(arguments);
  return std::any_of(files.begin(), files.end(), [&](const AnswerFile& file) { return file.format == format; });
}

AnswerWriter::AnswerWriter(const Arguments& arguments) : arguments_(arguments) {
  std::vector<AnswerFile> files = answer_files(arguments);
  // A page needs further evaluations, so it comes last.
  std::stable_partition(files.begin(), files.end(), [](const AnswerFile& file) { return file.format != Format::html; });
  for (AnswerFile& file : files) targets_.push_back({std::move(file)});
}

Result<AnswerWriter> AnswerWriter::probe(const Arguments& arguments) {
  AnswerWriter writer(arguments);
  Errors errors;
  for (const Target& target : writer.targets_)
    if (const auto probed = analysis::PendingFile::probe(target.file.path); !probed)
      errors.insert(errors.end(), probed.error().begin(), probed.error().end());
  if (!errors.empty()) return fail(std::move(errors));
  return writer;
}

Result<AnswerWriter> AnswerWriter::open(const Arguments& arguments) {
  auto writer = probe(arguments);
  if (!writer) return writer;
  for (Target& target : writer->targets_) {
    if (target.file.is_data) continue;
    auto opened = analysis::PendingFile::open(target.file.path);
    if (!opened) return fail(std::move(opened.error()));
    target.opened.emplace(std::move(*opened));
  }
  return writer;
}

Result<void> AnswerWriter::write(const TextOf& text_of, const WriteData& write_data, const PageOf& page_of) {
  const auto write_one = [&](Target& target) -> Result<void> {
    const std::string& path = target.file.path;
    if (target.file.is_data) return keep_foreign_file(path).and_then([&] { return write_data(target.file); });
    const Result<std::string> made = target.file.format == Format::html && page_of ? page_of() : text_of(target.file.format);
    if (!made) return fail(made.error());
    const std::string text = for_sharing(*made, target.file.format);
    if (!target.opened) return write_output(path, text);
    return target.opened->write(std::as_bytes(std::span(text))).and_then([&] { return keep_foreign_file(path, text); }).and_then([&] {
      return target.opened->commit();
    });
  };
  Errors errors;
  for (Target& target : targets_) {
    if (const auto written = write_one(target); !written) errors.insert(errors.end(), written.error().begin(), written.error().end());
    target.opened.reset();  // A partly written file frees its disk space for the next one.
  }
  if (!errors.empty()) return fail(std::move(errors));
  return {};
}

std::string AnswerWriter::for_sharing(const std::string& text, Format format) const {
  if (format == Format::html) return without_private_folders(text, named_paths(arguments_));
  return format == Format::github ? text : without_commands(text);
}

void AnswerWriter::stream(std::initializer_list<Format> formats) {
  for (Target& target : targets_) target.file.is_data = target.file.is_data || std::ranges::count(formats, target.file.format) > 0;
}

}  // namespace nines::scenarios
