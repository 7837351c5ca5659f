#!/usr/bin/python3
"""Helm renders the values of `nines advise --helm` with Camunda's charts, with the advised numbers, and `nines import helm` gets the design back."""
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile

from helm_charts import commands_in, helm_template

sys.path.insert(0, str(pathlib.Path(__file__).parents[1] / "sim/cli"))
from advised_values import CLOUD, LARGE, SEARCH, SIX, THREE, THREE_REGIONS, TWO_REGIONS, advise, check_import, nines, number, programs, yaml  # noqa: E402

OWN_SITE = """kind: Requirements
load: 20,000/day
tasks: 10
storage: elasticsearch
platform: openshift
sites: {berlin: {halls: 3}}
machines: {server: {cores: 32, memory: 128GiB, price: 400 EUR/month}}
"""
THIRD_SITE = """kind: Requirements
profile: camunda-8.10
load: 20,000/day
tasks: 10
max-loss: 0s
sites: {berlin: {}, hamburg: {}, leipzig: {small: true}}
round-trips: [{between: [berlin, hamburg], rtt: 6ms}, {between: [berlin, leipzig], rtt: 4ms}, {between: [hamburg, leipzig], rtt: 8ms}]
machines: {server: {cores: 8, memory: 32GiB, price: 400 EUR/month}}
"""
WHOLE, ALL = f"{CLOUD} {THREE} --tasks 10", "--with optimize,web-modeler,console"
TWELVE = "--regions eu-west-3 --max-loss 0s --only regions=2 --only brokers=12"
CASES = [*((release, f"{CLOUD} {THREE} {SEARCH} {ALL}") for release in ("8.8", "8.9", "8.10")), ("8.9", f"{CLOUD} {THREE} {SEARCH}"),
         ("8.8", f"{WHOLE} --storage opensearch"), ("8.9", f"{WHOLE} --storage opensearch --with optimize"),
         ("8.9", f"{WHOLE} --storage rdbms --with optimize"),
         ("8.8", f"{CLOUD} {TWO_REGIONS} --tasks 10"), ("8.9", f"{CLOUD} {TWO_REGIONS} --tasks 10 --with web-modeler"), ("8.9", f"own.yaml {THREE} {ALL}"),
         ("8.8", f"{CLOUD} {SIX} --tasks 10"), ("8.9", f"own.yaml {SIX}"), ("8.10", f"{CLOUD} {SIX} {SEARCH}"), ("8.10", f"{CLOUD} {SIX} {SEARCH} {ALL}"),
         ("8.9", f"--region westeurope {LARGE}"), ("8.8", f"--region europe-west1 {LARGE}"), ("8.9", f"--region frankfurt {LARGE} {TWELVE}"),
         ("8.10", f"--region frankfurt {LARGE} {TWELVE}"), ("8.10", f"{CLOUD} {TWO_REGIONS} --tasks 10 --storage rdbms"), ("8.10", THREE_REGIONS),
         ("8.10", "third.yaml --only sites=3"), ("8.9", f"{CLOUD} {TWO_REGIONS} --tasks 10 --with none"),
         *((release, f"{CLOUD} {TWO_REGIONS} --tasks 10 {ALL}") for release in ("8.9", "8.10"))]
DEPLOYMENTS = {"connectors": "connectors", "optimize": "optimize", "console": "console", "webModeler": "web-modeler-restapi"}


def render(folder, release):
    """The resources of each release, by their kind and name."""
    loader = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
    releases = []
    for command in commands_in(folder / "values.yaml", release):
        documents = yaml.load_all(helm_template(folder, release, ["values.yaml"], command), loader)
        releases.append({(one["kind"], one["metadata"]["name"].removeprefix(command.name + "-")): one for one in documents if one})
    return releases


