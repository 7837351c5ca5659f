"""The writer of a database: its failover counts in the table, the RTO, incidents and the advice."""
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

SCENARIO = """apiVersion: nines/v1
kind: Scenario
metadata: {name: writer}
catalogs: {faults: none}
topology:
  regions: [{name: eu-central-1, zones: [a, b]}, {name: eu-west-1, zones: [a]}, {name: eu-north-1, zones: [a]}]
  nodePools:
    nodes: {zones: [eu-central-1/a, eu-west-1/a, eu-north-1/a], nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: camunda-8.10
  brokers: 3
  replication: 3
  load: {processInstances: 2/s}
  components: {secondaryStorage: {kind: postgresql, runs: external%s}, optimize: off, connectors: off}
faults:
  it: {scope: %s, effect: stop, rate: 20/year, duration: 30min}
"""
PLACES = {"zone": "eu-central-1/a", "region": "eu-central-1"}
# The writer, the scope of the fault, and the seconds for which the database is down.
CASES = [("", "region", 900),
         ("", "zone", 90),
         ("regionFailover: auto", "region", 180),
         ("regionFailover: none", "region", 1800),
         ("regionFailoverTakes: 2h", "region", 1800),
         ("zoneFailover: by-hand, zoneFailoverTakes: 10min", "zone", 600)]
ADVISE = ("advise --region frankfurt --load 10/s --tasks 10 --profile camunda-8.10 --max-loss 0s --max-recovery 5min "
          "--helm v.yaml --jobs 1")


