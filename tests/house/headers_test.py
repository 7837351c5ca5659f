"""Headers compile alone: those changed since release 0.3.0, or with --all every one."""
import concurrent.futures
import shutil
import subprocess
import sys

from lint.clang_tidy import flags, require_debian_headers
from lint.history import Changes, files
from lint.tools import JOBS, SOURCE, skip


def errors_in(header: str) -> str:
    """Included twice, so that a missing #pragma once is found too."""
    text = f'#include "{header}"\n' * 2
    command = ["clang++", "-fsyntax-only", "-x", "c++", *flags(SOURCE), "-"]
    return subprocess.run(command, input=text, cwd=SOURCE, capture_output=True, text=True, errors="replace").stderr


def main() -> int:
    require_debian_headers()
    if not shutil.which("clang++"):
        skip("clang++ is not installed")
    if "--all" in sys.argv and not (SOURCE / ".git").exists():
        skip(f"{SOURCE} is not a git checkout")
    headers = files("*.hpp", ":!bench") if "--all" in sys.argv else Changes().among(files("*.hpp"))
    with concurrent.futures.ThreadPoolExecutor(JOBS) as pool:
        errors = {header: text for header, text in zip(headers, pool.map(errors_in, headers)) if text}
    for header, text in errors.items():
        print(f"{header} does not compile alone:\n{text}")
    print(f"{len(headers)} headers, {len(errors)} with errors")
    return 1 if errors else 0


if __name__ == "__main__":
    sys.exit(main())
