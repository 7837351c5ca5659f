"""A design with an alarm never looks as good as without its problem. Each affected figure is worse or absent."""
import json
import os
import pathlib
import random
import re
import subprocess
import tempfile
import unittest

SOURCE = pathlib.Path(os.environ["NINES_SOURCE_DIR"])
CLUSTERS = {
    "etcd": "{profile: etcd-3.6, members: 3, load: {appends: 100/s}}",
    "camunda": "{profile: camunda-8.10, brokers: 3, partitions: 3, replication: 3, load: {processInstances: 5/s}}",
    "kafka": "{profile: kafka-4, brokers: 3, partitions: 3, replication: 3, load: {throughput: 50KB/s}}",
    "nats": "{profile: nats-2.15, brokers: 3, partitions: 3, replication: 3, load: {appends: 100/s}}",
    "rabbitmq": "{profile: rabbitmq-4, brokers: 3, partitions: 3, replication: 3, load: {appends: 100/s}}",
}
SCENARIO = """apiVersion: nines/v1
kind: Scenario
metadata: {name: law}
catalogs: {prices: aws}
topology:
  regions: [{name: eu-west-1, zones: [a, b, c]}]
  nodePools: {pool: {zones: eu-west-1/*, nodes: 6, type: m6i.2xlarge, disk: {type: gp3, size: 100Gi}}}
operations: {backup: {every: 1h}}
%s
"""
POOL = "topology.nodePools.pool."
PARTS = "cluster.components={secondaryStorage: {kind: elasticsearch, runs: process}, connectors: {replicas: 1}}"
OWN_CONTROLLERS = ["topology.nodePools.own={zones: eu-west-1/*, nodes: 3}", "cluster.nodePool=pool", "cluster.controllers={count: 3, nodePool: own}"]
TOPICS = "cluster.topics=[{name: orders, partitions: 2}, {name: __consumer_offsets, partitions: 1, replication: %d}]"
REQUESTS = ["requests.succeeded"]
OUTAGES = [*REQUESTS, "uptime.all", "downtime.minutes_per_year", "quorum_loss.per_year", "demand_met"]
SERVICE = [*OUTAGES, "rto", "loss.zone.seconds", "throughput.*", "latency.p99"]
UPTIME = ["uptime.all"]
FEATURES = ["capability.*.uptime"]
HIGHER_IS_BETTER = re.compile(r"uptime|requests.succeeded|demand_met|survives|throughput")

