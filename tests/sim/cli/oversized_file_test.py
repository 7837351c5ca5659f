"""A damaged result that claims gigabytes is refused by each command that reads it, within a second of processor time and 200 MB."""
import os
import shutil
import struct
import subprocess
import sys
import tempfile
from pathlib import Path

try:
    import h5py
except ImportError as missing:
    print(f"skipped: {missing}")
    sys.exit(77)

NINES = os.environ["NINES"]
SCENARIOS = Path(os.environ["NINES_SOURCE_DIR"], "tests/released/695673d/scenarios")
READERS = {"run": ["replay bad.h5", "run bad.h5", "report bad.h5", "compare bad.h5 run.h5"], "sweep": ["report bad.h5", "advise --from bad.h5"],
           "incident": ["report bad.h5", "incident bad.h5"]}


def enlarge(kind, names):
    shutil.copy(f"{kind}.h5", "bad.h5")
    with h5py.File("bad.h5", "r+") as file:
        for name in names:
            dtype, rank, metric = file[name].dtype, file[name].ndim, file[name].attrs.get("metric")
            del file[name]
            large = file.create_dataset(name, (99_000_000,) + (1,) * (rank - 1), dtype, chunks=True)
            if metric:
                large.attrs["metric"] = metric


def enlarge_grid():
    """The sweep and its first variable agree on 99 million points, but the axes do not."""
    shutil.copy("sweep.h5", "bad.h5")
    with h5py.File("bad.h5", "r+") as file:
        axes = [file[dimension[0].name] for dimension in file["included"].dims]
        for dimension, axis in zip(file["included"].dims, axes):
            dimension.detach_scale(axis)
        del file["included"]
        large = file.create_dataset("included", (9_900, 10_000), "i1", chunks=True)
        for dimension in large.dims:
            dimension.attach_scale(axes[0])
        file.attrs.modify("points", large.size)


def enlarge_heap(kind):
    """The collection of strings with the scenario claims 3 GB, and the checksum at the end of the file is gone."""
    data = bytearray(Path(f"{kind}.h5").read_bytes()[:-28])
    struct.pack_into("<Q", data, data.rindex(b"GCOL", 0, data.index(b"apiVersion")) + 8, 3_000_000_000)
    Path("bad.h5").write_bytes(data)


def lengthen_text():
    """The name of the first metric claims 3 GB."""
    with h5py.File("run.h5") as file:
        offset = file["metric"].id.get_offset()
    data = bytearray(Path("run.h5").read_bytes()[:-28])
    struct.pack_into("<I", data, offset, 3_000_000_000)
    Path("bad.h5").write_bytes(data)


def check(calls):
    for call in calls:
        with subprocess.Popen([NINES, *call.split()], stderr=subprocess.PIPE, text=True) as process:
            said = process.stderr.read()
            _, status, usage = os.wait4(process.pid, 0)
        seconds, megabytes = usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1000
        print(f"{call}: {seconds:.2f} s, {megabytes:.0f} MB")
        assert os.waitstatus_to_exitcode(status) == 8 and "bad.h5: the file is damaged" in said, said
        assert SANITIZED or seconds < 1 and megabytes < 200


SANITIZED = subprocess.run(["grep", "-q", "__[at]san_init", NINES], check=False).returncode == 0
with tempfile.TemporaryDirectory() as folder:
    os.chdir(folder)
    for kind, scenario in (("run", "small"), ("sweep", "sweep"), ("incident", "incident")):
        subprocess.run([NINES, kind, SCENARIOS / f"{scenario}.yaml", "-q", "-o", f"{kind}.h5"], check=True, stdout=subprocess.DEVNULL)
        enlarge_heap(kind)
        check(READERS[kind])
    enlarge_grid()
    check(READERS["sweep"])
    lengthen_text()
    check(READERS["run"])
    for kind, names in (("run", ["metric"]), ("run", ["replication", "downtime_s"]), ("sweep", ["included"]), ("sweep", ["uptime.all"])):
        enlarge(kind, names)
        check(READERS[kind])
    enlarge("run", [f"outages/{name}" for name in ("outage", "replication", "partition", "start", "end")])
    check(["replay bad.h5"])
