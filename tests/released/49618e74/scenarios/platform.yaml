# What runs beside the brokers, who repairs it, and what all of it costs.
apiVersion: nines/v1
kind: Scenario
metadata: {name: platform, question: "What can users do, and what does it cost?"}
catalogs: {prices: aws, distances: aws, faults: public-cloud}
topology:
  regions: [{name: us-east-1, zones: [a, b, {name: c, racks: [r1, r2]}]}, {name: us-east-2, zones: [a]}]
  distances: [{between: [us-east-1, us-east-2], rtt: {p50: 13ms, p99: 15ms}}]
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 6, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
    members: {zones: [us-east-1/*, us-east-2/a], nodes: 4, type: m6i.xlarge, faults: {node-loss: {rate: 20/year}}}
    data: {zones: us-east-1/*, nodes: 3, type: r6i.xlarge}
clusters:
  orders:
    profile: camunda-8.9
    nodePool: [brokers, members]
    brokers: 6
    partitions: 6
    replication: 3
    spread: zone
    placement: round-robin
    load: {processInstances: 100/s, payload: 0.5KiB}
    components:
      secondaryStorage: {kind: elasticsearch, replicas: 3, nodePool: data}
      connectors: {replicas: 2}
      optimize: on
      identityProvider: {runs: management}
management: {nodePool: data, manages: [orders], identity: bundled, components: {console: on, webModeler: on}}
operations:
  platform: kubernetes
  coverage: 24x7
  maxUnavailable: 1
  downtimeCost: 5000 USD/h
costs:
  purchase: on-demand
  currency: USD
  exchange: {EUR: {rate: 1.09, date: 2026-07-01, source: a bank}}
  kubernetesFee: true
  pools: {data: {purchase: reserved-1y}}
  services: {nat-gateway: 3}
  secondaryStorage: {nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 256Gi, iops: 4000/s, throughput: 200MB/s}, replicas: 1}
  backups: {size: 100Gi, kept: 2, requests: 1000}
  licence: 1000 EUR/year
  staff: {engineers: 1, salary: 100000 USD/year, onCallShare: 10%}
  traffic: {log: 1MB/s, clients: 1MB/s, exporter: 1MB/s, snapshots: 1kB/s, internet: 1kB/s}
faults:
  zone-outage: {rate: 20/year, duration: {lognormal: {median: 2.5h, sigma: 1.2}}}
  operator-error: {rate: 50/year}
  operator-slip: {rate: 50/year}
  connectors-crash: {scope: component, effect: stop, components: [connectors], rate: 12/year, duration: 5min, repair: people, escalates: off}
simulation: {years: 1, replications: 1}
expect:
  - uptime.all >= 0%
  - cost.month <= 1000000 USD
