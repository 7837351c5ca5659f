"""Checks the budget of CI: its CPU time with an empty and with a full compiler cache, next to that of the demo with an empty one.

    python3 bench/first_build.py FOLDER

Each command runs once, on a fresh clone of HEAD. Install the packages first, and keep the machine idle. FOLDER keeps the clones, the caches and the
logs. The exit code is 1 if a command fails or a bound is missed.
"""
import argparse
import os
import subprocess
import sys
import time
from dataclasses import dataclass
from pathlib import Path

SOURCE = Path(__file__).resolve().parent.parent


@dataclass(frozen=True)
class Case:
    name: str
    command: tuple[str, ...]
    cache: str  # Cases with the same name here share their compiler cache.
    bound: float  # The CPU time, as a multiple of the first case's.


CASES = [Case("demo", ("sh", "scenarios/demo.sh"), "demo", 1),
         Case("ci-cold", ("bash", ".ci/run"), "ci", 5),
         Case("ci-warm", ("bash", ".ci/run"), "ci", 2.5)]


@dataclass(frozen=True)
class Timing:
    cpu_seconds: float
    wall_seconds: float
    exit_code: int


def timed(case: Case, folder: Path) -> Timing:
    tree = folder / case.name
    subprocess.run(["git", "clone", "--quiet", SOURCE, tree], check=True)
    environment = {**os.environ, "CCACHE_DIR": str(folder / f"{case.cache}.ccache")}
    begun = time.monotonic()
    with (folder / f"{case.name}.log").open("wb") as log:
        process = subprocess.Popen(case.command, cwd=tree, env=environment, stdin=subprocess.DEVNULL, stdout=log, stderr=subprocess.STDOUT)
        _, status, usage = os.wait4(process.pid, 0)
    return Timing(usage.ru_utime + usage.ru_stime, time.monotonic() - begun, os.waitstatus_to_exitcode(status))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path, help="where the clones go")
    folder = parser.parse_args().folder.resolve()
    if any(folder.glob("*.ccache")):
        parser.error(f"{folder} has the caches of an earlier run; choose another folder")
    folder.mkdir(parents=True, exist_ok=True)

    timings: list[Timing] = []
    all_met = True
    for case in CASES:
        timings.append(timing := timed(case, folder))
        ratio = timing.cpu_seconds / timings[0].cpu_seconds
        verdict = f"FAILED, see {folder / case.name}.log" if timing.exit_code else "met" if ratio <= case.bound else "MISSED"
        print(f"{case.name}: {timing.cpu_seconds:.0f} s of CPU in {timing.wall_seconds:.0f} s, {ratio:.2f} x (at most {case.bound:g}): {verdict}", flush=True)
        all_met = all_met and verdict == "met"
    return 0 if all_met else 1


if __name__ == "__main__":
    sys.exit(main())
