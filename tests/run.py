"""Runs the tests of one or more build trees: each suite of a GoogleTest program in one process, and each script or fuzzer by itself.

CTest knows the tests (names, commands, environments, time limits); this program starts fewer processes for them, because a test that lasts a millisecond
should not read the catalogues anew. It starts the longest jobs first (see times.py), and ends with the slowest tests, the tests that failed and a
line with the counts.
"""

import argparse
import collections
import collections.abc
import dataclasses
import fnmatch
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import threading
import time

sys.dont_write_bytecode = True  # The source tree stays as it is.
import times  # noqa: E402

MARK = re.compile(r"\[ +(RUN|OK|FAILED|SKIPPED) +\] ([^\s,]+)")  # What GoogleTest says of a test.
OUTCOMES = {"OK": "passed", "FAILED": "failed", "SKIPPED": "skipped"}


@dataclasses.dataclass
class Test:
    """One test as CTest knows it. `case` is its name in its GoogleTest program, and empty for scripts."""

    name: str
    command: list[str]
    folder: str
    environment: dict[str, str]
    limit: float
    place: int = 0  # What must have the machine for itself comes after the rest, and after that what reads the others' reports.
    case: str = ""
    skip_code: int | None = None  # The exit code that means "skipped". A fuzzer has none, because libFuzzer exits with 77 after a crash.

    @property
    def job(self) -> str:
        """The name of its script, or of its suite with the prefix of its build."""
        suite = self.case.rpartition(".")[0]
        return self.name.partition(suite)[0] + suite if suite else self.name

    @property
    def is_sanitized(self) -> bool:
        """A build with sanitizers puts their names before the name of each suite."""
        return bool(self.case) and not self.case.startswith(self.job)


@dataclasses.dataclass
class Result:
    name: str
    outcome: str  # passed, failed or skipped
    seconds: float
    output: str = ""


@dataclasses.dataclass
class Job:
    """What one process runs: a script, or tests of one suite."""

    tests: list[Test]

    @property
    def place(self) -> int:
        return self.tests[0].place


def read_tests(tree: str, partly_built: bool) -> list[Test]:
    listed = subprocess.run(["ctest", "--test-dir", tree, "--show-only=json-v1"], capture_output=True, text=True)
    if listed.returncode != 0:
        sys.exit(f"{tree}: CTest cannot list the tests\n{listed.stdout[-2000:]}{listed.stderr[-2000:]}")
    tests = []
    for entry in json.loads(listed.stdout)["tests"]:
        properties = {one["name"]: one["value"] for one in entry.get("properties", [])}
        if "command" not in entry or entry["name"].endswith("_NOT_BUILT"):
            if partly_built:
                continue
            sys.exit(f"{tree}: {entry['name']}")
        command = entry["command"]
        place = 2 if "last" in properties.get("LABELS", []) else 1 if properties.get("RUN_SERIAL") else 0
        case = next((word.removeprefix("--gtest_filter=") for word in command if word.startswith("--gtest_filter=")), "")
        environment = dict(one.split("=", 1) for one in properties.get("ENVIRONMENT", []))
        name = entry["name"].partition("  # GetParam()")[0]
        folder = properties.get("WORKING_DIRECTORY", tree)
        timeout = float(properties.get("TIMEOUT", 1200))
        skip_code = properties.get("SKIP_RETURN_CODE")
        tests.append(Test(name, command[:1] if case else command, folder, environment, timeout, place, case, skip_code))
    return tests


def lies_below(test: Test, folders: list[str], cases: dict[tuple[str, str], str]) -> bool:
    """Whether the file of a test is in one of the folders, given as models/raft or tests/models/raft."""
    file = cases.get((test.command[0], test.case), "") if test.case else next((word for word in test.command if "/tests/" in word), "")
    return any(f"/tests/{folder.removeprefix('tests/').strip('/')}/" in file for folder in folders)


def files_of_cases(programs: set[str], scratch: pathlib.Path) -> dict[tuple[str, str], str]:
    """The source file of each GoogleTest case."""
    found = {}
    for program in programs:
        subprocess.run([program, "--gtest_list_tests", f"--gtest_output=json:{scratch}/list.json"], stdout=subprocess.DEVNULL, check=True)
        for suite in json.loads((scratch / "list.json").read_text())["testsuites"]:
            for case in suite["testsuite"]:
                found[program, f"{suite['name']}.{case['name']}"] = case["file"]
    return found


