"""Which metrics a result has follows from its scenario and its method, never from what a run happens to see."""
import json
import os
import subprocess
import unittest


def metrics(call):
    done = subprocess.run([os.environ["NINES"], "run", *call.split(), "--format", "json", "--quiet"], stdout=subprocess.PIPE)
    return json.loads(done.stdout)["metrics"]


class MetricNames(unittest.TestCase):
    def same_names(self, scenario, *variants):
        first, *others = [set(metrics(f"{scenario} {variant}")) for variant in variants]
        for variant, names in zip(variants[1:], others):
            self.assertEqual(names, first, f"{scenario} {variant}")

    def test_a_few_hours_have_the_names_of_many_years(self):
        production = "camunda-two-regions-failover --set operations.backup.every=1h --set cluster.components.connectors=on"
        for scenario in ("camunda-three-zones", "etcd-three-zones", "nats-three-zones", production):
            self.same_names(scenario, "--years 0.001 --replications 1", *(f"--years 1 --replications {n * n} --seed {n}" for n in (1, 2, 4)))

    def test_a_cause_that_the_solver_did_not_sample_has_a_bound(self):
        self.same_names("camunda-three-zones --method exact", "--seed 1", "--seed 2", "--seed 3")
        unseen = [one for name, one in metrics("camunda-three-zones --method exact --seed 2").items() if ".share." in name and one["value"] == 0]
        self.assertTrue(unseen)
        for share in unseen:
            self.assertEqual(share["low"], 0)
            self.assertTrue(0 < share["high"] < 0.05, share)


if __name__ == "__main__":
    unittest.main()
