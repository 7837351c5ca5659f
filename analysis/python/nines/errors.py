"""Exceptions and warnings. A failed expectation and an alarm are not errors: they are part of the result."""
import difflib
import re
import signal
from collections.abc import Iterable
from dataclasses import dataclass

ANSWERED = (0, 4, 5, 7)  # Exit codes: fine, an expectation failed, the second scenario is worse, an expectation is undecided.


class Error(Exception):
    """The base of all exceptions of this package."""


class UsageError(Error, ValueError):
    """An option is unknown, has an invalid value, or contradicts another one."""


class FileError(Error, OSError):
    """A file cannot be read or written, is damaged, or is not a result of nines."""


class ProgramError(Error, RuntimeError):
    """The program was not found, or it ended without an answer."""


@dataclass(frozen=True)
class Problem:
    """One mistake in a scenario. Lines and columns count from 1.

    For a value of `set=`, `file` is the option ("--set cluster.x=3"), and there is no line.
    """

    file: str
    line: int | None
    column: int | None
    message: str


class ScenarioError(Error, ValueError):
    """The scenario is invalid. `problems` lists all mistakes; `file`, `line` and `column` are those of the first."""

    def __init__(self, text: str) -> None:
        super().__init__(text)
        self.problems = _problems_in(text)
        first = self.problems[0]
        self.file, self.line, self.column = first.file, first.line, first.column


class NinesWarning(UserWarning):
    """A warning of the program, such as a setting without effect."""


class AlarmWarning(NinesWarning):
    """A result has an alarm: read it before you rely on the figures."""


REFUSALS: dict[int, type[Error]] = {2: UsageError, 3: ScenarioError, 8: FileError}  # By exit code.


def failure(exit_code: int, messages: str) -> Error:
    """The exception for a program that gave no answer."""
    if exit_code in REFUSALS:
        return REFUSALS[exit_code](messages)
    how = f"was killed by a signal ({signal.strsignal(-exit_code)})" if exit_code < 0 else f"exited with code {exit_code}"
    return ProgramError(f"nines {how} and gave no result\n{messages}".rstrip())


def _problems_in(text: str) -> list[Problem]:
    """Reads the format that compilers use: FILE:LINE:COLUMN: error: MESSAGE. Indented lines quote the scenario."""
    found = re.findall(r"^(\S.*?)(?::(\d+):(\d+))?: error: (.*)$", text, re.MULTILINE)
    problems = [Problem("" if file == "nines" else file, int(line) if line else None, int(column) if column else None, message)
                for file, line, column, message in found]
    return problems or [Problem("", None, None, text)]


def unknown(kind: str, name: object, known: Iterable[str]) -> KeyError:
    """The error for a name that a result does not have, with the nearest names."""
    names = list(known)
    near = difflib.get_close_matches(str(name), names) or [one for one in names if one.endswith(f".{name}")]
    hint = f"did you mean {' or '.join(near)}?" if near else f"it has {', '.join(names) or 'none'}"
    return KeyError(f"this result has no {kind} {name!r}; {hint}")