def listed_in(file: str) -> re.Pattern[str]:
    lines = pathlib.Path(__file__).with_name(file).read_text().splitlines()
    return re.compile("|".join(fnmatch.translate(line) for line in lines if line and not line.startswith("#")))


def part_of(tests: list[Test], part: str) -> list[Test]:
    """The tests that usual.txt names, the other ones, or all. Only the last part has those that long.txt names."""
    usual, long = listed_in("usual.txt"), listed_in("long.txt")

    def first_part(test: Test) -> str:
        if long.match(test.name):
            return "all"
        is_listed = usual.match(test.name) or usual.match(os.path.basename(test.command[0]))
        return "usual" if is_listed and not test.is_sanitized else "extra"

    return [test for test in tests if part in ("all", first_part(test))]


def make_jobs(tests: list[Test], recorded: dict[str, float]) -> list[Job]:
    """The longest jobs come first, so that no processor is idle while the last one ends."""
    suites: dict[tuple[str, str], list[Test]] = {}
    for test in tests:
        suites.setdefault((test.command[0], test.job), []).append(test)
    return sorted((Job(group) for group in suites.values()), key=lambda job: (-recorded.get(job.tests[0].job, 0), job.tests[0].job))


def shard_of(jobs: list[Job], number: int, count: int) -> list[Job]:
    """Deals the jobs out in turn, so that each shard gets its share of the long ones. The scripts that run alone take longest."""
    return sorted(jobs, key=lambda job: job.place)[number - 1::count]


def read_shard(text: str) -> tuple[int, int]:
    found = re.fullmatch(r"(\d+)/(\d+)", text)
    if not found or not 1 <= int(found[1]) <= int(found[2]):
        raise argparse.ArgumentTypeError("expected a shard such as 2/12, counted from 1")
    return int(found[1]), int(found[2])


