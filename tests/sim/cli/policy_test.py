"""`nines compare --policy safety`: what it fails, what it only reports, and the steps that need a procedure."""
import json
import os
import pathlib
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from calls import report_only  # noqa: E402
from samples import WHOLE, every, first  # noqa: E402

NINES = os.environ["NINES"]
VALUES = """global: {elasticsearch: {enabled: true}}
elasticsearch:
  enabled: true
  master: {replicaCount: 3, persistence: {size: 512Gi}}
connectors: {replicas: 2}
orchestration:
  image: {tag: 8.9.6}
  data: {secondaryStorage: {type: elasticsearch}}
  clusterSize: "6"
  partitionCount: "6"
  replicationFactor: "3"
  pvcSize: 64Gi
  resources: {limits: {cpu: 3, memory: 8Gi}, requests: {cpu: 200m, memory: 4Gi}}
"""
SPREAD = """  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: DoNotSchedule
      labelSelector: {matchLabels: {app.kubernetes.io/component: zeebe-broker}}
"""
SMALL = VALUES.replace('"6"', '"3"')
ETCD = """apiVersion: nines/v1
kind: Scenario
metadata: {name: keys}
catalogs: {prices: aws}
topology:
  regions: [{name: eu-central-1, zones: [a, b, c]}]
  nodePools: {members: {zones: eu-central-1/*, nodes: 5, type: m6i.large, disk: {type: gp3, size: 32Gi}}}
cluster: {profile: etcd-3.6, brokers: 3, replication: 3, load: {appends: 100/s}}
"""
QUEUES = """apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata: {name: queues, namespace: prod}
spec: {replicas: 3, persistence: {storageClassName: ceph-block}}
"""
FIVE = ("brokers: 3, replication: 3", "brokers: 5, replication: 5")


def nines(code, *words):
    done = subprocess.run([NINES, *report_only(words), "-q"], text=True, capture_output=True, check=False)
    assert done.returncode == code, f"{words} ends with {done.returncode}:\n{done.stdout}{done.stderr}"
    return " ".join((done.stdout + done.stderr).split())


def compare(code, before, after, *options, policy=("--policy", "safety")):
    """`after` is a text, or a pair of texts that says what to replace in `before`."""
    assert isinstance(after, str) or after[0] in before
    pathlib.Path("before.yaml").write_text(before)
    pathlib.Path("after.yaml").write_text(after if isinstance(after, str) else before.replace(*after))
    steps = [] if "--in-place" in options else ["--no-in-place"]
    return nines(code, "compare", "before.yaml", "after.yaml", *policy, *steps, *options)


def git(*words):
    subprocess.run(["git", "-c", "user.name=a", "-c", "user.email=a@example.org", *words], check=True, capture_output=True)


def cost_is_only_reported():
    assert "Cost rises from" in compare(0, SMALL, SMALL + SPREAD)
    assert "--policy safety" in compare(5, SMALL, SMALL + SPREAD, "--method", "exact", policy=("--gate",))
    assert "--policy safety" not in compare(5, SMALL + SPREAD, SMALL, "--method", "exact", policy=("--gate",))
    compare(5, SMALL, SMALL + SPREAD, "--fail-on", "cost.month")
    assert "not judged" in compare(2, SMALL, SMALL, "--tolerance", "cost.month=5%")
    larger = ("m6i.large", "m6i.4xlarge")
    compare(0, ETCD, larger)
    assert "expectation" in compare(5, ETCD + "expect: [cost.month <= 1000 USD]\n", larger)


