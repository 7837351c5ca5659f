"""Drills and logs on the command line: forms of logs, doubtful ones, secrets, and manifests."""
import datetime
import json
import os
import pathlib
import random
import re
import shlex
import subprocess
import tempfile
import unittest

import jsonschema
import yaml

HEADER = "sent_s,latency_s,result,client"
SECRET = "https://user:hunter2@example.org/"
NATS = "incident nats-three-zones --set cluster.client.options.PingInterval=10s --fault node-loss --for 2min"


def requests(*outages, until=200, waits=False):
    """A third of twelve clients fails in each outage."""
    rows = []
    for client in range(12):
        sent = client * 0.04
        while sent < until:
            fails = client % 3 == 0 and any(start <= sent < end for start, end in outages)
            rows.append((sent, 5.0 if fails else 0.012, not fails, client))
            sent += 5.5 if fails and waits else 0.5
    return sorted(rows)


def plain(rows):
    return "\n".join([HEADER] + [f"{s:.3f},{t},{'ok' if ok else SECRET},{c}" for s, t, ok, c in rows]) + "\n"


class Observed(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def nines(self, command, code, log=None):
        if log is not None:
            (self.folder / "log.csv").write_bytes(log if isinstance(log, bytes) else log.encode())
            command += " --observed log.csv"
        done = subprocess.run([os.environ["NINES"], *shlex.split(command)], cwd=self.folder, capture_output=True, text=True)
        self.assertEqual(done.returncode, code, done.stdout[:1500] + done.stderr)
        for text in done.stdout, done.stderr, *(path.read_text() for path in self.folder.glob("out.*")):
            self.assertNotIn("hunter2", text)
        return " ".join((done.stdout or done.stderr).split())

    def test_all_forms_give_the_same_answer(self):
        rows = requests((60, 87))
        clean, midnight = plain(rows), datetime.datetime(2026, 12, 31, 23, 59)

        def table(header, row):
            return "\r\n".join([header] + [row(*one) for one in rows])

        forms = {
            "unsorted": plain(rows[::-1]), "utf-16": clean.replace(",", "\t").encode("utf-16"),
            "german": "\ufeffDrill;;;\n\n" + clean.replace(",", ";").replace(".", ","),
            "one for each client": "".join(plain([row for row in rows if row[3] == c]) for c in range(12)),
            "jmeter": table("timeStamp,elapsed,threadName,success,URL,Latency",
                            lambda s, t, ok, c: f"{1798831622000 + s * 1000:.0f},{t * 1000:.0f},Group 1-{c},{str(ok).lower()},{SECRET},0"),
            "semicolons": table("time;latency_ms;status;client",
                                lambda s, t, ok, c: f"{(midnight + datetime.timedelta(seconds=s)):%H:%M:%S.%f};{t * 1000:.3f};{0 if ok else 14};{c}"),
            "compose": "".join(f"load-1  | {line}\n" for line in clean.splitlines()),
            "dates": table("Time,Duration (ms),Error,Worker",
                           lambda s, t, ok, c: f'{midnight + datetime.timedelta(seconds=s)},"{t * 1000:,.0f}",{"" if ok else "late"},{c}')}
        expected = self.nines(f"{NATS} -o out.html -o out.json -o out.md --full", 0, clean)
        for name, log in forms.items():
            with self.subTest(name):
                self.assertEqual(self.nines(f"{NATS} -o out.html --full", 0, log), expected)
        self.nines(f"{NATS} --column sent=a --column latency=b --column result=c --duration-unit s", 0, clean.replace(HEADER, "a,b,c,d"))
        self.assertIn("--success", self.nines(NATS, 7, clean.replace(",ok,", ",stored,")))
        self.nines(f"{NATS} --success stored", 0, clean.replace(",ok,", ",stored,"))

    def test_clients_that_wait_are_judged_by_their_recovery(self):
        self.assertIn("Not judged the lost time", self.nines(NATS, 0, plain(requests((60, 87), waits=True))))
        self.assertIn("PingInterval", self.nines(NATS, 4, plain(requests((60, 140), waits=True))))

    def test_stray_errors_change_no_verdict(self):
        for seed in range(5):
            draw = random.Random(seed).random
            self.nines(NATS, 0, plain((s, t, ok and draw() > 0.001, c) for s, t, ok, c in requests((60, 87))))

    def test_doubtful_logs_are_undecided(self):
        for rows, options, reason in (
                (requests(), "", "no fault"), (requests((60, 87), until=80), "", "ends too early"),
                (requests((60, 60.01)), "", "no fault"), (requests((60, 87), (180, 200)), "", "wait again"),
                (requests((0, 87)), "", "first 10 s"), (requests((20, 30), (60, 87)), "", "--fault-at"),
                (requests((20, 30), (60, 87)), "--fault-at 60s", "before the fault"),
                (requests((60, 87)), "--fault-at 30s", "no fault at that time"),
                ([row for row in requests((60, 87)) if row[3] or row[0] < 60], "", "1 of the clients")):
            self.assertIn(reason, self.nines(f"{NATS} {options} -o out.html", 7, plain(rows)))

    def test_a_failure_beyond_the_range_differs_although_the_log_ends_early(self):
        for waits in False, True:
            for until, code in (75, 7), (90, 7), (115, 4), (170, 4), (260, 4):
                answer = self.nines(f"{NATS} -o out.html", code, plain(requests((60, 999), until=until, waits=waits)))
                self.assertIn("ends too early" if code == 7 else "Observed at least", answer)
        self.nines(f"{NATS} --fault-at 60s", 4, plain(requests((60, 87), (105, 200), waits=True)))

    def test_wrong_logs_name_the_cause(self):
        for log, cause in (("", "the file is empty"), (HEADER, "no request"), (f"1,{SECRET}\n2,x", "'sent_s'"), ('{"url": "hunter2"}', "expected CSV"),
                           (f"{HEADER}\n{SECRET},1,ok,1", "column 1"), (f"{HEADER}\n1,{SECRET},ok,1", "column 2"),
                           (f"{HEADER}\n1,1", "2 fields"), ("time,latency,result\n1,1,ok", "no unit"),
                           ("timeStamp,elapsed,success\n" + "1.79883E+12,5,true\n" * 200, "have no seconds")):
            self.assertIn(cause, self.nines(NATS, 3, log))

    def drill(self, options):
        self.nines(f"incident {options} --drill drill.md", 0)
        return (self.folder / "drill.md").read_text()

    def test_a_drill_warns_first_and_keeps_names_out_of_its_commands(self):
        text = self.drill("camunda-single-zone --fault zone-outage --set 'metadata.question=$(touch x); `y`'")
        self.assertRegex(text, r"^# .*\n\n> \*\*Warning")
        fault, *_, compare = re.findall(r"(?s)```sh\n(.*?)```", text)
        self.assertEqual(fault, re.findall(r"(?s)```sh\n(.*?)```", self.drill("etcd-three-zones --fault node-loss"))[0])
        echoed = subprocess.check_output(["sh", "-c", "echo " + compare], text=True, cwd=self.folder)
        self.assertIn("$(touch x); `y`", echoed)
        self.assertIn("This drill stops", self.drill("camunda-storage-one-node --fault zone-outage"))
        self.assertIn("clients in this region", self.drill("camunda-two-regions-storage --fault cut --on eu-west-2"))

    def test_the_pods_are_those_of_the_helm_values(self):
        for options, pods in (
                ("camunda-six-brokers --set cluster.profile=camunda-8.10 --fault zone-outage --on us-east-1/b",
                 "camunda-2-zeebe-us-east-1b-0, camunda-2-zeebe-us-east-1b-1"),
                ("camunda-two-regions-storage --fault region-outage", "camunda-zeebe-0, camunda-zeebe-1, camunda-zeebe-2"),
                ("etcd-three-zones --fault broker-crash --on broker-2", "STATEFULSET-2")):
            self.assertIn(f"NAMESPACE: [{pods}]", self.drill(options))

    def test_the_range_for_one_client_fits_its_library(self):
        one = "--fault node-loss --for 2min --clients 1 --drill drill.md"
        for scenario, keeps_one_server in (("etcd-three-zones", False), ("kafka-three-zones", False), ("nats-three-zones", True),
                                           ("etcd-three-zones --set cluster.client.via.kind=service", True)):
            answer = self.nines(f"incident {scenario} {one}", 0)
            self.assertEqual("67 % chance that none uses the victim" in answer, keeps_one_server, answer)
            self.assertRegex(answer, r"(If one does, expect a recovery after|Predicted) \S+ s \([1-9]")

    def test_a_fault_without_commands_has_no_drill(self):
        for fault in "volume-loss", "hung-disk", "cut-one-way", "cut --on leader,follower", "export-stop":
            self.assertIn("no drill for this fault", self.nines(f"incident camunda-three-zones --fault {fault} --drill x.md", 2))
        self.assertFalse((self.folder / "x.md").exists())
        self.assertIn("Break a follower", self.drill("etcd-three-zones --fault broker-crash --on follower"))

    def test_the_drill_for_kubernetes_can_run_twice_and_stops_without_its_pods(self):
        """The mock of kubectl knows one pod, and refuses to create an object that exists."""
        mock = self.folder / "kubectl"
        mock.write_text("""#!/bin/sh
case "$*" in
  *" get pod -o wide camunda-zeebe-1") ;;
  *" delete podchaos,networkchaos nines-drill --ignore-not-found") rm -f object ;;
  "create -f nines-drill.yaml") test ! -e object && touch object && echo >>created ;;
  *" wait "*) test -e object ;;
  *) exit 1 ;;
esac
""")
        mock.chmod(0o755)
        for options, code in ("broker-crash --on broker-1", 0), ("cut --on broker-1", 0), ("cut --on broker-2", 1):
            commands = re.findall(r"(?s)```sh\n(.*?)```", self.drill(f"camunda-three-zones --fault {options}"))[1]
            done = subprocess.run(["/bin/sh", "-c", commands], cwd=self.folder, env={"PATH": f"{self.folder}:/usr/bin:/bin"})
            self.assertEqual(done.returncode, code)
        self.assertEqual((self.folder / "created").read_text(), "\n\n")

    def test_manifests_are_valid_and_select_only_the_victims(self):
        schemas = pathlib.Path(os.environ.get("NINES_PEER_DATA", "none"), "chaos-mesh")
        if not schemas.is_dir():
            self.skipTest("skipped: no NINES_PEER_DATA")
        for options, action, pods in (("broker-crash --on broker-4", "container-kill", [4]), ("planned-stop", "pod-failure", [0]),
                                      ("zone-outage --on us-east-1/b", "partition", [1, 4])):
            manifest = yaml.safe_load(re.findall(r"(?s)```yaml\n(.*?)```", self.drill(f"camunda-six-brokers --fault {options}"))[0])
            definition = yaml.safe_load((schemas / f"chaos-mesh.org_{manifest['kind'].lower()}.yaml").read_text())
            schema = definition["spec"]["versions"][0]["schema"]["openAPIV3Schema"]
            schema["properties"]["spec"]["additionalProperties"] = False
            jsonschema.validate(manifest, schema)
            self.assertEqual(manifest["spec"]["selector"], {"pods": {"NAMESPACE": [f"camunda-zeebe-{pod}" for pod in pods]}})
            self.assertEqual(manifest["spec"]["action"], action)
            # The schema does not check these. The webhook needs the container, and the controller reads Go's durations.
            if action == "container-kill":
                self.assertEqual(manifest["spec"]["containerNames"], ["orchestration"])
            else:
                self.assertEqual(manifest["spec"]["duration"], "300s")

    def test_a_period_is_compared_with_the_forecast(self):
        run = "run camunda-three-zones --window 92days --replications 300"
        log = "start,duration\n2026-10-07 09:12,20min\n2026-10-07 09:22,20min\n2026-11-01 10:00,5s\n"
        answer = self.nines(run, 7, log)
        self.assertRegex(answer, r"30 min in 1 outage, compared with an expected 1\d min \(one quarter in \d+ is as bad")
        self.nines(answer.split("To update the rates, run: nines ")[1], 0)
        self.assertIn("50 min in 2 outages", self.nines(run, 7, "Date,Downtime\n2026-11-03,38m\n2026-11-03,12m\n"))
        self.assertIn("are not counted as outages", self.nines(run, 7, "start,end\n2026-11-03,2026-11-03\n"))
        self.assertIn("No outage", self.nines(run, 7, "start,duration\n"))
        many = "start,duration\n" + "".join(f"2026-10-{day} 09:00,2min\n" for day in range(10, 20))
        self.assertEqual(json.loads(self.nines(run + " --format json", 4, many))["verdict"], "differs")
        self.assertIn("lower --shortest", self.nines(run, 7, many.replace("2min", "59s")))
        for wrong in f"1,2,{SECRET}\n", f"start,duration\n2026-10-07,{SECRET}\n":
            self.nines(run, 3, wrong)
        self.assertIn("more than --window", self.nines(run.replace("92", "2"), 3, many))
        self.assertIn("several machines", self.nines(run, 3, "start,duration,host\n2026-10-07,1h,a\n2026-10-08,1h,b\n"))


if __name__ == "__main__":
    unittest.main()
