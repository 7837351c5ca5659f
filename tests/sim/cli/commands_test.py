"""One end-to-end test of each command. Where arithmetic gives the answer, the test compares with it. The other scripts here test the details."""
import csv
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

try:
    import jsonschema
    import xarray
    import yaml
except ImportError as error:
    print(f"skipped: {error.name} is not installed")
    sys.exit(77)

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "server"))
from served import Server  # noqa: E402

NINES = os.environ["NINES"]

# Three nodes in three zones. Each node fails three times a year for an hour on average, and nothing else fails.
SMALL = """apiVersion: nines/v1
kind: Scenario
metadata: {name: small}
catalogs: {prices: aws, faults: none}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools: {pool: {zones: us-east-1/*, nodes: 3, type: m6i.large, disk: {type: gp3, size: 10Gi}}}
cluster: {profile: zeebe-8.9, brokers: 3, partitions: 1, replication: 3, load: none}
faults:
  node-loss: {scope: node, effect: stop, rate: 3/year, duration: {exponential: {mean: 1h}}}
simulation: {years: 1, replications: 30}
"""
NODE_DOWN = 1 / (1 + 365.25 * 24 / 3)
# The share of the time without a quorum, for one replica and for three.
WITHOUT_QUORUM = {1: NODE_DOWN, 3: 3 * NODE_DOWN ** 2 * (1 - NODE_DOWN) + NODE_DOWN ** 3}
SWEEP = "sweep small.yaml --vary cluster.replication=1,3 --method exact"


