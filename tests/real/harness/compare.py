"""Compares the recordings in a folder with simulations, and prints tables. Exits with 4 if they differ."""
import argparse
import dataclasses
import pathlib
import statistics
import sys
from collections.abc import Callable, Sequence

from tests.real.harness import histories, picture, scenario
from tests.real.harness.histories import History, Recording
from tests.real.harness.products import PRODUCTS, Product
from tests.real.harness.samples import distance, distance_limit, quantile

REPLICATIONS = 20
QUANTITIES: list[tuple[str, Callable[[History], float], float]] = [
    ("some partition takes no writes", History.downtime, 0.1),
    ("the same while all have a quorum", History.downtime_with_quorum, 0.2),
    ("no writes in spite of a quorum, summed over partitions", History.partition_time_with_quorum, 0.2)]
SHORT_GAPS_S = 0.25  # How much the quantiles of gaps below a second may differ.
SIMULATED_TRIALS = """faults:
  kill: {scope: broker, effect: stop, rate: 8/day, duration: 1min, source: assumption}
  pause: {scope: broker, effect: pause, rate: 8/day, duration: 1min, source: assumption}
simulation: {years: 1.75, replications: 1}
"""
FAULT_OF_EVENT = {0: "kill", 2: "pause"}  # By the column broker_events/what of a result.
QUORUM = 1  # In the column outages/phase.


@dataclasses.dataclass
class Check:
    """One figure next to its bound, as in the list "How far to trust it"."""

    quantity: str
    case: str
    value: float
    bound: float
    form: str

    @property
    def verdict(self) -> str:
        return "agree" if self.value <= self.bound else "DIFFER"


@dataclasses.dataclass
class Table:
    title: str
    header: list[str]
    rows: list[list[str]] = dataclasses.field(default_factory=list)
    checks: list[Check] = dataclasses.field(default_factory=list)

    def add(self, cells: list[str], *checks: Check) -> None:
        self.rows.append([*cells, min(check.verdict for check in checks)] if checks else cells)
        self.checks += checks

    def markdown(self) -> str:
        return "\n".join([self.title, "", *[f"| {' | '.join(cells)} |" for cells in [self.header, ["---"] * len(self.header), *self.rows]]])


def downtime_table(products: dict[Product, list[Recording]]) -> Table:
    table = Table("Time without writes. Chance is the standard deviation of the simulated histories.",
                  ["product", "time in which", "real", "simulated", "chance", "difference", "limit", ""])
    for product, recordings in products.items():
        for quantity, measure, bound in QUANTITIES[:3 if product.groups > 1 else 2]:
            real = sum(measure(recording.real) for recording in recordings)
            simulated = [sum(map(measure, runs)) for runs in zip(*[recording.simulated for recording in recordings])]
            mean = statistics.fmean(simulated)
            table.add([product.title, quantity, f"{real:.0f} s", f"{mean:.0f} s", f"{100 * statistics.stdev(simulated) / mean:.1f} %",
                       f"{100 * (mean / real - 1):+.1f} %", f"{100 * bound:.0f} %"],
                      Check(quantity, product.title, 100 * abs(mean / real - 1), 100 * bound, "{:.1f} %"))
    return table


def quorum_table(products: dict[Product, list[Recording]]) -> Table:
    table = Table("Schedules, and how often a partition lost its quorum. Lag is the longest delay of the harness.",
                  ["schedule", "faults", "minutes", "lag", "losses on both sides", "on one side only", ""])
    for recording in (recording for recordings in products.values() for recording in recordings):
        both, others = recording.match_losses()
        lag = max(float(recording.facts[key]) for key in ("writer_lag_max_ms", "fault_lag_max_ms"))
        table.add([recording.name, str(len(recording.faults)), f"{recording.length_s / 60:.0f}", f"{lag:.0f} ms", str(both), ", ".join(others) or "0"],
                  Check("losses of a quorum on one side only", recording.name, len(others), 0, "{:.0f}"))
    return table


def simulated_trials(nines: str, product: Product) -> dict[str, list[float]]:
    """About 5000 failovers of one group for each kind of fault: the outages that begin with a fault and in which the quorum stays."""
    text = scenario.head(dataclasses.replace(product, nodes=3, groups=1), "How long is a failover?") + SIMULATED_TRIALS
    result = scenario.simulate(nines, text, {"outages": ["start", "end", "phase"], "broker_events": ["at", "what"]})
    faults = {at: FAULT_OF_EVENT.get(what) for at, what in result["broker_events"]}
    return {kind: sorted(end - start for start, end, phase in result["outages"] if phase != QUORUM and faults.get(start) == kind)
            for kind in FAULT_OF_EVENT.values()}


