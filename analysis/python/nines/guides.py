"""What both charts draw around the designs: the target, the frontier, and a ring for a design that the answer names."""
import re
from typing import Any

import numpy as np
import pandas as pd

from .board import Board
from .labels import TARGET_COLOUR, Label
from .scales import choose, percent

_MINUTES_IN_A_YEAR = 525_960
_HIGHER_IS_BETTER = re.compile(r"(^|\.)(uptime|nines|demand_met|requests\.succeeded|throughput)(\.|$)")
_LOWER_IS_BETTER = re.compile(r"(^|\.)(cost|downtime|quorum_loss|data_loss|latency|failover|rto|rpo)(\.|$)")


def _target_of(board: Board | None, metric: str) -> tuple[float, str] | None:
    """The board's target for a metric, and its words. The board states a required uptime as downtime."""
    columns = {column["metric"]: column for column in board["columns"] if column["target"] is not None} if board else {}
    if metric in columns:
        words = columns[metric]["target_words"]
        if columns[metric]["unit"] == "MB/s":  # The axis counts commands.
            words = columns[metric]["required"] + " MB/s"
        return columns[metric]["target"], words + (" min" if metric == "downtime.minutes_per_year" and words[-1:].isdigit() else "")
    if metric in ("uptime.all", "nines") and (downtime := columns.get("downtime.minutes_per_year")) and downtime["target"] > 0:
        gap = downtime["target"] / _MINUTES_IN_A_YEAR
        return -np.log10(gap) if metric == "nines" else 1 - gap, percent(round(1 - gap, 7)) + " required"
    return None


def draw_axis(ax: Any, side: str, column: str, values: pd.Series, board: Board | None) -> list[Label]:
    """Scales the axis `side`, "x" or "y", and draws the target as a dashed line. Returns the target's label, if there is one."""
    target = _target_of(board, column)
    choose(ax, side, column, values, target[0] if target else None)
    if target is None:
        return []
    value, words = target
    (ax.axhline if side == "y" else ax.axvline)(value, color=TARGET_COLOUR, linestyle="--", linewidth=1, gid="target")
    return [Label(words, None, value) if side == "y" else Label(words, value, None)]


def draw_frontier(ax: Any, xs: pd.Series, ys: pd.Series, x: str, y: str) -> pd.Index:
    """Steps through those designs of the shortlist that have the best `y` for their `x`, and returns them.

    It draws nothing unless both columns are metrics with a better and a worse end.
    """
    x_sign, y_sign = (-1 if _HIGHER_IS_BETTER.search(name) else 1 if _LOWER_IS_BETTER.search(name) else 0 for name in (x, y))
    if not x_sign or not y_sign or xs.empty or {xs.dtype.kind, ys.dtype.kind} != {"f"}:
        return xs.index[:0]
    order = np.lexsort([y_sign * ys, x_sign * xs])
    losses = y_sign * ys.to_numpy()[order]
    steps = order[np.append(True, losses[1:] < np.minimum.accumulate(losses)[:-1])]
    # The last step lasts to the end of the shortlist: paying more buys nothing in this figure.
    ax.plot([*xs.iloc[steps], xs.iloc[order[-1]]], [*ys.iloc[steps], ys.iloc[steps[-1]]], drawstyle="steps-post", color="0.25", linewidth=1.2,
            zorder=3.25, label="frontier of the shortlist", gid="frontier")
    return xs.index[steps]


def draw_rings(ax: Any, xs: pd.Series, ys: pd.Series) -> None:
    ax.scatter(xs, ys, s=200, facecolors="none", edgecolors="black", linewidths=1.4, zorder=4, label="best", gid="named")
