#include "sim/cli/batch/git_revision.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include <fcntl.h>
#include <fmt/format.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/cli/options/words.hpp"
#include "scenarios/reader/text/strings.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t most_git_bytes = std::size_t{64} << 20;

class GitStream {
 public:
  explicit GitStream(int descriptor) : descriptor_(descriptor) {}
  GitStream(const GitStream&) = delete;
  GitStream& operator=(const GitStream&) = delete;
  ~GitStream() { close(); }

  int descriptor() const { return descriptor_; }
  void close() {
    if (descriptor_ >= 0) ::close(std::exchange(descriptor_, -1));
  }
  std::string read(std::size_t limit) const {
    std::string text;
    std::array<char, 1 << 16> buffer{};
    while (text.size() < limit) {
      const ssize_t got = ::read(descriptor_, buffer.data(), buffer.size());
      if (got == 0 || (got < 0 && errno != EINTR)) break;
      if (got > 0) text.append(buffer.data(), static_cast<std::size_t>(got));
    }
    return text;
  }

 private:
  int descriptor_;
};

struct GitAnswer {
  bool is_fine = false;
  std::string out;
  std::string complaint;  // The first line of its standard error.
};

// A hook of git sets these variables for the top folder. Without them, git finds the repository from any folder.
std::vector<char*> environment_for_git() {
  std::vector<char*> all;
  for (char** at = environ; *at != nullptr; ++at) {
    const std::string_view one = *at;
    if (!one.starts_with("GIT_DIR=") && !one.starts_with("GIT_WORK_TREE=") && !one.starts_with("GIT_INDEX_FILE=")) all.push_back(*at);
  }
  all.push_back(nullptr);
  return all;
}

tl::unexpected<Errors> cannot_start_git(int error) {
  if (error == ENOENT) return fail(Place{}, "--base needs git, which is not in the PATH. Install it, or give both scenarios as files");
  return fail(Place{}, "cannot start git: " + std::generic_category().message(error));
}

// Input and errors go through files in memory, so only one pipe can fill up.
Result<GitAnswer> run_git(const std::filesystem::path& folder, std::vector<std::string> words, const std::string& input = {}, std::size_t limit = most_git_bytes) {
  words.insert(words.begin(), {"git", "--no-optional-locks", "-C", folder.string()});
  std::vector<char*> argv;
  argv.reserve(words.size() + 1);
  for (std::string& word : words) argv.push_back(word.data());
  argv.push_back(nullptr);
  const GitStream in(::memfd_create("in", MFD_CLOEXEC)), errors(::memfd_create("errors", MFD_CLOEXEC));
  std::array<int, 2> ends{-1, -1};
  if (errors.descriptor() < 0 || ::pwrite(in.descriptor(), input.data(), input.size(), 0) < 0 || ::pipe2(ends.data(), O_CLOEXEC) != 0)
    return cannot_start_git(errno);
  GitStream from_git(ends[0]), out(ends[1]);
  posix_spawn_file_actions_t actions;
  ::posix_spawn_file_actions_init(&actions);
  ::posix_spawn_file_actions_adddup2(&actions, in.descriptor(), STDIN_FILENO);
  ::posix_spawn_file_actions_adddup2(&actions, out.descriptor(), STDOUT_FILENO);
  ::posix_spawn_file_actions_adddup2(&actions, errors.descriptor(), STDERR_FILENO);
  pid_t child = 0;
  const int error = ::posix_spawnp(&child, "git", &actions, nullptr, argv.data(), environment_for_git().data());
  ::posix_spawn_file_actions_destroy(&actions);
  if (error != 0) return cannot_start_git(error);
  out.close();
  GitAnswer answer{.out = from_git.read(limit), .complaint = {}};
  from_git.close();
  int status = 0;
  while (::waitpid(child, &status, 0) < 0 && errno == EINTR) continue;
  answer.is_fine = answer.out.size() >= limit || (WIFEXITED(status) && WEXITSTATUS(status) == 0);
  ::lseek(errors.descriptor(), 0, SEEK_SET);
  const std::string said = errors.read(1);
  answer.complaint = said.substr(0, std::min<std::size_t>(said.find('\n'), 300));
  return answer;
}

std::string first_line_of(const GitAnswer& answer) { return answer.out.substr(0, answer.out.find('\n')); }

std::string unknown_revision(const std::string& revision, const std::filesystem::path& top) {
  const auto shallow = run_git(top, {"rev-parse", "--is-shallow-repository"});
  const std::string what = "git cannot find the revision " + shown(revision);
  if (shallow && first_line_of(*shallow) == "true")
    return what +
           ", and this clone is shallow. Fetch the revision first, or clone with the full history (GitHub: 'fetch-depth: 0'; GitLab: 'GIT_DEPTH: 0')";
  return what + ". Give a branch, a tag or a commit ('git branch --all' lists the branches), or run 'git fetch' first";
}

}  // namespace

