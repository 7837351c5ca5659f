"""What people type is read as they mean it, or questioned."""

import json
import os
import pathlib
import random
import re
import subprocess
import sys
import tempfile
import unittest
from xml.etree import ElementTree

sys.path[:0] = [str(pathlib.Path(__file__).parents[2] / folder) for folder in ("support", "sim/server")]
from samples import WHOLE  # noqa: E402
from served import Server  # noqa: E402

NINES = os.environ["NINES"]
FIVE = """apiVersion: nines/v1
kind: Scenario
metadata: {name: five}
catalogs: {prices: aws}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools: {servers: {zones: us-east-1/*, nodes: 5, type: m6i.large}}
cluster: {profile: etcd-3.6, brokers: 5, replication: 5, load: {appends: 10/s}}
"""
INCIDENTS = "incidents:\n  last: [{at: 1min, fault: stop, on: broker-4}]\n  first: [{at: 1min, fault: stop, on: broker-0}]\n"
FENCED = '```yaml\norchestration: {clusterSize: "6"}\n```\n'
NEEDS = "profile: etcd-3.5\nregion: frankfurt\nmachine: m6i.large\nonly: [brokers=3, copies=3]\n"


def with_settings(*settings: str) -> list:
    return [word for setting in settings for word in ("--set", setting)]


