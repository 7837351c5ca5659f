"""Draws changes, renders both sides with Helm, and writes recorded.jsonl. Usage: record.py [SEED]"""
import functools
import json
import pathlib
import random
import sys
import tempfile

from changes import BASES, CHANGES, RECORDED, gate, sides

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from helm_charts import Command, helm_template, yaml  # noqa: E402

FOLDERS = {"12.13.3": "8.7", "13.12.7": "8.8", "14.7.0": "14.7.0", "14.8.4": "8.9"}


@functools.cache
def rendered(folder, text):
    """The resources of a HelmRelease in their namespace, or None if the chart refuses the values."""
    release = json.loads(text)
    name, namespace = release["metadata"]["name"], release["metadata"]["namespace"]
    (folder / "values.json").write_text(json.dumps(release["spec"]["values"]))
    try:
        manifests = helm_template(folder, FOLDERS[release["spec"]["chart"]["spec"]["version"]], ["values.json"], Command(name, "", ["-n", namespace]))
    except AssertionError:
        return None
    resources = [one for one in yaml.load_all(manifests, yaml.CSafeLoader) if one]
    for one in resources:
        one["metadata"].setdefault("namespace", namespace)
    return resources


def sets_of(resources, component):
    return [one for one in resources if one["kind"] == "StatefulSet" and one["metadata"]["labels"]["app.kubernetes.io/component"] == component]


def claims(resources, component):
    return {(one["metadata"]["namespace"], one["metadata"]["name"], claim["metadata"]["name"], claim["spec"].get("storageClassName"))
            for one in sets_of(resources, component) for claim in one["spec"].get("volumeClaimTemplates", [])}


def address(resources):
    """The URL of the secondary storage without its protocol, from the brokers' application.yaml and variables."""
    pod = sets_of(resources, "zeebe-broker")[0]["spec"]["template"]["spec"]
    mounted = {volume["configMap"]["name"] for volume in pod["volumes"] if "configMap" in volume}
    files = [one["data"] for one in resources if one["kind"] == "ConfigMap" and one["metadata"]["name"] in mounted]
    settings = yaml.safe_load(next(data["application.yaml"] for data in files if "application.yaml" in data))
    variables = {one["name"]: one.get("value") for one in pod["containers"][0]["env"]}
    if storage := settings.get("camunda", {}).get("data", {}).get("secondary-storage"):
        url = variables.get(f"CAMUNDA_DATA_SECONDARYSTORAGE_{storage['type'].upper()}_URL") or storage.get(storage["type"], {}).get("url", "")
    else:
        exporter = (settings["zeebe"]["broker"]["exporters"] or {}).get("elasticsearch", {})
        url = variables.get("ZEEBE_BROKER_EXPORTERS_ELASTICSEARCH_ARGS_URL") or exporter.get("args", {}).get("url", "")
    return url.split("//")[-1]


def fixed_fields(resources):
    """What Kubernetes refuses to change in each StatefulSet of a store, except the size of the claims."""
    def without_size(claim):
        return claim | {"spec": claim["spec"] | {"resources": None}}

    return {one["metadata"]["name"]: [one["spec"][field] for field in ("serviceName", "selector", "podManagementPolicy")]
            + [without_size(claim) for claim in one["spec"].get("volumeClaimTemplates", [])]
            for component in ("zeebe-broker", "master") for one in sets_of(resources, component)}


def needed_steps(before, after):
    """It shares no code with nines."""
    moved = {"new-volumes": claims(before, "zeebe-broker") - claims(after, "zeebe-broker"),
             "new-storage": claims(before, "master") - claims(after, "master") or address(before) != address(after)}
    was, now = fixed_fields(before), fixed_fields(after)
    moved["immutable-field"] = not any(moved.values()) and any(was[name] != now[name] for name in was.keys() & now.keys())
    return [step for step, is_needed in moved.items() if is_needed]


def cases(folder, dice):
    """Each change in turn, on a drawn installation. One in four gets a second change."""
    seen = []
    while True:
        for change in dice.sample(CHANGES, len(CHANGES)):
            case = {"base": dice.choice(list(BASES)), "change": change | (dice.choice(CHANGES) if dice.random() < 0.25 else {})}
            old, new = sides(case)
            if old == new or case in seen:
                continue
            seen.append(case)
            before, after = rendered(folder, json.dumps(old)), rendered(folder, json.dumps(new))
            assert before, case
            if after:
                passes, _ = gate(folder, *({"apiVersion": "v1", "kind": "List", "items": items} for items in (before, after)))
                yield case | {"manifests_pass": passes, "steps": needed_steps(before, after)}


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as scratch, RECORDED.open("w") as out:
        drawn = cases(pathlib.Path(scratch), random.Random(int(sys.argv[1]) if sys.argv[1:] else 1))
        for _ in range(200):
            print(json.dumps(next(drawn)), file=out, flush=True)
