"""The files of Argo CD, Flux, Helmfile and Kustomize are followed in each tool's order, inside the repository, and on both sides of --base."""
import base64
import itertools
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[3] / "support"))
from calls import report_only  # noqa: E402
from samples import WHOLE, first  # noqa: E402

try:
    import yaml
except ImportError:
    print("skipped: python3-yaml is not installed")
    raise SystemExit(77)
if not shutil.which("git"):
    print("skipped: git is not installed")
    raise SystemExit(77)

GATE = ["--gate", "--region", "eu-central-1", "--load", "20/s", "--method", "exact"]
KEYS = ("clusterSize", "partitionCount", "replicationFactor")


def values(*size):
    return {"orchestration": {key: str(number) for key, number in zip(KEYS, size) if number}}


def resource(kind, name="flow", **parts):
    return {"apiVersion": "v1", "kind": kind, "metadata": {"name": name}} | parts


def application(*files, **helm):
    chart = {"repoURL": "https://charts.example.com", "chart": "camunda-platform", "targetRevision": "14.8.4", "helm": {"valueFiles": list(files)} | helm}
    return resource("Application", spec={"sources": [chart, {"repoURL": "https://git.example.com/flow.git", "ref": "own"}]})


def release(*references, **spec):
    entries = [{"kind": "ConfigMap", "name": one} if isinstance(one, str) else one for one in references]
    return resource("HelmRelease", spec={"chart": {"spec": {"chart": "camunda-platform", "version": "14.8.4"}}, "valuesFrom": entries} | spec)


def config_map(name, *size):
    return resource("ConfigMap", name, data={"values.yaml": yaml.safe_dump(values(*size))})


def kustomization(**fields):
    return {"apiVersion": "kustomize.config.k8s.io/v1beta1", "kind": "Kustomization"} | fields


def chart(**fields):
    return kustomization(helmCharts=[{"name": "camunda-platform", "repo": "https://charts.example.com", "version": "14.8.4"} | fields])


def helmfile(**fields):
    return {"releases": [{"name": "cache", "chart": "other/redis", "values": ["absent.yaml"]},
                         {"name": "flow", "chart": "camunda/camunda-platform", "version": "14.8.4"} | fields]}


def etcd(replicas):
    pod = {"containers": [{"name": "etcd", "image": "etcd:v3.5.9", "envFrom": [{"configMapRef": {"name": "timers"}}]}]}
    return resource("StatefulSet", "etcd", spec={"replicas": replicas, "template": {"spec": pod}})


def umbrella(version):
    return {"name": "flow", "dependencies": [{"name": "camunda-platform", "version": version, "alias": "engine"}]}


UMBRELLA = {"chart/Chart.yaml": umbrella("13.4.1"), "chart/values.yaml": {"engine": values(4, 8, 3)}}


