"""Records the trials of a plan. All rigs run at once, each in namespaces of its own."""
import concurrent.futures
import contextlib
import hashlib
import pathlib
import subprocess
import sys
import time

from tests.real.clients.libraries import build, servers
from tests.real.clients.libraries.trial import read_trials
from tests.real.harness import network
from tests.real.harness.record import header

STAGGER_S = 12  # Between the starts of two probes. Java needs a whole processor at first.


def digest_of_plan(folder: pathlib.Path) -> str:
    """Each recording holds it, which shows that the predictions were not changed afterwards."""
    return hashlib.sha256((folder / "plan.jsonl").read_bytes()).hexdigest()[:16]


def record(folder: pathlib.Path) -> None:
    """Keeps the recordings that exist, so a second call repeats only the rigs that ended with an error."""
    trials = [trial for trial in read_trials(folder) if not (folder / f"{trial.rig}.jsonl").exists()]
    # The longest rigs start first.
    trials.sort(key=lambda trial: (trial.fault == "crashed", trial.library != "nats-go"))
    programs = {program for trial in trials for program in servers.CLUSTERS[trial.uses.product].programs}
    network.skip_without([*sorted(programs), *build.TOOLS, "haproxy", "nft", "nsenter"])
    build.build()
    began = time.time()
    facts = {"clients": build.versions(), "haproxy": network.run("haproxy", "-v").split()[2],
             "plan": digest_of_plan(folder)}
    rigs: dict[str, subprocess.Popen[str]] = {}

    def finish(name: str, version: str) -> None:
        time.sleep(STAGGER_S * list(rigs).index(name))
        rows = rigs[name].communicate("\n")[0]
        if rigs[name].returncode == 0:
            (folder / f"{name}.jsonl").write_text(header(version, began, **facts) + rows)
            print(f"{name}: recorded after {time.time() - began:.0f} s", flush=True)

    with concurrent.futures.ThreadPoolExecutor(len(trials) or 1) as pool, contextlib.ExitStack() as stack:
        for name in dict.fromkeys(trial.rig for trial in trials):
            command = [sys.executable, "-m", "tests.real.clients.libraries.rig", str(folder), name]
            rigs[name] = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
            stack.callback(rigs[name].kill)
        # Starting servers take all processors, so no client starts before the last server runs.
        versions = [rig.stdout.readline().strip() for rig in rigs.values() if rig.stdout]
        print(f"The servers run after {time.time() - began:.0f} s.", flush=True)
        list(pool.map(finish, rigs, versions))
    if broken := [name for name, rig in rigs.items() if rig.returncode]:
        sys.exit(f"These rigs ended with an error: {', '.join(broken)}. Record again to add them.")
