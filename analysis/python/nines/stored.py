"""Checks and reads the bytes of an HDF5 result, which is also a netCDF-4 file."""
import contextlib
import pathlib
import subprocess
import sys
from collections.abc import Iterator
from typing import Any

import netCDF4
import numpy as np

SIGNATURE = b"\x89HDF\r\n\x1a\n"
_CHECKSUM_MARK = b"\nnines hash "  # A file ends with this text and 16 hexadecimal digits; see analysis/export/file_checksum.cpp.


def is_intact(content: bytes) -> bool:
    """HDF5 does not notice changed bytes and can crash on them, so call this before `opened`.

    A file without a checksum (the first release wrote none) is read on trial in another process.
    """
    end = len(content) - 16
    start = end - len(_CHECKSUM_MARK)
    if content[start:end] == _CHECKSUM_MARK:
        return content[end:] == b"%016x" % _checksum(memoryview(content)[:start])
    trial = [sys.executable, "-c", pathlib.Path(__file__).with_name("trial.py").read_text(), *sys.path]
    return subprocess.run(trial, input=content, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL).returncode == 0


def _checksum(content: memoryview) -> int:
    """The hash of models/base/hash.hpp over the content's 64-bit words and its remaining bytes."""
    whole = len(content) - len(content) % 8
    mask = 0xD6E8FEB86659FD93  # The hash XORs this into each state. NumPy XORs it into the words instead, which shortens the loop.
    state = 0x2545F4914F6CDD1D ^ mask
    for words in (np.frombuffer(content[:whole], np.uint64), np.array(content[whole:].tolist(), np.uint64)):
        for word in (words ^ np.uint64(mask)).data:
            product = (state ^ word) * 0x9E3779B97F4A7C15
            state = (product >> 64) ^ (product & 0xFFFFFFFFFFFFFFFF)
    return state ^ mask


@contextlib.contextmanager
def opened(content: bytes) -> Iterator[Any]:
    """The file as a netCDF4.Dataset whose variables give plain arrays."""
    with netCDF4.Dataset("result.h5", memory=content) as file:
        file.set_auto_maskandscale(False)
        yield file


def attribute(owner: Any, name: str, default: Any = "") -> Any:
    return owner.getncattr(name) if name in owner.ncattrs() else default


def decoded(variable: Any, where: Any = slice(None)) -> Any:
    """The chosen values of a variable as a flat array. Codes are replaced by their words."""
    values = variable[...].ravel()[where]
    words = attribute(variable, "flag_meanings").split()
    if not words:
        return values
    codes = np.atleast_1d(variable.flag_values).astype(np.int64)
    order = np.argsort(codes)
    return np.array(words, dtype=object)[order][np.searchsorted(codes[order], values)]