class Run:
    """Works off the jobs with several threads and keeps the results."""

    def __init__(self, jobs: list[Job], workers: int, results: pathlib.Path, must_run: str | None) -> None:
        self.must_run = must_run
        self.jobs = jobs
        self.workers = workers
        self.folder = results
        self.total = sum(len(job.tests) for job in jobs)
        self.results: list[Result] = []
        self.cpu_seconds: dict[str, float] = collections.defaultdict(float)  # By job.
        self.lock = threading.Lock()
        self.began = self.spoke = time.monotonic()
        self.processes: set[subprocess.Popen[str]] = set()

    def all(self) -> None:
        for place in range(3):
            waiting = iter([job for job in self.jobs if job.place == place])
            threads = [threading.Thread(target=self.work, args=(waiting,), daemon=True) for _ in range(self.workers if place == 0 else 1)]
            for thread in threads:
                thread.start()
            for thread in threads:
                while thread.is_alive():
                    thread.join(1)
                    self.speak()

    def work(self, waiting: collections.abc.Iterator[Job]) -> None:
        while True:
            with self.lock:
                job = next(waiting, None)
            if job is None:
                return
            if job.tests[0].case:
                self.run_suite(job.tests)
            else:
                self.run_script(job.tests[0])

    def add(self, result: Result) -> None:
        if result.outcome == "skipped" and self.must_run and re.search(self.must_run, result.name):
            result = Result(result.name, "failed", result.seconds, f"This test must not be skipped here: {reason_of(result)}")
        with self.lock:
            self.results.append(result)
            if result.outcome == "failed":
                print(f"\n--- {result.name} failed after {result.seconds:.1f} s\n{result.output[-20000:].rstrip()}\n---", flush=True)

    def speak(self) -> None:
        now = time.monotonic()
        if now - self.spoke >= 10:
            self.spoke = now
            with self.lock:
                failed = sum(result.outcome == "failed" for result in self.results)
                print(f"  [{len(self.results)}/{self.total}] {now - self.began:.0f} s" + (f", {failed} failed" if failed else ""), file=sys.stderr, flush=True)

    def start(self, test: Test, *more: str) -> subprocess.Popen[str]:
        process = subprocess.Popen([*test.command, *more], cwd=test.folder, env={**os.environ, **test.environment, "NINES_TEST_RESULTS": str(self.folder)},
                                   stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace",
                                   start_new_session=True)
        with self.lock:
            self.processes.add(process)
        return process

    def end(self, process: subprocess.Popen[str], job: str) -> int:
        """Waits for a process, counts its CPU time, and ends what it started and left behind."""
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        stop(process)
        with self.lock:
            self.processes.discard(process)
            self.cpu_seconds[job] += usage.ru_utime + usage.ru_stime
        return process.returncode

    def run_script(self, test: Test) -> None:
        began = time.monotonic()
        process = self.start(test)
        late = stop_after(test.limit, process)
        output = process.stdout.read()
        code = self.end(process, test.job)
        seconds = time.monotonic() - began
        late.cancel()
        if seconds >= test.limit:
            output += f"\nstopped: it may take {test.limit:.0f} s"
        outcome = "passed" if code == 0 else "skipped" if code == test.skip_code else "failed"
        self.add(Result(test.name, outcome, seconds, output))

    def run_suite(self, tests: list[Test]) -> None:
        """One process for all, and another for the rest when a test ends it."""
        number = 0
        names = {test.case: test for test in tests}
        while names:
            number += 1
            suite = next(iter(names)).rpartition(".")[0]
            program = pathlib.Path(tests[0].command[0])
            report = self.folder / program.parent.parent.name / program.name / f"{suite.replace('/', '.')}.{number}.json"
            report.parent.mkdir(parents=True, exist_ok=True)
            process = self.start(tests[0], "--gtest_filter=" + ":".join(names), "--gtest_also_run_disabled_tests", f"--gtest_output=json:{report}")
            current, lines, began = "", [], time.monotonic()
            late = stop_after(tests[0].limit, process)
            for line in process.stdout:
                lines.append(line)
                mark = MARK.search(line)  # Not always at the start: a test's own output may end without a new line.
                if mark and mark[1] == "RUN":
                    current, lines, began = mark[2], [], time.monotonic()
                    late.cancel()
                    late = stop_after(tests[0].limit, process)
                elif mark and mark[2] == current:
                    self.add(Result(names.pop(current).name, OUTCOMES[mark[1]], time.monotonic() - began, "".join(lines)))
                    current, lines = "", []
            code = self.end(process, tests[0].job)
            late.cancel()
            if current:
                seconds = time.monotonic() - began
                why = f"stopped: a test may take {tests[0].limit:.0f} s" if seconds >= tests[0].limit else f"the program ended with {code}"
                self.add(Result(names.pop(current).name, "failed", seconds, "".join(lines) + why))
            elif names:
                for test in names.values():
                    self.add(Result(test.name, "failed", 0, "".join(lines) + f"the program ended with {code} before this test"))
                return
            elif code not in (0, 1):
                self.add(Result(f"{tests[0].name}, the end of its program", "failed", 0, "".join(lines) + f"the program ended with {code}"))


def times_as_in_ci(cpu_seconds: dict[str, float], ran: list[Test], in_ci: list[Test]) -> dict[str, float]:
    """Only the times of jobs that ran with the same tests and samples as in .ci/run."""
    if "NINES_WHOLE_SAMPLES" in os.environ:
        return {}
    differing = {job for job, _ in {(test.job, test.name) for test in ran} ^ {(test.job, test.name) for test in in_ci}}
    return {job: seconds for job, seconds in cpu_seconds.items() if job not in differing}


def reason_of(skipped: Result) -> str:
    """A test that skips says why in its last line."""
    lines = [line.strip() for line in skipped.output.splitlines() if line.strip() and not MARK.search(line) and not line.endswith(": Skipped")]
    return lines[-1].removeprefix("skipped: ") if lines else "it gives no reason"


def stop(process: subprocess.Popen[str]) -> None:
    try:
        os.killpg(process.pid, signal.SIGKILL)
    except ProcessLookupError:
        pass


def stop_after(seconds: float, process: subprocess.Popen[str]) -> threading.Timer:
    timer = threading.Timer(seconds, stop, (process,))
    timer.start()
    return timer


