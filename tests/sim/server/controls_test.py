"""Every ✗ of the workbench leads to a control that decides it, and every key of a scenario has a field."""
import json
import os
import random
import subprocess
import tempfile
import unittest

from served import NINES, Server

CAMUNDA, KAFKA, ETCD, NATS = (name + "-three-zones" for name in ("camunda", "kafka", "etcd", "nats"))
DISK = "key:topology.nodePools.brokers.disk"
# A sound design, a field, and values with which it gets a ✗.
SPOILERS = [
    (CAMUNDA, "load", ["700/s", "1500/s"]),
    (CAMUNDA, "tasks", ["20", "40"]),
    (CAMUNDA, "target", ["99.995%", "99.999%"]),
    (CAMUNDA, "regions", ["3"]),
    (CAMUNDA, "partitions", ["70", "90"]),
    (CAMUNDA, DISK + ".size", ["1Gi", "2Gi", "100Ti"]),
    (CAMUNDA, DISK + ".iops", ["500/s", "900/s"]),
    (CAMUNDA, DISK + ".type", ["hdd", "memory"]),
    (CAMUNDA, "key:cluster.state", ["80GiB", "200GiB"]),
    (CAMUNDA, "key:cluster.resources.requests.cpu", ["6", "12"]),
    (CAMUNDA, "key:operations.maxUnavailable", ["2", "3"]),
    (CAMUNDA, "key:cluster.start.probe", ["5s", "10s"]),
    (CAMUNDA, "key:expect", ["cost.month <= 300 USD", "rpo <= 2h", "rto <= 3h", "latency.p99 <= 1ms"]),
    ("camunda-two-regions-failover", "key:operations.platform", ["vm", "bare-metal"]),
    ("camunda-two-regions-failover", "rtt", ["120ms", "200ms"]),
    (KAFKA, "load", ["10MB/s", "20MB/s", "40MB/s"]),
    (KAFKA, "key:cluster.footprint.retention", ["30days", "90days"]),
    (ETCD, "key:cluster.state", ["3GiB", "6GiB"]),
    (ETCD, "key:cluster.raft.electionTimeout", ["300ms", "60s"]),
    (NATS, "replicas", ["6", "7"]),
]
HARMLESS = [("backups", "24h"), ("backups", "6h"), ("key:topology.clients", "inside"), ("key:simulation.seed", "2")]


def changes(*pairs):
    return [{"field": field, "value": value} for field, value in pairs]


def verdict_of(design):
    return json.loads(design["report"])["answers"][0]["run"]["design_verdict"]["kind"]


def offered(design, group):
    """The names of the fields that the page shows for a group."""
    known = [one["name"] for one in design["values"]] + [one["field"]["name"] for one in design["controls"]["keys"]]
    return [name for name in known if name.removeprefix("key:").partition(":")[0] in design["controls"][group]]


def stands_for(names):
    """The round trip has a field for each pair, and the list of requirements one for each line."""
    return {"key:expect" if name.startswith("expect:") else "rtt" if name.startswith("rtt:") else name for name in names}


