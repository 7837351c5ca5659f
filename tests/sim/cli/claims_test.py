"""Replays every claim of an advice with `nines run`. CI takes the first sets of requirements; --all takes all."""
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from samples import first  # noqa: E402

SITES = """kind: Requirements
profile: camunda-8.10
storage: postgresql
load: 40,000/day
peak: 25/s
tasks: 12
duration: 30days
retention: 90days
rpo: 0s
rto: 30min
sites: {east: {halls: 1}, west: {halls: 1}, north: {small: true}}
round-trips: 4ms
machines:
  small: {cores: 4, memory: 16GiB, price: 150 EUR/month}
  large: {cores: 16, memory: 64GiB, price: 600 EUR/month}
"""
REQUIREMENTS = (
    "--region frankfurt --load 20,000/day --tasks 8 --growth 40% --platform kubernetes,vm --only regions=1 --machine m6g.2xlarge",
    "--profile etcd-3.6 --region paris --load 500/s --uptime 99.95% --downtime-cost 20000USD --zones 1 --only regions=1",
    "--region europe-west3 --load 3/s --peak 24/s --tasks 8 --downtime-cost 8000EUR --zones 1",
    "sites.yaml --uptime 99.95%",
    "sites.yaml --promise 99.95%",
    "--region paris --load 200/s --promise 99.9%",
    "--region us-east-1 --load 10/s --peak 30/s --tasks 5 --growth 100% --duration 2days",
    "--region westeurope --load 5M/year --busiest-day 60k --tasks 10 --rto 4h --rpo 1h --latency 500ms",
    "--region frankfurt --load 1000/day --tasks 8 --zones 1 --platform vm",
    "--profile nats-2.14 --region us-east-1 --load 5000/s --uptime 99.98%",
    "--profile redpanda-24 --region us-east-1 --load 20MB/s --retention 2days --growth 50%",
    "--profile kafka-4 --region frankfurt --load 5MB/s --retention 1day",
)
# What grows with the load in a written scenario.
GROWING = re.compile(r"(?m)^( +(?:(?:processInstances|appends|peak|instancesPerDay|running|state):|- throughput.healthy >=) )([\d.]+)(Gi|Mi)?")


def with_load(scenario, times):
    def scaled(match):
        key, number, unit = match.groups()
        value = times * float(number) * (1024 if unit == "Gi" else 1)
        return key + (f"{value:.0f}Mi" if unit else f"{value:.0f}" if "running" in key else f"{value:.6f}")
    return GROWING.sub(scaled, scenario)


