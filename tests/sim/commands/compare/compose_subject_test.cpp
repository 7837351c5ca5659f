// Which changes of Compose files can affect data, quorum or capacity.
#include "tests/sim/commands/compare/subject_edits.hpp"

namespace nines::scenarios::subject_test {

constexpr const char* lone_kafka = R"(services:
  log:
    image: apache/kafka:4.1.0
    ports: ["9094:9094"]
    healthcheck: {test: [CMD, "true"]}
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@log:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: VOTES
      KAFKA_INTER_BROKER_LISTENER_NAME: INSIDE
      KAFKA_LISTENERS: INSIDE://:9092,VOTES://:9093,OUTSIDE://:9094
      KAFKA_ADVERTISED_LISTENERS: INSIDE://log:9092,OUTSIDE://localhost:9094
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INSIDE:PLAINTEXT,VOTES:PLAINTEXT,OUTSIDE:PLAINTEXT
  topics:
    image: apache/kafka:4.0.0
    command: kafka-topics.sh --create --topic orders --bootstrap-server log:9092
    depends_on: {log: {condition: service_started}}
)";

TEST(GateSubject, AListenerOfKafkaMattersOnlyIfTheServersUseIt) {
  const std::string spread = with(lone_kafka, "1@log:9093", "1@log:9093,2@two.example:9093,3@three.example:9093");
  const std::string with_file = with(lone_kafka, "    ports:", "    env_file: more.env\n    ports:");
  expect_all(minor, {{lone_kafka, "localhost:9094", "log.example:9094"},
                     {lone_kafka, "INSIDE://log:", "INSIDE://localhost:"},
                     {lone_kafka, "9094:9094", "19094:9094"},
                     {spread.c_str(), "localhost:9094", "log.example:9094"}});
  expect_all(may_matter, {{lone_kafka, "VOTES://:9093", "VOTES://:9095"},
                          {lone_kafka, "OUTSIDE://:9094", "OUTSIDE://:9092"},
                          {lone_kafka, ",OUTSIDE:PLAINTEXT", ""},
                          {lone_kafka, "INSIDE:PLAINTEXT", "INSIDE:SSL"},
                          {lone_kafka, "NAME: INSIDE", "NAME: MISSING"},
                          {with_file.c_str(), "localhost:9094", "log.example:9094"},
                          {spread.c_str(), "INSIDE://log:", "INSIDE://localhost:"},
                          {spread.c_str(), "NAME: INSIDE", "NAME: OUTSIDE"},
                          {spread.c_str(), "9094:9094", "19094:9094"}});
}

TEST(GateSubject, AClientInTheProductsImageMattersOnlyByWhatItRuns) {
  expect_all(minor, {{lone_kafka, "service_started", "service_healthy"}, {lone_kafka, "4.0.0", "latest"}});
  expect_all(may_matter, {{lone_kafka, "--create", "--delete"}});
  const std::string named = with(lone_kafka, "1@log:9093", "1@log:9093,2@topics:9093");
  EXPECT_EQ(gravest(named, with(named, "4.0.0", "latest")), may_matter);
}

TEST(GateSubject, AClientMayCreateTopicsWithEnoughReplicas) {
  const std::string alone = std::string(lone_kafka).substr(0, std::string(lone_kafka).find("  topics:"));
  const std::string spread = with(alone, "1@log:9093", "1@log:9093,2@two.example:9093,3@three.example:9093");
  const auto client = [](const std::string& options, const std::string& keys = "") {
    return "  topics: {image: 'apache/kafka:4.1.0', command: 'kafka-topics.sh --topic a " + options + "'" + keys + "}\n";
  };
  EXPECT_EQ(gravest(alone, alone + client("--create --replication-factor 1")), minor);
  EXPECT_EQ(gravest(spread, spread + client("--create --replication-factor 3")), minor);
  EXPECT_EQ(gravest(alone + client("--create"), alone + client("--create && kafka-topics.sh --create --topic b")), minor);
  for (const char* options : {"--create --replication-factor 1", "--create --replication-factor=1", "--delete", "--create --alter",
                              "--create --config retention.ms=1", "--create && kafka-delete-records.sh"})
    EXPECT_EQ(gravest(spread, spread + client(options)), may_matter) << options;
  EXPECT_EQ(gravest(alone, alone + client("--create", ", volumes: ['./more.sh:/more.sh']")), may_matter);
  EXPECT_EQ(gravest(spread + client("--create --replication-factor 3"), spread + client("--create --replication-factor 2")), may_matter);
}

