"""The gate accounts for every difference between the files, also for a folder of clusters."""
import json
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest
import xml.etree.ElementTree as ElementTree

ETCD = """apiVersion: apps/v1
kind: StatefulSet
metadata: {name: keys, labels: {team: a}}
spec:
  replicas: 3
  selector: {matchLabels: {app: keys}}
  template:
    metadata: {labels: {app: keys}}
    spec:
      containers:
        - name: server
          image: registry.example/etcd:v3.6.4
          command: [sh, -c, "etcd --data-dir /data --election-timeout=1000 --log-level info"]
          env: [{name: TZ, value: UTC}]
          resources: {limits: {memory: 4Gi}}
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates: [{metadata: {name: data}, spec: {resources: {requests: {storage: 30Gi}}}}]
"""
QUEUES = """apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata: {name: jobs}
spec:
  replicas: 3
  rabbitmq:
    additionalConfig: |
      default_queue_type = quorum
      default_pass = made-up-1
"""
COMPOSE = """services:
  keys: {image: "etcd:v3.6.4", command: etcd --data-dir /data, volumes: ["data:/data"]}
  shop: {image: "shop:1", environment: [STORE=keys]}
  sweeper: {image: "sweeper:1", volumes: ["data:/old"]}
volumes: {data: {}}
"""


def resource(kind, spec):
    return f"---\napiVersion: example.org/v1\nkind: {kind}\nmetadata: {{name: own}}\nspec: {spec}\n"


