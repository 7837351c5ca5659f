"""`nines run` on a terminal: the progress line has the headline before the run ends, and standard output gets the answer, at once and at the end."""
import fcntl
import os
import pty
import re
import signal
import struct
import subprocess
import tempfile
import termios

NINES = os.environ["NINES"]
COLUMNS = 70
SCENARIO = """
apiVersion: nines/v1
kind: Scenario
metadata: {name: small}
catalogs: {faults: none}
topology:
  regions: [{name: r, zones: [a, b, c]}]
  nodePools: {pool: {zones: r/*, nodes: 3, type: m6i.large, disk: {type: gp3, size: 10Gi}}}
cluster: {profile: zeebe-8.9, nodePool: pool, brokers: 3, partitions: 3, replication: 3, load: none}
faults:
  node-loss: {scope: node, effect: stop, rate: 3/year, duration: {exponential: {mean: 1h}}}
simulation: {years: 1, replications: 30}
"""
ENDLESS = ["--replications", "10000000"]
EXPECTED = "expect=[uptime.all >= 50%]"
FORMATS = ["table", "json", "jsonl", "csv", "markdown", "junit", "github"]


class Terminal:
    """A run with standard error on a terminal and standard output in a file."""

    def __init__(self, *options, **environment):
        self.screen, terminal = pty.openpty()
        fcntl.ioctl(terminal, termios.TIOCSWINSZ, struct.pack("HHHH", 24, COLUMNS, 0, 0))
        self.out = tempfile.TemporaryFile()
        self.process = subprocess.Popen([NINES, "run", "small.yaml", *options], stdin=subprocess.DEVNULL, stdout=self.out, stderr=terminal,
                                        env={**os.environ, "TERM": "xterm", **environment})
        os.close(terminal)
        self.shown = ""

    def read(self):
        """Whether there was more to read."""
        try:
            data = os.read(self.screen, 65536)
        except OSError:  # The program has closed the terminal.
            return False
        self.shown += data.decode(errors="replace")
        return data != b""

    def wait_for(self, pattern):
        while not re.search(pattern, self.shown):
            assert self.read(), f"{pattern} was not shown: {self.shown!r}"

    def finish(self):
        """The exit code and standard output."""
        while self.read():
            pass
        os.close(self.screen)
        code = self.process.wait()
        self.out.seek(0)
        return code, self.out.read()


def test_headline_comes_before_the_answer():
    for form in ("table", "json"):
        run = Terminal(*ENDLESS, "--format", form, "--set", EXPECTED, NO_COLOR="1")
        run.wait_for(r"99\.\d+ % available")
        assert os.fstat(run.out.fileno()).st_size == 0, f"{form}: standard output got something before the end"
        run.process.send_signal(signal.SIGINT)
        code, out = run.finish()
        assert code == 6 and out, (form, code, out)
        assert "\033" not in run.shown and "\n" not in run.shown, run.shown
        lines = run.shown.split("\r")
        assert max(map(len, lines)) < COLUMNS, lines
        assert lines[-1] == "" and lines[-2].strip() == "", f"not wiped: {lines[-3:]}"


def test_quiet_shows_nothing():
    run = Terminal(*ENDLESS, "--max-time", "500ms", "--quiet")
    code, out = run.finish()
    assert code == 0 and out, code
    assert run.shown == "", run.shown


def timeless(out):
    return re.sub(rb"cluster-years in [\d.,]+ (ms|s|min)", b"", out)


def test_output_does_not_depend_on_the_terminal():
    for form in FORMATS:
        options = ["--format", form, "--set", EXPECTED]
        code, out = Terminal(*options).finish()
        assert code == 0, (form, code)
        plain = subprocess.run([NINES, "run", "small.yaml", *options], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, check=True).stdout
        assert timeless(out) == timeless(plain), f"{form}: {out}\ninstead of\n{plain}"


def test_errors_leave_the_output_empty():
    code, out = Terminal("--set", "cluster.replication=none").finish()
    assert code == 3 and out == b"", (code, out)


def main():
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        with open("small.yaml", "w") as file:
            file.write(SCENARIO)
        test_headline_comes_before_the_answer()
        test_quiet_shows_nothing()
        test_output_does_not_depend_on_the_terminal()
        test_errors_leave_the_output_empty()
        os.chdir("/")


main()
