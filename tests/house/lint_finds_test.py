"""lint_test.py on a small repository: what it reports, and what it does not."""
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

from lint_test import require_linters, skip

HOUSE = pathlib.Path(__file__).parent
GIT = ["git", "-c", "user.name=nobody", "-c", "user.email=nobody@example.org", "-c", "commit.gpgsign=false", "-c", "core.hooksPath=none"]

HALF = "int half(int a) { int zero = 0; return a / zero; }\n"
# Three lines that each break a rule, in a file that is as old as the linted commit.
OLD = f"""namespace old {{
struct Old {{ int a; Old() {{}} }};
bool moved(int a) {{ if (a > 1) return true; return false; }}
{HALF}}}  // namespace old
"""


class Lint(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = tempfile.TemporaryDirectory()
        self.addCleanup(self.folder.cleanup)
        self.tree = pathlib.Path(self.folder.name) / "tree"
        for name in (".clang-tidy", ".flake8", ".mypy.ini"):
            self.write(name, (HOUSE / "../.." / name).read_text())
        # A git hook that runs the tests names its own repository in the environment.
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith("GIT_")}
        self.environment |= {"GIT_CEILING_DIRECTORIES": self.folder.name, "NINES_SOURCE_DIR": str(self.tree), "NINES_BINARY_DIR": str(self.tree / "build")}
        self.write(".gitignore", "/build/\n")
        self.write("sim/old.cpp", OLD)
        self.git("init", "-q")
        self.write("tests/house/linted", self.commit() + "\n")

    def write(self, path: str, text: str) -> None:
        (self.tree / path).parent.mkdir(parents=True, exist_ok=True)
        (self.tree / path).write_text(text)

    def git(self, *arguments: str) -> str:
        return subprocess.run([*GIT, *arguments], cwd=self.tree, env=self.environment, check=True, capture_output=True, text=True).stdout.strip()

    def commit(self) -> str:
        self.git("add", "-A")
        self.git("commit", "-qm", "State")
        return self.git("rev-parse", "HEAD")

    def lint(self, *arguments: str, status: int) -> str:
        result = subprocess.run([sys.executable, HOUSE / "lint_test.py", *arguments], env=self.environment, capture_output=True, text=True)
        self.assertEqual(result.returncode, status, result.stdout + result.stderr)
        return result.stdout

    def test_reports_what_is_new(self) -> None:
        # An old line moves into another file and into a class, next to a new one. The other old lines stay where they are.
        moved = OLD.splitlines()[2]
        self.write("sim/old.cpp", OLD.replace(moved + "\n", "") + "// A new line without a fault.\n")
        self.write("sim/new.cpp", "#include \"sim/new.hpp\"\nstruct New {\n  " + moved + "\n  int a;\n  New() {}\n};\n")
        self.write("sim/new.hpp", "#pragma once\nstruct Header { int a; Header() {} };\n")
        self.write("tests/sim/new_test.cpp", "#include <vector>\nusing std::vector;\n" + HALF.replace("half", "other_half"))
        self.write("bench/new.py", "import os\n\n\ndef f(a):\n    return a\n")
        self.write("analysis/python/nines/new.py", "def f(a: list) -> None:\n    pass\n")  # Only --strict reports this.
        self.commit()  # Whether a change is committed makes no difference.
        self.write("sim/untracked.cpp", "\n" + HALF)
        self.write("build/ignored.py", "import os\n")
        found = self.lint(status=1)
        self.assertEqual([(line.split(": ")[0], line.split(" ")[-1]) for line in found.splitlines()[:-1]], [
            ("sim/new.cpp:5", "[cppcoreguidelines-pro-type-member-init]"),
            ("sim/new.hpp:2", "[cppcoreguidelines-pro-type-member-init]"),
            ("sim/untracked.cpp:2", "[clang-analyzer-core.DivideZero]"),
            ("tests/sim/new_test.cpp:2", "[misc-unused-using-decls]"),
            ("tests/sim/new_test.cpp:3", "[clang-analyzer-core.DivideZero]"),
            ("bench/new.py:1", "unused"),
            ("bench/new.py:4", "[no-untyped-def]"),
            ("analysis/python/nines/new.py:1", "[type-arg]")], found)

    def test_all_moves_the_linted_commit(self) -> None:
        linted = self.tree / "tests/house/linted"
        before = linted.read_text()
        self.write("sim/new.cpp", HALF)
        self.assertIn("older line: sim/old.cpp:2: ", self.lint("--all", status=1))
        self.write("sim/new.cpp", "int same(int a) { return a; }\n")
        self.assertIn("committed", self.lint("--all", status=0))
        self.assertEqual(linted.read_text(), before)
        now = self.commit()
        self.assertNotIn("older line", self.lint("--deep", status=0))
        self.assertEqual(linted.read_text(), now + "\n")

    def test_says_why_it_is_skipped(self) -> None:
        self.write("tests/house/linted", "1" * 40 + "\n")
        self.assertIn("git fetch", self.lint(status=77))
        shutil.rmtree(self.tree / ".git")
        self.assertIn("not a git checkout", self.lint(status=77))


if __name__ == "__main__":
    if not shutil.which("git"):
        skip("git is not installed")
    require_linters()
    unittest.main()
