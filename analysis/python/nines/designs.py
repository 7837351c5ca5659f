"""Results with several designs: those of `sweep`, `advise` and `compare`."""
import contextlib
import functools
import json
import warnings
from collections.abc import Callable
from typing import Any

import numpy as np
import pandas as pd

from . import frames, recall, stored
from .board import Board
from .errors import Error, NinesWarning, UsageError, unknown
from .recall import Design
from .results import Result
from .values import BY_EXIT_CODE, MAIN_METRICS, Alarm, Verdict, worst


class Designs(Result):
    """Several designs, one in each row of `to_dataframe()`. `designs["cost.month"]` is a column."""

    def to_dataframe(self, intervals: bool = False) -> pd.DataFrame:
        """One row for each design: its axes, `verdict`, `alarms` and its metrics. A metric that no design has is left out.

        `design_verdict` is the program's verdict from expectations and alarms together. A sweep and an advice also have `best` (the
        program's choice) and `shortlist` (it is not ruled out, and no other design beats its whole scorecard).
        The older columns `verdict` (expectations alone) and `frontier` (four figures alone) remain for compatibility.
        `intervals` adds METRIC.low and .high (95 %), and .band_low and .band_high (the range of the inputs).
        `attrs["units"]` has the unit of each column. An axis with a unit holds seconds, bytes or a rate per second,
        and AXIS.label holds the value as written.
        """
        return self._read(intervals)

    def scorecard(self) -> pd.DataFrame:
        """The rows of `to_dataframe()`, with a column of texts for each row of the scorecard, such as `availability` and `zone`."""
        if self.hdf5 is not None:
            return pd.DataFrame(self._stored_scorecards())
        return pd.DataFrame([self._texts_of(design) for design in self.json.get("evaluations", [{}])])

    def _read(self, intervals: bool, standings: list[dict[str, Any]] | None = None) -> pd.DataFrame:
        if self.hdf5 is None:
            return frames.of_evaluations(self.json.get("evaluations") or frames.evaluations_of_tables(self.json), intervals)
        with stored.opened(self.hdf5) as file:
            return frames.of_grid(file, intervals, standings)

    @functools.cached_property
    def _frame(self) -> pd.DataFrame:
        return self._read(intervals=False)

    @property
    def units(self) -> dict[str, str]:
        """The unit of each column that has one."""
        return dict(self._frame.attrs["units"])

    def __len__(self) -> int:
        return len(self._frame)

    def __getitem__(self, column: str) -> pd.Series:
        frame = self._frame if self.hdf5 and column in self._frame else self.to_dataframe(intervals=True)
        if column not in frame:
            raise unknown("column", column, self._frame)
        return frame[column].copy()

    __iter__ = None  # Without this, Python would iterate with __getitem__(0), __getitem__(1) and so on.

    def plot(self, x: str = "cost.month", y: str = "downtime.minutes_per_year", ax: Any = None) -> Any:
        """Draws one axis or metric against another, with a marker for each `design_verdict`, the target, the frontier and the best design.

        Without `ax`, each set of conditions, such as a load, gets a panel. Returns the first matplotlib Axes; its `figure` has all.
        """
        from .plot import scatter
        return scatter(self.to_dataframe(intervals=True), x, y, self.title + self._scope_said(), ax, self._board_if_any())

    def _why_no_board(self) -> str:
        return "this result has no board, because an earlier release wrote it: run the command again, or use to_dataframe()"

    def _scope_said(self) -> str:
        """What a title must add if a verdict leaves out something that may matter."""
        most_designs = 2000  # The program writes the whole scorecard of each.
        scopes = [design.get("design_verdict", {}).get("scope", {}) for design in self.json.get("evaluations", [])]
        partly = [scope.get("left_out") for scope in scopes]
        if not scopes and self.hdf5 is not None and len(self) <= most_designs:
            with contextlib.suppress(Error):
                stored_designs = json.loads(self._stored().printed("--format=json", "--scorecard"))["designs"]
                partly = [design.get("partly_judged") for design in stored_designs]
        return " (partly judged)" if any(partly) else "" if partly else " (scope not read)"

    def _alarms(self) -> list[Alarm]:
        if self.hdf5 is None:
            return super()._alarms()
        with stored.opened(self.hdf5) as file:
            return frames.alarms_of_grid(file)

    def _summary(self) -> pd.DataFrame | None:
        frame = self._frame
        if frame.empty:
            return None
        axes = [axis + ".label" if axis + ".label" in frame else axis for axis in frame.attrs["axes"]]
        metrics = [name for name in frame if name.endswith(MAIN_METRICS) and name not in axes]
        verdicts = list(frames.STANDINGS) if "design_verdict" in frame else ["verdict"]
        summary = frame.filter([*axes, *metrics, *verdicts, *(["alarms"] if self.alarms else [])])
        names = {name: f"{name} ({self.units[name]})" for name in metrics if self.units.get(name, "1") != "1"}
        return summary.rename(columns={**names, **dict(zip(axes, frame.attrs["axes"]))})


