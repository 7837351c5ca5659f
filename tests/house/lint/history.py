"""Which files of the working tree were added or changed since the rules came into force."""
import pathlib
import re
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


def renames(commit: str) -> dict[str, str]:
    """Today's path of each file of the commit that was moved. Commits are followed one by one, because Git no longer recognises a file after many edits."""
    first: dict[str, str] = {}
    options = ("--name-status", "--find-renames", "-l0", "--diff-filter=R")
    fields = iter(names("log", "--reverse", "--first-parent", "--format=", *options, commit + "..HEAD") + names("diff", *options, "HEAD"))
    for _ in fields:
        earlier, later = next(fields), next(fields)
        first[later] = first.pop(earlier, earlier)
    return {earliest: path for path, earliest in first.items()}


def with_paths(text: str, moved: dict[str, str]) -> tuple[list[str], list[str]]:
    """The includes of a text and its other lines, with today's paths. A move changes the order of includes, so they are sorted."""
    lines = re.sub(r"\w+(/\w+)+\.\w+", lambda found: moved.get(found[0], found[0]), text).split("\n")
    return sorted(line for line in lines if line.startswith("#include")), [line for line in lines if not line.startswith("#include")]


class Changes:
    def __init__(self, commit: str = BASELINE) -> None:
        require_commit(commit)
        self.commit = commit
        self.tree = git("rev-parse", commit + "^{tree}").stdout.strip()
        self.old = set(names("ls-tree", "-r", "--name-only", commit))
        present = set(files())
        self.moved = {earlier: path for earlier, path in renames(commit).items() if earlier in self.old and path in present}
        # The earlier path of each changed or moved file.
        self.changed = {path: path for path in names("diff", "--name-only", "--no-renames", "--diff-filter=MT", commit)}
        self.changed |= {path: earlier for earlier, path in self.moved.items()}
        self.added = present - self.old - self.changed.keys()
        self.edited: dict[str, bool] = {}

    def is_edited(self, path: str) -> bool:
        """Whether a file differs in more than its own path and the paths of the files that it names."""
        if path in self.changed and path not in self.edited:
            before = (self.old_tree() / self.changed[path]).read_text(errors="replace")
            self.edited[path] = with_paths(before, self.moved) != with_paths((SOURCE / path).read_text(errors="replace"), {})
        return self.edited.get(path, path in self.added)

    def among(self, paths: list[str]) -> list[str]:
        return [path for path in paths if self.is_edited(path)]

    def old_tree(self) -> pathlib.Path:
        """A folder with the files of the commit. It is unpacked once."""
        folder = CACHE / "trees" / self.tree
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
