"""A team's files in every form that nines imports, with made-up secrets in settings that it does not read."""
import base64
import copy
import json
import pathlib
import random

import yaml

MARK = "qzsecret"
NUMBER = "73409"  # Secrets that are numbers begin with it.
KUBECTL = pathlib.Path(__file__).resolve().parents[2] / "scenarios/reader/import/kubectl"
# No list of forbidden words would catch most of these. The prefixes are those of settings that get a warning.
WORDS = ["pin", "pw", "phrase", "salt", "seed", "dsn", "bind", "jaas", "cookie", "password", "heapSize", "priorityClassName", "pdb", "readinessProbe"]
PREFIXES = ["camunda.cluster.", "camunda.processing.flow-control.", "zeebe.broker.data.", "zeebe.broker.experimental.raft.", "javax.net.", "sftp."]


class Team:
    """Teams of one seed have the same keys. Their secrets differ by `generation`."""

    def __init__(self, seed, generation=1):
        self.dice = random.Random(seed)
        self.generation = generation

    def secret(self):
        forms = [MARK + "{}", NUMBER + "{}", "https://me:" + MARK + "{}@host/x", "a=" + MARK + "{}", "two " + MARK + "{}"]
        return self.dice.choice(forms).format(f"{self.generation}1873")

    def properties(self):
        return {self.dice.choice(PREFIXES) + self.dice.choice(WORDS): self.secret() for _ in range(3)}

    def options(self, sign="-D"):
        return " ".join(f"{sign}{name}='{value}'" for name, value in self.properties().items()) + f" {sign}camunda.cluster.raft.heartbeat-interval=often"

    def variables(self):
        return {name.upper().replace(".", "_").replace("-", ""): value for name, value in self.properties().items()} | {"JAVA_OPTS": self.options()}

    def env(self):
        return [{"name": name, "value": value} for name, value in self.variables().items()]

    def planted(self, node):
        """Adds unread keys to maps on every level, except where every key has a meaning."""
        if isinstance(node, list):
            return [self.planted(item) for item in node]
        if not isinstance(node, dict):
            return node
        entries = [(key, value if key in ("matchLabels", "selector") else self.planted(value)) for key, value in node.items()]
        if self.dice.random() < 0.6:
            secret = self.secret()
            entries.insert(self.dice.randint(0, len(entries)), (self.dice.choice(WORDS), self.dice.choice([secret, secret, [secret], {"pin": secret}])))
        return dict(entries)

    def text(self, *documents):
        style = self.dice.choice([False, None, True, "json"])
        if style == "json":
            return "\n---\n".join(json.dumps(one, indent=self.dice.choice([None, 1])) for one in documents) + "\n"
        return yaml.safe_dump_all(copy.deepcopy(documents), default_flow_style=style, sort_keys=False, width=1000)

    def settings(self):
        return yaml.safe_dump(self.planted({"camunda": {"cluster": {"size": 3, "replication-factor": 3, "raft": {}}}}) | self.properties())

    def values(self):
        return self.planted({
            "orchestration": {"clusterSize": "3", "javaOpts": self.options(), "env": self.env(), "podLabels": {}, "affinity": {"podAffinity": {}},
                              "extraConfiguration": [{"file": "more.yaml", "content": self.settings()}], "resources": {"limits": {"cpu": 2}}},
            "elasticsearch": {"enabled": True, "master": {}, "extraConfig": self.properties()}, "connectors": {"env": self.env(), "affinity": {}}})

    def resource(self, kind, version="v1", **parts):
        return {"apiVersion": version, "kind": kind} | self.planted({"metadata": {"name": "main", "annotations": self.properties()}} | parts)

    def workload(self, image, *arguments):
        container = {"image": image, "env": self.env(), "args": [self.options("--"), *arguments], "envFrom": [{"configMapRef": {"name": "main"}}],
                     "volumeMounts": [{"name": "files", "mountPath": "/usr/local/camunda/config"}]}
        spread = {"maxSkew": 1, "topologyKey": "topology.kubernetes.io/zone"}
        pod = {"containers": [container], "volumes": [{"name": "files", "configMap": {"name": "main"}}], "topologySpreadConstraints": [spread]}
        return self.text(self.resource("StatefulSet", spec={"replicas": 3, "template": {"metadata": {"labels": {"a": self.secret()}}, "spec": pod}}),
                         self.resource("ConfigMap", data={"application.yaml": self.settings()} | self.variables()),
                         self.resource("Secret", stringData=self.variables()))

    def backup_job(self):
        script = f"etcdctl --user 'me:{self.secret()}' snapshot save /a {self.options('--')}"
        container = {"image": "tools:1", "env": self.env(), "command": ["sh", "-c", script]}
        spec = {"jobTemplate": {"spec": {"template": {"spec": {"containers": [container]}}}}}
        return self.text(self.resource("CronJob", spec=spec | {"schedule": "@daily"}),
                         self.resource("CronJob", spec=spec | {"schedule": "@daily", "suspend": True}, metadata={"name": "old"}))

    def static_pod(self):
        members = ",".join(f"{name}=https://me:{MARK}@{name}:2380" for name in "abc")
        container = {"image": "mirror/kv:3.5.1", "env": self.env(), "command": ["etcd", "--initial-cluster=" + members, self.options("--")]}
        return self.text(self.resource("Pod", spec={"hostNetwork": True, "containers": [container]}) | {"status": {}})

    def two_clusters(self):
        def server(name, route):
            return self.planted({"image": "nats:2.14.1", "environment": self.variables(),
                                 "command": f"-js --cluster_name {MARK}{name} --routes nats://me:{MARK}@{route}:6222 {self.options('--')}"})
        return self.text({"services": {"a": server(1, "b"), "b": server(1, "a"), "c": server(2, "c")}})

    def configuration_in_secret(self, image, *arguments):
        container = {"image": image, "args": list(arguments), "env": self.env() + [{"name": "VAULT_RAFT_PATH", "value": self.secret()}],
                     "volumeMounts": [{"name": "files", "mountPath": "/conf"}]}
        pod = {"containers": [container], "volumes": [{"name": "files", "secret": {"secretName": "main"}}]}
        return self.text(self.resource("StatefulSet", spec={"replicas": 3, "template": {"spec": pod}}), self.resource("Secret", stringData=self.variables()))

    def release(self, kind, spec):
        return {"a.yaml": self.text(self.resource(kind, spec=spec))}

    def chart(self):
        return {"name": "camunda-platform", "chart": "camunda-platform", "set": self.env()}

    def pods(self):
        pods = json.loads((KUBECTL / "pods.json").read_text())
        for pod in pods["items"]:
            pod["spec"]["containers"][0].setdefault("env", []).extend(self.env())
        return {"a.json": json.dumps(self.planted(pods), indent=1), "b.yaml": self.text(self.planted(json.loads((KUBECTL / "nodes.json").read_text())))}

    def compose(self):
        service = {"image": "camunda/camunda:8.8.3", "environment": lines(self.variables()).splitlines() + ["CAMUNDA_CLUSTER_X=${X}"],
                   "env_file": ".more", "command": self.options("--"), "volumes": ["./.settings:/usr/local/camunda/config/application.yaml"]}
        return {"a.yaml": self.text({"services": {"broker": self.planted(service)}}), ".env": lines({"X": self.secret()}),
                ".more": lines(self.variables()), ".settings": self.settings()}

    def flux(self):
        references = [{"kind": "ConfigMap", "name": "generated"}, {"kind": "Secret", "name": "main"},
                      {"kind": "Secret", "name": "main", "valuesKey": "pin", "targetPath": "connectors.pin"}]
        spec = {"chart": {"spec": {"chart": "camunda-platform"}}, "valuesFrom": references, "postRenderers": [self.properties()]}
        secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "main"}, "stringData": {"pin": self.secret()},
                  "data": {"values.yaml": base64.b64encode(self.text(self.values()).encode()).decode()}}
        generator = {"name": "generated", "files": ["values.yaml=.values"], "literals": lines(self.variables()).splitlines(), "envs": [".more"]}
        return {"a.yaml": self.text(self.resource("Kustomization", resources=[".release"], configMapGenerator=[generator])),
                ".release": self.text(self.resource("HelmRelease", spec=spec), secret), ".values": self.text(self.values()), ".more": lines(self.variables())}

    def overlay(self):
        patches = [{"path": ".patch"}, {"patch": self.text(self.properties()), "target": {"kind": "StatefulSet"}}]
        return {"a.yaml": self.text(self.resource("Kustomization", resources=[".base", f"https://me:{MARK}@host/base"], patches=patches,
                                                  commonLabels=self.properties(), patchesStrategicMerge=[self.text(self.properties())])),
                ".base": self.workload("camunda/camunda:8.8.3"), ".patch": self.text(self.properties())}

    def helmfile(self):
        release = self.chart() | {"values": [".values", ".values.gotmpl", f"git::https://me:{MARK}@host/a@b.yaml"], "jsonPatches": [self.properties()]}
        return {"a.yaml": self.text({"environments": {"prod": {"values": [self.properties()]}}, "releases": [release]}),
                ".values": self.text(self.values()), ".values.gotmpl": "a: {{ .Values.a }}\n" + self.text(self.properties())}

    def damaged(self, text):
        """A mistake on a line with a secret, or in a value that is read."""
        at = self.dice.choice([i for i in range(len(text)) if text.startswith((MARK, NUMBER), i)])
        before, after = text[:at], text[at:]

        def last(old, new):
            return new.join(before.rsplit(old, 1)) + after

        return self.dice.choice([last(": ", ":"), last(": ", "="), last(": ", " "), last("\n", "\n\t"), last("\n", " "), last("\n", "\n    "),
                                 last(", ", " "), last('"', ""), last("'", ""), last("=", ":"), text[:at + 14], text.replace("3", "three", 1),
                                 *(before + sign + after for sign in "*!&@[{\"\\\x01")])


