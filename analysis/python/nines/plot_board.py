"""Draws the board's three figures against the cost, for all designs of a result."""
import re
import textwrap
from typing import Any

import matplotlib.pyplot as plt
import numpy as np
import pandas as pd
from matplotlib.lines import Line2D

from . import guides, labels
from .board import Board, figure_of
from .errors import UsageError
from .frames import RULED_OUT, axis_words, design_verdicts, verdict_word

_COST = "cost.month"
# Each colour has its own shape, so the chart can be read in grey. The colours are from Okabe and Ito's palette.
_STYLES = (("o", "#0072b2"), ("s", "#e69f00"), ("^", "#009e73"), ("D", "#cc79a7"), ("v", "#56b4e9"), ("P", "#d55e00"))
_UNUSABLE = "cannot work or not supported"
# How a mark shows the standing of its design: whether it is filled, its size, its opacity and whether it has a black edge.
_STANDINGS = {_UNUSABLE: (False, 22, 0.3, False), "misses a requirement": (False, 30, 0.9, False),
              "not on the shortlist": (True, 22, 0.8, False), "shortlist": (True, 55, 1.0, True)}
_TITLES = {"downtime.minutes_per_year": "Downtime, min a year\n(less is better)",
           "quorum_loss.infrastructure": "Quorum losses a year from\ninfrastructure faults (less is better)",
           "quorum_loss.cluster.per_year": "Quorum losses a year\n(less is better)",
           "throughput.healthy": "Throughput per second\n(more is better)"}
_MOST_CONDITIONS, _MOST_LABELS, _CROWD = 4, 9, 100


def charts(board: Board, frame: pd.DataFrame | None, points: Any) -> Any:
    """`frame` has all designs of a search, and `points` their numbers. Without it, the board's rows are all designs. Returns the Figure."""
    currencies = {row["metrics"][_COST]["unit"] for row in board["rows"] if not np.isnan(figure_of(row, _COST))}
    if len(currencies) != 1:
        raise UsageError("plot_board() needs the prices of the designs, all in one currency. board() shows them as a table")
    designs = _of_rows(board) if frame is None else _with_rows(_of_frame(board, frame), board, points)
    count = len(designs) + (board["left_out"] if frame is None else 0)
    # An advice prices thousands of designs whose failures it never computes.
    designs = designs[designs[_COST].notna() & (designs[board["plotted"][0]].notna() | (designs["label"] != ""))].copy()
    designs["group"] = _groups(designs["group"])
    conditions = list(designs["conditions"].unique())
    is_split = 1 < len(conditions) <= _MOST_CONDITIONS and len(conditions) < len(designs)
    parts = [designs[designs["conditions"] == one] for one in conditions] if is_split else [designs]
    figure, grid = plt.subplots(len(board["plotted"]), len(parts), figsize=(4 + 5.5 * len(parts), 10.5), sharex=True, sharey="row",
                                squeeze=False, layout="constrained")
    for panels, metric in zip(grid, board["plotted"]):
        for ax, part in zip(panels, parts):
            _draw_panel(ax, board, designs, part, metric)
        panels[0].set_ylabel(_TITLES.get(metric, metric))
    for top, bottom, heading in zip(grid[0], grid[-1], conditions):
        top.set_title(labels.literal(heading) if is_split else "", fontsize=10)
        bottom.set_xlabel(labels.literal(f"Cost, {next(iter(currencies))}"))
    lead = " ".join([board["headline"] + "." if board["headline"] else "", *board["sentences"]]).strip()
    lead = re.sub(r"(?<=\d) ", "\N{NO-BREAK SPACE}", lead)  # A number stays with its unit.
    figure.suptitle(labels.literal(textwrap.fill(lead, 105)), x=0.01, ha="left", fontsize=11)
    _draw_legend(grid[0][-1], board, designs, count - len(designs))
    return figure


def _standing(verdict: str, is_on_shortlist: bool) -> str:
    if verdict in RULED_OUT:
        return "misses a requirement" if verdict == "not met" else _UNUSABLE
    return "shortlist" if is_on_shortlist else "not on the shortlist"


def _of_rows(board: Board) -> pd.DataFrame:
    """One row for each design, with its figures and how to draw it."""
    main = board["main_axis"]
    return pd.DataFrame([{**{metric: figure_of(row, metric) for metric in (_COST, *board["plotted"])},
                          "standing": _standing(verdict_word(row["verdict"]), row["shortlist"]), "conditions": "",
                          "group": "" if main is None else row["keys"][main], "named": bool(row["standing"]),
                          "label": f"{row['standing']}: {row['label']}" if row["standing"] else row["label"]} for row in board["rows"]])


def _of_frame(board: Board, frame: pd.DataFrame) -> pd.DataFrame:
    """The same for the designs of a search, without labels."""
    designs = pd.DataFrame({metric: _figures(board, frame, metric) for metric in (_COST, *board["plotted"])}, index=frame.index)
    shortlist = frame.get("shortlist", pd.Series(False, index=frame.index))
    designs["standing"] = [_standing(*both) for both in zip(design_verdicts(frame), shortlist)]
    designs["conditions"] = axis_words(frame, [axis for axis in frame.attrs["conditions"] if axis != "repeat"])
    axis = None if board["main_axis"] is None else frame.attrs["axes"][board["main_axis"]]
    designs["group"] = "" if axis is None else frame.get(axis + ".label", frame[axis]).astype(str)
    return designs.assign(named=False, label="")


