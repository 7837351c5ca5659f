"""The files of one cluster are one cluster: splitting its resources into files changes nothing in any command."""
import json
import os
import pathlib
import random
import re
import shutil
import subprocess
import unittest

import yaml
from facts_test import Case, resource

TESTS = pathlib.Path(__file__).resolve().parents[3]
SEEDS = range(6 if os.environ.get("NINES_WHOLE_SAMPLES") else 1)
QUICK = "-q --replications 2 --years 0.01 --format json"
GATE = "--policy safety --in-place --enforce --replications 4 --years 0.01 -q --format json"
VERDICTS = (0, 5, 7)


def strimzi(kind, name, cluster, **spec):
    one = resource(kind, name, "kafka.strimzi.io/v1", spec=spec)
    one["metadata"]["labels"] = {"strimzi.io/cluster": cluster} if kind != "Kafka" else {}
    return one


def kafka(name="bus", controllers=3, minimum=2):
    disk = {"type": "persistent-claim", "size": "200Gi"}
    return [strimzi("Kafka", name, name, kafka={"version": "4.1.0", "config": {"default.replication.factor": 3}}),
            strimzi("KafkaNodePool", name + "-voters", name, replicas=controllers, roles=["controller"], storage=disk),
            strimzi("KafkaNodePool", name + "-data", name, replicas=3, roles=["broker"], storage=disk),
            strimzi("KafkaTopic", name + "-orders", name, partitions=3, replicas=3, config={"min.insync.replicas": minimum})]


def etcd(name="keys", replicas=3, setting="election-timeout: 1000"):
    container = {"name": "server", "image": "etcd:v3.6.4", "args": ["--config-file=/conf/etcd.yaml"],
                 "volumeMounts": [{"name": "conf", "mountPath": "/conf"}, {"name": "data", "mountPath": "/data"}]}
    pod = {"metadata": {"labels": {"app": name}},
           "spec": {"containers": [container], "volumes": [{"name": "conf", "configMap": {"name": name + "-conf"}}]}}
    claim = {"metadata": {"name": "data"}, "spec": {"resources": {"requests": {"storage": "30Gi"}}}}
    return [resource("StatefulSet", name, "apps/v1", spec={"replicas": replicas, "template": pod, "volumeClaimTemplates": [claim]}),
            resource("ConfigMap", name + "-conf", data={"etcd.yaml": f"data-dir: /data\n{setting}\n"}),
            resource("Service", name + "-peers", spec={"clusterIP": "None", "selector": {"app": name}}),
            resource("PodDisruptionBudget", name + "-budget", spec={"maxUnavailable": 1, "selector": {"matchLabels": {"app": name}}})]


def samples():
    """The first byte of a seed of the fuzzer chooses its options."""
    found = {"kafka": kafka(), "etcd": etcd()}
    for path in sorted((TESTS / "fuzz/forms").glob("*/*")):
        text = path.read_text()[1:]
        if path.parent.name in ("manifests", "products") and "\n---" in text:
            found[path.name] = [one for one in yaml.safe_load_all(text) if one]
    lists = [json.loads((TESTS / f"scenarios/reader/import/kubectl/{name}.json").read_text()) for name in ("nodes", "pods", "statefulsets")]
    found["kubectl"] = [{"kind": one["kind"].removesuffix("List")} | item for one in lists for item in one["items"]]
    return found


def without_places(text):
    """A cluster is called after its first file."""
    return re.sub(r"(HEAD:)?[\w/.-]+\.yaml(:\d+)*|(?<=than in )\w+$", "FILE", text)


class Split(Case):
    def spread(self, folder, resources, seed=None):
        """Writes one file if there is no seed, and otherwise at least two. Returns their paths."""
        shutil.rmtree(self.folder / folder, ignore_errors=True)
        draw = random.Random(seed)
        names = ["all"] if seed is None else draw.sample("abcdefgh", draw.randint(2, min(len(resources), 8)))
        places = names + draw.choices(names, k=len(resources) - len(names))
        draw.shuffle(places)
        files = {name: [one for one, place in zip(resources, places, strict=True) if place == name] for name in sorted(names)}
        return " ".join(self.write(f"{folder}/{name}.yaml", *own) for name, own in files.items())

    def answer(self, call, codes=(0,)):
        return json.loads(self.nines(call, codes))

    def cluster(self, files):
        self.nines(f"import {files} -q -o imported.out.yaml")
        scenario = yaml.safe_load((self.folder / "imported.out.yaml").read_text())
        (self.folder / "imported.out.yaml").unlink()
        unread = sorted(without_places(json.dumps(one)) for one in scenario.pop("unread", []))
        return scenario, unread

    def verdict(self, operands):
        answer = self.answer(f"compare {operands} {GATE}", VERDICTS)
        changes = answer.get("file_changes", {}).get("rows", [])
        checks = sorted((without_places(row["gate"]), row["verdict"]) for row in answer["gates"]["rows"])
        return answer["verdict"], checks, sorted(row["status"] for row in changes)