class DatabaseWriter(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def write(self, writer, scope="region"):
        (self.folder / "c.yaml").write_text(SCENARIO % (", writer: {%s}" % writer if writer else "", scope))

    def call(self, words, code=0):
        done = subprocess.run([os.environ["NINES"], *words.split()], cwd=self.folder, capture_output=True, text=True)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return json.loads(done.stdout) if "json" in words else " ".join((done.stdout + done.stderr).split())

    def figures(self, words):
        metrics = self.call(words + " --jobs 1 --format json")["metrics"]
        return {name: metric["value"] for name, metric in metrics.items()}

    def test_a_simulated_recovery_time_includes_the_database(self):
        text = SCENARIO % (", writer: {zone: eu-central-1/a, regionFailover: by-hand, regionFailoverTakes: 20min}", "region")
        text = text.replace(", eu-north-1/a], nodes: 3", "], nodes: 4").replace("brokers: 3", "brokers: 4").replace("replication: 3", "replication: 4")
        text += "operations: {failover: {detection: 1min, decision: 1min, reroute: 1min, removal: 1min}}\n"
        for script in ("", "script: [{at: 1day, fault: it, on: eu-central-1, for: 1h}]\n"):
            (self.folder / "c.yaml").write_text(text + script)
            answer = self.call("run c.yaml --format json --no-enforce --replications 3")
            self.assertGreaterEqual(answer["metrics"]["rto.it"]["value"], 1200, script)
            self.assertNotIn("methods_disagree", [alarm["kind"] for alarm in answer["alarms"]])

    def test_all_roads_find_the_same_time(self):
        for writer, scope, down_s in CASES:
            with self.subTest(writer=writer, scope=scope):
                self.write(writer, scope)
                solved = self.figures("run c.yaml --method exact")
                self.assertAlmostEqual(solved[f"loss.{scope}.database"], down_s)
                self.assertAlmostEqual(solved["rto.it"], down_s)
                # 800 faults vary by 3.5 %.
                for figures in solved, self.figures("run c.yaml --method simulate --replications 40"):
                    per_fault_s = (1 - figures["capability.monitor-in-operate.uptime"]) * 365.25 * 86400 / 20
                    self.assertAlmostEqual(per_fault_s, down_s, delta=0.15 * down_s)
                incident = self.call(f"incident c.yaml --fault it --on {PLACES[scope]} --for 30min --format json")
                lost = {row["capability"]: row["length"] for row in incident["capabilities"]["rows"]}
                self.assertAlmostEqual(lost["monitor-in-operate"], down_s, delta=1)

    def test_a_database_in_one_region_fails_over_without_the_key(self):
        places = {"node": "nodes-0", "zone": "eu-central-1/a"}
        for runs, scope, down_s in (("external", "zone", 90), ("process", "zone", 30), ("process", "node", 30)):
            with self.subTest(runs=runs, scope=scope):
                text = (SCENARIO % ("", scope)).replace("runs: external", f"runs: {runs}, replicas: 3")
                text = text.replace("[a, b]}, {name: eu-west-1, zones: [a]}, {name: eu-north-1, zones: [a]}", "[a, b, c]}")
                (self.folder / "c.yaml").write_text(text.replace("eu-west-1/a, eu-north-1/a", "eu-central-1/b, eu-central-1/c"))
                self.assertAlmostEqual(self.figures("run c.yaml --method exact")[f"loss.{scope}.database"], down_s)
                incident = self.call(f"incident c.yaml --fault it --on {places[scope]} --for 30min --format json")
                lost = {row["capability"]: row["length"] for row in incident["capabilities"]["rows"]}
                self.assertAlmostEqual(lost["monitor-in-operate"], down_s, delta=1)
                # Overlapping faults cause more downtime than the failovers, so the failover time is varied.
                slower = " --set cluster.components.secondaryStorage.writer.zoneFailoverTakes=10min"
                for method in "--method exact", "--method simulate --replications 40":
                    usual, slow = (self.figures(f"run c.yaml {method}{more}")["capability.monitor-in-operate.uptime"] for more in ("", slower))
                    self.assertAlmostEqual((usual - slow) * 365.25 * 86400 / 20, 600 - down_s, delta=0.15 * 600)

    def test_a_slow_promotion_fills_the_disks_only_until_it_is_done(self):
        self.write("regionFailoverTakes: 20h")
        load = " --set cluster.load.processInstances=100/s --set faults.it.duration=3days"
        solved = self.figures("run c.yaml --method exact" + load)
        faults_per_s = 1 / (365.25 * 86400 / 20 + 3 * 86400)
        full_s = 20 * 3600 - solved["disk.fills_after"]
        self.assertAlmostEqual(solved["disk.full_fraction"] / faults_per_s, full_s, delta=0.02 * full_s)

    def test_the_answers_name_the_step(self):
        self.write("")
        step = "down for 15 min, until operators promote a standby"
        self.assertIn(step, self.call("run c.yaml --method exact --jobs 1"))
        self.assertIn(step, self.call("incident c.yaml --fault it --on eu-central-1 --for 30min"))
        self.assertNotIn("promote", self.call("incident c.yaml --fault it --on eu-west-1 --for 30min"))

    def test_operators_promote_only_in_their_working_hours(self):
        self.write("")
        slow = self.figures("run c.yaml --method exact --set operations.coverage=8x5 --set faults.it.duration=7days --set faults.it.rate=0.1/year")
        self.assertGreater(slow["loss.region.database"], 10 * 3600)

    def test_mistakes_are_named(self):
        self.write("zone: eu-central-1/c")
        self.assertIn("there is no zone named 'eu-central-1/c'", self.call("validate c.yaml", code=3))
        self.write("regionFailover: none, regionFailoverTakes: 1min")
        self.assertIn("has no effect without a failover", self.call("validate c.yaml"))
        own = "validate c.yaml --set cluster.components.secondaryStorage.runs=process --set cluster.components.secondaryStorage.replicas=1"
        self.assertIn("has no effect unless the component runs as an external service", self.call(own))

    def test_the_advice_asks_for_the_failover_that_its_rto_needs(self):
        self.call(ADVISE)
        tasks = " ".join((self.folder / "v.yaml").read_text().replace("#", "").split())
        self.assertIn("Automate the promotion of the database's standby. It must accept writes within 90s", tasks)
        self.assertIn("within 3min after the loss of the writer's region", tasks)
        for scenario in "advice.yaml", "v.nines.yaml":
            self.assertAlmostEqual(self.figures(f"run {scenario} --method exact")["rto"], 180)
        writer = "--set cluster.components.secondaryStorage.writer"
        by_hand = f"{writer}.regionFailover=by-hand {writer}.regionFailoverTakes=15min"
        self.assertIn("RTO", self.call("run advice.yaml --method exact --jobs 1 " + by_hand, code=4))

    def test_an_advice_assumes_no_faster_failover_for_a_shorter_rto(self):
        needs = ADVISE.replace("5min", "1min") + " --storage rdbms --only regions=3 --machine m6g.large"
        self.assertIn("(rto is 3 min)", self.call(needs, code=4))


if __name__ == "__main__":
    unittest.main()
