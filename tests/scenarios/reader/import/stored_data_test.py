"""Imports find where the data is: volumes of Compose, configurations that are written at the start, operators' resources, and a storage per region."""
import json
import re
import subprocess
import unittest

from facts_test import CLAIM, ETCD, RABBIT, TIKV, Case, resource, static_pod

LOST = "node-replacement: {effect: replace}"
RAFT = 'storage "raft" {\n  performance_multiplier = 3\n}\nseal "awskms" {\n  secret_key = "made-up"\n}\n'
ASSUMED = "assumes Raft storage"


class Changes(Case):
    def gate(self, before, after, code):
        self.write("all.yaml", *before)
        for call in ("init", "add all.yaml", "-c user.name=test -c user.email=test@example.org -c commit.gpgsign=false commit --allow-empty -m base"):
            subprocess.run(["git", *call.split()], cwd=self.folder, check=True, capture_output=True)
        self.write("all.yaml", *after)
        return self.nines("compare all.yaml --base HEAD --policy safety", (code,))


class StorageInTwoRegions(Case):
    def downtime(self, nodes):
        self.write("values.yaml", {"global": {"multiregion": {"regions": 2}}, "elasticsearch": {"master": {"replicaCount": nodes}},
                                   "zeebe": {"clusterSize": 8, "partitionCount": 8, "replicationFactor": 4, "pvcSize": "2300Mi",
                                             "resources": {"limits": {"memory": "4Gi"}}}})
        return 100 - float(re.search(r"Availability ([\d.]+) %", self.nines("run values.yaml --method exact", (0, 5)))[1])

    def test_a_third_node_in_each_region_is_better_than_two(self):
        self.assertLess(self.downtime(3), self.downtime(2))


class ComposeVolumes(Changes):
    ZEEBE = {"image": "camunda/zeebe:8.7.1"}

    def service(self, service, **sections):
        return self.imported({"services": {"one": service}} | sections)

    def test_data_in_a_volume_or_on_the_host_is_kept(self):
        for service in (self.ZEEBE | {"volumes": ["log:/usr/local/zeebe/data"]}, self.ZEEBE | {"volumes": ["./log:/usr/local/zeebe/data/:z"]},
                        self.ZEEBE | {"volumes": [{"type": "bind", "source": "./log", "target": "/usr/local/zeebe/data"}]},
                        self.ZEEBE | {"volumes": ["log:/srv"], "environment": {"ZEEBE_BROKER_DATA_DIRECTORY": "/srv/log"}},
                        self.ZEEBE | {"volumes_from": ["other"]},
                        {"image": ETCD, "command": "etcd --data-dir /kv/1", "volumes": ["kv:/kv"], "tmpfs": "/tmp"},
                        {"image": "nats:2.14.1", "command": "-js -sd /bus", "volumes": ["bus:/bus/jetstream"]},
                        {"image": "rabbitmq:4.1", "volumes": ["queues:/var/lib/rabbitmq"]}):
            text = self.service(service)
            self.assertNotIn(LOST, text, service)
            self.assertIn("type: gp3", text, service)

    def test_other_data_is_lost_with_the_container(self):
        for service in (self.ZEEBE, self.ZEEBE | {"volumes": ["/usr/local/zeebe/data"]}, self.ZEEBE | {"volumes": ["log:/data"]},
                        self.ZEEBE | {"volumes": ["log:/usr/local/zeebe/data"], "environment": {"ZEEBE_BROKER_DATA_DIRECTORY": "/srv/log"}},
                        {"image": ETCD, "command": "etcd --data-dir /kv", "volumes": ["kv:/var/lib/etcd"]},
                        {"image": "rabbitmq:4.1", "volumes": ["./keys:/keys:ro", "./out:/var/log/rabbitmq", "./more:/etc/rabbitmq"]}):
            text = self.service(service)
            self.assertIn(LOST, text, service)
            self.assertRegex(text, r"all.yaml:\d+:\d+: warning: the service one has no persistent volume")

    def test_a_named_volume_may_be_memory(self):
        text = self.service(self.ZEEBE | {"volumes": ["log:/usr/local/zeebe/data"]}, volumes={"log": {"driver_opts": {"type": "tmpfs", "device": "tmpfs"}}})
        self.assertIn("type: memory", text)

    def test_removing_the_volume_is_not_safe(self):
        kept, lost = ([{"services": {"one": self.ZEEBE | own}}] for own in ({"volumes": ["log:/usr/local/zeebe/data"]}, {}))
        self.assertIn("Ephemeral disks no yes FAILED", self.gate(kept, lost, 5))
        self.gate(lost, kept, 0)


