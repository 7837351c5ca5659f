"""No output holds the value of a setting that nines does not read. NINES_SECRET_SEEDS draws more files of each form."""
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import tarfile
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from samples import WHOLE, every  # noqa: E402

try:
    from planted_secrets import FORMS, MARK, NUMBER, Team
except ImportError:
    print("skipped: python3-yaml is not installed")
    raise SystemExit(77)

RELEASE = pathlib.Path(__file__).resolve().parents[2] / "released/0b4fe533"
SEEDS = int(os.environ.get("NINES_SECRET_SEEDS", 6 if WHOLE else 2))
SECRET = re.compile(f"{MARK}|{NUMBER}.1873|made-up".encode(), re.IGNORECASE)
SCENARIO = """apiVersion: nines/v1
kind: Scenario
from: [{}]
machine: m6i.xlarge
catalogs: {{faults: none, prices: aws}}
faults: {{node-replacement: {{scope: node, effect: stop, rate: 5/year, duration: 10min}}}}
simulation: {{years: 1, replications: 2}}
incidents: {{crash: {{length: 30s, load: {{rate: 2/s}}, script: [{{at: 10s, fault: stop, on: broker-0, for: 5s}}]}}}}
sweep: {{axes: {{simulation.seed: [1, 2]}}}}
"""
COMMANDS = [
    "validate old.yaml --explain --format json",
    "run old.yaml --full --verbose -o out/run.h5 -o out/run.json -o out/run.xml -o out/run.md -o out/run.csv",
    "compare old.yaml new.yaml --gate --format github -o out/gate.json -o out/gate.xml -o out/gate.md",
    "compare out/run.h5 new.yaml --gate --format json",
    "sweep new.yaml -o out/sweep.h5 --keep-journal --write out/best.yaml --set 'expect=[uptime.all >= 0%]'",
    "merge out/sweep.h5 -o out/sweep.json",
    "submit new.yaml -o out/shards.h5 --shards 2 --engine slurm",
    "cost new.yaml --format json",
    "incident new.yaml -o out/incident.h5 -o out/incident.html",
    "replay out/run.h5",
    "report out/run.json -o out/figures.html",
]
# Each form is imported, validated and run. Every tenth gets the other commands, and the first also these, which take seconds. With --all, each gets all.
SLOW_COMMANDS = ["explain new.yaml --format json", "report out/run.h5 -o out/run.html", "compare old.yaml new.yaml --gate -o out/gate.html"]


