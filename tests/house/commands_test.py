"""What demo.sh, tests/run.sh and .ci/run install and build, on imitated machines. Their PATH has only basic tools and the mocks below."""
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

SOURCE = pathlib.Path(__file__).resolve().parents[2]
TOOLS = "sh bash awk sed tr grep head tail cat cp mkdir rm dirname date nproc env find cmp timeout flock true tee".split()
SCRIPTS = ("scenarios/prepare.sh", "scenarios/demo.sh", "scenarios/packages.txt", "tests/run.sh", ".ci/run", "tests/house/linter.sh",
           "tests/support/npm_install.sh", "tests/browser/prepare.sh", "tests/browser/package.json", "tests/browser/package-lock.json")
LINES = [line.split() for line in (SOURCE / "scenarios/packages.txt").read_text().splitlines() if not line.startswith("#")]
PACKAGES = {words[0]: words[1] for words in LINES}

# apt-get works for root and under sudo. CMake finds the libraries if the file `libraries` exists.
APT_GET = '''[ "$1" != --version ] || exit 0
[ "$(id -u)" = 0 ] || [ -n "${SUDO_USER:-}" ] || exit 100
[ "$1" = install ] || exit 0
for word; do echo "installed $word "; done >>"$HOME/packages"
: >"$HOME/libraries"'''
CMAKE = '[ -e "$HOME/libraries" ] || { echo "CMake Error: no Boost"; exit 1; }'
SUDO = '[ "$1" != -n ] || shift; SUDO_USER=newcomer exec "$@"'


