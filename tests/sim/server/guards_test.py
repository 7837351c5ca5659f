"""What `nines serve` refuses or drops, and that it answers the next request. Each test has a server of its own on the loopback interface."""
import json
import os
import pathlib
import signal
import socket
import subprocess
import tempfile
import time
import unittest

from served import NINES, Server, comes_true

SMALL = """apiVersion: nines/v1
kind: Scenario
metadata: {name: small}
topology:
  regions: [{name: here, zones: [a]}]
  nodePools: {members: {zones: here/*, nodes: 1}}
cluster: {profile: etcd-3.6, brokers: 1, replication: 1}
"""
QUICK = SMALL + "catalogs: {faults: none}\n"
# Only a simulation can follow a script.
ENDLESS = {"text": SMALL + "script: [{at: 1h, fault: stop, on: here/a, for: 1h}]\nsimulation: {years: 100, replications: 10000000}\n"}


def rest_of(connection):
    with connection, connection.makefile("rb") as file:
        return file.read().decode()


class Guarded(unittest.TestCase):
    arguments: tuple = ()

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.server = Server(*self.arguments, folder=self.folder)
        self.addCleanup(self.server.stop)

    def answers(self):
        self.assertEqual(self.server.ask("design", text=QUICK)["title"], "etcd-3.6: 1 member in one zone of here")

    def is_refused(self, status, words, method="POST", path="/api/start", body=b"{}", **headers):
        response = self.server.request(method, path, body if method == "POST" else None, headers)
        self.assertEqual(response.status, status, (path, headers))
        self.assertIn(words, json.loads(response.text)["errors"][0]["what"])
        self.answers()


class Access(Guarded):
    def test_every_request_needs_the_token(self):
        token = self.server.token
        for given in (None, "", "Bearer ", "Bearer " + token[:-1], "Bearer " + token + "0", "Bearer " + token[::-1], token):
            self.is_refused(403, "token", Authorization=given)
        for path in ("/", "/?token=", "/?token=" + token[:-1], "/?other=" + token):
            response = self.server.request("GET", path, headers={"Authorization": None})
            self.assertEqual((response.status, response.getheader("Content-Type")), (403, "text/html; charset=utf-8"))
            self.assertIn("copy the address that it printed", response.text)
            self.assertNotIn(token[:-1], response.text)
            self.assertRegex(response.getheader("Content-Security-Policy"), "^default-src 'none'; script-src 'sha256-[^ ]+'; .*frame-ancestors 'none'")
        self.is_refused(403, "token", "GET", "/api/start", Authorization=None)
        self.assertEqual(self.server.request("GET", "/?theme=dark&token=" + token, headers={"Authorization": None}).status, 200)

    def test_each_start_has_another_token_and_listens_on_loopback(self):
        with Server() as other:
            self.assertNotEqual(other.token, self.server.token)
            self.assertRegex(other.url, r"^http://127\.0\.0\.1:\d+/\?token=[0-9a-f]{48}$")
            sockets = [line.split() for line in pathlib.Path("/proc/net/tcp").read_text().splitlines()]
            port = f":{other.address[1]:04X}"
            self.assertEqual([one[1] for one in sockets if one[3] == "0A" and one[1].endswith(port)], ["0100007F" + port])

    def test_a_foreign_host_is_refused(self):
        port = self.server.address[1]
        for host in (None, "", f"nines.example:{port}", f"localhost.example:{port}", f"127.0.0.1.example:{port}", f"192.0.2.1:{port}", "localhost:x", "[::1"):
            self.is_refused(403, "host", Host=host)
        self.is_refused(403, "host", "GET", "/?token=" + self.server.token, Host="nines.example")
        for host in (f"localhost:{port}", "localhost:8080", "[::1]:8080"):  # A tunnel may change the port.
            self.assertEqual(self.server.request("POST", "/api/start", b"{}", {"Host": host, "Origin": "http://" + host}).status, 200)

    def test_a_foreign_origin_is_refused(self):
        for origin in ("http://nines.example", "null", "", "http://127.0.0.1:1", "https://" + self.server.host):
            self.is_refused(403, "other sites", Origin=origin)

    def test_the_page_has_a_strict_policy(self):
        response = self.server.request("GET", "/?token=" + self.server.token)
        policy = response.getheader("Content-Security-Policy")
        for part in ("default-src 'none'", "connect-src 'self'", "frame-ancestors 'none'", "script-src 'sha256-"):
            self.assertIn(part, policy)
        self.assertNotIn("unsafe", policy)
        self.assertEqual([response.getheader(name) for name in ("Referrer-Policy", "X-Content-Type-Options")], ["no-referrer", "nosniff"])

    def test_other_paths_are_not_served(self):
        (self.folder / "mine.yaml").write_text(SMALL)
        for path in ("/mine.yaml", "/../mine.yaml", "/api/design"):
            self.is_refused(404, "no such", "GET", f"{path}?token={self.server.token}")
        self.is_refused(404, "no such", path="/api/run")
        self.assertIn("no scenario of that name", self.server.refusal("design", library="mine.yaml")[0]["what"])

    def test_malformed_requests_are_refused(self):
        for name, body in (("start", b"{"), ("design", b"[]"), ("design", b'{"text": 3}'), ("design", b'{"text": "\xff"}'), ("film", b"{}"),
                           ("design", b"[" * 500_000)):
            self.is_refused(400, "JSON", path="/api/" + name, body=body)
        for points in ([], ["[1]"], [""] * 201):
            self.assertTrue(self.server.refusal("compare", points=points, shown=0, pinned=0))
        connection = self.server.connect()
        connection.sendall(b"hello\r\n\r\n")
        self.assertIn("400 Bad Request", rest_of(connection))
        self.answers()


