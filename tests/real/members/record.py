"""Plays drawn sequences of kills, emptied disks and changes of members on real clusters. It needs root. See README.md."""
import argparse
import concurrent.futures
import contextlib
import dataclasses
import os
import pathlib
import random
import shutil
import subprocess
import sys
import time
from collections.abc import Iterator

from tests.real.harness import network
from tests.real.harness.cluster import wait_for
from tests.real.harness.record import PRIORITY, header
from tests.real.members.recording import COLUMNS, MACHINES, SEQUENCES, Row, as_csv, machines
from tests.real.members.servers import PRODUCTS, Changing

WEIGHTS = {"kill": 6, "restart": 8, "empty": 2, "remove": 3, "add": 4, "add-learner": 4, "promote": 5,
           "add-stopped": 3, "add-learner-stopped": 2, "start-late": 8, "kill-learner": 20, "promote-stopped": 20,
           "remove-live": 8, "remove-stopped": 8, "restart-removed": 20}
LIMIT_S = 1800  # For one sequence.
AT_ONCE = {"etcd": 7, "etcd-unwise": 10, "consul": 20}  # An etcd member reserves 128 MB of memory for its log.


@dataclasses.dataclass(frozen=True)
class State:
    voters: str
    learners: str
    leader: str
    running: str
    writes: str


class Experiment:
    """One cluster, and what its operator knows."""

    def __init__(self, cluster: Changing) -> None:
        self.cluster = cluster
        self.killed: set[int] = set()
        self.removed: set[int] = set()
        self.unstarted: set[int] = set()  # Added, and never started.
        self.retired: set[int] = set()  # Removed, and not started since. They still have their data.
        self.members: set[int] = set()  # As last seen, as are the next two.
        self.learners: set[int] = set()
        self.index = 0  # Of the leader's log. A server with a shorter log may have missed a change.

    def observe(self) -> State:
        writes, views = self.cluster.writes(), self.cluster.views()
        known = [node for node, view in views.items() if view.leads or view.index >= self.index]
        voters, learners, leader = "", "", ""
        if known:
            best = max(known, key=lambda node: (views[node].leads, views[node].index))
            voters, learners = " ".join(sorted(views[best].voters)), " ".join(sorted(views[best].learners))
            self.members, self.learners = set(machines(f"{voters} {learners}")), set(machines(learners))
            if views[best].leads:
                leader, self.index = str(best), views[best].index
        return State(voters, learners, leader, " ".join(map(str, self.cluster.running())), "yes" if writes else "no")

    def settled(self) -> State:
        """Waits, and then observes until it sees the same twice."""
        time.sleep(self.cluster.settling_s)
        before, now = None, self.observe()
        while now != before:
            time.sleep(2)
            before, now = now, self.observe()
        return now

    def draw(self, dice: random.Random) -> tuple[str, int]:
        """Draws a kind of step by its weight, and then one of the machines to which it applies. The likely outcome plays no part."""
        running = set(self.cluster.running())
        spare = set(self.cluster.nodes) - self.members - running - self.killed - self.unstarted
        voters = self.members - self.learners
        targets = {"kill": running & self.members, "restart": self.killed - self.removed, "empty": running & self.members,
                   "remove": self.members - self.removed, "add": spare, "add-learner": spare, "promote": self.learners,
                   "add-stopped": spare, "add-learner-stopped": spare, "start-late": self.unstarted & self.members if running & voters else set(),
                   "kill-learner": self.learners & running, "promote-stopped": self.learners - running,
                   "remove-live": voters & running if voters - running else set(), "remove-stopped": self.members - running,
                   "restart-removed": self.retired}
        kinds = [kind for kind in self.cluster.steps if targets[kind]]
        kind = dice.choices(kinds, [WEIGHTS[kind] for kind in kinds])[0]
        return kind, dice.choice(sorted(targets[kind]))

    def do(self, kind: str, node: int) -> str:
        refused: str = getattr(self.cluster, kind.replace("-", "_"))(node)
        if not refused:
            self.note(kind, node)
        return refused

    def note(self, kind: str, node: int) -> None:
        removes = kind.startswith("remove")
        self.removed = self.removed | {node} if removes else self.removed - {node}
        self.retired = self.retired | ({node} - self.unstarted) if removes else self.retired - {node}
        if kind.startswith("kill"):
            self.killed.add(node)
        elif kind.startswith("restart"):
            self.killed.discard(node)
        elif kind in ("add-stopped", "add-learner-stopped"):
            self.unstarted.add(node)
        elif kind == "start-late":
            self.unstarted.remove(node)

    def play(self, seed: int) -> Iterator[Row]:
        for node in self.cluster.first_voters:
            self.cluster.start(node)
        wait_for("the first voters", lambda: (state := self.observe()).writes == "yes" and state.voters == state.running)
        for _ in range(self.cluster.first_writes):
            self.cluster.write(0)
        dice = random.Random(f"{self.cluster.name} {seed}")
        kind, machine, refused = "start", "", ""
        for step in range(dice.randint(6, 9) + 1):
            if step:
                kind, node = self.draw(dice)
                machine, refused = str(node), self.do(kind, node)
            state = self.settled()
            yield Row(seed, step, kind, machine, refused=refused, ended="; ".join(self.cluster.errors()), **dataclasses.asdict(state))


