"""nines run with several scenarios: its rows, its exit code, its formats and its journal."""
import csv
import json
import os
import pathlib
import random
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest
import warnings

TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "support"), str(TESTS.parent / "analysis/python")]
from samples import WHOLE  # noqa: E402

try:
    import junitparser
    import nines
    import xarray
    import yaml
except ImportError as missing:
    print("skipped:", missing)
    sys.exit(77)

NINES = os.environ["NINES"]
LIBRARY = TESTS.parent / "scenarios/library"
EXACT = ("--method", "exact")
SMALL = """apiVersion: nines/v1
kind: Scenario
metadata: {name: small}
catalogs: {prices: aws}
topology:
  regions: [{name: us-east-1, zones: [a]}]
  nodePools: {pool: {zones: '*/*', nodes: 1, type: m6i.large}}
cluster: {profile: etcd-3.5, brokers: 1, replication: 1, load: {appends: 100/s}}
"""
MET, MISSED = SMALL + "expect: [uptime.all >= 90%, cost.month <= 5000 USD]\n", SMALL + "expect: [uptime.all >= 90%, cost.month <= 1 USD]\n"
BROKEN = {"syntax.yaml": "a: [1,\n", "key.yaml": SMALL.replace("brokers:", "brokerz:"), "trace.yaml": SMALL + "faults: {trace: gone.csv}\n"}
# Each cluster has a mode `full-disk` of its own.
TWO_CLUSTERS = SMALL.replace("cluster: {profile: etcd-3.5, brokers: 1, replication: 1, load: {appends: 100/s}}", "clusters:") + "".join(
    f"  {name}: {{profile: camunda-8.9, brokers: 1, replication: 1, load: {{processInstances: 5/s}}, components: {{}}}}\n" for name in "ab")
VALUES = "orchestration: {clusterSize: 1, partitionCount: 1, replicationFactor: 1}\n"
FROM_VALUES = "apiVersion: nines/v1\nkind: Scenario\nfrom: values.yaml\n"


class InAFolder(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(folder.name)

    def write(self, folder, files):
        for name, text in files.items():
            path = pathlib.Path(folder, name)
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text)

    def call(self, *words, code=0):
        done = subprocess.run([NINES, *words], capture_output=True, text=True, check=False)
        if code is not None:
            self.assertEqual(done.returncode, code, f"{words}\n{done.stdout[:2000]}{done.stderr}")
        return done

    def batch(self, *words, code=0):
        return json.loads(self.call("run", *words, "--format", "json", code=code).stdout)


class Figures(InAFolder):
    def test_each_scenario_has_the_answer_of_its_own_run_however_the_work_is_divided(self):
        self.write("in", {**BROKEN, "met.yaml": MET, "sub/values.yaml": VALUES, "sub/imported.yaml": FROM_VALUES})
        if WHOLE:
            shutil.copytree(LIBRARY, "in/library")
        for method in EXACT, ("--replications", "10"):
            with self.subTest(method):
                self.check_division(["in", "etcd-three-zones", "in/sub/values.yaml", *method])

    def check_division(self, words):
        def files(name):
            return [word for ending in ("h5", "json", "csv", "xml", "html") for word in ("-o", f"{name}.{ending}")]

        printed = {"one": self.call("run", *words, "-j1", *files("one"), code=8).stdout, "two": self.call("run", *words, "-j2", *files("two"), code=8).stdout}
        for shard in "1/2", "2/2":
            self.call("run", *words, "--shard", shard, "-o", "parts.h5")
            printed["parts"] = self.call("merge", "parts.h5", *files("parts"), code=6 if shard == "1/2" else 8).stdout
        shutil.rmtree("parts.h5.journal")
        mpi = pathlib.Path(NINES).parent / "mpi/nines"
        if WHOLE and mpi.exists():
            printed["ranks"] = subprocess.run(["mpirun", "--allow-run-as-root", "--oversubscribe", "--mca", "plm", "isolated", "-n", "3", mpi, "run", *words,
                                               *files("ranks")], capture_output=True, text=True, check=False).stdout
        for name, text in printed.items():
            self.assertEqual(text, printed["one"], name)
            for one, other in zip(files("one")[1::2], files(name)[1::2]):
                self.assertTrue(pathlib.Path(one).read_bytes() == pathlib.Path(other).read_bytes(), other)

        rows = json.loads(pathlib.Path("one.json").read_text(), parse_float=str)["scenarios"]
        self.assertEqual(len(rows), 7 + (len(list(LIBRARY.glob("*.yaml"))) if WHOLE else 0))
        for row in rows:
            alone = self.call("run", row["scenario"], *words[3:], "--format", "json", code=row["exit_code"])
            self.assertEqual(row["result"], json.loads(alone.stdout or "null", parse_float=str), row["scenario"])


