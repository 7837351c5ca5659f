"""Finds the program, runs it, and stops it when Python is interrupted."""
import contextlib
import fcntl
import os
import re
import selectors
import shutil
import struct
import subprocess
import termios
import tty
from collections.abc import Iterator
from typing import IO, NamedTuple

from .errors import ProgramError
from .progress import ProgressLine


class Ended(NamedTuple):
    exit_code: int  # Negative if a signal ended the program.
    messages: str  # Standard error without the progress line.


def find_program() -> str:
    """The path of the program: the one that the variable NINES names, else `nines` on the PATH, else the one in the wheel."""
    if named := os.environ.get("NINES"):
        if found := shutil.which(os.path.expanduser(named)):
            return os.path.abspath(found)
        raise ProgramError(f"the variable NINES names {named}, which is not a program")
    if found := shutil.which("nines") or shutil.which(os.path.join(os.path.dirname(__file__), "portable/bin/nines")):
        return os.path.abspath(found)
    raise ProgramError("the program nines was not found: put it on the PATH, name it in the variable NINES, "
                       "or install the wheel that analysis/python/wheel.sh builds")


def call(words: list[str], stdin: IO[bytes], stdout: IO[bytes], line: ProgressLine) -> Ended:
    """Runs the program until it ends. After any exception, also KeyboardInterrupt, the program has ended too."""
    program = find_program()
    with _terminal() as (ours, theirs):
        try:
            process = subprocess.Popen([program, *words], stdin=stdin, stdout=stdout, stderr=theirs, env={**os.environ, "TERM": "xterm"})
        except OSError as error:
            raise ProgramError(f"cannot start {program}: {error.strerror}") from error
        try:
            theirs.close()
            messages = _follow(ours, line)
            return Ended(process.wait(), messages)
        finally:
            _stop(process)
            line.clear()


@contextlib.contextmanager
def _terminal() -> Iterator[tuple[IO[bytes], IO[bytes]]]:
    """Both ends of a pseudo-terminal. On a terminal the program reports its progress ten times a second, on a pipe every ten seconds."""
    try:
        ours, theirs = os.openpty()
        tty.setraw(theirs)
        fcntl.ioctl(theirs, termios.TIOCSWINSZ, struct.pack("4H", 24, 120, 0, 0))
    except OSError:  # Some containers have no pseudo-terminals.
        ours, theirs = os.pipe()
    with open(ours, "rb", buffering=0) as reading, open(theirs, "wb", buffering=0) as writing:
        yield reading, writing


def _follow(stderr: IO[bytes], line: ProgressLine) -> str:
    """Reads standard error to its end. A message ends with a line feed, and the progress line with a carriage return."""
    messages, pending, progress = [], b"", ""
    with selectors.DefaultSelector() as selector:
        selector.register(stderr, selectors.EVENT_READ)
        while True:
            if selector.select(timeout=0.25):
                try:
                    more = stderr.read(1 << 16)
                except OSError:  # Linux reports the end of a pseudo-terminal as an error.
                    break
                if not more:
                    break
                *parts, pending = re.split(rb"(?<=[\r\n])", pending + more)
                for part in parts:
                    if part.endswith(b"\n"):
                        messages.append(part)
                    elif part != b"\r":
                        progress = part.decode(errors="replace").strip()
            line.show(progress)
    return b"".join([*messages, pending]).decode(errors="replace").rstrip()


def _stop(process: "subprocess.Popen[bytes]") -> None:
    """Asks the program to end, so that it can close its journal. Kills it after two seconds or a second interrupt."""
    try:
        process.terminate()
        process.wait(timeout=2)
    except subprocess.TimeoutExpired:
        pass
    finally:
        process.kill()
        process.wait()
