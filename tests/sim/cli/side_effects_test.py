"""What a fault does beside stopping brokers reaches the figures, in the solver and in simulated years."""
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

YEAR_S = 365.25 * 86400
SCENARIO = """apiVersion: nines/v1
kind: Scenario
metadata: {name: effects}
catalogs: {faults: none}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, type: m6i.2xlarge}
    programs: {zones: us-east-1/*, nodes: 3, type: m6i.2xlarge}
cluster: {profile: camunda-8.9, nodePool: brokers, brokers: 3, replication: 3, load: {processInstances: 20/s}}
simulation: {years: 1, replications: 40}
"""
METHODS = ("exact", "simulate")
STORE = ["cluster.load={rate: 10/s}", "cluster.state=1MiB"]


def components(more):
    return "cluster.components={optimize: off, " + more + "}"


def fault(what, length, per_year=50):
    return f"faults.it={{{what}, rate: {per_year}/year, duration: {length}}}"


class SideEffects(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.file = pathlib.Path(folder.name) / "s.yaml"
        self.file.write_text(SCENARIO)

    def figures(self, settings, method="exact", exit_codes=(0,)):
        words = [os.environ["NINES"], "run", str(self.file), "--method", method, "--format", "json", "--jobs", "1"]
        done = subprocess.run(words + [word for one in settings for word in ("--set", one)], capture_output=True, text=True)
        self.assertIn(done.returncode, exit_codes, done.stderr)
        return {name: metric["value"] for name, metric in json.loads(done.stdout)["metrics"].items()}

    def lost_s(self, metric, settings, method):
        """The seconds a year by which a share misses 100 %."""
        return (1 - self.figures(settings, method)[metric]) * YEAR_S

    def assert_near(self, found, expected):
        self.assertAlmostEqual(found, expected, delta=0.1 * expected)

    def test_the_demand_is_missed_while_too_few_storage_nodes_run(self):
        def figures(nodes, capacity):
            storage = f"secondaryStorage: {{nodePool: programs, replicas: {nodes}, capacity: {capacity}/s}}"
            crash = "faults.it={scope: component, components: [secondaryStorage], effect: stop, availability: 99%, duration: 1h}"
            return self.figures([components("connectors: off, " + storage), crash], "simulate", (0, 4))
        needed = 20 * 100 / figures(3, 100)["throughput.healthy"]
        tight = figures(3, 1.2 * needed)
        self.assert_near(1 - tight["demand_met"], 3 * 0.01)
        self.assert_near(tight["throughput.healthy"] - tight["throughput.long_run"], 3 * 0.01 * 24 / 3)
        overlapping = figures(5, 1.4 * needed)
        self.assert_near(1 - overlapping["demand_met"], 10 * 0.01 ** 2)
        ample = figures(3, 1.6 * needed)
        self.assertEqual(ample["demand_met"], ample["uptime.all"])

    def test_clients_stay_away_after_any_time_without_a_server(self):
        lockout = ["topology.clients=outside", fault("scope: region, effect: cut-clients", "400s")]
        slip = fault("scope: cluster, effect: stop", "400s")
        gateway = ["cluster.profile=camunda-8.7", components("connectors: off, gateway: {nodePool: programs, replicas: 1}"),
                   fault("scope: component, components: [gateway], effect: stop", "400s")]
        cases = [(["cluster.profile=nats-2.14", *STORE, *lockout], 900),
                 (["cluster.profile=nats-2.14", *STORE, *lockout, "cluster.client.maxReconnects=-1"], 0),
                 (["cluster.profile=etcd-3.6", *STORE, *lockout], 60),
                 (["cluster.profile=nats-2.14", *STORE, slip, "cluster.client.keepAlive=5min"], 900),
                 (["cluster.profile=nats-2.14", *STORE, slip, "cluster.client={keepAlive: 5min, maxReconnects: -1}"], 0),
                 (gateway, 60)]
        for settings, later_s in cases:
            for method in METHODS:
                with self.subTest(settings=settings, method=method):
                    self.assert_near(self.lost_s("requests.succeeded", settings, method) / 50, 400 + later_s)

    def test_the_clients_of_an_etcd_member_wait_for_its_snapshot_after_a_cut_link(self):
        def lost_s(state, length, method):
            settings = ["cluster.profile=etcd-3.6", "cluster.load={rate: 1000/s}", f"cluster.state={state}", "cluster.footprint.quota=8GiB",
                        fault("scope: zone-pair, effect: cut", length, 10)]
            return self.lost_s("requests.succeeded", settings, method)
        for method in METHODS:
            with self.subTest(method=method):
                self.assertGreater(lost_s("4GiB", "200s", method), 1.25 * lost_s("1MiB", "200s", method))
                self.assert_near(lost_s("4GiB", "14s", method), lost_s("1MiB", "14s", method))

    def stopped_s(self, cut_s, stop_at_s, state="4GiB"):
        """The longest time without a leader, if zones a and b are cut apart and then one of the three zones stops."""
        def of_zone(zone):
            script = [f"{{at: 5s, fault: cut, on: [us-east-1/a, us-east-1/b], for: {cut_s}s}}",
                      f"{{at: {stop_at_s}s, fault: stop, on: us-east-1/{zone}, for: 200s}}"]
            settings = ["cluster.partitions=1", f"cluster.state={state}", f"incidents.one={{length: 1200s, script: [{', '.join(script)}]}}"]
            words = [os.environ["NINES"], "incident", str(self.file), "--format", "json"]
            done = subprocess.run(words + [word for one in settings for word in ("--set", one)], capture_output=True, text=True, check=True)
            return max((row["length"] for row in json.loads(done.stdout)["outages"]["rows"]), default=0)
        return max(of_zone(zone) for zone in "ac")

    def test_a_quorum_waits_for_the_snapshot_of_a_follower_behind_a_cut_link(self):
        self.assertGreater(self.stopped_s(700, 710), 60)
        self.assertLess(self.stopped_s(700, 710, "1MiB"), 15)
        self.assertLess(self.stopped_s(700, 900), 15, "The snapshot has arrived.")
        self.assertLess(self.stopped_s(100, 110), 15, "The leader has kept its log.")

    def test_the_solver_does_not_leave_out_the_wait_for_such_snapshots(self):
        def run(state, cuts_per_year, method):
            settings = [f"cluster.state={state}", "topology.nodePools.brokers.disk={type: gp3, size: 1TiB}", "simulation.replications=200",
                        fault("scope: zone-pair, effect: cut", "30min", cuts_per_year),
                        "faults.crash={scope: broker, effect: stop, rate: 50/year, duration: 10min}"]
            words = [os.environ["NINES"], "run", str(self.file), "--method", method, "--format", "json", "--jobs", "1"]
            return subprocess.run(words + [word for one in settings for word in ("--set", one)], capture_output=True, text=True)

        def uptime(*how):
            return json.loads(run(*how).stdout)["metrics"]["uptime.all"]
        self.assertIn("a quorum often waits for a follower", run("8GiB", 100, "exact").stderr)
        self.assertEqual(uptime("8GiB", 100, "auto"), uptime("8GiB", 100, "simulate"))
        solved, simulated = uptime("4GiB", 10, "exact"), uptime("4GiB", 10, "simulate")
        self.assertLess(solved["low"], simulated["high"])
        self.assertGreater(solved["high"], simulated["low"])

    def test_a_cut_link_stops_the_exports_to_a_database(self):
        def settings(kind):
            return [components(f"connectors: off, secondaryStorage: {{kind: {kind}, runs: external}}"),
                    "topology.nodePools.brokers.disk={type: gp3, size: 32GiB}", fault("scope: zone-pair, effect: cut", "10days", 0.2)]
        for method in METHODS:
            with self.subTest(method=method):
                self.assertGreater(self.lost_s("uptime.all", settings("postgresql"), method), 86400)
                self.assertLess(self.lost_s("uptime.all", settings("elasticsearch"), method), 60)

    def test_a_database_is_down_for_a_component_that_is_wholly_cut_off_from_it(self):
        settings = [components("connectors: off, secondaryStorage: {kind: postgresql, runs: external, writer: {zone: us-east-1/a}}, "
                               "tasklist: {runs: process, nodePool: programs, replicas: 3}"),
                    "topology.nodePools.programs={zones: us-east-1/b, nodes: 3, type: m6i.2xlarge}",
                    fault("scope: zone-pair, effect: cut", "10min", 10)]
        for method in METHODS:
            with self.subTest(method=method):
                self.assert_near(self.lost_s("capability.work-on-user-tasks.uptime", settings, method), 10 * 600)

    def test_a_pod_without_room_elsewhere_waits_for_its_node(self):
        def lost_s(nodes, method):
            pool = f"topology.nodePools.programs={{zones: us-east-1/a, nodes: {nodes}, type: m6i.large}}"
            pods = components("connectors: {nodePool: programs, replicas: 1}, secondaryStorage: {nodePool: programs, replicas: 1}")
            return self.lost_s("capability.be-called.uptime", [pool, pods, fault("scope: node, effect: stop", "2h", 10)], method)
        for method in METHODS:
            with self.subTest(method=method):
                self.assert_near(lost_s(2, method) - lost_s(3, method), 10 * (7200 - 440))

    def test_pods_must_fit_in_their_own_region(self):
        def said(nodes):
            words = ["topology.regions=[{name: us-east-1, zones: [a, b, c]}, {name: us-east-2, zones: [a, b, c]}]",
                     f"topology.nodePools.programs={{zones: [us-east-1/*, us-east-2/*], nodes: {nodes}, type: m6i.large}}",
                     components("secondaryStorage: {runs: external}, connectors: {nodePool: programs, replicas: 5}")]
            call = [os.environ["NINES"], "run", str(self.file), *(word for one in words for word in ("--set", one))]
            return subprocess.run(call, capture_output=True, text=True).stdout
        self.assertIn("has room for connectors", " ".join(said(6).split()))
        self.assertNotIn("has room", " ".join(said(12).split()))

    def test_an_imported_index_without_a_replica_needs_all_storage_nodes(self):
        def figures(replicas):
            self.file.write_text(f"elasticsearch: {{enabled: true}}\norchestration: {{index: {{replicas: {replicas}}}}}\n")
            return self.figures([])["capability.monitor-in-operate.uptime"]
        self.assertGreater(1 - figures(0), 2 * (1 - figures(1)))

    def test_a_restore_of_vault_includes_its_unsealing(self):
        def restore_s(*settings):
            vault = ["cluster.profile=vault", *STORE, "operations.backup.every=1h", fault("scope: cluster, effect: replace", "1min", 1)]
            return self.figures([*vault, *settings])["rto.backup"]
        self.assertAlmostEqual(restore_s("cluster.start.unseal=20min") - restore_s("cluster.start.unseal=10min"), 600, delta=1)


if __name__ == "__main__":
    unittest.main()
