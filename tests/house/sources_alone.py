"""Checks that every source file compiles without the other files of its batch, as the preset `dev` requires.

The most common library headers are precompiled, which is several times as fast. A missing #include of one of those is not found.
"""
import concurrent.futures
import functools
import pathlib
import shutil
import subprocess
import sys
import tempfile

from lint.clang_tidy import flags, require_debian_headers
from lint.cpp import PATTERNS
from lint.history import files
from lint.tools import JOBS, SOURCE, skip

LIBRARY_HEADERS = ("algorithm", "chrono", "cmath", "filesystem", "functional", "map", "memory", "optional", "set", "span", "sstream", "string",
                   "variant", "vector", "fmt/format.h", "tl/expected.hpp")


def precompile(headers: tuple[str, ...], output: pathlib.Path) -> pathlib.Path:
    header = output.with_suffix(".hpp")
    header.write_text("".join(f"#include <{name}>\n" for name in headers))
    subprocess.run(["clang++", *flags(SOURCE), "-fpch-instantiate-templates", "-x", "c++-header", header, "-o", output], check=True)
    return output


def errors_in(source: str, for_product: pathlib.Path, for_tests: pathlib.Path) -> str:
    precompiled = for_tests if source.endswith("_test.cpp") else for_product
    command = ["clang++", *flags(SOURCE), "-fsyntax-only", "-include-pch", str(precompiled), source]
    done = subprocess.run(command, cwd=SOURCE, capture_output=True, text=True, errors="replace")
    return (done.stderr or f"clang++ ended with {done.returncode}") if done.returncode != 0 else ""


def main() -> int:
    require_debian_headers()
    if not shutil.which("clang++"):
        skip("clang++ is not installed")
    if not (SOURCE / ".git").exists():
        skip(f"{SOURCE} is not a git checkout")
    sources = [path for path in files(*PATTERNS) if path.endswith(".cpp")]
    failed = 0
    with tempfile.TemporaryDirectory() as folder, concurrent.futures.ThreadPoolExecutor(JOBS) as pool:
        check = functools.partial(errors_in, for_product=precompile(LIBRARY_HEADERS, pathlib.Path(folder, "product.pch")),
                                  for_tests=precompile((*LIBRARY_HEADERS, "gmock/gmock.h"), pathlib.Path(folder, "tests.pch")))
        for source, errors in zip(sources, pool.map(check, sources)):
            if errors:
                failed += 1
                print(f"{source} does not compile alone:\n{errors}", flush=True)
    print(f"{len(sources)} source files, {failed} with errors")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
