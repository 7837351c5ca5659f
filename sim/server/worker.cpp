#include "sim/server/worker.hpp"

#include <array>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>

#include <dirent.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/server/limits.hpp"

namespace nines::scenarios::serve {
namespace {

void write_all(int descriptor, std::string_view text) {
  while (!text.empty()) {
    const ssize_t written = ::write(descriptor, text.data(), text.size());
    if (written < 0 && errno != EINTR) std::_Exit(EXIT_FAILURE);
    if (written > 0) text.remove_prefix(static_cast<std::size_t>(written));
  }
}

// A limit that is lower already stays.
void lower_limit(int resource, rlim_t most) {
  rlimit limit{};
  if (::getrlimit(resource, &limit) == 0 && limit.rlim_cur < most) most = limit.rlim_cur;
  limit = {most, most};
  if (::setrlimit(resource, &limit) != 0) std::_Exit(EXIT_FAILURE);
}

// Closes all descriptors from `first` on. glibc has closefrom() only since 2.34, and the released archive runs with 2.28.
void close_from(int first) {
  constexpr long close_range_call = 436;  // Since Linux 5.9. Older headers lack its name.
  if (::syscall(close_range_call, first, ~0U, 0) == 0) return;
  DIR* const listing = ::opendir("/proc/self/fd");
  if (listing == nullptr) {  // Without /proc, try every number. That is slow where the limit is high.
    const long limit = ::sysconf(_SC_OPEN_MAX);
    for (int descriptor = first; descriptor < limit; ++descriptor) ::close(descriptor);
    return;
  }
  while (const dirent* const entry = ::readdir(listing)) {
    const auto descriptor = static_cast<int>(std::strtol(entry->d_name, nullptr, 10));  // 0 for "." and "..".
    if (descriptor >= first && descriptor != ::dirfd(listing)) ::close(descriptor);
  }
  ::closedir(listing);
}

// Leaves the process with the pipe as its standard output, with its standard error, and without a way to get another descriptor.
void confine(int pipe, pid_t server, [[maybe_unused]] int threads) {
  if (::prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || ::getppid() != server || ::dup2(pipe, STDOUT_FILENO) < 0) std::_Exit(EXIT_FAILURE);
  ::close(STDIN_FILENO);
  close_from(STDERR_FILENO + 1);
  lower_limit(RLIMIT_NOFILE, 0);
  lower_limit(RLIMIT_CORE, 0);
#ifndef NINES_SANITIZED                         // Sanitizers reserve terabytes.
  constexpr rlim_t stacks_of_a_job = 16 << 20;  // They count as data, although little of them is used.
  lower_limit(RLIMIT_DATA, most_worker_bytes + stacks_of_a_job * static_cast<rlim_t>(threads));
#endif
}

class PipedReply final : public Reply {
 public:
  void send(const std::string& line, Status status) override {
    const std::scoped_lock lock(mutex_);
    if (!std::exchange(has_head_, true)) write_all(STDOUT_FILENO, lines_head(status));
    write_all(STDOUT_FILENO, line + '\n');
  }

 private:
  bool has_head_ = false;
  std::mutex mutex_;
};

}  // namespace

Worker::Worker(const std::function<void(Reply&)>& work, int threads) {
  std::array<int, 2> ends{};
  if (::pipe(ends.data()) != 0) return;
  const pid_t server = ::getpid();
  process_ = ::fork();
  if (process_ == 0) {
    confine(ends[1], server, threads);
    PipedReply reply;
    try {
      work(reply);
    } catch (...) {  // The callers above belong to the server.
      std::_Exit(EXIT_FAILURE);
    }
    std::_Exit(EXIT_SUCCESS);
  }
  ::close(ends[1]);
  if (process_ < 0)
    ::close(ends[0]);
  else
    output_ = ends[0];
}

void Worker::kill() const {
  if (process_ > 0) ::kill(process_, SIGKILL);
}

bool Worker::end() {
  if (process_ <= 0) return false;
  kill();  // A process that has closed the pipe by exiting keeps its exit code.
  int status = 0;
  while (::waitpid(process_, &status, 0) < 0 && errno == EINTR) continue;
  process_ = -1;
  return WIFEXITED(status) && WEXITSTATUS(status) == EXIT_SUCCESS;
}

}  // namespace nines::scenarios::serve
