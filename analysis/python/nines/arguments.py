"""Turns Python values into options and scenario files of the program."""
import datetime
import json
import os
import re
from collections.abc import Iterable, Mapping
from typing import Any

from .errors import UsageError

_JOINED = {"regions", "fail-on", "metrics"}  # These options take one list with commas. Other options are repeated.
_ON_BY_DEFAULT = {"enforce", "in-place"}
_NO_ANSWER = {"format", "help", "list", "dry-run", "shard"}  # With these options the program prints no answer that the package can read.
_QUOTED_QUANTITY = re.compile(r'^( +|.*": )"([\d.]+(?:[eE][-+]?\d+)? ?(?![eEoOxX]+")(?:[^\W\d]|[/%])+)"(,?)$', re.MULTILINE)


def plain(value: Any) -> Any:
    """The value in the types of JSON. Accepts ranges, tuples, paths, durations, and the arrays and numbers of NumPy."""
    if isinstance(value, datetime.timedelta):
        return f"{value.total_seconds():.15g}s"
    if isinstance(value, datetime.date):
        return value.isoformat()
    if isinstance(value, os.PathLike):
        return os.fspath(value)
    if isinstance(value, Mapping):
        # PyYAML reads the key `on` of a script as True.
        return {"on" if key is True else str(key): plain(entry) for key, entry in value.items()}
    if hasattr(value, "tolist"):
        return plain(value.tolist())
    if value is None or isinstance(value, (str, bool, int, float)):
        return value
    if isinstance(value, Iterable) and not isinstance(value, (bytes, set, frozenset)):
        return [plain(entry) for entry in value]
    raise TypeError(f"a scenario or an option cannot hold {value!r}: use texts, numbers, lists and dicts")


def document(scenario: Mapping[str, Any]) -> str:
    """The scenario as JSON, which is valid YAML. Each value has its own line, because errors quote the line.

    Quantities such as "3/year" lose their quotes: on an axis, the program takes a quoted value for a text, not a number.
    """
    text = json.dumps(plain(scenario), indent=1, ensure_ascii=False)
    return _QUOTED_QUANTITY.sub(r"\1\2\3", text) + "\n"


def file_operand(path: "str | os.PathLike[str]") -> str:
    """A name or a path that the program cannot take for an option."""
    text = os.path.expanduser(path)
    return "./" + text if text.startswith("-") else text


def options(keywords: Mapping[str, Any]) -> list[str]:
    """`max_time="60s"` becomes --max-time=60s, True a flag, a list a repeated option, and a dict KEY=VALUE pairs.

    None and False leave the option out, but `enforce=False` and `in_place=False` switch a default off.
    A trailing underscore avoids a reserved word: `from_`, `for_`.
    """
    words = []
    for keyword, given in keywords.items():
        name, value = keyword.rstrip("_").replace("_", "-"), plain(given)
        if value is False and name in _ON_BY_DEFAULT:
            words.append(f"--no-{name}")
        if value is None or value is False:
            continue
        if name in _NO_ANSWER:
            raise UsageError(f"the option --{name} works only on the command line")
        if value is True:
            words.append(f"--{name}")
        elif isinstance(value, dict):
            words += [f"--{name}={key}={_joined(entry) if name == 'vary' else _typed(entry)}" for key, entry in value.items()]
        elif isinstance(value, list) and name not in _JOINED:
            words += [f"--{name}={_typed(entry)}" for entry in value]
        else:
            words.append(f"--{name}={_joined(value)}")
    return words


def _joined(value: Any) -> str:
    return ",".join(map(_typed, value)) if isinstance(value, list) else _typed(value)


def _typed(value: Any) -> str:
    """A text is passed as if it were typed on the command line. A whole float, as from a row of a DataFrame, is a whole number."""
    if isinstance(value, float) and value.is_integer():
        value = int(value)
    return value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)
