"""Compares real client libraries with `nines`, in three steps. See README.md."""
import argparse
import pathlib
import shutil
import sys

from tests.real.clients.libraries.compare import compare, passes, table
from tests.real.clients.libraries.predict import write_plan
from tests.real.clients.libraries.record import record


def main() -> None:
    parser = argparse.ArgumentParser(prog="python3 -m tests.real.clients.libraries", description=__doc__)
    steps = parser.add_subparsers(dest="step", required=True)
    draw = steps.add_parser("draw", help="draw the trials, and write down the predictions")
    draw.add_argument("--seed", type=int, required=True)
    draw.add_argument("--nines", default="build/release/nines")
    steps.add_parser("record", help="run the real clients; it needs root")
    steps.add_parser("compare", help="print the table; exit with 4 after too many misses")
    for step in steps.choices.values():
        step.add_argument("--folder", type=pathlib.Path, default=pathlib.Path(__file__).with_name("recorded"))
    arguments = parser.parse_args()
    if arguments.step == "draw":
        if not shutil.which(arguments.nines):
            parser.error(f"{arguments.nines} is no program")
        write_plan(arguments.nines, arguments.folder, arguments.seed)
    elif not (arguments.folder / "plan.jsonl").exists():
        parser.error(f"{arguments.folder} holds no plan; run 'draw' first")
    elif arguments.step == "record":
        record(arguments.folder)
    else:
        outcomes = compare(arguments.folder)
        print(table(outcomes))
        sys.exit(0 if passes(outcomes) else 4)


if __name__ == "__main__":
    main()
