"""The rows of the recording: one absence of a server, and how long it needed to catch up."""
import dataclasses
import pathlib

from tests.real.members.recording import read_table

LONG_S = 60  # Absences are short or long.


@dataclasses.dataclass(frozen=True)
class Absence:
    cluster: int  # The index into CLUSTERS of record.py.
    use: str  # fit: the profile's values were chosen with this row. check: they were not.
    stream_mb: float  # When the server was killed.
    message_bytes: int
    messages_per_s: float  # What the stream took while the server was away.
    away_s: float
    writes: str  # yes or no: whether a write was acknowledged just before the return.
    ready_s: float  # From the start of the process until it logs that it is ready.
    caught_up_s: float  # From the start of the process until its stream has the leader's messages.
    snapshot: str  # yes or no: whether the leader had deleted the missed part of its Raft log.
    load: float  # Of the machine, over the last minute.


COLUMNS = [field.name for field in dataclasses.fields(Absence)]


def read(path: pathlib.Path) -> list[Absence]:
    types = {field.name: field.type for field in dataclasses.fields(Absence)}
    return [Absence(**{name: types[name](cell) for name, cell in cells.items()}) for cells in read_table(path)]
