"""Each name with external linkage has one definition in the whole tree.

The compiler cannot see a second definition in another file, and the linker silently keeps one copy of each inline function. Two types of one name
then share a destructor, and whether that crashes depends on the optimisation level. Universal Ctags lists the definitions.
"""
import collections
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

SOURCE = pathlib.Path(os.environ.get("NINES_SOURCE_DIR") or pathlib.Path(__file__).parents[2])
FOLDERS = ("sim", "models", "analysis", "scenarios", "tests", "bench")
# These files are programs of their own, or are compiled only outside the build.
SEPARATE = ("tests/consumer/*", "tests/released/*", "tests/fuzz/*", "bench/peers/*", "*_main.cpp", "*/main.cpp")
TYPES = {"class", "struct", "union", "enum"}


def tags(root, folders):
    command = ["ctags-universal", "--options=NONE", "--quiet", "--output-format=json", "--languages=C++", "--kinds-C++=cfgsuv", "--fields=+nSZ",
               "--fields-C++=+{template}{specialization}{properties}", *(f"--exclude={pattern}" for pattern in SEPARATE), "-f", "-", "-R", *folders]
    return [json.loads(line) for line in subprocess.run(command, cwd=root, capture_output=True, text=True, check=True).stdout.splitlines()]


def without_parameter_names(signature):
    """'(const Plan & plan,int jobs=1) const' becomes '(const Plan &,int) const'."""
    return re.sub(r"(?<=[\w>&*])(?<!const) \w+(?:=[^,)]*)?(?=[,)])", "", signature)


def linked_name(tag):
    """What the linker knows a definition by. None if it is private to its file, or a test that a macro defines."""
    scope, name, properties = tag.get("scope", ""), tag["name"], tag.get("properties", "").split(",")
    in_type = tag.get("scopeKind") in TYPES
    if "__anon" in scope + name or tag.get("scopeKind") == "function" or name.isupper() or ("static" in properties and not in_type):
        return None
    if tag["kind"] == "variable" and "inline" not in properties and re.search(r"\bconst(expr)?\b", tag["pattern"]):
        return None
    return f"{tag.get('template', '')}{scope}::{name}{tag.get('specialization', '')}{without_parameter_names(tag.get('signature', ''))}"


def defined_twice(root, folders):
    """The places of each name that several files define. The compiler itself reports two definitions in one file."""
    found = tags(root, folders)
    # Ctags names the members of all specialisations alike. The specialisations themselves are compared.
    templates = {f"{tag.get('scope')}::{tag['name']}" for tag in found if tag["kind"] in TYPES and "template" in tag}
    places = collections.defaultdict(dict)
    for tag in found:
        if tag.get("scope") not in templates and (name := linked_name(tag)):
            places[name][tag["path"]] = tag["line"]
    return {name: [f"{path}:{line}" for path, line in sorted(files.items())] for name, files in places.items() if len(files) > 1}


def check_the_rule():
    """The rule finds planted clashes, and allows overloads, private names and other namespaces."""
    allowed = "namespace { struct Own {}; } static int own() { return 0; }\nconstexpr int limit = 1;\n"
    files = {"a.hpp": "struct Series {};\ninline int sum(const Series& a, int b = 1) { return b; }\ninline int size(int n) { return n; }\n"
                      "inline constexpr int most = 1;\nnamespace inner { struct Row {}; }\n",
             "b.cpp": "class Series {};\ninline int sum(const Series& x, int y) { return y; }\ninline int size(double n) { return 0; }\n"
                      "inline constexpr int most = 2;\nstruct Row {};\n"}
    with tempfile.TemporaryDirectory() as folder:
        for name, text in files.items():
            pathlib.Path(folder, name).write_text(f"namespace n {{\n{allowed}{text}}}\n")
        found = sorted(defined_twice(folder, ["."]))
    assert found == ["n::Series", "n::most", "n::sum(const Series &,int)"], found


def main():
    if not shutil.which("ctags-universal"):
        print("skipped: Universal Ctags is not installed")
        return 77
    check_the_rule()
    clashes = defined_twice(SOURCE, FOLDERS)
    for name, places in sorted(clashes.items()):
        print(f"{name} is defined in {' and '.join(places)}. Rename one, or put it into an anonymous namespace.")
    return 1 if clashes else 0


if __name__ == "__main__":
    sys.exit(main())
