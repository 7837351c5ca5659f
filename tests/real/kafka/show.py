"""Prints a recording episode by episode. Times count from the first fault of each episode."""
import argparse
import collections
import itertools
import math
import pathlib
from collections.abc import Iterator

from tests.real.harness.histories import read_table

Rows = list[dict[str, str]]
SLOW_COMMIT_S = 0.5  # The client sees a commit up to 0.2 s late.
SAME_GAP_S = 0.4  # Gaps of several partitions share a line if their ends are so close.


def episodes(faults: Rows) -> list[float]:
    """The time of the first fault of each episode. The faults of an episode overlap."""
    starts, end = [], 0.0
    for fault in faults:
        if float(fault["at_s"]) > end:
            starts.append(float(fault["at_s"]))
        end = max(end, float(fault["at_s"]) + float(fault["duration_s"]))
    return starts


def late(row: dict[str, str]) -> str:
    delay_s = float(row["committed_s"] or 0) - float(row["at_s"])
    return f" (committed {delay_s:.1f} s later)" if delay_s > SLOW_COMMIT_S else ""


def gap_lines(gaps: Rows) -> Iterator[tuple[float, str]]:
    while gaps:
        first = gaps[0]
        same = [gap for gap in gaps if gap["probe"] == first["probe"]
                and all(abs(float(gap[key]) - float(first[key])) < SAME_GAP_S for key in ("start_s", "end_s"))]
        gaps = [gap for gap in gaps if gap not in same]
        length_s = float(first["end_s"]) - float(first["start_s"])
        yield float(first["start_s"]), f"gap of {length_s:.1f} s for {first['probe']} {' '.join(sorted(gap['partition'] for gap in same))}"


def partition_lines(rows: Rows) -> Iterator[tuple[float, str]]:
    for at, group in itertools.groupby(rows, lambda row: row["at_s"]):
        same = list(group)
        states = ["/".join(row[key].replace(" ", "") or "-" for key in ("leader", "isr", "eligible")) for row in same]
        yield float(at), "leader/ISR/eligible " + " ".join(f"{row['partition']}:{state}" for row, state in zip(same, states)) + late(same[0])


def lines(tables: dict[str, Rows]) -> Iterator[tuple[float, str]]:
    for row in tables["faults"]:
        yield float(row["at_s"]), f"FAULT {row['effect']} of {row['place']} for {row['duration_s']} s ({row['case']}; active controller {row['controller']})"
    yield from ((float(row["at_s"]), f"node {row['node']} {row['event']}{late(row)}") for row in tables["nodes"])
    yield from partition_lines(tables["partitions"])
    yield from gap_lines(tables["gaps"])
    lost = collections.Counter((round(float(row["acknowledged_s"]), 1), row["probe"]) for row in tables["lost"])
    yield from ((at, f"lost records of {probe}: {count}") for (at, probe), count in lost.items())


def main() -> None:
    parser = argparse.ArgumentParser(prog="python3 -m tests.real.kafka.show", description=__doc__)
    parser.add_argument("folder", type=pathlib.Path, help="a recording, such as tests/real/kafka/recorded/apart-1")
    folder = parser.parse_args().folder
    if not (folder / "faults.csv").is_file():
        parser.error(f"{folder} holds no recording")
    tables = {name: read_table(folder / f"{name}.csv")[1] for name in ("faults", "nodes", "partitions", "gaps", "lost")}
    found = sorted(lines(tables), key=lambda line: line[0])
    for start, end in itertools.pairwise([0, *episodes(tables["faults"]), math.inf]):
        print(f"at {start:.2f} s", *[f"{at - start:7.2f}  {text}" for at, text in found if start - SAME_GAP_S <= at < end - SAME_GAP_S], "", sep="\n")


if __name__ == "__main__":
    main()
