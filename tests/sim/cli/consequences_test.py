"""Answers that contradicted the simulation's own record. Each reference is that record, or a calculation by hand."""
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from calls import report_only  # noqa: E402

THREE_ZONES = """apiVersion: nines/v1
kind: Scenario
metadata: {name: three}
topology:
  regions: [{name: eu-west-1, zones: [a, b, c]}]
  nodePools: {main: {zones: eu-west-1/*, nodes: 3, type: m6i.xlarge}}
"""


class Consequences(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def text(self, call, *settings, code=0):
        arguments = [os.environ["NINES"], *report_only(call.split()), *(word for setting in settings for word in ("--set", setting))]
        done = subprocess.run(arguments, cwd=self.folder, capture_output=True, text=True)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return " ".join(done.stdout.split())

    def metrics(self, call, *settings, code=0):
        answer = json.loads(self.text(call + " --format json", *settings, code=code))
        self.assertNotIn("methods_disagree", [alarm["kind"] for alarm in answer.get("alarms", [])])
        return answer["metrics"]

    def write(self, text):
        (self.folder / "three.yaml").write_text(THREE_ZONES + text)

    def test_damaged_logs_of_etcd_need_a_restore(self):
        metrics = self.metrics("run etcd-three-zones --replications 300", "operations.backup={every: 1h, download: 10h}",
                               "faults.bug={scope: cluster, effect: corrupt, rate: 1/year, duration: 10min}")
        downtime, simulated = metrics["downtime.minutes_per_year"]["value"], metrics["downtime.simulated"]
        self.assertGreater(downtime, 600)
        self.assertTrue(simulated["low"] < downtime < simulated["high"], metrics["downtime.simulated"])

    def test_each_region_has_its_own_storage(self):
        metrics = self.metrics("run camunda-two-regions-failover --method exact", "catalogs.faults=none",
                               "cluster.components={secondaryStorage: {replicas: 6}}",
                               "faults.out={scope: region, effect: stop, rate: 0.5/year, duration: 10h}")
        for name in ("log-in", "monitor-in-operate"):
            self.assertAlmostEqual(metrics[f"capability.{name}.uptime"]["value"], metrics["uptime.all"]["value"], delta=5e-6)

    def test_commands_succeed_after_the_last_replica_is_forced(self):
        lost = ", ".join(f"{{at: 30s, fault: replace, on: us-east-1/{zone}, for: 2h}}" for zone in "ab")
        said = self.text("incident camunda-three-zones --rate 5/s --length 20min", f"incidents={{a: [{lost}]}}",
                         "operations.lastReplica={detection: 1min, decision: 1min, force: 1min}")
        self.assertAlmostEqual(float(re.search(r"Completed ([\d.]+) %", said)[1]), 100 * (1 - 187 / 1200), delta=1.5)

    def test_people_begin_the_failovers_that_the_simulation_counts(self):
        said = self.text("explain camunda-two-regions-failover --section people")
        self.assertAlmostEqual(float(re.search(r"failover procedure ([\d.]+)", said)[1]), 1.1, delta=0.15)
        self.assertAlmostEqual(float(re.search(r"failback procedure ([\d.]+)", said)[1]), 0.6, delta=0.1)

    def test_one_region_with_a_majority_can_lose_the_data(self):
        said = self.text("run camunda-two-regions-failover --method exact --section data", "cluster.replication=3", "operations.failover=off")
        self.assertRegex(said, r"region destroyed \S+ years ✗ \d+ % for \S+ days \(no (quorum\) up to all|up to all quorum\))")  # The cell may wrap.

    def test_a_users_name_is_not_reworded(self):
        said = self.text("explain rabbitmq-three-zones", "faults.rack-partition={scope: cluster, effect: stop, rate: 1/year, duration: 1h}")
        self.assertIn("rack partitions", said)
        self.assertNotIn("rack queues", said)
        said = self.text("explain rabbitmq-three-zones", "faults.partition={scope: cluster, effect: stop, rate: 1/year, duration: 10h}")
        self.assertIn("Downtime comes mainly from partitions", said)

    def test_people_who_fail_over_do_not_restore(self):
        lost = self.metrics("run camunda-two-regions-failover --method exact", "cluster.replication=3", "operations.backup={every: 1h}",
                            "faults.lost={scope: region, effect: replace, rate: 0.2/year, duration: 3days}")["data_loss.per_year"]
        self.assertLess(lost["low"], 0.02)
        self.assertIsNone(lost["value"])  # Each failover may lose the last writes.

    # Two members overlap in 21 min a year. One is away 1.1 % of the time, the others lose 12 disks a year, and each then waits 4 h: 31 min more.
    def test_an_empty_member_waits_for_a_quorum(self):
        self.write("""catalogs: {faults: none}
cluster: {profile: etcd-3.6, brokers: 3, replication: 3, load: none}
operations: {memberReplacement: {by: operator, takes: 1s}}
faults:
  repair: {scope: node, effect: stop, rate: 4/year, duration: 8h}
  new-disk: {scope: node, effect: replace, rate: 6/year, duration: 20s}
expect: [downtime.minutes_per_year <= 30]""")
        for method in ("", "--method exact", "--method rare"):
            with self.subTest(method):
                self.assertAlmostEqual(self.metrics(f"run three.yaml {method}", code=4)["downtime.minutes_per_year"]["value"], 52, delta=3)

    def test_elections_take_longer_while_a_member_is_away(self):
        self.write("""cluster: {profile: kafka-kraft-4, brokers: 3, replication: 3, load: none}
faults: {repair: {scope: node, effect: stop, rate: 6/year, duration: 24h}}
expect: [failover.p99 <= 3s]""")
        self.assertAlmostEqual(self.metrics("run three.yaml --method exact", code=4)["failover.p99"]["value"], 6, delta=0.5)

    def test_a_small_request_limit_rejects_commands_at_random(self):
        self.write("""cluster: {profile: camunda-8.9, brokers: 3, partitions: 3, replication: 3, load: {processInstances: 150/s},
          flowControl: {requests: {fixed: 1}}}
incidents: {calm: {length: 20s, script: [{at: 19s, fault: pause, on: broker-0, for: 1ms}]}}""")
        most = float(re.search(r"rejects up to (\d+) %", self.text("run three.yaml --method exact"))[1])
        said = self.text("incident three.yaml")
        self.assertTrue(most / 2 < 100 - float(re.search(r"Completed ([\d.]+) %", said)[1]) < most, said)
        self.assertIn("ends too soon", said)
        self.assertNotIn("does not return to normal", said)

    def test_late_flushes_have_a_rate_of_data_loss(self):
        lost = self.metrics("run nats-three-zones --method exact")["data_loss.per_year"]
        self.assertAlmostEqual(lost["value"], 1 / 50 + 1 / 500, delta=0.002)  # Its region loses power, or is destroyed.


if __name__ == "__main__":
    unittest.main()
