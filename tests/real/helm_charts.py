"""Renders values with Helm and Camunda's charts. Importing this module ends the test as skipped if either is missing."""
import collections
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys

try:
    import yaml
except ImportError:
    print("skipped: no PyYAML")
    sys.exit(77)

charts = pathlib.Path(os.environ.get("NINES_HELM_CHARTS") or os.path.join(os.environ.get("NINES_PEER_DATA", os.sep), "camunda-platform-helm/charts"))
if not shutil.which("helm") or not (charts / "camunda-platform-8.9/Chart.yaml").exists():
    print("skipped: needs helm, and in NINES_HELM_CHARTS the folder 'charts' of camunda/camunda-platform-helm")
    sys.exit(77)


def chart_in(folder, release):
    """A copy of the chart with its dependencies, which are all folders next to it."""
    copy = folder / release
    if not copy.exists():
        shutil.copytree(charts / f"camunda-platform-{release}", copy, ignore=shutil.ignore_patterns("test", "charts", "Chart.lock"))
        chart = yaml.safe_load((copy / "Chart.yaml").read_text())
        if release in ("8.5", "8.6"):  # Their dependencies are in a registry; those of 8.7 stand in for them.
            chart["dependencies"] = yaml.safe_load((charts / "camunda-platform-8.7/Chart.yaml").read_text())["dependencies"]
            (copy / "Chart.yaml").write_text(yaml.safe_dump(chart))
        for dependency in chart["dependencies"]:
            source = charts / dependency["repository"].removeprefix("file://../")
            shutil.copytree(source, copy / "charts" / source.name)
    return copy


Command = collections.namedtuple("Command", "name context options")


def commands_in(values, release):
    """The commands `helm install` in the first lines of a file of `nines advise --helm`, without the chart and the file."""
    commands = []
    head = values.read_text().replace("\\\n#", "")
    for name, rest in re.findall(r"^#   helm install (\S+) .* -f THIS-FILE(.*)$", head, re.MULTILINE):
        options = shlex.split(rest.replace("FILL-IN-", ""))
        context = options[1] if "--kube-context" in options else ""
        commands.append(Command(name, context, options[2:] if context else options))
    zones = yaml.safe_load(head)["orchestration"].get("partitioning", {}).get("zones")
    if zones and not knows_zones(release):  # Gives each StatefulSet the size that later charts give it.
        for command, zone in zip(commands, zones):
            command.options.extend(["--set-string", f"orchestration.clusterSize={zone['numberOfBrokers']}"])
    return commands


def knows_zones(release):
    """Whether the chart reads orchestration.partitioning. 15.0.0-alpha4 does not."""
    return "partitioning" in yaml.safe_load((charts / f"camunda-platform-{release}/values.yaml").read_text())["orchestration"]


def helm_template(folder, release, files, command=Command("camunda", "", [])):
    """The manifests as a text. Relative names of files count from the folder."""
    words = [word for file in files for word in ("-f", file)] + command.options
    done = subprocess.run(["helm", "template", command.name, chart_in(folder, release), *words], cwd=folder, capture_output=True, text=True, timeout=300)
    assert done.returncode == 0, done.stderr
    return done.stdout
