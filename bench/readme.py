"""Writes a table of results into bench/README.md, between the comments <!-- NAME --> and <!-- end of NAME -->.

    python3 bench/readme.py NAME <TABLE
"""
import os
import platform
import re
import sys
from pathlib import Path

README = Path(__file__).with_name("README.md")


def machine() -> str:
    model = re.search(r"^model name\s*: (.+)$", Path("/proc/cpuinfo").read_text(), re.MULTILINE)
    system = platform.freedesktop_os_release()["PRETTY_NAME"]
    return f"{len(os.sched_getaffinity(0))} cores of {model[1] if model else platform.machine()}, with {system}"


def write(name: str, table: str) -> None:
    before, begin, rest = README.read_text().partition(f"<!-- {name} -->\n")
    _, end, after = rest.partition(f"<!-- end of {name} -->\n")
    if not end:
        sys.exit(f"{README} has no part named '{name}'.")
    if not table.strip():
        sys.exit(f"There are no results, so {README} stays as it is.")
    README.write_text(f"{before}{begin}{table.strip()}\n\nMeasured on {machine()}.\n{end}{after}")


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    write(sys.argv[1], sys.stdin.read())
