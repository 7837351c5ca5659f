"""Nothing passes unseen, a written design is the one in the headline, and shared files carry nothing private."""
import json
import os
import pathlib
import re
import shlex
import subprocess
import tempfile
import time
import unittest

NINES = os.environ["NINES"]
SECRET = "not-a-real-password"
SMALL = """apiVersion: nines/v1   # %s
kind: Scenario
metadata: {name: %%s, question: "Is #1 up?"}
catalogs: {prices: aws, faults: ours.yaml}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools: {pool: {zones: us-east-1/*, nodes: 6, type: m6i.xlarge}}
cluster: {profile: camunda-8.9, brokers: 3, partitions: %%d, replication: 3, load: {processInstances: 5/s}}
""" % SECRET
FROM = "apiVersion: nines/v1\nkind: Scenario\nfrom: %s\nload: 10/s\nexpect: [uptime.all >= 99%%]\n"
RF = "CAMUNDA_CLUSTER_REPLICATIONFACTOR"
VALUES = "orchestration:\n  clusterSize: '3'\n  partitionCount: '%d'\n"
KAFKA = "process.roles=broker,controller\nnode.id=%d\ncontroller.quorum.voters=1@a:9093,2@b:9093,3@c:9093\n"
ZOOKEEPER = ("services:\n  zookeeper: {image: 'confluentinc/cp-zookeeper:7.5.0'}\n"
             "  kafka: {image: 'confluentinc/cp-kafka:7.5.0', environment: {KAFKA_ZOOKEEPER_CONNECT: 'zookeeper:2181'}}\n")


