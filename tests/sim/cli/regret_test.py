"""No simple edit of an advice's scenario gives a much cheaper design that meets the same requirements.

The reference search shares no code with `nines advise`. It edits the file at random, and keeps an edit if the bill falls
and `nines run` accepts the result. It keeps the margins that `run` does not check: the sizes of the disks, and the
memory of each replica and of the storage.

Without arguments, two sets of requirements are tested. Give the numbers of sets to test those, or --all for 24.
"""
import copy
import csv
import json
import os
import pathlib
import random
import statistics
import subprocess
import sys
import tempfile

import yaml

NINES = os.environ["NINES"]
FEW, EDITS = (0, 4), 600
MOST_REGRET, MOST_MEDIAN = 0.05, 0.01
CATALOG = pathlib.Path(__file__).resolve().parents[3] / "scenarios/catalog"
MACHINES = "{s: {cores: 4, memory: 16GiB, price: 120 EUR}, m: {cores: 8, memory: 32GiB, price: 220 EUR}}"
PLACES = (("--region", "eu-central-1"), ("--region", "westeurope"), ("--region", "europe-west1"),
          ("--sites", "{north: {halls: 3}, south: {halls: 3}}", "--round-trips", "3ms", "--machines", MACHINES))
PRODUCTS = ("camunda-8.9", "etcd-3.6", "camunda-8.9", "nats-2.14", "kafka-4", "camunda-8.10")