# For each subject or kind of alarm: the product, the settings of the sound design, the problem, and the affected figures.
PROBLEMS = {
    "groups": ("etcd", [], ["cluster.partitions=2"], SERVICE),
    "replicas": ("nats", [], ["cluster.brokers=6", "cluster.replication=6"], SERVICE),
    "learners": ("nats", [], ["cluster.brokers=4", "cluster.learners=1"], SERVICE),
    "witness": ("etcd", [], ["cluster.witness=1"], SERVICE),
    "clients": ("kafka", [], ["cluster.client.way=gateway"], SERVICE),
    "minimum_above_replicas": ("kafka", ["cluster.inSync.capsMinimum=false"], ["cluster.inSync.minReplicas=4"], SERVICE),
    "timers": ("etcd", [], ["cluster.raft.electionTimeout=200ms"], SERVICE),
    "cpu_request": ("etcd", [], ["cluster.resources={cpu: 2, requests: {cpu: 3}}"], SERVICE),
    "memory_request": ("etcd", [], ["cluster.resources={memory: 2Gi, requests: {memory: 3Gi}}"], SERVICE),
    "heap": ("camunda", [], ["cluster.resources={memory: 4Gi, heap: 5Gi}"], OUTAGES),
    "heap_of_connectors": ("camunda", [PARTS], ["cluster.components.connectors.resources={memory: 4Gi, heap: 5Gi}"], FEATURES),
    "disruption_budget": ("etcd", [], ["operations.maxUnavailable=2"], OUTAGES),
    "hard_disks": ("camunda", [], [POOL + "disk.type=hdd"], OUTAGES),
    "network_file_system": ("camunda", [], [POOL + "disk.type=nfs"], [*OUTAGES, "data_loss.per_year"]),
    "largest_disk": ("etcd", [], [POOL + "disk.size=100Ti"], SERVICE),
    "storage_volumes": ("camunda", [PARTS], ["cluster.components.secondaryStorage.persistent=false"], FEATURES),
    "disk": ("kafka", [], ["cluster.load={throughput: 10MB/s}"], SERVICE),
    "history": ("camunda", [PARTS], ["cluster.history={retention: 365days, disk: 10Gi}"], SERVICE),
    "backup_interval": ("etcd", ["operations.backup={every: 1h, takes: 1h}"], ["operations.backup={every: 5min, takes: 61min}"], ["rpo"]),
    "recovery_region": ("etcd", [], ["operations.recoveryRegion=eu-west-1"], ["rpo", "loss.region_destroyed.data"]),
    "disks_in_memory": ("etcd", [], [POOL + "disk.type=memory"], ["data_loss.per_year"]),
    "quota": ("etcd", [], ["cluster.state=6GiB"], SERVICE),
    "write_size": ("etcd", [], ["cluster.load={appends: 1/s, size: 4MiB}"], SERVICE),
    "memory": ("camunda", [], ["cluster.footprint.memoryPerReplica=20Gi"], OUTAGES),
    "pods": ("camunda", ["operations.platform=kubernetes"], ["cluster.resources={requests: {cpu: 12}}"], SERVICE),
    "probe": ("camunda", ["cluster.state=2GiB"], ["cluster.start.probe=2s"], SERVICE),
    "catch_up": ("etcd", ["cluster.profile=consul-1", "cluster.state=4GiB", "cluster.load={appends: 10/s}"], ["cluster.load={appends: 1000/s}"], SERVICE),
    "updates": ("etcd", ["operations.upgrades={every: 7days, pause: 4h}"], ["operations.upgrades.every=6h"], ["uptime.all"]),
    "requests": ("camunda", ["cluster.load={processInstances: 20/s}"], ["cluster.flowControl.requests.fixed=1"], [*REQUESTS, "demand_met"]),
    "machine_type": ("camunda", [], [POOL + "type=x9.huge"], [*REQUESTS, "demand_met", "throughput.*", "latency.*", "loss.zone.seconds"]),
    "too_small": ("camunda", [], ["cluster.load={processInstances: 2000/s}"], [*REQUESTS, "demand_met", "loss.zone.share"]),
    "often_overloaded": ("camunda", [POOL + "type=m6i.large"], ["cluster.load={processInstances: 170/s}"], [*REQUESTS, "demand_met"]),
    "unstable": ("etcd", ["cluster.load={appends: 1/s}"],
                 [POOL + "disk.fsync={lognormal: {median: 300ms, sigma: 0.9}}", "simulation={years: 0.001, replications: 2}"], UPTIME),
    "unpinned": ("camunda", ["cluster.brokers=6", "cluster.partitions=6"], ["cluster.spread=scheduler"], ["layout.survives_zone"]),
    "lifetime": ("camunda", ["operations.platform=kubernetes"], [POOL + "disk.lifetime=pod"], ["data_loss.per_year"]),
    "readiness": ("etcd", ["operations.upgrades={every: 7days}", "cluster.state=1GiB"], ["cluster.start={readyWhen: running}"], UPTIME),
    "one_replica": ("kafka", [], ["cluster.replication=1"], [*UPTIME, "data_loss.per_year"]),
    "minimum": ("kafka", [], ["cluster.inSync.minReplicas=3"], UPTIME),
    "two_racks": ("kafka", ["cluster.inSync.minReplicas=2"], [POOL + "zones=[eu-west-1/a, eu-west-1/b]"], ["layout.survives_zone", *UPTIME]),
    "no_racks": ("kafka", ["cluster.brokers=6", "cluster.partitions=24"], [POOL + "zones=[eu-west-1/a, eu-west-1/b]", "cluster.placement=random"],
                 ["layout.survives_zone"]),
    "controllers": ("kafka", OWN_CONTROLLERS, ["topology.nodePools.own.zones=eu-west-1/a"], ["layout.survives_zone"]),
    "short_session": ("kafka", [], ["cluster.inSync.session=3s"], OUTAGES),
    "request_timeout": ("kafka", [], ["cluster.client.keepAlive=500ms"], REQUESTS),
    "offsets": ("kafka", [TOPICS % 3], [TOPICS % 1], ["capability.consume.uptime"]),
    "buffers": ("kafka", ["topology.distances=[{between: [eu-west-1/a, eu-west-1/b], rtt: 30ms}]", "cluster.load={throughput: 1MB/s}",
                          "cluster.footprint.retention=1h", "cluster.inSync={receiveBuffer: 0, sendBuffer: 0}"],
                ["cluster.inSync={receiveBuffer: 64KiB, sendBuffer: 100KiB}"], ["throughput.healthy"]),
}
# Two problems of Kafka's timers have the same subject.
SUBJECTS = {"short_session": "timers"}
# These kinds say nothing against the figures of the design as it is described.
WITHOUT_EFFECT = {
    "unsupported": "It states the vendor's policy.",
    "conditional": "An assumed input decides whether there is a problem.",
    "warning": "It repeats a warning about the scenario.",
    "methods_disagree": "It is about the run, which then shows the simulated figures.",
    "interrupted": "It is about the run, whose intervals are then wider.",
    "broken": "It is about the run, which ends with an error.",
    "unsolved": "It is about the run, which then has no figures or wide intervals.",
}


