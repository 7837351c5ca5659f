// The operator's shell only starts a job. That job both causes the fault and ends it, so there is no instant
// at which a lost connection leaves a server broken.
#include <cmath>

#include <fmt/format.h>

#include "analysis/report/words.hpp"
#include "sim/commands/incident/observed/drill_steps.hpp"

namespace nines::scenarios {
namespace {

// A job that only leaves the terminal stays in the session's control group, and logind can end that group at
// a logout (logind.conf(5), KillUserProcesses). A transient service is outside it. KillMode=process spares a
// server that the job has started. The trap makes a signal end the wait, and not the job.
constexpr const char* linux_form = R"(On each victim, set {needs}.
{restarts}Run this as root, on all victims at once. It starts a job that causes the fault
and ends it after {length} s.

```sh
(set -e; :{are_set}
{checks}export{exported} DRILL="/run/nines-drill-{key}"
if test -e "$DRILL"; then echo "A drill is still running here: $DRILL" >&2; exit 1; fi
{place}job=$(mktemp /run/nines-job.XXXXXX); trap 'rm -f "$job"' EXIT
cat >"$job" <<'JOB'
set -e; rm -f "$0"; mkdir "$DRILL"; trap 'rm -r "$DRILL"' EXIT
trap 'rm -f "$DRILL/active"' HUP INT TERM
{drop}set +e
{signal}touch "$DRILL/active"
timeout {length} sh -c 'while test -e "$DRILL/active"; do sleep 0.2; done' & wait
{undo}JOB
if test -d /run/systemd/system; then
  systemd-run --collect -p KillMode=process -p "WorkingDirectory=$PWD" -E "PATH=$PATH" \
    -E "DRILL=$DRILL"{passed} /bin/sh "$job"
else
  echo "There is no systemd here. The job survives this shell, but not the end of its container." >&2
  setsid -f sh "$job" </dev/null >/dev/null 2>&1
fi
timeout 30 sh -c 'until test -e "$DRILL/active"; do sleep 0.1; done' ||
  {{ echo "The drill did not start. Check the variables." >&2; exit 1; }}
echo "The fault has begun, and ends in {length} s.")
```

The job runs as a systemd service, so it continues if you log out or lose your connection. Without systemd,
it runs as a background process. To abort, run `rm /run/nines-drill-*/active`, which ends the fault at once.
)";

// The kernel removes the ports from the set even if the job is killed.
constexpr const char* drop_form = R"(table="nines_drill_${{DRILL##*-}}"
nft -f - <<RULES
add table inet $table
delete table inet $table
table inet $table {{
  set ports {{ type inet_service; timeout {0}s; elements = {{ $PORTS }}; }}
  chain lost {{ tcp dport @ports drop; tcp sport @ports drop; udp dport @ports drop; udp sport @ports drop; }}
  chain received {{ type filter hook prerouting priority -300; jump lost; }}
  chain sent {{ type filter hook postrouting priority 300; jump lost; }}
}}
RULES
)";

// A job in a debug container would end with that container, and leave the server frozen or dead.
constexpr const char* same_place =
    R"(test -d /run/systemd/system || test "/proc/$PID/root" -ef / || test /proc/1/root -ef / ||
  { echo "The server runs outside this container. Use a shell of the machine itself." >&2; exit 1; }
)";

// An orderly stop can outlast a short drill. The limit is systemd's default for TimeoutStopSec.
constexpr const char* await_exit =
    R"(timeout 90 sh -c 'while grep -qs "^State:.[^Z]" "/proc/$PID/status"; do sleep 0.2; done'
)";

constexpr const char* restarts_note =
    "Switch off automatic restarts, or the server returns too early. With systemd, set `Restart=no` in\n"
    "`systemctl edit --runtime NAME`.\n";

struct ShellVariables {
  std::vector<std::string> meanings{};
  std::string are_set{}, exported{}, passed{};

  void add(const char* name, const char* meaning) {
    meanings.push_back(fmt::format("`{}` to {}", name, meaning));
    are_set += fmt::format(" \"${{{}:?}}\"", name);
    exported += fmt::format(" {}", name);
    passed += fmt::format(" -E \"{0}=${0}\"", name);
  }
};

}  // namespace

std::string linux_steps(const Drill& drill) {
  const long length_s = std::lround(drill.fault_s());
  const failure::EffectTraits does = traits(drill.effect);
  ShellVariables variables;
  std::string checks, drop, signal, undo;
  if (!does.cuts) {
    variables.add("PID", "the server's process ID");
    checks += "test \"$PID\" -gt 1; kill -0 \"$PID\"\n";  // 0 and -1 stand for many processes.
    signal = fmt::format("kill -{} \"$PID\"\n", does.pauses ? "STOP" : does.planned ? "TERM" : "KILL");
  }
  if (drill.symptom() == world::Symptom::silence) {
    variables.add(
        "PORTS",
        "its client and peer ports (comma-separated, and blocked for every process on that machine)");
    checks +=
        "nft --check \"table inet nines_drill { set ports { type inet_service; elements = { $PORTS }; }; "
        "}\"\n";
    drop = fmt::format(drop_form, length_s);
    undo += "nft delete table inet \"$table\"\n";
  }
  if (does.pauses) undo += "kill -CONT \"$PID\"\n";
  if (does.planned) undo += await_exit;
  if (does.stops) {
    variables.add("START", "its start command, such as `systemctl start NAME`");
    undo += "setsid -f sh -c \"$START\"\n";
  }
  return fmt::format(linux_form, fmt::arg("needs", analysis::listed(variables.meanings)),
                     fmt::arg("restarts", does.stops ? restarts_note : ""), fmt::arg("length", length_s),
                     fmt::arg("are_set", variables.are_set), fmt::arg("checks", checks),
                     fmt::arg("exported", variables.exported), fmt::arg("passed", variables.passed),
                     fmt::arg("key", does.cuts ? "$(echo \"$PORTS\" | tr -cd 0-9)" : "$PID"),
                     fmt::arg("place", does.cuts ? "" : same_place), fmt::arg("drop", drop),
                     fmt::arg("signal", signal), fmt::arg("undo", undo));
}

}  // namespace nines::scenarios
