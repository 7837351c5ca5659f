"""Records the trials that share one cluster and one fault. record.py starts it with FOLDER and RIG.

It prints the servers' version when they run, and waits for a line. At its end it prints JSON for each trial.
"""
import os
import pathlib
import subprocess
import sys
import threading
import time

from tests.real.clients.libraries import build, servers
from tests.real.clients.libraries.fleet import QUIET_S, Log, fleet_of
from tests.real.clients.libraries.trial import LIMIT_S, SERVERS, Trial, as_lines, read_trials
from tests.real.clients.libraries.ways import WAYS
from tests.real.harness import network
from tests.real.harness.cluster import wait_for

FIRST_PORT = 10000
STEP_LIMIT_S = 300  # For the start of the servers, and for that of the clients.


class Probe:
    """The process that holds all clients of a rig."""

    def __init__(self, command: list[str], logs: list[Log]) -> None:
        self.logs = logs
        self.process = subprocess.Popen([*command, as_lines([[log.fleet for log in logs]])], text=True,
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.reader = threading.Thread(target=self.read, daemon=True)
        self.reader.start()

    def read(self) -> None:
        assert self.process.stdout
        for number, client, seconds, outcome in map(str.split, self.process.stdout):
            self.logs[int(number)].add(time.monotonic(), int(client), float(seconds), outcome)

    def check(self) -> None:
        if not self.reader.is_alive():
            raise RuntimeError("the probe has ended")

    def is_healthy(self) -> bool:
        self.check()
        return all(log.healthy_for(time.monotonic()) > QUIET_S for log in self.logs)

    def watch(self, fault_at: float) -> dict[int, dict[str, object]]:
        """Stops each fleet when its trial ends. Returns their summaries."""
        summaries: dict[int, dict[str, object]] = {}
        while len(summaries) < len(self.logs):
            time.sleep(1)
            self.check()
            now = time.monotonic()
            for number, log in enumerate(self.logs):
                if number not in summaries and log.has_ended(fault_at, now):
                    summaries[number] = log.summary(fault_at, now)
                    print(number, file=self.process.stdin, flush=True)
        return summaries


def play(trials: list[Trial]) -> list[dict[str, object]]:
    library = trials[0].uses
    bridge = network.Bridge(SERVERS)
    cluster = servers.CLUSTERS[library.product](bridge, library.groups)
    cluster.form()
    print(cluster.version(), flush=True)
    input()

    roles = [(trial, "requests") for trial in trials]
    roles += [(trial, "workers") for trial in trials if trial.workers]
    ways = [WAYS[trial.via](trial, port) for port, (trial, _) in enumerate(roles, FIRST_PORT)]
    logs = [Log(fleet_of(trial, role, way.open())) for (trial, role), way in zip(roles, ways)]
    probe = Probe(build.COMMANDS[library.probe], logs)
    wait_for(f"healthy clients of {trials[0].rig} (is the machine idle?)", probe.is_healthy, STEP_LIMIT_S)

    for way in ways:
        way.before_fault()
    victim = servers.choose_victim(cluster)
    servers.cause_fault(bridge, cluster, victim, trials[0].fault)
    fault_at = time.monotonic()
    for way in ways:
        way.after_fault(victim)

    rows: dict[str, dict[str, object]] = {trial.name: {"name": trial.name} for trial in trials}
    for number, summary in sorted(probe.watch(fault_at).items()):
        rows[ways[number].trial.name].update(summary)
    servers.check_states(cluster, victim, trials[0].fault)
    return list(rows.values())


def main(folder: str, rig: str) -> None:
    network.isolate(2 * STEP_LIMIT_S + 2 * LIMIT_S)
    # In a session of its own, the rig has its own share of the processors, and job control resumes no victim.
    os.setsid()
    print(as_lines(play([trial for trial in read_trials(pathlib.Path(folder)) if trial.rig == rig])), end="")


if __name__ == "__main__":
    main(*sys.argv[1:])
