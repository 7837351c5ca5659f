"""A design is no better over the years than in an incident without any fault. NINES_WHOLE_SAMPLES draws 100 designs instead of 14."""
import json
import math
import os
import pathlib
import random
import subprocess
import tempfile
import unittest

PRODUCTS = ["camunda-8.10", "etcd-3.6", "kafka-4", "zeebe-8.6", "nats-2.15", "rabbitmq-4", "consul-1", "camunda-8.9", "redpanda-24", "tikv", "cockroachdb",
            "vault", "nomad", "kafka-kraft-4"]
ONE_GROUP = ("etcd", "consul", "vault", "nomad", "kafka-kraft")
REGIONS = ["eu-west-1", "us-east-1", "ap-southeast-2"]
REQUESTS = 40_000  # An incident has about so many, within the following limits of its length.
SHORTEST_S, LONGEST_S = 30, 300
NOISE = 4  # Standard errors of the number of failed requests.
HARMLESS = {"at": "0s", "fault": "pause", "on": "broker-0", "for": "1us"}  # An incident needs a script.


def drawn_design(number):
    """A scenario without a load, the name of its load, and that load as a share of the throughput."""
    dice = random.Random(number)
    product = PRODUCTS[number % len(PRODUCTS)]
    is_zeebe = product.startswith(("camunda", "zeebe"))
    regions = REGIONS[:dice.choice([1, 1, 1, 3])]
    brokers = dice.choice([3, 3, 5])
    disk = {"type": "gp3", "size": "15Ti"}
    if dice.random() < 0.3:
        disk["fsync"] = f"{dice.choice([5, 20, 60, 150])}ms"
    cluster = {"profile": product, "brokers": brokers, "partitions": 1 if product.startswith(ONE_GROUP) else brokers, "replication": 3,
               "resources": {"cpu": 2 if is_zeebe else 0.25}}
    if product.startswith(ONE_GROUP):
        cluster["replication"] = brokers
    if dice.random() < 0.2 and product != "kafka-4":
        cluster["client"] = {"timeout": f"{dice.choice([20, 100, 500])}ms"}
    if product == "kafka-4":
        cluster["footprint"] = {"retention": "1h"}
    if dice.random() < 0.1:
        cluster.update(state="2GiB", footprint={"quota": "1GiB"})
    if dice.random() < 0.3 and is_zeebe:
        cluster["flowControl"] = dice.choice([{"requests": {"fixed": dice.choice([2, 10, 50])}}, {"writes": {"limit": "2000/s"}}])
    scenario = {
        "apiVersion": "nines/v1", "kind": "Scenario", "metadata": {"name": f"drawn-{number}"}, "catalogs": {"faults": "none"},
        "topology": {"regions": [{"name": name, "zones": ["a", "b", "c"]} for name in regions],
                     "nodePools": {"pool": {"zones": [f"{name}/*" for name in regions], "nodes": 9, "type": "m6i.large", "disk": disk}}},
        "cluster": cluster,
        "faults": {"crash": {"scope": "broker", "effect": "stop", "rate": "1/year", "duration": "1min"}},
    }
    return scenario, "processInstances" if is_zeebe else "appends", dice.choice([0.05, 0.3, 0.6, 0.8, 0.9, 0.97, 1.1, 2])


class RequestLaw(unittest.TestCase):
    def answer(self, scenario, command, *words):
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, "drawn.yaml")
            path.write_text(json.dumps(scenario))
            done = subprocess.run([os.environ["NINES"], command, path, "--format=json", *words], capture_output=True, text=True)
        self.assertIn(done.returncode, (0, 4), done.stderr)
        return json.loads(done.stdout)

    def metrics(self, scenario):
        return self.answer(scenario, "run", "--replications=1", "--years=0.001")["metrics"]

    def test_run_is_no_better_than_an_incident_without_faults(self):
        estimates = 0
        numbers = range(100 if "NINES_WHOLE_SAMPLES" in os.environ else len(PRODUCTS))
        for number in numbers:
            scenario, unit, share = drawn_design(number)
            with self.subTest(number=number):
                scenario["cluster"]["load"] = {unit: "100/s"}
                rate = share * (self.metrics(scenario)["throughput.healthy"]["value"] or 100)  # A cluster without writes has no throughput.
                scenario["cluster"]["load"] = {unit: f"{rate:.3f}/s"}
                scenario["incidents"] = {"calm": {"length": f"{min(max(REQUESTS / rate, SHORTEST_S), LONGEST_S):.0f}s", "script": [HARMLESS]}}
                served = self.metrics(scenario)["requests.succeeded"]
                promised = served["value"] or served["low"]
                if promised is None:
                    continue
                estimates += 1
                seen = self.answer(scenario, "incident")["outcome"]["rows"][0]
                ended = seen["offered"] - seen["in_flight"]
                failed = ended - seen["completed"]
                self.assertLessEqual(promised, 1 - (failed - NOISE * math.sqrt(failed)) / ended, json.dumps(scenario))
        self.assertGreater(estimates, len(numbers) / 5)


if __name__ == "__main__":
    unittest.main()
