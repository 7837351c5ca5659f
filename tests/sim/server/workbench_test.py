"""`nines serve` explains a design, proposes changes, undoes them, and films a fault until the recovery."""
import json
import re
import subprocess
import unittest

from served import NINES, Server

CAMUNDA, TWO_REGIONS, ETCD, KAFKA = "camunda-three-zones", "camunda-two-regions-failover", "etcd-three-zones", "kafka-three-zones"


def changes_of(written):
    return [dict(zip(("field", "value"), one.split("=", 1))) for one in written.split()]


def value_of(design, name):
    return next(one["value"] for one in design["values"] if one["name"] == name)


def run_of(design):
    return json.loads(design["report"])["answers"][0]["run"]


class Workbench(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.server = Server()
        cls.addClassCleanup(cls.server.stop)
        cls.first = cls.server.ask("design", library=CAMUNDA)

    def design(self, changes="", library=CAMUNDA):
        return self.server.ask("design", library=library, changes=changes_of(changes))

    def test_the_proposals_are_those_of_explain_and_gain_what_they_promise(self):
        printed = subprocess.run([NINES, "explain", CAMUNDA, "--format", "json"], capture_output=True, text=True, check=True).stdout
        rows = json.loads(printed)["improvements"]["rows"]
        steps = self.server.ask("explain", text=self.first["text"])["steps"]
        self.assertEqual([step["what"] for step in steps], [row["what"] for row in rows])
        self.assertGreater(len(steps), 1)
        before = run_of(self.first)["metrics"]
        for step, row in zip(steps, rows):
            after = run_of(self.server.ask("design", library=CAMUNDA, changes=[step["change"]]))["metrics"]
            down, cost = (after[name]["value"] - before[name]["value"] for name in ("downtime.minutes_per_year", "cost.month"))
            self.assertAlmostEqual(-down, row["minutes_per_year"], delta=1)
            self.assertAlmostEqual(cost, row["per_month"], delta=0.01)

    def test_kafka_has_fields_of_its_own_and_can_become_another_product(self):
        risky = self.design("min.insync.replicas=1 acks=1", KAFKA)
        self.assertRegex(risky["text"], r"(?s)minReplicas: 1.*acks: leader")
        self.assertEqual([value_of(risky, name) for name in ("min.insync.replicas", "acks")], ["1", "1"])
        other = self.design("product=redpanda-24", KAFKA)
        self.assertEqual(value_of(other, "load"), "2MiB/s")
        self.assertNotIn("acks", [one["name"] for one in other["values"]])

    def test_the_first_proposal_meets_a_missed_target(self):
        missing = self.design("zones=1 target=99.985%")
        self.assertEqual(run_of(missing)["design_verdict"]["kind"], "missed")
        remedy = self.server.ask("explain", text=missing["text"])["steps"][0]
        cured = self.server.ask("design", text=missing["text"], changes=[remedy["change"]])
        self.assertEqual(run_of(cured)["design_verdict"]["kind"], "met")

    def test_the_target_leaves_other_requirements(self):
        text = self.first["text"] + "  - cost.month <= 900 USD\n"
        without = self.server.ask("design", text=text, changes=changes_of("target=none"))["text"]
        self.assertEqual(("uptime.all" in without, "cost.month <= 900 USD" in without), (False, True))

    def test_a_recovery_plan_brings_its_backups(self):
        self.assertEqual(value_of(self.design("recovery=cold"), "backups"), "24h")
        self.assertEqual(self.design("recovery=cold recovery=none")["id"], self.first["id"])

    def test_a_setting_from_a_link_opens_no_file(self):
        errors = self.server.refusal("design", library=CAMUNDA, changes=changes_of("set=catalogs.faults=own-faults.yaml"))
        self.assertIn("cannot open files", errors[0]["what"])

    def test_a_link_that_is_cut_off_is_refused(self):
        self.assertTrue(self.server.refusal("design", library=CAMUNDA, changes=changes_of("set=operations.bac")))

    def test_the_proposals_for_the_worst_cluster_come_first(self):
        steps = self.server.ask("explain", text=self.design(library="camunda-management-three")["text"])["steps"]
        self.assertRegex(steps[0]["what"], "^for tests, ")

    def test_a_simulated_design_has_causes_a_bill_and_proposals(self):
        kafka = self.design("set=simulation.replications=20", KAFKA)
        self.assertEqual((kafka["command"], value_of(kafka, "load")), ("nines run design.yaml --method simulate", "2MiB/s"))
        self.assertTrue(json.loads(kafka["report"])["answers"][0]["bill"]["items"]["rows"])
        self.assertTrue(any(name.startswith("downtime.share.") for name in run_of(kafka)["metrics"]))
        self.assertTrue(self.server.ask("explain", text=kafka["text"])["steps"])

    def test_brokers_without_a_replica_are_named(self):
        note = "7 of the 12 brokers hold no replica. 12 partitions would use them all."
        self.assertEqual(self.design("brokers=12")["idle"], {"note": note, "partitions": 12})
        self.assertIsNone(self.first["idle"])

    def test_learners_are_not_idle(self):
        self.assertIsNone(self.design("set=simulation.replications=2", "consul-redundancy-zones")["idle"])

    def test_one_region_again_is_the_design_that_one_started_from(self):
        back = self.design("regions=2 region2=us-west-2 product=camunda-8.10 regions=3 regions=1")
        self.assertEqual(back["changes"], changes_of("product=camunda-8.10"))
        self.assertEqual(back["title"], self.first["title"].replace("8.9", "8.10"))

    def test_each_region_can_be_chosen(self):
        three = self.design("regions=2 region2=us-west-2 regions=3 region3=eu-west-1", ETCD)
        self.assertEqual([value_of(three, name) for name in ("region", "region2", "region3")], ["us-east-1", "us-west-2", "eu-west-1"])
        errors = self.server.refusal("design", library=TWO_REGIONS, changes=changes_of("region2=eu-west-2"))
        self.assertIn("already has the region", errors[0]["what"])

    def test_a_change_that_a_later_one_needs_is_not_replaced(self):
        design = self.design("regions=2 set=topology.regions.us-east-2.zones=[a,b,c] regions=3", ETCD)
        self.assertEqual([one["value"] for one in design["changes"] if one["field"] == "regions"], ["2", "3"])

    def test_only_comparable_designs_compete(self):
        others = [self.design(one) for one in ("load=50/s", "tasks=2", "product=etcd-3.6", "target=99.9%", "product=camunda-8.8")]
        answer = self.server.ask("compare", points=[one["point"] for one in (self.first, *others)], shown=5, pinned=0)
        self.assertEqual(answer["apart"], ["", "another load", "another load", "another product", "another target", ""])
        self.assertEqual((answer["designs"]["dimensions"][0]["labels"], answer["designs"]["chosen"]), ([CAMUNDA, "camunda-8.8"], 1))

    def test_the_film_covers_a_failover(self):
        film = self.server.ask("film", text=self.design("load=5/s", TWO_REGIONS)["text"], fault="eu-west-2")
        self.assertGreater(int(re.search(r"--for (\d+)s", film["command"])[1]), 15 * 60)
        self.assertRegex(film["story"][1], "15 min.*operators fail over")
        self.assertNotIn("does not recover", film["story"][-1])

    def test_the_film_goes_on_after_a_fault_until_a_slow_start_has_ended(self):
        film = self.server.ask("film", text=self.design("load=5/s", "camunda-large-state-upgrade")["text"], fault="us-east-1", seconds=60)
        self.assertGreater(int(re.search(r"--length (\d+)s", film["command"])[1]), 180, film["story"])

    def test_the_film_names_the_cause(self):
        for fault, cause in (("cluster/0", "elect a new leader"), ("brokers-0", "elect a new leader"), ("us-east-1", "too few replicas.*does not recover")):
            self.assertRegex(" ".join(self.server.ask("film", text=self.first["text"], fault=fault)["story"]), "Cause: .*" + cause)

    def test_a_place_that_is_not_the_worst_is_filmed_to_its_recovery(self):
        text = self.design("brokers=4 load=20/s")["text"]  # Zone a has two replicas of a partition.
        stories = [self.server.ask("film", text=text, fault="us-east-1/" + zone)["story"][-1] for zone in "ab"]
        self.assertEqual(["does not recover" in one for one in stories], [True, False], stories)

    def test_an_incident_of_the_scenario_is_played_from_its_first_fault(self):
        design = self.design(library="camunda-march-2026")
        film = self.server.ask("film", text=design["text"], fault=design["breakables"][0]["on"], seconds=10)
        self.assertEqual((film["command"], film["fault_s"]), ("nines incident design.yaml --incident two-zones-lost -o film.html", 3600))

    def test_an_error_names_the_field_that_is_wrong(self):
        errors = self.server.refusal("design", library=CAMUNDA, changes=changes_of("load=plenty brokers=4"))
        self.assertEqual({error["source"] for error in errors}, {"load"})

    def test_the_values_of_an_unknown_chart_are_refused_with_what_would_work(self):
        self.assertIn("neither a scenario", self.server.refusal("design", text="replicaCount: 5\n")[0]["what"])

    def test_every_scenario_of_the_library_has_a_title(self):
        start = self.server.ask("start")
        self.assertEqual(start["example"], CAMUNDA)
        self.assertEqual([one["name"] for one in start["library"] if one["title"] == one["name"]], [], "add them to sim/server/examples.cpp")
        self.assertEqual(len({one["title"] for one in start["library"]}), len(start["library"]))


if __name__ == "__main__":
    unittest.main()
