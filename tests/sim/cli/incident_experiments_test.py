"""`nines incident` against published chaos experiments, and scripts that hit the programs next to the brokers.

Dates name posts of the zeebe-chaos blog. To run some tests only, give their names as arguments.
"""
import json
import os
import pathlib
import subprocess
import sys
import tempfile

NINES = os.environ["NINES"]
DATA_NODES = {"data": {"zones": "us-east-1/*", "nodes": 3}}


def scenario(incident, cluster=None, pools=None, **more):
    return {"apiVersion": "nines/v1", "kind": "Scenario", "metadata": {"name": "experiment"},
            "topology": {"regions": [{"name": "us-east-1", "zones": ["a", "b", "c"]}],
                         "nodePools": {"brokers": {"zones": "us-east-1/*", "nodes": 3}, **(pools or {})}},
            "cluster": {"profile": "camunda-8.9", "nodePool": "brokers", "brokers": 3, "partitions": 3, "replication": 3,
                        "load": {"processInstances": "20/s"}, **(cluster or {})},
            "incidents": {"x": incident}, **more}


def script(length, *faults, **more):
    return {"length": f"{length}s", "script": [{"at": f"{at}s", "fault": what, "on": on, "for": f"{lasts}s"} for at, what, on, lasts in faults], **more}


def call(design, *words, command="incident"):
    with tempfile.TemporaryDirectory() as folder:
        if not isinstance(design, str):
            (pathlib.Path(folder) / "x.yaml").write_text(json.dumps(design))
        return subprocess.run([NINES, command, design if isinstance(design, str) else "x.yaml", *words], cwd=folder, capture_output=True, text=True)


class Played:
    def __init__(self, design, *words):
        done = call(design, *words, "--format", "json")
        assert done.returncode == 0, done.stderr
        self.book = json.loads(done.stdout)
        self.total, self.rows, self.answer = self.book["outcome"]["rows"][0], self.book["timeline"]["rows"], "\n".join(self.book["answer"])

    def rate(self, column, start, end):
        return sum(row[column] for row in self.rows if start <= row["from"] < end) / (end - start)

    def backlog(self, at):
        return next(row["export_backlog"] for row in self.rows if row["to"] >= at)

    def lost(self):
        return {row["capability"]: row["length"] for row in self.book.get("capabilities", {"rows": []})["rows"]}


def near(value, expected, share):
    assert abs(value - expected) <= share * expected, f"{value} is not within {share:.0%} of {expected}"


def test_a_slow_leader_stops_nearly_everything():
    """2021-07-06: with 100 ms more on all that the leader sends, 77 instances/s fall to 7 started and none completed, without an election."""
    cluster = {"profile": "camunda-8.5", "partitions": 1, "load": {"processInstances": "75/s", "payload": "32KiB"}}
    mode = {"scope": "node", "rate": "1/year", "duration": "30min"}
    faults = {"delay": {**mode, "effect": "slow", "extraDelay": "50ms"},  # In each direction: the round trip grows by 100 ms.
              "disk": {**mode, "effect": "slow-disk", "extraDelay": "300ms"}, "loss": {**mode, "effect": "lossy", "loss": "10%"}}
    for fault, most in (("delay", 7.5), ("disk", 40), ("loss", 40)):
        played = Played(scenario(script(70, (10, fault, "brokers-0", 50)), cluster, faults=faults))
        near(played.rate("completed", 0, 10), 75, 0.15)
        assert played.rate("completed", 20, 60) < most, fault
        assert fault != "delay" or all(row["leader_1"] == 0 for row in played.rows)
    follower = Played(scenario(script(30, (10, "delay", "brokers-1", 50)), cluster, faults=faults))
    near(follower.rate("completed", 15, 30), 75, 0.1)


