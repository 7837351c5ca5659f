"""With acks=1, an orderly transfer of leadership loses as many records as the model assumes. README.md quotes this."""
import csv
import pathlib
import unittest

RECORDED = pathlib.Path(__file__).resolve().parent / "recorded"
WRITES_PER_S = 5
ASSUMED_S = 0.015  # InSyncRules::late_notice
NEAR_S = 2


def rows(path):
    return list(csv.DictReader(line for line in path.read_text().splitlines() if not line.startswith("#")))


def losses_of_transfers(folder):
    """The records that each transfer lost, if no broker was down or only one was stopping in order."""
    faults, lost = rows(folder / "faults.csv"), rows(folder / "lost.csv")
    leaders = {}
    for change in rows(folder / "partitions.csv"):
        at, partition, leader = float(change["at_s"]), change["partition"], change["leader"]
        before, leaders[partition] = leaders.get(partition, ""), leader
        effects = [one["effect"] for one in faults if -1 <= at - float(one["at_s"]) <= float(one["duration_s"]) + 1]
        if before != leader and not {before, leader} & {"", "-1"} and effects in ([], ["planned-stop"]):
            yield sum(one["partition"] == partition and abs(float(one["acknowledged_s"]) - at) < NEAR_S
                      for one in lost if one["probe"] == "acks=1")


class Transfers(unittest.TestCase):
    def test_the_mean_loss_is_as_assumed(self):
        every = [count for file in sorted(RECORDED.glob("*/lost.csv")) for count in losses_of_transfers(file.parent)]
        # A successor that lacks all the records of that time had been behind, which the model counts separately.
        usual = [count for count in every if count < NEAR_S * WRITES_PER_S]
        mean_s = sum(usual) / len(usual) / WRITES_PER_S
        print(f"{len(usual)} of {len(every)} transfers lost the records of {1000 * mean_s:.0f} ms on average")
        self.assertGreater(len(usual), 0.99 * len(every))
        self.assertAlmostEqual(mean_s, ASSUMED_S, delta=0.002)


if __name__ == "__main__":
    unittest.main()
