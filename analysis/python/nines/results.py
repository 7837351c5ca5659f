"""What all results have in common, and the results of `run`, `explain`, `cost` and `incident`."""
import collections
import contextlib
import functools
import html
import json
import os
import pathlib
import shutil
import textwrap
from collections.abc import Callable, Iterator, Mapping
from dataclasses import asdict
from typing import Any

import pandas as pd

from . import stored
from .board import Board, as_frame, as_html
from .errors import Error, FileError, UsageError, unknown
from .recall import Design, Stored
from .values import BY_EXIT_CODE, LIMITS, MAIN_METRICS, Alarm, DesignVerdict, Expectation, Metric, Verdict, as_text, worst

_SHOWN_ALARMS, _SHOWN_ROWS = 5, 30


class Result:
    """An answer of the program. It holds the program's JSON, its HDF5 file, or both, in memory.

    A command returns both. `nines.open` returns the one that the file has.
    """

    has_hdf5 = False  # Whether the command writes such a file.
    _kept: Mapping[str, bytes] = {}  # The other files that the command wrote, by their endings.
    _path: pathlib.Path | None = None  # The file that the result was read from.

    def __init__(self, data: dict[str, Any] | None = None, hdf5: bytes | None = None, exit_code: int | None = None, text: str = "") -> None:
        self.json = data or {}  # What `--format json` prints.
        self.hdf5 = hdf5  # The bytes that `-o FILE.h5` writes.
        self.exit_code = exit_code  # None for a file that was opened.
        self._text = text  # What the program printed for a terminal. Without it, the result shows the answer of the JSON and a table.

    @functools.cached_property
    def attrs(self) -> dict[str, Any]:
        """The attributes of the HDF5 file, such as `command`, `seed` and `scenario_text`."""
        if self.hdf5 is None:
            return {}
        with stored.opened(self.hdf5) as file:
            return dict(vars(file))

    @property
    def title(self) -> str:
        return str(self.json.get("title") or self.json.get("scenario", {}).get("name") or self.attrs.get("scenario", ""))

    @property
    def answer(self) -> list[str]:
        """The program's short answer, line by line. It is for people: the wording changes between releases."""
        return list(self.json.get("answer") or self.json.get("headline") or str(self.attrs.get("answer", "")).splitlines())

    @functools.cached_property
    def alarms(self) -> list[Alarm]:
        """Reasons not to rely on the figures."""
        return self._alarms()

    @property
    def design_verdicts(self) -> dict[str, DesignVerdict]:
        """By name: the verdict on the run, on each compared design, or on the choice of a sweep or an advice. Empty for an opened .h5 file."""
        designs = [{**self.json, "name": self.title}, *self.json.get("evaluations", [])]
        return {one["name"]: DesignVerdict.of(one["design_verdict"]) for one in designs if "design_verdict" in one}

    @property
    def tables(self) -> list[str]:
        """The names of the tables in the program's JSON."""
        return [key for key, value in self.json.items() if isinstance(value, dict) and "rows" in value and key != "board"]

    def table(self, name: str) -> pd.DataFrame:
        """A table of the program's JSON. `attrs` has its `title`, `method`, `units` and `notes`."""
        if name not in self.tables:
            raise unknown("table", name, self.tables)
        frame = pd.DataFrame(self.json[name]["rows"])
        frame.attrs = {key: value for key, value in self.json[name].items() if key != "rows"}
        return frame.astype({key: float for key in frame if frame[key].isna().all()})

    def board(self) -> pd.DataFrame:
        """What each design gives for its price. It has the rows of the program's board, in the same order.

        The figures are numbers under the names of their metrics. `node`, `zone` and `region` say what happens if one fails, `standing` and
        `remark` what speaks for and against the design, and `step.from`, `step.cost` and `step.effect` what it adds to a cheaper one.
        `attrs` has the `units`, `targets`, `headline`, `sentences`, `effects` and `notes`, and the number of designs that are `left_out`.
        """
        return as_frame(self._board())

    def plot_board(self) -> Any:
        """Draws downtime, quorum loss and throughput against the cost, for all designs. Returns the matplotlib Figure."""
        from .plot_board import charts
        return charts(self._board(), None, None)

    def to_xarray(self, group: str | None = None) -> Any:
        """The HDF5 file, or one of its groups, as an xarray.Dataset."""
        import xarray
        with stored.opened(self._file()) as file:
            if group is not None and group not in file.groups:
                raise unknown("group", group, file.groups)
            store: Any = xarray.backends.NetCDF4DataStore
            dataset = xarray.open_dataset(store(file, group=group)).load()
        dataset.set_close(None)
        return dataset

    def scenario(self) -> Design:
        """The scenario that this result answers. `save("FILE.yaml")` writes it."""
        if self.hdf5 is None:
            raise UsageError("this result does not contain its scenario: only a run, an incident, a sweep, an advice and their .h5 files do")
        return Design(self.title, self._stored())

    def save(self, path: "str | os.PathLike[str]") -> None:
        """Writes the file that the command's -o would write: .h5, .json, a page (.html), .md, .csv and so on.

        A page takes some seconds. A file that was opened can be saved in fewer formats.
        """
        target, formats = pathlib.Path(path).expanduser(), self._formats()
        if target.suffix not in formats:
            raise UsageError(f"cannot save this result as {target.name}: the name must end in {' or '.join(formats)}")
        content = formats[target.suffix]()
        pending = target.with_name(f".{target.name}.{os.getpid()}.tmp")  # A failed write must not destroy an older file.
        try:
            try:
                pending.write_bytes(content)
                pending.replace(target)
            finally:
                pending.unlink(missing_ok=True)
        except OSError as error:
            raise FileError(f"cannot write {target}: {error.strerror}") from error

    def __repr__(self) -> str:
        if self._text:
            return self._text  # It begins with the alarms.
        alarms = "\n".join(textwrap.fill(line, 100, subsequent_indent="  ") for line in self._alarm_lines())
        parts = [self.title, alarms, "\n".join(textwrap.fill(line, 100, subsequent_indent="  ") for line in self._lines())]
        if (summary := self._summary()) is not None:
            parts.append(summary.to_string(max_rows=_SHOWN_ROWS, float_format=as_text, line_width=shutil.get_terminal_size().columns))
        return "\n\n".join(part for part in parts if part)

    def _repr_html_(self) -> str:
        board = self._board_if_any()
        page = "" if self._text and not board else f"<p><b>{html.escape(self.title)}</b></p>"
        page += as_html(board) if board else ""
        page += "".join(f'<p style="border-left: 4px solid #d55e00; padding-left: 0.5em">{html.escape(line)}</p>' for line in self._alarm_lines())
        text = '<pre style="white-space: pre-wrap">' + html.escape(self._text or "\n".join(self._lines())) + "</pre>"
        if not self._text and (summary := self._summary()) is not None:
            text += summary.to_html(max_rows=_SHOWN_ROWS, float_format=as_text, escape=True)
        if board:
            text = f"<details{' open' if self._says_more_than_its_board() else ''}><summary>The whole answer</summary>{text}</details>"
        return f'<div class="tex2jax_ignore mathjax_ignore">{page}{text}</div>'

    def _says_more_than_its_board(self) -> bool:
        """Whether a reader needs the rest of the answer too, such as the outcome of a gate."""
        return "gates" in self.json

    def _board(self) -> Board:
        if not self.json.get("board"):
            raise UsageError(self._why_no_board())
        return dict(self.json["board"])

    def _why_no_board(self) -> str:
        return "this result has no board, because a board shows several designs: use nines.compare, nines.sweep or nines.advise"

    def _board_if_any(self) -> Board | None:
        with contextlib.suppress(Error):
            return self._board()
        return None

    def _formats(self) -> dict[str, Callable[[], bytes]]:
        """For each ending that `save` accepts, the function that gives the content."""
        formats: dict[str, Callable[[], bytes]] = {".h5": self._file} if self.hdf5 else {}
        if self.json:
            formats[".json"] = self._json_file
        return formats | {ending: functools.partial(bytes, content) for ending, content in self._kept.items()}

    def _json_file(self) -> bytes:
        return (json.dumps(self.json, indent=2, ensure_ascii=False) + "\n").encode()

    def _stored(self) -> Stored:
        return Stored(self.hdf5, ".h5", self._path) if self.hdf5 else Stored(self._json_file(), ".json")

    def _page(self) -> bytes:
        return self._stored().written("report", ".html")

    def _stored_scorecards(self) -> list[dict[str, str]]:
        """The texts of each design in the HDF5 file. The program writes them."""
        return [design["scorecard"] for design in json.loads(self._stored().printed("--format=json", "--scorecard"))["designs"]]

    @staticmethod
    def _texts_of(design: dict[str, Any]) -> dict[str, str]:
        if "scorecard" not in design:
            raise UsageError("the scorecard is not recorded in JSON of earlier releases: run the command again")
        return {row["row"]: row["text"] for row in design["scorecard"]["rows"]}

    def _lines(self) -> list[str]:
        return self.answer

    def _summary(self) -> pd.DataFrame | None:
        """The table that is shown below the answer."""
        return None

    def _alarms(self) -> list[Alarm]:
        return [Alarm(one["kind"], one["text"], one.get("cluster") or "", design["name"])
                for design in self.json.get("evaluations", []) for one in design["alarms"]]

    def _alarm_lines(self) -> list[str]:
        """All alarms, or the first of each kind if there are many."""
        counts = collections.Counter(alarm.kind for alarm in self.alarms)
        is_short = len(self.alarms) <= _SHOWN_ALARMS
        lines = []
        for alarm in self.alarms if is_short else {alarm.kind: alarm for alarm in reversed(self.alarms)}.values():
            more = "" if is_short or counts[alarm.kind] == 1 else f" and {counts[alarm.kind] - 1:,} more"
            lines.append(f"Alarm {alarm.kind}{f' ({alarm.design}{more})' if alarm.design else more}: {alarm.text}")
        return lines

    def _file(self) -> bytes:
        if self.hdf5 is None:
            raise UsageError("this result has no HDF5 file, only JSON")
        return self.hdf5