Result<GitRevision> GitRevision::open(const std::string& revision, const std::string& file) {
  std::filesystem::path folder = file;  // It may be deleted, also with its folder.
  for (std::error_code ignored; folder.has_relative_path() && !std::filesystem::is_directory(folder, ignored);) folder = folder.parent_path();
  const auto top = run_git(folder.empty() ? "." : folder, {"rev-parse", "--show-toplevel"});
  if (!top) return fail(top.error());
  if (!top->is_fine) return fail(Place{}, fmt::format("--base needs {} to be in a git repository. git reports: {}", file, top->complaint));
  GitRevision found;
  found.top_ = first_line_of(*top);
  const auto commit = run_git(found.top_, {"rev-parse", "--verify", "--quiet", "--end-of-options", revision + "^{commit}"});
  if (!commit) return fail(commit.error());
  found.commit_ = first_line_of(*commit);
  if (!commit->is_fine || found.commit_.starts_with('^')) return fail(Place{}, unknown_revision(revision, found.top_));
  return found;
}

// Only links that lead into the repository are resolved here. Git follows those inside it as they were at the revision.
std::string GitRevision::path_in_repository(const std::string& path) const {
  std::error_code ignored;
  std::filesystem::path whole;
  for (const std::filesystem::path& part : std::filesystem::absolute(path, ignored)) {
    const std::filesystem::path inside = whole.lexically_relative(top_);
    const bool stays_a_name = !inside.empty() && *inside.begin() != ".." && part != "..";
    whole = stays_a_name ? whole / part : std::filesystem::weakly_canonical(whole / part, ignored);
  }
  return whole.lexically_normal().lexically_relative(top_).string();
}

bool GitRevision::is_inside(const std::string& path) const {
  const std::string inside = path_in_repository(path);
  return !inside.empty() && inside != ".." && !inside.starts_with("../");
}

bool GitRevision::is_ignored(const std::string& path) const {
  const auto answer = run_git(top_, {"check-ignore", "--quiet", "--", "./" + path_in_repository(path)});
  return answer && answer->is_fine;
}

Result<std::optional<std::string>> GitRevision::read(const std::string& path, std::size_t limit) const {
  constexpr std::size_t longest_header = 200;  // "OBJECT blob SIZE"
  const auto cannot = [&](const std::string& why) { return fail(Place{}, fmt::format("cannot read {} from git: {}", path, why)); };
  if (path.find_first_of("\r\n") != std::string::npos) return cannot("its name has a line break");
  const std::string object = commit_ + ':' + path_in_repository(path);
  const auto answer = run_git(top_, {"cat-file", "--batch=%(objecttype)", "--follow-symlinks"}, object + '\n', limit + longest_header);
  if (!answer) return fail(answer.error());
  if (!answer->is_fine) return cannot(answer->complaint);
  const std::string header = first_line_of(*answer);
  if (header == object + " missing" || header.starts_with("notdir ")) return std::nullopt;
  if (header != "blob")
    return cannot(header == "tree" ? "it is a directory" : "it is a symbolic link that does not point to a file in the repository");
  const std::size_t start = header.size() + 1;
  return answer->out.substr(start, std::min(answer->out.size() - start - 1, limit + 1));  // Git ends the text with a line break of its own.
}

std::vector<std::string> GitRevision::list(const std::string& folder) const {
  const std::string inside = path_in_repository(folder);
  const auto answer = run_git(top_, {"ls-tree", "-z", commit_ + ':' + (inside == "." || inside == "./" ? "" : inside)});
  std::vector<std::string> names;
  if (!answer || !answer->is_fine) return names;
  for (const std::string& entry : split(answer->out, '\0'))  // "MODE TYPE OBJECT\tNAME"
    if (const std::size_t tab = entry.find('\t'); tab != std::string::npos)
      names.push_back(entry.substr(tab + 1) + (entry.starts_with("04") ? "/" : ""));
  return names;
}

Result<std::vector<std::string>> GitRevision::changed_paths(const std::string& path) const {
  const std::string inside = ":(literal)" + path_in_repository(path);
  std::vector<std::string> paths;
  std::error_code ignored;
  for (const auto& answer : {run_git(top_, {"diff", "--no-ext-diff", "--no-renames", "--name-only", "-z", commit_, "--", inside}),
                             run_git(top_, {"ls-files", "--others", "--exclude-standard", "-z", "--", inside})}) {
    if (!answer) return fail(answer.error());
    if (!answer->is_fine) return fail(Place{}, fmt::format("git cannot list the changes of {}: {}", path, answer->complaint));
    for (const std::string& name : split(answer->out, '\0'))
      if (!name.empty()) paths.push_back((top_ / name).lexically_proximate(std::filesystem::current_path(ignored)).string());
  }
  return paths;
}

std::optional<std::string> GitRevision::earlier_path(const std::string& path) const {
  const auto answer = run_git(top_, {"diff", "--no-ext-diff", "--find-renames", "--diff-filter=R", "--name-status", "-z", commit_, "--"});
  if (!answer || !answer->is_fine) return std::nullopt;
  const std::vector<std::string> words = split(answer->out, '\0');  // Three for each file: the status, the old path and the new path.
  const std::string now = path_in_repository(path);
  std::error_code ignored;
  for (std::size_t i = 0; i + 2 < words.size(); i += 3)
    if (words[i + 2] == now) return (top_ / words[i + 1]).lexically_proximate(std::filesystem::current_path(ignored)).string();
  return std::nullopt;
}

}  // namespace nines::scenarios
