"""The servers of a rig: their network, the victim and its fault."""
import pathlib
import signal

from tests.real.clients.libraries import build
from tests.real.harness.cluster import Cluster, Placement, wait_for
from tests.real.harness.etcd import Etcd
from tests.real.harness.nats import Nats
from tests.real.harness.network import Bridge, address
from tests.real.harness.rabbitmq import RabbitMq


class MockGateways(Cluster):
    programs = []
    started = "The gateway is ready"

    def command(self, node: int) -> list[str]:
        return [*build.COMMANDS["go"], "gateway", address(node)]

    def version(self) -> str:
        return "mock gateways"

    def placement(self) -> Placement:
        return [list(self.nodes)]


class SpreadNats(Nats):
    """No server leads all streams."""

    def create_groups(self) -> None:
        super().create_groups()
        wait_for("a second leader", self.spread)

    def spread(self) -> bool:
        if len({replicas[0] for replicas in self.settled()}) > 1:
            return True
        self.request("STREAM.LEADER.STEPDOWN.g0")
        return False


class SharedRabbitMq(RabbitMq):
    """Trials that share a frozen node would fill its backlog of 128 connections. It would then seem dead."""

    def command(self, node: int) -> list[str]:
        command = super().command(node)
        with open(f"{self.folder}/r{node}.conf", "a") as file:
            file.write("tcp_listen_options.backlog = 4096\ntcp_listen_options.nodelay = true\n")
        return command


CLUSTERS: dict[str, type[Cluster]] = {
    "etcd": Etcd, "nats": SpreadNats, "rabbitmq": SharedRabbitMq, "camunda": MockGateways}


def choose_victim(cluster: Cluster) -> int:
    """The follower of a single group, or the leader of one in three."""
    leaders = [replicas[0] for replicas in cluster.settled()]
    for node in cluster.nodes:
        if leaders.count(node) == len(leaders) // len(cluster.nodes):
            return node
    raise RuntimeError("one server leads all groups")


def cause_fault(bridge: Bridge, cluster: Cluster, victim: int, fault: str) -> None:
    if fault == "dead":
        bridge.silence(victim)
    cluster.signal(victim, signal.SIGSTOP if fault == "frozen" else signal.SIGKILL)


def check_states(cluster: Cluster, victim: int, fault: str) -> None:
    """Raises an error if the servers had another fault than the planned one."""
    if any(cluster.processes[node].poll() is not None for node in cluster.network.others([victim])):
        raise RuntimeError("a second server has ended")
    status = pathlib.Path(f"/proc/{cluster.processes[victim].pid}/status")
    if fault == "frozen" and "T (stopped)" not in status.read_text():
        raise RuntimeError("the victim did not stay frozen")
