"""Laws of Kafka's files over drawn clusters: all forms mean the same, and the gate judges each topic."""
import copy
import json
import os
import pathlib
import random
import subprocess
import tempfile
import unittest

import yaml

CLUSTERS = 50 if os.environ.get("NINES_WHOLE_SAMPLES") else 4
HOUR_MS = 3_600_000
MINIMUM, UNCLEAN = "min.insync.replicas", "unclean.leader.election.enable"
SHORT = ["--replications", "2", "--years", "0.001"]
# The rules must hold without any fault, and the load must fit on the disks.
GATE = ["--policy", "safety", "--in-place", "--set", "catalogs.faults=none", "--load", "1/s"]
IMAGE = "apache/kafka:4.1.0"
DATA = "/var/lib/kafka/data"


def drawn(seed):
    dice = random.Random(seed)
    brokers = dice.randint(3, 6)
    topics = {}
    for name in dice.sample(["orders", "a.b", "_schemas", "1e3", "pay-ments", "null"], dice.randint(1, 4)):
        config = {MINIMUM: dice.randint(1, 3), UNCLEAN: dice.choice(["true", "false"]),
                  "retention.ms": dice.randint(2, 99) * HOUR_MS, "retention.bytes": dice.randint(1, 9) << 30}
        topics[name] = {"partitions": dice.randint(1, 6), "replicas": dice.randint(1, min(4, brokers)),
                        "config": dict(dice.sample(sorted(config.items()), dice.randint(0, 3)))}
    topics["wide"] = {"partitions": brokers, "replicas": 3, "config": {}}
    config = {MINIMUM: dice.randint(1, 2), "log.retention.hours": dice.randint(2, 99),
              "offsets.topic.replication.factor": dice.randint(1, 3), "num.replica.fetchers": dice.randint(1, 4)}
    pools = {"both": ("broker,controller", 3), "data": ("broker", brokers - 3)}
    if dice.random() < 0.5:
        pools = {"data": ("broker", brokers), "votes": ("controller", 3)}
    pools = {name: pool for name, pool in pools.items() if pool[1]}
    return {"brokers": brokers, "pools": pools, "config": config, "topics": topics}


def nodes_of(cluster):
    """The settings of each node by its name."""
    nodes = [(f"{pool}-{n}", roles) for pool, (roles, count) in cluster["pools"].items() for n in range(count)]
    voters = ",".join(f"{n}@{name}:9093" for n, (name, roles) in enumerate(nodes) if "controller" in roles)
    return {name: {"node.id": n, "process.roles": roles, "controller.quorum.voters": voters, "log.dirs": DATA,
                   **cluster["config"]} for n, (name, roles) in enumerate(nodes)}


def variables(settings):
    return {"KAFKA_" + key.upper().replace(".", "_"): str(value) for key, value in settings.items()}


def described(cluster):
    lines = []
    for name, topic in cluster["topics"].items():
        config = ",".join(f"{key}={value}" for key, value in topic["config"].items())
        lines.append(f"Topic: {name}\tTopicId: x\tPartitionCount: {topic['partitions']}"
                     f"\tReplicationFactor: {topic['replicas']}\tConfigs: {config}\n")
        for p in range(topic["partitions"]):
            ids = ",".join(str((p + r) % cluster["brokers"]) for r in range(topic["replicas"]))
            lines.append(f"\tTopic: {name}\tPartition: {p}\tLeader: {ids[0]}\tReplicas: {ids}\tIsr: {ids}\n")
    return {"topics.txt": "".join(lines)}


def strimzi(cluster):
    storage = {"type": "persistent-claim", "size": "500Gi"}
    parts = [("Kafka", "bus", {"kafka": {"version": "4.1.0", "config": cluster["config"]}})]
    if "remote.log.storage.system.enable" in cluster["config"]:
        parts[0][2]["kafka"] = {"version": "4.1.0", "tieredStorage": {"type": "custom"}, "config": dict(cluster["config"])}
        del parts[0][2]["kafka"]["config"]["remote.log.storage.system.enable"]
    parts += [("KafkaNodePool", name, {"replicas": count, "roles": roles.split(","), "storage": storage})
              for name, (roles, count) in cluster["pools"].items()]
    parts += [("KafkaTopic", f"t{n}", {"topicName": name, **topic})
              for n, (name, topic) in enumerate(cluster["topics"].items())]
    return {"bus.yaml": yaml.safe_dump_all(
        {"apiVersion": "kafka.strimzi.io/v1", "kind": kind, "spec": spec,
         "metadata": {"name": name, "labels": {"strimzi.io/cluster": "bus"}}} for kind, name, spec in parts)}


def compose(cluster):
    services = {name: {"image": IMAGE, "restart": "always", "environment": variables(settings),
                       "volumes": [f"./{name}:{DATA}"]} for name, settings in nodes_of(cluster).items()}
    return {"compose.yaml": yaml.safe_dump({"services": services}), **described(cluster)}


