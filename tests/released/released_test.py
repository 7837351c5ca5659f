"""What the user docs of the last release show still works, and the files of every release open whole. See tests/released/README.md."""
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
from pathlib import Path

sys.dont_write_bytecode = True  # The source tree stays as it is.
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
# The exit codes of a verdict that has failed or is undecided.
VERDICTS = (4, 5, 7)


def meaning(line: str) -> str:
    kind, _, rest = line.partition(" ")
    words = rest.split(" ")
    return MEANINGS.get(kind, f"'{rest}' of 'nines list {kind}'").format(*words, rest=" ".join(words[1:]))


def run_call(program: Path, folder: Path, call: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run([program, *shlex.split(call)], cwd=folder, capture_output=True, text=True, timeout=600, check=False)


def upgraded(call: str) -> str:
    """The call after the steps of CHANGELOG.md that restore the exit codes of the release."""
    is_step_checked = "--policy" in call and "--in-place" not in call
    return call + ("" if "--enforce" in call else " --no-enforce") + (" --no-in-place" if is_step_checked else "")


def changed_exit(program: Path, folder: Path, line: str, lines: set[str]) -> str | None:
    """What is wrong with a call that ends with another exit code. A verdict may change the code, as long as the upgrade step restores it."""
    _, promised, call = line.split(" ", 2)
    is_by_verdict = any(f"exit {code} {call}" in lines for code in VERDICTS)
    done = run_call(program, folder, upgraded(call) if is_by_verdict else call)
    if is_by_verdict and done.returncode == int(promised):
        return None
    errors = [text for text in done.stderr.splitlines() if "error:" in text]
    return f"; it now ends with {done.returncode}" + (f": {errors[0]}" if errors else "")


def lost_attributes(release: Path, stored: Path, today: Path) -> list[str]:
    """Attributes that the variables have in the release's files, but not in those that the same calls write today.

    `method_differs` is a result: a variable has it only while its points have different methods.
    """
    pairs = [(path, today / path.name) for path in sorted(stored.glob("*.h5")) if (today / path.name).exists()]
    return [f"missing: the {line} of {old.name}, promised since release {release.name}"
            for old, new in pairs for line in sorted(surface.hdf5_contents(old) - surface.hdf5_contents(new))
            if line.startswith("attribute ") and not line.endswith("/method_differs")]


def missing(program: Path, release: Path, folder: Path) -> list[str]:
    """Makes the release's calls in the folder, and names what is no longer offered."""
    shutil.copytree(release / "scenarios", folder)
    promised = [line for line in (release / "surface.txt").read_text().splitlines() if not line.startswith(ELSEWHERE)]
    patterns = {line.removeprefix("metric ") for line in promised if line.startswith("metric ") and "*" in line}
    frames = sorted({line.split()[1] for line in promised if line.startswith("column ")})
    lines = surface.offered(program, release, folder, patterns) | surface.python_lines(HERE.parents[1])
    lines |= surface.column_lines(program, HERE.parents[1], folder, frames)
    # The tests in a JUnit report follow the verdict, so some of its elements need the upgrade step too.
    lines |= surface.call_lines(program, folder, [upgraded(call) for call in surface.calls_of(release) if call.endswith("--format junit")], set())
    # The options of an advice are keys, and they depend on the storage.
    whole = [call for call in surface.calls_of(release) if call.startswith("advise ") and "--tasks" in call]
    lines |= surface.call_lines(program, folder, [call + " --storage elasticsearch" for call in whole], set())
    order = list(MEANINGS)
    gone = sorted((line for line in promised if line not in lines), key=lambda line: order.index(kind) if (kind := line.split()[0]) in order else -1)
    details = {line: changed_exit(program, folder, line, lines) if line.startswith("exit ") else "" for line in gone}
    return [f"missing: {meaning(line)}, promised by release {release.name}{detail}" for line, detail in details.items() if detail is not None]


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
    scenarios = " ".join(sorted(path.name for path in (release / "scenarios").glob("*.y*ml")))
    for call in [*(release / "opens.txt").read_text().splitlines(), f"validate {scenarios}"]:
        done = run_call(program, folder, call)
        if done.returncode in VERDICTS:
            done = run_call(program, folder, upgraded(call))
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
    last, releases = surface.last_release(), sorted(path.parent for path in HERE.glob("*/results.tar.xz"))
    with tempfile.TemporaryDirectory() as scratch:
        calls = Path(scratch, "calls")
        failures = missing(program, last, calls)
        for release in releases:
            stored = Path(scratch, release.name)
            shutil.copytree(release / "scenarios", stored)
            with tarfile.open(release / "results.tar.xz") as archive:
                archive.extractall(stored)
            failures += lost_attributes(release, stored, calls) if release == last else []
            failures += unopened(program, release, stored)
    for failure in failures:
        print(f"FAILED: {failure}")
    print(f"{len(releases)} releases, {len(failures)} failures")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
