"""Generates .properties files for a Kafka broker, and records how Java and Kafka parse them. See README.md."""
import argparse
import json
import pathlib
import random
import subprocess
import tempfile
from collections.abc import Sequence
from typing import Any

HERE = pathlib.Path(__file__).parent
FILES, SEED = 500, 1
# A careless file contains one entry that Java or Kafka will probably refuse.
CARELESS_SHARE = 0.36

LISTS = {
    "process.roles": ["broker", "controller"],
    "log.cleanup.policy": ["compact", "delete"],
    "controller.quorum.voters": ["1@a:9093", "2@b:9093", "3@c:9093"],
    "log.dirs": ["/data/1", "/data/#2", "/my logs", "C:\\kafka\\temp", "D:\\", "/donn\u00e9es"],
}
NUMBERS = {
    "num.partitions": [1, 3, 12, 100, 2**31 - 1],
    "default.replication.factor": [1, 2, 3],
    "min.insync.replicas": [1, 2, 3],
    "node.id": [0, 1, 1001, -1, -2**31],
    "log.retention.hours": [-1, 24, 168],
    "replica.lag.time.max.ms": [10000, 30000],
    "log.retention.ms": [-1, 604800000, 2**31, 2**63 - 1],
    "log.retention.bytes": [-1, 2**30, 2**40, -2**63],
}
BOOLEAN = "unclean.leader.election.enable"
RACK = "broker.rack"
OTHER_KEYS = ["listeners", "sasl.jaas.config", "my key", "a=b", "a:b", "#tag", "dir\\", "", "Node.Id", "cl\u00e9"]
TEXTS = ["eu-west-1a", "rack 1", "a # b", "a#b", "!a", "a=b:c", "=a", ":a", "a,b", '"a"', "'a'", "", "a\tb", "a\nb",
         "a\rb", "a\fb", "a\\", "a\\\\", "\\u0041", "Z\u00fcrich", "\u6771\u4eac", "\u00a0a\u2003", "\x01a\x1f"]
BAD_NUMBERS = ["", "3 # three", "3#", '"3"', "'3'", "3.0", "1e3", "0x10", "1_000", "1,000", "1 000", "3L", "7d", "3;",
               "+", "-", "+-1", "- 1", "=3", "3\u00a0", "${N}", str(2**31), str(-2**31 - 1), str(2**63),
               str(-2**63 - 1)]
BAD_BOOLEANS = ["", "yes", "no", "1", "0", "on", '"true"', "'false'", "false # safe", "tru e", "true;"]
MALFORMED_ESCAPES = ["\\u", "\\u12", "\\u00g1", "\\u 041", "\\uu0041", "\\u+041", "C:\\users"]
COMMENTS = ["# Broker", "! Broker", "#", "!", "#node.id=7", "!num.partitions=9", "# see \\", "! see \\", "#\\",
            "# C:\\\\", "# C:\\users"]
SEPARATORS = ["="] * 8 + [" = ", " =", "= ", ":", ": ", " : ", " ", "   ", "\t", "\f", "\t=\t", " \f:\f "]
DOUBLED_SEPARATORS = ["==", "=:", ":=", " = = ", "::"]
BLANKS = [" ", " ", "  ", "    ", "\t", "\f", " \t\f"]
NAMED_ESCAPES = {"\t": "\\t", "\n": "\\n", "\r": "\\r", "\f": "\\f", "\\": "\\\\"}


