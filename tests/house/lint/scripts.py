"""The rules for Python, JavaScript and shell. Tests need no types."""
import os
import re

from .passed import Pass
from .tools import CACHE, HOUSE, SOURCE, Finding, linter, node_modules, run

USUAL = r"^(.+?):(\d+):\d+: (.+)$"


def check_with_flake8(paths: list[str]) -> list[Finding]:
    rules = (SOURCE / ".flake8").read_text()
    passes = {path: Pass(rules, path, (SOURCE / path).read_bytes().hex()) for path in paths}
    unknown = [path for path in paths if not passes[path].is_known()]
    findings = run([linter("flake8"), *unknown], USUAL) if unknown else []
    if not findings:
        for path in unknown:
            passes[path].remember()
    return findings


def check_python(paths: list[str]) -> list[Finding]:
    """.flake8 and .mypy.ini name the older files, which are not checked."""
    findings = check_with_flake8(paths)
    package = [path for path in paths if path.startswith("analysis/python/")]
    others = [path for path in paths if not path.startswith("tests/") and path not in package]
    for chosen, options in ((others, []), (package, ["--strict"])):
        if chosen:
            cache = CACHE / "".join(["mypy", *options])
            command = [linter("mypy"), "--no-error-summary", f"--cache-dir={cache}", *options, *chosen]
            findings += run(command, r"^(.+?):(\d+): error: (.+)$")
    return findings


def is_shell(path: str) -> bool:
    with open(SOURCE / path, "rb") as file:
        return path.endswith((".sh", ".bash")) or bool(re.match(rb"#!.*\b(ba|da)?sh\b", file.readline(200)))


def check_shell(paths: list[str]) -> list[Finding]:
    return run([linter("shellcheck"), "--format=gcc", "--external-sources", *paths], USUAL) if paths else []


def programs_with(paths: list[str], pages: list[str]) -> list[list[str]]:
    """The scripts of a page share their global names, so they are one program. Any other script is its own."""
    programs = []
    for page in pages:
        named = re.findall(r'<script src="(.+?)"', (SOURCE / page).read_text())
        scripts = [os.path.normpath(os.path.join(os.path.dirname(page), name)) for name in named]
        if set(scripts) & set(paths):
            programs.append(scripts)
    return programs + [[path] for path in paths if not any(path in scripts for scripts in programs)]


def check_javascript(paths: list[str], pages: list[str]) -> list[Finding]:
    if not paths:
        return []
    modules = node_modules()
    eslint = [f"{modules}/.bin/eslint", "--config", f"{HOUSE}/lint/eslint.config.cjs",
              "--format", f"{modules}/eslint-formatter-unix/index.js"]
    found = run([*eslint, *paths], USUAL, NODE_PATH=str(modules))
    findings = {Finding(os.path.relpath(path, SOURCE), line, text) for path, line, text in found}
    typed = [path for path in paths if not path.startswith("tests/")]
    tsc = [f"{modules}/.bin/tsc", "--allowJs", "--checkJs", "--noEmit", "--strict", "--skipLibCheck",
           "--target", "es2023", "--pretty", "false"]
    for program in programs_with(typed, pages):
        found = run([*tsc, *program], r"^(.+?)\((\d+),\d+\): error (.+)$")
        findings |= {finding for finding in found if finding.path in typed}
    return sorted(findings)
