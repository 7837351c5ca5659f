"""Times .ci/run and the two commands of the README on a fresh clone of HEAD, and compares the times with their bounds.

    python3 bench/first_build.py FOLDER [--write]

FOLDER keeps the clones, the caches and the logs. The first call starts with empty caches. Call it again with the same folder to add the time with
full caches. Install the packages first, and keep the machine idle. The exit code is 1 if a command fails or a bound is missed.
"""
import argparse
import json
import os
import re
import shutil
import subprocess
import sys
import time
from dataclasses import dataclass
from pathlib import Path

sys.dont_write_bytecode = True  # The source tree stays as it is.
import readme  # noqa: E402

SOURCE = Path(__file__).resolve().parent.parent
COLD_MINUTES, WARM_MINUTES = 90, 40


@dataclass(frozen=True)
class Timing:
    command: str
    caches: str
    minutes: float
    bound_minutes: float | None = None

    @property
    def verdict(self) -> str:
        return "" if self.bound_minutes is None else "met" if self.minutes <= self.bound_minutes else "MISSED"

    def row(self) -> str:
        bound = "" if self.bound_minutes is None else f"at most {self.bound_minutes:.1f} min"
        return f"| `{self.command}` | {self.caches} | {self.minutes:.1f} min | {bound} | {self.verdict} |"


def run_ci(tree: Path, caches: Path) -> dict[str, float]:
    """Returns the minutes of .ci/run and of each command that it calls."""
    shutil.rmtree(tree, ignore_errors=True)
    subprocess.run(["git", "clone", "--quiet", SOURCE, tree], check=True)
    environment = {**os.environ, "XDG_CACHE_HOME": str(caches), "CCACHE_DIR": str(caches / "ccache"), "npm_config_cache": str(caches / "npm")}
    log = tree.with_suffix(".log")
    begun = time.monotonic()
    with log.open("wb") as output:
        done = subprocess.run(["bash", ".ci/run"], cwd=tree, env=environment, stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.STDOUT)
    minutes = (time.monotonic() - begun) / 60
    if done.returncode != 0:
        sys.exit(f".ci/run failed after {minutes:.1f} min. Its output is in {log}.")
    parts = re.findall(r"^(sh .+) took (\d+) s\.$", log.read_text(errors="replace"), re.MULTILINE)
    return {command: int(seconds) / 60 for command, seconds in parts} | {".ci/run": minutes}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path, help="where the clones go")
    parser.add_argument("--write", action="store_true", help="put the table into bench/README.md")
    arguments = parser.parse_args()
    folder = arguments.folder.resolve()
    record = folder / "cold.json"
    is_warm = record.exists()
    if not is_warm:
        if folder.exists() and any(folder.iterdir()):
            parser.error(f"{folder} is not empty and has no finished first run; choose another folder")
        folder.mkdir(parents=True, exist_ok=True)
        record.write_text(json.dumps(run_ci(folder / "cold", folder / "caches")))

    cold = json.loads(record.read_text())
    demo, tests = "sh scenarios/demo.sh", "sh tests/run.sh"
    timings = [Timing(demo, "empty", cold[demo]), Timing(tests, "empty, after the demo", cold[tests], cold[demo]),
               Timing(".ci/run", "empty", cold[".ci/run"], COLD_MINUTES)]
    if is_warm:
        timings.append(Timing(".ci/run", "full", run_ci(folder / "warm", folder / "caches")[".ci/run"], WARM_MINUTES))
    table = "\n".join(["| command | caches | time | bound | |", "|---|---|---|---|---|", *(timing.row() for timing in timings)])
    print(table)
    if arguments.write:
        readme.write("first_build.py", table)
    return 1 if any(timing.verdict == "MISSED" for timing in timings) else 0


if __name__ == "__main__":
    sys.exit(main())
