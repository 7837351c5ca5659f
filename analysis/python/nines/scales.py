"""Chooses the scale and the ticks of a chart's axis."""
import re
from typing import Any

import matplotlib.ticker
import numpy as np
import pandas as pd

_UPTIME = re.compile(r"(^|\.)(uptime(\.|$)|demand_met$|requests\.succeeded$)")
# The first digits of the ticks' distances from 100 %, from few ticks to many.
_TICK_STEPS: list[list[float]] = [[1], [1, 2, 5], [1, 1.5, 2, 3, 4, 5, 7], [half / 2 for half in range(2, 20)]]


def _is_uptime(column: str, values: pd.Series) -> bool:
    return bool(_UPTIME.search(column) and values.dtype.kind == "f" and values.dropna().between(0, 1).all())


def choose(ax: Any, side: str, column: str, values: pd.Series, target: float | None = None) -> None:
    """Sets the axis `side`, "x" or "y", so that it shows all values and the target."""
    if values.dtype.kind not in "iuf" or values.empty:
        return
    numbers = np.append(values, [] if target is None else [target])
    if _is_uptime(column, values):
        _in_nines(ax, side, numbers)
        return
    axis = getattr(ax, side + "axis")
    if numbers.min() > 0 and values.max() > 20 * values.min():
        ax.set(**{side + "scale": "log"})
        axis.set_minor_formatter(matplotlib.ticker.NullFormatter())
        if numbers.max() < 1000 * numbers.min():
            axis.set_major_locator(matplotlib.ticker.LogLocator(subs=(1, 2, 5)))
    elif values.dtype.kind == "i":
        axis.set_major_locator(matplotlib.ticker.MaxNLocator(integer=True))
    axis.set_major_formatter(lambda value, _: _plain(value))


def percent(share: float) -> str:
    return _plain(100 * share) + " %"


def _plain(value: float) -> str:
    return str(np.format_float_positional(value, precision=12, fractional=False, trim="-"))


def _in_nines(ax: Any, side: str, uptimes: Any) -> None:
    """Each further nine is an equal step. An uptime of 100 % lies about one step beyond the best other one."""
    gaps = 1 - uptimes
    least = max(gaps[gaps > 0].min(initial=1), 1e-10)
    offset = least / 10 if gaps.min() < least else 0

    def nines_of(uptime: Any) -> Any:
        return -np.log10(np.maximum(1 - np.asarray(uptime) + offset, 1e-15))

    def uptime_of(nines: Any) -> Any:
        return 1 + offset - 10.0 ** -np.asarray(nines)

    low, high = nines_of(uptimes.min()), nines_of(uptimes.max())
    margin = max(0.15 * (high - low), 0.05)
    limits = uptime_of([low - margin, high + margin])
    for steps in _TICK_STEPS:
        ticks = [1 - step * 10.0 ** -power for power in range(11) for step in steps if step * 10.0 ** -power >= 5 * offset]
        ticks = sorted(tick for tick in [*ticks, *([1.0] if offset else [])] if max(limits[0], 0) <= tick <= limits[1])
        if len(ticks) >= 3:
            break
    getattr(ax, f"set_{side}scale")("function", functions=(nines_of, uptime_of))
    getattr(ax, f"set_{side}lim")(*limits)
    axis = getattr(ax, side + "axis")
    axis.set_major_locator(matplotlib.ticker.FixedLocator(ticks))
    axis.set_major_formatter(lambda value, _: percent(value))
