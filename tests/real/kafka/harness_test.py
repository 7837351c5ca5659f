"""The parts of the Kafka harness that need no Java: schedules, the reader of the metadata log, and the truncation of a log."""
import importlib.util
import pathlib
import struct
import sys
import tempfile
import unittest

if not importlib.util.find_spec("h5py"):
    print("skipped: no h5py")
    sys.exit(77)
sys.path[0] = str(pathlib.Path(__file__).resolve().parents[3])

from tests.real.kafka import metadata, schedule, sequences  # noqa: E402
from tests.real.kafka.cluster import LAYOUTS  # noqa: E402


class Schedules(unittest.TestCase):
    def test_a_seed_gives_the_same_faults_in_the_number_asked_for(self) -> None:
        for count in 1, 35, 100:
            self.assertEqual(schedule.draw(7, count), schedule.draw(7, count))
            self.assertEqual(sum(len(episode.faults) for episode in schedule.draw(7, count)), count)

    def test_35_faults_play_the_whole_deck(self) -> None:
        self.assertCountEqual([episode.faults[0].comment for episode in schedule.draw(7, 35)], schedule.DECK)

    def test_the_faults_of_an_episode_hit_different_nodes(self) -> None:
        for layout in LAYOUTS.values():
            for episode in schedule.draw(7, 100):
                for active in layout.controllers:
                    hit = [node for fault in episode.placed(layout, active) for node in fault.nodes(layout.nodes)]
                    self.assertEqual(len(hit), len(set(hit)))


class Logs(unittest.TestCase):
    def test_a_change_keeps_the_fields_that_it_does_not_name(self) -> None:
        log = ['7 1000 PartitionRecord {"partitionId":0,"replicas":[2,0,1],"isr":[2,0,1],"leader":2}',
               '8 2000 PartitionChangeRecord {"partitionId":0,"isr":[2],"eligibleLeaderReplicas":[1]}',
               '9 3000 PartitionChangeRecord {"partitionId":0,"directories":[]}']
        self.assertEqual(list(metadata.changes(log))[1:], [(8, 2.0, metadata.Partition(1, [2, 0, 1], 2, [2], [1]))])

    def test_a_truncated_log_ends_after_the_flushed_batches(self) -> None:
        batches = [struct.pack(">qi", offset, offset + 1) + bytes(offset + 1) for offset in range(2 * sequences.RECORDS)]
        with tempfile.TemporaryDirectory() as folder:
            segment = pathlib.Path(folder, "0.log")
            segment.write_bytes(b"".join(batches))
            sequences.truncate(segment)
            self.assertEqual(segment.read_bytes(), b"".join(batches[:sequences.RECORDS]))


if __name__ == "__main__":
    unittest.main()