class Folder(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith("GIT")}

    def write(self, files):
        for name, text in files.items():
            (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
            (self.folder / name).write_text(text)

    def gate(self, code, *arguments):
        """Exit code, JSON and JUnit must agree."""
        command = [os.environ["NINES"], "compare", *arguments, "--policy", "safety", "-o", "out.json", "-o", "out.xml"]
        done = subprocess.run(command, cwd=self.folder, env=self.environment, capture_output=True, text=True)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        self.said = " ".join(done.stdout.split())
        self.json = json.loads((self.folder / "out.json").read_text())
        report = ElementTree.parse(self.folder / "out.xml")
        verdict = "failed" if report.findall(".//failure") else "undecided" if report.findall(".//error") else "passed"
        self.assertEqual({verdict, self.json["verdict"]}, {{0: "passed", 5: "failed"}.get(code, "undecided")})
        self.assertNotIn("made-up", done.stdout + done.stderr + json.dumps(self.json))

    def proposed(self):
        words = ",".join(re.findall(r"--confirm (\S+)", self.said)).split(",")
        self.assertLessEqual(max(len("nines:" + word) for word in words), 50, "the longest label of GitHub")
        return ["--confirm=" + word for word in words]


class Differences(Folder):
    def change(self, code, before, after, *options):
        self.write({"old.yaml": before, "new.yaml": after})
        self.gate(code, "old.yaml", "new.yaml", "--in-place", *options)
        return sorted(row["status"] for row in self.json["file_changes"]["rows"])

    def test_what_may_matter_is_not_called_safe_and_stops_an_enforcing_gate(self):
        closed = ETCD + resource("NetworkPolicy", "{podSelector: {}}")
        self.change(0, ETCD, closed)
        self.assertRegex(self.said, r"^Passed: \d+ checks, but 1 change that may matter was not judged.*--enforce")
        self.change(5, ETCD, closed, "--fail-on", "not-judged")
        self.change(7, ETCD, closed, "--enforce", "--confirm", "change:statefulset-keys")
        self.change(0, ETCD, closed, "--enforce", *self.proposed())
        self.assertNotIn("no less safe", self.said)

    def test_a_change_does_not_hide_behind_one_that_is_read_or_inert(self):
        for old, new in (("=1000", "=1100 --listen-peer-urls=x"), ("info", "debug && rm -r /data"),
                         ("registry.example/etcd:v3.6.4", "other.example/etcd:v3.6.5"), ("etcd --", "etcd --labels=a --")):
            with self.subTest(new):
                self.assertIn("may_matter", self.change(7, ETCD, ETCD.replace(old, new), "--enforce"))
        self.change(7, ETCD, ETCD.replace("4Gi", "3Gi").replace("=1000", "=1100"), "--enforce")
        self.change(7, QUEUES, QUEUES.replace("up-1", "up-2"), "--enforce")
        self.assertIn("additionalConfig.default_pass: changed (new.yaml:9)", self.said)

    def test_order_and_boundaries_count_where_they_matter(self):
        zone, name = "{name: TZ, value: UTC}", "{name: NAME, value: $(TZ)}"
        self.change(7, ETCD.replace(zone, f"{zone}, {name}"), ETCD.replace(zone, f"{name}, {zone}"), "--enforce")
        self.change(7, ETCD, ETCD.replace("sh, -c", "sh -c"), "--enforce")

    def test_what_reaches_the_brokers_is_not_minor(self):
        for kind in ("Stream", "Permission", "Service", "Ingress"):
            self.assertEqual(self.change(7, ETCD, ETCD + resource(kind, "{replicas: 3}"), "--enforce"), ["may_matter"])
        before = ETCD.replace("{limits:", "{requests: {memory: 2Gi}, limits:")
        before = before.replace("containers:", "terminationGracePeriodSeconds: 60\n      containers:")
        for old, new in (("2Gi", "1Gi"), ("2Gi", "3Gi"), (": 60", ": 6000"), ("{labels: {app", "{labels: {a: b, app"),
                         ("env:", "ports: [{containerPort: 1}]\n          env:"),
                         ("containers:", "affinity: {podAntiAffinity: {}}\n      containers:")):
            with self.subTest(new):
                self.assertEqual(self.change(7, before, before.replace(old, new), "--enforce"), ["may_matter"])

    def test_a_limit_may_matter_only_if_it_falls(self):
        self.write({"values.yaml": "orchestration: {clusterSize: '3'}\n"})
        for size in (2080, 2110):
            self.write({f"{size}.yaml": "apiVersion: nines/v1\nkind: Scenario\nfrom: values.yaml\n"
                                        f"topology: {{nodePools: {{brokers: {{disk: {{size: {size}Mi}}}}}}}}\n"})
        for after in ("2080.yaml", "2110.yaml"):
            self.gate(0, "2080.yaml", after, "--enforce")
            self.assertRegex(self.said, "As before: .* up to ")
        self.gate(7, "2110.yaml", "2080.yaml", "--enforce")
        self.assertRegex(self.said, "may matter: new limit: .* Before: ")
        self.gate(0, "2110.yaml", "2080.yaml", "--enforce", *self.proposed())

    def test_a_secret_that_looks_like_a_flag_is_not_printed(self):
        self.change(0, QUEUES, QUEUES.replace("made-up-1", "a --made-up\n      client -pmade-up== --password --made-up"))

    def test_harmless_changes_pass(self):
        after = ETCD.replace("info", "warn").replace("team: a", "team: b").replace("3.6.4", "3.6.5")
        after = after.replace("4Gi", "5Gi").replace("=1000", "=1100") + resource("ServiceMonitor", "{}")
        statuses = self.change(0, ETCD, "\ufeff# A comment\r\n" + after.replace("\n", "\r\n"), "--enforce")
        self.assertEqual(statuses, ["inert", "inert", "inert", "judged", "judged", "minor"])
        self.assertIn("no less safe", self.said)

    def test_another_program_matters_only_if_it_reaches_the_brokers(self):
        self.assertEqual(self.change(0, COMPOSE, COMPOSE.replace("shop:1", "shop:2"), "--enforce"), ["minor"])
        self.change(7, COMPOSE, COMPOSE.replace("sweeper:1", "sweeper:2"), "--enforce")

    def test_giving_up_safety_fails_until_it_is_confirmed(self):
        stream = QUEUES + resource("Stream", "{replicas: 3}")
        for before, old, new in ((ETCD, "etcd --", "etcd --force-new-cluster --"),
                                 (ETCD, "TZ, value: UTC", "ETCD_UNSAFE_NO_FSYNC, value: 'True'"),
                                 (QUEUES, "default_queue_type", "# default_queue_type"),
                                 (stream, "{replicas: 3}", "{replicas: 2}"), (stream, "{replicas: 3}", "{}"),
                                 (stream, "name: own", "name: renamed")):
            with self.subTest(new):
                self.assertIn("harmful", self.change(5, before, before.replace(old, new)))
                self.change(0, before, before.replace(old, new), *self.proposed())

    def test_an_unsafe_setting_that_was_there_before_is_ignored(self):
        forced = ETCD.replace("etcd --", "etcd --force-new-cluster --")
        self.change(0, forced, forced.replace("info", "warn"), "--enforce")
        self.change(0, forced, ETCD.replace("TZ, value: UTC", "ETCD_FORCE_NEW_CLUSTER, value: 'true'"))


@unittest.skipUnless(shutil.which("git"), "git is not installed")
class Fleet(Folder):
    def setUp(self):
        super().setUp()
        self.write({"fleet/keys.yaml": ETCD, "fleet/jobs/queues.yaml": QUEUES,
                    "fleet/jobs/cluster.yaml": "apiVersion: nines/v1\nkind: Scenario\nfrom: queues.yaml\n"})
        shutil.copytree(self.folder / "fleet", self.folder / "old")
        self.git("init")
        self.git("add", "fleet")
        self.git("-c", "user.name=a", "-c", "user.email=a@example.org", "commit", "--no-gpg-sign", "-m", "State")

    def git(self, *arguments):
        subprocess.run(["git", *arguments], cwd=self.folder, env=self.environment, check=True, capture_output=True)

    def fleet(self, code, *options):
        """A revision and a copy of the folder give the same answer."""
        answers = []
        for operands in (["old/", "fleet"], ["fleet/", "--base", "HEAD"]):
            self.gate(code, *operands, *options)
            rows = self.json["files"]["rows"]
            answers.append({row["file"]: (row["change"], row["verdict"]) for row in rows if row["change"] != "none"})
        self.assertEqual(*answers)
        return answers[0]

    def test_only_changed_clusters_are_compared(self):
        self.assertEqual(self.fleet(0, "--enforce"), {})
        self.write({"fleet/jobs/queues.yaml": QUEUES.replace("quorum", "classic"), "fleet/README.md": "Ours"})
        self.assertEqual(self.fleet(5), {"fleet/jobs/cluster.yaml": ("changed", "failed")})

    def test_a_deleted_cluster_fails_until_it_is_confirmed(self):
        shutil.rmtree(self.folder / "fleet/jobs")
        self.assertEqual(self.fleet(5), {"fleet/jobs/cluster.yaml": ("removed", "failed")})
        self.fleet(0, "--enforce", *self.proposed())
        self.gate(5, "fleet/jobs/cluster.yaml", "--base", "HEAD")

    def test_a_file_that_loses_its_brokers_fails(self):
        self.write({"fleet/keys.yaml": resource("Service", "{}")})
        self.assertEqual(self.fleet(5), {"fleet/keys.yaml": ("changed", "failed")})

    def test_a_renamed_file_is_no_deleted_cluster(self):
        self.git("mv", "fleet/keys.yaml", "fleet/etcd.yaml")
        self.gate(0, "fleet", "--base", "HEAD", "--enforce")

    def test_a_new_cluster_is_judged_by_itself(self):
        self.write({"fleet/more.yaml": ETCD})
        self.assertEqual(self.fleet(0, "--enforce"), {"fleet/more.yaml": ("added", "passed")})
        self.write({"fleet/new.yaml": "apiVersion: nines/v1\nkind: Scenario\nfrom: more.yaml\nexpect: [nines >= 9]\n"})
        self.assertEqual(self.fleet(5, "--enforce"), {"fleet/new.yaml": ("added", "failed")})

    def test_a_new_wrapper_does_not_make_a_cluster_new(self):
        self.write({"fleet/kustomization.yaml": "kind: Kustomization\nresources: [keys.yaml]\n",
                    "fleet/keys.yaml": ETCD.replace("UTC", "CET")})
        self.assertEqual(self.fleet(7, "--enforce"), {"fleet/kustomization.yaml": ("added", "undecided")})

    def test_a_file_of_no_cluster_may_matter(self):
        self.write({"fleet/policy.yaml": resource("NetworkPolicy", "{podSelector: {}}")})
        self.fleet(0)
        self.assertNotIn("no less safe", self.said)
        self.assertEqual(self.fleet(7, "--enforce"), {"fleet/policy.yaml": ("added", "undecided")})
        self.fleet(0, "--enforce", *self.proposed())

    def test_a_bad_file_does_not_pass(self):
        self.write({"fleet/keys.yaml": "a: [\n"})
        self.assertEqual(self.fleet(3), {"fleet/keys.yaml": ("unknown", "undecided")})


if __name__ == "__main__":
    unittest.main()
