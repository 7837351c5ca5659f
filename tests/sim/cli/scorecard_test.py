"""One scorecard in every output, and the choices, SLOs and incidents that rest on it."""
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "support"), str(TESTS / "sim/server"), str(TESTS.parent / "analysis/python")]
from samples import first  # noqa: E402
from served import Server  # noqa: E402

ADVICES = ("--profile etcd-3.6 --region frankfurt --load 500/s --only regions=1",
           "--region frankfurt --load 20,000/day --tasks 10",
           "--profile nats-2.14 --region us-east-1",
           "--profile etcd-3.6 --region frankfurt --load 500/s --rto 1h --rpo 5min",
           "--region us-east-1 --load 50/s --tasks 1 --rto 30min --rpo 0s")
THREE_SITES = """apiVersion: nines/v1
kind: Scenario
metadata: {name: sites}
catalogs: {faults: on-prem}
topology:
  regions: [{name: dc1, zones: [a]}, {name: dc2, zones: [a]}, {name: dc3, zones: [a]}]
  distances: [{between: [dc1, dc2], rtt: {p50: 2ms}}, {between: [dc1, dc3], rtt: {p50: 11ms}}, {between: [dc2, dc3], rtt: {p50: 11ms}}]
  nodePools: {pool: {zones: '*/*', nodes: 3}}
cluster: {profile: etcd-3.5, brokers: 3, replication: 3, load: {appends: 500/s}}
"""


def plain(text):
    """Outputs differ in their spaces, and in the noun of a throughput and the verb of a loss."""
    text = re.sub(r"\s+", " ", text.replace("\\", ""))
    return re.sub(r"(?<=\d) [a-z]+/s", "/s", text).replace(" fail for", " for").replace("none fail", "none")


def page_data(path):
    return json.loads(re.search(r'<script type="application/json" id="data">(.*?)</script>', path.read_text(), re.S)[1])


def cells_of(parts):
    """The lines and the table of losses of an answer, as pairs of a label and its words."""
    return [(line["figure"], line["words"]) for line in parts["lines"]] + [(row[0], " ".join(row[1:])) for row in parts["losses"]["rows"]]


def markdown_rows(text):
    return [[cell.strip() for cell in line.split("|")[1:-1]] for line in text.splitlines() if line.startswith("| ")]


def terminal_cells(text):
    """The terminal has a sentence for the figures that continue a line. They get the titles of their rows here."""
    sentence = r"After a (\w+) fails, the cluster sustains ".replace(" ", r"\s+")  # A line may end anywhere in it.
    text = re.sub(sentence, r"without a \1 ", text).replace("p99 latency", "latency (p99)")
    return [tuple((re.split(r"\s{2,}", line.strip(), maxsplit=1) + [""])[:2]) for line in text.splitlines()]


