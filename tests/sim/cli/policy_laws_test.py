"""The law of `--policy safety`: what `explain` or a warning of the import recommends passes, and its reverse fails if the gain exceeds the tolerances.

Without arguments, a few designs are tested. --all takes the library and 20 generated scenarios; other arguments name designs.
"""
import concurrent.futures
import copy
import json
import os
import pathlib
import random
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from calls import report_only  # noqa: E402

NINES = os.environ["NINES"]
LIBRARY = pathlib.Path(__file__).resolve().parents[3] / "scenarios/library"
YEAR_MIN = 525960


def nines(*words):
    return subprocess.run([NINES, *report_only(map(str, words)), "-q"], text=True, capture_output=True, check=False)


def generated(number):
    dice = random.Random(number)
    profile = ("camunda-8.9", "etcd-3.6", "camunda-8.7", "nats-2.14", "rabbitmq-4")[number % 5]
    replicas = dice.choice((1, 2, 3, 3, 3, 5))
    brokers, partitions = (replicas, 1) if profile == "etcd-3.6" else (replicas + dice.choice((0, 0, 1, 3)), dice.choice((1, 3, 6)))
    operations = {"platform": dice.choice(("kubernetes", "vm"))}
    if dice.random() < 0.5:
        operations["backup"] = {"every": dice.choice(("1h", "24h"))}
    cluster = {"profile": profile, "brokers": brokers, "partitions": partitions, "replication": replicas,
               "load": {"processInstances": "5/s"} if "camunda" in profile else {"appends": "100/s"}}
    pool = {"zones": "eu-central-1/*", "nodes": brokers, "type": "m6i.xlarge", "disk": {"type": "gp3", "size": "200Gi"}}
    return {"apiVersion": "nines/v1", "kind": "Scenario", "metadata": {"name": f"drawn-{number}"}, "catalogs": {"prices": "aws"},
            "topology": {"regions": [{"name": "eu-central-1", "zones": list("abc"[:dice.choice((1, 2, 3, 3))])}], "nodePools": {"brokers": pool}},
            "cluster": cluster, "operations": operations}


def figures(*words):
    """The solved metrics, or None if only a simulation can answer."""
    done = nines("run", *words, "--method", "exact", "--format", "json")
    if not done.stdout:
        return None
    metrics = json.loads(done.stdout)["metrics"]
    return {name: metric["value"] for name, metric in metrics.items() if metric["value"] is not None}


def clear_gains(before, after):
    """The gains whose reverse is beyond the tolerances of the manual, by a margin for sampled elections."""
    gains = []
    for name in before.keys() & after.keys():
        was, now = before[name], after[name]
        if name.endswith("requests.succeeded") and now - was > max(0.13 * (1 - now), 1.3 / YEAR_MIN):
            gains.append(name)
        if name.endswith("data_loss.work_per_year") and was - now > max(0.11 * now, 1.1):
            gains.append(name)
        if name.endswith("layout.survives_zone") and now == 1 and was < 1:
            gains.append(name)
    return gains


def check_pair(what, before, after, gains, options=()):
    faults = []
    forward = nines("compare", before, after, "--policy", "safety", "--no-in-place", *options)
    if forward.returncode != 0:
        faults.append(f"{what} ends with {forward.returncode}:\n{forward.stdout}{forward.stderr}")
    if gains:
        reverse = nines("compare", after, before, "--policy", "safety", "--no-in-place", *options)
        if reverse.returncode != 5:
            faults.append(f"the reverse of {what} ends with {reverse.returncode}, though it loses {gains}:\n{reverse.stdout}{reverse.stderr}")
    return faults


def check_explained(design):
    """Returns the number of changes, the number of reverses that had to fail, and the faults."""
    folder = pathlib.Path(tempfile.mkdtemp(dir="."))
    operand = design
    if design.isdigit():
        operand = folder / f"drawn-{design}.yaml"
        operand.write_text(json.dumps(generated(int(design))))
    explained = nines("explain", operand, "--format", "json", "-j1")
    assert explained.stdout, f"{design}: {explained.stderr}"
    before, faults, reverses = figures(operand), [], 0
    rows = [row for row in json.loads(explained.stdout).get("improvements", {"rows": []})["rows"] if row["write"]]
    for number, row in enumerate(rows):
        settings = [word for setting in row["write"].split("; ") for word in ("--set", setting.replace(": ", "=", 1))]
        changed = folder / f"{number}.h5"
        after = figures(operand, *settings, "-o", changed)
        if after is None:
            stored = nines("run", operand, *settings, "-o", changed)
            assert changed.exists(), f"{design}, {row['write']}: {stored.stderr}"
        gains = clear_gains(before, after) if before and after else []
        reverses += bool(gains)
        faults += check_pair(f"{design}: '{row['what']}' ({row['write']})", operand, changed, gains)
    return len(rows), reverses, faults


