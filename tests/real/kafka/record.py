"""Records a real Kafka cluster under a drawn schedule of faults. It needs root. See README.md."""
import argparse
import bisect
import collections
import os
import pathlib
import re
import time
from collections.abc import Iterable, Sequence

from tests.real.harness.cluster import logged_at, wait_for
from tests.real.harness.intervals import Interval, covered
from tests.real.harness.record import header
from tests.real.harness.samples import quantile
from tests.real.kafka import cluster, metadata, schedule
from tests.real.kafka.cluster import BROKER_PORT, CONTROLLER_PORT, IMBALANCE_CHECK_S, LAYOUTS, Kafka
from tests.real.kafka.player import Player

PARTITIONS, MIN_ISR = 6, 2
WARM_UP_S, COOL_DOWN_S = 5, 5
FORMING_LIMIT_S, FAULT_LIMIT_S = 400, 90
# The steps of a start that only a server's own log shows.
MILESTONES = {"voting": rf"Awaiting socket connections on .*:{CONTROLLER_PORT}", "ready": r"Incarnation \S+ of broker .* is now STARTING",
              "fetching": r"initializing BrokerRegistrationTracker", "serving": rf"Awaiting socket connections on .*:{BROKER_PORT}"}

Row = Sequence[object]


class Tables:
    """Turns what the player, the client and the logs saw into rows. Times count from `origin`."""

    def __init__(self, player: Player, origin: float) -> None:
        self.player, self.kafka, self.origin = player, player.cluster, origin
        self.reports: dict[str, list[list[str]]] = collections.defaultdict(list)
        for kind, *words in map(str.split, self.kafka.ask("stop-probes")):
            self.reports[kind].append(words)
        self.commits = [(int(offset), int(at_ms) / 1000) for offset, at_ms in self.reports["committed"]]
        self.changes = list(metadata.changes(self.kafka.metadata_log(player.controller())))

    def since(self, at: float) -> float:
        return max(0.0, at - self.origin)

    def committed(self, offset: int) -> float:
        """When the client first saw the high watermark of the metadata log beyond an offset."""
        index = bisect.bisect_right(self.commits, offset, key=lambda commit: commit[0])
        return self.since(self.commits[index][1] if index < len(self.commits) else time.time())

    def faults(self) -> list[Row]:
        return [(self.since(fault.at), fault.effect, fault.place, fault.duration, active, fault.comment) for fault, active in self.player.played]

    def gaps(self) -> list[Row]:
        found: dict[tuple[str, int], list[Interval]] = collections.defaultdict(list)
        for probe, partition, start_ms, end_ms in self.reports["gap"]:
            found[probe, int(partition) + 1].append((self.since(int(start_ms) / 1000), self.since(int(end_ms) / 1000)))
        return sorted((start, end, probe, partition or "") for (probe, partition), gaps in found.items() for start, end in covered(gaps) if start > 0)

    def partitions(self) -> list[Row]:
        states = [(self.since(at), self.committed(offset), state) for offset, at, state in self.changes if isinstance(state, metadata.Partition)]
        first = {state.number: (0.0, 0.0, state) for at, _, state in states if at == 0}
        return [(at, committed, state.number, metadata.words(state.replicas), *state.cells())
                for at, committed, state in [*first.values(), *[row for row in states if row[0] > 0]]]

    def nodes(self) -> list[Row]:
        logged = [(logged_at(line) or 0, node, what) for node in self.kafka.nodes for line in pathlib.Path(self.kafka.log(node)).read_text().splitlines()
                  for what, pattern in MILESTONES.items() if re.search(pattern, line)]
        rows = [(self.since(at), "", node, what) for at, node, what in self.player.events + logged]
        rows += [(self.since(at), self.committed(offset), event.node, event.what)
                 for offset, at, event in self.changes if isinstance(event, metadata.NodeEvent)]
        first = [(0.0, 0.0, node, what) for at, _, node, what in rows if at == 0 and what == "active-controller"][-1:]
        return first + sorted((row for row in rows if row[0] > 0), key=lambda row: row[0])

    def lost(self) -> list[Row]:
        lines = [line for partition in range(PARTITIONS) for line in self.kafka.ask("missing", partition)]
        return sorted((self.since(int(at_ms) / 1000), probe, int(partition) + 1) for probe, partition, at_ms in map(str.split, lines))

    def facts(self) -> dict[str, object]:
        lags_ms = sorted(int(lag) for lag, in self.reports["lag"])
        return {"length_s": f"{self.since(time.time()):.1f}", "writes": self.kafka.ask("acknowledged")[0],
                "client_lag_p99_ms": f"{quantile(lags_ms, 0.99):.0f}", "client_lag_max_ms": lags_ms[-1],
                "fault_lag_max_ms": f"{1000 * max(self.player.lags_s):.0f}"}


