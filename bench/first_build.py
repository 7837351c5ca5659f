"""Times .ci/run and the demo on fresh clones with empty compiler caches, side by side with an older commit.

    python3 bench/first_build.py e527e878 FOLDER

The older commit and HEAD run at the same time, each on one core, so that a busy machine slows both. Install the packages first: two copies of apt-get
cannot run at once. FOLDER keeps the clones, the caches and the logs. The exit code is 1 if a command fails or a bound is missed.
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
    command: tuple[str, ...]
    bound: float  # The CPU time of HEAD over that of the older commit.


CASES = {"ci": Case(("bash", ".ci/run"), 1.0), "demo": Case(("sh", "scenarios/demo.sh"), 1.25)}


@dataclass(frozen=True)
class Timing:
    cpu_seconds: float
    wall_seconds: float
    exit_code: int


def clone(commit: str, into: Path) -> None:
    commit_id = subprocess.check_output(["git", "-C", SOURCE, "rev-parse", "--verify", commit], text=True).strip()
    subprocess.run(["git", "clone", "--quiet", "--no-checkout", SOURCE, into], check=True)
    subprocess.run(["git", "-C", into, "checkout", "--quiet", "--detach", commit_id], check=True)


def start(case: Case, tree: Path, core: int) -> subprocess.Popen[bytes]:
    cache = tree.with_suffix(".ccache")
    cache.mkdir()
    with tree.with_suffix(".log").open("wb") as log:
        return subprocess.Popen(["taskset", "--cpu-list", str(core), *case.command], cwd=tree, env={**os.environ, "CCACHE_DIR": str(cache)},
                                stdin=subprocess.DEVNULL, stdout=log, stderr=subprocess.STDOUT)


def run_side_by_side(case: Case, trees: list[Path], cores: list[int]) -> list[Timing]:
    begun = time.monotonic()
    processes = [start(case, tree, core) for tree, core in zip(trees, cores)]
    timings = {}
    for _ in processes:
        pid, status, usage = os.wait4(-1, 0)
        timings[pid] = Timing(usage.ru_utime + usage.ru_stime, time.monotonic() - begun, os.waitstatus_to_exitcode(status))
    return [timings[process.pid] for process in processes]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("older", help="the commit to compare HEAD with")
    parser.add_argument("folder", type=Path, help="where the clones go")
    parser.add_argument("--only", choices=CASES, help="time one of the two commands")
    options = parser.parse_args()
    cores = sorted(os.sched_getaffinity(0))
    if len(cores) < 2:
        parser.error("two cores are needed")

    all_met = True
    for name in [options.only] if options.only else CASES:
        case = CASES[name]
        trees = [options.folder.resolve() / f"{name}-{side}" for side in ("old", "new")]
        for commit, tree in zip((options.older, "HEAD"), trees):
            clone(commit, tree)
        old, new = timings = run_side_by_side(case, trees, cores)
        for tree, timing in zip(trees, timings):
            failure = f", FAILED: see {tree}.log" if timing.exit_code else ""
            print(f"{tree.name}: {timing.cpu_seconds:.0f} s of CPU, {timing.wall_seconds:.0f} s in all{failure}")
        ratio = new.cpu_seconds / old.cpu_seconds
        met = ratio <= case.bound and not any(timing.exit_code for timing in timings)
        print(f"{name}: {ratio:.2f} x, at most {case.bound:g}:", "met" if met else "MISSED", flush=True)
        all_met = all_met and met
    return 0 if all_met else 1


if __name__ == "__main__":
    sys.exit(main())
