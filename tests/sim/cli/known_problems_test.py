"""The figures include what the program knows about a design, also where no alarm is raised."""
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

THREE_ZONES = """topology:
  regions: [{name: eu-west-1, zones: [a, b, c]}]
  nodePools: {pool: {zones: eu-west-1/*, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}}
"""
ETCD = THREE_ZONES + "cluster: {profile: etcd-3.6, members: 3, load: {appends: 100/s}}\n"
CAMUNDA = THREE_ZONES + "cluster: {profile: camunda-8.9, brokers: 3, partitions: 3, replication: 3, load: {processInstances: 5/s}}\n"
CRASHES = "catalogs: {faults: none}\nfaults: {crash: {scope: broker, effect: stop, rate: 1/year, duration: 1min}}\n"
EXACT = "--method=exact"


class KnownProblems(unittest.TestCase):
    def nines(self, command, scenario, *words):
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, "design.yaml")
            path.write_text("apiVersion: nines/v1\nkind: Scenario\nmetadata: {name: design}\n" + scenario)
            words = [word if word.startswith("-") else f"--set={word}" for word in words]
            done = subprocess.run([os.environ["NINES"], command, path, "--format=json", *words], capture_output=True, text=True)
        self.assertIn(done.returncode, (0, 4, 7), done.stderr)
        return json.loads(done.stdout)

    def metrics(self, scenario, *words):
        return self.nines("run", scenario, *words)["metrics"]

    def outcome(self, scenario, *words):
        return self.nines("incident", scenario, *words)["outcome"]["rows"][0]

    def test_an_eviction_can_take_the_spot_machines_of_all_zones_and_pools(self):
        pools = ", ".join(f"{zone}: {{zones: eu-west-1/{zone}, nodes: 1}}" for zone in "abc")
        apart = [f"topology.nodePools={{{pools}}}", "cluster.nodePool=[a, b, c]"]
        for settings, losses in ((["costs.purchase=spot"], 3), ([*apart, "costs.purchase=spot"], 3), ([*apart, "costs.pools.a.purchase=spot"], 0)):
            lost = self.metrics(ETCD + "catalogs: {faults: none}\nfaults: {eviction: {}}\n", EXACT, *settings)["quorum_loss.cluster.per_year"]
            self.assertAlmostEqual(lost["value"], losses * 1.2 * 0.1, delta=0.005, msg=settings)

    def test_the_elections_of_clusters_add_up_unless_one_fault_causes_them(self):
        cluster = "{profile: camunda-8.9, brokers: 3, partitions: 3, replication: 3, load: none}"
        scenario = f"{THREE_ZONES}clusters: {{a: {cluster}, b: {cluster}, c: {cluster}}}\n{CRASHES}"
        for scope, times in (("broker", 3), ("zone", 1)):
            metrics = self.metrics(scenario, EXACT, f"faults.crash.scope={scope}")
            every = metrics["capability.reach-every-cluster.uptime"]
            self.assertAlmostEqual((1 - every["value"]) / (1 - metrics["a.uptime.all"]["value"]), times, delta=0.2)
            self.assertEqual(every["detail"], "crash 100 %")

    def test_widely_scattered_replicas_get_a_bound_or_a_simulation(self):
        scenario = ETCD.replace("nodes: 3", "nodes: 30").replace("etcd-3.6, members: 3", "tikv, brokers: 30, partitions: 90, replication: 3") + CRASHES
        settings = ["cluster.placement=random", "cluster.load=none", "faults.crash.rate=4/year", "faults.crash.duration=10h"]
        solved = self.metrics(scenario, EXACT, "--relative-error=50%", *settings)
        simulated = self.metrics(scenario, "--method=auto", "--replications=10", *settings)
        for name in ("quorum_loss.cluster.per_year", "downtime.minutes_per_year"):
            self.assertIsNone(solved[name]["value"], name)
            self.assertEqual(simulated[name]["origin"], "simulated", name)
            self.assertLess(solved[name]["low"], simulated[name]["value"], name)

    def test_a_figure_that_calls_itself_a_bound_has_no_value(self):
        waits = "faults.zone-outage.repair={crews: 1}"
        metrics = self.metrics(ETCD, "--replications=3", waits, "topology.nodePools.pool.zones=eu-west-1/a",
                               "operations.backup={every: 1h, place: same-region}")
        bounds = {name: metric["value"] for name, metric in metrics.items() if metric["method"].startswith(("lower bound", "only a bound"))}
        self.assertIn("loss.zone.seconds", bounds)
        self.assertEqual(set(bounds.values()), {None})
        self.assertIsNone(metrics["rpo.backup.max"]["value"])

    def test_a_time_limit_that_is_too_short_for_a_simulation_gets_the_analytical_figures(self):
        metrics = self.metrics(CAMUNDA, "--max-time=20s", "--years=200", "faults.broker-crash.rate=3000/year", "faults.broker-crash.duration=1min")
        self.assertGreater(metrics["uptime.all"]["value"], 0.9)
        self.assertIn("single faults", metrics["uptime.all"]["method"])

    def test_the_solver_says_how_often_the_load_is_sustained(self):
        settings = ["topology.nodePools.pool={zones: eu-west-1/*, nodes: 6, type: m6i.large}", "cluster.brokers=6", "cluster.partitions=6",
                    "cluster.replication=5", "cluster.load={processInstances: 60/s, tasksPerInstance: 5}"]
        metrics = self.metrics(CAMUNDA, "--method=auto", *settings)
        self.assertLessEqual(metrics["demand_met"]["value"], metrics["uptime.all"]["value"])

    def test_a_scripted_slow_disk_fails_as_many_requests_as_a_random_one(self):
        def failed(*settings):
            metrics = self.metrics(CAMUNDA + CRASHES, "--replications=3", "cluster.load={processInstances: 60/s}", *settings)
            return 1 - metrics["requests.succeeded"]["value"]

        scripted = failed("script=[{at: 1day, fault: slow-disk, on: broker-0, for: 3days, extraDelay: 300ms}]")
        drawn = failed("faults.slow={scope: broker, effect: slow-disk, extraDelay: 300ms, rate: 1/year, duration: 1day}")
        self.assertGreater(scripted, 100 * failed())
        self.assertAlmostEqual(scripted / drawn, 1, delta=0.05)

    def test_indices_without_a_replica_need_every_node_of_the_storage(self):
        def down(replicas):
            storage = ["cluster.components={secondaryStorage: {replicas: 3}}",
                       f"costs.secondaryStorage={{disk: {{type: gp3, size: 1Ti}}, replicas: {replicas}}}"]
            metrics = self.metrics(CAMUNDA + CRASHES, EXACT, "faults.crash={scope: node, effect: stop, rate: 1/year, duration: 1h}", *storage)
            return max(1 - metric["value"] for name, metric in metrics.items() if name.startswith("capability."))

        self.assertGreater(down(0), 2.9 / 8766)
        self.assertLess(down(1), 1 / 8766)

    def test_on_ecs_the_data_stay_on_their_machine(self):
        def losses(*settings):
            return self.metrics(ETCD, "--method=auto", "faults.node-replacement.rate=20/year", *settings)["data_loss.per_year"]["value"]

        self.assertEqual(losses("operations.platform=ecs"), losses("operations.platform=ecs", "topology.nodePools.pool.disk.lifetime=node"))
        self.assertGreater(losses("operations.platform=ecs"), losses("operations.platform=ecs", "topology.nodePools.pool.disk.lifetime=volume"))

    def test_etcd_waits_for_its_disk_whatever_makes_it_slow(self):
        def completed(fsync_ms, extra_ms):
            script = ", ".join(f"{{at: 0s, fault: slow-disk, on: broker-{b}, for: 2min, extraDelay: {extra_ms}ms}}" for b in range(3))
            incident = f"incidents: {{slow: {{length: 1min, load: {{closed: 4}}, script: [{script}]}}}}\n"
            return self.outcome(ETCD + incident, f"topology.nodePools.pool.disk.fsync={fsync_ms}ms")["completed"]

        for total_ms in (40, 200):
            self.assertAlmostEqual(completed(total_ms - 1, 1) / completed(1, total_ms - 1), 1, delta=0.05)

    def test_no_write_succeeds_in_an_incident_of_a_cluster_that_accepts_none(self):
        for setting in ("cluster.state=6GiB", "cluster.load={appends: 1/s, size: 4MiB}"):
            self.assertEqual(self.outcome(ETCD, "--fault=broker-crash", "--for=10s", "--length=2min", setting)["completed"], 0, setting)

    def test_operators_recover_from_a_removed_server_that_kept_its_disk(self):
        script = ["{at: 1min, fault: cut, on: broker-2, for: 210s}", *(f"{{at: 4min, fault: replace, on: broker-{b}, for: 1min}}" for b in (0, 1))]
        scenario = THREE_ZONES + f"""cluster: {{profile: consul-1, brokers: 3, replication: 3, state: 10MiB, load: {{appends: 20/s}}}}
operations: {{lastReplica: {{detection: 1min, decision: 1min, force: 1min}}}}
incidents: {{two-disks: {{length: 15min, script: [{", ".join(script)}]}}}}
"""
        removed, kept = ([line for line in self.nines("incident", scenario, *settings)["answer"] if line.startswith("Data loss")]
                         for settings in ([], ["cluster.selfHealing=off"]))
        self.assertRegex(removed[0], r"Data loss: [34],\d+ acknowledged records")
        self.assertEqual(removed[0][:15], kept[0][:15])


if __name__ == "__main__":
    unittest.main()
