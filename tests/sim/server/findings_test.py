"""The findings on drawn clusters, their fixes, and the edits to the files. The edited files must import as the design."""
import copy
import json
import os
import random
import re
import unittest

from served import Server

COUNT = 25 if os.environ.get("NINES_WHOLE_SAMPLES") else 4
QUICK = {"field": "key:simulation.replications", "value": "2"}  # No finding depends on a simulated figure.
HARMS = ["obstacle", "lost_data", "outage", "warning"]


class Yaml(str):
    """A value that an edit gives as YAML."""


def flow(value):
    if isinstance(value, dict):
        return "{" + ", ".join(f"{key}: {flow(one)}" for key, one in value.items()) + "}"
    if isinstance(value, list):
        return "[" + ", ".join(map(flow, value)) + "]"
    return value if isinstance(value, Yaml) else json.dumps(value)


def put(document, key, value):
    """Follows an edit as a user would. The names of Kafka's settings have dots themselves."""
    path, _, setting = key.partition("config.")
    *parents, last = path.split(".")[:-1] + ["config", setting] if setting else key.split(".")
    for parent in parents:
        document = document.setdefault(parent, {})
    if last.endswith("[]"):
        document.setdefault(last[:-2], []).append(Yaml(value))
    else:
        document[last] = Yaml(value)


class Documents:
    def __init__(self, *documents):
        self.documents = list(documents)

    def text(self):
        return "---\n".join("".join(f"{key}: {flow(value)}\n" for key, value in one.items()) for one in self.documents)

    def edit(self, at, to):
        titles = [f"{one['kind']} {one['metadata']['name']}" if "kind" in one else "" for one in self.documents]
        put(self.documents[titles.index(at["resource"])], at["key"], to)


class Properties:
    def __init__(self, settings):
        self.settings = settings

    def text(self):
        return "".join(f"{key}={value}\n" for key, value in self.settings.items())

    def edit(self, at, to):
        self.settings[at["key"]] = to


def some_of(draw, settings):
    return {key: value for key, value in settings.items() if draw.random() < 0.7}


def drawn_values(draw):
    section, tag = draw.choice([("zeebe", "8.7.3"), ("orchestration", "8.8.0"), ("orchestration", "8.9.0")])
    brokers = draw.choice([3, 3, 4, 6])
    own = {"image": {"tag": tag}, "clusterSize": str(brokers), "replicationFactor": str(draw.choice([1, 2, 3]))}
    own |= some_of(draw, {"partitionCount": str(brokers), "pvcSize": "64Gi"})
    storage = {"enabled": True} | some_of(draw, {"master": {"replicaCount": 1}})
    return Documents({section: own, "global": {"elasticsearch": {"enabled": True}}, "elasticsearch": storage})


def drawn_strimzi(draw):
    def resource(kind, name, spec):
        metadata = {"name": name, "labels": {"strimzi.io/cluster": "shop"}}
        return {"apiVersion": "kafka.strimzi.io/v1beta2", "kind": kind, "metadata": metadata, "spec": spec}

    def pool(role, replicas):
        return resource("KafkaNodePool", role, {"replicas": replicas, "roles": [role], "storage": {"type": "persistent-claim", "size": "500Gi"}})

    def topic(name):
        replicas = draw.choice([1, 2, 3])
        config = {"min.insync.replicas": draw.randint(1, replicas)} if draw.random() < 0.5 else {}
        return resource("KafkaTopic", name, {"partitions": 6, "replicas": replicas, "config": config})

    config = some_of(draw, {"min.insync.replicas": draw.randint(1, 3), "offsets.topic.replication.factor": draw.choice([1, 3]), "log.retention.hours": 48})
    kafka = {"version": "4.0.0", "config": config} | some_of(draw, {"rack": {"topologyKey": "topology.kubernetes.io/zone"}})
    topics = map(topic, ["orders", "shop.audit"][:draw.randint(1, 2)])
    return Documents(pool("controller", 3), pool("broker", draw.choice([3, 6])), resource("Kafka", "shop", {"kafka": kafka}), *topics)


def drawn_properties(draw):
    own = {"process.roles": "broker,controller", "node.id": 1, "controller.quorum.voters": "1@a:9093,2@b:9093,3@c:9093"}
    replicas = draw.choice([1, 2, 3])
    usual = {"default.replication.factor": replicas, "min.insync.replicas": draw.randint(1, replicas), "log.retention.hours": 48}
    return Properties(own | some_of(draw, usual))


def values_of(design):
    return {one["name"]: one["value"] for one in design["values"]}


def subjects_of(design):
    return [one["subject"] for one in design["findings"]]


