"""After each recorded absence, a NATS server of `nines incident` catches up in the real time, within a factor of two. README.md has today's table."""
import os
import pathlib
import sys

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[2]


def main() -> None:
    sys.dont_write_bytecode = True
    sys.path[0] = str(ROOT)
    from tests.real.catch_up.compare import Case, cases, compared
    from tests.support.samples import first

    page = (HERE / "README.md").read_text()
    sample = first(9, sorted(cases(HERE / "nats.csv"), key=Case.messages))
    if not sample:
        sys.exit("the recording is empty")
    for case in sample:
        line, agrees = compared(os.environ.get("NINES", str(ROOT / "build/release/nines")), case)
        print(line)
        if not agrees:
            sys.exit("real servers differ")
        if line not in page:
            sys.exit("README.md has another table; this prints the new one: python3 -m tests.real.catch_up.compare tests/real/catch_up")


if __name__ == "__main__":
    main()