class Run(Result, Mapping[str, Metric]):
    """The answer for one scenario. It maps the names of metrics to their values: `run["uptime.all"].value`."""

    has_hdf5 = True

    @functools.cached_property
    def _metrics(self) -> dict[str, Metric]:
        if self.json:
            return {name: Metric.of(name, fields) for name, fields in self.json["metrics"].items()}
        with stored.opened(self._file()) as file:
            keys = ("metric", "value", *LIMITS, "unit", "method", "origin", "detail", "exact", "binding_resource")
            columns = {key: file[key][...].tolist() for key in keys if key in file.variables}
        rows = (dict(zip(columns, values)) for values in zip(*columns.values()))
        return {row["metric"]: Metric.of(row["metric"], {**row, "binding": {"resource": row.get("binding_resource", "")}}) for row in rows}

    def __getitem__(self, name: str) -> Metric:
        if name not in self._metrics:
            raise unknown("metric", name, self._metrics)
        return self._metrics[name]

    def __iter__(self) -> Iterator[str]:
        return iter(self._metrics)

    def __len__(self) -> int:
        return len(self._metrics)

    @property
    def expectations(self) -> list[Expectation] | None:
        """None for an opened .h5 file, which does not record them."""
        return [Expectation(one["text"], one["verdict"], one["because"]) for one in self.json["expect"]] if self.json else None

    @property
    def verdict(self) -> Verdict | None:
        """The outcome of the design's verdict, or with `enforce=False` the worst outcome of its expectations. None for an opened .h5 file."""
        if self.exit_code in BY_EXIT_CODE:
            return BY_EXIT_CODE[self.exit_code]
        if self.exit_code is None and self.json and (kind := self.json.get("design_verdict", {}).get("kind", "met")) != "met":
            return "undecided" if kind == "undecided" else "failed"
        return None if self.expectations is None else worst({one.verdict for one in self.expectations})

    def to_dataframe(self) -> pd.DataFrame:
        """One row for each metric; the columns are the fields of `Metric`."""
        frame = pd.DataFrame([asdict(metric) for metric in self.values()], columns=list(Metric.__dataclass_fields__))
        return frame.rename(columns={"name": "metric"}).set_index("metric").astype({key: float for key in ("value", *LIMITS)})

    def scorecard(self) -> pd.Series:
        """The text of each row of the scorecard: `run.scorecard()["zone"]` says what a lost zone does. `table("scorecard")` has more columns."""
        return pd.Series(self._texts_of(self.json) if self.json else self._stored_scorecards()[0], name=self.title)

    def events(self, group: str = "outages") -> pd.DataFrame:
        """One row for each event of a simulation, with words instead of codes. Times are seconds.

        The groups are "outages", "quorum_losses", "failover_events", "broker_events" and "data_losses"; some scenarios have more.
        """
        with stored.opened(self._file()) as file:
            if group not in file.groups:
                raise unknown("group", group, file.groups)
            variables = file[group].variables
            frame = pd.DataFrame({name: stored.decoded(variable) for name, variable in variables.items()})
            frame.attrs["units"] = {name: variable.units for name, variable in variables.items() if "units" in variable.ncattrs()}
        return frame

    def _formats(self) -> dict[str, Callable[[], bytes]]:
        formats = super()._formats() | {".html": self._page}
        if self._kept:  # With enforce=False the run is repeated, because writing JUnit at once would warn of each scenario without expectations.
            formats.setdefault(".xml", lambda: self._stored().written("run", ".xml", "--no-enforce"))
        return formats

    def _alarms(self) -> list[Alarm]:
        if self.json:
            return [Alarm(one["kind"], one["text"], one.get("cluster") or "") for one in self.json.get("alarms", [])]
        with stored.opened(self._file()) as file:
            return alarms_in(file, "alarms")

    def _lines(self) -> list[str]:
        if "answer" in self.json:
            return self.answer
        # An .h5 file holds one line of the answer, and the oldest files none.
        figures = [repr(metric) for name, metric in self.items() if name.endswith(MAIN_METRICS)]
        return self.answer + figures + [f"{one.verdict}: {one.text}" for one in self.expectations or []]


