"""One design has one answer: each feature is crossed with each command. A new mechanism adds a row to FEATURES.

Each cell must have the figures of `nines run` within the intervals, and the same alarms. The seed is fixed. With another one, two 95 % intervals
around the same value are disjoint in less than 1 of 100 cases.

Without arguments, each row gets `nines run`, and every second row one of the other commands in turn. Rows that are named as arguments get all
commands, and so do all rows with --all (features_long.sh).
"""
import json
import math
import os
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile
from typing import NamedTuple

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from calls import report_only  # noqa: E402

NINES = os.environ["NINES"]
DOWNTIME = "downtime.minutes_per_year"
FIGURES = (DOWNTIME, "uptime.all", "quorum_loss.cluster.per_year", "throughput.healthy", "cost.month")
FIGURES_IF_BOTH_HAVE_THEM = ("demand_met", "data_loss.per_year", "rto.region-down")


def fault(scope, effect, per_year, lasts, **more):
    rate = {"low": f"{per_year / 2}/year", "base": f"{per_year}/year", "high": f"{per_year * 2}/year"}
    return {"scope": scope, "effect": effect, "rate": rate, "duration": lasts, "source": "assumption", **more}


def cluster(**changes):
    return {"profile": "camunda-8.9", "brokers": 3, "partitions": 1, "replication": 3, "load": {"processInstances": "2/s"}, **changes}


def log(profile, **changes):
    return cluster(profile=profile, load={"appends": "2/s"}, **changes)


def topology(regions, zones, **pool):
    nodes = {"zones": [f"{region}/*" for region in regions], "nodes": len(regions) * len(zones), "type": "m6i.xlarge", **pool}
    return {"regions": [{"name": region, "zones": list(zones)} for region in regions], "nodePools": {"brokers": nodes}}


# Few modes that are frequent and long: a short simulation has narrow intervals, and each feature moves the answer beyond them.
FAULTS = {
    "crash": fault("node", "stop", 4, "24h"),
    "region-down": fault("region", "stop", 1, "12h"),
    "wipe": fault("region", "replace", 0.5, "6h"),
}
PLAIN = {
    "apiVersion": "nines/v1", "kind": "Scenario", "metadata": {"name": "design"},
    "catalogs": {"prices": "aws", "faults": "none"},
    "topology": topology(["eu-west-1"], "abc"), "cluster": cluster(), "faults": FAULTS,
    "simulation": {"replications": 200}, "expect": ["uptime.all >= 50%"],
}
TWO_REGIONS = {"topology": topology(["eu-west-1", "eu-central-1"], "ab"), "cluster": cluster(brokers=4, replication=4),
               "faults": {**FAULTS, "crash": fault("node", "stop", 1, "10min")}}
SMALL_DISKS = topology(["eu-west-1"], "abc", disk={"size": "6Gi"})  # They are full after 19 hours without exports.
LOST_DISKS = {**FAULTS, "disk": fault("node", "replace", 4, "1h")}
TRACE = """start,end,element,cause
2026-01-01T00:00:00Z,2026-01-03T00:00:00Z,brokers-0,power
2026-01-02T00:00:00Z,2026-01-04T00:00:00Z,brokers-1,power
2027-01-05T00:00:00Z,2027-01-05T01:00:00Z,brokers-2,power
"""


class Feature(NamedTuple):
    changes: dict
    refused_by: tuple = ()
    reason: str = ""  # A pattern that a refusal must contain.
    alarms: tuple = ()
    is_broken: bool = False  # Its availability is withheld.