class Files(Guarded):
    def test_a_path_in_a_scenario_is_refused_at_its_line(self):
        (self.folder / "values.yaml").write_text("orchestration: {clusterSize: '3'}\n")
        (self.folder / "log.csv").write_text("start,end,element\n0,10,members-0\n")
        subprocess.run([NINES, "init", "faults/public-cloud", "-o", "faults.yaml", "--quiet"], cwd=self.folder, check=True, stdout=subprocess.DEVNULL)
        for folder in ("", f"{self.folder}/", "missing/"):
            for line in ("from: %svalues.yaml", "catalogs: {faults: %sfaults.yaml}", "catalogs: {files: [%sfaults.yaml]}",
                         "faults: {trace: {file: %slog.csv}}", "incidents: {one: {script: [{at: 1s, fault: stop, on: leader}], load: {trace: %slog.csv}}}"):
                for name in ("design", "helm", "page", "film"):
                    errors = self.server.refusal(name, text=SMALL + line % folder + "\n", fault="here", seconds=10)
                    self.assertEqual([(error["line"], "cannot open files" in error["what"]) for error in errors], [(8, True)], (line, errors))
        self.answers()
        self.assertEqual(sorted(os.listdir(self.folder)), ["faults.yaml", "log.csv", "values.yaml"])

    def test_only_the_fields_can_be_set(self):
        for field in ("from", "catalogs.faults", "faults.trace.file"):
            self.assertIn("no such field", self.server.refusal("design", text=SMALL, changes=[{"field": field, "value": "x.yaml"}])[0]["what"])
        errors = self.server.refusal("design", text=SMALL, changes=[{"field": "backups", "value": "1h}\nfrom: x.yaml"}])
        self.assertIn("expected a duration", errors[0]["what"])

    def test_pasted_files_are_not_followed_to_other_files(self):
        (self.folder / "values.yaml").write_text("orchestration: {clusterSize: '7'}\n")
        helmfile = "releases:\n  - {name: camunda, chart: camunda/camunda-platform, version: 14.0.0, values: [values.yaml]}\n"
        (self.folder / "helmfile.yaml").write_text(helmfile)
        self.assertIn("brokers: 7", subprocess.run([NINES, "import", "helmfile.yaml"], cwd=self.folder, capture_output=True, text=True).stdout)
        answer = json.dumps(self.server.lines("design", text=helmfile)[1][-1])
        self.assertIn("values.yaml", answer)
        self.assertNotIn("brokers: 7", answer)

    def test_a_worker_can_open_nothing(self):
        with self.server.begin("design", **ENDLESS):
            self.assertTrue(comes_true(self.server.workers))
            worker = pathlib.Path(f"/proc/{self.server.workers()[0]}")
            self.assertTrue(comes_true(lambda: "Max data size             unlimited" not in (worker / "limits").read_text()))
            self.assertRegex((worker / "limits").read_text(), r"Max open files +0 +0")
            self.assertEqual(sorted(os.listdir(worker / "fd")), ["1", "2"])


