"""An assumed load, state or distance rules no design out. Answers state the limit instead."""
import itertools
import json
import pathlib
import re
import sys
import unittest

import yaml

from facts_test import ETCD, Case, resource, stateful_set

HERE = pathlib.Path(__file__).resolve()
sys.path += [str(HERE.parents[3] / "support"), str(HERE.parents[3] / "sim/cli")]
from planted_secrets import FORMS, Team  # noqa: E402
from samples import every  # noqa: E402

RULED_OUT = ("cannot_work", "unsupported")
QUICK = "-q --replications 2 --years 0.01"
FEW_WRITES = "--set cluster.flowControl.writes.limit=20/s"
# Each makes a design fail for a large enough load, state or distance.
STRAINS = ["--set cluster.footprint.retention=100days", FEW_WRITES,
           "--set cluster.start.probe=2s --set cluster.start.process=1s", "--set cluster.footprint.maxWrite=600B",
           "--set cluster.history.retention=300days --set cluster.history.disk=200GiB"]


def etcd(**container):
    return stateful_set("kv", 3, {"image": ETCD, "args": ["--initial-cluster=a=http://a:1,b=http://b:1,c=http://c:1"], **container})


def kafka():
    pool = resource("KafkaNodePool", "all", "kafka.strimzi.io/v1",
                    spec={"roles": ["controller", "broker"], "replicas": 3, "storage": {"type": "persistent-claim", "size": "10Gi"}})
    pool["metadata"]["labels"] = {"strimzi.io/cluster": "log"}
    return resource("Kafka", "log", "kafka.strimzi.io/v1", spec={"kafka": {"version": "4.1.0"}}), pool


def unknown_regions():
    zones = [{"name": name, "numberOfBrokers": 1, "numberOfReplicas": 1, "priority": 3 - at} for at, name in enumerate(("hill", "lake", "town"))]
    return {"orchestration": {"partitioning": {"scheme": "zone-aware", "zone": "hill", "zones": zones}}}


def two_regions():
    return {"global": {"multiregion": {"regions": 2, "regionId": 0}},
            "orchestration": {"clusterSize": "4", "partitionCount": "4", "replicationFactor": "4"}}


def distances(regions, milliseconds):
    rtt = {"p50": f"{milliseconds}ms", "p99": f"{1.06 * milliseconds}ms"}
    return [{"between": list(pair), "rtt": rtt} for pair in itertools.combinations(regions, 2)]


class AssumedCase(Case):
    def verdicts(self, call):
        text = self.nines(f"validate {call} -q --format json", (0, 3))
        return [row["design_verdict"] for row in json.loads(text[text.index('[ { "scenario"'):])]

    def alarms(self, call):
        return {alarm["kind"]: alarm["text"] for alarm in json.loads(self.nines(f"run {call} {QUICK} --format json"))["alarms"]}


class Law(AssumedCase):
    def samples(self):
        """The names of three scenarios for each sample: with `from:`, as imported, and with favourable values."""
        own = {"kafka": kafka(), "far": [unknown_regions()], "regions": [two_regions()]}
        files = {form: make(Team(1)) for form, make in FORMS.items()}
        files |= {form: {"a.yaml": yaml.safe_dump_all(documents)} for form, documents in own.items()}
        for number, (form, texts) in enumerate(files.items()):
            paths = [self.write(f"{number}/{name}", text) for name, text in texts.items()]
            named = [path for path in paths if "/." not in path]
            profile = {"cluster": {"profile": "kafka-4"}} if form == "kafka" else {}
            imported = f"{number}/imported.yaml"
            self.nines(f"import {' '.join(named)} -o {imported}" + " --profile kafka-4" * len(profile))
            naming = self.write(f"{number}.yaml", {"apiVersion": "nines/v1", "kind": "Scenario", "from": named, **profile})
            yield form, [naming, imported, self.write(f"{number}/favourable.yaml", self.favourable(imported))]

    def favourable(self, name):
        scenario = yaml.safe_load(re.sub(r": (on|off)\b", r": '\1'", (self.folder / name).read_text()))
        cluster, topology = scenario["cluster"], scenario["topology"]
        load = cluster["load"]
        rate = float(load.pop("assumed").removesuffix("/s"))
        load |= {"appends": f"{rate / 100}/s", "size": "10B"} if "appends" in load else {"processInstances": f"{rate / 100}/s"}
        cluster["state"] = "10MiB"
        topology["distances"] = distances([region["name"] for region in topology["regions"]], 1.5)
        return scenario

    def test_no_cross_disappears_with_values_a_hundred_times_more_favourable(self):
        samples = list(self.samples())
        for number, strain in enumerate(["", *STRAINS]):
            for form, names in every(3, samples[number % 3:] + samples[:number % 3]) if strain else samples:
                with self.subTest(form=form, strain=strain):
                    naming, imported, favourable = self.verdicts(" ".join([*names, strain]))
                    self.assertTrue(strain or favourable)
                    self.assertEqual(naming, imported)
                    if imported in RULED_OUT:
                        self.assertEqual(favourable, imported)


