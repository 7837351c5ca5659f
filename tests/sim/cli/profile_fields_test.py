"""The keys of a profile that Kafka sets mean the same for a Raft product, and older profiles of Kafka need none of them."""
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

import yaml

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from calls import report_only  # noqa: E402

FIELDS = {"countsBytes": True, "runsRaft": False, "truncatesDamagedLog": True, "members.changeable": False}
OF_KAFKA = r"(?i)controller|in.?sync|\bISR\b"
SHORT = ["--replications", "2", "--jobs", "1"]
DAMAGE = [{"at": "10s", "fault": "corrupt", "on": "broker-0", "for": "5s"},
          {"at": "40s", "fault": "stop", "on": "us-east-1/b", "for": "10s"}]
SCALING = "incidents.grow=[{at: 10s, do: scale, brokers: 4}]"
ONE_GROUP = ["--set", "cluster.partitions=1"]


def nines(*arguments):
    done = subprocess.run([os.environ["NINES"], *report_only(arguments)], capture_output=True, text=True, check=False)
    return done.returncode, " ".join((done.stdout + done.stderr).split())


class ProfileFields(unittest.TestCase):
    def scenario(self, original, fields):
        """Returns a scenario whose profile is a copy with these fields. None removes one."""
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.assertEqual(nines("init", f"profiles/{original}", "-o", folder / "profile.yaml")[0], 0)
        text = (folder / "profile.yaml").read_text()
        for path, value in fields.items():
            key = path.split(".")[-1]
            text = re.sub(rf"(?m)^ +{key}:.*\n", "", text)
            section, indent = ("\n  members:\n", "    ") if "." in path else ("\nproduct:\n", "  ")
            self.assertIn(section, text)
            if value is not None:
                text = text.replace(section, f"{section}{indent}{key}: {{value: {json.dumps(value)}, source: assumption}}\n")
        (folder / "profile.yaml").write_text(text)
        scenario = {"apiVersion": "nines/v1", "kind": "Scenario", "metadata": {"name": "s"},
                    "catalogs": {"files": ["profile.yaml"]},
                    "topology": {"regions": [{"name": "us-east-1", "zones": ["a", "b", "c"]}],
                                 "nodePools": {"pool": {"zones": "us-east-1/*", "nodes": 4}}},
                    "cluster": {"profile": original, "brokers": 3, "partitions": 3, "replication": 3,
                                "load": {"throughput": "100KiB/s"}},
                    "incidents": {"damage": DAMAGE}}
        (folder / "s.yaml").write_text(yaml.safe_dump(scenario))
        return folder / "s.yaml"

    def metrics(self, scenario, *settings):
        done = subprocess.run([os.environ["NINES"], "run", scenario, *SHORT, *settings, "--no-enforce", "--format", "json"],
                              capture_output=True, text=True, check=True)
        return json.loads(done.stdout)["metrics"]

    def test_a_raft_product_with_any_of_them_says_nothing_of_kafka(self):
        for field, value in FIELDS.items():
            scenario = self.scenario("redpanda-24", {field: value})
            page = scenario.with_name("film.html")
            for call in (["validate", "--explain"], ["run", *SHORT, "--full"], ["cost", "--set", "catalogs.prices=aws"],
                         ["incident", "--full", "-o", page]):
                code, said = nines(call[0], scenario, *call[1:])
                self.assertEqual(code, 0, said)
                self.assertNotRegex(said, OF_KAFKA, (field, call))
            self.assertNotRegex(page.read_text(), "in-sync set|controllers are back", field)
            self.assertNotRegex(nines("validate", scenario, "--set", SCALING)[1], OF_KAFKA, field)

    def test_each_has_its_effect_on_a_raft_product(self):
        plain = self.scenario("redpanda-24", {})
        self.assertNotIn("throughput_bytes.healthy", self.metrics(plain))
        self.assertIn("throughput_bytes.healthy", self.metrics(self.scenario("redpanda-24", {"countsBytes": True})))
        self.assertNotIn("is not modelled", nines("validate", plain, "--set", SCALING)[1])
        fixed = self.scenario("redpanda-24", {"members.changeable": False})
        self.assertIn("moving the replicas of Redpanda", nines("validate", fixed, "--set", SCALING)[1])
        damage = ["--set", "faults.it={scope: zone, effect: corrupt, rate: 50/year, duration: 1min}"]
        truncating = self.metrics(self.scenario("etcd-3.5", {"truncatesDamagedLog": True}), *ONE_GROUP, *damage)
        discarding = self.scenario("etcd-3.5", {})
        self.assertEqual(truncating, self.metrics(discarding, *ONE_GROUP, *damage, "--set", "cluster.raft.matchMayFall=true"))
        self.assertNotEqual(truncating, self.metrics(discarding, *ONE_GROUP, *damage))

    def test_a_profile_of_kafka_without_them_gives_the_same_results(self):
        older, current = self.scenario("kafka-4", dict.fromkeys(FIELDS)), self.scenario("kafka-4", {})
        self.assertEqual(self.metrics(older), self.metrics(current))
        self.assertIn("moving the replicas of Kafka", nines("validate", older, "--set", SCALING)[1])

    def test_in_sync_replicas_refuse_what_their_model_lacks(self):
        for field in "runsRaft", "truncatesDamagedLog", "members.changeable":
            code, said = nines("validate", self.scenario("kafka-4", {field: not FIELDS[field]}))
            self.assertEqual(code, 3, said)
            self.assertIn("with 'inSync', only", said)


if __name__ == "__main__":
    unittest.main()
