"""The answers of `nines serve` are those of the commands that it names."""
import json
import pathlib
import re
import shlex
import subprocess
import tempfile
import unittest

from served import NINES, Server

VALUES = """orchestration:
  image: {tag: 8.9.6}
  clusterSize: "4"
  partitionCount: "2"
  replicationFactor: "3"
  security: {initialization: {users: [{username: demo, password: hunter2-secret}]}}
"""
OWN_FILES = """apiVersion: nines/v1
kind: Scenario
metadata: {name: own}
catalogs: {faults: faults.yaml}
topology:
  regions: [{name: here, zones: [a, b, c]}]
  nodePools: {members: {zones: here/*, nodes: 3}}
cluster: {profile: etcd-3.6, brokers: 3, replication: 3}
"""


def changes(**values):
    return [{"field": field, "value": str(value)} for field, value in values.items()]


def values_of(design):
    return {one["name"]: one["value"] for one in design["values"]}


def metrics_of(design):
    return json.loads(design["report"])["answers"][0]["run"]["metrics"]


def tile_of(design, label):
    return next(tile for tile in design["tiles"] if tile["label"] == label)


def change_of(comparison, design, label):
    return comparison["differences"]["lines"][design["tiles"].index(tile_of(design, label))]


def data_of(page):
    return json.loads(re.search('id="data">(.*?)</script>', page)[1])