class Sizes(Guarded):
    def test_an_oversized_body_is_refused(self):
        self.is_refused(413, "larger than 1 MiB", body=b" " * (1 << 20) + b"{}")
        self.assertEqual(self.server.request("POST", "/api/start", b" " * ((1 << 20) - 2) + b"{}").status, 200)
        announced = self.server.connect()
        announced.sendall(self.server.head("start", 1 << 40))
        self.assertIn("413", rest_of(announced))
        chunked = self.server.connect()
        chunked.sendall(self.server.head("start", 0).replace(b"Content-Length: 0", b"Transfer-Encoding: chunked"))
        chunked.sendall((b"10000\r\n" + b" " * 65536 + b"\r\n") * 20)
        self.assertIn("413", rest_of(chunked))
        self.answers()

    def test_an_oversized_header_is_refused(self):
        self.is_refused(400, "too large", Cookie="x" * 10_000)

    def test_clients_that_stall_are_dropped(self):
        before = self.server.descriptors()
        deaf = self.server.begin("design", text=("#" * 9000 + "\n") * 100 + QUICK)  # It never reads its large response.
        silent, in_head, in_body, dripping = all_of_them = [self.server.connect() for _ in range(4)]
        in_head.sendall(b"GET / HTTP/1.1\r\nHo")
        in_body.sendall(self.server.head("start", 100) + b"{")
        dripping.sendall(self.server.head("start", 100))
        start = time.monotonic()
        self.answers()
        with self.assertRaises(OSError):
            for _ in range(80):
                dripping.sendall(b" ")
                time.sleep(0.25)
        self.assertGreater(time.monotonic() - start, 9)
        self.assertEqual([one.recv(1) for one in (silent, in_head, in_body)], [b""] * 3)
        self.assertTrue(comes_true(lambda: self.server.descriptors() <= before and not self.server.workers()))
        for one in (deaf, *all_of_them):
            one.close()
        self.answers()

    def test_idle_connections_do_not_lock_others_out(self):
        before = self.server.descriptors()
        idle = [self.server.connect() for _ in range(200)]
        self.answers()
        self.assertLessEqual(self.server.descriptors(), before + 64 + 2)  # A worker has a pipe.
        for one in idle:
            one.close()


class Work(Guarded):
    def test_two_requests_work_and_a_closed_connection_ends_its_work(self):
        first, second, third = [self.server.begin("design", **ENDLESS) for _ in range(3)]
        self.assertTrue(comes_true(lambda: len(self.server.workers()) == 2))
        self.assertEqual(self.server.request("GET", "/?token=" + self.server.token).status, 200)
        working = set(self.server.workers())
        self.assertEqual(len(working), 2)
        first.close()
        self.assertTrue(comes_true(lambda: len(set(self.server.workers()) - working) == 1))
        second.close()
        third.close()
        self.assertTrue(comes_true(lambda: not self.server.workers()))
        self.answers()

    def test_long_work_shows_its_progress(self):
        with self.server.begin("design", **ENDLESS) as connection, connection.makefile("rb") as file:
            lines = (json.loads(line) for line in file if line.startswith(b"{"))
            first, second = next(lines), next(lines)
        self.assertEqual(first["progress"], "Simulating")
        self.assertTrue(0 <= first["share"] < second["share"] < 1, (first, second))

    def test_the_end_of_a_worker_is_reported(self):
        connection = self.server.begin("design", **ENDLESS)
        self.assertTrue(comes_true(self.server.workers))
        os.kill(self.server.workers()[0], signal.SIGKILL)
        self.assertIn("ended unexpectedly", rest_of(connection).splitlines()[-1])
        self.answers()

    def test_work_ends_at_its_time_limit(self):
        with Server("--max-time", "1s") as server:
            self.assertIn("stopped after 1 s", server.lines("design", **ENDLESS)[1][-1]["errors"][0]["what"])
            self.assertEqual(server.workers(), [])
            self.assertEqual(server.request("GET", "/?token=" + server.token).status, 200)

    def test_workers_end_with_the_server(self):
        for sign, code in ((signal.SIGINT, 0), (signal.SIGTERM, 0), (signal.SIGKILL, -signal.SIGKILL)):
            server = Server()
            self.addCleanup(server.stop)
            with server.begin("design", **ENDLESS):
                self.assertTrue(comes_true(server.workers))
                state = pathlib.Path(f"/proc/{server.workers()[0]}/cmdline")  # It is empty for a process that has ended.
                self.assertEqual(server.stop(sign), code)
                self.assertTrue(comes_true(lambda: not state.exists() or not state.read_bytes()))


class Listening(Guarded):
    arguments = ("--listen", "127.0.0.2")

    def test_it_listens_on_the_given_address(self):
        self.assertEqual(self.server.address[0], "127.0.0.2")
        self.answers()
        self.is_refused(403, "host", Host="127.0.0.3")

    def test_mistakes_end_it_with_a_message(self):
        with socket.create_server(("127.0.0.1", 0)) as taken:
            for options, code, words in ((["--port", str(taken.getsockname()[1])], 8, "cannot listen on 127.0.0.1:"), (["--port", "70000"], 2, "--port needs"),
                                         (["--listen", "nines.example"], 2, "an IP address"), (["missing.yaml"], 8, "missing.yaml")):
                done = subprocess.run([NINES, "serve", *options], cwd=self.folder, capture_output=True, text=True, timeout=60)
                self.assertEqual((done.returncode, done.stdout), (code, ""))
                self.assertIn(words, done.stderr)


if __name__ == "__main__":
    unittest.main()
