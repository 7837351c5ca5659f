"""Linters on new code: clang-tidy reads the C++ lines changed since the commit in tests/house/linted, flake8 and mypy read Python.

  python3 tests/house/lint_test.py                          what tests/run.sh --extra checks
  python3 tests/house/lint_test.py models/raft/core.cpp     the same for some files
  python3 tests/house/lint_test.py --deep                   changed files in depth
  python3 tests/house/lint_test.py --all                    the same, then lists what is found in older lines

Clean files are remembered in the build folder, by the content of all that clang-tidy read.
When --deep or --all finds nothing in changed lines, it writes the present commit into tests/house/linted.
"""
import collections
import concurrent.futures
import functools
import hashlib
import os
import pathlib
import re
import shutil
import subprocess
import sys
from typing import Iterable, NamedTuple, NoReturn

SOURCE = pathlib.Path(os.environ.get("NINES_SOURCE_DIR") or pathlib.Path(__file__).parents[2]).resolve()
BINARY = pathlib.Path(os.environ.get("NINES_BINARY_DIR") or SOURCE / "build/release").resolve()
WORK = BINARY / "lint"
JOBS = len(os.sched_getaffinity(0))
BATCH = 12  # Most of the time goes into headers, so files share them; more files need more memory.

# What a benchmark includes is installed for --all only. Programs of releases never change, and include paths that only a build provides.
CPP = ("*.cpp", "*.hpp", ":!bench", ":!tests/released/*/consumer/*")
# clang-tidy needs no build tree: our includes start at the source tree, Debian's libraries are below /usr/include.
FLAGS = ["-std=c++20", "-ferror-limit=0", f"-I{SOURCE}", f"-I{SOURCE}/scenarios/package/released"]
FLAGS += [f'-DNINES_SOURCE_DIR="{SOURCE}"', f'-DNINES_BINARY_DIR="{BINARY}"']
DEBIAN_HEADERS = ("/usr/include/eigen3", "/usr/include/hdf5/serial")
FLAGS += [f"-isystem{folder}" for folder in (*DEBIAN_HEADERS, *pathlib.Path("/usr/lib").glob("*/openmpi/include"))]
# How many states of a function the static analyzer visits, in each test run and with --deep. Its own default, 225,000, takes four times as long.
SHORT, LONG = 4000, 20000

Lines = dict[str, set[int]]  # The lines to check, by file.


class Finding(NamedTuple):
    path: str
    line: int
    text: str

    def __str__(self) -> str:
        return f"{self.path}:{self.line}: {self.text}"


def skip(reason: str) -> NoReturn:
    print(f"skipped: {reason}")
    sys.exit(77)


@functools.cache
def linter(name: str) -> str:
    """The command of a linter. The test is skipped unless it has the version for which the rules are written."""
    found = subprocess.run(["sh", pathlib.Path(__file__).with_name("linter.sh"), name], capture_output=True, text=True)
    if found.returncode != 0:
        skip(found.stdout.strip().removeprefix("skipped: "))
    return found.stdout.strip()


def require_debian_headers() -> None:
    if not all(os.path.isdir(folder) for folder in DEBIAN_HEADERS):
        skip("the libraries are not where Debian installs them")


def require_linters() -> None:
    require_debian_headers()
    for name in ("clang-tidy", "flake8", "mypy"):
        linter(name)


