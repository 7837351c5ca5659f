"""Commands that choose their method stop sampling once the answer is clear."""
import json
import os
import pathlib
import re
import subprocess
import tempfile
import unittest

KAFKA = """apiVersion: nines/v1
kind: Scenario
metadata: {name: effort}
catalogs: {faults: none}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools: {nodes: {zones: us-east-1/*, nodes: 3}}
cluster: {profile: kafka-4, brokers: 3, partitions: 3, replication: 3}
faults:
  crash: {scope: broker, effect: stop, rate: %d/year, duration: 1min}
"""
DOWNTIME = "downtime.minutes_per_year"


class Effort(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        (self.folder / "k.yaml").write_text(KAFKA % 20)

    def call(self, words, codes=(0,)):
        done = subprocess.run([os.environ["NINES"], *words.split()], cwd=self.folder, capture_output=True, text=True)
        self.assertIn(done.returncode, codes, done.stdout + done.stderr)
        return done

    def answer(self, options, codes=(0,)):
        found = json.loads(self.call("run k.yaml --format json " + options, codes).stdout)
        return int(re.search(r"[\d,]+", found["stop_reason"])[0].replace(",", "")), found["metrics"]

    def test_an_early_answer_is_that_of_so_many_replications(self):
        early = count, metrics = self.answer("--method auto -j1")
        self.assertLess(count, 1000)
        down = metrics[DOWNTIME]
        self.assertLessEqual(down["high"] - down["low"], 0.1 * down["value"])
        for options in f"--replications {count}", "--method auto -j3", "--method auto -o k.h5":
            self.assertEqual(self.answer(options), early, options)

    def test_a_page_reuses_the_samples_of_its_run(self):
        self.assertIn("reusing 100 replications", self.call("run k.yaml --replications 100 -o k.html --verbose").stderr)
        self.assertRegex(self.call("run etcd-three-zones --method exact -o e.html --verbose").stderr, r"reusing \d+ samples")

    def test_a_look_continues_the_one_before_and_gets_the_same_bits(self):
        scenario = KAFKA % 20 + "  region: {scope: region, effect: stop, rate: 0.1/year, duration: 30min}\n"
        (self.folder / "k.yaml").write_text(scenario)
        down = self.answer("--method auto")[1][DOWNTIME]
        self.assertIn("episodes", down["method"])
        (self.folder / "k.yaml").write_text(scenario + f"expect: [{DOWNTIME} <= {down['value']:.4f}]\n")
        self.assertIn("reusing 100 replications", self.call("run k.yaml --method auto --verbose", (0, 4, 7)).stderr)
        continued = self.answer("--method auto", (0, 4, 7))
        self.assertEqual(self.answer(f"--replications {continued[0]}", (0, 4, 7)), continued)

    def test_given_replications_and_plain_runs_keep_their_years(self):
        self.assertEqual(self.answer("--method auto --replications 950")[0], 950)
        self.assertEqual(self.answer("")[0], 1000)

    def test_an_open_expectation_gets_more_years(self):
        count, metrics = self.answer("--method auto")
        (self.folder / "k.yaml").write_text(KAFKA % 20 + f"expect: [{DOWNTIME} <= {metrics[DOWNTIME]['value']:.4f}]\n")
        self.assertGreater(self.answer("--method auto", (0, 4, 7))[0], count)

    def test_a_gate_goes_on_only_while_a_tolerance_is_open(self):
        (self.folder / "worse.yaml").write_text(KAFKA % 40)
        gate = f"compare k.yaml worse.yaml --gate --verbose --fail-on {DOWNTIME} --tolerance {DOWNTIME}="
        for tolerance, codes, simulations in ("10%", (5,), 2), ("300%", (0,), 2), ("100%", (0, 5), 4):
            log = self.call(gate + tolerance, codes).stderr
            self.assertEqual(log.count("running the simulations took"), simulations, tolerance)


if __name__ == "__main__":
    unittest.main()