class Files(InAFolder):
    def test_a_folder_gives_its_scenarios_and_counts_the_other_files(self):
        others = {"README.md": "a: [", "two.yaml": "kind: Pod\napiVersion: v1\n---\nkind: Service\napiVersion: v1\n", "empty.yml": "",
                  "sweep.yaml": "apiVersion: nines/v1\nkind: Sweep\n", "needs.yaml": "apiVersion: nines/v1\nkind: Requirements\n", "other.json": "{"}
        self.write("in", {**others, "values.yaml": VALUES, "b.YML": SMALL, "a/deep/er.yaml": SMALL, ".git/hidden.yaml": "a: [",
                          "typo.yaml": SMALL.replace("Scenario", "Senario"),
                          "headless.yaml": SMALL.split("\n", 2)[2], "io.yaml": SMALL.replace("nines/", "nines.io/"),
                          "escaped.json": json.dumps(yaml.safe_load(SMALL)).replace("/", "\\/")})
        os.symlink("..", "in/a/loop")
        words = ["./in/", "in/b.YML", *EXACT, "-o", "in/out.json"]
        first = self.batch(*words, code=3)
        self.assertEqual([(row["scenario"], row["status"]) for row in first["scenarios"]],
                         [("in/a/deep/er.yaml", "not_judged"), ("in/b.YML", "not_judged"), ("in/escaped.json", "not_judged"),
                          ("in/headless.yaml", "error"), ("in/io.yaml", "error"), ("in/typo.yaml", "error"), ("in/values.yaml", "not_judged")])
        self.assertEqual(first["skipped"], sorted("in/" + name for name in others))
        self.assertEqual(self.batch(*words, code=3), first, "its own output must not change the next run")
        self.assertIn("1 scenario, with no requirements to check", self.call("run", "in/a/deep", *EXACT).stdout)

    def test_the_exit_code_is_the_first_of_its_order(self):
        self.write(".", {"0.yaml": MET, "4.yaml": MISSED, "3.yaml": BROKEN["key.yaml"], "7.yaml": SMALL + "expect: [downtime.minutes_per_year <= 300]\n"})
        os.mkdir("8.yaml")
        drawn = random.Random(1)
        order = [8, 3, 4, 7, 0]
        for position, code in enumerate(order):
            names = [f"{one}.yaml" for one in [code, 0, *order[position:]]]
            drawn.shuffle(names)
            self.assertEqual(self.batch(*names, "--replications", "2", code=code)["exit_code"], code)

    def test_options_of_a_single_run_and_of_a_batch_are_told_apart(self):
        self.assertIn("needs a single scenario", self.call("run", "a", "b", "--helm", "values.yaml", code=2).stderr)
        self.assertIn("applies only to a batch", self.call("run", "etcd-three-zones", "--resume", "-o", "a.h5", code=2).stderr)
        self.write("in", {"a.json": json.dumps(yaml.safe_load(SMALL))})
        self.assertIn("would overwrite", self.call("run", "in", "-o", "in/a.json", code=2).stderr)
        script = self.call("submit", "in", "etcd-three-zones", *EXACT, "--engine", "slurm", "--shards", "2", "-o", "all.h5").stdout
        self.assertIn("exec nines run in etcd-three-zones --method exact -o all.h5 --resume", script)


