"""A folder of clusters: --method auto, `validate`, the files that are skipped, and money and hours as people type them."""
import json
import pathlib
import sys
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "scenarios/reader/import"))
from facts_test import Case  # noqa: E402

HEAD = {"apiVersion": "nines/v1", "kind": "Scenario"}
VALUES = {"orchestration": {"clusterSize": "3"}}


def scenario(profile, **more):
    topology = {"regions": [{"name": "us-east-1", "zones": ["a", "b", "c"]}], "nodePools": {"all": {"zones": "*/*", "nodes": 3}}}
    return {**HEAD, "metadata": {"name": "s"}, "topology": topology, "simulation": {"replications": 4},
            "cluster": {"profile": profile, "brokers": 3, "replication": 3}, **more}


class Fleet(Case):
    def setUp(self):
        super().setUp()
        self.write("fleet/kv.yaml", scenario("etcd-3.5"))
        self.write("fleet/log.yaml", scenario("kafka-4"))

    def answer(self, call, codes=(0,)):
        return json.loads(self.nines(call + " -q --format json", codes))

    def test_auto_gives_each_scenario_the_figures_of_the_quickest_method_that_judges_it(self):
        self.write("fleet/years.yaml", scenario("etcd-3.5", expect=["downtime.p90 <= 100h"]))
        rows = self.answer("run fleet --method auto", (0, 7))["scenarios"]
        for row, method in zip(rows, ("exact", "simulate", "simulate"), strict=True):
            self.assertEqual(row["result"]["metrics"], self.answer(f"run {row['scenario']} --method {method}", (0, 7))["metrics"])

    def test_designs_that_are_compared_get_one_method(self):
        calls = {"compare fleet/kv.yaml fleet/kv.yaml": "exact", "compare fleet/kv.yaml fleet/log.yaml": "simulate",
                 "sweep fleet/kv.yaml --vary zones=1,3": "exact", "sweep fleet/kv.yaml --vary cluster.profile=etcd-3.5,kafka-4": "simulate"}
        for call, method in calls.items():
            self.assertEqual(*(self.nines(f"{call} -q --format csv --method {name}") for name in ("auto", method)), call)

    def test_run_and_validate_take_the_same_files_and_evaluate_every_cluster(self):
        self.write("fleet/own.yaml", VALUES)
        self.write("fleet/named.yaml", VALUES)
        self.write("fleet/naming.yaml", {**HEAD, "from": "named.yaml"})
        self.write("fleet/service.yaml", {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "a"}})
        self.write("fleet/templates/pod.yaml", "{{- if .Values.on }}\nkind: Pod\nmetadata:\n  name: {{ .Release.Name }}-a\n{{- end }}\n")
        (self.folder / "fleet/python").symlink_to("gone")
        run = "run --replications 2"
        batch = self.answer(run + " fleet")
        self.assertEqual((batch["skipped_clusters"], len(batch["skipped"])), ([], 4))
        self.assertIn("fleet/own.yaml", [row["scenario"] for row in batch["scenarios"]])
        self.assertEqual([row["scenario"] for row in self.answer("validate fleet")], [row["scenario"] for row in batch["scenarios"]])
        for command in (run, "validate"):
            self.assertIn("contains no scenario", self.nines(command + " fleet/templates", (8,)))
        (self.folder / "fleet/lost.yaml").symlink_to("gone")
        self.nines(run + " fleet", (8,))
        self.nines("validate fleet", (8,))

    def test_spellings_of_money_mean_the_same(self):
        call = "cost etcd-three-zones -q --uptime 99.9% --format csv --set 'operations.downtimeCost={}'"
        plain = self.nines(call.format("6000 USD/h"))
        for text in ("6,000 USD/h", "$6000/h", "6k USD/hour", "100 USD/min", "USD 6,000 per hour", "6000$/hr"):
            self.assertEqual(self.nines(call.format(text)), plain, text)
        self.nines(call.format("60,00 USD/h"), (3,))
        self.assertIn("thousands", self.nines("validate etcd-three-zones --set operations.downtimeCost=€6.000/h"))

    def test_business_on_days_without_people_costs_more(self):
        def total(hours):
            settings = f"--set operations.downtimeCost=9000USD/h --set operations.coverage=8x5 --set 'operations.businessHours={hours}'"
            return self.answer("run etcd-three-zones --method exact " + settings)["metrics"]["cost.total_year"]["value"]
        self.assertLess(total("Mon-Fri 9am-5pm"), total("Tue-Sat 9-17"))
        self.assertLess(total("Tue-Sat 9-17"), total("Sun-Thu 9-17"))


if __name__ == "__main__":
    unittest.main()
