"""Records the finished shards of a release: python3 tests/released/shards.py PROGRAM NAME. record.py does this for a new release.

NAME/shards.tar.xz gets the journals of each sweep in sweeps/, and the result that the release itself merged from them."""
import shutil
import sys
import tarfile
import tempfile
from pathlib import Path

sys.dont_write_bytecode = True  # The source tree stays as it is.
import surface  # noqa: E402

HERE = Path(__file__).resolve().parent


def record(program: Path, release: Path) -> None:
    with tempfile.TemporaryDirectory() as scratch, tarfile.open(release / "shards.tar.xz", "w:xz") as archive:
        folder = Path(scratch)
        for sweep in sorted(HERE.glob("sweeps/*.yaml")):
            shutil.copy(sweep, folder)
            result = f"{sweep.stem}.csv"
            for shard in ("1/2", "2/2"):
                surface.asked(program, "sweep", sweep.name, "--shard", shard, "-o", result, folder=folder)
            surface.asked(program, "merge", result, folder=folder)
            for name in (result, f"{result}.journal"):
                archive.add(folder / name, name)


if __name__ == "__main__":
    record(Path(sys.argv[1]).resolve(), HERE / sys.argv[2])
