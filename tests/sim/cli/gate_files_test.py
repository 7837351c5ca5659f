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
EVERY_CHANGE = ("--enforce", "--all-changes")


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
        self.change(7, ETCD, closed)
        self.change(0, ETCD, closed, "--no-enforce")
        self.assertRegex(self.said, r"^Passed: \d+ checks, but 1 change that may matter was not judged")
        self.change(5, ETCD, closed, "--fail-on", "not-judged")
        self.change(7, ETCD, closed, "--enforce", "--confirm", "change:statefulset-keys")
        self.change(0, ETCD, closed, "--enforce", *self.proposed())
        self.assertNotIn("no less safe", self.said)

    def test_a_file_that_gains_its_first_broker_is_a_new_cluster(self):
        shop = 'services:\n  store: {image: "shop:1", volumes: ["./shop.yml:/etc/shop.yml"]}\n'
        self.change(0, shop, COMPOSE, "--enforce")
        self.assertIn("the cluster is new", self.said)
        self.change(5, shop, COMPOSE.replace("etcd --", "etcd --unsafe-no-fsync --"), "--enforce")
        private = COMPOSE.replace("etcd:v3.6.4", "own:1").replace("command: etcd --data-dir /data, ", "")
        for before, after in ((shop, shop + "# No broker.\n"), (COMPOSE, shop), ("services: [", COMPOSE),
                              (private, COMPOSE), (private.replace("keys:", "store:"), COMPOSE)):
            self.write({"old.yaml": before, "new.yaml": after})
            command = [os.environ["NINES"], "compare", "old.yaml", "new.yaml", "--policy", "safety", "--in-place"]
            done = subprocess.run(command, cwd=self.folder, capture_output=True, check=False)
            self.assertEqual(done.returncode, 3, before)

    def test_a_longer_retention_passes_without_figures_if_it_fits_the_disks(self):
        bus = """{apiVersion: nines/v1, kind: Scenario, metadata: {name: bus},
  topology: {regions: [{name: us-east-1, zones: [a, b, c]}],
             nodePools: {brokers: {zones: us-east-1/*, nodes: 3, type: m6i.large, disk: {type: gp3, size: 100Gi}}}},
  cluster: {profile: kafka-4, brokers: 3, partitions: 3, replication: 3, load: {throughput: 100KB/s}, footprint: {retention: 2days}}}"""
        self.write({"old.yaml": bus} | {f"{days}.yaml": bus.replace("2days", f"{days}days") for days in (1, 4, 40)})
        command = [os.environ["NINES"], "compare", "old.yaml", "4.yaml", "--policy", "safety", "--enforce"]
        text = subprocess.run(command, cwd=self.folder, capture_output=True, text=True, check=True).stdout
        self.assertRegex(text, "Longer retention .* fills no disk")
        for code, name in ((0, "4.yaml"), (5, "40.yaml"), (5, "1.yaml")):
            self.gate(code, "old.yaml", name, "--enforce", "--replications", "100")

    def test_a_change_does_not_hide_behind_one_that_is_read_or_inert(self):
        for old, new in (("=1000", "=1100 --listen-peer-urls=x"), ("info", "debug && rm -r /data"),
                         ("registry.example/etcd:v3.6.4", "other.example/etcd:v3.6.5"), ("etcd --", "etcd --labels=a --")):
            with self.subTest(new):
                self.assertIn("may_matter", self.change(7, ETCD, ETCD.replace(old, new), "--enforce"))
        self.change(7, ETCD, ETCD.replace("4Gi", "3Gi").replace("=1000", "=1100"), "--enforce")
        self.change(7, QUEUES, QUEUES.replace("up-1", "up-2"), "--enforce", "--all-changes")
        self.assertIn("additionalConfig.default_pass: changed (new.yaml:9)", self.said)

    def test_order_and_boundaries_count_where_they_matter(self):
        zone, name = "{name: TZ, value: UTC}", "{name: NAME, value: $(TZ)}"
        self.change(7, ETCD.replace(zone, f"{zone}, {name}"), ETCD.replace(zone, f"{name}, {zone}"), "--enforce")
        self.change(7, ETCD, ETCD.replace("sh, -c", "sh -c"), "--enforce")

    def test_with_all_changes_whatever_reaches_the_brokers_may_matter(self):
        for kind in ("Stream", "Permission", "Service", "Ingress"):
            self.assertEqual(self.change(7, ETCD, ETCD + resource(kind, "{replicas: 3}"), *EVERY_CHANGE), ["may_matter"])
        before = ETCD.replace("{limits:", "{requests: {memory: 2Gi}, limits:")
        before = before.replace("containers:", "terminationGracePeriodSeconds: 60\n      containers:")
        for old, new in (("2Gi", "1Gi"), ("2Gi", "3Gi"), (": 60", ": 6000"), ("{labels: {app", "{labels: {a: b, app"),
                         ("env:", "ports: [{containerPort: 1}]\n          env:"),
                         ("containers:", "affinity: {podAntiAffinity: {}}\n      containers:")):
            with self.subTest(new):
                self.assertEqual(self.change(7, before, before.replace(old, new), *EVERY_CHANGE), ["may_matter"])

    def test_a_limit_may_matter_only_if_it_falls(self):
        self.write({"values.yaml": "orchestration: {clusterSize: '3'}\n"})
        for size in (2080, 2110):
            self.write({f"{size}.yaml": "apiVersion: nines/v1\nkind: Scenario\nfrom: values.yaml\n"
                                        f"topology: {{nodePools: {{brokers: {{disk: {{size: {size}Mi}}}}}}}}\n"})
        for after in ("2080.yaml", "2110.yaml"):
            self.gate(0, "2080.yaml", after, "--enforce")
            self.assertRegex(self.said, "As before: .* up to ")
        self.gate(7, "2110.yaml", "2080.yaml", "--no-in-place")
        self.assertRegex(self.said, "Needs manual review: new limit: .* Before: ")
        self.gate(0, "2110.yaml", "2080.yaml", "--no-in-place", *self.proposed())

    def test_a_secret_that_looks_like_a_flag_is_not_printed(self):
        self.change(0, QUEUES, QUEUES.replace("made-up-1", "a --made-up\n      client -pmade-up== --password --made-up"), "--no-enforce")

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

    def test_the_first_sentence_says_what_was_not_judged(self):
        self.change(0, QUEUES, QUEUES.replace("up-1", "up-2"), "--enforce")
        self.assertRegex(self.said, r"^Passed: [^.]*data, quorum and capacity [^.]*1 other change is listed but not judged\.")

    def test_an_unchanged_model_is_not_evaluated(self):
        self.write({"old.yaml": ETCD, "new.yaml": ETCD.replace("info", "warn"), "fewer.yaml": ETCD.replace("replicas: 3", "replicas: 1")})
        for head, is_evaluated in ("new.yaml", False), ("fewer.yaml", True):
            done = subprocess.run([os.environ["NINES"], "compare", "old.yaml", head, "--policy", "safety", "--verbose"],
                                  cwd=self.folder, capture_output=True, text=True, check=False)
            self.assertEqual("sampling elections took" in done.stderr, is_evaluated, done.stderr)
            self.assertEqual(done.returncode, 5 if is_evaluated else 0)

    def test_etcd_must_have_a_late_patch_before_its_next_release(self):
        self.change(5, ETCD.replace("3.6.4", "3.5.16"), ETCD)
        self.assertIn("upgrade to 3.5.26 or a later patch first", self.said)
        self.change(0, ETCD.replace("3.6.4", "3.5.26"), ETCD)

    def test_an_unsafe_setting_that_was_there_before_is_ignored(self):
        forced = ETCD.replace("etcd --", "etcd --force-new-cluster --")
        self.change(0, forced, forced.replace("info", "warn"), "--enforce")
        self.change(0, forced, ETCD.replace("TZ, value: UTC", "ETCD_FORCE_NEW_CLUSTER, value: 'true'"), "--no-enforce")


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
        self.write({"fleet/network/policy.yaml": resource("NetworkPolicy", "{podSelector: {}}")})
        self.fleet(0, "--no-enforce")
        self.assertNotIn("no less safe", self.said)
        self.assertEqual(self.fleet(7, "--enforce"), {"fleet/network/policy.yaml": ("added", "undecided")})
        self.fleet(0, "--enforce", *self.proposed())

    def test_a_manifest_next_to_a_cluster_is_a_part_of_it(self):
        self.write({"fleet/policy.yaml": resource("NetworkPolicy", "{podSelector: {}}")})
        self.assertEqual(self.fleet(7, "--enforce"), {"fleet/keys.yaml": ("changed", "undecided")})
        self.fleet(0, "--enforce", *self.proposed())

    def test_a_bad_file_does_not_pass(self):
        self.write({"fleet/keys.yaml": "a: [\n"})
        self.assertEqual(self.fleet(3), {"fleet/keys.yaml": ("unknown", "undecided")})

    def commit(self, files):
        """Makes these files a part of the earlier side."""
        self.write({f"{side}/{name}": text for side in ("old", "fleet") for name, text in files.items()})
        self.git("add", "fleet")
        self.git("-c", "user.name=a", "-c", "user.email=a@example.org", "commit", "--no-gpg-sign", "-m", "More")

    def test_a_new_cluster_may_not_have_dangerous_settings(self):
        self.write({"fleet/more.yaml": ETCD.replace("etcd --", "etcd --unsafe-no-fsync --").replace("keys", "more")})
        self.assertEqual(self.fleet(5), {"fleet/more.yaml": ("added", "failed")})
        self.fleet(0, "--enforce", *self.proposed())

    def test_a_repaired_cluster_is_judged_as_a_new_one(self):
        self.commit({"keys.yaml": ETCD + "  - [x\n"})
        self.write({"fleet/keys.yaml": ETCD})
        self.assertEqual(self.fleet(0, "--enforce"), {"fleet/keys.yaml": ("changed", "passed")})
        self.write({"fleet/keys.yaml": ETCD.replace("etcd --", "etcd --force-new-cluster --")})
        self.fleet(5)

    def test_a_moved_file_is_compared_with_its_earlier_self(self):
        (self.folder / "fleet/prod").mkdir()
        self.git("mv", "fleet/keys.yaml", "fleet/prod/keys.yaml")
        self.assertEqual(self.fleet(0, "--enforce"), {"fleet/prod/keys.yaml": ("changed", "passed")})
        self.write({"fleet/prod/keys.yaml": ETCD.replace("replicas: 3", "replicas: 1")})
        self.assertEqual(self.fleet(5), {"fleet/prod/keys.yaml": ("changed", "failed")})

    def test_resources_may_move_between_the_files_of_one_folder(self):
        policy = resource("NetworkPolicy", "{podSelector: {}}")
        self.commit({"policy.yaml": policy, "jobs/other.yaml": resource("Unheard", "{}")})
        (self.folder / "fleet/policy.yaml").unlink()
        self.write({"fleet/keys.yaml": ETCD + policy})
        self.assertEqual(self.fleet(0, "--enforce"), {"fleet/keys.yaml": ("changed", "passed")})
        self.write({"fleet/keys.yaml": ETCD, "fleet/jobs/other.yaml": resource("Unheard", "{}") + policy})
        self.fleet(7, "--enforce")

    def test_a_resource_that_leaves_the_files_of_its_cluster_is_removed(self):
        stream = resource("Stream", "{replicas: 3}")
        self.commit({"jobs/queues.yaml": QUEUES + stream})
        self.write({"fleet/jobs/queues.yaml": QUEUES, "fleet/jobs/unused.yaml": stream})
        self.fleet(5)

    def test_documentation_and_other_applications_stop_nothing(self):
        self.write({"fleet/README.MD": "Ours", "fleet/docs/.gitkeep": "", "fleet/docs/plan.png": "PNG", "fleet/empty.yaml": ""})
        self.assertEqual(self.fleet(0, "--enforce"), {})
        self.write({"fleet/network/route.yaml": resource("Ingress", "{}")})
        self.assertEqual(self.fleet(0, "--enforce"), {"fleet/network/route.yaml": ("added", "passed")})
        self.fleet(7, *EVERY_CHANGE)

    def test_a_change_at_the_end_of_a_huge_file_is_seen(self):
        padding = "# rendered\n" * 1_600_000
        self.commit({"all.yaml": padding + ETCD})
        self.assertEqual(self.fleet(0, "--enforce"), {})
        self.write({"fleet/all.yaml": padding + ETCD.replace("replicas: 3", "replicas: 1")})
        self.assertEqual(self.fleet(7, "--enforce"), {"fleet/all.yaml": ("changed", "undecided")})

    def test_each_file_has_its_own_word(self):
        names = ("東京", "大阪", "München", "Mönchen", "a-b", "a_b")
        self.commit({f"{name}.yaml": ETCD.replace("keys", f"town{number}") for number, name in enumerate(names)})
        for name in names:
            (self.folder / f"fleet/{name}.yaml").unlink()
        self.fleet(5)
        words = self.proposed()
        self.assertEqual(len(set(words)), len(names))
        self.fleet(5, *words[1:])
        self.fleet(0, *words)

    def test_an_output_replaces_only_an_earlier_result(self):
        self.write({"fleet/notes.json": '{"a": 1}'})
        for name, code in ("notes.json", 2), ("result.json", 0), ("result.json", 0), ("result.md", 0), ("result.md", 0):
            done = subprocess.run([os.environ["NINES"], "compare", "old", "fleet", "--policy", "safety", "--no-enforce", "-o", "fleet/" + name],
                                  cwd=self.folder, capture_output=True, check=False)
            self.assertEqual(done.returncode, code, name)
        self.assertEqual((self.folder / "fleet/notes.json").read_text(), '{"a": 1}')


if __name__ == "__main__":
    unittest.main()
