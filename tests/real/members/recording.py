"""The rows of a recording: one step of a sequence, and the state of the real cluster after it."""
import csv
import dataclasses
import io
import pathlib
from collections.abc import Iterable
from typing import Any

MACHINES = 7
PROFILES = {"etcd": "etcd-3.4", "etcd-unwise": "etcd-3.4", "consul": "consul-1"}
SEQUENCES = 20
FORMER = "*"  # Follows the number of a machine whose member is the server that ran there before the disk was emptied.


@dataclasses.dataclass(frozen=True)
class Row:
    """The lists are numbers of machines, separated by spaces."""

    sequence: int  # Also the seed.
    step: int  # Step 0 starts the cluster.
    do: str  # start, or a step that README.md lists.
    machine: str
    voters: str  # Empty if no running server knows the newest configuration.
    learners: str
    leader: str
    running: str
    writes: str  # yes or no.
    refused: str  # The product's message.
    ended: str  # The errors of servers that ended by themselves.


COLUMNS = [field.name for field in dataclasses.fields(Row)]


def machines(members: str) -> list[int]:
    return sorted(int(member.rstrip(FORMER)) for member in members.split())


def as_csv(rows: Iterable[Any]) -> str:
    """Takes instances of any dataclass."""
    text = io.StringIO()
    csv.writer(text, lineterminator="\n").writerows(dataclasses.astuple(row) for row in rows)
    return text.getvalue()


def read_table(path: pathlib.Path) -> list[dict[str, str]]:
    return list(csv.DictReader(line for line in path.read_text().splitlines() if not line.startswith("#")))


def read(path: pathlib.Path) -> dict[int, list[Row]]:
    """The rows of each sequence."""
    sequences: dict[int, list[Row]] = {}
    for cells in read_table(path):
        row = Row(int(cells["sequence"]), int(cells["step"]), *(cells[column] for column in COLUMNS[2:]))
        sequences.setdefault(row.sequence, []).append(row)
    return sequences
