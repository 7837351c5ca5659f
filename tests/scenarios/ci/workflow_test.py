#!/usr/bin/python3
"""The commands of the example workflows, run as they stand in a repository of git: a harmless change passes, a worse architecture fails with 5."""
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as ElementTree

try:
    import yaml
except ImportError:
    print("skipped: no PyYAML")
    sys.exit(77)
if not shutil.which("git"):
    print("skipped: no git")
    sys.exit(77)

source = pathlib.Path(os.environ["NINES_SOURCE_DIR"])
nines = pathlib.Path(os.environ["NINES"])
ci = source / "scenarios/ci"

SCENARIO = (source / "tests/sim/commands/compare/shop.yaml").read_text().replace("cost.month <= 5000 USD", "uptime.all >= 99%")
SCENARIO = re.sub("(  disk-gone|operations):.*\n", "", SCENARIO).replace("replications: 10", "replications: 60")  # They make the solver slow.
DESIGNS = """\
apiVersion: nines/v1
kind: Sweep
metadata: {name: designs}
scenario: cluster.yaml
axes: {cluster.replication: [1, 3]}
expect: [uptime.all >= 99.99%]
"""


def commands(name):
    """Scripts by step, without what installs the program."""
    document = yaml.safe_load((ci / name).read_text())
    if "jobs" in document:
        steps = [step["run"] for step in document["jobs"]["nines"]["steps"] if "run" in step]
    else:
        steps = document["nines"]["script"]
    return [step for step in steps if "nines.tar.gz" not in step]


def git(folder, *words):
    return subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@example.org", "-c", "init.defaultBranch=main", *words],
                          cwd=folder, check=True, capture_output=True, text=True).stdout.strip()


def check_out(name, origin, work):
    """Clones the branch as the workflow's service does, and returns the variables that the service sets."""
    if name.startswith("gitlab"):
        depth = yaml.safe_load((ci / name).read_text())["nines"]["variables"]["GIT_DEPTH"]
        git(origin, "clone", "-q", *([] if depth == "0" else ["--depth", depth]), "--single-branch", "-b", "change", origin.as_uri(), str(work))
        return {"CI_MERGE_REQUEST_DIFF_BASE_SHA": git(origin, "merge-base", "main", "change")}
    git(origin, "checkout", "-qb", "merged", "main")
    git(origin, "merge", "-q", "--no-ff", "-m", "Merge.", "change")
    depth = yaml.safe_load((ci / name).read_text())["jobs"]["nines"]["steps"][0].get("with", {}).get("fetch-depth", 1)
    git(origin, "clone", "-q", "--depth", str(depth), "-b", "merged", origin.as_uri(), str(work))
    return {"GITHUB_STEP_SUMMARY": str(work / "summary.md")}


def play(name, change, is_new=False, labels=""):
    """The workflow on a branch with that change: exit code of the first step that fails, what was said, and the folder's reports. If `is_new` is true,
    the main branch has no scenario yet."""
    with tempfile.TemporaryDirectory() as scratch:
        origin, work = pathlib.Path(scratch, "origin"), pathlib.Path(scratch, "work")
        (origin / "architecture").mkdir(parents=True)
        (origin / ("README.md" if is_new else "architecture/cluster.yaml")).write_text(SCENARIO)
        git(origin, "init", "-q", ".")
        git(origin, "add", ".")
        git(origin, "commit", "-qm", "An architecture.")
        git(origin, "checkout", "-qb", "change")
        assert change[0] in SCENARIO
        # The change is not the branch's last commit.
        for file, text in (("cluster.yaml", SCENARIO.replace(*change)), ("designs.yaml", DESIGNS)):
            (origin / "architecture" / file).write_text(text)
            git(origin, "add", ".")
            git(origin, "commit", "-qm", "A change.")
        variables = check_out(name, origin, work)
        # The build's own folder may hold more than the program.
        bin_folder = pathlib.Path(scratch, "bin")
        bin_folder.mkdir()
        (bin_folder / "nines").symlink_to(nines)
        environment = {key: value for key, value in os.environ.items() if not key.startswith(("CI_", "GITHUB_"))}
        environment.update(variables, LABELS=labels, CI_MERGE_REQUEST_LABELS=labels, PATH=f"{bin_folder}:{os.environ['PATH']}")
        code, said = 0, ""
        for step in commands(name):
            # Hosted machines have more time than a test.
            done = subprocess.run(["bash", "-e", "-c", step.replace("5min", "20s")], cwd=work, env=environment, capture_output=True, text=True, timeout=300)
            said += done.stdout + done.stderr
            if done.returncode != 0:
                code = done.returncode
                break
        reports = {path.name: path.read_text() for path in work.glob("nines*.xml")}
        summary = (work / "summary.md").read_text() if (work / "summary.md").exists() else ""
        return code, said, reports, summary


