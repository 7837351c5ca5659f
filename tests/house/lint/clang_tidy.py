"""Runs clang-tidy on batches of files, and remembers the findings by the content of all that it read."""
import collections
import concurrent.futures
import hashlib
import json
import os
import pathlib
import re
import tempfile

from .tools import CACHE, JOBS, SOURCE, Finding, linter, run, skip

BATCH = 24  # Most of the time goes into headers, so files share them. More files need more memory.
STATES = 4000  # How many states of a function the static analyzer visits. Its default is far slower.
DEBIAN_HEADERS = ("/usr/include/eigen3", "/usr/include/hdf5/serial")


def require_debian_headers() -> None:
    if not all(os.path.isdir(folder) for folder in DEBIAN_HEADERS):
        skip("the libraries are not where Debian installs them")


def flags(root: pathlib.Path) -> list[str]:
    """No build tree is needed: our includes start at the source tree."""
    libraries = (*DEBIAN_HEADERS, *pathlib.Path("/usr/lib").glob("*/openmpi/include"))
    return ["-std=c++20", "-ferror-limit=0", f"-I{root}", f"-I{root}/scenarios/package/released",
            '-DNINES_SOURCE_DIR="source"', '-DNINES_BINARY_DIR="build"',
            *(f"-isystem{folder}" for folder in libraries)]


def is_compile_error(finding: Finding) -> bool:
    return "[clang-diagnostic-error]" in finding.text


def batches(paths: list[str]) -> list[list[str]]:
    """Files of one top folder, the largest batches first."""
    folders = collections.defaultdict(list)
    for path in sorted(paths):
        folders[path.split("/")[0]].append(path)
    parts = [members[i:i + BATCH] for members in folders.values() for i in range(0, len(members), BATCH)]
    return sorted(parts, key=len, reverse=True)


class Tree:
    """Today's sources or earlier ones. Both are checked by today's rules."""

    def __init__(self, root: pathlib.Path) -> None:
        self.root = root
        self.rules = (SOURCE / ".clang-tidy").read_text() + pathlib.Path(__file__).read_text()
        self.includes: dict[str, list[str]] = {}

    def text(self, path: str) -> str:
        return (self.root / path).read_text(errors="replace")

    def read_by(self, path: str) -> set[str]:
        """The file, and all files of ours that it includes."""
        seen, todo = set(), [path]
        while todo:
            if (one := todo.pop()) in seen:
                continue
            seen.add(one)
            if one not in self.includes:
                named = re.findall(r'^\s*#\s*include\s*"(.+?)"', self.text(one), re.MULTILINE)
                self.includes[one] = [name for name in named if (self.root / name).is_file()]
            todo += self.includes[one]
        return seen

    def record_of(self, path: str) -> pathlib.Path:
        texts = [part for one in sorted(self.read_by(path)) for part in (one, self.text(one))]
        return CACHE / "cpp" / hashlib.sha256("\0".join([self.rules, path, *texts]).encode()).hexdigest()

    def joined(self, paths: list[str]) -> list[tuple[str, int, str]]:
        """The lines of a batch, with file and number. Sources are copied: many rules read only the main file."""
        lines = [(path, 1, f'#include "{path}"') for path in paths if path.endswith(".hpp")]
        for path in paths:
            if not path.endswith(".hpp"):
                # The macro makes readability-duplicate-include start anew.
                lines += [(path, 1, "#define NINES_NEXT_FILE"), (path, 1, "#undef NINES_NEXT_FILE")]
                lines += [(path, number, line) for number, line in enumerate(self.text(path).split("\n"), 1)]
        return lines

    def check_together(self, paths: list[str]) -> list[Finding]:
        lines = self.joined(paths)
        with tempfile.NamedTemporaryFile("w", suffix=".cpp") as batch:
            print(*(line for _, _, line in lines), sep="\n", file=batch, flush=True)
            command = [linter("clang-tidy"), "--quiet", f"--config-file={SOURCE}/.clang-tidy",
                       f"--header-filter=^{re.escape(str(self.root))}/", batch.name, "--", *flags(self.root),
                       "-Xclang", "-analyzer-config", "-Xclang", f"max-nodes={STATES}"]
            found = run(command, r"^(/.+?):(\d+):\d+: (?:error|warning): (.+)$")
        findings = []
        for path, line, text in found:
            place = lines[line - 1][:2] if path == batch.name else (os.path.relpath(path, self.root), line)
            findings.append(Finding(*place, text.replace(",-warnings-as-errors]", "]")))
        return findings

    def check(self, paths: list[str]) -> dict[str, list[Finding]]:
        """Checks a batch, and records the result. Files that do not compile with the others are checked alone."""
        records = {path: self.record_of(path) for path in paths}
        findings = self.check_together(paths)
        failed = {finding.path for finding in findings if is_compile_error(finding)}
        if failed and len(paths) == 1:
            return {paths[0]: findings}  # This is not recorded, because a missing library may be the cause.
        if failed:
            alone = failed & set(paths) or set(paths)
            parts = [[path] for path in sorted(alone)] + [[path for path in paths if path not in alone]]
            return {path: found for part in parts if part for path, found in self.check(part).items()}
        results = {}
        for path, record in records.items():
            read = self.read_by(path)
            results[path] = [finding for finding in findings if finding.path in read]
            partial = record.with_suffix(f".{os.getpid()}")
            partial.write_text(json.dumps(results[path]))
            partial.replace(record)
        return results

    def findings(self, paths: list[str]) -> dict[str, list[Finding]]:
        """For each file, the findings in it and in its headers."""
        (CACHE / "cpp").mkdir(parents=True, exist_ok=True)
        results = {path: [Finding(*one) for one in json.loads(record.read_text())]
                   for path in paths if (record := self.record_of(path)).exists()}
        with concurrent.futures.ThreadPoolExecutor(JOBS) as pool:
            for more in pool.map(self.check, batches([path for path in paths if path not in results])):
                results |= more
        return results
