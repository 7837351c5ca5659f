"""What a nines program offers, as lines such as "option run --seed" or "metric uptime.all". Each line is found by calling the program."""
from __future__ import annotations

import ast
import csv
import fnmatch
import json
import os
import re
import shlex
import subprocess
import sys
import xml.etree.ElementTree as ElementTree
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml

# A JSON value. What a program prints has no type that is known here.
Json = Any
# JSON objects whose keys are names of a scenario, not keys of the format. A batch has them in each result.
MAPS = {within + name for within in ("", "result.", "scenarios[].result.") for name in ("metrics", "self_check")}


def asked(program: Path, *arguments: str, folder: Path | None = None) -> str:
    """Standard output of a call that must succeed."""
    done = subprocess.run([program, *arguments], cwd=folder, capture_output=True, text=True, timeout=600, check=False)
    if done.returncode != 0:
        raise RuntimeError(f"nines {' '.join(arguments)} ends with exit code {done.returncode}:\n{done.stderr}")
    return done.stdout


def command_lines(program: Path) -> set[str]:
    """Commands, options, their words and the shells, from the completion script for fish: it is printed from the table that reads the command line."""
    lines: set[str] = set()
    for text in asked(program, "completion", "fish").splitlines():
        if found := re.match(r"complete -c nines -n __fish_use_subcommand -a (\S+)", text):
            lines.add(f"command {found[1]}")
        if not (found := re.match(r"complete -c nines -n '__fish_seen_subcommand_from (\S+)'(.*)", text)):
            continue
        command, rest = found[1], found[2].split(" -d '")[0]
        words = re.search(r" -a '([^']*)'", rest)
        option = re.search(r" -l (\S+)", rest)
        if option is None:
            if command == "completion" and words is not None:
                lines |= {f"completion {word}" for word in words[1].split()}
            continue
        lines.add(f"option {command} --{option[1]}")
        if letter := re.search(r" -s (\S+)", rest):
            lines.add(f"option {command} -{letter[1]}")
        if words is not None and option[1] == "format":
            lines |= {f"format {word}" for word in words[1].split()}
        elif words is not None and option[1] != "profile":  # Profiles have lines of their own.
            lines |= {f"choice {command} --{option[1]} {word}" for word in words[1].split()}
    return lines


def built_in_lines(program: Path) -> set[str]:
    """Scenarios and catalogues inside the program, with the faults and machines that their names stand for."""
    lines: set[str] = set()
    for row in json.loads(asked(program, "list", "--format", "json")):
        kind, name, what = row["kind"], row["name"], row["what"]
        lines.add(f"{kind} {name}")
        if kind == "profiles" and what.startswith("also "):
            lines |= {f"profiles {alias}" for alias in what.removeprefix("also ").split(", ")}
        if kind == "faults":
            lines |= {f"fault {name} {fault}" for fault in what.split(", ")}
        if kind == "prices":
            lines |= {f"machine {name} {machine}" for machine in what.split("; machines ")[1].split(", ")}
    return lines


def parts(node: Json) -> Iterator[Json]:
    """Schemas that a value of this schema may have to meet: alternatives, elements of lists, values of maps."""
    for name in ("anyOf", "oneOf", "allOf"):
        yield from node.get(name, [])
    for name in ("items", "additionalProperties"):
        if isinstance(node.get(name), dict):
            yield node[name]


def schema_lines(schema: Json) -> set[str]:
    """Keys of scenarios and words that stand for values, from the JSON Schema."""
    lines: set[str] = set()

    def read(path: str, node: Json) -> None:
        for key, value in node.get("properties", {}).items():
            lines.add(f"key {path}.{key}")
            read(f"{path}.{key}", value)
        for word in node.get("enum", []) + [node[key] for key in ("const",) if key in node]:
            lines.add(f"word {path} {word}")
        for part in parts(node):
            read(path, part)

    for name, definition in schema["$defs"].items():
        read(name, definition)
    return lines


