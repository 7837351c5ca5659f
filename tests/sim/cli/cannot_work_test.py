"""The rules for containers, disruption budgets and volumes: an alarm if and only if a rule is broken, from every form and in every command."""
import json
import math
import os
import pathlib
import random
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from calls import report_only  # noqa: E402
from samples import first  # noqa: E402

MIB = 1 << 20
OURS = ("cpu_request", "memory_request", "heap", "disruption_budget", "hard_disks", "network_file_system", "storage_volumes", "history")
CLASSES = {"gp3": None, "us-east1-ssd": None, "test1": None, "prefs": None, "standard": None, "sc1": "hard_disks", "ebs-st1": "hard_disks",
           "pd-standard": "hard_disks", "local-hdd": "hard_disks", "efs-sc": "network_file_system", "nfs-client": "network_file_system",
           "azurefile-csi-premium": "network_file_system", "premium-rwx": "network_file_system"}
HEAD = {"apiVersion": "nines/v1", "kind": "Scenario", "metadata": {"name": "s"}}


def values(brokers=None, master=None, **more):
    return {"elasticsearch": {"enabled": True, "master": master or {}}, "orchestration": {"image": {"tag": "8.9.6"}, **(brokers or {})}, **more}


def workload(name, replicas, container, claim=None, volumes=()):
    container = {"name": name, "volumeMounts": [{"name": "data", "mountPath": "/usr/local/camunda/data"}], **container}
    pod = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [container], "volumes": list(volumes)}}
    claims = [{"metadata": {"name": "data"}, "spec": {"storageClassName": claim[0], "resources": {"requests": {"storage": claim[1]}}}}] if claim else []
    return {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": name},
            "spec": {"replicas": replicas, "template": pod, "volumeClaimTemplates": claims}}


def variables(**pairs):
    return [{"name": name, "value": str(value)} for name, value in pairs.items()]


def zeebe(size=3, replication=3, storage_class="gp3", resources=None, **more):
    env = variables(CAMUNDA_CLUSTER_SIZE=size, CAMUNDA_CLUSTER_PARTITIONCOUNT=size, CAMUNDA_CLUSTER_REPLICATIONFACTOR=replication, **more)
    return workload("zeebe", size, {"image": "camunda/camunda:8.9.6", "env": env, "resources": resources or {}}, (storage_class, "32Gi"))


def storage_class(name, driver, **parameters):
    return {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": name}, "provisioner": driver, "parameters": parameters}


class Container:
    """Drawn sizes, which often meet their limits exactly."""

    def __init__(self, dice):
        self.cpu, self.memory = dice.choice([500, 1000, 2000]), dice.choice([2048, 3000, 4096])
        self.cpu_request = self.cpu + dice.choice([-100, 0, 0, 0, 1])
        self.memory_request = self.memory + dice.choice([-512, 0, 0, 0, 1])
        self.heap = dice.choice([512, 1024, self.memory - 1, self.memory, 2 * self.memory])
        self.options = dice.choice([f"-Xmx{self.heap}m", f"-Xmx99g -Dx=y -Xmx{self.heap * 1024}K", f"-XX:MaxRAMPercentage=100 -Xmx{self.heap}M",
                                    f"-XX:MaxHeapSize={self.heap * MIB}"])
        if self.heap == self.memory:
            self.options = dice.choice([self.options, "-XX:MaxRAMPercentage=100.0"])
        self.resources = {"limits": {"cpu": f"{self.cpu}m", "memory": f"{self.memory}Mi"},
                          "requests": {"cpu": self.cpu_request / 1000, "memory": str(self.memory_request * MIB)}}

    def broken(self, suffix=""):
        rules = {"cpu_request": self.cpu_request > self.cpu, "memory_request": self.memory_request > self.memory, "heap": self.heap >= self.memory}
        return {subject + suffix for subject, is_broken in rules.items() if is_broken}


class Installation:
    def __init__(self, dice):
        self.broker, self.search, self.connectors = Container(dice), Container(dice), Container(dice)
        self.size, self.replication = dice.choice([(3, 1), (3, 3), (4, 4), (5, 5), (6, 3)])
        self.storage_class, self.persists, self.disk = dice.choice(list(CLASSES)), dice.random() < 0.8, dice.choice([8, 15, 16, 64])
        number, share = dice.randint(1, self.size - 1), dice.choice([20, 34, 51])
        of_share = math.ceil(share * self.size / 100)
        self.budget, self.down = dice.choice([({"maxUnavailable": number}, number), ({"minAvailable": number}, self.size - number),
                                              ({"maxUnavailable": f"{share}%"}, of_share), ({"minAvailable": f"{share}%"}, self.size - of_share)])

    def broken(self):
        day_gib = 10 * 86400 * (0.4 * 49 + 0.5) / MIB * 2 / 0.7  # At 10 instances a second, with a replica and free space.
        rules = {"disruption_budget": self.replication > 2 and 2 * (self.replication - self.down) <= self.replication,
                 "storage_volumes": not self.persists, "history": self.persists and 3 * self.disk < day_gib, CLASSES[self.storage_class]: True}
        return ({subject for subject, is_broken in rules.items() if is_broken and subject} | self.broker.broken()
                | self.search.broken("_of_secondaryStorage") | self.connectors.broken("_of_connectors"))

    def values(self):
        brokers = {"clusterSize": str(self.size), "replicationFactor": str(self.replication), "pvcStorageClassName": self.storage_class,
                   "resources": self.broker.resources, "javaOpts": self.broker.options, "podDisruptionBudget": {"enabled": True, **self.budget}}
        master = {"resources": self.search.resources, "heapSize": f"{self.search.heap}m", "persistence": {"enabled": self.persists, "size": f"{self.disk}Gi"}}
        return values(brokers, master, connectors={"resources": self.connectors.resources, "env": variables(JAVA_OPTS=self.connectors.options)})

    def manifests(self):
        search = {"image": "elasticsearch:8.18.0", "resources": self.search.resources, "env": variables(ES_JAVA_OPTS=self.search.options)}
        connectors = {"image": "camunda/connectors-bundle:8.9.0", "resources": self.connectors.resources,
                      "env": variables(JAVA_TOOL_OPTIONS=self.connectors.options)}
        budget = {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "brokers"},
                  "spec": {"selector": {"matchLabels": {"app": "zeebe"}}, **self.budget}}
        storage = workload("search", 3, search, ("gp3", f"{self.disk}Gi")) if self.persists else workload(
            "search", 3, search, volumes=[{"name": "data", "emptyDir": {}}])
        brokers = zeebe(self.size, self.replication, self.storage_class, self.broker.resources, JAVA_TOOL_OPTIONS=self.broker.options)
        return {"apiVersion": "v1", "kind": "List", "items": [brokers, storage, workload("connectors", 1, connectors), budget]}


