"""A layout that nobody pinned is a matter of chance: layout.survives_zone, its alarm, and what the commands say."""
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

SIX = ["camunda-six-brokers"]
SCHEDULER = ["--set", "cluster.spread=scheduler"]
METRIC = "layout.survives_zone"
VALUES = """orchestration:
  clusterSize: "6"
  partitionCount: "6"
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: DoNotSchedule
      labelSelector: {matchLabels: {app.kubernetes.io/component: zeebe-broker}}
"""


def nines(*words):
    return subprocess.run([os.environ["NINES"], *words], capture_output=True, text=True)


def said(*words):
    done = nines(*words)
    return " ".join((done.stdout + done.stderr).split())


def settings(*lines):
    return [word for line in lines for word in ("--set", line)]


def sized(brokers, pool="brokers"):
    return settings(f"cluster.brokers={brokers}", f"cluster.partitions={brokers}", f"topology.nodePools.{pool}.nodes={brokers}")


def answer(*words, method=("--method", "exact")):
    done = nines("run", *words, *method, "--format", "json", "--quiet")
    assert done.stdout, done.stderr
    return json.loads(done.stdout)


def chance(result):
    return result["metrics"][METRIC]["value"]


def alarms(result):
    return [alarm["text"] for alarm in result["alarms"] if alarm["kind"] == "unpinned"]


class Unpinned(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def test_every_method_and_seed_has_the_same_chance_and_the_alarm(self):
        for method in (("--method", "exact"), ("--replications", "2", "--seed", "5")):
            result = answer(*SIX, *SCHEDULER, method=method)
            self.assertAlmostEqual(chance(result), 1 / 6)
            self.assertIn("exact", result["metrics"][METRIC]["method"])
            [alarm] = alarms(result)
            for part in ("1 in 6", "'spread: zone'", "kubectl get"):
                self.assertIn(part, alarm)

    def test_the_figures_are_those_of_one_layout_that_stops_with_a_zone(self):
        lost = "quorum_loss.cluster.fraction"
        first, second = (answer(*SIX, *SCHEDULER, "--seed", seed)["metrics"] for seed in "12")
        self.assertEqual(first[lost]["value"], second[lost]["value"])
        self.assertEqual(first["throughput.zone_lost"]["value"], 0)
        self.assertGreater(first[lost]["value"], 1.5 * answer(*SIX)["metrics"][lost]["value"])

    def test_the_scheduler_changes_nothing_where_the_order_does_not_matter(self):
        shares = ", ".join(f"{{zone: us-east-1/{zone}, replicas: 1, priority: {k + 1}}}" for k, zone in enumerate("abc"))
        by_zone = settings("cluster.profile=camunda-8.10", f"cluster.placement={{zoneAware: [{shares}]}}")
        for scenario in (["camunda-three-zones"], SIX + by_zone, ["redpanda-three-zones"] + settings("cluster.brokers=7")):
            pinned, free = answer(*scenario), answer(*scenario, *SCHEDULER)
            self.assertEqual((chance(free), alarms(free)), (1, []), scenario)
            self.assertEqual(free["metrics"]["uptime.all"], pinned["metrics"]["uptime.all"], scenario)

    def test_each_region_has_its_own_scheduler(self):
        self.assertAlmostEqual(chance(answer("camunda-two-regions", *sized(12), *SCHEDULER)), 1 / 4)

    def test_there_is_no_alarm_where_pinning_would_not_help(self):
        result = answer("camunda-five-brokers", *SCHEDULER)
        self.assertEqual((chance(result), alarms(result)), (0, []))
        self.assertIn("'brokers: 6' with 'spread: zone'", said("validate", "camunda-five-brokers", *SCHEDULER))

    def test_a_random_placement_has_a_chance_and_the_products_remedy(self):
        streams = ["nats-three-zones", *sized(6, "servers"), "--set", "cluster.partitions=1"]
        result = answer(*streams)
        self.assertAlmostEqual(chance(result), 8 / 20)  # Of the 20 sets of three servers, 8 have one in each zone.
        self.assertRegex(alarms(result)[0], "unique_tag.*'placement: across-zones'")
        self.assertNotIn("survives the loss of any one zone", said("explain", *streams))
        apart = answer(*streams, "--set", "cluster.placement=across-zones")
        self.assertEqual((chance(apart), alarms(apart)), (1, []))

    def test_too_many_layouts_are_sampled(self):
        zones = settings("topology.regions.us-east-1.zones=[a, b, c, d, e, f, g, h]")
        metric = answer(*SIX, *zones, *sized(24), *SCHEDULER, method=("--years", "0.01", "--replications", "1"))["metrics"][METRIC]
        self.assertIn("sampled", metric["method"])
        self.assertTrue(0 < metric["low"] < metric["value"] < metric["high"] < metric["low"] + 0.03, metric)

    def test_an_expectation_fails_until_the_brokers_are_pinned(self):
        for method in (("--method", "exact"), ("--replications", "2")):
            call = ["run", *SIX, *method, "--set", f"expect=[{METRIC} >= 100%]"]
            self.assertEqual((nines(*call).returncode, nines(*call, *SCHEDULER).returncode), (0, 4))

    def test_only_kubernetes_with_more_brokers_than_replicas_needs_pinning(self):
        self.assertIn("brokers are pinned to zones", said("run", *SIX, "--method", "exact"))
        self.assertIn("any one zone if its brokers are pinned", said("explain", *SIX))
        for scenario in (["camunda-three-zones"], SIX + settings("operations.platform=vm")):
            self.assertNotIn("pinned", said("run", *scenario, "--method", "exact"))

    def test_explain_proposes_to_pin(self):
        text = said("explain", *SIX, *SCHEDULER)
        self.assertRegex(text, "the median of the scheduler's possible layouts .* change pin each broker to a zone.* Setting cluster.spread: zone")
        self.assertNotIn("survives the loss of any one zone", text)

    def test_a_spread_constraint_is_imported_as_chance_and_every_command_says_so(self):
        values, mine, pinned = (str(self.folder / name) for name in ("values.yaml", "mine.yaml", "pinned.yaml"))
        pathlib.Path(values).write_text(VALUES)
        self.assertIn("Only 1 in 6", said("import", values, "-o", mine))
        pathlib.Path(pinned).write_text(pathlib.Path(mine).read_text().replace("spread: scheduler", "spread: zone"))
        for call in (["validate", mine], ["cost", mine], ["run", values, "--method", "exact"], ["compare", pinned, mine, "--method", "exact"]):
            self.assertEqual(said(*call).count("Only 1 in 6"), 1, call)
        advice = str(self.folder / "advice.yaml")
        self.assertNotIn("Only 1 in", said("advise", mine, "--only", "brokers=6", "--write", advice))
        self.assertRegex(pathlib.Path(advice).read_text(), r"spread: zone")

    def test_an_incident_has_the_alarm(self):
        script = settings("incidents={stop: [{at: 5s, fault: stop, on: broker-0, for: 5s}]}", "cluster.load.processInstances=1/s")
        self.assertIn("Only 1 in 6", said("incident", *SIX, *SCHEDULER, *script))

    def test_a_sweep_has_the_chance_of_each_design(self):
        axes = settings("sweep={method: exact, axes: {cluster.spread: [zone, scheduler]}}")
        rows = [json.loads(line) for line in nines("sweep", *SIX, *axes, "--format", "jsonl", "--quiet").stdout.splitlines()]
        self.assertEqual([(round(6 * chance(row)), len(alarms(row))) for row in rows], [(6, 0), (1, 1)])


if __name__ == "__main__":
    unittest.main()
