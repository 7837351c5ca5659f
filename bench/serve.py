"""Times new figures on the page of `nines serve` against `nines run --method exact` of the same scenario, for 3 to 12 brokers.

    python3 bench/serve.py [--rounds N] [--browser | --file build/nines.html]

Without --browser, the time is that of the two requests that a change causes. With it, the time runs in Chromium from the change of the field until
the new figures and their differences are drawn. The two sides take turns, and the table has the medians of times and ratios. The exit
code is 1 if a ratio exceeds 1.5. NINES is the program; build/release/nines by default.

With --file, Chromium opens that file and the bound is 4. The file has one thread, so the command gets one job.
"""
import argparse
import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
import urllib.parse
import urllib.request
from pathlib import Path
from typing import Any, Callable

SOURCE = Path(__file__).resolve().parent.parent
NINES = Path(os.environ.get("NINES", SOURCE / "build/release/nines")).resolve()
BOUND, FILE_BOUND = 1.5, 4
SIZES = ((3, 3), (5, 3), (6, 6), (9, 9), (12, 3), (12, 12))  # Brokers and partitions.

Change = Callable[[int, int], tuple[float, str]]  # Makes the design of this size. Returns the seconds and the scenario.


def by_requests(url: str) -> Change:
    parts = urllib.parse.urlsplit(url)
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))

    def ask(name: str, **asked: object) -> Any:
        headers = {"Authorization": "Bearer " + parts.query.removeprefix("token=")}
        with opener.open(urllib.request.Request(f"http://{parts.netloc}/api/{name}", json.dumps(asked).encode(), headers)) as response:
            return json.loads(response.read().splitlines()[-1])["answer"]

    first = ask("design", text=ask("start")["text"])

    def change(brokers: int, partitions: int) -> tuple[float, str]:
        start = time.perf_counter()
        design = ask("design", text=first["text"], changes=[{"field": "brokers", "value": str(brokers)}, {"field": "partitions", "value": str(partitions)}])
        ask("compare", points=[first["point"], design["point"]], shown=1, pinned=0)
        return time.perf_counter() - start, design["text"]

    return change


def by_browser(browser: "subprocess.Popen[str]") -> Change:
    def change(brokers: int, partitions: int) -> tuple[float, str]:
        assert browser.stdin and browser.stdout
        print(brokers, partitions, file=browser.stdin, flush=True)
        seconds, text = json.loads(browser.stdout.readline())
        return seconds, text

    return change


def run_seconds(file: Path, *options: str) -> float:
    start = time.perf_counter()
    done = subprocess.run([NINES, "run", file, "--method", "exact", "--quiet", *options], stdout=subprocess.DEVNULL)
    assert done.returncode in (0, 4), done.returncode
    return time.perf_counter() - start


def worst_ratio(change: Change, rounds: int, *options: str) -> float:
    print("brokers  partitions  page (s)  run (s)  ratio")
    ratios = []
    for brokers, partitions in SIZES:
        times = []
        for _ in range(rounds):
            seconds, text = change(brokers, partitions)
            with tempfile.TemporaryDirectory() as folder:
                file = Path(folder, "design.yaml")
                file.write_text(text)
                times.append((seconds, run_seconds(file, *options)))
        page, run = (statistics.median(side) for side in zip(*times))
        ratios.append(statistics.median(one / other for one, other in times))
        print(f"{brokers:7}  {partitions:10}  {page:8.3f}  {run:7.3f}  {ratios[-1]:5.2f}", flush=True)
    return max(ratios)


def worst_ratio_in_browser(url: str, rounds: int, *options: str) -> float:
    script = '. "$NINES_SOURCE_DIR/tests/browser/prepare.sh"; exec node "$NINES_SOURCE_DIR/tests/browser/serve_times.mjs" "$0"'
    environment = {**os.environ, "NINES_SOURCE_DIR": str(SOURCE), "NINES_BINARY_DIR": str(NINES.parent)}
    with subprocess.Popen(["sh", "-c", script, url], env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as browser:
        return worst_ratio(by_browser(browser), rounds, *options)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--rounds", type=int, default=9)
    parser.add_argument("--browser", action="store_true", help="needs what the tests in tests/browser need")
    parser.add_argument("--file", type=Path, help="a nines.html; needs the same")
    options = parser.parse_args()
    if options.file:
        return int(worst_ratio_in_browser(options.file.resolve().as_uri(), options.rounds, "--jobs", "1") > FILE_BOUND)
    with subprocess.Popen([NINES, "serve", "--port", "0", "--quiet"], stdout=subprocess.PIPE, text=True) as server:
        try:
            assert server.stdout
            url = server.stdout.readline().strip()
            ratio = worst_ratio_in_browser(url, options.rounds) if options.browser else worst_ratio(by_requests(url), options.rounds)
            return int(ratio > BOUND)
        finally:
            server.terminate()


if __name__ == "__main__":
    sys.exit(main())