class Samples(Split):
    def test_a_split_changes_nothing_in_any_command(self):
        for name, resources in samples().items():
            joined = self.spread("joined", resources)
            cluster = self.cluster(joined)
            metrics = self.answer(f"run {joined} {QUICK}")["metrics"]
            [valid] = self.answer(f"validate {joined} -q --format json")
            for seed in SEEDS:
                with self.subTest(name, seed=seed):
                    files = self.spread("split", resources, f"{name} {seed}")
                    self.assertEqual(self.cluster(files), cluster)
                    [row] = self.answer(f"run {files} {QUICK}")["scenarios"]
                    self.assertEqual(row["result"]["metrics"], metrics)
                    [row] = self.answer(f"validate {files} -q --format json")
                    self.assertEqual((row["verdict"], row["design_verdict"]), (valid["verdict"], valid["design_verdict"]))
                    self.assertEqual(sorted(row["command"].split()[2:]), files.split())
                    for operands in "joined split", "split joined":
                        self.assertEqual(self.verdict(operands)[0], "passed")

    def test_the_values_of_a_release_may_be_in_other_files(self):
        documents = re.split(r"\n---\n|[\x00-\x08\x0c\x1c-\x1f]", (TESTS / "fuzz/forms/gitops/flux").read_text()[1:])
        resources = [yaml.safe_load(text) for text in documents if text.strip()]
        joined = self.spread("joined", resources)
        metrics = self.answer(f"run {joined} {QUICK}")["metrics"]
        for seed in range(3):
            files = self.spread("split", resources, seed)
            self.assertEqual(self.cluster(files), self.cluster(joined))
            [row] = self.answer(f"run {files} {QUICK}")["scenarios"]
            self.assertEqual(row["result"]["metrics"], metrics)
            self.assertEqual([row["verdict"] for row in self.answer(f"validate {files} -q --format json")], ["valid"])
            for operands in "joined split", "split joined":
                self.assertEqual(self.verdict(operands)[0], "passed")

    def test_a_lost_resource_gets_the_verdict_of_the_joined_file(self):
        for name, resources in samples().items():
            for seed in SEEDS:
                rest = list(resources)
                rest.pop(random.Random(f"{name} {seed}").randrange(len(rest)))
                with self.subTest(name, seed=seed):
                    self.spread("old", resources)
                    self.spread("new", rest)
                    expected = self.verdict("old new")[0]
                    self.spread("old", resources, seed)
                    self.spread("new", rest, seed + 100 if len(rest) > 1 else None)
                    self.assertEqual(self.verdict("old new")[0], expected)


class Changes(Split):
    CHANGES = ((kafka(), kafka(controllers=1), "failed"), (kafka(), kafka(minimum=1), "failed"),
               (etcd(), etcd(replicas=1), "failed"), (etcd(), etcd(setting="unsafe-no-fsync: true"), "failed"),
               (etcd(), etcd(setting="election-timeout: 1100"), "passed"))

    def git(self, *arguments):
        command = ["git", "-c", "user.name=a", "-c", "user.email=a@example.org", "-c", "commit.gpgsign=false", *arguments]
        environment = {name: value for name, value in os.environ.items() if not name.startswith("GIT")}
        subprocess.run(command, cwd=self.folder, env=environment, check=True, capture_output=True)

    def commit(self, folder):
        self.git("init")
        self.git("add", folder)
        self.git("commit", "--allow-empty", "-m", "State")

    def test_a_change_gets_the_verdict_of_the_joined_file_also_with_a_move(self):
        for number, (before, after, verdict) in enumerate(self.CHANGES):
            self.spread("old", before)
            self.spread("new", after)
            expected = self.verdict("old new")
            self.assertEqual(expected[0], verdict)
            for seed in SEEDS:
                for old, new in (seed, seed), (seed + number, seed + 100), (None, seed), (seed, None):
                    with self.subTest(number, old=old, new=new):
                        self.spread("old", before, old)
                        self.spread("new", after, new)
                        self.assertEqual(self.verdict("old new"), expected)

    @unittest.skipUnless(shutil.which("git"), "git is not installed")
    def test_a_revision_gives_the_same_verdict_as_a_folder(self):
        for number, (before, after, _) in enumerate(self.CHANGES):
            with self.subTest(number):
                self.spread("old", before, number)
                self.spread("new", before, number)
                self.commit("new")
                files = self.spread("new", after, number)
                self.assertEqual(self.verdict(files + " --base HEAD"), self.verdict("old new"))
                self.spread("new", after, number + 100)
                self.assertEqual(self.verdict("new --base HEAD"), self.verdict("old new"))

    @unittest.skipUnless(shutil.which("git"), "git is not installed")
    def test_a_file_that_git_ignores_is_no_change(self):
        self.spread("new", etcd(), 1)
        self.write("new/.gitignore", "local.yaml")
        self.write("new/local.yaml", resource("NetworkPolicy", "closed", spec={"podSelector": {}}))
        self.commit("new")
        self.assertEqual(self.verdict("new --base HEAD")[0], "passed")


