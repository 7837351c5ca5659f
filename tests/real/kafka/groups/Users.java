import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.*;

/** What users.py does, with Kafka's Java client. */
public class Users {
  static final Map<String, Integer> TOPICS = Map.of("orders", 2, "clicks", 1);
  static final long PERIOD_MS = 250;
  static final Set<String> acknowledged = ConcurrentHashMap.newKeySet(), read = ConcurrentHashMap.newKeySet();
  static final Map<String, Long> lastRead = new ConcurrentHashMap<>(), longestGap = new ConcurrentHashMap<>();
  static final AtomicLong longestWait = new AtomicLong();
  static volatile boolean measuring, ending;

  static long now() { return System.nanoTime() / 1_000_000; }

  static void sleep(long ms) { java.util.concurrent.locks.LockSupport.parkNanos(ms * 1_000_000); }

  static void produce(Map<String, Object> settings) {
    try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      for (; !ending; sleep(PERIOD_MS))
        TOPICS.forEach((topic, partitions) -> {
          for (int partition = 0; partition < partitions; ++partition) send(producer, topic, partition);
        });
    }
  }

  static void send(Producer<String, String> producer, String topic, int partition) {
    String value = UUID.randomUUID().toString();
    long sent = now();
    boolean counts = measuring;
    producer.send(new ProducerRecord<>(topic, partition, null, value), (where, error) -> {
      if (counts) longestWait.accumulateAndGet(now() - sent, Math::max);
      if (counts && error == null) acknowledged.add(value);
    });
  }

  static void noteRead(String place) {
    Long before = lastRead.put(place, now());
    if (measuring) longestGap.merge(place, now() - before, Math::max);
  }

  static void consume(Map<String, Object> common, String group) {
    var settings = new HashMap<>(common);
    settings.putAll(Map.of("group.id", group, "enable.auto.commit", false));
    var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    consumer.subscribe(TOPICS.keySet());
    for (long committed = now(); ; ) {
      try {
        for (var record : consumer.poll(Duration.ofMillis(PERIOD_MS))) {
          read.add(record.value());
          noteRead(group + "/" + record.topic() + record.partition());
        }
        if (now() - committed < 1000) continue;
        consumer.commitSync();
        committed = now();
      } catch (KafkaException error) {
        error.printStackTrace();
      }
    }
  }

  public static void main(String[] arguments) throws Exception {
    var settings = new HashMap<String, Object>();
    for (String setting : arguments[0].split(" ")) settings.put(setting.split("=")[0], setting.split("=")[1]);
    var groups = List.of(arguments).subList(1, arguments.length);
    var producer = new Thread(() -> produce(settings));
    producer.start();
    if (groups.isEmpty()) return;
    for (String group : groups) new Thread(() -> consume(settings, group)).start();
    int partitions = TOPICS.values().stream().reduce(0, Integer::sum);
    while (lastRead.size() < groups.size() * partitions) sleep(PERIOD_MS);
    sleep(2000);
    measuring = true;
    System.out.println("ready");
    System.in.read();
    ending = true;
    producer.join();
    for (long caughtUp = now() + 2000; Collections.min(lastRead.values()) < caughtUp; ) sleep(PERIOD_MS);
    acknowledged.removeAll(read);
    System.err.println(new TreeMap<>(longestGap));
    System.out.println(longestWait.get() / 1e3 + " " + Collections.max(longestGap.values()) / 1e3 + " " + acknowledged.size());
    System.exit(0);
  }
}
