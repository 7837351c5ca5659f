"""After each recorded step, `nines incident` has the members of the real cluster, refuses what it refused, and writes if it wrote."""
import os
import pathlib
import sys

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[2]


def main() -> None:
    sys.dont_write_bytecode = True
    sys.path[0] = str(ROOT)
    from tests.real.members.compare import QUIRKS, compare, read_quirks, report
    from tests.real.members.recording import PROFILES, SEQUENCES
    from tests.support.samples import first

    sample = first(12, range(1, SEQUENCES + 1))
    deviations, quirks = compare(os.environ.get("NINES", str(ROOT / "build/release/nines")), HERE, sample), read_quirks(QUIRKS, only_recorded=True)
    if not report(deviations, quirks):
        sys.exit("real clusters differ")
    if len({place[:2] for place in deviations}) != len(PROFILES) * len(sample):
        sys.exit("a recording is missing")
    if outdated := [place for place in quirks if place[1] in sample and not deviations.get(place)]:
        sys.exit(f"{QUIRKS.name} names steps that do not deviate: {outdated}")


if __name__ == "__main__":
    main()