def keys_used(schema: Json, document: Json) -> set[str]:
    """The "key" lines of the schema that a scenario, sweep or incident makes use of."""
    used: set[str] = set()

    def knows(node: Json, value: dict[str, Json]) -> bool:
        if "$ref" in node:
            return knows(schema["$defs"][node["$ref"].split("/")[-1]], value)
        if "properties" in node and not isinstance(node.get("additionalProperties"), dict):
            return set(value) <= set(node["properties"])
        return True

    def read(path: str, node: Json, value: Json) -> None:
        if "$ref" in node:
            name = node["$ref"].split("/")[-1]
            return read(name, schema["$defs"][name], value)
        if isinstance(value, list):
            for element in value:
                for part in [node["items"]] if isinstance(node.get("items"), dict) else []:
                    read(path, part, element)
        if isinstance(value, dict) and knows(node, value):
            for key, inner in value.items():
                if key in node.get("properties", {}):
                    used.add(f"key {path}.{key}")
                    read(f"{path}.{key}", node["properties"][key], inner)
                elif isinstance(node.get("additionalProperties"), dict):
                    read(path, node["additionalProperties"], inner)
        for alternatives in ("anyOf", "oneOf", "allOf"):
            for part in node.get(alternatives, []):
                read(path, part, value)
        return None

    kind = {"Sweep": "sweepFile", "Incident": "incidentFile"}.get(document["kind"], "scenario")
    read(kind, schema["$defs"][kind], document)
    return used


def keys_of_folder(schema: Json, folder: Path) -> set[str]:
    used: set[str] = set()
    for path in sorted(folder.glob("*.yaml")):
        used |= keys_used(schema, yaml.load(path.read_text(), Loader=yaml.BaseLoader))
    return used


def json_paths(value: Json, path: str = "") -> Iterator[str]:
    """"metrics.*.value", "rows[].mode": every key of a JSON value, with where it stands."""
    if isinstance(value, list):
        for element in value:
            yield from json_paths(element, path + "[]")
    elif isinstance(value, dict):
        for key, inner in value.items():
            here = f"{path}.*" if path in MAPS else f"{path}.{key}".lstrip(".")
            yield here
            yield from json_paths(inner, here)


def hdf5_contents(path: Path) -> set[str]:
    """All groups, variables and attributes of the file, such as "attribute /value/units"."""
    listing = subprocess.run(["h5dump", "-n", "1", path], capture_output=True, text=True, check=True).stdout
    return {f"{kind} {name}" for kind, name in re.findall(r"^ *(group|dataset|attribute) +(.*)$", listing, re.MULTILINE)}


def hdf5_names(path: Path) -> set[str]:
    """The same without the attributes of variables, most of which netCDF wants."""
    return {line for line in hdf5_contents(path) if not line.startswith("attribute ") or line.count("/") == 1}


def output_lines(command: str, format_name: str, text: str) -> set[str]:
    """What a program may read of an output: keys, columns, elements and their attributes."""
    start = f"{format_name} {command} "
    if format_name == "json":
        return {start + path for path in json_paths(json.loads(text))}
    if format_name == "jsonl":
        return {start + path for line in text.splitlines() for path in json_paths(json.loads(line))}
    if format_name == "csv":
        return {start + column for column in next(csv.reader(text.splitlines()))}
    if format_name == "junit":
        elements = list(ElementTree.fromstring(text).iter())
        return {start + element.tag for element in elements} | {f"{start}{element.tag}@{name}" for element in elements for name in element.attrib}
    return set()


def metric_patterns(program: Path, folder: Path, units: dict[str, str], wanted: set[str] | None) -> set[str]:
    """Metrics with a name of the scenario inside, such as "client.*.uptime": those that `expect:` takes with any name in this place.

    Only the `wanted` patterns are tried, or all if it is None."""
    values = {"1": "0%", "s": "0s", "1/s": "0/s"}
    candidates: dict[str, str] = {}
    for metric, unit in units.items():
        parts_of_name = metric.split(".")
        for place in range(1, len(parts_of_name)):
            candidates[".".join(parts_of_name[:place] + ["*"] + parts_of_name[place + 1:])] = values.get(unit, "0")
    candidates = {pattern: value for pattern, value in candidates.items() if wanted is None or pattern in wanted}
    if not candidates:
        return set()
    asked_of = folder / "patterns"
    asked_of.mkdir(exist_ok=True)
    scenario = (folder / "small.yaml").read_text()
    files = {f"{number}.yaml": pattern for number, pattern in enumerate(sorted(candidates))}
    for name, pattern in files.items():
        (asked_of / name).write_text(f"{scenario}expect: ['{pattern.replace('*', 'any-name')} >= {candidates[pattern]}']\n")
    verdicts = subprocess.run([program, "validate", *files, "--format", "json"], cwd=asked_of, capture_output=True, text=True, check=False)
    taken = {files[row["scenario"]] for row in json.loads(verdicts.stdout) if row["verdict"] == "valid"}
    # "rto.*" says all that "rto.*.p95" does.
    return {pattern for pattern in taken if not any(other != pattern and fnmatch.fnmatchcase(pattern, other) for other in taken)}


