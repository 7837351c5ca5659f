"""Under --enforce, all outputs of a run, a batch and a sweep agree on drawn scenarios. Every third has a cross.

NINES_DRAWN=100 draws more than the usual sample.
"""
import collections
import json
import os
import pathlib
import random
import subprocess
import sys
import tempfile
import unittest
import warnings
from xml.etree import ElementTree

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[3] / "analysis" / "python"))
try:
    import matplotlib.pyplot as plt

    import nines
except ImportError as missing:
    print("skipped:", missing)
    sys.exit(77)

DRAWN = int(os.environ.get("NINES_DRAWN", "7"))
FLAWS = ("too small", "misses", "too far", "small disk")
PROFILES = ("camunda-8.9", "etcd-3.5", "kafka-kraft-4", "cockroachdb", "nomad")
WORDS = {"met": "✓ met", "not_judged": "not judged", "undecided": "? undecided", "missed": "✗ not met",
         "unsupported": "✗ not supported", "cannot_work": "✗ cannot work"}
CODES = {"met": 0, "not_judged": 0, "undecided": 7, "missed": 4, "unsupported": 4, "cannot_work": 4}


def drawn(number):
    """A scenario, and whether it was given a flaw."""
    draw = random.Random(number)
    flaw = FLAWS[number // 3 % len(FLAWS)] if number % 3 == 0 else None
    size = draw.choice((1, 3)) if flaw is None else 3
    profile = draw.choice(PROFILES) if flaw in (None, "misses") else "camunda-8.9"
    cluster = {"profile": profile, "brokers": size, "replication": size, "partitions": 1}
    pool = {"zones": "*/*", "nodes": size, "type": "m6i.2xlarge", "disk": {"type": "gp3", "size": "64Gi"}}
    regions = [{"name": "us-east-1", "zones": ["a", "b", "c"][:draw.choice((1, 3))]}]
    expect = draw.sample(["uptime.all >= 99.5%", "cost.month <= 90000 USD"], draw.randint(0, 2))
    if draw.random() < 0.2:
        expect.append("downtime.p99 <= 10days")  # The solver leaves it undecided.
    if flaw == "too small":
        cluster["load"] = {"processInstances": f"{draw.randint(900, 3000)}/s"}
    elif flaw == "misses":
        expect.append(draw.choice(["uptime.all >= 99.9999999%", "cost.month <= 5 USD"]))
    elif flaw == "too far":
        regions = [{"name": name, "zones": ["a"]} for name in ("us-east-1", "eu-central-1", "ap-southeast-2")]
    elif flaw == "small disk":
        cluster["state"] = f"{draw.randint(1100, 1500)}MiB"
        pool["disk"] = {"type": "gp3", "size": "1Gi"}
    crash = {"scope": "broker", "effect": "stop", "rate": f"{draw.randint(1, 9)}/year", "duration": "1h"}
    return {"apiVersion": "nines/v1", "kind": "Scenario", "metadata": {"name": f"drawn-{number}"},
            "catalogs": {"prices": "aws", "faults": "none"}, "faults": {"crash": crash},
            "topology": {"regions": regions, "nodePools": {"pool": pool}}, **({"expect": expect} if expect else {}),
            "clusters": {name: cluster for name in "ab"[:2 if draw.random() < 0.2 else 1]}}, flaw is not None


def call(line):
    words = [os.environ["NINES"], *line.split(), "--method", "exact"]
    return subprocess.run(words, capture_output=True, text=True, check=False)


def read(name):
    return pathlib.Path(name).read_text(encoding="utf-8")


def code_of(junit):
    return 4 if int(junit.get("failures")) else 7 if int(junit.get("errors")) else 0


class OneVerdict(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(folder.name)
        os.environ.pop("GITHUB_STEP_SUMMARY", None)
        warnings.simplefilter("ignore")

    def check_run(self, file):
        """Returns the status on which all outputs agree."""
        done = call(f"run {file} --enforce --format github -o r.json -o r.xml -o r.md -o r.html")
        self.assertIn(done.returncode, (0, 4, 7), done.stderr)
        verdict = json.loads(read("r.json"))["design_verdict"]
        status = "not_judged" if (verdict["kind"], verdict["requirements"]) == ("met", 0) else verdict["kind"]
        code = CODES[status]
        self.assertEqual((done.returncode, code_of(ElementTree.parse("r.xml").getroot())), (code, code))
        self.assertEqual("::error" in done.stdout, code == 4)
        self.assertIn("| Verdict | " + WORDS[status], read("r.md"))
        self.assertIn('"figure":"Verdict","words":"' + WORDS[status], read("r.html"))
        run = nines.run(file, method="exact", enforce=True, progress=False)
        self.assertIn("Verdict " + WORDS[status], " ".join(repr(run).split()))  # The text of a terminal.
        self.assertEqual({"failed": 4, "undecided": 7}.get(run.verdict, 0), code)
        in_python = run.design_verdicts[run.title]
        self.assertEqual((in_python.kind, len(in_python.left_out)), (verdict["kind"], len(verdict["scope"]["left_out"])))
        for part in in_python.left_out:
            for output in (run.answer[0], done.stdout, read("r.xml").replace("&apos;", "'"), " ".join(repr(run).split())):
                self.assertIn(part, output)
        return status

    def check_sweep(self, file, status, rule):
        done = call(f"sweep {file} --vary machine=m6i.2xlarge --pass {rule} --enforce --format github -o s.h5 -o s.xml -o s.json -o s.txt")
        code = CODES[status]
        self.assertEqual(done.returncode, code, done.stderr)
        self.assertEqual((code_of(ElementTree.parse("s.xml").getroot()), "::error" in done.stdout), (code, code == 4))
        self.assertEqual(nines.open("s.json").verdict, {0: "passed", 4: "failed", 7: "undecided"}[code])
        self.assertIn(WORDS[status], read("s.txt"))
        axes = nines.open("s.h5").plot(y="cost.month")
        self.assertIn(WORDS[status].lstrip("✓✗? ") + ": 1", axes.get_legend_handles_labels()[1])
        plt.close(axes.figure)

    def test_all_outputs_agree(self):
        statuses = {}
        for number in range(DRAWN):
            with self.subTest(number):
                scenario, has_flaw = drawn(number)
                file = f"drawn-{number}.yaml"
                pathlib.Path(file).write_text(json.dumps(scenario, indent=1), encoding="utf-8")
                status = statuses[file] = self.check_run(file)
                self.assertEqual(CODES[status] == 4, has_flaw)
                self.check_sweep(file, status, ("all", "any")[number // 5 % 2])
        print(collections.Counter(statuses.values()))
        done = call(f"run {' '.join(statuses)} --enforce --format jsonl -o b.xml -o b.h5")
        self.assertEqual(done.returncode, 4)
        codes = {file: CODES[status] for file, status in statuses.items()}
        self.assertEqual({row["scenario"]: row["exit_code"] for row in map(json.loads, done.stdout.splitlines())}, codes)
        self.assertEqual({suite.get("name"): code_of(suite) for suite in ElementTree.parse("b.xml").getroot()}, codes)
        self.assertEqual(nines.open("b.h5").status.to_dict(), statuses)


if __name__ == "__main__":
    unittest.main()