def pinned_zones(objects, stateful_set):
    """The zones that the claim of each pod allows. Empty if the pods have no claims."""
    zones = []
    for pod in range(stateful_set["spec"]["replicas"]):
        name = f"data-{stateful_set['metadata']['name']}"
        # Charts with zone-aware partitioning add the zone to the name of the set; alpha4 does not.
        claim = objects.get(("PersistentVolumeClaim", f"{name}-{pod}")) or objects.get(("PersistentVolumeClaim", f"{name}-eu-central-1-{pod}"))
        if claim:
            assert number(claim["spec"]["resources"]["requests"]["storage"]) == claimed(stateful_set)
            assert claim["metadata"]["annotations"]["helm.sh/resource-policy"] == "keep"
            topologies = objects["StorageClass", claim["spec"]["storageClassName"]]["allowedTopologies"]
            zones.append(tuple(topologies[0]["matchLabelExpressions"][0]["values"]))
    return zones


def check_spread(objects, stateful_set):
    """Up to three pods need only a constraint. More take the zones in turn by their claims, unless the whole release has one zone."""
    pod, count = stateful_set["spec"]["template"], stateful_set["spec"]["replicas"]
    if "topology.kubernetes.io/zone" in pod["spec"]["nodeSelector"]:
        return
    if count > 3:
        zones = pinned_zones(objects, stateful_set)
        assert len(set(zones)) == 3 and zones == (zones[:3] * count)[:count] and not pod["spec"].get("topologySpreadConstraints"), zones
        return
    rule = pod["spec"]["topologySpreadConstraints"][0]
    assert (rule["topologyKey"], rule["maxSkew"], rule["whenUnsatisfiable"]) == ("topology.kubernetes.io/zone", 1, "DoNotSchedule")
    assert rule["labelSelector"]["matchLabels"].items() <= pod["metadata"]["labels"].items()


def brokers_in(objects):
    return next(one for (kind, name), one in objects.items() if kind == "StatefulSet" and name.startswith("zeebe"))


def configuration_in(objects):
    """The brokers' application.yaml. With zone-aware partitioning, the name of its ConfigMap contains the zone."""
    return next(one["data"]["application.yaml"] for (kind, name), one in objects.items()
                if kind == "ConfigMap" and re.match("zeebe.*-configuration", name) and "application.yaml" in one["data"])


def claimed(stateful_set):
    return number(stateful_set["spec"]["volumeClaimTemplates"][0]["spec"]["resources"]["requests"]["storage"])


def check_releases(releases, design):
    """Together they start all brokers and Connectors, and the brokers find each other."""
    sets = [brokers_in(objects) for objects in releases]
    assert sum(one["spec"]["replicas"] for one in sets) == design["cluster"]["brokers"]
    connectors = [objects["Deployment", "connectors"]["spec"] for objects in releases if ("Deployment", "connectors") in objects]
    if "components" in design["cluster"]:
        assert sum(one["replicas"] for one in connectors) == design["cluster"]["components"]["connectors"].get("replicas", 1)
    if len(releases) == 1:
        return
    contacts = next(one["value"] for one in sets[0]["spec"]["template"]["spec"]["containers"][0]["env"] if one["name"].endswith("CONTACTPOINTS"))
    for objects, one in zip(releases, sets):
        assert ("Service", "zeebe") in objects and objects["Service", "zeebe"]["metadata"]["name"] in contacts
    if len(design["topology"]["regions"]) == 1:
        assert len({one["spec"]["template"]["spec"]["nodeSelector"]["topology.kubernetes.io/zone"] for one in sets}) == len(sets)
        budgets = [one["spec"] for objects in releases for (kind, _), one in objects.items() if kind == "PodDisruptionBudget"]
        assert len(budgets) == 1
        for selector in (budgets[0]["selector"]["matchLabels"], releases[0]["Service", "gateway"]["spec"]["selector"]):
            assert all(selector.items() <= one["spec"]["template"]["metadata"]["labels"].items() for one in sets)


