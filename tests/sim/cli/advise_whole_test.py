"""`nines advise` for whole installations: its files keep what it says, and its sizes are near Camunda's own.

Without arguments, one small case is tested. Give names of cases to test those, or --all for every one.
"""
import json
import math
import os
import pathlib
import shlex
import subprocess
import sys
import tempfile

NINES = os.environ["NINES"]
FEW = ("small-aws",)
SIMULATION = () if sys.argv[1:] else ("--replications", "40")
FIGURES = ("uptime.all", "throughput.healthy", "latency.p99", "cost.month", "capability.log-in.uptime", "capability.work-on-user-tasks.uptime")

VMS = ("--machines '{s: {cores: 4, memory: 16GiB, price: 120 EUR}, m: {cores: 8, memory: 32GiB, price: 220 EUR}, "
       "l: {cores: 16, memory: 128GiB, price: 480 EUR}}'")
SERVERS = "--machines '{server: {cores: 64, memory: 256GiB, disk: 8TiB, price: 600 CHF/month}}'"
ONE = "--sites '{basel: {halls: 3}}'"
TWO = "--sites '{berlin: {halls: 3}, hamburg: {halls: 3}}' --round-trips 6ms"
THREE = "--sites '{berlin: {halls: 2}, hamburg: {halls: 2}, leipzig: {small: true}}' --round-trips 8ms --profile camunda-8.10"

# The written file of each must meet its own expectations, without an alarm.
SETS = {
    "small-aws": "--region frankfurt --load 20,000/day --tasks 10 --budget 2500EUR --machine m6i.xlarge --with optimize --storage rdbms",
    "small-sites": f"{TWO} --machines '{{vm: {{cores: 8, memory: 32GiB, price: 200 EUR}}}}' --load 5M/year --tasks 10 --max-loss 0s",
    "aws-1": "--region frankfurt --load 20,000/day --tasks 10 --retention 30days --uptime 99.95% --budget 2500EUR",
    "aws-2": "--region dublin --load 5M/year --busiest-day 150k --tasks 10 --storage opensearch --data-in eu",
    "aws-3": "--region us-east-1 --load '100 tasks/s' --tasks 20 --retention 7days --with optimize,web-modeler,console",
    "aws-4": "--region london --load 50/s --tasks 5 --storage rdbms --retention 7days --currency GBP",
    "aws-5": "--region oregon --load 200/s --whole --uptime 99.95%",
    "aws-6": "--region us-east-1 --load 1000/s --retention 3days",
    "aws-7": "--region paris --load 100k/day --tasks 10 --max-loss 0s",
    "aws-8": "--region tokyo --load 1M/day --tasks 30 --duration 5days --payload 4KB --profile camunda-8.10",
    "aws-9": "--region stockholm --load 20k/day --whole --profile camunda-8.7 --platform vm",
    "azure-1": "--cloud azure --region frankfurt --load 20k/day --tasks 10 --data-in germany --budget 3000EUR",
    "azure-2": "--region westeurope --load 10/s --tasks 10 --with optimize --retention 14days",
    "azure-3": "--region eastus --load 100/s --storage rdbms --retention 7days --uptime 99.95%",
    "azure-4": "--cloud azure --region zurich --load 2M/year --tasks 15 --currency CHF --coverage 8x5 --uptime 99.5%",
    "azure-5": "--region northeurope --load 400/s --retention 2days --profile camunda-8.8",
    "azure-6": "--region uksouth --load 300k/day --tasks 10 --platform openshift --latency 1s",
    "gcp-1": "--cloud gcp --region frankfurt --load 20k/day --tasks 10 --uptime 99.95%",
    "gcp-2": "--region us-central1 --load 30/s --tasks 3 --storage opensearch --with optimize --retention 7days",
    "gcp-3": "--region europe-west1 --load 500k/day --tasks 10 --storage rdbms --hosting own --max-loss 1h",
    "gcp-4": "--region us-east1 --load 1000/s --retention 1day --profile camunda-8.10",
    "gcp-5": "--region europe-west4 --load 50k/day --tasks 10 --max-loss 0s --only regions=3 --profile camunda-8.10",
    "gcp-6": "--cloud gcp --region sydney --load 10M/year --whole --with web-modeler --currency AUD",
    "sites-1": f"{ONE} {VMS} --load 20k/day --tasks 10 --platform vm",
    "sites-2": f"{ONE} {SERVERS} --load 50/s --tasks 10 --retention 3days --platform bare-metal",
    "sites-3": f"{TWO} {VMS} --load 100k/day --tasks 10 --max-recovery 4h --disk-price '0.10 EUR'",
    "sites-4": f"{TWO} {SERVERS} --load 1000/s --retention 2days",
    "sites-5": f"{THREE} {VMS} --load 20k/day --tasks 10 --max-loss 0s --uptime 99.99%",
    "sites-6": f"{THREE} {SERVERS} --load 20/s --tasks 10 --retention 7days --only sites=3 --platform openshift",
    "sites-7": f"{TWO} {VMS} --load 5M/year --tasks 10 --with optimize,web-modeler --profile camunda-8.8",
}

# Camunda's sizes: camunda-docs, best-practices/architecture, sizing-self-managed.md@011ed0d, sizing-saas.md@01130ec and sizing-your-environment.md@01130ec.
# Each figure is a function of the advised parts. The advice is within a factor of 1.5, or smaller where tests/README.md says why.
WITHIN, GENEROUS = "within", "generous"
LOAD_TEST = "--region us-east-1 --profile camunda-8.10 --load '100 tasks/s' --tasks 2 --payload 11KB --retention 1day --with optimize"
SAAS = "--region us-east-1 --profile camunda-8.10 --tasks 20 --retention 11h --storage elasticsearch"


