"""Measures how much three brokers replicate over a distance, and writes distance.csv."""
import argparse
import contextlib
import pathlib
import subprocess
import time

from tests.real.harness import network
from tests.real.harness.cluster import wait_for
from tests.real.harness.record import header
from tests.real.kafka.cluster import BROKER_PORT, HERE, URGENT, Kafka, Layout, add_options, prepare

LAYOUT = Layout([0, 1, 2], [0])
PARTITIONS = 6
ROUND_TRIPS_MS = [30, 60]
BUFFERS = [(65536, 102400), (196608, 196608), (524288, 524288)]  # To receive and to send. Defaults first.
LIMIT_S = 900


class DistantKafka(Kafka):
    buffers = BUFFERS[0]

    def settings(self, node: int) -> dict[str, object]:
        # Followers are always behind, and must stay in sync all the same.
        return {**super().settings(node), "replica.lag.time.max.ms": 1000 * LIMIT_S,
                "replica.socket.receive.buffer.bytes": self.buffers[0],
                "socket.send.buffer.bytes": self.buffers[1]}


def replicated_per_s(cluster: Kafka) -> float:
    cluster.boot()
    cluster.ask("create", PARTITIONS, "drawn")
    wait_for("the topic", cluster.healthy)
    flood = [*cluster.launcher(), *cluster.java(), str(HERE / "Flood.java"), f"{network.address(0)}:{BROKER_PORT}"]
    return float(subprocess.check_output(flood, cwd=cluster.folder, stderr=subprocess.DEVNULL).split()[-1])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    add_options(parser)
    parser.add_argument("--links", required=True, help="the program of tests/real/harness/links_main.cpp")
    arguments = parser.parse_args()
    prepare(parser, arguments, LIMIT_S)
    began = time.time()
    rows = ["round_trip_ms,receive_bytes,send_bytes,bytes_per_s\n"]
    with contextlib.closing(network.Network(LAYOUT.nodes, arguments.links)) as hosts:
        for buffers, round_trip_ms in [(one, ms) for one in BUFFERS for ms in ROUND_TRIPS_MS]:
            hosts.set_round_trip(round_trip_ms)
            with contextlib.closing(DistantKafka(LAYOUT, arguments.jars, URGENT, hosts)) as cluster:
                cluster.buffers = buffers
                rows.append(f"{round_trip_ms},{buffers[0]},{buffers[1]},{replicated_per_s(cluster):.0f}\n")
                version = cluster.version()
            print(rows[-1], end="", flush=True)
    pathlib.Path(arguments.out, "distance.csv").write_text(header(version, began) + "".join(rows))


if __name__ == "__main__":
    main()
