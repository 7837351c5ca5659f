"""Draws one column of the designs against another."""
import math
import re
from typing import Any

import matplotlib.pyplot as plt
import pandas as pd

from . import guides, labels
from .board import Board
from .errors import unknown
from .frames import RULED_OUT, axis_words, design_verdicts

# Markers differ in shape too. The colours are from Okabe and Ito's palette for colour-blind readers.
_STYLES = {"not met": ("x", "#d55e00"), "not supported": ("P", "#d55e00"), "cannot work": ("X", "#d55e00"),
           "undecided": ("^", "#e69f00"), "not judged": ("o", "#0072b2"), "met": ("o", "#009e73")}
_MOST_LABELS, _MOST_ERROR_BARS, _MOST_PANELS, _PANELS_IN_A_ROW = 12, 200, 24, 3


def scatter(frame: pd.DataFrame, x: str, y: str, title: str, ax: Any, board: Board | None) -> Any:
    """`frame` is the DataFrame of a result, with intervals. `board` has the targets. Returns the first panel."""
    for column in (x, y):
        if column not in frame:
            raise unknown("column", column, frame)
    axes = [axis for axis in frame.attrs["axes"] if axis not in (x, y)]
    conditions = [axis for axis in axes if axis in frame.attrs.get("conditions", []) and axis != "repeat"]
    headings = axis_words(frame, conditions)
    count, is_own_figure = headings.nunique(), ax is None
    if ax is not None or not 1 < count <= _MOST_PANELS:
        ax = ax or plt.subplots(figsize=(9, 6), layout="constrained")[1]
        panels, titles = {ax: frame.index}, [title]
    else:
        titles = list(headings.unique())
        panels = {panel: frame.index[headings == heading] for panel, heading in zip(_panels(count, title), titles)}
        axes = [axis for axis in axes if axis not in conditions]
    frame = _with_standings(frame, board)
    xs, ys = (_values(frame, column)[0].rename(column) for column in (x, y))
    for (panel, rows), heading in zip(panels.items(), titles):
        targets = _draw_panel(panel, frame, rows, x, y, board)
        names = _draw_standings(panel, frame.loc[rows], xs, ys, axes, has_one_frontier=headings[rows].nunique() == 1)
        labels.write(panel, targets + names)
        panel.set_title(labels.literal(heading))
        below = {"loc": "upper center", "bbox_to_anchor": (0.5, -0.12), "ncol": 4 if len(panels) == 1 else 2, "frameon": False}
        panel.legend(fontsize=8, **(below if is_own_figure else {}))
    return next(iter(panels))


def _with_standings(frame: pd.DataFrame, board: Board | None) -> pd.DataFrame:
    """A comparison has its shortlist and its named designs only in its board."""
    if board is None or frame.attrs["axes"] != ["design"] or board["axes"]:
        return frame
    rows = board["rows"]
    return frame.assign(shortlist=frame["design"].isin([row["name"] for row in rows if row["shortlist"]]),
                        best=frame["design"].isin([row["name"] for row in rows if row["standing"]][:1]))


def _panels(count: int, title: str) -> list[Any]:
    """A new figure with so many panels, which share their scales."""
    columns = min(count, _PANELS_IN_A_ROW)
    rows = math.ceil(count / columns)
    figure, grid = plt.subplots(rows, columns, figsize=(5 * columns, 5.5 * rows), sharex=True, sharey=True, layout="constrained")
    figure.suptitle(labels.literal(title))
    for panel in grid.flat[count:]:
        panel.remove()
    for panel in figure.axes:
        panel.tick_params(labelbottom=True)
    return list(figure.axes)


