"""The gate compares the settings of files that the model cannot express, and says that it has no figures."""
import os
import subprocess
import unittest

from gate_files_test import Folder

STRIMZI = """apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: log}
spec:
  kafka:
    version: 3.6.1
    replicas: 3
    config: {inter.broker.protocol.version: "3.6", min.insync.replicas: 2}
    authorization: {type: simple}
    storage: {type: persistent-claim, size: 100Gi}
  zookeeper: {replicas: 5, storage: {type: persistent-claim, size: 10Gi}}
"""
KRAFT = STRIMZI[:STRIMZI.index("  zookeeper")] + """---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: all, labels: {strimzi.io/cluster: log}}
spec: {replicas: 3, roles: [controller, broker], storage: {type: persistent-claim, size: 100Gi}}
"""
BROKER = """  NAME:
    image: confluentinc/cp-kafka:7.4.1
    environment: {KAFKA_ZOOKEEPER_CONNECT: "keeper:2181", KAFKA_LOG_RETENTION_HOURS: "${HOURS}"}
"""
COMPOSE = """services:
  keeper: {image: "zookeeper:3.8.1", volumes: ["./zoo.cfg:/conf/zoo.cfg"]}
  shop: {image: "shop:1", environment: {PASSWORD: made-up-1}}
""" + BROKER.replace("NAME", "one")
NEIGHBOURS = {".env": "HOURS=168\n", "zoo.cfg": "tickTime=2000\n"}
OLD_CHART = """global: {image: {tag: 8.1.5}, ingress: {host: a.example}}
zeebe: {clusterSize: 3, replicationFactor: 3}
"""


def topic(spec):
    return ("---\napiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\n"
            f"metadata: {{name: orders, labels: {{strimzi.io/cluster: log}}}}\nspec: {spec}\n")


class TwoFiles(Folder):
    def change(self, code, before, after, *options):
        self.assertNotEqual(before, after)
        self.write({"a.yaml": before, "b.yaml": after} | NEIGHBOURS)
        self.gate(code, "a.yaml", "b.yaml", "--in-place", *options)
        self.assertIn("No figures were computed.", self.said)
        self.assertNotIn("no less safe", self.said)

    def refused(self, before, after, *options):
        self.write({"a.yaml": before, "b.yaml": after})
        done = subprocess.run([os.environ["NINES"], "compare", "a.yaml", "b.yaml", *options], cwd=self.folder,
                              capture_output=True, text=True, check=False)
        self.assertEqual((done.returncode, done.stdout), (3, ""), done.stderr)
        return done.stderr

    def test_a_later_release_of_scala_does_not_hide_a_downgrade_of_kafka(self):
        def with_tag(tag):
            return COMPOSE.replace("confluentinc/cp-kafka:7.4.1", "example/kafka:" + tag)
        self.change(0, with_tag("2.12-3.4.1"), with_tag("2.13-3.5.0"))
        self.change(5, with_tag("2.12-3.4.1"), with_tag("2.13-3.3.0"))
        self.change(7, with_tag("2.12-2.8.1"), with_tag("2.13-2.6.0"))

    def test_changes_outside_the_subject_pass_and_the_answer_gives_the_reason(self):
        for text, old, new, reason in ((STRIMZI, "simple", "opa", "uses ZooKeeper"),
                                       (COMPOSE, "made-up-1", "made-up-2", "ZooKeeper has no profile"),
                                       (OLD_CHART, "a.example", "b.example", "Camunda 8.1 is too old"),
                                       (OLD_CHART, "8.1.5", "8.1.7", "Camunda 8.1 is too old")):
            with self.subTest(new):
                self.change(0, text, text.replace(old, new), "--enforce")
                self.assertIn(reason, self.said)
                self.assertIn(reason, (self.folder / "out.json").read_text())
                self.assertIn(reason, (self.folder / "out.xml").read_text())

    def test_changes_inside_the_subject_stop_until_they_are_confirmed_even_without_enforce(self):
        for text, old, new in ((STRIMZI, "replicas: 3", "replicas: 1"), (STRIMZI, "replicas: 5", "replicas: 1"),
                               (STRIMZI, "100Gi", "50Gi"), (COMPOSE, "keeper:2181", "other:2181"),
                               (COMPOSE, "3.8.1", "3.4.1"), (COMPOSE, BROKER.replace("NAME", "one"), BROKER.replace("NAME", "two")),
                               (OLD_CHART, "clusterSize: 3", "clusterSize: 1"), (OLD_CHART, "8.1.5", "8.3.0"),
                               (OLD_CHART, "8.1.5", "8.1.2")):
            with self.subTest(new):
                self.change(7, text, text.replace(old, new))
                self.change(0, text, text.replace(old, new), *self.proposed())

    def test_harmful_settings_fail(self):
        self.change(5, STRIMZI, STRIMZI.replace("insync.replicas: 2", "insync.replicas: 1"))
        self.change(5, STRIMZI + topic("{replicas: 3}"), STRIMZI)

    def test_a_new_topic_passes_only_if_it_is_plainly_safe(self):
        for code, spec in ((0, "{replicas: 3}"), (7, "{replicas: 2}"), (7, "{replicas: 3, topicName: other}"),
                           (7, "{replicas: 3, config: {min.insync.replicas: 3}}")):
            with self.subTest(spec):
                self.change(code, STRIMZI, STRIMZI + topic(spec))

    def test_releases_of_kafka(self):
        self.change(0, STRIMZI, STRIMZI.replace("3.6", "3.7"))
        self.change(7, STRIMZI, STRIMZI.replace('"3.6"', '"3.7"'))
        self.change(5, STRIMZI, STRIMZI.replace("3.6.1", "3.5.2"))
        self.change(0, STRIMZI, STRIMZI.replace("3.6.1", "3.5.2"), "--confirm=downgrade")
        self.change(5, STRIMZI.replace("3.6", "2.8"), STRIMZI)
        self.assertIn("cannot use ZooKeeper", self.refused(STRIMZI, STRIMZI.replace("3.6.1", "4.0.0"), "--policy=safety"))

    def test_several_brokers_without_an_operator_need_a_fixed_protocol_for_an_upgrade(self):
        two = COMPOSE + BROKER.replace("NAME", "two")
        fixed = two.replace("{KAFKA_ZOO", '{KAFKA_INTER_BROKER_PROTOCOL_VERSION: "3.3", KAFKA_ZOO')
        for code, text in (0, COMPOSE), (7, two), (0, fixed):
            self.change(code, text, text.replace("7.4.1", "7.5.0"))
        self.change(0, fixed, fixed.replace('"3.3"', '"3.4"'))
        self.change(7, fixed, fixed.replace('"3.3"', '"3.5"').replace("7.4.1", "7.5.0"))

    def test_a_migration_to_kraft_stops(self):
        self.change(7, STRIMZI, KRAFT)
        self.assertIn("only the new files can be modelled", str(self.json))

    def test_errors_and_requests_for_figures_keep_their_exit_code(self):
        other = STRIMZI.replace("simple", "opa")
        for options in (("--gate",), ("--policy=safety", "--all-changes"), ("--policy=safety", "--fail-on=latency.p99"),
                        ("--policy=safety", "--tolerance=requests.succeeded=20%"), ("--policy=safety", "--format=csv"), ()):
            with self.subTest(options):
                self.assertIn("uses ZooKeeper", self.refused(STRIMZI, other, *options))
        self.refused(KRAFT, STRIMZI, "--policy=safety")
        self.refused(STRIMZI, STRIMZI + "  broken: [\n", "--policy=safety")
        self.refused('services: {shop: {image: "shop:1"}}\n', 'services: {shop: {image: "shop:2"}}\n', "--policy=safety")


