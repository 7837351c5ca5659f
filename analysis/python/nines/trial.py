"""Reads a whole HDF5 file from standard input, with limits on time and memory. A damaged file then ends only this process.

The arguments are the folders in which the calling Python looks for modules.
"""
import resource
import sys
from typing import Any


def read_all(group: Any, most_values: int) -> None:
    vars(group)
    for variable in group.variables.values():
        if variable.size > most_values:
            sys.exit(1)
        vars(variable)
        variable[...]
    for inner in group.groups.values():
        read_all(inner, most_values)


def lower(limit: int, value: int) -> None:
    hard = resource.getrlimit(limit)[1]
    value = value if hard == resource.RLIM_INFINITY else min(value, hard)
    resource.setrlimit(limit, (value, value))


def main() -> None:
    sys.path[:] = sys.argv[1:]
    import netCDF4
    content = sys.stdin.buffer.read()
    most_values = 1_000_000 + 2 * len(content)  # The program has the same limit.
    with open("/proc/self/statm") as memory:
        used = int(memory.read().split()[0]) * resource.getpagesize()
    lower(resource.RLIMIT_AS, used + (1 << 30) + 64 * len(content))
    lower(resource.RLIMIT_CPU, 10 + (len(content) >> 20))
    lower(resource.RLIMIT_CORE, 0)
    read_all(netCDF4.Dataset("result.h5", memory=content), most_values)


if __name__ == "__main__":
    main()
