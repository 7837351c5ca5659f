"""The harness draws, counts and judges correctly. This needs no server and no `nines`."""
import importlib.util
import pathlib
import random
import sys
import unittest

if not all(map(importlib.util.find_spec, ["h5py", "yaml"])):
    print("skipped: it needs h5py and yaml")
    sys.exit(77)
else:
    sys.path[0] = str(pathlib.Path(__file__).resolve().parents[4])
    from tests.real.clients.libraries.compare import Outcome, passes, table
    from tests.real.clients.libraries.fleet import Report, wait_of
    from tests.real.clients.libraries.predict import Figure, chance_of_loss
    from tests.real.clients.libraries.trial import LIMIT_S, Trial, draw_trials


class Harness(unittest.TestCase):
    def test_each_draw_has_every_library_with_every_fault_and_a_proxy(self) -> None:
        for trials in map(draw_trials, range(100)):
            self.assertEqual(len(trials), 30)
            self.assertEqual(len({(trial.library, trial.fault) for trial in trials}), 15)
            self.assertIn("proxy", [trial.via for trial in trials])

    def test_the_range_holds_95_of_100_sampled_trials(self) -> None:
        # The bounds are over five standard errors away.
        half = chance_of_loss([min(1, (200 - second) / 100) / 3 for second in range(200)], 30)
        chance = random.Random(1)
        losses = [sum(chance.uniform(100, 200) for _ in range(10)) / 30 for _ in range(4000)]
        self.assertAlmostEqual(sum(abs(loss - 50) <= half for loss in losses) / 4000, 0.95, delta=0.02)

    def test_a_worker_that_never_returns_waits_until_the_limit(self) -> None:
        self.assertEqual(wait_of([Report(96, 96, False)], 100, 1000), LIMIT_S)

    def test_waiting_workers_make_a_miss_and_four_misses_fail(self) -> None:
        outcome = Outcome(Trial("7", "camunda-java-rest", "dead", {}), {"loss": 1, "wait": 30, "recovery": 9},
                          {"loss": Figure(1), "wait": Figure(20)})
        self.assertIn("Trial 7 (camunda-java-rest, dead) misses its wait", table([outcome]))
        self.assertTrue(passes([outcome] * 3))
        self.assertFalse(passes([outcome] * 4))

    def test_no_proposal_may_miss(self) -> None:
        trial = Trial("P1", "nats-go", "dead", {}, proposed=True)
        self.assertTrue(passes([Outcome(trial, {"recovery": 74}, {"recovery": Figure(60)})]))
        self.assertFalse(passes([Outcome(trial, {"recovery": 76}, {"recovery": Figure(60)})]))


if __name__ == "__main__":
    unittest.main()