def each(part, column):
    return lambda parts: parts[part][column]


def total(column):
    return lambda parts: sum(one["count"] * one[column] for one in parts.values())


def search_disk_without_reserve(parts):
    """The advice adds 20 % to the disks for growth. A load test does not grow."""
    return parts["Elasticsearch"]["disk"] / 1.2


def program_vcpus(parts):
    """Of one pod each, as in Camunda's load test. The advice has a second Keycloak for a lost zone."""
    return sum(one["vcpus"] for name, one in parts.items() if name not in ("Brokers", "Elasticsearch"))


TESTED_BROKERS = [(each("Brokers", "count"), 3, WITHIN), (each("Brokers", "vcpus"), 3, WITHIN), (each("Brokers", "memory"), 2, WITHIN),
                  (each("Brokers", "disk"), 64, WITHIN)]
REFERENCES = {
    "load-test": (f"{LOAD_TEST} --storage elasticsearch",
                  [*TESTED_BROKERS, (each("Elasticsearch", "count"), 3, WITHIN), (each("Elasticsearch", "vcpus"), 7, GENEROUS),
                   (each("Elasticsearch", "memory"), 8, WITHIN), (search_disk_without_reserve, 256, WITHIN),
                   (program_vcpus, 2.4, WITHIN), (total("vcpus"), 32.4, GENEROUS)]),
    "load-test-rdbms": (f"{LOAD_TEST} --storage rdbms", [*TESTED_BROKERS, (each("PostgreSQL", "vcpus"), 3, WITHIN),
                                                         (each("PostgreSQL", "memory"), 12, WITHIN), (each("PostgreSQL", "disk"), 256, WITHIN)]),
    "saas-1x": (f"{SAAS} --load 5/s", [(total("vcpus"), 11, WITHIN), (total("memory"), 22, WITHIN), (total("disk"), 192, WITHIN)]),
    "saas-4x": (f"{SAAS} --load 20/s", [(total("vcpus"), 44, GENEROUS), (total("memory"), 88, GENEROUS), (total("disk"), 768, WITHIN)]),
    "history": ("--region us-east-1 --load 20,000/day --tasks 5 --duration 5days --retention 30days --with optimize --optimize-retention 180days "
                "--storage elasticsearch",
                [(each("Brokers", "data"), 7, WITHIN), (each("Elasticsearch", "data"), 33 + 72, WITHIN)]),
    "running": ("--region us-east-1 --load 20,000/day --whole --running 1M --payload 4KB", [(each("Brokers", "partitions"), 6, WITHIN)]),
}


def nines(folder, *words):
    done = subprocess.run([NINES, *words, "--format", "json"], cwd=folder, capture_output=True, text=True)
    assert done.returncode == 0, f"nines {shlex.join(words)} ended with {done.returncode}: {done.stderr}{done.stdout[:1500]}"
    # No round trips between Google's regions were measured, and every answer says so.
    warnings = [line for line in done.stderr.splitlines() if "warning" in line and " is estimated from " not in line]
    assert not warnings, f"nines {shlex.join(words)}: {warnings}"
    return json.loads(done.stdout)


def check_set(folder, options):
    advice = nines(folder, "advise", *shlex.split(options), "--write", "mine.yaml")
    advised = advice["evaluations"][0]
    solved, simulated = nines(folder, "run", "mine.yaml", "--method", "exact"), nines(folder, "run", "mine.yaml", *SIMULATION)
    for answer in (advised, solved, simulated):
        assert not answer["alarms"], answer["alarms"]
    for name in FIGURES:
        ours, theirs = advised["metrics"][name], simulated["metrics"][name]
        assert ours["value"] == solved["metrics"][name]["value"], name
        # Of two independent 95 % intervals, and of six figures, so three of their widths are allowed.
        # An uptime from few outages has only a lower limit.
        width = sum((one["high"] or one["value"]) - one["low"] for one in (ours, theirs) if one["low"])
        assert math.isclose(ours["value"], theirs["value"], abs_tol=1.5 * width + 1e-9), (name, ours, theirs)
    text = (pathlib.Path(folder) / "mine.yaml").read_text()
    count, unit = text.split("processInstances: ")[1].split()[0].split("/")
    assert advised["metrics"]["throughput.healthy"]["band_low"] >= float(count) / {"s": 1, "min": 60, "h": 3600, "day": 86400}[unit]
    design = advice["design"]["rows"][0]
    return f"{design['brokers']} x {design['machine']} in {design['regions']} regions, {design['cost']:.0f} a month"


def check_reference(folder, options, figures):
    advice = nines(folder, "advise", *shlex.split(options), "--write", "mine.yaml")
    parts = {row["part"]: row for row in advice["installation"]["rows"]}
    parts["Brokers"]["partitions"] = advice["design"]["rows"][0]["partitions"]
    ours = [figure(parts) for figure, _, _ in figures]
    line = ", ".join(f"{one:.3g} for {theirs:g}" for one, (_, theirs, _) in zip(ours, figures))
    for one, (_, theirs, how) in zip(ours, figures):
        assert one <= 1.5 * theirs and (how == GENEROUS or one >= theirs / 1.5), line
    return line


names = sys.argv[1:] or FEW
failed = 0
for name in [*SETS, *REFERENCES] if names == ["--all"] else names:
    with tempfile.TemporaryDirectory() as folder:
        try:
            print(f"{name}: {check_set(folder, SETS[name]) if name in SETS else check_reference(folder, *REFERENCES[name])}", flush=True)
        except AssertionError as error:
            print(f"FAILED: {name}: {error}", flush=True)
            failed = 1
sys.exit(failed)