class Generator:
    """Draws the text of files. Lines end in LF until `file` chooses their endings."""

    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)

    def chance(self, share: float) -> bool:
        return self.random.random() < share

    def sometimes(self, share: float, texts: Sequence[str]) -> str:
        return self.random.choice(texts) if self.chance(share) else ""

    def list_value(self, pool: Sequence[str]) -> str:
        items = self.random.sample(pool, self.random.choice([0, 1, 1, 2, 2, 2, 2, 2, 2, min(3, len(pool))]))
        if self.chance(0.2):
            items.insert(self.random.randint(0, len(items)), self.random.choice(["", "", *items]))
        blanks = BLANKS + [" ", " ", "\n", "\x0b", "\x01", "\u00a0"]
        text = ",".join(self.sometimes(0.35, blanks) + item + self.sometimes(0.2, blanks) for item in items)
        return f'"{text}"' if self.chance(0.04) else text + self.sometimes(0.05, [" # both", " delete"])

    def number(self, pool: Sequence[int]) -> str:
        number = self.random.choice(pool)
        sign = "-" if number < 0 else self.sometimes(0.15, ["+"])
        return sign + self.sometimes(0.15, ["0", "00", "0" * 20]) + str(abs(number))

    def value(self, key: str) -> str:
        if key in LISTS:
            text = self.list_value(LISTS[key])
        elif key in NUMBERS:
            text = self.number(NUMBERS[key])
        elif key == BOOLEAN:
            word = self.random.choice(["true", "false"])
            text = self.random.choice([word, word.upper(), word.title(), word.title().swapcase()])
        else:
            text = self.random.choice(TEXTS)
        return self.sometimes(0.05, BLANKS) + text + self.sometimes(0.03, ["\n", "\r", "\t"])

    def escaped(self, char: str, special: bool) -> str:
        """Spells one character so that Java reads it back. A special character would otherwise be syntax."""
        if (not " " <= char <= "~" and char not in NAMED_ESCAPES) or self.chance(0.006):
            return "\\u" + format(ord(char), self.random.choice(["04x", "04X"]))
        if char in "\t\f" and not special and self.chance(0.6):
            return char
        if char in NAMED_ESCAPES:
            return NAMED_ESCAPES[char]
        needless = char not in "tnrfu" and self.chance(0.15 if char in "=: #!" else 0.006)
        return "\\" + char if special or needless else char

    def entry(self, key: str, value: str, separators: Sequence[str] = SEPARATORS) -> str:
        line = "".join(self.escaped(char, char in "=: #!") for char in key)
        line += self.random.choice(separators if key else ["=", ":"])
        line += "".join(self.escaped(char, at == 0 and char in " \t\f") for at, char in enumerate(value))
        while self.chance(0.22):
            line = self.wrapped(line)
        return self.sometimes(0.2, BLANKS) + line + self.sometimes(0.15, BLANKS)

    def wrapped(self, line: str) -> str:
        """Continues the line after a comma, or anywhere else, even inside a Unicode escape."""
        places = [at for at in range(len(line) + 1) if (at - len(line[:at].rstrip("\\"))) % 2 == 0]
        after_commas = [at for at in places if line[:at].endswith(",")]
        at = self.random.choice(after_commas if after_commas and self.chance(0.6) else places)
        return line[:at] + "\\\n" + self.sometimes(0.7, BLANKS) + line[at:]

    def ordinary_entry(self, key: str) -> str:
        line = self.entry(key, self.value(key))
        if key in NUMBERS or key == BOOLEAN:
            return line + self.sometimes(0.04, ["\\\n", " \\\n  "])
        return line + self.sometimes(0.2, ["\\\n", "\\\n \t", "\\\n# note", "\\\n  ! note", "\\\\", "\\\\\\\n  x",
                                           "\\\\\\\\", "\\ ", "\\\n\\\n  x", "\\q\\b\\0\\U0041"])

    def oddity(self) -> str:
        key = self.random.choice([*LISTS, RACK, "listeners"])
        return self.random.choice([key, key + " ", key + "=", self.entry(key, "a", DOUBLED_SEPARATORS), "=", "\\",
                                   "\\\n", " \\\n# note", "\\\n#node.id=7\\", "log.dirs=C:\\temp\\new\\kafka"])

    def careless_entry(self) -> str:
        key = self.random.choice(list(NUMBERS))
        kinds = [
            (10, self.entry(key, self.random.choice(BAD_NUMBERS))),
            (4, self.entry(BOOLEAN, self.random.choice(BAD_BOOLEANS))),
            (2, self.entry(key, "3", DOUBLED_SEPARATORS)),
            (2, key + "=3" + self.random.choice(["\\\n# note", "\\\\", "\\\nnode.id=1", "\\\n  ! note"])),
            (2, self.random.choice([RACK + "=", "log.dirs=", "key"]) + self.random.choice(MALFORMED_ESCAPES)),
        ]
        return self.random.choices([line for _, line in kinds], [weight for weight, _ in kinds])[0]

    def file(self) -> str:
        keys = self.random.sample([*LISTS, *LISTS, *NUMBERS, BOOLEAN, RACK, RACK], self.random.randint(3, 7))
        keys += self.random.sample(OTHER_KEYS, self.random.randint(0, 2))
        if self.chance(0.15):
            keys.append(self.random.choice(keys))
        lines = [self.ordinary_entry(key) for key in keys]
        for _ in range(self.random.randint(0, 3)):
            lines.append(self.sometimes(0.3, BLANKS) + self.sometimes(0.7, COMMENTS))
        if self.chance(0.3):
            lines.append(self.oddity())
        if self.chance(CARELESS_SHARE):
            lines.append(self.careless_entry())
        self.random.shuffle(lines)
        text = "\n".join(lines) + self.random.choice(["\n"] * 8 + ["", "", "\\", "\\\n", "\\\n  ", "\n\\", "\n\\\n"])
        endings = self.random.choice([["\n"]] * 4 + [["\r\n"], ["\r\n"], ["\r"], ["\n", "\r\n", "\r"]])
        return "".join(self.random.choice(endings) if char == "\n" else char for char in text)


def parse(texts: Sequence[str], jars: pathlib.Path) -> list[str]:
    """Returns the answer of Parse.java for each text, as a line of JSON."""
    with tempfile.TemporaryDirectory() as folder:
        paths = [pathlib.Path(folder, f"{number}.properties") for number in range(len(texts))]
        for path, text in zip(paths, texts):
            path.write_bytes(text.encode("ascii"))
        command = ["java", "-cp", str(jars / "*"), str(HERE / "Parse.java"), *map(str, paths)]
        return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout.splitlines()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--jars", required=True, type=pathlib.Path, help="the folder that contains Kafka's jars")
    parser.add_argument("--seed", type=int, default=SEED, help="another seed generates other files")
    parser.add_argument("--out", type=pathlib.Path, default=HERE / "recorded.jsonl", help="the file to write")
    arguments = parser.parse_args()
    generator = Generator(arguments.seed)
    texts = [generator.file() for _ in range(FILES)]
    answers = parse(texts, arguments.jars)
    rows: list[dict[str, Any]] = [
        {"text": text, **json.loads(answer)} for text, answer in zip(texts, answers, strict=True)]
    arguments.out.write_text("".join(json.dumps(row, separators=(",", ":")) + "\n" for row in rows), encoding="ascii")
    unloaded = sum(row["properties"] is None for row in rows)
    refused = sum(None in row["typed"].values() for row in rows)
    print(f"{FILES - unloaded - refused} files are accepted. Java refuses {unloaded}, and Kafka another {refused}.")


if __name__ == "__main__":
    main()
