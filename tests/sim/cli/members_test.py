"""Members that come and go, as users see it: lost disks, healing, learners, a witness, scaling, and the questions of the library."""
import json
import os
import pathlib
import subprocess
import tempfile
import unittest


def scenario(profile, brokers=3, partitions=1, replication=3, script=(), length="20min", zones="a, b, c", load="{appends: 20/s}", more=""):
    incident = f"incidents:\n  it:\n    length: {length}\n    script: [{', '.join(script)}]\n" if script else ""
    return f"""apiVersion: nines/v1
kind: Scenario
metadata: {{name: s}}
topology:
  regions: [{{name: us-east-1, zones: [{zones}]}}]
  nodePools: {{nodes: {{zones: us-east-1/*, nodes: {brokers}, disk: {{size: 4Ti}}}}}}
cluster: {{profile: {profile}, brokers: {brokers}, partitions: {partitions}, replication: {replication}, load: {load}, state: 50MiB}}
{incident}{more}
"""


def fault(minute, effect, broker, lasts=""):
    return f"{{at: {minute}min, fault: {effect}, on: broker-{broker}" + (f", for: {lasts}}}" if lasts else "}")


class Members(unittest.TestCase):
    def nines(self, command, text, *options, code=0):
        with tempfile.TemporaryDirectory() as folder:
            operand = text
            if "\n" in text:
                operand = pathlib.Path(folder, "s.yaml")
                operand.write_text(text)
            done = subprocess.run([os.environ["NINES"], command, operand, "--quiet", *options], capture_output=True, text=True)
        self.assertEqual(done.returncode, code, done.stderr)
        return done.stderr if code else done.stdout

    def words(self, *arguments):
        return " ".join(self.nines(*arguments).split())

    def answer(self, *arguments):
        return json.loads(self.nines(*arguments, "--format", "json"))

    def outages_s(self, text, *options):
        return sorted(round(row["length"], 3) for row in self.answer("incident", text, *options)["outages"]["rows"])

    def longest_outage_s(self, text, *options):
        return max(self.outages_s(text, *options), default=0)

    def solved(self, text, *options, method="exact"):
        return self.answer("run", text, "--method", method, *options)["metrics"]

    def test_a_lost_majority_stays_lost_except_where_empty_brokers_vote(self):
        wiped = [fault(1, "replace", 1, "1min"), fault(1, "replace", 2, "1min")]
        for profile in ("etcd-3.6", "rabbitmq-4", "consul-1", "kafka-kraft-4", "redpanda-24"):
            with self.subTest(profile):
                self.assertEqual(self.longest_outage_s(scenario(profile, script=wiped)), 19 * 60)
        self.assertIn("without a prepared procedure (assumed)", self.words("incident", scenario("etcd-3.6", script=wiped)))
        self.assertLess(self.longest_outage_s(scenario("camunda-8.9", script=wiped)), 90)

    def test_a_prepared_recovery_is_faster_by_both_methods(self):
        text = scenario("etcd-3.6", zones="a, b", more="faults: {recreated: {scope: zone, effect: replace, rate: 1/year, duration: 5min}}")
        improvised, rare = (self.solved(text, method=method)["downtime.minutes_per_year"] for method in ("exact", "rare"))
        self.assertLess(max(improvised["low"], rare["low"]), min(improvised["high"], rare["high"]))
        prepared = self.solved(text + "operations: {lastReplica: {}, backup: {every: 1h}}")
        self.assertAlmostEqual(improvised["value"] - prepared["downtime.minutes_per_year"]["value"], 180 - 45, delta=10)
        self.assertLess(prepared["data_loss.work_per_year"]["value"], self.solved(text)["data_loss.work_per_year"]["value"] / 1000)

    def test_an_emptied_member_waits_for_whoever_replaces_it(self):
        text = scenario("etcd-3.6", script=[fault(1, "replace", 2, "10s"), fault(3, "stop", 1, "4min")], length="8min")
        self.assertGreaterEqual(self.longest_outage_s(text), 240)
        self.assertIn("Operators are assumed to remove and add it", self.words("incident", text))
        self.assertLess(self.longest_outage_s(text, "--set", "operations.memberReplacement.by=operator"), 5)
        self.assertIn("replace a member", self.words("explain", text, "--section", "people"))

    def test_a_new_replica_needs_the_retained_log(self):
        text = scenario("redpanda-24", partitions=3, load="{appends: 5/s, size: 1000KiB}", script=[fault(1, "replace", 2, "10s"), fault(30, "stop", 1)],
                        length="32min", more="operations: {memberReplacement: {by: operator}}")
        self.assertEqual(self.longest_outage_s(text, "--set", "cluster.footprint.retention=24h"), 120)
        self.assertLess(self.longest_outage_s(text, "--set", "cluster.footprint.retention=1h"), 10)

    def test_a_follower_needs_a_snapshot_after_a_long_cut(self):
        text = scenario("camunda-8.9", load="{processInstances: 5/s}", script=[fault(1, "cut", 2, "6min"), "{at: 425s, fault: stop, on: broker-1}"],
                        length="10min").replace("50MiB", "2GiB")
        self.assertGreater(self.longest_outage_s(text), 30)
        self.assertLess(self.longest_outage_s(text.replace("for: 6min", "for: 10s")), 10)

    def test_consul_removes_dead_servers_and_vault_only_if_asked(self):
        deaths = [fault(1, "stop", 4), fault(6, "stop", 3), fault(11, "stop", 2)]
        for profile in ("consul-1", "nomad"):
            self.assertLess(self.longest_outage_s(scenario(profile, 5, replication=5, script=deaths)), 40)
        vault = scenario("vault", 5, replication=5, script=deaths)
        self.assertEqual(self.longest_outage_s(vault), 9 * 60)
        self.assertLess(self.longest_outage_s(vault, "--set", "cluster.selfHealing={after: 1min}"), 40)

    def test_a_removed_server_returns_by_itself_except_in_vault(self):
        script = [fault(1, "stop", 4, "2min"), fault(8, "stop", 3), fault(8, "stop", 2)]
        healing = "--set", "cluster.selfHealing={after: 10s, minQuorum: 3}"
        for profile in ("consul-1", "nomad"):
            self.assertLess(self.longest_outage_s(scenario(profile, 5, replication=5, script=script, length="10min"), *healing), 40)
        vault = scenario("vault", 5, replication=5, script=script, length="10min").replace("state:", "unseal: auto, state:")
        self.assertEqual(self.longest_outage_s(vault, *healing), 120)
        self.assertIn("cannot rejoin until operators delete the data and add it again. This is assumed to happen 30 min after the server is back",
                      self.words("incident", vault, *healing))
        self.assertLess(self.longest_outage_s(vault, *healing, "--set", "operations.memberReplacement.by=operator"), 40)

    def test_the_solver_counts_the_wait_of_removed_servers_or_refuses(self):
        text = scenario("vault", 5, replication=5, load="none, unseal: auto, selfHealing: {after: 10s}", more="""catalogs: {faults: none}
faults:
  crash: {scope: broker, effect: stop, rate: 10/year, duration: 5min}
  zone: {scope: zone, effect: stop, rate: 10/year, duration: 30min}
  region: {scope: region, effect: stop, rate: 2/year, duration: 30min}
operations: {memberReplacement: {takes: 6h}}""")
        slow, fast = (self.solved(text, "--set", f"operations.memberReplacement.takes={takes}")["quorum_loss.per_year"] for takes in ("6h", "1min"))
        self.assertGreater(slow["low"], fast["high"])
        self.assertIn("simulation and analytical result agree", self.words("run", text, "--replications", "25", "--full"))
        for steps, reason in ("{takes: 3days}", "wait to be added back"), ("{by: nobody}", "nobody adds back"):
            self.assertIn(reason, self.nines("run", text, "--method", "exact", "--set", f"operations.memberReplacement={steps}", code=3))

    def test_cockroachdb_makes_replicas_again(self):
        text = scenario("cockroachdb", 6, 24, script=[fault(1, "stop", 0), fault(11, "stop", 1)], length="13min")
        self.assertLess(self.longest_outage_s(text), 15)
        self.assertEqual(self.longest_outage_s(text, "--set", "cluster.selfHealing=off"), 120)

    def test_a_product_without_learners_or_witnesses_says_so(self):
        text = scenario("camunda-8.9", 4)
        self.assertIn("Camunda has no brokers without a vote", self.words("run", text, "--method", "exact", "--set", "cluster.learners=1", "--no-enforce"))
        self.assertIn("Camunda has no witness", self.words("run", text, "--method", "exact", "--set", "cluster.witness=1", "--no-enforce"))

    def test_brokers_that_go_without_their_partitions_take_their_quorums(self):
        text = scenario("camunda-8.9", 6, 6, load="{processInstances: 5/s}", script=["{at: 1min, do: scale, brokers: 3}"], length="5min")
        self.assertLess(self.longest_outage_s(text), 15)
        self.assertEqual({row["voters"] for row in self.last_members(text)}, {"0 1 2"})
        self.assertEqual(self.outages_s(text.replace("brokers: 3}", "brokers: 3, movePartitions: false}")).count(240), 3)

    def test_they_return_with_their_volumes(self):
        steps = ["{at: 1min, do: scale, brokers: 3, movePartitions: false}", "{at: 2min, do: scale, brokers: 6}"]
        self.assertAlmostEqual(self.longest_outage_s(scenario("camunda-8.9", 6, 6, script=steps, length="4min")), 70, delta=10)

    def test_a_leader_that_is_moved_away_costs_an_election(self):
        text = scenario("camunda-8.9", 6, 6, 4, script=["{at: 1min, do: scale, brokers: 5}"], length="4min", load="{processInstances: 1/s}")
        for seed in "123":
            self.assertLess(self.longest_outage_s(text, "--seed", seed), 10)

    def test_no_replica_is_made_on_a_broker_that_is_not_there(self):
        deaths = [fault(4, "stop", 0), fault(12, "stop", 1)]
        for brokers, step in ((3, "{at: 13min, do: scale, brokers: 6}"), (6, "{at: 1s, do: scale, brokers: 3}")):
            self.assertEqual(self.longest_outage_s(scenario("cockroachdb", brokers, 2, script=[*deaths, step], length="14min")), 120)

    def test_a_script_replaces_a_member_sooner_than_people_would(self):
        steps = [f"{{at: {minute}min, do: {step}, on: broker-2}}" for minute, step in ((2, "remove"), (3, "add-learner"), (4, "promote"))]
        text = scenario("etcd-3.6", script=[fault(1, "replace", 2, "10s"), *steps, fault(5, "stop", 1)], length="6min")
        self.assertLess(self.longest_outage_s(text), 5)

    def test_the_answer_says_what_is_lost_and_who_stays_out(self):
        wiped = [fault(1, "replace", broker, "10s") for broker in range(3)]
        self.assertIn("all data, because the cluster restarts empty", self.words("incident", scenario("etcd-3.6", script=wiped, length="3min")))
        text = scenario("camunda-8.9", script=wiped[:1], length="3min", more="operations: {memberReplacement: {by: nobody}}")
        self.assertIn("has lost its disks is not replaced", self.words("incident", text))

    def test_a_promoted_learner_has_to_be_unsealed_too(self):
        text = scenario("vault", 4, script=[fault(1, "stop", 0), fault(9, "stop", 1), fault(10, "stop", 3, "10s")], load="{appends: 1/s}")
        settings = ("start.unseal=5min", "start.callOut=0s", "learners=1", "promotion=redundancy-zones")
        self.assertAlmostEqual(self.longest_outage_s(text, *(f"--set=cluster.{setting}" for setting in settings)), 320, delta=15)

    def last_members(self, text):
        return {row["partition"]: row for row in self.answer("incident", text)["members"]["rows"]}.values()

    def test_a_zone_that_fails_while_zeebe_grows_stops_the_moving_partition(self):
        lengths = self.outages_s("camunda-grows", "--rate", "5/s")
        self.assertGreater(lengths[-1], 300)
        self.assertLess(lengths[-2], 15)
        self.assertLess(self.longest_outage_s("camunda-grows", "--incident", "undisturbed", "--rate", "5/s"), 15)

    def test_learners_and_a_witness_keep_the_quorum(self):
        self.assertLess(self.longest_outage_s("consul-redundancy-zones"), 40)
        self.assertEqual(self.longest_outage_s("consul-redundancy-zones", "--set", "cluster.promotion=never"), 240)
        self.assertGreater(self.longest_outage_s("nuraft-two-sites"), 240)
        self.assertLess(self.longest_outage_s("nuraft-two-sites-witness"), 10)


if __name__ == "__main__":
    unittest.main()
