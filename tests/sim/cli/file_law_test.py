"""Every option that writes a file follows one rule: nines replaces its own output, and keeps a copy of any other file."""
import json
import os
import pathlib
import re
import shlex
import shutil
import stat
import subprocess
import tempfile
import threading
import unittest

NINES = os.environ["NINES"]
RELEASED = pathlib.Path(os.environ["NINES_SOURCE_DIR"], "tests/released/49618e74/scenarios")
FAULT = "--fault stop --on leader/zone --for 20s --rate 5/s --length 1min"
DRILL = "incident libraries.yaml --fault node-loss --for 2min"
PERIOD = "run small.yaml --observed quarter.csv --window 92days --column start=began --column duration=took --duration-unit min"
SWEEP = "sweep witness.yaml --vary election-timeout=5s,10s"
CAMUNDA = "readme.yaml --set catalogs.faults=none"
# For each option that writes a file: calls, and the extensions that each is tried with.
CALLS = {
    ("run", "out"): [("run small.yaml", "h5 json jsonl csv md xml txt html"), ("run witness.yaml --method exact", "md txt"),
                     ("run small.yaml --format github", "log"), ("run small.yaml witness.yaml", "h5 json jsonl csv md xml txt html"),
                     (PERIOD, "json csv md txt")],
    ("run", "helm"): [(f"run {CAMUNDA} --method exact", "yaml")],
    ("incident", "out"): [(f"incident small.yaml {FAULT}", "h5 json csv md txt html"), (f"incident small.yaml witness.yaml {FAULT}", "json csv md txt html"),
                          (f"{DRILL} --drill drill.md", "json csv md txt html"), (f"{DRILL} --observed requests.csv --fault-at 60s", "json csv md txt html")],
    ("incident", "drill"): [(DRILL, "md")],
    ("replay", "out"): [("replay stored.h5", "json txt html")],
    ("explain", "out"): [("explain small.yaml", "json md txt mmd dot"), (f"explain {CAMUNDA} --against reference", "md txt")],
    ("cost", "out"): [("cost readme.yaml", "json csv md txt")],
    ("compare", "out"): [("compare small.yaml witness.yaml", "json csv md txt html"), ("compare small.yaml witness.yaml --policy safety", "json md txt xml"),
                         ("compare small.yaml small.yaml --policy safety --format github", "log"), ("compare fleet fleet --policy safety", "md txt")],
    ("sweep", "out"): [(SWEEP, "h5 csv jsonl json md xml txt html")],
    ("sweep", "write"): [(SWEEP, "yaml")],
    ("sweep", "helm"): [(f"sweep {CAMUNDA} --vary partitions=3,6", "yaml")],
    ("merge", "out"): [("merge shards.h5", "h5 csv md")],
    ("advise", "out"): [("advise requirements.txt", "h5 csv jsonl json md txt html")],
    ("advise", "write"): [("advise requirements.txt", "yaml")],
    ("advise", "space"): [("advise requirements.txt", "yaml")],
    ("advise", "helm"): [("advise requirements.txt --tasks 2", "yaml")],
    ("report", "out"): [("report small.yaml", "html")],
    ("report", "write"): [("report stored.h5", "yaml")],
    ("init", "out"): [("init", "yaml"), ("init faults/on-prem", "yaml")],
    ("init", "helm"): [("init camunda-three-zones -o copied.yaml", "yaml")],
    ("import", "out"): [("import team-values.txt", "yaml")],
    ("import", "helm"): [("import team-values.txt", "yaml")],
    ("schema", "out"): [("schema", "json"), ("schema --format markdown", "md")],
}
# These options name a file that the command does not write. `submit` only prints a script for `sweep` and `merge`.
READ = {("run", "observed"), ("incident", "observed"), ("advise", "bpmn"), ("advise", "from"), ("import", "values"), ("submit", "out")}
# Files of users that look a little like an output.
FOREIGN = {"json": b'{\n  "steps": [{"tool": "nines"}]\n}\n', "jsonl": b'{"scenario":"a","owner":"b"}\n', "csv": b"metric,value,low,high\r\na,1,0,2\r\n",
           "md": b"## Passed: the audit\n\nNo findings.\n", "txt": b"Sweep: the garage\n", "xml": b'<?xml version="1.0"?>\n<testsuites name="ours"/>\n',
           "html": b"<!doctype html>\n<title>nines</title>\n", "h5": b"\x89HDF\r\n\x1a\nmeasurements", "mmd": b"flowchart LR\n  a --> b\n",
           "dot": b"digraph architecture {\n}\n", "log": b"::error::ours\n", "yaml": b"apiVersion: nines/v1\nkind: Scenario\n"}


