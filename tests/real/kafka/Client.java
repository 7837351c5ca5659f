// The one client of a recording. It reads a command from each line of its input, and ends each answer with an empty line.
// The probes send single requests of Kafka's protocol, so that no metadata cache or backoff of a library is part of a gap.
// Times are milliseconds since 1970.

import java.io.*;
import java.net.*;
import java.nio.ByteBuffer;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import java.util.stream.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.message.*;
import org.apache.kafka.common.metadata.MetadataJsonConverters;
import org.apache.kafka.common.protocol.*;
import org.apache.kafka.common.record.internal.*;
import org.apache.kafka.common.requests.*;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.metadata.MetadataRecordSerde;

public class Client {
  static final String TOPIC = "probe";
  static final int PERIOD_MS = 200;   // A healthy partition gets one attempt of each probe in this time.
  static final int RETRY_MS = 50;
  static final int WAIT_MS = 500;     // A broker holds a write or a fetch so long. It answers at once when the high watermark moves.
  static final int SLOW_MS = 500;     // The default producer reports records that took longer.
  static final int RECORD_BYTES = 64;

  static List<String> brokers, controllers;   // Addresses with ports.
  static int partitions;
  static volatile boolean probing;
  static final List<Probe> probes = new ArrayList<>();
  static final Queue<String> events = new ConcurrentLinkedQueue<>();
  static final Queue<Long> lags = new ConcurrentLinkedQueue<>();
  static final AtomicLong lastKey = new AtomicLong();
  static final Map<Long, Acknowledged> acknowledged = new ConcurrentHashMap<>();
  static final Quorum quorum = new Quorum();
  static KafkaProducer<byte[], byte[]> producer;

  record Acknowledged(String probe, int partition, long at) {}

  interface Attempt { boolean succeeds(Connection connection) throws IOException; }

  interface Work { void run() throws Exception; }

  static long now() { return System.currentTimeMillis(); }

  static String row(Object... fields) { return Arrays.stream(fields).map(String::valueOf).collect(Collectors.joining(" ")); }

  /** Runs the work in a thread. An exception ends the client, so that no recording lacks a probe. */
  static void spawn(Work work) {
    new Thread(() -> {
      try {
        work.run();
      } catch (Exception error) {
        error.printStackTrace();
        System.exit(1);
      }
    }).start();
  }

  /** A connection to one server. It opens on demand, and closes after an error. A timeout of 0 means none. */
  static class Connection implements Closeable {
    final String address;
    final int timeoutMs;
    Socket socket;

    Connection(String address, int timeoutMs) {
      this.address = address;
      this.timeoutMs = timeoutMs;
    }

    ApiMessage call(ApiMessage request, int version) throws IOException {
      try {
        if (socket == null) open();
        var header = new RequestHeader(ApiKeys.forId(request.apiKey()), (short) version, "probe", 0);
        ByteBuffer body = RequestUtils.serialize(header.data(), header.headerVersion(), request, (short) version);
        socket.getOutputStream().write(ByteBuffer.allocate(4 + body.remaining()).putInt(body.remaining()).put(body).array());
        var input = new DataInputStream(socket.getInputStream());
        byte[] answer = new byte[input.readInt()];
        input.readFully(answer);
        return AbstractResponse.parseResponse(ByteBuffer.wrap(answer), header).data();
      } catch (IOException error) {
        close();
        throw error;
      }
    }

    void open() throws IOException {
      String[] parts = address.split(":");
      socket = new Socket();
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(timeoutMs);
      socket.connect(new InetSocketAddress(parts[0], Integer.parseInt(parts[1])), timeoutMs);
    }

    public void close() throws IOException {
      if (socket != null) socket.close();
      socket = null;
    }
  }

  /**
   * Finds the gaps in which no server lets an attempt succeed. Each server has its own thread, so no attempt waits for another server.
   * A server is used until it refuses, even if another one leads by now. All servers are tried while an answer is overdue.
   */
  static class Probe {
    final String name;
    final int partition;
    volatile long answered = now();

    Probe(String name, int partition, List<String> servers, Attempt attempt) {
      this.name = name;
      this.partition = partition;
      for (String server : servers) spawn(() -> run(new Connection(server, 0), attempt));
    }

    void run(Connection connection, Attempt attempt) throws InterruptedException {
      while (probing) {
        boolean succeeded = succeeds(attempt, connection);
        if (succeeded) answer();
        Thread.sleep(succeeded ? PERIOD_MS : RETRY_MS);
        for (long early; !succeeded && (early = answered + PERIOD_MS + RETRY_MS - now()) > 0; ) Thread.sleep(early);
      }
    }

    synchronized void answer() {
      long at = now();
      if (at - answered > PERIOD_MS + 2 * RETRY_MS) events.add(row("gap", name, partition, answered + PERIOD_MS / 2, at));
      answered = at;
    }
  }