SOLVERS = ("exact", "rare")
FEATURES = {
    "plain": Feature({}),
    "backup": Feature({"operations": {"backup": {"every": "1h"}}}, ("rare",), "backup"),
    "slow-restore": Feature({"operations": {"backup": {"every": "1h", "download": "24h"}}}, ("rare",), "backup"),
    "standby": Feature({"operations": {"backup": {"every": "1h"}, "standby": {"kind": "warm"}}}, ("rare",), "backup"),
    "failover-24x7": Feature({**TWO_REGIONS, "operations": {"failover": {}}}, ("rare",), "failover"),
    "failover-8x5": Feature({**TWO_REGIONS, "operations": {"failover": {}, "coverage": "8x5"}}, ("rare",), "failover"),
    "disruption-budget": Feature(
        {"faults": {**FAULTS, "drain": fault("node", "planned-stop", 4, "24h")}, "operations": {"maxUnavailable": 1}}, ("rare",), "maxUnavailable"),
    "upgrades": Feature({"operations": {"upgrades": {"every": "30days", "restart": "4h", "waitFor": "pause", "pause": "3h"}}}, ("rare",), "upgrades"),
    "node-replacement": Feature(
        {"faults": {**FAULTS, "node-replacement": fault("node", "stop", 4, "1s")}, "operations": {"nodeReplacement": {"newNode": "24h"}}},
        ("rare",), "nodeReplacement"),
    "last-replica": Feature(
        {"topology": topology(["eu-west-1"], "ab", nodes=3), "faults": {**FAULTS, "fire": fault("zone", "replace", 1, "48h")},
         "operations": {"backup": {"every": "1h"}, "lastReplica": {}}}, ("rare",), "backup"),
    "spares": Feature({"faults": {**FAULTS, "crash": {**FAULTS["crash"], "repair": {"spares": 1, "delivery": "10days"}}}}, SOLVERS, "spare|part"),
    "trace": Feature({"faults": {**FAULTS, "trace": "outages.csv"}}, SOLVERS, "trace"),
    "script": Feature({"script": [{"at": "1day", "fault": "stop", "on": "eu-west-1", "for": "24h"}]}, SOLVERS, "script"),
    "tight-load": Feature({"cluster": cluster(partitions=3, resources={"cpu": 2}, service={"storage": 0}, load={"processInstances": "250/s"})},
                          alarms=("often_overloaded",)),
    "small-storage": Feature({"cluster": cluster(components={"secondaryStorage": {"runs": "external", "resources": {"cpu": 1}}})}),
    "slow-links": Feature({"cluster": cluster(load={"processInstances": "50/s"}),
                           "faults": {**FAULTS, "delay": fault("node", "slow", 4, "24h", extraDelay="100ms")}}, alarms=("often_overloaded",)),
    "unstable": Feature(
        {"topology": topology(["eu-west-1"], "abc", disk={"fsync": {"lognormal": {"median": "300ms", "sigma": 0.9}}}),
         "cluster": {"profile": "etcd-3.5", "brokers": 3, "replication": 3, "load": {"appends": "1/s"}},
         "simulation": {"years": 0.001, "replications": 2}}, SOLVERS, "unstable", ("unstable",)),
    "clients-outside": Feature(
        {"topology": {**PLAIN["topology"], "clients": "outside"}, "faults": {**FAULTS, "entry": fault("region", "cut-clients", 2, "6h")}}),
    "tokens": Feature({"cluster": cluster(components={"identityProvider": {"runs": "external"}}, client={"keepAlive": "10min", "tokenLifetime": "1min"}),
                       "faults": {**FAULTS, "away": fault("external", "stop", 3, "1h")}}),
    "backbone": Feature(
        {"topology": topology(["eu-west-1", "eu-central-1", "eu-north-1"], "a"), "cluster": cluster(profile="camunda-8.10"),
         "faults": {**FAULTS, "split": fault("backbone", "cut", 2, "3h")}}),
    "people-8x5": Feature({"faults": {**FAULTS, "mistake": fault("cluster", "stop", 2, "1h", repair="people")}, "operations": {"coverage": "8x5"}}),
    "request-limit": Feature({"cluster": cluster(flowControl={"requests": {"fixed": 1}})}),
    "incident": Feature(
        {"cluster": cluster(components={}), "faults": {**FAULTS, "delay": fault("node", "slow", 0.01, "1min", extraDelay="20ms")},
         "incidents": {"mixed": {"length": "1min", "clients": {"retries": {}}, "script": [
             {"at": "5s", "fault": "delay", "on": "brokers-0", "for": "10s"}, {"at": "20s", "fault": "stop", "on": "secondaryStorage", "for": "10s"},
             {"at": "35s", "fault": "stop", "on": "cluster", "for": "2s"}]}}}),
    "slow-starts": Feature(
        {"cluster": cluster(state="10GiB", start={"open": "1MB/s"}), "faults": {**FAULTS, "region-down": fault("region", "stop", 12, "1h")}}),
    "short-probe": Feature({"cluster": cluster(start={"probe": "10s"})}, alarms=("cannot_work",), is_broken=True),
    "stuck-exporter": Feature({"topology": SMALL_DISKS, "faults": {**FAULTS, "stuck": fault("cluster", "export-stop", 3, "40h")}}),
    "storage-outage": Feature(
        {"topology": SMALL_DISKS, "cluster": cluster(components={"secondaryStorage": {"runs": "external"}}),
         "faults": {**FAULTS, "away": fault("external", "stop", 3, "40h")}}),
    "state-beyond-disk": Feature({"cluster": cluster(state="100GiB")}, alarms=("cannot_work", "cannot_work"), is_broken=True),  # Nor do followers catch up.
    "pods-without-room": Feature({"cluster": cluster(resources={"requests": {"memory": "15GiB"}})}, alarms=("cannot_work",), is_broken=True),
    "own-machines": Feature(
        {"topology": {**PLAIN["topology"], "machines": {"m6i.xlarge": {"cores": 6, "memory": "24GiB", "price": "120 EUR/month"}}},
         "costs": {"disks": {"gp3": {"perGiB": "0.2 EUR/month"}}, "traffic": {"meanLoad": "25%"}}}),
    "two-clusters": Feature({"cluster": None, "clusters": {"orders": cluster(), "billing": cluster(replication=1)}}),
    "learners": Feature({"topology": topology(["eu-west-1"], "abc", nodes=6),
                         "cluster": log("consul-1", brokers=6, learners=3, promotion="redundancy-zones")}),
    "learner-by-hand": Feature({"topology": topology(["eu-west-1"], "abc", nodes=4), "cluster": log("etcd-3.6", brokers=4, learners=1)}),
    "witness": Feature({"cluster": log("tikv", witness=1)}),
    "dead-voters-removed": Feature({"topology": topology(["eu-west-1"], "abc", nodes=5),
                                    "cluster": log("consul-1", brokers=5, replication=5, selfHealing={"after": "1min", "minQuorum": 3})}),
    "replicas-made-again": Feature({"topology": topology(["eu-west-1"], "abc", nodes=6), "cluster": log("cockroachdb", brokers=6)}),
    "member-replacement": Feature(
        {"cluster": log("etcd-3.6"), "faults": LOST_DISKS, "operations": {"memberReplacement": {"by": "operator", "takes": "24h"}}}),
    "member-steps": Feature({"cluster": log("etcd-3.6"), "script": [{"at": "1day", "do": "remove", "on": "broker-2"}]}, SOLVERS, "script"),
    "scaling": Feature({"cluster": cluster(partitions=2), "script": [{"at": "1day", "do": "scale", "brokers": 4}]}, (*SOLVERS, "advise"), "script"),
}