class Repository(Folder):
    def git(self, *arguments):
        subprocess.run(["git", "-c", "user.name=a", "-c", "user.email=a@example.org", *arguments], cwd=self.folder,
                       env=self.environment, check=True, capture_output=True)

    def setUp(self):
        super().setUp()
        files = {"log/kafka.yaml": STRIMZI, "log/topics.yaml": topic("{replicas: 3}"), "dev/compose.yaml": COMPOSE,
                 "flow/values.yaml": OLD_CHART, "flow/cluster.yaml": "apiVersion: nines/v1\nkind: Scenario\nfrom: values.yaml\n"}
        self.files = files | {"dev/" + name: text for name, text in NEIGHBOURS.items()}
        self.write({side + name: text for side in ("old/", "fleet/") for name, text in self.files.items()})
        self.git("init", "-q")
        self.git("add", "fleet")
        self.git("commit", "-qm", "first")

    def test_one_file_and_both_kinds_of_folders_agree(self):
        for code, cluster, name, old, new in ((0, "log/kafka.yaml", "log/kafka.yaml", "simple", "opa"),
                                              (7, "log/kafka.yaml", "log/kafka.yaml", "replicas: 5", "replicas: 1"),
                                              (7, "log/kafka.yaml", "log/kafka.yaml", STRIMZI, KRAFT),
                                              (5, None, "log/topics.yaml", "3", "2"),
                                              (7, "dev/compose.yaml", "dev/.env", "168", "1"),
                                              (7, "dev/compose.yaml", "dev/zoo.cfg", "2000", "20"),
                                              (0, "flow/cluster.yaml", "flow/values.yaml", "a.example", "b.example"),
                                              (7, "flow/cluster.yaml", "flow/values.yaml", "Size: 3", "Size: 1"),
                                              (7, "flow/cluster.yaml", "flow/cluster.yaml", "from", "zones: 1\nfrom")):
            self.write({"fleet/" + name: self.files[name].replace(old, new)})
            calls = [("old", "fleet", "--in-place", "--enforce"), ("fleet", "--base=HEAD", "--enforce")]
            calls += [("fleet/" + cluster, "--base=HEAD")] if cluster else []
            for call in calls:
                with self.subTest((name, new, call)):
                    self.gate(code, *call)
                    self.assertIn("No figures were computed", self.said)
            self.write({"fleet/" + name: self.files[name]})

    def test_a_folder_passes_with_no_enforce(self):
        self.write({"fleet/log/kafka.yaml": STRIMZI.replace("replicas: 5", "replicas: 1")})
        self.gate(0, "fleet", "--base=HEAD", "--no-enforce")
        self.gate(7, "fleet", "--base=HEAD")

    def test_unchanged_clusters_pass(self):
        self.gate(0, "fleet", "--base=HEAD", "--enforce")
        self.assertIn("3 clusters; 3 unchanged", self.said)

    def test_a_new_cluster_stops(self):
        self.write({"fleet/new.yaml": STRIMZI})
        self.gate(7, "fleet/new.yaml", "--base=HEAD")
        self.gate(7, "fleet", "--base=HEAD", "--enforce")

    def test_a_moved_compose_project_stops(self):
        self.git("mv", "fleet/dev", "fleet/test")
        self.gate(7, "fleet/test/compose.yaml", "--base=HEAD")
        self.assertIn("Compose names the volumes", self.said)


if __name__ == "__main__":
    unittest.main()