def pods(image, folder, args=(), variable=None, text="", name="main", replicas=3):
    """Pods with a claim on /store and an emptyDir on /scratch/data. FOLDER in the arguments and in the text is replaced, and a variable is set to it."""
    mounts = [{"name": "data", "mountPath": "/store"}, {"name": "scratch", "mountPath": "/scratch/data"}, {"name": "files", "mountPath": "/etc/server"}]
    container = {"image": image, "args": [word.replace("FOLDER", folder) for word in args], "volumeMounts": mounts,
                 "env": [{"name": variable, "value": folder}] if variable else []}
    pod = {"containers": [container], "volumes": [{"name": "scratch", "emptyDir": {}}, {"name": "files", "configMap": {"name": name}}]}
    return [resource("StatefulSet", name, "apps/v1", spec={"replicas": replicas, "template": {"spec": pod}, "volumeClaimTemplates": CLAIM}),
            resource("ConfigMap", name, data={"server.conf": text.replace("FOLDER", folder)})]


class PodVolumes(Changes):
    NATS = {"text": 'jetstream {\n store_dir: "FOLDER"\n}'}

    def test_the_folder_of_each_product_must_be_on_the_claim(self):
        for image, setting in (("nats:2.14.1", self.NATS), (ETCD, {"args": ["--data-dir=FOLDER"]}), (TIKV, {"args": ["--data-dir", "FOLDER"]}),
                               ("consul:1.19", {"args": ["agent", "-server", "-data-dir=FOLDER"]}),
                               ("nomad:1.9.0", {"args": ["agent", "-server"], "text": 'data_dir = "FOLDER"'}),
                               ("vault:1.19.0", {"args": ["server"], "text": 'storage "raft" {\n path = "FOLDER"\n}'}),
                               ("apache/kafka:4.0.0", {"variable": "KAFKA_LOG_DIRS"}), (RABBIT, {"variable": "RABBITMQ_MNESIA_BASE"}),
                               ("redpanda:v24.2.1", {"text": "redpanda:\n  data_directory: FOLDER\n"}),
                               ("cockroachdb/cockroach:v24.1.0", {"args": ["start", "--store=path=FOLDER,size=90%"]}),
                               ("camunda/zeebe:8.7.1", {"variable": "ZEEBE_BROKER_DATA_DIRECTORY"})):
            for folder, is_lost in (("/store/log", False), ("/stored", True), ("/scratch/data/log", True)):
                with self.subTest(image=image, folder=folder):
                    text = self.imported(*pods(image, folder, **setting))
                    self.assertEqual(LOST in text, is_lost, text)
                    self.assertEqual("is outside the data volume" in text, is_lost, text)
                    self.assertIn("size: 12Gi", text)

    def test_a_path_with_a_variable(self):
        for folder, is_lost in (("/store/$(POD)", False), ("/run/$(POD)", True)):
            self.assertEqual(LOST in self.imported(*pods(ETCD, folder, ["--data-dir=FOLDER"])), is_lost, folder)

    def test_nats_without_the_setting_writes_to_tmp(self):
        self.assertIn(LOST, self.imported(*pods("nats:2.14.1", "", ["-js"])))

    def test_the_second_workload_counts_too(self):
        args = ["--data-dir=FOLDER", "--initial-cluster=a=http://a-0.kv:2380,b=http://b-0.kv:2380"]
        text = self.imported(*pods(ETCD, "/store", args, name="a", replicas=1), *pods(ETCD, "/tmp", args, name="b", replicas=1))
        self.assertIn(LOST, text)
        self.assertIn("b does not keep its data on a persistent volume", text)

    def test_a_static_pod(self):
        for folder, is_lost in (("/var/lib/etcd", False), ("/var/lib/restored", True)):
            pod = static_pod("n1", [1])
            pod["spec"]["containers"][0]["command"].append("--data-dir=" + folder)
            text = self.imported(pod)
            self.assertEqual((LOST in text, "is outside the data volume" in text), (is_lost, is_lost), text)

    def test_moving_the_folder_off_the_claim_is_not_safe(self):
        kept, lost = (pods("nats:2.14.1", folder, **self.NATS) for folder in ("/store", "/run/bus"))
        self.assertIn("Ephemeral disks no yes FAILED", self.gate(kept, lost, 5))
        self.gate(lost, kept, 0)

    def test_a_first_claim_is_no_smaller_volume(self):
        lost, kept = (pods("nats:2.14.1", folder, **self.NATS) for folder in ("/scratch/data", "/store"))
        del lost[0]["spec"]["volumeClaimTemplates"]
        self.assertNotIn("Smaller volume", self.gate(lost, kept, 0))