def trials_table(nines: str, folder: pathlib.Path) -> Table:
    table = Table("From the fault of a leader to the next write, in seconds, real / simulated.",
                  ["product", "fault", "trials", "10 %", "median", "90 %", "KS distance", "limit", ""])
    for product in PRODUCTS.values():
        path = folder / f"{product.name}-trials.csv"
        for kind, simulated in simulated_trials(nines, product).items() if path.exists() else []:
            real = sorted(float(row["gap_s"]) for row in histories.read_table(path)[1] if row["fault"] == kind)
            case, pairs = f"{product.title}, {kind}", [(quantile(real, p), quantile(simulated, p)) for p in (0.1, 0.5, 0.9)]
            checks = [Check("KS distance", case, distance(real, simulated), distance_limit(real), "{:.3f}")]
            if pairs[1][0] < 1:
                checks.append(Check("quantiles of gaps below a second", case, max(abs(a - b) for a, b in pairs), SHORT_GAPS_S, "{:.2f} s"))
            else:
                checks.append(Check("medians", case, 100 * abs(pairs[1][1] / pairs[1][0] - 1), 10, "{:.1f} %"))
            table.add([product.title, kind, f"{len(real)}/{len(simulated)}", *[f"{a:.2f}/{b:.2f}" for a, b in pairs], f"{checks[0].value:.3f}",
                       f"{checks[0].bound:.3f}"], *checks)
    return table


def trust_record(name: str, size: str, checks: Sequence[Check]) -> str:
    """The fields of tests/reference/trust.hpp: for each quantity, the case that is nearest to its bound."""
    worst = [max((check for check in checks if check.quantity == quantity), key=lambda check: check.value / (check.bound or 1))
             for quantity in dict.fromkeys(check.quantity for check in checks)]
    return "|".join([name, "`tests/real/recorded`", size, "; ".join(f"{c.quantity}: {c.form.format(c.value)} ({c.case})" for c in worst),
                     "; ".join(c.form.format(c.bound) for c in worst), "; ".join(f"{c.quantity} at {c.case}" for c in checks if c.value > c.bound)])


@dataclasses.dataclass
class Comparison:
    tables: str
    picture: str
    trust: str
    differences: list[str]


def compare(nines: str, folder: pathlib.Path, replications: int = REPLICATIONS) -> Comparison:
    products = {product: [histories.load(nines, product, path, replications) for path in paths]
                for product in PRODUCTS.values() if (paths := sorted(folder.glob(f"{product.name}-*.yaml")))}
    tables = downtime, quorum, trials = downtime_table(products), quorum_table(products), trials_table(nines, folder)
    faults = sum(len(recording.faults) for recordings in products.values() for recording in recordings)
    count = sum(len(histories.read_table(path)[1]) for path in folder.glob("*-trials.csv"))
    trust = [trust_record("The same faults on live clusters of etcd, NATS JetStream and RabbitMQ", f"{faults} faults", downtime.checks + quorum.checks),
             trust_record("Failovers of live clusters of NATS JetStream and RabbitMQ", f"{count} trials", trials.checks)]
    differences = [f"{check.case}: {check.quantity}" for table in tables for check in table.checks if check.value > check.bound]
    return Comparison("\n\n".join(table.markdown() for table in tables if table.rows), picture.draw(list(products.values())), "\n".join(trust) + "\n",
                      differences)


def main() -> None:
    parser = argparse.ArgumentParser(prog="python3 -m tests.real.harness.compare", description=__doc__)
    parser.add_argument("folder", type=pathlib.Path)
    parser.add_argument("--nines", default="build/release/nines")
    parser.add_argument("--replications", type=int, default=REPLICATIONS)
    parser.add_argument("--picture", type=pathlib.Path, help="write the histories to this SVG file")
    arguments = parser.parse_args()
    if arguments.replications < 2:
        parser.error("--replications must be at least 2")
    comparison = compare(arguments.nines, arguments.folder, arguments.replications)
    if not comparison.tables:
        sys.exit(f"{arguments.folder} has no recordings")
    print(comparison.tables)
    if arguments.picture:
        arguments.picture.write_text(comparison.picture)
    sys.exit(4 if comparison.differences else 0)


if __name__ == "__main__":
    main()
