"""Rules of single products in the commands: sizes, linger, stalled disks, metadata groups, and the seal of Vault."""
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from samples import first  # noqa: E402

HEAD = "apiVersion: nines/v1\nkind: Scenario\nmetadata: {name: s}\n"
THREE = HEAD + """topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools: {nodes: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge}}
cluster: {profile: %s, brokers: 3, partitions: %d, replication: 3, load: {appends: 20/s}, state: 50MiB}
"""
# All replicas are in the east.
TWO_REGIONS = HEAD + """catalogs: {faults: none}
topology:
  regions: [{name: east, zones: [a, b, c]}, {name: west, zones: [a, b, c]}]
  distances: [{between: [east, west], rtt: {p50: 20ms}}]
  nodePools: {nodes: {zones: [east/*, west/*], nodes: 6}}
cluster:
  {profile: %s, brokers: 6, partitions: 3, replication: 3, load: {appends: 20/s}, state: 50MiB,
   placement: {zoneAware: [{zone: east, replicas: 3, priority: 1}]}}
"""
CONSUL = """apiVersion: v1
kind: ConfigMap
metadata: {name: config}
data:
  server.json: |
    {
      "server": true,
      "leave_on_terminate": %s,
      "bootstrap_expect": 3
    }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: consul-server}
spec:
  replicas: 3
  template:
    spec:
      volumes: [{name: config, configMap: {name: config}}]
      containers:
        - name: consul
          image: hashicorp/consul:1.19.0
          args: [agent, -config-dir=/consul/config]
          volumeMounts: [{name: config, mountPath: /consul/config}]
"""
VAULT = """---
apiVersion: v1
kind: ConfigMap
metadata: {name: vault-config}
data:
  extraconfig-from-values.hcl: |-
    storage "%s" {
      path = "/vault/data"
      performance_multiplier = 2
    }
    %s
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: vault}
spec:
  replicas: 5
  template:
    spec:
      volumes: [{name: config, configMap: {name: vault-config}}]
      containers:
        - name: vault
          image: hashicorp/vault:1.17.2
          command: [/bin/sh, -ec]
          args: ["docker-entrypoint.sh vault server -config=/vault/config"]
          volumeMounts: [{name: config, mountPath: /vault/config}]
"""
YEAR_S = 365.25 * 86400


