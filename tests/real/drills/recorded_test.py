"""Reads the logs of the real drills back, and prints what nines says of each."""
import json
import lzma
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[3]))
from tests.real.drills.plan import DRILLS, RECORDED  # noqa: E402


def answer_to(drill, *options):
    with tempfile.NamedTemporaryFile(suffix=".csv") as log:
        log.write(lzma.decompress((RECORDED / f"{drill.name}.csv.xz").read_bytes()))
        log.flush()
        done = subprocess.run([os.environ["NINES"], *drill.arguments(), "--observed", log.name, *options],
                              input=drill.scenario(), stdout=subprocess.PIPE, text=True)
    answer = json.loads(done.stdout)
    assert done.returncode == {"agrees": 0, "differs": 4, "undecided": 7}[answer["verdict"]]
    figures = [f"{row['figure']} {row['observed'] or 0:.1f} s ({row['low']:.1f} to {row['high']:.1f})" for row in answer["figures"]["rows"]]
    print(drill.name, *options, answer["verdict"], *figures)
    return answer


class RealDrills(unittest.TestCase):
    def test_they_agree(self):
        verdicts = [answer_to(drill)["verdict"] for drill in DRILLS if drill.times == 1]
        self.assertGreaterEqual(verdicts.count("agrees"), 10, verdicts)

    def test_a_tripled_timer_is_found_and_measured(self):
        answers = [(drill, answer_to(drill)) for drill in DRILLS if drill.times > 1]
        fits = [(drill, answer["fits"]["rows"][0]) for drill, answer in answers if answer["verdict"] == "differs"]
        self.assertGreaterEqual(len(fits), 5)
        for drill, fit in fits:
            print(drill.name, "fitted", fit["client_timer"], "s, real", drill.real_stay_s(), "s")
            self.assertAlmostEqual(fit["client_timer"] / drill.real_stay_s(), 1, delta=0.25)
            self.assertEqual(answer_to(drill, f"--set={fit['setting']}={fit['value']:g}s")["verdict"], "agrees")


if __name__ == "__main__":
    unittest.main()
