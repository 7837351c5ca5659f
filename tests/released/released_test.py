"""What a release offered is still offered, and the files that it wrote open whole. Which lines stand for what: tests/released/README.md."""
from __future__ import annotations

import importlib.util
import json
import math
import os
import shlex
import shutil
import struct
import subprocess
import sys
import tarfile
import tempfile
from collections.abc import Iterator
from pathlib import Path

sys.dont_write_bytecode = True  # The source tree stays as it is.
import routes  # noqa: E402
import surface  # noqa: E402

HERE = Path(__file__).resolve().parent
ELSEWHERE = ("header ", "target ")  # tests/consumer looks for them where the libraries are installed.
# What a missing line means, by its first word. Causes stand before their consequences.
MEANINGS = {
    "command": "the command 'nines {}'",
    "option": "the option {1} of 'nines {0}'",
    "choice": "the value {2} of 'nines {0} {1}'",
    "format": "--format {}",
    "completion": "'nines completion {}'",
    "key": "the key {} of scenarios (by its section in 'nines schema')",
    "word": "the value '{1}' of the key {0}",
    "fault": "the fault {1} of the catalogue {0}",
    "machine": "the machine {1} of the prices {0}",
    "python": "{} of the Python package",
    "route": "'{0} {rest}' of 'nines serve'",
    "exit": "exit code {0} of 'nines {rest}'",
    # These may only follow from a call that fails.
    "metric": "the metric {}",
    "json": "the key '{rest}' in the JSON of 'nines {0}'",
    "jsonl": "the key '{rest}' in the JSON lines of 'nines {0}'",
    "column": "the column {2} of the data frame '{1}' of {0}",
    "csv": "the column '{rest}' in the CSV of 'nines {0}'",
    "junit": "{rest} in the JUnit report of 'nines {0}'",
    "hdf5": "the {1} {2} in the HDF5 file of 'nines {0}'",
}
# A release refused these files because it could not read their kind. Reading them is a new feature, so the call must now end with 0.
NOW_READ = {"exit 3 validate helm-values.txt": "exit 0 validate helm-values.txt"}


def meaning(line: str) -> str:
    kind, _, rest = line.partition(" ")
    words = rest.split(" ")
    return MEANINGS.get(kind, f"'{rest}' of 'nines list {kind}'").format(*words, rest=" ".join(words[1:]))


def instead(program: Path, folder: Path, line: str) -> str:
    """How a call ends now whose exit code was another."""
    if not line.startswith("exit "):
        return ""
    done = subprocess.run([program, *shlex.split(line.split(" ", 2)[2])], cwd=folder, capture_output=True, text=True, timeout=600, check=False)
    errors = [text for text in done.stderr.splitlines() if "error:" in text]
    return f"; it now ends with {done.returncode}" + (f": {errors[0]}" if errors else "")


def continues(release: Path, earlier: Path) -> bool:
    """Whether a release only adds scenarios and calls to those of an earlier one."""
    def files(of: Path) -> set[tuple[str, bytes]]:
        return {(path.name, path.read_bytes()) for path in (of / "scenarios").iterdir()}
    calls = surface.calls_of(earlier)
    return files(earlier) <= files(release) and surface.calls_of(release)[:len(calls)] == calls


def offers(program: Path, releases: list[Path], folder: Path) -> Iterator[tuple[Path, set[str]]]:
    """Each release with the lines that its calls give today. Calls that it shares with the release before it are not repeated."""
    lines: set[str] = set()
    patterns = {line.removeprefix("metric ") for release in releases for line in (release / "surface.txt").read_text().splitlines()
                if line.startswith("metric ") and "*" in line}
    for earlier, release in zip([None, *releases], releases):
        if earlier is not None and continues(release, earlier):
            shutil.copytree(release / "scenarios", folder, dirs_exist_ok=True)
            lines |= surface.call_lines(program, folder, surface.calls_of(release)[len(surface.calls_of(earlier)):], patterns)
        else:
            shutil.rmtree(folder, ignore_errors=True)
            shutil.copytree(release / "scenarios", folder)
            lines = surface.offered(program, release, folder, patterns) | surface.python_lines(HERE.parents[1])
        yield release, lines


