"""Asks the program about a finished result: for its page, its other formats, one of its designs, or the ranks of its designs."""
import contextlib
import os
import pathlib
import re
import tempfile
import warnings
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from . import arguments, process
from .errors import ANSWERED, NinesWarning, UsageError, failure
from .progress import ProgressLine


@dataclass(frozen=True)
class Stored:
    """The bytes of a result, and the file that they came from, if any."""

    content: bytes = field(repr=False)
    ending: str
    path: pathlib.Path | None = None

    def printed(self, *words: str) -> bytes:
        """What `nines report` prints for this result."""
        with temporary_folder() as folder:
            return self._call("report", folder, words)

    def written(self, command: str, ending: str, *words: str) -> bytes:
        """The file that `nines COMMAND RESULT -o FILE` writes."""
        with temporary_folder() as folder:
            file = folder / f"answer{ending}"
            self._call(command, folder, [f"--out={file}", *words])
            return without_folder(file.read_bytes(), folder)

    def _call(self, command: str, folder: pathlib.Path, words: Sequence[str]) -> bytes:
        return call(command, [self._operand(folder), *words], folder)

    def _operand(self, folder: pathlib.Path) -> str:
        """The original file if it is unchanged: pages name it, and results of the first release need the files next to it."""
        with contextlib.suppress(OSError):
            if self.path and self.path.suffix == self.ending and self.path.read_bytes() == self.content:
                return arguments.file_operand(os.path.relpath(self.path))
        file = folder / f"result{self.ending}"
        file.write_bytes(self.content)
        return str(file)


@dataclass(frozen=True)
class Design:
    """One design of a result. Every command takes it in place of a scenario."""

    name: str
    source: Stored = field(repr=False)
    point: int | None = None  # Its number in the sweep. None for the best design, and for a result with one design.

    def save(self, path: "str | os.PathLike[str]") -> None:
        """Writes a scenario file. A trace or a catalogue that only the result still has is written next to it."""
        try:
            self.source.printed(*arguments.options({"write": os.path.expanduser(path), "only": self.point}))
        except UsageError as error:
            if self.point is not None:
                raise
            raise UsageError(f"{error}\nIn Python, designs.scenario(row) chooses a design.") from None


def call(command: str, words: Sequence[str], folder: pathlib.Path) -> bytes:
    """Runs a command whose answer is not a Result, and returns its standard output."""
    with tempfile.TemporaryFile() as stdin, tempfile.TemporaryFile() as stdout:
        ended = process.call([command, *words], stdin, stdout, ProgressLine(command, True))
        messages = ended.messages.replace(f"{folder}/", "")
        if ended.exit_code not in ANSWERED:
            raise failure(ended.exit_code, messages)
        warn_of_messages(messages, stacklevel=2)
        stdout.seek(0)
        return stdout.read()


def warn_of_messages(messages: str, stacklevel: int) -> None:
    for warning in re.findall(r"^\S.*?: warning: .*$", messages, re.MULTILINE):
        warnings.warn(warning, NinesWarning, stacklevel=stacklevel + 1)


def without_folder(content: bytes, folder: pathlib.Path) -> bytes:
    return content.replace(os.fsencode(f"{folder}/"), b"")


@contextlib.contextmanager
def temporary_folder() -> Iterator[pathlib.Path]:
    with tempfile.TemporaryDirectory(prefix="nines-") as name:
        yield pathlib.Path(name)
