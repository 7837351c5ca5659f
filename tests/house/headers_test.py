"""Headers compile alone: those changed since release 0.3.0, unless the last release has passed with the same text. With --all, every one."""
import collections
import concurrent.futures
import functools
import os
import shutil
import subprocess
import sys
import tempfile

from lint.clang_tidy import Tree, flags, require_debian_headers
from lint.cpp import RULES
from lint.history import Changes, files, last_release
from lint.passed import Pass
from lint.tools import JOBS, SOURCE, skip

MANY = 25  # A header is worth precompiling if so many others include it.


@functools.cache
def compiler_version() -> str:
    return subprocess.run(["clang++", "--version"], check=True, capture_output=True, text=True).stdout


def text_with(header: str) -> str:
    """Included twice, so that a missing #pragma once is found too."""
    return f'#include "{header}"\n' * 2


def errors_in(header: str, *options: str) -> str:
    command = ["clang++", *flags(SOURCE), *options, "-"]
    done = subprocess.run(command, input=text_with(header), cwd=SOURCE, capture_output=True, text=True, errors="replace")
    return done.stderr or (f"clang++ ended with {done.returncode}" if done.returncode != 0 else "")


def by_largest_include(headers: list[str], tree: Tree) -> dict[str, list[str]]:
    """Groups the headers by the largest common header that they include. Those without one have the empty name."""
    included = {header: tree.read_by(header) - {header} for header in headers}
    users = collections.Counter(one for others in included.values() for one in others)
    sizes = {one: len(tree.read_by(one)) for one, count in users.items() if count >= MANY}
    groups = collections.defaultdict(list)
    for header, others in included.items():
        groups[max(sorted(others & sizes.keys()), key=sizes.__getitem__, default="")].append(header)
    return groups


def errors_of_group(common: str, headers: list[str]) -> dict[str, str]:
    """All headers of the group include `common` anyway, so precompiling it hides no missing #include."""
    with tempfile.TemporaryDirectory() as folder:
        precompiled = os.path.join(folder, "common.pch")
        options = ["-fsyntax-only", "-x", "c++"]
        if common and len(headers) > 1 and not errors_in(common, "-fpch-instantiate-templates", "-o", precompiled, "-x", "c++-header"):
            options += ["-include-pch", precompiled]
        return {header: errors_in(header, *options) for header in headers}


def errors_of(headers: list[str]) -> dict[str, str]:
    tree = Tree(SOURCE)
    passes = {header: Pass(compiler_version(), text_with(header), tree.record_of(header).name) for header in headers}
    groups = by_largest_include([header for header in headers if not passes[header].is_known()], tree)
    with concurrent.futures.ThreadPoolExecutor(JOBS) as pool:
        errors = {header: text for group in pool.map(errors_of_group, groups, groups.values()) for header, text in group.items()}
    for header, text in errors.items():
        if not text:
            passes[header].remember()
    return {header: text for header, text in sorted(errors.items()) if text}


def affected_headers() -> list[str]:
    """A header can break if one that it includes loses an #include, so those count too."""
    release, tree = Changes(last_release()), Tree(SOURCE)
    return [header for header in Changes().among(files("*.hpp")) if release.among([*RULES, *tree.read_by(header)])]


def main() -> int:
    require_debian_headers()
    if not shutil.which("clang++"):
        skip("clang++ is not installed")
    if "--all" in sys.argv and not (SOURCE / ".git").exists():
        skip(f"{SOURCE} is not a git checkout")
    headers = files("*.hpp", ":!bench") if "--all" in sys.argv else affected_headers()
    errors = errors_of(headers)
    for header, text in errors.items():
        print(f"{header} does not compile alone:\n{text}")
    print(f"{len(headers)} headers, {len(errors)} with errors")
    return 1 if errors else 0


if __name__ == "__main__":
    sys.exit(main())