TEST(GateSubject, AServiceNextToTheBrokersMayRestartAndNameItsOwnVolume) {
  const std::string served = with(project, "    container_name: finder", "    ports: ['9200:9200']");
  const std::string named = with(project, "records: {", "records: {name: journal, ");
  const std::string limited = with(project, "    restart: always", "    ulimits: {nofile: 4096}");
  expect_all(minor, {{served.c_str(), "    ports: ['92", "    restart: always\n    ports: ['92"},
                     {project, "carts: {", "carts: {name: shop-carts, "},
                     {limited.c_str(), "4096", "65536"}});
  expect_all(may_matter, {{named.c_str(), "carts: {", "carts: {name: journal, "},
                          {project, "carts: {", "carts: {name: '${NAME}', "},
                          {project, "records: {", "records: {name: journal, "},
                          {limited.c_str(), "4096", "1024"}});
}

TEST(GateSubject, NetworksMayChangeWhileTheClustersServicesShareOne) {
  const auto joining = [](const std::string& text, const std::string& image, const std::string& names) {
    return with(text, "    image: " + image, "    networks: " + names + "\n    image: " + image);
  };
  const std::string plain = with(project, "  prepare:", "  # ");
  const std::string declared = plain + "networks: {inner: {driver: bridge}, outer: {external: true}}\n";
  const auto both = [&](const std::string& names) { return joining(joining(declared, "camunda", names), "elastic", names); };
  EXPECT_EQ(gravest(plain, plain + "networks: {default: {driver: bridge}}\n"), minor);
  EXPECT_EQ(gravest(declared, both("[inner]")), minor);
  EXPECT_EQ(gravest(both("[inner]"), both("{inner: {}, outer: {}}")), minor);
  EXPECT_EQ(gravest(declared, joining(declared, "camunda", "[inner]")), may_matter);
  EXPECT_EQ(gravest(both("[inner, outer]"), both("[inner]")), may_matter);
  EXPECT_EQ(gravest(declared, both("[missing]")), may_matter);
  EXPECT_EQ(gravest(both("{inner: {aliases: [a]}}"), both("[inner]")), may_matter);
  EXPECT_EQ(gravest(both("[inner]"), with(both("[inner]"), "driver: bridge", "internal: true")), may_matter);
  EXPECT_EQ(gravest(both("[inner]"), with(both("[inner]"), "inner: {driver: bridge}, ", "")), may_matter);
}

TEST(GateSubject, ANewClusterOfAnotherProductIsCheckedOnlyForDangerousSettings) {
  const auto adding = [](const std::string& services) { return with(project, "  blog:", services + "\n  blog:"); };
  const std::string keeper = "  keeper: {image: 'zookeeper:3.8.1'}";
  const std::string log = "\n  log: {image: 'confluentinc/cp-kafka:7.4.1', environment: {KAFKA_ZOOKEEPER_CONNECT: 'keeper:2181'}}";
  EXPECT_EQ(gravest(project, adding(keeper + log)), minor);
  EXPECT_EQ(gravest(project, adding(keeper + log), Caution::all_changes), may_matter);
  EXPECT_EQ(gravest(adding(keeper + log), project), may_matter);
  EXPECT_EQ(gravest(project, adding(keeper)), may_matter);
  EXPECT_EQ(gravest(project, adding("  keys: {image: 'etcd:v3.6.4', command: etcd --unsafe-no-fsync}")), harmful);
  EXPECT_EQ(gravest(project, adding("  keys: {image: 'etcd:v3.6.4', volumes: ['records:/data']}")), may_matter);
}

