"""For 200 drawn calls, the exit code, the mark in the text, the JSON, the JUnit report and GitHub's annotations agree."""
import collections
import json
import os
import pathlib
import random
import re
import shlex
import shutil
import subprocess
import tempfile
import unittest
import xml.etree.ElementTree as ElementTree

RELEASED = pathlib.Path(os.environ["NINES_SOURCE_DIR"], "tests/released/49618e74/scenarios")
FAULTS = "faults: {crash: {scope: broker, effect: stop, rate: 4/year, duration: 1h}}\n"
ETCD = """topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools: {pool: {zones: us-east-1/*, nodes: 3, type: m6i.large}}
cluster: {profile: etcd-3.6, members: 3, state: %s, load: {appends: %s}}
"""
VALUES = "orchestration:\n  clusterSize: '3'\n  partitionCount: '%d'\n%s"
UNREAD = "  env: [{name: CAMUNDA_CLUSTER_REPLICATIONFACTOR, valueFrom: {configMapKeyRef: {name: c, key: rf}}}]\n"
WIPE = "  command: [sh, -c, 'rm -rf data']\n"
# The catalogue has no such failure, so the last line cannot be decided.
EXPECTATIONS = ["", "", "uptime.all >= 99%", "uptime.all >= 99%", "uptime.all >= 99.999999%", "cost.month <= 1 USD", "loss.region.seconds <= 1h"]
OF_KIND = {"met": "passed", "undecided": "undecided", "missed": "failed", "unsupported": "failed", "cannot_work": "failed"}
OF_CODE = {0: "passed", 4: "failed", 5: "failed", 7: "undecided"}


def first_match(text, failed, undecided):
    return "failed" if re.search(failed, text) else "undecided" if re.search(undecided, text) else "passed"


def of_verdict_line(text):
    return first_match(text, "Verdict ✗", r"Verdict \?")


def of_headline(text):
    return first_match(text, "No design (meets|works)", "No design is certain")


