#include "sim/cli/output.hpp"

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <system_error>

#include <fcntl.h>
#include <unistd.h>

#include "sim/run/progress.hpp"

namespace nines::scenarios {
namespace {

// Writes the whole text. Returns 0, or the error number.
int write_all(int descriptor, std::string_view text) {
  while (!text.empty()) {
    const ssize_t written = ::write(descriptor, text.data(), text.size());
    if (written < 0 && errno == EINTR) continue;
    if (written < 0) return errno;
    text.remove_prefix(static_cast<std::size_t>(written));
  }
  return 0;
}

}  // namespace

void guard_standard_streams() {
  // Outputs are opened for reading only, so that writing to an output that the caller closed still fails.
  for (const int descriptor : {0, 1, 2})
    if (::fcntl(descriptor, F_GETFD) < 0 && errno == EBADF) static_cast<void>(::open("/dev/null", descriptor == 0 ? O_WRONLY : O_RDONLY));
  std::signal(SIGPIPE, SIG_IGN);
  std::signal(SIGXFSZ, SIG_IGN);
}

Result<void> write_standard_output(std::string_view text) {
  const auto hidden = hide_progress();
  std::fflush(stdout);
  if (const int error = write_all(STDOUT_FILENO, text); error != 0)
    return fail(Place{}, "cannot write to standard output: " + std::generic_category().message(error));
  return {};
}

}  // namespace nines::scenarios
