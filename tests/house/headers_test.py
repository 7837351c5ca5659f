"""Headers compile alone: those changed since the commit in tests/house/linted, or with --all every one."""
import concurrent.futures
import shutil
import subprocess
import sys

from lint_test import FLAGS, JOBS, SOURCE, changed_lines, files, linted_commit, require_debian_headers, skip


def errors_in(header: str) -> str:
    """Included twice, so that a missing #pragma once is found too."""
    text = f'#include "{header}"\n' * 2
    command = ["clang++", "-fsyntax-only", "-x", "c++", *FLAGS, "-"]
    return subprocess.run(command, input=text, cwd=SOURCE, capture_output=True, text=True, errors="replace").stderr


def main() -> int:
    require_debian_headers()
    if not shutil.which("clang++"):
        skip("clang++ is not installed")
    if "--all" in sys.argv and not (SOURCE / ".git").exists():
        skip(f"{SOURCE} is not a git checkout")
    headers = files("*.hpp", ":!bench") if "--all" in sys.argv else [path for path in changed_lines(linted_commit()) if path.endswith(".hpp")]
    with concurrent.futures.ThreadPoolExecutor(JOBS) as pool:
        errors = {header: text for header, text in zip(headers, pool.map(errors_in, headers)) if text}
    for header, text in errors.items():
        print(f"{header} does not compile alone:\n{text}")
    print(f"{len(headers)} headers, {len(errors)} with errors")
    return 1 if errors else 0


if __name__ == "__main__":
    sys.exit(main())
