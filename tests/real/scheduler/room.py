#!/usr/bin/python3
"""The real scheduler places all pods of `nines advise --helm` on each cloud's default nodes, also after a zone is lost.

The nodes are those that the first lines of the values ask for. Exits with 77 if a program is missing.
"""
import csv
import itertools
import pathlib
import random
import re
import shutil
import signal
import sys
import tempfile
import time
from collections.abc import Collection

from control_plane import PROGRAMS, ZONE, Api, Object, control_plane

if missing := [program for program in PROGRAMS if not shutil.which(program)]:
    print("skipped: needs " + ", ".join(missing))
    sys.exit(77)

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path[:0] = [str(ROOT / "tests/real"), str(ROOT / "tests/sim/cli")]
from advised_values import advise  # noqa: E402
from helm_charts import commands_in, helm_template, yaml  # noqa: E402

PLACES = ("--region germanywestcentral --load 60/s", "--region europe-west3 --load 200/s", "--region eu-central-1 --load 20/s")
EXTRAS = ("", "--with optimize", "--with optimize,web-modeler,console", "--with optimize --max-loss 0s")
ORDERS = 2  # Of the pods, for each lost zone.
PODS = "/api/v1/namespaces/default/pods"


def allocatable(cloud: str, machine: str) -> dict[str, str]:
    """What a node has after its system pods.

    Sources: the clouds' rules; 2i2c-org/infrastructure, instance_capacities.yaml@08d7ced and daemonset_requests.yaml@a71aed0.
    """
    rows = csv.reader((ROOT / f"scenarios/catalog/machines/{cloud}.csv").read_text().splitlines())
    cores, mib = next((int(row[3]), 1024 * float(row[4])) for row in rows if row[0] == machine)
    millicores = 1000 * cores - ({2: 100, 4: 140, 8: 180, 16: 260} if cloud == "azure" else {2: 70, 4: 80, 8: 90, 16: 110, 32: 150})[cores]
    if cloud == "azure":
        cpu, memory = millicores - 226, 0.976 * mib - min(5050, mib / 4) - 300
    elif cloud == "gcp":
        cpu, memory = millicores - 454, 0.97 * mib - min(1024 + 0.1 * mib, 1679 + 0.06 * mib) - 656
    else:
        cpu, memory = millicores - 195, 0.932 * mib - 255 - 11 * {2: 29, 4: 58, 8: 58, 16: 234}[cores] - 250
    return {"cpu": f"{cpu}m", "memory": f"{int(memory) - 100}Mi"}


def asked_nodes(values: str) -> list[tuple[str, str, str]]:
    """The pool, the machine type and the zone of each node."""
    head = " ".join(values.replace("#", "").split())
    return [(pool, machine, zone) for pool, machine, zones in re.findall(r"pool=(\S+) \(([^:]+): ([^)]+)\)", head)
            for count, zone in re.findall(r"(\d+) in ([^,]+)", zones) for _ in range(int(count))]


def pods_in(manifests: list[Object]) -> list[Object]:
    """The pods with their requests and rules of scheduling, without volumes."""
    pods = []
    for one in manifests:
        if one["kind"] not in ("Deployment", "StatefulSet"):
            continue
        template = one["spec"]["template"]
        spec = {key: template["spec"].get(key) for key in ("nodeSelector", "affinity", "topologySpreadConstraints", "priorityClassName")}
        spec["terminationGracePeriodSeconds"] = 0  # No kubelet would confirm the end of an evicted pod.
        for key in ("containers", "initContainers"):
            spec[key] = [{part: container.get(part) for part in ("name", "image", "resources")} for container in template["spec"].get(key) or []]
        labels = {**template["metadata"]["labels"], "has-volume": str(bool(one["spec"].get("volumeClaimTemplates")))}
        pods += [{"apiVersion": "v1", "kind": "Pod", "spec": spec,
                  "metadata": {"name": f"{one['metadata']['name']}-{number}", "labels": labels}}
                 for number in range(one["spec"]["replicas"])]
    return pods


