"""A profile that extends another one works in every command, in stored results and in the workbench."""
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

SOURCE = pathlib.Path(os.environ["NINES_SOURCE_DIR"])
sys.path.insert(0, str(SOURCE / "tests/sim/server"))
from served import Server  # noqa: E402

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from calls import report_only  # noqa: E402

SCENARIO = """apiVersion: nines/v1
kind: Scenario
metadata: {name: s}
catalogs: {prices: aws, files: [ours.yaml, team.yaml]}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools: {pool: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}}
cluster: {profile: ours, brokers: 3, partitions: 1, replication: 3}
load: 10/s
"""
SHORT = ["--method", "simulate", "--years", "0.1", "--replications", "2"]


class ProfileExtension(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "s.yaml").write_text(SCENARIO)
        self.write("team", "extends: etcd-3.5\nraft: {electionTimeout: 2s}")
        self.write("ours", "extends: team\nraft: {heartbeat: 200ms}")

    def write(self, name, body):
        head = f"apiVersion: nines/v1\nkind: Profile\nmetadata: {{name: {name}}}\n"
        (self.folder / f"{name}.yaml").write_text(head + body + "\n")

    def nines(self, *arguments, code=0):
        done = subprocess.run([os.environ["NINES"], *report_only(arguments), "--jobs", "1"], cwd=self.folder,
                              capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, code, (arguments, done.stderr))
        return done.stdout if code == 0 else done.stderr

    def answer(self, *arguments):
        return json.loads(self.nines(*arguments, "--format", "json"))

    def test_an_extension_without_changes_has_the_figures_of_every_built_in_profile(self):
        self.write("ours", "extends: team")
        names = [path.stem for path in (SOURCE / "scenarios/catalog/profiles").glob("*.yaml")]
        self.assertGreater(len(names), 20)
        for name in names:
            self.write("team", f"extends: {name}")
            ours = self.answer("run", "s.yaml", *SHORT)
            base = self.answer("run", "s.yaml", *SHORT, "--set", f"cluster.profile={name}")
            for key in ("fingerprint", "metrics", "alarms"):
                self.assertEqual(re.sub(r"\bours\b", name, json.dumps(ours[key])), json.dumps(base[key]), name)

    def test_its_values_act_like_those_of_a_scenario(self):
        same = ["--set", "cluster.profile=etcd-3.5", "--set", "cluster.raft={electionTimeout: 2s, heartbeat: 200ms}"]
        for command in (["run", "--method", "exact"], ["incident", "--fault", "stop", "--on", "leader"]):
            table = [*command, "s.yaml", "--format", "csv"]
            ours = self.nines(*table)
            self.assertEqual(ours, self.nines(*table, *same), command)
            self.assertNotEqual(ours, self.nines(*table, *same[:2]), command)

    def test_validate_shows_sources_and_finds_a_base_in_the_same_folder(self):
        explained = self.nines("validate", "s.yaml", "--explain", "--format", "csv")
        self.assertIn("cluster.raft.electionTimeout,2s,assumption: your own value in team.yaml:5", explained)
        self.assertIn("maxSizePerMsg", explained)
        self.assertIn("catalogs.files=[ours.yaml, team.yaml]", " ".join(self.nines("validate", "ours.yaml").split()))
        errors = self.nines("validate", "s.yaml", "--set", "catalogs.files=ours.yaml", code=3)
        self.assertIn("ours.yaml:4:10: error: no profile is called 'team'", errors)
        self.assertIn("extends: team", errors)

    def test_the_other_commands_accept_it(self):
        self.nines("cost", "s.yaml")
        self.nines("explain", "s.yaml")
        self.nines("advise", "s.yaml", "--only", "brokers=3", "--write", "better.yaml")
        self.assertIn("profile: ours", (self.folder / "better.yaml").read_text())
        self.nines("validate", "better.yaml")
        self.nines("sweep", "s.yaml", "--vary", "cluster.profile=ours,team,etcd-3.5", "--method", "exact")

    def test_results_hashes_and_journals_include_its_base(self):
        sweep = ["sweep", "s.yaml", "--vary", "members=3,5", "--method", "exact", "-o", "w.h5", "--shard", "1/2"]
        self.nines(*sweep)
        first = self.answer("run", "s.yaml", *SHORT, "-o", "run.h5")
        self.write("team", "extends: etcd-3.5\nraft: {electionTimeout: 4s}")
        self.assertIn("belongs to another sweep", self.nines(*sweep, "--resume", code=8))
        edited = self.answer("run", "s.yaml", *SHORT)
        self.assertNotEqual(edited["scenario"]["hash"], first["scenario"]["hash"])
        self.assertNotEqual(edited["metrics"], first["metrics"])
        for name in ("team.yaml", "ours.yaml"):
            (self.folder / name).unlink()
        self.assertEqual(self.answer("run", "run.h5", *SHORT)["metrics"], first["metrics"])
        self.nines("report", "run.h5", "-o", "run.html")

    def test_the_workbench_keeps_it_when_the_design_changes(self):
        with Server("s.yaml", folder=self.folder) as server:
            text = server.ask("start")["text"]
            changed = server.ask("design", text=text, changes=[{"field": "machine", "value": "m6i.large"}])
        self.assertIn("profile: ours", changed["text"])
        self.assertIn("m6i.large", changed["text"])


if __name__ == "__main__":
    unittest.main()
