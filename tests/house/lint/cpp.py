"""The rules for C++: an added file has no finding, and a changed file has no new one."""
import collections
import os
import re
import subprocess

from .clang_tidy import Tree, is_compile_error
from .history import Changes
from .tools import SOURCE, Finding, linter

# Only --all installs the other simulators. The programs of releases are copies that never change.
PATTERNS = ("*.cpp", "*.hpp", ":!bench/peers/*ns3*", ":!bench/peers/*simgrid*", ":!tests/released/*/consumer/*")
# A change of these files can add a finding to any file.
RULES = [".clang-tidy", "tests/house/lint/clang_tidy.py", "tests/house/linter.sh"]
NARROW_STYLE = "{BasedOnStyle: InheritParentConfig, ColumnLimit: 110, PenaltyExcessCharacter: 1000000}"


def not_yet_checked(paths: list[str], release: Changes) -> list[str]:
    """A release has passed the same rules, so only the files that differ from it need a check."""
    return paths if release.among(RULES) else release.among(paths)


def identity(finding: Finding, tree: Tree) -> tuple[str, str]:
    """A finding stays the same one if its line moves, or is indented differently."""
    return finding.text, "".join(tree.text(finding.path).split("\n")[finding.line - 1].split())


def without_known(findings: list[Finding], paths: set[str], old: Tree, changes: Changes) -> list[Finding]:
    """Drops the findings that the earlier versions of `paths` had. Each of these excuses only one."""
    results = old.findings([changes.changed[path] for path in paths if path in changes.changed])
    earlier = {one for found in results.values() for one in found if not is_compile_error(one)}
    known = collections.Counter((one.path, identity(one, old)) for one in earlier)
    today = Tree(SOURCE)
    left = []
    for finding in findings:
        key = (changes.changed[finding.path], identity(finding, today))
        known[key] -= 1
        if known[key] < 0:
            left.append(finding)
    return left


def check_cpp(paths: list[str], changes: Changes) -> list[Finding]:
    results = Tree(SOURCE).findings(changes.among(paths))
    everything = sorted({finding for found in results.values() for finding in found})
    new = [one for one in everything if one.path in changes.added or is_compile_error(one)]
    doubtful = [one for one in everything if one.path in changes.changed and one not in new]
    if not doubtful:
        return new
    old = Tree(changes.old_tree())
    owners = {finding.path for finding in doubtful}
    left = set(without_known(doubtful, owners, old, changes))
    # Some findings in a header appear only with a file that uses it.
    users = {path for path, found in results.items() if left.intersection(found)}
    return sorted(new + without_known(doubtful, owners | users, old, changes))


def check_new_folders(paths: list[str], changes: Changes) -> list[Finding]:
    """A new folder has the narrow style, which layout_test.sh then applies. A folder that old files were moved to is not new."""
    old = {os.path.dirname(path) for path in (*changes.old, *changes.changed) if path.endswith((".cpp", ".hpp"))}
    findings = []
    examples = {os.path.dirname(path): path for path in paths}
    for folder in sorted(examples.keys() - old):
        command = [linter("clang-format"), "--dump-config", examples[folder]]
        style = subprocess.run(command, cwd=SOURCE, check=True, capture_output=True, text=True).stdout
        if not re.search(r"^ColumnLimit: +110$.*^PenaltyExcessCharacter: +1000000$", style, re.M | re.S):
            findings.append(Finding(f"{folder}/.clang-format", 1, f"write {NARROW_STYLE} [new-folder]"))
    return findings
