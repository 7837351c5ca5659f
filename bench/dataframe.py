"""How long the Python package takes to open a large sweep as a DataFrame, next to the time that xarray takes to load the same file.

    python3 bench/dataframe.py            # first solves a sweep of 100,000 designs, which takes minutes
    python3 bench/dataframe.py big.h5     # makes the file if it is missing, and keeps it

Rounds are interleaved, and the median CPU time counts. The faster of xarray's two engines is the reference. Ends with 1 if the bound is missed.
NINES is the program; build/release/nines by default.
"""
import argparse
import functools
import os
import pathlib
import statistics
import sys
import tempfile
import time
from typing import Callable

import xarray

ROOT = pathlib.Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT / "analysis/python"))
os.environ.setdefault("NINES", str(ROOT / "build/release/nines"))
import nines  # noqa: E402

BOUND = 2.0
AXES = {"faults.zone-outage.rate": {"from": "0.05/year", "to": "0.45/year", "values": 1000},
        "faults.operator-error.rate": {"from": "0.1/year", "to": "0.3/year", "values": 100}}


def cpu_seconds(work: Callable[[], object]) -> float:
    start = time.process_time()
    work()
    return time.process_time() - start


def measure(file: pathlib.Path, rounds: int) -> bool:
    if not file.exists():
        nines.sweep("camunda-three-zones", axes=AXES, method="exact", out=file)
    cases: dict[str, Callable[[], object]] = {
        "xarray, netcdf4": functools.partial(xarray.load_dataset, file, engine="netcdf4"),
        "xarray, h5netcdf": functools.partial(xarray.load_dataset, file, engine="h5netcdf"),
        "to_dataframe()": lambda: nines.open(file).to_dataframe(),
        "to_dataframe(intervals=True)": lambda: nines.open(file).to_dataframe(intervals=True),
    }
    times = [{name: cpu_seconds(work) for name, work in cases.items()} for _ in range(rounds)]
    medians = {name: statistics.median(one[name] for one in times) for name in cases}
    reference = min(medians["xarray, netcdf4"], medians["xarray, h5netcdf"])
    print(f"{len(nines.open(file)):,} designs, {file.stat().st_size / 1e6:.0f} MB")
    for name, seconds in medians.items():
        print(f"  {name:30} {seconds:.2f} s  {seconds / reference:.2f} x")
    ratio = medians["to_dataframe()"] / reference
    print(f"to_dataframe() takes {ratio:.2f} x the time of xarray (at most {BOUND:g}){'' if ratio <= BOUND else '  MISSED'}")
    return ratio <= BOUND


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("file", nargs="?", type=pathlib.Path, help="the result of a sweep")
    parser.add_argument("--rounds", type=int, default=5)
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        sys.exit(0 if measure(arguments.file or pathlib.Path(folder, "sweep.h5"), arguments.rounds) else 1)
