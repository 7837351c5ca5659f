"""Real clusters whose members change. README.md says how each step is done."""
import concurrent.futures
import dataclasses
import http.client
import json
import re
import shutil
from typing import Any, ClassVar

from tests.real.harness.cluster import Cluster
from tests.real.harness.network import Hosts, address, run
from tests.real.members.recording import FORMER

NO_ANSWER = "no member answers"
TIMEOUT_S = 10  # Longer than etcd and Consul wait for a leader, which is 7 s.


def call(host: str, port: int, method: str, path: str, body: object = None, timeout_s: float = TIMEOUT_S) -> tuple[Any, str]:
    """Returns the answer and an error message. One of them is empty."""
    connection = http.client.HTTPConnection(host, port, timeout=timeout_s + 2)
    try:
        connection.request(method, path, None if body is None else json.dumps(body), {"Grpc-Timeout": f"{timeout_s:.0f}S"})
        answer = connection.getresponse()
        text = answer.read().decode().strip()
    except (OSError, http.client.HTTPException):
        return None, NO_ANSWER
    finally:
        connection.close()
    if answer.status == 200:
        return json.loads(text or "{}"), ""
    return None, json.loads(text)["error"] if text.startswith("{") else text or answer.reason


@dataclasses.dataclass(frozen=True)
class View:
    """What one server knows."""

    leads: bool
    index: int  # Of the last entry of its log.
    voters: list[str]
    learners: list[str]


class Changing(Cluster):
    """A step returns the product's message if it is refused, and otherwise an empty text."""

    steps: ClassVar[tuple[str, ...]] = ("kill", "restart", "empty", "remove", "add")
    settling_s: ClassVar[float]
    name: ClassVar[str]  # Of its recording.
    sizes: ClassVar[tuple[int, ...]] = (5, 3)  # The number of first voters, by the seed modulo their number.
    first_writes: ClassVar[int] = 0  # Before the first step.

    def __init__(self, network: Hosts, first_voters: int) -> None:
        super().__init__(network, 1)
        self.first_voters = range(first_voters)

    @staticmethod
    def release() -> str:
        """The product's name and version."""
        raise NotImplementedError

    def view(self, node: int) -> View | None:
        raise NotImplementedError

    def write(self, node: int) -> bool:
        raise NotImplementedError

    def remove(self, node: int) -> str:
        raise NotImplementedError

    def add(self, node: int) -> str:
        raise NotImplementedError

    def running(self) -> list[int]:
        return sorted(node for node, process in self.processes.items() if process.poll() is None)

    def views(self) -> dict[int, View]:
        with concurrent.futures.ThreadPoolExecutor(len(self.nodes)) as pool:
            nodes = self.running()
            return {node: view for node, view in zip(nodes, pool.map(self.view, nodes)) if view}

    def writes(self) -> bool:
        with concurrent.futures.ThreadPoolExecutor(len(self.nodes)) as pool:
            return any(pool.map(self.write, self.running()))

    def errors(self) -> list[str]:
        """Why servers have ended by themselves since the last call."""
        found = []
        for node in sorted(set(self.processes) - set(self.running())):
            del self.processes[node]
            text = "\n".join(self.new_lines(node))
            error = re.search(r'"level":"(?:fatal|panic|warn(?=.*"server error")).*?"msg":"(.*?)"(?:.*?"error":"(.*?)")?', text)
            message = (error[2] or error[1]) if error else text.rpartition("\n")[2]
            found.append(f"{node}: " + re.sub(r" \{.*\}", "", message))  # etcd prints all members in braces.
        return found

    def kill(self, node: int) -> str:
        if process := self.processes.pop(node, None):
            process.kill()
            process.wait()
        return ""

    def restart(self, node: int) -> str:
        self.start(node)
        return ""

    def empty(self, node: int) -> str:
        self.kill(node)
        shutil.rmtree(f"{self.folder}/m{node}", ignore_errors=True)
        return self.restart(node)


