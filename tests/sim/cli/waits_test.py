"""Long work of any command shows progress on a terminal, and a command that is stopped prints what it has."""
import contextlib
import os
import pty
import re
import signal
import subprocess
import tempfile
import unittest
from collections.abc import Iterator

NINES = os.environ["NINES"]
INTERRUPTED = 6
# The board has figures for the first design, and none for the second.
ONE_ROW_OF_TWO = r"> election-timeout 1s +516 +\d+ +\d+ years .*\na +election-timeout \w+( +-){7}\s+a: no figures"


class Terminal:
    """A command with both outputs on a terminal."""

    def __init__(self, command: str) -> None:
        self.screen, terminal = pty.openpty()
        self.process = subprocess.Popen([NINES, *command.split(), "-j1"], stdin=subprocess.DEVNULL, stdout=terminal,
                                        stderr=terminal, env={**os.environ, "TERM": "xterm", "NO_COLOR": "1"})
        os.close(terminal)
        self.shown = ""

    def read(self) -> bool:
        """Whether there was more to read."""
        try:
            data = os.read(self.screen, 65536)
        except OSError:  # The program has closed the terminal.
            return False
        self.shown += data.decode(errors="replace")
        return data != b""

    def interrupt_after(self, pattern: str) -> int:
        while not re.search(pattern, self.shown):
            assert self.read(), f"{pattern} was not shown: {self.shown!r}"
        self.process.send_signal(signal.SIGINT)
        while self.read():
            pass
        return self.process.wait()


@contextlib.contextmanager
def started(command: str) -> Iterator[Terminal]:
    terminal = Terminal(command)
    try:
        yield terminal
    finally:
        terminal.process.kill()
        terminal.process.wait()
        os.close(terminal.screen)


class Waits(unittest.TestCase):
    def test_work_without_its_own_progress_names_its_step_and_wipes_the_line(self) -> None:
        with started("explain camunda-bare-metal --set simulation.replications=1000000") as terminal:
            self.assertEqual(terminal.interrupt_after(r"\r  [a-z ]+, \d+ of 1000000, [\d.]+ s elapsed *\r"), INTERRUPTED)
        self.assertRegex(terminal.shown, r"\r +\r[^\r]+\r\n")
        self.assertNotRegex(terminal.shown, r" elapsed *\r[^\r\n]", "text was written over the progress line")

    def test_a_stopped_sweep_prints_the_rows_that_it_has(self) -> None:
        with started("sweep etcd-three-zones --vary election-timeout=1s,5min") as terminal:
            self.assertEqual(terminal.interrupt_after("1 of 2 designs"), INTERRUPTED)
        self.assertRegex(terminal.shown, ONE_ROW_OF_TWO)
        self.assertIn("some designs have no figures", terminal.shown)

    def test_a_stopped_advice_says_so_and_writes_no_file(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            with started(f"advise --region eu-central-1 --load 2000/s --uptime 99.95% --write {folder}/a.yaml") as terminal:
                self.assertEqual(terminal.interrupt_after(r"\r  [a-z\d :,-]+, [\d.]+ s elapsed *\r"), INTERRUPTED)
            self.assertRegex(terminal.shown, "interrupted before the advice was complete|No file was written")
            self.assertEqual(os.listdir(folder), [])

    def test_a_timeout_that_outlasts_the_sampled_faults_gets_a_reason(self) -> None:
        words = "sweep etcd-three-zones --vary election-timeout=1s,1h".split()
        answer = subprocess.run([NINES, *words], capture_output=True, text=True).stdout
        self.assertRegex(answer, ONE_ROW_OF_TWO)
        self.assertIn("election timeout above 5 min", " ".join(answer.split()))


if __name__ == "__main__":
    unittest.main()
