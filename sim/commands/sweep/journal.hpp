// Stores the finished units of a sweep on disk: a folder with one file for each process that writes. Records are only appended, each with a checksum.
// If a process is killed, all records up to its last complete one can be read, so no finished unit is lost.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/base/result.hpp"
#include "sim/commands/sweep/unit.hpp"

namespace nines::scenarios {

class Journal {
 public:
  // A finished unit, and the position of its payload.
  struct Entry {
    Unit unit;
    std::uint64_t offset = 0;
    std::uint32_t length = 0;
    std::uint32_t file = 0;
    std::uint32_t build = 0;  // The index in identities() of the build of nines that finished the unit. 0 is this build.
  };

  // Whether two identities belong to the same sweep. If this function is empty, the identities must have equal bytes.
  using SameSweep = std::function<bool(std::string_view, std::string_view)>;
  // Reads all files of the folders; a folder may be missing. `identity` identifies the sweep: a file of another sweep causes an error. Damaged
  // records are skipped, and damage() reports them.
  static Result<Journal> read(const std::vector<std::string>& folders, std::string_view identity, const SameSweep& same = {});
  // Returns the identity in the first file of the folder that has one. Fails if there is none.
  static Result<std::string> identity_of(const std::string& folder);

  // Whether a process has a file of the folder open for appending.
  static bool is_in_use(const std::string& folder);

  // Reads a folder as read() does, and opens FOLDER/NAME.journal for appending. The file is locked, so a second process that opens it gets an error.
  // A damaged end of the file is removed. Other files are not read if `passes_over` returns true for their NAME.
  static Result<Journal> open(const std::string& folder, const std::string& name, std::string_view identity,
                              const std::function<bool(std::string_view name)>& passes_over = {}, const SameSweep& same = {});

  // Keeps everything in memory, without files.
  static Journal in_memory();

  Journal(Journal&&) noexcept;
  Journal& operator=(Journal&&) noexcept;
  ~Journal();

  // The bytes that are written for a finished unit, with their checksum.
  class Record {
   public:
    Record(const Unit& unit, std::string_view payload);

   private:
    friend class Journal;
    Unit unit_;
    std::string bytes_;
  };
  // Can be called on any thread. If it fails, the file stays as it was, and all further calls fail too.
  Result<void> append(const Record& record);
  Result<void> append(const Unit& unit, std::string_view payload) { return append(Record(unit, payload)); }
  // Flushes the appended records to the disk. Without this call, they survive a crash of the process but not a power failure.
  Result<void> sync();

  // All finished units, sorted and without duplicates. Must not be called while another thread appends.
  const std::vector<Entry>& entries();
  bool holds(const Unit& unit);  // The same restriction applies as for entries().
  // The identity that was passed to read() or open(), then those of other builds of nines that worked on the same sweep. This build may be unable to
  // read the payloads of other builds.
  const std::vector<std::string>& identities() const;
  // Treats entries as unfinished if `is_useless` returns true for them, and returns their number. Must be called before entries() and holds().
  std::size_t forget(const std::function<bool(const Entry&)>& is_useless);
  Result<std::string> payload(const Entry& entry) const;  // Can be called on any thread.

  std::uint64_t appended() const;                  // The number of units that this process appended.
  std::uint64_t own_units() const;                 // The number of units that the file of open() already contained.
  const std::vector<std::string>& damage() const;  // Describes each damaged file in a sentence.
  // Removes the journal files in the folder of open(), except those that other processes are writing. Then removes the folder if it is empty.
  Result<void> remove();

 private:
  struct State;
  explicit Journal(std::unique_ptr<State> state);
  std::unique_ptr<State> state_;
};

// Thrown if the journal cannot be read any more, because its disk fails or its files were removed.
class UnreadableJournal : public std::runtime_error {
 public:
  explicit UnreadableJournal(Errors all) : std::runtime_error(all.front().what), errors(std::move(all)) {}
  Errors errors;
};
// Throws UnreadableJournal.
std::string payload_of(const Journal& journal, const Journal::Entry& entry);

}  // namespace nines::scenarios
