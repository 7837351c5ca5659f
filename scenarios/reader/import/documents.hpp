// Reads a file with several documents, such as the output of `helm template` or of several kubectl commands, however a shell saved it.
#pragma once

#include <string>
#include <vector>

#include "scenarios/reader/import/values.hpp"

namespace nines::scenarios {

// The documents of a file: YAML or JSON, separated by `---` or simply one after the other.
// Limits: 16 MiB, 10,000 documents, 64 levels, and 2,000,000 values of which one document may have half.
Result<std::vector<Node>> read_documents(const SourceFile& file, AliasBudget* aliases = nullptr);
Result<void> check_value_count(const std::string& file, std::string_view text);  // The limit of a whole file, without parsing it.

// Whether it has only comments and empty documents. Teams keep such files for environments that change nothing.
bool has_no_values(const SourceFile& file);

// Limits the files of one import together, before any is parsed: to 32 MiB and 2,000,000 values.
class ImportSize {
 public:
  Result<void> add(const SourceFile& file);

 private:
  std::size_t bytes_ = 0, values_ = 0;
};

}  // namespace nines::scenarios