def play(product: str, seed: int, logs: pathlib.Path | None) -> None:
    """Prints the rows of one sequence."""
    network.isolate(LIMIT_S)
    os.sched_setscheduler(0, os.SCHED_RR, os.sched_param(PRIORITY))
    sizes = PRODUCTS[product].sizes
    with contextlib.closing(PRODUCTS[product](network.Loopback(MACHINES), sizes[seed % len(sizes)])) as cluster:
        try:
            for row in Experiment(cluster).play(seed):
                print(as_csv([row]), end="", flush=True)
                print(product, as_csv([row]), end="", file=sys.stderr, flush=True)
        finally:
            for log in pathlib.Path(cluster.folder).glob("*.log") if logs else []:
                shutil.copy(log, f"{logs}/{product}-{seed}-{log.name}")


def record(product: str, out: pathlib.Path, logs: pathlib.Path | None) -> None:
    """Each sequence runs in a process of its own, and so in its own network."""
    def rows(seed: int) -> str:
        time.sleep(seed % AT_ONCE[product])  # Starts are spread, because they need the most CPU.
        command = [sys.executable, "-m", "tests.real.members.record", product, "--seed", str(seed), *(["--logs", str(logs)] if logs else [])]
        return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout

    began = time.time()
    with concurrent.futures.ThreadPoolExecutor(AT_ONCE[product]) as pool:
        text = "".join(pool.map(rows, range(1, SEQUENCES + 1)))
    (out / f"{product}.csv").write_text(header(PRODUCTS[product].release(), began) + ",".join(COLUMNS) + "\n" + text)


def main() -> None:
    parser = argparse.ArgumentParser(prog="python3 -m tests.real.members.record", description=__doc__)
    parser.add_argument("product", choices=PRODUCTS)
    parser.add_argument("--seed", type=int, help="play only this sequence, and print its rows")
    parser.add_argument("--out", type=pathlib.Path, default=".", help="the folder for the recording")
    parser.add_argument("--logs", type=pathlib.Path, help="a folder for the servers' logs")
    arguments = parser.parse_args()
    network.skip_without(PRODUCTS[arguments.product].programs)
    for folder in arguments.out, arguments.logs or arguments.out:
        folder.mkdir(parents=True, exist_ok=True)
    if arguments.seed is None:
        record(arguments.product, arguments.out, arguments.logs)
    else:
        play(arguments.product, arguments.seed, arguments.logs)


if __name__ == "__main__":
    main()
