"""The first screen of run, advise and explain: what comes first, and that --full has the rest."""
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from samples import WHOLE, every, first  # noqa: E402


def labels(text):
    return re.findall(r"(?m)^  ([A-Z]\w+(?: [a-z]+)?)  ", text)


def minutes(words):
    number, unit = words.split()
    return float(number) * {"s": 1 / 60, "min": 1, "h": 60}[unit]


class FirstScreen(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = folder.name

    def nines(self, call, codes=(0,)):
        done = subprocess.run([os.environ["NINES"], *call.split()], cwd=self.folder, capture_output=True, text=True, check=False,
                              env={**os.environ, "COLUMNS": "80"})
        self.assertIn(done.returncode, codes, call + done.stdout + done.stderr)
        return done.stdout

    def test_a_run_of_one_cluster_has_every_row_and_fits_80_columns(self):
        names = every(7, [row["name"] for row in json.loads(self.nines("list scenarios --format json"))])
        checked = 0
        for name in names:
            with self.subTest(name):
                text = self.nines(f"run {name} --method exact", (0, 3, 4, 7)) or self.nines(f"run {name} --replications 100", (0, 4, 7))
                if re.match(r"\S+ \d+ clusters", text):
                    continue
                checked += 1
                self.assertLessEqual(max(map(len, text.splitlines())), 80, text)
                self.assertLessEqual({"Verdict", "Cost", "Availability", "Requests", "Throughput", "Data loss", "Failure"}, set(labels(text)), text)
                self.assertEqual(labels(text).count("Assumed"), 1, text)
                self.assertRegex(" ".join(text.split()), r"operators are on call")
        self.assertGreaterEqual(checked, 50 if WHOLE else len(names) - 2)  # A scenario with several clusters is left out.

    def test_verdict_and_cost_come_first_and_full_has_the_rest(self):
        brief = self.nines("run camunda-three-zones --method exact")
        self.assertEqual(labels(brief)[:3], ["Verdict", "Cost", "Availability"])
        self.assertIn("✓ met: uptime.all >= 99.95%", brief)
        full = self.nines("run camunda-three-zones --method exact --full")
        self.assertLessEqual({"Requests", "SLA", "Main causes", "Evidence", "Tolerates", "Failure"}, set(labels(full)))
        self.assertLessEqual(max(map(len, full.splitlines())), 140, "methods are footnotes")

    def test_a_design_that_cannot_work_gets_no_tick_first(self):
        text = self.nines("run camunda-three-zones --method exact --load 2000/s", (0, 4))
        self.assertRegex(text, r"Verdict +✗ cannot work")
        self.assertIn("(the load is 2,000/s)", " ".join(text.split()))

    def test_an_advice_begins_with_the_board_and_its_verdict(self):
        for call in first(2, ("--region frankfurt --load 20,000/day --tasks 10 --retention 30days --uptime 99.95% --budget 2500EUR --helm values.yaml",
                              "--profile etcd-3.6 --region frankfurt --load 500/s --rto 1h --rpo 5min --latency 200ms --budget 5000EUR",
                              "--profile nats-2.14 --region us-east-1")):
            with self.subTest(call):
                text = self.nines("advise " + call)
                self.assertEqual(labels(text)[:2], ["Verdict", "Cost"])
                self.assertRegex(text, r"Verdict +✓ met: all \d+ requirements")
                self.assertRegex(text, r"(?ms)^Recommended: .* Cost +Downtime .*^> .*^  Verdict ")
                self.assertLessEqual(max(map(len, text.splitlines())), 80, text)

    def test_a_crash_takes_longer_than_a_handover_by_both_methods(self):
        solved, simulated = (json.loads(self.nines(f"run etcd-three-zones --format json {method}"))["metrics"] for method in ("--method exact", ""))
        for metrics in (solved, simulated):
            self.assertGreater(metrics["failover.unplanned.mean"]["value"], 1, "the election timeout")
            self.assertLess(metrics["failover.planned.mean"]["value"], 0.05)
        self.assertAlmostEqual(solved["failover.unplanned.mean"]["value"] / simulated["failover.unplanned.mean"]["value"], 1, delta=0.1)

    def explained(self, call):
        return " ".join(self.nines("explain " + call).split())

    def test_hardware_removes_no_more_than_explain_says(self):
        for name in ("camunda-single-node", "camunda-single-zone", "camunda-three-zones"):
            with self.subTest(name):
                text = self.explained(name)
                down = minutes(re.search(r"(\S+ \S+) of downtime a year", text)[1])
                parts = re.search(r"save at most (\S+ \S+) of downtime.*? brokers at once \((.*?)\)(?: and from elections.*?\((.*?)\))?", text)
                removable, common, elections = (minutes(part or "0 s") for part in parts.groups())
                self.assertAlmostEqual((removable + common + elections) / down, 1, delta=0.05)
                best = json.loads(self.nines("run camunda-three-regions-2-2-1 --method exact --format json"))["metrics"]["downtime.minutes_per_year"]
                self.assertGreaterEqual(best["value"], 0.95 * common)

    def test_explain_names_a_practice_if_hardware_does_not_help(self):
        text = self.explained("camunda-three-zones --set operations.coverage=8x5 --set expect=uptime.all>=99%")
        self.assertRegex(text, r"(Best change|Biggest gain) keep operators on call around the clock")
        text = self.explained("etcd-five-nodes --set faults.site-loss=off --set faults.region-outage=off")
        self.assertIn("Best change halve the time to recover from major operator errors", text)


if __name__ == "__main__":
    unittest.main()