def stateful_sets(cluster):
    sets = []
    for name, (_, count) in cluster["pools"].items():
        settings = {key: value for key, value in nodes_of(cluster)[f"{name}-0"].items() if key != "node.id"}
        container = {"name": "kafka", "image": IMAGE, "volumeMounts": [{"name": "data", "mountPath": DATA}],
                     "env": [{"name": key, "value": value} for key, value in variables(settings).items()]}
        claim = {"metadata": {"name": "data"}, "spec": {"resources": {"requests": {"storage": "500Gi"}}}}
        sets.append({"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": name},
                     "spec": {"replicas": count, "volumeClaimTemplates": [claim],
                              "template": {"spec": {"containers": [container]}}}})
    return {"sets.yaml": yaml.safe_dump_all(sets), **described(cluster)}


def properties(cluster):
    first = next(iter(nodes_of(cluster).values()))
    return {"server.properties": "".join(f"{key}={value}\n" for key, value in first.items()), **described(cluster)}


FORMS = [strimzi, compose, stateful_sets, properties]


def changed(cluster, name, **changes):
    other = copy.deepcopy(cluster)
    for key, value in changes.items():
        topic = other["topics"][name]
        (topic if key in topic else topic["config"])[key] = value
    return other


def weakenings(cluster, name):
    topic = cluster["topics"][name]
    minimum = min(topic["replicas"], topic["config"].get(MINIMUM, cluster["config"][MINIMUM]))
    return [{key: value} for key, value, applies in [
        ("replicas", topic["replicas"] - 1, topic["replicas"] > 1), (MINIMUM, minimum - 1, minimum > 1),
        (MINIMUM, topic["replicas"], minimum < topic["replicas"]),
        (UNCLEAN, "true", topic["config"].get(UNCLEAN) != "true"),
        ("retention.ms", HOUR_MS, True), ("retention.bytes", 1 << 20, True)] if applies]


