"""The laws of `nines advise`, over drawn requirements.

Without arguments, two sets are tested. Give the numbers of sets to test those, or --all for thirty.
"""
import json
import os
import pathlib
import random
import re
import resource
import shlex
import subprocess
import sys
import tempfile

NINES = os.environ["NINES"]
FEW = (1, 3)
TIE = 0.01  # Totals contain sampled elections. Two searches may differ by this share.
MACHINES = "{s: {cores: 4, memory: 16GiB, price: 120 EUR}, m: {cores: 8, memory: 32GiB, price: 220 EUR}}"
PLACES = ({"--region": "eu-central-1"}, {"--region": "westeurope"}, {"--region": "europe-west1"}, {"--machines": MACHINES})
SITES = ("{north: {halls: 3}, south: {halls: 3}}", "{north: {halls: 2}, south: {halls: 2}}", "{north: {}, south: {}, office: {small: true}}")
# Each list begins with the strictest requirement.
STEPS = {"--rpo": ("0s", "1min", "5min", "1h", "12h"), "--rto": ("5min", "30min", "1h", "4h", "24h"),
         "--uptime": ("99.995%", "99.99%", "99.95%", "99.9%", "99.5%"), "--budget": ("500", "1500", "4000", "10000")}


def drawn(number):
    """Twelve numbers in a row have each product at each place. Two in three have an RPO, an RTO or both, and half a cost of downtime."""
    dice = random.Random(number)
    needs = dict(PLACES[number % 4])
    if "--machines" in needs:
        needs.update({"--sites": dice.choice(SITES), "--round-trips": dice.choice(("2ms", "8ms")), "--platform": dice.choice(("kubernetes", "vm"))})
    if number % 3 == 0:
        needs.update({"--profile": dice.choice(("camunda-8.9", "camunda-8.10")), "--load": dice.choice(("20,000/day", "200,000/day", "20/s"))})
        if dice.random() < 0.7:
            needs.update({"--tasks": dice.choice(("3", "10")), "--retention": dice.choice(("3days", "30days"))})
    else:
        needs.update({"--profile": "etcd-3.6" if number % 3 == 1 else "nats-2.14", "--load": dice.choice(("100/s", "1000/s", "4000/s"))})
    for option in dice.choice(((), (), ("--rpo",), ("--rto",), ("--rpo", "--rto"), ("--rpo", "--rto"))):
        needs[option] = dice.choice(STEPS[option][:-1])
    needs["--uptime"] = dice.choice(STEPS["--uptime"][:-1] + 3 * STEPS["--uptime"][2:-1])
    if dice.random() < 0.3:
        needs["--budget"] = dice.choice(STEPS["--budget"][:-1])
    if number % 8 in (0, 1, 2, 7):
        needs["--downtime-cost"] = dice.choice(("500", "5000", "50000", "500000"))
        needs.update(dice.choice(({}, {}, {"--business-hours": "12x5"}, {"--business-hours": "8x5", "--maintenance-window": ""})))
    return needs


def nines(*words):
    return subprocess.run([NINES, *words], text=True, capture_output=True, check=False)


def as_words(needs):
    return [word for pair in needs.items() for word in pair if word]


class Advice:
    def __init__(self, needs, only=(), file="other.yaml"):
        self.words = ["advise", *as_words(needs), *only]
        for old in (file, "space.yaml"):
            pathlib.Path(old).unlink(missing_ok=True)
        done = nines(*self.words, "--write", file, "--format", "json", "-j1", *(("--space", "space.yaml") if file == "advice.yaml" else ()))
        assert done.returncode in (0, 4), f"{self}: {done.stderr}"
        self.json = json.loads(done.stdout)
        self.fits = done.returncode == 0
        self.design = self.json["design"]["rows"][0]
        self.cost = self.design["cost"]
        self.total = self.rows("totals")[0]["total"] if "--downtime-cost" in needs else None
        self.metrics = self.json["evaluations"][0]["metrics"]

    def __str__(self):
        return "nines " + shlex.join(self.words)

    def rows(self, table):
        return self.json.get(table, {"rows": []})["rows"]


def weaker_costs_no_more(needs, advice):
    for option, steps in STEPS.items():
        if option not in needs:
            continue
        weaker = Advice({**needs, option: steps[steps.index(needs[option]) + 1]})
        cost, limit = (weaker.total, advice.total * (1 + TIE)) if advice.total else (weaker.cost, advice.cost * (1 + 1e-9))
        if not weaker.fits or cost > limit:
            yield f"{weaker} {f'costs {cost:.0f}' if weaker.fits else 'does not fit'}, and the stricter advice costs {limit:.0f}"


