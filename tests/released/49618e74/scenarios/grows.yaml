# A script that changes the number of brokers.
apiVersion: nines/v1
kind: Scenario
metadata: {name: grows}
catalogs: {faults: none}
topology:
  regions: [{name: site, zones: [a, b, c]}]
  nodePools: {pool: {zones: site/*, nodes: 3, type: m6i.large}}
cluster: {profile: camunda-8.9, brokers: 3, partitions: 2, replication: 3, load: {processInstances: 2/s}}
script: [{at: 1day, do: scale, brokers: 4, movePartitions: true}]
simulation: {years: 1, replications: 2}
