# Brokers whose data end with their pod, and the readiness that an update waits for.
apiVersion: nines/v1
kind: Scenario
metadata: {name: lifetimes}
catalogs: {faults: none}
topology:
  regions: [{name: lab, zones: [a, b, c]}]
  nodePools: {servers: {zones: lab/*, nodes: 3, disk: {type: gp3, size: 32Gi, lifetime: pod}}}
cluster:
  profile: nats-2.15
  brokers: 3
  replication: 3
  load: {rate: 24/s}
  start: {readyWhen: joined, readyAfter: 1min}
  client: {library: nats-go, maxReconnects: 10, restartAfter: 2min}
faults:
  eviction: {scope: broker, effect: stop, ends: pod, kind: infrastructure, rate: 3/year, duration: 2min}
simulation: {years: 1, replications: 10}
incidents:
  sick: [{at: 10s, fault: slow-disk, on: leader, for: 20s, extraDelay: 200ms}, {at: 1min, fault: slow-cpu, on: leader, for: 20s, loss: 50%}]
