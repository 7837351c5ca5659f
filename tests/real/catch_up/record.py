"""Kills a follower of a real NATS stream under load, starts it later, and measures how long it needs to catch up. It needs root. See README.md."""
import argparse
import concurrent.futures
import contextlib
import dataclasses
import fcntl
import os
import pathlib
import random
import shutil
import socket
import subprocess
import sys
import threading
import time
from collections.abc import Iterator

from tests.real.catch_up.recording import COLUMNS, LONG_S, Absence
from tests.real.harness import network
from tests.real.harness.cluster import wait_for
from tests.real.harness.nats import CONNECT, Nats
from tests.real.harness.record import PRIORITY, header
from tests.real.members.recording import as_csv
from tests.real.members.servers import call

LIMIT_S = 1800  # For one cluster.
POLL_S = 0.05
MONITOR = 8222


@dataclasses.dataclass(frozen=True)
class Plan:
    use: str
    stream_mb: int  # At the beginning. The stream has no limit, so it grows.
    message_bytes: int
    messages_per_s: int
    absences_s: tuple[int, ...] = (10,) * 9 + (300,)


CLUSTERS = [Plan("fit", 20, 1024, 100), Plan("fit", 500, 1024, 1000), Plan("fit", 20, 256, 2000), Plan("fit", 500, 4096, 300),
            Plan("check", 20, 512, 1000), Plan("check", 500, 1024, 500), Plan("check", 20, 8192, 150), Plan("check", 500, 2048, 50)]


class MonitoredNats(Nats):
    def settings(self, node: int) -> dict[str, object]:
        return {**super().settings(node), "http": f"{network.address(node)}:{MONITOR}"}

    def stored(self, node: int) -> tuple[int, int]:
        """The messages and bytes in this server's own copy of the stream. Both are 0 until it answers."""
        answer = call(network.address(node), MONITOR, "GET", "/jsz")[0] or {}
        return answer.get("messages", 0), answer.get("bytes", 0)

    def acknowledges(self, node: int) -> bool:
        with socket.create_connection((network.address(node), 4222), timeout=5) as connection, connection.makefile("rb") as lines:
            connection.sendall(CONNECT + b"SUB reply 1\r\nPUB g0 reply 1\r\nx\r\n")
            with contextlib.suppress(TimeoutError):
                return b'"error"' not in next(next(lines) for line in lines if line.startswith(b"MSG"))
        return False


class Publisher:
    """Sends messages without waiting for acknowledgements."""

    def __init__(self, node: int, message_bytes: int) -> None:
        self.connection = socket.create_connection((network.address(node), 4222))
        self.connection.sendall(CONNECT)
        self.message = b"PUB g0 %d\r\n%s\r\n" % (message_bytes, os.urandom(message_bytes))

    def send(self, messages: int) -> None:
        self.connection.sendall(self.message * messages + b"PONG\r\n")  # This answers the server's pings without reading them.

    def keep_sending(self, per_s: int) -> None:
        began, sent = time.monotonic(), 0
        with contextlib.suppress(OSError):  # The cluster is closed.
            while True:
                due = int((time.monotonic() - began) * per_s)
                self.send(due - sent)
                sent = due
                time.sleep(0.02)


@contextlib.contextmanager
def alone() -> Iterator[None]:
    """No two clusters fill a stream or catch up at the same time, because each needs all the CPU that it can get."""
    with open(__file__) as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


