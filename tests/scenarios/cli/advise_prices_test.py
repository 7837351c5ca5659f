"""An advice searches where the money is, shows the large alternatives, and explains its price."""
import json
import os
import pathlib
import re
import subprocess
import tempfile
import unittest

import yaml

SMALL = "--region frankfurt --load 20,000/day --tasks 10 --currency EUR"


class Prices(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def nines(self, line):
        done = subprocess.run([os.environ["NINES"], *line.split(), "--quiet"], cwd=self.folder, text=True, capture_output=True, check=True)
        return re.sub(r"\s+", " ", done.stdout)

    def design(self):
        return yaml.safe_load((self.folder / "advice.yaml").read_text())

    def price(self, answer):
        return int(re.search(r"Recommended: .*?, for ([\d,]+) ", answer)[1].replace(",", ""))

    def test_small_programs_share_machines_and_postgresql_is_an_option(self):
        answer = self.nines(f"advise {SMALL} --full")
        self.assertNotIn("programs", self.design()["topology"]["nodePools"])
        self.assertEqual(self.design()["cluster"]["components"]["secondaryStorage"]["kind"], "elasticsearch")
        self.assertIn("Not searched", answer)
        saved = int(re.search(r"PostgreSQL\? Saves (\d+) EUR", answer)[1])
        self.assertAlmostEqual(self.price(self.nines(f"advise {SMALL} --storage rdbms")), self.price(answer) - saved, delta=1)

    def test_fewer_partitions_are_chosen_only_for_smaller_machines(self):
        self.nines("advise --region westeurope --load 200,000/day --tasks 8")
        self.assertEqual(self.design()["cluster"]["partitions"], 2)
        self.nines(f"advise {SMALL} --write advice.yaml")
        self.assertEqual(self.design()["cluster"]["partitions"], 3)

    def test_kafka_fetches_from_followers_and_names_a_costly_assumption(self):
        answer = self.nines("advise --profile kafka-4 --region us-east-1 --load 20MB/s --retention 3days")
        self.assertTrue(self.design()["cluster"]["inSync"]["followerFetching"])
        self.assertRegex(answer, r"The default daily backup accounts for \d\d % of the bill")
        self.assertNotIn("default retention", answer)

    def test_a_typed_rebuild_limit_replaces_that_of_the_scenario(self):
        self.nines("advise --profile kafka-4 --region us-east-1 --load 2MB/s --retention 1day")
        self.nines("advise advice.yaml --rebuild 25h --write slower.yaml")
        self.assertEqual(re.findall(r"rebuild.duration <= (\w+)", (self.folder / "slower.yaml").read_text()), ["25h"])

    def test_burstable_machines_miss_a_stated_requirement(self):
        self.nines("advise --profile nats-2.14 --region us-east-1 --load 100/s")
        pool = "--set topology.nodePools.brokers.type=t4g.large"
        self.nines("run advice.yaml --method exact")
        with self.assertRaises(subprocess.CalledProcessError) as failed:
            self.nines(f"run advice.yaml --method exact {pool}")
        self.assertIn("Not met: machine.cpu_baseline >= 100%", failed.exception.stdout)

    def test_the_price_of_another_platform_is_explained(self):
        answer = self.nines("advise --profile etcd-3.6 --region us-east-1 --load 100/s --platform kubernetes,vm")
        self.assertIn("On Kubernetes, you pay 73 USD more for the control plane", answer)

    def test_a_design_whose_storage_was_not_checked_does_not_win(self):
        self.nines(f"advise {SMALL}")
        cheaper = self.design()
        del cheaper["cluster"]["history"]
        cheaper["metadata"]["name"] = "mine"
        cheaper["topology"]["nodePools"]["storage"]["disk"]["size"] = "8Gi"
        (self.folder / "mine.yaml").write_text(json.dumps(cheaper).replace("false", '"off"'))
        self.assertIn("the storage of mine was not checked", self.nines("compare advice.yaml mine.yaml --method exact"))


if __name__ == "__main__":
    unittest.main()
