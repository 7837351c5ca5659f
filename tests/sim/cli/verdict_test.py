"""One verdict in every command, and backups and restores that follow from sizes."""
import json
import os
import pathlib
import re
import subprocess
import tempfile
import unittest

COLD = """apiVersion: nines/v1
kind: Scenario
metadata: {name: shop}
catalogs: {prices: aws}
topology:
  regions: [{name: eu-central-1, zones: [a, b, c]}]
  nodePools:
    brokers: {zones: eu-central-1/*, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 128Gi}}
    storage: {zones: eu-central-1/*, nodes: 3, type: r6i.xlarge, disk: {type: gp3, size: 900Gi}}
cluster:
  profile: camunda-8.9
  nodePool: brokers
  brokers: 3
  replication: 3
  load: {processInstances: "300,000/day", busyHours: 8, tasksPerInstance: 10}
  components: {secondaryStorage: {kind: elasticsearch, runs: process, replicas: 3, nodePool: storage}, optimize: off}
  history: {retention: 30days}
operations: {platform: kubernetes, backup: {every: 10min}, standby: {}, recoveryRegion: eu-west-3}
expect: [uptime.all >= 99.9%, rto <= 1h, rpo <= 15min]
"""
TWO_REGIONS = """apiVersion: nines/v1
kind: Scenario
metadata: {name: shop}
catalogs: {prices: aws}
topology:
  regions: [{name: eu-central-1, zones: [a, b]}, {name: eu-west-3, zones: [a, b]}]
  nodePools: {brokers: {zones: "*/*", nodes: 4, type: m6i.4xlarge, disk: {type: gp3, size: 2Ti}}}
cluster: {profile: camunda-8.9, brokers: 4, partitions: 4, replication: 4, load: {processInstances: 625/min}}
operations: {platform: kubernetes, backup: {every: 24h}, failover: {}}
costs: {secondaryStorage: {nodes: 3, type: r6i.xlarge, disk: {type: gp3, size: 900Gi}}}
expect: [uptime.all >= 99.9%, rto <= 1h, rpo <= 15min]
"""
SCHEDULE = """orchestration:
  data: {secondaryStorage: {type: %s}}
  env:
    - {name: CAMUNDA_DATA_PRIMARYSTORAGE_BACKUP_STORE, value: S3}
    - {name: CAMUNDA_DATA_PRIMARYSTORAGE_BACKUP_SCHEDULE, value: PT1H}
"""
MACHINE = "{vm: {cores: 4, memory: 16GiB, price: 120 EUR}}"
WARM = "operations.standby.kind=warm"