class InRepository(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.top = pathlib.Path(folder.name) / "repository"
        self.top.mkdir()
        self.git("init", "-q")

    def git(self, *words):
        subprocess.run(["git", "-c", "user.name=a", "-c", "user.email=a@example.com", *words], cwd=self.top, check=True, capture_output=True)

    def write(self, files):
        for name, content in files.items():
            (self.top / name).parent.mkdir(parents=True, exist_ok=True)
            documents = content if isinstance(content, tuple) else [content]
            (self.top / name).write_text(content if isinstance(content, str) else yaml.safe_dump_all(documents))

    def commit(self, files):
        self.write(files)
        self.git("add", "-A")
        self.git("commit", "-qm", "change")

    def nines(self, *words, code=0, inside="."):
        done = subprocess.run([os.environ["NINES"], *report_only(words)], cwd=self.top / inside, capture_output=True, text=True, timeout=120)
        if code is not None:
            self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        self.said = " ".join((done.stdout + done.stderr).split())
        return done

    def size(self, *files, inside="."):
        cluster = yaml.safe_load(self.nines("import", *files, inside=inside).stdout)["cluster"]
        return cluster["brokers"], cluster["partitions"], cluster["replication"]

    def check(self, size, *files):
        """The first file is enough, and the others change nothing in any order."""
        self.assertEqual(self.size(files[0]), size)
        self.assertNotIn("are not read", self.said)
        alone = self.said
        for order in itertools.permutations(files):
            self.nines("import", *order)
            self.assertEqual(self.said, alone, order)

    def missing(self, file):
        """The references that a result names as missing."""
        self.nines("run", file, "--method", "exact", "-o", "../run.h5")
        stored = (self.top.parent / "run.h5").read_bytes().decode("latin-1")
        basis, _ = json.JSONDecoder().raw_decode(stored, stored.index('{"scenario":"'))
        return [one["text"] for one in basis.get("missing", [])]


class Argo(InRepository):
    def test_files_then_values_then_parameters(self):
        parameters = [{"name": "orchestration.replicationFactor", "value": "5"}]
        self.write({"apps/flow.yaml": application("$own/z.yaml", "$own/env/a.yaml", valuesObject=values(0, 12, 1), parameters=parameters),
                    "z.yaml": values(9, 9, 3), "env/a.yaml": values(6, 6, 3), "apps/z.yaml": values(1, 1, 1)})
        self.check((6, 12, 5), "apps/flow.yaml", "z.yaml", "env/a.yaml")
        self.assertEqual(self.size("flow.yaml", inside="apps"), (6, 12, 5))
        self.assertEqual(self.size("helm", "-f", "apps/flow.yaml"), (6, 12, 5))

    def test_a_copy_of_a_part_of_the_repository(self):
        self.write({"copy/flow.yaml": application("$own/values.yaml"), "copy/values.yaml": values(6, 6, 3)})
        self.assertEqual(self.size("copy/flow.yaml"), (6, 6, 3))
        self.assertIn("nines reads copy/values.yaml", self.said)

    def test_an_umbrella_chart_in_the_repository(self):
        source = {"repoURL": "https://git.example.com/flow.git", "path": "charts/flow"}
        self.write({"charts/flow/Chart.yaml": {"name": "flow", "dependencies": [{"name": "camunda-platform", "version": "13.4.0", "alias": "engine"}]},
                    "charts/flow/values.yaml": {"engine": values(4, 8, 3)}, "charts/flow/prod.yaml": {"engine": values(5)},
                    "env/all.yaml": {"engine": values(0, 10)},
                    "plain.yaml": resource("Application", spec={"source": source}),
                    "prod.yaml": resource("Application", spec={"source": source | {"helm": {"valueFiles": ["prod.yaml", "/env/all.yaml"]}}})})
        self.check((4, 8, 3), "plain.yaml", "charts/flow/values.yaml")
        self.check((5, 10, 3), "prod.yaml", "charts/flow/prod.yaml")
        self.assertIn("camunda-8.8", self.said)

    def test_a_pattern_is_expanded_in_alphabetical_order(self):
        self.write({"flow.yaml": application("$own/env/*.yaml", "$own/env/a.yaml"), "env/a.yaml": values(4), "env/b.yaml": values(5, 5),
                    "env/c.yaml": values(6, 6)})
        self.check((4, 6, 3), "flow.yaml", "env/b.yaml")

    def test_a_missing_file_counts_unless_it_is_optional(self):
        self.write({"a.yaml": application("$own/absent.yaml"), "b.yaml": application("$own/absent.yaml", ignoreMissingValueFiles=True)})
        self.assertRegex(self.missing("a.yaml")[0], "absent.yaml .* no such file")
        self.assertEqual(self.missing("b.yaml"), [])

    def test_a_plain_path_is_inside_a_packaged_chart(self):
        self.write({"flow.yaml": application("values.yaml")})
        self.assertEqual(self.missing("flow.yaml"), [])
        self.write({"values.yaml": values(6)})
        self.assertIn("inside the packaged chart", self.missing("flow.yaml")[0])

    def test_a_given_file_replaces_one_of_another_repository(self):
        self.write({"flow.yaml": application("$own/all/values.yaml", "$own/prod/values.yaml"), "../other/all/values.yaml": values(4, 4),
                    "../other/prod/values.yaml": values(5)})
        for order in itertools.permutations(["flow.yaml", "../other/all/values.yaml", "../other/prod/values.yaml"]):
            self.assertEqual(self.size(*order), (5, 4, 3))
            self.assertNotIn("are not read", self.said)

    def test_a_file_that_the_release_does_not_name_is_applied_with_a_warning(self):
        self.write({"flow.yaml": application("$own/a.yaml"), "a.yaml": values(4, 4), "b.yaml": values(5)})
        self.assertEqual(self.size("flow.yaml", "b.yaml"), (5, 4, 3))
        self.assertIn("does not refer to this file", self.said)

    def test_files_in_the_folder_override_the_application(self):
        def parameter(key, value):
            return {"helm": {"parameters": [{"name": "engine.orchestration." + key, "value": value}]}}

        self.write(UMBRELLA | {"flow.yaml": resource("Application", spec={"source": {"path": "chart"} | parameter("clusterSize", "9")}),
                               "chart/.argocd-source.yaml": parameter("replicationFactor", "1"),
                               "chart/.argocd-source-other.yaml": parameter("replicationFactor", "4")})
        self.assertEqual(self.size("flow.yaml"), (4, 8, 1))
        self.write({"chart/.argocd-source-flow.yaml": parameter("replicationFactor", "2")})
        self.assertEqual(self.size("flow.yaml"), (4, 8, 2))
        self.write({"chart/.argocd-source-flow.yaml": {"helm": ["parameters"]}})
        self.assertRegex(self.missing("flow.yaml")[0], "expected a map.* argocd app manifests flow")

    def test_a_folder_with_a_kustomization(self):
        self.write({"flow.yaml": resource("Application", spec={"source": {"path": "prod"}}), "prod/kustomization.yaml": chart(valuesInline=values(5))})
        self.check((5, 3, 3), "flow.yaml", "prod/kustomization.yaml")


class Flux(InRepository):
    def test_the_order_of_the_references_decides(self):
        documents = [config_map("prod", 6, 6), config_map("shared", 1, 1, 2), config_map("other", 9, 9, 9), release("shared", "prod")]
        for order in list(itertools.permutations(documents))[::5]:
            self.write({"all.yaml": order})
            self.assertEqual(self.size("all.yaml"), (6, 6, 2))

    def test_config_maps_in_other_files(self):
        self.write({"flow.yaml": release("shared", "prod", values=values(0, 12)), "a.yaml": config_map("prod", 6, 6), "b.yaml": config_map("shared", 1, 1, 2),
                    "c.yaml": config_map("test", 2, 2, 2)})
        self.check((6, 12, 2), "flow.yaml", "a.yaml", "b.yaml")
        self.assertEqual(self.size("flow.yaml", "c.yaml"), (6, 12, 2))
        self.assertIn("have no effect", self.said)

    def test_keys_target_paths_and_secrets(self):
        secret = resource("Secret", "size", data={"more": base64.b64encode(yaml.safe_dump(values(7, 14)).encode()).decode()})
        self.write({"flow.yaml": release({"kind": "ConfigMap", "name": "one", "valuesKey": "n", "targetPath": "orchestration.replicationFactor"},
                                         {"kind": "Secret", "name": "size", "valuesKey": "more"}, values=values(0, 0, 1)),
                    "a.yaml": resource("ConfigMap", "one", data={"n": '"5"'}), "b.yaml": secret})
        self.check((7, 14, 5), "flow.yaml", "a.yaml", "b.yaml")

    def test_which_references_are_missing(self):
        self.write({"flow.yaml": release("absent", {"kind": "ConfigMap", "name": "perhaps", "optional": True}, {"kind": "Secret", "name": "locked"},
                                         {"kind": "Secret", "name": "login", "targetPath": "global.identity.auth.password"}),
                    "locked.yaml": resource("Secret", "locked", stringData={"values.yaml": "ENC[AES256_GCM,data:x]"})})
        self.assertEqual([text.split()[5] for text in self.missing("flow.yaml")], ["absent", "locked"])
        self.assertIn("is encrypted", self.said)

    def test_an_overlay_generates_the_config_map(self):
        def generator(file, **more):
            return [{"name": "sizes", "files": [f"values.yaml={file}"]} | more]

        self.write({"base/flow.yaml": release("sizes"), "base/small.yaml": values(3, 6), "prod/large.yaml": values(9),
                    "base/kustomization.yaml": kustomization(resources=["flow.yaml"], configMapGenerator=generator("small.yaml")),
                    "prod/kustomization.yaml": {"resources": ["../base"], "configMapGenerator": generator("large.yaml", behavior="replace")},
                    "cluster/apps.yaml": resource("Kustomization", spec={"path": "./prod"})})
        self.check((3, 6, 3), "base/flow.yaml", "base/small.yaml")
        self.check((9, 3, 3), "prod/kustomization.yaml", "base/kustomization.yaml", "base/flow.yaml")
        self.check((9, 3, 3), "cluster/apps.yaml", "prod/large.yaml")

    def test_post_renderers_are_named(self):
        self.write({"flow.yaml": release(postRenderers=[{"kustomize": {"patches": []}}])})
        self.size("flow.yaml")
        self.assertRegex(self.said, r"postRenderers.* not applied.*helm get manifest flow \| nines import -")


class OtherTools(InRepository):
    def test_set_of_k3s_ranks_above_the_config_of_its_name(self):
        own = resource("HelmChart", spec={"chart": "camunda-platform", "valuesContent": yaml.safe_dump(values(4, 4)),
                                          "set": {"orchestration.replicationFactor": "1"}})
        config = resource("HelmChartConfig", spec={"valuesContent": yaml.safe_dump(values(5, 0, 3))})
        other = resource("HelmChartConfig", "other", spec={"valuesContent": yaml.safe_dump(values(9, 9))})
        self.write({"one/all.yaml": (own, config, other), "two/chart.yaml": own, "two/config.yaml": config})
        self.assertEqual(self.size("one/all.yaml"), (5, 4, 1))
        self.check((5, 4, 1), "two/chart.yaml", "two/config.yaml")

    def test_set_of_crossplane_may_refer_to_a_config_map(self):
        entry = {"name": "orchestration.replicationFactor", "valueFrom": {"configMapKeyRef": {"name": "copies"}}}
        self.write({"flow.yaml": resource("Release", spec={"forProvider": {"chart": {"name": "camunda-platform"}, "set": [entry]}})})
        self.assertIn("copies (set)", self.missing("flow.yaml")[0])
        self.write({"copies.yaml": resource("ConfigMap", "copies", data={"value": "1"})})
        self.assertEqual(self.size("flow.yaml"), (3, 3, 1))

    def test_the_release_of_another_chart_gets_the_command(self):
        self.write({"bus.yaml": release(chart={"spec": {"chart": "nats"}})})
        self.nines("import", "bus.yaml", code=3)
        self.assertIn("helm template", self.said)


class OwnChart(InRepository):
    def test_its_values_are_below_all_given_files(self):
        self.write(UMBRELLA | {"chart/prod.yaml": {"engine": values(5)}, "eu.yaml": {"engine": values(0, 0, 5)}})
        self.assertEqual(self.size("chart/prod.yaml", "eu.yaml"), (5, 8, 5))

    def test_it_pins_the_version(self):
        self.write(UMBRELLA | {"chart/values.yaml": {"engine": {"zeebe": dict.fromkeys(KEYS, "1")}}})
        self.assertEqual(self.size("chart/values.yaml"), (3, 3, 3))
        self.assertRegex(self.said, "camunda-8.8.* does not read 'zeebe'")

    def test_a_change_of_only_the_version_is_judged(self):
        self.commit(UMBRELLA)
        self.write({"chart/Chart.yaml": umbrella("13.2.0")})
        self.nines("compare", "chart/values.yaml", "--base", "HEAD", "--policy", "safety", code=5)
        self.assertIn("--confirm downgrade", self.said)


class Helmfile(InRepository):
    def test_a_pattern_may_match_only_one_file(self):
        self.write({"helmfile.yaml": helmfile(values=["env/*.yaml"]), "env/a.yaml": values(4)})
        self.assertEqual(self.size("helmfile.yaml"), (4, 3, 3))
        self.write({"env/b.yaml": values(5)})
        self.assertIn("matches several files", self.missing("helmfile.yaml")[0])

    def test_files_and_maps_in_their_order_then_set(self):
        self.write({"helmfile.yaml": helmfile(values=[values(1, 1, 1), "a.yaml", values(0, 8)], set=[{"name": "orchestration.replicationFactor", "value": 4}]),
                    "a.yaml": values(4, 4, 2)})
        self.check((4, 8, 4), "helmfile.yaml", "a.yaml")

    def test_templates_are_named(self):
        self.write({"helmfile.yaml": helmfile(values=["a.yaml.gotmpl", "env/{{ .Environment.Name }}.yaml"]), "a.yaml.gotmpl": "a: {{ .Values.a }}\n",
                    "env/prod.yaml": values(5), "helmfile.yaml.gotmpl": "releases:\n{{- range .Values.all }}\n  - name: {{ . }}\n{{- end }}\n"})
        self.assertIn("the path is a template", self.missing("helmfile.yaml")[0])
        self.assertEqual(self.size("env/prod.yaml", "helmfile.yaml", "a.yaml.gotmpl"), (5, 3, 3))
        self.assertRegex(self.said, "the template a.yaml.gotmpl .* helmfile -f helmfile.yaml template")
        self.nines("import", "helmfile.yaml.gotmpl", code=3)
        self.assertIn("helmfile -f helmfile.yaml.gotmpl template", self.said)

    def test_only_a_file_of_values_in_its_folder_replaces_a_template(self):
        nodes = {"apiVersion": "eksctl.io/v1alpha5", "kind": "ClusterConfig", "metadata": {"name": "a", "region": "eu-west-1"},
                 "managedNodeGroups": [{"name": "a", "instanceType": "m6i.2xlarge", "desiredCapacity": 6}]}
        self.write({"helmfile.yaml": helmfile(values=["env/{{ .Environment.Name }}.yaml"]), "env/nodes.yaml": nodes, "more.yaml": values(4)})
        self.assertEqual(self.size("helmfile.yaml", "env/nodes.yaml", "more.yaml"), (4, 3, 3))
        self.assertRegex(self.said, "m6i.2xlarge.* the path is a template")

    def test_a_template_in_a_value_is_named(self):
        self.write({"helmfile.yaml": helmfile(values=[values("{{ .Values.size }}", 6)])})
        self.assertEqual(self.size("helmfile.yaml"), (3, 6, 3))
        self.assertRegex(self.said, "the template in orchestration.clusterSize .* helmfile -f helmfile.yaml template")

    def test_secrets_count_only_if_their_keys_may_matter(self):
        self.write({"a.yaml": helmfile(secrets=["login.yaml"]), "login.yaml": {"identity": {"password": "ENC[x]"}, "sops": {"mac": "ENC[x]"}},
                    "b.yaml": helmfile(secrets=["size.yaml"]), "size.yaml": values("ENC[x]") | {"sops": {}}})
        self.assertEqual(self.missing("a.yaml"), [])
        self.assertIn("encrypted", self.missing("b.yaml")[0])


class Kustomize(InRepository):
    def test_the_ways_to_merge(self):
        self.write({"a.yaml": values(4, 4), "b.yaml": values(0, 0, 2)})
        for merge, size in ("override", (5, 4, 2)), ("merge", (4, 4, 2)), ("replace", (5, 3, 2)):
            self.write({"kustomization.yaml": chart(valuesFile="a.yaml", valuesInline=values(5, 0, 1), additionalValuesFiles=["b.yaml"], valuesMerge=merge)})
            self.check(size, "kustomization.yaml", "b.yaml")

    def test_manifests_with_generated_settings(self):
        self.write({"base/etcd.yaml": etcd(5), "base/kustomization.yaml": {"resources": ["etcd.yaml"]}, "prod/timers.env": "ETCD_ELECTION_TIMEOUT=4000\n",
                    "prod/kustomization.yaml": kustomization(resources=["../base"], replicas=[{"name": "etcd", "count": 7}],
                                                             configMapGenerator=[{"name": "timers", "envs": ["timers.env"]}])})
        self.check((5, 1, 5), "prod/kustomization.yaml", "base/etcd.yaml")
        self.assertIn("electionTimeout: 4000ms", self.said)
        self.assertRegex(self.said, r"'replicas' .* not applied.* kustomize build prod \| nines import -")

    def test_the_chart_of_another_product_gets_the_command(self):
        self.write({"kustomization.yaml": chart(name="etcd")})
        self.nines("import", "kustomization.yaml", code=3)
        self.assertIn("kustomize build --enable-helm . | nines import -", self.said)

    def test_a_cycle_and_a_huge_fan_out_end(self):
        self.write({"a/kustomization.yaml": {"resources": ["../b"]}, "b/kustomization.yaml": {"resources": ["../a"]}})
        for files in ["a/kustomization.yaml"], ["a/kustomization.yaml", "b/kustomization.yaml"]:
            self.nines("import", *files, code=3)
            self.assertRegex(self.said, "b/kustomization.yaml:2:3: .* a cycle")
        self.write({f"{level}/kustomization.yaml": {"resources": [f"../{level + 1}"] * 9} for level in range(25)})
        self.nines("import", "0/kustomization.yaml", code=3)
        self.assertIn("more than 2,000 references", self.said)

    def test_a_mistake_has_the_place_in_the_referenced_file(self):
        self.write({"kustomization.yaml": chart(valuesFile="a.yaml"), "a.yaml": "orchestration:\n  clusterSize: many\n"})
        self.nines("run", "kustomization.yaml", code=3)
        self.assertIn("a.yaml:2:16", self.said)


class Boundary(InRepository):
    def test_no_reference_leaves_the_repository(self):
        self.write({"../outside.yaml": values(9, 9)})
        (self.top / "link.yaml").symlink_to("../outside.yaml")
        (self.top / "up").symlink_to("..")
        os.mkfifo(self.top / "pipe.yaml")
        for path, reason in (("../outside.yaml", "out of the repository"), ("link.yaml", "out of the repository"), ("up/outside.yaml", "out of the repository"),
                             (str(self.top.parent / "outside.yaml"), "absolute"), ("https://example.invalid/a.yaml", "URL"), ("pipe.yaml", "regular file")):
            self.write({"kustomization.yaml": chart(valuesFile=path)})
            self.assertEqual(self.size("kustomization.yaml"), (3, 3, 3))
            self.assertIn(reason, self.missing("kustomization.yaml")[0])

    def test_without_git_the_current_folder_is_the_top(self):
        shutil.rmtree(self.top / ".git")
        self.write({"prod/kustomization.yaml": chart(valuesFile="../a.yaml"), "a.yaml": values(5)})
        self.assertEqual(self.size("prod/kustomization.yaml"), (5, 3, 3))
        self.assertEqual(self.size("kustomization.yaml", inside="prod"), (3, 3, 3))
        self.assertIn("there is no git repository", self.said)


class Gate(InRepository):
    def compare(self, file, code):
        self.nines("compare", file, "--base", "HEAD", *GATE, "--format", "json", code=code)

    def test_a_change_of_only_the_referenced_file_is_judged(self):
        scenario = "apiVersion: nines/v1\nkind: Scenario\nfrom: [apps/argo.yaml]\n"
        self.commit({"apps/argo.yaml": application("$own/env/*.yaml"), "env/a.yaml": values(3, 3, 3), "flux/flow.yaml": release("sizes"),
                     "flux/sizes.yaml": config_map("sizes", 3, 3, 3), "kustomization.yaml": chart(valuesFile="env/a.yaml"),
                     "helmfile.yaml": helmfile(values=["env/a.yaml"]), "nines.yaml": scenario})
        self.write({"new.yaml": scenario})
        files = ["apps/argo.yaml", "flux/flow.yaml", "kustomization.yaml", "helmfile.yaml", "nines.yaml", "new.yaml"]
        for file in files:
            self.compare(file, code=0)
        self.write({"env/a.yaml": values(3, 3, 1), "flux/sizes.yaml": config_map("sizes", 3, 3, 1)})
        for file in files:
            self.compare(file, code=5)
        self.write({"env/a.yaml": values(3, 3, 3), "env/b.yaml": values(3, 3, 1)})
        for file in "nines.yaml", "new.yaml":
            self.compare(file, code=5)

    def test_a_referenced_file_that_only_the_base_has(self):
        self.commit({"flow.yaml": application("$own/a.yaml", "$own/old/b.yaml"), "a.yaml": values(3, 3, 1), "old/b.yaml": values(3, 3, 3)})
        shutil.rmtree(self.top / "old")
        self.write({"flow.yaml": application("$own/a.yaml")})
        self.compare("flow.yaml", code=5)

    def test_the_policy_is_undecided_without_a_referenced_file(self):
        policy = ["compare", "flow.yaml", "--base", "HEAD", *GATE, "--policy", "safety"]
        self.commit({"flow.yaml": application("$own/a.yaml"), "a.yaml": values(3, 3, 3)})
        self.nines(*policy)
        (self.top / "a.yaml").unlink()
        self.nines(*policy, code=7)
        self.assertIn("$own/a.yaml", self.said)

    def test_the_policy_is_undecided_if_a_patch_may_alter_the_change(self):
        def files(kind, size="32Gi"):
            return {"kustomization.yaml": chart(valuesInline={"orchestration": {"pvcSize": size}}) | {"patches": [{"target": {"kind": kind}, "patch": "[]"}]}}

        policy = ["compare", "kustomization.yaml", "--base", "HEAD", "--policy", "safety"]
        self.commit(files("Ingress"))
        self.write(files("Ingress", "64Gi"))
        self.nines(*policy)
        self.write(files("StatefulSet"))
        self.nines(*policy, code=7)
        self.assertIn("kustomize build --enable-helm .", self.said)
        self.nines(*policy, "--confirm", "unread-files")
        self.commit({})
        for size, code in first(1, [("64Gi", 7), ("32Gi", 0), ("16Gi", 5)]):
            self.write(files("StatefulSet", size))
            self.nines(*policy, code=code)

    def test_each_tool_names_the_release_and_its_namespace(self):
        def files(name, space):
            argo = application(releaseName=name)
            argo["spec"]["destination"] = {"namespace": space}
            return {"argo.yaml": argo, "flux.yaml": release(releaseName=name, targetNamespace=space), "helmfile.yaml": helmfile(name=name, namespace=space),
                    "own/kustomization.yaml": chart(releaseName=name) | {"namespace": space},
                    "k3s.yaml": resource("HelmChart", name, spec={"chart": "camunda-platform", "targetNamespace": space}),
                    "crossplane.yaml": resource("Release", name, spec={"forProvider": {"chart": {"name": "camunda-platform"}, "namespace": space}})}

        self.commit(files("flow", "prod"))
        if WHOLE:
            self.nines("compare", "argo.yaml", "flux.yaml", "--policy", "safety", "--in-place")
        for changed in files("other", "prod"), files("flow", "other"):
            self.write(changed)
            for file in first(1, changed):
                self.nines("compare", file, "--base", "HEAD", "--policy", "safety", code=5)
                self.assertIn("--confirm new-volumes", self.said)

    def test_manifests_follow_their_application_to_another_cluster(self):
        def files(server):
            argo = resource("Application", "queues", spec={"source": {"path": "queues"}, "destination": {"server": server}})
            return {"argo.yaml": argo, "queues/all.yaml": resource("RabbitmqCluster", "queues", spec={"replicas": 3}) | {"apiVersion": "rabbitmq.com/v1beta1"}}

        self.commit(files("https://east.example"))
        self.write(files("https://west.example"))
        self.nines("compare", "argo.yaml", "--base", "HEAD", "--policy", "safety", code=5)
        self.assertIn("Another Kubernetes cluster", self.said)

    def test_a_condition_that_removes_the_chart_does_not_pass(self):
        dependency = {"name": "camunda-platform", "version": "14.8.4", "condition": "flow.enabled"}
        self.commit({"Chart.yaml": {"name": "all", "dependencies": [dependency]}, "values.yaml": {"camunda-platform": {"orchestration": {"pvcSize": "32Gi"}}}})
        self.write({"values.yaml": {"camunda-platform": {"orchestration": {"pvcSize": "32Gi"}}, "flow": {"enabled": False}}})
        self.nines("compare", "values.yaml", "--base", "HEAD", "--policy", "safety", code=7)
        self.assertIn("the condition flow.enabled", self.said)

    def test_changes_that_are_not_judged_are_listed(self):
        def files(cpu):
            patch = f'[{{op: add, path: /spec/template/spec/containers/0/resources/limits/cpu, value: "{cpu}"}}]'
            patches = [{"target": {"kind": "StatefulSet", "name": "flow-zeebe"}, "patch": patch}, {"target": {"kind": "StatefulSet"}, "path": "cpu.yaml"}]
            return {"kustomization.yaml": chart(valuesFile="a.yaml") | {"patches": patches}, "cpu.yaml": patch,
                    "a.yaml": {"orchestration": {"priorityClassName": f"class-{cpu}"}}}

        self.commit(files(2))
        self.compare("kustomization.yaml", code=0)
        self.assertNotIn(": changed", self.said)
        self.write(files(1))
        self.compare("kustomization.yaml", code=0)
        for name in "the patch of StatefulSet flow-zeebe", "the patch cpu.yaml", "orchestration.priorityClassName":
            self.assertIn(name + ": changed", self.said)

    def test_a_result_knows_the_referenced_files(self):
        self.write({"flow.yaml": application("$own/a.yaml"), "a.yaml": values(6, 6, 3)})
        self.nines("run", "flow.yaml", *GATE[1:], "-o", "../old.h5")
        self.write({"a.yaml": values(6, 6, 3) | {"connectors": {"priorityClassName": "low"}}})
        self.nines("compare", "../old.h5", "flow.yaml", *GATE, "--format", "json")
        self.assertIn("a.yaml changed", self.said)


if __name__ == "__main__":
    unittest.main()