def lost_attributes(release: Path, stored: Path, today: Path) -> list[str]:
    """Attributes that the variables have in the release's files, but not in those that the same calls write today.

    `method_differs` is a result: a variable has it only while its points have different methods.
    """
    pairs = [(path, today / path.name) for path in sorted(stored.glob("*.h5")) if (today / path.name).exists()]
    return [f"missing: the {line} of {old.name}, promised since release {release.name}"
            for old, new in pairs for line in sorted(surface.hdf5_contents(old) - surface.hdf5_contents(new))
            if line.startswith("attribute ") and not line.endswith("/method_differs")]


def missing(program: Path, release: Path, folder: Path, lines: set[str]) -> list[str]:
    promised = [line for line in (release / "surface.txt").read_text().splitlines() if not line.startswith((*ELSEWHERE, "opens "))]
    frames = sorted({line.split()[1] for line in promised if line.startswith("column ")})
    lines = lines | surface.column_lines(program, HERE.parents[1], folder, frames)
    order = list(MEANINGS)
    gone = sorted((line for line in promised if NOW_READ.get(line, line) not in lines),
                  key=lambda line: order.index(kind) if (kind := line.split()[0]) in order else -1)
    return [f"missing: {meaning(line)}, promised since release {release.name}{instead(program, folder, line)}" for line in gone]


def records(journal: Path) -> set[bytes]:
    """Finished units of a sweep. The first record says which sweep it is."""
    data, at, found = journal.read_bytes(), 16, []
    while at + 32 <= len(data):
        end = at + 32 + int(struct.unpack_from("<I", data, at)[0])
        found.append(data[at:end])
        at = end
    return {record for record in found[1:] if len(record) >= 32 and len(record) == 32 + int(struct.unpack_from("<I", record)[0])}


def unopened(program: Path, release: Path, folder: Path) -> list[str]:
    """Calls on files of the release that fail, and values that no correction can change but that differ."""
    journal = folder / "killed.h5.journal/main.journal"
    finished = records(journal)
    failures = []
    answers: dict[str, surface.Json] = {}
    for line in (release / "surface.txt").read_text().splitlines():
        if not line.startswith("opens "):
            continue
        call = line.removeprefix("opens ")
        done = subprocess.run([program, *shlex.split(call)], cwd=folder, capture_output=True, text=True, timeout=600, check=False)
        if done.returncode != 0:
            failures.append(f"a file that {release.name} wrote does not open: 'nines {call}' ends with exit code {done.returncode}: {done.stderr.strip()}")
        elif "--format json" in call:
            answers[call] = json.loads(done.stdout)
    if finished - records(journal):
        failures.append(f"{len(finished - records(journal))} of {len(finished)} units that a sweep of {release.name} had finished are lost when it is resumed")
    # Three independent nodes, solved: the loss of a quorum has a closed form.
    before = json.loads((folder / "run.json").read_text())["metrics"]
    after = answers.get("run run.h5 --format json", {"metrics": {}})["metrics"]
    for name in sorted(after.keys() & before.keys()):
        if name.startswith("quorum_loss.") and not math.isclose(before[name]["value"], after[name]["value"], rel_tol=1e-6):
            failures.append(f"run.h5 of {release.name} gives another {name}: {after[name]['value']} instead of {before[name]['value']}")
    return failures


def main() -> int:
    if shutil.which("h5dump") is None:
        print("skipped: h5dump is not installed")
        return 77
    if not all(map(importlib.util.find_spec, ("pandas", "netCDF4"))):
        print("skipped: pandas or netCDF4 is not installed")
        return 77
    program = Path(os.environ["NINES"])
    releases = [path.parent for path in sorted(HERE.glob("*/surface.txt"), key=lambda path: path.stat().st_size)]  # The oldest first.
    failures = [] if releases else ["there is no release to compare with"]
    with tempfile.TemporaryDirectory() as scratch:
        calls, served = Path(scratch, "calls"), routes.route_lines(program)
        for release, lines in offers(program, releases, calls):
            stored = Path(scratch, release.name)
            shutil.copytree(release / "scenarios", stored)
            with tarfile.open(release / "results.tar.xz") as archive:
                archive.extractall(stored)
            failures += missing(program, release, calls, lines | served) + lost_attributes(release, stored, calls) + unopened(program, release, stored)
    for failure in failures:
        print(f"FAILED: {failure}")
    print(f"{len(releases)} releases, {len(failures)} failures")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
