"""Opens result files. The content decides what a file is, not its name."""
import json
import os
import pathlib
import warnings
from typing import Any

import pandas as pd

from . import batch, stored
from .designs import Advice, Comparison, Sweep
from .errors import AlarmWarning, FileError
from .results import Bill, Explanation, Incident, Result, Run

# The first of these keys that a JSON has tells its command. Other commands give a plain Result.
_KINDS: dict[str, type[Result]] = {
    "expect": Run, "timeline": Incident, "availability": Comparison, "differences": Comparison, "reasons": Advice, "ways_out": Advice,
    "front": Sweep, "frontier": Sweep, "best": Sweep, "point_alarms": Sweep,
    "attribution": Explanation, "reference": Explanation, "survival": Explanation, "items": Bill,
}


def open(path: "str | os.PathLike[str]") -> Any:
    """Reads a result of any release: the .h5 file of a run, a batch, a sweep, an advice or an incident, or the JSON of a command.

    Returns a Run, Sweep, Advice, Incident, Comparison, Explanation, Bill or Result; for a batch, a DataFrame.
    Raises FileError for a damaged file and for any other file.
    """
    file = pathlib.Path(path).expanduser()
    try:
        content = file.read_bytes()
    except OSError as error:
        raise FileError(f"cannot read {file}: {error.strerror}") from error
    try:
        result = _of_hdf5(content) if content.startswith(stored.SIGNATURE) else _of_json(content)
        if isinstance(result, pd.DataFrame):
            batch.warn_of_rows(result, stacklevel=3)
            return result
        result.alarms  # A file with missing parts fails here, and not at its first use.
    except FileError as error:
        raise FileError(f"cannot read {file}: {error}") from None
    except (LookupError, TypeError, AttributeError, ValueError, OSError, RuntimeError) as error:
        raise FileError(f"cannot read {file}: it is damaged or incomplete ({error})") from error
    result._path = file.absolute()
    warn_of_alarms(result, stacklevel=3)
    return result


def warn_of_alarms(result: Result, stacklevel: int) -> None:
    """A script that reads only a value must not miss an alarm. The many designs of a search have theirs in a column instead."""
    if isinstance(result, Sweep) or (isinstance(result, Advice) and not result.json):
        return
    for alarm in result.alarms:
        warnings.warn(f"{alarm.design or result.title}: {alarm.text}", AlarmWarning, stacklevel=stacklevel)


def _of_hdf5(content: bytes) -> Result | pd.DataFrame:
    if not stored.is_intact(content):
        raise FileError("it is damaged or incomplete")
    with stored.opened(content) as file:
        names = set(file.variables)
        if str(stored.attribute(file, "source")).startswith("nines "):
            if batch.is_batch(file):
                return batch.with_board(batch.of_hdf5(content), None)
            if {"included", "expectations", "replications"} <= names:
                is_advice = stored.attribute(file, "command").split()[:2] == ["nines", "advise"]
                return Advice(hdf5=content) if is_advice else Sweep(hdf5=content)
            if {"metric", "value", "unit", "method"} <= names:
                return Run(hdf5=content)
            if {"time", "time_end", "reason", "rejected", "leader"} <= names:
                return Incident(hdf5=content)
    raise FileError("it is an HDF5 file, but not a result of nines")


def _of_json(content: bytes) -> Result | pd.DataFrame:
    try:
        data = json.loads(content)
    except (ValueError, RecursionError) as error:
        if content.lstrip().startswith(b"{") and content.count(b'"schema_version"') == 1:
            raise FileError(f"it is damaged or incomplete ({error})") from None
        data = None
    if not isinstance(data, dict) or data.get("tool") != "nines" or not {"title", "metrics"} & data.keys():
        raise FileError("it is not a result of nines in HDF5 or JSON. Scenarios are for nines.run, and CSV and JSON Lines for pandas")
    if data.get("schema_version") != 1:
        raise FileError(f"it has schema version {data.get('schema_version')}, and this package reads version 1")
    if "scenarios" in data and "counts" in data:
        return batch.with_board(batch.of_json(data), data.get("board"))
    result = next((kind for key, kind in _KINDS.items() if key in data), Result)(data)
    repr(result)  # Reads the answer and the designs.
    if data.get("board"):
        result.board(), result._repr_html_()
    if isinstance(result, Run):
        len(result), result.expectations
    return result