class Formats(InAFolder):
    def test_other_readers_find_every_row(self):
        euros = SMALL.replace("etcd-3.5", "camunda-8.9").replace("appends: 100", "processInstances: 1") + "costs: {currency: EUR}\n"
        self.write("in", {"=met.yaml": MET, "missed.yaml": MISSED, "euros.yaml": euros, "key.yaml": BROKEN["key.yaml"]})
        os.chdir("in")
        outputs = [f"--out=../all.{ending}" for ending in ("xml", "h5", "csv", "md", "json", "jsonl")]
        said = self.call("run", ".", *EXACT, *outputs, code=3).stdout
        self.assertRegex(said, r"(?s)^4 scenarios: 1 met, 1 not met, 1 not judged, 1 with an error\n.*Prices are in EUR and USD.*"
                               r"Error +key.yaml:8:30: .*brokerz.*Not met +missed.yaml: cost.month <= 1 USD")
        self.assertIn("::error file=key.yaml,line=8,col=30,", self.call("run", ".", *EXACT, "--format", "github", code=3).stdout)
        arriving = self.call("run", ".", *EXACT, "--format", "jsonl", code=3).stdout
        os.chdir("..")
        self.assertEqual(arriving, pathlib.Path("all.jsonl").read_text())
        self.assertIn("| Zone fails", pathlib.Path("all.md").read_text())

        report = junitparser.JUnitXml.fromfile("all.xml")
        report.update_statistics()  # The reader counts the cases itself.
        self.assertEqual({suite.name: (suite.tests, suite.failures, suite.errors, suite.skipped) for suite in report},
                         {"=met.yaml": (3, 0, 0, 0), "euros.yaml": (1, 0, 0, 0), "key.yaml": (1, 0, 1, 0), "missed.yaml": (3, 1, 0, 0)})
        with open("all.csv", newline="") as file:
            rows = list(csv.DictReader(file))
        self.assertEqual({(row["scenario"], row["status"]) for row in rows},
                         {("'=met.yaml", "met"), ("euros.yaml", "not_judged"), ("key.yaml", "error"), ("missed.yaml", "missed")})
        with xarray.open_dataset("all.h5") as data:
            self.assertEqual(list(data["commands"].values), ["puts", "process instances", "", "puts"])
            self.assertNotIn("cost.month", data)
            self.assertEqual(list(data["cost.month.EUR:month"].notnull().values), [False, True, False, False])
            uptime = next(row["value"] for row in rows if (row["scenario"], row["metric"]) == ("missed.yaml", "uptime.all"))
            self.assertEqual(float(data["uptime.all"].sel(scenario="missed.yaml")), float(uptime))
        self.assertIn("the result of a batch", self.call("validate", "all.h5").stdout)
        for command in "report", "run", "explain":
            self.assertIn("is the result of a batch", self.call(command, "all.h5", code=8).stderr)
        self.check_python()

    def test_each_metric_of_several_clusters_occurs_once(self):
        self.write("in", {"two.yaml": TWO_CLUSTERS})
        rows = csv.DictReader(self.call("run", "in", *EXACT, "--format", "csv", "-o", "all.h5", "--no-enforce").stdout.splitlines())
        names = [row["metric"] for row in rows]
        self.assertIn("b.downtime.share.full-disk", names)
        self.assertEqual(len(names), len(set(names)))

    def test_a_short_name_says_what_else_it_changes_in_each_scenario(self):
        self.write("in", {"a.yaml": SMALL})
        self.assertRegex(self.call("run", "in", *EXACT, "--set", "members=3").stderr, "in/a.yaml: note: 'members' also changes .*cluster.replication")

    def test_a_time_limit_is_reported(self):
        self.write("in", {"a.yaml": SMALL})
        self.assertRegex(self.call("run", "in", "--replications", "1000000", "--max-time", "10ms").stdout, "Stopped +in/a.yaml: --max-time ran out")

    def check_python(self):
        with warnings.catch_warnings(record=True) as warned:
            warnings.simplefilter("always")
            frame, stored, of_json = nines.run("in", method="exact"), nines.open("all.h5"), nines.open("all.json")
        self.assertEqual(sum("brokerz" in str(one.message) for one in warned), 3)
        self.assertEqual(list(frame["status"]), ["met", "not_judged", "error", "missed"])
        self.assertEqual(frame.to_csv().replace("\nin/", "\n").replace(",in/", ","), stored.to_csv())
        self.assertEqual(of_json.to_csv(), stored.to_csv())
        self.assertEqual(frame.attrs["units"]["cost.month.EUR/month"], "EUR/month")
        self.assertEqual(list(nines.run(["in/missed.yaml"], method="exact", set={"cluster.load.appends": "5/s"})["exit_code"].items()), [("in/missed.yaml", 4)])


