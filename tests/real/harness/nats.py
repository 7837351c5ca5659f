"""NATS JetStream: each group is a stream with three replicas in files. The servers choose its nodes, one in each zone."""
import json
import signal
import socket
import time
from typing import Any

from tests.real.harness.cluster import ZONES, Cluster, Placement, wait_for
from tests.real.harness.network import address, run
from tests.real.harness.writer import VALUE, Session

CONNECT = b'CONNECT {"verbose":false}\r\n'


class NatsSession(Session):
    """A write without a leader is dropped and blocks nothing, so one connection carries all attempts. The subject of an answer holds the time of its write."""

    port, spacing_s, most, blocks = 4222, 0.1, 2, False

    def greet(self) -> None:
        self.inbox = b"answer%d" % time.monotonic_ns()
        self.send(CONNECT + b"SUB %s.* 1\r\nPING\r\n" % self.inbox)

    def write(self) -> None:
        self.send(b"PUB g%d %s.%d %d\r\n%s\r\n" % (self.group, self.inbox, time.monotonic_ns(), len(VALUE), VALUE))

    def parse(self) -> bool:
        line, complete, rest = self.received.partition(b"\r\n")
        if line.startswith(b"MSG"):
            body, complete, rest = rest.partition(b"\r\n")
            if complete and b'"error"' not in body:
                self.acknowledge(int(line.split()[1].partition(b".")[2]) / 1e9)
        elif complete and line == b"PING":
            self.send(b"PONG\r\n")
        elif line == b"PONG":
            self.free = True
        if complete:
            self.received = rest
        return bool(complete)


class Nats(Cluster):
    programs = ["nats-server"]
    session = NatsSession
    orderly_stop = signal.SIGUSR2  # Lame duck mode.
    started = "Server is ready"

    def settings(self, node: int) -> dict[str, object]:
        return {"server_name": f"n{node}", "listen": f"{address(node)}:4222", "server_tags": [f"az:{ZONES[node % 3]}"],
                "jetstream": {"store_dir": f"{self.folder}/n{node}", "unique_tag": "az"},
                "cluster": {"name": "lab", "listen": f"{address(node)}:6222", "routes": [f"nats://{address(n)}:6222" for n in self.network.others([node])]}}

    def command(self, node: int) -> list[str]:
        with open(f"{self.folder}/n{node}.conf", "w") as file:
            json.dump(self.settings(node), file, indent=1)
        return ["nats-server", "-c", f"n{node}.conf"]

    @staticmethod
    def version() -> str:
        return "nats-server " + run("nats-server", "--version").split()[1].lstrip("v")

    def request(self, subject: str, body: str = "") -> Any:
        """Returns None after an error, or if there is no answer."""
        try:
            with socket.create_connection((address(0), 4222), timeout=2) as connection, connection.makefile("rb") as lines:
                connection.sendall(CONNECT + f"SUB reply 1\r\nPUB $JS.API.{subject} reply {len(body)}\r\n{body}\r\n".encode())
                answer = next((json.loads(next(lines)) for line in lines if line.startswith(b"MSG")), {"error": "closed"})
                return None if "error" in answer else answer
        except OSError:
            return None

    def create_groups(self) -> None:
        time.sleep(5)  # The servers must learn each other's tags, or the first streams all get the same nodes.
        for group in self.groups:
            stream = json.dumps({"name": f"g{group}", "subjects": [f"g{group}"], "num_replicas": 3, "storage": "file"})
            wait_for(f"stream {group}", lambda: self.request(f"STREAM.CREATE.g{group}", stream))

    def placement(self) -> Placement | None:
        placement = []
        for group in self.groups:
            stream = (self.request(f"STREAM.INFO.g{group}") or {}).get("cluster", {})
            followers = [replica["name"] for replica in stream.get("replicas", []) if replica["current"]]
            if not stream.get("leader") or len(followers) != 2:
                return None
            placement.append([int(name[1:]) for name in [stream["leader"], *followers]])
        return placement
