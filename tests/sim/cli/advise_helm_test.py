#!/usr/bin/python3
"""`nines advise --helm` writes values from which `nines import helm` gets the design back, and refuses what the chart cannot run."""
import pathlib
import tempfile

from advised_values import CLOUD, SEARCH, THREE, TWO_REGIONS, advise, check_import, check_priorities, nines, number, yaml

with tempfile.TemporaryDirectory() as name:
    folder = pathlib.Path(name)
    for words, message in (("--profile etcd-3.5", "the profile is etcd-3.5"), ("--profile camunda-8.7", "it supports the charts of camunda-8.8"),
                           ("--platform vm", "needs the platform kubernetes"), ("--write values.yaml", "name the same file")):
        assert message in nines(folder, f"advise {CLOUD} --helm values.yaml {words}", code=2).stderr, words
        assert not list(folder.iterdir()), "a refusal before the search writes nothing"

    design = advise(folder, f"{CLOUD} {THREE} --tasks 10 --profile camunda-8.8 --retention 45days --with optimize,web-modeler,console")
    values = yaml.safe_load((folder / "values.yaml").read_text())
    assert values["orchestration"]["history"]["retention"] == {"enabled": True, "minimumAge": "45d"}
    assert values["optimize"]["partitionCount"] == "6"
    assert {"name": "CAMUNDA_OPTIMIZE_HISTORY_CLEANUP_TTL", "value": "P45D"} in values["optimize"]["env"]
    back = check_import(folder, design)
    assert not check_priorities(values), "no pods share their nodes"
    for pool in ("storage", "programs"):
        advised, found = (one["topology"]["nodePools"][pool] for one in (design, back))
        assert (found["type"], number(found["disk"]["size"])) == (advised["type"], number(advised["disk"]["size"]))
    assert back["cluster"]["components"]["identityProvider"] == {"runs": "management"}

    # Services must not take the room of a broker on its node. tests/real/scheduler/room.py tries that with the real scheduler.
    design = advise(folder, f"--region eu-central-1 --load 20/s {SEARCH} --retention 3days")
    text = (folder / "values.yaml").read_text()
    assert design["cluster"]["components"]["connectors"]["nodePool"] == "brokers"
    assert check_priorities(yaml.safe_load(text)) == {"orchestration"} and "Watch for pending pods" in text
    check_import(folder, design)

    # In two regions, the chart omits Optimize's exporter. tests/real/helm_template_test.py renders such values.
    design = advise(folder, f"{CLOUD} {TWO_REGIONS} {SEARCH} --with optimize")
    text = (folder / "values.yaml").read_text()
    exporters = {one["name"].removeprefix("ZEEBE_BROKER_EXPORTERS_"): one["value"] for one in yaml.safe_load(text)["orchestration"]["env"]}
    assert exporters["ELASTICSEARCH_CLASSNAME"] == "io.camunda.zeebe.exporter.ElasticsearchExporter"
    assert exporters["ELASTICSEARCH_ARGS_URL"] == exporters["CAMUNDAREGION0_ARGS_CONNECT_URL"] != exporters["CAMUNDAREGION1_ARGS_CONNECT_URL"]
    _, first, second = text.split("helm install")
    assert "enabled=false" not in first and "--set identity.enabled=false,optimize.enabled=false" in second
    assert "managementIdentity" not in design["management"]["components"], "it has the default of one replica"
    assert "PostgreSQL with a standby" in text and design["costs"]["services"]["postgres-vcpu"] == 2 * 2
    pool = design["topology"]["nodePools"][design["cluster"]["components"]["optimize"]["nodePool"]]
    in_first = [zone for zone in pool["zones"] if zone.startswith("eu-central-1/")]
    assert pool["nodes"] > 2 and (len(in_first) > 1 or in_first == ["eu-central-1/*"]), "Optimize can move"
