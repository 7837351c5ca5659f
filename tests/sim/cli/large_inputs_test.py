"""Files that are too large to import are refused before they fill the memory. Prints the CPU time and the memory of each call."""
import os
import pathlib
import subprocess
import tempfile
import unittest

VALUES = 'orchestration: {clusterSize: "3"}\n'
ALIASES = VALUES + 't: &t "' + "x" * 500_000 + '"\nl:\n'


class LargeInputs(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def refused(self, call, why):
        limited = ["sh", "-c", f'ulimit -v 1500000; exec "$NINES" {call}']
        with subprocess.Popen(limited, cwd=self.folder, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True) as process:
            said = process.stderr.read()
            _, status, usage = os.wait4(process.pid, 0)
        megabytes = usage.ru_maxrss * 1024 / 1e6
        print(f"{usage.ru_utime + usage.ru_stime:4.1f} s {megabytes:4.0f} MB  {call[:50]}")
        with self.subTest(call):
            self.assertEqual(os.waitstatus_to_exitcode(status), 3, said[:500])
            self.assertIn(why, said[:500])
            self.assertLess(megabytes, 300)

    def check(self, name, text, why, commands=("import",)):
        (self.folder / name).write_text(text)
        for command in commands:
            self.refused(f"{command} {name}", why)

    def test_values_in_any_style(self):
        self.check("list.json", '{"apiVersion":"v1","kind":"List","items":[' + "1," * 7_500_000 + "1]}", "more than 1000000 values")
        for command in ("import kubectl", "import helm -f", "validate", "run", "report"):
            self.refused(f"{command} list.json", "error: ")
        self.check("flow.yaml", VALUES + "l:\n- [" + "{a: b}, " * 1_500_000 + "]\n", "more than 500000 values")
        self.check("block.yaml", VALUES + "l:\n" + "- 1\n" * 3_000_000, "more than 500000 values")
        self.check("documents.yaml", ("---\nl: [" + "1," * 400_000 + "1]\n") * 15, "more than 2,000,000 values")
        self.check("keys.yaml", VALUES + "l: {" + "k," * 900_000 + "k}\n", "more than 500000 values")
        self.check("helm-get.txt", "USER-SUPPLIED VALUES:\n" + VALUES + "l:\n" + "- 1\n" * 1_000_000, "more than 500000 values")
        self.check("brackets.json", "[" * 15_000_000, "more than 64 levels")

    def test_values_that_only_a_list_of_resources_may_have(self):
        for name, key in (("plain.yaml", "l"), ("kind.yaml", "kind")):
            self.check(name, "{orchestration: {}, " + key + ": [" + "1," * 990_000 + "1]}", "more than 500000 values", ("import", "validate"))

    def test_the_bytes_of_aliases(self):
        why = "with its aliases expanded, the file needs more than 64 MiB"
        self.check("aliases.yaml", ALIASES + "- *t\n" * 20_000, why, ("import", "import helm -f", "import kubectl"))
        self.check("alias-documents.yaml", ("---\n" + ALIASES + "- *t\n" * 100) * 30, why, ("import", "import helm -f"))
        inner = "".join(f"    {line}\n" for line in (ALIASES + "- *t\n" * 100).splitlines())
        self.check("alias-texts.yaml", f"---\napiVersion: v1\nkind: HelmChart\nspec:\n  valuesContent: |\n{inner}" * 20, why)

    def test_the_sum_of_files(self):
        for name, text, why in (("bytes.yaml", VALUES + "t: " + "x" * 15_000_000, "together, the files up to this one exceed 32 MiB"),
                                ("values.yaml", VALUES + "l:\n" + "- 1\n" * 400_000, "the files up to this one exceed 2,000,000 values"),
                                ("copies.yaml", ALIASES + "- *t\n" * 30, "more than 64 MiB")):
            (self.folder / name).write_text(text)
            self.check(f"from-{name}", f"apiVersion: nines/v1\nkind: Scenario\nfrom: {[name] * 20}\n", why, ("run",))
            self.refused("import " + f"{name} " * 20, why)


if __name__ == "__main__":
    unittest.main()
