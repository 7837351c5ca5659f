"""Draws designs with matplotlib."""
import math
import re
from typing import Any

import matplotlib.pyplot as plt
import matplotlib.ticker
import numpy as np
import pandas as pd

from .errors import unknown
from .frames import design_verdicts

# Markers differ in shape too. The colours are from Okabe and Ito's palette for colour-blind readers.
_STYLES = {"not met": ("x", "#d55e00"), "not supported": ("P", "#d55e00"), "cannot work": ("X", "#d55e00"),
           "undecided": ("^", "#e69f00"), "not judged": ("o", "#0072b2"), "met": ("o", "#009e73")}
_MOST_LABELS, _MOST_ERROR_BARS, _MOST_PANELS, _PANELS_IN_A_ROW = 12, 200, 24, 3


def scatter(frame: pd.DataFrame, x: str, y: str, title: str, ax: Any) -> Any:
    """`frame` is the DataFrame of a result, with intervals. Returns the first panel."""
    for column in (x, y):
        if column not in frame:
            raise unknown("column", column, frame)
    axes = [axis for axis in frame.attrs["axes"] if axis not in (x, y)]
    conditions = [axis for axis in axes if axis in frame.attrs.get("conditions", []) and axis != "repeat"]
    headings = _names(frame, conditions)
    count = headings.nunique()
    if ax is not None or not 1 < count <= _MOST_PANELS:
        ax = ax or plt.subplots(figsize=(8, 5), layout="constrained")[1]
        panels, titles = {ax: frame.index}, [title]
    else:
        titles = list(headings.unique())
        panels = {panel: frame.index[headings == heading] for panel, heading in zip(_panels(count, title), titles)}
        axes = [axis for axis in axes if axis not in conditions]
    for (panel, rows), heading in zip(panels.items(), titles):
        _draw_panel(panel, frame, rows, x, y)
        panel.set_title(heading.replace("$", r"\$"))
    xs, ys = _values(frame, x)[0], _values(frame, y)[0]
    for panel, rows in panels.items():  # Names need the final limits, which the panels share.
        _name_designs(panel, frame.loc[rows[xs[rows].notna() & ys[rows].notna()]], xs, ys, axes)
    return next(iter(panels))


def _panels(count: int, title: str) -> list[Any]:
    """A new figure with so many panels, which share their scales."""
    columns = min(count, _PANELS_IN_A_ROW)
    rows = math.ceil(count / columns)
    figure, grid = plt.subplots(rows, columns, figsize=(5 * columns, 4.5 * rows), sharex=True, sharey=True, layout="constrained")
    figure.suptitle(title.replace("$", r"\$"))
    for panel in grid.flat[count:]:
        panel.remove()
    for panel in figure.axes:
        panel.tick_params(labelbottom=True)
    return list(figure.axes)


def _draw_panel(ax: Any, frame: pd.DataFrame, own: pd.Index, x: str, y: str) -> None:
    """Draws the rows `own`, on scales that suit all rows."""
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
            ax.scatter(xs[rows], ys[rows], s=size, marker=marker, color=colour, zorder=3, label=f"{verdict}: {rows.sum():,}")
    if (rows := drawn & (frame.alarms != "none")).any():
        ax.scatter(xs[rows], ys[rows], s=4 * size, marker="s", facecolors="none", edgecolors="black", label=f"with an alarm: {rows.sum():,}")
    if missing := len(own) - drawn.sum():
        ax.plot([], [], " ", label=f"not drawn, no value: {missing:,}")
    if drawn.sum() <= _MOST_ERROR_BARS:
        _draw_intervals(ax, frame[drawn], (x, xs[drawn]), (y, ys[drawn]))

    _scale(ax.set_xscale, ax.xaxis, xs[known])
    _scale(ax.set_yscale, ax.yaxis, ys[known])
    ax.margins(0.1)
    ax.set(xlabel=x_label, ylabel=y_label)
    ax.grid(alpha=0.3)
    ax.legend()


def _values(frame: pd.DataFrame, column: str) -> tuple[pd.Series, str]:
    """The values to draw and the label of their axis. An axis that is written in one unit, such as "3/year", is drawn in that unit."""
    values, unit = frame[column], frame.attrs["units"].get(column, "")
    if column + ".label" in frame:
        labels = frame[column + ".label"]
        written = {label: re.fullmatch(r"([-+]?[\d.]+(?:[eE][-+]?\d+)?) ?(.*)", label) for label in labels.unique()}
        parts = {label: match.groups() for label, match in written.items() if match}
        units = {written_unit for _, written_unit in parts.values()}
        if len(parts) == len(written) and len(units) == 1:
            values, unit = labels.map({label: float(number) for label, (number, _) in parts.items()}), re.sub("^/", "1/", units.pop())
    return values, column if unit in ("", "1", column) else f"{column} ({unit})"


def _draw_intervals(ax: Any, frame: pd.DataFrame, x: tuple[str, pd.Series], y: tuple[str, pd.Series]) -> None:
    label = "95 % interval"
    for draw, (column, values), (_, across) in ((ax.vlines, y, x), (ax.hlines, x, y)):
        low, high = (frame.get(column + limit, values).fillna(values) for limit in (".low", ".high"))
        if (rows := low != high).any():
            draw(across[rows], low[rows], high[rows], color="grey", linewidth=1, label=label)
            label = "_repeated"  # The legend skips labels with a leading underscore.


def _scale(set_scale: Any, axis: Any, values: pd.Series) -> None:
    """A logarithmic scale if the values span more than a factor of 50. Ticks are plain numbers, without an offset."""
    if values.dtype == object or values.empty:
        return
    if values.min() > 0 and values.max() > 50 * values.min():
        set_scale("log")
        if values.max() < 1000 * values.min():
            axis.set_major_locator(matplotlib.ticker.LogLocator(subs=(1, 2, 5)))
    elif values.dtype.kind == "i":
        axis.set_major_locator(matplotlib.ticker.MaxNLocator(integer=True))
    axis.set_major_formatter(lambda value, _: np.format_float_positional(value, precision=10, fractional=False, trim="-"))


def _name_designs(ax: Any, frame: pd.DataFrame, xs: pd.Series, ys: pd.Series, axes: list[str]) -> None:
    """Writes the values of the axes next to each design, towards the middle of the picture and clear of the other names.

    Of many designs, only the shortlist or the best one is named.
    """
    for column in ("shortlist", "best"):
        if len(frame) > _MOST_LABELS and column in frame and frame[column].dtype == bool:
            frame = frame[frame[column]]
    if len(frame) > _MOST_LABELS:
        return
    names = _names(frame, axes)
    middle = ax.transAxes.transform((0.5, 0.5))[0]
    ax.autoscale_view()
    taken: list[tuple[bool, float]] = []  # The side and the height of each name, in points.
    for row in ys[frame.index].sort_values().index:
        place = (np.ravel(ax.convert_xunits(xs[row]))[0], np.ravel(ax.convert_yunits(ys[row]))[0])
        across, up = ax.transData.transform(place)
        is_left, own = across < middle, up * 72 / ax.figure.dpi
        height = own
        while any(side == is_left and abs(other - height) < 9 for side, other in taken):
            height += 1
        taken.append((is_left, height))
        ax.annotate(names[row].replace("$", r"\$"), place, xytext=(8 if is_left else -8, 4 + height - own), textcoords="offset points",
                    ha="left" if is_left else "right", fontsize=8)


def _names(frame: pd.DataFrame, axes: list[str]) -> pd.Series:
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
