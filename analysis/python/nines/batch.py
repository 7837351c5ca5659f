"""The result of a batch as a DataFrame with one row for each scenario."""
import warnings
from typing import Any

import numpy as np
import pandas as pd

from . import frames, stored
from .board import Board, as_frame
from .errors import AlarmWarning, NinesWarning, UsageError

_TEXTS = ("name", "product", "commands", "status", "error")


def is_batch(file: Any) -> bool:
    return bool(stored.attribute(file, "sweep_text") == "batch")


def of_hdf5(content: bytes) -> pd.DataFrame:
    with stored.opened(content) as file:
        points = np.arange(len(file["scenario"]))
        columns = frames.Columns()
        for name in ("scenario", *_TEXTS, "exit_code"):
            columns.add(name, file[name][...])
        columns.add("alarms", frames.alarm_kinds(file, points))
        frames.add_metrics(columns, file, points, intervals=True)
    return columns.frame(["scenario"]).set_index("scenario")


def of_json(batch: dict[str, Any]) -> pd.DataFrame:
    rows = batch["scenarios"]
    results = [row["result"] or {"scenario": {"name": ""}, "alarms": [], "metrics": {}} for row in rows]
    frame = frames.of_evaluations([{"name": row["scenario"], "alarms": result["alarms"], "metrics": result["metrics"]}
                                   for row, result in zip(rows, results)], intervals=True).copy()  # Or pandas warns of fragments.
    frame.insert(1, "name", [result["scenario"]["name"] for result in results])
    for position, name in enumerate((*_TEXTS[1:], "exit_code"), start=2):
        frame.insert(position, name, [row[name] for row in rows])
    frame.attrs["axes"] = ["scenario"]
    return frame.rename(columns={"design": "scenario"}).set_index("scenario")


def with_board(frame: pd.DataFrame, board: Board | None) -> pd.DataFrame:
    """Gives this one frame the method `board()`. In `attrs`, a board would make pandas.concat drop the units of two batches."""
    def board_of_batch() -> pd.DataFrame:
        """What each scenario gives for its price, with the columns of `Result.board()`."""
        if not board:
            raise UsageError("this file does not store the board of its batch: run the batch again, or open its .json file")
        return as_frame(board)

    object.__setattr__(frame, "board", board_of_batch)
    return frame


def warn_of_rows(frame: pd.DataFrame, stacklevel: int) -> None:
    """A script that reads only a column of figures must not miss a row without them, or an alarm."""
    for error in frame["error"][frame["error"] != ""]:
        warnings.warn(error, NinesWarning, stacklevel=stacklevel)
    for path, kinds in frame["alarms"][frame["alarms"] != "none"].items():
        warnings.warn(f"{path} has alarms: {kinds}", AlarmWarning, stacklevel=stacklevel)