class Verdicts(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        for name, text in {"cold": COLD, "warm": COLD.replace("standby: {}", "standby: {kind: warm}"), "two": TWO_REGIONS}.items():
            (self.folder / f"{name}.yaml").write_text(text)

    def nines(self, call, *settings, more=(), codes=(0, 4)):
        words = [os.environ["NINES"], *call.split(), *more, *(word for setting in settings for word in ("--set", setting))]
        done = subprocess.run(words, cwd=self.folder, capture_output=True, text=True, check=False)
        self.assertIn(done.returncode, codes, done.stdout + done.stderr)
        return done

    def text(self, call, *settings, **options):
        return " ".join(self.nines(call, *settings, **options).stdout.split())

    def data(self, call, *settings, **options):
        return json.loads(self.nines(call + " --format json", *settings, **options).stdout)

    def solved(self, file, *settings):
        return self.data(f"run {file} --method exact", *settings)

    def test_all_commands_give_one_verdict(self):
        for kind, settings in {"missed": (), "met": (WARM,), "unsupported": ("operations.standby.kind=hot",),
                               "cannot_work": (WARM, "topology.nodePools.storage.disk.size=20Gi")}.items():
            with self.subTest(kind):
                verdict = self.solved("cold.yaml", *settings)["design_verdict"]
                self.assertEqual(verdict["kind"], kind)
                self.assertEqual(self.data("validate cold.yaml", *settings)[0]["design_verdict"].removesuffix("_so_far"), kind)
                for call, more in (("explain cold.yaml", ()), ("compare cold.yaml two.yaml --method exact", ()),
                                   ("sweep cold.yaml --method exact", ("sweep.axes={cluster.partitions: [1]}",))):
                    if call.startswith("compare") and settings:
                        continue  # The settings would change both designs.
                    other = self.data(call, *settings, *more)["evaluations"][0]["design_verdict"]
                    self.assertEqual(other["kind"], kind, call)

    def test_explain_begins_with_the_miss_and_its_remedy_works(self):
        self.assertRegex(self.text("explain cold.yaml"),
                         r"^shop: [^!]*! Not met: rto <= 1h .* Remedy keep a warm standby .* Setting operations.standby.kind: warm Avail")
        stale = ("operations.backup.every=24h",)
        remedy = [f"{row['path']}={row['value']}" for row in self.data("explain cold.yaml", *stale)["remedy"]["rows"]]
        self.assertEqual(len(remedy), 2)
        self.assertEqual(self.solved("cold.yaml", *stale, *remedy)["design_verdict"]["kind"], "met")

    def test_explain_writes_only_changes_that_were_judged_together(self):
        text = self.text("explain etcd-three-zones")
        self.assertRegex(text, r"Best change back up the data to another region every day.*saves 1\d min of downtime a year")
        self.assertEqual(text.count("Setting"), 2)

    def test_the_terminal_and_the_paper_recommend_the_same_design(self):
        text = self.text("compare cold.yaml warm.yaml two.yaml --method exact --full -o c.html", more=("--title", "Our plan", "--author", "Ada"))
        self.assertRegex(text, r"Recommended: warm\.yaml, for .* 'cold\.yaml', costs \S+ USD less per month, but is ruled out")
        self.assertRegex(text, "Worth it.* no: it is ruled")
        self.assertIn("the cheapest. However, it is less safe than two.yaml. If a region is destroyed, up to 11 min of data is lost, whereas", text)
        page = (self.folder / "c.html").read_text()
        for words in ("Recommended: warm.yaml, for", "3 zones, warm standby (warm.yaml)", "Camunda 8.9", "Region eu-west-3", "Our plan", "Ada"):
            self.assertIn(words, page)

    def test_a_restore_grows_with_the_history_and_shrinks_with_nodes(self):
        def rto(*settings):
            return self.solved("cold.yaml", *settings)["metrics"]["rto"]["value"]

        small, large = rto("cluster.history.size=90GiB"), rto("cluster.history.size=900GiB")
        self.assertAlmostEqual(large - small, 810 * 1024 / 3 / 40, delta=60)  # Three nodes restore 40 MiB/s each.
        more = rto("cluster.history.size=900GiB", "topology.nodePools.storage.nodes=6", "cluster.components.secondaryStorage.replicas=6")
        self.assertAlmostEqual(large - more, 900 * 1024 / 6 / 40, delta=60)

    def test_an_interval_that_a_backup_cannot_keep_cannot_work(self):
        alarms = self.solved("warm.yaml", "cluster.state=60GiB", "operations.backup.every=4min")["alarms"]
        self.assertTrue(any(one["kind"] == "cannot_work" and "A backup takes" in one["text"] for one in alarms), alarms)

    def test_two_regions_need_their_backup_against_deletions(self):
        self.assertRegex(self.text("run two.yaml --method exact --full"),
                         r"RPO 0 if a region is destroyed\. If a .* has a temporary outage, .* up to 40 h of data lost")
        self.assertRegex(self.text("run two.yaml --method exact", "operations={platform: kubernetes, failover: {}}"), "data deleted [^|]*? all, no backup")

    def test_a_network_volume_survives_its_machine(self):
        def losses(disk):
            return self.solved("camunda-single-node", f"topology.nodePools.brokers.disk.type={disk}")["metrics"]["data_loss.per_year"]["value"]

        self.assertLess(10 * losses("gp3"), losses("local-nvme"))

    def test_the_limits_of_a_release_hold_in_every_scenario(self):
        for words, settings in {"at most 100 ms": ("topology.distances=[{between: [eu-central-1, eu-west-3], rtt: {p50: 160ms}}]",),
                                "only on kubernetes": ("operations.platform=vm",),
                                "not support Optimize": ("cluster.profile=camunda-8.8", "cluster.components={optimize: {}}")}.items():
            verdict = self.solved("two.yaml", *settings)["design_verdict"]
            self.assertEqual(verdict["kind"], "unsupported")
            self.assertIn(words, verdict["text"])
        self.assertEqual(self.solved("two.yaml", "cluster.components={optimize: {}}")["design_verdict"]["kind"], "met")

    def test_the_place_of_the_copies_is_judged(self):
        rule = ("operations.dataIn=eu", "expect=[layout.regions_outside <= 0]")
        for kind, region in {"met": "eu-west-3", "missed": "us-east-1", "cannot_work": "eu-central-1"}.items():
            self.assertEqual(self.solved("warm.yaml", *rule, "operations.recoveryRegion=" + region)["design_verdict"]["kind"], kind)
        self.assertRegex(self.text("run warm.yaml --method exact", "operations.recoveryRegion=eu-central-1"),
                         "Verdict ✗ cannot work: recovery is in the cluster's own region Cost")

    def test_the_paper_of_an_advice_shows_where_data_stay(self):
        self.nines("advise --region frankfurt --profile etcd-3.6 --load 500/s --data-in eu --rto 4h --write a.yaml -o paper.html", codes=(0,))
        self.assertIn("the EU", (self.folder / "paper.html").read_text())

    def test_an_earlier_advice_keeps_its_product(self):
        self.nines("advise --profile etcd-3.6 --region frankfurt --machine m6i.large --only regions=1 --only copies=3 --max-loss 1h -o n.h5")
        self.assertIn("Run 3 members", self.text("advise --from n.h5 --uptime 99.9%"))

    def test_a_load_means_the_same_in_all_commands(self):
        self.assertIn("the load is 10.4/s", self.text("run cold.yaml --method exact --load 300,000/day"))
        self.assertIn("the load is 3.47/s", self.text("run two.yaml --method exact --load 300k/day"))

    def test_a_sweep_keeps_the_warnings_of_its_points(self):
        rows = self.data("sweep etcd-three-zones --method exact", "sweep.axes={cluster.brokers: [3, 5]}")["point_alarms"]["rows"]
        self.assertEqual([(row["cluster.brokers"], row["kind"]) for row in rows], 2 * [(5, "warning")])

    def test_a_schedule_on_the_brokers_does_not_back_up_elasticsearch(self):
        for storage, has_backup in (("elasticsearch", False), ("rdbms", True)):
            (self.folder / "values.yaml").write_text(SCHEDULE % storage)
            done = self.nines("import values.yaml --chart-version 14.0.0")
            self.assertEqual(bool(re.search(r"^ +every: ", done.stdout, re.M)), has_backup, done.stdout)
            self.assertEqual("does not back up Elasticsearch" in done.stdout + done.stderr, not has_backup)

    def test_both_names_of_rpo_and_rto_give_one_advice(self):
        call, sites = "advise --profile etcd-3.6 --load 500/s --round-trips 8ms --platform vm --write a.yaml ", ("--machines", MACHINE, "--sites")
        three = (*sites, "{north: {}, south: {}, office: {small: true}}")
        text = self.text(call + "--rpo 0s --rto 1h", more=three, codes=(0,))
        self.assertEqual(text, self.text(call + "--max-loss 0s --max-recovery 1h", more=three))
        self.assertIn("Run 3 members", text)
        self.assertIn("backup: {every: 24h", (self.folder / "a.yaml").read_text())
        self.assertIn("is given twice", self.nines(call + "--rpo 0s --max-loss 1h", more=three, codes=(2,)).stderr)
        self.assertIn("With only two sites, the loss of one can break the quorum. Add a third site.",
                      self.text(call + "--rpo 0s", more=(*sites, "{north: {}, south: {}}"), codes=(4,)))

    def test_managed_opensearch_takes_memory_before_cores(self):
        advice = self.data("advise --region us-east-1 --load 20/s --tasks 10 --storage opensearch --machine m6i.2xlarge --only copies=3")
        store = next(row for row in advice["installation"]["rows"] if row["part"] == "OpenSearch")
        self.assertEqual(store["memory"], 8 * store["vcpus"])


if __name__ == "__main__":
    unittest.main()
