// The files of -o, for every command that writes an answer: which formats a command writes, the checks before its work, and the writing.
#pragma once

#include <functional>
#include <initializer_list>
#include <optional>
#include <string>
#include <vector>

#include "analysis/export/pending_file.hpp"
#include "models/base/result.hpp"
#include "sim/cli/options/arguments.hpp"

namespace nines::scenarios {

struct AnswerFile {
  std::string path;
  Format format = Format::table;
  bool is_data = false;  // The command streams it, because it may not fit into memory. Otherwise the file is one text.
};

// A message for each -o whose name does not say a format that the command writes.
std::vector<std::string> wrong_answer_files(const Arguments& arguments);

// The files of -o in the typed order, without those that wrong_answer_files() reports.
std::vector<AnswerFile> answer_files(const Arguments& arguments);

bool writes(const Arguments& arguments, Format format);  // Whether a file of -o has this format.

// The extensions of the files that the command writes, such as ".json". Empty if the command has no answer to write.
std::vector<std::string> extensions_of(Command command);

class AnswerWriter {
 public:
  using TextOf = std::function<std::string(Format)>;
  using WriteData = std::function<Result<void>(const AnswerFile&)>;
  using PageOf = std::function<Result<std::string>()>;  // For .html, if making the page can fail: see report_page.hpp.

  explicit AnswerWriter(const Arguments& arguments);  // Checks nothing. For a command that called probe() earlier.

  // Both are called before the work, and fail if any file cannot be written. probe() touches nothing, so several shards may call it at once, and a
  // killed process leaves nothing behind. open() also locks the text files against other runs.
  static Result<AnswerWriter> probe(const Arguments& arguments);
  static Result<AnswerWriter> open(const Arguments& arguments);

  // Writes each file whole or not at all, by the rule of output_file.hpp. A file that fails does not keep the others from being written.
  Result<void> write(const TextOf& text_of, const WriteData& write_data = {}, const PageOf& page_of = {});
  void stream(std::initializer_list<Format> formats);  // Files of these formats are written by `write_data` too.

 private:
  struct Target {
    AnswerFile file;
    std::optional<analysis::PendingFile> opened{};
  };
  std::string for_sharing(const std::string& text, Format format) const;

  Arguments arguments_;
  std::vector<Target> targets_;
};

}  // namespace nines::scenarios
