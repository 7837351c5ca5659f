"""`nines incident` completes 90 % of the capacity that `nines run` names, and not 120 %: healthy, without a zone and without a region.

Without arguments, a few built-in scenarios are tested. Give names to test those, or --all for every one with a load.
"""
import csv
import json
import os
import re
import subprocess
import sys

NINES = os.environ["NINES"]
FEW = ("camunda-three-regions", "etcd-three-zones")
OVERLOAD = 1.5  # Times the capacity. It is well above the 1.2 that must not be completed.
RECORDS_PER_INSTANCE, ACCEPTABLE_BACKLOG = 49, 100_000
FAST_FAILOVER = [word for step in ("detection", "decision", "reroute", "removal") for word in ("--set", f"operations.failover.{step}=1s")]


def nines(*words):
    done = subprocess.run([NINES, *words], capture_output=True, text=True)
    assert done.stdout, f"nines {' '.join(words)} ended with {done.returncode}: {done.stderr}"
    return done.stdout


def capacities(name):
    """Yields the cluster, the metric's name, and the metric of each capacity that is above 0."""
    metrics = json.loads(nines("run", name, "--replications", "2", "--years", "0.001", "--format", "json"))["metrics"]
    for key, metric in metrics.items():
        found = re.fullmatch(r"(?:(.+)\.)?throughput\.(healthy|zone_lost|region_lost)", key)
        if found and metric["value"]:
            yield found[1], found[2], metric


def rate_of(rows, column, start, end):
    return sum(float(row[column]) for row in rows if start <= float(row["from_s"]) < end) / (end - start)


def uncapped(metric):
    """A capacity after a loss is capped at the healthy one, and its method says how much more the formula gives."""
    surplus = re.search(r"would allow ([\d.]+) % more", metric["method"])
    return metric["value"] * (1 + float(surplus[1]) / 100 if surplus else 1)


def failure_of(name, cluster, state, metric):
    capacity = uncapped(metric)
    measured = round(min(20, max(1, 3000 / capacity)))  # Seconds.
    settles = 1 if capacity > 5000 else 12  # An adaptive request limit takes some seconds.
    overloaded = settles
    if metric["binding"]["resource"] == "secondary_storage":  # Commands are held back only when the backlog has grown.
        partitions = re.findall(r"leader_\d+", nines("incident", name, "--length", "1s", "--rate", "1/s", "--format", "csv"))
        overloaded += round(len(partitions) * ACCEPTABLE_BACKLOG / (0.2 * capacity * RECORDS_PER_INSTANCE))
    begins = 1 if state == "healthy" else 30  # The elections are over.
    rises = begins + settles + measured
    length = rises + overloaded + measured
    steps = [(0, 1), (begins, 0.9 * capacity), (rises, OVERLOAD * capacity)]
    if state == "healthy":
        fault = {"at": f"{length}s", "fault": "pause", "on": cluster or "cluster", "for": "1s"}
    else:
        fault = {"at": "1s", "fault": "stop", "on": re.findall(r"(\S+) lost", metric["method"])[-1], "for": "1day"}
    incident = {"length": f"{length}s", "load": {"steps": [{"from": f"{at}s", "rate": f"{rate}/s"} for at, rate in steps]}, "script": [fault]}
    if cluster:
        incident["cluster"] = cluster
    settings = FAST_FAILOVER if "after a failover" in metric["method"] else []
    client = f"clusters.{cluster}.client" if cluster else "cluster.client"
    settings = [*settings, "--set", f"{client}.keepAlive=5s"]  # Clients have left the lost place.
    if name.startswith("camunda"):  # The identity provider may be lost too. That is in the table of losses, and no limit of the capacity.
        settings += ["--set", f"{client}.tokenLifetime=1day"]
    rows = list(csv.DictReader(nines("incident", name, *settings, "--set", "incidents=" + json.dumps({"x": incident}), "--format", "csv").splitlines()))
    below = rate_of(rows, "completed", rises - measured, rises) / rate_of(rows, "offered", rises - measured, rises)
    above = rate_of(rows, "completed", length - measured, length) / capacity
    line = (f"{name} {cluster or ''} {state}: {capacity:.0f}/s ({metric['binding']['resource']}); "
            f"{below:.1%} of a load of 90 % is completed, and {above:.1%} of the capacity under overload")
    print(line, flush=True)
    # The 2 % allow for the commands that are in progress at the two ends of the measured time.
    has_flow_control = name.startswith("camunda")  # Without it, an overloaded cluster may complete much less than its capacity.
    return None if below >= 0.98 and above < 1.2 and (above >= 0.9 or not has_flow_control) else line


names = sys.argv[1:] or FEW
if names == ["--all"]:
    names = [one["name"] for one in json.loads(nines("list", "--format", "json")) if one["kind"] == "scenarios"]
results = [failure_of(name, *one) for name in names for one in capacities(name)]
assert len(results) >= len(names), "a scenario has no capacity"
for failure in filter(None, results):
    print("FAILED:", failure)
sys.exit(any(results))
