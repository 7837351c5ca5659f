"""Compares recordings with predictions."""
import dataclasses
import pathlib
import statistics

from tests.real.clients.libraries.fleet import QUIET_S
from tests.real.clients.libraries.predict import Figure
from tests.real.clients.libraries.record import digest_of_plan
from tests.real.clients.libraries.trial import LIMIT_S, RATE, Trial, read_lines

RELATIVE_LIMIT = 0.25  # Of the prediction.
ABSOLUTE_LIMIT_S = 3
MOST_MISSES = 3  # Among the drawn trials. No proposal may miss.


@dataclasses.dataclass(frozen=True)
class Outcome:
    """The quantities are loss, wait and recovery. README.md defines them."""

    trial: Trial
    real: dict[str, float]
    predicted: dict[str, Figure]

    def judged(self) -> list[str]:
        if self.trial.proposed:
            return ["recovery"]
        return ["loss", "wait"] if self.trial.library == "camunda-java-rest" else ["loss"]

    def agrees(self, quantity: str) -> bool:
        figure = self.predicted[quantity]
        limit = max(RELATIVE_LIMIT * figure.seconds, ABSOLUTE_LIMIT_S, figure.chance)
        return abs(self.real[quantity] - figure.seconds) <= limit

    def misses(self) -> list[str]:
        return [quantity for quantity in self.judged() if not self.agrees(quantity)]

    def cell(self, quantity: str) -> str:
        if quantity not in self.predicted:
            return ""
        figure = self.predicted[quantity]
        over = "over " if self.real["recovery"] > LIMIT_S - QUIET_S else ""
        chance = f" ± {figure.chance:.1f}" if figure.chance > ABSOLUTE_LIMIT_S else ""
        return f"{over}{self.real[quantity]:.1f} / {figure.seconds:.1f}{chance}"

    def cells(self) -> list[str]:
        trial = self.trial
        options = ", ".join(f"{name} {seconds:g}" for name, seconds in trial.options.items())
        return [trial.name, trial.library, options or "defaults", way_of(trial), trial.fault,
                *map(self.cell, ["loss", "wait", "recovery"]), "**miss**" if self.misses() else "agree"]


def way_of(trial: Trial) -> str:
    words = [trial.via if trial.via == "direct" else f"{trial.via} {trial.removes_after_s}"]
    if trial.closes_connections:
        words.append("closes")
    if trial.finds_frozen and trial.fault == "frozen":
        words.append("finds it")
    return ", ".join(words)


def measured(folder: pathlib.Path, trial: Trial) -> dict[str, float]:
    path = folder / f"{trial.rig}.jsonl"
    if not path.exists():
        raise SystemExit(f"{path} is missing. Run 'record' first.")
    if f"# plan: {digest_of_plan(folder)}\n" not in path.read_text():
        raise SystemExit(f"{path} was recorded for another plan.")
    row = next(row for row in read_lines(path) if row["name"] == trial.name)
    waits = row.get("waits_s", [0])
    recovery = max(row["recovered_s"] + waits)
    return {"loss": row["failed"] / RATE, "wait": statistics.fmean(waits), "recovery": recovery}


def compare(folder: pathlib.Path) -> list[Outcome]:
    """Uses the predictions that were written down before the recording."""
    outcomes = []
    for row in read_lines(folder / "plan.jsonl"):
        trial = Trial(**row["trial"])
        predicted = {quantity: Figure(**figure) for quantity, figure in row["predicted"].items()}
        outcomes.append(Outcome(trial, measured(folder, trial), predicted))
    return outcomes


def passes(outcomes: list[Outcome]) -> bool:
    missed = [outcome.trial for outcome in outcomes if outcome.misses()]
    return len(missed) <= MOST_MISSES and not any(trial.proposed for trial in missed)


def table(outcomes: list[Outcome]) -> str:
    header = ["trial", "library", "options", "via", "server", "loss", "wait", "recovery", ""]
    rows = [header, ["---"] * len(header), *[outcome.cells() for outcome in outcomes]]
    lines = [*[f"| {' | '.join(row)} |" for row in rows], ""]
    for title, proposed in ("drawn trials", False), ("proposed settings", True):
        agreed = [not outcome.misses() for outcome in outcomes if outcome.trial.proposed == proposed]
        lines.append(f"* {sum(agreed)} of {len(agreed)} {title} agree.")
    for outcome in outcomes:
        trial = outcome.trial
        lines += [f"* Trial {trial.name} ({trial.library}, {trial.fault}) misses its {quantity}: "
                  f"{outcome.cell(quantity)} s." for quantity in outcome.misses()]
    return "\n".join(lines)