TEST(GateSubject, ASearchEngineBelongsOnlyToACamundaOrToBrokersThatNameIt) {
  const std::string beside = lone_kafka + std::string("  index: {image: 'elasticsearch:8.17.4'}\n");
  const std::string named = with(beside, "KAFKA_NODE_ID: 1", "KAFKA_NODE_ID: 1\n      SINK: index:9200");
  const std::string unnamed = with(project, "http://index:9200", "${ADDRESS}");
  EXPECT_EQ(gravest(beside, with(beside, "8.17.4", "9.0.0")), minor);
  EXPECT_EQ(gravest(named, with(named, "8.17.4", "9.0.0")), may_matter);
  EXPECT_EQ(gravest(unnamed, with(unnamed, "8.17.4", "9.0.0")), may_matter);
}

TEST(GateSubject, AnotherNotationOfAServiceOrAResourceHasNoEffect) {
  const char* jobs = "services:\n  jobs:\n    image: rabbitmq\n";
  expect_all(minor, {{jobs, "rabbitmq", "rabbitmq:latest"},
                     {jobs, "rabbitmq", "rabbitmq:management"},
                     {jobs, "    image", "    volumes:\n    image"},
                     {kafka, "io/v1beta2", "io/v1"}});
  EXPECT_EQ(gravest(with(jobs, "rabbitmq", "rabbitmq:management"), jobs), may_matter);
  expect_all(judged, {{queues, "4.2.1", "4.2.2-management"}});
  expect_all(may_matter, {{jobs, "rabbitmq", "rabbitmq:3-management"},
                          {jobs, "    image", "    entrypoint: []\n    image"},
                          {kafka, "io/v1beta2", "io/v1beta1"},
                          {etcd, "apps/v1", "apps/v2"}});
}

TEST(GateSubject, AVariableMayBeRewrittenIfItGivesTheSameValueInEveryEnvironment) {
  const auto server = [](const std::string& image, const std::string& value) {
    return "services: {keys: {image: '" + image + "', environment: {ETCD_NAME: '" + value + "', B: '${SHARED:-a}'}}}";
  };
  const auto of_value = [&](const char* was, const char* is) { return gravest(server("etcd:v3.6.4", was), server("etcd:v3.6.4", is)); };
  const auto of_image = [&](const char* was, const char* is) { return gravest(server(was, "a"), server(is, "a")); };
  EXPECT_EQ(of_value("a:1", "${MEMBER:-a}:1"), minor);
  EXPECT_EQ(of_value("${MEMBER:?Set it}", "${MEMBER:?Name the member}"), minor);
  EXPECT_EQ(of_value("${MEMBER:-a}", "${MEMBER:?}"), minor);
  EXPECT_EQ(of_value("a", "${MEMBER:-b}"), may_matter);
  EXPECT_EQ(of_value("a", "${MEMBER:?}"), may_matter);
  EXPECT_EQ(of_value("a", "${SHARED:-a}"), may_matter);
  EXPECT_EQ(of_value("a", "${HOSTNAME:-a}"), may_matter);
  EXPECT_EQ(of_value("${MEMBER:-a}", "a"), may_matter);
  EXPECT_EQ(of_value("${MEMBER:-a}", "${OTHER:-a}"), may_matter);
  EXPECT_EQ(of_value("${MEMBER:-a}", "${MEMBER-a}"), may_matter);
  EXPECT_EQ(of_value("${MEMBER}", "${MEMBER:-a}"), may_matter);
  EXPECT_EQ(of_value("$$MEMBER", "$MEMBER"), may_matter);
  EXPECT_EQ(of_image("etcd:v3.6.4", "${IMAGE:-etcd:v3.6.4}"), minor);
  EXPECT_EQ(of_image("etcd:${TAG}", "etcd:${TAG:-v3.6.4}"), minor);
  EXPECT_EQ(of_image("etcd:v${TAG:?}", "etcd:${TAG:-latest}"), may_matter);
  EXPECT_EQ(gravest(server("etcd:v3.6.4", "a"), server("etcd:v3.6.4", "${MEMBER:-a}"), Caution::all_changes), may_matter);
}

