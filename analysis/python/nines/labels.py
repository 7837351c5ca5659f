"""Writes names next to the marks of a chart, clear of the marks and of each other."""
import textwrap
from collections.abc import Sequence
from typing import Any, NamedTuple

import numpy as np
from matplotlib.artist import Artist

TARGET_COLOUR = "#b2182b"
# Lengths are in points.
_MARK_RADIUS, _RING_RADIUS, _GAP = 5, 8, 1.5
_DISTANCES = (10, 14, 20, 28, 38, 50, 65, 85, 110, 140, 180)  # From a mark to its name.
_ANGLES = np.radians(np.arange(0, 360, 15))
_LINE_LENGTH = 28  # In characters.


class Label(NamedTuple):
    """The name of the design at `x` and `y`. The label of a target has only one of them, and may lie anywhere along its line."""

    text: str
    x: Any
    y: Any
    is_named: bool = False  # The answer names this design. Its mark has a ring, and its label is bold.


def literal(text: str) -> str:
    """Matplotlib would read the text between two dollar signs as a formula."""
    return text.replace("$", r"\$")


def write(ax: Any, labels: Sequence[Label]) -> None:
    """Targets and named designs get their places first. A label for which the chart has no room is hidden."""
    ax.add_artist(_Placer(ax, sorted(labels, key=lambda label: not (label.is_named or _is_target(label)))))


def _is_target(label: Label) -> bool:
    return label.x is None or label.y is None


def _wrapped(text: str) -> str:
    """Breaks lines after commas where it can."""
    lines = [""]
    for part in text.replace(", ", ",\n").replace(": ", ":\n").splitlines():
        if lines[-1] and len(lines[-1]) + len(part) >= _LINE_LENGTH:
            lines.append("")
        lines[-1] = f"{lines[-1]} {part}".strip()
    return "\n".join(textwrap.fill(line, _LINE_LENGTH + 10) for line in lines)


def _overlaps(boxes: Any, others: Any) -> Any:
    """For each box, the number of others that it overlaps. A box is (left, bottom, right, top)."""
    return ((boxes[:, None, :2] < others[None, :, 2:]) & (boxes[:, None, 2:] > others[None, :, :2])).all(axis=2).sum(axis=1)


def _around(points: Any, radius: float) -> Any:
    return np.hstack([points - radius, points + radius])


def _along(start: Any, end: Any, count: int) -> Any:
    """Boxes without area along a line."""
    return _around(np.linspace(start, end, count), 0)


def _places_around(anchor: Any, half: Any) -> tuple[Any, Any]:
    """Where a leader can end, and the centre of a label there. `half` is half of the label's size."""
    distances, angles = (grid.reshape(-1, 1) for grid in np.meshgrid(_DISTANCES, _ANGLES))
    directions = np.hstack([np.cos(angles), np.sin(angles)])
    ends = anchor + distances * directions
    return ends, ends + half * directions / np.abs(directions).max(axis=1, keepdims=True)


def _places_along(anchor: Any, half: Any, frame: Any, side: int) -> Any:
    """Centres on both sides of a target's line, which begins at `anchor` and runs along x (side 0) or y (side 1)."""
    centres = np.array([anchor + sign * (half + 1) for sign in (1, -1) for _ in range(40)])
    centres[:, side] = np.tile(np.linspace(frame[side] + half[side] + 2, frame[side + 2] - half[side] - 2, 40), 2)
    return centres


