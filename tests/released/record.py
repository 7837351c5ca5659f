#!/usr/bin/python3
"""Adds a release: python3 tests/released/record.py BUILD NAME, with the folder of a finished build and the release's name, such as a commit.

Writes tests/released/NAME: what the user docs of this build show (surface.txt), files that it wrote (results.tar.xz) and the example programs. Scenarios
and calls are those of the last release. What is new since then, such as a key that no scenario uses, is reported; add it there and run this again."""
from __future__ import annotations

import json
import re
import shlex
import shutil
import subprocess
import sys
import tarfile
import tempfile
import time
from pathlib import Path

sys.dont_write_bytecode = True  # The source tree stays as it is.
import shards  # noqa: E402
import surface  # noqa: E402

HERE = Path(__file__).resolve().parent
SOURCES = HERE.parent.parent
# The calls write them.
RESULTS = ["run.h5", "run.json", "regions.h5", "backups.h5", "sweep.h5", "incident.h5", "standby.h5", "tickets.h5", "compared.json", "designs.h5",
           "advised.yaml", "space.yaml", "best.yaml", "production.h5", "team.h5", "team-sweep.h5", "team-sweep.h5.journal", "imported.yaml", "ours.yaml",
           "clients.h5", "members.h5", "varied.h5", "varied.h5.journal", "kafka.h5", "business.h5", "batch.h5", "batch.h5.journal",
           "batch-halves.h5.journal", "topics.h5", "libraries.h5", "lifetimes.h5", "extended.h5", "failovers.h5", "board.h5", "boards.json"]
# The columns of their data frames are recorded.
FRAMES = ["run.h5", "incident.h5", "played.json", "sweep.h5", "varied.h5", "designs.h5", "compared.json", "cost.json", "explained.json",
          "business.h5", "batch.h5"]
# Sweeps that leave journals: one that is killed, and two halves of one that is solved.
KILLED = "sweep sweep.yaml --replications 300 -o killed.h5"
HALVES = "sweep sweep.yaml --method exact -o halves.h5"
# How later versions open the files.
OPENS = [
    "run run.h5 --format json",
    "run regions.h5 --format json",
    "run backups.h5 --format json",
    "compare run.h5 run.json --format json",
    "compare regions.h5 regions.yaml --format json",
    KILLED + " --resume --keep-journal",
    "merge halves.h5",
    "run standby.h5 --format json",
    "run tickets.h5 --format json",
    "compare run.h5 small.yaml --gate",
    "validate advised.yaml space.yaml best.yaml",
    "advise --from designs.h5 --budget 5000",
    "replay run.h5 --outage 0",
    "report run.h5",
    "report run.json",
    "report sweep.h5",
    "report designs.h5",
    "report compared.json",
    "run production.h5 --format json",
    "run team.h5 --format json",
    "report team-sweep.h5",
    "sweep team.yaml -o team-sweep.h5 --resume",
    "validate imported.yaml ours.yaml",
    "run clients.h5 --format json",
    "run members.h5 --format json",
    "compare clients.h5 clients.yaml --policy safety",
    "report varied.h5 --format json",
    "merge varied.h5",
    "run kafka.h5 --format json",
    "report business.h5 --scorecard --format json",
    "run small.yaml business.yaml --method exact -o batch.h5 --resume",
    "merge batch-halves.h5",
    "run topics.h5 --format json",
    "run libraries.h5 --format json",
    "run lifetimes.h5 --format json",
    "run extended.h5 --format json",
    "run failovers.h5 --format json",
    "report designs.h5 --format json",
    "report board.h5 --format json",
    "report boards.json",
]
# The pages for users. The help of each command counts too.
USER_DOCS = ["README.md", "scenarios/guide/**/*.md", "scenarios/ci/*", "scenarios/catalog/README.md", "scenarios/library/README.md",
             "analysis/python/README.md", "analysis/notebooks/*.ipynb", "tests/consumer/main.cpp", "tests/consumer/figures.cpp"]


def user_docs(program: Path, sources: Path, commands: list[str]) -> str:
    pages = [path.read_text() for pattern in USER_DOCS for path in sorted(sources.glob(pattern))]
    return "\n".join([*pages, surface.asked(program, "list", "--format", "csv"), *(surface.asked(program, "help", command) for command in commands)])


