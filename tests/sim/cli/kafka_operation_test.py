"""Kafka's mirror, backups, tiered storage and units."""
import json
import math
import os
import pathlib
import random
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from calls import report_only  # noqa: E402

DESIGNS = 40 if os.environ.get("NINES_WHOLE_SAMPLES") else 6
RUN = "run kafka-three-zones --replications 2 --years 0.001"
TIERED = ["remote.storage.enable=true", "local.retention.ms=3600000"]
HOT = "operations.standby.kind=hot"
SCENARIO = """apiVersion: nines/v1
kind: Scenario
metadata: {name: mine}
catalogs: {prices: aws}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools: {brokers: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge, disk: {size: 4000Gi}}}
cluster: {profile: kafka-4, brokers: 3, partitions: 7, replication: 3, inSync: {minReplicas: 2},
          load: {throughput: %s, size: %s}}
simulation: {replications: 2, years: 0.1}
"""
CONTAINED = [("broker", "node"), ("node", "zone"), ("zone", "region"), ("disk", "zone_destroyed"),
             ("zone", "zone_destroyed"), ("region", "region_destroyed"), ("zone_destroyed", "region_destroyed")]


class KafkaOperation(unittest.TestCase):
    def call(self, words, *settings, codes=(0,)):
        arguments = [os.environ["NINES"], *report_only(words.split()), *(f"--set={setting}" for setting in settings)]
        with tempfile.TemporaryDirectory() as folder:
            done = subprocess.run(arguments, cwd=folder, capture_output=True, text=True, check=False)
        self.assertIn(done.returncode, codes, done.stdout + done.stderr)
        return done

    def said(self, *arguments, codes=(0,)):
        done = self.call(*arguments, codes=codes)
        return " ".join((done.stdout + done.stderr).split())

    def saved(self, load, size):
        path = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), "mine.yaml")
        path.write_text(SCENARIO % (load, size))
        return path

    def figures(self, *settings):
        metrics = json.loads(self.call(RUN + " --format json", *settings).stdout)["metrics"]
        return {name: math.inf if metric["value"] is None else metric["value"] for name, metric in metrics.items()}

    def incident(self, words, *settings):
        return json.loads(self.call("incident kafka-three-zones --format json " + words, *settings).stdout)

    def test_a_failure_loses_no_more_than_one_that_contains_it(self):
        for dice in map(random.Random, range(DESIGNS)):
            replicas = dice.randint(1, 3)
            operations = dice.choice(["{}", "{backup: {every: 1day}}", "{backup: {every: 1h, place: same-region}}",
                                      "{standby: {kind: hot}}", "{standby: {kind: hot, behind: 2min, movesAfter: 1h}}"])
            settings = [f"replicas={replicas}", f"min.insync.replicas={dice.randint(1, replicas)}",
                        f"acks={dice.choice(['1', 'all'])}", f"operations={operations}"]
            figures = self.figures(*settings)
            for small, large in CONTAINED:
                self.assertLessEqual(figures[f"loss.{small}.data"], figures[f"loss.{large}.data"], (small, large, settings))

    def test_a_lost_partition_is_filled_from_its_backup(self):
        settings = ["replicas=1", "min.insync.replicas=1", "operations.backup={every: 1h, takes: 0s}"]
        self.assertEqual(self.figures(*settings)["loss.disk.data"], 3600)
        outcome = self.incident("--fault volume-loss --for 1min --length 60min --rate 1/s", *settings)["outcome"]
        self.assertEqual(outcome["rows"][0]["lost_acknowledged"], 1800 / 3)  # The mean age, on one of three brokers.
        early = self.said("incident kafka-three-zones --fault volume-loss --length 3min --rate 1/s", *settings)
        self.assertIn("2 partitions lose every replica, so operators restore the backup", early)

    def test_people_move_to_the_mirror_only_if_the_scenario_says_when(self):
        plain, waits = self.figures(), self.figures(HOT)
        moves = self.figures(HOT, "operations.standby.movesAfter=20min", "operations.standby.behind=2min")
        self.assertEqual(waits["loss.region.seconds"], plain["loss.region.seconds"])
        self.assertAlmostEqual(moves["loss.region.seconds"], 23 * 60, delta=60)
        self.assertEqual((moves["loss.region.data"], moves["loss.zone.data"]), (120, 0))
        self.assertRegex(self.said(RUN, HOT), r"MirrorMaker 2, 10 s behind \(assumed\).*offsets.*movesAfter")

    def test_the_mirror_has_workers_and_replicates_too(self):
        bill = self.said("cost kafka-three-zones --full --load 120MB/s", HOT)
        self.assertIn("4 workers of MirrorMaker 2", bill)
        self.assertIn(f"replication in the standby, between zones of us-east-1 {2 * 0.12 * 3600 * 730:.0f} GB", bill)

    def test_lost_work_is_only_a_bound_if_overlapping_faults_matter(self):
        def work(*settings):
            return json.loads(self.said(RUN + " --format json", *settings))["metrics"]["data_loss.work_per_year"]
        usual = work()
        self.assertTrue(usual["value"] == usual["low"] < usual["high"] < 1.1 * usual["value"], usual)
        often = work("replicas=2", "faults.disk-loss={scope: node, effect: replace, rate: 20/year, duration: 2days}")
        self.assertIsNone(often["value"])
        self.assertGreater(often["high"], 100 * often["low"])

    def test_tiered_storage_takes_the_log_off_the_disks(self):
        week = ["load=20MiB/s", "log.retention.hours=168"]
        self.assertIn("needs a disk of", self.said(RUN, *week))
        self.assertNotIn("needs a disk of", self.said(RUN, *week, *TIERED))
        more = self.figures(*week, *TIERED)["cost.month"] - self.figures(*week)["cost.month"]
        self.assertAlmostEqual(more, 20 / 1024 * 168 * 3600 * 0.023, places=2)
        self.assertIn("has no effect without tiered storage", self.said(RUN, TIERED[1]))

    def test_a_new_disk_copies_only_the_local_log(self):
        waits = [self.figures("min.insync.replicas=3", *more)["loss.disk.seconds"] for more in ([], TIERED)]
        self.assertLess(waits[1], waits[0] - 600)

    def test_advice_keeps_the_partitions_and_prices_tiered_storage(self):
        mine = self.saved("5MB/s", "16KiB")
        advice = self.said(f"advise {mine} --machine m6i.xlarge --only brokers=3", codes=(0, 4, 7))
        self.assertRegex(advice, r"with 7 partitions.*With tiered storage, the cluster costs \S+ USD a month")

    def test_figures_can_be_typed_as_they_are_printed(self):
        figures = self.figures()
        self.assertEqual(figures["throughput_bytes.healthy"], 125 * 2**20)
        self.assertEqual(figures["throughput.healthy"], 125 * 2**20 / 16384)
        self.call(RUN, "expect=[throughput.zone_lost >= 50 MB/s, loss.zone.per_year <= 1/year]")
        self.assertIn("is 131 MB/s", self.said(RUN, "expect=[throughput.healthy >= 200MB/s]", codes=(4,)))
        self.call(RUN, "expect=[loss.zone.per_year <= 0.1 a year]", codes=(4,))
        self.assertEqual(*(self.incident(f"--length 2min --rate {rate}")["outcome"] for rate in ("160KiB/s", "10/s")))
        self.assertIn("counts batches of 16 KiB", self.said(RUN, "load=100/s"))

    def test_the_gate_compares_bytes_whatever_the_size_of_a_batch(self):
        gate = "--gate --fail-on throughput.healthy --tolerance throughput.healthy="
        base = self.saved("1MB/s", "16KiB")
        for size, tolerance, code in [("256KiB", "1%", 0), ("1KiB", "50MB/s", 5), ("1KiB", "100MB/s", 0),
                                      ("1KiB", "3000/s", 5), ("1KiB", "6000/s", 0)]:
            head = self.saved("1MB/s", size)
            self.assertIn("131 MB/s", self.said(f"compare {base} {head} {gate}{tolerance}", codes=(code,)))

    def test_equal_partitions_count_as_they_do_in_a_result_file(self):
        for dice in map(random.Random, range(DESIGNS)):
            settings = [f"brokers={dice.randint(3, 6)}", f"partitions={dice.randint(7, 60)}", "simulation.years=1",
                        f"acks={dice.choice(['1', 'all'])}", f"cluster.topics=[{{name: a, partitions: 5, replication: {dice.randint(1, 3)}}}]"]
            answers = [json.loads(self.call(RUN + " --format json" + more, *settings).stdout) for more in ("", " -o a.h5")]
            self.assertEqual(answers[0]["metrics"], answers[1]["metrics"], settings)

    def test_a_disk_that_is_not_sold_is_an_alarm(self):
        for key, most, more in ("size", "64Ti", "65Ti"), ("iops", "80000/s", "80001/s"), ("throughput", "2000MiB/s", "3GB/s"):
            bills = [self.said("cost kafka-three-zones", f"topology.nodePools.brokers.disk.{key}={one}") for one in (most, more)]
            self.assertEqual(["gp3 volume is limited to" in bill for bill in bills], [False, True])

    def test_an_incident_names_the_topics_that_stop(self):
        topics = "cluster.topics=[{name: ledger, partitions: 3, replication: 1}]"
        self.assertIn("(of topic ledger)", self.said("incident kafka-three-zones --rate 10/s", topics))


if __name__ == "__main__":
    unittest.main()