class _Placer(Artist):  # type: ignore[misc]
    """Moves the labels just before they are drawn. So they stay apart if a user changes the size, the limits or the layout."""

    def __init__(self, ax: Any, labels: Sequence[Label]) -> None:
        super().__init__()
        self.set(zorder=0, in_layout=False)
        self._ax, self._labels = ax, labels
        self._texts = [self._annotation(label, literal(_wrapped(label.text)), ha="center", va="center", fontsize=8, zorder=5,
                                        fontweight="bold" if label.is_named else "normal", color=TARGET_COLOUR if _is_target(label) else None,
                                        bbox={"facecolor": ax.get_facecolor(), "alpha": 0.7, "linewidth": 0, "pad": 0}) for label in labels]
        # The leaders are separate from the texts, so that the extent of a text is that of its letters.
        self._leaders = [self._annotation(label, "", zorder=2, arrowprops={"arrowstyle": "-", "color": "0.4", "linewidth": 0.6, "shrinkA": 0,
                                                                           "shrinkB": _RING_RADIUS if label.is_named else _MARK_RADIUS - 1})
                         for label in labels]

    def _annotation(self, label: Label, text: str, **style: Any) -> Any:
        place = (label.x, label.y)
        return self._ax.annotate(text, tuple(0 if one is None else one for one in place), xytext=(0, 0), textcoords="offset points", in_layout=False,
                                 xycoords=tuple("axes fraction" if one is None else "data" for one in place), annotation_clip=False, **style)

    def _anchor(self, label: Label) -> Any:
        """In pixels."""
        ax = self._ax
        x = ax.get_xlim()[0] if label.x is None else np.ravel(ax.convert_xunits(label.x))[0]
        y = ax.get_ylim()[0] if label.y is None else np.ravel(ax.convert_yunits(label.y))[0]
        return ax.transData.transform([x, y])

    def draw(self, renderer: Any) -> None:
        ax, scale = self._ax, renderer.points_to_pixels(1)
        frame, marks, lines, leaders = ax.bbox.extents / scale, self._marks(scale), self._lines(scale), np.empty((0, 4))
        anchors = [self._anchor(label) / scale for label in self._labels]
        rings = _around(np.reshape([anchor for anchor, label in zip(anchors, self._labels) if label.is_named], (-1, 2)), _RING_RADIUS)
        foreign = [one for one in [*ax.texts, ax.get_legend()] if one is not None and one not in [*self._texts, *self._leaders]]
        texts = np.reshape([one.get_window_extent(renderer).extents / scale for one in foreign], (-1, 4))
        for label, text, leader, anchor in zip(self._labels, self._texts, self._leaders, anchors):
            text.set_visible(True)
            half = text.get_window_extent(renderer).size / scale / 2 + _GAP
            if _is_target(label):
                ends = centres = _places_along(anchor, half, frame, int(label.y is None))
            else:
                ends, centres = _places_around(anchor, half)
            boxes = np.hstack([centres - half, centres + half])
            is_inside = (boxes[:, :2] >= frame[:2]).all(axis=1) & (boxes[:, 2:] <= frame[2:]).all(axis=1)
            free = np.flatnonzero(is_inside & (_overlaps(boxes, np.vstack([marks, rings, texts])) == 0))
            is_shown = len(free) > 0 and bool(_overlaps(_around(anchor[None], 1), frame[None])[0])
            text.set_visible(is_shown)
            leader.set_visible(is_shown and not _is_target(label))
            if not is_shown:
                continue
            # A near place is best, unless the label covers a line, crowds another design, or its leader crosses something.
            others = marks[np.abs(marks[:, :2] + _MARK_RADIUS - anchor).max(axis=1) > _MARK_RADIUS]
            penalty = 25 * (_overlaps(boxes[free], lines) > 0) + 20 * (_overlaps(boxes[free] + [-6, -6, 6, 6], others) > 0)
            if not _is_target(label):
                paths = _around(np.linspace(anchor, ends[free], 16, axis=1).reshape(-1, 2), 0)
                crosses_text, crosses_mark = (_overlaps(paths, some).reshape(len(free), -1).any(axis=1) for some in (texts, others))
                penalty = (penalty + np.hypot(*(ends[free] - anchor).T) + 100 * crosses_text + 30 * crosses_mark
                           + 100 * (_overlaps(boxes[free], leaders) > 0))
            best = free[np.argmin(penalty)]
            text.xyann, leader.xyann = tuple(centres[best] - anchor), tuple(ends[best] - anchor)
            texts = np.vstack([texts, boxes[best]])
            if leader.get_visible():
                leaders = np.vstack([leaders, _along(anchor, ends[best], 30)])

    def _marks(self, scale: float) -> Any:
        """The boxes of all marks. Those within the same few points count once, because a sweep can have 100,000."""
        drawn = [one.get_offset_transform().transform(np.asarray(one.get_offsets())) for one in self._ax.collections if hasattr(one, "get_sizes")]
        points = np.vstack([np.empty((0, 2)), *drawn]) / scale
        points = points[np.isfinite(points).all(axis=1)]
        grain = 1 if len(points) < 1000 else 5
        return _around(np.unique(np.round(points / grain), axis=0) * grain, _MARK_RADIUS + grain / 2)

    def _lines(self, scale: float) -> Any:
        """Points on the target and the frontier."""
        corners = [line.get_transform().transform(line.get_path().vertices) / scale for line in self._ax.lines]
        return np.vstack([np.empty((0, 4)), *(_along(start, end, 2 + int(min(np.abs(end - start).max(), 2000)) // 8)
                                              for line in corners if np.isfinite(line).all() for start, end in zip(line, line[1:]))])