class Claims(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        (self.folder / "sites.yaml").write_text(SITES)

    def nines(self, words, codes=(0,)):
        done = subprocess.run([os.environ["NINES"], *words, "--format", "json"], cwd=self.folder, capture_output=True, text=True)
        self.assertIn(done.returncode, codes, done.stdout[:2000] + done.stderr)
        return json.loads(done.stdout) if done.stdout else done.stderr

    def replay(self, scenario, *options):
        (self.folder / "replay.yaml").write_text(scenario)
        return self.nines(["run", "replay.yaml", "--method", "auto", *options], (0, 4, 7))

    def is_met(self, scenario, *options):
        return self.replay(scenario, *options)["design_verdict"]["kind"] == "met"

    def figure(self, scenario, metric, *options):
        return self.replay(scenario, *options)["metrics"][metric]["value"]

    def check_claim(self, claim, scenario, metrics):
        kind, metric = claim["kind"], claim["metric"]

        def setting(times):
            return "--set", f"{claim['setting']}={times * claim['value']:.6f}" + claim["unit"].removeprefix("1")

        if kind == "load_limit":
            self.assertEqual([self.is_met(with_load(scenario, times * claim["times"])) for times in (0.95, 1.1)], [True, False])
        elif kind == "fault_limit":
            self.assertEqual([self.is_met(scenario, *setting(times)) for times in (0.95, 1.1)], [True, False])
        elif kind == "promise":
            self.assertTrue(self.is_met(scenario, "--slo", f"{100 * claim['value']:g}%"))
        elif kind == "break_even":
            wins = [self.figure(scenario, metric, *setting(times)) < self.figure(claim["scenario"], metric, *setting(times)) for times in (0.9, 1.1)]
            self.assertEqual(wins, [claim["times"] > 1, claim["times"] < 1])
        elif kind == "saving":
            gain = self.figure(scenario, metric, *(f"--set={line}" for line in claim["changes"].splitlines())) - metrics[metric]["value"]
            if metric == "cost.month":
                self.assertAlmostEqual(-gain, claim["bound"], places=3)
            else:  # The sentence says "about".
                self.assertAlmostEqual(gain / claim["bound"], 1, delta=0.25)
        elif metric.startswith("alarm."):
            alarms = [self.replay(with_load(scenario, times * claim["times"]))["alarms"] for times in (0.95, 1.1)]
            self.assertEqual([any(claim["subject"] in alarm["subjects"] for alarm in some) for some in alarms], [False, True])
        elif claim["scenario"]:
            self.assertAlmostEqual(self.figure(claim["scenario"], metric), claim["bound"], places=3)
        elif metric != "demand_met":  # An overload beyond the first limit cannot be told from what that limit causes.
            self.assertAlmostEqual(metrics[metric]["value"], claim["bound"], places=3)

    def check_plan(self, plan, growth):
        self.assertEqual([year["year"] for year in plan], [1, 2, 3])
        lasting = {tuple(re.findall(r"(?m)^  (?:partitions|replication): \d+", year["scenario"])) for year in plan}
        self.assertEqual(len(lasting), 1, lasting)
        for year in plan:
            answer = self.replay(year["scenario"])
            self.assertEqual(answer["design_verdict"]["kind"], "met")
            self.assertAlmostEqual(answer["clusters"][0]["load"] / plan[0]["load"], growth ** (year["year"] - 1), places=4)
            self.assertAlmostEqual(answer["metrics"]["cost.month"]["value"], year["cost"], places=3)
            in_time, late = (growth ** (months / 12 - year["year"]) for months in (year["months"], year["months"] + 3))
            self.assertEqual([self.is_met(with_load(year["scenario"], times)) for times in (in_time, late)], [True, False], year["year"])

    def test_every_claim_holds(self):
        for needs in first(2, REQUIREMENTS):
            with self.subTest(needs):
                self.check_advice(needs)

    def check_advice(self, needs):
        tables = self.nines(["advise", *needs.split(), "--write", "advice.yaml"])
        scenario, claims = (self.folder / "advice.yaml").read_text(), tables["claims"]["rows"]
        self.assertLessEqual({"load_limit", "promise", "recovery", "option"}, {claim["kind"] for claim in claims})
        metrics = self.replay(scenario)["metrics"]
        for claim in claims:
            with self.subTest(needs=needs, claim=claim["words"]):
                self.check_claim(claim, scenario, metrics)
        if promise := re.search(r"--promise (\S+)", needs):
            self.assertTrue(self.is_met(scenario, "--slo", promise[1]))
        if growth := re.search(r"--growth (\d+)%", needs):
            self.check_plan(tables["plan"]["rows"], 1 + int(growth[1]) / 100)
        if "kubernetes,vm" in needs:
            self.assertLessEqual({"3 zones, VM", "3 zones, Kubernetes", "One machine, VM"}, {claim["subject"] for claim in claims})
            self.assertAlmostEqual(tables["plan"]["rows"][0]["load"] * 8 * 3600, 28_000)

    def test_wrong_growth_and_platforms_are_refused(self):
        for options, words in (("--region paris --growth 40", "such as 40%"), ("--region paris --platform vm,ecs", "openshift"),
                               ("camunda-three-zones --growth 40%", "set the future load")):
            self.assertIn(words, self.nines(["advise", *options.split()], (2,)))


if __name__ == "__main__":
    unittest.main()
