"""Laws of the short names of --set, over every scenario of the library that has one cluster."""

import json
import os
import subprocess
import unittest

NINES = os.environ["NINES"]
SHAPES = (
    "members=5", "brokers=9", "brokers=1", "replicas=1", "replicas=5", "partitions=6", "zones=1", "zones=2", "zones=3", "regions=1", "regions=2", "regions=3",
    "election-timeout=5s", "rtt=20ms",
)
# What a short name may answer instead of a design.
REFUSALS = ("has only one zone", "would be left without nodes", "there is no element named", "has only 3 zones")


def nines(*words: str) -> subprocess.CompletedProcess:
    return subprocess.run([NINES, *words], capture_output=True, text=True, check=False)


def with_settings(*settings: str) -> list:
    return [word for setting in settings for word in ("--set", setting)]


def values(name: str, *settings: str) -> dict:
    done = nines("validate", name, "--explain", "--format", "json", *with_settings(*settings))
    assert done.returncode == 0, done.stderr
    return {row["path"]: row["value"] for row in json.loads(done.stdout)}


def counts(name: str, *settings: str) -> tuple:
    """Brokers, replicas, and the nodes of all pools."""
    found = values(name, *settings)
    nodes = sum(int(value) for path, value in found.items() if path.startswith("topology.nodePools.") and path.endswith(".nodes"))
    return int(found["cluster.brokers"]), int(found["cluster.replication"]), nodes


class ShortNames(unittest.TestCase):
    def test_each_gives_a_design_with_a_machine_for_each_broker_or_says_why_not(self) -> None:
        names = [row["name"] for row in json.loads(nines("list", "scenarios", "--format", "json").stdout)]
        names = [name for name in names if "cluster.brokers" in values(name)]
        self.assertGreater(len(names), 40)
        for shape in SHAPES:
            done = nines("validate", *names, "--format", "json", "--set", shape)
            with self.subTest(shape):
                self.assertEqual(len(json.loads(done.stdout)), len(names))
                for unwanted in ("one node failure can stop several", "some zones stay empty", "has a replica, but here only"):
                    self.assertNotIn(unwanted, done.stderr)
                errors = [line for line in done.stderr.splitlines() if "error:" in line]
                self.assertEqual([line for line in errors if not any(refusal in line for refusal in REFUSALS)], [])
                self.assertGreater(sum(row["verdict"] != "invalid" for row in json.loads(done.stdout)), 0.8 * len(names))

    def test_their_order_does_not_matter(self) -> None:
        for name in ("etcd-three-zones", "camunda-eks", "camunda-two-regions-storage"):
            for settings in (("members=6", "replicas=3", "zones=2"), ("regions=3", "zones=1", "rtt=80ms", "replicas=5"), ("regions=1", "brokers=5")):
                with self.subTest(name=name, settings=settings):
                    self.assertEqual(values(name, *settings), values(name, *reversed(settings)))
        self.assertEqual(values("etcd-three-zones", "regions=3", "region=frankfurt"), values("etcd-three-zones", "region=eu-central-1", "regions=3"))

    def test_the_value_that_a_scenario_has_changes_nothing(self) -> None:
        self.assertEqual(values("camunda-eks"), values("camunda-eks", "brokers=3", "replicas=3", "partitions=3", "zones=3", "regions=1"))
        self.assertEqual(values("camunda-three-regions-2-2-1"), values("camunda-three-regions-2-2-1", "brokers=5", "regions=3"))

    def test_they_move_what_belongs_together(self) -> None:
        for name, settings, expected in (
            ("etcd-three-zones", ["members=5"], (5, 5, 5)),
            ("etcd-three-zones", ["replicas=1"], (1, 1, 1)),
            ("etcd-three-zones", ["regions=5"], (5, 5, 5)),
            ("consul-redundancy-zones", ["replicas=5"], (8, 5, 8)),
            ("camunda-three-zones", ["brokers=6"], (6, 3, 6)),
            ("camunda-three-zones", ["brokers=1"], (1, 1, 1)),
            ("camunda-three-zones", ["replicas=5"], (5, 5, 5)),
            ("camunda-three-zones", ["regions=2"], (4, 4, 4)),
            ("camunda-five-brokers", ["regions=3"], (6, 3, 6)),
            ("camunda-single-node", ["regions=3"], (3, 3, 3)),
            ("camunda-two-regions-storage", ["regions=1"], (6, 3, 6)),
            ("camunda-two-regions-storage", ["zones=2", "regions=3"], (6, 3, 6)),
            ("etcd-three-zones", ["zones=3", "regions=3"], (9, 9, 9)),
            ("camunda-eks", ["brokers=6"], (6, 3, 9)),
        ):
            with self.subTest(name=name, settings=settings):
                self.assertEqual(counts(name, *settings), expected)

    def test_the_path_of_a_key_wins_over_what_is_moved_along(self) -> None:
        settings = ("members=5", "topology.nodePools.members.nodes=7")
        self.assertEqual(counts("etcd-three-zones", *settings), (5, 5, 7))
        self.assertEqual(counts("etcd-three-zones", *reversed(settings)), (5, 5, 7))
        self.assertEqual(counts("camunda-three-zones", "zones=3", "cluster.replication=3", "replicas=1")[1], 1)

    def test_a_short_election_timeout_shortens_the_heartbeat(self) -> None:
        self.assertEqual(values("etcd-three-zones", "election-timeout=300ms")["cluster.raft.heartbeat"], "60ms")
        self.assertEqual(values("camunda-three-zones", "election-timeout=500ms")["cluster.raft.heartbeat"], "100ms")
        self.assertEqual(values("etcd-three-zones", "election-timeout=2s")["cluster.raft.heartbeat"], "100ms")

    def test_further_regions_keep_the_data_where_it_must_stay(self) -> None:
        places = " ".join(values("camunda-three-zones", "region=frankfurt", "operations.dataIn=eu", "regions=3"))
        self.assertIn("eu-west-3", places)
        self.assertNotIn("eu-central-2", places)  # Zurich is the nearest.
        done = nines("validate", "camunda-three-zones", *with_settings("region=frankfurt", "operations.dataIn=germany", "regions=3"))
        self.assertIn("you asked for 3 regions", done.stderr)


if __name__ == "__main__":
    unittest.main()
