apiVersion: nines/v1
kind: Client
metadata: {name: nats-go, description: "nats.go 1.56 with JetStream, and with two open pings."}
title: nats.go
products: [NATS]
options:
  PingInterval: {default: 2min, ifZero: never, source: "nats.go, DefaultPingInterval"}
notices: {options: {PingInterval: 3}, source: "nats.go, processPingTimer: the third tick finds two open pings"}
earlier: {options: {PingInterval: 1}, source: "the same: traffic does not reset the timer"}
dialDead: {fixed: 4s, source: "nats.go, DefaultTimeout and DefaultReconnectWait"}
dialFrozen: {fixed: 4s, source: "the same"}
avoidsLostServer: {value: true, source: "nats.go, selectNextServer: it moves to the end of the list"}
remedies:
  - options: {PingInterval: 20s}
  - options: {PingInterval: 5s}
