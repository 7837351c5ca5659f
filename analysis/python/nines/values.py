"""The parts of an answer: metrics, alarms and expectations."""
import math
from dataclasses import dataclass
from typing import Any, Literal

Verdict = Literal["passed", "failed", "undecided", "none"]  # "none": nothing is expected.
BY_EXIT_CODE: dict[int | None, Verdict] = {4: "failed", 7: "undecided"}
LIMITS = ("low", "high", "band_low", "band_high")
MAIN_METRICS = ("uptime.all", "downtime.minutes_per_year", "quorum_loss.cluster.per_year", "throughput.healthy", "throughput.zone_lost",
                "cost.month")


@dataclass(frozen=True)
class Metric:
    """A figure with its unit. Times are seconds, and shares (unit "1") are fractions of 1.

    `low` and `high` are the 95 % interval of the simulation. `band_low` and `band_high` are the range that follows from
    the uncertain inputs. `value` is None if the run found only a bound.
    """

    name: str
    value: float | None
    unit: str
    low: float | None
    high: float | None
    band_low: float | None
    band_high: float | None
    exact: bool
    method: str
    origin: str = ""  # "simulated", "calculated", "approximated", "combined" or "withheld"; empty in older files.
    detail: str = ""
    binding: str = ""  # For a throughput: the resource that limits it.

    @classmethod
    def of(cls, name: str, fields: dict[str, Any]) -> "Metric":
        """Reads a metric of the program's JSON."""
        value, low, high, band_low, band_high = (_number(fields.get(key)) for key in ("value", *LIMITS))
        origin = fields.get("origin", "")
        exact = value is not None and (low == value == high and origin in ("calculated", "") or low is None and high is None and origin == "calculated")
        return cls(name, value, fields["unit"], low, high, band_low, band_high, bool(fields.get("exact", exact)), fields["method"],
                   origin, fields.get("detail", ""), (fields.get("binding") or {}).get("resource", ""))

    @property
    def interval(self) -> str:
        """The 95 % interval as text, or "exact"."""
        if self.exact:
            return "exact"
        if self.low is None:
            return "no interval" if self.high is None else f"at most {as_text(self.high)}"
        return f"at least {as_text(self.low)}" if self.high is None else f"{as_text(self.low)} to {as_text(self.high)}"

    def __repr__(self) -> str:
        unit = "" if self.unit in ("", "1") else " " + self.unit
        if self.value is None:
            return f"{self.name}: " + ("unknown" if self.low is None and self.high is None else self.interval + unit)
        band = "" if self.band_low is None or self.band_high is None else f"; range of the inputs {as_text(self.band_low)} to {as_text(self.band_high)}"
        return f"{self.name}: {as_text(self.value)}{unit} ({self.interval}{band})"


@dataclass(frozen=True)
class Alarm:
    """A reason not to rely on the figures. `kind` is a key such as "too_small", "unstable" or "unsolved"."""

    kind: str
    text: str
    cluster: str = ""
    design: str = ""  # Set if the result has several designs.


@dataclass(frozen=True)
class Expectation:
    """A rule of `expect:` and its outcome."""

    text: str
    verdict: Verdict
    because: str


@dataclass(frozen=True)
class DesignVerdict:
    """The verdict on a design. `kind` is "met", "undecided", "missed", "unsupported" or "cannot_work"."""

    kind: str
    text: str
    missed: tuple[str, ...] = ()  # The rules of `expect:` that failed or are undecided.
    # Its scope. Results of earlier releases have none.
    judged: tuple[str, ...] = ()  # All requirements.
    left_out: tuple[str, ...] = ()  # What may matter and was not judged.
    assumed: tuple[str, ...] = ()  # The inputs that imported files do not give.
    decided_by: tuple[str, ...] = ()  # A sentence for each outcome that another plausible assumption would turn.

    @classmethod
    def of(cls, fields: dict[str, Any]) -> "DesignVerdict":
        scope = fields.get("scope", {})
        return cls(fields["kind"], fields["text"], tuple(one["text"] for one in fields["missed"]),
                   judged=tuple(scope.get("judged", ())),
                   left_out=tuple(one["text"] for one in scope.get("left_out", ())),
                   assumed=tuple(scope.get("assumed", ())),
                   decided_by=tuple(scope.get("decided_by", ())))


def worst(verdicts: set[str]) -> Verdict:
    order: tuple[Verdict, ...] = ("failed", "undecided", "passed")
    for verdict in order:
        if verdict in verdicts:
            return verdict
    return "none"


def _number(value: Any) -> float | None:
    return None if value is None or math.isnan(value) else float(value)


def as_text(number: float) -> str:
    """Four significant digits without an exponent. A share near 1 gets four digits of its distance from 1, so it never rounds to 1."""
    size = 1 - number if 0.9 < number < 1 else abs(number)
    if size == 0 or not math.isfinite(size):
        return f"{number:g}"
    text = f"{number:,.{max(0, 3 - math.floor(math.log10(size)))}f}"
    return text.rstrip("0").rstrip(".") if "." in text else text