class InFolder(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def file(self, text: str, name: str = "file.yaml") -> str:
        (self.folder / name).write_text(text)
        return name

    def nines(self, *words: str, code=0) -> subprocess.CompletedProcess:
        done = subprocess.run([NINES, *words], capture_output=True, text=True, check=False, cwd=self.folder)
        if code is not None:
            self.assertEqual(done.returncode, code, done.stderr)
        return done

    def values(self, name: str, *settings: str) -> dict:
        done = self.nines("validate", name, "--explain", "--format", "json", *with_settings(*settings))
        return {row["path"]: row["value"] for row in json.loads(done.stdout)}

    def members(self, name: str, *settings: str) -> tuple:
        """Brokers, voters and learners."""
        found = self.values(name, *settings)
        return tuple(int(found.get("cluster." + key, 0)) for key in ("brokers", "replication", "learners"))


class ShortNames(InFolder):
    def test_members_are_the_voters_and_the_learners_stay(self) -> None:
        self.assertEqual(self.members("consul-redundancy-zones", "members=3"), (6, 3, 3))
        self.assertEqual(self.members("consul-redundancy-zones", "members=5"), (8, 5, 3))
        name = "consul-redundancy-zones" if WHOLE else self.file(FIVE.replace("replication: 5", "replication: 3, learners: 2"))
        self.assertRegex(self.nines("sweep", name, "--vary", "members=3,5").stdout,
                         r"(?ms)^The design '5 \w+' .*\stolerates\s2\sfailed\s(servers|members)")

    def test_brokers_count_the_learners_and_warn_of_lost_ones(self) -> None:
        self.assertEqual(self.members("consul-redundancy-zones", "brokers=5"), (5, 3, 2))
        self.assertIn("room for 2 of the 3 learners", self.nines("validate", "consul-redundancy-zones", "--set", "brokers=5").stderr)
        self.assertIn("witnesses must be a minority", self.nines("validate", "nuraft-two-sites-witness", "--set", "replicas=2").stderr)

    def test_a_learner_that_was_asked_for_is_never_dropped(self) -> None:
        for settings in (("cluster.learners=1", "members=3"), ("members=3", "cluster.learners=1"), ("cluster.learners=1", "brokers=4")):
            self.assertEqual(self.members("etcd-three-zones", *settings), (4, 3, 1), settings)
        done = self.nines("validate", "etcd-three-zones", *with_settings("cluster.learners=1", "brokers=3"), code=3)
        self.assertIn("includes the learners", done.stderr)

    def test_they_are_keys_of_a_scenario(self) -> None:
        in_file = self.values(self.file(FIVE + "members: 3\nrtt: 2ms\n"))
        self.assertEqual(in_file, self.values(self.file(FIVE), "members=3", "rtt=2ms"))
        short = FIVE.replace("brokers: 5, replication: 5", "members: 3, learners: 1")
        self.assertEqual(self.members(self.file(short)), (4, 3, 1))
        self.assertEqual(self.members(self.file(short), "members=5"), (6, 5, 1))
        both = FIVE.replace("brokers: 5", "brokers: 5, members: 3")
        self.assertIn("either 'members' or 'brokers'", self.nines("validate", self.file(both), code=3).stderr)

    def test_a_round_trip_may_be_one_time(self) -> None:
        text = FIVE.replace("  nodePools", "  distances: [{between: [us-east-1/a, us-east-1/b], rtt: RTT}]\n  nodePools")
        self.assertEqual(self.values(self.file(text.replace("RTT", "2ms"))), self.values(self.file(text.replace("RTT", "{p50: 2ms}"))))


class EachOtherSettingIsUnchangedOrNamed(InFolder):
    SCENARIOS = ("etcd-three-zones", "consul-redundancy-zones", "nuraft-two-sites-witness", "camunda-eks", "camunda-three-regions-2-2-1",
                 "camunda-two-regions-failover", "rabbitmq-three-zones")
    # The values to draw, and the keys that the name itself stands for.
    NAMES = {
        "members": ((1, 3, 5, 7), r"cluster\.brokers"), "brokers": ((2, 3, 5, 9), r"cluster\.brokers"),
        "replicas": ((1, 2, 3, 5), r"cluster\.replication"), "partitions": ((1, 2, 6), r"cluster\.partitions"),
        "zones": ((1, 2, 3), r"topology\.nodePools\.[^.]+\.zones"), "regions": ((1, 2, 3), r"topology\.regions\..*"),
        "rtt": (("2ms", "30ms"), r"topology\.distances\..*"), "machine": (("m7i.xlarge", "m6i.large"), r"topology\.nodePools\.[^.]+\.type"),
        "load": (("7/s", "20k/day"), r"cluster\.load\.(appends|processInstances|rate)"), "tasks": ((3, 10), r"cluster\.load\.tasksPerInstance"),
        "election-timeout": (("300ms", "5s"), r"cluster\.raft\.electionTimeout"),
    }
    PATHS = ("cluster.learners=1", "cluster.raft.heartbeat=90ms", "cluster.replication=3", "cluster.state=2GiB")

    def written(self, name: str, settings: list):
        """The values that the file or a setting gives, and what was printed. No values if the design is refused."""
        done = self.nines("validate", name, "--explain", "--format", "json", *with_settings(*settings), code=None)
        self.assertIn(done.returncode, (0, 3), done.stderr)
        rows = json.loads(done.stdout) if done.returncode == 0 else []
        return {row["path"]: row["value"] for row in rows if re.match(r"--set |\S+\.yaml:\d+$", row["source"])}, done.stderr

    def check(self, before: dict, after: dict, typed: dict, printed: str) -> int:
        """Returns the number of other settings that have changed."""
        def is_typed(path):
            is_list = path.startswith("topology.") and not path.endswith(".type")
            return any(re.fullmatch(self.NAMES[name][1], path) and (is_list or after.get(path) == str(value)) for name, value in typed.items())

        named = re.findall(r"[a-z]\w+(?:\.[\w-]+)+", printed)
        changed = [path for path in {*before, *after} if before.get(path) != after.get(path) and not is_typed(path)]
        for path in changed:
            self.assertTrue(any((path + ".").startswith(one + ".") or one.startswith(path + ".") for one in named), f"{path} is not in: {printed}")
        return len(changed)

    def test_for_drawn_settings_and_axes(self) -> None:
        draw, changed = random.Random(int(os.environ.get("NINES_TEST_SEED", "1"))), 0
        for _ in range(600 if WHOLE else 16):
            scenario, paths = draw.choice(self.SCENARIOS), draw.sample(self.PATHS, draw.randrange(2))
            names = draw.sample(sorted(set(self.NAMES) - {draw.choice(("members", "brokers"))}), draw.randint(1, 3))
            typed = {name: draw.choice(self.NAMES[name][0]) for name in names}
            if "replicas" in typed and "cluster.replication=3" in paths:
                paths = []
            short = [f"{name}={value}" for name, value in typed.items()]
            settings = draw.sample(paths + short, len(paths + short))
            with self.subTest(scenario=scenario, settings=settings):
                after, printed = self.written(scenario, settings)
                before, _ = self.written(scenario, paths) if after else ({}, "")
                if not before:
                    continue
                changed += self.check(before, after, typed, printed)
                axes = [word for setting in short for word in ("--vary", setting)]
                swept = self.nines("sweep", scenario, "--list", *with_settings(*paths), *axes, code=None)
                if swept.returncode == 0 and settings[:len(paths)] == paths:
                    self.check(before, after, typed, swept.stderr)
        self.assertGreater(changed, 0)

    def test_every_short_name_is_drawn(self) -> None:
        known = re.search(r"The short names are (.*?);", self.nines("sweep", "etcd-three-zones", "--vary", "colour=1,2", code=2).stderr)
        self.assertEqual(set(known.group(1).split(", ")), {*self.NAMES, "region"})

    def test_another_region_changes_only_its_name(self) -> None:
        before, after = (self.written("camunda-eks", settings)[0] for settings in ([], ["region=eu-west-1"]))
        self.assertEqual(json.dumps(before).replace("us-east-1", "eu-west-1"), json.dumps(after))

    def test_a_command_names_the_new_values(self) -> None:
        done = self.nines("cost", "etcd-three-zones", "--set", "election-timeout=300ms")
        self.assertIn("'election-timeout' also changes cluster.raft.heartbeat (now 60ms)", done.stderr)


class Numbers(InFolder):
    def test_a_point_before_three_digits_is_questioned_once_wherever_it_is_typed(self) -> None:
        sweep = "apiVersion: nines/v1\nkind: Sweep\nmetadata: {name: s}\nscenario: etcd-three-zones\n"
        for words in (
            ("validate", self.file(FIVE.replace("10/s", "20.000/s"), "load.yaml")),
            ("validate", self.file(FIVE + "expect: [throughput.healthy >= 20.000/s]\n", "expect.yaml")),
            ("validate", self.file(sweep + "axes: {load: [1/s, 20.000/s]}\n", "axes.yaml")),
            ("validate", self.file(sweep + "set: {load: 20.000/s}\naxes: {members: [3]}\n", "set.yaml")),
            ("validate", self.file(NEEDS + "load: 20.000/s\n", "needs.yaml")),
            ("advise", "needs.yaml"),
            ("validate", "etcd-three-zones", "--load", "20.000/s"),
            ("validate", "etcd-three-zones", "--set", "cluster.load.appends=20.000/s"),
            ("sweep", "etcd-three-zones", "--list", "--vary", "load=1/s,20.000/s"),
            ("import", "helm", "--load", "20.000/s"),
        ):
            with self.subTest(words):
                self.assertEqual(self.nines(*words).stderr.count("20.000/s is read as 20/s. If the point separates thousands, write 20000/s"), 1)

    def test_so_is_a_budget_but_not_what_an_advice_writes(self) -> None:
        done = self.nines("advise", self.file(NEEDS + "load: 1/s\n"), "--budget", "2.500EUR", code=4)
        self.assertIn("--budget: 2.500EUR is read as 2.5EUR", done.stderr)
        self.assertNotIn("thousands", done.stdout + self.nines("validate", self.file(FIVE + "expect: throughput.healthy >= 1.538/s\n")).stderr)

    def test_the_workbench_questions_it_and_names_a_code_fence(self) -> None:
        with Server() as server:
            design = server.ask("design", text=FIVE + "members: 3\n", changes=[{"field": "load", "value": "20.000/s"}])
            self.assertIn("write 20000/s", " ".join(design["notes"]))
            self.assertTrue(design["shows_notes"])
            self.assertIn("3 members", design["title"])
            self.assertIn("remove the code fence", server.refusal("design", text=FENCED)[0]["what"])
            if WHOLE:
                advice = server.ask("advice", values={"profile": "etcd-3.5", "region": "frankfurt", "load": "20.000/day"})
                self.assertIn("write 20000/day", " ".join(advice["notes"]))


class Sweeps(InFolder):
    def test_a_design_that_cannot_be_solved_names_the_method_to_give(self) -> None:
        done = self.nines("sweep", "etcd-three-zones", "--rtt", "150ms", "--vary", "election-timeout=100ms", code=4)
        self.assertIn("Use --method simulate", " ".join(done.stdout.split()))

    def test_an_incident_stops_only_the_command_that_plays_it(self) -> None:
        name = self.file(FIVE + INCIDENTS + "expect: [uptime.all >= 99%]\n")
        rows = self.nines("sweep", name, "--vary", "members=3,5", "--format", "jsonl", "--write", "best.yaml").stdout
        self.assertEqual(len(rows.splitlines()), 2)
        self.assertEqual({path.split(".")[1] for path in self.values("best.yaml") if path.startswith("incidents.")}, {"first"})
        self.assertIn("'last' does not fit this design", self.nines("run", name, "--set", "members=3", "--method", "exact").stderr)
        self.assertIn("there is no element named 'broker-4'", self.nines("incident", name, "--set", "members=3", code=3).stderr)
        self.nines("validate", self.file(FIVE + INCIDENTS.replace("broker-4", "broker-9")), "--set", "members=3", code=3)

    def test_a_region_that_the_cloud_lacks_is_questioned(self) -> None:
        done = self.nines("sweep", "etcd-three-zones", "--vary", "region=frankfurt,atlantis")
        self.assertEqual(re.findall(r"' has no region '(\w+)'", done.stdout), ["atlantis"])
        self.assertIn("did you mean 'eu-central-1'?", self.nines("validate", self.file(FIVE.replace("us-east-1", "frankfurt"))).stderr)

    def test_junit_has_each_design_and_skips_those_that_may_miss(self) -> None:
        name = self.file(FIVE + "expect: [layout.survives_zone >= 100%]\n")
        for zones, code, verdict in (("1,2,3", 0, "system-out"), ("1,2", 4, "failure")):
            self.nines("sweep", name, "--vary", "zones=" + zones, "-o", f"{code}.xml", code=code)
            found = {case.get("name"): case[0].tag for case in ElementTree.parse(self.folder / f"{code}.xml").iter("testcase")}
            designs = {"zones=" + count: "system-out" if count == "3" else "skipped" for count in zones.split(",")}
            self.assertEqual(found, {"some design meets every expectation": verdict, **designs})
        self.assertNotIn("zones=1", self.nines("sweep", name, "--vary", "zones=1,3", "--format", "github").stdout)


class Files(InFolder):
    def test_a_reference_that_is_no_list_is_reported(self) -> None:
        head = "apiVersion: {}\nkind: {}\nmetadata: {{name: camunda}}\nspec:\n"
        flux = head.format("helm.toolkit.fluxcd.io/v2", "HelmRelease") + "  chart: {spec: {chart: camunda-platform, version: 14.8.0}}\n"
        argo = head.format("argoproj.io/v1alpha1", "Application") + "  source:\n    chart: camunda-platform\n    targetRevision: 14.8.0\n"
        self.file(flux, "release.yaml")
        for name, text, field, found in (
            ("flux.yaml", flux + "  valuesFrom: {kind: ConfigMap, name: sizes}\n", "valuesFrom", "a map"),
            ("argo.yaml", argo + "    helm: {valueFiles: six.yaml}\n", "valueFiles", "a text"),
            ("kustomization.yaml", "kind: Kustomization\nresources: [release.yaml]\npatches: {path: more.yaml}\n", "patches", "a map"),
        ):
            with self.subTest(name):
                self.assertIn(f"warning: '{field}' is not read: expected a list, not {found}", self.nines("import", self.file(text, name)).stderr)

    def test_a_code_fence_is_named(self) -> None:
        for command, text in (("import", FENCED), ("run", f"Here is the file:\n\n```yaml\n{FIVE}```\n"), ("run", FIVE + "```\n")):
            self.assertIn("remove the code fence", self.nines(command, self.file(text), code=3).stderr)

    def test_a_kind_in_capitals_is_read_or_is_one_error(self) -> None:
        self.assertIn("a file of requirements", self.nines("validate", self.file("kind: REQUIREMENTS\n" + NEEDS)).stdout)
        for command, kind, hint in (("run", "Requirements", "'nines advise' reads"), ("advise", "Requirement", "did you mean 'Requirements'?"),
                                    ("sweep", "SWEEP", "did you mean 'Sweep'?")):
            errors = self.nines(command, self.file(f"kind: {kind}\n" + NEEDS), code=3).stderr
            self.assertEqual(errors.count("error:"), 1, errors)
            self.assertIn(hint, errors)


class Options(InFolder):
    def test_a_blank_after_a_comma_is_ignored(self) -> None:
        done = self.nines("compare", "etcd-five-nodes", "etcd-three-zones", "--method", "exact", "--policy", "safety",
                          "--confirm", "fewer-brokers, survives-less", "--fail-on", "load, disks")
        self.assertRegex(done.stdout, "Survives .* confirmed")

    def test_a_region_may_be_typed_as_its_portal_shows_it(self) -> None:
        region = ("--region", "Germany West Central")
        needs = self.file("profile: etcd-3.5\nmachine: D4s_v5\nload: 1/s\nonly: [brokers=3, copies=3]\n")
        for words in (("advise", needs), ("validate", "camunda-aks", "--explain"), ("import", "helm", "--machine", "D4s_v5")):
            self.assertIn("germanywestcentral", self.nines(*words, *region).stdout)

    def test_every_command_takes_the_general_options(self) -> None:
        self.nines("cost", "etcd-three-zones", "-j1")
        self.nines("incident", "etcd-three-zones", "-j1", "--fault", "stop", "--for", "5s", "--length", "20s")
        commands = re.search("the choices are (.*)", self.nines("zzzzzz", code=2).stderr).group(1).split(", ")
        self.assertGreater(len(commands), 15)
        for command in commands:
            errors = self.nines(command, "-q", "--verbose", "-j0", code=2).stderr  # The wrong value keeps the command from starting.
            self.assertIn("--jobs needs a number", errors)
            self.assertNotIn("has no option", errors)

    def test_an_unknown_name_gets_the_nearest_three(self) -> None:
        for word, first in (("kraft", "kraft-three-zones"), ("etcd", "etcd-five-nodes")):
            self.assertRegex(self.nines("run", word, code=8).stderr, rf"the closest of the \d+ choices are {first}, [\w-]+ and [\w-]+\. 'nines list --full'")


if __name__ == "__main__":
    unittest.main()