class Served(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.folder = pathlib.Path(folder.name)
        cls.server = Server()
        cls.addClassCleanup(cls.server.stop)
        cls.start = cls.server.ask("start")
        cls.first = cls.server.ask("design", text=cls.start["text"])

    def changed(self, design=None, **values):
        return self.server.ask("design", text=(design or self.first)["text"], changes=changes(**values))

    def nines(self, command, design=None):
        if design:
            (self.folder / "design.yaml").write_text(design["text"])
        done = subprocess.run([NINES, *shlex.split(command)[1:]], cwd=self.folder, capture_output=True, text=True)
        self.assertIn(done.returncode, (0, 4), done.stderr)
        return done.stdout

    def has_figures_of_its_command(self, design):
        self.assertEqual(metrics_of(design), json.loads(self.nines(design["command"] + " --format json", design))["metrics"])

    def prints_its_tiles(self, design):
        printed = " ".join(self.nines(design["command"], design).split())
        self.assertEqual(len(design["tiles"]), 9)
        for tile in design["tiles"]:  # The terminal has a sentence for the figures that continue a line.
            label = re.sub(r"Without a (\w+)", r"\1 fails, the cluster sustains", tile["label"]).replace("Latency (p99)", "p99 latency is")
            if tile["label"].startswith("Without") and re.search(r"zone fails, [\w ]+ stops?\b|one zone can stop the cluster", printed):
                self.assertRegex(tile["figure"], "^0 ")  # The terminal names the partitions that stop instead.
            else:
                self.assertIn(f"{label} {tile['figure']}".lower(), printed.lower())
        for failure, once_in, requests, data in design["brief"]["losses"]["rows"]:  # The cause, in brackets, may continue on the next line.
            self.assertRegex(printed, re.escape(f"{failure} {once_in} {requests.partition(' (')[0]}") + rf"( \([\w -]+\)?)? {re.escape(data)}")

    def test_every_field_changes_the_design_and_the_saved_text_gives_its_figures(self):
        wanted = {"product": "camunda-8.8", "cloud": "aws", "region": "eu-central-1", "regions": "1", "zones": "2", "brokers": "5", "replicas": "5",
                  "partitions": "2", "machine": "m6i.large", "load": "20,000/day", "tasks": "10", "backups": "1h", "recovery": "warm", "target": "99.9%"}
        elsewhere = ("region2", "region3", "rtt", "min.insync.replicas", "acks")  # They need other designs: see workbench_test.py.
        self.assertEqual(list(wanted), [field["name"] for field in self.start["design_fields"] if field["name"] not in elsewhere])
        design = self.changed(**wanted)
        self.assertEqual(values_of(design), wanted)
        self.assertEqual(design["title"], "camunda-8.8: 5 brokers in 2 zones of eu-central-1, 2 partitions, 5 replicas")
        self.assertEqual(design["command"], "nines run design.yaml --method exact")
        self.has_figures_of_its_command(design)
        self.prints_its_tiles(design)

    def test_a_crowded_short_answer_has_every_figure(self):
        design = self.server.ask("design", library="camunda-two-regions-failover", changes=changes(zones=2))
        self.assertEqual(design["command"], "nines run design.yaml --method exact")
        self.prints_its_tiles(design)

    def test_going_back_gives_the_same_design(self):
        there, back = changes(backups="1h", tasks=3, brokers=6), changes(backups="none", tasks="", brokers=3)
        design = self.server.ask("design", text=self.first["text"], changes=there + back)
        self.assertEqual(design["id"], self.first["id"])

    def test_regions_come_and_go(self):
        two = self.changed(regions=2)
        self.assertIn("us-east-1 and us-east-2", two["title"])
        self.assertEqual([one["on"] for one in two["breakables"] if one["group"] == "Link"], ["us-east-1,us-east-2"])
        self.assertEqual(values_of(two)["region2"], "us-east-2")
        one = self.changed(two, regions=1)
        self.assertEqual(values_of(one)["region"], "us-east-1")
        self.assertNotIn("us-east-2", one["text"])

    def test_another_product_keeps_the_size_and_says_what_it_drops(self):
        design = self.server.ask("design", library="camunda-one-program", changes=changes(product="etcd-3.6"))
        self.assertEqual(design["title"], "etcd-3.6: 3 members in 3 zones of us-east-1")
        self.assertIn("cluster.components", design["notes"][0])
        self.assertEqual(design["brief"]["alarms"], [])
        self.assertNotEqual(design["without_helm"], "")

    def test_another_product_has_neither_the_services_nor_the_failover_of_the_earlier_one(self):
        for library, key in (("camunda-eks", "costs.services"), ("camunda-two-regions-failover", "operations.failover")):
            design = self.server.ask("design", library=library, changes=changes(product="etcd-3.6"))
            self.assertIn(key, design["notes"][0])
            self.assertNotIn(key.split(".")[1] + ":", design["text"])

    def test_another_product_names_the_load_and_the_pools_that_it_drops(self):
        design = self.changed(tasks=10, product="etcd-3.6")
        self.assertIn("cluster.load.tasksPerInstance", design["notes"][0])
        self.assertTrue(design["shows_notes"])
        design = self.server.ask("design", library="camunda-management-three", changes=[])
        self.assertFalse(design["shows_notes"])
        design = self.server.ask("design", library="camunda-separate-programs", changes=changes(product="etcd-3.6"))
        self.assertIn("topology.nodePools.", design["notes"][0])
        self.assertEqual(tile_of(design, "Cost"), tile_of(self.changed(product="etcd-3.6"), "Cost"))

    def test_a_design_with_a_standby_gets_a_failover_and_keeps_its_backups_elsewhere(self):
        planned = {"text": self.first["text"] + "operations: {backup: {every: 1h}, standby: {}, recoveryRegion: us-west-2}\n"}
        self.assertIn("failover:", self.changed(planned, regions=2)["text"])
        moved = self.changed(planned, region="us-west-2")
        self.assertIn("recoveryRegion: us-east-1", moved["text"])
        self.assertEqual(moved["brief"]["alarms"], [])

    def test_figures_that_count_different_things_are_not_subtracted(self):
        others = self.changed(load=""), self.server.ask("design", library="camunda-eks")
        points = [one["point"] for one in (self.first, *others)]
        without_load, whole = (self.server.ask("compare", points=points, shown=shown, pinned=0) for shown in (1, 2))
        self.assertEqual(change_of(without_load, self.first, "Throughput")["words"], "cannot be compared with process instances")
        self.assertEqual(without_load["names"][1], "no load")
        self.assertRegex(change_of(whole, self.first, "Cost")["words"], "USD more, but the bills cover different parts")

    def test_the_chart_has_the_currency_of_the_design_that_is_shown(self):
        in_euros = self.server.ask("design", text=self.first["text"] + "costs: {currency: EUR}\n")
        for shown, unit in enumerate(("USD/month", "EUR/month")):
            chart = self.server.ask("compare", points=[self.first["point"], in_euros["point"]], shown=shown, pinned=0)["designs"]
            self.assertEqual([one["unit"] for one in chart["metrics"] if one["name"].startswith("cost.month")], [unit])

    def test_a_pasted_application_names_the_values_that_are_not_read(self):
        source = "{repoURL: https://charts.example.com, chart: camunda-platform, targetRevision: 14.8.4, helm: {valueFiles: [$own/values.yaml]}}"
        text = "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: flow}\nspec:\n  sources:\n"
        text += f"    - {source}\n    - {{repoURL: https://git.example.com/flow.git, ref: own}}\n"
        self.assertRegex(" ".join(self.server.ask("design", text=text)["notes"]), r"values\.yaml .*not read")

    def test_more_zones_spread_the_brokers_or_say_why_they_do_not_count(self):
        spread = self.server.ask("design", text=VALUES, changes=changes(zones=3))
        self.assertIn("in 3 zones", spread["title"])
        self.assertIn("'spread: zone' has replaced", " ".join(spread["notes"]))
        self.assertIn("10 needed (assumed)", tile_of(spread, "Throughput")["note"])  # Until the load is given.
        self.assertNotIn("(assumed)", tile_of(self.changed(spread, load="10/s"), "Throughput")["note"])
        single = self.server.ask("design", library="camunda-single-node", changes=changes(zones=3))
        self.assertIn("Only the zones that hold a replica count", " ".join(single["notes"]))

    def test_the_load_can_be_removed_and_given_again(self):
        without = self.server.ask("design", text=self.first["text"], changes=changes(load=""))
        self.assertIn("load: none", without["text"])
        self.assertEqual(self.changed(load="0/s")["id"], without["id"])
        self.assertIn("50/s", self.server.ask("design", text=without["text"], changes=changes(load="50/s"))["text"])

    def test_the_fields_have_the_limits_of_the_schema_and_help_without_commands(self):
        brokers = json.loads(self.nines("nines schema"))["$defs"]["cluster"]["properties"]["brokers"]
        field = next(one for one in self.start["design_fields"] if one["name"] == "brokers")
        self.assertEqual(field["most"], brokers["maximum"])
        for field in self.start["advice_fields"] + self.start["design_fields"]:
            self.assertNotRegex(field["help"], "^$|--|'nines ", field["name"])

    def test_mistakes_are_reported_with_their_line_or_field(self):
        errors = self.server.refusal("design", text=self.start["text"].replace("replication:", "replicaton:").replace("100/s", "fast"))
        self.assertEqual({error["line"] for error in errors} & {18, 19}, {18, 19})
        self.assertIn("from 1 to 15", self.server.refusal("design", text=self.first["text"], changes=changes(replicas=20))[0]["what"])
        self.assertEqual(self.server.refusal("design", text=self.first["text"], changes=changes(tasks="abc"))[0]["what"],
                         "expected a number such as 10, not 'abc'")
        errors = self.server.refusal("advice", values={"region": "", "load": "much", "uptime": "100%", "bpmn": "process.bpmn"})
        self.assertEqual([error["source"] for error in errors], ["load", "uptime", "region"])

    def test_requirements_that_cannot_be_searched_are_refused_in_the_words_of_the_form(self):
        for field, wrong, words in (("region", {"region": "atlantis"}, "atlantis"), ("budget", {"budget": "100XYZ"}, "exchange rate"),
                                    ("", {"peak": "1/s"}, "the peak of 1/s must be at least the load of 10/s")):
            (error,) = self.server.refusal("advice", values={"region": "frankfurt", "load": "10/s", **wrong})
            self.assertEqual(error["source"], field)
            self.assertRegex(error["what"], words)

    def test_a_pasted_table_is_not_taken_for_several_documents(self):
        self.assertIn("this is not YAML", self.server.refusal("design", text='"start","end"\n"10:00","11:00"\n')[0]["what"])

    def test_differences_names_and_the_shortlist(self):
        five, costly = self.changed(brokers=5), self.changed(region="sa-east-1")
        answer = self.server.ask("compare", points=[one["point"] for one in (self.first, five, costly)], shown=1, pinned=0)
        more = {name: metrics_of(five)[name]["value"] - metrics_of(self.first)[name]["value"] for name in ("throughput.healthy", "cost.month")}
        throughput, cost = (change_of(answer, five, label) for label in ("Throughput", "Cost"))
        self.assertAlmostEqual(float(throughput["words"].removesuffix(" instances/s more")), more["throughput.healthy"], delta=0.5)
        self.assertEqual((cost["words"], cost["mark"], throughput["mark"]), (f"{more['cost.month']:.0f} USD more", "bad", "good"))
        self.assertEqual(answer["designs"]["dimensions"][0]["labels"], ["camunda-three-zones", "5 brokers", "sa-east-1"])
        for mark in ("frontier", "shortlist"):
            self.assertEqual([row[mark] for row in answer["designs"]["rows"]], [True, True, False], mark)

    def test_safety_is_not_taken_for_waste(self):
        points = [one["point"] for one in (self.first, self.changed(backups="1h"), self.changed(zones=1))]
        backups, one_zone = (self.server.ask("compare", points=points, shown=shown, pinned=0) for shown in (1, 2))
        self.assertEqual([row["shortlist"] for row in backups["designs"]["rows"]], [True, True, True])
        self.assertEqual(backups["differences"]["alarms"], [])
        self.assertRegex(backups["differences"]["sentences"][0], r"all data can be lost, whereas the other design loses up to 6\d.min")
        self.assertRegex(one_zone["differences"]["alarms"][0], "If a zone fails, all requests fail")

    def test_pasted_helm_values_are_imported_without_their_secrets(self):
        design = self.server.ask("design", text=VALUES)
        self.assertEqual([values_of(design)[name] for name in ("product", "brokers", "partitions")], ["camunda-8.9", "4", "2"])
        self.assertNotIn("hunter2", json.dumps(design))
        self.has_figures_of_its_command(design)

    def test_helm_values_and_the_page_are_those_of_the_commands(self):
        self.nines("nines run design.yaml --method exact --helm nines-values.yaml", self.first)
        self.assertIn(self.server.ask("helm", text=self.first["text"])["text"], (self.folder / "nines-values.yaml").read_text())
        etcd = self.server.ask("design", library="etcd-three-zones")
        self.nines("nines report design.yaml -o report.html", etcd)
        ours, theirs = (data_of(page)["answers"][0] for page in (self.server.ask("page", text=etcd["text"])["text"], (self.folder / "report.html").read_text()))
        for key in ("run", "causes", "bill", "incident", "clusters"):
            self.assertEqual(ours[key], theirs[key], key)

    def test_the_advice_is_that_of_its_command(self):
        _, lines = self.server.lines("advice", values={"profile": "etcd-3.6", "region": "frankfurt", "load": "200/s", "uptime": "99.9%", "budget": ""})
        self.assertRegex(lines[0]["progress"], r"Searching [\d,]+ designs")
        advice = lines[-1]["answer"]
        self.assertIn(" --uptime 99.9% ", advice["command"])
        self.nines(advice["command"] + " --write advice.yaml")
        ours, theirs = data_of(advice["page"]), data_of((self.folder / "decision.html").read_text())
        self.assertEqual(ours["paper"], theirs["paper"])
        self.assertEqual(ours["designs"]["rows"], theirs["designs"]["rows"])
        self.assertIn(advice["scenario"], (self.folder / "advice.yaml").read_text())

    def test_the_advice_for_the_defaults_of_the_form_has_one_price(self):
        _, lines = self.server.lines("advice", values={field["name"]: field["value"] for field in self.start["advice_values"]})
        paper = data_of(lines[-1]["answer"]["page"])["paper"]
        price = next(row["cells"][0]["text"] for row in paper["figures"] if row["label"] == "Cost a month")
        self.assertEqual(paper["bill"]["total"].removeprefix("about "), price)
        self.assertIn(f"({price} a month)", paper["answers"][0]["words"])

    def test_each_kind_of_fault_gives_the_film_of_its_command(self):
        design = self.server.ask("design", text=re.sub(r"  load: .*\n", "", self.first["text"]))
        last_of_each = {one["group"]: one["on"] for one in design["breakables"]}
        self.assertEqual(last_of_each, {"Zone": "us-east-1/c", "Region": "us-east-1", "Node": "brokers-2", "Broker": "cluster/2",
                                        "Link": "us-east-1/b,us-east-1/c"})
        for fault in last_of_each.values():
            film = self.server.ask("film", text=design["text"], fault=fault, seconds=10)
            self.nines(film["command"], design)
            self.assertTrue(film["page"] == (self.folder / "film.html").read_text(), film["command"])
        self.assertIn("no such place", self.server.refusal("film", text=design["text"], fault="us-east-1/d", seconds=10)[0]["what"])

    def test_two_designs_give_the_film_of_their_command(self):
        one, other = (self.server.ask("design", library=name) for name in ("etcd-three-zones", "etcd-five-nodes"))
        (self.folder / "other.yaml").write_text(other["text"])
        for fault in ("leader/zone", "us-east-1/b"):
            film = self.server.ask("film", text=one["text"], other={"text": other["text"]}, fault=fault, seconds=10)
            self.nines(film["command"], one)
            self.assertTrue(film["page"] == (self.folder / "film.html").read_text(), film["command"])
        refusal = self.server.refusal("film", text=other["text"], other={"name": "Small", "text": one["text"]}, fault="cluster/4")
        self.assertIn('"Small" does not have \'cluster/4\'', refusal[0]["what"])

    def test_the_files_that_the_command_line_names_are_read_once(self):
        self.nines("nines init faults/public-cloud -o faults.yaml")
        log = self.folder / "log.csv"
        log.write_text("start,end,element\n2025-01-01 10:00,2025-01-01 12:00,members-0\n2025-01-01 11:00,2025-01-01 13:00,members-1\n")
        own = OWN_FILES + "faults: {trace: {file: log.csv, window: 1year}}\nsimulation: {replications: 2}\n"
        (self.folder / "own.yaml").write_text(own)
        with Server(str(self.folder / "own.yaml")) as server:
            design = server.ask("design", text=server.ask("start")["text"], changes=changes(backups="1h"))
            self.assertEqual((design["files"], design["command"]), (["faults.yaml", "log.csv"], "nines run design.yaml --method simulate"))
            self.has_figures_of_its_command(design)
            for name in ("faults.yaml", "log.csv"):
                (self.folder / name).rename(self.folder / ("other-" + name))
                self.assertIn("cannot open files", server.refusal("design", text=own.replace(name, "other-" + name))[0]["what"])
            self.assertEqual(metrics_of(server.ask("design", text=design["text"])), metrics_of(design))

    def test_the_command_line_may_name_helm_values(self):
        (self.folder / "values.yaml").write_text(VALUES)
        (self.folder / "gate.yaml").write_text("apiVersion: nines/v1\nkind: Scenario\nfrom: values.yaml\nregion: eu-central-1\nload: 20/s\n")
        for file in ("values.yaml", "gate.yaml"):
            with Server(file, folder=self.folder) as server:
                text = server.ask("start")["text"]
                design = server.ask("design", text=text)
                self.assertNotIn("from:", design["text"])
                self.assertEqual(metrics_of(design), json.loads(self.nines(f"nines run {file} --method exact --format json"))["metrics"])
                self.assertIn("cannot open files", server.refusal("design", text=text.replace("values.yaml", "gate.yaml"))[0]["what"])


if __name__ == "__main__":
    unittest.main()
