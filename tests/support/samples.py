"""Test scripts take a part of their larger samples, and the whole with `tests/run.sh --all`. seeds.hpp does the same for C++."""
import os

WHOLE = "NINES_WHOLE_SAMPLES" in os.environ


def every(step, items):
    """The first of the items and every `step`th after it, or all of them."""
    return list(items)[::1 if WHOLE else step]


def first(count, items):
    """So many of the items, or all of them. List the cheap ones first."""
    return list(items)[:None if WHOLE else count]