class Machine(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.home = pathlib.Path(folder.name)
        for name in SCRIPTS:
            (self.home / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(SOURCE / name, self.home / name)
        (self.home / "bin").mkdir()
        for tool in TOOLS:
            (self.home / "bin" / tool).symlink_to(shutil.which(tool))
        (self.home / "bin/sleep").symlink_to(shutil.which("true"))
        for name, text in {"apt-get": APT_GET, "cmake": CMAKE, "dpkg-query": 'cat "$HOME/packages"', "id": "echo 1000", "python3": "",
                           "c++": "", "../build/release/nines": "echo the answer"}.items():
            self.mock(name, text)
        self.install()

    def mock(self, name: str, text: str) -> None:
        path = pathlib.Path(os.path.normpath(self.home / "bin" / name))
        path.parent.mkdir(parents=True, exist_ok=True)
        path.unlink(missing_ok=True)
        path.write_text(f'#!/bin/sh\necho "{name} $*" >>"$HOME/calls"\n{text}\n')
        path.chmod(0o755)

    def install(self, *packages: str) -> None:
        (self.home / "packages").write_text("".join(f"installed {package} \n" for package in packages))

    def has_libraries(self) -> None:
        (self.home / "libraries").touch()

    def call(self, command: str, status: int = 0) -> str:
        (self.home / "calls").write_text("")
        done = subprocess.run(["/bin/sh", "-c", command], cwd=self.home, env={"PATH": f"{self.home}/bin", "HOME": str(self.home)},
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        self.assertEqual(done.returncode, status, done.stdout)
        self.calls = (self.home / "calls").read_text()
        self.installed = {word for line in re.findall("^apt-get install (.*)", self.calls, re.MULTILINE) for word in line.split() if word[0] != "-"}
        return done.stdout


class Installing(Machine):
    def test_names_have_no_version(self) -> None:
        self.assertEqual([name for name in PACKAGES if re.search(r"-\d+(-|$)|\d\.\d", name)], [])

    def test_the_demo_installs_its_packages_as_root_or_through_sudo(self) -> None:
        self.mock("sudo", SUDO)
        for user in (1000, 0):
            self.install("cmake")
            (self.home / "libraries").unlink(missing_ok=True)
            self.mock("id", f"echo {user}")
            self.assertIn("the answer", self.call("sh scenarios/demo.sh"))
            self.assertEqual(self.installed, {name for name, level in PACKAGES.items() if level == "demo"} - {"cmake"})
            self.assertEqual("sudo" in self.calls, user != 0)

    def test_nothing_needs_root_if_the_packages_are_there(self) -> None:
        self.mock("sudo", SUDO)
        self.install(*PACKAGES.keys() - {"npm", "nodejs"}, "nodejs corepack, npm (= 10)")
        self.has_libraries()
        self.call("sh scenarios/demo.sh && sh tests/run.sh --all")
        self.assertNotRegex(self.calls, "sudo|apt-get")

    def test_the_demo_installs_nothing_if_cmake_finds_the_libraries(self) -> None:
        self.mock("sudo", SUDO)
        self.has_libraries()
        self.assertIn("the answer", self.call("sh scenarios/demo.sh"))
        self.assertNotRegex(self.calls, "sudo|apt-get")

    def test_a_user_who_may_not_install_gets_the_command_for_root(self) -> None:
        self.mock("sudo", "exit 1")
        for command in ("sh scenarios/demo.sh", "sh tests/run.sh"):
            said = self.call(command, status=1)
            self.assertIn("no Boost", said)
            self.assertRegex(said, r"as root.*\n  apt-get update && apt-get install .* libboost-dev ")

    def test_a_user_can_forbid_installing(self) -> None:
        self.mock("id", "echo 0")
        self.call("NINES_NO_INSTALL=1 sh tests/run.sh", status=1)
        self.assertNotIn("apt-get", self.calls)

    def test_another_system_gets_the_list(self) -> None:
        (self.home / "bin/apt-get").unlink()
        self.assertRegex(self.call("sh scenarios/demo.sh", status=1), r"no apt-get.*\n.* libboost-dev ")

    def test_the_plain_command_adds_the_tests_to_the_build_of_the_demo(self) -> None:
        self.mock("id", "echo 0")
        self.call("sh tests/run.sh")
        self.assertIn("libgtest-dev", self.installed)
        self.assertNotRegex(" ".join(self.installed), "slurm|munge|clang|chromium|mypy|ccache")
        self.assertEqual(re.findall("cmake --preset (.*)", self.calls), ["test -DNINES_LONG_TESTS=OFF"])
        self.assertIn("tests/run.py build/release --part usual", self.calls)

    def test_the_options_and_ci_add_sanitizers_linters_and_slurm(self) -> None:
        self.mock("id", "echo 0")
        for command, part in (("sh tests/run.sh --extra", "extra"), ("sh tests/run.sh --all", "all"), ("bash .ci/run", "extra")):
            self.install()
            self.call(command)
            self.assertLessEqual({"libgtest-dev", "dbus-x11", "slurm-wlm", "clang-tidy"}, self.installed)
            self.assertIn(f"tests/run.py build/release build/asan build/tsan --part {part}", self.calls)
            self.assertNotRegex(self.calls, "cmake --preset test (?!.*-DNINES_WERROR=ON)")
        self.assertRegex("house.lint", re.search("--must-run (.*)", self.calls)[1])

    def test_ci_counts_both_commands_and_fails_with_either(self) -> None:
        self.mock("id", "echo 0")
        for part in ("usual", "extra"):
            self.mock("python3", f'case "$*" in *{part}*) echo 3 passed, 1 failed; exit 1 ;; esac; echo 4 passed, 0 failed, 2 skipped')
            self.assertEqual(self.call("bash .ci/run", status=1).splitlines()[-1], "7 passed, 1 failed, 2 skipped")

    def test_ci_builds_the_demo_for_the_tests_and_prints_the_times(self) -> None:
        self.mock("id", "echo 0")
        self.has_libraries()
        said = self.call("bash .ci/run")
        self.assertIn("cmake --preset release -DNINES_WERROR=ON", self.calls)
        self.assertEqual(re.findall(r"(?m)^(.+) took \d+ s\.$", said), ["sh scenarios/demo.sh", "sh tests/run.sh", "sh tests/run.sh --extra"])
        self.mock("../build/release/nines", "exit 1")
        self.assertIn("1 failed: the demo", self.call("bash .ci/run", status=1))

    def test_without_clang_the_address_sanitizer_is_skipped(self) -> None:
        self.has_libraries()
        self.assertIn("Tests are skipped if", self.call("sh tests/run.sh --extra"))
        self.assertIn("tests/run.py build/release build/tsan --part extra --not-built build.asan ", self.calls)


class Skipping(Machine):
    def test_another_version_of_a_linter_is_a_reason_to_skip(self) -> None:
        self.mock("clang-tidy", "echo Debian LLVM version 19.1.7")
        self.mock("clang-tidy-14", "echo Debian LLVM version 14.0.6")
        self.assertEqual(self.call("sh tests/house/linter.sh clang-tidy"), "clang-tidy-14\n")
        (self.home / "bin/clang-tidy-14").unlink()
        self.assertRegex(self.call("sh tests/house/linter.sh clang-tidy", status=77), "has version 19.1.7, .* written for version 14")

    def test_a_missing_npm_registry_is_a_reason_to_skip(self) -> None:
        for name in ("chromium", "node"):
            self.mock(name, "")
        for status in (1, 0):
            self.mock("npm", f"echo ENOTFOUND; exit {status}")
            said = self.call('NINES_SOURCE_DIR=$HOME NINES_BINARY_DIR=$HOME/build sh -eu tests/browser/prepare.sh', status=77)
            self.assertRegex(said, "ENOTFOUND\nskipped: npm cannot get")


if __name__ == "__main__":
    unittest.main()
