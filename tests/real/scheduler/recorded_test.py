#!/usr/bin/python3
"""The layouts that the real scheduler made survive every zone as often as `nines` predicts from the same values."""
import pathlib
import sys
import tempfile

from layouts import CASES, RECORDED, compare, is_in_interval, survives_every_zone

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from samples import every  # noqa: E402

assert survives_every_zone("abcabc", 3) and not survives_every_zone("abcacb", 3) and not survives_every_zone("adaebf", 4)
assert is_in_interval(0.12, 21, 100) and not is_in_interval(0.11, 21, 100) and not is_in_interval(1, 19, 20)
with tempfile.TemporaryDirectory() as name:
    sys.exit(0 if compare(pathlib.Path(name), RECORDED, every(6, CASES)) else 1)
