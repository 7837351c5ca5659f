"""The commands of the program as functions.

A scenario is the name of a built-in one, a path, a dict with the keys of a scenario file, or an earlier result. A sweep or an advice stands
for its best design; `designs.scenario(row)` gives any other. `out` names one or several files, as -o does.
Further keywords are the options of the command. `progress` is True, False, or a function that receives the progress line.
"""
import functools
import json
import os
import pathlib
import re
from collections.abc import Iterable, Mapping, Sequence
from typing import IO, Any, TypeVar, Union, cast, overload

import pandas as pd

from . import arguments, batch, process, recall
from .designs import Advice, Comparison, Sweep
from .errors import ANSWERED, REFUSALS, UsageError, failure
from .opening import warn_of_alarms
from .progress import Progress, ProgressLine
from .recall import Design
from .results import Bill, Explanation, Incident, Result, Run

Path = Union[str, "os.PathLike[str]"]
Out = Union[Path, Sequence[Path], None]
Scenario = Union[Path, Mapping[str, Any], Result, Design]
Settings = Mapping[str, Any] | None
Kind = TypeVar("Kind", bound=Result)

# The formats that take no time to write. A result keeps them for `save`.
_KEPT = {"run": (".md", ".txt", ".csv", ".jsonl"), "explain": (".md", ".txt", ".mmd", ".dot"), "cost": (".md", ".txt", ".csv"),
         "compare": (".md", ".txt", ".csv"), "incident": (".md", ".txt", ".csv"), "sweep": (".md", ".txt", ".xml"), "advise": (".md", ".txt")}
_ENDINGS = (".h5", ".html", ".json", ".jsonl", ".csv", ".md", ".txt", ".xml", ".mmd", ".dot")
# The results that a command reads itself. It gets the others as scenario files.
_READS: dict[str, tuple[type[Result], ...]] = {"run": (Run,), "compare": (Run,), "incident": (Run, Incident), "report": (Result,)}


@overload
def run(scenario: list[Any] | tuple[Any, ...], *, set: Settings = None, method: str | None = None, out: Out = None, progress: Progress = True,
        **options: Any) -> pd.DataFrame: ...


@overload
def run(scenario: Scenario, *, set: Settings = None, method: str | None = None, out: Out = None, progress: Progress = True, **options: Any) -> Run: ...


def run(scenario: Scenario | Iterable[Scenario], *, set: Settings = None, method: str | None = None, out: Out = None, progress: Progress = True,
        **options: Any) -> Run | pd.DataFrame:
    """Simulates or solves a scenario. `method` is "simulate", "exact" or "rare".

    `set` changes values by their paths: `set={"cluster.partitions": 6}`.
    A list of scenarios and folders gives a DataFrame with one row for each scenario, and so does a folder. A bad file gets a row with its `error`.
    """
    options = {"set": set, "method": method, **options}
    if isinstance(scenario, (str, os.PathLike)) and os.path.isdir(os.path.expanduser(scenario)):
        return _batch([scenario], options, out, progress)
    if isinstance(scenario, (str, os.PathLike, Mapping, Result, Design)) or hasattr(scenario, "iloc") or not isinstance(scenario, Iterable):
        return _answer(Run, "run", [cast(Scenario, scenario)], options, out, progress)
    return _batch(list(scenario), options, out, progress)


def explain(scenario: Scenario, *, set: Settings = None, out: Out = None, progress: Progress = True, **options: Any) -> Explanation:
    """Finds what causes the downtime, and what would help."""
    return _answer(Explanation, "explain", [scenario], {"set": set, **options}, out, progress)


def cost(scenario: Scenario, *, set: Settings = None, out: Out = None, progress: Progress = True, **options: Any) -> Bill:
    """The bill of a month, item by item."""
    return _answer(Bill, "cost", [scenario], {"set": set, **options}, out, progress)