def check_brokers(objects, design):
    cluster, brokers = design["cluster"], brokers_in(objects)
    pod = brokers["spec"]["template"]
    assert claimed(brokers) == number(design["topology"]["nodePools"]["brokers"]["disk"]["size"])
    lines = {line.strip().replace('"', "").replace("-", "").lower() for line in configuration_in(objects).splitlines()}
    assert {f"partitioncount: {cluster['partitions']}", f"partitionscount: {cluster['partitions']}"} & lines
    assert f"replicationfactor: {cluster['replication']}" in lines
    kind = cluster.get("components", {}).get("secondaryStorage", {}).get("kind", "elasticsearch")
    assert "type: " + kind.replace("postgresql", "rdbms") in lines
    resources = pod["spec"]["containers"][0]["resources"]
    if "resources" in cluster:
        assert {key: number(value) for key, value in resources["limits"].items()} == {
            key: number(value) for key, value in cluster["resources"].items() if key != "requests"}
        assert all(number(resources["requests"][key]) == number(value) for key, value in cluster["resources"]["requests"].items())
    check_spread(objects, brokers)
    apart = pod["spec"]["affinity"]["podAntiAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"][0]
    assert apart["topologyKey"] == "kubernetes.io/hostname" and apart["labelSelector"]["matchLabels"].items() <= pod["metadata"]["labels"].items()
    budgets = [one for (kind, name), one in objects.items() if kind == "PodDisruptionBudget" and name.startswith(("zeebe", "brokers"))]
    assert [one["spec"]["maxUnavailable"] for one in budgets] == [1]


def check_awareness(objects, search):
    """Runs the start of Elasticsearch's command: pods get the same attribute if their claims have the same zone."""
    container = search["spec"]["template"]["spec"]["containers"][0]
    script = container["args"][0].split("exec")[0] + "echo $ZONE"
    names = [subprocess.check_output([*container["command"], script], env={"MY_POD_NAME": f"a-master-{pod}", "PATH": os.defpath})
             for pod in range(search["spec"]["replicas"])]
    assert len(set(zip(names, pinned_zones(objects, search)))) == len(set(names)) == 3 and "MY_POD_NAME" in {one["name"] for one in container["env"]}
    settings = yaml.safe_load(objects["ConfigMap", "elasticsearch"]["data"]["my_elasticsearch.yml"])
    assert (settings["node.attr.zone"], settings["cluster.routing.allocation.awareness.attributes"]) == ("${ZONE}", "zone")


def check_others(objects, design, release):
    storage, pools = design["cluster"]["components"]["secondaryStorage"], design["topology"]["nodePools"]
    is_bundled = storage["kind"] == "elasticsearch" and release != "8.10"
    assert (("StatefulSet", "elasticsearch-master") in objects) == (is_bundled or "reports" in pools)
    if is_bundled:
        search = objects["StatefulSet", "elasticsearch-master"]
        assert search["spec"]["replicas"] * len(design["topology"]["regions"]) == storage["replicas"]
        assert claimed(search) == number((pools.get("storage") or design["costs"]["secondaryStorage"])["disk"]["size"])
        requests = search["spec"]["template"]["spec"]["containers"][0]["resources"]["requests"]
        assert number(requests["memory"]) == number(storage["resources"]["requests"]["memory"])
        check_spread(objects, search)
        if search["spec"]["replicas"] > 3:
            check_awareness(objects, search)
    running = {name for name, deployment in DEPLOYMENTS.items() if ("Deployment", deployment) in objects}
    assert running == programs(design) - ({"console"} if release == "8.10" else set()), running  # In 8.10, Console is part of Web Modeler's pod.
    for (kind, name), one in objects.items():
        if kind in ("Deployment", "StatefulSet"):
            assert one["spec"]["template"]["spec"]["nodeSelector"]["pool"] in pools, name


