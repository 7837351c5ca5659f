"""Options for tests whose subject is a figure or a message, and which use designs or changes that would fail the build."""

JUDGING = {"run", "explain", "validate", "sweep", "merge", "compare", "advise"}


def report_only(words):
    """The words of a call, with --no-enforce if the command has a verdict and the call does not ask for --enforce."""
    words = list(words)
    return [*words, "--no-enforce"] if words and words[0] in JUDGING and "--enforce" not in words else words