  static boolean succeeds(Attempt attempt, Connection connection) {
    try {
      return attempt.succeeds(connection);
    } catch (IOException error) {
      return false;
    }
  }

  /** Follows the active controller, and reports when the high watermark of the metadata log moves. */
  static class Quorum {
    volatile int leader = -1;
    long committed;

    boolean describe(Connection connection) throws IOException {
      var answer = (DescribeQuorumResponseData) connection.call(
          DescribeQuorumRequest.singletonRequest(new org.apache.kafka.common.TopicPartition("__cluster_metadata", 0)), 1);
      if (answer.errorCode() != 0) return false;
      var state = answer.topics().get(0).partitions().get(0);
      if (state.errorCode() != 0 || state.highWatermark() < 0) return false;
      advance(state.leaderId(), state.highWatermark());
      return true;
    }

    synchronized void advance(int by, long to) {
      if (to <= committed) return;
      leader = by;
      committed = to;
      events.add(row("committed", to, now()));
    }
  }

  static byte[] value(long key) { return ByteBuffer.allocate(RECORD_BYTES).putLong(key).array(); }

  /** Writes one record. `acks` is "all" or "1". */
  static boolean write(Connection connection, int partition, String acks) throws IOException {
    long key = lastKey.incrementAndGet();
    var records = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(now(), value(key)));
    var request = new ProduceRequestData().setAcks((short) (acks.equals("all") ? -1 : 1)).setTimeoutMs(WAIT_MS);
    request.topicData().add(new ProduceRequestData.TopicProduceData().setName(TOPIC)
        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData().setIndex(partition).setRecords(records))));
    var answer = (ProduceResponseData) connection.call(request, 11);
    if (answer.responses().iterator().next().partitionResponses().get(0).errorCode() != 0) return false;
    acknowledged.put(key, new Acknowledged("acks=" + acks, partition, now()));
    return true;
  }

  static FetchResponseData.PartitionData fetch(Connection connection, int partition, long offset) throws IOException {
    var wanted = new FetchRequestData.FetchPartition().setPartition(partition).setFetchOffset(offset).setPartitionMaxBytes(1 << 28);
    var request = new FetchRequestData().setMaxWaitMs(WAIT_MS).setMinBytes(1)
        .setTopics(List.of(new FetchRequestData.FetchTopic().setTopic(TOPIC).setPartitions(List.of(wanted))));
    // From version 11 on, followers answer too.
    return ((FetchResponseData) connection.call(request, 10)).responses().get(0).partitions().get(0);
  }

  /** Succeeds if it reads a record that it has not read before. */
  static boolean readOn(Connection connection, int partition, AtomicLong position) throws IOException {
    long next = 0;
    for (var batch : FetchResponse.recordsOrFail(fetch(connection, partition, position.get())).batches()) next = batch.nextOffset();
    return position.getAndAccumulate(next, Math::max) < next;
  }

  /** Sends a record to each partition in every other period, as a producer with keys does. */
  static void produceWithDefaults() throws InterruptedException {
    while (probing) {
      for (int index = 0; index < partitions; index++) {
        int partition = index;
        long key = lastKey.incrementAndGet(), sent = now();
        producer.send(new ProducerRecord<>(TOPIC, partition, null, value(key)), (where, error) -> {
          if (error == null) acknowledged.put(key, new Acknowledged("default", partition, now()));
          if (error != null || now() - sent > SLOW_MS) events.add(row("gap", error == null ? "default" : "default-error", partition, sent, now()));
        });
      }
      Thread.sleep(2 * PERIOD_MS);
    }
  }

  static void measureLag() throws InterruptedException {
    while (probing) {
      long due = now() + RETRY_MS;
      Thread.sleep(RETRY_MS);
      lags.add(now() - due);
    }
  }

  static void startProbes() {
    probing = true;
    for (int index = 0; index < partitions; index++) {
      int partition = index;
      var position = new AtomicLong();
      probes.add(new Probe("acks=all", partition, brokers, connection -> write(connection, partition, "all")));
      probes.add(new Probe("acks=1", partition, brokers, connection -> write(connection, partition, "1")));
      probes.add(new Probe("read", partition, brokers, connection -> readOn(connection, partition, position)));
    }
    probes.add(new Probe("controller", -1, controllers, quorum::describe));
    producer = new KafkaProducer<>(Map.of("bootstrap.servers", String.join(",", brokers)), new ByteArraySerializer(), new ByteArraySerializer());
    spawn(Client::produceWithDefaults);
    spawn(Client::measureLag);
  }

  /** Returns all events. Gaps that are still open end now. */
  static List<String> stopProbes() throws InterruptedException {
    probing = false;
    probes.forEach(Probe::answer);
    Thread.sleep(2 * WAIT_MS);
    producer.close();
    return Stream.concat(events.stream(), lags.stream().map(lag -> row("lag", lag))).toList();
  }

  /** The number of brokers in whose metadata all replicas are in sync. */
  static long countHealthy() {
    Attempt inSync = connection -> {
      var request = new MetadataRequestData().setTopics(List.of(new MetadataRequestData.MetadataRequestTopic().setName(TOPIC)));
      var all = ((MetadataResponseData) connection.call(request.setAllowAutoTopicCreation(false), 12)).topics().find(TOPIC).partitions();
      return !all.isEmpty() && all.stream().allMatch(one -> one.isrNodes().size() == one.replicaNodes().size());
    };
    return brokers.stream().filter(broker -> once(broker, inSync)).count();
  }

  static boolean once(String server, Attempt attempt) {
    try (var connection = new Connection(server, 4 * WAIT_MS)) {
      return attempt.succeeds(connection);
    } catch (IOException error) {
      return false;
    }
  }

  /** Reads a partition from its start, and lists the acknowledged records that it lacks. */
  static List<String> missing(int partition) {
    var keys = new HashSet<Long>();
    Attempt readAll = connection -> {
      var answer = fetch(connection, partition, 0);
      for (var one : FetchResponse.recordsOrFail(answer).records()) keys.add(one.value().getLong());
      return answer.errorCode() == 0;
    };
    if (brokers.stream().noneMatch(broker -> once(broker, readAll))) return List.of("unreadable");
    return acknowledged.entrySet().stream().filter(entry -> entry.getValue().partition == partition && !keys.contains(entry.getKey()))
        .map(entry -> row(entry.getValue().probe, partition, entry.getValue().at)).toList();
  }

  /** `placement` is "drawn" for 3 replicas, or the brokers of a single partition, such as "0,1,2". Settings have the form name=value. */
  static void createTopic(int count, String placement, List<String> settings) throws Exception {
    partitions = count;
    var topic = placement.equals("drawn") ? new NewTopic(TOPIC, count, (short) 3)
        : new NewTopic(TOPIC, Map.of(0, Stream.of(placement.split(",")).map(Integer::valueOf).toList()));
    topic.configs(settings.stream().map(setting -> setting.split("=")).collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
    try (var admin = Admin.create(Map.of("bootstrap.servers", String.join(",", brokers)))) {
      admin.createTopics(List.of(topic)).all().get();
    }
  }

  /** The records of a segment of the metadata log: offset, time, type and JSON. */
  static List<String> metadata(String segment) throws IOException {
    var rows = new ArrayList<String>();
    for (var batch : MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(Path.of(segment)))).batches()) {
      for (var one : batch) {
        if (!batch.isControlBatch()) {
          var read = MetadataRecordSerde.INSTANCE.read(new ByteBufferAccessor(one.value()), one.valueSize());
          var json = MetadataJsonConverters.writeJson(read.message(), read.version());
          rows.add(row(one.offset(), one.timestamp(), read.message().getClass().getSimpleName(), json));
        } else if (ControlRecordType.parse(one.key()) == ControlRecordType.LEADER_CHANGE) {
          int leader = ControlRecordUtils.deserializeLeaderChangeMessage(one).leaderId();
          rows.add(row(one.offset(), one.timestamp(), "LeaderChange", "{\"leaderId\":" + leader + "}"));
        }
      }
    }
    return rows;
  }

  static List<?> execute(String command, List<String> words) throws Exception {
    switch (command) {
      case "storage": return List.of(kafka.tools.StorageTool.execute(words.toArray(String[]::new), System.err));
      case "create": createTopic(Integer.parseInt(words.get(0)), words.get(1), words.subList(2, words.size())); return List.of();
      case "start-probes": startProbes(); return List.of();
      case "stop-probes": return stopProbes();
      case "healthy": return List.of(countHealthy());
      case "controller": return List.of(quorum.leader);
      case "write": return List.of(brokers.stream().anyMatch(broker -> once(broker, connection -> write(connection, 0, words.get(0)))));
      case "acknowledged": return List.of(acknowledged.size());
      case "missing": return missing(Integer.parseInt(words.get(0)));
      case "metadata": return metadata(words.get(0));
      case "version": return List.of(Admin.class.getProtectionDomain().getCodeSource().getLocation().getPath().replaceAll(".*-|\\.jar", ""));
      default: throw new IllegalArgumentException("unknown command: " + command);
    }
  }

  /** The arguments are the addresses of the brokers and those of the controllers, each joined by commas. */
  public static void main(String[] arguments) {
    brokers = List.of(arguments[0].split(","));
    controllers = List.of(arguments[1].split(","));
    spawn(() -> {
      var input = new BufferedReader(new InputStreamReader(System.in));
      for (String line; (line = input.readLine()) != null; ) {
        List<String> words = List.of(line.split(" "));
        System.out.println(execute(words.get(0), words.subList(1, words.size())).stream().map(one -> one + "\n").collect(Collectors.joining()));
      }
      System.exit(0);
    });
  }
}