def fill(cluster: MonitoredNats, publisher: Publisher, plan: Plan) -> None:
    batch = 2_000_000 // plan.message_bytes
    for sent in range(batch, plan.stream_mb * 1_000_000 // plan.message_bytes + 1, batch):
        publisher.send(batch)
        while min(cluster.stored(node)[0] for node in cluster.nodes) < sent - batch:
            time.sleep(POLL_S)


def catch_up(cluster: MonitoredNats, node: int, leader: int) -> tuple[float, float]:
    """Starts the server. Returns the seconds until it is ready, and until it has what the leader had one poll earlier."""
    began, ready = time.time(), None
    cluster.start(node)
    while True:
        wanted = cluster.stored(leader)[0]
        time.sleep(POLL_S)
        ready = ready or cluster.started_at(node)
        if ready and cluster.stored(node)[0] >= wanted:
            return ready - began, time.time() - began


def absences(cluster: MonitoredNats, index: int) -> Iterator[Absence]:
    plan = CLUSTERS[index]
    leader = cluster.form()[0][0]
    publisher = Publisher(leader, plan.message_bytes)
    with alone():
        fill(cluster, publisher, plan)
    threading.Thread(target=publisher.keep_sending, args=[plan.messages_per_s], daemon=True).start()
    for planned_s in plan.absences_s:
        time.sleep(10)
        node = next(follower for follower in cluster.settled()[0][1:] if follower != leader)
        with contextlib.ExitStack() as turn:
            turn.enter_context(alone())
            cluster.processes[node].kill()
            cluster.processes[node].wait()
            killed, (messages, size) = time.monotonic(), cluster.stored(leader)
            cluster.new_lines(leader)
            if planned_s > LONG_S:
                turn.close()
            time.sleep(planned_s + random.uniform(-0.5, 0.5))  # The servers have timers of 1 s. Returns must not keep in step with them.
            if planned_s > LONG_S:
                turn.enter_context(alone())
            away_s = round(time.monotonic() - killed, 1)
            per_s, writes = (cluster.stored(leader)[0] - messages) / away_s, cluster.acknowledges(leader)
            ready_s, caught_up_s = catch_up(cluster, node, leader)
        wait_for("the leader's word that all replicas are current", cluster.placement)
        snapshot = any("Catchup for stream" in line for line in cluster.new_lines(leader))
        yield Absence(index, plan.use, round(size / 1e6), plan.message_bytes, round(per_s), away_s, "yes" if writes else "no", round(ready_s, 2),
                      round(caught_up_s, 2), "yes" if snapshot else "no", round(os.getloadavg()[0], 1))


def play(index: int, logs: pathlib.Path | None) -> None:
    """Prints the rows of one cluster."""
    network.isolate(LIMIT_S)
    os.sched_setscheduler(0, os.SCHED_RR, os.sched_param(PRIORITY))
    with contextlib.closing(MonitoredNats(network.Loopback(3), 1)) as cluster:
        try:
            for row in absences(cluster, index):
                print(as_csv([row]), end="", flush=True)
                print(as_csv([row]), end="", file=sys.stderr, flush=True)
        finally:
            for log in pathlib.Path(cluster.folder).glob("*.log") if logs else []:
                shutil.copy(log, f"{logs}/nats-{index}-{log.name}")


def record(out: pathlib.Path, logs: pathlib.Path | None) -> None:
    """Each cluster runs in a process of its own, and so in its own network. Four at a time need 8 GB of memory."""
    def rows(index: int) -> str:
        command = [sys.executable, "-m", "tests.real.catch_up.record", "--cluster", str(index), *(["--logs", str(logs)] if logs else [])]
        return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout

    began = time.time()
    with concurrent.futures.ThreadPoolExecutor(4) as pool:
        text = "".join(pool.map(rows, range(len(CLUSTERS))))
    (out / "nats.csv").write_text(header(Nats.version(), began) + ",".join(COLUMNS) + "\n" + text)


def main() -> None:
    parser = argparse.ArgumentParser(prog="python3 -m tests.real.catch_up.record", description=__doc__)
    parser.add_argument("--cluster", type=int, choices=range(len(CLUSTERS)), help="play only this cluster, and print its rows")
    parser.add_argument("--out", type=pathlib.Path, default=".", help="the folder for the recording")
    parser.add_argument("--logs", type=pathlib.Path, help="a folder for the servers' logs")
    arguments = parser.parse_args()
    network.skip_without(Nats.programs)
    for folder in arguments.out, arguments.logs or arguments.out:
        folder.mkdir(parents=True, exist_ok=True)
    if arguments.cluster is None:
        record(arguments.out, arguments.logs)
    else:
        play(arguments.cluster, arguments.logs)


if __name__ == "__main__":
    main()
