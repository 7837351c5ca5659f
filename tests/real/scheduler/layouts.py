"""The cases of the scheduler's test, and the comparison of their layouts with what `nines` predicts."""
import csv
import json
import math
import pathlib
import sys
from typing import NamedTuple

sys.path.insert(0, str(pathlib.Path(__file__).parents[2] / "sim/cli"))
from advised_values import advise, nines  # noqa: E402

RECORDED = pathlib.Path(__file__).with_name("layouts.csv")


class Case(NamedTuple):
    release: str
    regions: int
    brokers: int
    spread: str  # As in a scenario: "zone" is the advice itself, "scheduler" has only a spread constraint.
    installations: int

    def name(self) -> str:
        return f"camunda-{self.release} regions={self.regions} brokers={self.brokers} spread={self.spread}"

    def replicas(self) -> int:
        return 3 if self.regions == 1 else 4


CASES = [Case("8.9", 1, 6, "zone", 20), Case("8.9", 1, 9, "zone", 20), Case("8.9", 1, 12, "zone", 20), Case("8.8", 1, 6, "zone", 20),
         Case("8.10", 1, 6, "zone", 20), Case("8.9", 2, 12, "zone", 20), Case("8.9", 1, 6, "scheduler", 100), Case("8.9", 1, 9, "scheduler", 100)]

# Stands for values that only even out the counts.
UNPINNED = """
orchestration:
  pvcStorageClassName: any-zone
  priorityClassName: ""
  topologySpreadConstraints:
    - topologyKey: topology.kubernetes.io/zone
      maxSkew: 1
      whenUnsatisfiable: DoNotSchedule
      labelSelector: {matchLabels: {app.kubernetes.io/component: zeebe-broker}}
global:
  extraManifests: []
"""


def write_values(folder: pathlib.Path, case: Case) -> list[str]:
    """Writes the advised scenario to mine.yaml. Returns the names of the files of values."""
    where = "--only zones=3 --only copies=3" if case.regions == 1 else "--regions eu-west-3 --max-loss 0s --only regions=2"
    load = f"--load {case.brokers * (10 if case.regions == 1 else 7.5):g}/s --tasks 10 --retention 1day"  # The search tries only sizes that suit the load.
    machine = "m6i.xlarge" if case.release == "8.8" else "m6g.xlarge"  # Arm is supported from 8.9 on.
    advise(folder, f"--region frankfurt {load} --machine {machine} --only disk=gp3 --profile camunda-{case.release} {where} --only brokers={case.brokers}")
    (folder / "unpinned.yaml").write_text(UNPINNED)
    return ["values.yaml"] if case.spread == "zone" else ["values.yaml", "unpinned.yaml"]


def survives_every_zone(layout: str, replicas: int) -> bool:
    """`layout` has a letter for the zone of each broker. Zeebe gives each partition to brokers with consecutive numbers."""
    partitions = [(layout + layout)[first:first + replicas] for first in range(len(layout))]
    return all(replicas - zones.count(zone) > replicas // 2 for zones in partitions for zone in zones)


def predicted_chance(folder: pathlib.Path, case: Case) -> float:
    """From the import of the same values that were installed."""
    (folder / "back.yaml").write_text(nines(folder, "import " + " ".join(write_values(folder, case))).stdout)
    answer = nines(folder, "run back.yaml --method exact --format json")
    return float(json.loads(answer.stdout)["metrics"]["layout.survives_zone"]["value"])


def is_in_interval(chance: float, safe: int, total: int) -> bool:
    """Whether the chance lies in the 99 % interval of Clopper and Pearson. A right prediction misses it in at most 1 % of the recordings."""
    odds = [math.comb(total, k) * chance**k * (1 - chance)**(total - k) for k in range(total + 1)]
    return min(sum(odds[:safe + 1]), sum(odds[safe:])) > 0.005


def compare(folder: pathlib.Path, file: pathlib.Path, cases: list[Case] = CASES) -> bool:
    """Prints a line for each case. Returns whether all agree."""
    with file.open() as lines:
        rows = list(csv.DictReader(lines))
    agree = True
    for case in cases:
        layouts = [row["zones"] for row in rows if row["case"] == case.name()]
        assert len(layouts) == case.installations and all(len(layout) == case.brokers for layout in layouts), case
        safe, chance = sum(survives_every_zone(layout, case.replicas()) for layout in layouts), predicted_chance(folder, case)
        fits = is_in_interval(chance, safe, len(layouts)) and (chance == 1) == (case.spread == "zone")
        print(f"{case.name()}: {safe} of {len(layouts)} survive every zone, predicted {chance:.1%}{'' if fits else ': DIFFERS'}", flush=True)
        agree = agree and fits
    return agree
