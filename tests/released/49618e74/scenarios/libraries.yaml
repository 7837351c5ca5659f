# Clients that follow their library and connect through a proxy.
apiVersion: nines/v1
kind: Scenario
metadata: {name: libraries}
catalogs: {faults: none}
topology:
  regions: [{name: lab, zones: [a, b, c]}]
  nodePools: {servers: {zones: lab/*, nodes: 3}}
cluster:
  profile: nats-2.15
  brokers: 3
  partitions: 3
  replication: 3
  load: {rate: 24/s, peak: 50/s, assumed: 24/s}
  client:
    library: nats-go
    options: {PingInterval: 10s}
    requestEvery: 1s
    via: {kind: proxy, removesAfter: 11s, closesConnections: true, findsFrozen: true, failsOverAfter: 150s}
faults:
  node-loss: {scope: node, effect: stop, rate: 3/year, duration: 30min, evidence: measured, durationEvidence: assumed}
simulation: {years: 1, replications: 10}
