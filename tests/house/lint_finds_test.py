"""lint_test.py on a small repository: what it reports, and what it does not."""
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

from lint.cpp import NARROW_STYLE
from lint.tools import CACHE, skip
from lint_test import require_linters

HOUSE = pathlib.Path(__file__).parent
GIT = ["git", "-c", "user.name=nobody", "-c", "user.email=nobody@example.org", "-c", "commit.gpgsign=false", "-c", "core.hooksPath=none"]

HALF = "int half(int a) { int zero = 0; return a / zero; }\n"
# Three lines that each break a rule, in a file that is older than the rules.
OLD = f"""namespace old {{
struct Old {{ int a; Old() {{}} }};
bool moved(int a) {{ if (a > 1) return true; return false; }}
{HALF}}}  // namespace old
"""
USES = """#include <utility>
struct Text { Text(); Text(const Text&); Text(Text&&) noexcept; int size() const; };
void take(Text text);
int size() {
  Text text;
  take(text);
  return text.size();
}
int first(int number) {
  int* pointer = &number;
  return *pointer;
}
"""


class Lint(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = tempfile.TemporaryDirectory()
        self.addCleanup(self.folder.cleanup)
        self.tree = pathlib.Path(self.folder.name) / "tree"
        for name in (".clang-format", ".clang-tidy", ".flake8", ".mypy.ini"):
            self.write(name, (HOUSE / "../.." / name).read_text())
        # A git hook that runs the tests names its own repository in the environment.
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith("GIT_")}
        self.environment |= {"GIT_CEILING_DIRECTORIES": self.folder.name, "NINES_SOURCE_DIR": str(self.tree)}
        self.write(".gitignore", "/build/\n")
        self.write("sim/old.cpp", OLD)
        self.write("sim/uses.cpp", USES)
        self.write("tests/sim/old_test.cpp", "")
        self.write("page/old.js", "var older = a => a == 1;\n")
        self.write("old.sh", "cd $1\n")
        self.git("init", "-q")
        self.baseline = self.release = self.commit()
        self.cache = pathlib.Path(self.folder.name) / CACHE.name
        self.cache.mkdir()
        (self.cache / "npm").symlink_to(CACHE / "npm")
        self.environment["XDG_CACHE_HOME"] = self.folder.name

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
        command = [sys.executable, HOUSE / "lint_test.py", "--since", self.baseline, "--release", self.release, *arguments]
        result = subprocess.run(command, env=self.environment, capture_output=True, text=True)
        self.assertEqual(result.returncode, status, result.stdout + result.stderr)
        self.assertEqual(result.stderr, "")
        return result.stdout

    def assert_finds(self, *expected: tuple[str, str]) -> None:
        """Each pair is a place, and a part of the finding's text."""
        found = self.lint(status=1).splitlines()[:-1]
        self.assertEqual([line.split(": ")[0] for line in found], [place for place, _ in expected], found)
        for line, (_, rule) in zip(found, expected):
            self.assertIn(rule, line)

    def test_a_new_file_of_each_language_is_clean_as_a_whole(self) -> None:
        moved = OLD.splitlines()[2] + "\n"
        self.write("sim/old.cpp", OLD.replace(moved, ""))
        self.write("sim/new.cpp", '#include "sim/new.hpp"\n' + moved)
        self.write("sim/new.hpp", "#pragma once\nstruct Header { int a; Header() {} };\n")
        self.write("tests/sim/new_test.cpp", HALF)
        self.write("bench/new.py", "import os\n\n\ndef f(a):\n    return a\n")
        self.write("analysis/python/nines/new.py", "def f(a: list) -> None:\n    pass\n")  # Only --strict reports this.
        self.write("page/index.html", '<script src="old.js"></script>\n<script src="new.js"></script>\n')
        self.write("page/new.js", "older(1);\nconst untyped = a => a;\nmissing();\ndebugger;\n")
        self.write("tests/new.mjs", "export const untyped = a => a;\nmissing();\n")
        self.write("new.sh", "#!/bin/sh\nrm $1\n")
        self.write("tool", "#!/usr/bin/env bash\nls $1\n")
        self.commit()  # Whether a change is committed makes no difference.
        self.write("sim/untracked.cpp", "\n" + HALF)
        self.write("build/ignored.py", "import os\n")
        self.assert_finds(
            ("sim/new.cpp:2", "simplify-boolean-expr"), ("sim/new.hpp:2", "member-init"),
            ("sim/untracked.cpp:2", "DivideZero"), ("tests/sim/new_test.cpp:1", "DivideZero"),
            ("bench/new.py:1", "F401"), ("bench/new.py:4", "no-untyped-def"),
            ("analysis/python/nines/new.py:1", "type-arg"),
            ("page/new.js:2", "TS7006"), ("page/new.js:3", "TS2304"), ("page/new.js:4", "no-debugger"),
            ("tests/new.mjs:2", "no-undef"), ("new.sh:2", "SC2086"), ("tool:2", "SC2086"))

    def test_a_new_finding_on_an_unchanged_line_fails_also_when_it_is_remembered(self) -> None:
        self.write("sim/uses.cpp", USES.replace("take(text)", "take(std::move(text))").replace("&number", "nullptr"))
        records = []
        for _ in range(2):
            self.assert_finds(("sim/uses.cpp:7", "use-after-move"), ("sim/uses.cpp:7", "cplusplus.Move"),
                              ("sim/uses.cpp:11", "NullDereference"))
            records.append({path: path.stat().st_mtime_ns for path in (self.cache / "cpp").iterdir()})
        self.assertEqual(*records)

    def test_a_pass_is_remembered_only_for_the_same_content(self) -> None:
        self.write("tests/new.py", "A = 1\n")
        self.lint(status=0)
        self.write("tests/new.py", "A = B\n")
        for _ in range(2):
            self.assert_finds(("tests/new.py:1", "F821"))

    def test_a_header_is_compiled_again_if_one_that_it_includes_changes(self) -> None:
        self.write("sim/outer.hpp", '#pragma once\n#include "sim/inner.hpp"\nInner make();\n')
        for name, status in (("Inner", 0), ("Other", 1), ("Other", 1)):
            self.write("sim/inner.hpp", f"#pragma once\nstruct {name};\n")
            command = [sys.executable, HOUSE / "headers_test.py", "--all"]
            self.assertEqual(subprocess.run(command, env=self.environment, capture_output=True).returncode, status)

    def test_old_findings_pass_but_their_copies_do_not(self) -> None:
        self.git("mv", "sim/old.cpp", "sim/renamed.cpp")
        self.write("sim/renamed.cpp", "// A new line.\n" + OLD)
        self.write("page/old.js", "var older = a => a == 2;\n")
        self.write("old.sh", "cd $2\n")
        self.lint(status=0)
        self.write("sim/renamed.cpp", OLD + HALF)
        self.assert_finds(("sim/renamed.cpp:6", "DivideZero"))

    def test_a_moved_file_is_not_new_until_more_than_paths_change(self) -> None:
        self.write("sim/part.hpp", "#pragma once\n")
        self.write("sim/old.cpp", '#include "sim/part.hpp"\n' + OLD)
        self.baseline = self.release = self.commit()
        (self.tree / "sim/engine").mkdir()
        self.git("mv", "sim/old.cpp", "sim/part.hpp", "sim/engine")
        moved = '#include "sim/engine/part.hpp"\n' + OLD
        self.write("sim/engine/old.cpp", moved)
        self.commit()
        self.assertIn("0 of C++", self.lint(status=0))
        # After so many edits, only the history says where the file came from.
        self.write("sim/engine/old.cpp", moved + "".join(f"int declared_{number}();\n" for number in range(50)))
        self.commit()
        self.assertIn("1 of C++", self.lint(status=0))

    def test_a_released_file_is_skipped_until_it_or_the_rules_change(self) -> None:
        self.write("sim/new.cpp", HALF)
        self.release = self.commit()
        self.assertIn("0 of C++", self.lint(status=0))
        for whole in ("--all", str(self.tree / "sim")):
            self.assertIn("DivideZero", self.lint(whole, status=1))
        # The file still counts as added, so a finding of the release is not excused.
        self.write("sim/new.cpp", "\n" + HALF)
        self.assert_finds(("sim/new.cpp:2", "DivideZero"))
        self.write("sim/new.cpp", HALF)
        self.write(".clang-tidy", (self.tree / ".clang-tidy").read_text() + "# Another rule.\n")
        self.assert_finds(("sim/new.cpp:1", "DivideZero"))

    def test_a_file_that_does_not_compile_fails(self) -> None:
        self.write("sim/old.cpp", '#include "sim/gone.hpp"\n')
        self.assert_finds(("sim/old.cpp:1", "not found"))

    def test_a_new_folder_has_110_columns(self) -> None:
        self.write("sim/new/new.cpp", "int one();\n")
        self.assert_finds(("sim/new/.clang-format:1", NARROW_STYLE))
        self.write("sim/new/.clang-format", NARROW_STYLE)
        self.lint(status=0)

    def test_says_why_it_is_skipped(self) -> None:
        self.baseline = "1" * 40
        self.assertIn("git fetch", self.lint(status=77))
        shutil.rmtree(self.tree / ".git")
        self.assertIn("not a git checkout", self.lint(status=77))


if __name__ == "__main__":
    if not shutil.which("git"):
        skip("git is not installed")
    require_linters()
    unittest.main()
