"""A verdict says what it leaves out, exit codes follow it, and the answer fits the question."""
import json
import os
import pathlib
import re
import shlex
import subprocess
import tempfile
import unittest

HEAD = """apiVersion: nines/v1
kind: Scenario
metadata: {name: small}
catalogs: {prices: aws, faults: none}
faults: {crash: {scope: broker, effect: stop, rate: 4/year, duration: 1h}}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools: {pool: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge}}
"""
FREE = HEAD + "cluster: {profile: camunda-8.9, brokers: 3, partitions: 1, replication: 3}\n"
FILES = {
    "free": FREE,
    "one": FREE + "expect: [uptime.all >= 99.99%]\n",
    # Each is up 99.954 % of the time, and both are 99.909 %.
    "two": HEAD + "clusters:\n" + "".join(f"  {name}: {{profile: etcd-3.5, brokers: 1, replication: 1}}\n" for name in "ab"),
    "values": "orchestration:\n  clusterSize: '3'\n  env: [{name: ZEEBE_BROKER_DATA_BACKUP_STORE, value: S3}]\n",
    "imported": "apiVersion: nines/v1\nkind: Scenario\nfrom: values.yaml\ncatalogs: {faults: none}\nexpect: [layout.zones >= 1]\n",
}
EXACT = " --method exact"


