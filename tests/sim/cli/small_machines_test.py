"""A tie-breaker on a small machine has a price, and an unknown type is never silent."""
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

SCENARIO = """apiVersion: nines/v1
kind: Scenario
metadata: {name: s}
catalogs: {prices: aws}
topology:
  regions: [{name: eu-north-1, zones: [a, b, c]}]
  nodePools:
    main: {zones: [eu-north-1/a, eu-north-1/b], nodes: 2, type: m6i.xlarge}
    tie: {zones: eu-north-1/c, nodes: 1, type: t3.small}
cluster: {profile: etcd-3.5, members: 3, nodePool: [main, tie], load: {appends: 100/s}}
"""
UNKNOWN = ["--set", "topology.nodePools.tie.type=x9.tiny"]


class SmallMachines(unittest.TestCase):
    def nines(self, command, *arguments, code=0):
        path = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / "s.yaml"
        path.write_text(SCENARIO)
        done = subprocess.run([os.environ["NINES"], command, path, *arguments, "--quiet", "--jobs", "1"],
                              capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, code, done.stderr)
        return " ".join(done.stdout.split())

    def run_exact(self, *arguments, code=0):
        return self.nines("run", "--method", "exact", *arguments, code=code)

    def test_a_small_type_is_billed(self):
        compute = json.loads(self.run_exact("--format", "json"))["metrics"]["cost.compute"]["value"]
        self.assertAlmostEqual(compute, 730 * (2 * 0.204 + 0.0216), places=2)

    def test_an_unknown_type_rules_the_design_out(self):
        said = self.run_exact(*UNKNOWN, code=4)
        self.assertRegex(said, r"! 'x9.tiny' is not a known machine type.* Cost at least .*no price for x9.tiny")
        swept = self.nines("sweep", *UNKNOWN, "--vary", "load=100/s,200/s", "--method", "exact", code=4)
        self.assertEqual(swept.count("not a known machine type"), 1)

    def test_the_verdict_names_its_reason_and_fails(self):
        witness = ["--set", "cluster.witness=1"]
        self.assertIn("✗ cannot work: the product has no witness", self.run_exact(*witness, code=4))
        self.run_exact(*witness, "--no-enforce")

    def test_an_overloaded_burstable_machine_is_named_in_one_alarm(self):
        said = self.run_exact("--load", "20000/s", code=4)
        self.assertEqual(said.count("The cluster is too small"), 1)
        self.assertIn("t3.small is burstable", said)


if __name__ == "__main__":
    unittest.main()