def schedule(api: Api, pods: list[Object], may_wait: Collection[str] = ()) -> dict[str, str]:
    """Creates the pods in a random order, and replaces those that are evicted. Returns the node of each pod of the cluster."""
    for pod in random.sample(pods, len(pods)):
        api.create(pod, "default")
    deadline = time.monotonic() + 30
    while True:
        found = api.call("GET", PODS)["items"]
        waiting = {pod["metadata"]["name"]: pod["status"].get("conditions") for pod in found if "nodeName" not in pod["spec"]}
        evicted = [pod for pod in pods if pod["metadata"]["name"] not in {one["metadata"]["name"] for one in found}]
        for pod in evicted:
            api.create(pod, "default")
        if waiting.keys() <= set(may_wait) and not evicted:
            return {pod["metadata"]["name"]: pod["spec"].get("nodeName", "") for pod in found}
        assert time.monotonic() < deadline, waiting
        time.sleep(0.2)


def lose_zone(api: Api, cloud: str, nodes: list[tuple[str, str, str]], pods: list[Object], lost: str) -> None:
    """Installs the pods and removes the nodes of a zone. The programs must move, unless their pool had no other zone in this region."""
    api.call("DELETE", PODS + "?gracePeriodSeconds=0")
    api.call("DELETE", "/api/v1/nodes")
    for number, (pool, machine, zone) in enumerate(nodes):
        api.add_node(f"{zone}.{number}", {"pool": pool, "node.kubernetes.io/instance-type": machine, ZONE: zone}, allocatable(cloud, machine))
    node_of = schedule(api, pods)
    api.call("DELETE", f"/api/v1/nodes?labelSelector={ZONE}={lost}")
    moved = [pod for pod in pods if node_of[pod["metadata"]["name"]].startswith(lost) and pod["metadata"]["labels"]["has-volume"] == "False"]
    for pod in moved:
        api.call("DELETE", f"{PODS}/{pod['metadata']['name']}?gracePeriodSeconds=0")
    if {pod["spec"]["nodeSelector"]["pool"] for pod in moved} <= {pool for pool, _, zone in nodes if zone != lost}:
        # On shared nodes, a second replica may find no room. The manual says so.
        survivors = [pod["metadata"]["labels"] for pod in pods if pod not in moved]
        spare = [pod for pod in moved if pod["spec"]["nodeSelector"]["pool"] != "programs" and pod["metadata"]["labels"] in survivors]
        node_of = schedule(api, moved, may_wait=[pod["metadata"]["name"] for pod in spare])
        assert not any(node_of[pod["metadata"]["name"]].startswith(lost) for pod in moved)
    else:
        assert all("connectors" in pod["metadata"]["name"] for pod in moved), "only Connectors also run in the other region"


def check(api: Api, folder: pathlib.Path, words: str) -> None:
    design, values = advise(folder, words + " --tasks 10 --retention 3days --storage elasticsearch"), folder / "values.yaml"
    print(words, {name: f"{pool['nodes']} x {pool['type']}" for name, pool in design["topology"]["nodePools"].items()}, flush=True)
    for command in commands_in(values, "8.9"):
        nodes = [node for node in asked_nodes(values.read_text()) if node[2].startswith(command.context)]
        manifests = [one for one in yaml.safe_load_all(helm_template(folder, "8.9", [values.name], command)) if one]
        pods = pods_in(manifests)
        api.delete_priority_classes()
        for one in manifests:
            if one["kind"] == "PriorityClass":
                api.create(one)
        assert nodes and pods
        for lost in sorted({zone for _, _, zone in nodes}) * ORDERS:
            lose_zone(api, design["catalogs"]["prices"], nodes, pods, lost)


def main() -> None:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # So that the control plane ends too.
    random.seed(1)
    with tempfile.TemporaryDirectory() as name, control_plane(pathlib.Path(name)) as api:
        for extras, place in itertools.product(EXTRAS, PLACES):
            check(api, pathlib.Path(name), f"{place} {extras}")


if __name__ == "__main__":
    main()
