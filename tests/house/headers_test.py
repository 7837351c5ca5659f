"""Headers compile alone: those changed since release 0.3.0, unless the last release has passed with the same text. With --all, every one."""
import concurrent.futures
import functools
import shutil
import subprocess
import sys

from lint.clang_tidy import Tree, flags, require_debian_headers
from lint.cpp import RULES
from lint.history import Changes, files, last_release
from lint.passed import Pass
from lint.tools import JOBS, SOURCE, skip


@functools.cache
def compiler_version() -> str:
    return subprocess.run(["clang++", "--version"], check=True, capture_output=True, text=True).stdout


def errors_in(header: str) -> str:
    """Included twice, so that a missing #pragma once is found too."""
    text = f'#include "{header}"\n' * 2
    passed = Pass(compiler_version(), text, Tree(SOURCE).record_of(header).name)
    if passed.is_known():
        return ""
    command = ["clang++", "-fsyntax-only", "-x", "c++", *flags(SOURCE), "-"]
    done = subprocess.run(command, input=text, cwd=SOURCE, capture_output=True, text=True, errors="replace")
    if done.returncode != 0 or done.stderr:
        return done.stderr or f"clang++ ended with {done.returncode}"
    passed.remember()
    return ""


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
    with concurrent.futures.ThreadPoolExecutor(JOBS) as pool:
        errors = {header: text for header, text in zip(headers, pool.map(errors_in, headers)) if text}
    for header, text in errors.items():
        print(f"{header} does not compile alone:\n{text}")
    print(f"{len(headers)} headers, {len(errors)} with errors")
    return 1 if errors else 0


if __name__ == "__main__":
    sys.exit(main())
