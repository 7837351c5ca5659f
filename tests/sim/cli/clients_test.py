"""Clients in `run`, `incident`, `explain` and `advise`: their way to the leader, their timers and their tokens."""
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
from samples import every, first  # noqa: E402

YEAR_S = 365.25 * 86400
CLUSTER = """apiVersion: nines/v1
kind: Scenario
metadata: {name: clients}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools: {nodes: {zones: us-east-1/*, nodes: 6, type: m6i.xlarge}}
cluster: {%s, state: 50MiB}
"""
CAMUNDA = "profile: camunda-8.9, brokers: 3, partitions: 3, replication: 3, load: {processInstances: 10/s}"
# Small capacities keep half of them quick to simulate.
PRODUCTS = {
    "camunda": "profile: camunda-8.9, brokers: 6, partitions: 6, replication: 3, resources: {cpu: 1}, load: {processInstances: %s/s}",
    "unpinned": "profile: camunda-8.9, brokers: 6, partitions: 6, replication: 3, spread: scheduler, resources: {cpu: 1}, "
                "load: {processInstances: %s/s}",
    "gateways": "profile: camunda-8.7, brokers: 3, partitions: 3, replication: 3, resources: {cpu: 1}, load: {processInstances: %s/s}, "
                "components: {gateway: {replicas: 3}, identityProvider: off, database: off}",
    "etcd": "profile: etcd-3.6, brokers: 3, replication: 3, service: {processing: 10ms}, load: {appends: %s/s}",
    "nats": "profile: nats-2.14, brokers: 3, partitions: 3, replication: 3, service: {processing: 10ms}, load: {appends: %s/s}, "
            "client: {keepAlive: {min: 40s, max: 3min}}",
    "rabbitmq": "profile: rabbitmq-4, brokers: 3, partitions: 3, replication: 3, service: {processing: 10ms}, load: {appends: %s/s}",
    "redpanda": "profile: redpanda-24, brokers: 3, partitions: 6, replication: 3, service: {processing: 10ms}, load: {appends: %s/s}",
}