def drawn(number):
    dice = random.Random(number)
    product = PRODUCTS[number % len(PRODUCTS)]
    words = ["--profile", product, *PLACES[number // len(PRODUCTS) % len(PLACES)]]
    if product.startswith("camunda"):
        words += ["--load", dice.choice(("20,000/day", "200,000/day", "600,000/day")), "--tasks", dice.choice(("3", "10"))]
    else:
        words += ["--load", dice.choice(("2MB/s", "10MB/s") if product == "kafka-4" else ("100/s", "4000/s"))]
    if product == "kafka-4":
        words += ["--retention", "1day"]
    return words + list(dice.choice(((), (), ("--uptime", "99.95%"), ("--rto", "24h", "--rpo", "12h"))))


def nines(*words):
    return subprocess.run([NINES, *words, "--quiet"], text=True, capture_output=True, check=False)


def write(design):
    pathlib.Path("edited.yaml").write_text(yaml.safe_dump(design, sort_keys=False))
    return "edited.yaml"


def price_of(design):
    """None if the design is invalid, or if a part of it has no price."""
    done = nines("cost", write(design), "--format", "json")
    if done.returncode != 0:
        return None
    answer = json.loads(done.stdout)
    items = json.dumps(answer["items"])
    is_priced = all(f"{pool['type']}, " in items for pool in design["topology"]["nodePools"].values())
    return sum(row["amount"] for row in answer["categories"]["rows"] if row["category"] != "total") if is_priced else None


def is_accepted(design, alarms):
    done = nines("run", write(design), "--method", "auto", "--enforce", "--format", "json")
    return done.returncode == 0 and len(json.loads(done.stdout)["alarms"]) <= alarms


def rows_of(table):
    return csv.DictReader(line for line in table.read_text().splitlines() if not line.startswith("#"))


def machine_types(design):
    own = design["topology"].get("machines")
    if own:
        return list(own)
    region = design["topology"]["regions"][0]["name"]
    return sorted({row["name"] for row in rows_of(CATALOG / "prices" / (design["catalogs"]["prices"] + ".csv")) if row["what"] == "machine" and row[region]})


def holders_of_programs(design):
    """The parts of the file that name the pool of a program."""
    components = design["cluster"].get("components", {})
    holders = [one for name, one in components.items() if name != "secondaryStorage" and isinstance(one, dict) and "nodePool" in one]
    return holders + ([design["management"]] if "management" in design else [])


def drop_unused_pools(design):
    storage = design["cluster"].get("components", {}).get("secondaryStorage", {})
    used = {"brokers", "reports", storage.get("nodePool")} | {one["nodePool"] for one in holders_of_programs(design)}
    design["topology"]["nodePools"] = {name: pool for name, pool in design["topology"]["nodePools"].items() if name in used}


def change_machine(design, dice, types):
    dice.choice(list(design["topology"]["nodePools"].values()))["type"] = dice.choice(types)


def remove_node(design, _dice, _types):
    pool = design["topology"]["nodePools"].get("programs")
    if pool and pool["nodes"] > 2:
        pool["nodes"] -= 1


def move_programs(design, dice, _types):
    """Whatever gets company needs a limit of its own."""
    cluster = design["cluster"]
    if not holders_of_programs(design):
        return
    pool = dice.choice([name for name in design["topology"]["nodePools"] if name in ("brokers", "storage")])
    for holder in holders_of_programs(design):
        holder["nodePool"] = pool
    resources = cluster["resources"] if pool == "brokers" else cluster["components"]["secondaryStorage"]["resources"]
    resources["cpu"] = resources["requests"]["cpu"] = dice.choice((1.5, 2, 3, 4) if pool == "brokers" else (1, 2, 3, 4))
    drop_unused_pools(design)


def remove_partition(design, _dice, _types):
    cluster = design["cluster"]
    if "resources" not in cluster or not 1 < cluster["partitions"] <= cluster["brokers"] == cluster["replication"]:
        return
    memory = int(cluster["resources"]["memory"].removesuffix("Gi")) * (cluster["partitions"] - 1) // cluster["partitions"]
    cluster["partitions"] -= 1
    cluster["resources"]["memory"] = cluster["resources"]["requests"]["memory"] = f"{memory}Gi"


def fetch_from_followers(design, _dice, _types):
    if "inSync" in design["cluster"]:
        design["cluster"]["inSync"]["followerFetching"] = True


def cheapest_edit(design, dice):
    """Returns the lowest price, and its design."""
    types, least = machine_types(design), price_of(design)
    alarms = len(json.loads(nines("run", write(design), "--method", "auto", "--format", "json").stdout)["alarms"])
    seen = set()
    for _ in range(EDITS):
        edited = copy.deepcopy(design)
        for edit in dice.choices((change_machine, remove_node, move_programs, remove_partition, fetch_from_followers), (4, 1, 2, 1, 1), k=dice.randint(1, 3)):
            edit(edited, dice, types)
        if (text := json.dumps(edited)) in seen:
            continue
        seen.add(text)
        price = price_of(edited)
        if price is not None and price < least - 0.5 and is_accepted(edited, alarms):
            design, least = edited, price
    return least, design


def read(path):
    """YAML 1.1 would turn `off` into false."""
    return yaml.safe_load(pathlib.Path(path).read_text().replace(": off", ': "off"'))


def regret_of(number):
    words = drawn(number)
    done = nines("advise", *words, "--write", f"{number}.yaml")
    assert done.returncode == 0, f"nines advise {' '.join(words)}\n{done.stdout}{done.stderr}"
    advised = read(f"{number}.yaml")
    price = price_of(advised)
    least, design = cheapest_edit(advised, random.Random(number))
    regret = 1 - least / price
    print(f"{number}: {price:.0f} against {least:.0f}, regret {regret:.1%}: {' '.join(words)}", flush=True)
    if regret > MOST_REGRET:
        print(yaml.safe_dump({"pools": design["topology"]["nodePools"], "cluster": design["cluster"]}, default_flow_style=True, width=200))
    return regret


def main(arguments):
    numbers = range(24) if arguments == ["--all"] else [int(one) for one in arguments] or FEW
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        regrets = [regret_of(number) for number in numbers]
    assert max(regrets) <= MOST_REGRET, regrets
    assert len(regrets) < 10 or statistics.median(regrets) <= MOST_MEDIAN, regrets


if __name__ == "__main__":
    main(sys.argv[1:])
