"""Reads the changes of partitions, brokers and the active controller from the controllers' metadata log."""
import dataclasses
import json
from collections.abc import Iterable, Iterator, Sequence

NO_LEADER = -1
FIELDS = {"leader": "leader", "replicas": "replicas", "isr": "isr", "eligibleLeaderReplicas": "eligible", "lastKnownElr": "last_known"}


@dataclasses.dataclass(frozen=True)
class Partition:
    number: int  # From 1, as in `nines`.
    replicas: Sequence[int] = ()
    leader: int = NO_LEADER
    isr: Sequence[int] = ()
    eligible: Sequence[int] = ()
    last_known: Sequence[int] = ()

    def cells(self) -> list[str]:
        """The leader, the ISR, the eligible leader replicas and the last known leader, for a row of a recording."""
        return [words(nodes) for nodes in ([] if self.leader == NO_LEADER else [self.leader], sorted(self.isr), sorted(self.eligible), self.last_known)]


@dataclasses.dataclass(frozen=True)
class NodeEvent:
    node: int
    what: str


def words(nodes: Iterable[int]) -> str:
    return " ".join(map(str, nodes))


def changes(log: Iterable[str]) -> Iterator[tuple[int, float, Partition | NodeEvent]]:
    """Takes the lines of the client's command `metadata`. Yields the offset of each change, the time at which it was appended, and the change."""
    partitions: dict[int, Partition] = {}
    for line in log:
        offset, at_ms, kind, text = line.split(" ", 3)
        record = json.loads(text)
        found: list[Partition | NodeEvent] = []
        if kind in ("PartitionRecord", "PartitionChangeRecord"):
            number = record["partitionId"] + 1
            before = partitions.get(number, Partition(number))
            partitions[number] = dataclasses.replace(before, **{ours: record[key] for key, ours in FIELDS.items() if record.get(key) is not None})
            found += [partitions[number]] if partitions[number] != before else []
        elif kind == "LeaderChange":
            found.append(NodeEvent(record["leaderId"], "active-controller"))
        elif kind == "RegisterBrokerRecord":
            found.append(NodeEvent(record["brokerId"], "registered"))
        elif kind == "BrokerRegistrationChangeRecord":
            found += [NodeEvent(record["brokerId"], "fenced" if record["fenced"] > 0 else "unfenced")] if record.get("fenced") else []
            found += [NodeEvent(record["brokerId"], "shutting-down")] if record.get("inControlledShutdown") else []
        yield from ((int(offset), int(at_ms) / 1000, change) for change in found)