def check_billed(releases, design, release):
    """All releases together run each program as often as the scenario does, and Elasticsearch on each node that is billed for it."""
    def pods(name):
        return sum(objects[kind, name]["spec"]["replicas"] for objects in releases for kind in ("Deployment", "StatefulSet") if (kind, name) in objects)

    parts, pools = {**design["cluster"]["components"], **design["management"]["components"]}, design["topology"]["nodePools"]
    workloads = {**DEPLOYMENTS, "managementIdentity": "identity"}
    if release == "8.10":
        del workloads["console"]
    else:
        storage = parts["secondaryStorage"]
        assert pods("elasticsearch-master") == (storage["replicas"] if storage["kind"] == "elasticsearch" else pools.get("reports", {}).get("nodes", 0))
        if len(releases) == 1:
            workloads["managementProvider"] = "keycloak"
    for name, workload in workloads.items():
        part = parts.get(name, {})
        assert pods(workload) == (0 if part is False else part.get("replicas", 1)), name
    assert all(zone.startswith(design["topology"]["regions"][0]["name"]) for zone in pools.get("reports", {}).get("zones", []))


def variables_of(workload):
    return {one["name"]: one.get("value") for one in workload["spec"]["template"]["spec"]["containers"][0]["env"]}


def settings_of(objects):
    """The brokers' settings, by the names of their variables."""
    def flat(prefix, value):
        if not isinstance(value, dict):
            return {prefix[1:].upper().replace("-", "").replace(".", "_"): value}
        return {name: leaf for key, below in value.items() for name, leaf in flat(f"{prefix}_{key}", below).items()}

    settings = {**flat("", yaml.safe_load(configuration_in(objects))), **variables_of(brokers_in(objects))}
    # An exporter has an older and a newer key. Camunda merges the two, and chart 15 relies on that (camunda/camunda-platform-helm#7113).
    older = {name: settings.pop(name) for name in list(settings) if name.startswith("ZEEBE_BROKER_EXPORTERS_")}
    return {**{name.replace("ZEEBE_BROKER_", "CAMUNDA_DATA_"): value for name, value in older.items()}, **settings}


def store_at(address, releases, region):
    """The host of an external storage, or the region of the chart's own Elasticsearch, as a pod of this region resolves the address."""
    host = address.split("//")[-1].split(":")[0].removeprefix("FILL-IN-")
    own = re.fullmatch(r"camunda-([a-z-]+)(?:\.FILL-IN-namespace-(\d)\.svc\.cluster\.local)?", host)
    if not own:
        return host
    region = int(own[2] or region)
    assert 9200 in [one["port"] for one in releases[region]["Service", own[1]]["spec"]["ports"]]
    return region


def check_exporters(releases, design):
    """Each region reads its own storage. Every broker exports to all of them, and to the one that Optimize reads."""
    settings, kind = [settings_of(objects) for objects in releases], design["cluster"]["components"]["secondaryStorage"]["kind"]
    regions, of_optimize = len(design["topology"]["regions"]), []
    if "optimize" in programs(design):
        optimize = variables_of(releases[0]["Deployment", "optimize"])
        host = optimize["CAMUNDA_OPTIMIZE_OPENSEARCH_HOST" if optimize.get("CAMUNDA_OPTIMIZE_DATABASE") == "opensearch" else "OPTIMIZE_ELASTICSEARCH_HOST"]
        of_optimize = [store_at(host, releases, 0)]
    key = f"CAMUNDA_DATA_SECONDARYSTORAGE_{kind.replace('postgresql', 'rdbms').upper()}_URL"
    read = [store_at(one[key], releases, region) for region, one in enumerate(settings)]
    assert len(set(read)) == (1 if kind == "postgresql" else regions), read
    for region, one in enumerate(settings):
        classes = {name.removesuffix("CLASSNAME"): value for name, value in one.items() if name.endswith("_CLASSNAME")}
        if kind != "postgresql" and one.get("CAMUNDA_DATA_SECONDARYSTORAGE_AUTOCONFIGURECAMUNDAEXPORTER") is True:  # Camunda then adds it.
            classes.setdefault("CAMUNDA_DATA_EXPORTERS_CAMUNDAEXPORTER_", "io.camunda.exporter.CamundaExporter")
        assert [store_at(one[name + "ARGS_URL"], releases, region) for name in classes if classes[name].endswith("searchExporter")] == of_optimize
        fed = [store_at(one.get(name + "ARGS_CONNECT_URL", one[key]), releases, region) for name in classes if classes[name].endswith("CamundaExporter")]
        assert fed == ([] if kind == "postgresql" else read[:regions]), fed