class Row:
    def __init__(self, name, folder):
        self.name, self.feature, self.folder, self.failures = name, FEATURES[name], pathlib.Path(folder), []
        self.scenario = {key: value for key, value in {**PLAIN, **self.feature.changes}.items() if value is not None}
        if self.feature.is_broken:
            self.scenario["expect"] = ["layout.zones >= 1"]
        self.prefixes = [name + "." for name in self.scenario.get("clusters", ())] or [""]
        self.outputs = {}
        (self.folder / "design.yaml").write_text(json.dumps(self.scenario, indent=1))
        (self.folder / "outages.csv").write_text(TRACE)
        self.run = self.json("run", "design.yaml")

    def check(self, holds, what):
        if not holds:
            self.failures.append(f"{self.name}: {what}")

    def call(self, *words, exits=(0,)):
        if words not in self.outputs:
            self.outputs[words] = subprocess.run([NINES, *report_only(words)], cwd=self.folder, capture_output=True, text=True)
        done = self.outputs[words]
        assert done.returncode in exits, f"nines {shlex.join(words)} ended with {done.returncode}: {done.stderr}"
        self.check(not re.search(r"\bnan\b", done.stdout), f"nines {shlex.join(words)} prints nan")
        return done

    def json(self, *words, exits=(0,)):
        return json.loads(self.call(*words, "--format", "json", exits=exits).stdout)

    def agrees(self, cell, answer, run=None):
        run = run or self.run
        alarms = [sorted((alarm["kind"], alarm["cluster"]) for alarm in one["alarms"]) for one in (answer, run)]
        self.check(alarms[0] == alarms[1], f"{cell} has the alarms {alarms[0]}, run {alarms[1]}")
        for prefix in self.prefixes:
            for figure in FIGURES + FIGURES_IF_BOTH_HAVE_THEM:
                name = figure if figure.startswith("cost.") else prefix + figure
                if figure in FIGURES or (name in answer["metrics"] and name in run["metrics"]):
                    mine, its = interval(answer["metrics"][name]), interval(run["metrics"][name])
                    self.check(max(mine[0], its[0]) <= min(mine[1], its[1]) * (1 + 1e-9), f"{cell} has {name} {mine}, run {its}")
            down = answer["metrics"][prefix + DOWNTIME]
            if run["metrics"][prefix + DOWNTIME]["origin"] == "withheld":
                self.check((down["origin"], down["value"]) == ("withheld", None), f"{cell} shows the downtime of a design that cannot work: {down}")
                continue
            self.check(down["band_low"] is not None and down["band_low"] < down["band_high"] and
                       down["band_low"] * (1 - 1e-9) <= down["value"] <= down["band_high"], f"{cell} has no range around its downtime: {down}")
            self.check(answer["metrics"][prefix + "throughput.healthy"]["binding"] == run["metrics"][prefix + "throughput.healthy"]["binding"],
                       f"{cell} has another bottleneck")
            shares = [one["value"] or 0 for name, one in answer["metrics"].items() if name.startswith(prefix + "downtime.share.")]
            # A solved sweep finds causes only if an expectation asks for them.
            self.check(cell == "sweep exact" or abs(sum(shares) - 1) < 0.005, f"the causes of {cell} add up to {sum(shares)}")
        self.check(all(one["origin"] != "unknown" for one in answer["metrics"].values()), f"{cell} has a figure without an origin")

    def by_methods(self, methods, *words, exits=(0,)):
        """Yields the answer by each method that must not refuse."""
        for method in methods:
            if method in self.feature.refused_by:
                reason = self.call(*words, "--method", method, exits=(3,)).stderr
                self.check(re.search(self.feature.reason, reason), f"{words[0]} --method {method} refuses without the reason: {reason}")
            else:
                yield method, self.json(*words, "--method", method, exits=exits)

    def tables_agree(self, cell, tables, metrics):
        method = [] if "exact" in self.feature.refused_by else ["--method", "exact"]
        for prefix in self.prefixes:
            suffix, down = "." + prefix[:-1] if prefix else "", metrics[prefix + DOWNTIME]["value"]
            if self.feature.is_broken:
                self.check(not tables["improvements" + suffix]["rows"], f"{cell} saves downtime that is not known")
                continue
            causes = sum(row["trigger"] for row in tables["attribution" + suffix]["rows"])
            self.check(abs(causes - 1) < 0.005, f"the table of causes of {cell} adds up to {causes}")
            healthy = tables["capacity" + suffix]["rows"][0]
            self.check([healthy["capacity"], healthy["p99"]] == [metrics[prefix + name]["value"] for name in ("throughput.healthy", "latency.p99")],
                       f"the table of {cell} has another capacity or latency: {healthy}")
            for row in tables.get("tornado" + suffix, {"rows": []})["rows"]:
                ends = sorted((row["at_low"], row["at_high"]))
                self.check(ends[0] <= 1.001 * down and down <= 1.001 * ends[1], f"{cell} has {down} minutes, but the range {row}")
            for row in tables.get("reference", {"rows": []})["rows"]:
                self.check(row["minutes_per_year"] <= max(metrics[one + DOWNTIME]["value"] for one in self.prefixes), f"{cell} saves too much: {row}")
            for row in tables["improvements" + suffix]["rows"]:
                helps = row["minutes_per_year"] > 0 or row["failed_requests"] > 0
                self.check(helps and 0 <= row["minutes_per_year"] <= down, f"{cell} saves {row['minutes_per_year']} of {down} minutes")
                settings = [word for one in row["write"].split("; ") for word in ("--set", one.replace(": ", "=", 1))]
                changed = self.json("run", "design.yaml", *method, *settings, exits=(0, 7))
                is_only_bounded = changed["metrics"][prefix + DOWNTIME]["value"] is None
                if is_only_bounded or any(alarm["kind"] == "unsolved" for alarm in changed["alarms"]):  # Then explain has simulated the change.
                    changed = self.json("run", "design.yaml", "--method", "simulate", *settings)
                # A change that saves much is evaluated with fewer sampled elections than run takes.
                self.check(math.isclose(changed["metrics"][prefix + DOWNTIME]["value"], down - row["minutes_per_year"], rel_tol=1e-4) and
                           math.isclose(changed["metrics"]["cost.month"]["value"], metrics["cost.month"]["value"] + row["per_month"]),
                           f"run does not repeat the change of {cell}: {row}")
                self.check(all(alarm["kind"] != "unsupported" for alarm in changed["alarms"]), f"{cell} proposes what is not supported: {row}")

    def repeats(self, cell, command, metrics):
        words = shlex.split(command)[1:]
        answer = self.json(*words, exits=(0, 4, 7))
        if words[0] in ("run", "explain"):
            again = (answer if words[0] == "run" else answer["evaluations"][0])["metrics"]
            for name in [prefix + DOWNTIME for prefix in self.prefixes] + ["cost.month"]:
                self.check(again[name]["value"] == metrics[name]["value"], f"'{command}' does not repeat {name} of {cell}")

    def test_run(self):
        self.check(tuple(alarm["kind"] for alarm in self.run["alarms"]) == self.feature.alarms, f"run has the alarms {self.run['alarms']}")
        for prefix in self.prefixes:
            low, high = interval(self.run["metrics"][prefix + DOWNTIME])
            self.check((self.run["metrics"][prefix + DOWNTIME]["origin"] == "withheld") == self.feature.is_broken, "the wrong figures are withheld")
            self.check(high < 1.6 * low or self.name == "unstable" or self.feature.is_broken, f"the interval {low} to {high} is too wide to test anything")
        self.agrees("run", self.run)
        for method, answer in self.by_methods(SOLVERS, "run", "design.yaml"):
            self.agrees("run " + method, answer)

    def test_explain(self):
        book = self.json("explain", "design.yaml")
        self.agrees("explain", book["evaluations"][0])
        self.tables_agree("explain", book, book["evaluations"][0]["metrics"])
        for alarm in book["evaluations"][0]["alarms"]:
            self.check(alarm["text"] in book["answer"], f"explain does not print {alarm}")

    def test_compare(self):
        (self.folder / "other.yaml").write_text(json.dumps({**PLAIN, "metadata": {"name": "other"}}))
        for method, book in self.by_methods(("simulate", "exact"), "compare", "other.yaml", "design.yaml"):
            self.agrees("compare " + method, book["evaluations"][1])

    def test_sweep(self):
        sweep = {"apiVersion": "nines/v1", "kind": "Sweep", "metadata": {"name": "one"}, "scenario": "design.yaml",
                 "axes": {"topology.nodePools.brokers.type": ["m6i.xlarge"]}}
        (self.folder / "sweep.yaml").write_text(json.dumps(sweep))
        methods = ("simulate", "exact")
        if "unstable" in self.feature.alarms:  # The solver leaves such a design as a row without figures.
            methods = ("simulate",)
            alarms = self.json("sweep", "sweep.yaml", "--method", "exact", exits=(4,))["point_alarms"]["rows"]
            self.check([alarm["kind"] for alarm in alarms] == ["unstable"] and re.search(self.feature.reason, alarms[0]["text"]),
                       f"sweep --method exact has no figures, and does not say why: {alarms}")
        code = 4 if self.run["design_verdict"]["obstacles"] else 0  # Its only design must fit.
        for method, book in self.by_methods(methods, "sweep", "sweep.yaml", exits=(code,)):
            # What run prints as a warning about the file is an alarm of the row.
            row, printed = book["evaluations"][0], self.call("run", "design.yaml", "--format", "json").stderr
            row["alarms"] = [one for one in row["alarms"] if one["kind"] != "warning" or one["text"][1:-1] not in printed]
            self.agrees("sweep " + method, row)

    def test_advise(self):
        first = self.scenario.get("cluster") or next(iter(self.scenario["clusters"].values()))
        only = ["--only", f"brokers={first['brokers']}", "--only", f"partitions={first.get('partitions', 1)}", "--only", f"copies={first['replication']}"]
        words = ("advise", "design.yaml", "--machine", "m6i.xlarge", *only, "--write", "new.yaml")
        if "advise" in self.feature.refused_by:
            return self.check(re.search(self.feature.reason, self.call(*words, exits=(2, 3)).stderr), "advise refuses without the reason")
        exits = (0, 4, 7) if self.feature.alarms else (0,)
        advised = self.json(*words, exits=exits)["evaluations"][0]
        self.agrees("advise", advised, self.json("run", "new.yaml", exits=exits))
        (self.folder / "new.yaml").unlink()
        commands = re.findall(r"nines (?:run|explain) new\.yaml(?: \S+)*", self.call(*words, exits=exits).stdout)
        self.check(commands, "advise prints no command")
        for command in commands:
            self.repeats("advise", command, advised["metrics"])

    def test_report(self):
        self.call("report", "design.yaml", "-o", "page.html")
        page = json.loads(re.search(r'id="data">(.*?)</script>', (self.folder / "page.html").read_text(), re.S)[1])["answers"][0]
        self.agrees("report", page["run"])
        self.tables_agree("report", page["causes"], page["run"]["metrics"])
        for alarm in page["run"]["alarms"]:
            self.check(alarm["text"] in page["answer"]["alarms"], f"the page does not show {alarm}")
        for command in page["commands"]:
            self.repeats("report", command, page["run"]["metrics"])
        if "incidents" in self.scenario:
            played = self.json("incident", "design.yaml")["outcome"]["rows"][0]
            self.check(played["client_retries"] > 0 and page["incident"]["total"]["completed"] == played["completed"], "the page has another incident")


def interval(metric):
    if metric["low"] is None and metric["high"] is None:
        return metric["value"] or 0, math.inf if metric["value"] is None else metric["value"]
    return metric["low"] or 0, math.inf if metric["high"] is None else metric["high"]


def failures_of(name, is_whole):
    with tempfile.TemporaryDirectory() as folder:
        row = Row(name, folder)
        others = [row.test_explain, row.test_compare, row.test_sweep, row.test_advise, row.test_report]
        place = list(FEATURES).index(name)
        for cell in [row.test_run] + (others if is_whole else [others[place % len(others)]] if place % 2 == 1 else []):
            try:
                cell()
            except (AssertionError, KeyError) as error:
                row.check(False, f"{cell.__name__}: {error!r}")
        return row.failures


failed = 0
for name in [word for word in sys.argv[1:] if word != "--all"] or FEATURES:
    for failure in failures_of(name, is_whole=len(sys.argv) > 1 or name in ("plain", "incident")):
        print("FAILED:", failure, flush=True)
        failed = 1
sys.exit(failed)