def sweep(scenario: Scenario, *, vary: Mapping[str, Any] | None = None, axes: Mapping[str, Any] | None = None, where: str | None = None,
          expect: str | Sequence[str] | None = None, repeats: int | None = None, set: Settings = None, method: str | None = None, out: Out = None,
          progress: Progress = True, **options: Any) -> Sweep:
    """Answers all combinations of some values. `method` is "simulate", "exact" or "adaptive".

    `vary={"members": [3, 5]}` is --vary: a short name moves all values that belong together. `axes`, `where`, `expect` and `repeats` are
    the keys of a sweep file. With `vary` alone, `expect` replaces the scenario's rules. Without `vary` and `axes`, `scenario` must define the sweep.
    With `out="FILE.h5"`, an interrupted sweep keeps its journal, and `resume=True` continues it.
    """
    if vary and axes is None and expect is not None:
        set, expect = {**(set or {}), "expect": [expect] if isinstance(expect, str) else expect}, None
    keys = {key: value for key, value in {"axes": axes, "where": where, "expect": expect, "repeats": repeats}.items() if value is not None}
    if keys and axes is None:
        raise UsageError(f"{' and '.join(keys)}= can be used only with axes=; a sweep file has its own")
    if options.get("resume") and out is None:
        raise UsageError("resume= needs out=, because the journal is stored next to that file")
    if isinstance(scenario, Result):
        scenario = scenario.scenario()
    if options.get("resume") and isinstance(scenario, Design):
        raise UsageError('resume= needs a scenario that stays where it is: write it with scenario().save("FILE.yaml"), and sweep that file')
    if keys:
        scenario = _with_sweep(scenario, keys)
    return _answer(Sweep, "sweep", [scenario], {"vary": vary, "set": set, "method": method, **options}, out, progress)


def compare(*scenarios: Scenario, set: Settings = None, method: str | None = None, gate: bool = False, out: Out = None, progress: Progress = True,
            **options: Any) -> Comparison:
    """Compares two or more scenarios or runs. With `gate=True`, the verdict is "failed" if the second is worse than the first."""
    options = arguments.plain({"set": set, "method": method, "gate": gate, **options})
    comparison = _answer(Comparison, "compare", scenarios, options, out, progress)
    comparison._again = functools.partial(compare, *scenarios, **options)
    return comparison


def advise(scenario: Scenario | None = None, *, write: Path | None = None, out: Out = None, progress: Progress = True, **options: Any) -> Advice:
    """Finds the cheapest cluster for some requirements: `advise(region="eu-central-1", load="200/s", uptime="99.95%")`.

    `scenario` holds requirements, or is a scenario to improve. `write` names a file for the recommended scenario.
    """
    return _answer(Advice, "advise", [] if scenario is None else [scenario], {"write": write, **options}, out, progress)


def incident(scenario: Scenario, *, set: Settings = None, out: Out = None, progress: Progress = True, **options: Any) -> Incident:
    """Simulates an incident command by command: `incident("camunda-three-zones", fault="zone-outage", for_="10min")`."""
    return _answer(Incident, "incident", [scenario], {"set": set, **options}, out, progress)


def report(*scenarios: Scenario, out: Path = "report.html", set: Settings = None, **options: Any) -> None:
    """Writes one page for a browser about one or several scenarios or results."""
    with recall.temporary_folder() as folder:
        operands = [_operand("report", scenario, folder, number) for number, scenario in enumerate(scenarios, start=1)]
        recall.call("report", [*operands, *arguments.options({"set": set, "out": os.path.expanduser(out), **options})], folder)
        _forget_folder([pathlib.Path(out).expanduser()], folder)


def _with_sweep(scenario: Path | Mapping[str, Any] | Design, keys: dict[str, Any]) -> dict[str, Any]:
    if isinstance(scenario, Mapping):
        if scenario.get("kind") == "Sweep":
            return {**scenario, **keys}
        return {**scenario, "sweep": keys}
    title, base = (scenario.name, scenario) if isinstance(scenario, Design) else (pathlib.Path(scenario).stem, arguments.file_operand(scenario))
    return {"apiVersion": "nines/v1", "kind": "Sweep", "metadata": {"name": _as_name(title) or "sweep"}, "scenario": base, **keys}


def _as_name(title: str) -> str:
    return re.sub("[^a-z0-9]+", "-", title.lower())[:60].strip("-")


