"""Stops all replicas of one partition in turn, truncates logs as a power loss does, and starts them again. It needs root. See README.md."""
import argparse
import dataclasses
import itertools
import os
import pathlib
import signal
import struct
import time
from collections.abc import Iterator, Sequence

from tests.real.harness.cluster import wait_for
from tests.real.harness.histories import read_table
from tests.real.harness.record import header
from tests.real.kafka import cluster, metadata
from tests.real.kafka.cluster import Kafka, Layout
from tests.real.kafka.record import Row, write_table

LAYOUT = Layout([0, 1, 2], [3])  # The replicas are in this order, so broker 0 leads first.
RECORDS = 5  # So many writes are tried after each step. Those before the first step count as flushed.
SETTLE_S = 3  # For a follower to catch up, and for the preferred leader to return.
PATIENCE_S = 3  # A change of the leader can stall writes for 1.4 s.
LIMIT_S = 300
NICE = -8  # No times are measured.
COLUMNS = "sequence,min_isr,unclean_election,eligible_replicas,step,action,brokers,elected,leader,isr,eligible,last_known,writable,acknowledged,missing"


@dataclasses.dataclass(frozen=True)
class Plan:
    min_isr: int
    unclean_election: str  # "on" or "off", as the next one.
    eligible_replicas: str
    steps: str  # Actions and their brokers. Writes are tried after every step; `write` does nothing else.


PLANS = [
    # The last leader loses its tail and returns first. An eligible replica has all records.
    Plan(2, "off", "on", "stop 2; stop 1; kill 0; truncate 0; start 0; start 2; start 1"),
    Plan(2, "off", "off", "stop 2; stop 1; kill 0; truncate 0; start 2; start 1; start 0"),
    Plan(2, "on", "on", "stop 2; stop 1; kill 0; truncate 0; start 2; start 1; start 0"),
    # No start is clean, and only the last leader has lost its tail. Then the same for the other two.
    Plan(2, "off", "on", "kill 2; kill 1; kill 0; truncate 0; start 0; start 1; start 2"),
    Plan(2, "off", "on", "kill 0; kill 1; kill 2; truncate 0 1; start 1; start 0; start 2"),
    # An eligible replica never returns.
    Plan(2, "off", "on", "stop 0; kill 1; kill 2; truncate 2; start 2; start 0"),
    # With a minimum of 1, only the last leader has all records.
    Plan(1, "off", "on", "stop 1; stop 2; kill 0; truncate 0; start 1; start 2; start 0"),
    Plan(1, "on", "off", "stop 0; stop 1; stop 2; start 0; start 2; start 1"),
    # With a minimum of 3, every replica is eligible.
    Plan(3, "off", "on", "write; stop 1; kill 0; kill 2; truncate 0 2; start 2; start 0; start 1"),
    # All lose power at once.
    Plan(2, "off", "on", "write; kill 0 1 2; truncate 0 1 2; start 2; start 1; start 0"),
    # The last leader never returns, and another eligible replica is clean. Then the same without eligible replicas.
    Plan(2, "off", "on", "stop 0; stop 1; kill 2; start 0; start 1"),
    Plan(2, "off", "off", "stop 0; stop 1; kill 2; start 0; start 1"),
]


def truncate(segment: pathlib.Path) -> None:
    """Keeps the first RECORDS batches. A batch begins with its offset and the length of its remainder."""
    content, end, prefix = segment.read_bytes(), 0, struct.Struct(">qi")
    for _ in range(RECORDS):
        end += prefix.size + prefix.unpack_from(content, end)[1]
    os.truncate(segment, end)


def changes(kafka: Kafka) -> list[metadata.Partition | metadata.NodeEvent]:
    return [change for _, _, change in metadata.changes(kafka.metadata_log(LAYOUT.controllers[0]))]


def fenced(kafka: Kafka, node: int) -> bool:
    return [change.what for change in changes(kafka) if isinstance(change, metadata.NodeEvent) and change.node == node][-1] == "fenced"