def harm_fails():
    assert "no longer survives every zone failure" in compare(5, SMALL + SPREAD, SMALL)
    assert "no longer survives the loss of 2 nodes" in compare(5, ETCD.replace(*FIVE), FIVE[::-1])
    compare(5, SMALL, ("connectors: {replicas: 2}", "connectors: {replicas: 1}"))
    backed_up = ETCD + "operations: {backup: {every: 1h}}\n"
    compare(0, ETCD + "operations: {}\n", backed_up)
    assert "lost work" in compare(5, backed_up, ("1h", "24h"))
    compare(0, SMALL, VALUES)
    with_budget = SMALL + "  podDisruptionBudget: {enabled: true, maxUnavailable: 1}\n"
    assert "--confirm survives-less" in compare(5, with_budget, SMALL)
    compare(0, with_budget, SMALL, "--confirm", "survives-less")
    no_connectors = ("connectors: {replicas: 2}", "connectors: {enabled: false}")
    assert "--confirm fewer-functions" in compare(5, SMALL, no_connectors)
    compare(0, SMALL, no_connectors, "--confirm", "fewer-functions")


def the_load_decides_about_capacity():
    fewer_cores = ("limits: {cpu: 3", "limits: {cpu: 500m")
    assert "--load" in compare(5, SMALL, fewer_cores)
    compare(0, SMALL, fewer_cores, "--tolerance", "throughput.healthy=90%")
    compare(0, SMALL, fewer_cores, "--load", "1/s")
    generous, smaller_request = SMALL.replace("cpu: 200m", "cpu: 2"), ("cpu: 2,", "cpu: 300m,")
    assert "request less CPU" in compare(5, generous, smaller_request)
    compare(5, generous, smaller_request, "--load", "60/s")
    compare(0, generous, smaller_request, "--load", "1/s")


def steps_need_their_procedure():
    steps = ((SMALL, ('partitionCount: "3"', 'partitionCount: "2"'), "fewer-partitions"),
             (SMALL.replace('Factor: "3"', 'Factor: "1"'), ('Factor: "1"', 'Factor: "3"'), "replication"),
             (SMALL, ("8.9.6", "8.9.2"), "downgrade"),
             (SMALL, ("pvcSize: 64Gi", "pvcSize: 60Gi"), "smaller-volume"),
             (SMALL, ("  pvcSize:", "  fullnameOverride: other\n  pvcSize:"), "new-volumes"),
             (SMALL, ("  pvcSize:", "  pvcAnnotations: {a: b}\n  pvcSize:"), "immutable-field"),
             (ETCD, FIVE, "replication"),
             (ETCD, ("3.6", "3.5"), "downgrade"),
             (ETCD.replace("3.6", "3.4"), ("3.4", "3.6"), "skipped-release"))
    for before, change, step in steps:
        assert "--confirm " + step in compare(5, before, change, "--in-place")
    for before, change, step in every(4, steps):
        assert "confirmed" in compare(0, before, change, "--in-place", "--confirm", step)
    compare(0, SMALL, ("8.9.6", "8.9.12-arm64"), "--in-place")
    compare(0, ETCD.replace("3.6", "3.5"), ("3.5", "3.6"), "--in-place")
    compare(0, ETCD.replace("etcd-3.6", "consul-1"), FIVE, "--in-place")
    assert "the figures apply once you" in compare(0, SMALL, VALUES, "--in-place")
    assert "need --policy" in compare(2, SMALL, SMALL, "--confirm", "downgrade", policy=("--gate",))
    assert "fewer-brokers" in compare(2, SMALL, SMALL, "--confirm", "all")