def _answer(kind: type[Kind], command: str, scenarios: Sequence[Scenario], options: dict[str, Any], out: Out, progress: Progress) -> Kind:
    """Runs a command and reads its answer into memory, so that no temporary file outlives the call."""
    asked = _files(out, command)
    with recall.temporary_folder() as folder:
        own_hdf5 = next((file for file in asked if file.suffix == ".h5"), None)
        hdf5 = own_hdf5 or (folder / "out.h5" if kind.has_hdf5 else None)
        advised = folder / "advice.yaml"
        if kind is Advice and options["write"] is None:
            options["write"] = advised  # The program would write it into the current folder.
        enforced = command == "run" and "observed" not in options and options.get("enforce") is not False and not options.get("no_enforce")
        has_gates = enforced or options.get("gate") or options.get("policy")
        endings = [".json", *_KEPT[command], *([".xml"] if has_gates else [])]
        files = [*asked, *([hdf5] if hdf5 and not own_hdf5 else []), *(folder / f"out{ending}" for ending in endings)]
        words = arguments.options({**options, "out": files})
        with (folder / "stdin").open("w+b") as stdin, (folder / "stdout").open("wb") as stdout:
            line = ProgressLine(command, False if options.get("quiet") else progress)
            ended = process.call([command, *_operands(command, scenarios, folder, stdin), *words], stdin, stdout, line)
        messages = ended.messages.replace(f"{folder}/", "")
        data = _data(_content(folder / "out.json"), ended.exit_code, messages)
        text = _content(folder / "stdout", advised).decode(errors="replace").rstrip()
        result = kind(data, hdf5.read_bytes() if hdf5 and hdf5.exists() else None, ended.exit_code, text)
        result._kept = {ending: content for ending in endings[1:] if (content := _content(folder / f"out{ending}", advised))}
        result._path = own_hdf5 and own_hdf5.absolute()
        _forget_folder(asked, folder)
    if ended.exit_code not in ANSWERED and not result.alarms:  # An alarm says why the figures of a stopped run are incomplete.
        raise failure(ended.exit_code, messages)
    recall.warn_of_messages(messages, stacklevel=3)
    warn_of_alarms(result, stacklevel=4)
    return result


def _batch(scenarios: Sequence[Scenario], options: dict[str, Any], out: Out, progress: Progress) -> pd.DataFrame:
    if not scenarios:
        raise UsageError("the list of scenarios is empty")
    if options.get("resume") and out is None:
        raise UsageError("resume= needs out=, because the journal is stored next to that file")
    asked = _files(out, "run")
    with recall.temporary_folder() as folder:
        operands = [_operand("batch", scenario, folder, number) for number, scenario in enumerate(scenarios, start=1)]
        hdf5 = folder / "out.h5"  # It has a name of its own, so that a file of an earlier run is never taken for the answer.
        # A scenario that is named twice is answered once. So a list of one gives a batch too.
        words = [*operands, *(operands if len(operands) == 1 else []), *arguments.options({**options, "out": [*asked, hdf5, folder / "out.json"]})]
        with (folder / "stdin").open("w+b") as stdin, (folder / "stdout").open("wb") as stdout:
            ended = process.call(["run", *words], stdin, stdout, ProgressLine("run", False if options.get("quiet") else progress))
        messages = ended.messages.replace(f"{folder}/", "")
        if not hdf5.exists():
            raise failure(ended.exit_code, messages)
        frame = batch.of_hdf5(hdf5.read_bytes()).rename(index=lambda path: path.removeprefix(f"{folder}/"))
        frame["error"] = frame["error"].str.replace(f"{folder}/", "", regex=False)
        board = json.loads(_content(folder / "out.json").decode(errors="replace") or "{}").get("board")
        _forget_folder(asked, folder)
        if ended.exit_code == 8 and not (frame["exit_code"] == 8).any():  # A file of out= was not written.
            raise failure(ended.exit_code, messages)
    recall.warn_of_messages(messages, stacklevel=3)
    batch.warn_of_rows(frame, stacklevel=4)
    return batch.with_board(frame, board)


