"""Builds the DataFrame of several designs: one row for each design, and one column for each axis and metric."""
import collections
import re
from dataclasses import replace
from typing import Any

import numpy as np
import pandas as pd

from . import stored
from .results import alarms_in
from .values import LIMITS, Alarm

_NUMBER = re.compile(r"[-+]?(\d+\.?\d*|\.\d+)([eE][-+]?\d+)?")
# Columns, and the keys that the program has for them.
STANDINGS = {"design_verdict": "verdict", "frontier": "frontier", "best": "best", "shortlist": "shortlist"}
RULED_OUT = ("not met", "not supported", "cannot work")
_VERDICT_WORDS = {"met": "met", "passed": "met", "undecided": "undecided", "missed": "not met", "failed": "not met",
                  "unsupported": "not supported", "cannot_work": "cannot work"}


class Columns:
    """Collects columns with their units, and leaves out those without any value."""

    def __init__(self) -> None:
        self.values: dict[str, Any] = {}
        self.units: dict[str, str] = {}

    def add(self, name: str, values: Any, unit: str = "") -> None:
        if values.dtype.kind == "f" and np.isnan(values).all():
            return
        self.values[name] = values
        if unit:
            self.units[name] = unit

    def frame(self, axes: list[str]) -> pd.DataFrame:
        frame = pd.DataFrame(self.values, copy=False)
        frame.attrs = {"axes": axes, "units": self.units}
        return frame


def of_grid(file: Any, intervals: bool, standings: list[dict[str, Any]] | None = None) -> pd.DataFrame:
    """The designs in the HDF5 file of a sweep or an advice, without those that `where` left out. `standings` is for a file that stores none."""
    included = file["included"]
    points = np.flatnonzero(included[...])
    columns = Columns()
    for dimension, positions in zip(included.dimensions, np.unravel_index(points, included.shape)):
        _add_axis(columns, file, dimension, positions)
    columns.add("verdict", stored.decoded(file["expectations"], points))
    columns.add("alarms", alarm_kinds(file, points))
    _add_standings(columns, file, points, standings)
    add_metrics(columns, file, points, intervals)
    if (replications := stored.decoded(file["replications"], points)).any():
        columns.add("replications", replications, "1")
    if "made_by" in file.variables and "made_by" not in columns.values:
        columns.add("made_by", stored.decoded(file["made_by"], points))
    axes = [file[dimension] for dimension in included.dimensions]
    frame = columns.frame([_name_of_axis(axis) for axis in axes])
    frame.attrs["conditions"] = [_name_of_axis(axis) for axis in axes if stored.attribute(axis, "role") == "condition"]
    return frame


def design_verdicts(frame: pd.DataFrame) -> pd.Series:
    """The verdict on each design, as a terminal words it. Old results have only the outcome of the expectations."""
    outcomes = frame.get("verdict", pd.Series(None, index=frame.index, dtype=object))
    words = frame.get("design_verdict", outcomes).map(_VERDICT_WORDS).fillna("not judged")
    has_no_requirements = (outcomes == "none") | frame.index.isin(frame.attrs.get("not_judged", []))
    return words.mask((words == "met") & has_no_requirements, "not judged")


def verdict_word(key: str) -> str:
    return _VERDICT_WORDS.get(key, "not judged")


def axis_words(frame: pd.DataFrame, axes: list[str]) -> pd.Series:
    """The values of these axes in each row: "replicas 3, load 5/s"."""
    names = pd.Series("", index=frame.index, dtype=object)
    for axis in axes:
        before = ("" if axis == axes[0] else ", ") + ("" if axis == "design" else _short(axis, axes) + " ")
        names = names + before + frame.get(axis + ".label", frame[axis]).astype(str)
    return names


def _short(axis: str, axes: list[str]) -> str:
    """The last part of a path, unless another axis ends in it too."""
    last = axis.rsplit(".", 1)[-1]
    return last if sum(other.rsplit(".", 1)[-1] == last for other in axes) == 1 else axis


def _name_of_axis(variable: Any) -> str:
    """The name in the scenario. In the file, "/" and blanks are replaced."""
    name = str(stored.attribute(variable, "axis_path", variable.name))
    return name + ".axis" if name in ("verdict", "alarms") else name


def _add_axis(columns: Columns, file: Any, dimension: str, positions: Any) -> None:
    """Adds the axis, the paths that change with it (`zip`), and the values as written if they say more than the numbers."""
    along = [name for name in stored.attribute(file["included"], "coordinates").split() if file[name].dimensions == (dimension,)]
    for name in [dimension, *(name for name in along if not name.endswith(".label"))]:
        values, column = file[name][...], _name_of_axis(file[name])
        labels = file[name + ".label"][...] if name + ".label" in along else None
        if values.dtype == object and (numbers := _as_numbers(values)) is not None:
            values, labels = numbers, None if list(map(str, numbers.tolist())) == list(values) else values
        columns.add(column, values[positions], stored.attribute(file[name], "units"))
        if labels is not None:
            columns.add(column + ".label", labels[positions])


def _as_numbers(labels: Any) -> Any:
    """Labels such as "3" as numbers. None if one is not a number, or if two would become equal, as the versions "8.1" and "8.10" would."""
    if not all(_NUMBER.fullmatch(label) for label in labels):
        return None
    numbers = pd.to_numeric(labels)
    return numbers if len(set(numbers)) == len(set(labels)) else None


