"""Remembers which inputs have passed a check. A failure is never remembered."""
import hashlib

from .tools import CACHE


class Pass:
    """`inputs` are all texts on which the result of the check depends."""

    def __init__(self, *inputs: str) -> None:
        self.mark = CACHE / "passed" / hashlib.sha256("\0".join(inputs).encode()).hexdigest()

    def is_known(self) -> bool:
        return self.mark.exists()

    def remember(self) -> None:
        self.mark.parent.mkdir(parents=True, exist_ok=True)
        self.mark.touch()