def test_a_write_limit_counts_all_records():
    """2024-07-25: a limit of 400 records/s holds each partition there. An instance writes 49."""
    played = Played(scenario(script(20, (20, "pause", "broker-0", 1)), {"load": {"processInstances": "150/s"}, "flowControl": {"writes": {"limit": "400/s"}}}))
    near(played.rate("completed", 5, 20), 3 * 400 / 49, 0.03)
    assert "write limit" in played.answer


def test_a_backlog_counts_all_records_and_drains_at_the_rate_of_the_storage():
    """2026-06-18: the realistic load writes 6,900 records/s, and the backlog drains at 8,200/s."""
    cluster = {"resources": {"cpu": 3}, "load": {"processInstances": "51/s", "tasksPerInstance": 3, "recordsPerInstance": 135}}
    steps = [{"from": "0s", "rate": "51/s"}, {"from": "60s", "rate": "2/s"}]
    played = Played(scenario(script(90, (0, "export-stop", "cluster", 60), load={"steps": steps}), cluster))
    near(played.backlog(60) / 60, 6900, 0.06)
    drains = (played.backlog(61) - played.backlog(71)) / 10
    assert played.total["completed"] + played.total["in_flight"] == played.total["offered"]
    assert 8200 / 1.5 < drains < 8200 * 1.5, drains


def test_a_follower_repeats_at_most_15_seconds_of_exports():
    played = Played(scenario(script(90, (74, "stop", "broker-1", 100)), {"partitions": 2}))
    most = max(row["export_backlog"] for row in played.rows)
    assert 0 < most < 1.3 * 15 * 10 * 49, most


def test_the_only_node_of_the_storage_stops_exports():
    """2026-03-12: exports stop while a storage without replicas restarts, and processing goes on."""
    one = {"components": {"secondaryStorage": {"replicas": 1, "nodePool": "data"}}}
    for on in ("data-0", "secondaryStorage", "secondaryStorage/0"):
        played = Played(scenario(script(60, (10, "stop", on, 20)), one, DATA_NODES))
        near(played.backlog(30), 20 * 20 * 49, 0.15)
        assert played.backlog(60) < 500 and played.rate("completed", 10, 30) > 17 and "Exports: the exporters stop for 20 s" in played.answer, played.answer
        assert played.lost()["monitor-in-operate"] == 20 and "start-process-instance" not in played.lost()
    three = {"components": {"secondaryStorage": {"replicas": 3, "nodePool": "data"}}}
    played = Played(scenario(script(40, (10, "stop", "data-0", 20), (20, "component-crash", "secondaryStorage/1", 15)), three, DATA_NODES))
    assert played.backlog(20) < 500 < played.backlog(30) and played.lost()["monitor-in-operate"] == 10


def test_stops_of_exports_that_overlap_are_one():
    played = Played(scenario(script(40, (5, "export-stop", "cluster", 10), (10, "stop", "secondaryStorage", 20))))
    assert "Exports: the exporters stop for 25 s" in played.answer, played.answer
    near(played.backlog(30), 25 * 20 * 49, 0.15)


def test_the_storage_of_one_region_stops_both():
    """camunda-docs, issue 3473: exporters run in turn. The failover disables the exporter of the lost region."""
    sized = ("--load", "10/s", "--set", "cluster.components={secondaryStorage: {replicas: 6}}")
    for on in ("secondaryStorage/eu-west-3", "secondaryStorage/0"):
        played = Played("camunda-two-regions-failover", *sized, "--set", "incidents=" + json.dumps({"x": script(30, (5, "stop", on, 20))}))
        assert ("Exports: the exporters stop for 20 s" in played.answer) == (on != "secondaryStorage/0"), played.answer
    lost = json.dumps({"x": script(1100, (10, "stop", "eu-west-2", 5000))})
    played = Played("camunda-two-regions-failover", *sized, "--set", "incidents=" + lost)
    assert played.backlog(1100) < 500 and played.rate("completed", 1000, 1100) > 8
    assert played.total["without_quorum"] > 8000 and played.total["rejected_request_limit"] == 0 and "because there is no quorum" in played.answer


