"""Starts `nines serve` on a free port of the loopback interface, and talks to it."""
import http.client
import json
import os
import pathlib
import signal
import socket
import subprocess
import time
import urllib.parse

NINES = os.environ.get("NINES", "nines")


class Server:
    def __init__(self, *arguments, folder=None, program=(NINES,)):
        self.process = subprocess.Popen([*program, "serve", "--port", "0", "--quiet", *arguments], cwd=folder, stdout=subprocess.PIPE, text=True)
        self.url = self.process.stdout.readline().strip()
        parts = urllib.parse.urlsplit(self.url)
        assert parts.scheme == "http", f"nines serve printed '{self.url}'"
        self.address, self.host, self.token = (parts.hostname, parts.port), parts.netloc, urllib.parse.parse_qs(parts.query)["token"][0]

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.stop()

    def stop(self, sign=signal.SIGINT):
        self.process.send_signal(sign)
        self.process.stdout.close()
        return self.process.wait(30)

    def request(self, method, path, body=None, headers=None):
        """Returns the response with its `text`. A header that is None is left out."""
        connection = http.client.HTTPConnection(*self.address, timeout=300)
        usual = {"Host": self.host, "Authorization": "Bearer " + self.token, "Content-Length": str(len(body or b""))}
        connection.putrequest(method, path, skip_host=True)
        for name, value in {**usual, **(headers or {})}.items():
            if value is not None:
                connection.putheader(name, value)
        connection.endheaders(body)
        response = connection.getresponse()
        response.text = response.read().decode()
        connection.close()
        return response

    def lines(self, name, **asked):
        response = self.request("POST", "/api/" + name, json.dumps(asked).encode())
        return response.status, [json.loads(line) for line in response.text.split("\n") if line]

    def ask(self, name, **asked):
        status, lines = self.lines(name, **asked)
        assert status == 200 and "answer" in lines[-1], (status, lines[-1])
        return lines[-1]["answer"]

    def refusal(self, name, **asked):
        status, lines = self.lines(name, **asked)
        assert status == 422, (status, str(lines[-1])[:300])
        return lines[-1]["errors"]

    def connect(self):
        return socket.create_connection(self.address, timeout=60)

    def begin(self, name, **asked):
        """Sends a request, and returns its open connection."""
        body, connection = json.dumps(asked).encode(), self.connect()
        connection.sendall(self.head(name, len(body)) + body)
        return connection

    def head(self, name, length):
        return f"POST /api/{name} HTTP/1.1\r\nHost: {self.host}\r\nAuthorization: Bearer {self.token}\r\nContent-Length: {length}\r\n\r\n".encode()

    def workers(self):
        found = []
        for path in pathlib.Path("/proc").glob("[0-9]*/stat"):
            try:
                if int(path.read_text().rpartition(")")[2].split()[1]) == self.process.pid:
                    found.append(int(path.parent.name))
            except OSError:  # The process has ended.
                pass
        return found

    def memory_mib(self, key):
        lines = pathlib.Path(f"/proc/{self.process.pid}/status").read_text().splitlines()
        return next(int(line.split()[1]) for line in lines if line.startswith(key + ":")) / 1024

    def descriptors(self):
        return len(os.listdir(f"/proc/{self.process.pid}/fd"))


def comes_true(condition, seconds=20):
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > end:
            return False
        time.sleep(0.02)
    return True