def check(name, change, want, is_new=False, labels=""):
    code, said, reports, summary = play(name, change, is_new, labels)
    assert code == want, f"{name}: exit code {code} instead of {want}\n{said}"
    for report in reports.values():
        ElementTree.fromstring(report)
    return said, reports, summary


HARMLESS = ("simulation: {years: 1, replications: 60}", "simulation: {years: 1, replications: 60}   # As before.")
WORSE = ("replication: 3", "replication: 1")
SMALLER_DISK = ("64Gi", "63Gi")
BROKEN_PROMISE = ("uptime.all >= 99%", "uptime.all >= 99.99999%")

for name in ("github-actions.yml", "gitlab-ci.yml"):
    assert len(commands(name)) == 1, name
    said, reports, summary = check(name, HARMLESS, 0)
    assert said.startswith("Passed"), said
    said, reports, summary = check(name, WORSE, 5)
    if name.startswith("github"):
        assert "::error file=architecture/cluster.yaml,line=18," in said, said
        assert summary.startswith("## Failed: ") and summary.count("|---|---|---|---|") == 1, summary
    else:
        failed = [case.get("name") for case in ElementTree.fromstring(reports["nines.xml"]).iter("testcase") if case.find("failure") is not None]
        assert any(case.startswith("requests.succeeded") for case in failed), failed
        assert "replication: 3 -&gt; 1" in reports["nines.xml"]
    check(name, SMALLER_DISK, 5, labels="bug,fewer brokers")
    check(name, SMALLER_DISK, 0, labels="bug,nines:smaller-volume,nines:downgrade")
    said, reports, summary = check(name, BROKEN_PROMISE, 5)
    assert "the expectation 'uptime.all >= 99.99999%" in said, said
    said, reports, summary = check(name, HARMLESS, 0, is_new=True)
    assert said.startswith("Passed"), said

# An included file must not set what other jobs share, such as `stages` or `image`. Without a rule, a job is missing from merge request pipelines.
included = yaml.safe_load((ci / "gitlab-ci.yml").read_text())
assert list(included) == ["nines"] and "stage" not in included["nines"], included
assert {"if": '$CI_PIPELINE_SOURCE == "merge_request_event"'} in included["nines"]["rules"]

# One of two designs is enough. The table of both is in the summary, also if the build fails.
said, reports, summary = check("github-sweep.yml", HARMLESS, 0)
rows = [[cell.strip() for cell in line.split("|")[1:-1]] for line in summary.splitlines() if line.startswith("| ")]
head = next(i for i, row in enumerate(rows) if row[0] == "replicas")
assert {"Availability", "Quorum loss", "Throughput", "Cost"} <= set(rows[head]), rows[head]
assert [row[:3] for row in rows[head + 1:head + 3]] == [["1", "", "✗ not met"], ["3", "best", "✓ met"]], rows
assert "::error" not in said and "<failure" not in reports["nines-sweep.xml"], said
said, reports, summary = check("github-sweep.yml", BROKEN_PROMISE, 4)
assert "::error file=" in said and "| replicas |" in summary, said

# The folder also holds a sweep, which the batch skips.
said, reports, summary = check("github-batch.yml", HARMLESS, 0)
assert "| architecture/cluster.yaml | ✓ met |" in summary and "Skipped 1 file" in summary and "::error" not in said, summary
said, reports, summary = check("github-batch.yml", BROKEN_PROMISE, 4)
assert "::error file=architecture/cluster.yaml,line=" in said and "<failure" in reports["nines-batch.xml"], said
print("the workflows do what they say")
