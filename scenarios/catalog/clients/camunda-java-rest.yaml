apiVersion: nines/v1
kind: Client
metadata: {name: camunda-java-rest, description: "Camunda's Java client 8.9 over REST, the default from 8.8 on. It has no pings and no connect timeout."}
title: Java client (REST)
products: [Camunda]
notices: {fixed: 11s, source: "CamundaClientBuilderImpl: a request has 10 s, and a poll 1 s more"}
dialDead: {fixed: 135s, source: "HttpClientFactory sets no connect timeout, so Linux ends the attempt (tcp_syn_retries); measured"}
dialFrozen: {fixed: 11s, source: "the timeout of the next poll"}
pool: {value: true, source: "HttpClientFactory: up to 100 connections of HTTP/1.1"}
oneAddress: {value: true, source: "HttpClientFactory"}
workerConnections: {value: 2, source: "fitted: 19 of 36 workers noticed the loss of one of three mock gateways"}
remedies:
  - {library: camunda-java-grpc, by: preferRestOverGrpc to false, options: {keepAlive: 35s}}
