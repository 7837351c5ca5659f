"""Client libraries, what lies between them and the servers, and the settings that commands propose."""
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

YEAR_S = 365.25 * 86400
SCENARIO = """apiVersion: nines/v1
kind: Scenario
metadata: {name: clients}
catalogs: {faults: none}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools: {nodes: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 500Gi}}}
cluster: {profile: %s, brokers: 3, replication: 3, state: 1MiB, load: {rate: 10/s}, client: {%s}}
faults:
  it: {scope: node, effect: %s, rate: 20/year, duration: 10min}
"""
PROXY = "via: {kind: proxy, removesAfter: 90s, closesConnections: true}"


class ClientLibraries(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def write(self, profile, client="", effect="stop"):
        (self.folder / "c.yaml").write_text(SCENARIO % (profile, client, effect))

    def call(self, words, *settings, codes=(0,)):
        arguments = [os.environ["NINES"], *words.split(), *(f"--set={setting}" for setting in settings)]
        done = subprocess.run(arguments, cwd=self.folder, capture_output=True, text=True)
        self.assertIn(done.returncode, codes, done.stdout + done.stderr)
        return done

    def text(self, words, *settings, codes=(0,)):
        done = self.call(words, *settings, codes=codes)
        return " ".join((done.stdout + done.stderr).split())

    def json(self, words, *settings):
        return json.loads(self.call(words + " --format json", *settings).stdout)

    def figures(self, *settings, options="--method exact"):
        metrics = self.json("run c.yaml " + options, *settings)["metrics"]
        return {name: metric["value"] for name, metric in metrics.items()}

    def test_years_solver_table_and_incident_follow_the_clients(self):
        # The mean stay of a client of the lost server, and the longest, from the libraries' timers.
        for profile, client, effect, mean_s, longest_s in (
                ("etcd-3.6", "library: etcd-go", "stop", 600, 600),
                ("etcd-3.6", "library: etcd-go, " + PROXY, "stop", 90, 90),
                ("etcd-3.6", "library: etcd-go, " + PROXY, "pause", 593, 593),
                ("nats-2.14", "options: {PingInterval: 1min}", "stop", 150, 180),
                ("rabbitmq-4", "", "stop", 140 + 60 / 3, 200)):
            with self.subTest(profile=profile, client=client, effect=effect):
                self.write(profile, client, effect)
                solved, years = self.figures(), self.figures(options="--replications 40")
                played = self.json("incident c.yaml --fault it --on leader --for 10min")["requests"]["rows"][0]
                for failed_s in ((1 - solved["requests.succeeded"]) * YEAR_S / 60,
                                 (1 - years["requests.succeeded"]) * YEAR_S / 60,
                                 solved["impact.it.share"] * solved["impact.it.seconds"],
                                 played["share"] * played["seconds"]):
                    self.assertAlmostEqual(failed_s / (mean_s / 3), 1, delta=0.15)
                for seconds in (solved["impact.it.seconds"], played["seconds"]):
                    self.assertAlmostEqual(seconds / longest_s, 1, delta=0.05)
                self.assertEqual(played["cause"], "keep-alive")

    def test_retries_delay_the_requests_of_any_product(self):
        self.call("init clients/etcd-go-kubernetes -o own.yaml")
        with (self.folder / "own.yaml").open("a") as file:
            file.write("retries: {value: true, source: assumption}\n")
        self.write("etcd-3.6", "timeout: 60s")
        own = "catalogs.files=[own.yaml]"
        failed = 1 - self.figures()["requests.succeeded"]
        for options in ("--method exact", "--replications 40"):
            self.assertAlmostEqual(self.figures(own, options=options)["requests.delayed"] / failed, 1, delta=0.15)
        self.assertIn("none; wait 10 s", self.text("run c.yaml --method exact", own))
        for words in ("run c.yaml --replications 5", "explain c.yaml", "incident c.yaml --fault it --on leader"):
            self.assertNotRegex(self.text(words + " --full", own), "ISR|in-sync|Kafka")

    def test_faults_that_fail_no_request_are_not_blamed(self):
        self.write("kafka-4")
        blackout = "faults.blackout={scope: region, effect: stop, rate: 1/year, duration: 5min}"
        answer = self.json("explain c.yaml", "faults.it.duration=60s", blackout, "simulation.replications=100")
        shares = {row["mode"]: row["share"] for row in answer["request_causes"]["rows"]}
        self.assertGreater(shares["blackout"], 0.99)

    def test_the_answer_names_the_library_and_what_is_assumed(self):
        self.write("camunda-8.9")
        said = self.text("run c.yaml --method exact")
        self.assertIn("Clients the model assumes that clients use the Java client (REST) and connect through a Kubernetes Service", said)
        self.assertRegex(said, r"After the loss of a node, \d+ % of job workers stall for 2\.\d min")
        self.write("nats-2.14", "library: nats-go")
        self.assertIn("Clients your clients use nats.go. The model assumes that they give up reconnecting after 2.1 min. "
                      "It also assumes that PingInterval is 2 min", self.text("run c.yaml --method exact"))

    def test_a_keep_alive_is_obeyed_and_warned_of_if_the_library_cannot_reach_it(self):
        for profile, warns in (("camunda-8.9", True), ("nats-2.14", False)):
            self.write(profile, "keepAlive: 20s")
            self.assertEqual(self.figures()["loss.node.seconds"], 20)
            self.assertEqual("cannot be configured to leave" in self.text("validate c.yaml"), warns)

    def test_each_proposed_setting_is_accepted_and_gives_its_stated_time(self):
        for profile, client in (("etcd-3.6", "library: etcd-go"), ("nats-2.14", ""), ("rabbitmq-4", ""), ("camunda-8.9", "")):
            self.write(profile, client)
            for row in self.json("explain c.yaml")["client_settings"]["rows"]:
                with self.subTest(row=row):
                    setting = "cluster.client={library: %(library)s, options: %(options)s}" % row
                    self.assertNotIn("warning", self.text("validate c.yaml", setting))
                    figures = self.figures(setting)
                    self.assertAlmostEqual(max(figures["loss.node.seconds"], figures.get("loss.node.worker_wait", 0)), row["after"])
                    self.assertLess(row["after"], row["before"])
        self.write("consul-1")
        self.assertIn("No known setting shortens this", self.text("explain c.yaml"))

    def test_mistakes_are_named_with_what_would_be_right(self):
        for profile, client, code, words in (
                ("nats-2.14", "library: nats.go", 3, "nats-go"),
                ("nats-2.14", "options: {pingInterval: 5s}", 3, "It has PingInterval"),
                ("consul-1", "options: {ping: 5s}", 3, "set client.library"),
                ("nats-2.14", "library: etcd-go", 0, "a client of etcd, not of NATS"),
                ("etcd-3.6", "library: etcd-go, options: {DialKeepAliveTime: 2s}", 0, "uses 10s"),
                ("camunda-8.9", "library: camunda-java-grpc, options: {keepAlive: 20s}", 0, "uses 40s in place of this keepAlive")):
            with self.subTest(client=client):
                self.write(profile, client)
                self.assertRegex(self.text("validate c.yaml", codes=(code,)), r"c\.yaml:8:\d+: .*" + words)

    def test_advice_names_real_settings_and_the_address_for_several_regions(self):
        call = "advise --profile camunda-8.10 --region frankfurt --load 10/s --machine m7i.large "
        said = self.text(call + "--rto 60s --write a.yaml --helm v.yaml")
        self.assertRegex(said, "global load balancer .* Use a proxy that removes a dead or frozen server within 11 s")
        self.assertIn("DNS failover", " ".join((self.folder / "v.yaml").read_text().replace("#", "").split()))
        self.call("run a.yaml --method exact")
        for setting in ("cluster.client.via.failsOverAfter=2min", "cluster.client={via: {failsOverAfter: 30s}}"):
            self.call("run a.yaml --method exact", setting, codes=(4,))
        self.assertIn("No known setting makes clients recover fast enough", self.text(call + "--rto 30s", codes=(4,)))

    def test_clients_wait_for_their_address_after_the_loss_of_a_region(self):
        for settings in ((), ("cluster.client.via.kind=proxy",)):
            metrics = self.json("run camunda-three-regions --replications 1", *settings)["metrics"]
            self.assertAlmostEqual(metrics["loss.region.seconds"]["value"], 150, delta=2)

    def test_producers_wait_for_requests_that_a_rebooted_machine_has_lost(self):
        self.write("kafka-4", "keepAlive: 60s")
        self.assertAlmostEqual(self.figures("faults.it.duration=20s", options="--replications 1")["loss.node.seconds"], 60)

    def test_an_option_with_dots_can_be_set(self):
        self.write("kafka-4", "library: librdkafka")
        figures = self.figures("cluster.client.options.socket.timeout.ms=25s", options="--replications 1")
        self.assertAlmostEqual(figures["loss.node.seconds"], 25)

    def test_the_gate_names_a_longer_wait_of_job_workers(self):
        self.write("camunda-8.9")
        (self.folder / "c.yaml").rename(self.folder / "base.yaml")
        self.write("camunda-8.9", "via: {removesAfter: 10min}")
        gate = "compare base.yaml c.yaml --method exact --policy safety --enforce"
        self.assertIn("for a dead server", self.text(gate, codes=(7,)))
        self.call(gate + " --confirm change:client-waits")

    def test_a_product_without_a_usual_library_is_advised_one(self):
        said = self.text("advise --profile redpanda-24 --region frankfurt --load 10/s --rto 25s --machine m7i.large")
        self.assertIn("set request.timeout.ms to 15 s", said)

    def test_a_cut_link_without_pre_votes_is_a_lower_bound(self):
        self.assertRegex(self.text("run nats-three-zones --method exact"), r"network link [^(]* for over \d")

    def test_clients_that_can_dial_a_dead_server_many_times_wait_for_a_lower_bound(self):
        for removed_s, is_bound in (1, False), (10, False), (20, False), (300, True):
            self.write("nats-2.14", "options: {PingInterval: 5s}, via: {kind: service, removesAfter: %ds}" % removed_s)
            wait = self.json("run c.yaml --method exact")["metrics"]["loss.node.seconds"]
            self.assertGreater(wait["high"], removed_s)
            self.assertEqual(wait["value"] is None, is_bound)
            self.assertEqual(" for over " in self.text("run c.yaml --method exact"), is_bound)
        self.assertIn("Dead server clients wait over 31 s", self.text("explain c.yaml"))


if __name__ == "__main__":
    unittest.main()
