"""Imports state no wrong fact: who forms a cluster, backups, stores in memory, machines, listeners, and the lengths in logs."""
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[3] / "support"))
from calls import report_only  # noqa: E402

CLAIM = [{"metadata": {"name": "data"}, "spec": {"resources": {"requests": {"storage": "12Gi"}}}}]
ETCD = "registry.example.org/etcd:v3.6.2"
RABBIT, TIKV = "rabbitmq:4.1", "pingcap/tikv:v8.5.0"
UNJOINED = "that joins the members"


def resource(kind, name, version="v1", namespace=None, **parts):
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name} | ({"namespace": namespace} if namespace else {})} | parts


def stateful_set(name, replicas, container, volume=None, namespace=None):
    pod = {"containers": [container | ({"volumeMounts": [{"name": "files", "mountPath": "/etc/server"}]} if volume else {})],
           "volumes": [{"name": "files"} | volume] if volume else []}
    return resource("StatefulSet", name, "apps/v1", namespace, spec={"replicas": replicas, "template": {"spec": pod}, "volumeClaimTemplates": CLAIM})


def configured(replicas, image, args, text):
    return [stateful_set("main", replicas, {"image": image, "args": args}, {"configMap": {"name": "files"}}),
            resource("ConfigMap", "files", data={"server.conf": text})]


def cron_job(schedule, script, name="nightly", volumes=(), namespace=None, **spec):
    pod = {"containers": [{"image": "toolbox:1", "command": ["sh", "-c", script]}], "volumes": list(volumes)}
    return resource("CronJob", name, "batch/v1", namespace, spec={"schedule": schedule, "jobTemplate": {"spec": {"template": {"spec": pod}}}} | spec)


def static_pod(name, members):
    command = ["etcd", f"--name={name}", "--initial-cluster=" + ",".join(f"n{i}=https://10.1.0.{i}:2380" for i in members)]
    container = {"image": "registry.k8s.io/etcd:3.5.21-0", "command": command, "resources": {"requests": {"cpu": "100m", "memory": "100Mi"}},
                 "volumeMounts": [{"name": "data", "mountPath": "/var/lib/etcd"}]}
    return {"apiVersion": "v1", "kind": "Pod", "status": {},
            "metadata": {"name": "etcd", "namespace": "kube-system", "labels": {"component": "etcd", "tier": "control-plane"}},
            "spec": {"hostNetwork": True, "containers": [container], "volumes": [{"name": "data", "hostPath": {"path": "/var/lib/etcd"}}]}}