class Commands(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.write("small.yaml", SMALL)

    def write(self, name, text):
        (self.folder / name).write_text(text)

    def read(self, name):
        return (self.folder / name).read_text()

    def call(self, *words, code=0, **variables):
        done = subprocess.run(words, cwd=self.folder, capture_output=True, text=True, check=False, env={**os.environ, **variables})
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout

    def nines(self, call, code=0):
        return self.call(NINES, *call.split(), code=code)

    def answer(self, call):
        return json.loads(self.nines(call + " --format json"))

    def commands(self):
        return re.findall(r"__fish_use_subcommand -a (\S+)", self.nines("completion fish"))

    def assert_close(self, found, expected):
        self.assertAlmostEqual(found / expected, 1, places=4)

    def assert_sweep_has_both_designs(self, name):
        rows = [row for row in csv.DictReader(self.read(name).splitlines()) if row["metric"] == "quorum_loss.fraction"]
        self.assertEqual([row["cluster.replication"] for row in rows], ["1", "3"])
        for row in rows:
            self.assert_close(float(row["value"]), WITHOUT_QUORUM[int(row["cluster.replication"])])

    def test_every_command_has_a_test_here(self):
        tested = {name.split("_")[1] for name in dir(self) if name.startswith("test_")}
        self.assertEqual(tested - {"every"}, set(self.commands()))

    def test_run_agrees_with_the_binomial_formula_and_xarray_reads_its_result(self):
        metrics = self.answer("run small.yaml -o small.h5")["metrics"]
        self.assert_close(metrics["quorum_loss.fraction"]["value"], WITHOUT_QUORUM[3])
        with xarray.open_dataset(self.folder / "small.h5") as result:
            self.assertEqual(float(result["value"].sel(metric="uptime.all")), metrics["uptime.all"]["value"])

    def test_incident_keeps_completing_requests_if_a_quorum_is_left(self):
        call = "incident small.yaml --fault stop --on us-east-1/a --for 2min --rate 5/s --length 5min --set cluster.replication="
        alone, replicated = (self.answer(call + replicas)["outcome"]["rows"][0] for replicas in "13")
        self.assertLess(alone["completed"] / alone["offered"], 0.7)
        self.assertGreater(replicated["completed"] / replicated["offered"], 0.95)

    def test_explain_finds_that_two_nodes_must_fail_together(self):
        rows = self.answer("explain small.yaml")["cut_sets"]["rows"]
        self.assertEqual({row["order"] for row in rows}, {2})
        self.assertEqual(sum(row["sets"] for row in rows), 3)

    def test_cost_is_the_hourly_price_of_three_machines_for_a_month(self):
        bill = self.answer("cost small.yaml")
        (machines,) = (row for row in bill["items"]["rows"] if row["category"] == "compute")
        self.assert_close(machines["amount"], 3 * 730 * machines["unit_price"])
        total = next(row for row in bill["categories"]["rows"] if row["category"] == "total")
        self.assert_close(total["amount"], sum(row["amount"] for row in bill["items"]["rows"]))

    def test_compare_stops_fewer_replicas_and_passes_more(self):
        self.write("alone.yaml", SMALL.replace("replication: 3", "replication: 1"))
        self.nines("compare small.yaml alone.yaml --method exact --gate --fail-on downtime.minutes_per_year", code=5)
        self.nines("compare alone.yaml small.yaml --method exact --gate --fail-on downtime.minutes_per_year")

    def test_sweep_agrees_with_the_binomial_formula(self):
        self.nines(SWEEP + " -o sweep.csv")
        self.assert_sweep_has_both_designs("sweep.csv")

    def test_merge_joins_the_shards_of_a_sweep(self):
        for shard in ("1/2", "2/2"):
            self.nines(f"{SWEEP} -o sweep.csv --shard {shard}")
        self.nines("merge sweep.csv")
        self.assert_sweep_has_both_designs("sweep.csv")

    def test_submit_prints_a_script_that_submits_the_tasks_and_their_merge(self):
        self.write("submit.sh", self.nines(SWEEP.replace("sweep", "submit") + " -o sweep.h5 --engine slurm --shards 2"))
        self.write("sbatch", '#!/bin/sh\n{ echo "$@"; cat; } >>submitted\necho 7\n')
        (self.folder / "sbatch").chmod(0o755)
        self.call("sh", "submit.sh", PATH=f"{self.folder}:{os.environ['PATH']}")
        self.assertRegex(self.read("submitted"), r"(?s)--array=0-1.*nines sweep small.yaml.*afterok:7.*nines merge sweep.h5")

    def test_advise_writes_a_design_that_meets_the_requirements(self):
        self.nines("advise --profile etcd-3.6 --region frankfurt --load 200/s --uptime 99.9% --write advice.yaml")
        metrics = self.answer("run advice.yaml --method exact")["metrics"]
        self.assertGreaterEqual(metrics["uptime.all"]["value"], 0.999)
        self.assertGreaterEqual(metrics["throughput.healthy"]["value"], 200)

    def test_report_writes_a_page_about_the_scenario(self):
        self.nines("report small.yaml -o small.html")
        self.assertRegex(self.read("small.html"), r'(?is)^<!doctype html>.*"name": ?"small"')

    def test_replay_shows_an_outage_of_a_stored_run(self):
        self.nines("run small.yaml -o small.h5")
        self.assertRegex(self.nines("replay small.h5"), r"small.h5 has \d+ outages")
        self.nines("replay small.h5 --outage 0 -o outage.html")
        self.assertIn("us-east-1", self.read("outage.html"))

    def test_serve_answers_a_change_with_the_figures_of_run(self):
        with Server() as server:
            design = server.ask("design", text=SMALL, changes=[{"field": "replicas", "value": "1"}])
        self.assertEqual(yaml.safe_load(design["text"])["cluster"]["replication"], 1)
        self.write("changed.yaml", design["text"])
        self.assertIn(design["tiles"][1]["figure"], self.nines("run changed.yaml --method auto"))

    def test_validate_names_the_place_of_a_mistake(self):
        self.nines("validate small.yaml")
        self.write("typo.yaml", SMALL.replace("partitions", "partitoins"))
        said = self.call("sh", "-c", '"$NINES" validate typo.yaml 2>&1', code=3)
        self.assertRegex(said, r"typo.yaml:8:\d+: .*did you mean 'partitions'")

    def test_list_names_scenarios_that_are_valid(self):
        names = [row["name"] for row in self.answer("list scenarios")]
        self.assertIn("camunda-three-zones", names)
        self.assertEqual({row["verdict"] for row in self.answer("validate " + " ".join(names))}, {"valid"})

    def test_init_writes_a_scenario_that_runs(self):
        self.nines("init mine.yaml")
        self.assertGreater(self.answer("run mine.yaml --method exact")["metrics"]["uptime.all"]["value"], 0.999)

    def test_fit_counts_the_faults_of_a_log(self):
        self.write("log.csv", "start,duration,element,cause\n" + "".join(f"2026-0{month}-01 00:00,1h,n{month},power\n" for month in range(1, 6)))
        fitted = yaml.safe_load(self.nines("fit log.csv --elements 10 --window 1year"))["faults"]["power"]
        self.assertAlmostEqual(float(fitted["rate"]["base"].removesuffix("/year")), 5 / 10, places=2)

    def test_import_reads_helm_values(self):
        self.write("values.yaml", 'orchestration: {clusterSize: "5", partitionCount: "7", replicationFactor: "3"}\n')
        cluster = yaml.safe_load(self.nines("import values.yaml --load 10/s"))["cluster"]
        self.assertEqual([cluster[key] for key in ("brokers", "partitions", "replication")], [5, 7, 3])

    def test_fuzz_finds_no_violation_of_raft(self):
        result = self.answer("fuzz --seeds 20")
        self.assertIsNone(result["finding"])
        self.assertGreater(result["committed"], 0)

    def test_schema_accepts_a_scenario_and_refuses_a_typo(self):
        validator = jsonschema.Draft202012Validator(json.loads(self.nines("schema")))
        self.assertTrue(validator.is_valid(yaml.safe_load(SMALL)))
        self.assertFalse(validator.is_valid(yaml.safe_load(SMALL.replace("partitions", "partitoins"))))

    def test_completion_completes_a_command_in_bash(self):
        self.write("nines.bash", self.nines("completion bash"))
        script = '. ./nines.bash; COMP_WORDS=(nines swe) COMP_CWORD=1; $(complete -p nines | grep -o "_[a-z_]*"); echo "${COMPREPLY[@]}"'
        self.assertEqual(self.call("bash", "-c", script).split(), ["sweep"])

    def test_manual_prints_a_manual_page(self):
        self.assertRegex(self.nines("manual run"), r"(?s)^\.TH NINES\\-RUN 1 .*\\-\\-seed")

    def test_version_is_that_of_the_sources(self):
        version = re.search(r"project\(nines VERSION (\S+)", pathlib.Path(os.environ["NINES_SOURCE_DIR"], "CMakeLists.txt").read_text())[1]
        self.assertEqual(self.answer("version")["version"], version)

    def test_help_names_every_command(self):
        self.assertLessEqual(set(self.commands()), set(re.findall(r"\w+", self.nines("help"))))


if __name__ == "__main__":
    unittest.main()
