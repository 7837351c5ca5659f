"""With a slow disk, `nines incident` fails as many puts as a real etcd, and recovers when it does.

With --write, it puts today's table into README.md.
"""
import os
import pathlib
import re
import sys

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[2]
HEADER = ["| slow member | delay, ms | failed puts | normal after, s | p50, ms | p99, ms | new leader |",
          "|---" * 7 + "|"]
# README.md and the manual state these.
KNOWN_DIFFERENCES = {("leader", 1600), ("leader", 2000), ("leader", 3000), ("follower", 1600)}


def main() -> None:
    sys.dont_write_bytecode = True
    sys.path[0] = str(ROOT)
    from tests.real.slow_disk.predict import predictions
    from tests.real.slow_disk.trials import DELAYS_MS, cases, median, read

    today = predictions(os.environ.get("NINES", str(ROOT / "build/release/nines")), DELAYS_MS)
    sources = read(HERE / "etcd.csv"), read(HERE / "predicted.csv"), today
    lines, different = list(HEADER), set()
    for role, delay_ms in cases(DELAYS_MS):
        real, _, model = columns = [median(trials, role, delay_ms) for trials in sources]
        cells = [" / ".join(f"{getattr(one, name):.0f}" for one in columns)
                 for name in ("failed", "normal_s", "p50_ms", "p99_ms", "new_leader")]
        lines.append(f"| {role} | {delay_ms} | {' | '.join(cells)} |")
        if (abs(model.failed - real.failed) > real.failed / 4 or model.new_leader != real.new_leader
                or abs(model.normal_s - real.normal_s) > max(3, real.normal_s / 4)):
            different.add((role, delay_ms))
    table, page = "\n".join(lines) + "\n", HERE / "README.md"
    print(table)
    if "--write" in sys.argv:
        page.write_text(re.sub(r"(?m)^\| slow member.*\n(\|.*\n)*", table, page.read_text()))
    if different != KNOWN_DIFFERENCES:
        sys.exit(f"these cases differ from the real ones: {sorted(different)}")
    if table not in page.read_text():
        sys.exit("README.md has another table; --write replaces it")


if __name__ == "__main__":
    main()
