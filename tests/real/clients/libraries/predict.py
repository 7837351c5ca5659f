"""Asks `nines` what a trial will show, and writes the plan: the trials with their predictions."""
import csv
import dataclasses
import json
import math
import pathlib
import statistics
import subprocess
import tempfile
from collections.abc import Iterator

import yaml

from tests.real.clients.libraries.trial import LIBRARIES, LIMIT_S, RATE, SERVERS, Trial, as_lines, draw_trials
from tests.real.harness import scenario
from tests.real.harness.products import PRODUCTS

SCOPES_AND_EFFECTS = {"crashed": ("broker", "stop"), "frozen": ("broker", "pause"), "dead": ("node", "stop")}
FAULT_AT_S = 10
SEEDS = range(1, 4)
SIMULATED_RATE = 30
Z_95 = 1.96
ELECTION_S = 15  # Requests that wait for an election are answered by then.
# These save time. Waits and proposals follow from the library's timers, not from sampled elections.
SHORT_RUN = ["--years", "0.001", "--replications", "1"]
NO_FAULTS = ["--set", "faults={}"]


@dataclasses.dataclass(frozen=True)
class Figure:
    """A predicted time, and half the width of its 95 % range for the trial's number of clients."""

    seconds: float
    chance: float = 0


def client_of(trial: Trial) -> dict[str, object]:
    via: dict[str, object] = {"kind": trial.via}
    if trial.via != "direct":
        via.update(removesAfter=f"{trial.removes_after_s}s", closesConnections=trial.closes_connections,
                   findsFrozen=trial.finds_frozen)
    client: dict[str, object] = {"library": trial.library, "via": via, "timeout": f"{trial.uses.timeout_s}s"}
    if trial.options:
        client["options"] = {name: f"{seconds:g}s" for name, seconds in trial.options.items()}
    if trial.library == "camunda-java-rest":
        client["requestEvery"] = f"{trial.clients / RATE:g}s"
    return client


def scenario_of(trial: Trial) -> str:
    """Group n prefers server n; server 1 is the victim. A follower of Camunda stands for a mock gateway."""
    groups = trial.uses.groups
    product = dataclasses.replace(PRODUCTS.get(trial.uses.product, PRODUCTS["etcd"]), nodes=SERVERS,
                                  profile=trial.uses.profile, groups=groups, period_s=groups / RATE)
    placement = [[(group + step) % SERVERS for step in range(SERVERS)] for group in range(groups)]
    scope, effect = SCOPES_AND_EFFECTS[trial.fault]
    end_s = FAULT_AT_S + LIMIT_S
    return scenario.head(product, "What do real libraries lose?", placement) + f"""\
  client: {json.dumps(client_of(trial))}
faults:
  trial: {{scope: {scope}, effect: {effect}, rate: 1/year, duration: {LIMIT_S}s, source: assumption}}
incidents:
  trial:
    length: {end_s + trial.uses.timeout_s + 1}s
    load: {{steps: [{{from: 0s, rate: {SIMULATED_RATE}/s}}, {{from: {end_s}s, rate: 0/s}}]}}
    clients: {{timeout: {trial.uses.timeout_s}s, spacing: spaced, retries: off}}
    script: [{{at: {FAULT_AT_S}s, fault: {effect}, on: {scope}-1}}]
"""


def ask(nines: str, command: str, trial: Trial, *options: str) -> str:
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        file.write(scenario_of(trial))
        file.flush()
        return subprocess.check_output([nines, command, file.name, "--quiet", *options], text=True)


def chance_of_loss(shares: list[float], clients: int) -> float:
    """`shares` holds the failed share in each second after the fault.

    A third of the clients begins at the victim. Three times the share is the probability that one of them
    is still without service, which gives the variance of its outage.
    """
    left = [SERVERS * share for share in shares]
    # A falling curve within 0 and 1 is fitted, so that neither elections nor noise widen the range.
    blocks = [left[:ELECTION_S]]
    for value in left[ELECTION_S:]:
        blocks.append([value])
        while len(blocks) > 1 and statistics.fmean(blocks[-2]) < statistics.fmean(blocks[-1]):
            blocks[-2:] = [blocks[-2] + blocks[-1]]
    left = [min(1, max(0, statistics.fmean(block))) for block in blocks for _ in block]
    variance = sum((2 * second + 1) * value for second, value in enumerate(left)) - sum(left) ** 2
    return Z_95 * math.sqrt(max(0, variance) * clients / SERVERS) / clients


def predict_loss(nines: str, trial: Trial) -> Figure:
    shares = [0.0] * LIMIT_S
    for seed in SEEDS:
        answer = ask(nines, "incident", trial, "--seed", str(seed), "--format", "csv")
        for row in csv.DictReader(answer.splitlines()):
            second = min(max(0, int(float(row["from_s"]) - FAULT_AT_S)), LIMIT_S - 1)
            shares[second] += (float(row["offered"]) - float(row["completed"])) / SIMULATED_RATE / len(SEEDS)
    # A client with several connections has no single outage.
    pooled = trial.library == "camunda-java-rest" or (trial.library, trial.via) == ("etcd-go", "direct")
    chance = 0 if pooled else chance_of_loss(shares, trial.clients)
    return Figure(round(abs(sum(shares)), 1), round(chance, 1))


def predict_wait(nines: str, trial: Trial) -> Figure:
    metrics = json.loads(ask(nines, "run", trial, *SHORT_RUN, "--format", "json"))["metrics"]
    if "impact.trial.worker_wait" not in metrics:  # No worker waits.
        return Figure(0)
    share, wait = (metrics[f"impact.trial.worker_{name}"]["value"] for name in ("share", "wait"))
    return Figure(round(share * wait, 1))


def predict(nines: str, trial: Trial) -> dict[str, Figure]:
    figures = {"loss": predict_loss(nines, trial)}
    if trial.workers:
        figures["wait"] = predict_wait(nines, trial)
    return figures


def proposals(nines: str) -> Iterator[tuple[Trial, Figure]]:
    """Each setting that `explain` proposes for a default client, with its stated time."""
    seen = []
    for name, library in LIBRARIES.items():
        usual = Trial("", name, "dead", {}, proposed=True)
        if "direct" not in library.ways:
            usual = dataclasses.replace(usual, via="service", removes_after_s=50, finds_frozen=True)
        answer = ask(nines, "explain", usual, *NO_FAULTS, "--format", "json")
        for row in json.loads(answer)["client_settings"]["rows"]:
            options = {key: float(time.rstrip("s")) for key, time in yaml.safe_load(row["options"]).items()}
            trial = dataclasses.replace(usual, library=row["library"], options=options)
            if trial not in seen:
                seen.append(trial)
                yield dataclasses.replace(trial, name=f"P{len(seen)}"), Figure(round(row["after"], 1))


def plan(nines: str, drawn: list[Trial]) -> list[tuple[Trial, dict[str, Figure]]]:
    """The drawn trials and the proposals, with their predictions."""
    proposed = [(trial, {"recovery": stated}) for trial, stated in proposals(nines)]
    return [(trial, predict(nines, trial)) for trial in drawn] + proposed


def write_plan(nines: str, folder: pathlib.Path, seed: int) -> None:
    if any(folder.glob("*.jsonl")):
        raise SystemExit(f"{folder} already holds a plan or a recording. Remove them, or use another folder.")
    rows = [{"trial": trial, "predicted": figures} for trial, figures in plan(nines, draw_trials(seed))]
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "plan.jsonl").write_text(f"# seed: {seed}\n{as_lines(rows)}")
