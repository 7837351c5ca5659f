#include "sim/cli/signals.hpp"

#include <atomic>
#include <csignal>
#include <cstdlib>
#include <string_view>

#include <unistd.h>

namespace nines::scenarios {
namespace {

std::atomic<bool> got_signal{false};
static_assert(std::atomic<bool>::is_always_lock_free, "a signal handler sets it");

}  // namespace

void listen_to_signals() {
  struct sigaction action {};
  action.sa_handler = [](int) { got_signal = true; };
  action.sa_flags = static_cast<int>(SA_RESETHAND);
  sigemptyset(&action.sa_mask);
  sigaction(SIGINT, &action, nullptr);
  sigaction(SIGTERM, &action, nullptr);
  // nohup ignores SIGHUP, and the run must then continue. When a terminal closes, both the kernel and the shell may send the signal, so a second one
  // must not end the process.
  struct sigaction before {};
  if (sigaction(SIGHUP, nullptr, &before) != 0 || before.sa_handler == SIG_IGN) return;
  action.sa_flags = SA_RESTART;
  sigaction(SIGHUP, &action, nullptr);
}

bool stop_asked() { return got_signal; }

bool is_terminal(int descriptor) {
  const char* terminal = std::getenv("TERM");
  return ::isatty(descriptor) != 0 && !(terminal != nullptr && std::string_view(terminal) == "dumb");
}

}  // namespace nines::scenarios
