"""A backup undoes a mistake only if it is older than the mistake, and an advice keeps such backups."""
import json
import os
import pathlib
import random
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from samples import first  # noqa: E402

HOSPITAL = "advise --region germanywestcentral --data-in germany --load 15,000/day --tasks 10 --rpo 15min --rto 4h --machine Standard_D4as_v5"


class Retention(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def nines(self, call, *more):
        done = subprocess.run([os.environ["NINES"], *call.split(), *more], cwd=self.folder, capture_output=True, text=True, check=False,
                              env={**os.environ, "COLUMNS": "140"})
        self.assertEqual(done.returncode, 0, call + done.stdout + done.stderr)
        return done.stdout

    def test_a_mistake_is_undone_only_if_the_oldest_backup_is_from_before_it(self):
        drawn = random.Random(1)
        for is_enough in first(6, [True, False] * 20):
            every, noticed = drawn.choice([1, 2, 6, 24]), drawn.randint(2, 100)  # In hours.
            # The oldest of n backups can be n - 1 intervals old. The decision takes a few minutes more than a backup.
            least = noticed // every + 2
            kept = least + drawn.randint(0, 3) if is_enough else drawn.randint(1, least - 1)
            backup = f"operations.backup={{every: {every}h, noticed: {noticed}h}}"
            with self.subTest(backup=backup, kept=kept):
                metrics = json.loads(self.nines(f"run etcd-three-zones --method exact --format json --set costs.backups.kept={kept} --set", backup))["metrics"]
                self.assertEqual(metrics["loss.deletion.data"]["value"] is not None, is_enough)
                self.assertAlmostEqual(metrics["rpo"]["value"] / 3600, every, delta=0.1, msg="a destroyed region is noticed at once")

    def test_the_answer_says_what_it_assumes_and_what_is_wrong(self):
        call = "run etcd-three-zones --method exact --set operations.backup.every=14min"
        self.assertRegex(self.nines(call), r"(?s)backups\s+are\s+kept\s+for\s+over\s+16\s+h.*data deleted .* up to 16 h")
        self.assertRegex(self.nines(call + " --set costs.backups.kept=7"),
                         r"(?s)Backups +kept for up to 98 min, but undoing a mistake needs a backup\s+that\s+is\s+16\sh\s+old"
                         r".*data deleted .* all, backups too new")

    def test_explain_proposes_backups_that_undo_a_mistake(self):
        self.assertRegex(self.nines("explain etcd-three-zones --set regions=3"),
                         r"Backups +the cluster has no backups, so an operator error can destroy all data")
        said = self.nines("explain etcd-three-zones --no-enforce --set operations.backup.every=24h --set costs.backups.kept=2 --set", "expect=[rpo <= 61min]")
        self.assertRegex(said, r"(?s)every: (1h|60min).*kept: 48")

    def test_an_advice_keeps_its_promises_also_in_the_scenario_of_its_values(self):
        said = self.nines(HOSPITAL + " --write plan.yaml --helm values.yaml -o paper.md --full")
        self.assertRegex(said, r"Backups +every 14 min, kept for 3 days, in germanynorth")
        self.assertIn("germanynorth, which has no zones", said)
        # Logins wait for the database's failover, but not for the zone.
        self.assertRegex(said, r"zone destroyed .* for 90 s \(login down\)", "a lost zone must not take the only identity provider")
        self.assertRegex(said, r"data deleted .* up to 16 h")
        self.assertNotRegex((self.folder / "paper.md").read_text(), r"(?m)^\|$")
        of_values = json.loads(self.nines("run values.nines.yaml --method exact --format json"))
        self.assertLessEqual({"rto <= 4h", "rpo <= 15min", "loss.zone.seconds <= 2min"},
                             {line["text"] for line in of_values["expect"] if line["verdict"] == "passed"})
        self.assertLessEqual(of_values["metrics"]["loss.deletion.data"]["value"], 16 * 3600 + 900)


if __name__ == "__main__":
    unittest.main()