TEST(GateSubject, ANewVariableGetsItsValueFromTheEnvFile) {
  const auto source_of = [](const std::string& value, const std::string& variables) {
    Inputs inputs{.scenario = {"compose.yaml", "services: {keys: {image: 'etcd:v3.6.4', environment: {ETCD_NAME: '" + value + "'}}}"}};
    inputs.reader = [variables](const std::string&, std::size_t) -> Result<std::string> { return variables; };
    return Source::of(with_basis(std::move(inputs), {}).value()).value();
  };
  const auto status_with = [&](const std::string& variables) {
    return file_changes(source_of("a", variables), source_of("${MEMBER:-a}", variables), {}, Caution::subject).at(0).status;
  };
  EXPECT_EQ(status_with("MEMBER=a\n"), minor);
  EXPECT_EQ(status_with("MEMBER=b\n"), may_matter);
}

TEST(GateSubject, AServiceThatTheDefaultOfAVariableNamesBelongsToTheCluster) {
  const std::string named = with(project, "http://index:9200", "http://${PROXY:-blog}:9200");
  EXPECT_EQ(gravest(named, with(named, "blog:1", "blog:2")), may_matter);
}

TEST(GateSubject, JoiningANetworkDoesNotReferToTheServiceOfThatName) {
  const std::string joined = with(project, "    restart: always", "    networks: [blog]") + "networks: {blog: {}}\n";
  EXPECT_EQ(gravest(joined, with(joined, "blog:1", "blog:2")), minor);
  EXPECT_EQ(gravest(joined, with(joined, "blog: {}", "blog: {driver: overlay}")), may_matter);
}

TEST(GateSubject, KafkasSecurityMattersOnlyIfTheServersUseIt) {
  const auto setting = [](const std::string& text, const std::string& line) {
    return with(text, "      KAFKA_NODE_ID", "      " + line + "\n      KAFKA_NODE_ID");
  };
  const std::string outside = with(lone_kafka, "OUTSIDE:PLAINTEXT", "OUTSIDE:SASL_SSL");
  const std::string inside = with(outside, "INSIDE:PLAINTEXT", "INSIDE:SASL_SSL"), voters = with(outside, "VOTES:PLAINTEXT", "VOTES:SSL");
  const std::string keystore = "KAFKA_SSL_KEYSTORE_LOCATION: /a.jks", own = "KAFKA_LISTENER_NAME_OUTSIDE_PLAIN_SASL_JAAS_CONFIG: a";
  EXPECT_EQ(gravest(outside, setting(outside, keystore)), minor);
  EXPECT_EQ(gravest(outside, setting(outside, "KAFKA_SASL_ENABLED_MECHANISMS: PLAIN")), minor);
  EXPECT_EQ(gravest(inside, setting(inside, own)), minor);
  EXPECT_EQ(gravest(setting(outside, keystore), lone_kafka), minor);
  EXPECT_EQ(gravest(setting(outside, keystore), outside), may_matter);
  EXPECT_EQ(gravest(setting(outside, own), outside), may_matter);
  EXPECT_EQ(gravest(inside, setting(inside, keystore)), may_matter);
  EXPECT_EQ(gravest(voters, setting(voters, keystore)), may_matter);
  const std::string extended = with(outside, "    ports:", "    extends: {service: base}\n    ports:") + "  base: {environment: {A: b}}\n";
  EXPECT_EQ(gravest(extended, setting(extended, keystore)), may_matter);
  EXPECT_EQ(gravest(inside, setting(inside, with(own, "OUTSIDE", "INSIDE"))), may_matter);

  const std::string users = setting(inside, "KAFKA_SUPER_USERS: User:log;User:admin");
  EXPECT_EQ(gravest(inside, users), minor);
  EXPECT_EQ(gravest(users, with(users, "User:admin", "User:shop;User:admin")), minor);
  EXPECT_EQ(gravest(users, with(users, "User:log;", "")), may_matter);
}