def _draw_panel(ax: Any, frame: pd.DataFrame, own: pd.Index, x: str, y: str, board: Board | None) -> list[labels.Label]:
    """Draws the rows `own`, on scales that suit all rows. Returns the labels of the targets."""
    (xs, x_label), (ys, y_label) = _values(frame, x), _values(frame, y)
    known = xs.notna() & ys.notna()
    drawn = known & frame.index.isin(own)
    verdicts = design_verdicts(frame)
    size = 40 if drawn.sum() <= _MOST_ERROR_BARS else 8
    for axis, values in ((ax.xaxis, xs[known]), (ax.yaxis, ys[known])):
        if values.dtype == object:
            axis.update_units(values.unique())  # Texts keep the order of the designs.

    for verdict, (marker, colour) in _STYLES.items():
        if (rows := drawn & (verdicts == verdict)).any():
            ax.scatter(xs[rows], ys[rows], s=size, marker=marker, color=colour, zorder=3.3, label=f"{verdict}: {rows.sum():,}",
                       alpha=0.3 if verdict in ("not supported", "cannot work") else 1)
    if (rows := drawn & (frame.alarms != "none")).any():
        ax.scatter(xs[rows], ys[rows], s=2.5 * size, marker="s", facecolors="none", edgecolors="0.6", label=f"with an alarm: {rows.sum():,}")
    if missing := len(own) - drawn.sum():
        ax.plot([], [], " ", label=f"not drawn, no value: {missing:,}")
    if drawn.sum() <= _MOST_ERROR_BARS:
        _draw_intervals(ax, frame[drawn], (x, xs[drawn]), (y, ys[drawn]))

    ax.margins(0.1)
    ax.set(xlabel=labels.literal(x_label), ylabel=labels.literal(y_label))
    ax.grid(alpha=0.3)
    return guides.draw_axis(ax, "x", x, xs[known], board) + guides.draw_axis(ax, "y", y, ys[known], board)


def _values(frame: pd.DataFrame, column: str) -> tuple[pd.Series, str]:
    """The values to draw and the label of their axis. An axis that is written in one unit, such as "3/year", is drawn in that unit."""
    values, unit = frame[column], frame.attrs["units"].get(column, "")
    if column + ".label" in frame:
        texts = frame[column + ".label"]
        written = {label: re.fullmatch(r"([-+]?[\d.]+(?:[eE][-+]?\d+)?) ?(.*)", label) for label in texts.unique()}
        parts = {label: match.groups() for label, match in written.items() if match}
        units = {written_unit for _, written_unit in parts.values()}
        if len(parts) == len(written) and len(units) == 1:
            values, unit = texts.map({label: float(number) for label, (number, _) in parts.items()}), re.sub("^/", "1/", units.pop())
    return values, column if unit in ("", "1", column) else f"{column} ({unit})"


def _draw_intervals(ax: Any, frame: pd.DataFrame, x: tuple[str, pd.Series], y: tuple[str, pd.Series]) -> None:
    label = "95 % interval"
    for draw, (column, values), (_, across) in ((ax.vlines, y, x), (ax.hlines, x, y)):
        low, high = (frame.get(column + limit, values).fillna(values) for limit in (".low", ".high"))
        if (rows := low != high).any():
            draw(across[rows], low[rows], high[rows], color="grey", linewidth=1, label=label)
            label = "_repeated"  # The legend skips labels with a leading underscore.


def _draw_standings(ax: Any, frame: pd.DataFrame, xs: pd.Series, ys: pd.Series, axes: list[str], has_one_frontier: bool) -> list[labels.Label]:
    """Draws the frontier, rings the best design, and returns the names. Of many designs, only the shortlist or the best one is named."""
    frame = frame[(xs.notna() & ys.notna())[frame.index]]
    usable = ~design_verdicts(frame).isin(RULED_OUT)
    shortlist, best = (frame.index[usable & frame[column]] if column in frame and frame[column].dtype == bool else frame.index[:0]
                       for column in ("shortlist", "best"))
    if has_one_frontier:
        guides.draw_frontier(ax, xs[shortlist], ys[shortlist], str(xs.name), str(ys.name))
    if 0 < len(best) <= _MOST_LABELS:
        guides.draw_rings(ax, xs[best], ys[best])
    rows = next((rows for rows in (frame.index, shortlist.union(best), best) if len(rows) <= _MOST_LABELS), best[:0])
    names = axis_words(frame.loc[rows], axes)
    return [labels.Label(names[row], xs[row], ys[row], row in best) for row in rows if names[row]]