def alarm_kinds(file: Any, points: Any) -> Any:
    """For each design the kinds of its alarms, as in "too_small, unstable", or "none"."""
    kinds = np.full(len(points), "", dtype=object)
    for name, variable in file.variables.items():
        if name.startswith("alarm.") and "flag_meanings" in variable.ncattrs():
            raised = variable[...].ravel()[points] != 0
            kinds[raised & (kinds != "")] += ", "
            kinds[raised] += name.removeprefix("alarm.")
    kinds[kinds == ""] = "none"
    return kinds


def has_standings(file: Any) -> bool:
    return "design.shortlist" in file.variables


def _add_standings(columns: Columns, file: Any, points: Any, standings: list[dict[str, Any]] | None) -> None:
    for name, key in STANDINGS.items():
        if "design." + key in file.variables:
            variable = file["design." + key]
            values = stored.decoded(variable, points) if key == "verdict" else variable[...].ravel()[points] != 0
        elif standings and key in standings[0]:
            values = np.array([design[key] for design in standings], dtype=object if key == "verdict" else bool)
        else:
            return
        columns.add("design." + key if name in columns.values else name, values)  # An axis keeps its name.


def add_metrics(columns: Columns, file: Any, points: Any, intervals: bool) -> None:
    metrics = {name: variable for name, variable in file.variables.items() if "metric" in variable.ncattrs()}
    counts = collections.Counter(variable.metric for variable in metrics.values())
    for name, variable in metrics.items():
        unit = stored.attribute(variable, "units")
        column = variable.metric if counts[variable.metric] == 1 else f"{variable.metric}.{unit}"  # A cost in two currencies.
        for suffix in ("", *("." + limit for limit in LIMITS if intervals)):
            if name + suffix in file.variables:
                columns.add(column + suffix, file[name + suffix][...].ravel()[points], unit)


def alarms_of_grid(file: Any) -> list[Alarm]:
    """The alarms of all designs. Each names its design by the values of the axes."""
    distinct = alarms_in(file, "point_alarms")
    if not distinct:
        return []
    included, group = file["included"], file["point_alarms"]
    parts = []
    for dimension, positions in zip(included.dimensions, np.unravel_index(group["point"][...], included.shape)):
        name, labels = _name_of_axis(file[dimension]), file.variables.get(dimension + ".label", file[dimension])[...]
        parts.append(np.array([f"{name}={label}" for label in labels], dtype=object)[positions])
    return [replace(distinct[index], design=", ".join(names)) for index, *names in zip(group["index"][...], *parts)]


def of_evaluations(evaluations: list[dict[str, Any]], intervals: bool) -> pd.DataFrame:
    """The designs under the key `evaluations` of the program's JSON."""
    columns = Columns()
    columns.add("design", np.array([design["name"] for design in evaluations], dtype=object))
    kinds = [", ".join(dict.fromkeys(alarm["kind"] for alarm in design["alarms"])) or "none" for design in evaluations]
    columns.add("alarms", np.array(kinds, dtype=object))
    if any("design_verdict" in design for design in evaluations):
        columns.add("design_verdict", np.array([design.get("design_verdict", {}).get("kind") for design in evaluations], dtype=object))
    metrics = dict.fromkeys((name, metric["unit"]) for design in evaluations for name, metric in design["metrics"].items())
    counts = collections.Counter(name for name, _ in metrics)
    for name, unit in metrics:
        found = [design["metrics"].get(name, {}) for design in evaluations]
        column = name if counts[name] == 1 else f"{name}.{unit}"
        for key in ("value", *(LIMITS if intervals else ())):
            values = np.array([metric.get(key) if metric.get("unit") == unit else None for metric in found], dtype=float)
            columns.add(column if key == "value" else f"{column}.{key}", values, unit)
    frame = columns.frame(["design"])
    requirements = [design.get("design_verdict", {}).get("requirements") for design in evaluations]
    frame.attrs["not_judged"] = [row for row, count in enumerate(requirements) if count == 0]
    return frame


# The JSON of older comparisons has no `evaluations`. These columns of its tables hold metrics.
_OLDER_COLUMNS = {
    "availability": {"nines": "nines", "downtime": "downtime.minutes_per_year", "demand_met": "demand_met"},
    "load": {"healthy": "throughput.healthy", "long_run": "throughput.long_run", "node_lost": "throughput.node_lost",
             "zone_lost": "throughput.zone_lost", "p99": "latency.p99"},
    "price": {"cost": "cost.month", "downtime_cost": "cost.downtime"},
}


def evaluations_of_tables(comparison: dict[str, Any]) -> list[dict[str, Any]]:
    """The designs of an older comparison, in the form of `evaluations`."""
    designs: dict[str, dict[str, Any]] = collections.defaultdict(dict)
    for key, metrics in _OLDER_COLUMNS.items():
        for row in comparison.get(key, {}).get("rows", []):
            designs[row["scenario"]] |= {metric: {"value": row[column], "unit": comparison[key]["units"][column]}
                                         for column, metric in metrics.items() if column in row}
    return [{"name": name, "alarms": [], "metrics": metrics} for name, metrics in designs.items()]