class FileLaw(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        scratch = tempfile.TemporaryDirectory()
        cls.addClassCleanup(scratch.cleanup)
        cls.folder = pathlib.Path(shutil.copytree(RELEASED, pathlib.Path(scratch.name, "work")))
        (cls.folder / "fleet").mkdir()
        shutil.copy(RELEASED / "small.yaml", cls.folder / "fleet")
        for line in ("run small.yaml -o stored.h5", f"{SWEEP} --shard 1/2 -o shards.h5", f"{SWEEP} --shard 2/2 -o shards.h5"):
            subprocess.run([NINES, *shlex.split(line)], cwd=cls.folder, capture_output=True, check=True)

    def nines(self, line, codes=(0, 4, 5, 7)):
        done = subprocess.run([NINES, *shlex.split(line)], cwd=self.folder, capture_output=True, text=True, check=False)
        self.assertIn(done.returncode, codes, line + "\n" + done.stderr)
        return done

    def copies(self, file):
        return sorted(path.read_bytes() for path in file.parent.glob(file.name + ".*bak"))

    def test_the_calls_cover_the_table_of_options(self):
        commands = re.findall(r"__fish_use_subcommand -a (\S+)", self.nines("completion fish").stdout)
        helps = {command: self.nines(f"help {command}").stdout for command in commands}
        options = {(command, name) for command, text in helps.items() for name in re.findall(r"^  (?:-\w, )?--(\S+) FILE", text, re.MULTILINE)}
        self.assertEqual(options, CALLS.keys() | READ)

    def test_foreign_and_edited_files_are_kept_and_own_ones_replaced(self):
        for (command, option), calls in CALLS.items():
            for number, (call, extensions) in enumerate(calls):
                with self.subTest(call=call, option=option):
                    files = [self.folder / f"{command}-{option}-{number}.{extension}" for extension in extensions.split()]
                    self.follows_the_rule(call + "".join(f" --{option} {file.name}" for file in files), files)

    def follows_the_rule(self, line, files):
        foreign = {file: FOREIGN[file.suffix[1:]] for file in files}
        for file in files:
            file.write_bytes(foreign[file])
        said = self.nines(line + " --quiet").stderr
        for file in files:
            self.assertEqual(self.copies(file), [foreign[file]], file.name)
            self.assertIn(f"kept as {file.name}.bak", said)
            self.assertNotEqual(file.read_bytes(), foreign[file])
            file.chmod(0o640)
            if file.suffix not in (".h5", ".yaml"):  # Otherwise equal bytes would be enough to recognise the file.
                file.write_bytes(file.read_bytes() + b"\n")
        self.assertNotIn("kept as", self.nines(line).stderr)
        for file in files:
            self.assertEqual((self.copies(file), stat.S_IMODE(file.stat().st_mode)), ([foreign[file]], 0o640), file.name)
        for file in (file for file in files if file.suffix == ".yaml"):
            edited = b"# Ask Ada first.\n" + file.read_bytes()
            file.write_bytes(edited)
            self.nines(line)
            self.assertEqual(self.copies(file), sorted([foreign[file], edited]))

    def test_the_same_foreign_file_is_kept_once(self):
        file = self.folder / "again.json"
        for _ in range(3):
            file.write_text("mine")
            self.nines("schema -o again.json")
        self.assertEqual(self.copies(file), [b"mine"])

    def test_an_empty_file_and_another_output_need_no_copy(self):
        file = self.folder / "any.out"
        file.touch()
        for line in ("cost readme.yaml --format csv", "init", "run small.yaml --format json", "schema"):
            self.nines(line + " -o any.out")
        self.assertEqual(self.copies(file), [])

    def test_files_that_the_user_has_not_named_follow_the_rule(self):
        for name, line in (("advice.yaml", "advise requirements.txt"), ("report.html", "report small.yaml"), ("first.yaml", "init first.yaml"),
                           ("beside.nines.yaml", "import team-values.txt --helm beside.yaml")):
            (self.folder / name).write_text("mine")
            self.nines(line)
            self.assertEqual(self.copies(self.folder / name), [b"mine"], line)

    def test_a_file_with_the_name_of_a_temporary_one_stays(self):
        (self.folder / "near.json.tmp").write_text("mine")
        self.nines("schema -o near.json")
        self.assertEqual((self.folder / "near.json.tmp").read_text(), "mine")

    def test_an_input_is_refused(self):
        shutil.copy(self.folder / "requirements.txt", self.folder / "advice.yaml")
        for line, name in (("advise advice.yaml", "advice.yaml"), ("run fleet -o fleet/small.yaml --format json", "fleet/small.yaml")):
            before = (self.folder / name).read_bytes()
            self.assertIn("which this command reads", self.nines(line, [2]).stderr)
            self.assertEqual((self.folder / name).read_bytes(), before)
        (self.folder / "advice.yaml").unlink()

    def test_pipes_and_devices_are_written_as_they_are(self):
        for name, line, beginning in (("pipe.h5", "run small.yaml", b"\x89HDF"), ("pipe.csv", SWEEP, b"point,"), ("pipe.json", "run fleet", b"{")):
            pipe, received = self.folder / name, []
            os.mkfifo(pipe)
            reader = threading.Thread(target=lambda: received.append(pipe.read_bytes()), daemon=True)
            reader.start()
            self.nines(f"{line} -o {name}")
            reader.join()
            self.assertTrue(pipe.is_fifo() and received[0].startswith(beginning), line)
            self.assertEqual(list(self.folder.glob(name + ".*")), [])
        self.assertIn("$defs", json.loads(self.nines("schema -o /dev/stdout").stdout))
        self.nines("run fleet --format json -o /dev/null")
        self.assertIn("No space left", self.nines("schema -o /dev/full", [8]).stderr)


if __name__ == "__main__":
    unittest.main()
