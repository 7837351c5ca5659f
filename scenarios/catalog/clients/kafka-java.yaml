apiVersion: nines/v1
kind: Client
metadata: {name: kafka-java, description: "The producer of kafka-clients 4.1."}
title: Kafka's Java producer
products: [Kafka, Redpanda]
options:
  request.timeout.ms: {default: 30s, source: "Kafka ProducerConfig"}
  delivery.timeout.ms: {default: 120s, source: "Kafka ProducerConfig"}
notices: {options: {request.timeout.ms: 1}, source: "NetworkClient, handleTimedOutRequests: it then asks another broker for the leaders"}
timeout: {options: {delivery.timeout.ms: 1}, source: "Kafka ProducerConfig"}
retries: {value: true, source: "Kafka ProducerConfig, retries"}
# Less would end requests while the controller is still fencing the broker.
remedies:
  - options: {request.timeout.ms: 15s}
