"""Prices are compared only between bills with the same items, and only between designs that work."""
import itertools
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

SCENARIO = """apiVersion: nines/v1
kind: Scenario
metadata: {name: %s}
catalogs: {prices: aws}
topology:
  regions: [{name: eu-west-1, zones: [a, b, c]}]
  nodePools: {pool: {zones: eu-west-1/*, nodes: 3, type: %s, disk: {type: gp3, size: 100Gi}}}
%s
expect: [uptime.all >= 99%%]
"""
CLUSTER = "{profile: camunda-8.9, brokers: 3, partitions: 3, replication: 3, load: {processInstances: 5/s}}"
ITEMS = {"cloud services": "services: {load-balancer: 1}", "staff": "staff: {}", "licences": "licence: 1000 USD/month",
         "secondary storage": "secondaryStorage: {nodes: 3, type: m6i.large, disk: {type: gp3, size: 100Gi}}"}


class LikeForLike(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, name, machine, rest):
        (self.folder / f"{name}.yaml").write_text(SCENARIO % (name, machine, rest))

    def nines(self, line):
        done = subprocess.run([os.environ["NINES"], *line.split(), "--method", "exact"], cwd=self.folder, capture_output=True, text=True)
        self.assertIn(done.returncode, (0, 4), done.stderr)
        return json.loads(done.stdout) if "json" in line else " ".join(done.stdout.split())

    def test_no_design_wins_if_one_bill_lacks_an_item(self):
        for (item, keys), machine in zip(ITEMS.items(), itertools.cycle(("m6i.large", "m6i.2xlarge"))):
            with self.subTest(item):
                self.write("whole", "m6i.xlarge", f"cluster: {CLUSTER}\ncosts: {{{keys}}}")
                self.write("part", machine, f"cluster: {CLUSTER}")
                answer = self.nines("compare part.yaml whole.yaml --full")
                self.assertRegex(answer, f"The bills cover different items. The bill of part leaves out {item}")
                self.assertNotRegex(answer, "Recommended|a month (more|less)|(more|less) per month")

    def test_no_design_of_a_sweep_wins_if_its_bill_lacks_an_item(self):
        for item, keys in ITEMS.items():
            for conditions in ("", "--vary load=5/s,10/s"):
                with self.subTest(item=item, conditions=conditions):
                    axes = f"sweep: {{axes: {{costs: [{{}}, {{{keys}}}], cluster.partitions: [3, 6]}}}}"
                    self.write("mixed", "m6i.xlarge", f"cluster: {CLUSTER}\n{axes}")
                    answer = self.nines(f"sweep mixed.yaml --full {conditions}")
                    self.assertRegex(answer, f"The bills cover different items. The bill of '.*' leaves out {item}")
                    self.assertNotRegex(answer, "Recommended|Cheapest|Best|Safe choice")
        command = [os.environ["NINES"], "sweep", "mixed.yaml", "--method", "exact", "--write", "best.yaml"]
        self.assertEqual(subprocess.run(command, cwd=self.folder, capture_output=True).returncode, 2)
        self.assertFalse((self.folder / "best.yaml").exists())

    def test_the_cheaper_design_wins_if_both_bills_have_the_same_items(self):
        for name, machine in (("small", "m6i.large"), ("large", "m6i.xlarge")):
            self.write(name, machine, f"cluster: {CLUSTER}\ncosts: {{{', '.join(ITEMS.values())}}}")
        self.assertIn("Recommended: small", self.nines("compare large.yaml small.yaml"))

    def test_a_step_in_price_is_measured_between_designs_that_work(self):
        answer = self.nines("sweep camunda-three-zones --vary load=50/s,500/s --vary zones=1,3 --format json")
        one, three = (row["metrics"]["cost.month"]["value"] for row in answer["board"]["rows"] if row["keys"][0] == "50/s")
        priced = [effect for effect in answer["board"]["effects"] if " costs " in effect]
        self.assertEqual(len(priced), 1, priced)
        self.assertEqual(answer["board"]["headline"], "Best at load 50/s: 1 zone")
        self.assertIn(f"With 3 zones instead of 1, the design costs {round(three) - round(one)} USD more", priced[0])

    def test_designs_are_ranked_and_not_their_clusters(self):
        for name in ("spread", "packed"):
            self.write(name, "m6i.xlarge", f"clusters: {{orders: {CLUSTER}, claims: {CLUSTER}}}")
        packed = self.folder / "packed.yaml"
        packed.write_text(packed.read_text().replace("eu-west-1/*", "eu-west-1/a"))
        pairs = self.nines("compare spread.yaml packed.yaml --format json")["ranking"]["rows"]
        self.assertEqual([(pair["winner"], pair["loser"]) for pair in pairs], [("spread", "packed")])


if __name__ == "__main__":
    unittest.main()
