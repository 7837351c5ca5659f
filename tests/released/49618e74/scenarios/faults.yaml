# Laws of durations, scopes and effects of faults, placements, every Raft setting, scripts and incidents.
apiVersion: nines/v1
kind: Scenario
metadata: {name: faults, question: "Which faults does a scenario of its own describe?"}
catalogs: {faults: none, distances: azure}
topology:
  regions:
    - {name: eastus, zones: ["1", {name: "2", racks: [r1, r2]}]}
    - {name: westeurope, zones: ["1"]}
  distances:
    - {between: [eastus/1, eastus/2], rtt: {p50: 1ms, p99: 3ms, max: 9ms, loss: 0.1%, bandwidth: 10Gbit/s}}
  nodePools:
    p:
      zones: ["eastus/*", westeurope/1]
      nodes: 5
      type: D4s_v5
      disk: {type: premium-ssd, size: 32GB, iops: 5000/s, throughput: 200MB/s, fsync: {gamma: {mean: 2ms, shape: 2}, max: 50ms}}
clusters:
  a:
    profile: zeebe-8.9
    brokers: 5
    partitions: 2
    replication: 3
    spread: node
    placement:
      fixed:
        - {partition: 1, replicas: [{broker: 0, priority: 3}, {broker: 1, priority: 2}, {broker: 2, priority: 1}]}
        - {partition: 2, replicas: [{broker: 2, priority: 3}, {broker: 3, priority: 2}, {broker: 4, priority: 1}]}
    load: {appends: 10/s, size: 1KiB}
    state: 1GiB
    client: {timeout: 5s, roundTrip: 1ms}
    resources: {cpu: 2}
    flowControl:
      requests: {aimd: {target: 200ms, initial: 100, least: 1, most: 1000, backoff: 0.9}}
      writes: {limit: 4000/s, throttling: {acceptableBacklog: 100000, minimum: 100/s, resolution: 15s}}
  b:
    profile: etcd-3.4
    brokers: 5
    replication: 5
    placement: {zoneAware: [{zone: eastus/1, replicas: 2, priority: 3}, {zone: eastus/2, replicas: 1, priority: 2}, {zone: westeurope, replicas: 2, priority: 1}]}
    load: none
    flowControl: {requests: {vegas: {initial: 20, alpha: 3, beta: 6}}, writes: off}
  c:
    profile: zeebe-8.9
    brokers: 5
    partitions: 1
    replication: 3
    load: {appends: 10/s, size: 1KiB}
    flowControl: {requests: {fixed: 50}}
    raft:
      heartbeat: 250ms
      heartbeatOnlyWhenIdle: true
      heartbeatChecksLog: true
      electionTimeout: 2.5s
      electionTimeoutMax: 2.5s
      timeoutLaw: fixed
      redraw: each-reset
      tick: 0
      priorityElection: true
      preVote: log-only
      preVoteTimeout: 2.5s
      leaderGrantsPreVotes: false
      voteLease: off
      trust: election-timeout
      answersStaleVotes: true
      answersStaleLeaders: true
      checkQuorumWindow: 5s
      checkQuorumInterval: 0
      voteTimeoutMin: 2.5s
      voteTimeoutMax: 5s
      voteAttempts: 2
      candidateYields: true
      appendWindow: 6
      appendBatch: 32KiB
      probeAfterElection: false
      matchMayFall: true
      announceCommit: false
      replication: push
      transferOnStop: false
      transferTimeout: 10s
      rebalance: none
      membership: joint
      configurationCounts: appended
      snapshotPeriod: 5min
      snapshotEntries: 0
      snapshotKeep: 100
      snapshotPrefer: 100
      snapshotOnDemand: false
      snapshotChunk: 1GiB
      snapshotTimeout: 2.5s
      reads: log
      lease: 0
      quiesceAfter: 0
      hungDiskStopsHeartbeats: true
      leaderGoneAfter: 11s
      followerFlushBeforeAck: true
      leaderFlushBeforeCommit: true
      flushDelay: 0
      afterPause: messages-first
      gateway: embedded
      clientTimeout: 15s
      servicesStart: 80ms
