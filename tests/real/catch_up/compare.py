"""Plays the recorded absences with `nines incident`, and prints a table. Exits with 4 if writes differ, or a time by more than a factor of two."""
import argparse
import dataclasses
import functools
import itertools
import pathlib
import statistics
import sys
from collections.abc import Sequence

from tests.real.catch_up.recording import LONG_S, Absence, read
from tests.real.members.compare import simulate

FACTOR = 2
STOP_S, AFTER_S = 5, 25  # The simulated time before and after an absence.
HEADER = ("| use | stream, MB | message, B | messages/s | away, s | trials | real, s | median, s | `nines`, s | ratio | writes, real and `nines` |\n"
          + "|---" * 11 + "|")


@dataclasses.dataclass(frozen=True)
class Case:
    """The short or the long absences of one cluster."""

    trials: Sequence[Absence]

    def median(self, column: str) -> float:
        return float(statistics.median(getattr(trial, column) for trial in self.trials))

    def messages(self) -> float:
        """About as many as `nines` has to simulate."""
        return self.median("messages_per_s") * (STOP_S + self.median("away_s") + AFTER_S)


def cases(path: pathlib.Path) -> list[Case]:
    return [Case(list(trials)) for _, trials in itertools.groupby(read(path), lambda trial: (trial.cluster, trial.away_s > LONG_S))]


def scenario(state_mb: float, load: str, broker: int, away_s: float) -> str:
    return "\n".join([
        "apiVersion: nines/v1", "kind: Scenario", "metadata: {name: real-nats}", "catalogs: {faults: none}",
        "topology:", "  regions: [{name: lab, zones: [a]}]",
        "  nodePools: {node: {zones: lab/*, nodes: 3, disk: {type: memory, lifetime: volume}}}",  # The recorded servers had their files in memory.
        f"cluster: {{profile: nats-2.9, brokers: 3, partitions: 1, replication: 3, state: {state_mb:.0f}MB, load: {load}}}",
        "incidents:", "  absence:", f"    length: {STOP_S + away_s + AFTER_S:.1f}s",
        f"    script: [{{at: {STOP_S}s, fault: stop, on: broker-{broker}, for: {away_s:.1f}s}}]", ""])


@functools.cache
def follower(nines: str) -> int:
    """The first leader depends only on the seed."""
    changes = simulate(nines, scenario(1, "{appends: 1/s}", 0, 1))["changes"]["rows"]
    return (int(changes[0]["broker"]) + 1) % 3


def simulated(nines: str, case: Case) -> tuple[float, str]:
    """The time from the end of the stop until the broker counts again, and whether writes succeed just before that end."""
    load = f"{{appends: {case.median('messages_per_s'):.0f}/s, size: {case.trials[0].message_bytes}B}}"
    answer = simulate(nines, scenario(case.median("stream_mb"), load, follower(nines), case.median("away_s")))
    back_s = STOP_S + round(case.median("away_s"), 1)
    returns = [change["at"] for change in answer["changes"]["rows"] if change["what"] == "broker returns"]
    writes = any(one["completed"] for one in answer["timeline"]["rows"] if back_s - 2 <= one["from"] and one["to"] <= back_s)
    return (returns[0] - back_s if returns else float("inf")), "yes" if writes else "no"


def compared(nines: str, case: Case) -> tuple[str, bool]:
    """A line of the table, and whether they agree."""
    model_s, writes = simulated(nines, case)
    first, times_s = case.trials[0], sorted(trial.caught_up_s for trial in case.trials)
    ratio, real_writes = model_s / case.median("caught_up_s"), "/".join(sorted({trial.writes for trial in case.trials}))
    cells = [first.use, f"{case.median('stream_mb'):.0f}", first.message_bytes, f"{case.median('messages_per_s'):.0f}", f"{case.median('away_s'):.0f}",
             len(times_s), f"{times_s[0]:.1f} to {times_s[-1]:.1f}" if len(times_s) > 1 else "", f"{case.median('caught_up_s'):.1f}", f"{model_s:.1f}",
             f"{ratio:.2f}", f"{real_writes}, {writes}"]
    return "| " + " | ".join(map(str, cells)) + " |", 1 / FACTOR <= ratio <= FACTOR and real_writes == writes


def main() -> None:
    parser = argparse.ArgumentParser(prog="python3 -m tests.real.catch_up.compare", description=__doc__)
    parser.add_argument("folder", type=pathlib.Path, help="holds nats.csv")
    parser.add_argument("--nines", default="build/release/nines")
    arguments = parser.parse_args()
    results = [compared(arguments.nines, case) for case in cases(arguments.folder / "nats.csv")]
    print(HEADER, *(line for line, _ in results), sep="\n")
    print(f"\n{sum(agrees for _, agrees in results)} of {len(results)} cases agree")
    if not results or not all(agrees for _, agrees in results):
        sys.exit(4)


if __name__ == "__main__":
    main()
