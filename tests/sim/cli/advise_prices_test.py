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
WITH_SEARCH = f"{SMALL} --storage elasticsearch"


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

    def storage(self):
        return self.design()["cluster"]["components"]["secondaryStorage"]["kind"]

    def test_the_cheaper_storage_is_advised_and_the_other_is_an_option(self):
        answer = self.nines(f"advise {SMALL} --full")
        self.assertEqual(self.storage(), "postgresql")
        self.assertIn("Use managed PostgreSQL as the secondary storage, instead of Elasticsearch", answer)
        self.assertIn("Not searched", answer)
        more = int(re.search(r"Elasticsearch\? Costs (\d+) EUR a month more", answer)[1])
        self.assertAlmostEqual(self.price(self.nines(f"advise {WITH_SEARCH}")), self.price(answer) + more, delta=1)
        self.assertEqual(self.storage(), "elasticsearch")
        self.assertNotIn("programs", self.design()["topology"]["nodePools"], "small services share machines")

    def test_a_budget_covers_the_whole_installation_and_can_decide_the_storage(self):
        needs = "advise --cloud azure --region frankfurt --load 50,000/day --machine Standard_D4as_v5 --budget"
        self.assertLessEqual(self.price(self.nines(f"{needs} 1000EUR")), 1000)
        self.assertEqual(self.storage(), "postgresql")
        with self.assertRaises(subprocess.CalledProcessError) as failed:
            self.nines(f"{needs} 700EUR")
        self.assertIn("The budget is too small", failed.exception.stdout)
        self.assertLessEqual(self.price(self.nines(f"{needs} 700EUR --brokers-only")), 700)

    def test_each_pool_gets_the_cheapest_disk_that_is_fast_enough(self):
        self.nines("init advice.yaml --region europe-west3 --load 20/s --tasks 10 --storage elasticsearch --machine n2-standard-4")
        pools = self.design()["topology"]["nodePools"]
        self.assertIn("storage", pools)
        self.assertEqual({pool["disk"]["type"] for pool in pools.values()}, {"pd-balanced"})

    def test_the_search_uses_only_disks_with_a_price(self):
        answer = self.nines("advise --profile kafka-4 --cloud azure --region frankfurt --load 20MB/s --budget 9000EUR --format json")
        self.assertIsNotNone(json.loads(answer)["evaluations"][0]["metrics"]["cost.month"]["value"], "a bill with a gap is only a bound")

    def test_fewer_partitions_are_chosen_only_for_smaller_machines(self):
        self.nines("advise --region westeurope --load 200,000/day --tasks 8 --storage elasticsearch")
        self.assertEqual(self.design()["cluster"]["partitions"], 2)
        self.nines(f"advise {WITH_SEARCH} --write advice.yaml")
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
        self.nines(f"advise {WITH_SEARCH}")
        cheaper = self.design()
        del cheaper["cluster"]["history"]
        cheaper["metadata"]["name"] = "mine"
        cheaper["topology"]["nodePools"]["storage"]["disk"]["size"] = "8Gi"
        (self.folder / "mine.yaml").write_text(json.dumps(cheaper).replace("false", '"off"'))
        self.assertIn("the storage of mine was not checked", self.nines("compare advice.yaml mine.yaml --method exact"))


if __name__ == "__main__":
    unittest.main()