def _figures(board: Board, frame: pd.DataFrame, metric: str) -> Any:
    """With several clusters, the board shows one of them. Its column is the one with most of the board's figures."""
    shown = [figure_of(row, metric) for row in board["rows"]]
    names = [metric] if metric in frame else [name for name in frame if name.endswith("." + metric)]
    return frame[max(names, key=lambda name: int(np.isin(shown, frame[name]).sum()))] if names else np.nan


def _with_rows(designs: pd.DataFrame, board: Board, points: Any) -> pd.DataFrame:
    """Gives the board's rows their labels. Those of an advice have no number, so they replace the designs with their price and downtime."""
    rows, key = _of_rows(board), [_COST, board["plotted"][0]]
    if all(row["point"] is not None for row in board["rows"]):
        rows.index = pd.Index(np.searchsorted(points, [row["point"] for row in board["rows"]]))
        for column in rows.columns.difference(["conditions", "group"]):
            designs.loc[rows.index, column] = rows[column]
        return designs
    is_row = np.isclose(designs[key].to_numpy()[:, None], rows[key].to_numpy()).all(axis=2).any(axis=1)
    return pd.concat([rows, designs[~is_row]], ignore_index=True)


def _groups(values: pd.Series) -> pd.Series:
    """Joins neighbouring values of a long axis, so that each group has a style of its own."""
    distinct = values.unique()
    runs = np.array_split(distinct, min(len(distinct), len(_STYLES)))
    return values.map({value: run[0] if len(run) == 1 else f"{run[0]} to {run[-1]}" for run in runs for value in run})


def _draw_panel(ax: Any, board: Board, designs: pd.DataFrame, part: pd.DataFrame, metric: str) -> None:
    """Draws `part`, on scales that suit all designs."""
    known, part = (some.dropna(subset=[_COST, metric]) for some in (designs, part))
    for group, (marker, colour) in zip(designs["group"].unique(), _STYLES):
        for layer, (standing, (is_filled, size, opacity, has_edge)) in enumerate(_STANDINGS.items()):
            if len(those := part[(part["group"] == group) & (part["standing"] == standing)]):
                fading = 0.4 if len(part) > _CROWD and not has_edge else 1
                ax.scatter(those[_COST], those[metric], s=size * fading, marker=marker, alpha=opacity * fading, gid=standing,
                           facecolors=colour if is_filled else "none", edgecolors="black" if has_edge else colour, zorder=3 + layer / 10)
    shortlist = part[(part["standing"] == "shortlist") & (part["conditions"].nunique() == 1)]
    steps = guides.draw_frontier(ax, shortlist[_COST], shortlist[metric], _COST, metric)
    if len(named := part[part["named"].astype(bool)]):
        guides.draw_rings(ax, named[_COST], named[metric])
    ax.margins(0.1, 0.18)
    ax.grid(alpha=0.2)
    targets = guides.draw_axis(ax, "x", _COST, known[_COST], board) + guides.draw_axis(ax, "y", metric, known[metric], board)
    if ax.get_yscale() == "linear":  # From zero, so that a small difference looks small.
        top = max([0, *known[metric], *(target.y or 0 for target in targets)]) or 1
        ax.set_ylim(-0.04 * top, 1.25 * top)
    labelled = part[part["label"] != ""]
    if len(labelled) > _MOST_LABELS:
        labelled = labelled[labelled.index.isin(steps.union(named.index))]
    labels.write(ax, targets + [labels.Label(*fields) for fields in zip(*(labelled[column] for column in ("label", _COST, metric, "named")))])


def _draw_legend(ax: Any, board: Board, designs: pd.DataFrame, left_out: int) -> None:
    def mark(label: str, marker: str = "o", **style: Any) -> Any:
        return Line2D([], [], linestyle="", marker=marker, label=labels.literal(textwrap.fill(label, 24)), **style)

    handles = []
    if board["main_axis"] is not None:
        title = board["axes"][board["main_axis"]]
        handles += [mark(f"{title}: {group}", marker, color=colour) for group, (marker, colour) in zip(designs["group"].unique(), _STYLES)]
    colour = "0.45" if handles else _STYLES[0][1]
    for standing, (is_filled, size, opacity, has_edge) in reversed(_STANDINGS.items()):
        if count := (designs["standing"] == standing).sum():
            handles.append(mark(f"{standing} ({count:,})", markersize=size ** 0.5, alpha=opacity, markerfacecolor=colour if is_filled else "none",
                                markeredgecolor="black" if has_edge else colour))
    handles += [line for panel in ax.figure.axes for line in panel.lines if line.get_gid() == "frontier"][:1]
    if left_out:
        handles.append(mark(f"not drawn, figures are missing ({left_out:,})", ""))
    ax.legend(handles=handles, loc="upper left", bbox_to_anchor=(1.01, 1), fontsize=8, frameon=False)
