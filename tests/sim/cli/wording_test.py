"""Every command puts the label first and writes numbers as people do, also for scenarios with backups, budgets, services and several regions."""
import os
import re
import subprocess
import sys
import tempfile

NINES = os.environ["NINES"]

FORBIDDEN = {
    "an exponent": r"\b\d+(\.\d+)?e[-+]\d+\b",
    "a fraction of a year": r"once in 0\.\d+ years",
    "a time with a needless zero": r"\b\d+\.\d*0 (ms|s|min|h|days)\b",
    "minutes or hours with two decimals": r"\b\d+\.\d\d+ (min|h|days)\b",
    "a range between equal numbers": r"(?<![\d.,])(\d[\d.,]*) to \1(?![\d.,])",
    "a long number without commas": r"(?<![\w.,/=-])\d{5,}(?= (USD|EUR|(a|per) (second|year))|/s)",
    "an old sentence": "is enough to answer|No second pass|data are lost with|Weakest +is|any of \\d+ two|/s +carried|is the chance that|users can \\w+ out|"
                       "in spite of a quorum|too uneven|region partitions|operator slips|down in a year|\\d copies\\b|what chance leaves open",
}

EXACT = "--method exact"
PRODUCTION = "--set operations.backup={every:_24h} --set operations.maxUnavailable=1"
WORTH = f"compare camunda-single-zone camunda-three-zones {EXACT} --set operations.downtimeCost="
RUN_LABELS = ["Verdict", "Cost", "Availability", "Requests", "Latency (p99)", "Quorum loss", "Tolerates", "Throughput", "Data loss", "Main causes"]

# A command line, in which '_' stands for a blank within an argument; the labels that it prints, in their order; and texts that it prints.
CASES: list[tuple[str, list[str], list[str]]] = [
    (f"run camunda-three-zones {EXACT} --full", RUN_LABELS, ["3 replicas", "instances/s", "all, no backup", "✓ met: uptime.all >= 99.95%"]),
    (f"run camunda-eks {PRODUCTION} --replications 10 --full", [*RUN_LABELS[:9], "Features"], ["(restore) up to 24 h", "least available feature"]),
    (f"run camunda-two-regions-failover {EXACT} --full", ["Availability", "Quorum loss", "Failure"], ["after a region fails"]),
    ("run etcd-three-zones --method rare --full", ["Availability", "Quorum loss", "Throughput"], ["After a zone fails, the cluster still sustains"]),
    (f"run camunda-three-regions {EXACT} --format markdown", [], ["| Data loss | once in "]),
    (f"run camunda-three-zones {EXACT} --load 900/s", ["Requests", "Throughput"], ["The p99 latency is unbounded, because the cluster is overloaded"]),
    ("explain camunda-three-regions --full", ["Availability", "Requests fail", "Downtime", "Weak point"],
     ["the cluster stops if any two of the three regions fail"]),
    ("incident camunda-three-zones --load 10/s --full", ["Completed", "Errors", "Outage", "Latency"], ["lasts 3 min 20 s", "timeouts"]),
    ("cost camunda-eks", ["Platform", "Machines", "Not included"], []),
    ("advise --region us-east-1 --profile etcd-3.5 --machine m6i.large --only regions=1 --only copies=3", ["Verdict", "Cost", "Availability"],
     ["Cost Downtime Quorum loss Throughput"]),
    (WORTH + "50000_USD/h --full", [*RUN_LABELS[:9], "Zone fails", "Total a year"],
     ["Recommended: camunda-three-zones", "Failed requests cost 50,000 USD an hour, around the clock"]),
    (WORTH + "500_USD/h", [], ["Lowest yearly total: 1 zone (camunda-single-zone)", "Failed requests cost 500 USD an hour"]),
    (f"compare camunda-three-zones camunda-single-zone {EXACT} --gate", [], ["Failed: downtime rises from "]),
]


def problems_of(command: str, labels: list[str], texts: list[str], folder: str) -> list[str]:
    arguments = [word.replace("_", " ") for word in command.split()]
    done = subprocess.run([NINES, *arguments], capture_output=True, text=True, timeout=300, cwd=folder, env={**os.environ, "NO_COLOR": "1", "COLUMNS": "80"})
    if done.returncode not in (0, 4, 5, 7):
        return [f"exit code {done.returncode}: {done.stderr[-500:]}"]
    joined = " ".join(done.stdout.split())
    problems = [f"'{text}' is missing" for text in texts if text not in joined]
    for what, pattern in FORBIDDEN.items():
        for found in list(re.finditer(pattern, joined))[:3]:
            problems.append(f"{what}: ...{joined[max(0, found.start() - 40):found.end() + 20]}...")
    printed = iter(re.findall(r"^  (\S+(?: \S+){0,2})  +\S", done.stdout, re.MULTILINE))
    if not all(label in printed for label in labels):
        problems.append(f"the labels are not {labels}:\n{done.stdout[:1500]}")
    if "--full" not in arguments and "--format" not in arguments:
        problems += [f"wider than 80 columns: {line}" for line in done.stdout.splitlines() if len(line) > 80 and "nines " not in line]
    return problems


def main() -> int:
    with tempfile.TemporaryDirectory() as folder:
        problems = [f"nines {case[0]}: {problem}" for case in CASES for problem in problems_of(*case, folder)]
    print("\n".join(problems))
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
