"""Plays the recorded sequences with `nines incident`, and compares the state after each step. Exits with 4 if they differ."""
import argparse
import dataclasses
import json
import pathlib
import subprocess
import sys
import tempfile
from collections.abc import Container, Sequence
from typing import Any

from tests.real.members.recording import MACHINES, PROFILES, SEQUENCES, Row, machines, read, read_table

QUIRKS = pathlib.Path(__file__).with_name("quirks.csv")
STEP_S = 120
JUDGED_S = 20  # Writes are judged in so many seconds before the next step.

Place = tuple[str, int, int]  # A product, a sequence and a step.


@dataclasses.dataclass(frozen=True)
class State:
    refused: bool
    voters: list[int]
    learners: list[int]
    writes: bool


def change_of(row: Row) -> str:
    """The step of a script that a row asks for, or an empty text."""
    return next((step for step in ("add-learner", "add", "remove", "promote") if row.do.startswith(step)), "")


def stop(row: Row, rows: Sequence[Row], at_s: int) -> str:
    """A start is no line of its own: it ends the stop of its machine. If a step was refused, its machine is free for the next one."""
    starts = [later.step * STEP_S for later in rows[row.step + 1:] if later.machine == row.machine and later.do.startswith(("restart", "start"))]
    ends = [row.step * STEP_S + 1] if row.refused else starts
    return f"{{at: {at_s}s, on: broker-{row.machine}, fault: stop" + (f", for: {ends[0] - at_s}s}}" if ends else "}")


def script(rows: Sequence[Row]) -> list[str]:
    lines = []
    for row in rows:
        at_s = row.step * STEP_S
        if row.do.startswith("kill"):
            lines.append(stop(row, rows, at_s))
        elif row.do in ("add-stopped", "add-learner-stopped"):
            lines.append(stop(row, rows, at_s - 1))
        elif row.do == "empty":
            lines.append(f"{{at: {at_s}s, on: broker-{row.machine}, fault: replace, for: 1s}}")
        if change_of(row):
            lines.append(f"{{at: {at_s}s, on: broker-{row.machine}, do: {change_of(row)}}}")
    return lines


def scenario(product: str, rows: Sequence[Row]) -> str:
    return "\n".join([
        "apiVersion: nines/v1", "kind: Scenario", f"metadata: {{name: real-{product}-{rows[0].sequence}}}", "catalogs: {faults: none}",
        "topology:", "  regions: [{name: lab, zones: [a]}]", f"  nodePools: {{node: {{zones: lab/*, nodes: {MACHINES}}}}}",
        f"cluster: {{profile: {PROFILES[product]}, brokers: {MACHINES}, partitions: 1, replication: {len(machines(rows[0].voters))}, "
        "state: 1MiB, load: {appends: 5/s}}",
        *(["operations: {memberReplacement: {by: nobody}}"] if product.startswith("etcd") else []),
        "incidents:", "  sequence:", f"    length: {len(rows) * STEP_S}s", "    script:", *(f"      - {line}" for line in script(rows)), ""])


def simulate(nines: str, text: str) -> Any:
    with tempfile.TemporaryDirectory() as folder:
        path = pathlib.Path(folder, "sequence.yaml")
        path.write_text(text)
        return json.loads(subprocess.run([nines, "incident", path, "--quiet", "--format", "json"], check=True, stdout=subprocess.PIPE).stdout)


def failures(row: Any) -> float:
    """The commands that did not succeed, in a row of an incident's outcome or timeline."""
    return float(sum(n for key, n in row.items() if key.startswith(("rejected_", "failed", "timed_out"))))


def simulated(answer: Any, row: Row) -> State:
    """The simulated state just before the next step."""
    begin, end = row.step * STEP_S, (row.step + 1) * STEP_S
    members = [change for change in answer["members"]["rows"] if change["at"] < end - 0.001][-1]
    asked = begin, change_of(row), row.machine
    steps = [step for step in answer["member_steps"]["rows"] if (round(step["at"]), step["do"], str(int(step["broker"]))) == asked]
    intervals = [one for one in answer["timeline"]["rows"] if end - JUDGED_S <= one["from"] and one["to"] <= end]
    if not intervals or (not steps and change_of(row)):
        raise ValueError(f"the answer says nothing about {row}")
    return State(any(step["refused"] for step in steps), machines(members["voters"] or ""), machines(members["learners"] or ""),
                 any(one["completed"] for one in intervals))


def deviation(row: Row, model: State) -> str:
    """Empty if they agree. Members are compared only if a real server knew them."""
    real = State(bool(row.refused), machines(row.voters), machines(row.learners), row.writes == "yes")
    names = ["refused", "writes", *(["voters", "learners"] if row.voters else [])]
    return "; ".join(f"{name}: real {getattr(real, name)}, nines {getattr(model, name)}" for name in names if getattr(real, name) != getattr(model, name))


def read_quirks(path: pathlib.Path, *, only_recorded: bool = False) -> dict[Place, str]:
    """A step such as 4-7 stands for a range, because a quirk can outlast its step. Some quirks depend on chance, and the recordings lack them."""
    quirks = {}
    for cells in read_table(path):
        first, _, last = cells["step"].partition("-")
        if not cells["reason"]:
            raise ValueError(f"{path}: {cells} needs a reason")
        if only_recorded and cells["recorded"] != "yes":
            continue
        quirks.update({(cells["product"], int(cells["sequence"]), step): cells["reason"] for step in range(int(first), int(last or first) + 1)})
    return quirks


def compare(nines: str, folder: pathlib.Path, sample: Container[int] = range(SEQUENCES + 1)) -> dict[Place, str]:
    """For each step of the sequences in `sample`, its deviation or an empty text."""
    deviations = {}
    for product in PROFILES:
        path = folder / f"{product}.csv"
        for sequence, rows in read(path).items() if path.exists() else []:
            if sequence not in sample:
                continue
            answer = simulate(nines, scenario(product, rows))
            for row in rows:
                found = deviation(row, simulated(answer, row))
                deviations[product, sequence, row.step] = found and f"after {row.do} {row.machine}: {found}"
    return deviations


def report(deviations: dict[Place, str], quirks: dict[Place, str]) -> bool:
    """Prints the deviations. Returns whether steps were compared and each deviation is a named quirk."""
    for place, found in deviations.items():
        if found:
            print("{} sequence {} step {},".format(*place), found, f"(quirk: {quirks[place]})" if place in quirks else "")
    for product in PROFILES:
        if steps := [found for place, found in deviations.items() if place[0] == product and place[2] > 0]:
            print(f"{product}: {steps.count('')} of {len(steps)} steps agree")
    return bool(deviations) and all(place in quirks for place, found in deviations.items() if found)


def main() -> None:
    parser = argparse.ArgumentParser(prog="python3 -m tests.real.members.compare", description=__doc__)
    parser.add_argument("folder", type=pathlib.Path, help="holds one or more of etcd.csv, etcd-unwise.csv and consul.csv")
    parser.add_argument("--nines", default="build/release/nines")
    parser.add_argument("--scenario", nargs=2, metavar=("PRODUCT", "SEQUENCE"), help="only print the scenario of this sequence")
    arguments = parser.parse_args()
    if arguments.scenario:
        product, sequence = arguments.scenario
        print(scenario(product, read(arguments.folder / f"{product}.csv")[int(sequence)]), end="")
    elif not report(compare(arguments.nines, arguments.folder), read_quirks(QUIRKS)):
        sys.exit(4)


if __name__ == "__main__":
    main()