def is_worse_or_absent(name, metric, sound):
    if metric["value"] is None:  # A bound must lie on the bad side of the sound figure.
        bound = metric["high" if HIGHER_IS_BETTER.search(name) else "low"]
        return metric["origin"] == "withheld" or (bound is not None and is_worse_or_absent(name, {"value": bound}, sound))
    return metric["value"] < sound["value"] if HIGHER_IS_BETTER.search(name) else metric["value"] > sound["value"]


class AlarmLaw(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def nines(self, *words):
        return subprocess.run([os.environ["NINES"], *words], cwd=self.folder, capture_output=True, text=True)

    def write(self, product):
        (self.folder / "law.yaml").write_text(SCENARIO % (f"cluster: {CLUSTERS[product]}" if product in CLUSTERS else product))

    def answer(self, product, settings, method=("--method", "auto")):
        self.write(product)
        done = self.nines("run", "law.yaml", "--format=json", *method, *(f"--set={setting}" for setting in settings))
        self.assertIn(done.returncode, (0, 4), done.stderr)
        return json.loads(done.stdout)

    def test_each_kind_of_alarm_has_a_case(self):
        kinds = set(re.findall(r"^    (\w+), +//", (SOURCE / "analysis/stats/detail/alarm.hpp").read_text(), re.M))
        self.assertGreater(len(kinds), 10)
        self.assertEqual(kinds - set(PROBLEMS) - set(WITHOUT_EFFECT), {"cannot_work", "self_defeating"})  # These have a case for each subject.

    def test_each_setting_that_defeats_replication_has_a_case(self):
        files = ("kafka/self_defeating.cpp", "kafka/self_defeating.hpp", "pod_alarms.cpp")
        text = "".join((SOURCE / "sim/run/figures" / name).read_text() for name in files)
        subjects = set(re.findall(r'(?:SelfDefeat\{|add\(|_subject = )"(\w+)"', text))
        self.assertGreater(len(subjects), 10)
        self.assertEqual(subjects - set(PROBLEMS), set())

    def test_each_obstacle_has_a_case(self):
        table = (SOURCE / "scenarios/reader/translate/cannot_work.cpp").read_text()
        rejections = (SOURCE / "scenarios/reader/schema/product_rules.cpp").read_text()
        subjects = set(re.findall(r'\{"(\w+)", Harm::', table)) | set(re.findall(r'all\.push_back\(\{"(\w+)"', rejections))
        self.assertGreater(len(subjects), 25)
        self.assertEqual(subjects - set(PROBLEMS), set())

    def test_each_affected_figure_is_worse_or_absent(self):
        sound_answers = {}
        for subject, (product, settings, problem, affected) in PROBLEMS.items():
            with self.subTest(subject):
                key = (product, *settings)
                sound = sound_answers[key] = sound_answers.get(key) or self.answer(product, settings)
                self.assertEqual(sound["design_verdict"]["kind"], "met", sound["alarms"])
                broken = self.answer(product, settings + problem)
                self.assertIn(SUBJECTS.get(subject, subject), [word for alarm in broken["alarms"] for word in (alarm["kind"], *alarm.get("subjects", []))])
                for pattern in affected:
                    names = [name for name in sound["metrics"] if pathlib.PurePath(name).match(pattern)]
                    self.assertTrue(names, pattern)
                    for name in names:
                        self.assertTrue(is_worse_or_absent(name, broken["metrics"][name], sound["metrics"][name]), (name, broken["metrics"][name]))

    def test_a_withheld_figure_fails_its_expectation_with_each_method_and_in_each_output(self):
        settings = ["cluster.state=6GiB", "expect=[uptime.all >= 1%, cost.month >= 1 USD]"]
        for method in (["--method", "exact"], ["--replications", "3"]):
            answer = self.answer("etcd", settings, [*method, "-o", "run.h5", "-o", "run.txt"])
            self.assertEqual([line["verdict"] for line in answer["expect"]], ["failed", "passed"])
            metric = answer["metrics"]["uptime.all"]
            self.assertEqual([metric[key] for key in ("value", "low", "high", "origin")], [None, None, None, "withheld"])
            self.assertIn("exceeds the quota", metric["method"])
            self.assertEqual(self.nines("report", "run.h5", "-o", "page.html").returncode, 0)
            self.assertIn("not known, because the state exceeds the quota", (self.folder / "page.html").read_text())
            self.assertRegex((self.folder / "run.txt").read_text(), r"Availability +not known, because the state exceeds the quota")

    def test_explain_repairs_a_design_without_figures_and_promises_no_savings(self):
        self.write("etcd")
        text = self.nines("explain", "law.yaml", "--set=cluster.state=6GiB").stdout
        self.assertRegex(text, r"Availability +not known, because the state exceeds the quota")
        self.assertRegex(text, "Repair +set footprint quota")
        self.assertNotIn("saves", text)

    def test_the_gate_passes_a_repair_and_fails_its_reverse(self):
        self.write("etcd")
        (self.folder / "broken.yaml").write_text((self.folder / "law.yaml").read_text().replace("members: 3", "members: 3, state: 3GiB"))
        for files, code in ((["broken.yaml", "law.yaml"], 0), (["law.yaml", "broken.yaml"], 5)):
            done = self.nines("compare", *files, "--policy=safety")
            self.assertEqual(done.returncode, code, done.stdout)

    def test_a_sweep_withholds_only_the_figures_of_the_broken_design(self):
        self.write("etcd")
        for method in (["--method", "exact"], ["--method", "simulate", "--replications", "30"]):
            done = self.nines("sweep", "law.yaml", "--vary", "cluster.state=1GiB,6GiB", "--format=jsonl", *method)
            sound, broken = (json.loads(line)["metrics"]["uptime.all"] for line in done.stdout.splitlines())
            self.assertGreater(sound["value"], 0.99)
            self.assertIsNone(broken["value"])

    def test_the_problem_of_one_cluster_leaves_the_others_alone(self):
        etcd = CLUSTERS["etcd"]
        metrics = self.answer(f"clusters: {{a: {etcd}, b: {etcd}}}", ["clusters.b.state=6GiB"])["metrics"]
        self.assertGreater(metrics["a.uptime.all"]["value"], 0.99)
        self.assertIsNone(metrics["b.uptime.all"]["value"])
        self.assertIsNone(metrics["capability.reach-every-cluster.uptime"]["value"])

    def test_a_design_on_an_unknown_machine_does_not_come_closest(self):
        self.write("camunda")
        terms = ["--load=2000/s", "--set=expect=[uptime.all >= 99%]", "--method=exact"]
        for machines in ("m6i.large,m6i.lrage", "m6i.lrage,m6i.large"):
            text = " ".join(self.nines("sweep", "law.yaml", "--vary", "machine=" + machines, *terms).stdout.split())
            self.assertIn("The closest is 'machine m6i.large'", text)

    def test_a_sweep_measures_no_step_to_a_design_that_cannot_work(self):
        done = self.nines("sweep", "camunda-three-zones", "--vary", "load=50/s,500/s", "--vary", "zones=1,3", "--method=exact")
        self.assertIn("With load 500/s instead of 50/s, the design is ruled out", " ".join(done.stdout.split()))

    def test_a_batch_fills_the_column_of_another_scenarios_requirement(self):
        self.write("camunda")
        text = (self.folder / "law.yaml").read_text()
        (self.folder / "strict.yaml").write_text(text.replace("m6i.2xlarge", "m6i.large") + "expect: [throughput.zone_lost >= 1/s]\n")
        board = json.loads(self.nines("run", "law.yaml", "strict.yaml", "--method=exact", "--format=json").stdout)["board"]
        column = [column["metric"] for column in board["columns"]].index("throughput.zone_lost")
        self.assertGreater(board["rows"][0]["cells"][column]["value"], board["rows"][1]["cells"][column]["value"])

    def test_a_scenario_in_utf_16_gives_the_same_figures(self):
        expected = self.answer("etcd", [], ["--method=exact"])["metrics"]
        for encoding in ("utf-16-le", "utf-16-be"):
            (self.folder / "wide.yaml").write_bytes(("\ufeff" + (self.folder / "law.yaml").read_text()).encode(encoding))
            self.assertEqual(json.loads(self.nines("run", "wide.yaml", "--method=exact", "--format=json").stdout)["metrics"], expected)

    def test_an_unknown_machine_type_never_wins_and_is_never_written(self):
        self.write("camunda")
        expect = "--set=expect=[uptime.all >= 99%]"
        done = self.nines("sweep", "law.yaml", "--vary", "machine=m6i.lrage,m6i.2xlarge", expect, "--write", "best.yaml")
        self.assertIn("did you mean 'm6i.large'?", " ".join(done.stdout.split()))
        self.assertIn("type: m6i.2xlarge", (self.folder / "best.yaml").read_text())
        (self.folder / "typo.yaml").write_text((self.folder / "law.yaml").read_text().replace("m6i.2xlarge", "m6i.lrage"))
        for words, code in ((["sweep", "--vary", "brokers=3,6", expect, "--write", "none.yaml"], 4), (["advise", "--write", "none.yaml"], 3),
                            (["incident"], 3), (["validate"], 4)):
            self.assertEqual(self.nines(words[0], "typo.yaml", *words[1:]).returncode, code, words)
        self.assertFalse((self.folder / "none.yaml").exists())

    def test_a_page_shows_no_incident_on_an_unknown_machine(self):
        self.write("camunda")
        for machine, has_film in (("m6i.2xlarge", True), ("m6i.lrage", False)):
            self.nines("run", "law.yaml", "--method=exact", f"--set={POOL}type={machine}", "-o", "page.html")
            self.assertEqual('"incident":{' in (self.folder / "page.html").read_text(), has_film, machine)

    def test_explain_shows_no_part_of_a_withheld_figure(self):
        self.write("camunda")
        parts = ("Quorum losses cause", "Downtime by failure mode", "Fussell-Vesely", "Sensitivity:", "Latency")
        sound, broken = (self.nines("explain", "law.yaml", "--full", "--set=cluster.state=2GiB", *more).stdout
                         for more in ((), ["--set=cluster.start.probe=2s"]))
        self.assertEqual([part for part in parts if part in sound], list(parts))
        self.assertEqual([part for part in parts if part in broken], [])

    def test_run_solves_a_design_whose_simulation_would_be_too_short(self):
        quiet = "cluster: {profile: cockroachdb, brokers: 3, partitions: 3, replication: 3, load: {appends: 0.2/s}}"
        usual, solved = (self.answer(quiet, [], method) for method in ((), ("--method", "auto")))
        self.assertEqual(usual["metrics"]["uptime.all"], solved["metrics"]["uptime.all"])
        self.assertNotIn("unsolved", [alarm["kind"] for alarm in usual["alarms"]])

    def test_no_more_requests_succeed_than_a_cluster_sustains(self):
        dice = random.Random(1)
        for product, unit in (("camunda", "processInstances"), ("etcd", "appends"), ("nats", "appends"), ("rabbitmq", "appends")):
            roomy = [POOL + "disk.size=15Ti"]
            load = round(self.answer(product, roomy)["metrics"]["throughput.healthy"]["value"] * dice.uniform(1.1, 3))
            metrics = self.answer(product, [*roomy, f"cluster.load={{{unit}: {load}/s}}"])["metrics"]
            served = metrics["requests.succeeded"]
            self.assertEqual((served["value"], served["low"]), (None, None), product)
            # If the load also overflows the disks, both figures are withheld.
            self.assertLessEqual(served["high"] or 0, (metrics["throughput.healthy"]["value"] or 0) / load + 1e-12, product)

    def test_the_rate_of_data_loss_counts_each_loss_in_the_table_of_failures(self):
        for method in (["--method", "exact"], ["--replications", "30"]):
            answer = self.answer("rabbitmq", ["operations.standby={kind: hot, movesAfter: 10min}"], method)
            metrics = {name: metric["value"] for name, metric in answer["metrics"].items()}
            self.assertGreater(metrics["loss.region.data"], 0)
            self.assertGreater(metrics["data_loss.per_year"], metrics["loss.region.per_year"])
            self.assertNotIn("methods_disagree", [alarm["kind"] for alarm in answer["alarms"]])

    def test_a_standby_in_the_own_region_is_lost_with_it(self):
        for standby in ("{kind: warm}", "{kind: hot, movesAfter: 10min}"):
            metrics = self.answer("rabbitmq", [f"operations.standby={standby}", "operations.recoveryRegion=eu-west-1"])["metrics"]
            self.assertEqual(metrics["rpo"]["detail"], "all data are lost")

    def test_an_eviction_loses_the_data_that_lives_on_the_node(self):
        def losses(*settings):
            return self.answer("etcd", [POOL + "zones=eu-west-1/a", "costs.purchase=spot", *settings])["metrics"]["data_loss.per_year"]["value"]

        self.assertAlmostEqual(losses(POOL + "disk.lifetime=node"), 1.2, delta=0.1)
        self.assertLess(losses(), 0.1)

    def test_spare_nodes_cost_as_much_as_other_nodes(self):
        def compute(*settings):
            return self.answer("etcd", ["operations.platform=kubernetes", *settings])["metrics"]["cost.compute"]["value"]

        self.assertAlmostEqual(compute("operations.nodeReplacement={spareNodes: 2}"), compute(POOL + "nodes=12"), places=2)

    def test_the_solver_refuses_updates_that_wipe_the_pods(self):
        self.write("etcd")
        wiping = ["operations.platform=kubernetes", "operations.upgrades={every: 7days}", POOL + "disk.lifetime=pod"]
        done = self.nines("run", "law.yaml", "--method=exact", *(f"--set={setting}" for setting in wiping))
        self.assertEqual((done.returncode, done.stdout), (3, ""))
        self.assertIn("simulate instead", done.stderr)


if __name__ == "__main__":
    unittest.main()