def lines(settings):
    return "".join(f"{name}={value}\n" for name, value in settings.items())


# The files of each form by their names. Those that begin with a dot are only named by another file.
FORMS = {
    "values": lambda t: {"a.yaml": t.text(t.values())},
    "helm get": lambda t: {"a.txt": "USER-SUPPLIED VALUES:\n" + t.text(t.values())},
    "umbrella chart": lambda t: {"a.yaml": t.text(t.planted({"camunda-platform": t.values(), "global": {}}))},
    "Argo CD": lambda t: t.release("Application", {"source": {"chart": "camunda-platform", "helm": {
        "values": t.text(t.values()), "parameters": t.env(), "valueFiles": [f"https://me:{MARK}@host/values.yaml"]}}}),
    "Flux": lambda t: t.release("HelmRelease", {"chart": {"spec": {"chart": "camunda-platform"}}, "values": t.values()}),
    "k3s": lambda t: t.release("HelmChart", t.chart() | {"valuesContent": t.text(t.values())}),
    "Crossplane": lambda t: t.release("Release", {"forProvider": {"chart": t.chart(), "values": t.values()}}),
    "Kustomize": lambda t: {"a.yaml": t.text(t.resource("Kustomization", helmCharts=[t.chart() | {"valuesInline": t.values()}]))},
    "Helmfile": lambda t: {"a.yaml": t.text({"releases": [t.chart() | {"values": [t.values() | {"name": t.secret()}]}]})},
    "Argo CD with files": lambda t: t.release("Application", {"sources": [{"ref": "own", "repoURL": f"https://me:{MARK}@host/x.git"}, {
        "chart": "camunda-platform", "helm": {"valueFiles": ["$own/.values"]}}]}) | {".values": t.text(t.values())},
    "Flux with references": Team.flux,
    "Kustomize with patches": Team.overlay,
    "Helmfile with files": Team.helmfile,
    "manifests": lambda t: {"a.yaml": t.workload("camunda/camunda:8.8.3")},
    "etcd": lambda t: {"a.yaml": t.workload("etcd:v3.5.1", "--unsafe-no-fsync=" + t.secret())},
    "CronJob": lambda t: {"a.yaml": t.workload("etcd:v3.5.1"), "b.yaml": t.backup_job()},
    "kubeadm": lambda t: {"a.yaml": t.static_pod()},
    "two clusters": lambda t: {"a.yaml": t.two_clusters()},
    "Vault": lambda t: {"a.yaml": t.configuration_in_secret("hashicorp/vault:1.19.0", "server")},
    "Redpanda": lambda t: {"a.yaml": t.text(t.resource("Redpanda", "cluster.redpanda.com/v1alpha2", spec={"clusterSpec": {
        "statefulset": {"replicas": 3, "podTemplate": {"spec": {}}}, "auth": {"sasl": {"users": t.env()}},
        "config": {"cluster": t.properties() | {"write_caching_default": t.secret()}}}}))},
    "kubectl": Team.pods,
    "Compose": Team.compose,
    "application.yaml": lambda t: {"a.yaml": t.settings()},
    "application.properties": lambda t: {"a.properties": lines({"camunda.cluster.size": 3} | t.properties())},
    "topology": lambda t: {"a.json": json.dumps(t.planted({"clusterSize": 3, "partitionsCount": 1, "replicationFactor": 3, "brokers": [
        {"nodeId": i, "partitions": [{"partitionId": 1, "role": "follower"}], "pin": t.secret()} for i in range(3)]}))},
    "zbctl": lambda t: {"a.txt": f"$ zbctl status {t.options('--')}\nCluster size: 3\nPartitions count: 1\nReplication factor: 3\nPin: {t.secret()}\n"
                        + "".join(f"Broker {i} - z-{i}:26501\n  Partition 1 : Follower, Healthy\n" for i in range(3))},
    "Strimzi": lambda t: {"a.yaml": t.text(
        t.resource("Kafka", "kafka.strimzi.io/v1", spec={"kafka": {"version": "4.0.0", "config": t.properties()}}),
        t.resource("KafkaNodePool", "kafka.strimzi.io/v1", spec={"replicas": 3, "roles": ["controller"], "jvmOptions": {"javaSystemProperties": t.env()}},
                   metadata={"name": "pool", "labels": {"strimzi.io/cluster": "main"}}))},
    "RabbitMQ": lambda t: {"a.yaml": t.text(t.resource("RabbitmqCluster", "rabbitmq.com/v1beta1", spec={
        "replicas": 3, "rabbitmq": {"additionalConfig": lines(t.properties() | {"net_ticktime": t.secret()})}}))},
    "EtcdCluster": lambda t: {"a.yaml": t.text(t.resource("EtcdCluster", "etcd.aenix.io/v1alpha1", spec={
        "replicas": 3, "options": t.properties() | {"unsafe-no-fsync": t.secret()},
        "podTemplate": {"spec": {"containers": [{"name": "etcd", "env": t.env()}]}}}))},
    "eksctl": lambda t: {"a.yaml": t.text(t.resource("ClusterConfig", "eksctl.io/v1alpha5", metadata={"region": "eu-west-1"}, managedNodeGroups=[
        {"name": "main", "desiredCapacity": 6, "instanceSelector": t.properties(), "preBootstrapCommands": [t.options()]}])), "b.yaml": t.text(t.values())},
    "server.properties": lambda t: {"a.properties": lines({"process.roles": "broker,controller", "min.insync.replicas": t.secret()} | t.properties())},
}
