"""Alarms have a fact without hints, which papers print and results keep."""
import json
import os
import pathlib
import re
import shlex
import subprocess
import tempfile
import unittest

# What only a hint may contain: an option, a command, a quoted setting, a line of a file, or a key of the scenario.
HINT = re.compile(r" --[a-z]|'nines |kubectl |'[\w.]+: |\.yaml:\d|\b(cluster|operations|topology|costs|footprint|disk|flowControl)\.[a-z]")
# Each of these designs raises an alarm that has a hint.
DESIGNS = {
    "quota": "etcd-three-zones --set cluster.state=9GiB",
    "groups": "etcd-three-zones --set cluster.partitions=2",
    "lifetime": "etcd-three-zones --set topology.nodePools.members.disk.lifetime=pod",
    "readiness": "etcd-three-zones --set cluster.start.readyWhen=running",
    "probe": "camunda-three-zones --set cluster.start.probe=1s",
    "unpinned": "camunda-six-brokers --set cluster.spread=scheduler",
    "backups": "camunda-three-zones --set operations.backup.every=1min --set operations.backup.takes=5min",
    "write": "etcd-three-zones --set cluster.footprint.maxWrite=10B",
}


class Wording(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def nines(self, command):
        done = subprocess.run([os.environ["NINES"], *shlex.split(command), "--jobs", "1"], cwd=self.folder, capture_output=True, text=True)
        self.assertIn(done.returncode, (0, 4, 7), done.stderr)
        return done.stdout

    def test_papers_print_the_facts_of_live_and_stored_results(self):
        self.nines("run etcd-five-nodes --method exact -o other.json")
        for name, design in DESIGNS.items():
            with self.subTest(name):
                run = json.loads(self.nines(f"run {design} --method exact --format json -o {name}.json -o {name}.h5"))
                self.assertTrue(any(HINT.search(alarm["text"]) for alarm in run["alarms"]), run["alarms"])
                for alarm in run["alarms"]:
                    self.assertNotRegex(alarm["fact"], HINT)
                    self.assertTrue(alarm["fact"].startswith(alarm["summary"]) and alarm["fact"].endswith("."), alarm)
                for alarm in run["design_verdict"]["obstacles"]:
                    self.assertIn(alarm["summary"], run["design_verdict"]["text"])
                for stored in f"{name}.json", f"{name}.h5":
                    paper = self.nines(f"compare {stored} other.json --method exact --format markdown").replace("\\", "")
                    self.assertNotRegex(paper, HINT)
                    for alarm in run["alarms"]:
                        self.assertIn(alarm["fact"], paper)


if __name__ == "__main__":
    unittest.main()
