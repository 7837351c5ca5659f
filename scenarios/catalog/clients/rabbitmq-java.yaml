apiVersion: nines/v1
kind: Client
metadata: {name: rabbitmq-java, description: "RabbitMQ's amqp-client 5.25 with automatic recovery."}
title: RabbitMQ's Java client
products: [RabbitMQ]
options:
  requestedHeartbeat: {default: 60s, ifZero: 60s, min: 1s, max: 60s, source: "ConnectionFactory; AMQConnection, negotiatedMaxValue: at most the server's 60 s"}
  connectionTimeout: {default: 60s, ifZero: 135s, max: 135s, source: "ConnectionFactory; Linux ends an attempt after about 135 s (tcp_syn_retries)"}
  networkRecoveryInterval: {default: 5s, source: "ConnectionFactory"}
notices: {options: {requestedHeartbeat: 2.25}, source: "AMQConnection, handleSocketTimeout: nine silent quarters of the heartbeat"}
reconnect: {options: {networkRecoveryInterval: 1}, source: "AutorecoveringConnection, beginAutomaticRecovery"}
dialDead: {options: {connectionTimeout: 1}, source: "RecoveryAwareAMQConnectionFactory: it tries all addresses in random order"}
dialFrozen: {fixed: 5s, source: "AMQConnection, start: half of handshakeTimeout"}
remedies:
  - options: {requestedHeartbeat: 10s, connectionTimeout: 5s}
  - options: {requestedHeartbeat: 5s, connectionTimeout: 2s, networkRecoveryInterval: 1s}
