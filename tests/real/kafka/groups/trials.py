"""Draws faults, and asks `nines` what producers and consumers see of them."""
import dataclasses
import json
import pathlib
import random
import subprocess
from typing import NamedTuple

HERE = pathlib.Path(__file__).resolve().parent
PLAN, RECORDED = HERE / "plan.jsonl", HERE / "recorded.jsonl"
BROKERS = 4
TRIALS = 30
TIMEOUTS = {"kafka-java": "request.timeout.ms", "librdkafka": "socket.timeout.ms"}
LENGTHS_S = {"killed": (20, 30), "stopped": (15, 25), "frozen": (15, 80), "silent": (70, 90), "isolated": (30, 80)}


@dataclasses.dataclass(frozen=True)
class Trial:
    number: int
    fault: str
    broker: int
    length_s: int
    library: str
    acks: str
    timeout_s: int  # 0 is the library's default.


class Seen(NamedTuple):
    producer_s: float
    consumer_s: float
    lost: float


def draw(seed: int) -> list[Trial]:
    dice = random.Random(seed)
    faults = dice.choices(list(LENGTHS_S), weights=[2, 1, 2, 4, 4], k=TRIALS)
    return [Trial(number, fault, dice.randrange(BROKERS), dice.randint(*LENGTHS_S[fault]), dice.choice(list(TIMEOUTS)),
                  dice.choice(["all", "1"]), dice.choice([0, 0, 15])) for number, fault in enumerate(faults, 1)]


def script_of(trial: Trial) -> list[dict[str, object]]:
    broker = f"broker-{trial.broker}"
    others = [f"broker-{other}" for other in range(BROKERS) if other != trial.broker] + ["controller-0"]
    faults: dict[str, list[tuple[str, object]]] = {
        "killed": [("stop", broker)], "stopped": [("planned-stop", broker)], "frozen": [("pause", broker)],
        "silent": [("cut", broker)], "isolated": [("cut", [broker, other]) for other in others]}
    return [{"at": "30s", "fault": fault, "on": on, "for": f"{trial.length_s}s"} for fault, on in faults[trial.fault]]


def predict(nines: str, trial: Trial) -> Seen:
    options = {TIMEOUTS[trial.library]: f"{trial.timeout_s}s"} if trial.timeout_s else {}
    command = [nines, "incident", str(HERE / "cluster.yaml"), "--quiet", "--format", "json",
               "--set", "incidents.trial=" + json.dumps({"length": "4min", "script": script_of(trial)}),
               "--set", "cluster.client=" + json.dumps({"library": trial.library, "options": options}),
               "--set", f"acks={trial.acks}"]
    answer = json.loads(subprocess.check_output(command))
    outcome = answer["outcome"]["rows"][0]
    waits = [row["length"] for row in answer["capabilities"]["rows"] if row["capability"] == "consume"]
    return Seen(round(outcome["latency_max"], 1), round(max(waits, default=0), 1), outcome["lost_acknowledged"])


def agree(real: Seen, predicted: Seen) -> bool:
    are_near = all(abs(ours - theirs) <= max(3, theirs / 4) for theirs, ours in zip(real[:2], predicted[:2]))
    return are_near and real.lost / 2 <= predicted.lost <= real.lost * 2


def read_plan() -> list[tuple[Trial, Seen]]:
    return [(Trial(**trial), Seen(*predicted)) for trial, predicted in map(json.loads, PLAN.read_text().splitlines())]
