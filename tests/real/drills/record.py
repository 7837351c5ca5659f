"""Follows one written drill on real servers, in namespaces of its own. Without a name, it lists the drills."""
import json
import lzma
import os
import pathlib
import re
import shlex
import subprocess
import sys
import threading
import time

from tests.real.clients.libraries import build
from tests.real.drills.plan import DRILLS, RECORDED, Drill
from tests.real.harness import network
from tests.real.harness.cluster import ZONES, Cluster
from tests.real.harness.etcd import Etcd
from tests.real.harness.nats import Nats

PORTS = {"etcd": (2379, 2380), "nats": (4222, 6222)}
CLUSTERS: dict[str, type[Cluster]] = {"etcd": Etcd, "nats": Nats}


def instructions(drill: Drill) -> str:
    path = pathlib.Path(network.FOLDER, "drill.md")
    subprocess.check_output([os.environ["NINES"], *drill.arguments(), "--drill", str(path)], input=drill.scenario().encode())
    return path.read_text()


def start_clients(drill: Drill, clients: int) -> list[str]:
    """Returns the lines of their log, which go on growing."""
    addresses = [f"{network.address(node)}:{PORTS[drill.product][0]}" for node in range(drill.servers)]
    fleet = {"library": f"{drill.product}-go", "options": drill.options(drill.times), "addresses": addresses,
             "clients": clients, "period": 0.5, "timeout": 5, "spread": 25}
    probe = subprocess.Popen([*build.COMMANDS["go"], json.dumps([fleet])], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
    lines, began = ["sent_s,latency_s,result,client\n"], time.monotonic()

    def read() -> None:
        assert probe.stdout
        for _, client, latency, result in map(str.split, probe.stdout):
            lines.append(f"{time.monotonic() - began - float(latency):.2f},{float(latency):.2f},{result},{client}\n")

    threading.Thread(target=read, daemon=True).start()
    return lines


def follow(drill: Drill) -> None:
    text = instructions(drill)
    os.sched_setscheduler(0, os.SCHED_RR, os.sched_param(1))
    bridge = network.Bridge(drill.servers)
    cluster = CLUSTERS[drill.product](bridge, drill.groups)
    cluster.form()
    lines = start_clients(drill, int(re.findall(r"Start (\d+) clients", text)[0]))
    time.sleep(60)
    leader = cluster.settled()[0][0]
    victims = cluster.nodes[leader % len(ZONES)::len(ZONES)] if "Break the zone" in text else [leader]
    for node in victims:
        variables = {"PID": str(cluster.processes[node].pid), "PORTS": ",".join(map(str, PORTS[drill.product])),
                     "START": shlex.join(cluster.command(node))}
        script = re.findall(r"(?s)```sh\n(.*?)```", text)[0]
        subprocess.run(bridge.inside(node, ["sh", "-c", script]), env=os.environ | variables, cwd=cluster.folder, check=True)
    time.sleep(60 * int(re.findall(r"until (\d+) min after", text)[0]))
    log = "".join(lines)
    cluster.settled()  # The drill has ended by itself.
    (RECORDED / f"{drill.name}.csv.xz").write_bytes(lzma.compress(log.encode()))
    print(drill.name, "recorded with", cluster.version(), flush=True)


if __name__ == "__main__":
    if len(sys.argv) == 1:
        print(*(drill.name for drill in DRILLS))
    else:
        network.isolate(600)
        os.setsid()
        follow(next(drill for drill in DRILLS if drill.name == sys.argv[1]))