class Explanation(Result):
    """What causes the downtime, and what would help. `table("improvements")` has the changes; `tables` names all tables."""

    def to_dataframe(self) -> pd.DataFrame:
        """One row for each cause of downtime; with `against="reference"`, for each difference from the reference architecture."""
        return self.table("reference" if "reference" in self.tables and "attribution" not in self.tables else "attribution")


class Bill(Result):
    """The costs of a month. `table("categories")` has the sums, and `table("sources")` the sources of the prices."""

    def to_dataframe(self) -> pd.DataFrame:
        """One row for each item."""
        return self.table("items")


class Incident(Result):
    """One simulated incident, second by second."""

    has_hdf5 = True

    def to_dataframe(self) -> pd.DataFrame:
        """One row for each interval, which lasts `from` one second `to` another. Counts are totals of the interval, and intervals differ in length."""
        if self.hdf5 is None:
            return self.table("timeline")
        with stored.opened(self.hdf5) as file:
            names = {"time": "from", "time_end": "to"}
            variables = {names.get(name, name): variable for name, variable in file.variables.items() if variable.dimensions == ("time",)}
            columns = {name: variable[...] for name, variable in variables.items()}
            units = {name: stored.attribute(variable, "units") for name, variable in variables.items()}
            for reason, counts in zip(file["reason"][...], file["rejected"][...].T):
                columns["rejected_" + reason.replace(" ", "_")] = counts
            for partition, leaders in enumerate(file["leader"][...].T, start=1):
                columns[f"leader_{partition}"] = leaders
        frame = pd.DataFrame(columns)
        frame.attrs["units"] = {name: units.get(name, "1") for name in columns}
        return frame

    def _formats(self) -> dict[str, Callable[[], bytes]]:
        """The page is a film, for which the program plays the incident again."""
        return super()._formats() | ({".html": lambda: self._stored().written("incident", ".html")} if self.hdf5 else {})

    def _summary(self) -> pd.DataFrame | None:
        if "phases" in self.tables:
            return self.table("phases").filter(["phase", "from", "length", "offered", "completed", "latency_p99"]).rename(columns=self._with_unit)
        return self.to_dataframe().filter(["from", "to", "offered", "completed", "latency_p99"])

    def _with_unit(self, column: str) -> str:
        unit = self.json["phases"]["units"].get(column)
        return f"{column} ({unit})" if unit else column


def alarms_in(file: Any, group: str) -> list[Alarm]:
    """The alarms of a group in an HDF5 file. Older files have none."""
    if group not in file.groups or "kind" not in file[group].variables:
        return []
    return [Alarm(*fields) for fields in zip(*(file[group][key][...] for key in ("kind", "text", "cluster")))]
