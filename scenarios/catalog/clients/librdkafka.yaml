apiVersion: nines/v1
kind: Client
metadata: {name: librdkafka, description: "The producer of librdkafka 2.0, also below Confluent's clients for Python, Go and .NET."}
title: librdkafka
products: [Kafka, Redpanda]
options:
  socket.timeout.ms: {default: 60s, min: 10ms, max: 300s, source: "librdkafka CONFIGURATION.md"}
  message.timeout.ms: {default: 300s, ifZero: 1day, source: "librdkafka CONFIGURATION.md; 0 is infinite, which counts as a day"}
notices: {options: {socket.timeout.ms: 1}, source: "librdkafka CONFIGURATION.md: socket.max.fails is 1; only the broker enforces request.timeout.ms"}
timeout: {options: {message.timeout.ms: 1}, source: "librdkafka CONFIGURATION.md"}
retries: {value: true, source: "librdkafka CONFIGURATION.md, retries"}
remedies:
  - options: {socket.timeout.ms: 15s}
