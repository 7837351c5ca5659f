# Keys that only name or describe something. import/assumed_values_test.py tests what the last two do to alarms,
# and cli/camunda_test.py what the peak does.
descriptive: [scenario.apiVersion, scenario.kind, scenario.metadata, sweepFile.apiVersion, sweepFile.kind, sweepFile.metadata, incidentFile.apiVersion,
  incidentFile.kind, incidentFile.metadata, metadata.name, metadata.question, fault.source, exchange.source, exchange.date, axis.labels,
  scenario.unread, scenario.confirmed, loadByRate.peak, loadByRate.assumed, topology.assumedRegions]
# Keys that choose how the same figures are computed. The tests of tests/seeded and tests/sim/commands/sweep compare the methods.
methods: [simulation.fidelity, sweep.method, sweepFile.method]

bases:
  empty:
    with:
      apiVersion: nines/v1
      kind: Scenario
      metadata.name: case
      catalogs.faults: none
      topology.regions: [{name: us-east-1, zones: [a, b, c]}]
      topology.nodePools.pool: {zones: "*/*", nodes: 3, type: m6i.xlarge}
      simulation: {years: 0.01, replications: 1}
  plain:
    base: empty
    with: {cluster: {profile: camunda-8.9, nodePool: pool, brokers: 3, replication: 3, load: {processInstances: 5/s}}}
  priced:
    base: plain
    with: {catalogs.prices: aws}
  reserved:
    base: priced
    with: {costs.purchase: reserved-1y}
  own-machines:
    base: plain
    with: {topology.machines.own: {cores: 4, memory: 16GiB}, topology.nodePools.pool.type: own}
  etcd:
    base: plain
    with: {cluster.profile: etcd-3.5, cluster.load: {appends: 5/s}}
  kafka:
    base: plain
    with: {cluster.profile: kafka-4, cluster.partitions: 3, cluster.inSync.minReplicas: 2, cluster.load: {throughput: 100KiB/s}}
  two-regions:
    base: plain
    with:
      topology.regions: [{name: us-east-1, zones: [a, b]}, {name: us-east-2, zones: [a, b]}]
      topology.nodePools.pool.nodes: 4
      cluster.brokers: 4
      cluster.replication: 4
  two-clusters:
    base: empty
    with:
      clusters.a: {profile: camunda-8.9, brokers: 3, replication: 3, load: none}
      clusters.b: {profile: etcd-3.5, brokers: 3, replication: 3, load: none}
  overloaded:
    base: plain
    with:
      incidents.one:
        length: 8s
        load: {steps: [{from: 0s, rate: 20/s}, {from: 1s, rate: 200/s}]}
        script: [{at: 2s, fault: export-stop, on: cluster, for: 5s}]
  crashing:
    base: plain
    with: {faults.crash: {scope: node, effect: stop, rate: 5/day, duration: 2h}}
  # Short faults of all kinds that overlap, so that every rule of an election is used.
  rough:
    base: plain
    with:
      cluster.start.addToFaults: false
      simulation.years: 0.001
      cluster.load: {appends: 1/s}
      faults:
        crash: {scope: broker, effect: stop, rate: 6/h, duration: {exponential: {mean: 20s}}}
        upgrade: {scope: broker, effect: planned-stop, rate: 1/h, duration: 20s}
        stall: {scope: broker, effect: pause, rate: 6/h, duration: {exponential: {mean: 5s}}}
        split: {scope: zone-pair, effect: cut, rate: 6/h, duration: {exponential: {mean: 20s}}}
        deaf: {scope: zone-pair, effect: cut-one-way, rate: 3/h, duration: {exponential: {mean: 20s}}}
        hang: {scope: node, effect: hung-disk, rate: 1/h, duration: 10s}

files:
  slow-disks.yaml: "{apiVersion: nines/v1, kind: Disks, metadata: {name: slow}, disks: {gp3: {fsync: {lognormal: {median: 9ms, sigma: 0.3}, max: 50ms}, source: assumption}}}"
  faults.csv: |
    start,end,element,cause,earlier,later,other,why,short,long
    01/01/2025 00:00,01/01/2025 01:00,pool-2,power,01/01/2025 00:00,01/01/2025 02:00,pool-2,a,1h,2h
    01/02/2025 03:00,01/02/2025 05:00,pool-0,power,01/02/2025 02:00,01/02/2025 06:00,pool-1,a,1h,2h
    01/03/2025 04:00,01/03/2025 07:00,pool-0,disk,01/03/2025 02:00,01/03/2025 08:00,pool-0,a,1h,2h
    01/09/2025 00:00,01/09/2025 01:00,pool-1,disk,01/09/2025 00:00,01/09/2025 02:00,pool-1,a,1h,2h
  open.csv: |
    start,end,element
    01/01/2025 00:00,01/01/2025 01:00,pool-2
    01/02/2025 00:00,,pool-0
    01/09/2025 00:00,01/09/2025 01:00,pool-1
  bare.csv: "start,duration\n2025-01-01,20\n"
  marks.csv: "start;duration\n2025-01-01;1.250 min\n"
  up.json: '[{"metric": {"pod": "pool-0"}, "values": [[0, "1"], [86400, "0"], [172800, "1"], [345600, "1"]]}]'
  few.csv: "at\n0.5\n1.5\n"
