"""Finds the values of Camunda's chart that reach data, quorum or capacity, by changing them and rendering the chart.

It writes reach.tsv, and shares no code or rule with nines.
"""
import copy
import pathlib
import re
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from helm_charts import chart_in, helm_template, yaml  # noqa: E402

SECRET = {"existingSecret": "a", "existingSecretKey": "b"}
SEARCH = {"enabled": True, "external": True, "url": {"protocol": "https", "host": "search", "port": 9200}}
LOGIN = {"identity": {"enabled": True}, "optimize": {"enabled": True}}
BASES = {
    "8.7": LOGIN | {"global": {"elasticsearch": {"enabled": True}}},
    "8.9": LOGIN | {"global": {"elasticsearch": {"enabled": True}, "identity": {"auth": {"enabled": True}},
                               "security": {"authentication": {"method": "oidc"}}},
                    "elasticsearch": {"enabled": True}, "identityKeycloak": {"enabled": True}},
    "8.10": {"identity": {"enabled": True},
             "orchestration": {"data": {"secondaryStorage": {"type": "elasticsearch", "elasticsearch": {"url": "https://search:9200"}}}},
             "optimize": {"enabled": True, "database": {"elasticsearch": SEARCH | {"auth": {"username": "a", "secret": SECRET}}}}},
}
# Rendered keys of logins, of the web applications, and of labels that select nothing.
HARMLESS = re.compile(r"/camunda/(security|identity|license|mcp|console|modeler|hub)/|CAMUNDA_(SECURITY|IDENTITY|LICENSE)|OIDC|/(ingress|servlet)/|"
                      r"LICENSE_KEY|CLIENT_SECRET|/camunda/(operate|tasklist)/(identity|zeebe)/|"
                      r"multi-?tenancy|context-?path|base-?path|/checksum/|^[^/]*/metadata/(labels|annotations)/|imagePull|/profiles/", re.IGNORECASE)
OF_BROKERS = re.compile(r"(orchestration|zeebe|elasticsearch)/(?!security|ingress|profiles|contextPath|multitenancy)")


def flat(value, path):
    """Items with a name are found by it, and YAML in a text is opened."""
    if isinstance(value, str) and path.endswith((".yaml", ".yml")):
        value = yaml.load(value, yaml.CSafeLoader)
    if isinstance(value, list):
        value = {item["name"] if isinstance(item, dict) and "name" in item else index: item for index, item in enumerate(value)}
    if not isinstance(value, dict):
        return {path + "/": value}
    return {key: leaf for name, child in value.items() for key, leaf in flat(child, f"{path}/{name}").items()}


def component_of(resource):
    return (resource.get("metadata", {}).get("labels") or {}).get("app.kubernetes.io/component")


def rendered(folder, release, values):
    """All that the brokers and their search engine run with. None if the chart refuses the values."""
    (folder / "values.yaml").write_text(yaml.safe_dump(values))
    try:
        resources = [one for one in yaml.load_all(helm_template(folder, release, ["values.yaml"]), yaml.CSafeLoader) if one]
        stores = [one for one in resources if component_of(one) in ("zeebe-broker", "master")]
        kept = [one for one in stores if one["kind"] in ("StatefulSet", "ConfigMap", "PodDisruptionBudget") or one.get("spec", {}).get("clusterIP")]
        keys = {key: leaf for one in kept for key, leaf in flat(one, f"{one['kind']} {one['metadata']['name']}").items()}
    except (AssertionError, yaml.YAMLError):
        return None
    return {key: leaf for key, leaf in keys.items() if not HARMLESS.search(key)}


def leaves(values, above=()):
    for key, value in values.items():
        if isinstance(value, dict) and value:
            yield from leaves(value, (*above, key))
        else:
            yield (*above, key), value


def other_than(value):
    if isinstance(value, bool):
        return not value
    if isinstance(value, (int, float)):
        return value + 1
    if isinstance(value, list):
        return [*value, {"name": "other"}]
    return {"other": "a"} if isinstance(value, dict) else f"{value or ''}other"


def with_changes(base, changes):
    values = copy.deepcopy(base)
    for (*levels, key), usual in changes:
        at = values
        for level in levels:
            at = at.setdefault(level, {})
        at[key] = other_than(at.get(key, usual))
    return values


def reaching(folder, release, before, changes):
    """Halves the changes until single ones are left. A switch is tried alone, because it could hide the others."""
    after = rendered(folder, release, with_changes(BASES[release], changes))
    if after == before:
        return
    if len(changes) > 1:
        yield from reaching(folder, release, before, changes[:len(changes) // 2])
        yield from reaching(folder, release, before, changes[len(changes) // 2:])
    elif after is not None:
        yield ".".join(changes[0][0]), min(key for key in before.keys() | after.keys() if before.get(key, ...) != after.get(key, ...))


def record(folder, release):
    defaults = yaml.safe_load((chart_in(folder, release) / "values.yaml").read_text())
    before = rendered(folder, release, BASES[release])
    assert before, release
    changes = [(path, value) for path, value in leaves(defaults) if not OF_BROKERS.match("/".join(path))]
    switches = [one for one in changes if one[0][-1] == "enabled" and len(one[0]) <= 4]
    for group in [[one for one in changes if one not in switches], *([one] for one in switches)]:
        yield from reaching(folder, release, before, group)
    print(f"{release}: {len(changes)} values tried", file=sys.stderr)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as scratch, pathlib.Path(__file__).with_name("reach.tsv").open("w") as out:
        for chart in BASES:
            for value_path, reached in record(pathlib.Path(scratch), chart):
                print(chart, value_path, reached, sep="\t", file=out, flush=True)