class Etcd(Changing):
    name = "etcd"
    programs = ["etcd"]
    steps = (*Changing.steps, "add-learner", "promote")
    settling_s = 12  # A change needs connections that are 5 s old.

    def __init__(self, network: Hosts, first_voters: int) -> None:
        super().__init__(network, first_voters)
        self.initial = {node: ("new", list(self.first_voters)) for node in self.first_voters}  # The initial state and cluster of each command line.
        self.node_at = {self.peer_url(node): node for node in self.nodes}

    @staticmethod
    def peer_url(node: int) -> str:
        return f"http://{address(node)}:2380"

    def command(self, node: int) -> list[str]:
        clients, (state, members) = f"http://{address(node)}:2379", self.initial[node]
        return ["etcd", "--name", f"m{node}", "--data-dir", f"m{node}", "--logger=zap", "--log-outputs=stderr", "--listen-client-urls", clients,
                "--advertise-client-urls", clients, "--listen-peer-urls", self.peer_url(node), "--initial-advertise-peer-urls", self.peer_url(node),
                "--initial-cluster", ",".join(f"m{n}={self.peer_url(n)}" for n in members), "--initial-cluster-state", state]

    @staticmethod
    def release() -> str:
        return "etcd " + run("etcd", "--version").split()[2]

    def members(self, node: int) -> dict[int, Any]:
        """The members that a server knows, by machine. The port for peers also answers on a learner and without a leader."""
        return {self.node_at[member["peerURLs"][0]]: member for member in call(address(node), 2380, "GET", "/members")[0] or []}

    def view(self, node: int) -> View | None:
        status, error = call(address(node), 2379, "POST", "/v3/maintenance/status", {}, timeout_s=2)
        if error:
            return None
        learns = {str(machine): member.get("isLearner", False) for machine, member in self.members(node).items()}
        return View(status.get("leader") == status["header"]["member_id"], int(status["raftIndex"]),
                    [machine for machine in learns if not learns[machine]], [machine for machine in learns if learns[machine]])

    def write(self, node: int) -> bool:
        return not call(address(node), 2379, "POST", "/v3/kv/put", {"key": "aw==", "value": "dg=="}, timeout_s=4)[1]

    def change(self, verb: str, node: int, body: dict[str, object] | None = None) -> tuple[Any, str]:
        """Asks a running voter: if possible not the one to change, and the leader. The default body is the member's id."""
        voters = {voter: view for voter, view in self.views().items() if str(voter) in view.voters}
        if not voters:
            return None, NO_ANSWER
        asked = max(voters, key=lambda voter: (voter != node, voters[voter].leads, voters[voter].index))
        return call(address(asked), 2379, "POST", f"/v3/cluster/member/{verb}", body or {"ID": str(self.members(asked)[node]["id"])})

    def remove(self, node: int) -> str:
        return self.change("remove", node)[1] or self.kill(node)

    def add(self, node: int) -> str:
        return self.join(node, {})

    def add_learner(self, node: int) -> str:
        return self.join(node, {"isLearner": True})

    def join(self, node: int, role: dict[str, object]) -> str:
        return self.announce(node, role) or self.empty(node)

    def announce(self, node: int, role: dict[str, object]) -> str:
        """Adds the member, and does not start it."""
        answer, error = self.change("add", node, {"peerURLs": [self.peer_url(node)], **role})
        if not error:
            self.initial[node] = "existing", [self.node_at[member["peerURLs"][0]] for member in answer["members"]]
        return error

    def promote(self, node: int) -> str:
        return self.change("promote", node)[1]


class UnwiseEtcd(Etcd):
    """Small clusters, and steps that the manual warns of."""

    name = "etcd-unwise"
    steps = ("kill", "restart", "remove", "add", "add-learner", "promote", "add-stopped", "add-learner-stopped", "start-late", "kill-learner",
             "promote-stopped", "remove-live", "remove-stopped", "restart-removed")
    sizes = (2, 1, 3, 1, 2)
    first_writes = 1500  # etcd promotes a learner that has 90 % of the log. As in a cluster in use, a few missed writes must not decide that.

    def add_stopped(self, node: int) -> str:
        return self.announce(node, {})

    def add_learner_stopped(self, node: int) -> str:
        return self.announce(node, {"isLearner": True})

    def start_late(self, node: int) -> str:
        """Its command line must name the present members."""
        views = self.views()
        self.initial[node] = "existing", list(self.members(max(views, key=lambda other: views[other].index)))
        return self.empty(node)

    kill_learner, promote_stopped = Etcd.kill, Etcd.promote
    remove_live, remove_stopped, restart_removed = Etcd.remove, Etcd.remove, Etcd.restart


