"""Which files of the working tree were added or changed since the rules came into force."""
import pathlib
import shutil
import subprocess
import tempfile

from .tools import CACHE, HOUSE, SOURCE, skip

# Release 0.3.0 decides which rules apply to a file. This commit never changes, because a later one would make added files count as old.
BASELINE = "1c55d5ee"


def last_release() -> str:
    """The commit of the newest release. Only its folder has a surface.txt."""
    return next(HOUSE.parent.glob("released/*/surface.txt")).parent.name


def git(*arguments: str, check: bool = True) -> subprocess.CompletedProcess[str]:
    return subprocess.run(["git", *arguments], cwd=SOURCE, check=check, capture_output=True, text=True)


def names(*arguments: str) -> list[str]:
    return git(arguments[0], "-z", *arguments[1:]).stdout.split("\0")[:-1]


def files(*patterns: str) -> list[str]:
    """All files of the working tree but ignored ones."""
    listed = names("ls-files", "--cached", "--others", "--exclude-standard", "--", *patterns)
    return sorted({path for path in listed if (SOURCE / path).is_file()})


def require_commit(commit: str) -> None:
    if not shutil.which("git"):
        skip("git is not installed")
    if (found := git("rev-parse", "--git-dir", check=False)).returncode != 0:
        skip(f"{SOURCE} is not a git checkout, so its new files are unknown. {found.stderr.strip()}")
    if git("cat-file", "-e", commit + "^{commit}", check=False).returncode != 0:
        skip(f"this clone lacks commit {commit}. To get it: git fetch --unshallow")


class Changes:
    def __init__(self, commit: str = BASELINE) -> None:
        require_commit(commit)
        self.commit = commit
        self.old = set(names("ls-tree", "-r", "--name-only", commit))
        self.changed: dict[str, str] = {}  # The earlier path of each changed or renamed file.
        fields = iter(names("diff", "--name-status", "--find-renames", "-l0", "--diff-filter=MRT", commit))
        for status in fields:
            earlier = next(fields)
            self.changed[next(fields) if status.startswith("R") else earlier] = earlier
        self.added = set(files()) - self.old - self.changed.keys()

    def among(self, paths: list[str]) -> list[str]:
        return [path for path in paths if path in self.added or path in self.changed]

    def old_tree(self) -> pathlib.Path:
        """A folder with the files of the commit. It is unpacked once."""
        folder = CACHE / "trees" / git("rev-parse", self.commit + "^{tree}").stdout.strip()
        if folder.exists():
            return folder
        folder.parent.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=folder.parent) as scratch:
            git("archive", "-o", f"{scratch}/old.tar", self.commit)
            shutil.unpack_archive(f"{scratch}/old.tar", f"{scratch}/tree")
            try:
                pathlib.Path(scratch, "tree").rename(folder)
            except OSError:
                if not folder.exists():  # Otherwise another run was faster.
                    raise
        return folder
