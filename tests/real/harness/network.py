"""The network of a real cluster: a namespace for the client and one for each node, joined by the program of links_main.cpp."""
import ctypes
import os
import shutil
import signal
import subprocess
import sys
from collections.abc import Sequence

CLIENT = -1  # In place of the number of a node. Nodes count from 0.
FOLDER = "/dev/shm"  # Servers keep their data here. It is in memory, so a shared machine's disk is no part of the experiment.


def run(*command: str) -> str:
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True).stdout


def skip_without(programs: Sequence[str]) -> None:
    """Exits with 77 unless this is root, and has these programs and those that isolate a cluster."""
    needed = [program for program in [*programs, "ip", "unshare", "chrt"] if not shutil.which(program)]
    if needed := needed + ([] if os.getuid() == 0 else ["root"]):
        print(f"skipped: it needs {', '.join(needed)}")
        sys.exit(77)


def isolate(limit_s: float) -> None:
    """Restarts this program with its own processes, mounts and network, and ends it after `limit_s`.

    However the program ends, the kernel then removes all servers, namespaces and data.
    """
    if os.getpid() != 1:
        os.execvp("unshare", ["unshare", "--mount", "--net", "--pid", "--fork", "--kill-child", "--mount-proc", sys.executable, *sys.orig_argv[1:]])
    os.makedirs("/run/netns", exist_ok=True)
    for folder in "/run/netns", FOLDER:
        run("mount", "-t", "tmpfs", "nines", folder)
    for which in signal.SIGTERM, signal.SIGALRM:  # Process 1 ignores signals that have no handler.
        signal.signal(which, lambda number, _: os._exit(128 + number))
    signal.alarm(int(limit_s))


def address(node: int) -> str:
    return f"10.77.0.{node + 2}"


class Hosts:
    """The places in which the servers run."""

    def __init__(self, nodes: int) -> None:
        self.nodes = range(nodes)

    def inside(self, node: int, command: Sequence[str]) -> list[str]:
        """The command that runs `command` on a node."""
        return list(command)

    def others(self, inside: Sequence[int]) -> list[int]:
        return [node for node in self.nodes if node not in inside]


class Loopback(Hosts):
    """All nodes share the loopback device, which is the only device after isolate(). No link can be cut or delayed."""

    def __init__(self, nodes: int) -> None:
        super().__init__(nodes)
        run("ip", "link", "set", "lo", "up")
        for node in self.nodes:
            run("ip", "address", "replace", f"{address(node)}/32", "dev", "lo")


class Bridge(Hosts):
    """Each node has a namespace on a bridge, without delay. This process has the client's address."""

    def __init__(self, nodes: int) -> None:
        super().__init__(nodes)
        commands = ["link set lo up", "link add name switch up type bridge",
                    f"address add {address(CLIENT)}/24 dev switch"]
        for node in self.nodes:
            commands += [f"netns add node{node}",
                         f"link add name port{node} up master switch type veth peer eth0 netns node{node}",
                         f"-n node{node} address add {address(node)}/24 dev eth0",
                         f"-n node{node} link set lo up",
                         f"-n node{node} link set eth0 up"]
        for command in commands:
            run("ip", *command.split())

    def inside(self, node: int, command: Sequence[str]) -> list[str]:
        return ["nsenter", f"--net=/run/netns/node{node}", *command]

    def silence(self, node: int, spares_client: bool = False) -> None:
        """Drops the IP packets of a node. ARP still answers, so no sender gets an error."""
        rules = ["add table ip dead"]
        for hook, peer in ("input", "saddr"), ("output", "daddr"):
            rules.append(f"add chain ip dead {hook} {{ type filter hook {hook} priority 0; policy drop; }}")
            if spares_client:
                rules.append(f"add rule ip dead {hook} ip {peer} {address(CLIENT)} accept")
        run(*self.inside(node, ["nft", "; ".join(rules)]))

    def end_silence(self, node: int) -> None:
        run(*self.inside(node, ["nft", "delete table ip dead"]))


class Network(Hosts):
    """Creates the namespaces, and moves this process into that of the client."""

    def __init__(self, nodes: int, links_program: str) -> None:
        super().__init__(nodes)
        self.spaces = {node: f"node{node}" for node in [CLIENT, *self.nodes]}
        self.cuts: dict[tuple[int, int], int] = {}  # For each link, the number of faults that cut it.
        for space in self.spaces.values():
            run("ip", "netns", "add", space)
        self.links = subprocess.Popen(["chrt", "-r", "10", links_program, *self.spaces.values()], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
                                      bufsize=1)
        self.expect("ready")
        for node, space in self.spaces.items():
            run("ip", "-n", space, "link", "set", "lo", "up")
            run("ip", "-n", space, "address", "add", f"{address(node)}/24", "dev", "link")
            run("ip", "-n", space, "link", "set", "dev", "link", "mtu", "9000", "up")
        with open(f"/run/netns/{self.spaces[CLIENT]}") as file:
            if ctypes.CDLL(None, use_errno=True).setns(file.fileno(), 0) != 0:
                raise OSError(ctypes.get_errno(), "setns")

    def inside(self, node: int, command: Sequence[str]) -> list[str]:
        return ["nsenter", f"--net=/run/netns/{self.spaces[node]}", *command]

    def expect(self, answer: str) -> None:
        assert self.links.stdout
        if self.links.stdout.readline().strip() != answer:
            raise RuntimeError(f"the links did not answer '{answer}'")

    def tell(self, verb: str, a: int, b: int, microseconds: int = 0) -> None:
        """Changes both directions of a link."""
        assert self.links.stdin
        for source, target in (a, b), (b, a):
            self.links.stdin.write(f"{verb} {source + 1} {target + 1} {microseconds}\n")
            self.expect("done")

    def set_round_trip(self, ms: float) -> None:
        """Sets the round-trip time between all nodes. The client has no delay."""
        for a in self.nodes:
            for b in range(a):
                self.tell("delay", a, b, int(ms * 500))

    def cut(self, inside: Sequence[int], outside: Sequence[int]) -> None:
        self.count_cuts(inside, outside, 1)

    def join(self, inside: Sequence[int], outside: Sequence[int]) -> None:
        """Undoes cut(). A link stays cut if another fault cuts it too."""
        self.count_cuts(inside, outside, -1)

    def count_cuts(self, inside: Sequence[int], outside: Sequence[int], change: int) -> None:
        for link in [(min(a, b), max(a, b)) for a in inside for b in outside]:
            self.cuts[link] = self.cuts.get(link, 0) + change
            self.tell("cut" if self.cuts[link] else "join", *link)

    def close(self) -> None:
        self.links.communicate()
        for space in self.spaces.values():
            run("ip", "netns", "delete", space)
