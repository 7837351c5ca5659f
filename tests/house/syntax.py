"""Checks the syntax of all files of a configured build tree, with its compiler and its options. It builds nothing.

  python3 tests/house/syntax.py build/release [-j 1] [PATTERN]

With a pattern it checks only the files and batches whose path matches. Generated files are left out until the tree is built.
"""
import argparse
import concurrent.futures
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys


def is_generated(file: pathlib.Path, tree: pathlib.Path, source: pathlib.Path) -> bool:
    """Whether the build has yet to write the file, or a file of its batch."""
    if not file.exists():
        return True
    members = re.findall(r'^#include "(.+)"', file.read_text(), re.MULTILINE) if file.parent == tree / "batches" else []
    return not all((source / member).exists() for member in members)


def errors_in(entry: dict[str, str]) -> str:
    words = shlex.split(entry["command"])
    output = words.index("-o")
    done = subprocess.run([*words[:output], *words[output + 2:], "-fsyntax-only"], cwd=entry["directory"], capture_output=True, text=True, errors="replace")
    return (done.stderr or f"the compiler ended with {done.returncode}") if done.returncode != 0 else ""


def main() -> int:
    arguments = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    arguments.add_argument("tree", type=pathlib.Path)
    arguments.add_argument("pattern", nargs="?", default="")
    arguments.add_argument("-j", "--jobs", type=int, default=len(os.sched_getaffinity(0)))
    options = arguments.parse_intermixed_args()
    tree, source = options.tree.resolve(), pathlib.Path(__file__).resolve().parents[2]
    entries = [entry for entry in json.loads((tree / "compile_commands.json").read_text())
               if re.search(options.pattern, entry["file"]) and not is_generated(pathlib.Path(entry["file"]), tree, source)]
    failed = 0
    with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        for entry, errors in zip(entries, pool.map(errors_in, entries)):
            if errors:
                failed += 1
                print(f"--- {entry['file']}\n{errors}", flush=True)
    print(f"{len(entries)} files and batches, {failed} with errors")
    return 1 if failed or not entries else 0


if __name__ == "__main__":
    sys.exit(main())
