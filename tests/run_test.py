"""run.py on a small build tree whose GoogleTest program is a script."""
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True  # The source tree stays as it is.
import times  # noqa: E402

RUN = pathlib.Path(__file__).with_name("run.py")

# As a GoogleTest program would: each test says when it begins and how it ends, and one of them ends the program.
PROGRAM = """#!/bin/sh
for argument in "$@"; do
  case $argument in
    --gtest_filter=*) tests=$(echo "${argument#*=}" | tr : ' ') ;;
    --gtest_output=json:*) report=${argument#*:} ;;
    --gtest_list_tests) listed=yes ;;
  esac
done
if [ -n "$listed" ]; then
  echo '{"testsuites": [{"name": "Suite", "testsuite": [{"name": "Good", "file": "x/tests/models/raft/a_test.cpp"}]}]}' >"$report"
  exit
fi
echo "$tests" >>started
echo '{}' >"$report"
for test in $tests; do
  echo "[ RUN      ] $test"
  case $test in
    *Crash) echo before the crash; kill -SEGV $$ ;;
    *Bad) echo what is wrong; printf "no new line"; echo "[  FAILED  ] $test (1 ms)" ;;
    *Skips) printf 'a_test.cpp:3: Skipped\\nno peer data\\n\\n'; echo "[  SKIPPED ] $test (1 ms)" ;;
    *Sleeps) sleep 60 ;;
    *) printf "no new line"; echo "[       OK ] $test (1 ms)" ;;
  esac
done
"""