def servers(writer, image="hashicorp/vault:1.19.0", args=("server", "-config=/made"), claims=(), volume="made"):
    pod = {"initContainers": [{"image": "toolbox:1", "volumeMounts": [{"name": volume, "mountPath": "/made"}]} | writer],
           "containers": [{"image": image, "args": args, "volumeMounts": [{"name": "made", "mountPath": "/made"}]}],
           "volumes": [{"name": "made", "emptyDir": {}}]}
    return resource("StatefulSet", "safe", "apps/v1", spec={"replicas": 3, "template": {"spec": pod}, "volumeClaimTemplates": claims})


def from_variable(**variable):
    return {"command": ["sh", "-c", 'printf %s "$TEXT_OF_CONF" > /made/main.hcl'], "env": [{"name": "TEXT_OF_CONF"} | variable]}


class WrittenConfigurations(Case):
    def test_an_init_container_writes_that_of_vault(self):
        for writer in (from_variable(value=RAFT), from_variable(valueFrom={"configMapKeyRef": {"name": "texts", "key": "main"}}),
                       {"env": [{"name": "SERVER_CONFIG", "value": RAFT}]}, {"command": ["sh", "-c", f"cat > /made/main.hcl <<END\n{RAFT}END\n"]},
                       {"command": ["sh", "-c", f"printf {json.dumps('ui = true' + chr(10) + RAFT)} > /made/main.hcl"]}):
            text = self.imported(servers(writer), resource("ConfigMap", "texts", data={"main": RAFT}))
            self.assertSize(text, 3, 1, 3)
            self.assertRegex(text, "electionTimeout: 3s", writer)
            self.assertIn("unseal: auto", text)
            self.assertNotRegex(text, "made-up|" + ASSUMED)

    def test_a_service_writes_its_own(self):
        service = {"image": "hashicorp/vault:1.19.0", "environment": {"TEXT": RAFT},
                   "command": ["sh", "-c", 'echo "$$TEXT" > /a.hcl; exec vault server -config=/a.hcl']}
        self.assertIn("electionTimeout: 3s", self.imported({"services": {"safe": service}}))

    def test_consul_and_nomad(self):
        writer = from_variable(value="bootstrap_expect = 3\nraft_multiplier = 2\n")
        for image in ("hashicorp/consul:1.19.0", "hashicorp/nomad:1.9.0"):
            self.assertIn("electionTimeout: 2s", self.imported(servers(writer, image, ["agent"])))

    def test_a_container_without_a_shared_volume_writes_none(self):
        self.assertIn("name no storage", self.imported(servers(from_variable(value=RAFT), volume="other"), code=3))

    def test_a_claim_stands_for_raft_unless_a_storage_is_named(self):
        hidden = from_variable(valueFrom={"secretKeyRef": {"name": "safe", "key": "main"}})
        text = self.imported(servers(hidden, claims=CLAIM))
        self.assertIn(ASSUMED, text)
        self.assertIn("the variable TEXT_OF_CONF is not read", text)
        self.imported(servers(hidden, claims=[CLAIM[0] | {"metadata": {"name": "audit"}}]), code=3)
        self.assertIn("has the storage 'file'", self.imported(servers(from_variable(value='storage "file" {}'), claims=CLAIM), code=3))