def check_apart(workload):
    """Two replicas, and a rule for zones that selects them."""
    pod = workload["spec"]["template"]
    wishes = pod["spec"].get("affinity", {}).get("podAntiAffinity", {}).get("preferredDuringSchedulingIgnoredDuringExecution", [])
    rules = pod["spec"].get("topologySpreadConstraints", []) + [one["podAffinityTerm"] for one in wishes]
    assert workload["spec"]["replicas"] == 2 and any(
        one["topologyKey"].endswith("/zone") and one["labelSelector"]["matchLabels"].items() <= pod["metadata"]["labels"].items() for one in rules), rules


with tempfile.TemporaryDirectory() as scratch:
    work = pathlib.Path(scratch)
    (work / "own.yaml").write_text(OWN_SITE)
    (work / "third.yaml").write_text(THIRD_SITE)
    for version, words in CASES:
        print(version, words, flush=True)
        advised = advise(work, f"{words} --profile camunda-{version}")
        rendered = render(work, version)
        check_releases(rendered, advised)
        check_brokers(rendered[0], advised)
        check_others(rendered[0], advised, version)
        check_billed(rendered, advised, version)
        check_exporters(rendered, advised)
        check_import(work, advised)
        if len(rendered) == 1:
            (work / "rendered.yaml").write_text(yaml.safe_dump_all(rendered[0].values()))
            answer = json.loads(nines(work, "run rendered.yaml --method exact --format json").stdout)
            assert answer["metrics"]["layout.survives_zone"]["value"] == 1

    print("two regions that Camunda does not support: the values still install what is billed", flush=True)
    for version, storage in (("8.8", "elasticsearch"), ("8.8", "opensearch"), ("8.9", "opensearch"), ("8.9", "rdbms")):
        advised = advise(work, f"{CLOUD} {TWO_REGIONS} --tasks 10 --with optimize --storage {storage} --profile camunda-{version}", code=4)
        rendered = render(work, version)
        check_billed(rendered, advised, version)
        check_exporters(rendered, advised)

    print("three Connectors in two regions", flush=True)
    start = advise(work, f"{CLOUD} {TWO_REGIONS} --tasks 10 --with optimize")
    start["cluster"]["components"]["connectors"]["replicas"] = 3
    del start["expect"]
    (work / "start.yaml").write_text(yaml.safe_dump(start, sort_keys=False).replace(": false", ": off"))
    nines(work, "run start.yaml --replications 2 --helm values.yaml")
    check_billed(render(work, "8.9"), start, "8.9")

    print("an advice for the brokers only, and one that improves its scenario", flush=True)
    advised = advise(work, f"{CLOUD} {THREE}")
    check_brokers(render(work, "8.9")[0], advised)
    (work / "mine.yaml").rename(work / "start.yaml")
    advised = advise(work, f"start.yaml --machine m6g.xlarge {THREE}")
    check_brokers(render(work, "8.9")[0], advised)

    print("second replicas", flush=True)
    start = advise(work, f"{CLOUD} {THREE} {SEARCH} --with web-modeler,console")
    start["cluster"]["components"]["connectors"]["replicas"] = 2
    start["management"]["components"].update({name: {"replicas": 2} for name in ("managementProvider", "webModeler", "console")})
    start["topology"]["nodePools"]["programs"]["nodes"] = 9
    (work / "start.yaml").write_text(yaml.safe_dump(start, sort_keys=False).replace(": false", ": off"))
    advise(work, f"start.yaml --machine m6g.xlarge {THREE}")
    rendered = render(work, "8.9")
    for key in (("StatefulSet", "keycloak"), ("Deployment", "connectors"), ("Deployment", "console"), ("Deployment", "web-modeler-restapi")):
        check_apart(rendered[0][key])