class Consul(Changing):
    """Each server that starts with an empty disk has a new number, and with it a new name, new ports and a new node ID."""

    name = "consul"
    programs = ["consul"]
    settling_s = 60  # Gossip finds a dead server, Autopilot runs every 10 s, and a new server needs 10 s of health.
    HOST = "127.0.0.1"
    RAFT, GOSSIP, HTTP = 8300, 8400, 8500  # The ports of server 0.

    def __init__(self, network: Hosts, first_voters: int) -> None:
        super().__init__(network, first_voters)
        self.node_of = list(self.first_voters)  # For each server, its machine.

    def server(self, node: int) -> int:
        return max(server for server, machine in enumerate(self.node_of) if machine == node)

    def command(self, node: int) -> list[str]:
        server = self.server(node)
        settings = {"server": True, "node_name": f"s{server}", "data_dir": f"m{node}", "bootstrap_expect": len(self.first_voters),
                    "bind_addr": self.HOST, "client_addr": self.HOST, "advertise_addr": self.HOST, "disable_update_check": True,
                    "ports": {"server": self.RAFT + server, "serf_lan": self.GOSSIP + server, "http": self.HTTP + server, "serf_wan": -1, "dns": -1},
                    "retry_join": [f"{self.HOST}:{self.GOSSIP + self.server(other)}" for other in sorted(set(self.node_of))]}
        with open(f"{self.folder}/m{node}.json", "w") as file:
            json.dump(settings, file)
        return ["consul", "agent", f"-config-file=m{node}.json"]

    @staticmethod
    def release() -> str:
        return "Consul " + run("env", "CHECKPOINT_DISABLE=1", "consul", "version").split()[1].lstrip("v")

    def ask(self, node: int, method: str, path: str, timeout_s: float = TIMEOUT_S) -> tuple[Any, str]:
        return call(self.HOST, self.HTTP + self.server(node), method, "/v1/" + path, timeout_s=timeout_s)

    def view(self, node: int) -> View | None:
        agent, configuration = self.ask(node, "GET", "agent/self")[0], self.ask(node, "GET", "operator/raft/configuration?stale")[0]
        if not agent or not configuration or not configuration["Servers"]:
            return None
        members: dict[bool, list[str]] = {True: [], False: []}
        for member in configuration["Servers"]:
            server = int(member["Address"].partition(":")[2]) - self.RAFT
            machine = self.node_of[server]
            members[member["Voter"]].append(f"{machine}{'' if server == self.server(machine) else FORMER}")
        raft = agent["Stats"]["raft"]
        return View(raft["state"] == "Leader", int(raft["last_log_index"]), members[True], members[False])

    def write(self, node: int) -> bool:
        return self.ask(node, "PUT", "kv/k")[0] is True

    def empty(self, node: int) -> str:
        self.node_of.append(node)
        return super().empty(node)

    def add(self, node: int) -> str:
        return self.empty(node)

    def remove(self, node: int) -> str:
        if node in self.running():
            return self.ask(node, "PUT", "agent/leave", timeout_s=60)[1] or self.kill(node)
        views = self.views()
        if not views:
            return NO_ANSWER
        asked = max(views, key=lambda other: (views[other].leads, views[other].index))
        return self.ask(asked, "DELETE", f"operator/raft/peer?address={self.HOST}:{self.RAFT + self.server(node)}")[1]


PRODUCTS: dict[str, type[Changing]] = {product.name: product for product in (Etcd, UnwiseEtcd, Consul)}
