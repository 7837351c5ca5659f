"""Clients that give up or back off: the table of losses, the solver, simulated years and incidents agree."""
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

SCENARIO = """apiVersion: nines/v1
kind: Scenario
metadata: {name: outage}
catalogs: {faults: none}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools: {nodes: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge}}
cluster: {profile: %s, brokers: %d, replication: %d, state: 1MiB, load: {rate: 10/s}, client: {%s}}
faults:
  it: {scope: %s, effect: stop, rate: 50/year, duration: %ds}
"""
# The profile, the brokers, the clients, the fault's scope and length, and for how long all requests fail beyond it.
CASES = [("nats-2.14", 3, "", "cluster", 300, 900),
         ("nats-2.14", 3, "", "cluster", 60, 0),
         ("nats-2.14", 3, "maxReconnects: -1", "cluster", 300, 0),
         ("nats-2.14", 3, "maxReconnects: 10, restartAfter: 2min", "cluster", 60, 120),
         ("nats-2.14", 3, "", "region", 600, 0),
         ("nats-2.14", 3, "", "region", 1200, 900),
         ("nats-2.14", 1, "", "broker", 300, 900),
         ("etcd-3.6", 3, "", "cluster", 400, 60)]
ELECTIONS_S = 25


class LongOutage(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def call(self, words):
        done = subprocess.run([os.environ["NINES"], *words.split()], cwd=self.folder, capture_output=True, text=True)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return " ".join((done.stdout + done.stderr).split()) if "json" not in words else json.loads(done.stdout)

    def figures(self, words):
        return {name: metric["value"] for name, metric in self.call(words + " --format json")["metrics"].items()}

    def test_all_roads_count_the_same_failed_requests(self):
        for profile, brokers, client, scope, length_s, more_s in CASES:
            with self.subTest(profile=profile, client=client, scope=scope, length_s=length_s):
                text = SCENARIO % (profile, brokers, brokers, client, scope, length_s)
                (self.folder / "c.yaml").write_text(text)
                solved = self.figures("run c.yaml --method exact --jobs 1")
                simulated = self.figures("run c.yaml --method simulate --replications 20 --jobs 1")
                incident = self.call(f"incident c.yaml --fault it --for {length_s}s --format json")
                per_fault_s = 365.25 * 86400 / (50 * (brokers if scope == "broker" else 1))
                found = {"table": solved["impact.it.seconds"] * solved["impact.it.share"],
                         "solver": (1 - solved["requests.succeeded"]) * per_fault_s,
                         "years": (1 - simulated["requests.succeeded"]) * per_fault_s,
                         "incident": sum(row["failed"] for row in incident["failures"]["rows"]) / 10}
                # 1,000 faults vary by 3 %, and the requests of an incident by up to 4 %.
                expected_s = length_s + more_s
                for road, failed_s in found.items():
                    self.assertAlmostEqual(failed_s, expected_s, delta=0.12 * expected_s + ELECTIONS_S, msg=road)

    def test_the_commands_name_the_option(self):
        remedy = "set MaxReconnects to -1 in nats.go"
        said = self.call("run nats-three-zones --method exact --jobs 1 --full")
        self.assertIn("give up reconnecting after 2.1 min (MaxReconnects is 60, and -1 prevents that)", said)
        self.assertIn(remedy, self.call("incident nats-three-zones --fault operator-slip --for 5min"))
        self.assertIn(remedy, self.call("explain nats-three-zones --jobs 1"))
        self.assertIn("Set" + remedy.removeprefix("set"), self.call("advise --profile nats-2.14 --region us-east-1 --load 100/s --jobs 1"))
        self.assertIn("maxReconnects: -1", (self.folder / "advice.yaml").read_text())

    def test_the_keys_have_no_effect_on_a_library_that_never_gives_up(self):
        said = self.call("validate etcd-three-zones --set cluster.client.maxReconnects=5")
        self.assertIn("has no effect unless the library can give up", said)


if __name__ == "__main__":
    unittest.main()
