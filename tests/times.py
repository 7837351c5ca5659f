"""The CPU time of each script and suite, as recorded in times.txt. The runner starts the longest first, and reports those that have grown.

Machines differ in speed, so a run is first scaled to the record, by the median ratio of the jobs that both have.
"""
import pathlib
import re
import statistics
import sys

HEADING = "# Seconds of CPU of each script and suite that takes at least one. To write this file anew: bash .ci/run --write-times\n"
LEAST_SECONDS = 1  # Shorter jobs are not recorded.
# A job has outgrown its share if it takes both this many times and this many seconds more than recorded.
GROWTH, SLACK_SECONDS = 1.5, 5
ENOUGH_TO_SCALE = 5


def read(file: pathlib.Path) -> dict[str, float]:
    """The times only order and report tests, so a damaged line, such as the mark of a merge conflict, is skipped with a warning."""
    recorded = {}
    for number, line in enumerate(file.read_text(errors="replace").splitlines() if file.exists() else [], 1):
        if found := re.fullmatch(r"(\d+(?:\.\d+)?)\s+(\S+)", line.strip()):
            recorded[found[2]] = float(found[1])
        elif line.strip() and not line.strip().startswith("#"):
            print(f"{file}:{number}: warning: expected seconds and a name, such as '12 sim.cli.run'", file=sys.stderr)
    return recorded


def write(file: pathlib.Path, measured: dict[str, float], existing: set[str] | None) -> None:
    """Jobs that did not run keep their times. If all `existing` jobs are known, the others are dropped."""
    times = {name: seconds for name, seconds in read(file).items() if existing is None or name in existing} | measured
    file.write_text(HEADING + "".join(f"{times[name]:5.0f} {name}\n" for name in sorted(times) if times[name] >= LEAST_SECONDS))


def outgrown(recorded: dict[str, float], measured: dict[str, float]) -> list[str]:
    """One line for each job that has outgrown its share."""
    ratios = [seconds / recorded[name] for name, seconds in measured.items() if recorded.get(name, 0) > LEAST_SECONDS]
    if len(ratios) < ENOUGH_TO_SCALE:
        return []
    slowness = statistics.median(ratios)
    lines = []
    for name, seconds in sorted(measured.items()):
        scaled, share = seconds / slowness, recorded.get(name, 0)
        if scaled > max(GROWTH * share, share + SLACK_SECONDS):
            lines.append(f"{name}: {scaled:.0f} s, " + (f"recorded with {share:.0f} s" if share else "not recorded"))
    return lines