SPREAD = {"maxSkew": 1, "topologyKey": "topology.kubernetes.io/zone", "whenUnsatisfiable": "DoNotSchedule",
          "labelSelector": {"matchLabels": {"app.kubernetes.io/component": "zeebe-broker"}}}
# Words of a warning; the key, its value that causes the warning, and the value that the warning asks for. BROKERS is the brokers' section.
WARNED = (("may all run in one zone", "BROKERS.topologySpreadConstraints", [], [SPREAD]),
          ("is only a preference", "BROKERS.topologySpreadConstraints", [{**SPREAD, "whenUnsatisfiable": "ScheduleAnyway"}], [SPREAD]),
          ("An even spread needs maxSkew 1", "BROKERS.topologySpreadConstraints", [{**SPREAD, "maxSkew": 2}], [SPREAD]),
          ("if a broker fails, its partitions stop", "BROKERS.replicationFactor", "1", "3"),
          ("both replicas must be up", "BROKERS.replicationFactor", "2", "3"),
          ("a broker loses its data whenever", "BROKERS.persistenceType", "memory", "disk"),
          ("a broker loses its data whenever", "BROKERS.persistenceType", "local", "disk"),
          ("allows no broker to be evicted", "BROKERS.podDisruptionBudget", {"enabled": True, "maxUnavailable": 0}, {"enabled": True, "maxUnavailable": 1}),
          ("before they are on the disk", "BROKERS.env", [{"name": "ZEEBE_BROKER_CLUSTER_RAFT_FLUSH_ENABLED", "value": "false"}], []),
          ("refuses such pods", "BROKERS.resources.requests.memory", "16Gi", "8Gi"),
          ("Elasticsearch has only one node", "elasticsearch.master.replicaCount", 1, 3),
          ("clients cannot connect while", "zeebeGateway.replicas", 1, 2))


def values_with(number, key, value):
    dice = random.Random(number)
    is_old = key.startswith("zeebeGateway") or ("Spread" not in key and dice.random() < 0.5)
    section = "zeebe" if is_old else "orchestration"
    values = {"global": {"elasticsearch": {"enabled": True}}, "elasticsearch": {"enabled": True, "master": {"replicaCount": 3}},
              section: {"image": {"tag": "8.7.9" if is_old else "8.9.6"}, "clusterSize": dice.choice("336"), "partitionCount": dice.choice("36"),
                        "replicationFactor": "3", "pvcSize": "128Gi", "resources": {"limits": {"cpu": 3, "memory": "14Gi"}, "requests": {"cpu": 2}}}}
    if not is_old:
        values[section]["data"] = {"secondaryStorage": {"type": "elasticsearch"}}
    *parents, last = key.replace("BROKERS", section).split(".")
    node = values
    for parent in parents:
        node = node.setdefault(parent, {})
    node[last] = copy.deepcopy(value)
    return json.dumps(values, indent=1)


def check_warned(design):
    number = int(design.removeprefix("values-"))
    words, key, bad, good = WARNED[number % len(WARNED)]
    before, after = pathlib.Path(f"{design}-before.yaml"), pathlib.Path(f"{design}-after.yaml")
    for file, value in ((before, bad), (after, good)):
        file.write_text(values_with(number, key, value))
        said = subprocess.run([NINES, "import", file], text=True, capture_output=True, check=True).stderr
        if (words in said) != (file == before):
            return 1, 0, [f"{file}, '{words}': {said}"]
    options = ("--load", "2/s") if number % 2 else ()
    gains = clear_gains(figures(before, *options), figures(after, *options))
    return 1, int(bool(gains)), check_pair(f"{design}: {key} from {bad} to {good}", before, after, gains, options)


def main(designs):
    if designs == ["--all"]:
        designs = [file.stem for file in sorted(LIBRARY.glob("*.yaml")) if not file.stem.startswith("sweep-")]
        designs += [str(number) for number in range(20)] + [f"values-{number}" for number in range(2 * len(WARNED))]
    with tempfile.TemporaryDirectory() as folder, concurrent.futures.ThreadPoolExecutor(2) as pool:
        os.chdir(folder)
        results = list(pool.map(lambda design: check_warned(design) if design.startswith("values-") else check_explained(design), designs))
    changes, reverses = sum(result[0] for result in results), sum(result[1] for result in results)
    faults = [fault for result in results for fault in result[2]]
    print("\n".join(faults))
    print(f"{len(designs)} designs, {changes} changes, {reverses} reverses that must fail, {len(faults)} faults")
    assert changes > 0 and not faults


main(sys.argv[1:] or ["camunda-single-zone", "1", "values-0", "values-3"])