class Controls(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.server = Server()
        cls.addClassCleanup(cls.server.stop)

    def design(self, library, *pairs):
        return self.server.ask("design", library=library, changes=changes(*pairs))

    def test_explain_proposes_the_same_repair_as_the_workbench(self):
        draw, compared = random.Random(2), 0
        wanted = 20 if os.environ.get("NINES_WHOLE_SAMPLES") else 4
        for library, field, values in 3 * draw.sample(SPOILERS, len(SPOILERS)):
            design = self.design(library, draw.choice(HARMLESS), (field, draw.choice(values)))
            if verdict_of(design) != "cannot_work" or compared == wanted:
                continue
            steps = self.server.ask("explain", text=design["text"])["steps"]
            with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
                file.write(design["text"])
                file.flush()
                done = subprocess.run([NINES, "explain", file.name, "--format", "json", "--no-enforce"], capture_output=True, text=True, check=True)
            rows = json.loads(done.stdout).get("repair", {"rows": []})["rows"]
            self.assertEqual([f"{row['path']}={row['value']}" for row in rows], steps[0]["change"]["value"].split("\n") if steps else [], field)
            compared += bool(steps)
        self.assertEqual(compared, wanted)

    def test_a_drawn_cross_has_the_field_that_caused_it_and_the_first_change_removes_it(self):
        draw, repaired = random.Random(1), 0
        count = 50 if os.environ.get("NINES_WHOLE_SAMPLES") else 10
        for library, field, values in (3 * draw.sample(SPOILERS, len(SPOILERS)))[:count]:
            sound, cause = draw.choice(HARMLESS), (field, draw.choice(values))
            with self.subTest(library=library, sound=sound, cause=cause):
                self.assertEqual(verdict_of(self.design(library, sound)), "met")
                design = self.design(library, sound, cause)
                self.assertIn(verdict_of(design), ("missed", "unsupported", "cannot_work"))
                self.assertIn(field, stands_for(offered(design, "deciding")))
                found = self.server.ask("explain", text=design["text"])
                if found["lacks_remedy"] or "still misses" in found["steps"][0]["gains"][0]:
                    print("No remedy:", library, *cause)
                    continue
                cured = self.server.ask("design", text=design["text"], changes=[found["steps"][0]["change"]])
                self.assertIn(verdict_of(cured), ("met", "undecided"))
                repaired += 1
        print(f"The first change removes {repaired} of {count}.")
        self.assertGreater(repaired, count / 2)

    def test_several_clusters_get_their_own_keys(self):
        design = self.design("camunda-management-three", ("key:clusters.tests.load.processInstances", "5000/s"))
        self.assertIn("key:clusters.tests.brokers", offered(design, "deciding"))

    def test_a_second_site_brings_its_round_trip(self):
        two = [("key:simulation.replications", "20"), ("regions", "2")]
        assumed = self.design("camunda-bare-metal", *two)
        self.assertLessEqual({"rtt", "key:operations.platform"}, stands_for(offered(assumed, "deciding")))
        self.assertIn("the round trip", assumed["controls"]["assumptions"])
        self.assertNotIn("aws", " ".join(assumed["notes"]))
        given = self.design("camunda-bare-metal", *two, ("rtt", "4ms"), ("key:operations.platform", "kubernetes"))
        self.assertEqual((verdict_of(given), offered(given, "deciding")), ("met", []))
        self.assertEqual(self.design(ETCD, ("regions", "2"), ("rtt", "4ms"), ("regions", "1"))["changes"], [])

    def test_each_pair_of_regions_has_its_round_trip(self):
        def trips(*pairs):
            values = self.design(ETCD, ("regions", "3"), *pairs)["values"]
            return {one["name"]: one["value"] for one in values if one["name"].startswith("rtt")}
        first, second, third = trips()
        self.assertEqual(trips(("rtt", "30ms"), (second, "2ms")), {first: "30ms", second: "2ms", third: "30ms"})
        self.assertEqual(trips(("rtt", "30ms"), (third, "")), {first: "30ms", second: "30ms", third: ""})
        self.assertEqual(self.design(ETCD, (first, "2ms"))["changes"], [])  # It has only one of the two regions.
        [error] = self.server.refusal("design", library=ETCD, changes=changes(("regions", "3"), (first, "near")))
        self.assertEqual((error["source"], error["what"]), (first, "expected a round-trip time such as 4ms, not 'near'"))

    def test_a_missed_requirement_has_a_field_for_its_limit(self):
        strict = ("key:expect", "[uptime.all >= 99.9%, cost.month <= 300 USD]")
        self.assertIn("expect:cost.month <=", offered(self.design(CAMUNDA, strict), "deciding"))
        for limit, count in (("5000 USD", 2), ("", 1)):
            design = self.design(CAMUNDA, strict, ("expect:cost.month <=", limit))
            self.assertEqual((verdict_of(design), len(design["required"])), ("met", count))

    def test_a_region_that_was_chosen_in_one_cloud_moves_to_the_next(self):
        design = self.design(ETCD, ("cloud", "azure"), ("region", "germanywestcentral"), ("cloud", "gcp"))
        self.assertIn("europe-west3", design["title"])
        self.assertEqual(self.design(ETCD, ("cloud", "azure"), ("cloud", "aws"))["changes"], [])

    def test_a_file_of_requirements_fills_the_plain_fields(self):
        text = """kind: Requirements
load: 5/s
sites: {berlin: {halls: 2}, leipzig: {small: true}, hamburg: {halls: 3}}
round-trips: [{between: [berlin, hamburg], rtt: 6ms}, {between: [leipzig, berlin], rtt: 3.5ms}, {between: [hamburg, leipzig], rtt: 8ms}]
machines: {large: {cores: 8, memory: 32GiB, price: 250 EUR/month}}
"""
        values = self.server.ask("requirements", text=text)["values"]
        expected = {"sites": "berlin, hamburg, leipzig", "halls": "2, 3, 1", "small-site": "true", "rtt:berlin,leipzig": "3.5ms", "price": "250 EUR"}
        self.assertEqual({name: values[name] for name in expected}, expected)
        self.assertEqual([value for value in values.values() if value.startswith(("{", "["))], [])

    def test_each_price_list_gives_a_whole_bill(self):
        for name in ("azure", "gcp", "own-hardware"):
            design = self.design("camunda-cold-standby", ("key:catalogs.prices", name))
            self.assertRegex(design["tiles"][0]["figure"], r"^(about )?[\d,]+ [A-Z]{3}$")
            self.assertNotIn("us-east-1", design["text"])

    def test_a_field_accepts_what_it_shows_and_its_help_names_no_command(self):
        for library in (CAMUNDA, "camunda-eks", ETCD):
            design = self.design(library)
            keys = design["controls"]["keys"]
            shown = [(one["field"]["name"], one["value"]["value"]) for one in keys]
            self.assertEqual(self.design(library, *shown)["id"], design["id"])
            for one in keys:
                self.assertFalse(one["field"]["kind"] == "text" and one["value"]["value"].startswith(("{", "[")), one["field"]["name"])
                self.assertNotRegex(one["field"]["help"], "^$|--|'nines ", one["field"]["name"])

    def test_a_topic_has_its_own_keys(self):
        topics = ("key:cluster.topics", "[{name: shop.orders, partitions: 3, retention: 1day}]")
        text = self.design(KAFKA, topics)["text"]
        first = self.server.ask("keys", text=text, query="orders retention")["keys"][0]["value"]
        self.assertEqual((first["name"], first["value"]), ("key:cluster.topics.shop.orders.retention", "1day"))
        self.assertNotIn("1day", self.design(KAFKA, topics, (first["name"], ""))["text"])

    def test_a_key_opens_no_file(self):
        errors = self.server.refusal("design", library=CAMUNDA, changes=changes(("key:catalogs.prices", "own.yaml")))
        self.assertIn("cannot open files", errors[0]["what"])

    def test_the_advice_gets_the_rate_of_the_design(self):
        for hours, expected in (([], "24"), ([("hours", "usual")], "8")):
            self.assertEqual(self.design(CAMUNDA, ("load", "20k/day"), *hours)["requirements"]["busy-hours"], expected)

    def test_the_name_of_the_first_design_has_its_changes(self):
        points = [self.design(CAMUNDA, *pairs)["point"] for pairs in ([("brokers", "6"), ("partitions", "6")], [])]
        names = self.server.ask("compare", points=points, shown=1, pinned=0)["names"]
        self.assertEqual(names, [CAMUNDA + ": 6 brokers, 6 partitions", "3 brokers, 3 partitions"])

    def test_the_properties_of_kafka_are_read(self):
        text = "process.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@a:9093,2@b:9093,3@c:9093\n"
        self.assertIsNone(self.server.ask("requirements", text=text)["values"])
        self.assertRegex(self.server.ask("design", text=text)["title"], "^kafka-4: 3 brokers")


if __name__ == "__main__":
    unittest.main()