def write_table(path: str, head: str, rows: Iterable[Row]) -> None:
    lines = [",".join(f"{cell:.2f}" if isinstance(cell, float) else str(cell) for cell in row) for row in rows]
    pathlib.Path(path).write_text("\n".join([head, *lines]) + "\n")


def save(tables: Tables, arguments: argparse.Namespace) -> None:
    folder = os.path.join(arguments.out, f"{arguments.layout}-{arguments.seed}")
    os.makedirs(folder, exist_ok=True)
    layout = tables.kafka.layout
    settings = {"brokers": metadata.words(layout.brokers), "controllers": metadata.words(layout.controllers), "min.insync.replicas": MIN_ISR,
                "leader.imbalance.check.interval.seconds": IMBALANCE_CHECK_S}
    top = header(tables.kafka.version(), tables.origin, **settings, **tables.facts())
    write_table(f"{folder}/faults.csv", top + "at_s,effect,place,duration_s,controller,case", tables.faults())
    write_table(f"{folder}/gaps.csv", "start_s,end_s,probe,partition", tables.gaps())
    write_table(f"{folder}/partitions.csv", "at_s,committed_s,partition,replicas,leader,isr,eligible,last_known", tables.partitions())
    write_table(f"{folder}/nodes.csv", "at_s,committed_s,node,event", tables.nodes())
    write_table(f"{folder}/lost.csv", "acknowledged_s,probe,partition", tables.lost())


def record(kafka: Kafka, episodes: Sequence[schedule.Episode], arguments: argparse.Namespace) -> None:
    kafka.own_users = any(fault.effect == "lag" for episode in episodes for fault in episode.faults)
    kafka.boot()
    kafka.ask("create", PARTITIONS, "drawn", f"min.insync.replicas={MIN_ISR}")
    wait_for("the topic", kafka.healthy)
    kafka.ask("start-probes")
    time.sleep(WARM_UP_S)
    player, origin = Player(kafka), time.time()
    try:
        for episode in episodes:
            print(f"{time.time() - origin:5.0f} s  {episode.faults[0].comment}", flush=True)
            player.play(episode)
        time.sleep(COOL_DOWN_S)
    finally:  # A cluster that does not heal is a finding, too.
        save(Tables(player, origin), arguments)


def main() -> None:
    parser = argparse.ArgumentParser(prog="python3 -m tests.real.kafka.record", description=__doc__)
    parser.add_argument("--layout", choices=LAYOUTS, required=True)
    parser.add_argument("--seed", type=int, required=True, help="draw the schedule with this seed")
    parser.add_argument("--faults", type=int, default=35, help="the number of faults (default: 35, which plays every usual case)")
    parser.add_argument("--cases", nargs="+", choices=schedule.CASES, default=schedule.DECK, metavar="CASE", help="play only these cases of schedule.py")
    cluster.add_options(parser)
    arguments = parser.parse_args()
    if not 1 <= arguments.faults <= 300:
        parser.error("--faults must be from 1 to 300")
    cluster.prepare(parser, arguments, FORMING_LIMIT_S + FAULT_LIMIT_S * arguments.faults)
    with cluster.opened(LAYOUTS[arguments.layout], arguments.jars, arguments.logs) as kafka:
        record(kafka, schedule.draw(arguments.seed, arguments.faults, arguments.cases), arguments)


if __name__ == "__main__":
    main()