class Case(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.top = pathlib.Path(scratch.name, "Ada O'Hidden")
        self.folder = self.top / "project"
        self.write({"mine.yaml": SMALL % ("mine", 3)})
        self.nines("init faults/public-cloud -o ours.yaml")
        self.write({"ours.yaml": f"# {SECRET}\n" + (self.folder / "ours.yaml").read_text()})

    def write(self, files):
        for name, text in files.items():
            (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
            (self.folder / name).write_text(text)

    def nines(self, line, code=0, **environment):
        done = subprocess.run([NINES, *shlex.split(line)], cwd=self.folder, env=os.environ | environment, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, code, f"{line}\n{done.stdout}{done.stderr}")
        return done


class Unseen(Case):
    def test_a_batch_has_a_row_for_each_cluster_of_its_folder(self):
        self.write({"all/a/values.yaml": VALUES % 3, "all/b/values.json": json.dumps({"orchestration": {"clusterSize": "3"}}),
                    "all/c/compose.yaml": ZOOKEEPER, "all/d/values.yaml": "orchestration: {clusterSize: '3', replicationFactor: '5'}\n",
                    **{f"all/e/{node}.properties": KAFKA % node for node in (1, 2, 3)},
                    "all/f/mine.yaml": FROM % "values.yaml", "all/f/values.yaml": VALUES % 3,
                    "all/shop/compose.yaml": "services: {web: {image: nginx}}\n", "all/shop/package.json": '{"name": "shop"}',
                    "all/shop/application.yml": "camunda: {client: {mode: self-managed}}\n", "all/shop/notes.txt": "Ask Ada.\n",
                    "all/g/values.yaml": VALUES % 3 + "  pvcSize: {{ .Values.size }}\n"})
        answer = json.loads(self.nines("run all --replications 2 --set catalogs.faults=none --format json", 3).stdout)
        has_error = {row["scenario"]: row["status"] == "error" for row in answer["scenarios"]}
        self.assertEqual(has_error, {"all/a/values.yaml": False, "all/b/values.json": False, "all/c/compose.yaml": True, "all/d/values.yaml": True,
                                     "all/e/1.properties": False, "all/f/mine.yaml": False, "all/g/values.yaml": True})
        checked = json.loads(self.nines("validate all --format json", 3).stdout)
        self.assertEqual({row["scenario"]: row["verdict"] == "invalid" for row in checked}, has_error)

    def test_an_unread_setting_leaves_the_verdict_undecided_until_it_is_supplied_or_confirmed(self):
        self.write({"values.yaml": VALUES % 3 + f"  env: [{{name: {RF}, valueFrom: {{configMapKeyRef: {{name: c, key: rf}}}}}}]\n",
                    "from.yaml": FROM % "values.yaml", "supplied.yaml": FROM % "values.yaml" + "cluster: {replication: 3}\n"})
        quick = " --method exact"
        for line, code in (("from.yaml", 7), ("from.yaml --no-enforce", 0), ("from.yaml --set cluster.brokers=3", 7), ("from.yaml --set confirmed=[other]", 7),
                           ("supplied.yaml", 0), ("from.yaml --set replicas=3", 0), (f"from.yaml --set confirmed=[{RF}]", 0), ("values.yaml", 0)):
            self.nines("run " + line + quick, code)
        self.nines("sweep from.yaml --vary partitions=2,3 --write best.yaml -o all.h5" + quick, 7)
        self.nines("run best.yaml --method exact", 7)
        self.assertEqual({one["verdict"] for one in json.loads(self.nines("report all.h5 --format json").stdout)["designs"]}, {"undecided"})

    def test_the_policy_checks_the_step_unless_the_files_are_two_designs(self):
        self.write({"six.yaml": VALUES % 6, "three.yaml": VALUES % 3, "from-six.yaml": FROM % "six.yaml", "from-three.yaml": FROM % "three.yaml",
                    "before.yaml": SMALL % ("mine", 6), "other.yaml": SMALL % ("other", 6)})
        for line, is_checked in (("six.yaml three.yaml", True), ("from-six.yaml from-three.yaml", True), ("before.yaml mine.yaml", True),
                                 ("other.yaml mine.yaml", False), ("other.yaml mine.yaml --in-place", True), ("six.yaml three.yaml --no-in-place", False)):
            answer = self.nines(f"compare {line} --policy safety", 5 if is_checked else 0)
            self.assertEqual("fewer partitions" in " ".join(answer.stdout.split()), is_checked, line)

    def test_the_journal_of_a_running_sweep_is_never_offered_for_removal(self):
        journal = self.folder / "s.h5.journal/main.journal"
        with subprocess.Popen([NINES, *shlex.split("sweep mine.yaml --vary zones=1,3 --method simulate --replications 1000000 -o s.h5 -q -j1")],
                              cwd=self.folder) as running:
            try:
                while running.poll() is None and not (journal.exists() and journal.stat().st_size > 0):
                    time.sleep(0.01)
                other = "sweep etcd-three-zones --vary zones=1,3 "
                said = [self.nines(other + files, 8).stderr for files in ("-o s.h5", "-o s.h5 --shard 1/2", "-o t.h5 -o s.h5")]
            finally:
                running.kill()
        for text in said:
            self.assertIn("Wait until it ends", text)
            self.assertNotRegex(text, "remove|discard|[Dd]elete")
        self.assertIn("remove s.h5.journal", self.nines(other + "-o s.h5", 8).stderr)


class Headline(Case):
    def zones_of(self, file):
        return int(re.search(r" in (\d|one) zone", self.nines(f"run {file} --method exact").stdout)[1].replace("one", "1"))

    def test_the_written_design_is_that_of_the_headline(self):
        sweep = "sweep mine.yaml --vary zones=1,3 --write best.yaml --helm values.yaml -o all.h5 "
        for options in ("", "--set 'expect=uptime.all >= 99%'", "--set 'operations.downtimeCost=20000 USD/h'",
                        "--set 'operations.downtimeCost=20000 USD/h' --set 'expect=uptime.all >= 99%'"):
            text = " ".join(self.nines(sweep + options).stdout.split())
            named = int(re.search(r"(?:Recommended|Cheapest|Lowest yearly total): (\d) zone", text)[1])
            self.assertEqual(named, 3 if "downtimeCost" in options else 1, text)
            self.nines("report all.h5 --write stored.yaml")
            self.assertEqual([self.zones_of("best.yaml"), self.zones_of("stored.yaml")], [named, named], options)
            self.assertEqual(self.zones_of("values.nines.yaml"), named, options)
            if named == 1:
                self.nines(f"{sweep} {options} " + re.search(r"To write the safer design instead, use (--only \d+)", text)[1])
                self.assertEqual(self.zones_of("best.yaml"), 3)

    def test_an_advice_says_how_to_get_the_safer_design(self):
        advise = "advise --region frankfurt --profile etcd-3.6 --machine m6i.large "
        option = re.search(r"To write the safer design instead, use (.*)\.", self.nines(advise + "--zones 1").stdout)[1]
        self.assertEqual(self.zones_of("advice.yaml"), 1)
        self.nines(advise + option)
        self.assertEqual(self.zones_of("advice.yaml"), 3)


class Private(Case):
    def test_stored_scenarios_have_no_comments(self):
        self.write({"sweep.yaml": f"apiVersion: nines/v1\nkind: Sweep\nmetadata: {{name: s}}\nscenario: mine.yaml  # {SECRET}\naxes: {{zones: [1, 3]}}\n"})
        for line in ("run mine.yaml --method exact", "run mine.yaml etcd-three-zones --method exact --keep-journal",
                     "sweep sweep.yaml --method exact --keep-journal", "incident mine.yaml --fault stop --on leader --for 5s --length 30s",
                     "advise mine.yaml --machine m6i.xlarge --only brokers=3"):
            with self.subTest(line=line), tempfile.TemporaryDirectory() as out:
                self.nines(f"{line} -o {out}/a.h5 -o {out}/a.html -o {out}/a.json")
                self.assertIn(b"Is #1 up?", pathlib.Path(out, "a.h5").read_bytes())
                self.assertEqual([path.name for path in pathlib.Path(out).rglob("*.*") if path.is_file() and SECRET.encode() in path.read_bytes()], [])

    def test_a_stored_scenario_gives_the_same_answer(self):
        first = json.loads(self.nines("run mine.yaml --method exact --format json -o a.h5").stdout)
        again = json.loads(self.nines("run a.h5 --format json").stdout)
        self.assertEqual((again["scenario"], again["metrics"]), (first["scenario"], first["metrics"]))

    def test_pages_have_no_folders_above_the_project(self):
        self.write({"../outside/a/values.yaml": VALUES % 3, "../outside/b/values.yaml": VALUES % 6,
                    "from.yaml": FROM % json.dumps(str(self.top / "outside/a/values.yaml"))})
        top, exact = shlex.quote(str(self.top)), " --method exact"
        self.nines(f"run {top}/project/mine.yaml -o a.h5" + exact)
        for line, name in ((f"report {top}/project/mine.yaml", "mine.yaml"), (f"report {top}/project/a.h5", "a.h5"), ("report from.yaml", "from.yaml"),
                           (f"run {top}/outside" + exact, "outside/a/values.yaml"),
                           (f"run ../../{shlex.quote(self.top.name)}/project/mine.yaml" + exact, "mine.yaml"),
                           (f"sweep {top}/project/mine.yaml --vary zones=1,3", "mine.yaml"),
                           (f"compare {top}/outside/a/values.yaml {top}/outside/b/values.yaml" + exact, "b/values.yaml")):
            self.nines(line + " -o page.html" + ("" if line.startswith("report") else " --no-enforce"))
            page = (self.folder / "page.html").read_text()
            self.assertEqual(re.findall(f".{{40}}(?:Hidden|{self.top.parent.name}).{{40}}", page), [], line)
            self.assertIn(name, page, line)

    def test_no_text_of_a_user_begins_a_line_with_two_colons(self):
        label = "the large one ::error::hello and ::stop-commands and more ::x"
        self.write({"sweep.yaml": "apiVersion: nines/v1\nkind: Sweep\nmetadata: {name: s}\nscenario: etcd-three-zones\nmethod: exact\n"
                                  f"axes: {{size: {{zip: {{cluster.state: [1GiB, 9GiB]}}, labels: ['{label}', '::group']}}}}\n"})
        for columns in range(40, 101, 6):
            done = self.nines("sweep sweep.yaml --pass any --full -o a.txt -o a.md", COLUMNS=str(columns))
            for text in (done.stdout, done.stderr, (self.folder / "a.txt").read_text(), (self.folder / "a.md").read_text()):
                self.assertNotRegex(text, r"(?m)^\s*::")
        self.assertRegex(self.nines("sweep sweep.yaml --pass any --format github").stdout, "^::notice ")


if __name__ == "__main__":
    unittest.main()