class Case(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def nines(self, call, codes=(0,)):
        words = [os.environ["NINES"], *report_only(shlex.split(call))]
        done = subprocess.run(words, cwd=self.folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        self.assertIn(done.returncode, codes, f"{call}\n{done.stdout}")
        return " ".join(done.stdout.split())

    def write(self, name, *documents):
        (self.folder / name).parent.mkdir(exist_ok=True)
        (self.folder / name).write_text("\n---\n".join(one if isinstance(one, str) else json.dumps(one, indent=1) for one in documents))
        return name

    def imported(self, *documents, code=0):
        return self.nines("import " + self.write("all.yaml", *documents), (code,))

    def assertSize(self, text, *size):
        self.assertEqual(tuple(int(re.search(rf" {key}: (\d+) ", text)[1]) for key in ("brokers", "partitions", "replication")), size, text)


class Clusters(Case):
    def services(self, image, **commands):
        return self.imported({"services": {name: {"image": image} | (own if isinstance(own, dict) else {"command": own}) for name, own in commands.items()}})

    def assertOne(self, text, members):
        self.assertIn(f" brokers: {members} ", text)
        self.assertNotIn("clusters", text)
        self.assertNotIn(UNJOINED, text)

    def assertApart(self, text, members, left_out):
        self.assertIn(f" brokers: {members} ", text)
        self.assertIn(f"the cluster of {left_out} is not read; the files have 2 clusters", text)

    def test_each_datacenter_of_consul_is_a_cluster(self):
        agent = "agent -server -bootstrap-expect="
        text = self.services("consul:1.19", east=agent + "1 -datacenter=east", west=agent + "1 -datacenter=west -retry-join-wan=east")
        self.assertApart(text, 1, "west")
        self.assertIn("they differ in datacenter", text)
        self.assertSize(text, 1, 1, 1)
        three = {"a": agent + "3", "b": agent + "3 -retry-join a", "c": agent + "3 -retry-join=b"}
        self.assertOne(self.services("consul:1.19", **three), 3)
        self.assertApart(self.services("consul:1.19", far=agent + "1 -datacenter=far -retry-join=a", **three), 3, "far")

    def test_members_that_wait_for_each_other_may_be_joined_by_hand(self):
        text = self.services("consul:1.19", **dict.fromkeys("abc", "agent -server -bootstrap-expect=3"))
        self.assertSize(text, 3, 1, 3)
        self.assertIn(UNJOINED, text)

    def test_members_with_a_folder_of_settings_are_not_torn_apart(self):
        server = {"command": "agent -server -config-dir=/etc/consul.d", "volumes": ["./consul:/etc/consul.d/"]}
        text = self.services("consul:1.19", **dict.fromkeys("abc", server))
        self.assertSize(text, 3, 1, 3)
        self.assertIn("the file ./consul is not read", text)

    def test_etcd_is_joined_by_its_list_of_members(self):
        def members(*names):
            return {name: "etcd --initial-cluster " + ",".join(f"{one}=http://{one}:2380" for one in names) for name in names}
        self.assertOne(self.services(ETCD, **members("a", "b", "c")), 3)
        self.assertApart(self.services(ETCD, **members("x"), **members("a", "b", "c")), 3, "x")
        by_address = "etcd --initial-cluster a=http://10.0.0.1:2380,b=http://10.0.0.2:2380,c=http://10.0.0.3:2380"
        self.assertApart(self.services(ETCD, alone="etcd", **dict.fromkeys("abc", by_address)), 3, "alone")
        self.assertApart(self.services(ETCD, **dict.fromkeys("ab", "etcd --initial-cluster default=http://localhost:2380")), 1, "b")

    def test_nats_is_joined_by_routes_and_not_by_gateways(self):
        seed = "-js --cluster_name bus --cluster nats://0.0.0.0:6222"
        self.assertOne(self.services("nats:2.14.1", a=seed, b=seed + " --routes=nats://me:pin@a:6222", c=seed + " --routes nats://me:pin@a:6222"), 3)
        for name, cluster, routes in ("a", "one", "b"), ("b", "one", "a"), ("c", "two", "c"):
            self.write(f"conf/{name}.conf", f"jetstream {{}}\ncluster {{\n name: {cluster}\n routes = [\n  nats://{routes}:6222\n  # nats://a:6222\n ]\n}}\n"
                       "gateway {name: g, gateways: [{name: one, url: nats://a:7222}]}\n")
        servers = {name: {"command": f"-c /etc/nats/{name}.conf", "volumes": ["./conf:/etc/nats"]} for name in "abc"}
        self.assertApart(self.services("nats:2.14.1", **servers), 2, "c")

    def test_redpanda_is_joined_by_seeds(self):
        self.assertOne(self.services("redpanda:v24.2.1", a="redpanda start", b="redpanda start --seeds a:33145", c="redpanda start --seeds a:33145"), 3)
        self.assertApart(self.services("redpanda:v24.2.1", source="redpanda start", target="redpanda start"), 1, "target")
        self.write("redpanda.yaml", "redpanda:\n  seed_servers:\n  - host:\n      address: a\n      port: 33145\n  rack: one\n")
        self.assertOne(self.services("redpanda:v24.2.1", **dict.fromkeys("abc", {"volumes": ["./redpanda.yaml:/etc/redpanda/redpanda.yaml"]})), 3)

    def test_vault_is_joined_by_retry_join(self):
        def server(leader):
            join = f'retry_join {{\n leader_api_addr = "https://{leader}:8200"\n leader_ca_cert_file = "/tls/ca.pem"\n}}'
            return {"command": "server", "environment": {"VAULT_LOCAL_CONFIG": f'storage "raft" {{\n{join}\n}}'}}
        self.assertApart(self.services("hashicorp/vault:1.19.0", a=server("b"), b=server("a"), c=server("a"), transit=server("transit")), 3, "transit")

    def test_zeebe_is_joined_by_contact_points_and_one_name(self):
        def broker(size, points, name="zeebe-cluster"):
            return {"environment": {"ZEEBE_BROKER_CLUSTER_CLUSTERSIZE": size, "ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS": points,
                                    "ZEEBE_BROKER_CLUSTER_CLUSTERNAME": name}}
        pair = dict.fromkeys("ab", broker(2, "a:26502,b:26502"))
        self.assertOne(self.services("camunda/zeebe:8.7.1", **pair), 2)
        self.assertApart(self.services("camunda/zeebe:8.7.1", c=broker(1, "c:26502"), **pair), 2, "c")
        self.assertApart(self.services("camunda/zeebe:8.7.1", c=broker(1, "a:26502", "trial"), **pair), 2, "c")

    def test_pods_of_zeebe_without_contact_points_get_a_warning(self):
        def pods(replicas, **more):
            variables = {"ZEEBE_BROKER_CLUSTER_CLUSTERSIZE": str(replicas)} | more
            container = {"image": "camunda/zeebe:8.7.1", "env": [{"name": name, "value": value} for name, value in variables.items()]}
            return self.imported(stateful_set("flow", replicas, container))
        self.assertIn("initial-contact-points " + UNJOINED, pods(3))
        self.assertOne(pods(1), 1)
        for points in ("flow-0.flow:26502,flow-1.flow:26502", "$(K8S_NAME)-0.$(K8S_SERVICE_NAME):26502"):
            self.assertOne(pods(3, ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS=points), 3)

    def test_tikv_is_joined_by_its_placement_drivers(self):
        self.assertOne(self.services(TIKV, a=["--pd=pd:2379"], b="--pd-endpoints http://pd:2379", c=["--pd", "spare:2379,pd:2379"]), 3)
        self.assertApart(self.services(TIKV, a=["--pd=pd-one:2379"], b=["--pd=pd-two:2379"]), 1, "b")
        self.assertOne(self.services(TIKV, **dict.fromkeys("ab", {"command": "--pd 127.0.0.1:2379", "network_mode": "service:pd"})), 2)
        self.write("tikv.toml", '[pd]\nendpoints = ["pd:2379"]\n')
        store = {"command": "--config=/tikv.toml", "volumes": ["./tikv.toml:/tikv.toml"]}
        self.assertApart(self.services(TIKV, a=store, b=store, c=store | {"command": "--config=/tikv.toml --pd=far:2379"}), 2, "c")

    def test_stores_may_name_different_members_of_one_placement_driver(self):
        def driver(flag):
            return {"image": "pingcap/pd:v8.5.0", "command": flag}
        stores = {"a": "--pd=pd1:2379", "b": "--pd=pd2:2379"}
        self.assertOne(self.services(TIKV, **stores, **dict.fromkeys(("pd1", "pd2"), driver("--initial-cluster=pd1=http://pd1:2380,pd2=http://pd2:2380"))), 2)
        self.assertOne(self.services(TIKV, **stores, pd1=driver("--name=pd1"), pd2=driver("--join=http://pd1:2379")), 2)
        self.assertApart(self.services(TIKV, **stores, **{one: driver(f"--initial-cluster={one}=http://{one}:2380") for one in ("pd1", "pd2")}), 1, "b")

    def test_rabbitmq_is_joined_by_settings_and_scripts(self):
        self.assertApart(self.services(RABBIT, a={}, b={}), 1, "b")
        join = "rabbitmqctl stop_app && rabbitmqctl join_cluster --ram rabbit@a; rabbitmqctl start_app"
        self.write("etc/rabbitmq.conf", "cluster_formation.classic_config.nodes.1 = rabbit@a\n# cluster_formation.classic_config.nodes.2 = rabbit@c\n")
        self.write("erlang.config", "[{rabbit, [{cluster_nodes,\n {['rabbit@a',\n%% 'rabbit@c',\n 'rabbit@b'], disc}}]}].\n")
        for second in ({"environment": ["RABBITMQ_CLUSTER_NODE_NAME=rabbit@a"]}, {"environment": {"JOIN_CLUSTER_HOST": "a"}},
                       {"environment": {"RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS": "-rabbit cluster_nodes {['rabbit@a','rabbit@b'],disc}"}},
                       {"environment": {"SETTINGS": "cluster_formation.classic_config.nodes.first=rabbit@a\nlog.console = true"}},
                       {"volumes": ["./etc/rabbitmq.conf:/etc/rabbitmq/conf.d/20-peers.conf:ro"]}, {"volumes": ["./etc:/etc/rabbitmq"]},
                       {"volumes": ["./erlang.config:/etc/rabbitmq/advanced.config"]},
                       {"command": ["sh", "-c", f"rabbitmq-server & sleep 9; {join}; wait"]}, {"post_start": [{"command": join}]}):
            with self.subTest(second):
                self.assertApart(self.services(RABBIT, a={}, b=second, c={}), 2, "c")

    def test_rabbitmq_is_joined_by_peer_discovery(self):
        def found_by(**texts):
            services = {name: {"image": RABBIT, "configs": [{"source": name, "target": "/etc/rabbitmq/rabbitmq.conf"}]} for name in texts}
            return self.imported({"services": services, "configs": {name: {"content": text} for name, text in texts.items()}})
        dns, consul = "cluster_formation.dns.hostname = ", "cluster_formation.consul.host = registry\ncluster_formation.consul.svc = "
        self.assertApart(found_by(a=dns + "queues", b=dns + "queues", c=dns + "trial"), 2, "c")
        self.assertApart(found_by(a=consul + "live", b=consul + "live", c=consul + "trial"), 2, "c")
        self.assertIn(UNJOINED, found_by(**dict.fromkeys("ab", "cluster_formation.peer_discovery_backend = aws")))
        pods = configured(3, RABBIT, [], "cluster_formation.peer_discovery_backend = rabbit_peer_discovery_k8s")
        self.assertOne(self.imported(*pods), 3)
        self.assertApart(self.imported(*pods, pods[0] | {"metadata": {"name": "trial"}}), 3, "trial")
        self.assertIn(UNJOINED, self.imported(*configured(3, RABBIT, [], "log.console = true")))

    def test_what_is_not_read_proves_nothing(self):
        self.write("plain.conf", "log.console = true\n")
        for node in ({"volumes": ["./absent.conf:/etc/rabbitmq/rabbitmq.conf"]}, {"volumes": ["./parts:/etc/rabbitmq/conf.d"]}, {"build": "."},
                     {"entrypoint": "/start.sh", "volumes": ["./plain.conf:/etc/rabbitmq/rabbitmq.conf", "./start.sh:/start.sh"]}):
            text = self.services(RABBIT, a=node, b=node)
            self.assertRegex(text, "a, b: a part of the configuration is computed or not read.* all 2 form one cluster", node)
        self.assertIn("computed or not read", self.imported(stateful_set("mq", 3, {"image": RABBIT}, {"secret": {"secretName": "mq-config"}})))

    def test_nodes_with_one_cookie_may_be_joined_by_a_helper(self):
        def node(cookie):
            return {"environment": {"RABBITMQ_ERLANG_COOKIE": cookie}}
        helper = node("made-up-1") | {"command": "rabbitmqctl -n rabbit@b join_cluster rabbit@a"}
        text = self.services(RABBIT, a=node("made-up-1"), b=node("made-up-1"), c=node("made-up-2"), helper=helper)
        self.assertApart(text, 2, "c")
        self.assertIn(UNJOINED, text)
        self.assertNotIn("made-up", text)

    def test_no_product_is_joined_without_a_warning(self):
        raft = {"command": "server", "environment": {"VAULT_RAFT_NODE_ID": "n"}}
        for image, service in ((ETCD, {}), ("apache/kafka:4.0.0", {}), ("redpanda:v24.2.1", {}), ("consul:1.19", "agent -server"), ("nats:2.14.1", "-js"),
                               ("nomad:1.9.0", "agent -server"), ("vault:1.19.0", raft), ("cockroachdb/cockroach:v24.1.0", "start"), (RABBIT, {}), (TIKV, {}),
                               ("camunda/zeebe:8.7.1", {})):
            with self.subTest(image):
                self.assertApart(self.services(image, a=service, b=service), 1, "b")

    def test_each_resource_of_an_operator_is_a_cluster(self):
        for replicas in (1, 3):
            clusters = (resource("RabbitmqCluster", name, "rabbitmq.com/v1beta1", spec={"replicas": replicas}) for name in "ab")
            text = self.imported(*clusters)
            self.assertApart(text, replicas, "b")
            self.assertNotIn(UNJOINED, text)

    def test_very_many_members_are_said_not_to_be_checked(self):
        names = [f"n{i}" for i in range(51)]
        for text in (self.services(RABBIT, **dict.fromkeys(names, {})), self.imported(*(stateful_set(name, 1, {"image": TIKV}) for name in names))):
            self.assertIn("the import does not check that their settings join them", text)
        self.assertIn("the files have 50 clusters", self.services(RABBIT, **dict.fromkeys(names[1:], {})))

    def test_workloads_are_joined_by_their_settings_too(self):
        def member(name, hosts, namespace=None):
            peers = ",".join(f"{host}=http://{host}-0.peers:2380" for host in hosts)
            return stateful_set(name, 1, {"image": ETCD, "args": ["--initial-cluster=" + peers]}, namespace=namespace)
        self.assertOne(self.imported(*(member(name, "abc") for name in "abc")), 3)
        self.assertApart(self.imported(member("a", "a"), member("b", "b")), 1, "b")
        self.assertApart(self.imported(member("a", "a", "live"), member("a", "a", "trial")), 1, "a")
        self.assertIn(UNJOINED, self.imported(stateful_set("a", 3, {"image": ETCD})))


class Products(Case):
    def test_etcd_in_other_images(self):
        for image in ("bitnamilegacy/etcd:3.5.21-debian-12-r5", "quay.io/coreos/etcd:v3.5.9-arm64", "registry.k8s.io/etcd:3.5.16-0",
                      "rancher/mirrored-coreos-etcd:v3.5.12", "rancher/hardened-etcd:v3.5.16-k3s1-build20241106", "mirror.example.org:5000/etcd-arm64:3.5.1"):
            self.assertIn("profile: etcd-3.5 # all.yaml", self.imported(stateful_set("kv", 3, {"image": image})), image)
        for container in ({"command": ["/usr/local/bin/etcd"]}, {"command": ["sh", "-c", "set -e\nexec etcd \\\n  --name $HOSTNAME"]},
                          {"args": ["--listen-peer-urls=http://0.0.0.0:2380"]}, {"env": [{"name": "ETCD_LISTEN_PEER_URLS", "value": "http://0.0.0.0:2380"}]}):
            text = self.imported(stateful_set("kv", 3, {"image": "platform/store:1.4.2"} | container))
            self.assertIn("profile: etcd-3.5 # assumed", text, container)
        for container in ({"image": "coreos/etcd-operator:v0.9.4"}, {"image": "api:1", "command": ["api", "--store", "etcd", "--data", "/var/lib/etcd", "-v"]}):
            self.assertIn("none of these resources", self.imported(stateful_set("kv", 3, container), code=3))

    def test_the_static_pods_of_kubeadm(self):
        files = [self.write(f"n{i}.yaml", static_pod(f"n{i}", range(1, i + 1))) for i in (1, 2, 3)]
        for named in (files[2:], files, files[::-1]):
            text = self.nines("import " + " ".join(named))
            self.assertSize(text, 3, 1, 3)
            self.assertIn("profile: etcd-3.5", text)
            self.assertIn("nodes: 3 # assumed", text)
            self.assertNotRegex(text, "podAntiAffinity|persistent volume|Camunda")
        self.assertIn("give the file of the last node", self.nines("import n1.yaml"))
        self.assertIn("3 members in 3 zones", self.nines("run n3.yaml --method exact"))

    def test_the_static_pod_of_rke2(self):
        pod = static_pod("n3", [])
        pod["spec"]["containers"][0] |= {"image": "rancher/hardened-etcd:v3.5.13-k3s1", "command": ["etcd", "--config-file=/var/lib/rancher/config"]}
        pod["metadata"]["annotations"] = {"etcd.k3s.io/initial": '{"initial-cluster":"a=https://a:2380,b=https://b:2380,c=https://c:2380","x":"y"}'}
        self.assertSize(self.imported(pod), 3, 1, 3)

    def test_nats_in_memory_loses_all_data(self):
        for store in ("jetstream {max_memory_store: 2G, max_file_store: 0}", '{"jetstream": {\n"max_file_store": 0,\n}}', "jetstream {\n max_file = 0GB\n}"):
            self.assertIn("type: memory", self.imported(*configured(3, "nats:2.14.1", [], store)), store)
        answer = self.nines("run all.yaml --replications 3")
        self.assertIn("keep their data in memory", answer)
        self.assertNotRegex(answer, "sync_interval|up to 2 min")
        for store in ("jetstream {max_file_store: 10Gi}", "jetstream {max_file_store: 0.5GB}", "jetstream {\n // max_file_store: 0\n}"):
            self.assertNotIn("type: memory", self.imported(*configured(3, "nats:2.14.1", [], store)), store)
        for off in ("# jetstream {}", "jetstream: disabled"):
            self.imported(*configured(3, "nats:2.14.1", [], off), code=3)

    def test_other_stores_in_memory(self):
        for service in ({"image": "consul:1.19", "command": "agent -dev -client 0.0.0.0"}, {"image": ETCD, "command": "etcd --data-dir /kv/1", "tmpfs": "/kv"},
                        {"image": "camunda/zeebe:8.7.1", "volumes": [{"type": "tmpfs", "target": "/usr/local/zeebe/data"}]}):
            self.assertIn("type: memory", self.imported({"services": {"one": service}}), service)
        self.assertIn("type: gp3", self.imported({"services": {"one": {"image": ETCD, "tmpfs": ["/tmp"], "volumes": ["kv:/var/lib/etcd"]}}}))

    def test_a_configuration_in_a_secret_is_named(self):
        servers = stateful_set("bus", 3, {"image": "nats:2.14.1", "args": ["-c", "/etc/server/nats.conf"]}, {"secret": {"secretName": "bus"}})
        text = self.imported(servers)
        self.assertSize(text, 3, 3, 3)
        self.assertIn("warning: the Secret 'bus' is not read", text)
        for side in "ab":
            self.write(f"{side}.yaml", servers, resource("Secret", "bus", stringData={"nats.conf": "token: made-up-" + side}))
        gate = self.nines("compare a.yaml b.yaml --gate --method exact")
        self.assertIn("Needs manual review: Secret bus: stringData.nats.conf: changed", gate)
        self.assertNotIn("made-up", gate)
        self.imported(stateful_set("bus", 3, {"image": "nats:2.14.1"}, {"secret": {"secretName": "conf-tls"}}), code=3)

    def test_vault_needs_raft_storage(self):
        for storage in ('storage "raft" {\n path = "/data"\n}', "storage raft {}", '{\n "storage": {\n  "raft": {}\n }\n}'):
            text = self.imported(*configured(5, "hashicorp/vault:1.19.0", ["server"], storage))
            self.assertSize(text, 5, 1, 5)
            self.assertIn("profile: vault", text)
        refusal = self.imported(*configured(3, "hashicorp/vault:1.19.0", ["server"], '# storage "raft" {}\nstorage "consul" {}'), code=3)
        self.assertRegex(refusal, r"all.yaml:\d+:\d+: error: this Vault has the storage 'consul'.*import the servers of that storage")
        self.assertIn("development mode", self.imported({"services": {"safe": {"image": "hashicorp/vault", "command": "server -dev"}}}, code=3))
        hidden = stateful_set("safe", 3, {"image": "vault", "args": ["server", "-config=/etc/server/a.hcl"]}, {"secret": {"secretName": "safe"}})
        self.assertIn("assumes Raft storage", self.imported(hidden))
        del hidden["spec"]["volumeClaimTemplates"]
        self.assertIn("because the Secret 'safe' is not read", self.imported(hidden, code=3))

    def redpanda(self, code=0, **values):
        return self.imported(resource("Redpanda", "log", "cluster.redpanda.com/v1alpha2", spec={"clusterSpec": values}), code=code)

    def test_the_resource_of_redpanda(self):
        usual = self.redpanda()
        for part in ("brokers: 3", "size: 20Gi", "memory: 2560Mi", "maxUnavailable: 1", "placement: random", "the spread over zones is only a preference"):
            self.assertIn(part, usual)
        self.assertNotIn("no rule keeps brokers on separate nodes", usual)
        text = self.redpanda(statefulset={"replicas": 5, "podAntiAffinity": {"type": "soft"}}, image={"tag": "v24.3.1"}, rackAwareness={"enabled": True},
                             storage={"persistentVolume": {"size": "100Gi", "storageClass": "io2"}}, config={"cluster": {"default_topic_partitions": 12}},
                             resources={"cpu": {"cores": 6}, "memory": {"container": {"max": "20Gi"}}})
        self.assertSize(text, 5, 12, 3)
        for part in ("size: 100Gi", "type: io2", "m6i.2xlarge", "placement: across-zones", "no rule keeps brokers on separate nodes", "redpanda:v24.3.1"):
            self.assertIn(part, text)
        self.assertIn("5 brokers", self.nines("run all.yaml --method exact"))
        self.assertIn("no persistent volume", self.redpanda(storage={"persistentVolume": {"enabled": False}}))
        self.assertIn("replicas of the Redpanda log: expected a whole number", self.redpanda(code=3, statefulset={"replicas": "many"}))


class Backups(Case):
    STORE = stateful_set("kv", 3, {"image": ETCD}, namespace="live")
    SAVE = "etcdctl --endpoints kv:2379 \\\n  snapshot save /out/kv.db"

    def test_schedules(self):
        for schedule, every in (("*/30 * * * *", "30min"), ("15 2 * * *", "24h"), ("@hourly", "1h"), ("0 1 * * MON-FRI", "72h"), ("TZ=UTC 0 */6 * * *", "6h")):
            self.assertIn(f"backup: every: {every} ", self.imported(self.STORE, cron_job(schedule, self.SAVE)))
        self.assertIn("every: 1h", self.imported(self.STORE, cron_job("@daily", self.SAVE), cron_job("@hourly", self.SAVE, "often")))

    def test_the_gate_names_the_removal_of_the_job(self):
        self.write("with.yaml", self.STORE, cron_job("*/30 * * * *", self.SAVE))
        self.write("without.yaml", self.STORE)
        self.assertNotIn("no backup", self.nines("run with.yaml --method exact"))
        gate = self.nines("compare with.yaml without.yaml --gate --method exact", codes=(5,))
        self.assertIn("CronJob nightly: removed", gate)
        self.assertIn("operations.backup.every: 30min ->", gate)

    def test_a_job_that_is_no_certain_backup_gets_a_warning(self):
        for job, why in ((cron_job("@daily", self.SAVE, suspend=True), "it is suspended"), (cron_job("0 0 1 * *", self.SAVE), "only schedules"),
                         (cron_job("@daily", "/tools/backup.sh"), "if it backs up"), (cron_job("@daily", "consul snapshot save x"), "if it backs up"),
                         (cron_job("@daily", self.SAVE, namespace="trial"), "it runs in another namespace")):
            text = self.imported(self.STORE, job)
            self.assertIn("warning: the CronJob nightly is not read; " + why, text)
            self.assertNotIn("backup: ", text)
        self.assertNotIn("CronJob", self.imported(self.STORE, cron_job("@daily", "etcdctl defrag")))

    def test_a_volume_keeps_backups_in_the_region(self):
        claim = [{"name": "out", "persistentVolumeClaim": {"claimName": "out"}}]
        self.assertIn("place: same-region", self.imported(self.STORE, cron_job("@daily", self.SAVE, volumes=claim)))
        self.assertNotIn("place: ", self.imported(self.STORE, cron_job("@daily", self.SAVE + " && rclone copy /out far:", volumes=claim)))

    def test_a_script_in_a_config_map(self):
        job = cron_job("@daily", "/scripts/run.sh", volumes=[{"name": "scripts", "configMap": {"name": "scripts"}}])
        vault = configured(3, "hashicorp/vault:1.19.0", ["server"], 'storage "raft" {}')
        self.assertIn("every: 24h", self.imported(*vault, job, resource("ConfigMap", "scripts", data={"run.sh": "vault operator raft snapshot save x\n"})))

    def test_a_backup_of_camunda_needs_the_history(self):
        self.write("values.yaml", "orchestration: {clusterSize: '3'}\nelasticsearch: {enabled: true}\n")
        runtime, history = (f"curl -X POST camunda:9600/actuator/{part}\n" for part in ("backupRuntime", "backupHistory"))
        self.assertIn("every: 1h", self.nines("import values.yaml " + self.write("job.yaml", cron_job("@hourly", history + runtime))))
        self.assertIn("it does not back up Elasticsearch", self.nines("import values.yaml " + self.write("job.yaml", cron_job("@hourly", runtime))))


class Machines(Case):
    def store(self, name, **resources):
        return self.write(name, stateful_set("kv", 3, {"image": ETCD, "resources": resources}))

    def test_assumed_machines_follow_the_requests(self):
        for resources, machine in (({}, "type: m6i.xlarge"), ({"requests": {"cpu": "500m", "memory": "1Gi"}}, "type: m6i.large"),
                                   ({"requests": {"cpu": 1}, "limits": {"cpu": 4}}, "type: m6i.xlarge"), ({"limits": {"cpu": 6}}, "type: m6i.2xlarge"),
                                   ({"requests": {"cpu": 12, "memory": "100Gi"}}, "cores: 32")):
            text = self.nines("import " + self.store("all.yaml", **resources))
            self.assertIn(machine + " # assumed", text)
            self.assertNotIn("Camunda", text)
            answer = self.nines("run all.yaml --method exact")
            self.assertRegex(answer, "assumed, because the files do not specify them: [^.]*machine")
            self.assertNotIn("has room", answer)
        self.assertIn("type: m5.large # --machine", self.nines("import all.yaml --machine m5.large"))

    def test_the_gate_calls_another_machine_assumed(self):
        before, after = self.store("a.yaml", requests={"cpu": 3}), self.store("b.yaml", requests={"cpu": 6})
        self.assertIn("m6i.xlarge -> m6i.2xlarge (assumed", self.nines(f"compare {before} {after} --gate --method exact", codes=(0, 5)))


class ProcessesAndLogs(Case):
    def advised(self, task, of_process=""):
        self.write("p.bpmn", f"""<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:z="http://camunda.org/schema/zeebe/1.0">
            <process id="p" isExecutable="true"><extensionElements>{of_process}</extensionElements><startEvent id="s"/>{task}<endEvent id="e"/>
            <sequenceFlow id="f" sourceRef="s" targetRef="t"/><sequenceFlow id="g" sourceRef="t" targetRef="e"/></process></definitions>""")
        return self.nines("advise --region frankfurt --load 1/s --bpmn p.bpmn --only brokers=3 --only partitions=3 --zones 3 --full")

    def test_listeners_are_jobs(self):
        def listeners(kind, *events):
            return f"<z:{kind}Listeners>" + "".join(f'<z:{kind}Listener eventType="{event}" type="x"/>' for event in events) + f"</z:{kind}Listeners>"
        task = '<{0} id="t"><extensionElements>{1}</extensionElements></{0}>'
        text = self.advised(task.format("serviceTask", listeners("execution", "start", "end")))
        self.assertIn("73 records and 6 rounds", text)
        self.assertIn("2 listeners count as one job each", text)
        text = self.advised(task.format("userTask", listeners("task", "assigning", "completing", "canceling")), listeners("execution", "end"))
        self.assertIn("and 8 rounds", text)
        self.assertIn("1 listener for cancellations or updates never runs", text)

    def fitted(self, text, options="", code=0):
        return self.nines(f"fit {self.write('log.csv', text)} --elements 3 --window 1year {options}", (code,))

    def test_the_export_of_zabbix(self):
        log = ('"Severity","Time","Recovery time","Status","Host","Problem","Duration","Ack","Actions","Tags"\n'
               '"High","2025-09-02 11:00:00 AM","2025-09-02 02:00:00 PM","RESOLVED","kv-1","Down","3h","No","",""\n'
               '"High","2025-04-05 10:00:00 PM","2025-04-05 10:30:00 PM","RESOLVED","kv-2","Down","30m","No","",""\n')
        self.assertIn("3.5 h in the log", self.fitted(log))

    def test_lengths_of_two_numbers(self):
        log = "start,{},host\n2025-02-01 10:00,1:30,a\n2025-06-01 10:00,61:00,b\n"
        self.assertIn("log.csv:2:1: error: 'duration' is '1:30': hours and minutes, or minutes and seconds? Use '--duration-unit h' or",
                      self.fitted(log.format("duration"), code=3))
        for column, options, total in (("duration", "--duration-unit h", "62.5 h"), ("duration", "--duration-unit min", "1.04 h"),
                                       ("Duration (hh:mm)", "", "62.5 h"), ("Duration (h:min)", "", "62.5 h"), ("Downtime [mm:ss]", "", "1.04 h")):
            self.assertIn(total + " in the log", self.fitted(log.format(column), options), column)


if __name__ == "__main__":
    unittest.main()