class _Searched(Designs):
    """The designs of a search. Only its HDF5 file has all of them."""

    has_hdf5 = True

    def to_dataframe(self, intervals: bool = False) -> pd.DataFrame:
        if self.hdf5 is None:
            warnings.warn("JSON holds only the designs that the result names; an .h5 file holds all designs", NinesWarning, stacklevel=2)
        return self._read(intervals, self._standings)

    def scenario(self, row: "int | pd.Series | None" = None) -> Design:
        """The design in a row of `to_dataframe()`, given as the row or its index. Every command takes it, and `save("FILE.yaml")` writes it.

        Without a row, this is the best design. If none meets the expectations, it is the closest one.
        """
        best = super().scenario()
        if row is None:
            return best
        points = self._points()
        index = row.name if isinstance(row, pd.Series) else row
        if isinstance(index, bool) or not isinstance(index, (int, np.integer)) or not 0 <= index < len(points):
            raise UsageError(f"scenario() needs one row of to_dataframe() or its index, from 0 to {len(points) - 1}")
        return Design(f"design {index}", best.source, int(points[index]))

    def plot_board(self) -> Any:
        """Draws downtime, quorum loss and throughput against the cost, for all designs. Returns the matplotlib Figure."""
        if self.hdf5 is None:
            return super().plot_board()
        from .plot_board import charts
        return charts(self._board(), self.to_dataframe(), self._points())

    def _points(self) -> Any:
        """The program's number of each row."""
        with stored.opened(self._file()) as file:
            return np.flatnonzero(file["included"][...])

    def _board(self) -> Board:
        """An .h5 file does not store the board of a sweep, so the program computes it."""
        if not self.json and self.hdf5 is not None and self._report.get("board"):
            return dict(self._report["board"])
        return super()._board()

    @functools.cached_property
    def _report(self) -> dict[str, Any]:
        return dict(json.loads(self._stored().printed("--format=json")))

    @functools.cached_property
    def _standings(self) -> list[dict[str, Any]] | None:
        """Files of earlier releases do not store all of these columns, so the program computes them."""
        if self.hdf5 is None:
            return None
        with stored.opened(self.hdf5) as file:
            if frames.has_standings(file):
                return None
        try:
            return list(self._report["designs"])
        except Error as error:
            warnings.warn(f"the columns {', '.join(frames.STANDINGS)} are missing: {error}", NinesWarning, stacklevel=4)
            return None

    def _formats(self) -> dict[str, Callable[[], bytes]]:
        if self.hdf5 is None:
            return super()._formats()
        rows = {"." + kind: functools.partial(self._stored().printed, "--format=" + kind) for kind in ("csv", "jsonl")}
        return super()._formats() | {".html": self._page, **rows}

    def _lines(self) -> list[str]:
        if self.hdf5 is None or self.answer:
            return self.answer
        counts = frames.design_verdicts(self._frame).value_counts().drop("not judged", errors="ignore")
        return [self.attrs["title"], ", ".join([f"Designs: {len(self):,}", *(f"{count:,} {verdict}" for verdict, count in counts.items())])]