class ExitLaw(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.folder = pathlib.Path(scratch.name)
        self.dice = random.Random(int(os.environ.get("NINES_TEST_SEED", "1")))
        self.files = 0

    def file(self, text, folder="."):
        self.files += 1
        path = pathlib.Path(folder, f"f{self.files}.yaml")
        (self.folder / folder).mkdir(exist_ok=True)
        (self.folder / path).write_text(text)
        return str(path)

    def scenario(self, folder=".", expect=None):
        """It works, exceeds its quota, is overloaded, or comes from files with an unread setting."""
        kind = self.dice.choice(["works", "works", "works", "quota", "overloaded", "unread"])
        expect = self.dice.choice(EXPECTATIONS) if expect is None else expect
        text = f"apiVersion: nines/v1\nkind: Scenario\nmetadata: {{name: s{self.files}}}\ncatalogs: {{prices: aws, faults: none}}\n{FAULTS}"
        if kind == "unread":
            text += f"from: {os.path.basename(self.file(VALUES % (3, UNREAD), folder))}\nload: 10/s\n"
        else:
            text += ETCD % ("6GiB" if kind == "quota" else "1GiB", "900000/s" if kind == "overloaded" else "100/s")
        return self.file(text + (f"expect: [{expect}]\n" if expect else ""), folder)

    def nines(self, line):
        done = subprocess.run([os.environ["NINES"], *shlex.split(line)], cwd=self.folder, capture_output=True, text=True, check=False)
        self.assertIn(done.returncode, OF_CODE, line + "\n" + done.stderr)
        return done

    def outcomes(self, line, of_text, of_json, has_junit=True):
        """What each output of one call says."""
        done = self.nines(f"{line} -o out.json -o out.txt" + (" -o out.xml --format github" if has_junit else ""))
        text = " ".join((self.folder / "out.txt").read_text().split()) if has_junit else " ".join(done.stdout.split())
        said = {"exit": OF_CODE[done.returncode], "text": of_text(text), "json": of_json(json.loads((self.folder / "out.json").read_text()))}
        if has_junit:
            totals = ElementTree.parse(self.folder / "out.xml").getroot().attrib
            said["junit"] = "failed" if totals["failures"] != "0" else "undecided" if totals["errors"] != "0" else "passed"
            said["github"] = first_match(done.stdout, "(?m)^::error ", "(?m)^::warning .*::Undecided whether")
        self.assertEqual(done.returncode == 5, said["exit"] == "failed" and "--policy" in line, line)
        return said

    def method(self):
        return self.dice.choice(["--method exact", "--method auto", "--replications 20"])

    def run_call(self):
        unsupported = "camunda-three-regions --rtt 300ms --set catalogs.faults=none"
        scenario = unsupported if self.dice.random() < 0.1 else self.scenario()
        line = f"run {scenario} {self.method()} {self.dice.choice(['', '', '--slo 99%', '--slo 99.99999%'])}"
        return line, self.outcomes(line, of_verdict_line, lambda answer: OF_KIND[answer["design_verdict"]["kind"]])

    def batch_call(self):
        folder = f"batch{self.files}"
        for _ in range(2):
            self.scenario(folder, self.dice.choice(EXPECTATIONS[:5]))

        def of_title(text):
            return first_match(re.match(r"\d scenarios[^A-Z]*", text)[0], "not met|not supported|cannot work", "undecided")

        def of_rows(answer):
            worst = first_match(" ".join(OF_KIND.get(row["status"], "passed") for row in answer["scenarios"]), "failed", "undecided")
            return worst if worst == OF_CODE[answer["exit_code"]] else "contradictory"
        line = f"run {folder} --method exact"
        return line, self.outcomes(line, of_title, of_rows)

    def sweep_call(self):
        line = f"sweep {self.scenario()} --vary zones=1,3 --method exact"
        if self.dice.random() < 0.5:
            return line, self.outcomes(line, of_headline, lambda answer: answer["verdict"])
        line += " --pass all"
        return line, self.outcomes(line, lambda text: first_match(text, "✗ (not|cannot)", r"\? undecided"), lambda answer: answer["verdict"])

    def advise_call(self):
        one_design = "--machine m6i.large --only brokers=3 --only zones=3 --only replicas=3"
        start = self.dice.choice(["--region frankfurt --profile etcd-3.6", "--region frankfurt --profile etcd-3.6", self.scenario(expect="")])
        line = f"advise {start} {one_design} {self.dice.choice(['', '', '--budget 10', '--uptime 99.9999999%'])}"

        def of_text(text):
            return of_verdict_line(text) if "Verdict" in text else "failed"
        return line, self.outcomes(line, of_text, lambda answer: answer["verdict"], has_junit=False)

    def compare_call(self):
        expect = self.dice.choice(EXPECTATIONS[2:])
        line = f"compare {self.scenario(expect=expect)} {self.scenario(expect=expect)} --load 50/s --method exact"
        return line, self.outcomes(line, of_headline, lambda answer: answer["verdict"], has_junit=False)

    def gate_call(self):
        sides = [self.file(VALUES % (self.dice.choice([3, 3, 2]), self.dice.choice(["", "", WIPE]))) for _ in range(2)]
        line = f"compare {' '.join(sides)} --policy safety --set catalogs.faults=none"
        return line, self.outcomes(line, lambda text: first_match(text, "^Failed", "^Undecided"), lambda answer: answer["verdict"])

    def observed_call(self):
        shutil.copy(RELEASED / "libraries.yaml", self.folder)
        rows = (RELEASED / "requests.csv").read_text().splitlines()
        change = self.dice.choice(["none", "no failures", "fails to the end"])
        if change == "no failures":
            rows = [row for row in rows if row == rows[0] or ",ok" in row]
        if change == "fails to the end":
            rows = rows[:len(rows) // 2] + [row.replace(",ok", ",timeout") for row in rows[len(rows) // 2:]]
        (self.folder / "log.csv").write_text("\n".join(rows) + "\n")
        line = f"incident libraries.yaml --fault node-loss --for 2min --observed log.csv --fault-at 60s --seed {self.dice.randrange(100)}"

        def of_text(text):
            return "passed" if "✓ The log" in text else "failed" if "✗ The log" in text else "undecided"
        return line, self.outcomes(line, of_text, lambda answer: {"agrees": "passed", "differs": "failed"}.get(answer["verdict"], "undecided"), False)

    def test_all_outputs_agree_with_the_exit_code(self):
        counts = {self.run_call: 60, self.batch_call: 25, self.sweep_call: 45, self.advise_call: 15, self.compare_call: 20, self.gate_call: 20,
                  self.observed_call: 15}
        for call, count in counts.items():
            seen = collections.Counter()
            for number in range(count):
                with self.subTest(call=call.__name__, number=number):
                    line, said = call()
                    self.assertEqual(len(set(said.values())), 1, f"{line}: {said}\n{(self.folder / 'out.txt').read_text()[:1500]}")
                    seen[said["exit"]] += 1
            self.assertGreater(len(seen), 1, f"every {call.__name__} has the same outcome")

    def test_explain_and_validate_follow_the_verdict_unless_told_otherwise(self):
        broken = self.file("apiVersion: nines/v1\nkind: Scenario\nmetadata: {name: broken}\ncatalogs: {faults: none}\n" + FAULTS + ETCD % ("6GiB", "100/s"))
        for command in ("run", "explain", "validate", f"compare {broken}", "sweep --vary zones=1,3", f"run {self.scenario(expect='')}"):
            codes = [self.nines(f"{command} {broken} {option}").returncode for option in ("", "--enforce", "--no-enforce")]
            self.assertEqual(codes, [4, 4, 0], command)


if __name__ == "__main__":
    unittest.main()