def _files(out: Out, command: str) -> list[pathlib.Path]:
    """The files of `out=`. The program would write the text of a terminal into a file with any other ending."""
    files = [pathlib.Path(file).expanduser() for file in ([out] if isinstance(out, (str, os.PathLike)) else out or [])]
    for file in files:
        if file.suffix not in _ENDINGS or (file.suffix in (".mmd", ".dot") and command != "explain"):
            raise UsageError(f"out= cannot write {file.name}: 'nines {command} --help' lists the file extensions that -o supports")
    return files


def _forget_folder(files: Sequence[pathlib.Path], folder: pathlib.Path) -> None:
    """Removes the name of the temporary folder from answers for people."""
    for file in files:
        if file.suffix in (".html", ".md", ".txt") and file.is_file():
            content = file.read_bytes()
            if (shorter := recall.without_folder(content, folder)) != content:
                file.write_bytes(shorter)


def _content(file: pathlib.Path, discarded: pathlib.Path | None = None) -> bytes:
    """A temporary file without the paths of its folder, and without the lines that name a discarded file. Empty if the program did not write it."""
    lines = file.read_bytes().splitlines(keepends=True) if file.exists() else []
    return recall.without_folder(b"".join(line for line in lines if not discarded or os.fsencode(discarded) not in line), file.parent)


def _operands(command: str, scenarios: Sequence[Scenario], folder: pathlib.Path, stdin: IO[bytes]) -> list[str]:
    """A single dict goes to standard input, because paths in it are then relative to the current folder."""
    if len(scenarios) == 1 and isinstance(scenarios[0], Mapping) and not isinstance(scenarios[0], Result):
        document = dict(scenarios[0])
        if isinstance(document.get("scenario"), Design):
            document["scenario"] = _operand(command, document["scenario"], folder, 1)
        stdin.write(arguments.document(document).encode())
        stdin.seek(0)
        return ["-"]
    return [_operand(command, scenario, folder, number) for number, scenario in enumerate(scenarios, start=1)]


def _operand(command: str, scenario: Scenario, folder: pathlib.Path, number: int) -> str:
    """The name or path for the command line. A dict, a design or a result is written into the folder."""
    if isinstance(scenario, Result) and not isinstance(scenario, _READS.get(command, ())):
        scenario = scenario.scenario()
    if isinstance(scenario, Result):
        file = folder / f"result-{number}.{'h5' if scenario.hdf5 else 'json'}"
        scenario.save(file)
    elif isinstance(scenario, Design):
        file = folder / f"{_as_name(scenario.name)}.yaml"  # A comparison calls designs of one scenario by their files.
        file = file.with_stem(f"{file.stem}-{number}") if file.exists() else file
        scenario.save(file)
    elif isinstance(scenario, Mapping):
        file = folder / f"scenario-{number}.yaml"
        file.write_text(arguments.document(_with_absolute_paths(arguments.plain(scenario))), encoding="utf-8")
    elif isinstance(scenario, (str, os.PathLike)):
        return arguments.file_operand(scenario)
    else:
        hint = "; for a row of a DataFrame, use designs.scenario(row)" if hasattr(scenario, "iloc") else ""
        raise TypeError(f"a scenario is a name, a path, a dict or a result, not {type(scenario).__name__}{hint}")
    return str(file)


def _with_absolute_paths(scenario: dict[str, Any]) -> dict[str, Any]:
    """The program looks for files next to the scenario's file. A dict has no file, so its paths are relative to the current folder."""
    if isinstance(scenario.get("from"), (str, list)):
        names = scenario["from"] if isinstance(scenario["from"], list) else [scenario["from"]]
        scenario["from"] = [os.path.abspath(name) if isinstance(name, str) else name for name in names]
    faults = scenario.get("faults")
    if isinstance(faults, dict):
        owner, key = (faults["trace"], "file") if isinstance(faults.get("trace"), dict) else (faults, "trace")
        if isinstance(owner.get(key), str) and os.path.exists(owner[key]):
            owner[key] = os.path.abspath(owner[key])
    return scenario


def _data(printed: bytes, exit_code: int, messages: str) -> dict[str, Any]:
    if exit_code in REFUSALS:
        raise failure(exit_code, messages)
    try:
        return dict(json.loads(printed.decode(errors="replace")))
    except (ValueError, TypeError):
        raise failure(exit_code, messages) from None
