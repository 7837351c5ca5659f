"""The name of a cluster or of a user's fault changes no verdict, also if it is a word of a metric."""
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from samples import WHOLE  # noqa: E402

SCENARIO = """apiVersion: nines/v1
kind: Scenario
metadata: {{name: names}}
catalogs: {{faults: none, prices: aws}}
topology:
  regions: [{{name: eu-west-1, zones: [a, b, c]}}]
  nodePools: {{main: {{zones: eu-west-1/*, nodes: 3, type: m6i.xlarge}}}}
{clusters}
faults:
  {fault}: {{scope: zone, effect: stop, rate: 4/year, duration: {hours}h}}
simulation: {{replications: 40}}
expect: {expect}
"""
TWO = """clusters:
  {}: {{profile: zeebe-8.9, nodePool: main, brokers: 1, partitions: 1, replication: 1, load: {{processInstances: 1/s}}}}
  other: {{profile: zeebe-8.9, nodePool: main, brokers: 3, partitions: 1, replication: 3, load: {{processInstances: 1/s}}}}"""
ONE = "cluster: {profile: zeebe-8.9, brokers: 1, partitions: 1, replication: 1}"


class Names(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def nines(self, call):
        done = subprocess.run([os.environ["NINES"], *call.split(), "--format", "json", "-j1"], cwd=self.folder, capture_output=True, text=True)
        self.assertIn(done.returncode, (0, 4, 5, 7), done.stderr)
        return done.returncode, json.loads(done.stdout)

    def write(self, clusters, fault, expect):
        for name, hours in (("base", 1), ("head", 10)):
            (self.folder / f"{name}.yaml").write_text(SCENARIO.format(clusters=clusters, fault=fault, hours=hours, expect=expect))

    def verdicts(self, clusters, fault, expect):
        self.write(clusters, fault, expect)
        found = []
        for call in ("run head.yaml", "run head.yaml --method exact", "run base.yaml --method exact"):
            code, answer = self.nines(call)
            found.append((code, [line["verdict"] for line in answer["expect"]]))
        (self.folder / "base.json").write_text(json.dumps(answer))
        for call in ("base.yaml head.yaml", "head.yaml base.yaml", "base.json head.yaml", "base.yaml head.yaml --fail-on nines"):
            code, answer = self.nines(f"compare {call} --gate --method exact")
            found.append((code, sorted(check["verdict"] for check in answer["gates"]["rows"])))
        return found

    def words(self):
        self.write(TWO.format("billing"), "plain", "[other.nines >= 0]")
        names = self.nines("run head.yaml")[1]["metrics"]
        words = {word for name in names for word in name.split(".") if "-" not in word and "/" not in word} | {"backup", "failback", "data_loss"}
        self.assertLessEqual({"cost", "rto", "rpo", "client", "capability", "nines", "p95"}, words)
        if not WHOLE:
            words &= {"cost", "rto", "p95"}
        return sorted(words - {"other", "billing", "unattributed"})

    def test_a_cluster(self):
        def verdicts(name):
            return self.verdicts(TWO.format(name), "plain", f"[uptime.all >= 99.9%, {name}.nines >= 2.8, other.nines >= 3, cost.month <= 9000 USD]")
        usual = verdicts("billing")
        self.assertEqual(usual[0], (4, ["failed", "failed", "passed", "passed"]))
        for word in self.words():
            with self.subTest(word):
                self.assertEqual(verdicts(word), usual)

    def test_a_fault(self):
        def verdicts(name):
            return self.verdicts(ONE, name, f"[uptime.all >= 99.9%, rto.{name} <= 2h, rpo.{name} <= 1s]")
        usual = verdicts("plain")
        self.assertEqual(usual[0], (4, ["failed", "failed", "passed"]))
        for word in set(self.words()) - {"backup"}:
            with self.subTest(word):
                self.assertEqual(verdicts(word), usual)

    def test_a_fault_does_not_take_the_place_of_the_backup(self):
        for backup, verdict in (("", "failed"), ("\noperations: {backup: {every: 1h}}", "passed")):
            for name in ("plain", "backup"):
                self.write(ONE + backup, name, "[rpo.backup <= 3h, rpo.backup.max >= 1h]")
                self.assertEqual([line["verdict"] for line in self.nines("run head.yaml")[1]["expect"]], [verdict, "passed"])


if __name__ == "__main__":
    unittest.main()