def etcd_cluster(group, name="kv", **spec):
    return resource("EtcdCluster", name, group + "/v1alpha1", spec=spec)


def apart(labels):
    term = {"topologyKey": "topology.kubernetes.io/zone", "labelSelector": {"matchLabels": labels}}
    return {"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}}


class Operators(Changes):
    def test_each_operator_of_etcd(self):
        claim = CLAIM[0]["spec"]
        for cluster in (etcd_cluster("operator.etcd.io", size=3, version="v3.6.2", storageSpec={"volumeSizeRequest": "12Gi"},
                                     etcdOptions=["--election-timeout=2000"], podTemplate={"spec": apart({"app": "kv"})}),
                        etcd_cluster("etcd.database.coreos.com", size=3, version="3.6.2", pod=apart({"etcd_cluster": "kv"}) | {
                            "persistentVolumeClaimSpec": claim, "etcdEnv": [{"name": "ETCD_ELECTION_TIMEOUT", "value": "2000"}]}),
                        etcd_cluster("etcd.aenix.io", options={"election-timeout": "2000"}, storage={"volumeClaimTemplate": {"spec": claim}},
                                     podTemplate={"spec": apart({"app.kubernetes.io/name": "etcd"}) | {"containers": [{"name": "etcd", "image": ETCD}]}}),
                        etcd_cluster("etcd.improbable.io", replicas=3, version="3.6.2", storage={"volumeClaimTemplate": claim},
                                     podTemplate=apart({"etcd.improbable.io/cluster-name": "kv"}))):
            text = self.imported(cluster)
            self.assertSize(text, 3, 1, 3)
            for part in ("profile: etcd-3.6", "size: 12Gi", "spread: scheduler"):
                self.assertIn(part, text, cluster)
            self.assertNotIn(LOST, text)
            self.assertEqual("electionTimeout: 2000ms" in text, "improbable" not in cluster["apiVersion"], text)

    def test_etcd_without_claims(self):
        self.assertIn(LOST, self.imported(etcd_cluster("operator.etcd.io", size=3)))
        self.assertIn("type: memory", self.imported(etcd_cluster("etcd.aenix.io", storage={"emptyDir": {"medium": "Memory"}})))

    def test_a_budget_without_limits_keeps_a_quorum(self):
        self.assertIn("maxUnavailable: 2", self.imported(etcd_cluster("etcd.aenix.io", replicas=5, podDisruptionBudgetTemplate={})))

    def test_wrong_resources(self):
        self.assertRegex(self.imported(etcd_cluster("operator.etcd.io", replicas=3), code=3), r"all.yaml:\d+:\d+: error: .* needs spec.size")
        self.assertIn("whole number", self.imported(etcd_cluster("operator.etcd.io", size="many"), code=3))
        self.assertIn("a separate cluster for each resource", self.imported(*(etcd_cluster("operator.etcd.io", name, size=1) for name in "ab")))

    def test_the_policy_sees_downgrades(self):
        def etcd(version):
            return [etcd_cluster("operator.etcd.io", size=3, version=version, storageSpec={"volumeSizeRequest": "12Gi"})]

        def redpanda(version):
            return [resource("Redpanda", "bus", "cluster.redpanda.com/v1alpha2", spec={"clusterSpec": {"image": {"tag": version}}})]

        def kafka(version):
            pool = resource("KafkaNodePool", "voters", "kafka.strimzi.io/v1",
                            spec={"replicas": 3, "roles": ["controller"], "storage": {"type": "persistent-claim", "size": "50Gi"}})
            pool["metadata"]["labels"] = {"strimzi.io/cluster": "bus"}
            return [resource("Kafka", "bus", "kafka.strimzi.io/v1", spec={"kafka": {"version": version}}), pool]

        for files, new, old in ((etcd, "v3.6.2", "v3.5.21"), (redpanda, "v24.3.1", "v24.2.7"), (kafka, "4.1.0", "4.0.0")):
            with self.subTest(files.__name__):
                self.assertRegex(self.gate(files(new), files(old), 5), r"Downgrade [\d.]+ [\d.]+ FAILED")


if __name__ == "__main__":
    unittest.main()
