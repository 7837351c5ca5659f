"""Finds the linters, runs them and reads their findings."""
import functools
import os
import pathlib
import re
import subprocess
import sys
from typing import NamedTuple, NoReturn

HOUSE = pathlib.Path(__file__).resolve().parents[1]
SOURCE = pathlib.Path(os.environ.get("NINES_SOURCE_DIR") or HOUSE.parents[1]).resolve()
# Like the compiler cache, it is shared by all clones.
CACHE = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache") / "nines-lint"
JOBS = len(os.sched_getaffinity(0))


class Finding(NamedTuple):
    path: str
    line: int
    text: str

    def __str__(self) -> str:
        return f"{self.path}:{self.line}: {self.text}"


def skip(reason: str) -> NoReturn:
    print(f"skipped: {reason}")
    sys.exit(77)


def answer_of(script: pathlib.Path, *arguments: str) -> str:
    """The output of a script that provides a tool. If it fails, the test is skipped."""
    done = subprocess.run(["sh", script, *arguments], capture_output=True, text=True)
    if done.returncode != 0:
        skip((done.stdout + done.stderr).strip().removeprefix("skipped: "))
    return done.stdout.strip()


@functools.cache
def linter(name: str) -> str:
    """The command of a linter, in the version for which the rules are written."""
    return answer_of(HOUSE / "linter.sh", name)


@functools.cache
def node_modules() -> pathlib.Path:
    """The folder with ESLint and TypeScript, which are installed on first use."""
    answer_of(HOUSE.parent / "support/npm_install.sh", str(HOUSE / "lint"), str(CACHE / "npm"))
    return CACHE / "npm/node_modules"


def run(command: list[str], pattern: str, **variables: str) -> list[Finding]:
    """Runs a linter. The pattern's groups are the file, the line and the text of a finding."""
    done = subprocess.run(command, cwd=SOURCE, env=os.environ | variables, capture_output=True, text=True,
                          errors="replace")
    found = re.findall(pattern, done.stdout, re.MULTILINE)
    if done.returncode not in (0, 1, 2) or (done.returncode != 0 and not found):
        sys.exit(f"{command[0]} failed with exit code {done.returncode}:\n{done.stdout}{done.stderr}")
    return [Finding(path, int(line), text) for path, line, text in found]
