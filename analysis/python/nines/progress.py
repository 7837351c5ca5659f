"""Shows the program's progress: one line that is updated in Jupyter and on a terminal, and a new line every ten seconds elsewhere."""
import shutil
import sys
import time
from collections.abc import Callable
from typing import Any

Progress = bool | Callable[[str], None]  # True shows the line, False hides it, and a function receives it.


class ProgressLine:
    def __init__(self, command: str, progress: Progress) -> None:
        self._command, self._progress = command, progress
        self._start = self._shown = time.monotonic()
        self._ipython = _ipython_of_notebook()
        self._on_terminal = sys.stderr is not None and sys.stderr.isatty()
        self._display: Any = None
        self._width = 0

    def show(self, text: str) -> None:
        """Without a text, shows the elapsed time: not every command reports its progress."""
        now = time.monotonic()
        pause = 0.25 if callable(self._progress) or self._ipython or self._on_terminal else 10
        if self._progress is False or now - self._start < 1 or now - self._shown < pause:
            return
        self._shown = now
        line = f"nines {self._command}: {text or f'running for {now - self._start:.0f} s'}"
        if callable(self._progress):
            self._progress(line)
        elif self._display:
            self._display.update({"text/plain": line}, raw=True)
        elif self._ipython:
            self._display = self._ipython.display.display({"text/plain": line}, raw=True, display_id=True)
        elif self._on_terminal:
            self._rewrite(line[:shutil.get_terminal_size().columns - 1])
        else:
            print(line, file=sys.stderr, flush=True)

    def clear(self) -> None:
        if self._display:
            self._display.update({"text/plain": ""}, raw=True)
        if self._width:
            self._rewrite("")

    def _rewrite(self, line: str) -> None:
        print(f"\r{line.ljust(self._width)}\r", end="", file=sys.stderr, flush=True)
        self._width = len(line)


def _ipython_of_notebook() -> Any:
    """The module IPython if this process is the kernel of a notebook, otherwise None."""
    ipython = sys.modules.get("IPython")
    return ipython if ipython and hasattr(ipython.get_ipython(), "kernel") else None
