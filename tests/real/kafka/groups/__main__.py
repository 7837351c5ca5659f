"""Compares the producers and consumer groups of a real Kafka with `nines`. See ../README.md."""
import argparse
import concurrent.futures
import dataclasses
import json
import subprocess
import sys
import time
from collections.abc import Iterator

from tests.real.harness.record import header
from tests.real.kafka.groups.trials import PLAN, RECORDED, Trial, draw, predict, read_plan

CLUSTERS = 3  # At the same time. They are idle but for their starts.


def play(jars: str, trials: Iterator[Trial], seen: dict[int, str]) -> str:
    """Takes trials until none is left, and returns the versions of Kafka and librdkafka."""
    command = [sys.executable, "-m", "tests.real.kafka.groups.rig", "--jars", jars]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, bufsize=1) as rig:
        assert rig.stdout
        versions = next(rig.stdout).strip()
        for trial in trials:
            print(json.dumps(dataclasses.asdict(trial)), file=rig.stdin)
            seen[trial.number] = next(rig.stdout)
            print(trial, seen[trial.number], end="", flush=True)
    return versions


def record(jars: str) -> None:
    began = time.time()
    trials = iter([trial for trial, _ in read_plan()])
    seen: dict[int, str] = {}
    with concurrent.futures.ThreadPoolExecutor(CLUSTERS) as threads:
        versions = list(threads.map(lambda _: play(jars, trials, seen), range(CLUSTERS)))
    RECORDED.write_text(header(versions[0], began) + "".join(seen[number] for number in sorted(seen)))


def main() -> None:
    parser = argparse.ArgumentParser(prog="python3 -m tests.real.kafka.groups", description=__doc__)
    steps = parser.add_subparsers(dest="step", required=True)
    drawing = steps.add_parser("draw", help="draw the trials, and write down the predictions")
    drawing.add_argument("--seed", type=int, required=True)
    drawing.add_argument("--nines", default="build/release/nines")
    steps.add_parser("record", help="play them; it needs root").add_argument("--jars", required=True)
    arguments = parser.parse_args()
    if arguments.step == "record":
        record(arguments.jars)
        return
    rows = [(dataclasses.asdict(trial), predict(arguments.nines, trial)) for trial in draw(arguments.seed)]
    PLAN.write_text("".join(json.dumps(row) + "\n" for row in rows))


if __name__ == "__main__":
    main()