def git(*arguments: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(["git", "-c", "core.quotePath=off", *arguments], cwd=SOURCE, capture_output=True, text=True, errors="replace")


def linted_commit() -> str:
    """The commit up to which everything is checked."""
    if not shutil.which("git"):
        skip("git is not installed")
    if git("rev-parse", "--git-dir").returncode != 0:
        skip(f"{SOURCE} is not a git checkout, so changed lines are unknown. " + git("rev-parse", "--git-dir").stderr.strip())
    commit = (SOURCE / "tests/house/linted").read_text().strip()
    if git("cat-file", "-e", commit + "^{commit}").returncode != 0:
        shallow = git("rev-parse", "--is-shallow-repository").stdout.strip() == "true"
        cure = "git fetch --unshallow" if shallow else f"git fetch origin {commit}"
        skip(f"this clone lacks commit {commit}, which tests/house/linted names. To get it: {cure}")
    return commit


def files(*patterns: str) -> list[str]:
    """All files of the working tree but ignored ones."""
    listed = git("ls-files", "--cached", "--others", "--exclude-standard", "--", *patterns).stdout.splitlines()
    return sorted({path for path in listed if (SOURCE / path).is_file()})


def text_of(path: str) -> str:
    return (SOURCE / path).read_text(errors="replace")


def code_in(line: str) -> str:
    """The line without indentation and without a comment at its end."""
    return re.sub(r'^((?:[^"/]|/(?!/)|"(?:\\.|[^"\\])*")*)//.*', r"\1", line).strip()


def changed_lines(commit: str) -> Lines:
    """Lines of C++ whose code is new since the commit. A line that was removed elsewhere has moved and does not count."""
    added: list[tuple[str, int, str]] = []
    removed: collections.Counter[str] = collections.Counter()
    diff = git("diff", "--unified=0", "--find-renames", "-l0", "--no-color", "--no-ext-diff", "--src-prefix=a/", "--dst-prefix=b/", commit, "--", *CPP)
    diff.check_returncode()
    path, number, in_hunk = "", 0, False
    for line in diff.stdout.split("\n"):
        if line.startswith("diff --git "):
            in_hunk = False
        elif hunk := re.match(r"@@ -\S+ \+(\d+)", line):
            in_hunk, number = True, int(hunk[1])
        elif line.startswith("+++ b/") and not in_hunk:
            path = line[6:].rstrip("\t")
        elif line.startswith("-") and in_hunk:
            removed[code_in(line[1:])] += 1
        elif line.startswith("+") and in_hunk:
            added.append((path, number, code_in(line[1:])))
            number += 1
    for path in git("ls-files", "--others", "--exclude-standard", "--", *CPP).stdout.splitlines():
        added += [(path, number, code_in(line)) for number, line in enumerate(text_of(path).split("\n"), 1)]
    lines: Lines = collections.defaultdict(set)
    with_code: set[str] = set()  # A file in which only paths of headers are new needs no check.
    for path, number, text in added:
        if removed[text] > 0:
            removed[text] -= 1
        elif text:
            lines[path].add(number)
            if not text.startswith("#include"):
                with_code.add(path)
    return {path: numbers for path, numbers in lines.items() if path in with_code}


def all_lines() -> Lines:
    return {path: set(range(1, text_of(path).count("\n") + 2)) for path in files(*CPP)}


def run(command: list[str], pattern: str) -> list[Finding]:
    """Runs a linter and reads its findings: the pattern's groups are file, line and text."""
    result = subprocess.run(command, cwd=SOURCE, capture_output=True, text=True, errors="replace")
    findings = [Finding(path, int(line), text.replace(",-warnings-as-errors]", "]")) for path, line, text in re.findall(pattern, result.stdout, re.MULTILINE)]
    if result.returncode not in (0, 1) or (result.returncode == 1 and not findings):
        sys.exit(f"{command[0]} failed with exit code {result.returncode}:\n{result.stdout}{result.stderr}")
    return findings


def read_by(path: str, seen: dict[str, str]) -> None:
    """Collects the text of a file and of all files of ours that it includes."""
    if path in seen or not (SOURCE / path).is_file():
        return
    seen[path] = text_of(path)
    for included in re.findall(r'^\s*#\s*include\s*"(.+?)"', seen[path], re.MULTILINE):
        read_by(included, seen)


def stamp(path: str, lines: set[int], nodes: int) -> pathlib.Path:
    """This file exists when these lines were found clean."""
    seen: dict[str, str] = {}
    read_by(path, seen)
    everything = repr((sorted(seen.items()), sorted(lines), FLAGS, nodes, text_of(".clang-tidy")))
    return WORK / "clean" / hashlib.sha256(everything.encode()).hexdigest()


def batches(paths: Iterable[str]) -> list[list[str]]:
    """Up to a dozen files of one top folder, the largest batches first."""
    folders: dict[str, list[str]] = collections.defaultdict(list)
    for path in sorted(paths):
        folders[path.split("/")[0]].append(path)
    return sorted((members[i:i + BATCH] for members in folders.values() for i in range(0, len(members), BATCH)), key=len, reverse=True)


def clang_tidy(paths: list[str], nodes: int) -> list[Finding]:
    """Checks some files as one: headers are included, the others are copied, because many rules read the main file only."""
    text, origins = "", [("", 0)]  # For each line of the text, where it is from.
    for path in sorted(paths, key=lambda path: not path.endswith(".hpp")):
        if path.endswith(".hpp"):
            text += f'#include "{path}"\n'
            origins.append((path, 1))
        else:
            # The macro makes readability-duplicate-include start anew.
            text += "#define NINES_NEXT_FILE\n#undef NINES_NEXT_FILE\n" + text_of(path).rstrip("\n") + "\n"
            origins += [(path, number) for number in range(-1, text.count("\n") - len(origins))]
    batch = WORK / (hashlib.sha256(" ".join(paths).encode()).hexdigest()[:16] + ".cpp")
    batch.write_text(text)
    command = [linter("clang-tidy"), "--quiet", f"--config-file={SOURCE}/.clang-tidy", f"--header-filter=^{re.escape(str(SOURCE))}/", str(batch)]
    command += ["--", *FLAGS, "-Xclang", "-analyzer-config", "-Xclang", f"max-nodes={nodes}"]
    findings = run(command, r"^(/.+?):(\d+):\d+: (?:error|warning): (.+)$")
    batch.unlink()
    return [Finding(*origins[line], text) if path == str(batch) else Finding(os.path.relpath(path, SOURCE), line, text) for path, line, text in findings]


def check(paths: list[str], nodes: int) -> list[Finding]:
    """Checks a batch. Files that do not compile with the others are checked alone."""
    findings = clang_tidy(paths, nodes)
    failed = {finding.path for finding in findings if "[clang-diagnostic-error]" in finding.text}
    if not failed or len(paths) == 1:
        return findings
    alone = failed & set(paths) or set(paths)
    rest = [path for path in paths if path not in alone]
    return [finding for part in [[path] for path in sorted(alone)] + [rest] * bool(rest) for finding in check(part, nodes)]


def check_cpp(lines: Lines, nodes: int = SHORT) -> list[Finding]:
    stamps = {path: stamp(path, numbers, nodes) for path, numbers in lines.items()}
    todo = [path for path in lines if not stamps[path].exists()]
    if not todo:
        return []

    def check_batch(paths: list[str]) -> set[Finding]:
        found = {finding for finding in check(paths, nodes) if finding.line in lines.get(finding.path, ()) or "[clang-diagnostic-error]" in finding.text}
        for path in set(paths) - {finding.path for finding in found}:
            stamps[path].touch()  # At once, so that a run that is stopped goes on where it was.
        return found

    with concurrent.futures.ThreadPoolExecutor(JOBS) as pool:
        found = set().union(*pool.map(check_batch, batches(todo)))
    for path in {finding.path for finding in found} & stamps.keys():
        stamps[path].unlink(missing_ok=True)  # Another batch may have found something in this header.
    return sorted(found)


def check_python(paths: list[str]) -> list[Finding]:
    """Whole files: .flake8 and .mypy.ini name the older ones, which are not checked. Tests need no type annotations.

    The package in analysis/python must pass mypy --strict.
    """
    findings = run([linter("flake8"), *paths], r"^(.+?):(\d+):\d+: (.+)$") if paths else []
    typed = [path for path in paths if not path.startswith("tests/")]
    package = [path for path in typed if path.startswith("analysis/python/")]
    for chosen, cache, options in (([path for path in typed if path not in package], "mypy", []), (package, "mypy-strict", ["--strict"])):
        if chosen:
            findings += run([linter("mypy"), "--no-error-summary", f"--cache-dir={WORK}/{cache}", *options, *chosen], r"^(.+?):(\d+): error: (.+)$")
    return findings


def list_older(changed: Lines) -> None:
    """Prints what is found in lines that have not changed. It does not count."""
    for finding in check_cpp(all_lines()):
        if finding.line not in changed.get(finding.path, ()):
            print("older line:", finding)


def move_forward() -> None:
    """Writes the present commit into tests/house/linted, for the developer to commit."""
    if git("status", "--porcelain", "--", ".", ":!tests/house/linted").stdout:
        print("All changed lines are clean, but not all are committed: tests/house/linted stays as it is.")
        return
    (SOURCE / "tests/house/linted").write_text(git("rev-parse", "HEAD").stdout)
    print("All changed lines are clean: tests/house/linted now names the present commit. Commit that file.")


def main(arguments: list[str]) -> int:
    commit = linted_commit()
    require_linters()
    (WORK / "clean").mkdir(parents=True, exist_ok=True)
    changed, python = changed_lines(commit), files("*.py")
    deep = arguments in (["--deep"], ["--all"])
    if deep:
        findings = check_cpp(changed, LONG) + check_python(python)
        if arguments == ["--all"]:
            list_older(changed)
    else:
        chosen = [os.path.relpath(path, SOURCE) for path in arguments] or [*changed, *python]
        changed, python = {path: changed[path] for path in chosen if path in changed}, [path for path in python if path in chosen]
        findings = check_cpp(changed) + check_python(python)
    for finding in findings:
        print(finding)
    if findings:
        print(f"Findings: {len(findings)}. To check one file again: python3 tests/house/lint_test.py {findings[0].path}")
        return 1
    print(f"Clean: {sum(map(len, changed.values()))} lines of C++, changed since commit {commit[:10]}, and Python.")
    if deep and changed:
        move_forward()
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
