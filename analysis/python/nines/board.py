"""The program's board as a DataFrame and as a table for a notebook. Both only format the JSON under the key `board`."""
from html import escape
from typing import Any

import numpy as np
import pandas as pd

Board = dict[str, Any]

FAILURES = ("node", "zone", "region")
_MARKS_EXPLAINED = "✓ recovers within a minute; ▲ slowly, by hand or partly; ✗ stays down."
# Translucent colours suit light and dark themes.
_TINTS = {"good": "#009e7333", "limited": "#e69f0044", "down": "#d55e0044"}
_NAMED_TINT = "#0072b222"


def figure_of(row: dict[str, Any], metric: str) -> float:
    """NaN if the design has no value, or only a bound."""
    value = row["metrics"].get(metric, {}).get("value")
    return np.nan if value is None else float(value)


def as_frame(board: Board) -> pd.DataFrame:
    rows = board["rows"]
    metrics = [column["metric"] for column in board["columns"]]
    columns: dict[str, Any] = {metric: [figure_of(row, metric) for row in rows] for metric in metrics}
    columns |= {failure: [row["marks"][failure]["text"] for row in rows] for failure in FAILURES}
    columns |= {key: [row[key] for row in rows] for key in ("standing", "remark")}
    for key, absent in (("from", ""), ("cost", np.nan), ("effect", "")):
        columns["step." + key] = [row["step"][key] if row["step"] else absent for row in rows]
    frame = pd.DataFrame(columns, index=pd.Index([row["label"] for row in rows], name="design"))
    units: dict[str, str] = {}
    for metric in metrics:
        found = [row["metrics"].get(metric, {}).get("unit") for row in rows]
        distinct = [unit for unit in dict.fromkeys(found) if unit]
        if len(distinct) > 1:  # Costs in two currencies are two columns, as in to_dataframe().
            position, values = list(frame).index(metric), frame.pop(metric)
            for offset, unit in enumerate(distinct):
                frame.insert(position + offset, f"{metric}.{unit}", np.where([one == unit for one in found], values, np.nan))
        units |= {metric if len(distinct) == 1 else f"{metric}.{unit}": unit for unit in distinct}
    if "cost.month" in units:
        units["step.cost"] = units["cost.month"]
    frame.attrs = {"units": units, "targets": {column["metric"]: column["target"] for column in board["columns"] if column["target"] is not None},
                   **{key: board[key] for key in ("headline", "sentences", "effects", "notes", "left_out")}}
    return frame


def as_html(board: Board) -> str:
    headline = f"<b>{escape(board['headline'])}.</b> " if board["headline"] else ""
    headings = [("Design", "", "left"), *((column["title"], column["unit"], "right") for column in board["columns"]),
                *((failure.capitalize(), "fails", "left") for failure in board["failures"])]
    head = "".join(f'<th scope="col" style="text-align: {side}">{escape(title)}<br><small>{escape(unit)}</small></th>' for title, unit, side in headings)
    body = "".join(_row_html(row) for row in board["rows"])
    if board["judged"] and any(column["required"] for column in board["columns"]):
        required = "".join(_figure_html(column["required"]) for column in board["columns"])
        body += f'<tr><th scope="row" style="text-align: left">required</th>{required}<td colspan="{len(FAILURES)}"></td></tr>'
    left_out = [f"The table leaves out {board['left_out']:,} of the designs."] if board["left_out"] else []
    effects = "".join(f"<li>{escape(effect)}</li>" for effect in board["effects"])
    notes = "<br>".join(map(escape, [_MARKS_EXPLAINED, *board["notes"], *left_out]))
    return (f"<p>{headline}{escape(' '.join(board['sentences']))}</p><table><thead><tr>{head}</tr></thead><tbody>{body}</tbody></table>"
            + (f"<ul>{effects}</ul>" if effects else "") + f"<p><small>{notes}</small></p>")


def _figure_html(text: str) -> str:
    return f'<td style="text-align: right; white-space: nowrap">{escape(text)}</td>'


def _row_html(row: dict[str, Any]) -> str:
    """The figures and marks of a design, and its step on a second line."""
    name = "<br>".join(filter(None, [escape(row["label"]), row["standing"] and f"<b>{escape(row['standing'])}</b>",
                                     row["remark"] and f"<small>{escape(row['remark'])}</small>"]))
    cells = "".join(_figure_html(cell["text"]) for cell in row["cells"])
    for mark in (row["marks"][failure] for failure in FAILURES):
        cells += (f'<td title="{escape(mark["words"])}" style="text-align: left; white-space: nowrap; '
                  f'background: {_TINTS.get(mark["mark"], "none")}">{escape(mark["text"])}</td>')
    style = f'text-align: left; font-weight: normal; min-width: 11em; background: {_NAMED_TINT if row["standing"] else "none"}'
    page = f'<tr style="background: none; border-top: 1px solid #8884"><th scope="row" rowspan="{2 if row["step"] else 1}" style="{style}">{name}</th>'
    page += cells + "</tr>"
    if step := row["step"]:
        words = escape(f"{step['price']} more than {step['from']}. {step['effect']}")
        page += f'<tr style="background: none"><td colspan="{len(row["cells"]) + len(FAILURES)}" style="text-align: left"><small>{words}</small></td></tr>'
    return page
