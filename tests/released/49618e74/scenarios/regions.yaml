# People fail over to the other region.
apiVersion: nines/v1
kind: Scenario
metadata: {name: regions, question: "How long is a cluster down when a region is lost and people fail over?"}
catalogs: {prices: aws}
topology:
  regions: [{name: eu-west-2, zones: [a, b, c]}, {name: eu-west-3, zones: [a, b, c]}]
  nodePools: {brokers: {zones: [eu-west-2/*, eu-west-3/*], nodes: 4, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}}
cluster: {profile: camunda-8.9, brokers: 4, partitions: 2, replication: 4, load: {processInstances: 50/s, payload: 0.5KiB}}
operations:
  failover: {detection: 5min, decision: {exponential: {mean: 5min}}, reroute: 1min, removal: 2min, redeploy: 10min, restore: 10min}
faults: {region-outage: {rate: 4/year}, region-partition: {rate: 4/year}}
simulation: {years: 1, replications: 4}