class Sweep(_Searched):
    """All combinations of some values of a scenario."""

    @property
    def verdict(self) -> Verdict | None:
        """The outcome of the sweep, as its exit code says. For an opened .h5 file, it is that of `--pass all`.

        An opened .json file of version 0.5.0 or earlier may have none.
        """
        if self.hdf5 is None:
            return self.json.get("verdict")
        of_designs = worst(set(self._frame.verdict))
        if self.exit_code == 0:
            return "none" if of_designs == "none" else "passed"
        if of_designs != "none" and self._is_each_design_ruled_out():
            of_designs = "failed"
        return BY_EXIT_CODE.get(self.exit_code, of_designs)

    def _is_each_design_ruled_out(self) -> bool:
        """A design must fit under all conditions."""
        frame = self._frame
        ruled_out = frames.design_verdicts(frame).isin(frames.RULED_OUT)
        choices = [frame[axis] for axis in frame.attrs["axes"] if axis not in frame.attrs["conditions"]]
        return bool(ruled_out.groupby(choices).any().all() if choices else ruled_out.any())


class Advice(_Searched):
    """The cheapest cluster that meets some requirements, and all designs that the search priced."""

    @property
    def design(self) -> pd.Series | None:
        """The row of the recommended design. If no design meets the requirements, this is the closest one, and `verdict` says so.

        None if the search found none, or if an older file does not record it.
        """
        if self.hdf5 is None:
            return self._frame.iloc[0] if len(self._frame) else None
        with stored.opened(self.hdf5) as file:
            group = file.groups.get("attached_files")
            attached = dict(zip(group["name"][...], group["text"][...])) if group else {}
            point = attached.get("number of the advised point")
            return self._frame.iloc[np.count_nonzero(file["included"][...].ravel()[:int(point)])] if point else None

    @property
    def verdict(self) -> Verdict | None:
        """Whether a design meets the requirements. None for an opened .json file of version 0.5.0 or earlier."""
        if self.hdf5 is None or "verdict" in self.json:
            return self.json.get("verdict")
        return "passed" if (self._frame.verdict == "passed").any() else "failed"

    def _why_no_board(self) -> str:
        return ("this advice has no board, because it has no alternative or an earlier release wrote it: "
                "read `design` and to_dataframe(), or ask for the advice again")

    def _says_more_than_its_board(self) -> bool:
        """The board does not say how to build the recommended design."""
        return True

    def _alarms(self) -> list[Alarm]:
        """Those of the recommended design. The column `alarms` has those of the others."""
        return Result._alarms(self) if self.json else super()._alarms()

    def _summary(self) -> pd.DataFrame | None:
        summary = None if self.answer else super()._summary()
        if summary is None or (design := self.design) is None:
            return summary
        return summary.loc[design.name].to_frame("recommended design")


class Comparison(Designs):
    """Scenarios side by side; the column `design` has their names. `table("differences")` has the differences of two scenarios with their intervals."""

    _again: "Callable[..., Comparison] | None" = None  # Repeats the command.

    @property
    def verdict(self) -> Verdict:
        """The outcome of `gate=True`; "none" without a gate."""
        if "gates" not in self.json:
            return "none"
        by_exit_code: dict[int | None, Verdict] = {5: "failed", 7: "undecided"}
        # Files of earlier versions have no "verdict".
        verdicts = {self.json["verdict"]} if "verdict" in self.json else {row["verdict"] for row in self.json.get("gates", {}).get("rows", [])}
        return by_exit_code.get(self.exit_code) or worst(verdicts)

    def _formats(self) -> dict[str, Callable[[], bytes]]:
        return super()._formats() | {".html": self._page}

    def _page(self) -> bytes:
        """The decision paper needs the scenarios, which the JSON does not contain. So the comparison is repeated if they are known."""
        if self._again is None:
            return super()._page()
        with recall.temporary_folder() as folder, warnings.catch_warnings():
            warnings.simplefilter("ignore", NinesWarning)
            if self._again(out=folder / "page.html").json != self.json:
                raise UsageError('the comparison now gives other figures, so its page would differ: pass out="FILE.html" to compare')
            return (folder / "page.html").read_bytes()