def warns_of_design(done):
    return any("warning" in line and "is estimated from" not in line for line in done.stderr.splitlines())


def flaws_of(*settings):
    """Why the written file with these settings has not the verdict "met", or has a warning. Empty if all is well."""
    checked = nines("validate", "advice.yaml", *settings, "--format", "json")
    if checked.returncode != 0 or warns_of_design(checked) or json.loads(checked.stdout)[0]["design_verdict"] not in ("met", "met_so_far"):
        return f"validate: {checked.stderr or checked.stdout}"
    ran = nines("run", "advice.yaml", *settings, "--method", "exact", "--format", "json", "-j1")
    if ran.returncode != 0 or warns_of_design(ran):
        return f"run ends with {ran.returncode}: {ran.stderr}"
    result = json.loads(ran.stdout)
    return "" if not result["alarms"] and result["design_verdict"]["kind"] == "met" else f"run: {result['alarms']} {result['design_verdict']}"


def neighbours(advice):
    text = pathlib.Path("advice.yaml").read_text()
    brokers, copies, partitions = (int(advice.design[key]) for key in ("brokers", "copies", "partitions"))
    for step in (-1, 1):
        more = {"cluster.brokers": brokers + step, "topology.nodePools.brokers.nodes": brokers + step}
        yield more
        yield {"cluster.replication": copies + step}
        yield {**more, "cluster.replication": copies + step}
        if partitions > 1:
            yield {**more, "cluster.partitions": partitions // brokers * (brokers + step)}
    offered = re.search(r"topology\.nodePools\.brokers\.type: \[(.*?)\]", pathlib.Path("space.yaml").read_text(), re.S).group(1)
    for machine in offered.split(","):
        yield {"topology.nodePools.brokers.type": machine.strip()}
    for standby in ("off", "{kind: cold}", "{kind: warm}", "{kind: hot}"):
        yield {"operations.standby": standby}
    number, unit = re.search(r"backup: \{every: (\d+)(\w+)", text).groups()
    for factor in (0.5, 1.1, 1.5, 2):
        yield {"operations.backup.every": f"{int(number) * factor:g}{unit}"}


def total_with(settings):
    return json.loads(nines("run", "advice.yaml", *settings, "--method", "exact", "--format", "json", "-j1").stdout)["metrics"]["cost.total_year"]["value"]


def no_neighbour_is_cheaper(advice):
    for change in neighbours(advice):
        settings = [word for path, value in change.items() for word in ("--set", f"{path}={value}")]
        bill = nines("cost", "advice.yaml", *settings, "--format", "json")
        if bill.returncode != 0:
            continue
        cost = sum(row["amount"] for row in json.loads(bill.stdout)["items"]["rows"])
        if cost <= 0.97 * advice.cost and not flaws_of(*settings) and (not advice.total or total_with(settings) <= 0.97 * advice.total):
            yield f"{shlex.join(settings)} meets everything for {cost:.0f} instead of {advice.cost:.0f}"


def promises_hold(needs, advice):
    promises = {row["options"]: row["cost"] for table in ("reasons", "ways_out", "strategies") for row in advice.rows(table) if row["options"]}
    for options, cost in promises.items():
        words, changed, only = shlex.split(options), dict(needs), []
        while words:
            option = words.pop(0)
            value = words.pop(0) if words and not words[0].startswith("--") else ""
            if option == "--only":
                only += [option, value]
            else:
                changed[option] = value
        other = Advice(changed, only)
        if not other.fits or abs(other.cost - cost) > 0.5:
            yield f"{other} {f'costs {other.cost:.0f}' if other.fits else 'does not fit'}, and {cost:.0f} was promised"
        elif advice.total and advice.fits and changed == needs:
            compared = nines("compare", "other.yaml", "advice.yaml", "--method", "exact", "--format", "json", "-j1").stdout
            if not re.search(r"(Recommended|Lowest yearly total): advice\.yaml", compared) and abs(other.total - advice.total) > 1:
                yield f"compare does not prefer the advice to that of {other}"


def no_option_has_a_lower_total(advice):
    if abs(advice.total - advice.metrics["cost.total_year"]["value"]) > 0.5:
        yield "the total is not that of the written scenario"
    has_won_tie = any("but that option is less safe" in line for line in advice.json["answer"])
    for row in advice.rows("totals"):
        if row["fits"] == "yes" and row["total"] < advice.total * (1 - TIE * has_won_tie) - 0.5:
            yield f"{row['option']} has a total of {row['total']:.0f}, and the advice one of {advice.total:.0f}"


def worst_zone_is_no_worse(advice):
    """Plays the fault of the table of losses, which the paper prints. Its tolerance is 25 % or one election."""
    time, share = advice.metrics["loss.zone.seconds"], advice.metrics["loss.zone.share"]
    fault, zone = re.search(r"(\S+) on (\S+) for", time["method"]).groups()
    played = nines("incident", "advice.yaml", "--fault", fault, "--on", zone, "--for", "10min", "--format", "json")
    seen, stated = json.loads(played.stdout)["requests"]["rows"][0], time["value"] * share["value"]
    if seen["seconds"] * seen["share"] > max(1.25 * stated, stated + advice.metrics["loss.broker.seconds"]["value"]):
        yield f"without {zone}, {seen['share']:.0%} fail for {seen['seconds']:.0f} s, and not {share['value']:.0%} for {time['value']:.0f} s"


def needed_components_have_replicas(advice):
    """No database fails over at once, so requests may wait for that automatic step. They must wait for no other component."""
    if advice.metrics["layout.survives_zone"]["value"] < 1:
        return
    text = pathlib.Path("advice.yaml").read_text()
    stops = ("login down", "no service")
    if (wait := advice.metrics["loss.zone.seconds"])["detail"] in stops:
        pathlib.Path("instant.yaml").write_text(re.sub(r"(auto, \w+FailoverTakes): \w+", r"\1: 1ms", text))
        own = {"cluster.components.secondaryStorage": r"kind: postgresql\s+runs: process", "cluster.components.database": r" database: \{nodePool",
               "management.components.managementDatabase": r"managementDatabase: \{replicas"}
        faster = [f"--set={path}.writer.zoneFailoverTakes=1ms" for path, pattern in own.items() if re.search(pattern, text)]
        instant = json.loads(nines("run", "instant.yaml", *faster, "--method", "exact", "--format", "json", "-j1").stdout)["metrics"]
        if instant["loss.zone.seconds"]["detail"] in stops or wait["value"] > advice.metrics["loss.zone.database"]["value"]:
            yield "a lost zone stops a component that requests need"
    for name in ("managementProvider", "managementDatabase") if "\nmanagement:" in text else ():
        if not re.search(rf"{name}: .*(replicas: [2-9]|runs: external)", text):
            yield f"{name} has one replica"


def kept_backups_undo_a_mistake(advice):
    """A mistake of Friday at 17:00 is undone on Monday at 9:00."""
    every_s, promised_s = advice.metrics["backup.interval"]["value"], advice.metrics["loss.deletion.data"]["value"]
    kept = int(re.search(r"kept: (\d+)", pathlib.Path("advice.yaml").read_text()).group(1))
    if promised_s is None or promised_s < every_s or (kept - 1) * every_s < 64 * 3600:
        yield f"{kept} backups, one every {every_s:.0f} s, cannot keep the loss at {promised_s} s"


def broken_laws(number):
    needs = drawn(number)
    advice = Advice(needs, file="advice.yaml")
    print(f"{number}: {advice}: {'fits' if advice.fits else 'does not fit'}", flush=True)
    if advice.fits:
        if flaws := flaws_of():
            yield flaws
        yield from no_neighbour_is_cheaper(advice)
        yield from weaker_costs_no_more(needs, advice)
        for law in (worst_zone_is_no_worse, needed_components_have_replicas, kept_backups_undo_a_mistake):
            yield from law(advice)
        if advice.total:
            yield from no_option_has_a_lower_total(advice)
    elif not advice.rows("ways_out"):
        yield "there is no way out"
    if "--rpo" in needs or "--rto" in needs:
        if len(advice.rows("strategies")) < 3:
            yield "the ways to recover are not side by side"
    yield from promises_hold(needs, advice)


def main():
    numbers = range(1, 31) if sys.argv[1:] == ["--all"] else [int(word) for word in sys.argv[1:]] or FEW
    broken = 0
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        for number in numbers:
            for law in broken_laws(number):
                broken += 1
                print(f"  BROKEN: {law}", flush=True)
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    print(f"{len(numbers)} sets, {broken} broken laws, {used.ru_utime + used.ru_stime:.0f} s of CPU")
    return 1 if broken else 0


if __name__ == "__main__":
    sys.exit(main())
