// What the journal of a batch holds. Its identity has the options alone, so the files may change between two runs. Each run adds its list of files,
// and an answer to each file whose unit is missing.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "sim/cli/batch/batch_answer.hpp"
#include "sim/commands/sweep/journal.hpp"
#include "sim/commands/sweep/shard.hpp"

namespace nines::scenarios {

std::string identity_of_batch(const Arguments& arguments);
bool is_identity_of_batch(std::string_view identity);
std::optional<Arguments> options_of_batch(std::string_view identity);  // Absent if this version cannot read them.

// For a batch without -o: a journal in a temporary file that has no name, so that the answers take no memory.
Journal nameless_journal(const std::string& identity);

// Forgets the answers that this build cannot read, and the errors of other builds. Logs a warning if it keeps answers of another build.
void adopt_answers(Journal& journal);

Result<void> store_files(const BatchFiles& files, const Shard& shard, Journal& journal);
Result<BatchFiles> stored_files(Journal& journal);  // The latest list. Fails if the shards have read different scenarios.

// Answers are read from the journal when they are needed. Throws UnreadableJournal.
class StoredAnswers {
 public:
  // Both must outlive the object. It knows the answers that the journal holds now, and may be used while other threads append.
  StoredAnswers(const BatchFiles& files, Journal& journal, analysis::Enforced enforced);
  std::optional<BatchAnswer> of(std::size_t file) const;  // Absent if the file is not answered yet.
  EachAnswer each() const;                                // It leaves those out. The object must outlive the result.

 private:
  const BatchFiles* files_;
  const Journal* journal_;
  analysis::Enforced enforced_;
  std::vector<std::optional<Journal::Entry>> entries_;
};

}  // namespace nines::scenarios
