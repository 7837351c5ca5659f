"""Restarts, updates, tenants, two regions and peaks of a whole Camunda."""
import json
import os
import pathlib
import shlex
import subprocess
import tempfile
import unittest

import yaml

SCENARIO = """apiVersion: nines/v1
kind: Scenario
metadata: {name: whole}
topology: {regions: [{name: us-east-1, zones: [a, b, c]}], nodePools: {nodes: {zones: us-east-1/*, nodes: 3}}}
cluster: {profile: camunda-8.9, brokers: 3, partitions: 3, replication: 3, load: {processInstances: 2/s}, components: {}}
operations: {upgrades: {every: 30days}}
incidents:
  restarts:
    length: 12min
    script:
      - {at: 1min, fault: stop, on: secondaryStorage, for: 9min}
      - {at: 2min, fault: stop, on: broker-0, for: 20s}
      - {at: 3min, fault: stop, on: broker-1, for: 20s}
      - {at: 4min, fault: stop, on: broker-2, for: 20s}
  update: [{at: 1min, fault: rolling-upgrade, on: cluster, for: 40s}]
"""
ECK = """apiVersion: elasticsearch.k8s.elastic.co/v1
kind: Elasticsearch
metadata: {name: es}
spec: {version: 8.18.0, nodeSets: [{name: all, count: 3}]}
"""


class Camunda(unittest.TestCase):
    def nines(self, command, text=SCENARIO, code=0):
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, "it.yaml").write_text(text)
            pathlib.Path(folder, "eck.yaml").write_text(ECK)
            done = subprocess.run([os.environ["NINES"], *shlex.split(command)], cwd=folder, capture_output=True, text=True,
                                  env=os.environ | {"COLUMNS": "400"})
        self.assertEqual(done.returncode, code, done.stderr)
        return done.stdout or done.stderr

    def test_restarted_gateways_wait_for_the_storage_from_8_8_on(self):
        self.assertRegex(self.nines("incident it.yaml"), r"Completed +(4[5-9]|5[0-5])\b")
        self.assertRegex(self.nines("incident it.yaml --set cluster.profile=camunda-8.7"), r"Completed +(> )?(99|100)")

    def test_the_solver_has_the_wait_of_a_single_broker(self):
        faults = ("{crash: {scope: broker, effect: stop, rate: 50/year, duration: 1min, source: test},"
                  " away: {scope: external, effect: stop, rate: 20/year, duration: 10h, source: test}}")
        text = SCENARIO.split("operations")[0].replace("3, partitions: 3, replication: 3", "1, partitions: 1, replication: 1")
        text = text.replace("components: {}", "components: {secondaryStorage: {runs: external}}")
        text = text.replace("{processInstances: 2/s}", "none")  # The solver cannot follow the backlogs of so many stopped exports.
        text += f"catalogs: {{faults: none}}\nfaults: {faults}\n"
        solved, simulated = (1 - json.loads(self.nines(f"run it.yaml --format json {method}", text))["metrics"]
                             ["capability.start-process-instance.uptime"]["value"] for method in ("--method exact", "--replications 1000"))
        # A crash within 10 h waits for half of them. 1,100 such waits have a standard error of 3.5 %.
        by_hand = 50 * (65 / 3600 + 20 * 10 / 8966 * 5) / 8766
        self.assertAlmostEqual(solved / by_hand, 1, delta=0.05)
        self.assertAlmostEqual(simulated / by_hand, 1, delta=0.15)

    def test_updates_stop_the_web_applications(self):
        update = "incident it.yaml --incident update --set cluster.profile=camunda-8.6"
        self.assertRegex(self.nines(update), r"Operate and reports in Optimize are unavailable for 40 s")
        self.assertNotIn("Operate", self.nines(update + " --set cluster.components.operate.replicas=2"))
        monthly, daily = (json.loads(self.nines(f"run it.yaml --method exact --format json --set operations.upgrades.every={every}"))
                          ["metrics"]["capability.read-reports.uptime"]["value"] for every in ("30days", "24h"))
        self.assertAlmostEqual((monthly - daily) * 86400 / 120, 29 / 30, delta=0.02)

    def test_physical_tenants_add_their_partitions(self):
        for tag, more, partitions in (("8.10.13", "B_DATA_X", 9), ("8.10.13", "B_CLUSTER_PARTITIONCOUNT", 11),
                                      ("8.10.13", "DEFAULT_CLUSTER_PARTITIONCOUNT", 8), ("8.9.1", "B_DATA_X", 3)):
            env = [{"name": f"CAMUNDA_PHYSICALTENANTS_{name}", "value": "5"} for name in ("A_DATA_X", more)]
            imported = self.nines("import it.yaml", yaml.dump({"orchestration": {"image": {"tag": tag}, "env": env}}))
            self.assertEqual(yaml.safe_load(imported)["cluster"]["partitions"], partitions, more)

    def test_a_release_for_optimize_has_no_brokers(self):
        self.assertIn("has no brokers", self.nines("import helm -f it.yaml", "global: {topology: {mode: optimize}}", 3))

    def test_files_of_one_region_mean_both(self):
        values = ("global: {multiregion: {regions: 2, regionId: 0}, elasticsearch: {enabled: true, external: true}}\n"
                  "elasticsearch: {enabled: false}\nzeebe: {clusterSize: 4, replicationFactor: 4, image: {tag: 8.7.1}}\n")
        components = yaml.safe_load(self.nines("import it.yaml eck.yaml", values))["cluster"]["components"]
        self.assertEqual([components[name]["replicas"] for name in ("secondaryStorage", "gateway", "operate", "tasklist")], [6, 4, 2, 2])

    def test_the_peak_must_be_carried(self):
        run = "run camunda-three-zones --method exact --enforce --set cluster.load.peak="
        self.assertIn("the load is 100/s, with peaks of 200/s", " ".join(self.nines(run + "200/s").split()))
        self.assertIn("too small", self.nines(run + "300/s", code=4))


if __name__ == "__main__":
    unittest.main()
