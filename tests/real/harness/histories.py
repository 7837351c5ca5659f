"""The recorded history of a schedule, and simulated histories of the same scenario."""
import csv
import dataclasses
import pathlib

from tests.real.harness import scenario
from tests.real.harness.intervals import Interval, contains, covered, length, length_outside
from tests.real.harness.products import Product
from tests.real.harness.scenario import Fault

NOTICE_S = 0.5  # An orderly stop takes effect so long after its signal, as in models/failure/timeline.hpp.
LONGEST_PAUSE_S = 15  # As in models/failure/standstill.hpp.
SHORTEST_LOSS_S = 1  # Shorter losses of a quorum are not matched, because a real orderly stop takes up to a second longer than NOTICE_S.


@dataclasses.dataclass
class History:
    gaps: list[list[Interval]]  # For each partition, when it took no writes.
    losses: list[list[Interval]]  # For each partition, when it had no quorum.

    def down(self) -> list[Interval]:
        return covered(gap for gaps in self.gaps for gap in gaps)

    def downtime(self) -> float:
        """The time in which some partition took no writes."""
        return length(self.down())

    def downtime_with_quorum(self) -> float:
        """The part of downtime() in which all partitions had a quorum."""
        return length_outside(self.down(), covered(loss for losses in self.losses for loss in losses))

    def partition_time_with_quorum(self) -> float:
        """The time without writes in spite of a quorum, summed over the partitions."""
        return sum(length_outside(gaps, losses) for gaps, losses in zip(self.gaps, self.losses))


@dataclasses.dataclass
class Recording:
    name: str
    facts: dict[str, str]  # The lines at the top of the CSV file.
    faults: list[Fault]  # Without the starts.
    real: History
    simulated: list[History]

    @property
    def length_s(self) -> float:
        return float(self.facts["length_s"])

    def match_losses(self) -> tuple[int, list[str]]:
        """How many losses of a quorum both sides have, and the others.

        A real one counts only if its partition took no writes in its last second. Its start is uncertain, because an orderly stop can take seconds.
        """
        both, others = 0, []
        for number, (gaps, losses, simulated) in enumerate(zip(self.real.gaps, self.real.losses, self.simulated[0].losses), 1):
            for start, end in covered(losses + simulated):
                middle = (start + end) / 2
                if end - start < SHORTEST_LOSS_S:
                    continue
                if contains(losses, middle) and contains(gaps, end - SHORTEST_LOSS_S) and contains(simulated, middle):
                    both += 1
                else:
                    others.append(f"{self.name}: partition {number} at {start:.0f} s")
        return both, others


def read_table(path: pathlib.Path) -> tuple[dict[str, str], list[dict[str, str]]]:
    """The facts at the top of a recorded file, and its rows."""
    lines = path.read_text().splitlines()
    facts = {key: value for key, _, value in (line[2:].partition(": ") for line in lines if line.startswith("#"))}
    return facts, list(csv.DictReader(line for line in lines if not line.startswith("#")))


def without_majority(members: list[int], script: list[Fault], nodes: int) -> list[Interval]:
    """When a majority of the members was hit. No zone holds a majority, so members that are cut off never have a quorum among themselves."""
    hit = [covered((f.at + (NOTICE_S if f.effect == "planned-stop" else 0), f.end) for f in script if member in f.nodes(nodes)) for member in members]
    return covered((interval for intervals in hit for interval in intervals), (len(members) + 1) // 2)


def quorum_losses(members: list[int], script: list[Fault], nodes: int) -> list[Interval]:
    """As `nines` defines them: if it takes paused members to lose the majority, only a long time counts."""
    without_pauses = without_majority(members, [fault for fault in script if fault.effect != "pause"], nodes)
    return [loss for loss in without_majority(members, script, nodes) if length([loss]) > LONGEST_PAUSE_S or covered([loss, *without_pauses], 2)]


def load(nines: str, product: Product, path: pathlib.Path, replications: int) -> Recording:
    """Reads a scenario and the gaps next to it, and simulates the scenario."""
    placement, script = scenario.read(path.read_text())
    facts, rows = read_table(path.with_suffix(".csv"))
    real = History([[] for _ in placement], [quorum_losses(members, script, product.nodes) for members in placement])
    for row in rows:
        real.gaps[int(row["partition"]) - 1].append((float(row["start_s"]), float(row["end_s"])))
    columns, length_s = ["replication", "partition", "start", "end"], float(facts["length_s"])
    result = scenario.simulate(nines, path.read_text(), {"outages": columns, "quorum_losses": columns}, "--replications", str(replications))
    simulated = [History([[] for _ in placement], [[] for _ in placement]) for _ in range(replications)]
    for table, rows_of_table in result.items():
        for replication, partition, start, end in rows_of_table:
            if start < length_s:
                (simulated[replication].gaps if table == "outages" else simulated[replication].losses)[partition].append((start, min(end, length_s)))
    return Recording(path.stem, facts, [fault for fault in script if fault.comment != scenario.START], real, simulated)
