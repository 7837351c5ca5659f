# An expectation of every metric. Each holds, whatever happens.
apiVersion: nines/v1
kind: Scenario
metadata: {name: expectations, question: "Which metrics can a scenario expect something of?"}
catalogs: {prices: aws}
topology:
  regions: [{name: eu-west-2, zones: [a, b]}, {name: eu-west-3, zones: [a, b]}]
  nodePools: {brokers: {zones: [eu-west-2/*, eu-west-3/*], nodes: 4, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}}
cluster: {profile: camunda-8.9, brokers: 4, partitions: 2, replication: 4, load: {processInstances: 50/s, payload: 0.5KiB}, components: {}}
operations: {failover: {}, downtimeCost: 5000 USD/h}
faults: {region-outage: {rate: 4/year}}
simulation: {years: 1, replications: 1}
expect:
  - uptime.all >= 0%
  - uptime.mean >= 0%
  - uptime.any >= 0%
  - nines >= 0
  - downtime.minutes_per_year >= 0
  - downtime.p50 >= 0s
  - downtime.p90 >= 0s
  - downtime.p99 >= 0s
  - downtime.share.node-loss >= 0%
  - quorum_loss.per_year >= 0
  - quorum_loss.fraction >= 0%
  - quorum_loss.mean >= 0s
  - quorum_loss.cluster.per_year >= 0
  - quorum_loss.cluster.fraction >= 0%
  - quorum_loss.cluster.mean >= 0s
  - failover.per_year >= 0
  - failover.mean >= 0s
  - failover.p50 >= 0s
  - failover.p99 >= 0s
  - failover.max >= 0s
  - client.eu-west-2/a.uptime >= 0%
  - client.eu-west-2/a.outage_p50 >= 0s
  - client.eu-west-2/a.outage_p99 >= 0s
  - data_loss.per_year >= 0
  - budget.exhausted_month >= 0%
  - budget.exhausted_year >= 0%
  - rto.region-outage >= 0s
  - rpo.region-outage >= 0s
  - capability.complete-job.uptime >= 0%
  - throughput.healthy >= 0/s
  - throughput.long_run >= 0/s
  - throughput.node_lost >= 0/s
  - throughput.zone_lost >= 0/s
  - throughput.region_lost >= 0/s
  - latency.p50 >= 0s
  - latency.p99 >= 0s
  - demand_met >= 0%
  - cost.month >= 0 USD
  - cost.compute >= 0 USD
  - cost.storage >= 0 USD
  - cost.traffic >= 0 USD
  - cost.platform >= 0 USD
  - cost.staff >= 0 USD
  - cost.downtime >= 0 USD
