"""Installations of Camunda's chart, changes of them, and the gate's verdict on a change. An installation is a dict of paths and values."""
import json
import os
import pathlib
import re
import subprocess

RECORDED = pathlib.Path(__file__).with_name("recorded.jsonl")
BUNDLED = {"global.elasticsearch.enabled": True, "elasticsearch.enabled": True}
EXTERNAL = BUNDLED | {"elasticsearch.enabled": False, "global.elasticsearch.external": True, "global.elasticsearch.url.host": "search.example.com"}
DATABASE = {"B.exporters.rdbms.enabled": True, "B.data.secondaryStorage.type": "rdbms", "B.data.secondaryStorage.rdbms.url": "jdbc:postgresql://db/flows",
            "B.data.secondaryStorage.rdbms.username": "flows", "B.data.secondaryStorage.rdbms.secret": {"existingSecret": "a", "existingSecretKey": "b"}}
LARGE = {"B.clusterSize": "6", "B.partitionCount": "6", "B.pvcStorageClassName": "gp3", "B.podDisruptionBudget.enabled": True, "connectors.replicas": 2}
# B stands for the section of the brokers. The keys in capitals are arguments of Helm.
BASES = {"8.7": BUNDLED | {"CHART": "12.13.3"},
         "8.7 external": EXTERNAL | LARGE | {"CHART": "12.13.3"},
         "8.8": BUNDLED | LARGE | {"CHART": "13.12.7"},
         "8.8 fixed names": EXTERNAL | {"CHART": "13.12.7", "B.fullnameOverride": "engine"},
         "8.9": BUNDLED | {"CHART": "14.8.4"},
         "8.9 external": EXTERNAL | LARGE | {"CHART": "14.7.0"},
         "8.9 database": DATABASE | {"CHART": "14.8.4"}}
SPREAD = {"maxSkew": 1, "topologyKey": "topology.kubernetes.io/zone", "whenUnsatisfiable": "DoNotSchedule",
          "labelSelector": {"matchLabels": {"app.kubernetes.io/component": "zeebe-broker"}}}
VARIABLES = {"ZEEBE_BROKER_EXPORTERS_ELASTICSEARCH_ARGS_URL": "http://other:9200", "CAMUNDA_DATA_SECONDARYSTORAGE_ELASTICSEARCH_URL": "http://other:9200",
             "ZEEBE_BROKER_CLUSTER_ELECTIONTIMEOUT": "30s", "TZ": "UTC"}
CHOICES = {
    "CHART": ["12.13.3", "13.12.7", "14.7.0", "14.8.4"], "NAME": ["orders", "flow-zeebe"], "NAMESPACE": ["other", "staging"],
    "fullnameOverride": ["other"], "nameOverride": ["other"], "B.fullnameOverride": ["other", "flow-zeebe"], "B.nameOverride": ["other", "zeebe"],
    "global.zeebeClusterName": ["other", "flow-zeebe"], "B.clusterSize": ["3", "9"], "B.partitionCount": ["2", "9"], "B.replicationFactor": ["1"],
    "B.pvcSize": ["16Gi", "64Gi"], "B.pvcStorageClassName": ["ceph-block", "local-path"], "B.persistenceType": ["local", "memory"],
    "B.resources.limits.cpu": ["500m", "4"], "B.resources.limits.memory": ["1Gi", "8Gi"], "B.podDisruptionBudget.enabled": [True, False],
    "B.topologySpreadConstraints": [[SPREAD]], "B.nodeSelector": [{"karpenter.sh/capacity-type": "spot"}], "B.logLevel": ["debug"],
    "B.podAnnotations": [{"team": "orders"}], "B.priorityClassName": ["high"], "B.image.tag": ["8.9.0", "8.9.0-alpha5"], "B.index.prefix": ["other"],
    "B.env": [[{"name": name, "value": value}] for name, value in VARIABLES.items()],
    "B.data.secondaryStorage.elasticsearch.url": ["http://other:9200"], "B.data.secondaryStorage.rdbms.url": ["jdbc:postgresql://db/other"],
    "global.elasticsearch.url.host": ["other", "flow-elasticsearch"], "global.elasticsearch.url.port": [9201], "global.elasticsearch.url.protocol": ["https"],
    "global.elasticsearch.prefix": ["other"], "global.storageClass": ["ceph-block"], "elasticsearch.enabled": [False],
    "elasticsearch.fullnameOverride": ["other"], "elasticsearch.master.nameOverride": ["other"], "elasticsearch.master.replicaCount": [1, 5],
    "elasticsearch.master.persistence.size": ["32Gi", "128Gi"], "elasticsearch.master.persistence.storageClass": ["gp2"],
    "elasticsearch.master.persistence.enabled": [False], "elasticsearch.master.persistence.existingClaim": ["kept"],
    "global.labels": [{"team": "orders"}], "global.commonLabels": [{"team": "orders"}], "B.pvcAnnotations": [{"team": "orders"}],
    "B.affinity": [{"podAntiAffinity": None}], "elasticsearch.image.tag": ["8.19.9"],
    "B.pvcAccessModes": [["ReadWriteOnce"], ["ReadWriteOncePod"]], "elasticsearch.master.podManagementPolicy": ["OrderedReady", "Parallel"],
    "elasticsearch.commonLabels": [{"team": "orders"}], "elasticsearch.master.persistence.accessModes": [["ReadWriteOncePod"]],
    "connectors.enabled": [False], "connectors.replicas": [1, 3], "connectors.inbound.mode": ["disabled"]}
CHANGES = [{path: value} for path, values in CHOICES.items() for value in values] + [EXTERNAL, DATABASE]


def helm_release(installation):
    """The installation as a resource of Flux, which has the name, the namespace and the version next to the values."""
    settings = dict(installation)
    name, namespace, chart = settings.pop("NAME", "flow"), settings.pop("NAMESPACE", "prod"), settings.pop("CHART")
    values = {}
    for path, value in settings.items():
        *levels, key = path.replace("B.", "zeebe." if chart.startswith("12.") else "orchestration.").split(".")
        at = values
        for level in levels:
            at = at.setdefault(level, {})
        at[key] = value
    return {"apiVersion": "helm.toolkit.fluxcd.io/v2", "kind": "HelmRelease", "metadata": {"name": name, "namespace": namespace},
            "spec": {"chart": {"spec": {"chart": "camunda-platform", "version": chart}}, "values": values}}


def sides(case):
    return helm_release(BASES[case["base"]]), helm_release(BASES[case["base"]] | case["change"])


def gate(folder, before, after):
    """Whether the policy passes the change, and which stores it names a step for."""
    for name, resources in ("before.json", before), ("after.json", after):
        (folder / name).write_text(json.dumps(resources, indent=1))
    done = subprocess.run([os.environ["NINES"], "compare", "before.json", "after.json", "--policy", "safety", "--no-enforce", "--format", "json"],
                          cwd=folder, capture_output=True, text=True, timeout=300)
    assert done.returncode in (0, 3, 5, 7), done.stderr
    return done.returncode == 0, set(re.findall(r"--confirm (new-\w+|immutable-field)", done.stdout))
