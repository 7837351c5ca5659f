"""Causes the faults of a schedule in a real Kafka cluster. Times are those of time.time(), as in the servers' logs."""
import dataclasses
import signal
import time

from tests.real.harness.cluster import wait_for
from tests.real.harness.network import run
from tests.real.harness.scenario import Fault
from tests.real.kafka.cluster import BROKER_PORT, FIRST_USER, Kafka
from tests.real.kafka.schedule import Episode

POLL_S = 0.05
HEALING_LIMIT_S = 150
SIGNALS = {"stop": signal.SIGKILL, "pause": signal.SIGSTOP, "planned-stop": Kafka.orderly_stop}


def block_fetches(verb: str, node: int) -> None:
    """Adds or deletes a rule that drops a node's packets to brokers. Its heartbeats and its answers still arrive."""
    if run("ip", "rule", "list", "pref", "0"):  # The rule must come before the one for local addresses.
        run("ip", "rule", "add", "pref", "2", "lookup", "local")
        run("ip", "rule", "delete", "pref", "0")
    user = FIRST_USER + node
    run("ip", "rule", verb, "pref", "1", "uidrange", f"{user}-{user}", "ipproto", "tcp", "dport", str(BROKER_PORT), "blackhole")


class Player:
    def __init__(self, cluster: Kafka) -> None:
        self.cluster = cluster
        self.played: list[tuple[Fault, int]] = []  # Each fault, and the latest active controller when it began.
        self.events: list[tuple[float, int, str]] = []  # When a node was launched or exited by itself.
        self.lags_s: list[float] = []  # How late faults began and ended.
        self.starting: set[int] = set()
        self.stopping: set[int] = set()

    def controller(self) -> int:
        return int(self.cluster.ask("controller")[0])

    def begin(self, fault: Fault) -> None:
        self.played.append((fault, self.controller()))
        for node in fault.nodes(len(self.cluster.nodes)):
            if fault.effect == "lag":
                block_fetches("add", node)
            else:  # A zone falls silent: its processes freeze now and die at the end, so that no connection closes.
                self.cluster.signal(node, signal.SIGSTOP if "/" in fault.place else SIGNALS[fault.effect])
            if fault.effect == "planned-stop":
                self.stopping.add(node)

    def end(self, fault: Fault) -> None:
        for node in fault.nodes(len(self.cluster.nodes)):
            if fault.effect == "lag":
                block_fetches("delete", node)
            elif fault.effect == "pause":
                self.cluster.signal(node, signal.SIGCONT)
            else:
                self.restart(node)

    def restart(self, node: int) -> None:
        self.cluster.signal(node, signal.SIGKILL)  # An orderly stop may not have ended yet.
        self.cluster.processes[node].wait()
        self.stopping.discard(node)
        self.events.append((time.time(), node, "launched"))
        self.cluster.start(node)
        self.starting.add(node)

    def watch(self) -> None:
        """Notes the processes that have started or exited."""
        self.starting -= {node for node in self.starting if self.cluster.started_at(node)}
        for node in [node for node in self.stopping if self.cluster.processes[node].poll() is not None]:
            self.stopping.remove(node)
            self.events.append((time.time(), node, "exited"))

    def wait_until(self, at: float) -> None:
        while (left_s := at - time.time()) > 0:
            time.sleep(min(POLL_S, left_s))
            self.watch()

    def healed(self) -> bool:
        self.watch()
        for node, process in self.cluster.processes.items():
            if process.poll() is not None:  # A supervisor would start it again.
                self.events.append((time.time(), node, "crashed"))
                self.restart(node)
        return not self.starting and self.cluster.healthy()

    def play(self, episode: Episode) -> None:
        """Returns when the cluster is healthy again."""
        self.wait_until(time.time() + episode.quiet_s)
        faults = episode.placed(self.cluster.layout, self.controller())
        origin = time.time()
        faults = [dataclasses.replace(fault, at=origin + fault.at) for fault in faults]
        steps = [(fault.at, self.begin, fault) for fault in faults] + [(fault.end, self.end, fault) for fault in faults]
        for at, action, fault in sorted(steps, key=lambda step: step[0]):
            self.wait_until(at)
            action(fault)
            self.lags_s.append(time.time() - at)
        wait_for("all replicas to be in sync", self.healed, HEALING_LIMIT_S)
