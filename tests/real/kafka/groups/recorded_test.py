"""What `nines` predicts today agrees with the recorded producers and consumer groups."""
import json
import os
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[4]))
from tests.real.kafka.groups.trials import HERE, RECORDED, TRIALS, Seen, agree, predict, read_plan  # noqa: E402

ENOUGH = 27


def main():
    real = [Seen(*json.loads(line)) for line in RECORDED.read_text().splitlines() if not line.startswith("#")]
    rows = [(trial, seen, predict(os.environ["NINES"], trial)) for (trial, _), seen in zip(read_plan(), real, strict=True)]
    for trial, seen, predicted in rows:
        print("    " if agree(seen, predicted) else "miss", *vars(trial).values(), tuple(seen), tuple(predicted))
    agreeing = sum(agree(seen, predicted) for _, seen, predicted in rows)
    if agreeing < ENOUGH:
        sys.exit(f"Fewer than {ENOUGH} agree.")
    if f"**{agreeing} of {TRIALS}**" not in (HERE.parent / "README.md").read_text():
        sys.exit("README.md has another number.")


if __name__ == "__main__":
    main()