class Findings(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.server = Server("--jobs", "1")
        cls.addClassCleanup(cls.server.stop)

    def design(self, text, *changes):
        return self.server.ask("design", text=text, changes=[QUICK, *changes])

    def edits(self, design):
        return self.server.ask("edits", text=design["text"], files=design["imported"]["files"])

    def fixed(self, text):
        """Applies the first fix until none is left, and checks each step."""
        changes, design = [], self.design(text)
        while finding := next((one for one in design["findings"] if one["fix"]), None):
            harms = [HARMS.index(one["harm"]) for one in design["findings"]]
            self.assertEqual(harms, sorted(harms))
            changes.append(finding["fix"]["change"])
            self.assertLess(len(changes), 8)
            before, design = values_of(design), self.design(text, *changes)
            self.assertNotIn(finding["subject"], subjects_of(design))
            self.assert_names_all(finding["fix"], before, values_of(design))
        self.assertFalse({"machine", "zone", "backups", "storage"} & set(subjects_of(design)), design["findings"])
        return changes

    def assert_names_all(self, step, before, after):
        for name, value in after.items():
            if before.get(name, value) != value and name != "regions":
                self.assertRegex(", ".join(step["changes"]), f": {before[name]} → {value}(,|$)", name)

    def assert_edits_give_the_design(self, files, design):
        answer, edited = self.edits(design), copy.deepcopy(files)
        lines = files.text().split("\n")
        for one in answer["edits"]:
            if one["at"]["line"]:
                self.assertIn(one["at"]["value"].strip('"'), lines[one["at"]["line"] - 1])
            edited.edit(one["at"], one["to"])
        again = self.design(edited.text())
        others = {one["at"]["role"] for one in answer["others"]}
        # These have no key in the files, and the list says so.
        excused = {"backups"} | ({"zone"} if "cluster.spread" in others else set())
        excused |= {"conditional-disk"} if "topology.nodePools.brokers.disk.size" in others else set()
        self.assertLessEqual(set(subjects_of(again)) - set(subjects_of(design)), excused, edited.text())
        is_for_all_topics = "topics:" not in design["text"] + again["text"]
        for name in ["brokers", "partitions", "replicas"] + ["min.insync.replicas"] * is_for_all_topics:
            self.assertEqual(values_of(again).get(name), values_of(design).get(name), name)

    def test_each_fix_removes_its_finding_and_the_edited_files_give_the_same_cluster(self):
        draw = random.Random(1)
        for make in COUNT * [drawn_values, drawn_strimzi, drawn_properties]:
            files = make(draw)
            with self.subTest(files=files.text()):
                design = self.design(files.text(), *self.fixed(files.text()))
                self.assertIn("operations.backup.every", [one["at"]["role"] for one in self.edits(design)["others"]])
                self.assert_edits_give_the_design(files, design)

    def test_a_setting_of_kafka_gets_the_name_and_the_unit_of_the_file(self):
        files = Properties({"process.roles": "broker,controller", "node.id": 1, "log.retention.hours": 48})
        for retention, expected in (("3days", ("log.retention.hours", "48", "72")), ("90min", ("log.retention.ms", "", "5400000"))):
            design = self.design(files.text(), {"field": "key:cluster.footprint.retention", "value": retention})
            self.assertEqual([(one["at"]["key"], one["at"]["value"], one["to"]) for one in self.edits(design)["edits"]], [expected])

    def test_a_variable_that_overrides_a_key_of_the_chart_is_the_one_to_edit(self):
        variable = {"name": "CAMUNDA_CLUSTER_REPLICATIONFACTOR", "value": "1"}
        text = Documents({"orchestration": {"replicationFactor": "3", "env": [variable]}}).text()
        [edit] = self.edits(self.design(text, {"field": "replicas", "value": "3"}))["edits"]
        self.assertEqual((edit["at"]["key"], edit["to"]), ("orchestration.env[CAMUNDA_CLUSTER_REPLICATIONFACTOR].value", '"3"'))

    def test_other_files_get_no_edits_but_the_line_of_each_value(self):
        pod = {"metadata": {"labels": {"app": "etcd"}}, "spec": {"containers": [{"name": "etcd", "image": "quay.io/coreos/etcd:v3.5.21"}]}}
        text = Documents({"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "etcd"}, "spec": {"replicas": 2, "template": pod}}).text()
        design = self.design(text)
        fix = next(one["fix"] for one in design["findings"] if one["subject"] == "machine")
        answer = self.edits(self.design(text, fix["change"], {"field": "load", "value": "300/s"}))
        self.assertEqual((answer["kind"], answer["edits"]), ("other", []))
        self.assertIn(("Members: 2 → 3", 4), [(one["words"], one["at"]["line"]) for one in answer["others"]])
        self.assertNotIn("300/s", json.dumps(answer))

    def test_the_record_of_the_files_has_no_secret(self):
        text = "process.roles=broker,controller\nnode.id=1\nssl.key.password=hunter2\nmin.insync.replicas=1 sasl.password=hunter2\n"
        self.assertNotIn("hunter2", json.dumps(self.design(text)))
        self.assertIn("damaged", self.server.refusal("edits", text="", files="{}")[0]["what"])

    def test_a_design_of_the_library_gets_a_finding_only_if_three_zones_do_not_help(self):
        def subjects(library, **values):
            changes = [{"field": field, "value": value} for field, value in values.items()]
            return subjects_of(self.server.ask("design", library=library, changes=changes))
        self.assertEqual(subjects("camunda-single-zone"), [])
        self.assertEqual(subjects("camunda-three-zones"), [])
        self.assertEqual(subjects("camunda-three-zones", brokers="4", partitions="4"), ["zone"])

    def test_each_best_change_names_the_fields_that_it_moves(self):
        text = Documents({"orchestration": {"clusterSize": "4", "partitionCount": "4", "replicationFactor": "2"}}).text()
        design = self.server.ask("design", text=text)
        steps = self.server.ask("explain", text=design["text"])["steps"]
        self.assertTrue(any(re.match("Zones: 2 → 3", step["changes"][0]) for step in steps))
        for step in steps:
            self.assert_names_all(step, values_of(design), values_of(self.design(text, step["change"])))


if __name__ == "__main__":
    unittest.main()
