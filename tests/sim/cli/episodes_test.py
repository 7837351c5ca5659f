"""Episodes of rare faults in runs, sweeps and comparisons."""
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

# Spare parts keep the solver out. The fire costs 0.002 x 100 h x exp(0.5), which is 19.8 minutes a year.
SCENARIO = """apiVersion: nines/v1
kind: Scenario
metadata: {name: %s}
catalogs: {faults: none}
topology:
  regions: [{name: site, zones: [a, b, c]}]
  nodePools: {nodes: {zones: site/*, nodes: 3}}
cluster: {profile: zeebe-8.9, brokers: 3, partitions: 1, replication: 3}
faults:
  disk: {scope: node, effect: stop, rate: 1/year, duration: 1min, repair: {spares: 1, delivery: 1min}}
  fire: {scope: region, effect: stop, rate: %s/year, duration: {lognormal: {median: 100h, sigma: 1}}}
simulation: {replications: 1000}
"""
DOWNTIME = "downtime.minutes_per_year"


class Episodes(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        (self.folder / "base.yaml").write_text(SCENARIO % ("base", 0.002))
        (self.folder / "head.yaml").write_text(SCENARIO % ("head", 0.004))

    def nines(self, call, code=0):
        done = subprocess.run([os.environ["NINES"], *call.split()], cwd=self.folder, capture_output=True, text=True)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout

    def downtime(self, call):
        return json.loads(self.nines(f"run {call} --format json"))["metrics"][DOWNTIME]

    def assert_same_bytes(self, one, other):
        self.assertTrue((self.folder / one).read_bytes() == (self.folder / other).read_bytes(), f"{one} and {other} differ")

    def test_two_fires_in_a_run_are_enough_with_any_seed(self):
        for seed in range(1, 6):
            self.assertAlmostEqual(self.downtime(f"base.yaml --seed {seed}")["value"], 19.9, delta=2)

    def test_short_runs_and_scripts_stay_plain(self):
        self.assertIn("episodes", self.downtime("base.yaml --replications 100")["method"])
        with open(self.folder / "head.yaml", "a") as file:
            file.write("script: [{at: 1h, fault: stop, on: site/a, for: 1h}]\n")
        for call in ("base.yaml --replications 99", "base.yaml --replications 30 --years 20", "head.yaml"):
            self.assertNotIn("episodes", self.downtime(call)["method"], call)

    def test_one_replication_repeats_its_episodes_but_reports_its_plain_year(self):
        for replications, is_sampled in ((1000, True), (99, False)):
            call = f"run base.yaml --replications {replications} --only-replication 7 --verbose --format json"
            done = subprocess.run([os.environ["NINES"], *call.split()], cwd=self.folder, capture_output=True, text=True)
            self.assertEqual("not sampled separately" not in done.stderr, is_sampled, done.stderr)
            self.assertNotIn("episodes", json.loads(done.stdout)["metrics"][DOWNTIME]["method"])

    def test_intervals_hold_for_odd_durations(self):
        """A tail that episodes would cut off, episodes that are all alike, and faults that take no time."""
        for law, mean_h, is_sampled in (("{lognormal: {median: 10h, sigma: 3}}", 900.2, False), ("80days", 1920, True), ("0s", 0, False)):
            text = (SCENARIO % ("odd", 0.002)).replace("{lognormal: {median: 100h, sigma: 1}}", law).replace("rate: 1/year", "rate: 1e-5/year")
            (self.folder / "odd.yaml").write_text(text)
            truth = 0.002 * mean_h * 60 / (1 + 0.002 * mean_h / 8766)
            found = self.downtime("odd.yaml")
            self.assertLessEqual(found.get("low") or 0, truth + 0.001, law)
            self.assertGreaterEqual(found["high"], truth, law)
            self.assertTrue(not is_sampled or found["high"] < 1.1 * truth, law)

    def test_threads_and_shards_give_the_bytes_and_the_figure_of_one_run(self):
        sweep = "sweep base.yaml --vary faults.fire.rate=0.002/year,0.004/year"
        for jobs in (1, 5):
            self.nines(f"run base.yaml -j{jobs} -o run{jobs}.h5")
            self.nines(f"{sweep} -j{jobs} -o sweep{jobs}.h5")
        for shard in (1, 2, 3):
            self.nines(f"{sweep} --shard {shard}/3 -o shards.h5")
        self.nines("merge -o shards.h5 " + " ".join(path.name for path in self.folder.glob("shards*")))
        self.assert_same_bytes("run1.h5", "run5.h5")
        self.assert_same_bytes("sweep1.h5", "sweep5.h5")
        self.assert_same_bytes("sweep1.h5", "shards.h5")
        self.assertIn(repr(self.downtime("head.yaml")["value"]), self.nines(f"{sweep} --format json"))

    def test_a_comparison_sees_a_rare_fault_double_also_in_stored_results(self):
        base, head = (self.downtime(f"{name}.yaml -o {name}.h5")["value"] for name in ("base", "head"))
        for kind in ("yaml", "h5"):
            answer = " ".join(self.nines(f"compare base.{kind} head.{kind} --full").split())
            self.assertIn(f"Least downtime: base, with {base:.0f} min a year", answer)
            self.assertIn(f"base has {head - base:.0f} min less downtime per year than head", answer)


if __name__ == "__main__":
    unittest.main()