class KafkaFiles(unittest.TestCase):
    def saved(self, files, profile=True):
        """Returns a scenario that names the files."""
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        scenario = {"apiVersion": "nines/v1", "kind": "Scenario", "from": list(files)}
        if profile:
            scenario["cluster"] = {"profile": "kafka-4"}
        for name, text in {**files, "mine.yaml": yaml.safe_dump(scenario)}.items():
            (folder / name).write_bytes(text.encode())
        return folder / "mine.yaml"

    def nines(self, *arguments, code=0):
        done = subprocess.run([os.environ["NINES"], *arguments], capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout

    def said(self, *arguments, code=0):
        return " ".join(self.nines(*arguments, code=code).split())

    def imported(self, files):
        folder = self.saved(files).parent
        cluster = yaml.safe_load(self.nines("import", "--profile", "kafka-4", *[folder / name for name in files]))["cluster"]
        keys = ["brokers", "partitions", "replication", "inSync", "footprint", "topics"]
        controllers = cluster["controllers"]
        return {**{key: cluster.get(key) for key in keys}, "controllers": (controllers["count"], len(controllers))}

    def test_all_forms_give_the_same_brokers_and_topics(self):
        for cluster in map(drawn, range(CLUSTERS)):
            first = self.imported(strimzi(cluster))
            self.assertEqual(first["brokers"], cluster["brokers"])
            self.assertEqual(first["partitions"], sum(topic["partitions"] for topic in cluster["topics"].values()))
            listed = {topic["name"]: topic for topic in first["topics"] or []}
            for name, topic in cluster["topics"].items():
                self.assertEqual(listed.get(name, {}).get("replication", first["replication"]), topic["replicas"])
            for form in FORMS[1:]:
                self.assertEqual(self.imported(form(cluster)), first, form(cluster))

    def test_all_forms_have_tiered_topics(self):
        cluster = changed(drawn(2), "wide", **{"remote.storage.enable": "true", "local.retention.ms": HOUR_MS})
        refused = self.imported(strimzi(cluster))["topics"]
        self.assertNotIn("tiered", next(topic for topic in refused if topic["name"] == "wide"))
        cluster["config"]["remote.log.storage.system.enable"] = "true"
        for form in FORMS:
            wide = next(topic for topic in self.imported(form(cluster))["topics"] if topic["name"] == "wide")
            self.assertEqual((wide["tiered"], wide["localRetention"]), (True, "3600000ms"))
        base, head = self.saved(strimzi(cluster)), self.saved(strimzi(drawn(2)))
        self.assertIn("object storage", self.said("compare", base, head, *GATE, *SHORT, code=5))

    def test_files_from_windows_or_a_terminal_mean_the_same(self):
        files = properties(drawn(1))
        for change in [lambda text: "\ufeff" + text.replace("\n", "\r\n"), lambda text: "# cat\n" + text.expandtabs()]:
            self.assertEqual(self.imported({name: change(text) for name, text in files.items()}), self.imported(files))

    def test_a_weaker_topic_never_passes_and_a_longer_retention_does(self):
        for seed in range(CLUSTERS):
            cluster, form = drawn(seed), FORMS[seed % len(FORMS)]
            name = random.Random(seed).choice(sorted(cluster["topics"]))
            base = self.saved(form(cluster))
            for change in weakenings(cluster, name):
                head = self.saved(form(changed(cluster, name, **change)))
                self.assertIn(f"Topic {name} ", self.said("compare", base, head, *GATE, *SHORT, code=5), (seed, change))
            longer = self.saved(form(changed(cluster, name, **{"retention.ms": 200 * HOUR_MS})))
            self.assertRegex(self.said("compare", base, longer, *GATE, *SHORT), "^Passed", seed)

    def test_the_gate_judges_topics_next_to_figures_on_controllers(self):
        cluster = drawn(2)
        base = self.saved(strimzi(cluster), profile=False)
        for change in weakenings(cluster, "wide"):
            head = self.saved(strimzi(changed(cluster, "wide", **change)), profile=False)
            self.assertIn("Topic wide ", self.said("compare", base, head, *GATE, "--method", "exact", code=5))

    def test_the_gate_knows_topics_that_keep_records_for_ever(self):
        cluster = drawn(2)
        limited = self.saved(strimzi(cluster))
        for change in {"retention.ms": -1}, {"retention.ms": 2**63 - 1}, {"cleanup.policy": "compact"}:
            unlimited = self.saved(strimzi(changed(cluster, "wide", **change)))
            self.assertIn("deletes records earlier", self.said("compare", unlimited, limited, *GATE, *SHORT, code=5))
            self.nines("compare", limited, unlimited, *GATE, *SHORT, "--no-enforce")

    def test_the_gate_judges_what_a_scenario_overrides(self):
        for seed in range(CLUSTERS):
            base = self.saved(strimzi(drawn(seed)))
            scenario = yaml.safe_load(base.read_text())
            scenario["cluster"]["footprint"] = {"retention": "1h"}
            head = base.with_name("head.yaml")
            head.write_text(yaml.safe_dump(scenario))
            self.assertIn("Topic wide ", self.said("compare", base, head, *GATE, *SHORT, code=5))
            scenario["cluster"] = {"profile": "kafka-4", "topics": [{"name": "wide", "partitions": 1}]}
            head.write_text(yaml.safe_dump(scenario))
            self.assertIn("Fewer partitions of wide", self.said("compare", base, head, *GATE, *SHORT, code=5))

    def test_an_older_image_gets_its_own_defaults(self):
        for form in compose, stateful_sets:
            files = {name: text.replace(IMAGE, "bitnami/kafka:3.7.1-debian-12-r4") for name, text in form(drawn(1)).items()}
            self.assertIs(self.imported(files)["inSync"]["eligibleLeaders"], False)

    def test_two_racks_are_two_zones(self):
        files = {f"{n}.properties": f"process.roles=broker,controller\nnode.id: {n}\n  broker.rack r{n // 2}\n" for n in range(3)}
        self.assertIn("3 brokers in 2 zones", self.said("run", self.saved(files), *SHORT))

    def test_files_mean_the_data_unless_the_call_or_the_scenario_fits_only_controllers(self):
        cluster = drawn(3)
        cluster["config"]["offsets.topic.replication.factor"] = 3
        cluster["topics"] = {"clicks": {"partitions": 9, "replicas": 3}, "ledger": {"partitions": 2, "replicas": 1}}
        scenario = self.saved(strimzi(cluster), profile=False)
        file = scenario.with_name("bus.yaml")
        for call in file, scenario:
            self.assertRegex(self.said("run", call, *SHORT), "11 partitions; weakest: topic ledger, 1 replica.*Topic ledger: with one")
        self.assertIn("profile: kafka-4", self.nines("import", file))
        self.assertIn("profile: kafka-kraft-4", self.nines("import", file, "--profile", "kafka-kraft-4"))
        controllers = [file, "--set", "cluster.profile=kafka-kraft-4", *SHORT]
        for call in [file, "--method", "exact"], [scenario, "--set", "cluster.learners=1", "--set", "cluster.brokers=4", *SHORT], controllers:
            self.assertRegex(self.said("run", *call), "controllers only.*kafka-4.*stops topic ledger")
        whole, part = (json.loads(self.nines("run", *call, "--format", "json")) for call in ([file, *SHORT], controllers))
        self.assertEqual(set(part) - set(whole), set())
        self.assertIn("data_loss.work_per_year", whole["metrics"])


if __name__ == "__main__":
    unittest.main()