class ProductRules(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def text(self, call, *settings, code=0):
        arguments = [os.environ["NINES"], *call.split(), *(word for setting in settings for word in ("--set", setting))]
        done = subprocess.run(arguments, cwd=self.folder, capture_output=True, text=True)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return " ".join((done.stdout + done.stderr * (code != 0)).split())

    def metrics(self, call, *settings):
        return json.loads(self.text(call + " --format json", *settings))["metrics"]

    def figure(self, name, call, *settings):
        return self.metrics(call, *settings)[name]["value"]

    def write(self, text):
        (self.folder / "s.yaml").write_text(text)

    def incident(self, script, length, *settings):
        return self.text("incident s.yaml", f"incidents={{it: {{length: {length}, script: [{script}]}}}}", *settings)

    def test_redpanda_keeps_seven_days_on_two_physical_cores(self):
        call = "advise --full --profile redpanda-24 --load 500/s --payload 1KB --region "
        in_azure = self.text(call + "westeurope")
        self.assertRegex(in_azure, r"its own Standard_D4\w+ machine\.")
        self.assertIn("recommends 2 physical cores", in_azure)
        self.assertGreater(int(re.search(r"([\d,]+) GiB each, for 7 days", in_azure)[1].replace(",", "")), 500e3 * 7 * 86400 / 2**30)
        self.assertRegex(self.text(call + "us-east-1"), r"its own m\dg\.large machine\.")

    def test_advice_names_a_write_that_the_product_rejects(self):
        for profile, limit in first(1, (("etcd-3.6", "1.5 MiB"), ("nats-2.14", "1 MiB"))):
            answer = self.text(f"advise --profile {profile} --region us-east-1 --load 1/s --payload 2MB", code=4)
            self.assertIn(f"accepts at most {limit} in one write", answer)

    def test_the_linger_of_kraft_is_in_the_latency_of_run_and_incident(self):
        self.write(THREE % ("kafka-kraft-4", 1))
        for rate in ("2/s", "1000/s"):
            for linger_ms in (0, 25):
                settings = [f"cluster.load.appends={rate}"] + ["cluster.service.linger=0"] * (linger_ms == 0)
                in_run_ms = 1000 * self.figure("latency.p99", "run s.yaml --replications 1 --years 0.001", *settings)
                answer = self.incident("{at: 2min, fault: stop, on: broker-1, for: 1s}", "130s", *settings)
                in_incident_ms = float(re.search(r"([\d.]+) ms before the fault", answer)[1])
                self.assertTrue(linger_ms < in_run_ms < linger_ms + 9, (rate, in_run_ms))
                self.assertAlmostEqual(in_run_ms, in_incident_ms, delta=2.5, msg=rate)

    def test_the_import_reads_whether_consul_leaves_when_it_is_stopped(self):
        failover_s = {}
        for leaves in ("true", "false"):
            (self.folder / "consul.yaml").write_text(CONSUL % leaves)
            self.text(f"import consul.yaml -o {leaves}.yaml")
            self.assertIn(f"transferOnStop: {leaves}", (self.folder / f"{leaves}.yaml").read_text())
            failover_s[leaves] = self.figure("failover.mean", f"run {leaves}.yaml --replications 20")
        self.assertLess(failover_s["true"], failover_s["false"] / 2)

    def test_the_import_reads_vault_with_its_seal_and_nomad(self):
        def imported(text, code=0):
            (self.folder / "in.yaml").write_text(text)
            return self.text("import in.yaml", code=code)
        for seal, who in (("", "by-hand"), ('# seal "gcpckms" {', "by-hand"), ('seal "awskms" {}', "auto")):
            scenario = imported(VAULT % ("raft", seal))
            for part in ("profile: vault", "replication: 5", "electionTimeout: 2s", f"unseal: {who}"):
                self.assertIn(part, scenario)
        self.assertIn("Vault with Raft storage", imported(VAULT % ("file", ""), code=3))
        self.assertIn("profile: consul-1", imported(CONSUL % "true" + VAULT % ("raft", "")))
        self.assertIn("profile: nomad", imported((CONSUL % "false").replace("hashicorp/consul:1.19.0", "hashicorp/nomad:1.9.0")))

    def test_cockroachdb_leaves_a_stalled_disk_within_ten_seconds(self):
        self.write(THREE % ("cockroachdb", 3))
        stall = "faults.stall={scope: node, effect: hung-disk, rate: 1/year, duration: 5min}"
        answer = self.incident("{at: 1min, fault: stall, on: nodes-0, for: 5min}", "7min", stall)
        self.assertLess(float(re.search(r"back to normal ([\d.]+) s after the fault begins", answer)[1]), 10)

    def test_half_of_all_servers_create_nothing(self):
        for profile, capability, words in (("nats-2.14", "create-stream", "creating streams"), ("rabbitmq-4", "create-queue", "creating queues")):
            self.write(TWO_REGIONS % profile)
            for fault in first(2, ("stop, on: west", "cut, on: [east, west]", "pause, on: west")):
                self.assertRegex(self.incident(f"{{at: 1min, fault: {fault}, for: 4min}}", "6min"), f"(?i){words}[^.]* 4(.\\d)? min", fault)
            self.assertNotIn(words, self.incident("{at: 1min, fault: stop, on: west/a, for: 4min}", "6min").lower())
            faults = ("faults={outage: {scope: region, effect: stop, rate: 20/year, duration: 1h},"
                      " split: {scope: region-pair, effect: cut, rate: 20/year, duration: 1h},"
                      " freeze: {scope: region, effect: pause, rate: 20/year, duration: 1h}}")
            for method, share in (("--method exact", 0.02), ("--replications 40", 0.06)):
                down_h = (1 - self.figure(f"capability.{capability}.uptime", f"run s.yaml {method}", faults)) * YEAR_S / 3600
                self.assertAlmostEqual(down_h, 100, delta=100 * share, msg=method)
            self.assertRegex(self.text("run s.yaml --method exact", faults), f"Features [^.]* '{words}")
            self.assertIn(capability, self.text("explain s.yaml --full", faults))

    def test_nothing_is_created_while_people_keep_servers_down(self):
        """Two of three servers lose their disks, or all do. Simulated years have an error of 3 % here."""
        self.write(THREE % ("rabbitmq-4", 1) + "catalogs: {faults: none}\noperations: {backup: {every: 1h, place: another-region, download: 3h}}\n")
        for scope, effect, duration in first(2, (("zone", "corrupt", "10min"), ("region", "replace", "10min"), ("zone", "replace", "10h"))):
            fault = f"faults.damage={{scope: {scope}, effect: {effect}, rate: 5/year, duration: {duration}}}"
            solved, simulated = (1 - self.figure("capability.create-queue.uptime", f"run s.yaml {method}", "zones=2", fault)
                                 for method in ("--method exact", "--replications 200"))
            self.assertAlmostEqual(solved / simulated, 1, delta=0.15, msg=fault)

    def test_a_metadata_group_may_begin_with_a_server_without_replicas(self):
        self.write((TWO_REGIONS % "rabbitmq-4").replace("zone: east", "zone: west").replace("faults: none", "faults: public-cloud"))
        self.assertGreater(self.figure("capability.create-queue.uptime", "run s.yaml --method exact"), 0.999)

    def test_a_restarted_vault_waits_for_people(self):
        self.write(THREE % ("vault", 1))
        # The first server is still sealed when the second one stops. If it is empty, it cannot join without that one.
        script = "{at: 1min, fault: %s, on: broker-0, for: 10s}, {at: 10min, fault: stop, on: broker-1, for: 4min}"
        for fault in ("stop", "replace"):
            self.assertIn("until operators have unsealed it (assumed)", self.incident(script % fault, "30min"))
        call, few = "run s.yaml --replications 5 --years 0.001", "catalogs.faults=none"
        for fault, unseal, down_s in (("stop", "by-hand", 670), ("replace", "by-hand", 1440), ("planned-stop", "by-hand", 0), ("stop", "auto", 0)):
            uptime = self.figure("uptime.all", call, few, f"script=[{script % fault}]", f"cluster.unseal={unseal}")
            self.assertAlmostEqual((1 - uptime) * 0.001 * YEAR_S, down_s + 10, delta=20, msg=f"{fault}, {unseal}")

    def test_every_method_counts_the_seal(self):
        self.write(THREE % ("vault", 1))
        faults = ("catalogs.faults=none", "faults={crash: {scope: broker, effect: stop, rate: 50/year, duration: 1min}}")
        sealed = 21 * 60 / (YEAR_S / 50)
        for method, share in (("--method exact", 0.03), ("--method rare", 0.15)):
            self.assertAlmostEqual(self.figure("quorum_loss.cluster.fraction", f"run s.yaml {method}", *faults) / (3 * sealed**2), 1, delta=share, msg=method)
        by_hand, by_itself = (self.figure("rto.region-outage", "run s.yaml --method exact", f"cluster.unseal={who}") for who in ("by-hand", "auto"))
        self.assertAlmostEqual(by_hand - by_itself, 20 * 60, delta=1)
        # The mean wait for 9:00 to 17:00 on weekdays is (4 x 16^2 + 64^2) / (2 x 168) hours.
        at_work = self.figure("rto.region-outage", "run s.yaml --method exact", "operations.coverage=8x5")
        self.assertAlmostEqual((at_work - by_hand) / 3600, 15.24, delta=0.2)

    def test_vault_and_nomad_work_with_every_command(self):
        for profile in ("vault", "nomad"):
            self.write(THREE % (profile, 1))
            self.assertIn(profile, self.text("list profiles"))
            self.text("incident s.yaml")
            self.text(f"fuzz --profile {profile} --seeds 20")
            for call in ("run s.yaml --replications 5", "explain s.yaml", f"advise --profile {profile} --region us-east-1 --load 20/s"):
                answer = self.text(call + " --full")
                self.assertIn("election times and capacity are assumed, not measured", answer)
                self.assertEqual("Unsealing by hand: 20 min after a crash" in answer, profile == "vault", answer)


if __name__ == "__main__":
    unittest.main()
