"""Whether ordinary questions are slow or silent: 60 drawn ones, each next to the solved demo.

    python3 bench/questions.py              # all questions
    python3 bench/questions.py 7 31         # those with these numbers
    python3 bench/questions.py --list       # only print them
    python3 bench/questions.py --seed 2     # 60 other ones

A question is `run --method exact`, `explain`, or `sweep --vary` with three values. It is about any product, with up to
30 brokers, 2,000 partitions and 5 regions. It runs on one thread, with standard error on a terminal. It is slow if a
design takes more than 30 times the CPU time of the solved demo, and is then killed. It is silent if the terminal gets
nothing for more than two seconds. Ends with 1 if more than one in twenty is slow, or if one is silent or fails.
NINES is the program; build/release/nines by default.
"""
import argparse
import dataclasses
import math
import os
import pty
import random
import resource
import signal
import statistics
import subprocess
import sys
import time

HERE = os.path.dirname(os.path.abspath(__file__))
NINES = os.path.abspath(os.environ.get("NINES", os.path.join(HERE, "..", "build", "release", "nines")))
DEMO = "run camunda-three-zones --method exact"
QUESTIONS = 60
MOST_RATIO = 30
MOST_SILENCE_S = 2
ANSWERED = (0, 4, 7)  # Exit codes: expectations hold, fail or are undecided.
REFUSED = 3  # The design is valid, so the solver has refused it and said why.

# Products with one Raft group, and products with one for each partition.
SINGLE = ("etcd-three-zones", "kraft-three-zones",
          *(f"etcd-three-zones --set cluster.profile={name}" for name in ("consul-1", "vault", "nomad", "nuraft")))
PARTITIONED = ("camunda-three-zones", "nats-three-zones", "rabbitmq-three-zones", "redpanda-three-zones",
               *(f"redpanda-three-zones --set cluster.profile={name}" for name in ("cockroachdb", "tikv")))


@dataclasses.dataclass(frozen=True)
class Question:
    command: str
    designs: int = 1


@dataclasses.dataclass(frozen=True)
class Run:
    cpu_s: float
    silence_s: float  # The longest time without output.
    exit_code: int


def log_uniform(draws: random.Random, least: int, most: int) -> int:
    return round(least * math.pow(most / least, draws.random()))


def draw_design(draws: random.Random, product: str) -> dict[str, int]:
    regions = draws.choice((1, 1, 1, 2, 3, 3, 4, 5))
    if product in SINGLE:
        return {"regions": regions, "members": draws.choice([count for count in (3, 5, 7) if count >= regions])}
    brokers = log_uniform(draws, max(3, regions), 30)
    return {"regions": regions, "brokers": brokers, "partitions": log_uniform(draws, 3, 2000)}


def settings(design: dict[str, int]) -> str:
    return " ".join(f"--set {key}={value}" for key, value in design.items())


def is_valid(product: str, design: dict[str, int]) -> bool:
    words = f"validate {product} {settings(design)}".split()
    return subprocess.run([NINES, *words], capture_output=True).returncode == 0


def draw_question(draws: random.Random, product: str, command: str) -> Question:
    """Draws again while the program refuses a design as invalid."""
    for _ in range(1000):
        design = draw_design(draws, product)
        if command != "sweep":
            if is_valid(product, design):
                return Question(f"{command} {product} {settings(design)}")
            continue
        key = draws.choice(list(design))
        values = sorted({design.pop(key), *(draw_design(draws, product)[key] for _ in range(2))})
        if len(values) == 3 and all(is_valid(product, {**design, key: value}) for value in values):
            return Question(f"sweep {product} {settings(design)} --vary {key}={','.join(map(str, values))}", 3)
    sys.exit(f"no valid design of {product}")


def draw_questions(seed: int) -> list[Question]:
    """Every product gets every command. Partitioned products have more designs, so they get the other questions."""
    products = SINGLE + 3 * PARTITIONED
    commands = ("run --method exact", "explain", "sweep")
    draws = random.Random(seed)
    return [draw_question(draws, products[number // 3], commands[number % 3]) for number in range(QUESTIONS)]


def has_output(screen: int) -> bool:
    """Waits for output. False if the program has closed the terminal."""
    try:
        return os.read(screen, 1 << 16) != b""
    except OSError:
        return False


def measure(command: str, most_cpu_s: float) -> Run:
    screen, terminal = pty.openpty()
    process = subprocess.Popen([NINES, *command.split(), "-j1"], stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                               stderr=terminal, env={**os.environ, "TERM": "xterm"})
    os.close(terminal)
    resource.prlimit(process.pid, resource.RLIMIT_CPU, (math.ceil(most_cpu_s), math.ceil(most_cpu_s)))
    outputs = [time.monotonic()]
    while has_output(screen):
        outputs.append(time.monotonic())
    outputs.append(time.monotonic())
    os.close(screen)
    _, status, usage = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    silence_s = max(later - earlier for earlier, later in zip(outputs, outputs[1:]))
    return Run(usage.ru_utime + usage.ru_stime, silence_s, process.returncode)


def verdicts_of(run: Run, ratio: float) -> list[str]:
    is_killed = run.exit_code == -signal.SIGKILL
    found = {"slow": is_killed or ratio > MOST_RATIO, "silent": run.silence_s > MOST_SILENCE_S,
             "refused": run.exit_code == REFUSED, "failed": not is_killed and run.exit_code not in (*ANSWERED, REFUSED)}
    return [verdict for verdict, holds in found.items() if holds]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("numbers", nargs="*", type=int)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--list", action="store_true")
    options = parser.parse_args()
    chosen = [(number, question) for number, question in enumerate(draw_questions(options.seed), 1)
              if not options.numbers or number in options.numbers]
    if not chosen:
        parser.error(f"the questions have the numbers 1 to {QUESTIONS}")
    if options.list:
        print("\n".join(f"{number:2}  {question.command}" for number, question in chosen))
        return 0

    demos_s = [measure(DEMO, 60).cpu_s for _ in range(2)]
    ratios: list[float] = []
    verdicts: list[str] = []
    print("    ratio  silence")
    for number, question in chosen:
        demos_s.append(measure(DEMO, 60).cpu_s)  # The speed of a shared machine changes.
        reference_s = question.designs * statistics.median(demos_s[-3:])
        run = measure(question.command, MOST_RATIO * reference_s)
        ratios.append(run.cpu_s / reference_s)
        own = verdicts_of(run, ratios[-1])
        verdicts += own
        print(f"{number:2} {ratios[-1]:6.1f} {run.silence_s:6.1f} s  {' '.join(own):12}{question.command}", flush=True)
    slow, silent, failed = (verdicts.count(verdict) for verdict in ("slow", "silent", "failed"))
    print(f"Of {len(chosen)} questions, {slow} are slow, {silent} are silent and {failed} failed. "
          f"The median ratio is {statistics.median(ratios):.1f}; the demo takes {statistics.median(demos_s):.2f} s.")
    return int(20 * slow > len(chosen) or silent > 0 or failed > 0)


if __name__ == "__main__":
    sys.exit(main())