def servers(image):
    pod = {"containers": [{"name": "server", "image": image}]}
    return json.dumps({"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "a"}, "spec": {"replicas": 3, "template": {"spec": pod}}})


def releases_follow_the_rules_of_their_product():
    for change in first(1, [("8.9.0-alpha5", "8.9.0"), ("8.9.6", "8.9.7-rc1"), ("8.9.0-alpha4", "8.9.0-alpha5")]):
        assert "--confirm pre-release" in compare(5, SMALL.replace("8.9.6", change[0]), change, "--in-place")
    compare(0, servers("redpanda:v24.3.9"), ("24.3.9", "25.1.2"), "--in-place")
    compare(0, servers("rabbitmq:4.0.9"), ("4.0.9", "4.2.0"), "--in-place")
    assert "--confirm skipped-release" in compare(5, servers("redpanda:v24.2.9"), ("24.2.9", "25.1.2"), "--in-place")
    assert "3.4.32 or later" in compare(5, servers("etcd:v3.5.9"), ("3.5.9", "3.4.33"), "--in-place")


def no_procedure_is_named_that_the_operator_prevents():
    pool = """apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: votes, labels: {strimzi.io/cluster: log}}
spec: {replicas: 3, roles: [controller], storage: {type: persistent-claim, size: 20Gi}}
"""
    said = compare(5, pool, ("replicas: 3", "replicas: 5"), "--in-place")
    assert "static quorum" in said and "--confirm" not in said and "kafka-metadata-quorum" not in said, said
    assert "refuses to remove nodes" in compare(5, QUEUES.replace("3", "5"), QUEUES, "--in-place")
    assert "the figures apply once you" in compare(0, QUEUES.replace("3", "1"), QUEUES, "--in-place")  # Its replication is only assumed.


def data_must_stay_where_the_pods_find_them():
    def at(url):
        return SMALL.replace("  enabled: true\n", "  enabled: false\n").replace("type: elasticsearch", f"type: elasticsearch, elasticsearch: {{url: '{url}'}}")

    said = compare(5, SMALL, at("http://me:hunter2@search:9200"), "--in-place")
    assert "--confirm new-storage" in said and "hunter2" not in said, said
    compare(0, at("http://search.data:9200"), at("https://me:new@search.data.svc.cluster.local/"), "--in-place")
    if WHOLE:
        compare(5, at("http://search.data"), at("http://search.test"), "--in-place")
        compare(0, at("http://search.data"), at("http://search.test"), "--in-place", "--confirm", "new-storage")
    said = compare(5, QUEUES, ("ceph-block", "longhorn"), "--in-place")
    assert "--confirm new-volumes" in said and "from ceph-block to longhorn" in said and "(after.yaml:4)" in said, said
    assert "expand the existing claims" in compare(0, SMALL, ("pvcSize: 64Gi", "pvcSize: 80Gi"), "--in-place")
    assert "--confirm new-volumes" in compare(5, QUEUES, ("namespace: prod", "namespace: test"), "--in-place")
    assert "ephemeral disks" in compare(5, QUEUES, ("ceph-block", "openebs-hostpath")).lower()


def volumes_and_members_stay_where_they_are():
    def placed(rule):
        return QUEUES.replace("replicas: 3,", "replicas: 3, affinity: {" + rule + "},")

    zone = "{nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [us-east-1a]}]}]}"
    said = compare(5, placed("nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: " + zone + "}"), ("1a", "1b"), "--in-place")
    assert "volumes in us-east-1" in said, said
    apart = "[{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app.kubernetes.io/name: queues}}}]"
    assert "two brokers can now run on the same node" in compare(
        5, placed("podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: " + apart + "}"), QUEUES)
    assert "Unknown release" in compare(7, servers("etcd:v3.5.9"), ("v3.5.9", "latest"), "--in-place")


def defaults_of_an_operator_count():
    pathlib.Path("queues.yaml").write_text(QUEUES)
    said = nines(0, "import", "queues.yaml")
    for line in "size: 10Gi", "cpu: 2", "memory: 2048Mi", "spread: scheduler":
        assert line + " # the operator's default" in said, said
    assert "were not read" not in said, said
    compare(5, QUEUES, ("prod", "prod, annotations: {rabbitmq.com/disable-default-topology-spread-constraints: 'true'}"))


def inbound_connectors_are_a_function():
    old = "zeebe: {clusterSize: '3'}\nconnectors: {inbound: {mode: oauth}}\n"
    assert "--confirm fewer-functions" in compare(5, old, ("oauth", "disabled"))
    pathlib.Path("old.yaml").write_text(old + "elasticsearch: {replicas: 1}\n")
    assert "no key 'elasticsearch.replicas'" in subprocess.run([NINES, "import", "old.yaml"], text=True, capture_output=True, check=True).stderr


def a_revision_is_a_step():
    values = pathlib.Path("values.yaml")
    values.write_text(VALUES + SPREAD)
    git("init")
    git("add", "values.yaml")
    git("commit", "-m", "Six brokers")
    values.write_text((VALUES + SPREAD).replace('clusterSize: "6"', 'clusterSize: "3"').replace("memory: 8Gi", "memory: 16Gi"))
    command = ("compare", "values.yaml", "--base", "HEAD", "--policy", "safety", "--load", "5/s", "--machine", "m6i.2xlarge")
    said = nines(5, *command)
    assert "3 of 6 partitions have no quorum" in said and "/actuator/cluster" in said and "--confirm fewer-brokers" in said, said
    assert "::error file=values.yaml,line=9," in nines(5, *command, "--format", "github")
    nines(5, *command, "--confirm", "downgrade")
    nines(0, *command, "--confirm", "downgrade,fewer-brokers")


def unjudged_changes_are_ordered_and_can_fail():
    unread = SMALL + "  env: [{name: ZEEBE_BROKER_EXPERIMENTAL_ROCKSDB_DISABLEWAL, value: 'false'}]\n  retention2: {a: 1, b: 2, c: 3}\n"
    changed = unread.replace("memory: 8Gi", "memory: 9Gi")
    rows = json.loads(compare(0, SMALL, changed, "--format", "json"))["not_judged"]["rows"]
    weights = [row["may_matter"] for row in rows]
    assert weights == sorted(weights, reverse=True) and {"yes", "no"} == set(weights), rows
    assert "could not be judged" in compare(5, SMALL, changed, "--fail-on", "not-judged")
    compare(0, SMALL, SMALL, "--fail-on", "not-judged")
    # It adds to the other checks.
    assert "zone" in compare(5, SMALL + SPREAD, SMALL, "--fail-on", "not-judged", "--method", "exact", policy=("--gate",))


def data_in_memory_end_with_the_power():
    pathlib.Path("memory.yaml").write_text(ETCD.replace("gp3", "memory"))
    lost = json.loads(nines(0, "run", "memory.yaml", "--method", "exact", "--format", "json"))["metrics"]["rpo.region-outage"]
    assert lost["value"] is None and lost["low"] > 3e7, lost


def etcd_works_on_hard_disks():
    pathlib.Path("hdd.yaml").write_text(ETCD.replace("gp3", "hdd"))
    done = subprocess.run([NINES, "run", "hdd.yaml", "--method", "exact"], text=True, capture_output=True, check=True)
    assert "only a light load" in done.stderr and "cannot work" not in done.stdout, done


def stored_results_are_solved_again():
    pathlib.Path("five.yaml").write_text(ETCD.replace(*FIVE))
    pathlib.Path("three.yaml").write_text(ETCD)
    nines(0, "run", "five.yaml", "--replications", "4", "-o", "five.h5", "-o", "five.json")
    nines(0, "compare", "five.h5", "five.yaml", "--policy", "safety")
    nines(5, "compare", "five.h5", "three.yaml", "--policy", "safety")
    assert ".h5" in nines(2, "compare", "five.json", "five.yaml", "--policy", "safety")


with tempfile.TemporaryDirectory() as folder:
    os.chdir(folder)
    cost_is_only_reported()
    harm_fails()
    the_load_decides_about_capacity()
    steps_need_their_procedure()
    releases_follow_the_rules_of_their_product()
    no_procedure_is_named_that_the_operator_prevents()
    data_must_stay_where_the_pods_find_them()
    volumes_and_members_stay_where_they_are()
    defaults_of_an_operator_count()
    inbound_connectors_are_a_function()
    a_revision_is_a_step()
    unjudged_changes_are_ordered_and_can_fail()
    data_in_memory_end_with_the_power()
    etcd_works_on_hard_disks()
    stored_results_are_solved_again()