def call_lines(program: Path, folder: Path, calls: list[str], patterns: set[str] | None = None) -> set[str]:
    """Exit codes of the calls, which are made in the folder, and what their outputs consist of."""
    lines: set[str] = set()
    units: dict[str, str] = {}
    for call in calls:
        arguments = shlex.split(call)
        done = subprocess.run([program, *arguments], cwd=folder, capture_output=True, text=True, timeout=600, check=False)
        lines.add(f"exit {done.returncode} {call}")
        if not done.stdout.strip():
            continue
        command = arguments[0]
        if "--format" in arguments:
            format_name = arguments[arguments.index("--format") + 1]
            lines |= output_lines(command, format_name, done.stdout)
            if command == "run" and format_name == "json":
                units |= {name: metric["unit"] for name, metric in json.loads(done.stdout).get("metrics", {}).items()}  # A batch has none.
        if "-o" in arguments and (out := folder / arguments[arguments.index("-o") + 1]).suffix == ".h5" and out.exists():
            lines |= {f"hdf5 {command} {name}" for name in hdf5_names(out)}
    return lines | {f"metric {name}" for name in units.keys() | metric_patterns(program, folder, units, patterns)}


def python_lines(sources: Path) -> set[str]:
    """What the Python package exports, with members and parameters: "python Run.tables", "python run(seed)"."""
    nodes = [node for path in sources.glob("analysis/python/nines/*.py") for node in ast.parse(path.read_text()).body]
    exported = next(ast.literal_eval(node.value) for node in nodes if isinstance(node, ast.Assign) and ast.unparse(node.targets[0]) == "__all__")

    def members(node: ast.ClassDef) -> list[ast.stmt]:
        bases = [base for base in nodes if isinstance(base, ast.ClassDef) and base.name in map(ast.unparse, node.bases)]
        return node.body + [member for base in bases for member in members(base)]

    def names(node: ast.stmt) -> Iterator[str]:
        if isinstance(node, ast.AnnAssign):
            yield ast.unparse(node.target)
        if isinstance(node, ast.Assign):
            yield from map(ast.unparse, node.targets)
        if isinstance(node, ast.FunctionDef):
            yield node.name
            yield from (f"{node.name}({one.arg})" for one in ast.walk(node.args) if isinstance(one, ast.arg) and one.arg != "self")
        if isinstance(node, ast.ClassDef):
            yield from (f"{node.name}.{name}" for member in members(node) for name in names(member) if not name.startswith("_"))

    if (sources / "analysis/python/nines/__main__.py").exists():
        exported.append("-m nines")
    return {f"python {name}" for name in [*exported, *(name for node in nodes if getattr(node, "name", "") in exported for name in names(node))]}


def column_lines(program: Path, sources: Path, folder: Path, files: list[str]) -> set[str]:
    """The columns of data frames, such as "column run.h5 frame value", for result files that the calls have written into the folder."""
    if not files:
        return set()
    environment = {**os.environ, "NINES": str(program), "PYTHONPATH": str(sources / "analysis/python")}
    command = [sys.executable, "-B", str(Path(__file__).with_name("columns.py")), *files]
    return set(subprocess.run(command, cwd=folder, env=environment, stdout=subprocess.PIPE, text=True, check=True).stdout.splitlines())


def last_release() -> Path:
    """Only the last release has a list of what it offers."""
    (only,) = Path(__file__).resolve().parent.glob("*/surface.txt")
    return only.parent


def calls_of(release: Path) -> list[str]:
    return [line for line in (release / "calls.txt").read_text().splitlines() if line and not line.startswith("#")]


def offered(program: Path, release: Path, folder: Path, patterns: set[str] | None = None) -> set[str]:
    """Everything above. The folder holds a copy of the release's scenarios; the calls leave their files there."""
    schema = json.loads(asked(program, "schema"))
    return command_lines(program) | built_in_lines(program) | schema_lines(schema) | call_lines(program, folder, calls_of(release), patterns)