class Scope(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        for name, text in FILES.items():
            (self.folder / f"{name}.yaml").write_text(text)

    def nines(self, line, code=0):
        words = [os.environ["NINES"], *shlex.split(line)]
        done = subprocess.run(words, cwd=self.folder, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, code, line + done.stdout + done.stderr)
        return " ".join(done.stdout.split())

    def test_the_verdict_decides_the_code_unless_that_is_switched_off(self):
        for line in ("run one.yaml --load 900/s", "run one.yaml one.yaml --load 900/s", "run two.yaml --slo 99.99%",
                     "run one.yaml two.yaml --slo 99.99%", "sweep free.yaml --vary zones=1,3 --load 900/s",
                     "sweep one.yaml --vary machine=m6i.large,m6i.4xlarge --set partitions=6 --load 300/s --pass all"):
            for option, code in (("", 4), (" --no-enforce", 0)):
                with self.subTest(line + option):
                    self.nines(line + EXACT + option + " -o j.xml", code)
                    self.assertEqual("<failure" in (self.folder / "j.xml").read_text(), code == 4)

    def test_a_merge_follows_the_verdict(self):
        for file, line in {"b.csv": "run one.yaml ./imported.yaml", "s.csv": "sweep free.yaml --vary zones=1,3"}.items():
            for shard in (1, 2):
                self.nines(f"{line} --load 900/s --shard {shard}/2 -o {file}" + EXACT)
            self.nines("merge --no-enforce " + file)
            self.nines("merge " + file, 4)

    def test_a_sweep_in_which_no_design_fits_fails_for_everyone(self):
        for rule in ("any", "all"):
            self.assertIn("<failure", self.nines(f"sweep one.yaml --vary zones=1,3 --load 900/s --pass {rule} --format junit", 4))

    def test_a_design_that_is_ruled_out_is_no_choice(self):
        for loads, words in {"5/s,900/s": "Changes at load 900/s no design fits", "900/s,5/s": "Choice at load 900/s no design fits",
                             "900/s,990/s": "no design fits under any condition"}.items():
            self.assertIn(words, self.nines("sweep one.yaml --vary replicas=1,3 --vary load=" + loads, 4))

    def test_unread_settings_come_first(self):
        for line in ("run imported.yaml", "sweep imported.yaml --vary partitions=1,3", "compare imported.yaml imported.yaml"):
            result = json.loads(self.nines(line + EXACT + " --format json", 7))
            self.assertRegex(result["answer"][0], "leaves out .*ZEEBE_BROKER_DATA_BACKUP_STORE")
            self.assertIn("? undecided", " ".join(result["answer"]))
            scope = result.get("evaluations", [result])[0]["design_verdict"]["scope"]
            self.assertEqual((scope["judged"], scope["left_out"][0]["file"]), (["layout.zones >= 1"], "values.yaml"))
            self.assertTrue(scope["assumed"])
        self.assertRegex(self.nines("run imported.yaml one.yaml" + EXACT, 7), "^2 scenarios: 1 met, 1 undecided \\(1 only partly judged\\)")

    def test_a_written_import_leaves_out_the_same_as_its_files(self):
        (self.folder / "values.yaml").write_text(FILES["values"] + "  command: [start, --password=made-up]\n")
        self.nines("import values.yaml -o written.yaml")
        text = (self.folder / "written.yaml").read_text()
        self.assertNotIn("made-up", text)
        scopes = []
        for name in ("written", "imported"):
            result = json.loads(self.nines(f"run {name}.yaml --set catalogs.faults=none --no-enforce --format json" + EXACT))
            self.assertRegex(result["answer"][0], "leaves out")
            scopes.append([one | {"file": "", "line": 0} for one in result["design_verdict"]["scope"]["left_out"]])
        self.assertEqual(*scopes)
        self.assertEqual(len(scopes[0]), 2)
        (self.folder / "read.yaml").write_text(text.partition("\nunread:")[0])
        self.nines("compare read.yaml written.yaml --policy safety --enforce", 7)

    def test_a_difference_that_may_be_harm_is_not_called_safe(self):
        text = HEAD + "cluster: {profile: etcd-3.5, brokers: 1, replication: 1}\n"
        text += "script: [{at: 1h, fault: crash, on: broker-0, for: 1min}]\n"  # The solver cannot answer this.
        (self.folder / "a.yaml").write_text(text)
        (self.folder / "b.yaml").write_text(text.replace("4/year", "5/year"))
        line = "compare a.yaml b.yaml --policy safety --method simulate --replications 4"
        self.assertRegex(self.nines(line), r"^Passed: \d+ checks, but a regression cannot be ruled out")
        self.nines(line + " --strict", 7)

    def test_an_advice_a_validation_and_a_stored_sweep_have_the_scope(self):
        self.assertIn("because a setting was not read", self.nines("validate imported.yaml", 7))
        self.assertIn("The verdict covers", self.nines("advise kraft-three-zones --machine m6i.large --only regions=1"))
        self.nines("sweep imported.yaml --vary partitions=1,3 -o s.h5", 7)
        self.assertTrue(json.loads(self.nines("report s.h5 --scorecard --format json"))["designs"][0]["partly_judged"])

    def test_the_whole_comes_first_and_may_miss_what_each_cluster_meets(self):
        for rule in ("uptime.all >= 99.93%", "nines >= 3.2"):
            said = self.nines(f"run two.yaml --set 'expect=[{rule}]'" + EXACT)
            self.assertRegex(said, r"together they miss it.* Verdict ✓ met by each cluster alone: [^A]* Availability 99.90\d % for both")
        self.assertNotIn("together", self.nines("run two.yaml --set 'expect=[uptime.all >= 99.8%]'" + EXACT))
        self.assertNotIn("met by each", self.nines("run two.yaml --set 'expect=[a.uptime.all >= 99.93%]'" + EXACT))
        for line in ("run two.yaml one.yaml --full", "sweep two.yaml --vary topology.nodePools.pool.nodes=3,4 --full", "compare two.yaml two.yaml"):
            self.assertRegex(self.nines(line + EXACT), r"each figure shows the worst cluster.* 99.90\d %")

    def test_the_mean_partition_is_given_where_it_is_down_far_less(self):
        for line in ("run free.yaml", "run free.yaml free.yaml", "sweep free.yaml --vary zones=1,3", "compare free.yaml free.yaml"):
            for partitions in (1, 3):
                said = self.nines(f"{line} --set replicas=1 --set partitions={partitions}" + EXACT)
                self.assertEqual(bool(re.search("Mean partition|An individual partition", said)), partitions == 3, said)

    def test_what_was_asked_for_is_never_cut(self):
        options = EXACT + " --set operations.downtimeCost=20000USD/h --slo 90%"
        self.assertRegex(self.nines("run camunda-two-regions" + options), "Data loss .* Total a year .* SLO ")
        self.assertIn("Total a year", self.nines("run one.yaml two.yaml" + options))

    def test_the_safer_design_wins_a_tie(self):
        options = " --replications 30 --set operations.downtimeCost=100USD/h"
        self.assertIn("Run with --set acks=all", self.nines("sweep kafka-three-zones --vary acks=1,all" + options))
        self.nines("init kafka-three-zones -o safe.yaml")
        (self.folder / "fast.yaml").write_text((self.folder / "safe.yaml").read_text().replace("acks: all", "acks: leader"))
        for files in ("fast.yaml safe.yaml", "safe.yaml fast.yaml"):
            self.assertRegex(self.nines("compare " + files + options), "Recommended: safe")


if __name__ == "__main__":
    unittest.main()