class Resuming(InAFolder):
    def finished(self):
        return int(self.call("validate", "all.json.journal").stdout.split(" finished unit")[0].split()[-1].strip("("))

    def test_only_a_changed_file_is_answered_again(self):
        self.write("in", {"a.yaml": MET, "b.yaml": SMALL, "values.yaml": VALUES, "imported.yaml": FROM_VALUES})
        words = ["in", *EXACT, "-o", "all.json", "--keep-journal"]
        self.batch(*words)
        self.assertIn("continue with --resume", self.call("run", *words, code=8).stderr)
        self.assertIn("the options or the seed differ", self.call("run", *words, "--resume", "--seed", "2", code=8).stderr)
        for change, answered in ({}, 3), ({"0.yaml": SMALL}, 4), ({"values.yaml": VALUES.replace("Size: 1", "Size: 2")}, 5), ({"b.yaml": MET}, 6):
            self.write("in", change)
            resumed = self.batch(*words, "--resume")
            self.assertEqual(self.finished(), answered, change)
        self.assertEqual(resumed, self.batch("in", *EXACT))

    def test_shards_must_agree_on_the_scenarios_and_on_nothing_else(self):
        self.write("in", {"a.yaml": MET, "b.yaml": SMALL, "c.yaml": SMALL})
        words = ["run", "in", *EXACT, "-o", "all.json", "--resume"]
        self.call(*words, "--keep-journal")
        os.remove("in/c.yaml")
        self.call(*words, "--shard", "1/2")
        self.write("in", {"slurm-1_2.out": "", "b.yaml": MISSED})
        self.call(*words, "--shard", "2/2")
        self.assertIn("shards 1 and 2 read different versions of in/b.yaml", self.call("merge", "all.json", code=8).stderr)
        os.remove("in/slurm-1_2.out")
        self.call(*words, "--shard", "1/2")
        self.assertIn("2 scenarios: 1 met, 1 not met", self.call("merge", "all.json", code=4).stdout)

    def test_a_batch_that_is_stopped_or_killed_goes_on(self):
        self.write("in", {f"{number:02}.yaml": SMALL for number in range(24)})
        words = ["in", "--replications", "100", "-j1", "-o", "all.json"]
        for lines, stop, code in (3, signal.SIGKILL, -signal.SIGKILL), (9, signal.SIGINT, 6):
            with subprocess.Popen([NINES, "run", *words, "--resume", "--format", "jsonl"], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as process:
                # The process soon waits for this reader, so it cannot finish. A line is printed just before the journal gets its answer.
                for _ in range(lines):
                    process.stdout.readline()
                process.send_signal(stop)
                process.stdout.read()
            self.assertEqual(process.returncode, code)
            self.assertGreaterEqual(self.finished(), lines - 1)
            self.assertFalse(os.path.exists("all.json"))
        self.assertEqual(self.batch(*words, "--resume"), self.batch(*words[:3]))
        self.assertFalse(os.path.exists("all.json.journal"))


if __name__ == "__main__":
    unittest.main()