def act(kafka: Kafka, action: str, nodes: Sequence[int]) -> None:
    """Returns when the controller has fenced or unfenced the brokers, and the partition has settled."""
    for node in nodes:
        if action == "truncate":
            truncate(next(pathlib.Path(kafka.data(node), "probe-0").glob("*.log")))
        elif action == "start":
            kafka.start(node)
        else:
            kafka.signal(node, signal.SIGKILL if action == "kill" else kafka.orderly_stop)
    for node in nodes:
        if action == "start":
            wait_for(f"the start of broker {node}", lambda: kafka.started_at(node))
        else:
            kafka.processes[node].wait()
            wait_for(f"the fencing of broker {node}", lambda: fenced(kafka, node))
    time.sleep({"start": SETTLE_S, "truncate": 0}.get(action, 0.5))


def states(kafka: Kafka) -> list[metadata.Partition]:
    return [change for change in changes(kafka) if isinstance(change, metadata.Partition)]


def write(kafka: Kafka) -> bool:
    """Writes RECORDS records with acks=all, or none if the partition refuses them for PATIENCE_S."""
    for _ in range(RECORDS):
        try:
            wait_for("a write", lambda: kafka.ask("write", "all") == ["true"], PATIENCE_S)
        except TimeoutError:
            return False
    return True


def observe(kafka: Kafka, history: Sequence[metadata.Partition]) -> Row:
    """The columns from `elected` on. `history` holds the state before the step, and all later ones."""
    elected = [state.leader for before, state in itertools.pairwise(history) if state.leader not in (before.leader, metadata.NO_LEADER)]
    writable = history[-1].leader != metadata.NO_LEADER and write(kafka)
    # Below the minimum, the high watermark may hide records that still exist.
    missing = len(kafka.ask("missing", 0)) if writable else ""
    return [metadata.words(elected), *history[-1].cells(), "yes" if writable else "no", kafka.ask("acknowledged")[0], missing]


def play(kafka: Kafka, plan: Plan) -> Iterator[Row]:
    kafka.boot(f"eligible.leader.replicas.version={int(plan.eligible_replicas == 'on')}")
    kafka.ask("create", 1, "0,1,2", f"min.insync.replicas={plan.min_isr}", f"unclean.leader.election.enable={plan.unclean_election == 'on'}")
    wait_for("the topic", kafka.healthy)
    yield [0, "create", metadata.words(LAYOUT.brokers), *observe(kafka, states(kafka))]
    for number, (action, *nodes) in enumerate(map(str.split, plan.steps.split(";")), 1):
        before = len(states(kafka)) - 1
        act(kafka, action, [int(node) for node in nodes])
        yield [number, action, " ".join(nodes), *observe(kafka, states(kafka)[before:])]


def main() -> None:
    parser = argparse.ArgumentParser(prog="python3 -m tests.real.kafka.sequences", description=__doc__)
    parser.add_argument("--only", type=int, nargs="+", choices=range(1, len(PLANS) + 1), help="record only these sequences, and keep the others in the file")
    cluster.add_options(parser)
    arguments = parser.parse_args()
    cluster.prepare(parser, arguments, LIMIT_S * len(PLANS))
    began, path = time.time(), pathlib.Path(arguments.out, "sequences.csv")
    kept = read_table(path)[1] if arguments.only and path.exists() else []
    rows: list[Row] = [list(row.values()) for row in kept if int(row["sequence"]) not in arguments.only]
    for number in arguments.only or range(1, len(PLANS) + 1):
        plan = PLANS[number - 1]
        print(f"{number:2}  {plan.steps}", flush=True)
        with cluster.opened(LAYOUT, arguments.jars, arguments.logs and f"{arguments.logs}/{number}", NICE) as kafka:
            rows += [[number, plan.min_isr, plan.unclean_election, plan.eligible_replicas, *row] for row in play(kafka, plan)]
            write_table(str(path), header(kafka.version(), began) + COLUMNS, sorted(rows, key=lambda row: int(str(row[0]))))


if __name__ == "__main__":
    main()
