"""Runs `nines advise --helm`, and compares the design with what `nines import helm` reads from the values."""
import os
import re
import subprocess
import sys

try:
    import yaml
except ImportError:
    print("skipped: no PyYAML")
    sys.exit(77)

CLOUD = "--region frankfurt --load 20,000/day --machine m6i.xlarge --only disk=gp3"
THREE = "--only brokers=3 --only partitions=6 --only copies=3"
SIX = "--only brokers=6 --only partitions=6 --only copies=3 --only zones=3"
SEARCH = "--tasks 10 --storage elasticsearch"
LARGE = f"--load 120/s {SEARCH} --retention 10days"
THREE_REGIONS = "--region frankfurt --load 10/s --tasks 10 --max-loss 0s --storage rdbms --max-recovery 5min"
TWO_REGIONS = "--regions eu-west-3 --max-loss 0s --only regions=2 --only brokers=6 --only partitions=6"


def nines(folder, words, code=0):
    done = subprocess.run([os.environ["NINES"], *words.split()], cwd=folder, capture_output=True, text=True, timeout=600)
    assert done.returncode == code, f"nines {words}: exit code {done.returncode}\n{done.stdout}{done.stderr}"
    return done


def number(quantity):
    """Cores or bytes."""
    if quantity is None:
        return None
    digits, unit = re.fullmatch(r"([0-9.]+)(m|Mi|Gi|)B?", str(quantity)).groups()
    return float(digits) * {"": 1, "m": 0.001, "Mi": 2**20, "Gi": 2**30}[unit]


def advise(folder, words, code=0):
    """Returns the advised scenario. Its values are in values.yaml."""
    nines(folder, f"advise {words} --write mine.yaml --helm values.yaml", code)
    check_priorities(yaml.safe_load((folder / "values.yaml").read_text()))
    return yaml.safe_load((folder / "mine.yaml").read_text())


def placed_sections(values, path=""):
    """The sections that choose a node pool, by their path."""
    if "nodeSelector" in values:
        yield path, values
    for key, below in values.items():
        if isinstance(below, dict):
            yield from placed_sections(below, f"{path}.{key}".lstrip("."))


def check_priorities(values):
    """Brokers outrank all other pods of their pool, and Elasticsearch all but the brokers. Returns the sections that have a priority."""
    classes = {one["metadata"]["name"]: one["value"] for one in values["global"].get("extraManifests", []) if one["kind"] == "PriorityClass"}
    pools, priorities = {}, {}
    for path, section in placed_sections(values):
        pools[path] = section["nodeSelector"]["pool"]
        priorities[path] = classes[section["priorityClassName"]] if "priorityClassName" in section else 0
    for path in pools.keys() & {"orchestration", "elasticsearch.master"}:
        for other in pools.keys() - {path, "orchestration"}:
            assert pools[other] != pools[path] or priorities[other] < priorities[path], (path, other)
    return {path for path, priority in priorities.items() if priority}


def programs(scenario):
    """The optional programs that run."""
    parts = dict(scenario["cluster"]["components"])
    parts.update(scenario.get("management", {"components": {"console": False, "webModeler": False}}).get("components", {}))
    return {name for name in ("connectors", "optimize", "console", "webModeler") if parts.get(name, True) is not False}


def summary(scenario):
    cluster = scenario["cluster"]
    resources, disk = cluster["resources"], next(iter(scenario["topology"]["nodePools"].values()))["disk"]
    is_named = "zoneAware" in cluster.get("placement", {})  # Each zone then has its own pool of brokers.
    return {**{key: cluster[key] for key in ("profile", "brokers", "partitions", "replication")},
            # The import warns wherever the scheduler's order matters.
            "is_spread": is_named or cluster.get("spread", "zone") != "node", "regions": len(scenario["topology"]["regions"]),
            "disk": (disk["type"], number(disk["size"])), "programs": programs(scenario),
            "limits": [number(resources.get(key)) for key in ("cpu", "memory")],
            "requests": [number(resources["requests"].get(key)) for key in ("cpu", "memory")],
            "storage": cluster["components"]["secondaryStorage"]["kind"].replace("postgresql", "rdbms")}


def check_import(folder, design, words=""):
    """Returns the imported scenario."""
    warnings = nines(folder, f"import helm -f values.yaml {words}")
    expected = "Keycloak's PostgreSQL has only one instance|the loss of the region|is treated as a region"
    if summary(design)["disk"][0] == "local-nvme":
        expected += "|keeps its volumes on the nodes"
    assert all(re.search(expected, line) for line in warnings.stderr.splitlines() if "warning" in line), warnings.stderr
    (folder / "back.yaml").write_text(warnings.stdout)
    back = yaml.safe_load(warnings.stdout)
    assert summary(back) == summary(design), f"\n{summary(back)}\n{summary(design)}"
    regions = len(design["topology"]["regions"])
    assert back["operations"]["maxUnavailable"] == regions * design["operations"]["maxUnavailable"]
    advised, found = (one["cluster"]["components"]["secondaryStorage"] for one in (design, back))
    if found.get("runs") != "external":
        assert found["replicas"] == advised["replicas"], (found, advised)
        assert number(found["resources"]["requests"]["memory"]) == number(advised["resources"]["requests"]["memory"])
    answer = nines(folder, "run back.yaml --method exact" if regions == 1 else "run back.yaml --replications 2")
    assert "has room for" not in " ".join(answer.stdout.split()), answer.stdout
    return back
