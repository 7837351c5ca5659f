"""What real clusters of all products share: their processes and logs. A product is a subclass of Cluster."""
import datetime
import os
import re
import shutil
import subprocess
import tempfile
import time
from collections.abc import Callable, Sequence
from typing import ClassVar, TypeVar

from tests.real.harness.network import FOLDER, Hosts
from tests.real.harness.writer import Session

T = TypeVar("T")
ZONES = "abc"  # Node n is in zone n modulo 3, as in `nines`.
STAMP = re.compile(r"(\d{4})[-/](\d\d)[-/](\d\d)[T ](\d\d:\d\d:\d\d\.\d+)")

Placement = list[list[int]]  # For each group, the nodes of its replicas, the leader first.


def logged_at(line: str) -> float | None:
    """The time of a line of a log in UTC, as time.time() counts it."""
    found = STAMP.search(line)
    return datetime.datetime.fromisoformat(f"{found[1]}-{found[2]}-{found[3]}T{found[4]}+00:00").timestamp() if found else None


def wait_for(what: str, attempt: Callable[[], T | None], limit_s: float = 120) -> T:
    end = time.monotonic() + limit_s
    while time.monotonic() < end:
        if result := attempt():
            return result
        time.sleep(0.2)
    raise TimeoutError(f"waited {limit_s} s for {what}")


class Cluster:
    programs: ClassVar[Sequence[str]]  # They must be in the PATH.
    session: ClassVar[type[Session]]
    orderly_stop: ClassVar[int]  # A signal.
    started: ClassVar[str]  # A server logs this pattern when its replicas take part in their groups again.
    # Real-time priorities. A starting server needs a whole core for a while and must not delay the running ones. The harness has 5, the links have 10.
    starting_priority, running_priority = "2", "4"

    def __init__(self, network: Hosts, groups: int) -> None:
        self.network, self.nodes, self.groups = network, network.nodes, range(groups)
        self.folder = tempfile.mkdtemp(dir=FOLDER)
        self.processes: dict[int, subprocess.Popen[bytes]] = {}
        self.read = dict.fromkeys(self.nodes, 0)  # How much of each log was read.

    def command(self, node: int) -> list[str]:
        raise NotImplementedError

    def version(self) -> str:
        raise NotImplementedError

    def create_groups(self) -> None:
        """Is called once, after all servers have started."""

    def placement(self) -> Placement | None:
        """Asks the servers. Returns None unless every group has a leader and all replicas follow it."""
        raise NotImplementedError

    def form(self) -> Placement:
        for node in self.nodes:
            self.start(node)
        for node in self.nodes:
            wait_for(f"the start of node {node}", lambda: self.started_at(node))
        self.create_groups()
        return self.settled()

    def settled(self) -> Placement:
        return wait_for("the leaders", self.placement)

    def launcher(self) -> list[str]:
        """The command that sets the priority of a starting server."""
        return ["chrt", "-r", self.starting_priority]

    def raise_priority(self, node: int) -> None:
        subprocess.run(["chrt", "--all-tasks", "-r", "-p", self.running_priority, str(self.processes[node].pid)], stderr=subprocess.DEVNULL)

    def start(self, node: int) -> None:
        self.new_lines(node)
        with open(self.log(node), "ab") as log:
            command = self.network.inside(node, [*self.launcher(), "env", "TZ=UTC", "GOMAXPROCS=1", *self.command(node)])
            self.processes[node] = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, cwd=self.folder)

    def started_at(self, node: int) -> float | None:
        """If the log shows that the start has ended, raises the server's priority and returns the time of that line."""
        for line in self.new_lines(node):
            if re.search(self.started, line):
                self.raise_priority(node)
                return logged_at(line)
        return None

    def signal(self, node: int, which: int) -> None:
        self.processes[node].send_signal(which)

    def log(self, node: int) -> str:
        return f"{self.folder}/{node}.log"

    def new_lines(self, node: int) -> list[str]:
        if not os.path.exists(self.log(node)):
            return []
        with open(self.log(node), "rb") as log:
            log.seek(self.read[node])
            text = log.read()
        text = text[:text.rfind(b"\n") + 1]
        self.read[node] += len(text)
        return text.decode("utf8", "replace").splitlines()

    def close(self) -> None:
        for process in self.processes.values():
            process.kill()
            process.wait()
        shutil.rmtree(self.folder, ignore_errors=True)
