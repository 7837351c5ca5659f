"""Kafka's data partitions in the commands: names of settings, alarms, the bill, and the questions of the library."""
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

ROOT = pathlib.Path(os.environ["NINES_SOURCE_DIR"])
FEW_YEARS = ["--set", "simulation.replications=2"]


def nines(*arguments, code=0):
    done = subprocess.run([os.environ["NINES"], *report_only(arguments)], capture_output=True, text=True, check=False)
    assert done.returncode == code, done.stderr
    return done


def sets(*settings):
    return [word for setting in settings for word in ("--set", setting)]


def answer(name, *settings):
    return json.loads(nines("run", name, "--format", "json", *FEW_YEARS, *sets(*settings)).stdout)


def metric(result, name):
    return result["metrics"][name]["value"]


def subjects(result):
    return {subject for alarm in result.get("alarms", []) for subject in alarm.get("subjects", [])}


class Kafka(unittest.TestCase):
    def test_controllers_have_the_raft_of_their_own_profile(self):
        def raft_of(name):
            section = re.search(r"^raft:\n((?:  .*\n)+)", (ROOT / f"scenarios/catalog/profiles/{name}.yaml").read_text(), re.MULTILINE)[1]
            return [line for line in section.splitlines() if "clientTimeout" not in line]

        self.assertEqual(raft_of("kafka-4"), raft_of("kafka-kraft-4"))

    def test_kafkas_names_stand_for_keys(self):
        for theirs, ours in [("min.insync.replicas=1", "minReplicas=1"), ("acks=1", "acks=leader"), ("broker.session.timeout.ms=4000", "session=4s")]:
            self.assertEqual(answer("kafka-three-zones", theirs)["metrics"], answer("kafka-three-zones", "cluster.inSync." + ours)["metrics"])
        self.assertIn("acks can be all or -1 or 1 here", nines("validate", "kafka-three-zones", "--set", "acks=0", code=3).stderr)
        self.assertIn("profile: kafka-4", nines("validate", "etcd-three-zones", "--set", "acks=1", code=3).stderr)

    def test_names_that_a_scenario_lacks_say_what_to_do(self):
        nines("validate", "kafka-three-zones", *sets("acks=ALL", "unclean.leader.election.enable=True", "controllers=1", "retention.bytes=-1"))
        for settings, hint in [("linger.ms=5", "batch.size"), ("load=100GB/day", "20MB/s"),
                               ("request.timeout.ms=5000 cluster.client.library=librdkafka", "socket.timeout.ms")]:
            self.assertIn(hint, nines("validate", "kafka-three-zones", *sets(*settings.split()), code=3).stderr)

    def test_a_sweep_has_them_as_headings(self):
        table = nines("sweep", "kafka-three-zones", "--vary", "min.insync.replicas=2,3", "--vary", "acks=1,all", "--section", "scorecard", *FEW_YEARS)
        self.assertIn("min.insync.replicas 2, acks all", table.stdout)
        self.assertRegex(table.stdout, r"min\.insync\.replicas +acks")
        self.assertNotIn("also change", table.stderr)
        self.assertIn("131 MB/s", " ".join(table.stdout.split()))
        self.assertNotIn("No design is measurably down less", table.stdout)  # A minimum of 3 is down a hundred times as long.

    def test_two_names_for_one_key_are_refused(self):
        both = nines("validate", "kafka-three-zones", *sets("retention.ms=3600000", "log.retention.hours=168"), code=3)
        self.assertIn("give only one of them", both.stderr)

    def test_an_advice_takes_bytes_and_knows_the_losses_of_its_alternatives(self):
        with tempfile.TemporaryDirectory() as folder:
            scenario, paper = pathlib.Path(folder, "advice.yaml"), pathlib.Path(folder, "paper.md")
            asked = ["advise", "--region", "frankfurt", "--load", "2MB/s", "--write", str(scenario)]
            self.assertIn("not bytes", nines(*asked, code=2).stderr)
            told = nines(*asked, "--profile", "kafka-4", "--retention", "1day", "--only", "brokers=3", "-o", str(paper)).stdout
            self.assertIn("Advice for 2 MB/s", told)
            self.assertIn("size: 16KiB", scenario.read_text())
            self.assertNotIn("none in the model", paper.read_text())

    def test_an_imported_cluster_takes_a_throughput(self):
        with tempfile.TemporaryDirectory() as folder:
            head = "---\napiVersion: kafka.strimzi.io/v1\nmetadata: {name: bus, labels: {strimzi.io/cluster: bus}}\n"
            pool = "{replicas: 3, roles: [controller, broker], storage: {type: persistent-claim, size: 900Gi}}"
            pathlib.Path(folder, "bus.yaml").write_text(f"{head}kind: Kafka\nspec: {{kafka: {{}}}}\n{head}kind: KafkaNodePool\nspec: {pool}\n")
            mine = pathlib.Path(folder, "mine.yaml")
            for own in ["cluster: {profile: kafka-4, load: {throughput: 1MB/s}}", "load: 1MB/s\ncluster: {profile: kafka-4}"]:
                mine.write_text(f"apiVersion: nines/v1\nkind: Scenario\nfrom: [bus.yaml]\n{own}\n")
                self.assertIn("(the load is 1 MB/s)", " ".join(nines("run", str(mine), "--full", *FEW_YEARS).stdout.split()))

    def test_settings_that_defeat_themselves_raise_an_alarm(self):
        self.assertEqual(subjects(answer("kafka-three-zones")), set())
        for settings, subject in [("min.insync.replicas=3", "minimum"), ("replicas=1", "one_replica"), ("zones=2", "two_racks"),
                                  ("brokers=6 broker.rack=none", "unpinned_replicas"), ("brokers=6 zones=2 broker.rack=none", "no_racks"),
                                  ("request.timeout.ms=200000", "clients"), ("request.timeout.ms=1", "request_timeout"),
                                  ("replica.lag.time.max.ms=1", "timers"), ("broker.session.timeout.ms=2001", "timers")]:
            self.assertIn(subject, subjects(answer("kafka-three-zones", *settings.split())))

    def test_traffic_between_zones_follows_the_arithmetic(self):
        # Each GB crosses zones 2/3 times from producers, twice to followers, and 2/3 times to each of three consumer groups.
        usd_of_one_crossing = 100 * 2**20 / 1e9 * 730 * 3600 * 0.02
        for selector, crossings in [("none", 2 / 3 + 2 + 2), ("RackAwareReplicaSelector", 2 / 3 + 2)]:
            bill = json.loads(nines("cost", "kafka-follower-fetching", "--format", "json", "--set", "replica.selector.class=" + selector).stdout)
            traffic = next(row["amount"] for row in bill["categories"]["rows"] if row["category"] == "traffic")
            self.assertAlmostEqual(traffic / (crossings * usd_of_one_crossing), 1, delta=0.01)

    def test_two_sites_survive_one_only_with_a_minimum_of_two(self):
        self.assertEqual(metric(answer("kafka-two-sites"), "impact.region-outage.share"), 0)
        self.assertGreater(metric(answer("kafka-two-sites", "min.insync.replicas=3"), "impact.region-outage.share"), 0.9)

    def test_the_limits_of_producers_are_in_the_answer(self):
        self.assertAlmostEqual(metric(answer("kafka-three-zones", "request.timeout.ms=60000"), "loss.node.seconds"), 60)  # As in librdkafka.
        for load, blocks in [("3MiB/s", False), ("4MiB/s", True)]:  # 32 MiB last for a stall of 8.56 s at 3.74 MiB/s.
            told = nines("run", "kafka-three-zones", "--full", *FEW_YEARS, *sets("load=" + load)).stdout
            self.assertEqual("over 3.92 MB/s fills its buffer" in " ".join(told.split()), blocks)

    def test_the_exact_method_refuses(self):
        self.assertIn("simulate instead", nines("run", "kafka-three-zones", "--method", "exact", code=3).stderr)

    def test_an_incident_is_a_delay_and_has_a_film(self):
        with tempfile.TemporaryDirectory() as folder:
            film = pathlib.Path(folder, "film.html")
            told = nines("incident", "kafka-three-zones", "--fault", "stop", "--on", "broker-0", "--for", "1min", "--full", "-o", str(film)).stdout
            self.assertIn("0 rejected, 0 failed, 0 timed out", told)
            self.assertIn("6 replicas drop out of the ISR", told)
            self.assertIn("in-sync set", film.read_text())

    def test_the_gate_fails_settings_that_risk_records(self):
        with tempfile.TemporaryDirectory() as folder:
            text = (ROOT / "scenarios/library/kafka-three-zones.yaml").read_text()
            head = pathlib.Path(folder, "head.yaml")
            for old, new in [("acks: all", "acks: leader"), ("acks: all", "uncleanElection: true"), ("minReplicas: 2", "minReplicas: 1")]:
                head.write_text(text.replace(old, new))
                gate = nines("compare", "kafka-three-zones", str(head), "--policy", "safety", *FEW_YEARS, code=5)
                self.assertRegex(gate.stdout, "Risk to records .* FAILED")


if __name__ == "__main__":
    unittest.main()