class Limits(AssumedCase):
    def assertLimit(self, call, pattern, setting):
        """The design works at the stated limit, and is ruled out just above it."""
        alarms = self.alarms(call)
        self.assertFalse(set(alarms) & {*RULED_OUT, "too_small", "often_overloaded"}, alarms)
        self.assertRegex(alarms["conditional"], pattern)
        limit = float(re.findall(pattern, alarms["conditional"])[0])
        self.assertEqual(self.verdicts(f"{call} {setting(limit)}"), ["met"])
        self.assertIn(self.verdicts(f"{call} {setting(1.02 * limit)}")[0], RULED_OUT)

    def test_the_load_that_the_disks_hold(self):
        self.nines(f"import --profile kafka-4 {self.write('log.yaml', *kafka())} -o s.yaml")
        for call in ("s.yaml", "log.yaml --set cluster.profile=kafka-4"):
            self.assertLimit(call, r"hold 7 days up to a load of ([\d.]+) KiB/s", "--load {}KiB/s".format)
            for same_rate in ("--load 100/s", "--set cluster.load.appends=100/s"):
                self.assertEqual(self.verdicts(f"{call} {same_rate}"), ["cannot_work"])
        self.write("edited.yaml", (self.folder / "s.yaml").read_text().replace("appends: 100/s", "appends: 90/s"))
        self.assertEqual(self.verdicts("edited.yaml"), ["cannot_work"])

    def test_the_load_that_the_brokers_carry(self):
        self.write("v.yaml", {"orchestration": {"clusterSize": "3"}})
        self.assertLimit("v.yaml " + FEW_WRITES, r"large enough up to a load of ([\d.]+)/s", "--load {}/s".format)

    def test_the_state_that_a_probe_allows(self):
        self.write("probe.yaml", etcd(livenessProbe={"tcpSocket": {"port": 1}, "periodSeconds": 5, "failureThreshold": 2}))
        self.assertLimit("probe.yaml", r"up to a state of ([\d.]+) MiB", "--set cluster.state={}MiB".format)
        gate = f"compare {self.write('plain.yaml', etcd())} probe.yaml --policy safety"
        self.assertIn("new limit: The probe allows", self.nines(gate))
        self.nines(gate + " --set cluster.state=1GiB", (5,))

    def test_the_distance_that_a_release_supports(self):
        def setting(milliseconds):
            return f"--set 'topology.distances={json.dumps(distances(['hill', 'lake', 'town'], milliseconds))}'"
        self.nines(f"import {self.write('far.yaml', unknown_regions())} -o s.yaml")
        self.assertLimit("s.yaml --load 1/s", r"up to a round trip of ([\d.]+) ms", setting)

    def test_regions_that_the_import_chose_limit_no_throughput(self):
        call = self.write("v.yaml", two_regions()) + " --load 55/s --set cluster.raft.appendWindow=1 --set cluster.raft.appendBatch=1KiB"
        self.assertIn("round trip", self.alarms(call)["conditional"])
        self.assertIn("too_small", self.alarms(call + " --set 'region=[us-east-1,us-east-2]'"))


class Files(AssumedCase):
    def test_a_probe_that_only_looks_for_the_process_limits_no_start(self):
        for command, allowed in (("pgrep etcd", 0), ("/bin/ps aux | grep etcd", 0), ("pgrep etcd && etcdctl get a", 30), ("etcdctl get a", 30)):
            probe = {"exec": {"command": ["sh", "-ec", command]}}
            self.assertIn(f"probe: {allowed}s", self.imported(etcd(livenessProbe=probe)))
            self.assertIn("probe: 30s", self.imported(etcd(startupProbe=probe, livenessProbe={"tcpSocket": {"port": 1}})))

    def test_watermarks_replace_the_free_space(self):
        env = [{"name": f"ZEEBE_BROKER_DATA_DISKUSAGE{name}WATERMARK", "value": "0.75"} for name in ("COMMAND", "REPLICATION")]
        self.assertIn(f"freeForCommands: {1 << 29}B", self.imported({"zeebe": {"image": {"tag": "8.5.4"}, "pvcSize": "2Gi", "env": env}}))
        self.assertEqual(self.verdicts("all.yaml --load 100/day"), ["met"])

    def test_every_command_points_values_of_other_charts_to_helm_template(self):
        self.write("v.yaml", {"server": {"ha": {"enabled": True}}})
        for call in ("run", "validate", "cost", "import", "sweep --vary brokers=3,5", "compare v.yaml"):
            self.assertIn("helm template", self.nines(call + " v.yaml", (3,)))

    def test_an_assumed_duration_counts_until_the_scenario_gives_one(self):
        def shares(more):
            metrics = json.loads(self.nines(f"run etcd-three-zones -q --method exact --format json {more}"))["metrics"]
            return metrics["downtime.assumed"]["value"], metrics["downtime.share.site-loss"]["value"]
        assumed, of_region = shares("")
        rest, _ = shares("--set 'faults.site-loss.duration={lognormal: {median: 48h, sigma: 1.2}}'")
        self.assertGreater(of_region, 0.1)
        self.assertAlmostEqual(assumed - rest, of_region, places=3)


if __name__ == "__main__":
    unittest.main()
