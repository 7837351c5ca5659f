"""The recordings of real clusters agree with simulations, except where recorded/differences.txt says. recorded/ quotes the present tables and picture.

To write them anew: recorded_test.py --write, or NINES_REGENERATE=1.
"""
import importlib.util
import os
import pathlib
import re
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
RECORDED = ROOT / "tests/real/recorded"
MARKS = "<!-- recorded_test.py -->\n", "\n<!-- end -->"


def main() -> None:
    if not importlib.util.find_spec("h5py"):
        print("skipped: no h5py")
        sys.exit(77)
    sys.dont_write_bytecode = True
    sys.path.insert(0, str(ROOT))
    from tests.real.harness.compare import compare

    comparison = compare(os.environ.get("NINES", str(ROOT / "build/release/nines")), RECORDED)
    print(comparison.tables)
    page = (RECORDED / "README.md").read_text()
    page = page[:page.index(MARKS[0]) + len(MARKS[0])] + comparison.tables + page[page.index(MARKS[1]):]
    for name, text in {"README.md": page, "histories.svg": comparison.picture, "trust.txt": comparison.trust}.items():
        if "--write" in sys.argv or os.environ.get("NINES_REGENERATE") == "1":
            (RECORDED / name).write_text(text)
        elif (RECORDED / name).read_text() != text:
            sys.exit(f"recorded/{name} is out of date; to write it anew: python3 tests/real/recorded_test.py --write")
    downtime_row = next(line for line in (ROOT / "README.md").read_text().splitlines() if line.startswith("| downtime |"))
    for product, share in re.findall(r"^\| (\w+)[^|]* \| some partition takes no writes \|.* [-+]([0-9.]+ %) \| 10 %", comparison.tables, re.MULTILINE):
        if not re.search(f"{share} of (a real )?{product}", downtime_row):
            sys.exit(f"README.md must say {share} for the downtime of {product}")
    known = (RECORDED / "differences.txt").read_text().splitlines()
    if comparison.differences != known:
        sys.exit(f"the differences are {comparison.differences}, but recorded/differences.txt has {known}")


if __name__ == "__main__":
    main()
