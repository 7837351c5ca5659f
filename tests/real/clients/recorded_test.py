"""As many writes of real clients fail as `nines incident` says. README.md quotes the present table.

To write it anew: recorded_test.py --write, or NINES_REGENERATE=1.
"""
import importlib.util
import os
import pathlib
import sys

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[2]
MARKS = "<!-- recorded_test.py -->\n", "\n<!-- end -->"


def check_page(folder: pathlib.Path, table: str) -> None:
    """Exits unless the folder's README.md quotes the table. With --write, it updates the page."""
    path = folder / "README.md"
    page = path.read_text()
    present = page[:page.index(MARKS[0]) + len(MARKS[0])] + table + page[page.index(MARKS[1]):]
    if "--write" in sys.argv or os.environ.get("NINES_REGENERATE") == "1":
        path.write_text(present)
    elif page != present:
        sys.exit(f"{path} is out of date; to write it anew: python3 {folder}/recorded_test.py --write")


def main() -> None:
    if not importlib.util.find_spec("h5py"):
        print("skipped: no h5py")
        sys.exit(77)
    sys.dont_write_bytecode = True
    sys.path[0] = str(ROOT)
    from tests.real.clients.compare import compare, table
    from tests.real.clients.experiment import FAULTS, LIBRARIES

    outcomes = compare(os.environ.get("NINES", str(ROOT / "build/release/nines")), HERE)
    print(table(outcomes))
    if len(outcomes) != len(LIBRARIES) * len(FAULTS):
        sys.exit("a recording is missing")
    check_page(HERE, table(outcomes))
    if differences := [outcome.name for outcome in outcomes if not outcome.agrees()]:
        sys.exit(f"real clients differ: {differences}")


if __name__ == "__main__":
    main()
