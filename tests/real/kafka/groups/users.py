"""One producer of librdkafka, and one consumer for each group, which commits every second and waits for that.

    users.py "SETTING=VALUE ..." GROUP...

It prints "ready" when all read. After a line of input, it waits until all work again. It then prints the longest
wait of the producer and of a consumer in seconds, and the number of acknowledged records that nobody has read.
"""
import os
import sys
import threading
import time
import uuid

from confluent_kafka import Consumer, KafkaException, Producer

PARTITIONS = [("orders", 0), ("orders", 1), ("clicks", 0)]
PERIOD_S = 0.25


class Users:
    def __init__(self, settings: dict[str, str]) -> None:
        self.settings = settings
        self.acknowledged: set[bytes] = set()
        self.read: set[bytes] = set()
        self.last_read: dict[str, float] = {}
        self.longest_gap: dict[str, float] = {}
        self.longest_wait = 0.0
        self.is_measuring = self.is_ending = False

    def produce(self) -> None:
        producer = Producer(self.settings)
        while not self.is_ending:
            for topic, partition in PARTITIONS:
                self.send(producer, topic, partition)
            time.sleep(PERIOD_S)
            producer.poll(0)
        producer.flush()

    def send(self, producer: Producer, topic: str, partition: int) -> None:
        value, sent = uuid.uuid4().hex.encode(), time.monotonic()

        def note_answer(error: object, _: object) -> None:
            self.longest_wait = max(self.longest_wait, time.monotonic() - sent)
            if error is None:
                self.acknowledged.add(value)

        producer.produce(topic, value, partition=partition, on_delivery=note_answer if self.is_measuring else None)

    def note_read(self, place: str) -> None:
        now = time.monotonic()
        if self.is_measuring:
            self.longest_gap[place] = max(self.longest_gap.get(place, 0), now - self.last_read[place])
        self.last_read[place] = now

    def consume(self, group: str) -> None:
        consumer = Consumer({**self.settings, "group.id": group, "enable.auto.commit": False})
        consumer.subscribe(sorted({topic for topic, _ in PARTITIONS}))
        committed = time.monotonic()
        while True:
            record = consumer.poll(PERIOD_S)
            if record is None or record.error():
                continue
            self.read.add(record.value())
            self.note_read(f"{group}/{record.topic()}{record.partition()}")
            if time.monotonic() - committed < 1:
                continue
            try:
                consumer.commit(asynchronous=False)
            except KafkaException as error:
                print(error, file=sys.stderr)
            committed = time.monotonic()


def main() -> None:
    users = Users(dict(setting.split("=") for setting in sys.argv[1].split()))
    groups = sys.argv[2:]
    producer = threading.Thread(target=users.produce)
    producer.start()
    for group in groups:
        threading.Thread(target=users.consume, args=[group]).start()
    while len(users.last_read) < len(groups) * len(PARTITIONS):
        time.sleep(PERIOD_S)
    time.sleep(2)
    users.is_measuring = True
    print("ready", flush=True)
    input()
    users.is_ending = True
    producer.join()
    caught_up = time.monotonic() + 2
    while min(users.last_read.values()) < caught_up:
        time.sleep(PERIOD_S)
    print({place: round(gap, 1) for place, gap in sorted(users.longest_gap.items())}, file=sys.stderr)
    print(users.longest_wait, max(users.longest_gap.values()), len(users.acknowledged - users.read), flush=True)
    os._exit(0)


if __name__ == "__main__":
    main()