def main() -> int:
    arguments = argparse.ArgumentParser(prog="tests/run.sh", description="Runs tests that are built.")
    arguments.add_argument("trees", nargs="+", help="build folders")
    arguments.add_argument("--below", action="append", default=[], metavar="FOLDER", help="only tests of this folder, such as models/raft")
    arguments.add_argument("--part", choices=("usual", "extra", "all"), default="all", help="see usual.txt and long.txt; a folder or -R chooses among all")
    arguments.add_argument("-R", "--tests-regex", default="", help="only tests whose name matches")
    arguments.add_argument("-E", "--exclude-regex", help="no tests whose name matches")
    arguments.add_argument("--shard", type=read_shard, default=(1, 1), metavar="K/N", help="only the Kth of N shares of the chosen tests")
    arguments.add_argument("-j", "--parallel", type=int, default=len(os.sched_getaffinity(0)), help="how many processes at a time")
    arguments.add_argument("-N", "--show-only", action="store_true", help="list the tests without running them")
    arguments.add_argument("--must-run", metavar="REGEX", help="a skipped test whose name matches counts as failed")
    arguments.add_argument("--not-built", nargs=2, action="append", default=[], metavar=("NAME", "REASON"), help="a build that counts as skipped")
    arguments.add_argument("--slowest", type=int, default=20, metavar="N", help="how many of the slowest tests to list at the end")
    arguments.add_argument("--results", type=pathlib.Path, default=pathlib.Path("build/tests/results"), help="where GoogleTest's reports go")
    arguments.add_argument("--times", type=pathlib.Path, default=pathlib.Path(__file__).with_name("times.txt"), help="the recorded CPU times")
    arguments.add_argument("--write-times", action="store_true", help="record the CPU times of this run in that file")
    options = arguments.parse_args()

    results = options.results.resolve()
    shutil.rmtree(results, ignore_errors=True)
    results.mkdir(parents=True)
    wanted, unwanted = re.compile(options.tests_regex), options.exclude_regex and re.compile(options.exclude_regex)
    tests = [test for tree in options.trees for test in read_tests(tree, bool(options.below) or options.part == "usual")]
    in_ci = part_of(tests, "usual") + part_of(tests, "extra")
    tests = [test for test in tests if wanted.search(test.name) and not (unwanted and unwanted.search(test.name))]
    if options.below:
        cases = files_of_cases({test.command[0] for test in tests if test.case}, results)
        tests = [test for test in tests if lies_below(test, options.below, cases)]
    elif not options.tests_regex:
        tests = part_of(tests, options.part)
    recorded = times.read(options.times)
    jobs = shard_of(make_jobs(tests, recorded), *options.shard)
    tests = [test for job in jobs for test in job.tests]
    if options.show_only:
        print(*(test.name for test in tests), f"{len(tests)} tests", sep="\n")
        return 0
    if not tests:
        print("No test has such a name.\n0 passed, 0 failed")
        return 1

    run = Run(jobs, options.parallel, results, options.must_run)
    for name, reason in options.not_built:
        run.add(Result(name, "skipped", 0, reason))
    try:
        run.all()
    except KeyboardInterrupt:
        print("\nStopped.")
        return 130
    finally:
        for process in list(run.processes):
            stop(process)

    print("\nThe slowest tests:")
    for result in sorted(run.results, key=lambda result: -result.seconds)[:options.slowest]:
        print(f"{result.seconds:7.1f} s  {result.name}")
    measured = times_as_in_ci(run.cpu_seconds, tests, in_ci)
    if options.write_times:
        has_all_builds = options.part == "extra" and not options.below and not options.not_built
        times.write(options.times, measured, {test.job for test in in_ci} if has_all_builds else None)
    elif grown := times.outgrown(recorded, measured):
        print(f"\nThese tests take more than their share in {options.times.name}. Make them cheaper, or record them with --write-times:",
              *(f"  {line}" for line in grown), sep="\n")
    count = {outcome: [result for result in run.results if result.outcome == outcome] for outcome in ("passed", "failed", "skipped")}
    if count["skipped"]:
        print("\nSkipped:", *(f"  {result.name}: {reason_of(result)}" for result in count["skipped"]), sep="\n")
    if count["failed"]:
        print("\nFailed:", *(f"  {result.name}" for result in count["failed"]), sep="\n")
    print(f"\nRan for {time.monotonic() - run.began:.0f} s, with {sum(run.cpu_seconds.values()):.0f} s of CPU.")
    print(f"{len(count['passed'])} passed, {len(count['failed'])} failed" + (f", {len(count['skipped'])} skipped" if count["skipped"] else ""))
    return 1 if count["failed"] else 0


if __name__ == "__main__":
    sys.exit(main())
