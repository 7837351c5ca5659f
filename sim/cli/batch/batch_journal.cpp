#include "sim/cli/batch/batch_journal.hpp"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <iterator>
#include <map>
#include <system_error>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "analysis/stats/text.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/options/option_value.hpp"
#include "sim/cli/sweep/sweep_setup.hpp"

namespace nines::scenarios {
namespace {

// A list of files is a unit without points.
// `point` and `count` say which shard of how many wrote it, and `first` is higher than in all lists that it saw.
constexpr std::uint64_t first_point_of_lists = std::uint64_t{1} << 62;

bool is_list_of_files(const Journal::Entry& entry) { return entry.unit.points == 0; }

// The path of a scenario that only one list has, or that has changed. Empty if there is none.
std::string first_difference(const std::vector<BatchFile>& one, const std::vector<BatchFile>& other) {
  const auto [a, b] = std::ranges::mismatch(one, other, [](const BatchFile& x, const BatchFile& y) { return x.path == y.path && x.unit == y.unit; });
  if (a == one.end()) return b == other.end() ? "" : b->path;
  return b == other.end() ? a->path : std::min(a->path, b->path);
}

}  // namespace

std::string identity_of_batch(const Arguments& arguments) {
  Arguments options = arguments;
  options.command = Command::run;
  options.operands = {"FILE"};
  std::vector<std::string> words = options.canonical_words();
  if (arguments.max_time) words.insert(words.end(), {"--max-time", seconds_text(*arguments.max_time)});
  return nlohmann::ordered_json{{"batch", words}, {"nines", program_version()}, {"sources", program_sources()}}.dump(
      -1, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
}

bool is_identity_of_batch(std::string_view identity) { return identity.starts_with(R"({"batch":)"); }

std::optional<Arguments> options_of_batch(std::string_view identity) {
  const auto json = nlohmann::json::parse(identity, nullptr, false);
  if (!json.is_object() || !json.contains("batch")) return std::nullopt;
  std::vector<const char*> words;
  for (const nlohmann::json& word : json["batch"])
    if (word.is_string()) words.push_back(word.get_ref<const std::string&>().c_str());
  auto options = read_arguments(static_cast<int>(words.size()), words.data());
  return options ? std::optional(std::move(*options)) : std::nullopt;
}

Journal nameless_journal(const std::string& identity) {
  std::error_code ignored;
  std::string folder = (std::filesystem::temp_directory_path(ignored) / "nines-batch-XXXXXX").string();
  if (ignored || ::mkdtemp(folder.data()) == nullptr) return Journal::in_memory();
  auto journal = Journal::open(folder, "main", identity);
  std::filesystem::remove_all(folder, ignored);  // The journal keeps its file open.
  return journal ? std::move(*journal) : Journal::in_memory();
}

void adopt_answers(Journal& journal) {
  std::uint64_t kept = 0;
  journal.forget([&](const Journal::Entry& entry) {
    if (entry.build == 0 || is_list_of_files(entry)) return false;
    const auto answer = batch_answer_in(payload_of(journal, entry));
    const bool is_useless = !answer || !answer->errors.empty() || answer->exit == Exit::internal_error;
    kept += is_useless ? 0 : 1;
    return is_useless;
  });
  if (kept > 0)
    log_warning("the journal has " + analysis::counted(kept, "results") + " from another version of nines (" + builds_of(journal).back() +
                "). To get all results from one version, start again with another output file");
}

Result<void> store_files(const BatchFiles& files, const Shard& shard, Journal& journal) {
  Unit unit{.point = first_point_of_lists + shard.number, .points = 0, .count = shard.of};
  for (const Journal::Entry& entry : journal.entries())
    if (is_list_of_files(entry)) unit.first = std::max(unit.first, entry.unit.first + 1);
  return journal.append(unit, bytes_of(files));
}

// Only the lists of the latest division into shards count: the batch may have run with another one before.
Result<BatchFiles> stored_files(Journal& journal) {
  std::vector<Journal::Entry> lists;
  std::ranges::copy_if(journal.entries(), std::back_inserter(lists), is_list_of_files);
  std::ranges::stable_sort(lists, {}, [](const Journal::Entry& entry) { return entry.unit.first; });
  std::map<std::uint64_t, Journal::Entry> latest;  // By the number of the shard.
  for (const Journal::Entry& entry : lists)
    if (entry.unit.count == lists.back().unit.count) latest[entry.unit.point - first_point_of_lists] = entry;
  std::optional<BatchFiles> first;
  for (const auto& [shard, entry] : latest) {
    std::optional<BatchFiles> own = batch_files_in(payload_of(journal, entry));
    if (!own) break;
    if (const std::string path = first ? first_difference(first->files, own->files) : ""; !path.empty())
      return fail(Place{}, fmt::format("shards {} and {} read different versions of {}. Run all shards again with --resume, then merge again",
                                       latest.begin()->first + 1, shard + 1, path));
    if (!first) first = std::move(own);
    if (shard == latest.rbegin()->first) return std::move(*first);
  }
  return fail(Place{}, "the journal has no file list that this version can read. Run the batch again with --resume");
}

StoredAnswers::StoredAnswers(const BatchFiles& files, Journal& journal, analysis::Enforced enforced)
    : files_(&files), journal_(&journal), enforced_(enforced) {
  const std::vector<Journal::Entry>& entries = journal.entries();
  for (const BatchFile& file : files.files) {
    const auto found = std::ranges::lower_bound(entries, file.unit, {}, &Journal::Entry::unit);
    entries_.push_back(found != entries.end() && found->unit == file.unit ? std::optional(*found) : std::nullopt);
  }
}

std::optional<BatchAnswer> StoredAnswers::of(std::size_t file) const {
  if (const BatchFile& read = files_->files[file]; !read.errors.empty()) return BatchAnswer{read.path, read.exit, read.errors};
  const std::optional<Journal::Entry>& entry = entries_[file];
  if (!entry) return std::nullopt;
  auto answer = batch_answer_in(payload_of(*journal_, *entry), enforced_);
  if (!answer)
    throw UnreadableJournal({{Place{}, "the journal's result for " + files_->files[file].path + " is damaged. Start again with another output file"}});
  return answer;
}

EachAnswer StoredAnswers::each() const {
  return [this](const std::function<void(BatchAnswer &&)>& to) {
    for (std::size_t file = 0; file < entries_.size(); ++file)
      if (auto answer = of(file)) to(std::move(*answer));
  };
}

}  // namespace nines::scenarios
