#!/usr/bin/python3
"""Installs the values of `nines advise --helm` many times with the real scheduler, and writes the zones of the brokers to a file.

    record.py FILE      exits with 4 if the layouts differ from the prediction, and with 77 if a program is missing
"""
import itertools
import pathlib
import shutil
import signal
import subprocess
import sys
import tempfile

from control_plane import PROGRAMS, ZONE, Api, Object, control_plane
from layouts import CASES, Case, compare, write_values

if missing := [program for program in PROGRAMS if not shutil.which(program)]:
    print("skipped: needs " + ", ".join(missing))
    sys.exit(77)

sys.path.insert(0, str(pathlib.Path(__file__).parents[1]))
from helm_charts import Command, chart_in, commands_in, helm_template, yaml  # noqa: E402

NAMESPACES = (f"try-{number}" for number in itertools.count())


def add_nodes(api: Api, scenario: Object, region: Object) -> dict[str, str]:
    """Replaces the nodes by those of the brokers in this region. Returns the zone of each."""
    api.call("DELETE", "/api/v1/nodes")
    pool = scenario["topology"]["nodePools"]["brokers"]
    count = pool["nodes"] // len(scenario["topology"]["regions"])
    zones = {f"node-{number}": region["name"] + zone for number, zone in zip(range(count), itertools.cycle(region["zones"]))}
    for node, zone in zones.items():
        api.add_node(node, {"pool": "brokers", "node.kubernetes.io/instance-type": pool["type"], ZONE: zone, "topology.ebs.csi.aws.com/zone": zone})
    return zones


def install(api: Api, folder: pathlib.Path, case: Case, files: list[str], commands: list[Command], nodes: dict[str, str]) -> list[list[list[str]]]:
    """Returns the zones by installation, release and pod. Helm makes the first installation; the others repeat what it rendered, which is faster."""
    manifests = [one for command in commands for one in yaml.safe_load_all(helm_template(folder, case.release, files, command)) if one]
    sets = [one for one in manifests if one["kind"] == "StatefulSet" and "zeebe" in one["metadata"]["name"]]
    installations = []
    for turn in range(case.installations):
        namespace = next(NAMESPACES)
        api.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}})
        if turn == 0:
            for command in commands:
                subprocess.run(["helm", "install", command.name, chart_in(folder, case.release), "--values", ",".join(files), *command.options,
                                "--namespace", namespace, "--kubeconfig", api.kubeconfig], cwd=folder, check=True, stdout=subprocess.DEVNULL)
        else:
            for one in [one for one in manifests if one["kind"] in ("PriorityClass", "StorageClass", "PersistentVolumeClaim")] + sets:
                api.create(one, "" if one["kind"].endswith("Class") else namespace)
        zones = api.zones_of_pods(namespace, nodes, len(nodes))
        installations.append([[zones[f"{one['metadata']['name']}-{pod}"] for pod in range(one["spec"]["replicas"])] for one in sets])
        api.uninstall(namespace)
    return installations


def record(api: Api, folder: pathlib.Path, case: Case) -> list[str]:
    """Each region is a cluster of its own, so they take turns on the one control plane."""
    files = write_values(folder, case)
    values = folder / "values.yaml"
    commands, scenario = commands_in(values, case.release), yaml.safe_load((folder / "mine.yaml").read_text())
    values.write_text(values.read_text().replace('"FILL-IN-gp3"', "any-zone").replace("FILL-IN", "filled"))
    regions = scenario["topology"]["regions"]
    letters = dict(zip((region["name"] + zone for region in regions for zone in region["zones"]), "abcdefghi"))
    by_region = [install(api, folder, case, files, [one for one in commands if one.context in ("", region["name"])], add_nodes(api, scenario, region))
                 for region in regions]
    # The brokers' numbers take the releases in turn.
    return ["".join(letters[zone] for pods in zip(*itertools.chain(*parts)) for zone in pods) for parts in zip(*by_region)]


def main(file: pathlib.Path) -> int:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # So that the control plane ends too.
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        with control_plane(folder) as api, file.open("w") as out:
            print("Kubernetes", api.call("GET", "/version")["gitVersion"], flush=True)
            print("case,zones", file=out)
            api.create({"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "provisioner": "ebs.csi.aws.com",
                        "metadata": {"name": "any-zone", "labels": {"stays": "yes"}}, "volumeBindingMode": "WaitForFirstConsumer"})
            for case in CASES:
                print("\n".join(f"{case.name()},{layout}" for layout in record(api, folder, case)), file=out, flush=True)
        return 0 if compare(folder, file) else 4


if __name__ == "__main__":
    sys.exit(main(pathlib.Path(sys.argv[1])) if len(sys.argv) == 2 else __doc__)