TEST(GateSubject, KafkaMayGainMonitoringTopicsAndExplicitDefaults) {
  const std::string spread =
      with(lone_kafka, "  topics:", "  second: {image: 'apache/kafka:4.1.0', environment: {KAFKA_PROCESS_ROLES: broker}}\n  topics:");
  const std::string watched = with(spread, "\"9094:9094\"", "\"9094:9094\", \"9101:9101\"");
  const std::string listed = with(spread, "NODE_ID: 1", "NODE_ID: 1\n      KAFKA_CREATE_TOPICS: a:1:1");
  const std::string with_file = with(lone_kafka, "    ports:", "    env_file: more.env\n    ports:");
  expect_all(minor, {{lone_kafka, "NODE_ID: 1", "NODE_ID: 1\n      KAFKA_JMX_PORT: 9101"},
                     {lone_kafka, "NODE_ID: 1", "NODE_ID: 1\n      KAFKA_CONFLUENT_SUPPORT_METRICS_ENABLE: a"},
                     {lone_kafka, "NODE_ID: 1", "NODE_ID: 1\n      KAFKA_DELETE_TOPIC_ENABLE: 'true'"},
                     {lone_kafka, "NODE_ID: 1", "NODE_ID: 1\n      KAFKA_CREATE_TOPICS: a:1:1"},
                     {watched.c_str(), ", \"9101:9101\"", ""},
                     {listed.c_str(), "a:1:1", "a:1:1,b:6:2:compact"}});
  expect_all(may_matter, {{lone_kafka, "NODE_ID: 1", "NODE_ID: 1\n      KAFKA_JMX_PORT: 9093"},
                          {with_file.c_str(), "NODE_ID: 1", "NODE_ID: 1\n      KAFKA_DELETE_TOPIC_ENABLE: 'true'"},
                          {watched.c_str(), "\"9094:9094\", ", ""},
                          {listed.c_str(), "a:1:1", "a:1:1,b:6:1"},
                          {listed.c_str(), "a:1:1", "b:6:2"}});
}

constexpr const char* redpanda = R"(services:
  log:
    image: redpandadata/redpanda:v24.2.7
    command: redpanda start --kafka-addr a://0.0.0.0:9092,b://0.0.0.0:19092 --rpc-addr log:33145
    ports: ["19092:19092", "33145:33145"]
  tool:
    image: redpandadata/redpanda:v24.1.1
    command: topic create orders -X brokers=log:9092
  console: {image: "redpandadata/console:v2.8.4", volumes: ["./license:/etc/redpanda:ro"]}
)";

TEST(GateSubject, RedpandasClientAndConsoleAreNoMembersOfTheCluster) {
  const std::string licensed = with(redpanda, "command: topic create orders -X brokers=log:9092",
                                    "volumes: ['./license:/etc/redpanda']\n    command: [cluster, license set, -X a=b]");
  const std::string second = with(redpanda, "topic create orders -X brokers=", "rpk redpanda start --seeds ");
  expect_all(minor, {{redpanda, "v24.1.1", "latest"},
                     {redpanda, "19092:19092", "29092:19092"},
                     {redpanda, "create orders", "create orders carts -r 3"},
                     {licensed.c_str(), "v2.8.4", "v3.0.0"}});
  expect_all(may_matter, {{redpanda, "33145:33145", "43145:33145"},
                          {redpanda, "create orders", "delete orders"},
                          {redpanda, "create orders", "create orders -c retention.ms=1"},
                          {licensed.c_str(), "license set", "config set a b"},
                          {second.c_str(), "v24.1.1", "latest"}});
}

TEST(GateSubject, AnArgumentWithABlankIsJudgedByItsFlag) {
  const char* listed = "services: {log: {image: 'redpanda:v24.2.7', command: [redpanda start, --smp, '1', --memory 1G]}}";
  expect_all(minor, {{listed, "--smp,", "--advertise-kafka-addr log:9092, --smp,"}});
  expect_all(may_matter, {{listed, "--smp,", "--rpc-addr log:1, --smp,"},
                          {listed, "--smp, '1'", "--smp 1"},
                          {listed, "--smp, '1'", "--smp 1, --advertise-kafka-addr=log:9092"}});
}