class Clients(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def text(self, call, *settings, code=0):
        arguments = [os.environ["NINES"], *report_only(call.split()), *(word for setting in settings for word in ("--set", setting))]
        done = subprocess.run(arguments, cwd=self.folder, capture_output=True, text=True)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return " ".join((done.stderr if code == 3 else done.stdout).split())

    def figure(self, name, call, *settings):
        return json.loads(self.text(call + " --format json", *settings))["metrics"][name]["value"]

    def write(self, cluster):
        (self.folder / "c.yaml").write_text(CLUSTER % cluster)

    def lost_s(self, script, length_s, *settings):
        """The commands that fail in an incident, as seconds of its load."""
        incident = f"incidents={{it: {{length: {length_s}s, clients: {{spacing: spaced}}, script: [{script}]}}}}"
        answer = json.loads(self.text("incident c.yaml --format json", incident, *settings))
        return (1 - answer["requests"]["rows"][0]["succeeded"]) * length_s

    def test_run_and_incident_agree_on_the_failed_commands(self):
        length_s = 300
        faults = [(fault, on) for fault in ("stop", "pause", "cut") for on in ("broker-1", "us-east-1/b")] + [("cut", "[us-east-1/a, us-east-1/b]")]
        for place, (product, cluster) in enumerate(PRODUCTS.items()):
            self.write(cluster % 1)
            rate = round(self.figure("throughput.healthy", "run c.yaml --replications 1 --years 0.001") / 2)
            self.write(cluster % rate)
            # With one group, a cut between two zones depends on who leads, and an incident is only one history.
            own = faults[:-1] if product == "etcd" else faults
            for fault, on in every(7, own[place:] + own[:place]):
                with self.subTest(product=product, fault=fault, on=on):
                    script = f"{{at: 30s, fault: {fault}, on: {on}, for: 2min}}"
                    call = "run c.yaml --replications 20 --years 0.001 --format json"
                    metrics = json.loads(self.text(call, "catalogs.faults=none", f"script=[{script}]"))["metrics"]
                    in_run_s = (1 - (metrics["requests.succeeded"]["value"] or 1)) * 0.001 * YEAR_S
                    election_s = metrics["failover.mean"]["value"] or 1
                    in_incident_s = self.lost_s(script, length_s)
                    print(f"{product} at {rate}/s, {fault} of {on}: run {in_run_s:.1f} s, incident {in_incident_s:.1f} s, election {election_s:.1f} s")
                    self.assertAlmostEqual(in_run_s, in_incident_s, delta=max(0.1 * in_incident_s, election_s))

    def test_with_one_leader_run_gives_the_mean_of_the_incidents(self):
        cluster = "profile: kafka-kraft-4, brokers: 3, replication: 3, service: {processing: 10ms}, load: {appends: 42/s}"
        self.write(cluster)
        brokers, zones = ("broker-0", "broker-1", "broker-2"), ("us-east-1/a", "us-east-1/b", "us-east-1/c")
        for fault in ("stop", "pause", "cut"):
            for places in first(1, (zones, brokers) if fault == "cut" else (brokers, zones)):
                scripts = [f"{{at: 30s, fault: {fault}, on: {on}, for: 2min}}" for on in places]
                call = "run c.yaml --replications 5 --years 0.001 --format json"
                runs = [json.loads(self.text(call, "catalogs.faults=none", f"script=[{script}]"))["metrics"] for script in scripts]
                in_run_s = sum(1 - (run["requests.succeeded"]["value"] or 1) for run in runs) * 0.001 * YEAR_S
                election_s = max(run["failover.mean"]["value"] or 0 for run in runs)
                in_incident_s = sum(self.lost_s(script, 300) for script in scripts)
                self.assertAlmostEqual(in_run_s, in_incident_s, delta=max(0.1 * in_incident_s, election_s), msg=f"{fault} of {places}")

    def test_a_random_placement_raises_the_alarm_for_any_product(self):
        said = self.text("run camunda-six-brokers --method exact", "cluster.placement=random")
        self.assertIn("replicas are placed without regard to zones. Keep the replicas of each partition in different zones", said)

    def test_a_standalone_gateway_has_links_of_its_own(self):
        self.write(CAMUNDA + ", client: {keepAlive: 65s}, components: {gateway: {runs: process, replicas: 2}}")
        between_brokers = ", ".join(f"{{at: 10s, fault: cut, on: [broker-0, broker-{b}], for: 3min}}" for b in (1, 2))
        self.assertLess(self.lost_s(between_brokers, 240), 5)
        # Half of the clients use that gateway, and it sends a third of their commands to that broker.
        self.assertAlmostEqual(self.lost_s("{at: 10s, fault: cut, on: [gateway/0, broker-1], for: 3min}", 240), 180 / 6, delta=3)
        self.assertAlmostEqual(self.lost_s("{at: 10s, fault: cut, on: gateway/0, for: 3min}", 240), 65 / 2, delta=1)
        self.assertEqual(self.lost_s("{at: 10s, fault: pause, on: gateway/0, for: 10s}", 240), 0)
        wrong = "incidents={it: [{at: 10s, fault: cut, on: [gateway/0, broker-7], for: 1min}]}"
        self.assertIn("expected one from 'cluster/0' to 'cluster/2'", self.text("validate c.yaml", wrong, code=3))

    def test_tokens_expire_in_every_command(self):
        self.write(CAMUNDA + ", components: {identityProvider: {runs: external}}")
        script = "{at: 1min, fault: stop, on: identityProvider, for: 10min}"
        self.assertAlmostEqual(self.lost_s(script, 720), 600 - 150, delta=10)
        self.assertAlmostEqual(self.lost_s(script, 720, "cluster.client.tokenLifetime=1h"), 600 * 600 / 7200, delta=7)
        self.assertEqual(self.lost_s(script, 720, "cluster.client.tokenLifetime=off"), 0)
        faults = ("catalogs.faults=none", "faults.away={scope: external, effect: stop, rate: 50/year, duration: 10min}")
        for method in ("exact", "simulate"):
            for name in ("requests.succeeded", "capability.start-process-instance.uptime"):
                failed_s = (1 - self.figure(name, f"run c.yaml --method {method} --replications 100", *faults)) * YEAR_S
                self.assertAlmostEqual(failed_s / (50 * 450), 1, delta=0.05, msg=f"{name} by {method}")

    def test_more_pinned_brokers_let_no_more_requests_fail(self):
        three, six = (1 - self.figure("requests.succeeded", "run camunda-three-zones --method exact", f"cluster.brokers={brokers}",
                                      f"cluster.partitions={brokers}", f"topology.nodePools.brokers.nodes={brokers}") for brokers in (3, 6))
        self.assertLess(six, 1.1 * three)

    def test_requests_can_be_expected_and_swept(self):
        self.write(CAMUNDA)
        self.assertIn("Not met: requests.succeeded", self.text("run c.yaml --method exact", "expect=[requests.succeeded >= 99.999%]", code=4))
        table = self.text("sweep c.yaml --method exact --format csv", "sweep={axes: {cluster.client.keepAlive: [10s, 10min]}}")
        quick, slow = map(float, re.findall(r"requests\.succeeded,([\d.]+)", table))
        self.assertGreater(quick, slow)

    def test_explain_proposes_a_shorter_keep_alive(self):
        said = self.text("explain nats-three-zones")
        self.assertRegex(said, r"set PingInterval to 20 s in nats\.go\. This avoids \d+ % of the failed requests")

    def test_explain_names_tokens(self):
        self.assertRegex(self.text("explain camunda-separate-programs"), r"Best change make tokens valid for 1 h")

    def test_the_method_for_rare_events_knows_lost_quorums(self):
        self.text("run camunda-three-zones --method rare", "expect=[requests.succeeded >= 99.99%]", code=4)

    def test_no_advice_calls_one_zone_better_than_three(self):
        for call in first(1, ("--region frankfurt --load 20,000/day --tasks 10", "--profile redpanda-24 --region us-east-1 --load 5000/s",
                              "--profile nats-2.14 --region us-east-1 --load 5000/s", "--region westeurope --load 300/s --tasks 10 --retention 7days")):
            with self.subTest(call):
                said = self.text("advise --full " + call)
                self.assertNotRegex(said, r"Better\? Yes: [^.]*one zone")
                self.assertRegex(said, r"One zone\? [^?]*(adds [^?]* of downtime|(more|times as many) failed requests)")

    def test_replicas_on_two_nodes_are_assumed_to_stay_apart(self):
        self.write(CAMUNDA + ", nodePool: nodes, components: {connectors: {replicas: 2, nodePool: programs}}")
        for nodes in (2, 3):
            pool = f"topology.nodePools.programs={{zones: us-east-1/*, nodes: {nodes}, type: m6i.xlarge}}"
            for option in ("", "--full", "--format markdown"):
                self.assertEqual("on different nodes" in self.text(f"run c.yaml --method exact {option}", pool), nodes == 2, option)

    def test_a_separate_gateway_moves_in_every_release(self):
        for release in ("8.7", "8.9", "8.10"):
            self.write(CAMUNDA.replace("8.9", release) + ", components: {gateway: {runs: process, replicas: 1}, identityProvider: {runs: external}}")
            self.assertLess(self.figure("loss.zone.seconds", "run c.yaml --method exact"), 600, release)

    def test_a_program_in_one_of_two_regions_is_named(self):
        components = "cluster.components={secondaryStorage: {runs: external}, optimize: off, connectors: {replicas: %d}}"
        run = "run camunda-two-regions --method exact --full"
        text = self.text(run, components % 1, "operations.failover={}", "expect=[rto <= 1day]")
        self.assertIn("Region stops a region outage takes down outbound connectors and inbound connectors", text)
        self.assertIn("inbound connectors, whose services run in one region", text)
        self.assertNotIn("Region stops", self.text(run, components % 2, "operations.failover={}"))

    def test_an_advice_names_weak_functions_and_doubles_programs(self):
        small = "advise --region frankfurt --load 20,000/day --tasks 10 --write advice.yaml "
        self.assertRegex(self.text(small + "--storage rdbms --uptime 99.99%"), r"these functions do not: .*login 99\.9")
        self.assertNotIn("these functions do not", self.text(small + "--storage elasticsearch --uptime 99.9%"))
        self.assertEqual(re.findall(r"(\w+): .*replicas: 2", (self.folder / "advice.yaml").read_text()), ["managementProvider"])
        self.assertNotIn("connectors 99", self.text(small + "--storage rdbms --uptime 99.981% --helm v.yaml"))  # One replica stays below.
        self.assertRegex((self.folder / "advice.yaml").read_text(), r"connectors: .*replicas: 2")
        self.assertIn("descheduler", (self.folder / "v.yaml").read_text())


if __name__ == "__main__":
    unittest.main()
