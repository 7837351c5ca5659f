- base: plain
  figures: incident
  with:
    cluster.partitions: 2
    incidents.one: {length: 9s, script: [{at: 3s, fault: pause, on: broker-0, for: 2s}]}
  changes:
    incidents.one.length: 12s
    incidents.one.script.0.for: 1s
    incidents.one.load.rate: 9/s
    incidents.one.load.trace: few.csv
    incidents.one.load.closed: 1
    incidents.one.clients.timeout: 100ms
    incidents.one.clients.routing: even
    incidents.one.clients.spacing: spaced
- base: plain
  figures: incident
  with:
    incidents.one:
      length: 9s
      script: [{at: 1s, fault: slow-disk, on: leader, for: 2s}, {at: 5s, fault: slow-cpu, on: leader, for: 2s}]
  changes: {incidents.one.script.0.extraDelay: 400ms, incidents.one.script.1.loss: 99.9%}
- base: two-clusters
  figures: incident
  with:
    incidents.one: {length: 5s, load: {closed: 1, think: 100ms}, script: [{at: 3s, fault: pause, on: pool-0, for: 1s}]}
  changes: {incidents.one.cluster: b, incidents.one.load.think: 1s}
- base: overloaded
  figures: incident
  changes:
    incidents.one.load.steps.1.from: 2s
    incidents.one.load.steps.1.rate: 50/s
    cluster.flowControl.requests.aimd.target: 5s
    cluster.flowControl.requests.aimd.initial: 5
    cluster.flowControl.requests.aimd.least: 100
    cluster.flowControl.requests.aimd.backoff: 0.5
- base: overloaded
  figures: incident
  with: {cluster.flowControl.requests.vegas.initial: 5}
  changes:
    cluster.flowControl.requests.vegas.initial: 50
    cluster.flowControl.requests.vegas.alpha: 6
- base: overloaded
  figures: incident
  with: {cluster.flowControl.requests: vegas}
  changes: {cluster.flowControl.requests.vegas.beta: 100}
- base: overloaded
  figures: incident
  with: {cluster.flowControl.writes.throttling: {acceptableBacklog: 100, resolution: 1s}}
  changes:
    cluster.flowControl.writes.throttling.acceptableBacklog: 100000
    cluster.flowControl.writes.throttling.minimum: 500/s
    cluster.flowControl.writes.throttling.resolution: 5s
- base: overloaded
  figures: incident
  with: {cluster.flowControl.requests: {fixed: 1}, incidents.one.clients: {timeout: 20ms, retries: {attempts: 4}}}
  changes:
    incidents.one.clients.retries.attempts: 2
    incidents.one.clients.retries.backoff: 0s
    incidents.one.clients.retries.multiplier: 1
    incidents.one.clients.retries.maxBackoff: 200ms
    incidents.one.clients.retries.jitter: 100%
    incidents.one.clients.retries.afterTimeout: true
- base: overloaded
  figures: incident
  with: {incidents.one.clients.retries.backoff: 0s}
  warns: {incidents.one.clients.retries.jitter: 50%}
- figures: incident
  with:
    apiVersion: nines/v1
    kind: Incident
    metadata.name: case
    scenario: two-clusters
    length: 5s
    load.rate: 9/s
    script: [{at: 3s, fault: pause, on: pool-0, for: 1s}]
  changes: {scenario: etcd, set: {clusters.a.replication: 1}, cluster: b, length: 7s, load.rate: 5/s, clients.spacing: spaced, script.0.at: 1s}