class Secrets(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        (self.folder / "out").mkdir()

    def check(self, content, where):
        if found := SECRET.search(content):
            self.fail(f"{where}: {content[max(0, found.start() - 200):found.end() + 50]}")

    def nines(self, call, codes=(0, 4, 5, 7)):
        done = subprocess.run([os.environ["NINES"], *shlex.split(call)], cwd=self.folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.check(done.stdout, call)
        self.assertIn(done.returncode, codes, f"{call}\n{done.stdout.decode()}")
        return done.stdout.decode()

    def check_written(self):
        for path in (self.folder / "out").rglob("*"):
            if path.is_file():
                self.check(path.read_bytes(), path.name)
            if path.suffix == ".h5" and shutil.which("h5dump"):  # Its variables are compressed.
                self.check(subprocess.run(["h5dump", path], capture_output=True, check=True).stdout, path.name)

    def write(self, side, files):
        """Returns the files that a user would name."""
        (self.folder / side).mkdir(exist_ok=True)
        for name, text in files.items():
            (self.folder / side / name).write_text(text)
        named = [f"{side}/{name}" for name in files if not name.startswith(".")]
        (self.folder / f"{side}.yaml").write_text(SCENARIO.format(", ".join(named)))
        return named

    def test_every_form_with_every_command(self):
        for form, files_of in FORMS.items():
            with self.subTest(form):
                self.setUp()
                self.write("old", files_of(Team(form, generation=1)))
                self.nines("import -o out/imported.yaml " + " ".join(self.write("new", files_of(Team(form, generation=2)))))
                for call in COMMANDS if form in every(10, FORMS) else COMMANDS[:2]:
                    self.nines(call)
                for call in SLOW_COMMANDS if form == "values" or WHOLE else []:
                    self.nines(call)
                if form == "values":
                    self.nines("advise new.yaml --machine m6i.xlarge --only brokers=3 --only partitions=3 --only copies=3 --write out/advice.yaml "
                               "-o out/advice.h5 -o out/advice.html")
                self.check_written()

    def test_lines_with_errors(self):
        errors = 0
        for place, (form, files_of) in enumerate(FORMS.items()):
            for seed in range(SEEDS * place, SEEDS * (place + 1)):
                with self.subTest(form, seed=seed):
                    team = Team(f"{form} {seed}")
                    files = files_of(team)
                    name = team.dice.choice(sorted(files))
                    named = self.write("new", files | {name: team.damaged(files[name])})
                    errors += "error:" in self.nines("import " + " ".join(named), codes=(0, 3))
                    self.nines(f"validate new.yaml new/{name} --explain", codes=(0, 3))
                    other = ["compare {0} none", "import helm -f {0}", "import kubectl {0}", "fit {0}", "sweep {0}", "cost {0}"][seed % 6]
                    self.nines(other.format(f"new/{name}"), codes=(0, 2, 3, 8))
        self.assertGreater(errors, len(FORMS) * SEEDS / 5)

    def test_a_secret_that_is_joined_to_a_value_that_is_read(self):
        compose = "services:\n  broker:\n    image: camunda/camunda:8.8.3\n"
        for text in (compose + "      PIN=made-up\n", compose + "    env_file: [PIN=made-up]\n", compose + "include: ['https://me:made-up@host/x.git']\n",
                     "orchestration: {env: [{name: CAMUNDA_CLUSTER_PIN=made-up, valueFrom: {}}]}\n", "{pin: a,made-up}\n", "{pin:made-up}\n",
                     "orchestration:\n  clusterSize: 3\n    pin:made-up\n", "orchestration: {a: 1,made-up, b: 2,made-up}\n",
                     "apiVersion: nines/v1\nkind: Scenario\n---\nstringData: {pin: made-up, a: [}\n"):
            with self.subTest(text):
                self.write("new", {"a.yaml": text})
                for call in ("import new/a.yaml", "validate new/a.yaml", "run new.yaml -o out/run.h5"):
                    self.nines(call, codes=(0, 3))
                self.check_written()

    def test_the_gate_says_what_changed_and_where(self):
        values = "orchestration: {clusterSize: '3'}\nconnectors:\n  env: [{name: PIN, value: made-up-%d}]\n"
        self.write("old", {"a.yaml": values % 1, "b.yaml": "connectors: {replicas: 1}\n"})
        self.write("new", {"a.yaml": values % 2, "b.yaml": "connectors: {replicas: 1}\r\n"})
        self.assertIn("connectors.env.PIN: changed (new/a.yaml:3): it belongs to another service",
                      self.nines("compare old.yaml new.yaml --gate --format json"))
        self.nines("run old.yaml -o out/run.h5")
        gate = "compare out/run.h5 {}.yaml --gate --format json"
        self.assertEqual(set(re.findall(r"[\w/.]+(?= changed:)", self.nines(gate.format("new")))), {"new/a.yaml"})
        self.assertNotIn("changed:", self.nines(gate.format("old")))

    def test_secrets_in_results_of_a_release_stay_there(self):
        shutil.copytree(RELEASE / "scenarios", self.folder, dirs_exist_ok=True)
        with tarfile.open(RELEASE / "results.tar.xz") as archive:
            archive.extractall(self.folder)
        self.assertRegex((self.folder / "team-sweep.h5.journal/main.journal").read_bytes(), SECRET)
        gate = "compare team.h5 team.yaml --gate --format json"
        self.assertNotIn("nines does not read", self.nines(gate))
        values = self.folder / "team-values.txt"
        values.write_text(values.read_text().replace("made-up-3", "made-up-4"))
        self.assertIn("key_passphrase: changed (team-values.txt:7)", self.nines(gate))
        for call in ("run team.h5 -o out/run.h5 -o out/run.json", "report team.h5 -o out/run.html", "report team-sweep.h5 -o out/sweep.html",
                     "merge team-sweep.h5 -o out/sweep.h5", "sweep team.yaml -o team-sweep.h5 --resume -o out/resumed.h5"):
            self.nines(call)
        self.assertIn("team-values.txt may have changed", self.nines("compare out/run.h5 team.yaml --gate --format json"))
        self.check_written()


if __name__ == "__main__":
    unittest.main()