def test_a_lost_gateway_is_a_dip():
    """2023-04-06: the throughput drops slightly when one of two gateways ends, and recovers fast."""
    cluster = {"profile": "camunda-8.7", "load": {"processInstances": "100/s"}, "components": {}}
    played = Played(scenario(script(40, (10, "stop", "gateway/0", 20), (25, "stop", "gateway/1", 10)), cluster))
    assert 25 < played.rate("completed", 10, 11) < 75
    near(played.rate("completed", 10, 25), 100, 0.1)
    assert played.rate("completed", 26, 30) == 0 and played.rate("failed", 26, 30) > 80 and played.lost()["start-process-instance"] == 5


def test_a_lost_identity_provider_stops_logins_at_once_and_few_commands():
    played = Played(scenario(script(20, (5, "external-outage", "identityProvider", 10)), {"components": {"identityProvider": {"runs": "external"}}}))
    assert played.lost() == {"log-in": 10} and "Features: login is unavailable for 10 s" in played.answer, played.answer
    assert played.total["completed"] + played.total["in_flight"] > 0.97 * played.total["offered"]


def test_a_full_disk_is_named_and_not_called_normal():
    """2026-06-18: commands are rejected while back pressure shows 0 %."""
    pools = {"brokers": {"zones": "us-east-1/*", "nodes": 3, "disk": {"size": "2.05Gi"}}}
    played = Played(scenario(script(200, (10, "export-stop", "cluster", 500)), {"state": "1MiB"}, pools))
    assert "because a disk is full" in played.answer and "back pressure" not in played.answer and "not back to normal" in played.answer, played.answer


def test_explain_and_incident_agree_on_when_a_disk_is_full():
    pools = {"brokers": {"zones": "us-east-1/*", "nodes": 3, "disk": {"size": "5.1Gi"}}}
    design = scenario(script(300, (1, "export-stop", "cluster", 500)), {"state": "1GiB"}, pools, catalogs={"faults": "none"})
    full_at = next(row["from"] for row in Played(design).rows if row["rejected_disk_full"] > 0)
    book = json.loads(call(design, "--format", "json", command="explain").stdout)
    near(full_at, book["stuck_exporter"]["rows"][0]["reject"], 0.05)


def test_retries_after_a_failover():
    names = ("no-retries", "back-off", "no-back-off", "retry-storm")
    none, patient, hasty, storm = (Played("camunda-retries", "--incident", name, "--length", "60s").total for name in names)
    assert none["client_retries"] == 0 and 1 < patient["load_amplification"] < 5 < storm["load_amplification"]
    assert patient["rejected_no_leader"] < hasty["rejected_no_leader"] and storm["completed"] < 0.9 * patient["completed"]


def test_mistakes_are_explained():
    def error(fault, on, cluster=None, **more):
        done = call(scenario(script(10, (1, fault, on, 1), **more), cluster))
        assert done.returncode == 3, done.stdout
        return done.stderr
    services = {"components": {}}
    assert "needs the key 'cluster.components'" in error("stop", "gateway/0")
    assert "runs in the brokers" in error("stop", "gateway", services)
    assert "'secondaryStorage/2'" in error("stop", "secondaryStorage/3", services)
    assert "a gateway can also be paused" in error("pause", "secondaryStorage", services)
    assert "runs no component 'console'" in error("stop", "console", services)
    assert "hits a component" in error("component-crash", "broker-0", services)
    assert "longer than maxBackoff" in error("stop", "broker-0", clients={"retries": {"backoff": "6s"}})
    assert "out of range" in error("stop", "broker-0", clients={"retries": {"attempts": 0}})


failed = False
for name in sys.argv[1:] or [name for name in list(globals()) if name.startswith("test_")]:
    try:
        globals()[name]()
    except AssertionError as failure:
        print(f"FAILED: {name}: {failure}")
        sys.excepthook(*sys.exc_info())
        failed = True
sys.exit(failed)
