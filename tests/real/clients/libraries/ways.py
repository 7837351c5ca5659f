"""What lies between a fleet and the servers: nothing, the NAT rules of a Kubernetes Service, or HAProxy."""
import pathlib
import subprocess
import threading
from collections.abc import Sequence

from tests.real.clients.libraries.trial import SERVERS, Trial
from tests.real.harness.network import CLIENT, FOLDER, address, run

NODES = range(SERVERS)
CRASH_REMOVED_AFTER_S = 2  # The kubelet needs no probe to see that a process has ended.
# HAProxy removes a silent server after half an interval on average, three timeouts and two pauses.
INTERVALS_UNTIL_REMOVAL = 5.5
# These checks need an answer of the process. The kernel of a frozen server still passes a plain check.
DEEP_CHECKS = {
    "etcd": ["option httpchk GET /version"],
    "nats": ["option tcp-check", "tcp-check expect string INFO"],
    "rabbitmq": ["option tcp-check", "tcp-check send-binary 414d515000000901",  # The header of AMQP 0-9-1.
                 "tcp-check expect binary 000a000a"],  # Connection.Start.
    "camunda": ["option httpchk GET /ready", "http-check connect port 8080"],
}


class Direct:
    def __init__(self, trial: Trial, port: int) -> None:
        self.trial = trial
        self.port = port  # A free one at the clients' address.
        self.servers = [f"{address(node)}:{trial.uses.port}" for node in NODES]

    def open(self) -> list[str]:
        """Returns the addresses for the clients."""
        return self.servers

    def before_fault(self) -> None:
        """Is called when all clients have connected."""

    def after_fault(self, victim: int) -> None:
        """Is called at the time of the fault."""


class Service(Direct):
    """The first connections are spread evenly, later ones at random. Existing ones are left alone."""

    def open(self) -> list[str]:
        self.route("inc", NODES)
        return [f"{address(CLIENT)}:{self.port}"]

    def before_fault(self) -> None:
        self.route("random", NODES)

    def after_fault(self, victim: int) -> None:
        if self.trial.fault != "frozen" or self.trial.finds_frozen:
            delay_s = CRASH_REMOVED_AFTER_S if self.trial.fault == "crashed" else self.trial.removes_after_s
            threading.Timer(delay_s, self.route, ["random", [n for n in NODES if n != victim]]).start()

    def route(self, order: str, nodes: Sequence[int]) -> None:
        chain = f"ip services port{self.port}"
        hosts = ", ".join(f"{index}: {address(node)}" for index, node in enumerate(nodes))
        target = f"numgen {order} mod {len(nodes)} map {{ {hosts} }} : {self.trial.uses.port}"
        run("nft", f"""add table ip services
            add chain {chain} {{ type nat hook output priority -100; }}
            flush chain {chain}
            add rule {chain} tcp dport {self.port} dnat to {target}""")


class Proxy(Direct):
    """HAProxy in TCP mode, with the timeouts of Debian's configuration."""

    def open(self) -> list[str]:
        front = f"{address(CLIENT)}:{self.port}"
        interval_ms = round(1000 * self.trial.removes_after_s / INTERVALS_UNTIL_REMOVAL)
        closing = "on-marked-down shutdown-sessions" if self.trial.closes_connections else ""
        lines = ["global", "nbthread 1", "maxconn 2000",
                 "listen servers", f"bind {front}", "mode tcp", "balance roundrobin",
                 "timeout connect 5s", "timeout client 50s", "timeout server 50s",
                 *(DEEP_CHECKS[self.trial.uses.product] if self.trial.finds_frozen else []),
                 f"default-server check inter {interval_ms} fall 3 {closing}",
                 *[f"server s{node} {server}" for node, server in enumerate(self.servers)]]
        path = pathlib.Path(FOLDER, f"haproxy{self.port}.cfg")
        path.write_text("\n".join(lines) + "\n")
        subprocess.run(["haproxy", "-D", "-f", path], check=True)  # It ends with the rig's namespace.
        return [front]


WAYS = {"direct": Direct, "service": Service, "proxy": Proxy}
