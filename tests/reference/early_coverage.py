"""How often the downtime's interval of `--method auto` covers one long raw simulation: 4 designs with 50 seeds each.

Two are solved in slices, one of them with long cuts. Two are simulated with episodes and stop early. With a true
coverage of 95 %, fewer than 180 of 200 occur once in 900 times.
"""
import json
import os
import subprocess
import sys
import tempfile

SCENARIO = """apiVersion: nines/v1
kind: Scenario
metadata: {name: coverage}
catalogs: {faults: none}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools: {nodes: {zones: us-east-1/*, nodes: %(brokers)d}}
cluster: {profile: %(profile)s, brokers: %(brokers)d, partitions: %(partitions)d, replication: 3, state: 1MiB}
faults:
  crash: {scope: node, effect: stop, rate: 6/year, duration: {lognormal: {median: 2min, sigma: 0.5}}}
  pause: {scope: broker, effect: pause, rate: 4/year, duration: {lognormal: {median: 3s, sigma: 1}}}
  cut: {scope: zone, effect: cut, rate: 0.2/year, duration: %(cut)s}
  region: {scope: region, effect: stop, rate: 0.1/year, duration: {lognormal: {median: 1min, sigma: 0.5}}}
"""
RAW_YEARS = 20  # Replications of this length get no episodes.
SEEDS = 50
# The design, the years of a replication, what its method must name, and the replications of the raw simulation.
CASES = [({"profile": "nats-2.14", "brokers": 3, "partitions": 144, "cut": "5min"}, RAW_YEARS, "extrapolated", 60),
         ({"profile": "redpanda-24", "brokers": 3, "partitions": 72, "cut": "1h"}, RAW_YEARS, "extrapolated", 200),
         ({"profile": "kafka-4", "brokers": 3, "partitions": 3, "cut": "5min"}, 1, "episodes", 1000),
         ({"profile": "kafka-4", "brokers": 6, "partitions": 60, "cut": "5min"}, 1, "episodes", 500)]


def downtime(design, options):
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        file.write(SCENARIO % design)
        file.flush()
        words = [os.environ["NINES"], "run", file.name, "--quiet", "--format", "json", *options.split()]
        metrics = json.loads(subprocess.run(words, check=True, stdout=subprocess.PIPE).stdout)["metrics"]
    answer = metrics["downtime.minutes_per_year"]
    return answer, metrics.get("downtime.simulated", answer)


def covering(design, years, method, replications):
    raw = downtime(design, f"--seed 1000 --years {RAW_YEARS} --replications {replications}")[1]
    answers = [downtime(design, f"--method auto --seed {seed} --years {years}")[0] for seed in range(SEEDS)]
    assert all(method in one["method"] for one in answers), answers[0]
    count = sum(one["low"] <= raw["value"] <= one["high"] for one in answers)
    low, value, high = (sum(one[key] for one in answers) / SEEDS for key in ("low", "value", "high"))
    print(f"{design['profile']}: {count} of {SEEDS} cover {raw['value']:.3f} min ({raw['low']:.3f} to {raw['high']:.3f}); "
          f"on average {value:.3f} ({low:.3f} to {high:.3f})", flush=True)
    return count


if __name__ == "__main__":
    sys.exit(sum(covering(*case) for case in CASES) < 180)