class Neighbours(Split):
    def one_file_each(self, folder, *resources):
        shutil.rmtree(self.folder / folder, ignore_errors=True)
        return " ".join(self.write(f"{folder}/{one['metadata']['name']}.yaml", one) for one in resources)

    def changed(self, code):
        rows = self.answer(f"compare old new {GATE}", (code,))["files"]["rows"]
        return {row["file"]: row["change"] for row in rows if row["change"] != "none"}

    def test_the_clusters_of_one_directory_stay_apart(self):
        others = kafka("log") + etcd() + etcd("locks")
        files = self.one_file_each("old", *kafka(), *others)
        self.assertEqual(len(self.answer(f"validate {files} -q --format json")), 4)
        self.one_file_each("new", *kafka(minimum=1), *others)
        self.assertEqual(self.changed(5), {"new/bus-data.yaml": "changed"})
        self.one_file_each("new", *others)
        self.assertEqual(self.changed(5), {"new/bus-data.yaml": "removed"})

    def test_a_file_that_loses_its_servers_is_a_deleted_cluster(self):
        self.one_file_each("old", *etcd(), *etcd("locks"))
        self.one_file_each("new", *etcd(), *etcd("locks")[1:], resource("Service", "locks"))
        self.assertEqual(self.changed(5)["new/locks.yaml"], "changed")

    def test_a_mistake_in_another_file_does_not_hide_the_cluster(self):
        search = resource("Elasticsearch", "search", "elasticsearch.k8s.elastic.co/v1", spec={"nodeSets": [{"count": "many"}]})
        self.one_file_each("old", *etcd(), search)
        self.one_file_each("new", *etcd(replicas=1), search)
        self.nines(f"compare old new {GATE}", (3,))

    def test_a_file_that_may_belong_to_helm_values_still_may_matter(self):
        for folder, count in ("old", 3), ("new", 1):
            search = resource("Elasticsearch", "search", "elasticsearch.k8s.elastic.co/v1", spec={"nodeSets": [{"count": count}]})
            self.one_file_each(folder, *etcd(), search)
            self.write(folder + "/values.yaml", {"orchestration": {"clusterSize": "3"}})
        self.assertIn("new/search.yaml", self.changed(7))

    def test_two_clusters_may_move_into_one_file_and_back(self):
        self.one_file_each("old", *etcd(), *etcd("locks"))
        self.spread("new", etcd() + etcd("locks"))
        for operands in "old new", "new old":
            self.assertEqual(self.verdict(operands)[0], "passed")

    def test_a_single_file_is_read_without_its_neighbours(self):
        self.one_file_each("old", *kafka())
        self.assertIn("no node pools", self.nines("run old/bus.yaml", (3,)))

    def test_a_batch_has_one_row_for_all_files_of_a_cluster(self):
        files = self.one_file_each("old", *etcd())
        self.write("old/own.yaml", {"apiVersion": "nines/v1", "kind": "Scenario", "from": "values.yaml"})
        self.write("old/values.yaml", {"orchestration": {"clusterSize": "3"}})
        self.assertEqual(len(self.answer("validate old -q --format json")), 2)
        self.assertEqual([row["status"] for row in self.answer(f"run old {QUICK}")["scenarios"]], ["not_judged"] * 2)
        self.assertEqual(len(self.answer(f"run old {files} {QUICK}")["scenarios"]), 2)


if __name__ == "__main__":
    unittest.main()