class Runner(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.tree = pathlib.Path(folder.name)
        (self.tree / "program").write_text(PROGRAM)
        (self.tree / "program").chmod(0o755)
        self.listed = ""

    def case(self, name: str, properties: str = "TIMEOUT 60") -> None:
        self.script(name, f"{self.tree}/program --gtest_filter={name}", properties)

    def script(self, name: str, command: str, properties: str = "SKIP_RETURN_CODE 77") -> None:
        self.listed += f"add_test({name} {command})\nset_tests_properties({name} PROPERTIES WORKING_DIRECTORY {self.tree} {properties})\n"

    def run_all(self, *options: str, status: int) -> str:
        (self.tree / "CTestTestfile.cmake").write_text(self.listed)
        result = subprocess.run([sys.executable, RUN, self.tree, "--results", self.tree / "results", "-j2", *options], capture_output=True, text=True,
                                env={name: value for name, value in os.environ.items() if name != "NINES_WHOLE_SAMPLES"})
        self.assertEqual(result.returncode, status, result.stdout + result.stderr)
        return result.stdout

    def listed_tests(self, *options: str) -> list[str]:
        return self.run_all(*options, "-N", status=0).splitlines()[:-1]

    def test_one_process_runs_a_suite_and_another_what_a_crash_left(self) -> None:
        for name in ("Suite.First", "Suite.Crash", "Suite.Bad", "Suite.Skips", "Suite.Last", "Other.Good"):
            self.case(name)
        said = self.run_all(status=1)
        self.assertEqual(said.splitlines()[-1], "3 passed, 2 failed, 1 skipped")
        self.assertCountEqual((self.tree / "started").read_text().splitlines(), [
            "Suite.First Suite.Crash Suite.Bad Suite.Skips Suite.Last", "Suite.Bad Suite.Skips Suite.Last", "Other.Good"])
        self.assertIn("before the crash\nthe program ended with -11", said)
        self.assertRegex(said, "Suite.Bad failed after .* s\nwhat is wrong")
        self.assertNotIn("Suite.First failed", said)

    def test_what_takes_too_long_is_stopped_alone(self) -> None:
        self.case("Suite.Sleeps", "TIMEOUT 1")
        self.case("Suite.Good", "TIMEOUT 1")
        self.script("script", "sleep 60", "TIMEOUT 1")
        said = self.run_all(status=1)
        self.assertEqual(said.splitlines()[-1], "1 passed, 2 failed")
        self.assertIn("a test may take 1 s", said)
        self.assertIn("it may take 1 s", said)

    def test_scripts_may_skip_and_some_come_last(self) -> None:
        self.script("reads", "sh -c \"cat written results/*/program/Suite.1.json\"", "LABELS last")
        self.script("alone", "sh -c \"echo x > written\"", "RUN_SERIAL ON")
        self.script("skips", "sh -c \"exit 77\"")
        self.case("Suite.Good")
        self.assertEqual(self.run_all(status=0).splitlines()[-1], "3 passed, 0 failed, 1 skipped")

    def test_a_fuzzer_that_crashes_is_not_counted_as_skipped(self) -> None:
        self.script("fuzz.import", "sh -c \"echo libFuzzer: deadly signal; exit 77\"", "TIMEOUT 60")
        said = self.run_all(status=1)
        self.assertEqual(said.splitlines()[-1], "0 passed, 1 failed")
        self.assertIn("deadly signal", said)

    def test_skipped_tests_are_listed_with_their_reason_or_fail_if_they_must_run(self) -> None:
        self.script("house.lint", "sh -c \"echo begins; echo skipped: another version; exit 77\"")
        self.case("Suite.Skips")
        said = self.run_all("--not-built", "build.asan", "no clang", status=0)
        for line in ("house.lint: another version", "Suite.Skips: no peer data", "build.asan: no clang"):
            self.assertIn(f"\n  {line}\n", said)
        said = self.run_all("--must-run", "^house", status=1)
        self.assertIn("must not be skipped here: another version", said)
        self.assertEqual(said.splitlines()[-1], "0 passed, 1 failed, 1 skipped")

    def test_each_test_is_in_one_part_and_a_name_finds_it_in_both(self) -> None:
        (self.tree / "tests_sim").symlink_to("program")
        for prefix in ("", "thread."):
            self.script(prefix + "Suite.Good", f"{self.tree}/tests_sim --gtest_filter=Suite.Good")
        self.script("real.etcd.recorded", "true")
        self.script("unlisted.script", "true")
        self.assertCountEqual(self.listed_tests("--part", "usual"), ["Suite.Good", "real.etcd.recorded"])
        self.assertCountEqual(self.listed_tests("--part", "extra"), ["thread.Suite.Good", "unlisted.script"])
        self.assertEqual(self.listed_tests("--part", "usual", "-R", "script"), ["unlisted.script"])

    def test_a_long_test_runs_only_with_all_or_by_name(self) -> None:
        self.script("consumer.portable", "true")
        for options, count in (("--part usual", 0), ("--part extra", 0), ("--part all", 1), ("--part extra -R portable", 1)):
            self.assertEqual(len(self.listed_tests(*options.split())), count)

    def test_shards_run_each_test_once_and_share_the_long_scripts(self) -> None:
        for number in range(6):
            self.case(f"Suite{number}.Good")
            self.case(f"Suite{number}.Other")
            self.script(f"Suite{number}_long", "true", "RUN_SERIAL ON")
        shards = [self.listed_tests("--shard", f"{number}/3") for number in (1, 2, 3)]
        self.assertCountEqual(sum(shards, []), self.listed_tests())
        self.assertEqual([sum(name.endswith("_long") for name in shard) for shard in shards], [2, 2, 2])
        for wrong in ("0/3", "4/3", "2"):
            self.run_all("--shard", wrong, status=2)

    def test_tests_are_chosen_by_name_and_by_folder(self) -> None:
        self.case("Suite.Good")
        self.case("Suite.Other")
        self.script("golden.traces", "sh x/tests/golden/traces_test.sh")
        self.assertEqual(self.run_all("-R", "Suite", "-E", "Other", "-N", status=0), "Suite.Good\n1 tests\n")
        self.assertEqual(self.run_all("--below", "models/raft", "-N", status=0), "Suite.Good\n1 tests\n")
        self.assertEqual(self.run_all("--below", "tests/golden/", "-N", status=0), "golden.traces\n1 tests\n")
        self.assertEqual(self.run_all("-R", "Nothing", status=1).splitlines()[-1], "0 passed, 0 failed")

    def test_the_longest_job_starts_first(self) -> None:
        for name in ("Short.Good", "New.Good", "Long.Good"):
            self.case(name)
        (self.tree / "times.txt").write_text("# A comment.\n    2 Short\n   30 Long\n")
        self.run_all("--times", f"{self.tree}/times.txt", "-j1", status=0)
        self.assertEqual((self.tree / "started").read_text().split(), ["Long.Good", "Short.Good", "New.Good"])

    def test_cpu_times_are_recorded_and_other_jobs_keep_theirs(self) -> None:
        self.script("busy", f"sh -c \"{sys.executable} -c 'while __import__(\\\"time\\\").process_time() < 1: pass'; true\"")
        self.script("idle", "sleep 1.2")
        file = self.tree / "times.txt"
        self.case("Partly.Good")
        self.case("Partly.Other")
        file.write_text("7 other\n  \n<<<<<<< HEAD\n9 idle\n  # A comment.\n12\n5 Partly\n")
        self.run_all("--times", str(file), "--write-times", "-E", "Partly.Other", status=0)
        self.assertEqual(times.read(file), {"busy": 1, "other": 7, "Partly": 5})

    def test_a_job_that_outgrows_its_share_is_reported_on_any_machine(self) -> None:
        recorded = {f"steady{number}": 10.0 for number in range(5)} | {"grown": 20.0, "a little more": 2.0}
        measured = recorded | {"grown": 40.0, "a little more": 6.0, "new": 8.0, "new and short": 3.0}
        for slowness in (0.5, 1, 3):
            self.assertEqual(times.outgrown(recorded, {name: slowness * seconds for name, seconds in measured.items()}),
                             ["grown: 40 s, recorded with 20 s", "new: 8 s, not recorded"])


if __name__ == "__main__":
    unittest.main()