class Commands(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        (self.folder / "sites.yaml").write_text(THREE_SITES)

    def nines(self, call, *more, codes=(0,)):
        done = subprocess.run([os.environ["NINES"], *call.split(), *more], cwd=self.folder, capture_output=True, text=True, check=False,
                              env={**os.environ, "COLUMNS": "1000"})
        self.assertIn(done.returncode, codes, call + done.stdout + done.stderr)
        return done.stdout


class EveryOutput(Commands):
    def assert_has(self, rows, cells, output):
        """Each row's figure stands next to its title. `cells` are pairs of a label and its words."""
        for row in rows:
            title, text = row["title"].lower(), plain(row["text"])
            is_loss = row["metric"].startswith("loss.")
            noun, _, verb = title.rpartition(" ")
            names = rf"\b{noun}\b" + ("(?! destroyed)" if verb == "fails" else f"( {verb}| down/destroyed|.*or is destroyed)") if is_loss else re.escape(title)
            found = [plain(words) for label, words in cells if re.search(names, label.lower() if is_loss else f"{label} {words}".lower())]
            parts = [part.removesuffix(" of data lost").removesuffix(" data lost") for part in text.split("; ")]
            self.assertTrue(any(all(part in words for part in parts) for words in found), f"{output} lacks {title}: {text}\n{cells}")

    def test_each_row_has_the_same_value(self):
        for number, needs in enumerate(first(1, ADVICES)):
            with self.subTest(needs):
                self.check_design(needs, f"design-{number}.yaml")

    def check_design(self, needs, file):
        advice = self.nines(f"advise {needs} --write {file} --full -o paper.html")
        card = json.loads(self.nines(f"run {file} --method exact --format json"))["scorecard"]["rows"]
        rows = [row for row in card if row["text"] != "not in the model"]
        self.assertGreaterEqual(len(rows), 16)

        self.assert_has(rows, terminal_cells(self.nines(f"run {file} --method exact")), "the terminal")
        self.assert_has(rows, [(row[0], " ".join(row[1:])) for row in markdown_rows(self.nines(f"run {file} --method exact --format markdown"))], "Markdown")
        self.assert_has(rows, terminal_cells(advice), "advise")
        paper = page_data(self.folder / "paper.html")["paper"]
        self.assert_has(rows, [(row["label"], "{text} {note}".format(**row["cells"][0])) for row in paper["figures"] + paper["losses"]], "the paper")
        compared = json.loads(self.nines(f"compare {file} sites.yaml --method exact --format json"))["answer_parts"]["table"]["rows"]
        noun = next(row["title"] for row in card if row["row"] == "broker").split()[0]  # Two products are compared in general words.
        self.assert_has(rows, [(row[0].replace("Broker", noun), row[1]) for row in compared], "compare")

        # An axis with the design's own value.
        swept = markdown_rows(self.nines(f"sweep {file} --method exact --vary simulation.seed=1 --format markdown -o s.html -o s.h5"))
        head = next(i for i, row in enumerate(swept) if "Quorum loss" in row)
        self.assert_has(rows, list(zip(swept[head], swept[head + 1])), "a sweep")
        columns = page_data(self.folder / "s.html")["designs"]["scorecard"]
        self.assert_has(rows, [(column["title"], column["texts"][0]) for column in columns], "the page of a sweep")

        with Server(folder=self.folder) as server:
            shown = server.ask("design", text=(self.folder / file).read_text())
        tiles = [(tile["label"], tile["figure"]) for tile in shown["tiles"]]
        self.assert_has(rows, tiles + cells_of({**shown["brief"], "lines": shown["brief"]["lines"][:1]}), "the workbench")
        self.check_python(file, card)

    def check_python(self, file, card):
        try:
            import nines
        except ImportError as missing:
            self.skipTest(str(missing))
        expected = {row["row"]: plain(row["text"]) for row in card}
        self.assertEqual(nines.run(self.folder / file, method="exact").scorecard().map(plain).to_dict(), expected)
        self.assertEqual(nines.open(self.folder / "s.h5").scorecard().iloc[0].map(plain).to_dict(), expected)


class Choices(Commands):
    def test_an_slo_is_about_requests_and_explain_gives_their_causes(self):
        self.assertRegex(self.nines("run sites.yaml --method exact --slo 99.99%", codes=(4,)), r"SLO +✗ not met: requests fail \S+ times as often")
        self.assertRegex(self.nines("run sites.yaml --method exact --slo 99.5%"), "SLO +✓ met")
        self.assertRegex(self.nines("explain sites.yaml"), r"Requests fail +mainly because of link failures between sites\s+\(about\s+9\d\s%\)")

    def test_the_best_design_says_what_it_gives_up_and_one_that_fails_is_not_offered(self):
        said = self.nines("sweep camunda-three-zones --vary replicas=1,3 --vary zones=1,3 --full")
        self.assertRegex(plain(said),
                         "Cheapest: 3 replicas, 1 zone, .* A zone outage takes this cluster down .* survives a zone outage is '3 replicas, 3 zones'")
        self.assertRegex(plain(said),
                         r"Best design .*However, it is less safe than 'replicas 3, zones 3'\. If a zone is destroyed.*If a zone fails, all requests")
        self.assertRegex(said, r"(?m)^ +1 +1 +✗ not met")
        self.assertRegex(said, r"(?m)^ +3 +3 +shortlist +✓ met")

    def test_the_best_design_under_conditions_says_what_it_gives_up(self):
        said = self.nines("sweep camunda-three-zones --vary zones=1,3 --vary load=50/s,100/s --section scorecard -o s.html")
        gives_up = "at load 50/s, zones 1 is less safe than 'zones 3'. If a zone is destroyed"
        self.assertIn("Choice zones 1 under all conditions. However, " + gives_up, plain(said))
        self.assertEqual(re.findall(r"(?m)^> (\d) +(\d+)/s ", said), [("1", "50"), ("1", "100")], said)
        self.assertEqual(len(re.findall(r"(?m)^ +1 +\d+/s +best +zones 3 ", said)), 2, said)
        self.assertIn(gives_up, page_data(self.folder / "s.html")["designs"]["gives_up"])

    def test_an_advice_has_the_same_rows_with_helm(self):
        call = "advise --region frankfurt --load 20,000/day --tasks 10 --data-in eu --machine m6g.large --only regions=1"
        labels = ["Verdict", "Cost", "Availability", "Next step", "Worst case", "Assumed"]
        for said in self.nines(call), self.nines(call + " --helm values.yaml"):
            board, _, lines = said.partition("✗ stays down")
            self.assertRegex(board, "Cost +Downtime +Quorum loss +Throughput")
            self.assertEqual([label for label, _ in terminal_cells(lines) if label in labels], labels, said)

    def test_an_advice_weighs_the_losses_of_its_options(self):
        said = self.nines(f"advise {ADVICES[0]} --section options -o a.h5")
        self.assertRegex(" ".join(said.split()),
                         r"'5 replicas' costs \S+ \w+ more per month than '3 zones'\. It loses quorum less often \(every \d+ years instead of")
        self.assertRegex(said, r"(?m)^ +Verdict +✓ met +✗ not met +✓ met")
        self.assertRegex(said, r"(?m)^ +Tolerates +1 failed member .* 2 failed members")
        cards = [one["scorecard"] for one in json.loads(self.nines("report a.h5 --format json --scorecard"))["designs"]]
        self.assertEqual({card["tolerates"] for card in cards if card["zone"] != "not recorded"}, {"1 failed member", "2 failed members"})

    def test_a_sweep_names_an_assumed_rate_that_decides_and_the_regions(self):
        said = plain(self.nines("sweep etcd-three-zones --vary regions=2,3"))
        self.assertRegex(said, "Uncertain +The ranking by downtime is uncertain.*backbone.*assumed")
        self.assertIn("The 3 regions are us-east-1, us-east-2 and ca-central-1", said)

    def test_the_default_timeout_stays_unless_the_gain_matters(self):
        call = "sweep sites.yaml --vary election-timeout=250ms,1s"
        self.assertRegex(self.nines(call), r"Recommended: election-timeout 1s\.\s.* the default")
        self.assertRegex(self.nines(call, "--set", "faults.broker-crash.rate=2000/year"), "Recommended: election-timeout 250ms")

    def test_impacts_work_in_expectations_and_in_the_gate(self):
        call, line = "run camunda-three-zones --method exact", "expect=[impact.zone-outage.seconds <= 2min, impact.zone-outage.share <= 50%]"
        self.nines(call, "--set", line)
        self.assertIn("impact.zone-outage.seconds is 4.", self.nines(call + " --set zones=1", "--set", line, codes=(4,)))
        gate = "compare camunda-three-zones camunda-eks --method exact --gate --fail-on"
        self.assertIn("impact.zone-outage.seconds", self.nines(gate, "impact.zone-outage.seconds", codes=(5,)))
        self.nines("compare camunda-three-zones camunda-eks --method exact --policy safety --fail-on", "impact.*.seconds,loss.*.data", codes=(5,))

    def test_a_broker_that_has_caught_up_is_not_sent_the_log_again(self):
        call = ("incident nats-three-zones --fault zone-outage --for 10min --format json --set cluster.client.keepAlive=20s "
                "--set machine=m6g.large --set load=200/s --set cluster.load.size=32KiB")
        done = subprocess.run([os.environ["NINES"], *call.split()], capture_output=True, text=True, check=True)
        self.assertLess(json.loads(done.stdout)["requests"]["rows"][0]["seconds"], 25)

    def test_an_incident_names_the_cause_and_what_is_not_modelled(self):
        call = "incident camunda-three-zones --load 10/s --length 4min --set cluster.client.library=camunda-java-grpc"
        played = json.loads(self.nines(call + " --fault zone-outage --for 2min --format json -o film.html"))
        self.assertEqual([one["cause"] for one in played["failures"]["rows"]], ["keep-alive"])
        self.assertIn("Clients stay connected to an unresponsive server until their keep-alive times out.", (self.folder / "film.html").read_text())
        script = "[{at: 20s, fault: zone-outage, on: us-east-1/a, for: 90s}, {at: 4min, fault: zone-outage, on: us-east-1/b, for: 90s}]"
        said = self.nines("incident camunda-three-zones --load 10/s -o twice.html --set cluster.client.library=camunda-java-grpc --set",
                          f"incidents={{it: {{length: 7min, script: {script}}}}}")
        self.assertRegex(said, r"Outage .*because clients stay connected to an\s+unresponsive server(.|\n)*Other causes +keep-alive at [04]:")
        self.assertEqual((self.folder / "twice.html").read_text().count("Clients stay connected to an unresponsive server until"), 2)
        for fault, words in {"stop, on: gateway": "job workers", "cut, on: [broker-0, broker-2]": "partition leaders forward messages and deployments",
                             "stop, on: secondaryStorage/0": "the model assumes that every index"}.items():
            said = self.nines("incident camunda-separate-programs --load 5/s", "--set",
                              f"incidents={{it: {{length: 2min, script: [{{at: 20s, fault: {fault}, for: 40s}}]}}}}")
            self.assertRegex(said, "Not modelled +" + words)

    def test_a_leader_that_refuses_calls_stops_its_partition_without_an_election(self):
        call = "incident etcd-three-zones --fault cut-clients --on leader --for 2min --load 5/s"
        played = json.loads(self.nines(call + " --format json"))
        self.assertEqual([(round(one["length"], 6), one["cause"]) for one in played["outages"]["rows"]], [(120, "leader refuses calls")])
        self.assertAlmostEqual(played["requests"]["rows"][0]["seconds"], 120, delta=5)
        self.assertRegex(self.nines(call), "Not modelled +the model assumes that the server refuses")


if __name__ == "__main__":
    unittest.main()
