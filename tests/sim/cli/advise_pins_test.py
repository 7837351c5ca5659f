#!/usr/bin/python3
"""The values of `nines advise --helm` contain what the figures assume: pinned brokers, Elasticsearch's shards and zones, and settings for regions."""
import json
import pathlib
import re
import sys
import tempfile

from advised_values import CLOUD, LARGE, SEARCH, SIX, THREE_REGIONS, TWO_REGIONS, advise, check_import, nines, yaml

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from samples import first  # noqa: E402


def check_steps(design, values, head):
    """The first lines add the repository, name only keys that are set, and ask for the nodes that are billed, in zones as the cloud names them."""
    assert head.index("helm repo add camunda ") < head.index("helm install")
    assert all(key in values["orchestration"] for key in re.findall(r"ignore orchestration\.(\w+)", head))
    asked = {pool: re.findall(r"(\d+) in ([^,]+)", zones) for pool, zones in re.findall(r"pool=(\S+) \([^:]+: ([^)]+)\)", head)}
    assert {pool: sum(int(nodes) for nodes, _ in zones) for pool, zones in asked.items()} == {
        name: pool["nodes"] for name, pool in design["topology"]["nodePools"].items()}
    assert all(re.fullmatch(r"[a-z]+-[a-z]+-\d[a-z]|[a-z]+-\d", zone) for zones in asked.values() for _, zone in zones), asked


def written(folder, words):
    """Returns the scenario, the values, the brokers' variables, and the comment above the values on one line."""
    design, text = advise(folder, words), (folder / "values.yaml").read_text()
    values = yaml.safe_load(text)
    head = " ".join(text[:text.index("\n\n")].replace("#", "").split())
    check_steps(design, values, head)
    return design, values, {one["name"]: one.get("value") for one in values["orchestration"].get("env", [])}, head


def claimed_zones(values, part):
    manifests = values["global"]["extraManifests"]
    zones = {one["metadata"]["name"]: one["allowedTopologies"][0]["matchLabelExpressions"][0]["values"] for one in manifests if "provisioner" in one}
    return [zones[one["spec"]["storageClassName"]] for one in manifests if one["kind"] == "PersistentVolumeClaim" and part in one["metadata"]["name"]]


def check_survives(folder):
    answer = nines(folder, "run values.yaml --method exact --format json").stdout
    assert json.loads(answer)["metrics"]["layout.survives_zone"]["value"] == 1 and "unpinned" not in answer


with tempfile.TemporaryDirectory() as name:
    work = pathlib.Path(name)
    design, values, variables, head = written(work, f"{CLOUD} {SIX} {SEARCH}")
    assert claimed_zones(values, "orchestration") == [["eu-central-1a"], ["eu-central-1b"], ["eu-central-1c"]] * 2
    assert "own Elasticsearch only for development and tests" in head and "own Keycloak and PostgreSQL only for development and tests" in head
    assert "every 24h to eu-central-2" in head and not variables
    check_import(work, design)
    check_survives(work)

    design, values, variables, head = written(work, f"{CLOUD} {SIX} {SEARCH} --profile camunda-8.10")
    assert values["orchestration"]["partitioning"]["zones"] == [
        {"name": "eu-central-1" + zone, "numberOfBrokers": 2, "numberOfReplicas": 1, "priority": 100} for zone in "abc"]
    assert head.count("helm install") == 3 and "with shard allocation awareness by zone" in head
    check_import(work, design)
    check_survives(work)

    # A release for each zone would write no records for Optimize.
    design, values, variables, head = written(work, f"{CLOUD} {SIX} {SEARCH} --profile camunda-8.10 --with optimize")
    assert "partitioning" not in values["orchestration"] and len(claimed_zones(values, "orchestration")) == 6

    design, values, variables, head = written(work, f"--region westeurope {LARGE}")
    nodes = design["cluster"]["components"]["secondaryStorage"]["replicas"]
    assert nodes > 3 and 2 * int(variables["CAMUNDA_DATA_SECONDARYSTORAGE_ELASTICSEARCH_NUMBEROFSHARDS"]) in (nodes, nodes + 1)
    assert claimed_zones(values, "elasticsearch") == [["westeurope-1"], ["westeurope-2"], ["westeurope-3"]] * (nodes // 3)
    assert values["elasticsearch"]["extraConfig"]["cluster.routing.allocation.awareness.attributes"] == "zone"

    design, values, variables, head = written(work, f"{CLOUD} {TWO_REGIONS} {SEARCH}")
    assert variables["CAMUNDA_CLUSTER_MEMBERSHIP_PROBETIMEOUT"] == "1s" and "--set global.multiregion.regionId=1" in head
    assert check_import(work, design)["cluster"]["raft"] == design["cluster"]["raft"] == {"snapshotTimeout": "10s"}

    for words, replicas in first(1, ((f"{CLOUD} {TWO_REGIONS} --tasks 10 --storage rdbms", [2, 2]), (THREE_REGIONS, [1, 1, 1]))):
        design, values, variables, head = written(work, words + " --profile camunda-8.10")
        assert [zone["numberOfReplicas"] for zone in values["orchestration"]["partitioning"]["zones"]] == replicas
        assert variables["CAMUNDA_DATA_SECONDARYSTORAGE_RDBMS_ASYNCREPLICATION_ENABLED"] == "true" and "multiregion" not in values["global"]
        check_survives(work)

    # The region of the database's writer leads.
    five = "--profile camunda-8.10 --only brokers=6 --only partitions=6 --only copies=5"
    design, values, variables, head = written(work, f"{THREE_REGIONS} {five}")
    zones = [{"zone": one["name"], "replicas": one["numberOfReplicas"], "priority": one["priority"]}
             for one in values["orchestration"]["partitioning"]["zones"]]
    assert zones == design["cluster"]["placement"]["zoneAware"] and [one["replicas"] for one in zones] == [2, 2, 1]
    assert zones[0]["priority"] > zones[1]["priority"] > zones[2]["priority"] and "Run the database's writer in eu-central-1." in head
    assert "The writer also needs a standby in another zone." in head