def documented(lines: set[str], docs: str) -> set[str]:
    """The lines whose names the docs show. The calls come from the docs, and JUnit is a public format."""
    words = set(re.findall(r"\w+", docs))
    in_code = set(re.findall(r"\w+", " ".join(re.findall(r"```.*?```|`[^`]+`", docs, re.DOTALL))))

    def is_shown(line: str) -> bool:
        kind, _, rest = line.partition(" ")
        if kind in ("header", "target"):
            return re.search(re.escape(rest) + r"\b", docs) is not None
        if kind in ("json", "jsonl", "csv", "hdf5", "column"):  # Many of these names are ordinary words too.
            return in_code.issuperset(re.findall(r"\w+", rest.rpartition(" ")[2]))
        if kind in ("key", "word"):  # The first name is that of a section in the JSON Schema.
            rest = rest.partition(".")[2]
        return kind in ("exit", "junit") or words.issuperset(re.findall(r"\w+", rest))

    return set(filter(is_shown, lines))


def installed_lines(build: Path) -> set[str]:
    """Headers and CMake targets of the library."""
    with tempfile.TemporaryDirectory() as prefix:
        subprocess.run(["cmake", "--install", build, "--component", "dev", "--prefix", prefix], check=True, stdout=subprocess.DEVNULL)
        headers = Path(prefix, "include/nines")
        lines = {f"header {path.relative_to(headers)}" for path in headers.rglob("*.hpp")}
        for path in Path(prefix, "lib/cmake/nines").glob("*.cmake"):
            lines |= {f"target {name}" for name in re.findall(r"^\s*add_library\((nines::\w+)", path.read_text(), re.MULTILINE)}
    return lines


def leave_journals(program: Path, folder: Path) -> None:
    journal = folder / "killed.h5.journal/main.journal"
    with subprocess.Popen([program, *shlex.split(KILLED), "--jobs", "1", "--quiet"], cwd=folder) as sweep:
        while sweep.poll() is None and not (journal.exists() and journal.stat().st_size > 30_000):
            time.sleep(0.001)
        sweep.kill()
    if (folder / "killed.h5").exists():
        raise RuntimeError("the sweep was finished before it was killed: give KILLED more replications")
    for half in ("1/2", "2/2"):
        surface.asked(program, *shlex.split(HALVES), "--shard", half, folder=folder)


def record(build: Path, release: Path) -> set[str]:
    """The release's lines, once all its files are written."""
    program = (build / "nines").resolve()
    if not release.exists():
        last = surface.last_release()
        shutil.copytree(last / "scenarios", release / "scenarios")
        shutil.copy(last / "calls.txt", release)
    (release / "consumer").mkdir(exist_ok=True)
    for name in ("CMakeLists.txt", "main.cpp", "figures.cpp"):
        shutil.copy(HERE.parent / "consumer" / name, release / "consumer")
    with tempfile.TemporaryDirectory() as scratch:
        folder = Path(scratch, "calls")
        shutil.copytree(release / "scenarios", folder)
        lines = surface.offered(program, release, folder) | installed_lines(build) | surface.python_lines(build.resolve().parents[1])
        lines |= surface.column_lines(program, build.resolve().parents[1], folder, FRAMES)
        commands = sorted(line.split()[1] for line in lines if line.startswith("command "))
        lines = documented(lines, user_docs(program, build.resolve().parents[1], commands))
        leave_journals(program, folder)
        with tarfile.open(release / "results.tar.xz", "w:xz") as archive:
            for name in [*RESULTS, "killed.h5.journal", "halves.h5.journal"]:
                archive.add(folder / name, name)
        for call in OPENS:
            surface.asked(program, *shlex.split(call), folder=folder)
    (release / "opens.txt").write_text("".join(f"{call}\n" for call in OPENS))
    shards.record(program, release)
    (release / "surface.txt").write_text("".join(f"{line}\n" for line in sorted(lines)))
    return lines


def main() -> int:
    if len(sys.argv) != 3:
        print(__doc__, file=sys.stderr)
        return 2
    build, release = Path(sys.argv[1]), HERE / sys.argv[2]
    before = {line for path in HERE.glob("*/surface.txt") for line in path.read_text().splitlines()}
    lines = record(build, release)
    schema = json.loads(surface.asked(build / "nines", "schema"))
    unused = {line for line in lines if line.startswith("key ")} - surface.keys_of_folder(schema, release / "scenarios")
    print(f"{release.name}: {len(lines)} lines, {len(lines - before)} of them new.")
    for line in sorted(unused):
        print(f"No scenario in {release.relative_to(SOURCES)}/scenarios uses the {line}")
    return 1 if unused else 0


if __name__ == "__main__":
    sys.exit(main())
