"""Runs the linters on what was added or changed since release 0.3.0, except C++ files that the last release has too. tests/README.md has the rules."""
import argparse
import os
import sys

from lint.clang_tidy import require_debian_headers
from lint.cpp import PATTERNS, check_cpp, check_new_folders, not_yet_checked
from lint.history import BASELINE, Changes, files, last_release
from lint.scripts import check_javascript, check_python, check_shell, is_shell
from lint.tools import SOURCE, linter, node_modules


def require_linters() -> None:
    require_debian_headers()
    for name in ("clang-tidy", "clang-format", "flake8", "mypy", "shellcheck"):
        linter(name)
    node_modules()


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("paths", nargs="*", help="check only these files and folders")
    parser.add_argument("--since", default=BASELINE, metavar="COMMIT", help="compare with another commit")
    parser.add_argument("--release", default=last_release(), metavar="COMMIT", help="skip C++ files that are the same in this commit")
    parser.add_argument("--all", action="store_true", help="check the C++ files of that release too, as for files and folders that you name")
    arguments = parser.parse_args()
    for path in arguments.paths:
        if not os.path.exists(path):
            parser.error(f"there is no file {path}")
    changes = Changes(arguments.since)
    require_linters()
    chosen = set(files(*(os.path.relpath(path, SOURCE) for path in arguments.paths)))
    added = sorted(chosen & changes.added)
    cpp = changes.among(sorted(chosen.intersection(files(*PATTERNS))))
    if not arguments.all and not arguments.paths:
        cpp = not_yet_checked(cpp, Changes(arguments.release))
    python = sorted(path for path in chosen if path.endswith(".py"))
    javascript = [path for path in added if path.endswith((".js", ".mjs", ".cjs"))]
    shell = list(filter(is_shell, added))
    findings = [*check_cpp(cpp, changes), *check_new_folders(cpp, changes), *check_python(python),
                *check_javascript(javascript, files("*.html")), *check_shell(shell)]
    for finding in findings:
        print(finding)
    print(f"Findings: {len(findings)}. Files read: {len(cpp)} of C++, {len(python)} of Python, "
          f"{len(javascript)} of JavaScript, {len(shell)} of shell.")
    return 1 if findings else 0


if __name__ == "__main__":
    sys.exit(main())
