"""Plays trials on one real cluster. Each line of input is a trial, and gets a line of output."""
import argparse
import contextlib
import functools
import itertools
import json
import signal
import subprocess
import sys
import time
import uuid

from confluent_kafka import KafkaException, libversion
from confluent_kafka.admin import AdminClient, NewTopic

from tests.real.harness import network
from tests.real.harness.cluster import wait_for
from tests.real.kafka.cluster import BROKER_PORT, URGENT, Kafka, Layout, add_options, prepare
from tests.real.kafka.groups.trials import BROKERS, HERE, TIMEOUTS, Seen, Trial

SERVERS = ",".join(f"{network.address(broker)}:{BROKER_PORT}" for broker in range(BROKERS))
# The replicas and the minimum of each topic, as `nines` places those of cluster.yaml.
TOPICS = {"orders": ([[0, 1, 2], [1, 2, 3]], 2), "clicks": ([[2, 3]], 1),
          "__consumer_offsets": ([[0, 1, 2], [1, 2, 3], [2, 3, 0], [3, 0, 1]], 2)}
# This producer finds each new leader at once, so consumers wait only for what is in their own way.
FEEDER = ("request.timeout.ms=700 metadata.max.age.ms=500 socket.connection.setup.timeout.ms=300 "
          "socket.connection.setup.timeout.max.ms=300 retry.backoff.max.ms=200 enable.idempotence=false")
LIMIT_S = 3600


def group_of(coordinator: int) -> str:
    """A new name that Java's String.hashCode() sends to that partition of the offsets."""
    def partition(name: str) -> int:
        code = functools.reduce(lambda code, letter: (31 * code + letter) % 2**32, name.encode(), 0)
        return min(code, 2**32 - code) % BROKERS

    names = (f"{coordinator}-{uuid.uuid4().hex[:6]}" for _ in itertools.count())
    return next(name for name in names if partition(name) == coordinator)


class Rig(Kafka):
    def __init__(self, jars: str) -> None:
        self.bridge = network.Bridge(BROKERS + 1)
        super().__init__(Layout(range(BROKERS), [BROKERS]), jars, URGENT, self.bridge)

    def settings(self, node: int) -> dict[str, object]:
        return {**super().settings(node), "offsets.topic.num.partitions": BROKERS}

    def set_up(self) -> None:
        network.run("javac", "-proc:none", "-cp", f"{self.jars}/*", "-d", self.folder, str(HERE / "Users.java"))
        self.boot()
        admin = AdminClient({"bootstrap.servers": SERVERS})
        topics = [NewTopic(name, len(replicas), replica_assignment=replicas, config={"min.insync.replicas": str(least)})
                  for name, (replicas, least) in TOPICS.items()]
        for created in admin.create_topics(topics).values():
            created.result()
        wait_for("the topics", self.healthy)
        self.start_users("kafka-java", FEEDER, [])

    def healthy(self) -> bool:
        """Whether the controller's last word has every replica in sync, and the preferred one leading."""
        try:
            admins = [AdminClient({"bootstrap.servers": server, "log_level": 0}) for server in SERVERS.split(",")]
            views = [admin.list_topics(timeout=1).topics for admin in admins]
            partitions = [one for view in views for name in TOPICS for one in view[name].partitions.values()]
        except (KafkaException, KeyError):
            return False
        return all(one.leader == one.replicas[0] and len(one.isrs) == len(one.replicas) for one in partitions)

    def start_users(self, library: str, settings: str, groups: list[str]) -> subprocess.Popen[str]:
        java = [*self.java(), "-cp", f"{self.jars}/*:.", "Users"]
        program = java if library == "kafka-java" else [sys.executable, str(HERE / "users.py")]
        return subprocess.Popen([*self.launcher(), *program, f"bootstrap.servers={SERVERS} {settings}", *groups],
                                stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, cwd=self.folder,
                                stderr=None if groups else subprocess.DEVNULL)

    def ready_users(self, trial: Trial) -> subprocess.Popen[str]:
        timeout = f" {TIMEOUTS[trial.library]}={1000 * trial.timeout_s}" if trial.timeout_s else ""
        users = self.start_users(trial.library, f"acks={trial.acks}{timeout}", list(map(group_of, range(BROKERS))))
        assert users.stdout
        if "ready\n" not in users.stdout:
            raise RuntimeError("the clients have ended")
        return users

    def break_and_mend(self, trial: Trial) -> None:
        signals = {"killed": signal.SIGKILL, "stopped": signal.SIGTERM, "frozen": signal.SIGSTOP}
        if trial.fault in signals:
            self.signal(trial.broker, signals[trial.fault])
        else:
            self.bridge.silence(trial.broker, spares_client=trial.fault == "isolated")
        time.sleep(trial.length_s)
        if trial.fault not in signals:
            self.bridge.end_silence(trial.broker)
        elif trial.fault == "frozen":
            self.signal(trial.broker, signal.SIGCONT)
        else:
            self.processes[trial.broker].wait()
            self.start(trial.broker)
        wait_for("the replicas", self.healthy)

    def play(self, trial: Trial) -> Seen:
        users = self.ready_users(trial)
        self.break_and_mend(trial)
        return Seen(*(round(float(word), 1) for word in users.communicate("\n")[0].split()[-3:]))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    add_options(parser)
    arguments = parser.parse_args()
    prepare(parser, arguments, LIMIT_S)
    with contextlib.closing(Rig(arguments.jars)) as rig:
        rig.set_up()
        print(f"{rig.version()}, librdkafka {libversion()[0]}", flush=True)
        for line in sys.stdin:
            print(json.dumps(rig.play(Trial(**json.loads(line)))), flush=True)


if __name__ == "__main__":
    main()