TEST(GateSubject, AVersionInTheNameOfAnImageDoesNotHideItsProgram) {
  const auto status_with = [](const std::string& image) {
    const std::string named = with(project, "blog:1", image);
    return gravest(named, with(named, "  blog: {", "  blog: {command: other, "));
  };
  EXPECT_EQ(status_with("blog-${BLOG_VERSION}"), minor);
  EXPECT_EQ(status_with("blog-${PROGRAM}"), may_matter);
  EXPECT_EQ(status_with("zookeeper-${VERSION}"), may_matter);
}

TEST(GateSubject, AClientOfASingleBrokerMayCreateOtherTopics) {
  const std::string sending = with(lone_kafka, "    command:", "    volumes: ['./a.json:/a.json']\n    command:");
  expect_all(minor, {{lone_kafka, "orders", "carts"}, {sending.c_str(), "./a.json", "./b.json"}});
  expect_all(may_matter, {{sending.c_str(), "./a.json", "./a.sh"}});
}

TEST(GateSubject, AnApplicationThatReadsTheBrokersCertificatesIsNoPartOfTheCluster) {
  const auto status_if_both_mount = [](const std::string& mount) {
    const std::string shared = with(with(project, "[\"records:/usr", "['" + mount + "', \"records:/usr"), "[\"carts:", "['" + mount + "', \"carts:");
    return gravest(shared, with(shared, "shop:1", "shop:2"));
  };
  EXPECT_EQ(status_if_both_mount("./keys/trust.jks:/trust.jks"), minor);
  EXPECT_EQ(status_if_both_mount("./certs:/certs:ro"), minor);
  EXPECT_EQ(status_if_both_mount("./certs:/certs"), may_matter);
  EXPECT_EQ(status_if_both_mount("./snapshots:/snapshots:ro"), may_matter);
}

TEST(GateSubject, AServerInComposeMayGainWhatTakesNothingFromIt) {
  const char* jobs = "services:\n  jobs:\n    image: rabbitmq:4.2.1\n    volumes: ['data:/var/lib/rabbitmq']\n";
  const std::string secured = with(jobs, "['data", "['./tls:/tls', 'data");
  const std::string called = with(project, "  blog: {", "  blog: {environment: {ENGINE: first}, ");
  const std::string profiled = with(project, "environment: {ZEEBE", "environment: {SPRING_PROFILES_ACTIVE: 'broker,auth', ZEEBE");
  expect_all(minor, {{jobs, "    volumes", "    restart: on-failure\n    volumes"},
                     {jobs, "    volumes", "    extra_hosts: ['host.docker.internal:host-gateway']\n    volumes"},
                     {jobs, "['data", "['./certs:/etc/rabbitmq/certs', 'data"},
                     {called.c_str(), "name: first", "name: second"},
                     {profiled.c_str(), "broker,auth", "broker,identity-auth"}});
  expect_all(may_matter, {{jobs, "    volumes", "    extra_hosts: ['peer:10.0.0.1']\n    volumes"},
                          {jobs, "['data", "['./certs:/var/lib/rabbitmq/certs', 'data"},
                          {secured.c_str(), "['./tls", "['./other.pem:/tls.pem', './tls"},
                          {profiled.c_str(), "broker,auth", "broker,restore"}});
}

TEST(GateSubject, ARecentZooKeeperMayMoveToALaterMinorRelease) {
  const auto status_of = [](const std::string& was, const std::string& is) {
    const auto file = [](const std::string& image) { return SourceFile{"compose.yaml", "services: {keeper: {image: '" + image + "'}}"}; };
    return stray_changes(file(was), file(is), Caution::subject).at(0).status;
  };
  EXPECT_EQ(status_of("zookeeper:3.6.2", "zookeeper:3.8.0"), minor);
  EXPECT_EQ(status_of("confluentinc/cp-zookeeper:7.2.1", "confluentinc/cp-zookeeper:7.8.0"), minor);
  EXPECT_EQ(status_of("zookeeper:3.4.14", "zookeeper:3.5.9"), may_matter);
  EXPECT_EQ(status_of("zookeeper:3.8.0", "zookeeper:3.6.2"), may_matter);
  EXPECT_EQ(status_of("confluentinc/cp-zookeeper:5.3.1", "confluentinc/cp-zookeeper:5.5.1"), may_matter);
}

}  // namespace nines::scenarios::subject_test
