"""The drills on real servers, and their scenarios."""
import dataclasses
import json
import pathlib

from tests.real.harness.products import PRODUCTS

RECORDED = pathlib.Path(__file__).resolve().with_name("recorded")


@dataclasses.dataclass(frozen=True)
class Drill:
    product: str
    fault: str
    timer_s: int  # PingInterval, or DialKeepAliveTimeout with twice as much for DialKeepAliveTime.
    times: int = 1  # The real clients have this multiple, which the scenario does not know.
    servers: int = 3

    @property
    def name(self) -> str:
        return f"{self.product}-{self.fault}-{self.timer_s}" + ("-tripled" if self.times > 1 else "")

    @property
    def groups(self) -> int:
        return 1 if self.product == "etcd" else 3

    def options(self, times: int = 1) -> dict[str, int]:
        timer_s = times * self.timer_s
        if self.product == "nats":
            return {"PingInterval": timer_s}
        return {"DialKeepAliveTime": 2 * timer_s, "DialKeepAliveTimeout": timer_s}

    def real_stay_s(self) -> int:
        """By the libraries' source code. A dead etcd is found by TCP_USER_TIMEOUT alone."""
        is_dead_etcd = self.product == "etcd" and self.fault != "process-pause"
        return self.times * self.timer_s * (1 if is_dead_etcd else 3)

    def arguments(self) -> list[str]:
        """The scenario comes through standard input."""
        return ["incident", "-", "--fault", self.fault, "--for", "2min", "--format", "json"]

    def scenario(self) -> str:
        options = json.dumps({name: f"{seconds}s" for name, seconds in self.options().items()})
        return f"""apiVersion: nines/v1
kind: Scenario
metadata: {{name: {self.product}}}
topology:
  regions: [{{name: lab, zones: [a, b, c]}}]
  nodePools: {{servers: {{zones: lab/*, nodes: {self.servers}}}}}
cluster:
  profile: {PRODUCTS[self.product].profile}
  brokers: {self.servers}
  partitions: {self.groups}
  replication: {self.servers}
  load: {{appends: 24/s}}
  client: {{library: {self.product}-go, options: {options}}}
"""


DRILLS = [drill for product in ("etcd", "nats") for drill in (
    Drill(product, "broker-crash", 10), Drill(product, "process-pause", 6), Drill(product, "process-pause", 20),
    Drill(product, "node-loss", 8), Drill(product, "node-loss", 25),
    Drill(product, "zone-outage", 15, servers=5 if product == "etcd" else 3),
    Drill(product, "process-pause", 7, 3), Drill(product, "node-loss", 10, 3), Drill(product, "zone-outage", 5, 3))]