faults:
  own-stop:
    scope: node
    effect: stop
    rate: {low: 10/year, base: 20/year, high: 90/year}
    arrival: {weibull: {shape: 0.7}}
    duration: {weibull: {scale: 1h, shape: 0.8}, max: 9days}
    durationRange: {low: 0.5, high: 2}
    escalates: {to: zone, probability: {low: 1%, base: 5%, high: 10%}}
    source: assumption
  own-planned: {scope: node, effect: planned-stop, rate: 12/year, arrival: regular, duration: {fixed: 10min}}
  own-slow: {scope: zone, effect: slow, rate: 4/month, arrival: regular, duration: {pareto: {least: 1min, tail: 1.5}, max: 1d}, extraDelay: 50ms}
  own-loss: {scope: region-pair, effect: lossy, rate: 1/week, duration: {lognormal: {mean: 10min, p99: 1h}}, loss: 15%}
  own-pause: {scope: broker, effect: pause, rate: 52/year, arrival: {gamma: {shape: 2}}, duration: {uniform: {low: 1s, high: 10s}, min: 2s}}
  own-cut: {scope: zone-pair, effect: cut, rate: 12/year, duration: {exponential: {mean: 15min}}}
  own-cut-out: {scope: zone, effect: cut-out, rate: 12/year, duration: {weibull: {mean: 15min, shape: 1}}}
  own-replace: {scope: node, effect: replace, rate: 6/year, duration: {lognormal: {median: 10min, sigma: 0.5}}}
  own-corrupt: {scope: broker, effect: corrupt, rate: 6/year, duration: 10min}
  own-slow-disk: {scope: node, effect: slow-disk, rate: 12/year, duration: 10min, extraDelay: 20ms}
  own-hung-disk: {scope: node, effect: hung-disk, rate: 12/year, duration: 10min}
  own-region: {scope: region, effect: stop, rate: 6/year, duration: 1h, repair: {by: people, spares: 1, delivery: 1h}}
  own-cluster: {scope: cluster, effect: stop, rate: 6/year, duration: 10min, repair: {crews: 1, crew: field}}
  own-pool: {scope: pool-in-zone, effect: stop, rate: 6/year, duration: 10min}
script:
  - {at: 1h, fault: cut, on: [a/0, a/1], for: 10min}
  - {at: 2h, fault: own-stop, on: p-0, for: 10s}
simulation: {years: 0.02, replications: 1, fidelity: sleep, seed: 7}
incidents:
  zone-dies: [{at: 10s, fault: stop, on: eastus/1, for: 30s}]
  burst:
    cluster: a
    length: 2min
    load: {steps: [{from: 0s, rate: 10/s}, {from: 1min, rate: 40/s}]}
    clients: {timeout: 10s, routing: even, spacing: spaced}
    script: [{at: 30s, fault: pause, on: a/0, for: 5s}]
  loop: {cluster: a, length: 1min, load: {closed: 2, think: 100ms}, script: [{at: 30s, fault: stop, on: a/0, for: 10s}]}
  recorded: {cluster: a, length: 1min, load: {trace: arrivals.csv}, script: [{at: 30s, fault: stop, on: a/0, for: 10s}]}
  steady: {cluster: a, length: 1min, load: {rate: 20/s}, script: [{at: 30s, fault: stop, on: a/0, for: 10s}]}
sweep:
  axes:
    simulation.years: {from: 0.01, to: 0.02, step: 0.01}
    simulation.seed: [1, 2]
  where: simulation.seed <= 2
  repeats: 1
  method: simulate
  expect: [a.uptime.all >= 0%]
expect: [a.uptime.all >= 0%]
