"""With a cost of downtime, every command recommends by one yearly total, and the paper answers a manager's questions."""
import json
import os
import pathlib
import re
import shlex
import subprocess
import tempfile
import unittest

SCENARIO = """apiVersion: nines/v1
kind: Scenario
metadata: {{name: {name}}}
catalogs: {{prices: aws, faults: cloud-vm}}
topology:
  regions: [{{name: eu-central-1, zones: [{zones}]}}]
  nodePools: {{members: {{zones: eu-central-1/*, nodes: {size}, type: m6i.large, disk: {{type: gp3, size: 32Gi}}}}}}
cluster: {{profile: etcd-3.6, brokers: {size}, replication: {size}, load: {{appends: 10/s, size: 1KiB}}}}
operations: {{platform: vm, coverage: 8x5, backup: {{every: 24h}}, downtimeCost: 4000 EUR/h}}
"""
COMPARE = "compare one.yaml three.yaml --method exact"


def amount(pattern, text):
    return float(re.search(pattern.replace("#", "([0-9,.]+)"), text).group(1).replace(",", ""))


class BusinessCase(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        for name, zones, size in (("one", "a", 1), ("three", "a, b, c", 3)):
            (self.folder / f"{name}.yaml").write_text(SCENARIO.format(name=name, zones=zones, size=size))

    def nines(self, call, code=0):
        done = subprocess.run([os.environ["NINES"], *shlex.split(call)], cwd=self.folder, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, code, call + done.stdout + done.stderr)
        return json.loads(done.stdout) if "--format json" in call else " ".join((done.stdout + done.stderr).split())

    def metrics(self, call):
        return self.nines(f"run {call} --format json")["metrics"]

    def test_the_total_is_the_bill_and_the_failed_requests_by_either_method(self):
        for method in ("--method exact", "--replications 10"):
            metrics = self.metrics(f"one.yaml {method} --currency EUR")
            total, failed = metrics["cost.total_year"], 1 - metrics["requests.succeeded"]["value"]
            self.assertEqual(total["unit"], "EUR/year")
            self.assertAlmostEqual(total["value"], 12 * metrics["cost.month"]["value"] + 4000 * 8766 * failed, delta=0.01)
            self.assertTrue(total["band_low"] < total["value"] < total["band_high"], total)
        self.assertIn("an hour, around the clock", self.nines("run one.yaml --method exact --set 'expect=cost.total_year <= 9000 USD/year'", 4))

    def test_hours_and_window_change_only_the_yearly_costs(self):
        call = "one.yaml --method exact"
        before = self.metrics(call)
        for setting in ("operations.businessHours=12x5", "operations.maintenanceWindow=true"):
            call += " --set " + setting
            after = self.metrics(call)
            self.assertEqual({name for name in after if after[name] != before[name]}, {"cost.failures_year", "cost.total_year"})
            self.assertLess(after["cost.total_year"]["value"], before["cost.total_year"]["value"])
            before = after

    def test_the_choice_flips_where_the_answer_says(self):
        even = amount("less than # EUR, the total is lowest with one", self.nines(COMPARE + " --currency EUR"))
        for factor, winner in ((0.9, "Lowest yearly total: one"), (1.1, "Recommended: three")):
            self.assertIn(f"{winner}, for", self.nines(f"{COMPARE} --set 'operations.downtimeCost={factor * even:.0f} EUR/h'"))

    def test_of_totals_that_tie_the_safer_design_is_advised(self):
        call = "advise one.yaml --machine m6i.large --only regions=1 --downtime-cost "
        even = amount("more than # USD", self.nines(call + "1USD"))
        self.assertIn("but that option is less safe", self.nines(f"{call}{0.99 * even:.0f}USD"))

    def test_a_comparison_has_one_currency_and_one_price_of_downtime(self):
        text = (self.folder / "three.yaml").read_text()
        (self.folder / "three.yaml").write_text(text + "costs: {currency: CHF}\n")
        said = self.nines(COMPARE)
        self.assertRegex(said, r"Recommended: three,.*Prices in CHF are converted")
        self.assertNotRegex(said, r"\d CHF")
        (self.folder / "three.yaml").write_text(text.replace("4000", "400"))
        self.nines("run three.yaml --method exact -o three.json")
        for other in ("three.yaml", "three.json"):
            said = self.nines(f"compare one.yaml {other} --method exact")
            self.assertIn("assume different costs of downtime", said)
            self.assertNotIn("Recommended", said)

    def test_a_batch_shows_the_totals(self):
        total = self.metrics("one.yaml --method exact")["cost.total_year"]["value"]
        self.assertIn(f"{total:,.0f} USD", self.nines("run one.yaml three.yaml --method exact --full"))

    def test_fewer_zones_than_the_scenario_has_are_ruled_out_whatever_their_total(self):
        totals = self.nines("advise three.yaml --machine m6i.large --downtime-cost 1EUR --format json")["totals"]["rows"]
        self.assertEqual({row["option"]: row["fits"] for row in totals if row["total"] < totals[0]["total"]}, {"One machine": "no"})

    def test_larger_disks_are_advised_from_their_break_even_on(self):
        call = "advise --region frankfurt --machine m7i.xlarge --only regions=1 --only brokers=3 --only partitions=3 --downtime-cost "
        even = amount(r"with disks of \d+ GiB\..*less than # USD, the total is lowest with the option “Disks of", self.nines(call + "100000"))
        self.assertRegex(self.nines(f"{call}{0.9 * even:.0f}"), r"own m7i.xlarge machine\. .*more than .* with the option “Disks of")

    def test_a_sweep_recommends_the_lowest_total_and_writes_that_design(self):
        said = self.nines("sweep three.yaml --vary members=1,3 --set 'expect=uptime.all >= 99%' --write best.yaml")
        self.assertRegex(said, "Recommended: 3 members, .* the lowest yearly total.* less than .* lowest with members 1")
        self.assertRegex((self.folder / "best.yaml").read_text(), "brokers: 3")

    def test_an_advice_agrees_with_compare_and_its_paper_answers_first(self):
        self.assertIn("Run 3 members in 3 zones", self.nines("advise one.yaml --machine m6i.large -o advice.md"))
        self.nines(COMPARE + " -o compared.md")
        on_call = [self.metrics(f"three.yaml --method exact --set operations.coverage={hours}")["cost.total_year"]["value"] for hours in ("8x5", "24x7")]
        for name in ("advice.md", "compared.md"):
            first_page, later_pages = (self.folder / name).read_text().replace("\\", "").split("## The installation")
            for words in ("excluding the cost of downtime", "Break-even", "| Zone fails |", "You can promise", "8x5"):
                self.assertIn(words, first_page, name)
            self.assertIn("on call around the clock", later_pages, name)
            self.assertNotIn("draws", first_page)
            self.assertAlmostEqual(amount("expected failed requests, the total is # USD", first_page) / on_call[0], 1, delta=0.01)
            self.assertAlmostEqual(amount("worth # USD", later_pages) / (on_call[0] - on_call[1]), 1, delta=0.05)

    def test_an_advice_names_the_keep_alive_that_its_zones_need(self):
        said = self.nines("advise --region frankfurt --profile nats-2.14 --machine m6i.xlarge -o paper.md")
        self.assertIn("set PingInterval to 20 s in nats.go", said)
        self.assertRegex((self.folder / "paper.md").read_text(), r"(?s)### Requirements.*Zones.*at least 3.*## All figures")
        self.assertIn("Not met: loss.zone.seconds", self.nines("run advice.yaml --method exact --set cluster.client.keepAlive=5min", 4))

    def test_wrong_terms_are_refused(self):
        self.assertIn("--downtime-cost", self.nines("advise --region frankfurt --business-hours 8x5", 2))
        self.assertIn("an hourly amount", self.nines("advise --region frankfurt --downtime-cost 4000EUR/month", 2))
        self.assertIn("Mon-Fri 8-18", self.nines("run one.yaml --set operations.businessHours=nights", 3))
        self.assertIn("no exchange rate for XYZ", self.nines("validate one.yaml --set 'operations.downtimeCost=1 XYZ/h'"))


if __name__ == "__main__":
    unittest.main()