class CannotWork(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def write(self, name, *documents):
        (self.folder / name).write_text("\n---\n".join(one if isinstance(one, str) else json.dumps(one, indent=1) for one in documents))
        return name

    def nines(self, call, code=0):
        done = subprocess.run([os.environ["NINES"], *report_only(call.split())], cwd=self.folder, capture_output=True, text=True)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done

    def subjects(self, call):
        alarms = json.loads(self.nines(f"run {call} --method exact --format json").stdout)["alarms"]
        return {subject for alarm in alarms if alarm["kind"] == "cannot_work" for subject in alarm["subjects"] if subject.startswith(OURS)}

    def of(self, *documents, options=""):
        return self.subjects(self.write("a.yaml", *documents) + " " + options)

    def gate(self, before, after, code, options=""):
        call = f"compare {self.write('before.yaml', before)} {self.write('after.yaml', after)} --gate --method exact {options}"
        return " ".join(self.nines(call, code).stdout.split())

    def test_an_alarm_comes_if_and_only_if_its_rule_is_broken(self):
        seen = set()
        for seed in range(12):
            drawn = Installation(random.Random(seed))
            seen |= drawn.broken()
            for form in first(1, (drawn.values(), drawn.manifests())[::1 if seed % 2 else -1]):
                with self.subTest(seed=seed, form=form):
                    self.assertEqual(self.of(form, options="--load 10/s"), drawn.broken())
                    self.write("imported.yaml", self.nines("import a.yaml --load 10/s").stdout)
                    self.assertEqual(self.subjects("imported.yaml"), drawn.broken())
        self.assertLessEqual(set(OURS), seen)

    def test_the_defaults_of_the_chart_break_no_rule(self):
        for release in ("8.5", "8.6", "8.7", "8.8", "8.9"):
            self.write("a.yaml", {"elasticsearch": {"enabled": True}, "optimize": {"enabled": True}, "global": {"elasticsearch": {"enabled": True}}})
            self.write("imported.yaml", self.nines(f"import helm -f a.yaml --chart-version {release}").stdout)
            self.assertEqual(self.subjects("imported.yaml"), set(), release)

    def test_a_limit_below_the_default_request_of_the_chart_cannot_work(self):
        low = {"resources": {"limits": {"cpu": "500m"}}}
        self.assertEqual(self.of(values(low, low, connectors=low)), {"cpu_request", "cpu_request_of_secondaryStorage", "cpu_request_of_connectors"})
        self.assertEqual(self.of(values(master={"heapSize": "4g"})), {"heap_of_secondaryStorage"})
        self.assertEqual(self.of(values({"resources": {"limits": {"memory": "4G"}, "requests": {"memory": "4G"}}})), set())

    def test_a_variable_replaces_the_java_options_of_the_chart(self):
        self.assertEqual(self.of(values({"javaOpts": "-Xmx12g", "env": variables(JAVA_TOOL_OPTIONS="-Xss1m")})), set())
        self.assertEqual(self.of(values({"javaOpts": "-Xmx1g", "env": variables(JAVA_OPTS="-Xmx12g")})), {"heap"})

    def test_a_storage_class_says_more_than_its_name(self):
        for name, given, expected in [("fast-gp3", storage_class("fast-gp3", "ebs.csi.aws.com", type="st1"), {"hard_disks"}),
                                      ("sc1", storage_class("sc1", "ebs.csi.aws.com", type="gp3"), set()),
                                      ("one", storage_class("one", "disk.csi.azure.com", skuName="Standard_LRS"), {"hard_disks"}),
                                      ("one", storage_class("one", "disk.csi.azure.com", skuName="StandardSSD_LRS"), set()),
                                      ("one", storage_class("one", "file.csi.azure.com", skuName="Premium_LRS"), {"network_file_system"}),
                                      ("one", storage_class("one", "filestore.csi.storage.gke.io"), {"network_file_system"})]:
            with self.subTest(given=given):
                self.assertEqual(self.of(zeebe(storage_class=name), given), expected)
                self.assertEqual(self.of(values({"pvcStorageClassName": name}, **{"global": {"extraManifests": [given]}})), expected)
        self.assertEqual(self.of(values({"pvcStorageClassName": "standard"}), options="--region europe-west1"), {"hard_disks"})

    def test_a_measured_fsync_removes_the_alarm_for_the_disk(self):
        self.assertEqual(self.of(values({"pvcStorageClassName": "efs"}), options="--set topology.nodePools.brokers.disk.fsync=2ms"), set())

    def test_the_volumes_of_an_operator_are_read(self):
        def eck(**group):
            return {"apiVersion": "elasticsearch.k8s.elastic.co/v1", "kind": "Elasticsearch", "metadata": {"name": "search"},
                    "spec": {"nodeSets": [{"name": "all", "count": 3, **group}]}}
        claim = {"metadata": {"name": "elasticsearch-data"}, "spec": {"resources": {"requests": {"storage": "5Gi"}}}}
        self.assertEqual(self.of(zeebe(), eck()), set())
        self.assertEqual(self.of(zeebe(), eck(volumeClaimTemplates=[claim]), options="--load 10/s"), {"history"})
        self.assertEqual(self.of(zeebe(), eck(podTemplate={"spec": {"volumes": [{"name": "elasticsearch-data", "emptyDir": {}}]}})), {"storage_volumes"})

    def test_each_region_has_its_own_budget(self):
        for most, expected in ((1, set()), (2, {"disruption_budget"})):
            brokers = {"clusterSize": "8", "replicationFactor": "4", "podDisruptionBudget": {"enabled": True, "maxUnavailable": most}}
            self.assertEqual(self.of(values(brokers, **{"global": {"multiregion": {"regions": 2}}})), expected)

    def test_every_command_names_the_line(self):
        self.write("a.yaml", "orchestration:\n  clusterSize: '3'\n  javaOpts: -Xmx12g\n")
        self.write("b.yaml", "orchestration:\n  clusterSize: '3'\n")
        self.nines("run a.yaml --method exact -o a.h5")
        for call in ("run a.yaml --method exact", "validate a.yaml", "explain a.yaml", "cost a.yaml", "compare b.yaml a.yaml --method exact"):
            done = self.nines(call)
            self.assertRegex(" ".join((done.stdout + done.stderr).split()), "heap of each broker may grow to 12 GiB.* See a.yaml:3", call)
        self.nines("report a.h5")
        self.assertIn("See a.yaml:3", (self.folder / "report.html").read_text())
        self.assertRegex(self.nines("import a.yaml").stderr, "a.yaml:3:13: warning: The Java heap")
        self.assertIn("cannot work", self.nines("sweep a.yaml --vary cluster.resources.heap=1Gi,12Gi --method exact").stdout)

    def test_a_scenario_by_hand_has_the_same_rules(self):
        pool = {"zones": "east/*", "nodes": 3, "disk": {"type": "nfs"}}
        storage = {"persistent": False, "resources": {"memory": "2Gi", "heap": "2Gi"}}
        cluster = {"profile": "camunda-8.9", "brokers": 3, "replication": 3, "resources": {"cpu": 1, "requests": {"cpu": 2}},
                   "components": {"secondaryStorage": storage}}
        scenario = {**HEAD, "topology": {"regions": [{"name": "east", "zones": ["a", "b", "c"]}], "nodePools": {"nodes": pool}}, "cluster": cluster,
                    "operations": {"maxUnavailable": 2}}
        self.assertEqual(self.of(scenario), {"cpu_request", "heap_of_secondaryStorage", "disruption_budget", "network_file_system", "storage_volumes"})
        self.assertNotIn("no effect", self.nines("validate a.yaml").stderr)

    def test_the_gate_tells_a_new_rule_from_a_changed_number(self):
        before = values({"javaOpts": "-Xmx12g"})
        self.gate(before, values({"javaOpts": "-Xmx10g"}), 0)
        self.assertIn("heap of secondaryStorage", self.gate(before, values({"javaOpts": "-Xmx12g"}, {"heapSize": "3g"}), 5))

    def test_the_disks_of_the_storage_are_billed(self):
        def cost(size, options=""):
            self.write("a.yaml", values(master={"persistence": {"size": size}}))
            return json.loads(self.nines(f"run a.yaml --method exact --format json {options}").stdout)["metrics"]["cost.month"]["value"]
        self.assertAlmostEqual(cost("356Gi") - cost("256Gi"), 3 * 100 * 0.08, places=2)
        off = "--set cluster.components.secondaryStorage=off"
        self.assertEqual(cost("356Gi", off), cost("256Gi", off))

    def test_a_storage_that_leaves_the_manifests_is_a_step(self):
        search = workload("search", 3, {"image": "elasticsearch:8.18.0"}, ("gp3", "256Gi"))
        before, after = ({"apiVersion": "v1", "kind": "List", "items": items} for items in ([zeebe(), search], [zeebe()]))
        self.assertIn("new-storage", self.gate(before, after, 5, "--policy safety --in-place"))

    def test_the_volumes_of_the_storage_cannot_shrink_in_place(self):
        before, after = (values(master={"persistence": {"size": size}}) for size in ("256Gi", "200Gi"))
        self.assertIn("--confirm smaller-volume", self.gate(before, after, 5, "--policy safety --in-place"))

    def test_the_history_counts_only_if_the_load_is_given(self):
        def kept(days, size):
            return values({"history": {"retention": {"enabled": True, "minimumAge": f"{days}d"}}}, {"persistence": {"size": size}})
        load = "--load 10/s"
        self.assertEqual(self.of(kept(30, "8Gi")), set())
        self.assertIn("history", self.gate(kept(30, "600Gi"), kept(900, "600Gi"), 5, load))
        self.assertIn("history", self.gate(kept(30, "600Gi"), kept(30, "100Gi"), 5, load))
        self.gate(values(master={"persistence": {"size": "100Gi"}}), kept(30, "100Gi"), 0, load)

    def test_advised_values_work_until_their_history_outgrows_the_disks(self):
        self.nines("advise --region eu-central-1 --load 20000/day --tasks 9 --storage elasticsearch --retention 90days --helm advised.yaml")
        text = (self.folder / "advised.yaml").read_text()
        self.assertEqual(self.of(text), set())
        self.assertIn("history", self.gate(text, text.replace("minimumAge: 90d", "minimumAge: 900d"), 5))

    def test_brokers_without_an_exporter_have_no_storage(self):
        old = {"global": {"elasticsearch": {"disableExporter": True}}, "zeebe": {"image": {"tag": "8.7.9"}}}
        own = {**old, "zeebe": {**old["zeebe"], "env": variables(ZEEBE_BROKER_EXPORTERS_A_CLASSNAME="io.camunda.zeebe.exporter.ElasticsearchExporter")}}
        settings = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"},
                    "data": {"application.yaml": "zeebe:\n  broker:\n    exporters: {}\ncamunda.database:\n  type: elasticsearch\n"}}
        mount = {"name": "settings", "mountPath": "/usr/local/zeebe/config/application.yaml", "subPath": "application.yaml"}
        rendered = workload("zeebe", 1, {"image": "camunda/zeebe:8.7.9", "volumeMounts": [mount]}, ("gp3", "5Gi"),
                            [{"name": "settings", "configMap": {"name": "settings"}}])
        new = values({"exporters": {"camunda": {"enabled": False}}})
        for documents, is_off in (([old], True), ([own], False), ([rendered, settings], True), ([new], True)):
            self.assertEqual("secondaryStorage: off" in self.nines("import " + self.write("a.yaml", *documents)).stdout, is_off, documents)


if __name__ == "__main__":
    unittest.main()
